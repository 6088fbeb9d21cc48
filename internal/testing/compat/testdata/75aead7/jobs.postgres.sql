-- Written at 2027-01-01T10:22:29Z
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
	('quorate/fleet', 'quorate/fleet', 2, '01a2d0c58046f18bb44d9c4ff9782402', '01a2d0c58043b7bb421bbd1e2e97d7e9', 1798798934083335, 1798798934083335, 'PENDING', 2, '', '15124', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["digest"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('done', 'letter', 1, '01a2d0c58281bc7f90eb5d6288a4c450', '', 1798798934657767, 1798798934657767, 'DONE', 1, '["done","",""]', '15156', '{"id":"done","definition_id":"letter","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":3,"sent":1798798934088,"began":1798798934657,"took":37,"by":"vm:25202","errors":["busy 1","busy 2"],"input":{"$value":"to done"}}},"context":{"$value":"posted to done"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798934.6576054,"finished_at":1798798934.6577024}'),
	('cancelled', 'letter', 1, '01a2d0c582888b761c2034c8c5e7abb4', '', 1798798934664735, 1798798934664735, 'CANCELLED', 1, '["cancelled","",""]', '15157', '{"id":"cancelled","definition_id":"letter","definition_fqn":null,"root_path":"","status":"CANCELLED","outcome":"cancelled","error":null,"active_path":null,"history":{"quorate_no_state":true,"quorate_reusable":true,"quorate_job":{"attempts":0,"sent":1798798934113,"input":{"$value":"to cancelled"},"due":4952398934114},"withdrawn_up_to":7,"withdrawn_snapshot":{"up_to":7,"snapshot":"1798797448/15122:15131:15122"}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798934.620018,"finished_at":1798798934.6610832}'),
	('failed', 'invoice', 1, '01a2d0c582cb3227a55fe2f5779c4507', '', 1798798934731102, 1798798934731102, 'FAILED', 1, '["failed","","","no tax number"]', '15163', '{"id":"failed","definition_id":"invoice","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"no tax number","active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798934119,"began":1798798934690,"took":28,"by":"vm:25202","errors":["no tax number"],"input":{"$value":"ann"},"key":"01a2d0c580675c9e8d2551fcb8879fac","meta":{}}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798934.73092,"finished_at":1798798934.7310264}'),
	('draft/1', 'draft', 3, '01a2d0c5834deb8419037965a31f185a', '01a2d0c58335e66ea7bccf80c5c751e4', 1798798934770106, 1798798934770106, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798798934;v=3",""]', '15180', '{"id":"draft/1","definition_id":"draft","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798934;v=3","history":{"quorate_workflow":{"start":"01a2d0c5807076a23f0e9ec4442c4dd2","entries":4,"wake":4952398934847967,"mail":"none","build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798934769973,"ended":1798798934769974,"value":""},"1":{"name":"first","kind":"step","state":"failed","began":1798798934770039,"ended":1798798934808862,"attempts":1,"error":{"text":"gave up"}},"2":{"name":"fallback","kind":"step","state":"done","began":1798798934808932,"ended":1798798934847883,"attempts":1,"value":""},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798798934847962,"due":4952398934847967}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798934.7699113}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/letter', 'keep 0 through 0 history 0 unrecorded false', 4952398934593491, 4952398934593491, 0, 0, 1798798934593491),
	('~retention', 'job/invoice', 'keep 0 through 0 history 0 unrecorded false', 4952398934646629, 4952398934646629, 0, 0, 1798798934646629),
	('~retention', 'job/import', 'keep 0 through 0 history 0 unrecorded false', 4952398934729157, 4952398934729157, 0, 0, 1798798934729157),
	('~retention', 'job/fetch', 'keep 0 through 0 history 0 unrecorded false', 4952398934736248, 4952398934736248, 0, 0, 1798798934736248),
	('~work/letter', 'FH6PSRWQAIVGZZUTMJDZW44I6U', '[{"start":1798797600,"succeeded":1,"failed":8,"took":351262,"longest":70833,"process":"vm:25202","minutes":[[1798798920,1,8,0]]}]', 1798885349301695, 1798885349301695, 0, 9, 1798798949301695),
	('~work/invoice', 'QHR3TJ3HUMEGGQW2X7LHXEF4JL', '[{"start":1798797600,"succeeded":0,"failed":1,"took":28101,"longest":28101,"process":"vm:25202","minutes":[[1798798920,0,1,0]]}]', 1798885349301695, 1798885349301695, 0, 1, 1798798949301695);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('import/1', 9, 'fleet:kept/19ca276a3d894689/000000', 0, 1798798934814713, 887, '{"of":1,"bytes":"eyJuYW1lIjoiaGVhZGluZyIsImF0dGVtcHQiOjE3OTg3OTg5MzQ4MTMzMzEsImRpZ2VzdCI6IjEyYWUzMmNiMWVjMDJkMDFlZGEzNTgxYjEyN2MxZmVlIiwiaXRlbXMiOlt7ImtpbmQiOiJleGVjIiwic3FsIjoiSU5TRVJUIElOVE8gaW1wb3J0ZWQobGluZSkgVkFMVUVTKD8pIiwiYXJncyI6W3sidGV4dCI6ImhlYWRpbmcgb3V0YWdlPXRydWUifV0sImF0dGVtcHQiOjE3OTg3OTg5MzQ4MTMzMzEsIm50aCI6MCwiYXQiOjE3OTg3OTg5MzQ4MTQsInN0YW5kaW5nIjoic2tpcHBlZCJ9LHsia2luZCI6ImxhYmVsIiwibmFtZSI6InNvdXJjZSIsInZhbHVlIjoibGVkZ2VyIiwiYXR0ZW1wdCI6MTc5ODc5ODkzNDgxMzMzMSwibnRoIjoxLCJhdCI6MTc5ODc5ODkzNDgxNCwic3RhbmRpbmciOiJza2lwcGVkIn0seyJraW5kIjoic2VuZCIsImV2ZW50Ijp7ImRlZmluaXRpb24iOiJkaWdlc3QiLCJleGVjdXRpb24iOiJkaWdlc3Qva2VwdCIsImlkIjoiYjcyNzQ0YTlmZWZlYTlmMzdlOTFmOTg5YmEyMzAyYzkiLCJraW5kIjoic3RhcnQiLCJkYXRhIjoie1wiJHZhbHVlXCI6XCJpbXBvcnRcIn0iLCJtZXRhIjoie30ifSwiYXR0ZW1wdCI6MTc5ODc5ODkzNDgxMzMzMSwibnRoIjoyLCJhdCI6MTc5ODc5ODkzNDgxNCwic3RhbmRpbmciOiJza2lwcGVkIn1dfQ=="}'),
	('import/1', 9, 'heading', 0, 1798798934827145, 2, '""'),
	('import/1', 9, 'fleet:kept/3b883db5f2aaeff9/000000', 0, 1798798934840864, 351, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4Nzk4OTM0ODEzMzMxLCJsaW5rIjo1NjksIml0ZW1zIjpbeyJraW5kIjoiZXhlYyIsInNxbCI6IklOU0VSVCBJTlRPIGltcG9ydGVkKGxpbmUpIFZBTFVFUyg/KSIsImFyZ3MiOlt7InRleHQiOiJwYWdlIDEgb3V0YWdlPXRydWUifV0sImF0dGVtcHQiOjE3OTg3OTg5MzQ4MTMzMzEsIm50aCI6MywiYXQiOjE3OTg3OTg5MzQ4NDAsInBhZ2UiOjEsInN0YW5kaW5nIjoib3BlbmluZyJ9XX0="}'),
	('import/1', 9, 'fleet:kept/f433c200b5de4bde/000000', 0, 1798798934860695, 371, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4Nzk4OTM0ODEzMzMxLCJsaW5rIjoxMTI5LCJiZWZvcmUiOjU2OSwiaXRlbXMiOlt7ImtpbmQiOiJleGVjIiwic3FsIjoiSU5TRVJUIElOVE8gaW1wb3J0ZWQobGluZSkgVkFMVUVTKD8pIiwiYXJncyI6W3sidGV4dCI6InBhZ2UgMiBvdXRhZ2U9dHJ1ZSJ9XSwiYXR0ZW1wdCI6MTc5ODc5ODkzNDgxMzMzMSwibnRoIjo0LCJhdCI6MTc5ODc5ODkzNDg2MCwicGFnZSI6Miwic3RhbmRpbmciOiJza2lwcGVkIn1dfQ=="}'),
	('import/1', 9, 'pages', 4849018077186, 1798798934864785, 1, '2');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(5, 'letter', 'scheduled', 40344771896, 4952398934113, NULL, '{"id":"01a2d0c5806046869ba4fa6401fb4cf8","kind":"start","created_time":"2027-01-01T10:22:14.112064106Z","received_time":null,"data":{"$value":"to scheduled"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(3, 'letter', 'parked', 40344771856, 0, NULL, '{"id":"01a2d0c58056d89ffd3ec0d8b10e73f4","kind":"start","created_time":"2027-01-01T10:22:14.102709567Z","received_time":null,"data":{"$value":"to parked"}}', 3, 0, 1, 'no such street', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2', 1798798934722),
	(2, 'letter', 'retrying', 40344771879, 0, NULL, '{"id":"01a2d0c58051dfe904fb899a0ee5e76f","kind":"start","created_time":"2027-01-01T10:22:14.097180343Z","received_time":null,"data":{"$value":"to retrying"}}', 3, 4952398934849, 0, 'the post office is closed', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2', 1798798934848),
	(12, 'draft', 'draft/1', 779377544248, 4952398934848, 'workflow', '{"id":"a47333675120457bee343214e0e7dfce","kind":"timer:workflow","created_time":"2027-01-01T10:22:14.861227222Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(4, 'letter', 'running', 40344771852, 0, NULL, '{"id":"01a2d0c5805e2bfb4c5d28495fc4e51b","kind":"start","created_time":"2027-01-01T10:22:14.110955492Z","received_time":null,"data":{"$value":"to running"}}', 0, 0, 0, 'running since 2027-01-01T10:22:14Z in process 25202 on vm,until=2027-01-01T10:24:15Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(9, 'import', 'import/1', 73728578608, 0, NULL, '{"id":"01a2d0c5806b236ffe53cd4b702c4d95","kind":"start","created_time":"2027-01-01T10:22:14.123190822Z","received_time":null,"data":{"$value":""}}', 0, 0, 0, 'running since 2027-01-01T10:22:14Z in process 25202 on vm,until=2027-01-01T10:24:15Z', 0, 0, 0, 9, 0, '', 0, '', 0),
	(13, 'digest', 'digest/now', 1070056463638, 0, NULL, '{"id":"bd6731f491d448f0b6fa10f826705a14","kind":"start","created_time":"2027-01-01T10:22:29.378239Z","received_time":null,"data":{"$value":"today"},"meta":{"quorate_transaction":"1798797448/15528"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(14, 'digest', 'digest/later', 1070056463624, 4954472549369, NULL, '{"id":"6b79cc0d373344deafb2b217cfe76287","kind":"start","created_time":"2027-01-01T10:22:29.400457Z","received_time":null,"data":{"$value":"never"},"meta":{"quorate_transaction":"1798797448/15528"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('failed', '.error', 'no tax number');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 2, 0, 0),
	('~fleet/draft/0', 'v2.RRYLM5FK4JFTR33VSE6CUZNYEQ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/1', 'v2.LXRNIEZFDEZHSZNI2YLB5TV3GE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/10', 'v2.O7ZK275TR3CIZCJMG6Y7A3PYUC/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/11', 'v2.YAWJLDLSQXQ43NVX45EJW6YDUJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/12', 'v2.LWFL3ADPGSXXEIIGX5GFPB7BHF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/13', 'v2.PZSPG52R3RQAPPPVFPQS7HXS5C/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/14', 'v2.Z5777P2FN6J6E36G2NSTXXEGV6/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/15', 'v2.SHMFJ6HJLAUP6D446YRJHGQHWV/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/16', 'v2.2L6FYV5FNKKDCHIIO243YKDXM2/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/17', 'v2.42URM535TJR4KBO73UYBXX6XDU/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/18', 'v2.ZOVIU42OWVXUTGX53EFOCEAWC5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/19', 'v2.NVHT6SJLEDQKJV7MDRLI2QCLW6/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/2', 'v2.WB3WP4E6FDQ4GXSFMTBHFDT7CT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/20', 'v2.2PXSNJYOJCLNP3PWMTJTTH7KPA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/21', 'v2.ABTVWMEBBJIGPPCZX67KTVYK4Q/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/22', 'v2.STLDOT55TJRDPHNBEYCXDW3ZIO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/23', 'v2.P2VB3DRRN4OHGN4HUTIONA33NM/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/24', 'v2.XJZWWMF6YHG2G7QBGZPWFU5RGM/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/25', 'v2.H6F6E2S2MP46KUFXWE3HBPATKT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/26', 'v2.CW2M3LB22LR47XB3ERLJLWUTH3/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/27', 'v2.OSZOG6WCAOAC2AZOPKTHVGKREL/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/28', 'v2.ONTWSC3DIOWLVZJ3JDNKE32ZKG/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/29', 'v2.QL3ZT7OEWCNY5NZNEL6PGQ2UP2/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/3', 'v2.IOFGUDIOHLBNIF4ZWANAQOGO3M/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/30', 'v2.NQAEOQWHRQFKXTEC4Z5OPKGIR4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/31', 'v2.IOHNHD37RZVGUGDMMPSKEJOKGK/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/32', 'v2.AFLWC7MMJPNEITWZ6FQN7GMB35/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/33', 'v2.L5ZLOABFXDTCONZ6CGRHCO45TR/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/34', 'v2.NBQRUML6VCEDWHIBDSHQW462BZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/35', 'v2.GZJQQMAADB6ECSGJRVBMQPUZ63/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/36', 'v2.RHDUJTTCW2AJ6IKOL7RQ2EPLFZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/37', 'v2.AR4NANFIHGKP6NDESHRKPJ2DAR/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/38', 'v2.S5O3VFQ7AZWMZW5UCWMJV5OQA2/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/39', 'v2.HJFZTLMD6LQ4YUHKUICGTLQSAO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/4', 'v2.7RTNKPVQALGAOOZKOIZJOK3ZK4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/40', 'v2.HCKCLMK4MX5Z3EEYVIOIBRFDEQ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/41', 'v2.E66ZQIAHDTXPPCWX23WH5IMYU4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/42', 'v2.5B6HOJH344VIOX3YOFBC2VBPJ2/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/43', 'v2.NFI5LV7S3XFIZHNAK7Y56FX477/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/44', 'v2.R47LVBWGMZ274C7JLC3NKCXPKT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/45', 'v2.7QQ3OSLJ2C44M7AECRC3AC2YOF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/46', 'v2.5KDEH65M2XVNAFUFRPB67KNSHE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/47', 'v2.7B6XUILESXV3XFHRCJB2L73K3S/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/48', 'v2.O2UI2HDMQN74UTUHSRXHSDL3VR/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/49', 'v2.B77LP3KPL7MTKCZDT3QG3HDB6L/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/5', 'v2.2J2CBDIXU5T7HXNO2M6Z3ZRWYO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/50', 'v2.ZU7HD3PLHTHO5QBNCALR4QHSL4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/51', 'v2.IY3QQITJ3GMOGV5VFLKWW25YT5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/52', 'v2.5FCT7E7S7KTA642THCRWWLGYHA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/53', 'v2.5ZYCTLCYXD24FFRT357YZNTJYL/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/54', 'v2.F7ZHAQ5M2HZGCNT37S4BPI4RXR/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/55', 'v2.IJKOSIT5Y75KFXQUQPPHJ6HPH4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/56', 'v2.MZCCPH7BNP56IZKARD2UEKN2V3/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/57', 'v2.73Z2QSAZOIJLAZ6PNBI6AXUMOY/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/58', 'v2.R2PFG75WDSKKHAIRFKNZWJC3FA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/59', 'v2.RI643WQHB5AXSAT3V7U27LKQDG/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/6', 'v2.R2U33W7JPWVQLB5HA4PKZ6L2CB/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/60', 'v2.FGKOZRZHSE7GRIALIMECMN56U3/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/61', 'v2.WXDLEXKIKEQC6NJ2JXKVJ3XZIN/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/62', 'v2.HBZO5B3ARG77XKOPYCBYGD7NCU/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/63', 'v2.DJVGY3XX4YBRGE72KCUGTOB5FI/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/7', 'v2.KNSOFCN2THE3JZBIBBNZMHLROZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/8', 'v2.AAYJ65UJ4376SPJH63Q6A5RP5O/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/9', 'v2.3CGZQUK6UEVUCPXO7GEZWE3VRA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/0', 'v2.X2MKUKOOFIUWN4OLYD4DNY3MWQ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/1', 'v2.DL3QWIPGLY73VZMJEPB2NTTNNC/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/10', 'v2.VAK4AGYR73XWF7R744M6YPFFY3/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/11', 'v2.WT4OBKRMWUO6EYNBU5JSBBKXKZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/12', 'v2.IHWKZKFM3GRQI4G4YTGDL5CABA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/13', 'v2.4KVFBZRJA2J6KHTMS2ZIFQUSVX/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/14', 'v2.NA3VOGDSXWXY7NBYKSH6UGOHIC/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/15', 'v2.EKRJOTLUKFWNZN5CW5H56OLQUF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/16', 'v2.RYONS575WYNKOL27YIU3RBJN5X/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/17', 'v2.MP5Q2TM4RTWTNZMCOWWUSMILZL/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/18', 'v2.RGSNDQ7KOMFSXJLK4OC43S7H3B/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/19', 'v2.A6H2HSCR7R6325AJDDUQRCBPNA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/2', 'v2.6FFRDP7V4NJOEQGASWPB4JZQYZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/20', 'v2.3XII5QYJUG34LNE375CJXP6MFF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/21', 'v2.BZBT6JWOC5WCS5QPKMMKTZK5WD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/22', 'v2.BFXR3S67OGB5K6Z2X27KHO2TZU/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/23', 'v2.LCO5U4D32O2ZCBP66C2KD76THM/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/24', 'v2.VVCPKB7TJ6RZIG3Y3C4HEBV3R5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/25', 'v2.HT4UP3O6X32ICQ52JBDSHVW6YK/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/26', 'v2.4IWM5DDNL2MXEZK3XF5JEEFTZP/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/27', 'v2.7MNAT77B7W2VCKQM2TXK4KA5AR/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/28', 'v2.OTQK75U2NY22WDKWCSJ3CBERIB/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/29', 'v2.YY4CZNJ7BRC6ZK7HDFMSM2VFV3/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/3', 'v2.7SENV3HL6PZEYYSHMKHV53BAA5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/30', 'v2.7QSV5FZB7ZKFOPGJF2T464EY6F/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/31', 'v2.QDFBFGKDS2AA67BA5FLHWBLU3Y/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/32', 'v2.A7N3HC3WCMPZXHWEUWJOG27DUF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/33', 'v2.ADC37Z4I3CM7SWK7EM4W5UJ5OO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/34', 'v2.AVYCFZ6DX77HW52RRLQJMJBRRE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/35', 'v2.FJUC6VR7LPC57FBBQH5D6XQELM/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/36', 'v2.T24DQYSDBRMFWHLUK2HDI4K2KG/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/37', 'v2.LOPZGFMB5WT2GMCAR2J7ONK42E/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/38', 'v2.MGV6MBF6AAVMEKIQOTREJAA4MH/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/39', 'v2.FEZRHDRWFS7ZHERKSYZGTGSJTO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/4', 'v2.4FNLIGRGV7XG2GKUVT73SUB6KJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/fetch/40', 'v2.FYVAM67CYNN6DLSVU6BCXU7O7D/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/41', 'v2.JIQ6XPJLMRHZN5GTBIAFBCL4UV/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/42', 'v2.HSZMEC3FYWNSJGYULEIMAL76OT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/43', 'v2.ZQNMRG4ZPJYDA5T5NSNI6TLHFY/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/44', 'v2.MGJQ7SMSX6CMLO244UU5WPLXUJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/45', 'v2.4TLE5LRIHA34Q34LNQVIPHFJHR/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/46', 'v2.SGTE53C6BNVZJ7UXU35AITGIYG/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/47', 'v2.3VR3KPBGRLSO4LN5JKKOFSC5HJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/48', 'v2.3JCBZDHYFV4SRPZBELUCSBR4BF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/49', 'v2.IJZXMG5NOEV5J5YQ6HUIEYD7OK/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/5', 'v2.A2FHQ3A542SH72LMOPCGFQBY7E/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/50', 'v2.EXVLH6OT4ROJRAC4RLE5T2RSWI/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/51', 'v2.SD5BYQMJHKF7H3SIN32EQWD4FM/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/52', 'v2.DK5UM2EM56P5CRPZPPBV64KFSY/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/53', 'v2.J2EJZJNSNRE2QJZXTKARC5FXSI/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/54', 'v2.32ABZWGJBZ2HXN3FD4Y277LV2N/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/55', 'v2.CUOIS3VQ2X764KG67CETMC3VJ2/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/56', 'v2.L33OMRRVQHAEWAL5UFIS6M2HZK/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/57', 'v2.STUOCVQZZDLRY5GZ7C54KJSFFW/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/58', 'v2.3ODSUW6CXKLW22UXSX34EIKX2W/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/59', 'v2.ABDHMPV5ULB5FFAZSZSJJXA4ED/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/6', 'v2.B3EYACCZL53NDEQPKDS5SW3NFV/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/60', 'v2.TXUJJDZ5QCSJ6WB2YN4NQWOO5T/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/61', 'v2.BCRL6WH67DCROOGIKZYDB2XK4B/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/62', 'v2.I24VNNHK5ALSMWSX5IBRDI34PW/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/63', 'v2.WUIWMLDTZJVSVVJC4OM7HFU5OL/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/7', 'v2.LVNN2TRSD64LRDGKARYWCXILOC/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/8', 'v2.TS3UAVWXW5EBGR23V6GQJ3UV4I/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/9', 'v2.D7RVZ2J2NN56KMOCYHWYXEA2AM/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/0', 'v2.KSLED6MLQ7E6FBIM627ZVGRQZW/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/1', 'v2.VH547W6ZKNGL3VKXQELW54TZ4U/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/10', 'v2.ZGBDBFYOJN2B5KFAJZRMPZERHC/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/11', 'v2.AO3GEQ2TWKX544BZXCCTQ2JRAS/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/12', 'v2.Z5HSLEISS4OEUE7WXZZT3WVAR4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/13', 'v2.JEMUU4MLQX4HCWHGMHYP4CXD54/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/14', 'v2.SQCZV3LWSPMMCJCCJRKUFCB7EA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/15', 'v2.O65S4G6PUO7UWWWOKBYXTQ6RQA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/16', 'v2.SWL3QIHSRXTNBFRTDZA3XQMM5A/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/17', 'v2.UEHOBILIBAETRQG6VJD7FNPDM4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/18', 'v2.YGR4FWMJ2BLFEHBH2I5HPGLBAD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/19', 'v2.Y2QLETYPEEELP2F2O6PBQ2MEUJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/2', 'v2.DRXM7DSA6EG5T5NJDOFDF3YV7M/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/20', 'v2.KIPDZHLCZJM4LHK4JJRURBJEN6/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/21', 'v2.QNDGZD5YWPV7P6WI5IIU7BEFHJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/22', 'v2.QWTIDTTDQRFMEAS5M2DN3IAGUA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/23', 'v2.DDOCHYSW43G3C3BO4KTTHH2UUC/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/24', 'v2.7QD4JDC46IHUHB4GT25BNIFKCD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/25', 'v2.LCZVRMR5Y2ZUSYDJ7TIDLSH4FT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/26', 'v2.ZMQHSXG5UWT6UX4CNXVN7ZS4TI/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/27', 'v2.2P22O2WDJ7QZE2L5ZD7EJ2SDPZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/28', 'v2.Q376IPSJVO3HDTHLDHCUILUSG7/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/29', 'v2.YUVR4X4E7B37HINJVWXBOLOJF6/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/3', 'v2.THP537OUNE7PUE7HFZGRRUOW36/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/30', 'v2.6KCC2H34L2JFPYIGTSTAWJCW5C/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/31', 'v2.3FOCRO6P6U3SU5ZRDDKFO3GAF2/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/32', 'v2.DA75BDPCXDIWYRKOL7ETHK7D7B/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/33', 'v2.YI4AZ4KHXIFXYTUP43SWD5PPSS/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/34', 'v2.DDKQOJE7J4LRYXJX2BL4M46R4H/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/35', 'v2.EABDC5RTVLDE5P7J4KARLRHRBC/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/36', 'v2.VPIO4LK2XI7XZANWWR45YOGM3S/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/37', 'v2.JU6WW37UYNHQPE7JRKOIOUYODZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/38', 'v2.TT6PK7NZA57A3SQRYNDI3JHOJ5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/39', 'v2.JAJ6Y53XWBIFRTQDMSA73ZGSAQ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/4', 'v2.DBQ7OGPJPUD46XYDXJKCFYW7C3/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/40', 'v2.TGWQPQHPAHSFJKCQBSRIOHB6OX/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/41', 'v2.XLURMBXXOG5IHAL6CYZCZ6IPNO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/42', 'v2.2O7UJJOXWF7TSVP2Z5IRHVL7BH/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/43', 'v2.S6MO47O6RD775DNOIYUQWIRW4O/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/44', 'v2.2CIDIW4FY5IVW7CHU3IURCVIPJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/45', 'v2.WZB46QTP2GOAPWOXUQXZL2QTIJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/46', 'v2.SNXWCFXOSZO2KMDVQMZAQRB4LD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/47', 'v2.HZH4NMFK3GAVV2R5B2A6AHST5G/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/48', 'v2.ZVJKDIKVINHIRBK3SI5XLXCEQE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/49', 'v2.7DRZJS6JE5TXBFEHPCSB6J5Q6Q/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/5', 'v2.C37BAGFBPYVSV3ZFDNXVTWH7WC/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/50', 'v2.U34AXH3AB3NLNM4JVVE66PKIEW/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/51', 'v2.435HAUPUYHBUB46N3JPGZSTOE5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/52', 'v2.DHEA7CAMROB3F3N3OWQAZPNM32/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/53', 'v2.Q5Y7BARLZNO3M3TRN6GDGXG6UD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/54', 'v2.F32LQTV6WKH4D7BSD6AEOPYVHL/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/55', 'v2.E34J3IDCNHTD3HV7NVRRCLTXPZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/56', 'v2.A2SCT7574BNVDJF4BD6S4P77YU/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/57', 'v2.46UPZS7LITL5WJL66GWZWQODHI/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/58', 'v2.7QPQJNTKMPNMJV65UC7VC4LHE4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/59', 'v2.TUQOJS5XBX23L3LYUGAUEJ3SLH/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/6', 'v2.3VG423E6FQZQRUIV5VZJBHED7W/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/60', 'v2.K2FNYMDQYCJJCGH6A25ZTGYD2N/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/61', 'v2.2RXKQ3VQZ2WIP4GUSSA7INLLMT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/62', 'v2.UJKXZNWJE64635AQU3KAG6MZ7R/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/63', 'v2.IO5R577IIXS4CNJ7PJNPRHNPXY/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/7', 'v2.PHAT6UKXEJVD7GNK7B3HFUKPOS/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/8', 'v2.HXEFYQSNMFYJCAZEMQHHTIV7EG/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/9', 'v2.ZY3B2C6F3CO2WY42MFFVVET26A/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/0', 'v2.65AWZE2W2ORKZHDFLGSENOEBWV/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/1', 'v2.KG6ZQVYUIS7H4J4T4WDLCDQCGH/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/10', 'v2.J2AZ2YLXJMFMVOFBZTNTE5L5XD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/11', 'v2.MHXDZBZZZW7WWA5FGWPVSS4YLH/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/12', 'v2.I66NRA46KOBKGLFCBELRZHIVMI/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/13', 'v2.LREAQMJL66NTJ3KZVLCXYQLX7H/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/14', 'v2.I7R5IGXEXZACZOMB3LEYACCTKI/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/invoice/15', 'v2.CSW2YY5P7LG4M5PXDF7RWTOCRE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/16', 'v2.NHW5HLSY2IJOWEYBZXOFDHO7CF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/17', 'v2.CLWJ5AYD43YHI4N2MZ7GFXH2SO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/18', 'v2.3PDHVOXYRRMCCVXIYYSHWMEUJE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/19', 'v2.PQO7UJ2VKTSAZN3N3WSF7EVDBX/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/2', 'v2.MQ46Q3OUCJUIXLV5MRBQQUIB2J/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/20', 'v2.CVC3QVOIJEYWPURSE357UN7YC7/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/21', 'v2.ORDN5VNTIPEPND2EDCSR6SBKD3/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/22', 'v2.ORF7UH5DKS6UWCKRG4W6UAHXL6/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/23', 'v2.PP4OC3XXMKSY5RAP5ETMSR2IZ7/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/24', 'v2.PJ657B3EANUMYQS2DOXK5YFNW5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/25', 'v2.OGYEJSGIZWFRED4GM5JMSHDQP3/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/26', 'v2.SUZ3OEW6PINAUOTYLK5NWRHB4G/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/27', 'v2.EKIQKCQDG6MOE35JUVB2QALI4U/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/28', 'v2.CX66PKVZ4CYJ6HR4RTN4B66ZEJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/29', 'v2.QDGYCJUVISXQM2WACHGGKGQESM/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/3', 'v2.GQ6JXVM6VKUTEA6LPSUJMUNE55/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/30', 'v2.SS6XFKZ6F4CCQ7Z4V5PMFLCN5O/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/31', 'v2.KQB6TV4OCPHH37N6DC55H6AC4E/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/32', 'v2.JU5ZRBG5G3BLDCIK7FKAGR3GW5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/33', 'v2.CV5L4QC2WW72XGAIL4RJTY6PQT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/34', 'v2.JIFLP66TUXGFUWWMUMDJR6GUTF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/35', 'v2.PR6LLG2OLWETJXKXKINZN6PRYV/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/36', 'v2.XFMYAZORVUWZNWD4HC5KSBIYV2/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/37', 'v2.MPUIZH4POK3ACUR4J65TJ7K33L/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/38', 'v2.5MTLDIEORRVX6CK6X3BDVS4QQE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/39', 'v2.X22HXVV247QNZLAMQJQKE7P5EA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/4', 'v2.RIQNJLUFB3VWOVVDB3TXZRLV6V/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/40', 'v2.QQLKFOHSTR6EPIWGUDEM3NH4JW/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/41', 'v2.BL2X6KA6VXDZ2OPK43FFTED6HO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/42', 'v2.F7U27XZ72SLBU5RZUEXDXHVYOR/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/43', 'v2.Q75VMG5VGCW7666VKNSHT4QZ7A/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/44', 'v2.FELNTZHPDMLWYKOVZMZQLDPJSQ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/45', 'v2.YVQK54USQI5FOUWYFVXZFMSQ3L/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/46', 'v2.D6NQ3H3ADFKRAFL4HNN4QSEHAA/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/47', 'v2.Y5GKI3D74HJ57JPHWAME2XD6KG/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/48', 'v2.TFBT5PQ3ZOM4NGLY3ZDVFNUZU7/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/49', 'v2.HG2SQGZFPWVGCX7AO5D7T6SRFJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/5', 'v2.VIGUU3NYFP2DZDD2E7ICPICYML/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/50', 'v2.P6VSKOY4DBHG4DGHHFW25VFZK7/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/51', 'v2.QGDIO7IY4OBJBB3NN24YVKC4SJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/52', 'v2.GLVBUPWOHNQLTZSPECE6SYXLCZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/53', 'v2.WFHX7P3XWZ5ODVHA34GQE7RIN4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/54', 'v2.OTZ3VPLU4FBBYOBKJDV5CGFYQS/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/55', 'v2.T7UNKEFMGXSRE3MBQM7PIXNILV/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/56', 'v2.QXTPPXMBIONEPUY7JOLNJYQKFJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/57', 'v2.V6ZRW6AUMOUB2X4MUZ5PZMO6EX/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/58', 'v2.2LYUAVAUSY7O2QSYICG2VJBAO7/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/59', 'v2.RQO2HUU2AYBWNPSKIE66LJ66XE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/6', 'v2.5OLUNXRGH7WTWWRVDTNHIRIQRP/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/60', 'v2.64AGLMLXQQK3THQBULTWU3TFQD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/61', 'v2.2G7X5LXXXKIW272CDWKSPYNFD3/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/62', 'v2.PRCOMNPFKZDQP2KLSEY4DER44U/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/63', 'v2.L6IFU2HD4Q5T532SUG4AX6SZXL/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/7', 'v2.WIKM4TAMY2S4IZXJEVMQSZXUB5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/8', 'v2.KEZLX3AFYJBSEDB5EDP62OBUX2/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/9', 'v2.43MJS7JOXXOPL6BNP2F44XXYNB/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/0', 'v2.H4KXZNMHL7LGC6PUVBFPHXUPEB/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/1', 'v2.PAB4BZWYOY3M6MN2DLODCJUU2F/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/10', 'v2.RSZ7ED2TEXW2NG6NVZRRQUVSAC/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/11', 'v2.EFOK2QKSIGRE4OEERBZIXIL2NU/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/12', 'v2.PSEXGR3PGLB5MGC7X67YFXRULX/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/13', 'v2.FMJLKXPQIZ5WL5EPMDOKNTPSF2/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/14', 'v2.QZHPOGCVCQJDYFL2VLKG55AE6D/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/15', 'v2.A2QGR6MS43STY7NOAOZKWH5PIO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/16', 'v2.KWHGRH6JA6OVRUSKDLMZQIZV7I/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/17', 'v2.W4TRMIU7WC755O4OAMTMQCFY3U/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/18', 'v2.7COZJJ2X5QJLROGATFGZJIJWKE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/19', 'v2.WDEBWFRS26WQO47QENWXZKLN4I/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/2', 'v2.GAFETLINSB7DH3VUZ22ILZIS3Y/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/20', 'v2.IFXYFMSQWA2AW3IB262VX6USPM/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/21', 'v2.4X7RFYJQSWO65H4BHXKPJUL223/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/22', 'v2.M3GMVYNCS3LJPVTBK6PAR4QATB/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/23', 'v2.M4CLYDTEMCKRBG4GUHQ7US4KNL/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/24', 'v2.T43OT3XKYFN36RFUSS7N7CR2KN/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/25', 'v2.JCJYH5SCL36SF35SODOVEOA6EW/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/26', 'v2.PT3G2TSLS67ZQDU2VR4YRGM2VG/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/27', 'v2.3JK33I3HHQJBV7FFX5GEACU5AB/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/28', 'v2.JC4MZXZPGUAHU4LX23GSUTUGMD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/29', 'v2.K4OBGHPJ3PANY376STLJ6IDNNE/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/3', 'v2.CP3ONHJ65VSES4T36CN5UBBMGD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/30', 'v2.MV6WKTRJWNMZRPNSNSLISSO6GF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/31', 'v2.ZU5MZEXS3GARKGUCF5AKSOMBR7/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/32', 'v2.PPH2JCK3RKOESKUJJSUGXYABDD/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/33', 'v2.2WKSXI74JJEKOP4P4BEKRBO5DY/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/34', 'v2.W676RMHEL64DCYJM3AFK5OSOWB/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/35', 'v2.LBN3JZGGSGABLHWLTZX3SQIY26/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/36', 'v2.RMQ2CGOKEEAHEKL2VMCBEFGCCK/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/37', 'v2.K4PNL4J7THQ5XUEQKEJMD2WH4E/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/38', 'v2.K6MGCVOI5BJEKUKZ4QT3F6AH6K/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/39', 'v2.OAX7HFS3MHM42INNWH4GEEU2UT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/4', 'v2.4FU3S6HCRIXTHPE4CSXKOAKYTT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/40', 'v2.57TYGKFHSFZDIYFZ2P734572P4/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/41', 'v2.HDOVHB2FQ6APBRT4WY4OFUV27Q/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/42', 'v2.CFBMA23ACP7NOHTT5P3SJHLDNJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/43', 'v2.HJYQ7P7D7CPXXLHNSI5K7SQGAK/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/44', 'v2.BAMVDDEZ73SOD2DQPHOAHX24JZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/45', 'v2.I5QRYJP4BESTRNXNOXQA2QA33W/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/46', 'v2.EJHRQ7HHZ7OZEHJZUCEL75DRU6/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/47', 'v2.32F7K6F7JK2HNSBL4VDSKZ7DMZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/letter/48', 'v2.O5OG36IZXRKU5OIS6A36R3VQT7/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/49', 'v2.BVQO65AQHXKQF2VLML5ZE3OTXO/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/5', 'v2.F4ZVKODJCQH73VDXCMKHAXG4JW/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/50', 'v2.2LWM2B4PC3SRLSBQUTFG54LW6M/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/51', 'v2.5N56DM6BDFOYVFVOS2UIIJ4LGR/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/52', 'v2.KJB522EBSDY5KXGKGKZ52GE5TY/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/53', 'v2.OSOMV2MWVL2TI3MA63WW2J46AZ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/54', 'v2.E6UZBCGZCOAA74XLJFFUHIEENV/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/55', 'v2.H4OKVSSGS7BJ7WBVFZEYII6VGN/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/56', 'v2.EU56DLWJIWKWXODZWVU4472QJJ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/57', 'v2.KYXQMS5I5G6Y362MVB6UFA3DYM/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/58', 'v2.AX5VDW62LEYEFUCTAG5JPBO7RF/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/59', 'v2.OYKZKCO6QDSWXDVPE4VRF3YI7U/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/6', 'v2.BEGGNKY3X7ICY33II4SQTOUBZQ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/60', 'v2.5YFVIQRR343RIJAMXQYZEIW3MQ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/61', 'v2.BA3QVAUA63KZKVUOWTMNNNE265/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/62', 'v2.B5FFHWWYFSEYIHKVXWOANPY2I5/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/63', 'v2.ODC7QLPLBCESZ5HOLEZE7ZAMLT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/7', 'v2.D5JV5AXLRYZP2ERSII4GTRNADK/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/8', 'v2.VHCNR6O2OCA4VKFPA7MSGSORIQ/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/9', 'v2.FSYTVD4OUSETH5W6U7QRRJ4PHT/v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('coordination', 3),
	('store 21a32743669713e8b74ea00dd4d0b57a', 0);


INSERT INTO fixture_schema.quorate_permits VALUES
	('quorate/limit-settings', 'partner running', '', '', '{"running":2}', 9223372036854775807),
	('quorate/limit-settings', 'partner running', 'acme', '', '{"running":3}', 9223372036854775807),
	('quorate/limit-uses', 'partner', 'fetch', '', '{"running":1,"grouped":true}', 1799403734491412);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.WGPVIHD5RWYZYV4IA5SK5OTOHC+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 4, 15000000, 1798798964334650, 0),
	('~fleet/draft', 'r', 'v2.IDNSCW2LO5QDGCKP3TEBHSE46F+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 4, 15000000, 1798798964334650, 0),
	('~fleet/fetch', 'r', 'v2.L4Y2IYYBZEFMTVCEV2IOCUU47C+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 4, 15000000, 1798798964334650, 0),
	('~fleet/import', 'r', 'v2.VPR3I2CJWBDXOVSEV7WSMUK2BQ+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 4, 15000000, 1798798964334650, 0),
	('~fleet/invoice', 'r', 'v2.HY6ZHM2MMQL5J4R52BQYMXGOX2+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 4, 15000000, 1798798964334650, 0),
	('~fleet/letter', 'r', 'v2.CZ6FI6LJHD6RN3S4NNWJ7H36CJ+a-7-8-1egor9iv1v73f~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 4, 15000000, 1798798964334650, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/invoice', '', '', 1, 0, 0, 0, 0),
	('~fleet/draft', '', '', 1, 0, 0, 0, 0),
	('~fleet/fetch', '', '', 1, 0, 0, 0, 0),
	('~fleet/import', '', '', 1, 0, 0, 0, 0),
	('~fleet/letter', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2d0c58048c53acdbd417a53eec4e982fa', '15125'),
	('01a2d0c58048c53acdbde074ec832ecd0e32', '15126'),
	('01a2d0c58048c53acdbdecb3f37079a938b8', '15127'),
	('01a2d0c58048c53acdbd00a9e96f38ccd65b', '15128'),
	('01a2d0c58048c53acdbdbb0daf4105933348', '15129'),
	('01a2d0c58048c53acdbd8dc31e1f9f7d36ad', '15130'),
	('01a2d0c58048c53acdbdc7190ee46a34ad41', '15131'),
	('01a2d0c58048c53acdbd44fb5f540d47f265', '15132'),
	('01a2d0c58048c53acdbd265ff44ed3cf1299', '15133'),
	('01a2d0c58048c53acdbd221d76af4120b90c', '15134'),
	('~00016655/c019856ecff55932428dcdaee4026118', '15528'),
	('~00016656/c019856ecff55932428dcdaee4026118', '15528'),
	('~00016656/@5c4720af930ce6dc2edd6f0e/c019856ecff55932428dcdaee4026118', '15528');


INSERT INTO fixture_schema.quorate_streams VALUES
	('draft/1', 0, 1, 10, '41c5b8ad49e23724', NULL, '{"key":"c414b62cafe59fcfd292bb8df7773b0c/first","attempt":"287fdaae8aadd384","at":"2027-01-01T10:22:14.779415378Z","data":1}'),
	('draft/1', 1, 2, 10, '8286679d3f448578', NULL, '{"key":"c414b62cafe59fcfd292bb8df7773b0c/first","attempt":"2e2d60f7d01cc267","at":"2027-01-01T10:22:14.83324699Z","data":null,"void":true}'),
	('draft/1', 2, 3, 10, 'f87688ba619a3c4f', NULL, '{"key":"c414b62cafe59fcfd292bb8df7773b0c/fallback","attempt":"87c92064f10da547","at":"2027-01-01T10:22:14.845987263Z","data":2}');


INSERT INTO fixture_schema.trace VALUES
	('quorate/fleet', 0, '{"at":"2027-01-01T10:22:14.274784106Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, running=2","changed":1}', '276fe356c3b641ecd1960a7cb5e47fbb'),
	('quorate/fleet', 1, '{"at":"2027-01-01T10:22:14.377199744Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, group \"acme\", running=3","changed":1}', '7811b9e467e3dba99be1eba269cab542');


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
