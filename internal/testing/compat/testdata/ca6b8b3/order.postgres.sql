-- Written at 2027-01-02T17:59:25Z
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
	('paying', 'order', 1, '01a2d78e5d6b4a14c18de10d8416dc40', '', 1798912761195665, 1798912761195665, 'RUNNING', 1, '', '2381', '{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912761.1955054}'),
	('open', 'order', 1, '01a2d78e5da17414ccd7898ad7aa1947', '', 1798912761249270, 1798912761249270, 'RUNNING', 1, '', '2384', '{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912761.24907}'),
	('unmailed', 'order', 2, '01a2d78e5dca49776042c7b171ed7c8e', '01a2d78e5da14e77a2b0e0461f6c058b', 1798912761249399, 1798912761290650, 'DONE', 2, '["paid","",""]', '2391', '{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2027-01-02T17:59:19.806275641Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912761.2493298,"finished_at":1798912761.2906144}'),
	('overdue', 'order', 1, '01a2d78e63187c045908e4daf509852e', '', 1798912762648888, 1798912762648888, 'RUNNING', 1, '', '2423', '{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912762.6487343}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(5, 'order', 'paying', 494660523799, 4952512761196, 'expire', '{"id":"9fef968efc5c3f3f3fa0eb1a1f517a38","kind":"timer:expire","created_time":"2027-01-02T17:59:21.195608181Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(6, 'order', 'open', 494660523785, 4952512761250, 'expire', '{"id":"ece2e5ceb36d46f098a594452b2ef856","kind":"timer:expire","created_time":"2027-01-02T17:59:21.24920211Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(8, 'publisher:mail', 'unmailed', 1029580924944, 0, NULL, '{"id":"32ecccc18f64a4965c9a22aa299934a7","kind":"mail","created_time":"2027-01-02T17:59:21.290592485Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}', 2, 1798912762724, 0, 'the mail server is down', 0, 0, 0, 0, 0, '', 300, 'the mail server is down', 0),
	(10, 'order', 'overdue', 494660523787, 1798912822649, 'expire', '{"id":"8ffe315c4613aa0cf290668105352af8","kind":"timer:expire","created_time":"2027-01-02T17:59:22.64883277Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(11, 'order', 'paying', 494660523799, 0, NULL, '{"id":"01a2d78e651b99b72cc927e8ef012be4","kind":"paid","created_time":"2027-01-02T17:59:23.163271353Z","received_time":null,"data":{"At":"2027-01-02T17:59:23.163263355Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(12, 'order', 'accepted', 494660523776, 0, NULL, '{"id":"01a2d78e652e411e7fcc2615273dde7f","kind":"placed","created_time":"2027-01-02T17:59:23.182405264Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(13, 'order', 'accepted', 494660523776, 0, NULL, '{"id":"01a2d78e653237dbe6f140f9a5ae81ff","kind":"paid","created_time":"2027-01-02T17:59:23.186730217Z","received_time":null,"data":{"At":"2027-01-02T17:59:23.186721063Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 7, 0, 0),
	('~fleet/order/0', '', 'v2.00000000000000000000000118/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/1', '', 'v2.00000000000000000000000114/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/10', '', 'v2.00000000000000000000000110/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/11', '', 'v2.00000000000000000000000094/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/12', '', 'v2.00000000000000000000000120/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/13', '', 'v2.00000000000000000000000115/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/14', '', 'v2.00000000000000000000000065/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/15', '', 'v2.00000000000000000000000089/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/16', '', 'v2.00000000000000000000000100/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/17', '', 'v2.00000000000000000000000087/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/18', '', 'v2.00000000000000000000000075/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/59', '', 'v2.00000000000000000000000086/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/6', '', 'v2.00000000000000000000000073/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/60', '', 'v2.00000000000000000000000111/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/61', '', 'v2.00000000000000000000000101/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/62', '', 'v2.00000000000000000000000104/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/63', '', 'v2.00000000000000000000000079/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/7', '', 'v2.00000000000000000000000126/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/8', '', 'v2.00000000000000000000000084/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/9', '', 'v2.00000000000000000000000076/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/0', '', 'v2.00000000000000000000000017/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/1', '', 'v2.00000000000000000000000002/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/19', '', 'v2.00000000000000000000000105/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/2', '', 'v2.00000000000000000000000067/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/20', '', 'v2.00000000000000000000000128/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/21', '', 'v2.00000000000000000000000123/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/22', '', 'v2.00000000000000000000000080/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/23', '', 'v2.00000000000000000000000085/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/24', '', 'v2.00000000000000000000000108/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/25', '', 'v2.00000000000000000000000106/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/26', '', 'v2.00000000000000000000000125/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/27', '', 'v2.00000000000000000000000124/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/28', '', 'v2.00000000000000000000000119/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/29', '', 'v2.00000000000000000000000082/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/3', '', 'v2.00000000000000000000000090/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/30', '', 'v2.00000000000000000000000069/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/31', '', 'v2.00000000000000000000000113/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/32', '', 'v2.00000000000000000000000121/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/33', '', 'v2.00000000000000000000000071/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/34', '', 'v2.00000000000000000000000102/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/35', '', 'v2.00000000000000000000000088/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/36', '', 'v2.00000000000000000000000095/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/37', '', 'v2.00000000000000000000000070/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/38', '', 'v2.00000000000000000000000117/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/39', '', 'v2.00000000000000000000000083/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/4', '', 'v2.00000000000000000000000074/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/40', '', 'v2.00000000000000000000000116/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/41', '', 'v2.00000000000000000000000072/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/42', '', 'v2.00000000000000000000000098/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/43', '', 'v2.00000000000000000000000066/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/44', '', 'v2.00000000000000000000000077/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/45', '', 'v2.00000000000000000000000068/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/46', '', 'v2.00000000000000000000000109/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/47', '', 'v2.00000000000000000000000099/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/48', '', 'v2.00000000000000000000000107/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/49', '', 'v2.00000000000000000000000078/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/5', '', 'v2.00000000000000000000000112/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/50', '', 'v2.00000000000000000000000122/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/51', '', 'v2.00000000000000000000000092/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/52', '', 'v2.00000000000000000000000093/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/53', '', 'v2.00000000000000000000000103/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/54', '', 'v2.00000000000000000000000097/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/55', '', 'v2.00000000000000000000000081/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/56', '', 'v2.00000000000000000000000096/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/57', '', 'v2.00000000000000000000000091/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/order/58', '', 'v2.00000000000000000000000127/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/10', '', 'v2.00000000000000000000000055/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/11', '', 'v2.00000000000000000000000021/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/12', '', 'v2.00000000000000000000000049/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/13', '', 'v2.00000000000000000000000035/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/14', '', 'v2.00000000000000000000000030/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/15', '', 'v2.00000000000000000000000022/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/16', '', 'v2.00000000000000000000000062/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/17', '', 'v2.00000000000000000000000056/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/18', '', 'v2.00000000000000000000000059/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/19', '', 'v2.00000000000000000000000045/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/2', '', 'v2.00000000000000000000000036/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/20', '', 'v2.00000000000000000000000058/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/21', '', 'v2.00000000000000000000000054/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/22', '', 'v2.00000000000000000000000012/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/23', '', 'v2.00000000000000000000000047/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/24', '', 'v2.00000000000000000000000034/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/25', '', 'v2.00000000000000000000000007/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/26', '', 'v2.00000000000000000000000006/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/27', '', 'v2.00000000000000000000000046/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/28', '', 'v2.00000000000000000000000001/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/29', '', 'v2.00000000000000000000000010/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/3', '', 'v2.00000000000000000000000038/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/30', '', 'v2.00000000000000000000000028/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/31', '', 'v2.00000000000000000000000023/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/32', '', 'v2.00000000000000000000000052/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/33', '', 'v2.00000000000000000000000060/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/34', '', 'v2.00000000000000000000000043/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/35', '', 'v2.00000000000000000000000050/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/36', '', 'v2.00000000000000000000000033/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/37', '', 'v2.00000000000000000000000057/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/38', '', 'v2.00000000000000000000000029/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/39', '', 'v2.00000000000000000000000064/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/4', '', 'v2.00000000000000000000000008/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/publisher:mail/40', '', 'v2.00000000000000000000000027/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/41', '', 'v2.00000000000000000000000015/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/42', '', 'v2.00000000000000000000000016/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/43', '', 'v2.00000000000000000000000003/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/44', '', 'v2.00000000000000000000000051/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/45', '', 'v2.00000000000000000000000044/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/46', '', 'v2.00000000000000000000000013/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/47', '', 'v2.00000000000000000000000020/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/48', '', 'v2.00000000000000000000000014/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/49', '', 'v2.00000000000000000000000004/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/5', '', 'v2.00000000000000000000000040/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/50', '', 'v2.00000000000000000000000063/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/51', '', 'v2.00000000000000000000000031/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/52', '', 'v2.00000000000000000000000025/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/53', '', 'v2.00000000000000000000000024/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/54', '', 'v2.00000000000000000000000005/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/55', '', 'v2.00000000000000000000000011/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/56', '', 'v2.00000000000000000000000041/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/57', '', 'v2.00000000000000000000000048/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/58', '', 'v2.00000000000000000000000042/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/59', '', 'v2.00000000000000000000000018/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/6', '', 'v2.00000000000000000000000039/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/60', '', 'v2.00000000000000000000000026/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/61', '', 'v2.00000000000000000000000009/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/62', '', 'v2.00000000000000000000000019/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/63', '', 'v2.00000000000000000000000061/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/7', '', 'v2.00000000000000000000000032/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/8', '', 'v2.00000000000000000000000053/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/9', '', 'v2.00000000000000000000000037/v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 4, 15000000, 0);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store f88a2dac7d73c9c6ca469e7f8df3fcd8', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~fleet/order', 'x', 'v2.4YI3OIKH7RVTLZOMPESOTO6S73+a-7-8-2nebspvk59bm1~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 15000000, 1798912776419072, 0),
	('~fleet/publisher:mail', 'x', 'v2.EQWZZJASARIJQEUM3ABXPYGAYI+a-7-8-2nebspvk59bm1~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 15000000, 1798912776458362, 0),
	('~', 'x', 'v2.E2WCHKBHHLEDV3D6QSBSZBTJP5+a-7-8-2nebspvk59bm1~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 15000000, 1798912776503575, 0),
	('~fleet/order', 'x', 'v2.RDB7267NDRBXNCLFF6DJZI4YKS+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 15000000, 1798912777707897, 0),
	('~fleet/publisher:mail', 'x', 'v2.33LRLIR4QTLYX5JZPDTLI7DUUN+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 15000000, 1798912777709659, 0),
	('~', 'x', 'v2.LMHE2TRDWTJJTGTAY76W6XUSHP+a-7-8-1rl0qnubwg52u~vm:25016@ba04e16e09f4e9b6-987d12207809.25016.135174', 2, 15000000, 1798912777752100, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2d78e572107f0f33c0c116f528db52b68', '2339'),
	('01a2d78e572107f0f33cd898494c11d37f94', '2340'),
	('01a2d78e572107f0f33c204ccff7ba2fabef', '2343'),
	('01a2d78e572107f0f33cac34db4c68b2f2a0', '2344'),
	('01a2d78e60a49c75deaae2846c28668f81fd', '2414'),
	('01a2d78e651b9e801f20b370cdf1601cac4c', '2436'),
	('01a2d78e651b9e801f203c40acf2e82a7366', '2437'),
	('01a2d78e651b9e801f20d2658234f4e949a0', '2438');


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
