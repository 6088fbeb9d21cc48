-- Written at 2026-12-25T20:22:23Z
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
	('paying', 'order', 1, '01a2aede6fd7dcd4d11f1568a0b9569b', '', 1798230142935677, 1798230142935677, 'RUNNING', 1, '', '901', '{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230142.933304}'),
	('open', 'order', 1, '01a2aede6fe7bcbeaa30090cffff0f58', '', 1798230142951714, 1798230142951714, 'RUNNING', 1, '', '903', '{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230142.9516366}'),
	('unmailed', 'order', 2, '01a2aede6fe9396e6dfcb10f1f6432cd', '01a2aede6fd8134756587613c5202df3', 1798230142936958, 1798230142953119, 'DONE', 2, '["paid","",""]', '904', '{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-25T20:22:22.665157416Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230142.9369016,"finished_at":1798230142.9531076}'),
	('overdue', 'order', 1, '01a2aede711e7e2c61ad10ad6a8e9f61', '', 1798230143262322, 1798230143262322, 'RUNNING', 1, '', '928', '{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.2622173}');


INSERT INTO quorate_inbox VALUES
	(6, 'order', 'paying', 494660523799, 4951830142936, 'expire', '{"id":"4314060de00a4cba97e4ad9b49adf33b","kind":"timer:expire","created_time":"2026-12-25T20:22:22.935649945Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(7, 'order', 'open', 494660523785, 4951830142952, 'expire', '{"id":"1af24d78290e68d6191465e05e21f2b8","kind":"timer:expire","created_time":"2026-12-25T20:22:22.951695383Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(10, 'order', 'overdue', 494660523787, 1798230203263, 'expire', '{"id":"78a23d95e300a6e6a6d7bf7584a89455","kind":"timer:expire","created_time":"2026-12-25T20:22:23.262298394Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(8, 'publisher:mail', 'unmailed', 1029580924944, 0, NULL, '{"id":"c24be53bbe7f4d5d2f7c6a95855c08c9","kind":"mail","created_time":"2026-12-25T20:22:22.953100307Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}', 2, 1798230143477, 0, 'the mail server is down', 0, 0, 0, 0, 0, ''),
	(11, 'order', 'paying', 494660523799, 0, NULL, '{"id":"01a2aede71a2d3c178e7d1788d61599d","kind":"paid","created_time":"2026-12-25T20:22:23.394769104Z","received_time":null,"data":{"At":"2026-12-25T20:22:23.394764856Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(12, 'order', 'accepted', 494660523776, 0, NULL, '{"id":"01a2aede71a91e3821e998dfab7a5328","kind":"placed","created_time":"2026-12-25T20:22:23.401067996Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(13, 'order', 'accepted', 494660523776, 0, NULL, '{"id":"01a2aede71ac71321da86001eff66551","kind":"paid","created_time":"2026-12-25T20:22:23.404753106Z","received_time":null,"data":{"At":"2026-12-25T20:22:23.404749319Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL);


INSERT INTO quorate_locks VALUES
	('~fleet/order/15', '', 'v2.AZVBPUQUELRELJFWHNYTAVQUYT+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~', '', '', 0, 6, 0, 0),
	('~fleet/order/0', '', 'v2.UMGWEDXTTWBZ2Z5DAL3JBCUEU4+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/11', '', 'v2.U4L7N3JO6LJ6IYFPPHNESKLP22+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/12', '', 'v2.NH2WY42JCGERMMRJUMWPA65ZIZ+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/1', '', 'v2.MKTH44UBWJ644MGVFBM6B6W35O+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/10', '', 'v2.NSZ2PUD4HO42CKVCRZ3F76A6VO+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/13', '', 'v2.HOQZS3IYITOP24MIQZ2FJ4CV6V+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/14', '', 'v2.RDA3QXYI3ARRFH7AQUQDJTULFO+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/16', '', 'v2.5OCYYWODQOAUM6KAIYDE47HRTL+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/17', '', 'v2.ZWCONSZMNH5C5X2YIWU6OLJRZE+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/18', '', 'v2.UPJZECFALPLSXGTWW2ARR5NJZS+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/19', '', 'v2.HTKCNCRHUIJAE42MLJ7J4Y25GQ+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/2', '', 'v2.O4Y5SJ5OA3MVHIFY7S3YISUSJ2+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/20', '', 'v2.C53PAOI5XM267VQ36CMDXHM4AR+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/21', '', 'v2.74JNGHLSC2CW3CIV3ZVPZJKRYX+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/22', '', 'v2.RIWEMLB5ONYTTZXXETQRWD2TOG+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/25', '', 'v2.EZ7LF3GR6WMBP2FXXTSD437HM4+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/26', '', 'v2.3NNREBH3L37YCL4A3RJRKQTOVN+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/9', '', 'v2.T2R4PXGJJPAVTOU42BCB5WC726+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/34', '', 'v2.L4OOT6KFF64YUVR7WNACJMK64C+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/5', '', 'v2.ZAZS6IRPXXMK5WALIW7VWGSFK2+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/0', '', 'v2.OIZX7GP4J7NZW6WUFLRMKWCDRL+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/1', '', 'v2.ECMGWAP62PISVYVOLMUTA6VJPE+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/10', '', 'v2.HIHT2UTTEL7EBAXES7BLRMWO3K+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/11', '', 'v2.IJ7JMR5VNAAULDJVKA4EOVKTO5+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/12', '', 'v2.ZWZLPWBEV34NCFLRTK6EF2HNIQ+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/13', '', 'v2.AK7CGBPM2T2N53ORJKQ3QUBWHF+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/14', '', 'v2.HPWCPEOC4W2QWA7IVSNR7422OX+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/23', '', 'v2.TFSXLMNU4TYA57WZPIBLBTLXVA+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/24', '', 'v2.5TNHMHJQ5SGQY7V7L5BMG7SXI6+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/35', '', 'v2.KOINLM3TO2MEATA7XWOJKZFGDH+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/15', '', 'v2.VULYTAC32Y2YT4P2MMMZHGOQYY+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/27', '', 'v2.OLPQAELC2W4U2PUZDYDLY5KM7O+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/28', '', 'v2.TXXCAPW5UC3VUFM5CEIJEXBZ2F+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/29', '', 'v2.D2D2IZZ2TCW7HHDB433ZTSDCUS+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/3', '', 'v2.AYMNUPFG6K6KDUJJIQZYB2PZLD+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/30', '', 'v2.33OYDRK4LHRO72OS4TE5XSMWR6+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/31', '', 'v2.ZTHGEQCXLBCUNVM6QWQO5YJMTG+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/32', '', 'v2.NJL4P2774SADMLLIRCGNXZW5T7+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/33', '', 'v2.7TGLPIW3FN7G42FJRHIKV6CVQI+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/34', '', 'v2.NSQ5LXA7YE2XBYA7FXV452XGFK+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/2', '', 'v2.24DIDRFZWHYOQXJ6WJLRCCVL62+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/36', '', 'v2.Q6WFCQCGUZR33QM4POEPWXM6WQ+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/37', '', 'v2.QQOD2TEQYU5DECQH4YVTSYZKCW+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/38', '', 'v2.NZYB6LYGQYSJEFOBVY2GLO76VN+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/39', '', 'v2.CQIAWXXCG5BX2XN44HMIDHBNSW+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/4', '', 'v2.YFZNSRY5GEPTF6SVYSAIAHJKDM+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/40', '', 'v2.4ORLHUYDJG6KTQXZBB3DKESQUK+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/41', '', 'v2.PTKPY26TMCBRN5TFERSCAPWCHL+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/42', '', 'v2.TCPQ6IVFUWZDGH6LBK6HZYMXVV+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/43', '', 'v2.X6TIINPDQSLN3ZORGDZPFJIBAF+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/44', '', 'v2.N3ZPIMPD2QEWLOK6QBDN27Q4WV+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/45', '', 'v2.OZGNDBEV2BP3MK5K6HI5QN43TM+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/46', '', 'v2.OTIE2EL7NE4RCRYILTHB6W2YM3+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/47', '', 'v2.BHNOFOZJJNT4DD6EIDGRFLMMUC+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/48', '', 'v2.7VP7T5YSJVR7Y7FOBERZIHFW5K+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/49', '', 'v2.B5OZXOB3ROJUOLZLJZSTGZZJPO+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/50', '', 'v2.HYE5WVPOTPY6EX6VNIVJCLLU5M+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/51', '', 'v2.DE5Y67LXP3DCWVHUWF45PAWWQA+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/52', '', 'v2.NYQCXUD3TOOZKTRCUT3SWYLIVZ+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/53', '', 'v2.RXATNIDYW5Y6ZKBK7FXTE3DL3R+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/54', '', 'v2.NHHQE3AHVMY2GQXVSBKXQDFWWN+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/55', '', 'v2.BW24PWHTRQFBI4J6AKCNNZC5IE+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/56', '', 'v2.EGNAYW6HJ4OSKQ2QJUKXDDNEMW+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/57', '', 'v2.N7ADHUMLXA7MMYHRBK664TVTAB+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/58', '', 'v2.G4PBFAQDGP4D5T4QEY4QRDZEKI+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/59', '', 'v2.V5WCJ6TQEVGL3Q5MX2MJRCAEHX+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/6', '', 'v2.3LCUXWRYGQYM4G35B5KLJYB76Z+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/17', '', 'v2.64WLADXUB7FJ7MBNGB67TDKOSV+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/18', '', 'v2.N63XNOETETD4KYSWNNZVFAETCH+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/23', '', 'v2.WWFNLYEXH4SCVZ7GMKTFSQEA3P+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/16', '', 'v2.AS5QLFTER6TSPUICZIC7Y3DCT2+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/62', '', 'v2.JET7TTH6S22WOX6RSLOECHP534+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/46', '', 'v2.UZREHHRG73SA3MG4AYSMNMNXMG+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/47', '', 'v2.PITYMOANH4TF3JFOVDQSAG4W6F+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/5', '', 'v2.AIOYZU3OHNVJ7VKCWXEJF6K6XI+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/51', '', 'v2.TMSWHLIFVSZZPT7ZY3BXQHXRWR+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/52', '', 'v2.BO6H5PXPR2YRUCVAYCEN2HXV2O+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/53', '', 'v2.KTQB6SIOJJINRXVBXGZYS4DTT7+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/54', '', 'v2.4IGV6L5D6CQRUCYWBFRBV6FC2X+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/55', '', 'v2.LTJBLL2SZWUUQ66KB5ZAXVMU2N+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/56', '', 'v2.5YZEN5SCLYANBJBVTUKIG46SAC+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/57', '', 'v2.EHROMJUPCWRPTCL3VWQLMNEGBB+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/58', '', 'v2.OHNX774U3TO5A4KMUQEFNTTSNM+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/59', '', 'v2.3YXPDAO6KHT6SN276WPOL6G3UY+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/6', '', 'v2.4AOYAUGERJKYNSHFT2JTYZNISB+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/60', '', 'v2.RHYZFAPKGK6GRDWTYUM5FPVWFU+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/61', '', 'v2.QRPNBUZSAYJVTPKO6K37G6XGAV+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/48', '', 'v2.ZUAQENZMMFZ3OAQSTTHYPXL5BN+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/49', '', 'v2.JN5HGHZAOM5VJRMI3O36XYLE2Y+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/60', '', 'v2.M3VR2BAGJN5EQPJGRBV2TOJNHY+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/61', '', 'v2.MY3BILEOUV6JLA4TSIZCG5IVX7+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/62', '', 'v2.2BPILEC7ADB5E6NICEPBS223HQ+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/63', '', 'v2.6M2CYP7UL3EIUKS5V4EVRIW3CJ+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/7', '', 'v2.7UATPW6HIXJTAAFHO2DRVJIOXP+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/order/8', '', 'v2.FNPULJ6SNPVE3R5JDWWDKEYE7W+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/19', '', 'v2.C6RCF4KVMFS44OPQYDLX5UKZJP+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/20', '', 'v2.NV7XMBDAVXHNV53SVIUTNM7GBZ+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/21', '', 'v2.BA6OKY7QPSRZZWXRJRMZRNNLD6+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0);
INSERT INTO quorate_locks VALUES
	('~fleet/publisher:mail/22', '', 'v2.GNHODYAIWZTD74IRNC6GTVSQFP+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/24', '', 'v2.7CWLAYEBS3G4TQUZ64ZJVCCMDI+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/25', '', 'v2.4SZ4YXEQEJJOWTWGVBEBD5P4NN+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/26', '', 'v2.YJXPIARRU724L3TAPSB7QHFX5K+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/27', '', 'v2.X6NUIKVSFTKPP52P26DMK6CHVV+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/28', '', 'v2.B4PN66PGLSSLCF6UX226ES7SXR+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/29', '', 'v2.5RNCQALJF2ORUUTDBGJINWNYSF+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/3', '', 'v2.F53WHSWZBIBSCICQA2ST7AEIUK+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/30', '', 'v2.MJV6WV57G2EGWLD5LLXEVHTOFL+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/31', '', 'v2.CAR53RGSFM2QPI5UX43A7TECOS+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/32', '', 'v2.66I4XMYNK6EZQVT5TCEJT4UVBM+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/33', '', 'v2.SJO6PS2DCQX5QJPUSVCE37VVVW+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/35', '', 'v2.CXIFHFBGNV2TVCFFW5VMIFXTRF+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/36', '', 'v2.D46UYNUOZE2CPJBXCAE527E6F3+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/37', '', 'v2.WVBFULQB34JO3BAKTDD7J4DHHW+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/38', '', 'v2.Y35KK5YC2K2HBWVZLUE3SCF2AO+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/39', '', 'v2.MY7JQVZFQJ4MPABSWJ3VCEZDH2+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/4', '', 'v2.DX2MEFKTBX4SUBF4GC3WW52EHR+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/40', '', 'v2.UY72BRSAJBH2CKDDWWGHZORZAG+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/41', '', 'v2.OIY3GH4RFGBMCO6O5VY35PIA36+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/42', '', 'v2.H4F3QU2LPSZO3SVEWX6QNYGHIR+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/43', '', 'v2.TL5FRG2JJLJ3MUVNCJ5FHZOXD3+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/44', '', 'v2.ADKTKRUJGJBVZEFMAMXRP5NVBF+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/45', '', 'v2.X2V5YU5TAUENZ2LYAMX6CVPGKC+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/50', '', 'v2.Y5LCEC5ETPCXS2OCSMKNDOQNBN+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/63', '', 'v2.WRL5H5KZI6UMJUFAUQTXLSBLMW+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/7', '', 'v2.OPTG4X7X3MGQJWJM5LCJTAJ7PD+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/8', '', 'v2.MHNLHBHW6TEKVI2N3KLC6HJVGP+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0),
	('~fleet/publisher:mail/9', '', 'v2.XVV7RMYBBTXBYZTODQCWWM74QU+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 4, 15000000, 0);


INSERT INTO quorate_migrations VALUES
	('coordination', 2);


INSERT INTO quorate_rwlock_holders VALUES
	('~fleet/order', 'x', 'v2.RJQUZRHOS5LKWLJRL3AMR6KVXM+1acvub9lw5tph~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 15000000, 1798230158011710, 0),
	('~fleet/publisher:mail', 'x', 'v2.JJZB6AFUFLZOTL5MFSKKVLUV5J+1acvub9lw5tph~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 15000000, 1798230158018915, 0),
	('~fleet/publisher:mail', 'x', 'v2.XL4LXRGTEG4OWU2OIMZOB6RSEV+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 15000000, 1798230158280658, 0),
	('~fleet/order', 'x', 'v2.OSDVAEGA7F4AXDXYYJ35OOUZCR+3qli41pek2p1t~vm:21192@e2496ac37d7be5ba.21192.56970', 2, 15000000, 1798230158305145, 0);


INSERT INTO quorate_rwlocks VALUES
	('~fleet/order', '', '', 1, 0, 0, 0, 0),
	('~fleet/publisher:mail', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 5);


INSERT INTO quorate_sent VALUES
	('01a2aede6c8dd1aec8d5b049f56062bac80e', '882'),
	('01a2aede6c8dd1aec8d53c1471f445797979', '883'),
	('01a2aede6c8dd1aec8d5c6840a6ee7af3f12', '884'),
	('01a2aede6c8dd1aec8d50584ba8293ba5374', '886'),
	('01a2aede706b83d07b857a2e6f21cb792457', '914'),
	('01a2aede71a214643ccb2b4723763d1d6c98', '939'),
	('01a2aede71a214643ccb46af6044db1e564e', '940'),
	('01a2aede71a214643ccbfea4a209f3fab240', '942');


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
