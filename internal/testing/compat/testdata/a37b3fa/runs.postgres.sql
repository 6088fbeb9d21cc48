-- Written at 2026-12-30T07:03:24Z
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
            ELSE ( SELECT count(*) AS count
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
                              WHERE ((e.id COLLATE "C") = q.execution_id)), false))))) r)
        END AS executions,
        CASE
            WHEN (EXISTS ( SELECT 1
               FROM fixture_schema.executions s
              WHERE ((s.id = 'quorate/fleet'::text) AND ((fixture_schema.quorate_json(fixture_schema.quorate_json(s.data, 'context'::text), 'paused'::text))::jsonb @> to_jsonb(d.name))))) THEN (0)::bigint
            ELSE ( SELECT GREATEST((count(*) - ( SELECT (COALESCE(sum(("substring"(fixture_schema.quorate_json(w.data, 'at_limits'::text), '^[0-9]{1,18}'::text))::bigint), (0)::numeric))::bigint AS "coalesce"
                       FROM fixture_schema.quorate_replies w
                      WHERE ((w.execution_id = ('quorate/waits/'::text || d.name)) AND ((w.expires + 0) > ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8))))), LEAST(count(*), ( SELECT (COALESCE(sum(("substring"(fixture_schema.quorate_json(w.data, 'active'::text), '^[0-9]{1,18}'::text))::bigint), (0)::numeric))::bigint AS "coalesce"
                       FROM fixture_schema.quorate_replies w
                      WHERE ((w.execution_id = ('quorate/waits/'::text || d.name)) AND ((w.expires + 0) > ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)))))) AS "greatest"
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
                              WHERE ((e.id COLLATE "C") = q.execution_id)), false))))) r)
        END AS for_workers
   FROM ( SELECT with_plain.name
           FROM with_plain
          WHERE (with_plain.name IS NOT NULL)
        UNION
         SELECT overdue.definition_id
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
	('periodic/report', 'report', 1, '01a2c5c2bc93da847488be41bd8bf799', '', 1798614203539227, 1798614203539227, 'RUNNING', 1, '', '1100', '{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-30T07:04:00Z","key":"68a2883c0076dedec6d7a172974bda4e"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614203.5390756}'),
	('price/1', 'price', 1, '01a2c5c2bc987e5028ae57a2ae85fcb8', '', 1798614203544725, 1798614203544725, 'DONE', 1, '["done","",""]', '1102', '{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614203276,"began":1798614203544,"took":45,"by":"vm:20232","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614203.5446064,"finished_at":1798614203.5446892}'),
	('parent', 'trip', 3, '01a2c5c2bcaea636e6d71a19d8c0c0da', '01a2c5c2bca8146fc0da3e439e660175', 1798614203558905, 1798614203558905, 'RUNNING', 3, '["","/mail;is=awaiting;since=1798614203;v=3",""]', '1109', '{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798614203;v=3","history":{"quorate_workflow":{"start":"01a2c5c2bca324e72ee3222e645937e7","entries":4,"awaits":["c42af8434e64d7e831f7bbb5fda45338"],"build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614203558816,"ended":1798614203558817,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614203558858,"ended":1798614203560379,"attempts":1,"value":"4ab89354b3831b3054e3508400dcfb09/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614203560441,"ended":1798614203565892,"attempts":1,"value":"4ab89354b3831b3054e3508400dcfb09/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798614203565943,"child":"c42af8434e64d7e831f7bbb5fda45338","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"c42af8434e64d7e831f7bbb5fda45338":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798614203.5587375}'),
	('sleeping', 'trip', 3, '01a2c5c2bcc815797841b81ef47cc90e', '01a2c5c2bcb3be26ef63afcc4a9c80c6', 1798614203563965, 1798614203563965, 'RUNNING', 3, '["","/rest;is=sleeping;since=1798614203;v=3",""]', '1112', '{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798614203;v=3","history":{"quorate_workflow":{"start":"01a2c5c2bca14dad6d5864107dc65417","entries":4,"wake":1798614263591924,"build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614203563416,"ended":1798614203563417,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614203563875,"ended":1798614203570995,"attempts":1,"value":"dcb3a4b54cfa93aee23b9ad2b646f90d/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614203571033,"ended":1798614203591859,"attempts":1,"value":"dcb3a4b54cfa93aee23b9ad2b646f90d/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798614203591922,"due":1798614263591924}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614203.5616527}'),
	('stepping', 'trip', 3, '01a2c5c2bce05d103e424892500ae87e', '01a2c5c2bcccbf1709115dc43efec0f4', 1798614203579915, 1798614203579915, 'RUNNING', 3, '["","/pay;is=running;since=1798614203;v=3",""]', '1116', '{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798614203;v=3","history":{"quorate_workflow":{"start":"01a2c5c2bcab47dd51b695f267271597","entries":4,"build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614203579075,"ended":1798614203579076,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614203579122,"ended":1798614203596635,"attempts":1,"value":"8ba7466f721897675b59f56eea60d5be/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614203596685,"ended":1798614203616815,"attempts":1,"value":"8ba7466f721897675b59f56eea60d5be/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798614203616852}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614203.5789511}'),
	('compensating', 'trip', 5, '01a2c5c2bd0dae62a5ed383920a82872', '01a2c5c2bcfd6c082e6662f9380fcf95', 1798614203597102, 1798614203597102, 'RUNNING', 5, '["","/hotel%23undo;is=running;since=1798614203;v=5",""]', '1127', '{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798614203;v=5","history":{"quorate_workflow":{"start":"01a2c5c2bcb2c68543aeb1e8b9855c7c","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614203597038,"ended":1798614203597039,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614203597074,"ended":1798614203616610,"attempts":1,"value":"50c96ed98d93c0c14e1ad320b80ca91a/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614203616675,"ended":1798614203624863,"attempts":1,"value":"50c96ed98d93c0c14e1ad320b80ca91a/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798614203624911},"6":{"name":"pay","kind":"step","state":"failed","began":1798614203624967,"ended":1798614203635819,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798614203661196},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798614203635957,"ended":1798614203661187,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614203.5970044}'),
	('long', 'trip', 41, '01a2c5c2bd48a93b4f035e14208eca0f', '01a2c5c2bd4033e6416109eef81612c4', 1798614203626314, 1798614203626314, 'RUNNING', 41, '["","/go%20on;is=receiving;since=1798614203;v=41",""]', '1163', '{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614203;v=41","history":{"quorate_workflow":{"start":"01a2c5c2bcdde792d84e1f3f3b150665","entries":42,"wake":4952214203718609,"stamp":"e9e80c8d5dc32e12a2ea520dd48b26bd","mail":"none","build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798614203701117,"ended":1798614203702087,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798614203702126,"ended":1798614203708454,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798614203708523,"ended":1798614203712453,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798614203712515,"ended":1798614203718558,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798614203718607,"due":4952214203718609}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614203.626201}'),
	('parked', 'trip', 4, '01a2c5c2bd0651c90ef139782f4b76c8', '01a2c5c2bcf3afda1b43743661224ba6', 1798614203619003, 1798614203654647, 'SUSPENDED', 4, '["","/;is=running;since=1798614203;v=3","","an event was parked: panic: a bug"]', '1123', '{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798614203;v=3","history":{"quorate_workflow":{"start":"01a2c5c2bcc6ce3d83023fab662438c7","entries":3,"build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614203618878,"ended":1798614203618879,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614203618944,"ended":1798614203625953,"attempts":1,"value":"df6f8ec2f311ca1dca0d73f78df8125f/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614203625993,"ended":1798614203635577,"attempts":1,"value":"df6f8ec2f311ca1dca0d73f78df8125f/book#2"}},"halted_by":"01a2c5c2bcc6ce3d83023fab662438c7","run_parked_by":"01a2c5c2bcc6ce3d83023fab662438c7"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614203.6187282}'),
	('waiting', 'trip', 3, '01a2c5c2bd0cc082dc0632bb488466a9', '01a2c5c2bcfef7578b728ad58f1b2c30', 1798614203631430, 1798614203631430, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798614203;v=3",""]', '1126', '{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614203;v=3","history":{"quorate_callers":{"quorate_caller:01a2c5c2bce8a3b22d26ba7ebdb9646b":1798614803631},"quorate_workflow":{"start":"01a2c5c2bce8a3b22d26ba7ebdb9646b","entries":4,"wake":4952214203657373,"mail":"none","build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614203631314,"ended":1798614203631314,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614203631370,"ended":1798614203646794,"attempts":1,"value":"bf6a88da0da64667c963559112847081/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614203646853,"ended":1798614203657331,"attempts":1,"value":"bf6a88da0da64667c963559112847081/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798614203657371,"due":4952214203657373}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614203.6312068}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/mail', 'keep 0 through 0 history 0 unrecorded false', 4952214203493014, 4952214203493014, 0, 0, 1798614203493014),
	('~retention', 'job/price', 'keep 0 through 0 history 0 unrecorded false', 4952214203493619, 4952214203493619, 0, 0, 1798614203493619),
	('~retention', 'job/export', 'keep 0 through 0 history 0 unrecorded false', 4952214203544988, 4952214203544988, 0, 0, 1798614203544988);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('export/1', 4, 'file', 0, 1798614203563275, 13, '"outage=true"'),
	('export/1', 4, 'page', 1, 1798614203570771, 1, '7');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(3, 'report', 'periodic/report', 110514989831, 1798614240000, 'tick', '{"id":"68a2883c0076dedec6d7a172974bda4e","kind":"timer:tick","created_time":"2026-12-30T07:03:23.539156178Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-30T07:04:00Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(7, 'trip', 'stepping', 483522767411, 0, NULL, '{"id":"01a2c5c2bcab47dd51b695f267271597","kind":"start","created_time":"2026-12-30T07:03:23.563350881Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(8, 'trip', 'compensating', 483522767405, 0, NULL, '{"id":"01a2c5c2bcb2c68543aeb1e8b9855c7c","kind":"start","created_time":"2026-12-30T07:03:23.570935072Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(4, 'export', 'export/1', 1078171841343, 0, NULL, '{"id":"01a2c5c2bc9ce259a70e35468d286bdd","kind":"start","created_time":"2026-12-30T07:03:23.548084607Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 4, 0, NULL, 0, NULL, 0),
	(9, 'mail', 'c42af8434e64d7e831f7bbb5fda45338', 1016043220503, 0, NULL, '{"id":"c42af8434e64d7e831f7bbb5fda45338","kind":"start","created_time":"2026-12-30T07:03:23.565998061Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(11, 'trip', 'sleeping', 483522767360, 1798614263592, 'workflow', '{"id":"650d0593b4dac50d8b609b8560a21445","kind":"timer:workflow","created_time":"2026-12-30T07:03:23.591951611Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(14, 'mail', 'acme/1', 1016043220515, 0, NULL, '{"id":"01a2c5c2bce880b9319f56ae3f4e5dea","kind":"start","created_time":"2026-12-30T07:03:23.624795979Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(15, 'mail', 'acme/2', 1016043220534, 0, NULL, '{"id":"01a2c5c2bceede693f7ad923e7723625","kind":"start","created_time":"2026-12-30T07:03:23.630644779Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(10, 'trip', 'parked', 483522767376, 0, NULL, '{"id":"01a2c5c2bcc6ce3d83023fab662438c7","kind":"start","created_time":"2026-12-30T07:03:23.590955566Z","received_time":null,"data":{"$value":2}}', 1, 0, 1, 'panic: a bug
goroutine 9915 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:109 +0x45
panic({0xfedfe0?, 0x1267de0?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x2461ffe4cf00, 0x2461ffec1080, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:133 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x2461ff7f9808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:61 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:155 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x0?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:115 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x2461ffec1080)
	github.com/quorate/quorate/actor/fleet/flow/run.go:154 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 9914
	github.com/quorate/quorate/actor/fleet/flow/run.go:135 +0x272
', 0, 0, 0, 0, 0, '', 25, '', 0),
	(16, 'trip', 'waiting', 483522767400, 4952214203658, 'workflow', '{"id":"988c7f2a2e6909992bdee1d063a653b6","kind":"timer:workflow","created_time":"2026-12-30T07:03:23.660284543Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(17, 'trip', 'long', 483522767379, 4952214203719, 'workflow', '{"id":"b0a559f08ecee2367ffc466ac2f19201","kind":"timer:workflow","created_time":"2026-12-30T07:03:23.720456212Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_journal VALUES
	('long', 0, '{"name":"","kind":"input","state":"done","began":1798614203626263,"ended":1798614203626264,"value":40}'),
	('long', 1, '{"name":"book","kind":"step","state":"done","began":1798614203626291,"ended":1798614203635368,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book"}'),
	('long', 2, '{"name":"book#2","kind":"step","state":"done","began":1798614203635427,"ended":1798614203646969,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#2"}'),
	('long', 3, '{"name":"book#3","kind":"step","state":"done","began":1798614203646997,"ended":1798614203657519,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#3"}'),
	('long', 4, '{"name":"book#4","kind":"step","state":"done","began":1798614203657546,"ended":1798614203660185,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#4"}'),
	('long', 5, '{"name":"book#5","kind":"step","state":"done","began":1798614203660738,"ended":1798614203669786,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#5"}'),
	('long', 6, '{"name":"book#6","kind":"step","state":"done","began":1798614203669835,"ended":1798614203670916,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#6"}'),
	('long', 7, '{"name":"book#7","kind":"step","state":"done","began":1798614203670965,"ended":1798614203672713,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#7"}'),
	('long', 8, '{"name":"book#8","kind":"step","state":"done","began":1798614203672762,"ended":1798614203673618,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#8"}'),
	('long', 9, '{"name":"book#9","kind":"step","state":"done","began":1798614203673668,"ended":1798614203674274,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#9"}'),
	('long', 10, '{"name":"book#10","kind":"step","state":"done","began":1798614203674337,"ended":1798614203675052,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#10"}'),
	('long', 11, '{"name":"book#11","kind":"step","state":"done","began":1798614203675079,"ended":1798614203675553,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#11"}'),
	('long', 12, '{"name":"book#12","kind":"step","state":"done","began":1798614203675590,"ended":1798614203676118,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#12"}'),
	('long', 13, '{"name":"book#13","kind":"step","state":"done","began":1798614203676159,"ended":1798614203681412,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#13"}'),
	('long', 14, '{"name":"book#14","kind":"step","state":"done","began":1798614203681495,"ended":1798614203683429,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#14"}'),
	('long', 15, '{"name":"book#15","kind":"step","state":"done","began":1798614203683517,"ended":1798614203684092,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#15"}'),
	('long', 16, '{"name":"book#16","kind":"step","state":"done","began":1798614203684134,"ended":1798614203684710,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#16"}'),
	('long', 17, '{"name":"book#17","kind":"step","state":"done","began":1798614203684749,"ended":1798614203688511,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#17"}'),
	('long', 18, '{"name":"book#18","kind":"step","state":"done","began":1798614203688568,"ended":1798614203689234,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#18"}'),
	('long', 19, '{"name":"book#19","kind":"step","state":"done","began":1798614203689274,"ended":1798614203690592,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#19"}'),
	('long', 20, '{"name":"book#20","kind":"step","state":"done","began":1798614203690627,"ended":1798614203690969,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#20"}'),
	('long', 21, '{"name":"book#21","kind":"step","state":"done","began":1798614203690992,"ended":1798614203691385,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#21"}'),
	('long', 22, '{"name":"book#22","kind":"step","state":"done","began":1798614203691406,"ended":1798614203691770,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#22"}'),
	('long', 23, '{"name":"book#23","kind":"step","state":"done","began":1798614203691791,"ended":1798614203692129,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#23"}'),
	('long', 24, '{"name":"book#24","kind":"step","state":"done","began":1798614203692149,"ended":1798614203692587,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#24"}'),
	('long', 25, '{"name":"book#25","kind":"step","state":"done","began":1798614203692612,"ended":1798614203693887,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#25"}'),
	('long', 26, '{"name":"book#26","kind":"step","state":"done","began":1798614203693914,"ended":1798614203694313,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#26"}'),
	('long', 27, '{"name":"book#27","kind":"step","state":"done","began":1798614203694353,"ended":1798614203694739,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#27"}'),
	('long', 28, '{"name":"book#28","kind":"step","state":"done","began":1798614203694761,"ended":1798614203695136,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#28"}'),
	('long', 29, '{"name":"book#29","kind":"step","state":"done","began":1798614203695158,"ended":1798614203695686,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#29"}'),
	('long', 30, '{"name":"book#30","kind":"step","state":"done","began":1798614203695708,"ended":1798614203697136,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#30"}'),
	('long', 31, '{"name":"book#31","kind":"step","state":"done","began":1798614203697180,"ended":1798614203698262,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#31"}'),
	('long', 32, '{"name":"book#32","kind":"step","state":"done","began":1798614203698293,"ended":1798614203699689,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#32"}'),
	('long', 33, '{"name":"book#33","kind":"step","state":"done","began":1798614203699723,"ended":1798614203700014,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#33"}'),
	('long', 34, '{"name":"book#34","kind":"step","state":"done","began":1798614203700035,"ended":1798614203700344,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#34"}'),
	('long', 35, '{"name":"book#35","kind":"step","state":"done","began":1798614203700365,"ended":1798614203700703,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#35"}'),
	('long', 36, '{"name":"book#36","kind":"step","state":"done","began":1798614203700742,"ended":1798614203701081,"attempts":1,"value":"6176173736a8757ddee8d5ce3baf4094/book#36"}'),
	('long', 37, '{"name":"book#37","kind":"step","state":"running","began":1798614203701117}');


INSERT INTO fixture_schema.quorate_labels VALUES
	('parked', '.error', 'an event was parked: panic: a bug');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 1, 0, 0),
	('~fleet/price/45', 'v2.F62JA2NLBLTON5GZ2ANEGH67DK/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218382318),
	('~fleet/trip/55', 'v2.HFPJ2SIUC6QPIVEL46ULHRVZ6G/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218383187),
	('~fleet/export/0', 'v2.XYMXTC252NHM2QF54QO2I2272B/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/1', 'v2.JFCQBW6QOAQNJMRKYVNNYFNEE6/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/10', 'v2.2LSQECVLCE7YDYWEF54RQAZPSP/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/12', 'v2.TKU4W2XD5XM7EJ2QE5PZ4JVJGB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/14', 'v2.HYWVBTIQQGCYOFYUFCWFJY4YZT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/15', 'v2.B5R5KI2FZRFO4FA5SGNM5GYYNU/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/16', 'v2.4VK2DW7B5JGAEIG6SVVE3FWFUO/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/19', 'v2.23JXN3WQUFFNDDFOHOA5R64MT6/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/2', 'v2.VVCDZJTUYMMPZ5PA3PIB4ZTF2Z/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/21', 'v2.3L7WZQPBSIZHYA2R5FTWG6FCHO/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/22', 'v2.BICTUHAODJH37B2Z4AKOKUDEAD/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/23', 'v2.PQC7FX6YPJHZTTVC4HWC6LVYPY/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/24', 'v2.OOCHU7TSA6FD6WEW6M6MLXBJ7R/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/25', 'v2.J5K5YQLB3FYHUEFRETULZZOG7N/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/28', 'v2.2FOQ7CCUH276BRMPRI6EM44V6E/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/29', 'v2.2WTNRR2NE67OEZYTLLNSIFE5BX/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/3', 'v2.YE277P3TOT6GAYFXMERHWUXA2L/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/31', 'v2.LZCBBUQKCE5RAAB2NOKGPO2UGO/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/34', 'v2.UR7G3BG7D4KNYEBEXFRFTVFQFK/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/35', 'v2.NYXGJZ6PAGRHQNEANTLOKXNZAO/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/37', 'v2.PWJBGGS2L2TH5C57XLMKLJ2AE7/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/4', 'v2.KBWGBWAU6LU42245EI2LMKD7BI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/40', 'v2.T2OEEJ6CE6MM2XIBGWUIVFUSZV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/41', 'v2.WA3WUTAVAEDTLWSL34EG3UQB25/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/42', 'v2.IW5BU6QY3SIR2AES6MDRMNTR6H/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/44', 'v2.PCTZL5CDMW5JFDYNDA7WKP7NNM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/45', 'v2.4UFYMZVO6ASM4KRTBCGBZRYSDG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/46', 'v2.6JSPZ3AA5E6OJZP3BYKMDNGYL7/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/49', 'v2.X7XPNRS6T7NSTN4OJQCFCKULQR/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/52', 'v2.67UU5TWKPAP7PSEYIE6XYDPTS4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/53', 'v2.HGBWYH6UB6MIAQBLQVDLPKRJRA/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/56', 'v2.HXM4PMVLVFJCS22OBLNPHVCGCI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/59', 'v2.H7F7VI4Z4HLARVOT4PPIKZLUCS/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/6', 'v2.4HDFO7YUJMZHJTMVI63EWA3K3R/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/60', 'v2.NYQP2UK2GZ4SXLNVTETBSGAFXI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/61', 'v2.P7NMZYXCQIDS4SIMJYQDDEHNL3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/62', 'v2.WSU5YLFWIKRQ7BTBY3WG4CSQ3N/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/9', 'v2.KZU6FVSY5W3CEULXD4KT3VJ5YI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/mail/12', 'v2.UJOI6W7F2MTZU6AQWELRYXA6QT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/1', 'v2.COPSMKWFECOHOT6ZTBUMP7XZDR/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/10', 'v2.IECB3M4O6QZ45WHEQWUSYXLKHH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/11', 'v2.B54S2AFSVIX3UEXP34UQM5TCCG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/12', 'v2.QM7YPSFTASPSU64LRC2B7JVXFM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/13', 'v2.CYNGCX3GLCPGDWDEQTUSGQRWKC/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/14', 'v2.QTMF2OJYLLXYAZM54HK47OHUDW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/15', 'v2.RO5UM3RDPV64CJHOXKZMWKYI2D/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/17', 'v2.3GZSWQWHHQY4GMUND2YGWOM23Q/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/18', 'v2.UOM4I36H5FRER5JM5N36EEKGOE/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/19', 'v2.DM5HJQW3MKACZCX6KEKVQJ4QM7/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/2', 'v2.GPXXANLOH76HDF6VKPTLQWBVY3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/21', 'v2.MIZFLLODB3QTBMEJYP2IED4YKZ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/23', 'v2.JBOSN6N45SSHAS44U3VH4QGZY4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/22', 'v2.VY7G4EIPU46KPHRA7NAY5LOSYY/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218389231),
	('~fleet/price/24', 'v2.ILSQQNW7J7QG4BUEY73NVCEAVJ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/25', 'v2.TBDUMHXMPIIF524XIEOZCBJ74H/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/26', 'v2.DHE2NITAZ6S4KSCJQ2TUXZNARD/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/28', 'v2.YY7OV2MEWBSKG5X2USKJDYMCYH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/3', 'v2.3Q2POK7AAKDIQRBHCMVJTQ4H7B/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/31', 'v2.5UKUWN2TUWSQD4Q6IKSUUDAALF/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/32', 'v2.VQHIAOUBALJTYOJ6PQ2N5PWUNV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/33', 'v2.MCI2V6D2NBSFWWU2QU3QM3VWLG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/35', 'v2.ROGKCKFMFA2F2DH4E6VQ65P6T6/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/36', 'v2.JWZ7N4LKWB4S7H5P3MR4PHGF3C/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/37', 'v2.SIVIBQBOFYQJKVLJTE5LIUKCX7/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/4', 'v2.KPLOMLZQLTUJHJOIAOR2RO3NLR/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/40', 'v2.ZOVWL2UX7FGQENMUWB2MDDFOVV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/42', 'v2.QNPMG2CUW3PHUKWGI57QP6YZ7Z/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/43', 'v2.GN5XFTETP4GSW6RPEKIYTHD7WS/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/46', 'v2.S2G5DVY47CPH7AXK325LVL2N3E/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/47', 'v2.GFEY2PBJGE5CDLHXMXIZD3NAPV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/49', 'v2.G6Q5DACRM7TRO7ZVHEWNOEJDZX/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/5', 'v2.MDAPMUXANE7SFOFE4CMJVDWUEM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/51', 'v2.65AGJV64HS74YKPGSZKUMNVHRG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/52', 'v2.HHQSAJQ4Y6G5PKNEBLB2AOL6FD/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/53', 'v2.XET4LCRMWMI7JTIVOB5XRCJBZC/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/55', 'v2.XBTVXC6HBA5JA2R6MBITLTV77N/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/57', 'v2.HUEWUEDBHLS6T6YLXKFZMXUSJD/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/58', 'v2.5RPDBXKFOC25RZV26BS6QQV7RB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/6', 'v2.YSEYYM22ZOFMXHT6MDYK2Z7UDQ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/60', 'v2.JRNQOO7OGG6UPYX5CI42675BYI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/61', 'v2.GHKHJQ2GW24YICLXNZOGUYV75C/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/62', 'v2.L4RTF3TTFDXQU3MKDXNDLZOUD5/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/63', 'v2.J5Z5NEDTCVN5EFYUG6PRONAAAZ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/7', 'v2.LMBXYPN3QOJLWRXZS5P2JYZTFL/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/8', 'v2.SXIFHJF7IVLZL2PLFUJWCMON7A/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/price/9', 'v2.4NBNMIP6N4HHFG7WZCQS65BYEN/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/0', 'v2.J4HEYQIHJ4VMEJMS5HODZLROUJ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/1', 'v2.LBZR3CXGRWVIF4ZPW2RAR5A67U/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/10', 'v2.BIX3QD2G72ASLX7HXPQPBN5KH2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/11', 'v2.XVDPGKJCC2NLL4ICXDKLXRVH6E/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/12', 'v2.LWX7ILK4PKKZOX3OAR53SMIUNE/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/13', 'v2.XAN7LY5R3BWLY4CO3JIC7R3OXJ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/14', 'v2.XHEO223BVPUO3FTCLC7GYVDPJV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/15', 'v2.XQCZCQSVHFOGTOFVNWDC6FXZBX/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/16', 'v2.PMBHYTH6DTTMMRCCQAQXT7DUCG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/17', 'v2.X7W3L7DFZIIHN5LFN6ZRVFUIAH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/18', 'v2.7JIBQK6XQHHK4YIY7DHRFWMJKH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/report/19', 'v2.EZMPNUJ76MQ3QF45YYOMTGLHWI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/2', 'v2.SKMAVGICWQ6RCDH4AZAVH5GAC6/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/20', 'v2.FNHT53P4QXW66XAAZ6VW7D57FH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/21', 'v2.FJGDYDRC76ZP2M3NUO5EAN7HJW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/22', 'v2.LOBR3IOGDUXMJGEQYMOH73KOVS/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/23', 'v2.3K6XR4AOBWX2QMFHHNTRAPTURG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/24', 'v2.GACRIZITPEV3OSCDTLHYNW7HAC/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/25', 'v2.WBTLSXA4MXJBKMRENCTBV2H6QU/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/26', 'v2.C3EYYRBWG432H7CGZU3SORHUQM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/27', 'v2.EIFVFEKBYE7B6X5YI4F3OIFDTB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/28', 'v2.JXMR6JYMPQGNL3KRWCBIWOKQ2Y/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/29', 'v2.L6OTWZFCDTZAA3WERVCBVWXNNW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/3', 'v2.RGU5O5CMX4VD6XXJKWH7CQ7JAT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/30', 'v2.6H3P62HULO5Z72Z5B3ZLDFM6LI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/31', 'v2.PSWWNZIDEVG7SSJGBVPV46UHZZ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/32', 'v2.QXHQR6TFDV5YFWQH45VD45T334/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/33', 'v2.ZKQYKTPLE5QW74RK3D3L4SFDCB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/34', 'v2.LWSQSMZQMB3ERDHH2OSG4BANVB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/35', 'v2.LJNJSSJSMMBWTZK3TKC42EM72N/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/36', 'v2.WVREVIMJ7MJTXELUBZ5DI3R3NX/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/37', 'v2.V3IH3HY4L6732ARB27SJAIAODY/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/38', 'v2.KLW5UEC6UJ6SYSAWE4QYGJ2BIB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/39', 'v2.LLRKN3SEH5QDT3BKSLDNZWJOLH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/4', 'v2.LDGH53NVIROXJHWS5JDKORVYDA/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/40', 'v2.TMX5GXAVPBKOFC37PC3ADRV5ZV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/41', 'v2.YGKPVWVTTUYWTKHGYD746X32KW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/42', 'v2.7QAKDKFXLAZORTOOJCBMVHJQTK/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/43', 'v2.OBX54CEJFCLUSZD6HKLSSVRFCJ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/44', 'v2.4UO4LX3HVEBONKN3OMHMFG55V2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/45', 'v2.AFKQXKJD3VXUNB2I6CRIVMBENQ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/46', 'v2.OFZMEDJMIGGC2PCLXZAN6HBV24/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/47', 'v2.E2DL3GJUBVJQSIFYW7ZZOK6NT3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/48', 'v2.64RTMYLIQFGY5YM6VODONGWQGZ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/49', 'v2.A2H2W5ETWMDYOESHVPJMLFTQ3K/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/5', 'v2.RB4KTDSHVETXTLKOXBOYVEWKII/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/50', 'v2.GCJWTMYDSWGMCNAASKPTCRCZXI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/51', 'v2.A22DN5JFR3YXGOKMZRCMSFHSY2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/52', 'v2.WMXYWRQQG2MZ2VHNUMBJIBKIZZ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/53', 'v2.UAGQEQADDTNZUTEEV6SVBLXBPM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/54', 'v2.4GQFP2Q4OEOGJYVD4WISPDC2S6/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/55', 'v2.53PXCHNJN7WLPQ3YDULW27DQHJ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/56', 'v2.LDUIAQ7EZSTBYSVTJGWT6E3YAD/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/57', 'v2.5EVU3G3W427IVVAMEJHANX6YOF/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/58', 'v2.FCN4S3W3FMSHLSCEJDNGHDYFEK/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/59', 'v2.7MYC2VDEIPL7ODS2G54IREPN6P/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/6', 'v2.Z4UOOSM44MCRRF5QV5YH23PDAG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/60', 'v2.6ZACIAFGWFDJ3HCEB7ABQCKMWH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/61', 'v2.GZKDRMAJCOPCZSBXQOL2EK65LQ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/62', 'v2.NVNH7A3YDC3ILPGUIMTVWZWVUK/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/63', 'v2.CTZ7TDDUGWUE5UCYBGFZJ3NBKW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/7', 'v2.2NINRJHJLPJIZ7IU7CQLMIHLK3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/8', 'v2.TN3QOYWBDKGLONJM4YPUUK43BY/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/report/9', 'v2.REE56JKT5A6SZ7CFIJML6JGN5T/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218386612),
	('~fleet/export/11', 'v2.6BFGVETEAD6BFLOIMIDKG3RCFT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/13', 'v2.MLU6J5OUSUTMI73FXMW76GQPEL/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/17', 'v2.2EPXC3JCX7LBVDR722BISK3JBV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/18', 'v2.VUXUQ6KQPSQ5L2DH2FPJHPIEUA/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/20', 'v2.THUNH7IYRW3FXK37YBQDJC7VZU/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/26', 'v2.CISP5AOD4DTSXJJNR32O63EWPN/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/27', 'v2.NNS6QGBVPMPS423GFP6W5JOFL7/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/30', 'v2.CO3N6US3OYJ4EL6LH5OESVZMJV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/32', 'v2.GJW3RWD6IGNOKJGHNB6VXKCR3V/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/33', 'v2.I2NEL3QNZOAFIB22VXCD5PEDPA/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/36', 'v2.YZRWUVYPWNIBOWRPX46RHCMK44/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/38', 'v2.K4ISIB4XDPSJUKG7X4CEWQ5FIC/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/39', 'v2.A43M3G2BHBAXN6GZNZ36VXVYGL/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/43', 'v2.VBT4NPM4PZKTUZJECDM7O7Y7G3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/47', 'v2.UPVMZCLJ5CPTEZMY43PYSOWBYE/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/48', 'v2.4734DQWT7UG4KEM5K6WSSACAJX/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/5', 'v2.I3O4CUA7GJ4WSD3IFJEQGQY2HC/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/50', 'v2.K2O723ITANWCKEIFPX2AQLD3UL/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/51', 'v2.JTJVMU4GUW6BRYIT2DUQAWA7RI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/54', 'v2.KBBYJC6WZICSRYAESJXOTT6F5J/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/55', 'v2.JMBQCEGZZVEQCLB7S7ZYA5YARO/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/57', 'v2.DRMREG3AEPURCPMKASFP6MLW2W/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/58', 'v2.B5VX7LZMCTYBP5Y3HAFM63LGPM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/63', 'v2.3NCP3GZGFYZRMJEAVP7WAWGMLP/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/7', 'v2.X2ETPWJC7EH3APAPVKBZLABFYP/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/export/8', 'v2.6RAIGQGJVTNWCU33QY5QJ6UIL2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/0', 'v2.PBKMIFBSWZEDHLEHQQDDZY7SZ7/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/1', 'v2.OERTAJDWJLGH6F5EVT7T4GYVO5/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/10', 'v2.WX2QTRPGDBRSLGKJTI76ZGIA4G/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/11', 'v2.BI553CSX4ZGXOPNCWDB3MVAMEO/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/13', 'v2.W4JLVO3EBKVS35WWU3SPJZDJZV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/14', 'v2.BZIYCANQTEJSTOPGETFLECOHRQ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/15', 'v2.NVMTY36JQ7OIZAI5IJZM2UBJL6/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/16', 'v2.PLRZXFFDCPBNTD37BESXFZTINH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/17', 'v2.KHAPHUHVJ6WUTAY6SJI5KRY3M4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/18', 'v2.U22WUZEYV7LFHUHFYIL3A4WBGX/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/19', 'v2.VRIKWLKSXAE3OY5LN2MRXBFJYB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/2', 'v2.EAEBV6BDM5F3P3GIEQ77EWOSXJ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/20', 'v2.UYRJISUMNESRSLOAJZ5GPTNXFD/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/21', 'v2.WWKQF47SGNPTKVELUJRVPQYBF5/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/22', 'v2.2JWYHAKMQXIWHQNTKVSAXYIGK4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/23', 'v2.43FMT4RZPMV6SDQ4OR5GZEOIR4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/24', 'v2.2JEI62EHAYJYPSGVZY7SXHRKMS/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/25', 'v2.WJ6UGV7TJH2FMUFWENX56H5VSH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/26', 'v2.5B2KINFNA5MMEBQFJZPTM5EYIL/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/27', 'v2.PMNLQ5H6WBATHZXZ3XWIUMWXVO/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/28', 'v2.I4EL7IRQSQF5S35NFR7B3J7NNZ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/mail/29', 'v2.NSYZX45VMDAKAAU5MIGUIFGIV6/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/3', 'v2.2BQGBEK43NXV26ZRVDXF6XG22T/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/30', 'v2.NRZNKB457BJPA3CCRXEVNXB543/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/31', 'v2.FIBVYN3QWNAF677NPLEZQKMQ35/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/32', 'v2.M3MTYWYRJ4B5WHNMUUH3LRZOLW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/33', 'v2.IMV5ATVQWGJYKPDIFYQNAPCY6F/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/34', 'v2.4DLWQJ7CFIVC74JANGVOZ6FAGB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/35', 'v2.DSFGDU6V6BLY2357CNYDB62DIT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/36', 'v2.COP7JT5AVB2I5Q2M5JQEBNEXRU/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/37', 'v2.RPBXGRUFJDQ2BKQY6IWT3IOZTB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/38', 'v2.RG2YE4HTVWCUJME33M675C22RV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/39', 'v2.2RHHXKXMUF2LY3A2PC543EYISN/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/4', 'v2.AKVKT3SKY2S7Q4IB63AOVH7WBW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/40', 'v2.IHLQKQTNV34JYE6XN5NRA232JA/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/41', 'v2.3NVHAEIOG36DWTIJO4UPF6ITPW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/42', 'v2.6JJDRA6IY6IZQNBJSTFF7U3235/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/43', 'v2.5OTELLUOPJBBWAGVTVWRHXEWYT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/44', 'v2.AP4A4CPX24I5EWC5QNXUVC6IKK/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/45', 'v2.Y4LLQVPK2XV5BBUESV6C7A3VZN/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/46', 'v2.UP73SYUQIGDKOTTQC5GVBKEALM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/47', 'v2.W4NF4WYRXPDIJDFGCFXZQLAWAF/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/48', 'v2.XYISBCQDZNUOBFV6NA2AVG2S42/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/49', 'v2.ADUOJCUBR5OAIZVR5YT3MCZQFK/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/5', 'v2.GJGGVJH57LHZISPOALQY6MDFLN/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/50', 'v2.J6JXN52D7O4UFCT3IYOXQM75GW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/51', 'v2.SCS2NTHLDEFIT25OEE5MWNCH3Q/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/52', 'v2.TD4MPKFQBPU775E4LRVUDXG5Y2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/53', 'v2.SAW3Z7GJ3IM36WOILYSNO25DEY/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/54', 'v2.ALTRRNPFAQP2TA5W2MCSBDPQD5/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/55', 'v2.N2CITYWCNRISE7FLVT2YS6FTVV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/56', 'v2.ELO6A5V2MVOKMY7J33GAFBQWK7/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/57', 'v2.3RXNZYI2TYXIYFL2MRNFYSQ7UZ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/58', 'v2.XH3WCQA2RCGEPYKPWRAZS756YI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/59', 'v2.ZLZWWLRKYBH4QPJS3FNBGYNLZ2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/6', 'v2.YAQRBMIFRA3C5BMF2BJKQ6PMWK/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/60', 'v2.PNPEBNMRM23XTYPJ3QZ2XZ4HDJ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/61', 'v2.CEHP75MS5F4RDLC57WA5HBM6DC/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/62', 'v2.EKADJNDSQYPIEUO7EQGMS2UXEA/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/63', 'v2.ZHFKPC3REZY4MTFPCP6KAAKW3O/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/7', 'v2.TUOXJ5B6OR2PJSBCK62UESE2EX/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/8', 'v2.MLACJZJBEHTGFFJ52CDPYLSAH2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/mail/9', 'v2.DTYDBGYZDT2QN7KKQ4M3MVEFY3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/0', 'v2.KNYE53NINX5LJC6327BCSFMAHI/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/16', 'v2.F3I2FART7ZTSAWZVO5QMS6TXK2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/20', 'v2.NYQ4OYBQ5JVQU4BFSGKXMBCP2M/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/27', 'v2.3FUUN6LIUL5XY3ZIMV7T3PNJQM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/29', 'v2.KD4N4YTKR45Y2WMTW5NLAOY3DR/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/30', 'v2.G5S7DJHQBN4R3NPSMW2JOTUVMT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/34', 'v2.PRKMIS6OAFWSBKITQTIQZUYLXM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/38', 'v2.3OXTJDBZ2COR2QVABYKGDPPNZ4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/39', 'v2.6QXJN7LCQQPPOTZ6WZ25XIUIBJ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/41', 'v2.ZDACHSCN3DW2PZSOT37LPJZZAL/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/44', 'v2.NS4TT4AKA4WQG2EMHNKE6XDAOW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/48', 'v2.VERMIWEX5WGMN6GQA7AJDAUATU/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/50', 'v2.U6IDOTURBXJVVA6IQ73MZSAEM5/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/54', 'v2.GN2X4PJL3GQIHARRQJOMCHERYF/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/56', 'v2.7YGYRYRTKYNDJOD26PHLYJYB25/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/price/59', 'v2.LHWLAJ2JS7TWCDIB3YQ3VN5TC3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/trip/18', 'v2.LYV24AOADFKT4L2LEEMFIGLHH5/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/trip/2', 'v2.DLHH4JCQAA6VUQRHBSXH5DKIY5/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/trip/24', 'v2.SIDMV33XSJ4MYDPLSJULBZISGG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/trip/36', 'v2.UY44ZCRCGJG4DY4WDC7XL27NR7/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/trip/38', 'v2.ARRMPRVSSKNMXRJJOXI3YWIWJW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/trip/40', 'v2.PKGN2KWE255LLM6VPCVV4L65UG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/trip/45', 'v2.LI256ZKGB4SXGB4ACG6YQTWQMG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/trip/56', 'v2.LYVN4LKSTXJDQYVFZSV6TFHUOU/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218396742),
	('~fleet/trip/0', 'v2.CYZ3XF7XYMQEU6MNVY327Q6EPA/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/1', 'v2.JBAABEGZ3LMEWFI2IVQRJLPY36/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/10', 'v2.TQ35KQONROEUTQ5TI6Z2RVD7HG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/11', 'v2.X7PHXSFQJ7CV5NK5U4PSQEZ3QX/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/12', 'v2.IWZIIHB5ANZYXTQUNVI6T7ZPHB/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/13', 'v2.WMJIAAL32LP3NTTZ73K6XX6G4X/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/14', 'v2.5GJRIPK4FGRCD4Q2KAIWJIIX3B/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/15', 'v2.N3JVPXVIUALYAGXR5RWMDP3QZA/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/16', 'v2.7DQ73KHCGKTDKAZPD52ATRK27C/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/17', 'v2.KAUGJAWS3IXNGH7ZQJ5GXOILYH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/19', 'v2.UICRVGLJU5L6BBWYF7G3LAMOU3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/20', 'v2.JS6PYTJ6Y52DZQTQ7WZ3USICSO/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/21', 'v2.VOBDR7IWTAUORGY34SOQBO2TO2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/22', 'v2.IO2S6PVMO5G7PIAETVHNYEXQNM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/23', 'v2.47RFRN2FH4DOBAYV3WPLQOH2MV/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/25', 'v2.GLWCGTXTOQHUBRTNFR7SVSIRV3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/26', 'v2.RPYHMGAUGJW6RB3T66FEF6M2H4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/27', 'v2.3M2D3EXXDY66GUS2HMQO4SXC2U/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/28', 'v2.W5DSLUXROAC5ZMNCGXBAB6UA3R/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/29', 'v2.HK3GRX32754FXHRSZ2EJ3KR7IZ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/3', 'v2.VJVGHOVVCZIIRHHWYA23OKPV2P/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/30', 'v2.G6MKNLW2ELBJUUBI3AAFFHSJDK/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/31', 'v2.LFHTZP3RFJJ32YYTLSERV6SPRL/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/32', 'v2.SNWGDNDKNLTIENZEUQZAK5IVXP/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/33', 'v2.P5JFUBPIRIM5WGAESRK4EGDGG4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/34', 'v2.C3HEKJTICMSLDVF5I3O7BVA3MW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/35', 'v2.WCHK4DNEMQL33XLGQVI4XIHVK4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/37', 'v2.YNIV3TIRCICOZO2PW734UTPY6W/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/39', 'v2.3LWBVHNHCXTLQMQIY7GDF6I2TE/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/4', 'v2.IV46RJ63YOHUAEKT3E3Q6ISGUX/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/41', 'v2.YC755C55ZPINY2GQYLD76MEKQT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/42', 'v2.SYJNQ4VUBRRGVN7DUDHQTXD7XQ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/43', 'v2.VYHAWHTPYUPOKTY5T5T6JWBL2X/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/44', 'v2.RW4A5MFSHQNE23C5CXNZ2UCJIP/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/trip/46', 'v2.FPHRRZ2GDCF2FPYSCQWO72VNP7/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/47', 'v2.ULMXO4R2YIN6PHSYVK7FDKOXLJ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/48', 'v2.JRXZBOZ6ML3HLXQ5CS6GUS64EM/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/49', 'v2.DQFNW27RBKL2YSJ6AUUR4LLG4U/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/5', 'v2.SEMRVRZUEUTTYXPKPUZ7GR7LMN/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/50', 'v2.C5FXPM7GGFBTUJML7C3M3OPJTT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/51', 'v2.4LXFBBXJ45KP5CVGGP2T5BABAZ/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/52', 'v2.DBTTTL237KJ23ZMQBPUKHIMYVE/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/53', 'v2.FAWWIGBYRGJPATO7RP3QBYAHDP/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/54', 'v2.J5KTUQV3ZEUA7CPWSUHVJAKYOG/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/57', 'v2.E3UAUWATLITJ6XXVHFSPTBG74E/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/58', 'v2.FPUMTDTHJQRTOC254VVIIVEFHA/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/59', 'v2.VWSA4FTN67QW622L65P3GGVVNY/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/6', 'v2.MEZ7NPX6UTTFABMC5WJ5OVXAUT/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/60', 'v2.7GDB4NLUBRJRPIWUDPR6UCVSA2/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/61', 'v2.SAZUVW4KVW3P4SMBRXUAJ44AT3/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/62', 'v2.UGQRDYPF7TG5FWMDJEVN5OCFIW/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/63', 'v2.CB3PUQ2QH3WMGYWSUOSTLAZ4N4/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/7', 'v2.UZ3QFM2ACPYIRPZ4ZQXITA4UJD/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/8', 'v2.X7EXXVPI2KX454TGBUTVTO4ED5/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('~fleet/trip/9', 'v2.D77Y2SP3Y6MG2ZK27KUCCDDBQH/v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218418282),
	('fleet/permits/0', 'v2.ESYASH5J2PBUNBFM3SJK2O7VME@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614218604262);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store f7b506267c3b041c0b53272d5fc8ba5e', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_permits VALUES
	('mail', 'running by group', '.', '01a2c5c2bcdfe62e269b5ae84cb26c85', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798614203614808000}],"limit":1}', 1798614803614808),
	('mail', 'rate per 1s by group', '.', '01a2c5c2bce18adaabdd64d96a0bfa92', '{"next":1798614203576263000,"interval":10000000}', 1798614203616263),
	('mail', 'running by group', 'acme', '01a2c5c2bcf0619912e9a511d0fec98a', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798614203632339000}],"limit":1}', 1798614803632339),
	('mail', 'rate per 1s by group', 'acme', '01a2c5c2bcf8245fa7c38cbf81dd542d', '{"next":1798614203598602000,"interval":10000000}', 1798614203638602);


INSERT INTO fixture_schema.quorate_replies VALUES
	('price/1', '1df08068f11811e0db3536b89b4f21e1', 1798700603277, '{"value":"3 euros"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.KBPCTMB6QW3XO5WTWYE2ZNGILB+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614218345014, 0),
	('~fleet/report', 'r', 'v2.TVN62G4V52ENBB7CCW2FWLNL7K+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614218358853, 0),
	('~fleet/price', 'r', 'v2.UCACNRKCIJYYZL4ZCLTOLKBHZM+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614218364705, 0),
	('~fleet/export', 'r', 'v2.DEODRRFAAZ5WFRTJLFHGIXR42C+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614218368796, 0),
	('~fleet/mail', 'r', 'v2.GVONESWYJLAAYUKDQIHZLVDT3M+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614218368796, 0),
	('~fleet/trip', 'r', 'v2.PEHFQ44SNA2MXVCXHH3VYWMAKC+a-7-8-ar2174sxer9f~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614218368796, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0),
	('~fleet/price', '', '', 1, 0, 0, 0, 0),
	('~fleet/export', '', '', 1, 0, 0, 0, 0),
	('~fleet/mail', '', '', 1, 0, 0, 0, 0),
	('~fleet/trip', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('~00016653/2ae5a5359a4baef9efc54cca71d4bf8f', '1083'),
	('~00016654/2ae5a5359a4baef9efc54cca71d4bf8f', '1083'),
	('~00016654/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f', '1083'),
	('01a2c5c2bb8c728e68a9502a48d82306e162', '1099'),
	('01a2c5c2bb8c728e68a907ded1db1e3d83d5', '1103'),
	('01a2c5c2bb8c728e68a9b155b82c585512c0', '1104'),
	('01a2c5c2bb8c728e68a90ec6eb27a6e6bde4', '1105'),
	('01a2c5c2bb8c728e68a99aa7d44ba243500c', '1108'),
	('01a2c5c2bb8c728e68a97bd1584bf93c9d69', '1109'),
	('01a2c5c2bb8c728e68a9c2380e9b1d25ab5c', '1112'),
	('01a2c5c2bb8c728e68a941f2cfaff2c4ec5e', '1116'),
	('01a2c5c2bb8c728e68a9508e26f5c932356b', '1118'),
	('~00016653/609909b24b4fa2727596a0dd4942e4fc', '1118'),
	('~00016654/609909b24b4fa2727596a0dd4942e4fc', '1118'),
	('~00016654/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc', '1118'),
	('~00016653/fa3ea9dad0bb94c43b77053a3bfd1479', '1121'),
	('~00016654/fa3ea9dad0bb94c43b77053a3bfd1479', '1121'),
	('~00016654/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479', '1121');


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
