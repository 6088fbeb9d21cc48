-- Returns Quorate's tables to the format of release 0.5. Written by "quorate schema".
DO $quorate$
DECLARE
	recorded bigint := (SELECT version FROM quorate_schema WHERE id=1);
	usual_timeout text := current_setting('lock_timeout');
BEGIN
IF recorded<8 THEN
	RETURN;
ELSIF recorded>8 THEN
	RAISE EXCEPTION 'quorate: the tables have version %, made by a newer release: take them down with that one', recorded;
ELSIF EXISTS(SELECT 1 FROM quorate_rwlock_holders WHERE name='~' AND kind='r' AND token LIKE '%+a-7-8-%' AND deadline_us>extract(epoch FROM clock_timestamp())*1000000) THEN
	RAISE EXCEPTION 'quorate: nothing was changed: stop the workers of the release after 0.5, and wait out the lease of one that was killed';
ELSIF EXISTS(SELECT 1 FROM quorate_history WHERE true) THEN
	RAISE EXCEPTION USING MESSAGE='quorate: nothing was changed: quorate_history has earlier jobs of ids, perhaps failed ones, which release 0.5 does not keep; the view quorate_job_history shows them; to give them up, run DELETE FROM quorate_history';
END IF;
-- Whoever needs a table queues behind a statement that waits for it. So each wait is short, and is followed by a pause.
PERFORM set_config('lock_timeout','400ms',true);
LOOP
BEGIN
PERFORM pg_advisory_xact_lock(5791837264019283746);

DO $$BEGIN LOCK TABLE quorate_history IN EXCLUSIVE MODE; END$$;

UPDATE quorate_schema SET version=NULL WHERE id=1 AND ((SELECT max(version) FROM quorate_schema WHERE id=1)<>8 OR EXISTS(SELECT 1 FROM quorate_history WHERE true));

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
DO $do$BEGIN
CREATE OR REPLACE FUNCTION quorate_deleted() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET enable_seqscan=off AS
$$BEGIN
	DELETE FROM quorate_journal WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	RETURN NULL;
END$$;
EXECUTE format('ALTER FUNCTION quorate_deleted() SET search_path=%s,pg_temp',(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_journal'::regclass));
REVOKE ALL ON FUNCTION quorate_deleted() FROM PUBLIC;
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
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_demand' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_demand') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
DECLARE
	rights text[]:=ARRAY(
		SELECT format('GRANT %s%s ON quorate_demand TO %s%s',a.privilege_type,o.part,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END,CASE WHEN a.is_grantable THEN ' WITH GRANT OPTION' END)
		FROM (SELECT NULL AS part,relacl AS acl FROM pg_class WHERE oid=to_regclass('quorate_demand')
			UNION ALL SELECT format('(%I)',attname),attacl FROM pg_attribute WHERE attrelid=to_regclass('quorate_demand') AND attname<>'for_workers') o,aclexplode(o.acl) a);
	view_owner regrole:=(SELECT relowner FROM pg_class WHERE oid=to_regclass('quorate_demand'));
	each_one text;
BEGIN
DROP VIEW IF EXISTS quorate_demand;
CREATE OR REPLACE VIEW quorate_demand AS WITH RECURSIVE overdue AS (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due>0 AND parked=0 AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) ORDER BY due DESC,seq DESC LIMIT 50000),with_plain(name) AS (SELECT min(definition_id) FROM quorate_inbox WHERE due=0 AND parked=0 UNION ALL SELECT (SELECT min(definition_id) FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>p.name) FROM with_plain p WHERE p.name IS NOT NULL) SELECT d.name AS definition,CASE WHEN EXISTS(SELECT 1 FROM executions s WHERE s.id='quorate/fleet' AND CAST(quorate_json(quorate_json(CAST(s.data AS TEXT),'context'),'paused') AS jsonb)@>to_jsonb(d.name)) THEN 0 ELSE (SELECT count(*) FROM (SELECT 1 FROM (SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due=0 AND parked=0 AND (definition_id,seq)>(d.name,0) AND definition_id<=d.name ORDER BY definition_id DESC,seq DESC LIMIT 50000) l UNION ALL SELECT * FROM overdue WHERE definition_id=d.name) q GROUP BY q.execution_id HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) OR max(q.retry_at)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) AND NOT coalesce((SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id COLLATE "C"=q.execution_id),false)) r) END AS executions FROM (SELECT name FROM with_plain WHERE name IS NOT NULL UNION SELECT definition_id FROM overdue) d;
FOR each_one IN SELECT DISTINCT CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END FROM pg_class c,aclexplode(c.relacl) a WHERE c.oid=to_regclass('quorate_demand') AND a.grantee<>c.relowner LOOP
	EXECUTE 'REVOKE ALL ON quorate_demand FROM '||each_one;
END LOOP;
IF view_owner IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_demand OWNER TO '||view_owner::text;
END IF;
FOREACH each_one IN ARRAY rights LOOP
	EXECUTE each_one;
END LOOP;
END;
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
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_drop_stream' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_drop_stream') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
DO $do$BEGIN
CREATE OR REPLACE FUNCTION quorate_drop_stream() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET enable_seqscan=off AS
$$BEGIN
	IF TG_LEVEL='ROW' THEN
		DELETE FROM quorate_streams WHERE execution_id=(SELECT old.execution_id WHERE (SELECT scope FROM quorate_streams WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints AND NOT EXISTS(SELECT 1 FROM executions WHERE id=old.execution_id) AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints)));
	ELSE
		DELETE FROM quorate_streams WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	END IF;
	RETURN NULL;
END$$;
EXECUTE format('ALTER FUNCTION quorate_drop_stream() SET search_path=%s,%s,%s,pg_temp',
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_streams'::regclass),
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_inbox'::regclass),
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='executions'::regclass));
REVOKE ALL ON FUNCTION quorate_drop_stream() FROM PUBLIC;
END$do$;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_drop_stream SET ('||view_options||')';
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
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_jobs' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_jobs') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
CREATE OR REPLACE VIEW quorate_jobs AS SELECT q.execution_id COLLATE "C" AS id,q.definition_id COLLATE "C" AS definition,CASE WHEN q.parked=1 THEN 'parked' WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END>0 AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"')) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END AS state,quorate_value(CAST(q.event AS TEXT),'data') AS input,CAST(NULL AS jsonb) AS result,CASE WHEN q.exhausted_after>0 THEN q.exhausted_by WHEN q.attempts+q.parked>0 THEN nullif(CASE WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END=0 THEN q.error WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END>1 THEN substr(q.error,1,CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END-2) END,'') END AS error,CASE WHEN q.exhausted_after>0 THEN q.exhausted_after ELSE q.attempts END AS attempts,CASE WHEN q.exhausted_after>0 OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END AS attempts_left,CASE WHEN q.slot<0 AND q.arrived>0 THEN to_timestamp((q.arrived)/1e3) ELSE CAST(substring(quorate_json(CAST(q.event AS TEXT),'created_time') FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$') AS timestamptz) END AS sent_at,CASE WHEN CASE WHEN q.parked=1 THEN 'parked' WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END>0 AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"')) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END IN ('scheduled','retrying') THEN to_timestamp((CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END)/1e3) END AS next_attempt_at,CAST(NULL AS timestamptz) AS finished_at FROM quorate_inbox q WHERE name IS NULL AND strpos(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND strpos(q.event,'"kind":')>0 AND strpos(q.event,'"kind":')=strpos(q.event,'"kind":"start",') THEN true WHEN strpos(q.event,'"start"')=0 THEN false ELSE coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false) END AND NOT coalesce((SELECT CASE WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to":')>0 THEN q.seq<=CAST(substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint) END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (strpos(CAST(x.data AS TEXT),'"quorate_reusable":')>0 OR strpos(CAST(x.data AS TEXT),'"withdrawn_up_to":')>0) ELSE strpos(CAST(x.data AS TEXT),'"quorate_workflow":')>0 END FROM executions x WHERE x.id=q.execution_id),false) UNION ALL SELECT e.id,e.definition_id,CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN lower(rtrim(e.quorate_list,'+')) WHEN rtrim(e.quorate_list,'+')='SUSPENDED' AND strpos(CAST(e.data AS TEXT),'"halted_by":')>0 THEN 'parked' WHEN rtrim(e.quorate_list,'+')='SUSPENDED' THEN 'suspended' WHEN e.quorate_summary LIKE '%;is=retrying;%;v='||e.version||'"%' THEN 'retrying' ELSE 'running' END,CASE WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow":')>0 THEN coalesce(quorate_value(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_journal'),'0'),'value'),(SELECT quorate_value(CAST(j.data AS TEXT),'value') FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0)) ELSE quorate_value(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'input') END,CASE WHEN rtrim(e.quorate_list,'+')='DONE' THEN quorate_value(CAST(e.data AS TEXT),'context') END,coalesce(nullif(quorate_json(CAST(e.data AS TEXT),'error'),''),quorate_value(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'errors')->>-1),CAST(substring(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'attempts') FROM '^[0-9]{1,18}') AS bigint),CAST(NULL AS bigint),coalesce(to_timestamp((CAST(substring(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'sent') FROM '^[0-9]{1,18}') AS bigint))/1e3),to_timestamp((quorate_micros(CAST(e.data AS TEXT),'created_at')/1000)/1e3)),CAST(NULL AS timestamptz),CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN to_timestamp((nullif(e.quorate_moved,0))/1e6) END FROM executions e WHERE CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN (strpos(CAST(e.data AS TEXT),'"quorate_workflow":')>0 OR strpos(CAST(e.data AS TEXT),'"quorate_reusable":')>0 OR e.quorate_list IN ('CANCELLED','CANCELLED+') AND CAST(e.data AS TEXT) LIKE '%"context":{}%') AND NOT EXISTS(SELECT 1 FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND name IS NULL AND strpos(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND strpos(q.event,'"kind":')>0 AND strpos(q.event,'"kind":')=strpos(q.event,'"kind":"start",') THEN true WHEN strpos(q.event,'"start"')=0 THEN false ELSE coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false) END AND NOT coalesce((SELECT CASE WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to":')>0 THEN q.seq<=CAST(substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint) END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (strpos(CAST(x.data AS TEXT),'"quorate_reusable":')>0 OR strpos(CAST(x.data AS TEXT),'"withdrawn_up_to":')>0) ELSE strpos(CAST(x.data AS TEXT),'"quorate_workflow":')>0 END FROM executions x WHERE x.id=q.execution_id),false) AND CASE WHEN q.parked=0 OR q.seq>=CAST(substring(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'parked_from') FROM '^[0-9]{1,18}') AS bigint) THEN true ELSE CASE WHEN q.slot<0 AND q.arrived>0 THEN to_timestamp((q.arrived)/1e3) ELSE CAST(substring(quorate_json(CAST(q.event AS TEXT),'created_time') FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$') AS timestamptz) END>=to_timestamp((quorate_micros(CAST(e.data AS TEXT),'created_at'))/1e6)+interval '2 microseconds' END LIMIT 1 OFFSET 0) ELSE strpos(CAST(e.data AS TEXT),'"quorate_workflow":')>0 END;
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
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='quorate_receive' AND (pg_function_is_visible(p.oid) OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('quorate_receive') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
DO $do$BEGIN
CREATE OR REPLACE FUNCTION quorate_receive() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
$$DECLARE problem text; id text; k text; latest bigint;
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
EXECUTE format('ALTER FUNCTION quorate_receive() SET search_path=%I,%s,pg_temp',current_schema(),(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_inbox'::regclass));
REVOKE ALL ON FUNCTION quorate_receive() FROM PUBLIC;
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
	is_new boolean:=to_regprocedure(quote_ident(current_schema())||'.quorate_send(text,text,jsonb,text,timestamptz,text)') IS NULL;
BEGIN
CREATE OR REPLACE FUNCTION quorate_send(definition text,id text,data jsonb,kind text DEFAULT 'start',at timestamptz DEFAULT NULL,once text DEFAULT NULL)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER AS
$$DECLARE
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
END$$;
EXECUTE format('ALTER FUNCTION quorate_send(text,text,jsonb,text,timestamptz,text) SET search_path=%I,%s,pg_temp',current_schema(),(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_inbox'::regclass));
IF is_new THEN
	REVOKE ALL ON FUNCTION quorate_send(text,text,jsonb,text,timestamptz,text) FROM PUBLIC;
END IF;
END$do$;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW quorate_send SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$;

DROP VIEW IF EXISTS quorate_job_history;

DROP TABLE IF EXISTS quorate_history;

DROP INDEX IF EXISTS quorate_schema_v8;

DROP INDEX IF EXISTS quorate_inbox_delayed;

DROP INDEX IF EXISTS quorate_inbox_parked_jobs;

DROP INDEX IF EXISTS quorate_inbox_priority;

ALTER TABLE quorate_inbox DROP COLUMN was_due;

DELETE FROM quorate_schema WHERE id=1 AND version>=7 AND version<8;

UPDATE quorate_schema SET version=7 WHERE id=1 AND version=8;

EXIT;
EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
	RAISE NOTICE 'quorate: a change of the schema waits for another transaction';
	PERFORM pg_sleep(0.5+random());
END;
END LOOP;
PERFORM set_config('lock_timeout',usual_timeout,true);
END $quorate$;
