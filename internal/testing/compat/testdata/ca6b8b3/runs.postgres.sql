-- Written at 2027-01-02T18:02:10Z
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
	('periodic/report', 'report', 1, '01a2d790d5d0c71fe81d84ee06830d63', '', 1798912923088328, 1798912923088328, 'RUNNING', 1, '', '2936', '{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2027-01-02T18:03:00Z","key":"3880135b795cbc4131fbabf888cba2a6"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912923.0880868}'),
	('price/1', 'price', 1, '01a2d790d84bb1275ee9aa45e0c09618', '', 1798912923723626, 1798912923723626, 'DONE', 1, '["done","",""]', '2941', '{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912921022,"began":1798912923723,"took":43,"by":"vm:25003","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912923.7235103,"finished_at":1798912923.7235794}'),
	('compensating', 'trip', 5, '01a2d790dcccdbd2d0383d79dd92eb6d', '01a2d790dc1e8cf608cca363318076bb', 1798912924232583, 1798912924232583, 'RUNNING', 5, '["","/hotel%23undo;is=running;since=1798912924;v=5",""]', '2960', '{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798912924;v=5","history":{"quorate_workflow":{"start":"01a2d790d989bcee60709fefba351b51","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"1k8uf35.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912924232541,"ended":1798912924232544,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912924232565,"ended":1798912924415857,"attempts":1,"value":"db47056bc7b807b9f3db656ff88658a7/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912924415889,"ended":1798912924562397,"attempts":1,"value":"db47056bc7b807b9f3db656ff88658a7/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798912924562463},"6":{"name":"pay","kind":"step","state":"failed","began":1798912924562531,"ended":1798912924611694,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798912924876109},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798912924611899,"ended":1798912924849842,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912924.2325144}'),
	('parent', 'trip', 3, '01a2d790db9371f0e16465b4fe0d5e0b', '01a2d790daffdd556abea1af62ed749a', 1798912924232356, 1798912924232356, 'RUNNING', 3, '["","/mail;is=awaiting;since=1798912924;v=3",""]', '2953', '{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798912924;v=3","history":{"quorate_workflow":{"start":"01a2d790d9557ecd83d5dba8b45e0415","entries":4,"awaits":["0a3369e5ccddcdecea5f129f4d4eb356"],"build":"1k8uf35.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912924232242,"ended":1798912924232243,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912924232293,"ended":1798912924415424,"attempts":1,"value":"18fd64ac67c16d81761627dbf6f56019/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912924415477,"ended":1798912924563054,"attempts":1,"value":"18fd64ac67c16d81761627dbf6f56019/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798912924563106,"child":"0a3369e5ccddcdecea5f129f4d4eb356","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"0a3369e5ccddcdecea5f129f4d4eb356":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798912924.2321332}'),
	('parked', 'trip', 4, '01a2d790dca64c42336b8fa54e8751c7', '01a2d790dbaef831404bb3cacd50040b', 1798912924274361, 1798912924838331, 'SUSPENDED', 4, '["","/;is=running;since=1798912924;v=3","","an event was parked: panic: a bug"]', '2961', '{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798912924;v=3","history":{"quorate_workflow":{"start":"01a2d790d9ff454474eb137bcfb74c54","entries":3,"build":"1k8uf35.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912924274226,"ended":1798912924274227,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912924274286,"ended":1798912924442973,"attempts":1,"value":"64e6f21b2ceee87568e89cc913de0546/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912924443019,"ended":1798912924590478,"attempts":1,"value":"64e6f21b2ceee87568e89cc913de0546/book#2"}},"halted_by":"01a2d790d9ff454474eb137bcfb74c54","run_parked_by":"01a2d790d9ff454474eb137bcfb74c54"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912924.2741106}'),
	('stepping', 'trip', 3, '01a2d790db931b9a5b1939a3bc1ac9f9', '01a2d790daff43a5ec1c12d4d5e50b5a', 1798912924232491, 1798912924232491, 'RUNNING', 3, '["","/pay;is=running;since=1798912924;v=3",""]', '2953', '{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798912924;v=3","history":{"quorate_workflow":{"start":"01a2d790d95a2977f79cdeb5ce20dacc","entries":4,"build":"1k8uf35.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912924232438,"ended":1798912924232439,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912924232468,"ended":1798912924415637,"attempts":1,"value":"251d3b37f4585419433de3aa80c3e888/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912924415667,"ended":1798912924563448,"attempts":1,"value":"251d3b37f4585419433de3aa80c3e888/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798912924563483}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912924.232402}'),
	('long', 'trip', 41, '01a2d790e2f0c7518eed1801dfd26a03', '01a2d790e2b51755ba78c7623d0962ea', 1798912924551166, 1798912924551166, 'RUNNING', 41, '["","/go%20on;is=receiving;since=1798912926;v=41",""]', '3007', '{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912926;v=41","history":{"quorate_workflow":{"start":"01a2d790da7201d165c0b1e4eb3a3e60","entries":42,"wake":4952512926394739,"stamp":"60e23476e9a3c157a1a9f2e81e3f8666","mail":"none","build":"1k8uf35.2","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798912926271854,"ended":1798912926324377,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798912926324459,"ended":1798912926333613,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798912926333667,"ended":1798912926389753,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798912926389819,"ended":1798912926394665,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798912926394736,"due":4952512926394739}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912924.5508728}'),
	('sleeping', 'trip', 3, '01a2d790db1a1044d05238a6439701f0', '01a2d790dad8f6c6edc67d4d98a9b695', 1798912924125833, 1798912924125833, 'RUNNING', 3, '["","/rest;is=sleeping;since=1798912924;v=3",""]', '2952', '{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798912924;v=3","history":{"quorate_workflow":{"start":"01a2d790d92a13897ece731f831ccb79","entries":4,"wake":1798912984442458,"build":"1k8uf35.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912924125692,"ended":1798912924125693,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912924125745,"ended":1798912924376678,"attempts":1,"value":"13fab2294c6789edbeb04eb05d245a13/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912924376741,"ended":1798912924442401,"attempts":1,"value":"13fab2294c6789edbeb04eb05d245a13/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798912924442456,"due":1798912984442458}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912924.1256046}'),
	('waiting', 'trip', 3, '01a2d790dca70d0303892b84c5662057', '01a2d790dc62e2b38d769ec7cfb64d07', 1798912924590383, 1798912924590383, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798912924;v=3",""]', '2960', '{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912924;v=3","history":{"quorate_callers":{"quorate_caller:01a2d790db1b30c058bc78ed932af305":1798913524590},"quorate_workflow":{"start":"01a2d790db1b30c058bc78ed932af305","entries":4,"wake":4952512924799942,"mail":"none","build":"1k8uf35.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912924590234,"ended":1798912924590235,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912924590303,"ended":1798912924770781,"attempts":1,"value":"5262ac9bba3f64c256e1900854220cc2/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912924770837,"ended":1798912924799870,"attempts":1,"value":"5262ac9bba3f64c256e1900854220cc2/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798912924799938,"due":4952512924799942}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912924.5900965}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/export', 'keep 0 through 0 history 0 unrecorded false', 4952512923239624, 4952512923239624, 0, 0, 1798912923239624),
	('~retention', 'job/price', 'keep 0 through 0 history 0 unrecorded false', 4952512923311867, 4952512923311867, 0, 0, 1798912923311867),
	('~retention', 'job/mail', 'keep 0 through 0 history 0 unrecorded false', 4952512923691881, 4952512923691881, 0, 0, 1798912923691881);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('export/1', 4, 'file', 0, 1798912924233353, 13, '"outage=true"'),
	('export/1', 4, 'page', 1, 1798912924415158, 1, '7');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(3, 'report', 'periodic/report', 110514989831, 1798912980000, 'tick', '{"id":"3880135b795cbc4131fbabf888cba2a6","kind":"timer:tick","created_time":"2027-01-02T18:02:03.088263482Z","received_time":null,"data":{},"meta":{"cron_tick":"2027-01-02T18:03:00Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(8, 'trip', 'compensating', 483522767405, 0, NULL, '{"id":"01a2d790d989bcee60709fefba351b51","kind":"start","created_time":"2027-01-02T18:02:04.041550673Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, 'running since 2027-01-02T18:02:04Z in process 25003 on vm,until=2027-01-02T18:04:05Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(7, 'trip', 'stepping', 483522767411, 0, NULL, '{"id":"01a2d790d95a2977f79cdeb5ce20dacc","kind":"start","created_time":"2027-01-02T18:02:03.99453561Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, 'running since 2027-01-02T18:02:04Z in process 25003 on vm,until=2027-01-02T18:04:05Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(13, 'trip', 'sleeping', 483522767360, 1798912984443, 'workflow', '{"id":"a4d4321d15444cac8dbe1ccb4aedafec","kind":"timer:workflow","created_time":"2027-01-02T18:02:04.442484585Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(15, 'mail', 'acme/2', 1016043220534, 0, NULL, '{"id":"01a2d790dbaa364c4b7c9b0cd3146f34","kind":"start","created_time":"2027-01-02T18:02:04.5864056Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(16, 'trip', 'waiting', 483522767400, 4952512924800, 'workflow', '{"id":"4e936bce7f723208f1b0489883419aae","kind":"timer:workflow","created_time":"2027-01-02T18:02:04.811461092Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(9, 'trip', 'parked', 483522767376, 0, NULL, '{"id":"01a2d790d9ff454474eb137bcfb74c54","kind":"start","created_time":"2027-01-02T18:02:04.159370056Z","received_time":null,"data":{"$value":2}}', 1, 0, 1, 'panic: a bug
goroutine 7885 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:110 +0x45
panic({0x1170ea0?, 0x1431af0?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x915356ee060, 0x9153581fa40, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:134 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x91535422808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:68 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:166 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x915359e9c08?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:116 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x9153581fa40)
	github.com/quorate/quorate/actor/fleet/flow/run.go:165 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 7884
	github.com/quorate/quorate/actor/fleet/flow/run.go:142 +0x367
', 0, 0, 0, 0, 0, '', 25, '', 1798912924912),
	(4, 'export', 'export/1', 1078171841343, 0, NULL, '{"id":"01a2d790d8e6cac36646803d59ce726c","kind":"start","created_time":"2027-01-02T18:02:03.878755258Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, 'running since 2027-01-02T18:02:04Z in process 25003 on vm,until=2027-01-02T18:04:05Z', 0, 0, 0, 4, 0, '', 0, '', 0),
	(12, 'mail', 'acme/1', 1016043220515, 0, NULL, '{"id":"01a2d790db1b619f3efd99e47c921f39","kind":"start","created_time":"2027-01-02T18:02:04.443183575Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, 'running since 2027-01-02T18:02:04Z in process 25003 on vm,until=2027-01-02T18:04:05Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(14, 'mail', '0a3369e5ccddcdecea5f129f4d4eb356', 1016043220496, 0, NULL, '{"id":"0a3369e5ccddcdecea5f129f4d4eb356","kind":"start","created_time":"2027-01-02T18:02:04.563154124Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}', 0, 0, 0, 'running since 2027-01-02T18:02:04Z in process 25003 on vm,until=2027-01-02T18:04:05Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(17, 'trip', 'long', 483522767379, 4952512926395, 'workflow', '{"id":"8d779faf74a2ae3dcb13929c23f6974d","kind":"timer:workflow","created_time":"2027-01-02T18:02:06.448804929Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_journal VALUES
	('long', 0, '{"name":"","kind":"input","state":"done","began":1798912924550986,"ended":1798912924550987,"value":40}'),
	('long', 1, '{"name":"book","kind":"step","state":"done","began":1798912924551072,"ended":1798912924611422,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book"}'),
	('long', 2, '{"name":"book#2","kind":"step","state":"done","began":1798912924611480,"ended":1798912924838643,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#2"}'),
	('long', 3, '{"name":"book#3","kind":"step","state":"done","began":1798912924838698,"ended":1798912924912775,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#3"}'),
	('long', 4, '{"name":"book#4","kind":"step","state":"done","began":1798912924912828,"ended":1798912924954644,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#4"}'),
	('long', 5, '{"name":"book#5","kind":"step","state":"done","began":1798912924954704,"ended":1798912924987050,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#5"}'),
	('long', 6, '{"name":"book#6","kind":"step","state":"done","began":1798912924987100,"ended":1798912925092482,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#6"}'),
	('long', 7, '{"name":"book#7","kind":"step","state":"done","began":1798912925092536,"ended":1798912925182494,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#7"}'),
	('long', 8, '{"name":"book#8","kind":"step","state":"done","began":1798912925182546,"ended":1798912925194489,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#8"}'),
	('long', 9, '{"name":"book#9","kind":"step","state":"done","began":1798912925194547,"ended":1798912925216907,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#9"}'),
	('long', 10, '{"name":"book#10","kind":"step","state":"done","began":1798912925216960,"ended":1798912925220504,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#10"}'),
	('long', 11, '{"name":"book#11","kind":"step","state":"done","began":1798912925220553,"ended":1798912925282193,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#11"}'),
	('long', 12, '{"name":"book#12","kind":"step","state":"done","began":1798912925282245,"ended":1798912925348309,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#12"}'),
	('long', 13, '{"name":"book#13","kind":"step","state":"done","began":1798912925348359,"ended":1798912925404823,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#13"}'),
	('long', 14, '{"name":"book#14","kind":"step","state":"done","began":1798912925404874,"ended":1798912925450454,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#14"}'),
	('long', 15, '{"name":"book#15","kind":"step","state":"done","began":1798912925450506,"ended":1798912925530386,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#15"}'),
	('long', 16, '{"name":"book#16","kind":"step","state":"done","began":1798912925530439,"ended":1798912925596775,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#16"}'),
	('long', 17, '{"name":"book#17","kind":"step","state":"done","began":1798912925596842,"ended":1798912925614575,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#17"}'),
	('long', 18, '{"name":"book#18","kind":"step","state":"done","began":1798912925614633,"ended":1798912925695947,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#18"}'),
	('long', 19, '{"name":"book#19","kind":"step","state":"done","began":1798912925696031,"ended":1798912925701703,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#19"}'),
	('long', 20, '{"name":"book#20","kind":"step","state":"done","began":1798912925701783,"ended":1798912925732061,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#20"}'),
	('long', 21, '{"name":"book#21","kind":"step","state":"done","began":1798912925732125,"ended":1798912925794676,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#21"}'),
	('long', 22, '{"name":"book#22","kind":"step","state":"done","began":1798912925794764,"ended":1798912925806568,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#22"}'),
	('long', 23, '{"name":"book#23","kind":"step","state":"done","began":1798912925806626,"ended":1798912925824760,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#23"}'),
	('long', 24, '{"name":"book#24","kind":"step","state":"done","began":1798912925824819,"ended":1798912925880488,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#24"}'),
	('long', 25, '{"name":"book#25","kind":"step","state":"done","began":1798912925880572,"ended":1798912925939956,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#25"}'),
	('long', 26, '{"name":"book#26","kind":"step","state":"done","began":1798912925940007,"ended":1798912925990410,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#26"}'),
	('long', 27, '{"name":"book#27","kind":"step","state":"done","began":1798912925990456,"ended":1798912926064383,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#27"}'),
	('long', 28, '{"name":"book#28","kind":"step","state":"done","began":1798912926064459,"ended":1798912926080352,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#28"}'),
	('long', 29, '{"name":"book#29","kind":"step","state":"done","began":1798912926080405,"ended":1798912926109799,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#29"}'),
	('long', 30, '{"name":"book#30","kind":"step","state":"done","began":1798912926109855,"ended":1798912926158233,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#30"}'),
	('long', 31, '{"name":"book#31","kind":"step","state":"done","began":1798912926158286,"ended":1798912926192985,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#31"}'),
	('long', 32, '{"name":"book#32","kind":"step","state":"done","began":1798912926193041,"ended":1798912926196720,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#32"}'),
	('long', 33, '{"name":"book#33","kind":"step","state":"done","began":1798912926196773,"ended":1798912926219026,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#33"}'),
	('long', 34, '{"name":"book#34","kind":"step","state":"done","began":1798912926219076,"ended":1798912926266679,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#34"}'),
	('long', 35, '{"name":"book#35","kind":"step","state":"done","began":1798912926266778,"ended":1798912926270762,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#35"}'),
	('long', 36, '{"name":"book#36","kind":"step","state":"done","began":1798912926270813,"ended":1798912926271799,"attempts":1,"value":"63f48ff85718d45b07f840a831f01934/book#36"}'),
	('long', 37, '{"name":"book#37","kind":"step","state":"running","began":1798912926271854}');


INSERT INTO fixture_schema.quorate_labels VALUES
	('parked', '.error', 'an event was parked: panic: a bug');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 2, 0, 0),
	('fleet/permits/0', 'v2.C4CNFYLSU2DLNPLUGXMVTSMUGD@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 1, 15000000, 1798912939617981),
	('~fleet/export/0', 'v2.00000000000000000000000251/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/1', 'v2.00000000000000000000000255/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/10', 'v2.00000000000000000000000219/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/11', 'v2.00000000000000000000000197/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/12', 'v2.00000000000000000000000229/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/13', 'v2.00000000000000000000000209/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/14', 'v2.00000000000000000000000223/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/15', 'v2.00000000000000000000000249/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/16', 'v2.00000000000000000000000236/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/17', 'v2.00000000000000000000000220/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/18', 'v2.00000000000000000000000246/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/19', 'v2.00000000000000000000000203/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/2', 'v2.00000000000000000000000238/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/20', 'v2.00000000000000000000000250/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/21', 'v2.00000000000000000000000248/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/22', 'v2.00000000000000000000000215/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/23', 'v2.00000000000000000000000193/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/49', 'v2.00000000000000000000000298/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/24', 'v2.00000000000000000000000237/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/25', 'v2.00000000000000000000000217/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/26', 'v2.00000000000000000000000239/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/27', 'v2.00000000000000000000000241/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/28', 'v2.00000000000000000000000242/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/29', 'v2.00000000000000000000000216/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/3', 'v2.00000000000000000000000201/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/30', 'v2.00000000000000000000000218/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/31', 'v2.00000000000000000000000196/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/32', 'v2.00000000000000000000000227/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/33', 'v2.00000000000000000000000240/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/34', 'v2.00000000000000000000000213/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/35', 'v2.00000000000000000000000256/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/36', 'v2.00000000000000000000000233/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/37', 'v2.00000000000000000000000224/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/38', 'v2.00000000000000000000000194/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/39', 'v2.00000000000000000000000245/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/4', 'v2.00000000000000000000000212/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/40', 'v2.00000000000000000000000231/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/41', 'v2.00000000000000000000000221/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/42', 'v2.00000000000000000000000232/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/43', 'v2.00000000000000000000000230/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/44', 'v2.00000000000000000000000252/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/45', 'v2.00000000000000000000000204/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/46', 'v2.00000000000000000000000247/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/47', 'v2.00000000000000000000000234/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/48', 'v2.00000000000000000000000207/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/49', 'v2.00000000000000000000000211/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/5', 'v2.00000000000000000000000200/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/50', 'v2.00000000000000000000000214/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/51', 'v2.00000000000000000000000243/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/52', 'v2.00000000000000000000000253/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/53', 'v2.00000000000000000000000195/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/54', 'v2.00000000000000000000000226/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/55', 'v2.00000000000000000000000208/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/56', 'v2.00000000000000000000000198/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/57', 'v2.00000000000000000000000225/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/58', 'v2.00000000000000000000000222/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/59', 'v2.00000000000000000000000244/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/6', 'v2.00000000000000000000000205/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/60', 'v2.00000000000000000000000228/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/61', 'v2.00000000000000000000000206/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/62', 'v2.00000000000000000000000199/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/63', 'v2.00000000000000000000000235/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/7', 'v2.00000000000000000000000202/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/8', 'v2.00000000000000000000000254/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/export/9', 'v2.00000000000000000000000210/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/0', 'v2.00000000000000000000000319/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/1', 'v2.00000000000000000000000293/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/10', 'v2.00000000000000000000000282/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/11', 'v2.00000000000000000000000263/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/12', 'v2.00000000000000000000000307/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/13', 'v2.00000000000000000000000273/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/14', 'v2.00000000000000000000000306/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/15', 'v2.00000000000000000000000270/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/16', 'v2.00000000000000000000000299/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/17', 'v2.00000000000000000000000269/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/18', 'v2.00000000000000000000000290/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/19', 'v2.00000000000000000000000294/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/2', 'v2.00000000000000000000000264/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/20', 'v2.00000000000000000000000317/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/21', 'v2.00000000000000000000000278/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/22', 'v2.00000000000000000000000283/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/23', 'v2.00000000000000000000000304/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/24', 'v2.00000000000000000000000272/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/25', 'v2.00000000000000000000000266/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/26', 'v2.00000000000000000000000279/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/27', 'v2.00000000000000000000000286/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/28', 'v2.00000000000000000000000315/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/29', 'v2.00000000000000000000000296/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/3', 'v2.00000000000000000000000314/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/30', 'v2.00000000000000000000000310/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/31', 'v2.00000000000000000000000302/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/32', 'v2.00000000000000000000000261/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/33', 'v2.00000000000000000000000259/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/34', 'v2.00000000000000000000000260/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/35', 'v2.00000000000000000000000257/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/36', 'v2.00000000000000000000000287/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/37', 'v2.00000000000000000000000268/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/38', 'v2.00000000000000000000000305/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/mail/39', 'v2.00000000000000000000000258/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/4', 'v2.00000000000000000000000271/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/40', 'v2.00000000000000000000000309/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/41', 'v2.00000000000000000000000320/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/42', 'v2.00000000000000000000000312/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/43', 'v2.00000000000000000000000318/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/44', 'v2.00000000000000000000000289/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/45', 'v2.00000000000000000000000316/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/46', 'v2.00000000000000000000000297/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/47', 'v2.00000000000000000000000265/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/48', 'v2.00000000000000000000000300/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/5', 'v2.00000000000000000000000267/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/50', 'v2.00000000000000000000000313/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/51', 'v2.00000000000000000000000303/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/52', 'v2.00000000000000000000000281/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/53', 'v2.00000000000000000000000277/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/54', 'v2.00000000000000000000000311/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/55', 'v2.00000000000000000000000295/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/56', 'v2.00000000000000000000000284/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/57', 'v2.00000000000000000000000276/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/58', 'v2.00000000000000000000000301/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/59', 'v2.00000000000000000000000288/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/6', 'v2.00000000000000000000000285/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/60', 'v2.00000000000000000000000308/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/61', 'v2.00000000000000000000000275/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/62', 'v2.00000000000000000000000262/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/63', 'v2.00000000000000000000000280/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/7', 'v2.00000000000000000000000292/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/8', 'v2.00000000000000000000000274/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/mail/9', 'v2.00000000000000000000000291/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/0', 'v2.00000000000000000000000137/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/1', 'v2.00000000000000000000000173/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/10', 'v2.00000000000000000000000177/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/11', 'v2.00000000000000000000000135/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/12', 'v2.00000000000000000000000164/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/13', 'v2.00000000000000000000000141/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/14', 'v2.00000000000000000000000160/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/15', 'v2.00000000000000000000000179/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/16', 'v2.00000000000000000000000165/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/17', 'v2.00000000000000000000000181/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/18', 'v2.00000000000000000000000133/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/19', 'v2.00000000000000000000000170/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/2', 'v2.00000000000000000000000136/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/20', 'v2.00000000000000000000000145/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/21', 'v2.00000000000000000000000175/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/22', 'v2.00000000000000000000000140/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/23', 'v2.00000000000000000000000189/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/24', 'v2.00000000000000000000000167/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/25', 'v2.00000000000000000000000150/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/26', 'v2.00000000000000000000000159/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/27', 'v2.00000000000000000000000143/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/28', 'v2.00000000000000000000000166/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/29', 'v2.00000000000000000000000138/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/3', 'v2.00000000000000000000000192/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/30', 'v2.00000000000000000000000176/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/31', 'v2.00000000000000000000000190/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/32', 'v2.00000000000000000000000144/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/33', 'v2.00000000000000000000000187/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/34', 'v2.00000000000000000000000184/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/35', 'v2.00000000000000000000000174/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/36', 'v2.00000000000000000000000188/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/37', 'v2.00000000000000000000000163/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/38', 'v2.00000000000000000000000182/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/39', 'v2.00000000000000000000000134/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/4', 'v2.00000000000000000000000155/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/40', 'v2.00000000000000000000000178/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/41', 'v2.00000000000000000000000161/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/42', 'v2.00000000000000000000000152/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/43', 'v2.00000000000000000000000180/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/44', 'v2.00000000000000000000000153/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/45', 'v2.00000000000000000000000147/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/46', 'v2.00000000000000000000000156/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/47', 'v2.00000000000000000000000131/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/48', 'v2.00000000000000000000000185/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/49', 'v2.00000000000000000000000139/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/5', 'v2.00000000000000000000000157/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/50', 'v2.00000000000000000000000158/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/51', 'v2.00000000000000000000000151/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/52', 'v2.00000000000000000000000183/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/53', 'v2.00000000000000000000000154/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/54', 'v2.00000000000000000000000169/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/55', 'v2.00000000000000000000000162/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/56', 'v2.00000000000000000000000186/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/57', 'v2.00000000000000000000000148/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/58', 'v2.00000000000000000000000130/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/59', 'v2.00000000000000000000000146/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/6', 'v2.00000000000000000000000191/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/60', 'v2.00000000000000000000000168/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/61', 'v2.00000000000000000000000171/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/62', 'v2.00000000000000000000000149/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/63', 'v2.00000000000000000000000129/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/7', 'v2.00000000000000000000000132/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/8', 'v2.00000000000000000000000172/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/price/9', 'v2.00000000000000000000000142/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/0', 'v2.00000000000000000000000037/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/1', 'v2.00000000000000000000000001/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/10', 'v2.00000000000000000000000010/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/11', 'v2.00000000000000000000000036/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/12', 'v2.00000000000000000000000055/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/13', 'v2.00000000000000000000000028/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/report/14', 'v2.00000000000000000000000008/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/15', 'v2.00000000000000000000000025/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/16', 'v2.00000000000000000000000015/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/17', 'v2.00000000000000000000000038/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/18', 'v2.00000000000000000000000011/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/19', 'v2.00000000000000000000000060/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/2', 'v2.00000000000000000000000040/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/20', 'v2.00000000000000000000000002/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/21', 'v2.00000000000000000000000049/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/22', 'v2.00000000000000000000000033/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/23', 'v2.00000000000000000000000052/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/24', 'v2.00000000000000000000000013/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/25', 'v2.00000000000000000000000032/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/26', 'v2.00000000000000000000000017/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/27', 'v2.00000000000000000000000034/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/28', 'v2.00000000000000000000000063/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/29', 'v2.00000000000000000000000056/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/3', 'v2.00000000000000000000000046/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/30', 'v2.00000000000000000000000050/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/31', 'v2.00000000000000000000000005/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/32', 'v2.00000000000000000000000053/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/33', 'v2.00000000000000000000000051/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/34', 'v2.00000000000000000000000043/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/35', 'v2.00000000000000000000000044/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/36', 'v2.00000000000000000000000064/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/37', 'v2.00000000000000000000000045/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/38', 'v2.00000000000000000000000019/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/39', 'v2.00000000000000000000000021/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/4', 'v2.00000000000000000000000027/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/40', 'v2.00000000000000000000000012/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/41', 'v2.00000000000000000000000014/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/42', 'v2.00000000000000000000000003/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/43', 'v2.00000000000000000000000024/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/44', 'v2.00000000000000000000000059/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/45', 'v2.00000000000000000000000061/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/46', 'v2.00000000000000000000000062/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/47', 'v2.00000000000000000000000018/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/48', 'v2.00000000000000000000000029/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/49', 'v2.00000000000000000000000042/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/5', 'v2.00000000000000000000000030/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/50', 'v2.00000000000000000000000058/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/51', 'v2.00000000000000000000000039/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/52', 'v2.00000000000000000000000009/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/53', 'v2.00000000000000000000000035/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/54', 'v2.00000000000000000000000016/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/55', 'v2.00000000000000000000000048/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/56', 'v2.00000000000000000000000007/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/57', 'v2.00000000000000000000000047/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/58', 'v2.00000000000000000000000004/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/59', 'v2.00000000000000000000000057/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/6', 'v2.00000000000000000000000023/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/60', 'v2.00000000000000000000000026/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/61', 'v2.00000000000000000000000054/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/62', 'v2.00000000000000000000000006/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/63', 'v2.00000000000000000000000031/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/7', 'v2.00000000000000000000000041/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/8', 'v2.00000000000000000000000022/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/9', 'v2.00000000000000000000000020/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/0', 'v2.00000000000000000000000108/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/1', 'v2.00000000000000000000000107/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/10', 'v2.00000000000000000000000118/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/11', 'v2.00000000000000000000000099/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/12', 'v2.00000000000000000000000071/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/13', 'v2.00000000000000000000000067/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/14', 'v2.00000000000000000000000079/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/15', 'v2.00000000000000000000000127/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/16', 'v2.00000000000000000000000074/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/17', 'v2.00000000000000000000000085/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/18', 'v2.00000000000000000000000128/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/19', 'v2.00000000000000000000000112/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/2', 'v2.00000000000000000000000116/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/20', 'v2.00000000000000000000000100/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/21', 'v2.00000000000000000000000089/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/22', 'v2.00000000000000000000000075/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/23', 'v2.00000000000000000000000121/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/24', 'v2.00000000000000000000000101/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/25', 'v2.00000000000000000000000098/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/26', 'v2.00000000000000000000000082/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/27', 'v2.00000000000000000000000090/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/28', 'v2.00000000000000000000000078/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/29', 'v2.00000000000000000000000094/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/3', 'v2.00000000000000000000000080/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/30', 'v2.00000000000000000000000117/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/31', 'v2.00000000000000000000000077/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/32', 'v2.00000000000000000000000109/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/33', 'v2.00000000000000000000000086/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/34', 'v2.00000000000000000000000114/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/35', 'v2.00000000000000000000000120/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/36', 'v2.00000000000000000000000070/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/37', 'v2.00000000000000000000000093/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/38', 'v2.00000000000000000000000102/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/39', 'v2.00000000000000000000000104/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/4', 'v2.00000000000000000000000105/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/40', 'v2.00000000000000000000000115/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/41', 'v2.00000000000000000000000103/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/42', 'v2.00000000000000000000000097/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/43', 'v2.00000000000000000000000126/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/44', 'v2.00000000000000000000000122/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/45', 'v2.00000000000000000000000111/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/46', 'v2.00000000000000000000000068/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/trip/47', 'v2.00000000000000000000000096/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/48', 'v2.00000000000000000000000125/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/49', 'v2.00000000000000000000000087/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/5', 'v2.00000000000000000000000095/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/50', 'v2.00000000000000000000000066/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/51', 'v2.00000000000000000000000113/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/52', 'v2.00000000000000000000000110/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/53', 'v2.00000000000000000000000065/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/54', 'v2.00000000000000000000000088/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/55', 'v2.00000000000000000000000083/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/56', 'v2.00000000000000000000000091/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/57', 'v2.00000000000000000000000106/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/58', 'v2.00000000000000000000000069/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/59', 'v2.00000000000000000000000092/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/6', 'v2.00000000000000000000000073/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/60', 'v2.00000000000000000000000076/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/61', 'v2.00000000000000000000000072/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/62', 'v2.00000000000000000000000119/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/63', 'v2.00000000000000000000000084/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/7', 'v2.00000000000000000000000123/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/8', 'v2.00000000000000000000000081/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/trip/9', 'v2.00000000000000000000000124/v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store 12d89dcd995aeab65945ea8e643cef75', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_permits VALUES
	('mail', 'running by group', 'acme', '01a2d790dc1e45794f44b16844430048', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798912924684443000}],"limit":1}', 1798913524684443),
	('mail', 'rate per 1s by group', 'acme', '01a2d790dc9a379551ed6f0f307e35a0', '{"next":1798912924742669000,"interval":10000000,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798912924782669000}]}', 1798912924782669),
	('mail', 'running by group', '.', '01a2d790dc9a379551ed6f0f307e35a0', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798912924782669000}],"limit":1}', 1798913524782669),
	('mail', 'rate per 1s by group', '.', '01a2d790dcf057c64b53601a6f679553', '{"next":1798912924851061000,"interval":10000000}', 1798912924891061);


INSERT INTO fixture_schema.quorate_replies VALUES
	('price/1', '1df08068f11811e0db3536b89b4f21e1', 1798999321023, '{"value":"3 euros"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.AHX2K45RNBVUFYRV5TG4VDUFSY+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912941801988, 0),
	('~fleet/export', 'r', 'v2.QZLNDP5O62E4LKKDFABDHB7EYX+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912941801988, 0),
	('~fleet/mail', 'r', 'v2.3Q3ROSV7RR7ZEBAQS4AD36RSQT+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912941801988, 0),
	('~fleet/price', 'r', 'v2.5ZSJBZJEYYFVPXFU3TOGSHR72I+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912941801988, 0),
	('~fleet/report', 'r', 'v2.ZWOE5T65N3MIIGQ3A4IL2AOEYK+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912941801988, 0),
	('~fleet/trip', 'r', 'v2.M43LKAJF6BSOD64RARCBBBT5U3+a-7-8-1whic8o7yclvm~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 2, 15000000, 1798912941801988, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0),
	('~fleet/export', '', '', 1, 0, 0, 0, 0),
	('~fleet/mail', '', '', 1, 0, 0, 0, 0),
	('~fleet/price', '', '', 1, 0, 0, 0, 0),
	('~fleet/trip', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('~00016656/2ae5a5359a4baef9efc54cca71d4bf8f', '2925'),
	('~00016657/2ae5a5359a4baef9efc54cca71d4bf8f', '2925'),
	('~00016657/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f', '2925'),
	('01a2d790cdbe1f4ab2fce3df43bd2f14562f', '2932'),
	('01a2d790cdbe1f4ab2fc80c2e7f474ad054f', '2942'),
	('01a2d790cdbe1f4ab2fc5a69acef8dc9da15', '2943'),
	('01a2d790cdbe1f4ab2fc0ab84061f2ac9378', '2944'),
	('01a2d790cdbe1f4ab2fc04fc18c9ef2812db', '2945'),
	('01a2d790cdbe1f4ab2fcd0d366e47db53118', '2946'),
	('01a2d790cdbe1f4ab2fc6b86f07045813e77', '2947'),
	('01a2d790cdbe1f4ab2fc305d8b46cd95db44', '2950'),
	('01a2d790cdbe1f4ab2fca676acc85075a4fd', '2952'),
	('~00016656/609909b24b4fa2727596a0dd4942e4fc', '2952'),
	('~00016657/609909b24b4fa2727596a0dd4942e4fc', '2952'),
	('~00016657/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc', '2952'),
	('~00016656/fa3ea9dad0bb94c43b77053a3bfd1479', '2956'),
	('~00016657/fa3ea9dad0bb94c43b77053a3bfd1479', '2956'),
	('~00016657/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479', '2956');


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
