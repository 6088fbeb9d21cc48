-- Written at 2026-12-29T12:15:10Z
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
	('periodic/report', 'report', 1, '01a2c1b9d1f5e2c75ba3548c1104e0ae', '', 1798546510325898, 1798546510325898, 'RUNNING', 1, '', '4688', '{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-29T12:16:00Z","key":"fdb683c5842e6136b3aadfaafeb32523"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546510.3257751}'),
	('price/1', 'price', 1, '01a2c1b9d20c2db03ea31a280e9ad4e6', '', 1798546510348176, 1798546510348176, 'DONE', 1, '["done","",""]', '4690', '{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546509737,"input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546510.3481138,"finished_at":1798546510.348154}'),
	('compensating', 'trip', 5, '01a2c1b9d2d0eb8275780ae78cf06ae8', '01a2c1b9d2bc216cad194d0b90d00bc5', 1798546510455537, 1798546510455537, 'RUNNING', 5, '["","/hotel%23undo;is=running;since=1798546510;v=5",""]', '4713', '{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798546510;v=5","history":{"quorate_workflow":{"start":"01a2c1b9d26a79f25d5de064ba0e6feb","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546510455471,"ended":1798546510455471,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546510455502,"ended":1798546510497452,"attempts":1,"value":"c69aa52013e479fd34074f08af4ed370/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546510497471,"ended":1798546510505582,"attempts":1,"value":"c69aa52013e479fd34074f08af4ed370/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798546510505597},"6":{"name":"pay","kind":"step","state":"failed","began":1798546510505614,"ended":1798546510511435,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798546510544509},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798546510511505,"ended":1798546510544500,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546510.455415}'),
	('parent', 'trip', 3, '01a2c1b9d2a133358e566e4a67f484ba', '01a2c1b9d28ae7c5c0a67452d55e57b7', 1798546510446861, 1798546510446861, 'RUNNING', 3, '["","/mail;is=awaiting;since=1798546510;v=3",""]', '4702', '{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798546510;v=3","history":{"quorate_workflow":{"start":"01a2c1b9d247bf4590e36dec0486d9fe","entries":4,"awaits":["77a5aaf4ad21073b42a5bb3a9ce4f44f"],"build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546510446789,"ended":1798546510446790,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546510446822,"ended":1798546510473949,"attempts":1,"value":"a2786c628708b7abc620efe87e453297/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546510473979,"ended":1798546510497554,"attempts":1,"value":"a2786c628708b7abc620efe87e453297/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798546510497566,"child":"77a5aaf4ad21073b42a5bb3a9ce4f44f","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"77a5aaf4ad21073b42a5bb3a9ce4f44f":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798546510.4467154}'),
	('sleeping', 'trip', 3, '01a2c1b9d2a13718bc93b60a2b7b4a9d', '01a2c1b9d28a73ef7aedad7584b0d4c4', 1798546510446940, 1798546510446940, 'RUNNING', 3, '["","/rest;is=sleeping;since=1798546510;v=3",""]', '4702', '{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798546510;v=3","history":{"quorate_workflow":{"start":"01a2c1b9d23e10eda4b93b8353d2c022","entries":4,"wake":1798546570497289,"build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546510446910,"ended":1798546510446910,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546510446925,"ended":1798546510474058,"attempts":1,"value":"79110c9776c0863f0150818de579e74f/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546510474070,"ended":1798546510497239,"attempts":1,"value":"79110c9776c0863f0150818de579e74f/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798546510497288,"due":1798546570497289}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546510.4468799}'),
	('stepping', 'trip', 3, '01a2c1b9d2a90390ddb31ee1ace2dd22', '01a2c1b9d2a17150f1ee8bf03cd77f25', 1798546510455611, 1798546510455611, 'RUNNING', 3, '["","/pay;is=running;since=1798546510;v=3",""]', '4705', '{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798546510;v=3","history":{"quorate_workflow":{"start":"01a2c1b9d259674425c3d5dcc4bb3543","entries":4,"build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546510455586,"ended":1798546510455587,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546510455599,"ended":1798546510497512,"attempts":1,"value":"9c95a3c3331001cfd9ca377d971c3333/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546510497523,"ended":1798546510505662,"attempts":1,"value":"9c95a3c3331001cfd9ca377d971c3333/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798546510505674}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546510.4555528}'),
	('waiting', 'trip', 3, '01a2c1b9d2da2cd9a386942de0ca54fd', '01a2c1b9d2c05c83fe75bd79d67d9fa6', 1798546510521708, 1798546510521708, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798546510;v=3",""]', '4715', '{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546510;v=3","history":{"quorate_callers":{"quorate_caller:01a2c1b9d2a9115299aa06227c6a5bae":1798547110521},"quorate_workflow":{"start":"01a2c1b9d2a9115299aa06227c6a5bae","entries":4,"wake":4952146510544680,"mail":"none","build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546510521652,"ended":1798546510521653,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546510521681,"ended":1798546510528058,"attempts":1,"value":"a3890f4debbfbd488829075d7acf2a67/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546510528071,"ended":1798546510544665,"attempts":1,"value":"a3890f4debbfbd488829075d7acf2a67/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798546510544679,"due":4952146510544680}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546510.521598}'),
	('parked', 'trip', 4, '01a2c1b9d2cea6367621d34ab9c06b1f', '01a2c1b9d2b68ce52c8e80792099d5d1', 1798546510501452, 1798546510542087, 'SUSPENDED', 4, '["","/;is=running;since=1798546510;v=3","","an event was parked: panic: a bug"]', '4713', '{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798546510;v=3","history":{"quorate_workflow":{"start":"01a2c1b9d2762a2cb198f159198fbd03","entries":3,"build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546510501404,"ended":1798546510501404,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546510501425,"ended":1798546510511237,"attempts":1,"value":"e17486e976eb9482948cee74820fe0ec/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546510511260,"ended":1798546510518767,"attempts":1,"value":"e17486e976eb9482948cee74820fe0ec/book#2"}},"halted_by":"01a2c1b9d2762a2cb198f159198fbd03","run_parked_by":"01a2c1b9d2762a2cb198f159198fbd03"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546510.5013509}'),
	('long', 'trip', 41, '01a2c1b9d33d49feb21859ac978136b7', '01a2c1b9d33c1cdce1694535d739347c', 1798546510505390, 1798546510505390, 'RUNNING', 41, '["","/go%20on;is=receiving;since=1798546510;v=41",""]', '4754', '{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546510;v=41","history":{"quorate_workflow":{"start":"01a2c1b9d2a1f8078aadc018d8920dd9","entries":42,"wake":4952146510652607,"stamp":"5cb44395b0bf4ab03fa655b476d739d8","mail":"none","build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798546510648088,"ended":1798546510648757,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798546510648772,"ended":1798546510651540,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798546510651575,"ended":1798546510652356,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798546510652370,"ended":1798546510652592,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798546510652606,"due":4952146510652607}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546510.5053012}');


INSERT INTO quorate_cache VALUES
	('~retention', 'job/export', 'keep 0 through 0', 4952146510209058, 4952146510209058, 0, 0, 1798546510209058),
	('~retention', 'job/mail', 'keep 0 through 0', 4952146510216376, 4952146510216376, 0, 0, 1798546510216376),
	('~retention', 'job/price', 'keep 0 through 0', 4952146510264500, 4952146510264500, 0, 0, 1798546510264500);


INSERT INTO quorate_checkpoints VALUES
	('export/1', 4, 'file', 0, 1798546510442814, 13, '"outage=true"'),
	('export/1', 4, 'page', 1, 1798546510446590, 1, '7');


INSERT INTO quorate_inbox VALUES
	(3, 'report', 'periodic/report', 110514989831, 1798546560000, 'tick', '{"id":"fdb683c5842e6136b3aadfaafeb32523","kind":"timer:tick","created_time":"2026-12-29T12:15:10.325840945Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-29T12:16:00Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(7, 'trip', 'stepping', 483522767411, 0, NULL, '{"id":"01a2c1b9d259674425c3d5dcc4bb3543","kind":"start","created_time":"2026-12-29T12:15:10.425547047Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(8, 'trip', 'compensating', 483522767405, 0, NULL, '{"id":"01a2c1b9d26a79f25d5de064ba0e6feb","kind":"start","created_time":"2026-12-29T12:15:10.442983663Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(4, 'export', 'export/1', 1078171841343, 0, NULL, '{"id":"01a2c1b9d228b27ac1ace367e6c00c84","kind":"start","created_time":"2026-12-29T12:15:10.376335378Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 4, 0, NULL, 0, NULL),
	(11, 'trip', 'sleeping', 483522767360, 1798546570498, 'workflow', '{"id":"10d28bf960bc48154c96286b836fe97d","kind":"timer:workflow","created_time":"2026-12-29T12:15:10.497302478Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(12, 'mail', '77a5aaf4ad21073b42a5bb3a9ce4f44f', 1016043220512, 0, NULL, '{"id":"77a5aaf4ad21073b42a5bb3a9ce4f44f","kind":"start","created_time":"2026-12-29T12:15:10.497608952Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(14, 'mail', 'acme/1', 1016043220515, 0, NULL, '{"id":"01a2c1b9d2a9882cffed4f1b3b88c2f6","kind":"start","created_time":"2026-12-29T12:15:10.505539443Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(15, 'mail', 'acme/2', 1016043220534, 0, NULL, '{"id":"01a2c1b9d2af04ff941ce888567699d4","kind":"start","created_time":"2026-12-29T12:15:10.511382139Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(9, 'trip', 'parked', 483522767376, 0, NULL, '{"id":"01a2c1b9d2762a2cb198f159198fbd03","kind":"start","created_time":"2026-12-29T12:15:10.454577031Z","received_time":null,"data":{"$value":2}}', 1, 0, 1, 'panic: a bug
goroutine 7411 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:109 +0x45
panic({0xf68780?, 0x11c2a90?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x25a5c8170840, 0x25a5c78ca480, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:133 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x25a5c7815008)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:56 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:151 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x0?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:115 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x25a5c78ca480)
	github.com/quorate/quorate/actor/fleet/flow/run.go:150 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 7396
	github.com/quorate/quorate/actor/fleet/flow/run.go:131 +0x272
', 0, 0, 0, 0, 0, '', 25, ''),
	(16, 'trip', 'waiting', 483522767400, 4952146510545, 'workflow', '{"id":"f1490a98d21c643bfdcaa0e8bf488f03","kind":"timer:workflow","created_time":"2026-12-29T12:15:10.554797348Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(17, 'trip', 'long', 483522767379, 4952146510653, 'workflow', '{"id":"9a332231cff386ff6f5e103ec1f7139a","kind":"timer:workflow","created_time":"2026-12-29T12:15:10.653093987Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL);


INSERT INTO quorate_journal VALUES
	('long', 0, '{"name":"","kind":"input","state":"done","began":1798546510505344,"ended":1798546510505345,"value":40}'),
	('long', 1, '{"name":"book","kind":"step","state":"done","began":1798546510505365,"ended":1798546510511337,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book"}'),
	('long', 2, '{"name":"book#2","kind":"step","state":"done","began":1798546510511349,"ended":1798546510518883,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#2"}'),
	('long', 3, '{"name":"book#3","kind":"step","state":"done","began":1798546510518905,"ended":1798546510522597,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#3"}'),
	('long', 4, '{"name":"book#4","kind":"step","state":"done","began":1798546510522619,"ended":1798546510527975,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#4"}'),
	('long', 5, '{"name":"book#5","kind":"step","state":"done","began":1798546510527999,"ended":1798546510544593,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#5"}'),
	('long', 6, '{"name":"book#6","kind":"step","state":"done","began":1798546510544625,"ended":1798546510548046,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#6"}'),
	('long', 7, '{"name":"book#7","kind":"step","state":"done","began":1798546510548064,"ended":1798546510556336,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#7"}'),
	('long', 8, '{"name":"book#8","kind":"step","state":"done","began":1798546510556354,"ended":1798546510566032,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#8"}'),
	('long', 9, '{"name":"book#9","kind":"step","state":"done","began":1798546510566060,"ended":1798546510571117,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#9"}'),
	('long', 10, '{"name":"book#10","kind":"step","state":"done","began":1798546510571156,"ended":1798546510573638,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#10"}'),
	('long', 11, '{"name":"book#11","kind":"step","state":"done","began":1798546510573654,"ended":1798546510574028,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#11"}'),
	('long', 12, '{"name":"book#12","kind":"step","state":"done","began":1798546510574042,"ended":1798546510578104,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#12"}'),
	('long', 13, '{"name":"book#13","kind":"step","state":"done","began":1798546510578120,"ended":1798546510587228,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#13"}'),
	('long', 14, '{"name":"book#14","kind":"step","state":"done","began":1798546510587250,"ended":1798546510587713,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#14"}'),
	('long', 15, '{"name":"book#15","kind":"step","state":"done","began":1798546510587727,"ended":1798546510590462,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#15"}'),
	('long', 16, '{"name":"book#16","kind":"step","state":"done","began":1798546510590478,"ended":1798546510590849,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#16"}'),
	('long', 17, '{"name":"book#17","kind":"step","state":"done","began":1798546510590863,"ended":1798546510591110,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#17"}'),
	('long', 18, '{"name":"book#18","kind":"step","state":"done","began":1798546510591122,"ended":1798546510591550,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#18"}'),
	('long', 19, '{"name":"book#19","kind":"step","state":"done","began":1798546510591565,"ended":1798546510603039,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#19"}'),
	('long', 20, '{"name":"book#20","kind":"step","state":"done","began":1798546510603080,"ended":1798546510606095,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#20"}'),
	('long', 21, '{"name":"book#21","kind":"step","state":"done","began":1798546510606113,"ended":1798546510607193,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#21"}'),
	('long', 22, '{"name":"book#22","kind":"step","state":"done","began":1798546510607208,"ended":1798546510611914,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#22"}'),
	('long', 23, '{"name":"book#23","kind":"step","state":"done","began":1798546510611930,"ended":1798546510612251,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#23"}'),
	('long', 24, '{"name":"book#24","kind":"step","state":"done","began":1798546510612292,"ended":1798546510612588,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#24"}'),
	('long', 25, '{"name":"book#25","kind":"step","state":"done","began":1798546510612602,"ended":1798546510617759,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#25"}'),
	('long', 26, '{"name":"book#26","kind":"step","state":"done","began":1798546510617777,"ended":1798546510621545,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#26"}'),
	('long', 27, '{"name":"book#27","kind":"step","state":"done","began":1798546510621600,"ended":1798546510623700,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#27"}'),
	('long', 28, '{"name":"book#28","kind":"step","state":"done","began":1798546510623715,"ended":1798546510628851,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#28"}'),
	('long', 29, '{"name":"book#29","kind":"step","state":"done","began":1798546510628867,"ended":1798546510633706,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#29"}'),
	('long', 30, '{"name":"book#30","kind":"step","state":"done","began":1798546510633722,"ended":1798546510637777,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#30"}'),
	('long', 31, '{"name":"book#31","kind":"step","state":"done","began":1798546510637793,"ended":1798546510640553,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#31"}'),
	('long', 32, '{"name":"book#32","kind":"step","state":"done","began":1798546510640579,"ended":1798546510641699,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#32"}'),
	('long', 33, '{"name":"book#33","kind":"step","state":"done","began":1798546510641714,"ended":1798546510643508,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#33"}'),
	('long', 34, '{"name":"book#34","kind":"step","state":"done","began":1798546510643524,"ended":1798546510644112,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#34"}'),
	('long', 35, '{"name":"book#35","kind":"step","state":"done","began":1798546510644126,"ended":1798546510647651,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#35"}'),
	('long', 36, '{"name":"book#36","kind":"step","state":"done","began":1798546510647693,"ended":1798546510648049,"attempts":1,"value":"727387c5c019bf051ab71b03b6435792/book#36"}'),
	('long', 37, '{"name":"book#37","kind":"step","state":"running","began":1798546510648088}');


INSERT INTO quorate_labels VALUES
	('parked', '.error', 'an event was parked: panic: a bug');


INSERT INTO quorate_locks VALUES
	('~fleet/export/24', 'v2.GD4FW2W46F3LVCLGMY75Y3JLJR/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525035472),
	('~fleet/export/0', 'v2.N3QGWNBFF5SXW2UTYGLDKGWJF7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/1', 'v2.SU3KOPXHPOW72KD53BRKOWQUHM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/10', 'v2.HIW74JGPQXIE245NPX5BMW65LW/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/11', 'v2.PSKDXOARZ22TOZTEOXTEEKVOC5/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/12', 'v2.4SBUSGZIPGSW3Z7MG24CQLD7O2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/13', 'v2.A2G5XCADOXWHEIBTA6FQZVZILN/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/14', 'v2.7XEYRXHQ55TDSPFF7JNPJR6KFH/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/15', 'v2.6DEXWLQUOLGNXHHOQIHGKJNOWD/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/16', 'v2.AOO4RCCJ4AK4LDYHHZPFWHJ2GG/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/17', 'v2.LAN5DPYUSLLRRJREMUMVDJBOSF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/18', 'v2.LPZHCJBCEG6IVZ6SMIAAEZR642/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/19', 'v2.EMZP44CFDKY3PK44K4TJUQZ3JD/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/2', 'v2.OFV2DGCRIARGUHNZUIGBV3AIDE/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/20', 'v2.IGAOIBDO5DT5WZJKNTWS7XUK3X/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/21', 'v2.WCIN3JJH6AAAIRSLGMOX5OFDC5/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/22', 'v2.WSU77RWGDTL7L36THGO7AWPS3A/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/23', 'v2.WAKTEBVZAIVIAIZZN354LC3NDT/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/25', 'v2.KYVQZGE7AXE7R645AM4WQSWS7F/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/26', 'v2.4H33MYANVRC23CY4M4G3RUR4D6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/27', 'v2.XQ5TCJTC2F5QLXYLKJJCXUWMTS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/28', 'v2.3BNZ73QPZ4DBUI6JNGHEWQDEW7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/29', 'v2.P53LBBYPGZLTNNUALUZJEQ6ZWD/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/3', 'v2.I5HJ46F5RJPO6U5KTO53M3E2IM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/30', 'v2.QXBAZVAJB4LDGYFZDRQDQQIZBW/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/31', 'v2.ZORD6IC6XAPBTAOQMBZ4LA2VFE/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/32', 'v2.TKKXUHLGCT5YUERZQDCXW64LHN/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/33', 'v2.OLIIIOWULBWOUSQWDH4SCU4YB6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/34', 'v2.QEZRYBF3BM2Z76KGYOUYXDSTRP/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/35', 'v2.DL363URBUBOXOBQ46TKBI3EJQB/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/36', 'v2.BGQYNDGHQSZNZPJ5TXM7A4FXDO/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/37', 'v2.INEYCBUNQQ3ES5WXCVBMQTKQJZ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/38', 'v2.5J4UBPKZ4S23CL7IP72Y22AYPF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/39', 'v2.VAYNIZMG24PXS55SD4MDQKQHC7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/4', 'v2.QIUJNMEBBBVD4ATDC56W5XVW5I/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/40', 'v2.J2MJDNZKNCVU76STXYSLW2FBJZ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/41', 'v2.AS7JVZ27SXMDUYEXFAKZKZ5U27/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~', '', '', 0, 3, 0, 0),
	('~fleet/export/42', 'v2.UULRP7XPCVQZUNY3ASNGBWSUMC/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/43', 'v2.B3SB6UAGNHR32ZZO5ALVVILXOK/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/44', 'v2.SQTSBCPS4RTNXCV27FESHO7JFI/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/45', 'v2.KZEPV273T4GRWESLIVUKHOHDBM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/46', 'v2.OBXR4SIVKUCJDNZY3XF6JQAFAV/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/47', 'v2.N7LNLSFTYF4HDETTOORSKFLXZO/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/48', 'v2.7MRKUKVKGE7F4V7JLEA3CZQQF6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/49', 'v2.3772KDKQ6Q25JKQF2NE34MEJ5N/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/5', 'v2.QLFMKOCKSW3K4YADHJYZJQQUGT/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/50', 'v2.FAXOQOSXP2VF7GPWYT2KB25FTJ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/51', 'v2.FHRUHLG2QB3QY422MZFXXVQCL3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/52', 'v2.GIGCTPNQ2RB7BCVL4N7LKYBI4A/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/53', 'v2.HR5X5KWC2XAFNZGHTOXOEUF67G/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/54', 'v2.MCI3XV2LF6VEUACAOZUF6FO3E2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/55', 'v2.UN342W7ZMTH5X5V6BABNUZHJTY/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/56', 'v2.R3NO45C3V4JX6BVGBA3ASON4GM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/57', 'v2.GVDLWJQGVSMOHDAD2PFIQJLTQG/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/58', 'v2.O6L6BUXWVZHKWZOW76OIEMNR5C/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/59', 'v2.K6V2W3S7OL24NWFFWDBFGJA5LI/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/6', 'v2.GHQRH6EKMD5VU3G336R7JJOKHT/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/60', 'v2.EIYWGWSEARRQQLULF35KAIDT3D/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/61', 'v2.YRQNEE633VFRS4YCK6D26STUUE/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/62', 'v2.7OWHAKYM5SWKMZFCZFJBVYSWRD/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/63', 'v2.WXXGXMROGNBCEDGZHP5TWBB2AS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/7', 'v2.2WALSPCIU6T3PLUTF2IUXX4XKP/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/8', 'v2.TPZUFKPTOL6GQPETEVCN5C7RMA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/export/9', 'v2.J7DY3B6CRAWZUIRIH366JVKKFS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/0', 'v2.JBUO3HHBM3AUXRVNJP7R6PNG2Z/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/1', 'v2.K36SIFMLEIOEVMG3LUNULYKPJF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/10', 'v2.2K3O2KERSUAKWIZE4VNNXWQY4W/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/11', 'v2.P6JVWDWZZECKCIKQ3DOIBG53J6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/12', 'v2.AZU2UY2LESOJACSML4Y5BH3S7O/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/13', 'v2.IRQCEVCJBGTIAHRLMPT6GARLJX/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/14', 'v2.H3JCJOKSVQB6Y6DPCUKYEM5AFF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/15', 'v2.P7ALKJ6OJS5DFA3X3WX7LJT24T/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/16', 'v2.5P6WV5CMHYJJFBYMGJMIXGX7N5/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/17', 'v2.FA2EYWJAZ5RJBSGR63D7UCYVNS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/18', 'v2.HURJYTD2K5MULT4ZYOLA3GBVWA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/19', 'v2.MJHCAR4RF6VCEWWHT666G4J3KA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/2', 'v2.UWOAQIBVSFCEKRENDPWKC5VVVS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/20', 'v2.5SZ4Z4TVNBJWVZEDJAU2X4GNTR/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/21', 'v2.S6HO4A5IXQAL4LSM4HTBHTO2AO/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/22', 'v2.56ALPCCU4ESI6MJVIBZ66OP5Z6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/23', 'v2.CTOBPLRH37NBH5QKF47GHITL55/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/24', 'v2.ZZ2TOD7AOHOD3FRUVBHQNRFJJG/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/25', 'v2.SCCJZYR2T3WEFH4Z7ND2BPT2XZ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/26', 'v2.RSPX5HI5H2F3OACCW3JZNXXKIE/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/27', 'v2.GYF4BYI55OTN7ICBG54KJ2Y5BP/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/28', 'v2.DOIYLWAJTUY23U6THH3ACDBJLD/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/29', 'v2.EQ2JQK26MKNJVFRORIORKXWTGF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/3', 'v2.ZXSOC7Y5D5E6MT47RGOBPWXRLC/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/30', 'v2.FM3MLLJCMMM7EJXM6MDGWJQDEL/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/31', 'v2.VLIDBIXZDLM27UPD733UGWAGP2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/32', 'v2.SYSWQTVJ7IFITGKB3IDX3RXCKS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/33', 'v2.6Q5E66EMY63MMUZDNYM26X3SKT/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/34', 'v2.2RMZVQX63NU35VLRQICJXXSGNS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/35', 'v2.S6DPHRVHB624N7ORCFHL3WRFXJ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/36', 'v2.VCPEPHM3VGOWAYDOCCSA6PRQMW/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/37', 'v2.WUJEQPUT353LH653RJDGLSXBTX/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/38', 'v2.HDH65XT7OO4JAE4B6AZJIGJGU3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/39', 'v2.6KUVU35U2QM6XYZK5DYVOWIIPV/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/4', 'v2.TYBCWJYLI3CSVFHJ4PR34VTTM7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561);
INSERT INTO quorate_locks VALUES
	('~fleet/trip/40', 'v2.45MWMMNULGEHPZUVHC2UOVSAOP/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/41', 'v2.NLGFY3HIC5VTUZHBWULSXQH35M/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/42', 'v2.SLKB7ES4KGKMQMAHAENJJJ5CXK/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/43', 'v2.HBLW5DF5445FRFLUSRD73VDRQU/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/44', 'v2.T24JW5JNYW3AN4ZBECGUFJW7MR/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/45', 'v2.FMXVWBOSUFVUX3U47SU6WJGJET/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/46', 'v2.DVWJNX76FC2TVSD2UMWFN3LMNF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/47', 'v2.LHKEC6IB6DX4BFKF2YU4EWXD6I/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/48', 'v2.MSER6LEOH4EZBHUIS326AYX6C3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/49', 'v2.4ZULWV52ZDAGZH2GNZFSKEGPMI/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/5', 'v2.JRYD3FCTZRPQEFSSHT6ZLQGZGE/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/50', 'v2.5A3BDTZKD6LKW7FLQ7VMKZYENE/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/51', 'v2.WKOSPCZTBGJC2LLRZXFMPZBNUJ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/52', 'v2.4FUJOORVQBQRIAEYJ2PSXSZYI2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/53', 'v2.DCSSUEUJHS4E6TF57FK2I6FDDS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/54', 'v2.VHA2BHDOUJLVDNGABG5K53RHHX/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/55', 'v2.VYNN3VBBWFJSNKN5VL2VCRJ543/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/56', 'v2.TBC73SDKX62HT46WRXJQYSCWTS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/57', 'v2.UM33SK4G4LD33PWAOBICHUPEWA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/58', 'v2.D5SGSPLUVFW6PPV2M5XWYRBQ4C/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/59', 'v2.7HXAZM4DPPPSKVQTUHYJOABZLT/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/6', 'v2.BLAMU6YSWYX53FSKKLNSMEVXYT/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/60', 'v2.4RTP5OIW266SVHAX7YHCXFC3LB/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/61', 'v2.3W5PCDU4JAIZRVISWVZIYA5WWI/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/62', 'v2.D7L6QKDN4GBA2KPCVLE5ZV7BS2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/63', 'v2.UFHPRSBTRBMTBW7TYVSKYNXAGY/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/7', 'v2.34FXSDJACWX7NEZMPVVFLD6M5M/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/8', 'v2.SKXJ3K4JYO4LEKX6DNKJ7PGTJ6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/trip/9', 'v2.ZAQEVU34Q5HQS2FLU6M5JBIAGH/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525042561),
	('~fleet/mail/0', 'v2.ZWQFBBBC3KMAF4HFAP4HN5XGL7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/1', 'v2.WGLTJ4ELLCZEGBKUYJYT253LWC/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/10', 'v2.ONI6IDAJMZP6WFZ2UWSI26NTGR/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/12', 'v2.RFLEL7L5Y6UKHKFUXSPGIPTNVN/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/17', 'v2.GSH566SDY6EQ4BY7OXJVYQNT6T/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/2', 'v2.QRGHSVZ42I3FWCD3UQMSLM57Y6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/20', 'v2.L46BXRY3EUUDZQ526MFQOOU4UT/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/22', 'v2.TTIIUOQW4AJKQ4EQJW4YFY34A7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/23', 'v2.TCBF7L7M62XGHCNUTPQSWOEGRA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/24', 'v2.W77PXKOQUUW2ZO6YKNFQD6MSGN/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/26', 'v2.JYJHIMFDF7XX5RCNLWLEAAD3J6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/28', 'v2.SNCAHPG2WWEQJTZABMQIILMMKA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/3', 'v2.OCB7U435RDEP5Z2A2BY67MZLMX/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/30', 'v2.WSQSJFUUBP7IYXE22KYLWC4IZG/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/33', 'v2.VQZ6IBI5R4SKHY3H6FPX5XY6HV/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/34', 'v2.J6LURMOGUR3WSPSG7HT4WIZEER/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/35', 'v2.LCZGKDNY6PFUADG3C3NX3LKIT4/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/37', 'v2.KQOGSKG2GQ2FKEO2AL44MELUIC/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/38', 'v2.QKL3GB77LBX7Z72EOOCC3ZU7S3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/4', 'v2.QQAEYZH7UHE2BGVQQNE6DBYMM4/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/42', 'v2.BRLM5UDJALMCDEDAAMWLZBGOUK/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/43', 'v2.SG3EEEH6UH6URYYDTBAKCF6JKL/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/48', 'v2.54YYVYXCIBCCNTPA5S4WP2VKLT/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/50', 'v2.WBTET4R76DMAC5W5MEBAHDTXR6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/54', 'v2.4EUILCYN73A3AEQYJTQFNTG52J/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/55', 'v2.A5IEAAUQY7HZXBGJKG6RFNQDQ3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/57', 'v2.YKETU7YZGHG7A2CWVM4XRTMVOX/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/60', 'v2.5LNVK6SCB3BOMM6SRHRN3ZR4G4/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/61', 'v2.WHSI6YOFORBOQKWS36RSID57SQ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/62', 'v2.V6FNHXOTPNJAHBRHC2YJEB3YJJ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/63', 'v2.D7MN23I2UIXLZZ25AJDG5KRFVG/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/8', 'v2.ENFULKZUS2R63ZA2OZ2ZJCIQPV/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/9', 'v2.NSHQQEJLEWYKFZAE5VP4TWKZWX/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/0', 'v2.LT2747D4E7VG5EIXRX5CNZXFUM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/1', 'v2.TCI62OXMTAZSRTVQWSUI22N6AM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/10', 'v2.6GLNSW4XYVFKS2OHVEPTATK7UK/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/11', 'v2.STMEWD5W4FRPCAFD36RHGVY465/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/12', 'v2.N4F7KNMWFW2DTLOGAV4MZ75IKF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/13', 'v2.WZYHQMB4FDUI52V4TNYRSHKODW/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/14', 'v2.CYYMXH7TJ4XMAWQINAQYQJ6LH2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/15', 'v2.2BTAKUQ3LUYK5UUFC6HKUNA73D/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/16', 'v2.VQQWYQSITD5DRES4QNJWD6JCDU/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/17', 'v2.XPZSXD7SLXIW4W5MVNLI52LQ7F/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/18', 'v2.HMQY3UECMHWTLW4C5WJAQDGRPR/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/19', 'v2.GOQP5CPJ35UXRHGN2VXE6TJKJY/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/2', 'v2.33YDZBI7TJRRO3AT55YGNB3F2V/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/20', 'v2.2KQW3ZXUAG5GWQONYFQNRG6XA2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/21', 'v2.DXO6K3EAZOI3W4S5BYZABKBO5T/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/22', 'v2.KLQYBNUY2X52STKQQH74GXMGMF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/23', 'v2.NX7YCM2LIR5SIDTXYZGAB45ROJ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/24', 'v2.RVXVZSQENOAEIJZWAOJ5JKQRQJ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/25', 'v2.SQYHT3LJ254P2JJ4XQ4PZGELZM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/26', 'v2.FD4P3BNL57SDGVTYYLIPZXCWGC/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/27', 'v2.JYOWLJN44AI5WMA5THIMZ7ATZH/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/28', 'v2.NLWWQFTHJE3VGMQMM56WLCXSDN/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/29', 'v2.7GR7PE7U6ONZGC7MHBJ754VX2I/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/3', 'v2.QBMA23WT3ZDQJ4LIE5SYE2VT7J/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/30', 'v2.QGIOOW7MWEEXYQRPFUFN3SFACS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/31', 'v2.TIE4CRZ52QIEJISK7IB23AVXXP/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/32', 'v2.WQ2QUP45VRNIEMPZOJK3ZWV6U6/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/33', 'v2.TE5RRODUSK6MNUHILWPNHMHQUA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/34', 'v2.JNGSLPISCTD2JXNDR3RM6TRNTM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/35', 'v2.62QOW7PFWVI7HUJQV5KQI3CWTX/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/36', 'v2.IBIQMBFCXNJEJWL36Y3IQXCNV5/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/37', 'v2.3VWAOMNDSS2O2CHIC3KQDLTAA2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/38', 'v2.UTPWV2GRHDPIZJ2GC6ZBAJAWHK/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/39', 'v2.Q5CIZIUE47O3YJ36R4MJCAMYMQ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/4', 'v2.T76GHI7UKKE3HH7JTEEKO4B65V/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/40', 'v2.X3KWKFQPLKTBFMUEK3DEP7OITE/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/41', 'v2.Z7WPELO4L4NINM6UCO3CBJ7IOE/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/42', 'v2.BEQOXW6PSWD23I5PQ4ZF37MSMH/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197);
INSERT INTO quorate_locks VALUES
	('~fleet/report/43', 'v2.IB3PUHYJTRKZLGCF2EGGA5WCOR/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/44', 'v2.RIL3ADSAQ5D6EQAH6L3QAY7T45/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/45', 'v2.YFVUPOJA37YKIL62UM3DRFOFY2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/46', 'v2.LDLRKCVEVTWEVQHWWXZYCF6MRZ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/47', 'v2.QY3Q35ARQON4OF4M3HAHDODYQ4/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/48', 'v2.4Y3VNI7H76KWLH4AVZW246RW72/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/49', 'v2.R5DO5G5OAIDUMAHVLI5OHYSH2C/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/5', 'v2.IPUXAVSSOFC73JXHKHP4DIXCE5/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/50', 'v2.VHXUCJKMZRCRKA22SYOFVE5CAM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/51', 'v2.JNHZQBU2HOLFPQ3SCX4UQX64OL/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/52', 'v2.RZINKL64T3YGWXS75DBQ4PVZ4H/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/53', 'v2.IFPON3SDP2PKDCKHILYSV45BWB/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/54', 'v2.E2M3PANTIFCK5LC2UHVIFH2IGD/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/55', 'v2.J7HCV5WIUOSTQUC2HU3CJBX3FM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/56', 'v2.VVW5DEGQX6ZRPUZSBP6LLUHTE3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/57', 'v2.JRGZ7SMKIGOGZS2LKSIPNM3MRQ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/59', 'v2.JFCVAI3RLB3YY2BQ2CQ4LTHWZS/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/6', 'v2.QSO6ETL2J545OD27WCAGSFDIR3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/60', 'v2.LW5ORE5W6K7NOXDDIQR33PV6DJ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/61', 'v2.V5B3JFMGXWRFNBXN6UA2UBTVVE/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/62', 'v2.XPBF5WE2FMIPZ7JKICZYPRFJ6Z/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/63', 'v2.VPEGOSEXFN7YQ47V5IL6VCJUWH/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/7', 'v2.J4FXPGOEQHQGUQKZKBXZ6DJ7QK/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/8', 'v2.FND5WO6NSDJAWNJSSNJ3L5UXY3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/report/9', 'v2.ZZP64D7X2HEFE2ZG2B6Z2UZI3C/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525087197),
	('~fleet/mail/11', 'v2.SDTQBADCSBMNI6SM7UTZSSXKLC/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/13', 'v2.ZKZ33CATUEEJGIHQYLGES3D5BL/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/14', 'v2.37ZC7QXRBKOWZXEXY623UGTIH3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/15', 'v2.P55MPLJSCJVFTSIXJBEIW2Y7TW/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/16', 'v2.RPHZ7JODVOPYII5A6HAALHZFCQ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/18', 'v2.RYKGYK2FJEHLY3BILT52K6SLZG/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/19', 'v2.2EJJE5LENL5J5CJMNGUHEXNH53/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/21', 'v2.S6QCLHRRXN7S56CGU3WZJMIEMD/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/25', 'v2.N5ADTN2ZRAASY4WV7YNNFLXD6H/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/27', 'v2.RCLONVIDPYDANH6ZRIBJ6PTNKP/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/29', 'v2.5TU5OC4JA5DJHGZE4TNPG6ZGEW/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/31', 'v2.S4SEQ4L2SSWLXKNVUCYYSMX73V/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/32', 'v2.YJCCPRBDCNNQKVICAZUYUQNQU7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/36', 'v2.4UX4SX3QUAVJ4DX7Q5AFEA5BFA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/39', 'v2.MVICGWXLQFNNYOOCLGHODJ25WU/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/40', 'v2.C23YMSGHP6LR4IFG3GNFCVE3YM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/41', 'v2.WYLOR2LB7RSYLPUKIIFEXARCZC/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/44', 'v2.BNEL735BSHXDCIWPWRCACOOUD2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/45', 'v2.LSSXSIRFHFUIYXVUE6YX476OZO/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/46', 'v2.XEF3DTW6BULHHW3CJW2YOIKMTD/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/47', 'v2.ED22FI36AQVTFOFNNQSVNU5OMV/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/49', 'v2.QS5X7WWUDRKM2RUVCJRDBBYGS5/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/5', 'v2.PCTKC3U64XPIPI526Z7IM6MOA4/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/51', 'v2.RMG5AQGQY3IA2UIU5FBM3V4XIB/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/52', 'v2.O7DIV6FQB7MV6S2TJR3J7PQ3N2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/53', 'v2.ZCNQ5J43CVSINXCIUXSKH6EUUM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/56', 'v2.NZ6XOJ2H6RVE4V6ZG36LSV3253/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/58', 'v2.AEWG3UQYPJKDA37RSK5AXQ65ML/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/59', 'v2.UGCPYBDLEDMH46JRAENZAIMPYM/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/6', 'v2.QNLO276QNZ56VCMWN4ICRIT3M7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/mail/7', 'v2.H3LR7R7T5X6PUBIAMWFC3I3V6M/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/0', 'v2.SPNLEZRVHUOMOBBTI7NIW4NJVT/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/1', 'v2.JDNMIZQAZCUYZ3V4C5GNJWTN3D/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/10', 'v2.X5ZK77ZWEMBLAWP66E3SWD2HXN/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/11', 'v2.QAP2R35LEYHR3FTN2BR7KJKUPU/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/12', 'v2.NWC4BWVZSLEPHIXOK3FKJMXXBZ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/13', 'v2.2LKVKS6ZTZBU6Y3XJPLOKWKCW5/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/14', 'v2.476VXLOXU2N22AVTVIJOUG2L27/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/15', 'v2.2X553ZJDT6JXMZJJWZ5GCRM4WU/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/16', 'v2.3JXRHTWU6MM3HNRPXSV6F4IFQP/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/17', 'v2.246FMYB5RZQD7D4DNTJVCYGWHV/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/18', 'v2.W7IKT3V7IM5TH6IGVRI3WCZJIU/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/19', 'v2.V2LBZMCEY5B75GZFCV3C36FL2Y/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/2', 'v2.EQMMHHKKDITSULYDDQUK3XE5XL/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/20', 'v2.2JXF5S26AM42RUNBLZT3WE753A/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/21', 'v2.HE5MTYPR3HLQ4DOUZG76543G63/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/22', 'v2.PAXA72WGKY4E2NLI6LCIMNSTPW/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/23', 'v2.BQOXUMNYY33RJGC2OHFPG5ZN4X/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/24', 'v2.EE5S7DSC6PJ3SSFPUAVOPAQWAA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/25', 'v2.2G6IMI5XXJORLDDX56L4LEZH3X/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/26', 'v2.NGWOHGBS7ZJZUE3LL4YG5KIJF4/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/27', 'v2.GVEKVOBWXFL6CCPP4FFM26VUWF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/28', 'v2.OFAHCE2QONA36L2T66PEKOPZAJ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/29', 'v2.GYPDL6NHGM7R4S6K5E5HLECVEA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/3', 'v2.HN5U5GS7EZCJNGEWIDVWKMYA4R/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/30', 'v2.JCN2M3XWJ6MLA7PNRMU6QHIRJK/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/31', 'v2.RBDB6EIG55UKENT663D4T5TSWU/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/32', 'v2.XGEYNGD3NJECHPQ5TDGDHJROHQ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/33', 'v2.LXSGARJ65EOGX6Z6IMZVK7SSBL/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/34', 'v2.H7GXH2LBPURBI2ZJENS4WFAES2/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/35', 'v2.DU5VA5ZU5H2MWAL55TOEW6LCBO/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/36', 'v2.OJTZX4U54JHMKBW3EBTUKOPBGD/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/37', 'v2.X4C4DOL44CT6PIXLGIFEHVU3DJ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/38', 'v2.PHH6EMUDBKG4JQP7H5V4O5OHCP/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/39', 'v2.4VPJFAFIMGEZ4LOWJWBM4W4QNG/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/4', 'v2.5VON72QQ2KZGYPJ6YRDXN4XW3E/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/40', 'v2.MBTE6EFSZMQOUS7HVNMXOT3UC3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/41', 'v2.IM7GW4X245RESLRKX7OS4AFGGN/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/42', 'v2.QJS2CBDRKH2LS6JZNNVUOGBIYB/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/43', 'v2.OOU5EBBA5ECQBMRNQ4KQEDBNI7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/44', 'v2.DS25OEQQKY3TSEJFYU5EWBQOXR/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/45', 'v2.GRSFWYI5S3BNOIF4W5KG4UDLVI/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/46', 'v2.6WC4EK7CJXZLILNC27SU5IZSUO/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/47', 'v2.DGSS3UWHNRRNYQV6XL4ZBP32O3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/48', 'v2.KPSU5I6H7I65GO5DCU6MJWH6ZL/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258);
INSERT INTO quorate_locks VALUES
	('~fleet/price/49', 'v2.55INV2MIC6IYM22Q6VZ3DAXGES/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/5', 'v2.ZQNBL5KHCVBGGIBBYLFCR6TT4P/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/50', 'v2.7MV2DHTTW2JSCVNNEYGNK6K5RH/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/51', 'v2.PTTIZ4T573227ZEWFZSI2XNUWO/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/52', 'v2.VKFBIIYGH4FYH36FUJ2AQKC6UG/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/53', 'v2.2AZ33QCCO4ZISFMHQ72KGT2RAA/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/54', 'v2.CP5D4UCQYT33RHINIDTMF7WJ3M/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/55', 'v2.Z5GLNSWYBXJSNABMWPWFGRDKQB/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/56', 'v2.EBZ5EDQSE7VEXPXKCRNS7JH7XB/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/57', 'v2.VUI2SPQQD3TJTHUHBZXDQPWTV3/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/58', 'v2.S5SE5PCLAANUPVBCAYHWNFZSNI/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/59', 'v2.H3JFQQZDMXNQZLEHRGRQ2PNY66/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/6', 'v2.Z3QSW5GDUQZ7GF5NSF27YAPDMF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/60', 'v2.IIRDZAHS7NDB32UNX4EP7RKEIW/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/61', 'v2.6PMM7LQVZE3TL5QPCFBFMCRCPL/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/62', 'v2.4ZSKMKXPFAFP2ST25BC4HZYMNF/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/63', 'v2.B66FXGSG5FAXGQEMMMT43A2CTP/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/7', 'v2.PRZH7P3EVXT2LOHRPAMVM4D4IZ/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/8', 'v2.GEPGN52E47QJIWSGWLJ3WCQO43/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/price/9', 'v2.5XAQMUEYTDATWIS4UMVWFRNQVN/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('~fleet/report/58', 'v2.7ANKSA2KXTYPGCDWYVNH52NAH7/v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525098258),
	('fleet/permits/0', 'v2.CWRLPYF5HIOIK74ACAD6XSEYUI@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 1, 15000000, 1798546525507517);


INSERT INTO quorate_migrations VALUES
	('coordination', 3);


INSERT INTO quorate_permits VALUES
	('mail', 'running by group', '.', '01a2c1b9d2b4e24704c51bdd4d18d6f2', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798546510514400000}],"limit":1}', 1798547110514400),
	('mail', 'rate per 1s by group', '.', '01a2c1b9d2bc5218e6caac955570e1c5', '{"next":1798546510481828000,"interval":10000000}', 1798546510521828),
	('mail', 'running by group', 'acme', '01a2c1b9d2bcbc85ca3f4a42314e0967', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798546510521828000}],"limit":1,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798546510521828000}]}', 1798547110521828),
	('mail', 'rate per 1s by group', 'acme', '01a2c1b9d2cb9c729350febdb32bf8c6', '{"next":1798546510498869000,"interval":10000000,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798546510538869000}]}', 1798546510538869);


INSERT INTO quorate_replies VALUES
	('price/1', '1df08068f11811e0db3536b89b4f21e1', 1798632909738, '{"value":"3 euros"}');


INSERT INTO quorate_rwlock_holders VALUES
	('~', 'r', 'v2.PWR2N2T66ZPMX4MREEJRXWF65N+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546524901624, 0),
	('~fleet/trip', 'r', 'v2.PXBCZCEVPMY6WG2GRP36ZQOTZ3+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546524911430, 0),
	('~fleet/export', 'r', 'v2.PLAF3TY3BGQWZ36BNXZTIOPPW6+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546524938614, 0),
	('~fleet/mail', 'r', 'v2.XV6KLGZ4EMUDFU3SMJWDSHVZXH+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546524938614, 0),
	('~fleet/price', 'r', 'v2.6VQSCX6BFNIXKHSLIKOZH56NJH+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546524938614, 0),
	('~fleet/report', 'r', 'v2.3WKW6GI52RBODK2GDSQR57LLZZ+a-7-kspusaeqr8q0~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 1, 15000000, 1798546524938614, 0);


INSERT INTO quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/trip', '', '', 1, 0, 0, 0, 0),
	('~fleet/export', '', '', 1, 0, 0, 0, 0),
	('~fleet/mail', '', '', 1, 0, 0, 0, 0),
	('~fleet/price', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 7);


INSERT INTO quorate_sent VALUES
	('~00016653/2ae5a5359a4baef9efc54cca71d4bf8f', '4650'),
	('~00016654/2ae5a5359a4baef9efc54cca71d4bf8f', '4650'),
	('~00016654/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f', '4650'),
	('01a2c1b9cfa9eea13d00be90dce2606bebb6', '4676'),
	('01a2c1b9cfa9eea13d009792cd4a68f7e19c', '4691'),
	('01a2c1b9cfa9eea13d0016256682450d81de', '4693'),
	('01a2c1b9cfa9eea13d00502b28c1d0a3397b', '4694'),
	('01a2c1b9cfa9eea13d009703a7c7bb4edbdf', '4695'),
	('01a2c1b9cfa9eea13d0084ca41f2ca2fbe8a', '4697'),
	('01a2c1b9cfa9eea13d001b4b28c0cd22b826', '4700'),
	('01a2c1b9cfa9eea13d004d529760af1eaf69', '4702'),
	('01a2c1b9cfa9eea13d008dca455745d4aa55', '4705'),
	('~00016653/609909b24b4fa2727596a0dd4942e4fc', '4705'),
	('~00016654/609909b24b4fa2727596a0dd4942e4fc', '4705'),
	('~00016654/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc', '4705'),
	('~00016653/fa3ea9dad0bb94c43b77053a3bfd1479', '4706'),
	('~00016654/fa3ea9dad0bb94c43b77053a3bfd1479', '4706'),
	('~00016654/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479', '4706');


SELECT pg_catalog.setval('outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 17, true);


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
