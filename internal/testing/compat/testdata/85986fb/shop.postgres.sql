-- Written at 2026-12-31T17:43:16Z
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
	('quorate/fleet', 'quorate/fleet', 2, '01a2cd32d590ce3106247052f89b3bbb', '01a2cd32d58ddaf6635d753c0f363fe2', 1798738990477676, 1798738990477676, 'PENDING', 2, '', '1180', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('parcel/11', 'parcel', 1, '01a2cd32d726d4fdc609ba7117591826', '', 1798738990886753, 1798738990886753, 'DONE+', 1, '["done","","erased"]', '1196', '{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"5c4f335ac1834652495400cc223c6e07","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738990836,"began":1798738990886,"took":50,"by":"vm:20396","input":{"$value":11}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738990.8864598,"finished_at":1798738990.8866453}'),
	('parcel/2', 'parcel', 1, '01a2cd32d727cd62cc4090587e9ff336', '', 1798738990887495, 1798738990887495, 'DONE+', 1, '["done","","erased"]', '1197', '{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"b8460c5b2908912da2ac4ccd91e71e24","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738990836,"began":1798738990887,"took":16,"by":"vm:20396","input":{"$value":2}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738990.8873682,"finished_at":1798738990.8874452}'),
	('parcel/3', 'parcel', 1, '01a2cd32d7274057148b6800d8f991e9', '', 1798738990887656, 1798738990887656, 'DONE+', 1, '["done","","erased"]', '1197', '{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"4d1d1965a9a1bc2a31cd33c4411a4ee5","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738990836,"began":1798738990887,"took":37,"by":"vm:20396","input":{"$value":3}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738990.887519,"finished_at":1798738990.8876092}'),
	('parcel/4', 'parcel', 1, '01a2cd32d727cc17b166765d9c024c41', '', 1798738990887792, 1798738990887792, 'DONE+', 1, '["done","","erased"]', '1197', '{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"4932f3df323539262529422503cfba45","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738990836,"began":1798738990887,"took":18,"by":"vm:20396","input":{"$value":4}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738990.8876774,"finished_at":1798738990.887749}'),
	('parcel/5', 'parcel', 1, '01a2cd32d727f4ae3c00330cd4fdad26', '', 1798738990887925, 1798738990887925, 'DONE+', 1, '["done","","erased"]', '1197', '{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"1be12021c764cd58c70f53c064485632","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738990836,"began":1798738990887,"took":13,"by":"vm:20396","input":{"$value":5}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738990.8878152,"finished_at":1798738990.8878813}'),
	('counter/1', 'counter', 3, '01a2cd32d996bd16af4f065144bbbfd2', '01a2cd32d99427772f7f8ec5c6d6706b', 1798738991506235, 1798738991506235, 'RUNNING', 3, '', '1225', '{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738991.5061202}'),
	('parcel/6', 'parcel', 1, '01a2cd32d7280771e81355cb3103904c', '', 1798738990888070, 1798738990888070, 'DONE+', 1, '["done","","erased"]', '1197', '{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"d958ed0f810fd43b5f60ad6c9255af84","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738990836,"began":1798738990887,"took":11,"by":"vm:20396","input":{"$value":6}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738990.8879433,"finished_at":1798738990.888004}'),
	('parcel/7', 'parcel', 1, '01a2cd32d728a877ddd773948609ab2d', '', 1798738990888194, 1798738990888194, 'DONE+', 1, '["done","","erased"]', '1197', '{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"34b07d8bad906a4258f246c28cccceba","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738990836,"began":1798738990888,"took":12,"by":"vm:20396","input":{"$value":7}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738990.8880925,"finished_at":1798738990.8881521}'),
	('parcel/8', 'parcel', 1, '01a2cd32d7285f51ef798f6c6f82a0ad', '', 1798738990888322, 1798738990888322, 'DONE+', 1, '["done","","erased"]', '1197', '{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"1d259ebfd7746bbfd76c70d8d6866db5","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738990836,"began":1798738990888,"took":11,"by":"vm:20396","input":{"$value":8}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738990.8882163,"finished_at":1798738990.8882766}'),
	('parcel/9', 'parcel', 1, '01a2cd32d7280be9d73f6fd72f1b6f4c', '', 1798738990888442, 1798738990888442, 'DONE+', 1, '["done","","erased"]', '1197', '{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"0b85a404b819074ab0a72ff98f7fa75e","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738990836,"began":1798738990888,"took":15,"by":"vm:20396","input":{"$value":9}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738990.8883433,"finished_at":1798738990.8884022}'),
	('report/done', 'report', 1, '01a2cd32d96d955635afbfb31b9bfaad', '', 1798738991469055, 1798738991469055, 'DONE', 1, '["done","",""]', '1217', '{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738991450,"began":1798738991456,"took":12084,"by":"vm:20396","input":{"$value":2}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738991.4567707,"finished_at":1798738991.468896}'),
	('calling', 'order', 1, '01a2cd32d9a10c0a99227778d7da7505', '', 1798738991521417, 1798738991521417, 'RUNNING', 1, '["","/charge;is=awaiting;since=1798738991;v=1",""]', '1228', '{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798738991;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32d99772c79ed1ec1cbaeea976","entries":2,"wake":1798739051521157,"build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738991520970,"ended":1798738991520972,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798738991521157,"child":"charge/1","definition":"charge","event":"8540e9f786b5a7a6fc62d10d59135d89","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738991.5198011}'),
	('shared', 'order', 1, '01a2cd32d9d836d7dcb597113504b169', '', 1798738991576768, 1798738991576768, 'RUNNING', 1, '["","/go%20on;is=receiving;since=1798738991;v=1",""]', '1237', '{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738991;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32d9c46fd41f61f211f219b4e6","entries":5,"wake":4952338991570956,"mail":"none","build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738991570517,"ended":1798738991570519,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798738991570657,"ended":1798738991570765,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798738991570795,"ended":1798738991570842,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798738991570874,"ended":1798738991570927,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798738991570955,"due":4952338991570956}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738991.5704093}'),
	('answered', 'order', 2, '01a2cd32d9fe1cab572a3ff7180abb0c', '01a2cd32d9b79159e94432ddb8e32a95', 1798738991543838, 1798738991543838, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798738991;v=2",""]', '1240', '{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738991;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32d9afca820ed4f6585cb227ef","entries":3,"wake":4952338991609265,"mail":"none","build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738991543591,"ended":1798738991543593,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798738991543690,"ended":1798738991609205,"due":4952338991543693,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b84c419c958c0c2bb","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798738991609263,"due":4952338991609265}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738991.5434709}'),
	('asking', 'order', 1, '01a2cd32d9aef5cedafbe27263a2a140', '', 1798738991534606, 1798738991534606, 'RUNNING', 1, '["","/amend;is=receiving;since=1798738991;v=1",""]', '1230', '{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798738991;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32d99f5a35b50185391be888c9","entries":2,"wake":4952338991534417,"build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738991534306,"ended":1798738991534308,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798738991534415,"due":4952338991534417}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738991.534209}'),
	('busy', 'order', 1, '01a2cd32d9c7ca71b9fe3824747e4aed', '', 1798738991559171, 1798738991559171, 'RUNNING', 1, '["","/pack;is=running;since=1798738991;v=1",""]', '1235', '{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798738991;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32d9b6808fd4b29e0fa78ad1b8","entries":2,"build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738991558966,"ended":1798738991558969,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798738991559080}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738991.5588787}'),
	('continued', 'order', 2, '01a2cd32d9ea915b32f92b14f2f7794e', '01a2cd32d9c89b1d30e7ed997accc6d9', 1798738991560775, 1798738991560775, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798738991;v=2",""]', '1239', '{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738991;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"c30708eec1bf8b88b45d344a171b45cd","entries":2,"wake":4952338991576397,"mail":"none","build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738991560679,"ended":1798738991560680,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798738991576393,"due":4952338991576397}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738991.560496}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/parcel', 'keep 0 through 0 history 0 unrecorded false', 4952338990656515, 4952338990656515, 0, 0, 1798738990656515),
	('~retention', 'job/charge', 'keep 0 through 0 history 0 unrecorded false', 4952338990662590, 4952338990662590, 0, 0, 1798738990662590),
	('~retention', 'job/report', 'keep 0 through 0 history 0 unrecorded false', 4952338990671529, 4952338990671529, 0, 0, 1798738990671529),
	('~retention', 'job/ping', 'keep 0 through 0 history 0 unrecorded true', 4952338990814012, 4952338990814012, 0, 0, 1798738990814012);


INSERT INTO fixture_schema.quorate_erasing VALUES
	('id erased', 'parcel/0', 1),
	('id erased', 'parcel/1', 1),
	('id erased', 'parcel/10', 1),
	('id erased', 'parcel/11', 1),
	('id erased', 'parcel/2', 1),
	('id erased', 'parcel/3', 1),
	('id erased', 'parcel/4', 1),
	('id erased', 'parcel/5', 1),
	('id erased', 'parcel/6', 1),
	('id erased', 'parcel/7', 1),
	('id erased', 'parcel/8', 1),
	('id erased', 'parcel/9', 1);


INSERT INTO fixture_schema.quorate_inbox VALUES
	(33, 'order', 'calling', 494660523831, 1798739051522, 'workflow', '{"id":"99f75f02cacb6812caad3a3efe7f82fc","kind":"timer:workflow","created_time":"2026-12-31T17:43:11.521283164Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(35, 'order', 'asking', 494660523790, 4952338991535, 'workflow', '{"id":"9fd07b452f9014319b4afc2be1d7e5a6","kind":"timer:workflow","created_time":"2026-12-31T17:43:11.534474928Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(41, 'order', 'shared', 494660523796, 4952338991571, 'workflow', '{"id":"202998cc6449df1d388221662ee59756","kind":"timer:workflow","created_time":"2026-12-31T17:43:11.576652351Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(44, 'order', 'answered', 494660523806, 4952338991610, 'workflow', '{"id":"9cff0e3a80903b1e5a792d7fd189dc53","kind":"timer:workflow","created_time":"2026-12-31T17:43:11.614503111Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(32, 'charge', 'charge/1', 828025041169, 0, NULL, '{"id":"8540e9f786b5a7a6fc62d10d59135d89","kind":"start","created_time":"2026-12-31T17:43:11.521221384Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}', 0, 0, 0, 'running since 2026-12-31T17:43:11Z in process 20396 on vm,until=2026-12-31T17:45:12Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(46, 'reindex', 'index', 315329055787, 1798738996619, NULL, '{"id":"01a2cd32ed8bbff08801ae2225438b0d","kind":"start","created_time":"2026-12-31T17:43:16.619764113Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(47, 'reindex', 'index', 315329055787, 1798738996621, NULL, '{"id":"01a2cd32ed8d1bb425dcbd04ec2d0e62","kind":"start","created_time":"2026-12-31T17:43:16.621361404Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(48, 'reindex', 'index', 315329055787, 1798738996622, NULL, '{"id":"01a2cd32ed8e6dbf5c71697dc99f7d00","kind":"start","created_time":"2026-12-31T17:43:16.622866282Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(43, 'order', 'continued', 494660523808, 4952338991577, 'workflow', '{"id":"e6ff7bf7121e03d87a1b8eaa3d829c23","kind":"timer:workflow","created_time":"2026-12-31T17:43:11.590866575Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(45, 'order', 'busy', 494660523776, 0, NULL, '{"id":"0e3e063d3478937f00fba450353e3f8ae54b5a8125b283f4","kind":"amend","created_time":"2026-12-31T17:43:11.618537772Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(27, 'report', 'report/open', 110514989836, 0, NULL, '{"id":"01a2cd32d9762f08a241df95907b19c5","kind":"start","created_time":"2026-12-31T17:43:11.478442726Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-31T17:43:11Z in process 20396 on vm,until=2026-12-31T17:45:12Z', 0, 0, 0, 27, 0, '', 0, '', 0),
	(28, 'ping', 'ping/1', 96065325337, 0, NULL, '{"id":"01a2cd32d97d942ca56154dc837f9741","kind":"start","created_time":"2026-12-31T17:43:11.485251736Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-31T17:43:11Z in process 20396 on vm,until=2026-12-31T17:45:12Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(36, 'order', 'busy', 494660523776, 0, NULL, '{"id":"01a2cd32d9b6808fd4b29e0fa78ad1b8","kind":"start","created_time":"2026-12-31T17:43:11.542328356Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-31T17:43:11Z in process 20396 on vm,until=2026-12-31T17:45:12Z', 0, 0, 0, 0, 0, '', 0, '', 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('parcel/11', '.parent', 'erased'),
	('parcel/2', '.parent', 'erased'),
	('parcel/3', '.parent', 'erased'),
	('parcel/4', '.parent', 'erased'),
	('parcel/5', '.parent', 'erased'),
	('parcel/6', '.parent', 'erased'),
	('parcel/7', '.parent', 'erased'),
	('parcel/8', '.parent', 'erased'),
	('parcel/9', '.parent', 'erased');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 1, 0, 0),
	('~fleet/report/49', 'v2.KKGNUIZFUIHTRYPFTIZSQMZHS6/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/5', 'v2.TYNSPFEBY6ENBECJU5CGVZKMSR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/50', 'v2.2RK6QBHTRLG6WRAUB2Z7C2NWP3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/51', 'v2.K57UNO2QJ6SRULXYJGIAR4EIAM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/52', 'v2.GOIJVHSMFWFEHUFT3HHMKUZG2U/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/53', 'v2.YLUHA3GIZIBHPLE3QQTHDBF5KR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/54', 'v2.NIEGVUQNB3FECGZQYACDPIM7RF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/55', 'v2.OF6DMTEWVPKME5AC62I6CGRO4H/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/57', 'v2.XNXZ7CHRY6ORBF4WD2NY5Y76HR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/58', 'v2.3WLLIZTKTZHN5YJVTWS2P4ZGXA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/59', 'v2.6NFTWK3H5R72VHQMIGHLCTJ5SP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/6', 'v2.RXNFVLYIUMUIYVM5G5TBH37JCK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/60', 'v2.RPU7DSX6UUSASLKUIB2JCCDBZL/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/61', 'v2.XIU6YKVS6WPBEDJS3R5MBQOUFI/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/62', 'v2.O5QJFYCFRAWVMFOGS3HJRUTOS7/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/63', 'v2.T6Z77IB4IH6W5RFR4LATOQZ3HO/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/7', 'v2.N4HEYUOSIVG54OYK2LCXD2UJ7R/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/8', 'v2.HH7OFCA4HF7GNI7CTNEDLFTBSN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/51', 'v2.TNG3MDDILVSR54FMTCYMRRJZSS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/52', 'v2.UD7L6O3DGUGATJP3JATZRBRWUS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/53', 'v2.NWYFGYLBFBKZF4L2TLNBVEZ24P/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/54', 'v2.7RD32J5V5J6JC52LJKLHUOEHV3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/55', 'v2.MUVVKLW6EPJVY5HI26L6Z5HJQL/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/56', 'v2.XUOZMCV4HFYZDYLTB2S2XTJC45/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/57', 'v2.O2IQKMOJZJUWGE3WHXGEQQPQVM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/59', 'v2.RNXKKJF3QKKRBDHB5QU4PPTKXZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/6', 'v2.ZA6FXMM2T2BRBOAEFDCL7R74GY/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/60', 'v2.OFS7KDIQR6UO3QHNKLIZQBJ5EM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/61', 'v2.DBLBFJB73MHPWLNJHXGGH6ITR2/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/62', 'v2.E3G7KKKRCOWSZNONP3R5RF6FTW/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/63', 'v2.E5FGFDFLVMEBB6VTRTZPK7QYLS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/7', 'v2.DR6KLOL44YCOQEY2WRDTRNPNRU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/8', 'v2.GHAD3BU75OB222EHXIO6WXQECS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/9', 'v2.BCDJ7DI3XCFTJKCIUG5UDNIUAW/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/0', 'v2.QLH5BWAVXGR5KOGA2DBOE7XD77/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/1', 'v2.GSBN2DRZG5S7YKSFGNH3KFGGSZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/10', 'v2.TTV7PQAUNBHI5CDOGS4STUZC4S/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/11', 'v2.PZMCIC7YCD2XKRXZWA5IHMAUQJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/12', 'v2.SESYTHQ3MXXSHMV2LZRT6KE2YK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/13', 'v2.2U4CDW5SEPHONSSBIWWIQAOCSS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/14', 'v2.GDL4WJEY2SWVBUFJGA2ALVL6Z4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/15', 'v2.3GXRY2IU4QPF3UYSSOCXU7DTKV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/16', 'v2.Z5MUZIZP2ECQLKTUHFHZOGN4PR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/17', 'v2.YRMA24YKV3MMWMOSU3IIBBBNLN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/18', 'v2.55MSADFSPZXWUDTQCT2XC7SA3J/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/19', 'v2.AYFK2UDM3UDYMOAWH62KJDX76O/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/2', 'v2.F6UWTP32GP3GV2JEIMFXLALGEX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/20', 'v2.6623EZGMOYAHVAHIWF2LXA2SVQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/21', 'v2.KGL5IT4332NS7LW5U3FAYCBDVV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/22', 'v2.5G2HUAOSYOZENLYOUFCGRKJ6CF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/23', 'v2.L6V2LTH7TGA2UCX5GTPD5MXJU5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/24', 'v2.TYZQ7SEI5FLOX5FVHSBD43RBFY/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/25', 'v2.VX75H7KK62TFR67QD2TRDD6XPC/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/26', 'v2.N4F66TZJ63S5WE2SOBB33RCC4W/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/27', 'v2.KOUFEKADNBJZIYI4OVVLWF6Y24/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/28', 'v2.G5GZ4G5YJYUA4J3AUOIYXVY3BT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/29', 'v2.ADMZD35BU5CHEJMOLQ2MVFX7PJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/3', 'v2.E5AZCS5AQRCM2WCLYEHKVARLQ5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/30', 'v2.XYSW3OMAJNI4AVZSMP34E26HFU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/31', 'v2.KXAKT4PWF7RK6FGCWMGVRP7EBI/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/32', 'v2.LAOYNYVFEZJPDKDFCPRPX47ZG3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/33', 'v2.4OVM5W7YH3UQ42QQE5P4PNPQ6C/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/34', 'v2.4TTH5TCPOO5JP4EXVNH2SCLUVL/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/35', 'v2.33DP6LNRDOQNPJHIYJSP6JVDOU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/36', 'v2.NASKO56ROQIC4QGY2YJVIERYSK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/37', 'v2.JZWTQDSNWTKEO5UAMUWWQV4HQR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/38', 'v2.4U3LKMLAYS3DJSKO6ZTPYCRGE5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/39', 'v2.QKC2JCXDNBX7N7YOLR6KMUFOJJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/4', 'v2.QSX6SD5OMT7ZGDBYXW52QRVI5M/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/40', 'v2.GKPXVN3JT53F4SZWIAQUC4RIRX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/41', 'v2.PCJLP24NRBL63EII5EC33RBAMK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/42', 'v2.F6MDDBKVVPHDMN4IOQVH3VO6BQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/43', 'v2.MNPNMKJKM6ARYTX5PHMGKSFEZ6/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/44', 'v2.W6RJLITWFZEITCCS7VLMTA3Q2G/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/45', 'v2.LPKGJHHNSY5NMF6FFKG5Q73NAH/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/46', 'v2.I6VKY27YISGR3GX42SCB7F6AVA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/47', 'v2.D44JCZTNAVHHUXQ4OMUHVQ3GXC/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/48', 'v2.EWOUFIGRBCBWAWKS2WGS4U7DTK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/49', 'v2.QYMQOSJF4TQPRHSIZJQUDP7WTX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/5', 'v2.6DBY7GJA5E2WEGEOZO3U2GLWFY/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/50', 'v2.M6N7FLM34GMNA7UNWHBD2LP4NK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/51', 'v2.YRRZQNAUB5OQBVG4A5C64DSLYS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/52', 'v2.PB63P4ACLNTIQ2VDLDQ4CWVMC5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/53', 'v2.3AMKJ234VFUAHXBLNYUQOESIXY/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/54', 'v2.WTNKKB423NUR43BX7JWUHFTPWX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/55', 'v2.IFPRIGBJIOYXPLYGATIKPT4F7E/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/56', 'v2.RALQBM4GGY42REBC3LBPLVXNPG/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/57', 'v2.IJ6QVKBJ3PFBCG6NKG2TLOH4NV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/58', 'v2.OE35BZCOGQFAZAG4DZ7QFBKYXW/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/59', 'v2.4YMCQWA2EOOE6TOS6RJDN7HORZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/6', 'v2.4FLGLCAJCTW4GIN6CS2L2CW2JG/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/60', 'v2.AYTI2JHQ4OKGSMAC2EWMT3QHR4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/61', 'v2.JW2QEZNSU4SV3RPR6LEPGMMHVW/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/62', 'v2.LK7V6JRRN5XMH4WEFGSHLXEARP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/63', 'v2.SBMUTPNMATZYVKKQ2J3NUCEBWZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/7', 'v2.D3CHYL6BOVTEK2P6FIAZUY7MGS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/8', 'v2.WC7JOKZ27E6DAYJ7DFKNBMZ4V4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/9', 'v2.F2WXAGDSZ6YSW3PGOTKML7DR4U/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/0', 'v2.CHNKQACLBTCDWYIW4N3CXEIFRB/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/counter/1', 'v2.Y6CJV2Q4625D3VG5TY5PZIXNW2/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/10', 'v2.VZWSUOZCMTXVD34GAYK55MAFEA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/11', 'v2.KFR7VFDGQHUVDAZ4HMGUE5QZZE/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/12', 'v2.D5DCCYSTJDDJOZPCD3A44AWE63/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/13', 'v2.DVD3AUV3KSTJ34YNT6EWFASUPH/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/14', 'v2.5OBDV726DWWKTJFPV4G4FHA2PM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/15', 'v2.YYSGWPDTU4XQ3BWZRHAGXPPE7V/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/16', 'v2.WAFOMP6XIG6FF6Z6GQZ6HBI3BT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/17', 'v2.276HJ6HEHS7D5NWY22ROSWYRPN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/18', 'v2.R4EEOXXMT6FT22HKTQROJYCL7O/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/19', 'v2.HOGIOLGDVYTCM2TFKLAPQHSR6G/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/2', 'v2.UBBA24DWVUQYGD5BE3WXEOZQDG/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/20', 'v2.UK57DSATYAFIR2DBCGFL5S5CYW/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/21', 'v2.44B5QG637WLQUXBPLFXJ53A4XP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/22', 'v2.DYODZ3RYDDTJ73NKE3WOSQE6FX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/23', 'v2.VRQJJH54VD3REW2LNEVZIXJYI3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/24', 'v2.L4EEGRONWQ77CMAIB2GLQVNCGJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/25', 'v2.MQ5CUAUG4INFLOVNKHG5CLENQW/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/26', 'v2.PKS6UWQI5IN5HFNXW3IPZ2NJSZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/27', 'v2.JSQHRFQMEYKF6HMA4LY77LMLHS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/28', 'v2.EWA7C4HJ4WHKYFJV2ELTTPSUYD/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/29', 'v2.PAWAG7M7G7YIBBP25DMODYUF6J/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/3', 'v2.JALZ6HHB66BW4A3YWXRFYG4EHR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/30', 'v2.2ZSX7Y7GND5AEXNC7RZXZCJ2DY/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/31', 'v2.6QYCAN23TIYIQ6SVGLSUNEQIYS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/32', 'v2.OZZ3SG5DDZGG7K5JJGWVMU3MM4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/33', 'v2.4TYCM6Z46ZCEFJGNMNLNYCUFYF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/34', 'v2.UYSNMOV3NXK354M25P2O75JMQ3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/35', 'v2.LK3P3EOK4SEJIMHDCQUTBREFHC/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/36', 'v2.WMZKVRKVEGFLGQ3UG5YPGZMQD3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/37', 'v2.KVZYCG7W5GUSF5N3MEE6AQOGWI/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/38', 'v2.WJVS6Z5LKHBY3AXNAMIKJQVV7R/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/39', 'v2.YSOF5RGSDY2CKNFFXHJMHNBKIM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/4', 'v2.OC3NP7EBZQ475J4WKEFYCFQFCQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/40', 'v2.OW5W42UPA2A63JDZPGUDHUIVFX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/41', 'v2.2XYU7JZRKI5JWWBNIV5QHFT3RF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/42', 'v2.2KSR6DWW36AIJNEPNWT7UQ3UER/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/43', 'v2.5GJKUG67QCMOOWMPAGWFSE7CKF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/44', 'v2.DLAOTUZOXJU5CC624EMURTDGRE/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/45', 'v2.EZTCXPPF5HJLNFELBPFPKXCMO5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/46', 'v2.G3KOA3GXBEVQWMRFNOSLJOSV65/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/47', 'v2.BJCEIQDVUP6HEIP4UYRJPPDR7Q/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/48', 'v2.XQWUWMZTRBMF7JN34HRTBITKTU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/49', 'v2.53DKFZLVILT6J3MLI3EPG453UJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/5', 'v2.WIDYSJGZI54WDFGKB5VENU5DWC/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/50', 'v2.BUNTWGPEDDQVEIM7YSX47P2EXN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/51', 'v2.TVF5WZU2AOWSFU7Y46LUZ4XSRN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/52', 'v2.2O5BZYAFSYU6NFEPGMLONSN4JA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/53', 'v2.VHSYGSMYWHP4TKLSQ2KIYRJEW5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/54', 'v2.65UVV6KZ6L44VHDOGZTE5ZDN4Z/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/55', 'v2.HNFYZAA7WBTNMG67KXOYKSAZMM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/56', 'v2.CPAKL6MNL7M43ORQV7GBEKYVT2/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/57', 'v2.XYDB54MVXIAJZETENUEDNN5W4V/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/58', 'v2.Q3ARI6MFOUGW2DS466632BUE4X/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/59', 'v2.DA77TNOB7OB7XIRCG4KWRCA5GC/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/6', 'v2.K2WYFKXETEYHRQMHJHMLUG3GEO/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/60', 'v2.LEL6CH2YIDE4NML36332ZJF64X/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/61', 'v2.KD4OE33FAOJTRSDW7GBMEFIR4H/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/62', 'v2.JE4XOXV42WHBMFVZGCTHZXUCWT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/63', 'v2.IXHB45FAFI6P6JFQLM6XG53Q3W/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/7', 'v2.3XYTWMRYDFKG7PPEBWBNR6NFVQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/8', 'v2.324XAZSKAOMGRJCPI5OY2MN3EG/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/9', 'v2.DSVTBHEIMM2JAAWG43MWZLKEH3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/0', 'v2.WX5SCPA754HFPCZ7BCQ26ZFXIN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/1', 'v2.K555P7S7E37POD2BUDOLA4N2VH/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/10', 'v2.HEN32DTJ3WWR24RHZIWWT3HSXB/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/11', 'v2.BAJQ3ZD2UXTNXUPBMWPY52JPNJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/12', 'v2.S2SQCYGEDOVOBLF2JZWPQ7YJML/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/13', 'v2.XTJRILTDC6DJNOLVKVTKBAZP2W/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/14', 'v2.AAAQIX6YEC4QIPN7YBADLYLSQ4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/15', 'v2.4GVCYR3BDMVQBV6BS5TOZHZY7C/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/16', 'v2.55O3HXWQF66EP3DPDUM2EBB5RM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/17', 'v2.HNLBNUGRBCEWHFLGXWYD6TKLGK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/18', 'v2.3KS4VGECX3SC7UQSFD2IY7XSBP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/19', 'v2.OXY3PVJ2MO3R752WFB7IHGFHDL/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/2', 'v2.XLTXASLLJ4GT7DQFTWIFZML4K7/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/20', 'v2.K77WF433IRM7YHAC3RR25NPBUF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/21', 'v2.ZQNAGEK7WJQAKBETNFKE4GULQ5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/22', 'v2.GVIHIL37KGIPC4ZMYRIXNZLGMX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/23', 'v2.GX4B75HSQV2NKHIQ3PKCE3U4QQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/24', 'v2.YBHUGVSLZDK2U6PSR4INWQSM4W/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/25', 'v2.C2RGPIYEXEAXJO3Z6HSSSVXTAZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/26', 'v2.5QX4YYE5D5TLLMTQV5ZGQE7GEO/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/27', 'v2.APCQWIWIP2EJLBFJRH4GK2SFPP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/28', 'v2.7AQD62MOX2YT3ZFORBF4I7FDNG/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/29', 'v2.77JOPX3QMFRR676OSEYCHYDATG/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/3', 'v2.IFWUMD7HKQZFVAX7K5G2Z3EQ32/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/30', 'v2.GJHKFMYIECQ2U4X5N43NS6CR3I/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/31', 'v2.4FCTBBTFQZPXSYFTQ2FIBGLI4D/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/32', 'v2.4K64HHZKLCSIIPVDP7AARS3SLS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/33', 'v2.QIVRHBXKC3QBZH6HEBJLOD565W/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/34', 'v2.IT6CALMHTDOVQEYGTVX3HA55OZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/35', 'v2.AFRSPFQNMNKS6W2YZBLFGJUFJX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/36', 'v2.UZIRO7PSGOMAOQPWMWMI4ZW623/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/37', 'v2.ZKAKDGXZESRLAP2GUWZKLN6UVQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/38', 'v2.LN2BO6YVYTQVDJPJY6FJTTXHC5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/39', 'v2.YBX7MZENQC4S4FQXU7JGJMU6C4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/4', 'v2.V5MEAJQLCMLYNQZLYR4NW5GG5R/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/40', 'v2.5JCBNJSAMM42QNSZPQJFOQNEZO/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/41', 'v2.3N4OXNUJIDSSVLRBXYKYZPBMQK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/order/42', 'v2.6FQX3E27NTHNXN75VGLDXYEDJC/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/43', 'v2.IQ7ZI4EZCAOMWEINZUQXUJCAFT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/44', 'v2.IRJNRFOD7SW4R5PDDOGIVIICW3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/45', 'v2.5CJKVCRGDU54NRCO57DHNZOK36/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/46', 'v2.ZNFB3ENCZPUI4PBO44I4EWIFPX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/47', 'v2.SABMGMV4EL3GQFR57Y7HW3HVSO/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/48', 'v2.6MP3IBQYZHOFAMLSVXQJAVGEPY/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/49', 'v2.PPGVTMKN2B5XW72TIIBSERUPHQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/5', 'v2.W3E2BJDJFOW32O2FGW46ZNHBCJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/50', 'v2.T26SZLI5KF4CLMJWUMR3V74JXM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/51', 'v2.UNNEOUGI7ZTTL2H444JAKAQOP4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/52', 'v2.4BDKA5STYTN3GN4KFJSUWWKZGG/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/53', 'v2.EEYS4XE6IEKN7JCDH6LJE7WNSH/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/54', 'v2.QZAM2YBYECEDQDMZJ2ML4KVDPQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/55', 'v2.DUU5T5YFTQZBSN3RR5MGEZCPZH/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/56', 'v2.VJ6H64IOD3AV3ENVD3GA3BCLJR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/57', 'v2.KO25L3QE2HXG43ZLRJOYCMUHAA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/58', 'v2.XENBXWZ2XCYPC6XPFEXEYY4NRD/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/59', 'v2.COBE3PGZ4XZKQODIEGMO4B73GO/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/6', 'v2.M3QNMVWPXR6Z2UULZRCQ46KZ64/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/60', 'v2.CTHJJRDQUTYGFYGERXXKLVPIV7/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/61', 'v2.27RAQTH2T5Y6AC4ZUFBRAZLCNJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/62', 'v2.CQ6HS7GWITHDFTAUUTSRMKZPNV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/63', 'v2.7RR5UBZWEIH4PX73IMSINC2PGN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/7', 'v2.FKJRWDEFL7KJXSXXQ377RZYEPN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/8', 'v2.PJYV54BANBPOW6NFRPGPIGRCW4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/9', 'v2.ECEP73POVVZXUVYP5U25BNNUA2/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/0', 'v2.BZAQSQKWILYN52VQ5LVYUSDNZF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/1', 'v2.DWFXVYPV5NYUDQM4YGEUOCMDDC/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/10', 'v2.VWFSUSVBQOQGDI4ESYNO5TOJCS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/11', 'v2.IR6KRWQQ4BWPILWBR5AEXFOZ7T/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/12', 'v2.NKA2LPX66TV43FB7A3TN62VU26/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/13', 'v2.24PMTKMNZCZYKQ2MF7MDJD6QUX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/14', 'v2.WJMZBEMGKIQ6UKOEMJ4R5KDM6P/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/15', 'v2.DEG4M2GE6QIN2BWLTVBGOEQY2Q/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/16', 'v2.CY3HUYR3R5JRCV5ITLXPSCGBIY/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/17', 'v2.7SBMTUMP6BEFWRZKMEK6OGFVNT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/18', 'v2.KDUPIP4NMATI2I4UMW3EZJOZWA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/19', 'v2.2CEKNPQ4XWL56LSF43IX4WJFDJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/2', 'v2.4WHL6QKETS2KDD54IH7WMVB5TZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/20', 'v2.F2XEUDAR2KMR54KEAZEURDVEXU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/21', 'v2.O3O2THSWZMCYOEXRXCSIZ4UK6O/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/22', 'v2.TN6U4X3IL3RHVAYMZZEU5W3WGP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/23', 'v2.2RXF55WAVD3WFFIRPJOUPV6BAV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/24', 'v2.GGHBV25HL46T4WSRSUPTNJWKVH/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/25', 'v2.A7CHOGX42JHIBEQVQPA7VKRJCA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/26', 'v2.WLFNQTOQZTG5KSD4KQKHWPEJHI/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/27', 'v2.XWOE4TU6OAFWWZXWJOCQSIVZZF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/28', 'v2.IXLHCQZ5EOZN2Q2JTONGGHGXHM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/29', 'v2.5NY53WA2WT5GIJ3DU3B6ZYU5Z4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/3', 'v2.NBFV6JPRT6IOHAETUPYPUYQHRL/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/30', 'v2.Z6HAUYYZMRF2XLKRE6X2LLRUSY/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/31', 'v2.GXQFDG3USAB2SJJOI3XEEZHYOX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/32', 'v2.T7YOOGVXXVQ2PZQ3VD36DSEEJV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/33', 'v2.I75VUVOFGY5HYL6FNZVCFBE7N7/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/34', 'v2.4MEYQIBQAEJG6IRALO3PQPKO3C/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/35', 'v2.YTCQ7FRZTLPXZ3Z46SBJBIHBPR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/36', 'v2.OICW2XRTCRY2CMYY273S442IAU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/37', 'v2.5TKKUY3OORKNIO6P2KYD3YCRVZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/38', 'v2.5YRQWHVHUY4JQ3GVEWIYSFUK7D/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/39', 'v2.6AS4OUVUS5HFRPENTGZKBMQ7GI/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/4', 'v2.ZSAUO7EXB2I4ATGG2CFDVLXMWF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/40', 'v2.JNXMET7WXGPE3CG2FA26BP2DT3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/41', 'v2.2PKOYP5ZJA65EJWMYPRQPJ3U74/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/42', 'v2.FTEIWFAYK7RGWBFCLLIOECAQR7/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/43', 'v2.PJZPYJBUHNQIDYNG6PMV6BX3TK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/44', 'v2.7LUSYAPCUHFIZMBKPNP2CEXZ72/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/45', 'v2.XGM2UIU76KCHROKQIFDEWUKVKV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/46', 'v2.IRERNLVTDOSMWTS7PV2BAC6RYR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/47', 'v2.DYLAGRO6XTOGRQ4E6M4VG7ZPLA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/48', 'v2.XF3ZYIHZGD3BMLPIIFGV72T2OA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/49', 'v2.Y7KJXGFDESMWV6EFJ24VHIOG3G/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/5', 'v2.N6SRK7ECWK6J6MNVH3MNJMNDJB/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/50', 'v2.US2MW4VMAONMPWKPEUGH3QR723/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/58', 'v2.5B654QU2WHQJVIOIWGXPPNNVTE/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/0', 'v2.O7WDDK2LOXTTQFE7NSB3HJGG4H/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/1', 'v2.XCFGHFECIRJXW2ISTEOKEYWF2A/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/10', 'v2.M7FE2IGURWYNZFQOA2MMPTC2A4/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/11', 'v2.DTYUAPLE42UWWOUKONCIFDVX5W/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/12', 'v2.QXJLNR5VIN2MZIVNTFVCMAIAWN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/13', 'v2.ZPCJIKZTWQPWVG5NYLR4BWCABN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/14', 'v2.ERZYJGEJPZKQ6TS4OPPAMRZSGZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/15', 'v2.3VTUVMMCXMRQYAUU4UXKGEMGEF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/16', 'v2.X2LCYBDVX6XPD4ZJGAONPLDFNZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/17', 'v2.J444BIEWCYQZ5GSAHULP4M6EAI/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/18', 'v2.O4XFZC7ATVFCCOBX4MLSR4HUOV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/19', 'v2.VERWI7IXY5LWAYVCHYWVEWHBFN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/2', 'v2.EKH6ANV7ENTH3W2HM34VNNTWOB/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/20', 'v2.5X4MOPAPBVNMCMRX3BS6IWZXNM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/21', 'v2.VZ4SAG6VUSHWXA2I77ARU75ZP7/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/22', 'v2.Z4FOOYZ7YJ6K3WGWEVO66V2BVL/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/23', 'v2.IFPNEDTPT27NBWYTFTQEDEWRQ6/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/24', 'v2.AFVSTAJ6AI746MVEYAWDWGQYRM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/25', 'v2.ASEQYZ6PMKVSG265TXT6NZB7JV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/26', 'v2.4O4AMHUOYMHCV3IN5KYY6IXGWD/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/27', 'v2.ZWQM2CQXQN6GEU7SVA5Z6UXISP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/28', 'v2.PCTTUGIOKWPKUSAQGV3AZT2O7P/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/29', 'v2.7M3QNC7BUDS5BT7HUHUQAP4A4U/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/3', 'v2.6Z54YCJV7MAIPTHZRK5BBK3RPU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/30', 'v2.FB7OS7TW3ZNJUFRB2DSIVH3C5P/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/ping/31', 'v2.BSE2RELU47MUOQTULPA325O6ZP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/32', 'v2.WVEVKRK3ODQUTI3MKO3NP4XOJX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/33', 'v2.7QPSWN432ETNHND5ICH2H2DJZU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/34', 'v2.WDWNTECE3XWMKYI2RLNPCAMT6M/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/35', 'v2.JDEBUJGVP5BVFDEXHSSFRI2IJP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/36', 'v2.2CBHTWPFEMSLJGMFAZAPT3PBSI/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/37', 'v2.JQBW7MBVQO4GQ5NZBJBHTYPPIP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/38', 'v2.VIOBWJ6IKRREABS5NJJUN3UNEH/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/39', 'v2.NDAHJLITDQ2OFS6RJOHJTCVLXS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/4', 'v2.T6PAE7HBDB6PRO6PL5F7K4STRH/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/40', 'v2.P3AUKPHG7JO2QTEAKHJ24VJ2JT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/41', 'v2.VX4BCB25WKNM25XHHKXKFR57WK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/42', 'v2.KDIMNL3KVQV3JGQ7JM3B5SFZCR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/43', 'v2.47LH5NGITW5ACF3JTK4NDMT5Z5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/44', 'v2.7GS245DFBQYCWRW3YMISQ4AN5U/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/45', 'v2.UC55GYKSCWCOL6MWHLDQKQF64C/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/46', 'v2.HVKN2FQIHWMEQWDSUIRJZ5VEQJ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/47', 'v2.S33XPUODVRYZ5W6UWSXJVXFOCK/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/48', 'v2.DZPEBPZTHXOSROJ7Q7VHFLF6XE/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/49', 'v2.G5LQZ54CMTOBFOHEONGFK4PRII/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/5', 'v2.HSKQ3WAKU5RTCEOXWRDZRNUVVB/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/50', 'v2.F2OSXG6O6LTLYUO42CJBO64JOT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/51', 'v2.QG7QSGN6L7FD4XANRHYMKACCHU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/52', 'v2.XAPS7MS3PYKCRG2L6GCGXDSGIX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/53', 'v2.UH2S36ZERT55KV54Y5T2ZFSKSQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/54', 'v2.UNJHZQKRGAX4WVO6HNQ554OWPF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/55', 'v2.MPTSAFNPSNRSS52QJPJUYZ7NEU/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/56', 'v2.HZNHK5IWLHWMUGG7MENBK7ZXHS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/57', 'v2.YS2JGIAA2DXU4OH2LSBWXO6XOP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/58', 'v2.QPCM3BGQHHQ7QKOEQNILU3A3IR/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/59', 'v2.YS7TGUCN2KDIRK3XHPMRMU43Z6/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/6', 'v2.3TOYTHPN3NLDUT6VBK27JVVJ5N/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/60', 'v2.FNLWN7RH25VT4XAP42DDMXYWKS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/61', 'v2.UPRJJKU4GJOH2O6GKGHICLQXIW/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/62', 'v2.XFIHLQQIPYLQOCIOYWOCQD73J5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/63', 'v2.PFEEQTOYG5I7A523DP3SODYMJT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/7', 'v2.TQK4QDBGYKVBZ6U4PZKYCQJC7D/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/8', 'v2.5YIRZBGZZ4ZU7J7XEFMM7MZAIL/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/9', 'v2.QPLG3VTO5YUOHMNSNT4YQ6JLHH/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/0', 'v2.JRHSRNEUSTQTHONPO4Y4RXABBS/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/1', 'v2.BCOIHOJ2W3OFKVM3C4ORNJCGPX/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/10', 'v2.EKLPG72QECEWXIH4ULOM3P72SE/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/11', 'v2.CLKCZBVYVJDPKG2T7XBAUHNB3H/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/12', 'v2.L77F524PKIMCYQZF2ZZ45LKE5Q/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/13', 'v2.WAT36K45STSN2ZZSREGTFIV3UM/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/14', 'v2.I76OYS2KCF37PH5RNYP7AJ74KA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/15', 'v2.Q4M5DEFS7CMY7MIN2NMKMPB3B5/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/16', 'v2.UOWCZSX6SKXOLFUHPILHBNRIWG/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/17', 'v2.GQCTDEAB7AVV357GUY35ZGQZOV/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/18', 'v2.IHM5LDYVSBNHZX26DVWBI2GGUY/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/19', 'v2.C34ZEMYWRK3GVOQOHMKFIYUU7B/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/2', 'v2.SPXORT4DOQDPEG5YGUSWNCFHRZ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/20', 'v2.MAQBTXA4ACHF4YLU5RXTBEDODA/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/21', 'v2.AUIMHCYX7WN4Q576GAGCWPN3FT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/22', 'v2.J27BAY4HLCJ3JSOPIHMD4D3FOW/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/23', 'v2.SKS7S3EKJ7AANE36ED36MF2AN7/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/24', 'v2.JOAT6IHHCQ4YKGSBCU5O72QIBE/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/25', 'v2.6IJYT37OR752XEXY5QCQVY7DFQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/26', 'v2.YFIZ6CFLTIQH47RCYEHHBN7KZT/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/27', 'v2.F4ZL7G6WOR7KZ4HP5UEFMGT2FP/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/28', 'v2.MONPOO5LW52OWHB7XS65E6U4CE/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/29', 'v2.ABDYVL7WXZQQFNBBCAEUPAHIGE/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/3', 'v2.3ZW36ZYHF4N53JL54RM2IJ4W2U/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/30', 'v2.4CSBOPO7XMATGLVBSV2LUKXXRB/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/31', 'v2.F5G5CA2NZURMKB6VHAUC2IFWFB/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/32', 'v2.GBYWZWDFEAI6GIXA72KE5V6W7U/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/33', 'v2.KPID5YPMCPCS7DZIXM6SNSJCE3/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/34', 'v2.B5B4GKAHI62UC7ZY4IL24LOWKD/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/35', 'v2.K6RDFQVNDN7RILCDK6TRDK3BQ6/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/36', 'v2.7TJFBSOJFMIOQIL4CTKOLCSQUN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/37', 'v2.42HJ464327TPRMRIKPOHCASN7V/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/38', 'v2.JBRCQOCHHLNTTFCNRRJRRYJKFF/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/39', 'v2.GOGLJCJTXGC3RWVOKLI3KAA2T6/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/4', 'v2.M7OCNQC4IC76LN7IQ543C3B3YN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/40', 'v2.MSNXPRSEVO4MYZPBVIO65YSVBQ/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/41', 'v2.MFK76IAHHFJIWOWS5WSJIQWCIG/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/42', 'v2.XHZCL7URJTCAGQZMZDO2ZAC5I6/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/43', 'v2.TIQURFCHYX6RLHN3T5QED4VCGO/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/44', 'v2.QCW5UG2T67TQEDBHJHHDWQN37P/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/45', 'v2.RQT27M3VLZVXD4O4OO7OGUZF6V/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/46', 'v2.5MFRMXOVROYQKWOUVDPOVQVCW2/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/47', 'v2.7QNB4MF4SVK64VQSTXAZAAQW7V/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/48', 'v2.2Y2SKAG3GB5OGQVPT2CXDUBIY2/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/9', 'v2.OYX46PPZFPM7MLKADZ7C6X3P35/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/56', 'v2.HTM3D52DXSOVXBZR3UHGYOVPPN/v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store d4ba6a5cffd1f743b23292ed0a27f8fe', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_replies VALUES
	('report/done', '01a2cd32d95a4a0fd400c1259ad74308', 1798739591469, '{"value":"printed"}'),
	('counter/1', '01a2cd32d9803e10fbdce9c7261151e0', 1798739591507, '{"value":1}'),
	('answered', '21f845d6de8a255aa4adcd9c1686265b', 1798825391587, '{"value":"2 items, outage=true"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.54CCBCUPOYFY4WYNAVVZ24P2PQ+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739010507724, 0),
	('~fleet/charge', 'r', 'v2.3C6KYODCQ46NLJJBGZ645VV27F+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739010507724, 0),
	('~fleet/counter', 'r', 'v2.Z2SIBMMRN4Y6KIVM7C6VEGDJSM+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739010507724, 0),
	('~fleet/order', 'r', 'v2.RADTDFCLLHBKEGIYPKLNT5DSXM+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739010507724, 0),
	('~fleet/parcel', 'r', 'v2.TPIJ4FCNM6OFFHHZEDIHXS4E7J+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739010507724, 0),
	('~fleet/ping', 'r', 'v2.IURMJIAVPJANY7YYDYPT6SMN6O+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739010507724, 0),
	('~fleet/report', 'r', 'v2.FCUW7DTHUSCRA6RLTSTQL2KYDH+a-7-8-3ooin7x05shyy~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739010507724, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/charge', '', '', 1, 0, 0, 0, 0),
	('~fleet/counter', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/ping', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2cd32d59509604ce2404c4d1dd1beaffc', '1181'),
	('01a2cd32d59509604ce259db918b1a211a6a', '1214'),
	('01a2cd32d59509604ce2a4c48b0a53527919', '1218'),
	('01a2cd32d59509604ce2465e0bd2e2c5ae25', '1219'),
	('01a2cd32d59509604ce27c9cd567277dda71', '1222'),
	('01a2cd32d59509604ce28a4fdcff59203e14', '1226'),
	('01a2cd32d59509604ce2c0cd6969ae730bcd', '1227'),
	('01a2cd32d59509604ce291054ef021e5d209', '1229'),
	('01a2cd32d59509604ce2fedc78be61b188f5', '1231'),
	('01a2cd32d59509604ce2d5472e6a90b8ab61', '1233'),
	('01a2cd32d59509604ce2068b1c99faf8b2d0', '1234'),
	('~00016654/622750f2f36e630b3331616c095c9047', '1238'),
	('~00016655/622750f2f36e630b3331616c095c9047', '1238'),
	('~00016655/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047', '1238'),
	('~00016654/57c8730e16ff88362c3aba939cbe7b0b', '1241'),
	('~00016655/57c8730e16ff88362c3aba939cbe7b0b', '1241'),
	('~00016655/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b', '1241'),
	('01a2cd32d59509604ce28bd9d5878f9605f6', '1248'),
	('01a2cd32d59509604ce21db4f6511f339186', '1249'),
	('01a2cd32d59509604ce24a7038423d8d9b94', '1250');


INSERT INTO fixture_schema.quorate_streams VALUES
	('report/done', 0, 1, 26, 'f5408bdac721f700', NULL, '{"key":"01a2cd32d95a4a0fd400c1259ad74308","attempt":"212eb633e265fffd","at":"2026-12-31T17:43:11.456880327Z","data":1}'),
	('report/done', 1, 2, 26, '8a57ed67e494a67a', NULL, '{"key":"01a2cd32d95a4a0fd400c1259ad74308","attempt":"212eb633e265fffd","at":"2026-12-31T17:43:11.467908937Z","data":2}'),
	('report/open', 0, 1, 27, '065b81c7bd9a3e1c', NULL, '{"key":"01a2cd32d9762f08a241df95907b19c5","attempt":"8c92d5b06306c2dc","at":"2026-12-31T17:43:11.487700117Z","data":1}'),
	('report/open', 1, 2, 27, '47052797fc8056d0', NULL, '{"key":"01a2cd32d9762f08a241df95907b19c5","attempt":"8c92d5b06306c2dc","at":"2026-12-31T17:43:11.491401665Z","data":2}');


SELECT pg_catalog.setval('fixture_schema.outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('fixture_schema.quorate_inbox_seq_seq', 48, true);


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
