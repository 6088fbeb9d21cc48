-- Written at 2027-01-01T10:23:08Z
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
	('acme/01a2d0c63f28e8898f48d247748d29fc', 'signup', 2, '01a2d0c64094b33f0a93098d0be24cfb', '01a2d0c64083d91ca4dfaa72279e95c4', 1798798983299811, 1798798983299811, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798798983;v=2",""]', '16304', '{"id":"acme/01a2d0c63f28e8898f48d247748d29fc","definition_id":"signup","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798983;v=2","history":{"quorate_prefix":"acme/","quorate_workflow":{"start":"01a2d0c63f28e13cd144753b1bfceb5d","entries":5,"wake":4952398983302118,"mail":"none","build":"1y4okvw.3","build_from":3,"order_from":3},"run_version":1,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798983299663,"ended":1798798983299665,"value":""},"1":{"name":"#version","kind":"change","state":"done","value":true},"2":{"name":"#fence","kind":"undo","state":"done"},"3":{"name":"terms 1","kind":"step","state":"done","began":1798798983299736,"ended":1798798983302042,"attempts":1,"value":"terms 1 outage=true"},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798798983302115,"due":4952398983302118}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798983.2994246}'),
	('globex/01a2d0c641fb281d5906ebfcf5118a6c', 'signup', 2, '01a2d0c643d34be8fe8b7fc64c78d3f4', '01a2d0c643c608361000d67aa756ff43', 1798798984134123, 1798798984134123, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798798984;v=2",""]', '16323', '{"id":"globex/01a2d0c641fb281d5906ebfcf5118a6c","definition_id":"signup","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798984;v=2","history":{"quorate_prefix":"globex/","quorate_workflow":{"start":"01a2d0c641fb3ff95da0bdab2a221186","entries":5,"wake":4952398984136686,"mail":"none","build":"1y4okvw.4","build_from":3,"order_from":3},"run_version":2,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798984133991,"ended":1798798984133992,"value":""},"1":{"name":"#version","kind":"change","state":"done","value":true},"2":{"name":"#fence","kind":"undo","state":"done"},"3":{"name":"terms 2","kind":"step","state":"done","began":1798798984134050,"ended":1798798984136638,"attempts":1,"value":"terms 2 outage=true"},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798798984136683,"due":4952398984136686}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798984.13388}'),
	('periodic/audit:ticks', 'audit', 2, '01a2d0c64b2c84a4045aca2a055776d8', '01a2d0c64752cdb088dbeb40d72e2456', 1798798985042521, 1798798986028551, 'DONE', 2, '["done","",""]', '16334', '{"id":"periodic/audit:ticks","definition_id":"audit","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798986007,"began":1798798986028,"took":77,"by":"vm:25202","input":{"tick":"2027-01-01T10:23:06Z"}}},"context":{},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798986.0165455,"finished_at":1798798986.0284588}'),
	('periodic/audit', 'audit', 4, '01a2d0c64efb4eb942ced077f4a0bbfb', '01a2d0c64b1883d94033bb3e1495e27d', 1798798984263289, 1798798984263289, 'RUNNING', 4, '', '16335', '{"id":"periodic/audit","definition_id":"audit","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1s","tick":"2027-01-01T10:23:08Z","key":"47b79316014d6b2bfeeb52f839ad7c9d","last":"2027-01-01T10:23:07Z"},"quorate_reusable":true},"context":{"as_jobs":true},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798984.263115}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/notice', 'keep 0 through 0 history 0 unrecorded false', 4952398983256044, 4952398983256044, 0, 0, 1798798983256044),
	('~retention', 'job/import', 'keep 0 through 0 history 0 unrecorded false', 4952398983257396, 4952398983257396, 0, 0, 1798798983257396),
	('~retention', 'job/audit', 'keep 0 through 0 history 100 unrecorded false', 4952398984054127, 4952398984054127, 0, 0, 1798798984054127);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('periodic/audit:ticks', 12, 'fleet:unique', 0, 1798798987034803, 2, '{}');


INSERT INTO fixture_schema.quorate_history VALUES
	('periodic/audit:ticks', 'failed', 1, 'audit', 1798798985042415, 'fa11be082c7e697afcb35453015ce5d0', NULL, NULL, '{"status":"FAILED","error":"books differ","context":{},"history":{"quorate_job":{"attempts":1,"sent":1798798985008,"began":1798798985042,"took":49,"by":"vm:25202","errors":["books differ"],"input":{"tick":"2027-01-01T10:23:05Z"},"key":"e46563e73a7489a5daeaf393a2f31143","meta":{"quorate_unique":true}}}}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(2, 'signup', 'acme/01a2d0c63f28e8898f48d247748d29fc', 694067333380, 4952398983303, 'workflow', '{"id":"65581f3b4f41a57412b86f3f588e38a7","kind":"timer:workflow","created_time":"2027-01-01T10:23:03.316842078Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(4, 'signup', 'globex/01a2d0c641fb281d5906ebfcf5118a6c', 694067333425, 4952398984137, 'workflow', '{"id":"5d0e7ab1c62d5fe3f4ce81870a6ba6d4","kind":"timer:workflow","created_time":"2027-01-01T10:23:04.146836184Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(5, 'import', 'acme/01a2d0c643ea34a1a45a097a81196c5c', 73728578581, 0, NULL, '{"id":"01a2d0c643eab9d98ed97a278dbba8d2","kind":"start","created_time":"2027-01-01T10:23:04.170991935Z","received_time":null,"data":{"$value":"users.csv"},"meta":{"quorate_prefix":"acme/"}}', 1, 0, 1, 'no such file', 0, 0, 0, 0, 0, '', 25, '', 1798798984184),
	(13, 'audit', 'periodic/audit', 1053900318748, 1798798988000, 'tick', '{"id":"47b79316014d6b2bfeeb52f839ad7c9d","kind":"timer:tick","created_time":"2027-01-01T10:23:07.003011383Z","received_time":null,"data":{},"meta":{"cron_tick":"2027-01-01T10:23:08Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(12, 'audit', 'periodic/audit:ticks', 1053900318732, 1798798987002, NULL, '{"id":"d5cacf49f88de8a4c2af54333396aa2e","kind":"start","created_time":"2027-01-01T10:23:07.002948872Z","received_time":null,"data":{"tick":"2027-01-01T10:23:07Z"},"meta":{"quorate_unique":true}}', 0, 0, 0, NULL, 0, 0, 0, 12, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('periodic/audit:ticks', '.error', '');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 7, 0, 0),
	('~fleet/import/0', 'v2.JRE2VGCRR24UXAEOFPO2WYZ7ZG/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.X4E3Q5MJMFKWBOZABYCJYBTDZC/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/10', 'v2.CXXBMOCTK36TTYJ4SGRL3NGFK5/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SIJGM6W4KGWRXSLJNL6B5M7Y2R/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/12', 'v2.7GM6E62S3V2RNPIMEQN3MZYGKR/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6YGGW6QUPCL2I57YSA3IGRSQS4/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/13', 'v2.ONCJYTVP3DZ7TPTQMCGWN5H7LZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7U365R4LL5ZKWZSWDMNS3MXITW/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/audit/53', 'v2.WXYQE7BBWAHIWELLVYSGWMGUSB/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998872107),
	('~fleet/audit/0', 'v2.CVIMVHE75O2OVRG7LIW2CSVY4L/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/1', 'v2.FJCG6OVGGFABLYXY5CXTNVYWCL/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/10', 'v2.FVTPCHCIWQUKFNTWKXI25RNRVA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/11', 'v2.R3YCQP6IG6BEWLC6JTAEJAEY4P/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/12', 'v2.AR2K5LAXOH35JFJRGHJCTQVFIM/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/13', 'v2.77MUQU7EN6QPX5N5RNA3BYWNKO/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/14', 'v2.LM6DSQBJT6HKIGKNVUAA4CYGOW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/15', 'v2.RCUNTE3MQG36VFX5QFMCI4PVOW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/16', 'v2.Z3ZTTO7VW5OIZK422LGBTQB5AC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/17', 'v2.WAD34UYMZPS2MPTO6IEGPB2WLI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/18', 'v2.HYGRZNYNQPSXTMY45OZPHQ22O6/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/19', 'v2.J7URPQ6FX7LSOBE5FIIQZROU4R/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/2', 'v2.RHF3RIXUILBFTR3CO2YLDWDQJ4/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/20', 'v2.JND7EBJKOTNSFAJ4XFB3XAXYIM/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/21', 'v2.3KMMQYCW3BA6XVII3ZS3MGVM3Z/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/22', 'v2.X574CX5RR5MFWQ3MAQ6T3B6VRN/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/23', 'v2.XSMTZ2ZQXJPF7THQJ6V5RMJQTZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/24', 'v2.FZUMRX7AWYR5WHIN7IBVDBTOZB/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/25', 'v2.3NEULGWOQJKXKUH6VKJQVV5E5L/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/26', 'v2.CRU4GONQAB625CS6YRD6XSU4H5/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/27', 'v2.BOQQYUFCW5OSA72U3SVUH766NW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/28', 'v2.MMDRFKEQ3NGAWSL42DOXO5M7UU/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/29', 'v2.QN7OLEGPUZO7IWMLZJXSW76BRC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/3', 'v2.HE73M322IEWYLMCUUIE6OPYB7G/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/30', 'v2.7SVOCHM7AVCUGGMYSQ54BK6C7M/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/31', 'v2.I4KSHPBP2FPF6TEAKUXHU7VVWW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/32', 'v2.Q34H7RY6ONY7UCLSCUAOS753TB/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/33', 'v2.NDR2DGYQRLBNBALRSEK4UV5GP4/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/34', 'v2.37KEL5WRVR2GUGXNUI75QT3BQZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/35', 'v2.PZX6BH7L7UZMYU2VA5XWUUASXF/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/36', 'v2.KMT3CME5G24W5BR3VW2QVAT2DI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/37', 'v2.NBOCRY3YYP3CYAABKDGUIVIQOD/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/38', 'v2.ZPO53JOGRDTAQXBQTGEXKW4D56/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/39', 'v2.ZKXKRFAREGZ7Y25DFEBG35SB22/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/4', 'v2.TOQIW6K43T4OV5PYK2JIUFWRPQ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/40', 'v2.YZUCIEYR3NTSJCIDPGARMN4S47/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/41', 'v2.UQ2MLQHBS4UNYOP5RGI72RUXUZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/42', 'v2.5LZI4RL7GX47YQAWCDEFKJD23B/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/43', 'v2.NHIFVEBPUE3YKF5UEQI3WFOVUT/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/44', 'v2.HVECVKPIO2CMBHB4MGBOUIHAAJ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/45', 'v2.XUPJRTG4G36DBBABDUIUJMDY6G/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/46', 'v2.AYHX2PSQ4NPXZES7NJIQPXY2W5/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/47', 'v2.SPP2IUJORQ2LZKFY5FZVKWY2TA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/48', 'v2.Z2HESGEKBNK2CVEMWXUV7BX7PG/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/49', 'v2.JJA2VCTVWYPQSK2CXEUDBCUQQT/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/5', 'v2.WD2HBJOTFQIYNN5WYQCNMVFNHY/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/50', 'v2.6YO5TSXCGIFYIDXPRZ247I4VPV/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/51', 'v2.MKB4VGRHVLGGSSKK5MAPQ27LEW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/52', 'v2.EGB7T7WEZBYL7VGVXIT6YM6HNH/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/54', 'v2.YYHE4XZ2BG5DXEHG5J4PYIPEBI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/55', 'v2.4TK4EEUJLSVHBYDG2PFTEOB67Z/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/56', 'v2.ITEMH6GJHSPNT3YCKJ3B4IXP36/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/57', 'v2.IAVYY23NUTTYOMLKMMJPFF5N6C/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/58', 'v2.ECKUN2NU4S5WAE4QOXFJYSMBKJ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/59', 'v2.X5XS7CMAP435TJF76T3SKSXFRZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/6', 'v2.V4E2NF37QFDZYA6DA6FTJBPWBK/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/60', 'v2.C5E5OE2CS6PSHLECBYCFCXDGSN/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/61', 'v2.7ESFDP7PVDVQWAMMXVXLSKWGKE/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/62', 'v2.Q5Z2FWV7I3FFWWU6T3IONFO4KK/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/63', 'v2.CU4FKWIV5FM4N6O2C2UCZMU2ZR/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/7', 'v2.AGYBRL5VJBTRCC6EREKTETGARQ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/8', 'v2.PKUXX6K4IBRT4TR3NXNXUPEHUX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/audit/9', 'v2.2FDXFFL3KOJPDWSYLATZHWJVVA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', '', 1, 1, 15000000, 1798798998879648),
	('~fleet/import/1', 'v2.NFO26AHYFUHAQ5LDDOALSIEOGR/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MSI5B6MZGZVJ5ETOKNB3AWYHSG/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/11', 'v2.V6CZ6GCKPU4WA2WZ5WLRU4GV5Z/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.57C2CKJY3V52A5ROOP2XGLIUNG/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/14', 'v2.O4ADEZGIRNNTRDKSNKOJGM3DKP/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RMG4FWNMRUFYCKPTHDQF57OQAM/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/15', 'v2.GXAJCJU6E2VY2YGZSD4AKGYG5L/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.W77WCWAFFMZQSWB53XMJCO4UW6/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/16', 'v2.HRFPFCVZTEK5GAU5AH4OHM7CPW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ASBRI4IBZXWCTLXOBUHAVXWKA7/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/17', 'v2.CDCDIQXV4YJOPLY3OBTI4XPWDA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ECCKPEQXPDG6K3WKMKV2MGQAVV/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/18', 'v2.VW3ZK7N6K7O2ZNZ4W227Q5DBQ4/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SQXNPCEOIFOA7BVWSJIBENW25G/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/19', 'v2.KHXTCWREI5SXLMMENAVFAA2NZ5/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.CU7NGNYAQX7PJ7K3YEH5BEMXB6/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/2', 'v2.GGOVEPSG4AEFUDG26XLSGUYM3M/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NR434TJRQZ5EITZ7M27CTQUWM6/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/20', 'v2.D4YVJYNU6RH6ANVOMOJMXQO5XX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RKM6PFOPBDRBQ7734WUHZM55T5/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/21', 'v2.HLKI6TX2J7RHUJQG2267PC64PZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.C2AYLYAOAODEIMT53VRTXFH65O/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/22', 'v2.OL4XALXYMFO4OFNLOVFVKQNDQS/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KRFH5M63QD4MLGD6M2KK322OUX/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/23', 'v2.AVOHYPR2VIEVFDUTMTGPWYTZPF/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.IU45GE534VKNZSKCUNHZEY7VQ2/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/24', 'v2.HOLNSPQFMCSSC5FDHG3NEDRQ2J/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.S7DS4KYHOIVMOSWIY2WHNYCFDF/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/25', 'v2.367CH3LEZCCMRURD6NPT4L6M2A/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.OKPPBEQJCFAG5JLD2LZFQDNZOO/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/26', 'v2.QLTQBRSSOUBG7DWSAQ236XRVGZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JQKKZUSBKFX4B2INYV2EF5GQ5N/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/27', 'v2.B42H4D57EHKNWNCU4GWBX3F4MI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ZWIP2UNBUZOE3INANZME3JOBCM/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/28', 'v2.CM6Y2BUJGCNNBSFWR47LY3MWZ2/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.TZCNITRBBIVZ43OHAXTFRJIRKD/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/29', 'v2.MIIAMIC5VD4AQZLK5ZT6YAOAQC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.YW5GUJI7RBXPIJ6RADPYGCM644/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/3', 'v2.XVNRWT4MDJDFDJGRRWD23O5CBO/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.OAPQSTYJUZBZZTKE65BKDN3TP6/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/30', 'v2.LB77IIUFQWWURIOB57GZ4AC66V/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.LOUFIBMRU6GRZKEO6DOJQL7QNO/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/31', 'v2.6XTPD5GSMDWRYSSF3FH6TDJGPP/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QV5AXXPVL4ITP2KYWQ2N63HL74/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/32', 'v2.O3RSPPXNTZJQMIGPPU4BEJ7LQU/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.TVAO64J2I6GYTEQXJCEZL7TVSX/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/33', 'v2.UL4FSLZUQGXJ5VB673JWBETL2U/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ZPCIQHDLNMSLY2FLS5GZYVVLYB/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/34', 'v2.OU32TT2SUUYXKHZFCWHJJVI2YS/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.K3W2O3WVHD6A6R5LE3XDCZVXJJ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/35', 'v2.ZWMCUITDZZ3NULJQSQLQEGAMGR/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.U2GUUMCTZB4Q4EDPSND7ZGQDBZ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/36', 'v2.6VMGIK7KDZB7IO7OIHVPAUY4KQ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.B3CYFUJNFYVELD5FSRL2WG2ZGS/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/37', 'v2.LDIJOFV2ZDSPMY7H52R6JCQAUA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7KYHEO62WMRJODXFZ6TICMPK5L/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/38', 'v2.SRHMEPCZS3MNHVNP6LO62C72BI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7OEPTSNWBIGM77A7TPWOZWCIOG/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/39', 'v2.LEYDMOKHR7WMLHJQEKAKFHGMLY/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.GN4VMB5V7FJNGLQKMUGEPSS2WS/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/4', 'v2.DCVG6GWFDXX62QD7A5W5KOAMJ4/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.FUB22SHC262U6QTAEHVVPEXLQW/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/import/40', 'v2.TG4SKIWKXDGKTTKILY3FGIVU7H/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.F5CIEILNA74GDZGMTXVP2AWM5Z/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/41', 'v2.DAZMMRG4R4OOGU3LE66CYBYGDC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6CESRDRRCC47SUYQZTLM7OMQZI/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/42', 'v2.HPG42TRZH7BN7T6CVE6NRGCBSC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.27REPE5CUXXMMV26GH5IFGTMC7/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/43', 'v2.YVUDWL3ECPMLYZNYGXG74RU6FN/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.GEMVUYOSXUJQI36IRPLL6EJH6M/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/44', 'v2.J42SYSGFCYT4TOODQNI4WEXGSX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5I4KTILKMRR2HBXQLUR3LYTMBG/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/45', 'v2.CENIWXKNCBERZKXF7IBVFDL5SR/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6BQLKPYJAQQ22K3KLDYAGX4PKA/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/46', 'v2.ZNB6JR6MB6P4UQW5KOLN5AS2NN/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6S43YHBA4XEB3FZPW36HGDP2VO/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/47', 'v2.VNX4VAKADI5FKGSGUWHMLPLW7M/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SP6PP7XHQ6NM44CXOV6V5EPBVW/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/48', 'v2.QONDYKLN6GVPFMOTUBFGWOMHTF/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RW2VV5PDQJHQ4XWPEVYE43KKWQ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/49', 'v2.J6YM6ATWW74QVZVFLLQ7YYWI24/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7CNX5MDCGAEOXBYGZKWLL25J53/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/5', 'v2.PU26QVUKJZTROWLOZJTGGRWKC7/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7UI2EFVWMG6XKDOEKAGLXQMD2C/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/50', 'v2.DY7ANO2HT64BQ5QJNKQ7K52325/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JCRUQKU2Z3EXXE553DBQGSYO7B/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/51', 'v2.G65H7WGUGXOACXYT4JTZYKG3RW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.YYGLQ75KRJQ42E7ZZ5WYKOFP4A/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/52', 'v2.FZGA3G5WW3S5WWNUOD5GSLVPKC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.2ME3DKM4P7VWNKOSSD57OE7SZR/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/53', 'v2.TMRBRQBISF5NX4HKKUFJMEA25P/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.IKYZJE55X5OFJ566ZHFABN22YQ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/54', 'v2.2XIKIJ2XUQDXL4FCD62ICVS2FG/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.D6JZC5UGCVKZHKLDDJLKFCEOLE/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/55', 'v2.665SCARZFQN2MI2C5BLIPFVAMW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.P2OUASQ4V22TXRBLD5JKH7ISW4/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/56', 'v2.H7U4KR4K7N26I7ZYSLZRPJWBW2/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.CHL2ZPCJUHOB7MRKLKOHS26EOB/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/57', 'v2.L4SBCNYIHLH34T2HAC6JBR4EM7/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.AYIAX3QWEP2VSHRLF7TUQBIQI2/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/58', 'v2.RIYCMFF4L24MAVO4YBNHT42MFW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6TGQ6DOEBMXGHH2GZXQHX7RBNO/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/59', 'v2.62C4IPLJEVFZ4MUIINZYPOT34J/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QFT5GHWT4N6NBSPBJQYU6LHRKD/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/6', 'v2.5Z2A6NFFTAZSB3RXVO5RPSV2KW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.44DPTN2WEABJRM2XNRGNLXSTO7/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/60', 'v2.XDMDC3APCHHG7BP6Z4GPYTGJJY/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.A2T6AFF4ZIILJKFZYUTGM5TBXV/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/61', 'v2.Q2ORTMX5HKQKZ5F2TLQRTVX4S5/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SIG3YY5IQ32WZ7C35VQY43BRPW/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/62', 'v2.TNAPHRA5DKZWDRLLTGX6WCRACA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.Z4GOPZKQ7L4NLZM5CVPBNYEOPM/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/63', 'v2.Z3X7NO3P7G26VJRQFFSCUCXLLZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.47YSI32BDUG2HSSROOLUBW5GFS/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/7', 'v2.OLDF6ONARWEHUDFIE3Q3MX72FL/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.BW42R27WISQXOM65AVQ3QQ4VME/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/8', 'v2.ZNQ2PSTBEFNBIHA2HYEF3A5HR7/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ZDOULQDOWJPE3XGIHHRQ7IMOFY/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/import/9', 'v2.IY6KGAAONMBSELQMQUWJECQQXQ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ZWERNG2DTQE6OLXK7GXFYVC4PY/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/0', 'v2.MWPNY6OIA47VM3NAFEVZMXBHPU/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.R53WTUQJ6KKMGY6DVQZIM7PQP2/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/1', 'v2.GA323N4NNU65RBV3GBTXB3CJSU/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.BOFXZMCGGFRNZ5QM72KN2GTJN7/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/10', 'v2.22Q64RTKZ25KEVR6NAHNW2DTHX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ABANNZBIAKSQ3FEWPSJPATW3US/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/11', 'v2.KCXDXHWZBD4Z4FVTGIRG6LFYSK/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MLVZCCPLSEPCXVTKTR7NQ32WHF/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/12', 'v2.V66V5SESFFYOKHB7AD7JNXCXJI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.65SNXDBLE4TDMZYODF25WAZZRM/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/21', 'v2.LTO7WWMBAOZRWX26ZNHV6RXRFX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5CUERIM2EJNLJISBIA5WGGMT2Y/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/1', 'v2.QAIPER5UESCBACSRQZE52TEBJG/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.CFVK54IYT3JPRAQU4OSNYOY4ME/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/16', 'v2.54QLH4SY5GQIKTRBLTPBW77FJN/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.LINVW6JSS74K44RMKOBVWXCY6U/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/18', 'v2.ANDDH2LDMH546W2X7ZVVUHP4JT/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EWTTWACX2YDHAKML76AS4IYFS4/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/29', 'v2.UJECVOIZL2O3Q3I6H5RLLVJCTA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.663NRKRNCGRJFPNTEWA5LURJ4N/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/30', 'v2.GGSNYDV6BC7KGJVWNVR4SERYOX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.FYCJC6BRAR3WU6T45ZNETFUMPG/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/33', 'v2.XR3ADK4EPR56RLQ7U5NBQ2K5KD/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.HUZ5O2TSEC7SJZKHI5E2MZ5XLV/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/41', 'v2.MRAHPVVZEY4XBSQPBHTYE4PIJE/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.A6OUFVH3L6MV4DUUXTIRISVHMX/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/46', 'v2.U5W6WODOZP5XSYGM2FLIJ4UHEE/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7ODH6SNW7HXNSJGIJCXYCIT2UH/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/5', 'v2.YUM5OLBIOO725LVXK5HJVFC6KR/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6BCQEJQG42SATY6BGXUHWCEZNJ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/50', 'v2.HE7T73FHCJKOTCUKVS3BXGV5FL/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.REMBPQOJXKTCZ5VP63ALGDFY6B/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/51', 'v2.MNR3L5RJ4TVTFLQBTTFLVWCVQR/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KW447NKRHDR4CJ5C7QZJ6B64XG/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/53', 'v2.IIYXFOTOFARZY3PME44BGNYCN2/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.D33LVEJ3U7N5XDTKZXRBGM45LK/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/59', 'v2.B4AJ6TSJNINRGPAFBZTHDXA2XI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.23SNDATXUGVAHVQLEV6URL647U/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/61', 'v2.LFTM547RYNVEOMC7WBMZHSVCTN/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EOUIN6QPWLH7NMIRP7MEZ3HUYV/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/signup/62', 'v2.6V4Z5Y55LINEZDQDNDTF2C6WXS/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.LV33XWUWYP6BNWUB7OJUDLXWSW/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998919408),
	('~fleet/notice/13', 'v2.KF4IGBZAEYBGBSX5P3F3L2H67L/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QL3CGRJ2V2OVIZD4SJ4F45KGNA/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/14', 'v2.X5YECYUWXK6YOWPSINKRQA3UJQ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5GGK3632GJGC7JOQO7DNURMAMM/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/15', 'v2.R5T7WAEBWEO56PM5ZVIJSNJ46M/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EPYNO6J3SBHIMHYW2MLDXEVQMZ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/16', 'v2.WUVPVELN6JDP62USXUZBS7B4UA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XSDJIK6VQKX4LHGPTDIKVMI5TF/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/17', 'v2.BI5MEEHJDY3AJAYMGXDPZRSW3E/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MF6WSFNQSRQKLSPOCZMFSAUJ7T/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/18', 'v2.2C4M56HLN7LYMLPMDG5HBTPRB3/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5DB2YTJOLD7CP4GT7ZA4ERSOBD/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/19', 'v2.NJVMN6QI7KEMZ2M77HRVX5QXXG/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.PJDJU7QRFFBYQ4SXAO5LB5ZNQK/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/2', 'v2.GULBEVRTMQ76P6G73QMQHSMEAM/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.YJQMNEIIQHDXEJCGMYFO7X7L7H/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/20', 'v2.VFI3ZM5NQNBY5TTOFVE7K5WSAO/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.AMVA6DVAU4IJSGVNYBKB3ZBCG2/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/22', 'v2.HYAWNTUJRTEISQRPO4SBC4E2VT/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.TO2FONX2FVPKKHTKXYLY4ECC43/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/23', 'v2.TPFXPUDMCDIRQT777FQI23CG7M/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NJU5AY3MMJGOBMCJ5G7UF335HV/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/24', 'v2.N5D3M7Z2H6GID2K3IOCJGAFK6I/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.U26LOWJF2SP2M7ZF7FIOYPM4ON/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/25', 'v2.BC55RJKSWBRIKZME4BOBTX5END/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XPCXIKYUUDSFKZIRKS6QXEFOEX/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/26', 'v2.RHWZIS6FXYIJ2TUIVJ5ZAWJPQZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.H2LVOWHD5NNALSPX36UMOLPA6V/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/27', 'v2.SPXE4VEU7KNWTTRJTRIZQU3BD6/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.HEYCBMFCIEGRNRL57734SRHSH6/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/28', 'v2.PXFPJW7FP53AFYOJ7E4JNRT6J7/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.2WTCRPRXMTTFSDFC6WQBLQRVJV/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/29', 'v2.A2KORKY6M42TPBAZWTESJZJGTY/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.556EDPK7CSRB25MJMGT4CNVGT5/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/3', 'v2.DGS5U5ND25YQNRDQPOKF5KT6PU/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.22AZD7KECYYJCFRH477ULJIBUY/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/30', 'v2.R6PRF42H6B3U6MBTIZV32BRHRF/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JWT6RNJCYUOTLEORJPSFWCRAQU/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/31', 'v2.UJR3WOSRUO5QWPCGNQTERZ65OZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.WV2AAY72BHPH5K57KREGNOM2PZ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/32', 'v2.O2ND2FFO6JDZOZOK25HFWAA4UT/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7XTDVADATSNEYIXOMHBDUIKG3F/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/33', 'v2.UXMLYKWERJU6MCVJIARTCINJNB/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.UAD65POSANXNODFYM2BG7CXAEE/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/34', 'v2.OBQUPK2IIK5RHWZE4C236T6TBZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XMLCZXAI2TR6V3AFLP5NWBPMRJ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/35', 'v2.NV3HN3P3KZ6MUX5HSVUCD3BSR7/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SCG2POLTCQVVLP2QIU5P2UCZDM/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/36', 'v2.DBWFOAAOYESTETMAQG34JIIMQX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SSJ3U7GHEUPHMMG77HFXXDHSBF/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/37', 'v2.UPKRGIJ27J54CFCFK3ZZGPLTH7/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MR7QX4GD2DV5GQAU2UGQDVWL5J/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/38', 'v2.QEMPSBRQAAAHVU26CMCRL6LQTA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.MGEYWKURRCXYKBSTTKJJOR5LEF/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/39', 'v2.RGWW6EKLPMXMIE7ZBJLLNU2CLZ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.O54YDYXKC3ILDYUO3NDS3HKHZA/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/4', 'v2.L6UFZJ3EA6SAOGQXRWQ5UTNWI3/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.PSU6HVBKVNGRW65UTWPYZYWTRT/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/40', 'v2.K4BAJ62UXM25MWEK5TWTRUA3VH/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XRWR7VDFLAQ3GZJBBXXNZNGX3W/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/41', 'v2.OQQKPFHVUXEVNI7H2RLFE4QVUW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.42P3T6AQ5OJ744HX7O2I3I4VX5/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/42', 'v2.DH4YIH7CH3SUWGLO6PAWJDMW2G/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.VIBZBJ34CPPQFVOWJXEERRBTVW/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/43', 'v2.DXIED27P2IADTDK5PZAQJWRWQV/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ERNTCPEQI37SF2ZUEWHQGTVCGN/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/44', 'v2.FRRVH6AZGVANZ6PSA244FKKZZH/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.62XORFFSA6GXFQAJTIEEL5473Y/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/45', 'v2.WG4LYODKWZUZQ5DGHLUQOYHJ5U/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ZNNTN66PKMECRYOCPLFZ3ELFIT/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/46', 'v2.JIJUVLULCGQNQJGQM52OTVKIEX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.PSJTPV2HRZBF5B57IQ4UMKBV6M/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/47', 'v2.4JRAVPJQK22AKMCCJHNLAPH4IT/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6WGXTS6LCLWHSBZLIHBNNKKCHV/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/48', 'v2.DIVJ4IAWNHPHI232XWFIITP7CO/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SGIL4FGSOEKNFY2JTIAMI7NOAQ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/49', 'v2.XOFDJXW4ZVC7QBO6XUES7EH5UF/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.EOGLJ2XZA7QYROMR3FESW2LFFA/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/5', 'v2.KBAG3K7V45D5TKDXYK2LRMXNNS/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NLGDSQ6GGBV3IN354VP7OR72K7/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/50', 'v2.VK6D2CP63LWLITYMPEG5DP7G6C/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.LGHZ5UPCABG33QQHHGPCOEKMAI/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/51', 'v2.DRLRRPRIWTTL7DR4GLQCARXMYG/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QT6ZMSVVJ7BAN6GSSXNOHFPY6C/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/52', 'v2.MDTDME77EDHOJXVYDIFTQSXGPJ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.VJVVIP7BXY6AERD4YWUPF2GHNN/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/53', 'v2.3BBQQYAE67NDZRTZIP6QIM6M7O/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.YEVXRYADQU2GBY46SZ4ZRGFSWH/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/54', 'v2.25ZJPEIG672QIA7F3AHCYMOFGS/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.CCX3D5VUQFCUC5JVFRU767SDNP/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/55', 'v2.PYSKVQOHI34CREKEWEMIE5BHBE/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KJI3PAELIKWGV5XU7RZGJ7U6BI/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/56', 'v2.UAPASGHU2J6SUMFHXHD5XUDR55/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5V5QIRWHYXA4X3HIZFA3FUTPIV/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/57', 'v2.BNIL6CWSY2PUL7GUQG7JE2H6NG/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.WZEGKGDFURWVA322MY2M5MHURQ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/58', 'v2.X4SUHMW6NOXSXRKU7AAQ2CHGO3/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RRXD6XI6IQFP7NXRRLNI5O7IFR/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/59', 'v2.B6C3LDQSNSNKXUUH2B2MCKU5S6/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.U242V7BWVPYW26PPYNNSCTKRJE/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/notice/6', 'v2.UHSQQRCCP2YRBDJ7IRBOTO4ANA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7NRIZXF2NQ55WERI4U5UBCQP6U/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/60', 'v2.GOMFFV2NZGEQU3CW4RL4YA5E3S/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.3ZHZZS4MRJZDR6IBHC4G3EW7LF/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/61', 'v2.F5G4YDQ6DCMZJSOBMF7MG4ON4E/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.35KFYJ3HMTTFDQQRXR7MDWZZEI/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/62', 'v2.N4J6IVVHY2X3NVMGKZTXPDWTXC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XUPI26GCPEG2Q6WTVANZAH7FWW/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/63', 'v2.WWX3WPBNJ5MSGM6WK5MIB7N6H6/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RNFYCTCODB6OVXXX7GI6TBKPWG/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/7', 'v2.5OOFIQQXRQUK6LLKQEPKF3SJ2S/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.YODAHA22EIB7EUWAIP54NHTSFI/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/8', 'v2.Q6JPR7CBVFZFXK7SQODCTHPUH5/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.BBAM3PBZ7QA2IGQJBSMY4E3ZNN/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/notice/9', 'v2.E7JLJ7SGLA5YKXQJZOZKSEOE7S/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.AFGRUBCBWGXLDFRIPK62STBF3I/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/0', 'v2.TA4OQYBYS5MBSQ2JBUPRYZ7HF4/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.PPXZPOWYNVSIW3B6E3NX2UQPKX/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/10', 'v2.FBQTPFJEDCUF7EB267SDCCZ4X4/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6GHWFTDTRSZS53EV6AHMCMPGZO/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/11', 'v2.LH2NZCP57UZXPFF66ZDS3GK3JC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.2YAWN2JOZNQLGY2YOZHF7X5EU4/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/12', 'v2.TPFMB365LEV53AHUKJPWTONQOC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.SANYDH3KDKWNLL3MCR4EOLQQB3/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/13', 'v2.6Y5ZGNNLVDFJUTGXNMKPK4RQXI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5QAWN4OIZ7DZBJ53XE4ZQ4TDPS/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/14', 'v2.3CZFD2RZFHMI2FPD5TQGZZBZRA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5UFHHN7CUH2AKPANXBBL6RMVV2/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/15', 'v2.OR7ZTCEVTFHUR5EVR2ICYR2TRI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.RACALZ7RD3ISIJX3CA7N75XJ5J/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/17', 'v2.IKQFZHHPI44FOVIFY7H4LV3OGW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.BZYGPCTQ5WZ7RYR6CS2GXE5CBN/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/19', 'v2.S27BO3DTSFN77ASBXVV6DBYFDK/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.DYCKP6S7WXGPVXXFDAZJDQCNAF/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/2', 'v2.HMCKCUDZ456LQAZWSNV22JN22C/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.7Q7ECR5UDOHBPQ6X5NGTAO6RYR/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/20', 'v2.BMIGMVO2EAFZW4HT2FO7X42WPP/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XL4B556P3QBUD4U6X5UB6PP2LM/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/21', 'v2.X3MC3OI23DK5LQLATHNC34JNM6/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.ZLD7D52ZVELW74H4SPSUM7ONXY/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/22', 'v2.KNPT24SSBZ6SFJ6HHFKSFTC7GX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.YXAMTJKGWXQRXIJ5ZALE7WRKGX/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/23', 'v2.77U5KHA42HCKO2FZJXE3GOQQIH/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.UQS5ZDRHXASFNUPLKG7PBZ3QUR/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/24', 'v2.GGP4V27PJJR5C6STNDSEDAHH5C/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.VTUGNAM3YNJCXLTVHDJOIBL7BS/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/25', 'v2.IWTCTUGTIHQDVYKS5T6TQZTWT2/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.KOVDIXIAPARJWRCZSS3WQJH2IJ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/26', 'v2.4WSDLR5YTMVAX7TYCUASACDSZX/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.C6UZDKTAOBPU7YW2HKIJ25NUMG/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/27', 'v2.DDR52IZ6DCKCPPLQL4IO2Z73II/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JXAFMPJOAWMPBTMFSC2UJICNBC/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/28', 'v2.WPT7KFH35I6AQD3OALTATC4XD2/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.J2VUD7NVHRDUDWNT5KNT4Q5UFU/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/3', 'v2.TANTFWFPFDJBSIXBLZKT4D2KOC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.FZWIN27WFYZ3KEKDWUUTBDPU77/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/31', 'v2.L3ODUZCIYHJFCX6MQJZA2BHXVU/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XFMD6AVJFM2OWJZKMRADSI5SI5/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/32', 'v2.A24VP7SC347NVAY2PHPRTR3CVI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JIZ7ISXFL4VWQ3RUMSFKDKOORR/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/34', 'v2.LLGZKR3QX42DCO65FWPCCHFV43/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.JTYHMMFJJD5UJZOXGSLBWGXKUX/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/35', 'v2.YB4KNYJMKC5UPMBHBUJDHJTDP6/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.W2UQBSMPBBXZEC6HLJFJY3NK2A/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/36', 'v2.ZT7WJMLLECOCMYKQQ4DKTGQ7EV/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.OYY4PVIEG3IHUPODSL7MUZTLFB/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/37', 'v2.5H5UDXXLX3YA677LJJH3BSFGFG/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.XOFCUJUQFWECDX65ACUZWWXTOS/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/38', 'v2.NMSVONMZFU3X64XGAG5RVZMYRI/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.6MJSFURHSD5N5ME7APU3NCFNJ3/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/39', 'v2.LHPRGGRSBOLPQE2KVRSNZTSOUH/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.S3RKK3MJP3SBH6BFFEQTKFXV4V/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/4', 'v2.HD37JPGGIG4RYH3KHQWFD7F334/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.TC6PKFB6LQ5C3B2VGOTWHHQGPT/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/40', 'v2.WYY3ZDGNYIJWER2DRWTY3VVNWW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.M7BZL3HUMZJXM76EQP7BW2LDQU/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/42', 'v2.VS5EAGBPAQ3PQKCIFBHMBJF3EQ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5HIGAWNLJPYUZZ4VY6S32NOABQ/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/43', 'v2.XXH2YH6DKV22LFR3UWFSVHKDER/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NJROLOOJUVNQX63BQUEH3GAIF5/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/44', 'v2.QXXQ5G7KIV6OG4ZJWKGDQMTZ7R/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.WMYA7AFW25MI2BAB3FANF6ANV2/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/45', 'v2.HNL7HILH2TCM7RRFNTAIJAKAXJ/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.BCJOHSRHCD2XBN65ALIFTD7KAX/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/47', 'v2.T6W5CRAZQTFXLCV6OVL7YIS3BW/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.M6QOSS2PB3BOXC7AYL2GXOI3YS/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/48', 'v2.ZEC66DCLZSAO54FN7TDB5HWODA/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.R4QON7PXA6ZALH7PAB64FO5KZ5/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/49', 'v2.ZALEIJJHEAVVG7TD5TWA267GH2/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.GD5O7T6X5KNSTYUPQEHZ5FEHA3/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/52', 'v2.PV4D47TJ37WANRER4356YXCD2G/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.4K4YLED5YVAFUEKS2UQLQPJPEY/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/54', 'v2.F4NYQHCOWE2FDREU2WIZZK5KQ7/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QWCZUT2WANGQOG42ODFH54LHDS/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/55', 'v2.GWKR5Z477UVQMDIIFIUIJ6TOWT/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.B5ZO4SIBX36MYN2WA2OTDO553X/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/56', 'v2.EFHW7MHPNYVE7PJ2GLU7RFSLXP/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QDSILXTGAIHHUS7U5R67BJPYQB/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/57', 'v2.2W4VAXXTTMGVJNNCPOPU3RQV2J/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.QDZHCGY7Z4DGFR7VLDDNFSECWK/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/58', 'v2.6IO5F7YCYXTH6GFRGCWUNFD5XB/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.E7NY4MXT4OPCRMJV5WZGXPMSYV/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/6', 'v2.73V5NPNRBVDZZK5TNMCPJF2NOC/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.V3CVUD5WNC46PBLHVSWWK5ZVBR/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/60', 'v2.6F7TRXW2XK3PYZGN2R4LWS5CO3/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.TESIQ5PNHI7CMYVJOI5WNTJOKT/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/63', 'v2.M7LVMXYXRULI43URQWLXPQ5Z2N/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.5AJVSCTPDWAH6KC4KJGM4I5HNH/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/7', 'v2.ETAXNRP4L2DR3O7HS5OZPNAZS2/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NARXPR3GOJZ3ZWLSIXWFLMVVMO/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/8', 'v2.CBIBMQZ7VMLLO3SUIPPQXKHKAR/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.NF2XI27HCJZTOGUB6LZ4THXT2V/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648),
	('~fleet/signup/9', 'v2.Z7YK5KZQJL6UDJCXSB2PBFN2ZF/v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 'v2.3Z6VUJ5PB4V2HTZUEK24SD3FQT/v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 3, 15000000, 1798798998879648);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store 6bdc8f02cd650e7eb963edf5cbfa5eb1', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~fleet/signup', 'x', 'v2.UH5FAYUCNRW4H22MRMVK4OPDT6+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798998358253, 0),
	('~fleet/import', 'x', 'v2.4X3JTJ24BBG56LLYV3XWAEDVT5+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798998358988, 0),
	('~fleet/notice', 'x', 'v2.BIOM4JB5PZFC5GP5EKOQYQ7IBS+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798998358988, 0),
	('~', 'x', 'v2.ZL4Y7CI54VRFVGAMN7RSB3XRVQ+a-7-8-18vqfa4p0vs4v~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 2, 15000000, 1798798998422584, 0),
	('~', 'r', 'v2.VY2IUOP7AGB3TCFR3XDXG7UUJ5+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798998810512, 0),
	('~fleet/import', 'r', 'v2.55UVIGEVD7W5X4IM7UPNU673UL+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798998816782, 0),
	('~fleet/audit', 'r', 'v2.XLTXSTFC3NO6TKR6TC5GAEYFJW+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798998825052, 0),
	('~fleet/notice', 'r', 'v2.OGMZJV76RQ7Y5THR2GOANPYZTO+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798998825052, 0),
	('~fleet/signup', 'r', 'v2.XO36HFONLC5GGUYWQP63IRGOGV+a-7-8-1vcp88mnvabjs~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740', 1, 15000000, 1798798998825052, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/import', '', '', 1, 0, 0, 0, 0),
	('~fleet/audit', '', '', 1, 0, 0, 0, 0),
	('~fleet/notice', '', '', 1, 0, 0, 0, 0),
	('~fleet/signup', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2d0c63f280e8a244c7a3c9f5098642e74', '16291'),
	('01a2d0c641fb14636a1973b903378a24b3b1', '16311'),
	('01a2d0c641fb14636a19751d58505c84b925', '16324'),
	('01a2d0c641fb14636a19febe300341801270', '16326');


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
