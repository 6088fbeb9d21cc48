-- Written at 2026-12-31T17:43:00Z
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
	('price/1', 'price', 1, '01a2cd32aaea3a75e96443da5c01ce4f', '', 1798738979562590, 1798738979562590, 'DONE', 1, '["done","",""]', '1076', '{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738978985,"began":1798738979562,"took":40,"by":"vm:20396","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738979.5624921,"finished_at":1798738979.562549}'),
	('periodic/report', 'report', 2, '01a2cd32aca4ac2477e42f1c334649d4', '01a2cd32aab8bb91d0eb6f297d811b91', 1798738979512691, 1798738979512691, 'RUNNING', 2, '', '1133', '{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-31T17:44:00Z","key":"ec77949c89d9bb5e3a3ae8e76ba69638","last":"2026-12-31T17:43:00Z"},"quorate_reusable":true},"context":{"succeeded":"2026-12-31T17:43:00Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738979.5125113}'),
	('sleeping', 'trip', 3, '01a2cd32ab35f993202cbb7d7e13c3a7', '01a2cd32ab22438f1d73fffa121f3c5b', 1798738979610299, 1798738979610299, 'RUNNING', 3, '["","/rest;is=sleeping;since=1798738979;v=3",""]', '1083', '{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798738979;v=3","history":{"quorate_workflow":{"start":"01a2cd32ab0a4762d28b241c7f2a3f94","entries":4,"wake":1798739039637500,"build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738979610153,"ended":1798738979610155,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738979610220,"ended":1798738979618724,"attempts":1,"value":"d120d0be8c33b58ff271f85dc92dbffd/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738979618786,"ended":1798738979637464,"attempts":1,"value":"d120d0be8c33b58ff271f85dc92dbffd/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798738979637498,"due":1798739039637500}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738979.6100042}'),
	('parent', 'trip', 3, '01a2cd32ab371712dfaa9ad4df7bf47e', '01a2cd32ab2584d8e06c6e94c7709713', 1798738979613171, 1798738979613171, 'RUNNING', 3, '["","/mail;is=awaiting;since=1798738979;v=3",""]', '1084', '{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798738979;v=3","history":{"quorate_workflow":{"start":"01a2cd32ab0e82c72c6a3931afb19c5d","entries":4,"awaits":["dc7b2bd43ed92a02054921d1dcdba873"],"build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738979613047,"ended":1798738979613049,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738979613110,"ended":1798738979621243,"attempts":1,"value":"66b3aff24f34b418990a9e583d8fdcf6/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738979621305,"ended":1798738979638688,"attempts":1,"value":"66b3aff24f34b418990a9e583d8fdcf6/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798738979638759,"child":"dc7b2bd43ed92a02054921d1dcdba873","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"dc7b2bd43ed92a02054921d1dcdba873":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798738979.6129284}'),
	('compensating', 'trip', 5, '01a2cd32abbedd459113a3780a7bf64c', '01a2cd32ab8afe5cfc36a72bef636b9c', 1798738979654536, 1798738979654536, 'RUNNING', 5, '["","/hotel%23undo;is=running;since=1798738979;v=5",""]', '1096', '{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798738979;v=5","history":{"quorate_workflow":{"start":"01a2cd32ab25c3471ff9ddb815de040e","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738979654205,"ended":1798738979654365,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738979654452,"ended":1798738979679006,"attempts":1,"value":"8c40b2d1f626a035650558b004ba1c20/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738979679023,"ended":1798738979702762,"attempts":1,"value":"8c40b2d1f626a035650558b004ba1c20/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798738979702784},"6":{"name":"pay","kind":"step","state":"failed","began":1798738979702817,"ended":1798738979710468,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798738979774326},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798738979710578,"ended":1798738979774310,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738979.6540337}'),
	('stepping', 'trip', 3, '01a2cd32ab486b04cca80d040729e278', '01a2cd32ab3e958cdc7576a2cbdbd37d', 1798738979634990, 1798738979634990, 'RUNNING', 3, '["","/pay;is=running;since=1798738979;v=3",""]', '1087', '{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798738979;v=3","history":{"quorate_workflow":{"start":"01a2cd32ab1abec38113de8ad4d92b01","entries":4,"build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738979634852,"ended":1798738979634853,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738979634922,"ended":1798738979646014,"attempts":1,"value":"bfde31ba9efea9ffde32842b87d5ae24/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738979646079,"ended":1798738979656408,"attempts":1,"value":"bfde31ba9efea9ffde32842b87d5ae24/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798738979656465}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738979.634732}'),
	('waiting', 'trip', 3, '01a2cd32ab7eafb2fd8d5fe1ec0c6304', '01a2cd32ab60562216cd00544e187488', 1798738979674707, 1798738979674707, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798738979;v=3",""]', '1093', '{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738979;v=3","history":{"quorate_callers":{"quorate_caller:01a2cd32ab47cfcdbd3fdc1911908c3d":1798739579674},"quorate_workflow":{"start":"01a2cd32ab47cfcdbd3fdc1911908c3d","entries":4,"wake":4952338979702340,"mail":"none","build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738979674368,"ended":1798738979674369,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738979674541,"ended":1798738979680660,"attempts":1,"value":"a2f7c4395996edd02e66548a626a5622/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738979680706,"ended":1798738979702267,"attempts":1,"value":"a2f7c4395996edd02e66548a626a5622/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798738979702337,"due":4952338979702340}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738979.6739993}'),
	('parked', 'trip', 4, '01a2cd32ab960ca51b5f8b5c44cf4be5', '01a2cd32ab76d59a0038fbd2431f3a2c', 1798738979654243, 1798738979734247, 'SUSPENDED', 4, '["","/;is=running;since=1798738979;v=3","","an event was parked: panic: a bug"]', '1094', '{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798738979;v=3","history":{"quorate_workflow":{"start":"01a2cd32ab3581620e6fb9c067f6e430","entries":3,"build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738979647193,"ended":1798738979647195,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738979647309,"ended":1798738979678740,"attempts":1,"value":"5cda7e2fa0983f376d791864a65e5cf6/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738979678815,"ended":1798738979702554,"attempts":1,"value":"5cda7e2fa0983f376d791864a65e5cf6/book#2"}},"halted_by":"01a2cd32ab3581620e6fb9c067f6e430","run_parked_by":"01a2cd32ab3581620e6fb9c067f6e430"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738979.647024}'),
	('long', 'trip', 41, '01a2cd32ac67263f39af1d7af5fcaff0', '01a2cd32ac5a61219b653c13c7456ca0', 1798738979664909, 1798738979664909, 'RUNNING', 41, '["","/go%20on;is=receiving;since=1798738979;v=41",""]', '1132', '{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738979;v=41","history":{"quorate_workflow":{"start":"01a2cd32ab42a1176be3e50c2efa9c88","entries":42,"wake":4952338979935456,"stamp":"8006a4828a0a853d11e9b41ade543f9c","mail":"none","build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798738979915245,"ended":1798738979923226,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798738979923292,"ended":1798738979926700,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798738979926745,"ended":1798738979929959,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798738979930003,"ended":1798738979935411,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798738979935454,"due":4952338979935456}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738979.6627553}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/price', 'keep 0 through 0 history 0 unrecorded false', 4952338979507492, 4952338979507492, 0, 0, 1798738979507492),
	('~retention', 'job/mail', 'keep 0 through 0 history 0 unrecorded false', 4952338979518036, 4952338979518036, 0, 0, 1798738979518036),
	('~retention', 'job/export', 'keep 0 through 0 history 0 unrecorded false', 4952338979521525, 4952338979521525, 0, 0, 1798738979521525);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('export/1', 4, 'file', 0, 1798738979621019, 13, '"outage=true"'),
	('export/1', 4, 'page', 1, 1798738979637869, 1, '7');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(7, 'trip', 'stepping', 483522767411, 0, NULL, '{"id":"01a2cd32ab1abec38113de8ad4d92b01","kind":"start","created_time":"2026-12-31T17:42:59.610716558Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(8, 'trip', 'compensating', 483522767405, 0, NULL, '{"id":"01a2cd32ab25c3471ff9ddb815de040e","kind":"start","created_time":"2026-12-31T17:42:59.621427517Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(18, 'report', 'periodic/report', 110514989831, 1798739040000, 'tick', '{"id":"ec77949c89d9bb5e3a3ae8e76ba69638","kind":"timer:tick","created_time":"2026-12-31T17:43:00.004762922Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-31T17:44:00Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(4, 'export', 'export/1', 1078171841343, 0, NULL, '{"id":"01a2cd32aafe2c6c51878c13d7243b7c","kind":"start","created_time":"2026-12-31T17:42:59.58234567Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 4, 0, NULL, 0, NULL, 0),
	(10, 'trip', 'sleeping', 483522767360, 1798739039638, 'workflow', '{"id":"65b0b2048ad29acea9b8c745a85e94c8","kind":"timer:workflow","created_time":"2026-12-31T17:42:59.637516339Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(12, 'mail', 'dc7b2bd43ed92a02054921d1dcdba873', 1016043220515, 0, NULL, '{"id":"dc7b2bd43ed92a02054921d1dcdba873","kind":"start","created_time":"2026-12-31T17:42:59.638903971Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(14, 'mail', 'acme/1', 1016043220515, 0, NULL, '{"id":"01a2cd32ab47205153cc49fa3a6cd836","kind":"start","created_time":"2026-12-31T17:42:59.655471304Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(15, 'mail', 'acme/2', 1016043220534, 0, NULL, '{"id":"01a2cd32ab5bc63bad5636085dea7889","kind":"start","created_time":"2026-12-31T17:42:59.675691811Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(16, 'trip', 'waiting', 483522767400, 4952338979703, 'workflow', '{"id":"6ac22e03b0f3217c9b39a486c1705c13","kind":"timer:workflow","created_time":"2026-12-31T17:42:59.710081553Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(9, 'trip', 'parked', 483522767376, 0, NULL, '{"id":"01a2cd32ab3581620e6fb9c067f6e430","kind":"start","created_time":"2026-12-31T17:42:59.637314967Z","received_time":null,"data":{"$value":2}}', 1, 0, 1, 'panic: a bug
goroutine 10064 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:110 +0x45
panic({0x10f9900?, 0x13c5420?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x379bca79ef00, 0x379bc90e2d00, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:134 +0x54b
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x10)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:62 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:160 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x1344263?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:116 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x379bc90e2d00)
	github.com/quorate/quorate/actor/fleet/flow/run.go:159 +0x9d
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 10073
	github.com/quorate/quorate/actor/fleet/flow/run.go:137 +0x299
', 0, 0, 0, 0, 0, '', 25, '', 1798738979774),
	(17, 'trip', 'long', 483522767379, 4952338979936, 'workflow', '{"id":"249f630bbbd7ddef1fa284a0b1d05032","kind":"timer:workflow","created_time":"2026-12-31T17:42:59.942660643Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_journal VALUES
	('long', 0, '{"name":"","kind":"input","state":"done","began":1798738979663056,"ended":1798738979663058,"value":40}'),
	('long', 1, '{"name":"book","kind":"step","state":"done","began":1798738979663221,"ended":1798738979682324,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book"}'),
	('long', 2, '{"name":"book#2","kind":"step","state":"done","began":1798738979682362,"ended":1798738979710901,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#2"}'),
	('long', 3, '{"name":"book#3","kind":"step","state":"done","began":1798738979710936,"ended":1798738979734444,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#3"}'),
	('long', 4, '{"name":"book#4","kind":"step","state":"done","began":1798738979734488,"ended":1798738979774499,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#4"}'),
	('long', 5, '{"name":"book#5","kind":"step","state":"done","began":1798738979774540,"ended":1798738979786434,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#5"}'),
	('long', 6, '{"name":"book#6","kind":"step","state":"done","began":1798738979786478,"ended":1798738979793490,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#6"}'),
	('long', 7, '{"name":"book#7","kind":"step","state":"done","began":1798738979793576,"ended":1798738979803107,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#7"}'),
	('long', 8, '{"name":"book#8","kind":"step","state":"done","began":1798738979803161,"ended":1798738979810851,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#8"}'),
	('long', 9, '{"name":"book#9","kind":"step","state":"done","began":1798738979810902,"ended":1798738979814337,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#9"}'),
	('long', 10, '{"name":"book#10","kind":"step","state":"done","began":1798738979814382,"ended":1798738979822499,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#10"}'),
	('long', 11, '{"name":"book#11","kind":"step","state":"done","began":1798738979822544,"ended":1798738979828873,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#11"}'),
	('long', 12, '{"name":"book#12","kind":"step","state":"done","began":1798738979828919,"ended":1798738979830574,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#12"}'),
	('long', 13, '{"name":"book#13","kind":"step","state":"done","began":1798738979830617,"ended":1798738979834471,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#13"}'),
	('long', 14, '{"name":"book#14","kind":"step","state":"done","began":1798738979834515,"ended":1798738979842438,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#14"}'),
	('long', 15, '{"name":"book#15","kind":"step","state":"done","began":1798738979842504,"ended":1798738979843910,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#15"}'),
	('long', 16, '{"name":"book#16","kind":"step","state":"done","began":1798738979843961,"ended":1798738979844610,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#16"}'),
	('long', 17, '{"name":"book#17","kind":"step","state":"done","began":1798738979844640,"ended":1798738979845247,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#17"}'),
	('long', 18, '{"name":"book#18","kind":"step","state":"done","began":1798738979845268,"ended":1798738979845765,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#18"}'),
	('long', 19, '{"name":"book#19","kind":"step","state":"done","began":1798738979845785,"ended":1798738979847021,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#19"}'),
	('long', 20, '{"name":"book#20","kind":"step","state":"done","began":1798738979847042,"ended":1798738979847577,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#20"}'),
	('long', 21, '{"name":"book#21","kind":"step","state":"done","began":1798738979847601,"ended":1798738979847965,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#21"}'),
	('long', 22, '{"name":"book#22","kind":"step","state":"done","began":1798738979847986,"ended":1798738979848513,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#22"}'),
	('long', 23, '{"name":"book#23","kind":"step","state":"done","began":1798738979848533,"ended":1798738979848897,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#23"}'),
	('long', 24, '{"name":"book#24","kind":"step","state":"done","began":1798738979848928,"ended":1798738979850029,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#24"}'),
	('long', 25, '{"name":"book#25","kind":"step","state":"done","began":1798738979850051,"ended":1798738979858153,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#25"}'),
	('long', 26, '{"name":"book#26","kind":"step","state":"done","began":1798738979858197,"ended":1798738979872710,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#26"}'),
	('long', 27, '{"name":"book#27","kind":"step","state":"done","began":1798738979872755,"ended":1798738979873437,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#27"}'),
	('long', 28, '{"name":"book#28","kind":"step","state":"done","began":1798738979873471,"ended":1798738979882195,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#28"}'),
	('long', 29, '{"name":"book#29","kind":"step","state":"done","began":1798738979882243,"ended":1798738979882960,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#29"}'),
	('long', 30, '{"name":"book#30","kind":"step","state":"done","began":1798738979882991,"ended":1798738979886149,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#30"}'),
	('long', 31, '{"name":"book#31","kind":"step","state":"done","began":1798738979886211,"ended":1798738979887660,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#31"}'),
	('long', 32, '{"name":"book#32","kind":"step","state":"done","began":1798738979887697,"ended":1798738979888302,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#32"}'),
	('long', 33, '{"name":"book#33","kind":"step","state":"done","began":1798738979888329,"ended":1798738979903213,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#33"}'),
	('long', 34, '{"name":"book#34","kind":"step","state":"done","began":1798738979903258,"ended":1798738979904138,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#34"}'),
	('long', 35, '{"name":"book#35","kind":"step","state":"done","began":1798738979904170,"ended":1798738979912293,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#35"}'),
	('long', 36, '{"name":"book#36","kind":"step","state":"done","began":1798738979912338,"ended":1798738979915182,"attempts":1,"value":"a619dea8d7929c55237754a2da2a1286/book#36"}'),
	('long', 37, '{"name":"book#37","kind":"step","state":"running","began":1798738979915245}');


INSERT INTO fixture_schema.quorate_labels VALUES
	('parked', '.error', 'an event was parked: panic: a bug');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/report/0', 'v2.OAPYJ2HDYLS43FRBKOXS6ZJXUZ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/1', 'v2.UXVERTANTHSZFWX5GIU2APXZE3/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/10', 'v2.RBNNO24MXSI2HE5TYTNJZB4TNF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/11', 'v2.3DCYCPUEKNDYH6SOY6AWIH2PRR/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/12', 'v2.UPHX623KUPCVIBREGHSRHGNMDV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/13', 'v2.CIYIV7C2EIC6NH3K7Q5CVLMA5N/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/14', 'v2.LLKQFX5N4VBRJBSCW7SUHWNHK6/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/15', 'v2.SED6I3R4EQQQIJ7DWG3YQKANI4/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/16', 'v2.IDFTJGF75RYH2VL7RFEFRAIP65/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/17', 'v2.BFHLDVACDHYXIBVMZWT2U5VB54/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/18', 'v2.2ATWQYIUVRJI2GWSEIBHB4BMAI/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/19', 'v2.YL26ZMIVNH4W74D3AQ3DJ2GNFE/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/2', 'v2.EA75YMTPMGMAS25ZIC3EJHIXXG/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/20', 'v2.4K2GCZD2TVNMHUXRWY2LHMXG63/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/21', 'v2.YDMI6R627AVPEDNTANT2WQMUGK/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/22', 'v2.7IZQQTUBWKC2S5IEPCAHFBTFJO/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/23', 'v2.LKP2RCXNHC5BYBTLPSF6SCXBV6/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/24', 'v2.D6UOOJJYW7B23ZKSNOJ33OBER5/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/25', 'v2.E7HBYNQ5FWWUFHMTKGGJ5Y4WTX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/26', 'v2.XZSG72XOHQEPJWFWBPFZR23TNN/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/27', 'v2.XDX5PZUNAPI3SZSYGGOYWLRWGN/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/28', 'v2.XSUEUKMAABC3IINTE2A6EWVGPZ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/29', 'v2.AKT4GJPD5CAXTXVNB6YAIZ53TE/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/3', 'v2.EJN56L25EAETQVHTCWC3GB4JJY/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/30', 'v2.G2RW46PLUOHY2Y5XMWMWRLDFQF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/31', 'v2.MI4SUCMMIJZ7PET4DTCN6I77OC/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/32', 'v2.KJVSLVVBEOIYREV3TRWUM3G3PL/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/33', 'v2.Z6C5FD52PO7HJEM72SXFDBA4WS/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/34', 'v2.CGMSL77VP34DVMPZ5VRDQM5X36/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/35', 'v2.EFRZNTKJQUQZ7WFILAQJVNBJUK/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/36', 'v2.ZYYVN55AKKE7VJMPIJW3PBTCU2/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/37', 'v2.E6JCJU656AW22D7MO7N4A6ROQQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/38', 'v2.L7BAI274MK5E45U4KVELBLQHAZ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/39', 'v2.VDE2GOWQ4EXEKW4LB4KVQ5ANTA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/4', 'v2.P2JHSDD32YBSJ4ZQ5GBEDTYMTP/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/40', 'v2.X6URSQS5GRV7AUPFO2W73GBDLN/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/41', 'v2.OOYGG32SMU7MZNQ67UVMAGVWGT/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/42', 'v2.PSOL4AS2QFVVYVZYMD7EOVOCCK/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/43', 'v2.RM24S2YEEXZ7P7YUV6TUVYBOFV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/44', 'v2.OJAZSJT6ZHG2OFMNWR5S6HF3VT/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/45', 'v2.EWC3NCRDTLR4IIREKDRGFW452M/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/46', 'v2.6NJ4IZICUS2WKFVXK2NFOTVVHM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/47', 'v2.7A4FBZSQRCCLQ3ZS5OU6GOHN6T/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/48', 'v2.GZWHDA4HRC232N3XLHJG42IEXE/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/49', 'v2.EAHUG47BKCQGW4XA2BRHTKUGXF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/5', 'v2.KRDNZKZYXNEOP4ATCZD255YJ6H/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/50', 'v2.FG3PYLXCMNI66F2RI2NZIMUOBA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/51', 'v2.XL4F2Z7CNGMCNFBKLLBMHCGKUD/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/52', 'v2.GOFAF7FDTRR66VQVHAKCBT5ZAV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/53', 'v2.OCLVYBSU5UR246I2KHIGNRCVD3/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/54', 'v2.TBWAPNAZYOC6S6XIDFK5YQACJD/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/55', 'v2.DDBLN565GFRX4AAL65Q4MEVIS3/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/56', 'v2.FAKWPKRXQLNYPA7CFRU64KI36D/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/57', 'v2.FE2RYA62VUMAHONPCNNMTYAH4V/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/58', 'v2.5TVGTU7AJH7EFFT5AYMJCSNYEF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/59', 'v2.MZI2JPJNYATTRGZVKNM4JR52VF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/6', 'v2.TTKIYQOUBEOOLXP5N5P7JW2CGJ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/60', 'v2.LRRYHWOBYIJYPKJPT5SY6SJCHG/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/61', 'v2.IISHSZAZN733N4A6CXELU6GRMD/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/62', 'v2.Z2JIAIHSOP2KYDDRMLZACVGX64/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/63', 'v2.5NACBYZ4IENMEPSXS74VMENHQQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/7', 'v2.F6FQLEITEBEOC7FJ5NHLVW3VL2/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/8', 'v2.JPGDVUIIVT3R4LIHTE5MLC5QXB/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/report/9', 'v2.FC4TCAGFD3LYYYNROPBNMKTSAR/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994213388),
	('~fleet/export/43', 'v2.44Y46DLJAJQ4XQJR2IDRRMKZKS/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/mail/37', 'v2.ROLMYPK4SLAE7YKCSAYEQAFXWM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/mail/43', 'v2.54DYSHF53RLZQ74UY7OMAGTJTQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/price/53', 'v2.FJOGW6KB5HLKGG52SHRAGZE7GC/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/0', 'v2.X73UAIEDCLXVMCWAUZUZVKGGK4/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/1', 'v2.EVP4RK7MNW7MINYZWLZ2KSNHA2/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/10', 'v2.ZTVWLM55TBZV7UW77JWTTDLGGW/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/11', 'v2.6RPXK57AK76CCHEVBVMJ5XJDBU/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/12', 'v2.ZGT5WSAFPGBTMXH2IEJJGVCEYG/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/13', 'v2.7MQAUBI2HYLW2I5LOA5NHK326R/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/14', 'v2.AMI46B2NPKFRSLJBQBO7SFPVVK/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/16', 'v2.UNJXFQG3CMVIFVIHQNCMX2YI36/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/17', 'v2.6SRX2QYREBFIZED7NDPGQ5F5BG/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/18', 'v2.XDD2TWU6VCC6VY3FFSGTEQZ7F2/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/19', 'v2.DUSH7Q6LKAIBCNIE2XEDUOTAVE/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/2', 'v2.FBDIJU56OXPCSYCSIMMYGQ6RHS/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/20', 'v2.YW4ETZQRZAOMIG5D52VIVUBLW3/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/21', 'v2.VWMMIBQ7A6WKVYU6RTSRKMZCQT/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/23', 'v2.CWCAJUZM3T6ZYZZTL3IA24UXRA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/24', 'v2.6DZJEB6WIQADSBZ7XFCQLXU44M/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/25', 'v2.4O2RDTFI6HUER7LUPIMENSLRCO/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/26', 'v2.QWSWOJYKLGTABKIQDQQ2SY4A3F/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/29', 'v2.SDNUYTT3LYPPMJ7PQGGHI6AFZA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/30', 'v2.MUOK55AMCENG226DYAESKXBKXS/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/31', 'v2.7OUZNRVBOZ5XYRHT6KM4GFYEOZ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/32', 'v2.BMGCDBWXZXC6FIPDYLM6C3OEL6/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/34', 'v2.5TSQY5Y6UAI5P3ASNQCEAABJYI/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/35', 'v2.ZZXW3D6IUTS5IOTSXDEAMTINVF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/38', 'v2.4HBJIEGGLIF7WCNWPQGMU55WTV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/4', 'v2.RHP43Z4T2OXUBXFIDT3HMFHOQY/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/40', 'v2.W2NB5ZZIW6IRDTOMJAQTWYKHQU/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/41', 'v2.K3GMLKKGLNIIZINQVP245JVKBM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/42', 'v2.LMYMDSHCNZGCLNQLX7QRCFLOEV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/47', 'v2.JNHK5WGNYHVUOPKYIUJP53633V/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/48', 'v2.AIKELJLBASGYYARSNTYQGMQD5O/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/49', 'v2.47RBQNJBV6CCFOQOH3AYDYQSCR/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/trip/5', 'v2.HJYORYGPZJLNGNDLMLJUWFLALI/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/50', 'v2.LBL2GAJ7AG3EHL4FSTXJZP5ALA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/53', 'v2.Y2FIMU64TW2JTJTBRJZSB7TFNG/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/54', 'v2.Q6V5YK33Q4JEDIOX3ZUHUAGV4D/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/55', 'v2.SRERMO37MSLHAB5MNUSURGPY6I/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/57', 'v2.TK7TOSHVETEIYGGH55DNCORVYM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/58', 'v2.GS45J5DLQL65VPIWKINERVZDU6/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/6', 'v2.QPXMDUNUSR27SKOROQ6T55YCSG/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/61', 'v2.2MHJGZB3JSUDOVL6QSODO5A33L/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/62', 'v2.AVS75XZ43ERQXR3GMORIIMXTKV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~fleet/trip/7', 'v2.NA55RB7XHNJ6GGPUETMDRRHF5B/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994223517),
	('~', '', '', 0, 2, 0, 0),
	('~fleet/export/0', 'v2.XS5R6M32RRFHS3OE3EJMALFQ2F/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/1', 'v2.XXTTVOFU7PXA4ZO56TLFVKNCGY/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/10', 'v2.3X37WD2ZBEG2T7UOG6C5G5NBHW/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/11', 'v2.BRCTNQ3SOS7X5IBRZGFRYXKJNV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/12', 'v2.JJZXXOTHQUTCHNGPSVNMAZNVVR/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/13', 'v2.NLXDN5XRWHKJUL6EJBOGPNX44Z/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/14', 'v2.3V4PIXHEA2K3UJJNVQBY3V5CDX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/15', 'v2.LOY2FKND6VHJ6OSHT3XOBE24GZ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/16', 'v2.27MGYANYNAVK3AJ2A4BF3ZE6WU/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/17', 'v2.5XNIKN7P7AMRXO6JTPFOZCXMRZ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/18', 'v2.PL3FNYMSY2TMEXGFUCXRMVLDQX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/19', 'v2.RA7BDA7I3PFXSZFCS344NZSR2S/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/2', 'v2.UNQXGLOHZ7KZL7ZQINEEGTAOOT/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/20', 'v2.SZVEYN2SC2XKP7GRT4K4VSQME4/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/21', 'v2.4PJ22VMMN7MHAAOCBRVGBGCCCL/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/22', 'v2.Q7YSNVESMXD7EIODUWX5VRU3C2/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/23', 'v2.HEHZZCUP7QORMYYPZQXSU5JBYX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/24', 'v2.R733C3WKADYMW5TDTADMVCRKNY/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/25', 'v2.MBNOHPSFETWJS6JYBAKFQM4BKN/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/26', 'v2.2TFRKIPUCGEYANG6SJO6SS3JML/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/27', 'v2.TXVNUF4VKHZM2DCNMYBYBJNFFE/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/28', 'v2.PFLZ5SUU4PKSDRF7SSMDUWVI3X/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/29', 'v2.Z2YN2WWVVQ3HXVQ6E3J4OA4UTC/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/3', 'v2.JDPKDQ6USHCNGXKTENP5SBJTGB/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/30', 'v2.GPFYCHDB42O4CDI6J77NALEY2H/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/31', 'v2.YO3R36QERWKBGFCTNYJCHDAWBB/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/32', 'v2.2RYDZCFCWPK44DBR67UNOL74T7/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/33', 'v2.WTYV2STUYXFJYA5HSJNXFH3VT2/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/34', 'v2.2CSQADE5GWX4YY7TCWZUVOGGAF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/35', 'v2.43GX5O7SAAJ65N7YBOZUUHUNTS/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/36', 'v2.TFBSAK544EYTQ5PS7OJPMTSTQY/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/37', 'v2.OKDXYRCJIAIF5OTAGH7FNEVZWW/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/38', 'v2.KPWASD3ELIYQCMTKBFYVKBIFEW/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/39', 'v2.UOMBYAVWGLRYYTKUVFKDAKG5OF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/4', 'v2.6V4AQOCCXDQBACJGQB2I7LPS2Z/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/40', 'v2.5DHTYM6OOHC4G2G3GPZJ4LA4GU/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/41', 'v2.SFU5AWDA2BSQDVLOFBPT6HROLO/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/42', 'v2.7UCBEGQSDESDKX6MV6H6VM5GMI/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/44', 'v2.Q5F5YRJZOC52PTBPLIQHTE442C/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/45', 'v2.E7VO6RSQFAJCAOEUUPCCO3GDBO/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/46', 'v2.JYIWSRTLHBJR2NZRCABZHX2SSN/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/47', 'v2.QLKUABOJ74V6ORHYEJACHUKZEY/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/48', 'v2.V3MVORSQFR574D5G56PK34GR4O/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/49', 'v2.QTKCI76YH7CG6XLFHYRPFD5QPX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/5', 'v2.3UALY7WJXGBDH27SBXF4UCMKHC/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/50', 'v2.EI75JAAS6DVLXHHXMWSNT7RKXU/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/51', 'v2.CNYASIY3RIMUB6QA7RXJH7I4DT/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/52', 'v2.HKNH2GG4WVSCYRT4P5B2FUD2DM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/53', 'v2.U5LWPQXNUQTZN3MVIU25MWDGJ7/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/54', 'v2.KKA6QMAKRY5CUJIKFFYF73EUCP/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/55', 'v2.L4QM7HT5UEKN3UE2FHQHBRUSJJ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/56', 'v2.H3NFO3EY2SI6P4QJTJNNNXN3ET/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/57', 'v2.HNGJ6NEOYN6CRYBE73RNVM5FZX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/58', 'v2.OWKD75744AT2RF2TBDKLMOO3CM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/59', 'v2.S2LU3IX3GF62ITE2RYISBOIWK6/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/6', 'v2.XHJMJG6XZNOINNT5CHPCZY7HZ2/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/60', 'v2.CLGRBW5IED55XPT6OC2JDLNVGW/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/61', 'v2.WTHJGHF7Q6X5B6RNYO2WMWUG3X/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/62', 'v2.CKWK5J4USVNUS2PKLH42EKKFYY/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/63', 'v2.N54GH5BD5A4MAOWA3KKUDBGGQX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/7', 'v2.I7B3LCHHXSA7SLDINCF2H2NOLN/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/8', 'v2.HL6RAEMIWVD3CE76J677FIE2VL/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/export/9', 'v2.6QCFTJS5HMMYWWMLL5QOIRSB5I/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/0', 'v2.AHFUOEANOJKQQ3FBWMSTN2MCIV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/1', 'v2.67UHPXUVFIJJG2PML7P4HOJEXZ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/10', 'v2.F64JP66IOY2ADOUQUD4PMDX6HE/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/11', 'v2.IR5IEWV3UCOZFOPDNLXUZF6PGQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/12', 'v2.4HDA2IJS4CXO3ZMW6XMV36QKJX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/13', 'v2.YRSWRZBRXJ2EE4ZWKODMY3HU7S/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/14', 'v2.WQNCPAE5JUHXOWHBP6U4RVPIIB/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/15', 'v2.5OXTD7DJOPAYFMM5OW5UKAPZMM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/16', 'v2.2YXOJRWHSXL7FU5NI7WS2NRSIR/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/17', 'v2.TLLUOWLAPQD473INJ56CQTAOVL/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/18', 'v2.KQ2O3JBHFMTOMTGB6VK323IR6J/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/19', 'v2.AV5XXPNOOW5TZ6D3FDE2FBPTSA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/2', 'v2.7E3XF3U2ETLTJ35M2UDXOMDA64/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/20', 'v2.SVTDISM36R2236EYMNZLBF4WWJ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/21', 'v2.5PLSAIEVDULXCRY3G47Y2TH5RT/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/22', 'v2.AFQ4OY7XCI2QSRRN7U3VDDUPY4/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/23', 'v2.KVFIHVCGSWXOJRAVHCCT72JQLL/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/24', 'v2.MQ4KUN56RETVGJIZ6N6LN6JV2P/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/25', 'v2.H7JQV3RWZ2AFYMVYVCU45ENZRM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/26', 'v2.7ELYPUZFH7LYHBDN4VEDHGDNXV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/27', 'v2.KNPJGWI5JGIKD4XNYSBRW4V33H/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/28', 'v2.NGPLN5D4FNYFUMRB2VFKYII2MV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/29', 'v2.RNNC6CLM6BSYK7HFWLTJJLORSP/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/3', 'v2.SN5KPQBM3I247H73AC2S347EWR/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/30', 'v2.JN3KEHF4DHKMMY3KD6CVTC53RW/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/mail/31', 'v2.HCJIUTB5CWKJCGUPN527Y36DFX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/32', 'v2.PXXUR2EGLVYGC4AM6NMMYGC3PD/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/33', 'v2.QM2US2BDZPZVDZGDBCKS3CQQZ5/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/34', 'v2.IFQSRBDRGXQOURXIZJFFO3CLX3/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/35', 'v2.U4AREMWWWOUMPZALPQ3W5UCAXV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/36', 'v2.AN7WD5TJ4QVDKM57Y3757IMWTZ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/38', 'v2.A3W5L3QNLFZR52VEYVGZUPIGVN/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/39', 'v2.YF6LHS45VEUOO3G3HTFGKHEBSM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/4', 'v2.4H5BM7CIXYII2XABDMCWTLRNVP/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/40', 'v2.HC65PZMD6TGCSPXYIJR3AURYKQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/41', 'v2.4PRUNA3I26JUDJUPBG6VSOLPNC/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/42', 'v2.NM2ENNIDXXTYA6OEPM6YVIJEYC/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/44', 'v2.WXGHKNHFWQEHNBOTE5XOAMIP2L/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/45', 'v2.FX4G6D6HV56Q2HY4LSYSMFDBI7/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/46', 'v2.7SO44QRHF34DJU4Y2AHOVXT43X/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/47', 'v2.LLBPNSDWZSPVMTQTQBUPWMDI7O/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/48', 'v2.WTSVB6XW5Y3C7NSQFMEPUNKRUV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/49', 'v2.P5QTPPXJJXZPHZENPQSBBWM4SS/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/5', 'v2.5HCUCZ272UHH7LBOZBNHGNF53C/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/50', 'v2.6XSUP4D3CT5UB3TIUVTZCIRG64/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/51', 'v2.S3G33ZFV7RFMF2Q2V6T34PTN7S/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/52', 'v2.OCVKHU7AKIGB6DG6N42TLXYP2C/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/53', 'v2.ONEJRKJATRO26CRTGAPO5HPB54/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/54', 'v2.S6T27XZRAPCB7F7CZIWUOBQMPB/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/55', 'v2.WA6LTXH3WIA56DJLJNXG2VZPLM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/56', 'v2.2HNM5ZXAQ2GMOX4BD4OW5XEZRM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/57', 'v2.QZJW7V7GJZVGYW4YTI5AUAW2WP/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/58', 'v2.MZUW64ZMGT5QG3BHVJSSZO3P4U/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/59', 'v2.ZIRD57LA6IPTSG4F6W3RX3VQ2H/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/6', 'v2.55QNT6COJQ2OWTKKQNDXKOH4RQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/60', 'v2.RUS3UX4ZL4QTA6KFYB3L6PEHCX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/61', 'v2.AELNOSLW4NSZ73CTEICOYHKDZ5/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/62', 'v2.7RP22R3TYF5X7ESNJ7EDXADZFO/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/63', 'v2.LPV6WHFOLOXZ44DH3FXAERB2ZJ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/7', 'v2.BIIZVBEZYCT4XPKS66IAZSQX23/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/8', 'v2.UUSYIRTAZ2Q77DXSBCGZC7TXE4/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/mail/9', 'v2.DPJMJNTEEZRGCXGKY7N5MSOKIU/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/0', 'v2.ZBUBHP6S7VMLY4QE6IKVX23VBQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/1', 'v2.HQCBUOUI5B4PT3GA5K3TOGZEXP/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/10', 'v2.CN7NGOQD47AB2RNEZX5VVQGIVV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/11', 'v2.4H7JJNUOTH3BJUKZ22IWGBFH7R/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/12', 'v2.LQ7NEJE55I3ART3TJ2ENCQDGND/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/13', 'v2.P3XRF5HGQPICMSAX7ATIW4P45A/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/14', 'v2.DEP5SZHA4ASP77BG5GP3JO2YIP/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/15', 'v2.325BZ4ZGYNZC73QEIB6F2B5T4I/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/16', 'v2.5KU2QHUB2HF47OSZ72AUEKL2PS/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/17', 'v2.HIY6LWTOQBGNSVVJBHPJW6VRIA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/18', 'v2.WLVC4W22Y26EE5DMRLFQXZDG2C/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/19', 'v2.QGQ4SMMQ6DXIF53PV6SNARMXWA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/2', 'v2.I23NV6FZKYGKERTNE4SL2DSKT4/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/20', 'v2.MWENJMRNC52XQ6EN7MVRLMA34L/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/21', 'v2.AWHRWHMGOY354BSNI5QTOTHTLL/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/22', 'v2.MWOZ2AGKQYI6YE2JXRZECZLIBT/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/23', 'v2.HRT35TUBELPPXQHNZ3R5QEEHEB/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/24', 'v2.ZHZITMSCYN7RM4RQ2GQUOWZCLQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/25', 'v2.ICCAHWGAPZF3CWM5STFI24RVFG/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/26', 'v2.ORR23MA7H26AGFC2NVSVIN5JRF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/27', 'v2.WERCOWQRGECLBITDTPN4UXPUA6/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/28', 'v2.OFCCQ25ET4XFY5DC24WSOSKWM6/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/29', 'v2.N66QFOBA5TFKNTJYYHFKYFKRSS/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/3', 'v2.UMSSGXSZWPCUQO3XMHVSAPGBBQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/30', 'v2.AAUUSD7ET6ENA2E7E7BYRNETIJ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/31', 'v2.F3UJNOBAABGXSBKCQHBWST7EVR/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/32', 'v2.5NZNPT3C6KNMXXRWOYUIQIZSJT/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/33', 'v2.73SSKXEPJQ6ARFOKPXA4I4N7YI/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/34', 'v2.CUUPUHV6NNPEC3QJAHVJ4HAVDQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/35', 'v2.QQP6AO6V3R7RP3POJRW7YVACLN/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/36', 'v2.YTYFBCYGFVD3OIYXDEHRH6LMGQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/37', 'v2.GLI52O2JP5FUD33V4EUP2UW5MA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/38', 'v2.7DYUN7EJAOWZQYYK4YLQC5PFE3/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/39', 'v2.3GTVY6L76QIUZVBES5WMBFEXIF/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/4', 'v2.LGX646VVUHPWUJEPY6IGYGU32V/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/40', 'v2.TG3FHDKXRLSND6W4EMMK7NZBKK/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/41', 'v2.IQHPLMDU3UWCFGYHGH5MDB7CZU/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/42', 'v2.5ZLF7VME3D27YEU2PD4EL5GE2F/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/43', 'v2.NDORHKQ74LY2HBPMFHGHSSVQ3Z/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/44', 'v2.HDLIE2ZJGURNEBD2SY76NZDJV7/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/45', 'v2.647TI2VIVQRVWLARAIUK2GV4TH/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/46', 'v2.C6NQCV4D2VOH4ATIAW4GAZR5D4/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/47', 'v2.32GLIDQG5OG24DSCCE2GXOIY5Y/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/48', 'v2.AJL64JPAWBAH2RUTVXRZ7AB7NH/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/49', 'v2.5T5W4J3R2MHCHKGGV76VOEN4ZM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/5', 'v2.YNSUNWDB6XRV4VGBDID73K6L6M/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/50', 'v2.X75SZ65KSLSWR6FPOLVBAG3NZM/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/51', 'v2.VCVP66NMJGWMUACEQSPOZH5MO7/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/52', 'v2.EWFHGK6M5CTRHFCES57XJFTDPJ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/54', 'v2.AKODXU2K3JLB7NJREUSK3Y4YYI/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/55', 'v2.NDAYKYBOZAHQG4B7NPQAWST27Z/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/56', 'v2.OPXUM2VOKTVBD6IR22C6WS3RGY/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/57', 'v2.4OWFY4PRCIYPK6HOQ26Z7433CQ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/58', 'v2.A5LOU7JG7MXJZSDQOABF6Q7OJJ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/59', 'v2.XVF4GS5HNMYFKLWA5P4E6VRGGY/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/6', 'v2.QA627MKQ6TDAW3RWI3XNCTZ2BS/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/60', 'v2.SDW6ALGH2JFVG23VFK7ZCCQI63/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/61', 'v2.6UM27OS2RFW5OFMUA6HNJCQ7O5/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/62', 'v2.3QIWZQ2P24XJV5DKF2422MYKVB/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/63', 'v2.YNYXEYINLSOEECCD2DXNHXANQR/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/7', 'v2.FXOBAVL255TC25VQ5WIVBT6CM6/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/8', 'v2.CFIKLI4WGCV5CW7RIVADAGBXR2/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/price/9', 'v2.GDZ4RCNMESHUBB43KZCFZWN2WV/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/trip/15', 'v2.MTEH6L5WHDDEPB2UY3CYYIRHPX/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/22', 'v2.ZMDZNOBAPK6LYC2BMLH25KKWV7/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/27', 'v2.ESHNRAV7CJHLOPGOOLVSZXEEJ5/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/28', 'v2.6R36WECCVDH267OS67MITCK73L/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/3', 'v2.33PNFFYILC6TDNUL4SCQ54VYA7/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/33', 'v2.RMZUH7I4T3UG65X6T7LIM6TUIA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/36', 'v2.UQM72PKWK74HUTPIFQNCK77VF2/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/37', 'v2.23CZ4NXJKUNNW5KJH3YL7RQJYE/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/39', 'v2.J2S5PA7QY6AH7SGJ4SJWXQ7K4J/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/43', 'v2.D33ZF7ZVFD6O2AL5AIYT5BBZNB/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/44', 'v2.N5CKEQLBL4EPCMVPQ5PPZ4UAOK/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/45', 'v2.NMQMBITZZVMEVWPONGVD6DVLJ3/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/46', 'v2.RKZSPJ52MSYG7RMN2KKLYOPO5E/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/51', 'v2.L2FDM4W3Z7PLVRHDBH2N6HGVNB/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/52', 'v2.7LCR4262IAJOGPPKNTFU5Q6E3C/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/56', 'v2.YZPPAYSOCIEUXFN6AGXYIKBHH5/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/59', 'v2.TYAWA5RC4QSGB2OBVRL55CNLN7/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/60', 'v2.DVW76S3I3X2EZRZCJD6VZAA5VA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/63', 'v2.7DN4KVWRZASOMOUJDNPVV4BTRJ/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/8', 'v2.GXW6VT7FY3R6M2ZLB7MTAPU7WA/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('~fleet/trip/9', 'v2.QU37NWLFQEKFKYHMZMIACPEN7S/v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994243549),
	('fleet/permits/0', 'v2.TA2SKZW7MXI5GB6F6NKWMJ2SN3@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', '', 1, 1, 15000000, 1798738994655690);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store ef184cd0506b15fe76bbbdbd7a8f8750', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_permits VALUES
	('mail', 'running by group', '.', '01a2cd32ab5b389e476aa49c37d41744', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798738979665933000}],"limit":1}', 1798739579665933),
	('mail', 'rate per 1s by group', '.', '01a2cd32ab6356723024b60a3af3ebb2', '{"next":1798738979642129000,"interval":10000000}', 1798738979682129),
	('mail', 'running by group', 'acme', '01a2cd32ab63df457430fd4c4c527b76', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798738979682129000}],"limit":1}', 1798739579682129),
	('mail', 'rate per 1s by group', 'acme', '01a2cd32ab6a763ca6a46955974b8108', '{"next":1798738979646095000,"interval":10000000}', 1798738979686095);


INSERT INTO fixture_schema.quorate_replies VALUES
	('price/1', '1df08068f11811e0db3536b89b4f21e1', 1798825378986, '{"value":"3 euros"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.HGDKMMR77RJ7SSJFQ4H3BMCTE3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738994125950, 0),
	('~fleet/report', 'r', 'v2.KISKQVMHMJMMEZDAVLUGAGYZAI+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738994162405, 0),
	('~fleet/export', 'r', 'v2.WLNFJOT6AWE37C6Q6LWAPU6CP3+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738994182054, 0),
	('~fleet/mail', 'r', 'v2.NY4KUK3TBTBB2WPCBAIOMFCYZE+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738994182054, 0),
	('~fleet/price', 'r', 'v2.VSS2E552LXI5XDLVZG7BHQFTCM+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738994182054, 0),
	('~fleet/trip', 'r', 'v2.7FNYME62DNRAQHT4C737SY4NHY+a-7-8-exo2qf4ry48b~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507', 1, 15000000, 1798738994182054, 0);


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
	('~00016654/2ae5a5359a4baef9efc54cca71d4bf8f', '1061'),
	('~00016655/2ae5a5359a4baef9efc54cca71d4bf8f', '1061'),
	('~00016655/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f', '1061'),
	('01a2cd32a8a910a12639ac74de76511eb77d', '1070'),
	('01a2cd32a8a910a12639bd1778577548e823', '1077'),
	('01a2cd32a8a910a1263987ea4899eef0704f', '1078'),
	('01a2cd32a8a910a126397eb75355c77e0147', '1079'),
	('01a2cd32a8a910a1263994f9acd1210ab111', '1081'),
	('01a2cd32a8a910a12639b0a48a3649826a0d', '1082'),
	('01a2cd32a8a910a126394d97bc2029296389', '1083'),
	('01a2cd32a8a910a126399f8d0f6534f1810a', '1084'),
	('01a2cd32a8a910a126399196c8e3ec78bfb1', '1086'),
	('~00016654/609909b24b4fa2727596a0dd4942e4fc', '1086'),
	('~00016655/609909b24b4fa2727596a0dd4942e4fc', '1086'),
	('~00016655/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc', '1086'),
	('~00016654/fa3ea9dad0bb94c43b77053a3bfd1479', '1090'),
	('~00016655/fa3ea9dad0bb94c43b77053a3bfd1479', '1090'),
	('~00016655/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479', '1090');


SELECT pg_catalog.setval('fixture_schema.outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('fixture_schema.quorate_inbox_seq_seq', 18, true);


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
