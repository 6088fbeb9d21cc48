-- Written at 2026-12-26T21:15:30Z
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


CREATE TABLE quorate_ws_commits (
    tenant_id text NOT NULL COLLATE pg_catalog."C",
    workspace_id text NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    token text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE quorate_ws_cursors (
    tenant_id text NOT NULL COLLATE pg_catalog."C",
    workspace_id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL
);


CREATE TABLE quorate_ws_documents (
    tenant_id text NOT NULL COLLATE pg_catalog."C",
    workspace_id text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    body text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE quorate_ws_events (
    tenant_id text NOT NULL COLLATE pg_catalog."C",
    workspace_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    event_type text NOT NULL COLLATE pg_catalog."C",
    ts bigint NOT NULL,
    zone bigint NOT NULL,
    token text NOT NULL COLLATE pg_catalog."C",
    headers text NOT NULL COLLATE pg_catalog."C",
    event text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE quorate_ws_runs (
    tenant_id text NOT NULL COLLATE pg_catalog."C",
    workspace_id text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    "position" bigint NOT NULL,
    rule text NOT NULL COLLATE pg_catalog."C",
    scope_key text NOT NULL COLLATE pg_catalog."C",
    status text NOT NULL COLLATE pg_catalog."C",
    fired_seq bigint NOT NULL,
    next_attempt_at bigint NOT NULL,
    body text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE quorate_ws_workspaces (
    tenant_id text NOT NULL COLLATE pg_catalog."C",
    workspace_id text NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    token text NOT NULL COLLATE pg_catalog."C",
    head_seq bigint NOT NULL,
    head_ts bigint NOT NULL,
    hold text NOT NULL COLLATE pg_catalog."C",
    hold_us bigint NOT NULL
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
	('j-0', 'job', 1, '01a2b4356ae032a603e9f7217a34b582', '', 1798319729376585, 1798319729376585, 'RUNNING', 1, '', '3040', '{"id":"j-0","definition_id":"job","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"j-4":{"root_path":"print","finished":true,"outcome":"printed","result":{"z":9007199254740993,"a":"café <''\u0000>"},"submachine":false,"key":""}},"invoke_seq":{}}'),
	('j-1', 'job', 1, '01a2b4356aff5d1026ac6c0b69dfeeed', '', 1798319729407357, 1798319729407357, 'DONE', 1, '', '3041', '{"id":"j-1","definition_id":"job","definition_fqn":null,"root_path":"","status":"DONE","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('j-2', 'job', 1, '01a2b4356b093ecf4f7692ce6982aa81', '', 1798319729417082, 1798319729417082, 'FAILED', 1, '["","","","sheet 12342 is jammed"]', '3042', '{"id":"j-2","definition_id":"job","definition_fqn":null,"root_path":"","status":"FAILED","outcome":null,"error":"sheet 12342 is jammed","active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('j-3', 'job', 1, '01a2b4356b18d27e4c33ed4f7463c184', '', 1798319729432217, 1798319729432217, 'RUNNING+', 1, '["","","j-0"]', '3043', '{"id":"j-3","definition_id":"job","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('j-4', 'job', 1, '01a2b4356b20d936ffca619e2579eb51', '', 1798319729440376, 1798319729440376, 'DONE+', 1, '["","","j-0"]', '3044', '{"id":"j-4","definition_id":"job","definition_fqn":null,"root_path":"","status":"DONE","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('j-5', 'job', 1, '01a2b4356b22d96acbca167a87e91f18', '', 1798319729442916, 1798319729442916, 'FAILED+', 1, '["","","j-0","sheet 12345 is jammed"]', '3045', '{"id":"j-5","definition_id":"job","definition_fqn":null,"root_path":"","status":"FAILED","outcome":null,"error":"sheet 12345 is jammed","active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');


INSERT INTO outbox VALUES
	(1, 'j-3', '{"id":"e-2","kind":"go","created_time":"2020-03-01T12:00:00.123456Z","received_time":null,"data":{"z":9007199254740993,"a":"café <''\u0000>"}}');


INSERT INTO processed_events VALUES
	('j-0', 'e-1', 1798319729376585);


INSERT INTO quorate_cache VALUES
	('prices', '/tea', 't4.50', 1829855729914582, 1829855729914582, 0, 246968298534618511, 1798319729914582),
	('prices', '/binary', 'bAP8', 1829855729930170, 1829855729930170, 0, 4446068887527828180, 1798319729930170),
	('prices', '/deleted', '', 0, 1798323329939485, 0, 2600467922098427984, 1798319729939485);


INSERT INTO quorate_cache_tags VALUES
	('prices', '/drinks', '/tea', 0, 1829855729914582),
	('prices', '', '', 0, 9223372036854775807);


INSERT INTO quorate_elections VALUES
	('leader', 'node#v2.MQBMLWQ4LKVUNTN23C4EPTXGIJ@652912c737306f5a-3a62d59e7c4c.2038.146132', 15000000, 1798319729874617, 1798319729874617, 0, 0, 1, 2, '{}');


INSERT INTO quorate_labels VALUES
	('j-2', '.error', 'sheet # is jammed'),
	('j-3', '.parent', 'j-0'),
	('j-4', '.parent', 'j-0'),
	('j-5', '.parent', 'j-0'),
	('j-5', '.error', 'sheet # is jammed');


INSERT INTO quorate_limits VALUES
	('api', '/ann', 1820394929898687, 1798319729898687, 7);


INSERT INTO quorate_locks VALUES
	('released', '', 'v2.ZAWPCKDF77A4UQVCVZ3VPCNYQP@652912c737306f5a-3a62d59e7c4c.2038.146132', 2, 4, 60000000, 0),
	('held', 'v2.RJ3JZPCBE7U7FIEYRIKH4PPOGJ@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 31536000000000, 1829855729809452);


INSERT INTO quorate_migrations VALUES
	('coordination', 3),
	('workspace', 2),
	('rules', 1);


INSERT INTO quorate_rwlock_holders VALUES
	('catalog', 'r', 'v2.JMHHTGVJYVCLKCIF6OGHVODBQP@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 31536000000000, 1829855729858981, 1);


INSERT INTO quorate_rwlocks VALUES
	('catalog', '', 'v2.O4DHHOVOPJVS2K2WI6FSEFLNZW@652912c737306f5a-3a62d59e7c4c.2038.146132', 3, 31536000000000, 0, 1, 0);


INSERT INTO quorate_schedules VALUES
	('nightly', 1583064000000000, 'CSXSIYMXPQIY5LX5ZNLWGBIZTW');


INSERT INTO quorate_schema VALUES
	(1, 6);


INSERT INTO quorate_ws_commits VALUES
	('acme', 'shop', 1, '42620a829581b2b84fffdbe2e43f2ccb'),
	('o''ther', 'shop', 1, '2168c1d21c388172a226264184f2e78b');


INSERT INTO quorate_ws_cursors VALUES
	('acme', 'shop', 'mailer', 1),
	('o''ther', 'shop', 'mailer', 1);


INSERT INTO quorate_ws_documents VALUES
	('acme', 'shop', 'rules:dead-letter', '00000000000000000003', '{"rule":"remind","seq":2,"error":"no total"}'),
	('acme', 'shop', 'rules:progress', 'remind', '{"position":1,"cursor":2,"generation":1,"definition":"abc"}'),
	('acme', 'shop', 'rules:rule', 'remind', '{"version":1,"status":"active","rule":{"z":9007199254740993,"a":"café <''\u0000>"},"provenance":null}'),
	('acme', 'shop', 'rules:schedule', 'nightly', '{"position":2,"ticked_at":1583064000123456}'),
	('acme', 'shop', 'rules:state:remind', '["acme"]', '{"z":9007199254740993,"a":"café <''\u0000>"}'),
	('o''ther', 'shop', 'rules:dead-letter', '00000000000000000003', '{"rule":"remind","seq":2,"error":"no total"}'),
	('o''ther', 'shop', 'rules:progress', 'remind', '{"position":1,"cursor":2,"generation":1,"definition":"abc"}'),
	('o''ther', 'shop', 'rules:rule', 'remind', '{"version":1,"status":"active","rule":{"z":9007199254740993,"a":"café <''\u0000>"},"provenance":null}'),
	('o''ther', 'shop', 'rules:schedule', 'nightly', '{"position":2,"ticked_at":1583064000123456}'),
	('o''ther', 'shop', 'rules:state:remind', '["o''ther"]', '{"z":9007199254740993,"a":"café <''\u0000>"}');


INSERT INTO quorate_ws_events VALUES
	('acme', 'shop', 1, 'e-1', 'placed', 1583064000123456, 19800, '2f5f5731fcf1f747b53853b6c2ab18ad', '{"actor":"{\"kind\":\"user\",\"id\":\"u-1\",\"name\":\"Zoë <\\u0000>\"}","correlation_id":"e-1"}', '{"type":"placed", "total":1.50}'),
	('acme', 'shop', 2, 'e-2', 'paid', 1583064000123456, 0, '9f8d2fbc895831e58a199413a8948a16', '{"actor":"{\"kind\":\"system\",\"name\":\"shop\"}","causation":"{\"firing_id\":\"f-1\",\"run_id\":\"r-1\",\"depth\":1}","correlation_id":"e-1","traceparent":"00-ab-cd-01"}', '{"type":"paid"}'),
	('o''ther', 'shop', 1, 'e-1', 'placed', 1583064000123456, 19800, 'c049a87f817a4a2f7516371993fe168a', '{"actor":"{\"kind\":\"user\",\"id\":\"u-1\",\"name\":\"Zoë <\\u0000>\"}","correlation_id":"e-1"}', '{"type":"placed", "total":1.50}'),
	('o''ther', 'shop', 2, 'e-2', 'paid', 1583064000123456, 0, '06b5ee311c73b5c12800c0ead9beca29', '{"actor":"{\"kind\":\"system\",\"name\":\"shop\"}","causation":"{\"firing_id\":\"f-1\",\"run_id\":\"r-1\",\"depth\":1}","correlation_id":"e-1","traceparent":"00-ab-cd-01"}', '{"type":"paid"}');


INSERT INTO quorate_ws_runs VALUES
	('acme', 'shop', 'r-1', 1, 'remind', '[]', 'retrying', 1, 1583064000123456, '{"id":"r-1","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"retrying","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
	('acme', 'shop', 'r-2', 2, 'remind', '[]', 'running', 1, 4736664000123456, '{"id":"r-2","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"running","attempts":2,"next_attempt_at":"2120-02-06T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
	('acme', 'shop', 'r-3', 3, 'remind', '[]', 'running', 1, 1583064000123456, '{"id":"r-3","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"running","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
	('o''ther', 'shop', 'r-1', 1, 'remind', '[]', 'retrying', 1, 1583064000123456, '{"id":"r-1","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"retrying","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
	('o''ther', 'shop', 'r-2', 2, 'remind', '[]', 'running', 1, 4736664000123456, '{"id":"r-2","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"running","attempts":2,"next_attempt_at":"2120-02-06T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
	('o''ther', 'shop', 'r-3', 3, 'remind', '[]', 'running', 1, 1583064000123456, '{"id":"r-3","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"running","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}');


INSERT INTO quorate_ws_workspaces VALUES
	('acme', 'shop', 1, '42620a829581b2b84fffdbe2e43f2ccb', 2, 1583064000123456, '', 0),
	('o''ther', 'shop', 1, '2168c1d21c388172a226264184f2e78b', 2, 1583064000123456, '', 0);


INSERT INTO spawns VALUES
	(1, 'j-0', 'j-6', 'print', '{"z":9007199254740993,"a":"café <''\u0000>"}');


INSERT INTO timers VALUES
	('j-0', 'remind', 1583064000.123456);


INSERT INTO trace VALUES
	('j-0', 0, '{"z":9007199254740993,"a":"café <''\u0000>"}', NULL);


SELECT pg_catalog.setval('outbox_seq_seq', 1, true);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_received_n_seq', 1, false);


SELECT pg_catalog.setval('spawns_seq_seq', 1, true);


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


ALTER TABLE ONLY quorate_ws_commits
    ADD CONSTRAINT quorate_ws_commits_pkey PRIMARY KEY (tenant_id, workspace_id, revision);


ALTER TABLE ONLY quorate_ws_cursors
    ADD CONSTRAINT quorate_ws_cursors_pkey PRIMARY KEY (tenant_id, workspace_id, name);


ALTER TABLE ONLY quorate_ws_documents
    ADD CONSTRAINT quorate_ws_documents_pkey PRIMARY KEY (tenant_id, workspace_id, kind, name);


ALTER TABLE ONLY quorate_ws_events
    ADD CONSTRAINT quorate_ws_events_pkey PRIMARY KEY (tenant_id, workspace_id, seq);


ALTER TABLE ONLY quorate_ws_runs
    ADD CONSTRAINT quorate_ws_runs_pkey PRIMARY KEY (tenant_id, workspace_id, id);


ALTER TABLE ONLY quorate_ws_workspaces
    ADD CONSTRAINT quorate_ws_workspaces_pkey PRIMARY KEY (tenant_id, workspace_id);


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


CREATE UNIQUE INDEX quorate_ws_events_id ON quorate_ws_events USING btree (tenant_id, workspace_id, event_id);


CREATE INDEX quorate_ws_events_type ON quorate_ws_events USING btree (tenant_id, workspace_id, event_type, seq);


CREATE INDEX quorate_ws_runs_due ON quorate_ws_runs USING btree (status, next_attempt_at);


CREATE INDEX quorate_ws_runs_position ON quorate_ws_runs USING btree (tenant_id, workspace_id, "position");


CREATE INDEX quorate_ws_runs_scope ON quorate_ws_runs USING btree (tenant_id, workspace_id, rule, scope_key, status, fired_seq, "position");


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
