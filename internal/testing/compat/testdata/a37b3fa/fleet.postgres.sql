-- Written at 2026-12-30T07:02:44Z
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
	('done', 'order', 2, '01a2c5c21bbc468e7aa7bcdcc16164dc', '01a2c5c21b28eeac9d1c6a9ab43d6465', 1798614162216324, 1798614162364489, 'DONE', 2, '["closed","",""]', '750', '{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.2161458,"finished_at":1798614162.3644361}'),
	('failed', 'order', 2, '01a2c5c21bf5e1a3f7b12d73d6d20507', '01a2c5c21bec51ed50ad35b753b797a8', 1798614162412803, 1798614162421683, 'FAILED', 2, '["failed","","","parcel lost"]', '754', '{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.4053001,"finished_at":1798614162.4216104}'),
	('timer', 'order', 1, '01a2c5c21c0b01325a099dd40646cb67', '', 1798614162443711, 1798614162443711, 'RUNNING', 1, '', '756', '{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.4435694}'),
	('far-timer', 'order', 1, '01a2c5c21c30fda02c94a833f728d457', '', 1798614162480505, 1798614162480505, 'RUNNING', 1, '', '758', '{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.4803689}'),
	('mail', 'order', 2, '01a2c5c21c55f59e571b99b11daf03f5', '01a2c5c21c503eb6ebf25c57e8c9ffeb', 1798614162512766, 1798614162517563, 'DONE', 2, '["closed","",""]', '763', '{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.512665,"finished_at":1798614162.5172346}'),
	('retry', 'order', 1, '01a2c5c21c9bff0efa8035ec3cd2296a', '', 1798614162587846, 1798614162587846, 'RUNNING', 1, '', '771', '{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.58775}'),
	('2688cc4acd07d4874a750a5b6da166aa', 'parcel', 1, '01a2c5c21c84700ffdeabce66d964556', '', 1798614162564194, 1798614162564194, 'DONE+', 1, '["shipped","","parent"]', '767', '{"id":"2688cc4acd07d4874a750a5b6da166aa","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"2688cc4acd07d4874a750a5b6da166aa","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.5640872,"finished_at":1798614162.5641208}'),
	('parent', 'order', 2, '01a2c5c21c8b2e8f5184a5dc30765d2b', '01a2c5c21c796d2afe1731ad77e285b2', 1798614162553918, 1798614162553918, 'RUNNING', 2, '', '768', '{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"2688cc4acd07d4874a750a5b6da166aa":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"ac1aaee0a08732bfdf6ff983caa21767":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798614162.5535889}'),
	('parked', 'order', 1, '01a2c5c21cc662282aa707cc5202ea3c', '', 1798614162630459, 1798614162630459, 'RUNNING', 1, '', '776', '{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.6303473}'),
	('cancelled', 'order', 1, '01a2c5c21d21b42cec7336be631a5251', '', 1798614162721973, 1798614162721973, 'RUNNING', 1, '', '788', '{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.7218325}'),
	('suspended', 'order', 2, '01a2c5c21d4401173693b73e8acbf10b', '01a2c5c21d045206c50f9001800d160f', 1798614162692034, 1798614162756432, 'SUSPENDED', 2, '', '789', '{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.6919343}'),
	('quorate/fleet', 'quorate/fleet', 2, '01a2c5c22144fe0bcd72366854044911', '01a2c5c2214338f06e6962e5c827aaa5', 1798614163779819, 1798614163779819, 'PENDING', 2, '', '802', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('halted', 'ledger', 2, '01a2c5c21cedd696c149abf04f5bf90a', '01a2c5c21cdf3010be55389061c0607c', 1798614162655802, 1798614162669685, 'SUSPENDED', 2, '["","","","an event was parked: books differ"]', '783', '{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2c5c21cdc6dbae6b3e619c2b38dcd"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.6557171}');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(6, 'order', 'timer', 494660523810, 1798614222444, 'expire', '{"id":"fa0632e8567ae525347b6b44418b1ba0","kind":"timer:expire","created_time":"2026-12-30T07:02:42.443643958Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(8, 'order', 'far-timer', 494660523814, 4952214162481, 'expire', '{"id":"f5fad8a73e12f097150bb38f1cdcb31b","kind":"timer:expire","created_time":"2026-12-30T07:02:42.480430056Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(13, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"0d18eebf15e3fb21de9803eb14d0c988","kind":"mail","created_time":"2026-12-30T07:02:42.51488105Z","received_time":null,"data":{"Log":["mail","mail"]}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(12, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"63889295a7677a763cda474d54052125","kind":"mail","created_time":"2026-12-30T07:02:42.512705398Z","received_time":null,"data":{"Log":["mail"]}}', 1, 1798614171905, 0, 'mail server down', 0, 0, 0, 0, 0, '', 300, '', 0),
	(20, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2c5c21c9cf1e1f166b2ffa7a814f5","kind":"close","created_time":"2026-12-30T07:02:42.588663532Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(19, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2c5c21c967f419398880d6d12e61b","kind":"charge","created_time":"2026-12-30T07:02:42.582701228Z","received_time":null,"data":{}}', 1, 1798614168387, 0, 'bank busy', 0, 0, 0, 0, 0, '', 25, '', 0),
	(22, 'order', 'parked', 494660523792, 0, NULL, '{"id":"01a2c5c21cb7d2f4edfdcda480cce8f2","kind":"refund","created_time":"2026-12-30T07:02:42.615371147Z","received_time":null,"data":{}}', 1, 0, 1, 'bank refuses', 0, 0, 0, 0, 0, '', 25, '', 0),
	(25, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2c5c21ce3a95cfff52a4d85d136e0","kind":"close","created_time":"2026-12-30T07:02:42.659821956Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(24, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2c5c21cdc6dbae6b3e619c2b38dcd","kind":"audit","created_time":"2026-12-30T07:02:42.652315562Z","received_time":null,"data":{}}', 1, 0, 1, 'books differ', 0, 0, 0, 0, 0, '', 25, '', 0),
	(29, 'order', 'suspended', 494660523810, 0, NULL, '{"id":"01a2c5c21d4d3d6097557f62c6d4c849","kind":"close","created_time":"2026-12-30T07:02:42.765135748Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(31, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2c5c21d5070816bf8749fe61f4572","kind":"close","created_time":"2026-12-30T07:02:42.768661609Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(32, 'order', 'delayed', 494660523801, 1798614222770, NULL, '{"id":"01a2c5c21d51d5d2d15e15a12bb3b488","kind":"close","created_time":"2026-12-30T07:02:42.769495539Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(16, 'pallet', 'ac1aaee0a08732bfdf6ff983caa21767', 514012027667, 0, NULL, '{"id":"ac1aaee0a08732bfdf6ff983caa21767","kind":"start","created_time":"2026-12-30T07:02:42.5538265Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}', 0, 0, 0, 'running since 2026-12-30T07:02:42Z in process 20232 on vm,until=2026-12-30T07:04:43Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(30, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2c5c21d4f375aff5dfff9a0d159c9","kind":"work","created_time":"2026-12-30T07:02:42.767285722Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-30T07:02:42Z in process 20232 on vm,until=2026-12-30T07:04:43Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(34, 'order', 'cancelled', 494660523804, 1, NULL, '{"id":"01a2c5c22140e21f108919bec6ba1e1f","kind":"fleet:cancel","created_time":"2026-12-30T07:02:43.776539628Z","received_time":null,"data":{},"meta":{"quorate_snapshot":"1798613508/799:799:"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(33, 'order', 'cancelled', 494660523804, 0, NULL, '{"id":"01a2c5c21d54331f77bb6ebb445917a2","kind":"work","created_time":"2026-12-30T07:02:42.772447726Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-30T07:02:42Z in process 20232 on vm,until=2026-12-30T07:04:43Z', 0, 0, 0, 0, 0, '', 0, '', 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('done', 'customer', 'ann'),
	('failed', 'customer', 'ann'),
	('failed', '.error', 'parcel lost'),
	('2688cc4acd07d4874a750a5b6da166aa', '.parent', 'parent'),
	('retry', 'customer', 'ann'),
	('parked', 'customer', 'ann'),
	('halted', 'customer', 'ann'),
	('halted', '.error', 'an event was parked: books differ'),
	('suspended', 'customer', 'ann'),
	('cancelled', 'customer', 'ann');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 1, 0, 0),
	('~fleet/publisher:mail/42', 'v2.URCTYE4MFQWETUSHZWPPLF4TE2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177103720),
	('~fleet/order/14', 'v2.3P5QQGR7UMBNMNGR655L3BBV44/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/15', 'v2.WGDUYZAMUQLGF7EVXFUX6OMQ4B/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/19', 'v2.5YCATNDV4RCSZN3D6NLASUHE7X/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/2', 'v2.MBZVFPRB537VX7FAIDI4U26LOM/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/22', 'v2.2WTKB3ZUQUXVQ6GOQKR6QBNCVH/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/23', 'v2.JNENAVBLCGMNPPNDKQJKVFSSUB/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/25', 'v2.LCQB3W3TBCEYR36FBSUPALGJ2N/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/26', 'v2.4QVD55XVU4GF5X4UEMM3QHISYO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/27', 'v2.22RKT4MGWDFQARAOGDERQP5SZA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/28', 'v2.ANUTXHW4S5DQOC7TH42YBNT7FZ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/31', 'v2.3KB53HUGGB3EZRWR6G7HV7PJX2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/32', 'v2.PCUR6ADPMZVSRILS7HDXGCCPT3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/34', 'v2.3OOASS6DKIEVBHRQKRCVH7RZV2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/35', 'v2.JBCQLZTIUBWCRTUHHYORF6Q5VL/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/36', 'v2.JSOOAFP4QG52RYXWM5X7K2X4SV/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/38', 'v2.HHCTFJXZJ6QVCHZEUJVBRL27RR/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/4', 'v2.YELXWBWKY5TYSNRJMWMADYNUIP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/40', 'v2.Y5JDM2NZUN7VBBKPGSARHM4L67/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/41', 'v2.CN6RRZZ455EWOH5RN3MUH3TBL2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/42', 'v2.3DGJAJWUKRQCX5NS7Q7BOPDTFT/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/43', 'v2.XQ4Z7IR2GZLZCVBDPRSPY4LNDB/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/44', 'v2.TKVBVZFLGHHU6FLEWSV2UGZM7M/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/48', 'v2.WP5ZEWHU35VVCIODMIF6IW7DEC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/49', 'v2.MEXLZKTSXRXJXSDTT3MSPDRS64/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/5', 'v2.E3BTH3LSI4VXALVEC2UOECUY2N/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/51', 'v2.EJVDXAOP3YCHXBPX2TMWD4FFFX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/59', 'v2.7OBLWEJ2WPDKB72CNKYYEXQG5S/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/6', 'v2.Q34JEPRAWMSDVZOJF2U7NX3OYJ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/60', 'v2.5P3PCUB4L4S27ALGA3LPC32IJI/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/63', 'v2.HNI2ENAMJ53AAR3A2OWKQCNRAA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/7', 'v2.ODKBNDBTVE2SL4Y7MQHDSYG3KA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/8', 'v2.QJQ432VRMICEXHCLSGAJ6INPDV/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/9', 'v2.63IREBDVVIUKTYHDPUZF6KGEXD/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/pallet/62', 'v2.FXTSBQ7PIVD6QKIWPQG3H4KNAB/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/parcel/60', 'v2.2526R7LVCMHH3WX3R4B4X4GMQW/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/0', 'v2.OTTICJ2STN236LORERHM7YEVB5/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/1', 'v2.AIAWHYB53XAXDNGUTMUQUME2AW/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/publisher:mail/1', 'v2.IWOUYZPJZPQPHXLLNLPYMV5U6H/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/10', 'v2.6WZYMQNNGSIT4HE4MEZXYP6ILH/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/13', 'v2.2ZMLVOFUV4VPNR2EKSNZ6RKGZT/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/14', 'v2.AETF3WIRJJMIWMVR67UU57ZQNK/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/15', 'v2.MZSJGJ7ZGBBKA4TGXPWFYLFBOD/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/16', 'v2.LSXBGCJBHYT2FFLVLRN2OI7BZF/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/19', 'v2.CFKD5FZD5C7JWB2OJZRRMFPAFS/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/2', 'v2.N4IIAITE7KLN52PCFTZPYBVQ4R/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/20', 'v2.LONYTGUNFNPJMMHKILWL6VWREC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/21', 'v2.QYN3SH33R2MVTIKFSW7KIZA33O/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/22', 'v2.ER36LA5I4P3YJDLSBA2AJ2WQBW/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/23', 'v2.WYX7K6KR2O5PONIM55DNAHPZSI/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/25', 'v2.3K65SF26735CM22PIZRG7VIQCM/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/26', 'v2.FNPD7YQMCRDEDQJHHDQHIRGVOK/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/27', 'v2.5F6STUIZSV5NJTGGBYARBLU7MD/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/28', 'v2.DFVDQ5IUKF2SXWBZYIEAB6ADGW/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/29', 'v2.WBVQOMFC5RBF45ZZFC4S3JRXBC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/3', 'v2.ITEDIMCDOUOJXWFZQAMOFIO4YA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/30', 'v2.7UXMKYK62PIZVJ3OFPWKNBEK43/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/31', 'v2.JDOX6ZHIQ4FH6BDDQFWZQT7QBP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/32', 'v2.YFSVJPR637SUDGGX35O6HUKBBN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/34', 'v2.YC7FWGKZS3YROI5FBVUFGYTB7X/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/35', 'v2.HKWGNNC4YBJRD5ZQWYH6GGHMYT/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/36', 'v2.EVA4SIC7G2FNXZXNMLJOLUUINL/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/37', 'v2.DMOM54NO7XHF4OCNBZIYNBUVSP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/38', 'v2.2GTEKFRU6IV6V3MXA36XA73GB3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/39', 'v2.76CNIDFKKBSICWKH3LO2DC25JY/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/4', 'v2.PSXFPNX6WZAZKTQBALF6FFL655/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/40', 'v2.XO23EGTSEWOOPNJPSASQABZE4Q/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/41', 'v2.2QNA2L2L7JLJ4B7S7QYAC44G75/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/43', 'v2.SDHMNE74XNNF3FB2FVOLTC2SHN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/44', 'v2.XWQXZTX3QAZXJEQNBYLSNSGHVC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/45', 'v2.GXAYRPKQFRLQVMW7P2ZGQGFKKL/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/46', 'v2.U7HJGY3HUTDQOZG7XVQ3P6S2NA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/48', 'v2.UOOO6GMYRUNXMPY7PJXZN4XEZZ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/49', 'v2.6YSE36PXFJIUROOY5GB5ZZE3OP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/50', 'v2.EBYY6QGIFZ4Z7UV7SCIVOUCCYT/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/51', 'v2.HHFU4CYSWRZTHIFBEDRMCRJQI3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/52', 'v2.K5UWNT5MR4DZVS7MZPTGDR76LG/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/53', 'v2.G5Q3JQ6NI75BABB2ZTQ6GHHZ2U/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/54', 'v2.N4L3TTWEAAFVVGNOYL74ZQKKPV/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/55', 'v2.3UC37TEF6WWYF3WSY5P6KP5LAY/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/58', 'v2.OUACVAQIA4IGIJJGJJLZNHDPLE/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/59', 'v2.IRP22YJQQN6KFJZP3WIGWYSXQP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/6', 'v2.5Z6BQ6H5IA23CM4647XXYG347T/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/61', 'v2.6LS65OAGHFJ3TYZBKKQQIJS5ZY/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/62', 'v2.KT6MEWDVJVNAND7C5O54VKA4S2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/63', 'v2.UALGZYWF74OXQHUM26IFZYJWTV/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/7', 'v2.H3MFB5EINGKXZGE6JOXOBYIRTX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/8', 'v2.OIURHXITZH5LW6F77IWBC75K5E/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/publisher:mail/9', 'v2.W4KEXWSGZB4WCDTOEQTSRLBYXO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177124744),
	('~fleet/order/10', 'v2.ZO5LUACCLZQHZHT7LUPPZK7ZNX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/12', 'v2.SKOZJWIBR4T2IDXA3FXMQOLSRX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/17', 'v2.M2YQ2FIF2CSD5B2JRJOEWSSSDU/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/20', 'v2.VODIW3MIIQL224MKKFYQRPZ6JN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/21', 'v2.O7MYTJM73VYIBIS6JDCEHB7BD7/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/24', 'v2.VAGBUKFFZG4B7GDOYXKW2N27ZS/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/29', 'v2.LHXQO6PWT5RCI52S77EF3FA6S7/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/37', 'v2.VPIOFHYOERFW7ULXDH6OOZ6LJ2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/39', 'v2.BA3QAOJ2I3CE75WZS74C7KAUDG/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/50', 'v2.EE43GCLEYGXKPOE3PS2AIWGHGN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/order/54', 'v2.K24H5W6XCKDLYF2246ZIQK4JEL/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/order/56', 'v2.NPRJBNWPR5ICOJ7LBK6VHPOLSD/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/0', 'v2.TVNHKDTLKDIAY2RTK5IIO5IUOA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/1', 'v2.KRF5BTK57CYRDRF3FJHUYAI46A/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/10', 'v2.73JFGPMSRQRJHNI4HVNQ7OVZU3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/11', 'v2.ATE25CPNWILAU6EG6RFEOTLG7K/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/12', 'v2.LPOTVHRCYZ6KMDHTWB7OETVYPC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/13', 'v2.IVI6BGA4PFJ2KUGJLMN7T7GVSP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/14', 'v2.RQIHMBLQ4TCJ5J2YP5VNOQTKER/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/15', 'v2.XWB7EYIMFZ4C4O5JBCBI44OZLY/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/16', 'v2.U6FMKJPMX3ONZUSPETSFUT7SJO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/17', 'v2.NIOIF6JUISCODGVGLGKHDMHQBE/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/18', 'v2.EKQNFO32ASGWGE2UFZYNWL3MGM/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/19', 'v2.AJ76VNGXM7YNPF45HU2LTL7QHG/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/2', 'v2.26W2WGPKNQI44OWVEPDPMT6SA3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/20', 'v2.DIQ5TR7JVGSWAABQAB2WI5G7DY/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/21', 'v2.4F7BXEMTLM32HMBGJO6Y2T762O/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/22', 'v2.CPB3SEUW7MS23MXH6XPBL3IYCN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/23', 'v2.YMKQG3PPYIMSPEIS26QTBU2X3E/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/24', 'v2.EF55HU5WMY3DQ26HJR2PC5VAKH/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/25', 'v2.O36P3FPVJIDHFL44P2SXNCFIOT/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/26', 'v2.WN2QPD623DNWN7YJZZ5PYS4FSQ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/27', 'v2.VYIX2OA3WTSKI2647TYYB65DSV/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/28', 'v2.F4RPWOCMVP7RIPPOTANKNA5APF/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/29', 'v2.D7HJSKO42EQ3IFYGUFS4XFVNOQ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/3', 'v2.6R5CENMMIN3WVIB7YDZLJTQVJW/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/30', 'v2.QA6HJKCCIL4AFMBNWNNYUPBXWR/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/31', 'v2.FJ2U6I5AII6P3MI5WEHMRMZACJ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/32', 'v2.NBCMDAP275FFQJOQGS7XYRAES3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/33', 'v2.SEWFO44WVCAIGWQVRVUZ4HRNJA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/35', 'v2.CE3KZTATQZBZ2O6QWX3K2WRRSN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/36', 'v2.3YJFEEC27FBCNELNKJZQ7CLTSC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/37', 'v2.JGC2OYOIL2F7ZK3ONNI5PFIM5J/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/38', 'v2.HRO7BLMOSVC75VBOKHMUZQMQCG/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/39', 'v2.ZPDXP2SFBDN5MUQHQT5DEXRP4B/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/40', 'v2.4QLHAEKZMWHODUVAQ4JBMJDAFQ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/41', 'v2.64YIZIGNCBII62W4YRJNMLMBQA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/42', 'v2.DX5MUSTYC52GUUNLX53XOLLLMH/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/43', 'v2.B3EVS2EFETW4GTWFQA7MVNJV7F/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/44', 'v2.F2FO7I76DCQZPIG3XLOMLJ4757/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/45', 'v2.R5A4SJPFLEJJYRKQGOL55ZE7XP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/46', 'v2.35KNC3ZOBI3UR5CD6BMTCBD6YO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/47', 'v2.VL5H23TYQJW7XXL746DCYRVUEU/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/48', 'v2.N5KKAEGGX32ZKBY3DCLBNBKDEY/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/49', 'v2.EKAUU5XGL4ASQNFUIKWVBDS5GQ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/5', 'v2.WDKAMTJDYBPT6APREV44Q3FJTC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/50', 'v2.7UPA2PW3T3A6DQZN22QRR6JZWW/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/51', 'v2.2SUO5YGK2DG5O7XU6FPSYOYSXH/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/52', 'v2.6734SUTXAEGWBHV5RRZ33LTD52/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/53', 'v2.2RXVPVV3DBWFFEMCSCG7IZRKTN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/54', 'v2.V4ZQXJFLNX3K2KB5MDQXCP6ZV7/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/55', 'v2.QE2SFUPUQ2QAXODRJK5YIHJ2M2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/56', 'v2.EHIDNT4ZLEUXND73KZSY7S3DT3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/57', 'v2.SIMUNSRE7POURWLD2DA4GTUIVN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/58', 'v2.HKCCUP2NOPTU4X5AGAM5XG2NWX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/59', 'v2.CSB26W35WEFE6DBCOKLK7ODSBX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/6', 'v2.IPRNUYW2PVKZIZ4D3KDRPISQRJ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/60', 'v2.2XI7IBSX2R5J5QM5WFZEXYTWYH/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/61', 'v2.XK45GAHMCWHH4IPSCZCTTGFLZQ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/63', 'v2.DPVLBHHAS3TGK5MRNBV4YZLBYS/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/7', 'v2.3KC5H7GFL6KFDHLUXNHPWEKTLN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/8', 'v2.N2XX5NPHK2KWV37VQOFSTIKKRA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/pallet/9', 'v2.HW72JZQJZNBIBVGWHMJXOSGF54/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/0', 'v2.H3AD3SGDUTPCDQTHNSLZ2LGSHK/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/1', 'v2.MCTMB4DKAOPXE63H3DUFJ5RR7I/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/10', 'v2.NSIOP4MVYP7Y64JAOECFES4B6M/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/11', 'v2.FP46SQP7OHCEZOA73CRTKNEMNQ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/12', 'v2.7ZABFIOZKK22O5VTLK33NAWMIB/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/13', 'v2.V3ZKZXC5Q74WYINVTOJZNLROAS/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/14', 'v2.2KTD473CWOXS6KMNCURQUCMUA2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/15', 'v2.B2Y7KEYGSW6CTT3X2AWCIEZW2F/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/16', 'v2.BRV337UJ6C4JLKZQTW6N6O4NHJ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/17', 'v2.W7C4PWHGFSFDGWIZOIAGD5VQX3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/18', 'v2.MQC467W6DLGC2BSNZLWS7VEIJF/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/19', 'v2.NHRYMZ7A2CVWFKMWW7SAYWNTOM/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/2', 'v2.FALQMZ7QQJPVATD3HVL4COCSBN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/20', 'v2.OKMWCHZ424SUUBWW7ZQW6P6FB6/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/21', 'v2.3C4A2YSJBMH4FKEQQ577YV3OYT/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/22', 'v2.SNBHAZA3MISWJ66LB3LJSPVGA5/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/23', 'v2.B7HRC6Q4EAR5OYOE2BAJ37HWJI/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/24', 'v2.7QVV4YYZJBUKL5B4NG7YUHU6D2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/25', 'v2.BL33FL7EDXFIQMKFQXFDIJJA76/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/26', 'v2.DK3VYNNOTC734ERNZGR3N2LM2G/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/27', 'v2.LVNHOBI5PYC3NESGSR66F33VJE/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/28', 'v2.Z67WSCWTIQUHCTXS3KJOMC6BQA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/29', 'v2.E6EVZJIJWGILAFHDO4RRU5QZJS/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/3', 'v2.HVWRDVCIMRFFQPPD5Y5QMRYOTH/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/30', 'v2.RWQSBWNNMLN745UZM2RR6ML7MD/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/31', 'v2.CXLU7MVWGFVCIS6LQQ4C7MBE4P/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/32', 'v2.77KYP3TNQ3HM6VN4WTCITV23XS/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/33', 'v2.343CPQTQPZAO6TNTEEHPQUGKZ5/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/34', 'v2.DDKR4LUEPYCRLTQDJVLPUO2LYM/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/35', 'v2.CQYD3CIGO4EL3UYFO6DUV27ZQY/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/36', 'v2.4TFTFNCBUJIUZJVFF3Z7RF672V/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/37', 'v2.4EIJF4TIRZ75KFPOPE4JKUL5W4/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/38', 'v2.DDLB52K5DH3TC636WKKGVBD5KH/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/39', 'v2.LLGRD5SZHA6DREQFYGY2RD4MDN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/4', 'v2.3VFZNB3UYDY76XU2HICJX65A6O/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/40', 'v2.NF5M5I7EYIM5IX5WEU2BDQAOOC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/41', 'v2.EQ2RPKANUIMTQMWBB6SODVXC6O/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/parcel/42', 'v2.BAALBQRVVPBO3SR62TC7WQPEU4/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/43', 'v2.2REF6QDS6FQTCKT7MZW3QSK54Z/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/44', 'v2.FABN4OI3EDAEKRDMPKNCU7Y5LN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/45', 'v2.I5UD7X6ZHBY3LESATH5IYMLJ3J/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/46', 'v2.6D4ZHPMDO2MBWR6KHVKFC4UZ72/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/47', 'v2.WKFYC3SPOCFOQTQ534AFNHJBEK/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/48', 'v2.MW3BBSH3RQLBN4GXQJDUNSBPPN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/5', 'v2.CKZXPHGIXC2AGIYIMT6GBW5YA3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/50', 'v2.5GO6EML5IYQJ7GHI5P2TNU5FGZ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/51', 'v2.2VVKYP3Q6AHCW5JTUK5B7ISWC5/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/52', 'v2.SSI2UHD4S47MZY7XYZ43S4RCEM/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/53', 'v2.FHTRLRTHWDNL6CPAGGM6A4HISX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/54', 'v2.T5WNUBLI62QWJ4AKMQUMRMCZHS/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/55', 'v2.R542Q6GFKA5BEZUDUNXO27Q5YX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/56', 'v2.KPGX5N2VJ2HYIB44WB6N5C6BWE/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/57', 'v2.JMV5J74KTM4UXQTPUL7CPFXQMD/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/58', 'v2.GDD34NRSIZDRWIJNOIXZF5IQNL/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/59', 'v2.LYMVRE5JQPZTEPUB5SOIVBUQXE/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/6', 'v2.YDO7JHCOXJW3V6MR466MDGWD4V/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/61', 'v2.36KTCJ5T63ZHDVSVWTZ2NCDNAV/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/62', 'v2.QE47UEQQ65W2SL246BJ5424A73/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/63', 'v2.YBZBSOOD4JD45MVP6RPLHQSW3Z/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/7', 'v2.H665RC5Y5YF4CDE2K5LIB7375V/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/8', 'v2.LZN5YAE5AJA36AZY5B5KOGVQNO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/parcel/9', 'v2.EA3GXTWFYTK4Z3P5GRYZVAQ2GU/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177137205),
	('~fleet/ledger/0', 'v2.GB65DNBU3NJM7KUUJ5YIBMK6NJ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/1', 'v2.BSO2EIOMLIMRCXXWACIF5MR6TF/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/10', 'v2.4G6PHZG4CTEJ52SVWXUT224D2O/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/11', 'v2.KIGTETA4B5YNJGBCXTSB6R62XF/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/12', 'v2.OVKTLYNHESRKX6IG6TF3U3P7IO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/13', 'v2.SQTLXSP5RIH4LGHKSABGMMT242/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/14', 'v2.KN2BFOTIZU245K2VAVCYKLODQG/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/15', 'v2.V4XPV6Z6TSTVCJXKPZEQV2QKK7/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/16', 'v2.LWVHAGMNSMKA4JNAAX77VVN53A/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/17', 'v2.WIKXXN6LZD5OXTDNLSPFW4OR3Y/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/18', 'v2.XSAQB3GITE3REPQVRAO22VV7H7/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/19', 'v2.XF3SPSB3PBPBVHPSRU4LMGX2F5/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/2', 'v2.SG525PVZAU244CWBSUS2KQKOHZ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/20', 'v2.DHAKMIMUPEXFCP6HZML7JSRIP5/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/21', 'v2.URHZERAIX2SXVOWJKFDX37OG24/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/22', 'v2.5I4T27K43NYUV66UQ3FGPXJIVT/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/23', 'v2.JODEDAL7S24NYW4S4CUHXGPFKP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/24', 'v2.5JXN2TYDLQG5MOOC6NHTRZQA4T/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/25', 'v2.VWLGROE3CQXPA7IY4GYLJXY6VU/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/26', 'v2.BNVZK4IGGFIQX3PPIHRRH4MO6F/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/27', 'v2.PX2BAUV4ZQY2ZV7BHGDZS5BAKB/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/28', 'v2.F7O3BHTYX3J7CQLGT36R2LKKW3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/29', 'v2.CSFAFK7JDHK3WPLID4N43GZCLL/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/3', 'v2.3YGFKJ2VTYZXLQB6DY676TDXZS/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/30', 'v2.LRZ5C37DXIMWAMLCXURN5PRKKA/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/31', 'v2.C3URONYCOWBGRRP3CQPMG5R3RI/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/32', 'v2.UFYEGL5LKKXDK75SXRC7EHS4MX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/33', 'v2.7NUWYFVWKWYYT77GWVBU6E6R3E/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/34', 'v2.JTFSPRN5TIG5SIVQWAQXV3EWZS/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/35', 'v2.YW6CSN6BTNW66ZXYETPOX4BBUE/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/36', 'v2.3GLPCK2NZZT6UMAOY52TDX3Z2L/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/37', 'v2.HOKAWOAODIHYS2VHYLGUKXZ46X/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/38', 'v2.SITFKZYRZFUXHOFIH2QWZNXEIG/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/39', 'v2.FHCF4VIIY55546NQMFG7E5FHYT/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/4', 'v2.AQQSIHCB7G52HUH6XXFKRXGHOR/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/40', 'v2.EPJBNVJYA3PVGSSZOIK7VVXCMP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/41', 'v2.WA5V5V63B7KPQJ5J7WNNJGGVO3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/42', 'v2.DOH6UWAE2BKENXLCCB4HGSX4D6/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/43', 'v2.IOAN2Y3KYDMSCU2STKB2ACL5QI/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/44', 'v2.MV6HPZGENUQWKFYDUXAH7RAMXK/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/45', 'v2.AD572UMO5LCHH7P4W256UDXWEO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/46', 'v2.BNDZJ55VY6I2HVE7VHGKJGQE6I/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/47', 'v2.3B2GWCKXKUZB7FHIMAFISBOAYR/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/48', 'v2.UITA7OFEUJIQKI3SNFYUEZ7X5Y/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/49', 'v2.XNYM44NLAR5EUKTM2U3XUHQEMG/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/5', 'v2.FWZ2XTERDDQMKOG7ME6TXBUKJ3/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/50', 'v2.DRUAL3DB4WOQMJLANOVAPHJNBU/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/51', 'v2.SQBDCYLMKEVKRVMVILDNMHFJTP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/52', 'v2.EAXBIOECCGVV2GYH6R4YRFREGG/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/53', 'v2.QZZRVSV6CZIDZW3CM2GPN4G2G4/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/54', 'v2.HJFICEYHLXJOAIDR5LVUMTHFEB/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/55', 'v2.7IQM7F4TE5GF7U4ZUJDM7MKEGO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/56', 'v2.ZNVURVWHQKJAYBVJ3I3XVWHGUK/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/57', 'v2.43RN4CZJX6TLRUCOHLJQEBQPZQ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/58', 'v2.2J3DWDHWLHB5K6N5DWAORTDKER/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/59', 'v2.KQUSMXUCERMA7H7DD32ET75YDB/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/6', 'v2.COTSCLQBC37JU4U7R6XBZU3QRJ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/60', 'v2.HU5EOWENNN2DKFHBQXXGOQKMOD/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/61', 'v2.JCBACVEY3RSDVS5H26YP34XTCH/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/62', 'v2.SOXU5AHLMJRMJIDKGHAGMQBHPR/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/63', 'v2.EWGB4AZV7CZT4XE7VDWBCFIJOJ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/7', 'v2.DRXZMUECOZYULFRMFW2Y3IVX7N/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/8', 'v2.2QJW7LGGMHWN36NZTPTUA2ST66/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/ledger/9', 'v2.VEUISED324P342Q4TJVLXA4Q66/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/0', 'v2.AUZZTPAREZIJAQG6HUYVMPENKO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/11', 'v2.P7BCBZWNODBAHGP2DZJDTE6BSX/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/13', 'v2.AGWX5STBIDECRCJALPOVYIY7L7/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/16', 'v2.EDGLR5DHITPD3RF4YTS2ZC7YIO/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/18', 'v2.IT6MZ2RXE7KF357YSER6EFFG7I/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/3', 'v2.PQWBU6FDFMFD6ROYWFAZCJZRQ6/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/30', 'v2.DYLA5UVMS267JVEWE4DAZBAWOV/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/33', 'v2.RY5CWMZR4JXWI7SJ6TY2HN5E5R/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/45', 'v2.VBCFACO35MM5TL36XACGFEOISE/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/46', 'v2.RFLBDEUUAUUH6UUNU76436DPEC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/47', 'v2.SFRWU47OD635UNP2SIVLXA3AUQ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/order/52', 'v2.AJ764YUJD7IHV7CY2IHPAT5XI2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/53', 'v2.ZQIFJ3RY4HGQIF3E4SXJU5KYNI/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/57', 'v2.IZSZ75JT2YAY6ONP3YU6BCKJH7/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/58', 'v2.R4LJRUMMRZ4NLEZ4S47WSWLCWW/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/61', 'v2.FEECP2PFJTSWVDC6ZR75KMSA6Q/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/62', 'v2.6WAQHMNFXFOAB3SUUMCSTU5QTV/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/pallet/4', 'v2.PUUH2BAQ7UF6QPILO4GLK77XOW/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/parcel/49', 'v2.22TF66B346ZYIFSMNQ2DURAFFF/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/11', 'v2.SVEXRC3RQJHREDEITIAOZARQV2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/12', 'v2.VKVEYJ6JEYZ64UNALIMQW5KNV4/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/17', 'v2.GQNS6X3NL6GREYGVSZAYZBIGQE/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/18', 'v2.DTI2EV4SLFBMZXI36I2YZRE2VJ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/24', 'v2.I24Y5LA7FWZ6QPTE4NLQE77CLN/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/33', 'v2.VAEXGKS7352Y6RYLPWBCTAEFT2/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/47', 'v2.CA3RFTIJQ2EGAZRXS7ASTHAQDD/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/5', 'v2.Z7HPWNZC4N6N6DAII2IKZT7LZC/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/56', 'v2.NAANQGFX3UPIO4DVHPOPTGJ3B5/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/57', 'v2.6JCAD7FTFWYOPKPKIZTGK4YZJZ/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/publisher:mail/60', 'v2.HJ3KMMHWDTW7TPZHT6II6KSIVP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177180995),
	('~fleet/order/55', 'v2.AAPG3V7LR2PQTS5JY4JJYQIAO4/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177265330),
	('~fleet/pallet/34', 'v2.QDR4LB4FOWQQ3D5VYKTMZL62CP/v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 1, 15000000, 1798614177265330);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store c8494e374aa233d85a1a637070e50a24', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.CFJHJZS5YQPJIY3IALYO4U26OF+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614177068624, 0),
	('~fleet/ledger', 'r', 'v2.553IMSEYPSMJUMDDTYIW6XYZL2+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614177076308, 0),
	('~fleet/order', 'r', 'v2.FIENND27Y6GOLBDRIK7SEWUZPE+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614177077908, 0),
	('~fleet/pallet', 'r', 'v2.6JSAHKCB7IRKRUCL5BRDSOLLK3+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614177077908, 0),
	('~fleet/parcel', 'r', 'v2.XA75XT4XV3KWPUC64B47QLDMZV+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614177077908, 0),
	('~fleet/publisher:mail', 'r', 'v2.XZHBEV6AFPU6A3OMY6H2EAAKCD+a-7-8-16p4w7jefbpay~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 1, 15000000, 1798614177077908, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/ledger', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/pallet', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2c5c21a0b3431e0f3b8265805087809da', '734'),
	('01a2c5c21a0b3431e0f31203242302d87baf', '735'),
	('01a2c5c21a0b3431e0f33ed7d0db97a4d2b3', '751'),
	('01a2c5c21a0b3431e0f37d7596a4a711d35f', '752'),
	('01a2c5c21a0b3431e0f3efcc1e3ced9dcc85', '755'),
	('01a2c5c21a0b3431e0f369040f6242d0d974', '757'),
	('01a2c5c21a0b3431e0f3599775450962509f', '759'),
	('01a2c5c21a0b3431e0f30fb5e2b9c4ba58bd', '760'),
	('01a2c5c21a0b3431e0f3046646d1bd61eaff', '761'),
	('01a2c5c21a0b3431e0f362cb88d34b5670cb', '765'),
	('01a2c5c21a0b3431e0f35a51e9e1e8350797', '769'),
	('01a2c5c21a0b3431e0f3cd201fc1b2aa92af', '770'),
	('01a2c5c21a0b3431e0f33de250b5076c910b', '772'),
	('01a2c5c21a0b3431e0f313076afef246ccd2', '773'),
	('01a2c5c21a0b3431e0f369f830c8c6fd40e6', '774'),
	('01a2c5c21a0b3431e0f39546cc7106af92c4', '778'),
	('01a2c5c21a0b3431e0f3fd8a37f5ce842bb3', '780'),
	('01a2c5c21a0b3431e0f30add570377096cd8', '782'),
	('01a2c5c21a0b3431e0f3de0630a0fd4251cc', '785'),
	('01a2c5c21a0b3431e0f3c50a8003b38f6070', '787'),
	('01a2c5c21a0b3431e0f3549b4aa2537ee6ce', '790'),
	('01a2c5c21a0b3431e0f385b353d725021d44', '791'),
	('01a2c5c21a0b3431e0f3eb814847b1b619a2', '793'),
	('~00016653/40aa95b2e7c213f183952c9e493f520c', '794'),
	('~00016654/40aa95b2e7c213f183952c9e493f520c', '794'),
	('~00016654/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c', '794'),
	('01a2c5c21a0b3431e0f32049b6555a2e610e', '795'),
	('01a2c5c21a0b3431e0f379ba398a383cc546', '799');


INSERT INTO fixture_schema.trace VALUES
	('done', 0, '{"at":"2026-12-30T07:02:42.216296084Z","handled":[{"kind":"open","key":"01a2c5c21a0bc2f3efe09c64854f0085","due":"2026-12-30T07:02:41.931559Z","began":"2026-12-30T07:02:42.216187014Z","took_ns":101067}],"status":"RUNNING"}', NULL),
	('done', 1, '{"at":"2026-12-30T07:02:42.364460651Z","handled":[{"kind":"close","key":"01a2c5c21a0edf9c383198d1da78cb53","due":"2026-12-30T07:02:41.934428Z","began":"2026-12-30T07:02:42.364397356Z","took_ns":57698,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('failed', 0, '{"at":"2026-12-30T07:02:42.412777364Z","handled":[{"kind":"open","key":"01a2c5c21bd8820d8f5f27630d7e0351","due":"2026-12-30T07:02:42.392432Z","began":"2026-12-30T07:02:42.41269193Z","took_ns":78700}],"status":"RUNNING"}', NULL),
	('failed', 1, '{"at":"2026-12-30T07:02:42.421657633Z","handled":[{"kind":"lose","key":"01a2c5c21be1d263075de851a5af33f7","due":"2026-12-30T07:02:42.401232Z","began":"2026-12-30T07:02:42.421568847Z","took_ns":82751}],"status":"FAILED","error":"parcel lost"}', NULL),
	('timer', 0, '{"at":"2026-12-30T07:02:42.443681995Z","handled":[{"kind":"soon","key":"01a2c5c21c017ec68d304a07d5a5791a","due":"2026-12-30T07:02:42.433318Z","began":"2026-12-30T07:02:42.443586144Z","took_ns":90139,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-30T07:03:42.443624467Z"}]}],"status":"RUNNING"}', NULL),
	('far-timer', 0, '{"at":"2026-12-30T07:02:42.480472787Z","handled":[{"kind":"later","key":"01a2c5c21c265c41a1fb11bbae308a2d","due":"2026-12-30T07:02:42.470031Z","began":"2026-12-30T07:02:42.480392863Z","took_ns":73663,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-06T07:02:42.480427714Z"}]}],"status":"RUNNING"}', NULL),
	('mail', 0, '{"at":"2026-12-30T07:02:42.512742871Z","handled":[{"kind":"mail","key":"01a2c5c21c4a0962868095f719eb58f1","due":"2026-12-30T07:02:42.50695Z","began":"2026-12-30T07:02:42.512679026Z","took_ns":58446,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 1, '{"at":"2026-12-30T07:02:42.517399545Z","handled":[{"kind":"mail","key":"01a2c5c21c4e1c9b84ff6ed692e16891","due":"2026-12-30T07:02:42.510023Z","began":"2026-12-30T07:02:42.514850012Z","took_ns":63628,"effects":[{"verb":"published","name":"mail"}]},{"kind":"close","key":"01a2c5c21c4fc87bc17e29c20999752a","due":"2026-12-30T07:02:42.511389Z","began":"2026-12-30T07:02:42.517119991Z","took_ns":266567,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('parent', 0, '{"at":"2026-12-30T07:02:42.553890902Z","handled":[{"kind":"ship","key":"01a2c5c21c715463a9b2396b5a9c194e","due":"2026-12-30T07:02:42.545375Z","began":"2026-12-30T07:02:42.553700469Z","took_ns":169649,"effects":[{"verb":"spawned","definition":"parcel","id":"2688cc4acd07d4874a750a5b6da166aa"},{"verb":"spawned","definition":"pallet","id":"ac1aaee0a08732bfdf6ff983caa21767"}]}],"status":"RUNNING"}', NULL),
	('parent', 1, '{"at":"2026-12-30T07:02:42.571765299Z","handled":[{"kind":"child:parcel","key":"bf2fdbe0c5c131f91fdc75769d193187","due":"2026-12-30T07:02:42.564136Z","began":"2026-12-30T07:02:42.571656193Z","took_ns":91298}],"status":"RUNNING"}', NULL),
	('retry', 0, '{"at":"2026-12-30T07:02:42.587818747Z","handled":[{"kind":"open","key":"01a2c5c21c93c8126e5b9505367e084a","due":"2026-12-30T07:02:42.57998Z","began":"2026-12-30T07:02:42.58776461Z","took_ns":47376}],"status":"RUNNING"}', NULL),
	('parked', 0, '{"at":"2026-12-30T07:02:42.630428751Z","handled":[{"kind":"open","key":"01a2c5c21cb68d5b1f5cfd6181927dbb","due":"2026-12-30T07:02:42.614456Z","began":"2026-12-30T07:02:42.630371518Z","took_ns":50639}],"status":"RUNNING"}', NULL),
	('parked', 1, '{"at":"2026-12-30T07:02:42.643308879Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2c5c21cb7d2f4edfdcda480cce8f2","failed":1,"error":"bank refuses","due":"2026-12-30T07:02:42.615371Z"}}', '4f856b567007ec7af01db68ac014c8f5'),
	('suspended', 0, '{"at":"2026-12-30T07:02:42.692011146Z","handled":[{"kind":"open","key":"01a2c5c21d02d055df5d9a3ae375292c","due":"2026-12-30T07:02:42.690237Z","began":"2026-12-30T07:02:42.691954165Z","took_ns":51076}],"status":"RUNNING"}', NULL),
	('cancelled', 0, '{"at":"2026-12-30T07:02:42.721946982Z","handled":[{"kind":"open","key":"01a2c5c21d20e3bfd1aadf795e226eaa","due":"2026-12-30T07:02:42.72012Z","began":"2026-12-30T07:02:42.721867585Z","took_ns":51758}],"status":"RUNNING"}', NULL);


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
