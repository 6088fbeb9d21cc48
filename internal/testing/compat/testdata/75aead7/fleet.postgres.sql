-- Written at 2027-01-01T10:21:57Z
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
	('done', 'order', 2, '01a2d0c5344dc90fcec9f55e0afcac39', '01a2d0c5342b439861be7e90cb2ca940', 1798798914603160, 1798798914637765, 'DONE', 2, '["closed","",""]', '14490', '{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.6029694,"finished_at":1798798914.6376698}'),
	('failed', 'order', 2, '01a2d0c5348ee79c0f83596ff31f7cfa', '01a2d0c5347a4c5ea0a01aad3f802660', 1798798914682550, 1798798914702169, 'FAILED', 2, '["failed","","","parcel lost"]', '14494', '{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.6824095,"finished_at":1798798914.7021031}'),
	('timer', 'order', 1, '01a2d0c5349ef079281ce4d581660d94', '', 1798798914718135, 1798798914718135, 'RUNNING', 1, '', '14496', '{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.717979}'),
	('far-timer', 'order', 1, '01a2d0c534bbc735af438d853e2e53f1', '', 1798798914747254, 1798798914747254, 'RUNNING', 1, '', '14498', '{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.747049}'),
	('mail', 'order', 3, '01a2d0c5350068cf177a70e0ac5ce2e5', '01a2d0c534e813df54e8d83ff6ecfd54', 1798798914775953, 1798798914816605, 'DONE', 3, '["closed","",""]', '14504', '{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.775815,"finished_at":1798798914.8165364}'),
	('parent', 'order', 2, '01a2d0c53536963c3bc6de7583615da0', '01a2d0c5351ee6f1e3dbc2767a7c307e', 1798798914846788, 1798798914846788, 'RUNNING', 2, '', '14508', '{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"91e05674e6c92ffce008e7ccef23f46a":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"ac49cef94d9e19874053c714e7c87f8d":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798798914.8465583}'),
	('91e05674e6c92ffce008e7ccef23f46a', 'parcel', 1, '01a2d0c5352e77247d3eac95d5798e6e', '', 1798798914862853, 1798798914862853, 'DONE+', 1, '["shipped","","parent"]', '14507', '{"id":"91e05674e6c92ffce008e7ccef23f46a","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"91e05674e6c92ffce008e7ccef23f46a","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.8626573,"finished_at":1798798914.8627899}'),
	('retry', 'order', 1, '01a2d0c53540caeef4eff40b3197e796', '', 1798798914880356, 1798798914880356, 'RUNNING', 1, '', '14512', '{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.8801908}'),
	('parked', 'order', 1, '01a2d0c5356c89bbded1179d3f3db67c', '', 1798798914924449, 1798798914924449, 'RUNNING', 1, '', '14515', '{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.9243214}'),
	('halted', 'ledger', 2, '01a2d0c5359320c2ae9530969c799c7c', '01a2d0c5358c0950da59a90f0c4ae19d', 1798798914956442, 1798798914963366, 'SUSPENDED', 2, '["","","","an event was parked: books differ"]', '14523', '{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2d0c5358c5e385ea15b9ba12f7556"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.9563713}'),
	('cancelled', 'order', 1, '01a2d0c535ce449e74c5b5b26d3dfcb2', '', 1798798915022587, 1798798915022587, 'RUNNING', 1, '', '14528', '{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798915.022452}'),
	('suspended', 'order', 2, '01a2d0c535eab555af83b9fb23670ac0', '01a2d0c535b285bd88f1a52330bb0c89', 1798798914994030, 1798798915050389, 'SUSPENDED', 2, '', '14529', '{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798914.993901}'),
	('quorate/fleet', 'quorate/fleet', 2, '01a2d0c53a1b712c7fdcdc1817b9d9fa', '01a2d0c53a162d34638ada3421fb9f88', 1798798916118969, 1798798916118969, 'PENDING', 2, '', '14542', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(6, 'order', 'timer', 494660523810, 1798798974719, 'expire', '{"id":"b41850f8814e9d42e8c1e0b8d4c17921","kind":"timer:expire","created_time":"2027-01-01T10:21:54.718045391Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(8, 'order', 'far-timer', 494660523814, 4952398914748, 'expire', '{"id":"aa5dc757813fb67e0c4207f9d9609e98","kind":"timer:expire","created_time":"2027-01-01T10:21:54.74716212Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(10, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"db22f5149aac397ce6d1727965d4de4c","kind":"mail","created_time":"2027-01-01T10:21:54.775868877Z","received_time":null,"data":{"Log":["mail"]}}', 1, 1798798922738, 0, 'mail server down', 0, 0, 0, 0, 0, '', 300, '', 0),
	(13, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"817ac01b44af42add26a54194422b90d","kind":"mail","created_time":"2027-01-01T10:21:54.792260277Z","received_time":null,"data":{"Log":["mail","mail"]}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(20, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2d0c53545dbc585a8e69ef3d6691c","kind":"close","created_time":"2027-01-01T10:21:54.885196078Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(19, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2d0c5353f57ddb62ca11398c7bc08","kind":"charge","created_time":"2027-01-01T10:21:54.87989321Z","received_time":null,"data":{}}', 1, 1798798923596, 0, 'bank busy', 0, 0, 0, 0, 0, '', 25, '', 0),
	(22, 'order', 'parked', 494660523792, 0, NULL, '{"id":"01a2d0c5356c70f5e8f3bfe93ce188e6","kind":"refund","created_time":"2027-01-01T10:21:54.92460174Z","received_time":null,"data":{}}', 1, 0, 1, 'bank refuses', 0, 0, 0, 0, 0, '', 25, '', 1798798914934),
	(25, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2d0c5358f7dcd3089b56bbfedd8c8","kind":"close","created_time":"2027-01-01T10:21:54.959590773Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(24, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2d0c5358c5e385ea15b9ba12f7556","kind":"audit","created_time":"2027-01-01T10:21:54.956301067Z","received_time":null,"data":{}}', 1, 0, 1, 'books differ', 0, 0, 0, 0, 0, '', 25, '', 1798798914967),
	(29, 'order', 'suspended', 494660523810, 0, NULL, '{"id":"01a2d0c535f2b80c550111ea48f497e3","kind":"close","created_time":"2027-01-01T10:21:55.058842316Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(31, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2d0c535f7f551e2d814c4f83ef524","kind":"close","created_time":"2027-01-01T10:21:55.063477673Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(32, 'order', 'delayed', 494660523801, 1798798975070, NULL, '{"id":"01a2d0c535fd704e2e2926c81bf6c310","kind":"close","created_time":"2027-01-01T10:21:55.06996184Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(16, 'pallet', 'ac49cef94d9e19874053c714e7c87f8d', 514012027699, 0, NULL, '{"id":"ac49cef94d9e19874053c714e7c87f8d","kind":"start","created_time":"2027-01-01T10:21:54.84667757Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}', 0, 0, 0, 'running since 2027-01-01T10:21:54Z in process 25202 on vm,until=2027-01-01T10:23:55Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(30, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2d0c535f4a0353a5e630e841c1add","kind":"work","created_time":"2027-01-01T10:21:55.060190931Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2027-01-01T10:21:55Z in process 25202 on vm,until=2027-01-01T10:23:56Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(33, 'order', 'cancelled', 494660523804, 0, NULL, '{"id":"01a2d0c5360ab8f39154d070e99bfa59","kind":"work","created_time":"2027-01-01T10:21:55.082316608Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2027-01-01T10:21:55Z in process 25202 on vm,until=2027-01-01T10:23:56Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(34, 'order', 'cancelled', 494660523804, 1, NULL, '{"id":"01a2d0c53a02877d5edf88d003254e03","kind":"fleet:cancel","created_time":"2027-01-01T10:21:56.098573156Z","received_time":null,"data":{},"meta":{"quorate_snapshot":"1798797448/14540:14540:"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('done', 'customer', 'ann'),
	('failed', 'customer', 'ann'),
	('failed', '.error', 'parcel lost'),
	('91e05674e6c92ffce008e7ccef23f46a', '.parent', 'parent'),
	('retry', 'customer', 'ann'),
	('parked', 'customer', 'ann'),
	('halted', 'customer', 'ann'),
	('halted', '.error', 'an event was parked: books differ'),
	('suspended', 'customer', 'ann'),
	('cancelled', 'customer', 'ann');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 2, 0, 0),
	('~fleet/ledger/0', 'v2.KHE7POLFGZJ6SBBTTQDKUVV65Z/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/1', 'v2.7AQCMWQ2QJHWSNSH6WE54WSTAF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/10', 'v2.Q5E5R43DS3SP6E2DY7KEHAZPWR/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/11', 'v2.QBD5EHONRX2OXRCWVYA7OCMJJ6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929216619),
	('~fleet/ledger/11', 'v2.C7NF37FPFBSR45T2XHCV5NLUOG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/12', 'v2.ZKN6TW3PTYL6ME3GX5QSFDGXBC/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/13', 'v2.TPXL5G6EQRANZFQCQJ6END2ZDR/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/14', 'v2.NJV7EZWU2BG6DZGKLO3NU6DCI4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/15', 'v2.D3QZUPEAPNS7BZWEA4BPPDKMM5/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/16', 'v2.J5TTV67VXTWXZPRNIQO3KPWXPH/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/17', 'v2.Q23GEDRDTJC5ZQLTOFXACWCVL6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/18', 'v2.QWMK6AYLRY7TP46VNL2ECCJLIA/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/19', 'v2.JVMQL6GYTJBUPCQLCFQ5AE7FQ2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/2', 'v2.65PYRGJDCSBHFUMO6NIKLPAZQF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/20', 'v2.BWCIGKXYIH3UZ2BYNF65TGFTI5/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/21', 'v2.LARHBNW73I6G6TMX2WN2BECGX2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/22', 'v2.DMU34YUZ4MKOQCOUV33IUCUVB7/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/23', 'v2.ID3UCKEISKYEDB4DH5S7W7CKAL/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/24', 'v2.YJIR5YPHH4TAALSACWNPYB5YBB/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/25', 'v2.35PJFFB7JCI4O57OACAL7U4ESH/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/26', 'v2.OLHKAYZ73PGSYG6NAS3KGDWVAY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/27', 'v2.D7URLL3VY44UMMADEOJEHO74DY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/28', 'v2.3JT7L253WAR3DXYBU5C4XAZ7TJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/29', 'v2.QUPN2DXYM3NYMBMKBAK43WVF7G/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/0', 'v2.XUSJRHRDKS7MBAIX3UESCGHBRB/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/10', 'v2.QGAKWXJ5BX4FMR5DP72BFK22K6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/12', 'v2.XOVBVMO7KXH4KVWSF6SQ5FE7YG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/13', 'v2.VWSNGQEL2XNYKLCTBEKKE6UTTK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/14', 'v2.3SERGFWUNYJSBHK4NNKXAILWHJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/23', 'v2.CDYOPCKPJAD4QELXQOC3HJTVNN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/25', 'v2.6FNBWBSV2K7I26S6NOTLV4NZKH/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/27', 'v2.JQWHNTUE2B6SVDH474WZ4ADKD6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/28', 'v2.A72ASKI4VZYG62QZGWDDJ7PB32/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/31', 'v2.T2DLDI5GMEYXUYGLFRZNLSFSLO/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/33', 'v2.R6CGXB2QVNPFUSBMFML4XJJUZU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/37', 'v2.PA6J7RERYXZ5JDCJB5JFHIJ7RH/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/39', 'v2.GM6BLWHQUSUX2UKLZLZRUNGXCQ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/41', 'v2.3TOHE4TNDIAK7IHTVFZM74T6BA/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/45', 'v2.H54EIB65SVI7J5437LDW33SIEC/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/47', 'v2.W5MOEIB6AI3EY2Y23DDKJORN4S/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/5', 'v2.SS5GNUIAADNCQKLYMENC6TF76M/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/52', 'v2.BWJJKAFHYTZKZC4UD3AMJATLQ2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/53', 'v2.RB2JO5USQ5C4PFOVVT7CQ47FSR/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/54', 'v2.IC65Y5H5CNP2CH4NESNRJ3OVEG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/57', 'v2.I7ED6EHJLERWSLO4X2WZGK5DZF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/pallet/6', 'v2.HDC6PQIGRNNASVAOM3YFF3JQPD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/0', 'v2.DGWB4ZH6XELVGDM6ATA2NNJOUG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/1', 'v2.55BSMT2ATQIUR5XVAKGJMWTHMJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/11', 'v2.NO4FIBG2KL6HZU5B7OADX54WMY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/15', 'v2.SWIBH67IE3NK6CPGIRMNTXMQLU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/16', 'v2.IDZJTOSY4QXO4D2FYRO77QA5UG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/17', 'v2.5E2I7O4BZKTMS2FGLGK4PGCTXM/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/18', 'v2.3ES275POZIAMGANQQSFO6DBP6F/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/19', 'v2.U7PLRGCATMFGUS2GCBDVKTQD4Y/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/20', 'v2.OTXHAMGKTEJIXDQNW4PLJLV4WY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/23', 'v2.QTL6YG7EC5NMIKMG76KHN63OEA/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/24', 'v2.3CGFJOWWTK7KYJRLKEW4EEO2WF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/25', 'v2.EHMOPATBKAZ2XVEBUFIZL2PE3H/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/28', 'v2.T2GL4PO4QMUEZW274FP6O6XNQA/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/29', 'v2.2A2VNODTPCNO6TDTL3GXPRYIN2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/3', 'v2.SONN473SGDLUYG7CQ3NP4HLMP3/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/30', 'v2.Z33U5MFUFOURPYBZQVQGBUTMEP/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/31', 'v2.ZGCYZWEV3VTUN3UKIU43G5XUS6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/32', 'v2.GOQA7T5MRZJEYUWDWQGZWCW5FG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/35', 'v2.BAX3EW2GO5FLT3OZEIM7PI6NU6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/39', 'v2.HBRUDZT7ICBIV533SVYYCJJAFN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/4', 'v2.GOB3CKWBCNH43FN5ETETRH34WT/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/41', 'v2.SC3GCS2KAG75N3JB4CQJOKDU3P/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/44', 'v2.2V6RD4KSBOKR4UDMTLBZD6HWWK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/45', 'v2.7EGUCVHHZFLCYULFA2UD3XLDTG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/47', 'v2.KU7FTXAZVHX6DTIMT6DEAURCJS/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/5', 'v2.WTRJFXG2GIC3OSKN2YEIJTVWXJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/ledger/3', 'v2.JWWQQFMOAU43FIQEHQ4Z5AISKK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/30', 'v2.B4NJDYFPLYBWLSB52V75OO6EBN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/31', 'v2.HFNVXISBTO7ZTSMFJYIZ6FWBWA/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/32', 'v2.AGUGL7VFP5MSSZGB4ST4XBZI25/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/33', 'v2.7BYVB3ORFCOGBVYKSWSFSWCGSA/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/34', 'v2.RCJU6UZDEYO6EJHUSWXD3CUSRL/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/35', 'v2.RK2E25CMBFG2Y33LQTVAV7TZJN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/36', 'v2.VISV2JRJYIJMG37SPWR3ZYTOAB/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/37', 'v2.QTZHLQPMKM2PW2C5GZHVGILNVK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/38', 'v2.W4YUFYT66CFTEAZNUVPAOHDTXX/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/39', 'v2.QWJN57OTPAGPOF75WNQ5IYA43J/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/4', 'v2.UVESBXRDANFXUILWBGI37422QP/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/40', 'v2.AXRFXC4J764F553KP7AH6GT77Z/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/41', 'v2.IGU6WVVQVH3OIWPM3JN3OZNT6A/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/42', 'v2.2QODQN552OAXMGDDJ53CKTIMFX/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/43', 'v2.FRFCEQZKKGNLW6YAQXCWN7P2R7/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/44', 'v2.K7GIOT2X7DEXZP7B5TJT5G2YWS/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/45', 'v2.BAKHKUPZBCAJNVWKWBYFICAEFW/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/46', 'v2.M5AW3HPLEGAONCYVFKPRGC6YS7/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/47', 'v2.OK7QH2O2RPMXO5N7PUDG2IHNIU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/48', 'v2.AO2MTOXJL3EWWG7FISISTBGIYC/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/49', 'v2.OVF6MMPCHR3HV2WIQBCVW3GLO4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/5', 'v2.AZ5V5NYPT7NRWSDQE7XRUWN6I7/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/50', 'v2.U36VZOGRVMHT6QI36YQHA4TSHU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/51', 'v2.O4D5JIEOI4U3O52HRB6FYBC2ZI/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/52', 'v2.GGRS4LTOO373Q4ZUF7E7CGFOUH/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/53', 'v2.DHGADGVLBTUSULQOXZDW5LLNNQ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/ledger/54', 'v2.TO374OAAJ4RLB2RR47TI7WCW6O/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/55', 'v2.DRTALZSHBJCYH3RQ3DEM5PA5UP/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/56', 'v2.L5ZB4VRUCE4DUQUXSUMBEAY3KX/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/57', 'v2.JWXCCGMCYQ74ZJGSU2XFSWH663/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/58', 'v2.7IKXIGWMHYR6KMUD2TBLXAVYAS/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/59', 'v2.JAZOMY7IWXCKECJYBVKQQR7QZJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/6', 'v2.FEDQ4AIDLLG3RPGMH4YNVTVRDK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/60', 'v2.HBMURB4K6CCVP3YSLTUS5ZAE7B/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/61', 'v2.WIRSB2AVMOKYR6ECWHWEEUROGF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/62', 'v2.7ZEDS3VXWQUI2CHVCR4I5WEZQ4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/publisher:mail/50', 'v2.S7T6Z3KDCZIHL4P34TVLNBOS2D/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/52', 'v2.5MMUQOH6SRCSRJK5SRYJIDIPH5/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/55', 'v2.553OK5DJDNLKAKFQVLSHNAXQOD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/56', 'v2.4W2DSMOB5LJGYGSOHO7ZMJ5JM2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/57', 'v2.N2MAQTZ7CRGZR453HPJLLFW3OF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/58', 'v2.6VXKBPGXZK66BSPPN6XFR2SWYH/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/60', 'v2.7CTDT3UNMQVKXPMDE643A44HQH/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/62', 'v2.PGPPJ3FEQ6TTKZTWYPKNOG4YI4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/63', 'v2.6VRAQQ7ES5DNKK3BZZG6XQ4O6L/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/publisher:mail/9', 'v2.CVDBLKMC3RFMZBDGZVMHU5DHFG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929232317),
	('~fleet/order/0', 'v2.O33SOHWZUXLM4FM24FIEIHUEOU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/1', 'v2.J3UUERTWVQNJSAJC5K32NR3WZC/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/10', 'v2.66BW24FJEZO4R7JRMPRVBMZNSJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/11', 'v2.MUZGWRIVXEDXI4L3CY6UQ7PAJ6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/14', 'v2.YVO5X5VUYZQXYMU2TXOOHTC5J4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/17', 'v2.OWVVPPTFULGSV53YW6B6CTC7WF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/18', 'v2.BSVM5VPCQJHALKNUXME5TCJSUU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/19', 'v2.G26DK6ETAPEX2JUH4IZJEW3XDW/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/2', 'v2.UA2BB52IAV3INBGLIHVDNGMBZO/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/20', 'v2.YN23AD7EMDMDJPLXLQWDOVLWQN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/21', 'v2.26EEFW3QVH2WJZI4MG4DW63OLI/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/22', 'v2.6SJDT3LHIGYUS4N3B4XERC7JDN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/23', 'v2.OVWFXNCYSNLUMK2XOVUANTZ3AZ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/24', 'v2.MBG2WHZFDL6J5VMVFHGQPIJWMZ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/25', 'v2.BKX62RQA5IFDY7OITMH5W7OK72/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/26', 'v2.QY4QGWKLX4KBWROV4ESI36VBTH/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/27', 'v2.HFVFBKYV5XSFK2L76YALR4B7I4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/33', 'v2.2YVKVYSQS6ZC7HUR3EL7OQXAYB/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/35', 'v2.2LHESALPE6QNFVIOHMGWYMOFGU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/36', 'v2.PFESPHXRAZWHEFCETR4W5K6APL/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/37', 'v2.R6KGSQTXAY6LQQEUJJRABZ7OCJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/38', 'v2.YFD3RFJBODIEM6INBHMCVBYJIP/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/4', 'v2.7DYWITG4URBKYOH3E3IDUOW3FE/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/40', 'v2.EGPKI5JBSU3QDWQFR5P2F6JEQV/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/43', 'v2.H55XMBFTEXRR27BECD27MDO4UZ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/44', 'v2.FJGN24D5LHIRDDI56ZYT25ODU3/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/45', 'v2.ZJTA6KJRRUKXKUSDI7OVZ3C7UY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/ledger/63', 'v2.SCWFFABZDYQAR6SFVDYYXFIX7F/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/7', 'v2.WNSLDUSJVAWACBTTOCOF5REON4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/8', 'v2.S2HMYTEUAR6NM2V7S65TKV7DJG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/ledger/9', 'v2.U2GU4IQK742RNB7SDI42ZQ3ANO/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/2', 'v2.EF542XNXEVKIDASTKMZV4BT5FE/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/21', 'v2.OAL3SC52HNC5OCHAY536YNNOOF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/3', 'v2.TT3WXXI7UJFSQXW3WZ75NUPSR4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/35', 'v2.HUCPRPOI4FNYGSIBIX5WBA6UK7/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/36', 'v2.QQ6S6JMQI3ZCZTTNCWBAJQM4UY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/42', 'v2.DP4OKYC7NJK3QBR5GYSIJWYZ3M/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/46', 'v2.CYQAHMXMX26NELZMKJ7XMPAMQP/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/50', 'v2.C7H2RKUFZ4J26HLSZTNARRUZ4F/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/51', 'v2.P4RUXWOYVGNHTV5SW7GVUEBUJ4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/60', 'v2.TOPDN5UH2B2LZ52J7YAZLPV4RT/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/61', 'v2.PTCBTMVFNI2LFWXGG67U4H7TU2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/pallet/62', 'v2.YLUD4VYGTGCL2IFS4YH6RXRC5X/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929214612),
	('~fleet/order/47', 'v2.L4O56VVUZI2JQ4W54B73Q5VGGI/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/48', 'v2.ERQJVUUXVDS3CWNJWHHEKASHFR/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/49', 'v2.5R7C2ZR2USLSLUNO6XGEOP6NUU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/50', 'v2.Q2AGS7XM3N5SNLWYRYPL3VHJ7N/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/51', 'v2.K2FUXYVLJRIQSUEDXW5WX5ERDO/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/52', 'v2.B3TU5KIVI7YIYL6PR5YOUZEBYL/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/53', 'v2.3GZAGYENFRQTCMF4Y4TRPRIWFM/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/54', 'v2.GTDP37XZKQU3JOLDI4EGQSWGOD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/55', 'v2.AA34ESBSRUQ6L6LBYOSRIQTI26/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/56', 'v2.5RRENC6GXJJE4TL5MD5BEVPALM/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/57', 'v2.ECENZ6ACNSW7U7KOOSHWXYCH7C/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/59', 'v2.AF7KCNULJ7XZYDFYJHVPWW36NM/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/61', 'v2.LR352EUL6ATU52EKXOH67EOEFF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/62', 'v2.I6ZUJRSI5LKJARBNBQ7TZVE3AN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/63', 'v2.BHEGRFWKWVNM27LRXQQLLLLL3U/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/7', 'v2.RUSIAKEXQ5MK4N6LVJCQ3GPLRG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/9', 'v2.KI6EXPS2CLVITI5LOUP657YHPS/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/1', 'v2.VADRFJWGFW3HNPHCSZL4OTLADG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/15', 'v2.FBOIR5VW47MEALHAQTWPB434WL/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/16', 'v2.ACHVSRKLXDSYRH7JWGDEGMFU2J/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/17', 'v2.KGXFADKTEWKWN7PYR2AP52O4RF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/18', 'v2.M7OYVWBLMT67QIEQJFT7WH65SD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/19', 'v2.IXAINEKAKYF5757ZQNTLZUQWXB/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/20', 'v2.D26YHTIPORLD2LEQ7WMKKB2BA4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/22', 'v2.CBJUZXVNY7RKEXDXIKDRWSAQJJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/24', 'v2.NPO4DBMTYWDBEGENN4IUOX2DM4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/26', 'v2.R25XN7GLODCYFCB5KWRYGLSWT6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/29', 'v2.UOLLQDICXVZY2VKGFJOCKDZ476/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/30', 'v2.XN7HCZFN3XN5RGNXQKBF6JF4Z6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/32', 'v2.MTHRXASO2N36UASILOM63W7U2V/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/34', 'v2.6T733NM5ZF5ZXQWGDZ2HJNZPFX/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/38', 'v2.YBUAAKVOFBGBNTN4WNP3MHI5OS/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/4', 'v2.STAMXVFQRJES355IGJAMK2KFAJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/40', 'v2.PUAOJ47WMI2RVZZKKHHPESJBUJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/43', 'v2.TGVF3MAR6KPNDOV2UHCKWZQWVK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/44', 'v2.QDP7YRXDKDLBLXCVQP5AR27YOO/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/48', 'v2.ZG6JWGMHYDA67Q6I7FEYMQ3PJN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/pallet/49', 'v2.2F4Q27SWDD2NYXTM2OQGFBWAPC/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/55', 'v2.M4KJRKFJ3WLU3PO4XYWUTUVBMA/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/56', 'v2.5OKXTGGMWMGYJQG64HAWWD53UR/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/58', 'v2.TSWR7IYM5IJQJWY2EU7DM6CYTW/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/59', 'v2.EHAUVGRYZRR7L24UP6VRMHATMZ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/63', 'v2.6PCI3GWECK67E5KLR7ZA4LKBJQ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/7', 'v2.YEHIRILYIRKBGM27F3CSPWO72U/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/8', 'v2.3H2GOPJYXWCOJMQVQVNIC3MEJ7/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/pallet/9', 'v2.5GVBDRC3WW6MI2IQ7PEEXBYYIK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/parcel/30', 'v2.6QMIM2WDNCVRYKQS25LHGUHLJ2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/10', 'v2.IDVNOXRIZQBP5GSESMKRRWFB3E/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/12', 'v2.CJNH7AXZAMEB6YBZMYCKRAARTM/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/13', 'v2.RVEYGEVDT3E6IXYWILXWPW62WD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/14', 'v2.TOG3XCFVRHDN5BYYVMEPVNMINP/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/2', 'v2.GZJECAWLYMT7OIM2U2633NHFJY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/21', 'v2.4RGGN3UJBF5PRWHRSD35PZV5L2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/22', 'v2.VAK3AZ7EOO7GPHWGYD5HQ66QIU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/26', 'v2.L4VG2PFS2EMEXVNMQXAKE6USAQ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/27', 'v2.7PGVIBDDSLEPSPRHA47Q5QXSEN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/33', 'v2.HIW3FUWCO6MNPWPQGLUZU2XSXD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/34', 'v2.4HOE2PGKHX4Q5RIWUJ4HMLTZYV/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/36', 'v2.7YD6TID5HDKSNTTH3P335NEGM2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/37', 'v2.BAKHVOA57DOVDGSIPOWHMLK5GF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/38', 'v2.CWIVGRT6SITE7PBMWORCT4YK4W/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/40', 'v2.OSGAB3QSWNMFIDGCJABZMAVEP7/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/42', 'v2.TLWK3HOET7UUCB363WFEJSMKDT/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/43', 'v2.WHYCOMPDFTC57DPXTGFOCDXMES/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/46', 'v2.YKT3DEI2C6G3H6BTYCTO5ZDIWW/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/48', 'v2.3ENBIJ25WV7QJZ5O2NCKU6VZIA/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/49', 'v2.P2CG7QTDELTBAAUMQBZS235OL4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/51', 'v2.GRGGDIOJVJ3QJH4ELTJ6LSXDHD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/53', 'v2.WADVD4CKFHZYCJHCMXQS24PE4C/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/54', 'v2.ATOEDKVIK7RBPDXVPVCQLGF3LL/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/59', 'v2.PRKUINVNRI4IU44ZC2X2UIEAJP/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/6', 'v2.SXG4QOOGP7MN2LSM4VB5MEZYRY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/61', 'v2.BHI6CEULNTJOSVSRXOWEYEKWUG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/7', 'v2.HFDUMJNK6ROK7H5Q65DQVBHWQX/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/publisher:mail/8', 'v2.3WN46MXFBXZZYT34ZMCANZDUY4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929248252),
	('~fleet/order/12', 'v2.37BBJRDKWSTQETWGHQHR4UVFKF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/13', 'v2.4ZU7ATN4XXV4ND5TAC5T6FI7LY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/15', 'v2.Y3I3APMVUOBMPWSS6GQZDXPFWN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/16', 'v2.RZ2J2SAI2ACRLEC6Q7PA6Y4UD5/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/28', 'v2.WKVYDE36YH5OHHNPEZDYUS2J5N/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/29', 'v2.JHRRMTPCS6YJ6OWU27TD67KMVK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/3', 'v2.6WYPR2U2QXAFVRUZYEN5TRQBQM/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/30', 'v2.SGDSY7F3ZGSBH3ZHYFPILSFHA5/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/31', 'v2.GVPW3PYRUZKOJWHD3EXS5ZBY5Z/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/32', 'v2.NM2QODIG2ZBJEALXZRHPOPUGAJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/34', 'v2.VNYX2X7OB3KYNEURNVQZAKYYJW/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/39', 'v2.GEKJUMUYZ3EWQZSTSORZDZQSL3/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/41', 'v2.SGMZXZLERHUCZDKLKUUY572YKF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/42', 'v2.M5HCICW2FM4S4RXIFPQKMCYR4A/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/46', 'v2.S5R4ALZUBONGQT326VIWP4NN6R/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/5', 'v2.FZLT2G4FGJWDVZIMPHB7OEKODI/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/58', 'v2.JBSCGKYEBH2675WLIHYVMHAOPF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/6', 'v2.UCZ67HZ3TUHBN22JBYJM3YSIHD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/60', 'v2.MLNIO3FGPVSKO5FOXHI6MOYJU7/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/order/8', 'v2.6IDMPBWWNB2BLXPAFDDLI3726J/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/0', 'v2.YIA757KAAKANERFOY2KMINPK63/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/1', 'v2.535BEF2LOYAOPJSTVSBAMA3KAF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/10', 'v2.UUNYBPUMFZG7LHR4MHWIDCBBME/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/11', 'v2.SXRDA6WCBU23CJSVKMRJLQDX74/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/12', 'v2.K6YR2W572KU2GPRV3AZ36BPPKP/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/13', 'v2.XAOZI2HCEMXKSFTIPD64T57T52/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/14', 'v2.HPFIKF5TDBTAHXPGQ4OYDORTO3/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/15', 'v2.RNTOIIHH67KVMLB7LDUQPRBSOO/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/16', 'v2.KFVGL3GBUWV5WGYDQ2EWFLFCKL/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/17', 'v2.CM2KSNXKYR7XVPCYLKVPQ4F6DU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/18', 'v2.TMZU3OXVOXIQNSCXSB76JE6HSS/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/19', 'v2.F6XIHB2FKK2SQCVJVFUK75JHSS/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/2', 'v2.K2H4OTEFK7MO6LUH7WWDI5GJMT/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/20', 'v2.3NYX5WXYWPPHRSLKKL2NOHNEIW/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/21', 'v2.VCV5U3D6GXEEGRQUAD3YEDK7ET/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/22', 'v2.RGMR5772HH5WWF5G7VSHPMQGI2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/23', 'v2.KC6AL7IMOTIP5O6LRDZTJRKMMX/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/24', 'v2.RCXYNZ6MNGUF227TGDSHPZNIFO/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/25', 'v2.ZN464MT67ANRDA6ILVN7ZNSDMU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/26', 'v2.O7Z4MYMG6SGMRXHAA7ZIOB3QCJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/27', 'v2.FMU6FH4KUWQL7XHZLBBG4L62WB/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/28', 'v2.LCIVUKHIVQMFTXQ7XTB7B3WPTD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/29', 'v2.4OVGUF2A275DTZSLRYTVKHYIQB/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/3', 'v2.MPZOIEOM57C6VGMRXEHKZXLOIK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/31', 'v2.CDS6NPCAUDFGARZJB4MKX6KKJU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/32', 'v2.FWV3DHONXIVIHCP7JFRRW2SWD6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/33', 'v2.M4EGXE5B7GMLOWQWZQ3IUGFKVL/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/34', 'v2.GQRXE6QGMITHA5SOTN4JW5OJXU/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/35', 'v2.YJ3IMFHUBH5Z5QICFMRZX3GODF/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/36', 'v2.QSCBTUBYMOC3H7CSBXJI4AN5CZ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/37', 'v2.YN2BL3QH22LIRLPS5L4QCSTUNE/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/38', 'v2.AFDSKKZLPRCN7GOU4YKB5C7RQJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/39', 'v2.7QEDV766XBHSLGLISIZKCL2QXD/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/4', 'v2.DTRMAESPA4ILOLHNKLYOAXMV4J/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/40', 'v2.A7XD576T6CF6GZNH32MGRJZD77/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/41', 'v2.6YGO33HJNCM53DXLQ2MPNEVXOG/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/42', 'v2.XVAJNXYHSNFYRG5IW7C3JNGOC2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/43', 'v2.PRCFVZEEKGRLDFQBEZNSJJI2J5/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/44', 'v2.SDWY24XJ2S6FFFAP46NX7EWV22/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/45', 'v2.LFI5QZ54JOQ7MNYPXX3H7QQSCN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/46', 'v2.35LEUPZLGKPFXAYMJUTHSBIHBB/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/47', 'v2.3NT64IZL46G26BUYJWVGBGVLUW/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/parcel/48', 'v2.JPD4PIOGMT375SIKRNDKAQEOUJ/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/49', 'v2.TNJCAPHL6SRXWQBHMJ7NLPHHS2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/5', 'v2.DNP4FZIMB2PVD7L2EHNYQV7PD4/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/50', 'v2.7NLXA7R552YGFILIGJEOUG3BVK/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/51', 'v2.Z2T6OLSL4E5FKKUS3PT2JCH6S7/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/52', 'v2.6YFPRU5FAFZMITNIXBW27S2LO2/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/53', 'v2.QTXYDYBD42CAH7357FKHK6T7ZI/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/54', 'v2.4U45MI2RMFRX5MCQK4DAMZFFLE/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/55', 'v2.QG6R2HYSR7AE3IRI2PAYXYOQ5F/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/56', 'v2.4RPIDKPWY74Q6Z7WCNG3CZJDXN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/57', 'v2.P5RAMAVVNWDGQBAD3ZSB5CRKBY/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/58', 'v2.N5236IUYNVNVB7VFHPK56Q6N3V/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/59', 'v2.EHADMRXUE63JTENHM6EPDBGQDN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/6', 'v2.B3SGBURNCW4HTRF5JBGZYPEANN/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/60', 'v2.R6VYKQM5PX56AZ22SONSSJP5O6/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/61', 'v2.EG6DQTMDZNLKEKNO3CHRD5HSJT/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/62', 'v2.MWU4RU6SSB2DD4F4OKOUSU262L/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/63', 'v2.UTK6AZHFUI3IFKTJQIDPCCOIQO/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/7', 'v2.XY5XTKJGJOJS4QROUJFRVIA5SM/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/8', 'v2.OCNUL7MAP4GSHVT6TNGRKBMWR3/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549),
	('~fleet/parcel/9', 'v2.KXBZYG5BMY6KC3IPQRUC6XRXSC/v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798929478549);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store ebc4a395f525458f9b366d3cf44c270f', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.C6AJWKMXDYVFVBM4JB7AH2HOHU+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798929171922, 0),
	('~fleet/order', 'r', 'v2.FFMFPOPPD2BZFIUCNOUGFTLDUR+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798929188008, 0),
	('~fleet/ledger', 'r', 'v2.S7BWJSOIPBB74AS4L3FZYHXGWV+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798929186548, 0),
	('~fleet/pallet', 'r', 'v2.7X73KFYW5O3AFV5EBU5QBNR7HB+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798929188008, 0),
	('~fleet/parcel', 'r', 'v2.V666IB457URLKXLLVSICZEBE4V+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798929188008, 0),
	('~fleet/publisher:mail', 'r', 'v2.KM5HUIHP3X52ZDMQ4BGKR2WXMZ+a-7-8-1m0h18m8p622~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798929188008, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/pallet', '', '', 1, 0, 0, 0, 0),
	('~fleet/ledger', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2d0c531e5d8279ddf63783445981036f1', '14474'),
	('01a2d0c531e5d8279ddf0f23e4ef04df2fb2', '14475'),
	('01a2d0c531e5d8279ddf41836d957aef76e7', '14491'),
	('01a2d0c531e5d8279ddf825ebfd11dc3bb4b', '14492'),
	('01a2d0c531e5d8279ddf4c1032f1eaa506be', '14495'),
	('01a2d0c531e5d8279ddf8aa5d5d249704af1', '14497'),
	('01a2d0c531e5d8279ddf2cf6a63b18c60103', '14499'),
	('01a2d0c531e5d8279ddfca2d88fc71fefd1e', '14501'),
	('01a2d0c531e5d8279ddf5ae176e87e7a9a77', '14502'),
	('01a2d0c531e5d8279ddf7c58c2b271501a40', '14505'),
	('01a2d0c531e5d8279ddf72a69f7599d9f6ae', '14509'),
	('01a2d0c531e5d8279ddf3458836db4675578', '14510'),
	('01a2d0c531e5d8279ddfa67b4484c5bccbbe', '14511'),
	('01a2d0c531e5d8279ddf69a33241ca9510c2', '14514'),
	('01a2d0c531e5d8279ddf93e033e5cfb2ebc4', '14516'),
	('01a2d0c531e5d8279ddf934d0f4179539826', '14519'),
	('01a2d0c531e5d8279ddfbd294f8045edd23a', '14521'),
	('01a2d0c531e5d8279ddf249fca5787503fd3', '14522'),
	('01a2d0c531e5d8279ddff4339b6eae71561e', '14525'),
	('01a2d0c531e5d8279ddf0bf1a75115e27b9b', '14527'),
	('01a2d0c531e5d8279ddfc025337938cf1780', '14530'),
	('01a2d0c531e5d8279ddf3ef1990391dc71db', '14531'),
	('01a2d0c531e5d8279ddf45923aab25b57c24', '14533'),
	('~00016655/40aa95b2e7c213f183952c9e493f520c', '14534'),
	('~00016656/40aa95b2e7c213f183952c9e493f520c', '14534'),
	('~00016656/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c', '14534'),
	('01a2d0c531e5d8279ddf0859e099d5f9220f', '14535'),
	('01a2d0c531e5d8279ddf926d2bb03e12aacb', '14540');


INSERT INTO fixture_schema.trace VALUES
	('done', 0, '{"at":"2027-01-01T10:21:54.603127227Z","handled":[{"kind":"open","key":"01a2d0c531e5d433e630c0cdc6126ba6","due":"2027-01-01T10:21:54.021896Z","began":"2027-01-01T10:21:54.603011806Z","took_ns":106712}],"status":"RUNNING"}', NULL),
	('done', 1, '{"at":"2027-01-01T10:21:54.637703554Z","handled":[{"kind":"close","key":"01a2d0c5325838f7849db17be002904c","due":"2027-01-01T10:21:54.136833Z","began":"2027-01-01T10:21:54.637608215Z","took_ns":86357,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('failed', 0, '{"at":"2027-01-01T10:21:54.682522754Z","handled":[{"kind":"open","key":"01a2d0c53475fd77366024787f627fef","due":"2027-01-01T10:21:54.677318Z","began":"2027-01-01T10:21:54.682423045Z","took_ns":92866}],"status":"RUNNING"}', NULL),
	('failed', 1, '{"at":"2027-01-01T10:21:54.702135153Z","handled":[{"kind":"lose","key":"01a2d0c5347afb94278314c842d28ac5","due":"2027-01-01T10:21:54.682188Z","began":"2027-01-01T10:21:54.70204951Z","took_ns":77615}],"status":"FAILED","error":"parcel lost"}', NULL),
	('timer', 0, '{"at":"2027-01-01T10:21:54.718098811Z","handled":[{"kind":"soon","key":"01a2d0c5349a1ca0e3b987459b152ad5","due":"2027-01-01T10:21:54.714828Z","began":"2027-01-01T10:21:54.717993062Z","took_ns":98479,"effects":[{"verb":"scheduled","name":"expire","due":"2027-01-01T10:22:54.718042153Z"}]}],"status":"RUNNING"}', NULL),
	('far-timer', 0, '{"at":"2027-01-01T10:21:54.74721779Z","handled":[{"kind":"later","key":"01a2d0c534b9a4d108d4ba8785f17ce4","due":"2027-01-01T10:21:54.745431Z","began":"2027-01-01T10:21:54.747065285Z","took_ns":143822,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-08T10:21:54.747100553Z"}]}],"status":"RUNNING"}', NULL),
	('mail', 0, '{"at":"2027-01-01T10:21:54.775919787Z","handled":[{"kind":"mail","key":"01a2d0c534d6939105b82387c191a57c","due":"2027-01-01T10:21:54.774303Z","began":"2027-01-01T10:21:54.775831071Z","took_ns":82015,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 1, '{"at":"2027-01-01T10:21:54.792306906Z","handled":[{"kind":"mail","key":"01a2d0c534d8a4f6ea03d7e2bc3c3c8c","due":"2027-01-01T10:21:54.776206Z","began":"2027-01-01T10:21:54.792221754Z","took_ns":79767,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 2, '{"at":"2027-01-01T10:21:54.816568873Z","handled":[{"kind":"close","key":"01a2d0c534e77b9222665378a9f3eee2","due":"2027-01-01T10:21:54.791111Z","began":"2027-01-01T10:21:54.816482838Z","took_ns":77124,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('parent', 0, '{"at":"2027-01-01T10:21:54.846763506Z","handled":[{"kind":"ship","key":"01a2d0c5351c6975dd77bffe991c98ce","due":"2027-01-01T10:21:54.844372Z","began":"2027-01-01T10:21:54.846570525Z","took_ns":148370,"effects":[{"verb":"spawned","definition":"parcel","id":"91e05674e6c92ffce008e7ccef23f46a"},{"verb":"spawned","definition":"pallet","id":"ac49cef94d9e19874053c714e7c87f8d"}]}],"status":"RUNNING"}', NULL),
	('parent', 1, '{"at":"2027-01-01T10:21:54.870935564Z","handled":[{"kind":"child:parcel","key":"fc19e850da47af071db96237cb76d324","due":"2027-01-01T10:21:54.862808Z","began":"2027-01-01T10:21:54.870752872Z","took_ns":158304}],"status":"RUNNING"}', NULL),
	('retry', 0, '{"at":"2027-01-01T10:21:54.880323593Z","handled":[{"kind":"open","key":"01a2d0c5353d5dfb2e1e5d398b1ce743","due":"2027-01-01T10:21:54.877508Z","began":"2027-01-01T10:21:54.880205292Z","took_ns":108950}],"status":"RUNNING"}', NULL),
	('parked', 0, '{"at":"2027-01-01T10:21:54.924415874Z","handled":[{"kind":"open","key":"01a2d0c5356ad130fa1da458922071ab","due":"2027-01-01T10:21:54.922807Z","began":"2027-01-01T10:21:54.924338505Z","took_ns":66806}],"status":"RUNNING"}', NULL),
	('parked', 1, '{"at":"2027-01-01T10:21:54.932652756Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2d0c5356c70f5e8f3bfe93ce188e6","failed":1,"error":"bank refuses","due":"2027-01-01T10:21:54.924601Z"}}', 'a47c3e690f7dc7080844ddb7dd6a6582'),
	('suspended', 0, '{"at":"2027-01-01T10:21:54.994000164Z","handled":[{"kind":"open","key":"01a2d0c535b0da960a600eeefa7ac59f","due":"2027-01-01T10:21:54.992027Z","began":"2027-01-01T10:21:54.993931453Z","took_ns":52131}],"status":"RUNNING"}', NULL),
	('cancelled', 0, '{"at":"2027-01-01T10:21:55.022556609Z","handled":[{"kind":"open","key":"01a2d0c535cde89d7c9955dc8362590b","due":"2027-01-01T10:21:55.021134Z","began":"2027-01-01T10:21:55.022488676Z","took_ns":60403}],"status":"RUNNING"}', NULL);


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
