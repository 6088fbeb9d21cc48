-- Upgrades Quorate's tables to version 8, unless they have it. Written by "quorate schema".
DO $quorate$
DECLARE
	recorded bigint := (SELECT version FROM quorate_schema WHERE id=1);
	usual_timeout text := current_setting('lock_timeout');
BEGIN
IF recorded>=8 THEN
	RETURN;
ELSIF recorded IS DISTINCT FROM 7 THEN
	RAISE EXCEPTION 'quorate: the tables have version %, not 7: run "quorate migrate"', recorded;
END IF;
-- Whoever needs a table queues behind a statement that waits for it. So each wait is short, and is followed by a pause.
PERFORM set_config('lock_timeout','400ms',true);
LOOP
BEGIN
PERFORM pg_advisory_xact_lock(5791837264019283746);

DO $place$DECLARE
	usual_path text:=current_setting('search_path');
	home_schema name;
	view_options text;
BEGIN
FOR home_schema,view_options IN
	WITH present(home,options) AS (
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_history' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_history') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
CREATE TABLE IF NOT EXISTS quorate_history(execution_id text COLLATE "C" NOT NULL,ending text COLLATE "C" NOT NULL,place bigint NOT NULL,definition_id text COLLATE "C" NOT NULL,finished bigint NOT NULL,job_key text COLLATE "C",parent text COLLATE "C",behalf text COLLATE "C",data text COLLATE "C" NOT NULL,PRIMARY KEY(execution_id,ending,place));
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_history SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$;

ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS was_due bigint NOT NULL DEFAULT 0;

DO $place$DECLARE
	usual_path text:=current_setting('search_path');
	home_schema name;
	view_options text;
BEGIN
FOR home_schema,view_options IN
	WITH present(home,options) AS (
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_receive' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_receive') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
DO $do$DECLARE
	signature text:=quote_ident(current_schema())||'.quorate_receive()';
	is_new boolean:=to_regprocedure(signature) IS NULL;
	holder regrole;
BEGIN
EXECUTE $$CREATE OR REPLACE FUNCTION quorate_receive() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path=pg_catalog,pg_temp AS $$||quote_literal(format(
$$DECLARE problem text; id text; k text; latest bigint;
BEGIN
	NEW.arrived:=floor(extract(epoch FROM clock_timestamp())*1000);
	SELECT CASE WHEN definition_id='' THEN 'definition_id is empty' WHEN execution_id='' THEN 'execution_id is empty' WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due END INTO problem FROM (SELECT NEW.definition_id,NEW.execution_id,NEW.due) e;
	IF problem IS NOT NULL THEN
		NEW.parked:=1; NEW.due:=0; NEW.error:=problem;
	END IF;
	id:=%2$s(NEW.event,'id');
	IF id<>'' AND %3$s(NEW.event,'id')='string' AND octet_length(NEW.execution_id)<=2600 THEN
		k:=format('%%s|%%s|%%s|%%s|%%s',NEW.definition_id,%2$s(NEW.event,'kind'),(%3$s(NEW.event,'data')='object')::int,NEW.parked,id);
		IF octet_length(NEW.execution_id||k)>2600 THEN
			k:=encode(sha256(convert_to(k,'UTF8')),'base64');
		END IF;
		INSERT INTO %1$s(execution_id,event_key) VALUES(NEW.execution_id,k)
			ON CONFLICT(execution_id,event_key) DO NOTHING RETURNING n INTO latest;
		IF NOT FOUND THEN
			RETURN NULL;
		END IF;
		IF latest>1000000 AND latest%%100=0 THEN
			BEGIN
				DELETE FROM %1$s WHERE n=ANY(ARRAY(SELECT r.n FROM %1$s r WHERE r.n<=latest-1000000 ORDER BY r.n LIMIT 1000 FOR UPDATE SKIP LOCKED));
			EXCEPTION WHEN serialization_failure THEN
				NULL;
			END;
		END IF;
	END IF;
	RETURN NEW;
END$$,
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_received'::regclass)||'.quorate_received',
(SELECT pronamespace::regnamespace FROM pg_proc WHERE oid='quorate_json(text,text)'::regprocedure)||'.quorate_json',
(SELECT pronamespace::regnamespace FROM pg_proc WHERE oid='quorate_json_type(text,text)'::regprocedure)||'.quorate_json_type'));
EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC',signature);
FOR holder IN SELECT a.grantee FROM pg_proc p,aclexplode(p.proacl) a WHERE p.oid=to_regprocedure(signature) AND a.grantee<>p.proowner LOOP
	EXECUTE format('REVOKE ALL ON FUNCTION %s FROM %s CASCADE',signature,holder);
END LOOP;
END$do$;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_receive SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$;

DO $place$DECLARE
	usual_path text:=current_setting('search_path');
	home_schema name;
	view_options text;
BEGIN
FOR home_schema,view_options IN
	WITH present(home,options) AS (
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_deleted' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_deleted') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
DO $do$DECLARE
	signature text:=quote_ident(current_schema())||'.quorate_deleted()';
	is_new boolean:=to_regprocedure(signature) IS NULL;
	holder regrole;
BEGIN
EXECUTE $$CREATE OR REPLACE FUNCTION quorate_deleted() RETURNS trigger SET enable_seqscan=off LANGUAGE plpgsql SECURITY DEFINER SET search_path=pg_catalog,pg_temp AS $$||quote_literal(format(
$$BEGIN
	DELETE FROM %1$s WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	DELETE FROM %2$s WHERE execution_id=ANY(ARRAY(SELECT g.id::text COLLATE "C" FROM gone g WHERE (SELECT 1 FROM %2$s s WHERE s.execution_id=g.id::text COLLATE "C" AND s.ending='spared' LIMIT 1) IS NULL));
	RETURN NULL;
END$$,
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_journal'::regclass)||'.quorate_journal',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_history'::regclass)||'.quorate_history'));
EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC',signature);
FOR holder IN SELECT a.grantee FROM pg_proc p,aclexplode(p.proacl) a WHERE p.oid=to_regprocedure(signature) AND a.grantee<>p.proowner LOOP
	EXECUTE format('REVOKE ALL ON FUNCTION %s FROM %s CASCADE',signature,holder);
END LOOP;
END$do$;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_deleted SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$;

DO $place$DECLARE
	usual_path text:=current_setting('search_path');
	home_schema name;
	view_options text;
BEGIN
FOR home_schema,view_options IN
	WITH present(home,options) AS (
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_drop_stream' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_drop_stream') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
DO $do$DECLARE
	signature text:=quote_ident(current_schema())||'.quorate_drop_stream()';
	is_new boolean:=to_regprocedure(signature) IS NULL;
	holder regrole;
BEGIN
EXECUTE $$CREATE OR REPLACE FUNCTION quorate_drop_stream() RETURNS trigger SET enable_seqscan=off LANGUAGE plpgsql SECURITY DEFINER SET search_path=pg_catalog,pg_temp AS $$||quote_literal(format(
$$BEGIN
	IF TG_LEVEL='ROW' THEN
		DELETE FROM %1$s WHERE execution_id=(SELECT old.execution_id WHERE (SELECT scope FROM %1$s WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints AND NOT EXISTS(SELECT 1 FROM %3$s WHERE id=old.execution_id) AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM %2$s i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints)));
	ELSE
		DELETE FROM %1$s WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	END IF;
	RETURN NULL;
END$$,
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_streams'::regclass)||'.quorate_streams',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_inbox'::regclass)||'.quorate_inbox',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='executions'::regclass)||'.executions'));
EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC',signature);
FOR holder IN SELECT a.grantee FROM pg_proc p,aclexplode(p.proacl) a WHERE p.oid=to_regprocedure(signature) AND a.grantee<>p.proowner LOOP
	EXECUTE format('REVOKE ALL ON FUNCTION %s FROM %s CASCADE',signature,holder);
END LOOP;
END$do$;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_drop_stream SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$;

CREATE INDEX IF NOT EXISTS quorate_history_finished ON quorate_history(definition_id,ending,finished) WHERE finished>0;

CREATE INDEX IF NOT EXISTS quorate_history_key ON quorate_history(job_key) WHERE job_key IS NOT NULL;

CREATE INDEX IF NOT EXISTS quorate_history_parent ON quorate_history(parent) WHERE parent IS NOT NULL;

CREATE INDEX IF NOT EXISTS quorate_history_behalf ON quorate_history(behalf) WHERE behalf IS NOT NULL;

DO $place$DECLARE
	usual_path text:=current_setting('search_path');
	home_schema name;
	view_options text;
BEGIN
FOR home_schema,view_options IN
	WITH present(home,options) AS (
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_jobs' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_jobs') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
CREATE OR REPLACE VIEW quorate_jobs AS SELECT e.id AS id,e.definition_id AS definition,e.state AS state,CASE WHEN q.seq IS NOT NULL THEN quorate_value(CAST(q.event AS TEXT),'data') ELSE CASE WHEN CASE WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0 THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL ELSE false END THEN coalesce(quorate_value(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_journal'),'0'),'value'),(SELECT quorate_value(CAST(j.data AS TEXT),'value') FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0)) ELSE quorate_value(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'input') END END AS input,CASE WHEN q.seq IS NOT NULL THEN NULL ELSE CASE WHEN e.state='done' THEN quorate_value(CAST(e.data AS TEXT),'context') END END AS result,CASE WHEN q.seq IS NOT NULL THEN CASE WHEN q.exhausted_after>0 THEN q.exhausted_by WHEN q.attempts+q.parked>0 THEN nullif(substr(substr(chr(10)||q.error,1,length(q.error)-coalesce(length(CASE WHEN strpos(q.error,'running since ')>0 THEN substring(q.error FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$') END),-1)),2),'') END ELSE coalesce(nullif(quorate_json(CAST(e.data AS TEXT),'error'),''),quorate_value(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'errors')->>-1,CASE WHEN e.state='retrying' THEN (SELECT NULL AS v FROM generate_series(1,(SELECT 0 AS n)) no_rows UNION ALL SELECT nullif(substr(substr(chr(10)||q.error,1,length(q.error)-coalesce(length(CASE WHEN strpos(q.error,'running since ')>0 THEN substring(q.error FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$') END),-1)),2),'') AS v FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND retry_at>0 AND parked=0 AND CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN strpos(q.error,'running since ')>0 THEN substring(q.error FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$') END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END='retrying' AND NOT coalesce((SELECT CASE WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CAST(substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint) AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0 THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) LIMIT 1) END) END AS error,CASE WHEN q.seq IS NOT NULL THEN CASE WHEN q.exhausted_after>0 THEN q.exhausted_after ELSE q.attempts END ELSE CAST(substring(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'attempts') FROM '^[0-9]{1,18}') AS bigint) END AS attempts,CASE WHEN q.seq IS NOT NULL THEN CASE WHEN q.exhausted_after>0 OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END ELSE NULL END AS attempts_left,CASE WHEN q.seq IS NOT NULL THEN CASE WHEN q.slot<0 AND q.arrived>0 THEN to_timestamp((q.arrived)/1e3) ELSE CAST(substring(quorate_json(CAST(q.event AS TEXT),'created_time') FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$') AS timestamptz) END ELSE coalesce(to_timestamp((CAST(substring(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'sent') FROM '^[0-9]{1,18}') AS bigint))/1e3),to_timestamp((quorate_micros(CAST(e.data AS TEXT),'created_at')/1000)/1e3)) END AS sent_at,CASE WHEN q.seq IS NOT NULL THEN CASE WHEN q.state IN ('scheduled','retrying') THEN to_timestamp((CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END)/1e3) END ELSE NULL END AS next_attempt_at,CASE WHEN q.seq IS NOT NULL THEN NULL ELSE CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN to_timestamp((nullif(e.quorate_moved,0))/1e6) END END AS finished_at FROM (SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('parked' AS TEXT) COLLATE "C" AS state,parked-0=1 AND name IS NULL AND strpos(event,'"start"')>0 AS is_in,CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved FROM quorate_inbox q UNION ALL SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('scheduled' AS TEXT) COLLATE "C" AS state,CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN strpos(q.error,'running since ')>0 THEN substring(q.error FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$') END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END='scheduled' AND name IS NULL AND strpos(event,'"start"')>0 AS is_in,CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved FROM quorate_inbox q UNION ALL SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('queued' AS TEXT) COLLATE "C" AS state,CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN strpos(q.error,'running since ')>0 THEN substring(q.error FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$') END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END='queued' AND name IS NULL AND strpos(event,'"start"')>0 AS is_in,CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved FROM quorate_inbox q UNION ALL SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('running' AS TEXT) COLLATE "C" AS state,CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN strpos(q.error,'running since ')>0 THEN substring(q.error FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$') END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END='running' AND name IS NULL AND strpos(event,'"start"')>0 AS is_in,CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved FROM quorate_inbox q UNION ALL SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('retrying' AS TEXT) COLLATE "C" AS state,CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN strpos(q.error,'running since ')>0 THEN substring(q.error FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$') END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END='retrying' AND name IS NULL AND strpos(event,'"start"')>0 AS is_in,CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved FROM quorate_inbox q UNION ALL SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('done' AS TEXT) COLLATE "C" AS state,e.quorate_list>='DONE' AND e.quorate_list<='DONE+' AS is_in,CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved FROM executions e UNION ALL SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('failed' AS TEXT) COLLATE "C" AS state,e.quorate_list>='FAILED' AND e.quorate_list<='FAILED+' AS is_in,CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved FROM executions e UNION ALL SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('cancelled' AS TEXT) COLLATE "C" AS state,e.quorate_list>='CANCELLED' AND e.quorate_list<='CANCELLED+' AS is_in,CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved FROM executions e UNION ALL SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('parked' AS TEXT) COLLATE "C" AS state,e.quorate_list>='SUSPENDED' AND e.quorate_list<='SUSPENDED+' AND CASE WHEN strpos(CAST(e.data AS TEXT),'"halted_by"')>0 THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'halted_by') IS NOT NULL ELSE false END AS is_in,CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved FROM executions e UNION ALL SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('suspended' AS TEXT) COLLATE "C" AS state,e.quorate_list>='SUSPENDED' AND e.quorate_list<='SUSPENDED+' AND NOT CASE WHEN strpos(CAST(e.data AS TEXT),'"halted_by"')>0 THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'halted_by') IS NOT NULL ELSE false END AS is_in,CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved FROM executions e UNION ALL SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('retrying' AS TEXT) COLLATE "C" AS state,e.quorate_list IN ('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+') AND (coalesce(substring(e.quorate_summary FROM '^.(?:""|null), *"([^"]*)"'),'') LIKE '%;is=retrying;%;v='||e.version OR (SELECT NULL AS v FROM generate_series(1,(SELECT 0 AS n)) no_rows UNION ALL SELECT 1 AS v FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND retry_at>0 AND parked=0 AND CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN strpos(q.error,'running since ')>0 THEN substring(q.error FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$') END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END='retrying' AND NOT coalesce((SELECT CASE WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CAST(substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint) AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0 THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) LIMIT 1) IS NOT NULL) AS is_in,CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved FROM executions e UNION ALL SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,CAST('running' AS TEXT) COLLATE "C" AS state,e.quorate_list IN ('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+') AND NOT (coalesce(substring(e.quorate_summary FROM '^.(?:""|null), *"([^"]*)"'),'') LIKE '%;is=retrying;%;v='||e.version OR (SELECT NULL AS v FROM generate_series(1,(SELECT 0 AS n)) no_rows UNION ALL SELECT 1 AS v FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND retry_at>0 AND parked=0 AND CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN strpos(q.error,'running since ')>0 THEN substring(q.error FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$') END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END='retrying' AND NOT coalesce((SELECT CASE WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CAST(substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint) AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0 THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) LIMIT 1) IS NOT NULL) AS is_in,CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved FROM executions e) q CROSS JOIN LATERAL (SELECT q.*) e CROSS JOIN LATERAL (SELECT NULL AS v FROM generate_series(1,(SELECT 0 AS n)) no_rows UNION ALL SELECT 1 AS v WHERE CASE WHEN q.seq IS NOT NULL THEN CASE WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false) ELSE false END AND NOT coalesce((SELECT CASE WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CAST(substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint) AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0 THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (CASE WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0 THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL ELSE false END OR CASE WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0 THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL ELSE false END) ELSE CASE WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0 THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL ELSE false END END FROM executions x WHERE x.id=q.execution_id),false) ELSE CASE WHEN e.state IN ('done','failed','cancelled') THEN ((CASE WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0 THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL ELSE false END OR rtrim(e.quorate_list,'+')='CANCELLED' AND coalesce(quorate_json(CAST(e.data AS TEXT),'context')='{}',false)) OR CASE WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0 THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL ELSE false END) AND NOT EXISTS(SELECT 1 FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND name IS NULL AND strpos(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false) ELSE false END AND NOT coalesce((SELECT CASE WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CAST(substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint) AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0 THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (CASE WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0 THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL ELSE false END OR CASE WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0 THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL ELSE false END) ELSE CASE WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0 THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL ELSE false END END FROM executions x WHERE x.id=q.execution_id),false) AND CASE WHEN q.parked=0 OR q.seq>=CAST(substring(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'parked_from') FROM '^[0-9]{1,18}') AS bigint) THEN true ELSE CASE WHEN q.slot<0 AND q.arrived>0 THEN to_timestamp((q.arrived)/1e3) ELSE CAST(substring(quorate_json(CAST(q.event AS TEXT),'created_time') FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$') AS timestamptz) END>=to_timestamp((quorate_micros(CAST(e.data AS TEXT),'created_at'))/1e6)+interval '2 microseconds' END LIMIT 1 OFFSET 0) ELSE CASE WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0 THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL ELSE false END END END LIMIT 1) shown WHERE q.is_in;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_jobs SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$;

DO $place$DECLARE
	usual_path text:=current_setting('search_path');
	home_schema name;
	view_options text;
BEGIN
FOR home_schema,view_options IN
	WITH present(home,options) AS (
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_demand' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_demand') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
CREATE OR REPLACE VIEW quorate_demand AS WITH RECURSIVE overdue AS (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due>0 AND parked=0 AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) ORDER BY due DESC,seq DESC LIMIT 50000),with_plain(name) AS (SELECT (SELECT definition_id FROM quorate_inbox WHERE due=0 AND parked=0 ORDER BY definition_id LIMIT 1) UNION ALL SELECT (SELECT definition_id FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>p.name ORDER BY definition_id LIMIT 1) FROM with_plain p WHERE p.name IS NOT NULL),crowded AS (SELECT 1 AS yes FROM overdue LIMIT 1 OFFSET 50000-1),with_delayed(name) AS (SELECT (SELECT definition_id FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 ORDER BY definition_id LIMIT 1) FROM crowded UNION ALL SELECT (SELECT definition_id FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id>p.name ORDER BY definition_id LIMIT 1) FROM with_delayed p WHERE p.name IS NOT NULL) SELECT d.name AS definition,CASE WHEN EXISTS(SELECT 1 FROM executions s WHERE s.id='quorate/fleet' AND CAST(quorate_json(quorate_json(CAST(s.data AS TEXT),'context'),'paused') AS jsonb)@>to_jsonb(d.name)) THEN 0 ELSE (SELECT count(*) FROM (SELECT 1 FROM (SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due=0 AND parked=0 AND (definition_id,seq)>(d.name,0) AND definition_id<=d.name ORDER BY definition_id DESC,seq DESC LIMIT 50000) l UNION ALL SELECT * FROM overdue WHERE definition_id=d.name UNION ALL SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) ORDER BY due DESC LIMIT (SELECT count(*)*50000 FROM crowded)) o) q GROUP BY q.execution_id HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) OR max(q.retry_at)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) AND NOT coalesce((SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id COLLATE "C"=q.execution_id),false)) r) END AS executions,CASE WHEN EXISTS(SELECT 1 FROM executions s WHERE s.id='quorate/fleet' AND CAST(quorate_json(quorate_json(CAST(s.data AS TEXT),'context'),'paused') AS jsonb)@>to_jsonb(d.name)) THEN 0 ELSE (SELECT greatest(count(*)-(SELECT CAST(coalesce(sum(CAST(substring(quorate_json(CAST(w.data AS TEXT),'at_limits') FROM '^[0-9]{1,18}') AS bigint)),0) AS BIGINT) FROM quorate_replies w WHERE w.execution_id='quorate/waits/'||d.name AND w.expires+0>(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))),least(count(*),(SELECT CAST(coalesce(sum(CAST(substring(quorate_json(CAST(w.data AS TEXT),'active') FROM '^[0-9]{1,18}') AS bigint)),0) AS BIGINT) FROM quorate_replies w WHERE w.execution_id='quorate/waits/'||d.name AND w.expires+0>(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))))) FROM (SELECT 1 FROM (SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due=0 AND parked=0 AND (definition_id,seq)>(d.name,0) AND definition_id<=d.name ORDER BY definition_id DESC,seq DESC LIMIT 50000) l UNION ALL SELECT * FROM overdue WHERE definition_id=d.name UNION ALL SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) ORDER BY due DESC LIMIT (SELECT count(*)*50000 FROM crowded)) o) q GROUP BY q.execution_id HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) OR max(q.retry_at)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) AND NOT coalesce((SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id COLLATE "C"=q.execution_id),false)) r) END AS for_workers FROM (SELECT name FROM with_plain WHERE name IS NOT NULL UNION SELECT definition_id FROM overdue UNION SELECT name FROM with_delayed d WHERE (SELECT 1 FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) ORDER BY due DESC LIMIT 1)=1) d;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_demand SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$;

DO $place$DECLARE
	usual_path text:=current_setting('search_path');
	home_schema name;
	view_options text;
BEGIN
FOR home_schema,view_options IN
	WITH present(home,options) AS (
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_job_history' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_job_history') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
CREATE OR REPLACE VIEW quorate_job_history AS SELECT j.id AS id,j.definition AS definition,j.place AS place,lower(quorate_json(CAST(j.data AS TEXT),'status')) AS state,quorate_value(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'input') AS input,CASE WHEN quorate_json(CAST(j.data AS TEXT),'status')='DONE' THEN quorate_value(CAST(j.data AS TEXT),'context') END AS result,coalesce(nullif(quorate_json(CAST(j.data AS TEXT),'error'),''),quorate_value(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'errors')->>-1) AS error,CAST(substring(quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'attempts') FROM '^[0-9]{1,18}') AS bigint) AS attempts,to_timestamp((CAST(substring(quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'sent') FROM '^[0-9]{1,18}') AS bigint))/1e3) AS sent_at,to_timestamp((CAST(substring(quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'began') FROM '^[0-9]{1,18}') AS bigint))/1e3) AS began_at,(CAST(substring(quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'took') FROM '^[0-9]{1,18}') AS bigint))/1e6 AS seconds,quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'by') AS process,to_timestamp((nullif(j.finished,0))/1e6) AS finished_at,CASE WHEN quorate_json(CAST(j.data AS TEXT),'status')='FAILED' THEN quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'key') END AS job_key FROM (SELECT h.execution_id AS id,h.definition_id AS definition,h.place AS place,h.finished AS finished,h.data AS data,h.ending<>'spared' AS is_shown FROM quorate_history h UNION ALL SELECT e.id COLLATE "C",e.definition_id COLLATE "C",greatest(coalesce((SELECT m.place FROM quorate_history m WHERE m.execution_id=e.id COLLATE "C" AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0),coalesce((SELECT m.place FROM quorate_history m WHERE m.execution_id=e.id COLLATE "C" AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0))+1,e.quorate_moved,CAST(e.data AS TEXT) COLLATE "C",rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN strpos(CAST(e.data AS TEXT),'"quorate_job"')>0 THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job') IS NOT NULL ELSE false END FROM executions e) j WHERE j.is_shown;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_job_history SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$;

DO $place$DECLARE
	usual_path text:=current_setting('search_path');
	home_schema name;
	view_options text;
BEGIN
FOR home_schema,view_options IN
	WITH present(home,options) AS (
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_send' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_send') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
DO $do$DECLARE
	signature text:=quote_ident(current_schema())||'.quorate_send(text,text,jsonb,text,timestamptz,text)';
	is_new boolean:=to_regprocedure(signature) IS NULL;
	holder regrole;
BEGIN
EXECUTE $$CREATE OR REPLACE FUNCTION quorate_send(definition text,id text,data jsonb,kind text DEFAULT 'start',at timestamptz DEFAULT NULL,once text DEFAULT NULL) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path=pg_catalog,pg_temp AS $$||quote_literal(format(
$$DECLARE
	sent timestamptz:=clock_timestamp();
	payload text:=data::text;
	priority text:=coalesce(current_setting('quorate.priority',true),'');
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
		WHEN priority NOT IN ('','0','1','2','3','4') THEN 'the setting quorate.priority is not within 0 to 4'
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
		WITH t AS (INSERT INTO %2$s(token) VALUES(tokens[1]),(tokens[2]),(tokens[3]) ON CONFLICT(token) DO NOTHING RETURNING token)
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
	slot_number:=(definition_hash<<8)|(id_hash%%64);
	envelope:='{"id":"'||replace(gen_random_uuid()::text,'-','')||'","kind":'||to_json(kind)::text||
		',"created_time":"'||to_char(sent AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS.US"Z"')||'","received_time":null,"data":'||payload||
		',"meta":{"quorate_transaction":"'||extract(epoch FROM pg_postmaster_start_time())::bigint::text||'/'||pg_current_xact_id()::text||'"'||
		CASE WHEN priority='' THEN '' ELSE ',"quorate_priority":'||priority END||'}}';
	INSERT INTO %1$s(definition_id,execution_id,slot,due,event) VALUES(definition,id,slot_number,due_millis,envelope);
	calls:=nextval(%3$L);
	RETURN true;
END$$,
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_inbox'::regclass)||'.quorate_inbox',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_sent'::regclass)||'.quorate_sent',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_send_calls'::regclass)||'.quorate_send_calls'));
IF is_new THEN
	EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC',signature);
END IF;
END$do$;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_send SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$;

CREATE INDEX IF NOT EXISTS quorate_schema_v8 ON quorate_schema(version);

DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_history'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND pg_get_expr(y.polqual,y.polrelid)='true') AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_history TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

DO $$DECLARE unwanted record;
BEGIN
	FOR unwanted IN SELECT DISTINCT g.target,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{quorate_history,quorate_job_history}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{quorate_history,quorate_job_history}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.grantee<>g.owner AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid IN (to_regclass('executions'),to_regclass('quorate_inbox')) AND CASE WHEN has_table_privilege(g.grantee,t.oid,'SELECT') THEN t.relrowsecurity AND NOT EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND y.polpermissive AND y.polcmd IN ('*','r') AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND true) ELSE EXISTS(SELECT 1 FROM pg_default_acl d,aclexplode(d.defaclacl) n WHERE d.defaclobjtype='r' AND d.defaclrole=g.owner AND d.defaclnamespace IN (0,g.home) AND n.grantee=g.grantee AND n.privilege_type='SELECT') END) LOOP
		EXECUTE format('REVOKE ALL ON %s FROM %s',unwanted.target,unwanted.role);
	END LOOP;
END$$;

IF EXISTS(SELECT 1 AS large WHERE pg_relation_size('quorate_inbox')>16000000) THEN
	RAISE WARNING 'quorate: the inbox is large: run "quorate migrate", which builds its indexes without holding up writes';
ELSE
CREATE INDEX IF NOT EXISTS quorate_inbox_delayed ON quorate_inbox(definition_id,due) WHERE name IS NULL AND due*(1-parked)>0;

CREATE INDEX IF NOT EXISTS quorate_inbox_parked_jobs ON quorate_inbox(definition_id,execution_id) WHERE parked-0=1 AND definition_id IS NOT NULL;

CREATE INDEX IF NOT EXISTS quorate_inbox_priority ON quorate_inbox(definition_id,substr(event,strpos(event,'quorate_priority":')+18,1),(CASE WHEN retry_at>due THEN retry_at ELSE due END),seq) WHERE name IS NULL AND parked+0=0 AND strpos(event,'quorate_priority":')>0;
END IF;

UPDATE quorate_schema SET version=8 WHERE id=1 AND version<8;

EXIT;
EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
	RAISE NOTICE 'quorate: a change of the schema waits for another transaction';
	PERFORM pg_sleep(0.5+random());
END;
END LOOP;
PERFORM set_config('lock_timeout',usual_timeout,true);
END $quorate$;
