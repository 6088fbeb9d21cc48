-- Written at 2026-12-30T07:03:00Z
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
	('quorate/fleet', 'quorate/fleet', 2, '01a2c5c225abb5cb190f3690d1010597', '01a2c5c2259b99f16a238cf8746175ac', 1798614164891227, 1798614164891227, 'PENDING', 2, '', '831', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["digest"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('cancelled', 'letter', 1, '01a2c5c227389b09dea3486be4d570cd', '', 1798614165304509, 1798614165304509, 'CANCELLED', 1, '["cancelled","",""]', '878', '{"id":"cancelled","definition_id":"letter","definition_fqn":null,"root_path":"","status":"CANCELLED","outcome":"cancelled","error":null,"active_path":null,"history":{"quorate_no_state":true,"quorate_reusable":true,"quorate_job":{"attempts":0,"sent":1798614164920,"input":{"$value":"to cancelled"}},"withdrawn_up_to":7,"withdrawn_snapshot":{"up_to":7,"snapshot":"1798613508/838:838:"}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614165.284658,"finished_at":1798614165.301567}'),
	('failed', 'invoice', 1, '01a2c5c227507ad3051abf07cbf632f4', '', 1798614165328358, 1798614165328358, 'FAILED', 1, '["failed","","","no tax number"]', '881', '{"id":"failed","definition_id":"invoice","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"no tax number","active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614164927,"began":1798614165267,"took":26,"by":"vm:20232","errors":["no tax number"],"input":{"$value":"ann"},"key":"01a2c5c225bf9900cc75e2568f1cf652","meta":{}}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614165.3282712,"finished_at":1798614165.3283217}'),
	('draft/1', 'draft', 3, '01a2c5c22765c667dadafa2690fa340d', '01a2c5c2273d5212b7a549085e7f1e1c', 1798614165237671, 1798614165237671, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798614165;v=3",""]', '883', '{"id":"draft/1","definition_id":"draft","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614165;v=3","history":{"quorate_workflow":{"start":"01a2c5c225c0d6c9e94bdd21b6a50ff0","entries":4,"wake":4952214165340271,"mail":"none","build":"d0h4h4.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614165237508,"ended":1798614165237510,"value":""},"1":{"name":"first","kind":"step","state":"failed","began":1798614165237596,"ended":1798614165270876,"attempts":1,"error":{"text":"gave up"}},"2":{"name":"fallback","kind":"step","state":"done","began":1798614165270963,"ended":1798614165340151,"attempts":1,"value":""},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798614165340266,"due":4952214165340271}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614165.237355}'),
	('done', 'letter', 1, '01a2c5c2275642cbd0f873931946199a', '', 1798614165334871, 1798614165334871, 'DONE', 1, '["done","",""]', '882', '{"id":"done","definition_id":"letter","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":3,"sent":1798614164909,"began":1798614165334,"took":51,"by":"vm:20232","errors":["busy 1","busy 2"],"input":{"$value":"to done"}}},"context":{"$value":"posted to done"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614165.3347378,"finished_at":1798614165.3348272}');


INSERT INTO fixture_schema.quorate_cache VALUES
	('~retention', 'job/import', 'keep 0 through 0 history 0 unrecorded false', 4952214165165762, 4952214165165762, 0, 0, 1798614165165762),
	('~retention', 'job/fetch', 'keep 0 through 0 history 0 unrecorded false', 4952214165198219, 4952214165198219, 0, 0, 1798614165198219),
	('~retention', 'job/invoice', 'keep 0 through 0 history 0 unrecorded false', 4952214165207590, 4952214165207590, 0, 0, 1798614165207590),
	('~retention', 'job/letter', 'keep 0 through 0 history 0 unrecorded false', 4952214165226774, 4952214165226774, 0, 0, 1798614165226774),
	('~work/letter', 'JTEGXWC4DLDYJWHBWGHHM65YX3', '[{"start":1798614000,"succeeded":1,"failed":8,"took":282328,"longest":51220,"process":"vm:20232","minutes":[[1798614120,1,8,0]]}]', 1798700580016509, 1798700580016509, 0, 9, 1798614180016509),
	('~work/invoice', 'C5WAHLEWXUCNPTMFACG66XPG4N', '[{"start":1798614000,"succeeded":0,"failed":1,"took":26418,"longest":26418,"process":"vm:20232","minutes":[[1798614120,0,1,0]]}]', 1798700580016509, 1798700580016509, 0, 1, 1798614180016509);


INSERT INTO fixture_schema.quorate_checkpoints VALUES
	('import/1', 9, 'fleet:kept/f6ea955dd37f8fc0/000000', 0, 1798614165237922, 887, '{"of":1,"bytes":"eyJuYW1lIjoiaGVhZGluZyIsImF0dGVtcHQiOjE3OTg2MTQxNjUyMzU0NzcsImRpZ2VzdCI6IjEyYWUzMmNiMWVjMDJkMDFlZGEzNTgxYjEyN2MxZmVlIiwiaXRlbXMiOlt7ImtpbmQiOiJleGVjIiwic3FsIjoiSU5TRVJUIElOVE8gaW1wb3J0ZWQobGluZSkgVkFMVUVTKD8pIiwiYXJncyI6W3sidGV4dCI6ImhlYWRpbmcgb3V0YWdlPXRydWUifV0sImF0dGVtcHQiOjE3OTg2MTQxNjUyMzU0NzcsIm50aCI6MCwiYXQiOjE3OTg2MTQxNjUyMzUsInN0YW5kaW5nIjoic2tpcHBlZCJ9LHsia2luZCI6ImxhYmVsIiwibmFtZSI6InNvdXJjZSIsInZhbHVlIjoibGVkZ2VyIiwiYXR0ZW1wdCI6MTc5ODYxNDE2NTIzNTQ3NywibnRoIjoxLCJhdCI6MTc5ODYxNDE2NTIzNSwic3RhbmRpbmciOiJza2lwcGVkIn0seyJraW5kIjoic2VuZCIsImV2ZW50Ijp7ImRlZmluaXRpb24iOiJkaWdlc3QiLCJleGVjdXRpb24iOiJkaWdlc3Qva2VwdCIsImlkIjoiMWVkNTdjYWM5YjNjMWRlNzk1YTkxMDQ5YWFmMTQzM2MiLCJraW5kIjoic3RhcnQiLCJkYXRhIjoie1wiJHZhbHVlXCI6XCJpbXBvcnRcIn0iLCJtZXRhIjoie30ifSwiYXR0ZW1wdCI6MTc5ODYxNDE2NTIzNTQ3NywibnRoIjoyLCJhdCI6MTc5ODYxNDE2NTIzNiwic3RhbmRpbmciOiJza2lwcGVkIn1dfQ=="}'),
	('import/1', 9, 'heading', 0, 1798614165243932, 2, '""'),
	('import/1', 9, 'fleet:kept/b75660b46592b7ec/000000', 0, 1798614165265083, 351, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4NjE0MTY1MjM1NDc3LCJsaW5rIjo3MzksIml0ZW1zIjpbeyJraW5kIjoiZXhlYyIsInNxbCI6IklOU0VSVCBJTlRPIGltcG9ydGVkKGxpbmUpIFZBTFVFUyg/KSIsImFyZ3MiOlt7InRleHQiOiJwYWdlIDEgb3V0YWdlPXRydWUifV0sImF0dGVtcHQiOjE3OTg2MTQxNjUyMzU0NzcsIm50aCI6MywiYXQiOjE3OTg2MTQxNjUyNTYsInBhZ2UiOjEsInN0YW5kaW5nIjoib3BlbmluZyJ9XX0="}'),
	('import/1', 9, 'fleet:kept/155859c0a11103bf/000000', 0, 1798614165276885, 371, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4NjE0MTY1MjM1NDc3LCJsaW5rIjoxMTIwLCJiZWZvcmUiOjczOSwiaXRlbXMiOlt7ImtpbmQiOiJleGVjIiwic3FsIjoiSU5TRVJUIElOVE8gaW1wb3J0ZWQobGluZSkgVkFMVUVTKD8pIiwiYXJncyI6W3sidGV4dCI6InBhZ2UgMiBvdXRhZ2U9dHJ1ZSJ9XSwiYXR0ZW1wdCI6MTc5ODYxNDE2NTIzNTQ3NywibnRoIjo0LCJhdCI6MTc5ODYxNDE2NTI3NiwicGFnZSI6Miwic3RhbmRpbmciOiJza2lwcGVkIn1dfQ=="}'),
	('import/1', 9, 'pages', 4810363371522, 1798614165301380, 1, '2');


INSERT INTO fixture_schema.quorate_inbox VALUES
	(5, 'letter', 'scheduled', 40344771896, 4952214164918, NULL, '{"id":"01a2c5c225b59dead44b591efe777b7b","kind":"start","created_time":"2026-12-30T07:02:44.917222488Z","received_time":null,"data":{"$value":"to scheduled"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(6, 'letter', 'cancelled', 40344771868, 4952214164921, NULL, '{"id":"01a2c5c225b82e83a7d0c6555a55e4e7","kind":"start","created_time":"2026-12-30T07:02:44.920131863Z","received_time":null,"data":{"$value":"to cancelled"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(3, 'letter', 'parked', 40344771856, 0, NULL, '{"id":"01a2c5c225b3465efab55d1a243a97f1","kind":"start","created_time":"2026-12-30T07:02:44.915234651Z","received_time":null,"data":{"$value":"to parked"}}', 3, 0, 1, 'no such street', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2', 0),
	(12, 'draft', 'draft/1', 779377544248, 4952214165341, 'workflow', '{"id":"77986911ab86be5cf53ac8c3f3302650","kind":"timer:workflow","created_time":"2026-12-30T07:02:45.349110954Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(2, 'letter', 'retrying', 40344771879, 0, NULL, '{"id":"01a2c5c225b0b14c5dae9ee2b9459450","kind":"start","created_time":"2026-12-30T07:02:44.912627617Z","received_time":null,"data":{"$value":"to retrying"}}', 3, 4952214165368, 0, 'the post office is closed', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2', 0),
	(9, 'import', 'import/1', 73728578608, 0, NULL, '{"id":"01a2c5c225bf58e980593362969184b0","kind":"start","created_time":"2026-12-30T07:02:44.927966919Z","received_time":null,"data":{"$value":""}}', 0, 0, 0, 'running since 2026-12-30T07:02:45Z in process 20232 on vm,until=2026-12-30T07:04:46Z', 0, 0, 0, 9, 0, '', 0, '', 0),
	(4, 'letter', 'running', 40344771852, 0, NULL, '{"id":"01a2c5c225b404c302b9967c61a4ad13","kind":"start","created_time":"2026-12-30T07:02:44.916319209Z","received_time":null,"data":{"$value":"to running"}}', 0, 0, 0, 'running since 2026-12-30T07:02:45Z in process 20232 on vm,until=2026-12-30T07:04:46Z', 0, 0, 0, 0, 0, '', 0, '', 0),
	(13, 'digest', 'digest/now', 1070056463638, 0, NULL, '{"id":"5536f49a67504bc6b1b266972044466a","kind":"start","created_time":"2026-12-30T07:03:00.053970Z","received_time":null,"data":{"$value":"today"},"meta":{"quorate_transaction":"1798613508/957"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0),
	(14, 'digest', 'digest/later', 1070056463624, 4954287780049, NULL, '{"id":"8f2aeb8d40114d368d12b11423841f79","kind":"start","created_time":"2026-12-30T07:03:00.063917Z","received_time":null,"data":{"$value":"never"},"meta":{"quorate_transaction":"1798613508/957"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL, 0);


INSERT INTO fixture_schema.quorate_labels VALUES
	('failed', '.error', 'no tax number');


INSERT INTO fixture_schema.quorate_locks VALUES
	('~', '', '', 0, 4, 0, 0),
	('~fleet/draft/0', 'v2.SWPTPSM25SKALFLEPNS2HMG3BM/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/1', 'v2.OFKSKIPDCHBK6PB2SZPFDMFK6L/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/10', 'v2.E7I2PSXJUTTQSEO7TWIUWRYBDM/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/11', 'v2.LJ5WRXLA5RJ65FA3TZJVGY3SD2/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/12', 'v2.PEUUHDHOZG6CHSS7YYQNDNO7KS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/13', 'v2.UW5HPMCS3FCNTKSOV3REBGW3A7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/14', 'v2.JVJPWR4256LCA4VR52KRQBP4FB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/15', 'v2.5OQ6I4JP5F53N7IDJGGL2PAHRK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/16', 'v2.DNKJDPZLMYA36YG4LFNM636QE5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/17', 'v2.5UCMNZTXSA4U66JQNJZ6JVY77F/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/18', 'v2.7Q2A4IVESDTJYC27DIOOCCTMWN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/19', 'v2.AALW75PVY7CMPX3J4V52WC4E73/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/2', 'v2.FACWOWUVNHGSSOEGTEQGJQSETC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/20', 'v2.FCGFV3GRVC5T3XBHNPNYQPVR2P/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/21', 'v2.NDEI55XZHAOZNJBC3QXPG4WXOF/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/22', 'v2.UJOZK44WPJ44XA3ZZRGE2JZZCD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/23', 'v2.ICPCIC44EI4UYUXV4M2P63S2NX/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/24', 'v2.Q2H27UFVLWA4R2PXWTQLMTWBLP/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/25', 'v2.N2USA7BDNZQBNSL2J2HRP3IPT6/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/26', 'v2.A4RAFLY7XY7OSOEYFTPYAZTHCD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/27', 'v2.PC6MMYSU3PWWYATKYXRS7EPPRA/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/28', 'v2.64YAIRM7MJNSSJBZE2MCK5IV6K/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/29', 'v2.MNTMSA62YIDBOEPAACNAJTQNWX/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/3', 'v2.2OFSRL3RAV2VR4TCQ62DAWQUBE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/30', 'v2.27PIEC56OGCWGZY3Y6SSNCR2BD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/31', 'v2.C7O44IGFOOONCQIHATUG23Z5VJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/32', 'v2.FXMDWDE73XSAQ5DT4XQQF6JFUA/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/33', 'v2.P4FTMXRXVSYDKJAT34DNHNPNJN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/34', 'v2.N246GP52MNYUXLRPUS5JSDSSNX/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/35', 'v2.Q4VCPQK3DDQPHXUSMNI5JCS7T4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/36', 'v2.YRVVAPDPK5P65CFJBCYQB3KZDB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/37', 'v2.PV3YDFQRDALUCP553UZ4GUXOLI/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/38', 'v2.GX3FZWL45JJN5VYWG2X4XDM3QM/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/39', 'v2.DKZY4QVMVOCQPSZW74KD3RQAMZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/4', 'v2.SQLZETYRW6RD4DOXYW2U4BQJOT/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/40', 'v2.SFKDFH4XD6URTVJQ5OWDCJHY4I/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/41', 'v2.RI3RZOJMRYJFGN4T3JD7BM7D4O/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/49', 'v2.A667PWMNT5XGOUL6UYMQP3OGPI/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/5', 'v2.IA6FNB4PYPPZRQ4CFHFJLTCOY2/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/50', 'v2.3BIK35FKMAZSY5Y4YWI5P2LMUE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/51', 'v2.5LLWPZEUOUTNKG6OGGV6UPDPKT/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/52', 'v2.IXUKGWM6YMRP433HJBKVF5RRZ2/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/53', 'v2.53OLEVBDJYKSAGC7UD7FVJUXUZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/54', 'v2.454WPJDKZBKHXDK4TYYDXDMBFW/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/55', 'v2.RLWKOSVPD7TR6VIW2GIOSAA3AC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/56', 'v2.DP4V3GBAG6YU3UEYAM66M52O72/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/57', 'v2.IHTDLWGKWCEYOZDDROTY5HCPWE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/58', 'v2.I5ZLNQ5XZHQ3RTZ4R6HVW7ZMIT/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/59', 'v2.7ITSTI2YCY6ZT4JFZXIE4QYCAJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/6', 'v2.RZAAS7XVGKC5GMVXMH3EGTBU6S/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/60', 'v2.FRQSOLOINA3QRRI5UT7LOAXG5O/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/61', 'v2.DGM7YOPLUZ6FRHDG4RW7EBOHZG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/62', 'v2.NTGDM3EZV2XCPLY6F4UPYN4GDS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/63', 'v2.I4D2NTFI53S7JRD2D6UYHM223G/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/42', 'v2.PKP2MGZQWHSRPE7LXV7XN6GSAQ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/43', 'v2.KU7KQ6CNAKV45ZPYSQP5NBITNZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/44', 'v2.E46TKDD3FQ4MROZRUADBGDYQHD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/45', 'v2.EW3UTL6FUOXRUNU4UOFXDWK3RG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/46', 'v2.YX7OQB62SP43775JOQMNQI34X4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/47', 'v2.OH2Z3DGE7K3MBNIHJSDYBWKMYR/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/48', 'v2.CKBTIAADU2TD6GT4NSV5SIPKKJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/49', 'v2.M4WYWOCY7KNO6ZS6KL3P2BVIOK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/5', 'v2.YA3WB3MTLLIL6ED6XE6NGFD4X7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/50', 'v2.YJB5NITRZTCOYCCKZ4D5PYDKCZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/51', 'v2.5KR6QFHJ2HJAFHLXZVA7DD4Y76/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/52', 'v2.VKCFS74OP64FQ7KSOFZ52FOZVF/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/53', 'v2.QZLNUKANFZNVESADEYCOOZLC7S/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/54', 'v2.3IOXSFNV77P6NFBYXM5JJGKDFA/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/55', 'v2.FCMVEWC4IIO3L2KCH2MK3OMIHP/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/56', 'v2.3NZFMR3QEQEEIWBI4HP6LB3LVU/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/57', 'v2.ISLQKGVUAKY7AGI3PJYSGQSLBE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/58', 'v2.6ZJ6T7KKSTORZBMIK52WKKS4HS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/59', 'v2.ZGV7GOHMP3K2LYUDMBOTXAO2I6/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/6', 'v2.UEYJXEOALAMRFMIEIFNFMFVUON/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/60', 'v2.HWXSAYLGS474SYSSSJGXL3TV2S/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/61', 'v2.54XLFBYBCQRTQ44R7BUX4OXKZB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/62', 'v2.F4ZD27337FV22B2QANCIS5UVKD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/63', 'v2.PZ7BIZ4HB73TGW4WDPBV3OM6S4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/7', 'v2.XBQDZHX4H2BPTI56HGSFG3PNNO/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/8', 'v2.QGTWBD7QRBFJUT6EMJY7SMTJQC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/9', 'v2.LONI3YP3AL3436DMCH4KNJEWES/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/0', 'v2.6TVNXUHHZXFJMNFETTPMD7A55X/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/1', 'v2.PC3WMTC3TCCKE32KYFCGDXKFPO/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/10', 'v2.MFV4SQ6VIK34MLGXZEXTDRZWLN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/11', 'v2.EU24ZYA7ZE2SRBMEO53APM4NO4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/12', 'v2.G5YFZ4TMUIQTSAF6MLR5LAXEG2/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/13', 'v2.25XB7P5WCN7EEFC6VMOANPC27H/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/14', 'v2.BQALZIXX6FSNH2RHLXTMIQPFHO/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/15', 'v2.ACEKXCGPE3UEGZ3ZLO4ZL3UD2U/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/16', 'v2.SNGRLEKJEVEWOLCYEAC2JXKNDY/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/17', 'v2.FP3DFO4XH6R53E7NCN4LWU7ZLK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/18', 'v2.7FTMYBK4JQRERQAJWVCECCBHX4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/19', 'v2.HZPA6B5XKH3CNZQUQMJKRYFM6L/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/2', 'v2.DQH5TKTJT7UQLUWZO46CQYY5KQ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/20', 'v2.BVHF72AKA4E577MPKIVSZI6LKP/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/21', 'v2.DBVY2K2ZE3CNNXK5CAV3UKCRV4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/22', 'v2.3ER33HEPGILDC77HD7GLCGJVWC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/23', 'v2.OUKSE53XMTVLDBMUUTWUGI2NTR/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/24', 'v2.AZP3I52GGFTLIHD3BPNOB7IVIZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/fetch/25', 'v2.65PQ65LLQG6WDQUGH3CGY4CCWY/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/26', 'v2.SAA5P4O6NQQWZUQ7N7UNLTRJVJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/27', 'v2.77Y563EFIYOXNJKUT3NNBOR54V/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/28', 'v2.CTBBF7RG3PJQB7MSZFBLBQDIS4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/29', 'v2.FDMDUC2ELVSCSUBT5WCX7NSQQN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/3', 'v2.UMEUOKHXT5CVGW2L4P7ZEIL62P/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/30', 'v2.CXNSR3Q6GBRZVFFDOCLZEMNRWB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/31', 'v2.WB2ZJUHZRRXN3RHH3GLI52UN7D/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/32', 'v2.WSAG2FRSJQQMC2EIONQDX5W7D5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/33', 'v2.AKMZRDWO5JYHLDB4OCFIMEEZL5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/34', 'v2.5Y4VXPDKOEHFHOXJWOFZ5MF57S/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/35', 'v2.W6ETPQKWNFRREHTHAYH274QGPN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/36', 'v2.YEHYOLP3ES5DMNDQHCFY6OD22R/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/37', 'v2.YQZV322GQ3T2VNESTIOL3T4PP5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/38', 'v2.3WZMFLMEAYKFFBJY5P47BOM4J4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/39', 'v2.X6HRR2KQZ2BU3JQJEATGNGVM2S/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/4', 'v2.LODXD2ES364TNH5LFUZI5KSCOG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/40', 'v2.5GTC42CMLZDTXOTJQ6XHOE6HLR/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/41', 'v2.6O3DC4SVDKNTK3IDBFVQZWJE4W/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/42', 'v2.IJAPDAHHPJJ45W2DWQIWYYNDFB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/43', 'v2.F7HEXCZFPVLXFNIQE3VIPOPMHD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/44', 'v2.4A56O6QEROOEUAXSMAIDOSZJIS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/45', 'v2.OHJVAK4XFNAOFLQAMU4WVQSBFP/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/46', 'v2.4CBMRUZCNTXRWNALBPLERVFFMC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/47', 'v2.AR6R4H4YQJYFB2DNROQ5E4GV3P/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/48', 'v2.PAG66M6B63CFCVP2P7A6B7UEMQ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/49', 'v2.WPIBVXGJCFAIL5NF277OE3YFA6/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/5', 'v2.O3S72DK7J2U2ZNB6N6S35ZU4OH/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/50', 'v2.6EWX7YGIDLJJ54DGR5DMDRCB4W/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/51', 'v2.XDSEFXGNVGJLXANA6TUPXB3PIU/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/52', 'v2.5K7YAJSS4Q5O5NZUNOTDZNRHBE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/53', 'v2.7QTXFICHK7BV62HC6XCSXBH6EP/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/54', 'v2.NJOCGWO763WTEDLUNWWRBTHNHK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/55', 'v2.67HYM5TY4LXFZV33JD3YFW5764/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/56', 'v2.KCE6HXX7XXC32ARWW3CJLMNYA5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/57', 'v2.KNO3P7R2HE5MFAYQTSQZVAPDUG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/58', 'v2.C2THX23YRE7QYMZSXIP3PWW2MV/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/59', 'v2.HR7FKD6KINIHMRLXLQNYOKLNPD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/6', 'v2.BJTEA3LLWEAIKACOZFVSOWLWYZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/60', 'v2.L2R5LB6LZXXJBWUCT336FUK6Y2/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/61', 'v2.2W2KE6NPEX3CRK2SP5XZGIQMYJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/62', 'v2.W5ARAWRA6GG6AWTNLUHMX6MDTU/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/63', 'v2.KNA5SDT2G7YBAVPP35TVSHHWZU/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/7', 'v2.HJEFBRUK6TA6DVIQ66WUZW3VQC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/8', 'v2.4FREFEHYQ65MA4TEWOI6RBX37T/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/9', 'v2.APDLZ4WQD5W7M3N34NEFPVMTWJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/0', 'v2.WPF3PJBLTW7JFACH5LF4DM5WUX/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/1', 'v2.6F4PVMTFXWXKEO4DWVOHFQ7KE7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/10', 'v2.4G7PZ4ENXKQ2XGWPBU33W2DJG5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/11', 'v2.E3UDBFPE25UU7OADFI4XE5SHDP/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/12', 'v2.LJC7SNIQKD2EOQK2U7SQY7I2LB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/13', 'v2.KK4CDO5Z27CX3T64XRZ4VFO33F/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/14', 'v2.D3UQVSP7XPYZYVEJZVO5SMYHO5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/15', 'v2.J7PV4IQFIS4IXAK5KX3K3UXMQH/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/16', 'v2.VHS2HK7TDWBVGY62MFU77X7PHH/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/17', 'v2.2C7TWRKWVTSMAAM2MPF2BUQWYE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/18', 'v2.PTSRYYDX3JBUCX5343BGKMIFW7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/19', 'v2.GLUK3NLB2HAZYHHD6SXTXWDZXK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/2', 'v2.JVD2UKAXMQ5GXOJNAEWB3WLOPG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/20', 'v2.7RBGU5COJPOTAZMMZSDRJLCDM7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/21', 'v2.OKC3NYA7B2EBBJL7XBEAXVVOJQ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/22', 'v2.LDKQEPHM7JSJBBFPVBR7VC4NAO/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/23', 'v2.MRU25WPSWJW34K4YSDEOLLXKWG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/24', 'v2.WYEEI6FGQWLOZ7BHSZLCB6OD5V/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/25', 'v2.APYC7VI25HE7EYDWPEGQUQGBDL/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/26', 'v2.ODCDQMPNLIX4PXEJIGUS4VNGLE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/27', 'v2.YCI4TIJVEMTCY45IJJIVUGBOTH/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/28', 'v2.4W53XP6HVC6CKSXUGY2VUFQJKW/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/29', 'v2.PP7QWEWF524S5KMDZY6ORXSPC7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/3', 'v2.KT6QJYE7TNJROTHM2EVRGWU7XB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/30', 'v2.QKRBHEKWV33HL53MDFX5O2TH66/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/31', 'v2.SPT5OJAFVCUMT3YTQJJ4YJGPD6/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/32', 'v2.B56MDEP5433SWTDQNEYNCJRLZU/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/33', 'v2.NW2BXIA6ZYTRBVGHC2IDJ44Y7F/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/34', 'v2.GDSYHJCGQLVEOC6HUJOVM7UKOE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/35', 'v2.372F4HDHWZX5WSE7EKPWE6DBSV/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/36', 'v2.JVD3WDKOGES4CSXJZ73KOVWTBJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/37', 'v2.SEVYXKNBV3PZTQRM5X6CVIMHHM/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/38', 'v2.HPQDDJY7DRLAO56NW5JK43NL3H/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/39', 'v2.2CSDO4T2QMCGF62T5ZCK3WN2QD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/4', 'v2.JDRLPKHQZSA5RGM7YZUXSURPQI/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/40', 'v2.ZZUZ3LL6Y4PGX3F5AM7UEPHXPW/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/41', 'v2.6HWFT6NR3SKRSPTOEXRNN5AYW2/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/42', 'v2.ZH2PSI4XFP7XAE2FNCJDTGM6GN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/43', 'v2.ME3DENX3RF3B7GQMDWF6EFIXMA/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/44', 'v2.V4PC2YEZ3JK4OSTA43MMUBVUGP/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/45', 'v2.C2DBZA5FCALYWVHBAWKZ3652VY/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/46', 'v2.RYQZGLANEXXLKQPV2NLKDYP3BS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/47', 'v2.J63GOGWQJN5XVNE3EMWTECCAFZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/48', 'v2.OBJA2DRW6L5K3H6Z33UIESFCSH/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/49', 'v2.ZXUIYEBBOIOIP2WOGGFZ6FBPMN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/5', 'v2.W7MDLAJ2CXAXXYDBF4C7PSV43J/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/50', 'v2.KHDFMUGB7AHAW6IBC3AADF5HFW/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/51', 'v2.Y7SBXLDHJJXRRJKWN7QN4EH546/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/52', 'v2.CL3NRRYKUPXPBM5UQPLJ6XHMQ7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/53', 'v2.PGPTZOHKENANLQ2TKRWU5CZGTF/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/54', 'v2.T3XNXSBXOGCXT6HNZBYPU2JVZI/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/55', 'v2.D57UCVFCXH3VR2XZQ2JTAJSBO4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/56', 'v2.DNS7ZTXYSMJAO6Z7PZDXMYKV7E/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/57', 'v2.EWJGFLRQMO7WEMYFCDNLZJGNGV/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/import/58', 'v2.DB3NJTES4NJPXS5DMBDN7Z3AOY/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/59', 'v2.SLIWPP7KEVEVVCT27UAJ5DXVML/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/6', 'v2.FV53CWO7MYQTTM2ZZQZ7USEU72/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/60', 'v2.VDM7OJTQ3MWJIQCREILTVUWXG4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/61', 'v2.MVTIQQAXU6Q2XTXJUJUIZE4R57/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/62', 'v2.F5J4LKKRND752JXCBEWAGA37EM/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/63', 'v2.DPP4MUHK6UFS77MGBN6GQIFS22/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/7', 'v2.BQCXKGCGWZ3WPCFBRXOJPKTBFD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/8', 'v2.JQJPOIQWYNY2WXQJHY72CC2ASG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/9', 'v2.HJ5VOAIQHHMTAUEQX5RK4ZTI3G/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/0', 'v2.PWQXDENHROWJTHOABKVJSG7IBL/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/1', 'v2.E2PSGW2E6VOXVXBRJ34RHWFWAO/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/10', 'v2.MWGW3UBNRINXKFKTCROFYWNPZS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/11', 'v2.NRBNLWE4MI74N6NZNYRQMLTVZG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/12', 'v2.UJR2HXNAFBK5G5RL6ORIUS65JH/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/13', 'v2.EXLVXO27N46AHZ47WXVSOH7WZC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/14', 'v2.H4CGSOMTIVOTGT5TP776A542DC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/15', 'v2.ED4WRCLCCNTA7Y7DJWPMSVAATS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/16', 'v2.SQIRA57NM2FAJEEPH4TTAPN2UQ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/17', 'v2.3WDPBTYVLEQAZLAQ4AHSSSHYZ5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/18', 'v2.3VIASA2SWXH2RHMWJL7ZARJF5A/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/19', 'v2.VTOZMSQFYUNIK3BXPLT2NKE3ZM/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/2', 'v2.72TBGQEF7CQI2BKWBJGBINZD3H/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/20', 'v2.QXAGRCZWLW7DTQGGYVXO3NSLJC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/21', 'v2.NMYKTYRAJGMGXDES3JPE4KHQOX/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/22', 'v2.VEPUZMGWYI7UZBERPIV4LRZ555/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/23', 'v2.G5ZSEE4DOCJ2MV4Q4QAPMZZSZ6/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/24', 'v2.DM2YPMINRDS2WQCRJMN6O6LAXH/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/25', 'v2.XUWRSVMS7CTRQBLFJ26JIFTSIZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/26', 'v2.LD55OJOU3HXOYH2AMDGZYBEBIB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/27', 'v2.WV2PPSPTHPKGFIJYGHK5GFDTYT/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/28', 'v2.4TD2XMNCZL3JSRDRPM7HKOPIXA/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/29', 'v2.X6EXOSXXYCOMZU7I7WQVUS4E4T/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/3', 'v2.2LT7HBOT2VZJUZDDBALRF7QFUE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/30', 'v2.B5K3WEQT7P22M5KLHHIQSDIAD3/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/31', 'v2.2A3VIFHBYETQL7IYDPSLN55GIK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/32', 'v2.WT7C2LYLWZKHFAU6XXFT2TUPEN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/33', 'v2.W7JZQCQK5HVFHUO7PBGDU6WDTA/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/34', 'v2.G7PXPXV5JJCOUZTZ5QJOFYZADD/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/35', 'v2.DDOZWG62J7KPITG563PSJJ3E4S/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/36', 'v2.LLZLKBMVFO5B2G3MZOUSWL74SB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/37', 'v2.443KDJIRENIB4X5TVG3AVHD6O4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/38', 'v2.GCH7LAWF6LLQAH5WI7VYO3ESAU/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/39', 'v2.VJITR53QALKGWDRLXZWHPUOAOY/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/4', 'v2.ITABRPY73YGX36U6OHZDGB237N/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/40', 'v2.TUIHHVSBKH6NJ3ESFQAKYTTIU7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/41', 'v2.HFX2JZ5JGUSMTCTTB7F4WG7Z22/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/42', 'v2.KGO6OEVKZCM3LS3DEREC5JG3OU/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/43', 'v2.SYKLHLDOTP5B47OJ4PKJQGKA7Q/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/44', 'v2.PJEMQKGI7T2OR5MCRXJWHYSVPT/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/45', 'v2.LLKPXUCQ3R25TUTX2BCL5XECOP/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/46', 'v2.XSPR5V4PF2FEGFUYI74X4HHGWO/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/47', 'v2.JQ3QWO374MY6Z3PAKJ4QZJK2XA/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/48', 'v2.TJ4LOFYUQRTPSMLRBIN24EVGKW/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/49', 'v2.FZD2SMEHFYZJ36A4AITFKZIFQY/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/5', 'v2.CYRPDSYN6AC26VZFZG3DIVQZGV/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/50', 'v2.3J7J3MNPDIFNCWXFD6SJZVTQHC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/51', 'v2.3ST2I7SIBTVOFSF56STV5M6QSJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/52', 'v2.VAAMHNLXZHAGNXHSQ5IAYIBDFJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/53', 'v2.65ACVZ5WAZMG2CQPI3HLEJI3D5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/54', 'v2.T7E5SD43DKMCOE3WSPVADTRIB7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/55', 'v2.UZA2LH4WYXJF4XGKH54ECS5744/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/56', 'v2.VYX62WE7F4JR7ONHBSCVIH7G5Q/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/57', 'v2.VHZARYWCP5Z7EICB66NCKCXHJ7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/58', 'v2.RNO2I7NUCED3AUQ6B7NLS4GNGO/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/59', 'v2.AKQGWDDBTGPZZ77MJGO36ZJKYE/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/6', 'v2.YPXOZ22Z7SQ5OXUFRIDTZ2JP2A/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/60', 'v2.EUIUQBNSQZ5FDHO3XJ5TZRAHJ5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/61', 'v2.7SMYQ73CUBTTWXPLMYCRUYPQSS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/62', 'v2.JIK5TEU2JV2YSL3AN66BPAWYDI/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/63', 'v2.LHKBXNIV6TQDY6NSHQJPWTZBDV/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/7', 'v2.BMXPITU3WLYCLFUTPVINCB2WNW/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/8', 'v2.V3OE3BDSMMRUWWI57KUD3KC4ZZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/9', 'v2.SVYZMLX5Z3WRNXBQNRMXSKMOJM/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/0', 'v2.U4J44IBT25KPG7LWXIJD7RQKQF/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/1', 'v2.X5AYLTDX3ZEFLWHVHERKB7QRMO/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/10', 'v2.7BLW5ZBOKDRBNOF3LXCSRJEJYC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/11', 'v2.FINFSEWIVTJNARPXYCQYTU23LJ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/12', 'v2.FAUNB3S2OTIGRQ6YJ6G7EQY7DL/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/13', 'v2.GBCBMTIF3VKAAA7VBXZPYJYCB4/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/14', 'v2.RGJ7YXWWATTP7ERMTXJR5T7QHW/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/15', 'v2.PYYXHQXUNRTDQWU2DPIOFLRBOT/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/16', 'v2.UEUU73VW42CQB7DQY3HIVNSRZM/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/17', 'v2.ZKW2AUI6D5QM77PSVYOKRCJGYN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/18', 'v2.XDCRQURLHRZGE67UQMZIV4SWW5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/19', 'v2.YJY2MNRXUZRTNRDLM7Y26XD4YF/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/2', 'v2.N522QKDRT2R7NR6XJFWVLF6J74/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/20', 'v2.UQVK2XD3B3FOCE3XWWGARZAFQ5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/21', 'v2.K7APN5U65GGIGYJYIFDPFV6YSK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/22', 'v2.FN5R6IRGAXE3A7PLYCXQVUPFYN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/23', 'v2.55PB526MDHKSKJ5KJP5PHEEXGI/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/24', 'v2.RLF4EE5YWAZZJGVVKJJJAA4YDR/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/25', 'v2.D6L6YWV3GFYYA2Y4E3EVVGJDWQ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/26', 'v2.DE5KVFP4XILWQJT62YTOWMGEE3/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/27', 'v2.ZX7WPCYYM4DOUWUHIEQFAHVEGG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/28', 'v2.TZKTXUSQWGLYQPN2MU54RX6PRK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/29', 'v2.R5BQBHN5JT33HKCPMWTQ5WVUAO/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/3', 'v2.SHDFEHZEDXNP7LNYSGEPI3IFNS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/30', 'v2.G4JE46H3HVUVBV7QBDOJX7D2YN/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/31', 'v2.JUZHNXETK4RKNCY4WI4PN5Q2WK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO fixture_schema.quorate_locks VALUES
	('~fleet/letter/32', 'v2.LWNZYOHLR43GXDJO7WD2TCPUST/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/33', 'v2.YKOQOIPSOLAAVC6COM726N4STC/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/34', 'v2.JK2IVMZDGYFUDVU44BSEPH3OFK/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/35', 'v2.YZHJGOCYQZTRSV7GU2TH4FSED5/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/36', 'v2.N4RXZEGVRRJUBZ5CDVOFP5STNZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/37', 'v2.2EK24TZU7UI36TKJAYMKB6USYP/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/38', 'v2.F4PYED443DEIG52DDGXR7N2PYY/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/39', 'v2.ZY55YLBU4QZ3Y3SEAWVJPQPIEW/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/4', 'v2.WPHI6CTB5ZP6RLMFSDF4YROWPB/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/40', 'v2.YS6FQVDQV4K3PLDSUSWK2TFZ2Y/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/41', 'v2.V2BJ6ZTMMEHCNTQLMNIVIFLNHG/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/42', 'v2.F7FBUVP2F3MBDCA33SZM6FZWVL/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/43', 'v2.JL7JA35KKMRD5AZGK3RWNAC7B6/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/44', 'v2.HC6TMKB2KGE3OPHQYAKTKICCGZ/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/45', 'v2.AKS6EGROYE6ANHLUQLX3D52KK2/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/46', 'v2.3PP7AZUCBY7J3NNWTZ5KDBGJR7/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/47', 'v2.66QDAR2MMO44FEEWWYO7J7OHYS/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/48', 'v2.JNZYAFF4LDG2DBK2YPTAUT4F7X/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/7', 'v2.6SIKXL7UWGCYWVXYSVS7AWRGUA/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/8', 'v2.QCLF5I7OX6A7LVBEQ7MICH6V7W/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/9', 'v2.QQPN4N2PKM3NLVFQLFGZ6EUBXL/v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO fixture_schema.quorate_migrations VALUES
	('coordination', 3),
	('store 0e7d9402eb891d1c616b51a8601793b4', 0);


INSERT INTO fixture_schema.quorate_permits VALUES
	('quorate/limit-settings', 'partner running', '', '', '{"running":2}', 9223372036854775807),
	('quorate/limit-uses', 'partner', 'fetch', '', '{"running":1,"grouped":true}', 1799218965016344),
	('quorate/limit-settings', 'partner running', 'acme', '', '{"running":3}', 9223372036854775807);


INSERT INTO fixture_schema.quorate_rwlock_holders VALUES
	('~', 'r', 'v2.7EPVFDX33ZIHAB2MOB2ECSY3JR+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 4, 15000000, 1798614195013407, 0),
	('~fleet/draft', 'r', 'v2.4RS3FJPGSPHKG3LWF6SZQG6CCM+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 4, 15000000, 1798614195013407, 0),
	('~fleet/fetch', 'r', 'v2.7ZDUNY6WUCP676XNNCEBVZ5HWQ+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 4, 15000000, 1798614195013407, 0),
	('~fleet/import', 'r', 'v2.A7N7H7DUHOU6EGGIKX424TB22M+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 4, 15000000, 1798614195013407, 0),
	('~fleet/invoice', 'r', 'v2.TOJEDKOR5ZVIA3HSQ7KBHWTHVZ+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 4, 15000000, 1798614195013407, 0),
	('~fleet/letter', 'r', 'v2.NVRGC2TD7ATV352VZRB7FAZ6SB+a-7-8-2a8udeua52pxq~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401', 4, 15000000, 1798614195013407, 0);


INSERT INTO fixture_schema.quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/fetch', '', '', 1, 0, 0, 0, 0),
	('~fleet/draft', '', '', 1, 0, 0, 0, 0),
	('~fleet/letter', '', '', 1, 0, 0, 0, 0),
	('~fleet/import', '', '', 1, 0, 0, 0, 0),
	('~fleet/invoice', '', '', 1, 0, 0, 0, 0);


INSERT INTO fixture_schema.quorate_schema VALUES
	(1, 8);


INSERT INTO fixture_schema.quorate_sent VALUES
	('01a2c5c225adcfe4bb599e0cf3f77c732ff7', '832'),
	('01a2c5c225adcfe4bb595f097dec32dfab3c', '833'),
	('01a2c5c225adcfe4bb59b2c606dca56bc03c', '834'),
	('01a2c5c225adcfe4bb592fe67633a4e393db', '835'),
	('01a2c5c225adcfe4bb599844f9985ea67f9c', '836'),
	('01a2c5c225adcfe4bb59b46b5c86c8fa3427', '837'),
	('01a2c5c225adcfe4bb59d4beb8cd918585de', '838'),
	('01a2c5c225adcfe4bb5975b9c653a5607348', '839'),
	('01a2c5c225adcfe4bb5909496d78d3a1bef1', '840'),
	('01a2c5c225adcfe4bb5960bca58fa016a45c', '841'),
	('~00016653/c019856ecff55932428dcdaee4026118', '957'),
	('~00016654/c019856ecff55932428dcdaee4026118', '957'),
	('~00016654/@5c4720af930ce6dc2edd6f0e/c019856ecff55932428dcdaee4026118', '957');


INSERT INTO fixture_schema.quorate_streams VALUES
	('draft/1', 0, 1, 10, '454ba94c2c9ecde6', NULL, '{"key":"f2efbf940ded6be51e1a6ef60a7b1641/first","attempt":"bb9c2f0acaec262f","at":"2026-12-30T07:02:45.255416352Z","data":1}'),
	('draft/1', 1, 2, 10, '25fc4d19cd5e7daf', NULL, '{"key":"f2efbf940ded6be51e1a6ef60a7b1641/first","attempt":"f5d44e6e5e266193","at":"2026-12-30T07:02:45.275718634Z","data":null,"void":true}'),
	('draft/1', 2, 3, 10, '6b83f4b20cfa5227', NULL, '{"key":"f2efbf940ded6be51e1a6ef60a7b1641/fallback","attempt":"3491b34abb0f69fc","at":"2026-12-30T07:02:45.32846922Z","data":2}');


INSERT INTO fixture_schema.trace VALUES
	('quorate/fleet', 0, '{"at":"2026-12-30T07:02:44.994534426Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, running=2","changed":1}', 'abbef8cf718ba032d25908ee28d02e07'),
	('quorate/fleet', 1, '{"at":"2026-12-30T07:02:45.056541549Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, group \"acme\", running=3","changed":1}', '101e3f1fa0835d079aad8c13133ccc5d');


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
