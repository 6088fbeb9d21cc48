-- Written at 2027-01-02T18:00:02Z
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
	('quorate/fleet', 'quorate/fleet', 2, '01a2d78e970ae339ea539647872d645a', '01a2d78e96c3b2d26fb51cb9811abc10', 1798912775875649, 1798912775875649, 'PENDING', 2, '', '2504', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["digest"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('cancelled', 'letter', 1, '01a2d78ea62b5e31b98ae76dbb8183f2', '', 1798912779819999, 1798912779819999, 'CANCELLED', 1, '["cancelled","",""]', '2538', '{"id":"cancelled","definition_id":"letter","definition_fqn":null,"root_path":"","status":"CANCELLED","outcome":"cancelled","error":null,"active_path":null,"history":{"quorate_no_state":true,"quorate_reusable":true,"quorate_job":{"attempts":0,"sent":1798912776162,"input":{"$value":"to cancelled"},"due":4952512776163},"withdrawn_up_to":7,"withdrawn_snapshot":{"up_to":7,"snapshot":"1798911586/2511:2511:"}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912779.7156901,"finished_at":1798912779.8071237}'),
	('failed', 'invoice', 1, '01a2d78ea7e5d22cc617c2ca713527d4', '', 1798912780261066, 1798912780261066, 'FAILED', 1, '["failed","","","no tax number"]', '2544', '{"id":"failed","definition_id":"invoice","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"no tax number","active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912776198,"began":1798912779786,"took":31,"by":"vm:25003","errors":["no tax number"],"input":{"$value":"ann"},"key":"01a2d78e98062d91731f19f2e44631f8","meta":{}}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912780.260855,"finished_at":1798912780.2610044}'),
	('draft/1', 'draft', 3, '01a2d78ea8bab15c8e3668fa8918ce3a', '01a2d78ea7d63a94bc898734642c9348', 1798912779787377, 1798912779787377, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798912780;v=3",""]', '2548', '{"id":"draft/1","definition_id":"draft","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912780;v=3","history":{"quorate_workflow":{"start":"01a2d78e982ef4a014a85a69e1da2d6d","entries":4,"wake":4952512780402558,"mail":"none","build":"1k8uf35.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912779787246,"ended":1798912779787247,"value":""},"1":{"name":"first","kind":"step","state":"failed","began":1798912779787299,"ended":1798912779961464,"attempts":1,"error":{"text":"gave up"}},"2":{"name":"fallback","kind":"step","state":"done","began":1798912779961556,"ended":1798912780402501,"attempts":1,"value":""},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798912780402554,"due":4952512780402558}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912779.787174}'),
	('done', 'letter', 1, '01a2d78ea80c4479cb9eb83fa23ec68c', '', 1798912780300328, 1798912780300328, 'DONE', 1, '["done","",""]', '2545', '{"id":"done","definition_id":"letter","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":3,"sent":1798912776002,"began":1798912780300,"took":45,"by":"vm:25003","errors":["busy 1","busy 2"],"input":{"$value":"to done"}}},"context":{"$value":"posted to done"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912780.3001866,"finished_at":1798912780.300281}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/letter', 'keep 0 through 0 history 0 unrecorded false', 4952512779468571, 4952512779468571, 0, 0, 1798912779468571),
	('~retention', 'job/import', 'keep 0 through 0 history 0 unrecorded false', 4952512779544235, 4952512779544235, 0, 0, 1798912779544235),
	('~retention', 'job/invoice', 'keep 0 through 0 history 0 unrecorded false', 4952512779545891, 4952512779545891, 0, 0, 1798912779545891),
	('~retention', 'job/fetch', 'keep 0 through 0 history 0 unrecorded false', 4952512779564912, 4952512779564912, 0, 0, 1798912779564912),
	('~work/letter', 'VAHHWLBWDXCTK3W7LCP4I4QDFM', '[{"start":1798909200,"succeeded":1,"failed":8,"took":290873,"longest":45645,"process":"vm:25003","minutes":[[1798912740,1,8,0]]}]', 1798999191754185, 1798999191754185, 0, 9, 1798912791754185),
	('~work/invoice', '3KANEIZLKHBF46TQCP3MSZOMKR', '[{"start":1798909200,"succeeded":0,"failed":1,"took":31137,"longest":31137,"process":"vm:25003","minutes":[[1798912740,0,1,0]]}]', 1798999191754185, 1798999191754185, 0, 1, 1798912791754185);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('import/1', 9, 'fleet:kept/cbe05b46a95c5891/000000', 0, 1798912779819778, 887, '{"of":1,"bytes":"eyJuYW1lIjoiaGVhZGluZyIsImF0dGVtcHQiOjE3OTg5MTI3Nzk4MTg3NTEsImRpZ2VzdCI6IjEyYWUzMmNiMWVjMDJkMDFlZGEzNTgxYjEyN2MxZmVlIiwiaXRlbXMiOlt7ImtpbmQiOiJleGVjIiwic3FsIjoiSU5TRVJUIElOVE8gaW1wb3J0ZWQobGluZSkgVkFMVUVTKD8pIiwiYXJncyI6W3sidGV4dCI6ImhlYWRpbmcgb3V0YWdlPXRydWUifV0sImF0dGVtcHQiOjE3OTg5MTI3Nzk4MTg3NTEsIm50aCI6MCwiYXQiOjE3OTg5MTI3Nzk4MTksInN0YW5kaW5nIjoic2tpcHBlZCJ9LHsia2luZCI6ImxhYmVsIiwibmFtZSI6InNvdXJjZSIsInZhbHVlIjoibGVkZ2VyIiwiYXR0ZW1wdCI6MTc5ODkxMjc3OTgxODc1MSwibnRoIjoxLCJhdCI6MTc5ODkxMjc3OTgxOSwic3RhbmRpbmciOiJza2lwcGVkIn0seyJraW5kIjoic2VuZCIsImV2ZW50Ijp7ImRlZmluaXRpb24iOiJkaWdlc3QiLCJleGVjdXRpb24iOiJkaWdlc3Qva2VwdCIsImlkIjoiMDU2MjRhMjdhZGI5ZmY1ZjA3ZjRkZTEyMmUyMzI3MTEiLCJraW5kIjoic3RhcnQiLCJkYXRhIjoie1wiJHZhbHVlXCI6XCJpbXBvcnRcIn0iLCJtZXRhIjoie30ifSwiYXR0ZW1wdCI6MTc5ODkxMjc3OTgxODc1MSwibnRoIjoyLCJhdCI6MTc5ODkxMjc3OTgxOSwic3RhbmRpbmciOiJza2lwcGVkIn1dfQ=="}'),
	('import/1', 9, 'heading', 0, 1798912779907849, 2, '""'),
	('import/1', 9, 'fleet:kept/197a50374b000b6f/000000', 0, 1798912780059043, 351, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4OTEyNzc5ODE4NzUxLCJsaW5rIjozMiwiaXRlbXMiOlt7ImtpbmQiOiJleGVjIiwic3FsIjoiSU5TRVJUIElOVE8gaW1wb3J0ZWQobGluZSkgVkFMVUVTKD8pIiwiYXJncyI6W3sidGV4dCI6InBhZ2UgMSBvdXRhZ2U9dHJ1ZSJ9XSwiYXR0ZW1wdCI6MTc5ODkxMjc3OTgxODc1MSwibnRoIjozLCJhdCI6MTc5ODkxMjc4MDA1OCwicGFnZSI6MSwic3RhbmRpbmciOiJvcGVuaW5nIn1dfQ=="}'),
	('import/1', 9, 'fleet:kept/8367b9506b1940f3/000000', 0, 1798912780247155, 367, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4OTEyNzc5ODE4NzUxLCJsaW5rIjoxMDExLCJiZWZvcmUiOjMyLCJpdGVtcyI6W3sia2luZCI6ImV4ZWMiLCJzcWwiOiJJTlNFUlQgSU5UTyBpbXBvcnRlZChsaW5lKSBWQUxVRVMoPykiLCJhcmdzIjpbeyJ0ZXh0IjoicGFnZSAyIG91dGFnZT10cnVlIn1dLCJhdHRlbXB0IjoxNzk4OTEyNzc5ODE4NzUxLCJudGgiOjQsImF0IjoxNzk4OTEyNzgwMjQ2LCJwYWdlIjoyLCJzdGFuZGluZyI6InNraXBwZWQifV19"}'),
	('import/1', 9, 'pages', 4342211936258, 1798912780300858, 1, '2');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(5, 'letter', 'scheduled', 40344771896, 4952512776158, NULL, '{"id":"01a2d78e97dd5629f345dfa0780808e6","kind":"start","created_time":"2027-01-02T17:59:36.157139299Z","received_time":null,"data":{"$value":"to scheduled"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(2, 'letter', 'retrying', 40344771879, 0, NULL, '{"id":"01a2d78e9786c89c750f2d653945987a","kind":"start","created_time":"2027-01-02T17:59:36.070233073Z","received_time":null,"data":{"$value":"to retrying"}}', 3, 4952512780309, 0, 'the post office is closed', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2', 1798912780308),
	(3, 'letter', 'parked', 40344771856, 0, NULL, '{"id":"01a2d78e97b298a7404560b4f56d414d","kind":"start","created_time":"2027-01-02T17:59:36.114250927Z","received_time":null,"data":{"$value":"to parked"}}', 3, 0, 1, 'no such street', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2', 1798912780309),
	(12, 'draft', 'draft/1', 779377544248, 4952512780403, 'workflow', '{"id":"9d1cb761b2dcbe1af5d74edae56c78e4","kind":"timer:workflow","created_time":"2027-01-02T17:59:40.47434554Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(4, 'letter', 'running', 40344771852, 0, NULL, '{"id":"01a2d78e97d25cd36b4673c96c837785","kind":"start","created_time":"2027-01-02T17:59:36.146179188Z","received_time":null,"data":{"$value":"to running"}}', 0, 0, 0, 'running since 2027-01-02T17:59:39Z in process 25003 on vm,until=2027-01-02T18:01:40Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(9, 'import', 'import/1', 73728578608, 0, NULL, '{"id":"01a2d78e98071fc1006b694ed920da98","kind":"start","created_time":"2027-01-02T17:59:36.199668945Z","received_time":null,"data":{"$value":""}}', 0, 0, 0, 'running since 2027-01-02T17:59:39Z in process 25003 on vm,until=2027-01-02T18:01:40Z', 0, 0, 0, 9, 0, '', 0, '', 0),
	(13, 'digest', 'digest/now', 1070056463638, 0, NULL, '{"id":"fa5b511741b243d0a1df1c053dcb7a3b","kind":"start","created_time":"2027-01-02T17:59:52.267630Z","received_time":null,"data":{"$value":"today"},"meta":{"quorate_transaction":"1798911586/2569"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(14, 'digest', 'digest/later', 1070056463624, 4954586392260, NULL, '{"id":"b73e5bc5d5f04f819f66ce085c9e7e43","kind":"start","created_time":"2027-01-02T17:59:52.302751Z","received_time":null,"data":{"$value":"never"},"meta":{"quorate_transaction":"1798911586/2569"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('failed', '.error', 'no tax number');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 2, 0, 0),
	('~fleet/letter/0', 'v2.00000000000000000000000009/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/0', 'v2.00000000000000000000000275/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/1', 'v2.00000000000000000000000276/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/10', 'v2.00000000000000000000000301/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/11', 'v2.00000000000000000000000260/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/12', 'v2.00000000000000000000000286/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/13', 'v2.00000000000000000000000311/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/14', 'v2.00000000000000000000000287/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/15', 'v2.00000000000000000000000305/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/16', 'v2.00000000000000000000000278/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/17', 'v2.00000000000000000000000297/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/18', 'v2.00000000000000000000000316/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/19', 'v2.00000000000000000000000314/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/2', 'v2.00000000000000000000000269/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/20', 'v2.00000000000000000000000318/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/21', 'v2.00000000000000000000000319/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/22', 'v2.00000000000000000000000313/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/23', 'v2.00000000000000000000000257/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/24', 'v2.00000000000000000000000296/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/25', 'v2.00000000000000000000000267/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/26', 'v2.00000000000000000000000268/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/27', 'v2.00000000000000000000000306/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/28', 'v2.00000000000000000000000285/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/29', 'v2.00000000000000000000000303/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/3', 'v2.00000000000000000000000261/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/30', 'v2.00000000000000000000000309/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/31', 'v2.00000000000000000000000295/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/32', 'v2.00000000000000000000000264/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/33', 'v2.00000000000000000000000273/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/34', 'v2.00000000000000000000000282/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/35', 'v2.00000000000000000000000292/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/36', 'v2.00000000000000000000000262/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/37', 'v2.00000000000000000000000263/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/38', 'v2.00000000000000000000000315/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/39', 'v2.00000000000000000000000266/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/4', 'v2.00000000000000000000000302/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/40', 'v2.00000000000000000000000271/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/41', 'v2.00000000000000000000000258/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/42', 'v2.00000000000000000000000308/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/43', 'v2.00000000000000000000000283/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/44', 'v2.00000000000000000000000293/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/45', 'v2.00000000000000000000000299/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/46', 'v2.00000000000000000000000290/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/47', 'v2.00000000000000000000000279/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/48', 'v2.00000000000000000000000288/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/49', 'v2.00000000000000000000000265/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/5', 'v2.00000000000000000000000307/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/50', 'v2.00000000000000000000000277/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/51', 'v2.00000000000000000000000298/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/52', 'v2.00000000000000000000000259/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/53', 'v2.00000000000000000000000284/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/54', 'v2.00000000000000000000000291/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/55', 'v2.00000000000000000000000320/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/56', 'v2.00000000000000000000000281/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/57', 'v2.00000000000000000000000300/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/58', 'v2.00000000000000000000000270/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/59', 'v2.00000000000000000000000294/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/6', 'v2.00000000000000000000000312/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/60', 'v2.00000000000000000000000272/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/61', 'v2.00000000000000000000000280/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/62', 'v2.00000000000000000000000274/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/63', 'v2.00000000000000000000000310/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/7', 'v2.00000000000000000000000317/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/8', 'v2.00000000000000000000000289/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/9', 'v2.00000000000000000000000304/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/0', 'v2.00000000000000000000000248/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/1', 'v2.00000000000000000000000251/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/10', 'v2.00000000000000000000000222/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/11', 'v2.00000000000000000000000218/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/12', 'v2.00000000000000000000000210/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/13', 'v2.00000000000000000000000212/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/14', 'v2.00000000000000000000000223/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/15', 'v2.00000000000000000000000256/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/16', 'v2.00000000000000000000000221/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/17', 'v2.00000000000000000000000197/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/18', 'v2.00000000000000000000000205/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/19', 'v2.00000000000000000000000201/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/2', 'v2.00000000000000000000000225/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/20', 'v2.00000000000000000000000236/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/21', 'v2.00000000000000000000000232/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/22', 'v2.00000000000000000000000242/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/23', 'v2.00000000000000000000000233/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/24', 'v2.00000000000000000000000227/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/25', 'v2.00000000000000000000000199/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/26', 'v2.00000000000000000000000235/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/27', 'v2.00000000000000000000000195/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/28', 'v2.00000000000000000000000219/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/29', 'v2.00000000000000000000000194/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/3', 'v2.00000000000000000000000206/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/30', 'v2.00000000000000000000000226/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/31', 'v2.00000000000000000000000234/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/32', 'v2.00000000000000000000000253/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/33', 'v2.00000000000000000000000252/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/34', 'v2.00000000000000000000000204/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/35', 'v2.00000000000000000000000229/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/36', 'v2.00000000000000000000000196/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/37', 'v2.00000000000000000000000240/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/38', 'v2.00000000000000000000000193/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/39', 'v2.00000000000000000000000249/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/fetch/4', 'v2.00000000000000000000000244/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/40', 'v2.00000000000000000000000255/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/41', 'v2.00000000000000000000000208/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/42', 'v2.00000000000000000000000215/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/43', 'v2.00000000000000000000000247/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/44', 'v2.00000000000000000000000250/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/45', 'v2.00000000000000000000000209/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/46', 'v2.00000000000000000000000217/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/47', 'v2.00000000000000000000000198/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/48', 'v2.00000000000000000000000246/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/49', 'v2.00000000000000000000000207/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/5', 'v2.00000000000000000000000224/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/50', 'v2.00000000000000000000000254/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/51', 'v2.00000000000000000000000231/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/52', 'v2.00000000000000000000000203/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/53', 'v2.00000000000000000000000237/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/54', 'v2.00000000000000000000000211/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/55', 'v2.00000000000000000000000213/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/56', 'v2.00000000000000000000000220/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/57', 'v2.00000000000000000000000214/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/58', 'v2.00000000000000000000000239/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/59', 'v2.00000000000000000000000243/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/6', 'v2.00000000000000000000000202/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/60', 'v2.00000000000000000000000228/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/61', 'v2.00000000000000000000000238/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/62', 'v2.00000000000000000000000216/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/63', 'v2.00000000000000000000000200/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/7', 'v2.00000000000000000000000241/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/8', 'v2.00000000000000000000000230/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/9', 'v2.00000000000000000000000245/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/0', 'v2.00000000000000000000000104/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/1', 'v2.00000000000000000000000088/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/10', 'v2.00000000000000000000000072/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/11', 'v2.00000000000000000000000119/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/12', 'v2.00000000000000000000000128/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/13', 'v2.00000000000000000000000078/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/14', 'v2.00000000000000000000000069/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/15', 'v2.00000000000000000000000093/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/16', 'v2.00000000000000000000000107/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/17', 'v2.00000000000000000000000082/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/18', 'v2.00000000000000000000000083/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/19', 'v2.00000000000000000000000085/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/2', 'v2.00000000000000000000000066/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/20', 'v2.00000000000000000000000081/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/21', 'v2.00000000000000000000000116/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/22', 'v2.00000000000000000000000073/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/23', 'v2.00000000000000000000000091/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/24', 'v2.00000000000000000000000106/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/25', 'v2.00000000000000000000000123/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/26', 'v2.00000000000000000000000092/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/27', 'v2.00000000000000000000000065/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/28', 'v2.00000000000000000000000120/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/29', 'v2.00000000000000000000000110/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/3', 'v2.00000000000000000000000076/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/30', 'v2.00000000000000000000000099/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/31', 'v2.00000000000000000000000086/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/32', 'v2.00000000000000000000000084/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/33', 'v2.00000000000000000000000113/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/34', 'v2.00000000000000000000000095/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/35', 'v2.00000000000000000000000098/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/36', 'v2.00000000000000000000000096/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/37', 'v2.00000000000000000000000126/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/38', 'v2.00000000000000000000000117/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/39', 'v2.00000000000000000000000079/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/4', 'v2.00000000000000000000000089/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/40', 'v2.00000000000000000000000118/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/41', 'v2.00000000000000000000000067/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/42', 'v2.00000000000000000000000124/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/43', 'v2.00000000000000000000000112/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/44', 'v2.00000000000000000000000115/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/45', 'v2.00000000000000000000000122/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/46', 'v2.00000000000000000000000071/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/47', 'v2.00000000000000000000000111/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/48', 'v2.00000000000000000000000077/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/49', 'v2.00000000000000000000000094/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/5', 'v2.00000000000000000000000070/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/50', 'v2.00000000000000000000000080/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/51', 'v2.00000000000000000000000090/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/52', 'v2.00000000000000000000000075/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/53', 'v2.00000000000000000000000108/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/54', 'v2.00000000000000000000000087/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/55', 'v2.00000000000000000000000127/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/56', 'v2.00000000000000000000000103/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/57', 'v2.00000000000000000000000121/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/58', 'v2.00000000000000000000000097/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/59', 'v2.00000000000000000000000102/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/6', 'v2.00000000000000000000000125/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/60', 'v2.00000000000000000000000068/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/61', 'v2.00000000000000000000000074/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/62', 'v2.00000000000000000000000105/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/63', 'v2.00000000000000000000000101/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/7', 'v2.00000000000000000000000114/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/8', 'v2.00000000000000000000000109/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/9', 'v2.00000000000000000000000100/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/0', 'v2.00000000000000000000000151/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/1', 'v2.00000000000000000000000146/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/10', 'v2.00000000000000000000000180/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/11', 'v2.00000000000000000000000164/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/12', 'v2.00000000000000000000000189/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/13', 'v2.00000000000000000000000162/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/invoice/14', 'v2.00000000000000000000000163/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/15', 'v2.00000000000000000000000156/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/16', 'v2.00000000000000000000000159/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/17', 'v2.00000000000000000000000134/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/18', 'v2.00000000000000000000000144/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/19', 'v2.00000000000000000000000135/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/2', 'v2.00000000000000000000000158/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/20', 'v2.00000000000000000000000183/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/21', 'v2.00000000000000000000000150/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/22', 'v2.00000000000000000000000167/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/23', 'v2.00000000000000000000000179/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/24', 'v2.00000000000000000000000148/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/25', 'v2.00000000000000000000000152/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/26', 'v2.00000000000000000000000186/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/27', 'v2.00000000000000000000000130/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/28', 'v2.00000000000000000000000173/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/29', 'v2.00000000000000000000000141/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/3', 'v2.00000000000000000000000149/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/30', 'v2.00000000000000000000000142/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/31', 'v2.00000000000000000000000129/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/32', 'v2.00000000000000000000000145/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/33', 'v2.00000000000000000000000160/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/34', 'v2.00000000000000000000000172/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/35', 'v2.00000000000000000000000192/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/36', 'v2.00000000000000000000000132/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/37', 'v2.00000000000000000000000165/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/38', 'v2.00000000000000000000000182/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/39', 'v2.00000000000000000000000191/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/4', 'v2.00000000000000000000000161/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/40', 'v2.00000000000000000000000136/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/41', 'v2.00000000000000000000000133/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/42', 'v2.00000000000000000000000176/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/43', 'v2.00000000000000000000000166/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/44', 'v2.00000000000000000000000138/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/45', 'v2.00000000000000000000000187/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/46', 'v2.00000000000000000000000169/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/47', 'v2.00000000000000000000000190/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/48', 'v2.00000000000000000000000175/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/49', 'v2.00000000000000000000000181/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/5', 'v2.00000000000000000000000131/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/50', 'v2.00000000000000000000000153/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/51', 'v2.00000000000000000000000139/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/52', 'v2.00000000000000000000000155/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/53', 'v2.00000000000000000000000143/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/54', 'v2.00000000000000000000000168/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/55', 'v2.00000000000000000000000184/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/56', 'v2.00000000000000000000000154/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/57', 'v2.00000000000000000000000174/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/58', 'v2.00000000000000000000000147/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/59', 'v2.00000000000000000000000178/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/6', 'v2.00000000000000000000000157/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/60', 'v2.00000000000000000000000170/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/61', 'v2.00000000000000000000000140/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/62', 'v2.00000000000000000000000188/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/63', 'v2.00000000000000000000000171/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/7', 'v2.00000000000000000000000137/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/8', 'v2.00000000000000000000000177/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/9', 'v2.00000000000000000000000185/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/1', 'v2.00000000000000000000000053/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/10', 'v2.00000000000000000000000018/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/11', 'v2.00000000000000000000000014/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/12', 'v2.00000000000000000000000027/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/13', 'v2.00000000000000000000000058/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/14', 'v2.00000000000000000000000064/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/15', 'v2.00000000000000000000000047/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/16', 'v2.00000000000000000000000019/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/17', 'v2.00000000000000000000000007/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/18', 'v2.00000000000000000000000032/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/19', 'v2.00000000000000000000000049/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/2', 'v2.00000000000000000000000056/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/20', 'v2.00000000000000000000000037/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/21', 'v2.00000000000000000000000051/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/22', 'v2.00000000000000000000000015/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/23', 'v2.00000000000000000000000020/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/24', 'v2.00000000000000000000000026/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/25', 'v2.00000000000000000000000054/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/26', 'v2.00000000000000000000000050/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/27', 'v2.00000000000000000000000004/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/28', 'v2.00000000000000000000000013/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/29', 'v2.00000000000000000000000055/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/3', 'v2.00000000000000000000000059/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/30', 'v2.00000000000000000000000003/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/31', 'v2.00000000000000000000000002/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/32', 'v2.00000000000000000000000061/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/33', 'v2.00000000000000000000000024/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/34', 'v2.00000000000000000000000062/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/35', 'v2.00000000000000000000000028/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/36', 'v2.00000000000000000000000063/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/37', 'v2.00000000000000000000000006/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/38', 'v2.00000000000000000000000060/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/39', 'v2.00000000000000000000000030/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/4', 'v2.00000000000000000000000021/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/40', 'v2.00000000000000000000000022/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/41', 'v2.00000000000000000000000017/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/42', 'v2.00000000000000000000000023/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/43', 'v2.00000000000000000000000025/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/44', 'v2.00000000000000000000000001/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/45', 'v2.00000000000000000000000039/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/46', 'v2.00000000000000000000000036/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/47', 'v2.00000000000000000000000031/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/letter/48', 'v2.00000000000000000000000045/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/49', 'v2.00000000000000000000000011/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/5', 'v2.00000000000000000000000008/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/50', 'v2.00000000000000000000000029/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/51', 'v2.00000000000000000000000012/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/52', 'v2.00000000000000000000000010/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/53', 'v2.00000000000000000000000043/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/54', 'v2.00000000000000000000000040/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/55', 'v2.00000000000000000000000057/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/56', 'v2.00000000000000000000000044/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/57', 'v2.00000000000000000000000046/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/58', 'v2.00000000000000000000000038/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/59', 'v2.00000000000000000000000042/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/6', 'v2.00000000000000000000000033/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/60', 'v2.00000000000000000000000016/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/61', 'v2.00000000000000000000000034/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/62', 'v2.00000000000000000000000035/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/63', 'v2.00000000000000000000000052/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/7', 'v2.00000000000000000000000005/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/8', 'v2.00000000000000000000000048/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/9', 'v2.00000000000000000000000041/v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store 116bfb9475d432ac8f514cceff881e88', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_permits VALUES
	('quorate/limit-settings', 'partner running', '', '', '{"running":2}', 9223372036854775807),
	('quorate/limit-uses', 'partner', 'fetch', '', '{"running":1,"grouped":true}', 1799517577157860),
	('quorate/limit-settings', 'partner running', 'acme', '', '{"running":3}', 9223372036854775807);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.UBOC45RR4YQV5JNE3VKD36VYF7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 4, 15000000, 1798912807126005, 0),
	('~fleet/draft', 'r', 'v2.MWSDX7KXZ6WCPEM7NLKXJFXDY7+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 4, 15000000, 1798912807126005, 0),
	('~fleet/fetch', 'r', 'v2.7SXFTSVENUWUXBNMHMXANMESLL+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 4, 15000000, 1798912807126005, 0),
	('~fleet/import', 'r', 'v2.5MUOD73HXFCDVV7GFWAL5IMGCY+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 4, 15000000, 1798912807126005, 0),
	('~fleet/invoice', 'r', 'v2.IJFMHPPIEEG2JLQIEZVMS2I6KP+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 4, 15000000, 1798912807126005, 0),
	('~fleet/letter', 'r', 'v2.YCSWX7N5HSSDKM7S2KB3ZFMT4I+a-7-8-wmn0ory5eqw9~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131', 4, 15000000, 1798912807126005, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/letter', '', '', 1, 0, 0, 0, 0),
	('~fleet/draft', '', '', 1, 0, 0, 0, 0),
	('~fleet/fetch', '', '', 1, 0, 0, 0, 0),
	('~fleet/import', '', '', 1, 0, 0, 0, 0),
	('~fleet/invoice', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2d78e97421476cedfdd3a96fb5694a3a7', '2505'),
	('01a2d78e97421476cedfc391c12ebba69dd9', '2506'),
	('01a2d78e97421476cedf0cbd1f2016d391e8', '2507'),
	('01a2d78e97421476cedfdcf0a0f223b3069c', '2508'),
	('01a2d78e97421476cedf45483517a1980e66', '2509'),
	('01a2d78e97421476cedfbbb615c06bb794f3', '2510'),
	('01a2d78e97421476cedf25b1eaf80981c45e', '2511'),
	('01a2d78e97421476cedf72085173dd5672ad', '2512'),
	('01a2d78e97421476cedf4ea746c8818744a0', '2513'),
	('01a2d78e97421476cedffb40965a6933a1f8', '2514'),
	('~00016656/c019856ecff55932428dcdaee4026118', '2569'),
	('~00016657/c019856ecff55932428dcdaee4026118', '2569'),
	('~00016657/@5c4720af930ce6dc2edd6f0e/c019856ecff55932428dcdaee4026118', '2569');


INSERT INTO fixture_schema.quorate_streams VALUES
	('draft/1', 0, 1, 10, 'f3293ca4c3d50038', NULL, '{"key":"41ec68e7dfae6bec88c97e8011723f1b/first","attempt":"fd903efa41d5b7fc","at":"2027-01-02T17:59:39.835288566Z","data":1}'),
	('draft/1', 1, 2, 10, 'c5db78cfe713f83a', NULL, '{"key":"41ec68e7dfae6bec88c97e8011723f1b/first","attempt":"75b4fa850b474fdf","at":"2027-01-02T17:59:40.106384607Z","data":null,"void":true}'),
	('draft/1', 2, 3, 10, 'aa81758cbb828c30', NULL, '{"key":"41ec68e7dfae6bec88c97e8011723f1b/fallback","attempt":"a63317332acc12b9","at":"2027-01-02T17:59:40.300825437Z","data":2}');


INSERT INTO fixture_schema.trace VALUES
	('quorate/fleet', 0, '{"at":"2027-01-02T17:59:36.610270781Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, running=2","changed":1}', '1ab29f3a15b9b010c3ec0d2cfb50d0c4'),
	('quorate/fleet', 1, '{"at":"2027-01-02T17:59:38.288738089Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, group \"acme\", running=3","changed":1}', '23f8ea1f8dded43f1c3b722ed170c41d');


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
