-- Written at 2026-12-26T21:15:16Z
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
	('done', 'order', 2, '01a2b4352eb6027069ef3caed02bc316', '01a2b4352e7cefdb419928eee4391345', 1798319713916318, 1798319713974502, 'DONE', 2, '["closed","",""]', '2697', '{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319713.9161453,"finished_at":1798319713.974449}'),
	('failed', 'order', 2, '01a2b4352f578697c08205e29a245e39', '01a2b4352f31a17fc2a4647fc58f07f1', 1798319714097943, 1798319714135695, 'FAILED', 2, '["failed","","","parcel lost"]', '2702', '{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.0826938,"finished_at":1798319714.135606}'),
	('timer', 'order', 1, '01a2b4352f8baa1240843599756bd846', '', 1798319714187381, 1798319714187381, 'RUNNING', 1, '', '2704', '{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.1872427}'),
	('far-timer', 'order', 1, '01a2b4352fe1c397a3ee6f3c9517e5e8', '', 1798319714273041, 1798319714273041, 'RUNNING', 1, '', '2706', '{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.272876}'),
	('mail', 'order', 2, '01a2b4353053f6619dee9fd64622f4a7', '01a2b435302f24458d8a78dea1c39fd9', 1798319714351848, 1798319714387746, 'DONE', 2, '["closed","",""]', '2712', '{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.3517263,"finished_at":1798319714.3872242}'),
	('retry', 'order', 1, '01a2b43531517811b7fd9d62f8fa33ff', '', 1798319714641844, 1798319714641844, 'RUNNING', 1, '', '2721', '{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.6417}'),
	('97ac5f40140c7d414b5b1b8841d1b354', 'parcel', 1, '01a2b435310b6ff073ab2c91984b45b1', '', 1798319714571161, 1798319714571161, 'DONE+', 1, '["shipped","","parent"]', '2716', '{"id":"97ac5f40140c7d414b5b1b8841d1b354","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"97ac5f40140c7d414b5b1b8841d1b354","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.570904,"finished_at":1798319714.5710514}'),
	('parent', 'order', 2, '01a2b4353113c66baa733c47f69c8dcf', '01a2b43530f36e4c47863bd588b02644', 1798319714547812, 1798319714547812, 'RUNNING', 2, '', '2717', '{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"97ac5f40140c7d414b5b1b8841d1b354":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"33da9a52bf6c241bed06a7dc797a0b67":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798319714.5476198}'),
	('parked', 'order', 1, '01a2b435318608b171d52c27987ce09e', '', 1798319714694353, 1798319714694353, 'RUNNING', 1, '', '2726', '{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.6940982}'),
	('halted', 'ledger', 2, '01a2b43531e032fdb2b55cd27b7a1c16', '01a2b43531c445c5897ae39c975c9c12', 1798319714756204, 1798319714784247, 'SUSPENDED', 2, '["","","","an event was parked: books differ"]', '2733', '{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2b43531c17715af39a8978affd8da"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.7561054}'),
	('cancelled', 'order', 1, '01a2b43532502c52ef1f2a9bb1da57f4', '', 1798319714896119, 1798319714896119, 'RUNNING', 1, '', '2738', '{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.8890963}'),
	('suspended', 'order', 2, '01a2b435328c2021f7c346a5e99ef8cf', '01a2b4353216adea79b679dad4883585', 1798319714838469, 1798319714956408, 'SUSPENDED', 2, '', '2740', '{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319714.83834}'),
	('quorate/fleet', 'quorate/fleet', 2, '01a2b435372969e617aeb9c67bc862db', '01a2b4353718caf8776402d7fbdd1fec', 1798319716120593, 1798319716120593, 'PENDING', 2, '', '2782', '{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');


INSERT INTO quorate_inbox VALUES
	(6, 'order', 'timer', 494660523810, 1798319774188, 'expire', '{"id":"2dc2225c05128ee281ace347a5924d5b","kind":"timer:expire","created_time":"2026-12-26T21:15:14.187301829Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(8, 'order', 'far-timer', 494660523814, 4951919714273, 'expire', '{"id":"9e558770441dd772e008557d347877c2","kind":"timer:expire","created_time":"2026-12-26T21:15:14.272970222Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(13, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"b5272a019d6b1e15891476613152caeb","kind":"mail","created_time":"2026-12-26T21:15:14.387141008Z","received_time":null,"data":{"Log":["mail","mail"]}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(12, 'publisher:mail', 'mail', 1029580924974, 0, NULL, '{"id":"c89df9cada694aea71c543cbdab66d52","kind":"mail","created_time":"2026-12-26T21:15:14.351777522Z","received_time":null,"data":{"Log":["mail"]}}', 1, 1798319721556, 0, 'mail server down', 0, 0, 0, 0, 0, ''),
	(20, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2b43531569233d8a5c022a8d090d1","kind":"close","created_time":"2026-12-26T21:15:14.646465137Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(19, 'order', 'retry', 494660523833, 0, NULL, '{"id":"01a2b435314d7b1e74afcfebfcd39c82","kind":"charge","created_time":"2026-12-26T21:15:14.637807612Z","received_time":null,"data":{}}', 1, 1798319720043, 0, 'bank busy', 0, 0, 0, 0, 0, ''),
	(22, 'order', 'parked', 494660523792, 0, NULL, '{"id":"01a2b4353181f75b6589b8bd6e8d6866","kind":"refund","created_time":"2026-12-26T21:15:14.68997471Z","received_time":null,"data":{}}', 1, 0, 1, 'bank refuses', 0, 0, 0, 0, 0, ''),
	(25, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2b43531c6858b8929437be7b67c42","kind":"close","created_time":"2026-12-26T21:15:14.758590011Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(24, 'ledger', 'halted', 1024284462091, 0, NULL, '{"id":"01a2b43531c17715af39a8978affd8da","kind":"audit","created_time":"2026-12-26T21:15:14.753078255Z","received_time":null,"data":{}}', 1, 0, 1, 'books differ', 0, 0, 0, 0, 0, ''),
	(16, 'pallet', '33da9a52bf6c241bed06a7dc797a0b67', 514012027700, 0, NULL, '{"id":"33da9a52bf6c241bed06a7dc797a0b67","kind":"start","created_time":"2026-12-26T21:15:14.54771595Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}', 0, 0, 0, 'running since 2026-12-26T21:15:14Z in process 2038 on vm,until=2026-12-26T21:17:15Z', 0, 0, 0, 0, 0, ''),
	(34, 'order', 'cancelled', 494660523804, 1, NULL, '{"id":"01a2b43536f9ece9a979cb153b1af6cc","kind":"fleet:cancel","created_time":"2026-12-26T21:15:16.089684028Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(29, 'order', 'suspended', 494660523810, 0, NULL, '{"id":"01a2b435329a67b265d819029d6a53bb","kind":"close","created_time":"2026-12-26T21:15:14.970998365Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(31, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2b43532ce22d95595e4e683f8af88","kind":"close","created_time":"2026-12-26T21:15:15.02232115Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(32, 'order', 'delayed', 494660523801, 1798319775044, NULL, '{"id":"01a2b43532e37109dccf3045857148f8","kind":"close","created_time":"2026-12-26T21:15:15.043779692Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(30, 'order', 'working', 494660523816, 0, NULL, '{"id":"01a2b43532a6814b52055e94df65d0e6","kind":"work","created_time":"2026-12-26T21:15:14.982884116Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-26T21:15:15Z in process 2038 on vm,until=2026-12-26T21:17:16Z', 0, 0, 0, 0, 0, ''),
	(33, 'order', 'cancelled', 494660523804, 0, NULL, '{"id":"01a2b435330971206a55cf052b830acc","kind":"work","created_time":"2026-12-26T21:15:15.08122835Z","received_time":null,"data":{}}', 0, 0, 0, 'running since 2026-12-26T21:15:15Z in process 2038 on vm,until=2026-12-26T21:17:16Z', 0, 0, 0, 0, 0, '');


INSERT INTO quorate_labels VALUES
	('done', 'customer', 'ann'),
	('failed', 'customer', 'ann'),
	('failed', '.error', 'parcel lost'),
	('97ac5f40140c7d414b5b1b8841d1b354', '.parent', 'parent'),
	('retry', 'customer', 'ann'),
	('parked', 'customer', 'ann'),
	('halted', 'customer', 'ann'),
	('halted', '.error', 'an event was parked: books differ'),
	('suspended', 'customer', 'ann'),
	('cancelled', 'customer', 'ann');


INSERT INTO quorate_locks VALUES
	('~fleet/order/0', 'v2.YNKYDCBOPOIHUWXPT4HUXFJDLT/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/12', 'v2.IOOIWWVR4H4J6VPGNDCWOD3P7A/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/15', 'v2.TWHOPLCMADJ2NLOFY77X3MTG5B/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/23', 'v2.OGMTGYK7YZFU6NSOYS2MU7WYHG/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/28', 'v2.M5PB2USU2HXRLWKKHN4FW4GLS3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/33', 'v2.ZFH6GID3AXPRC3BKPJM7ZKKPYP/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/34', 'v2.GOIDMIUS3ZOSERXSTPYHGTWNN4/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/39', 'v2.5SNRUFRUTJNMHZVSZ4ZW6GEUL4/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/41', 'v2.MVRLTNG4SR573UYXTDL6LNCOTQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/44', 'v2.QPGMVT4FRIJT3KNI3AXRP6RXJB/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/45', 'v2.5XVGWODDKKRDJY4AZ3CZ4CL34C/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/46', 'v2.UGCKZB5RMNIUGCIAHT2A4VCKLF/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/47', 'v2.3XDYYD2ION63PF3EB5AIUTY52G/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/49', 'v2.XAO63K4UTKFSVVUCUJUYZR676E/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/50', 'v2.Y62TEXODWMILEWPHZZJSHICF2Z/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/54', 'v2.X3NGXBMGUWJVKFCUAAYQLPN63Q/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/56', 'v2.6X6D4QZNFSINLLS4NUCW2XJNZZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/60', 'v2.YW2FNL46BVPXPBYLCJTLYR66YK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/61', 'v2.5J2PCYHSIBXGMPIXKDSYFZLNBT/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/8', 'v2.J3XC7TQPPAZW7EEL5X2IRGDS5N/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727937624),
	('~fleet/order/1', 'v2.PIXHR6WS3PBBSZ47B5AUZCDQOH/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/11', 'v2.IRPJMTIILJCE7OV422I6QZ4IN3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/17', 'v2.7ZSA73XJVOO5JUYWDFNPRRDXFN/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/18', 'v2.G7OK3HVQJ5HBOUYDLJGKZPKUKE/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/19', 'v2.EZZGUVD5WLCAWGUEPOXWO4HAEQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/20', 'v2.KNTDTSLI3R2NEUE5COICJNYCJS/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/22', 'v2.M45NXDLEUOTS6FDD43WV6WTVLX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/25', 'v2.DCPN6YTSN33MULVA5D4F5T6OIX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/26', 'v2.YIDFTKPSPBAOCI7VD6GZGZONMT/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/27', 'v2.MZCQBOK2FCP6QCHYOXXC7BANVR/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/29', 'v2.FWGPHFNOOFVDGNI2DUZIA7FYBM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/31', 'v2.4ARWQRBRNNZ7DZC5GG45LOV2DC/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/32', 'v2.D764QQKHKOHAZFRP3K5XBZIRII/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/4', 'v2.2LAZR3LN6AHD6SG6QORDISU7AJ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/40', 'v2.CDUNAJTIYRBUCINXGHBV2JHMPW/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/43', 'v2.V2UCYS2Y5MT7FVVKKD2ETES4WV/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/51', 'v2.JQUN564LHJTWKOTZI2FUEDHE7P/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/52', 'v2.ACOWRNEAO3UXT4GNMCYPSV3DMY/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/53', 'v2.KJAGCNB36IXDOZ6DNKKSZ5Z4LZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/55', 'v2.HTSTCTN35CQ6QAIWSRUMKI2RME/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/58', 'v2.QFWEZVD6GRPF6YEU5JLISTUZPD/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/59', 'v2.YIFFJAINZ4TDE55GSOYSIPLBTU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/6', 'v2.O6ZBZR3YFAGBGHVBZKR4GWDNFN/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/63', 'v2.56AMMUK4VR3DHDX4CCGJYP5YAD/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/order/9', 'v2.VIDYW2SCSUBHOYNYLUDALT7VV3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727948337),
	('~fleet/parcel/1', 'v2.J2NW2UEIJH5TW3FOXYPUUUZ7NH/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/11', 'v2.K4ZDCOBUX6223ZVLLP7UPEVBLD/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/12', 'v2.NP2NLXFXP3QF5FQH5UTTVDCJGT/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/13', 'v2.YPAQQDOS5TLKC3HSYGOG4PIZKJ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/15', 'v2.BGNFG3COELEAB45F4EG3JT4EXB/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/19', 'v2.CVAVHGL7AF5AEKPASDJET6ZCSQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/23', 'v2.N55PWBOMXXUERVEIBCUJTEB4E6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/25', 'v2.HWUDGJKZTYFGHGPRXMRH7YFMZZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/27', 'v2.YK76W3NRQ6UWPAVPCPGLZTRIG7/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/28', 'v2.32NYZF376NIYOVDIZK3KJUN4HR/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/29', 'v2.27OK4ILUIKG5GVRP4RP6TGP4U3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/31', 'v2.CF4HR2VYZ4JG7MYCHZKDSS35X6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/32', 'v2.TB5NWDCTJD3NY77NJ5WVG27D6C/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/33', 'v2.WDDBLGYX64Q3Z2PITFN3BXOVPI/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/37', 'v2.UAWFBSKUQP2JSTQ3H7QRRE46TX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/38', 'v2.6BO6Z6FTPKILJ4L26VA2WLMK54/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/39', 'v2.IGXJ75A2Q6LD42TIKAJMQBJDFA/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/4', 'v2.BLBKH3W7VPVCOSHT75GV2RLGQI/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/46', 'v2.BF2GT77KYOWPUUG7W6EIJ2VYAR/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/47', 'v2.7XWUDGYAQUV2JSUXKSYYLG4WUC/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/49', 'v2.YL25CLLVM6WGGKWU456RWGHQDU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/50', 'v2.EOYQRUZ3IPYZWCS5GF4RLQCXLE/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/51', 'v2.RUR47QH37UT3MPKUYCVV4ZOMHZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/57', 'v2.LNQQ23EPUEBUAGEXSXWEG4QLPU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/58', 'v2.LRVABS2OECGJP3NZSJ27TPAZSG/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/60', 'v2.XUFEVA5KUNTDN752APGAQQHC3T/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/62', 'v2.F2FWLJMK2XKMVTIFKWGWUVGE3I/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/7', 'v2.FWTKJZ6XVHKBXQ5NW2YL3SP73N/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/parcel/8', 'v2.ZWGUNP6FSMDVCB3KEBWM5SZYTR/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/0', 'v2.HG25QXSMG5UGKRXWFEROGEMIIO/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/1', 'v2.EO7PUKD7YPNPTI27XJJ6JXECDO/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/10', 'v2.IPEBYPYHZV34MEPUA2GM474OBS/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/11', 'v2.NQJ2JTXVXD73OO6WZIKZGWNU6H/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/12', 'v2.4CWQEDANN5FF5XVS2DT3QSL7O4/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~', '', '', 0, 2, 0, 0),
	('~fleet/publisher:mail/13', 'v2.RCY3WTSQ3DFURM4MFIUGTEJQJH/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/14', 'v2.FSRDGTONA7EMLLXP5Y4LKG6D6M/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/15', 'v2.VANBP62NNRACD4UH2H7RFKGSH7/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/16', 'v2.2JPHO7OVONFJ4AFHW3NO335HG7/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/17', 'v2.ZXLUVVXS6YS6UM2FHFKTQAD6L5/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/18', 'v2.7HW4T4PEYLWJVV23V54AL6V5VZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/19', 'v2.RIWB7QLEOQTUGT5TWIRNKEUIAZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/2', 'v2.3E5GJZHIQDO37INTIPUEPQXTPL/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/20', 'v2.HIC3PBO7ZS6YZY7V3SSQUYKUZL/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/21', 'v2.3XA4USBZHRMFT5LFKGBRPLSKUB/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/22', 'v2.AZN4E7YHYMOJJVAGZMM4B6DCDP/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/23', 'v2.CVXYN6XYMC2IUI42HOKVR4AGEK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/24', 'v2.4YUMX72ONRMU27EEGQNHNCNAOG/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/25', 'v2.WNYRQ5TJBZLHHJZJLGH3JZH3ZN/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/26', 'v2.ZOL4EE64TYDB6DBOW6E7FPZCRI/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/27', 'v2.CHK2QQ7A6ZCJJJMSOUPMMBLC4J/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/28', 'v2.YXAXV2SOHFFSGZYLBJ5H3E6Q2G/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/29', 'v2.3OH2KJDJDH6OAUD5HNC2W4N2DW/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/3', 'v2.YEXKNQTGCDTZU5IFX6Z4PTK7HX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/30', 'v2.TJQ7A2EHGFOREOVYPY3J7F3QHX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352);
INSERT INTO quorate_locks VALUES
	('~fleet/publisher:mail/31', 'v2.4O2LCMCVEJ7J7EZCL377GYQJPS/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/32', 'v2.3BIZ263IC5E5CGMUZWXBN5KAT3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/33', 'v2.K3YXRLB6SVFF7BBJB27BH26OGA/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/34', 'v2.DQH7V5XFWKVZK4AX2SNLS2LR4B/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/35', 'v2.E2DGKLO27G46GBFDNQVB4IIWJV/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/36', 'v2.WQBZQ4C2HVVMJVPBRYTAGW5FFO/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/37', 'v2.FNQHUP4JJDISMS6KCJ5QTOSUQZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/38', 'v2.NLI7VDJ6CEJAGW72CFQC3JNP5Q/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/39', 'v2.75RW2ALIYM2TCVBEDZXLUASHVC/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/4', 'v2.OKBARRAE4TGGIK6OXDINM4HCRY/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/40', 'v2.QUWV7UAS5FAWGKMNV2EJSFAMXJ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/41', 'v2.KCC4GWW75F7IPDFBUAZJWVT3ZO/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/42', 'v2.AA446ZQEDXY6KNAPLZJSP6ALPQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/43', 'v2.PKHONAOEOI3HRIWLB4YSQH7UC4/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/44', 'v2.75YXQIRRS6JJGCN6PIA5FLNRLI/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/45', 'v2.QLL5I2V4NKKA7BM7M4AL2MDVKQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/46', 'v2.EHRDPPUVNH4EMXKBB3Y4KHU4KS/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/47', 'v2.T3OMZXVFY6BYNEVILE4FOUSPJL/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/48', 'v2.PSBI5HPESYUF423KGT2QISZ5BS/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/49', 'v2.OEWHOQLVL4LIAYNUDFZ62OBM7Q/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/5', 'v2.5KSJ2DJULYKS4PNNR3DWQN2SFM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/50', 'v2.5OIYO2SWWTY25LDTJXHUUYJOMH/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/51', 'v2.UWTBFLYRSQUGLUGT6MUGFPYMJM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/52', 'v2.AUJNZXKPVRQYG6KE6C3NHJMFQ5/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/53', 'v2.ODMNH6JVOKKWMGUPQFC3VHUYM6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/54', 'v2.4XLHEMZ5A24OZVPIWRLTF4C7YK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/55', 'v2.GL56VLK7XFOO6B2BJCBJTODVVT/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/56', 'v2.ZV2J6HLBPW5ZEOQ5PLF6U5KO2G/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/57', 'v2.VMPXKHMRE2AFRLSYNLRSXD7MTU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/58', 'v2.YXXAC7BCUU2XHXYU7UKUUXGZVU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/59', 'v2.K65OOEQMH2QAWKJUJ35ASV2DIJ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/6', 'v2.RISOYGT7APUDBWHECHTT2VUXAE/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/60', 'v2.HO62FU3I7WEIEEFD7UBZ7JYPUX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/61', 'v2.UFZL6W7KATPNMUSMY2POXPB3TH/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/62', 'v2.XVMKUYKYO6TIIZO6TQAMWAPQWS/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/63', 'v2.VUEZTDZKN2HQOOZWS5ITPXNZFT/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/7', 'v2.LTWRIUPBW723UBCZHABQQ22UGP/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/8', 'v2.OKOB4F7KWE3VTYKQTE6X7GK6U6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/publisher:mail/9', 'v2.63CEPUILN3THKHMRXSQTTKSJGJ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319727995352),
	('~fleet/order/10', 'v2.JINGAP5RS2GH5QYEZLJLRVJHSW/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/13', 'v2.D4VQDSL6O6B6JY7CO6KG65GZ2O/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/14', 'v2.U4I2MU7AMW6U44NKQ7AEBB3R2W/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/16', 'v2.HDQJQCCMMSG4IKYRXDRHJCIMAM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/2', 'v2.TM3OXQ3NDWUOWRKZGKF6B2COZJ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/21', 'v2.D3WEGVA4JKUDHDELEY3S6XT2EU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/24', 'v2.OAXJZJLYWTHUHH5CX7F7H3DIJZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/3', 'v2.7AZUVSMCTVYOBGVX3W6IMWPYQD/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/30', 'v2.XJ5TN4G7IYQMCVVXQPGIACFEZZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/35', 'v2.SLJAEM7YPEU7BPEJBMTI5EKMIQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/36', 'v2.VIWXY7G3RMXY76RRNHRFWBP2ZW/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/37', 'v2.4JOXLXMKAGGCBGYMMLWIVSENUC/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/38', 'v2.RXPM2QSR5EN76HBIU67I6BAKSV/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/42', 'v2.EPE4UDHM2MPE4YB5N2A6OVVU22/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/48', 'v2.MEEKH5SXPEIJN3GAMXJRUQLFJG/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/5', 'v2.6KU3FLB2QGVHE3JW52H2BDXNHI/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/57', 'v2.PYD3KENAFJNYZMJCKYODDF55BC/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/62', 'v2.IP4BVGX6LHSJQEFGWO2F5KLYQL/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/order/7', 'v2.SYXXHW3ICFK7SKKW5I2VBNOJRX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/parcel/40', 'v2.NPQVJGG52LSLOQSWGZ5H53LVVC/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728024075),
	('~fleet/pallet/0', 'v2.DMJVL3XHJ5VGF3VNVE6VTW7KNM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/17', 'v2.BR4DRPWLWGOVQKHKVK6UXXHSLM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/2', 'v2.3PXFAUVT2DL4753M2ZYKQZ6P7X/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/23', 'v2.IJMRBL6NBSSGCCORRTSEGXRYCM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/24', 'v2.JA2BRIWMNPJG5XWV3Q6R2JJMKI/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/29', 'v2.COZYUAZUYS5PH5XCALG5K3RSJ4/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/32', 'v2.3J76TADKQHH4NAG7HQEGFIC7TK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/36', 'v2.ACRAEMXSNLOMPJ66VRXTJKFMOA/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/41', 'v2.XVO2LKALBUU2EOVGZG4ZWKQAVM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/45', 'v2.FX7244OW6PEYENBTIGPZBZ5EHM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/48', 'v2.ODAOYCQP7IRVRPYGJ7CDCBON3Z/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/52', 'v2.P5P2IORRBXMJZNJQMJ2UOWGKI6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/53', 'v2.S3M7DGXKSRJ264GIDCTFXIVSMY/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/57', 'v2.OYSBCLW4E4W42OG476HAFY4KYM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/6', 'v2.PYGOPRKLV4BYCGGOPKNU7KELWF/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/pallet/61', 'v2.STSLEKFEGKGYJYRCHQTODY6H7R/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728231075),
	('~fleet/ledger/0', 'v2.DMCGTVVWIFV65XSEY56BTSNIMM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/1', 'v2.C2DGXIWSKZ2FKYMMMNNOIRA6OU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/10', 'v2.HGS2527O24WIKBPTI442I33UWV/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/11', 'v2.UEFTKOULCSYATBBYASV22GTJFY/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/12', 'v2.DQKV5SIX4LDE357GVR6SGOOUCQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/13', 'v2.EMHEM5V5H2XMMNFLTHZGQVLWOX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/14', 'v2.WGRMMK4JDRM53PCO3R7EN6EGM6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/15', 'v2.7KSLFFZ25QEPY55E2NE3KHC4UD/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/16', 'v2.LN6RZ7ED5GQLTXWYBJVHJL65PA/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/17', 'v2.SSLUJLIYQORSBAU6NRUQIAXYPZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/18', 'v2.6RRVA6OSXB3YYL76TP4P2V3UJP/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/19', 'v2.IM3WXD3MT464RJW5VU7CFN4G4E/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/2', 'v2.FWGM4X7YQSQGSIGH4SSSHZWIO3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/20', 'v2.PV7QB3EFPUPADHZWQWB3R56SX6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/21', 'v2.OIMEBE643EFUWXWNIY5E3OD37D/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/22', 'v2.CX7TAEJGDDX6APMPQ3W4WIP73O/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/23', 'v2.J3ML6EJJMPBQ6AQJ6RKSZ4P2PZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/24', 'v2.56LK6R2M6DOQPX33PCW3CDMR4W/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/25', 'v2.VMRQAE6ZDP3B5JIRMCG4ZV77D2/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/26', 'v2.NNQ6HSVNFBIKVE2BEEIVXVPZGW/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/27', 'v2.MOCDAJJADVQUN4IKSSM5U6KCC2/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/28', 'v2.6NLHF5LPE5GTYTLTXBT75FD76E/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/29', 'v2.I6IARQVIFS4GGBRIRYVXNFVGCL/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/3', 'v2.CRTWC47MXI52ICYEI7BH736ZXQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/30', 'v2.X2BMTDQZBC52MBM2LMAWRYHS5D/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621);
INSERT INTO quorate_locks VALUES
	('~fleet/ledger/31', 'v2.CSCFRS3EWLXFVM4GQTBOYZFJBA/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/32', 'v2.FHBFENUVUIAS7SNB2SLZBDTHDG/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/33', 'v2.QNYPRXJ3LDB2PFCALTGSF5YDHE/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/34', 'v2.2QYOQAJWGDVQFGZT3CWHEHQGHZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/35', 'v2.G3NLQ7JCGYAQF4GEXERM7BCCV3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/36', 'v2.5J2U4SUC6LNYTNQ3VU2OYKUX63/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/37', 'v2.S7VFOD5DYTJ2ACP4IA6PPS65KF/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/38', 'v2.F7PC6I3JHPQMGNGITK35DXG3JJ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/39', 'v2.4TE7HEPZQFW7533ETELP75QNBK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/4', 'v2.BOTZSRDH2MTYVNPT4SXRMX7PTE/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/40', 'v2.MMP2RWDHGR7IC2BVPVO7HCHSRI/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/41', 'v2.CGLH3ZHBDVTZKRI3ITUZMHEYBA/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/42', 'v2.2GSW4P7R3Y2AAN37DBQYK6X5O7/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/43', 'v2.CZTWMH52QRTROZ6R3REZGXWFMZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/44', 'v2.AB3M6VYLSANBX5PGTLWCS3BN2M/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/45', 'v2.TZJ7GZ545JXQ2KABFVV7S4B2BC/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/46', 'v2.PCPLLJHRXN3DPCG3HCKLJXBSKQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/47', 'v2.CQBF7V3UKTDYZ36Q557A7PFD3W/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/48', 'v2.I7EGJ6TKS4ONK5UAGLZ37SE4KH/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/49', 'v2.NUOYZCPWNOQGNPW7QPGMPDFF7C/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/5', 'v2.PRPWZIJKCCMFDQSQUMUJ75LCTP/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/50', 'v2.DTOMIY5KWRUURKSL7L7TBAGK65/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/51', 'v2.UEWASWBT6LWGDM75TEPZKNLVS2/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/52', 'v2.NXQ523ID4E2AEYLCOMUVOOBYNY/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/53', 'v2.FFGQLY7FBXRUWK76RRKQ4V4I5E/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/54', 'v2.IK5PDDRII456EOQ5ZF2W6XCBGK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/55', 'v2.EJXMLJG75HFTHSA276YXRWUGRK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/56', 'v2.46ORV5TW2D42AYG2EONFSRJEGQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/57', 'v2.D7MRKX4X2DSQCRZQXG5FXMDVBU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/58', 'v2.M2LNTJH7ETE3TZXDIEN3QOX5SW/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/59', 'v2.VYJEOS6IVV4O35R4JMCDFVTY5K/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/6', 'v2.TGPSGAY7N23QDEXNYKVIZWVLKU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/60', 'v2.TJSXBYNT74QAMSNGFGUZB7LS2G/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/61', 'v2.JRP565XKBMF25GAXY3JYIF2WN4/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/62', 'v2.ZBIHGPOKCRBGCNMNJDHTLDDQ43/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/63', 'v2.NRKXPEJBDJ4AX4M4VUOTKAXU43/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/7', 'v2.4SLZAITDOVKJQ5NHXYSWLZG355/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/8', 'v2.IFMPAZA5HWZM2R4YHD6BOUNGID/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/ledger/9', 'v2.F4GSUTNYYG3FPLSCRTRR5YAT44/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/1', 'v2.6T7J2PDL5FTUY5ZT6OE25QH5R3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/10', 'v2.F725SJHW25LYDOB6OVGTRY34I5/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/11', 'v2.QXNMLDS3K4XACICWI32LNQSKBV/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/12', 'v2.4YWCTOVWNE7KNQ2JOETSVU45S5/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/13', 'v2.T2JO2GPZFHMCLE6WKF6JGCTG2Y/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/14', 'v2.XRWWI23NCXGC5AZEF4OZ7ZQZFH/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/15', 'v2.UYWMNBBMTSJDSBXOAOBPFIMU35/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/16', 'v2.2BHNO2E26VGST7DYUXQM4VUJ3E/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/18', 'v2.X7Y2UHELUZYYXESVG5YLWXWLEP/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/19', 'v2.TYXBRAUIB4YK245WCSU4IS3NAQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/20', 'v2.3DO25FS5WKJNM5YDAPKJUPACWZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/21', 'v2.CVNY6RLFWKXLGTVP3EE5DXJR4Y/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/22', 'v2.SOOUWRZCPMWWUQGREEAXVT3JZB/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/25', 'v2.CGUOT6EMGSDVELI3ZS3KQ3SJHK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/26', 'v2.OX7BSGUL55MSAEXNPR6UDDLF7T/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/27', 'v2.CH4FKEYOFTS2HXUL6C4PHAAURX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/28', 'v2.4MGP3ARB2W525XAA5KL2AKTZ3S/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/3', 'v2.XIYFZY6SABVLKPDVQ4V6HQV6HQ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/30', 'v2.VXQJXKQ6R33AJGV5V4Y7UZXXGG/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/31', 'v2.37JIIEBGYJ32TEDBU27U5AYBOR/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/33', 'v2.QSUATHXPFLEE3CQYWP4H5XVHZP/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/34', 'v2.PGGC7HFO3Z3JUCD67ASDAJ6O6U/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/35', 'v2.NGYQDRMESNT34V3S5PFTC7DDGB/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/37', 'v2.SGPL62JBXGSUBRIT7TWDPT2H4U/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/38', 'v2.5S5VALOWSQH6NXKZWZJK6FLEKE/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/39', 'v2.TQ7UKE5GT6TXOTPHR3FN7KKSDV/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/4', 'v2.Y6JUMJ4OCBTQB6OJWBA5N5LU7Y/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/40', 'v2.5XJOLF5ZGJVHLB6RMN65YWSWNU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/42', 'v2.EBUCUUXGDLMGRER2OIY7OMPQXH/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/43', 'v2.HNNNKCX3S32NOCK25HLN5W6HOW/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/44', 'v2.BMCOPSYYFYUCM52MYHKBND632M/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/46', 'v2.SW7GSMQSI6PWZMZO6IWCVHRLEV/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/47', 'v2.2QXGGKZ2D4KMAGZ6J7B7LJQXFK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/49', 'v2.7ENCJWK2OGIBYHFJN3AFE5SVHD/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/5', 'v2.373M3Y7UUBGMNYKMIMDQVS3LPV/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/50', 'v2.OYQWI6UAZDSLDJDEUN3BGK5OYM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/51', 'v2.GDSKY7BQULBJI23TU234X4EDPB/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/54', 'v2.4J7VX5M2WLGVN6X4L26MOBFSZE/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/55', 'v2.Q6FTDYBUL5Z76BGWOKM4XSTKVM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/56', 'v2.RK6V2SPAONL6WPGMQYNM73F3AO/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/58', 'v2.XTFPJQMDYOKO4N2BVCNUSTKSNS/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/59', 'v2.W4AY55IJPIF3XSDDJ5GZHFDLSF/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/60', 'v2.46YLWVIAYGQ2IYKV7RA2UWDYZW/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/62', 'v2.PZDBOPGMATJYHXSJXZRQFJD7WS/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/63', 'v2.LWMWBXUTPFA7V6V4OWRH3SNWBZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/7', 'v2.77NXJETF77O7W5FZUBUBABB7LN/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/8', 'v2.TQEMZ5ZLZUCQTTYDK5NHHSRX46/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/pallet/9', 'v2.IEYWIBMVVYTJ2ENOQ4JDQOST4P/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/0', 'v2.4ZJ2HXTFJCNRRNOWWJUKNG4UR3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/10', 'v2.QVKN6AHHLVZTAKOSNCH4XR4WIT/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/14', 'v2.7YSAMJWBA7D7VHX5SJQLBSIZYX/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/16', 'v2.AY4FOL2ENSASWPZLJ4QVADGYNC/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/17', 'v2.B2C3NWTOY2UJXA7AOJB2I5AEB3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/18', 'v2.2LZB52BCV3ELXYBMT5ZG2IMGKP/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/2', 'v2.OW4XTHA5OHK5VERBP5JQRQLZEG/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/20', 'v2.D3GUWXIUANBWDKAAAQPKXFHN5G/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/21', 'v2.IIIAN44XEM6B3OYE4R3BE6XI2P/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/22', 'v2.MFFPH2JCXS2VZBZX2RVJ23BCJ3/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/24', 'v2.TXJOJJQDM5FGUM3FZDLJ7Y4UHU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/26', 'v2.TZT53GD2XOLPIXRWWZKXINRLFM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/3', 'v2.TXPEJWSMWY7RE4XJAFVUZX5CRM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621);
INSERT INTO quorate_locks VALUES
	('~fleet/parcel/30', 'v2.EPNYOUNDXMZPP747FCL2OAQ5WH/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/34', 'v2.DPWIGFJKJWBKF6TCMEJFQJ2GN5/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/35', 'v2.FIX4DOIPIULDTFRQCGMB7AQ5VG/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/36', 'v2.S2W4IIO5OQFAOGYTMFE6CNQB6O/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/41', 'v2.K7SBYWELZJVT3KQ34VUQAD3GYZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/42', 'v2.KHOVUOHTKHI43OBZ3ZX7SABMC6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/43', 'v2.P7ONBP4UWTQK4LGL4VPGLLBVU6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/44', 'v2.QEHWALVI3YE7CLMPWMQ3LRHLQD/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/45', 'v2.YVB6DJ67XM55TSDOYEWVHDJB66/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/48', 'v2.F2P3BM3G3NF3DY66EWJWXQO5AK/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/5', 'v2.H3MDNSIOUDG32XKJAP6Y4QQOBB/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/52', 'v2.ADSKVLTIPS3RX5XPB5YGZIOXK5/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/53', 'v2.WYQYQLKCOXCX2UZCBPEPOMRKSU/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/54', 'v2.AZK4YVFZ5ESNUQPB37SNBABOQF/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/55', 'v2.FGN2JCDX2KHHONJDETWX5JNZ3I/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/56', 'v2.P7RNZBGLFFSBZEZQIYHUCP54BM/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/59', 'v2.K2WGZ6IV6HA7OFO45U27PXML5R/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/6', 'v2.GZ2BOTAFO2RYDTR25PLKA3OOV7/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/61', 'v2.5SIJEK7ZPZ4LZP5XSQZDIVCXQN/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/63', 'v2.QEO7OVE4LHOCRB6HOQSQG3QGO6/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621),
	('~fleet/parcel/9', 'v2.PHP7AJH3LSCYPRJH2R34NCCCVZ/v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319728529621);


INSERT INTO quorate_migrations VALUES
	('coordination', 3);


INSERT INTO quorate_rwlock_holders VALUES
	('~', 'r', 'v2.AFLBRGUFDKLCG62QMA37RQHE5U+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319727719310, 0),
	('~fleet/order', 'r', 'v2.2MRT6EVSM57WHIXATGSASUCDS2+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319727746284, 0),
	('~fleet/ledger', 'r', 'v2.HNIJ3A4YBDNJYQVQFQV6LECDBD+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319727803843, 0),
	('~fleet/pallet', 'r', 'v2.VR4DDFBLYXJ7Y5QKOFNLLPZLAF+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319727803843, 0),
	('~fleet/parcel', 'r', 'v2.ODE5MR5ZAVH53J2TWYIM2NF64G+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319727803843, 0),
	('~fleet/publisher:mail', 'r', 'v2.47GQIMAJYOSYD2J6L7GN3WMBT6+a-3ddb3bfyqjavf~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319727803843, 0);


INSERT INTO quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/ledger', '', '', 1, 0, 0, 0, 0),
	('~fleet/pallet', '', '', 1, 0, 0, 0, 0),
	('~fleet/parcel', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 6);


INSERT INTO quorate_sent VALUES
	('01a2b4352876699badb8ac9172dba85644ca', '2682'),
	('01a2b4352876699badb8ff4746d6969eba31', '2683'),
	('01a2b4352876699badb8cce740230cb9d630', '2698'),
	('01a2b4352876699badb8f1309dd2d49f1df2', '2699'),
	('01a2b4352876699badb8a0b08cee15b5e5e6', '2703'),
	('01a2b4352876699badb8334516320d8ce6b2', '2705'),
	('01a2b4352876699badb8eb87903743630747', '2707'),
	('01a2b4352876699badb85b25c4c58f2e0818', '2709'),
	('01a2b4352876699badb8d783c8e869f2198e', '2711'),
	('01a2b4352876699badb8ccf2e112d279d3ed', '2714'),
	('01a2b4352876699badb882f648064aded6b2', '2718'),
	('01a2b4352876699badb8d81742de4b10f0e2', '2720'),
	('01a2b4352876699badb82826582389c14d4d', '2722'),
	('01a2b4352876699badb8d9b3f19c21f6bb16', '2723'),
	('01a2b4352876699badb8da693dc856e45565', '2725'),
	('01a2b4352876699badb8724658cfac1f5f44', '2729'),
	('01a2b4352876699badb80cdf3388d870d2ad', '2730'),
	('01a2b4352876699badb8bdb9fdf28ddfe2e1', '2732'),
	('01a2b4352876699badb8fd4020927a08b53e', '2735'),
	('01a2b4352876699badb8b608d9afd17045f3', '2737'),
	('01a2b4352876699badb86fb826b600981165', '2741'),
	('01a2b4352876699badb8cae051c5c7e19808', '2743'),
	('01a2b4352876699badb8a13905018e567bed', '2745'),
	('~00016651/40aa95b2e7c213f183952c9e493f520c', '2747'),
	('~00016652/40aa95b2e7c213f183952c9e493f520c', '2747'),
	('~00016652/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c', '2747'),
	('01a2b4352876699badb80736194d24954396', '2748'),
	('01a2b4352876699badb866f704437315c66e', '2779');


INSERT INTO trace VALUES
	('done', 0, '{"at":"2026-12-26T21:15:13.916288046Z","handled":[{"kind":"open","key":"01a2b4352876df873df08071664f410d","due":"2026-12-26T21:15:12.374398Z","began":"2026-12-26T21:15:13.916210039Z","took_ns":71692}],"status":"RUNNING"}', NULL),
	('done', 1, '{"at":"2026-12-26T21:15:13.974470819Z","handled":[{"kind":"close","key":"01a2b43529720620bd7e241c2844f5fe","due":"2026-12-26T21:15:12.626557Z","began":"2026-12-26T21:15:13.974389594Z","took_ns":76301,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('failed', 0, '{"at":"2026-12-26T21:15:14.097876525Z","handled":[{"kind":"open","key":"01a2b4352ee0021b44277ac562964b68","due":"2026-12-26T21:15:14.016929Z","began":"2026-12-26T21:15:14.082920562Z","took_ns":8800902}],"status":"RUNNING"}', NULL),
	('failed', 1, '{"at":"2026-12-26T21:15:14.135633697Z","handled":[{"kind":"lose","key":"01a2b4352f02e3aae8b840071f75a0cd","due":"2026-12-26T21:15:14.050506Z","began":"2026-12-26T21:15:14.135539379Z","took_ns":87087}],"status":"FAILED","error":"parcel lost"}', NULL),
	('timer', 0, '{"at":"2026-12-26T21:15:14.187349597Z","handled":[{"kind":"soon","key":"01a2b4352f746a8f6d3a6d3c8861351c","due":"2026-12-26T21:15:14.164885Z","began":"2026-12-26T21:15:14.187269088Z","took_ns":75100,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-26T21:16:14.187296429Z"}]}],"status":"RUNNING"}', NULL),
	('far-timer', 0, '{"at":"2026-12-26T21:15:14.273006238Z","handled":[{"kind":"later","key":"01a2b4352fd6af98b2c7e36cdc35d376","due":"2026-12-26T21:15:14.2622Z","began":"2026-12-26T21:15:14.272937014Z","took_ns":62917,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-02T21:15:14.272964521Z"}]}],"status":"RUNNING"}', NULL),
	('mail', 0, '{"at":"2026-12-26T21:15:14.351814969Z","handled":[{"kind":"mail","key":"01a2b435300dbfd350d6763e037c081f","due":"2026-12-26T21:15:14.317387Z","began":"2026-12-26T21:15:14.351749436Z","took_ns":59636,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}', NULL),
	('mail', 1, '{"at":"2026-12-26T21:15:14.3877053Z","handled":[{"kind":"mail","key":"01a2b43530180382ef7bb18e6cec1411","due":"2026-12-26T21:15:14.328141Z","began":"2026-12-26T21:15:14.385643201Z","took_ns":1556032,"effects":[{"verb":"published","name":"mail"}]},{"kind":"close","key":"01a2b43530314188e44229b8692cdc36","due":"2026-12-26T21:15:14.353705Z","began":"2026-12-26T21:15:14.387206206Z","took_ns":24089,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}', NULL),
	('parent', 0, '{"at":"2026-12-26T21:15:14.547782663Z","handled":[{"kind":"ship","key":"01a2b43530d76a7b501980298b5275a5","due":"2026-12-26T21:15:14.51976Z","began":"2026-12-26T21:15:14.547638101Z","took_ns":122516,"effects":[{"verb":"spawned","definition":"parcel","id":"97ac5f40140c7d414b5b1b8841d1b354"},{"verb":"spawned","definition":"pallet","id":"33da9a52bf6c241bed06a7dc797a0b67"}]}],"status":"RUNNING"}', NULL),
	('parent', 1, '{"at":"2026-12-26T21:15:14.579678689Z","handled":[{"kind":"child:parcel","key":"902715ca7b434205d25998c95bdb9dc2","due":"2026-12-26T21:15:14.571064Z","began":"2026-12-26T21:15:14.579583745Z","took_ns":74903}],"status":"RUNNING"}', NULL),
	('retry', 0, '{"at":"2026-12-26T21:15:14.641806491Z","handled":[{"kind":"open","key":"01a2b4353142bc329eaac0ca39bca4e3","due":"2026-12-26T21:15:14.626595Z","began":"2026-12-26T21:15:14.641747378Z","took_ns":52254}],"status":"RUNNING"}', NULL),
	('parked', 0, '{"at":"2026-12-26T21:15:14.694294605Z","handled":[{"kind":"open","key":"01a2b435316cbba2ae8df8091062a4d0","due":"2026-12-26T21:15:14.668177Z","began":"2026-12-26T21:15:14.694214217Z","took_ns":73076}],"status":"RUNNING"}', NULL),
	('parked', 1, '{"at":"2026-12-26T21:15:14.719338576Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2b4353181f75b6589b8bd6e8d6866","failed":1,"error":"bank refuses","due":"2026-12-26T21:15:14.689974Z"}}', 'ccef7478bee70caa73753fa114cb24ad'),
	('suspended', 0, '{"at":"2026-12-26T21:15:14.838434791Z","handled":[{"kind":"open","key":"01a2b43532078400c7fb5ab05ecc00e9","due":"2026-12-26T21:15:14.823744Z","began":"2026-12-26T21:15:14.838370639Z","took_ns":56838}],"status":"RUNNING"}', NULL),
	('cancelled', 0, '{"at":"2026-12-26T21:15:14.895876431Z","handled":[{"kind":"open","key":"01a2b435323488a236c8b69422a77bdc","due":"2026-12-26T21:15:14.868423Z","began":"2026-12-26T21:15:14.889125768Z","took_ns":6731527}],"status":"RUNNING"}', NULL);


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
