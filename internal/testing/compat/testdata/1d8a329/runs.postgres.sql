-- Written at 2026-12-26T21:15:39Z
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
	('periodic/report', 'report', 1, '01a2b4358c353312aac14d01d7eed49e', '', 1798319737909750, 1798319737909750, 'RUNNING', 1, '', '3143', '{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-26T21:16:00Z","key":"a6e9ea10d7eff84b2528e827a317b1b3"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319737.9058492}'),
	('price/1', 'price', 1, '01a2b4358cfb501c481445c0ad5c9c58', '', 1798319738107125, 1798319738107125, 'DONE', 1, '["done","",""]', '3146', '{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319738.10703,"finished_at":1798319738.1070998}'),
	('parent', 'trip', 3, '01a2b4358dfc8e51077bb8a1fd9e7439', '01a2b4358dc6782509c5330857b6805f', 1798319738246369, 1798319738246369, 'RUNNING', 3, '["","/mail;is=awaiting;since=1798319738;v=3",""]', '3157', '{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798319738;v=3","history":{"quorate_workflow":{"start":"01a2b4358d3acb5d189936d395bad8d8","entries":4,"awaits":["ece9c00a96657d3efd67d9fba797c7a5"],"build":"ja77cd.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319738244843,"ended":1798319738244845,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319738246059,"ended":1798319738310372,"attempts":1,"value":"ab0ee13bdfb9685f7d4cd9914fccabe0/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319738310407,"ended":1798319738363979,"attempts":1,"value":"ab0ee13bdfb9685f7d4cd9914fccabe0/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798319738364026,"child":"ece9c00a96657d3efd67d9fba797c7a5","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"ece9c00a96657d3efd67d9fba797c7a5":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798319738.2394516}'),
	('sleeping', 'trip', 3, '01a2b4358dc69355431310efb740ba39', '01a2b4358da45e1769b52ddc9552e11c', 1798319738214067, 1798319738214067, 'RUNNING', 3, '["","/rest;is=sleeping;since=1798319738;v=3",""]', '3154', '{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798319738;v=3","history":{"quorate_workflow":{"start":"01a2b4358d2a5e98cb881822a9549d0f","entries":4,"wake":1798319798309889,"build":"ja77cd.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319738206321,"ended":1798319738206323,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319738213991,"ended":1798319738276736,"attempts":1,"value":"33b7df46999c77357edcb29a7455bffa/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319738276786,"ended":1798319738309835,"attempts":1,"value":"33b7df46999c77357edcb29a7455bffa/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798319738309886,"due":1798319798309889}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319738.1998968}'),
	('stepping', 'trip', 3, '01a2b4358df5f8a281d5873bdc4ebf07', '01a2b4358dc63d6bf93af34bc4e4272c', 1798319738269194, 1798319738269194, 'RUNNING', 3, '["","/pay;is=running;since=1798319738;v=3",""]', '3155', '{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798319738;v=3","history":{"quorate_workflow":{"start":"01a2b4358d5622d4f60ef35bcc8b4bf0","entries":4,"build":"ja77cd.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319738251301,"ended":1798319738251303,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319738268377,"ended":1798319738310489,"attempts":1,"value":"8b2f1733ef2dbf3c5dcf4701bfb49bea/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319738310516,"ended":1798319738357091,"attempts":1,"value":"8b2f1733ef2dbf3c5dcf4701bfb49bea/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798319738357147}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319738.2458282}'),
	('waiting', 'trip', 3, '01a2b4358efdf889a45a25fe6b00c5f6', '01a2b4358ec69df5a5d7fb7270544e3a', 1798319738506411, 1798319738506411, 'RUNNING', 3, '["","/go%20on;is=receiving;since=1798319738;v=3",""]', '3170', '{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319738;v=3","history":{"quorate_callers":{"quorate_caller:01a2b4358e4cddaf3add8f73f978414a":1798320338502},"quorate_workflow":{"start":"01a2b4358e4cddaf3add8f73f978414a","entries":4,"wake":4951919738612778,"mail":"none","build":"ja77cd.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319738502628,"ended":1798319738502629,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319738506015,"ended":1798319738566870,"attempts":1,"value":"09dd6b9556fb37a14122026ab08ae133/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319738566923,"ended":1798319738612718,"attempts":1,"value":"09dd6b9556fb37a14122026ab08ae133/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798319738612775,"due":4951919738612778}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319738.5024424}'),
	('parked', 'trip', 4, '01a2b4358ebe08fbd1047c972074f425', '01a2b4358e7927b04eeb5d582c4cf041', 1798319738375364, 1798319738558867, 'SUSPENDED', 4, '["","/;is=running;since=1798319738;v=3","","an event was parked: panic: a bug"]', '3167', '{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798319738;v=3","history":{"quorate_workflow":{"start":"01a2b4358dc68d5d398d2798290a393f","entries":3,"build":"ja77cd.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319738372342,"ended":1798319738372343,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319738375281,"ended":1798319738438340,"attempts":1,"value":"594a468c6091c11671d41afa092b4111/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319738438423,"ended":1798319738487072,"attempts":1,"value":"594a468c6091c11671d41afa092b4111/book#2"}},"halted_by":"01a2b4358dc68d5d398d2798290a393f","run_parked_by":"01a2b4358dc68d5d398d2798290a393f"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319738.3716974}'),
	('compensating', 'trip', 5, '01a2b4358ee8643081ff40c71296df2e', '01a2b4358ea5b41dfe1e74454f80872e', 1798319738316755, 1798319738316755, 'RUNNING', 5, '["","/hotel%23undo;is=running;since=1798319738;v=5",""]', '3169', '{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798319738;v=5","history":{"quorate_workflow":{"start":"01a2b4358d7edc677d146038c12a9978","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"ja77cd.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319738316576,"ended":1798319738316578,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319738316687,"ended":1798319738378406,"attempts":1,"value":"5a6ebc2f5f21f7afb9a85b9b5dd42465/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319738393767,"ended":1798319738486807,"attempts":1,"value":"5a6ebc2f5f21f7afb9a85b9b5dd42465/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798319738486861},"6":{"name":"pay","kind":"step","state":"failed","began":1798319738486928,"ended":1798319738533548,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798319738600246},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798319738533737,"ended":1798319738600241,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319738.3164492}'),
	('long', 'trip', 41, '01a2b435927b5c196d93e2a8216a0e27', '01a2b4359258fe02d4492d0f0c11f0be', 1798319738462614, 1798319738462614, 'RUNNING', 41, '["","/go%20on;is=receiving;since=1798319739;v=41",""]', '3215', '{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319739;v=41","history":{"quorate_workflow":{"start":"01a2b4358dfbf83968f524169a53fb80","entries":42,"wake":4951919739492895,"stamp":"a6455b2bbb8a9c245275b266001c1c22","mail":"none","build":"ja77cd.2","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798319739301418,"ended":1798319739403421,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798319739403717,"ended":1798319739460403,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798319739460464,"ended":1798319739480707,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798319739480774,"ended":1798319739492795,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798319739492890,"due":4951919739492895}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319738.4580274}');


INSERT INTO quorate_checkpoints VALUES
	('export/1', 4, 'file', 0, 1798319738238514, 13, '"outage=true"'),
	('export/1', 4, 'page', 1, 1798319738276635, 1, '7');


INSERT INTO quorate_inbox VALUES
	(3, 'report', 'periodic/report', 110514989831, 1798319760000, 'tick', '{"id":"a6e9ea10d7eff84b2528e827a317b1b3","kind":"timer:tick","created_time":"2026-12-26T21:15:37.906244762Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-26T21:16:00Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(4, 'export', 'export/1', 1078171841343, 0, NULL, '{"id":"01a2b4358d17714e3004b95802d751a6","kind":"start","created_time":"2026-12-26T21:15:38.13545994Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, 'running since 2026-12-26T21:15:38Z in process 2038 on vm,until=2026-12-26T21:17:39Z', 0, 0, 0, 4, 0, ''),
	(10, 'trip', 'sleeping', 483522767360, 1798319798310, 'workflow', '{"id":"ff59164865792872163a8ae2a8029ec4","kind":"timer:workflow","created_time":"2026-12-26T21:15:38.309922037Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(15, 'mail', 'acme/2', 1016043220534, 0, NULL, '{"id":"01a2b4358e76c17729930c26c7e201e3","kind":"start","created_time":"2026-12-26T21:15:38.486599025Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(9, 'trip', 'parked', 483522767376, 0, NULL, '{"id":"01a2b4358dc68d5d398d2798290a393f","kind":"start","created_time":"2026-12-26T21:15:38.3103083Z","received_time":null,"data":{"$value":2}}', 1, 0, 1, 'panic: a bug
goroutine 4070 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/fault/fault.go:111 +0x45
panic({0xe5e3a0?, 0x106a340?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/compat_test.(*service).trip(0x33d87c5e2900, 0x33d87c42c2c0, 0x2)
	github.com/quorate/quorate/internal/compat/runs_test.go:133 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x33d87c199808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:53 +0x95
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:138 +0x42
github.com/quorate/quorate/actor/fleet/internal/fault.Safely(0x6644b88ad?)
	github.com/quorate/quorate/actor/fleet/internal/fault/fault.go:117 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x33d87c42c2c0)
	github.com/quorate/quorate/actor/fleet/flow/run.go:137 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 4089
	github.com/quorate/quorate/actor/fleet/flow/run.go:121 +0x265
', 0, 0, 0, 0, 0, ''),
	(16, 'trip', 'waiting', 483522767400, 4951919738613, 'workflow', '{"id":"001ce41e02687676921496af16ec5994","kind":"timer:workflow","created_time":"2026-12-26T21:15:38.620912269Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(7, 'trip', 'stepping', 483522767411, 0, NULL, '{"id":"01a2b4358d5622d4f60ef35bcc8b4bf0","kind":"start","created_time":"2026-12-26T21:15:38.198841374Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, 'running since 2026-12-26T21:15:38Z in process 2038 on vm,until=2026-12-26T21:17:39Z', 0, 0, 0, 0, 0, ''),
	(8, 'trip', 'compensating', 483522767405, 0, NULL, '{"id":"01a2b4358d7edc677d146038c12a9978","kind":"start","created_time":"2026-12-26T21:15:38.23885541Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, 'running since 2026-12-26T21:15:38Z in process 2038 on vm,until=2026-12-26T21:17:39Z', 0, 0, 0, 0, 0, ''),
	(17, 'trip', 'long', 483522767379, 4951919739493, 'workflow', '{"id":"c5f7180120240026663d27a9a31a173e","kind":"timer:workflow","created_time":"2026-12-26T21:15:39.503802927Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(12, 'mail', 'ece9c00a96657d3efd67d9fba797c7a5', 1016043220508, 0, NULL, '{"id":"ece9c00a96657d3efd67d9fba797c7a5","kind":"start","created_time":"2026-12-26T21:15:38.364069005Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}', 0, 0, 0, 'running since 2026-12-26T21:15:38Z in process 2038 on vm,until=2026-12-26T21:17:39Z', 0, 0, 0, 0, 0, ''),
	(14, 'mail', 'acme/1', 1016043220515, 0, NULL, '{"id":"01a2b4358e4c77dec9a9289893ad150b","kind":"start","created_time":"2026-12-26T21:15:38.444517946Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, 'running since 2026-12-26T21:15:38Z in process 2038 on vm,until=2026-12-26T21:17:39Z', 0, 0, 0, 0, 0, '');


INSERT INTO quorate_journal VALUES
	('long', 0, '{"name":"","kind":"input","state":"done","began":1798319738458121,"ended":1798319738458123,"value":40}'),
	('long', 1, '{"name":"book","kind":"step","state":"done","began":1798319738461780,"ended":1798319738528529,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book"}'),
	('long', 2, '{"name":"book#2","kind":"step","state":"done","began":1798319738528582,"ended":1798319738559360,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#2"}'),
	('long', 3, '{"name":"book#3","kind":"step","state":"done","began":1798319738559412,"ended":1798319738612928,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#3"}'),
	('long', 4, '{"name":"book#4","kind":"step","state":"done","began":1798319738612959,"ended":1798319738670521,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#4"}'),
	('long', 5, '{"name":"book#5","kind":"step","state":"done","began":1798319738670593,"ended":1798319738734243,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#5"}'),
	('long', 6, '{"name":"book#6","kind":"step","state":"done","began":1798319738734293,"ended":1798319738816141,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#6"}'),
	('long', 7, '{"name":"book#7","kind":"step","state":"done","began":1798319738816203,"ended":1798319738820274,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#7"}'),
	('long', 8, '{"name":"book#8","kind":"step","state":"done","began":1798319738820328,"ended":1798319738833252,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#8"}'),
	('long', 9, '{"name":"book#9","kind":"step","state":"done","began":1798319738833307,"ended":1798319738842603,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#9"}'),
	('long', 10, '{"name":"book#10","kind":"step","state":"done","began":1798319738842670,"ended":1798319738854445,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#10"}'),
	('long', 11, '{"name":"book#11","kind":"step","state":"done","began":1798319738854623,"ended":1798319738870295,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#11"}'),
	('long', 12, '{"name":"book#12","kind":"step","state":"done","began":1798319738870542,"ended":1798319738884705,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#12"}'),
	('long', 13, '{"name":"book#13","kind":"step","state":"done","began":1798319738884753,"ended":1798319738918800,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#13"}'),
	('long', 14, '{"name":"book#14","kind":"step","state":"done","began":1798319738918877,"ended":1798319738942745,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#14"}'),
	('long', 15, '{"name":"book#15","kind":"step","state":"done","began":1798319738942799,"ended":1798319738955281,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#15"}'),
	('long', 16, '{"name":"book#16","kind":"step","state":"done","began":1798319738955331,"ended":1798319738965220,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#16"}'),
	('long', 17, '{"name":"book#17","kind":"step","state":"done","began":1798319738965272,"ended":1798319738976573,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#17"}'),
	('long', 18, '{"name":"book#18","kind":"step","state":"done","began":1798319738976629,"ended":1798319738986694,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#18"}'),
	('long', 19, '{"name":"book#19","kind":"step","state":"done","began":1798319738986750,"ended":1798319738997910,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#19"}'),
	('long', 20, '{"name":"book#20","kind":"step","state":"done","began":1798319738997964,"ended":1798319739012797,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#20"}'),
	('long', 21, '{"name":"book#21","kind":"step","state":"done","began":1798319739012854,"ended":1798319739029913,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#21"}'),
	('long', 22, '{"name":"book#22","kind":"step","state":"done","began":1798319739029965,"ended":1798319739070477,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#22"}'),
	('long', 23, '{"name":"book#23","kind":"step","state":"done","began":1798319739070530,"ended":1798319739074551,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#23"}'),
	('long', 24, '{"name":"book#24","kind":"step","state":"done","began":1798319739074616,"ended":1798319739085894,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#24"}'),
	('long', 25, '{"name":"book#25","kind":"step","state":"done","began":1798319739085949,"ended":1798319739101957,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#25"}'),
	('long', 26, '{"name":"book#26","kind":"step","state":"done","began":1798319739102044,"ended":1798319739110129,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#26"}'),
	('long', 27, '{"name":"book#27","kind":"step","state":"done","began":1798319739110191,"ended":1798319739122726,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#27"}'),
	('long', 28, '{"name":"book#28","kind":"step","state":"done","began":1798319739122783,"ended":1798319739127636,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#28"}'),
	('long', 29, '{"name":"book#29","kind":"step","state":"done","began":1798319739127722,"ended":1798319739134168,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#29"}'),
	('long', 30, '{"name":"book#30","kind":"step","state":"done","began":1798319739134220,"ended":1798319739150216,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#30"}'),
	('long', 31, '{"name":"book#31","kind":"step","state":"done","began":1798319739150308,"ended":1798319739158019,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#31"}'),
	('long', 32, '{"name":"book#32","kind":"step","state":"done","began":1798319739158075,"ended":1798319739185928,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#32"}'),
	('long', 33, '{"name":"book#33","kind":"step","state":"done","began":1798319739185986,"ended":1798319739209506,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#33"}'),
	('long', 34, '{"name":"book#34","kind":"step","state":"done","began":1798319739212166,"ended":1798319739254525,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#34"}'),
	('long', 35, '{"name":"book#35","kind":"step","state":"done","began":1798319739254576,"ended":1798319739267960,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#35"}'),
	('long', 36, '{"name":"book#36","kind":"step","state":"done","began":1798319739268012,"ended":1798319739301364,"attempts":1,"value":"db310598a33522d1b093adef457616c8/book#36"}'),
	('long', 37, '{"name":"book#37","kind":"step","state":"running","began":1798319739301418}');


INSERT INTO quorate_labels VALUES
	('parked', '.error', 'an event was parked: panic: a bug');


INSERT INTO quorate_locks VALUES
	('~fleet/report/0', 'v2.4ZMEGUBWXHOFP74WHGAZO4OF2M/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/1', 'v2.QXFRHLWE4TNEIET2TNMGH6XESH/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/10', 'v2.T4ME2IIBIRMMIL6JAU3FRCPNQW/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/11', 'v2.G7JNGYRYAVVTHF2FLSTOMYYCYI/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/12', 'v2.K2JG5CEDR2OQ54SEW56FO3TEF6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/13', 'v2.2J63CUTWC7ZLERLGKO3JXWXETN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/14', 'v2.DY46F5YUAXRESU566QFDZXHJUN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/15', 'v2.USP7NUBW7MYHHLT2W4W7KGB5FI/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/16', 'v2.F7BCH6EDRU46IHAPNLAAKGOL2R/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/17', 'v2.SQMR5OBGA7VLDIL7S6UFSXM4CD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/18', 'v2.F3D2K6OSBS5LFZXPXD4AM53QGN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/19', 'v2.WIHUIVW45MUNGPMFLRY7HFCIMY/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/2', 'v2.TMO4UADFEIK3UVVYYO4ZOVG2RX/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/20', 'v2.THG3GH66QD456LDNM4C53FYKCG/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/21', 'v2.NRDOTTOELHDBLAOCSH6544V7RL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/22', 'v2.X24C3KJ4BA7BUFZRN5N5QBEJOM/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/23', 'v2.ASQO5L42IAZS267AVCURHPP5OX/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/24', 'v2.IMMSZPBHTWKR73GLSRMQREZUA5/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/25', 'v2.2NUZ34YKVUT7HJWEJRQYXJE2KQ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/26', 'v2.3FTFLVGOVSWNGPOD5NDJD2TFCQ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/27', 'v2.B53ZYBW45IH7HPLR7RMYV6LQTD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/28', 'v2.I7DOFULJ42SADGMGOEBBMBQGKN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/29', 'v2.3ZZMRJHOE3VUKIQFWSVHZIVZAL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/3', 'v2.OFE4VEDVBFSCGKNJSGKQUMM5HC/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/30', 'v2.RH3VOFDTHHOGAWHJ77LK5EPAXV/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/31', 'v2.ESYS27SEYMV2EREHSNTTV6FBXH/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/32', 'v2.LHAFZI7ILXDY4UZARJM6TA5IZK/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/33', 'v2.JOJ5W3RLI64H56ULG4IDTBAIYY/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/34', 'v2.OY43HYI3E2IEWGHWWSS56KMEO3/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/35', 'v2.IFOMUQPSSARONMZYMXNFA2Z2WY/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/36', 'v2.GTQJ6GLN7WMTI5HL4RK5FGDT7W/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/37', 'v2.BNAJUDURJ52IGYJ6GQLVGHU7TT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/38', 'v2.RDGOF562XH4DKOGSBDQNZVJ2GH/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/39', 'v2.J5MFD77FJLZ377QGLWSCPNXC4B/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/4', 'v2.EOT74RGAXAOPOQBMWSQAWG5BBF/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/40', 'v2.YIHMCLKOXEXDODX3SPM3EYY6S7/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/41', 'v2.VWM5ORVO3VSEETLJ36F6USSZA6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/42', 'v2.4J7IR56HQXSSTT6PJIEKAZNRXF/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/43', 'v2.AOE7AJCZ27PZ7MFGKMBQ3CFXS7/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~', '', '', 0, 3, 0, 0),
	('~fleet/report/44', 'v2.PWU6UU3A55UH3CHTPQZVL2CM5S/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/46', 'v2.TCNHA2547QRBX2QUMCV7IWB5I6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/47', 'v2.YT6MGKMSYLIPMAKXBXP77RBVNB/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/48', 'v2.U57RH3IQZZAIGEBZCFANYQBYZL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/49', 'v2.D5Q4SDVP3ETQ25HPV7WD5EWV5C/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/5', 'v2.CCAZ5P3CRAYTMZWZ6BPSWUONRQ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/50', 'v2.RPFXUBBK5ZRSVVY2LLEEHW5WML/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/51', 'v2.6VZKP4ZFDMKKYLHHBUYNF6CCZY/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/52', 'v2.U62YHBMNHAIWOCXZYWSLSNMH5K/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/53', 'v2.K3E4BZQW4JUBXBPIPSBEBV62RE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/54', 'v2.XDM4LEFDIIVWJUYQIFIALWXYF2/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/55', 'v2.4EQI3CQUJ3JSWJDGRWUWC2HRT6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/56', 'v2.2FRVJODQD5POOVYDYYYVP74PHT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/57', 'v2.SMNNA4HDUJUNZORPLZDMQTI7UA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/58', 'v2.ZTQQGETPKG3EKQXL2PX3JMH4NT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/59', 'v2.RLRQFLAHBOXXBCNJY67VPLKJDE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/6', 'v2.DFPLIP6HERYXUHBPKDCWTVSZEK/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/60', 'v2.B5SQDKPRFDPDMICE4HEZOJHIVE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/61', 'v2.XQHC5GXAVG33MOUO45MKHQ3R6I/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/62', 'v2.UOS7MUWQOHWVPSHI7I3STP35JV/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/63', 'v2.OHDENQS5UTM6RE6ZTAVCEUNGLV/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/7', 'v2.6HJICALI5VKWNDFBUI3RQ3XEOI/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/8', 'v2.SQWEBK6E223Q5PR2SOIRCZ5OZ6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/report/9', 'v2.MX7AOS67RCR2NSGXIYTI4AX657/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752135051),
	('~fleet/export/0', 'v2.DA5CE2VI4BWVDF2IJX5PFJKZKK/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/1', 'v2.F6XUYIYZSZCWOGEA25AG2KBLAD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/10', 'v2.CMKI2PQ4Y4Q232EPCVXLJK42VH/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/11', 'v2.AZBWWTMXPE7JXTDCXZEKEIIH4S/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/12', 'v2.XQ6F2WUCAQU72MIEJCANAMFR3C/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/13', 'v2.CLU5PN2O7D53PMDGJDZFYO357V/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/14', 'v2.XJ67RAJOK43AXMHT7BFDHJ2YVE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/15', 'v2.MU4N5N74GCWOH3EQIFT4NHRZQL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/16', 'v2.II2KYGUP3HOQNTLW6CX7S6U5G6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/17', 'v2.5Z3YXUDD7ZTUWVCGVYDCKKWVVL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/18', 'v2.LC37ANMEWW3PJKG5EZLZ6NPIOY/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/19', 'v2.R25OF7AQIHG4FJQVXY7NE6AVE7/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/2', 'v2.A5OUJ3IQNFUDIXGXK5NQV5D4IK/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/20', 'v2.ZBAC3PFZSH5ZU4GRVUFWJXHWA6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/21', 'v2.NXU66GHRYBEJYC2F3VSWQIBL7T/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/22', 'v2.R2OHTD3HMEMX5JQZ4F6JSV3RFL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/58', 'v2.F65GQEJDDKJKPHULYPBKW4TW5U/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/mail/28', 'v2.HBHHAZYEKY53HSIEEIFXR7V2PZ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/price/59', 'v2.WMNMXUSBUIKTY3ROHPPTPPFGTF/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/0', 'v2.H66CCUSWPYSAV5OL5M6ZMGEFOS/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/1', 'v2.AX44EQT3YAQ2EYSZILLZR3ZAY3/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/11', 'v2.QMUOJJO6H544RDQY4NCPMV3JUD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/13', 'v2.GBFCRGI35VNB4BEB6MCLPWYZAE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/16', 'v2.624TBCDUXUJKO4JGFPSJEYLTV7/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/18', 'v2.4BW6KM74WCNUNG5VCBXMH4IEPE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/19', 'v2.HTTCKG2F2QUSRA7MR4IJENMDFD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/2', 'v2.42XUWCXCOBL6K4DFHQSIQIDNIV/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/20', 'v2.YN6YM3QPD7ULXQXIVTG2XE5ZYY/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/21', 'v2.JB2XIE53F5I4Y34O7M3CBBHRLT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/22', 'v2.SLY6BXU6HXMODAZHAS6EYE5JBR/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/23', 'v2.VNN7NIJ474DYEPPRB2YU2VHRC2/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/24', 'v2.SYQ4VN2JH7FGEGFDBZG6FM2YBL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/26', 'v2.MEAUG6Q2E3DVP6YKGVPR52KHCO/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/27', 'v2.634I4ZKM6QO4N4WIADZOUBRXLE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/28', 'v2.E3B7D2RVQY66V7D4BSNKLWPGWZ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/29', 'v2.YUHX6LEV5K2AIH6BJHNF223HR4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792);
INSERT INTO quorate_locks VALUES
	('~fleet/trip/3', 'v2.4TKJPIXDOAXDOBWJKUL3WT5ZK4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/30', 'v2.VVPPXFXCJTHOXGVWKJLWBXRZD4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/33', 'v2.YHK33K7MXQXMZGDNDGRD4JF5O2/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/35', 'v2.E26M3L4UT27OOMZDF7324CPJIY/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/37', 'v2.EPNCTK5RM5ZTGGUHUW5APO5Y4L/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/38', 'v2.RXGME6CGVI25F67Y6GRSYTAYYJ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/4', 'v2.MQP6APVHDRIAOAQ5WZSRRVTGGX/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/40', 'v2.OWFJTUK2DAU36PUSWFWCEF23CD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/41', 'v2.2AAAIIGDLVLYWXN3PPPEVT25HE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/43', 'v2.WKIS4HHP33IGWWDAURRJ45NMSQ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/44', 'v2.JSHTF5HMQCSB2KLHIF5ECVQQ6C/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/46', 'v2.ONBZI7CBCUJCJMZ45HQFPJRH6V/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/48', 'v2.QQ3Y47ZIGFDJEAAOLMSFO3ROIA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/49', 'v2.VKPLT3LT7QOFIS746JYORGTEBT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/5', 'v2.Z2YMTON7U2ROCQISU5EVPTH5WU/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/52', 'v2.SC7RCAG5EFRY2IOQPJEN5SMJAL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/53', 'v2.B2EICW3VBKA7OLS4TGMHMLNLB4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/54', 'v2.GMLHHRATE5GE5UKXFFDDKFZMYP/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/55', 'v2.ZR7R4GOXSQNHENTBSXNSYL6B2Z/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/56', 'v2.X274AKXQL222BOM6RGS6HJFQOU/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/57', 'v2.C2ZBJP7FNQWLW67S36GBHNIRRK/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/58', 'v2.DGABRFWEK5GVCW6R57MDVWTP4W/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/59', 'v2.4EMDMLHA33BA2BSLXMD3AC2XJM/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/60', 'v2.65ATVT75DDZ3ZK5LOENPRSMMWV/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/61', 'v2.MEBUDW5MFGJ4LJFF7BYZGREEEW/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/63', 'v2.U6EDN2GYGGQF3KCDGUFVHUYTSX/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/trip/9', 'v2.ATK6CWRTH4IKQ3573NCL566FWS/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752166792),
	('~fleet/export/23', 'v2.VZCMWUEWVG53EUHXLQFFLOTMXG/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/24', 'v2.YKQOV2KQGIVMSNEBIDEL7BBKQA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/25', 'v2.6XH6DMZSHLNOE7O2MZES6SKUH7/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/26', 'v2.VMHKB4XOF3PM3NRWZSXNGLJ6CJ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/27', 'v2.VEPOTOWCAUL6H2TJKLUNQKSEIE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/28', 'v2.2PP2WXON5QEWWCVUT6WGHHZIND/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/29', 'v2.5TZN54R6UXGHX7PBHHOCWNJ25M/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/3', 'v2.X6YGQRB53AJOIJ2GT5UPKFXFW6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/30', 'v2.HBLYNRZFEPBL4GQJJMZAODSAPK/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/31', 'v2.4BR7OFMP2642R4FGCBHCJ4BCMT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/32', 'v2.7AQ5ZKAEEIAD72QG37OTRGEA2W/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/33', 'v2.BZ3WGYQFPSHIUZPXPDICMB74XI/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/34', 'v2.6RFTDF4M3BPH3PUIZEHMXENREN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/35', 'v2.ONAFPWRV5XLJCUDTFJUX7XULGN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/36', 'v2.MWPEQWDVHESHNFBN3WBUS7MKQJ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/37', 'v2.XEZT4OCVBQ7IEF4AXNORMHXWTS/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/38', 'v2.FBHUDYFO6A6ELXERI5T2POF7BU/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/39', 'v2.52NIQQJWU2FXLUGV264GU4X5FK/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/4', 'v2.FJDPY5TGJUVTFQ736T6D32SVTN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/40', 'v2.OQU4A5IDV2XXQSVVDE5PCAYAZS/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/41', 'v2.YJ5KZV4A6ANNUDDMSWHTX5IOBT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/42', 'v2.TNWV4R5DBHYZ5FDJBUX2BGUUEX/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/43', 'v2.WRIJL432ZGGG2IW4ASK7H64HGZ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/44', 'v2.CEN6TSAH3D4RZHZWNW7FXMBAOC/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/45', 'v2.WCC3UGCMEGYSXERTWYOP3PSX36/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/46', 'v2.2EXPT7DT74CFI7JUH57VVGNREV/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/47', 'v2.SWJN4VLPOFL2FISC44UMEE7233/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/48', 'v2.P5E5S5AZ63VJ25MXNISPRVMA4D/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/49', 'v2.Y7AY2VDIVXN7QJNIHETSOXMX6U/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/5', 'v2.U6DZBAGH3VEFRKKBPFF4U7LZ2N/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/50', 'v2.YWNKDW4Q3GOUHKDKR6DKLHZOJ4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/51', 'v2.VRK2AU24KRVLWM2RSO3HHRKVK6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/52', 'v2.RWRJQ7252L674V37ESLGRR6WLR/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/53', 'v2.2IMCWYAMF62QM5S5CVUY4QO27H/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/54', 'v2.Y6ZKPFCRCMBU22VNI2EAIHI5SE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/55', 'v2.C6QOMOCETCBV7FNLNMWL7UQNL3/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/56', 'v2.33RKS3HQWXYK4HRZEEDCXPYG4D/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/57', 'v2.HKNNLQ4KA6F7VG5246DCIAY3RW/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/59', 'v2.WGO7K6AALRJLDXAQMGSHWSECH2/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/6', 'v2.AFTZUAYXSTA7MTSN2VQOJFWFKE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/60', 'v2.Z5BB53XC5DHVABMY2VSJYKSR3X/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/61', 'v2.WK6BWV6KGN4V26SBTFYOQXKM4E/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/62', 'v2.P3JBA3LLSRTTXYD3K5SFBFC32W/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/63', 'v2.X35SNAJWWRVLFQ7JHLAOZ4BJW7/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/7', 'v2.ZT5LG6EYPSX54PKR4OSZDEE73Q/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/8', 'v2.Z4F2NFLWRQ2REFW3F4PIIUFY5P/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/export/9', 'v2.3WTHC3VI7BNQXYQJ2VNSENNGRM/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/0', 'v2.QDPVDQKKSXJMU6DIMILMTJLHDZ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/1', 'v2.2P5AADHBLDBA2MAU7YAR7XX5KP/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/10', 'v2.3FAQ6O3YWZTSVBE3UECELGQ7EI/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/11', 'v2.OARUEBGOOPMYP2ZMOSOHFNOXUP/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/13', 'v2.3K3EMQZGZO5WLI2YUWOHE37HPK/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/14', 'v2.XMDNK3MBOGBZ4G343WLCMUAPFD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/15', 'v2.MURBZMVXAMIDJUDQK33H3NMOZ4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/21', 'v2.QQJ2ICMU3QTGURYZXXNLINRSR4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/22', 'v2.KGNVOIBZS6GNY4VJJSHS7XVPVC/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/23', 'v2.PHEA6XLU7LCDL6BUVCN4WGIJG6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/25', 'v2.SFMQX4GGQN2ID3O57KRIOJXNRE/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/26', 'v2.N7JU2GEDAJ3LTNIA3XXXUCFORL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/3', 'v2.6YW2XICUWHEEAG3E5PTRXDY2HP/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/30', 'v2.KYOAM6OKSFLZLHALX6F5T745QO/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/32', 'v2.HTUEIRVFZ44FCFPNYS6TTI4Q7S/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/33', 'v2.LY32BVJX32APZO6GOCTUEOBCOT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/34', 'v2.SDBWVBMOVQW46V3EHU5ZVSWUUR/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/35', 'v2.K3LBI2IY3A4VK6YTYYR6VN2G5S/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/37', 'v2.SXFIQAUGR5YLNJKFALFZPK5PTF/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/4', 'v2.2OZKUJX4R2IZV66PMYEEPFHE2N/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/41', 'v2.QGEZCC3QKPTKSA44SCQCALO6BZ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/44', 'v2.XBS42FYBBZEJ6DKUO5V7HJAB7P/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/46', 'v2.UVJECSF43OEDTPXI5VSW7LLDGT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/5', 'v2.744PWXCGLBXACTDRO5Z4FL4WTJ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/50', 'v2.JPDN74CS7KUVSK64HJGXDYS5VH/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/53', 'v2.HKURR7D5GEMDOSTGKZJKAXHK5S/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647);
INSERT INTO quorate_locks VALUES
	('~fleet/price/56', 'v2.I6GJ3B72LMEYXHKZIHJOMTCSTL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/6', 'v2.TOE5WQYJJYJZXAUM7Y2PF4LZKD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/60', 'v2.QEDS3SMWIA4WOSUPVFQ3MW253V/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/62', 'v2.LZPMGSWDMKPTBGSFEE5OJGA6VM/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/63', 'v2.Y3X4Q26C5LJFAIFWJA2F2WFP3I/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/8', 'v2.6M2JPJHFGWMWJCKYZUDVYYPQCF/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/price/9', 'v2.N3OQBN7DHYJXNVR3UBBRREGMPP/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/10', 'v2.KBKHE2XQWDGYWH6NTDDTVJDYZZ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/12', 'v2.6TAVWQRIDLQUURUHZ2OEW6TOF7/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/14', 'v2.KEMF3LW6M4RYEQP4J65CQA6X4I/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/15', 'v2.QCCCRIV6PBDGHDSDCVGDK5GZB2/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/17', 'v2.7IMRDUGT4EVFDB4Z55JT3SDUBS/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/25', 'v2.SQZ3AOGT6GECCW6A5QM57HOEG3/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/31', 'v2.DBXPEVHF7H4CYRB5GEFGHOU5WZ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/32', 'v2.4WEY3OKVEZYXMPZUIL5TSGNR5R/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/34', 'v2.U3W6YIODV2UXAT4Z3JN6JJL2LL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/36', 'v2.LQLLRZRVUXSI7YTNI2SDNRPZQG/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/39', 'v2.ZSJ3YE7LM656KKB6IBLUQVEV4R/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/42', 'v2.WTYPFB7ZIXG35GQHYTQC3BPJVH/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/45', 'v2.O2GADPUGJXPQOBBAHAZ26D2F6K/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/47', 'v2.HMHTIHDZ4BB3FRUHG37NGU2U2Q/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/50', 'v2.MKIEXRGCGXBU67VE63SDG4MSSG/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/51', 'v2.LWHC5APFU5CPN4IN3ZELU4LM4D/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/6', 'v2.PDTCQOHSKDOM5UAHKW5DU2KTIG/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/62', 'v2.AQSX3YUUH6BESLUK43YDESAYZW/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/7', 'v2.OZJL4MHWQNBJR766J3UHTOOKYU/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/trip/8', 'v2.MBWDCU6XVWDBERGQVVCPHCGNEN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752209647),
	('~fleet/report/45', 'v2.UZMCWNM2PBESI7SKPZBS6GYGZ5/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752433660),
	('~fleet/mail/0', 'v2.NKTTCF3T5DJ44V4NXWPR2AAJWI/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/1', 'v2.AUD7PCQUB4CRQHOWYTE5HWLBBB/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/10', 'v2.QOGYTN3DLRYGJFYKRTDJDSL4A4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/11', 'v2.5L62EN75DYIHJXLHAW273JYBCJ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/12', 'v2.Z5FVVNXBKD6OLMXUXDUJBXAK6T/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/13', 'v2.6WDLDW4JRM5EWAOAVXROBBABAY/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/14', 'v2.5EWPKBJS7DN43KVOCO25OMHFGJ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/15', 'v2.XKPWEQWC3AN6VNWYUQPI44XH7E/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/16', 'v2.TAJKQJCXXTENHEXVSJLATGEF7C/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/17', 'v2.WDY2BA5JKSJJMPVOBPQJOVQEKI/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/18', 'v2.W5CZ4WHYZQWPIZONHXCZ3ZE6UP/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/19', 'v2.YRL7JCRRYNHXRFT4AJ66JCNRLZ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/2', 'v2.LAGLF5LNBY2TN6TLVGNBQ2WCJS/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/20', 'v2.IVAIHALJEKAZOZ6LIA7QKLAKNP/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/21', 'v2.V6QPPDYNOXO4JU6UZC5NP4YPNC/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/22', 'v2.IERRGIPREZALIABCK6DHUKGWVP/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/23', 'v2.R4I4XGRCOYETURZKYFUTGIOC3L/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/24', 'v2.SZMXFDJ72JSXN2365ZWFOHCMCN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/25', 'v2.4MMTEJG7XMDYYFX47KJFFJYB5P/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/26', 'v2.U7A23KJWXR3IQYQLORFSF3U2WH/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/27', 'v2.AE5UCBSU2ZT2N656GBVQFTG45S/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/29', 'v2.NWGOUYKZ644KLBYM7MEY3TDKJL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/3', 'v2.MJNAX4YPAASMO3FXT2YHZKIGWP/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/30', 'v2.SKVTW7AYAHFG7HYQGPHPEQDVI5/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/31', 'v2.BYIUNKLXMM3KP5CXUYLE6ULXEL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/32', 'v2.IAOOTEWXLLKZ2DARQCBSTQMRRX/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/33', 'v2.ZXEBOV5MGKTCWR2SG3ZTE7J3DA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/34', 'v2.ZTSY3G5LL73VJUDLYCQSSBYCDA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/35', 'v2.SEAKI7RKYURMN7UAJR6JKGEAJL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/36', 'v2.THNHS4BCRMGVOLLA64EYN6SG7A/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/37', 'v2.Y23LJLJKO7L2V2H4PUAJY4CUIA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/38', 'v2.K3N3T6SGW2GZ76RM6RMBBLDMOR/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/39', 'v2.S3VSGEUK3RH7JKMUBMLIH6WBTB/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/4', 'v2.NPFEDOLBAHOWYRNBYISA3HMPJW/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/40', 'v2.PLGBOVHLDO22B4PVZWDHUOQQJF/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/41', 'v2.FGNCWHDYSJ7QXOZSGRN4JJJXM4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/42', 'v2.D7A35IUPQ626JBU5LNV5VGJU2H/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/43', 'v2.3JKIQ2B7GX2PSHN7SEE5MUVT6P/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/44', 'v2.HUFGRWNVVOSGJ6IJZ5DVROTYOQ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/45', 'v2.DINKJCFR3JHFMLSPHTMAENELYM/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/46', 'v2.UDZGBORUXSDEG3AGDYO2PYWWBF/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/47', 'v2.ZVWPHP4HVFMCCLYPPGE6VRCMFU/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/48', 'v2.AB3AH3Y32SLWGM76G4UT3SKZHA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/49', 'v2.F2A5CCRHIB6ZIPSXQ3DPLTB4CA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/5', 'v2.RSVHO657OY5PUQ447PY7GJPAJ5/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/50', 'v2.BMZVW55JLAULYFG3J4BQXMICO5/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/51', 'v2.H6COF7EJGTUIP6CEUCMIC2TQ6I/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/52', 'v2.UFUMDRVVYV54JQSZNT64NNH5YV/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/53', 'v2.RORSFVWFFVO37KBPRDBOPVFA2B/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/54', 'v2.TAHSIMEK5NTQQV7G5VLCXZOFAU/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/55', 'v2.FHNK7REEKFXW2ROF47TQGZKCDQ/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/56', 'v2.ANKBVY54RG36PMVDVQMC2TY2D4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/57', 'v2.4NO7WXH3MVZQMANHFOGDBJNYRR/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/58', 'v2.MSIJKZBHIQK7YDQ4LF223QPQPD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/59', 'v2.LS6ASHGSZYVXYUMREDMJOAYE66/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/6', 'v2.VCQKZBSJH6ZFUF3IW6XETTAL4I/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/60', 'v2.ZLDQIVCHUOX2CNSTM52NP6AD3U/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/61', 'v2.3BXXDS46EPDYOETK472E2DOTU3/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/62', 'v2.NVWYZBU2CCJDHKAQQMB7TMVK5V/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/63', 'v2.4ALZSSEJFL2X7PYAQ4QXULRTB4/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/7', 'v2.7CEBAFBNQXOU47TNWA4IESC47Z/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/8', 'v2.LCQKFLLBPZWVMN3QARA54ALZXM/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/mail/9', 'v2.YKS5M3WPB4ABW5J3XD6FYEACCD/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/12', 'v2.DGOPJPHWMSLVN3XVUTSLIAYZZS/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/16', 'v2.6LPMAYOVDPK3PB2PTJMIVLPEX6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/17', 'v2.3HWWQW6JZBFAMAH6BEVMW6SVG7/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/18', 'v2.5Y6ZVHUBPRABW236OF7B52VDPT/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/19', 'v2.ORREBAXMU6A4JVOGRWGOXYNYST/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/2', 'v2.XBWDSOT35SPWLFFKZ6Z2XDDKSM/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/20', 'v2.JCZGSSFJAH6SJUDXGOJNXYVGME/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/24', 'v2.LAZNLEVAFACDCO26OLBORI3F64/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/27', 'v2.WUNV7OFODK7ZQN5QLHMGTXZG54/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379);
INSERT INTO quorate_locks VALUES
	('~fleet/price/28', 'v2.CW5AYRU6Z6UKT5WPMVXJJO2PMA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/29', 'v2.Y2DPHIYM56WOIAGJNKDNCCAV6F/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/31', 'v2.CQFUQ3L6LHP6UIZRT5ED4VQFN6/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/36', 'v2.6HNLLQNJ33VXCHC5Y5J2LR3QFB/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/38', 'v2.ZB7YJ7333KU5RJAY4OV7D6NJWS/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/39', 'v2.36BZQBAXX6ZKGAG56NHYYHTTNH/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/40', 'v2.S632XMMSHG3VFYTO3X73WI27EO/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/42', 'v2.FD6DR5EJC6C3AP3RLVATYY32GL/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/43', 'v2.T4K2MZKDURYIK4YDWPCCSDHMRU/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/45', 'v2.IM7SEPE2HHY5A2GYUAZWYAGK5N/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/47', 'v2.LZWBURA4WVOWSIMQQJUNZBHSVV/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/48', 'v2.CYA4GZRZ34IILCPTBBEVADDZFY/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/49', 'v2.NOTCORTPVATOKCZKB6YNPCFZES/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/51', 'v2.KVQEILBDLD4VUFHLHI2MW2GKQB/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/52', 'v2.PM5E7WXPGTLHDPR45NJ7JX6YNG/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/54', 'v2.334CCV3AGZXHU7HJFJ76XO4L44/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/55', 'v2.CBV7TDSBOCVY2B6U4SZDYXBESN/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/57', 'v2.VINRHB75LQZKG7XSWTN5ZNUWZU/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/58', 'v2.ODXWSZSVRNFQILRO4MVHIQ2JMU/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/61', 'v2.7XGILCJE5TF5WLWBE2MSMGTYKA/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('~fleet/price/7', 'v2.ITKDUSFBK5PW5ZNOER66WISCLH/v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319752771379),
	('fleet/permits/0', 'v2.A3LBFGPFPUNQLJFUMBUWU6SGUT@652912c737306f5a-3a62d59e7c4c.2038.146132', '', 1, 1, 15000000, 1798319753468259);


INSERT INTO quorate_migrations VALUES
	('coordination', 3);


INSERT INTO quorate_permits VALUES
	('mail', 'running by group', '.', '01a2b4358e90b74445bc4a35e1f2ea5d', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798319738503117000}],"limit":1}', 1798320338503117),
	('mail', 'rate per 1s by group', '.', '01a2b4358eab2399ef50a71dfa5a2c36', '{"next":1798319738486697000,"interval":10000000}', 1798319738526697),
	('mail', 'running by group', 'acme', '01a2b4358eac32b95c35b620ddad19d7', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798319738526697000}],"limit":1}', 1798320338526697),
	('mail', 'rate per 1s by group', 'acme', '01a2b4358ec57ab7a2dee12cbd3ed77a', '{"next":1798319738522645000,"interval":10000000,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798319738562645000}]}', 1798319738562645);


INSERT INTO quorate_replies VALUES
	('price/1', '1df08068f11811e0db3536b89b4f21e1', 1798406135938, '{"value":"3 euros"}');


INSERT INTO quorate_rwlock_holders VALUES
	('~', 'r', 'v2.WO6GQET6GT7GSNEZDK7P53UNNK+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319752024958, 0),
	('~fleet/report', 'r', 'v2.74NJJXXSUKPTCHLX6KOJRKCBRH+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319752040411, 0),
	('~fleet/export', 'r', 'v2.AYCKUTDGBYMM7P26RVMNMV3A5R+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319752049911, 0),
	('~fleet/mail', 'r', 'v2.LNEAWRNMYADCXQ6EOVU3LDTSQT+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319752049911, 0),
	('~fleet/price', 'r', 'v2.FZPLGAMIMNB47TVFTDK7OPFDB4+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319752049911, 0),
	('~fleet/trip', 'r', 'v2.YJIVSEZCCYRCTOUVWCRKBVNWFH+a-pn9fp4yirbvl~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132', 1, 15000000, 1798319752049911, 0);


INSERT INTO quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/report', '', '', 1, 0, 0, 0, 0),
	('~fleet/export', '', '', 1, 0, 0, 0, 0),
	('~fleet/mail', '', '', 1, 0, 0, 0, 0),
	('~fleet/price', '', '', 1, 0, 0, 0, 0),
	('~fleet/trip', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 6);


INSERT INTO quorate_sent VALUES
	('~00016651/2ae5a5359a4baef9efc54cca71d4bf8f', '3125'),
	('~00016652/2ae5a5359a4baef9efc54cca71d4bf8f', '3125'),
	('~00016652/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f', '3125'),
	('01a2b4358481c793846fe17e2c29a2e49b76', '3140'),
	('01a2b4358481c793846fb4ea7c0575d7e0d7', '3148'),
	('01a2b4358481c793846f0b2d5ff21c13017e', '3149'),
	('01a2b4358481c793846fdc526ecf3d5ca4a8', '3150'),
	('01a2b4358481c793846f2bb6837e591f32ba', '3151'),
	('01a2b4358481c793846f5cedf36bb82110ec', '3153'),
	('01a2b4358481c793846fe45f2748afb380f4', '3154'),
	('01a2b4358481c793846f4534012ff879fc04', '3157'),
	('01a2b4358481c793846f054b95281c4392fb', '3160'),
	('~00016651/609909b24b4fa2727596a0dd4942e4fc', '3160'),
	('~00016652/609909b24b4fa2727596a0dd4942e4fc', '3160'),
	('~00016652/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc', '3160'),
	('~00016651/fa3ea9dad0bb94c43b77053a3bfd1479', '3161'),
	('~00016652/fa3ea9dad0bb94c43b77053a3bfd1479', '3161'),
	('~00016652/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479', '3161');


SELECT pg_catalog.setval('outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 17, true);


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
