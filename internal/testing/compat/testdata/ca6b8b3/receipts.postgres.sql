-- Written at 2027-01-02T18:00:35Z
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
	('claim/old', 'claim', 2, '01a2d78f6f14c9f8aecece16edd884f6', '01a2d78f6e801f3f9e30692f39a6e189', 1798912831104886, 1798912831104886, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798912831;v=2",""]', '2668', '{"id":"claim/old","definition_id":"claim","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912831;v=2","history":{"quorate_workflow":{"start":"01a2d78f68d9b07c9db3db1e4f97d8e4","entries":3,"wake":4952512831220102,"mail":"none","build":"1k8uf35.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912831104728,"ended":1798912831104730,"value":""},"1":{"name":"pay by cheque","kind":"step","state":"done","began":1798912831104787,"ended":1798912831220038,"attempts":1,"value":"pay by cheque outage=true"},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798912831220097,"due":4952512831220102}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912831.1046078}'),
	('quorate/fleet', 'quorate/fleet', 2, '01a2d78f725282a72c62bbb6ff9c12b4', '01a2d78f723c8e06a010cd5bf46f36b2', 1798912832060249, 1798912832060249, 'PENDING', 2, '', '2675', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["parcel"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('claim/new', 'claim', 2, '01a2d78f74d03cf8ca925c497746b62f', '01a2d78f746416124f4a705d227a7c33', 1798912832612947, 1798912832612947, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798912832;v=2",""]', '2684', '{"id":"claim/new","definition_id":"claim","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912832;v=2","history":{"quorate_workflow":{"start":"01a2d78f725fffb0521c45ce8f6e0406","entries":4,"wake":4952512832674499,"mail":"none","build":"1k8uf35.4","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912832612555,"ended":1798912832612557,"value":""},"1":{"name":"transfer#change","kind":"change","state":"done","began":1798912832612619,"ended":1798912832612754,"other_way":["pay by cheque","go on"],"value":true},"2":{"name":"pay by transfer","kind":"step","state":"done","began":1798912832612774,"ended":1798912832674436,"attempts":1,"value":"pay by transfer outage=true"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798912832674495,"due":4952512832674499}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912832.6123762}'),
	('shelf', 'count', 3, '01a2d78f75fce983ba41f44b23fc741c', '01a2d78f75c29ad7228ea38c7e1ccd75', 1798912832889686, 1798912833020654, 'DONE', 3, '["done","",""]', '2693', '{"id":"shelf","definition_id":"count","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912833002,"began":1798912833020,"took":61,"by":"vm:25003","input":{"$value":"wednesday"}}},"context":{"$value":"counted wednesday"},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912833.0205228,"finished_at":1798912833.0205925}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/parcel', 'keep 0 through 0 history 0 unrecorded false', 4952512830946211, 4952512830946211, 0, 0, 1798912830946211),
	('~retention', 'job/count', 'keep 0 through 0 history 5 unrecorded false', 4952512831247869, 4952512831247869, 0, 0, 1798912831247869),
	('~retention', 'unrecorded/count', '#OIU7PBLM3JI63D71798912832962583', 1798916433041970, 1798916433041970, 0, 0, 1798912833041970);


INSERT INTO fixture_schema.quorate_history VALUES
	('shelf', 'failed', 1, 'count', 1798912832889126, 'b8e9001c78ee3019f44616306e1441da', NULL, NULL, '{"status":"FAILED","error":"no scanner","context":{},"history":{"quorate_job":{"attempts":1,"sent":1798912832866,"began":1798912832888,"took":98,"by":"vm:25003","errors":["no scanner"],"input":{"$value":"monday"},"key":"01a2d78f75625b2a94303d8eb2dfbedf","meta":{"quorate_call":"plain"}}}}'),
	('shelf', 'done', 2, 'count', 1798912832962583, NULL, NULL, NULL, '{"status":"DONE","error":"","context":{"$value":"counted tuesday"},"history":{"quorate_job":{"attempts":1,"sent":1798912832942,"began":1798912832962,"took":44,"by":"vm:25003","input":{"$value":"tuesday"}}}}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(2, 'claim', 'claim/old', 812362264357, 4952512831221, 'workflow', '{"id":"ac9d5e3a6554500929f190c08aa68c00","kind":"timer:workflow","created_time":"2027-01-02T18:00:31.252689324Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(4, 'claim', 'claim/new', 812362264350, 4952512832675, 'workflow', '{"id":"d2d6a5600660dad72484e0e22d97ac56","kind":"timer:workflow","created_time":"2027-01-02T18:00:32.719996085Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(5, 'parcel', '01a2d78f752a51aaef0b46854b4950ec', 84316721207, 0, NULL, '{"id":"01a2d78f752b0ceee96438aa33f9d6a0","kind":"start","created_time":"2027-01-02T18:00:32.811019586Z","received_time":null,"data":{"$value":"keyed"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(6, 'parcel', '01a2d78f754bc658361caf5ae35d6977', 84316721194, 0, NULL, '{"id":"01a2d78f754b628bd36294596892123a","kind":"start","created_time":"2027-01-02T18:00:32.843375697Z","received_time":null,"data":{"$value":"plain"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(7, 'parcel', '01a2d78f75549aa7ba44dd19d61f323a', 84316721186, 0, NULL, '{"id":"01a2d78f755417c6851232c84c031348","kind":"start","created_time":"2027-01-02T18:00:32.852067482Z","received_time":null,"data":{"$value":"urgent"},"meta":{"quorate_priority":4,"quorate_new_id":true}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('shelf', '.error', '');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/claim/0', 'v2.00000000000000000000000057/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000103/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/1', 'v2.00000000000000000000000029/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000121/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/10', 'v2.00000000000000000000000052/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000116/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/11', 'v2.00000000000000000000000064/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000073/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/12', 'v2.00000000000000000000000026/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000094/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/13', 'v2.00000000000000000000000039/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000065/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/14', 'v2.00000000000000000000000011/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000099/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/15', 'v2.00000000000000000000000013/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000113/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/16', 'v2.00000000000000000000000051/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000093/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/17', 'v2.00000000000000000000000044/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000088/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/18', 'v2.00000000000000000000000004/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000080/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/count/53', 'v2.00000000000000000000000102/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000190/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/54', 'v2.00000000000000000000000119/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000133/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/55', 'v2.00000000000000000000000126/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000140/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/56', 'v2.00000000000000000000000077/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000164/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/57', 'v2.00000000000000000000000066/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000160/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/58', 'v2.00000000000000000000000090/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000169/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/59', 'v2.00000000000000000000000093/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000161/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/6', 'v2.00000000000000000000000121/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000142/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/60', 'v2.00000000000000000000000110/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000162/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/61', 'v2.00000000000000000000000114/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000159/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/62', 'v2.00000000000000000000000079/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000163/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/63', 'v2.00000000000000000000000116/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000147/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/7', 'v2.00000000000000000000000122/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000137/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/parcel/0', '', 'v2.00000000000000000000000062/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/1', '', 'v2.00000000000000000000000033/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/10', '', 'v2.00000000000000000000000029/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/11', '', 'v2.00000000000000000000000026/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/12', '', 'v2.00000000000000000000000063/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/13', '', 'v2.00000000000000000000000055/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/14', '', 'v2.00000000000000000000000059/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/15', '', 'v2.00000000000000000000000020/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/16', '', 'v2.00000000000000000000000060/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/17', '', 'v2.00000000000000000000000031/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/18', '', 'v2.00000000000000000000000051/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/19', '', 'v2.00000000000000000000000034/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/2', '', 'v2.00000000000000000000000036/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/20', '', 'v2.00000000000000000000000030/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/21', '', 'v2.00000000000000000000000005/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/22', '', 'v2.00000000000000000000000022/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/23', '', 'v2.00000000000000000000000038/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/24', '', 'v2.00000000000000000000000013/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/25', '', 'v2.00000000000000000000000058/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/26', '', 'v2.00000000000000000000000048/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/27', '', 'v2.00000000000000000000000049/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/28', '', 'v2.00000000000000000000000025/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/29', '', 'v2.00000000000000000000000009/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/3', '', 'v2.00000000000000000000000050/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/30', '', 'v2.00000000000000000000000028/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/31', '', 'v2.00000000000000000000000061/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/32', '', 'v2.00000000000000000000000021/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/33', '', 'v2.00000000000000000000000047/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/34', '', 'v2.00000000000000000000000003/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/35', '', 'v2.00000000000000000000000014/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/36', '', 'v2.00000000000000000000000027/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/37', '', 'v2.00000000000000000000000018/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/38', '', 'v2.00000000000000000000000040/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/39', '', 'v2.00000000000000000000000012/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/4', '', 'v2.00000000000000000000000035/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/40', '', 'v2.00000000000000000000000044/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/41', '', 'v2.00000000000000000000000008/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/42', '', 'v2.00000000000000000000000039/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/43', '', 'v2.00000000000000000000000007/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/44', '', 'v2.00000000000000000000000052/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/45', '', 'v2.00000000000000000000000001/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/46', '', 'v2.00000000000000000000000011/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/47', '', 'v2.00000000000000000000000053/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/48', '', 'v2.00000000000000000000000019/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/49', '', 'v2.00000000000000000000000057/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/5', '', 'v2.00000000000000000000000017/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/50', '', 'v2.00000000000000000000000010/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/51', '', 'v2.00000000000000000000000064/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/52', '', 'v2.00000000000000000000000045/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/53', '', 'v2.00000000000000000000000016/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/54', '', 'v2.00000000000000000000000002/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/55', '', 'v2.00000000000000000000000046/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/56', '', 'v2.00000000000000000000000032/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/57', '', 'v2.00000000000000000000000015/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/58', '', 'v2.00000000000000000000000054/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/59', '', 'v2.00000000000000000000000004/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/6', '', 'v2.00000000000000000000000042/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/60', '', 'v2.00000000000000000000000043/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/61', '', 'v2.00000000000000000000000024/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/62', '', 'v2.00000000000000000000000037/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/63', '', 'v2.00000000000000000000000006/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/7', '', 'v2.00000000000000000000000041/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/8', '', 'v2.00000000000000000000000023/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~fleet/parcel/9', '', 'v2.00000000000000000000000056/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 2, 15000000, 0),
	('~', '', '', 0, 6, 0, 0),
	('~fleet/claim/19', 'v2.00000000000000000000000041/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000069/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/2', 'v2.00000000000000000000000050/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000108/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/20', 'v2.00000000000000000000000033/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000077/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/21', 'v2.00000000000000000000000015/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000102/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/22', 'v2.00000000000000000000000055/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000066/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/23', 'v2.00000000000000000000000016/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000091/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/24', 'v2.00000000000000000000000049/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000101/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/25', 'v2.00000000000000000000000058/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000124/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/26', 'v2.00000000000000000000000037/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000075/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/27', 'v2.00000000000000000000000042/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000081/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/28', 'v2.00000000000000000000000027/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000085/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/claim/29', 'v2.00000000000000000000000038/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000122/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/3', 'v2.00000000000000000000000043/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000092/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/30', 'v2.00000000000000000000000009/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000076/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/31', 'v2.00000000000000000000000034/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000078/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/32', 'v2.00000000000000000000000030/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000070/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/33', 'v2.00000000000000000000000062/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000118/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/34', 'v2.00000000000000000000000014/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000114/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/35', 'v2.00000000000000000000000035/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000111/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/36', 'v2.00000000000000000000000036/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000083/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/37', 'v2.00000000000000000000000018/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000084/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/38', 'v2.00000000000000000000000054/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000086/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/39', 'v2.00000000000000000000000056/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000071/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/4', 'v2.00000000000000000000000063/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000097/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/40', 'v2.00000000000000000000000045/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000127/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/41', 'v2.00000000000000000000000010/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000096/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/count/0', 'v2.00000000000000000000000108/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000131/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/1', 'v2.00000000000000000000000123/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000157/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/10', 'v2.00000000000000000000000103/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000153/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/11', 'v2.00000000000000000000000067/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000138/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/12', 'v2.00000000000000000000000072/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000186/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/13', 'v2.00000000000000000000000076/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000170/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/14', 'v2.00000000000000000000000080/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000184/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/15', 'v2.00000000000000000000000094/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000172/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/16', 'v2.00000000000000000000000109/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000149/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/17', 'v2.00000000000000000000000081/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000179/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/18', 'v2.00000000000000000000000089/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000176/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/19', 'v2.00000000000000000000000091/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000178/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/2', 'v2.00000000000000000000000065/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000191/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/20', 'v2.00000000000000000000000095/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000177/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/21', 'v2.00000000000000000000000111/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000143/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/22', 'v2.00000000000000000000000104/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000181/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/23', 'v2.00000000000000000000000106/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000151/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/24', 'v2.00000000000000000000000128/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000182/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/25', 'v2.00000000000000000000000107/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000136/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/26', 'v2.00000000000000000000000088/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000139/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/27', 'v2.00000000000000000000000074/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000135/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/28', 'v2.00000000000000000000000105/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000141/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/29', 'v2.00000000000000000000000100/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000144/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/3', 'v2.00000000000000000000000101/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000174/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/30', 'v2.00000000000000000000000069/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000134/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/31', 'v2.00000000000000000000000086/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000183/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/32', 'v2.00000000000000000000000075/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000166/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/33', 'v2.00000000000000000000000096/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000150/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/34', 'v2.00000000000000000000000071/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000156/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/35', 'v2.00000000000000000000000118/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000187/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/36', 'v2.00000000000000000000000124/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000180/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/37', 'v2.00000000000000000000000092/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000165/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/38', 'v2.00000000000000000000000098/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000145/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/39', 'v2.00000000000000000000000078/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000132/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/4', 'v2.00000000000000000000000068/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000175/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/40', 'v2.00000000000000000000000113/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000168/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/41', 'v2.00000000000000000000000099/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000173/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/42', 'v2.00000000000000000000000115/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000189/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/43', 'v2.00000000000000000000000073/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000192/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/44', 'v2.00000000000000000000000087/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000167/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/45', 'v2.00000000000000000000000120/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000146/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/46', 'v2.00000000000000000000000083/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000130/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/47', 'v2.00000000000000000000000070/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000171/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/48', 'v2.00000000000000000000000084/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000158/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/49', 'v2.00000000000000000000000097/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000152/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/5', 'v2.00000000000000000000000085/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000185/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/50', 'v2.00000000000000000000000125/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000154/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/51', 'v2.00000000000000000000000082/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000155/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/52', 'v2.00000000000000000000000127/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000129/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/8', 'v2.00000000000000000000000117/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000188/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/count/9', 'v2.00000000000000000000000112/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000148/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847499798),
	('~fleet/claim/42', 'v2.00000000000000000000000025/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000089/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/43', 'v2.00000000000000000000000053/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000120/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/44', 'v2.00000000000000000000000024/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000105/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/45', 'v2.00000000000000000000000028/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000125/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/46', 'v2.00000000000000000000000046/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000119/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/47', 'v2.00000000000000000000000021/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000112/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/48', 'v2.00000000000000000000000031/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000098/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/49', 'v2.00000000000000000000000059/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000109/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/5', 'v2.00000000000000000000000040/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000095/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/50', 'v2.00000000000000000000000047/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000087/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/51', 'v2.00000000000000000000000006/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000128/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/52', 'v2.00000000000000000000000001/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000104/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/53', 'v2.00000000000000000000000017/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000126/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/54', 'v2.00000000000000000000000007/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000100/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/55', 'v2.00000000000000000000000048/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000090/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/56', 'v2.00000000000000000000000008/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000107/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/57', 'v2.00000000000000000000000061/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000106/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/58', 'v2.00000000000000000000000005/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000110/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/59', 'v2.00000000000000000000000060/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000123/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/6', 'v2.00000000000000000000000023/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000117/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/60', 'v2.00000000000000000000000012/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000082/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/61', 'v2.00000000000000000000000019/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000074/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/62', 'v2.00000000000000000000000022/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000079/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/63', 'v2.00000000000000000000000002/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000072/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/7', 'v2.00000000000000000000000020/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000068/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/8', 'v2.00000000000000000000000003/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000115/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254),
	('~fleet/claim/9', 'v2.00000000000000000000000032/v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 'v2.00000000000000000000000067/v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 3, 15000000, 1798912847497254);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store ae78df03dc821c332c5b2dbef842e811', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_replies VALUES
	('shelf', '01a2d78f75625b2a94303d8eb2dfbedf', 1798913432890, '{"failed":"no scanner"}'),
	('shelf', '01a2d78f75aec91a99809c0ccaf2128b', 1798913432963, '{"value":"counted tuesday"}'),
	('shelf', '01a2d78f75e9ef44a3e0a43a2120d672', 1798913433021, '{"value":"counted wednesday"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~fleet/count', 'x', 'v2.EYWEPYRBUEXEWEBCKMJBKNH4WU+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912846341614, 0),
	('~fleet/claim', 'x', 'v2.IH6VXJ365NQYIU6M3MSAH2XD3Q+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912846358132, 0),
	('~fleet/parcel', 'x', 'v2.WG2LJ3RXXWETDIWJN7QCGWQ22K+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912846358132, 0),
	('~', 'x', 'v2.GJRZLENAYFY2DMJQIRHA2S6I6H+a-7-8-37zvbiol3kfsi~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912846466055, 0),
	('~', 'r', 'v2.RVKHPLR76U4BEFTYEUFK4GP2BI+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 15000000, 1798912847327423, 0),
	('~fleet/count', 'r', 'v2.MZC3LSBGAL5YRMOEHHS3TXG2XL+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 15000000, 1798912847345989, 0),
	('~fleet/claim', 'r', 'v2.5CILL7CEIOKDTZGQQPE2LGJRPH+a-7-8-1pl7kat6h792z~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 1, 15000000, 1798912847361889, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/count', '', '', 1, 0, 0, 0, 0),
	('~fleet/claim', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2d78f68d9e528720d17f155e331807bf5', '2653'),
	('01a2d78f725ff6e798df231650659b447b60', '2676'),
	('~00016656/+3b08c837a015df459ae203666944a21c', '2685'),
	('~00016657/+3b08c837a015df459ae203666944a21c', '2685'),
	('~00016657/+3b08c837a015df459ae203666944a21c@2403d0379a8e2a72fbb0beea/01a2d78f752a51aaef0b46854b4950ec', '2685'),
	('~00016657/@2403d0379a8e2a72fbb0beea/+3b08c837a015df459ae203666944a21c@2403d0379a8e2a72fbb0beea/01a2d78f752a51aaef0b46854b4950ec', '2685'),
	('~00016657/@2403d0379a8e2a72fbb0beea/+3b08c837a015df459ae203666944a21c', '2685'),
	('01a2d78f725ff6e798df6c961cbbb601800e', '2686'),
	('01a2d78f725ff6e798df6e0eb7ac60f195b6', '2687'),
	('01a2d78f725ff6e798dfca3c546a276a21d4', '2688'),
	('01a2d78f725ff6e798dff378cb12f9f3309f', '2690'),
	('01a2d78f725ff6e798df9342c6b6dcdf8d2f', '2692');


SELECT pg_catalog.setval('fixture_schema.outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('fixture_schema.quorate_inbox_seq_seq', 10, true);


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
