-- Written at 2026-12-25T20:22:16Z
CREATE FUNCTION quorate_deleted() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET enable_seqscan TO 'off'
    SET search_path TO 'fixture_schema', 'pg_temp'
    AS $$BEGIN
	DELETE FROM quorate_journal WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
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
	('done', 'order', 2, '01a2aede51c545d2d39317dde86c920d', '01a2aede51af88919e81e6782d8abe22', 1798230135215273, 1798230135237221, 'DONE', 2, '["closed","",""]', '764', '{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.2151499,"finished_at":1798230135.23712}'),
	('failed', 'order', 2, '01a2aede520f7f98b02eaff3a913cd96', '01a2aede5201a1872dc1b4fef51530ec', 1798230135297048, 1798230135311115, 'FAILED', 2, '["failed","","","parcel lost"]', '768', '{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.2969747,"finished_at":1798230135.31108}'),
	('timer', 'order', 1, '01a2aede52353ba286f59a732c27275e', '', 1798230135349863, 1798230135349863, 'RUNNING', 1, '', '770', '{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.3497746}'),
	('far-timer', 'order', 1, '01a2aede5252ba1ce96ea8da396c6ed1', '', 1798230135378467, 1798230135378467, 'RUNNING', 1, '', '773', '{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.3784015}'),
	('mail', 'order', 3, '01a2aede527c24b249596a93b04e5660', '01a2aede52744bea2a6f99481fe9f094', 1798230135407043, 1798230135420091, 'DONE', 3, '["closed","",""]', '780', '{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.4069653,"finished_at":1798230135.4200616}'),
	('parent', 'order', 2, '01a2aede52a9d1a5a75b174247385c89', '01a2aede5299ae65125447eb9e83ebf3', 1798230135449241, 1798230135449241, 'RUNNING', 2, '', '785', '{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"220641c77ddb7109f6076f43a6788e25":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"0cd0c128713711dad0cbbf5fc31e1c91":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798230135.4490721}'),
	('parked', 'order', 1, '01a2aede52f024e8bec801d2d385f8c3', '', 1798230135536932, 1798230135536932, 'RUNNING', 1, '', '793', '{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.5368676}'),
	('cancelled', 'order', 1, '01a2aede5346527697b01911381b29fa', '', 1798230135622324, 1798230135622324, 'RUNNING', 1, '', '806', '{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.6222632}'),
	('suspended', 'order', 2, '01a2aede536de8f2320880adbe6eb6bb', '01a2aede53240f2a6792f95eddbcba8f', 1798230135588611, 1798230135661156, 'SUSPENDED', 2, '', '807', '{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.588529}'),
	('220641c77ddb7109f6076f43a6788e25', 'parcel', 1, '01a2aede52a782c906e19d33774e1cc0', '', 1798230135463814, 1798230135463814, 'DONE+', 1, '["shipped","","parent"]', '783', '{"id":"220641c77ddb7109f6076f43a6788e25","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"220641c77ddb7109f6076f43a6788e25","deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.4637165,"finished_at":1798230135.4637783}'),
	('halted', 'ledger', 2, '01a2aede5306f310f0275fb19221102f', '01a2aede52f5871dcbfb8e2c980bceab', 1798230135541581, 1798230135558690, 'SUSPENDED', 2, '["","","","an event was parked: books differ"]', '800', '{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2aede52f4f0db8e303801f3b46aaa"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.5415483}'),
	('quorate/fleet', 'quorate/fleet', 2, '01a2aede57d78bbf38845822624e2945', '01a2aede57d52389fbb53af5152453ee', 1798230136789035, 1798230136789035, 'PENDING', 2, '', '822', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
	('retry', 'order', 1, '01a2aede52b530df3477abd660edafe5', '', 1798230135477019, 1798230135477019, 'RUNNING', 1, '', '788', '{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230135.476877}');


INSERT INTO quorate_inbox VALUES
	(6, 'order', 'timer', 494660523810, 1798230195350, 'expire', '{"id":"3e11c1d49f06f48b0344269f670fed05","kind":"timer:expire","created_time":"2026-12-25T20:22:15.349819831Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(8, 'order', 'far-timer', 494660523814, 4951830135379, 'expire', '{"id":"b012bc266bff0a1b47c8c3dfb1a0318c","kind":"timer:expire","created_time":"2026-12-25T20:22:15.378433725Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(13, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"476e5494995588df772d0dcc2373ed7c","kind":"mail","created_time":"2026-12-25T20:22:15.412944017Z","received_time":null,"data":{"Log":["mail","mail"]}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(11, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"ea94971823349bcefc70d33bedb0ecef","kind":"mail","created_time":"2026-12-25T20:22:15.406996414Z","received_time":null,"data":{"Log":["mail"]}}', 1, 1798230143168, 0, 'mail server down', 0, 0, 0, 0, 0, ''),
	(20, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2aede52c120633c11021a0fa22b55","kind":"close","created_time":"2026-12-25T20:22:15.489018907Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(19, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2aede52b35ac867acc5618fdbb371","kind":"charge","created_time":"2026-12-25T20:22:15.475991209Z","received_time":null,"data":{}}', 1, 1798230141973, 0, 'bank busy', 0, 0, 0, 0, 0, ''),
	(25, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2aede52f763e21ca9fd75af30133b","kind":"close","created_time":"2026-12-25T20:22:15.543894276Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(22, 'order', 'parked', 494660523792, 0, NULL, '{"id":"01a2aede52e826d49261e832f3be661d","kind":"refund","created_time":"2026-12-25T20:22:15.528924375Z","received_time":null,"data":{}}', 1, 0, 1, 'bank refuses', 0, 0, 0, 0, 0, ''),
	(24, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2aede52f4f0db8e303801f3b46aaa","kind":"audit","created_time":"2026-12-25T20:22:15.540528024Z","received_time":null,"data":{}}', 1, 0, 1, 'books differ', 0, 0, 0, 0, 0, ''),
	(29, 'order', 'suspended', 494660523810, 0, NULL, '{"id":"01a2aede53741ea7970e045f099d09d4","kind":"close","created_time":"2026-12-25T20:22:15.668734488Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(31, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2aede538c3de3e4379ba19c30554f","kind":"close","created_time":"2026-12-25T20:22:15.692919548Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(32, 'order', 'delayed', 494660523801, 1798230195755, NULL, '{"id":"01a2aede53caae145639670167e1d056","kind":"close","created_time":"2026-12-25T20:22:15.754940425Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(16, 'pallet', '0cd0c128713711dad0cbbf5fc31e1c91', 514012027693, 0, NULL, '{"id":"0cd0c128713711dad0cbbf5fc31e1c91","kind":"start","created_time":"2026-12-25T20:22:15.449133938Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}', 0, 0, 0, 'running since 2026-12-25T20:22:15Z in process 20971 on vm', 0, 0, 0, 0, 0, ''),
	(30, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2aede5380213ff097f86a09abfa8b","kind":"work","created_time":"2026-12-25T20:22:15.680491213Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-25T20:22:15Z in process 20971 on vm', 0, 0, 0, 0, 0, ''),
	(33, 'order', 'cancelled', 494660523804, 0, NULL, '{"id":"01a2aede53dd2b7bbb8e6125bb00db23","kind":"work","created_time":"2026-12-25T20:22:15.773852748Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-25T20:22:15Z in process 20971 on vm', 0, 0, 0, 0, 0, ''),
	(34, 'order', 'cancelled', 494660523804, 1, NULL, '{"id":"01a2aede57cd13473b29c78ee5b04e15","kind":"fleet:cancel","created_time":"2026-12-25T20:22:16.781272133Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL);


INSERT INTO quorate_labels VALUES
	('done', 'customer', 'ann'),
	('failed', 'customer', 'ann'),
	('failed', '.error', 'parcel lost'),
	('220641c77ddb7109f6076f43a6788e25', '.parent', 'parent'),
	('retry', 'customer', 'ann'),
	('parked', 'customer', 'ann'),
	('halted', 'customer', 'ann'),
	('halted', '.error', 'an event was parked: books differ'),
	('suspended', 'customer', 'ann'),
	('cancelled', 'customer', 'ann');


INSERT INTO quorate_locks VALUES
	('~fleet/publisher:mail/11', 'v2.66ATBUEDP4L3DNE2JDNGBC5TK2+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/order/16', 'v2.SEEDP4X7VRTKEX7SWZD3O7T7AK+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150050027),
	('~fleet/order/40', 'v2.CTI75VLPMIUDCS7RBNXNVWUGQM+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150050027),
	('~fleet/order/62', 'v2.TWC4VNGZFTKZS32TUV4X7CZJ4F+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150050027),
	('~fleet/order/37', 'v2.WG3CRKIJG4MINMDMIPUXISPZ26+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150058745),
	('~fleet/pallet/8', 'v2.GSX2A4MNXIQCTUWTNSQOV36FFF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150058745),
	('~fleet/ledger/14', 'v2.TJJ6GQ54KCG5OYTGJFJOPT5P3I+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/15', 'v2.UVEFU5ZL6EDO22MLHJG3LAXAVE+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/19', 'v2.ZYIM6MQ6R5YL6YL4EU4GRE4MGG+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/29', 'v2.BCNC3NIK56HNORSGDW27AOOZ5Z+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/3', 'v2.YDYSEEKGT4QXQEVN22C3RXS3RT+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/30', 'v2.MO6RGSQBYOUHVJYLM3INCEDI7C+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/31', 'v2.F4GARPPOCCCWJ76NY4C54BXNQH+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/35', 'v2.DP4YZ4TQF5NTSKJXXQGUT6OPTH+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/36', 'v2.3WOI2FRTD5UUBOVRNOWVR3UCXT+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/37', 'v2.TZCO6AOUJ6ZTEVJ3IKRRW47J5H+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/38', 'v2.RRMZOADIMTLILZE7YHK5Z4SO7B+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/40', 'v2.GG2BVVTIGKTPVOPACRJJOA4BWX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/41', 'v2.MUNYPQ6UEOXQ5NES2565PBTYMF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/42', 'v2.A6HQFBUETPKASY3FRUVIWTPOAA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/44', 'v2.J6AH3DIYUENTIQVA5ODPKACVYW+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/45', 'v2.IR7Y4XTCXRAZQ7FTXH62DX6QKH+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/46', 'v2.M7ELUJ6IW55QWXL62R3HXQHCNU+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/48', 'v2.7QU22ARBER3MYPHN7OX4FESI3L+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/49', 'v2.NBMAYYD4LHG2FXPBXVIF4GVAR3+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/5', 'v2.QAVLDFFXGI7DKQDWH6ULXIKLFV+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/50', 'v2.UMQNLWO7LEEBWZU3LAMBDLZIM5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/6', 'v2.64CZ6KQLGMJZM36JVBRDNKFUUC+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/60', 'v2.HJYE55SQW6CXEN3CWAO47CI6NX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/61', 'v2.IGYPPWU7Y5VEMBWULOUG4EEYK4+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/63', 'v2.GRGQ3M5UFOLL4ZTCP5SR6OTD7C+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/7', 'v2.LNFLQFSVMHDM7M2TFU5W2T7DJP+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/8', 'v2.UBLAOHDDAFHR5S5NC5D3VFMGE4+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/0', 'v2.KZRTF7NVTTSAYSRO7NCJPBUCCG+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/1', 'v2.VEI2HBJVPA4I4FB2U5KTDGHTI7+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/10', 'v2.7GJCFAZ3CSOFUAARD3EIFWEXCN+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/11', 'v2.M7Z7REKGZ7HV5G62P35XKSJVBA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/12', 'v2.FZ6MN3IWNCLSBTD2YQIHIYKQNF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/13', 'v2.EDWM2Q5EVITLFIQBPEKWBXME3M+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/15', 'v2.R6EOQNWGTQX3GXT6WQ4IDEAV6E+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/17', 'v2.EYVTS4CNWNWQFGGLUMFZIYQWC4+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/18', 'v2.AZNBLKNR37655HE62FGVWTWZYQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/19', 'v2.DWXXUQX7SBUZU6X7VP6GFE3XGA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/2', 'v2.GANNRLYYAFSBS6AU7TXMZHXACQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/20', 'v2.6IHGNJ7GKSIT6QKEPI4GAKJA4F+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/21', 'v2.7OESJ7ONGYJ7UMGELRI4G6EZ4S+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/22', 'v2.LMU6UYHZKN3LGXFUZQVERLRJJ3+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/23', 'v2.D3EGKJT4H7AXZC73CZOCDOKWBO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/24', 'v2.3KDP5574HJ3AXIGRLFTHJLN3GU+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/25', 'v2.UULQAG5LQC6LB4VOGHN56FJHYF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/26', 'v2.ROIUYM7DKEMPFKREMMAXR2MWLL+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/27', 'v2.QZCRX2BN73RKYFVB3XRF36JFLG+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/3', 'v2.KFFOR6HH2NKG7663KQTWX6BHC3+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/30', 'v2.PKAY5OP74AFUO2WZSEOKOMNMB5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/32', 'v2.GZ3PK6MIEGZWMFIR6PVVFVIBWD+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/33', 'v2.DHO4ZKAJ3Q44QLM3O7BH5XHGIH+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/34', 'v2.7GDK7QPF2LEAESBQCWBUIVTVZR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/35', 'v2.OENSD4P6LMZGO3I364ETMFZKJP+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/36', 'v2.FJF2GKJ6LOGSKFYCCCR7MI3LDB+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/38', 'v2.RBJFLNQ7KVHBACZD2YOHJF65PI+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/39', 'v2.C2N67T3WRZ7XQKPEV2KBGXN7YW+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/4', 'v2.VWOMOOABAZ4XMKA6YOWVYI4E3B+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/41', 'v2.3L7UKI5SBNGRHD44JFOS6FETHB+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/42', 'v2.EY7NPSHOGL53KEUZ6YS5B35JXR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/43', 'v2.FLK65MTYFRSU32SCOFG5VH3MM3+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/45', 'v2.2LVBJENI3BBGTVFL63UUUYOCLT+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/47', 'v2.DY3UO5RXJZEW6LJCJLRLMIZEYO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/49', 'v2.QEZN3L4VMNHFTCNQMKPMJIDBAN+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/5', 'v2.BN6YVGBGWQPB7IVFFEXXK72ULR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/51', 'v2.F3L2TSZT7VLZYSIJFWODYOQKEZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/52', 'v2.3WVJIOBFCJGEZUQTK4TZ7AQ43R+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/53', 'v2.5BROEPVQT57T3QLSYWD7WBUPEA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/54', 'v2.WNYRDA3WIQSQ6YFTLJWO4V4FL5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/55', 'v2.6IDDP5KEE5XUWNOUBXK33DM6BQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/57', 'v2.HQG4X5W46NZLNPHAFXMHA4IVD3+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/58', 'v2.YAKZIZVFS6K74PA36FSGYAXL34+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/59', 'v2.QYAYMOUEBJ57HUEGFFPNCBQD3F+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/6', 'v2.RPW7XXXUSH56YD7QWSU2BLVPSX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/63', 'v2.FP4AKDLVURX45QOZBNCGMTZJ2I+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/7', 'v2.SRDYYMSPNA7GDYUEQUNFDHS6WC+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/8', 'v2.DW465IJQL3I5RUHHSNB52ZEREF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/order/9', 'v2.KA452CVCQYEI2MNYKSR5ZEX3CS+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/0', 'v2.FRPNZWWBEUSMLJXOSJ7TDOL4DA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/1', 'v2.56LCUSQFH3LLE7Q466QUPIHUEE+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/10', 'v2.XDNTVX6GCLIE5PAYD2LSNMU4QK+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/11', 'v2.ER3EDGP7TPXSB75O4QNFZNW2DI+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/12', 'v2.4GE4YANX3J7WMNYJKD6562A57G+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/13', 'v2.N4LFFD7COIYSSWV5SLQWPLDND7+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/14', 'v2.V45UMAQ46VWCTD3BYNHV5FEGG2+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/15', 'v2.M3X62BCZXDXVF3OEW3WHQJBVA3+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/16', 'v2.OB4W7DP7D55PTBBP3BBPMQ5PA5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/17', 'v2.I4CCBC4G2JBKLTQNZ26NQ4ZMVK+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/18', 'v2.A73JOD6JFN73R3VN3DC4O5LJ6A+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/19', 'v2.I2ZNXZHCGFG2B4UEGXYDJUEF6R+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/2', 'v2.ZN4ADQK4X7OZ4IKGOA3CPE7H37+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/20', 'v2.EEWFEZF6YLPAY5NWPZG5ARSG76+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/21', 'v2.GGXTQ5NYUQFMA5P4WEDGN732HZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/22', 'v2.NWO2EIBQUG725PJ5FRDWIAQY4J+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/23', 'v2.YSLDOLOAOG3EHBJOYNJMHWPXJR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/24', 'v2.7ZHWZHJ7D4M7ZTEM3V2YCI72TV+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177);
INSERT INTO quorate_locks VALUES
	('~fleet/pallet/25', 'v2.HTCLKGJK5SKI5SPTTM2YDZK7Q6+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/26', 'v2.MFRW66IOHJFOSYIRLMQQURD76S+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/27', 'v2.FATFSLOFSJGZMZ2A7QVJJLKBVE+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/28', 'v2.RG3O4BXD25B4ICPTYDXQCF563P+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/29', 'v2.KR2JOWTFLKD3TENTHRH4C3R7WW+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/3', 'v2.32JFXKPYTYD2VRYT6RBE3RY47O+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/30', 'v2.WS3NZAVFEWIEBW26NIJJXH7O3Q+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/31', 'v2.RBLE5NO6PT6CHJNT4ZRLEVWSAB+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/32', 'v2.UA3ZFOGH4QPEDZBHUVWO32XS2K+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/33', 'v2.HLALA7RB5YGMTZDEP3XVKFMUX5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/34', 'v2.TX4GILDKEUKBQ3CV3URUA4EUAF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/35', 'v2.63EZEXDW3OVUGT3B2L2KCKVG4K+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/36', 'v2.OZYLK5ZPR55ZHFN3734GPISNBX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/37', 'v2.MG7K7ORH26E3UUKIMCT2ZP34OL+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/38', 'v2.5XOVMRGC3M5CZ7VXDSG5ALLLJG+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/39', 'v2.MJAKLZ76F6K2S4TTE4D4OCKTFT+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/4', 'v2.LWL77UZN2ZZQOD36S63VBGNU4A+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/40', 'v2.VXEF4U2M6CHL7X2FS6QQGLCJS4+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/41', 'v2.5JABQCWSIFCDF7IK3KYBV6IYZ3+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/42', 'v2.ORFEXCGKR5FFGBJU55WU6D7L3I+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/43', 'v2.TWGOMNHAQYCIIAFQ5ASAPLCI2U+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/44', 'v2.ZSSDGI4EW7XSDMOFGKLX4XUSYW+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/45', 'v2.3H4KQ5GMVPIKFPI3LLUGM5PD6Z+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/46', 'v2.LIMOF2M6BYDOXNX4C5YUQFZKHV+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/47', 'v2.SUW3FBUGIDX36JAASO5PVFW7LX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/48', 'v2.LGW2XIITCZRUSDSTYUFNLQR3FA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/49', 'v2.NHUBS4CU7IJRBTACKQSV2LKE6Z+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/5', 'v2.Q64E7HGO4AN5UWWQKCJMRWZA2H+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/50', 'v2.H7UIAFQWDLHGEFD4O2SYZDGKS4+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/51', 'v2.ZMTJMPP6LVVZW5NVYYDLQXSNBV+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/52', 'v2.VTBA5WYXNEAJM3F5NU6LZUOUCB+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/53', 'v2.XADGLF4Z4HWUPJPYSPAUC6IY6T+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/54', 'v2.TPVO7PCE5CJIYG6EKSMMWFE2IK+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/55', 'v2.4MDPXLWIEMBXVIOPW7AKKCMHA2+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/56', 'v2.5E37K3VE53MM2QBDI7CO27U4EV+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/57', 'v2.GHFYKV5U7V6FJTHEA374IG2AME+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/58', 'v2.SB26UZWJWBMTFPRYOIYCRBHUKR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/59', 'v2.DWHXQ6HNZG7R2ZAQ5Y6TQPSSJB+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/6', 'v2.ODX4HKK4V3UJUUJDMZ5UHZAFHW+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/60', 'v2.NDDHORSH5RPGFJMFE3PY24LX7I+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/61', 'v2.RWCNWMQQW5ZGEBAFL7ZLQXJ3LO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/62', 'v2.MLRDYSHXSML6W2HQAEGVWKMCMX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/63', 'v2.BQHXLLN5YED3VSUHWYPG4FI577+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/7', 'v2.NVZGNZG527QIS4V6PBWIUFYERG+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/pallet/9', 'v2.TWEKPK4YV77TWLP2SNSFOWO4TV+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150064177),
	('~fleet/ledger/0', 'v2.E76FNSAYTIM4X7DGYS2LMJSCXZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/1', 'v2.4QFV7GIJFXYFX4NUDH2ZDZUIJY+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/10', 'v2.NM27WJSKHPHCFXPGBEJ53R44S5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/11', 'v2.QDGT62UDCXVFL55LOBZOX2GZRO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/12', 'v2.QB3GVLVHFTP5ASDZPLM3VQ63DK+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/13', 'v2.I2LORFZ77HBIUVEI2NVFV6E5AA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/16', 'v2.AOTRRV57HVPBV5MHBPFGXRE24E+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/17', 'v2.CVYULD3O6WMSNZYNFB5ZHIVOXA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/18', 'v2.QP25LBVZ63XCIF4FUHX7DIEKGO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/2', 'v2.5NSW7D573DENIFYS3MZUKK6ZHX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/20', 'v2.NA2YXKLTB2GWNWXJSWECEG3YMR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/21', 'v2.GBHRXLNPHIBHGKEOMSHUGXUAXZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/22', 'v2.M3BVXM4TTWJQHKEUSCXQDWNRHW+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/23', 'v2.KX2IUIS2QFBEKQZLDLEL7EJ4OZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/24', 'v2.66YJBRR4GPCP4EMEQOS3HVI27I+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/25', 'v2.OZZC3P4F4MVVGHXHE5UOMOVUNZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/26', 'v2.RJCJTNYILTAA2NYUUOTYTLECXA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/27', 'v2.BNSZEUN6BP2NS35S3KWZBR2ZPD+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/28', 'v2.OUP2YNF7TLHSQ4EZ5IMRKFXOQT+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/32', 'v2.AZD25CYCZBZ2KLOVY6WTJEWS3N+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/33', 'v2.3Q4XJXL5A6LESPYP5M456WIR2H+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/34', 'v2.GCD3MAF7FS5BTY2SDDOQXZQCX2+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/39', 'v2.5OR64MHRLBDKHY655FU72IPS6V+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/4', 'v2.2WSW3QEP3XPYQQCPNYEHC7LQRH+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/43', 'v2.2IUOT2DBDDNF2MTMCFQSQE3UWZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/47', 'v2.CPVOSUP5RADI5QXU4EEKOC7OIQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/51', 'v2.L2Q565J5765VVRZEAFZ2WF5PMU+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/52', 'v2.36J237FOZS35B3VMNIF53HKSYM+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/53', 'v2.XBB3EGKDZKT63ZXBSHRIVD3TSE+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/54', 'v2.77GFH5OPVXFTSLVLTUUMLKCOWC+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/55', 'v2.BNDJFFOIVOGE72CHFTMCRPMPL5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/56', 'v2.XN25WHTWJFIZ54XJYWGQGDOKUD+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/57', 'v2.43YSPSAUSE6LMXSTHBFTLCWAQQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/58', 'v2.LB25QLNM4B5VL74SPH5Y24QCAX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/59', 'v2.OASEJDECM7XWP5FSDX5OSAC3HR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/62', 'v2.DAN3MSDFLXLBPWWPRIZEBYVEX2+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/ledger/9', 'v2.LA7D75UK5Y7MFYSIF7INGL3DX7+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/14', 'v2.4EAI5RY4J555FEWSKJUV4RZQK5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/28', 'v2.AKG7XUWJHW6UFIJCC3EIJCY2QI+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/29', 'v2.K35ECPXMXA3S73JEVGF4HFYZSF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/31', 'v2.Y4NHTMM3SQRZSJ3MMS7ZNSLXWF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/44', 'v2.HBAV7KWQWEZC52ZHZPJ3C4KCJE+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/46', 'v2.2B2NTDT3F66YNWHEZGSFLMRDUO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/48', 'v2.P4S5GR6PTWV2L5UEYGW64KIZ4F+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/50', 'v2.A4OKQFDHIXEN3TFDMTFCZCOU4G+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/56', 'v2.BRWEZ4U53E4CUUXLT3XFDA3KAR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/60', 'v2.KMSN5ZQNHMBZAU5EA2KYZNFJRJ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/order/61', 'v2.JVNNILAVTMRCJGZTKVURW3P2JC+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150109725),
	('~fleet/publisher:mail/13', 'v2.KXL24ZWS3FJ3KMQRVROK4PVBKT+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/15', 'v2.SC5WC3NRV6ZESKJKU2FEMAQHA5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/16', 'v2.SOTHGV5YFLHBKY4KXOFUPUEGSF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/19', 'v2.57UZMR6GFIXQQ7HKZE6UU6JULW+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/2', 'v2.ZVLTIIJRTL74YJPNMFNJMCAVLL+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/20', 'v2.SWPBWSBAWJ42FD3S374CW4SRFD+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/22', 'v2.OLD7OC53SGH4HST2KAGOA6JJ35+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742);
INSERT INTO quorate_locks VALUES
	('~fleet/publisher:mail/25', 'v2.FQAKTIVZB7NWPEBVJOBWH66CRB+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/28', 'v2.E3WFPYLZN5IKGUJWBHRNWTXHEQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/29', 'v2.UYCGHHY4Y4VWX6K2TSPHWNZLLD+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/32', 'v2.JZSHUJBKSX2EMOSYPABM3SGT4Z+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/33', 'v2.WVU5W4OKYTLMEVP4Q3AT3MVIFI+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/36', 'v2.D7EYLR6COYAS6YL4UL2L5A2UC7+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/37', 'v2.FWYLSFWMOP2PIF5L77AKY4KPDQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/38', 'v2.VWCCNOS2CZPLTFQEODJRGVHDXF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/41', 'v2.WIDK5GTYLPU3RVGAEDIVGQQYPX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/45', 'v2.JYRT6QGD3XPB7WYCJ36NNJR4JL+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/46', 'v2.OYFUBH3TB2EVXT6ZOSUHYMBYBG+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/47', 'v2.3YHISO6BIKQFOOBWGTBUPZNVAB+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/48', 'v2.AQY4DLKNN6IJLIYM6RK5A5A45D+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/49', 'v2.PPSOTIWKDICTV76JW354MOHXRU+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/54', 'v2.IGURCEILDWT5S3PKGV47LKTELZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/55', 'v2.YW4URZ4BXG2UN3HMOSPHGSLRCO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/57', 'v2.6WJYPKOEO26VBAXMSSCRI3ZY2M+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/58', 'v2.T5FJ2UUB57DOYWZET635ULWBDA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/60', 'v2.JHH5SW4UEHAGIU7RDMIX44GFQP+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/8', 'v2.WIHUH7NX7JCCSMSDWDK24VSKQQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/publisher:mail/9', 'v2.OOUFKUXSIET4XUAWVIJIRN4I6R+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150125742),
	('~fleet/parcel/0', 'v2.HROP4EWVCRVYV5J2QOVTXXPSWP+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/10', 'v2.QG7SMHUAJSOAHEHA5EYXHYVF6H+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/12', 'v2.ZZA4NV4DODIBYDK3W7PZ5VFFGA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/19', 'v2.HNSKR5467TGT3SC4XPC6XV6LEH+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/27', 'v2.5LNRQKGY5IN6VM6RWWOJWWPAWN+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/29', 'v2.DCDHUPVUUYCZ6EYNF4ISJDNY4P+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/3', 'v2.SVPPYWNX2YRP4EZUDNTYZFBDT6+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/30', 'v2.KXBS545RZO46VKQJZRBLTGOCMC+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/34', 'v2.MNRWU5EWIUGDK3BMODHIJA5XJ5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/36', 'v2.ZCMP5WZGW6YKKNVVFBSJXP6H7F+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/37', 'v2.B5ISHX2ACTGJZFPZX3KVCRUZNQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/38', 'v2.44YFYTQKIIUD52WAD3RPX2FSPO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/39', 'v2.IMAZV4P5GE74S4P7HSXDH6DVP4+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/4', 'v2.QQDIMDSIS3UUAXWK35NGXMIE2X+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/40', 'v2.XDYJI2C52C3R5OWVACPPYK3RUI+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/47', 'v2.JA2MX6MQJKAOG5PUZP37ZUEAZC+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/49', 'v2.P7PUWDK4BIGIHYWW3WHTINPYK7+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/5', 'v2.QU5PBRFBQQGMZ6W7GHG3JUWVY6+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/50', 'v2.LGGQZ2WWMZ3OZ4ILLR4EOHKEB5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/51', 'v2.57NMW622WD3U54PO4OX7DYVQRM+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/57', 'v2.OMV3ESH74IKZIIGWXAAXRN7JDQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/59', 'v2.LTDM6OVNDY34G6MLLBLCSDSPCJ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/6', 'v2.T3VT44VBKVLAUCNJJXZ347TQPO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/61', 'v2.SV2L4ZLTI64SHPB4G2EL5NWB4X+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/62', 'v2.BH3S6XGZJ6VJWF36N4KNOGNCLV+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/63', 'v2.VKKRBM76LMQJN36WPBV77YIZNU+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/9', 'v2.CKSW6TIJ6LOMSJPU2V6CXCE3FE+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150138792),
	('~fleet/parcel/1', 'v2.KTCA72YYJKHK5MLZTUDSORTGVH+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/11', 'v2.DGLRHTCZ2H4RG6TMUE5VNLYS43+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/13', 'v2.FINZXUCIKQBDMPF5XEFWDITJ2I+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/14', 'v2.H3SYWHABADQOF6RGIKPAAMWCRM+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/15', 'v2.LB3DXVQPHDOXS5NGALU3EFFIVM+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/16', 'v2.7Y5A2LK5L2PQME5X3YE42UYJHM+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/17', 'v2.Y3NI2QQZBNZASTJZGAYSMD6EWU+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/18', 'v2.QQT4OVMXLXMYQU46ISTFSPX2XN+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/2', 'v2.GR5QRQQLLWSVLDEM4B3YZ7WGP6+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/20', 'v2.Z5LV2423FMY4GTAP62MI7PPZS3+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/21', 'v2.47RKZ5VMMBZLHC4D4J7BP357NL+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/22', 'v2.MYTYS57WG2BJDTISUTTGAMVPBY+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/23', 'v2.XDAKM3PX4PQBRMKNE7ZHGCCZ3D+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/24', 'v2.B4IYLG5ZXTJFPAT67NJP3B3LKP+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/25', 'v2.VRUKR36JOY6VZAWGY5D3INYS6M+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/26', 'v2.MDT4S3AICVKNFINM6HTUAK4HMF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/28', 'v2.U534BCLRF6IHRTFMUKNNEAXE35+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/31', 'v2.V4ARVUKNAGA52FUBUZMBHT2UTW+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/32', 'v2.D3BGOXVB6T3GCFQTMOQLWSLL65+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/33', 'v2.5EKTPXKBSJL5BDKWEE723CSHFF+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/35', 'v2.UY7XADR6BZ7EVO7XWSDNWZXPFR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/41', 'v2.EQ5JA2ZN2U3BUCS7YJQPG4EOD6+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/42', 'v2.R7ZWV64SSNL4MZQUSTXT5DWTM7+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/43', 'v2.H7G3H4VQPXITSZFSO2HD3CYCJ4+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/44', 'v2.DF3HDJ55BFIVBV4NEUA3EY53GZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/45', 'v2.LGPNO36GLMJW43T7RVWSPRFZE6+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/46', 'v2.JOMEV4HHRSQYEUFBZQ5ZBJKAOC+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/48', 'v2.7YJW7KG7RBYU5SXBEASYVJI3YD+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/52', 'v2.AMMLA3ECRUP3ELHOYAT5IGEOTM+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/53', 'v2.VM4AHWNEV3A577MJTWNWT2UMXR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/54', 'v2.475JJSHDMULUI7JCNCJJUB3VXV+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/55', 'v2.KQRNWYSDHEAGCQ5JITPEFS45DK+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/56', 'v2.6F6XVO24SUXHPZIX6SU5YNM47K+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/58', 'v2.YBYOZRNLHPCPA34VHBQBIZ3ZVC+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/60', 'v2.RKQOH7O33IEEGAOZLEEGMYBDAJ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/7', 'v2.D43F7GG4TAJJYNZDOZGUUQTG3C+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/parcel/8', 'v2.7QBXGS2OQAMSLDM5QLUMZZG522+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150157485),
	('~fleet/publisher:mail/0', 'v2.JUNI7Q7LRSNJLIBEKERA22ZXNJ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/1', 'v2.G3YW3F7DRTZOFPRECBUTPBVMXG+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/10', 'v2.XRSSM7TMYDNP54S4RC7PUWZS2Q+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/12', 'v2.UO5WHEP5E37WO7SK3HNNXLI5VO+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/14', 'v2.ELMC7FPKBGLNPHER4MO4SEA3ZI+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/17', 'v2.B3W3OTCTSWAW7XDN52WRNKVP3F+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/18', 'v2.R2DMG5XWTWA5VQPGP2HZ6ZO3K5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/21', 'v2.3ESOBGLFYUTPEUGUMKUHUMBWN5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/23', 'v2.K7FBVICN4B7YXKVTECVJHS5I4Z+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/24', 'v2.SDP4G6HHHBTWMVOW34AMJ7OETA+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/26', 'v2.OVRK3BSE47FR3VAHVXNCLWLQ3X+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/27', 'v2.IDI62ZG3RWU35OTM24VM33TX44+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/3', 'v2.LRZ5ZBCGB6W64SIHUYQ2RG5CLU+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/30', 'v2.LBIUZEJIG5CA4XUF3A7F2PS57G+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/31', 'v2.KBIJCBTQO6464AJJ2DCSJZTP2X+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866);
INSERT INTO quorate_locks VALUES
	('~fleet/publisher:mail/34', 'v2.IJAW6FUAA2HTIPC7HYYP24TASR+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/35', 'v2.PAP7ULTCJD5UIOT37L6HRM5IZY+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/39', 'v2.GLXEOZKMGFKJ4OBPXL4EJMWHWM+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/4', 'v2.TANVQ33IZ3E6KAUMAAFN4A2MVY+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/40', 'v2.OL7ZEP5T4TBPZONFQ33IKTX46Q+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/42', 'v2.43J6H43DGZQFJNWXYAULO2AP4C+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/43', 'v2.NPQ5227CLAYFWK2M36AZJE45CE+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/44', 'v2.4VLQLNOSS7VGI7HFFKXUCDJZ6I+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/5', 'v2.NLGY25AI5AIOWDP6LWIXYT65YQ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/50', 'v2.UC2U2GYYNSA6HU2VXYLK3ORLO3+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/51', 'v2.JZVZEKHW37BAHBL3JKFDIA2ZT5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/52', 'v2.WDSBE2TEY5RX6U4DWLVKXQ2XXU+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/53', 'v2.HEQULZKDJUQFPDQCZPVN7OS4TG+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/56', 'v2.32UPTXQVQ7HLRJOD4N5RHTV5H5+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/59', 'v2.M6Z74VK6KNX7TN4ENJUJF3SKUX+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/6', 'v2.53YXWN2KFBXTUWSYMGGPYQCU6F+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/61', 'v2.HXCIDJHEL3CQ4FR4TRZ7HIKBGZ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/62', 'v2.BKUVJSFSF4IRBVAJ7GLGQKEDJV+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/63', 'v2.7HOR4P4EBXK73IFJ5IUOKOE674+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~fleet/publisher:mail/7', 'v2.ID3S3A5FAOLTZTFPL3OCEE7V44+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230150184866),
	('~', '', '', 0, 4, 0, 0);


INSERT INTO quorate_migrations VALUES
	('coordination', 2);


INSERT INTO quorate_rwlock_holders VALUES
	('~fleet/ledger', 'r', 'v2.SABNQ3DHI54IQTNAMZOJHGKKLE+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230149990169, 0),
	('~fleet/pallet', 'r', 'v2.4Y7IVC7DIR2RPO7VONZE7V3NKJ+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230149988091, 0),
	('~fleet/order', 'r', 'v2.MRGJ6GCV3Y6D25TFISPJHAMQ7C+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230149990169, 0),
	('~fleet/parcel', 'r', 'v2.NORMTDIQ32SQOAXER64PBZ25FB+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230150001997, 0),
	('~fleet/publisher:mail', 'r', 'v2.ORPWX2S44TSADJZX2HPSK7M7BW+1i00l7noo3510~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230150046301, 0);


INSERT INTO quorate_rwlocks VALUES
	('~fleet/pallet', '', '', 1, 0, 0, 0, 0),
	('~fleet/ledger', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 5);


INSERT INTO quorate_sent VALUES
	('01a2aede4ff3fa9d496690d533dad5d66641', '741'),
	('01a2aede4ff3fa9d4966785b3069ea3630c7', '742'),
	('01a2aede4ff3fa9d49663a333f11efb7a5a1', '765'),
	('01a2aede4ff3fa9d4966218310769865c278', '766'),
	('01a2aede4ff3fa9d4966f902eb3b9513f0b8', '769'),
	('01a2aede4ff3fa9d49668486778d1e0ff252', '772'),
	('01a2aede4ff3fa9d49662574b39a8fa82cb3', '774'),
	('01a2aede4ff3fa9d49660aa4517a9f04bb66', '775'),
	('01a2aede4ff3fa9d4966bbe54f07d288c176', '777'),
	('01a2aede4ff3fa9d496624ab6a5b81534643', '781'),
	('01a2aede4ff3fa9d4966e4796d6b729ec84c', '786'),
	('01a2aede4ff3fa9d496666c99a744c740365', '787'),
	('01a2aede4ff3fa9d496603ea5a7e3083bb5a', '789'),
	('01a2aede4ff3fa9d496675db8751c3897ee3', '791'),
	('01a2aede4ff3fa9d49668ce8318fbb6b86da', '792'),
	('01a2aede4ff3fa9d4966753380ae9c16a64f', '794'),
	('01a2aede4ff3fa9d496660c104bda54a36f3', '795'),
	('01a2aede4ff3fa9d4966b00d96c7b0fdbf27', '797'),
	('01a2aede4ff3fa9d49668f1b0e749f6af106', '802'),
	('01a2aede4ff3fa9d49664089480e4b77c422', '805'),
	('01a2aede4ff3fa9d4966bc4e0e18090306b3', '808'),
	('01a2aede4ff3fa9d496640542c4dab1871a4', '810'),
	('01a2aede4ff3fa9d4966df9352712131d614', '811'),
	('~00016650/40aa95b2e7c213f183952c9e493f520c', '813'),
	('~00016651/40aa95b2e7c213f183952c9e493f520c', '813'),
	('~00016651/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c', '813'),
	('01a2aede53dd2b8172d9d5b1ce758c2c7b30', '814'),
	('01a2aede57cd0706c58b739a7b0794b8fd51', '819');


INSERT INTO trace VALUES
	('done', 0, '{"at":"2026-12-25T20:22:15.21525283Z","handled":[{"kind":"open","key":"01a2aede4ff3d89d7affb5203b30d243","due":"2026-12-25T20:22:14.771393Z","began":"2026-12-25T20:22:15.215168792Z","took_ns":80601}],"status":"RUNNING"}', NULL),
	('done', 1, '{"at":"2026-12-25T20:22:15.237160089Z","handled":[{"kind":"close","key":"01a2aede50147f87fd357ff54efef4c9","due":"2026-12-25T20:22:14.804931Z","began":"2026-12-25T20:22:15.237049542Z","took_ns":85930,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('failed', 0, '{"at":"2026-12-25T20:22:15.29702323Z","handled":[{"kind":"open","key":"01a2aede51ec278db19141edbe7698bc","due":"2026-12-25T20:22:15.276892Z","began":"2026-12-25T20:22:15.296988725Z","took_ns":31069}],"status":"RUNNING"}', NULL),
	('failed', 1, '{"at":"2026-12-25T20:22:15.311095257Z","handled":[{"kind":"lose","key":"01a2aede51ff73cb795bf8cf826dba8d","due":"2026-12-25T20:22:15.295643Z","began":"2026-12-25T20:22:15.311048068Z","took_ns":42700}],"status":"FAILED","error":"parcel lost"}', NULL),
	('timer', 0, '{"at":"2026-12-25T20:22:15.349839157Z","handled":[{"kind":"soon","key":"01a2aede52205684b7f9745edbfbf03c","due":"2026-12-25T20:22:15.328431Z","began":"2026-12-25T20:22:15.349792459Z","took_ns":43221,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-25T20:23:15.349816685Z"}]}],"status":"RUNNING"}', NULL),
	('far-timer', 0, '{"at":"2026-12-25T20:22:15.378451639Z","handled":[{"kind":"later","key":"01a2aede52503a036cb4aa0cb76ef401","due":"2026-12-25T20:22:15.376251Z","began":"2026-12-25T20:22:15.378413818Z","took_ns":34896,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-01T20:22:15.37843101Z"}]}],"status":"RUNNING"}', NULL),
	('mail', 0, '{"at":"2026-12-25T20:22:15.407015801Z","handled":[{"kind":"mail","key":"01a2aede526cfb843b80628b80646364","due":"2026-12-25T20:22:15.404488Z","began":"2026-12-25T20:22:15.406979032Z","took_ns":34204,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 1, '{"at":"2026-12-25T20:22:15.412963784Z","handled":[{"kind":"mail","key":"01a2aede526dd93d6ebe769f25504b9a","due":"2026-12-25T20:22:15.405734Z","began":"2026-12-25T20:22:15.412904333Z","took_ns":57217,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 2, '{"at":"2026-12-25T20:22:15.420073916Z","handled":[{"kind":"close","key":"01a2aede5273bcf823c03a8df244f307","due":"2026-12-25T20:22:15.411281Z","began":"2026-12-25T20:22:15.420039993Z","took_ns":31198,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('parent', 0, '{"at":"2026-12-25T20:22:15.449178962Z","handled":[{"kind":"ship","key":"01a2aede5293047fc8c5204c51dbaecf","due":"2026-12-25T20:22:15.443742Z","began":"2026-12-25T20:22:15.449091458Z","took_ns":74009,"effects":[{"verb":"spawned","definition":"parcel","id":"220641c77ddb7109f6076f43a6788e25"},{"verb":"spawned","definition":"pallet","id":"0cd0c128713711dad0cbbf5fc31e1c91"}]}],"status":"RUNNING"}', NULL),
	('parent', 1, '{"at":"2026-12-25T20:22:15.465582621Z","handled":[{"kind":"child:parcel","key":"5d6910409c0fc2e1abc1c291f498364b","due":"2026-12-25T20:22:15.463783Z","began":"2026-12-25T20:22:15.465535182Z","took_ns":36880}],"status":"RUNNING"}', NULL),
	('retry', 0, '{"at":"2026-12-25T20:22:15.477004699Z","handled":[{"kind":"open","key":"01a2aede52b11fa008f31bc82e156cdf","due":"2026-12-25T20:22:15.473752Z","began":"2026-12-25T20:22:15.476925982Z","took_ns":74631}],"status":"RUNNING"}', NULL),
	('parked', 0, '{"at":"2026-12-25T20:22:15.536914568Z","handled":[{"kind":"open","key":"01a2aede52d4dd80bb072710b534c8fb","due":"2026-12-25T20:22:15.508835Z","began":"2026-12-25T20:22:15.536883029Z","took_ns":28002}],"status":"RUNNING"}', NULL),
	('parked', 1, '{"at":"2026-12-25T20:22:15.546353918Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2aede52e826d49261e832f3be661d","failed":1,"error":"bank refuses","due":"2026-12-25T20:22:15.528924Z"}}', 'ba79e60d1d7597f7a24ff5e40dc53bed'),
	('suspended', 0, '{"at":"2026-12-25T20:22:15.588592892Z","handled":[{"kind":"open","key":"01a2aede53157ccb4e33cea6a79a06dc","due":"2026-12-25T20:22:15.573409Z","began":"2026-12-25T20:22:15.58854938Z","took_ns":38953}],"status":"RUNNING"}', NULL),
	('cancelled', 0, '{"at":"2026-12-25T20:22:15.622306509Z","handled":[{"kind":"open","key":"01a2aede533ef9ba971e35afe15bd544","due":"2026-12-25T20:22:15.614993Z","began":"2026-12-25T20:22:15.622277304Z","took_ns":25848}],"status":"RUNNING"}', NULL);


SELECT pg_catalog.setval('outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 34, true);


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


CREATE INDEX quorate_inbox_due ON quorate_inbox USING btree (due, seq) WHERE ((due > 0) AND (parked = 0));


CREATE INDEX quorate_inbox_name ON quorate_inbox USING btree (execution_id, name) WHERE ((name IS NOT NULL) OR (due > 0) OR (parked = 1));


CREATE INDEX quorate_inbox_now ON quorate_inbox USING btree (definition_id, seq) WHERE ((due = 0) AND (parked = 0));


CREATE INDEX quorate_inbox_parked ON quorate_inbox USING btree (seq) WHERE (parked = 1);


CREATE INDEX quorate_inbox_slot ON quorate_inbox USING btree (slot, ((seq + 0)));


CREATE INDEX quorate_labels_value ON quorate_labels USING btree (name, value, execution_id);


CREATE INDEX quorate_limits_tat ON quorate_limits USING btree (tat);


CREATE INDEX quorate_processed_at ON processed_events USING btree (quorate_at);


CREATE INDEX quorate_replies_expires ON quorate_replies USING btree (expires);


CREATE INDEX quorate_timers_due ON timers USING btree (fire_at, execution_id, path);


CREATE TRIGGER quorate_executions_deleted AFTER DELETE ON executions REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION quorate_deleted();


CREATE TRIGGER quorate_inbox_received BEFORE INSERT ON quorate_inbox FOR EACH ROW WHEN (((new.slot < 0) AND (new.due <> 1))) EXECUTE FUNCTION quorate_receive();


CREATE TRIGGER quorate_inbox_removed AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN ((old.checkpoints > 0)) EXECUTE FUNCTION quorate_removed();


CREATE TRIGGER quorate_others_inserted BEFORE INSERT ON executions FOR EACH ROW WHEN ((new.quorate_listed <> new.version)) EXECUTE FUNCTION quorate_others();


CREATE TRIGGER quorate_others_updated BEFORE UPDATE ON executions FOR EACH ROW WHEN ((new.quorate_listed <> new.version)) EXECUTE FUNCTION quorate_others();


CREATE TRIGGER quorate_relabel_inserted AFTER INSERT ON executions FOR EACH ROW WHEN ((new.commit_token = ''::text)) EXECUTE FUNCTION quorate_relabel();


CREATE TRIGGER quorate_relabel_updated AFTER UPDATE ON executions FOR EACH ROW WHEN ((new.commit_token = old.commit_token)) EXECUTE FUNCTION quorate_relabel();


REVOKE ALL ON FUNCTION quorate_deleted() FROM PUBLIC;


REVOKE ALL ON FUNCTION quorate_receive() FROM PUBLIC;
