-- Written at 2026-12-29T12:14:49Z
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


CREATE TABLE imported (
    line text NOT NULL
);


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
	('quorate/fleet', 'quorate/fleet', 2, '01a2c1b946c591e8e69d1cfbc691167f', '01a2c1b946c2ea7468cc08430c3627be', 1798546474690471, 1798546474690471, 'PENDING', 2, '', '3589', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["digest"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('cancelled', 'letter', 1, '01a2c1b947df0c585619761ece8bde31', '', 1798546474975384, 1798546474975384, 'CANCELLED', 1, '["cancelled","",""]', '3627', '{"id":"cancelled","definition_id":"letter","definition_fqn":null,"root_path":"","status":"CANCELLED","outcome":"cancelled","error":null,"active_path":null,"history":{"quorate_no_state":true,"quorate_reusable":true,"quorate_job":{"attempts":0,"sent":1798546474746,"input":{"$value":"to cancelled"}},"withdrawn_up_to":7,"withdrawn_snapshot":{"up_to":7,"snapshot":"1798546047/3590:3599:3590"}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546474.9548824,"finished_at":1798546474.9746776}'),
	('done', 'letter', 1, '01a2c1b947fa538624258935b4de03c2', '', 1798546475002309, 1798546475002309, 'DONE', 1, '["done","",""]', '3632', '{"id":"done","definition_id":"letter","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":3,"sent":1798546474694,"errors":["busy 1","busy 2"],"input":{"$value":"to done"}}},"context":{"$value":"posted to done"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546475.0022728,"finished_at":1798546475.0022929}'),
	('draft/1', 'draft', 3, '01a2c1b948150c43a6fee5d11ffd7bed', '01a2c1b947ff906feb72250382400bbf', 1798546474981057, 1798546474981057, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798546475;v=3",""]', '3638', '{"id":"draft/1","definition_id":"draft","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546475;v=3","history":{"quorate_workflow":{"start":"01a2c1b946fdbe551fff448a35457df9","entries":4,"wake":4952146475026369,"mail":"none","build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546474980985,"ended":1798546474980985,"value":""},"1":{"name":"first","kind":"step","state":"failed","began":1798546474981017,"ended":1798546474994232,"attempts":1,"error":{"text":"gave up"}},"2":{"name":"fallback","kind":"step","state":"done","began":1798546474994264,"ended":1798546475026226,"attempts":1,"value":""},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798546475026367,"due":4952146475026369}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546474.9809215}'),
	('failed', 'invoice', 1, '01a2c1b94817385038f10e98f5c9b4c3', '', 1798546475031463, 1798546475031463, 'FAILED', 1, '["failed","","","no tax number"]', '3638', '{"id":"failed","definition_id":"invoice","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"no tax number","active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546474749,"errors":["no tax number"],"input":{"$value":"ann"},"key":"01a2c1b946fd4595a01fb61e666dda8c","meta":{}}},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546475.0314014,"finished_at":1798546475.0314472}');


INSERT INTO quorate_cache VALUES
	('~retention', 'job/fetch', 'keep 0 through 0', 4952146474877840, 4952146474877840, 0, 0, 1798546474877840),
	('~retention', 'job/invoice', 'keep 0 through 0', 4952146474939780, 4952146474939780, 0, 0, 1798546474939780),
	('~retention', 'job/import', 'keep 0 through 0', 4952146474947489, 4952146474947489, 0, 0, 1798546474947489),
	('~retention', 'job/letter', 'keep 0 through 0', 4952146474951227, 4952146474951227, 0, 0, 1798546474951227),
	('~work/letter', 'KF53SV5BGMNQOT36MRK5WSJ6AC', '[{"start":1798545600,"succeeded":1,"failed":8,"took":129335,"longest":41108}]', 1798632889772505, 1798632889772505, 0, 9, 1798546489772505),
	('~work/invoice', 'UC3UL7DRCCQLG6HU6435GWYARN', '[{"start":1798545600,"succeeded":0,"failed":1,"took":5220,"longest":5220}]', 1798632889772505, 1798632889772505, 0, 1, 1798546489772505);


INSERT INTO quorate_checkpoints VALUES
	('import/1', 9, 'fleet:kept/27513c55a483e6be/000000', 0, 1798546474994050, 887, '{"of":1,"bytes":"eyJuYW1lIjoiaGVhZGluZyIsImF0dGVtcHQiOjE3OTg1NDY0NzQ5OTM2NzYsImRpZ2VzdCI6IjEyYWUzMmNiMWVjMDJkMDFlZGEzNTgxYjEyN2MxZmVlIiwiaXRlbXMiOlt7ImtpbmQiOiJleGVjIiwic3FsIjoiSU5TRVJUIElOVE8gaW1wb3J0ZWQobGluZSkgVkFMVUVTKD8pIiwiYXJncyI6W3sidGV4dCI6ImhlYWRpbmcgb3V0YWdlPXRydWUifV0sImF0dGVtcHQiOjE3OTg1NDY0NzQ5OTM2NzYsIm50aCI6MCwiYXQiOjE3OTg1NDY0NzQ5OTMsInN0YW5kaW5nIjoic2tpcHBlZCJ9LHsia2luZCI6ImxhYmVsIiwibmFtZSI6InNvdXJjZSIsInZhbHVlIjoibGVkZ2VyIiwiYXR0ZW1wdCI6MTc5ODU0NjQ3NDk5MzY3NiwibnRoIjoxLCJhdCI6MTc5ODU0NjQ3NDk5Mywic3RhbmRpbmciOiJza2lwcGVkIn0seyJraW5kIjoic2VuZCIsImV2ZW50Ijp7ImRlZmluaXRpb24iOiJkaWdlc3QiLCJleGVjdXRpb24iOiJkaWdlc3Qva2VwdCIsImlkIjoiMjA2ZmM5NjVmN2U5ODg4ODE0ZmVmZmFlNGViZjIyZTYiLCJraW5kIjoic3RhcnQiLCJkYXRhIjoie1wiJHZhbHVlXCI6XCJpbXBvcnRcIn0iLCJtZXRhIjoie30ifSwiYXR0ZW1wdCI6MTc5ODU0NjQ3NDk5MzY3NiwibnRoIjoyLCJhdCI6MTc5ODU0NjQ3NDk5Mywic3RhbmRpbmciOiJza2lwcGVkIn1dfQ=="}'),
	('import/1', 9, 'heading', 0, 1798546475002150, 2, '""'),
	('import/1', 9, 'fleet:kept/328ad3d4135afffd/000000', 0, 1798546475008139, 351, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4NTQ2NDc0OTkzNjc2LCJsaW5rIjo3MTcsIml0ZW1zIjpbeyJraW5kIjoiZXhlYyIsInNxbCI6IklOU0VSVCBJTlRPIGltcG9ydGVkKGxpbmUpIFZBTFVFUyg/KSIsImFyZ3MiOlt7InRleHQiOiJwYWdlIDEgb3V0YWdlPXRydWUifV0sImF0dGVtcHQiOjE3OTg1NDY0NzQ5OTM2NzYsIm50aCI6MywiYXQiOjE3OTg1NDY0NzUwMDgsInBhZ2UiOjEsInN0YW5kaW5nIjoib3BlbmluZyJ9XX0="}'),
	('import/1', 9, 'fleet:kept/d4b288dd21a272ec/000000', 0, 1798546475026787, 371, '{"of":1,"bytes":"eyJuYW1lIjoicGFnZXMiLCJhdHRlbXB0IjoxNzk4NTQ2NDc0OTkzNjc2LCJsaW5rIjoxNzExLCJiZWZvcmUiOjcxNywiaXRlbXMiOlt7ImtpbmQiOiJleGVjIiwic3FsIjoiSU5TRVJUIElOVE8gaW1wb3J0ZWQobGluZSkgVkFMVUVTKD8pIiwiYXJncyI6W3sidGV4dCI6InBhZ2UgMiBvdXRhZ2U9dHJ1ZSJ9XSwiYXR0ZW1wdCI6MTc5ODU0NjQ3NDk5MzY3NiwibnRoIjo0LCJhdCI6MTc5ODU0NjQ3NTAyNiwicGFnZSI6Miwic3RhbmRpbmciOiJza2lwcGVkIn1dfQ=="}'),
	('import/1', 9, 'pages', 7348689043458, 1798546475057811, 1, '2');


INSERT INTO quorate_inbox VALUES
	(5, 'letter', 'scheduled', 40344771896, 4952146474744, NULL, '{"id":"01a2c1b946f7e9fc16378d6c375d49f4","kind":"start","created_time":"2026-12-29T12:14:34.743876566Z","received_time":null,"data":{"$value":"to scheduled"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(6, 'letter', 'cancelled', 40344771868, 4952146474747, NULL, '{"id":"01a2c1b946fa602745c2cddd40bcd819","kind":"start","created_time":"2026-12-29T12:14:34.746005508Z","received_time":null,"data":{"$value":"to cancelled"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(3, 'letter', 'parked', 40344771856, 0, NULL, '{"id":"01a2c1b946f52c09cbf15061b84ef16e","kind":"start","created_time":"2026-12-29T12:14:34.741618452Z","received_time":null,"data":{"$value":"to parked"}}', 3, 0, 1, 'no such street', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2'),
	(2, 'letter', 'retrying', 40344771879, 0, NULL, '{"id":"01a2c1b946f4fba27397a176179579ff","kind":"start","created_time":"2026-12-29T12:14:34.74095057Z","received_time":null,"data":{"$value":"to retrying"}}', 3, 4952146475036, 0, 'the post office is closed', 0, 0, 0, 0, 0, '', 5, 'busy 1
busy 2'),
	(12, 'draft', 'draft/1', 779377544248, 4952146475027, 'workflow', '{"id":"66ddea93cac89746b11260eb1ea1389e","kind":"timer:workflow","created_time":"2026-12-29T12:14:35.029814618Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(4, 'letter', 'running', 40344771852, 0, NULL, '{"id":"01a2c1b946f7b0bee19f87566580d955","kind":"start","created_time":"2026-12-29T12:14:34.74330804Z","received_time":null,"data":{"$value":"to running"}}', 0, 0, 0, 'running since 2026-12-29T12:14:34Z in process 16867 on vm,until=2026-12-29T12:16:35Z', 0, 0, 0, 0, 0, '', 0, ''),
	(9, 'import', 'import/1', 73728578608, 0, NULL, '{"id":"01a2c1b946fd956b6086a927105ff4c2","kind":"start","created_time":"2026-12-29T12:14:34.749452572Z","received_time":null,"data":{"$value":""}}', 0, 0, 0, 'running since 2026-12-29T12:14:34Z in process 16867 on vm,until=2026-12-29T12:16:35Z', 0, 0, 0, 9, 0, '', 0, ''),
	(13, 'digest', 'digest/now', 1070056463638, 0, NULL, '{"id":"cb1b13b380984917abfeb7e73402a30d","kind":"start","created_time":"2026-12-29T12:14:49.802999Z","received_time":null,"data":{"$value":"today"},"meta":{"quorate_transaction":"1798546047/3920"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL),
	(14, 'digest', 'digest/later', 1070056463624, 4954220089798, NULL, '{"id":"ff1edb555f614905920c6455fe706c80","kind":"start","created_time":"2026-12-29T12:14:49.812551Z","received_time":null,"data":{"$value":"never"},"meta":{"quorate_transaction":"1798546047/3920"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL, 0, NULL);


INSERT INTO quorate_labels VALUES
	('failed', '.error', 'no tax number');


INSERT INTO quorate_locks VALUES
	('~fleet/draft/0', 'v2.DMN77F64ACINNQIU2NPUOS3BRN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/1', 'v2.ALVFXANL3XLBMR436WURTHA7GU/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/10', 'v2.NIWV5MJD2CWD6WEPCN2VJ66DV3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/11', 'v2.N6NLZI2YRH4HWH3HPSGOL6O45U/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/12', 'v2.T57TRD7YNC2YUVQ2F22VSQTADJ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~', '', '', 0, 2, 0, 0),
	('~fleet/invoice/43', 'v2.TGHXNYYZFDOFB3A3HLN5HHZFIK/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/44', 'v2.DXKJR2K5NZ36LWNXBLNAHEGP7X/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/45', 'v2.WFEVARMBTUZEB7H5NQWCE3CPYZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/46', 'v2.DFIAFY72YLBQV5EFU73EMOKOCZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/47', 'v2.YFIANFXRF34WI5Y7YNWQ2IRCK3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/48', 'v2.C7RMQCKFJXKIYZEZR3Q4OEERD4/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/49', 'v2.YM4GMJAZISCXFLKA24DJ5F4JXC/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/5', 'v2.HUHZ4BFKODQHPSTNCSPDBHRRUE/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/50', 'v2.6PDHRSMHF7FI3TPQN2RZ3FIURH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/51', 'v2.RC2XZGDXAKHICSXM46GCQOILPX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/52', 'v2.S732ENQ5WGNXPTCFCOQLATCVFP/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/53', 'v2.7XTGAU7Z6UEAUJYV752HXDY4EP/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/13', 'v2.IJAIHY4EBVQMDYPV54XOVP6M7P/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/14', 'v2.5Q5AQN4EQZGRYL5COATYKYYKKE/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/15', 'v2.ST2GPPMEBVSMCMVAWV3UO5CDTH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/16', 'v2.YDK62MT74X26PYXX4SZFRDRYUF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/17', 'v2.O6NGOIBW4OKSVO4M7FXQVWP7OP/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/18', 'v2.4AZZLOUUJJ2UTQFQAZUCZV5J25/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/19', 'v2.WP3OYBGHLRQ3IDV4OU6W4AV4O6/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/2', 'v2.NHWOTE64C2YXJXBY4AJMRCNT2F/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/20', 'v2.K4TXFXAWO4CRA3NNG2MTLPYUBN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/21', 'v2.UW6TL5NINDPFFQQHQD62GRJUHB/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/22', 'v2.MLZAUJWFELSUUFNWXS4NJVXRUE/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/23', 'v2.LCTHDA6DO43AK725GJR7RRQ5AM/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/24', 'v2.BHLZIB5NQEOTVAT6S4AHQMHCSV/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/25', 'v2.CSKIZCORHTCM6PWKSSP4PNUYTZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/26', 'v2.CZRWNLH3JVVR3J4HOWKKBK2MJZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/27', 'v2.PJO7DJFQB6OZJFGSX2S7OZWOC4/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/28', 'v2.M735GJT6GR3CV7HWKAH3ZPEYG4/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/29', 'v2.MZ6V7BTC42MYFZ3OCTJHYXJMH6/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/3', 'v2.QEJ43E7ROFS4LF3YR26UEGSFAQ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/30', 'v2.Q3GIJAZTNFCBZQG37DTFWFDZGQ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/31', 'v2.23FNDSP4UAB6OD7XFPQX4C6ZTF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/32', 'v2.2JSZMONNXE4ZLWSY4XGSIDIMXV/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/33', 'v2.2NMIAD5XYNHUEES2U2CHPJJ5IL/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/34', 'v2.M656S6YY4OGNWLNQ65ALMQV3KV/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/35', 'v2.PJZPU6GJYNDI5HUIOSBPIR7Q5K/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/36', 'v2.2772HN7BYSIBWKNUHVTS4H3X3W/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/37', 'v2.GMDHJCVYMKQMQ4NYX2MHCQJPGO/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/38', 'v2.UXAGTHQDW5C37A22FIYDTQLABB/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/39', 'v2.VX4C4EA7BI7H5JMKLKTREJFA6B/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/4', 'v2.YKBWQ57M5QMTNFBYT7VHITYN55/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/40', 'v2.W7UZN3LOQLXJKFXVCL6IF3BC7J/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/41', 'v2.B7S522BUCQNJZC6OEESOJSZJMI/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/42', 'v2.PBQPDV5477ROCVD772TWV6PNXS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/43', 'v2.YBERXSI27TPLRMBZ3RQAWDY3ZU/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/44', 'v2.3QJH7YP3AD45LTP7WC4SZ2OVRB/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/45', 'v2.WC4X5FMBFXVEBQEEF547GQCC7R/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/46', 'v2.MYNAOQLTX7IMWREGFT53O5DT3P/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/47', 'v2.6BPXOPWNUZYZTKIN3DGJRI5BCN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/48', 'v2.U3L4KC25ARVDROM7GHIN5CWOQ2/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/49', 'v2.UVBLQUUSGCYLKMTEFQ655UYCUZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/5', 'v2.PLYRAMRPVSFE7CFHAAJR6TFEWG/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/50', 'v2.VIMA2SQYYFZK2DFXD56FR6FA2C/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/51', 'v2.Q7GVAJPOAUWPIM5EYEQRQB42DF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/52', 'v2.DQFMYC2VCNNUKOVP5U3MHF2R3B/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/53', 'v2.ET7AK23H7OUHEJAJQPIX2USI3A/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/54', 'v2.CIP7MM5LSYSKRV7J6JXGLF5K45/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/55', 'v2.FARIVSYZZVX2F26PPYFHNB7TRY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/56', 'v2.UBVPPRO2T7NHVVAPUEHES37SMD/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/57', 'v2.CV4JGG7AMDO2ZCKLJ4CY2CRTBZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/58', 'v2.AC5XRAOA43K3LUQYLKMIPK4N2M/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/59', 'v2.G3FUD5VSGTRU2JMOHZZXWWOH3B/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/6', 'v2.KFZUUIL6C72AUXF2WW6DYWDAIC/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/60', 'v2.KZ4ZGZYMAFSDNXDBYI45MLRMZH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/61', 'v2.4VYFQPQPGF4P6JM54XCO2ZSWM7/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/62', 'v2.UZGXCJM2LH7QPGA3GOSNNG5MUF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/63', 'v2.LJUN4GFGCBHEJNXQJ2VCA5OYV3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/7', 'v2.W7COD5UO47DYU5OWTCQIF4JXKW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/8', 'v2.R4XCLJHW74DDH7DVFV4DLKQDT5/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/draft/9', 'v2.MQF5DJTWTFDCKH6HQR2EZXKZNI/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/0', 'v2.JYDCOSUA2YZIBRJWZCT6CRWC2P/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/1', 'v2.HA5ETXWFR4ZYGAUT6HZZO4HW5Z/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/10', 'v2.UE4II7VL36VKI7B4NR62YPMW4A/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/11', 'v2.MJ6HA6NHK7L7XG57K6MRXSFX7Z/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/12', 'v2.6FVKPTWV3RVN2HVVYDJBCQ33DD/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/13', 'v2.7TAMC3UPBCQSBIENLQCMACOLJO/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/14', 'v2.NJ24HFSNO5IAURBVPUNN2GKE5U/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/15', 'v2.2SWJ2SZSKOLT6CWAQBFAYYQL2I/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/16', 'v2.IZ26CMVSSAMNUBPAS3T3IZIBJF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/17', 'v2.ML5JVBWZERC5GXVBSGMQABETF4/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/18', 'v2.AIGWPCCY7XOQW6Z6LHVYY6IMZN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/19', 'v2.V4M4CVVH7P65D3OIXACFRCSL5Q/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/2', 'v2.32VKCRR25BI6NOE6FY2T53K6WN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/20', 'v2.XMJQ5RZUTECS2PABF5WG3XK5WY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/21', 'v2.CJTOSRPHVFUAN3XWFMPRTCIBQ6/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/22', 'v2.2WM4P4YT74FT6OO3RIZ774TE5H/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/23', 'v2.XC7GJBRBMSOHONFGITL6K7YYVI/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/24', 'v2.623WA52EUVAB5QBO46CCZGVPZN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/25', 'v2.JCNMPJIGIMT5DLVCT24QHG5PRS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/26', 'v2.7EHJZW6VF7XI3KKIHXEP7WENEM/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/27', 'v2.ADII3DJ7AZ2YYHXZKIHFH5IPZ3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/28', 'v2.OBSXFYEDXCCWIHLRKWO7B4X27M/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/29', 'v2.C7J4IBBVEISRXH4J6MHP3ZQ3FZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO quorate_locks VALUES
	('~fleet/fetch/3', 'v2.RP6KZTW6LQXBPFL6EIOK6CPDUQ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/30', 'v2.BSD5HLSNMSFBTVRLYGTZZ4QAVM/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/31', 'v2.7HXKM7KZS2HXXORYD3U7AG7B7E/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/32', 'v2.OCAY2M2C5G5KNU4TB2ITZ7OLBF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/33', 'v2.3DNOUKXJFIB4SNLNMR46DR6GA5/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/34', 'v2.CYE7HU7HJD3CWCBNT3VOWHGKZX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/35', 'v2.AZ3EUTMRJ6RJ457WCOHDAEPMCG/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/36', 'v2.XQQ4BUHVU7XKJ7QZ6UDPI53G52/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/37', 'v2.LOUUF4RLBEKUZVRP4GA2EZBKHN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/38', 'v2.M254OINPKPJ47UBPWMPMQGXRLH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/39', 'v2.5NC25OHGBRNHQGRQRULG7PSJO5/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/4', 'v2.XJPALB5A6WW6CFNWO3YA4FLCHJ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/40', 'v2.Y23KGSTSHXZTT4RKSXYT4RVQHM/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/41', 'v2.QBEP5LLR4RIZ5GXR4P5DZ44XJW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/42', 'v2.VTWNBFAF4K7TKDRMNZVDTPIOAW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/43', 'v2.6IGZHQQ3FSJNZPNDCNVUAUOC2H/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/44', 'v2.L64NUF7TIPWDDXZKS322F43PBA/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/45', 'v2.JA3WOT7CRB354TLLAS44J4OG4C/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/46', 'v2.ISXLJBU5RDFWIWE2IHOKL26XIC/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/47', 'v2.IM5XVLTFIGAMZC2YXYUX4MHSMW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/48', 'v2.MSRD7J42JK4PIRMKVTTIQG237D/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/49', 'v2.4B7Z764REPRTH4HXAH3SGGIL6G/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/5', 'v2.5E7JVQRWDTTLCOJCYLGI4BRXEY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/50', 'v2.6I3UK4RPOQVFQSTB4XQBOB732Z/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/51', 'v2.6ZPX4U3OHA7ZGHBZWAEETFBATW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/52', 'v2.V4FHTCY2GPZHO56EYHAHVHAMMJ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/53', 'v2.ZZNYHAMFKPLCAZH47YGA5YOFNH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/54', 'v2.G65VDNVLJ2SA7TYKJ2TVRRZ7M5/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/55', 'v2.4KLPPGO2KAF7EGG7YGIUIGKE2M/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/56', 'v2.CT25AUVHVZQZQGV7JMCUADQ4EN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/57', 'v2.V3LWNBHXVC6YVYXAX675J5FATS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/58', 'v2.LCRU66HSKKKSVMFQJFI4BAONKI/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/59', 'v2.M32SMVU5CNBUA5YSAVQUTALLJA/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/6', 'v2.244ZCRUZO2YKTWLIFNGJFY2YKW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/60', 'v2.ZFEXGXREATB22VEH2OGZFZWUGB/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/61', 'v2.T3PFSPYPPC6PVRJK34IUK3V2GR/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/62', 'v2.LFALQVSUDTBWY64KB5KV4PF4NU/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/63', 'v2.6FDJODAGSQAKUQ6JLQFXDUSYNW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/7', 'v2.EZMLVI2QCTT6UDV433BSI4CAD6/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/8', 'v2.DTSV6LTYB5KOS6YMOMSME2OBWW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/fetch/9', 'v2.G3PK36O45HXVS4J6VOM2KA6URG/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/0', 'v2.WGTTD55CU5N4I4VF6VHCLIXYFN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/1', 'v2.Q7KIJ33FO2W3W3ESAARTD3RZ36/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/10', 'v2.NCRQ6NGKS5RNFPDU7O5MQE65F2/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/11', 'v2.F5UB3S22OQBJ3EDJVAYWZBOPPX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/12', 'v2.G76CGTC6JZAPYHP65I6STLA7HL/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/13', 'v2.67JEQQF5LE7TBLIGQP7OM3CQMC/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/14', 'v2.CPTGRZ2TYHHNE7IKQBWGYQJGEU/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/15', 'v2.HBVURMNNVEVLJVXY56G6JXSRY3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/16', 'v2.2Q6PNOUK5Q63BAYPIMR5DY3BJZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/17', 'v2.MGJ3GYYRS2V47RGKEBEBX7VTQF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/18', 'v2.KECQQQEU4BMLCHZIJR6ALQFG6F/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/19', 'v2.RZKPN7L7SMG5J6O4FDKNOKKGLH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/2', 'v2.AEBBGLZAJV7S7T66SYB7QRBW3U/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/20', 'v2.P4QP4BRSSWUWGDP7TMTXFJD3ON/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/21', 'v2.4KRHRWUWMLXOVSQC53OYF6Q4JS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/22', 'v2.AWLWHBKNPZ53BRWMRMICDBU3TT/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/23', 'v2.TPLD5P5RE63AR42HAOKXXMCUTN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/24', 'v2.7V57XWTQ6NIVPCNGZZQSLKQLJR/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/25', 'v2.O3UURJYIT2PENPIFOF5PB47WRF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/26', 'v2.JY3VAVZFBBQ4ZLSWQBFBEUGEIB/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/27', 'v2.LGZPA5K5QM4352JSQ6A6R7SS5M/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/28', 'v2.VGND7YPBAAJL4YS6RITU32Z7TD/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/29', 'v2.ZAJM2AT7LLUDH3QYNVRNVU52VR/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/3', 'v2.3PJZ2VSFAGD274TSOXGODSOLQE/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/30', 'v2.NEMHCTXRWCZ5DF2FTUHSSPWRRX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/31', 'v2.Q7N5CI2ZINRAENKBZJVL36GDYL/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/32', 'v2.PWQFBNAHIDBYYTQIQNAEC6QWMM/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/33', 'v2.6KDCI46NXB6QIWPHWPZVQQYB3L/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/34', 'v2.PMILCSICSXAVY6JAAD5A7BXJDH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/35', 'v2.LAFOBG4QRGDX6KMUZF6TICE7T5/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/36', 'v2.YKPUVWQA2PRMBXBSYIOYPPRGYL/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/37', 'v2.DOU44MUSOHPOHPYLPAHO22DM3K/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/38', 'v2.SIN4UUQ6DAK53GNFRWTENBHTPK/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/39', 'v2.VRSMGUYQWOVDUJJWCX7QHLEQW3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/4', 'v2.P6OKIPDOHMU7RJOUOKE5SZMLGS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/40', 'v2.45M4YFEUKAD4BBLQSDYKGZI436/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/41', 'v2.7ZQQ6G3RXDA24U5YXARSOQY2JI/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/42', 'v2.6KRZQEZ44LPPONI7PPN2MLDIIE/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/43', 'v2.J5HQRBD6QUVGOSOA2CDC3TVWXX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/44', 'v2.N4LXSLNNRCYBAKP7RBSJCEGMEK/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/45', 'v2.BMUBPYCBT76TQMMGQ4JYWNFHTU/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/46', 'v2.35K2DK55CGNONX3ZPYWB55UIIS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/47', 'v2.QBEBMM6WLRCMLRKHUPOK4ZU42C/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/48', 'v2.6GXMDP72OR2JJDU7GAC5GQ6374/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/49', 'v2.EKIEYWAWGCHO3D2J3PEFTPMUBW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/5', 'v2.JO2U7ZESVUG6PPCTDHP6L5RQEU/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/50', 'v2.BFBLRQJ2KTVGUHSVG5PQYBYOOZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/51', 'v2.VD4WYK2E2QQFR3BPU4ISASNQ5Z/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/52', 'v2.KY3BR7L2M7L4CXDVTDHROYHGXY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/53', 'v2.3TPQPD5I6VLJSAHV7H3DDXRZ7S/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/54', 'v2.ZFCVPBDBVJN47EHOVANGATHCEE/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/55', 'v2.4TFKN7JEUJEEGMIRFAIQB4FRUU/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/56', 'v2.TU3ZAAW3JI2MJBHSQ2R3YQA2KP/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/57', 'v2.JIJFVEQLMP2UUBM5ASPGDHE4XK/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/58', 'v2.JZF5VQMDLCGVR6YQCXNT7JC2BS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/59', 'v2.KNQHWUNIUZDHO6KZ4HYGHIJ3EI/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/6', 'v2.Q6ATZ6EN2FHZZ4CB4J7GUO7EYV/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/60', 'v2.WRKTUNW4JVUFHMGXHBIDND7AJP/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/61', 'v2.WJ2JIDGVEM3MEKB7EVWWTOUDNZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO quorate_locks VALUES
	('~fleet/import/62', 'v2.XBRO77U27RIDKNU2WX3JPYZWRP/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/63', 'v2.PGFDYEYXF234W4JV6WIZNZPG44/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/7', 'v2.VTKEMXOXWCHZYI66PQ7PQO6NUA/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/8', 'v2.K7KKW6BI2GFJPD7ZOLHVMQYNMJ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/import/9', 'v2.J4OEO2ADAJMZHNXOAADSR66DCD/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/0', 'v2.B5OMRHRCULIO4YE2TFAVIFYSUH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/1', 'v2.AKKHXQRVRFK56K65BO5YQT26DF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/10', 'v2.4ZJLA423OHFM7VIONMVNXGAQND/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/11', 'v2.WMBNAYSBB5INEUVGZTTMOZOBUV/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/12', 'v2.TJDU5UJDWCUM4HP5GVI4KZFP2S/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/13', 'v2.IZURD6OI5FCZNC6J47SC5R42AD/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/14', 'v2.7WO5MM76TLI2QVNUDUXSWA7JMJ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/15', 'v2.GJDUVO75AZXSW72W5Q4EKT3GCN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/16', 'v2.TXCWYVDZPMCR5IGWBROULMRLEY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/17', 'v2.6O5IB2FG3EMYMIHTJDXIXT4PUN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/18', 'v2.GC7MJ3W4JPZJMB2ZIHSJZMY372/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/19', 'v2.S2X5IU6YEPZSDSSUM3MQXLBEKI/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/2', 'v2.SVQFYMZ7RCZUTOD6XGOWPVT2XY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/20', 'v2.MXRNCQSYV37JGVB6DOLNVGK5FL/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/21', 'v2.TFDZRTETBATJNDJZZMSRI6DW6G/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/22', 'v2.2ZBFL2RMYZOJIXWABJR66XY542/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/23', 'v2.5EDY6AASBSAXGNMCLT27LS5RYP/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/24', 'v2.EESDJ34VVUL4DXRIAB2EMGGMO6/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/25', 'v2.JKZ6U3BDKG2TNRINAY5LDSSOHS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/26', 'v2.XKIJIYGYK4WIACJIU2ZCZU7ULY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/27', 'v2.FGOBW5JOUVFQ7OIMXDCJ3IN3XH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/28', 'v2.L7YW4C6HJ3KLUYLTWYLWS2FM27/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/29', 'v2.NP2MLDXWTU6BXMI2DCA4W7D5S6/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/3', 'v2.PPKGONIKTHZCFNUMGARY5VM4WE/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/30', 'v2.QCJSNOCFG4TT7QA3HTBQTOHCKV/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/31', 'v2.DHXHNB3THDSTDLWWMVGVAOK4Y6/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/32', 'v2.TFCCLE2UWJFPTDPYTTRHDQWPQV/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/33', 'v2.IFEXV52LXUZRTM7IA2VXLYPSAB/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/34', 'v2.SRKTUEJGH7GAN5SOKEIMUAJWPJ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/35', 'v2.HHAVOO6XVAYNKCQMUWVLLNOFS3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/36', 'v2.YPQGHFCKEM4GTCXS7Z7DCJSR3I/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/37', 'v2.7ZOJNJXCB3HAJRHO4WT52H752B/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/38', 'v2.LTRLVEEVDFJS3NT246MGNYYX4U/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/39', 'v2.2XC4VSPLGN3M6ZRFCJOTBZZZFZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/4', 'v2.B3LZ26WFZQQMNVGPVDZ5TXDHIE/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/40', 'v2.5SD2BMNX3DS7LA4YVN3OFGX6D5/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/41', 'v2.PWBJK25FN4RNAGFSPIWTS7BLD4/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/42', 'v2.FLGJYXKZOQ2IH52LLBG5YCLUFW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/54', 'v2.KRPLGC72CVPUDYZOHESLGQAI5V/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/55', 'v2.NUN6FISY7LIOOAY5XS535HTLKQ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/56', 'v2.A4LHOWUEVP6EWIIZL4RUCVEYEF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/57', 'v2.XXXKZK2UNK4YS3MXBU62ZDA2PX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/58', 'v2.LOLWY2XATUNHK7F4WNKJDMZBHS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/59', 'v2.QPI4E4XU3H63QHBBQZOSWXE5GR/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/6', 'v2.M6C67LEGWB6HAKHKARZ6GYDH6Z/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/60', 'v2.YTOYKIEW7F2G3KQXPYTBEUF7OL/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/61', 'v2.UF33TEKTFRTCWY7LOXK3PNE73Q/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/62', 'v2.ADADQY2BTSTFDMGGIAQGB5LQTK/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/63', 'v2.5JPBZ2PLVOYXJN3T7OMIGLK4VG/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/7', 'v2.F4QFMCGG6CVPSXYCN5PALFAISI/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/8', 'v2.5HVV2ECEAGL5AKWKK5QZC37452/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/invoice/9', 'v2.PJTRN45NUYOU3XBMPRUCPMTUCB/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/0', 'v2.UJQSGQZ5YRSTPYIYC5W744QNS6/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/1', 'v2.V6NQW4OVHOUFUKD2ZI65LSVFJO/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/10', 'v2.7APZLUECHAUE2GAIX5PZPBPKBH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/11', 'v2.INUROIECSL3HGUH4RU4PPMH4XC/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/12', 'v2.KHOBTPFJH65R4CFP3JSVB44AKW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/13', 'v2.YBLPHD5VCSHV2HXPZ66ODTPOQF/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/14', 'v2.LP6PAEGOG4SVIJJH2XFSL2Y22N/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/15', 'v2.QSSDUMN5FBYKERBQCH3OCPWYFQ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/16', 'v2.BWCIPMTJCNZLWDBYWV5WA6KQCJ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/17', 'v2.3WHJGTBY3RQEHRFS4WBJMHFDGK/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/18', 'v2.5W4VSYXVDEXBSLADZQRVTXZ7IY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/19', 'v2.C3SHPWRBACNRIHMI54WH23PJZ3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/2', 'v2.TKYW25IY57446J7NOS7LWXWTGL/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/20', 'v2.PKYMGDVTNDKMJ4ZE2RVKQ3RUBX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/21', 'v2.KVBX4KBE3Q4EBJIKUMQLM7QEKM/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/22', 'v2.BUSTKULDKFZTESFSU6YB6H2KGY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/23', 'v2.T3VVNCAMV5KW7DLFPICOS567CQ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/24', 'v2.H4A3FI52MU7JXFXX6VUR6YUP45/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/25', 'v2.UHP24MTWFXVYASDCBLDZ7V7CHI/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/26', 'v2.4SW5UPS7PAWLOSOGPN3XRRWMK3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/27', 'v2.NV4I22KHYHAK4LFU2NEY62J56L/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/28', 'v2.YJN3RQDO3MIG2ORBCD3A2VVKMQ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/29', 'v2.IT3YMUKFPWKST3SKFDIEEKOJU2/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/3', 'v2.MMYEGC67Q4ZBK7UKZEPHO6LD7N/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/30', 'v2.5F3UWPQSBN44PLP5IGY4ZYWX7U/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/31', 'v2.4EC2Z5V4DUTGFOWBNPNTV6GI4V/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/32', 'v2.XW7IPDSSVEZR5YWCT6Q7F3QJT7/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/33', 'v2.IJ52LEXGPRNN5M54ZD7YOGU3CT/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/34', 'v2.JRUPV5YO2KNB752GTS56K46EVW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/35', 'v2.D4CRA34EP3C4BBG2DCF276XDWS/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/36', 'v2.34DY6JBKEGSRHM3J723XDSJKWM/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/37', 'v2.QQPTOZMOUI5F5EBZEZD4JYNALG/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/38', 'v2.3POTMRIZSIVT2GKVSTLTT52EKW/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/39', 'v2.H4MSJ4FAMGPWB4OQ35GMHYSUJY/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/4', 'v2.TGS2PMOA7SFQWDGTNDQUZCEEO4/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/40', 'v2.N367V4KBIVUZID3Y3H7OYBKQXX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/41', 'v2.UHBPEQB6OHCCHETGT2AZ3WCR6R/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/42', 'v2.TAPK2F3SPBAG7YZ66OOUKNFJ7O/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/43', 'v2.DOFVTR3R7EMUXM2SBJDWKC5LUJ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/44', 'v2.FI3Q4SUUFQAKSEEAH2SR4PD32Y/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/45', 'v2.QQQYTU4LAEGSOTXZTRGHJENBHD/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/46', 'v2.SWMSSBZS47MAUESGLA53Z52VY4/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/47', 'v2.UBTJLNLUXFENWJMIYIZDH3B25J/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO quorate_locks VALUES
	('~fleet/letter/48', 'v2.WQ2KOBG5ELAJAPUGLPVXDTPOQH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/49', 'v2.STFCCM67VX462T7HH2IZQQERRX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/5', 'v2.TJASI2K5NFCAH7K6RKFBGYRD4V/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/50', 'v2.V36CP6GZKYJI5XLINCO377QKRM/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/51', 'v2.DJ7EMHGGIWF7XBPLJANNGBGGGZ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/52', 'v2.BIS6PRY4MK6M7C7D66SIOYXFJN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/53', 'v2.AI6D5TTGVYGYYEZJL6BS4CZHS3/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/54', 'v2.3AVH3X6VF2QBA3BWFNYTYRWHVL/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/55', 'v2.OQRG6N36L5OADHXZZDTQ7KRYYN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/56', 'v2.HNNT7FLX35M2RS3KQHFKAKJ2V4/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/57', 'v2.NN2WRM4H5OHIYKJLEPB4APWH2L/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/58', 'v2.BGGO4NLXW2AQCETAFWP2SQQOB7/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/59', 'v2.DONJUGJMHJDOUQJ5SJ6SG332HX/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/6', 'v2.3QMVYA2LYPLJ6NIFXJ7CKARMXH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/60', 'v2.P43C5FWYBAF4SVJLQARM4IINGE/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/61', 'v2.63X43NK2AGMSR2IA7AOZW5XCAQ/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/62', 'v2.R55IHEAJAP2UG3L7VQW3JF54EH/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/63', 'v2.WAKPNXAM2EOE4XY6NF5RNZGZZ4/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/7', 'v2.2DJXTBCT3Y7VFBEXAYQG4SME6E/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/8', 'v2.GZL2I3EWC654BWTM4QBS2WH6YU/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/letter/9', 'v2.SOTFEZ47OCRHDS4X56NQ5NIYQN/v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO quorate_migrations VALUES
	('coordination', 3);


INSERT INTO quorate_permits VALUES
	('quorate/limit-uses', 'partner', 'fetch', '', '{"running":1,"grouped":true}', 1799151274784853),
	('quorate/limit-settings', 'partner running', '', '', '{"running":2}', 9223372036854775807),
	('quorate/limit-settings', 'partner running', 'acme', '', '{"running":3}', 9223372036854775807);


INSERT INTO quorate_rwlock_holders VALUES
	('~', 'r', 'v2.RZKX6LDMVQWVDSJGAMFJUSXRBI+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 4, 15000000, 1798546504772544, 0),
	('~fleet/draft', 'r', 'v2.XGDZXKNGMGPB3YARVLTRKYBID5+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 4, 15000000, 1798546504772544, 0),
	('~fleet/fetch', 'r', 'v2.XN23IQKDVRSY4HU6QXO66YAULQ+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 4, 15000000, 1798546504772544, 0),
	('~fleet/import', 'r', 'v2.GPVA7R3ZAK6LPD7XOACQ47XQMG+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 4, 15000000, 1798546504772544, 0),
	('~fleet/invoice', 'r', 'v2.HEUXEPVAZHWK4IWDME5WEGADXT+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 4, 15000000, 1798546504772544, 0),
	('~fleet/letter', 'r', 'v2.C2M7SM2HF35Y6FM6GMAQGTXSYG+a-7-326ntkjicohsd~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428', 4, 15000000, 1798546504772544, 0);


INSERT INTO quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/fetch', '', '', 1, 0, 0, 0, 0),
	('~fleet/draft', '', '', 1, 0, 0, 0, 0),
	('~fleet/import', '', '', 1, 0, 0, 0, 0),
	('~fleet/invoice', '', '', 1, 0, 0, 0, 0),
	('~fleet/letter', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 7);


INSERT INTO quorate_sent VALUES
	('01a2c1b946c6a04c3bc85258c809b8e60f1e', '3593'),
	('01a2c1b946c6a04c3bc88c3dab6ff44fec09', '3594'),
	('01a2c1b946c6a04c3bc892933157a0d27bb9', '3595'),
	('01a2c1b946c6a04c3bc818fcb170290ae61b', '3596'),
	('01a2c1b946c6a04c3bc87b478053e4d5ff2d', '3597'),
	('01a2c1b946c6a04c3bc8644a949dc256389c', '3598'),
	('01a2c1b946c6a04c3bc8eacc28a4f919f492', '3599'),
	('01a2c1b946c6a04c3bc83269d004467ef568', '3600'),
	('01a2c1b946c6a04c3bc8c18927ae4ad7c294', '3601'),
	('01a2c1b946c6a04c3bc82178a95e73421020', '3602'),
	('~00016653/c019856ecff55932428dcdaee4026118', '3920'),
	('~00016654/c019856ecff55932428dcdaee4026118', '3920'),
	('~00016654/@5c4720af930ce6dc2edd6f0e/c019856ecff55932428dcdaee4026118', '3920');


INSERT INTO quorate_streams VALUES
	('draft/1', 0, 1, 10, 'e22ca1da8d03f7ef', NULL, '{"key":"65b403488389e06f393812c161a73736/first","attempt":"8ba2ce97ab381670","at":"2026-12-29T12:14:34.988194525Z","data":1}'),
	('draft/1', 1, 2, 10, '3fe793e86f4db767', NULL, '{"key":"65b403488389e06f393812c161a73736/first","attempt":"7d7bd6e5476168db","at":"2026-12-29T12:14:35.002098096Z","data":null,"void":true}'),
	('draft/1', 2, 3, 10, 'e2e908a3bc4992e6', NULL, '{"key":"65b403488389e06f393812c161a73736/fallback","attempt":"7d4fa6ab1cf804c3","at":"2026-12-29T12:14:35.017946463Z","data":2}');


INSERT INTO trace VALUES
	('quorate/fleet', 0, '{"at":"2026-12-29T12:14:34.79959202Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, running=2","changed":1}', 'bda97a235957609c00dfd1bcb526bed5'),
	('quorate/fleet', 1, '{"at":"2026-12-29T12:14:34.928544834Z","who":"compat.test@vm","via":"program","action":"set-limit","target":"partner, group \"acme\", running=3","changed":1}', '29b696429a5725ad3b6a85478ecd16c5');


SELECT pg_catalog.setval('outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 14, true);


SELECT pg_catalog.setval('quorate_received_n_seq', 1, false);


SELECT pg_catalog.setval('quorate_send_calls', 2, true);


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
