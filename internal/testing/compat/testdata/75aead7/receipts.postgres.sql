-- Written at 2027-01-01T10:22:33Z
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
	('claim/old', 'claim', 2, '01a2d0c5c4d9671b984d17889b40522d', '01a2d0c5c4ccd8986dbb0349da493fe1', 1798798951628519, 1798798951628519, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798798951;v=2",""]', '15581', '{"id":"claim/old","definition_id":"claim","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798951;v=2","history":{"quorate_workflow":{"start":"01a2d0c5c2a1ec6c94471419c937343e","entries":3,"wake":4952398951633462,"mail":"none","build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798951628399,"ended":1798798951628400,"value":""},"1":{"name":"pay by cheque","kind":"step","state":"done","began":1798798951628452,"ended":1798798951633406,"attempts":1,"value":"pay by cheque outage=true"},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798798951633458,"due":4952398951633462}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798951.6282916}'),
	('quorate/fleet', 'quorate/fleet', 2, '01a2d0c5c5f0faac098d3ab313145daa', '01a2d0c5c5ec5acaada8861b0696bf76', 1798798951916460, 1798798951916460, 'PENDING', 2, '', '15588', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["parcel"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('claim/new', 'claim', 2, '01a2d0c5c6df42ba15d54b167bccff41', '01a2d0c5c6c91b242cbc0a3b6a54387b', 1798798952137853, 1798798952137853, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798798952;v=2",""]', '15597', '{"id":"claim/new","definition_id":"claim","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798952;v=2","history":{"quorate_workflow":{"start":"01a2d0c5c5f39e6d1474e4a8300a7e60","entries":4,"wake":4952398952143170,"mail":"none","build":"1y4okvw.4","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798952137606,"ended":1798798952137608,"value":""},"1":{"name":"transfer#change","kind":"change","state":"done","began":1798798952137653,"ended":1798798952137734,"other_way":["pay by cheque","go on"],"value":true},"2":{"name":"pay by transfer","kind":"step","state":"done","began":1798798952137751,"ended":1798798952143095,"attempts":1,"value":"pay by transfer outage=true"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798798952143166,"due":4952398952143170}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798952.1375213}'),
	('shelf', 'count', 3, '01a2d0c5c7da332230f78d971d41303c', '01a2d0c5c79b21e0e2827958b5e82160', 1798798952270910, 1798798952410337, 'DONE', 3, '["done","",""]', '15607', '{"id":"shelf","definition_id":"count","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798952369,"began":1798798952410,"took":38,"by":"vm:25202","input":{"$value":"wednesday"}}},"context":{"$value":"counted wednesday"},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798952.4102457,"finished_at":1798798952.41029}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/count', 'keep 0 through 0 history 5 unrecorded false', 4952398951440091, 4952398951440091, 0, 0, 1798798951440091),
	('~retention', 'job/parcel', 'keep 0 through 0 history 0 unrecorded false', 4952398951557006, 4952398951557006, 0, 0, 1798798951557006),
	('~retention', 'unrecorded/count', '#BH5BH6IXVST526B1798798952347661', 1798802552445365, 1798802552445365, 0, 0, 1798798952445365);


INSERT INTO fixture_schema.quorate_history VALUES
	('shelf', 'failed', 1, 'count', 1798798952270863, '746611f45e68e0ec027b97b7f072a5f9', NULL, NULL, '{"status":"FAILED","error":"no scanner","context":{},"history":{"quorate_job":{"attempts":1,"sent":1798798952255,"began":1798798952270,"took":37,"by":"vm:25202","errors":["no scanner"],"input":{"$value":"monday"},"key":"01a2d0c5c73fc570d9859acef5183351","meta":{"quorate_call":"plain"}}}}'),
	('shelf', 'done', 2, 'count', 1798798952347661, NULL, NULL, NULL, '{"status":"DONE","error":"","context":{"$value":"counted tuesday"},"history":{"quorate_job":{"attempts":1,"sent":1798798952293,"began":1798798952347,"took":41,"by":"vm:25202","input":{"$value":"tuesday"}}}}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(2, 'claim', 'claim/old', 812362264357, 4952398951634, 'workflow', '{"id":"236f99f5955095d1b2af1557967b88ad","kind":"timer:workflow","created_time":"2027-01-01T10:22:31.641304811Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(4, 'claim', 'claim/new', 812362264350, 4952398952144, 'workflow', '{"id":"67232dce24b03e196248cb9cf6728273","kind":"timer:workflow","created_time":"2027-01-01T10:22:32.159519763Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(5, 'parcel', '01a2d0c5c71788045b0be22945a3356a', 84316721210, 0, NULL, '{"id":"01a2d0c5c717f36bf4d712e358f04b4d","kind":"start","created_time":"2027-01-01T10:22:32.215233925Z","received_time":null,"data":{"$value":"keyed"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(6, 'parcel', '01a2d0c5c72f967acb007f82ffac72ee', 84316721181, 0, NULL, '{"id":"01a2d0c5c72f02e5aaec22912480c16e","kind":"start","created_time":"2027-01-01T10:22:32.239857767Z","received_time":null,"data":{"$value":"plain"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(7, 'parcel', '01a2d0c5c73addfe6c1cad6baa751685', 84316721182, 0, NULL, '{"id":"01a2d0c5c73a0514529121bda722480a","kind":"start","created_time":"2027-01-01T10:22:32.250574144Z","received_time":null,"data":{"$value":"urgent"},"meta":{"quorate_priority":4,"quorate_new_id":true}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('shelf', '.error', '');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 5, 0, 0),
	('~fleet/count/25', 'v2.4SVTOW5RHCCGMR54GPW7T3QQYL/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.CHGLBMOSOJFXITINN6UEZ7PF2T/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/26', 'v2.6NWEE4IESTZMEBRIJMDJZE2YJA/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RY2SHYKPXW4ZDEWNHT54P6ZY7N/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/27', 'v2.XAYDMJXNJ4L5EKX7RJIXCYASLS/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KPUYGWNIYYO2A7TWI4K4CGVKBU/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/28', 'v2.UKQRWFOYWJPRIZF3DRYKQAQQJB/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.A7SDRMENL6SJAD2OXTS6R5WVZW/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/29', 'v2.6VL7O3KVUZRYG4X2YZ3VP7RB4Z/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.FIFRYR6MDHMCBKSJD6I7UEXCFH/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/3', 'v2.HYFQ3T2JWGARH2Q2ISJJ37UXGG/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.TF2MM2ULQNODMAHU7O5Q7BTWEQ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/30', 'v2.ZHVTMGPS5BGSB5DXDLU6JBT3DT/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.IY5EOSUUMH5ABSFOX2KHUKYUPU/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/31', 'v2.ZHPLWS7IW2X5CLLOTYCMP5QZKL/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MT763EDM34SK2BNNOPCDYZFNJS/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/32', 'v2.JSVIH3MVJYQM2QF5T7SOB2VOWD/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NTU73UHMEPNN5LLHW2XNN67VBD/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/36', 'v2.SGW336O6OVEH436MM5WDFT3NKN/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.LH5JAYRWVK7BS4GWBZIKBB7WDA/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/39', 'v2.N5U3W6XC2MHRZSTPOWVNOQVKYY/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5ZH2REN4Y36JVPFBIIGAIZLGS4/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/42', 'v2.FO26WVPPSR6VHYRCCHXANWQU5X/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JNBNZUEKX63O56FB67GI4NW6ER/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/0', 'v2.EDGUNLT6NQGMZRHESV5BOFLJI2/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RDLKCFLIVZRKBQQIWQRCS2ZPFP/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/1', 'v2.OKLIPI2ETURUDXDQOVLW4GVSE4/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.A5C3CQMLHP42MLBLCFFSY3FCCG/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/10', 'v2.HMDDUAXHY6RPF34IFUFHTHUTGO/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.VGDMD4FPFN745326NUJV2CMBKF/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/11', 'v2.SYI7MVT66LU4ZW4G3RJRF7J4LY/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QTMONMIXWQ2VIXO4JNNONRXJSK/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/12', 'v2.WDEGZF6EKXHM6GIRISAEHZAEA2/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RLFOOUISXYVZPMCK7I6BNK53WQ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/13', 'v2.NVAGNSA3KHKKPO6LYCY2VOJ44S/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.LV26YYZTC7YHHZ3J5635X36UTD/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/14', 'v2.CS3OQY7ZXMFTVMBGNFGELLTWFH/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.AMTACMYAXBATKDVFPND4O532SB/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/15', 'v2.BKGBWFUUYHCTRZNSCJ2ANZMLM4/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XMJHKY4BWWIRFBJD3SQW6RLXL6/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/16', 'v2.TCOD7DF2X7WYE65NKXEAX2GGQ5/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.A34CFNHTV2M5T2DDBAUXX62RE3/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/17', 'v2.TIFPZN7GVWSLEKKOZNQEFKGITP/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.OO6NNMNRE2BZYOO6VMVJ2QSIAB/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/18', 'v2.KE2J7TFXVFRNWGMUZDLJB4XTE4/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.G2HGR37IUYAABX3YOQLGAN2HRN/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/19', 'v2.E27RTZL3XWK3CGCUB6PVJ76NTI/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.CCITOANGMVOOSTY7GDYLJL3OOZ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/2', 'v2.D3HPPZWRSUJVBWGNEOOFDYXDLM/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.P6BNO2GNYSIP4NCGOGOB4VBWXH/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/parcel/0', '', 'v2.HUWV7W6VKXIIFALNJV3MKTKPBL/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/1', '', 'v2.K437RYS2ZZB2NM62XSAAZ7XVF6/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/10', '', 'v2.FAMM3OPTR5HZXUSU4SMCCMHYUB/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/11', '', 'v2.H2SULL3HWY5DM775ZAFJTX2LZ5/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/12', '', 'v2.PURLL7OLBBL2GIOSJBLGC5S72H/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/13', '', 'v2.4KKZQSGI7RG75NMUHEGHVM2AZK/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/14', '', 'v2.GJL2YHVPDBK7HHD5G4XL5SF4ED/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/15', '', 'v2.WL4UFB27F2YOTPGMC2E2HG5BWV/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/16', '', 'v2.KHXMYMMOKO2PU5S7XYXCWBI2GG/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/17', '', 'v2.IJTAPMFDLNZZQHOAGBZLBHQUPD/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/18', '', 'v2.SC3IIWPKSQNPPTUVWBRLOGGG76/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/19', '', 'v2.GIQC4K6H677RDCGUVSTC7PUATQ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/2', '', 'v2.CROWRHEI7W3O4IZ2OFAYPIDXG6/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/20', '', 'v2.AIODEB43CUFRSC4GR734D5GLBN/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/21', '', 'v2.7MFNTDXKTC6XRX7GDPTUHXAM5N/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/22', '', 'v2.OVT4EMM7L62GLN45NJLNNZEYXU/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/23', '', 'v2.RAJN53SAZB4ZXU4XKVLKZL2XAV/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/24', '', 'v2.RRDWISO6GHI6DHJ2UMW4ENNLIC/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/25', '', 'v2.DILO5DWWESPSDMWQU7RFWQXSKX/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/26', '', 'v2.LB765UT354X2P2SZ2WD3LAGYRO/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/27', '', 'v2.K54TIOYRLUDFKB6WTPDZPE7LKZ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/28', '', 'v2.TWAFGSVFYJ6STYJMVUOADEM62C/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/29', '', 'v2.UNS6XPZ45QO7HGNMPKUC4AXYX5/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/3', '', 'v2.54TCPDZHD73CPGRVSMQQK6RQ3R/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/30', '', 'v2.3ITX2FQ6WSW7J55FHJ3SJHXKPO/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/31', '', 'v2.NUD7IURU6VNG3N2L3GMEY62MPI/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/32', '', 'v2.3G46N55H37EUN5LKGXZXR6BYTF/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/33', '', 'v2.D7EMX3I5GHJCDDED6IK4QYSDNX/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/34', '', 'v2.OLSZZTN2WDBOOKCFB6FGLFBNWH/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/35', '', 'v2.K2EQWNUG7QG3HTHXI3QLJVIT22/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/36', '', 'v2.LOHQY6EMNIC3RIOS2H2D4BOM3A/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/37', '', 'v2.KBA56JBXTIHSZVXXFNOMTYRUE7/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/38', '', 'v2.PQ6SE4QC4EJTVHQZXB5VOGVWLE/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/39', '', 'v2.BTJPZM4OQFQKUPMWKL466OM6IJ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/4', '', 'v2.HZO62F235PIOFLPQNTJTKXTEUX/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/40', '', 'v2.O4EEQNZYDQOV54NVBL2HVFLNVZ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/41', '', 'v2.ASSLY27QIMAD3ZGFFSMUBDSKYL/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/42', '', 'v2.FK63QW6ST3F6KVUSHTQWSHICGH/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/43', '', 'v2.BJQBGTECUWBZ2BXMFH5HIMUX74/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/44', '', 'v2.RNP57M6TU7ZEXLBTVWL2FBHJRV/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/45', '', 'v2.BBH3G34CWACTMTBIV55XNVEI5A/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/46', '', 'v2.M5SBY2JNSQMDRATE5IRYRH2DKP/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/47', '', 'v2.BXFG67J2FSM6OWFPXWB2QC6OL3/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/48', '', 'v2.RZAQKC6JW3WG5LN4F72PK3TLXF/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/49', '', 'v2.5KS5YBVOTZC6CI2ARJEYRILW5J/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/5', '', 'v2.7BVCDIBLSPAXFVN5N6J5BHWDIN/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/50', '', 'v2.JKT63VHR2AIUHIZW3YCJ6DJOMN/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/51', '', 'v2.WJQMENMU3LRXQFH63HT6CDEF6Z/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/52', '', 'v2.4N2Q6YQK3HTHRZGRDEG7MZ4GG3/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/53', '', 'v2.HVM2WVXUQPPYU5AAVBPA2JHCM2/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/54', '', 'v2.BUIMI5MPPFONIXUY4KUW25OUBN/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/55', '', 'v2.KPY4IGNROJ56DR2QONTIUNLJAY/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/56', '', 'v2.VPXU4AN2VSYQNDF7KLKML7MPS5/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/57', '', 'v2.TVL46SA37GFJWOXILROS75Q4C3/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/58', '', 'v2.JWUIJ6PTT6XLEPHGIWHS44HA7V/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/59', '', 'v2.UYTVHMVDOI24QZ7GKQQVENUZ4R/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/6', '', 'v2.XOZZEQBUYT3ZZSIVZAMPDSB7NH/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/60', '', 'v2.V4JA7EPDRUF4RXLMFNI5LDNME4/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/61', '', 'v2.IQWVBQEQ2QR6HGIWIKCDFQ6JF5/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/62', '', 'v2.HJOWHLP7INY6YWXVDLSOVDRPRY/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/63', '', 'v2.UHYSQGSVLLJU3DB6Q6TE3K3TCD/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/7', '', 'v2.MAK2TAADXBRMSODIAPJHPZ23Y5/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/8', '', 'v2.LWBTNHCWSSHPICN2F3SW3SOSE5/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/parcel/9', '', 'v2.4IBMOUNDXZJQEGSHQHZG6ESNBS/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 2, 15000000, 0),
	('~fleet/claim/55', 'v2.DUQNRC3W4UAEIFSWKR2CMXUH3D/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XFCIJ4FM44JQM3GD7PIJA4VLNP/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967031253),
	('~fleet/claim/20', 'v2.LKI7MGORNTXUMDL3YKTJHN47WC/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5IRTUYV7ROZLRVRDVTGITVGUQN/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/21', 'v2.UMS754BDEWEZKSKTFIHSZCLQOE/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.CBBFGHTPOGTEUU6Z2YV2EKSHSS/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/22', 'v2.EYRSUACVRUGOOZ5V7L5HTFZKNA/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7WBFBPYGTE5HBIFRTMAROJYZPC/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/23', 'v2.W6CAPNU23NBM2SXREGNMNSDM47/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JPBI4Q44GUTEOSWFBIQKHIPENL/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/24', 'v2.4MPIM45DVJYJH6EP4LNWQ357AQ/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KOEFRTGPWAKYQNTLK3IJ2DPTIL/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/25', 'v2.SC6EAKWJ46H2FZNS36FASQ6MIF/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7MFIAGEEPWIK27Y236ZTXQJ6PC/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/26', 'v2.VTJRVCBRGPAE6CNSHQMN7TPCC4/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KDKKD2FIWWYPHY4O2575SUBZJE/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/27', 'v2.HQRSLTCV3RCALD6SBQMBZETUC6/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.OUOVBGV7AFZ2FPR7BZY73IVPMP/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/28', 'v2.7X5SSPUOH6FT3QILXJHPBBZ7CA/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.AHDPTKEQXR5TK3OYAUH7DVY6GK/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/claim/29', 'v2.B2MT5OZBUZP7YM7FRVIFUSKN76/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.X5RFLVD7QKC6OZSFDKXSS2X5D4/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/3', 'v2.LO5UDS5N7PPN62HOJVGH3X4T65/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KWCFKNAX4TSNRE2ARGBRYT47JT/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/30', 'v2.B2BW6TDHMWOBYEVU4IQHYBFACT/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.B663BZKVPVNVEWRADSQ26J6EFD/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/31', 'v2.DW454IQIZY4FBAEFXJUT4I74UK/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ETB2I7BRIWI4F6TWMXEPYFA6TU/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/32', 'v2.ZNB76R57MC3N5Q5XQKNAVYQ2QG/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6JKGQEUB3SALZMDRSRR2FORCZH/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/33', 'v2.S2MP4LA7ZIN73HRWAFRWHGHVWK/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ZMHDPYPYK6OLWQKVVS6F3ZTHWI/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/34', 'v2.ROAL6OVJZKWFODBQ4Z7WTKWEO4/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XEYG3WRSKPYEWXAFAF4274SPSA/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/35', 'v2.66MTA4NI76HRGDWEZ5JR2HM5LK/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.OY6BOQWQUYZ2WWOTW2R5ETECQL/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/36', 'v2.Z3HOZ7V3XJJFTS4FSXGRKF3O3I/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EWFXQGM4WTARVLHPZ5KZ3BOHGZ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/37', 'v2.NUMMCUNUPBS25O6FMSEZ2KZQ76/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7V27LKQ5O3HJQX32XVNLATYOI4/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/38', 'v2.W3FKKX36JPX53M6G5F3R2L2VCH/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XJWRC5ZHCHLSRJDW2RSPUAHHRG/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/39', 'v2.BCFLOHRIZA6SJBOBDPZKFMAZMT/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MCCR7HZQRQKRNEQG62IOQCDJOX/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/4', 'v2.WAAQOTKAJ7TCN2T27MWE7BUBHA/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7YISRXR57M4DYGDAO5A7ZKYAWW/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/40', 'v2.757GN4HOBLXB3V3HAVONI5FWEM/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EMRZI7OSEIGHHVLD2UMAXYVH7T/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/41', 'v2.PRWSQG7633YQDINSZIVU7GXLBD/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.FGMRUGKNAH36OQF5N5Q4KA4J2F/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/42', 'v2.FOPKZ3N3MCW2ZKAZ6EDN332GLS/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.OKFDXJEAKIBET4D5BJLLYNHMKR/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/43', 'v2.ZJG6GY4PPFHLQBQHZ2PZIITBT6/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.LBLNCCZFABTQLR6VHDRML3QSBC/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/44', 'v2.753KLGRZ3CDPNWKWJJIW57B5FD/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ZZK473MHF4PIDYAX62O7G23W5I/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/45', 'v2.NEIFX5GPSHU65UO5U5EKJYE7K5/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KXC5HBJHU2OGMNROW7IPAUYSYO/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/46', 'v2.RIIXYYYHGLUQBJSPXSYNI5RVZ3/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ABEBJFLZY7W4TGVBTIB7QMGOAR/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/47', 'v2.R6E5R7EBMX3PESITNON2MEIUPX/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.LNM6DVGX4V6VK5TJSHY2QO6X5M/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/48', 'v2.PH3CBLLJYLCSUO2M6OGC4H7ABK/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KPZQJZBAQQVBCT5GPPCBQOSHDB/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/49', 'v2.JUTDI2ELX4OXB2T4LKRBZO3T4H/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MXRBJZRQT2TQNTSNKBAZ3UGJ5V/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/5', 'v2.CP3TMDMZXOQOZCH5MILMQJGHWC/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.DI6C52BAAEVLARF7D76PYEUXIJ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/50', 'v2.CQV2T3DOQCWSVA6T22EEXSS6JI/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.IDYDYFOB3ANNT3OWJHHKQV46KH/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/51', 'v2.GFQTBN66XGUE7JIAZGJ6OMYKYP/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QPSUYELUZ3BUGD7GQGWPSBYGJM/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/52', 'v2.UJM6AKQ6GWEBTS6JLFXAGT3QXD/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.IKFQS5ZWZ6VQ57KZ6FLVS6SP6T/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/53', 'v2.YX6OLTHPBOYXXISRSKO5SRRSQT/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.TRA6MZ4P5I36CZS56IVNBBR6JW/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/54', 'v2.A25LPKHBFE45Z3XBDSI3L4QPGF/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MWSKMVBXWYSQ5F7UXM5AKLWNVI/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/56', 'v2.AOKPZRKIGS4JMWZOAR7ZA4KRLX/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.WIAXTKH7RLAS4WJRJSYBH7T6E3/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/57', 'v2.U7AONPH6ZA2T2DJ6LGZVXGVGVZ/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EG3I44U36X4UD2NSGG7Q6T6HNO/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/58', 'v2.BDNW4NY4JKJQ6XID2IDVVDKZHD/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MZLB6GCMZ43JHD3LBKQEJILZJS/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/59', 'v2.BJEUECPVJM3NX2H4TE4ZJCJAF2/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.2B2HLTDTDEYUPH7GD3FRR4XMQ4/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/6', 'v2.MOSHRY6OD7WHC6WDDQZ5Y54725/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.OQBMEX7EVIKT4DNZDCKHXZSN3Q/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/60', 'v2.QDYDNITNV5CJPFAIP4WUTX3IW5/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QS2JSZISYZYGXOQOTZUKLZBWWM/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/61', 'v2.H4I5CDIIIE5N6SEARJ4N27WN4L/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SFMR72UMQI7CXGG2V3PYV7RX6J/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/62', 'v2.U4ZN6CKWHQKVBD5GVFMRBEWHYA/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ORSFIFSXNAFE2BXXV5URT7MUVY/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/63', 'v2.SIMRESSMAPCF4HN5A5FX6UX6SZ/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.TKH6LQMHHNGQJVTEU26RVWK243/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/7', 'v2.IO5EITUS6MST4DQRF4DP6GZIWD/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EM3HENDYZGSXGMICX5CVFVWTBN/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/8', 'v2.OZUSZBUDLDQBUVTUQT4K7YRGRC/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.2ROWRVSEE3XWO6IQIG7DHEVIZM/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/claim/9', 'v2.MIAZ2Y45VLIK4ZHJ5QA7C3AOYY/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.27IEB565B5HUEMPJUJM5ZUXJKU/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/0', 'v2.YIWDY2M7MQGACIYIDAAKGJ3WKY/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.UQVMYRMWG6Z2UE6GGKGOT7FJ4Q/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/1', 'v2.VS3ODQHISFLRAWTOSSRI662EKG/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7LM3TXEPJ6X6VOSP62WIST4TBA/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/10', 'v2.GQ4FVKIOBKZ2ZY43QWL6QBOS35/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.FGK66FIHAE5G6N4SGSHQ3IX3VH/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/11', 'v2.I6PXIQWGOBHSJZRLUVH7DALR5A/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.WQXU77BQ42FVOJXDKYYMVQFIW5/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/12', 'v2.XQKZRNFGZLCLUQJJ3IBMWUX7R2/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.H2UATLVEUTJM4VNRHL6CCY4V2W/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/13', 'v2.WLWRWIPZOSXGKGT5IBW46KMLL7/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NWHNBBW5SRXT6JQH5D4B53NJRQ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/14', 'v2.MAK2M2N4JRK66ZTP3VF7KI3INX/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KPWL6HIIXISDZMTA3YVMYQANUN/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/15', 'v2.RB34WIBVU7VVR7YKAINGIUHXSH/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EVTJ3XTEVOIOMUHTNOXHLS7NJJ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/16', 'v2.5INJHMXJZUZHNGQGW2ETII7YEP/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.WSOIK2GEO5OCHWM4426OOGCZDK/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/17', 'v2.H3PMIDOMQ3DHOFFOP3UXLY2GBG/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5GBGRB7UOR3BZMAUKFGP46FY3J/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/18', 'v2.L4RJL33ZUK5IQGEV3RBYQWGKIX/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.FFNGQSJR53KU2DLOHUHHE42OFB/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/19', 'v2.ZYOAC4E4NFLZOYRL2JFJJ5HXUF/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.P7DSND2IMHLTOUEGNIPW2I2YFL/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/2', 'v2.B4V6EL5YZKSYCDSUBPJOUAVDBE/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RQG2M2DDVYTU7C4WK2L7U4GZ34/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/20', 'v2.F47TC2Y3WE7C5LCV77T2H7NJTX/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.FPBGBW3GVRUXBP2BO4VNNZOIG4/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/21', 'v2.ZFK7EO2Q56JERBFUH4L45Q5VSU/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.A2YTFNLXCMP3LTFIAHDD3LCRDS/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/22', 'v2.B45CRR46PSUMNM4F5HRDMENZ3K/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ZMV3U7FVN6S3CNFKWHRGL5KKTN/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/23', 'v2.PVCUWV43R4XPMMMHDLNMR2IDT6/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.2HCPQBZVJKRR2VNASQNCCNL6X2/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/24', 'v2.TJXMUWU2N2L4OGNAKPOOIQICZX/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.FAAYCABUDDWZWMBVXOJSB6SN2P/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/33', 'v2.VBXXU3UGJ4AXV3GZTORL5PDLAJ/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.LKZNBKBRM2MQGXHRATQDK74T5J/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/34', 'v2.YLH6XNUNHV6ZM3WXOJJAUCCISH/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.BT7JK62ASMG4A4LOYPEDUUPSZJ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/35', 'v2.SZV4XO4I6AC5VI2RQQZDMFWRXR/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.L5TOJBOQFE4S7VJJXF3T2DRVWE/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/37', 'v2.ERMY6Z6TQ7Q5SI4E2QY6ZHGFQT/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.3Q22KYLJUK2QREY5GCF3M6JN3H/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/38', 'v2.PWWOATWXMAMZGQAJ6P637XRQ2H/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EVPGI5KGQ4744H45QN3S3KVXZ6/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/4', 'v2.FOLKQUE5PE2SYMIAEJRXYZ6WN6/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.2IFOE7BVLLT3UQ5FDCKSNV4XKH/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/40', 'v2.ND3AUXTEW4Q35T6XSQIRA32G2K/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.D3KJGQQLECHF5SRZQCIVDRKMDZ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/41', 'v2.EMJZZSTPVXM32KXYXBFKTP3D7J/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.T4XJQQJDMECCICGTM2KIQBFFOQ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/43', 'v2.WJDD3HNUJSRISLCBBIACQSWFOE/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.V7TW6FJQXV4EGLOFFK3UHMWJYE/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/44', 'v2.VRAHAV4VLQEBV7TRA7CE364F5U/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JESLHM5VY3ZTMRNWLZUV634TSE/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/45', 'v2.XYD7I62L3UO6XVH4CVQJ6M5I6W/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.GDG4DVLTVKY7H2CFGMQ6PCJSQ6/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/46', 'v2.WEPPO4GLHB4YU77LPR3KAY346T/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SWBZYONTTWA3ZMKCBKLIY3TIJA/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/47', 'v2.ZM3YTWWL7VIMRQHS7TEVDMW6LW/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.62IGYCMMYB2HYE33H5EBHMF3EK/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/48', 'v2.TZ7SQHK5KCGKB5TER56HI2AKCU/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.J4CSHULIAN3H7QXHKNUZHVFIBQ/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/49', 'v2.EE6PI3BNJ3KXEEQQINJEOMIBVD/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.WWZH7YJWCJUEKVQLUHK5J6AQF3/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/5', 'v2.Q4TESESBGWAIVL37MQMLHTPQCU/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.72ABZZ6KULF5CXH4LXU67VSHPT/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/50', 'v2.OHOF7QJ44YZFWGXKVEWXKCZ7UX/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.2XRYY3XES7PXW4HDHT4BZZF5D6/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/51', 'v2.RBDGB4OEKJNNFMNPNM6HF6QL3O/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5F5I3Z3CCRW63S44YQOCRTSHB7/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/52', 'v2.ESOJBTSTYNXRJOMYISCRHGGGY6/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.UVEK77DRK6OQ2NRRSPZXMLNE6V/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/53', 'v2.3GRZDBMKQNUV5SEFFUNJPDU4C5/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.PUJAZZPMA2LBN4RMAYE76BA5N7/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/54', 'v2.WM4XTPBYODWHICTHQ33MPJVPKD/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.3DA3GSXFFQBCA2X62U27VMQRNU/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/55', 'v2.L4OJP43NIEQOXYEV2CG6M463UM/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NCH7HA66UYMIH77LSTDSRJIJJU/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/56', 'v2.IGCYHUM4HLGNZPK4KKPDPYC3RC/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.O7XZNYGQZQH2G4BVWFXJJQ75ZF/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/57', 'v2.THVVUEMHDK4YYIP7JRMADAR4HT/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.Q6SRIE6NWSLRA7KMR4DE4PFXVG/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/58', 'v2.DTVT55JRXZVFFGFNT35R5SFRPV/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.HDJFIW233YKK4VA42KIJXYAQWI/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/59', 'v2.NUB34YKWD7T3SGOQSVBJKQGLVP/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.YJN2FHYR6YAQRLYIURRJRKMFZC/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/6', 'v2.IJJQSAO4USCMVPJLZMH6LJGNYG/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RZXRU2LYG5FZDROBGQPQLKWJ5H/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/60', 'v2.U7G6J5L2PKPPOANHCH62MG5AMK/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NQFVYIU5KCQ5CYRP72TMNBK7WR/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/61', 'v2.FFW5JZN76KBP6J3SUKAU6JHPNT/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.PY5WQAFC2XHYEXFQL4WQPNQWXV/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/62', 'v2.FHSAKN4RX7QNRDHSQEW4OKGFKC/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.GYQVFOUYSRW7W4SRAGAXBI5ZIA/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/63', 'v2.TW4AU34OXXQY3AAKC4MADIFVHH/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EICBYQJSXFALS5JALWOR6S3CWV/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/7', 'v2.5Q6PGUOOMQT4GYHIAYERILYBFF/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.HT6TZUMP26RPSQFM4TNRAYLBB6/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/8', 'v2.LYDMRE7XHLTKZ4BXCVHWZI3XRE/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EAFUOOIAHKXL6QYUXYQFEPWJX6/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531),
	('~fleet/count/9', 'v2.42GHY4NXDG6TEGY2YSEVRCRVCX/v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JB53AKELVPFMYANJP2752QBUZY/v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798967034531);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store c6d671344797038e2aa717244ebc7dc0', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_replies VALUES
	('shelf', '01a2d0c5c73fc570d9859acef5183351', 1798799552271, '{"failed":"no scanner"}'),
	('shelf', '01a2d0c5c765fb9488fb39c0fd250576', 1798799552348, '{"value":"counted tuesday"}'),
	('shelf', '01a2d0c5c7b16f3d68f31d6fe89bc1e5', 1798799552411, '{"value":"counted wednesday"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~fleet/claim', 'x', 'v2.ZWMCXQX7JIELNFUQ775ZKL6BPW+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798966675435, 0),
	('~fleet/count', 'x', 'v2.RNKFWDHGUZETCIRFDZAASQWNIT+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798966675435, 0),
	('~fleet/parcel', 'x', 'v2.FTTJOIAED3LIBZ2QBGBFX7TRAG+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798966675435, 0),
	('~', 'x', 'v2.GJ346Y62LQECPMNSDAK2UIXRBA+a-7-8-5ni0dxzfrs0q~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798966708112, 0),
	('~', 'r', 'v2.REWG6FGDIHWRUXYMFDSFXQXPWQ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798966999080, 0),
	('~fleet/count', 'r', 'v2.KZEAEOXXIOX7PPLSFT4EMAOGMG+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798967002257, 0),
	('~fleet/claim', 'r', 'v2.ZPWWWCON2BPIKYRO7UGQ42XSIJ+a-7-8-60tupgwdk107~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798967006515, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/count', '', '', 1, 0, 0, 0, 0),
	('~fleet/claim', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2d0c5c2a18df38cafddc94979fb94bec0', '15566'),
	('01a2d0c5c5f399186271a130fdbfd98b9248', '15589'),
	('~00016655/+3b08c837a015df459ae203666944a21c', '15598'),
	('~00016656/+3b08c837a015df459ae203666944a21c', '15598'),
	('~00016656/+3b08c837a015df459ae203666944a21c@7f0518053e1649763ab2b45d/01a2d0c5c71788045b0be22945a3356a', '15598'),
	('~00016656/@7f0518053e1649763ab2b45d/+3b08c837a015df459ae203666944a21c@7f0518053e1649763ab2b45d/01a2d0c5c71788045b0be22945a3356a', '15598'),
	('~00016656/@7f0518053e1649763ab2b45d/+3b08c837a015df459ae203666944a21c', '15598'),
	('01a2d0c5c5f399186271bcc1172c97ca6fc7', '15600'),
	('01a2d0c5c5f3991862712eb316a31edaedf2', '15601'),
	('01a2d0c5c5f399186271248b48ae459b7aff', '15602'),
	('01a2d0c5c5f3991862716e87303508dda3d8', '15604'),
	('01a2d0c5c5f399186271f7ecbbb6523021e0', '15606');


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
