-- Written at 2027-01-01T10:22:45Z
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
	('price/1', 'price', 1, '01a2d0c5fa5f9144b55153335ba4fbbc', '', 1798798965343110, 1798798965343110, 'DONE', 1, '["done","",""]', '16096', '{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798965045,"began":1798798965343,"took":35,"by":"vm:25202","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798965.343023,"finished_at":1798798965.343074}'),
	('periodic/report', 'report', 1, '01a2d0c5fa6f87e06daa1bd6f5177330', '', 1798798965359980, 1798798965359980, 'RUNNING', 1, '', '16098', '{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2027-01-01T10:23:00Z","key":"cc4118fd35590bd5e01348ca32a86a15"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798965.3598032}'),
	('sleeping', 'trip', 3, '01a2d0c5fa9d1984434bd852cef0fce2', '01a2d0c5fa8c4d16203167e7f9054f28', 1798798965371239, 1798798965371239, 'RUNNING', 3, '["","/rest;is=sleeping;since=1798798965;v=3",""]', '16104', '{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798798965;v=3","history":{"quorate_workflow":{"start":"01a2d0c5fa71813efea6fdf3f4cef782","entries":4,"wake":1798799025405320,"build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798965371130,"ended":1798798965371131,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798965371186,"ended":1798798965388809,"attempts":1,"value":"9050f2d9d7e4e53ab158da45b954d169/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798965388859,"ended":1798798965405275,"attempts":1,"value":"9050f2d9d7e4e53ab158da45b954d169/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798798965405318,"due":1798799025405320}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798965.371062}'),
	('parent', 'trip', 3, '01a2d0c5fa9e14ab0dd7982a5eef9dbb', '01a2d0c5fa94ede8c8b7e4dacef5a424', 1798798965376953, 1798798965376953, 'RUNNING', 3, '["","/mail;is=awaiting;since=1798798965;v=3",""]', '16105', '{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798798965;v=3","history":{"quorate_workflow":{"start":"01a2d0c5fa7ab4b2f51bffdc41284ccf","entries":4,"awaits":["7173abc732367100a31fb0dfac8bee1b"],"build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798965376742,"ended":1798798965376743,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798965376803,"ended":1798798965396023,"attempts":1,"value":"47b1091178611a40b1de40d7af58b0bb/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798965396084,"ended":1798798965405897,"attempts":1,"value":"47b1091178611a40b1de40d7af58b0bb/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798798965405946,"child":"7173abc732367100a31fb0dfac8bee1b","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"7173abc732367100a31fb0dfac8bee1b":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798798965.37665}'),
	('parked', 'trip', 4, '01a2d0c5fad34245af92418ad3344198', '01a2d0c5fab868d01234c5c2539b7085', 1798798965421549, 1798798965459923, 'SUSPENDED', 4, '["","/;is=running;since=1798798965;v=3","","an event was parked: panic: a bug"]', '16114', '{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798798965;v=3","history":{"quorate_workflow":{"start":"01a2d0c5fa9e37a55145a07d83661275","entries":3,"build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798965421367,"ended":1798798965421369,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798965421481,"ended":1798798965426528,"attempts":1,"value":"8d5ecfe5439a6755ceea41a8c95bf850/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798965426587,"ended":1798798965432325,"attempts":1,"value":"8d5ecfe5439a6755ceea41a8c95bf850/book#2"}},"halted_by":"01a2d0c5fa9e37a55145a07d83661275","run_parked_by":"01a2d0c5fa9e37a55145a07d83661275"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798965.4212985}'),
	('compensating', 'trip', 5, '01a2d0c5fb6b85dad32f4f9f62faa974', '01a2d0c5fb584b9444824663021905c1', 1798798965414746, 1798798965414746, 'RUNNING', 5, '["","/hotel%23undo;is=running;since=1798798965;v=5",""]', '16156', '{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798798965;v=5","history":{"quorate_workflow":{"start":"01a2d0c5fa943b816e1fd6a98403c17a","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798965414592,"ended":1798798965414594,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798965414676,"ended":1798798965426711,"attempts":1,"value":"4158ff61846dcf6b86f303b633dbf826/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798965426739,"ended":1798798965432059,"attempts":1,"value":"4158ff61846dcf6b86f303b633dbf826/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798798965432111},"6":{"name":"pay","kind":"step","state":"failed","began":1798798965432169,"ended":1798798965448294,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798798965611279},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798798965448456,"ended":1798798965611266,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798965.4145164}'),
	('stepping', 'trip', 3, '01a2d0c5fab8d4867655a72e3afd71b6', '01a2d0c5faaf68cafd138849790f6e58', 1798798965402170, 1798798965402170, 'RUNNING', 3, '["","/pay;is=running;since=1798798965;v=3",""]', '16111', '{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798798965;v=3","history":{"quorate_workflow":{"start":"01a2d0c5fa8061e370a60171ba4e255c","entries":4,"build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798965402014,"ended":1798798965402016,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798965402095,"ended":1798798965422989,"attempts":1,"value":"484bc773080640d38b069e08201d5913/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798965423034,"ended":1798798965432354,"attempts":1,"value":"484bc773080640d38b069e08201d5913/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798798965432410}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798965.401876}'),
	('waiting', 'trip', 3, '01a2d0c5fb737d0af7cad9d53697e077', '01a2d0c5fb69f8c89ad91b27c9b09daa', 1798798965442457, 1798798965442457, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798798965;v=3",""]', '16157', '{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798965;v=3","history":{"quorate_callers":{"quorate_caller:01a2d0c5fab7a372160143ebcbca13dd":1798799565442},"quorate_workflow":{"start":"01a2d0c5fab7a372160143ebcbca13dd","entries":4,"wake":4952398965612143,"mail":"none","build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798965442297,"ended":1798798965442298,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798965442374,"ended":1798798965609904,"attempts":1,"value":"82fa2e5d53b2056af0a3e929449608b5/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798965609938,"ended":1798798965612098,"attempts":1,"value":"82fa2e5d53b2056af0a3e929449608b5/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798798965612141,"due":4952398965612143}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798965.4421582}'),
	('long', 'trip', 41, '01a2d0c5fb73bf1802762e3e3e2f9bdf', '01a2d0c5fb6a25c171e70d75f492fae1', 1798798965449573, 1798798965449573, 'RUNNING', 41, '["","/go%20on;is=receiving;since=1798798965;v=41",""]', '16158', '{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798965;v=41","history":{"quorate_workflow":{"start":"01a2d0c5faadf7b16e4e27e541ba78a1","entries":42,"wake":4952398965613763,"stamp":"48edd225f7453030c53e960668e1d9af","mail":"none","build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798798965604958,"ended":1798798965606110,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798798965606159,"ended":1798798965609245,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798798965609290,"ended":1798798965610262,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798798965610294,"ended":1798798965613725,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798798965613761,"due":4952398965613763}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798965.4492853}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/export', 'keep 0 through 0 history 0 unrecorded false', 4952398965265911, 4952398965265911, 0, 0, 1798798965265911),
	('~retention', 'job/mail', 'keep 0 through 0 history 0 unrecorded false', 4952398965317612, 4952398965317612, 0, 0, 1798798965317612),
	('~retention', 'job/price', 'keep 0 through 0 history 0 unrecorded false', 4952398965323755, 4952398965323755, 0, 0, 1798798965323755);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('export/1', 3, 'file', 0, 1798798965372095, 13, '"outage=true"'),
	('export/1', 3, 'page', 1, 1798798965388713, 1, '7');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(4, 'report', 'periodic/report', 110514989831, 1798798980000, 'tick', '{"id":"cc4118fd35590bd5e01348ca32a86a15","kind":"timer:tick","created_time":"2027-01-01T10:22:45.359929924Z","received_time":null,"data":{},"meta":{"cron_tick":"2027-01-01T10:23:00Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(7, 'trip', 'stepping', 483522767411, 0, NULL, '{"id":"01a2d0c5fa8061e370a60171ba4e255c","kind":"start","created_time":"2027-01-01T10:22:45.376845341Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(8, 'trip', 'compensating', 483522767405, 0, NULL, '{"id":"01a2d0c5fa943b816e1fd6a98403c17a","kind":"start","created_time":"2027-01-01T10:22:45.396227301Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(3, 'export', 'export/1', 1078171841343, 0, NULL, '{"id":"01a2d0c5fa67f992f267e91771f3b881","kind":"start","created_time":"2027-01-01T10:22:45.351559887Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 3, 0, NULL, 0, NULL, 0),
	(10, 'trip', 'sleeping', 483522767360, 1798799025406, 'workflow', '{"id":"f516f9582378f89921fa4097bd839f5e","kind":"timer:workflow","created_time":"2027-01-01T10:22:45.405342128Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(11, 'mail', '7173abc732367100a31fb0dfac8bee1b', 1016043220482, 0, NULL, '{"id":"7173abc732367100a31fb0dfac8bee1b","kind":"start","created_time":"2027-01-01T10:22:45.405984109Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(14, 'mail', 'acme/1', 1016043220515, 0, NULL, '{"id":"01a2d0c5fab8bc25dc886c849595160b","kind":"start","created_time":"2027-01-01T10:22:45.432039874Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(9, 'trip', 'parked', 483522767376, 0, NULL, '{"id":"01a2d0c5fa9e37a55145a07d83661275","kind":"start","created_time":"2027-01-01T10:22:45.406192734Z","received_time":null,"data":{"$value":2}}', 1, 0, 1, 'panic: a bug
goroutine 11141 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:110 +0x45
panic({0x11506e0?, 0x140a720?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x331b6ec73560, 0x331b6f42cc40, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:134 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x331b6f2eb008)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:68 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:166 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x1f93120?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:116 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x331b6f42cc40)
	github.com/quorate/quorate/actor/fleet/flow/run.go:165 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 11086
	github.com/quorate/quorate/actor/fleet/flow/run.go:142 +0x367
', 0, 0, 0, 0, 0, '', 25, '', 1798798965465),
	(15, 'mail', 'acme/2', 1016043220534, 0, NULL, '{"id":"01a2d0c5fabc00bab3f537a11c93444a","kind":"start","created_time":"2027-01-01T10:22:45.436412029Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(16, 'trip', 'waiting', 483522767400, 4952398965613, 'workflow', '{"id":"960197842b8b4492f3e69b3b776ad77b","kind":"timer:workflow","created_time":"2027-01-01T10:22:45.619462213Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(17, 'trip', 'long', 483522767379, 4952398965614, 'workflow', '{"id":"ca185a7301e6a4151dbc0b0e63dfe4a3","kind":"timer:workflow","created_time":"2027-01-01T10:22:45.619891204Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_journal VALUES
	('long', 0, '{"name":"","kind":"input","state":"done","began":1798798965449368,"ended":1798798965449371,"value":40}'),
	('long', 1, '{"name":"book","kind":"step","state":"done","began":1798798965449516,"ended":1798798965465305,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book"}'),
	('long', 2, '{"name":"book#2","kind":"step","state":"done","began":1798798965465363,"ended":1798798965479610,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#2"}'),
	('long', 3, '{"name":"book#3","kind":"step","state":"done","began":1798798965479686,"ended":1798798965518109,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#3"}'),
	('long', 4, '{"name":"book#4","kind":"step","state":"done","began":1798798965518172,"ended":1798798965520710,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#4"}'),
	('long', 5, '{"name":"book#5","kind":"step","state":"done","began":1798798965520767,"ended":1798798965521895,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#5"}'),
	('long', 6, '{"name":"book#6","kind":"step","state":"done","began":1798798965521944,"ended":1798798965538195,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#6"}'),
	('long', 7, '{"name":"book#7","kind":"step","state":"done","began":1798798965538256,"ended":1798798965551561,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#7"}'),
	('long', 8, '{"name":"book#8","kind":"step","state":"done","began":1798798965551622,"ended":1798798965552600,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#8"}'),
	('long', 9, '{"name":"book#9","kind":"step","state":"done","began":1798798965552648,"ended":1798798965553247,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#9"}'),
	('long', 10, '{"name":"book#10","kind":"step","state":"done","began":1798798965553286,"ended":1798798965553824,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#10"}'),
	('long', 11, '{"name":"book#11","kind":"step","state":"done","began":1798798965553860,"ended":1798798965554356,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#11"}'),
	('long', 12, '{"name":"book#12","kind":"step","state":"done","began":1798798965554411,"ended":1798798965555067,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#12"}'),
	('long', 13, '{"name":"book#13","kind":"step","state":"done","began":1798798965555102,"ended":1798798965557991,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#13"}'),
	('long', 14, '{"name":"book#14","kind":"step","state":"done","began":1798798965558050,"ended":1798798965564802,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#14"}'),
	('long', 15, '{"name":"book#15","kind":"step","state":"done","began":1798798965564863,"ended":1798798965565587,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#15"}'),
	('long', 16, '{"name":"book#16","kind":"step","state":"done","began":1798798965565652,"ended":1798798965566227,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#16"}'),
	('long', 17, '{"name":"book#17","kind":"step","state":"done","began":1798798965566264,"ended":1798798965566848,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#17"}'),
	('long', 18, '{"name":"book#18","kind":"step","state":"done","began":1798798965566885,"ended":1798798965567493,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#18"}'),
	('long', 19, '{"name":"book#19","kind":"step","state":"done","began":1798798965567528,"ended":1798798965569918,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#19"}'),
	('long', 20, '{"name":"book#20","kind":"step","state":"done","began":1798798965569978,"ended":1798798965579436,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#20"}'),
	('long', 21, '{"name":"book#21","kind":"step","state":"done","began":1798798965579498,"ended":1798798965580239,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#21"}'),
	('long', 22, '{"name":"book#22","kind":"step","state":"done","began":1798798965580281,"ended":1798798965584885,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#22"}'),
	('long', 23, '{"name":"book#23","kind":"step","state":"done","began":1798798965584964,"ended":1798798965586859,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#23"}'),
	('long', 24, '{"name":"book#24","kind":"step","state":"done","began":1798798965586913,"ended":1798798965587559,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#24"}'),
	('long', 25, '{"name":"book#25","kind":"step","state":"done","began":1798798965587617,"ended":1798798965588801,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#25"}'),
	('long', 26, '{"name":"book#26","kind":"step","state":"done","began":1798798965588841,"ended":1798798965593495,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#26"}'),
	('long', 27, '{"name":"book#27","kind":"step","state":"done","began":1798798965593549,"ended":1798798965594130,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#27"}'),
	('long', 28, '{"name":"book#28","kind":"step","state":"done","began":1798798965594186,"ended":1798798965594824,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#28"}'),
	('long', 29, '{"name":"book#29","kind":"step","state":"done","began":1798798965594855,"ended":1798798965595366,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#29"}'),
	('long', 30, '{"name":"book#30","kind":"step","state":"done","began":1798798965595418,"ended":1798798965595930,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#30"}'),
	('long', 31, '{"name":"book#31","kind":"step","state":"done","began":1798798965595962,"ended":1798798965597109,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#31"}'),
	('long', 32, '{"name":"book#32","kind":"step","state":"done","began":1798798965597143,"ended":1798798965598161,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#32"}'),
	('long', 33, '{"name":"book#33","kind":"step","state":"done","began":1798798965598202,"ended":1798798965603044,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#33"}'),
	('long', 34, '{"name":"book#34","kind":"step","state":"done","began":1798798965603098,"ended":1798798965603787,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#34"}'),
	('long', 35, '{"name":"book#35","kind":"step","state":"done","began":1798798965603844,"ended":1798798965604363,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#35"}'),
	('long', 36, '{"name":"book#36","kind":"step","state":"done","began":1798798965604415,"ended":1798798965604929,"attempts":1,"value":"d65f48e80285c004e5951818430e2f0d/book#36"}'),
	('long', 37, '{"name":"book#37","kind":"step","state":"running","began":1798798965604958}');


INSERT INTO fixture_schema.quorate_labels VALUES
	('parked', '.error', 'an event was parked: panic: a bug');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/export/0', 'v2.ZWZWDK4FHZHFHRQWZ6DHIARKRG/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/1', 'v2.JC76M2M6HHJ4EMBJGVE3EYHIQ3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/10', 'v2.PKPYUIO7VZOSO7F5DEL6A2CH7V/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/11', 'v2.HGFEB7Y3JUQRG5QLK6VYIFC6AC/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/12', 'v2.NTDML4ZGH2RMHEKZLSGYMOSRUP/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/13', 'v2.X3GDNHAJHP5Q4E6MFCCHLTV7XQ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/14', 'v2.N5KLHXU3HRMYR5RWUKWGNCALTL/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/15', 'v2.ARCIZXJZI6NPTKQX2NXBO6TA3K/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/16', 'v2.ZDSJGY4JV6BKRYYMHRL5O4X6JT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/17', 'v2.WI2RLAR3OMD6BGIQ7FCYKA4OZ7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/18', 'v2.4NBRAPDY47K3MWI7RXJHZVD7G3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/19', 'v2.SJX56UQXRH67D4FD3VENWQ7SDV/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/2', 'v2.S7MXZUMR4GGQGBMWKIO5AQBHQK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/20', 'v2.N4VDIQW62KW7YWSYJZUUSKKMKJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/21', 'v2.YWNDZVZERF6YDRU6HTL5M7OWZO/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/22', 'v2.UQFMNKMSVMSGJMV6USOIGHHMS6/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/23', 'v2.ZLP6L7AUTB2UTG5AWINCARXLLE/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/24', 'v2.LDH5VX5DZWOM3KLK2QRVKRC73F/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/25', 'v2.RNNT6Q7XUCPJMODWGDDY367KMY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/26', 'v2.47G5FTOQSNBWOQEH6I2XNLJTSN/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/27', 'v2.C4ABPLDQSLAWB3TBU3E4KE4U3K/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/28', 'v2.UD3NWKJ4KMFBAMCEATFIAWOTPY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/29', 'v2.XPAHWER6DJBCIF3JZTI5QHJM3R/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/3', 'v2.ETTIIV4B5RB52TJERPHJUTZ3OJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/30', 'v2.G4EQOJQQTRK5Y2H26SXPA5PRUT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/31', 'v2.FSJTDP6LXFLMCBBICGR52AS2RO/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/32', 'v2.QVOTF3OSCMN6LLOISS7E5OV7J2/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/33', 'v2.UNU5SEOVMIR74KPELZF2QOXWLJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/34', 'v2.4K5SSXLT2N4F4ANQ2CY5XM5TUJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/35', 'v2.BRUIXKSQRUJZB3AHXBG2W5KT4O/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/36', 'v2.GIVZ3E45ZO3UBASG46H64M7RXI/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/37', 'v2.IKRSQWLBUXL2UVANHJRQ2NOTXY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/38', 'v2.5KTUTUFAH45GOCNLJJPVMHSIQO/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/39', 'v2.SSZQGAU3NSKFEIHKNNATTTJTUZ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/4', 'v2.UYIK5ZLOLC6XPWZCONILCLHKQ4/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/40', 'v2.TZZEBH4UFJSGVWH2KVRJBBGKLP/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~', '', '', 0, 3, 0, 0),
	('~fleet/export/41', 'v2.XYBD5JFNXJNFERJOXXXK5342XV/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/42', 'v2.BWWJS7BIPT4RERXZRWGCJ3QMQY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/43', 'v2.SIBWVKXFN4CVOTUDBMSL6G7HML/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/44', 'v2.HOXL62HP66QYKEUF5B2I73TAU3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/45', 'v2.E7CKYEBS54IGQG6P4PRPFSD3XH/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/46', 'v2.2TAL3NX7U4A4IGG7A7OJSSYSET/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/47', 'v2.ANTK7PISWGWYJVIQASLZKIGHJK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/48', 'v2.QMOP2KFFP4H3F577ANJTH5ZTI5/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/49', 'v2.JRCJZCNAFDEKW2FDSUCZ6TF7DB/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/5', 'v2.ZM6ELSHEGCU23ETKBBRL6TEURN/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/50', 'v2.5YRLBY5KCWEJGWBZDJ3AMIZPZX/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/51', 'v2.G7TGR5FPZUT5VLOS4LD27JLF2Y/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/52', 'v2.MAJGROUL2N5CQXS2JBTBWD55A3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/53', 'v2.2UPAYEJFGYAK5FQAQBMJ7WWN5F/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/54', 'v2.TXGQUVZVZ3Z56EUVV3WXAYR3FV/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/55', 'v2.TX3X6ANPKF2A7HXUX7A56V3J5U/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/56', 'v2.3OJQZHMKY2PTSINDUZ6MIE2S4Y/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/57', 'v2.INYSS2BCLWVWOOFTJCKHAT26GR/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/58', 'v2.3IJ6Z3X3WGSMKTSPLSM3U4ILGN/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/59', 'v2.CDQ75PNGKHFX7RX6AAFH6G4T4I/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/6', 'v2.2LYSBBDW7PC2BDNDI34MYXR3P4/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/60', 'v2.GYBQW72UDRWCCRXNEUFH2QSMK3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/61', 'v2.VU4HVTE23ZMSGB3OVAHWLOVOCD/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/62', 'v2.KCQIOGQMO5R26UNRBRMTHQKUAI/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/63', 'v2.NMBONIA6G5MVJWRUYNX2274SSI/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/7', 'v2.ZOWZHFZXWSVAKJNRLHB73XNRJ2/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/8', 'v2.P2PKTWKKWJ4TC3CF3WVEOTPDPQ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/export/9', 'v2.33ILTJ3SPFJMYTX2HHEZKOVPJ3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980197440),
	('~fleet/report/26', 'v2.PIJHMAWCGR4NT62PORHDN7NLQ4/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/29', 'v2.C24R5XGINGATBMHX7HUGAHYJEK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/30', 'v2.XZYSKD5QRGHGNJWHRQMNBGNREH/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/35', 'v2.YX2I3J23WIJWC4NAF7PMEAXVCH/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/37', 'v2.LFRTSBDQBXBNSVAGKOFMTCCYJY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/38', 'v2.E7ZTSTRF5CBUPMEKM5YIZVRBHH/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/45', 'v2.2U2QOMZJH5I4JQPZ32N2YPSAZT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/5', 'v2.Q42674YD37EWFOECE65U5TBOB6/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/53', 'v2.UVBUH6JTFIFZ3K2QHA6LX3CWZZ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/54', 'v2.PFGPTTCPUSOLDB67OQTDUTNEEH/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/59', 'v2.SYXUODX2D57NMD5AOLIEEAOTOU/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/61', 'v2.7W7YUVZUVSWLURERPULVAN7FRB/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/report/63', 'v2.QGK2ZXV2BSXVD2ZYYD4EYIA427/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/trip/44', 'v2.H7HHUTVOYAJG6ORF4VH77BQDSJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980227806),
	('~fleet/mail/0', 'v2.PO6TOKULTZGKTYSFAFBLWALFZD/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/1', 'v2.DVOMD2PSLRO7GZKZDUK3LUQRX4/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/10', 'v2.Y5JUP5G7JPHVX7LCEHMRTULPJV/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/11', 'v2.PGUI5H3OOQL6XYP72VWB6QY672/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/12', 'v2.6DFMIHB3S6FKGZ4CEDIHNSGQE6/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/13', 'v2.MMURUAWOUJJJEVVY3L2JJZ6FGB/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/14', 'v2.S3MYZRZBOU6HKGG47NNDRLTRC7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/15', 'v2.KXUPNSJ5JI3ZNMHNRVS2M4X62D/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/16', 'v2.4Y5IFZCVAE43T42AVX4LRH6KI6/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/17', 'v2.6CZD5222RKNJBPR2I2SKUPYCFX/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/18', 'v2.PI7HAGLWO2CWHV7CDOMTLO47LF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/19', 'v2.7AX7N6WPS6HURC6IAT2LT7XLQB/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/2', 'v2.VPBYADXKZAVZLE343AIK6SVLXG/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/20', 'v2.MMC6O3GPX26RYTURHLAV37AZJ2/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/21', 'v2.OCH57ZKNQPPGGUVWAR4LJB44QR/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/22', 'v2.VSQYQ4OQNIQAVA6VEKNNQJPR2Q/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/23', 'v2.VQKKD6QQ3ZR7QDACVE5E5JKDOT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/24', 'v2.XQABLCJWJ3XKLISLST6JDD7YKJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/25', 'v2.PLGAFUMXJYY2EXBTV3FXRVVB62/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/26', 'v2.C22QN3W627YTQAQEWJB7XEWP3G/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/27', 'v2.VGZDM2WR4TYJ73RPR2A6KJK5RW/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/mail/28', 'v2.IYCMPO4AL5EYWSQSEO4PBQPTIB/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/29', 'v2.G5WPUIQFSVC6UFMT7YHAVOCAHM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/3', 'v2.D7FIQRYDUSFUAQA5RUTR4WMRHC/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/30', 'v2.4UU5DE6YQ6HW6CYB57EEK6DQAY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/31', 'v2.M2NM6TW7LDKKESX2EANXNG6I2O/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/32', 'v2.6D2SYJNLYDJMAE2Q62E2BLVN3S/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/33', 'v2.5MYMBP3HHDUJMBJZ5BRLRC2K3Q/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/34', 'v2.XVSNY5URWLGQW2RR5Z4FECSZT2/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/35', 'v2.IG6WHW4MUDTILEMDAJRINOA5LN/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/36', 'v2.BWN5WNGS73UZ6EG7SZXIX5UJRY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/37', 'v2.SW4S4RLLZVO7QNVNAHDIULEU34/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/38', 'v2.XQT7CJUG7LVYNAZ6TIUA5AB24H/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/39', 'v2.BTX4PEXIKECF5NLQWTMUKGLZ4R/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/4', 'v2.CI4C4GA3JVCOKPNQBBO7DVFONX/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/40', 'v2.UGRUH7S3V5KOY27UNOYEUKXD6G/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/41', 'v2.A66HFUSW5LLIZEBI2H3KU35OQK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/42', 'v2.N3ISJJHP3XFCR43SRHRQWQEGNZ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/43', 'v2.BTJQ74EAHFAR6DR6EWS7JASSLS/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/44', 'v2.MMUHIAN26SU6MQZQYPOHWUJEVJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/45', 'v2.7YS4KZWPVQNBNK4ZEZJONTGTE7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/46', 'v2.JPTOY5VLGTVVFLKJCXS6KT2CBK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/47', 'v2.AT4MI7OG2QMNSZX3MLU7XH33C6/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/48', 'v2.D566QBBPNQKP5QSKPXFLF5C4D3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/49', 'v2.AWL2HLM2F6TJBKBV7GCWAR5JZ5/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/5', 'v2.7XHPRFPC2XNFQZIZC6WRMZ62WD/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/50', 'v2.KEOIZ2NY7YKRMJU2ZMSBPFUAYN/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/51', 'v2.FXY5BBSYLK352IYMZWPIYWL3EL/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/52', 'v2.W4FJEOOEKQBTIFNNDTBJXUG5A7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/53', 'v2.F2C7LKZ57NV6OCEF4LQEQ52O6V/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/54', 'v2.FI3FCMM5RKTJ3555XEQFS6WXRW/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/55', 'v2.QSYPXMW4NAGJGPG6P7NYDJBJPU/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/56', 'v2.X42WJTMMDQE3ECQ3PZKQL6YZ6C/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/57', 'v2.243Z7G2ANWXV2T5JA7XDFS2I3P/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/58', 'v2.MLFU37MPUQW4XZOCXGOCBLJJST/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/59', 'v2.TK7PGGQ2KEPOITH52KV6LFJTLT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/6', 'v2.BYOJYGTNXHTDGQ5H2F7T5RB5PN/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/60', 'v2.EWATWHJPRC4WQ7PGD6KXCNSEW3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/61', 'v2.YPSXSLUN3KHUKAVC2GJ43JFSXG/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/62', 'v2.6BRIHWLOQSPSVM6SKCZJIP4MIM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/63', 'v2.QLR25CUR3XVI2UZIJLQU32773K/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/7', 'v2.JWI3K2URDAWNT7PVU457EXMVDF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/8', 'v2.WGIQDN4XJIAL55NVMWP4RYCFNR/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/mail/9', 'v2.BHP6DZAWDZSYXO2T2M4A5GQFR5/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/0', 'v2.Y6GVL6ULJQ7AFTHQAWIAPUMWCH/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/1', 'v2.7ZFKYXFT3UJSIAISUQ2Q3EIZZU/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/10', 'v2.BMSV7OM7VJGTP4IRVQKVRSAOX7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/11', 'v2.ZUR3GDAXOGLULVRNEHYRTNSKGK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/12', 'v2.WW3UBRDZ44II36T2Q25RMA4B37/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/13', 'v2.MIKHY2EYJ7K2PFNUYGWMOVLHFA/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/14', 'v2.NCVTGQN4RFSQSTDOXLFUUR7WAL/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/15', 'v2.MHFW7CJX3VB43OZXE4EASXX2Q3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/16', 'v2.JBQHM74NEXPWDNSHDRY5BIXESF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/17', 'v2.MDEJAE6O2C2DLJ5XJ47R6QVTH5/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/18', 'v2.HXWA62JB3FGGKIXSQPNSHLZTAD/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/19', 'v2.ZC3LXYMKMRQM3FPLT3U6T2XY6Z/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/2', 'v2.QKFN5XSNKXPO3PBGQFIZ6RZR7M/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/20', 'v2.RJJ6OLYKYVVSZ6ERSTYSPTZSIT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/21', 'v2.MEX7EVMCVUEDTIGVCBU4YDA2F7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/22', 'v2.ZJ6X3BMNWVXLOPTUAP7JL5BDL2/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/23', 'v2.PMP5YFGDMPMM7ESXB7SJPTLQY2/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/24', 'v2.HCRUWPUSAHYKRF6RPNB3KSNTPL/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/25', 'v2.QF253GZ3UZOVW4LEYJGP5LDJZF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/26', 'v2.HVL5SJQJ2UVNJDVHW6X7G2EXAK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/27', 'v2.SGUBUVFKBP2GB36NW6XBSMGNCF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/28', 'v2.XPQ4AERM5LX5JTVZFKLMRUYDFV/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/29', 'v2.ZIGEKJ7EDL2NUGVPNVOTR3OXFX/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/3', 'v2.Z5YTW24XUCBBT2GL4ZTIYPP5JW/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/30', 'v2.GAAELBW63TPHS7G6ZDVKJ7R6XM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/31', 'v2.EOXVEXWYZ5BROY5ARS6WO6D26M/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/32', 'v2.FLSJRJ7H4KTW4KBGZWKO642ICM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/33', 'v2.Z7OAB3BFLZL5WAWXDFVC6RMGP4/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/34', 'v2.T6WDHZL23B4XUPVGJSMP4LEAWS/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/35', 'v2.ATO6BA4PEL5DN44SMBUK5ED5EJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/36', 'v2.67DLJ2KKPLZQ7LIAO4AA4NBFHZ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/37', 'v2.JG634E7N3D6TEKPHNHYZ4XCHRX/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/38', 'v2.EVJMBDNHRGML2BKW2C2BOGFEIG/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/39', 'v2.FHKPLEFZCKL76RG5KTHNAWNWMJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/4', 'v2.IOGZKKTHWO2VM62TM45BVNXGNZ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/40', 'v2.46CW5XNE4JVRHYWYO2IUYNOA2B/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/41', 'v2.JN5FV55QCJWIFFDZTQLB77MFFY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/42', 'v2.XABBGXDB5SALZFTILZCYTQPHB3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/43', 'v2.JTOFPCRQUXUGRFPMPGI7ZCZUYA/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/44', 'v2.5OOT6ROGWHECHLBTCSX336V2ER/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/45', 'v2.Y3UOLOKIDXHKF6CJKNDEQEMKA2/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/46', 'v2.LGXMKGBFUCWVDCTVD5QZBSMFYK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/47', 'v2.UQHP5Y35WXBB4CL4CLC3QXW4VU/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/48', 'v2.OCRZWUJPFLXRAT55XVFP6FEWEZ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/49', 'v2.DRCLBCNFCTCNFNLFHCURFJLYPM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/5', 'v2.VDVZZTO6353XU3W4ZPWRXVOYG7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/50', 'v2.ZNRH2YR7KN2Q5FPX5BUIV3VODQ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/51', 'v2.PJUWJBEQVOWHUQ4XJIGCHMTOSO/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/52', 'v2.MHUCXUUO57FOC3THQJYZ5AXNXY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/53', 'v2.HU23CAMV5P46JDPUHO5BIP5U2Q/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/54', 'v2.Y6TZ3IEEG5CQLKXSGH33HIGSN3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/55', 'v2.YTGS6KJXBWDNCFV3BWVFJQGH3I/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/56', 'v2.XTFNKDDWPOGPBJKKB36XASJHNF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/57', 'v2.HMZFFW6PQFY22E5MV4T3S4IZSU/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/58', 'v2.DLXZNZQNDLSVKDINCE5UCM2CB7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/59', 'v2.6CPWZCV6JPI24ZLHIE7XF7IQIU/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/6', 'v2.GPMZM5HCVEECUZ3KRNHP7WGIKG/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/price/60', 'v2.QOLACYKRBVVOKSQOYNFK2FRJTC/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/61', 'v2.XQLSSP7IO5P5FKGVLJN3DKQ3Z2/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/62', 'v2.H6OIWF6ILISRZCCO2TTZVOJA2P/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/63', 'v2.H3BZEZW6EDQSNZYEKPZSAZP7WT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/7', 'v2.E3PZDAJQWWPNNDABK2SHS34D5Y/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/8', 'v2.A6Y5FY4CILZVVSARSCZZ264TVM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/price/9', 'v2.QTRFHLO4HMZE2IRCEOOTKPZHGM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/0', 'v2.WLKIMPU4FUQ2HX6VTLBHCEKQX5/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/1', 'v2.CJFOSMXZEJI2VQBDZBNAC4ZQ36/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/10', 'v2.SF3M6HZZLAVQA3RXTC2WOAP7UJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/11', 'v2.X5D7AN36RSJ734OVPHHQQAGXOQ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/12', 'v2.QVUCO76WM4NUSSOZM7ONSJ7A24/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/13', 'v2.GUSOXSLVM77YRJSK7OUHGD5BGR/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/14', 'v2.6DRPBIKB4JOMQA77JZI3RKZ6CQ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/15', 'v2.756MRNBU6MNGKLF6TUNPQ5DDKT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/16', 'v2.AJ6XWKGKBANC2ZBOQA76H7S6TR/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/17', 'v2.3IYQ3VNKDOOAKXB4VWRBW6RTEM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/18', 'v2.DF4QL3MKN4VPFQTEEUBXVZ3447/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/19', 'v2.QF3P5UXLEKFYCLJLR2CFMMTUTK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/2', 'v2.M3B66WQY4FNGCYVJYAIILTFAZH/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/20', 'v2.V2JY6SEDCAX4EJNBJV7WSGWDXW/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/21', 'v2.2LR7RFNS3JODBSZGX6JZDYT73A/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/22', 'v2.SJFDPYUMUUCXSMP7SRRTYLAD73/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/23', 'v2.5I6EBAH6WD65OG5QSVBCFSGD2U/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/24', 'v2.XYAWBRSUNIGM6AAQFGKXVZHN7W/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/25', 'v2.3BAEPCPWTWMU355L7JDA3XWARL/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/27', 'v2.LYLWJOYNEVETF2LLZ6XWGGDCDE/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/28', 'v2.LGZWHMX2FWMVMPNY4KOQISQ72O/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/3', 'v2.HUOTT5RWRD2EVKM4FZPU7QDUT7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/31', 'v2.NVD4YFY2EWM7Q2IP347WVKD2II/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/32', 'v2.QW4GNTLUHPV6IAXYELMCYX2ZDE/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/33', 'v2.3AFTMJK4J74YGLTFA5LQK4B7QA/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/34', 'v2.VK7R3UM73NYJV3ARXOCDDUSCZ3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/36', 'v2.DL3M7FGN6UT2HE3OLHXDG4FPO4/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/39', 'v2.V6OFCHVHSD6EYPHMVUFY37H642/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/4', 'v2.QCCMUPBT67UJHBU47MMVCRY2W6/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/40', 'v2.YQLWE2EB63VOK7AFAHYKJK5AXT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/41', 'v2.YPW4U4ENVV2QSLTWRMI7VILEZ7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/42', 'v2.FTGFCU2AVNBXNVCNNTVIZWCG2T/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/43', 'v2.J4IEVDJ3C6AIP7ZCIY3QYZDVZH/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/44', 'v2.43WEH4YGQMSACBZLEMLYW4KINJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/46', 'v2.6LIFK4XB2AUCPTQWDUALIKTIXD/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/47', 'v2.VUGP5DGDSPT6SAQAOC3HXFEZJE/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/48', 'v2.T5XKQS2JGO2QVVKWJLX7T3HEKW/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/49', 'v2.WRAV5FB5KWFMJNSG3XZ23N4Q2P/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/50', 'v2.56URYTLQK7F7TW66JXJUUKLCDX/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/51', 'v2.YDUBN5R45OFNBKC4NJMEM555XW/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/52', 'v2.LSEFHDW5DE2HVMVWZBDMRRXHZI/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/55', 'v2.YVIDWSWKJNIQ26UYA47VKVO2FK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/56', 'v2.C7A4TW5AHSPF4QA35P6QUAPGUR/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/57', 'v2.OVSUR6VV2W2N2TBEGP3ZFDH7FV/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/58', 'v2.DKGMJDI35XFE2QTIOJVQQS2PEW/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/6', 'v2.T3TZSGWHHS7U5MNZWOYDEGSJE4/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/60', 'v2.WILW7MFFKQ6ODYD5M6SQ7IVHNO/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/62', 'v2.QU4URHGSBAPNVQLIPXOAFKXQDU/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/7', 'v2.E63REFSMEPEIX7LFHTC7VG4DVJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/8', 'v2.6LC2IICFKDMTS7VZHWEGNTHKAU/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/report/9', 'v2.3JRFUM7TKVUTTXNT3LEMHCUYNF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/0', 'v2.MT43D5X4HIT2GQK2LL6QI6J5YW/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/1', 'v2.DAWSAL3TKJ3VQBWEV4ZAHNE7PQ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/10', 'v2.DWLCVQYO5LXKJXRTU2XRW4XPFL/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/11', 'v2.JU2WU2ACKVPW5FJVHTLFIZDASY/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/12', 'v2.D2G42BIUWCQCDO74DKADAJPAPO/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/13', 'v2.YVG7ZVXMOIIJAQ6QC5CXQUVWWR/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/14', 'v2.UR4AYK6TCKNSTQCFJVF55D3LRE/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/15', 'v2.TRVGPSY65WUGOYMYZ2HD2UZ6EG/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/16', 'v2.4RTKLPT6FNNVGWCXNVEHCP7LSE/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/17', 'v2.KQKEKYNYWN2VMQDHZSLZIEKA5Z/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/18', 'v2.B2ZA32B7JMPGX42GKH4SVHAYCI/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/19', 'v2.PIPRDVC3AYZMGLODPV2VIKT3HF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/2', 'v2.KUK7MLLOM2TTOUU5P6BVNFLKBJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/20', 'v2.NVBY6DH2G5C5LOAEIVLOSUL3UL/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/21', 'v2.U36VVLGRBO63PZEMO4F5NWA22G/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/22', 'v2.7T6UMK4EQWMKGGNYVJ6GHSIYDZ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/23', 'v2.FOUODLSJV7CFEPR2USE6KNU4KB/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/24', 'v2.IWZDUXDVKJZDJTEHKAYDWOXTVC/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/25', 'v2.G6XIPPCJ7DZJSJTJJPGCO5ZXVK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/26', 'v2.2QCUEPEPLXNXMIUOAKXQTJT4EK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/27', 'v2.MTG4CYQWYYUDVQRQ4ILAFPLJAM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/28', 'v2.3X2F4OWZXMYEGZHTSQPSWO2S7C/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/29', 'v2.BR4RVXCDOZNK5Z3HL66B4EISAC/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/3', 'v2.D5JMBNYJ73ZOJEJMPSK5Y2ZNKE/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/30', 'v2.M6J7UZ2RU64POCRM3EF3MTD5L5/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/31', 'v2.A63RWVTXW7SVLUSDJOZH3JW5KH/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/32', 'v2.KQJQ7VJMXJQ5NLMRS5UOGKIU6B/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/33', 'v2.VNZCWIZEFGPS5AOXGGITHHXESN/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/34', 'v2.J3NSFIWXVCWPOHOOE4LQAQN2LG/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/35', 'v2.BXNMTIZKNU2A2MTBP72FERYVZZ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/36', 'v2.PLHD5W7ROVUHOKM6LA4I4BBNHB/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/37', 'v2.556JKTHXK2K2RAMSTAX4LZTNDF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/38', 'v2.KJCKYQVWS5HSYI6V5YOJA7LGHG/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/39', 'v2.3UBFVMJKQ63E4QFYRIV7WOPQLP/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/4', 'v2.E7WQYDWDOWTCAFZW5V4QZQTENF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/40', 'v2.FHFIAYYIFCRQGHHK66VK4B4JG7/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/41', 'v2.4BIJXLJ6NXWLEQD2B62O4ISFI5/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/42', 'v2.JCFFPFDZ32ZKDEDDRHSBLXHOBL/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/43', 'v2.OVDN2MXXKYOALKJG2QQS5OKUR3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/45', 'v2.ELMQA4MR6EY4RBYBYXFMKIRX2T/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/46', 'v2.7YYOEU73TGGURB7ADGI7A7FKNT/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/47', 'v2.O4CJYZV5TY7HICGYH7NOVO7SYK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/trip/48', 'v2.GXKIOHXZWGDV5HJUNRCC2NALCM/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/49', 'v2.FPGHRLWSAWDVA2BF5ZTYKKNHUV/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/5', 'v2.OZRBDRUO7YLDPIVU4WTSY7BQWX/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/50', 'v2.WLZVKRCH4B74WD2H44GZ7KSCJQ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/51', 'v2.X2HLDHABSRRFAOGMYXXC4OR7FR/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/52', 'v2.ZQTIWZ6FJSBKEE72BKSKSBM5SV/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/53', 'v2.7YUFT2Y4G3B257NQAT4GAFJSDD/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/54', 'v2.FID3TRKOZVWNMLKMC3AWITU5GA/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/55', 'v2.N5KMF2YHFMOYQDUXXYEATBEVJ3/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/56', 'v2.FTEH2KMCNRHDROLHQLOQLKMGCJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/57', 'v2.FZYRD4U3T5JDGOH4GAOYPMU622/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/58', 'v2.GLZARZ4S5ZMOWQ3VDHRRQNKSHJ/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/59', 'v2.JF6A5THOG6VVYUYS5GD3MK4P2U/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/6', 'v2.4XMMYL57HNBHKN77MNUS2GXLCU/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/60', 'v2.QXPARPJBUHMFXFZAOAQMJ7LA7Y/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/61', 'v2.UQOTLHAO2OF755KXVA7QAJYZGX/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/62', 'v2.ZFAYP6Y6XQ5S3V4UDGJDZH5VAF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/63', 'v2.OJC47BS7RV2K2CEVG74YCHE6DF/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/7', 'v2.HFWBSGGQX2BALMOAJNX6YRCFIO/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/8', 'v2.SXDDSBR7YAM2TYWRPCD7T3DWBK/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('~fleet/trip/9', 'v2.LBGD7KWXTILLTWB7U3ZKVV766C/v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980231859),
	('fleet/permits/0', 'v2.3PYDVUUJJGFC5XV45SRPQMTD5V@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798980429004);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store f73f1dcbad22496bd36193a88be7e58d', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_permits VALUES
	('mail', 'running by group', '.', '01a2d0c5fab8dde381a9b86ac0d922f8', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798798965431610000}],"limit":1}', 1798799565431610),
	('mail', 'rate per 1s by group', '.', '01a2d0c5fac51c31023346bb16a03036', '{"next":1798798965404154000,"interval":10000000}', 1798798965444154),
	('mail', 'running by group', 'acme', '01a2d0c5fac5d8ec9b15edda87e8e971', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798798965444154000}],"limit":1}', 1798799565444154),
	('mail', 'rate per 1s by group', 'acme', '01a2d0c5faca43e365b4cc6ec73f6c4d', '{"next":1798798965410510000,"interval":10000000}', 1798798965450510);


INSERT INTO fixture_schema.quorate_replies VALUES
	('price/1', '1df08068f11811e0db3536b89b4f21e1', 1798885365046, '{"value":"3 euros"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.H6TW7YC5JT3NX6JAHXSII5NIYO+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798980165063, 0),
	('~fleet/export', 'r', 'v2.WBC4GZ7EZFZE2UO3AR2XVA3KNU+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798980174908, 0),
	('~fleet/mail', 'r', 'v2.LY2JBBE5RRA2NUM3X7O4C3ODLZ+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798980176822, 0),
	('~fleet/price', 'r', 'v2.OAONGNJSR5O6WW3QRE2QJ6NFJX+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798980176822, 0),
	('~fleet/report', 'r', 'v2.DVGJ6UN6MFFCAWM3KWL35O2S6C+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798980176822, 0),
	('~fleet/trip', 'r', 'v2.JIVLWF74CCXQZ2BYVXMNIB3CLW+a-7-8-25vc7yl44eo83~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798980176822, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/export', '', '', 1, 0, 0, 0, 0),
	('~fleet/mail', '', '', 1, 0, 0, 0, 0),
	('~fleet/price', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0),
	('~fleet/trip', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('~00016655/2ae5a5359a4baef9efc54cca71d4bf8f', '16080'),
	('~00016656/2ae5a5359a4baef9efc54cca71d4bf8f', '16080'),
	('~00016656/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f', '16080'),
	('01a2d0c5f935a292fc172e3bf8162de8210e', '16095'),
	('01a2d0c5f935a292fc17cb8c2382c79a5fb3', '16097'),
	('01a2d0c5f935a292fc177ead895ed1cf7b88', '16099'),
	('01a2d0c5f935a292fc171fb7e3677eb1fbce', '16100'),
	('01a2d0c5f935a292fc17b0d0642fb86aad1b', '16102'),
	('01a2d0c5f935a292fc173b83ef95e852043e', '16103'),
	('01a2d0c5f935a292fc17d884f97e70778588', '16105'),
	('01a2d0c5f935a292fc172227fcbc2f279b46', '16107'),
	('01a2d0c5f935a292fc17bbdd3b02bcba63fd', '16109'),
	('~00016655/609909b24b4fa2727596a0dd4942e4fc', '16109'),
	('~00016656/609909b24b4fa2727596a0dd4942e4fc', '16109'),
	('~00016656/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc', '16109'),
	('~00016655/fa3ea9dad0bb94c43b77053a3bfd1479', '16140'),
	('~00016656/fa3ea9dad0bb94c43b77053a3bfd1479', '16140'),
	('~00016656/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479', '16140');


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
