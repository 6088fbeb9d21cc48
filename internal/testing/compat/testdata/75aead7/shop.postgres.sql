-- Written at 2027-01-01T10:23:01Z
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
	('quorate/fleet', 'quorate/fleet', 2, '01a2d0c61f7fb85b2b0734ff6ff63746', '01a2d0c61f780ea97eb05208020ae204', 1798798974840719, 1798798974840719, 'PENDING', 2, '', '16201', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('parcel/11', 'parcel', 1, '01a2d0c6212e1c6a0198d4cf854fe21a', '', 1798798975278923, 1798798975278923, 'DONE+', 1, '["done","","erased"]', '16218', '{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"e1c67a7de3d9e604d313c9b2e69ba64f","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798975217,"began":1798798975278,"took":40,"by":"vm:25202","input":{"$value":11},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798975.278633,"finished_at":1798798975.2788138}'),
	('busy', 'order', 1, '01a2d0c624e53208bca0f858ccb96143', '', 1798798976229713, 1798798976229713, 'RUNNING', 1, '["","/pack;is=running;since=1798798976;v=1",""]', '16255', '{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798798976;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c624d0b8aec8a6151908a5b5d4","entries":2,"build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798976229567,"ended":1798798976229568,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798798976229641}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798976.2294786}'),
	('answered', 'order', 2, '01a2d0c6250fdd30dcd2e797d1fc0242', '01a2d0c624cf79b1a38d95c447021506', 1798798976207992, 1798798976207992, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798798976;v=2",""]', '16260', '{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798976;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c624ce43c73c944cc051a419fb","entries":3,"wake":4952398976268540,"mail":"none","build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798976207772,"ended":1798798976207773,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798798976207845,"ended":1798798976268501,"due":4952398976207847,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265bc416828401dcbd52","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798798976268538,"due":4952398976268540}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798976.2077026}'),
	('parcel/2', 'parcel', 1, '01a2d0c6212fcb8a88e4a2446dbf60ad', '', 1798798975279551, 1798798975279551, 'DONE+', 1, '["done","","erased"]', '16219', '{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"dcb80db675e393c062d2b4902d900897","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798975217,"began":1798798975279,"took":14,"by":"vm:25202","input":{"$value":2},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798975.279433,"finished_at":1798798975.279504}'),
	('parcel/3', 'parcel', 1, '01a2d0c6212f564667962264e28b6646', '', 1798798975279682, 1798798975279682, 'DONE+', 1, '["done","","erased"]', '16219', '{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"24b4ed11fb45f1ad3475570ff110e8a4","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798975217,"began":1798798975279,"took":10,"by":"vm:25202","input":{"$value":3},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798975.279572,"finished_at":1798798975.2796311}'),
	('parcel/4', 'parcel', 1, '01a2d0c62130c3a6a5b6f848ce5e39c1', '', 1798798975280333, 1798798975280333, 'DONE+', 1, '["done","","erased"]', '16219', '{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"c66e9a13debf65a5c71ca8b79d64c2d3","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798975217,"began":1798798975280,"took":37,"by":"vm:25202","input":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798975.2801092,"finished_at":1798798975.2802472}'),
	('parcel/5', 'parcel', 1, '01a2d0c621309fb4970cc0ffdcfb4a4e', '', 1798798975280359, 1798798975280359, 'DONE+', 1, '["done","","erased"]', '16219', '{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"effaadb18d0e2555bfa881871b1d01d9","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798975217,"began":1798798975280,"took":13,"by":"vm:25202","input":{"$value":5},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798975.2802305,"finished_at":1798798975.2803059}'),
	('parcel/6', 'parcel', 1, '01a2d0c62130f849b07440e9155acf28', '', 1798798975280536, 1798798975280536, 'DONE+', 1, '["done","","erased"]', '16219', '{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"345f183992d53aa867d37eada6fec5ec","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798975217,"began":1798798975280,"took":31,"by":"vm:25202","input":{"$value":6},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798975.2803617,"finished_at":1798798975.280479}'),
	('parcel/7', 'parcel', 1, '01a2d0c62130d78de4f3074133cf5769', '', 1798798975280038, 1798798975280038, 'DONE+', 1, '["done","","erased"]', '16219', '{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"8b7f5cb5783a0546e22d95deba0f5e02","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798975217,"began":1798798975279,"took":54,"by":"vm:25202","input":{"$value":7},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798975.2796822,"finished_at":1798798975.2799034}'),
	('parcel/8', 'parcel', 1, '01a2d0c6212f26bae7fea6e65f884077', '', 1798798975279798, 1798798975279798, 'DONE+', 1, '["done","","erased"]', '16219', '{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"892f6c023ee3694f375a86826a607e07","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798975217,"began":1798798975279,"took":9,"by":"vm:25202","input":{"$value":8},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798975.2796986,"finished_at":1798798975.2797534}'),
	('parcel/9', 'parcel', 1, '01a2d0c6212f806fb65550f0199e02ac', '', 1798798975279912, 1798798975279912, 'DONE+', 1, '["done","","erased"]', '16219', '{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"dca3b9d7c6169c8041ffcfc8f69e8789","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798975217,"began":1798798975279,"took":8,"by":"vm:25202","input":{"$value":9},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798975.2798138,"finished_at":1798798975.2798705}'),
	('counter/1', 'counter', 3, '01a2d0c624bcd6cc15d00ec7a6c19aa6', '01a2d0c624b679990a3da79f57e3ead3', 1798798976180714, 1798798976180714, 'RUNNING', 3, '', '16247', '{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798976.1806145}'),
	('report/done', 'report', 1, '01a2d0c6249238d1cf9089cf28ba6d1a', '', 1798798976146442, 1798798976146442, 'DONE', 1, '["done","",""]', '16239', '{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798976120,"began":1798798976129,"took":16693,"by":"vm:25202","input":{"$value":2},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798976.1296442,"finished_at":1798798976.1463482}'),
	('calling', 'order', 1, '01a2d0c624c56c3a5c763f4f01313e71', '', 1798798976197433, 1798798976197433, 'RUNNING', 1, '["","/charge;is=awaiting;since=1798798976;v=1",""]', '16249', '{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798798976;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c624c3edecc143896d0f86c528","entries":2,"wake":1798799036197254,"build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798976197133,"ended":1798798976197134,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798798976197254,"child":"charge/1","definition":"charge","event":"55bb502e5b0722dbecebba45d822856d","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798976.1970692}'),
	('asking', 'order', 1, '01a2d0c624cee3fde6c8894ebbb79d46', '', 1798798976206674, 1798798976206674, 'RUNNING', 1, '["","/amend;is=receiving;since=1798798976;v=1",""]', '16252', '{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798798976;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c624c472c7ca09efbf8ea5997b","entries":2,"wake":4952398976206545,"build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798976206435,"ended":1798798976206436,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798798976206542,"due":4952398976206545}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798976.2063704}'),
	('shared', 'order', 1, '01a2d0c624f156a065b697a1b8c61d9d', '', 1798798976241955, 1798798976241955, 'RUNNING', 1, '["","/go%20on;is=receiving;since=1798798976;v=1",""]', '16257', '{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798976;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c624e417433faa229eebfddfeb","entries":5,"wake":4952398976237194,"mail":"none","build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798976236882,"ended":1798798976236902,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798798976236989,"ended":1798798976237064,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798798976237098,"ended":1798798976237123,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798798976237148,"ended":1798798976237166,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798798976237193,"due":4952398976237194}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798976.2368016}'),
	('continued', 'order', 2, '01a2d0c624f7c2840b68eb615d6d09d6', '01a2d0c624e46d7b88aff5abc9d607e9', 1798798976228957, 1798798976228957, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798798976;v=2",""]', '16258', '{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798976;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"31207e4f4b383703698572bbd7e72a2d","entries":2,"wake":4952398976242944,"mail":"none","build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798976228784,"ended":1798798976228785,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798798976242941,"due":4952398976242944}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798976.228653}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/ping', 'keep 0 through 0 history 0 unrecorded true', 4952398975059561, 4952398975059561, 0, 0, 1798798975059561),
	('~retention', 'job/charge', 'keep 0 through 0 history 0 unrecorded false', 4952398975130509, 4952398975130509, 0, 0, 1798798975130509),
	('~retention', 'job/report', 'keep 0 through 0 history 0 unrecorded false', 4952398975138530, 4952398975138530, 0, 0, 1798798975138530),
	('~retention', 'job/parcel', 'keep 0 through 0 history 0 unrecorded false', 4952398975178589, 4952398975178589, 0, 0, 1798798975178589);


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
	(41, 'order', 'shared', 494660523796, 4952398976238, 'workflow', '{"id":"179c65b2bd8d6d3914adc071dab0795e","kind":"timer:workflow","created_time":"2027-01-01T10:22:56.241800206Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(42, 'order', 'continued', 494660523808, 4952398976243, 'workflow', '{"id":"fb1451986f4d0249a3235e6c58f19e5d","kind":"timer:workflow","created_time":"2027-01-01T10:22:56.247427036Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(44, 'order', 'answered', 494660523806, 4952398976269, 'workflow', '{"id":"f423c95ea69b9e2129b890983c0eee4c","kind":"timer:workflow","created_time":"2027-01-01T10:22:56.271114406Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(45, 'order', 'busy', 494660523776, 0, NULL, '{"id":"0e3e063d3478937f00fba450353e3f8a2122bca140cb156f","kind":"amend","created_time":"2027-01-01T10:22:56.281387533Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(35, 'order', 'busy', 494660523776, 0, NULL, '{"id":"01a2d0c624d0b8aec8a6151908a5b5d4","kind":"start","created_time":"2027-01-01T10:22:56.208119403Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2027-01-01T10:22:56Z in process 25202 on vm,until=2027-01-01T10:24:57Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(46, 'reindex', 'index', 315329055787, 1798798981282, NULL, '{"id":"01a2d0c638a2d7db4d4221f92f7f0b51","kind":"start","created_time":"2027-01-01T10:23:01.282325831Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(47, 'reindex', 'index', 315329055787, 1798798981285, NULL, '{"id":"01a2d0c638a508f803546c0b635e37e3","kind":"start","created_time":"2027-01-01T10:23:01.285533491Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(48, 'reindex', 'index', 315329055787, 1798798981286, NULL, '{"id":"01a2d0c638a6584735e80a654c868136","kind":"start","created_time":"2027-01-01T10:23:01.286727811Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(37, 'order', 'asking', 494660523790, 4952398976207, 'workflow', '{"id":"5e55e855d09aaca1966974c91694d89d","kind":"timer:workflow","created_time":"2027-01-01T10:22:56.206591569Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(28, 'ping', 'ping/1', 96065325337, 0, NULL, '{"id":"01a2d0c624a72d68d528119d27ed319f","kind":"start","created_time":"2027-01-01T10:22:56.167484631Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2027-01-01T10:22:56Z in process 25202 on vm,until=2027-01-01T10:24:57Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(27, 'report', 'report/open', 110514989836, 0, NULL, '{"id":"01a2d0c624a59e3f154e2a2031398cde","kind":"start","created_time":"2027-01-01T10:22:56.165186758Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2027-01-01T10:22:56Z in process 25202 on vm,until=2027-01-01T10:24:57Z', 0, 0, 0, 27, 0, '', 0, '', 0),
	(33, 'charge', 'charge/1', 828025041169, 0, NULL, '{"id":"55bb502e5b0722dbecebba45d822856d","kind":"start","created_time":"2027-01-01T10:22:56.197306896Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}', 0, 0, 0, 'running since 2027-01-01T10:22:56Z in process 25202 on vm,until=2027-01-01T10:24:57Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(34, 'order', 'calling', 494660523831, 1798799036198, 'workflow', '{"id":"046c2c92110d8f9f9636219d07e6ab14","kind":"timer:workflow","created_time":"2027-01-01T10:22:56.197335406Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('parcel/11', '.parent', 'erased'),
	('parcel/2', '.parent', 'erased'),
	('parcel/3', '.parent', 'erased'),
	('parcel/8', '.parent', 'erased'),
	('parcel/9', '.parent', 'erased'),
	('parcel/7', '.parent', 'erased'),
	('parcel/4', '.parent', 'erased'),
	('parcel/5', '.parent', 'erased'),
	('parcel/6', '.parent', 'erased');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 2, 0, 0),
	('~fleet/order/41', 'v2.XDB5H3YFJ4RLEM6XCDPW3W5BBT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/42', 'v2.TFQZS6GNLDGWQRUV6643BCZ2L3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/43', 'v2.FEW5YHLNVYKDNM6WYOHN2ERFM7/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/44', 'v2.ENBK2EOLMMTANYHTDONSAKXDTT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/45', 'v2.QEGUTLHBMLTQRIR27KJRKANBC3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/46', 'v2.4NFJVQNQ7WFAR2337G5XCDQODJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/47', 'v2.PF42DRLDITPK2VTPCK3CDHHOP3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/48', 'v2.VW5MOLG3UDVQQ6TQAHRBADYMES/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/49', 'v2.M4UFY3HTJHMGTRUZ4Z7UNYDGQZ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/5', 'v2.TL6CTDFMSV7OWM37AGORUW73RU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/0', 'v2.ZLCSL34JSGPCJ52ZFALDJAIVAW/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/1', 'v2.FJABIE6BDM4242ZVLM7ZAFYBPQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/10', 'v2.D4GDVGZCB72DV4KW5ZEKF72JJV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/11', 'v2.JF4XCHWLR3FA2GSZNZITV4N66R/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/12', 'v2.3RHISN554YEQXOU6HNOSECLTNN/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/13', 'v2.EPCNTS6VSMWN7GQ2VBRZH2J73S/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/14', 'v2.YHTGPYNT7STVAZPNOLB6XE6PVN/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/15', 'v2.CYB2TJQOCJ2H4OW6O4IXQPDDFC/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/16', 'v2.47WQSQY6ZZZO2WMDZKERFFC44P/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/17', 'v2.4ILCGUWROJY3ARQLFLBPBBDG4Y/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/18', 'v2.KWF3JVR4I3CYII5VJKF3HF6UI6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/19', 'v2.7YX6LR7PN3HWOJQPIVOOL63DXN/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/2', 'v2.ZBRIZGV5S7RM7HVMGNVZVF46XN/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/20', 'v2.HHCIJ4FWMC7JNMANMPSBDH2MA5/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/21', 'v2.HFW2Y2EM4N2T3D2GEMYMBMLPZB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/22', 'v2.TQQAJ7EC4APSTPVNQW4LPZXBXQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/23', 'v2.BNIUCU44BP5ZYB5SAYGHDRGQ5P/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/24', 'v2.ARAJV6IATUPYR7HVAQOZ2FNNLW/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/25', 'v2.BRYWPDICHCTIKMVLDUDONRAP4Y/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/26', 'v2.ZNH2AJ6RR3YHFE3LJMY3ZMHMXV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/27', 'v2.6F2FGDRLRA7QOWEHQOQYRHNHRX/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/28', 'v2.IGZLYLJUGQVFYNT7QSWRGENP6E/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/29', 'v2.ZKOXGC6JXP4YSSU6WLSWRQPNUY/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/3', 'v2.WNENII63PVJOBFBSH36IWDNLHU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/30', 'v2.Z5LY6AOEZB2IBO4A6U6KNJK7RT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/31', 'v2.TGDKFJQTG3FXMAZUDBPYAJZWPO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/32', 'v2.YFN6AD35HQQZPY2RMGHOAOWJCJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/33', 'v2.HOLXF5A4FO644NHN7R5KOD7PXU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/34', 'v2.H7MENIWEIB4BQOKR3CHRW3LIRJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/35', 'v2.5H7BNKMLMM2V323PY4LS6HGRBL/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/36', 'v2.4REC7K4DVYMU5HIZMGP5546X7R/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/37', 'v2.TJI5LE5YEQ2KNWVWJSBLOOEQZZ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/38', 'v2.KF6DAVD22IAQFQGHLJZYEHRU6Y/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/39', 'v2.FATOP5PETFPOZZJGORWEKLYDWU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/4', 'v2.7LCYHP473TCLPKQAKSWUUNDLYO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/40', 'v2.R5BM36AQPYLEXMJ5YOPHJE4U3D/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/41', 'v2.B3MMPVILTGVQJW2YAA7TMVF6JY/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/42', 'v2.EMYWR3CSCGGGZU4WUVGMFOVLLC/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/43', 'v2.JSBFF7O7CQODDDTMFGYRRT7PV2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/44', 'v2.KLHTBLOFCHT7G26CBUHKRTINVB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/45', 'v2.TSLKUR3G22B23VBV4ADLNEY7TL/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/46', 'v2.HALGP3HKNS37ENNJBRSNBLS3NR/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/47', 'v2.4VY74DYXKFGMNH4BJFJ7XFNQGW/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/48', 'v2.WTUXX5EGY2WHDC75M3ZZ54A33K/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/49', 'v2.3PPRSQMD34LM2VMWIP22LW2RT3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/5', 'v2.BSGGHI2H4AWBYBU7GUTP5VU2ZE/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/50', 'v2.EKYMNCEEL7NCT2YISMXZ7TQDOF/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/51', 'v2.R55QVUGLGWUNPWOJOBRSHHA2G2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/52', 'v2.RNMK76TWWGU23N4AJU6H3PLWXF/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/53', 'v2.ZEU2EWBDQPTCT53BUK6NHH3XAG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/54', 'v2.ZLBSKVROL2O3EJBFCKXO4LSV63/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/55', 'v2.HDIMZVG2P66MFRNEPE733TV2RG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/56', 'v2.4WUMISP4Z64LAYUJRF3U2VDA6R/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/57', 'v2.MB4UNIWJYMWCMJFU73XQDWS6KU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/58', 'v2.QBCDH3PMOCBO3ID4DUS2FJ2D3Y/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/59', 'v2.W447KMVCKOWFLOKJUOYFENA4CU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/6', 'v2.SMPXK5AWHU3TRJTN7TKWJBZLM6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/60', 'v2.UVE6S6G6BH22NPKHZQLVBDTRSJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/61', 'v2.OQ5W5ZZ2M67WN6GBMDBH72TUQW/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/62', 'v2.WDRZPGJ5BOZGZOIG3P6VH2SJLJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/63', 'v2.DBOE5A5IHSN745HCZ3ULCP5ERI/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/7', 'v2.7BDD34R6TLKGT75BRPRSBB6N3M/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/8', 'v2.6NK2ZXMSLQG2C37UNFT7WSYRG6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/9', 'v2.A2UQPGTMPE57E6I6U3WXOSEUMQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/0', 'v2.4ZPUPV55Z6WJ2IBU6R6B35D7P6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/1', 'v2.EANF5NMTXGOMTQLYMTCS3ABYJ6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/10', 'v2.NYFDU4EFH4TBHRCEXGMFJSJDVD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/11', 'v2.GPFDNDUPKU3B5Q4TXUQTOYVCPM/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/12', 'v2.GMLKZLRXBKNYFNTS2AF6FDNKDS/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/13', 'v2.XKBZQHTDDPAGKPLDIMFVQXXHRS/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/14', 'v2.F3OPMNONTC25TWV4ZEVSV7XBMD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/15', 'v2.BLWLOX5UJQARCD3245NGSM3HDD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/16', 'v2.OFQUWW43K763JJNDIIS36ZQTD4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/17', 'v2.BXQ76X3YJC77HLYDI4K3KAX6IA/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/18', 'v2.Z4J77L6LCXGKOC3W2KG26HYSYE/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/19', 'v2.HCYA446RJLEFTTIMZKZVTSABMM/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/2', 'v2.FCMPE2VIZQXKNBH4NSI6O74427/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/20', 'v2.E735DL5T7NE4XTPUFFCEWIGYJP/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/21', 'v2.3THM3GYOR64NEBM2V4W53KQEKN/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/22', 'v2.VFDXYLR4GWH45EZD2JNE4OIN5P/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/23', 'v2.66URX4UDPGMJPLE22M357EJPQR/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/24', 'v2.3QID6AB3WAC2YVISHSG2I2TIAA/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/25', 'v2.PYDXYL3GMS4JLLDGUBTXTWDUKX/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/26', 'v2.HB3FLHCYG7CIOT4LVCA4JILIEL/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/27', 'v2.MTFAX4QDTMK4TJDSK3XIFXIQUW/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/28', 'v2.KOEZ7FLV5FK7ER5VSIVAZMVN4J/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/29', 'v2.ALZ7F552DLWNNRUYXBLTMPRE3R/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/3', 'v2.SL5HXZVQ3JWIVKBBXZAKJJSCLW/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/30', 'v2.NWWAKRE3COFEPAKDKNWKLHUFUI/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/counter/31', 'v2.C6MKRBQNCZ73AIFNBPCO6P7KDT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/32', 'v2.SC3X7HGQNDBK6XYRBRQWJLTJPB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/33', 'v2.KXDFUVPAHW576VRXNI2J3PF3WF/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/34', 'v2.L47ML36VOLM7REDLB56ZHA22OT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/35', 'v2.5JWFIGL2Q53IIIBBS3Z36CYAX6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/36', 'v2.T374B46L73JKV2EOKNINEJE5NV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/37', 'v2.ERY3PO5I3XCH36WDUF6LKLU67C/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/38', 'v2.WZRDQRQOU32N5HPKMX3KLGCCX6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/39', 'v2.DN5BOIBLJ6JY5I3I5SL6U7QE2E/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/4', 'v2.YBXMR5RGNGNTJWHCUC6S6REY5C/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/40', 'v2.X5VKX2N6AR3EOUZUSWIGKC4K35/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/41', 'v2.ODAFWUJG7NF4CLCSDPYH3F2FMQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/42', 'v2.I32DZN36CIFGROXEWLQ4G54JVK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/43', 'v2.MLJ2AFJRXU4EUIZ2SRVL5FJNEG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/44', 'v2.JTS42R46OMVDCOYP75OY3RXHM4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/45', 'v2.WMWK3NAAZFFVY4WK2F27MUMV5O/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/46', 'v2.74YDSWAVKNWYJ7QCACXOM3AVLH/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/47', 'v2.PBHPINVYVQ5HRZI5ITKOFV46S3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/48', 'v2.LJBYP53FE66JW3QZIJ7PU24SEQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/49', 'v2.6BWH6AW47X4MAGLE5NGIH7RFMQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/5', 'v2.N3T6GY7GS77MBT2RLBLJ6HZPM6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/50', 'v2.IBKGRFKJPGZ6UDTOOHLL6M2PPP/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/51', 'v2.A7TO6UYL4MAZ3VXQKAYAIT2P6T/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/52', 'v2.PRC5DRDPDPHV6324MUROTAY54V/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/53', 'v2.CECEKGJ5X4LHEB6CBP3BSBR4PA/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/54', 'v2.UFMQGBTDRGQQTKEKXPBFWCQ5MK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/55', 'v2.L5GKSKQUDC25JGVFF5U4ZQPOO4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/56', 'v2.WATXCPQAFPVSSLC47FJV5SIBNA/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/57', 'v2.ZZLPH75Q5PVXPQDFUWGRGFAZCU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/58', 'v2.YYKDEBKI3WCT5HOLQFMT6THMMD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/59', 'v2.TXLYZXCAYJAUZV3WZ6RMZWSAZ4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/6', 'v2.5Q54BQ7MKSD7OP5AMCTO7X7EVG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/60', 'v2.UYRBJNPN7SQLAR2VAOM3VTU4CR/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/61', 'v2.GQTYWVIK3WJ4UV4GGG6DMXXN7C/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/62', 'v2.TPRKTFKA3WCOCTDZVACWIJUQ7G/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/63', 'v2.P57HURBKEIDZH3CEUWL5NSSCHZ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/7', 'v2.GTF4ASW3L4KXMJLFHN4ORICKPW/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/8', 'v2.CWOAXG4E7QJVYRPG2HQANLBAJS/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/9', 'v2.QZPPKOHXWMTJX3ACFNEJZRV2LZ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/0', 'v2.I23MZ5M54UOGLGPTKFWBZWHA7X/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/1', 'v2.LKJCLNPBAFJBALU4AK4AKCMZ5O/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/10', 'v2.JZF6LDHOMIL3HVI2RZM5WZMELG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/11', 'v2.OGTQLGCPUPKVHUJ3BENATHRZ5J/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/12', 'v2.4M5N65DMJ3R7DQ5XF74JBMNXPS/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/13', 'v2.KMKNAFUHHZDPFJ54SDYYSWNBSD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/14', 'v2.4O3RHPDXDJCDLGCJG77MWG4BO6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/15', 'v2.MNZAQRFQHRJG6R3BQ6NLSHUWHE/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/16', 'v2.MEFADJWZWGX74ZORY2NA524BKT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/17', 'v2.BSL63YWRWVDZ7GFUJYXFBOXUFV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/18', 'v2.LGCLWQ3U5WB66GUUZE3SQI6M7A/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/19', 'v2.CD27MFTZJQVLF7RNWOLI4HTUIJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/2', 'v2.MYQVOF5ATOGOWM2WUZS2RB5YEU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/20', 'v2.VPQAVOL4Y6PI4XVUJ65XDXQNXY/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/21', 'v2.SCEPDRSUDGL53GLW3UDYMKIEMM/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/22', 'v2.MWOWSSASNAANFCNFEORYRU4MLI/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/23', 'v2.URWGGQXV2EXHXXYEOVL3O7GNPU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/24', 'v2.4LP2HK3ONQ4N2R4US4WJWWLFD5/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/25', 'v2.LAC6U77RLBOCDAIONE2XDNNS7C/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/26', 'v2.OYRUKHQTS3MXIXZGOMUOHZHUUE/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/27', 'v2.RYNJFV2JBDC5AC3K2TVLKOE5RV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/28', 'v2.UNOK3LGNHE2FFH55OXNMR2UHCA/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/29', 'v2.BDTJROXEXE7D5KYLHEGXRP2BH5/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/3', 'v2.ZNCHD5A4YDNB7UINGXD65P2ILO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/30', 'v2.I64ZZGEMQWSM5WDEWIQIP6WXJY/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/31', 'v2.TR7A7QIJAJ4FVHOOSNCEU5WT4E/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/32', 'v2.XHSO5IKQRXNRTQS3JWG3D6ARMB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/33', 'v2.Q5C7NG6V7WVUKL47W6BEWXBVF6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/34', 'v2.UPLNB3D4CGF6EOHELKBRMJINRJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/35', 'v2.7IZBYPNEIE3W46JTCYR6B5VVY2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/36', 'v2.3ADLZXDY3VGIBCTFKBWZUKTYC6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/37', 'v2.OIWAWPC7OKXVHN3Y7GXXTGQOGK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/38', 'v2.UFKJJRBBDU7OLOPOGHCJ2KZH4A/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/39', 'v2.L27LW5ADHW2TGNELQZF2OCTTQO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/4', 'v2.VBWKNRIGJQ2IKRDBJLDUYEQXFT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/40', 'v2.BQSVYVWPLTZPVP2G5EONBYPQGO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/50', 'v2.IFGSJHF5ORRXHZRKH6O2FL5BVW/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/51', 'v2.4PUTTOOBFVIIHAXJFG4CUL66LK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/52', 'v2.6YG2O6R23XPYIJZKFA6MLYG7DI/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/53', 'v2.IQUB4DDSMWLXCISOVIT34RYOOH/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/54', 'v2.U2N4ID6CUCX7NG2IDB6Y7SQ6J3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/55', 'v2.PSTDOMAKNEZF6N7TSPR3VO52F2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/56', 'v2.V4SVWHTAMQULY7DJ2AZHY4ATE3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/57', 'v2.67JMJWSKKB2FWPDN3H7BZHQSKO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/58', 'v2.CHB7NEXFQFY464HC2WMHCQJH6E/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/59', 'v2.JMWRX7YN2WJDRC2IHMSIGK4BM5/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/6', 'v2.WSLPKLHC3ACQMBYZTK4GFG4ZJN/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/60', 'v2.HISYUBUVXR5XYWHATYP5ZFSTNA/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/61', 'v2.3QWWROMQ2UE27WMXTSY7KX3OWD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/62', 'v2.B3FBOXM3SYKOQJTZN6QFCODV3Q/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/63', 'v2.Y5NZ3KGSSJ7JFDSOBEOXMSZFEY/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/7', 'v2.JLP5474XKLUI55OJYDXJAAIPG6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/8', 'v2.QPWNHL6DXPUHF6FU4QDEGIP7W2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/9', 'v2.OMCJ4O4WKDW5F2GQYJY5K5N7K3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/0', 'v2.VB5LSITIPTEYVGFDEZDGYBOR3U/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/1', 'v2.L2TLOKDCADZEKFW6KVGS7EMOC6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/10', 'v2.SVVAOXY5VIEXG25HJ4BM4HJ6V5/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/11', 'v2.5OND6BQEP4R4AEUGRZNM5MTHGD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/12', 'v2.7WRXVJEZIS3M4CFIYGYKBSROAO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/13', 'v2.ER7L6ZDU3A6XJNPM2S6I75ETWU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/14', 'v2.AQDSZKPBPGFRAHG4BC2S7V4H2W/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/parcel/15', 'v2.MQJ7XPT3STVYQUKXDLEVVVMOBB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/16', 'v2.G3RAKFNWDWSBZ6GXWJTM44EDZ2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/17', 'v2.MIA3UO44TWXHZWVF62ECQBS647/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/18', 'v2.O2MGUBUSOXOPDPRBBZPV6SW7JU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/19', 'v2.VE6WCPSQO6D3YZZ3HV2GCJBYUD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/2', 'v2.K5XCAVRAZTJLE24ZKX2SQXKGVS/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/20', 'v2.MDDNKHAIHQ3P5Z5LH2DXALVYGY/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/21', 'v2.CQTBXVSCDUKIAYJJICF2T7H5NF/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/22', 'v2.LZWYKFYD4LS2Y3JETPZCPOJDWB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/23', 'v2.WPRS7FH3ZN5EQNPEQKDZBN47DH/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/24', 'v2.UO7CG6MDKM26RLP7BVVOBIJLHU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/25', 'v2.AJSYL7KCLHJON7O6SLB5VXQMHO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/26', 'v2.763RZJJLG45HOEHKJ5TWWGTVCZ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/27', 'v2.D3GXM7SENP62E473RBLGQ37NDG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/28', 'v2.MHH7U3FFHDRKW3Q7L3SOR7KAUQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/29', 'v2.GN6OWF6OAMYYBFCFKZ6HY25Z33/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/3', 'v2.L6EFRXRTSB4IAGURSYD6FXWB3U/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/30', 'v2.5I66X3RL2HZ2ZYLLAJGPGWHQCV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/31', 'v2.KFDC4DSSMVWHU2I3UUPB2KTK2Q/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/32', 'v2.3SP2EFE6MX4HQITOL34LOJVHAJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/33', 'v2.5QEQNVJXIRM6LDIMO5FO6FDACS/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/34', 'v2.RD5D3BQJTTGI3Z55WZOF3HDHLK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/35', 'v2.IGAME55MGJRLI4XVOTBV4XUC72/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/36', 'v2.HOZUQIKLBFFGGQFIH2UWIH4BWT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/37', 'v2.YKWBR5BY377OP2HEP4PHIGGGW6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/38', 'v2.U5WTNJ42LCS52EYBJZLYVV2OAE/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/39', 'v2.YKY5ZTW6YOIEXHB3APV44BJFBI/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/4', 'v2.JVKREOJBR7CHATOKWAN3377ZIK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/40', 'v2.N4INLR7URQVGPK2NOL6ETBYFUF/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/41', 'v2.AVNBFJHS36BWVE36VO362OKKUL/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/42', 'v2.IY6MQFD3PE5FJZ6ZEQBEJMBUUE/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/43', 'v2.5JIQA6V6T7VG3FRBHDE2PGFNZ2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/44', 'v2.IN2U7HNQ7D4EBDSSDF7HXNYPCC/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/45', 'v2.42IZPI3R5KJMMSP7ICQJFMJMTB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/46', 'v2.RJUO5THZT3QH4G2EHV7CPI3M6S/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/47', 'v2.HP6UCGKQC73GY2ABKHQA6CXO62/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/48', 'v2.RDV5TLCSL7LDRX3MOTDZPEU74A/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/49', 'v2.5FAOBCSBK3GQWERZBK2KQWDQGA/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/5', 'v2.CQSTYPKB2T2JXXINPGTWBFWKDR/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/50', 'v2.KHCTD3FXUUUXLHEAEAMP7LZY3A/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/51', 'v2.ZK4DFKBMPQ7GFOR6SUDHXVOSFB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/52', 'v2.GRSICAIWNSFKN7GCZM2K5HFIGD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/53', 'v2.72NKDTSZ5ZB3HPHRF3CMONSHER/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/54', 'v2.GC47P6IBDOT6NJF6ESW4HMSAWL/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/55', 'v2.YUDWXKNSD66XKUALKCZRZ54EMH/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/56', 'v2.D5MLTEYLUBN5WKGCIYDSKYUHGL/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/57', 'v2.JITHHIMW3CNYWAQDKC6T2HPBA5/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/58', 'v2.6FAW7YG5ZKLAXIWPRWVBDUQNLV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/59', 'v2.SJGTT2C2OHQBZSD2BQAYQA7QP2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/6', 'v2.JQ67IU3SXEOZH4HUBV6WHKCRYQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/60', 'v2.4AZSYEAZ2V53TV32POHUSKVTQB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/61', 'v2.AWGPYFFJU5EBXB3K4WSDY3VPM3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/62', 'v2.AKMTDVYOQKKF6MWL6XRGR7II4L/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/63', 'v2.VMR5UDRMYSZTAEZFXFTL7ZZPXL/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/7', 'v2.3YJMABYMLOSCDRONLUVD2DBCRX/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/8', 'v2.2GYGVUG2MFQHT6N3RILWJWJZMC/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/9', 'v2.RTYQREBY5VMAHE4LYRX2ADMME2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/0', 'v2.WTAPPAQE2AXWO4YJ4CAKRMKDDJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/1', 'v2.LX2M6T6YJCPV3OKO3UJYFPJ4UT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/10', 'v2.BOHFPD5KMZU775U2CGRVF5QUCI/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/11', 'v2.64YM2VWCHJQEYATOBGK4PYOUZU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/12', 'v2.ZGRRXOZ77TGRXWP4JCD2KCTAUO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/13', 'v2.RR5DUQISSRBWNFM7CNCV4XMKRQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/14', 'v2.TJRPREXDDUVY4WWJIBRFPI2YFG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/15', 'v2.X4RLKC5AOJ637OPTCGMCSGJ3DB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/16', 'v2.HAHJVVPSDCEEDKR7GQMZDI4IP2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/17', 'v2.4R7BZZPR63SDWBOSXIOVRE423W/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/18', 'v2.T2TS6RKT7YFYBIHPIJGY4ORQJD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/19', 'v2.423LFS3KN777V6F6SJISDRDG2P/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/2', 'v2.ATLCCW6D7IRVTLV7YEBVZYB3HJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/20', 'v2.JAFD2TLXPDHNT6NQUVOBLQ3N5S/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/21', 'v2.DUCQWV5LMTGV2T4WNJJNRO6UYV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/22', 'v2.6OUU4RBYT3OE5EIZ7R453IKBUJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/23', 'v2.Q5MUWQT42Q5L2AA522C6FYPDO4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/24', 'v2.LZQONDW4DITCNNEPXGPGCIEFZU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/25', 'v2.3VHNFYPA2BMTQFYYCMYNVWQXVC/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/26', 'v2.X4Q2RROLMPHZBFI62V4IAP2XZ5/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/27', 'v2.DBSSWGSTP7TQONKQZHR7YH5VY6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/28', 'v2.U7IJ22FH74JOKLKEUV5E34ALYC/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/29', 'v2.I4IA2WWJYSMIZXXQSTEALOC5J4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/3', 'v2.AQYMXZ3HPGB3AKXMXVZFVCH4HK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/30', 'v2.WSKXI4HKNPJEN5GD2ZHJ4OI3YZ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/31', 'v2.Q7PZ3D3FJGEG2D3QTZRYEJNQZ6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/32', 'v2.WOD2FB3DR5Z6OOEPFXGVPN776Y/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/33', 'v2.CH5UDVJALVCTZVV254NAOM7SIE/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/34', 'v2.PWQF3BPTDUIRSX3CM77XESIWDX/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/35', 'v2.MOHK4I2D3IJVV5H6YDLNEZIFZ2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/36', 'v2.T5W5PHB4I622L6CMBEOAVWMMNJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/37', 'v2.EOQZR6DOOTGET7DFELX2MQWBED/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/38', 'v2.JLJTVFOGZXTHLVRD2U2GJAMZCY/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/39', 'v2.WTXLIKYY2ZZDI7ICB7V4K377VX/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/4', 'v2.TFNMTWWRV5CHY7IGBAXRCPBROT/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/40', 'v2.FJEDO5C7WFZQQISUUO2SDYKTYO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/41', 'v2.3GC43VHKKF7OZ3K4INAZZILEOG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/42', 'v2.ASKCKQU5UOXGXTHCT3TIVPK73P/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/43', 'v2.5E2I442WGYF36W6C5CR3BADZB3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/44', 'v2.ONXM64TOTO7XPFYX4A2TQH7DU4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/45', 'v2.OIFTAUNW3GVTSDJSBGHC7WJCII/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/46', 'v2.MMNXQFCILDMGYHCDUX5PWWIKAU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/47', 'v2.CWB7YVCGTI66GAERIRDDZCS6GG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/ping/48', 'v2.SEUF2ZKN2UEIOUSWVJVADLTYWU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/49', 'v2.SLXIXIUEEPE4NOMP5HN66RET3B/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/5', 'v2.TYD34JV3AMFPMX65HNUGANYOQK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/50', 'v2.BUTXJ665THEEOMTFWAZRTDF2AK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/51', 'v2.FCCJD6FEMMNXON6AZXKC4QLVLS/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/52', 'v2.TGFE7FOWTLRTHCFRO44KFGCKFG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/53', 'v2.75PXNCLNGFRVIWQIHMG52RI4LD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/54', 'v2.PLL6SGVFT3CPUKU2KCBPIEPTGD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/55', 'v2.ZLP2PQRBUZBKWFLIZDGCB6TOE7/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/56', 'v2.NAF35HIVMEUWVEZK2EATKLSCIL/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/57', 'v2.S7ZOT762DRB3CG2LWK56U6JACB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/58', 'v2.GZOBLSKC3P2JQ2GHYS7VRF5L4A/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/59', 'v2.EI6FYYPY5XVWAJWHBUOFO6KEU3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/6', 'v2.GXZP3Y5YDP72J33TPIWEMU5UBO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/60', 'v2.P36NZ4JITP6SGODB6CI76HD372/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/61', 'v2.5QUSZ67HHYKGCIWLL7T2H2LMKF/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/62', 'v2.XVFC4Q4VMSTOTOY2K4CNIW64I4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/63', 'v2.5JB4R4ISAG4TWLAMLDUPJV5LFC/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/7', 'v2.MNAGPNGFCRS7BR4HVT2FEN7WZY/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/8', 'v2.LWNPSMXT4PVYAY7LW5CBCH2UV3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/9', 'v2.T3WUG3TIDE7CSVGL6Q7N4CIF2U/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/0', 'v2.U3B5OHGDNZ4WJU3FM4AY2HTO24/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/1', 'v2.O3AZSLPFDWAFDEKWPNCQQU6DH4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/10', 'v2.6TOAVTZ7LZM3EINOOSOS2MNVNB/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/11', 'v2.ZPLDVVBCXQNZ6ZAKFLFMSYQ2SG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/12', 'v2.LCZTVWQKUUNJTXBTPFCOMTXAW3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/13', 'v2.RMNRJNVTSYM2J5EAO5UY2TDCNK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/14', 'v2.SDHFBIA5RRRO3QTLWEMHRK2F2A/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/15', 'v2.HRFLN3ZDH2XOOAJASWWWKSHX4C/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/16', 'v2.JVESXJ7GGGWK4HU7NNURFKB5LA/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/17', 'v2.QXJWICTSTYZGVU2SLKVZJGXAJW/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/18', 'v2.DH7QOKAUEGTBAIW7OW6NFO5LEE/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/19', 'v2.J3EDI6CPOBW5XADYSGZTDMVFG5/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/2', 'v2.PBABKWXYLJ7656NKVBMRPUWYIJ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/20', 'v2.6D3Q67Y3UVLUFVETD3GBIGXK74/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/21', 'v2.LRUEXHYOYGY6PHU6OWXKEDLFQ2/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/22', 'v2.KSANFO4UZQOFY5T3UMJMEY46ZQ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/23', 'v2.DQLYUSGXZNFZR5M6GQ6TU475P4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/24', 'v2.WXW2Q4HSBF64HPTU4WBBX4G4NO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/25', 'v2.WFBNPGRH44OROTBOA7NMJG36Y3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/26', 'v2.P5T4WGYUNWF2GFDFNRFNEKXM5K/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/27', 'v2.ML2TWMV7PUG5KVXEMBSO2VU7SV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/28', 'v2.P7E2TLDBRAKDYHG7RZJJLNWIT4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/29', 'v2.MS24XZT4NTNLDV6L76F5ZBBDAA/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/3', 'v2.JJFOZPFTT2GWAU2RJJ7KC5GYN5/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/30', 'v2.LLKZNLMRI6UE3EO6VVXHUC37G4/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/31', 'v2.F2X2G4LDSEJYWZBDZZOEP7FTQF/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/32', 'v2.S5SK67GLZKTLMDPCS6VRLBFCXO/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/33', 'v2.OEA34DD7KDFFA7P5DQY2RMIZ7O/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/34', 'v2.WJ4ZBVXA7SBKKUTSOPG7ONQURP/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/35', 'v2.2F4PTYXL2ED4WDPCF3CRXTEBII/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/36', 'v2.QPNRXZKTCQRQFRL7HSM47H5ESG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/37', 'v2.2JXQTXADKYUDWPBLZNFF5PPKVV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/38', 'v2.EYODU7YKPFM6WEXL3YAOTCWR5X/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/39', 'v2.4T4DIX6U3AG3Q5CCLZVH34HSDU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/4', 'v2.IIKM2AJFTUVYGBNEM6CY6Y5NXU/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/40', 'v2.NJTBY24FIBHCLTPVZU4T57PBOG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/41', 'v2.EL2JBWPJPYSHMRA3LDG2KG3C3K/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/42', 'v2.5H72JTSSHP2UHNUP3IC4P6OVOV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/43', 'v2.ZXTJGXCTSHI3RYITKAUUSMUM4E/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/44', 'v2.T7QIHPZQZVII5LYMXGWDBO6FAX/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/45', 'v2.YBDRY3X2SOTWHLMS5UYJUQWF6U/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/46', 'v2.L7QRLZ7DXTOMQHOB47GNVQNFXP/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/47', 'v2.SVPMBYKAKAR2YPHM5KDDJTO3CR/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/48', 'v2.6HTKLMWJQFVHSLDW4UO2BPA36C/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/49', 'v2.XW653YF3IIYJS52I7ATACTEGNK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/5', 'v2.GF6JYHJFVTXWAOXE7KDSZSE2Y7/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/50', 'v2.TISNKCUT6DGZVP3BGWXEDTYK5H/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/51', 'v2.P225URHXIPSGPR2EDH7IRTMYYF/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/52', 'v2.JOLSAVBAWT4NYMRPMENNC4OJAV/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/53', 'v2.PL2CXG75PAVXGC4JRF44QILFLK/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/54', 'v2.CNUIMDF237SGM2LMHW55AJ7223/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/55', 'v2.QDA72QJCJKUIUSN6UQE5H6U2GD/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/56', 'v2.233IKKZSNNGZAC4LYCVWADIIEF/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/57', 'v2.QPM63ZOBWWUQEUFI7FQHWZKOYE/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/58', 'v2.BPSXYSW4TWZ3B655STXHUKWQEM/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/59', 'v2.LVSB23GXNR7YKJCWDT4ECHAQU3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/6', 'v2.5EUYR7HHZEGQN3KNVQBKMTUX5R/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/60', 'v2.HRNERDCFCDAHWNBFWRPIYJSWME/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/61', 'v2.3JWJ4VZ6REFNCFJRAIGJ4JUMP6/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/62', 'v2.KOEAMHQTWNNSYJPUY2ZFPZZLIZ/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/63', 'v2.5DWCO3WFZF6DIPVPGQCESE7E4I/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/7', 'v2.LX66LQZWBTCLS2D7ANCQJCAICR/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/8', 'v2.MCEJAQRSSB2KNAUUULTR2SXJL3/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/9', 'v2.KN2UY5EQWHUM6XYDFU63QDCCLG/v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store bee2b83b1a2a143eb1629c5551d1d607', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_replies VALUES
	('report/done', '01a2d0c62478685cb690bce2ffbf7bd6', 1798799576147, '{"value":"printed"}'),
	('counter/1', '01a2d0c624b3a44e9b404c93d774c54d', 1798799576181, '{"value":1}'),
	('answered', '21f845d6de8a255aa4adcd9c1686265b', 1798885376262, '{"value":"2 items, outage=true"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.FURFTCGEV4GTMWZTES5PKAEHCG+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798994917165, 0),
	('~fleet/charge', 'r', 'v2.TW7X5Q4KHFOHLRZUVRGY3KP7V3+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798994917165, 0),
	('~fleet/counter', 'r', 'v2.7FSCNWVMNVT3YRHHDUPWXXCQJE+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798994917165, 0),
	('~fleet/order', 'r', 'v2.FMONEBUHLV57LQRO4SZKNK3LY2+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798994917165, 0),
	('~fleet/parcel', 'r', 'v2.V2ODLPSU4LSJ4IK5DFA77D26YW+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798994917165, 0),
	('~fleet/ping', 'r', 'v2.I7T52FQWTTP5C4MRWDF3CSDYIQ+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798994917165, 0),
	('~fleet/report', 'r', 'v2.3JHHWVXTEEBGVJVE4G6IPRQ5Q3+a-7-8-3hknps9vd18ox~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798994917165, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/ping', '', '', 1, 0, 0, 0, 0),
	('~fleet/charge', '', '', 1, 0, 0, 0, 0),
	('~fleet/counter', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2d0c61f80bb54135f34b3aa41118f1c5c', '16202'),
	('01a2d0c61f80bb54135f2c8a37ecce787055', '16236'),
	('01a2d0c61f80bb54135f7856fb6747e3b691', '16240'),
	('01a2d0c61f80bb54135f9e09a9584c99e9d7', '16241'),
	('01a2d0c61f80bb54135fb41b0540f322d8f3', '16244'),
	('01a2d0c61f80bb54135f7c80466ccf6447c0', '16248'),
	('01a2d0c61f80bb54135f71bb2fe09e2a0ad5', '16250'),
	('01a2d0c61f80bb54135fe72644336af8258d', '16251'),
	('01a2d0c61f80bb54135f65e3c969900f3d52', '16253'),
	('01a2d0c61f80bb54135f7855c60e431590bf', '16254'),
	('01a2d0c61f80bb54135fd13b46381a5a1945', '16256'),
	('~00016655/622750f2f36e630b3331616c095c9047', '16259'),
	('~00016656/622750f2f36e630b3331616c095c9047', '16259'),
	('~00016656/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047', '16259'),
	('~00016655/57c8730e16ff88362c3aba939cbe7b0b', '16261'),
	('~00016656/57c8730e16ff88362c3aba939cbe7b0b', '16261'),
	('~00016656/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b', '16261'),
	('01a2d0c61f80bb54135f304bbc36851ac2b4', '16268'),
	('01a2d0c61f80bb54135f470cf9d4fe26abfa', '16269'),
	('01a2d0c61f80bb54135f25c2d22cc7e7a0f6', '16270');


INSERT INTO fixture_schema.quorate_streams VALUES
	('report/done', 0, 1, 26, 'a1557dcc32c0d07b', NULL, '{"key":"01a2d0c62478685cb690bce2ffbf7bd6","attempt":"45f7ba5b05da743e","at":"2027-01-01T10:22:56.129707749Z","data":1}'),
	('report/done', 1, 2, 26, 'da9506ec233a6ed3', NULL, '{"key":"01a2d0c62478685cb690bce2ffbf7bd6","attempt":"45f7ba5b05da743e","at":"2027-01-01T10:22:56.145108559Z","data":2}'),
	('report/open', 0, 1, 27, 'c8170f93bac68f4d', NULL, '{"key":"01a2d0c624a59e3f154e2a2031398cde","attempt":"ed6a4c8284ca71a4","at":"2027-01-01T10:22:56.167788744Z","data":1}'),
	('report/open', 1, 2, 27, 'ee212581b0a50a1b', NULL, '{"key":"01a2d0c624a59e3f154e2a2031398cde","attempt":"ed6a4c8284ca71a4","at":"2027-01-01T10:22:56.173336297Z","data":2}');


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
