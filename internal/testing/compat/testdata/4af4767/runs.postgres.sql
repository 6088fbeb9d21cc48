-- Written at 2026-12-25T20:22:24Z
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
	('periodic/report', 'report', 1, '01a2aede7410cb10d8aa7fa245e717eb', '', 1798230144016073, 1798230144016073, 'RUNNING', 1, '', '962', '{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-25T20:23:00Z","key":"3a59a554c89f8a6079b47d6741e8e072"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230144.0159574}'),
	('price/1', 'price', 1, '01a2aede74653349d3ad54711506c711', '', 1798230144101027, 1798230144101027, 'DONE', 1, '["done","",""]', '964', '{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230144.1009347,"finished_at":1798230144.1010041}'),
	('sleeping', 'trip', 3, '01a2aede74bc8b9bed88b36acc88b8cb', '01a2aede749d4d4b0bbd46580cb374c8', 1798230144141706, 1798230144141706, 'RUNNING', 3, '', '975', '{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede747964f8fa323074bf020f50","entries":4,"wake":1798230204188363},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230144141599,"ended":1798230144141600,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230144141638,"ended":1798230144157677,"attempts":1,"value":"ed3f9e3f8e02aab756a0a801fae6caa0/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230144157691,"ended":1798230144188334,"attempts":1,"value":"ed3f9e3f8e02aab756a0a801fae6caa0/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798230144188362,"due":1798230204188363}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230144.141479}'),
	('stepping', 'trip', 3, '01a2aede74bc6206131fd85620759537', '01a2aede74af77c1ea70c92b6e41e19b', 1798230144157435, 1798230144157435, 'RUNNING', 3, '', '975', '{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede748d8f5398859bcf0d78e122","entries":4},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230144156956,"ended":1798230144156957,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230144157340,"ended":1798230144175513,"attempts":1,"value":"e7567f4d664a86ef508829f236bc53db/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230144175561,"ended":1798230144188600,"attempts":1,"value":"e7567f4d664a86ef508829f236bc53db/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798230144188609}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230144.1568544}'),
	('compensating', 'trip', 5, '01a2aede750db8e158d497df0d5477f5', '01a2aede74fa45a8c64c096441948ffd', 1798230144181371, 1798230144181371, 'RUNNING', 5, '', '982', '{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede749398aee58dd0f4a0d04e1b","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"]}},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230144181095,"ended":1798230144181096,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230144181258,"ended":1798230144207799,"attempts":1,"value":"e09f1993a8817898617811baf07e6720/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230144207824,"ended":1798230144221410,"attempts":1,"value":"e09f1993a8817898617811baf07e6720/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798230144221433},"6":{"name":"pay","kind":"step","state":"failed","began":1798230144221449,"ended":1798230144249981,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798230144269287},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798230144250007,"ended":1798230144269284,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230144.1790535}'),
	('parent', 'trip', 3, '01a2aede74d0fc54542f7210c9cd2474', '01a2aede74bc3aab6a96265d3a4a24ac', 1798230144157812, 1798230144157812, 'RUNNING', 3, '', '976', '{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede7486d069423d69302ad60a59","entries":4},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230144157756,"ended":1798230144157756,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230144157772,"ended":1798230144188524,"attempts":1,"value":"5ecc07a1b05fe6c5e2da328a83a63125/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230144188538,"ended":1798230144207934,"attempts":1,"value":"5ecc07a1b05fe6c5e2da328a83a63125/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798230144207949,"child":"0c7aae902d4903aae7ffdb59e0512e10"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"0c7aae902d4903aae7ffdb59e0512e10":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798230144.157725}'),
	('long', 'trip', 41, '01a2aede75cb7bb101ab6abba2fa6958', '01a2aede75c562a8b396d9c209f8efd8', 1798230144225417, 1798230144225417, 'RUNNING', 41, '', '1022', '{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede74cf55ebf7b6050d8354a277","entries":42,"wake":4951830144459552,"stamp":"08d00c5c203aa4412667695bfa2d9ab2"},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798230144436419,"ended":1798230144442794,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798230144442820,"ended":1798230144448410,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798230144448440,"ended":1798230144453055,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798230144453079,"ended":1798230144459527,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798230144459550,"due":4951830144459552}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230144.2248976}'),
	('parked', 'trip', 4, '01a2aede752201671ccf8c4ab1f25326', '01a2aede750df3e40132a59ac06d5528', 1798230144215310, 1798230144290532, 'SUSPENDED', 4, '["","","","an event was parked: panic: a bug"]', '985', '{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":null,"history":{"quorate_workflow":{"start":"01a2aede74b3a2bcaefbff925f4e746f","entries":3},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230144215174,"ended":1798230144215175,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230144215214,"ended":1798230144249660,"attempts":1,"value":"bdcdfc8f7d4d430b7565de1c41a86b54/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230144249671,"ended":1798230144269664,"attempts":1,"value":"bdcdfc8f7d4d430b7565de1c41a86b54/book#2"}},"halted_by":"01a2aede74b3a2bcaefbff925f4e746f"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230144.2151015}'),
	('waiting', 'trip', 3, '01a2aede752dc9b4d1b75e8105f98d18', '01a2aede75215b79a03d522e7b527e94', 1798230144258522, 1798230144258522, 'RUNNING', 3, '', '986', '{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_callers":{"quorate_caller:01a2aede74ddb9dbaf4831272a6520cc":1798230744258},"quorate_workflow":{"start":"01a2aede74ddb9dbaf4831272a6520cc","entries":4,"wake":4951830144301678},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230144258409,"ended":1798230144258410,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230144258461,"ended":1798230144289057,"attempts":1,"value":"496c221194e00ca5d6fae12140f80ffa/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230144289081,"ended":1798230144301653,"attempts":1,"value":"496c221194e00ca5d6fae12140f80ffa/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798230144301676,"due":4951830144301678}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230144.2583408}');


INSERT INTO quorate_checkpoints VALUES
	('export/1', 4, 'file', 0, 1798230144145303, 13, '"outage=true"'),
	('export/1', 4, 'page', 1, 1798230144178388, 1, '7');


INSERT INTO quorate_inbox VALUES
	(3, 'report', 'periodic/report', 110514989831, 1798230180000, 'tick', '{"id":"3a59a554c89f8a6079b47d6741e8e072","kind":"timer:tick","created_time":"2026-12-25T20:22:24.01604021Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-25T20:23:00Z"}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(7, 'trip', 'stepping', 483522767411, 0, NULL, '{"id":"01a2aede748d8f5398859bcf0d78e122","kind":"start","created_time":"2026-12-25T20:22:24.14120512Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(8, 'trip', 'compensating', 483522767405, 0, NULL, '{"id":"01a2aede749398aee58dd0f4a0d04e1b","kind":"start","created_time":"2026-12-25T20:22:24.147938597Z","received_time":null,"data":{"$value":2}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(4, 'export', 'export/1', 1078171841343, 0, NULL, '{"id":"01a2aede747185b04a9229f273db4b9f","kind":"start","created_time":"2026-12-25T20:22:24.113521049Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 4, 0, NULL),
	(10, 'trip', 'sleeping', 483522767360, 1798230204189, 'workflow', '{"id":"2e9a1356f1e1299c1b04122f5caa4aa8","kind":"timer:workflow","created_time":"2026-12-25T20:22:24.188381312Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(12, 'mail', '0c7aae902d4903aae7ffdb59e0512e10', 1016043220498, 0, NULL, '{"id":"0c7aae902d4903aae7ffdb59e0512e10","kind":"start","created_time":"2026-12-25T20:22:24.207971376Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(14, 'mail', 'acme/1', 1016043220515, 0, NULL, '{"id":"01a2aede74dd9fa68007e6c357583e1a","kind":"start","created_time":"2026-12-25T20:22:24.221340325Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(15, 'mail', 'acme/2', 1016043220534, 0, NULL, '{"id":"01a2aede74f9d03e4a931ea42245e068","kind":"start","created_time":"2026-12-25T20:22:24.249909225Z","received_time":null,"data":{"$value":0}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(9, 'trip', 'parked', 483522767376, 0, NULL, '{"id":"01a2aede74b3a2bcaefbff925f4e746f","kind":"start","created_time":"2026-12-25T20:22:24.179083698Z","received_time":null,"data":{"$value":2}}', 1, 0, 1, 'panic: a bug
goroutine 3817 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet.safely.func1()
	github.com/quorate/quorate/actor/fleet/guard.go:20 +0x45
panic({0xcf3fc0?, 0xea9c70?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/compat_test.(*service).trip(0xf1d8c382ae0, 0xf1d8bfc47e0, 0x2)
	github.com/quorate/quorate/internal/compat/runs_test.go:133 +0x5a5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2({0xf1d8c706e38, 0xda97c0?, 0xf1d8bf2ca01?})
	github.com/quorate/quorate/actor/fleet/flow/flow.go:49 +0x94
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:114 +0x54
github.com/quorate/quorate/actor/fleet.safely(0x7fa3b15a1108?)
	github.com/quorate/quorate/actor/fleet/guard.go:26 +0x51
github.com/quorate/quorate/actor/fleet.callStep({0x256f70ca8?, 0xc2c3d2000cccffd4?, 0x0?, 0x0?}, 0x0?)
	github.com/quorate/quorate/actor/fleet/workflow.go:82 +0x45
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0xf1d8bfc47e0)
	github.com/quorate/quorate/actor/fleet/flow/run.go:113 +0x111
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 3813
	github.com/quorate/quorate/actor/fleet/flow/run.go:97 +0x148
', 0, 0, 0, 0, 0, ''),
	(16, 'trip', 'waiting', 483522767400, 4951830144302, 'workflow', '{"id":"1530f4ddd15828ddcab69a94247b10b5","kind":"timer:workflow","created_time":"2026-12-25T20:22:24.301693878Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL),
	(17, 'trip', 'long', 483522767379, 4951830144460, 'workflow', '{"id":"325b032e10b14ff874586160850043be","kind":"timer:workflow","created_time":"2026-12-25T20:22:24.459573313Z","received_time":null,"data":{}}', 0, 0, 0, NULL, 0, 0, 0, 0, 0, NULL);


INSERT INTO quorate_journal VALUES
	('long', 0, '{"name":"","kind":"input","state":"done","began":1798230144225079,"ended":1798230144225080,"value":40}'),
	('long', 1, '{"name":"book","kind":"step","state":"done","began":1798230144225179,"ended":1798230144249540,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book"}'),
	('long', 2, '{"name":"book#2","kind":"step","state":"done","began":1798230144249567,"ended":1798230144269586,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#2"}'),
	('long', 3, '{"name":"book#3","kind":"step","state":"done","began":1798230144269607,"ended":1798230144289184,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#3"}'),
	('long', 4, '{"name":"book#4","kind":"step","state":"done","began":1798230144289194,"ended":1798230144301862,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#4"}'),
	('long', 5, '{"name":"book#5","kind":"step","state":"done","began":1798230144301876,"ended":1798230144317912,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#5"}'),
	('long', 6, '{"name":"book#6","kind":"step","state":"done","began":1798230144317944,"ended":1798230144329252,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#6"}'),
	('long', 7, '{"name":"book#7","kind":"step","state":"done","began":1798230144329278,"ended":1798230144334516,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#7"}'),
	('long', 8, '{"name":"book#8","kind":"step","state":"done","began":1798230144334543,"ended":1798230144344976,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#8"}'),
	('long', 9, '{"name":"book#9","kind":"step","state":"done","began":1798230144345003,"ended":1798230144349033,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#9"}'),
	('long', 10, '{"name":"book#10","kind":"step","state":"done","began":1798230144349101,"ended":1798230144351156,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#10"}'),
	('long', 11, '{"name":"book#11","kind":"step","state":"done","began":1798230144351174,"ended":1798230144353172,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#11"}'),
	('long', 12, '{"name":"book#12","kind":"step","state":"done","began":1798230144353186,"ended":1798230144359693,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#12"}'),
	('long', 13, '{"name":"book#13","kind":"step","state":"done","began":1798230144359717,"ended":1798230144362683,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#13"}'),
	('long', 14, '{"name":"book#14","kind":"step","state":"done","began":1798230144362704,"ended":1798230144366894,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#14"}'),
	('long', 15, '{"name":"book#15","kind":"step","state":"done","began":1798230144366912,"ended":1798230144368146,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#15"}'),
	('long', 16, '{"name":"book#16","kind":"step","state":"done","began":1798230144368162,"ended":1798230144372938,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#16"}'),
	('long', 17, '{"name":"book#17","kind":"step","state":"done","began":1798230144372963,"ended":1798230144374688,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#17"}'),
	('long', 18, '{"name":"book#18","kind":"step","state":"done","began":1798230144374708,"ended":1798230144376927,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#18"}'),
	('long', 19, '{"name":"book#19","kind":"step","state":"done","began":1798230144376979,"ended":1798230144381113,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#19"}'),
	('long', 20, '{"name":"book#20","kind":"step","state":"done","began":1798230144381170,"ended":1798230144384290,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#20"}'),
	('long', 21, '{"name":"book#21","kind":"step","state":"done","began":1798230144384312,"ended":1798230144389174,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#21"}'),
	('long', 22, '{"name":"book#22","kind":"step","state":"done","began":1798230144389267,"ended":1798230144392931,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#22"}'),
	('long', 23, '{"name":"book#23","kind":"step","state":"done","began":1798230144392955,"ended":1798230144397134,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#23"}'),
	('long', 24, '{"name":"book#24","kind":"step","state":"done","began":1798230144397194,"ended":1798230144399305,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#24"}'),
	('long', 25, '{"name":"book#25","kind":"step","state":"done","began":1798230144399327,"ended":1798230144400900,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#25"}'),
	('long', 26, '{"name":"book#26","kind":"step","state":"done","began":1798230144400919,"ended":1798230144402060,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#26"}'),
	('long', 27, '{"name":"book#27","kind":"step","state":"done","began":1798230144402077,"ended":1798230144402881,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#27"}'),
	('long', 28, '{"name":"book#28","kind":"step","state":"done","began":1798230144402942,"ended":1798230144404839,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#28"}'),
	('long', 29, '{"name":"book#29","kind":"step","state":"done","began":1798230144404856,"ended":1798230144408921,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#29"}'),
	('long', 30, '{"name":"book#30","kind":"step","state":"done","began":1798230144408944,"ended":1798230144410666,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#30"}'),
	('long', 31, '{"name":"book#31","kind":"step","state":"done","began":1798230144410719,"ended":1798230144420136,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#31"}'),
	('long', 32, '{"name":"book#32","kind":"step","state":"done","began":1798230144420164,"ended":1798230144424953,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#32"}'),
	('long', 33, '{"name":"book#33","kind":"step","state":"done","began":1798230144424978,"ended":1798230144428579,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#33"}'),
	('long', 34, '{"name":"book#34","kind":"step","state":"done","began":1798230144428604,"ended":1798230144433096,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#34"}'),
	('long', 35, '{"name":"book#35","kind":"step","state":"done","began":1798230144433124,"ended":1798230144435188,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#35"}'),
	('long', 36, '{"name":"book#36","kind":"step","state":"done","began":1798230144435209,"ended":1798230144436401,"attempts":1,"value":"a402b75b3f001709d0887c9d9a23dc24/book#36"}'),
	('long', 37, '{"name":"book#37","kind":"step","state":"running","began":1798230144436419}');


INSERT INTO quorate_labels VALUES
	('parked', '.error', 'an event was parked: panic: a bug');


INSERT INTO quorate_locks VALUES
	('~fleet/report/24', 'v2.QMUFFDLMBH3URGJRHQFPATGORT+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158821838),
	('~fleet/report/1', 'v2.YK4JIG637A2Y62C4TP5XXXKNEU+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/10', 'v2.D6UC7TFFJKPVXES5JNI4XD7I5V+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/11', 'v2.5VAL5XX57DASMUEOPYFKYLKKIB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/12', 'v2.R5SGLA5JFHNDG6QQQQGNPE5BS7+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/13', 'v2.USRJMYVVPE2RZYPHS42RCLQFSP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/14', 'v2.E7PXME64GGRYFOZYUHUEHFSSPR+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/15', 'v2.HVEWP6EHUDA3MWI2REKAV4XWBL+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/16', 'v2.EIF4TAWAMUQSM5I3TYK3PYZ4PG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/17', 'v2.LDLH2X64C4ZSFR4IOYYGAI5WUX+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/2', 'v2.L7Y4RDUXGNRS4O4K5FWFLKG5CO+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158832824),
	('~fleet/report/4', 'v2.GQBJBR3ZT36STTYUZUSI6K6XLQ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158832824),
	('~fleet/report/40', 'v2.AT4HZTVXVI5RSSGAYLIXUDC6UV+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158832824),
	('~fleet/report/18', 'v2.G4LOVNG7ENNDPBH4PMZDKXMOO5+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/19', 'v2.744I3P2LTYSZEAUK2QBA4MUDON+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/20', 'v2.JHPXIQPV6AGFHJ2DDPQWTWMJOP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/21', 'v2.J7V5WI32JEROZDKDSRGKFMMH66+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/22', 'v2.QLC434N2FN72FGBVKRCHGWMRWT+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/23', 'v2.22UDHJV53ZUMXBKABH3AZO3BZP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/25', 'v2.YKJ3KCDFVS47GUF3YN2SNPDK32+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/26', 'v2.IFQA4H5KDZ46IYWE6TBG77CQJY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/27', 'v2.3XCYCEJQUF55T5CRJPWZGKT2PW+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/28', 'v2.YBP7YZS4CU6VDXHZZ64JBVDHQD+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/29', 'v2.RMBILF6QWRXPYHXP7VSDODJ7V7+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/3', 'v2.U43NIEX5OVGJKQVNDD7PDY3IWT+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/30', 'v2.GXMX4SCGMBL7YPMGUHU3IW75UI+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/31', 'v2.BVZCPNAUGLYMZ7C34IB2YAR222+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/32', 'v2.2SVJZGJKKVRABCNH4IMPW56Y22+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/33', 'v2.FBQKJE73FOYLS4B3UXRKIOVYZ6+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/34', 'v2.BM2T4NAAHUVPOFKPEQB6ZDUNIM+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/35', 'v2.MMAMPMUMY33EYF6LMJEPUM7JCZ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/36', 'v2.GRI5XUA5ZRPRAQX2ZCCYTOYWNZ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/37', 'v2.6PJNFXKUFN5NBURVFIYYUHS6ZA+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/38', 'v2.Y72S4WMEZEUGQDPXRJE2MWAJWT+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/39', 'v2.5FOZC7HW42HA6Z5DBUSGCZTXZZ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/41', 'v2.QLBAGOQGFQX6AJNMK76BUMLQGP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/42', 'v2.VKY63M47FMFN2X2HVSIOXEMCMO+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/43', 'v2.4WAHLF2C5TRPFVAPJA4PUBGB7D+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/44', 'v2.TSI2IKGHU76T4XBQJ5EGHPXCBA+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/45', 'v2.LKUEOEC6GGUEHHZGMAMGINY6YV+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/46', 'v2.W3JYAUYU2QVMYHJ65UAHH5BLKX+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/47', 'v2.HF6UARPFNLT2YDTRZR75WYBKJC+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/48', 'v2.IVCQUJVJOJW6CNYWAQSQHQI2DR+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/49', 'v2.7GYJJXZSHNXCK5TZ74MQIVV7IY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/5', 'v2.3ZJEO5UQ4GJOI4LLINRHQ7PDKS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/50', 'v2.FH4QCGTGYCK5KHGXEZQTVNZSJY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/51', 'v2.XLKSSGXO5HMKGYWVVS453GMOW7+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/52', 'v2.DQFRUHTRXWW7PMLHF7WB326VUS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/53', 'v2.OYYYYQ2R2KVF7S4IEGZXJAQDOX+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/54', 'v2.IHYATZZJCEGT5XCQB4MHOG66MM+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/55', 'v2.LLXUT7LWSGOQFXA6XD2AISLDHQ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/56', 'v2.OSA76J7WGG364OW6IAVNE77P42+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/57', 'v2.CGN4YXO6AAYZG6KJQDRMUH3A6P+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/58', 'v2.IM5XE7VOHKNOS7ZEIDTWN6ZHBA+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/59', 'v2.5JHCVJR35YALFPUVLJWFGNUEI2+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/6', 'v2.PCEMDQ6VQQD7TGWQPUV3STRCRZ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/60', 'v2.FIZTXHQ2ZAOFJM5DJSTOHJZYSB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/61', 'v2.VQ4ISIKLTKYBITVYKTRJI5XPWY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/63', 'v2.S2I5E7LRPAK5QVJ2G26PLG7E2Y+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/7', 'v2.N5QLGCACPIOZ4EWHEY5YYDW3JE+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/8', 'v2.36LV5TTMFJQ45KJGYPF2OAZUZ4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/9', 'v2.WB3ZPKIM3DIJ7MB6S6V3VXOV6A+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158831964),
	('~fleet/report/0', 'v2.PQKBYORN7TGT6GBPDSNIFLKVLF+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158871977),
	('~fleet/report/62', 'v2.SHSZYRDCIDWIVZL2FUKBJAZKND+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158871977),
	('~fleet/export/10', 'v2.673MPFJNIYKGXE2D2GWZV5PZE3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/16', 'v2.AJEH6OQWXNRQLORETOUF46M7A4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/18', 'v2.CHAO5QGJZZDA3HUSRADGRVQCKW+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/21', 'v2.QJCOCB5CLKUH7A6MM7VZ42LT5A+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/22', 'v2.K7JV5I35IUF4OQQR4GKAMMNWS3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/23', 'v2.BTMOCK2PJID4XOTRSKYDPG6CGH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/25', 'v2.BERDLFPMPSCU4FZOXTIAOFZUEF+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/3', 'v2.NCO6EUCQKNBFU7RVDSP4BR633M+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/31', 'v2.AOBSO4RNFFLE54BTFE6YBA3YN7+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/32', 'v2.CBC4MUAYARXJJXCBJX43YLKOOO+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/34', 'v2.AFNAHBBIBNJNP5ZSTG2JNMNLOF+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/35', 'v2.TJVTQIAOPUXVTW62LEFFCTOSNG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/36', 'v2.DE2KMWAKDDJXXGGFZC2FMLWHH6+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/39', 'v2.DSXAUI5AQAZMZPQ5QMGL3IHR5C+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/4', 'v2.UTLGTPRWED7XGMUUIS7FIK4F5E+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/40', 'v2.SVF3QKXZLRJWW3J6G3WKXZGVK3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/42', 'v2.2PBBCS5736DXUGSA2VEXPAZB5R+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/45', 'v2.V7LSH522GM3RUTYSLQR4VGO2AD+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/49', 'v2.QO7RVHSR3OWCSKUXZ6MFXQB33F+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/51', 'v2.63ZHEUELHTS76QRESA3FPNRIBY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/52', 'v2.4Q52S5QUCMM2ICGRJ3AHFJV7RN+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/53', 'v2.ZGCQN5WM4G4AGIBUW4WJY75LTK+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/54', 'v2.SMKEDIMWHUJDIEVR7HZXLW6DWM+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/55', 'v2.RRYHMWZR5TI3YM6AP2LZQ5HIJ4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/56', 'v2.AO7TVAQCT26P6BSJ4IRIIH3W5N+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/58', 'v2.ZCUEXVNVLUGAH5JU5GGHUAEARE+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/59', 'v2.DFIJQ3A74ADOFZOUVIQNZCTLOB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/6', 'v2.G335ES35IPATS623L5UPKVUR7T+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/60', 'v2.X7GFX3ZVEXSREG2D5NRTSLODOY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/63', 'v2.Q2C6PC4ATOKKAZL5EM6DPPSFL4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/export/8', 'v2.M2KW4UUEWPZINL4MNZAJGQJ2FS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/mail/18', 'v2.RYLNU7JTWDWGLNEHGXYIC2GVOG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/12', 'v2.66ZMDBESSWWKLHQFUBGVGPC5IK+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/18', 'v2.HFCKARUXYB5JOL6DJPRCZGKFDF+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/25', 'v2.6K6R4AC5ZIWTA3GL74WW2VO43H+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/27', 'v2.WSULHXKEBK5UHSWOV5CPCVY53P+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969);
INSERT INTO quorate_locks VALUES
	('~fleet/price/31', 'v2.SBGOR3JGIO7RTJ7TWITBI746M7+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/32', 'v2.JBMQZ2MURLV5TNN7N2FAFINH3I+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/41', 'v2.V6JI6SSAOZTDTYTH4LDEAGW2MI+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/43', 'v2.TI2XWOCGZ5UJ4TZ3534DCWMIYG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/52', 'v2.5ZK6B7AWMLBCU25G74OBVS5ZUI+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/53', 'v2.CC6MY4WZQ7QSH65IPIZR47GXCY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/56', 'v2.CWUKHSMCLZYAHYCLNH4EHMXSPS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/57', 'v2.4RKJXYIXLHGGMQUUN4GK6P2TVY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/59', 'v2.R4KKKNBSXZDUNISBQCG7Y7B6PJ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/price/61', 'v2.3BIJJRTM4R3TBYS2YEOJO3QRN2+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~fleet/trip/38', 'v2.ND5Z3WGUGW5PRAMD4NUCHM2L2H+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158977969),
	('~', '', '', 0, 2, 0, 0),
	('~fleet/export/0', 'v2.DZ5NFWWMBJWAWJF7QTVUUEFKS3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/1', 'v2.TBMDDIHV7ZOOM2TNCEPN2WQFUH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/11', 'v2.CPQIFRBKUQQFHBQ6L7IXR3ENC3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/12', 'v2.RPA2E3TWSUIFZ2TQWCNR3HIMWW+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/13', 'v2.HTRKXQTPFIQYTV6D27QBHXJSA3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/14', 'v2.GMDJI2YJKBFSK2BR3CNP7IO43F+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/15', 'v2.Q3BAM2D3V4PLWQGH2FST42BKBS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/17', 'v2.GQKCJXXPMEINWGPNM5AUP6FGHJ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/19', 'v2.3JJLSWINPZA76OW5YBRNP2MDD4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/2', 'v2.T5FZVTQHPO7VEK3G2ZLXXEZNQU+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/20', 'v2.SNL3ENDUETHW6ZGQ5QQ7HSQUPT+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/24', 'v2.JBVJ2BZEOBIRATQ5EARYIK7MLF+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/26', 'v2.FXH54MEX4ANFZDNEG4FSBTBV6I+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/27', 'v2.4FRCI3FAECMVPXBTP5QHJX3GOY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/28', 'v2.I4QKAYMH3CN7SFCOYIZMMLQXIN+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/29', 'v2.2KAVZX4COH6RKREGRKR2VFBRRH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/30', 'v2.3LINBKSFPEDGR456LBOH2GPZMK+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/33', 'v2.ZC22VGXWDGXQEO3MYMOPDWUO5P+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/37', 'v2.6ZGNLC7RTYTVGSC3L7ET76VSIB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/38', 'v2.FZYPVWJH7KSLXLR2LI7ONLCGJ6+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/41', 'v2.VIEB6CSMSMLEFULOUCX5A34BOF+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/43', 'v2.D4BP66SBTUKJGHKHZ5NUJ3OFAX+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/44', 'v2.VXZS377N327SUAHDUSAUV6ZMJC+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/46', 'v2.RAUQ3MXX4ZBZF6VSNN6UV4IQAV+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/47', 'v2.OLULMV4S2EAQRVZILEUR7MG6MD+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/48', 'v2.TCECJMJ2QZEDLQI5IZFP62SG5Y+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/5', 'v2.6U7BHINNBKXGU6DVTLWTKKEQU2+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/50', 'v2.FSQI56X5ZCCXYXSTMT3NTYCJJB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/57', 'v2.V7NMVDT37OYNJLPDOQV6LJE3M6+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/61', 'v2.L7VDMZJ6HZEB5Z5DESCKO3Q4MN+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/62', 'v2.VUI4RESNY5PXRNJ5DWL2I6MDL4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/7', 'v2.4TNHFLJVFR76X5KPWGKZK4WZCS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/export/9', 'v2.REPN4WYQIYY73JD7HTYNANEHY3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/0', 'v2.ELRCCVFSYOG5RDB2AWBJC3OLUS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/1', 'v2.I3CBJEJGZHY6UBNEM5YRLOXSXI+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/10', 'v2.S5SJRGJ77VRF5ZEWXM4JWQZ326+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/11', 'v2.HHGC36CCYGVC5RW74MVR7PSUYP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/12', 'v2.23E7NAUFUV65OABFY4QQ7QWLHG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/13', 'v2.M4JNYLGR4UQOXAVWQCILXM7NUG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/14', 'v2.63PMU4ZOYAXTI7LZIZI52VWWHH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/15', 'v2.W7B2C4KIIKCCLCEBEZ3FEPQSOD+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/16', 'v2.VP4VBVNFIMWVKCC2HLM777VAMG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/17', 'v2.EBYDU2N4FUTR4TZPRM3CSJUVBY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/19', 'v2.TFL4QJZHZXONOZYMD4TCX6LFMB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/2', 'v2.BTVWSRCEGSM3CDVP4HN357NYHW+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/20', 'v2.C4BKQDSMKRVFQSAQDRAFKX5EZ5+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/21', 'v2.KA2IT2HOR442PJV5AZH3QVBKXV+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/22', 'v2.PPI4Z4BTLXMXT37UNASRWOOLMB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/23', 'v2.VFSXIDA2FFXA3GD7JQCZ5ZB36O+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/24', 'v2.LX6HRKIOTAVLJVPJX6R6BHSOJE+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/25', 'v2.MVIUASLUVGAQZMHCD44YYRVZSQ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/26', 'v2.PVQ556TXGPYDR64ZWGZOOBTXDM+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/27', 'v2.DVBA2OJDHOCD3LNPZO6GMMBMAI+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/28', 'v2.SPE3NN74N7KEFVIKY24VKKGE5U+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/29', 'v2.MQ35YXNDMQ4Y62ZUFGZUVLBWDN+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/3', 'v2.XVODYSQPVCEZU5UVBNWIN2EEID+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/30', 'v2.UYCMRG43IUD46BFGGO5CV2KDFG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/31', 'v2.WO2KTNSCTNUEFQWGMHWPRHYRKE+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/32', 'v2.3M4TMOAA4SO5RSEBG23BNKAJWI+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/33', 'v2.Y4SSOWWVIE5FGPNYSW4FLEKF3S+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/34', 'v2.M5P33NGCNREUEVR6OTPCSITYCP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/35', 'v2.3Q7L2WASXV4PH54DTW76SFYBMN+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/36', 'v2.4JV6YBBD7SITYVXBU3ZSC7L64J+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/37', 'v2.OIYOLZTJZDLHNMOOCE3SE4HOG3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/38', 'v2.BCMLJDVFX75T7A63KNFEHSPLRH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/39', 'v2.DO5M3ZZFJKXLVVW376DN4RN6LN+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/4', 'v2.IALDHD4KUQ52VU2HIIMDXGZPXV+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/40', 'v2.NM6HMLBTCNCUTRFEP52N4WMSBJ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/41', 'v2.IGWOMMWUYK2MBACUSYYWI3MINS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/42', 'v2.KVOLTG5LQX34HIHE2RFHVA5RBJ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/43', 'v2.5D6CYF44JNHJVLVAIH4QHDY2G3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/44', 'v2.HERNPYVPKH3C2YQCL7Z2HYPQZJ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/45', 'v2.FWVW4QHF6ZCPTARNCWFTAWUCVK+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/46', 'v2.SME4PFQU5SUFBA5EWZBVJOCH7M+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/47', 'v2.G23EZ2LMLFC47JHMXQNS5XXQ4G+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/48', 'v2.I5RCI3QSSEM7NFX4QXWQBLNIBW+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/49', 'v2.BKKEDEPAYEVWCRNFG23V7XHK73+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/5', 'v2.WVRLG6YEIA5ALGV5CGSIPAGRAE+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/50', 'v2.WRHQ4TXHVIEDJFWRDJUV3RLYAH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/51', 'v2.BUBNXDLAJJVVGR6D27OIIETCMH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/52', 'v2.UTM7ZUBLOCVABBWXH5MRSZ62LC+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/53', 'v2.SM34UUYMMC6IDIHKGNWUGBBO6C+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/54', 'v2.FIC6OKJCRQKHDGOWWTWZID4STH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/55', 'v2.XWR5SXLH4UFRHQ3YRGKCDBHA5I+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/56', 'v2.PHV4Q6HGHGVHZSQLADDJYADUX7+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/57', 'v2.63IBGMOSPWK4A2QUOOZOHKZ3IJ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/58', 'v2.UPS7F2OUMP7ES6C7DGCSDLSROF+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/59', 'v2.JNJOVRCBQ6EGQTNUTS7XOOXQDP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460);
INSERT INTO quorate_locks VALUES
	('~fleet/mail/6', 'v2.L2IHVXJCVDYB5XTBD5REB3DCPU+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/60', 'v2.Q26WQTZZTNWP5ALY6KOBVAA37V+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/61', 'v2.TUNUZQMOPT77JY5PGGCMXKSYAA+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/62', 'v2.K2NBIFUPMG5EARCDGUAY27RB2Z+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/63', 'v2.OEVVXUISF442UKXAYX5T4WPEFV+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/7', 'v2.EASGXUQMW33BBRK3ZM6D3BMGMT+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/8', 'v2.AOF7BXSMFAXT47FRM6WJCFPY4O+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/mail/9', 'v2.63AKOPVZ4RJERZSV7CQE4WXIMH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/0', 'v2.32Y6Q3IUK53A5GEUZ3O7ROBMKF+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/1', 'v2.TVXIZD5Q3PQFAHCPHGBV774ENY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/10', 'v2.AQFWW4M4ZNEJHEHF4ZZDVAZNJR+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/11', 'v2.2QBCFTKX5YTKHUMY43KXMYAWK4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/13', 'v2.QMHB4S6T2YPS25TEYOBBVZE7XY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/14', 'v2.4TDG2HQ7VWBA75U2VJBIW3KDGM+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/15', 'v2.QHSCU56TAUMSHP2QACZNZOWJLK+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/16', 'v2.XCT4XGAXTCZRBMHYZ7R5VX4E42+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/17', 'v2.GWAQL5KMVBWRMGQJ56VNF6BVXR+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/19', 'v2.WQW3TDRS4WU4TQSFQACVTQBGHB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/2', 'v2.36VGDJBOSHFXNIPXO6GY2HCHIO+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/20', 'v2.ZDS4UL5ZJ24UEESXEY6NHIYFWI+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/21', 'v2.IAI3YAROMIG6ASKPSVAEIVFFMR+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/22', 'v2.ISYGQR2TBU7EVNGT7YCCCZO5CA+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/23', 'v2.BGBSW3CV4E3A5YWGZUQF4HRY3S+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/24', 'v2.OSNUSFHKTL6DX3AK6DYJTQ3HIH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/26', 'v2.Q3YFUVXHXY7E3DSDO422FBLG4N+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/28', 'v2.GIAL64FCMJEMWBBWHAUGNKS2W5+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/29', 'v2.LPSDMJEBKIB6RIMR7CED2COTSX+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/3', 'v2.MUPGW5G5JRWPK66LOQSDXBE37Y+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/30', 'v2.EYP5KFIKNNMDXXKWG64LLA2B5V+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/33', 'v2.MN2BVT5JRXTCAIXRC77AOTBDTB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/34', 'v2.GWKCBOWQK7BTLKII7SDMFPIMXJ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/35', 'v2.E6ZNS7X4X6WUAT3MQIDNMCL76K+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/36', 'v2.A3Y2ROUIF2RDD73HFMNOSRHG7Z+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/37', 'v2.GG2SWGA37LACBEXKKJWKUCBQPY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/38', 'v2.5SEXHP5WE7H6HYOILPVA7LY55T+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/39', 'v2.ROZQIG3F3CVSXIPQ7JO4N42DM4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/4', 'v2.EVKDBJSQJ6ST55N3VF5RQPAFXT+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/40', 'v2.WFXWEWDUDPD5GK77TUXXAHWMB5+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/42', 'v2.RN47MK25ZV6UPWGKD4WIGNPHHM+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/44', 'v2.R55TEILXZ46DEQCI7LJ5LQMVJC+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/45', 'v2.S6VHCEH6F52AOUAQQ7IEXJCDZ2+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/46', 'v2.ZWFUF45ZGNPTTR6HJBJPZL3M5W+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/47', 'v2.SMWO4UT3BKD7MVBPRP5O3RRUJS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/48', 'v2.W2GDOAJ6AGBR6OZ4TLIIQ73HVS+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/49', 'v2.NQKSYUTLXI6REQ6BS645C4X6KM+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/5', 'v2.X3QVLNDV2SKGUCPONOFCW247D7+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/50', 'v2.R5XPAGNJWHU5EVNVRKPBGKR36C+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/51', 'v2.WFMNJIFUX3I7K32NPWYF422WBA+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/54', 'v2.T5KOB233Q54ZIVLNFG6KGFQ6T4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/55', 'v2.LL3AA5APX7BISXSXLOF62YPZ27+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/58', 'v2.YSG2R53RUCR4AO3HFC2IZJ5BJX+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/6', 'v2.WD3JOZ4SGS5PLOL7XEO6NUMMDB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/60', 'v2.J7ZD2VHXHOZJFX53UQJNFWORZQ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/62', 'v2.ASOAGSUD7HWG6GYOFXPJZSMMT5+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/63', 'v2.YIZTL6NCVP5NDGOLXDRHQU3BLQ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/7', 'v2.QL7PZ3FVYKYEL6LEKYEAWOAEAN+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/8', 'v2.VBK3BDZMR7NVQO34OWTGW3PZJE+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/price/9', 'v2.335P4ZINTQCFKH4OGSG7AWLAWI+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/0', 'v2.5LWLMVZUMUHDMTOZV23WW275BP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/1', 'v2.EOCN6Z4WI4M7XBUPTPFXFTAG4C+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/10', 'v2.IYBZT63I6CEQYEJPF7GDL7SEU5+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/11', 'v2.X7EGRCZQDEX3T2SIOV5NOZ2LKY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/12', 'v2.ZHIRH6SKOW7DLBYU7QRQK4O4JC+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/13', 'v2.BY4IB65S2UUKHMPUUA6K6ZBPOY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/14', 'v2.VNQ3MSTJEGJ3UN63JXXEV2IVLJ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/15', 'v2.FTMF5W33BPTYJK2A4ZLS646WT4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/16', 'v2.UQLU7AY4EZL75PNV2ZCZLZV5FA+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/17', 'v2.QUZI2PGMG567CSQZILWG2YYBFW+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/18', 'v2.TTHCKSR6UQ6DEI7QJPQBD7YVXL+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/19', 'v2.OM3BQH2CNJXHHEDAYTEIH7LBIA+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/2', 'v2.4GUMKQHD6RVHXRHUME2JQCZRGC+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/20', 'v2.GHCXAQQT6H6DGFXJ4OMSACF65J+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/21', 'v2.UBUY4T7Y6ZC4BNY5C7EAHCCF5T+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/22', 'v2.IKQI3RLUNDPOLGDO3J5TJSXS26+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/23', 'v2.AMFQC5YDSG4BSRZOVJ3X77YNF3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/24', 'v2.FEZFQFT6WDIS2MPT5RISCPSA5B+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/25', 'v2.P6ZQINOTKU54CM7BZ3XVJIDGIF+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/26', 'v2.REU22B2R2Z7JXMZVXAFROJ353S+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/27', 'v2.IVKAXWSFGLC7EJSEHEYAJI55LJ+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/28', 'v2.ZVGOZ2VNUQ4QDB2JBYKLT7J3SB+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/29', 'v2.RMDVBDMF6TCF4AVH2BWO4XSHAY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/3', 'v2.ALGAHUVJC7B3TYNL7UP6IG5CWY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/30', 'v2.6HVSSR5B26JGYXDRDFIZQXIKTA+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/31', 'v2.2CYS7KVG5B2QR3GUKMLH66HUQ3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/32', 'v2.JVMHMDKSIPMZJJSITRO3ROTQFE+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/33', 'v2.HULYGOOTDTDNZK3TJOCCAIXYQ3+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/34', 'v2.5INXLFSOQVDLXXC2MPMTVTBAQ2+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/35', 'v2.ETAWTRMNDJMXJLOR4VX2EO7TJ6+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/36', 'v2.G6E3HZL7W2HUIOUZF3RBFLXRRN+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/37', 'v2.DKWOL6ZHZG2E7NYC4WRB4L6HZO+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/39', 'v2.UKFYZ4WLQTQSB5I7VX5Y4BT7GG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/4', 'v2.QN4D6QUW3COKM2QZA3ONXM66ED+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/40', 'v2.VOBYOAALQHZBHV2W3MBRPZYA3J+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/41', 'v2.QZW66CGUHY3JONEPYPJFBGKEDM+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/42', 'v2.XTV72HQJOYJSS5AYNPI3O64YZH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/43', 'v2.SCXNKXGEGI66JTECW62RVH2W6N+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/44', 'v2.L2VLO4E3YD2AITPVPSU6SY3M2J+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/45', 'v2.K6M5PH24HKODIF3BNFDIWO5QR4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/46', 'v2.BWY2L5AS4L2KJCCCA44NQ4LDBY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/47', 'v2.UOG7PHNE42THMPXSTJSWKQ353Z+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460);
INSERT INTO quorate_locks VALUES
	('~fleet/trip/48', 'v2.RBYXW7A7FSVVVKVETGIDYTZRDI+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/49', 'v2.DIXAQKDXBJNWMWTX5KK6EF22PX+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/5', 'v2.KCFHNECOXHEHRK3MQME3GGKLNP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/50', 'v2.22RDAG4LNPYGRDAVIDMTTRNCXU+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/51', 'v2.6BSWQRR3GSPUU6V3IV32YZX275+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/52', 'v2.IGVTQSZPFIU4H6IQFETEBE4EIP+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/53', 'v2.7T6T3RSDN6KVUCOFAPUIGM3BMY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/54', 'v2.JYYN2K725BROI7LLCCJU2U6WCH+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/55', 'v2.UT7Z7O2764KUHOSRLXE7JNZ6EG+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/56', 'v2.OIWFHKWNZMENTVAVV33YJFGB5K+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/57', 'v2.KU4W3S5AE36UWN2YDBMUXUXPF4+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/58', 'v2.CAJPL7LBPCR62LIHP4RD32247U+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/59', 'v2.IQM5JQWS4TJECP5HUVOIA5EL6B+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/6', 'v2.YGEFQR7PMPKGIN6KLTLZFALLRU+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/60', 'v2.7O5GG4BLCWCIY4YDUT4FGNJDHE+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/61', 'v2.ZDJF5RPKVXNSBYSE6OGFM332VL+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/62', 'v2.WMM5WYNCRNDYD5YS6MMOX5P4OK+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/63', 'v2.2XEVU3ETPN5SGCJTMSXATPLYCU+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/7', 'v2.IBOAOYCPBVX5FZNORMFJRJO7LY+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/8', 'v2.B2LVQN6UMXBDZ3RCVPZVVOHEHC+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('~fleet/trip/9', 'v2.XV2KXLOXUEZSAO2FJGDJVWZFMV+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230158988460),
	('fleet/permits/0', 'v2.FJPRVIEFBROGDYDNG7GAUD7YSW@e2496ac37d7be5ba.20971.56213', '', 1, 1, 15000000, 1798230159228756);


INSERT INTO quorate_migrations VALUES
	('coordination', 2);


INSERT INTO quorate_permits VALUES
	('mail', 'running by group', '.', '01a2aede7504d19f6648cf76645e78dc', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798230144259146000}],"limit":1}', 1798230744259146),
	('mail', 'rate per 1s by group', '.', '01a2aede750c5f09502906d3bb2a8285', '{"next":1798230144222882000,"interval":10000000}', 1798230144262882),
	('mail', 'running by group', 'acme', '01a2aede750c9794aedb96a46ae92ce9', '{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798230144262882000}],"limit":1}', 1798230744262882),
	('mail', 'rate per 1s by group', 'acme', '01a2aede75225ffb33e5df33496c410a', '{"next":1798230144250688000,"interval":10000000}', 1798230144290688);


INSERT INTO quorate_replies VALUES
	('price/1', '1df08068f11811e0db3536b89b4f21e1', 1798316543629, '{"value":"3 euros"}');


INSERT INTO quorate_rwlock_holders VALUES
	('~fleet/report', 'r', 'v2.YMFOU4RFLFRQ3LEVFKO4VSBPVX+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230158783736, 0),
	('~fleet/mail', 'r', 'v2.QUZDUNYGPP7VQYHTPMPVJIUKGO+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230158789106, 0),
	('~fleet/price', 'r', 'v2.H4MRHI3J3W7KJL23IRZMHZFE57+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230158789106, 0),
	('~fleet/export', 'r', 'v2.HUF5EFYNLS7HEFLWPGYTICUFWN+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230158790384, 0),
	('~fleet/trip', 'r', 'v2.4CZHAU6Y5FZAGGZ2JZDE4F2H7I+zjmitvj77zd3~vm:20971@e2496ac37d7be5ba.20971.56213', 1, 15000000, 1798230158802913, 0);


INSERT INTO quorate_rwlocks VALUES
	('~fleet/report', '', '', 1, 0, 0, 0, 0),
	('~fleet/mail', '', '', 1, 0, 0, 0, 0),
	('~fleet/price', '', '', 1, 0, 0, 0, 0),
	('~fleet/export', '', '', 1, 0, 0, 0, 0),
	('~fleet/trip', '', '', 1, 0, 0, 0, 0);


INSERT INTO quorate_schema VALUES
	(1, 5);


INSERT INTO quorate_sent VALUES
	('~00016650/2ae5a5359a4baef9efc54cca71d4bf8f', '945'),
	('~00016651/2ae5a5359a4baef9efc54cca71d4bf8f', '945'),
	('~00016651/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f', '945'),
	('01a2aede728cd32edf12f374b1f1a6458ae6', '958'),
	('01a2aede728cd32edf128cfcecf0a77bfb19', '965'),
	('01a2aede728cd32edf126db49ea474b1006c', '966'),
	('01a2aede728cd32edf12b81297ba9c424c68', '967'),
	('01a2aede728cd32edf122ce762338d0c1060', '968'),
	('01a2aede728cd32edf1245cba150a5dea372', '971'),
	('01a2aede728cd32edf1296c3095a53d80bbf', '975'),
	('01a2aede728cd32edf12283909f46f2d3c93', '976'),
	('01a2aede728cd32edf12fdd7808af5ab4b98', '978'),
	('~00016650/609909b24b4fa2727596a0dd4942e4fc', '978'),
	('~00016651/609909b24b4fa2727596a0dd4942e4fc', '978'),
	('~00016651/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc', '978'),
	('~00016650/fa3ea9dad0bb94c43b77053a3bfd1479', '979'),
	('~00016651/fa3ea9dad0bb94c43b77053a3bfd1479', '979'),
	('~00016651/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479', '979');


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
