-- Written at 2026-12-29T12:14:34Z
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
	('open', 'order', 1, '01a2c1b943820975a03af4dd3d462635', '', 1798546473858654, 1798546473858654, 'RUNNING', 1, '', '3522', '{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546473.858608}'),
	('paying', 'order', 1, '01a2c1b9438243b6d72034de85fbdb1a', '', 1798546473858736, 1798546473858736, 'RUNNING', 1, '', '3523', '{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546473.8587158}'),
	('unmailed', 'order', 2, '01a2c1b94388f6c17e2aceaf783ae930', '01a2c1b94382904236244fa75181aa0c', 1798546473858453, 1798546473864835, 'DONE', 2, '["paid","",""]', '3526', '{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-29T12:14:33.704889839Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546473.8583522,"finished_at":1798546473.8648221}'),
	('overdue', 'order', 1, '01a2c1b944d45be7b4e33b63ddf2b9b7', '', 1798546474196203, 1798546474196203, 'RUNNING', 1, '', '3556', '{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546474.196081}');


INSERT INTO quorate_inbox VALUES
	(6, 'order', 'open', 494660523785, 4952146473859, 'expire', '{"id":"0045a6d91c961b302935aa0d15bc9b35","kind":"timer:expire","created_time":"2026-12-29T12:14:33.858635923Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(7, 'order', 'paying', 494660523799, 4952146473859, 'expire', '{"id":"a190a75ad84e9888c66bb8a5effcae89","kind":"timer:expire","created_time":"2026-12-29T12:14:33.858729418Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(8, 'publisher:mail', 'unmailed', 1029580924944, 0, NULL, '{"id":"99a61b47ace2eb627faeec6381f09272","kind":"mail","created_time":"2026-12-29T12:14:33.864812926Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}', 2, 1798546474348, 0, 'the mail server is down', 0, 0, 0, 0, 0, '', 300, 'the mail server is down'),
	(10, 'order', 'overdue', 494660523787, 1798546534197, 'expire', '{"id":"3d320834800549faef826dbaf07acae3","kind":"timer:expire","created_time":"2026-12-29T12:14:34.196154455Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(11, 'order', 'paying', 494660523799, 0, NULL, '{"id":"01a2c1b945778e2b0001aac33c65b90c","kind":"paid","created_time":"2026-12-29T12:14:34.359556285Z","received_time":null,"data":{"At":"2026-12-29T12:14:34.359550895Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(12, 'order', 'accepted', 494660523776, 0, NULL, '{"id":"01a2c1b9457b01f131adcbe59b2dbbfe","kind":"placed","created_time":"2026-12-29T12:14:34.363039336Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(13, 'order', 'accepted', 494660523776, 0, NULL, '{"id":"01a2c1b9457e994d1200deceaf57cdab","kind":"paid","created_time":"2026-12-29T12:14:34.366175487Z","received_time":null,"data":{"At":"2026-12-29T12:14:34.366171098Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL);


INSERT INTO quorate_locks VALUES
	('~', '', '', 0, 6, 0, 0),
	('~fleet/publisher:mail/59', '', 'v2.DRGJXXGPHJ32V5VTZKGDD2HOTS/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/7', '', 'v2.CRDFEJW4TBYRYGQ6XRVUZ44UET/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/14', '', 'v2.P3EJSLSUQSGFFDJ25HWUXV2NPB/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/35', '', 'v2.O7HI6ZJPQZZ3D7Y7FVPGU5A2WW/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/55', '', 'v2.BYJL75YCZIQ5WTPIRCDUICL74V/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/56', '', 'v2.TQYS74Y6VV42FTT5HQTNOAMYO7/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/57', '', 'v2.6RUK34MEE5G5EUOIAL6KS3GMLM/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/58', '', 'v2.ZSQ4LIGN2NTUONG72WJVKLD5KV/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/6', '', 'v2.B7H3UCZYTLEF7JYBUATSCYTNTO/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/60', '', 'v2.VDIT4DUPLNRUAPWF424G35ABUC/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/61', '', 'v2.M3UZIN3PJ3WPTDUI7PBCSJG6OD/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/62', '', 'v2.62S7THSULK6LHO4HR4APDUWD5B/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/63', '', 'v2.NP5TV2XSR6ATDW2LK32LF2SDFA/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/13', '', 'v2.CUMH4OKV5FNOI2LGVDHJ6SMSLD/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/24', '', 'v2.G5LMYTNFDL7PGYTJ3BDG2MLZ7L/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/0', '', 'v2.QQEA4JGFETZR3REWTTN2AWNEWQ/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/1', '', 'v2.LDXOS46GDM4A4X5QENBK67MYWT/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/10', '', 'v2.VTYLGKQCOVDY5ATOXIV4YZHNCZ/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/11', '', 'v2.HT3KAFZ52OKZ732PKUL5DWSCO3/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/12', '', 'v2.DKQ6SSZA3XZICX3BR4NPNAIZRV/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/16', '', 'v2.O3N6PYAM7DBYUVY7YMOCLCJRW2/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/17', '', 'v2.STK7NFRXHWXRO4ADN3IWUB6ODZ/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/18', '', 'v2.EI6FDPAOUAAHPV4LGXDWWM4Q4Y/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/27', '', 'v2.5INYJ62IZTWXADMCR2XEB6IZXO/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/48', '', 'v2.OV7RSP5I5RX56L3YS4U7OPV6O7/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/25', '', 'v2.7D4JSQLQUP3VIXW6V3LGS5PQHO/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/26', '', 'v2.FTCSQFCJA7Z6XCLJO5OIYKVBIG/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/28', '', 'v2.WSNQHNWODI4KWHEHQEHRRO3GHC/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/29', '', 'v2.LS6WUOZH4WWCHOTOXDSN5H4KWP/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/49', '', 'v2.ZFLE7CJOSZAHXPVZOQRXUPGTNT/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/61', '', 'v2.KSXSCXSWYCOHKYYJKVR7LEVYAO/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/62', '', 'v2.ZU44VWBSDKFGAH3GT2LAGUY4ST/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/6', '', 'v2.Y76BIIXGSQTGHNA3EY6WTOFBFV/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/7', '', 'v2.K6LTNQJEL6YUGKBAOPQIHVM44A/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/5', '', 'v2.Z3YQ2H63JF4INNHLCDZJF5GIZN/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/50', '', 'v2.BDUGEVYHNZE4TCHCTGJV7ZAVJ4/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/51', '', 'v2.NA3IR3KOVEUCMJP2TID3OOEOXK/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/52', '', 'v2.75JLFKDXQVQVXED53VI2ZYPW72/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/53', '', 'v2.E2P5IQTFWLSF447HFPTDD2L2IL/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/54', '', 'v2.ERH5W7442J5ZXTMTXW4TOTWHKN/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/15', '', 'v2.RKEC72FXYXTGNZY7XZ6NT3AZ6W/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/11', '', 'v2.OAMIP773UHHPJO4WFVDAH5FQPR/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/12', '', 'v2.BEGZB3ARRB2QNAREFDVTK3KRTP/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/13', '', 'v2.63MWUU5WETYHJDQZ6Y2P7AZUC2/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/15', '', 'v2.LEZ22NSKGMUZ4W7ZF4YPLBVGT2/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/16', '', 'v2.X3YYD34F3I5DPYWVHRAU6IXLOK/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/20', '', 'v2.4B7NDJX7HXFESEJOGHEH6X3K2M/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/21', '', 'v2.M44R4PQ6HDHBNVDY2ZIHES3WWK/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/35', '', 'v2.PGWCZNUS4EVUHWZJB35FCSYUDV/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/36', '', 'v2.23WPBLRYPVTK25DL67YQNHYPFF/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/37', '', 'v2.LJCCQOMMZXXWII6LT4IHRYA7MW/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/4', '', 'v2.VYKHCUBFKRFHAZ6KSFFK65DQQL/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/40', '', 'v2.B3IYJWMH6RAXONMV7QP7GIYAMZ/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/41', '', 'v2.XAP6OJ3E35VXFMVPEAXHCXDYU4/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/42', '', 'v2.A525DJ2PZ3CG7TPW64CWUX75WG/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/43', '', 'v2.QF6SVU6D2IACMQ5KSEVETQNXVK/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/2', '', 'v2.3DGLLOLKVBJAU2QBGJJZGE7JRB/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/20', '', 'v2.MH4BBYGQ4XWTAPOCOPPAC57FRS/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/34', '', 'v2.LD473AZ2NZOCP2ZQKG6DCETNR2/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/40', '', 'v2.B4R3NYD2XIAQ4BLRQTSKNHJDSR/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/10', '', 'v2.IRXXATWXORBOOB2AUMXG5BT2Z2/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/17', '', 'v2.D4LLIZEZ7IO24XKXUZZP46QWGF/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/18', '', 'v2.MY4RLEFH6TU4E2MBAWSJW75JBN/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/19', '', 'v2.BEU7LG36DFP5Y6VMGJCCQ2ZQRI/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/2', '', 'v2.TKVZ4B3KGWFOE5W6PXDIN3QM46/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/34', '', 'v2.V6W5PN7NM2BN4A2VV5O3GEPQM5/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/38', '', 'v2.MJKAZCECDC7LQZURHNWE4ZXFMH/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/39', '', 'v2.ZFEN5CZVMWI4IGM77NL634QVOU/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/45', '', 'v2.JR4UALPU5XIVLBGO3VYLVEW4NU/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/48', '', 'v2.ZKXGPI3UPTOFXR5MWPLCNDA6ZF/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/51', '', 'v2.OM6VIVJOTRJTTHXPD2BIM4XV3A/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/19', '', 'v2.FSKN2T6GTQMVA7Z3CLBEVVFPJU/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/21', '', 'v2.5GSSFN2BJWYEOZFWKUQ4WUORI3/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/22', '', 'v2.FHLMCQ4F4LMGCO7X6TBLYM3DH4/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/23', '', 'v2.LPH42UEDU6ZJVUTLWDDOXTEJK3/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/3', '', 'v2.Z3TROK2YFQOZF2PKOIQKSM3GAO/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/30', '', 'v2.UGLV7QY34NL2ZBPYC2Z7YBM5JW/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/31', '', 'v2.Y5FM4DT7OLUDKFYF73TSIK7J2J/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/32', '', 'v2.RILOFGMEU226P47QT2ZXG5U7E3/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/33', '', 'v2.T7EJM7NENOBN5YAHQPI3JFHMXK/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/36', '', 'v2.PTRHWI4X24U7XYJAILBZBGHYPS/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/37', '', 'v2.I25Z7YKAPLSYV5V3UXOH53UL6M/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/38', '', 'v2.A57CSJ66QQOLCDVLQCMGUB7W4G/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/39', '', 'v2.HVOGM54NUZ6RT6G4PJPHR4627Z/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/4', '', 'v2.UWTHAOIJWHDTJ2DX3VQSLCWF7N/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/41', '', 'v2.BNLZXJ6RGXZN3LL6SFV7INLPNM/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/42', '', 'v2.7LOBL2XHG7YSVTZGMTWR3HNJW6/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/43', '', 'v2.VSGLYFFMD7AWGCXUDVCSLGJNMG/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/44', '', 'v2.JEZ3PFWWXAEZICN2RCJK5A42VN/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/45', '', 'v2.NNDBKCWWFIEBC2JIF3AHD7SE4Q/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/46', '', 'v2.4RBXCURZCB2VGEYE5G6JXHIUU5/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/47', '', 'v2.MXL2PCWMM55EKNO2T6O2Q75HS4/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/55', '', 'v2.KQT4XUSA46PKMH5TTG5PSTM565/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/56', '', 'v2.3CNNGOSEF6T6WC62IQA46H7PLP/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/57', '', 'v2.FZIMSURHSIHW4P4IEGIFVQB5Q2/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/58', '', 'v2.734HVDSTXSUUYNMNOFNKJFSJAK/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/59', '', 'v2.F7NIY7XRAUVXNFDLDKHSGVE5WI/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/60', '', 'v2.UXU7DDGE26DNIC6E66RBM3SX7E/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/63', '', 'v2.FTEQ6YU75ONJABDSDDVXX2AP6U/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0);
INSERT INTO quorate_locks VALUES
	('~fleet/order/8', '', 'v2.3IJGV6DICHDG5YC572BDGT3BRX/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/order/9', '', 'v2.ZYUBNV4IUKMADRH7UPMD2FYSPC/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/0', '', 'v2.UXFZ22HVOASMDGUEAFSYVVCDDW/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/1', '', 'v2.J26EBNX75Q2FISZB24CLSEWUPO/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/14', '', 'v2.PWHUEMENZPSBZI4F2JFH2JNK6I/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/22', '', 'v2.DQNCMYUUKWBJOHU6AKG3DSOFBE/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/23', '', 'v2.PVIF5U5DHBYHCZ46VH2LS7UMDL/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/24', '', 'v2.L3CYXRYWFUZDSV765HHWXLII44/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/25', '', 'v2.MGAV3HDKF572Q6ZZDLIM6IZNNF/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/26', '', 'v2.GMDLQHFYO6H3KTY2W6XSIFD3G3/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/27', '', 'v2.CYE6ABXD3ZOCAMSY4WIOTCRSEU/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/28', '', 'v2.4N6CD6IS6QA5X4YLEPC5D2BRAT/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/29', '', 'v2.3EDHIHLC47BYQRZNSO6UEIBUIA/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/3', '', 'v2.BQRNDDYDKWB7DXEWUYWMW75GPP/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/30', '', 'v2.BAFOKLJRMTSOICHHXDK7VHK3M5/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/31', '', 'v2.I35W6CI4PNG5WGL2LJFNBB4ACP/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/32', '', 'v2.X2FDUC2QG4O42MBUMUIYXFUT27/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/33', '', 'v2.DHT7B4KZ7AECBRKSVVAEAO4K5U/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/44', '', 'v2.OJCS7NHFLCGMCKHBVCDTLN43SC/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/46', '', 'v2.DJTYV7UDLMS4LWHVGNB7QEXTNQ/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/47', '', 'v2.NGCH6ZMIXVN6VTLVOGUIS2IPDN/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/49', '', 'v2.WEIB7PYTS5ZLFGYFK24KAPKIOE/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/5', '', 'v2.G4QDB5YC2TKHZODDJ2H22GHRH7/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/50', '', 'v2.DZ4LAZVZESONRQF53RWWGONMYA/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/52', '', 'v2.G6IIJKR5QCLXGCKLYS5KPJC566/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/53', '', 'v2.NYHMOPGJDQFP4PWQL5SHHYZ3PK/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/54', '', 'v2.FYKBH2FYJI2B7Z74URWIN65MJB/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/8', '', 'v2.YF7CZA2GMTXSK2QPIBGJQ6X2G2/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/9', '', 'v2.Y7FOTLPVLFB3HKSPNAE3EC5UH6/v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 4, 15000000, 0);


INSERT INTO quorate_migrations VALUES
	('coordination', 3);


INSERT INTO quorate_rwlock_holders VALUES
	('~fleet/order', 'x', 'v2.U2WIBYGMXLCET6EOVNCSZTXYB4+a-7-ffay7mldald5~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 15000000, 1798546488920548, 0),
	('~fleet/publisher:mail', 'x', 'v2.X3XR5ML6NPBM7E3GLHRBTH6XXZ+a-7-ffay7mldald5~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 15000000, 1798546488920548, 0),
	('~', 'x', 'v2.PQQGDWFFUPT7TFWMWU54TKDYS5+a-7-ffay7mldald5~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 15000000, 1798546488936109, 0),
	('~fleet/order', 'x', 'v2.W76IRQ3KFUGBGPARBLXOQ5IBX2+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 15000000, 1798546489237735, 0),
	('~fleet/publisher:mail', 'x', 'v2.JE5CGFKFPYTTGLEOG4CLSXH6TS+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 15000000, 1798546489237735, 0),
	('~', 'x', 'v2.3SLKDYHRMP355HHBRUKVBD6FYF+a-7-2dgxoli9krx23~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955', 2, 15000000, 1798546489257645, 0);


INSERT INTO quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 7);


INSERT INTO quorate_sent VALUES
	('01a2c1b942dea3d6267bb5dc40a4a90f4164', '3506'),
	('01a2c1b942dea3d6267bf2cede8a885cead8', '3507'),
	('01a2c1b942dea3d6267baf12edae556877e6', '3508'),
	('01a2c1b942dea3d6267b580bc2b1349dc024', '3509'),
	('01a2c1b94415e4758d31ee9b684e8d9a62ae', '3548'),
	('01a2c1b94577161003fefbd74d5cf34a6237', '3573'),
	('01a2c1b94577161003fe23ef2efe943e7022', '3574'),
	('01a2c1b94577161003fe7622dc7c4bd5daf7', '3575');


SELECT pg_catalog.setval('outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 13, true);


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
