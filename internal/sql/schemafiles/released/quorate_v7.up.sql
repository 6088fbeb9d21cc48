-- Upgrades Quorate's tables to version 7, unless they have it. Written by "quorate schema".
DO $quorate$
DECLARE
	recorded bigint := (SELECT version FROM quorate_schema WHERE id=1);
	usual_timeout text := current_setting('lock_timeout');
BEGIN
IF recorded>=7 THEN
	RETURN;
ELSIF recorded IS DISTINCT FROM 6 THEN
	RAISE EXCEPTION 'quorate: the tables have version %, not 6: run "quorate migrate"', recorded;
END IF;
-- Whoever needs a table queues behind a statement that waits for it. So each wait is short, and is followed by a pause.
PERFORM set_config('lock_timeout','400ms',true);
LOOP
BEGIN
PERFORM pg_advisory_xact_lock(5791837264019283746);

ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS max_attempts bigint NOT NULL DEFAULT 0;

ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS earlier_errors text COLLATE "C";

CREATE OR REPLACE FUNCTION quorate_value(data text,field text) RETURNS jsonb LANGUAGE plpgsql STABLE AS
$$DECLARE v json; t text;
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
	DECLARE j jsonb;
	BEGIN
		j:=v::jsonb;
		IF jsonb_typeof(j)<>'object' THEN
			RETURN j;
		ELSIF j<>'{}' AND j-'$value'='{}' THEN
			RETURN j->'$value';
		END IF;
		RETURN j;
	EXCEPTION WHEN data_exception THEN
		RETURN NULL;
	END;
END$$;

CREATE OR REPLACE VIEW quorate_jobs AS SELECT q.execution_id COLLATE "C" AS id,q.definition_id COLLATE "C" AS definition,CASE WHEN q.parked=1 THEN 'parked' WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END>0 AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"')) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END AS state,quorate_value(CAST(q.event AS TEXT),'data') AS input,CAST(NULL AS jsonb) AS result,CASE WHEN q.exhausted_after>0 THEN q.exhausted_by WHEN q.attempts+q.parked>0 THEN nullif(CASE WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END=0 THEN q.error WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END>1 THEN substr(q.error,1,CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END-2) END,'') END AS error,CASE WHEN q.exhausted_after>0 THEN q.exhausted_after ELSE q.attempts END AS attempts,CASE WHEN q.exhausted_after>0 OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END AS attempts_left,CASE WHEN q.slot<0 AND q.arrived>0 THEN to_timestamp((q.arrived)/1e3) ELSE CAST(substring(quorate_json(CAST(q.event AS TEXT),'created_time') FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$') AS timestamptz) END AS sent_at,CASE WHEN CASE WHEN q.parked=1 THEN 'parked' WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN strpos(chr(10)||q.error,chr(10)||'running since ') ELSE 0 END>0 AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"')) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000 THEN 'scheduled' ELSE 'queued' END IN ('scheduled','retrying') THEN to_timestamp((CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END)/1e3) END AS next_attempt_at,CAST(NULL AS timestamptz) AS finished_at FROM quorate_inbox q WHERE name IS NULL AND strpos(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND strpos(q.event,'"kind":')>0 AND strpos(q.event,'"kind":')=strpos(q.event,'"kind":"start",') THEN true WHEN strpos(q.event,'"start"')=0 THEN false ELSE coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false) END AND NOT coalesce((SELECT CASE WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to":')>0 THEN q.seq<=CAST(substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint) END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (strpos(CAST(x.data AS TEXT),'"quorate_reusable":')>0 OR strpos(CAST(x.data AS TEXT),'"withdrawn_up_to":')>0) ELSE strpos(CAST(x.data AS TEXT),'"quorate_workflow":')>0 END FROM executions x WHERE x.id=q.execution_id),false) UNION ALL SELECT e.id,e.definition_id,CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN lower(rtrim(e.quorate_list,'+')) WHEN rtrim(e.quorate_list,'+')='SUSPENDED' AND strpos(CAST(e.data AS TEXT),'"halted_by":')>0 THEN 'parked' WHEN rtrim(e.quorate_list,'+')='SUSPENDED' THEN 'suspended' WHEN e.quorate_summary LIKE '%;is=retrying;%;v='||e.version||'"%' THEN 'retrying' ELSE 'running' END,CASE WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow":')>0 THEN coalesce(quorate_value(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_journal'),'0'),'value'),(SELECT quorate_value(CAST(j.data AS TEXT),'value') FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0)) ELSE quorate_value(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'input') END,CASE WHEN rtrim(e.quorate_list,'+')='DONE' THEN quorate_value(CAST(e.data AS TEXT),'context') END,coalesce(nullif(quorate_json(CAST(e.data AS TEXT),'error'),''),quorate_value(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'errors')->>-1),CAST(substring(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'attempts') FROM '^[0-9]{1,18}') AS bigint),CAST(NULL AS bigint),coalesce(to_timestamp((CAST(substring(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'sent') FROM '^[0-9]{1,18}') AS bigint))/1e3),to_timestamp((quorate_micros(CAST(e.data AS TEXT),'created_at')/1000)/1e3)),CAST(NULL AS timestamptz),CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN to_timestamp((nullif(e.quorate_moved,0))/1e6) END FROM executions e WHERE CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN (strpos(CAST(e.data AS TEXT),'"quorate_workflow":')>0 OR strpos(CAST(e.data AS TEXT),'"quorate_reusable":')>0 OR e.quorate_list IN ('CANCELLED','CANCELLED+') AND CAST(e.data AS TEXT) LIKE '%"context":{}%') AND NOT EXISTS(SELECT 1 FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND name IS NULL AND strpos(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND strpos(q.event,'"kind":')>0 AND strpos(q.event,'"kind":')=strpos(q.event,'"kind":"start",') THEN true WHEN strpos(q.event,'"start"')=0 THEN false ELSE coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false) END AND NOT coalesce((SELECT CASE WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to":')>0 THEN q.seq<=CAST(substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint) END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (strpos(CAST(x.data AS TEXT),'"quorate_reusable":')>0 OR strpos(CAST(x.data AS TEXT),'"withdrawn_up_to":')>0) ELSE strpos(CAST(x.data AS TEXT),'"quorate_workflow":')>0 END FROM executions x WHERE x.id=q.execution_id),false) AND CASE WHEN q.parked=0 OR q.seq>=CAST(substring(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'parked_from') FROM '^[0-9]{1,18}') AS bigint) THEN true ELSE CASE WHEN q.slot<0 AND q.arrived>0 THEN to_timestamp((q.arrived)/1e3) ELSE CAST(substring(quorate_json(CAST(q.event AS TEXT),'created_time') FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$') AS timestamptz) END>=to_timestamp((quorate_micros(CAST(e.data AS TEXT),'created_at'))/1e6)+interval '2 microseconds' END LIMIT 1 OFFSET 0) ELSE strpos(CAST(e.data AS TEXT),'"quorate_workflow":')>0 END;

CREATE OR REPLACE VIEW quorate_demand AS WITH RECURSIVE overdue AS (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due>0 AND parked=0 AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) ORDER BY due DESC,seq DESC LIMIT 50000),with_plain(name) AS (SELECT min(definition_id) FROM quorate_inbox WHERE due=0 AND parked=0 UNION ALL SELECT (SELECT min(definition_id) FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>p.name) FROM with_plain p WHERE p.name IS NOT NULL) SELECT d.name AS definition,CASE WHEN EXISTS(SELECT 1 FROM executions s WHERE s.id='quorate/fleet' AND CAST(quorate_json(quorate_json(CAST(s.data AS TEXT),'context'),'paused') AS jsonb)@>to_jsonb(d.name)) THEN 0 ELSE (SELECT count(*) FROM (SELECT 1 FROM (SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due=0 AND parked=0 AND (definition_id,seq)>(d.name,0) AND definition_id<=d.name ORDER BY definition_id DESC,seq DESC LIMIT 50000) l UNION ALL SELECT * FROM overdue WHERE definition_id=d.name) q GROUP BY q.execution_id HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) OR max(q.retry_at)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)) AND NOT coalesce((SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id COLLATE "C"=q.execution_id),false)) r) END AS executions FROM (SELECT name FROM with_plain WHERE name IS NOT NULL UNION SELECT definition_id FROM overdue) d;

DO $do$BEGIN
CREATE SEQUENCE IF NOT EXISTS quorate_send_calls;
GRANT SELECT ON SEQUENCE quorate_send_calls TO PUBLIC;
END$do$;

DO $do$BEGIN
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
REVOKE ALL ON FUNCTION quorate_send(text,text,jsonb,text,timestamptz,text) FROM PUBLIC;
END$do$;

IF EXISTS(SELECT 1 AS large WHERE pg_relation_size('quorate_inbox')>16000000) THEN
	RAISE WARNING 'quorate: the inbox is large: run "quorate migrate", which builds its indexes without holding up writes';
ELSE
CREATE INDEX IF NOT EXISTS quorate_inbox_aside ON quorate_inbox(definition_id,seq) WHERE name IS NULL AND due+parked>0;

CREATE INDEX IF NOT EXISTS quorate_inbox_ticks ON quorate_inbox(due,seq) WHERE name IS NOT NULL AND strpos(event,'"cron_tick"')>0;

CREATE INDEX IF NOT EXISTS quorate_inbox_starts ON quorate_inbox(execution_id) WHERE name IS NULL AND strpos(event,'"start"')>0;

CREATE INDEX IF NOT EXISTS quorate_inbox_touched ON quorate_inbox(definition_id,(CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq) WHERE name IS NULL AND (attempts+retry_at+parked>0 OR error<>'');

CREATE INDEX IF NOT EXISTS quorate_inbox_tried ON quorate_inbox(execution_id) WHERE retry_at>0 AND parked=0;
END IF;

UPDATE quorate_schema SET version=7 WHERE id=1 AND version<7;

EXIT;
EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
	RAISE NOTICE 'quorate: a change of the schema waits for another transaction';
	PERFORM pg_sleep(0.5+random());
END;
END LOOP;
PERFORM set_config('lock_timeout',usual_timeout,true);
END $quorate$;
