-- Written at 2026-12-31T17:42:17Z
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
	('done', 'order', 2, '01a2cd31fd2bba356dc08852d4bd0ad4', '01a2cd31fd0873ca72d84ac8f1ef80d7', 1798738935048337, 1798738935083474, 'DONE', 2, '["closed","",""]', '781', '{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.0481787,"finished_at":1798738935.0833948}'),
	('failed', 'order', 2, '01a2cd31fd49c5379524a440710850e6', '01a2cd31fd42cfb1d9d6d958a9586206', 1798738935106996, 1798738935113607, 'FAILED', 2, '["failed","","","parcel lost"]', '785', '{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.1061287,"finished_at":1798738935.1135604}'),
	('timer', 'order', 1, '01a2cd31fd6990610e95b3f50530683b', '', 1798738935145416, 1798738935145416, 'RUNNING', 1, '', '787', '{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.1452253}'),
	('far-timer', 'order', 1, '01a2cd31fd9cc5010048d60c98d2308a', '', 1798738935196338, 1798738935196338, 'RUNNING', 1, '', '789', '{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.1960938}'),
	('mail', 'order', 3, '01a2cd31fdc6ae8a0f9bd43e9a9d8f31', '01a2cd31fdbd9410db8be4c4fe99cc43', 1798738935222679, 1798738935238427, 'DONE', 3, '["closed","",""]', '796', '{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.22254,"finished_at":1798738935.2383778}'),
	('52b40da40bcaa818678f5c8a73711a2e', 'parcel', 1, '01a2cd31fe0190f85a2697d4cd979567', '', 1798738935297769, 1798738935297769, 'DONE+', 1, '["shipped","","parent"]', '799', '{"id":"52b40da40bcaa818678f5c8a73711a2e","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"52b40da40bcaa818678f5c8a73711a2e","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.2975993,"finished_at":1798738935.2977033}'),
	('parent', 'order', 2, '01a2cd31fe0a91b733160941ed739967', '01a2cd31fde01cc99abb558c3ea774ec', 1798738935264117, 1798738935264117, 'RUNNING', 2, '', '801', '{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"52b40da40bcaa818678f5c8a73711a2e":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"dec273eb89ac3236abd6c6b9fd155896":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798738935.263743}'),
	('retry', 'order', 1, '01a2cd31fe3aeba51cfb3e50b8219c6b', '', 1798738935354551, 1798738935354551, 'RUNNING', 1, '', '807', '{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.3542237}'),
	('halted', 'ledger', 2, '01a2cd31feff3589d9f87fde5eced744', '01a2cd31fecae2577e2f88336d2955e1', 1798738935498272, 1798738935551671, 'SUSPENDED', 2, '["","","","an event was parked: books differ"]', '825', '{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2cd31fe97d3aad563a2b152425302"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.4981284}'),
	('parked', 'order', 1, '01a2cd31fe59b019384331a550f08353', '', 1798738935385628, 1798738935385628, 'RUNNING', 1, '', '813', '{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.3855178}'),
	('cancelled', 'order', 1, '01a2cd31ff7ddfc3311e8165302a3ce5', '', 1798738935677172, 1798738935677172, 'RUNNING', 1, '', '837', '{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.6770008}'),
	('suspended', 'order', 2, '01a2cd31ffa34d7694bc76db00e2969a', '01a2cd31ff3afea9a804639e51edaa76', 1798738935610240, 1798738935715271, 'SUSPENDED', 2, '', '838', '{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738935.6100686}'),
	('quorate/fleet', 'quorate/fleet', 2, '01a2cd3203b87df6395c4c4e9c1801ea', '01a2cd3203b166e59d6b01aa64f0e914', 1798738936753654, 1798738936753654, 'PENDING', 2, '', '856', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(6, 'order', 'timer', 494660523810, 1798738995146, 'expire', '{"id":"28355ca16fee49b0ccb1904272869b30","kind":"timer:expire","created_time":"2026-12-31T17:42:15.145349776Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(8, 'order', 'far-timer', 494660523814, 4952338935197, 'expire', '{"id":"6fb49a1f198fbbeff05855f41288e7c9","kind":"timer:expire","created_time":"2026-12-31T17:42:15.196249782Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(11, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"17a9be6c83af75d8c821bcf500d3935d","kind":"mail","created_time":"2026-12-31T17:42:15.222601441Z","received_time":null,"data":{"Log":["mail"]}}', 1, 1798738942798, 0, 'mail server down', 0, 0, 0, 0, 0, '', 300, '', 0),
	(13, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"672aad9e75f7fdb6085412dd1b9f58dc","kind":"mail","created_time":"2026-12-31T17:42:15.229049185Z","received_time":null,"data":{"Log":["mail","mail"]}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(20, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2cd31fe3d8b67144994d1a191cff3","kind":"close","created_time":"2026-12-31T17:42:15.357797728Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(19, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2cd31fe375e364b06bd785e8c577f","kind":"charge","created_time":"2026-12-31T17:42:15.352002711Z","received_time":null,"data":{}}', 1, 1798738940678, 0, 'bank busy', 0, 0, 0, 0, 0, '', 25, '', 0),
	(25, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2cd31fecea0d3ac5c47a11c926dec","kind":"close","created_time":"2026-12-31T17:42:15.502648603Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(22, 'order', 'parked', 494660523792, 0, NULL, '{"id":"01a2cd31fe5c5e85e75c934028a92ff2","kind":"refund","created_time":"2026-12-31T17:42:15.388499328Z","received_time":null,"data":{}}', 1, 0, 1, 'bank refuses', 0, 0, 0, 0, 0, '', 25, '', 1798738935533),
	(24, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2cd31fe97d3aad563a2b152425302","kind":"audit","created_time":"2026-12-31T17:42:15.44793118Z","received_time":null,"data":{}}', 1, 0, 1, 'books differ', 0, 0, 0, 0, 0, '', 25, '', 1798738935579),
	(29, 'order', 'suspended', 494660523810, 0, NULL, '{"id":"01a2cd31ffa7fe34ea6bb0e331972a47","kind":"close","created_time":"2026-12-31T17:42:15.719525876Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(31, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2cd31ffb4d8162c2f699e4b88f67d","kind":"close","created_time":"2026-12-31T17:42:15.732987037Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(32, 'order', 'delayed', 494660523801, 1798738995734, NULL, '{"id":"01a2cd31ffb5e0ad6ed4a6d7b8bda66c","kind":"close","created_time":"2026-12-31T17:42:15.733964017Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(16, 'pallet', 'dec273eb89ac3236abd6c6b9fd155896', 514012027654, 0, NULL, '{"id":"dec273eb89ac3236abd6c6b9fd155896","kind":"start","created_time":"2026-12-31T17:42:15.263980165Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}', 0, 0, 0, 'running since 2026-12-31T17:42:15Z in process 20396 on vm,until=2026-12-31T17:44:16Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(30, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2cd31ffb03d1e1af1798372f101d4","kind":"work","created_time":"2026-12-31T17:42:15.728026237Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-31T17:42:15Z in process 20396 on vm,until=2026-12-31T17:44:16Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(34, 'order', 'cancelled', 494660523804, 1, NULL, '{"id":"01a2cd3203acf9b014f92dc37b95a20f","kind":"fleet:cancel","created_time":"2026-12-31T17:42:16.748663959Z","received_time":null,"data":{},"meta":{"quorate_snapshot":"1798738406/853:853:"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(33, 'order', 'cancelled', 494660523804, 0, NULL, '{"id":"01a2cd31ffbe686c4cbb2c34c4b642e9","kind":"work","created_time":"2026-12-31T17:42:15.742107135Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-31T17:42:15Z in process 20396 on vm,until=2026-12-31T17:44:16Z', 0, 0, 0, 0, 0, '', 0, '', 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('done', 'customer', 'ann'),
	('failed', 'customer', 'ann'),
	('failed', '.error', 'parcel lost'),
	('52b40da40bcaa818678f5c8a73711a2e', '.parent', 'parent'),
	('retry', 'customer', 'ann'),
	('parked', 'customer', 'ann'),
	('halted', 'customer', 'ann'),
	('halted', '.error', 'an event was parked: books differ'),
	('suspended', 'customer', 'ann'),
	('cancelled', 'customer', 'ann');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 1, 0, 0),
	('~fleet/ledger/58', 'v2.643GLIJNX5SLY4YAQH55MI3RI2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949598556),
	('~fleet/order/24', 'v2.5PARL2FTLYKALO7ERRZHGB5HW7/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949598556),
	('~fleet/parcel/17', 'v2.2N6QECW4LMZLEBY2ZQOZYZY3WJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949598556),
	('~fleet/publisher:mail/29', 'v2.4ZBAZDI5ULUPUH3M4Y5TYCNMSW/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949635579),
	('~fleet/pallet/13', 'v2.7GFDW44VVGIE5QIZ2FRTQK7UKD/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/14', 'v2.I24Z2WSITA4ZJEVYOKRPYUTHOQ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/17', 'v2.E3KN5D2VVNYACZO5KEBMAD2Q6Z/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/18', 'v2.TJ4MVZGGM44C5DMGE3DTVSRM7U/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/3', 'v2.EAVRKLSQGFDXC7YF2YHCUNUS7I/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/31', 'v2.IQ7X5MFVGVFAV47EDP32JOPU4C/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/32', 'v2.CUJQ5VSFXXODL4ZGHUV43OWLUV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/4', 'v2.W2P2KVEJWCJXCHHFDCOYT2NDTQ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/40', 'v2.NU34KF7Z3PCFLQYCFNS5VBSUOF/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/42', 'v2.2YERKS4GYOJ6BLEEESXR4UX24H/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/48', 'v2.2FEX7LCZOYEVPJQIIBZXPQP5FZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/5', 'v2.DIVOQVW5KGZGSCSB45ZWUNY7P6/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/53', 'v2.SHNYD33U6BWMGILOAFFQDOCGQ3/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/54', 'v2.EDRFOIWLSIP6GNMBR7A2QOCDNL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/55', 'v2.AOMBOV2FEZMAYBOMEJ6536I4OI/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/56', 'v2.AQDUSE4S442H25HYSDLOX4ISDR/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/58', 'v2.3UHSIDA2RCEUNE2W3OTH47BC3M/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/pallet/7', 'v2.OBMTISJV3AAHRQ2YTTZWPOEKQJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/parcel/43', 'v2.7HINKBON5M3FZA7CM7JCBHXQQW/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/21', 'v2.RS44NUSTFFXAX2GQV7BQBQOOZH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/23', 'v2.OPKFDTTXVSYXIX66AEXL6UUG76/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/25', 'v2.WXTPBPN3VWP7G7QZLVNIHSCNR5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/39', 'v2.MKBMPRVOQGTE6ZNJ5UKN2YN57M/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/44', 'v2.4BOCKKRMVSGH7EAI4MYBIVYAK2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/48', 'v2.X42OXPFO6YR2AFDKCI7PMIL675/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/52', 'v2.BKB77S42RSR4AO373LF3G4IBPM/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/54', 'v2.5SRFMYUJ6UEJTRKKYK5JVBQ2PV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/55', 'v2.Q5J6Z57CNDO33NRYQMQSCQBXRB/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/57', 'v2.4GOZQOOG5IRAA25ZDWXTIWQGVW/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/58', 'v2.T6JUFJQOK2DULVPVLHUTA3KRTH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/61', 'v2.DYBD7BHWGKQ3L3GFNI3OK6AVYF/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/62', 'v2.EK7UV3QMAVYBNNDM35ZEJVLI4F/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/63', 'v2.SD4YJS654X3W5XVSDYXTVWLOSS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/8', 'v2.2MFP6REVTC7IF2EIQR5565URZS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/publisher:mail/9', 'v2.ASUAQF2GHDT5ZFNAWRIQVDK7WK/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949705966),
	('~fleet/ledger/0', 'v2.XPF3M42HAZLWN5H5QWCSU7HFYU/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/1', 'v2.Z3XWJBRKQQFNSSRN3AMF2XRTPE/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/10', 'v2.ODBOTFUFO57AVAXBEP72HU5GGS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/11', 'v2.Y6AM2BMNOGKMCXF4LY6NQKDQTW/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/12', 'v2.HCIZY5MYCIAWXORSDR3JPHYNJT/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/13', 'v2.KURHWJS7VW4ZGZQV6N47AFTUV6/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/14', 'v2.DYUUEMTE2OOZHNCLLIZYBFYZLK/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/15', 'v2.YYUYYBMECXKZJGKAM2YJ3H5THD/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/16', 'v2.XRCHVNHLPN46HK222NEP64Y6H2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/17', 'v2.S36H4WKHUSPIZNZMB2K7F7WKOZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/18', 'v2.7OGHQ4HCGV2DWHKFJN5OP5OZNH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/19', 'v2.XCCZ4SG2ELVNAHTBAWLXHRRV7D/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/2', 'v2.27TAFZRPD7RGLV6THOTZIDPFDE/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/20', 'v2.W6MZRDTHUM76GUQ3L6LSR5K5BD/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/21', 'v2.PORQIUGLFBZNPINRUU5AKLAQDR/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/22', 'v2.JAI4NVN43WBN37N7C5QJATROAL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/23', 'v2.6HM3I5NLYQN2CYRWK54MRGDSNF/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/24', 'v2.QCEE4ON4XZXBPWKHRKJXMCFVNL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/25', 'v2.P3QB6YTRAHKT3QGZ7UGARYDZAO/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/26', 'v2.VT3EPQQQOZTLBPH7AYFTW5EBX2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/27', 'v2.4EM3TW6BKIQ7XU6UL6NHV6TRNC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/28', 'v2.7POQHZ7HUTMPMAJUQX55LETYJ4/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/29', 'v2.DI6BQMVKCVRQ4LMJD7XI6ZB3AZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/3', 'v2.MAYA4QR5FNHSIF3R5ARKQGCV4V/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/30', 'v2.BQOKOW6CTEF2WKVSDUF2JMURLY/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/31', 'v2.W5NJOMIITBQ5BXYZNTC6G3SOUM/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/32', 'v2.ZGHYVS3GXBIRZZVYUZZ6JTVQVC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/33', 'v2.AQNKVUK6ZL5RCAFEZ7TWBFOQVP/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/34', 'v2.MF6HYJKRJG3SNABLMGBMCXATPI/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/35', 'v2.IZVJ7LI6UI2OGEDM6ENNCPHOER/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/36', 'v2.R3VM6XVSG5P724DKQ6ADC4UUNK/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/37', 'v2.MEDRB6KEFMYMJME3XXLSXSVW5R/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/38', 'v2.T7BGTT5LQ2N5N2GTD5DRES6WDT/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/39', 'v2.BENQZWG2US5XM3KDCVGD4XKELF/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/4', 'v2.5YNSXNRKNWDFQUMCL5W45IN2FG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/40', 'v2.LKUDL7EF7KXX7VTINRBIJAETEH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/41', 'v2.HCFN5G4XJ34IGWLVQXSYPCAHSX/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/42', 'v2.CHGMKLGTYTIES2OYEA23DG6G2Y/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/43', 'v2.NLTXSKK4TRBR53FWK4NHI634IA/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/44', 'v2.JACSQM2UG2GN3EWAOQ5YQL4GKV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/45', 'v2.OJDFGAN2D4756EKZEJG3SEKYDL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/46', 'v2.SBGT4WM5MCIEVAEXUGFIV2ZQLP/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/47', 'v2.JRDOWU2W4RC25LEPGL7IBIQBLH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/48', 'v2.HJLCKBWOSPOV44YX3PEJDY2Z5B/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/49', 'v2.IVHX3POJANVLHBFW23VE6E3NOR/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/5', 'v2.N47WUNOAH3P4MKO35RRLWWEUM5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/50', 'v2.4HVVHP5AWXQOFLQG3NXVSX7GSA/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/51', 'v2.KDZPPA3PI66XI6QBOFF3DIHPXB/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/52', 'v2.IC2KU54ND27XOXUJBVRGUSVGUG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/53', 'v2.XEUT27TM4T57TUBZOOSJEBD3W2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/54', 'v2.H7YNHYOVKLCR23RGWKO6GNWJYA/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/55', 'v2.J66HJ56BB4ZTHJQOZUGV7OUXJH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/56', 'v2.JGTQ5CBG4CKTFUWMN524DMBNPI/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/57', 'v2.APJWGPGQ5GPX64RLXLG6PGWG67/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/59', 'v2.XOZIFG4BGU2UKQLDA6LQKMKGPB/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/6', 'v2.OVDGCXOPDLHVHTQEGEMAEO6ET5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/60', 'v2.56BPQTM644RW2SO54NXIAXEEL3/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/61', 'v2.DRUATII3LMHVG54663FYENVWOL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/62', 'v2.PBH7PQQACLYORVXWNLA4EFMSCP/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/63', 'v2.HYMAPCMU67FZWGRVFWV3JUSSBJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/ledger/7', 'v2.5X5IN5N466VKEYAL3QC7VWWNDZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/8', 'v2.2FP2E5OTIM2LI4QOFLQ4BQYMJL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/ledger/9', 'v2.Y6CT4ZTK2RRFH26MEIQ5OUSDIE/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/0', 'v2.TYOOGALWXGKREFFYNPL4J2VNMM/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/1', 'v2.D7FHCZQC4ONZA2GM7MZW44ZBWP/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/10', 'v2.FLST6VMOP3OZXPXGJNWR6B6VIV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/11', 'v2.5BJPYDJ2JCLZA7AXHOEJGHOOEZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/12', 'v2.DNEP2MNM5WWVXJH5FYMG3FHIPA/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/13', 'v2.JZJGUTEHEZWJKOIXZOZYMMY4SZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/14', 'v2.LTLVQCDJ7VCRHXL7DJIEERJKXC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/15', 'v2.S5VBYXUFZK254RY7PWVX6LS7AJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/16', 'v2.RUBM5Z32LU3NUMLGASSF25LB7C/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/17', 'v2.F5NIOFM5KR2O3H6KCIQHT56EWL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/18', 'v2.SBULLMSW4EVMRBBER5YZ3J2HQM/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/19', 'v2.HB5T3SJMBE5JRQFLRDGI7JNYKE/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/2', 'v2.ULUFWOQPC5X35CZPQNPAAJPBWX/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/20', 'v2.M5V5H4OEHK3L4MHCUMU7DJNTED/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/21', 'v2.LWCOETD6MP2FYCUMANTCRYFJTA/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/22', 'v2.XIRTPY52KQCCTYTNQP72CAEXFY/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/23', 'v2.AOAV3PBZ6WFUAFTFG3RF5T5DGG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/25', 'v2.5FFYPAZ5B2F3CG76YSIXLPZSZS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/26', 'v2.J5ZGMKPH4UKU2YG2J2KIWTPFZC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/27', 'v2.Z5WR3CK27P3A4IGRXVNRX5Z2DQ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/28', 'v2.CMWQD56DXS56RUFYCIVJWUNEWR/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/29', 'v2.YOEKIR34SPYPOZ35PCZXGTOVYF/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/3', 'v2.CS4WOCKWETD6OHQPK6GIWWLRXS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/30', 'v2.ILORMEYIH2TPY36CUJHLDSSLYZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/31', 'v2.BRAG6VJVXZ2L2SA237VSWJAFDH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/32', 'v2.Z6RKDSGZ2LDMDETPBPADS56PL4/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/33', 'v2.57U7RATOC2NUML3UVZWM2CT5OQ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/34', 'v2.6KZ24DACF3DKSL2TW3TCCR26RC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/35', 'v2.L3QFU4NCARA7IAAK2DCYIHHOFW/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/36', 'v2.COQCOVPUGYB3ENOJEY5WKQI54H/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/37', 'v2.C5V2TLHBXJHM4NUGBLMX3P6CPH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/38', 'v2.GBQK6VCGK63DIW45FMSA5FDYK6/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/39', 'v2.NKOMQ4S42MGTTSRK5MBIEUIIGP/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/4', 'v2.YL7CJPWFM2ITWOUWL52KFRE3HA/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/40', 'v2.PQ22XC7U6LVWTSF4S4MT2MIPKJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/41', 'v2.GKQIKSMS2OFVQWWTD3EJVN2UXE/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/42', 'v2.TZBHF2VRUBL74OYR7B2WZDDFK4/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/43', 'v2.DIZFZ6NFFYSY7MPHYPXKKZI3XJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/44', 'v2.PXZH6RWXNAGPIP2K3RYIDYUARG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/45', 'v2.NQWZUNSQ36K6UIIOSRGFVEF2QC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/46', 'v2.BFV5V7GM35GW7YOXTNNCWMNEWX/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/47', 'v2.PGL3YRW37NLJP6QOS6YZZOECJD/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/48', 'v2.IFNKQXHBL6CA4O5W7B643YP2HX/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/49', 'v2.XX3PFSDGVMPZRWY7MPWGUHNDOL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/5', 'v2.JAJXLS3SUUHMHH7TF5IPTU276A/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/50', 'v2.42RU5TQWM7HDDHER27MMWLCNHP/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/51', 'v2.O7JT52V7ZCCXKHP3LUKDCIASTZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/52', 'v2.WSKEU63XZLJJ7FBUVJMZF3LUXS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/53', 'v2.AWNYIL57TWSD5B6RU5QOG7WBSG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/54', 'v2.6KW6YECKNA55ZT3G26YANKLTSV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/55', 'v2.37AT54QXQHL7QPGRNLYMVEUWQT/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/56', 'v2.7LQTFODFZBPZX5PVFSFKU7BUZT/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/57', 'v2.76V4ZHUZM7HW5W5BZF7STN6VE3/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/58', 'v2.HCU2ML4JVDRGXY2SUEKTHCFOZ3/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/59', 'v2.MFOJH37NPEQANY6FQTCT72USBG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/6', 'v2.BTEPEPSWY744AFKQQX57MLRAZB/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/60', 'v2.RFSULMNLZUMRLN6JGVYC7SS4HT/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/61', 'v2.23MXHFZOXWTCHW32UVSEGIZP4Q/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/62', 'v2.R54LVIMXZ3VKRVU622LHI63P4V/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/63', 'v2.TDKXBBMBYVNRXTMQ7XPKZDMWIS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/7', 'v2.XJLMBOWICKXNX3WU4EPT52BIWP/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/8', 'v2.E6KE42ANIK3KPQL2GDZKYGARXU/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/order/9', 'v2.E4SFLSZAULHFJKKEXUKKXEGDOU/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/0', 'v2.D4OR4L2O7QPG7KZ3MF7RISQE2G/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/1', 'v2.IMP6NXRS5DE6R7LSRMM33KSFVV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/10', 'v2.S7F2HBT3CPHW56ZAMNUZ5UH73J/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/11', 'v2.YNZPPPDOLDBFNFMQ4JOVPTOW5D/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/12', 'v2.FQSVJOBL66TM3N6W7REKVCYPFB/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/15', 'v2.6GTYBNOVILEASHBE2YQNKRD6QD/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/16', 'v2.5EEK4EEFCZBD35GYRKXWA4B5IB/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/19', 'v2.OV22HCEYZ7G45AQFZYK3WD2OTO/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/2', 'v2.K62NC27B76CL5Z4GCIQUDTYD4Y/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/20', 'v2.W67IADJACSO5B6YCPQYB2ZDE2T/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/21', 'v2.CFCF23R3OR77LEU4CGYPQCPHCH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/22', 'v2.7YO2FVXXOALFFOSD46CR3XVMDI/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/23', 'v2.ZKRUZBXQM5G6IVZHWW56EGLMGT/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/24', 'v2.3WST2ZGN6K2WEY3BZH7BCY25DF/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/25', 'v2.37XRFKBK3W3XSZFRBPJUU2NILF/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/26', 'v2.OED6L4S73AMZITWTV42FBBAE6B/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/27', 'v2.2FU33KHM4RRFGBSBG46ZZ3JGHS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/28', 'v2.6A2AVBLRUM53IQ6NPFZJESZ34Y/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/29', 'v2.6R4TP3ZDOSOQFVB5UG7E4TNZJQ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/30', 'v2.MLPLQMUSU2YMQPMEYUNIW7LZ6M/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/33', 'v2.EQRFSWVO23YV72UZA6BWHFI4L2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/34', 'v2.VNKK3J55I3HPOUF6BODM7SUWKX/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/35', 'v2.37GVQRRF45Z446CPG4HD45O5P2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/36', 'v2.3RSPR5FHB5SQDCQLM6SBFET2PB/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/37', 'v2.5HA3UQI6Z5WNG3TRFXMC4DWAAV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/38', 'v2.V2CJ6OPBR6KBNG54JMGXPWVRAV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/39', 'v2.IIJ4SIG2U3LCVHBVYC3OO3ZICS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/41', 'v2.ZVEGZTJUB4M2D5BLVEUVXOZLZL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/43', 'v2.D7YB4IPQPKZEC3F4CWLHS7N5M5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/44', 'v2.3PLOZHMT7KC6IYGNAB6E7EEYLJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/45', 'v2.QUJX322BLVOWWKLSMBXYEPHYYK/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/46', 'v2.4KWGUTZQI6GDV5ZSY5KGNI4X4D/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/47', 'v2.4YMDT5ZQS2N6VUR5WMNO4A6XQL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/49', 'v2.MZ2XYD5QNBE7ECYFX3EQFV3FZG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/pallet/50', 'v2.7JJK7WCHEPUPYMGSF2Z74YR4UY/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/51', 'v2.VV7GMYE6CGOOJRINMOYCFNMOZJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/52', 'v2.FAU7HSVLZNRLZLPYAIOUO33AI5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/57', 'v2.CSDDFOARQTOR7QXL3ODVVRPRQI/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/59', 'v2.F7PJ6Y5WI7KRF7U42EBOZV37BH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/6', 'v2.5OINGF5OTBTYPM26JIFAHTRZZ5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/60', 'v2.IGDGIQANHOBTCBYMDB2XN5LISX/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/61', 'v2.FQDJCC2JXLMPOMENGRJOQWANBV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/62', 'v2.45OG22UOXYXY7W5KWSKG2IQ3OV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/63', 'v2.AY7RZ4E2KNWAHA7ACJL6E5SA5K/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/8', 'v2.3Q4VENPTKHDCLIWU4WOEBXIP6Y/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/pallet/9', 'v2.IVG467VMMVPANDCXGUXDOEVYTC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/0', 'v2.5UVVHRZA455K3VYEUJLDVZNAOK/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/1', 'v2.DNKT7FNKIAV2SAANYHD2PHSXOY/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/10', 'v2.5YMEHBDS6ALVOB5YXTQKQZG2G5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/11', 'v2.LG66VTQZIWKF2CMM77P2MWBHZT/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/12', 'v2.SGYZEMHUAXKA773MZLAAPYV27S/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/13', 'v2.O6OTGDCQJZYDPUFXVGNITB5V2I/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/14', 'v2.HGYAZHXHCRQIV2FGDNYFNNNCKY/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/15', 'v2.NOBAFB2ZGSBSTOOZNQXHFXEHXU/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/16', 'v2.QYDSUQEP4CQSPCM4UVTBFGUZZL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/18', 'v2.QSOLTGXMINSEO5RC3TGFY7CC4R/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/19', 'v2.DT5N7CXG7NGQTQINCR26FHZV6K/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/2', 'v2.ERRDPMCZGTETEJ4J6HNBY6XKBN/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/20', 'v2.NNU46F6GW5VJGYR6RDWBOIBLHX/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/21', 'v2.WRLVLODLVFI65BCRW66QMHGUSL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/22', 'v2.LSIJHWKPFLR6CWWNSRWL4UUX6Y/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/23', 'v2.RYQCF3SGDSYO2CPMJYRKEU6HYL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/24', 'v2.IVLRGBAIOGXA2AEVGX3X6GTZAR/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/25', 'v2.E3EDGFEW7SCCQLCSZVXV4YFDM3/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/26', 'v2.TDOQ36NOGOHM54UDBTJNKFHYD6/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/27', 'v2.OJPV37RNWFYJBDB2D2GP7RO4ES/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/28', 'v2.3NCPTFWPH2ADWTXV2GUTIUDQRM/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/29', 'v2.BUTYHW6S3LTMWTSKK5V44N5LFM/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/3', 'v2.DCX5NNRS6NIGUSEZ5WP7FWFPEU/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/30', 'v2.AD2XS2XF7NRJH2OB3UK7UKAIF4/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/31', 'v2.COQ3WNQ3ZPMNBXWVGXAL7LFIYU/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/32', 'v2.ETSHZBEFTZILVDL2NRZOFTIBJP/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/33', 'v2.BHHXZAKW5K5SOMIJT33JXWUU4A/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/34', 'v2.GFRAVP7LSDXP2MVIP52SEEUTPY/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/35', 'v2.IXYQH23ZPDQ5MGXUR4EQUZ5YYH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/36', 'v2.7HLR2GCRJE6EOD7G5V33HVD2MC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/37', 'v2.OUTMN4RUUCZEPG37EXFFCE7RSC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/38', 'v2.2FP65TAVIVUIQRIPRDZX4BJIBZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/39', 'v2.Z6CKIHWLI6VKUWEQ6JHDPKFTTE/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/4', 'v2.F3ZV3XMYTV25MBKQINLVI2BAKV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/40', 'v2.JPFCNFVAHMVGBH6EKHE7HPCJG5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/41', 'v2.Y6AJBHYN6LSXDYFTWTHVI7SBVC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/42', 'v2.NA5YS22HLLKHFSV5VAQ4SDV4YQ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/44', 'v2.5DJI4QYIDNTKI55OY4KPJ7JF3F/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/45', 'v2.OGVY4Q5JQ5S5CYNKIRXZQSFMAP/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/46', 'v2.VZBFXLPH6SCYKXKQJFIIUCTNJK/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/47', 'v2.TO2B4DZWYZGSOQSTC3ZB7MIH2O/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/48', 'v2.AJX77PKZDFQKGOT2MNAK6X3KLO/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/49', 'v2.7S5YQEVN53UMZHT3XJIV3ZIOOD/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/5', 'v2.S2MFFYOZGCGKBHZJJITOWELMPS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/50', 'v2.YPCCF3QOUUK4N2FPGG6R7ATX3V/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/51', 'v2.YN64PZ3SL4N36AGBFHX5CBDUFZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/52', 'v2.6F672MLV3ODWREU2MS2H7TGDR7/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/53', 'v2.HF2DQQSQC4H34KQINRH5NVLBP2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/54', 'v2.L3XJOW3RXEDLEGWEY3K4NRWVYT/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/55', 'v2.33ORM72BNOXBMDNBZTNBVNP2FR/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/56', 'v2.ICYKIXUVZ3PCC53CEMYMGYV333/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/57', 'v2.EXJAMJMH47IZQ7QQLSXJ6KZUFZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/58', 'v2.S66T6JMS7AS6RASKJEUM6Q57E2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/59', 'v2.QOIFIFVKJEW6MHBTFILG23WXFV/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/6', 'v2.6Z3RC2VLZH4GYWI53HLH4AAVLA/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/60', 'v2.2B5HVNU7FUDG332HAUBW4K6SGG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/61', 'v2.5IDIUACD3QUOONUCTBOBXEEJVB/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/62', 'v2.D2ET7ZAXKIMVXBLZPLYHAEKHD7/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/63', 'v2.FAU22DNPX5ZB5M7AHDGMJTI2XF/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/7', 'v2.AAJU5IYOO5YKSNGLGI3YJPZUTY/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/8', 'v2.QXARKU2KQMKMYP5LI6YYRSS3QK/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/parcel/9', 'v2.CRCR33QACAC2DJVY5R5ANKWWN6/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/0', 'v2.YKLI5JETNMSW55GI6U4ILJMPJ2/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/1', 'v2.EKBCG3MZY3D2TBW3FMGPXFSVKG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/10', 'v2.FWM44XGPQLZBKUWNFOIBWMQB7P/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/11', 'v2.LV7HEJ76E7FZV2KNWY5R3XJIVJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/12', 'v2.6IAFPEUELWZPI2VGLQTLQVHIUG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/13', 'v2.4OZIXIL4CCQDUBBBAPJQSCCP6M/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/14', 'v2.6MJHZILJIJNCCCPGYWE2Z5JXGY/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/15', 'v2.XOCT7VKYIOD4VQMXXH5J5NNTZI/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/16', 'v2.6TUSSIQ4WRC2IYWGK7LKLBEBMR/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/17', 'v2.I3ZUJJQSOZ2SKIJVA6UBWZDRLL/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/18', 'v2.YW2EOAKPSXX5PORNB4A5DNGMBR/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/19', 'v2.KBEMJSWJTFNOXVEC5ER5CITXJH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/2', 'v2.HTGAYDDIBKJTBEBUPV6HWMJ7LS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/20', 'v2.MBM65WPDI5KRO6UZ5T7YDMJLNX/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/22', 'v2.MUVTYMTMIVFS3ZLWA7VRSZOUGC/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/24', 'v2.YOGLWFXFIZPVEJCM5DSL22WZTZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/26', 'v2.52KHPKAP6TJFXUSXYWDTOABA5S/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/27', 'v2.QABGTFO756BAKP3BUD2B6JBJFR/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/28', 'v2.V4ZT4ORJ5C47YEMFRAP6JPHVRS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/3', 'v2.KO66T52HEKWHQRFQSWEVWE2EWN/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/30', 'v2.MLTF2VQ5RJCIRHBMK6FLVR32QJ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/31', 'v2.FEY3UMWOBLY7TTB5S4KKI5YYVM/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/32', 'v2.Q7LVR5DH7AF6SRAM23TDUBCIYG/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/33', 'v2.Z7EAU67YDQ3GHL7I4VKWDB3HGE/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/34', 'v2.BBBEQKIFP4EU5XDRWB4AS57AWT/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/35', 'v2.BGTYJBVRJCXXUUS73UDIDTSJ2F/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/publisher:mail/36', 'v2.KSXHOX2OCPMJMU47U4RWOJUWUH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/37', 'v2.JN5MQ7PCOSH3QDAYCPFWTA5MJD/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/38', 'v2.BRC3DPD7PFVS6H7XKF4UBFQ4YZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/4', 'v2.TQ27MHJC3WMSE35VB4MJE2SDW4/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/40', 'v2.GGTQM2NZTCC4HG7VQ6AS6U5JR5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/41', 'v2.5T5S3H2IBURREQ2PYAIVLTUDOH/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/42', 'v2.ZGIOU2FAGJ5C4YAMJCUPBBSVOE/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/43', 'v2.TLI2344RYLZSW46I2DPNBKAT6A/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/45', 'v2.HB3Q52JI3GB7KN3VAMBYYD6WRK/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/46', 'v2.7HLPWLGPQDIW5YWBEZEOD3HEKN/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/47', 'v2.27M3S4M7DF3LJPB5NW2U6WJH4F/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/49', 'v2.DFJIPUGNS2MTOWMTLGKJWM7NKB/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/5', 'v2.5DPBPCJVUAJVXN7UXJFMWC566O/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/50', 'v2.J7P3OQRMKQG5AFYMYAX4MKGM3S/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/51', 'v2.KHNIET6QWDZU7XYVZBMUUQOZLS/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/53', 'v2.HSLVQAXEOATSZENQFSNH6TJDOZ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/56', 'v2.P4NODVXCEY7F2LMNPPS522WUQM/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/59', 'v2.FLSFIZ6TDEOTXKI7GXUM6GEJ3I/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/6', 'v2.QQBQLNTJYVAM76IZ73A4UY3TWM/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/60', 'v2.62CRZHJ3N4ZSXGWMOBKSQ4LWVQ/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207),
	('~fleet/publisher:mail/7', 'v2.63PK3R6BGSNFKF44P7CHFOOGR5/v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738949809207);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store cf462c2845458f8c21d10df9fcce9200', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.Y7QV37TK2PQCAROEJSCKWNRNCU+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738949544831, 0),
	('~fleet/parcel', 'r', 'v2.XSZS24PH3NPBJNWLAAV446WYT4+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738949552015, 0),
	('~fleet/ledger', 'r', 'v2.P3O6QEZPM53EULBO3V6Y5QUUMX+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738949553345, 0),
	('~fleet/order', 'r', 'v2.2Z4L3JB7WZ3PLQVPDY4OO7ZXYM+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738949553345, 0),
	('~fleet/pallet', 'r', 'v2.OO34BCNYH636557C25OQVX7YGC+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738949553345, 0),
	('~fleet/publisher:mail', 'r', 'v2.XEKLMLW2BSQXABYOYAFAVDSHFP+a-7-8-2g36ndq5koe75~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738949553345, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/ledger', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/pallet', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2cd31fa6ac155d5548c17e13182825ab4', '742'),
	('01a2cd31fa6ac155d5540d539bf583a89fe5', '743'),
	('01a2cd31fa6ac155d55430cb3f2b627bf8ea', '782'),
	('01a2cd31fa6ac155d5541f24595aee05c533', '783'),
	('01a2cd31fa6ac155d554bd594f1cc42f423e', '786'),
	('01a2cd31fa6ac155d5549764483c43c16427', '788'),
	('01a2cd31fa6ac155d554e3c00c85ba2a82b8', '790'),
	('01a2cd31fa6ac155d554fbb3979a558a7002', '791'),
	('01a2cd31fa6ac155d5548faa5ab14144c325', '793'),
	('01a2cd31fa6ac155d554c28239d1530f2d07', '797'),
	('01a2cd31fa6ac155d554e92552039fb30d69', '805'),
	('01a2cd31fa6ac155d5547f205603ba5c6ec5', '806'),
	('01a2cd31fa6ac155d55474426b61801703e8', '808'),
	('01a2cd31fa6ac155d554aa3146ec165d25b5', '811'),
	('01a2cd31fa6ac155d554841ee3499fba2f9d', '814'),
	('01a2cd31fa6ac155d554cd43e10aa9483150', '817'),
	('01a2cd31fa6ac155d5540f57dd05683b9aed', '818'),
	('01a2cd31fa6ac155d5549d450015b3fb5841', '820'),
	('01a2cd31fa6ac155d554203079939ce9df58', '830'),
	('01a2cd31fa6ac155d554f3d59499d7cfdab1', '836'),
	('01a2cd31fa6ac155d554b3dac1bec747a5e9', '839'),
	('01a2cd31fa6ac155d55433f301db6ca93b2e', '841'),
	('01a2cd31fa6ac155d55450cccce6add3f9fb', '842'),
	('~00016654/40aa95b2e7c213f183952c9e493f520c', '843'),
	('~00016655/40aa95b2e7c213f183952c9e493f520c', '843'),
	('~00016655/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c', '843'),
	('01a2cd31fa6ac155d554a3dde908e428a590', '844'),
	('01a2cd31fa6ac155d5548c1d50c9994362ed', '853');


INSERT INTO fixture_schema.trace VALUES
	('done', 0, '{"at":"2026-12-31T17:42:15.048271142Z","handled":[{"kind":"open","key":"01a2cd31fa6a6fdf824b93bdafc5fdbb","due":"2026-12-31T17:42:14.378926Z","began":"2026-12-31T17:42:15.048197174Z","took_ns":65537}],"status":"RUNNING"}', NULL),
	('done', 1, '{"at":"2026-12-31T17:42:15.083422902Z","handled":[{"kind":"close","key":"01a2cd31fa7e636d46096f6714ee2542","due":"2026-12-31T17:42:14.39823Z","began":"2026-12-31T17:42:15.083342841Z","took_ns":71849,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('failed', 0, '{"at":"2026-12-31T17:42:15.106967487Z","handled":[{"kind":"open","key":"01a2cd31fd3cbbefb67dad3bb693bc41","due":"2026-12-31T17:42:15.100794Z","began":"2026-12-31T17:42:15.106164933Z","took_ns":746679}],"status":"RUNNING"}', NULL),
	('failed', 1, '{"at":"2026-12-31T17:42:15.113582325Z","handled":[{"kind":"lose","key":"01a2cd31fd400f170200c13504e241bc","due":"2026-12-31T17:42:15.104106Z","began":"2026-12-31T17:42:15.113512668Z","took_ns":63705}],"status":"FAILED","error":"parcel lost"}', NULL),
	('timer', 0, '{"at":"2026-12-31T17:42:15.145386887Z","handled":[{"kind":"soon","key":"01a2cd31fd611a5c2f9f0f6bbabbbe16","due":"2026-12-31T17:42:15.13741Z","began":"2026-12-31T17:42:15.145246714Z","took_ns":133882,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-31T17:43:15.145281747Z"}]}],"status":"RUNNING"}', NULL),
	('far-timer', 0, '{"at":"2026-12-31T17:42:15.196294235Z","handled":[{"kind":"later","key":"01a2cd31fd8fb411d86173179ae29f27","due":"2026-12-31T17:42:15.183238Z","began":"2026-12-31T17:42:15.196142719Z","took_ns":144256,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-07T17:42:15.196181078Z"}]}],"status":"RUNNING"}', NULL),
	('mail', 0, '{"at":"2026-12-31T17:42:15.222653597Z","handled":[{"kind":"mail","key":"01a2cd31fdb3545af4725f8068bc6ce2","due":"2026-12-31T17:42:15.219445Z","began":"2026-12-31T17:42:15.222567497Z","took_ns":79642,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 1, '{"at":"2026-12-31T17:42:15.229079336Z","handled":[{"kind":"mail","key":"01a2cd31fdb50a6548b4d1e066532362","due":"2026-12-31T17:42:15.221189Z","began":"2026-12-31T17:42:15.229016674Z","took_ns":58460,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 2, '{"at":"2026-12-31T17:42:15.238399732Z","handled":[{"kind":"close","key":"01a2cd31fdb7c10b299338aba7db1a2c","due":"2026-12-31T17:42:15.223929Z","began":"2026-12-31T17:42:15.238307438Z","took_ns":85880,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('parent', 0, '{"at":"2026-12-31T17:42:15.264088461Z","handled":[{"kind":"ship","key":"01a2cd31fddc6ad53e8cfeb23f563259","due":"2026-12-31T17:42:15.260178Z","began":"2026-12-31T17:42:15.263773615Z","took_ns":263762,"effects":[{"verb":"spawned","definition":"parcel","id":"52b40da40bcaa818678f5c8a73711a2e"},{"verb":"spawned","definition":"pallet","id":"dec273eb89ac3236abd6c6b9fd155896"}]}],"status":"RUNNING"}', NULL),
	('parent', 1, '{"at":"2026-12-31T17:42:15.306944124Z","handled":[{"kind":"child:parcel","key":"46b230d58ef4b29d06064758f6625c50","due":"2026-12-31T17:42:15.297714Z","began":"2026-12-31T17:42:15.306828055Z","took_ns":97569}],"status":"RUNNING"}', NULL),
	('retry', 0, '{"at":"2026-12-31T17:42:15.354505111Z","handled":[{"kind":"open","key":"01a2cd31fe326cd256894fc8cce33ba7","due":"2026-12-31T17:42:15.346746Z","began":"2026-12-31T17:42:15.354286673Z","took_ns":206032}],"status":"RUNNING"}', NULL),
	('parked', 0, '{"at":"2026-12-31T17:42:15.385603985Z","handled":[{"kind":"open","key":"01a2cd31fe4b472fa830cee9b41bfa72","due":"2026-12-31T17:42:15.371158Z","began":"2026-12-31T17:42:15.385532146Z","took_ns":56897}],"status":"RUNNING"}', NULL),
	('parked', 1, '{"at":"2026-12-31T17:42:15.434778798Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2cd31fe5c5e85e75c934028a92ff2","failed":1,"error":"bank refuses","due":"2026-12-31T17:42:15.388499Z"}}', '2668110541133d28c807d1dbd67c778f'),
	('suspended', 0, '{"at":"2026-12-31T17:42:15.610197428Z","handled":[{"kind":"open","key":"01a2cd31ff36967fdbb6a3879595839d","due":"2026-12-31T17:42:15.60647Z","began":"2026-12-31T17:42:15.610103443Z","took_ns":86793}],"status":"RUNNING"}', NULL),
	('cancelled', 0, '{"at":"2026-12-31T17:42:15.677107564Z","handled":[{"kind":"open","key":"01a2cd31ff77f64756a4f80f9e10ced3","due":"2026-12-31T17:42:15.671695Z","began":"2026-12-31T17:42:15.677027862Z","took_ns":72858}],"status":"RUNNING"}', NULL);


SELECT pg_catalog.setval('fixture_schema.outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('fixture_schema.quorate_inbox_seq_seq', 34, true);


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
