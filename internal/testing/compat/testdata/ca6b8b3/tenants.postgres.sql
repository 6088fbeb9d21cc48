-- Written at 2027-01-02T18:03:11Z
CREATE FUNCTION fixture_schema.quorate_deleted() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET enable_seqscan TO 'off'
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
	DELETE FROM fixture_schema.quorate_journal WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	DELETE FROM fixture_schema.quorate_history WHERE execution_id=ANY(ARRAY(SELECT g.id::text COLLATE "C" FROM gone g WHERE (SELECT 1 FROM fixture_schema.quorate_history s WHERE s.execution_id=g.id::text COLLATE "C" AND s.ending='spared' LIMIT 1) IS NULL));
	RETURN NULL;
END$$;


CREATE FUNCTION fixture_schema.quorate_drop_stream() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET enable_seqscan TO 'off'
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
	IF TG_LEVEL='ROW' THEN
		DELETE FROM fixture_schema.quorate_streams WHERE execution_id=(SELECT old.execution_id WHERE (SELECT scope FROM fixture_schema.quorate_streams WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints AND NOT EXISTS(SELECT 1 FROM fixture_schema.executions WHERE id=old.execution_id) AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM fixture_schema.quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints)));
	ELSE
		DELETE FROM fixture_schema.quorate_streams WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	END IF;
	RETURN NULL;
END$$;


CREATE FUNCTION fixture_schema.quorate_json(data text, field text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$DECLARE v json; t text;
BEGIN
	BEGIN
		v:=data::json->field;
		t:=v#>>'{}';
	EXCEPTION WHEN others THEN
		BEGIN
			t:=replace(data,'\\','\u005c');
			t:=regexp_replace(t,'\\u(0000|[dD][89abAB][0-9a-fA-F]{2}(?!\\u[dD][c-fC-F]))','\ufffd','g');
			t:=regexp_replace(t,'(?<!\\u[dD][89abAB][0-9a-fA-F]{2})\\u[dD][c-fC-F][0-9a-fA-F]{2}','\ufffd','g');
			v:=t::json->field;
			t:=v#>>'{}';
		EXCEPTION WHEN others THEN
			RETURN NULL;
		END;
	END;
	RETURN t;
END$$;


CREATE FUNCTION fixture_schema.quorate_json_type(data text, field text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$DECLARE v json; t text;
BEGIN
	BEGIN
		v:=data::json->field;
		t:=v#>>'{}';
	EXCEPTION WHEN others THEN
		BEGIN
			t:=replace(data,'\\','\u005c');
			t:=regexp_replace(t,'\\u(0000|[dD][89abAB][0-9a-fA-F]{2}(?!\\u[dD][c-fC-F]))','\ufffd','g');
			t:=regexp_replace(t,'(?<!\\u[dD][89abAB][0-9a-fA-F]{2})\\u[dD][c-fC-F][0-9a-fA-F]{2}','\ufffd','g');
			v:=t::json->field;
			t:=v#>>'{}';
		EXCEPTION WHEN others THEN
			RETURN NULL;
		END;
	END;
	RETURN json_typeof(v);
END$$;


CREATE FUNCTION fixture_schema.quorate_micros(data text, field text) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $_$DECLARE v json; t text;
BEGIN
	BEGIN
		v:=data::json->field;
		t:=v#>>'{}';
	EXCEPTION WHEN others THEN
		BEGIN
			t:=replace(data,'\\','\u005c');
			t:=regexp_replace(t,'\\u(0000|[dD][89abAB][0-9a-fA-F]{2}(?!\\u[dD][c-fC-F]))','\ufffd','g');
			t:=regexp_replace(t,'(?<!\\u[dD][89abAB][0-9a-fA-F]{2})\\u[dD][c-fC-F][0-9a-fA-F]{2}','\ufffd','g');
			v:=t::json->field;
			t:=v#>>'{}';
		EXCEPTION WHEN others THEN
			RETURN NULL;
		END;
	END;
	IF t IS NULL THEN
		RETURN NULL;
	ELSIF json_typeof(v)<>'number' OR t!~'^[0-9.]{1,60}([eE][-+]?\d{1,2})?$' THEN
		RETURN 0;
	END IF;
	RETURN CASE WHEN t::numeric<=1e11 THEN trunc(t::numeric*1000000) ELSE 0 END;
END$_$;


CREATE FUNCTION fixture_schema.quorate_others() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'fixture_schema'
    AS $$DECLARE status text; parent text;
BEGIN
	status:=quorate_json(NEW.data,'status');
	parent:=quorate_json(NEW.data,'parent_id');
	NEW.quorate_moved:=coalesce(CASE WHEN NEW.quorate_listed<0 AND NEW.quorate_moved>0 THEN NEW.quorate_moved
		WHEN status IN ('DONE','CANCELLED','FAILED') THEN
			coalesce(quorate_micros(NEW.data,'finished_at'),CASE WHEN status=rtrim(NEW.quorate_list,'+') THEN NEW.quorate_moved END)
		ELSE quorate_micros(NEW.data,'updated_at') END,0);
	IF NEW.quorate_created=0 THEN
		NEW.quorate_created:=coalesce(quorate_micros(NEW.data,'created_at'),0);
	END IF;
	NEW.quorate_list:=CASE WHEN status IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN status ELSE '' END||CASE WHEN coalesce(parent,'')='' THEN '' ELSE '+' END;
	NEW.quorate_summary:=json_build_array(quorate_json(NEW.data,'outcome'),quorate_json(NEW.data,'active_path'),parent,left(quorate_json(NEW.data,'error'),200))::text;
	NEW.quorate_listed:=NEW.version;
	RETURN NEW;
END$$;


CREATE FUNCTION fixture_schema.quorate_receive() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE problem text; id text; k text; latest bigint;
BEGIN
	NEW.arrived:=floor(extract(epoch FROM clock_timestamp())*1000);
	SELECT CASE WHEN definition_id='' THEN 'definition_id is empty' WHEN execution_id='' THEN 'execution_id is empty' WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due END INTO problem FROM (SELECT NEW.definition_id,NEW.execution_id,NEW.due) e;
	IF problem IS NOT NULL THEN
		NEW.parked:=1; NEW.due:=0; NEW.error:=problem;
	END IF;
	id:=fixture_schema.quorate_json(NEW.event,'id');
	IF id<>'' AND fixture_schema.quorate_json_type(NEW.event,'id')='string' AND octet_length(NEW.execution_id)<=2600 THEN
		k:=format('%s|%s|%s|%s|%s',NEW.definition_id,fixture_schema.quorate_json(NEW.event,'kind'),(fixture_schema.quorate_json_type(NEW.event,'data')='object')::int,NEW.parked,id);
		IF octet_length(NEW.execution_id||k)>2600 THEN
			k:=encode(sha256(convert_to(k,'UTF8')),'base64');
		END IF;
		INSERT INTO fixture_schema.quorate_received(execution_id,event_key) VALUES(NEW.execution_id,k)
			ON CONFLICT(execution_id,event_key) DO NOTHING RETURNING n INTO latest;
		IF NOT FOUND THEN
			RETURN NULL;
		END IF;
		IF latest>1000000 AND latest%100=0 THEN
			BEGIN
				DELETE FROM fixture_schema.quorate_received WHERE n=ANY(ARRAY(SELECT r.n FROM fixture_schema.quorate_received r WHERE r.n<=latest-1000000 ORDER BY r.n LIMIT 1000 FOR UPDATE SKIP LOCKED));
			EXCEPTION WHEN serialization_failure THEN
				NULL;
			END;
		END IF;
	END IF;
	RETURN NEW;
END$$;


CREATE FUNCTION fixture_schema.quorate_relabel() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'fixture_schema'
    AS $$DECLARE changed text;
BEGIN
	IF NEW.commit_token<>'' AND NEW.version<>OLD.version AND NEW.quorate_list<>OLD.quorate_list THEN
		changed:='.changed:'||NEW.definition_id;
	END IF;
	DELETE FROM quorate_labels WHERE execution_id=NEW.id AND name IN ('.parent','.error',changed);
	INSERT INTO quorate_labels(execution_id,name,value) SELECT NEW.id,v.name,v.value
		FROM (VALUES('.parent',nullif(NEW.quorate_summary,'')::json->>2),('.error',nullif(NEW.quorate_summary,'')::json->>3),(changed,NEW.version::text)) v(name,value)
		WHERE v.value<>'' AND octet_length(v.name)+octet_length(v.value)+octet_length(NEW.id)<=2610;
	RETURN NULL;
END$$;


CREATE FUNCTION fixture_schema.quorate_removed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'fixture_schema', 'fixture_schema', 'pg_temp'
    AS $$BEGIN
	DELETE FROM quorate_checkpoints WHERE execution_id=old.execution_id AND scope=old.checkpoints AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints));
	RETURN NULL;
END$$;


CREATE FUNCTION fixture_schema.quorate_send(definition text, id text, data jsonb, kind text DEFAULT 'start'::text, at timestamp with time zone DEFAULT NULL::timestamp with time zone, once text DEFAULT NULL::text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$DECLARE
	sent timestamptz:=clock_timestamp();
	payload text:=data::text;
	priority text:=coalesce(current_setting('quorate.priority',true),'');
	problem text; envelope text; due_millis bigint:=0;
	bytes bytea; definition_hash bigint; id_hash bigint; slot_number bigint; calls bigint;
	digest text; period bigint; beside bigint; tokens text[]; is_new boolean;
BEGIN
	problem:=CASE
		WHEN coalesce(definition,'')='' THEN 'definition is empty or NULL'
		WHEN octet_length(definition)>1024 THEN 'definition is above the limit of 1024 bytes'
		WHEN strpos(definition,'''')>0 AND definition~'^[[:space:]]*[xX]''.*''[[:space:]]*$' THEN 'definition has the shape of a blob literal'
		WHEN coalesce(id,'')='' THEN 'id is empty or NULL'
		WHEN octet_length(id)>1024 THEN 'id is above the limit of 1024 bytes'
		WHEN strpos(id,'''')>0 AND id~'^[[:space:]]*[xX]''.*''[[:space:]]*$' THEN 'id has the shape of a blob literal'
		WHEN coalesce(kind,'')='' THEN 'kind is empty or NULL'
		WHEN octet_length(kind)>1024 THEN 'kind is above the limit of 1024 bytes'
		WHEN strpos(kind,'''')>0 AND kind~'^[[:space:]]*[xX]''.*''[[:space:]]*$' THEN 'kind has the shape of a blob literal'
		WHEN id='quorate/fleet' THEN 'id is that of the fleet''s own settings'
		WHEN kind='fleet:wake' THEN 'kind is fleet:wake, which is reserved'
		WHEN priority NOT IN ('','0','1','2','3','4') THEN 'the setting quorate.priority is not within 0 to 4'
		WHEN data IS NULL THEN 'data is NULL: pass a JSON value, such as ''{}'''
		WHEN octet_length(payload)>16777216 THEN 'data is above the limit of 16 MiB' END;
	IF problem IS NOT NULL THEN
		RAISE invalid_parameter_value USING MESSAGE='quorate_send: '||problem;
	END IF;
	IF once<>'' THEN
		digest:=left(encode(sha256(convert_to(to_json(definition)::text||'/'||to_json(id)::text||'/'||once,'UTF8')),'hex'),32);
		period:=floor(extract(epoch FROM sent)/108000);
		beside:=CASE WHEN extract(epoch FROM sent)-10800<period*108000 THEN period-1 ELSE period+1 END;
		tokens:=ARRAY['~'||to_char(period,'FM00000000')||'/'||digest,'~'||to_char(beside,'FM00000000')||'/'||digest,
			'~'||to_char(greatest(period,beside),'FM00000000')||'/@'||left(encode(sha256(convert_to(id,'UTF8')),'hex'),24)||'/'||digest];
		WITH t AS (INSERT INTO fixture_schema.quorate_sent(token) VALUES(tokens[1]),(tokens[2]),(tokens[3]) ON CONFLICT(token) DO NOTHING RETURNING token)
			SELECT count(*)>0 INTO is_new FROM t WHERE t.token=tokens[1];
		IF NOT is_new THEN
			RETURN false;
		END IF;
	END IF;
	bytes:=convert_to(definition,'UTF8');
	definition_hash:=2166136261;
	FOR i IN 0..length(bytes)-1 LOOP
		definition_hash:=((definition_hash#get_byte(bytes,i))*16777619)&4294967295;
	END LOOP;
	bytes:=convert_to(id,'UTF8');
	id_hash:=2166136261;
	FOR i IN 0..length(bytes)-1 LOOP
		id_hash:=((id_hash#get_byte(bytes,i))*16777619)&4294967295;
	END LOOP;
	IF jsonb_typeof(data)<>'object' OR data->'$value' IS NOT NULL THEN
		payload:='{"$value":'||payload||'}';
	END IF;
	IF at>sent THEN
		due_millis:=ceil(extract(epoch FROM least(at,'9999-12-31T00:00:00Z'))*1000);
	END IF;
	slot_number:=(definition_hash<<8)|(id_hash%64);
	envelope:='{"id":"'||replace(gen_random_uuid()::text,'-','')||'","kind":'||to_json(kind)::text||
		',"created_time":"'||to_char(sent AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS.US"Z"')||'","received_time":null,"data":'||payload||
		',"meta":{"quorate_transaction":"'||extract(epoch FROM pg_postmaster_start_time())::bigint::text||'/'||pg_current_xact_id()::text||'"'||
		CASE WHEN priority='' THEN '' ELSE ',"quorate_priority":'||priority END||'}}';
	INSERT INTO fixture_schema.quorate_inbox(definition_id,execution_id,slot,due,event) VALUES(definition,id,slot_number,due_millis,envelope);
	calls:=nextval('fixture_schema.quorate_send_calls');
	RETURN true;
END$_$;


CREATE FUNCTION fixture_schema.quorate_value(data text, field text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $_$DECLARE v json; t text;
BEGIN
	BEGIN
		v:=data::json->field;
		t:=v#>>'{}';
	EXCEPTION WHEN others THEN
		BEGIN
			t:=replace(data,'\\','\u005c');
			t:=regexp_replace(t,'\\u(0000|[dD][89abAB][0-9a-fA-F]{2}(?!\\u[dD][c-fC-F]))','\ufffd','g');
			t:=regexp_replace(t,'(?<!\\u[dD][89abAB][0-9a-fA-F]{2})\\u[dD][c-fC-F][0-9a-fA-F]{2}','\ufffd','g');
			v:=t::json->field;
			t:=v#>>'{}';
		EXCEPTION WHEN others THEN
			RETURN NULL;
		END;
	END;
	DECLARE j jsonb;
	BEGIN
		j:=v::jsonb;
		IF jsonb_typeof(j)<>'object' THEN
			RETURN j;
		ELSIF j<>'{}' AND j-'$value'='{}' THEN
			RETURN j->'$value';
		END IF;
		RETURN j;
	EXCEPTION WHEN data_exception THEN
		RETURN NULL;
	END;
END$_$;


CREATE TABLE fixture_schema.executions (
    id text NOT NULL COLLATE pg_catalog."C",
    definition_id text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    commit_token text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    quorate_before text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    quorate_created bigint DEFAULT 0 NOT NULL,
    quorate_moved bigint DEFAULT 0 NOT NULL,
    quorate_list text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    quorate_listed bigint DEFAULT '-1'::integer NOT NULL,
    quorate_summary text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    quorate_tx xid8,
    data text NOT NULL COLLATE pg_catalog."C"
)
WITH (fillfactor='60');


CREATE TABLE fixture_schema.outbox (
    seq bigint NOT NULL,
    target_id text COLLATE pg_catalog."C",
    event text NOT NULL COLLATE pg_catalog."C"
);


ALTER TABLE fixture_schema.outbox ALTER COLUMN seq ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME fixture_schema.outbox_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


CREATE TABLE fixture_schema.processed_events (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    event_id text NOT NULL COLLATE pg_catalog."C",
    quorate_at bigint DEFAULT 0 NOT NULL
);


CREATE TABLE fixture_schema.quorate_cache (
    space text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL COLLATE pg_catalog."C",
    expires bigint NOT NULL,
    until bigint NOT NULL,
    took bigint NOT NULL,
    version bigint NOT NULL,
    written bigint NOT NULL
);


CREATE TABLE fixture_schema.quorate_cache_tags (
    space text NOT NULL COLLATE pg_catalog."C",
    tag text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    mark bigint NOT NULL,
    until bigint NOT NULL
);


CREATE TABLE fixture_schema.quorate_checkpoints (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    scope bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    stored_at bigint NOT NULL,
    bytes bigint NOT NULL,
    data text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE fixture_schema.quorate_children (
    parent_id text NOT NULL COLLATE pg_catalog."C",
    place bigint NOT NULL,
    child_id text NOT NULL COLLATE pg_catalog."C",
    finished bigint NOT NULL,
    bytes bigint NOT NULL,
    data text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE fixture_schema.quorate_inbox (
    seq bigint NOT NULL,
    definition_id text NOT NULL COLLATE pg_catalog."C",
    execution_id text NOT NULL COLLATE pg_catalog."C",
    slot bigint DEFAULT '-1'::integer NOT NULL,
    due bigint DEFAULT 0 NOT NULL,
    name text COLLATE pg_catalog."C",
    event text NOT NULL COLLATE pg_catalog."C",
    attempts bigint DEFAULT 0 NOT NULL,
    retry_at bigint DEFAULT 0 NOT NULL,
    parked bigint DEFAULT 0 NOT NULL,
    error text COLLATE pg_catalog."C",
    crashes bigint DEFAULT 0 NOT NULL,
    replayed bigint DEFAULT 0 NOT NULL,
    arrived bigint DEFAULT 0 NOT NULL,
    checkpoints bigint DEFAULT 0 NOT NULL,
    exhausted_after bigint DEFAULT 0 NOT NULL,
    exhausted_by text COLLATE pg_catalog."C",
    max_attempts bigint DEFAULT 0 NOT NULL,
    earlier_errors text COLLATE pg_catalog."C",
    was_due bigint DEFAULT 0 NOT NULL
);


CREATE TABLE fixture_schema.quorate_replies (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    call_id text NOT NULL COLLATE pg_catalog."C",
    expires bigint NOT NULL,
    data text NOT NULL COLLATE pg_catalog."C"
);


CREATE VIEW fixture_schema.quorate_demand AS
 WITH RECURSIVE overdue AS (
         SELECT quorate_inbox.definition_id,
            quorate_inbox.execution_id,
            quorate_inbox.due,
            quorate_inbox.retry_at
           FROM fixture_schema.quorate_inbox
          WHERE ((quorate_inbox.due > 0) AND (quorate_inbox.parked = 0) AND (quorate_inbox.due <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)))
          ORDER BY quorate_inbox.due DESC, quorate_inbox.seq DESC
         LIMIT 50000
        ), with_plain(name) AS (
         SELECT ( SELECT quorate_inbox.definition_id
                   FROM fixture_schema.quorate_inbox
                  WHERE ((quorate_inbox.due = 0) AND (quorate_inbox.parked = 0))
                  ORDER BY quorate_inbox.definition_id
                 LIMIT 1) AS definition_id
        UNION ALL
         SELECT ( SELECT quorate_inbox.definition_id
                   FROM fixture_schema.quorate_inbox
                  WHERE ((quorate_inbox.due = 0) AND (quorate_inbox.parked = 0) AND (quorate_inbox.definition_id > p.name))
                  ORDER BY quorate_inbox.definition_id
                 LIMIT 1) AS definition_id
           FROM with_plain p
          WHERE (p.name IS NOT NULL)
        ), crowded AS (
         SELECT 1 AS yes
           FROM overdue
         OFFSET (50000 - 1)
         LIMIT 1
        ), with_delayed(name) AS (
         SELECT ( SELECT quorate_inbox.definition_id
                   FROM fixture_schema.quorate_inbox
                  WHERE ((quorate_inbox.name IS NULL) AND ((quorate_inbox.due * (1 - quorate_inbox.parked)) > 0))
                  ORDER BY quorate_inbox.definition_id
                 LIMIT 1) AS definition_id
           FROM crowded
        UNION ALL
         SELECT ( SELECT quorate_inbox.definition_id
                   FROM fixture_schema.quorate_inbox
                  WHERE ((quorate_inbox.name IS NULL) AND ((quorate_inbox.due * (1 - quorate_inbox.parked)) > 0) AND (quorate_inbox.definition_id > p.name))
                  ORDER BY quorate_inbox.definition_id
                 LIMIT 1) AS definition_id
           FROM with_delayed p
          WHERE (p.name IS NOT NULL)
        )
 SELECT d.name AS definition,
        CASE
            WHEN (EXISTS ( SELECT 1
               FROM fixture_schema.executions s
              WHERE ((s.id = 'quorate/fleet'::text) AND ((fixture_schema.quorate_json(fixture_schema.quorate_json(s.data, 'context'::text), 'paused'::text))::jsonb @> to_jsonb(d.name))))) THEN (0)::bigint
            ELSE ( SELECT NULL::bigint AS v
               FROM generate_series(1, ( SELECT 0 AS n)) no_rows(no_rows)
            UNION ALL
             SELECT count(*) AS v
               FROM ( SELECT 1 AS "?column?"
                       FROM ( SELECT l.definition_id,
                                l.execution_id,
                                l.due,
                                l.retry_at
                               FROM ( SELECT quorate_inbox.definition_id,
                                        quorate_inbox.execution_id,
                                        quorate_inbox.due,
                                        quorate_inbox.retry_at
                                       FROM fixture_schema.quorate_inbox
                                      WHERE ((quorate_inbox.due = 0) AND (quorate_inbox.parked = 0) AND (ROW(quorate_inbox.definition_id, quorate_inbox.seq) > ROW(d.name, 0)) AND (quorate_inbox.definition_id <= d.name))
                                      ORDER BY quorate_inbox.definition_id DESC, quorate_inbox.seq DESC
                                     LIMIT 50000) l
                            UNION ALL
                             SELECT overdue.definition_id,
                                overdue.execution_id,
                                overdue.due,
                                overdue.retry_at
                               FROM overdue
                              WHERE (overdue.definition_id = d.name)
                            UNION ALL
                             SELECT o.definition_id,
                                o.execution_id,
                                o.due,
                                o.retry_at
                               FROM ( SELECT quorate_inbox.definition_id,
                                        quorate_inbox.execution_id,
                                        quorate_inbox.due,
                                        quorate_inbox.retry_at
                                       FROM fixture_schema.quorate_inbox
                                      WHERE ((quorate_inbox.name IS NULL) AND ((quorate_inbox.due * (1 - quorate_inbox.parked)) > 0) AND (quorate_inbox.definition_id = d.name) AND (quorate_inbox.due <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)))
                                      ORDER BY quorate_inbox.due DESC
                                     LIMIT ( SELECT (count(*) * 50000)
    FROM crowded)) o) q
                      GROUP BY q.execution_id
                     HAVING ((min(
                            CASE
                                WHEN (q.due = 1) THEN q.retry_at
                                ELSE NULL::bigint
                            END) <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)) OR ((max(q.retry_at) <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)) AND (NOT COALESCE(( SELECT (e.quorate_list = ANY (ARRAY['SUSPENDED'::text, 'SUSPENDED+'::text]))
                               FROM fixture_schema.executions e
                              WHERE ((e.id COLLATE "C") = q.execution_id)), false))))) r
     LIMIT 1)
        END AS executions,
        CASE
            WHEN (EXISTS ( SELECT 1
               FROM fixture_schema.executions s
              WHERE ((s.id = 'quorate/fleet'::text) AND ((fixture_schema.quorate_json(fixture_schema.quorate_json(s.data, 'context'::text), 'paused'::text))::jsonb @> to_jsonb(d.name))))) THEN (0)::bigint
            ELSE ( SELECT NULL::bigint AS v
               FROM generate_series(1, ( SELECT 0 AS n)) no_rows(no_rows)
            UNION ALL
             SELECT GREATEST((count(*) - ( SELECT (COALESCE(sum(("substring"(fixture_schema.quorate_json(w.data, 'at_limits'::text), '^[0-9]{1,18}'::text))::bigint), (0)::numeric))::bigint AS "coalesce"
                       FROM fixture_schema.quorate_replies w
                      WHERE ((w.execution_id = ('quorate/waits/'::text || d.name)) AND ((w.expires + 0) > ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8))))), LEAST(count(*), ( SELECT (COALESCE(sum(("substring"(fixture_schema.quorate_json(w.data, 'active'::text), '^[0-9]{1,18}'::text))::bigint), (0)::numeric))::bigint AS "coalesce"
                       FROM fixture_schema.quorate_replies w
                      WHERE ((w.execution_id = ('quorate/waits/'::text || d.name)) AND ((w.expires + 0) > ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)))))) AS v
               FROM ( SELECT 1 AS "?column?"
                       FROM ( SELECT l.definition_id,
                                l.execution_id,
                                l.due,
                                l.retry_at
                               FROM ( SELECT quorate_inbox.definition_id,
                                        quorate_inbox.execution_id,
                                        quorate_inbox.due,
                                        quorate_inbox.retry_at
                                       FROM fixture_schema.quorate_inbox
                                      WHERE ((quorate_inbox.due = 0) AND (quorate_inbox.parked = 0) AND (ROW(quorate_inbox.definition_id, quorate_inbox.seq) > ROW(d.name, 0)) AND (quorate_inbox.definition_id <= d.name))
                                      ORDER BY quorate_inbox.definition_id DESC, quorate_inbox.seq DESC
                                     LIMIT 50000) l
                            UNION ALL
                             SELECT overdue.definition_id,
                                overdue.execution_id,
                                overdue.due,
                                overdue.retry_at
                               FROM overdue
                              WHERE (overdue.definition_id = d.name)
                            UNION ALL
                             SELECT o.definition_id,
                                o.execution_id,
                                o.due,
                                o.retry_at
                               FROM ( SELECT quorate_inbox.definition_id,
                                        quorate_inbox.execution_id,
                                        quorate_inbox.due,
                                        quorate_inbox.retry_at
                                       FROM fixture_schema.quorate_inbox
                                      WHERE ((quorate_inbox.name IS NULL) AND ((quorate_inbox.due * (1 - quorate_inbox.parked)) > 0) AND (quorate_inbox.definition_id = d.name) AND (quorate_inbox.due <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)))
                                      ORDER BY quorate_inbox.due DESC
                                     LIMIT ( SELECT (count(*) * 50000)
    FROM crowded)) o) q
                      GROUP BY q.execution_id
                     HAVING ((min(
                            CASE
                                WHEN (q.due = 1) THEN q.retry_at
                                ELSE NULL::bigint
                            END) <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)) OR ((max(q.retry_at) <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)) AND (NOT COALESCE(( SELECT (e.quorate_list = ANY (ARRAY['SUSPENDED'::text, 'SUSPENDED+'::text]))
                               FROM fixture_schema.executions e
                              WHERE ((e.id COLLATE "C") = q.execution_id)), false))))) r
     LIMIT 1)
        END AS for_workers
   FROM ( SELECT with_plain.name
           FROM with_plain
          WHERE (with_plain.name IS NOT NULL)
        UNION
         SELECT DISTINCT overdue.definition_id
           FROM overdue
        UNION
         SELECT d_1.name
           FROM with_delayed d_1
          WHERE (( SELECT 1
                   FROM fixture_schema.quorate_inbox
                  WHERE ((quorate_inbox.name IS NULL) AND ((quorate_inbox.due * (1 - quorate_inbox.parked)) > 0) AND (quorate_inbox.definition_id = d_1.name) AND (quorate_inbox.due <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)))
                  ORDER BY quorate_inbox.due DESC
                 LIMIT 1) = 1)) d;


CREATE TABLE fixture_schema.quorate_elections (
    name text NOT NULL COLLATE pg_catalog."C",
    holder text NOT NULL COLLATE pg_catalog."C",
    lease bigint NOT NULL,
    acquired bigint NOT NULL,
    renewed bigint NOT NULL,
    expires bigint NOT NULL,
    transitions bigint NOT NULL,
    term bigint NOT NULL,
    version bigint NOT NULL,
    metadata text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE fixture_schema.quorate_erasing (
    target text NOT NULL COLLATE pg_catalog."C",
    execution_id text NOT NULL COLLATE pg_catalog."C",
    chosen bigint DEFAULT 0 NOT NULL
);


CREATE TABLE fixture_schema.quorate_history (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    ending text NOT NULL COLLATE pg_catalog."C",
    place bigint NOT NULL,
    definition_id text NOT NULL COLLATE pg_catalog."C",
    finished bigint NOT NULL,
    job_key text COLLATE pg_catalog."C",
    parent text COLLATE pg_catalog."C",
    behalf text COLLATE pg_catalog."C",
    data text NOT NULL COLLATE pg_catalog."C"
);


ALTER TABLE fixture_schema.quorate_inbox ALTER COLUMN seq ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME fixture_schema.quorate_inbox_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


CREATE VIEW fixture_schema.quorate_job_history AS
 SELECT j.id,
    j.definition,
    j.place,
    lower(fixture_schema.quorate_json(j.data, 'status'::text)) AS state,
    fixture_schema.quorate_value(fixture_schema.quorate_json(fixture_schema.quorate_json(j.data, 'history'::text), 'quorate_job'::text), 'input'::text) AS input,
        CASE
            WHEN (fixture_schema.quorate_json(j.data, 'status'::text) = 'DONE'::text) THEN fixture_schema.quorate_value(j.data, 'context'::text)
            ELSE NULL::jsonb
        END AS result,
    COALESCE(NULLIF(fixture_schema.quorate_json(j.data, 'error'::text), ''::text), (fixture_schema.quorate_value(fixture_schema.quorate_json(fixture_schema.quorate_json(j.data, 'history'::text), 'quorate_job'::text), 'errors'::text) ->> '-1'::integer)) AS error,
    ("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(fixture_schema.quorate_json(j.data, 'history'::text), 'quorate_job'::text), 'attempts'::text), '^[0-9]{1,18}'::text))::bigint AS attempts,
    to_timestamp((((("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(fixture_schema.quorate_json(j.data, 'history'::text), 'quorate_job'::text), 'sent'::text), '^[0-9]{1,18}'::text))::bigint)::numeric / '1000'::numeric))::double precision) AS sent_at,
    to_timestamp((((("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(fixture_schema.quorate_json(j.data, 'history'::text), 'quorate_job'::text), 'began'::text), '^[0-9]{1,18}'::text))::bigint)::numeric / '1000'::numeric))::double precision) AS began_at,
    ((("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(fixture_schema.quorate_json(j.data, 'history'::text), 'quorate_job'::text), 'took'::text), '^[0-9]{1,18}'::text))::bigint)::numeric / '1000000'::numeric) AS seconds,
    fixture_schema.quorate_json(fixture_schema.quorate_json(fixture_schema.quorate_json(j.data, 'history'::text), 'quorate_job'::text), 'by'::text) AS process,
    to_timestamp((((NULLIF(j.finished, 0))::numeric / '1000000'::numeric))::double precision) AS finished_at,
        CASE
            WHEN (fixture_schema.quorate_json(j.data, 'status'::text) = 'FAILED'::text) THEN fixture_schema.quorate_json(fixture_schema.quorate_json(fixture_schema.quorate_json(j.data, 'history'::text), 'quorate_job'::text), 'key'::text)
            ELSE NULL::text
        END AS job_key
   FROM ( SELECT h.execution_id AS id,
            h.definition_id AS definition,
            h.place,
            h.finished,
            h.data,
            (h.ending <> 'spared'::text) AS is_shown
           FROM fixture_schema.quorate_history h
        UNION ALL
         SELECT (e.id COLLATE "C") AS id,
            (e.definition_id COLLATE "C") AS definition_id,
            (GREATEST(COALESCE(( SELECT m.place
                   FROM fixture_schema.quorate_history m
                  WHERE ((m.execution_id = (e.id COLLATE "C")) AND (m.ending = 'done'::text))
                  ORDER BY m.place DESC
                 LIMIT 1), (0)::bigint), COALESCE(( SELECT m.place
                   FROM fixture_schema.quorate_history m
                  WHERE ((m.execution_id = (e.id COLLATE "C")) AND (m.ending = 'failed'::text))
                  ORDER BY m.place DESC
                 LIMIT 1), (0)::bigint)) + 1),
            e.quorate_moved,
            (e.data COLLATE "C") AS data,
            ((rtrim(e.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text])) AND
                CASE
                    WHEN (strpos(e.data, '"quorate_job"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_job'::text) IS NOT NULL)
                    ELSE false
                END)
           FROM fixture_schema.executions e) j
  WHERE j.is_shown;


CREATE TABLE fixture_schema.quorate_journal (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    place bigint NOT NULL,
    data text NOT NULL COLLATE pg_catalog."C"
);


CREATE VIEW fixture_schema.quorate_jobs AS
 SELECT e.id,
    e.definition_id AS definition,
    e.state,
        CASE
            WHEN (q.seq IS NOT NULL) THEN fixture_schema.quorate_value(q.event, 'data'::text)
            ELSE
            CASE
                WHEN
                CASE
                    WHEN (strpos(e.data, '"quorate_workflow"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_workflow'::text) IS NOT NULL)
                    ELSE false
                END THEN COALESCE(fixture_schema.quorate_value(fixture_schema.quorate_json(fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_journal'::text), '0'::text), 'value'::text), ( SELECT fixture_schema.quorate_value(j.data, 'value'::text) AS quorate_value
                   FROM fixture_schema.quorate_journal j
                  WHERE ((j.execution_id = e.id) AND (j.place = 0))))
                ELSE fixture_schema.quorate_value(fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_job'::text), 'input'::text)
            END
        END AS input,
        CASE
            WHEN (q.seq IS NOT NULL) THEN NULL::jsonb
            ELSE
            CASE
                WHEN (e.state = 'done'::text) THEN fixture_schema.quorate_value(e.data, 'context'::text)
                ELSE NULL::jsonb
            END
        END AS result,
        CASE
            WHEN (q.seq IS NOT NULL) THEN
            CASE
                WHEN (q.exhausted_after > 0) THEN q.exhausted_by
                WHEN ((q.attempts + q.parked) > 0) THEN NULLIF(substr(substr((chr(10) || q.error), 1, (length(q.error) - COALESCE(length(
                CASE
                    WHEN (strpos(q.error, 'running since '::text) > 0) THEN "substring"(q.error, '(?:^|
)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ 
]*)$'::text)
                    ELSE NULL::text
                END), '-1'::integer))), 2), ''::text)
                ELSE NULL::text
            END
            ELSE COALESCE(NULLIF(fixture_schema.quorate_json(e.data, 'error'::text), ''::text), (fixture_schema.quorate_value(fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_job'::text), 'errors'::text) ->> '-1'::integer),
            CASE
                WHEN (e.state = 'retrying'::text) THEN ( SELECT NULL::text AS v
                   FROM generate_series(1, ( SELECT 0 AS n)) no_rows(no_rows)
                UNION ALL
                 SELECT NULLIF(substr(substr((chr(10) || q_1.error), 1, (length(q_1.error) - COALESCE(length(
                        CASE
                            WHEN (strpos(q_1.error, 'running since '::text) > 0) THEN "substring"(q_1.error, '(?:^|
)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ 
]*)$'::text)
                            ELSE NULL::text
                        END), '-1'::integer))), 2), ''::text) AS v
                   FROM fixture_schema.quorate_inbox q_1
                  WHERE ((q_1.execution_id = e.id) AND ((q_1.definition_id || ''::text) = e.definition_id) AND (q_1.retry_at > 0) AND (q_1.parked = 0) AND (
                        CASE
                            WHEN (q_1.parked = 1) THEN 'parked'::text
                            WHEN ((
                            CASE
                                WHEN (strpos(q_1.error, 'running since '::text) > 0) THEN "substring"(q_1.error, '(?:^|
)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ 
]*)$'::text)
                                ELSE NULL::text
                            END IS NOT NULL) AND (NOT ((substr(q_1.error, (length(q_1.error) - 26)) >= ',until='::text) AND (substr(q_1.error, (length(q_1.error) - 26)) < (',until='::text || to_char((statement_timestamp() AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'::text)))))) THEN 'running'::text
                            WHEN (q_1.attempts > 0) THEN 'retrying'::text
                            WHEN (((q_1.due)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric)) OR ((q_1.retry_at)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))) THEN 'scheduled'::text
                            ELSE 'queued'::text
                        END = 'retrying'::text) AND (NOT COALESCE(( SELECT
                                CASE
                                    WHEN (strpos(w.data, '"withdrawn_up_to"'::text) > 0) THEN ((q_1.seq <= ("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'withdrawn_up_to'::text), '^[0-9]{1,18}'::text))::bigint) AND (NOT ((q_1.exhausted_after > 0) AND (NOT (rtrim(w.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text]))) AND
                                    CASE
WHEN (strpos(w.data, '"last_failure"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'last_failure'::text) IS NOT NULL)
ELSE false
                                    END)))
                                    ELSE NULL::boolean
                                END AS "case"
                           FROM fixture_schema.executions w
                          WHERE (w.id = q_1.execution_id)), false)))
         LIMIT 1)
                ELSE NULL::text
            END)
        END AS error,
        CASE
            WHEN (q.seq IS NOT NULL) THEN
            CASE
                WHEN (q.exhausted_after > 0) THEN q.exhausted_after
                ELSE q.attempts
            END
            ELSE ("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_job'::text), 'attempts'::text), '^[0-9]{1,18}'::text))::bigint
        END AS attempts,
        CASE
            WHEN (q.seq IS NOT NULL) THEN
            CASE
                WHEN ((q.exhausted_after > 0) OR (q.parked = 1)) THEN (0)::bigint
                WHEN (q.max_attempts > q.attempts) THEN (q.max_attempts - q.attempts)
                ELSE NULL::bigint
            END
            ELSE NULL::bigint
        END AS attempts_left,
        CASE
            WHEN (q.seq IS NOT NULL) THEN
            CASE
                WHEN ((q.slot < 0) AND (q.arrived > 0)) THEN to_timestamp((((q.arrived)::numeric / '1000'::numeric))::double precision)
                ELSE ("substring"(fixture_schema.quorate_json(q.event, 'created_time'::text), '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$'::text))::timestamp with time zone
            END
            ELSE COALESCE(to_timestamp((((("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_job'::text), 'sent'::text), '^[0-9]{1,18}'::text))::bigint)::numeric / '1000'::numeric))::double precision), to_timestamp(((((fixture_schema.quorate_micros(e.data, 'created_at'::text) / 1000))::numeric / '1000'::numeric))::double precision))
        END AS sent_at,
        CASE
            WHEN (q.seq IS NOT NULL) THEN
            CASE
                WHEN (q.state = ANY (ARRAY['scheduled'::text, 'retrying'::text])) THEN to_timestamp((((
                CASE
                    WHEN (q.retry_at > 0) THEN q.retry_at
                    WHEN (q.due > 2) THEN q.due
                    ELSE NULL::bigint
                END)::numeric / '1000'::numeric))::double precision)
                ELSE NULL::timestamp with time zone
            END
            ELSE NULL::timestamp with time zone
        END AS next_attempt_at,
        CASE
            WHEN (q.seq IS NOT NULL) THEN NULL::timestamp with time zone
            ELSE
            CASE
                WHEN (rtrim(e.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text])) THEN to_timestamp((((NULLIF(e.quorate_moved, 0))::numeric / '1000000'::numeric))::double precision)
                ELSE NULL::timestamp with time zone
            END
        END AS finished_at
   FROM ((( SELECT (q_1.execution_id COLLATE "C") AS id,
            (q_1.definition_id COLLATE "C") AS definition_id,
            ('parked'::text COLLATE "C") AS state,
            (((q_1.parked - 0) = 1) AND (q_1.name IS NULL) AND (strpos(q_1.event, '"start"'::text) > 0)) AS is_in,
            (q_1.execution_id COLLATE "C") AS execution_id,
            (q_1.event COLLATE "C") AS event,
            (q_1.error COLLATE "C") AS error,
            (q_1.exhausted_by COLLATE "C") AS exhausted_by,
            q_1.seq,
            q_1.slot,
            q_1.due,
            q_1.attempts,
            q_1.retry_at,
            q_1.parked,
            q_1.arrived,
            q_1.exhausted_after,
            q_1.max_attempts,
            (NULL::text COLLATE "C") AS quorate_list,
            (NULL::text COLLATE "C") AS data,
            NULL::bigint AS quorate_moved
           FROM fixture_schema.quorate_inbox q_1
        UNION ALL
         SELECT (q_1.execution_id COLLATE "C") AS id,
            (q_1.definition_id COLLATE "C") AS definition_id,
            ('scheduled'::text COLLATE "C") AS state,
            ((
                CASE
                    WHEN (q_1.parked = 1) THEN 'parked'::text
                    WHEN ((
                    CASE
                        WHEN (strpos(q_1.error, 'running since '::text) > 0) THEN "substring"(q_1.error, '(?:^|
)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ 
]*)$'::text)
                        ELSE NULL::text
                    END IS NOT NULL) AND (NOT ((substr(q_1.error, (length(q_1.error) - 26)) >= ',until='::text) AND (substr(q_1.error, (length(q_1.error) - 26)) < (',until='::text || to_char((statement_timestamp() AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'::text)))))) THEN 'running'::text
                    WHEN (q_1.attempts > 0) THEN 'retrying'::text
                    WHEN (((q_1.due)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric)) OR ((q_1.retry_at)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))) THEN 'scheduled'::text
                    ELSE 'queued'::text
                END = 'scheduled'::text) AND (q_1.name IS NULL) AND (strpos(q_1.event, '"start"'::text) > 0)) AS is_in,
            (q_1.execution_id COLLATE "C") AS execution_id,
            (q_1.event COLLATE "C") AS event,
            (q_1.error COLLATE "C") AS error,
            (q_1.exhausted_by COLLATE "C") AS exhausted_by,
            q_1.seq,
            q_1.slot,
            q_1.due,
            q_1.attempts,
            q_1.retry_at,
            q_1.parked,
            q_1.arrived,
            q_1.exhausted_after,
            q_1.max_attempts,
            (NULL::text COLLATE "C") AS quorate_list,
            (NULL::text COLLATE "C") AS data,
            NULL::bigint AS quorate_moved
           FROM fixture_schema.quorate_inbox q_1
        UNION ALL
         SELECT (q_1.execution_id COLLATE "C") AS id,
            (q_1.definition_id COLLATE "C") AS definition_id,
            ('queued'::text COLLATE "C") AS state,
            ((
                CASE
                    WHEN (q_1.parked = 1) THEN 'parked'::text
                    WHEN ((
                    CASE
                        WHEN (strpos(q_1.error, 'running since '::text) > 0) THEN "substring"(q_1.error, '(?:^|
)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ 
]*)$'::text)
                        ELSE NULL::text
                    END IS NOT NULL) AND (NOT ((substr(q_1.error, (length(q_1.error) - 26)) >= ',until='::text) AND (substr(q_1.error, (length(q_1.error) - 26)) < (',until='::text || to_char((statement_timestamp() AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'::text)))))) THEN 'running'::text
                    WHEN (q_1.attempts > 0) THEN 'retrying'::text
                    WHEN (((q_1.due)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric)) OR ((q_1.retry_at)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))) THEN 'scheduled'::text
                    ELSE 'queued'::text
                END = 'queued'::text) AND (q_1.name IS NULL) AND (strpos(q_1.event, '"start"'::text) > 0)) AS is_in,
            (q_1.execution_id COLLATE "C") AS execution_id,
            (q_1.event COLLATE "C") AS event,
            (q_1.error COLLATE "C") AS error,
            (q_1.exhausted_by COLLATE "C") AS exhausted_by,
            q_1.seq,
            q_1.slot,
            q_1.due,
            q_1.attempts,
            q_1.retry_at,
            q_1.parked,
            q_1.arrived,
            q_1.exhausted_after,
            q_1.max_attempts,
            (NULL::text COLLATE "C") AS quorate_list,
            (NULL::text COLLATE "C") AS data,
            NULL::bigint AS quorate_moved
           FROM fixture_schema.quorate_inbox q_1
        UNION ALL
         SELECT (q_1.execution_id COLLATE "C") AS id,
            (q_1.definition_id COLLATE "C") AS definition_id,
            ('running'::text COLLATE "C") AS state,
            ((
                CASE
                    WHEN (q_1.parked = 1) THEN 'parked'::text
                    WHEN ((
                    CASE
                        WHEN (strpos(q_1.error, 'running since '::text) > 0) THEN "substring"(q_1.error, '(?:^|
)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ 
]*)$'::text)
                        ELSE NULL::text
                    END IS NOT NULL) AND (NOT ((substr(q_1.error, (length(q_1.error) - 26)) >= ',until='::text) AND (substr(q_1.error, (length(q_1.error) - 26)) < (',until='::text || to_char((statement_timestamp() AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'::text)))))) THEN 'running'::text
                    WHEN (q_1.attempts > 0) THEN 'retrying'::text
                    WHEN (((q_1.due)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric)) OR ((q_1.retry_at)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))) THEN 'scheduled'::text
                    ELSE 'queued'::text
                END = 'running'::text) AND (q_1.name IS NULL) AND (strpos(q_1.event, '"start"'::text) > 0)) AS is_in,
            (q_1.execution_id COLLATE "C") AS execution_id,
            (q_1.event COLLATE "C") AS event,
            (q_1.error COLLATE "C") AS error,
            (q_1.exhausted_by COLLATE "C") AS exhausted_by,
            q_1.seq,
            q_1.slot,
            q_1.due,
            q_1.attempts,
            q_1.retry_at,
            q_1.parked,
            q_1.arrived,
            q_1.exhausted_after,
            q_1.max_attempts,
            (NULL::text COLLATE "C") AS quorate_list,
            (NULL::text COLLATE "C") AS data,
            NULL::bigint AS quorate_moved
           FROM fixture_schema.quorate_inbox q_1
        UNION ALL
         SELECT (q_1.execution_id COLLATE "C") AS id,
            (q_1.definition_id COLLATE "C") AS definition_id,
            ('retrying'::text COLLATE "C") AS state,
            ((
                CASE
                    WHEN (q_1.parked = 1) THEN 'parked'::text
                    WHEN ((
                    CASE
                        WHEN (strpos(q_1.error, 'running since '::text) > 0) THEN "substring"(q_1.error, '(?:^|
)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ 
]*)$'::text)
                        ELSE NULL::text
                    END IS NOT NULL) AND (NOT ((substr(q_1.error, (length(q_1.error) - 26)) >= ',until='::text) AND (substr(q_1.error, (length(q_1.error) - 26)) < (',until='::text || to_char((statement_timestamp() AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'::text)))))) THEN 'running'::text
                    WHEN (q_1.attempts > 0) THEN 'retrying'::text
                    WHEN (((q_1.due)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric)) OR ((q_1.retry_at)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))) THEN 'scheduled'::text
                    ELSE 'queued'::text
                END = 'retrying'::text) AND (q_1.name IS NULL) AND (strpos(q_1.event, '"start"'::text) > 0)) AS is_in,
            (q_1.execution_id COLLATE "C") AS execution_id,
            (q_1.event COLLATE "C") AS event,
            (q_1.error COLLATE "C") AS error,
            (q_1.exhausted_by COLLATE "C") AS exhausted_by,
            q_1.seq,
            q_1.slot,
            q_1.due,
            q_1.attempts,
            q_1.retry_at,
            q_1.parked,
            q_1.arrived,
            q_1.exhausted_after,
            q_1.max_attempts,
            (NULL::text COLLATE "C") AS quorate_list,
            (NULL::text COLLATE "C") AS data,
            NULL::bigint AS quorate_moved
           FROM fixture_schema.quorate_inbox q_1
        UNION ALL
         SELECT (e_1.id COLLATE "C") AS id,
            (e_1.definition_id COLLATE "C") AS definition_id,
            ('done'::text COLLATE "C") AS state,
            ((e_1.quorate_list >= 'DONE'::text) AND (e_1.quorate_list <= 'DONE+'::text)) AS is_in,
            (NULL::text COLLATE "C") AS execution_id,
            (NULL::text COLLATE "C") AS event,
            (NULL::text COLLATE "C") AS error,
            (NULL::text COLLATE "C") AS exhausted_by,
            NULL::bigint AS seq,
            NULL::bigint AS slot,
            NULL::bigint AS due,
            NULL::bigint AS attempts,
            NULL::bigint AS retry_at,
            NULL::bigint AS parked,
            NULL::bigint AS arrived,
            NULL::bigint AS exhausted_after,
            NULL::bigint AS max_attempts,
            (e_1.quorate_list COLLATE "C") AS quorate_list,
            (e_1.data COLLATE "C") AS data,
            e_1.quorate_moved
           FROM fixture_schema.executions e_1
        UNION ALL
         SELECT (e_1.id COLLATE "C") AS id,
            (e_1.definition_id COLLATE "C") AS definition_id,
            ('failed'::text COLLATE "C") AS state,
            ((e_1.quorate_list >= 'FAILED'::text) AND (e_1.quorate_list <= 'FAILED+'::text)) AS is_in,
            (NULL::text COLLATE "C") AS execution_id,
            (NULL::text COLLATE "C") AS event,
            (NULL::text COLLATE "C") AS error,
            (NULL::text COLLATE "C") AS exhausted_by,
            NULL::bigint AS seq,
            NULL::bigint AS slot,
            NULL::bigint AS due,
            NULL::bigint AS attempts,
            NULL::bigint AS retry_at,
            NULL::bigint AS parked,
            NULL::bigint AS arrived,
            NULL::bigint AS exhausted_after,
            NULL::bigint AS max_attempts,
            (e_1.quorate_list COLLATE "C") AS quorate_list,
            (e_1.data COLLATE "C") AS data,
            e_1.quorate_moved
           FROM fixture_schema.executions e_1
        UNION ALL
         SELECT (e_1.id COLLATE "C") AS id,
            (e_1.definition_id COLLATE "C") AS definition_id,
            ('cancelled'::text COLLATE "C") AS state,
            ((e_1.quorate_list >= 'CANCELLED'::text) AND (e_1.quorate_list <= 'CANCELLED+'::text)) AS is_in,
            (NULL::text COLLATE "C") AS execution_id,
            (NULL::text COLLATE "C") AS event,
            (NULL::text COLLATE "C") AS error,
            (NULL::text COLLATE "C") AS exhausted_by,
            NULL::bigint AS seq,
            NULL::bigint AS slot,
            NULL::bigint AS due,
            NULL::bigint AS attempts,
            NULL::bigint AS retry_at,
            NULL::bigint AS parked,
            NULL::bigint AS arrived,
            NULL::bigint AS exhausted_after,
            NULL::bigint AS max_attempts,
            (e_1.quorate_list COLLATE "C") AS quorate_list,
            (e_1.data COLLATE "C") AS data,
            e_1.quorate_moved
           FROM fixture_schema.executions e_1
        UNION ALL
         SELECT (e_1.id COLLATE "C") AS id,
            (e_1.definition_id COLLATE "C") AS definition_id,
            ('parked'::text COLLATE "C") AS state,
            ((e_1.quorate_list >= 'SUSPENDED'::text) AND (e_1.quorate_list <= 'SUSPENDED+'::text) AND
                CASE
                    WHEN (strpos(e_1.data, '"halted_by"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(e_1.data, 'history'::text), 'halted_by'::text) IS NOT NULL)
                    ELSE false
                END) AS is_in,
            (NULL::text COLLATE "C") AS execution_id,
            (NULL::text COLLATE "C") AS event,
            (NULL::text COLLATE "C") AS error,
            (NULL::text COLLATE "C") AS exhausted_by,
            NULL::bigint AS seq,
            NULL::bigint AS slot,
            NULL::bigint AS due,
            NULL::bigint AS attempts,
            NULL::bigint AS retry_at,
            NULL::bigint AS parked,
            NULL::bigint AS arrived,
            NULL::bigint AS exhausted_after,
            NULL::bigint AS max_attempts,
            (e_1.quorate_list COLLATE "C") AS quorate_list,
            (e_1.data COLLATE "C") AS data,
            e_1.quorate_moved
           FROM fixture_schema.executions e_1
        UNION ALL
         SELECT (e_1.id COLLATE "C") AS id,
            (e_1.definition_id COLLATE "C") AS definition_id,
            ('suspended'::text COLLATE "C") AS state,
            ((e_1.quorate_list >= 'SUSPENDED'::text) AND (e_1.quorate_list <= 'SUSPENDED+'::text) AND (NOT
                CASE
                    WHEN (strpos(e_1.data, '"halted_by"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(e_1.data, 'history'::text), 'halted_by'::text) IS NOT NULL)
                    ELSE false
                END)) AS is_in,
            (NULL::text COLLATE "C") AS execution_id,
            (NULL::text COLLATE "C") AS event,
            (NULL::text COLLATE "C") AS error,
            (NULL::text COLLATE "C") AS exhausted_by,
            NULL::bigint AS seq,
            NULL::bigint AS slot,
            NULL::bigint AS due,
            NULL::bigint AS attempts,
            NULL::bigint AS retry_at,
            NULL::bigint AS parked,
            NULL::bigint AS arrived,
            NULL::bigint AS exhausted_after,
            NULL::bigint AS max_attempts,
            (e_1.quorate_list COLLATE "C") AS quorate_list,
            (e_1.data COLLATE "C") AS data,
            e_1.quorate_moved
           FROM fixture_schema.executions e_1
        UNION ALL
         SELECT (e_1.id COLLATE "C") AS id,
            (e_1.definition_id COLLATE "C") AS definition_id,
            ('retrying'::text COLLATE "C") AS state,
            ((e_1.quorate_list = ANY (ARRAY['RUNNING'::text, 'RUNNING+'::text, 'PENDING'::text, 'PENDING+'::text, 'CANCELLING'::text, 'CANCELLING+'::text, ''::text, '+'::text])) AND ((COALESCE("substring"(e_1.quorate_summary, '^.(?:""|null), *"([^"]*)"'::text), ''::text) ~~ ('%;is=retrying;%;v='::text || e_1.version)) OR (( SELECT NULL::integer AS v
                   FROM generate_series(1, ( SELECT 0 AS n)) no_rows(no_rows)
                UNION ALL
                 SELECT 1 AS v
                   FROM fixture_schema.quorate_inbox q_1
                  WHERE ((q_1.execution_id = e_1.id) AND ((q_1.definition_id || ''::text) = e_1.definition_id) AND (q_1.retry_at > 0) AND (q_1.parked = 0) AND (
                        CASE
                            WHEN (q_1.parked = 1) THEN 'parked'::text
                            WHEN ((
                            CASE
                                WHEN (strpos(q_1.error, 'running since '::text) > 0) THEN "substring"(q_1.error, '(?:^|
)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ 
]*)$'::text)
                                ELSE NULL::text
                            END IS NOT NULL) AND (NOT ((substr(q_1.error, (length(q_1.error) - 26)) >= ',until='::text) AND (substr(q_1.error, (length(q_1.error) - 26)) < (',until='::text || to_char((statement_timestamp() AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'::text)))))) THEN 'running'::text
                            WHEN (q_1.attempts > 0) THEN 'retrying'::text
                            WHEN (((q_1.due)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric)) OR ((q_1.retry_at)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))) THEN 'scheduled'::text
                            ELSE 'queued'::text
                        END = 'retrying'::text) AND (NOT COALESCE(( SELECT
                                CASE
                                    WHEN (strpos(w.data, '"withdrawn_up_to"'::text) > 0) THEN ((q_1.seq <= ("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'withdrawn_up_to'::text), '^[0-9]{1,18}'::text))::bigint) AND (NOT ((q_1.exhausted_after > 0) AND (NOT (rtrim(w.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text]))) AND
                                    CASE
WHEN (strpos(w.data, '"last_failure"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'last_failure'::text) IS NOT NULL)
ELSE false
                                    END)))
                                    ELSE NULL::boolean
                                END AS "case"
                           FROM fixture_schema.executions w
                          WHERE (w.id = q_1.execution_id)), false)))
         LIMIT 1) IS NOT NULL))) AS is_in,
            (NULL::text COLLATE "C") AS execution_id,
            (NULL::text COLLATE "C") AS event,
            (NULL::text COLLATE "C") AS error,
            (NULL::text COLLATE "C") AS exhausted_by,
            NULL::bigint AS seq,
            NULL::bigint AS slot,
            NULL::bigint AS due,
            NULL::bigint AS attempts,
            NULL::bigint AS retry_at,
            NULL::bigint AS parked,
            NULL::bigint AS arrived,
            NULL::bigint AS exhausted_after,
            NULL::bigint AS max_attempts,
            (e_1.quorate_list COLLATE "C") AS quorate_list,
            (e_1.data COLLATE "C") AS data,
            e_1.quorate_moved
           FROM fixture_schema.executions e_1
        UNION ALL
         SELECT (e_1.id COLLATE "C") AS id,
            (e_1.definition_id COLLATE "C") AS definition_id,
            ('running'::text COLLATE "C") AS state,
            ((e_1.quorate_list = ANY (ARRAY['RUNNING'::text, 'RUNNING+'::text, 'PENDING'::text, 'PENDING+'::text, 'CANCELLING'::text, 'CANCELLING+'::text, ''::text, '+'::text])) AND (NOT ((COALESCE("substring"(e_1.quorate_summary, '^.(?:""|null), *"([^"]*)"'::text), ''::text) ~~ ('%;is=retrying;%;v='::text || e_1.version)) OR (( SELECT NULL::integer AS v
                   FROM generate_series(1, ( SELECT 0 AS n)) no_rows(no_rows)
                UNION ALL
                 SELECT 1 AS v
                   FROM fixture_schema.quorate_inbox q_1
                  WHERE ((q_1.execution_id = e_1.id) AND ((q_1.definition_id || ''::text) = e_1.definition_id) AND (q_1.retry_at > 0) AND (q_1.parked = 0) AND (
                        CASE
                            WHEN (q_1.parked = 1) THEN 'parked'::text
                            WHEN ((
                            CASE
                                WHEN (strpos(q_1.error, 'running since '::text) > 0) THEN "substring"(q_1.error, '(?:^|
)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ 
]*)$'::text)
                                ELSE NULL::text
                            END IS NOT NULL) AND (NOT ((substr(q_1.error, (length(q_1.error) - 26)) >= ',until='::text) AND (substr(q_1.error, (length(q_1.error) - 26)) < (',until='::text || to_char((statement_timestamp() AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'::text)))))) THEN 'running'::text
                            WHEN (q_1.attempts > 0) THEN 'retrying'::text
                            WHEN (((q_1.due)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric)) OR ((q_1.retry_at)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))) THEN 'scheduled'::text
                            ELSE 'queued'::text
                        END = 'retrying'::text) AND (NOT COALESCE(( SELECT
                                CASE
                                    WHEN (strpos(w.data, '"withdrawn_up_to"'::text) > 0) THEN ((q_1.seq <= ("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'withdrawn_up_to'::text), '^[0-9]{1,18}'::text))::bigint) AND (NOT ((q_1.exhausted_after > 0) AND (NOT (rtrim(w.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text]))) AND
                                    CASE
WHEN (strpos(w.data, '"last_failure"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'last_failure'::text) IS NOT NULL)
ELSE false
                                    END)))
                                    ELSE NULL::boolean
                                END AS "case"
                           FROM fixture_schema.executions w
                          WHERE (w.id = q_1.execution_id)), false)))
         LIMIT 1) IS NOT NULL)))) AS is_in,
            (NULL::text COLLATE "C") AS execution_id,
            (NULL::text COLLATE "C") AS event,
            (NULL::text COLLATE "C") AS error,
            (NULL::text COLLATE "C") AS exhausted_by,
            NULL::bigint AS seq,
            NULL::bigint AS slot,
            NULL::bigint AS due,
            NULL::bigint AS attempts,
            NULL::bigint AS retry_at,
            NULL::bigint AS parked,
            NULL::bigint AS arrived,
            NULL::bigint AS exhausted_after,
            NULL::bigint AS max_attempts,
            (e_1.quorate_list COLLATE "C") AS quorate_list,
            (e_1.data COLLATE "C") AS data,
            e_1.quorate_moved
           FROM fixture_schema.executions e_1) q
     CROSS JOIN LATERAL ( SELECT q.id,
            q.definition_id,
            q.state,
            q.is_in,
            q.execution_id,
            q.event,
            q.error,
            q.exhausted_by,
            q.seq,
            q.slot,
            q.due,
            q.attempts,
            q.retry_at,
            q.parked,
            q.arrived,
            q.exhausted_after,
            q.max_attempts,
            q.quorate_list,
            q.data,
            q.quorate_moved) e)
     CROSS JOIN LATERAL ( SELECT NULL::integer AS v
           FROM generate_series(1, ( SELECT 0 AS n)) no_rows(no_rows)
        UNION ALL
         SELECT 1 AS v
          WHERE
                CASE
                    WHEN (q.seq IS NOT NULL) THEN (
                    CASE
                        WHEN ((q.slot >= 0) AND ((strpos(q.event, ',"kind":"start",'::text) >= 1) AND (strpos(q.event, ',"kind":"start",'::text) <= strpos(substr(q.event, 2, 200), chr(123))))) THEN true
                        WHEN (strpos(q.event, '"start"'::text) > 0) THEN COALESCE((fixture_schema.quorate_json(q.event, 'kind'::text) = 'start'::text), false)
                        ELSE false
                    END AND (NOT COALESCE(( SELECT
                            CASE
                                WHEN (strpos(w.data, '"withdrawn_up_to"'::text) > 0) THEN ((q.seq <= ("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'withdrawn_up_to'::text), '^[0-9]{1,18}'::text))::bigint) AND (NOT ((q.exhausted_after > 0) AND (NOT (rtrim(w.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text]))) AND
                                CASE
                                    WHEN (strpos(w.data, '"last_failure"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'last_failure'::text) IS NOT NULL)
                                    ELSE false
                                END)))
                                ELSE NULL::boolean
                            END AS "case"
                       FROM fixture_schema.executions w
                      WHERE (w.id = q.execution_id)), false)) AND (NOT COALESCE(( SELECT
                            CASE
                                WHEN (rtrim(x.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text])) THEN (NOT (
                                CASE
                                    WHEN (strpos(x.data, '"quorate_reusable"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(x.data, 'history'::text), 'quorate_reusable'::text) IS NOT NULL)
                                    ELSE false
                                END OR
                                CASE
                                    WHEN (strpos(x.data, '"withdrawn_up_to"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(x.data, 'history'::text), 'withdrawn_up_to'::text) IS NOT NULL)
                                    ELSE false
                                END))
                                ELSE
                                CASE
                                    WHEN (strpos(x.data, '"quorate_workflow"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(x.data, 'history'::text), 'quorate_workflow'::text) IS NOT NULL)
                                    ELSE false
                                END
                            END AS "case"
                       FROM fixture_schema.executions x
                      WHERE (x.id = q.execution_id)), false)))
                    ELSE
                    CASE
                        WHEN (e.state = ANY (ARRAY['done'::text, 'failed'::text, 'cancelled'::text])) THEN ((
                        CASE
                            WHEN (strpos(e.data, '"quorate_reusable"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_reusable'::text) IS NOT NULL)
                            ELSE false
                        END OR ((rtrim(e.quorate_list, '+'::text) = 'CANCELLED'::text) AND COALESCE((fixture_schema.quorate_json(e.data, 'context'::text) = '{}'::text), false)) OR
                        CASE
                            WHEN (strpos(e.data, '"quorate_workflow"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_workflow'::text) IS NOT NULL)
                            ELSE false
                        END) AND (NOT (EXISTS ( SELECT 1
                           FROM fixture_schema.quorate_inbox q_1
                          WHERE ((q_1.execution_id = e.id) AND ((q_1.definition_id || ''::text) = e.definition_id) AND (q_1.name IS NULL) AND (strpos(q_1.event, '"start"'::text) > 0) AND
                                CASE
                                    WHEN ((q_1.slot >= 0) AND ((strpos(q_1.event, ',"kind":"start",'::text) >= 1) AND (strpos(q_1.event, ',"kind":"start",'::text) <= strpos(substr(q_1.event, 2, 200), chr(123))))) THEN true
                                    WHEN (strpos(q_1.event, '"start"'::text) > 0) THEN COALESCE((fixture_schema.quorate_json(q_1.event, 'kind'::text) = 'start'::text), false)
                                    ELSE false
                                END AND (NOT COALESCE(( SELECT
CASE
 WHEN (strpos(w.data, '"withdrawn_up_to"'::text) > 0) THEN ((q_1.seq <= ("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'withdrawn_up_to'::text), '^[0-9]{1,18}'::text))::bigint) AND (NOT ((q_1.exhausted_after > 0) AND (NOT (rtrim(w.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text]))) AND
 CASE
  WHEN (strpos(w.data, '"last_failure"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(w.data, 'history'::text), 'last_failure'::text) IS NOT NULL)
  ELSE false
 END)))
 ELSE NULL::boolean
END AS "case"
                                   FROM fixture_schema.executions w
                                  WHERE (w.id = q_1.execution_id)), false)) AND (NOT COALESCE(( SELECT
CASE
 WHEN (rtrim(x.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text])) THEN (NOT (
 CASE
  WHEN (strpos(x.data, '"quorate_reusable"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(x.data, 'history'::text), 'quorate_reusable'::text) IS NOT NULL)
  ELSE false
 END OR
 CASE
  WHEN (strpos(x.data, '"withdrawn_up_to"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(x.data, 'history'::text), 'withdrawn_up_to'::text) IS NOT NULL)
  ELSE false
 END))
 ELSE
 CASE
  WHEN (strpos(x.data, '"quorate_workflow"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(x.data, 'history'::text), 'quorate_workflow'::text) IS NOT NULL)
  ELSE false
 END
END AS "case"
                                   FROM fixture_schema.executions x
                                  WHERE (x.id = q_1.execution_id)), false)) AND
                                CASE
                                    WHEN ((q_1.parked = 0) OR (q_1.seq >= ("substring"(fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'parked_from'::text), '^[0-9]{1,18}'::text))::bigint)) THEN true
                                    ELSE (
                                    CASE
WHEN ((q_1.slot < 0) AND (q_1.arrived > 0)) THEN to_timestamp((((q_1.arrived)::numeric / '1000'::numeric))::double precision)
ELSE ("substring"(fixture_schema.quorate_json(q_1.event, 'created_time'::text), '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$'::text))::timestamp with time zone
                                    END >= (to_timestamp((((fixture_schema.quorate_micros(e.data, 'created_at'::text))::numeric / '1000000'::numeric))::double precision) + '00:00:00.000002'::interval))
                                END)
                         OFFSET 0
                         LIMIT 1))))
                        ELSE
                        CASE
                            WHEN (strpos(e.data, '"quorate_workflow"'::text) > 0) THEN (fixture_schema.quorate_json(fixture_schema.quorate_json(e.data, 'history'::text), 'quorate_workflow'::text) IS NOT NULL)
                            ELSE false
                        END
                    END
                END
 LIMIT 1) shown)
  WHERE q.is_in;


CREATE TABLE fixture_schema.quorate_labels (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE fixture_schema.quorate_limits (
    name text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    tat bigint NOT NULL,
    stamp bigint NOT NULL,
    granted bigint NOT NULL
);


CREATE TABLE fixture_schema.quorate_locks (
    name text NOT NULL COLLATE pg_catalog."C",
    token text NOT NULL COLLATE pg_catalog."C",
    released text NOT NULL COLLATE pg_catalog."C",
    fence bigint NOT NULL,
    version bigint NOT NULL,
    lease_us bigint NOT NULL,
    deadline_us bigint NOT NULL
);


CREATE TABLE fixture_schema.quorate_migrations (
    component text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL
);


CREATE TABLE fixture_schema.quorate_permits (
    definition_id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    group_id text NOT NULL COLLATE pg_catalog."C",
    version text NOT NULL COLLATE pg_catalog."C",
    ledger text NOT NULL COLLATE pg_catalog."C",
    until bigint NOT NULL
);


CREATE TABLE fixture_schema.quorate_received (
    n bigint NOT NULL,
    execution_id text NOT NULL COLLATE pg_catalog."C",
    event_key text COLLATE pg_catalog."C"
);


ALTER TABLE fixture_schema.quorate_received ALTER COLUMN n ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME fixture_schema.quorate_received_n_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


CREATE TABLE fixture_schema.quorate_rwlock_holders (
    name text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    token text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    lease_us bigint NOT NULL,
    deadline_us bigint NOT NULL,
    generation bigint NOT NULL
);


CREATE TABLE fixture_schema.quorate_rwlocks (
    name text NOT NULL COLLATE pg_catalog."C",
    writer text NOT NULL COLLATE pg_catalog."C",
    released text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    lease_us bigint NOT NULL,
    deadline_us bigint NOT NULL,
    generation bigint NOT NULL,
    poisoned bigint NOT NULL
);


CREATE TABLE fixture_schema.quorate_schedules (
    name text NOT NULL COLLATE pg_catalog."C",
    fired bigint NOT NULL,
    claimed_by text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE fixture_schema.quorate_schema (
    id bigint NOT NULL,
    version bigint NOT NULL,
    CONSTRAINT quorate_schema_id_check CHECK ((id = 1))
);


CREATE SEQUENCE fixture_schema.quorate_send_calls
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


CREATE TABLE fixture_schema.quorate_sent (
    token text NOT NULL COLLATE pg_catalog."C",
    tx xid8 DEFAULT pg_current_xact_id() NOT NULL
);


CREATE TABLE fixture_schema.quorate_streams (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    place bigint NOT NULL,
    next_place bigint NOT NULL,
    scope bigint NOT NULL,
    token text NOT NULL COLLATE pg_catalog."C",
    parent text COLLATE pg_catalog."C",
    entry text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE fixture_schema.spawns (
    seq bigint NOT NULL,
    parent_id text NOT NULL COLLATE pg_catalog."C",
    child_id text NOT NULL COLLATE pg_catalog."C",
    root_path text NOT NULL COLLATE pg_catalog."C",
    context text NOT NULL COLLATE pg_catalog."C"
);


ALTER TABLE fixture_schema.spawns ALTER COLUMN seq ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME fixture_schema.spawns_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


CREATE TABLE fixture_schema.timers (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    path text NOT NULL COLLATE pg_catalog."C",
    fire_at double precision NOT NULL
);


CREATE TABLE fixture_schema.trace (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    idx bigint NOT NULL,
    entry text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C"
);


INSERT INTO fixture_schema.executions VALUES
	('acme/01a2d791b68d7c8461b3ddccce94a03f', 'signup', 2, '01a2d791bc6ced4df48d72ba2bf1d5a8', '01a2d791bc259803117c6051d3981817', 1798912982053345, 1798912982053345, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798912982;v=2",""]', '3182', '{"id":"acme/01a2d791b68d7c8461b3ddccce94a03f","definition_id":"signup","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912982;v=2","history":{"quorate_prefix":"acme/","quorate_workflow":{"start":"01a2d791b68d67c9a09138af853db136","entries":5,"wake":4952512982110314,"mail":"none","build":"1k8uf35.3","build_from":3,"order_from":3},"run_version":1,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912982053179,"ended":1798912982053180,"value":""},"1":{"name":"#version","kind":"change","state":"done","value":true},"2":{"name":"#fence","kind":"undo","state":"done"},"3":{"name":"terms 1","kind":"step","state":"done","began":1798912982053252,"ended":1798912982110258,"attempts":1,"value":"terms 1 outage=true"},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798912982110310,"due":4952512982110314}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912982.0530267}'),
	('globex/01a2d791be6e5948ba7c904fcde628dd', 'signup', 2, '01a2d791c49a962d8c6c52bc9c7fdb74', '01a2d791c47da52fbbeac0e8779bf563', 1798912984189141, 1798912984189141, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798912984;v=2",""]', '3200', '{"id":"globex/01a2d791be6e5948ba7c904fcde628dd","definition_id":"signup","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912984;v=2","history":{"quorate_prefix":"globex/","quorate_workflow":{"start":"01a2d791be6ecc61a042e4f63ad27656","entries":5,"wake":4952512984198148,"mail":"none","build":"1k8uf35.4","build_from":3,"order_from":3},"run_version":2,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912984189020,"ended":1798912984189021,"value":""},"1":{"name":"#version","kind":"change","state":"done","value":true},"2":{"name":"#fence","kind":"undo","state":"done"},"3":{"name":"terms 2","kind":"step","state":"done","began":1798912984189072,"ended":1798912984198103,"attempts":1,"value":"terms 2 outage=true"},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798912984198145,"due":4952512984198148}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912984.188909}'),
	('periodic/audit:ticks', 'audit', 2, '01a2d791cbe2bd557ec66f68cc321c97', '01a2d791c847233b0343237cb63c6cc5', 1798912985159473, 1798912986082143, 'DONE', 2, '["done","",""]', '3209', '{"id":"periodic/audit:ticks","definition_id":"audit","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912986007,"began":1798912986082,"took":46,"by":"vm:25003","input":{"tick":"2027-01-02T18:03:06Z"}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912986.0621035,"finished_at":1798912986.0820665}'),
	('periodic/audit', 'audit', 4, '01a2d791cf8fd4bb5ad89fefea93f4e0', '01a2d791cb976ffeeefa98243b2f86fa', 1798912984207812, 1798912984207812, 'RUNNING', 4, '', '3210', '{"id":"periodic/audit","definition_id":"audit","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1s","tick":"2027-01-02T18:03:08Z","key":"9d1c24eaf3f99d6fb3f8a0b5df92765c","last":"2027-01-02T18:03:07Z"},"quorate_reusable":true},"context":{"as_jobs":true},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912984.207665}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/notice', 'keep 0 through 0 history 0 unrecorded false', 4952512981973905, 4952512981973905, 0, 0, 1798912981973905),
	('~retention', 'job/import', 'keep 0 through 0 history 0 unrecorded false', 4952512982024452, 4952512982024452, 0, 0, 1798912982024452),
	('~retention', 'job/audit', 'keep 0 through 0 history 100 unrecorded false', 4952512984082214, 4952512984082214, 0, 0, 1798912984082214);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('periodic/audit:ticks', 12, 'fleet:unique', 0, 1798912987062361, 2, '{}');


INSERT INTO fixture_schema.quorate_history VALUES
	('periodic/audit:ticks', 'failed', 1, 'audit', 1798912985159425, '019af475f95bfc0dce2ebf0f6e646ac1', NULL, NULL, '{"status":"FAILED","error":"books differ","context":{},"history":{"quorate_job":{"attempts":1,"sent":1798912985062,"began":1798912985159,"took":46,"by":"vm:25003","errors":["books differ"],"input":{"tick":"2027-01-02T18:03:05Z"},"key":"0084ca43d156d3e7de76ee99b7cc9284","meta":{"quorate_unique":true}}}}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(2, 'signup', 'acme/01a2d791b68d7c8461b3ddccce94a03f', 694067333392, 4952512982111, 'workflow', '{"id":"74e4bc86378717a22cf1871d71f9fbdd","kind":"timer:workflow","created_time":"2027-01-02T18:03:02.124450665Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(6, 'signup', 'globex/01a2d791be6e5948ba7c904fcde628dd', 694067333400, 4952512984199, 'workflow', '{"id":"8d32f7c6480349163524e413b3e2358d","kind":"timer:workflow","created_time":"2027-01-02T18:03:04.218076767Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(7, 'import', 'acme/01a2d791c4ef4f47114cb4ed94e7843a', 73728578597, 0, NULL, '{"id":"01a2d791c4effba86753e5c0cc2c4922","kind":"start","created_time":"2027-01-02T18:03:04.30359565Z","received_time":null,"data":{"$value":"users.csv"},"meta":{"quorate_prefix":"acme/"}}', 1, 0, 1, 'no such file', 0, 0, 0, 0, 0, '', 25, '', 1798912984354),
	(13, 'audit', 'periodic/audit', 1053900318748, 1798912988000, 'tick', '{"id":"9d1c24eaf3f99d6fb3f8a0b5df92765c","kind":"timer:tick","created_time":"2027-01-02T18:03:07.023616329Z","received_time":null,"data":{},"meta":{"cron_tick":"2027-01-02T18:03:08Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(12, 'audit', 'periodic/audit:ticks', 1053900318732, 1798912987023, NULL, '{"id":"2c8f0c60d77efd2f91ae95f2c11dcbea","kind":"start","created_time":"2027-01-02T18:03:07.023541307Z","received_time":null,"data":{"tick":"2027-01-02T18:03:07Z"},"meta":{"quorate_unique":true}}', 0, 0, 0, NULL, 0, 0, 0, 12, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('periodic/audit:ticks', '.error', '');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 4, 0, 0),
	('~fleet/notice/0', 'v2.00000000000000000000000135/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000034/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/1', 'v2.00000000000000000000000213/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000004/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/10', 'v2.00000000000000000000000206/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000064/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/11', 'v2.00000000000000000000000225/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000015/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/36', 'v2.00000000000000000000000237/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000056/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/0', 'v2.00000000000000000000000155/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000156/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/1', 'v2.00000000000000000000000146/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000162/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/10', 'v2.00000000000000000000000160/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000180/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/11', 'v2.00000000000000000000000200/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000149/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/12', 'v2.00000000000000000000000147/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000190/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/13', 'v2.00000000000000000000000186/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000168/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/14', 'v2.00000000000000000000000154/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000179/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/15', 'v2.00000000000000000000000202/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000174/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/16', 'v2.00000000000000000000000187/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000164/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/0', 'v2.00000000000000000000000017/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000066/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/1', 'v2.00000000000000000000000030/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000097/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/10', 'v2.00000000000000000000000003/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000118/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/11', 'v2.00000000000000000000000054/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000107/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/12', 'v2.00000000000000000000000032/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000089/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/13', 'v2.00000000000000000000000011/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000092/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/14', 'v2.00000000000000000000000008/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000080/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/15', 'v2.00000000000000000000000024/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000070/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/audit/16', 'v2.00000000000000000000000089/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/17', 'v2.00000000000000000000000098/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/18', 'v2.00000000000000000000000079/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/0', 'v2.00000000000000000000000071/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/1', 'v2.00000000000000000000000084/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/10', 'v2.00000000000000000000000114/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/11', 'v2.00000000000000000000000087/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/12', 'v2.00000000000000000000000083/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/13', 'v2.00000000000000000000000075/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/14', 'v2.00000000000000000000000085/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/15', 'v2.00000000000000000000000096/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/19', 'v2.00000000000000000000000124/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/2', 'v2.00000000000000000000000106/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/20', 'v2.00000000000000000000000119/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/21', 'v2.00000000000000000000000103/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/22', 'v2.00000000000000000000000073/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/23', 'v2.00000000000000000000000094/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/24', 'v2.00000000000000000000000077/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/25', 'v2.00000000000000000000000078/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/26', 'v2.00000000000000000000000109/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/27', 'v2.00000000000000000000000091/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/28', 'v2.00000000000000000000000090/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/29', 'v2.00000000000000000000000127/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/3', 'v2.00000000000000000000000082/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/30', 'v2.00000000000000000000000116/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/31', 'v2.00000000000000000000000070/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/32', 'v2.00000000000000000000000095/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/33', 'v2.00000000000000000000000100/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/34', 'v2.00000000000000000000000105/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/35', 'v2.00000000000000000000000111/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/36', 'v2.00000000000000000000000080/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/37', 'v2.00000000000000000000000107/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/38', 'v2.00000000000000000000000122/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/39', 'v2.00000000000000000000000115/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/4', 'v2.00000000000000000000000066/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/40', 'v2.00000000000000000000000118/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/41', 'v2.00000000000000000000000092/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/42', 'v2.00000000000000000000000081/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/43', 'v2.00000000000000000000000102/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/44', 'v2.00000000000000000000000067/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/45', 'v2.00000000000000000000000104/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/46', 'v2.00000000000000000000000065/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/47', 'v2.00000000000000000000000125/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/48', 'v2.00000000000000000000000099/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/49', 'v2.00000000000000000000000101/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/5', 'v2.00000000000000000000000117/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/50', 'v2.00000000000000000000000120/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/51', 'v2.00000000000000000000000113/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/52', 'v2.00000000000000000000000108/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/53', 'v2.00000000000000000000000093/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/54', 'v2.00000000000000000000000126/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/55', 'v2.00000000000000000000000123/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/56', 'v2.00000000000000000000000112/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/57', 'v2.00000000000000000000000069/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/58', 'v2.00000000000000000000000110/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/59', 'v2.00000000000000000000000097/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/6', 'v2.00000000000000000000000086/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/60', 'v2.00000000000000000000000068/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/61', 'v2.00000000000000000000000074/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/62', 'v2.00000000000000000000000076/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/63', 'v2.00000000000000000000000121/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/7', 'v2.00000000000000000000000088/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/8', 'v2.00000000000000000000000072/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/audit/9', 'v2.00000000000000000000000128/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/16', 'v2.00000000000000000000000016/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000111/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/17', 'v2.00000000000000000000000037/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000123/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/18', 'v2.00000000000000000000000002/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000112/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/19', 'v2.00000000000000000000000040/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000126/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/2', 'v2.00000000000000000000000022/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000119/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/20', 'v2.00000000000000000000000019/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000086/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/21', 'v2.00000000000000000000000051/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000104/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/22', 'v2.00000000000000000000000058/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000085/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/23', 'v2.00000000000000000000000044/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000077/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/24', 'v2.00000000000000000000000007/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000091/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/25', 'v2.00000000000000000000000031/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000103/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/26', 'v2.00000000000000000000000041/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000065/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/27', 'v2.00000000000000000000000042/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000102/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/import/28', 'v2.00000000000000000000000036/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000067/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/29', 'v2.00000000000000000000000028/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000072/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/3', 'v2.00000000000000000000000060/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000071/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/30', 'v2.00000000000000000000000026/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000073/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/31', 'v2.00000000000000000000000029/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000116/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/32', 'v2.00000000000000000000000009/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000098/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/33', 'v2.00000000000000000000000043/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000099/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/34', 'v2.00000000000000000000000039/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000090/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/35', 'v2.00000000000000000000000035/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000109/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/36', 'v2.00000000000000000000000061/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000087/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/37', 'v2.00000000000000000000000064/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000108/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/38', 'v2.00000000000000000000000063/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000082/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/39', 'v2.00000000000000000000000010/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000095/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/4', 'v2.00000000000000000000000059/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000128/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/40', 'v2.00000000000000000000000047/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000127/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/41', 'v2.00000000000000000000000001/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000110/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/42', 'v2.00000000000000000000000045/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000101/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/43', 'v2.00000000000000000000000027/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000113/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/44', 'v2.00000000000000000000000005/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000115/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/45', 'v2.00000000000000000000000046/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000093/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/46', 'v2.00000000000000000000000018/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000122/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/47', 'v2.00000000000000000000000020/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000094/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/48', 'v2.00000000000000000000000057/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000096/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/49', 'v2.00000000000000000000000023/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000120/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/5', 'v2.00000000000000000000000053/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000105/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/50', 'v2.00000000000000000000000021/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000124/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/51', 'v2.00000000000000000000000013/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000069/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/52', 'v2.00000000000000000000000015/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000083/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/53', 'v2.00000000000000000000000038/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000079/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/54', 'v2.00000000000000000000000004/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000068/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/55', 'v2.00000000000000000000000012/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000121/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/56', 'v2.00000000000000000000000014/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000088/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/57', 'v2.00000000000000000000000033/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000078/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/58', 'v2.00000000000000000000000049/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000084/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/59', 'v2.00000000000000000000000056/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000075/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/6', 'v2.00000000000000000000000048/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000125/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/60', 'v2.00000000000000000000000034/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000076/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/61', 'v2.00000000000000000000000055/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000074/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/62', 'v2.00000000000000000000000062/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000106/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/63', 'v2.00000000000000000000000006/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000114/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/7', 'v2.00000000000000000000000052/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000081/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/8', 'v2.00000000000000000000000025/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000117/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/import/9', 'v2.00000000000000000000000050/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000100/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/12', 'v2.00000000000000000000000232/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000062/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/13', 'v2.00000000000000000000000238/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000014/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/14', 'v2.00000000000000000000000250/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000041/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/15', 'v2.00000000000000000000000134/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000038/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/16', 'v2.00000000000000000000000136/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000058/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/17', 'v2.00000000000000000000000130/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000046/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/18', 'v2.00000000000000000000000216/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000008/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/19', 'v2.00000000000000000000000233/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000049/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/2', 'v2.00000000000000000000000137/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000020/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/20', 'v2.00000000000000000000000139/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000063/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/21', 'v2.00000000000000000000000255/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000053/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/22', 'v2.00000000000000000000000248/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000001/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/23', 'v2.00000000000000000000000208/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000013/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/24', 'v2.00000000000000000000000222/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000042/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/25', 'v2.00000000000000000000000236/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000017/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/26', 'v2.00000000000000000000000217/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000019/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/27', 'v2.00000000000000000000000129/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000023/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/28', 'v2.00000000000000000000000207/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000036/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/29', 'v2.00000000000000000000000227/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000035/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/3', 'v2.00000000000000000000000245/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000024/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/30', 'v2.00000000000000000000000234/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000031/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/31', 'v2.00000000000000000000000131/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000003/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/32', 'v2.00000000000000000000000224/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000043/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/33', 'v2.00000000000000000000000212/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000050/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/34', 'v2.00000000000000000000000215/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000061/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/35', 'v2.00000000000000000000000247/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000048/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/37', 'v2.00000000000000000000000221/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000021/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/38', 'v2.00000000000000000000000254/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000002/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/39', 'v2.00000000000000000000000239/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000040/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/4', 'v2.00000000000000000000000138/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000006/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/40', 'v2.00000000000000000000000229/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000028/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/41', 'v2.00000000000000000000000219/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000044/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/42', 'v2.00000000000000000000000133/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000057/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/43', 'v2.00000000000000000000000141/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000051/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/44', 'v2.00000000000000000000000209/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000060/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/45', 'v2.00000000000000000000000211/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000030/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/46', 'v2.00000000000000000000000132/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000052/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/47', 'v2.00000000000000000000000226/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000054/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/48', 'v2.00000000000000000000000253/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000037/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/49', 'v2.00000000000000000000000256/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000045/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/5', 'v2.00000000000000000000000252/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000012/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/50', 'v2.00000000000000000000000228/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000029/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/51', 'v2.00000000000000000000000249/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000009/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/52', 'v2.00000000000000000000000223/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000055/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/53', 'v2.00000000000000000000000140/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000011/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/54', 'v2.00000000000000000000000214/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000059/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/55', 'v2.00000000000000000000000218/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000027/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/56', 'v2.00000000000000000000000220/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000005/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/57', 'v2.00000000000000000000000235/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000039/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/58', 'v2.00000000000000000000000210/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000033/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/59', 'v2.00000000000000000000000242/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000010/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/6', 'v2.00000000000000000000000243/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000007/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/60', 'v2.00000000000000000000000244/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000026/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/61', 'v2.00000000000000000000000240/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000022/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/62', 'v2.00000000000000000000000251/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000032/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/63', 'v2.00000000000000000000000246/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000025/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/7', 'v2.00000000000000000000000231/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000018/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/notice/8', 'v2.00000000000000000000000241/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000047/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/notice/9', 'v2.00000000000000000000000230/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000016/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/17', 'v2.00000000000000000000000168/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000178/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/18', 'v2.00000000000000000000000196/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000137/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/19', 'v2.00000000000000000000000203/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000135/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/2', 'v2.00000000000000000000000170/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000187/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/20', 'v2.00000000000000000000000157/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000184/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/21', 'v2.00000000000000000000000162/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000188/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/22', 'v2.00000000000000000000000152/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000147/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/23', 'v2.00000000000000000000000153/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000167/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/24', 'v2.00000000000000000000000167/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000155/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/25', 'v2.00000000000000000000000166/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000160/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/26', 'v2.00000000000000000000000198/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000177/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/27', 'v2.00000000000000000000000150/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000150/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/28', 'v2.00000000000000000000000144/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000130/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/29', 'v2.00000000000000000000000174/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000166/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/3', 'v2.00000000000000000000000173/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000132/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/30', 'v2.00000000000000000000000149/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000165/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/31', 'v2.00000000000000000000000156/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000173/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/32', 'v2.00000000000000000000000176/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000158/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/33', 'v2.00000000000000000000000178/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000172/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/34', 'v2.00000000000000000000000161/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000134/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/35', 'v2.00000000000000000000000191/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000169/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/36', 'v2.00000000000000000000000171/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000182/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/37', 'v2.00000000000000000000000204/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000159/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/38', 'v2.00000000000000000000000199/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000129/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/39', 'v2.00000000000000000000000195/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000157/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/4', 'v2.00000000000000000000000189/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000151/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/40', 'v2.00000000000000000000000151/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000148/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/41', 'v2.00000000000000000000000158/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000171/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/42', 'v2.00000000000000000000000193/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000181/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/43', 'v2.00000000000000000000000148/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000145/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/44', 'v2.00000000000000000000000205/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000140/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/45', 'v2.00000000000000000000000177/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000185/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/46', 'v2.00000000000000000000000188/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000143/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/47', 'v2.00000000000000000000000143/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000192/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/48', 'v2.00000000000000000000000164/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000142/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/49', 'v2.00000000000000000000000169/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000153/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/5', 'v2.00000000000000000000000145/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000144/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/50', 'v2.00000000000000000000000163/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000154/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/51', 'v2.00000000000000000000000194/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000183/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/52', 'v2.00000000000000000000000142/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000138/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/53', 'v2.00000000000000000000000180/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000136/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/54', 'v2.00000000000000000000000201/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000161/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/55', 'v2.00000000000000000000000165/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000170/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/56', 'v2.00000000000000000000000185/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000191/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/57', 'v2.00000000000000000000000175/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000131/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/58', 'v2.00000000000000000000000179/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000186/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/59', 'v2.00000000000000000000000197/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000163/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/6', 'v2.00000000000000000000000182/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000139/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/60', 'v2.00000000000000000000000183/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000176/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/61', 'v2.00000000000000000000000192/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000141/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/62', 'v2.00000000000000000000000184/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000152/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/63', 'v2.00000000000000000000000190/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000146/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/7', 'v2.00000000000000000000000181/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000175/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/8', 'v2.00000000000000000000000172/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000189/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000),
	('~fleet/signup/9', 'v2.00000000000000000000000159/v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000133/v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 4, 1000000000000000, 9000000000000000);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store ff682b689db1160b0be360369dc237be', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~fleet/notice', 'x', 'v2.I5VXYLZAENLG6YUMZLRQOHHH7E+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912997195846, 0),
	('~fleet/import', 'x', 'v2.RCGYRCBYRHYM7LJ67J77WERXWR+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912997228065, 0),
	('~fleet/signup', 'x', 'v2.SWT5DKX7ILS7B3FGQZVUOA7ZK3+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912997228065, 0),
	('~', 'x', 'v2.6H4R6LXYB4BDWVQ6CGGUK2VQEE+a-7-8-24y5xfhfy24ql~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912997252071, 0),
	('~', 'r', 'v2.4O7DF3NTUVQKY4JT3HDYJK4ARK+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798913002881971, 0),
	('~fleet/audit', 'r', 'v2.IMBLLI3G6J4BN2QYD3EBAH6GZJ+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798913002881971, 0),
	('~fleet/import', 'r', 'v2.MKB6UNQDBIZX2PLFK7HY2GGWKW+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798913002881971, 0),
	('~fleet/notice', 'r', 'v2.6433T2BIZIBYIMOQDVPE4ROONC+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798913002881971, 0),
	('~fleet/signup', 'r', 'v2.LPZOT3PMDR3SIY5BCT5S77PSLS+a-7-8-o32wq4crba7o~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798913002881971, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/audit', '', '', 1, 0, 0, 0, 0),
	('~fleet/notice', '', '', 1, 0, 0, 0, 0),
	('~fleet/signup', '', '', 1, 0, 0, 0, 0),
	('~fleet/import', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2d791b68dd74d27502056307c377355ec', '3169'),
	('01a2d791be6eb1d64e25aa67154971244835', '3188'),
	('01a2d791be6eb1d64e255b5625d220834e4d', '3196'),
	('01a2d791be6eb1d64e25f5f83c52eb37eba1', '3201');


SELECT pg_catalog.setval('fixture_schema.outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('fixture_schema.quorate_inbox_seq_seq', 17, true);


SELECT pg_catalog.setval('fixture_schema.quorate_received_n_seq', 1, false);


SELECT pg_catalog.setval('fixture_schema.quorate_send_calls', 1, false);


SELECT pg_catalog.setval('fixture_schema.spawns_seq_seq', 1, false);


ALTER TABLE ONLY fixture_schema.executions
    ADD CONSTRAINT executions_pkey PRIMARY KEY (id);


ALTER TABLE ONLY fixture_schema.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (seq);


ALTER TABLE ONLY fixture_schema.processed_events
    ADD CONSTRAINT processed_events_pkey PRIMARY KEY (execution_id, event_id);


ALTER TABLE ONLY fixture_schema.quorate_cache
    ADD CONSTRAINT quorate_cache_pkey PRIMARY KEY (space, key);


ALTER TABLE ONLY fixture_schema.quorate_cache_tags
    ADD CONSTRAINT quorate_cache_tags_pkey PRIMARY KEY (space, tag, key);


ALTER TABLE ONLY fixture_schema.quorate_checkpoints
    ADD CONSTRAINT quorate_checkpoints_pkey PRIMARY KEY (execution_id, scope, name);


ALTER TABLE ONLY fixture_schema.quorate_children
    ADD CONSTRAINT quorate_children_pkey PRIMARY KEY (parent_id, place);


ALTER TABLE ONLY fixture_schema.quorate_elections
    ADD CONSTRAINT quorate_elections_pkey PRIMARY KEY (name);


ALTER TABLE ONLY fixture_schema.quorate_erasing
    ADD CONSTRAINT quorate_erasing_pkey PRIMARY KEY (target, execution_id);


ALTER TABLE ONLY fixture_schema.quorate_history
    ADD CONSTRAINT quorate_history_pkey PRIMARY KEY (execution_id, ending, place);


ALTER TABLE ONLY fixture_schema.quorate_inbox
    ADD CONSTRAINT quorate_inbox_pkey PRIMARY KEY (seq);


ALTER TABLE ONLY fixture_schema.quorate_journal
    ADD CONSTRAINT quorate_journal_pkey PRIMARY KEY (execution_id, place);


ALTER TABLE ONLY fixture_schema.quorate_labels
    ADD CONSTRAINT quorate_labels_pkey PRIMARY KEY (execution_id, name);


ALTER TABLE ONLY fixture_schema.quorate_limits
    ADD CONSTRAINT quorate_limits_pkey PRIMARY KEY (name, key);


ALTER TABLE ONLY fixture_schema.quorate_locks
    ADD CONSTRAINT quorate_locks_pkey PRIMARY KEY (name);


ALTER TABLE ONLY fixture_schema.quorate_migrations
    ADD CONSTRAINT quorate_migrations_pkey PRIMARY KEY (component, version);


ALTER TABLE ONLY fixture_schema.quorate_permits
    ADD CONSTRAINT quorate_permits_pkey PRIMARY KEY (definition_id, name, group_id);


ALTER TABLE ONLY fixture_schema.quorate_received
    ADD CONSTRAINT quorate_received_execution_id_event_key_key UNIQUE (execution_id, event_key);


ALTER TABLE ONLY fixture_schema.quorate_received
    ADD CONSTRAINT quorate_received_pkey PRIMARY KEY (n);


ALTER TABLE ONLY fixture_schema.quorate_replies
    ADD CONSTRAINT quorate_replies_pkey PRIMARY KEY (execution_id, call_id, expires);


ALTER TABLE ONLY fixture_schema.quorate_rwlock_holders
    ADD CONSTRAINT quorate_rwlock_holders_pkey PRIMARY KEY (name, kind, token);


ALTER TABLE ONLY fixture_schema.quorate_rwlocks
    ADD CONSTRAINT quorate_rwlocks_pkey PRIMARY KEY (name);


ALTER TABLE ONLY fixture_schema.quorate_schedules
    ADD CONSTRAINT quorate_schedules_pkey PRIMARY KEY (name);


ALTER TABLE ONLY fixture_schema.quorate_schema
    ADD CONSTRAINT quorate_schema_pkey PRIMARY KEY (id);


ALTER TABLE ONLY fixture_schema.quorate_sent
    ADD CONSTRAINT quorate_sent_pkey PRIMARY KEY (token);


ALTER TABLE ONLY fixture_schema.quorate_streams
    ADD CONSTRAINT quorate_streams_pkey PRIMARY KEY (execution_id, place);


ALTER TABLE ONLY fixture_schema.spawns
    ADD CONSTRAINT spawns_pkey PRIMARY KEY (seq);


ALTER TABLE ONLY fixture_schema.timers
    ADD CONSTRAINT timers_pkey PRIMARY KEY (execution_id, path);


ALTER TABLE ONLY fixture_schema.trace
    ADD CONSTRAINT trace_pkey PRIMARY KEY (execution_id, idx);


CREATE INDEX quorate_cache_tags_key ON fixture_schema.quorate_cache_tags USING btree (space, key);


CREATE INDEX quorate_cache_tags_until ON fixture_schema.quorate_cache_tags USING btree (until);


CREATE INDEX quorate_cache_until ON fixture_schema.quorate_cache USING btree (until);


CREATE INDEX quorate_children_id ON fixture_schema.quorate_children USING btree (child_id);


CREATE INDEX quorate_executions_definition_list ON fixture_schema.executions USING btree (definition_id, quorate_list, id);


CREATE INDEX quorate_executions_moved ON fixture_schema.executions USING btree (definition_id, quorate_list, quorate_moved, id);


CREATE INDEX quorate_history_behalf ON fixture_schema.quorate_history USING btree (behalf) WHERE (behalf IS NOT NULL);


CREATE INDEX quorate_history_finished ON fixture_schema.quorate_history USING btree (definition_id, ending, finished) WHERE (finished > 0);


CREATE INDEX quorate_history_key ON fixture_schema.quorate_history USING btree (job_key) WHERE (job_key IS NOT NULL);


CREATE INDEX quorate_history_parent ON fixture_schema.quorate_history USING btree (parent) WHERE (parent IS NOT NULL);


CREATE INDEX quorate_inbox_aside ON fixture_schema.quorate_inbox USING btree (definition_id, seq) WHERE ((name IS NULL) AND ((due + parked) > 0));


CREATE INDEX quorate_inbox_delayed ON fixture_schema.quorate_inbox USING btree (definition_id, due) WHERE ((name IS NULL) AND ((due * (1 - parked)) > 0));


CREATE INDEX quorate_inbox_due ON fixture_schema.quorate_inbox USING btree (due, seq) WHERE ((due > 0) AND (parked = 0));


CREATE INDEX quorate_inbox_name ON fixture_schema.quorate_inbox USING btree (execution_id, name) WHERE ((name IS NOT NULL) OR (due > 0) OR (parked = 1));


CREATE INDEX quorate_inbox_now ON fixture_schema.quorate_inbox USING btree (definition_id, seq) WHERE ((due = 0) AND (parked = 0));


CREATE INDEX quorate_inbox_parked ON fixture_schema.quorate_inbox USING btree (seq) WHERE (parked = 1);


CREATE INDEX quorate_inbox_parked_jobs ON fixture_schema.quorate_inbox USING btree (definition_id, execution_id) WHERE (((parked - 0) = 1) AND (definition_id IS NOT NULL));


CREATE INDEX quorate_inbox_priority ON fixture_schema.quorate_inbox USING btree (definition_id, substr(event, (strpos(event, 'quorate_priority":'::text) + 18), 1), (
CASE
    WHEN (retry_at > due) THEN retry_at
    ELSE due
END), seq) WHERE ((name IS NULL) AND ((parked + 0) = 0) AND (strpos(event, 'quorate_priority":'::text) > 0));


CREATE INDEX quorate_inbox_slot ON fixture_schema.quorate_inbox USING btree (slot, ((seq + 0)));


CREATE INDEX quorate_inbox_starts ON fixture_schema.quorate_inbox USING btree (execution_id) WHERE ((name IS NULL) AND (strpos(event, '"start"'::text) > 0));


CREATE INDEX quorate_inbox_ticks ON fixture_schema.quorate_inbox USING btree (due, seq) WHERE ((name IS NOT NULL) AND (strpos(event, '"cron_tick"'::text) > 0));


CREATE INDEX quorate_inbox_touched ON fixture_schema.quorate_inbox USING btree (definition_id, (
CASE
    WHEN (parked = 1) THEN 4
    WHEN (strpos(error, 'running since '::text) > 0) THEN 3
    WHEN (attempts > 0) THEN 2
    ELSE 1
END), seq) WHERE ((name IS NULL) AND ((((attempts + retry_at) + parked) > 0) OR (error <> ''::text)));


CREATE INDEX quorate_inbox_tried ON fixture_schema.quorate_inbox USING btree (execution_id) WHERE ((retry_at > 0) AND (parked = 0));


CREATE INDEX quorate_labels_value ON fixture_schema.quorate_labels USING btree (name, value, execution_id);


CREATE INDEX quorate_limits_tat ON fixture_schema.quorate_limits USING btree (tat);


CREATE INDEX quorate_processed_at ON fixture_schema.processed_events USING btree (quorate_at);


CREATE INDEX quorate_replies_expires ON fixture_schema.quorate_replies USING btree (expires);


CREATE INDEX quorate_schema_v8 ON fixture_schema.quorate_schema USING btree (version);


CREATE INDEX quorate_streams_parent ON fixture_schema.quorate_streams USING btree (parent, execution_id) WHERE (parent IS NOT NULL);


CREATE INDEX quorate_timers_due ON fixture_schema.timers USING btree (fire_at, execution_id, path);


CREATE TRIGGER quorate_executions_deleted AFTER DELETE ON fixture_schema.executions REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION fixture_schema.quorate_deleted();


CREATE TRIGGER quorate_inbox_received BEFORE INSERT ON fixture_schema.quorate_inbox FOR EACH ROW WHEN (((new.slot < 0) AND (new.due <> 1))) EXECUTE FUNCTION fixture_schema.quorate_receive();


CREATE TRIGGER quorate_inbox_removed AFTER DELETE ON fixture_schema.quorate_inbox FOR EACH ROW WHEN ((old.checkpoints > 0)) EXECUTE FUNCTION fixture_schema.quorate_removed();


CREATE TRIGGER quorate_others_inserted BEFORE INSERT ON fixture_schema.executions FOR EACH ROW WHEN ((new.quorate_listed <> new.version)) EXECUTE FUNCTION fixture_schema.quorate_others();


CREATE TRIGGER quorate_others_updated BEFORE UPDATE ON fixture_schema.executions FOR EACH ROW WHEN ((new.quorate_listed <> new.version)) EXECUTE FUNCTION fixture_schema.quorate_others();


CREATE TRIGGER quorate_relabel_inserted AFTER INSERT ON fixture_schema.executions FOR EACH ROW WHEN ((new.commit_token = ''::text)) EXECUTE FUNCTION fixture_schema.quorate_relabel();


CREATE TRIGGER quorate_relabel_updated AFTER UPDATE ON fixture_schema.executions FOR EACH ROW WHEN ((new.commit_token = old.commit_token)) EXECUTE FUNCTION fixture_schema.quorate_relabel();


CREATE TRIGGER quorate_streams_abandoned AFTER DELETE ON fixture_schema.quorate_inbox FOR EACH ROW WHEN ((old.checkpoints > 0)) EXECUTE FUNCTION fixture_schema.quorate_drop_stream();


CREATE TRIGGER quorate_streams_ended AFTER DELETE ON fixture_schema.executions REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION fixture_schema.quorate_drop_stream();


REVOKE ALL ON FUNCTION fixture_schema.quorate_deleted() FROM PUBLIC;


REVOKE ALL ON FUNCTION fixture_schema.quorate_drop_stream() FROM PUBLIC;


REVOKE ALL ON FUNCTION fixture_schema.quorate_receive() FROM PUBLIC;


REVOKE ALL ON FUNCTION fixture_schema.quorate_send(definition text, id text, data jsonb, kind text, at timestamp with time zone, once text) FROM PUBLIC;


GRANT SELECT ON SEQUENCE fixture_schema.quorate_send_calls TO PUBLIC;
