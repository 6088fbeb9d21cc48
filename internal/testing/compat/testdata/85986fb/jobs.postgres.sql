-- Written at 2026-12-31T17:42:36Z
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


CREATE TABLE fixture_schema.imported (
    line text NOT NULL
);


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
	('quorate/fleet', 'quorate/fleet', 2, '01a2cd32117b7152766734272225292f', '01a2cd3211766a1ddf691b0108264d5c', 1798738940278715, 1798738940278715, 'PENDING', 2, '', '874', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["digest"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('cancelled', 'letter', 1, '01a2cd321382105c0c70c1c2baf6e85d', '', 1798738940802588, 1798738940802588, 'CANCELLED', 1, '["cancelled","",""]', '912', '{"id":"cancelled","definition_id":"letter","definition_fqn":null,"root_path":"","status":"CANCELLED","outcome":"cancelled","error":null,"active_path":null,"history":{"quorate_no_state":true,"quorate_reusable":true,"quorate_job":{"attempts":0,"sent":1798738940305,"input":{"$value":"to cancelled"}},"withdrawn_up_to":7,"withdrawn_snapshot":{"up_to":7,"snapshot":"1798738406/881:881:"}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738940.750338,"finished_at":1798738940.789959}'),
	('failed', 'invoice', 1, '01a2cd321396151c02dce63f10a74c0d', '', 1798738940822303, 1798738940822303, 'FAILED', 1, '["failed","","","no tax number"]', '913', '{"id":"failed","definition_id":"invoice","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"no tax number","active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738940309,"began":1798738940767,"took":36,"by":"vm:20396","errors":["no tax number"],"input":{"$value":"ann"},"key":"01a2cd321195645d1dffa13f445813af","meta":{}}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738940.8221104,"finished_at":1798738940.8222451}'),
	('draft/1', 'draft', 3, '01a2cd3213b43fd71e2c74281be9c0a0', '01a2cd3213928e84cf8e53b1680018a8', 1798738940706576, 1798738940706576, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798738940;v=3",""]', '916', '{"id":"draft/1","definition_id":"draft","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738940;v=3","history":{"quorate_workflow":{"start":"01a2cd321197dab1922e1abf732601e6","entries":4,"wake":4952338940851364,"mail":"none","build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738940706436,"ended":1798738940706438,"value":""},"1":{"name":"first","kind":"step","state":"failed","began":1798738940706495,"ended":1798738940751217,"attempts":1,"error":{"text":"gave up"}},"2":{"name":"fallback","kind":"step","state":"done","began":1798738940751276,"ended":1798738940851306,"attempts":1,"value":""},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798738940851361,"due":4952338940851364}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738940.706332}'),
	('done', 'letter', 1, '01a2cd3213beee94f56fa1975970e50e', '', 1798738940862348, 1798738940862348, 'DONE', 1, '["done","",""]', '918', '{"id":"done","definition_id":"letter","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":3,"sent":1798738940286,"began":1798738940862,"took":49,"by":"vm:20396","errors":["busy 1","busy 2"],"input":{"$value":"to done"}}},"context":{"$value":"posted to done"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738940.862229,"finished_at":1798738940.862305}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/import', 'keep 0 through 0 history 0 unrecorded false', 4952338940604094, 4952338940604094, 0, 0, 1798738940604094),
	('~retention', 'job/fetch', 'keep 0 through 0 history 0 unrecorded false', 4952338940668950, 4952338940668950, 0, 0, 1798738940668950),
	('~retention', 'job/letter', 'keep 0 through 0 history 0 unrecorded false', 4952338940683100, 4952338940683100, 0, 0, 1798738940683100),
	('~retention', 'job/invoice', 'keep 0 through 0 history 0 unrecorded false', 4952338940696672, 4952338940696672, 0, 0, 1798738940696672),
	('~work/letter', '5Q6K4LB5THSTNXF737HLXO2CM5', '[{"start":1798736400,"succeeded":1,"failed":8,"took":365024,"longest":66431,"process":"vm:20396","minutes":[[1798738920,1,8,0]]}]', 1798825355407280, 1798825355407280, 0, 9, 1798738955407280),
	('~work/invoice', 'ZNSZLGM3DJZ7HOBWRVK2Z4ZFMH', '[{"start":1798736400,"succeeded":0,"failed":1,"took":36010,"longest":36010,"process":"vm:20396","minutes":[[1798738920,0,1,0]]}]', 1798825355407280, 1798825355407280, 0, 1, 1798738955407280);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('import/1', 9, 'fleet:kept/ba038b5f5f893b6a/000000', 0, 1798738940743844, 887, '{"of":1,"bytes":"eyJuYW1lIjoiaGVhZGluZyIsImF0dGVtcHQiOjE3OTg3Mzg5NDA3NDI4NDksImRpZ2VzdCI6IjEyYWUzMmNiMWVjMDJkMDFlZGEzNTgxYjEyN2MxZmVlIiwiaXRlbXMiOlt7ImtpbmQiOiJleGVjIiwic3FsIjoiSU5TRVJUIElOVE8gaW1wb3J0ZWQobGluZSkgVkFMVUVTKD8pIiwiYXJncyI6W3sidGV4dCI6ImhlYWRpbmcgb3V0YWdlPXRydWUifV0sImF0dGVtcHQiOjE3OTg3Mzg5NDA3NDI4NDksIm50aCI6MCwiYXQiOjE3OTg3Mzg5NDA3NDMsInN0YW5kaW5nIjoic2tpcHBlZCJ9LHsia2luZCI6ImxhYmVsIiwibmFtZSI6InNvdXJjZSIsInZhbHVlIjoibGVkZ2VyIiwiYXR0ZW1wdCI6MTc5ODczODk0MDc0Mjg0OSwibnRoIjoxLCJhdCI6MTc5ODczODk0MDc0Mywic3RhbmRpbmciOiJza2lwcGVkIn0seyJraW5kIjoic2VuZCIsImV2ZW50Ijp7ImRlZmluaXRpb24iOiJkaWdlc3QiLCJleGVjdXRpb24iOiJkaWdlc3Qva2VwdCIsImlkIjoiYjQ3YjViNzIwNzFlNzMyMzk3ZDVjY2NiMTBiZTQ4OTYiLCJraW5kIjoic3RhcnQiLCJkYXRhIjoie1wiJHZhbHVlXCI6XCJpbXBvcnRcIn0iLCJtZXRhIjoie30ifSwiYXR0ZW1wdCI6MTc5ODczODk0MDc0Mjg0OSwibnRoIjoyLCJhdCI6MTc5ODczODk0MDc0Mywic3RhbmRpbmciOiJza2lwcGVkIn1dfQ=="}'),
	('import/1', 9, 'heading', 0, 1798738940779764, 2, '""'),
	('import/1', 9, 'fleet:kept/036b8d07416f29f5/000000', 0, 1798738940820976, 351, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4NzM4OTQwNzQyODQ5LCJsaW5rIjo4OTIsIml0ZW1zIjpbeyJraW5kIjoiZXhlYyIsInNxbCI6IklOU0VSVCBJTlRPIGltcG9ydGVkKGxpbmUpIFZBTFVFUyg/KSIsImFyZ3MiOlt7InRleHQiOiJwYWdlIDEgb3V0YWdlPXRydWUifV0sImF0dGVtcHQiOjE3OTg3Mzg5NDA3NDI4NDksIm50aCI6MywiYXQiOjE3OTg3Mzg5NDA4MjAsInBhZ2UiOjEsInN0YW5kaW5nIjoib3BlbmluZyJ9XX0="}'),
	('import/1', 9, 'fleet:kept/6bf675258f1daa53/000000', 0, 1798738940846227, 367, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4NzM4OTQwNzQyODQ5LCJsaW5rIjo5OTIsImJlZm9yZSI6ODkyLCJpdGVtcyI6W3sia2luZCI6ImV4ZWMiLCJzcWwiOiJJTlNFUlQgSU5UTyBpbXBvcnRlZChsaW5lKSBWQUxVRVMoPykiLCJhcmdzIjpbeyJ0ZXh0IjoicGFnZSAyIG91dGFnZT10cnVlIn1dLCJhdHRlbXB0IjoxNzk4NzM4OTQwNzQyODQ5LCJudGgiOjQsImF0IjoxNzk4NzM4OTQwODQ1LCJwYWdlIjoyLCJzdGFuZGluZyI6InNraXBwZWQifV19"}'),
	('import/1', 9, 'pages', 4260607557634, 1798738940851255, 1, '2');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(5, 'letter', 'scheduled', 40344771896, 4952338940305, NULL, '{"id":"01a2cd321190f3b3576a0f723feea88b","kind":"start","created_time":"2026-12-31T17:42:20.304665358Z","received_time":null,"data":{"$value":"to scheduled"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(2, 'letter', 'retrying', 40344771879, 0, NULL, '{"id":"01a2cd3211877018b42f216700dae52c","kind":"start","created_time":"2026-12-31T17:42:20.295151177Z","received_time":null,"data":{"$value":"to retrying"}}', 3, 4952338940860, 0, 'the post office is closed', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2', 1798738940859),
	(3, 'letter', 'parked', 40344771856, 0, NULL, '{"id":"01a2cd321189e207db639d03ebc0ee01","kind":"start","created_time":"2026-12-31T17:42:20.29705755Z","received_time":null,"data":{"$value":"to parked"}}', 3, 0, 1, 'no such street', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2', 1798738940860),
	(12, 'draft', 'draft/1', 779377544248, 4952338940852, 'workflow', '{"id":"fa0cadb77f9502494535bd261029e26a","kind":"timer:workflow","created_time":"2026-12-31T17:42:20.852351865Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(9, 'import', 'import/1', 73728578608, 0, NULL, '{"id":"01a2cd32119653be3f2dcd62c9a1058c","kind":"start","created_time":"2026-12-31T17:42:20.310298974Z","received_time":null,"data":{"$value":""}}', 0, 0, 0, 'running since 2026-12-31T17:42:20Z in process 20396 on vm,until=2026-12-31T17:44:21Z', 0, 0, 0, 9, 0, '', 0, '', 0),
	(4, 'letter', 'running', 40344771852, 0, NULL, '{"id":"01a2cd32118f5d54950c0d98c6c1411c","kind":"start","created_time":"2026-12-31T17:42:20.303140598Z","received_time":null,"data":{"$value":"to running"}}', 0, 0, 0, 'running since 2026-12-31T17:42:20Z in process 20396 on vm,until=2026-12-31T17:44:21Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(13, 'digest', 'digest/now', 1070056463638, 0, NULL, '{"id":"017905926bdd4bd59e905772383c9035","kind":"start","created_time":"2026-12-31T17:42:35.471977Z","received_time":null,"data":{"$value":"today"},"meta":{"quorate_transaction":"1798738406/933"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(14, 'digest', 'digest/later', 1070056463624, 4954412555468, NULL, '{"id":"33c212dd35354dda9e13373cd8ea576c","kind":"start","created_time":"2026-12-31T17:42:35.490532Z","received_time":null,"data":{"$value":"never"},"meta":{"quorate_transaction":"1798738406/933"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('failed', '.error', 'no tax number');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/fetch/0', 'v2.L3FUZIOVXWMLQMHKR7EJ3LUYUV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~', '', '', 0, 3, 0, 0),
	('~fleet/draft/10', 'v2.GIQANZIKSNCRULQGURTPPSGDY5/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/0', 'v2.HOENPVFWYH4JCA6HT4FNZBVYUU/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/1', 'v2.UVXUEG4JH6GYKZQMD6XGPKCPSK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/11', 'v2.2VFV3V2UWPQZAWEQY7Y46GJHUB/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/12', 'v2.Z5J3APZQ3NXA6IYJ2NE2I7NE4H/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/13', 'v2.LFQTNERFCFU4OEV2TLS7YMZYDQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/14', 'v2.JIFIDY754E2HTZRNSUXLABDBLN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/15', 'v2.VHDKDUJKGRX2FCVGPQWQQK6T74/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/16', 'v2.5IY6PT63NHUSC7RDHKFAQSRUXN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/17', 'v2.YUURHIP7DV3VKOLDKDCF5PWCEQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/18', 'v2.WXNIKGVWKGDBWZ7J4QJL4VYMMF/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/19', 'v2.4Y6OFWWPPRCL3RAYZZH7RJ5KET/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/2', 'v2.PBCP4JCLBGPHLTFCCMC2P3UTY6/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/20', 'v2.4XDIBZXZHRBXWDUIOLVIEQL7P6/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/21', 'v2.PESQLZCGMFL4AEIMD4VYSEG4OI/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/22', 'v2.SNFX3MDDDTBYH4GBXTON6U372D/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/23', 'v2.CWCDX5OIEEEIOG3GRWBIP3GAYU/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/24', 'v2.6U2E6EO5QQWNMJFZMFXJHEY7GH/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/25', 'v2.PMDUZMQ3ECQB77TKROZW2GT5TY/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/26', 'v2.J3W5FLTHAS7BVEFT2LC3GU3YYZ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/27', 'v2.X4KPFSS2SETUL5T5JX7N2SXDZR/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/28', 'v2.LETWNB5OPZPV3U3DI4Q2RXJHJA/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/29', 'v2.WKSFTSDDCY55ZSHOSN3GL3QCNE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/3', 'v2.LDANL6BSUSKAJNQTCUTZ4UGPOF/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/30', 'v2.EFW26S4T6NYZR6V2WNADNAU573/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/31', 'v2.BOEPD6AEQ3QVPA5JIXDX23W5R6/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/32', 'v2.KYGUZZFCHJAY6UTN2VON3YZFUY/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/33', 'v2.LGT6FHT3TOMY62DBGFG334RXRR/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/34', 'v2.DQHX7XS4MPYYHOD2IPXE2Z6MTQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/56', 'v2.AJUTHDV6S6ZWQ7Z3ID5QFCAY3T/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/57', 'v2.OPARKD7AFRJLACMZGFBV4CAI3A/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/58', 'v2.T22ZRDL7IC3D4P6ITWS6YBG4M5/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/59', 'v2.6ZSRVS6VRCMLK7OQ6U62XZMSVQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/6', 'v2.ZZMVDFVSOL25UCYDA4J4WJGFXW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/60', 'v2.ZNOL3XL4GGPEQSR75IYMRW5VTD/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/61', 'v2.7FIPZQDPZC6IEN3Y5XSAT6DJJR/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/62', 'v2.W3BIYZ3ANT7H46GDNFTL4G4VDQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/63', 'v2.GBTNJ4TRSZE6WPJIDSJ2CXEVDW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/7', 'v2.CCWW5JBPXNMZ3JR3UW73QYRCGF/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/8', 'v2.5TJ5FZTQXJ2MGQR4M7QFGNDDDY/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/9', 'v2.ST5AGHDN5P5QLTNF3WDLDPZ7F3/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/35', 'v2.BB47ZDU5F4TJ34LSXW5DNM5EVK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/36', 'v2.KQP7CJONZR33BEW65JQHXDGDUB/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/37', 'v2.MOT4WG6NJVGIMYOQXQIGQYINYN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/38', 'v2.PMNN6FKZEG547ZMTKNS2NV6VVE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/39', 'v2.RQON2MCMUI2NSENQ6ROBCSYUGP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/4', 'v2.GURPAPAV4IYU652URYRNIJLRIK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/40', 'v2.CUAODTTW4KZT2PLYQUC67PSB3I/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/41', 'v2.SUIGKVLOOLWMDAT4PKJP3QS2XY/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/42', 'v2.VNNNJPNMUJPUTWGUE2HRPHXG7X/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/43', 'v2.UJINV4IEYNTCWN5GMDUFJKVUSG/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/44', 'v2.QI5UT4L4EOCNCQLAEWQPIFFCSV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/45', 'v2.T2WWL5W4EERSYFBIRMIETW7VXU/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/46', 'v2.LWIS4DMFHVGCOYXUCHSVZ4KYBY/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/47', 'v2.AB45ZA6GUEASK3NMWNEHJ2UOH3/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/48', 'v2.NICCVPIFF2RB4GCYS42JMDD4B2/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/49', 'v2.YT4RTK6LRYN5G2E3CXPTWQ57JT/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/5', 'v2.OI6FODKKPKQJG76IDLEWW5DDQT/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/50', 'v2.LPXIVRVM7R5T4N4G4HEED7PUFO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/51', 'v2.OPVUCON6LV6DWWNNW3COOHYZJW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/52', 'v2.HLZRZR6Y7P3ZTTDNAZWEHSDDEQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/53', 'v2.GGN75F6OXJXP5UGOF3IGHIJ6KD/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/54', 'v2.UX7VK7HFPDHZCS2ECGMMPUZZKD/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/55', 'v2.BXXFGUGPPSFQYJMGYEBAXMIY7C/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/56', 'v2.K7MZVPT5BUQOJ5LROFWUV2FLXJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/57', 'v2.UWRVLUT64NCPM7BYT7CM524ZF4/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/58', 'v2.DC4ZZFPBAIIGGNN2UXYJMY4XJV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/59', 'v2.7IDHTNRBLGD66HDGELIX4SJAZC/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/6', 'v2.X47SPGGFA5D7GAD7N4XQ6OT55X/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/60', 'v2.CEU3T7OSL557DA7QSX6JF44N44/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/61', 'v2.34O52W7JXZDOGDBRMMEL3I4QTO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/62', 'v2.KXSOOUU4KEEGTZNRL227MXT7KM/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/63', 'v2.4OZWM6VKZQUPZJ535HX3OOHJPN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/7', 'v2.UAC4SLLJA2OSJYACS4OCUY3N56/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/8', 'v2.OYN4R3OP2RBO2S37Q6EJZFZ2NO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/9', 'v2.GMSDBYOZBDNUIEGOPCQ67UX57F/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/1', 'v2.EGR2TXXIF2YSI5CRKXYAOGQLQW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/10', 'v2.2H5U3RB47LESJBDNWE5TN4ZRGP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/11', 'v2.66ZLVKJGUGG3523ZKDYIOB5AGC/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/12', 'v2.CQLCT6VGNVI3NAV67LHXZPGJPT/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/13', 'v2.RSRNKETEYQRFDIVR5OM7DU3PLL/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/14', 'v2.RY7GVIWMRW4DUN7D75V5RHEBXI/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/15', 'v2.P6QR5Y55GLIJRYP4RYMGAVEE5E/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/16', 'v2.HYHQNSQJA7TNVNER5CHV3A64K6/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/17', 'v2.5M5QL7FMMLZYD5THMBWL52JVCX/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/18', 'v2.DUDHF5CD6YIDG5MWZGT6U73OOQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/19', 'v2.76OY7GCPL2F3JP4HIYGCG24ZCR/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/2', 'v2.ORTAYOAKA7SP4BNHKVDQHGYOYZ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/20', 'v2.4XS2OKBUKYTSQSUV25AVHIYJUF/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/21', 'v2.J5QOREIPHPOMX54D4U5SSE2ZH2/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/22', 'v2.KYJWYHDMIDE3BYU3XKGBSOXPF3/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/23', 'v2.QO5IFZ5PDKIZXAB7WL4GIMUXLO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/24', 'v2.DENK4RCHGR4547OJMJ4UM4AMDN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/25', 'v2.IVH5PSSHH27ZZWSVOXSFMB5Y2G/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/26', 'v2.AHNECTBYQZEELXLAN3ZVKYHOQA/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/27', 'v2.4DRQB22BVTNAAQ4ZDM6YAT6BDT/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/28', 'v2.D5TEE5KJ34XIORWV5XD5CCX2N6/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/29', 'v2.O32HXLLYA6NEJNDZDHEAJQ2CTA/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/fetch/3', 'v2.NN533Z2N27SGKIUYN45KCOCECO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/30', 'v2.6N6RVKVL3TRYHGBAAORQ7UQ27Z/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/31', 'v2.NBHYTCWASGERSB765QOMX7TDRW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/32', 'v2.UEZLTYOA3HK5ZQTVYLIYFOENTE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/33', 'v2.5XQTKWAWPNR5AMNZM7XDPR7APJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/34', 'v2.7TFS42EAVDHFI3ZE6ZTN3PLBPJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/35', 'v2.TPERPWWLKMNIV5R4OKNO2WG5OE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/36', 'v2.5BQQX3FIKCZVHQH7XE4HI6NQAT/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/37', 'v2.WQL66OYRH3AFXUCMMZISQJDFRX/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/38', 'v2.TWUT73G7YVAKFVOVFVFE32FURC/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/39', 'v2.HYMLK6SM6UHS5PD2CUODCVKYNV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/4', 'v2.XILTNK5DMOQ4MZIZZFP6NBHSGM/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/40', 'v2.YN7M2OGVH7T752DI6NJHP67644/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/41', 'v2.ZLX5BEPCEYWXOQ4JGKE33GAMK2/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/42', 'v2.ACYQITA3JA3EOWTCLXMXZUR3YX/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/43', 'v2.HDYATKGS3EBZLOOPSY2TACKPLK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/44', 'v2.JZISIYRV4IORCSJVLKVXDUVBFY/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/45', 'v2.2SXASXEPFMBHKNWHBQHN4DILC2/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/46', 'v2.ASOUB6JNDLY5ZQOVZ47DPGODXZ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/47', 'v2.4EMBW5U72MQLB6T3H2MCLDLIRQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/48', 'v2.IYCWEZRW7P5RXU3PPWLXUQWQSJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/49', 'v2.RL2GFADTDR3GMGWN7ORGE2DRGI/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/5', 'v2.YXP44AMZ5A5R3ZETL32GWBIXBB/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/50', 'v2.F3LUGSF6DETIIVU4BYQY66MWCU/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/51', 'v2.VC77UGAHMT3MT2L42ZTFB45W6A/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/52', 'v2.5EBEZ3C3QOCOMAED23GRPBNHGU/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/53', 'v2.HNJRCJQ53IBVRKMAIEO5M2SXV7/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/54', 'v2.YXF6X4DMWHLDQUKESXWWCY2AMT/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/55', 'v2.7VCU6KYRHVGXOXQHL6K3UNBZPE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/56', 'v2.O7MPLVXO6X3GKG52CPWUM2AFYP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/57', 'v2.26LVTWPIXOVSGCWZ74ZKNA5S5V/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/58', 'v2.647XPQQQY2HG7C5EFAQLDU2XHW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/59', 'v2.FV64ZJGUOZ6G74YIFXGCNRKDVZ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/6', 'v2.XWNXRZDFKU3BSN2GNMOX6Q3UXR/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/60', 'v2.OX5HSP2VPSXIDQL4GRQ6LG4QE4/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/61', 'v2.LWP3QG4R5IQYUH2HOLMLJAAOR4/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/62', 'v2.SUEVX7US7CC5HX3WW6QLA6BSPO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/63', 'v2.VXC3NIHT4YSYWSBRG6TAG75JXP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/7', 'v2.S3STTH5OHYZOLFDJBB5WNJU56B/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/8', 'v2.2NAUF6D5PIKRCZKQW6M4CZL365/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/9', 'v2.JWD75ZKCFGGVZXPDGOVPP3Z76K/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/0', 'v2.3W3P64JIH4SRVVDLSUN3CCBZLE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/1', 'v2.ADWBBUF3IBS7UG56IXH3NHHCIK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/10', 'v2.JDYS2WWDGFJVHCRDWDZQ4JJ64D/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/11', 'v2.JQ5K7UTJ3W52WIJL4IIR3LU6CW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/12', 'v2.VOXDJPH2K46KGMDU3YVMATYPAC/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/13', 'v2.7BYIMF6O5I47XGW6H5VCAFP4VR/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/14', 'v2.GJ7QJMUWHB3QIRYJGZNNCN7YG3/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/15', 'v2.EACQOCWCIBQKL6MCUYC62W37XL/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/16', 'v2.GRGOHSISBDKH7FKCRZKHZR2TNN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/17', 'v2.QQ7ONFRKX4TRMQY6P6MNT6OCFI/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/18', 'v2.YC4QJD6RTZE6QECOWFNNWHR4C6/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/19', 'v2.5NPNYDRE7QXBP4SG3RL45ZMIX2/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/2', 'v2.T7VFDUZC653EEYAC4UFILMW2Q3/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/20', 'v2.MJGMU7JJEWF55LMUYNNDAVMDVP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/21', 'v2.RL4RF7VWTCTMK6D4O5DY7CTUYN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/22', 'v2.CRCLRBN7P7RNSQA7MZCJ2J4RCC/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/23', 'v2.GS4IXDCD3ONGBDDOIZ7JX5CL7V/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/24', 'v2.E3YL5P3IEESJW7KH3HRH3TV53L/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/25', 'v2.OAWUGHEFQOOXINEZNA3TIOB5GI/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/26', 'v2.B3Z6X4PEZ5YWH6VR6GNVOF4DSE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/27', 'v2.TOOYTR52K3BOG3FB4FSKZK7DCD/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/28', 'v2.LMR5IVNO462ZPSKW6IYB5PCQJ7/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/29', 'v2.OMUYCVNVG4AQUKELTHAQABFFNA/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/3', 'v2.DEKL3YWLEM77YXNGBVQJ434JXO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/30', 'v2.GMF4KRWML2GLUBO7LFGINVYPMI/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/31', 'v2.3457MESGUVE2QEQNX4QV3ANEVV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/32', 'v2.LX3QE6JCDQHSVXQU7OE2FAUWN7/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/33', 'v2.LE6H7PVARDCFHUFP6JX5TWXRFB/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/34', 'v2.FZ3PMW6XXZHDM2MWUC42OUUGBX/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/35', 'v2.UYCC2U7IVVZKPUHSGJ3URJRPEP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/36', 'v2.YPTJ6ZYHCSUFXWCRWGXJA5RKBQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/37', 'v2.PWTHWH2QF36G7JDARSV7QJ6OXE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/38', 'v2.GYX4X5JLYUDELTFCUFIDHO5FEN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/39', 'v2.OXCDMGLBWUXVP37O7H4QBNVMC6/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/4', 'v2.AI77PD4UBCSWCWMVMP4G5PVMP6/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/40', 'v2.LFONY6KLPH7GX2RU7PR4UNC65S/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/41', 'v2.NHXYBEFTIB7XLMRDQKTSBS4JPP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/42', 'v2.P7ZLBVU6E6V3DGIDKLBJNK53FR/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/43', 'v2.RDNJISM2RIKNNTMADV26W4LB7N/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/44', 'v2.XY5RJXSPYRRLOT4QSKSIFEPFSK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/45', 'v2.MMSRLZCARQNESIX7MGNWR52YOE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/46', 'v2.YQTKDEXVO7JI27BJLAL6ONYRLD/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/47', 'v2.JGIT46EXWXPI7FNE3D5MTBCN3H/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/48', 'v2.5I67PP42DYCBC73ROMNPOCK43X/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/49', 'v2.CCAB7ON55GJXDFUVW6FHCPRFZG/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/5', 'v2.NSSCVG5ADDB7KGF55GUDA5RYCJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/50', 'v2.I5AJPAQZ6QE4W3ZXWUIGX5TTRC/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/51', 'v2.AUMFZCUWEUBKQTPLN5QW5IQB7P/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/52', 'v2.4UQ2TPVYB4RPHHDSIZSC3NB4ZV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/53', 'v2.JGH2VHVVYEME5G6FXKQXSILBZH/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/54', 'v2.2DRR4DB5VIIIHCXFD6YWZSRXLH/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/55', 'v2.FXZENZCL2ZKCQ4YRPRGHPEYP7I/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/56', 'v2.WUHRYZ7ZKDHL5MPAIXS44ITL3H/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/57', 'v2.HVUVSALNZJN32OXLN3HOZLLNWJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/58', 'v2.IN3GORZIG4LJKSMW4F2GRKCCJY/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/59', 'v2.SIER7TGBBFTAFRCO4MU2OU3WM3/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/6', 'v2.6GSMOUWFAMMHXEFGU33LFCYHWO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/60', 'v2.IYNVSL5WHL5TUC5LMX3S6SLDPA/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/61', 'v2.UDNV3T65HS44ZVPEPSZH2GS24A/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/import/62', 'v2.CKRGIWXUJDRLYSL6V3JCI6VI5P/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/63', 'v2.F5SG246UU4JTSICW4IQI5DSG7M/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/7', 'v2.IAFSALIG65NTWN5SYCCO73APMG/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/8', 'v2.WM3YSUVR4U274KFN2UZTL7BVDO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/9', 'v2.QFBR2XYRNI75WIL3PGNS6KLAR5/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/0', 'v2.K3TAM37R64UY5DMRUTTUCWAL3W/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/1', 'v2.PKIGYMOZFE7PNKOEIYAKIVKH3V/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/10', 'v2.TDQPJ5N2BV25KTNZSPQDF3UVRW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/11', 'v2.HTOYCMXWM2OXT7GQN4YZL6DEFN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/12', 'v2.FDTRWWRBNQFLT3LEC4BC4SNIRB/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/13', 'v2.NFS3PC4N25YUV674KHPAT4OHFQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/14', 'v2.T2FXNCNLPH27LPXPKKCVSXMJ2O/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/15', 'v2.IOMIOU7HBPT2QFNXWMMJ6O7IX7/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/16', 'v2.75KGPWD5NQAUQ7GNAELXTZXV7U/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/17', 'v2.4S4SVC2CN2ACPMVY33IXJVHP3I/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/18', 'v2.JPQJ4OUSZTK3EN36WPTUSYOYIO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/19', 'v2.L2RFYDKC6QQENNJ7UFWI2IUYIF/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/2', 'v2.YB4KNKM2UFIYIOEDJQEZ4A4ZXS/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/20', 'v2.E5T6XZWOL6WWWCI52AANM5QXHA/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/21', 'v2.UUACAQLWDAPHMCIL5J2W5T2LRC/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/22', 'v2.KDCFC3ZY4HW6LZERQQWY5FDXTG/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/23', 'v2.3KTVRUJSKSMFAJTPVEDGULUZXB/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/24', 'v2.XCGPKTFEU5LQ3YLPGV7UALIS6F/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/25', 'v2.3K2IFR2JKPVBRTJ6F66DFVLYSQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/26', 'v2.TBXXFLENB2GDLVL4FMI4WQLGUL/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/27', 'v2.3PF27VLJG5QGT2YSWNFCDD3TNP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/28', 'v2.QYNA7C74VEYIYIQVSTSMNAZHVA/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/29', 'v2.6EISJLU4OTBOXKADJCMCL7R3I7/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/3', 'v2.6H73QWS36S3LYAKYKGMH77HXY7/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/30', 'v2.SYHG6YVWK5Y6OEP7637QMDV4BN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/31', 'v2.LGOVB5ITQKT6T35JG3E2MMX4B5/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/32', 'v2.NIH7LGBFHF53H4GZOITPR3UT6G/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/33', 'v2.ZRPBBJ5KHZ7CUAHUSW3BXOEEDU/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/34', 'v2.HZCCSHSEETPCYEWBOSVPHMJX7B/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/35', 'v2.TCKSMUOGGLUN7LZWFSXDIZ4Z6B/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/36', 'v2.AZOIIVKIXW6FB2ZTUHR7WH5NSN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/37', 'v2.SOIPOF6P5XQIA2OYKPZGZZHOKB/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/38', 'v2.7DWJQSXAKDALW6HK7YK64TCDCL/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/39', 'v2.2G43NASZFYR32URPH6FFLD64DK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/4', 'v2.QGQHZQNICLJ5TZYZKGSIN4EYUW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/40', 'v2.6A2H6XSXMXTHJBZ6EAU4ECTUJW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/41', 'v2.GQ7O3ZZGAPTNLMHIKWP2FRLSHA/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/42', 'v2.NPJFT5ZDQSIRTB7ALXDEX4ZWNS/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/43', 'v2.OFCZF23HFT2ATZO5HK6VE2UY6B/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/44', 'v2.6LJA2V4HORNQIAXHALO3RMVSJN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/45', 'v2.GMD5YZTI7COU34PT3E7DJJMP2Z/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/46', 'v2.7FW5DQVZ4UCNGBNPZOI5QUWWHS/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/47', 'v2.VO32LIZD2OQQ6RCZLWMDNX65PP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/48', 'v2.WIFRS6NV5HMOGCQONJUAPXDML2/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/49', 'v2.OVKL6DRCWUQWXSON6OMAWDCMD3/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/5', 'v2.LSVXS4SUKMJ6TVFL3ZJXRXMW3P/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/50', 'v2.Z7DFX3S5IVKPRARXK7R3CWGFXD/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/51', 'v2.WGIVSQERKZX7CDJRPPYH3HH6K2/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/52', 'v2.CSYT3DLT7CUCQZSXKJFOV52LUJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/53', 'v2.QZ7RR4ZW6NULOMXK3BAT6OTM75/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/54', 'v2.TL6HVC53XQ665WF7CBG6XP4J7E/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/55', 'v2.UESE36BGU4SAWGFE6GOKTK3BJV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/56', 'v2.M6LQSLBUIOWQN762ZEVOIOYJWU/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/57', 'v2.AN3WCHMVW4XIDULMRLJNL454LG/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/58', 'v2.2MBZ6DPYHWV7G52O522TBD5IWW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/59', 'v2.3EYE4O3ZW5XJ6TWBCNRUF6SLIR/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/6', 'v2.H2RUY32TK3XOLE2VG3F5DGZJQH/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/60', 'v2.OGOLCVGXE7XF2BMJ6LGUB6CEYI/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/61', 'v2.3VPFVLO2SWOM6GIM5GDJBYWVKJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/62', 'v2.KDFAB6ZH37KGOJVMFGGL3HFRDI/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/63', 'v2.YFP5D3MCTJFF535VY7PV3UFS3B/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/7', 'v2.7ILSO63WPZXTHQTGWVCB6AFX4F/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/8', 'v2.FBYDLSV7XSAG4PRQMSSZUIE7KE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/9', 'v2.JDX52SPTP7R5NZZAHCCN34HIOG/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/0', 'v2.RPK7PKEZ7A5KHJY3EAFFKRHBUE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/1', 'v2.FRJZFOVYZCG2SSRFRQM3HC3LKJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/10', 'v2.CCFLWIPKB5V3YUX3GREG2IE6ET/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/11', 'v2.K5AP636J6J2G2UMZ2YWD36YHCQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/12', 'v2.JABQPWWYDWP5HGQKU3EKPMKR4S/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/13', 'v2.YYU26AUZIGLOHRRWTGYVKFEINM/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/14', 'v2.NGVJBSB27BRI64IQBRSOX7LYTT/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/15', 'v2.IPYHF64COXPG4PONVEZJBMTGBW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/16', 'v2.EGGM3RULLLAGKBUI6QD4D75WKF/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/17', 'v2.ECZUU3EDNJSDVTPLGS2BCYVSNK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/18', 'v2.2GAY2GUKJ26AHESRBBW4EHGRJV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/19', 'v2.TPZVIZY2YPHK4QPFYSNK5F24LV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/2', 'v2.PDG7JQ2CXD6I74IDWG2LSX3W5N/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/20', 'v2.V2PDZASGKM2HEYD4GYFTMKDVSZ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/21', 'v2.GFZXWRLM66QSL3FFHPPU3QFDIW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/22', 'v2.UNWU764QZ543XAPIM56ZYYWZJO/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/23', 'v2.MZOF43RFPXP7G752VLUWIYBW7I/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/24', 'v2.6MI3C4WL2SGU33SG3GJCM3QD35/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/25', 'v2.6DJML5PNNRM5WL6CBBYHPFBJUT/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/26', 'v2.GWTVZFQMCRCPHSHTY7B6IX3JRJ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/27', 'v2.6FXHSKHVH5EXJTC42SFKW4LFLB/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/28', 'v2.YZV2N65U4QONLF3CIM33YASVSN/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/29', 'v2.YJLM2UU43VTMERPYYKQCTJGSP3/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/3', 'v2.AAKBJ3AM4DD5KJ5F34OAZRSYK4/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/30', 'v2.BHRA5T6NCISBXIHCJZZD3JQZRZ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/31', 'v2.6OTMP6VVVDMWQCSKUB2JR446BV/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/32', 'v2.7633KBHZW5NWXKX2OQZMZPVTSZ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/33', 'v2.JVVF54C5DRYCWNJZDV3MBJD4ZL/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/34', 'v2.LROPBRXD3USOFYYJ3HCIOMIURE/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/35', 'v2.QQ5HIY4NFWCLEE5LCJ4FQ4OYFK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/36', 'v2.OISQ2E6VJK4ACTJKFOWAGVOTJ7/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/letter/37', 'v2.6HQM7DDJOWTRCI6DUEHQCHDUTT/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/38', 'v2.TH7US6URR5J33BB7L7XMVJBRZX/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/39', 'v2.SW7NBCRHBRGALZVUYREHIZBH7Q/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/4', 'v2.XQ2S5CWV6AUPKCFQXJSRYTYC3N/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/40', 'v2.NGUFPSOOYRAUR24IMUTCI4WQUR/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/41', 'v2.2P6BQUFEWHRSBTLUZXRMDNKAGZ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/42', 'v2.3T4E26T73JFPFS2IUH5JQN3MLC/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/43', 'v2.PFH5KVVM7QVBAISFHG227VMMLX/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/44', 'v2.N54KRPWPEH7BIWJWTTH2PI5PL4/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/45', 'v2.7RHGA2Q5QH3A3PL5QB46BEBKT6/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/46', 'v2.JSXQF6NUBPK3F4BFQKV7H3CMVK/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/47', 'v2.UPGUWXZ55LPKM6JHI24X6HKXJA/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/48', 'v2.2KFVZMDY677A2323BMR4KF73SG/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/49', 'v2.7D6CP7JZBRE5IZ72S3O2ZIBJGP/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/5', 'v2.LHKZBUPP2NTMEHIYGWE5OEHRTQ/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/50', 'v2.5TGOQU2XQNKYWOBIEYOJUQ6753/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/51', 'v2.A2JS2RXG5URWLPOAGPR62IKUQ4/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/52', 'v2.55SZWC36IINENGWJXYJCXLDT6J/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/53', 'v2.7EDNMQGU64ZVB4SC42I5FZQMPY/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/54', 'v2.U7DCAB35WAGPVARF7DCBAUHBOW/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/55', 'v2.B43MWWFR4AQMCC64IYXC6BU3PI/v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('coordination', 3);


INSERT INTO fixture_schema.quorate_permits VALUES
	('quorate/limit-settings', 'partner running', '', '', '{"running":2}', 9223372036854775807),
	('quorate/limit-uses', 'partner', 'fetch', '', '{"running":1,"grouped":true}', 1799343740406419),
	('quorate/limit-settings', 'partner running', 'acme', '', '{"running":3}', 9223372036854775807);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.25RDAXLMGDKAEVIWBAFIWBT3O3+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 4, 15000000, 1798738970409656, 0),
	('~fleet/draft', 'r', 'v2.I74XGV4JT33EUT5DP6TF7YXMOR+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 4, 15000000, 1798738970409656, 0),
	('~fleet/fetch', 'r', 'v2.J67YF3TA2LXTD5BQB7G6WH2PDJ+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 4, 15000000, 1798738970409656, 0),
	('~fleet/import', 'r', 'v2.4GOKDAHRG2P2XHU2ZB45H5NKOJ+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 4, 15000000, 1798738970409656, 0),
	('~fleet/invoice', 'r', 'v2.MNXS3DT6ZYNYZTE4B5NIPBN5UG+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 4, 15000000, 1798738970409656, 0),
	('~fleet/letter', 'r', 'v2.KNXOIWSPGWBXPJYGBISXNPJD3Q+a-7-8-11t0dbygweawe~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 4, 15000000, 1798738970409656, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/fetch', '', '', 1, 0, 0, 0, 0),
	('~fleet/draft', '', '', 1, 0, 0, 0, 0),
	('~fleet/import', '', '', 1, 0, 0, 0, 0),
	('~fleet/invoice', '', '', 1, 0, 0, 0, 0),
	('~fleet/letter', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2cd32117efc14c6ae07798c62cacffdb7', '875'),
	('01a2cd32117efc14c6aecaa7b39116078efb', '876'),
	('01a2cd32117efc14c6ae7ea835116bfb7671', '877'),
	('01a2cd32117efc14c6ae7505759bd7d53ae5', '878'),
	('01a2cd32117efc14c6aedece8b729b985f17', '879'),
	('01a2cd32117efc14c6aec7c9d5ce2895ae72', '880'),
	('01a2cd32117efc14c6ae00a4e7cf2fe9c524', '881'),
	('01a2cd32117efc14c6ae89ef1b737e1faf76', '882'),
	('01a2cd32117efc14c6ae735ca783cf0f892f', '883'),
	('01a2cd32117efc14c6aec597804004d99ddd', '884'),
	('~00016654/c019856ecff55932428dcdaee4026118', '933'),
	('~00016655/c019856ecff55932428dcdaee4026118', '933'),
	('~00016655/@5c4720af930ce6dc2edd6f0e/c019856ecff55932428dcdaee4026118', '933');


INSERT INTO fixture_schema.quorate_streams VALUES
	('draft/1', 0, 1, 10, '9cfa6691bb57a90c', NULL, '{"key":"3c63a45b02d183754c17512c928ab73f/first","attempt":"8046e31ef79d5f31","at":"2026-12-31T17:42:20.720618849Z","data":1}'),
	('draft/1', 1, 2, 10, '9364f3f804a7f3af', NULL, '{"key":"3c63a45b02d183754c17512c928ab73f/first","attempt":"20204f1654206a0e","at":"2026-12-31T17:42:20.779577576Z","data":null,"void":true}'),
	('draft/1', 2, 3, 10, 'c61cd22413583b49', NULL, '{"key":"3c63a45b02d183754c17512c928ab73f/fallback","attempt":"e5caa726f7fa3e38","at":"2026-12-31T17:42:20.834514783Z","data":2}');


INSERT INTO fixture_schema.trace VALUES
	('quorate/fleet', 0, '{"at":"2026-12-31T17:42:20.389087988Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, running=2","changed":1}', 'e56130f49716e4070ac3912ee43284c2'),
	('quorate/fleet', 1, '{"at":"2026-12-31T17:42:20.440631686Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, group \"acme\", running=3","changed":1}', '9b340a083ef309f6b6f8f193bd670886');


SELECT pg_catalog.setval('fixture_schema.outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('fixture_schema.quorate_inbox_seq_seq', 14, true);


SELECT pg_catalog.setval('fixture_schema.quorate_received_n_seq', 1, false);


SELECT pg_catalog.setval('fixture_schema.quorate_send_calls', 2, true);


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
