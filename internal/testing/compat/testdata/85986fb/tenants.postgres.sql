-- Written at 2026-12-31T17:43:21Z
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
	('acme/01a2cd32f10e78f8c24a7c264db4a6ef', 'signup', 2, '01a2cd32f2b29a6ffe547646bde2cb18', '01a2cd32f294351513574b4611dcf8da', 1798738997908695, 1798738997908695, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798738997;v=2",""]', '1289', '{"id":"acme/01a2cd32f10e78f8c24a7c264db4a6ef","definition_id":"signup","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738997;v=2","history":{"quorate_prefix":"acme/","quorate_workflow":{"start":"01a2cd32f10ea97b25a071cd4b620f26","entries":5,"wake":4952338997911151,"mail":"none","build":"1qnrcuc.3","build_from":3,"order_from":3},"run_version":1,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738997908532,"ended":1798738997908533,"value":""},"1":{"name":"#version","kind":"change","state":"done","value":true},"2":{"name":"#fence","kind":"undo","state":"done"},"3":{"name":"terms 1","kind":"step","state":"done","began":1798738997908587,"ended":1798738997911109,"attempts":1,"value":"terms 1 outage=true"},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798738997911148,"due":4952338997911151}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738997.9084191}'),
	('globex/01a2cd32f3a6b216eb1a7b8709d66ffc', 'signup', 2, '01a2cd32f4be814ed82def55e3443d40', '01a2cd32f49bb7689a0978af724bf327', 1798738998427263, 1798738998427263, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798738998;v=2",""]', '1306', '{"id":"globex/01a2cd32f3a6b216eb1a7b8709d66ffc","definition_id":"signup","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738998;v=2","history":{"quorate_prefix":"globex/","quorate_workflow":{"start":"01a2cd32f3a6a6a4e2223bed53f2c33f","entries":5,"wake":4952338998442582,"mail":"none","build":"1qnrcuc.4","build_from":3,"order_from":3},"run_version":2,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738998427145,"ended":1798738998427147,"value":""},"1":{"name":"#version","kind":"change","state":"done","value":true},"2":{"name":"#fence","kind":"undo","state":"done"},"3":{"name":"terms 2","kind":"step","state":"done","began":1798738998427199,"ended":1798738998442516,"attempts":1,"value":"terms 2 outage=true"},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798738998442578,"due":4952338998442582}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738998.4270377}'),
	('periodic/audit:ticks', 'audit', 2, '01a2cd32fae0e831929a0165a76fcf13', '01a2cd32f6ecedcd884bd7be43e2ad9c', 1798738999020317, 1798739000032113, 'DONE', 2, '["done","",""]', '1317', '{"id":"periodic/audit:ticks","definition_id":"audit","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798739000020,"began":1798739000031,"took":47,"by":"vm:20396","input":{"tick":"2026-12-31T17:43:20Z"}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798739000.0304763,"finished_at":1798739000.0320332}'),
	('periodic/audit', 'audit', 4, '01a2cd32feacbc3cec9888508e08df0d', '01a2cd32fad464b1d2e935b366b5a40a', 1798738998463904, 1798738998463904, 'RUNNING', 4, '', '1318', '{"id":"periodic/audit","definition_id":"audit","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1s","tick":"2026-12-31T17:43:22Z","key":"673e50642c881d63d1463e68efb51c4f","last":"2026-12-31T17:43:21Z"},"quorate_reusable":true},"context":{"as_jobs":true},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738998.4637346}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/import', 'keep 0 through 0 history 0 unrecorded false', 4952338997752460, 4952338997752460, 0, 0, 1798738997752460),
	('~retention', 'job/notice', 'keep 0 through 0 history 0 unrecorded false', 4952338997839607, 4952338997839607, 0, 0, 1798738997839607),
	('~retention', 'job/audit', 'keep 0 through 0 history 100 unrecorded false', 4952338998394722, 4952338998394722, 0, 0, 1798738998394722);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('periodic/audit:ticks', 12, 'fleet:unique', 0, 1798739001016164, 2, '{}');


INSERT INTO fixture_schema.quorate_history VALUES
	('periodic/audit:ticks', 'failed', 1, 'audit', 1798738999020256, '0d713e62bbcc4194fa9c1f777e47a01e', NULL, NULL, '{"status":"FAILED","error":"books differ","context":{},"history":{"quorate_job":{"attempts":1,"sent":1798738999004,"began":1798738999020,"took":74,"by":"vm:20396","errors":["books differ"],"input":{"tick":"2026-12-31T17:43:19Z"},"key":"5dad3cb8e4516836ba50647db6685985","meta":{"quorate_unique":true}}}}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(2, 'signup', 'acme/01a2cd32f10e78f8c24a7c264db4a6ef', 694067333427, 4952338997912, 'workflow', '{"id":"f9073569b68f45b13e76f74fe70ab77b","kind":"timer:workflow","created_time":"2026-12-31T17:43:17.938358642Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(5, 'signup', 'globex/01a2cd32f3a6b216eb1a7b8709d66ffc', 694067333393, 4952338998443, 'workflow', '{"id":"fc60295308c7dc5c16eeed9e68bd6cee","kind":"timer:workflow","created_time":"2026-12-31T17:43:18.46225698Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(7, 'import', 'acme/01a2cd32f4d9aed3468361e7e3fde260', 73728578617, 0, NULL, '{"id":"01a2cd32f4d9cf90582854cc23902f49","kind":"start","created_time":"2026-12-31T17:43:18.489091479Z","received_time":null,"data":{"$value":"users.csv"},"meta":{"quorate_prefix":"acme/"}}', 1, 0, 1, 'no such file', 0, 0, 0, 0, 0, '', 25, '', 1798738998512),
	(13, 'audit', 'periodic/audit', 1053900318748, 1798739002000, 'tick', '{"id":"673e50642c881d63d1463e68efb51c4f","kind":"timer:tick","created_time":"2026-12-31T17:43:21.003998968Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-31T17:43:22Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(12, 'audit', 'periodic/audit:ticks', 1053900318732, 1798739001003, NULL, '{"id":"da5c088d37c3adcf4dd131a03f0dff34","kind":"start","created_time":"2026-12-31T17:43:21.003924202Z","received_time":null,"data":{"tick":"2026-12-31T17:43:21Z"},"meta":{"quorate_unique":true}}', 0, 0, 0, NULL, 0, 0, 0, 12, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('periodic/audit:ticks', '.error', '');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 4, 0, 0),
	('~fleet/import/62', 'v2.57HG72DRDQ6KMGRZ3QSUKL7XTJ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.SALBDZ2NFJHMVQQ424VYOOGBPL/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/21', 'v2.TWECVOKSHMWLJQEYFA2BN5G3BI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3RU4BBEIGVDYUWNQKS3ZO53MSU/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/14', 'v2.3WDL4XMYNBBSSF6RLMBQ2TTPS7/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.GGPQV3W477NHNHWBZNMQQOI2WD/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/27', 'v2.CIYOC4CLPAYINA7SDD34LIJYL3/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LFVEREEGVOHVLXACDJ7WX6E65H/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/30', 'v2.R2YRJPAGEQK5UUKK56ZSMN4AQE/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.5ALX565DK65ZBJCCW7E2CIMAW6/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/33', 'v2.64LS3MBYJA4JNTUYI2NLLRTVL3/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.SMUNGZK7VAMOBLUU3QZER24CY5/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/63', 'v2.26CONRGNC2XUXQUUHAKOFMHM33/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CP5SHVEIMSTW6QQB7TXWO5PM7J/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/7', 'v2.HU245GS6NJBXBUSZMRZZZCURAL/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.UKE3UMCZRWADNU55XL6BIV3LJA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/8', 'v2.GHYOPRYUIFGIEZHI2FPLT2Y6HU/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.PWFSXGHGUOEZHWFCJDOM4FGZZL/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/9', 'v2.B37L77ZSDHIVOPXMYSQERQNCZH/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.UIRNMTDBFADVKEA3Q2CS5G7L6S/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/8', 'v2.EIXTREZ6GKYZPDDN5CNS5M5JEN/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.R6FOLHN2SOIL3EG4PSEITDHCK5/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013285958),
	('~fleet/audit/1', 'v2.6CW3P3MY5VM3FMRLWMX3FNKYBI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/11', 'v2.SHAQLDH5YRHRZM33L2YACG5ESH/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/12', 'v2.NTXB2ZC6EJZGSYYTNEYVCCCGPI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/19', 'v2.YROSGY4LZYFRPDLEC4BP7HQUSF/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/2', 'v2.YBQPYPGOAIPBHSO4VW3ZYBW56L/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/23', 'v2.WNTR6QNQ7V6AVHQYUZQ6A4OMWV/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/24', 'v2.32OAKKJ5ZJGOOAREHIKOEWB6VW/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/25', 'v2.7GQZLMV6QKZUBB4XCDR7AHXGDP/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/28', 'v2.L6VS6BEG5O5NHNSBQRP36DQ45O/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/3', 'v2.CCIINW4FTHMQLWHV3WTZ4R7EKY/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/30', 'v2.GKH5OCU6KQCMS72MMJHEYGQHAL/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/32', 'v2.OZCD72UJXW3ZD4OGII2UYMIXYT/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/35', 'v2.4QFIESOZYDPAOHJBYKH5P4QNUE/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/37', 'v2.N2TXAR3VZHOBU7LPXYNYBHMZC4/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/38', 'v2.E2WJZD4SXJR3XSZQP3POU3RSTK/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/39', 'v2.B6REU5D4B6YX4HYZSNGEPLYPCM/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/42', 'v2.4PAX6K7JGG3LF6MG44DT25XL5X/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/43', 'v2.3CM6IBRUC7D3A5FW6LQ7XIBE2L/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/44', 'v2.YPXYUIRY2OIHV2ATPKI5EOLQ52/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/48', 'v2.NLXUDMTNJGVKF2ZF3KBI6J4GVK/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/49', 'v2.SJK66ZIKWRERUUZHE6Q2MFWIL5/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/5', 'v2.FIUNSSYBNB3VGBUI3LVZ3FSLNN/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/50', 'v2.4PUUYTBPOUHISRX3LGYNPRCALF/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/58', 'v2.GEDHEAZ3XOK2ZSVB6IZS7HWV4H/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/59', 'v2.JYMZC5POQFVP4YNUYKMB7K2SWU/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/6', 'v2.YYAU7BTV2D4AJYNNS26Q3TM65R/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/62', 'v2.CKXWX47WSLWX7CRNK2CLS6GFMC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/7', 'v2.5L3B2LYG33BSHFEEDVVOGJIULC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/audit/9', 'v2.CDAF6GS7OBNRAJG4I236742KGR/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013287915),
	('~fleet/import/0', 'v2.H4ALRB56N3BBYEVGH5RL73TBG6/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.MGJMGQEQUOJIHKUR4K5HTKHRED/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/1', 'v2.BRUA5PLTGV3VWKD3TVTJWS5QVT/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KPECSHH52Q4XUN7XJURQ7DSOUT/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/10', 'v2.2ECIWAT5H4ED6K2YBEBCDAXUDY/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.5UI2BQRJZJFLFXYU3CPOWVG47S/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/11', 'v2.TAZCJSPTQ5W5BX6MPD7LGIBTEG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ONP7IKHR5UHUETXUZ7ZI6LHWY7/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/12', 'v2.523MSMAMHHSJ45HIFLTSQFWYMM/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.K6ZT4X6DTWX4OVWYLTQMPPCQEE/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/13', 'v2.GBKTIYILYVCGYDUEKDDWVNE57P/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.RR2E6O377QDTOAWKXNVRN4X6XV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/15', 'v2.WT5NL5XC7OOAEFBNC4SPF47DTS/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.VQEEMYDSHWWKMHPVDYISKESTWI/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/16', 'v2.MUUROJK6TGSYRRZYU4ZLITFBJI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.NOBBOZAKRFERPJS3CRYXN3ADFC/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/17', 'v2.HWGZ7OSQ6CJQJ5W25ILTUE76NN/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.FORG3GIA67KVZJ7Y2R7LONGRRW/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/18', 'v2.MWDZ75RU2DGI2KOMEA57IBS5FW/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.PCQK3UZ34AG3ZJTOIYRQYRL44Q/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/19', 'v2.LQAXKONQ7NFTRN6TKUHSWSKCZH/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.JW6YLTOSJCJT643NXFFYYNBZ2F/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/2', 'v2.YYLG77PYDFFOEHWNI7GWTNRI5A/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.6HCG7EPJBJ3ZRTMKOCOIMIP5DE/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/20', 'v2.AM6DH7G2RN7RZ6LAM2P5W7XWIG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.UJMCXLERTC7IA6CSIC5NFR2MGK/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/21', 'v2.ISVNDLXFWIEFQ2QMXZ55H6IYOI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.H7JROSLWS7KWE3MBIYEECO2M5W/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/22', 'v2.2PVNEY2FQF77NESZTDSAQKGO5K/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.5ZAYZ235JQSN4T6U6YCNJTNJTC/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/23', 'v2.I6LORQHCVZZCMT34I3A3K4NFS6/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3ZSB5LVBK3YOE77MUOQBWS4R7T/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/24', 'v2.JNEG5KCH6YCUKSENTHORSR3GFB/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LAU2WGSOPU4MUAYG66NPS7ZMGA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/25', 'v2.I6DIR3LCVNCJAJF46DKVVVRVKP/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.QHSMSBOIKQWKSEZVQIV3Q3RURY/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/26', 'v2.22HC6SORTRSB2YL5JWNY6L4M5B/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.J4CQTI6XZINPXIQV43ZXWZXQBV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/28', 'v2.SPWHIV4ZPL22YYUJLBCUEDB6PG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.HCQJKNHD4J3AUQVYSO6N46XX5O/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/29', 'v2.4GAH5TY4DUPWXGRHWG5EMHK7ZC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.WWYN4SHUABTUFHTQMFM6S5MZCS/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/3', 'v2.FX4XV3OHL2UQBU4VSJQRIG3GD4/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KQIKN64QUKHS47QEKJPGGCHVQL/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/31', 'v2.ZGUN7YFRDVWVAVKJM422DAWLNS/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CU4FPZCWPD22OPNYEG3SR3CB43/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/32', 'v2.SNX4L3ABSSD7FNXT5WSTJFCP3W/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.6EHPES52JH77ZHRBMVU5XN5FH3/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/34', 'v2.OQU4TYFLXLW4OQBELNALJUE5UG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.WQ3JXKNCWB6A57H42FEPZTZ75A/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/35', 'v2.J7WYEABGUZ3FRZAA4AG4M2FYUV/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7666LMC6SGE32VLOVADXMVYAJI/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/36', 'v2.PXOWY4HGJUJ3EP4MPXY3FWSPJE/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.S72AV3LVSJEHW7F7PMI5CLU5HP/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/37', 'v2.EE6TJ3WGFBVLRTYCNRKRWYNEXR/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.UTQKAKRCCXG6774WLPKA4AGUXG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/38', 'v2.5IG46YGDSNQM37TIQ6FXUGCAAQ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7U5O3ZVMY2F264PG7ZMDIIEU2O/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/39', 'v2.3UZHJIUTIEFCTCDIMSZALTNO6N/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.5ZOOLSPW4NZL6LBYVT7JXVETJN/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/4', 'v2.P4YXQID2VEKTS6YKFQ5QLCUGL4/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.TI2IFPBHOUZGX56O53Y3QGFOSV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/40', 'v2.KX6C3LHGP6ES54GNJOYME2EBGI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.OI25PDXVEO3T7QX4LMFYK3MQ5Y/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/41', 'v2.OWUH4JGWT7GNZFF3QZT6AHZKJX/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XWRSYKPBDWBRWXAIP5EF34H64V/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/42', 'v2.2CUXCLBSGBTKQKUWIIZ4GZ4QJC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.Q7YXKY466U3FIB4JGF2QYTBAWE/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/43', 'v2.VKL3F5V5CWE3YIMP5DFOAXDMYV/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LS5RGVCJZJXPJDKKFAPULS54RR/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/44', 'v2.C4H3B6ZZ3BDON74ZWNSZC45CGS/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LBMSHWEN2VLCA2Y4Z3XZZOHRQT/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/45', 'v2.BWYNURNT2FE3VFRA74YAZZYMP7/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.FRIGK7C6S2A6HVK6I3IBCHAHRG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/46', 'v2.UTE2YVNVICWHJYFK7RHFG7U26T/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.V4GLLHZPWZQDGYX724YAQMSV6H/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/47', 'v2.HETQQN2GLIVQAM4FY2H343HPEU/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.PCJMIQWIU33IZ7436GKGAWEIPZ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/48', 'v2.PKZYNDZXMZ35EZVBDV5DZUFVI7/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XXT57KVR4MVSMW3SSUPVJJ4G4Z/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/49', 'v2.5QMSNMPDWULGVYVMX52HFOTTIS/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.H7L6YVQH6T6ZK7EMPJS5MPJXD2/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/5', 'v2.KV6UH7OE3TEGGPBKPTD3FNS7P2/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.PTN3T3G3BFRGNNJSAFNFBXBY4U/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/50', 'v2.R5D3DH5CY3AFGGOOFXB6WKNUND/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.HZSMAYH7E7KRADQO3A7OGI3UW7/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/51', 'v2.7X2VE4Q2IN5ZBUSNDGBQPJDANY/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.OIPV3ZNTQFUW3OWP3QH3U7UFTR/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/52', 'v2.TTJDGGZUVPBARFLIMQPFR6YPZT/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.M7MLZA7PRWLZTOK56Z5GTLPOVK/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/53', 'v2.C3XAWMUDR2QQ5WAC6B4IDEZ7QI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.VMVSHQTISFBSNRFFCQ7X4P6IDW/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/54', 'v2.RFLDTTAWXOP3QUVWKCUIPB2YGF/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.T4VZL3J5VH2DGR2ZYAL5GZISDS/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/55', 'v2.UEHVFR7QATFCYV5SBJPXISLCKH/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.P6233JT5IVO5GPQOQRPJH5EWXY/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/56', 'v2.EJPICGFXJYVRBBWAN2YJPINXA2/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.UQ2DRULUBY3RLC6MX46RD3VZ2L/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/57', 'v2.5LT6HNY5WFL5EVTPU6BSNU36CE/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.TUP5HYNQF6RZD7EMBOEAYZC44Q/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/58', 'v2.4MUWT6SPNAUVFGLKY4HAFV4M7N/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.NLX5HAOA6ZT6NUVJSPTZGAQGLD/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/59', 'v2.IJ6YRHIKTG5INYDUYOFBHICR4T/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.WMTH7M22UEN4CUUUOA25EVDCPA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/6', 'v2.J2SUQVM6W5HSLSFHBGLP7ZYT5U/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7I327ANRDYWV5FO5HXMBJBK2UL/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/60', 'v2.Q6UR6SFPNSMBIRRYB7YHILIO2I/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3QLGKZDNLFK5A5LSIL3ZIOQEVG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/61', 'v2.R3LXYKGEGOLE6TDVH2EYG4Y2OP/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.4ZCWVKITYED5FIZCSMOPF35UXT/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/63', 'v2.3QFM4IIQPKMD3E52R4ZQJAZXUN/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XUFEQYDPX2H7D347NVTGPZEEZV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/7', 'v2.UI2QV56O3KF6KVKLJBPVGATELH/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CMEA24VTTVV2QVTHDRTBYV3WV3/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/import/9', 'v2.3KHSXFXXVTVRYB2ZGFOLEXLXGU/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.GJBMHO4ZR5JMSUSAB6TWYTF6PM/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/0', 'v2.CQ4UDABB42UL4MYBNBHDS673MK/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.UFBOC3MUJC2LLKO5GA52RDLGOA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/notice/1', 'v2.AJA73VZP2YUC4JP5OD2RTE6RSS/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.624PKIQEWQEUTYPZECZ67TJZVJ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/10', 'v2.HGDLUEUWV67PMALJAZPHCEYFVA/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZM3EQMXO3HAJIJG7NB64BO63VQ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/11', 'v2.VIRMT53SFEZXCQN3CUZIQX2ODV/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.WDN7KAYV3FGSTMEKPVM6APYLQU/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/12', 'v2.HOMG67CTCWF7MPZIN4B55WITDQ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.VE3MJBSQ7LRFNTAH7CN2RJRXKN/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/13', 'v2.NOG6Z456QYL4XVK3SVW362I4U4/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.PKTLQH5J67EQ2CTTVMYM6GTVWT/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/14', 'v2.O24WHLSLWTHLZYYUEIBPMJF5Q4/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.EBZKA3RBL2KCXOP3CLY37YDVOR/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/15', 'v2.CITSNRRBOROWGNIHERUAERBVSR/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LQHZ77IONF4MWZGRGVACAOGIKO/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/16', 'v2.GACSLJ2THXWG6Y2YCAVNLSUWRR/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CMM2KUQQRI44ZIJTVQ6ZWZQZDQ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/17', 'v2.6KHJRW4S6ZS7OH2OHOEER5LJNZ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.2GX4C2RPRPFJ7C6ULVSKTNAGY7/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/18', 'v2.YIKFBAFYTK5PW7X5WRZRPEBP6C/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ME5ERNBMRA6FE6A23MX3WSVNRU/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/19', 'v2.NTLY5KTHOC7TP4I2JUGYN7YLIQ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7NXPOBYRWT3PQDFSU75QCEGFSE/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/2', 'v2.ZXGPSKBCE2DGAZV2CSPDBZFNA3/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.BDEWN4D45S3LD4XO7ERDRMD6V7/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/20', 'v2.GUOZXWBQUEA2OKNFRE2K6OUPEM/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.2IRKE6IQ45VP5ZDLJ7IKQ2KZ4W/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/21', 'v2.GF7KGL76RV5NXML3LQYGBBP6UL/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.U4RFDZWIQB6NYZGCDR3O5KH4GF/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/22', 'v2.YJXYMW42URHIXH6Y7SXLKH4NY7/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CGQYNLIXD6VCNBGHUCI3EDID67/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/23', 'v2.6S3SQKHAYTKUHOGHQML5EZF6DG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.JR72FQZ6DFMB6UPR7CELYU3TJV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/24', 'v2.VQ22E3TVTKD42JARE4GWXPBIIS/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.P3UAG2IL22VYFM7P4FYUMTQ33J/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/25', 'v2.AORFYZ53ZD3N6NMMAM4P7DDNUG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.4DC7FKT3B6KXB67F6S7QU52IIB/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/26', 'v2.NKLRX5EB4QYUJWEHOWC65GIAH3/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.WI4DNSLERTPTICTV7IKSFRX2OF/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/27', 'v2.5UHRPDURDSDODBMATA7ZN74CVN/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.HRHNSLCGZP4EGOORDJU5QMFZJS/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/28', 'v2.F3J6ZM43KIZKNZFKVYIAIEBDXZ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.VZPBJUH5ELID6LZYYXQWZBZ7PJ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/29', 'v2.PY442SEFNH35NZVCRV3KBLPNX6/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.5WJTIKM36HCVK7LR6P3ZW3YWAN/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/3', 'v2.7Z7WMJH36Y4FLNVYELLBDEXCIJ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.VN3XJ6XQS2WEOE4CXUL4KTDX3G/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/30', 'v2.JMPDUOMGHB5E4LGUOKGVVOB6TE/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.OOK3WCAMAFFXQLRKGZK3SCT4P5/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/31', 'v2.A3TXE5DONCUFNTTW2UJRC5NUAF/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7JXVH3PRUQ67UPVEEEEXOXEOOS/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/32', 'v2.Z53GLRWCDXYVGWQRHPATMCWWVJ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.5DADI4QCG7ETEWYPUWEY2ODSM4/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/33', 'v2.O2YION3NILB2XXHGOYTG3JLGZC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.OIGI6UGWTD7UWNYF2IPLDFF5DY/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/34', 'v2.ZF4PIUWHMHOSKNV33LYQWOGOSP/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ESWABUVAQFZVZ5UMH337EKZIFA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/35', 'v2.5B3IVRHCMAUP2W4WJMAYXMPWKA/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZNGERT2JBC2AKLQRYQWTNMQE6R/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/36', 'v2.DAV6LMXM7RZHQAP2MCCKM3L5GA/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.N6J24MVCS3SGWVCUJC7MAV5BKG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/37', 'v2.ROPKN7IPUSNUVNZ7QNCMMZE62D/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.EBTRJGF37V4U345NPDWB5LMQUQ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/38', 'v2.P6ITC7XZXEZNMSZQSBBV7T7GBY/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.6M47OUEPOHEQT6V3BYPVETNB3S/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/39', 'v2.BGMTBP5VWI3JZ5W27NUVQI77IG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7N2WRXPNRV6D3YIV67ENBUWUQE/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/4', 'v2.7GTPFPYZCOBISHO5WT6JTAHWUI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.NXGUA5IQCXJ4GOCPPNTGXVHC2U/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/40', 'v2.EMJ65LZYTABECNEAVVLKZD5LXX/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.62O7JSML3626HJNODSFI76SWLJ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/41', 'v2.AMANM45JVM7JQIJAS4LUK65ZAP/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.IO6NNGKDMUYR537BOJLAE672WH/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/42', 'v2.VINF3IEQ4NIWAN2NMFLDVOIKQX/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.Y2QIKNXURXNZIAZHGRPFZCHLWZ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/43', 'v2.V4ZMDVFT7EMQLI332JIMLJUXBF/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.FKRAA7GZEDAPV5EOHKKA7DUALB/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/44', 'v2.GFXENG2GFXXZ2YMPXSEWLIO4DZ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XUSZLOCIRBF4GY43JH2MNY6UFO/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/45', 'v2.QUZTEUCWVVXW7IAFXHRHXKMT2K/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.WGGJO6KPXU6R5J2737HZ72FLAG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/46', 'v2.QRMTVUX2CKSWAGARK7AAAJ63BI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.2R6N3H22PEBG37AFAKL2422CQZ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/47', 'v2.55QDYTFCVYJDEEFXKGVY3VYYX6/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.Y7WKQWLENXWLTKAOQP47ZDZWMF/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/48', 'v2.WF44MACJRAXNOFZAH3ZDRQWZ53/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZEOI2RIW3E4CNWC5HCWBB5QN66/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/49', 'v2.NQUQVZ2JYZDCA7A3HS7K6SFZGZ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CS2DRNLOPC35HB2G44SX6PBFLU/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/5', 'v2.IGBTGMJA7BSM4E3JL3CJK44RHB/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.BK35G6D6GFL64NQI7AOXRMCUTD/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/50', 'v2.ID36DCBXVME3DRXZJLS5O4H2EM/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.GCTK7MSEWEOOCGQ526HX7CKJQY/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/51', 'v2.33QKOA5JX3TR5F66TI2GRSSY4C/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.RL7OZPELJAARISEPVRBNYNIRTA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/52', 'v2.M7TZ42KFVXO6XAMEQLAIVMZKK7/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.375APF4YB3EAIF5YT6UVO743VD/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/53', 'v2.O7JLFNNQAAV3QOLK2IJGYATXAG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.BMW53PS4MV66VWCMTRUUHHGIWO/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/54', 'v2.CIK6TF7B2VNXPM3DRR2FWDTWOC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KPRKF6RNINWIPQZBCSFNFX2QMW/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/55', 'v2.XDIBTRVPQDVJZAWG5A76VP5X42/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.G2CAIU3S5W5OSTZWJANOQL4B6Z/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/56', 'v2.4M7G4BUQDT3Y4V2B5PLQJRVK7J/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.27FHQQSEID36UOLZUSZ4RFH2XS/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/57', 'v2.T2MXQLXFJLJJNEO33FYGH6NNWR/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.MQQZIBLQJSP4AHQGMNF6MGCSGD/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/58', 'v2.25ZI47EGEM2VB7XZ7IWWYFBIAY/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LATFP3D6XDZ7RQKTZ4Y4ZVIDIB/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/59', 'v2.3X36ENZSLNS7QYJPP2LVH6WJYG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.QL6LVL5H4432ZEELAH3OT6MGDB/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/6', 'v2.O666LZKT7CGMFZZQZW7ZW6XZOA/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.6SECEEXXSE24PFYXZ3CISARXHA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/60', 'v2.EYJHSHRH5GYXMQAERAKGAIO6SM/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.RK4SX3WHIKSEMSKAY2LAXCUI7M/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/61', 'v2.EN5O5GA2V3X4QIQITZRIRFCVWL/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.DEBBE6UMNJEGWPKG7GTILG6PTS/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/notice/62', 'v2.2EKBVVQMPWFSFRWPW32U73FKY6/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.2W5AQ7GYBWFIAMJTLICIJVEXIV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/0', 'v2.SJN6BODUY6CL5WXVUK34GQ3QB3/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.66JXCNEN4Y6LKVH476ZPFHDSEO/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/1', 'v2.NNDUN6MA22HXG6MNXJZF4FXSM6/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZZC6FEKRIMYTY6X37BDH7SWOS2/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/10', 'v2.L65ZO7VJV6K5BMKSYTOBWWWMT2/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.BSCHOIZSDE3GCTKS2AZ7ALNIBG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/11', 'v2.ESFYNRQW336GRVYZAOY6X37KWW/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZIVEIIQGIP4PZSR3BTWHCV2UAQ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/12', 'v2.JMC2J2CSTSL74QDA7TB6OCURJY/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.L3ONPCGEFOKR7SEV4H4W5RTITL/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/13', 'v2.LVKT5Y44WVWUQL4WEFFX7SC6MF/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.4L6IYDRGZHXUAC5BVQMGJJQ5AA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/14', 'v2.BSF4IZM6ZSEUHAAB4H23IUQFIA/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZZWBQVOEW735S4BYSM5GAQLXC2/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/15', 'v2.PBGFGSIQQMNHSVMQGTGAHSTIIG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.25DTLGCIO7Z3WMIYCAC6K4CGQ7/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/16', 'v2.EXEWVK2KLYWZU43OR6WJQOQQMW/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.RJF33Q6IOZO2P7UX6IWNTPMJOE/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/17', 'v2.O3XCA3KTDFFGFKJP2U2KIGIYJC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.NWTU62MXQAFA6MJ3KHAH4STVLX/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/18', 'v2.63IQ427OV6BJWE4EKRDWTTPCLS/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.NRTGNC3FEI7F2LJ6NQ6WC3XYKB/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/19', 'v2.MUQNASEEQP3FYUSEPQVBGG3E5P/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.EC2SBHK46US457UMRHWDLMF7OF/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/2', 'v2.3DWZNLYAZFV5SIYEKBDT6LEWI4/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.L36XIXJ75FMMA7QPQT3KNP4NGQ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/20', 'v2.GAGWUB4W6L6FVT7SFDPBJ6ENQF/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.QNTV5TGJUDNZCP42IVPB5WS4WG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/22', 'v2.MJIF7ORCQWJPTBXVWR6O3LV7PL/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ODQGUWUM75UUPGM5JHQF36FDCQ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/23', 'v2.ZK675VTCSAB6ULSQCYMUENWB4X/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.T5IAWZJ3TMR6CY3CVTGD6NUFQL/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/24', 'v2.K6CXBYYAWXEBGQXYJ2BI4A572N/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.5AVUX7XYAUDCSD7KXJTYL4DPMP/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/25', 'v2.UEMSTGRYFUJURA5RPI5DYMA6MX/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.N7VMMC4WUB6EJBXIWTZOYXRTZL/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/26', 'v2.5BKWJC2FERGZVCAXEX24CHCZSW/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7M2L2SOAHEAAWFLDNOJB6UTAIQ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/27', 'v2.FBGWKM6DP3WXXHOQFNTV36YUAM/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KTKSPFFEIJ25V6R6KKIB5XRB7A/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/28', 'v2.KNU7BG5IHHGSMEBV4BRTNIBM5U/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.BM67GUW2JVYMH45D3VF7RNWJZV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/29', 'v2.NQ5BQTILFHGU6OYJY7Y56WBBW7/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XNZYV6LQIQBPUFSWIMIDT6QYRV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/3', 'v2.4QWKW4QGGCRG7C3YIORCKC6UZW/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.C36W65JP2FDG5HMG4DAK2H3XWA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/30', 'v2.OSTF5JAKKTIWYC6MSWFGNDDF3M/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.EVVXOPP5GPT6H26IU35YS7JMNA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/31', 'v2.CMIZ42C4SY3QXYHF7SX4UY37WL/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.QLI26YEIAZRPXVUBAMVVJBIODQ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/32', 'v2.EUTXTYPO24CIRMI5CZA7O7XWAB/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.UE2RFIM46CSTCT26NW5YG6G2NX/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/33', 'v2.PGZZJFHG5PQ2GYBDFBCOBHORFY/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.H5DNHUSAJ5Y4GKRV4G3VQIUKCE/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/34', 'v2.RDX2OXYWVYBMSK7EK72DSOUCML/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.V32YG7HOSNEWUTZ7MPNMRCACVV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/35', 'v2.UZWYQJP5IOYC53S67WTYM5PSI6/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.M5R6BXRTBOM4CHE65G6CFMNLXT/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/36', 'v2.FE6V3C4OJPPMSEZSO4X56EXRE4/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KGNE2YZZONWEIKOSTVC453SHY5/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/37', 'v2.CMJ6UD2UJO2OM72CUZEMXSYJJ6/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.MOET3UHDFH7J2JB6KXE5F5SZ7B/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/38', 'v2.YMOULYSWC53LHOAC6RK4HVRQIY/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.GJKC2RJKNX6D7YZJOAQBRGLQ2U/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/39', 'v2.7WMMC2GFFGKGNZWCYSMHQK32MB/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3D2IPS7GYS4VEW7PBIHW655FR4/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/4', 'v2.V6QCVZWVHEQNYPSTVYAH5ZLOHP/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.P7RFEE4H2MF5M6UN4H6NEQESSS/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/40', 'v2.M42AAT2HGGL4SDBSR2KLSCJGTX/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.FKAPFT67ZCY2MOZT353TJIKV2D/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/41', 'v2.TJQFUATZWQGYY4OHM2F7AOBYUI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.NVIDQZ2I4B75AM2I2TIKNX4IOT/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/42', 'v2.AUIO42K42POFOYYLLPLCWAVRKN/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.VUJEMOO7BXPREN5P5ESDURVUYI/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/43', 'v2.BONSIQB2NBL7XCKHOHTOSBDJOU/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3QWB47N5OYAH7LKWL7HWFSZTAH/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/44', 'v2.H26RJKWGR4KYMVCJEQO3TQCW74/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.RA4BTOVQDTVZMLDONKXBLBBETH/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/45', 'v2.H3555DJY34RZVA6PRQQYW6SZT6/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.FQSX2CCBNWO6V33DCDMEVVWHNQ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/46', 'v2.YZKNC42FLDP7UJDYT2NTMLS6YK/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.URSLGT4OOJXBPO4EX2NFG7PLTM/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/signup/47', 'v2.STKOTIWH7T2Y6V6VG5QVW7MXW2/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KWRKW75TJN6TLLOWXHYZTI4H4M/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/48', 'v2.VCIV7J6VAAJX2S2DBGT24Z5XQR/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3FPZLF7VO47IZGMVCWJ2VJCVKL/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/49', 'v2.RYIKNC7TSOY3C4SOWILAQ6Z5TE/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CTIH7ZOTQOUK552SWTIWC4Y4D3/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/5', 'v2.IHSWXVXSGQ3EDL3KKXQNN6NLOO/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.HDDFLXYHL6HQHO7DWVM27JX3BN/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/50', 'v2.DFTMFE45I5IAJBEARNYO43BDDZ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CEN2SVUDWWMRO5JAKSOE66F73G/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/51', 'v2.2QN5VQ6DO7TSDWYSXL6XATNYUD/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.HCFLDNAQMQU7EOVT5CWTTGBXBD/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/52', 'v2.JYROMA7DW7BJY3GZFEIHDFX5U2/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7PHQTBV4Y5AZQ32HVRF2P6TBDG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/53', 'v2.IRM2RGDZ3IW2477RH5IIDTZIEA/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.BKB2ZKDY5PLOMTYGU5N6PFLVIC/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/54', 'v2.YZCWM2MW4MYQOEN7D3LV5OWRUR/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.QNYAPZLABHCOVIK32KW43Z2FIL/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/55', 'v2.4CGDFGJHR4ZPWMTQIFX77EHSVP/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LHK2CVAFGA6Z4M6TVVZE2OJY5P/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/56', 'v2.ZU5V6FIPNWFSNQKRFIUQCNKQD4/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.BI3BEHEVOYCP3OPPEXDFN2Z4QJ/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/57', 'v2.NSQ7TTKVZT4MPF63QO3DJUNMBG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.QQFEIY75JQRBO2BYJDOZRI47CG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/58', 'v2.UKJSMLI66YZX4YZYE32ADYRICR/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.IBOPKPPMGZTPGVQGBZQ43KJVEX/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/59', 'v2.KJL4UAU36KPQBRTTXRNQFT3E5E/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XWVRCS2GCO6HYOB2BXILQNUTXH/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/6', 'v2.GMPIN7H4XBMSLUHFP3OUIACTQC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.NVNXZB5QJXHGLTTQSHWC5TRXLG/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/60', 'v2.K5S5OT3FZD446GAZMLEE27QQJL/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LTCI7BRMH5BJAEVQ5YFPOSJUO7/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/61', 'v2.46PKHMAVJFRX6ZVB7Q4HGGJEIC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.K5SVUCVUZN2WBCS7EES7WTJZQP/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/62', 'v2.74NNS52VLNNZBE5EFRLE4MYLNQ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.4CEVWJP63NYBDWHXLHBIEU5HPI/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/63', 'v2.IMHYJPYWUKMPSVLUYUFYPE4IAM/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZBT6M4E7G3RXQK2J3W2ZILSNNU/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/7', 'v2.I4FSBYFRHMPWESZ7FWPO4U5D3M/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.6JQVRZ2SGLKNXQEZT52AWHELPA/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/8', 'v2.FUIZOEJIPCWFSSBPV5HITLODMC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.E3T4SO4AN5JJ54LFSCYQMZJCSE/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/signup/9', 'v2.NMNT5NYV2WIYYUIWQCYK6OSWZV/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.RYZA62EOC2COTXMYNXCHYE34VV/v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798739013287915),
	('~fleet/audit/0', 'v2.DPSL4PLNZANE2JG4VRKPCGFJ6A/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/10', 'v2.FLR7UAT6PQVPD6PXTCUAUWAQVF/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/13', 'v2.ZVYD3MFCY2RG3KKL7WBW4QGVID/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/14', 'v2.BHVAVSLZVNGM3YETFGKSHEM6CQ/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/15', 'v2.VJLV5BNFIVVGINRFHFTBQTDQ2B/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/16', 'v2.QEGQBXIL2AEZFMYEPVUEYJZZN5/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/17', 'v2.GTSCEGWAGJWE3E5PQHUQFO4ZGX/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/18', 'v2.GHZWBMJXSSXVQEOGRX6U5I7ESG/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/20', 'v2.23FXHUG25ZOJWBY7Q6ZBZ7HHZX/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/21', 'v2.3BTH6KMVLTJXBEGF2LQF77SRG5/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/22', 'v2.TRZGYSWKYPZHP2OGYUHOXZACOW/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/26', 'v2.AEXWDMKUDSEA5QMYVW6Z4WZCW2/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/27', 'v2.EP3QLC4ZCXFASLPVMDQMKMJBJR/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/29', 'v2.XSOKCXZXIZOW7YWWJZC6VXKVKF/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/31', 'v2.I5M24IYZAZXIJJUTX6C64JLOKA/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/33', 'v2.UZWQG5Z4EXN22BMZG3N75JFTUO/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/34', 'v2.4P476THTY26A67AA232D6ORRCD/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/36', 'v2.EYH6F2BXS6C4KDJ2L22S4CZGOK/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/4', 'v2.Y3ZJBFTNU4CNMKRVNLUQKE6TEN/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/40', 'v2.UEYVRFTDNPCMN7AJES5Q744ICP/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/41', 'v2.Z4UXJZKAPNFCL6GRSH7BBIRL3X/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/45', 'v2.7NYOC7IVJS4OQG76NUFAYJ5KD7/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/46', 'v2.SV3KD3GOI7NH25SFAPP3ARETDD/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/47', 'v2.7QG4OGJBEHDTX4KU3LNZADFEYE/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/51', 'v2.THYYGQBCYXVC6WA4DULKBJICO3/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/52', 'v2.J44DL2LZCEAO2SVKAZAGG2TBR5/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/53', 'v2.XZOIGDMCDD723OQMQQHR3M6FO3/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/54', 'v2.SDATG4VNQQR3OTMNBH5DONP4MC/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/55', 'v2.QSKJOP5QTTWDMASWF6NWMID56D/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/56', 'v2.4SBEWVK2Z73UP2OWUC2KLQGT6S/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/57', 'v2.WITMWHLLLKX2VN4S3KOBB7D6MI/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/60', 'v2.BPWB6NOXEVDRNZC5DO3V4STFIS/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/61', 'v2.2DAUTPHJOCLLTRV7MDBKSU5DNP/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/63', 'v2.YQ2IHXVE3G2RX6D4KCSCF4KG6C/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158),
	('~fleet/audit/8', 'v2.2LESZMZPMZRJXVXEJFUYML6N5T/v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798739013312158);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store 55572dd5f1a1e88d1aae6df7199d4255', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~fleet/import', 'x', 'v2.L7RHQ3Q77FGOBLUZN6J4DQKVW5+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739012996849, 0),
	('~fleet/notice', 'x', 'v2.M6GC3I55YJMPS7RAX5MJIYTZJV+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739012996849, 0),
	('~fleet/signup', 'x', 'v2.4K3IYA2OHIQ2XESV57B72J7YNL+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739012996849, 0),
	('~', 'x', 'v2.ANIT5JB7WKBGIMTMS32LZTZY72+a-7-8-2i07c9kovobze~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798739013037980, 0),
	('~', 'r', 'v2.T7SORJV57VM7PKXQTHILEE2RG6+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798739013245967, 0),
	('~fleet/import', 'r', 'v2.POA5Y36X6LUL7KJBAWJ2R3ASKR+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798739013251014, 0),
	('~fleet/notice', 'r', 'v2.2OIA3G6ATZMKDFUNVUDJX6CGEY+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798739013251014, 0),
	('~fleet/signup', 'r', 'v2.I54XLIHLWW74KEBS7XQZWJQZ2D+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798739013251014, 0),
	('~fleet/audit', 'r', 'v2.TWUWNDNCMEULJWZBU4E3JFLZP3+a-7-8-334yr8uadeeq7~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798739013256385, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/import', '', '', 1, 0, 0, 0, 0),
	('~fleet/notice', '', '', 1, 0, 0, 0, 0),
	('~fleet/signup', '', '', 1, 0, 0, 0, 0),
	('~fleet/audit', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2cd32f10ee96e682760c73c1d1c32981a', '1274'),
	('01a2cd32f3a6842f764d19a1f448d96691cf', '1295'),
	('01a2cd32f3a6842f764dcbefe6bc4e81b64e', '1305'),
	('01a2cd32f3a6842f764de47ccd52e342afa2', '1308');


SELECT pg_catalog.setval('fixture_schema.outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('fixture_schema.quorate_inbox_seq_seq', 13, true);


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
