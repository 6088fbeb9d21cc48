-- Written at 2026-12-30T07:03:32Z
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
	('quorate/fleet', 'quorate/fleet', 2, '01a2c5c2c6fc49bb21d52b32c5335aa5', '01a2c5c2c6faf5c95c9e3e7399177f84', 1798614206202887, 1798614206202887, 'PENDING', 2, '', '1201', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('parcel/11', 'parcel', 1, '01a2c5c2c8b92703c06e7da64dbae1e5', '', 1798614206649618, 1798614206649618, 'DONE+', 1, '["done","","erased"]', '1219', '{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"64a9abc1d616ba418a495eefdb30be6a","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614206600,"began":1798614206649,"took":30,"by":"vm:20232","input":{"$value":11}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614206.6494238,"finished_at":1798614206.649528}'),
	('parcel/2', 'parcel', 1, '01a2c5c2c8bd3d0e7b4ef5a0319baf58', '', 1798614206653143, 1798614206653143, 'DONE+', 1, '["done","","erased"]', '1221', '{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"9e791c266f465803a93e813a16f3d335","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614206600,"began":1798614206653,"took":5,"by":"vm:20232","input":{"$value":2}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614206.6530988,"finished_at":1798614206.6531222}'),
	('parcel/3', 'parcel', 1, '01a2c5c2c8bd92125742063349c06f84', '', 1798614206653200, 1798614206653200, 'DONE+', 1, '["done","","erased"]', '1221', '{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"547fb295c9202d6463f3001e0b2439e5","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614206600,"began":1798614206653,"took":7,"by":"vm:20232","input":{"$value":3}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614206.6531556,"finished_at":1798614206.6531792}'),
	('parcel/4', 'parcel', 1, '01a2c5c2c8bdd6a82b7e34655bf970c6', '', 1798614206653250, 1798614206653250, 'DONE+', 1, '["done","","erased"]', '1221', '{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"6e14ca9b5987c7c115a189355a7a003f","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614206600,"began":1798614206653,"took":4,"by":"vm:20232","input":{"$value":4}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614206.6532083,"finished_at":1798614206.653229}'),
	('parcel/5', 'parcel', 1, '01a2c5c2c8bd80f3745d25dac43273a0', '', 1798614206653301, 1798614206653301, 'DONE+', 1, '["done","","erased"]', '1221', '{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"c8923a04a9d45cb606e7edb37bdfe0d3","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614206600,"began":1798614206653,"took":5,"by":"vm:20232","input":{"$value":5}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614206.6532578,"finished_at":1798614206.653278}'),
	('parcel/6', 'parcel', 1, '01a2c5c2c8bdd196102c53f65f421574', '', 1798614206653354, 1798614206653354, 'DONE+', 1, '["done","","erased"]', '1221', '{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"da3b3c98be536bcd591eb99b7b4f41a4","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614206600,"began":1798614206653,"took":4,"by":"vm:20232","input":{"$value":6}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614206.653309,"finished_at":1798614206.6533298}'),
	('parcel/7', 'parcel', 1, '01a2c5c2c8bd844b3f6dcc63b175c67e', '', 1798614206653439, 1798614206653439, 'DONE+', 1, '["done","","erased"]', '1221', '{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"414800dcfaf7f6f2d63ba7596cb1b1ce","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614206600,"began":1798614206653,"took":9,"by":"vm:20232","input":{"$value":7}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614206.653363,"finished_at":1798614206.6534092}'),
	('parcel/8', 'parcel', 1, '01a2c5c2c8bd0270d902940b6c6b762d', '', 1798614206653520, 1798614206653520, 'DONE+', 1, '["done","","erased"]', '1221', '{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"a43350f38944909f0105fad6388b598c","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614206600,"began":1798614206653,"took":6,"by":"vm:20232","input":{"$value":8}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614206.6534572,"finished_at":1798614206.653489}'),
	('parcel/9', 'parcel', 1, '01a2c5c2c8bd2df38562ad4501f70010', '', 1798614206653610, 1798614206653610, 'DONE+', 1, '["done","","erased"]', '1221', '{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"2a581e74241bdc94f89a18f3c06128b2","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614206600,"began":1798614206653,"took":10,"by":"vm:20232","input":{"$value":9}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614206.6535308,"finished_at":1798614206.6535692}'),
	('report/done', 'report', 1, '01a2c5c2caf1e4aabdd466bf3b4874af', '', 1798614207217723, 1798614207217723, 'DONE', 1, '["done","",""]', '1241', '{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614207206,"began":1798614207210,"took":7032,"by":"vm:20232","input":{"$value":2}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614207.210594,"finished_at":1798614207.2176716}'),
	('counter/1', 'counter', 3, '01a2c5c2cb0cb56282fb40deb1820349', '01a2c5c2cb0628b306cc0e3a44ad19c5', 1798614207235603, 1798614207235603, 'RUNNING', 3, '', '1249', '{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614207.2355297}'),
	('calling', 'order', 1, '01a2c5c2cb192435478af650c8687a57', '', 1798614207257402, 1798614207257402, 'RUNNING', 1, '["","/charge;is=awaiting;since=1798614207;v=1",""]', '1253', '{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798614207;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2cb1038d643aa5aef409c4fa1","entries":2,"wake":1798614267257239,"build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614207255907,"ended":1798614207255908,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798614207257239,"child":"charge/1","definition":"charge","event":"ad5c4738b002e35c32dd581f9ff117b7","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614207.2558413}'),
	('busy', 'order', 1, '01a2c5c2cb324415e2f7a76871100084', '', 1798614207282649, 1798614207282649, 'RUNNING', 1, '["","/pack;is=running;since=1798614207;v=1",""]', '1259', '{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798614207;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2cb1d678537928933484b4d07","entries":2,"build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614207282522,"ended":1798614207282523,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798614207282587}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614207.2824686}'),
	('answered', 'order', 2, '01a2c5c2cb6038c303ef872f729eb8d0', '01a2c5c2cb1a1001f0b280ff0c34e8b9', 1798614207258248, 1798614207258248, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798614207;v=2",""]', '1263', '{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614207;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2cb188aae0f314fc4f6f0355d","entries":3,"wake":4952214207320699,"mail":"none","build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614207258149,"ended":1798614207258149,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798614207258190,"ended":1798614207320673,"due":4952214207258191,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b91933277a37904e5","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798614207320698,"due":4952214207320699}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614207.2581146}'),
	('asking', 'order', 1, '01a2c5c2cb18546dbe2481b200860807', '', 1798614207256866, 1798614207256866, 'RUNNING', 1, '["","/amend;is=receiving;since=1798614207;v=1",""]', '1254', '{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798614207;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2cb17fbad47cba3dc572d02bc","entries":2,"wake":4952214207256779,"build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614207256729,"ended":1798614207256729,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798614207256778,"due":4952214207256779}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614207.2566721}'),
	('shared', 'order', 1, '01a2c5c2cb3b2e3ddd7979f8d18219fe', '', 1798614207291795, 1798614207291795, 'RUNNING', 1, '["","/go%20on;is=receiving;since=1798614207;v=1",""]', '1260', '{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614207;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2cb2ddbd0481f3d64e8604b3a","entries":5,"wake":4952214207282194,"mail":"none","build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614207281806,"ended":1798614207281808,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798614207281924,"ended":1798614207282013,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798614207282050,"ended":1798614207282093,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798614207282125,"ended":1798614207282161,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798614207282193,"due":4952214207282194}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614207.2816923}'),
	('continued', 'order', 2, '01a2c5c2cb4519ff2c23f3580df14bf6', '01a2c5c2cb3486dc00a6f00efc132a1c', 1798614207284016, 1798614207284016, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798614207;v=2",""]', '1261', '{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614207;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"69dfbc1d1250a29ce07ba3bf59eebd3f","entries":2,"wake":4952214207292196,"mail":"none","build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614207283941,"ended":1798614207283942,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798614207292192,"due":4952214207292196}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614207.2838135}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/parcel', 'keep 0 through 0 history 0 unrecorded false', 4952214206506635, 4952214206506635, 0, 0, 1798614206506635),
	('~retention', 'job/charge', 'keep 0 through 0 history 0 unrecorded false', 4952214206570921, 4952214206570921, 0, 0, 1798614206570921),
	('~retention', 'job/ping', 'keep 0 through 0 history 0 unrecorded true', 4952214206570734, 4952214206570734, 0, 0, 1798614206570734),
	('~retention', 'job/report', 'keep 0 through 0 history 0 unrecorded false', 4952214206581320, 4952214206581320, 0, 0, 1798614206581320);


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
	(34, 'order', 'calling', 494660523831, 1798614267258, 'workflow', '{"id":"3fa46733b3bb192b9874ab2ceac334bc","kind":"timer:workflow","created_time":"2026-12-30T07:03:27.257336379Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(36, 'order', 'asking', 494660523790, 4952214207257, 'workflow', '{"id":"729e129cf79502b9e9d96e68cdc4459d","kind":"timer:workflow","created_time":"2026-12-30T07:03:27.256811598Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(42, 'order', 'continued', 494660523808, 4952214207293, 'workflow', '{"id":"7ec032d61d632905c0e8f0142abcce25","kind":"timer:workflow","created_time":"2026-12-30T07:03:27.301108827Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(44, 'order', 'answered', 494660523806, 4952214207321, 'workflow', '{"id":"de5c7b67a7064712cd54651a5c39d641","kind":"timer:workflow","created_time":"2026-12-30T07:03:27.328773084Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(45, 'order', 'busy', 494660523776, 0, NULL, '{"id":"0e3e063d3478937f00fba450353e3f8a2f4917fffff16e15","kind":"amend","created_time":"2026-12-30T07:03:27.344558807Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(33, 'charge', 'charge/1', 828025041169, 0, NULL, '{"id":"ad5c4738b002e35c32dd581f9ff117b7","kind":"start","created_time":"2026-12-30T07:03:27.257315638Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}', 0, 0, 0, 'running since 2026-12-30T07:03:27Z in process 20232 on vm,until=2026-12-30T07:05:28Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(46, 'reindex', 'index', 315329055787, 1798614212345, NULL, '{"id":"01a2c5c2def9820191a0f3a19fcced13","kind":"start","created_time":"2026-12-30T07:03:32.345181346Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(47, 'reindex', 'index', 315329055787, 1798614212356, NULL, '{"id":"01a2c5c2df048c17510145797f81550a","kind":"start","created_time":"2026-12-30T07:03:32.356558329Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(48, 'reindex', 'index', 315329055787, 1798614212360, NULL, '{"id":"01a2c5c2df08d841538572e2d7be7de4","kind":"start","created_time":"2026-12-30T07:03:32.36048789Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(41, 'order', 'shared', 494660523796, 4952214207283, 'workflow', '{"id":"c6031493df49f0ed9374f0189888b868","kind":"timer:workflow","created_time":"2026-12-30T07:03:27.291665374Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(27, 'report', 'report/open', 110514989836, 0, NULL, '{"id":"01a2c5c2caf822aa57fe5882a0d5a379","kind":"start","created_time":"2026-12-30T07:03:27.2245037Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-30T07:03:27Z in process 20232 on vm,until=2026-12-30T07:05:28Z', 0, 0, 0, 27, 0, '', 0, '', 0),
	(28, 'ping', 'ping/1', 96065325337, 0, NULL, '{"id":"01a2c5c2cafd1ce4f13ad315445e2462","kind":"start","created_time":"2026-12-30T07:03:27.229680327Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-30T07:03:27Z in process 20232 on vm,until=2026-12-30T07:05:28Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(37, 'order', 'busy', 494660523776, 0, NULL, '{"id":"01a2c5c2cb1d678537928933484b4d07","kind":"start","created_time":"2026-12-30T07:03:27.261722465Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-30T07:03:27Z in process 20232 on vm,until=2026-12-30T07:05:28Z', 0, 0, 0, 0, 0, '', 0, '', 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('parcel/11', '.parent', 'erased'),
	('parcel/2', '.parent', 'erased'),
	('parcel/3', '.parent', 'erased'),
	('parcel/4', '.parent', 'erased'),
	('parcel/5', '.parent', 'erased'),
	('parcel/6', '.parent', 'erased'),
	('parcel/7', '.parent', 'erased'),
	('parcel/8', '.parent', 'erased'),
	('parcel/9', '.parent', 'erased');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 1, 0, 0),
	('~fleet/report/55', 'v2.2TN7OAQK5MA7TACVP3MRTVOF2J/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/56', 'v2.PY6VB5W55GT4CQFKYR5ERZ26FG/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/57', 'v2.IK3PNGHNQX4IEG4IKCR5WCSOSP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/58', 'v2.O26DWLAMYINAZZIN5XYXY3EZYY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/59', 'v2.WFVD6GTYGGRT2V26MVMCLKV6X5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/6', 'v2.XJ7XQWYC7UOO2W5JDHX5YLMPO7/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/60', 'v2.JEO3HPRWR63T5T27IMXTEYYB5O/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/61', 'v2.FXOSB3FWNOOGGSGPVJ7GXQJXB5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/62', 'v2.YJT5SJQ6WLQMDVICZKGW5GZEXM/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/63', 'v2.5PTYK5UZWQ4XFYI4N7HZZ263NH/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/7', 'v2.3GGXVB7LFVD7FVVI7QO7EIZNFO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/8', 'v2.ZWFJ5F45S2B4KJKWPMU7L3ED3V/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/9', 'v2.FLIANWGT2LQCLSSJC7SIXTANQS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/0', 'v2.BSSVB7XBYWDNLIWXHZCSRKCO6W/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/1', 'v2.2VRIYPCB3CZWFYNFSG2BBY374U/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/10', 'v2.DWUFYAJ2L7BJZHI2SWWUJBCTRN/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/11', 'v2.J2TGI4PMZY6PSU3Y5GKY4XKBA7/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/12', 'v2.IRX4OQMCIQUQZEXL34MXWUJS77/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/13', 'v2.5T65D63MZIUDVXK4B75KAGEZ4S/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/14', 'v2.HW2RER5AE43YYGV722MP2NO4PY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/15', 'v2.YL3YPPEGGTJWAKZTZUKR7226UL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/16', 'v2.27W3CDB6HPUBYVC3JBOX7KUH2B/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/17', 'v2.42BNSV64V3R4DFGFQNLTGCBFBB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/18', 'v2.JWY2YO63X6TSKBQSTE3TNLTMTE/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/19', 'v2.QJ3HTUFQYYG3I2DGE5B6LKSZMU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/2', 'v2.TKIBUOJ77CVV3UMD4FU36X5AD5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/20', 'v2.BYD5IZ7Q573QAW4ZPK5FKAMJ2E/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/21', 'v2.7F7P7NF6A36S4VF6G5UR2GUYM5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/22', 'v2.6CKZU72IV35LU47X4UKWA5M5R6/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/23', 'v2.5FG5JMFJPRVMOA5NWQWS5HVP5A/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/24', 'v2.O5ZPJYKF65QWSPY72E2PVLOAOQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/25', 'v2.3WD45MCOBWZUTKT3GNCQEYDEUE/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/26', 'v2.A7YGRR5W7FYZG3ZSILVYXG2ZHT/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/27', 'v2.SJYJLNBGLZIBXOH2QM22W5ML4B/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/28', 'v2.GW2YDF622CDWB5VCK7YWN5XL4Y/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/29', 'v2.IXTTHJC2PT2TCTIR344QUEO6H5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/3', 'v2.MF6T5X2JFROPSXG4JDDUGQHY64/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/30', 'v2.YRWWCY25CGILMHAOH6433U4THM/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/31', 'v2.YAXH3OFTNYXJBTTLNGZ5NTWQXL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/32', 'v2.PQKG7SU7ZU2PVMFXBWNNHRSDYA/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/33', 'v2.PNASU3K64VASZCDCHSLPCEUE7O/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/34', 'v2.WOCCEDVI2UWQON4MJAGEMQ7G7J/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/35', 'v2.5FGCVDBKKBR7BO2736TWSQX6RC/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/36', 'v2.TRDDTAPDXONYP2QN7DFSZRT64J/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/37', 'v2.7KBV67PH4ICDTH2UJ3XM5VZRXZ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/38', 'v2.ZZSJNWZCFSNXSJPNYLJJP6J53S/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/39', 'v2.YOWINA7SSOUXEEGODQ5EH5RIQP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/4', 'v2.DMICFVLBRI5NMGHJULW6QEGSZX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/40', 'v2.WEOPPBEIF4F5FZQDEICGF2N57L/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/41', 'v2.UAMRZLHMPMQ7V4MLADCQDO3CTJ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/42', 'v2.LDO4CZORDV37XYYGDAKGYAJDSX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/43', 'v2.2E7DTINPLFILFGKLZRTW4EDTLI/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/44', 'v2.B6SMUDVZURRSDFICBLYZL4OWUX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/45', 'v2.5ZAXQVMTOLIFFZMS2SA6BWUTFQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/46', 'v2.AUKJ5RXIMYSDFAID6KIMA2MWLS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/47', 'v2.SO3BYE3MCOJFXVVWOELMX6YZFR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/48', 'v2.ISCSK5HEIF2W3EO5TY5MB52MRE/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/49', 'v2.5W7HT5PLH3GW4233XQ2WZDH6XU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/5', 'v2.NFDLRHXJIOKOC63Z2A2M5UA2PI/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/50', 'v2.PO36FQ7EYHTO6HQYKJYVH5NSRH/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/51', 'v2.3VGIEGY76CA7QOTATHU57W5DTW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/52', 'v2.UKEBXYILIDIFJUVYIHKGNQ5OQQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/53', 'v2.W577DCHMR44ANEEGOADJTMMC2E/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/54', 'v2.M6CMP2XJHB25TS5WFFPHDGCIEQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/55', 'v2.HPMHBIEKZ5FDVCSMHZCM4JRJEC/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/56', 'v2.S6W2FFFJMQBPNPDW54FTHAFCGB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/57', 'v2.O26NBUAP5HF2AIBIXZTFIYABDN/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/58', 'v2.LYWFLJKN6GO5VTLDUNG36KL2GH/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/59', 'v2.OMNBH3IVCDSZY5HISAV6FRQPS4/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/6', 'v2.4CEKPBLBWD6BLE64TZODKMJMD2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/60', 'v2.7RHZTFO3HCIQ64P2BJV622F6Z4/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/61', 'v2.IU4TKMDX3RKW4FNQ5W6TCLRDCK/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/62', 'v2.6JCZBXPNGAMTM6GKHR7IVNG2OO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/63', 'v2.OZRSFX5MKU243WS6GAQNYFEBQ2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/7', 'v2.SNMTLK7HGMAK6PGOIUU4PSDPIG/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/8', 'v2.VBLT562IPDBX4AXNS7VVQKE7QK/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/9', 'v2.R2LBKGKRLJOW32IXLG7GK2R53D/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/0', 'v2.NCEMIPSUSNTL3IGTT6YGCDGQUK/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/1', 'v2.63HH2PMZZCFWMEKH3YZCYAPEKH/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/10', 'v2.NDVYPWVXWV2ITMGONLGFFJFIS7/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/11', 'v2.UFWRILDORRJDHZGQYNWNUMD4HO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/12', 'v2.BUGR7JFT2DZWT6QSR56ZOED3RY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/13', 'v2.PXFZAUOFCGPHWIVZZICZNHR4SN/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/14', 'v2.XSISNOOLLUXKODGFQT3JCMIT5W/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/15', 'v2.6TPOLXEVKBSWNBZZSC6CPKYJM5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/16', 'v2.W5YJPYSXKBOLFGPDIOOBXRUJUD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/17', 'v2.KGO4ZNGE44G22EDH43UN4LPHSB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/18', 'v2.3SZ4JUSKS7SD7472QMOB4CQHLS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/19', 'v2.RPHARQZIOW4TRJ2E7MKGUBTM5C/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/2', 'v2.SVU6IDJVZEULDTB4LXTUVA5JUO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/20', 'v2.DS6UTDQZU64CYBLLYNHZSIBF5R/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/21', 'v2.BDUBK5EWV27QU26WPEGZC5RZRO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/22', 'v2.AULXGWWEH3ZKPUGN3HAW4TAXZS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/23', 'v2.LOIKLADNLJJ6UMDHXEFLQ3E5FK/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/24', 'v2.P45KDTS25RC4EHRGSAOEBDPNTL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/25', 'v2.LRYSSRPUO2NUZTIARY5K5GT56D/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/26', 'v2.KLDKWLE5OAVRJF4MX3YDKCLDWU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/27', 'v2.HSELHFIDOUDFPMEHIP5Q46DJDL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/28', 'v2.F6SN3JAEL33I5EGCPZJNYQZQ4M/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/counter/29', 'v2.W4TWTFKDEBSAXEMKYI6AQPQ7ZC/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/3', 'v2.MMAUHESPMFMBQQRC4ZJK3ROMMD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/30', 'v2.LGUZT3WB3F3IRU7JZOKE6ULH4Z/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/31', 'v2.IHOHFVCUMNQ6RMJ27IBQ4V7TKR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/32', 'v2.7J4DQWFEOZYRPPB6QXV3TTYAGK/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/33', 'v2.ORN7GYGVKPUSOW7TRHLD7YT6TI/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/34', 'v2.C7XXAQ7AEFYYXOFILWU2MTXPEV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/35', 'v2.54GDKRV2TFRAFIADHQHD5CLECU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/36', 'v2.XAHZGJDYNG3NYNGUNLKCYGXZRL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/37', 'v2.Z5MMBMVAGTTZYAV66YMN6WHZCO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/38', 'v2.V2L6LZ643BMWU6QUQSZFFNEBI5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/39', 'v2.3THNRUTL62ISOZTQM7SG6SBPHE/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/4', 'v2.WC726A6B7VJIUOAVLMB4HISCSB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/40', 'v2.KKARK5NBFAHOQGKRWKML2QLR6A/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/41', 'v2.BHPKQZTO5XNVTYUZJHCGPUBCSX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/42', 'v2.FF3HXMOE5WFXIWXHP3I3CRGOX4/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/43', 'v2.2IHKQFWJ6DZSYVQ4CMYHAWMZLL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/44', 'v2.Y4LNB2HVLSK2KVUCLDDNYWDHTO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/45', 'v2.4R4BMPJVYNH3N4KEKPDSEE2QML/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/46', 'v2.G4Z6LRGF4PPGRBL46KIO2IYMJB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/47', 'v2.L6M6EVOCUJD67CIHRRR4DTVBMA/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/48', 'v2.5R2JBA7HK7TDXM73UBRSMC2ILX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/49', 'v2.X6PZVTSEAMC643SWK23JHU2USV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/5', 'v2.TFARMIZTEIY36CIMJS5XJ3MMUI/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/50', 'v2.SCPDZWZSAD6YRDB42AMMQGJQJQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/51', 'v2.4NPS5MYHF7X26U766MITHIJI2N/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/52', 'v2.6VA4WGFYBTS2TLNU2XWVZB55OI/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/53', 'v2.VVFLD7XKT4NSGWISPI2YDXMW6E/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/54', 'v2.WRKBGEAXZQ5KDFCWI34V5UKXFH/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/55', 'v2.CFCXVLOSTYN2F5BSULWAEQJE7K/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/56', 'v2.73WYOYJBKAGGZTN3CHHWXT5VEX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/57', 'v2.P3K36SRQKLGM2IGAFMPK4K4D2R/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/58', 'v2.FS6CDDVPMTRXJ7YAN5LDJ35BF4/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/59', 'v2.XTXFRQMTDDQDWLNLSD55X3OFB2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/6', 'v2.KPZ5HFGVY6UFLHMJQ4YATMQU2V/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/60', 'v2.RDQKC5353KGRBTNDVRO5UVUCRY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/61', 'v2.WFQYCBD3TGJEMQ33WU45Y434QW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/62', 'v2.KTMF3NW33SJLPMCEZUTEZCLE5R/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/63', 'v2.SJJE33RZRDOBHBHIDCYGH4HYR3/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/7', 'v2.ZOTVQK5EA6QYI47B3SCUKTX7PB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/8', 'v2.C4QI23T7FGF7BFILVGVQNT5IBM/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/9', 'v2.4NSNGVXCE7ATJVWTDP7KEMSHWA/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/0', 'v2.LSOBSDWGPQEQ4GPR6NNHYBNBNU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/1', 'v2.V4E7BHMWYSC6EHP27H2LW4MJFQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/10', 'v2.EM4VPNEWU7PPHPBW4QRU3HIXVD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/11', 'v2.TR6VOFVRX3V6F3KKMXKJQIQBEQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/12', 'v2.T63OHLE5BICDRQ2W655UOEDACJ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/13', 'v2.6WIMFNKKMPVCN3UBZOPUPT3FF4/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/14', 'v2.6O6EZFYCIXT63HGJYBDPOD7MAW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/15', 'v2.DW3YFSIJK4V4OAUR7IXQOVLS7N/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/16', 'v2.7YUTDH66S6J5M5S4U255PZPITE/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/17', 'v2.JH7X7FP7Q76D2JBGVFP5JJSVHG/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/18', 'v2.OGLD46DXTM5HOJRI6J62MPRIPH/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/19', 'v2.KEPXFYXMVH56XMHT6CXMV6GV22/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/2', 'v2.F7FY4XTTOOD67Y27T7SBM3H7TS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/20', 'v2.GEGBDCGV47XXV7CIDZLIDMYRJG/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/21', 'v2.NTPBK2MQBLLINZX3OERKL7JZXM/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/22', 'v2.4PDMBXZQCZFUIYN6OW3K5CVAGI/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/23', 'v2.WHOZCZMD3BCEL7EP5VBUD3Q6JF/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/24', 'v2.2G735BW6FSJQI4JBNOUEMB4BIL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/25', 'v2.6ZEZN6IXFLDKV6GSK4ZMTMPWAV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/26', 'v2.7UE2UKLHKWAEOQ24T3IS433IZ5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/27', 'v2.G2CI6NNIQBAHF37HV34MCPFWO6/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/28', 'v2.WWYKJVN2OLII57J6JP74LCVN3A/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/29', 'v2.7XJRLVJF4WEQO4MQPGMT2IBUAR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/3', 'v2.ZUAXGZI7L7XAYGV6KOFAZBEBNZ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/30', 'v2.63LSWY7T6UIMD3HZU5DUU5RS3T/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/31', 'v2.TQ3PBQVIB3VPR5MJCTGLGWRC4F/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/32', 'v2.TCBTH42APN5MF3CBLXIAUJKYU5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/33', 'v2.ZWUR6YWD5Y3RDJBTQVZDT2FLBY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/34', 'v2.JR6SWDQLEFUBKMGBOQI6AVLNTV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/35', 'v2.KLFSRL2Q32OARENNYZYDXP7BBJ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/36', 'v2.MKLUQ4WOQR7WF5Q6EZ4ZCKPF4U/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/37', 'v2.ZZZI5L6TM77H5DDEKKQSBHOAXM/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/38', 'v2.JKHAHVFBRKRRMDFLNN6XJFKAJU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/39', 'v2.ONU5MVNEADNAYMTROCGJT2SMR5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/4', 'v2.GJWYRIV7LSYBNWLUEI4GMWH4ZR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/40', 'v2.IYW3V2UPQNOYSRTWJSOXICFJE2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/41', 'v2.F6KSIL4GIA6E3AKAZZCIXT2FJA/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/42', 'v2.IKX7OBXFGZFAATXEVYVJSWM6B5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/43', 'v2.WAO2DWFEDYLBIPBGBAYT2T6B7R/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/44', 'v2.EV3QETNQ5SG3XUOXP2DKHXAWFX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/45', 'v2.TMZP7GEMQ3WT32NJPDFLEXEG23/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/46', 'v2.LP2L3H6KSXJBRA77HZGJGX7Z5O/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/47', 'v2.OE2R4L7RHY3YQU525N7DDGR3TB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/48', 'v2.VXHYNVQ7RIEWS5JXLHXQNSXKRL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/49', 'v2.2RTE4IZSNW3MBEYINXJGRUC4PT/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/5', 'v2.ZMTY4NX32AHCFMEPF24IUY4MHH/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/50', 'v2.NQ6WVPLERA6NQQ6TECP6GYKPKC/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/51', 'v2.JSJ25F4KSVWMZ2WOZYLYJCCFXT/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/52', 'v2.OLYKYBRYBZETJY3V6UHYDLNPKW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/53', 'v2.23CAMHYNOKFPHXUNCZCDHN47WR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/54', 'v2.3HDT2NJ3ROMRIM3ZSJHGNWPYQ7/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/55', 'v2.NOWHESHGG65JTT54KJXD5FOK5E/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/56', 'v2.DIB5FTYOVLHBKREEDASLOBJSGI/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/57', 'v2.EINW674AJRF7IHZXSNPL6T7SLT/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/58', 'v2.QMPN6PZTBXQEFQXQW37K6E6IOJ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/59', 'v2.OPRH5BBWN2UMPA66EJN764KUKG/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/6', 'v2.JMYAVUBRPQYMGTIWXUTGPBGZFW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/60', 'v2.KJ32OBPULQXY6E66USP6PV2ZUG/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/order/61', 'v2.FX6URG7AWTZML56VANOFTSRV2A/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/62', 'v2.6E2QXXZL56DHBNWWMWNUO3EKIP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/63', 'v2.UNYLSQUMHY6EBOZEHJKPXEZ25Q/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/7', 'v2.GIIVB54PSLXOXAPVGY6NMZ6PGP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/8', 'v2.DZUBEGPVE7CDOWJW6FCASFWATV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/9', 'v2.CUKOBXGP4DULQ6IDRGZCLX6V4E/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/0', 'v2.JMF3FQIGCGF4UMBB46DARZ7UVQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/1', 'v2.YPMLGBEOJAHLYIRH7AZHCLC5VF/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/10', 'v2.YLBNIAZOHEFCFFRLEVIMAX7E4V/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/11', 'v2.S4Y2KW3MG5KVCB3KJHVA25NNBB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/12', 'v2.P5A2SKWM3C3J2EVCUFTTVHY5W3/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/13', 'v2.6AIOL3QOE62KZCRVUHXTHA6CFR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/14', 'v2.EYGWSXHA3BHO2GTJ2SAW7JF32I/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/15', 'v2.3IMEZC5Y3235I6DGOCO5BNJZ4M/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/16', 'v2.ZOYWZTTA2CWI7XN4VDKVU74LJZ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/17', 'v2.MRBGLVOZ5XIWGDHDLXXURLHLVZ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/18', 'v2.XX4IYVNLO3XMQ5SIORMNSMLV7F/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/19', 'v2.O7RCT6547I5GCHCO4TZZOBIFDK/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/2', 'v2.TAZTIKTAQE7GXYYXJUT7KZYJD3/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/20', 'v2.MX422UPOG2WIED346NOKZJYSOP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/21', 'v2.KB3DTSYXBLJL5GUBTV2TJMSDV6/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/22', 'v2.UG646TYW5CXSGL7PWXHH6BPVH3/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/23', 'v2.34XY6EM4VD43MD7KZHM4GALVYP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/24', 'v2.YNG22Z74TC34CRLAFHNOXZSNOR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/25', 'v2.XQG677CKTMQ5UQLIIM3OZGHQWY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/26', 'v2.N5GLSFT4LYM3AEDHU2AE5RIH7W/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/27', 'v2.EJVY7XUFZLRYZ55DYHDJE7JCHT/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/28', 'v2.UWPULS4SAR2YTSWWNK76MCLOI2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/29', 'v2.QN4FA6GKQ3YEME6CG62FIFPUB4/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/3', 'v2.CZNCX3WZXHMKT2MV7OTZQIFJ52/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/30', 'v2.ONHNBCGK3RLWJSSZRLLS33BPHJ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/31', 'v2.34Z62EMURHTNAREVQEHEYUDTOO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/32', 'v2.QMKKVLRI33OODCUAIAU5NEOCG3/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/33', 'v2.JJ44NY42FBGL3CN6JNSSHYLFBQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/34', 'v2.B5YWRWTAX5FUVVHW2AWGXVU374/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/35', 'v2.BYDDRUSMM7P6APXFXDJO3DKANY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/36', 'v2.FB3OZ5JGDIXVJTRLDT5UDT3DHN/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/37', 'v2.NAG4IAZGPQLOPYPBEUNKKZUJHN/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/38', 'v2.LRWUI563W5WNRUW3FQFDWVSF2U/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/39', 'v2.R5ZJMMGOMST4LUXBWVBEBIDX23/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/4', 'v2.TKXLMUA7VPGVIJBFPP55KHZ2RY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/40', 'v2.EQWEVJUR7MDCKVYP5XNIWBIMQ5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/41', 'v2.U6VLIYDVCAIZSP2S7VUGTZFRJT/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/42', 'v2.KJ6TOFVIZ2G2IEFHPQTEUIBQUO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/43', 'v2.VGPZUHFBQ6EPXFJIHOUSJZXZP5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/44', 'v2.NRQ5SWMNGZWHWVUHGA6RHBHF3B/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/45', 'v2.XNBQY7TOSAM5D5S3IZMAZQVNAS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/46', 'v2.BBFBREZCTYIKWNXOE7QS7CGNHR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/47', 'v2.IDIG66CNCNFRMILESUY5TGBPWB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/48', 'v2.CYMG4TEPFDWKNQK4YD3GRQ64PY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/49', 'v2.FCN3YAOZYOOX3NQEBV3DL2XYWF/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/5', 'v2.BFRXJ36AYWVW3NVF3ELNGJ777W/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/50', 'v2.RVR265TREZVERJ7RSAU5GYBSKW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/51', 'v2.L7O6SA2G6PKJUNCGGO7CBWCLFO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/52', 'v2.XX5XEMK3Y4DK4ZL3CH4H6MTIDV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/53', 'v2.PD2XRMI3BTXEZRRAMJI5ETZ2TF/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/54', 'v2.C6IUEXI5HVXYHJJMJSCMEEOHYN/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/55', 'v2.OILY5OKYTFLCCX7UZG6F3DX7B7/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/56', 'v2.CCKIO4OSOYNKNGN4GT7LCD4BVH/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/57', 'v2.PLITMSEW7SIORSTU4K5F6IN5HF/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/58', 'v2.CPCSJOJBK5GH2HWJKSKYJTCN5W/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/59', 'v2.PTAVCQMOSYNTPTDPATQUORVNMX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/6', 'v2.D2PRHRIXZ7SF7JK2ASSPCWKGJL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/60', 'v2.TPWTZZYEGSKTTGBNPJMXRHASTO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/61', 'v2.DTA662HK6TR7ERGPODHD3X4YAJ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/62', 'v2.N7EHUA3NX2T4KORVR7SBTDBLSD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/63', 'v2.INLKTXCMD7CJO7572EUEHWNMW2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/7', 'v2.WVADGCF3MVKL6CQA5JV4HKEZDW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/8', 'v2.X5TUVH7YIYV6ULKWR4ZO6RX3WU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/9', 'v2.O2QNTV2TVMW57ELRFPFCLMDMRX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/0', 'v2.V7HF7R5LFXJJVPA4B4QTER36UT/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/1', 'v2.4RMW6E5OIOKHWGA5NWQWCMV6W2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/10', 'v2.4J7J4AHZC4HIUNWL4OS2XRWHCX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/11', 'v2.HPSE3BTR2POB5C5JNZDKWBFJTO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/12', 'v2.TMYGQTE3HQD2EP4EF7WSM7WMLN/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/13', 'v2.LJ2S3DXZFVXJ23BIYJ4EKJW3DR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/14', 'v2.45IBPFTEQQLELUT7G4EBWK53MY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/15', 'v2.H6Q72LPGAYXGGHTECGNCDYMM6K/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/16', 'v2.NDADAWEDV2HPYWNC3N44FIGA3S/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/17', 'v2.DZTBZWCD4KEJEUCOZVKEREPN3X/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/18', 'v2.DNYPGNWYBI7XX5AXTWBOF2GAAM/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/19', 'v2.5BIULLN6CT3ITKI5OLF6D6346N/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/2', 'v2.TADLBCSSJT23F4R3WRVMUJPQRR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/20', 'v2.E4UDVPV573JFONDH7JXJWMSFQD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/21', 'v2.HLSFEUFORQL3ALWFCXO2YJJPEW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/22', 'v2.MJCGIUWSXZYHJ3NZSH3RK4VT5M/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/23', 'v2.R6P6OGZ3NRI6FSHFZBCONZGHTI/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/24', 'v2.6SZ2UDNM2MHBUUPNIOZUTYZZ4M/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/25', 'v2.GCGJS34K5TORJXUXCUYB5Q6ZEP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/26', 'v2.CCFBNN4WOJG4SXQFX3DNZRDRYW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/27', 'v2.HQZMIZGE32CJLMOTGM4YD4GDSD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/28', 'v2.VOM5CBPQAD2D7H6SI7HM5KKN4H/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/29', 'v2.4JZMDTBKYWADAX3DMS4EWF3OYD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/3', 'v2.OTFPHARB5EIBEFK2CQK47TSJMV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/30', 'v2.L6PM3VJVVJ4ZSEJ3STFKTPS6IP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/31', 'v2.PXH7KAJ5EQAY5UY7Q7LNQK2BZ6/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/32', 'v2.BITO6MIGWB2LBF3TC2T3G5XLUZ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/33', 'v2.T7FG2JFAHJEAISHAY3WCE7Z4QB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/34', 'v2.U343Q43PL66K6O5WFY5ICCSRVW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/35', 'v2.A76IRKAU24KH73V22GYZJITREW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/ping/36', 'v2.T4F6VQUROZYUDUJLDJJODYRHB4/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/37', 'v2.UFYTO5HEX5LNDJB7IY6UV5BABP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/38', 'v2.NDBLNQNBBXOHLN52JQKOFAVGK5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/39', 'v2.HVTQ6LGMXIERCCHZ7LQRINGD4F/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/4', 'v2.M5TINKTNYVYKMLSXGHPYRJSATQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/40', 'v2.LNOBQ3QKNS5NDXTINCGDFAFCEJ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/41', 'v2.U3KJZTEJJLRZF7MHIUGBCNXEFB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/42', 'v2.M5PZXBPFDZZ3K4I44Y2GHID7B3/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/43', 'v2.4JCSWOOLMJZWBFDQUIRLT5YBGD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/44', 'v2.F2HSCMRCIUKVDSFLTYJXCDCTBQ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/45', 'v2.TFLAUHLR3MIPTQIW6GHA3YI5VU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/46', 'v2.UZL5SQAG4WXJDJZIREOALKBDZV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/47', 'v2.A4KZDOJWXAR2MUPXJ4KZ4V7WFS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/48', 'v2.LO65ADZ466I4L6PF5PRM3JQBCY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/49', 'v2.JEQXLZQJ5HY6IIYAF7ROCE6MWD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/5', 'v2.ZQWKWR2QUQ2DOGWVCAFM6MHC4D/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/50', 'v2.OCAKLWNI3XYNRVVDBTRMWMJ6DS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/51', 'v2.PB3AVGOJXPRXBYWS4VPWQMORCO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/52', 'v2.DTNC44UICRP2LVU7AT2IKTPMDD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/53', 'v2.QVCHKFFJKVYHSNZIS7KQ7GK6EC/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/54', 'v2.X3FOAJFEOO5V6LX6OSMQNYZYWD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/55', 'v2.TYQ5DGZ4KE425BMNY76KOG5FE6/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/56', 'v2.HIOTIPQOY6UGMO4QCWN7YAPCOA/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/57', 'v2.35HECWF3RN3LBHACIIUNAZ3G4N/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/58', 'v2.Z6SDM64U3W65NCHMV2DI7MNQYL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/59', 'v2.U2SKEG765WRMUQDTXBVHG4RLWN/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/6', 'v2.3N676P5GPUSXLKLUBLSQUJZ6KP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/60', 'v2.6LKAKEVUUCEZ4KNPSBWFYQ6ZBA/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/61', 'v2.7DWQRSRTXHHLINKVHYHNDBZ7RL/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/62', 'v2.2PCFMAXPUTRCE46GZDC4FLN6OW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/63', 'v2.BRYQGY6GXT3ZA5GQ2XNBRMB4CS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/7', 'v2.IW6SJ72JVOQYEUHM4JLVAU7GLY/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/8', 'v2.ERHAJX2Y2QPBD5P3F7JWWXOVYR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/9', 'v2.7ACZ3MR5UF4YK6IBU7NE4WYIQB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/0', 'v2.CHDQ5Z5346KCZGBU2S3Z3XFMR4/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/1', 'v2.QDF2SXBZ4MVP7JDKWEEHPKNMYD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/10', 'v2.46RVZVDA2C66BEKESIRSTQ732U/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/11', 'v2.XM5HREYXGEEWTFCWY7RANUHKER/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/12', 'v2.ESYRMJLYCRFJPFEJGWZ4LGY7V3/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/13', 'v2.USIXXS2LQV7GGWDXRECGZRV6IS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/14', 'v2.OQL5HQ7QSRUDPZMEUGGWSWOHPJ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/15', 'v2.ESDRM2QCUUEVXOVLGMLDVOS36G/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/16', 'v2.65TOCNI7D3MX272PZLIRHR6JG2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/17', 'v2.ITCQWCAFCYKUUEFM4W2F5DKAYK/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/18', 'v2.VABDF2UTYGKSOSUVPNKSYB2WP3/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/19', 'v2.KXVEMH6E2EXRZNPAUFTUWPMUV6/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/2', 'v2.3FQYEPU7R5U7BOWHPAM56LSTQD/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/20', 'v2.UDLCBICM6QODZUFLVJH6POWNJK/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/21', 'v2.TDDDXYZWEQ5CIYZDRUBWDVON4O/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/22', 'v2.5HTCGFRERK5AADAU5GYHT4OXUZ/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/23', 'v2.VQTB6TBWZDRQBC2EGNDZG25DYX/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/24', 'v2.BL6GWKDELK6O45SZ3WTOIRCUQP/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/25', 'v2.VNFI57EDZ62IVMAQHPJ7JBRQB4/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/26', 'v2.RBTA33E3KGBVEJMY3OD2CH6LBT/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/27', 'v2.QOOILGV35DPDERQ2UUIO34K526/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/28', 'v2.ZHN5UYZY3WOQFDMGW4WPFXVX2X/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/29', 'v2.IOLNJOMJEKASPJWVLLMOPKYSYU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/3', 'v2.XXPLGAILEEUA5NPO5ZDGYYAZKO/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/30', 'v2.FXHGN6S2JBPVQ5S6QIPAVDDU2X/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/31', 'v2.ESJYOTQAPB22XNC2NIUR562RWS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/32', 'v2.EUYUB2XRKXROPHUYGSRYILJS4Z/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/33', 'v2.NN6KWRDTPHI6BM4QGMDAYWFLVK/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/34', 'v2.IZGLUPIG6CE7JEIMLDN5YJX6AR/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/35', 'v2.FTG6KIF6ESXKI3VDO6XB3XFLGT/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/36', 'v2.XMY4TZTHP33CGKOIBE2XMUPCWV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/37', 'v2.BJ3AU32MJTLYD4ZWKINJJ5NNMW/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/38', 'v2.WNJADEJOYFLED4D5ZMPWAM52AB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/39', 'v2.TIMVFNOOYF5FZEZYGHI34PGFK2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/4', 'v2.POWT4GCUVCFNNV5XPRKRYCL3A5/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/40', 'v2.EJR7R7P7M3TJSTIBJAFG6OQX34/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/41', 'v2.E3LEIZACULAYRMDI5AQ2QNTORH/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/42', 'v2.W4ZJRLVSMK3LZ3H5FEHBTEJD5D/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/43', 'v2.SYB7F2BHQ3M7NS2AKLVUN5J2OI/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/44', 'v2.U2VVYHUGRVB62ILVCSMAPR3WHB/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/45', 'v2.6NOI7PQLKMWLNWV6GZTG4OOFT2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/46', 'v2.65MUQTUAI4G3ZUCEEUXBPYKWVS/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/47', 'v2.JJMLAPWCNQ6M67ZTNTWUC7676Y/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/48', 'v2.R4VWNEFFZKHVFHBOTOKE5TCQ3O/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/49', 'v2.IO2EYDVVK6HOQPAPOL44EKCS65/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/5', 'v2.WJPI7POQQDM7EGJZZM7RAIUHEU/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/50', 'v2.BUWQDGFDXVIA7QVT37DL6WF7Z2/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/51', 'v2.PKKJZ7OGEJNVJPUDQZO5PVMC5R/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/52', 'v2.UFFTETWR254H4ZDI23BI4OLI4B/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/53', 'v2.WPDFQIZXCS4PQJXVGFK4K57BLG/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/54', 'v2.BYT5BEUCGPZ3JO5QUGEUTOQDKV/v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('store 2604b6c1865784e75b681a8672d7fa10', 0),
	('coordination', 3);


INSERT INTO fixture_schema.quorate_replies VALUES
	('report/done', '01a2c5c2cae61486f4c5d528cbd18c3a', 1798614807218, '{"value":"printed"}'),
	('counter/1', '01a2c5c2caffbf87026da5856d17d230', 1798614807236, '{"value":1}'),
	('answered', '21f845d6de8a255aa4adcd9c1686265b', 1798700607313, '{"value":"2 items, outage=true"}');


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.KTNPUEGW3UPIROJWS7Q4RXZ52T+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 2, 15000000, 1798614226348335, 0),
	('~fleet/charge', 'r', 'v2.OLLNLYJN6JPH3KIQLK4WD6HET3+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 2, 15000000, 1798614226348335, 0),
	('~fleet/counter', 'r', 'v2.YSSUJ5BIOQ6BLVDHBJHNPXPFFO+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 2, 15000000, 1798614226348335, 0),
	('~fleet/order', 'r', 'v2.UR3Q7QBVEOLB6RXW7VJFOHBBJA+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 2, 15000000, 1798614226348335, 0),
	('~fleet/parcel', 'r', 'v2.Y6MNFY762O75HYK7L7AYLG3UXX+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 2, 15000000, 1798614226348335, 0),
	('~fleet/ping', 'r', 'v2.ZC67ZXVFWXEFSNSXLDYK7VJ2XP+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 2, 15000000, 1798614226348335, 0),
	('~fleet/report', 'r', 'v2.4TAFBL66SG5VP6HQME4YSUS53I+a-7-8-1k4z7s6fqootm~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 2, 15000000, 1798614226348335, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0),
	('~fleet/charge', '', '', 1, 0, 0, 0, 0),
	('~fleet/counter', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/ping', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2c5c2c6fc5602c79d623f6083764c9aa3', '1202'),
	('01a2c5c2c6fc5602c79dfed3ce1aeef72ae6', '1238'),
	('01a2c5c2c6fc5602c79d9d3b0be8fffed3cc', '1242'),
	('01a2c5c2c6fc5602c79d4aab7d2cde6ceae4', '1243'),
	('01a2c5c2c6fc5602c79da38a63d6bf10c2ab', '1244'),
	('01a2c5c2c6fc5602c79dd3be470e31f7be84', '1250'),
	('01a2c5c2c6fc5602c79db14eb083a376ea90', '1251'),
	('01a2c5c2c6fc5602c79da438b4510277f701', '1252'),
	('01a2c5c2c6fc5602c79d3addda104b6cfd83', '1255'),
	('01a2c5c2c6fc5602c79d9489ae518aa04ae1', '1256'),
	('01a2c5c2c6fc5602c79d4863bb659bf57889', '1257'),
	('~00016653/622750f2f36e630b3331616c095c9047', '1262'),
	('~00016654/622750f2f36e630b3331616c095c9047', '1262'),
	('~00016654/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047', '1262'),
	('~00016653/57c8730e16ff88362c3aba939cbe7b0b', '1264'),
	('~00016654/57c8730e16ff88362c3aba939cbe7b0b', '1264'),
	('~00016654/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b', '1264'),
	('01a2c5c2c6fc5602c79dae2ca27f7373e26e', '1271'),
	('01a2c5c2c6fc5602c79da4a2d56906f65a29', '1272'),
	('01a2c5c2c6fc5602c79d009f71fcc3b3d509', '1273');


INSERT INTO fixture_schema.quorate_streams VALUES
	('report/done', 0, 1, 26, '899f6f818da2811b', NULL, '{"key":"01a2c5c2cae61486f4c5d528cbd18c3a","attempt":"c707caace24b6800","at":"2026-12-30T07:03:27.210692453Z","data":1}'),
	('report/done', 1, 2, 26, '43dc6da6b4375a3d', NULL, '{"key":"01a2c5c2cae61486f4c5d528cbd18c3a","attempt":"c707caace24b6800","at":"2026-12-30T07:03:27.216953746Z","data":2}'),
	('report/open', 0, 1, 27, 'e1677521d929546e', NULL, '{"key":"01a2c5c2caf822aa57fe5882a0d5a379","attempt":"a6225083bb269cbb","at":"2026-12-30T07:03:27.232624645Z","data":1}'),
	('report/open', 1, 2, 27, '59e74b0f3e9201e5', NULL, '{"key":"01a2c5c2caf822aa57fe5882a0d5a379","attempt":"a6225083bb269cbb","at":"2026-12-30T07:03:27.237574884Z","data":2}');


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
