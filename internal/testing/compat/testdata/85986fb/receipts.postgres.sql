-- Written at 2026-12-31T17:42:55Z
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
	('claim/old', 'claim', 2, '01a2cd329434604c6505615827897808', '01a2cd32941d29ce25fa80b895ccbc7b', 1798738973725563, 1798738973725563, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798738973;v=2",""]', '973', '{"id":"claim/old","definition_id":"claim","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738973;v=2","history":{"quorate_workflow":{"start":"01a2cd3291f7337729ae19f0e0b7e5b9","entries":3,"wake":4952338973743933,"mail":"none","build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738973725393,"ended":1798738973725395,"value":""},"1":{"name":"pay by cheque","kind":"step","state":"done","began":1798738973725479,"ended":1798738973743868,"attempts":1,"value":"pay by cheque outage=true"},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798738973743930,"due":4952338973743933}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738973.7252648}'),
	('quorate/fleet', 'quorate/fleet', 2, '01a2cd329516338b739680fba47d42d6', '01a2cd329514f4b7faab8d63a23f9812', 1798738973972654, 1798738973972654, 'PENDING', 2, '', '982', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["parcel"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('claim/new', 'claim', 2, '01a2cd329687e7c8a709fa82d266b4c0', '01a2cd32966cf4c508dca824675f761e', 1798738974316155, 1798738974316155, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798738974;v=2",""]', '992', '{"id":"claim/new","definition_id":"claim","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738974;v=2","history":{"quorate_workflow":{"start":"01a2cd329518480d265f3b4ee5866643","entries":4,"wake":4952338974334688,"mail":"none","build":"1qnrcuc.4","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738974315855,"ended":1798738974315857,"value":""},"1":{"name":"transfer#change","kind":"change","state":"done","began":1798738974315904,"ended":1798738974316003,"other_way":["pay by cheque","go on"],"value":true},"2":{"name":"pay by transfer","kind":"step","state":"done","began":1798738974316024,"ended":1798738974334619,"attempts":1,"value":"pay by transfer outage=true"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798738974334682,"due":4952338974334688}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738974.3157408}'),
	('shelf', 'count', 3, '01a2cd3296ed4f419567acdbefd05eea', '01a2cd3296e07fe2974ccc6cf2414b1f', 1798738974414930, 1798738974445166, 'DONE', 3, '["done","",""]', '1001', '{"id":"shelf","definition_id":"count","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738974437,"began":1798738974445,"took":36,"by":"vm:20396","input":{"$value":"wednesday"}}},"context":{"$value":"counted wednesday"},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738974.4450843,"finished_at":1798738974.445128}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/count', 'keep 0 through 0 history 5 unrecorded false', 4952338973600157, 4952338973600157, 0, 0, 1798738973600157),
	('~retention', 'job/parcel', 'keep 0 through 0 history 0 unrecorded false', 4952338973623130, 4952338973623130, 0, 0, 1798738973623130),
	('~retention', 'unrecorded/count', '#EQUCLEWFY4EI27G1798738974432221', 1798742574454342, 1798742574454342, 0, 0, 1798738974454342);


INSERT INTO fixture_schema.quorate_history VALUES
	('shelf', 'failed', 1, 'count', 1798738974414896, '388cc638b5aa428df53da0ce59f99790', NULL, NULL, '{"status":"FAILED","error":"no scanner","context":{},"history":{"quorate_job":{"attempts":1,"sent":1798738974404,"began":1798738974414,"took":30,"by":"vm:20396","errors":["no scanner"],"input":{"$value":"monday"},"key":"01a2cd3296c4142df133273a22db635c","meta":{"quorate_call":"plain"}}}}'),
	('shelf', 'done', 2, 'count', 1798738974432221, NULL, NULL, NULL, '{"status":"DONE","error":"","context":{"$value":"counted tuesday"},"history":{"quorate_job":{"attempts":1,"sent":1798738974422,"began":1798738974432,"took":36,"by":"vm:20396","input":{"$value":"tuesday"}}}}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(2, 'claim', 'claim/old', 812362264357, 4952338973744, 'workflow', '{"id":"36631fb2f551700d1430102be6a29d49","kind":"timer:workflow","created_time":"2026-12-31T17:42:53.748350663Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(4, 'claim', 'claim/new', 812362264350, 4952338974335, 'workflow', '{"id":"b5961fbc84cefac53f1acf8be93d6ba0","kind":"timer:workflow","created_time":"2026-12-31T17:42:54.34326986Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(5, 'parcel', '01a2cd3296b22f25cd2ae855e6c403ca', 84316721177, 0, NULL, '{"id":"01a2cd3296b23c839a08e5f3564ef1f8","kind":"start","created_time":"2026-12-31T17:42:54.386470397Z","received_time":null,"data":{"$value":"keyed"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(6, 'parcel', '01a2cd3296b7e48ab623b199243d3ef4', 84316721186, 0, NULL, '{"id":"01a2cd3296b7049a01233217ac690cc6","kind":"start","created_time":"2026-12-31T17:42:54.391785892Z","received_time":null,"data":{"$value":"plain"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(7, 'parcel', '01a2cd3296c230ca728e902bf9025eca', 84316721176, 0, NULL, '{"id":"01a2cd3296c27e5a5ee44fb5b004ff80","kind":"start","created_time":"2026-12-31T17:42:54.402110746Z","received_time":null,"data":{"$value":"urgent"},"meta":{"quorate_priority":4,"quorate_new_id":true}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('shelf', '.error', '');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/claim/0', 'v2.WTLEXLASHIRK5DHS2MG5A57NAX/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.M7VBY6SKSCOYZJS5XWAB6JZLUI/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/1', 'v2.LZ5NGHLNMSKLTUGQRFMLLRFGN7/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.4EYENX7RK4HDV6RXBGXHPZIPZX/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/11', 'v2.T7KCZ7JBOTHG47W62OZP4EJBBE/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.4LSMUA2PV7W2PQLYMFKX3V5ECV/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/12', 'v2.IWSQW33XKEHNT3RML4WQALZUT6/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.JWKZN5LEJZJBPZJADCUHWAXYSS/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/13', 'v2.46ZDDPYKNWCVE7KXVQF3FR2GZQ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3ZKBV4PP7ERPTX5CCKW45GQRLH/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/14', 'v2.4CMV36F2DTKXRG7DCK4RREVTN4/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.HOX4YEAYYA7MPHBR5KZK7VX25Y/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/15', 'v2.B7N66Q2V7WRH4U6IHSGQ5V3LTP/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ABUL4P2WTFQJW5MMMS3JREQU76/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/16', 'v2.5BNUAK7234VNYVTQOTKQSSJ2CF/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7KZR3YFZ56YJIWOFW5IITYBCOT/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/count/48', 'v2.643DAD6RPE7FCVM6WTW3ISJWCK/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.36BGTUBARMVAFL3SSTYBY56HNT/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/claim/4', 'v2.QYYMYYPVVV2X43DPV6I7DJBZAS/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ESTOGKV572Z5GBL54AMPVPD2GZ/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/40', 'v2.VSSMBQGNLYM6NJFV4RD4QZAVAQ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LVCCXSOKMXHBHDYJNWUPXFGKBE/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/41', 'v2.TQAQROYLRZNCJMBLMYKQ2PD5Q4/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.X65WCTXB7CM2HOEWYPBAJ3QS7Y/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/42', 'v2.MDDJBIRDXCPAF42QWCMFN4KCV6/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.SOO5ICXLQSTOP5P7YY7VMWTXGL/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/43', 'v2.A7ND7HVEF2HFUSBR2PHULPOCEC/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.E3TKUGGVX6MXQEK3NCNTX6ERM2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/44', 'v2.L2D2R5KXE3ZUZGK2U3HPEXXFUD/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.R4V7MA3MRZDBGMTU4LJ5NSCXRJ/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/45', 'v2.W4OCQVYHRF4H3J3EVMDESVVXTK/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.YWIX3QKQG2KIKF5HSMPH4AIJPW/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/46', 'v2.SS3JQBENMO3HECK6AS5HIGQB6N/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.36GZZWOZUDS3DNNIZXNKIKSWXA/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/47', 'v2.L5PHM5OIT5YTSWCG4CSTBTDAYY/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.GTQ3BQUFO6W2QVXNHXZSVVJMU2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/48', 'v2.LF4KPXLD77M67P5MIAURAXFGV7/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.GVMMUXF3YNAW5GPFLH5IKMHYJP/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/49', 'v2.2WVXNJLBLCPT6F7KO326SXVJZA/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.SISRUO3LYUL7ADBCJFLEHIXJI4/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/5', 'v2.JYXFWNXC4YSL2P6ZSVKCBML4O5/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.UVIBEG3UWIWGSZGOWNCJN2DOSY/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/58', 'v2.L3TT6GO74HCOD7YH5MOHEAF5QF/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.TVGQXXKYTVEZ2YW6KDRJR54U6M/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/count/21', 'v2.ELTXAU55ZTJGGJXYC6INOOYGEZ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.JNUTTMHRUO4XVJNRKXMD77TJMN/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/26', 'v2.GZY4PNHQAPI37XRJXWTGWWE2IQ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.276AQRFNUN57AHP5F6SPARECFW/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/30', 'v2.SGZ2W3QCHOEJSDBXPZA4UNRDFZ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.O6JGKLH6PADYR2IUJS32TUPD5F/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/31', 'v2.AD5SAJE3SQIGEK7K6TUV4L4ANK/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.RFRVERJD67LVLV6EFOTDY45XQ6/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/33', 'v2.FCTRPZB5GT4RXRIB4FQ6CYRERW/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.O3JCWF2QYWAE2I6MNH2GIKW7WB/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/37', 'v2.6T6WIADJ4S6DWE3ASK2YF7BEIF/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.77X2N2F7ETVEZAWBAWAAGHHGYF/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/38', 'v2.OG2IOLPMHMQNJAM2JGRDO7SVKS/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.EZG6YUA5SKSAWL2UA6Z57BVLYA/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/44', 'v2.Z5BF7JAO4U2LIPZVATGHKCOJ5M/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.K4KZEMOI77QXBW65XKKXIUVKG2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/47', 'v2.6UK7WS2M3VDCGW7VHJKILWRJ4P/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.PU2A43BDDVFCL6J5W44SPC44HG/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/49', 'v2.PRG5J4L6ZBDJ7ZZO5WLCNOUOB5/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.OU2DN7NC3LTVSKQJV3L44ILD4O/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/parcel/0', '', 'v2.B43URAX6XVINKNSXLK62PBEL4A/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/1', '', 'v2.4NZXHTZ5MVQIENRP7VLZABP3SC/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/10', '', 'v2.7JTIF32OMJ2H5ZQW62DU542N77/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/count/53', 'v2.BB53G4HERRDLFGYWBN3UQYFGUF/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7RIR2HLMG6KZ54KQOOE74SQJJJ/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/54', 'v2.VF4VUFLFJV7D62MJDEWRFXPT73/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.YWGWOXFICDFLIGQAGDER6GGXQF/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/55', 'v2.UXOGSXXSS66QVC5NNN2CAFZERX/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.QIHSLG7HNHBHFY5YYGAN4CYTYM/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/58', 'v2.BK5K3FPLN6HY7YXK667MYRZMXB/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KBSYIXPARAF2SF6MAVVYXW5Y6Z/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/59', 'v2.42AR6U2BL2546IMTNPALTV7FQA/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.6UFMMP63SCOOWCMEJHHTCAKBZ2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/6', 'v2.C4Z74VT6DZ5L6PM3CHG6YHQ7U5/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.HMRQRRWMSXAEAWUZDBC5TPXCZ6/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/18', 'v2.4AJVVPLO5VUTYE4C7JV35UHSX4/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.OACTVEMCUBIBPRXFIGTLOCTASN/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/count/1', 'v2.QAQE4CPH355GEHN2WF6TB5RKDR/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CQFTELXVXBED3WT7OHSGU4KQ5M/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/12', 'v2.3I4ZNPWGYF6JGERFYSPLWPQT7I/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.65E5HVRU2AR4ZRMAS5NFN5JE6G/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/56', 'v2.QFFJD2X5P4BTKEMCAJ67W6MSTA/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZCPG2TOSS2BRWSPKRUXJVGTFDB/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/count/52', 'v2.3PFLRVGDFVF3ELXYZSFYNE4E7K/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.FTTRKQUBRESKIABGD55EJHDYX2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/57', 'v2.6KDCUUJPE4ERGCS2ZTVT5Z5IYK/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.WGMVFIL65CGD4WTVPKFZ6SDHS3/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/60', 'v2.NBWC4HR4BKAFMECTV7ERYI5MAN/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KPDKI2D5QVXRM347KKDTDJYYWT/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/61', 'v2.BK2TY7D22K4LAFGSSVPVMOZRAQ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.DE7RMJJJDF2XL77RYUX3J4B7W7/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/62', 'v2.BCHPHRLXOJBQ3FDEYHNKZDHBXE/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.YL2FI5F7EAJFNFLC737ZCV4OEH/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/63', 'v2.MBX4X5KFTYLPLVLUM6OF7EX2ZM/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.EZPT46T5EJJ34WCO5SOHBY5M43/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/7', 'v2.DDUKRS4GVSPAU3ITSFFINQ74NF/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.GR77BQ3GRBMD7G2UV2ENSNLQ4A/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/8', 'v2.2BD3UYD77M334M56BFWFBGNETF/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.4I46JOHIWQXILMBUB2BMHYI7OQ/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/9', 'v2.3KXH4IB4GASHM23XPQHV6BFVWB/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.E2SICKQZJSZVJKUGZGVORJSK4Q/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/parcel/11', '', 'v2.WAU3B42I42MLFAV5MDUP4NXIGG/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/12', '', 'v2.JWR2FXVCJOFE5SFFU3EYIBTJVZ/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/13', '', 'v2.ICAT2OYCNERT3MMA2JHHKMTLUK/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/14', '', 'v2.UMUHY46XPAN4NHUPJ6NP2SBURX/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/15', '', 'v2.HMCCNODVUB2FTWBGTQ4SHHVDOA/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/16', '', 'v2.ZOVCGBSYESXDEFYU3HZFILXBZ5/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/17', '', 'v2.QRKO3PL4MQW5NUQBUXHVLATOIE/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/18', '', 'v2.GS7V3BX5EFSDEI7WYCN7BDDKYP/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/19', '', 'v2.BX2JTBQKLLGVAJMYTC24J72EQV/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/2', '', 'v2.GCBVQ2JXZABY5S6ME2F2M2WRQH/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/20', '', 'v2.BWHDQG5YVSRK5TFLXLYSPZ3UT4/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/21', '', 'v2.HQXO7EZG2IZIJXUZONWU2NLRH5/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/22', '', 'v2.DY2OTP5VF3QCIFP4LCYIO6X65E/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/23', '', 'v2.2465VEJ25CGWOFGW47P5R5HNRA/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/24', '', 'v2.MXVPV7QPIM5QS6BIY2YMLDOJXV/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/25', '', 'v2.LGB3ZI4EJDGR5V4QLWUFZPWHXA/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/26', '', 'v2.L5WX2B7VO4V4TJAQJYQ5VZPLXX/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/27', '', 'v2.K5W5A6IKTIJRVFZMESSO3XRLJI/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/28', '', 'v2.QQILNLWU6C667WY34AHY2ZKLDM/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/29', '', 'v2.YXYJ2YSW277YQXOC5EXZC2X4Z2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/3', '', 'v2.MTCBL556XVUEHKA3XR4VKVM4JF/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/30', '', 'v2.JHEUVKM2M5PTC5U7QRNTDOY4MK/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/31', '', 'v2.3FVISURYNEIFZXF56RFEKZNUB6/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/32', '', 'v2.NL7BAOTNBXLJMDWGOYJWKMLFC2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/33', '', 'v2.PRZ5EOCTVBRDGS4XE37KX7KXSA/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/count/0', 'v2.OPVWC4LJDULJDRTFMR4UPJ6YOO/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.QVPPEUWTPCBNZ5HWNXOGBJ74SJ/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/10', 'v2.FIM4N7MPBHH3XMOJSXJU6G7EAW/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.T6OGZ5DIA4IRQLQLHHL55EVMPA/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/11', 'v2.LPUAIMNER7KIUHBUGS7E2A5ATA/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.YUYRGVDGYN4B4ERSI3IEOZHJNO/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/16', 'v2.WCW5QXTTW6QSQUM6XRPZUFIC7X/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KO6ECZCKMD2CK7PAWE2UIZQDI3/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/parcel/34', '', 'v2.TAKGNTTTHTDGQ6OW2LYJEHAUN3/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/35', '', 'v2.4BG6FKQUG6BQSEA32WHDYAQFJN/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/36', '', 'v2.L7O6GV33ERFOZSW75LEUS2GGHV/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/37', '', 'v2.W3OEQM2LR53GKPUKQXUPOOQWZ7/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/38', '', 'v2.5HEV42WZ46YD6KNDQHS5JBSYZH/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/39', '', 'v2.GFX7ZNX7URJXFH6S5AH6DVCCQU/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/4', '', 'v2.J7GGYIME7HUYGUFY6G6JZUDHGM/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/40', '', 'v2.NBCGJFYFDX3AWSH4625C3WXEWE/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/41', '', 'v2.SAO666JPCHOM36ZNHJAGESTE4P/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/42', '', 'v2.UORQFW6KTQ5LEODCMUQQ3VTJ4B/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/43', '', 'v2.HBSHLU3NMBWE7OALM2QCAXTFCR/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/44', '', 'v2.B427SFTZGCP3T67LFCBIT4DAJC/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/45', '', 'v2.GYNGSFNFR4SN4S5JKJWH6II5KR/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/46', '', 'v2.5UI24JHJKORUDV6T54WBKUEMNS/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/47', '', 'v2.TSWY57HA2H2WPO4I3OSRXLXVHR/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/48', '', 'v2.C2KCKDL6IEEYPTUVKFHG4773UU/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/49', '', 'v2.BVQTMSAFKJ25T2MRPUA5UAWBQD/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/parcel/5', '', 'v2.IPVOGHGBTZNI42YRONTUVBZL2O/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/50', '', 'v2.E46ENRERZEYHQPQUKEQA4CZZ2H/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/51', '', 'v2.5SMSAMJZT6PSSXFGJGN3TO7QEC/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/52', '', 'v2.JR2VXAFIGEZLW23Q6JOA3N74AB/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/53', '', 'v2.5325J5F62PLSASAWJJLLV5CLBC/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/54', '', 'v2.5T5EKKXT5XD63ZU4RSTXR63D7I/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/55', '', 'v2.GHNH2PFJHK5UFWOMTSOKIVRBZ2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/56', '', 'v2.IFAW564VWUJNEAOQPMO5UQF3CD/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/57', '', 'v2.OZD3XORSFIKKZSSRFYUB2P4ZXG/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/58', '', 'v2.VGXIQTNYIZ322AI7QTVNGROUE4/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/59', '', 'v2.VM3V3QWT54CFSZQX2SJGD5LW6L/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/6', '', 'v2.GFTZRB4WRUS4U67VF6NOOUB5GR/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/60', '', 'v2.ZEKZM7KKO2LLYBUQJPFWHR7OLN/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/61', '', 'v2.KQ2DWY2SVSGZ4QFJUQOLVRVLMN/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/62', '', 'v2.HVDABUQVEPHRNFY2TKTDOJLXDD/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/63', '', 'v2.FLO7LHFHSDMJ7WZVBM7YAOPLLG/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/7', '', 'v2.N36HAAQZTYN6QO2H5ZMOBB2W66/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/8', '', 'v2.BCB3NAVZNM5GALA7HR4HH5UNXG/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~fleet/parcel/9', '', 'v2.TCXYMQIN23O34IVHVSOIJB4MHJ/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 2, 15000000, 0),
	('~', '', '', 0, 6, 0, 0),
	('~fleet/claim/10', 'v2.Y7EIL45QEVRYBTFWHZER2WZN4T/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.U73XRAKUATKZ5IOUJ6UIUGLWYW/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/17', 'v2.LVCCFFDWOBJ5LEFK2W7YLF4SQY/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.G64YKRTES4P2AKMOJLQIRVCACV/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/18', 'v2.HFDIIE7X7TVPPII5MILVNLQBE6/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XJE274MBWUSPFVZWOPMLIULSAP/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/19', 'v2.RZF7462EYOZMBUO75GDTAR3RUK/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.JPRX4PC2GZVOIGJVM3OJ5GIDON/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/2', 'v2.HXH5JPJBMSQXG27GCXAEKTGPPW/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.SE4DIULSESAF6G37FEOCLXPVGR/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/20', 'v2.2RLSBDKYQJJX7ACHCUQEDIP4BU/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.JPDXMIVOXBWAT6MFAAKXM6GL43/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/21', 'v2.XKMGHR7Y2R3SM3L73UTKCEJMWK/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.PWNRER74M3U3K4AGESHBWHP3AT/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/22', 'v2.4MHTIJT7WGZCC6DOQBRG2P4THA/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.YMQOHKXR3GE5MUNFYJJLUHNMNE/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/23', 'v2.LVQXL4CAXE4ZRPXUWUVTXSV7LK/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.N2EVPVFDWPZNVKX7QS6JFG4QZI/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/24', 'v2.RVXPSOPHHGQRQZJ6NAKZRN4VAI/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.7CLZXY3Z23SCFBIREH6RJVUZOK/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/25', 'v2.Z6VLQPFGWRW3WBQBNZHFIA5ENG/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.YHRKFBXJNZMW4K6WQHIJ2T6C65/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/26', 'v2.CHM7Z4IIEAQHLDHMFJ2URPS42K/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.TAXIIUZDB3HDBZE623NUWKE2RT/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/27', 'v2.WQUFQMEWKRBXFTBB7PSDX4QCCX/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.R33Y62EFYLZNDMDH3K57OLIDE3/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/28', 'v2.M3WJNGKM2X22TEMGMPKRHOQ7QK/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.NBTVNHM5EJ66BM2ZGPZ6A74Y72/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/29', 'v2.7Q26SGMDGT2ACX3BOCXANBDDHB/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3MAHAVNIVHUHVGNTISCBC75TJW/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/3', 'v2.QEGR5BLRQEUNPVH6I42KRS2EBH/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.AJKSGNR2CQKFTPTSHUUL45NZJO/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/30', 'v2.D74C5IU4LASFVSQHU2TAL7AYA3/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.RM5TE2JVUGBXAUDZG3USIMLXFE/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/31', 'v2.4JY54BEHLBKGPEAKNKGL7FDKDU/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.LLIYJYLHK25HR5ZS5CI2B5OA53/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/32', 'v2.AY2XLGCKEZY6MPKJCV5CLXNVWB/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.H2XNFG2W4O3AEULWK7F3QFFOO6/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/33', 'v2.PSZOGHCRB7M4R5OKMDK7S35QRX/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3JH5RJVVK426QPO2BOSK5BULUY/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/34', 'v2.O5XRMQMFWFKLYZD4FQD4YLR64G/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.CTX3UPWVTO3B6GBPIIPSST6Y4U/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/35', 'v2.RQYLRKQKEXIOVIKFDHF6A7WCQQ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.3KSGX2TFCCWONSRZMF3OIVRUMA/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/37', 'v2.GCKCEIQXEPPI2SG3CCATOSTK2L/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.GABTF4M25RZB77MSDG76JNDRIO/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/38', 'v2.H4UT7QYBOHMIUHSEEBWEGUYJ4G/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XRRERIJWICWISEOLLRTACP7LIG/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/39', 'v2.OAI34NCRYEMNZJ27QJDTYWUBSP/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.JWV4CRFIC63ICCY66G445ZOL35/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/50', 'v2.GT6TGSG5HH7JKXN5J4MPAFEV3Q/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XRNL2Z6WFYR7E32ZHD3BC7TLQW/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/51', 'v2.YWZR4LIXZHZ4XC2TPEFXN2F7YX/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.G6NFYPB4Q2C6XSC6Q2FKMIU33M/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/52', 'v2.WFR4ESYMNB7ATRPJZMIOO6C5S7/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.DPUWHCGJDD5WL7G4Q4FEEVZ4GF/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/53', 'v2.ZXNG7IJGLKIL7HHX2ZDLBS4NMA/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.5MZH64LYUK4A52IKOC3CLVG6GA/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/54', 'v2.OCQBB77NRWI47B6BMONZN7FJDS/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.4JQ75VI5UCPBKSQTAA647VMTND/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/55', 'v2.QIAQ7FK7M2L36FLLRKCIZDNIFQ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.OGNZIFY7WVADTBPCEZQNMTP76F/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/56', 'v2.NC7PKRRXBBNGZVT7Y7MKHU4TTY/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KTBGYCBL3Q6OJ6KJWGZYGL6AUG/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/57', 'v2.7EQYCFTDDK2KIQ6FNGSPVTO7YA/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.SUORIC7FGJUGAQ5RKUGITIFLBE/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/59', 'v2.5DYLLQY57KXHOID5UYZP3C7F4X/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.67VF7XXZYJ36C2ZWBWNE7YHZHP/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/6', 'v2.SVOA6EM6X73W3JUDOJCZHGB6LF/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.JFZPR27GUJBGY4TKYQ3J7ARFRM/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/60', 'v2.AOBI66W4FXMKGMOLIAOSQJ7IQV/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZITA6WW5WD7ERKQNGR2QVVDHSP/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/61', 'v2.YTWGXYB6NWKVV22P6AXNW33VIL/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.NM3QWH56NTER56Z6ERINE6SDCY/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/62', 'v2.5V55BDUZ5UABAHD37ZGP4T76HX/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.6ETSRB2IX6GDUYMQU5HTO4JLPY/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/63', 'v2.ILNLWWUPAHNJATAIHYYMNN2RRB/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XAWKSBZ6A573WTPJNVOAMDHDXR/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/7', 'v2.GNP4A2UGDWTHX5HAL2VPUB5QAM/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XOD6RGP35WR52A5LSVAH4T3T74/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/36', 'v2.KNPRVFKRZQYJKEKVGE6O5BLDUJ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.VT47ODIBG26XWUUTXI6XHBXNWM/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989089060),
	('~fleet/claim/8', 'v2.35A2GGIN5QPOID4TPZPSYYGXYH/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.2GXWEK3F7OV76XGHE4SU5KXZDL/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/claim/9', 'v2.QZSLOD77BFSJZQ6PB5J66FJBMB/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.XCISX53EMBCXA7MAPFUPCK43V2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989079990),
	('~fleet/count/13', 'v2.DBTKQV5UZ7CAQIAST7UFE4RAOW/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.W2KA7S2ZNLAA25ZWSS2XOC6LSJ/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/14', 'v2.7LP5V7GXL7HMO6QE3DR3KDNJUL/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.5NCGFC2X3QPAPSQNEOZIDGYIXN/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/15', 'v2.LPFTTXCO5FEZWEZTPZHBHWI7RQ/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.X76SF7INBJ46TWPJGIEK6S2DFE/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/17', 'v2.WVDL42AZ5CZGWJO5QBO52FFNKD/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.VJTHHJVBDGXDC57VVBPWYJPACC/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/19', 'v2.FL2YMBHBPK3Y75UP3PGBB4UU6O/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KTQ3OQF4SR4HMWBD5NEAYEDJBS/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/2', 'v2.DBIALE6SRQIS5ICPRNQPJCAW43/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.VHN44BANNXQP64G7V3L3GAD6NT/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/20', 'v2.ZHGGVJLD3B3KYFJHQVE52HY7UW/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.FZZMEGYKV7RR3ZL6JHMDIZD75O/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/22', 'v2.SE3FWDLJNJI5KGP7FCIVBCBM23/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.MO6FPDTPKNXXV7IARYKR2LSNV7/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/23', 'v2.VSLSTM5JR47SZRUOAYLPZ75CFG/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.6ZF27QIGKXAZYZD42J2KNC2EBN/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/24', 'v2.4AWLI4VTW4NFYHV6AR4CKCBCL3/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.ZXGGNEYDFQ263GCLO2MMVI5XPR/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/25', 'v2.G3OL5OBQFQJ3O2J5G6JHCI5TOO/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.O2O3NNRM6ANXPHPNA4KLI4RPT2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/27', 'v2.GJBPVV3ATLQRAKJVR2LPSDHTQC/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KU6HYEDFIISXJMOVH6AIAYG6K2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/28', 'v2.N7FLXWM5RIZTLRDEYVVWQ7EJCE/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.BSEXVJ7BBFNRH44UJVY6KXKENX/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/29', 'v2.FMC4L5V3AZMIHTLM4TGVRI5MRB/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.P3DLQ65YLHZGVBZXLMYV5CEOOC/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/3', 'v2.IQV5ZFQSXWGXEYLPTRAOE4J3EB/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.GVDCXKU7FEZWQIFLJI5I4HJMKW/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/32', 'v2.7MWSRCMBHCCNP6KI6MFEDF4ZUI/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.P2J6SNA6DLNLA4NF2CT3OOFRWT/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/34', 'v2.Y7ONA563YAQKTZWZCRSOPECAJG/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.F3PRI76FRAKH2SCBLXNU6FRYFF/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/35', 'v2.A2Z4XMCX3YTFYVPNNYUBRCZ7N4/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.UBW4ONJT752A5P5ADPJBS2LYZC/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/36', 'v2.WPVC43FVMIQROCMOT2VGID4TZC/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.DP7ORX7L7AGSM5RTAJBQ6IV4QT/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/39', 'v2.EADW6CHLBNIDEK4JZ43CEEOEV6/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.OYUFTRHGBGLJ2FFPONJMOZ5NQ2/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/4', 'v2.UOYNLC52G2W3XUHDPS5H4MUIV7/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.2NOHVR7MQSKLHR46KTXDCH2FL5/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/40', 'v2.LFGR6IDBYXACYTUTYSZWE3EQTE/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.WDP7UG6OM4KQKCCYYGWUPVMTCR/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/41', 'v2.3VOFKI5N5HAUQHQJIMAX25LMF3/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.X4PI4OMLBB4NNVFIWU6USHAI3C/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/42', 'v2.ECT2LTFJVUBQH2WJPUL2BN64CS/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.F4OUMW4B5DXHCYXIXPFS37QHUK/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/43', 'v2.G7B42QUOXYOXUD6EWIJORC7RHD/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.C5DNE3GYHLT3ZEET7WNCKS4MAK/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/45', 'v2.SOLPTBFI3FXPEZUPDHNFJPVKHU/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.WPXV32W57ZU73XE73DL6YJTXBC/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/46', 'v2.P4GYEOBHKLATU4UMZ3FN42X2JO/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.KUAHOHXQNWPFVYQSDSLSCYEHUJ/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/5', 'v2.N5GELTBAPS47XRBNFIV5ICHH6O/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.6MTH7R2ATK7SGG6HIJ663A4EZH/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/50', 'v2.HAOIZIBG5ZOQO362TETFWT3FNW/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.2DN7XIKYJR52ZF7IK4KWNCQJUU/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290),
	('~fleet/count/51', 'v2.2UG7PH7AW3BFWUTWZMV4WTOW3A/v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 'v2.OUGVIDONOGO3NJSXFL4JCSWOGH/v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 3, 15000000, 1798738989095290);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store 5580bf4b7d3c6f786ceb10af06ee1ecc', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_replies VALUES
	('shelf', '01a2cd3296c4142df133273a22db635c', 1798739574415, '{"failed":"no scanner"}'),
	('shelf', '01a2cd3296d6931305738d59b4640bba', 1798739574433, '{"value":"counted tuesday"}'),
	('shelf', '01a2cd3296e5c2ca2cb202cd959f30d2', 1798739574446, '{"value":"counted wednesday"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~fleet/count', 'x', 'v2.UW6RANS5AGVTOHZEBKGMBPL77Z+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798738988788576, 0),
	('~fleet/parcel', 'x', 'v2.LW4CP4KTAXURCPRK5FNXLKX5DI+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798738988795546, 0),
	('~fleet/claim', 'x', 'v2.D2Q7VJVSYJFTRP7LEYNQIA7RFA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798738988802260, 0),
	('~', 'x', 'v2.GHTT4W6CRKMRUEUTN7MP2GU7OA+a-7-8-3td2ue8d2sx4l~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 2, 15000000, 1798738988819659, 0),
	('~', 'r', 'v2.44DDBMDA34HU5KOA4PDIZJ3Q23+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738989008863, 0),
	('~fleet/count', 'r', 'v2.D6AYKRLUBQ5IKPFT3HR64L7J2L+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738989032001, 0),
	('~fleet/claim', 'r', 'v2.EBQKMOUDAYLFP4FVL322O3FK7Y+a-7-8-yb9sc8h0d0x9~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738989042663, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/count', '', '', 1, 0, 0, 0, 0),
	('~fleet/claim', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2cd3291f72c7700dcb4c49b407144bd4e', '956'),
	('01a2cd32951a583ede20425beaf684475261', '983'),
	('~00016654/+3b08c837a015df459ae203666944a21c', '993'),
	('~00016655/+3b08c837a015df459ae203666944a21c', '993'),
	('~00016655/+3b08c837a015df459ae203666944a21c@42b9f4398eb854e976a2fc13/01a2cd3296b22f25cd2ae855e6c403ca', '993'),
	('~00016655/@42b9f4398eb854e976a2fc13/+3b08c837a015df459ae203666944a21c@42b9f4398eb854e976a2fc13/01a2cd3296b22f25cd2ae855e6c403ca', '993'),
	('~00016655/@42b9f4398eb854e976a2fc13/+3b08c837a015df459ae203666944a21c', '993'),
	('01a2cd32951a583ede2037246f8525c803d6', '994'),
	('01a2cd32951a583ede200b70f1f620075382', '995'),
	('01a2cd32951a583ede2039ebccf7c8231ec6', '996'),
	('01a2cd32951a583ede20269d21bc2bdf2023', '998'),
	('01a2cd32951a583ede20dde2f9a4cd3cad11', '1000');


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
