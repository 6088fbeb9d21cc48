-- Written at 2026-12-29T12:14:30Z
CREATE FUNCTION quorate_deleted() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET enable_seqscan TO 'off'
    SET search_path TO 'fixture_schema', 'pg_temp'
    AS $$BEGIN
	DELETE FROM quorate_journal WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	RETURN NULL;
END$$;


CREATE FUNCTION quorate_drop_stream() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET enable_seqscan TO 'off'
    SET search_path TO 'fixture_schema', 'fixture_schema', 'fixture_schema', 'pg_temp'
    AS $$BEGIN
	IF TG_LEVEL='ROW' THEN
		DELETE FROM quorate_streams WHERE execution_id=(SELECT old.execution_id WHERE (SELECT scope FROM quorate_streams WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints AND NOT EXISTS(SELECT 1 FROM executions WHERE id=old.execution_id) AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints)));
	ELSE
		DELETE FROM quorate_streams WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	END IF;
	RETURN NULL;
END$$;


CREATE FUNCTION quorate_json(data text, field text) RETURNS text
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


CREATE FUNCTION quorate_json_type(data text, field text) RETURNS text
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


CREATE FUNCTION quorate_micros(data text, field text) RETURNS bigint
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


CREATE FUNCTION quorate_others() RETURNS trigger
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


CREATE FUNCTION quorate_receive() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'fixture_schema', 'fixture_schema', 'pg_temp'
    AS $$DECLARE problem text; id text; k text; latest bigint;
BEGIN
	NEW.arrived:=floor(extract(epoch FROM clock_timestamp())*1000);
	SELECT CASE WHEN definition_id='' THEN 'definition_id is empty' WHEN execution_id='' THEN 'execution_id is empty' WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due END INTO problem FROM (SELECT NEW.definition_id,NEW.execution_id,NEW.due) e;
	IF problem IS NOT NULL THEN
		NEW.parked:=1; NEW.due:=0; NEW.error:=problem;
	END IF;
	id:=quorate_json(NEW.event,'id');
	IF id<>'' AND quorate_json_type(NEW.event,'id')='string' AND octet_length(NEW.execution_id)<=2600 THEN
		k:=format('%s|%s|%s|%s|%s',NEW.definition_id,quorate_json(NEW.event,'kind'),(quorate_json_type(NEW.event,'data')='object')::int,NEW.parked,id);
		IF octet_length(NEW.execution_id||k)>2600 THEN
			k:=encode(sha256(convert_to(k,'UTF8')),'base64');
		END IF;
		INSERT INTO quorate_received(execution_id,event_key) VALUES(NEW.execution_id,k)
			ON CONFLICT(execution_id,event_key) DO NOTHING RETURNING n INTO latest;
		IF NOT FOUND THEN
			RETURN NULL;
		END IF;
		IF latest>1000000 AND latest%100=0 THEN
			BEGIN
				DELETE FROM quorate_received WHERE n=ANY(ARRAY(SELECT r.n FROM quorate_received r WHERE r.n<=latest-1000000 ORDER BY r.n LIMIT 1000 FOR UPDATE SKIP LOCKED));
			EXCEPTION WHEN serialization_failure THEN
				NULL;
			END;
		END IF;
	END IF;
	RETURN NEW;
END$$;


CREATE FUNCTION quorate_relabel() RETURNS trigger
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


CREATE FUNCTION quorate_removed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'fixture_schema', 'fixture_schema', 'pg_temp'
    AS $$BEGIN
	DELETE FROM quorate_checkpoints WHERE execution_id=old.execution_id AND scope=old.checkpoints AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints));
	RETURN NULL;
END$$;


CREATE FUNCTION quorate_send(definition text, id text, data jsonb, kind text DEFAULT 'start'::text, at timestamp with time zone DEFAULT NULL::timestamp with time zone, once text DEFAULT NULL::text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'fixture_schema', 'fixture_schema', 'pg_temp'
    AS $_$DECLARE
	sent timestamptz:=clock_timestamp();
	payload text:=data::text;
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
		WITH t AS (INSERT INTO quorate_sent(token) VALUES(tokens[1]),(tokens[2]),(tokens[3]) ON CONFLICT(token) DO NOTHING RETURNING token)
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
		',"meta":{"quorate_transaction":"'||extract(epoch FROM pg_postmaster_start_time())::bigint::text||'/'||pg_current_xact_id()::text||'"}}';
	INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) VALUES(definition,id,slot_number,due_millis,envelope);
	calls:=nextval('quorate_send_calls');
	RETURN true;
END$_$;


CREATE FUNCTION quorate_value(data text, field text) RETURNS jsonb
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


CREATE TABLE executions (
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


CREATE TABLE outbox (
    seq bigint NOT NULL,
    target_id text COLLATE pg_catalog."C",
    event text NOT NULL COLLATE pg_catalog."C"
);


ALTER TABLE outbox ALTER COLUMN seq ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME outbox_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


CREATE TABLE processed_events (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    event_id text NOT NULL COLLATE pg_catalog."C",
    quorate_at bigint DEFAULT 0 NOT NULL
);


CREATE TABLE quorate_cache (
    space text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL COLLATE pg_catalog."C",
    expires bigint NOT NULL,
    until bigint NOT NULL,
    took bigint NOT NULL,
    version bigint NOT NULL,
    written bigint NOT NULL
);


CREATE TABLE quorate_cache_tags (
    space text NOT NULL COLLATE pg_catalog."C",
    tag text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    mark bigint NOT NULL,
    until bigint NOT NULL
);


CREATE TABLE quorate_checkpoints (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    scope bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    stored_at bigint NOT NULL,
    bytes bigint NOT NULL,
    data text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE quorate_children (
    parent_id text NOT NULL COLLATE pg_catalog."C",
    place bigint NOT NULL,
    child_id text NOT NULL COLLATE pg_catalog."C",
    finished bigint NOT NULL,
    bytes bigint NOT NULL,
    data text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE quorate_inbox (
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
    earlier_errors text COLLATE pg_catalog."C"
);


CREATE VIEW quorate_demand AS
 WITH RECURSIVE overdue AS (
         SELECT quorate_inbox.definition_id,
            quorate_inbox.execution_id,
            quorate_inbox.due,
            quorate_inbox.retry_at
           FROM quorate_inbox
          WHERE ((quorate_inbox.due > 0) AND (quorate_inbox.parked = 0) AND (quorate_inbox.due <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)))
          ORDER BY quorate_inbox.due DESC, quorate_inbox.seq DESC
         LIMIT 50000
        ), with_plain(name) AS (
         SELECT min(quorate_inbox.definition_id) AS min
           FROM quorate_inbox
          WHERE ((quorate_inbox.due = 0) AND (quorate_inbox.parked = 0))
        UNION ALL
         SELECT ( SELECT min(quorate_inbox.definition_id) AS min
                   FROM quorate_inbox
                  WHERE ((quorate_inbox.due = 0) AND (quorate_inbox.parked = 0) AND (quorate_inbox.definition_id > p.name))) AS min
           FROM with_plain p
          WHERE (p.name IS NOT NULL)
        )
 SELECT d.name AS definition,
        CASE
            WHEN (EXISTS ( SELECT 1
               FROM executions s
              WHERE ((s.id = 'quorate/fleet'::text) AND ((quorate_json(quorate_json(s.data, 'context'::text), 'paused'::text))::jsonb @> to_jsonb(d.name))))) THEN (0)::bigint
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
                                       FROM quorate_inbox
                                      WHERE ((quorate_inbox.due = 0) AND (quorate_inbox.parked = 0) AND (ROW(quorate_inbox.definition_id, quorate_inbox.seq) > ROW(d.name, 0)) AND (quorate_inbox.definition_id <= d.name))
                                      ORDER BY quorate_inbox.definition_id DESC, quorate_inbox.seq DESC
                                     LIMIT 50000) l
                            UNION ALL
                             SELECT overdue.definition_id,
                                overdue.execution_id,
                                overdue.due,
                                overdue.retry_at
                               FROM overdue
                              WHERE (overdue.definition_id = d.name)) q
                      GROUP BY q.execution_id
                     HAVING ((min(
                            CASE
                                WHEN (q.due = 1) THEN q.retry_at
                                ELSE NULL::bigint
                            END) <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)) OR ((max(q.retry_at) <= ( SELECT ((EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))::bigint AS int8)) AND (NOT COALESCE(( SELECT (e.quorate_list = ANY (ARRAY['SUSPENDED'::text, 'SUSPENDED+'::text]))
                               FROM executions e
                              WHERE ((e.id COLLATE "C") = q.execution_id)), false))))) r)
        END AS executions
   FROM ( SELECT with_plain.name
           FROM with_plain
          WHERE (with_plain.name IS NOT NULL)
        UNION
         SELECT overdue.definition_id
           FROM overdue) d;


CREATE TABLE quorate_elections (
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


CREATE TABLE quorate_erasing (
    target text NOT NULL COLLATE pg_catalog."C",
    execution_id text NOT NULL COLLATE pg_catalog."C",
    chosen bigint DEFAULT 0 NOT NULL
);


ALTER TABLE quorate_inbox ALTER COLUMN seq ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME quorate_inbox_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


CREATE TABLE quorate_journal (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    place bigint NOT NULL,
    data text NOT NULL COLLATE pg_catalog."C"
);


CREATE VIEW quorate_jobs AS
 SELECT (q.execution_id COLLATE "C") AS id,
    (q.definition_id COLLATE "C") AS definition,
        CASE
            WHEN (q.parked = 1) THEN 'parked'::text
            WHEN ((
            CASE
                WHEN (q.error ~~ '%running since % in process % on %'::text) THEN strpos((chr(10) || q.error), (chr(10) || 'running since '::text))
                ELSE 0
            END > 0) AND (NOT ((substr(q.error, (length(q.error) - 26)) >= ',until='::text) AND (substr(q.error, (length(q.error) - 26)) < (',until='::text || to_char((statement_timestamp() AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'::text)))))) THEN 'running'::text
            WHEN (q.attempts > 0) THEN 'retrying'::text
            WHEN (((q.due)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric)) OR ((q.retry_at)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))) THEN 'scheduled'::text
            ELSE 'queued'::text
        END AS state,
    quorate_value(q.event, 'data'::text) AS input,
    NULL::jsonb AS result,
        CASE
            WHEN (q.exhausted_after > 0) THEN q.exhausted_by
            WHEN ((q.attempts + q.parked) > 0) THEN NULLIF(
            CASE
                WHEN (
                CASE
                    WHEN (q.error ~~ '%running since % in process % on %'::text) THEN strpos((chr(10) || q.error), (chr(10) || 'running since '::text))
                    ELSE 0
                END = 0) THEN q.error
                WHEN (
                CASE
                    WHEN (q.error ~~ '%running since % in process % on %'::text) THEN strpos((chr(10) || q.error), (chr(10) || 'running since '::text))
                    ELSE 0
                END > 1) THEN substr(q.error, 1, (
                CASE
                    WHEN (q.error ~~ '%running since % in process % on %'::text) THEN strpos((chr(10) || q.error), (chr(10) || 'running since '::text))
                    ELSE 0
                END - 2))
                ELSE NULL::text
            END, ''::text)
            ELSE NULL::text
        END AS error,
        CASE
            WHEN (q.exhausted_after > 0) THEN q.exhausted_after
            ELSE q.attempts
        END AS attempts,
        CASE
            WHEN ((q.exhausted_after > 0) OR (q.parked = 1)) THEN (0)::bigint
            WHEN (q.max_attempts > q.attempts) THEN (q.max_attempts - q.attempts)
            ELSE NULL::bigint
        END AS attempts_left,
        CASE
            WHEN ((q.slot < 0) AND (q.arrived > 0)) THEN to_timestamp((((q.arrived)::numeric / '1000'::numeric))::double precision)
            ELSE ("substring"(quorate_json(q.event, 'created_time'::text), '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$'::text))::timestamp with time zone
        END AS sent_at,
        CASE
            WHEN (
            CASE
                WHEN (q.parked = 1) THEN 'parked'::text
                WHEN ((
                CASE
                    WHEN (q.error ~~ '%running since % in process % on %'::text) THEN strpos((chr(10) || q.error), (chr(10) || 'running since '::text))
                    ELSE 0
                END > 0) AND (NOT ((substr(q.error, (length(q.error) - 26)) >= ',until='::text) AND (substr(q.error, (length(q.error) - 26)) < (',until='::text || to_char((statement_timestamp() AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'::text)))))) THEN 'running'::text
                WHEN (q.attempts > 0) THEN 'retrying'::text
                WHEN (((q.due)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric)) OR ((q.retry_at)::numeric > (EXTRACT(epoch FROM statement_timestamp()) * (1000)::numeric))) THEN 'scheduled'::text
                ELSE 'queued'::text
            END = ANY (ARRAY['scheduled'::text, 'retrying'::text])) THEN to_timestamp((((
            CASE
                WHEN (q.retry_at > 0) THEN q.retry_at
                WHEN (q.due > 2) THEN q.due
                ELSE NULL::bigint
            END)::numeric / '1000'::numeric))::double precision)
            ELSE NULL::timestamp with time zone
        END AS next_attempt_at,
    NULL::timestamp with time zone AS finished_at
   FROM quorate_inbox q
  WHERE ((q.name IS NULL) AND (strpos(q.event, '"start"'::text) > 0) AND
        CASE
            WHEN ((q.slot >= 0) AND (strpos(q.event, '"kind":'::text) > 0) AND (strpos(q.event, '"kind":'::text) = strpos(q.event, '"kind":"start",'::text))) THEN true
            WHEN (strpos(q.event, '"start"'::text) = 0) THEN false
            ELSE COALESCE((quorate_json(q.event, 'kind'::text) = 'start'::text), false)
        END AND (NOT COALESCE(( SELECT
                CASE
                    WHEN (strpos(w.data, '"withdrawn_up_to":'::text) > 0) THEN (q.seq <= ("substring"(quorate_json(quorate_json(w.data, 'history'::text), 'withdrawn_up_to'::text), '^[0-9]{1,18}'::text))::bigint)
                    ELSE NULL::boolean
                END AS "case"
           FROM executions w
          WHERE (w.id = q.execution_id)), false)) AND (NOT COALESCE(( SELECT
                CASE
                    WHEN (rtrim(x.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text])) THEN (NOT ((strpos(x.data, '"quorate_reusable":'::text) > 0) OR (strpos(x.data, '"withdrawn_up_to":'::text) > 0)))
                    ELSE (strpos(x.data, '"quorate_workflow":'::text) > 0)
                END AS "case"
           FROM executions x
          WHERE (x.id = q.execution_id)), false)))
UNION ALL
 SELECT e.id,
    e.definition_id AS definition,
        CASE
            WHEN (rtrim(e.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text])) THEN lower(rtrim(e.quorate_list, '+'::text))
            WHEN ((rtrim(e.quorate_list, '+'::text) = 'SUSPENDED'::text) AND (strpos(e.data, '"halted_by":'::text) > 0)) THEN 'parked'::text
            WHEN (rtrim(e.quorate_list, '+'::text) = 'SUSPENDED'::text) THEN 'suspended'::text
            WHEN (e.quorate_summary ~~ (('%;is=retrying;%;v='::text || e.version) || '"%'::text)) THEN 'retrying'::text
            ELSE 'running'::text
        END AS state,
        CASE
            WHEN (strpos(e.data, '"quorate_workflow":'::text) > 0) THEN COALESCE(quorate_value(quorate_json(quorate_json(quorate_json(e.data, 'history'::text), 'quorate_journal'::text), '0'::text), 'value'::text), ( SELECT quorate_value(j.data, 'value'::text) AS quorate_value
               FROM quorate_journal j
              WHERE ((j.execution_id = e.id) AND (j.place = 0))))
            ELSE quorate_value(quorate_json(quorate_json(e.data, 'history'::text), 'quorate_job'::text), 'input'::text)
        END AS input,
        CASE
            WHEN (rtrim(e.quorate_list, '+'::text) = 'DONE'::text) THEN quorate_value(e.data, 'context'::text)
            ELSE NULL::jsonb
        END AS result,
    COALESCE(NULLIF(quorate_json(e.data, 'error'::text), ''::text), (quorate_value(quorate_json(quorate_json(e.data, 'history'::text), 'quorate_job'::text), 'errors'::text) ->> '-1'::integer)) AS error,
    ("substring"(quorate_json(quorate_json(quorate_json(e.data, 'history'::text), 'quorate_job'::text), 'attempts'::text), '^[0-9]{1,18}'::text))::bigint AS attempts,
    NULL::bigint AS attempts_left,
    COALESCE(to_timestamp((((("substring"(quorate_json(quorate_json(quorate_json(e.data, 'history'::text), 'quorate_job'::text), 'sent'::text), '^[0-9]{1,18}'::text))::bigint)::numeric / '1000'::numeric))::double precision), to_timestamp(((((quorate_micros(e.data, 'created_at'::text) / 1000))::numeric / '1000'::numeric))::double precision)) AS sent_at,
    NULL::timestamp with time zone AS next_attempt_at,
        CASE
            WHEN (rtrim(e.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text])) THEN to_timestamp((((NULLIF(e.quorate_moved, 0))::numeric / '1000000'::numeric))::double precision)
            ELSE NULL::timestamp with time zone
        END AS finished_at
   FROM executions e
  WHERE
        CASE
            WHEN (rtrim(e.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text])) THEN (((strpos(e.data, '"quorate_workflow":'::text) > 0) OR (strpos(e.data, '"quorate_reusable":'::text) > 0) OR ((e.quorate_list = ANY (ARRAY['CANCELLED'::text, 'CANCELLED+'::text])) AND (e.data ~~ '%"context":{}%'::text))) AND (NOT (EXISTS ( SELECT 1
               FROM quorate_inbox q
              WHERE ((q.execution_id = e.id) AND ((q.definition_id || ''::text) = e.definition_id) AND (q.name IS NULL) AND (strpos(q.event, '"start"'::text) > 0) AND
                    CASE
                        WHEN ((q.slot >= 0) AND (strpos(q.event, '"kind":'::text) > 0) AND (strpos(q.event, '"kind":'::text) = strpos(q.event, '"kind":"start",'::text))) THEN true
                        WHEN (strpos(q.event, '"start"'::text) = 0) THEN false
                        ELSE COALESCE((quorate_json(q.event, 'kind'::text) = 'start'::text), false)
                    END AND (NOT COALESCE(( SELECT
                            CASE
                                WHEN (strpos(w.data, '"withdrawn_up_to":'::text) > 0) THEN (q.seq <= ("substring"(quorate_json(quorate_json(w.data, 'history'::text), 'withdrawn_up_to'::text), '^[0-9]{1,18}'::text))::bigint)
                                ELSE NULL::boolean
                            END AS "case"
                       FROM executions w
                      WHERE (w.id = q.execution_id)), false)) AND (NOT COALESCE(( SELECT
                            CASE
                                WHEN (rtrim(x.quorate_list, '+'::text) = ANY (ARRAY['DONE'::text, 'FAILED'::text, 'CANCELLED'::text])) THEN (NOT ((strpos(x.data, '"quorate_reusable":'::text) > 0) OR (strpos(x.data, '"withdrawn_up_to":'::text) > 0)))
                                ELSE (strpos(x.data, '"quorate_workflow":'::text) > 0)
                            END AS "case"
                       FROM executions x
                      WHERE (x.id = q.execution_id)), false)) AND
                    CASE
                        WHEN ((q.parked = 0) OR (q.seq >= ("substring"(quorate_json(quorate_json(e.data, 'history'::text), 'parked_from'::text), '^[0-9]{1,18}'::text))::bigint)) THEN true
                        ELSE (
                        CASE
                            WHEN ((q.slot < 0) AND (q.arrived > 0)) THEN to_timestamp((((q.arrived)::numeric / '1000'::numeric))::double precision)
                            ELSE ("substring"(quorate_json(q.event, 'created_time'::text), '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$'::text))::timestamp with time zone
                        END >= (to_timestamp((((quorate_micros(e.data, 'created_at'::text))::numeric / '1000000'::numeric))::double precision) + '00:00:00.000002'::interval))
                    END)
             OFFSET 0
             LIMIT 1))))
            ELSE (strpos(e.data, '"quorate_workflow":'::text) > 0)
        END;


CREATE TABLE quorate_labels (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE quorate_limits (
    name text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    tat bigint NOT NULL,
    stamp bigint NOT NULL,
    granted bigint NOT NULL
);


CREATE TABLE quorate_locks (
    name text NOT NULL COLLATE pg_catalog."C",
    token text NOT NULL COLLATE pg_catalog."C",
    released text NOT NULL COLLATE pg_catalog."C",
    fence bigint NOT NULL,
    version bigint NOT NULL,
    lease_us bigint NOT NULL,
    deadline_us bigint NOT NULL
);


CREATE TABLE quorate_migrations (
    component text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL
);


CREATE TABLE quorate_permits (
    definition_id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    group_id text NOT NULL COLLATE pg_catalog."C",
    version text NOT NULL COLLATE pg_catalog."C",
    ledger text NOT NULL COLLATE pg_catalog."C",
    until bigint NOT NULL
);


CREATE TABLE quorate_received (
    n bigint NOT NULL,
    execution_id text NOT NULL COLLATE pg_catalog."C",
    event_key text COLLATE pg_catalog."C"
);


ALTER TABLE quorate_received ALTER COLUMN n ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME quorate_received_n_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


CREATE TABLE quorate_replies (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    call_id text NOT NULL COLLATE pg_catalog."C",
    expires bigint NOT NULL,
    data text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE quorate_rwlock_holders (
    name text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    token text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    lease_us bigint NOT NULL,
    deadline_us bigint NOT NULL,
    generation bigint NOT NULL
);


CREATE TABLE quorate_rwlocks (
    name text NOT NULL COLLATE pg_catalog."C",
    writer text NOT NULL COLLATE pg_catalog."C",
    released text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    lease_us bigint NOT NULL,
    deadline_us bigint NOT NULL,
    generation bigint NOT NULL,
    poisoned bigint NOT NULL
);


CREATE TABLE quorate_schedules (
    name text NOT NULL COLLATE pg_catalog."C",
    fired bigint NOT NULL,
    claimed_by text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE quorate_schema (
    id bigint NOT NULL,
    version bigint NOT NULL,
    CONSTRAINT quorate_schema_id_check CHECK ((id = 1))
);


CREATE SEQUENCE quorate_send_calls
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


CREATE TABLE quorate_sent (
    token text NOT NULL COLLATE pg_catalog."C",
    tx xid8 DEFAULT pg_current_xact_id() NOT NULL
);


CREATE TABLE quorate_streams (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    place bigint NOT NULL,
    next_place bigint NOT NULL,
    scope bigint NOT NULL,
    token text NOT NULL COLLATE pg_catalog."C",
    parent text COLLATE pg_catalog."C",
    entry text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE spawns (
    seq bigint NOT NULL,
    parent_id text NOT NULL COLLATE pg_catalog."C",
    child_id text NOT NULL COLLATE pg_catalog."C",
    root_path text NOT NULL COLLATE pg_catalog."C",
    context text NOT NULL COLLATE pg_catalog."C"
);


ALTER TABLE spawns ALTER COLUMN seq ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME spawns_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


CREATE TABLE timers (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    path text NOT NULL COLLATE pg_catalog."C",
    fire_at double precision NOT NULL
);


CREATE TABLE trace (
    execution_id text NOT NULL COLLATE pg_catalog."C",
    idx bigint NOT NULL,
    entry text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C"
);


INSERT INTO executions VALUES
	('done', 'order', 2, '01a2c1b92ff9114a0dab37df52ba5a9b', '01a2c1b92ff1bcf5f81e54856e7b86a5', 1798546468849516, 1798546468857351, 'DONE', 2, '["closed","",""]', '3137', '{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.849424,"finished_at":1798546468.8573153}'),
	('failed', 'order', 2, '01a2c1b9302922d4b62d3d1336700696', '01a2c1b93013af738ccc8519d61f2574', 1798546468883144, 1798546468905773, 'FAILED', 2, '["failed","","","parcel lost"]', '3145', '{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.8830616,"finished_at":1798546468.9057305}'),
	('timer', 'order', 1, '01a2c1b9303c40337675b17a0a2b210b', '', 1798546468924657, 1798546468924657, 'RUNNING', 1, '', '3150', '{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.9245834}'),
	('far-timer', 'order', 1, '01a2c1b93059fac13da981ccbeb0b3c4', '', 1798546468953714, 1798546468953714, 'RUNNING', 1, '', '3155', '{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.9536047}'),
	('mail', 'order', 3, '01a2c1b9307b110a1ac3ab2574fd26a6', '01a2c1b9307570eca911b519c1673c99', 1798546468980074, 1798546468987609, 'DONE', 3, '["closed","",""]', '3166', '{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.9800062,"finished_at":1798546468.9875882}'),
	('parent', 'order', 2, '01a2c1b930b3acfdb6786cc4677acf02', '01a2c1b9309e356f5773947bf8e2cc57', 1798546469022285, 1798546469022285, 'RUNNING', 2, '', '3176', '{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"542ba536eb8706152ff29fde7c387f29":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"5d2060f0ebd54cebcb1b5a483b968db6":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798546469.0221367}'),
	('cancelled', 'order', 1, '01a2c1b9316e5ef99851c48dce990472', '', 1798546469230643, 1798546469230643, 'RUNNING', 1, '', '3214', '{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546469.23057}'),
	('suspended', 'order', 2, '01a2c1b9318c8ad3700e194a8c56cfd9', '01a2c1b9314164fa7b9f9d6ac887aa74', 1798546469185757, 1798546469260178, 'SUSPENDED', 2, '', '3217', '{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546469.185686}'),
	('quorate/fleet', 'quorate/fleet', 2, '01a2c1b935cc46fc73693a6d2b0c8df0', '01a2c1b935c1e34e31cf5a8b07591ed8', 1798546470337614, 1798546470337614, 'PENDING', 2, '', '3310', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('542ba536eb8706152ff29fde7c387f29', 'parcel', 1, '01a2c1b930a91415e2fb981e1425b868', '', 1798546469033798, 1798546469033798, 'DONE+', 1, '["shipped","","parent"]', '3174', '{"id":"542ba536eb8706152ff29fde7c387f29","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"542ba536eb8706152ff29fde7c387f29","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546469.0337038,"finished_at":1798546469.033763}'),
	('retry', 'order', 1, '01a2c1b930d623898108c07a8a8cca40', '', 1798546469078161, 1798546469078161, 'RUNNING', 1, '', '3182', '{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546469.0780978}'),
	('parked', 'order', 1, '01a2c1b930e5442761e892c2ca96cda0', '', 1798546469093657, 1798546469093657, 'RUNNING', 1, '', '3188', '{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546469.0936108}'),
	('halted', 'ledger', 2, '01a2c1b93120018f035a83f7cebb15e8', '01a2c1b9310620041167664cb5fac613', 1798546469126153, 1798546469152572, 'SUSPENDED', 2, '["","","","an event was parked: books differ"]', '3203', '{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2c1b930fdb7457875827345391f23"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546469.1258867}');


INSERT INTO quorate_inbox VALUES
	(6, 'order', 'timer', 494660523810, 1798546528925, 'expire', '{"id":"f15548a45814af31910d9975eb504344","kind":"timer:expire","created_time":"2026-12-29T12:14:28.924616254Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(8, 'order', 'far-timer', 494660523814, 4952146468954, 'expire', '{"id":"16046e8fc5ed622131f9e59e58998c9f","kind":"timer:expire","created_time":"2026-12-29T12:14:28.953668571Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(11, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"5424bf141ba93453507523dd719b95a1","kind":"mail","created_time":"2026-12-29T12:14:28.980039169Z","received_time":null,"data":{"Log":["mail"]}}', 1, 1798546478026, 0, 'mail server down', 0, 0, 0, 0, 0, '', 300, ''),
	(13, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"a60c3453d0d45f29815d10e4b98390f5","kind":"mail","created_time":"2026-12-29T12:14:28.981628159Z","received_time":null,"data":{"Log":["mail","mail"]}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(20, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2c1b930d7cbdd7d54aea85e15a508","kind":"close","created_time":"2026-12-29T12:14:29.079502586Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(19, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2c1b930d60cc94fc210f0f642b715","kind":"charge","created_time":"2026-12-29T12:14:29.078358951Z","received_time":null,"data":{}}', 1, 1798546475372, 0, 'bank busy', 0, 0, 0, 0, 0, '', 25, ''),
	(25, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2c1b93105276dd6a1714ef0373b1a","kind":"close","created_time":"2026-12-29T12:14:29.125743404Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(22, 'order', 'parked', 494660523792, 0, NULL, '{"id":"01a2c1b930e5d3a15035fd84596be128","kind":"refund","created_time":"2026-12-29T12:14:29.093758979Z","received_time":null,"data":{}}', 1, 0, 1, 'bank refuses', 0, 0, 0, 0, 0, '', 25, ''),
	(24, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2c1b930fdb7457875827345391f23","kind":"audit","created_time":"2026-12-29T12:14:29.117717494Z","received_time":null,"data":{}}', 1, 0, 1, 'books differ', 0, 0, 0, 0, 0, '', 25, ''),
	(29, 'order', 'suspended', 494660523810, 0, NULL, '{"id":"01a2c1b931969a10d1747df782cec54b","kind":"close","created_time":"2026-12-29T12:14:29.270716538Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(31, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2c1b931a15222d63d4f08b5237b64","kind":"close","created_time":"2026-12-29T12:14:29.281429205Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(32, 'order', 'delayed', 494660523801, 1798546529283, NULL, '{"id":"01a2c1b931a24d1f542a73bb2800bc0a","kind":"close","created_time":"2026-12-29T12:14:29.28215731Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(16, 'pallet', '5d2060f0ebd54cebcb1b5a483b968db6', 514012027670, 0, NULL, '{"id":"5d2060f0ebd54cebcb1b5a483b968db6","kind":"start","created_time":"2026-12-29T12:14:29.022231926Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}', 0, 0, 0, 'running since 2026-12-29T12:14:29Z in process 16867 on vm,until=2026-12-29T12:16:30Z', 0, 0, 0, 0, 0, '', 0, ''),
	(30, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2c1b9319d01d38e2499bdb890eb47","kind":"work","created_time":"2026-12-29T12:14:29.277941134Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-29T12:14:29Z in process 16867 on vm,until=2026-12-29T12:16:30Z', 0, 0, 0, 0, 0, '', 0, ''),
	(33, 'order', 'cancelled', 494660523804, 0, NULL, '{"id":"01a2c1b931b3e1633c049102ce0a1d97","kind":"work","created_time":"2026-12-29T12:14:29.299795264Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-29T12:14:29Z in process 16867 on vm,until=2026-12-29T12:16:30Z', 0, 0, 0, 0, 0, '', 0, ''),
	(34, 'order', 'cancelled', 494660523804, 1, NULL, '{"id":"01a2c1b935b51ef2e69c52f36dc7dc02","kind":"fleet:cancel","created_time":"2026-12-29T12:14:30.325985115Z","received_time":null,"data":{},"meta":{"quorate_snapshot":"1798546047/3306:3306:"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL);


INSERT INTO quorate_labels VALUES
	('done', 'customer', 'ann'),
	('failed', 'customer', 'ann'),
	('failed', '.error', 'parcel lost'),
	('542ba536eb8706152ff29fde7c387f29', '.parent', 'parent'),
	('retry', 'customer', 'ann'),
	('parked', 'customer', 'ann'),
	('halted', 'customer', 'ann'),
	('halted', '.error', 'an event was parked: books differ'),
	('suspended', 'customer', 'ann'),
	('cancelled', 'customer', 'ann');


INSERT INTO quorate_locks VALUES
	('~fleet/ledger/38', 'v2.WSBPKPLT76EYXANRZPRTK6MXSN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483696794),
	('~fleet/ledger/0', 'v2.45SUKBLOM5DXTNNOKE3VB3AWJK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/1', 'v2.YZHT6YPFAGBBBPVPRMUAVKWCT4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/10', 'v2.GNSPBYKU2ZLTYQCQCPGYOUMPDJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/11', 'v2.FWQ2EHWOR3HAZ2RBOS3CXCJZNZ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/12', 'v2.L7SAR7IMXRHDBZTATWO7GYZKZP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/13', 'v2.MOPGKZ4LGOWBZJW5LNO6C25UZI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/14', 'v2.JBP6YZEWVH7MYJ3Q4FNIXEBEEO/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/15', 'v2.PI7DTSGUVUYGINGPJLZYXVMNJX/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/16', 'v2.3ZPIQJS7YWRYHGNMCC2L2HWLEE/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/17', 'v2.6AUT5XT3V37GXW74PXHCDMCPD7/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/18', 'v2.ASD6L6BCRJUZLD2LVWD5ZXXNY3/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/19', 'v2.T4GSNPDZH3EBU75KHNGZZ7T3QM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/2', 'v2.WFZEZEH7ZSEZFBQU25BPOOVZRF/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/20', 'v2.36IH4GLNX7RHU4XAHHCPO4V534/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/21', 'v2.LAOCGN3CSG6MA4EKSOGODOWYPC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/22', 'v2.RAEVIKNELQQITIGBDAFQIGROMC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/23', 'v2.DDCZIXHMEYJ3SVZJZ3UQK6T6DM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/24', 'v2.4SY3XWM7HFDAJYTK6REDLMAN3F/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/25', 'v2.E2XW3SHW66VPWGZVDH2Z36AR7B/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/26', 'v2.QZKZHKHRHRBI6MDUJMSI72XDJU/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/27', 'v2.UKTDMG6MZ56PWHEZHFOIZOAGWP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/28', 'v2.QOMGTNK2XMFKDM4UAOB6ACTREJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/29', 'v2.DTHOLENO5JXUMACIVMHZKG6NMQ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/3', 'v2.TKWD52G2GBHM6CXKOPPNPJPQ3V/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/30', 'v2.ZCW63BZEZK7Y2TGD346AE2KDJN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/31', 'v2.35KX3CEKBCR3OJZIGI4DIKPEWH/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/32', 'v2.DJXTSUF7YOHFD2H5QTFWDIC7HB/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/33', 'v2.S7C42JXICKYTSUPNVOIAI73TRI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/34', 'v2.NSVCAUR45HDSSQCXVCTKRWNZUZ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/35', 'v2.IWAQFDQSYMJNNHPRX3CYG6G4UV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/36', 'v2.G6AC3CBZ3VAIQKL5TWBB4WWGSL/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/37', 'v2.V7OZ5NDGIQZUE6XHNZE5LDZTBL/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/39', 'v2.M4ZM2KIZ54KGIHMN3GDA5ZXETK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/4', 'v2.23DAT2SB2D432TIS4UZ2LBLXYU/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/40', 'v2.VXDUK22PTVJGAN7FNO3LKGLYO4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/41', 'v2.OLEWJ66OAVN6AU74QB6AZ7ILHT/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/42', 'v2.WROROWTRJP6BSZFOOEYCGTIP43/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/43', 'v2.L2KSU23X7NKD6P2IAJLWB7MRDP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/44', 'v2.7NXJQCWVQKIQN3LMBNG7YNQAJD/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/45', 'v2.RJKJ57J45W5MDYQUYZ62D2AZGH/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/46', 'v2.3A263O6R2BUMYIEPIG7IFI3JPZ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/47', 'v2.CESBYSYRXJJZNIPF4GAKZWZDMC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/48', 'v2.3DADZPYGJWQZMOBJZTJJPYZFN6/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/49', 'v2.7SVRZ5D252RIJIHZWEYPUKID2S/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/5', 'v2.VJRAXSEU4AWGWYJSHH3ORVUXYU/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/50', 'v2.YOV6NJHA7OVIS4XNQR4UMOTNJ4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/51', 'v2.6TXFJV5O7IFPFDET3WQOJ7ID4U/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/52', 'v2.CV4ZQFKKEALV36X5T44URFPNCI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/53', 'v2.7XI3BZB34RJDNCWRPDB5EAKO3K/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/54', 'v2.ETW5HXIYXJ5AVRQMLVKYMXFNJI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/55', 'v2.DMQDSL2IE4GT4E4ORES65D2OUG/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/56', 'v2.HI62U5QCTHPLXSZ7AQ7PGQX4GR/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/57', 'v2.BIEGBYKIIHMZBWHGTV2KBC2V5E/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/58', 'v2.WBCYWGF44HITRCXHD2WJJD2RBM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/59', 'v2.HN352Q5AMYP3DB5LK76IGVFU7C/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/6', 'v2.2EOYKSE3PQOAIYS32DIUWD3HKY/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/60', 'v2.KA2MJZJPLUIBAVZL2LZXXUSUEB/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/61', 'v2.LGZBIHVN5OPUFAKA2NHY7MZ5SF/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/62', 'v2.GOTOP4CXN5KWCJMIB4GR42HGTG/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/63', 'v2.NMISWSIP3GV2WYGIVNOSOJDDP2/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/7', 'v2.ZKWFNWUQB3HMMDOTNOR6ILTSYN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/8', 'v2.B4GDEBHJWMBMBLWFXYZ4UAXGGJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/ledger/9', 'v2.OYYLTJUSRUKCXOTDVTFKIQIHNQ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/0', 'v2.Z5IAZZF7NI5O7YKSELVJ3F65NS/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/1', 'v2.KUWJ44LPSVGCHMCNTAPUPQM4LW/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/10', 'v2.IOFDSVZRJ6RJUHVWPR5RK7YRB5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/11', 'v2.MLR7QCETAQ7EBHQXTJ3IFOXOI5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/12', 'v2.577UMG5374OWSPV74H3R5FXOEG/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/13', 'v2.JTHY6YIVYAWO5G7AKFFGJQHBGV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/14', 'v2.KCS47JGFSCAVMUMU7JFZH2SG44/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/15', 'v2.LDBPUGXVBFGJ4R55YF7VBESM7P/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/16', 'v2.K5UNNJ7FXYVHDY74HTCOT3KSEM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/17', 'v2.UK5QQAYMJPJWQO5TGX6ZP3TNG5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/18', 'v2.52UWQ5LGFXC442Q4AKDUZELLUU/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/19', 'v2.NW7PQ55DH6LL34JNCTLRGHZ2S3/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/2', 'v2.W7FM7NYVVA7UIM75PUA6SKB5MW/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/20', 'v2.PMY2NOQCVWJTD2OAOYGKBATSZJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/21', 'v2.UEK4TOMOHE5PMAHVZ4L6KUM4UG/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/22', 'v2.7MVCOQMBPVO7VJB3QDFL4JPW7P/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/23', 'v2.D5DTLHOL6IHGRXLOP6I3SODXHM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/24', 'v2.CMAZSZUOMF62IHKCE2XCQBITKH/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/25', 'v2.QIGEIQEKNMJ3IQTH52OHYDZ5QU/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/26', 'v2.N5B5A2HJNVK4VSILY7WBI4H345/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/27', 'v2.K37T67U67RDRXZ2QX3KHR7IEHJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/28', 'v2.YSPVMSN5HOX7C5TO4FH7XGZO3V/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/29', 'v2.PLPBIGSYEUOPWRKCFN6QHFLST5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/3', 'v2.XH2MIOJWJYCIYVUDLLPE5Q2P2C/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/30', 'v2.DFCMIFEJWOUZHSGI7UTIMT57KV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/31', 'v2.KP6G746Z5QDKVWAEJ5LYVPY4LS/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/32', 'v2.X6XIHGD6PGGXNQV7T4FKTZKTJF/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/33', 'v2.RTHN2ET3RSU7AKNOU3GLHMIBYC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/34', 'v2.T37IIBQU3TLLCMVQ2FB6VRTJCC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/35', 'v2.C3GM4MSZ3IZROLQFDL5GTWHU53/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/36', 'v2.AX3ZVDCHYV7RUGIDCQH64ZNGVE/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/37', 'v2.FEGG4EC6SB47LUR2AJ2SEXBOHI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/38', 'v2.WSD2X2YKMBQC4CLKUG7QS5M76M/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/39', 'v2.SRO263GQ4RMQMJ6IF2VSNKRMEQ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/4', 'v2.V72DXP632UPG2WOEICCIGNOP2O/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/40', 'v2.MVMNOU7RMV5SSUSSKYS6VNRTQI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189);
INSERT INTO quorate_locks VALUES
	('~fleet/pallet/41', 'v2.KNMQQXRS7OZKCH6LFG5AEPDXX6/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/42', 'v2.LUBRZK6ZB7D4VCYXWGCWTLOQSP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/43', 'v2.MR6APUQOOKH6I2Z6PBDVMPEFRI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/44', 'v2.D5RXKR7IFVKH3OUTRWSVA37UGY/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/45', 'v2.VTV4MOIM76NDRSY3BOVK6LRKCR/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/46', 'v2.BOLCBHZZA53YLX5MEUSFCV6HLN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/47', 'v2.S4SNN345PG6KPBVFKNJP5SMPG5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/48', 'v2.PD3M7X3ZCTL7XFNV7V5KJ5KT2T/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/49', 'v2.L37HNHO2B5QU7X5LCWGJ4P5MPT/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/5', 'v2.ER3BHNMBILQJFM7QQF4C67SWYK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/50', 'v2.4ESVH3P4PAW4SCLCO6BVC66SCJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/51', 'v2.QXAZBXM4WPNANEX75MTSBQKJZ4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/52', 'v2.XESR4I2ZWLF4M2G7ZCDQ2R6UKQ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/53', 'v2.KCE6BFI7RMR42H7CIZARZOAZZC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/54', 'v2.2PWJEYR5TBISFANUJ6JQZZWCHL/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/55', 'v2.XFZRRSLIA2IQO3U2JEB3P6AF3Z/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/56', 'v2.3HQHMAYHJRVPZ2Z5SOXQCOCMXM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/57', 'v2.BRYBWIKXN2YSWH52PDZYV47H7L/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/58', 'v2.B2EWCJBVNPCX3SHBCDZQU2J7MN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/59', 'v2.FF3K4KJHLCMDFJRK344LU4L6HB/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/6', 'v2.O33AEE4Y4TBC53K5IZV4YWOKVJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/60', 'v2.YQL43H5ZEI5N6CA4SNQ774B3C7/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/61', 'v2.CRK3H74JDJXEDT7SIZC43JKVCB/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/62', 'v2.63F7SZSHJOVQHJWVU5FB2HNT3H/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/63', 'v2.OPRCW7SOHGTWGNI63JAZV7DVCH/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/7', 'v2.SUQDF3EBK4OXOYJOKSFQNBH64O/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/8', 'v2.TFSZMCRON6NH2LMWCGCJPEZ4N4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/pallet/9', 'v2.JNRJZVARNUKKQRDDGPRVCHTZHX/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/0', 'v2.BB7Z34UTA7UDYK64CU4ISW66K5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/1', 'v2.F7POKY2JR3MJCUHGZDLBSJAY2V/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/10', 'v2.CIAV3Y7KU7PC5LFILT2URKEALZ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/11', 'v2.WM772XWMNKX4VJXMO6ZNPFA65V/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/12', 'v2.7UEKV63ZIGNFSCXTD4PFF6QFOK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/13', 'v2.KDSJKXCFE36MCXEENYNOVDXM2F/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/14', 'v2.7H2YZUCUB75EWAXFN4WJPF5KZC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/15', 'v2.JMKQLJLA6TRDDD4JFHGEQOVLZ7/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/16', 'v2.2LY5PWAKJJTMFMZTAHH2VCSTQ4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/17', 'v2.IS25PDSFAXUKBEMVOGVW56RZMH/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/18', 'v2.DD3SLACQAUMYOM523YLN7N3364/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/19', 'v2.RDJZIO2PHZ4ZWTKPGBCQ2XBEIN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/2', 'v2.6QA5YQGLCEFLUMHOHN3BEXNFPK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/20', 'v2.XUIM7PJACKVQ3RDXZZ66RLABSF/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/21', 'v2.FIS2DDPZOWOE6T447LUFSFRVP6/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/22', 'v2.52MORSL62HDTIB3BUYHPNUDRTQ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/23', 'v2.XBTEQGHE2BU7EZ7H4BXMLSURNY/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/24', 'v2.YSBCWO7SHUOTYO2E7O4TA6FQRS/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/25', 'v2.FZYAIOBNIIB4MVZ5INB7YGFD22/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/26', 'v2.SKU7HB3YLSC5IDOYU2DADQUNHK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/27', 'v2.IQAEL66MS6UQXF2L4XBAY6PM22/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/28', 'v2.S2NATNP72IVAGBW4IBZDI3G7DN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/29', 'v2.DE3XRQZ7CPQ2A7JPIF2I4RXD65/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/3', 'v2.5HUQTSQGKC6IWHGCM6NEUV4DQQ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/30', 'v2.6LFYOSWABZHE2EQKFKVHK5UZKU/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/31', 'v2.LAW6CPPHTGZZZ6SFKTIKHNCFYQ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/32', 'v2.7UHJFTWAVCA7GJE2WLPRKGM46A/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/33', 'v2.KFH3SUV2I5ZFZSZGAGZQEO4AQ7/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/34', 'v2.CO7TJUAILMZCEFM4BZDIGG5DLT/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/35', 'v2.LR6GA7AGK7HBY333QIL5ASNJZN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/36', 'v2.O5Q4MEKMD3VZHMFW7QWIT36MKP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/37', 'v2.ICJZZR3A75UODVYTMWIAN3QA7S/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/38', 'v2.3P3VTDZAFVIAUI345TDYLYP6ST/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/39', 'v2.TMQ2K53WBS3VNOSEQO2WRNXATV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/4', 'v2.7N2IRRXVV2VP25UAKGGDZRX6SH/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/40', 'v2.PCFZUEAUZ6VYDRLXNTPOEF5KOJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/41', 'v2.RYGKMOBAKI65E7OBTSCSOU5GGV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/42', 'v2.O5AF6HU2P7DZHJE6YVLRZHBCW4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/43', 'v2.LOYT7ZIH7CLKGEZT3HWHLTIYIP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/44', 'v2.UXAFYU74DON7QKA4RZB4UC6BAU/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/45', 'v2.JSOBCPTM6LT56NB7E6K6JRGADE/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/46', 'v2.4WHWXH6PKGO4EYN3GXXNCIKK5S/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/47', 'v2.FVUMURSMBVIXWJBAZ2K2ATZYU5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/48', 'v2.3ME2GCMTIWLKRQU7UCY3M3NUIX/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/49', 'v2.4STYOKHE3QE3UAJ255R2FF2MOO/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/5', 'v2.AXH3MC5TBYTNENA5QKBZCNDSOG/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/50', 'v2.HQHRBLUNA27GNCGJR4JUXMKIBC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/51', 'v2.EUVUOFY26VHIH5VZN54ANUSDFF/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/52', 'v2.B5HDAVEBS3TLG7R43R6LE3HDXG/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/53', 'v2.YL7CV2IJMIPKJMKUNG6ZSNC2WJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/54', 'v2.57UUE2PSIRZHRZJTJZ3U5EKU5L/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/55', 'v2.LGB2RZGPW7CZ27OSALLWPJTVBL/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/56', 'v2.ANQB74Z5ZS3M7GSTQF5GSUS22Q/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/57', 'v2.K3YDA576V4PLDZ33XXM7UDAROS/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/58', 'v2.K7VHPZPQ3BPSDIHUMU2T7RLS4Z/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/59', 'v2.4IDTGMY66I7TGIP3LTFCP6X5BQ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/6', 'v2.DSSJKPDZSIRRABAZ7FG6NEG4VJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/60', 'v2.JQOJXFXCXUVMBDSGEOJ4ZQQWGR/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/61', 'v2.YNGQ2NT5ADA6K5NWNRO7HT4G2A/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/62', 'v2.CWJDRYIOR3NAKR4RNIM2E64M47/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/63', 'v2.FWS7TJP5GUO7E3L4YTRD4SODRN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/7', 'v2.AFD3YMGGENPOH5GK7QWM3UC3I5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/8', 'v2.WETI4K6YYTT7PLLEQ7VFVOJK5E/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/parcel/9', 'v2.NEBSXOW4FQP7KALJF2RJXBT73V/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/0', 'v2.D5MJMBUWC6SWJMISE7KPVBKJPA/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/1', 'v2.J2GJ2Z6YI4A42EWL7VZ7WO5BKO/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/10', 'v2.PETAWJR372LROOVVZ5LAOZYBLM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/11', 'v2.2J2JDRSBWQVM4JC5AI5ZE4C6XM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/12', 'v2.B34RNU7H2HGLGF326HG3EU7QDA/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/13', 'v2.7QBQA6XHWJUDX752KKOMDUJJCP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/14', 'v2.JDIXQMRRTUX3SBB57UHVF27VLQ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/15', 'v2.H6ME7KULMCQQFEKMOU5MEKOL7N/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189);
INSERT INTO quorate_locks VALUES
	('~fleet/publisher:mail/16', 'v2.DC6PTZBNX3WJEKURKEPBBHJ3RX/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/17', 'v2.RGXRF2TGJLHCHH65V7SBOM5I3I/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/18', 'v2.6RZE4MQO4W42GVNC2YFYA5LGLE/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/19', 'v2.RN62NVFYVQAUHTBV7L4E2LHXX4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/2', 'v2.P5XH5C5WMBH7FZBWGH7HZD6EB6/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/20', 'v2.DPEHHZBIYRYH5IC6T3VNGGDVPB/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/21', 'v2.D2TIVL37TSM7I6DCBA6VGPVYZV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/22', 'v2.67Q2QO7DGKDUXFLAZQ45G2PL64/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/23', 'v2.3UFNF3E5JKGQJNRMFRAXTKMC25/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/24', 'v2.GPAT4RWT33VCGAKH2MNBBXIJ4F/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/25', 'v2.2FREOKW7DE5GO4X5XLHM4VHSV2/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/26', 'v2.WA5NN5EOPYBI57L7VM2EO3RXRC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/27', 'v2.RFTZW7RTP32WZCRJ5R3AHAWCP6/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/28', 'v2.X3H5RBLKYKD42XNXRIU4RW447M/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/29', 'v2.LYRGLQSVFO6SV44BM5HD5BU2N2/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/3', 'v2.TLQKVJCJ7VN3GJ7PITNGK5VD2V/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/30', 'v2.R7A2PW7ABWG6JD52BPSRKGMXME/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/31', 'v2.2NKAYUVQBYR3N74QQYBI474MAE/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/32', 'v2.VYMCKO2RSVDCJZYSD6LNCOQRCR/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/33', 'v2.QDRJJHALGES6X7I3ISBF3IY3OL/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/34', 'v2.N2XYB47VRVJQ24Q2ZDG23FXMYC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/35', 'v2.SEFTT7TVOIKDKG6IVMNV2IC2QY/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/36', 'v2.UO3T4YT7DOOWUOZGPP6NQ2FGH5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/37', 'v2.RTARQ2G35RYCGLJLRQQWXHB4X7/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/38', 'v2.PQWWJXDD3IUH4JUGUYM75ZBGLD/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/39', 'v2.H2QEVP3QRHNZQDYYWMKJ2MS2JA/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/4', 'v2.D6PQTHUO2S5537GR7Q7C5QVMDN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/40', 'v2.YE2IPIQAKOU65N4BZN3TVAA7A3/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/41', 'v2.43GVH6WMMRALLUN2JEBLNCVUEJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/42', 'v2.EHYHP5FA6SUFPHVWVLJ4RB7TVB/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/43', 'v2.PCUXRTBNLFPZL5FSHPLRCOZNOO/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/44', 'v2.XXU43HISFIAZODQMSRQATMSVE4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/45', 'v2.SRX43PBJZ2Q4PNLUAM2BPSXBAJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/46', 'v2.O6AYPFZYHVUX5W3RVOYJJS3B4I/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/47', 'v2.QUVS7DXBPROP6GXGXVBTYDVSWF/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/48', 'v2.L3Y2OA2HM5W62N6DDMG6IIVBWR/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/49', 'v2.HFKN6DSPTVWXWSZH6WWQMWPLSA/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/5', 'v2.EOQDWQFBJBSSHQ5WT7AO7KSVJB/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/50', 'v2.UJ2EU4ZLXQI4BTWVBBEEYB6D2I/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/51', 'v2.ODUU6X7QN53B6E2W5HSOVKB3RA/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/52', 'v2.XN5MTGJJCPFMA725RAZ5UH2D4Z/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/53', 'v2.A6VV5EURTPNROS35Y2E5VRZQPM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/54', 'v2.XHULHEZD2KUX3AACOGW74MOS7V/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/55', 'v2.ZQYDRWEFCEDHQGZAB5HGOVQVC6/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/56', 'v2.ICPSXNXBCYME4GNTEZ7LJ5YKNK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/57', 'v2.SKVSCRRKA5PIO576YTFEXSFP4H/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/58', 'v2.TYUO4XATQ4LUODXGYGSKLH53WV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/59', 'v2.U3LBXBNZXLG56XZ4T2X642QDBF/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/6', 'v2.A5BUKAGLHR4NY2CXK34SEGVDUH/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/60', 'v2.7N6IXXG6A6RDMPXBGQIEQXZKVY/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/61', 'v2.WC3FKPCZ53FVSZKGLU3V53CFWR/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/62', 'v2.6CEDE7KMASCBI3BB3NKNPZQGJ6/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/63', 'v2.Q2U5D66THFTJRGMLNMXMVO4GJI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/7', 'v2.7QF6V2CUMDSHKB2J3GHHAHJZHS/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/8', 'v2.PLGRFMKEWT5M2WTVSN3B2LNSSG/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~fleet/publisher:mail/9', 'v2.P2L2GDXLA4DFHDKRUFTYMHAMIM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483714189),
	('~', '', '', 0, 2, 0, 0),
	('~fleet/order/32', 'v2.ILFE2F2CEDT36LFGZAA26VWHCL/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483791305),
	('~fleet/order/0', 'v2.PROPWL4AAEKPYSJM5UYXLUJCQV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/1', 'v2.N3YVIDS7KOXBJO3ZS5XEILTLUI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/10', 'v2.SY4POJMX5MLC4YSWQY7QBVZED3/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/11', 'v2.X4IRHDJOKLSZZCRRUZYJGBXDUZ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/12', 'v2.SRT5KDQN5KQM5UBKI2E6N7V6YP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/13', 'v2.7L46NSLPQSOT2OGDUBO5DCYSAG/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/14', 'v2.JZWBIHXBMHHVY3MFA5HLK36XTK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/15', 'v2.P7NYPILMWIIYQQ3JUOIGFLHJ5Z/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/16', 'v2.AVHZGB53DVADRXNQAPGOEKZ6JH/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/17', 'v2.D42OFPE2TO4HD3ZJOVFJ3PNK6R/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/18', 'v2.GV74H422QZCEXD25GPFQBDO7JY/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/19', 'v2.BA5Y5R3DJI64ES5U4BNP7PYYOY/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/2', 'v2.XJQM2BZZD4ZC2N5STCAMMTFO3P/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/20', 'v2.M4ULHOQXXSITKBYYJYKOE767TD/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/21', 'v2.RAYMPGIMNZOWBGGYXGLX4NKGLV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/22', 'v2.NY44NHBBM73OLVMLFVBUIQ5VYG/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/23', 'v2.EQJZNPYEYUPQ2SNNWRLRAINJ4D/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/24', 'v2.TASKPP4LRX6OYEFPMMI34OIPLK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/25', 'v2.P3HUNK2YYPLPZCDFCLF5YE4CYS/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/26', 'v2.AVIJY3AJUEAOLTIK3SY7HCDFO4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/27', 'v2.PG3GYWOWVVDNTFJUE5HD5NBTSZ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/28', 'v2.FQ27SCR5GC4MQ45MUMXKHJYZN5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/29', 'v2.6YNLJWOR2HQRYKDRE2EZB3NEVS/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/3', 'v2.5AC6KVPD6YFZOOBF5APDTTUJJ5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/30', 'v2.FXXOAQQKDCHWV7C6UGDJLJTXTM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/31', 'v2.OOGX4RD75NJRVI2CCSL5JFQUBN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/33', 'v2.27ZYPYYVTFZAPXJZZG3AYMRVEB/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/34', 'v2.YJLRSE6IWBNVG42WSNQ6REFZYA/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/35', 'v2.B4CAXOOVO4Y2E3IKKZXCKI2LBY/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/36', 'v2.3EGQERPSH3ACDZSL5RCQJUVPGM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/37', 'v2.V3GYMDRL5ISFVLV4EFBRGI4X7Q/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/38', 'v2.LK5Z7ITS2ZCWZCB3W43PWONINM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/39', 'v2.VYXPHKUTMSLTLU5ML377DW4B3G/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/4', 'v2.LJVJNBVTDGIPFOUBAQ47QLXOWP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/40', 'v2.LV365O7VJIHK2O7NFMB777DAPW/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/41', 'v2.ZX7FXV4IYBYSQJPZY6LRBPMZY7/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/42', 'v2.HQQFPJCYTHU4GZVZD2JF3EAK5V/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/43', 'v2.MI256MKPSZMQKYUYO7AXX4XYT5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/44', 'v2.4WMY7YFCVFHL5PKDZCUQM4LJAB/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/45', 'v2.ASRWFIOIHC5RDGNNALXTX634OK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/46', 'v2.6FODA5ZV6MVZ4VJQNSK3UL52OC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/47', 'v2.W4INNMCQYTXLSTFSQZ7WCBJE5U/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205);
INSERT INTO quorate_locks VALUES
	('~fleet/order/48', 'v2.U6ITA4HCNAREVV3QGARJLJYAL5/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/49', 'v2.75KFNXVFXAKDQWSTOAGQTR3ZYR/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/5', 'v2.OORGMJMRZFERKXWTMJ7NXYVUOC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/50', 'v2.RIB42U67HLKRS3BIW4KOL2C2BA/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/51', 'v2.TD37J3YHCPWKGEUVOB7R66DNB4/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/52', 'v2.IUMBDAOFRCG3U3VLX42JA5UTSM/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/53', 'v2.ECGTBARNE7OXQWW44OLF5MESFP/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/54', 'v2.SD5BYTLHDNC726LLVJBHH4FRAN/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/55', 'v2.YU4BIE7LDRCXOFLFLJKJMPJGJK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/56', 'v2.C5GIW2THFPGGAU54CW5WNE3JYD/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/57', 'v2.OCE3X6TFIHDNUFQ7PHFFH6DDOK/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/58', 'v2.SAS5IGRSHVE4BEXFUIGJC557MH/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/59', 'v2.WM72UM2JS7SO6S6D3PPPHHRMRR/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/6', 'v2.V6O3RT2WKESYFWEWNWTJRROCFE/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/60', 'v2.K237F53QVR663RHYBZNTJ3I26W/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/61', 'v2.CSQFISWFFXXA5AWJZC7M4DWX4K/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/62', 'v2.E2BDV4Y6RB2ZLXKKZADCQBUTSI/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/63', 'v2.LTZ5FC3LMHLUCAT2LSKE2XRXFC/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/7', 'v2.URQTJQ5TCI525B6BEUYS5XDMJJ/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/8', 'v2.7TZDAA5ZFGQO75NFXOD3IJCLMV/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205),
	('~fleet/order/9', 'v2.VQP4HG3OFDD6QC6TQA6TNOM5L3/v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546483804205);


INSERT INTO quorate_migrations VALUES
	('coordination', 3);


INSERT INTO quorate_rwlock_holders VALUES
	('~', 'r', 'v2.3GRSIOFUNEASI5DUUSENJLCIPC+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546483624503, 0),
	('~fleet/order', 'r', 'v2.NA5UQ52OQNRP6676WZUUS7GDMW+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546483633776, 0),
	('~fleet/ledger', 'r', 'v2.FVP42R2PSBRHDFTBT6CE2XIMQL+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546483641251, 0),
	('~fleet/pallet', 'r', 'v2.3YICGX6VLL7JK3QBS2E3HSJ52D+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546483641251, 0),
	('~fleet/parcel', 'r', 'v2.2PF5W2A3K4VQUKH2W4QFFMYCCQ+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546483641251, 0),
	('~fleet/publisher:mail', 'r', 'v2.A2Z3VMM665JT2O6VM25SUOGBTR+a-7-27nrdkvznvt3b~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546483641251, 0);


INSERT INTO quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/ledger', '', '', 1, 0, 0, 0, 0),
	('~fleet/pallet', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 7);


INSERT INTO quorate_sent VALUES
	('01a2c1b92ebc92a33e0717003ec31033033c', '3096'),
	('01a2c1b92ebc92a33e076818f8ac752d7a0f', '3097'),
	('01a2c1b92ebc92a33e078a2af70356579509', '3139'),
	('01a2c1b92ebc92a33e073e4f62f501dc0534', '3140'),
	('01a2c1b92ebc92a33e07f3c8af3cef94fdce', '3148'),
	('01a2c1b92ebc92a33e07efb29825157363f3', '3154'),
	('01a2c1b92ebc92a33e0725dfec921bd4bf54', '3160'),
	('01a2c1b92ebc92a33e07198dc6aa1e229d7c', '3161'),
	('01a2c1b92ebc92a33e0795ed855981a64565', '3164'),
	('01a2c1b92ebc92a33e07c3717c8f5cb0a305', '3170'),
	('01a2c1b92ebc92a33e072d609cb115462811', '3181'),
	('01a2c1b92ebc92a33e07dbcdd3c29cef1bd7', '3183'),
	('01a2c1b92ebc92a33e0705c5357de47a95c9', '3184'),
	('01a2c1b92ebc92a33e07d66d94a38817ac69', '3187'),
	('01a2c1b92ebc92a33e07ea6bccd09bcf9ea5', '3189'),
	('01a2c1b92ebc92a33e07d2a168ef92841eda', '3192'),
	('01a2c1b92ebc92a33e0783efbc89bb04f531', '3195'),
	('01a2c1b92ebc92a33e07c598c75292770e31', '3197'),
	('01a2c1b92ebc92a33e072ab0bab4212e77d5', '3206'),
	('01a2c1b92ebc92a33e070e83f8c8fc4df04f', '3212'),
	('01a2c1b92ebc92a33e077f86e35b8f50f084', '3219'),
	('01a2c1b92ebc92a33e07cb60a1d58499dc61', '3222'),
	('01a2c1b92ebc92a33e078144e71451b6ba71', '3223'),
	('~00016653/40aa95b2e7c213f183952c9e493f520c', '3226'),
	('~00016654/40aa95b2e7c213f183952c9e493f520c', '3226'),
	('~00016654/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c', '3226'),
	('01a2c1b92ebc92a33e070110d49ffafe56d5', '3228'),
	('01a2c1b92ebc92a33e07519a4b581293a524', '3306');


INSERT INTO trace VALUES
	('done', 0, '{"at":"2026-12-29T12:14:28.849499069Z","handled":[{"kind":"open","key":"01a2c1b92ebc277986ac1c01fd390063","due":"2026-12-29T12:14:28.540089Z","began":"2026-12-29T12:14:28.849449266Z","took_ns":45816}],"status":"RUNNING"}', NULL),
	('done', 1, '{"at":"2026-12-29T12:14:28.857331827Z","handled":[{"kind":"close","key":"01a2c1b92ec53120596f126f66b5e30a","due":"2026-12-29T12:14:28.549626Z","began":"2026-12-29T12:14:28.857287964Z","took_ns":40346,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('failed', 0, '{"at":"2026-12-29T12:14:28.883128098Z","handled":[{"kind":"open","key":"01a2c1b9300fde58c81485941cf810ec","due":"2026-12-29T12:14:28.879327Z","began":"2026-12-29T12:14:28.883083143Z","took_ns":41377}],"status":"RUNNING"}', NULL),
	('failed', 1, '{"at":"2026-12-29T12:14:28.905754996Z","handled":[{"kind":"lose","key":"01a2c1b93010ee70ec3a4bd962e9415b","due":"2026-12-29T12:14:28.880953Z","began":"2026-12-29T12:14:28.905684805Z","took_ns":60263}],"status":"FAILED","error":"parcel lost"}', NULL),
	('timer', 0, '{"at":"2026-12-29T12:14:28.92464088Z","handled":[{"kind":"soon","key":"01a2c1b93035329450792e49b1a4b141","due":"2026-12-29T12:14:28.91764Z","began":"2026-12-29T12:14:28.924595745Z","took_ns":41718,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-29T12:15:28.924614861Z"}]}],"status":"RUNNING"}', NULL),
	('far-timer', 0, '{"at":"2026-12-29T12:14:28.953694329Z","handled":[{"kind":"later","key":"01a2c1b93058cca70d2138d4d400e430","due":"2026-12-29T12:14:28.952239Z","began":"2026-12-29T12:14:28.953616863Z","took_ns":73447,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-05T12:14:28.953666677Z"}]}],"status":"RUNNING"}', NULL),
	('mail', 0, '{"at":"2026-12-29T12:14:28.980059457Z","handled":[{"kind":"mail","key":"01a2c1b93073d976234d39c19f04a17f","due":"2026-12-29T12:14:28.979162Z","began":"2026-12-29T12:14:28.980016577Z","took_ns":39665,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 1, '{"at":"2026-12-29T12:14:28.981641734Z","handled":[{"kind":"mail","key":"01a2c1b93073d0c5ad01a6794b0b818b","due":"2026-12-29T12:14:28.979709Z","began":"2026-12-29T12:14:28.981617859Z","took_ns":21350,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 2, '{"at":"2026-12-29T12:14:28.987599255Z","handled":[{"kind":"close","key":"01a2c1b93074802a596cb149c437884f","due":"2026-12-29T12:14:28.980666Z","began":"2026-12-29T12:14:28.987573607Z","took_ns":23093,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('parent', 0, '{"at":"2026-12-29T12:14:29.022268204Z","handled":[{"kind":"ship","key":"01a2c1b930959540d06a40906302ca20","due":"2026-12-29T12:14:29.013974Z","began":"2026-12-29T12:14:29.022147037Z","took_ns":109846,"effects":[{"verb":"spawned","definition":"parcel","id":"542ba536eb8706152ff29fde7c387f29"},{"verb":"spawned","definition":"pallet","id":"5d2060f0ebd54cebcb1b5a483b968db6"}]}],"status":"RUNNING"}', NULL),
	('parent', 1, '{"at":"2026-12-29T12:14:29.043927488Z","handled":[{"kind":"child:parcel","key":"45df3ac06706c8b2ed0bef02320639a0","due":"2026-12-29T12:14:29.03377Z","began":"2026-12-29T12:14:29.043865812Z","took_ns":51607}],"status":"RUNNING"}', NULL),
	('retry', 0, '{"at":"2026-12-29T12:14:29.078145742Z","handled":[{"kind":"open","key":"01a2c1b930d1ca1dc0585e0b7627118f","due":"2026-12-29T12:14:29.073832Z","began":"2026-12-29T12:14:29.078108873Z","took_ns":33482}],"status":"RUNNING"}', NULL),
	('parked', 0, '{"at":"2026-12-29T12:14:29.093645796Z","handled":[{"kind":"open","key":"01a2c1b930e3951df0b04eb00f504055","due":"2026-12-29T12:14:29.091887Z","began":"2026-12-29T12:14:29.093617323Z","took_ns":25708}],"status":"RUNNING"}', NULL),
	('parked', 1, '{"at":"2026-12-29T12:14:29.113668722Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2c1b930e5d3a15035fd84596be128","failed":1,"error":"bank refuses","due":"2026-12-29T12:14:29.093758Z"}}', '1c05eb43c48f5f67efbe13a4abd63140'),
	('suspended', 0, '{"at":"2026-12-29T12:14:29.185739123Z","handled":[{"kind":"open","key":"01a2c1b93131d13d25e0abcb61737df5","due":"2026-12-29T12:14:29.169702Z","began":"2026-12-29T12:14:29.185698357Z","took_ns":37450}],"status":"RUNNING"}', NULL),
	('cancelled', 0, '{"at":"2026-12-29T12:14:29.230626022Z","handled":[{"kind":"open","key":"01a2c1b931649fbec06418d5924b8eb6","due":"2026-12-29T12:14:29.220109Z","began":"2026-12-29T12:14:29.23058225Z","took_ns":40396}],"status":"RUNNING"}', NULL);


SELECT pg_catalog.setval('outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 34, true);


SELECT pg_catalog.setval('quorate_received_n_seq', 1, false);


SELECT pg_catalog.setval('quorate_send_calls', 1, false);


SELECT pg_catalog.setval('spawns_seq_seq', 1, false);


ALTER TABLE ONLY executions
    ADD CONSTRAINT executions_pkey PRIMARY KEY (id);


ALTER TABLE ONLY outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (seq);


ALTER TABLE ONLY processed_events
    ADD CONSTRAINT processed_events_pkey PRIMARY KEY (execution_id, event_id);


ALTER TABLE ONLY quorate_cache
    ADD CONSTRAINT quorate_cache_pkey PRIMARY KEY (space, key);


ALTER TABLE ONLY quorate_cache_tags
    ADD CONSTRAINT quorate_cache_tags_pkey PRIMARY KEY (space, tag, key);


ALTER TABLE ONLY quorate_checkpoints
    ADD CONSTRAINT quorate_checkpoints_pkey PRIMARY KEY (execution_id, scope, name);


ALTER TABLE ONLY quorate_children
    ADD CONSTRAINT quorate_children_pkey PRIMARY KEY (parent_id, place);


ALTER TABLE ONLY quorate_elections
    ADD CONSTRAINT quorate_elections_pkey PRIMARY KEY (name);


ALTER TABLE ONLY quorate_erasing
    ADD CONSTRAINT quorate_erasing_pkey PRIMARY KEY (target, execution_id);


ALTER TABLE ONLY quorate_inbox
    ADD CONSTRAINT quorate_inbox_pkey PRIMARY KEY (seq);


ALTER TABLE ONLY quorate_journal
    ADD CONSTRAINT quorate_journal_pkey PRIMARY KEY (execution_id, place);


ALTER TABLE ONLY quorate_labels
    ADD CONSTRAINT quorate_labels_pkey PRIMARY KEY (execution_id, name);


ALTER TABLE ONLY quorate_limits
    ADD CONSTRAINT quorate_limits_pkey PRIMARY KEY (name, key);


ALTER TABLE ONLY quorate_locks
    ADD CONSTRAINT quorate_locks_pkey PRIMARY KEY (name);


ALTER TABLE ONLY quorate_migrations
    ADD CONSTRAINT quorate_migrations_pkey PRIMARY KEY (component, version);


ALTER TABLE ONLY quorate_permits
    ADD CONSTRAINT quorate_permits_pkey PRIMARY KEY (definition_id, name, group_id);


ALTER TABLE ONLY quorate_received
    ADD CONSTRAINT quorate_received_execution_id_event_key_key UNIQUE (execution_id, event_key);


ALTER TABLE ONLY quorate_received
    ADD CONSTRAINT quorate_received_pkey PRIMARY KEY (n);


ALTER TABLE ONLY quorate_replies
    ADD CONSTRAINT quorate_replies_pkey PRIMARY KEY (execution_id, call_id, expires);


ALTER TABLE ONLY quorate_rwlock_holders
    ADD CONSTRAINT quorate_rwlock_holders_pkey PRIMARY KEY (name, kind, token);


ALTER TABLE ONLY quorate_rwlocks
    ADD CONSTRAINT quorate_rwlocks_pkey PRIMARY KEY (name);


ALTER TABLE ONLY quorate_schedules
    ADD CONSTRAINT quorate_schedules_pkey PRIMARY KEY (name);


ALTER TABLE ONLY quorate_schema
    ADD CONSTRAINT quorate_schema_pkey PRIMARY KEY (id);


ALTER TABLE ONLY quorate_sent
    ADD CONSTRAINT quorate_sent_pkey PRIMARY KEY (token);


ALTER TABLE ONLY quorate_streams
    ADD CONSTRAINT quorate_streams_pkey PRIMARY KEY (execution_id, place);


ALTER TABLE ONLY spawns
    ADD CONSTRAINT spawns_pkey PRIMARY KEY (seq);


ALTER TABLE ONLY timers
    ADD CONSTRAINT timers_pkey PRIMARY KEY (execution_id, path);


ALTER TABLE ONLY trace
    ADD CONSTRAINT trace_pkey PRIMARY KEY (execution_id, idx);


CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags USING btree (space, key);


CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags USING btree (until);


CREATE INDEX quorate_cache_until ON quorate_cache USING btree (until);


CREATE INDEX quorate_children_id ON quorate_children USING btree (child_id);


CREATE INDEX quorate_executions_definition_list ON executions USING btree (definition_id, quorate_list, id);


CREATE INDEX quorate_executions_moved ON executions USING btree (definition_id, quorate_list, quorate_moved, id);


CREATE INDEX quorate_inbox_aside ON quorate_inbox USING btree (definition_id, seq) WHERE ((name IS NULL) AND ((due + parked) > 0));


CREATE INDEX quorate_inbox_due ON quorate_inbox USING btree (due, seq) WHERE ((due > 0) AND (parked = 0));


CREATE INDEX quorate_inbox_name ON quorate_inbox USING btree (execution_id, name) WHERE ((name IS NOT NULL) OR (due > 0) OR (parked = 1));


CREATE INDEX quorate_inbox_now ON quorate_inbox USING btree (definition_id, seq) WHERE ((due = 0) AND (parked = 0));


CREATE INDEX quorate_inbox_parked ON quorate_inbox USING btree (seq) WHERE (parked = 1);


CREATE INDEX quorate_inbox_slot ON quorate_inbox USING btree (slot, ((seq + 0)));


CREATE INDEX quorate_inbox_starts ON quorate_inbox USING btree (execution_id) WHERE ((name IS NULL) AND (strpos(event, '"start"'::text) > 0));


CREATE INDEX quorate_inbox_ticks ON quorate_inbox USING btree (due, seq) WHERE ((name IS NOT NULL) AND (strpos(event, '"cron_tick"'::text) > 0));


CREATE INDEX quorate_inbox_touched ON quorate_inbox USING btree (definition_id, (
CASE
    WHEN (parked = 1) THEN 4
    WHEN (strpos(error, 'running since '::text) > 0) THEN 3
    WHEN (attempts > 0) THEN 2
    ELSE 1
END), seq) WHERE ((name IS NULL) AND ((((attempts + retry_at) + parked) > 0) OR (error <> ''::text)));


CREATE INDEX quorate_inbox_tried ON quorate_inbox USING btree (execution_id) WHERE ((retry_at > 0) AND (parked = 0));


CREATE INDEX quorate_labels_value ON quorate_labels USING btree (name, value, execution_id);


CREATE INDEX quorate_limits_tat ON quorate_limits USING btree (tat);


CREATE INDEX quorate_processed_at ON processed_events USING btree (quorate_at);


CREATE INDEX quorate_replies_expires ON quorate_replies USING btree (expires);


CREATE INDEX quorate_streams_parent ON quorate_streams USING btree (parent, execution_id) WHERE (parent IS NOT NULL);


CREATE INDEX quorate_timers_due ON timers USING btree (fire_at, execution_id, path);


CREATE TRIGGER quorate_executions_deleted AFTER DELETE ON executions REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION quorate_deleted();


CREATE TRIGGER quorate_inbox_received BEFORE INSERT ON quorate_inbox FOR EACH ROW WHEN (((new.slot < 0) AND (new.due <> 1))) EXECUTE FUNCTION quorate_receive();


CREATE TRIGGER quorate_inbox_removed AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN ((old.checkpoints > 0)) EXECUTE FUNCTION quorate_removed();


CREATE TRIGGER quorate_others_inserted BEFORE INSERT ON executions FOR EACH ROW WHEN ((new.quorate_listed <> new.version)) EXECUTE FUNCTION quorate_others();


CREATE TRIGGER quorate_others_updated BEFORE UPDATE ON executions FOR EACH ROW WHEN ((new.quorate_listed <> new.version)) EXECUTE FUNCTION quorate_others();


CREATE TRIGGER quorate_relabel_inserted AFTER INSERT ON executions FOR EACH ROW WHEN ((new.commit_token = ''::text)) EXECUTE FUNCTION quorate_relabel();


CREATE TRIGGER quorate_relabel_updated AFTER UPDATE ON executions FOR EACH ROW WHEN ((new.commit_token = old.commit_token)) EXECUTE FUNCTION quorate_relabel();


CREATE TRIGGER quorate_streams_abandoned AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN ((old.checkpoints > 0)) EXECUTE FUNCTION quorate_drop_stream();


CREATE TRIGGER quorate_streams_ended AFTER DELETE ON executions REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION quorate_drop_stream();


REVOKE ALL ON FUNCTION quorate_deleted() FROM PUBLIC;


REVOKE ALL ON FUNCTION quorate_drop_stream() FROM PUBLIC;


REVOKE ALL ON FUNCTION quorate_receive() FROM PUBLIC;


REVOKE ALL ON FUNCTION quorate_send(definition text, id text, data jsonb, kind text, at timestamp with time zone, once text) FROM PUBLIC;


GRANT SELECT ON SEQUENCE quorate_send_calls TO PUBLIC;
