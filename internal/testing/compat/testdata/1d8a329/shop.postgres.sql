-- Written at 2026-12-26T21:18:06Z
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
    exhausted_by text COLLATE pg_catalog."C"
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
	('quorate/fleet', 'quorate/fleet', 2, '01a2b437b0e37b827f0e5fb399e78c7a', '01a2b437b0d20a7b6e370f4936cb7b6d', 1798319878354234, 1798319878354234, 'PENDING', 2, '', '3905', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('parcel/11', 'parcel', 1, '01a2b437b59ddae590c2608b68952a2e', '', 1798319879581148, 1798319879581148, 'DONE+', 1, '["done","","erased"]', '3918', '{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"22a5ea8ea46cf5781a45141f58ff2f1e","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319879.5808766,"finished_at":1798319879.5810504}'),
	('parcel/5', 'parcel', 1, '01a2b437b5d7286ec56fd9a8690d90ca', '', 1798319879639569, 1798319879639569, 'DONE+', 1, '["done","","erased"]', '3920', '{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"489428f9d9ffaeba26bef840db5ac3cd","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319879.6393926,"finished_at":1798319879.6395154}'),
	('parcel/6', 'parcel', 1, '01a2b437b5db36239070ba946462c09e', '', 1798319879643274, 1798319879643274, 'DONE+', 1, '["done","","erased"]', '3920', '{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"919609e92392efa17eec34eec2883da9","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319879.6431274,"finished_at":1798319879.6432383}'),
	('parcel/7', 'parcel', 1, '01a2b437b5dbcf222b851e10bb9cd703', '', 1798319879643388, 1798319879643388, 'DONE+', 1, '["done","","erased"]', '3920', '{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"d5ff793adb12ddce1f25fc2081fecf09","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319879.6433098,"finished_at":1798319879.6433644}'),
	('parcel/8', 'parcel', 1, '01a2b437b5dbc57c95d806847de1a4d7', '', 1798319879643540, 1798319879643540, 'DONE+', 1, '["done","","erased"]', '3920', '{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"6f8132912675f55419805a3063cde048","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319879.6434348,"finished_at":1798319879.6435144}'),
	('parcel/9', 'parcel', 1, '01a2b437b5db4fe765516fc76926cb2b', '', 1798319879643667, 1798319879643667, 'DONE+', 1, '["done","","erased"]', '3920', '{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"382b003e50d6fe30b7fe1fece1f872ba","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319879.6435664,"finished_at":1798319879.6436431}'),
	('parcel/2', 'parcel', 1, '01a2b437b5ebce52f163abf92ec3e731', '', 1798319879659173, 1798319879659173, 'DONE+', 1, '["done","","erased"]', '3921', '{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"6631a8dc8b72d10acc73a0c711e8ef43","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319879.6589417,"finished_at":1798319879.6591103}'),
	('parcel/3', 'parcel', 1, '01a2b437b5eb4091a13163de05823abe', '', 1798319879659295, 1798319879659295, 'DONE+', 1, '["done","","erased"]', '3921', '{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"24aac898806604e877233d16dcba8b2e","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319879.6440551,"finished_at":1798319879.64418}'),
	('parcel/4', 'parcel', 1, '01a2b437b5e232f43aff328b322f412a', '', 1798319879650004, 1798319879650004, 'DONE+', 1, '["done","","erased"]', '3921', '{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"329c17c60e34f4caa401a11f0d54c00e","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319879.649807,"finished_at":1798319879.6499455}'),
	('report/done', 'report', 1, '01a2b437b9d94f85571a13ffbd1f4abf', '', 1798319880665935, 1798319880665935, 'DONE', 1, '["done","",""]', '3940', '{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319880.6343265,"finished_at":1798319880.6658874}'),
	('counter/1', 'counter', 3, '01a2b437ba5c0829d768059e59e3ef9f', '01a2b437ba4d515b9d661ca8f104ec38', 1798319880764391, 1798319880764391, 'RUNNING', 3, '', '3948', '{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319880.7642612}'),
	('answered', 'order', 2, '01a2b437baea0001f684ff75b2a50272', '01a2b437ba8ed6cb6103bda425a7fcc2', 1798319880846049, 1798319880846049, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798319880;v=2",""]', '3961', '{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319880;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437ba77c13435231ff97fb44088","entries":3,"wake":4951919880914163,"mail":"none","build":"1lo93vj.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319880845840,"ended":1798319880845841,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798319880845929,"ended":1798319880913969,"due":4951919880845932,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265bb3462d5e33dc4200","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798319880914161,"due":4951919880914163}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319880.8457394}'),
	('calling', 'order', 1, '01a2b437ba7b1c3abbd9278d3915fd7f', '', 1798319880827425, 1798319880827425, 'RUNNING', 1, '["","/charge;is=awaiting;since=1798319880;v=1",""]', '3953', '{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798319880;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437ba660fa900b3f0b0ca5b4333","entries":2,"wake":1798319940827275,"build":"1lo93vj.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319880827162,"ended":1798319880827163,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798319880827275,"child":"charge/1","definition":"charge","event":"a765466008fedb983345df80e7e1bba9","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319880.8270888}'),
	('busy', 'order', 1, '01a2b437ba908a706402650389b317ff', '', 1798319880848482, 1798319880848482, 'RUNNING', 1, '["","/pack;is=running;since=1798319880;v=1",""]', '3955', '{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798319880;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437ba82598821531da162a6bdfe","entries":2,"build":"1lo93vj.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319880848344,"ended":1798319880848346,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798319880848418}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319880.8482828}'),
	('continued', 'order', 2, '01a2b437bada49c419247146b9a874d6', '01a2b437bab766cdc591b4e5a98d2c39', 1798319880887429, 1798319880887429, 'RUNNING', 2, '["","/go%20on;is=receiving;since=1798319880;v=2",""]', '3960', '{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319880;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"e32591068378148db6949f6ddfbd41dd","entries":2,"wake":4951919880906828,"mail":"none","build":"1lo93vj.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319880887363,"ended":1798319880887364,"value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798319880906824,"due":4951919880906828}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319880.887187}'),
	('asking', 'order', 1, '01a2b437ba8afe4c70d9620f3c75e2fa', '', 1798319880842327, 1798319880842327, 'RUNNING', 1, '["","/amend;is=receiving;since=1798319880;v=1",""]', '3954', '{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798319880;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437ba73873c989207817bbf1e8b","entries":2,"wake":4951919880842209,"build":"1lo93vj.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319880842124,"ended":1798319880842125,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798319880842207,"due":4951919880842209}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319880.8420427}'),
	('shared', 'order', 1, '01a2b437bace21f5299ca6e831be3944', '', 1798319880910042, 1798319880910042, 'RUNNING', 1, '["","/go%20on;is=receiving;since=1798319880;v=1",""]', '3959', '{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319880;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437bab2a009400facb2bc1e24d7","entries":5,"wake":4951919880903468,"mail":"none","build":"1lo93vj.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319880900119,"ended":1798319880900120,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798319880900215,"ended":1798319880900301,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798319880900330,"ended":1798319880900387,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798319880903219,"ended":1798319880903434,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798319880903466,"due":4951919880903468}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319880.900035}');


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
	(35, 'order', 'calling', 494660523831, 1798319940828, 'workflow', '{"id":"5f761a93a886ef01df983ff0e7ac26a4","kind":"timer:workflow","created_time":"2026-12-26T21:18:00.827360048Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(43, 'order', 'continued', 494660523808, 4951919880907, 'workflow', '{"id":"800482b8ea769bbb79537101f80de550","kind":"timer:workflow","created_time":"2026-12-26T21:18:00.921954037Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(34, 'charge', 'charge/1', 828025041169, 0, NULL, '{"id":"a765466008fedb983345df80e7e1bba9","kind":"start","created_time":"2026-12-26T21:18:00.827328734Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}', 0, 0, 0, 'running since 2026-12-26T21:18:00Z in process 6087 on vm,until=2026-12-26T21:20:01Z', 0, 0, 0, 0, 0, ''),
	(36, 'order', 'asking', 494660523790, 4951919880843, 'workflow', '{"id":"446f1a1d7c9346926a6347dcb719ea15","kind":"timer:workflow","created_time":"2026-12-26T21:18:00.842255424Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(42, 'order', 'shared', 494660523796, 4951919880904, 'workflow', '{"id":"7cdd0f563271b940f8fa8481d6517d68","kind":"timer:workflow","created_time":"2026-12-26T21:18:00.909938759Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(44, 'order', 'answered', 494660523806, 4951919880915, 'workflow', '{"id":"787ca718d3f02677c10fbd5439b6b4d7","kind":"timer:workflow","created_time":"2026-12-26T21:18:00.937970985Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(45, 'order', 'busy', 494660523776, 0, NULL, '{"id":"0e3e063d3478937f00fba450353e3f8acf27ee6f380b31be","kind":"amend","created_time":"2026-12-26T21:18:00.952750088Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(28, 'ping', 'ping/1', 96065325337, 0, NULL, '{"id":"01a2b437ba1283b343d1e742eff4c3ca","kind":"start","created_time":"2026-12-26T21:18:00.722432653Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-26T21:18:00Z in process 6087 on vm,until=2026-12-26T21:20:01Z', 0, 0, 0, 0, 0, ''),
	(27, 'report', 'report/open', 110514989836, 0, NULL, '{"id":"01a2b437ba06c4c24ba4b75204a3fe52","kind":"start","created_time":"2026-12-26T21:18:00.710127331Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-26T21:18:00Z in process 6087 on vm,until=2026-12-26T21:20:01Z', 0, 0, 0, 27, 0, ''),
	(33, 'order', 'busy', 494660523776, 0, NULL, '{"id":"01a2b437ba82598821531da162a6bdfe","kind":"start","created_time":"2026-12-26T21:18:00.834141297Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, 'running since 2026-12-26T21:18:00Z in process 6087 on vm,until=2026-12-26T21:20:01Z', 0, 0, 0, 0, 0, ''),
	(46, 'reindex', 'index', 315329055787, 1798319885958, NULL, '{"id":"01a2b437ce86d2945f70c4e95012be12","kind":"start","created_time":"2026-12-26T21:18:05.958626128Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(47, 'reindex', 'index', 315329055787, 1798319885974, NULL, '{"id":"01a2b437ce96b67a789835e5ec8ba912","kind":"start","created_time":"2026-12-26T21:18:05.974330889Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(48, 'reindex', 'index', 315329055787, 1798319885991, NULL, '{"id":"01a2b437cea722c2a25a578e4cf8288c","kind":"start","created_time":"2026-12-26T21:18:05.991324601Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL);


INSERT INTO quorate_labels VALUES
	('parcel/11', '.parent', 'erased'),
	('parcel/5', '.parent', 'erased'),
	('parcel/6', '.parent', 'erased'),
	('parcel/7', '.parent', 'erased'),
	('parcel/8', '.parent', 'erased'),
	('parcel/9', '.parent', 'erased'),
	('parcel/4', '.parent', 'erased'),
	('parcel/2', '.parent', 'erased'),
	('parcel/3', '.parent', 'erased');


INSERT INTO quorate_locks VALUES
	('~', '', '', 0, 2, 0, 0),
	('~fleet/charge/27', 'v2.EPBOF5F5YVZKPK3LR6Y2NRRFLP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/29', 'v2.MYCZGZGYPRGTN7G2FCPWFVAD3V/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/30', 'v2.UVGTESW3BLCYDIQCA5YNLTUCL5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/31', 'v2.A5UIBIBO3QA3TAPKWVAU46BKRO/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/32', 'v2.6AIC7QQKNIYGFBOWZM7MSBFDA3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/47', 'v2.IWSWOBISUS7R3COPLAYTFYKWMN/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/48', 'v2.HSJSA7NLX7DAC2A6U2U7C7LCP4/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/49', 'v2.EPEMXTISAJOQOUZVONF7OMUOWF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/50', 'v2.TRFEOZHIEXDLDFAAC2I6YAJOIE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/51', 'v2.RMNG5FQP44IZGJ67637MTUMX2J/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/52', 'v2.GUFBF67LWOUEQKPLV234GC3ADY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/53', 'v2.EGXQWUBWWIAYTILZPKLKRKCA65/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/54', 'v2.2EM3IWDNPGQUHWE3TGATHVDJGS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/55', 'v2.URBWG7MCEJZWTBA2CY2QSU2XJY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/56', 'v2.LUCJGR7DQ35QRQGLDLQCQNO2K7/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/57', 'v2.YMNRBNWR5GXHAL3HQAJC5TWKKD/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/58', 'v2.OZ2AUO4IQKK3N24T44IPZVXD4W/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/59', 'v2.IH5IKAJW5IVGY6YSF7X74TVME4/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/6', 'v2.WB4SL34X4OFTIBDI3PFYJJGQJ3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/60', 'v2.72UCVA5CUJIQX6ALNVY3NJZF6S/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/61', 'v2.DVT4YJZZZ44FRASDNN2ODZIOCM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/62', 'v2.KVTCZ3BCCXJC25573WA5I57OP2/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/63', 'v2.F2SDQSXIJ33AQANC76SLNITEA2/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/7', 'v2.W564TNUZGKCPOAWV3SYLGCWNOL/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/53', 'v2.VJVM3AZHBQSKSQGJNMFXCEGG2K/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/54', 'v2.QE3TSOIQHYDI32XZPAMU6TKGUG/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/55', 'v2.S4RWNQ42W6K3TRCELQ3UKO5FMC/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/56', 'v2.JSFCBHYRL2RHSUPHILMC422TJA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/57', 'v2.4DDSC6XPODBCZMJWAOEZ6GP5ZF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/58', 'v2.LTZF4NAVQ4OYDLZ7MAXJUZ553M/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/59', 'v2.J67MEDNURDIX7YVFVGQYNAKFCH/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/6', 'v2.CB3J3USFGNRLGTUSJH6T3ZNSQU/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/60', 'v2.74FVDORLVL22TMKNHBNSD623QA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/62', 'v2.QVGVGDW3LTUSTDUVF7EX2DNYZ5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/7', 'v2.X7VNMLGFL3CFXVLHY65GEFVTPW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/8', 'v2.TT4MSGS3OWROMCS4JKPECYPXV5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/9', 'v2.J5YRXEVY67TSDZKQC74XPOWFCB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/0', 'v2.QYV4K2WM7NE5FYAD362SJIXJBA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/1', 'v2.R3WPDEGOYGHGNWUXZ3SBUVGYDM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/10', 'v2.VW3IZDNXBUOMEU6B6DFRIOODX5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/11', 'v2.AUIOYRTH6HDZ46VICDXKIM5EA3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/12', 'v2.RLMKUTI45TOE7MAXUHSHV2ZOSQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/13', 'v2.2QIPE2P626IUOFKYWJ7YECAFKE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/14', 'v2.5XU25EEY2HQL56W5FOONIEIWTX/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/15', 'v2.IH7VOONNXW5JEOTSCDS2AQFQ26/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/16', 'v2.ZHE6OKFPB3PA2NXQQEQ6ZFFU44/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/17', 'v2.LYE62TNBJGNMHIXQDZFQJXIGET/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/18', 'v2.LUBYQBRJTC62MXB6IDUM4KOQBX/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/19', 'v2.OVL2AX733CQYE6OT2IXBEXVELP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/2', 'v2.JNEMEFQQZYMLV3Z2PEALRZTI7M/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/20', 'v2.YZXLZGKVCLG2JHSBVNGUQJWJB3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/21', 'v2.JFD4AVC5MKW4URR66WTDSHMWEA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/22', 'v2.56WUTSTE3VGO3HO64PPLJIONF5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/23', 'v2.63JTOPOS24RVBHQUN2E5GHLG3C/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/24', 'v2.IAEOEFEG3GMLBL6I35CSPZIKZA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/25', 'v2.FMWSZ7FV7X5536HQ5YQ4X6T3W5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/26', 'v2.VXANNJ5NC5YK6UEURUL3HH7BDX/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/28', 'v2.ZFEJ5UTKGZ2POKCZYDOCOM7RT4/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/3', 'v2.CPOYDCKY4JTIZYL7ERW5QBS4VX/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/33', 'v2.LLVYIEKX2H6WPMTV6VZLMX72QV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/34', 'v2.4PWJ2NFK2UBK5DMROTFSJAO7BQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/35', 'v2.DKZW6CKF77UATG3ALFVGJEPJYW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/36', 'v2.MCOLXLNRIGXNFWBG63Y2TE27V2/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/37', 'v2.WOH6JDKTKPKG63JHMSSTUGQ3LE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/38', 'v2.SSM5KB2OFIUISUUSQGJKSPWWHU/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/39', 'v2.GE7WHXC5BFR6FAYEK5QRC3FTTQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/4', 'v2.CML45PNL26Z5DQVGQVJQOLRZKT/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/40', 'v2.72CV5DNJJAR7SR746Q64233NU7/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/41', 'v2.YETRFVKIMZSDKJZ23KUEO3TYKV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/42', 'v2.GF2HDVFNRMDLV5CBWCN7LZQMDK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/43', 'v2.HDKP244OAZ7N4WJKL3M44P3ITI/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/44', 'v2.DST4PLW5AYBZYSLREYWUAVAX2B/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/45', 'v2.ZUIRWV4L2QNIYMOCTN4HP7ASMD/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/46', 'v2.V7BLJJG4MQH5ADJMHW3WEQP7KR/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/47', 'v2.DKTQLTHHWA3X42SEUJUWAAYTNV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/48', 'v2.6T3YKJZJCKBR6CFGT42W3CET4Z/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/49', 'v2.QIKZ5CYA2PDAK2BWIKTAOPQSFQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/5', 'v2.LL7PGGVXUMAQKDMT756ENGKFZ6/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/50', 'v2.LPX7HAAQL6M2W3647MFB5WT6U2/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/51', 'v2.YCJEAJCQ3Z62DFVEL42BYHQC2K/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/52', 'v2.JSCNRZ2TSMN5JH45OD3E3J6FQ3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/53', 'v2.LNIB4OGLJ7XX2K6646EL3HB3TJ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/54', 'v2.MEU7GCJ3KPNWVY7DUOWPXKMR5W/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/55', 'v2.5UQBCVR55MNMMRVUMDDGAGSIKL/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/56', 'v2.PVZ55SZKKC62LPTMX5GDLWSI33/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/57', 'v2.OGE2VRAJUJLH54TWQNBNOE7GY3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/58', 'v2.7WI4TLB6WPVXABBNXOAPB3ZSVT/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/59', 'v2.QGW46FFKCM6GUT2WHQEO6X4ORM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/6', 'v2.PLJFYAN2XT5PR4N4CKPDOVBMBZ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/60', 'v2.M65PQQ2LBAQIWRUCNZ4OFXEZII/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/61', 'v2.R3H63EABMO332VCKN7ZSXZSSNW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/62', 'v2.3MTWMUKBFM4YFZI7K35O27FWZJ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/63', 'v2.4FQBZNK4IJ6DPU547ZC4PYSSUQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/7', 'v2.JWVKHJTGXKJO6Y4L2LINRYYU7K/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/8', 'v2.IAFOQPYXM5EOVNCNZUD52PNJ7L/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/charge/9', 'v2.AQLCVLY4EESF3XSJIRL3YPWLLM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/0', 'v2.5O2RMGK3BM4D3KXOHUQSZGGAWP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/1', 'v2.PDF3LXVN535IXGH6LVDNTK7YYP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/10', 'v2.QXRZZLIE23CTPPH4XA7247RJVW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO quorate_locks VALUES
	('~fleet/counter/11', 'v2.TXLRO3AQFXZLGGBEGF2VDAD3BS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/12', 'v2.YAFUEVWYUDCLX76ZGXLI7EH32J/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/13', 'v2.WR7PBTO457IT4MEP7N2YBX2MIG/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/14', 'v2.SMENIQHIAR6TDR5MWJDERXWYJB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/15', 'v2.ODCBS7MY2DYYBS4UUCLXYEWHP6/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/16', 'v2.UT544BDAGKDI56N4GZ4M7VZCVW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/17', 'v2.I3T5N2CEMF5JZ2BV6VUFQMDOX7/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/18', 'v2.TZ7FDFQ45IRJ7ATTBPBBZHMQ7C/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/19', 'v2.KWREC5GTO33UFISFRR7QB2ZBIV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/2', 'v2.ZQGLSIDCEPK2WYZWXNU2ZBIFFI/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/20', 'v2.6MXL4QR6VV6TL6CEVF6EVNEHLP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/21', 'v2.F5LBPRFBP4NLUP7XPLZVFLLEMJ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/22', 'v2.S55ITCAXL6T3X36WITTXFX6MGH/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/23', 'v2.ADPD64WVO2HYBADXAT2XL4UALG/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/24', 'v2.D7MBX6ZXZ5FL7CPTQPUTRH3HDQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/25', 'v2.6SLKJIRX5ZYVESQL6UVFXQ2EE5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/26', 'v2.L6PQWM6YXME6D6TEEDXQXZZJ65/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/27', 'v2.U33ICPHXUZSSXEEJZVC7C5OH5W/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/28', 'v2.DDQ3Z7JSJ3YNG72XSHLY5CI6Y3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/29', 'v2.GQPE2XQPT5U4734VRT5CBTQXCI/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/3', 'v2.PPZDV6VFSYB5B7C3L7EO5KKT7Y/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/30', 'v2.NNHJA6E3JQK36CUS2GO75GVCF2/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/31', 'v2.Q5DKFN4LE4N5JZO6ATZJM3ZUDI/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/32', 'v2.CN4VDQN5IZL6DEJP3MNM7RMGOB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/33', 'v2.HN4GZFKDSM5PHL7PUGVPFR6WKM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/34', 'v2.XYJFMQLXLNTQGMQMLU7FKY3NOG/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/35', 'v2.H6RSSOPNS7MRGZT7PLMRZL4ZBJ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/36', 'v2.QXQKP2U2IMKBHZSL5EYB6642AE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/37', 'v2.UIRLHJGOFHMYPLJG2D4MCJ3FVH/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/38', 'v2.BIDJJLCSBDYKLSQJETJ2V4PCBX/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/39', 'v2.YC62ZCK6ECEKZU72N2X3KSIQ5D/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/4', 'v2.MPL4WP4RWLGGB4EUCEJD5A2ZRA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/40', 'v2.ODEZRDKV7HJN7Z2APH27R6VT2I/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/41', 'v2.I66R5LSDKOAM65FZKEPYGO56UP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/42', 'v2.R42EFN6H3M237E6C2OI6URTJY2/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/43', 'v2.7PHWGOURRRTVH7CJFOK7YMWABC/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/44', 'v2.RVPUSXYQCK5XJYZ3OGT2C343DP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/45', 'v2.D3ZYFWHGZMURJIE7CMIECBEFI5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/46', 'v2.4QWIANPPXHSQ4HAB3QHTEDJ5QV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/47', 'v2.NLF6LBI6ZB2JRV3TS6EDSBXZ5J/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/48', 'v2.CS2WQUK5VYDLEYPLSVCZGSX54G/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/49', 'v2.NVAMUFFPUVOVVQT5IGKSVPTHIK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/5', 'v2.X7CZFHYHN7AJNWO5Z3AAZGRPXS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/50', 'v2.FJG2YKQJVFG7HP3GIWMHFCG7RG/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/51', 'v2.M75UTAF6OAT3QAX4MW4QWFT6HU/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/52', 'v2.6TCUAKVVEB6F2QGNLU2GJ65YDO/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/53', 'v2.Z5WUQ4G7R3TP37P5PHRX7CTYDY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/54', 'v2.KTD7KPO3T3TPDWIDZJ4IYDKOVR/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/55', 'v2.6CSCWUJLNGF5OT2KTOGB6GDN2V/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/56', 'v2.RLFBLPR4VZGOAP6TOCDS3PMOWS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/57', 'v2.V2YL4VMK7PWCUQFKXI5SXFI2AV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/58', 'v2.LZQQ4ZIOFWBSURQXIZSXZJIS3R/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/59', 'v2.ZJUTRXP2564LVFNGHHXYHFQPI7/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/6', 'v2.S77WDTFEJJ6FPX6YSLI545HSGN/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/60', 'v2.OEGB2TR3SMSDBTJIAC5EQNWSRQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/61', 'v2.J2KXRU6SPTGQFM57VYOYTJRIVY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/62', 'v2.PPXEF3OJGCKVEDPUESFVE3TX7G/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/63', 'v2.OPRLH7SIDA4OF57GE6MK4MS6YQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/7', 'v2.SS3WLRVBC2Z6DFPCGQSSGD4KCY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/8', 'v2.67NFXNYQVXVIWQND25HJZ2GKTN/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/counter/9', 'v2.ZFK64OJXOE2V2D54GF3YQ24T57/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/0', 'v2.A6APBYMVF3M4LVPTLOYK5W2GPN/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/1', 'v2.VDPRZQE44O5T2M5EE2WDIESZJN/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/10', 'v2.2DUVFPCQ2QMITXJ2F5DZMJDLDI/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/11', 'v2.MRLS4LIIBAWUNRVB7722RZK3YK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/12', 'v2.SPBTEZJJYHZD442FPT7N4ALSPN/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/13', 'v2.6GBFKMA3GOJBDVILNA6TRDBZLG/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/14', 'v2.J7JHDE5G2W2GVDSIUPHWHKG6JD/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/15', 'v2.PTCUCSGM6NUCTJCKRSECL5KGV4/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/16', 'v2.BVSPAVQEXIYV6YALWRDHLUH4PA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/17', 'v2.HRUYCYFLOUBGZGXP6BGGDYB3A3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/18', 'v2.HACZN65GUPW43G2NAXE7RUAXGB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/19', 'v2.XAFXVTBPJ4GEMHJQQZX4MQ3RN4/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/2', 'v2.U4IRBVR3OVDPSGCSSXQNHQ4BZ4/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/20', 'v2.OJYU2EQWTWDR4B4IVHYWBOGFBF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/21', 'v2.TC2ME6DZ53S26O2B3B5XB5W3NV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/22', 'v2.54JMTTML6KJUZSLDC7ZNDTCEPZ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/23', 'v2.BZMLZYMCPISQUISOEWBAMTFOHH/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/24', 'v2.M7BFH2UNPDLK7KKWY63L7K3CMR/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/25', 'v2.37QZ3UC6FBTGF76QTPMYT4DQ2I/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/26', 'v2.LITPB5JKDJ3L537ZZUJHLTRDMP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/27', 'v2.2J2FQ4LA5R73CRZY5JA7LBPRFO/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/28', 'v2.QTXDRXW3EV7HDTY7OMHNEIWIQJ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/29', 'v2.SJ2IVQRAFRMKXFCHEBOQX6T4C6/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/3', 'v2.ZWURKFWENLCRCNUEP5IGAMES2K/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/30', 'v2.63PBVB34SEIZSFQZ5E6GXU7EEU/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/31', 'v2.KHYZ7NCGGBWBPOYSC5YG3LKHXK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/32', 'v2.JJ42ZA2GQIBOX7M4S4XDNGVHFN/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/33', 'v2.TMDNLSDVO6WR2BFN6PQ3X3LA3E/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/34', 'v2.B74YOCTZCZO3UT5H6FW7P7WKUA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/35', 'v2.Z3FWJG6AZNWB47WVXDIJIAD5X5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/36', 'v2.2XJHRYZ5DBRHOGC4R67C4UQQNG/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/37', 'v2.I5UGMGFF2XYIUSBZB6VJBL7L4F/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/38', 'v2.UBB7PF3IZQJE74EDLOWWWD5GAY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/39', 'v2.QDFFNWO7LPC3Y24TKUBB72I7WF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/4', 'v2.WNLAAOPIA7SRTN3RW7WKWLDCYE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/40', 'v2.FHOIR6ZMM5QEA2HYUOMVDZS5BM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/41', 'v2.2NHA6NNHWKV5KEEMX7MYXANIMQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/42', 'v2.46X5MQOOOTS4XMQHDV5JKEPNMI/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/43', 'v2.GSNDHEIGPSAIQSB2IA6STO3CT6/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO quorate_locks VALUES
	('~fleet/order/44', 'v2.AD6BZKVQP5LLOLQSSMTBA56SIM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/45', 'v2.WGWCLAQ5MI72Y7IODJMZEDAZY5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/46', 'v2.YSQHGBEUDV4QUSLAP4GILPSQXZ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/5', 'v2.OJI74CW2KXFIQY6SYC2VH6D2PQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/8', 'v2.ZNS4HZDSPYQ2ZL3R3VCYZB675M/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/order/9', 'v2.B7RQ2TTGBPE5N5JTH55XLT7KVS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/0', 'v2.L5NBLDTUSAJXEE4RMXVHTULUZM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/1', 'v2.ST7HIKAKFEGR54VR6CBHY5A35R/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/10', 'v2.6J3CP36WJZ2FLFKP4OLPRKG73A/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/11', 'v2.UWM5WMDGW6ETM4PM5MBRLWYDNW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/12', 'v2.YDP76UAEZF5CR6QHEMNBUDBW55/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/13', 'v2.BXBQU35B44ADY64FH7O6RQ3E2Q/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/14', 'v2.YNDN6HEL2CQQQMCKQ64JGKK4YF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/15', 'v2.TPSDHROUJKAPLUNGPJJM3DDXDY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/16', 'v2.YDFUSXO6C7N36I4AQFCMRM456P/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/17', 'v2.NBKKVQMFGIQ62WWRMAKEQ76WCN/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/18', 'v2.6GUCDFJVX2GHJA3YNI4G2KPZFP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/19', 'v2.MIVNJBG2FGAGHH6EPJWJ7OGOLM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/2', 'v2.PSMOU3GZ2O7GYSEWDO7MP5I45H/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/20', 'v2.IPTF5WKQTTBVOJBM3HVXVR6VOB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/21', 'v2.FP6CNAONMKEHXUHLZIRAWEG3MT/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/22', 'v2.SISKBEXOTQBUNT7KKLLND6NWAQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/23', 'v2.P6IEWPZ5HCNJPZBFRICRWRFRF4/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/24', 'v2.VHZDRNNYKP5CVH5V6QP3FACUCL/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/25', 'v2.4LS7U5KRMMFGGD6CE44DMC6JLB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/26', 'v2.6PMM6LUSMVDM6WHSQYCO5GKCCD/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/27', 'v2.BGR35UZ5I6KWHUAHCNFVFBRLV5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/28', 'v2.XQ3YUQI7PVAFSV2J3WFSFOICRH/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/29', 'v2.6FQRIHOC46GQV5RUPXJEDIZ4VM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/3', 'v2.7L4MWWNFCJRXKKWCABOWZRKHZE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/30', 'v2.XCF57S6EZJH5TSOHGJPA322GPR/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/31', 'v2.QDOTQQJRNIRISSFFRXHKVCUR5U/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/32', 'v2.IS7CMSVDWBYOU5SFP6FZ5GVESG/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/33', 'v2.Y6GMWM3Q63I5APBZ6JIA7G45EQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/34', 'v2.WRNKDQKRYIUYW4KFK2LVIR4BN6/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/35', 'v2.KTVYMTDFYYYDUTYEMI476XOJDB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/36', 'v2.RKANNVMYUTM7S5KNCC6XYGRX4T/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/37', 'v2.EPLGCWEEB2427EIT25AWHQTDVO/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/38', 'v2.5VUOKHV6WTIHNVVQXICCIYNW4D/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/39', 'v2.KDLLTB4ASBCZGVR25DUMIHYPY7/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/4', 'v2.YRXCUZXNMQLIVT55CQI2PH26HL/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/40', 'v2.IEL6I7BFYANZKT7K4HFN45CASJ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/41', 'v2.DTOK3VB5KUL7NEK4UGQHOVPWFO/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/42', 'v2.QCG3QWSCKF442QA2Y47Q4SAK3B/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/43', 'v2.XWPNGWHSZRHRZXWXLXWTNFTX5H/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/44', 'v2.KLF5EFFQZ35MGPPGMJ2VPDNZO4/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/45', 'v2.ROE4ZL3T7J5FGJXRNGMU7AS5RR/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/46', 'v2.U5MXB25XYALMZGFCCFM4WQBVHC/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/47', 'v2.2YAN2DENEQXEG5YVYY3EJZKQWK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/48', 'v2.BUUU72V6X7EWRZZPHSVLDBMPT5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/49', 'v2.WODALUAQOX72T6A5MFXAI3HOBE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/5', 'v2.NDEXDDVWN52Y3BJ3PJSM6UOIAP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/50', 'v2.7DXLM5KLEBW2AKW2RB6KWPZ54Y/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/51', 'v2.7PWRKMRRH2KO2MFNYOLFAHJC4N/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/52', 'v2.E4PH7B72C4PE37ZFKLP2MIQ5RM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/53', 'v2.EY4HFQR44L3T3WX4A4CX2ORQ2X/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/54', 'v2.OTQOSIJTMD2DT6HDWQ6L6KKPNB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/55', 'v2.U3YOXIU4BQE7PDUQHFX7BLOKRR/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/56', 'v2.2TQWN5WBMHCWDWYINWZFWUB6SW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/57', 'v2.5NTCYGAKPWBH47XX273N5MHUBP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/58', 'v2.UDIZL6TMNTCKRAG2IEJXMBIV7T/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/59', 'v2.LVLARRWHZFDC2YGJQJFWDZBNNF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/6', 'v2.VCFHXBIFE2P5ANJWQHYFBOLL55/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/60', 'v2.EUMB4IQCNDPGCBYLYICC2W3KZN/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/61', 'v2.RCSPWPXAFRKQWN55ALOFSLCSHH/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/62', 'v2.L2O6GSF3BRQNMKCAUAPES24GKV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/63', 'v2.CHE5TMIFCX2H5HBO46IPLXWK6L/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/7', 'v2.IVFIG3ZWYP36K53EPYOLEYGRDM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/8', 'v2.NIJKBBBTSBR4ES6NFVWMBD7AUW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/parcel/9', 'v2.UKIAQ6QYPJATSZ2HNKXLGNJ6IE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/0', 'v2.LDPOO6SV26EVVEPVJHIAU7P7JE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/1', 'v2.367FDPLZKFPGNAT3GRWZYYJ7XV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/10', 'v2.IQEZSYLD4QJQBNVUF4DQRJRFBJ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/11', 'v2.GKM745LWYULIEEPQEHECY76NRE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/12', 'v2.DUP3UZTGLRAVLUGLRO4UWHUX6I/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/13', 'v2.6R3OKQAAYHR2E6EEFNTDJVJY6C/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/14', 'v2.JGWHOIDO3FF5D2RUCLWLEEDHSK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/15', 'v2.XL5S56CORVN4V4KTEIEU7YBQXV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/16', 'v2.EB4PG2GYE6ECV43OWG4CDBUCGK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/17', 'v2.LX76PT7XBXBQMSHJQKKSUX64JQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/18', 'v2.O3GQ65OJJSQQHMVQZUC2O2WC32/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/19', 'v2.6TGR77DLCCY3PXWJQTO3PSJ7QX/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/2', 'v2.NDA4ZJYZ6D7R4VFMR7YTRXURI7/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/20', 'v2.LFRIFZWQVTVQINOTICLHW5JCS3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/21', 'v2.ED7SJJXEC4MW72AAXYDQAKFJQ4/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/22', 'v2.64UAHDUQDK4XDSUQBI6ZRVOKGS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/23', 'v2.XKY3GCFUKVOPWMI6UOSUA33AT6/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/24', 'v2.UTYVPCISER4O5M3RP5FBBGGZQW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/25', 'v2.N2UEOFGSKWQ5EVXJE7WDLEQQHM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/26', 'v2.UUWTBXWDVRGALFSJNRTWV5IOLT/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/27', 'v2.67VC6YHMAOIEKOOB45VWBDM4XM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/28', 'v2.LF3PR47TXOPIMMTAOVNKC3WPTU/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/29', 'v2.ZE63Y37WE2U4TJWEGY5LJ2GF44/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/3', 'v2.AJ4ESDDAGLHAETGYCYD3JBKSJR/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/30', 'v2.RB44OQU36X5HCJEWIBDW6K3T26/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/31', 'v2.R2WAYTTLEJCGKZIKV7PKS3IJIL/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/32', 'v2.MFREFS6QO7HWS2QF4RKTKMBQNK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/33', 'v2.OKZU43L7ZDJL3LHZ2ODJ4QCTEF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/34', 'v2.NWVGX6PXQISZRVB44GC7G76BDC/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/35', 'v2.5GDHTPH2ZMRMDAN66XXWHHYCN3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000);
INSERT INTO quorate_locks VALUES
	('~fleet/ping/36', 'v2.MMDG4I2BFN653RT6NDYGJTRALA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/37', 'v2.RDKXLYVERY4S7YMJOYTHP3MJKB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/38', 'v2.336L3BLPZDLJ3TML7MCFPPPJ5J/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/39', 'v2.MQPHTWIKS35RNT3VR2XGJRQ2G7/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/4', 'v2.CWSFV3AR33BNTC4TUR4RYJHPCU/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/40', 'v2.7WIFIBAHUDYIEXL6XD364MFCU3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/41', 'v2.FUWZRQPGJ4XNBBSQ3TF6S5OZRD/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/42', 'v2.7JFWZUKPXJCHQCMUMRZUC6J62I/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/43', 'v2.MH5GADMBP3XIVFOC3RGTOSANUY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/44', 'v2.47U4UORHYXLIJCLRGJGN3KTRXW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/45', 'v2.SAEJYEVWL65DSWYJDDYFPABKPT/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/46', 'v2.77YZSKE5Z6656L34QPTT4KSYSD/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/47', 'v2.PDERBJH3UYDEG624GMX7V2S43E/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/48', 'v2.3BHKMSQHPKK26GVCMKDNQ6VQLV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/49', 'v2.QPH37V3KYDOBCZPBK27CERJLNB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/5', 'v2.H3UYMU2JVKQ44M4EYLU4PTBTVS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/50', 'v2.4HPAUBSLOLOYO2SE52JTBK44QO/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/51', 'v2.T2FHUPB7SGMNXEHDMOGM7BTRKC/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/52', 'v2.W2BNBMX7X65V4XSTYQMA4VDNMJ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/61', 'v2.54VZ67VE7TUP3LI3P6VSCDNEGG/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/ping/63', 'v2.6TLZ4LG4O46SOHX54WR4XA4BDB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/0', 'v2.HEB4HCPEAZPTPRL7KVLI7OVT55/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/1', 'v2.67VTKKM62YCX74QZIFRQLSRLJK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/10', 'v2.2F5QUALXHOOAPHSIUF6GLRMRTR/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/11', 'v2.WFUZVKRDLJR7RIPSQFNCPRYEC6/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/12', 'v2.3VQHNXDHNUXNZPCFHEWENUT6LO/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/13', 'v2.2BXKK6Q4K2QOY5K4DHYG5TFC4R/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/14', 'v2.V3OTUZL42YTCKKCXPGXOH7UATB/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/15', 'v2.ZVWS547D4KATZUICD33RSMITJ3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/16', 'v2.A6MBQLVS2ERTTHDOS2AQEY2QAY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/17', 'v2.PLXHTMJJUD3CELW4IS5QO5J3LU/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/18', 'v2.Q74LNIY7EP7T7NDC5R7C2KIB5B/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/19', 'v2.EW2JECB2RO6ZBJ7EKTRYIYAINF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/2', 'v2.BKRL5L67ZT4BDNQA42UOUBT2IP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/20', 'v2.H75L3HL4FGWFD3N774P4QQ5R22/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/21', 'v2.FZX2LAMJSRJRATK3DE4P5LEKXP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/22', 'v2.DAXOKVOG4E5OTQPDZXPSSKQAME/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/23', 'v2.HRRLA3P4OOAGVZ6EJZ2XHCF55F/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/24', 'v2.UVM22SMIGBY2Y7AYDTP2ONMZH5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/25', 'v2.J5KJODII2H3TBEL4IFUJAWBEGF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/26', 'v2.3D2BMSMAK6SA7DIOPFVLTHTIRX/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/27', 'v2.K2D25G3ETNPAD7WFJ3WMBFX7PS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/28', 'v2.DMYCS42DQMNP3V3TLRBDOWVGNY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/29', 'v2.CURA4MAQILEA3MTEH54O7AV3LD/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/3', 'v2.TGTIOW3CMH5UFBX5YEMAZSSS54/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/30', 'v2.Y26SG34KB2HBE2DKJMR5S7LNWW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/31', 'v2.NWMZC7NQT6KCDAKFDKJYG4RAA5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/32', 'v2.ESVOMRVIWFPQUJ4AMHLOEEC4HW/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/33', 'v2.4HC5M7OEEWL6OJKAINQXOLUGWS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/34', 'v2.GT2AAAXPDTRTA2KAMQZOLHP4DU/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/35', 'v2.RQS4CDKQOMUKLHT4CKPMEIPJNL/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/36', 'v2.QNL343RVW43LBGUNQYGVCFCU2O/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/37', 'v2.P3JXQTP4YX5NY5T4KPDFW2RHNT/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/38', 'v2.LB3MTP4B7PK542TALVUAFZXDYM/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/39', 'v2.LDC7J3VWYRJGSQ2UXZSMKN6ZJC/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/4', 'v2.77I53XIG3V5SCWENUKRTAQG6BZ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/40', 'v2.6BSXD3SEXJ37SJ4J2GCWUVOQMF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/41', 'v2.HRG7W2FKP3RADZBG6I5KQW5FBL/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/42', 'v2.OZY6KS34OB7BWERQVNXYZANISY/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/43', 'v2.BO5FK2J7AXMOI7ZNTNK7FMR454/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/44', 'v2.L2KLHNJ7MRO3A2YNKOMQPWGZM3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/45', 'v2.OUDHYST4JMJPPUJBAZMPGFRT6R/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/46', 'v2.NT2VQMGWXINVE3TPOFS7DD6HLF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/47', 'v2.IQNXLTMBOWL3W3CNTPBBI3T6VV/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/48', 'v2.MWCO4LVW3DPXXTEBYRN3BM5K65/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/49', 'v2.B2BJDDGNM7TDKNHJRCYEWKSH4J/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/5', 'v2.LJMPNM6A7X2DQW74BNOWWBJAK6/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/50', 'v2.Z5G32YSDD25LZXJS6V647O4QCQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/51', 'v2.IPTHYLV3RQ7KGISTD3ATKSIGCQ/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/52', 'v2.FM7AOWH62B56SMGARV44T3XOO5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/53', 'v2.JEQ2NMHS7LBV2E7ROFV7SLC5HF/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/54', 'v2.RVQ2NGI3JHQ5BS4WUSPDGLJQXC/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/55', 'v2.WFPDHHVTY2SPLBGV6WWIKZC75Z/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/56', 'v2.KJTYUYZLAQSAXBJ7ROU2PE42TE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/57', 'v2.VJRUSMQJEHPTWQKAWNCTROAKMS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/58', 'v2.FDGPQVKTF2L2VIB32CVOBMKWX2/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/59', 'v2.QDMOFHKFNIOKDMWH2TNOVVDSIL/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/6', 'v2.SC2HYQIYVQC3EPG5K3MJ42JLR3/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/60', 'v2.RRKE73A5KJIAWZ4E4IMTRDZCDK/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/61', 'v2.HSRJGH437BSHBBOZG6JDU6NORS/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/62', 'v2.3LMBHIV5IP3AV3PLTEB4JRISYA/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/63', 'v2.6NWQOKZRDJ4AKBRRKFBKRZWCTX/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/7', 'v2.5PUR6E7AMVTY4BUA4JV65SD4AP/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/8', 'v2.6IAWWUZEYG6RWCRKDDI4JDM4IE/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000),
	('~fleet/report/9', 'v2.DNTFIHZ4TCVNTWPQYTF6A3Y6Q5/v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', '', 1, 2, 1000000000000000, 9000000000000000);


INSERT INTO quorate_migrations VALUES
	('coordination', 3);


INSERT INTO quorate_replies VALUES
	('report/done', '01a2b437b99a26187c4362f0bf91c4ad', 1798320480666, '{"value":"printed"}'),
	('counter/1', '01a2b437ba18b803f8168d8874f38d40', 1798320480765, '{"value":1}'),
	('answered', '21f845d6de8a255aa4adcd9c1686265b', 1798406280893, '{"value":"2 items, outage=true"}');


INSERT INTO quorate_rwlock_holders VALUES
	('~', 'r', 'v2.C2BUA3CRHP3TJQ24H4PEVAPWFV+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', 2, 15000000, 1798319898596679, 0),
	('~fleet/charge', 'r', 'v2.TYZDTQBTRKEEWA5OIUDYPCBL7K+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', 2, 15000000, 1798319898596679, 0),
	('~fleet/counter', 'r', 'v2.CIFWFZBKSGAWCCABHN26M6AU5M+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', 2, 15000000, 1798319898596679, 0),
	('~fleet/order', 'r', 'v2.XHMN3VYF64TL5YHLTGC7VPD2VS+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', 2, 15000000, 1798319898596679, 0),
	('~fleet/parcel', 'r', 'v2.VXKTQBO6BF2XKJ6T4N3F57H4YK+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', 2, 15000000, 1798319898596679, 0),
	('~fleet/ping', 'r', 'v2.VKBWMS6DG6IC6GQONTY7ZVWYLZ+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', 2, 15000000, 1798319898596679, 0),
	('~fleet/report', 'r', 'v2.SXLELEZAF27PH2TDBWTKD6GKJB+a-124iz1cpn9zcc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687', 2, 15000000, 1798319898596679, 0);


INSERT INTO quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/charge', '', '', 1, 0, 0, 0, 0),
	('~fleet/counter', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/ping', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 6);


INSERT INTO quorate_sent VALUES
	('01a2b437b0ed484b0bef0d9e1d0acc51790c', '3906'),
	('01a2b437b0ed484b0befb0dec22553ca38f1', '3937'),
	('01a2b437b0ed484b0bef81bb5af000c4c4e4', '3941'),
	('01a2b437b0ed484b0bef32ba67de0611dfc4', '3942'),
	('01a2b437b0ed484b0bef12ead8122601aefd', '3944'),
	('01a2b437b0ed484b0bef37a97edaa03b296f', '3949'),
	('01a2b437b0ed484b0bef871bba350e8bdc68', '3950'),
	('01a2b437b0ed484b0beff1a81537e8269e2b', '3951'),
	('01a2b437b0ed484b0bef8f8ae1230f8d2964', '3952'),
	('01a2b437b0ed484b0bef5cceb112dd832161', '3955'),
	('01a2b437b0ed484b0bef390c1911ea3a0825', '3956'),
	('~00016651/622750f2f36e630b3331616c095c9047', '3958'),
	('~00016652/622750f2f36e630b3331616c095c9047', '3958'),
	('~00016652/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047', '3958'),
	('~00016651/57c8730e16ff88362c3aba939cbe7b0b', '3962'),
	('~00016652/57c8730e16ff88362c3aba939cbe7b0b', '3962'),
	('~00016652/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b', '3962'),
	('01a2b437b0ed484b0bef84c40b7989683423', '3969'),
	('01a2b437b0ed484b0bef3ea23b23ed1506c7', '3970'),
	('01a2b437b0ed484b0bef091cf12df7c818d9', '3971');


INSERT INTO quorate_streams VALUES
	('report/done', 0, 1, 26, 'dd16e69acb26a33c', NULL, '{"key":"01a2b437b99a26187c4362f0bf91c4ad","attempt":"e0dfd4e3a96ce2b3","at":"2026-12-26T21:18:00.634397041Z","data":1}'),
	('report/done', 1, 2, 26, 'e5014db9a9abc70d', NULL, '{"key":"01a2b437b99a26187c4362f0bf91c4ad","attempt":"e0dfd4e3a96ce2b3","at":"2026-12-26T21:18:00.644497583Z","data":2}'),
	('report/open', 0, 1, 27, '1d833fbaa41d5dd2', NULL, '{"key":"01a2b437ba06c4c24ba4b75204a3fe52","attempt":"53c5458e4e2f0116","at":"2026-12-26T21:18:00.723862027Z","data":1}'),
	('report/open', 1, 2, 27, 'f83e229db683bbab', NULL, '{"key":"01a2b437ba06c4c24ba4b75204a3fe52","attempt":"53c5458e4e2f0116","at":"2026-12-26T21:18:00.749837802Z","data":2}');


SELECT pg_catalog.setval('outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 48, true);


SELECT pg_catalog.setval('quorate_received_n_seq', 1, false);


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


CREATE INDEX quorate_inbox_ticks ON quorate_inbox USING btree (due, seq) WHERE ((name IS NOT NULL) AND (strpos(event, '"cron_tick"'::text) > 0));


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
