-- Written at 2026-12-26T21:15:24Z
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
	('unmailed', 'order', 2, '01a2b4354ce5d4be4a8c5786421f26d2', '01a2b4354c8c380d9435ed360cf24555', 1798319721612346, 1798319721701372, 'DONE', 2, '["paid","",""]', '2892', '{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-26T21:15:19.017899259Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319721.6122162,"finished_at":1798319721.7013466}'),
	('open', 'order', 1, '01a2b4354ce52733f959485191a570fd', '', 1798319721701913, 1798319721701913, 'RUNNING', 1, '', '2893', '{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319721.701887}'),
	('paying', 'order', 1, '01a2b4354ce545bdd452574eac965a81', '', 1798319721701854, 1798319721701854, 'RUNNING', 1, '', '2893', '{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319721.7017884}'),
	('overdue', 'order', 1, '01a2b4355665acc043dcb02b5f5de1a0', '', 1798319724133600, 1798319724133600, 'RUNNING', 1, '', '2961', '{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319724.1334577}');


INSERT INTO quorate_inbox VALUES
	(7, 'order', 'paying', 494660523799, 4951919721702, 'expire', '{"id":"11a822dadc6a46da666ad137ab3d74f5","kind":"timer:expire","created_time":"2026-12-26T21:15:21.701835854Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(8, 'order', 'open', 494660523785, 4951919721702, 'expire', '{"id":"446715b8a1da6ed98a5549840c1a5196","kind":"timer:expire","created_time":"2026-12-26T21:15:21.701903406Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(6, 'publisher:mail', 'unmailed', 1029580924944, 0, NULL, '{"id":"e44682260d98162dfb446502aac8a0cf","kind":"mail","created_time":"2026-12-26T21:15:21.701326423Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}', 3, 1798319724410, 0, 'the mail server is down', 0, 0, 0, 0, 0, ''),
	(10, 'order', 'overdue', 494660523787, 1798319784134, 'expire', '{"id":"76eb997e9f994ec46f141d1be0428088","kind":"timer:expire","created_time":"2026-12-26T21:15:24.133531513Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(11, 'order', 'paying', 494660523799, 0, NULL, '{"id":"01a2b435588692207181a7a86f7fe6cc","kind":"paid","created_time":"2026-12-26T21:15:24.678617007Z","received_time":null,"data":{"At":"2026-12-26T21:15:24.67861006Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(12, 'order', 'accepted', 494660523776, 0, NULL, '{"id":"01a2b435589e1fa3c53f51b42b36fd09","kind":"placed","created_time":"2026-12-26T21:15:24.702158669Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(13, 'order', 'accepted', 494660523776, 0, NULL, '{"id":"01a2b43558b6fbba8f59954e89c29cd6","kind":"paid","created_time":"2026-12-26T21:15:24.726142005Z","received_time":null,"data":{"At":"2026-12-26T21:15:24.726135336Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL);


INSERT INTO quorate_locks VALUES
	('~fleet/publisher:mail/47', '', 'v2.KZ3LSKL333RQI2H63L2WOZIBCL/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/48', '', 'v2.CIHJFIKKFIROKP57UD6C5O3QRJ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/49', '', 'v2.DTNIXI3RLU2FKSI6YCHAEXRN5C/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/5', '', 'v2.NGVZGXPBKI3VBRVHWHYLOM63TW/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/50', '', 'v2.YZ5TUTWGQ6MZDVES3XQOD4NGD2/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/51', '', 'v2.4OK5RFUM64H7CDVFQABUMFZOVF/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/52', '', 'v2.ZSEAXR7N5WSAXFTW7MGJOGDIMP/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/55', '', 'v2.6WZ3C6J32AKS2QVVUF6FL6MJHZ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/56', '', 'v2.LMK65IOCNXIY6QNMWTJARL5IBU/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/44', '', 'v2.SXUQDUHPY5UREFYRFOUECSHJ5D/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/45', '', 'v2.QCZEPWEVRPKHXUIEJOLXAUZCLG/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/46', '', 'v2.H7O5NVEYEO4C5WVEY77HVODUNV/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/1', '', 'v2.S2IORS7KJXFSY7H2RX6A2CQKHP/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/11', '', 'v2.IIVRGKEO6TCPCHPEVKINVVQAS7/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/12', '', 'v2.U6A6NWYJGXANIKTVWE3GUZLAMM/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/13', '', 'v2.HF3PC3AM477VQDHANTERAQRCJ2/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/14', '', 'v2.E5PFWJF2HRTDYHFSKXLMCMCAEE/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/17', '', 'v2.YGLBXNLCKIKNOHTZABR4MI3DQM/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/18', '', 'v2.HTEIQ6QZFXMH6J7QDHRMTSWKMU/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/19', '', 'v2.OV5TGPDYFGKSQQIJS4XAUSM7OX/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/2', '', 'v2.R3ZBCRCXTKPSLDO2EDWCGZEYF4/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/21', '', 'v2.MC6QI5H2MC5FPSUZZV6ON44LQF/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/22', '', 'v2.VJFY7OKHV2CBYHM6Z6GVUEBQTM/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/23', '', 'v2.YYPBJY7HUP36SM5FQERDGIP24S/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/24', '', 'v2.2N3GRNZWGAMVCTWXWWSPARUUNT/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~', '', '', 0, 8, 0, 0),
	('~fleet/order/10', '', 'v2.PU5QIYXDUFX4TOXIBWY4UZDGO5/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/12', '', 'v2.A4NW3DGOFVFY7TE57T2BA6JE22/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/17', '', 'v2.HJB2WS5APF2VVSOMWMHZ5NDBYU/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/18', '', 'v2.JX3YKVISRJFFHBCZMVHNNAUNML/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/20', '', 'v2.MRD6U67YBSBR43Y5KEDKHXHKF4/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/24', '', 'v2.CC3CPJH42IDC3O3G2X75XGGCXX/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/25', '', 'v2.JZEFCAPI3HWWZH4W6AJESFNU6M/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/26', '', 'v2.PYMMI52A2KCC22AQ7ZZUJUCGX4/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/27', '', 'v2.DYYEDKAWNIL277BXCXFK2DCSWS/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/28', '', 'v2.2LXZBSIMKGDKQCGDZOD6JFQQSX/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/29', '', 'v2.LGASXRPQIMUYC3FB5R2QBMU32N/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/3', '', 'v2.OG6GDU7CJ7Z3TVSB2V6APJBLBF/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/30', '', 'v2.E4OEFCJAGFMLPWNOIVIYJVQD54/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/31', '', 'v2.G34FOL2JXPMEDRYJQRXAE235XI/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/32', '', 'v2.PNSLJUNO56Y3GXRWZ2VYTNQXK4/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/33', '', 'v2.B25ROS45R6PF2VVGPCFV7UJPRL/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/34', '', 'v2.PWI56JWITTTC6HJYOYJB5CQRRA/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/35', '', 'v2.OGS72WRUGUS4OFGOXPMBZBAYOT/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/36', '', 'v2.GJ6A7UZQYVWZ674FFSJGDXXFIQ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/0', '', 'v2.XLQERL2IIESOGTYKUC7KGDL7X7/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/1', '', 'v2.IFYS5Y2E3FFPJHIXUQWD4YY6GR/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/11', '', 'v2.HESEHZNR6MZJJ2HVMCSGB3BLXQ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/13', '', 'v2.JFKENVURBJP45XE3JUZRGMGIYE/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/14', '', 'v2.HIEMYOF66MEI356EK7R25X2FFY/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/15', '', 'v2.PC2IXB3HOBMEDPKTEO7IIUKWR6/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/16', '', 'v2.P676B6AL55GMAOS4VKUPFO5YVW/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/19', '', 'v2.XHBI4X2PPQANJVTHYJBXDHJWLN/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/2', '', 'v2.IQPLGQQ47CPICJSQZZUJQ7BNYT/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/21', '', 'v2.LLTSHKESHV54Y4TICQVJJKASYQ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/22', '', 'v2.YZQ7QF2TSXSUWFDIOBROKLQQYI/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/23', '', 'v2.LDMTFMKRK3UU2FNSB5GHRXWQ6V/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/37', '', 'v2.QN5R26YVSS6UIKVOEWDTJBDTGW/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/38', '', 'v2.5TU7DG6347I6MY3Y3VWXDNKHDL/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/39', '', 'v2.F6VI5JBJVXK3BQANYAU2JR6LVN/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/4', '', 'v2.56U7X6A2KMX5GORIDE6SBPVWJB/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/40', '', 'v2.VSZHXQD6U2V6445EFW7SWQFNVQ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/41', '', 'v2.YSSTQAHRTC4JY5U6X36SI5YH5W/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/42', '', 'v2.YW3LFYLK7ILPLN5LR2FP2NE5AW/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/43', '', 'v2.GDZJRBCQC7LDBUYH2L6ID32FZE/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/44', '', 'v2.OT2MOBR4H53UP6FVZ72VGZ6RW3/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/45', '', 'v2.R236L2Q6KYRL245L53UQ43ADNG/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/46', '', 'v2.ZYEL42EFZO6IUD4R7HRTYZBRQD/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/47', '', 'v2.2DHBYVMWNFTMFL3UM4Z3JJGFHD/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/48', '', 'v2.7OXLGZDMDPCYOW4H6G7LMETBZV/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/49', '', 'v2.X2DBTENA5YD7U24RH4CZ2GUGAT/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/5', '', 'v2.6QE4UVUSXVF6RIJFSTDTZKFWBU/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/50', '', 'v2.2EQWBOKNPQ44SJ4SUM23ZN4RUU/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/51', '', 'v2.5YI6OZDSW4T5LWEPNSG3XU2IKN/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/52', '', 'v2.3NAQPO32EUEZURPQ4LI7ZMYSSJ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/53', '', 'v2.E6CSXJSKGIKKSLL74TWSRQQGS4/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/54', '', 'v2.MJCWFCA6KCAU5VA4LP2T53VQ6D/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/55', '', 'v2.TLD2PNHXOTJTTSIJURTGSON6CU/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/56', '', 'v2.GYFIPR4RHY3LRXKU5L6RLE4ACG/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/57', '', 'v2.FJRQSA4TGXE6F7SYDV33YWXLAO/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/58', '', 'v2.W47MGZMLOAPHX2VOQNAH5UXJPE/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/59', '', 'v2.VLKWSXZ6RCZTXF24PL2SAMX4XD/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/6', '', 'v2.J3UULJXMESMCANTBIQGZSABVLE/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/60', '', 'v2.2SDT2BST3AUGG7NCJSOEZJ3D7G/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/61', '', 'v2.5ZBF4R6LCHNXUCUMLLRKPZTAIF/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/62', '', 'v2.66QP4TWQETPD6X5OBDSOAARVPL/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/63', '', 'v2.BQTMWLFIQXXMIN4B42LYGSC654/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/7', '', 'v2.R7LGP3KAR7RPAAHSAAYLZMEVIE/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/8', '', 'v2.UB2HWG2AXNZSFU2FLMDXPDCFA7/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/order/9', '', 'v2.P5LWVJFVVUUDQGOXUAAY5RS5B4/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/0', '', 'v2.OQCCXVUBL2JTBO7V7KFKWTRBM6/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/10', '', 'v2.HRBGOM3FSP2MFJ5RNQN5RLLGOZ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/15', '', 'v2.L6F3DL4I26OEO4QSEFBZCV56UI/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/16', '', 'v2.LAQGEUB2M3YF676MTO3GF2SVAI/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/20', '', 'v2.4YDT6WWU7IKEOA3A7DT7A3JV77/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/25', '', 'v2.ICIPDL2EMSKHP5URHW55GCMKUJ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/26', '', 'v2.LAXAD7HMGN633C7QZ2XVEU7F4Q/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/27', '', 'v2.A2AOI5BQNQ76XCQTLIHZB4GKCF/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/28', '', 'v2.OZBM2YQLKK7DAZOW2HGFZWGOON/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/29', '', 'v2.K2RVMYNWAEY67BYAFX4AOECUAD/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0);
INSERT INTO quorate_locks VALUES
	('~fleet/publisher:mail/3', '', 'v2.BHSWRC2HQWGVFDNJFOL6JCFJ6I/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/30', '', 'v2.GLH64CMR5FZF3XFQLHS46EARG6/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/31', '', 'v2.AAULTZP54H5JH7W73GVPLF52LG/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/32', '', 'v2.5MI6EH7E3OTI62FVVFYOHJZB6L/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/33', '', 'v2.3NNZ5VM6ZKFU4X5AUPB2RIV3RE/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/34', '', 'v2.VGNXPFGFLIZTCDUXR6YRPTS47Z/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/35', '', 'v2.M23HEZV3B5CFHHUXEE2RL4HBW2/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/36', '', 'v2.L6JOSCTWQTHC6HYMO2DG2MOLRZ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/37', '', 'v2.DLF2BUZIOWUQ4NCVD5DSAQQO5G/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/38', '', 'v2.RF5MMUT7W7FUXID7CBX5QOVLGP/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/39', '', 'v2.3BVCZ2BPSO5NF66WOTFNPDJOT6/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/4', '', 'v2.WYOSJQ5IDMPIZZ2SNCC7O53LB2/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/40', '', 'v2.HTFF2T3JRHR7JP7K4Z3YMUU6AQ/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/41', '', 'v2.T4I25DESQWCKXCQNRMGATLFRI2/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/42', '', 'v2.DEY2WOPTGBDUUQBX7FW6YCCG6U/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/43', '', 'v2.ZTZZSF6RTYCTFTF426ZKRKWZRV/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/53', '', 'v2.GQUE6BPK7EHZLUXOLOYJPGMUNC/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/54', '', 'v2.TLDQUFOUULCNQWBWD5TWWWPQ6E/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/57', '', 'v2.KZ4PLL7KFZCVTM4K63LLTK3YK7/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/58', '', 'v2.4UAVV65PWZHDOVK3JHLVCXFVVI/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/59', '', 'v2.GARLVDEASDOWU5P7SBOKNH2HP7/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/6', '', 'v2.NDGATQ7L53SY7U6WV32XLEAB4B/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/60', '', 'v2.EOMPKU3I34YORXQ767N6GLBLL7/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/61', '', 'v2.7TAEFB6NS2PAQ4RRUHTX7NQS2I/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/62', '', 'v2.MPK2ARCXK6GOUK6UYDKK3LK3JB/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/63', '', 'v2.53BAXQNSCOLIEDRNR5NPRVPKR6/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/7', '', 'v2.TLM5QUIRHQTFY57CUGLBI2VH3Q/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/8', '', 'v2.DFHVVNOEAOFVEK2R7Y3TEEFVX4/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/9', '', 'v2.DIQWNE5EPP4CEJ6BC3QCPPOSI5/v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 4, 15000000, 0);


INSERT INTO quorate_migrations VALUES
	('coordination', 3);


INSERT INTO quorate_rwlock_holders VALUES
	('~fleet/order', 'x', 'v2.2W4UDQYBCZF5ILAAE57MBOR4MR+a-27hw7iwrfph12~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 15000000, 1798319737124071, 0),
	('~fleet/publisher:mail', 'x', 'v2.2XGOUWO72ZQL4SAJKI6CVEIBQ7+a-27hw7iwrfph12~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 15000000, 1798319737158071, 0),
	('~', 'x', 'v2.GKNRTN27CIELZW7XGRPX443RHE+a-27hw7iwrfph12~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 15000000, 1798319737255474, 0),
	('~fleet/publisher:mail', 'x', 'v2.4VWLFNY4CBLAOK6X4UHI2M7VBV+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 15000000, 1798319739214900, 0),
	('~fleet/order', 'x', 'v2.OKBWBCGSGTGVJXK23KD7V33HLT+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 15000000, 1798319739220665, 0),
	('~', 'x', 'v2.RVYRR6C4IU4QPJCKEQFJ3VPXVY+a-2usxrpx950zy9~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773', 2, 15000000, 1798319739257435, 0);


INSERT INTO quorate_rwlocks VALUES
	('~', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0),
	('~fleet/order', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 6);


INSERT INTO quorate_sent VALUES
	('01a2b435423e1c6d38634e69a957184ad6ae', '2825'),
	('01a2b435423e1c6d38632dc1f884c82aaa5e', '2826'),
	('01a2b435423e1c6d3863d71c52a185733382', '2827'),
	('01a2b435423e1c6d3863dfc2751791cfd941', '2828'),
	('01a2b43550226635e8c872f2ff8a3b120816', '2925'),
	('01a2b43558864a5e44805305f787c811eba6', '2969'),
	('01a2b43558864a5e4480cab083a255985335', '2970'),
	('01a2b43558864a5e44809e362f1a3eb6901b', '2971');


SELECT pg_catalog.setval('outbox_seq_seq', 1, false);


SELECT pg_catalog.setval('quorate_inbox_seq_seq', 13, true);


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
