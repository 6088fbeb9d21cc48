-- Written at 2026-12-29T12:15:27Z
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
	('quorate/fleet', 'quorate/fleet', 2, '01a2c1b9fac5d356659571816aa23b4d', '01a2c1b9fac4086ebdf5bccbfdfb982d', 1798546520772104, 1798546520772104, 'PENDING', 2, '', '5012', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('parcel/11', 'parcel', 1, '01a2c1b9fc22ce7a1d7b926cb859865e', '', 1798546521122775, 1798546521122775, 'DONE+', 1, '["done","","erased"]', '5040', '{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"f8de8871b5d932a5d2b2f4607f2906fc","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546521017,"input":{"$value":11}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546521.1226618,"finished_at":1798546521.1227322}'),
	('parcel/5', 'parcel', 1, '01a2c1b9fc282b7385d2c3a5d1bc682e', '', 1798546521128719, 1798546521128719, 'DONE+', 1, '["done","","erased"]', '5042', '{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"2d67d5d92fea9dec19346f742a771c2a","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546521017,"input":{"$value":5}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546521.1286473,"finished_at":1798546521.1286917}'),
	('parcel/2', 'parcel', 1, '01a2c1b9fc2840e4bbd5e169eb0cb1a2', '', 1798546521128945, 1798546521128945, 'DONE+', 1, '["done","","erased"]', '5044', '{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"e099d88c8e3e299a757488dfa2824c36","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546521016,"input":{"$value":2}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546521.1289098,"finished_at":1798546521.1289265}'),
	('parcel/3', 'parcel', 1, '01a2c1b9fc28d95e4f0193515bbab604', '', 1798546521128990, 1798546521128990, 'DONE+', 1, '["done","","erased"]', '5044', '{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"ab7005f0b231d265b5b89601d156c35a","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546521016,"input":{"$value":3}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546521.1289544,"finished_at":1798546521.128972}'),
	('parcel/4', 'parcel', 1, '01a2c1b9fc29fd71f8b7fa86f2b29eee', '', 1798546521129038, 1798546521129038, 'DONE+', 1, '["done","","erased"]', '5044', '{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"4a597555c6a19980e21c3f83ed839d68","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546521017,"input":{"$value":4}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546521.128997,"finished_at":1798546521.1290271}'),
	('parcel/6', 'parcel', 1, '01a2c1b9fc29a6c49392a7e5496ade48', '', 1798546521129152, 1798546521129152, 'DONE+', 1, '["done","","erased"]', '5044', '{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"d75998d44bc1746433b902e99da738fa","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546521017,"input":{"$value":6}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546521.1291106,"finished_at":1798546521.1291285}'),
	('parcel/7', 'parcel', 1, '01a2c1b9fc29f33e699013f25564e4ac', '', 1798546521129192, 1798546521129192, 'DONE+', 1, '["done","","erased"]', '5044', '{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"b4c9d69cd9793c0eb45c9c36104fccff","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546521017,"input":{"$value":7}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546521.1291592,"finished_at":1798546521.1291811}'),
	('parcel/8', 'parcel', 1, '01a2c1b9fc292a909ee0ede13bbaf980', '', 1798546521129098, 1798546521129098, 'DONE+', 1, '["done","","erased"]', '5044', '{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"53785be66e64505234869ae44503a81d","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546521017,"input":{"$value":8}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546521.1290505,"finished_at":1798546521.1290874}'),
	('parcel/9', 'parcel', 1, '01a2c1b9fc291f307c82dfaf9c70b358', '', 1798546521129256, 1798546521129256, 'DONE+', 1, '["done","","erased"]', '5044', '{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"c8daa2dd84dc94d35926d47c081efda4","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546521017,"input":{"$value":9}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546521.1292057,"finished_at":1798546521.1292434}'),
	('report/done', 'report', 1, '01a2c1ba005bd9d33c33b7a563ba6835', '', 1798546522203178, 1798546522203178, 'DONE', 1, '["done","",""]', '5184', '{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546522163,"input":{"$value":2}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546522.1809947,"finished_at":1798546522.2031305}'),
	('counter/1', 'counter', 3, '01a2c1ba00b4af078833fd4e32e53146', '01a2c1ba00adb3d88cc961505f82903d', 1798546522259373, 1798546522259373, 'RUNNING', 3, '', '5211', '{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546522.2593157}'),
	('asking', 'order', 1, '01a2c1ba00d0a55ce6a2e48de34542d5', '', 1798546522320807, 1798546522320807, 'RUNNING', 1, '["","/amend;is=receiving;since=1798546522;v=1",""]', '5216', '{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798546522;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1ba00ca021ea59df6e472962707","entries":2,"wake":4952146522320745,"build":"ggol9p.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546522320699,"ended":1798546522320700,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798546522320744,"due":4952146522320745}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546522.3206606}'),
	('calling', 'order', 1, '01a2c1ba00d3f05f746fb25b81dd51c0', '', 1798546522323242, 1798546522323242, 'RUNNING', 1, '["","/charge;is=awaiting;since=1798546522;v=1",""]', '5217', '{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798546522;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1ba00bf06c161daf9667d98bc94","entries":2,"wake":1798546582323159,"build":"ggol9p.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546522323099,"ended":1798546522323100,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798546522323159,"child":"charge/1","definition":"charge","event":"8e56be842a9411431ad1c5dc1d023950","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546522.3230264}'),
	('busy', 'order', 1, '01a2c1ba00f7ffab973db09e581293cf', '', 1798546522359740, 1798546522359740, 'RUNNING', 1, '["","/pack;is=running;since=1798546522;v=1",""]', '5219', '{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798546522;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1ba00d127e69c2d87af6cec175a","entries":2,"build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546522359656,"ended":1798546522359657,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798546522359702}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546522.3596065}'),
	('continued', 'order', 2, '01a2c1ba013c786e83a9f201710e1bc8', '01a2c1ba0112747380aeaa155c8898e0', 1798546522386658, 1798546522386658, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798546522;v=2",""]', '5232', '{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546522;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"c6b3d003cd9a3d3c5d648ce73ff2ec53","entries":2,"wake":4952146522401284,"mail":"none","build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546522386608,"ended":1798546522386609,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798546522401282,"due":4952146522401284}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546522.3865147}'),
	('answered', 'order', 2, '01a2c1ba01661fec1fdc0c1f383b6089', '01a2c1ba00d26a7e08f12ed13edc5a5d', 1798546522322591, 1798546522322591, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798546522;v=2",""]', '5245', '{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546522;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1ba00cfa1e283166670e02a8097","entries":3,"wake":4952146522433238,"mail":"none","build":"ggol9p.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546522321699,"ended":1798546522322492,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798546522322521,"ended":1798546522433062,"due":4952146522322522,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265bba8d99cd3ed8d06b","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798546522433237,"due":4952146522433238}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546522.321671}'),
	('shared', 'order', 1, '01a2c1ba011e592debfc96ab0394be4a', '', 1798546522398448, 1798546522398448, 'RUNNING', 1, '["","/go%20on;is=receiving;since=1798546522;v=1",""]', '5225', '{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546522;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1ba00fb450a6daf45c2f32f4e8f","entries":5,"wake":4952146522396803,"mail":"none","build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546522396626,"ended":1798546522396627,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798546522396686,"ended":1798546522396733,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798546522396753,"ended":1798546522396771,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798546522396780,"ended":1798546522396793,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798546522396803,"due":4952146522396803}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546522.3965704}');


INSERT INTO quorate_cache VALUES
	('~retention', 'job/charge', 'keep 0 through 0', 4952146521092179, 4952146521092179, 0, 0, 1798546521092179),
	('~retention', 'job/parcel', 'keep 0 through 0', 4952146521110188, 4952146521110188, 0, 0, 1798546521110188),
	('~retention', 'job/ping', 'keep 0 through 0', 4952146521127265, 4952146521127265, 0, 0, 1798546521127265),
	('~retention', 'job/report', 'keep 0 through 0', 4952146521211234, 4952146521211234, 0, 0, 1798546521211234);


INSERT INTO quorate_erasing VALUES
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


INSERT INTO quorate_inbox VALUES
	(34, 'order', 'busy', 494660523776, 0, NULL, '{"id":"01a2c1ba00d127e69c2d87af6cec175a","kind":"start","created_time":"2026-12-29T12:15:22.321407438Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-29T12:15:22Z in process 16867 on vm,until=2026-12-29T12:17:23Z', 0, 0, 0, 0, 0, '', 0, ''),
	(33, 'order', 'asking', 494660523790, 4952146522321, 'workflow', '{"id":"791ee985608d1847897e16940a09c49f","kind":"timer:workflow","created_time":"2026-12-29T12:15:22.320771275Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(37, 'order', 'calling', 494660523831, 1798546582324, 'workflow', '{"id":"8aed4cb29c3f0a925b3907341682aaae","kind":"timer:workflow","created_time":"2026-12-29T12:15:22.323218374Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(42, 'order', 'shared', 494660523796, 4952146522397, 'workflow', '{"id":"14838bca8c5aca4f64977ccae0726919","kind":"timer:workflow","created_time":"2026-12-29T12:15:22.39836321Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(43, 'order', 'continued', 494660523808, 4952146522402, 'workflow', '{"id":"a82f83184009820b6cec763894e50534","kind":"timer:workflow","created_time":"2026-12-29T12:15:22.428080905Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(44, 'order', 'answered', 494660523806, 4952146522434, 'workflow', '{"id":"f392e726f675b4aee050a48b03694496","kind":"timer:workflow","created_time":"2026-12-29T12:15:22.470333744Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(45, 'order', 'busy', 494660523776, 0, NULL, '{"id":"0e3e063d3478937f00fba450353e3f8a810d7d3ccaaf813e","kind":"amend","created_time":"2026-12-29T12:15:22.480176771Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(27, 'report', 'report/open', 110514989836, 0, NULL, '{"id":"01a2c1ba00683a8a364d47849643a8e2","kind":"start","created_time":"2026-12-29T12:15:22.21671713Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-29T12:15:22Z in process 16867 on vm,until=2026-12-29T12:17:23Z', 0, 0, 0, 27, 0, '', 0, ''),
	(28, 'ping', 'ping/1', 96065325337, 0, NULL, '{"id":"01a2c1ba006af2392e7e361a411aa8ac","kind":"start","created_time":"2026-12-29T12:15:22.218586635Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-29T12:15:22Z in process 16867 on vm,until=2026-12-29T12:17:23Z', 0, 0, 0, 0, 0, '', 0, ''),
	(36, 'charge', 'charge/1', 828025041169, 0, NULL, '{"id":"8e56be842a9411431ad1c5dc1d023950","kind":"start","created_time":"2026-12-29T12:15:22.323194749Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}', 0, 0, 0, 'running since 2026-12-29T12:15:22Z in process 16867 on vm,until=2026-12-29T12:17:23Z', 0, 0, 0, 0, 0, '', 0, ''),
	(46, 'reindex', 'index', 315329055787, 1798546527480, NULL, '{"id":"01a2c1ba14f8e0b00d0d7c780594199b","kind":"start","created_time":"2026-12-29T12:15:27.480920627Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(47, 'reindex', 'index', 315329055787, 1798546527483, NULL, '{"id":"01a2c1ba14fb6d1bd1a1f30ccf249cf0","kind":"start","created_time":"2026-12-29T12:15:27.483735756Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(48, 'reindex', 'index', 315329055787, 1798546527484, NULL, '{"id":"01a2c1ba14fc49577d22f9b8ca5127dc","kind":"start","created_time":"2026-12-29T12:15:27.484797226Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL);


INSERT INTO quorate_labels VALUES
	('parcel/11', '.parent', 'erased'),
	('parcel/5', '.parent', 'erased'),
	('parcel/2', '.parent', 'erased'),
	('parcel/3', '.parent', 'erased'),
	('parcel/4', '.parent', 'erased'),
	('parcel/8', '.parent', 'erased'),
	('parcel/6', '.parent', 'erased'),
	('parcel/7', '.parent', 'erased'),
	('parcel/9', '.parent', 'erased');


INSERT INTO quorate_locks VALUES
	('~', '', '', 0, 2, 0, 0),
	('~fleet/charge/0', 'v2.ZBO5CARPIJAKVWSFUSFHV22T3R/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/53', 'v2.OS7DK6KELZE5OYLDMG5V76ANWH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/54', 'v2.DOIYYAM3IITC33XPCZQSIEZQWK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/55', 'v2.CO24DNPDDFDJFSBJQUE747A2U5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/56', 'v2.U5A4RGDRCRQL5HN2QOTI76ENUT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/57', 'v2.7HN5N6OJNNYEWLLAQQFMC4S2HC/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/58', 'v2.736AI3XGSOBDVTRMQA4WBRK4RX/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/6', 'v2.AECYYFIXKH3Y4JXMXVBMM7YCYM/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/61', 'v2.HWMSY7KOYPENL4OXTDRGM434HY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/62', 'v2.WURGCCNZL6HRMII5JYD25GMSNR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/63', 'v2.VBR5JWH3VOJ5C5CIDRZSDXLI53/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/1', 'v2.5MOOSQP7YK2VCZ4TNLT7WW23IW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/10', 'v2.A7FAHBRKV2YP6BZTKHLOEPVJHQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/11', 'v2.GOD4CHBVQGF2BTRFLU3XCMJDZQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/12', 'v2.KCUGDQV6AMLISNAO2AQ7WQNEOL/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/13', 'v2.HRN5RBVJBGNNBXHWBKNQSGDPKR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/14', 'v2.RRKBH2WLTUANIJP5D7TBCD7U7G/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/15', 'v2.OEGGG7TOAGJLGZ5IK4JY5VXP2N/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/16', 'v2.7JTJ57IFWA3HYNOBFEE6PDNTAX/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/17', 'v2.65FWAMNOA644H77P3QW7XGONRL/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/18', 'v2.M5754FNGNXY5YI7W4PUKP3VKJ3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/19', 'v2.5BEQZC7J6WZJESHO5W6IGFQJR7/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/2', 'v2.5W7RYNAN5MDOSVYDY3NGATHDQU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/20', 'v2.IAIPXHFMJRSMHDRF5MICXAISRR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/21', 'v2.6S6AMISCMG6DPCU7K7PGYCAPTE/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/22', 'v2.SIWED3YPZTIIBMUO3CKWMMSHF5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/23', 'v2.Z2V5EBLZGY3622KME2BJEAWOLE/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/24', 'v2.IIPFFUWTPO7XKFFRAMVJHUJN36/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/25', 'v2.M6LMRJSDPVDWZZUGPNLL7AXERO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/26', 'v2.O3NU3T54KWYDXDL44W7HQRBBYZ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/27', 'v2.JUKS2S74KK2ZO76LBDGOHSIIFB/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/28', 'v2.SCYQDGE357FA2W46W5VFAILORK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/29', 'v2.YRDYM27RSD2YXVA5GGRBFUO6WB/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/3', 'v2.RK3CXXZ5OSTX5WQD7ZXM3CTXY6/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/30', 'v2.5YIPSACKFY4HX3WQCKGR2KY6PQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/31', 'v2.POPS76DBUNYGO7SQHITSK4UAWW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/32', 'v2.DOEYWG34SLMWG2ZVI3OUP3KBPZ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/33', 'v2.JBJZ2KA4ECR6QSHXBLJPO22J3N/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/34', 'v2.6ATGSFJQWU2XZTIX32XA7OZZG5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/35', 'v2.ZJ3RFKFAVYQMTHKA75ZFYVTUJE/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/36', 'v2.ML7XSYBB2KUEJM7BGFDZGVKGII/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/37', 'v2.T3POIWFZ4MAMIQADS5EU6U2XQP/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/38', 'v2.3STOQGK4FBTNMWDVXFE7BSGCCO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/39', 'v2.QIPJBZOI55O5RX5GDZHVZVZXA4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/4', 'v2.WDQYPDB6QEXKTOMNKYT2IFJMGN/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/40', 'v2.6U52427W2VMUOSQEDJVFPJIQWC/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/41', 'v2.24DZKN7JXAF2G2XHOQFIZAJBUK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/42', 'v2.Q732XZDU6FXCCAHOEQNHZTD2IY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/43', 'v2.NKUV7SR4HNHWUSJO3M5WXAEJHX/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/44', 'v2.OHPNBKOESGY2PFVZODHNVFXHAA/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/45', 'v2.GZVIY4FIUJWU7BR2L2K7C7SK7X/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/46', 'v2.SR7E7M7NFR3T4MNJVBYSLCEPWM/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/47', 'v2.XAY4RTPTUH6EX7AQ35PFR2FGIP/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/48', 'v2.WJ4NBOFDGBJISNZYFSYMOPPZ6P/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/49', 'v2.MV66CF7PCM4OH5PJE72UBIONXI/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/5', 'v2.U7RHUATEIIGQH7DS5GIJQF4YK3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/50', 'v2.6R2CKSFYEDBKOVI5LJQQX23X3R/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/51', 'v2.JE7BDEHQV4R4PKV3EH7EFWZYXY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/52', 'v2.6J32VGQJREWR7XC7N4OAGVWVK6/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/53', 'v2.WCCLGQPBGYCBEAYFO2JCY3GHJF/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/54', 'v2.3NZS337EYSGWYWMWRO3BYYE4FY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/55', 'v2.WYAS63BEMCG6G4SNIBBSUPLZJJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/56', 'v2.LPYGATFD6MOKV5ATRLCASBXOAF/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/57', 'v2.6CD3TZQ5I6VUSPHC26IK2HQZAU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/58', 'v2.LFFHS3UNLUB2P7LXDR6DZACV5Z/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/59', 'v2.5EVMWGXIME47PTFUMRGFADQ5XN/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/6', 'v2.ACEZNWVGSC7BWZX3INCWLIWPP2/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/60', 'v2.IY4JD6O6EMYRMPKDBAUVLZOI6R/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/61', 'v2.X7NHH5UDGEMPC5CX2HKT3X6BZA/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/62', 'v2.WOUDXJ6K752LTGRONHPFFMHCNF/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/63', 'v2.K3NOQIFZA6LOLPADA2CTNZ2G3Q/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/7', 'v2.JPRQ3WW6SBYVZCJXLWAOV25FRT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/8', 'v2.Q4QUN46RLVRV2U22H6OIQX7ITC/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/9', 'v2.RROYP3DH3F32GRFUPN745IYXN4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/0', 'v2.TQP46TLLRC52TJTNDLD5UUMWIT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/1', 'v2.WS7CFPVWBIT7VD7GSJZXXX33ZJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/10', 'v2.HM7EPPCBNT24ACIF5XKQRYWMOM/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/11', 'v2.PSEPUIIGRF62T24QEAHZ3EOC24/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/12', 'v2.WB6BSGSGRY2FUWIGOXMXQBUYHE/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/13', 'v2.IIMEW5JQ5UZ4O65HCUMPVVKFXY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/14', 'v2.PIP7YPFQ66ZQXKTLHBKT4ZXRAV/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/15', 'v2.ENCG7F2ZMSAN5P7SPRYEAQBWZT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/16', 'v2.WTC22PUWF35BXAACWYNQTZLOIH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/17', 'v2.W4SBAEWWCTQZOUBJGQ2ADO32OJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/18', 'v2.DM54L55TOBHN7XBEWWZQIQVGIZ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/19', 'v2.SB5X7WCM753HTO6TQOAUFO5SBH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/2', 'v2.2SITHUQVYIEUMVSPOBQ5Y3VLY2/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/20', 'v2.BW4T7GIYLBILBAB7SRMO6WVUC5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/21', 'v2.E37ONT527BS2LIQFDTERNQVVK3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/22', 'v2.35LUSNEH4J4SBPYT3S4WYABXMF/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/23', 'v2.EDEHCTE5VWOOY6LCZFF3UB7OGR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/24', 'v2.6P4ALSVAOD3YBG5WUZVQFK32ER/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/25', 'v2.LYNKQKBGUYUI4A24SHTMK4KQ3L/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/26', 'v2.HI7PC5M3YJQ3OWSVOMT5SEVRVK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/27', 'v2.PDUFZCTDNIKC46HKMKGMZKD6DF/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/28', 'v2.3HGHE6CBCUWQHQNPIUR7YO5ZEJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/29', 'v2.ROGRXCSCXMQHRQMV23OWDHYRHT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/3', 'v2.A4YF25WZL5YXTUVZP73F43K37P/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/30', 'v2.AYCMIC7P2PGFXZPTICDVDAYQ47/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO quorate_locks VALUES
	('~fleet/counter/31', 'v2.OCLKVAVBD7PK5Q5FUIQKADEGST/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/32', 'v2.UBM6YVS5FR7JKF2E2T3GP5NV5W/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/33', 'v2.6C6QHRNR7APDX5EOOWGFVPEBIO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/34', 'v2.IZ7BUPEVYASHXYBIHPFAYISQ6U/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/35', 'v2.P5A63TQE2YYO2D6GDPKEAGKYNK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/36', 'v2.5BOO5DSYUNFZ5KLOPH64ZVBC57/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/37', 'v2.ZGMEMMMXJIRBPK3DDNRQ5FQ4YZ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/38', 'v2.N76TMGNMLPPHEAPASBCBJJGZIQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/39', 'v2.JA5QNVFBUMOJNVO2OWHVNMPGN2/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/4', 'v2.M3KRSTAAHJF4UXI7BKHY3JZYI5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/40', 'v2.VBEKVEZFNWIQWQ7HQ7BPY25R2X/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/41', 'v2.VM3E7REUORZOUXLFMW3YCFL7QJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/42', 'v2.VLMNOTBNTIOMQY5HA4ITIP5BJS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/43', 'v2.CG2LPCDBUPEYW32BQCSKTT53IB/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/44', 'v2.6A62Q27RQXJA2CDRQDYT535XFR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/45', 'v2.ZFEM5TNUMCWNVZPGTN64EMB5TU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/46', 'v2.54OPJQX4RSSBIC2ZJKDQWTSM3V/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/47', 'v2.MD3CCT7QE6MNBFPQUKP2WRNXFO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/48', 'v2.PB5QPQBDO6F2OXQWF6ZPC6LGCX/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/49', 'v2.XPCXJJYS3OWDJ7MUATQU5ZZOHR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/5', 'v2.UHZLVUTNGV3QFBBKW32STFW2AT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/50', 'v2.IVBYQ4JGMIYVOA2ILAMNX5YXYT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/51', 'v2.CYEPZCO6NJGC6KN2MYVDWZUIQ4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/52', 'v2.TL5TU3K43QVAWPZAAKKQEPOFSZ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/53', 'v2.73LAL74U6BD5SNAYDULX37XXP5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/54', 'v2.TU33DV6QQRX6K7JFXPQZDZWDCO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/55', 'v2.MSXKSC4Y6XLZZJRZ4ONLVIWLCQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/56', 'v2.2UQNSO6DTM3H2OL2YMLH67ZMGQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/57', 'v2.PDV3BJVKI7MGOIDTEC7RAIP7AQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/58', 'v2.SQBOZTMCNLWGUI4GLTPGRLKJ2P/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/59', 'v2.JS7W4RLLF6FR3RGIJ5GNE43GK4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/6', 'v2.YE74WPKNSP33BBLO5D4DMKC3WO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/60', 'v2.FH5RLU5HEF2SIDDAXLSPS76BGX/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/61', 'v2.3LTCI447UHNJV47RPB2B5VR77F/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/62', 'v2.HGI52RXPFXVILJHNKDQO2B3FDS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/63', 'v2.Q5LH4DU3FMK2J3MMWBLCI7OTOD/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/7', 'v2.LDJYHPD5OCAYZK3FYR5CQLM36S/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/8', 'v2.PGMSPHHPU7HPSRVGYJA4JARCDW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/9', 'v2.2CIBVYUXDQAGT6WZ2PYZAKIDJW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/0', 'v2.CUMJ723QOBFYBK3H3TZMNUYGGK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/1', 'v2.ID7FPN3OZLLEHUFPH4WLR3RXK3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/10', 'v2.WPNVSOH2GLQZVZTG2QXRNVTTAB/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/11', 'v2.FVFR2MGNNVB4VBJRPL4X5S5JXY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/12', 'v2.LLLO34VAAJTCAP27V6QB4C2DAX/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/13', 'v2.YLKK6KZXWHUSKJB445EDXGBJ6Z/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/14', 'v2.256O4VR7DUV7LSDGRBYD7HBQ4M/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/15', 'v2.B5INUYLPKUNO4SSH4EOQTATZ7P/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/16', 'v2.NRUGBA7ZHZUOGNVTRM4D6A3SJR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/17', 'v2.HWJIPUEIVBGLVBTUVT2NHUIC3N/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/18', 'v2.PZTNMR633RULEDHRQVMPJWYP76/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/19', 'v2.ID6ZVI56EOCHJIRUBXY5XSLUHP/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/2', 'v2.ZVXFNFSINKKIFDAFYDG24DMMPW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/20', 'v2.PB3ERKJ2WZ677P2QSMJV4ILQL4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/21', 'v2.5Y5UXFZIZ4R5MFKXJTVXEL5KHW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/22', 'v2.4JOURKD4FW6B2IAYNQ4C3USO7P/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/23', 'v2.WAPD2YSZSOKFWRS725CJYWI65L/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/24', 'v2.HJHBXEKBAFUZ7VS32SHW4BDSBO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/25', 'v2.QALGG2TZSF6HYIJ4GKC6QP4IFW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/26', 'v2.SP73NWH62YR7IKC746GLJIZ6RU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/27', 'v2.DXGDIFBWJWHYF3L4XERJ2U6QEU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/28', 'v2.KZ22FQUNYK72FWFVZUX6UCZZJH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/29', 'v2.6ORZNS2SOPINCL4KZVRAQJ3QPN/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/3', 'v2.MNY56SY6VYEMCSADPJMEWOGYCH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/30', 'v2.L5YDYZMGLXDVB2YVMC7SVJZFPX/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/31', 'v2.S6TVTLEIVIK2L3SFY6MGVY4UG2/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/32', 'v2.57VCFYNP4ARCHCJZD7EIVJHVFD/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/33', 'v2.PEJIZORRWNIFUHGPEQU45EWQI4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/34', 'v2.RBJE5SG2DJVQKKYUSGRM6VIJYE/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/35', 'v2.ABMOEXLXNDBVWGUANEPTCQSFCS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/36', 'v2.R4WU22DOPPAX377GUEO5PDJ3A3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/37', 'v2.ZA4RUK7X6EAX5QH6FKU6NTRDCY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/38', 'v2.R3CBK3QCRINCN2SKHMLVD2KKTS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/39', 'v2.BBHIKEHYWOMO3Z4FPCUQH3XMX3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/4', 'v2.PK6CMNUKBQJND2DOCSMZ6BYRZ2/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/40', 'v2.ZS6YF65ZBDRBAVKFX2VIDHCAJ2/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/41', 'v2.EXLOJE7J57KQBWEAFPECHHSNPJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/42', 'v2.BXQOK5FQ2S4VT57OSIDCMQ2S42/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/43', 'v2.UF4VWEWTRJY7WLJHTPWEGRA2JQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/44', 'v2.TD54MIWR7H22KECM4PE7NE6RG6/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/45', 'v2.P4P7SIJICBL6OBUHRJ7NM5YT6P/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/46', 'v2.37KGHDH4242JOF5KMB3J6T5WF5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/47', 'v2.2CYE5NOMUWDUZT7MHPHSZ6EM3Q/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/48', 'v2.OE2RLYBSG6CXWHOIZPZB3COJWH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/49', 'v2.K2ZJVJBM3E2UAXGJF2BWME4OC3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/5', 'v2.Z45ZZZTFK3IOO54QIH5HWS6F33/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/50', 'v2.RMQD42JTYNGSGCJURV3HGOAO4T/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/51', 'v2.R7ALHWXOKBWPFZT2CGGAVMSEZQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/52', 'v2.U22ZXCJ4XXHJENV4YEO4VPZALW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/53', 'v2.KDEIHT3Q35OCARJ3LIFQVITTX2/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/54', 'v2.PM6QNMU7DAPG6XUNDHEDHLA3G7/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/55', 'v2.CT4LX2WE7SZCATDVNHZN7G6BXF/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/56', 'v2.NDFSZ356EDBUO4OK2O55O36KOA/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/57', 'v2.Y6YOKLA6ATHHLRDUJ7CBZLEQ5D/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/58', 'v2.HCDXZQN56BTUOBKB5DBAJ26XZ3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/59', 'v2.77WBYCQSUOGCWFPTZJFQOHYV3X/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/6', 'v2.QN26YBUV4R2VGBNVSDD6T3XM24/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/60', 'v2.5J6N3QPNTTRCSAEWGUYTTLM7KP/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/61', 'v2.U7HBFKVJXCFPEOCD35ZTJTZIGK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/62', 'v2.GMLMIGHEWLEGFDIXQ2B2EY7G53/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/63', 'v2.JXTIB55ULS65Z676HRMTTWJSYW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO quorate_locks VALUES
	('~fleet/order/7', 'v2.S7HBBUZ2FNQ4IZGNN5DG2RJ3MY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/8', 'v2.JLNCXLYP2CSM4IM6SBETYKH27X/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/9', 'v2.JPATMLFYQF3NAFFQZIR24V25V5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/0', 'v2.UWVQGXS7QT667OZ5TE3BBXNDGO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/1', 'v2.WCTOFGSM4DW6S3HICM6G4CT2YR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/10', 'v2.J7MQI73JM4LTU544IDM74Q42NB/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/11', 'v2.6PHVFA52QNC5RF4RJSTXPUJP7N/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/12', 'v2.4SNJU2URLL6QYIA3TC3L2IGVAY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/13', 'v2.JRFHJ23JG4QE3G525AVPEUEW6R/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/14', 'v2.NGFA733GO55UI7WKCVUWHT3YVD/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/15', 'v2.BXSCHVMCOQNLV3RUCARDQKWTWT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/16', 'v2.2ERLBDN6N5OYYBGORDSPVXJIKH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/17', 'v2.NAKAON7XC4LBAH6DD7EJ36GF7P/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/18', 'v2.MXGOZZFCOJAPWXCFUR4KGBREAW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/19', 'v2.Q45FUV2A3JB6C2ENAOC5YCHJXT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/2', 'v2.DJE2PR7OZLQ4MBHAF67UYZD724/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/20', 'v2.PGIPW5ZW5VCBISQMFGZQCJGDGY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/21', 'v2.3LP4JYYA5BAV24NWS77RVOO6OV/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/22', 'v2.LOBUN2WQXIE6FGIOBC6QV4UUY5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/23', 'v2.MIUL62N5VP6UXWUJDSQQSQ2TC3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/24', 'v2.IQYXVR3T2WV6IO36H6FKD4AZVR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/25', 'v2.5VS5F5FBHOJCBHV5INRS7Y6ITI/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/26', 'v2.VEZH3NFVNT6DHC5ZGJVIQVST5I/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/27', 'v2.GEHVO6FZAH7IDU6MGWJU2CV77I/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/28', 'v2.QV4BJ2SB2SVWOLDVKQCGHG2KYP/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/29', 'v2.HBKKHKKMINNYYEEVEYJS7XNTTV/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/3', 'v2.4VIJ4OWHWEHI2FDY64UCSSKB6P/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/30', 'v2.SDDGB3Y3NTCGC2NDWZU6ONE3CS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/31', 'v2.T5ENEFREBERXTBX2HPLEDONPKT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/32', 'v2.WLN2YECGQP555ZKWPDBZYICM2I/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/33', 'v2.UUBE2SSCWXMIWUVCGI4LJ6HAL3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/34', 'v2.QV22STVUHU3B3HQPQVVYPNBIDY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/35', 'v2.WYQTISPQWJ44YLBCWKXRBTFNFA/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/36', 'v2.6XLVZTYRNPP72Y7KCXOYWTR64E/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/37', 'v2.M5W77G5NVFPIDDDKHFGGWF6QTA/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/38', 'v2.YK3GPPXAPHTJYXGGSZ525YUJJK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/39', 'v2.FFQURQMH4ZCATXHXTKPK5CPH4V/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/4', 'v2.EBALK52V3EEI3OSGQDK3RGVZNU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/40', 'v2.N75UMAELTCH57IYYEZ7UQ37GBE/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/41', 'v2.J4EUNMSP2RCAFXDKMCUAHU7QEF/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/42', 'v2.I3N3LMCSQOF6KST2U5YFFAUOFS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/43', 'v2.NZUPA5LCOEVQMT7JGPI7JBILC5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/44', 'v2.YIFNBF3UZR5WNQJFDKSASG4VZB/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/45', 'v2.5MUA3F5ZHAYHUUBHEPDPMD7HXK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/46', 'v2.53QJO277YBKIOFATWVVAQMLMIF/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/47', 'v2.PSJLWN4SY7YSGUKO53K7YJEC3T/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/48', 'v2.OGQMYFVKBMAIKFRKTNM6MTVJO5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/49', 'v2.WHHOWG4V6ED4H2ATDFNXCJBYCX/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/5', 'v2.H3WNFVH4HO6QEZZB62EQOSXZRU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/50', 'v2.2GRRCKHEQRQF7RIWRACGNUN6IZ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/51', 'v2.IC45ZHYYBS7TP6R4FRRNFQVHAI/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/52', 'v2.D6XQ7PKFT2JLDJKZXKLLFTA5FS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/53', 'v2.U5PZGBRT4TPWCIN4EDDHB4F6PO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/54', 'v2.O5CYTM5D6YLD6GYDWZLIVCPMAM/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/55', 'v2.GEJZ4MBWM7IF5MGWWKCMXN7XEW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/56', 'v2.PJ7FATET52F7BYENPRRERXBOH3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/57', 'v2.P2W3TH4T7JN5GJBQPQWFHUKVDQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/58', 'v2.MXKWBSHDBUN6IMKCXZM65YZP32/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/59', 'v2.MMYXYZI4BWKHB57DHYV4PZYKIP/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/6', 'v2.4ZS25HEJ5S56R3QOHLAZCB2QII/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/60', 'v2.ZC6OSNJHB6I63XEA3W7KHKYNJR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/61', 'v2.Y4CEACJ5UQNP77Z5WLA3T7VX4T/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/62', 'v2.P5WXDWG4YXJ2GCIL4WCMBETUO5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/63', 'v2.Z3UAGEZFPO7W6NSTHBNEAY7T3F/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/7', 'v2.B4V55YCD4ER5KDUSXQDVV6ZKNS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/8', 'v2.FVYRFA4LOIK2NZCHVAI6UJHCRB/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/9', 'v2.2564BYGGOYDSEUQ5J3W2Q4WWTF/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/0', 'v2.CUQLF6TAPL43YH46WC4MFAXB42/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/1', 'v2.BGWCAOZFNZBFATHWTLQSMCFDDZ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/10', 'v2.OR4JYND4RFQUAGWPMJFW25GVSC/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/11', 'v2.6QPYYFW7E3I2Y4N45PVXOVCMMH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/12', 'v2.3QBEC5ZUEHDYQ2SIWD4ZUN5WZK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/13', 'v2.V6NXYKHYGCF5XRLQI4FPLA3BDH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/14', 'v2.2ZIJ4CACVIGQNQ7424ZVUJUZZC/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/15', 'v2.3OXKB4DIMC3BMQYGODJRNQ4I7M/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/16', 'v2.I7Z6HQI742BUU4HNJUIV7XXKEH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/17', 'v2.4RUFZFHOPUZRSA7ZP4UYOPSWVC/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/18', 'v2.NJ472PYKEPAT5VJX5M4BLJQ6KU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/19', 'v2.BZZTANF42BG6IXQ7JU44CQOWOS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/2', 'v2.YSSGGGKWPCBPRY2FMHXGKEIKJJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/20', 'v2.JFFMP55HZLYWUA7L2CNJYIS4BR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/21', 'v2.WJAN24TOXSS3SK6V23VFOHULXK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/22', 'v2.WRM2OWY4IUBDY3A3SGQCENP3JO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/23', 'v2.IHHKFUNTWGGURHTOJIA5IOFPV3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/24', 'v2.MLXC7BSWMIPQ7XR56JNCSOQXA6/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/25', 'v2.UGA7QJODBYDHCEP7ZI3BQBM232/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/26', 'v2.NMPVB5RQXRLRFT7EIDYHS2X5LW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/27', 'v2.LXB24N2SOQKIKAZFZ3MXJDWIJI/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/28', 'v2.MA4B46I2AVZVNLDJDICZAVNS4B/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/29', 'v2.V7HV2XPSDD6DA7ZLG6QOMVA3GT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/3', 'v2.CBUUBBOA3CXUSITVCBAA7TQOEZ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/30', 'v2.MF57I7S5AIGNEQCR5P3PGHGX5X/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/31', 'v2.GLMC55IYJ4NOM7H77OITGATED7/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/32', 'v2.F7WLMU2LWPCYSTHPSCRX3XIAEK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/33', 'v2.VBEM2E65ISEWTLLIQXSDNUTRDJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/34', 'v2.QVP72DSEEPJCNE6UMQ3T4BJXZU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/35', 'v2.FNZJ3RYJQIORH5I52S3K7UUMDS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/36', 'v2.26GETBY42OACKR2NEQNOQWH5WC/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/37', 'v2.VNSHYDL4OU7HWA5Y5JWJG65YT6/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/38', 'v2.RYOYF4RK25KWF4U6YJTUEH6QX7/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO quorate_locks VALUES
	('~fleet/ping/39', 'v2.N4YEJOJ2NFKWE5KZHUDCXEF7WC/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/4', 'v2.C5KYX4645D2Q4SBS3HF3CMGB6F/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/40', 'v2.UOWJUUQKH3H47RPP3BWLJUTYDL/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/41', 'v2.ICZYRFXGT2QYVTKYS6AK3QDDMK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/42', 'v2.QY7GGJHELA2OGWD24VRUEHCKXQ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/43', 'v2.CQEGXCKXBDDURERMSW5PK2KTTV/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/44', 'v2.YYED4C5DQHPU7APFP4FZGQ7B3H/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/45', 'v2.LBFUEITC3BQINVJ4ZYDRR533LH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/46', 'v2.BZUTATPZ2FXFYH3ZCYO5C4KTUE/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/47', 'v2.GIYLVHTZSMQNXJ4QNMPMPATQXO/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/48', 'v2.N4WUQ7PHYBS7NAFLZLZ4HRYURR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/49', 'v2.BZJMZBFKKGVGTDSZQ3HTKAO662/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/5', 'v2.KTC7523WUYUIM5UZK2VBBVXT4R/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/50', 'v2.T4IBANXGMSPBOYDRZXOCBZ57UK/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/51', 'v2.XKA3CCO4IQC6WOIRUS3SDJJSQL/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/52', 'v2.QTFUVFG4I7QC7UQHRHRT5CHVY5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/53', 'v2.UCKZBNVH3PYBFKI5I3IQ6OZG5T/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/54', 'v2.YDXZIYVZWHN5BE2AJVMAUPCGUJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/55', 'v2.V3JLOGYBPUPFIWHKMNYHDQJYBJ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/56', 'v2.GLSU4JE2CQHFXZB46OPPGFRADT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/57', 'v2.OHEQZA54VN24UOIA77I4MHWJCG/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/58', 'v2.VP6FIVFSDT37SZWVV7R3EDHKZC/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/59', 'v2.2I7M7AWBNXTO4X5HXYQMI7H3V4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/6', 'v2.RP2EPGKGZERYRMYWYNHR7MB3E3/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/60', 'v2.K3GKVPXXLNZR3QSVCCQ7UVFH5Q/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/61', 'v2.CACQUP3OGYV2EXARFM3R2JAOC7/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/62', 'v2.DKEN7ER6VEBQ4VXGUQWVFE6KQU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/63', 'v2.F7J4UROS55ZCPBN4XGMG4XOY7V/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/7', 'v2.7MCST2PBE4FK6Z7GJLKK6PSQ2F/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/8', 'v2.SYXKK6QZPFSUF653ECZMZL6GUY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/9', 'v2.6NLDRQLQQFF2HLI2LHHOOJ24G5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/0', 'v2.IIWOZBJYNWXBWGFZYEWLQSCRMM/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/1', 'v2.7BQQUW54WKLC6GBEZ5MNYGUMXV/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/10', 'v2.2UHQJF3O4MUODNZRXEN5LVWGSU/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/11', 'v2.3P2QPF74FTWS4CJBBWQT5E36ZD/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/12', 'v2.W6FANEMGG542VB2TUOD44FP36B/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/13', 'v2.7O5BB2GPUCW7M3HF5E3T2UIIBR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/14', 'v2.P6Z7UMCYCWX5S5Q25IHYONQR5N/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/15', 'v2.CW3XPMUFQ4H6G35BZ2324T3DPB/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/16', 'v2.KQBFPGXDFA6KMR7ZIC2SXYET4I/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/17', 'v2.3SMZGCZUZM4VJL4VMUSDTDQWYW/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/18', 'v2.I4FQXBYWUBPKAAKDM2HCU2F3LI/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/19', 'v2.OACYBJV6ATIM7B53HWAWID7X3C/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/2', 'v2.SYYP7QE3JTHJGKUQDT3OJZK5KS/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/20', 'v2.ZIB2KM3LZSROWLP5PBXTNURR2D/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/21', 'v2.LGOLPFFS3VP2QKVLVCRINHZBDD/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/22', 'v2.N4QRC533BHM6VDNSWA5OALUUBN/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/23', 'v2.IMWOCPWTWTJLPEF6HXY7SIWENV/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/24', 'v2.J6B3XARTXPQSXL76FMIZLL6FHA/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/25', 'v2.37MTOXZUUUCGSC2KG7YEHKS4J5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/26', 'v2.SXF63ZNNLQGAAQSP2NCBD4ZV4F/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/27', 'v2.UA7CD7IHO7GDS6Z5BKAXDR6RG4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/28', 'v2.4KDQPKRSKZKXE4AFSNGDO4NLNR/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/29', 'v2.TXH5HDJ4VOIRJH6CYUZAPSH7NZ/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/3', 'v2.KPUENJTHUDD6VZS7OW5AVACQBM/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/30', 'v2.QPNLJ6NUSBWCPALN4VCUCIQVV4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/31', 'v2.HSIMHCUFX2AMTQW3R4LT5J6X6J/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/32', 'v2.YWN2BUD4BWDRWHZUXVIQIJ5QJL/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/33', 'v2.MLY5NVOMUL6LJ2RDO6WTPW7PIY/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/34', 'v2.UL43OVCKTLJCBT5EYIHI3RK6KG/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/35', 'v2.DMIYTA4U62MDFUGEXWJPRCZX56/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/36', 'v2.QXCSIOXLCIU6AZFOWL3UHB4Q47/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/37', 'v2.EJ7GHQ7OSWYSZHHYBDG45FV23U/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/38', 'v2.ZLGUPGX3MCSXKGNJ6OURII5VRM/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/39', 'v2.OD3TYB4CEGKMU6POVKQ4XQRCKM/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/4', 'v2.YZ7LRNHMMTAQYVTGK77WXS7VN5/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/40', 'v2.SNZHXTKNUESQMFGFVW5F7JZSM4/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/41', 'v2.TS2QWFYXHB7NWOPTQISPIGCVA2/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/42', 'v2.PV3TGSQKAASDAJOU4R2GY6XIWV/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/43', 'v2.TVEO3DSQUZPYYZXGI4SSTZXUNN/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/44', 'v2.665Z422FOGGEKLAAUVCJAAZ2AA/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/45', 'v2.4NLPSAPCHIZ7SLW4IUX3VPE2R7/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/46', 'v2.RS7UKNVHDK4S66UR3SWFGMFO7Y/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/47', 'v2.VOYUUX3LEDSCW6P7KAW4KQNTQL/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/48', 'v2.CVFOEXG22BA52MEERPYDZGQPUB/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/49', 'v2.YENFYLQ5WATHY3I3Q4VEMJMMAH/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/5', 'v2.OAQPV6TD46QWT2SW3I3IDD65MX/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/50', 'v2.AXEGNWLN26AFWNM6AY6SLRC536/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/51', 'v2.JKOPED7AIYG2PTFK6XUKUW2NZG/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/52', 'v2.7M6BBSDMJTNFV2S6KASGQBXMOT/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/59', 'v2.7JJ3HQ5ALEX2CEFLES4IEIWT3V/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/60', 'v2.7EWZX52RVYL6GGELITCVAHGT7O/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/7', 'v2.2TELMUWBWAN6Q23NRJLOGMO4FD/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/8', 'v2.HFV3KQR5LZFLYBEMNUTMI5TYVG/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/9', 'v2.ERS7GRNIELYEGQ3TM5L25YJB5M/v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO quorate_migrations VALUES
	('coordination', 3);


INSERT INTO quorate_replies VALUES
	('report/done', '01a2c1ba0033301c2b1d70bc7112e328', 1798547122204, '{"value":"printed"}'),
	('counter/1', '01a2c1ba006d5b4099cef0a54e35768b', 1798547122260, '{"value":1}'),
	('answered', '21f845d6de8a255aa4adcd9c1686265b', 1798632922393, '{"value":"2 items, outage=true"}');


INSERT INTO quorate_rwlock_holders VALUES
	('~', 'r', 'v2.KGPTTDXM53BVNLR7WATNFOE7PD+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 2, 15000000, 1798546540893869, 0),
	('~fleet/charge', 'r', 'v2.7ILREANHBWNRMGRS7QYVOTRI6T+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 2, 15000000, 1798546540893869, 0),
	('~fleet/counter', 'r', 'v2.QR5GIOY7B6YAXM4B6C6IN6BNWJ+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 2, 15000000, 1798546540893869, 0),
	('~fleet/order', 'r', 'v2.N4WXCMWQIKPQWTP2PLK3Y42DUK+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 2, 15000000, 1798546540893869, 0),
	('~fleet/parcel', 'r', 'v2.MOQLLE7NWHOVQXPNJPIN5NY5KO+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 2, 15000000, 1798546540893869, 0),
	('~fleet/ping', 'r', 'v2.INMRYYFG5FVN5WQJEMO4GVMFHS+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 2, 15000000, 1798546540893869, 0),
	('~fleet/report', 'r', 'v2.ULJVLU6PMDEU63DKEMI7E4VD7O+a-7-1y7bj4i3pcmza~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 2, 15000000, 1798546540893869, 0);


INSERT INTO quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/charge', '', '', 1, 0, 0, 0, 0),
	('~fleet/counter', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/ping', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 7);


INSERT INTO quorate_sent VALUES
	('01a2c1b9fac84ccae0f013426ff885f0244c', '5013'),
	('01a2c1b9fac84ccae0f0a562fde0a696f612', '5177'),
	('01a2c1b9fac84ccae0f0baa663a4b40b3b36', '5187'),
	('01a2c1b9fac84ccae0f075a5bc6ac43bce88', '5189'),
	('01a2c1b9fac84ccae0f0cb77b2fa9be8fe54', '5191'),
	('01a2c1b9fac84ccae0f05459a0e55745803a', '5213'),
	('01a2c1b9fac84ccae0f03b75b3c8c8210ae9', '5214'),
	('01a2c1b9fac84ccae0f0ca81bf04dea747be', '5215'),
	('01a2c1b9fac84ccae0f030a1937be1f00c34', '5217'),
	('01a2c1b9fac84ccae0f05a929990f8a2bc96', '5218'),
	('01a2c1b9fac84ccae0f00cc1bf77f303b5b6', '5222'),
	('~00016653/622750f2f36e630b3331616c095c9047', '5225'),
	('~00016654/622750f2f36e630b3331616c095c9047', '5225'),
	('~00016654/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047', '5225'),
	('~00016653/57c8730e16ff88362c3aba939cbe7b0b', '5248'),
	('~00016654/57c8730e16ff88362c3aba939cbe7b0b', '5248'),
	('~00016654/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b', '5248'),
	('01a2c1b9fac84ccae0f0a203faca5330716f', '5471'),
	('01a2c1b9fac84ccae0f03b16d52ac94c101c', '5472'),
	('01a2c1b9fac84ccae0f061bf04d1f907a467', '5473');


INSERT INTO quorate_streams VALUES
	('report/done', 0, 1, 26, '68b392ee3764c0ae', NULL, '{"key":"01a2c1ba0033301c2b1d70bc7112e328","attempt":"94c9bf4d7f5e9ae5","at":"2026-12-29T12:15:22.181049508Z","data":1}'),
	('report/done', 1, 2, 26, '691172adc4a604cd', NULL, '{"key":"01a2c1ba0033301c2b1d70bc7112e328","attempt":"94c9bf4d7f5e9ae5","at":"2026-12-29T12:15:22.202534255Z","data":2}'),
	('report/open', 0, 1, 27, 'e2e267d4b00c324d', NULL, '{"key":"01a2c1ba00683a8a364d47849643a8e2","attempt":"fb5e2c5d12ecab99","at":"2026-12-29T12:15:22.225201028Z","data":1}'),
	('report/open', 1, 2, 27, 'b0cbfb572909575c', NULL, '{"key":"01a2c1ba00683a8a364d47849643a8e2","attempt":"fb5e2c5d12ecab99","at":"2026-12-29T12:15:22.232826276Z","data":2}');


SELECT pg_catalog.setval('outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 48, true);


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
