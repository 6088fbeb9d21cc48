-- Quorate's statements on postgres: first the schema, then the others by name. A list of rows or parameters is shown with one.
-- Do not edit. `go test -tags extra ./actor/fleet/cli -run TestBounds -update` writes this file.

-- schema
CREATE
  OR REPLACE FUNCTION quorate_json(data text,field text) RETURNS text LANGUAGE plpgsql STABLE AS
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
	RETURN t;
END$$;

-- schema
CREATE
  OR REPLACE FUNCTION quorate_json_type(data text,field text) RETURNS text LANGUAGE plpgsql STABLE AS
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
	RETURN json_typeof(v);
END$$;

-- schema
CREATE
  OR REPLACE FUNCTION quorate_micros(data text,field text) RETURNS bigint LANGUAGE plpgsql STABLE AS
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
	IF t IS NULL THEN
		RETURN NULL;
	ELSIF json_typeof(v)<>'number' OR t!~'^[0-9.]{1,60}([eE][-+]?\d{1,2})?$' THEN
		RETURN 0;
	END IF;
	RETURN CASE WHEN t::numeric<=1e11 THEN trunc(t::numeric*1000000) ELSE 0 END;
END$$;

-- schema
CREATE
  OR REPLACE FUNCTION quorate_value(data text,field text) RETURNS jsonb LANGUAGE plpgsql STABLE AS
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

-- schema
CREATE
  OR REPLACE TRIGGER quorate_executions_deleted AFTER DELETE ON executions REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION quorate_deleted();

-- schema
CREATE
  OR REPLACE TRIGGER quorate_streams_ended AFTER DELETE ON executions REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION quorate_drop_stream();

-- schema
CREATE INDEX IF NOT EXISTS quorate_cache_tags_key ON quorate_cache_tags (space, key);

-- schema
CREATE INDEX IF NOT EXISTS quorate_cache_tags_until ON quorate_cache_tags (until);

-- schema
CREATE INDEX IF NOT EXISTS quorate_cache_until ON quorate_cache (until);

-- schema
CREATE INDEX IF NOT EXISTS quorate_changes_seq ON quorate_changes(definition_id,seq,execution_id);

-- schema
CREATE INDEX IF NOT EXISTS quorate_children_id ON quorate_children(child_id);

-- schema
CREATE INDEX IF NOT EXISTS quorate_executions_definition_list ON executions(definition_id,quorate_list,id COLLATE "C");

-- schema
CREATE INDEX IF NOT EXISTS quorate_executions_moved ON executions(definition_id,quorate_list,quorate_moved,id COLLATE "C");

-- schema
CREATE INDEX IF NOT EXISTS quorate_history_behalf ON quorate_history(behalf) WHERE behalf IS NOT NULL;

-- schema
CREATE INDEX IF NOT EXISTS quorate_history_finished ON quorate_history(definition_id,ending,finished) WHERE finished>0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_history_key ON quorate_history(job_key) WHERE job_key IS NOT NULL;

-- schema
CREATE INDEX IF NOT EXISTS quorate_history_parent ON quorate_history(parent) WHERE parent IS NOT NULL;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_aside ON quorate_inbox(definition_id,seq) WHERE name IS NULL AND due+parked>0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_delayed ON quorate_inbox(definition_id,due) WHERE name IS NULL AND due*(1-parked)>0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_due ON quorate_inbox(due,seq) WHERE due>0 AND parked=0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_name ON quorate_inbox(execution_id,name) WHERE name IS NOT NULL OR due>0 OR parked=1;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_now ON quorate_inbox(definition_id,seq) WHERE due=0 AND parked=0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_parked ON quorate_inbox(seq) WHERE parked=1;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_parked_jobs ON quorate_inbox(definition_id,execution_id)
WHERE parked-0=1 AND definition_id IS NOT NULL;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_priority ON quorate_inbox(
  definition_id,substr(event,strpos(event,'quorate_priority":')+18,1),(CASE WHEN retry_at>due THEN retry_at ELSE due END),seq
)
WHERE name IS NULL AND parked+0=0 AND strpos(event,'quorate_priority":')>0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_slot ON quorate_inbox(slot,(seq+0));

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_starts ON quorate_inbox(execution_id) WHERE name IS NULL AND strpos(event,'"start"')>0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_ticks ON quorate_inbox(due,seq) WHERE name IS NOT NULL AND strpos(event,'"cron_tick"')>0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_touched ON quorate_inbox(
  definition_id,(CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq
)
WHERE name IS NULL AND (attempts+retry_at+parked>0 OR error<>'');

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_tried ON quorate_inbox(execution_id) WHERE retry_at>0 AND parked=0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_keys_value ON quorate_keys(name,value,execution_id);

-- schema
CREATE INDEX IF NOT EXISTS quorate_labels_value ON quorate_labels(name,value,execution_id);

-- schema
CREATE INDEX IF NOT EXISTS quorate_limits_tat ON quorate_limits (tat);

-- schema
CREATE INDEX IF NOT EXISTS quorate_processed_at ON processed_events(quorate_at);

-- schema
CREATE INDEX IF NOT EXISTS quorate_replies_expires ON quorate_replies(expires);

-- schema
CREATE INDEX IF NOT EXISTS quorate_schema_v8 ON quorate_schema(version);

-- schema
CREATE INDEX IF NOT EXISTS quorate_sorted_keys_value ON quorate_sorted_keys(name,value,execution_id);

-- schema
CREATE INDEX IF NOT EXISTS quorate_streams_parent ON quorate_streams(parent,execution_id) WHERE parent IS NOT NULL;

-- schema
CREATE INDEX IF NOT EXISTS quorate_timers_due ON timers(fire_at,execution_id COLLATE "C",path COLLATE "C");

-- schema
CREATE INDEX IF NOT EXISTS quorate_ws_events_type ON quorate_ws_events(tenant_id,workspace_id,event_type,seq);

-- schema
CREATE INDEX IF NOT EXISTS quorate_ws_runs_due ON quorate_ws_runs(status,next_attempt_at);

-- schema
CREATE INDEX IF NOT EXISTS quorate_ws_runs_position ON quorate_ws_runs(tenant_id,workspace_id,position);

-- schema
CREATE INDEX IF NOT EXISTS quorate_ws_runs_scope ON quorate_ws_runs(
  tenant_id,workspace_id,rule,scope_key,status,fired_seq,position
);

-- schema
CREATE OR REPLACE FUNCTION quorate_others() RETURNS trigger LANGUAGE plpgsql
SET search_path
FROM CURRENT AS
$$DECLARE status text; parent text;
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

-- schema
CREATE OR REPLACE FUNCTION quorate_relabel() RETURNS trigger LANGUAGE plpgsql
SET search_path
FROM CURRENT AS
$$DECLARE changed text;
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

-- schema
CREATE OR REPLACE TRIGGER quorate_inbox_received BEFORE INSERT ON quorate_inbox FOR EACH ROW
WHEN (new.slot<0 AND new.due<>1) EXECUTE FUNCTION quorate_receive();

-- schema
CREATE OR REPLACE TRIGGER quorate_inbox_removed AFTER DELETE ON quorate_inbox FOR EACH ROW
WHEN (old.checkpoints>0) EXECUTE FUNCTION quorate_removed();

-- schema
CREATE OR REPLACE TRIGGER quorate_others_inserted BEFORE INSERT ON executions FOR EACH ROW
WHEN (NEW.quorate_listed<>NEW.version) EXECUTE FUNCTION quorate_others();

-- schema
CREATE OR REPLACE TRIGGER quorate_others_updated BEFORE UPDATE ON executions FOR EACH ROW
WHEN (NEW.quorate_listed<>NEW.version) EXECUTE FUNCTION quorate_others();

-- schema
CREATE OR REPLACE TRIGGER quorate_relabel_inserted AFTER INSERT ON executions FOR EACH ROW
WHEN (NEW.commit_token='') EXECUTE FUNCTION quorate_relabel();

-- schema
CREATE OR REPLACE TRIGGER quorate_relabel_updated AFTER UPDATE ON executions FOR EACH ROW
WHEN (NEW.commit_token=OLD.commit_token) EXECUTE FUNCTION quorate_relabel();

-- schema
CREATE OR REPLACE TRIGGER quorate_streams_abandoned AFTER DELETE ON quorate_inbox FOR EACH ROW
WHEN (old.checkpoints>0) EXECUTE FUNCTION quorate_drop_stream();

-- schema
CREATE OR REPLACE VIEW quorate_demand AS
SELECT *
FROM (
  WITH RECURSIVE overdue AS (
    SELECT definition_id,execution_id,due,retry_at
    FROM quorate_inbox
    WHERE due>0 AND parked=0 AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))
    ORDER BY due DESC,seq DESC
    LIMIT 50000
  ),
    with_plain(name) AS (
      SELECT (SELECT definition_id FROM quorate_inbox WHERE due=0 AND parked=0 ORDER BY definition_id LIMIT 1)
      UNION ALL
      SELECT (
        SELECT definition_id FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>p.name ORDER BY definition_id LIMIT 1
      )
      FROM with_plain p
      WHERE p.name IS NOT NULL
    ),
    crowded AS (SELECT 1 AS yes FROM overdue LIMIT 1 OFFSET 50000-1),
    with_delayed(name) AS (
      SELECT (SELECT definition_id FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 ORDER BY definition_id LIMIT 1)
      FROM crowded
      UNION ALL
      SELECT (
        SELECT definition_id
        FROM quorate_inbox
        WHERE name IS NULL AND due*(1-parked)>0 AND definition_id>p.name
        ORDER BY definition_id
        LIMIT 1
      )
      FROM with_delayed p
      WHERE p.name IS NOT NULL
    )
  SELECT d.name AS definition,
    CASE
      WHEN EXISTS(
        SELECT 1
        FROM executions s
        WHERE s.id='quorate/fleet'
          AND CAST(quorate_json(quorate_json(CAST(s.data AS TEXT),'context'),'paused') AS jsonb)@>to_jsonb(d.name)
      )
        THEN 0
      ELSE (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT count(*) AS v
        FROM (
          SELECT 1
          FROM (
            SELECT *
            FROM (
              SELECT definition_id,execution_id,due,retry_at
              FROM quorate_inbox
              WHERE due=0 AND parked=0 AND (definition_id,seq)>(d.name,0) AND definition_id<=d.name
              ORDER BY definition_id DESC,seq DESC
              LIMIT 50000
            ) l
            UNION ALL
            SELECT *
            FROM overdue
            WHERE definition_id=d.name
            UNION ALL
            SELECT *
            FROM (
              SELECT definition_id,execution_id,due,retry_at
              FROM quorate_inbox
              WHERE name IS NULL
                AND due*(1-parked)>0
                AND definition_id=d.name
                AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))
              ORDER BY due DESC
              LIMIT (SELECT count(*)*50000 FROM crowded)
            ) o
          ) q
          GROUP BY q.execution_id
          HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(
            SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)
          )
            OR max(q.retry_at)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))
              AND NOT coalesce(
                (SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id COLLATE "C"=q.execution_id),
                  false
              )
        ) r
        LIMIT 1
      )
    END AS executions,
    CASE
      WHEN EXISTS(
        SELECT 1
        FROM executions s
        WHERE s.id='quorate/fleet'
          AND CAST(quorate_json(quorate_json(CAST(s.data AS TEXT),'context'),'paused') AS jsonb)@>to_jsonb(d.name)
      )
        THEN 0
      ELSE (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT greatest(
          count(*)-(
            SELECT CAST(
              coalesce(
                sum(CAST(substring(quorate_json(CAST(w.data AS TEXT),'at_limits') FROM '^[0-9]{1,18}') AS bigint)),0
              ) AS BIGINT
            )
            FROM quorate_replies w
            WHERE w.execution_id='quorate/waits/'||d.name
              AND w.expires+0>(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))
          ),
            least(
              count(*),
                (
                  SELECT CAST(
                    coalesce(
                      sum(CAST(substring(quorate_json(CAST(w.data AS TEXT),'active') FROM '^[0-9]{1,18}') AS bigint)),0
                    ) AS BIGINT
                  )
                  FROM quorate_replies w
                  WHERE w.execution_id='quorate/waits/'||d.name
                    AND w.expires+0>(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))
                )
            )
        ) AS v
        FROM (
          SELECT 1
          FROM (
            SELECT *
            FROM (
              SELECT definition_id,execution_id,due,retry_at
              FROM quorate_inbox
              WHERE due=0 AND parked=0 AND (definition_id,seq)>(d.name,0) AND definition_id<=d.name
              ORDER BY definition_id DESC,seq DESC
              LIMIT 50000
            ) l
            UNION ALL
            SELECT *
            FROM overdue
            WHERE definition_id=d.name
            UNION ALL
            SELECT *
            FROM (
              SELECT definition_id,execution_id,due,retry_at
              FROM quorate_inbox
              WHERE name IS NULL
                AND due*(1-parked)>0
                AND definition_id=d.name
                AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))
              ORDER BY due DESC
              LIMIT (SELECT count(*)*50000 FROM crowded)
            ) o
          ) q
          GROUP BY q.execution_id
          HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(
            SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT)
          )
            OR max(q.retry_at)<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))
              AND NOT coalesce(
                (SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id COLLATE "C"=q.execution_id),
                  false
              )
        ) r
        LIMIT 1
      )
    END AS for_workers
  FROM (
    SELECT name
    FROM with_plain
    WHERE name IS NOT NULL
    UNION
    SELECT DISTINCT definition_id
    FROM overdue
    UNION
    SELECT name
    FROM with_delayed d
    WHERE (
      SELECT 1
      FROM quorate_inbox
      WHERE name IS NULL
        AND due*(1-parked)>0
        AND definition_id=d.name
        AND due<=(SELECT CAST(extract(epoch FROM statement_timestamp())*1000 AS BIGINT))
      ORDER BY due DESC
      LIMIT 1
    )=1
  ) d
) unless_kept_out
WHERE (
  SELECT CAST('permission denied for view quorate_demand: Quorate''s tables do not show all rows to '||current_user AS boolean)
  FROM (SELECT to_regrole(quote_ident(current_user))::oid AS grantee) g,pg_class t
  WHERE t.oid IN ('executions'::regclass,'quorate_inbox'::regclass)
    AND CASE
      WHEN pg_has_role(g.grantee,t.relowner,'USAGE') THEN false
      WHEN has_table_privilege(g.grantee,t.oid,'SELECT')
        THEN t.relrowsecurity
          AND NOT EXISTS(
            SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))
          )
          AND NOT (
            SELECT bool_or(polpermissive AND is_open) AND bool_and(polpermissive OR is_open)
            FROM (
              SELECT y.polpermissive,
                (
                  pg_get_expr(y.polqual,y.polrelid)='true'
                    OR regexp_replace(
                      regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','',
                        'g'
                    )~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$'
                      AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (
                        SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')
                      )
                ) IS TRUE AS is_open
              FROM pg_policy y
              WHERE y.polrelid=t.oid
                AND y.polcmd IN ('*','r')
                AND EXISTS(
                  SELECT 1
                  FROM unnest(y.polroles) named
                  WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END
                )
            ) policies
          ) IS TRUE
      ELSE ARRAY(
        SELECT d.defaclobjtype::text
        FROM pg_default_acl d,aclexplode(d.defaclacl) n
        WHERE d.defaclrole=t.relowner
          AND d.defaclnamespace IN (0,t.relnamespace)
          AND n.privilege_type IN ('SELECT','EXECUTE')
          AND CASE WHEN n.grantee=0 THEN d.defaclobjtype='r' ELSE pg_has_role(g.grantee,n.grantee,'USAGE') END
      )@>'{r,r}'
    END
    AND EXISTS(
      SELECT 1
      FROM pg_class v
      WHERE v.relname='quorate_demand'
        AND has_any_column_privilege(g.grantee,v.oid,'SELECT')
        AND NOT EXISTS(
          SELECT 1
          FROM pg_options_to_table(v.reloptions)
          WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END
        )
    )
  LIMIT 1
) IS NULL;

-- schema
CREATE OR REPLACE VIEW quorate_job_history AS
SELECT *
FROM (
  SELECT j.id AS id,j.definition AS definition,j.place AS place,lower(quorate_json(CAST(j.data AS TEXT),'status')) AS state,
    quorate_value(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'input') AS input,
    CASE WHEN quorate_json(CAST(j.data AS TEXT),'status')='DONE' THEN quorate_value(CAST(j.data AS TEXT),'context') END AS result,
    coalesce(
      nullif(quorate_json(CAST(j.data AS TEXT),'error'),''),
        quorate_value(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'errors')->>-1
    ) AS error,
    CAST(
      substring(
        quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'attempts') FROM '^[0-9]{1,18}'
      ) AS bigint
    ) AS attempts,
    to_timestamp(
      (
        CAST(
          substring(
            quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'sent') FROM '^[0-9]{1,18}'
          ) AS bigint
        )
      )/1e3
    ) AS sent_at,
    to_timestamp(
      (
        CAST(
          substring(
            quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'began') FROM '^[0-9]{1,18}'
          ) AS bigint
        )
      )/1e3
    ) AS began_at,
    (
      CAST(
        substring(
          quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'took') FROM '^[0-9]{1,18}'
        ) AS bigint
      )
    )/1e6 AS seconds,
    quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'by') AS process,
    to_timestamp((nullif(j.finished,0))/1e6) AS finished_at,
    CASE
      WHEN quorate_json(CAST(j.data AS TEXT),'status')='FAILED'
        THEN quorate_json(quorate_json(quorate_json(CAST(j.data AS TEXT),'history'),'quorate_job'),'key')
    END AS job_key
  FROM (
    SELECT h.execution_id AS id,h.definition_id AS definition,h.place AS place,h.finished AS finished,h.data AS data,
      h.ending<>'spared' AS is_shown
    FROM quorate_history h
    UNION ALL
    SELECT e.id COLLATE "C",e.definition_id COLLATE "C",
      greatest(
        coalesce(
          (
            SELECT m.place
            FROM quorate_history m
            WHERE m.execution_id=e.id COLLATE "C" AND m.ending='done'
            ORDER BY m.place DESC
            LIMIT 1
          ),
            0
        ),
          coalesce(
            (
              SELECT m.place
              FROM quorate_history m
              WHERE m.execution_id=e.id COLLATE "C" AND m.ending='failed'
              ORDER BY m.place DESC
              LIMIT 1
            ),
              0
          )
      )+1,
      e.quorate_moved,CAST(e.data AS TEXT) COLLATE "C",
      rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
        AND CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_job"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job') IS NOT NULL
          ELSE false
        END
    FROM executions e
  ) j
  WHERE j.is_shown
) unless_kept_out
WHERE (
  SELECT CAST(
    'permission denied for view quorate_job_history: Quorate''s tables do not show all rows to '||current_user AS boolean
  )
  FROM (SELECT to_regrole(quote_ident(current_user))::oid AS grantee) g,pg_class t
  WHERE t.oid IN ('executions'::regclass,'quorate_history'::regclass)
    AND CASE
      WHEN pg_has_role(g.grantee,t.relowner,'USAGE') THEN false
      WHEN has_table_privilege(g.grantee,t.oid,'SELECT')
        THEN t.relrowsecurity
          AND NOT EXISTS(
            SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))
          )
          AND NOT (
            SELECT bool_or(polpermissive AND is_open) AND bool_and(polpermissive OR is_open)
            FROM (
              SELECT y.polpermissive,
                (
                  pg_get_expr(y.polqual,y.polrelid)='true'
                    OR regexp_replace(
                      regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','',
                        'g'
                    )~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$'
                      AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (
                        SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')
                      )
                ) IS TRUE AS is_open
              FROM pg_policy y
              WHERE y.polrelid=t.oid
                AND y.polcmd IN ('*','r')
                AND EXISTS(
                  SELECT 1
                  FROM unnest(y.polroles) named
                  WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END
                )
            ) policies
          ) IS TRUE
      ELSE ARRAY(
        SELECT d.defaclobjtype::text
        FROM pg_default_acl d,aclexplode(d.defaclacl) n
        WHERE d.defaclrole=t.relowner
          AND d.defaclnamespace IN (0,t.relnamespace)
          AND n.privilege_type IN ('SELECT','EXECUTE')
          AND CASE WHEN n.grantee=0 THEN d.defaclobjtype='r' ELSE pg_has_role(g.grantee,n.grantee,'USAGE') END
      )@>'{r,r}'
    END
    AND EXISTS(
      SELECT 1
      FROM pg_class v
      WHERE v.relname='quorate_job_history'
        AND has_any_column_privilege(g.grantee,v.oid,'SELECT')
        AND NOT EXISTS(
          SELECT 1
          FROM pg_options_to_table(v.reloptions)
          WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END
        )
    )
  LIMIT 1
) IS NULL;

-- schema
CREATE OR REPLACE VIEW quorate_jobs AS
SELECT *
FROM (
  SELECT e.id AS id,e.definition_id AS definition,e.state AS state,
    CASE
      WHEN q.seq IS NOT NULL THEN quorate_value(CAST(q.event AS TEXT),'data')
      ELSE CASE
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
          ELSE false
        END
          THEN coalesce(
            quorate_value(quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_journal'),'0'),'value'),
              (SELECT quorate_value(CAST(j.data AS TEXT),'value') FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0)
          )
        ELSE quorate_value(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'input')
      END
    END AS input,
    CASE
      WHEN q.seq IS NOT NULL THEN NULL ELSE CASE WHEN e.state='done' THEN quorate_value(CAST(e.data AS TEXT),'context') END
    END AS result,
    CASE
      WHEN q.seq IS NOT NULL
        THEN CASE
          WHEN q.exhausted_after>0 THEN q.exhausted_by
          WHEN q.attempts+q.parked>0
            THEN nullif(
              substr(
                substr(
                  chr(10)||q.error,1,
                    length(q.error)-coalesce(
                      length(
                        CASE
                          WHEN strpos(q.error,'running since ')>0
                            THEN substring(
                              q.error
                              FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                            )
                        END
                      ),
                        -1
                    )
                ),
                  2
              ),
                ''
            )
        END
      ELSE coalesce(
        nullif(quorate_json(CAST(e.data AS TEXT),'error'),''),
          quorate_value(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'errors')->>-1,
          CASE
            WHEN e.state='retrying'
              THEN (
                SELECT NULL AS v
                FROM generate_series(1,(SELECT 0 AS n)) no_rows
                UNION ALL
                SELECT nullif(
                  substr(
                    substr(
                      chr(10)||q.error,1,
                        length(q.error)-coalesce(
                          length(
                            CASE
                              WHEN strpos(q.error,'running since ')>0
                                THEN substring(
                                  q.error
                                  FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                                )
                            END
                          ),
                            -1
                        )
                    ),
                      2
                  ),
                    ''
                ) AS v
                FROM quorate_inbox q
                WHERE q.execution_id=e.id
                  AND q.definition_id||''=e.definition_id
                  AND retry_at>0
                  AND parked=0
                  AND CASE
                    WHEN q.parked=1 THEN 'parked'
                    WHEN (
                      CASE
                        WHEN strpos(q.error,'running since ')>0
                          THEN substring(
                            q.error
                            FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                          )
                      END IS NOT NULL
                        AND NOT (
                          substr(q.error,length(q.error)-26)>=',until='
                            AND substr(q.error,length(q.error)-26)<',until='||to_char(
                              statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'
                            )
                        )
                    )
                      THEN 'running'
                    WHEN q.attempts>0 THEN 'retrying'
                    WHEN q.due>extract(epoch FROM statement_timestamp())*1000
                      OR q.retry_at>extract(epoch FROM statement_timestamp())*1000
                      THEN 'scheduled'
                    ELSE 'queued'
                  END='retrying'
                  AND NOT coalesce(
                    (
                      SELECT CASE
                        WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN q.seq<=CAST(
                            substring(
                              quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                            ) AS bigint
                          )
                            AND NOT (
                              q.exhausted_after>0
                                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                                AND CASE
                                  WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                                    THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                                  ELSE false
                                END
                            )
                      END
                      FROM executions w
                      WHERE w.id=q.execution_id
                    ),
                      false
                  )
                LIMIT 1
              )
          END
      )
    END AS error,
    CASE
      WHEN q.seq IS NOT NULL THEN CASE WHEN q.exhausted_after>0 THEN q.exhausted_after ELSE q.attempts END
      ELSE CAST(
        substring(
          quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'attempts') FROM '^[0-9]{1,18}'
        ) AS bigint
      )
    END AS attempts,
    CASE
      WHEN q.seq IS NOT NULL
        THEN CASE WHEN q.exhausted_after>0 OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END
      ELSE NULL
    END AS attempts_left,
    CASE
      WHEN q.seq IS NOT NULL
        THEN CASE
          WHEN q.slot<0 AND q.arrived>0 THEN to_timestamp((q.arrived)/1e3)
          ELSE CAST(
            substring(
              quorate_json(CAST(q.event AS TEXT),'created_time') FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$'
            ) AS timestamptz
          )
        END
      ELSE coalesce(
        to_timestamp(
          (
            CAST(
              substring(
                quorate_json(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job'),'sent') FROM '^[0-9]{1,18}'
              ) AS bigint
            )
          )/1e3
        ),
          to_timestamp((quorate_micros(CAST(e.data AS TEXT),'created_at')/1000)/1e3)
      )
    END AS sent_at,
    CASE
      WHEN q.seq IS NOT NULL
        THEN CASE
          WHEN q.state IN ('scheduled','retrying')
            THEN to_timestamp((CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END)/1e3)
        END
      ELSE NULL
    END AS next_attempt_at,
    CASE
      WHEN q.seq IS NOT NULL THEN NULL
      ELSE CASE
        WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN to_timestamp((nullif(e.quorate_moved,0))/1e6)
      END
    END AS finished_at
  FROM (
    SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('parked' AS TEXT) COLLATE "C" AS state,parked-0=1 AND name IS NULL AND strpos(event,'"start"')>0 AS is_in,
      CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,
      CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,
      CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,
      CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,
      CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,
      CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved
    FROM quorate_inbox q
    UNION ALL
    SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('scheduled' AS TEXT) COLLATE "C" AS state,
      CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (
              substr(q.error,length(q.error)-26)>=',until='
                AND substr(q.error,length(q.error)-26)<',until='||to_char(
                  statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'
                )
            )
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000
          THEN 'scheduled'
        ELSE 'queued'
      END='scheduled'
        AND name IS NULL
        AND strpos(event,'"start"')>0 AS is_in,
      CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,
      CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,
      CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,
      CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,
      CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,
      CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved
    FROM quorate_inbox q
    UNION ALL
    SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('queued' AS TEXT) COLLATE "C" AS state,
      CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (
              substr(q.error,length(q.error)-26)>=',until='
                AND substr(q.error,length(q.error)-26)<',until='||to_char(
                  statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'
                )
            )
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000
          THEN 'scheduled'
        ELSE 'queued'
      END='queued'
        AND name IS NULL
        AND strpos(event,'"start"')>0 AS is_in,
      CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,
      CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,
      CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,
      CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,
      CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,
      CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved
    FROM quorate_inbox q
    UNION ALL
    SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('running' AS TEXT) COLLATE "C" AS state,
      CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (
              substr(q.error,length(q.error)-26)>=',until='
                AND substr(q.error,length(q.error)-26)<',until='||to_char(
                  statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'
                )
            )
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000
          THEN 'scheduled'
        ELSE 'queued'
      END='running'
        AND name IS NULL
        AND strpos(event,'"start"')>0 AS is_in,
      CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,
      CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,
      CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,
      CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,
      CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,
      CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved
    FROM quorate_inbox q
    UNION ALL
    SELECT CAST(execution_id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('retrying' AS TEXT) COLLATE "C" AS state,
      CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (
              substr(q.error,length(q.error)-26)>=',until='
                AND substr(q.error,length(q.error)-26)<',until='||to_char(
                  statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'
                )
            )
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>extract(epoch FROM statement_timestamp())*1000 OR q.retry_at>extract(epoch FROM statement_timestamp())*1000
          THEN 'scheduled'
        ELSE 'queued'
      END='retrying'
        AND name IS NULL
        AND strpos(event,'"start"')>0 AS is_in,
      CAST(execution_id AS TEXT) COLLATE "C" AS execution_id,CAST(event AS TEXT) COLLATE "C" AS event,
      CAST(error AS TEXT) COLLATE "C" AS error,CAST(exhausted_by AS TEXT) COLLATE "C" AS exhausted_by,CAST(seq AS BIGINT) AS seq,
      CAST(slot AS BIGINT) AS slot,CAST(due AS BIGINT) AS due,CAST(attempts AS BIGINT) AS attempts,
      CAST(retry_at AS BIGINT) AS retry_at,CAST(parked AS BIGINT) AS parked,CAST(arrived AS BIGINT) AS arrived,
      CAST(exhausted_after AS BIGINT) AS exhausted_after,CAST(max_attempts AS BIGINT) AS max_attempts,
      CAST(NULL AS TEXT) COLLATE "C" AS quorate_list,CAST(NULL AS TEXT) COLLATE "C" AS data,CAST(NULL AS BIGINT) AS quorate_moved
    FROM quorate_inbox q
    UNION ALL
    SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('done' AS TEXT) COLLATE "C" AS state,e.quorate_list>='DONE' AND e.quorate_list<='DONE+' AS is_in,
      CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,
      CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,
      CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,
      CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,
      CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,
      CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved
    FROM executions e
    UNION ALL
    SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('failed' AS TEXT) COLLATE "C" AS state,e.quorate_list>='FAILED' AND e.quorate_list<='FAILED+' AS is_in,
      CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,
      CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,
      CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,
      CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,
      CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,
      CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved
    FROM executions e
    UNION ALL
    SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('cancelled' AS TEXT) COLLATE "C" AS state,e.quorate_list>='CANCELLED' AND e.quorate_list<='CANCELLED+' AS is_in,
      CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,
      CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,
      CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,
      CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,
      CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,
      CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved
    FROM executions e
    UNION ALL
    SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('parked' AS TEXT) COLLATE "C" AS state,
      e.quorate_list>='SUSPENDED'
        AND e.quorate_list<='SUSPENDED+'
        AND CASE
          WHEN strpos(CAST(e.data AS TEXT),'"halted_by"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'halted_by') IS NOT NULL
          ELSE false
        END AS is_in,
      CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,
      CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,
      CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,
      CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,
      CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,
      CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved
    FROM executions e
    UNION ALL
    SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('suspended' AS TEXT) COLLATE "C" AS state,
      e.quorate_list>='SUSPENDED'
        AND e.quorate_list<='SUSPENDED+'
        AND NOT CASE
          WHEN strpos(CAST(e.data AS TEXT),'"halted_by"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'halted_by') IS NOT NULL
          ELSE false
        END AS is_in,
      CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,
      CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,
      CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,
      CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,
      CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,
      CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved
    FROM executions e
    UNION ALL
    SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('retrying' AS TEXT) COLLATE "C" AS state,
      e.quorate_list IN ('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+')
        AND (
          coalesce(substring(e.quorate_summary FROM '^.(?:""|null), *"([^"]*)"'),'') LIKE '%;is=retrying;%;v='||e.version
            OR (
              SELECT NULL AS v
              FROM generate_series(1,(SELECT 0 AS n)) no_rows
              UNION ALL
              SELECT 1 AS v
              FROM quorate_inbox q
              WHERE q.execution_id=e.id
                AND q.definition_id||''=e.definition_id
                AND retry_at>0
                AND parked=0
                AND CASE
                  WHEN q.parked=1 THEN 'parked'
                  WHEN (
                    CASE
                      WHEN strpos(q.error,'running since ')>0
                        THEN substring(
                          q.error
                          FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                        )
                    END IS NOT NULL
                      AND NOT (
                        substr(q.error,length(q.error)-26)>=',until='
                          AND substr(q.error,length(q.error)-26)<',until='||to_char(
                            statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'
                          )
                      )
                  )
                    THEN 'running'
                  WHEN q.attempts>0 THEN 'retrying'
                  WHEN q.due>extract(epoch FROM statement_timestamp())*1000
                    OR q.retry_at>extract(epoch FROM statement_timestamp())*1000
                    THEN 'scheduled'
                  ELSE 'queued'
                END='retrying'
                AND NOT coalesce(
                  (
                    SELECT CASE
                      WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                        THEN q.seq<=CAST(
                          substring(
                            quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                          ) AS bigint
                        )
                          AND NOT (
                            q.exhausted_after>0
                              AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                              AND CASE
                                WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                                  THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                                ELSE false
                              END
                          )
                    END
                    FROM executions w
                    WHERE w.id=q.execution_id
                  ),
                    false
                )
              LIMIT 1
            ) IS NOT NULL
        ) AS is_in,
      CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,
      CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,
      CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,
      CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,
      CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,
      CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved
    FROM executions e
    UNION ALL
    SELECT CAST(id AS TEXT) COLLATE "C" AS id,CAST(definition_id AS TEXT) COLLATE "C" AS definition_id,
      CAST('running' AS TEXT) COLLATE "C" AS state,
      e.quorate_list IN ('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+')
        AND NOT (
          coalesce(substring(e.quorate_summary FROM '^.(?:""|null), *"([^"]*)"'),'') LIKE '%;is=retrying;%;v='||e.version
            OR (
              SELECT NULL AS v
              FROM generate_series(1,(SELECT 0 AS n)) no_rows
              UNION ALL
              SELECT 1 AS v
              FROM quorate_inbox q
              WHERE q.execution_id=e.id
                AND q.definition_id||''=e.definition_id
                AND retry_at>0
                AND parked=0
                AND CASE
                  WHEN q.parked=1 THEN 'parked'
                  WHEN (
                    CASE
                      WHEN strpos(q.error,'running since ')>0
                        THEN substring(
                          q.error
                          FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                        )
                    END IS NOT NULL
                      AND NOT (
                        substr(q.error,length(q.error)-26)>=',until='
                          AND substr(q.error,length(q.error)-26)<',until='||to_char(
                            statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"'
                          )
                      )
                  )
                    THEN 'running'
                  WHEN q.attempts>0 THEN 'retrying'
                  WHEN q.due>extract(epoch FROM statement_timestamp())*1000
                    OR q.retry_at>extract(epoch FROM statement_timestamp())*1000
                    THEN 'scheduled'
                  ELSE 'queued'
                END='retrying'
                AND NOT coalesce(
                  (
                    SELECT CASE
                      WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                        THEN q.seq<=CAST(
                          substring(
                            quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                          ) AS bigint
                        )
                          AND NOT (
                            q.exhausted_after>0
                              AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                              AND CASE
                                WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                                  THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                                ELSE false
                              END
                          )
                    END
                    FROM executions w
                    WHERE w.id=q.execution_id
                  ),
                    false
                )
              LIMIT 1
            ) IS NOT NULL
        ) AS is_in,
      CAST(NULL AS TEXT) COLLATE "C" AS execution_id,CAST(NULL AS TEXT) COLLATE "C" AS event,
      CAST(NULL AS TEXT) COLLATE "C" AS error,CAST(NULL AS TEXT) COLLATE "C" AS exhausted_by,CAST(NULL AS BIGINT) AS seq,
      CAST(NULL AS BIGINT) AS slot,CAST(NULL AS BIGINT) AS due,CAST(NULL AS BIGINT) AS attempts,CAST(NULL AS BIGINT) AS retry_at,
      CAST(NULL AS BIGINT) AS parked,CAST(NULL AS BIGINT) AS arrived,CAST(NULL AS BIGINT) AS exhausted_after,
      CAST(NULL AS BIGINT) AS max_attempts,CAST(quorate_list AS TEXT) COLLATE "C" AS quorate_list,
      CAST(data AS TEXT) COLLATE "C" AS data,CAST(quorate_moved AS BIGINT) AS quorate_moved
    FROM executions e
  ) q
    CROSS JOIN LATERAL (SELECT q.*) e
    CROSS JOIN LATERAL (
      SELECT NULL AS v
      FROM generate_series(1,(SELECT 0 AS n)) no_rows
      UNION ALL
      SELECT 1 AS v
      WHERE CASE
        WHEN q.seq IS NOT NULL
          THEN CASE
            WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
            WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
            ELSE false
          END
            AND NOT coalesce(
              (
                SELECT CASE
                  WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                    THEN q.seq<=CAST(
                      substring(
                        quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                      ) AS bigint
                    )
                      AND NOT (
                        q.exhausted_after>0
                          AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                          AND CASE
                            WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                              THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                            ELSE false
                          END
                      )
                END
                FROM executions w
                WHERE w.id=q.execution_id
              ),
                false
            )
            AND NOT coalesce(
              (
                SELECT CASE
                  WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    THEN NOT (
                      CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                        ELSE false
                      END
                        OR CASE
                          WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                            THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                          ELSE false
                        END
                    )
                  ELSE CASE
                    WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                      THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                    ELSE false
                  END
                END
                FROM executions x
                WHERE x.id=q.execution_id
              ),
                false
            )
        ELSE CASE
          WHEN e.state IN ('done','failed','cancelled')
            THEN (
              (
                CASE
                  WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
                    THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                  ELSE false
                END
                  OR rtrim(e.quorate_list,'+')='CANCELLED' AND coalesce(quorate_json(CAST(e.data AS TEXT),'context')='{}',false)
              )
                OR CASE
                  WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
            )
              AND NOT EXISTS(
                SELECT 1
                FROM quorate_inbox q
                WHERE q.execution_id=e.id
                  AND q.definition_id||''=e.definition_id
                  AND name IS NULL
                  AND strpos(event,'"start"')>0
                  AND CASE
                    WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123))
                      THEN true
                    WHEN strpos(CAST(q.event AS TEXT),'"start"')>0
                      THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
                    ELSE false
                  END
                  AND NOT coalesce(
                    (
                      SELECT CASE
                        WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN q.seq<=CAST(
                            substring(
                              quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                            ) AS bigint
                          )
                            AND NOT (
                              q.exhausted_after>0
                                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                                AND CASE
                                  WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                                    THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                                  ELSE false
                                END
                            )
                      END
                      FROM executions w
                      WHERE w.id=q.execution_id
                    ),
                      false
                  )
                  AND NOT coalesce(
                    (
                      SELECT CASE
                        WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                          THEN NOT (
                            CASE
                              WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                                THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                              ELSE false
                            END
                              OR CASE
                                WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                                  THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                                ELSE false
                              END
                          )
                        ELSE CASE
                          WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                            THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                          ELSE false
                        END
                      END
                      FROM executions x
                      WHERE x.id=q.execution_id
                    ),
                      false
                  )
                  AND CASE
                    WHEN q.parked=0
                      OR q.seq>=CAST(
                        substring(
                          quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'parked_from') FROM '^[0-9]{1,18}'
                        ) AS bigint
                      )
                      THEN true
                    ELSE CASE
                      WHEN q.slot<0 AND q.arrived>0 THEN to_timestamp((q.arrived)/1e3)
                      ELSE CAST(
                        substring(
                          quorate_json(CAST(q.event AS TEXT),'created_time')
                          FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$'
                        ) AS timestamptz
                      )
                    END>=to_timestamp((quorate_micros(CAST(e.data AS TEXT),'created_at'))/1e6)+interval '2 microseconds'
                  END
                LIMIT 1 OFFSET 0
              )
          ELSE CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
        END
      END
      LIMIT 1
    ) shown
  WHERE q.is_in
) unless_kept_out
WHERE (
  SELECT CAST('permission denied for view quorate_jobs: Quorate''s tables do not show all rows to '||current_user AS boolean)
  FROM (SELECT to_regrole(quote_ident(current_user))::oid AS grantee) g,pg_class t
  WHERE t.oid IN ('executions'::regclass,'quorate_inbox'::regclass,'quorate_journal'::regclass)
    AND CASE
      WHEN pg_has_role(g.grantee,t.relowner,'USAGE') THEN false
      WHEN has_table_privilege(g.grantee,t.oid,'SELECT')
        THEN t.relrowsecurity
          AND NOT EXISTS(
            SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))
          )
          AND NOT (
            SELECT bool_or(polpermissive AND is_open) AND bool_and(polpermissive OR is_open)
            FROM (
              SELECT y.polpermissive,
                (
                  pg_get_expr(y.polqual,y.polrelid)='true'
                    OR regexp_replace(
                      regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','',
                        'g'
                    )~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$'
                      AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (
                        SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')
                      )
                ) IS TRUE AS is_open
              FROM pg_policy y
              WHERE y.polrelid=t.oid
                AND y.polcmd IN ('*','r')
                AND EXISTS(
                  SELECT 1
                  FROM unnest(y.polroles) named
                  WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END
                )
            ) policies
          ) IS TRUE
      ELSE ARRAY(
        SELECT d.defaclobjtype::text
        FROM pg_default_acl d,aclexplode(d.defaclacl) n
        WHERE d.defaclrole=t.relowner
          AND d.defaclnamespace IN (0,t.relnamespace)
          AND n.privilege_type IN ('SELECT','EXECUTE')
          AND CASE WHEN n.grantee=0 THEN d.defaclobjtype='r' ELSE pg_has_role(g.grantee,n.grantee,'USAGE') END
      )@>'{r,r}'
    END
    AND EXISTS(
      SELECT 1
      FROM pg_class v
      WHERE v.relname='quorate_jobs'
        AND has_any_column_privilege(g.grantee,v.oid,'SELECT')
        AND NOT EXISTS(
          SELECT 1
          FROM pg_options_to_table(v.reloptions)
          WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END
        )
    )
  LIMIT 1
) IS NULL;

-- schema
CREATE TABLE IF NOT EXISTS executions(
  id text COLLATE "C" NOT NULL PRIMARY KEY,definition_id text COLLATE "C" NOT NULL,version bigint NOT NULL,
    commit_token text COLLATE "C" NOT NULL DEFAULT '',quorate_before text COLLATE "C" NOT NULL DEFAULT '',
    quorate_created bigint NOT NULL DEFAULT 0,quorate_moved bigint NOT NULL DEFAULT 0,
    quorate_list text COLLATE "C" NOT NULL DEFAULT '',quorate_listed bigint NOT NULL DEFAULT -1,
    quorate_summary text COLLATE "C" NOT NULL DEFAULT '',quorate_tx xid8,data text COLLATE "C" NOT NULL
) WITH (fillfactor=60);

-- schema
CREATE TABLE IF NOT EXISTS outbox(
  seq bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,target_id text COLLATE "C",event text COLLATE "C" NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS processed_events(
  execution_id text COLLATE "C" NOT NULL,event_id text COLLATE "C" NOT NULL,quorate_at bigint NOT NULL DEFAULT 0,
    PRIMARY KEY(execution_id,event_id)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_cache (
  space TEXT COLLATE "C" NOT NULL,
	key TEXT COLLATE "C" NOT NULL,
	value TEXT COLLATE "C" NOT NULL,
	expires BIGINT NOT NULL,
    until BIGINT NOT NULL,
	took BIGINT NOT NULL,
	version BIGINT NOT NULL,
	written BIGINT NOT NULL,
	PRIMARY KEY (space, key)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_cache_tags (
  space TEXT COLLATE "C" NOT NULL,
	tag TEXT COLLATE "C" NOT NULL,
	key TEXT COLLATE "C" NOT NULL,
	mark BIGINT NOT NULL,
    until BIGINT NOT NULL,
	PRIMARY KEY (space, tag, key)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_changes(
  definition_id TEXT COLLATE "C" NOT NULL,execution_id TEXT COLLATE "C" NOT NULL,seq BIGINT NOT NULL,
    PRIMARY KEY(definition_id,execution_id)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_checkpoints(
  execution_id text COLLATE "C" NOT NULL,scope bigint NOT NULL,name text COLLATE "C" NOT NULL,revision bigint NOT NULL,
    stored_at bigint NOT NULL,bytes bigint NOT NULL,data text COLLATE "C" NOT NULL,PRIMARY KEY(execution_id,scope,name)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_children(
  parent_id text COLLATE "C" NOT NULL,place bigint NOT NULL,child_id text COLLATE "C" NOT NULL,finished bigint NOT NULL,
    bytes bigint NOT NULL,data text COLLATE "C" NOT NULL,PRIMARY KEY(parent_id,place)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_elections (
  name TEXT COLLATE "C" PRIMARY KEY,
	holder TEXT COLLATE "C" NOT NULL,
	lease BIGINT NOT NULL,
	acquired BIGINT NOT NULL,
    renewed BIGINT NOT NULL,
	expires BIGINT NOT NULL,
	transitions BIGINT NOT NULL,
	term BIGINT NOT NULL,
    version BIGINT NOT NULL,
	metadata TEXT COLLATE "C" NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_erasing(
  target text COLLATE "C" NOT NULL,execution_id text COLLATE "C" NOT NULL,chosen bigint NOT NULL DEFAULT 0,
    PRIMARY KEY(target,execution_id)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_fields(
  definition_id TEXT COLLATE "C" NOT NULL,field TEXT COLLATE "C" NOT NULL,is_unique BIGINT NOT NULL,
    name TEXT COLLATE "C" NOT NULL UNIQUE,ready BIGINT NOT NULL,PRIMARY KEY(definition_id,field,is_unique)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_history(
  execution_id text COLLATE "C" NOT NULL,ending text COLLATE "C" NOT NULL,place bigint NOT NULL,
    definition_id text COLLATE "C" NOT NULL,finished bigint NOT NULL,job_key text COLLATE "C",parent text COLLATE "C",
    behalf text COLLATE "C",data text COLLATE "C" NOT NULL,PRIMARY KEY(execution_id,ending,place)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_inbox(
  seq bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,definition_id text COLLATE "C" NOT NULL,
    execution_id text COLLATE "C" NOT NULL,slot bigint NOT NULL DEFAULT -1,due bigint NOT NULL DEFAULT 0,name text COLLATE "C",
    event text COLLATE "C" NOT NULL,attempts bigint NOT NULL DEFAULT 0,retry_at bigint NOT NULL DEFAULT 0,
    parked bigint NOT NULL DEFAULT 0,error text COLLATE "C",crashes bigint NOT NULL DEFAULT 0,replayed bigint NOT NULL DEFAULT 0,
    arrived bigint NOT NULL DEFAULT 0,checkpoints bigint NOT NULL DEFAULT 0,exhausted_after bigint NOT NULL DEFAULT 0,
    exhausted_by text COLLATE "C",max_attempts bigint NOT NULL DEFAULT 0,earlier_errors text COLLATE "C",
    was_due bigint NOT NULL DEFAULT 0
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_journal(
  execution_id text COLLATE "C" NOT NULL,place bigint NOT NULL,data text COLLATE "C" NOT NULL,PRIMARY KEY(execution_id,place)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_keys(
  execution_id TEXT COLLATE "C" NOT NULL,name TEXT COLLATE "C" NOT NULL,value TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY(execution_id,name)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_keys_changed(id BIGINT NOT NULL PRIMARY KEY);

-- schema
CREATE TABLE IF NOT EXISTS quorate_keys_checked(name TEXT COLLATE "C" NOT NULL PRIMARY KEY,has_gaps BIGINT NOT NULL);

-- schema
CREATE TABLE IF NOT EXISTS quorate_labels(
  execution_id text COLLATE "C" NOT NULL,name text COLLATE "C" NOT NULL,value text COLLATE "C" NOT NULL,
    PRIMARY KEY(execution_id,name)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_limits (
  name TEXT COLLATE "C" NOT NULL,
	key TEXT COLLATE "C" NOT NULL,
	tat BIGINT NOT NULL,
	stamp BIGINT NOT NULL,
    granted BIGINT NOT NULL,
	PRIMARY KEY (name, key)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_locks (
  name TEXT COLLATE "C" NOT NULL PRIMARY KEY,
	token TEXT COLLATE "C" NOT NULL,
	released TEXT COLLATE "C" NOT NULL,
    fence BIGINT NOT NULL,
	version BIGINT NOT NULL,
	lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_marks(
  definition_id TEXT COLLATE "C" NOT NULL,token TEXT COLLATE "C" NOT NULL,writes BIGINT NOT NULL,low BIGINT NOT NULL,
    high BIGINT NOT NULL,PRIMARY KEY(definition_id,token)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_migrations(
  component TEXT COLLATE "C" NOT NULL,version BIGINT NOT NULL,PRIMARY KEY(component,version)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_permits (
  definition_id TEXT COLLATE "C" NOT NULL,
	name TEXT COLLATE "C" NOT NULL,
	group_id TEXT COLLATE "C" NOT NULL,
    version TEXT COLLATE "C" NOT NULL,
	ledger TEXT COLLATE "C" NOT NULL,
	until BIGINT NOT NULL,
    PRIMARY KEY (definition_id, name, group_id)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_received(
  n bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,execution_id text COLLATE "C" NOT NULL,event_key text COLLATE "C",
    UNIQUE(execution_id,event_key)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_replies(
  execution_id text COLLATE "C" NOT NULL,call_id text COLLATE "C" NOT NULL,expires bigint NOT NULL,data text COLLATE "C" NOT NULL,
    PRIMARY KEY(execution_id,call_id,expires)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_rwlock_holders (
  name TEXT COLLATE "C" NOT NULL,
	kind TEXT COLLATE "C" NOT NULL,
	token TEXT COLLATE "C" NOT NULL,
	version BIGINT NOT NULL,
    lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL,
	generation BIGINT NOT NULL,
	PRIMARY KEY (name, kind, token)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_rwlocks (
  name TEXT COLLATE "C" NOT NULL PRIMARY KEY,
	writer TEXT COLLATE "C" NOT NULL,
	released TEXT COLLATE "C" NOT NULL,
    version BIGINT NOT NULL,
	lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL,
	generation BIGINT NOT NULL,
    poisoned BIGINT NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_schedules (
  name TEXT COLLATE "C" PRIMARY KEY,
	fired BIGINT NOT NULL,
	claimed_by TEXT COLLATE "C" NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_schema(id bigint NOT NULL PRIMARY KEY CHECK(id=1),version bigint NOT NULL);

-- schema
CREATE TABLE IF NOT EXISTS quorate_sent(token text COLLATE "C" NOT NULL PRIMARY KEY,tx xid8 NOT NULL DEFAULT pg_current_xact_id());

-- schema
CREATE TABLE IF NOT EXISTS quorate_sorted_fields(
  definition_id TEXT COLLATE "C" NOT NULL,field TEXT COLLATE "C" NOT NULL,is_unique BIGINT NOT NULL,
    name TEXT COLLATE "C" NOT NULL UNIQUE,ready BIGINT NOT NULL,steps TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY(definition_id,field,is_unique)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_sorted_keys(
  execution_id TEXT COLLATE "C" NOT NULL,name TEXT COLLATE "C" NOT NULL,value TEXT COLLATE "C" NOT NULL,is_unique BIGINT NOT NULL,
    PRIMARY KEY(execution_id,name,value)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_streams(
  execution_id text COLLATE "C" NOT NULL,place bigint NOT NULL,next_place bigint NOT NULL,scope bigint NOT NULL,
    token text COLLATE "C" NOT NULL,parent text COLLATE "C",entry text COLLATE "C" NOT NULL,PRIMARY KEY(execution_id,place)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_watched(
  definition_id TEXT COLLATE "C" NOT NULL PRIMARY KEY,tx BIGINT NOT NULL,trimmed BIGINT NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_commits(
  tenant_id TEXT COLLATE "C" NOT NULL,workspace_id TEXT COLLATE "C" NOT NULL,revision BIGINT NOT NULL,
    token TEXT COLLATE "C" NOT NULL,PRIMARY KEY(tenant_id,workspace_id,revision)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_cursors(
  tenant_id TEXT COLLATE "C" NOT NULL,workspace_id TEXT COLLATE "C" NOT NULL,name TEXT COLLATE "C" NOT NULL,seq BIGINT NOT NULL,
    PRIMARY KEY(tenant_id,workspace_id,name)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_documents(
  tenant_id TEXT COLLATE "C" NOT NULL,workspace_id TEXT COLLATE "C" NOT NULL,kind TEXT COLLATE "C" NOT NULL,
    name TEXT COLLATE "C" NOT NULL,body TEXT COLLATE "C" NOT NULL,PRIMARY KEY(tenant_id,workspace_id,kind,name)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_events(
  tenant_id TEXT COLLATE "C" NOT NULL,workspace_id TEXT COLLATE "C" NOT NULL,seq BIGINT NOT NULL,
    event_id TEXT COLLATE "C" NOT NULL,event_type TEXT COLLATE "C" NOT NULL,ts BIGINT NOT NULL,zone BIGINT NOT NULL,
    token TEXT COLLATE "C" NOT NULL,headers TEXT COLLATE "C" NOT NULL,event TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY(tenant_id,workspace_id,seq)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_runs(
  tenant_id TEXT COLLATE "C" NOT NULL,workspace_id TEXT COLLATE "C" NOT NULL,id TEXT COLLATE "C" NOT NULL,
    position BIGINT NOT NULL,rule TEXT COLLATE "C" NOT NULL,scope_key TEXT COLLATE "C" NOT NULL,status TEXT COLLATE "C" NOT NULL,
    fired_seq BIGINT NOT NULL,next_attempt_at BIGINT NOT NULL,body TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY(tenant_id,workspace_id,id)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_workspaces(
  tenant_id TEXT COLLATE "C" NOT NULL,workspace_id TEXT COLLATE "C" NOT NULL,revision BIGINT NOT NULL,
    token TEXT COLLATE "C" NOT NULL,head_seq BIGINT NOT NULL,head_ts BIGINT NOT NULL,hold TEXT COLLATE "C" NOT NULL,
    hold_us BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id)
);

-- schema
CREATE TABLE IF NOT EXISTS spawns(
  seq bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,parent_id text COLLATE "C" NOT NULL,child_id text COLLATE "C" NOT NULL,
    root_path text COLLATE "C" NOT NULL,context text COLLATE "C" NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS timers(
  execution_id text COLLATE "C" NOT NULL,path text COLLATE "C" NOT NULL,fire_at double precision NOT NULL,
    PRIMARY KEY(execution_id,path)
);

-- schema
CREATE TABLE IF NOT EXISTS trace(
  execution_id text COLLATE "C" NOT NULL,idx bigint NOT NULL,entry text COLLATE "C" NOT NULL,token text COLLATE "C",
    PRIMARY KEY(execution_id,idx)
);

-- schema
CREATE UNIQUE INDEX IF NOT EXISTS quorate_keys_unique ON quorate_keys(value,name) WHERE name>='u';

-- schema
CREATE UNIQUE INDEX IF NOT EXISTS quorate_sorted_keys_unique ON quorate_sorted_keys(value,name) WHERE is_unique=1;

-- schema
CREATE UNIQUE INDEX IF NOT EXISTS quorate_ws_events_id ON quorate_ws_events(tenant_id,workspace_id,event_id);

-- schema
DELETE FROM quorate_migrations WHERE component='keys';

-- schema
DELETE FROM quorate_migrations WHERE component='sorted_keys';

-- schema
DELETE FROM quorate_migrations WHERE component='watch';

-- schema
DO $$BEGIN LOCK TABLE executions IN SHARE MODE; END$$;

-- schema
DO $$DECLARE unwanted record;
BEGIN
	FOR unwanted IN SELECT DISTINCT g.target,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{quorate_keys,quorate_keys_changed,quorate_fields}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{quorate_keys,quorate_keys_changed,quorate_fields}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.grantee<>g.owner AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid IN (to_regclass('executions'),to_regclass('quorate_inbox')) AND CASE WHEN has_table_privilege(g.grantee,t.oid,'SELECT') THEN t.relrowsecurity AND NOT EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND y.polpermissive AND y.polcmd IN ('*','r') AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND true) ELSE EXISTS(SELECT 1 FROM pg_default_acl d,aclexplode(d.defaclacl) n WHERE d.defaclobjtype='r' AND d.defaclrole=g.owner AND d.defaclnamespace IN (0,g.home) AND n.grantee=g.grantee AND n.privilege_type='SELECT') END) LOOP
		EXECUTE format('REVOKE ALL ON %s FROM %s',unwanted.target,unwanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE unwanted record;
BEGIN
	FOR unwanted IN SELECT DISTINCT g.target,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{quorate_sorted_keys,quorate_sorted_fields,quorate_keys_checked}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{quorate_sorted_keys,quorate_sorted_fields,quorate_keys_checked}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.grantee<>g.owner AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid IN (to_regclass('executions'),to_regclass('quorate_inbox')) AND CASE WHEN has_table_privilege(g.grantee,t.oid,'SELECT') THEN t.relrowsecurity AND NOT EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND y.polpermissive AND y.polcmd IN ('*','r') AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND true) ELSE EXISTS(SELECT 1 FROM pg_default_acl d,aclexplode(d.defaclacl) n WHERE d.defaclobjtype='r' AND d.defaclrole=g.owner AND d.defaclnamespace IN (0,g.home) AND n.grantee=g.grantee AND n.privilege_type='SELECT') END) LOOP
		EXECUTE format('REVOKE ALL ON %s FROM %s',unwanted.target,unwanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE unwanted record;
BEGIN
	FOR unwanted IN SELECT DISTINCT g.target,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{quorate_watched,quorate_changes,quorate_marks}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{quorate_watched,quorate_changes,quorate_marks}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.grantee<>g.owner AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid IN (to_regclass('executions'),to_regclass('quorate_inbox')) AND CASE WHEN has_table_privilege(g.grantee,t.oid,'SELECT') THEN t.relrowsecurity AND NOT EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND y.polpermissive AND y.polcmd IN ('*','r') AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND true) ELSE EXISTS(SELECT 1 FROM pg_default_acl d,aclexplode(d.defaclacl) n WHERE d.defaclobjtype='r' AND d.defaclrole=g.owner AND d.defaclnamespace IN (0,g.home) AND n.grantee=g.grantee AND n.privilege_type='SELECT') END) LOOP
		EXECUTE format('REVOKE ALL ON %s FROM %s',unwanted.target,unwanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_changes'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND (pg_get_expr(y.polqual,y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_changes TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_fields'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND (pg_get_expr(y.polqual,y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_fields TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_keys'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND (pg_get_expr(y.polqual,y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_keys TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_keys_changed'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND (pg_get_expr(y.polqual,y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_keys_changed TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_keys_checked'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND (pg_get_expr(y.polqual,y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_keys_checked TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_marks'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND (pg_get_expr(y.polqual,y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_marks TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_sorted_fields'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND (pg_get_expr(y.polqual,y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_sorted_fields TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_sorted_keys'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND (pg_get_expr(y.polqual,y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_sorted_keys TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

-- schema
DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM (SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,NOT EXISTS(SELECT 1 FROM pg_options_to_table(reloptions) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END) AS as_owner FROM pg_class WHERE relname=ANY('{executions}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid) UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true FROM pg_proc WHERE proname=ANY('{executions}'::name[]) AND prosecdef AND pg_function_is_visible(oid)) o,aclexplode(o.acl) a) g WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND g.grantee<>(SELECT relowner FROM pg_class WHERE oid='quorate_watched'::regclass) AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) OR EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND y.polpermissive AND y.polcmd='*' AND (pg_get_expr(y.polqual,y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')))) AND NOT EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END) AND NOT y.polpermissive))) LOOP
		EXECUTE format('GRANT %s ON quorate_watched TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$;

-- schema
DO $do$BEGIN
CREATE OR REPLACE FUNCTION quorate_removed() RETURNS trigger LANGUAGE plpgsql AS
$$BEGIN
	DELETE FROM quorate_checkpoints WHERE execution_id=old.execution_id AND scope=old.checkpoints AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints));
	RETURN NULL;
END$$;
EXECUTE format('ALTER FUNCTION quorate_removed() SET search_path=%s,%s,pg_temp',
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_checkpoints'::regclass),
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_inbox'::regclass));
END$do$;

-- schema
DO $do$BEGIN
CREATE SEQUENCE IF NOT EXISTS quorate_send_calls;
GRANT SELECT ON SEQUENCE quorate_send_calls TO PUBLIC;
END$do$;

-- schema
DO $do$DECLARE
	signature text:=quote_ident(current_schema())||'.quorate_changed()';
	is_new boolean:=to_regprocedure(signature) IS NULL;
	holder regrole;
BEGIN
EXECUTE $$CREATE OR REPLACE FUNCTION quorate_changed() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path=pg_catalog,pg_temp AS $$||quote_literal(format(
$$BEGIN
	IF TG_OP='TRUNCATE' THEN
		INSERT INTO %1$s SELECT definition_id,id,pg_current_xact_id()::text::bigint FROM %2$s WHERE definition_id=ANY(TG_ARGV) ON CONFLICT(definition_id,execution_id) DO UPDATE SET seq=excluded.seq;
	END IF;
	IF NEW.definition_id=ANY(TG_ARGV) THEN
		INSERT INTO %1$s VALUES(NEW.definition_id,NEW.id,pg_current_xact_id()::text::bigint) ON CONFLICT(definition_id,execution_id) DO UPDATE SET seq=excluded.seq;
	END IF;
	IF OLD.definition_id=ANY(TG_ARGV) AND (OLD.id,OLD.definition_id) IS DISTINCT FROM (NEW.id,NEW.definition_id) THEN
		INSERT INTO %1$s VALUES(OLD.definition_id,OLD.id,pg_current_xact_id()::text::bigint) ON CONFLICT(definition_id,execution_id) DO UPDATE SET seq=excluded.seq;
	END IF;
	RETURN NULL;
END$$,
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_changes'::regclass)||'.quorate_changes',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='executions'::regclass)||'.executions'));
EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC',signature);
FOR holder IN SELECT a.grantee FROM pg_proc p,aclexplode(p.proacl) a WHERE p.oid=to_regprocedure(signature) AND a.grantee<>p.proowner LOOP
	EXECUTE format('REVOKE ALL ON FUNCTION %s FROM %s CASCADE',signature,holder);
END LOOP;
END$do$;

-- schema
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

-- schema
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

-- schema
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

-- schema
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
	IF coalesce(nullif(current_setting('role'),'none'),session_user)<>current_user THEN
		IF EXISTS(SELECT 1 AS kept_out FROM (SELECT to_regrole(quote_ident(coalesce(nullif(current_setting('role'),'none'),session_user)))::oid AS grantee) g,pg_class t WHERE t.oid IN (%1$L::regclass) AND CASE WHEN pg_has_role(g.grantee,t.relowner,'USAGE') THEN false WHEN has_table_privilege(g.grantee,t.oid,'INSERT') THEN t.relrowsecurity AND NOT EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))) AND NOT (SELECT bool_or(polpermissive AND is_open) AND bool_and(polpermissive OR is_open) FROM (SELECT y.polpermissive,(pg_get_expr(coalesce(y.polwithcheck,y.polqual),y.polrelid)='true' OR regexp_replace(regexp_replace(pg_get_expr(coalesce(y.polwithcheck,y.polqual),y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','','g')~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$' AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(pg_get_expr(coalesce(y.polwithcheck,y.polqual),y.polrelid),'''(?:[^'']|'''')*''','g'))) IS TRUE AS is_open FROM pg_policy y WHERE y.polrelid=t.oid AND y.polcmd IN ('*','a') AND EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END)) policies) IS TRUE ELSE ARRAY(SELECT d.defaclobjtype::text FROM pg_default_acl d,aclexplode(d.defaclacl) n WHERE d.defaclrole=t.relowner AND d.defaclnamespace IN (0,t.relnamespace) AND n.privilege_type IN ('SELECT','EXECUTE') AND CASE WHEN n.grantee=0 THEN d.defaclobjtype='r' ELSE pg_has_role(g.grantee,n.grantee,'USAGE') END)@>'{r,f}' END AND EXISTS(SELECT 1 FROM pg_proc p WHERE p.proname='quorate_send' AND has_function_privilege(g.grantee,p.oid,'EXECUTE'))) THEN
			RAISE insufficient_privilege USING MESSAGE='permission denied for function quorate_send: Quorate''s tables do not accept all events from '||coalesce(nullif(current_setting('role'),'none'),session_user);
		END IF;
	END IF;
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
		tokens:=ARRAY['~'||to_char(period,'FM00000000')||'/'||substr(tokens[3],11)||':'||left(encode(sha256(convert_to(kind,'UTF8')),'hex'),16),
			'~'||to_char(beside,'FM00000000')||'/'||substr(tokens[3],11)||':'||left(encode(sha256(convert_to(kind,'UTF8')),'hex'),16)];
		IF NOT is_new THEN
			IF coalesce((SELECT 1 FROM %2$s s WHERE s.token>substr(tokens[1],1,length(tokens[1])-17)||':' AND s.token<substr(tokens[1],1,length(tokens[1])-17)||';' ORDER BY s.token LIMIT 1),0)=0 THEN
				RETURN false;
			END IF;
		END IF;
		WITH t AS (INSERT INTO %2$s(token) VALUES(tokens[1]),(tokens[2]) ON CONFLICT(token) DO NOTHING RETURNING token)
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
		coalesce(',"quorate_once":"'||digest||'"','')||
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

-- schema
DO $do$DECLARE
	signature text:=quote_ident(current_schema())||'.quorate_set_keys()';
	is_new boolean:=to_regprocedure(signature) IS NULL;
	holder regrole;
BEGIN
EXECUTE $$CREATE OR REPLACE FUNCTION quorate_set_keys() RETURNS trigger SET enable_seqscan=off SET jit=off SET plan_cache_mode=force_generic_plan SET row_security=off LANGUAGE plpgsql SECURITY DEFINER SET search_path=pg_catalog,pg_temp AS $$||quote_literal(format(
$$DECLARE context json; document text; holder text; writer xid;
	names text[]; fields text[]; keys text[]; verdicts int[]; uniques bool[]; wanted text[]; stored text[];
BEGIN
	IF TG_OP='TRUNCATE' THEN
		DELETE FROM %2$s WHERE true;
		RETURN NULL;
	END IF;
	IF current_setting('transaction_isolation')<>'read committed' THEN
		INSERT INTO %3$s VALUES(1) ON CONFLICT DO NOTHING;
	END IF;
	IF TG_OP='DELETE' OR OLD.id<>NEW.id THEN
		DELETE FROM %2$s WHERE execution_id=OLD.id COLLATE "C";
	END IF;
	IF TG_OP='DELETE' THEN
		RETURN NULL;
	END IF;
	BEGIN
		context:=NEW.data::json->'context';
		context:=CASE json_typeof(context) WHEN 'object' THEN context END;
	EXCEPTION WHEN others THEN
		context:=CASE %6$s(NEW.data,'context') WHEN 'object' THEN %5$s(replace(replace(NEW.data,'\\','\u005c'),'\u0000','nul-5c1e7b0a93d4f268'),'context')::json END;
	END;
	SELECT array_agg(name),array_agg(field),array_agg(value),array_agg(verdict),array_agg(is_unique),array_agg(is_unique||name||' '||value),
		ARRAY(SELECT (name>='u')||name||' '||value FROM %2$s WHERE execution_id=NEW.id COLLATE "C")
		INTO names,fields,keys,verdicts,uniques,wanted,stored
		FROM (SELECT f.name,f.field AS field,k.value,k.verdict,f.is_unique=1 AND k.verdict=1 AS is_unique
			FROM %1$s f CROSS JOIN LATERAL (SELECT v AS value,CASE WHEN strpos(v,'nul-5c1e7b0a93d4f268')>0 THEN 3 WHEN octet_length(v)>1024 THEN 2 ELSE 1 END AS verdict FROM (SELECT (SELECT nullif(m.value,'') FROM json_each_text(context) WITH ORDINALITY m WHERE lower(m.key COLLATE "C")=lower(f.field COLLATE "C") AND m.value IS NOT NULL ORDER BY m.key=f.field DESC,m.ordinality DESC LIMIT 1) AS v OFFSET 0) p WHERE v IS NOT NULL) k WHERE f.definition_id=NEW.definition_id COLLATE "C") k;
	IF NOT stored<@coalesce(wanted,'{}') THEN
		DELETE FROM %2$s WHERE execution_id=NEW.id COLLATE "C" AND (name>='u')||name||' '||value<>ALL(coalesce(wanted,'{}'));
	END IF;
	FOR i IN 1..coalesce(cardinality(names),0) LOOP
		IF verdicts[i]>1 THEN
			RAISE check_violation USING MESSAGE=CASE verdicts[i] WHEN 2 THEN 'quorate: the key is too long in the field ' WHEN 3 THEN 'quorate: the key has a NUL character in the field ' WHEN 4 THEN 'quorate: the slice has too many elements in the field ' WHEN 5 THEN 'quorate: a value is of another kind than declared in the field ' END||fields[i];
		END IF;
		CONTINUE WHEN wanted[i]=ANY(stored);
		INSERT INTO %2$s VALUES(NEW.id,names[i],keys[i]) ON CONFLICT DO NOTHING;
		CONTINUE WHEN FOUND OR NOT uniques[i];
		SELECT execution_id,xmin INTO holder,writer FROM %2$s WHERE name=names[i] AND value=keys[i] AND name>='u';
		CONTINUE WHEN holder=NEW.id;
		EXECUTE format('SELECT data FROM %%s WHERE id=$1 AND definition_id=$2',coalesce(pg_partition_root(TG_RELID),TG_RELID::regclass))
			INTO document USING holder,NEW.definition_id;
		context:=CASE %6$s(document,'context') WHEN 'object' THEN %5$s(replace(replace(document,'\\','\u005c'),'\u0000','nul-5c1e7b0a93d4f268'),'context')::json END;
		IF NOT EXISTS(SELECT 1 FROM %1$s f CROSS JOIN LATERAL (SELECT v AS value,CASE WHEN strpos(v,'nul-5c1e7b0a93d4f268')>0 THEN 3 WHEN octet_length(v)>1024 THEN 2 ELSE 1 END AS verdict FROM (SELECT (SELECT nullif(m.value,'') FROM json_each_text(context) WITH ORDINALITY m WHERE lower(m.key COLLATE "C")=lower(f.field COLLATE "C") AND m.value IS NOT NULL ORDER BY m.key=f.field DESC,m.ordinality DESC LIMIT 1) AS v OFFSET 0) p WHERE v IS NOT NULL) k WHERE f.name=names[i] AND k.value=keys[i] AND k.verdict=1) THEN
			DELETE FROM %2$s WHERE execution_id=holder AND name||''=names[i] AND value||''=keys[i] AND xmin=writer;
			INSERT INTO %2$s VALUES(NEW.id,names[i],keys[i]) ON CONFLICT DO NOTHING;
			CONTINUE WHEN FOUND;
			holder:=NULL;
		END IF;
		RAISE unique_violation USING MESSAGE='quorate: another record has this key in the field '||fields[i]||CASE WHEN holder IS NULL OR EXISTS(SELECT 1 FROM %4$s l WHERE l.execution_id=holder AND l.name||''='.expires' AND l.value<>'') THEN ' (unless that record has expired)' ELSE '' END;
	END LOOP;
	RETURN NULL;
END$$,
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_fields'::regclass)||'.quorate_fields',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_keys'::regclass)||'.quorate_keys',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_keys_changed'::regclass)||'.quorate_keys_changed',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_labels'::regclass)||'.quorate_labels',
(SELECT pronamespace::regnamespace FROM pg_proc WHERE oid='quorate_json(text,text)'::regprocedure)||'.quorate_json',
(SELECT pronamespace::regnamespace FROM pg_proc WHERE oid='quorate_json_type(text,text)'::regprocedure)||'.quorate_json_type'));
EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC',signature);
FOR holder IN SELECT a.grantee FROM pg_proc p,aclexplode(p.proacl) a WHERE p.oid=to_regprocedure(signature) AND a.grantee<>p.proowner LOOP
	EXECUTE format('REVOKE ALL ON FUNCTION %s FROM %s CASCADE',signature,holder);
END LOOP;
END$do$;

-- schema
DO $do$DECLARE
	signature text:=quote_ident(current_schema())||'.quorate_set_sorted_keys()';
	is_new boolean:=to_regprocedure(signature) IS NULL;
	holder regrole;
BEGIN
EXECUTE $$CREATE OR REPLACE FUNCTION quorate_set_sorted_keys() RETURNS trigger SET enable_seqscan=off SET jit=off SET plan_cache_mode=force_generic_plan SET row_security=off LANGUAGE plpgsql SECURITY DEFINER SET search_path=pg_catalog,pg_temp AS $$||quote_literal(format(
$$DECLARE context json; document text; holder text; writer xid;
	names text[]; fields text[]; keys text[]; verdicts int[]; uniques bool[]; wanted text[]; stored text[];
BEGIN
	IF TG_OP='TRUNCATE' THEN
		DELETE FROM %2$s WHERE true;
		RETURN NULL;
	END IF;
	IF current_setting('transaction_isolation')<>'read committed' THEN
		INSERT INTO %3$s VALUES(1) ON CONFLICT DO NOTHING;
	END IF;
	IF TG_OP='DELETE' OR OLD.id<>NEW.id THEN
		DELETE FROM %2$s WHERE execution_id=OLD.id COLLATE "C";
	END IF;
	IF TG_OP='DELETE' THEN
		RETURN NULL;
	END IF;
	BEGIN
		context:=NEW.data::json->'context';
		context:=CASE json_typeof(context) WHEN 'object' THEN context END;
	EXCEPTION WHEN others THEN
		context:=CASE %6$s(NEW.data,'context') WHEN 'object' THEN %5$s(replace(replace(NEW.data,'\\','\u005c'),'\u0000','nul-5c1e7b0a93d4f268'),'context')::json END;
	END;
	SELECT array_agg(name),array_agg(field),array_agg(value),array_agg(verdict),array_agg(is_unique),array_agg(is_unique||name||' '||value),
		ARRAY(SELECT (is_unique=1)||name||' '||value FROM %2$s WHERE execution_id=NEW.id COLLATE "C")
		INTO names,fields,keys,verdicts,uniques,wanted,stored
		FROM (SELECT f.name,'<'||f.field||'>' AS field,k.value,k.verdict,f.is_unique=1 AND k.verdict=1 AS is_unique
			FROM %1$s f CROSS JOIN LATERAL (WITH RECURSIVE r(steps,object,value,room,place,is_empty) AS (SELECT f.steps COLLATE "C",NULL::json,'' COLLATE "C",1024,0,true UNION ALL SELECT substr(r.steps,strpos(r.steps,';')+1),CASE WHEN substr(r.steps,1,1)='o' THEN CASE json_typeof(e.value) WHEN 'object' THEN e.value ELSE '{}' END END,CASE WHEN substr(r.steps,1,1)='o' THEN r.value ELSE r.value||(SELECT CASE WHEN substr(r.steps,1,1) IN ('s','l') THEN replace(coalesce(CASE substr(r.steps,1,1) WHEN 'l' THEN lower(t) ELSE t END,''),chr(1),chr(1)||chr(2))||chr(1)||chr(1) WHEN substr(r.steps,1,1)='t' THEN (SELECT CAST(20000000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*((make_date(substr(z,1,4)::int+400,substr(z,6,2)::int,1)-make_date(401,1,1)+CAST(substr(z,9,2) AS BIGINT)-1)*86400+CAST(substr(z,12,2) AS BIGINT)*3600+CAST(substr(z,15,2) AS BIGINT)*60+CAST(substr(z,18,2) AS BIGINT)-CAST(substr(z,length(z)-5,1)||'60' AS BIGINT)*(CAST(substr(z,length(z)-4,2) AS BIGINT)*60+CAST(substr(z,length(z)-1,2) AS BIGINT))) AS TEXT)||CAST(20000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*CAST(substr(ltrim(substr(z,20,length(z)-25),'.')||'000000000',1,9) AS BIGINT) AS TEXT) FROM (SELECT replace(coalesce(t,'0001-01-01T00:00:00Z'),'Z','+00:00') AS z OFFSET 0) z WHERE z~'^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-4]):[0-5]\d:[0-5]\d\.?\d*[-+]\d\d:\d\d$') WHEN NOT json_typeof(e.value)='string' THEN (SELECT CASE WHEN digits LIKE '0%%' THEN '2000000000000020000000000' WHEN abs(power)<=400 THEN CAST(20000000000000+sign*(CAST(500+power AS BIGINT)*10000000000+CAST(substr(digits,1,10) AS BIGINT)) AS TEXT)||CAST(20000000000+sign*CAST(substr(digits,11,10) AS BIGINT) AS TEXT) END FROM (SELECT sign,ltrim(replace(mantissa,'.',''),'0')||'00000000000000000000' AS digits,exponent+strpos(mantissa||'.','.')-1-length(replace(mantissa,'.',''))+length(ltrim(replace(mantissa,'.',''),'0')) AS power FROM (SELECT sign,substr(n,1,strpos(n||'e','e')-1) AS mantissa,coalesce(CAST(nullif(substr(n,strpos(n||'e','e')+1),'') AS NUMERIC),0) AS exponent FROM (SELECT ltrim(lower(coalesce(t,'0')),'-') AS n,CASE WHEN t LIKE '-%%' THEN -1 ELSE 1 END*CAST(substr(r.steps,2,1)||'1' AS BIGINT) AS sign OFFSET 0) a OFFSET 0) b OFFSET 0) c) END FROM (SELECT (CASE WHEN json_typeof(e.value)='boolean' THEN (e.value::text='true')::int::text ELSE e.value#>>'{}' END COLLATE "C") AS t OFFSET 0) t WHERE json_typeof(e.value) NOT IN ('object','array')) END,r.room+CASE WHEN substr(r.steps,1,1)='o' THEN 0 WHEN substr(r.steps,1,1) IN ('s','l') THEN 2 ELSE 25 END,r.place+(e.ordinality::int-1),json_typeof(e.value)='null' OR json_typeof(e.value)='string' AND (CASE WHEN json_typeof(e.value)='boolean' THEN (e.value::text='true')::int::text ELSE e.value#>>'{}' END COLLATE "C")='' FROM r CROSS JOIN LATERAL (SELECT (SELECT m.value FROM json_each(coalesce(r.object,context)) WITH ORDINALITY m WHERE m.key~('^'||substr(r.steps,4,strpos(r.steps,';')-4)||'$') AND json_typeof(m.value)<>'null' ORDER BY m.ordinality DESC LIMIT 1) AS value OFFSET 0) m CROSS JOIN LATERAL json_array_elements(CASE WHEN NOT substr(r.steps,3,1)='*' THEN json_build_array(m.value) WHEN json_typeof(m.value)<>'array' THEN '[{}]' ELSE m.value END) WITH ORDINALITY e WHERE true AND r.steps<>'' AND (e.ordinality::int-1)<=100) SELECT coalesce(value,'') AS value,CASE WHEN value IS NULL THEN 5 WHEN place=100 THEN 4 WHEN strpos(value,'nul-5c1e7b0a93d4f268')>0 THEN 3 WHEN octet_length(value)>room THEN 2 WHEN is_empty THEN 0 ELSE 1 END AS verdict FROM r WHERE steps='') k WHERE f.definition_id=NEW.definition_id COLLATE "C") k;
	IF NOT stored<@coalesce(wanted,'{}') THEN
		DELETE FROM %2$s WHERE execution_id=NEW.id COLLATE "C" AND (is_unique=1)||name||' '||value<>ALL(coalesce(wanted,'{}'));
	END IF;
	FOR i IN 1..coalesce(cardinality(names),0) LOOP
		IF verdicts[i]>1 THEN
			RAISE check_violation USING MESSAGE=CASE verdicts[i] WHEN 2 THEN 'quorate: the key is too long in the field ' WHEN 3 THEN 'quorate: the key has a NUL character in the field ' WHEN 4 THEN 'quorate: the slice has too many elements in the field ' WHEN 5 THEN 'quorate: a value is of another kind than declared in the field ' END||fields[i];
		END IF;
		CONTINUE WHEN wanted[i]=ANY(stored);
		INSERT INTO %2$s VALUES(NEW.id,names[i],keys[i],uniques[i]::int) ON CONFLICT DO NOTHING;
		CONTINUE WHEN FOUND OR NOT uniques[i];
		SELECT execution_id,xmin INTO holder,writer FROM %2$s WHERE name=names[i] AND value=keys[i] AND is_unique=1;
		CONTINUE WHEN holder=NEW.id;
		EXECUTE format('SELECT data FROM %%s WHERE id=$1 AND definition_id=$2',coalesce(pg_partition_root(TG_RELID),TG_RELID::regclass))
			INTO document USING holder,NEW.definition_id;
		context:=CASE %6$s(document,'context') WHEN 'object' THEN %5$s(replace(replace(document,'\\','\u005c'),'\u0000','nul-5c1e7b0a93d4f268'),'context')::json END;
		IF NOT EXISTS(SELECT 1 FROM %1$s f CROSS JOIN LATERAL (WITH RECURSIVE r(steps,object,value,room,place,is_empty) AS (SELECT f.steps COLLATE "C",NULL::json,'' COLLATE "C",1024,0,true UNION ALL SELECT substr(r.steps,strpos(r.steps,';')+1),CASE WHEN substr(r.steps,1,1)='o' THEN CASE json_typeof(e.value) WHEN 'object' THEN e.value ELSE '{}' END END,CASE WHEN substr(r.steps,1,1)='o' THEN r.value ELSE r.value||(SELECT CASE WHEN substr(r.steps,1,1) IN ('s','l') THEN replace(coalesce(CASE substr(r.steps,1,1) WHEN 'l' THEN lower(t) ELSE t END,''),chr(1),chr(1)||chr(2))||chr(1)||chr(1) WHEN substr(r.steps,1,1)='t' THEN (SELECT CAST(20000000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*((make_date(substr(z,1,4)::int+400,substr(z,6,2)::int,1)-make_date(401,1,1)+CAST(substr(z,9,2) AS BIGINT)-1)*86400+CAST(substr(z,12,2) AS BIGINT)*3600+CAST(substr(z,15,2) AS BIGINT)*60+CAST(substr(z,18,2) AS BIGINT)-CAST(substr(z,length(z)-5,1)||'60' AS BIGINT)*(CAST(substr(z,length(z)-4,2) AS BIGINT)*60+CAST(substr(z,length(z)-1,2) AS BIGINT))) AS TEXT)||CAST(20000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*CAST(substr(ltrim(substr(z,20,length(z)-25),'.')||'000000000',1,9) AS BIGINT) AS TEXT) FROM (SELECT replace(coalesce(t,'0001-01-01T00:00:00Z'),'Z','+00:00') AS z OFFSET 0) z WHERE z~'^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-4]):[0-5]\d:[0-5]\d\.?\d*[-+]\d\d:\d\d$') WHEN NOT json_typeof(e.value)='string' THEN (SELECT CASE WHEN digits LIKE '0%%' THEN '2000000000000020000000000' WHEN abs(power)<=400 THEN CAST(20000000000000+sign*(CAST(500+power AS BIGINT)*10000000000+CAST(substr(digits,1,10) AS BIGINT)) AS TEXT)||CAST(20000000000+sign*CAST(substr(digits,11,10) AS BIGINT) AS TEXT) END FROM (SELECT sign,ltrim(replace(mantissa,'.',''),'0')||'00000000000000000000' AS digits,exponent+strpos(mantissa||'.','.')-1-length(replace(mantissa,'.',''))+length(ltrim(replace(mantissa,'.',''),'0')) AS power FROM (SELECT sign,substr(n,1,strpos(n||'e','e')-1) AS mantissa,coalesce(CAST(nullif(substr(n,strpos(n||'e','e')+1),'') AS NUMERIC),0) AS exponent FROM (SELECT ltrim(lower(coalesce(t,'0')),'-') AS n,CASE WHEN t LIKE '-%%' THEN -1 ELSE 1 END*CAST(substr(r.steps,2,1)||'1' AS BIGINT) AS sign OFFSET 0) a OFFSET 0) b OFFSET 0) c) END FROM (SELECT (CASE WHEN json_typeof(e.value)='boolean' THEN (e.value::text='true')::int::text ELSE e.value#>>'{}' END COLLATE "C") AS t OFFSET 0) t WHERE json_typeof(e.value) NOT IN ('object','array')) END,r.room+CASE WHEN substr(r.steps,1,1)='o' THEN 0 WHEN substr(r.steps,1,1) IN ('s','l') THEN 2 ELSE 25 END,r.place+(e.ordinality::int-1),json_typeof(e.value)='null' OR json_typeof(e.value)='string' AND (CASE WHEN json_typeof(e.value)='boolean' THEN (e.value::text='true')::int::text ELSE e.value#>>'{}' END COLLATE "C")='' FROM r CROSS JOIN LATERAL (SELECT (SELECT m.value FROM json_each(coalesce(r.object,context)) WITH ORDINALITY m WHERE m.key~('^'||substr(r.steps,4,strpos(r.steps,';')-4)||'$') AND json_typeof(m.value)<>'null' ORDER BY m.ordinality DESC LIMIT 1) AS value OFFSET 0) m CROSS JOIN LATERAL json_array_elements(CASE WHEN NOT substr(r.steps,3,1)='*' THEN json_build_array(m.value) WHEN json_typeof(m.value)<>'array' THEN '[{}]' ELSE m.value END) WITH ORDINALITY e WHERE true AND r.steps<>'' AND (e.ordinality::int-1)<=100) SELECT coalesce(value,'') AS value,CASE WHEN value IS NULL THEN 5 WHEN place=100 THEN 4 WHEN strpos(value,'nul-5c1e7b0a93d4f268')>0 THEN 3 WHEN octet_length(value)>room THEN 2 WHEN is_empty THEN 0 ELSE 1 END AS verdict FROM r WHERE steps='') k WHERE f.name=names[i] AND k.value=keys[i] AND k.verdict=1) THEN
			DELETE FROM %2$s WHERE execution_id=holder AND name||''=names[i] AND value||''=keys[i] AND xmin=writer;
			INSERT INTO %2$s VALUES(NEW.id,names[i],keys[i],uniques[i]::int) ON CONFLICT DO NOTHING;
			CONTINUE WHEN FOUND;
			holder:=NULL;
		END IF;
		RAISE unique_violation USING MESSAGE='quorate: another record has this key in the field '||fields[i]||CASE WHEN holder IS NULL OR EXISTS(SELECT 1 FROM %4$s l WHERE l.execution_id=holder AND l.name||''='.expires' AND l.value<>'') THEN ' (unless that record has expired)' ELSE '' END;
	END LOOP;
	RETURN NULL;
END$$,
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_sorted_fields'::regclass)||'.quorate_sorted_fields',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_sorted_keys'::regclass)||'.quorate_sorted_keys',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_keys_changed'::regclass)||'.quorate_keys_changed',
(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_labels'::regclass)||'.quorate_labels',
(SELECT pronamespace::regnamespace FROM pg_proc WHERE oid='quorate_json(text,text)'::regprocedure)||'.quorate_json',
(SELECT pronamespace::regnamespace FROM pg_proc WHERE oid='quorate_json_type(text,text)'::regprocedure)||'.quorate_json_type'));
EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC',signature);
FOR holder IN SELECT a.grantee FROM pg_proc p,aclexplode(p.proacl) a WHERE p.oid=to_regprocedure(signature) AND a.grantee<>p.proowner LOOP
	EXECUTE format('REVOKE ALL ON FUNCTION %s FROM %s CASCADE',signature,holder);
END LOOP;
END$do$;

-- schema
DO $do$DECLARE list text; arguments text; t record;
BEGIN
LOCK TABLE executions IN SHARE ROW EXCLUSIVE MODE;
LOCK TABLE quorate_fields IN SHARE MODE;
SELECT format('ANY(%L::text[])',array_agg(definition_id)),string_agg(quote_literal(definition_id),',') INTO list,arguments
	FROM (SELECT DISTINCT definition_id FROM quorate_fields ORDER BY 1) d;
IF arguments IS NULL THEN
	DROP FUNCTION IF EXISTS quorate_set_keys() CASCADE;
	RETURN;
END IF;
FOR t IN VALUES
	('quorate_keys_inserted','INSERT','NEW.definition_id='||list),
	('quorate_keys_deleted','DELETE','OLD.definition_id='||list),
	('quorate_keys_updated','UPDATE OF id,definition_id,data','NEW.definition_id='||list||' OR OLD.definition_id='||list)
LOOP
	EXECUTE format('CREATE OR REPLACE TRIGGER %s AFTER %s ON executions FOR EACH ROW WHEN (%s) EXECUTE FUNCTION quorate_set_keys(%s)',
		t.column1,t.column2,t.column3,arguments);
END LOOP;
EXECUTE format('CREATE OR REPLACE TRIGGER quorate_keys_truncated BEFORE TRUNCATE ON executions EXECUTE FUNCTION quorate_set_keys(%s)',arguments);
END$do$;

-- schema
DO $do$DECLARE list text; arguments text; t record;
BEGIN
LOCK TABLE executions IN SHARE ROW EXCLUSIVE MODE;
LOCK TABLE quorate_sorted_fields IN SHARE MODE;
SELECT format('ANY(%L::text[])',array_agg(definition_id)),string_agg(quote_literal(definition_id),',') INTO list,arguments
	FROM (SELECT DISTINCT definition_id FROM quorate_sorted_fields ORDER BY 1) d;
IF arguments IS NULL THEN
	DROP FUNCTION IF EXISTS quorate_set_sorted_keys() CASCADE;
	RETURN;
END IF;
FOR t IN VALUES
	('quorate_sorted_keys_inserted','INSERT','NEW.definition_id='||list),
	('quorate_sorted_keys_deleted','DELETE','OLD.definition_id='||list),
	('quorate_sorted_keys_updated','UPDATE OF id,definition_id,data','NEW.definition_id='||list||' OR OLD.definition_id='||list)
LOOP
	EXECUTE format('CREATE OR REPLACE TRIGGER %s AFTER %s ON executions FOR EACH ROW WHEN (%s) EXECUTE FUNCTION quorate_set_sorted_keys(%s)',
		t.column1,t.column2,t.column3,arguments);
END LOOP;
EXECUTE format('CREATE OR REPLACE TRIGGER quorate_sorted_keys_truncated BEFORE TRUNCATE ON executions EXECUTE FUNCTION quorate_set_sorted_keys(%s)',arguments);
END$do$;

-- schema
DO $do$DECLARE list text; arguments text; t record;
BEGIN
LOCK TABLE executions IN SHARE ROW EXCLUSIVE MODE;
LOCK TABLE quorate_watched IN SHARE MODE;
SELECT format('ANY(%L::text[])',array_agg(definition_id)),string_agg(quote_literal(definition_id),',') INTO list,arguments
	FROM (SELECT DISTINCT definition_id FROM quorate_watched ORDER BY 1) d;
IF arguments IS NULL THEN
	DROP FUNCTION IF EXISTS quorate_changed() CASCADE;
	RETURN;
END IF;
FOR t IN VALUES
	('quorate_watch_inserted','INSERT','NEW.definition_id='||list),
	('quorate_watch_deleted','DELETE','OLD.definition_id='||list),
	('quorate_watch_updated','UPDATE OF id,definition_id,version,data','NEW.definition_id='||list||' OR OLD.definition_id='||list)
LOOP
	EXECUTE format('CREATE OR REPLACE TRIGGER %s AFTER %s ON executions FOR EACH ROW WHEN (%s) EXECUTE FUNCTION quorate_changed(%s)',
		t.column1,t.column2,t.column3,arguments);
END LOOP;
EXECUTE format('CREATE OR REPLACE TRIGGER quorate_watch_truncated BEFORE TRUNCATE ON executions EXECUTE FUNCTION quorate_changed(%s)',arguments);
END$do$;

-- schema
DROP FUNCTION IF EXISTS quorate_changed() CASCADE;

-- schema
DROP FUNCTION IF EXISTS quorate_set_keys() CASCADE;

-- schema
DROP FUNCTION IF EXISTS quorate_set_sorted_keys() CASCADE;

-- schema
DROP TABLE IF EXISTS quorate_changes;

-- schema
DROP TABLE IF EXISTS quorate_fields;

-- schema
DROP TABLE IF EXISTS quorate_keys;

-- schema
DROP TABLE IF EXISTS quorate_keys_changed;

-- schema
DROP TABLE IF EXISTS quorate_keys_checked;

-- schema
DROP TABLE IF EXISTS quorate_marks;

-- schema
DROP TABLE IF EXISTS quorate_sorted_fields;

-- schema
DROP TABLE IF EXISTS quorate_sorted_keys;

-- schema
DROP TABLE IF EXISTS quorate_watched;

-- DELETE quorate_cache
DELETE FROM quorate_cache WHERE space=?1;

-- DELETE quorate_cache
DELETE FROM quorate_cache WHERE until+0<=?1 AND space=?2 AND key=?3 AND expires=0;

-- DELETE quorate_cache_tags
DELETE
FROM quorate_cache_tags
WHERE ctid=ANY(
  ARRAY(
    SELECT t.ctid
    FROM quorate_cache_tags t CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE t.space=?1 AND t.key BETWEEN ?2 AND ?2
    ORDER BY t.key
  )
)
  AND EXISTS (SELECT 1 FROM quorate_cache WHERE space=?1 AND key=?2 AND version=?3);

-- DELETE quorate_cache_tags
DELETE
FROM quorate_cache_tags
WHERE ctid=ANY(
  ARRAY(
    SELECT t.ctid
    FROM quorate_cache_tags t CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE t.space=?1 AND t.key BETWEEN ?2 AND ?2
    ORDER BY t.key
  )
);

-- DELETE quorate_cache_tags
DELETE
FROM quorate_cache_tags
WHERE ctid=ANY(
  ARRAY(
    SELECT t.ctid
    FROM quorate_cache_tags t CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE t.space=?1 AND t.tag BETWEEN ?2 AND ?2 AND t.key<>''
    ORDER BY t.tag
  )
);

-- DELETE quorate_cache_tags
DELETE FROM quorate_cache_tags WHERE space=?1 AND key<>'';

-- DELETE quorate_cache_tags
DELETE FROM quorate_cache_tags WHERE until+0<=?1 AND space=?2 AND key=?3 AND tag=?4;

-- DELETE quorate_inbox
DELETE FROM quorate_inbox WHERE 1=0;

-- DELETE quorate_limits
DELETE
FROM quorate_limits
WHERE tat+0<=?1 AND ctid=ANY(ARRAY(SELECT ctid FROM quorate_limits WHERE tat<=?1 ORDER BY tat LIMIT ?2));

-- DELETE quorate_limits
DELETE FROM quorate_limits WHERE name=?1 AND key=?2;

-- DELETE quorate_locks
DELETE FROM quorate_locks WHERE name=?1 AND released=?2 AND deadline_us=0 AND fence=0;

-- DELETE quorate_locks
DELETE FROM quorate_locks WHERE name=?1 AND released=?2 AND fence=0;

-- DELETE quorate_locks
DELETE FROM quorate_locks WHERE name=?1 AND version=?2 AND token=?3 AND fence=0;

-- DELETE quorate_rwlock_holders
DELETE
FROM quorate_rwlock_holders
WHERE name=?1
  AND kind='i'
  AND token=?2
  AND EXISTS(SELECT 1 FROM quorate_rwlocks l WHERE l.name=?1 AND l.writer=?2 AND l.deadline_us>0);

-- DELETE quorate_rwlock_holders
DELETE FROM quorate_rwlock_holders WHERE name='~' AND kind='r' AND token=?1 AND (deadline_us<=?2 OR version=?3);

-- DELETE quorate_rwlock_holders
DELETE FROM quorate_rwlock_holders WHERE name=?1 AND (deadline_us<=?2 OR (kind='x' AND deadline_us<=?3));

-- DELETE quorate_rwlock_holders
DELETE FROM quorate_rwlock_holders WHERE name=?1 AND kind IN ('i','r') AND deadline_us<=?2;

-- DELETE quorate_rwlock_holders
DELETE FROM quorate_rwlock_holders WHERE name=?1 AND kind IN ('i','r') AND token=?2;

-- DELETE quorate_rwlock_holders
DELETE FROM quorate_rwlock_holders WHERE name=?1 AND kind='i' AND deadline_us<=?2;

-- DELETE quorate_rwlock_holders
DELETE FROM quorate_rwlock_holders WHERE name=?1 AND kind=?2 AND token=?3 AND version=?4;

-- DELETE quorate_ws_commits
DELETE
FROM quorate_ws_commits
WHERE ctid=ANY(
  ARRAY(
    SELECT page.ctid
    FROM quorate_ws_commits page CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2
    ORDER BY revision
    LIMIT ?3
  )
)
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold<>'erasing');

-- DELETE quorate_ws_commits
DELETE
FROM quorate_ws_commits
WHERE tenant_id=?1
  AND workspace_id=?2
  AND revision=(SELECT revision-?3 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2);

-- DELETE quorate_ws_commits
DELETE FROM quorate_ws_commits WHERE tenant_id=?1 AND workspace_id=?2 AND revision=?3;

-- DELETE quorate_ws_cursors
DELETE
FROM quorate_ws_cursors
WHERE ctid=ANY(
  ARRAY(
    SELECT page.ctid
    FROM quorate_ws_cursors page CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2
    ORDER BY name
    LIMIT ?3
  )
)
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold<>'erasing');

-- DELETE quorate_ws_documents
DELETE
FROM quorate_ws_documents
WHERE ctid=ANY(
  ARRAY(
    SELECT page.ctid
    FROM quorate_ws_documents page CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2
    ORDER BY kind,name
    LIMIT ?3
  )
)
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold<>'erasing');

-- DELETE quorate_ws_documents
DELETE FROM quorate_ws_documents WHERE tenant_id=?1 AND workspace_id=?2 AND kind=?3 AND name=?4;

-- DELETE quorate_ws_documents
DELETE FROM quorate_ws_documents WHERE tenant_id=?1 AND workspace_id=?2 AND kind=?3;

-- DELETE quorate_ws_events
DELETE
FROM quorate_ws_events
WHERE ctid=ANY(
  ARRAY(
    SELECT page.ctid
    FROM quorate_ws_events page CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2
    ORDER BY seq
    LIMIT ?3
  )
)
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold<>'erasing');

-- DELETE quorate_ws_runs
DELETE
FROM quorate_ws_runs
WHERE ctid=ANY(
  ARRAY(
    SELECT page.ctid
    FROM quorate_ws_runs page CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2
    ORDER BY id
    LIMIT ?3
  )
)
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold<>'erasing');

-- DELETE quorate_ws_workspaces
DELETE FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold='erasing';

-- INSERT quorate_cache
INSERT INTO quorate_cache (space,key,value,expires,until,took,version,written)
SELECT ?1,?2,?3,?4,?5,?6,?7,?8
WHERE (
  SELECT COALESCE(
    max(
      (
        SELECT t.mark
        FROM quorate_cache_tags t CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE t.space=?1 AND t.tag BETWEEN w.tag AND w.tag
        ORDER BY t.tag,t.key
        LIMIT 1
      )
    ),
      0
  ) AS mark
  FROM unnest(ARRAY['*',?11,?12]) w(tag)
)<=?9
ON CONFLICT(space,key) DO UPDATE
SET value=excluded.value, expires=excluded.expires, until=excluded.until, took=excluded.took,
version=excluded.version,
  written=excluded.written
WHERE quorate_cache.version=?10;

-- INSERT quorate_cache
INSERT INTO quorate_cache (space,key,value,expires,until,took,version,written)
VALUES (?1,?2,?3,?4,?5,?6,?7,?8)
ON CONFLICT(space,key) DO UPDATE
SET value=excluded.value, expires=excluded.expires, until=excluded.until, took=excluded.took,
version=excluded.version,
  written=excluded.written;

-- INSERT quorate_cache_tags
INSERT INTO quorate_cache_tags (space,tag,key,mark,until)
SELECT space,?4,key,0,until
FROM quorate_cache
WHERE space=?1 AND key=?2 AND version=?3
ON CONFLICT(space,tag,key) DO UPDATE
SET until=excluded.until;

-- INSERT quorate_cache_tags
INSERT INTO quorate_cache_tags (space,tag,key,mark,until)
VALUES (
  ?1,?2,'',
    (
      SELECT COALESCE(
        max(
          (
            SELECT t.mark
            FROM quorate_cache_tags t CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE t.space=?1 AND t.tag BETWEEN w.tag AND w.tag
            ORDER BY t.tag,t.key
            LIMIT 1
          )
        ),
          0
      ) AS mark
      FROM unnest(ARRAY['']) w(tag)
    ),
    ?3
)
ON CONFLICT(space,tag,key) DO UPDATE
SET mark=excluded.mark, until=excluded.until;

-- INSERT quorate_cache_tags
INSERT INTO quorate_cache_tags (space,tag,key,mark,until)
VALUES (?1,'','',?2,?3)
ON CONFLICT(space,tag,key) DO UPDATE
SET mark=quorate_cache_tags.mark+excluded.mark;

-- INSERT quorate_cache_tags
INSERT INTO quorate_cache_tags (space,tag,key,mark,until)
VALUES (?1,?2,?3,0,?4)
ON CONFLICT(space,tag,key) DO UPDATE
SET until=excluded.until;

-- INSERT quorate_elections
INSERT INTO quorate_elections (name,holder,lease,acquired,renewed,expires,transitions,term,version,metadata)
VALUES (?1,?2,?3,?4,?4,?5,0,CASE WHEN ?6<?4 THEN ?4 ELSE ?6+1 END,1,?7)
ON CONFLICT(name) DO UPDATE
SET
 acquired=CASE
  WHEN quorate_elections.holder=?2 AND quorate_elections.term=?9 THEN quorate_elections.acquired ELSE excluded.acquired
END,
  transitions=CASE WHEN quorate_elections.holder=?2 THEN quorate_elections.transitions ELSE quorate_elections.transitions+1 END,
  term=CASE
    WHEN quorate_elections.holder=?2 AND quorate_elections.term=?9 THEN quorate_elections.term
    WHEN quorate_elections.term<excluded.term THEN excluded.term
    ELSE quorate_elections.term+1
  END,
  renewed=CASE WHEN quorate_elections.holder=?2 AND quorate_elections.renewed>?4 THEN quorate_elections.renewed ELSE ?4 END,
  expires=CASE WHEN quorate_elections.holder=?2 AND quorate_elections."expires">?5 THEN quorate_elections."expires" ELSE ?5 END,
  holder=excluded.holder, lease=excluded.lease,
 version=quorate_elections.version+1, metadata=excluded.metadata
WHERE (quorate_elections.holder=?2 AND quorate_elections."expires">?8)
  OR (
    ?9=0
      AND (quorate_elections.holder<>?2 OR quorate_elections."expires">0)
      AND (quorate_elections."expires"<=?8 OR (quorate_elections.version=?10 AND quorate_elections.holder=?11))
  )
RETURNING holder,lease,acquired,renewed,expires,transitions,term,version,metadata,expires-?4 AS remaining;

-- INSERT quorate_limits
INSERT INTO quorate_limits (name,key,tat,stamp,granted)
VALUES (?1,?2,?3+?4*?6,?3,?6)
ON CONFLICT(name,"key") DO UPDATE
SET
 tat=CASE WHEN quorate_limits.stamp>?3 AND quorate_limits.stamp<=?7 THEN quorate_limits.stamp ELSE ?3 END+least(
  ?5,
    greatest(
      0,quorate_limits.tat-CASE WHEN quorate_limits.stamp>?3 AND quorate_limits.stamp<=?7 THEN quorate_limits.stamp ELSE ?3 END
    )
)+?4*least(
  ?6,
    (
      ?5-least(
        ?5,
          greatest(
            0,
              quorate_limits.tat-CASE
                WHEN quorate_limits.stamp>?3 AND quorate_limits.stamp<=?7 THEN quorate_limits.stamp ELSE ?3
              END
          )
      )
    )/?4
),
  granted=least(
    ?6,
      (
        ?5-least(
          ?5,
            greatest(
              0,
                quorate_limits.tat-CASE
                  WHEN quorate_limits.stamp>?3 AND quorate_limits.stamp<=?7 THEN quorate_limits.stamp ELSE ?3
                END
            )
        )
      )/?4
  ),
  stamp=CASE WHEN quorate_limits.stamp>?3 AND quorate_limits.stamp<=?7 THEN quorate_limits.stamp ELSE ?3 END
RETURNING tat,stamp,granted;

-- INSERT quorate_locks
INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us)
SELECT w.key,w.value||?2,'',CAST(?6 AS BIGINT),1,CAST(?3 AS BIGINT),CAST(?4 AS BIGINT)
FROM json_each_text(CAST(?1 AS json)) AS w
ON CONFLICT(name) DO UPDATE
SET token=excluded.token,fence=CASE WHEN quorate_locks.fence<excluded.fence THEN excluded.fence ELSE quorate_locks.fence+1 END,
  version=quorate_locks.version+1,
lease_us=excluded.lease_us,deadline_us=excluded.deadline_us
WHERE quorate_locks.deadline_us<=?5 AND quorate_locks.released<>excluded.token;

-- INSERT quorate_locks
INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us)
VALUES('~','','',0,1,0,0)
ON CONFLICT(name) DO UPDATE
SET version=quorate_locks.version+1;

-- INSERT quorate_locks
INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us)
VALUES(?1,?2,'',0,?8,?3,?5)
ON CONFLICT(name) DO UPDATE
SET
deadline_us=CASE WHEN quorate_locks.token=?2 AND quorate_locks.deadline_us>?5 THEN quorate_locks.deadline_us ELSE ?5 END,
  lease_us=CASE WHEN quorate_locks.token=?2 AND quorate_locks.deadline_us>?4 THEN quorate_locks.lease_us ELSE ?3 END,
token=?2,
  version=quorate_locks.version+1
WHERE quorate_locks.released<>?2
  AND (
    quorate_locks.deadline_us<=?4
      OR quorate_locks.token=?2
      OR (quorate_locks.version=?6 AND quorate_locks.token=?7)
      OR quorate_locks.token LIKE '>% '||?2
  )
RETURNING fence;

-- INSERT quorate_locks
INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us)
VALUES(?1,?2,'',?8,1,?3,?5)
ON CONFLICT(name) DO UPDATE
SET
fence=CASE
  WHEN quorate_locks.token=?2 AND quorate_locks.deadline_us>?4 THEN quorate_locks.fence
  ELSE CASE WHEN quorate_locks.fence<excluded.fence THEN excluded.fence ELSE quorate_locks.fence+1 END
END,
  deadline_us=CASE WHEN quorate_locks.token=?2 AND quorate_locks.deadline_us>?5 THEN quorate_locks.deadline_us ELSE ?5 END,
  lease_us=CASE WHEN quorate_locks.token=?2 AND quorate_locks.deadline_us>?4 THEN quorate_locks.lease_us ELSE ?3 END,
token=?2,
  version=quorate_locks.version+1
WHERE quorate_locks.released<>?2
  AND (
    quorate_locks.deadline_us<=?4
      OR quorate_locks.token=?2
      OR (quorate_locks.version=?6 AND quorate_locks.token=?7)
      OR quorate_locks.token LIKE '>% '||?2
  )
RETURNING fence;

-- INSERT quorate_locks
INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us)
VALUES(?1,?3,?8,0,?4,?5,?6)
ON CONFLICT(name) DO UPDATE
SET token=?3,version=quorate_locks.version+1,lease_us=?5,deadline_us=?6,
  released=CASE WHEN quorate_locks.released='' THEN ?8 ELSE quorate_locks.released END
WHERE quorate_locks.version=?2 AND quorate_locks.token=?7;

-- INSERT quorate_migrations
INSERT INTO quorate_migrations(component,version) VALUES(?,?) ON CONFLICT(component,version) DO NOTHING;

-- INSERT quorate_rwlock_holders
INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)
SELECT ?1,'i',?2,1,?3,?4,l.generation
FROM quorate_rwlocks l
WHERE l.name=?1
  AND (l.writer<>?2 OR l.deadline_us=0)
  AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
ON CONFLICT(name,kind,token) DO UPDATE
SET version=quorate_rwlock_holders.version+1,
  deadline_us=CASE WHEN quorate_rwlock_holders.deadline_us>?4 THEN quorate_rwlock_holders.deadline_us ELSE ?4 END;

-- INSERT quorate_rwlock_holders
INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)
SELECT ?1,'r',?2,1,?3,?4,l.generation
FROM quorate_rwlocks l
WHERE l.name=?1
  AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
  AND l.deadline_us=0
  AND (
    ?5=1
      OR EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='r' AND h.token=?2)
      OR NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='i')
  )
ON CONFLICT(name,kind,token) DO UPDATE
SET version=quorate_rwlock_holders.version+1,generation=excluded.generation,
  deadline_us=CASE WHEN quorate_rwlock_holders.deadline_us>?4 THEN quorate_rwlock_holders.deadline_us ELSE ?4 END
RETURNING generation;

-- INSERT quorate_rwlock_holders
INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)
SELECT ?1,'r',?2,1,?3,?4,l.generation
FROM quorate_rwlocks l
WHERE l.name=?1
  AND l.deadline_us>0
  AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
ON CONFLICT(name,kind,token) DO UPDATE
SET version=quorate_rwlock_holders.version+1,
  deadline_us=CASE WHEN quorate_rwlock_holders.deadline_us>?4 THEN quorate_rwlock_holders.deadline_us ELSE ?4 END;

-- INSERT quorate_rwlock_holders
INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)
SELECT ?1,'r',?2,1,?3,?4,l.generation
FROM quorate_rwlocks l
WHERE l.name=?1
  AND l.released=?2
  AND l.writer=''
  AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
ON CONFLICT(name,kind,token) DO UPDATE
SET version=quorate_rwlock_holders.version+1,
  deadline_us=CASE WHEN quorate_rwlock_holders.deadline_us>?4 THEN quorate_rwlock_holders.deadline_us ELSE ?4 END;

-- INSERT quorate_rwlock_holders
INSERT INTO quorate_rwlock_holders(name,kind,token,version,lease_us,deadline_us,generation)
VALUES(?1,'x',?2,1,?3,?4,0)
ON CONFLICT(name,kind,token) DO NOTHING;

-- INSERT quorate_rwlocks
INSERT INTO quorate_rwlocks(name,writer,released,version,lease_us,deadline_us,generation,poisoned)
VALUES(?1,'','',1,0,0,0,0)
ON CONFLICT(name) DO UPDATE
SET
version=quorate_rwlocks.version+CASE
  WHEN quorate_rwlocks.deadline_us>0
    AND (quorate_rwlocks.deadline_us<=?2 OR (quorate_rwlocks.version=?3 AND quorate_rwlocks.writer=?4))
    THEN 1
  ELSE 0
END,
  deadline_us=CASE
    WHEN quorate_rwlocks.deadline_us<=?2 OR (quorate_rwlocks.version=?3 AND quorate_rwlocks.writer=?4) THEN 0
    ELSE quorate_rwlocks.deadline_us
  END;

-- INSERT quorate_schedules
INSERT INTO quorate_schedules (name,fired,claimed_by)
SELECT ?1,?2,?3
WHERE ?2<=?4
ON CONFLICT(name) DO UPDATE
SET fired=excluded.fired, claimed_by=excluded.claimed_by
WHERE quorate_schedules.fired<excluded.fired
  OR (quorate_schedules.fired=excluded.fired AND quorate_schedules.claimed_by=excluded.claimed_by);

-- INSERT quorate_schedules
INSERT INTO quorate_schedules (name,fired,claimed_by) VALUES (?1,?2,'') ON CONFLICT(name) DO NOTHING;

-- INSERT quorate_schema
INSERT INTO quorate_schema(id,version)
VALUES(1,?)
ON CONFLICT(id) DO UPDATE
SET version=excluded.version
WHERE excluded.version>quorate_schema.version;

-- INSERT quorate_ws_commits
INSERT INTO quorate_ws_commits(tenant_id,workspace_id,revision,token)
SELECT tenant_id,workspace_id,revision,hold
FROM quorate_ws_workspaces
WHERE tenant_id=?1 AND workspace_id=?2 AND hold=?3
ON CONFLICT DO NOTHING;

-- INSERT quorate_ws_commits
INSERT INTO quorate_ws_commits(tenant_id,workspace_id,revision,token) VALUES(?1,?2,?3,?4);

-- INSERT quorate_ws_cursors
INSERT INTO quorate_ws_cursors(tenant_id,workspace_id,name,seq)
SELECT '',?3,'erasures',?4
FROM quorate_ws_workspaces
WHERE tenant_id=?1 AND workspace_id=?2 AND hold='erasing'
ON CONFLICT(tenant_id,workspace_id,name) DO UPDATE
SET seq=excluded.seq
WHERE quorate_ws_cursors.seq<excluded.seq;

-- INSERT quorate_ws_cursors
INSERT INTO quorate_ws_cursors(tenant_id,workspace_id,name,seq)
SELECT ?1,?2,?5,?4
WHERE NOT (
  EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold='erasing')
    OR coalesce((SELECT seq FROM quorate_ws_cursors WHERE tenant_id='' AND workspace_id=?3 AND name='erasures'),0)>0
      AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND head_seq>=?4)
)
ON CONFLICT(tenant_id,workspace_id,name) DO UPDATE
SET seq=excluded.seq
WHERE quorate_ws_cursors.seq<excluded.seq;

-- INSERT quorate_ws_documents
INSERT INTO quorate_ws_documents(tenant_id,workspace_id,kind,name,body)
VALUES(?1,?2,?3,?4,?5)
ON CONFLICT(tenant_id,workspace_id,kind,name) DO UPDATE
SET body=excluded.body;

-- INSERT quorate_ws_events
INSERT INTO quorate_ws_events(tenant_id,workspace_id,zone,seq,ts,token,event_id,event_type,headers,event)
SELECT ?1,?2,?4,w.head_seq-?5,w.head_ts,?6,?7,?8,?9,?10
FROM quorate_ws_workspaces w
WHERE w.tenant_id=?1 AND w.workspace_id=?2 AND w.token=?3
ON CONFLICT DO NOTHING;

-- INSERT quorate_ws_workspaces
INSERT INTO quorate_ws_workspaces(tenant_id,workspace_id,revision,token,head_seq,head_ts,hold,hold_us)
VALUES(?1,?2,0,'',0,0,'',0)
ON CONFLICT(tenant_id,workspace_id) DO UPDATE
SET head_seq=quorate_ws_workspaces.head_seq;

-- SELECT
SELECT 1 AS one WHERE to_regclass('quorate_fields') IS NOT NULL;

-- SELECT
SELECT 1 AS one WHERE to_regclass('quorate_sorted_fields') IS NOT NULL;

-- SELECT
SELECT 1 AS one WHERE to_regclass('quorate_watched') IS NOT NULL;

-- SELECT json_each_text
SELECT coalesce(string_agg(b.word||':'||b.bits,' ' ORDER BY b.word),'') AS tied
FROM (
  SELECT l.n/63 AS word,bit_or(CAST(1 AS BIGINT)<<CAST(l.n%63 AS INTEGER)) AS bits
  FROM json_each_text(CAST(?2 AS json)) AS w,
    LATERAL (
      SELECT CAST(substr(quorate_locks.token,1,29) AS BIGINT) AS n
      FROM quorate_locks
      WHERE quorate_locks.name>=w.key
        AND quorate_locks.name<=w.value
        AND quorate_locks.deadline_us>=9000000000000000
        AND substr(quorate_locks.token,31)=?1 OFFSET 0
    ) AS l
  GROUP BY 1
) AS b;

-- SELECT outbox
SELECT q.n,greatest((SELECT max(seq) FROM outbox WHERE seq>q.n)),false,(extract(epoch FROM clock_timestamp())*1000000)::bigint
FROM (SELECT (SELECT last_value-(NOT is_called)::int FROM outbox_seq_seq) AS n OFFSET 0) q;

-- SELECT pg_attribute
SELECT 1 AS one FROM pg_attribute WHERE attrelid=to_regclass(?1) AND attname=?2 AND NOT attisdropped;

-- SELECT pg_attribute
SELECT w.tab,w.col,s.seqrelid::regclass::text,has_sequence_privilege(s.seqrelid,'SELECT'),
  has_sequence_privilege(s.seqrelid,'USAGE'),has_sequence_privilege(s.seqrelid,'UPDATE'),
  w.jumps AND a.atttypid='int8'::regtype AND s.seqmax>1e17,has_table_privilege(to_regclass('quorate_migrations'),'SELECT'),
  has_table_privilege(to_regclass('quorate_migrations'),'INSERT'),has_table_privilege(to_regclass('quorate_sent'),'SELECT'),
  has_table_privilege(to_regclass('executions'),'SELECT') AND has_table_privilege(to_regclass('quorate_locks'),'SELECT')
FROM (
  VALUES('quorate_inbox','seq',true),('outbox','seq',true),('spawns','seq',true),('quorate_received','n',false)
) w(tab,col,jumps)
  JOIN pg_attribute a ON a.attrelid=to_regclass(w.tab) AND a.attname=w.col
  JOIN pg_sequence s ON s.seqrelid=pg_get_serial_sequence(a.attrelid::regclass::text,a.attname)::regclass
WHERE has_table_privilege(a.attrelid,'SELECT')
  AND to_regclass('quorate_inbox') IS NOT NULL
  AND to_regclass('quorate_copy') IS NULL
ORDER BY w.tab;

-- SELECT pg_class
SELECT 1 AS one FROM pg_class WHERE oid=to_regclass(?1);

-- SELECT pg_class
SELECT c.oid::regclass::text AS name
FROM pg_class c JOIN pg_namespace n ON n.oid=c.relnamespace
WHERE (
  c.relname IN ('executions','outbox','processed_events','spawns','timers','trace') OR starts_with(c.relname::text,'quorate_')
)
  AND c.relkind IN ('r','p')
  AND pg_table_is_visible(c.oid)
  AND EXISTS(
    SELECT 1
    FROM pg_stats s
    WHERE s.schemaname=n.nspname
      AND s.tablename=c.relname
      AND (s.most_common_vals IS NOT NULL OR s.histogram_bounds IS NOT NULL) OFFSET 0
  )
ORDER BY 1;

-- SELECT pg_class
SELECT c.relname::text AS name
FROM pg_class c
WHERE pg_table_is_visible(c.oid)
UNION ALL
SELECT c.relname||'.'||a.attname
FROM pg_class c JOIN pg_attribute a ON a.attrelid=c.oid AND a.attnum>0 AND NOT a.attisdropped
WHERE c.relkind IN ('r','p')
  AND c.relname IN ('executions','outbox','processed_events','timers','spawns','trace','quorate_inbox')
  AND pg_table_is_visible(c.oid)
UNION ALL
SELECT t.tgname::text
FROM pg_trigger t
WHERE t.tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox')) AND NOT t.tgisinternal
UNION ALL
SELECT p.proname::text
FROM pg_proc p
WHERE p.proname IN (
  'quorate_deleted','quorate_drop_stream','quorate_json','quorate_json_type','quorate_micros','quorate_others','quorate_receive',
    'quorate_relabel','quorate_removed','quorate_send','quorate_value'
)
  AND pg_function_is_visible(p.oid)
UNION ALL
SELECT 'elsewhere:'||c.relname
FROM pg_class c JOIN pg_namespace n ON n.oid=c.relnamespace
WHERE c.relname IN ('executions','outbox','processed_events','timers','spawns','trace','quorate_inbox')
  AND pg_table_is_visible(c.oid)
  AND n.nspname<>current_schema()
  AND current_setting('search_path') NOT LIKE '"$user"%'
UNION ALL
SELECT 'invalid:'||c.relname
FROM pg_index i JOIN pg_class c ON c.oid=i.indexrelid
WHERE i.indrelid=to_regclass('quorate_inbox') AND NOT i.indisvalid
UNION ALL
SELECT 'executions.quorate_executions_id'
FROM pg_attribute a JOIN pg_collation l ON l.oid=a.attcollation
WHERE a.attrelid=to_regclass('executions') AND a.attname='id' AND l.collname='C'
UNION ALL
SELECT 'executions.quorate_executions_id'
WHERE to_regclass('quorate_executions_id') IS NOT NULL
UNION ALL
SELECT 'moved:functions'
FROM (
  SELECT p.oid::regprocedure AS signature,p.proconfig AS settings,
    ARRAY(
      SELECT c.relnamespace::regnamespace::text
      FROM unnest(f.tables) WITH ORDINALITY t(name,place) JOIN pg_class c ON c.oid=to_regclass(t.name)
      ORDER BY t.place
    ) AS schemas
  FROM (
    VALUES('quorate_removed',ARRAY['quorate_checkpoints','quorate_inbox']),('quorate_others',NULL),('quorate_relabel',NULL)
  ) f(name,tables)
    JOIN pg_proc p ON p.proname=f.name::name
  WHERE (
    pg_function_is_visible(p.oid)
      OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox')))
  )
) m,
  unnest(m.schemas) needed
WHERE NOT EXISTS(
  SELECT 1
  FROM unnest(m.settings) setting
  WHERE starts_with(setting,'search_path=') AND strpos(', '||substr(setting,13)||',',', '||needed||',')>0
)
UNION ALL
SELECT 'moved:functions'
FROM (
  VALUES('quorate_receive','quorate_received'),('quorate_deleted','quorate_journal'),('quorate_deleted','quorate_history'),
    ('quorate_drop_stream','quorate_streams'),('quorate_drop_stream','quorate_inbox'),('quorate_drop_stream','executions'),
    ('quorate_send','quorate_inbox'),('quorate_send','quorate_sent'),('quorate_set_keys','quorate_fields'),
    ('quorate_set_keys','quorate_keys'),('quorate_set_keys','quorate_keys_changed'),('quorate_set_keys','quorate_labels'),
    ('quorate_set_sorted_keys','quorate_sorted_fields'),('quorate_set_sorted_keys','quorate_sorted_keys'),
    ('quorate_set_sorted_keys','quorate_keys_changed'),('quorate_set_sorted_keys','quorate_labels'),
    ('quorate_changed','quorate_changes'),('quorate_changed','executions')
) d(function,name)
  JOIN pg_proc p ON p.proname=d.function::name
  JOIN pg_class c ON c.oid=to_regclass(d.name)
WHERE (
  pg_function_is_visible(p.oid)
    OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox')))
)
  AND strpos(p.prosrc,' '||c.relnamespace::regnamespace||'.'||d.name)=0
UNION ALL
SELECT 'outdated:'||name
FROM (
  SELECT c.relname::text AS name,c.relowner AS owner
  FROM pg_class c JOIN pg_rewrite r ON r.ev_class=c.oid AND r.rulename='_RETURN'
  WHERE c.oid IN (to_regclass('quorate_jobs'),to_regclass('quorate_job_history'),to_regclass('quorate_demand'))
    AND strpos(substr(r.ev_action::text,1,20000),'kept_out')=0
  UNION ALL
  SELECT proname::text,proowner
  FROM pg_proc
  WHERE proname='quorate_send' AND pg_function_is_visible(oid) AND strpos(prosrc,'kept_out')=0
) u
WHERE pg_has_role(owner,'USAGE');

-- SELECT pg_class
SELECT c.relname::text AS name
FROM pg_class c JOIN pg_namespace n ON n.oid=c.relnamespace
WHERE c.relname LIKE 'quorate%' AND n.nspname<>current_schema() AND pg_table_is_visible(c.oid);

-- SELECT pg_class
SELECT i.relnamespace::regnamespace||'.quorate_inbox' AS inbox,s.relnamespace::regnamespace||'.quorate_sent' AS sent,
  (SELECT e.relnamespace::regnamespace||'.executions' FROM pg_class e WHERE e.oid=to_regclass('executions')) AS executions,
  (pg_identify_object('pg_proc'::regclass,to_regprocedure('quorate_json(text,text)'),0)).schema||'.quorate_json' AS json_function
FROM pg_class i,pg_class s
WHERE i.oid='quorate_inbox'::regclass AND s.oid='quorate_sent'::regclass;

-- SELECT pg_index
SELECT 1 AS one FROM pg_index WHERE indrelid=to_regclass('executions') AND indisunique;

-- SELECT pg_trigger
SELECT d.definition_id AS id,
  CASE
    WHEN (
      SELECT count(*)
      FROM pg_trigger
      WHERE tgrelid='executions'::regclass
        AND tgname IN (
          'quorate_sorted_keys_inserted','quorate_sorted_keys_deleted','quorate_sorted_keys_updated',
            'quorate_sorted_keys_truncated'
        )
        AND tgenabled IN ('O','A')
        AND position(
          decode('00','hex')||convert_to(d.definition_id,getdatabaseencoding())||decode('00','hex') IN decode('00','hex')||tgargs
        )>0
    )=4
      THEN 1
    ELSE 0
  END AS served,
  CASE WHEN false THEN 1 ELSE 0 END AS outdated
FROM (SELECT DISTINCT definition_id FROM quorate_sorted_fields) d
ORDER BY 1;

-- SELECT pg_trigger
SELECT d.definition_id AS id,
  CASE
    WHEN (
      SELECT count(*)
      FROM pg_trigger
      WHERE tgrelid='executions'::regclass
        AND tgname IN ('quorate_keys_inserted','quorate_keys_deleted','quorate_keys_updated','quorate_keys_truncated')
        AND tgenabled IN ('O','A')
        AND position(
          decode('00','hex')||convert_to(d.definition_id,getdatabaseencoding())||decode('00','hex') IN decode('00','hex')||tgargs
        )>0
    )=4
      THEN 1
    ELSE 0
  END AS served,
  CASE
    WHEN EXISTS(
      SELECT 1
      FROM pg_trigger t
      WHERE t.tgrelid='executions'::regclass
        AND t.tgname='quorate_keys_inserted'
        AND strpos((SELECT p.prosrc FROM pg_proc p WHERE p.oid=t.tgfoid),'json_each')=0
    )
      THEN 1
    ELSE 0
  END AS outdated
FROM (SELECT DISTINCT definition_id FROM quorate_fields) d
ORDER BY 1;

-- SELECT pg_trigger
SELECT d.definition_id AS id,
  CASE
    WHEN (
      SELECT count(*)
      FROM pg_trigger
      WHERE tgrelid='executions'::regclass
        AND tgname IN ('quorate_watch_inserted','quorate_watch_deleted','quorate_watch_updated','quorate_watch_truncated')
        AND tgenabled IN ('O','A')
        AND position(
          decode('00','hex')||convert_to(d.definition_id,getdatabaseencoding())||decode('00','hex') IN decode('00','hex')||tgargs
        )>0
    )=4
      THEN 1
    ELSE 0
  END AS served,
  CASE WHEN false THEN 1 ELSE 0 END AS outdated
FROM (SELECT DISTINCT definition_id FROM quorate_watched) d
ORDER BY 1;

-- SELECT pg_trigger
SELECT f.definition_id AS definition_id,f.field AS field,f.is_unique AS is_unique,f.name AS name,
  CASE
    WHEN (
      SELECT count(*)
      FROM pg_trigger
      WHERE tgrelid='executions'::regclass
        AND tgname IN (
          'quorate_sorted_keys_inserted','quorate_sorted_keys_deleted','quorate_sorted_keys_updated',
            'quorate_sorted_keys_truncated'
        )
        AND tgenabled IN ('O','A')
        AND position(
          decode('00','hex')||convert_to(f.definition_id,getdatabaseencoding())||decode('00','hex') IN decode('00','hex')||tgargs
        )>0
    )=4
      THEN f.ready
    ELSE 0
  END AS ready,
  CASE WHEN false THEN -1 ELSE coalesce((SELECT c.has_gaps FROM quorate_keys_checked c WHERE c.name=f.name),-1) END AS has_gaps
FROM quorate_sorted_fields f
UNION ALL
SELECT f.definition_id AS definition_id,f.field AS field,f.is_unique AS is_unique,f.name AS name,
  CASE
    WHEN (
      SELECT count(*)
      FROM pg_trigger
      WHERE tgrelid='executions'::regclass
        AND tgname IN ('quorate_keys_inserted','quorate_keys_deleted','quorate_keys_updated','quorate_keys_truncated')
        AND tgenabled IN ('O','A')
        AND position(
          decode('00','hex')||convert_to(f.definition_id,getdatabaseencoding())||decode('00','hex') IN decode('00','hex')||tgargs
        )>0
    )=4
      THEN f.ready
    ELSE 0
  END AS ready,
  CASE
    WHEN EXISTS(
      SELECT 1
      FROM pg_trigger t
      WHERE t.tgrelid='executions'::regclass
        AND t.tgname='quorate_keys_inserted'
        AND strpos((SELECT p.prosrc FROM pg_proc p WHERE p.oid=t.tgfoid),'json_each')=0
    )
      THEN -1
    ELSE coalesce((SELECT c.has_gaps FROM quorate_keys_checked c WHERE c.name=f.name),-1)
  END AS has_gaps
FROM quorate_fields f
ORDER BY 1,2,3;

-- SELECT quorate_cache
SELECT 't' AS value,expires,took,version,expires-?3 AS remaining,until-?3 AS reserve,written-?3 AS ahead
FROM quorate_cache
WHERE space=?1 AND key=?2;

-- SELECT quorate_cache
SELECT 1 AS one FROM quorate_cache WHERE 1=0;

-- SELECT quorate_cache
SELECT space,key,expires FROM quorate_cache WHERE until<=?1 ORDER BY until LIMIT ?2;

-- SELECT quorate_cache
SELECT value,expires,took,version,expires-?3 AS remaining,until-?3 AS reserve,written-?3 AS ahead
FROM quorate_cache
WHERE space=?1 AND key=?2;

-- SELECT quorate_cache_tags
SELECT 1 AS one FROM quorate_cache_tags WHERE 1=0;

-- SELECT quorate_cache_tags
SELECT COALESCE(
  max(
    (
      SELECT t.mark
      FROM quorate_cache_tags t CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE t.space=?1 AND t.tag BETWEEN w.tag AND w.tag
      ORDER BY t.tag,t.key
      LIMIT 1
    )
  ),
    0
) AS mark
FROM unnest(ARRAY['*',?2,?3]) w(tag);

-- SELECT quorate_cache_tags
SELECT space,key,tag FROM quorate_cache_tags WHERE until<=?1 ORDER BY until LIMIT ?2;

-- SELECT quorate_changes
SELECT 1 AS one FROM quorate_changes WHERE 1=0;

-- SELECT quorate_elections
SELECT 1 AS one FROM quorate_elections WHERE 1=0;

-- SELECT quorate_elections
SELECT holder,lease,acquired,renewed,expires,transitions,term,version,metadata,expires-?2 AS remaining
FROM quorate_elections
WHERE name=?1;

-- SELECT quorate_fields
SELECT 1 AS one FROM quorate_fields WHERE 1=0;

-- SELECT quorate_inbox
SELECT q.n,
  greatest(
    (SELECT max(seq) FROM quorate_inbox WHERE seq>q.n),
      (
        SELECT max(substr(component,length('sequences from ')+1)::bigint)
        FROM quorate_migrations
        WHERE component~('^'||'sequences from '||'[0-9]{1,18}$')
      ),
      CASE WHEN q.n=0 THEN (SELECT 1 FROM quorate_sent WHERE token<'x' OR token>='y' LIMIT 1) END
  ),
  CASE
    WHEN q.n=0 THEN EXISTS(SELECT FROM executions) AND (SELECT min(name) FROM quorate_locks WHERE name>='~fleet/') LIKE '~fleet/%'
  END,
  (extract(epoch FROM clock_timestamp())*1000000)::bigint
FROM (SELECT (SELECT last_value-(NOT is_called)::int FROM quorate_inbox_seq_seq) AS n OFFSET 0) q;

-- SELECT quorate_keys
SELECT 1 AS one FROM quorate_keys WHERE 1=0;

-- SELECT quorate_keys_changed
SELECT 1 AS one FROM quorate_keys_changed WHERE 1=0;

-- SELECT quorate_keys_checked
SELECT 1 AS one FROM quorate_keys_checked WHERE 1=0;

-- SELECT quorate_limits
SELECT 1 AS one FROM quorate_limits WHERE 1=0;

-- SELECT quorate_limits
SELECT tat-?3 AS gap FROM quorate_limits WHERE name=?1 AND key=?2;

-- SELECT quorate_locks
SELECT 1 AS one FROM quorate_locks WHERE 1=0;

-- SELECT quorate_locks
SELECT name AS name
FROM quorate_locks
WHERE name>=?
  AND name<?
  AND CASE
    WHEN quorate_locks.deadline_us>=9000000000000000
      THEN coalesce(
        (
          SELECT a.deadline_us
          FROM quorate_rwlock_holders a
          WHERE a.name='~' AND a.kind='r' AND a.token=substr(quorate_locks.token,31)
        ),
          0
      )
    ELSE quorate_locks.deadline_us
  END>?;

-- SELECT quorate_locks
SELECT name AS name,released AS label FROM quorate_locks WHERE name>?1 AND name<'ws;' ORDER BY name LIMIT ?2;

-- SELECT quorate_locks
SELECT name,CASE WHEN fence=0 AND token<>'' AND deadline_us<?2 THEN version END AS abandoned,token
FROM quorate_locks
WHERE name>?1
ORDER BY name
LIMIT ?3;

-- SELECT quorate_locks
SELECT name,token,version,lease_us,CASE WHEN deadline_us>?1 THEN 1 ELSE 0 END AS live,fence
FROM quorate_locks
WHERE name>=?2 AND name<?3;

-- SELECT quorate_locks
SELECT token,released,fence,version,lease_us,CASE WHEN deadline_us>?2 THEN 1 ELSE 0 END AS live FROM quorate_locks WHERE name=?1;

-- SELECT quorate_locks
SELECT token,version,lease_us,deadline_us-?2 AS remaining FROM quorate_locks WHERE name=?1;

-- SELECT quorate_locks
SELECT version FROM quorate_locks WHERE name='~';

-- SELECT quorate_marks
SELECT 1 AS one FROM quorate_marks WHERE 1=0;

-- SELECT quorate_migrations
SELECT coalesce(max(quorate_migrations.version),0) AS version FROM quorate_migrations WHERE quorate_migrations.component=?;

-- SELECT quorate_permits
SELECT 1 AS one FROM quorate_permits WHERE 1=0;

-- SELECT quorate_received
SELECT q.n,greatest((SELECT max(n) FROM quorate_received WHERE n>q.n)),false,
  (extract(epoch FROM clock_timestamp())*1000000)::bigint
FROM (SELECT (SELECT last_value-(NOT is_called)::int FROM quorate_received_n_seq) AS n OFFSET 0) q;

-- SELECT quorate_rwlock_holders
SELECT 1 AS one FROM quorate_rwlock_holders WHERE 1=0;

-- SELECT quorate_rwlock_holders
SELECT kind FROM quorate_rwlock_holders WHERE name=?1 AND kind IN ('r','x') AND token=?2 ORDER BY kind;

-- SELECT quorate_rwlock_holders
SELECT kind,token,version,lease_us,CASE WHEN deadline_us>?2 THEN 1 ELSE 0 END AS live
FROM quorate_rwlock_holders
WHERE name=?1 AND kind IN ('i','r');

-- SELECT quorate_rwlock_holders
SELECT name AS name FROM quorate_rwlock_holders WHERE name>=? AND name<? AND name<>'~' AND kind='r' AND deadline_us>?;

-- SELECT quorate_rwlock_holders
SELECT token,version,lease_us,deadline_us-?2 AS remaining FROM quorate_rwlock_holders WHERE name=?1 AND kind='r' AND token=?3;

-- SELECT quorate_rwlock_holders
SELECT token,version,lease_us,deadline_us-?2 AS remaining FROM quorate_rwlock_holders WHERE name=?1 AND kind='r';

-- SELECT quorate_rwlocks
SELECT 1 AS one FROM quorate_rwlocks WHERE 1=0;

-- SELECT quorate_rwlocks
SELECT writer,released,version,lease_us,CASE WHEN deadline_us>?2 THEN 1 ELSE 0 END AS live,generation
FROM quorate_rwlocks
WHERE name=?1;

-- SELECT quorate_schedules
SELECT 1 AS one FROM quorate_schedules WHERE 1=0;

-- SELECT quorate_schedules
SELECT ?2 AS now,(SELECT fired FROM quorate_schedules WHERE name=?1) AS fired;

-- SELECT quorate_schema
SELECT version AS version FROM quorate_schema WHERE id=1;

-- SELECT quorate_sorted_fields
SELECT 1 AS one FROM quorate_sorted_fields WHERE 1=0;

-- SELECT quorate_sorted_keys
SELECT 1 AS one FROM quorate_sorted_keys WHERE 1=0;

-- SELECT quorate_watched
SELECT 1 AS one FROM quorate_watched WHERE 1=0;

-- SELECT quorate_ws_commits
SELECT 1 AS one FROM quorate_ws_commits WHERE 1=0;

-- SELECT quorate_ws_commits
SELECT revision AS revision,head_seq AS head_seq,head_ts AS head_ts,token AS token,hold AS hold,hold_us AS hold_us,
  coalesce(
    (SELECT c.token FROM quorate_ws_commits c WHERE c.tenant_id=?1 AND c.workspace_id=?2 AND c.revision=w.revision),''
  )||coalesce(
    (SELECT e.token||CAST(e.ts AS TEXT) FROM quorate_ws_events e WHERE e.tenant_id=?1 AND e.workspace_id=?2 AND e.seq=w.head_seq),
      ''
  ) AS lineage
FROM quorate_ws_workspaces w
WHERE tenant_id=?1 AND workspace_id=?2;

-- SELECT quorate_ws_cursors
SELECT 1 AS one FROM quorate_ws_cursors WHERE 1=0;

-- SELECT quorate_ws_cursors
SELECT seq AS seq FROM quorate_ws_cursors WHERE tenant_id='' AND workspace_id=?1 AND name='erasures';

-- SELECT quorate_ws_cursors
SELECT seq AS seq FROM quorate_ws_cursors WHERE tenant_id=?1 AND workspace_id=?2 AND name=?3;

-- SELECT quorate_ws_documents
SELECT 1 AS one FROM quorate_ws_documents WHERE 1=0;

-- SELECT quorate_ws_documents
SELECT name AS name,body AS body
FROM (SELECT DISTINCT unnest(ARRAY[?4,?5])) k(value)
  CROSS JOIN LATERAL (
    SELECT e.*
    FROM quorate_ws_documents e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2 AND kind=?3 AND name BETWEEN k.value AND k.value
    ORDER BY name
    LIMIT 1
  ) e;

-- SELECT quorate_ws_documents
SELECT name AS name,body AS body
FROM (SELECT DISTINCT unnest(ARRAY[?4])) k(value)
  CROSS JOIN LATERAL (
    SELECT e.*
    FROM quorate_ws_documents e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2 AND kind=?3 AND name BETWEEN k.value AND k.value
    ORDER BY name
    LIMIT 1
  ) e;

-- SELECT quorate_ws_documents
SELECT name AS name,body AS body FROM quorate_ws_documents WHERE tenant_id=?1 AND workspace_id=?2 AND kind=?3;

-- SELECT quorate_ws_events
SELECT 1 AS one FROM quorate_ws_events WHERE 1=0;

-- SELECT quorate_ws_events
SELECT coalesce(
  (SELECT e.token||CAST(e.ts AS TEXT) FROM quorate_ws_events e WHERE e.tenant_id=?1 AND e.workspace_id=?2 AND e.seq=?4),''
) AS stamp,
  coalesce((SELECT seq FROM quorate_ws_cursors WHERE tenant_id='' AND workspace_id=?3 AND name='erasures'),0) AS erasures;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM (SELECT DISTINCT unnest(ARRAY[?3,?4])) k(value)
  CROSS JOIN LATERAL (
    SELECT e.*
    FROM quorate_ws_events e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2 AND event_id BETWEEN k.value AND k.value
    ORDER BY event_id
    LIMIT 1
  ) e;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM (SELECT DISTINCT unnest(ARRAY[?3,?4])) k(value)
  CROSS JOIN LATERAL (
    SELECT e.*
    FROM quorate_ws_events e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2 AND seq BETWEEN k.value AND k.value
    ORDER BY seq
    LIMIT 1
  ) e;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM (SELECT DISTINCT unnest(ARRAY[?3])) k(value)
  CROSS JOIN LATERAL (
    SELECT e.*
    FROM quorate_ws_events e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2 AND event_id BETWEEN k.value AND k.value
    ORDER BY event_id
    LIMIT 1
  ) e;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM (SELECT DISTINCT unnest(ARRAY[?6,?7])) k(value)
  CROSS JOIN LATERAL (
    SELECT e.*
    FROM quorate_ws_events e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2 AND event_type BETWEEN k.value AND k.value AND seq<?4
    ORDER BY event_type DESC,seq DESC
    LIMIT ?5
  ) e
WHERE true AND seq>?3 AND seq<?4
ORDER BY seq DESC
LIMIT ?5;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM (SELECT DISTINCT unnest(ARRAY[?6,?7])) k(value)
  CROSS JOIN LATERAL (
    SELECT e.*
    FROM quorate_ws_events e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2 AND event_type BETWEEN k.value AND k.value AND seq>?3
    ORDER BY event_type,seq
    LIMIT ?5 OFFSET 0
  ) e
WHERE true AND seq>?3 AND seq<?4
ORDER BY seq
LIMIT ?5;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM (SELECT DISTINCT unnest(ARRAY[?6])) k(value)
  CROSS JOIN LATERAL (
    SELECT e.*
    FROM quorate_ws_events e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2 AND event_type BETWEEN k.value AND k.value AND seq<?4
    ORDER BY event_type DESC,seq DESC
    LIMIT ?5
  ) e
WHERE true AND seq>?3 AND seq<?4
ORDER BY seq DESC
LIMIT ?5;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM (SELECT DISTINCT unnest(ARRAY[?6])) k(value)
  CROSS JOIN LATERAL (
    SELECT e.*
    FROM quorate_ws_events e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE tenant_id=?1 AND workspace_id=?2 AND event_type BETWEEN k.value AND k.value AND seq>?3
    ORDER BY event_type,seq
    LIMIT ?5 OFFSET 0
  ) e
WHERE true AND seq>?3 AND seq<?4
ORDER BY seq
LIMIT ?5;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE tenant_id=?1
  AND workspace_id=?2
  AND seq>?3
  AND seq<=(
    SELECT max(seq)
    FROM (
      SELECT seq,sum(octet_length(event)+octet_length(headers)) OVER (ORDER BY seq) AS total
      FROM quorate_ws_events CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<=?4
    ) totals
    WHERE total<=?5 OR seq=?6
  )
ORDER BY seq;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4
ORDER BY seq
LIMIT ?5;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4
ORDER BY seq DESC
LIMIT ?5;

-- SELECT quorate_ws_runs
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='pending'
    AND r.next_attempt_at<=?1
    AND (
      NOT r.rule IN (?)
        OR NOT EXISTS(
          SELECT 1
          FROM (
            SELECT 1
            FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE h.tenant_id=r.tenant_id
              AND h.workspace_id=r.workspace_id
              AND h.rule=r.rule
              AND h.scope_key=r.scope_key
              AND h.status='pending'
              AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
            ORDER BY h.fired_seq
            LIMIT 1
          ) earlier
        )
          AND NOT EXISTS(
            SELECT 1
            FROM (
              SELECT 1
              FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
              WHERE h.tenant_id=r.tenant_id
                AND h.workspace_id=r.workspace_id
                AND h.rule=r.rule
                AND h.scope_key=r.scope_key
                AND h.status='retrying'
                AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
              ORDER BY h.fired_seq
              LIMIT 1
            ) earlier
          )
          AND NOT EXISTS(
            SELECT 1
            FROM (
              SELECT 1
              FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
              WHERE h.tenant_id=r.tenant_id
                AND h.workspace_id=r.workspace_id
                AND h.rule=r.rule
                AND h.scope_key=r.scope_key
                AND h.status='running'
                AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
              ORDER BY h.fired_seq
              LIMIT 1
            ) earlier
          )
          AND (
            NOT r.rule IN (?)
              OR NOT EXISTS(
                SELECT 1
                FROM (
                  SELECT 1
                  FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
                  WHERE h.tenant_id=r.tenant_id
                    AND h.workspace_id=r.workspace_id
                    AND h.rule=r.rule
                    AND h.scope_key=r.scope_key
                    AND h.status='dead'
                    AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
                  ORDER BY h.fired_seq
                  LIMIT 1
                ) earlier
              )
          )
    )
  ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='retrying'
    AND r.next_attempt_at<=?1
    AND (
      NOT r.rule IN (?)
        OR NOT EXISTS(
          SELECT 1
          FROM (
            SELECT 1
            FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE h.tenant_id=r.tenant_id
              AND h.workspace_id=r.workspace_id
              AND h.rule=r.rule
              AND h.scope_key=r.scope_key
              AND h.status='pending'
              AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
            ORDER BY h.fired_seq
            LIMIT 1
          ) earlier
        )
          AND NOT EXISTS(
            SELECT 1
            FROM (
              SELECT 1
              FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
              WHERE h.tenant_id=r.tenant_id
                AND h.workspace_id=r.workspace_id
                AND h.rule=r.rule
                AND h.scope_key=r.scope_key
                AND h.status='retrying'
                AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
              ORDER BY h.fired_seq
              LIMIT 1
            ) earlier
          )
          AND NOT EXISTS(
            SELECT 1
            FROM (
              SELECT 1
              FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
              WHERE h.tenant_id=r.tenant_id
                AND h.workspace_id=r.workspace_id
                AND h.rule=r.rule
                AND h.scope_key=r.scope_key
                AND h.status='running'
                AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
              ORDER BY h.fired_seq
              LIMIT 1
            ) earlier
          )
          AND (
            NOT r.rule IN (?)
              OR NOT EXISTS(
                SELECT 1
                FROM (
                  SELECT 1
                  FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
                  WHERE h.tenant_id=r.tenant_id
                    AND h.workspace_id=r.workspace_id
                    AND h.rule=r.rule
                    AND h.scope_key=r.scope_key
                    AND h.status='dead'
                    AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
                  ORDER BY h.fired_seq
                  LIMIT 1
                ) earlier
              )
          )
    )
  ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='running' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES
) q
ORDER BY next_attempt_at,tenant_id,workspace_id,position
LIMIT ?2;

-- SELECT quorate_ws_runs
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='pending'
    AND r.next_attempt_at<=?1
    AND (
      NOT r.rule IN (?)
        OR NOT EXISTS(
          SELECT 1
          FROM (
            SELECT 1
            FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE h.tenant_id=r.tenant_id
              AND h.workspace_id=r.workspace_id
              AND h.rule=r.rule
              AND h.scope_key=r.scope_key
              AND h.status='pending'
              AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
            ORDER BY h.fired_seq
            LIMIT 1
          ) earlier
        )
          AND NOT EXISTS(
            SELECT 1
            FROM (
              SELECT 1
              FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
              WHERE h.tenant_id=r.tenant_id
                AND h.workspace_id=r.workspace_id
                AND h.rule=r.rule
                AND h.scope_key=r.scope_key
                AND h.status='retrying'
                AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
              ORDER BY h.fired_seq
              LIMIT 1
            ) earlier
          )
          AND NOT EXISTS(
            SELECT 1
            FROM (
              SELECT 1
              FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
              WHERE h.tenant_id=r.tenant_id
                AND h.workspace_id=r.workspace_id
                AND h.rule=r.rule
                AND h.scope_key=r.scope_key
                AND h.status='running'
                AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
              ORDER BY h.fired_seq
              LIMIT 1
            ) earlier
          )
    )
  ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='retrying'
    AND r.next_attempt_at<=?1
    AND (
      NOT r.rule IN (?)
        OR NOT EXISTS(
          SELECT 1
          FROM (
            SELECT 1
            FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE h.tenant_id=r.tenant_id
              AND h.workspace_id=r.workspace_id
              AND h.rule=r.rule
              AND h.scope_key=r.scope_key
              AND h.status='pending'
              AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
            ORDER BY h.fired_seq
            LIMIT 1
          ) earlier
        )
          AND NOT EXISTS(
            SELECT 1
            FROM (
              SELECT 1
              FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
              WHERE h.tenant_id=r.tenant_id
                AND h.workspace_id=r.workspace_id
                AND h.rule=r.rule
                AND h.scope_key=r.scope_key
                AND h.status='retrying'
                AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
              ORDER BY h.fired_seq
              LIMIT 1
            ) earlier
          )
          AND NOT EXISTS(
            SELECT 1
            FROM (
              SELECT 1
              FROM quorate_ws_runs h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
              WHERE h.tenant_id=r.tenant_id
                AND h.workspace_id=r.workspace_id
                AND h.rule=r.rule
                AND h.scope_key=r.scope_key
                AND h.status='running'
                AND (h.fired_seq,h.position)<(r.fired_seq,r.position)
              ORDER BY h.fired_seq
              LIMIT 1
            ) earlier
          )
    )
  ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='running' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES
) q
ORDER BY next_attempt_at,tenant_id,workspace_id,position
LIMIT ?2;

-- SELECT quorate_ws_runs
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='pending' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='retrying' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='running' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at FETCH FIRST (?2) ROWS WITH TIES
) q
ORDER BY next_attempt_at,tenant_id,workspace_id,position
LIMIT ?2;

-- SELECT quorate_ws_runs
SELECT 1 AS one FROM quorate_ws_runs WHERE 1=0;

-- SELECT quorate_ws_runs
SELECT position AS position,body AS body
FROM quorate_ws_runs CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE tenant_id=?1 AND workspace_id=?2 AND id BETWEEN ?3 AND ?3
ORDER BY id;

-- SELECT quorate_ws_runs
SELECT position AS position,body AS body
FROM quorate_ws_runs CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE tenant_id=?1 AND workspace_id=?2 AND rule=?3 AND scope_key=?4 AND status<'succeeded'
ORDER BY status,fired_seq;

-- SELECT quorate_ws_runs
SELECT position AS position,body AS body
FROM quorate_ws_runs CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE tenant_id=?1 AND workspace_id=?2 AND rule=?3 AND scope_key=?4 AND status>'succeeded'
ORDER BY status,fired_seq;

-- SELECT quorate_ws_runs
SELECT tenant_id AS tenant_id,workspace_id AS workspace_id,body AS body
FROM quorate_ws_runs r
WHERE tenant_id=?1 AND workspace_id=?2 AND status=?3
ORDER BY position DESC
LIMIT ?4;

-- SELECT quorate_ws_runs
SELECT tenant_id AS tenant_id,workspace_id AS workspace_id,body AS body
FROM quorate_ws_runs r CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE tenant_id=?1 AND workspace_id=?2
ORDER BY position DESC
LIMIT ?3;

-- SELECT quorate_ws_runs
SELECT tenant_id AS tenant_id,workspace_id AS workspace_id,body AS body
FROM quorate_ws_runs r CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE tenant_id=?1 AND workspace_id=?2 AND id BETWEEN ?3 AND ?3
ORDER BY id
LIMIT ?4;

-- SELECT quorate_ws_workspaces
SELECT 1 AS one FROM quorate_ws_workspaces WHERE 1=0;

-- SELECT quorate_ws_workspaces
SELECT tenant_id AS tenant_id,workspace_id AS workspace_id FROM quorate_ws_workspaces WHERE head_seq>0;

-- SELECT quorate_ws_workspaces
SELECT w.revision AS revision,c.token AS token
FROM quorate_ws_workspaces w
  LEFT JOIN quorate_ws_commits c ON c.tenant_id=w.tenant_id AND c.workspace_id=w.workspace_id AND c.revision=?3
WHERE w.tenant_id=?1 AND w.workspace_id=?2;

-- SELECT quorate_ws_workspaces
WITH q(tenant_id,workspace_id) AS (VALUES (?1,?2))
SELECT w.tenant_id AS tenant_id,w.workspace_id AS workspace_id,w.head_seq AS head_seq,w.head_ts AS head_ts,w.token AS token,
  w.hold AS hold
FROM q CROSS JOIN quorate_ws_workspaces w
WHERE w.tenant_id=q.tenant_id AND w.workspace_id=q.workspace_id;

-- SELECT spawns
SELECT q.n,greatest((SELECT max(seq) FROM spawns WHERE seq>q.n)),false,(extract(epoch FROM clock_timestamp())*1000000)::bigint
FROM (SELECT (SELECT last_value-(NOT is_called)::int FROM spawns_seq_seq) AS n OFFSET 0) q;

-- UPDATE executions
UPDATE executions
SET quorate_moved=?2
WHERE quorate_moved=0 AND commit_token<>'' AND NOT EXISTS(SELECT 1 FROM quorate_schema s WHERE s.id=1 AND s.version>=?1);

-- UPDATE executions
UPDATE executions SET quorate_listed=-1 WHERE true AND NOT EXISTS(SELECT 1 FROM quorate_schema s WHERE s.id=1 AND s.version>=?1);

-- UPDATE quorate_cache
UPDATE quorate_cache
SET value='', expires=0, until=?3, took=0, version=?4
FROM (
  SELECT t.space,t.key
  FROM quorate_cache_tags t CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE t.space=?1 AND t.tag BETWEEN ?2 AND ?2 AND t.key<>''
  ORDER BY t.tag
) t
WHERE quorate_cache.space=ANY(ARRAY[t.space]) AND quorate_cache.key=t.key;

-- UPDATE quorate_cache
UPDATE quorate_cache SET value='', expires=0, until=?4, took=0 WHERE until+0<=?1 AND space=?2 AND key=?3 AND expires>0;

-- UPDATE quorate_elections
UPDATE quorate_elections
SET expires=0, version=quorate_elections.version+1
WHERE name=?1 AND holder=?2 AND (term=?3 OR ?3=0) AND expires>0;

-- UPDATE quorate_inbox
UPDATE quorate_inbox
SET arrived=?2
WHERE arrived=0
  AND slot<0
  AND parked=0
  AND due NOT IN (1,2)
  AND NOT EXISTS(SELECT 1 FROM quorate_schema s WHERE s.id=1 AND s.version>=?1);

-- UPDATE quorate_inbox
UPDATE quorate_inbox
SET parked=1,due=0,
  error=CASE
    WHEN definition_id='' THEN 'definition_id is empty'
    WHEN execution_id='' THEN 'execution_id is empty'
    WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due
  END
WHERE CASE
  WHEN definition_id='' THEN 'definition_id is empty'
  WHEN execution_id='' THEN 'execution_id is empty'
  WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due
END IS NOT NULL
  AND slot<0
  AND parked=0
  AND due NOT IN (1,2)
  AND NOT EXISTS(SELECT 1 FROM quorate_schema s WHERE s.id=1 AND s.version>=?1);

-- UPDATE quorate_locks
UPDATE quorate_locks
SET released='>'||released||' '||?2
WHERE name=?1 AND deadline_us>0 AND token<>?2 AND NOT (released LIKE '>%');

-- UPDATE quorate_locks
UPDATE quorate_locks
SET token='',released=token,version=version+1,deadline_us=0
FROM json_each_text(CAST(?1 AS json)) AS w
WHERE name=ANY(ARRAY[w.key]) AND token=w.value||?2 AND deadline_us>?3;

-- UPDATE quorate_locks
UPDATE quorate_locks
SET token=?4,released=?2,version=version+1,lease_us=?5,deadline_us=?6
WHERE name=?1 AND token=?2 AND deadline_us>?3;

-- UPDATE quorate_locks
UPDATE quorate_locks
SET token=CASE WHEN released LIKE '>%' AND NOT (released LIKE '>% '||?2) THEN released ELSE '' END,
  deadline_us=CASE WHEN released LIKE '>%' AND NOT (released LIKE '>% '||?2) THEN ?5 ELSE 0 END,lease_us=?4,released=?2,
  version=version+1
WHERE name=?1 AND token=?2 AND deadline_us>?3;

-- UPDATE quorate_locks
UPDATE quorate_locks
SET version=version+1,deadline_us=0
WHERE name=ANY(
  ARRAY(
    SELECT name
    FROM quorate_locks
    WHERE name>=?1
      AND name<=?2
      AND substr(quorate_locks.token,31)=?3
      AND (
        substr(quorate_locks.token,1,29) IN (SELECT json_array_elements_text(CAST(?4 AS json)))
      ) IS TRUE FOR NO KEY UPDATE SKIP LOCKED
  )
);

-- UPDATE quorate_locks
UPDATE quorate_locks
SET version=version+1,deadline_us=0
WHERE name=ANY(
  ARRAY(
    SELECT name
    FROM quorate_locks
    WHERE name>=?1
      AND name<=?2
      AND substr(quorate_locks.token,31)=?3
      AND quorate_locks.deadline_us>=9000000000000000
      AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders WHERE name='~' AND kind='r' AND token=?3) FOR NO KEY UPDATE SKIP LOCKED
  )
);

-- UPDATE quorate_locks
UPDATE quorate_locks
SET version=version+1,deadline_us=9000000000000000,lease_us=1000000000000000
FROM json_each_text(CAST(?1 AS json)) AS w
WHERE name=ANY(ARRAY[w.key]) AND token=w.value||?2 AND deadline_us>?3 AND deadline_us<=lease_us+?4;

-- UPDATE quorate_locks
UPDATE quorate_locks
SET version=version+1,deadline_us=CASE WHEN deadline_us>?4 THEN deadline_us ELSE ?4 END
WHERE name=?1 AND token=?2 AND deadline_us>?3
RETURNING token,deadline_us-?4 AS beyond;

-- UPDATE quorate_locks
UPDATE quorate_locks
SET version=version+1,deadline_us=CASE WHEN deadline_us>lease_us+?2 THEN deadline_us ELSE lease_us+?2 END
WHERE deadline_us>?1 AND name IN (?) AND token IN (?)
RETURNING token,deadline_us-lease_us-?2 AS beyond;

-- UPDATE quorate_locks
UPDATE quorate_locks SET released=substr(released,2,length(released)-length(?2)-2) WHERE name=?1 AND released LIKE '>% '||?2;

-- UPDATE quorate_locks
UPDATE quorate_locks SET token='',version=version+1,deadline_us=0 WHERE name=?1 AND token LIKE '>% '||?2;

-- UPDATE quorate_locks
UPDATE quorate_locks SET token='',version=version+1,deadline_us=0 WHERE name=?1 AND version=?2 AND token=?3;

-- UPDATE quorate_rwlock_holders
UPDATE quorate_rwlock_holders
SET kind='x',version=version+1,deadline_us=?4
WHERE name=?1 AND kind='r' AND token=?2 AND deadline_us>?3;

-- UPDATE quorate_rwlock_holders
UPDATE quorate_rwlock_holders
SET version=version+1,deadline_us=CASE WHEN deadline_us>?4 THEN deadline_us ELSE ?4 END
WHERE name=?1 AND kind='r' AND token=?2 AND deadline_us>?3
RETURNING token,deadline_us-?4 AS beyond;

-- UPDATE quorate_rwlock_holders
UPDATE quorate_rwlock_holders
SET version=version+1,deadline_us=lease_us+?4
FROM json_each_text(CAST(?1 AS json)) AS w
WHERE name=ANY(ARRAY[w.key]) AND token=w.value||?2 AND kind='r' AND deadline_us>?3 AND deadline_us<=lease_us+?4;

-- UPDATE quorate_rwlock_holders
UPDATE quorate_rwlock_holders
SET version=version+1,deadline_us=lease_us+?4
WHERE name='~'
  AND kind='r'
  AND token=?1
  AND deadline_us>?3
  AND deadline_us<=lease_us+?4
  AND ?5=(
    SELECT coalesce(string_agg(b.word||':'||b.bits,' ' ORDER BY b.word),'') AS tied
    FROM (
      SELECT l.n/63 AS word,bit_or(CAST(1 AS BIGINT)<<CAST(l.n%63 AS INTEGER)) AS bits
      FROM json_each_text(CAST(?2 AS json)) AS w,
        LATERAL (
          SELECT CAST(substr(quorate_locks.token,1,29) AS BIGINT) AS n
          FROM quorate_locks
          WHERE quorate_locks.name>=w.key
            AND quorate_locks.name<=w.value
            AND quorate_locks.deadline_us>=9000000000000000
            AND substr(quorate_locks.token,31)=?1 OFFSET 0
        ) AS l
      GROUP BY 1
    ) AS b
  );

-- UPDATE quorate_rwlocks
UPDATE quorate_rwlocks
SET
generation=CASE WHEN writer=?2 AND deadline_us>0 THEN generation WHEN generation<?5 THEN ?5 ELSE generation+1 END,
  poisoned=CASE WHEN writer=?2 AND deadline_us>0 THEN poisoned WHEN writer<>'' THEN 1 ELSE 0 END,
  deadline_us=CASE WHEN writer=?2 AND deadline_us>?4 THEN deadline_us ELSE ?4 END,
writer=?2,version=version+1,lease_us=?3
WHERE name=?1
  AND released<>?2
  AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='x' AND h.token=?2)
  AND (
    (writer=?2 AND deadline_us>0)
      OR (
        deadline_us=0
          AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders h WHERE h.name=?1 AND h.kind='r')
          AND NOT EXISTS(
            SELECT 1
            FROM quorate_rwlock_holders h
            WHERE h.name=?1
              AND h.kind='i'
              AND h.generation<quorate_rwlocks.generation
              AND NOT EXISTS(
                SELECT 1
                FROM quorate_rwlock_holders m
                WHERE m.name=?1 AND m.kind='i' AND m.token=?2 AND m.generation<=h.generation
              )
          )
      )
  )
RETURNING generation,poisoned;

-- UPDATE quorate_rwlocks
UPDATE quorate_rwlocks
SET version=version+1,deadline_us=CASE WHEN deadline_us>?4 THEN deadline_us ELSE ?4 END
WHERE name=?1 AND writer=?2 AND deadline_us>?3
RETURNING writer,deadline_us-?4 AS beyond;

-- UPDATE quorate_rwlocks
UPDATE quorate_rwlocks
SET writer=CASE WHEN poisoned=1 THEN writer ELSE '' END,released=?2,version=version+1,deadline_us=0
WHERE name=?1 AND writer=?2 AND deadline_us>?3;

-- UPDATE quorate_rwlocks
UPDATE quorate_rwlocks SET version=version+1,deadline_us=0
WHERE name=?1 AND writer=?2 AND deadline_us>?3;

-- UPDATE quorate_rwlocks
UPDATE quorate_rwlocks SET writer='',released=?2,version=version+1,deadline_us=0
WHERE name=?1 AND writer=?2 AND deadline_us>?3;

-- UPDATE quorate_schedules
UPDATE quorate_schedules SET fired=?2,claimed_by='' WHERE name=?1 AND fired>?3 AND fired BETWEEN ?4 AND ?5;

-- UPDATE quorate_ws_workspaces
UPDATE quorate_ws_workspaces
SET hold='erasing',hold_us=?5,revision=revision+1
WHERE tenant_id=?1
  AND workspace_id=?2
  AND coalesce((SELECT seq FROM quorate_ws_cursors WHERE tenant_id='' AND workspace_id=?3 AND name='erasures'),0)=?4;

-- UPDATE quorate_ws_workspaces
UPDATE quorate_ws_workspaces
SET token=?3,head_seq=head_seq+?4,head_ts=CASE WHEN head_seq>0 AND (?4=0 OR head_ts>?5) THEN head_ts ELSE ?5 END,
  hold=CASE WHEN hold=?6 THEN '' ELSE hold END
WHERE tenant_id=?1
  AND workspace_id=?2
  AND (hold IN ('',?6) OR substr(hold,1,1)='~')
  AND NOT EXISTS(
    SELECT 1
    FROM (SELECT DISTINCT unnest(ARRAY[?7])) k(value)
      CROSS JOIN LATERAL (
        SELECT e.*
        FROM quorate_ws_events e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE tenant_id=?1 AND workspace_id=?2 AND event_id BETWEEN k.value AND k.value
        ORDER BY event_id
        LIMIT 1
      ) e
  )
RETURNING head_seq,head_ts;

-- UPDATE quorate_ws_workspaces
UPDATE quorate_ws_workspaces
SET token=?3,head_seq=head_seq+?4,head_ts=CASE WHEN head_seq>0 AND (?4=0 OR head_ts>?5) THEN head_ts ELSE ?5 END,hold='',
  revision=revision+1
WHERE tenant_id=?1 AND workspace_id=?2
RETURNING head_seq,head_ts;

-- UPDATE quorate_ws_workspaces
UPDATE quorate_ws_workspaces
SET token=NULL
WHERE tenant_id=?1
  AND workspace_id=?2
  AND (
    revision<>?3
      OR ?4>=0 AND head_seq<>?4
      OR coalesce(
        (SELECT c.token FROM quorate_ws_commits c WHERE c.tenant_id=?1 AND c.workspace_id=?2 AND c.revision=?3),''
      )||coalesce(
        (SELECT e.token||CAST(e.ts AS TEXT) FROM quorate_ws_events e WHERE e.tenant_id=?1 AND e.workspace_id=?2 AND e.seq=?5),''
      )<>?6
  );

-- UPDATE quorate_ws_workspaces
UPDATE quorate_ws_workspaces SET hold=?3,hold_us=?4,revision=revision+1 WHERE tenant_id=?1 AND workspace_id=?2 AND hold IN ('',?5);

-- absent key
WITH w(id,definition,field,value) AS (VALUES (?,?,?,?)),
  p AS (
    INSERT INTO quorate_keys
    SELECT w.id,
      (
        SELECT f.name FROM quorate_fields f WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
      ),
      substr(w.value,2)
    FROM w
    ON CONFLICT DO NOTHING
    RETURNING 1
  )
SELECT ('quorate repeats a transaction, because a key has been taken: '||count(*))::int
FROM p
HAVING count(*)<(SELECT count(*) FROM w);

-- absent key
WITH w(id,definition,field,value) AS (VALUES (?,?,?,?)),
  p AS (
    INSERT INTO quorate_sorted_keys
    SELECT w.id,
      (
        SELECT f.name
        FROM quorate_sorted_fields f
        WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
      ),
      substr(w.value,2),1
    FROM w
    ON CONFLICT DO NOTHING
    RETURNING 1
  )
SELECT ('quorate repeats a transaction, because a key has been taken: '||count(*))::int
FROM p
HAVING count(*)<(SELECT count(*) FROM w);

-- ack outbox
DELETE FROM outbox WHERE seq IN (?);

-- ack outbox
DELETE FROM outbox WHERE seq=?1;

-- ack page
DELETE
FROM outbox
WHERE seq=ANY(CAST(string_to_array(?,',') AS bigint[]))
  AND seq||':'||encode(convert_to(coalesce(quorate_json(CAST(event AS TEXT),'id'),''),'UTF8'),'hex')=ANY(string_to_array(?,','));

-- ack spawns
DELETE FROM spawns WHERE seq IN (?);

-- ack spawns
DELETE FROM spawns WHERE seq=?1;

-- ahead
WITH w(id,at,token,summary,data,definition,list,moved,stored,known,due) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
  AND w.id NOT IN (
    SELECT i.execution_id
    FROM quorate_inbox i
    WHERE i.seq>(SELECT min(known) FROM w) AND i.parked=0 AND i.due<=(SELECT max(due) FROM w)
  )
RETURNING executions.id;

-- ahead
WITH w(id,at,token,summary,data,definition,list,moved,stored,known,due) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
  AND w.id NOT IN (
    SELECT i.execution_id
    FROM quorate_inbox i
    WHERE i.seq>(SELECT min(known) FROM w) AND i.parked=0 AND i.due<=(SELECT max(due) FROM w)
  );

-- ahead
WITH w(id,at,token,summary,data,definition,list,moved,stored,known,due) AS (VALUES (?,?,?,?,?,?,?,?,?,?,?))
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
  AND w.id NOT IN (
    SELECT i.execution_id
    FROM quorate_inbox i
    WHERE i.seq>(SELECT min(known) FROM w) AND i.parked=0 AND i.due<=(SELECT max(due) FROM w)
  )
RETURNING executions.id;

-- ahead
WITH w(id,at,token,summary,data,definition,list,moved,stored,known,due) AS (VALUES (?,?,?,?,?,?,?,?,?,?,?))
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
  AND w.id NOT IN (
    SELECT i.execution_id
    FROM quorate_inbox i
    WHERE i.seq>(SELECT min(known) FROM w) AND i.parked=0 AND i.due<=(SELECT max(due) FROM w)
  );

-- any event
SELECT 1 AS found
WHERE EXISTS(SELECT 1 FROM quorate_inbox WHERE definition_id=?1 AND due=0 AND parked=0)
  OR EXISTS(
    SELECT 1
    FROM quorate_inbox
    WHERE execution_id=?2 AND (name IS NOT NULL OR due>0 OR parked=1) AND definition_id=?1 AND parked+0=0
  );

-- append
WITH w(seq,id,fingerprint,place,next_place,token,behind,entry,parent) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_streams(execution_id,place,next_place,scope,token,entry,parent)
SELECT w.id,w.place,w.next_place,i.checkpoints,w.token,w."entry",nullif(w.parent,'')
FROM w
  CROSS JOIN LATERAL (
    SELECT checkpoints
    FROM quorate_inbox
    WHERE seq=w.seq AND w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 OFFSET 0 FOR KEY SHARE
  ) i
WHERE coalesce((SELECT s.token FROM quorate_streams s WHERE s.execution_id=w.id ORDER BY s.place DESC LIMIT 1),'')=w.behind
ON CONFLICT(execution_id,place) DO NOTHING
RETURNING token;

-- append
WITH w(seq,id,fingerprint,place,next_place,token,behind,entry,parent) AS (VALUES (?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_streams(execution_id,place,next_place,scope,token,entry,parent)
SELECT w.id,w.place,w.next_place,i.checkpoints,w.token,w."entry",nullif(w.parent,'')
FROM w
  CROSS JOIN LATERAL (
    SELECT checkpoints
    FROM quorate_inbox
    WHERE seq=w.seq AND w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 OFFSET 0 FOR KEY SHARE
  ) i
WHERE coalesce((SELECT s.token FROM quorate_streams s WHERE s.execution_id=w.id ORDER BY s.place DESC LIMIT 1),'')=w.behind
ON CONFLICT(execution_id,place) DO NOTHING
RETURNING token;

-- append trace
WITH w(id,entry,token) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO trace(execution_id,idx,entry,token)
SELECT w.id,coalesce((SELECT t.idx+1 FROM trace t WHERE t.execution_id=w.id ORDER BY t.idx DESC LIMIT 1),0),w.entry,w.token
FROM w
WHERE (SELECT 1 FROM trace t WHERE t.execution_id=w.id AND t.token=w.token LIMIT 1) IS NULL;

-- append trace
WITH w(id,entry,token) AS (VALUES (?,?,?))
INSERT INTO trace(execution_id,idx,entry,token)
SELECT w.id,coalesce((SELECT t.idx+1 FROM trace t WHERE t.execution_id=w.id ORDER BY t.idx DESC LIMIT 1),0),w.entry,w.token
FROM w
WHERE (SELECT 1 FROM trace t WHERE t.execution_id=w.id AND t.token=w.token LIMIT 1) IS NULL;

-- application
DELETE FROM quorate_children WHERE parent_id=?;

-- application
DELETE FROM quorate_inbox WHERE seq=? AND execution_id=?;

-- application
DELETE FROM quorate_journal WHERE execution_id=?;

-- application
DELETE FROM quorate_labels WHERE execution_id=? AND name NOT LIKE '.%';

-- application
DELETE FROM quorate_replies WHERE execution_id=? AND call_id=? AND expires=?;

-- application
DELETE FROM quorate_replies WHERE execution_id=? AND call_id=?;

-- application
DELETE FROM quorate_replies WHERE execution_id=?;

-- application
DELETE FROM quorate_streams WHERE execution_id=? AND place>=?;

-- application
DELETE FROM trace WHERE execution_id=?;

-- application
UPDATE quorate_replies SET data=? WHERE execution_id=? AND call_id=?;

-- application
WITH w(token) AS (VALUES (?)) DELETE FROM quorate_sent s USING w WHERE s.token=w.token AND 0*length(w.token)=0;

-- application in a workspace
INSERT INTO quorate_ws_runs(tenant_id,workspace_id,id,position,rule,scope_key,status,fired_seq,next_attempt_at,body)
VALUES(
  ?1,?2,?3,
    COALESCE(
      (
        SELECT position
        FROM quorate_ws_runs CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE tenant_id=?1 AND workspace_id=?2
        ORDER BY position DESC
        LIMIT 1
      ),
        0
    )+1,
    ?4,?5,?6,?7,?8,?9
)
ON CONFLICT(tenant_id,workspace_id,id) DO UPDATE
SET rule=excluded.rule,scope_key=excluded.scope_key,status=excluded.status,fired_seq=excluded.fired_seq,
  next_attempt_at=excluded.next_attempt_at,body=excluded.body;

-- audit
SELECT seq AS seq FROM quorate_inbox WHERE seq>? AND seq<=? ORDER BY seq LIMIT 1 OFFSET ?;

-- audit
SELECT seq AS seq,definition_id AS definition,execution_id AS id
FROM quorate_inbox
WHERE seq>? AND seq<=? AND due+0=0 AND parked+0=0
ORDER BY seq
LIMIT ?;

-- backlog
SELECT count(*) AS n,max(seq) AS last
FROM (
  SELECT seq AS seq,execution_id AS id
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?3,?1) AND definition_id<=?3 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?2
) q;

-- backlog
SELECT seq AS seq,execution_id AS id
FROM quorate_inbox
WHERE (definition_id,seq)>(?3,?1) AND definition_id<=?3 AND due=0 AND parked=0
ORDER BY definition_id,seq
LIMIT ?2;

-- backlog
SELECT seq AS seq,id AS id
FROM (
  SELECT seq AS seq,execution_id AS id
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?3,?1) AND definition_id<=?3 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?2
) q
WHERE id=?4;

-- blocker
SELECT pid::bigint,concat_ws(', ',usename,nullif(application_name,''),host(client_addr),state),
  coalesce(extract(epoch FROM age),0)::bigint
FROM (SELECT *,statement_timestamp()-xact_start AS age FROM pg_stat_activity) a
WHERE coalesce(age>interval '1 second',true)
  AND backend_xid=ANY(ARRAY(SELECT xmax FROM quorate_inbox WHERE seq=?1 UNION ALL SELECT xmax FROM executions WHERE id=?2))
ORDER BY age DESC NULLS LAST
LIMIT 1;

-- blocker
SELECT pid::bigint,concat_ws(', ',usename,nullif(application_name,''),host(client_addr),state),
  coalesce(extract(epoch FROM age),0)::bigint
FROM (SELECT *,statement_timestamp()-xact_start AS age FROM pg_stat_activity) a
WHERE coalesce(age>interval '1 second',true)
  AND pid=ANY(
    ARRAY(
      SELECT unnest(pg_blocking_pids(l.pid))
      FROM pg_locks l
      WHERE l.mode='RowExclusiveLock'
        AND l.database=(SELECT oid FROM pg_database WHERE datname=current_database())
        AND l.relation IN ('executions'::regclass,'quorate_inbox'::regclass)
    )
  )
ORDER BY age DESC NULLS LAST
LIMIT 1;

-- cancel
WITH w(id,token,path) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id])
  AND t.path=w.path
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- cancel
WITH w(id,token,path) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.path=w.path AND true;

-- cancel
WITH w(id,token,path) AS (VALUES (?,?,?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id])
  AND t.path=w.path
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- cancel
WITH w(id,token,path) AS (VALUES (?,?,?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.path=w.path AND true;

-- cancels at ids
WITH v(x) AS (VALUES (substr(?,2)))
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM v
  CROSS JOIN LATERAL (
    SELECT *
    FROM quorate_inbox q
    WHERE q.execution_id=v.x
      AND (name IS NOT NULL OR due>0 OR parked=1)
      AND q.parked+0=0
      AND q.due+0=1
      AND CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123))
          THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"fleet:cancel"')>0
          THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='fleet:cancel',false)
        ELSE false
      END OFFSET 0
  ) q;

-- changed executions
DELETE FROM quorate_labels WHERE execution_id=? AND name=? AND value=?;

-- changed executions
SELECT l.execution_id AS id,l.name AS name,l.value AS version,
  (SELECT rtrim(e.quorate_list,'+') FROM executions e WHERE e.id COLLATE "C"=l.execution_id) AS status
FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE l.name IN (?)
ORDER BY l.name,l.value
LIMIT ?;

-- check
SELECT 0;

-- check
SELECT count(*) AS n
FROM (SELECT 1 AS one FROM quorate_inbox WHERE name IS NOT NULL AND parked=0 GROUP BY execution_id,name HAVING count(*)>1) q;

-- check
SELECT count(*) AS n
FROM executions
WHERE quorate_moved=0 AND quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+');

-- check
SELECT count(*) AS n
FROM executions
WHERE substring(data FROM '"withdrawn_up_to": *([0-9]{1,18})')::bigint>(
  SELECT last_value-(NOT is_called)::int FROM quorate_inbox_seq_seq
);

-- check
SELECT count(*) AS n
FROM quorate_inbox i
WHERE (SELECT e.definition_id FROM executions e WHERE e.id=i.execution_id LIMIT 1)<>i.definition_id
  AND i.definition_id NOT LIKE 'publisher:%';

-- check
SELECT count(*) AS n
FROM unnest(ARRAY['quorate_send','quorate_receive','quorate_deleted','quorate_drop_stream']) name
WHERE has_function_privilege('public',to_regproc(name),'EXECUTE');

-- check
SELECT count(*) AS n FROM executions WHERE quorate_listed<>version;

-- check
SELECT count(*) AS n FROM quorate_labels l WHERE (SELECT 1 FROM executions e WHERE e.id=l.execution_id LIMIT 1) IS NULL;

-- check
SELECT count(*) AS n FROM timers t WHERE (SELECT 1 FROM executions e WHERE e.id=t.execution_id LIMIT 1) IS NULL;

-- check
SELECT count(*) AS n WHERE NOT has_sequence_privilege('public',to_regclass('quorate_send_calls'),'SELECT');

-- check
SELECT id AS id,count(*) OVER () AS n
FROM (
  SELECT CAST(id AS TEXT) AS id
  FROM executions
  WHERE CASE
    WHEN quorate_list IN ('RUNNING','RUNNING+')
      THEN CASE
        WHEN strpos(CAST(data AS TEXT),'"wake"')>0
          THEN quorate_json(quorate_json(quorate_json(CAST(data AS TEXT),'history'),'quorate_workflow'),'wake') IS NOT NULL
        ELSE false
      END
  END EXCEPT
  SELECT CAST(execution_id AS TEXT)
  FROM quorate_inbox
  WHERE parked=0 AND (name='workflow' OR due<=2 OR attempts>0)
) q
ORDER BY id
LIMIT 100;

-- check
WITH w(id,token) AS (VALUES (?,?))
SELECT ('quorate repeats this batch without the commits that lost: '||count(*))::int
FROM w
WHERE (
  (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1
) IS NOT TRUE
HAVING count(*)>0;

-- checkpoint
WITH w(seq,id,fingerprint,name,revision,at,bytes,data) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_checkpoints(execution_id,scope,name,revision,stored_at,bytes,data)
SELECT w.id,i.checkpoints,w.name,w.revision,w.at,w.bytes,w.data
FROM w
  CROSS JOIN LATERAL (
    SELECT checkpoints FROM quorate_inbox WHERE seq=w.seq AND w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 OFFSET 0
  ) i
ON CONFLICT(execution_id,scope,name) DO UPDATE
SET revision=excluded.revision,stored_at=excluded.stored_at,bytes=excluded.bytes,data=excluded.data
WHERE quorate_checkpoints.revision>0 AND quorate_checkpoints.revision<excluded.revision;

-- checkpoint
WITH w(seq,id,fingerprint,name,revision,at,bytes,data) AS (VALUES (?,?,?,?,?,?,?,?))
INSERT INTO quorate_checkpoints(execution_id,scope,name,revision,stored_at,bytes,data)
SELECT w.id,i.checkpoints,w.name,w.revision,w.at,w.bytes,w.data
FROM w
  CROSS JOIN LATERAL (
    SELECT checkpoints FROM quorate_inbox WHERE seq=w.seq AND w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 OFFSET 0
  ) i
ON CONFLICT(execution_id,scope,name) DO UPDATE
SET revision=excluded.revision,stored_at=excluded.stored_at,bytes=excluded.bytes,data=excluded.data
WHERE quorate_checkpoints.revision>0 AND quorate_checkpoints.revision<excluded.revision;

-- checkpoints
WITH i AS (SELECT checkpoints AS scope FROM quorate_inbox WHERE seq=?1 AND execution_id=?2 AND strpos(event,?3)>0)
SELECT p.name AS name,p.revision AS revision,p.earlier+p.bytes AS total,
  (SELECT c.data FROM quorate_checkpoints c WHERE c.execution_id=?2 AND c.scope=i.scope AND c.name=p.name) AS data
FROM i
  LEFT JOIN (
    SELECT name,revision,bytes,CAST(sum(bytes) OVER (ORDER BY name) AS BIGINT)-bytes AS earlier
    FROM (
      SELECT name,revision,bytes
      FROM quorate_checkpoints
      WHERE execution_id=?2 AND scope=(SELECT scope FROM i) AND name>?4
      ORDER BY name
      LIMIT 1000
    ) q
  ) p ON p.earlier<1048576
ORDER BY p.name;

-- child
WITH w(id,token,place,child,finished,bytes,data) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_children(parent_id,place,child_id,finished,bytes,data)
SELECT w.id,w.place,w.child,w.finished,w.bytes,w.data
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(parent_id,place) DO UPDATE
SET child_id=excluded.child_id,finished=excluded.finished,bytes=excluded.bytes,data=excluded.data;

-- child
WITH w(id,token,place,child,finished,bytes,data) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_children(parent_id,place,child_id,finished,bytes,data)
SELECT w.id,w.place,w.child,w.finished,w.bytes,w.data
FROM w
WHERE true
ON CONFLICT(parent_id,place) DO UPDATE
SET child_id=excluded.child_id,finished=excluded.finished,bytes=excluded.bytes,data=excluded.data;

-- child
WITH w(id,token,place,child,finished,bytes,data) AS (VALUES (?,?,?,?,?,?,?))
INSERT INTO quorate_children(parent_id,place,child_id,finished,bytes,data)
SELECT w.id,w.place,w.child,w.finished,w.bytes,w.data
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(parent_id,place) DO UPDATE
SET child_id=excluded.child_id,finished=excluded.finished,bytes=excluded.bytes,data=excluded.data;

-- child
WITH w(id,token,place,child,finished,bytes,data) AS (VALUES (?,?,?,?,?,?,?))
INSERT INTO quorate_children(parent_id,place,child_id,finished,bytes,data)
SELECT w.id,w.place,w.child,w.finished,w.bytes,w.data
FROM w
WHERE true
ON CONFLICT(parent_id,place) DO UPDATE
SET child_id=excluded.child_id,finished=excluded.finished,bytes=excluded.bytes,data=excluded.data;

-- children
SELECT p.place AS place,p.child_id AS id,(SELECT c.data FROM quorate_children c WHERE c.parent_id=?1 AND c.place=p.place) AS data
FROM (
  SELECT place,child_id,sum(bytes) OVER (ORDER BY place)-bytes AS earlier
  FROM (
    SELECT place,child_id,bytes
    FROM quorate_children
    WHERE parent_id||''=?1 AND place+0>?2 AND child_id IN (?) AND finished=0
    ORDER BY place
    LIMIT 500
  ) q
) p
WHERE p.earlier<4194304
ORDER BY p.place;

-- children
SELECT p.place AS place,p.child_id AS id,(SELECT c.data FROM quorate_children c WHERE c.parent_id=?1 AND c.place=p.place) AS data
FROM (
  SELECT place,child_id,sum(bytes) OVER (ORDER BY place)-bytes AS earlier
  FROM (
    SELECT place,child_id,bytes FROM quorate_children WHERE parent_id=?1 AND place>?2 AND finished=0 ORDER BY place LIMIT 500
  ) q
) p
WHERE p.earlier<4194304
ORDER BY p.place;

-- children
SELECT p.place AS place,p.child_id AS id,(SELECT c.data FROM quorate_children c WHERE c.parent_id=?1 AND c.place=p.place) AS data
FROM (
  SELECT place,child_id,sum(bytes) OVER (ORDER BY place)-bytes AS earlier
  FROM (SELECT place,child_id,bytes FROM quorate_children WHERE parent_id=?1 AND place>?2 ORDER BY place LIMIT 500) q
) p
WHERE p.earlier<4194304
ORDER BY p.place;

-- claim
WITH w(definition,target,slot,due,reuse,own,merged,event) AS MATERIALIZED (
  VALUES ($1::text,$2::text,$3::bigint,$4::bigint,$5::text,$6::bigint,$7::bigint,$8::text)
)
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,
  concat(w.event,extract(epoch FROM pg_postmaster_start_time())::bigint,'/'::text,pg_current_xact_id(),'"}}'::text)
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE i.execution_id=ANY(ARRAY[w.target])
      AND i.name IS NULL
      AND strpos(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND strpos(i.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(i.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(i.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(i.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END
          FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
          WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
          ORDER BY e.id
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CAST(
                      substring(
                        quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                      ) AS bigint
                    )
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    ORDER BY i.execution_id
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
        THEN CASE
          WHEN w.reuse<>'' THEN w.reuse='no'
          WHEN CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
            THEN false
          WHEN CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
            ELSE false
          END
            THEN NOT (
              (
                SELECT 1
                FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
                WHERE i.execution_id=ANY(ARRAY[w.target]) AND i.name IS NULL AND strpos(i.event,'"start"')>0 AND true
                ORDER BY i.execution_id
                LIMIT 1
              ) IS NOT NULL
            )
          ELSE true
        END
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN strpos(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'run_parked_by') IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN quorate_json(
              quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow'),'cancelled'
            ) IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_cancelled_late') IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
    ORDER BY e.id
    LIMIT 1
  ) IS NOT TRUE;

-- claim
WITH w(n,id,token,definition,target,slot,due,reuse,own,merged,event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE i.execution_id=ANY(ARRAY[w.target])
      AND i.name IS NULL
      AND strpos(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND strpos(i.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(i.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(i.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(i.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END
          FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
          WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
          ORDER BY e.id
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CAST(
                      substring(
                        quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                      ) AS bigint
                    )
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    ORDER BY i.execution_id
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN false
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN strpos(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'run_parked_by') IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN quorate_json(
              quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow'),'cancelled'
            ) IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_cancelled_late') IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
    ORDER BY e.id
    LIMIT 1
  ) IS NOT TRUE
  AND (
    w.n IN (
      SELECT min(w.n)
      FROM w
      WHERE (
        SELECT 1
        FROM executions e
        WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
        LIMIT 1
      )=1
      GROUP BY w.definition,w.target
    )
  ) IS TRUE
ORDER BY w.n;

-- claim
WITH w(n,id,token,definition,target,slot,due,reuse,own,merged,event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE i.execution_id=ANY(ARRAY[w.target])
      AND i.name IS NULL
      AND strpos(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND strpos(i.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(i.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(i.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(i.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END
          FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
          WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
          ORDER BY e.id
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CAST(
                      substring(
                        quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                      ) AS bigint
                    )
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    ORDER BY i.execution_id
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN false
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN strpos(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'run_parked_by') IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN quorate_json(
              quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow'),'cancelled'
            ) IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_cancelled_late') IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
    ORDER BY e.id
    LIMIT 1
  ) IS NOT TRUE
  AND (w.n IN (SELECT min(w.n) FROM w WHERE true GROUP BY w.definition,w.target)) IS TRUE
ORDER BY w.n;

-- claim
WITH w(n,id,token,definition,target,slot,due,reuse,own,merged,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE i.execution_id=ANY(ARRAY[w.target])
      AND i.name IS NULL
      AND strpos(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND strpos(i.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(i.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(i.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(i.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END
          FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
          WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
          ORDER BY e.id
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CAST(
                      substring(
                        quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                      ) AS bigint
                    )
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    ORDER BY i.execution_id
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN false
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN strpos(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'run_parked_by') IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN quorate_json(
              quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow'),'cancelled'
            ) IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_cancelled_late') IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
    ORDER BY e.id
    LIMIT 1
  ) IS NOT TRUE
  AND (
    w.n IN (
      SELECT min(w.n)
      FROM w
      WHERE (
        SELECT 1
        FROM executions e
        WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
        LIMIT 1
      )=1
      GROUP BY w.definition,w.target
    )
  ) IS TRUE
ORDER BY w.n;

-- claim
WITH w(n,id,token,definition,target,slot,due,reuse,own,merged,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE i.execution_id=ANY(ARRAY[w.target])
      AND i.name IS NULL
      AND strpos(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND strpos(i.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(i.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(i.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(i.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END
          FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
          WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
          ORDER BY e.id
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CAST(
                      substring(
                        quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                      ) AS bigint
                    )
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    ORDER BY i.execution_id
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN false
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN strpos(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'run_parked_by') IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN quorate_json(
              quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow'),'cancelled'
            ) IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_cancelled_late') IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
    ORDER BY e.id
    LIMIT 1
  ) IS NOT TRUE
  AND (w.n IN (SELECT min(w.n) FROM w WHERE true GROUP BY w.definition,w.target)) IS TRUE
ORDER BY w.n;

-- claim
WITH w(n,token,definition,target,slot,due,reuse,own,merged,event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE i.execution_id=ANY(ARRAY[w.target])
      AND i.name IS NULL
      AND strpos(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND strpos(i.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(i.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(i.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(i.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END
          FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
          WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
          ORDER BY e.id
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CAST(
                      substring(
                        quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                      ) AS bigint
                    )
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    ORDER BY i.execution_id
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
        THEN CASE
          WHEN w.reuse<>'' THEN w.reuse='no'
          WHEN CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
            THEN false
          WHEN CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
            ELSE false
          END
            THEN NOT (
              (
                SELECT 1
                FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
                WHERE i.execution_id=ANY(ARRAY[w.target]) AND i.name IS NULL AND strpos(i.event,'"start"')>0 AND true
                ORDER BY i.execution_id
                LIMIT 1
              ) IS NOT NULL
            )
          ELSE true
        END
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN strpos(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'run_parked_by') IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN quorate_json(
              quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow'),'cancelled'
            ) IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_cancelled_late') IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
    ORDER BY e.id
    LIMIT 1
  ) IS NOT TRUE
  AND (
    SELECT s.token
    FROM quorate_sent s CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE s.token BETWEEN w.token||'0' AND w.token||'1'
    ORDER BY s.token
    LIMIT 1
  ) IS NULL
ORDER BY w.n
RETURNING seq;

-- claim
WITH w(n,token,definition,target,slot,due,reuse,own,merged,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,
  concat(w.event,extract(epoch FROM pg_postmaster_start_time())::bigint,'/'::text,pg_current_xact_id(),'"}}'::text)
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE i.execution_id=ANY(ARRAY[w.target])
      AND i.name IS NULL
      AND strpos(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND strpos(i.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(i.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(i.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(i.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END
          FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
          WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
          ORDER BY e.id
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CAST(
                      substring(
                        quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                      ) AS bigint
                    )
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    ORDER BY i.execution_id
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
        THEN CASE
          WHEN w.reuse<>'' THEN w.reuse='no'
          WHEN CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
            THEN false
          WHEN CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
            ELSE false
          END
            THEN NOT (
              (
                SELECT 1
                FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
                WHERE i.execution_id=ANY(ARRAY[w.target]) AND i.name IS NULL AND strpos(i.event,'"start"')>0 AND true
                ORDER BY i.execution_id
                LIMIT 1
              ) IS NOT NULL
            )
          ELSE true
        END
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN strpos(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'run_parked_by') IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN quorate_json(
              quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow'),'cancelled'
            ) IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_cancelled_late') IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
    ORDER BY e.id
    LIMIT 1
  ) IS NOT TRUE
  AND (
    SELECT s.token
    FROM quorate_sent s CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE s.token BETWEEN w.token||'0' AND w.token||'1'
    ORDER BY s.token
    LIMIT 1
  ) IS NULL
ORDER BY w.n
RETURNING seq;

-- claim
WITH w(n,token,definition,target,slot,due,reuse,own,merged,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE i.execution_id=ANY(ARRAY[w.target])
      AND i.name IS NULL
      AND strpos(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND strpos(i.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(i.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(i.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(i.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CAST(
                substring(
                  quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
          END
          FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
          WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
          ORDER BY e.id
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN strpos(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CAST(
                      substring(
                        quorate_json(quorate_json(CAST(i.event AS TEXT),'meta'),'quorate_first_seq') FROM '^[0-9]{1,18}'
                      ) AS bigint
                    )
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    ORDER BY i.execution_id
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
        THEN CASE
          WHEN w.reuse<>'' THEN w.reuse='no'
          WHEN CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
            THEN false
          WHEN CASE
            WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
            ELSE false
          END
            THEN NOT (
              (
                SELECT 1
                FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
                WHERE i.execution_id=ANY(ARRAY[w.target]) AND i.name IS NULL AND strpos(i.event,'"start"')>0 AND true
                ORDER BY i.execution_id
                LIMIT 1
              ) IS NOT NULL
            )
          ELSE true
        END
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN strpos(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'run_parked_by') IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN quorate_json(
              quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow'),'cancelled'
            ) IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_cancelled_late') IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
            WHERE c.execution_id=ANY(ARRAY[w.target])
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND strpos(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(c.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(c.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
            ORDER BY c.execution_id
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.id=ANY(ARRAY[w.target]) AND e.definition_id||''=w.definition
    ORDER BY e.id
    LIMIT 1
  ) IS NOT TRUE
  AND (
    SELECT s.token
    FROM quorate_sent s CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE s.token BETWEEN w.token||'0' AND w.token||'1'
    ORDER BY s.token
    LIMIT 1
  ) IS NULL
ORDER BY w.n
RETURNING seq;

-- claim form
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
VALUES(?1,?2,?3,?4)
ON CONFLICT(execution_id,call_id,expires) DO UPDATE
SET data=excluded.data
WHERE quorate_replies.data=excluded.data;

-- clock
SELECT CAST(?1 AS BIGINT)/1000 AS now;

-- count
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM (
    (
      SELECT l.name,l.execution_id
      FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE l.name=ANY(ARRAY[?]) AND l.value=?
      ORDER BY l.name,l.execution_id
    )
  ) l
    CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
  WHERE true
  LIMIT ?
) q;

-- count
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM (
    (
      SELECT l.name,l.execution_id
      FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE l.name=ANY(ARRAY[?]) AND l.value=?
      ORDER BY l.name,l.execution_id
    )
  ) l
    CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
  WHERE true AND e.definition_id=?
  LIMIT ?
) q;

-- count
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM (
    SELECT l.value,l.execution_id
    FROM quorate_sorted_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=? AND f.field=? AND f.ready=1
      ORDER BY f.is_unique DESC
      LIMIT 1
    )
      AND (l.value,l.execution_id)>(?,?)
      AND l.value<?
    ORDER BY l.value,l.execution_id
  ) l
    CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
  WHERE true
    AND e.definition_id=?
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
              FROM executions u
              WHERE u.id COLLATE "C"=t.execution_id
            )<=?
          ELSE false
        END
    ) IS NULL
  LIMIT ?
) q;

-- count
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM (
    SELECT l.value,l.execution_id
    FROM quorate_sorted_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=? AND f.field=? AND f.ready=1
      ORDER BY f.is_unique DESC
      LIMIT 1
    )
      AND l.value>=?
      AND (l.value,l.execution_id)<(?,?)
    ORDER BY l.value DESC,l.execution_id DESC
  ) l
    CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
  WHERE true
    AND e.definition_id=?
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
              FROM executions u
              WHERE u.id COLLATE "C"=t.execution_id
            )<=?
          ELSE false
        END
    ) IS NULL
  LIMIT ?
) q;

-- count
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+')
  )
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+')
  )
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND p.id COLLATE "C"<? AND p.id COLLATE "C">=?
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT count(*)<5000 AS few
      FROM (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND p.id COLLATE "C"<? AND p.id COLLATE "C">=?
        ORDER BY p.definition_id,p.id COLLATE "C"
        LIMIT 5000
      ) c
    ) prefix
    CROSS JOIN LATERAL (
      (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y
          AND p.definition_id=ANY(ARRAY[d.x])
          AND prefix.few
          AND p.quorate_moved>?
          AND p.quorate_moved<?
          AND p.id COLLATE "C"<?
          AND p.id COLLATE "C">=?
        ORDER BY p.definition_id,p.id COLLATE "C"
        LIMIT 5000
      )
      UNION ALL (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y
          AND p.definition_id=d.x
          AND NOT prefix.few
          AND p.quorate_moved>?
          AND p.quorate_moved<?
          AND p.id COLLATE "C"<?
          AND p.id COLLATE "C">=?
        ORDER BY p.quorate_moved,p.id COLLATE "C"
        LIMIT ?
      )
    ) e
  LIMIT ?
) q;

-- count
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('SUSPENDED'),('SUSPENDED+'),('CANCELLING'),('CANCELLING+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y
        AND p.definition_id=d.x
        AND p.quorate_moved>?
        AND p.quorate_moved<?
        AND (p.quorate_moved<? OR p.commit_token<?)
      ORDER BY p.quorate_moved,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+'),(''),('+')
  )
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('CANCELLED'),('CANCELLED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('DONE'),('DONE+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT count(*)<5000 AS few
      FROM (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND p.id COLLATE "C"<? AND p.id COLLATE "C">=?
        ORDER BY p.definition_id,p.id COLLATE "C"
        LIMIT 5000
      ) c
    ) prefix
    CROSS JOIN LATERAL (
      (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y
          AND p.definition_id=ANY(ARRAY[d.x])
          AND prefix.few
          AND p.quorate_moved>?
          AND p.quorate_moved<?
          AND p.id COLLATE "C"<?
          AND p.id COLLATE "C">=?
        ORDER BY p.definition_id,p.id COLLATE "C"
        LIMIT 5000
      )
      UNION ALL (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y
          AND p.definition_id=d.x
          AND NOT prefix.few
          AND p.quorate_moved>?
          AND p.quorate_moved<?
          AND p.id COLLATE "C"<?
          AND p.id COLLATE "C">=?
        ORDER BY p.quorate_moved,p.id COLLATE "C"
        LIMIT ?
      )
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.definition_id
      FROM (
        SELECT g.value,g.execution_id
        FROM quorate_labels g CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE g.name='.edited:'||d.x AND g.value>=k.y||? AND g.value<k.y||';'
        ORDER BY g.value,g.execution_id
      ) g
        CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=g.execution_id OFFSET 0) p
      WHERE true AND p.definition_id||''=d.x AND p.quorate_list=k.y AND p.quorate_moved<=?
      ORDER BY g.value,g.execution_id
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y
        AND p.definition_id=d.x
        AND p.quorate_moved>?
        AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      ORDER BY p.quorate_moved,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=d.x AND p.quorate_moved>? AND p.quorate_moved<?
      ORDER BY p.quorate_moved,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('PENDING'),('PENDING+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('RUNNING'),('RUNNING+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('SUSPENDED'),('SUSPENDED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  LIMIT ?
) q;

-- count calls
SELECT coalesce(pg_sequence_last_value('quorate_send_calls'),0) AS calls;

-- count earlier jobs
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN strpos(h.data,'"CANCELLED"')=0 THEN h.ending ELSE lower(quorate_json(CAST(h.data AS TEXT),'status'))
  END AS state
  FROM quorate_history h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0
  ORDER BY h.finished DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count earlier jobs
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT h.ending AS state
  FROM quorate_history h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0
  ORDER BY h.finished DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count events
SELECT pg_sequence_last_value(s::regclass) AS n
FROM pg_get_serial_sequence('quorate_inbox','seq') s
WHERE has_sequence_privilege(s,'USAGE,SELECT');

-- count jobs
SELECT r.state AS state,count(*) AS n
FROM (
  SELECT q.seq AS seq,q.due AS due,q.definition_id AS definition,q.execution_id AS id,
    CASE
      WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='' AND q.name IS NULL) THEN NULL
      WHEN (q.due IN (1,2) OR q.parked=1)
        AND NOT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CAST(
                substring(
                  quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                      ELSE false
                    END
                )
          END
          FROM executions w
          WHERE w.id=q.execution_id
        ),
          false
      )
        THEN CASE
          WHEN q.parked=1 THEN 'parked'
          WHEN (
            CASE
              WHEN strpos(q.error,'running since ')>0
                THEN substring(
                  q.error
                  FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                )
            END IS NOT NULL
              AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
          )
            THEN 'running'
          WHEN q.attempts>0 THEN 'retrying'
          WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
          ELSE 'queued'
        END
    END AS state
  FROM quorate_inbox q
  WHERE due=0 AND parked=0 AND (definition_id,seq)<(substr(?4,2),?3) AND definition_id>=substr(?4,2)
  ORDER BY definition_id DESC,q.seq DESC
  LIMIT 1001
) r
GROUP BY r.state;

-- count jobs
SELECT r.state AS state,count(*) AS n
FROM (
  SELECT q.seq AS seq,q.due AS due,q.definition_id AS definition,q.execution_id AS id,
    CASE
      WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='') THEN NULL
      WHEN (q.due IN (1,2) OR q.parked=1)
        AND NOT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CAST(
                substring(
                  quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                      ELSE false
                    END
                )
          END
          FROM executions w
          WHERE w.id=q.execution_id
        ),
          false
      )
        THEN CASE
          WHEN q.parked=1 THEN 'parked'
          WHEN (
            CASE
              WHEN strpos(q.error,'running since ')>0
                THEN substring(
                  q.error
                  FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                )
            END IS NOT NULL
              AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
          )
            THEN 'running'
          WHEN q.attempts>0 THEN 'retrying'
          WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
          ELSE 'queued'
        END
    END AS state
  FROM quorate_inbox q
  WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=substr(?3,2) AND due<=?1
  ORDER BY q.definition_id DESC,q.due DESC
  LIMIT 1001
) r
GROUP BY r.state;

-- count jobs
SELECT r.state AS state,count(*) AS n
FROM (
  SELECT q.seq AS seq,q.due AS due,q.definition_id AS definition,q.execution_id AS id,
    CASE
      WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='') THEN NULL
      WHEN (q.due IN (1,2) OR q.parked=1)
        AND NOT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CAST(
                substring(
                  quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                      ELSE false
                    END
                )
          END
          FROM executions w
          WHERE w.id=q.execution_id
        ),
          false
      )
        THEN CASE
          WHEN q.parked=1 THEN 'parked'
          WHEN (
            CASE
              WHEN strpos(q.error,'running since ')>0
                THEN substring(
                  q.error
                  FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                )
            END IS NOT NULL
              AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
          )
            THEN 'running'
          WHEN q.attempts>0 THEN 'retrying'
          WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
          ELSE 'queued'
        END
    END AS state
  FROM quorate_inbox q
  WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=substr(?3,2) AND due>?1
  ORDER BY q.definition_id DESC,q.due DESC
  LIMIT 1001
) r
GROUP BY r.state;

-- count jobs
SELECT r.state AS state,count(*) AS n
FROM (
  SELECT q.seq AS seq,q.due AS due,q.definition_id AS definition,q.execution_id AS id,
    CASE
      WHEN NOT (true) THEN NULL
      WHEN (q.due IN (1,2) OR q.parked=1)
        AND NOT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CAST(
                substring(
                  quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                      ELSE false
                    END
                )
          END
          FROM executions w
          WHERE w.id=q.execution_id
        ),
          false
      )
        THEN CASE
          WHEN q.parked=1 THEN 'parked'
          WHEN (
            CASE
              WHEN strpos(q.error,'running since ')>0
                THEN substring(
                  q.error
                  FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                )
            END IS NOT NULL
              AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
          )
            THEN 'running'
          WHEN q.attempts>0 THEN 'retrying'
          WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
          ELSE 'queued'
        END
    END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(1,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=1
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 1001
) r
GROUP BY r.state;

-- count jobs
SELECT r.state AS state,count(*) AS n
FROM (
  SELECT q.seq AS seq,q.due AS due,q.definition_id AS definition,q.execution_id AS id,
    CASE
      WHEN NOT (true) THEN NULL
      WHEN (q.due IN (1,2) OR q.parked=1)
        AND NOT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CAST(
                substring(
                  quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                      ELSE false
                    END
                )
          END
          FROM executions w
          WHERE w.id=q.execution_id
        ),
          false
      )
        THEN CASE
          WHEN q.parked=1 THEN 'parked'
          WHEN (
            CASE
              WHEN strpos(q.error,'running since ')>0
                THEN substring(
                  q.error
                  FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                )
            END IS NOT NULL
              AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
          )
            THEN 'running'
          WHEN q.attempts>0 THEN 'retrying'
          WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
          ELSE 'queued'
        END
    END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(2,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=2
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 1001
) r
GROUP BY r.state;

-- count jobs
SELECT r.state AS state,count(*) AS n
FROM (
  SELECT q.seq AS seq,q.due AS due,q.definition_id AS definition,q.execution_id AS id,
    CASE
      WHEN NOT (true) THEN NULL
      WHEN (q.due IN (1,2) OR q.parked=1)
        AND NOT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CAST(
                substring(
                  quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                      ELSE false
                    END
                )
          END
          FROM executions w
          WHERE w.id=q.execution_id
        ),
          false
      )
        THEN CASE
          WHEN q.parked=1 THEN 'parked'
          WHEN (
            CASE
              WHEN strpos(q.error,'running since ')>0
                THEN substring(
                  q.error
                  FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                )
            END IS NOT NULL
              AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
          )
            THEN 'running'
          WHEN q.attempts>0 THEN 'retrying'
          WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
          ELSE 'queued'
        END
    END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(3,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=3
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 1001
) r
GROUP BY r.state;

-- count jobs
SELECT r.state AS state,count(*) AS n
FROM (
  SELECT q.seq AS seq,q.due AS due,q.definition_id AS definition,q.execution_id AS id,
    CASE
      WHEN NOT (true) THEN NULL
      WHEN (q.due IN (1,2) OR q.parked=1)
        AND NOT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CAST(
                substring(
                  quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                ) AS bigint
              )
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                      ELSE false
                    END
                )
          END
          FROM executions w
          WHERE w.id=q.execution_id
        ),
          false
      )
        THEN CASE
          WHEN q.parked=1 THEN 'parked'
          WHEN (
            CASE
              WHEN strpos(q.error,'running since ')>0
                THEN substring(
                  q.error
                  FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
                )
            END IS NOT NULL
              AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
          )
            THEN 'running'
          WHEN q.attempts>0 THEN 'retrying'
          WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
          ELSE 'queued'
        END
    END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(4,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=4
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 1001
) r
GROUP BY r.state;

-- count jobs exactly
SELECT lower(rtrim(?2,'+')) AS state,count(*) AS n
FROM (
  SELECT 1 AS one
  FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
  ORDER BY e.quorate_moved DESC
  LIMIT ?3
) s;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='' AND q.name IS NULL) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE due=0 AND parked=0 AND (definition_id,seq)<(substr(?4,2),?3) AND definition_id>=substr(?4,2)
  ORDER BY definition_id DESC,q.seq DESC
  LIMIT 100001
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='') THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=substr(?3,2) AND due<=?1
  ORDER BY q.definition_id DESC,q.due DESC
  LIMIT 100001
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='') THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=substr(?3,2) AND due>?1
  ORDER BY q.definition_id DESC,q.due DESC
  LIMIT 100001
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (true) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(1,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=1
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 100001
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (true) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(2,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=2
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 100001
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (true) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(3,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=3
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 100001
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (true) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(4,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=4
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 100001
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN e.quorate_list IN ('RUNNING','RUNNING+')
      AND coalesce(substring(e.quorate_summary FROM '^.(?:""|null), *"([^"]*)"'),'') LIKE '%;v='||e.version
      THEN 'running'
    WHEN NOT CASE
      WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
        THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
      ELSE false
    END
      THEN ''
    WHEN e.quorate_list IN ('SUSPENDED','SUSPENDED+')
      AND CASE
        WHEN strpos(CAST(e.data AS TEXT),'"halted_by"')>0
          THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'halted_by') IS NOT NULL
        ELSE false
      END
      THEN 'parked'
    ELSE lower(rtrim(e.quorate_list,'+'))
  END AS state
  FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
  ORDER BY e.quorate_moved DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN strpos(h.data,'"CANCELLED"')=0 THEN h.ending ELSE lower(quorate_json(CAST(h.data AS TEXT),'status'))
  END AS state
  FROM quorate_history h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0
  ORDER BY h.finished DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT h.ending AS state
  FROM quorate_history h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0
  ORDER BY h.finished DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count on a shelf
SELECT lower(rtrim(?2,'+')) AS state,count(*) AS n
FROM (
  SELECT 1 AS one
  FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
  ORDER BY e.quorate_moved DESC
  LIMIT ?3
) s;

-- count on a shelf
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN e.quorate_list IN ('RUNNING','RUNNING+')
      AND coalesce(substring(e.quorate_summary FROM '^.(?:""|null), *"([^"]*)"'),'') LIKE '%;v='||e.version
      THEN 'running'
    WHEN NOT CASE
      WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
        THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
      ELSE false
    END
      THEN ''
    WHEN e.quorate_list IN ('SUSPENDED','SUSPENDED+')
      AND CASE
        WHEN strpos(CAST(e.data AS TEXT),'"halted_by"')>0
          THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'halted_by') IS NOT NULL
        ELSE false
      END
      THEN 'parked'
    ELSE lower(rtrim(e.quorate_list,'+'))
  END AS state
  FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
  ORDER BY e.quorate_moved DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count starts
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='' AND q.name IS NULL) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE due=0 AND parked=0 AND (definition_id,seq)<(substr(?4,2),?3) AND definition_id>=substr(?4,2)
  ORDER BY definition_id DESC,q.seq DESC
  LIMIT 1001
) s
GROUP BY s.state;

-- count starts
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='') THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=substr(?3,2) AND due<=?1
  ORDER BY q.definition_id DESC,q.due DESC
  LIMIT 1001
) s
GROUP BY s.state;

-- count starts
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='') THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=substr(?3,2) AND due>?1
  ORDER BY q.definition_id DESC,q.due DESC
  LIMIT 1001
) s
GROUP BY s.state;

-- count starts
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (true) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(1,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=1
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 1001
) s
GROUP BY s.state;

-- count starts
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (true) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(2,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=2
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 1001
) s
GROUP BY s.state;

-- count starts
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (true) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(3,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=3
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 1001
) s
GROUP BY s.state;

-- count starts
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN NOT (true) THEN NULL
    WHEN coalesce(
      (
        SELECT NULL AS v
        FROM generate_series(1,(SELECT 0 AS n)) no_rows
        UNION ALL
        SELECT CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CAST(
                    substring(
                      quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
                    ) AS bigint
                  )
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                          ELSE false
                        END
                    )
              END
              FROM executions w
              WHERE w.id=q.execution_id
            ),
              false
          )
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  THEN NOT (
                    CASE
                      WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
                  ELSE false
                END
              END
              FROM executions x
              WHERE x.id=q.execution_id
            ),
              false
          ) AS v
        FROM executions o
        WHERE o.id=q.execution_id
        LIMIT 1
      ),
        CASE
          WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
          WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
        )
          THEN 'running'
        WHEN q.attempts>0 THEN 'retrying'
        WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
        ELSE 'queued'
      END
  END AS state
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?4,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(4,?3)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=4
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 1001
) s
GROUP BY s.state;

-- count store queue
SELECT count(*) AS n
FROM (
  SELECT execution_id AS id,path AS path,fire_at AS fire_at
  FROM timers
  WHERE fire_at<=?
  ORDER BY fire_at,execution_id,path
  LIMIT ?
) q;

-- count store queue
SELECT count(*) AS n FROM (SELECT seq FROM outbox ORDER BY seq LIMIT ?) q;

-- count store queue
SELECT count(*) AS n FROM (SELECT seq FROM spawns ORDER BY seq LIMIT ?) q;

-- create
INSERT INTO executions(
  id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data,quorate_tx
)
VALUES(?1,?2,?9,?3,?4,?5,?6,?9,?7,?8,pg_current_xact_id())
ON CONFLICT(id) DO NOTHING;

-- create
WITH w(id,definition,token,created,moved,list,summary,data,stored) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO executions(
  id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data,quorate_tx
)
SELECT w.id,w.definition,w.stored,w.token,w.created,w.moved,w.list,w.stored,w.summary,w.data,pg_current_xact_id()
FROM w
ON CONFLICT(id) DO NOTHING
RETURNING id;

-- create
WITH w(id,definition,token,created,moved,list,summary,data,stored) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO executions(
  id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data,quorate_tx
)
SELECT w.id,w.definition,w.stored,w.token,w.created,w.moved,w.list,w.stored,w.summary,w.data,pg_current_xact_id()
FROM w;

-- create
WITH w(id,definition,token,created,moved,list,summary,data,stored) AS (VALUES (?,?,?,?,?,?,?,?,?))
INSERT INTO executions(
  id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data,quorate_tx
)
SELECT w.id,w.definition,w.stored,w.token,w.created,w.moved,w.list,w.stored,w.summary,w.data,pg_current_xact_id()
FROM w;

-- create
WITH w(id,definition,token,created,moved,list,summary,data,stored,takes,fingerprints) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO executions(
  id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data,quorate_tx
)
SELECT w.id,w.definition,w.stored,w.token,w.created,w.moved,w.list,w.stored,w.summary,w.data,pg_current_xact_id()
FROM w
WHERE CASE
  WHEN cardinality(w.takes::bigint[])=1
    THEN (
      SELECT i.execution_id=w.id AND strpos(i.event,(w.fingerprints::text[])[1])>0
      FROM quorate_inbox i
      WHERE i.seq=(w.takes::bigint[])[1]
    )
  ELSE (
    SELECT count(*)
    FROM unnest(w.takes::bigint[],w.fingerprints::text[]) t(seq,fingerprint)
    WHERE (SELECT i.execution_id=w.id AND strpos(i.event,t.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=t.seq) IS NOT TRUE
  )=0
END
ON CONFLICT(id) DO NOTHING
RETURNING id;

-- create
WITH w(id,definition,token,created,moved,list,summary,data,stored,takes,fingerprints) AS (VALUES (?,?,?,?,?,?,?,?,?,?,?))
INSERT INTO executions(
  id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data,quorate_tx
)
SELECT w.id,w.definition,w.stored,w.token,w.created,w.moved,w.list,w.stored,w.summary,w.data,pg_current_xact_id()
FROM w
WHERE CASE
  WHEN cardinality(w.takes::bigint[])=1
    THEN (
      SELECT i.execution_id=w.id AND strpos(i.event,(w.fingerprints::text[])[1])>0
      FROM quorate_inbox i
      WHERE i.seq=(w.takes::bigint[])[1]
    )
  ELSE (
    SELECT count(*)
    FROM unnest(w.takes::bigint[],w.fingerprints::text[]) t(seq,fingerprint)
    WHERE (SELECT i.execution_id=w.id AND strpos(i.event,t.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=t.seq) IS NOT TRUE
  )=0
END
ON CONFLICT(id) DO NOTHING
RETURNING id;

-- declare key
DELETE
FROM quorate_fields
WHERE is_unique=0 AND (definition_id,field) IN (SELECT definition_id,field FROM quorate_fields WHERE name=? AND is_unique=1);

-- declare key
DELETE
FROM quorate_keys_checked
WHERE name NOT IN (SELECT name FROM quorate_fields UNION ALL SELECT name FROM quorate_sorted_fields);

-- declare key
DELETE
FROM quorate_keys_checked
WHERE name=ANY(
  ARRAY(
    SELECT f.name
    FROM quorate_fields f
    WHERE EXISTS(
      SELECT 1
      FROM pg_trigger t
      WHERE t.tgrelid='executions'::regclass
        AND t.tgname='quorate_keys_inserted'
        AND strpos((SELECT p.prosrc FROM pg_proc p WHERE p.oid=t.tgfoid),'json_each')=0
    )
  )
);

-- declare key
DELETE
FROM quorate_sorted_fields
WHERE is_unique=0
  AND (definition_id,field) IN (SELECT definition_id,field FROM quorate_sorted_fields WHERE name=? AND is_unique=1);

-- declare key
DELETE FROM quorate_fields WHERE definition_id=? AND field=?;

-- declare key
DELETE FROM quorate_keys_checked WHERE name=ANY(ARRAY(SELECT f.name FROM quorate_sorted_fields f WHERE false));

-- declare key
DELETE FROM quorate_sorted_fields WHERE definition_id=? AND field=?;

-- declare key
INSERT INTO quorate_fields VALUES(?,?,?,?,?) ON CONFLICT DO NOTHING;

-- declare key
INSERT INTO quorate_keys_checked VALUES(?,?) ON CONFLICT(name) DO NOTHING;

-- declare key
INSERT INTO quorate_sorted_fields VALUES(?,?,?,?,?,?) ON CONFLICT DO NOTHING;

-- declare key
UPDATE quorate_fields
SET ready=0,name=substr(name,1,13)||?
WHERE NOT (
  SELECT count(*)
  FROM pg_trigger
  WHERE tgrelid='executions'::regclass
    AND tgname IN ('quorate_keys_inserted','quorate_keys_deleted','quorate_keys_updated','quorate_keys_truncated')
    AND tgenabled IN ('O','A')
    AND position(
      decode('00','hex')||convert_to(
        quorate_fields.definition_id,getdatabaseencoding()
      )||decode('00','hex') IN decode('00','hex')||tgargs
    )>0
)=4;

-- declare key
UPDATE quorate_fields SET ready=1 WHERE name=?;

-- declare key
UPDATE quorate_sorted_fields
SET ready=0,name=substr(name,1,13)||?
WHERE NOT (
  SELECT count(*)
  FROM pg_trigger
  WHERE tgrelid='executions'::regclass
    AND tgname IN (
      'quorate_sorted_keys_inserted','quorate_sorted_keys_deleted','quorate_sorted_keys_updated','quorate_sorted_keys_truncated'
    )
    AND tgenabled IN ('O','A')
    AND position(
      decode('00','hex')||convert_to(
        quorate_sorted_fields.definition_id,getdatabaseencoding()
      )||decode('00','hex') IN decode('00','hex')||tgargs
    )>0
)=4;

-- declare key
UPDATE quorate_sorted_fields SET ready=1 WHERE name=?;

-- defer
WITH w(
  seq,id,fingerprint,attempts,crashes,retry_at,parked,error,exhausted_after,exhausted_by,max_attempts,earlier_errors,noted
) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),
    unnest(?),unnest(?)
)
UPDATE quorate_inbox
SET attempts=w.attempts,crashes=w.crashes,retry_at=w.retry_at,error=w.error,parked=CASE WHEN w.parked=1 THEN 1 ELSE 0 END,
  exhausted_after=w.exhausted_after,exhausted_by=w.exhausted_by,max_attempts=w.max_attempts,earlier_errors=w.earlier_errors,
  was_due=CASE
    WHEN due=2 AND w.parked<>1 THEN was_due
    WHEN w.parked=2 THEN CASE WHEN due>2 THEN due ELSE 0 END
    WHEN w.parked=1 OR w.attempts>quorate_inbox.attempts OR w.retry_at>quorate_inbox.retry_at THEN w.noted
    ELSE was_due
  END,
  slot=CASE WHEN w.parked=2 THEN -1 ELSE slot END,due=CASE WHEN w.parked=2 THEN 2 ELSE due END
FROM w
WHERE quorate_inbox.seq=ANY(ARRAY[w.seq])
  AND w.id IN ('',execution_id)
  AND strpos(event,w.fingerprint)>0
  AND quorate_inbox.parked=0
  AND quorate_inbox.attempts<=w.attempts;

-- defer
WITH w(
  seq,id,fingerprint,attempts,crashes,retry_at,parked,error,exhausted_after,exhausted_by,max_attempts,earlier_errors,noted
) AS (VALUES (?,?,?,?,?,?,?,?,?,?,?,?,?))
UPDATE quorate_inbox
SET attempts=w.attempts,crashes=w.crashes,retry_at=w.retry_at,error=w.error,parked=CASE WHEN w.parked=1 THEN 1 ELSE 0 END,
  exhausted_after=w.exhausted_after,exhausted_by=w.exhausted_by,max_attempts=w.max_attempts,earlier_errors=w.earlier_errors,
  was_due=CASE
    WHEN due=2 AND w.parked<>1 THEN was_due
    WHEN w.parked=2 THEN CASE WHEN due>2 THEN due ELSE 0 END
    WHEN w.parked=1 OR w.attempts>quorate_inbox.attempts OR w.retry_at>quorate_inbox.retry_at THEN w.noted
    ELSE was_due
  END,
  slot=CASE WHEN w.parked=2 THEN -1 ELSE slot END,due=CASE WHEN w.parked=2 THEN 2 ELSE due END
FROM w
WHERE quorate_inbox.seq=ANY(ARRAY[w.seq])
  AND w.id IN ('',execution_id)
  AND strpos(event,w.fingerprint)>0
  AND quorate_inbox.parked=0
  AND quorate_inbox.attempts<=w.attempts;

-- definitions
SELECT (
  SELECT definition_id
  FROM quorate_inbox
  WHERE name IS NULL AND due+parked>0 AND definition_id>substr(?,2)
  ORDER BY definition_id
  LIMIT 1
) AS next;

-- definitions
SELECT (
  SELECT definition_id FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>substr(?,2) ORDER BY definition_id LIMIT 1
) AS next;

-- definitions
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
)
SELECT x AS x
FROM d
WHERE x IS NOT NULL;

-- definitions
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
)
SELECT x AS x
FROM d
WHERE x<>'';

-- definitions
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM quorate_inbox n WHERE n.due=0 AND n.parked=0 ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (
    SELECT n.definition_id
    FROM quorate_inbox n
    WHERE n.due=0 AND n.parked=0 AND n.definition_id>d.x
    ORDER BY n.definition_id
    LIMIT 1
  )
  FROM d
  WHERE d.x IS NOT NULL
)
SELECT x AS x
FROM d
WHERE x IS NOT NULL;

-- definitions of earlier jobs
SELECT definition_id AS definition
FROM quorate_history
WHERE definition_id>substr(?1,2) AND finished>0
ORDER BY definition_id,ending,finished
LIMIT 1;

-- definitions with earlier jobs
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM quorate_history n WHERE finished>0 ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM quorate_history n WHERE finished>0 AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
)
SELECT x AS x
FROM d
WHERE x<>'';

-- definitions with events
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM quorate_inbox n WHERE due=0 AND parked=0 ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (
    SELECT n.definition_id FROM quorate_inbox n WHERE due=0 AND parked=0 AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1
  )
  FROM d
  WHERE d.x IS NOT NULL
)
SELECT x AS x
FROM d
WHERE x<>'';

-- definitions with events
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM quorate_inbox n WHERE name IS NULL AND due+parked>0 ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (
    SELECT n.definition_id
    FROM quorate_inbox n
    WHERE name IS NULL AND due+parked>0 AND n.definition_id>d.x
    ORDER BY n.definition_id
    LIMIT 1
  )
  FROM d
  WHERE d.x IS NOT NULL
)
SELECT x AS x
FROM d
WHERE x<>'';

-- delayed events
SELECT definition_id AS definition,count(*) AS n
FROM (SELECT definition_id FROM quorate_inbox WHERE due>0 AND parked=0 AND due>? ORDER BY due,seq LIMIT ?) q
GROUP BY definition_id;

-- delayed events
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=? AND (name IS NOT NULL OR due>0 OR parked=1) AND parked=0
ORDER BY seq
LIMIT 1000;

-- delegated events
SELECT definition_id AS definition,execution_id AS id,error AS error,crashes AS crashes
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE due>0 AND parked=0 AND due>1 AND due<3
ORDER BY due,seq
LIMIT ?;

-- delete
WITH w(id) AS (VALUES (?))
INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,data)
SELECT w.id,'spared',0,'',0,''
FROM w
WHERE (SELECT 1 FROM quorate_history h WHERE h.execution_id=w.id LIMIT 1)=1;

-- delete
WITH w(id) AS (VALUES (?)) DELETE FROM quorate_history WHERE execution_id=ANY(ARRAY(SELECT w.id FROM w)) AND ending='spared';

-- delete
WITH w(id,at) AS (VALUES (?,?))
DELETE
FROM executions e USING w
WHERE e.id=ANY(ARRAY[w.id]) AND w.at IN (e.version||':'||e.commit_token,e.version::text);

-- delete
WITH w(id,at,receipt) AS (VALUES (?,?,?))
INSERT INTO quorate_sent(token)
SELECT w.receipt
FROM w JOIN executions e ON e.id=ANY(ARRAY[w.id])
WHERE w.at IN (e.version||':'||e.commit_token,e.version::text)
ORDER BY w.id COLLATE "C" FOR UPDATE OF e
ON CONFLICT(token) DO NOTHING;

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM processed_events
WHERE true AND execution_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_children
WHERE true AND parent_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_history
WHERE ending='done'
  AND execution_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_history
WHERE true AND execution_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_inbox
WHERE (execution_id IN (SELECT w.id FROM w)) IS TRUE
  AND seq=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_labels
WHERE true AND execution_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_received
WHERE true AND execution_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_replies
WHERE true AND execution_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_sent
WHERE true AND token=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_streams
WHERE true AND execution_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM timers
WHERE true AND execution_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM trace
WHERE true AND execution_id=ANY(ARRAY(SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL));

-- delete earlier job
DELETE FROM quorate_history WHERE execution_id=substr(?,2) AND ending=? AND place=? AND finished+0=?;

-- delete earlier jobs
DELETE FROM quorate_history WHERE execution_id=?1 AND (SELECT 1 FROM executions e WHERE e.id=?2 LIMIT 1) IS NULL;

-- delete timer
WITH w(id,path,at) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.path=w.path AND t.fire_at=ANY(ARRAY[w.at]);

-- delete timer
WITH w(id,path,at) AS (VALUES (?,?,?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.path=w.path AND t.fire_at=ANY(ARRAY[w.at]);

-- deleted
WITH w(a,b) AS (VALUES (?,?))
SELECT w.a AS prefix
FROM w
WHERE (SELECT 1 FROM quorate_sent s WHERE s.token>=w.a AND s.token<w.b LIMIT 1)=1;

-- demand
SELECT definition AS definition,executions AS executions FROM quorate_demand;

-- disable watch
DELETE
FROM quorate_changes
WHERE ctid=ANY(
  ARRAY(
    SELECT c.ctid
    FROM quorate_changes c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE c.definition_id=?1
      AND c.seq<(SELECT 9223372036854775807 WHERE NOT EXISTS(SELECT 1 FROM quorate_watched WHERE definition_id=?1))
    ORDER BY c.seq,c.execution_id
    LIMIT ?2 FOR UPDATE OF c SKIP LOCKED
  )
);

-- disable watch
DELETE FROM quorate_marks WHERE definition_id=?1;

-- disable watch
DELETE FROM quorate_watched WHERE definition_id=?1;

-- discard message
DELETE
FROM outbox
WHERE seq=? AND seq||':'||encode(convert_to(coalesce(quorate_json(CAST(event AS TEXT),'id'),''),'UTF8'),'hex')=?;

-- drop
WITH w(seq,id,fingerprint,version,token,call_id,expires) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
DELETE
FROM quorate_inbox
WHERE seq=ANY(
  ARRAY(
    SELECT w.seq
    FROM w
    WHERE (SELECT w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq)
      AND CASE
        WHEN w.call_id=''
          THEN (
            w.version<0
              OR w.version=coalesce(
                (
                  SELECT CASE WHEN w.token IN ('',CAST(e.commit_token AS TEXT)) THEN e.version ELSE -1 END
                  FROM executions e
                  WHERE e.id=w.id
                ),
                  0
              )
          )
        ELSE (
          SELECT 1 FROM quorate_replies r WHERE r.execution_id=w.id AND r.call_id=w.call_id AND r.expires+0=w.expires
        ) IS NOT NULL
      END
  )
);

-- drop
WITH w(seq,id,fingerprint,version,token,call_id,expires) AS (VALUES (?,?,?,?,?,?,?))
DELETE
FROM quorate_inbox
WHERE seq=ANY(
  ARRAY(
    SELECT w.seq
    FROM w
    WHERE (SELECT w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq)
      AND CASE
        WHEN w.call_id=''
          THEN (
            w.version<0
              OR w.version=coalesce(
                (
                  SELECT CASE WHEN w.token IN ('',CAST(e.commit_token AS TEXT)) THEN e.version ELSE -1 END
                  FROM executions e
                  WHERE e.id=w.id
                ),
                  0
              )
          )
        ELSE (
          SELECT 1 FROM quorate_replies r WHERE r.execution_id=w.id AND r.call_id=w.call_id AND r.expires+0=w.expires
        ) IS NOT NULL
      END
  )
);

-- due events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,execution_id,name
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?3
) q;

-- due events
SELECT count(*) AS n,sum(CASE WHEN q.retry_at>?1 THEN 1 ELSE 0 END) AS held,
  sum(CASE WHEN q.retry_at>?1 AND q.attempts>0 THEN 1 ELSE 0 END) AS retrying,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,slot,due,attempts,retry_at,error
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?2,0) AND definition_id<=?2 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?3
) q;

-- due events
SELECT q.seq AS seq
FROM (
  SELECT seq,execution_id,name
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?3
) q
WHERE q.execution_id=?4 AND q.name IS NULL;

-- due events
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE seq IN (?) AND due+0=0 AND parked+0=0
ORDER BY seq;

-- due timers
SELECT execution_id AS id,path AS path,fire_at AS fire_at
FROM timers
WHERE fire_at<=? AND (fire_at,execution_id,path)>(?,?,?)
ORDER BY fire_at,execution_id,path
LIMIT ?;

-- due timers
SELECT execution_id AS id,path AS path,fire_at AS fire_at FROM timers WHERE fire_at<=? ORDER BY fire_at,execution_id,path LIMIT ?;

-- duplicates
SELECT seq AS seq,checkpoints AS checkpoints,due AS due
FROM quorate_inbox
WHERE execution_id=?1
  AND (name IS NOT NULL OR due>0 OR parked=1)
  AND definition_id||''=?2
  AND parked+0=0
  AND seq+0<>?3
  AND event LIKE '%"quorate_unique"%'
  AND (due+0<=?5 OR checkpoints<>0)
  AND (SELECT own.checkpoints FROM quorate_inbox own WHERE own.seq=?3)=0
LIMIT ?4;

-- earlier job
WITH w(id,token,ending,definition,finished,job_key,parent,behalf,data) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,job_key,parent,behalf,data)
SELECT w.id,w.ending,
  greatest(
    coalesce(
      (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0
    ),
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
      )
  )+1,
  w.definition,w.finished,nullif(w.job_key,''),nullif(w.parent,''),nullif(w.behalf,''),w.data
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1;

-- earlier job
WITH w(id,token,ending,definition,finished,job_key,parent,behalf,data) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,job_key,parent,behalf,data)
SELECT w.id,w.ending,
  greatest(
    coalesce(
      (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0
    ),
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
      )
  )+1,
  w.definition,w.finished,nullif(w.job_key,''),nullif(w.parent,''),nullif(w.behalf,''),w.data
FROM w
WHERE true;

-- earlier job
WITH w(id,token,ending,definition,finished,job_key,parent,behalf,data) AS (VALUES (?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,job_key,parent,behalf,data)
SELECT w.id,w.ending,
  greatest(
    coalesce(
      (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0
    ),
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
      )
  )+1,
  w.definition,w.finished,nullif(w.job_key,''),nullif(w.parent,''),nullif(w.behalf,''),w.data
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1;

-- earlier job
WITH w(id,token,ending,definition,finished,job_key,parent,behalf,data) AS (VALUES (?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,job_key,parent,behalf,data)
SELECT w.id,w.ending,
  greatest(
    coalesce(
      (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0
    ),
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
      )
  )+1,
  w.definition,w.finished,nullif(w.job_key,''),nullif(w.parent,''),nullif(w.behalf,''),w.data
FROM w
WHERE true;

-- emit
WITH w(n,id,token,target,event) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?))
INSERT INTO outbox(target_id,event)
SELECT w.target,w.event
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ORDER BY w.n
RETURNING seq;

-- emit
WITH w(n,id,token,target,event) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?))
INSERT INTO outbox(target_id,event)
SELECT w.target,w.event
FROM w
WHERE true
ORDER BY w.n
RETURNING seq;

-- emit
WITH w(n,id,token,target,event) AS (VALUES (?,?,?,?,?))
INSERT INTO outbox(target_id,event)
SELECT w.target,w.event
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ORDER BY w.n
RETURNING seq;

-- emit
WITH w(n,id,token,target,event) AS (VALUES (?,?,?,?,?))
INSERT INTO outbox(target_id,event)
SELECT w.target,w.event
FROM w
WHERE true
ORDER BY w.n
RETURNING seq;

-- enable watch
DELETE
FROM quorate_marks
WHERE definition_id IN (
  SELECT w.definition_id
  FROM quorate_watched w
  WHERE NOT (
    w.xmin::text::bigint=w.tx%4294967296
      AND (
        SELECT count(*)
        FROM pg_trigger
        WHERE tgrelid='executions'::regclass
          AND tgname IN ('quorate_watch_inserted','quorate_watch_deleted','quorate_watch_updated','quorate_watch_truncated')
          AND tgenabled IN ('O','A')
          AND position(
            decode('00','hex')||convert_to(
              w.definition_id,getdatabaseencoding()
            )||decode('00','hex') IN decode('00','hex')||tgargs
          )>0
      )=4
  )
);

-- enable watch
DELETE FROM quorate_marks WHERE definition_id=?1 AND NOT EXISTS(SELECT 1 FROM quorate_watched WHERE definition_id=?1);

-- enable watch
DELETE FROM quorate_watched w WHERE w.definition_id=?1 AND NOT w.xmin::text::bigint=w.tx%4294967296;

-- enable watch
INSERT INTO quorate_watched(definition_id,tx,trimmed)
VALUES(?1,pg_current_xact_id()::text::bigint,0)
ON CONFLICT(definition_id) DO NOTHING;

-- end of change
UPDATE trace SET entry=?1 WHERE execution_id=?2 AND entry IN (?1,?3);

-- end of stream
SELECT (SELECT CASE WHEN CAST(execution_id AS TEXT)=?2 THEN strpos(event,?3) END FROM quorate_inbox WHERE seq=?1) AS found,
  (SELECT next_place FROM quorate_streams WHERE execution_id=?2 ORDER BY place DESC LIMIT 1) AS place,
  (SELECT token FROM quorate_streams WHERE execution_id=?2 ORDER BY place DESC LIMIT 1) AS behind,
  (SELECT token FROM quorate_streams WHERE execution_id=?2 AND place=?4) AS token;

-- erase
DELETE FROM quorate_sent WHERE token IN (?);

-- erase
INSERT INTO quorate_sent(token) VALUES (?) ON CONFLICT(token) DO NOTHING;

-- erase
UPDATE trace SET entry=? WHERE execution_id=? AND idx=? AND entry=?;

-- erase
WITH w(id) AS (VALUES (?)) DELETE FROM quorate_history WHERE behalf=ANY(ARRAY(SELECT w.id FROM w));

-- erase
WITH w(id) AS (VALUES (?)) DELETE FROM quorate_history WHERE parent=ANY(ARRAY(SELECT w.id FROM w));

-- erase
WITH w(id,created) AS (VALUES (?,?)) DELETE FROM executions e USING w WHERE e.id=ANY(ARRAY[w.id]) AND e.quorate_created=w.created;

-- erase
WITH w(id,parent) AS (VALUES (?,?))
UPDATE quorate_streams
SET entry='',parent=NULL,scope=0
WHERE parent IS NOT NULL AND (parent,execution_id) IN (SELECT w.parent,w.id FROM w);

-- erase
WITH w(seq,id) AS (VALUES (?,?))
DELETE
FROM outbox
WHERE seq=ANY(
  ARRAY(
    SELECT w.seq
    FROM w
    WHERE (
      SELECT CASE
        WHEN substr(CAST(q.event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
          THEN substr(substr(CAST(q.event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(q.event AS TEXT),19+1,7801),'"'),0)-1)
      END
      FROM outbox q
      WHERE q.seq=w.seq
    )=w.id
  )
);

-- erase
WITH w(seq,id) AS (VALUES (?,?))
DELETE
FROM quorate_inbox
WHERE seq=ANY(ARRAY(SELECT w.seq FROM w WHERE (SELECT CAST(q.execution_id AS TEXT) FROM quorate_inbox q WHERE q.seq=w.seq)=w.id));

-- erase
WITH w(seq,id) AS (VALUES (?,?))
DELETE
FROM spawns
WHERE seq=ANY(ARRAY(SELECT w.seq FROM w WHERE (SELECT CAST(q.parent_id AS TEXT) FROM spawns q WHERE q.seq=w.seq)=w.id));

-- erased children
SELECT child_id AS id,place AS place FROM quorate_children WHERE parent_id=? AND place>? ORDER BY place LIMIT 1000;

-- erased children
SELECT execution_id AS id,value AS parent
FROM quorate_labels CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name='.parent' AND (value,execution_id)>(substr(?,2),substr(?,2)) AND value<substr(?,2)
ORDER BY value,execution_id
LIMIT 5000;

-- erased children
SELECT l.id,l.parent
FROM (VALUES (?)) w(id)
  CROSS JOIN LATERAL (
    SELECT execution_id AS id,value AS parent
    FROM quorate_labels CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE name='.parent' AND value BETWEEN w.id AND w.id
    ORDER BY value,execution_id
  ) l
LIMIT 5000;

-- erased events
SELECT definition_id AS definition
FROM quorate_inbox
WHERE due=0 AND parked=0 AND definition_id>substr(?,2)
ORDER BY definition_id,seq
LIMIT 1;

-- erased events
SELECT seq AS seq,execution_id AS id,definition_id AS definition,
  CASE
    WHEN strpos(event,'"parent":')>0
      THEN CASE
        WHEN quorate_json(event,'kind')='start' THEN quorate_json(quorate_json(quorate_json(event,'meta'),'parent'),'ID')
      END
  END AS parent,
  parked AS parked,CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"fleet:wake"%' THEN 1 END AS wake,
  CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,
  CASE
    WHEN CASE
      WHEN strpos(CAST(event AS TEXT),'"quorate_calling_run"')>0
        THEN quorate_json(quorate_json(CAST(event AS TEXT),'meta'),'quorate_calling_run') IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN strpos(CAST(event AS TEXT),'"quorate_on_behalf_of"')>0
      THEN quorate_json(quorate_json(CAST(event AS TEXT),'meta'),'quorate_on_behalf_of')
  END AS behalf
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?);

-- erased events
SELECT seq AS seq,execution_id AS id,definition_id AS definition,
  CASE
    WHEN strpos(event,'"parent":')>0
      THEN CASE
        WHEN quorate_json(event,'kind')='start' THEN quorate_json(quorate_json(quorate_json(event,'meta'),'parent'),'ID')
      END
  END AS parent,
  parked AS parked,CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"fleet:wake"%' THEN 1 END AS wake,
  CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,
  CASE
    WHEN CASE
      WHEN strpos(CAST(event AS TEXT),'"quorate_calling_run"')>0
        THEN quorate_json(quorate_json(CAST(event AS TEXT),'meta'),'quorate_calling_run') IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN strpos(CAST(event AS TEXT),'"quorate_on_behalf_of"')>0
      THEN quorate_json(quorate_json(CAST(event AS TEXT),'meta'),'quorate_on_behalf_of')
  END AS behalf
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE due=0 AND parked=0 AND (definition_id,seq)>(substr(?2,2),?1) AND definition_id<=substr(?2,2)
ORDER BY definition_id,seq
LIMIT 1000;

-- erased events
SELECT seq AS seq,execution_id AS id,definition_id AS definition,
  CASE
    WHEN strpos(event,'"parent":')>0
      THEN CASE
        WHEN quorate_json(event,'kind')='start' THEN quorate_json(quorate_json(quorate_json(event,'meta'),'parent'),'ID')
      END
  END AS parent,
  parked AS parked,CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"fleet:wake"%' THEN 1 END AS wake,
  CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,
  CASE
    WHEN CASE
      WHEN strpos(CAST(event AS TEXT),'"quorate_calling_run"')>0
        THEN quorate_json(quorate_json(CAST(event AS TEXT),'meta'),'quorate_calling_run') IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN strpos(CAST(event AS TEXT),'"quorate_on_behalf_of"')>0
      THEN quorate_json(quorate_json(CAST(event AS TEXT),'meta'),'quorate_on_behalf_of')
  END AS behalf
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE due>0 AND parked=0 AND (due,seq)>(?2,?1) AND due<=?2
ORDER BY due,seq
LIMIT 1000;

-- erased events
SELECT seq AS seq,execution_id AS id,definition_id AS definition,
  CASE
    WHEN strpos(event,'"parent":')>0
      THEN CASE
        WHEN quorate_json(event,'kind')='start' THEN quorate_json(quorate_json(quorate_json(event,'meta'),'parent'),'ID')
      END
  END AS parent,
  parked AS parked,CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"fleet:wake"%' THEN 1 END AS wake,
  CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,
  CASE
    WHEN CASE
      WHEN strpos(CAST(event AS TEXT),'"quorate_calling_run"')>0
        THEN quorate_json(quorate_json(CAST(event AS TEXT),'meta'),'quorate_calling_run') IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN strpos(CAST(event AS TEXT),'"quorate_on_behalf_of"')>0
      THEN quorate_json(quorate_json(CAST(event AS TEXT),'meta'),'quorate_on_behalf_of')
  END AS behalf
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE parked=1 AND seq>?1
ORDER BY seq
LIMIT 1000;

-- erased executions
SELECT id AS id,definition_id AS definition,quorate_created AS created,quorate_list AS list,
  (SELECT l.value FROM quorate_labels l WHERE l.execution_id=CAST(executions.id AS TEXT) AND l.name='.parent') AS parent,
  CASE WHEN CAST(data AS TEXT) LIKE '%"running_children"%' THEN 1 END AS children,
  CASE
    WHEN CASE
      WHEN strpos(CAST(data AS TEXT),'"quorate_parent_mark"')>0
        THEN quorate_json(quorate_json(CAST(data AS TEXT),'history'),'quorate_parent_mark') IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS chosen,
  CASE
    WHEN CASE
      WHEN strpos(CAST(data AS TEXT),'"quorate_calling_runs"')>0
        THEN quorate_json(quorate_json(CAST(data AS TEXT),'history'),'quorate_calling_runs') IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN strpos(CAST(data AS TEXT),'"quorate_on_behalf_of"')>0
      THEN quorate_json(quorate_json(CAST(data AS TEXT),'history'),'quorate_on_behalf_of')
  END AS behalf,
  CASE
    WHEN CASE
      WHEN strpos(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
        THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS run,
  CASE
    WHEN CASE
      WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
        THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS reusable
FROM executions
WHERE id IN (?);

-- erased ids
SELECT DISTINCT execution_id AS id,parent AS parent,behalf AS behalf FROM quorate_history WHERE execution_id IN (?);

-- erased ids
SELECT behalf AS id FROM quorate_history WHERE behalf IS NOT NULL AND behalf=? LIMIT 1;

-- erased ids
SELECT behalf COLLATE "C" AS id
FROM quorate_history
WHERE behalf IS NOT NULL AND behalf COLLATE "C">=substr(?,2) AND behalf COLLATE "C"<substr(?,2)
ORDER BY behalf COLLATE "C"
LIMIT 1000;

-- erased ids
SELECT execution_id AS id FROM quorate_history WHERE true AND execution_id=? LIMIT 1;

-- erased ids
SELECT execution_id AS id FROM quorate_inbox WHERE (name IS NOT NULL OR due>0 OR parked=1) AND execution_id=? LIMIT 1;

-- erased ids
SELECT execution_id AS id FROM quorate_received WHERE true AND execution_id=? LIMIT 1;

-- erased ids
SELECT execution_id AS id FROM quorate_replies WHERE true AND execution_id=? LIMIT 1;

-- erased ids
SELECT execution_id AS id FROM quorate_streams WHERE true AND execution_id=? LIMIT 1;

-- erased ids
SELECT execution_id AS id FROM trace WHERE true AND execution_id=? LIMIT 1;

-- erased ids
SELECT execution_id COLLATE "C" AS id
FROM quorate_history
WHERE true AND execution_id COLLATE "C">=substr(?,2) AND execution_id COLLATE "C"<substr(?,2)
ORDER BY execution_id COLLATE "C"
LIMIT 1000;

-- erased ids
SELECT execution_id COLLATE "C" AS id
FROM quorate_inbox
WHERE (name IS NOT NULL OR due>0 OR parked=1) AND execution_id COLLATE "C">=substr(?,2) AND execution_id COLLATE "C"<substr(?,2)
ORDER BY execution_id COLLATE "C"
LIMIT 1000;

-- erased ids
SELECT execution_id COLLATE "C" AS id
FROM quorate_received
WHERE true AND execution_id COLLATE "C">=substr(?,2) AND execution_id COLLATE "C"<substr(?,2)
ORDER BY execution_id COLLATE "C"
LIMIT 1000;

-- erased ids
SELECT execution_id COLLATE "C" AS id
FROM quorate_replies
WHERE true AND execution_id COLLATE "C">=substr(?,2) AND execution_id COLLATE "C"<substr(?,2)
ORDER BY execution_id COLLATE "C"
LIMIT 1000;

-- erased ids
SELECT execution_id COLLATE "C" AS id
FROM quorate_streams
WHERE true AND execution_id COLLATE "C">=substr(?,2) AND execution_id COLLATE "C"<substr(?,2)
ORDER BY execution_id COLLATE "C"
LIMIT 1000;

-- erased ids
SELECT execution_id COLLATE "C" AS id
FROM trace
WHERE true AND execution_id COLLATE "C">=substr(?,2) AND execution_id COLLATE "C"<substr(?,2)
ORDER BY execution_id COLLATE "C"
LIMIT 1000;

-- erased ids
SELECT id AS id FROM executions WHERE true AND id=? LIMIT 1;

-- erased ids
SELECT id COLLATE "C" AS id
FROM executions
WHERE true AND id COLLATE "C">=substr(?,2) AND id COLLATE "C"<substr(?,2)
ORDER BY id COLLATE "C"
LIMIT 1000;

-- erased ids
SELECT parent AS id FROM quorate_history WHERE parent IS NOT NULL AND parent=? LIMIT 1;

-- erased ids
SELECT parent COLLATE "C" AS id
FROM quorate_history
WHERE parent IS NOT NULL AND parent COLLATE "C">=substr(?,2) AND parent COLLATE "C"<substr(?,2)
ORDER BY parent COLLATE "C"
LIMIT 1000;

-- erased ids
WITH w(id) AS (VALUES (?))
SELECT w.id AS id
FROM w
WHERE (SELECT r.call_id FROM quorate_replies r WHERE r.execution_id=w.id LIMIT 1) IS NOT NULL;

-- erased streams
SELECT DISTINCT execution_id AS id,parent AS parent FROM quorate_streams WHERE execution_id IN (?) AND entry<>'';

-- erased streams
SELECT id AS id,count(*) AS entries
FROM (
  SELECT execution_id AS id
  FROM quorate_streams
  WHERE parent>=substr(?,2) AND parent<substr(?,2)
  ORDER BY parent,execution_id
  LIMIT 50000
) s
GROUP BY id;

-- erased streams
SELECT id AS id,count(*) AS entries
FROM (SELECT execution_id AS id FROM quorate_streams WHERE parent IN (?) ORDER BY parent,execution_id LIMIT 50000) s
GROUP BY id;

-- erasing
INSERT INTO quorate_erasing(target,chosen,execution_id) VALUES (?,?,?) ON CONFLICT DO NOTHING;

-- erasing
WITH w(target,id) AS (VALUES (?,?))
DELETE
FROM quorate_erasing
WHERE ctid=ANY(ARRAY(SELECT (SELECT n.ctid FROM quorate_erasing n WHERE n.target=w.target AND n.execution_id=w.id) FROM w));

-- errors
WITH RECURSIVE g(error) AS (
  SELECT (
    SELECT l.value
    FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name='.error' AND l.value>''
    ORDER BY l.value
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT l.value
    FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name='.error' AND l.value>g.error
    ORDER BY l.value
    LIMIT 1
  )
  FROM g
  WHERE g.error IS NOT NULL
)
SELECT g.error AS error,
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE l.name='.error' AND l.value BETWEEN g.error AND g.error
      ORDER BY l.value
      LIMIT 1001
    ) c
  ) AS n
FROM g
WHERE g.error IS NOT NULL
LIMIT ?;

-- errors of jobs
SELECT e.quorate_summary AS summary,
  (SELECT l.value FROM quorate_labels l WHERE l.execution_id=e.id COLLATE "C" AND l.name||''='.error') AS error,
  (
    SELECT CASE
      WHEN CASE
        WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
          THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
        ELSE false
      END
        THEN 1
      ELSE 0
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
    ORDER BY e.quorate_moved DESC
    LIMIT 1
  ) AS is_run,
  CASE WHEN octet_length(CAST(e.quorate_summary AS TEXT))>200 THEN quorate_json(CAST(e.data AS TEXT),'error') END AS long_error
FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
ORDER BY e.quorate_moved DESC
LIMIT ?3;

-- errors of jobs
SELECT substr(h.data,1,strpos(h.data,',"context":')) AS beginning
FROM quorate_history h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0
ORDER BY h.finished DESC
LIMIT ?3;

-- events of many
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT definition_id,execution_id,seq,parked
  FROM quorate_inbox
  WHERE due=0
    AND parked=0
    AND definition_id=?1
    AND name IS NULL
    AND seq-0>?2
    AND execution_id IN (substr(?,2))
    AND (
      parked+0=1
        OR retry_at>0 AND attempts>0
        OR due+0=2 AND error LIKE '%quorate:"new"%'
        OR (
          CASE
            WHEN strpos(quorate_inbox.error,'running since ')>0
              THEN substring(
                quorate_inbox.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND substr(quorate_inbox.error,length(quorate_inbox.error)-length(',hung')+1)=',hung'
        )
    )
  UNION ALL
  SELECT definition_id,execution_id,seq,parked
  FROM quorate_inbox
  WHERE (name IS NOT NULL OR due>0 OR parked=1)
    AND definition_id||''=?1
    AND seq-0>?2
    AND execution_id IN (substr(?,2))
    AND (
      parked+0=1
        OR retry_at>0 AND attempts>0
        OR due+0=2 AND error LIKE '%quorate:"new"%'
        OR (
          CASE
            WHEN strpos(quorate_inbox.error,'running since ')>0
              THEN substring(
                quorate_inbox.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND substr(quorate_inbox.error,length(quorate_inbox.error)-length(',hung')+1)=',hung'
        )
    )
) q
ORDER BY q.seq+0
LIMIT 5000;

-- events of many
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT definition_id,execution_id,seq,parked
  FROM quorate_inbox
  WHERE due=0 AND parked=0 AND definition_id=?1 AND name IS NULL AND seq-0>?2 AND execution_id IN (substr(?,2))
  UNION ALL
  SELECT definition_id,execution_id,seq,parked
  FROM quorate_inbox
  WHERE (name IS NOT NULL OR due>0 OR parked=1) AND definition_id||''=?1 AND seq-0>?2 AND execution_id IN (substr(?,2))
) q
ORDER BY q.seq+0
LIMIT 5000;

-- events that fell due
SELECT seq AS seq
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE due>0 AND parked=0 AND due<=?
ORDER BY due,seq
LIMIT ?;

-- events with keys
SELECT q.seq AS seq,q.execution_id AS id,
  CASE
    WHEN CASE
      WHEN strpos(CAST(q.event AS TEXT),'"quorate_once"')>0
        THEN quorate_json(quorate_json(CAST(q.event AS TEXT),'meta'),'quorate_once') IS NOT NULL
      ELSE false
    END
      THEN quorate_json(quorate_json(CAST(q.event AS TEXT),'meta'),'quorate_once')
  END AS held,
  CASE
    WHEN CASE
      WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
      WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
      ELSE false
    END
      THEN 1
    ELSE 0
  END AS starts
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE q.seq<?1
ORDER BY q.seq DESC
LIMIT ?2;

-- expire dead letter
DELETE
FROM quorate_inbox
WHERE seq=?1
  AND parked+0=?2
  AND definition_id||''=?3
  AND substr(error,1,length(?4))=?4
  AND was_due>0
  AND was_due<?5
  AND was_due*1000<?6;

-- expire earlier jobs
DELETE
FROM quorate_history
WHERE ctid=ANY(
  ARRAY(
    SELECT ctid
    FROM quorate_history
    WHERE definition_id=?1 AND ending=?2 AND finished>0 AND finished>=?3 AND finished<?4 AND finished<?5
    ORDER BY finished
    LIMIT ?6 FOR UPDATE SKIP LOCKED
  )
);

-- expired
SELECT l.value AS at,l.execution_id AS id
FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE l.name='.expires' AND (l.value,l.execution_id)>(?,substr(?,2))
ORDER BY l.value,l.execution_id
LIMIT ?;

-- expired dead letters
SELECT count(*) AS n,max(seq) AS last
FROM (
  SELECT seq AS seq,
    CASE
      WHEN definition_id||''=?3 AND substr(error,1,length(?4))=?4 AND was_due>0 AND was_due<?5 AND was_due*1000<?6 THEN 'expired'
    END AS id
  FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE parked=1 AND seq>?1
  ORDER BY seq
  LIMIT ?2
) q;

-- expired dead letters
SELECT seq AS seq,id AS id
FROM (
  SELECT seq AS seq,
    CASE
      WHEN definition_id||''=?3 AND substr(error,1,length(?4))=?4 AND was_due>0 AND was_due<?5 AND was_due*1000<?6 THEN 'expired'
    END AS id
  FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE parked=1 AND seq>?1
  ORDER BY seq
  LIMIT ?2
) q
WHERE id=?7;

-- expired earlier jobs
SELECT finished AS finished
FROM quorate_history
WHERE definition_id=?1 AND ending=?2 AND finished>0 AND finished>=?3 AND finished<?4 AND finished<?5
ORDER BY finished
LIMIT ?6;

-- expired executions
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'finished_at') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='DONE'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'finished_at') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='DONE+'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'finished_at') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='CANCELLED'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'finished_at') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='CANCELLED+'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
ORDER BY moved,id
LIMIT ?5;

-- expired executions
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'finished_at') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='FAILED'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'finished_at') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='FAILED+'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
ORDER BY moved,id
LIMIT ?5;

-- expired executions
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
            THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
            ELSE false
          END
            AND coalesce(quorate_json(CAST(executions.data AS TEXT),'context')='{}',false)
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='DONE'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
            THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
            ELSE false
          END
            AND coalesce(quorate_json(CAST(executions.data AS TEXT),'context')='{}',false)
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='DONE+'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
            THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
            ELSE false
          END
            AND coalesce(quorate_json(CAST(executions.data AS TEXT),'context')='{}',false)
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='CANCELLED'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id COLLATE "C" AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN strpos(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
            THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(executions.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN strpos(CAST(executions.data AS TEXT),'"created_at"')>0
              THEN quorate_json(CAST(executions.data AS TEXT),'created_at') IS NOT NULL
            ELSE false
          END
            AND coalesce(quorate_json(CAST(executions.data AS TEXT),'context')='{}',false)
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='CANCELLED+'
    AND (quorate_moved,id COLLATE "C")>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id COLLATE "C"
  LIMIT ?5
) q
ORDER BY moved,id
LIMIT ?5;

-- expired rows
SELECT count(*) AS n,max(expires) AS last
FROM (SELECT expires FROM quorate_replies WHERE expires>=?1 AND expires<?2 ORDER BY expires LIMIT ?3) q;

-- expired rows
SELECT count(*) AS n,max(token) AS last
FROM (SELECT token FROM quorate_sent WHERE token>=?1 AND token<?2 ORDER BY token LIMIT ?3) q;

-- failed events
SELECT string_agg(seq::text,',') AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10)) AS error
  FROM (
    SELECT seq,definition_id,execution_id,slot,attempts,retry_at,error
    FROM quorate_inbox
    WHERE definition_id IN (?) AND due=0 AND parked=0
    ORDER BY definition_id,seq
    LIMIT ?
  ) q
  WHERE (
    retry_at>0 AND q.attempts>0
      OR (
        CASE
          WHEN strpos(q.error,'running since ')>0
            THEN substring(
              q.error
              FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
            )
        END IS NOT NULL
          AND substr(q.error,length(q.error)-length(',hung')+1)=',hung'
      )
  )
    AND definition_id=?
  ORDER BY seq DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT string_agg(seq::text,',') AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10)) AS error
  FROM (
    SELECT seq,definition_id,execution_id,slot,attempts,retry_at,error
    FROM quorate_inbox
    WHERE definition_id IN (?) AND due=0 AND parked=0
    ORDER BY definition_id,seq
    LIMIT ?
  ) q
  WHERE retry_at>0 AND q.attempts>0
  ORDER BY seq DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT string_agg(seq::text,',') AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10)) AS error
  FROM (
    SELECT seq,definition_id,execution_id,slot,attempts,retry_at,error
    FROM quorate_inbox
    WHERE definition_id IN (?) AND due=0 AND parked=0
    ORDER BY definition_id,seq
    LIMIT ?
  ) q
  WHERE retry_at>0 AND q.attempts>0 AND definition_id=?
  ORDER BY seq DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT string_agg(seq::text,',') AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10)) AS error
  FROM (
    SELECT seq,definition_id,execution_id,slot,attempts,retry_at,error
    FROM quorate_inbox
    WHERE due>0 AND parked=0 AND due<=?
    ORDER BY due,seq
    LIMIT ?
  ) q
  WHERE (
    retry_at>0 AND q.attempts>0
      OR (
        CASE
          WHEN strpos(q.error,'running since ')>0
            THEN substring(
              q.error
              FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
            )
        END IS NOT NULL
          AND substr(q.error,length(q.error)-length(',hung')+1)=',hung'
      )
  )
    AND definition_id=?
  ORDER BY seq DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT string_agg(seq::text,',') AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10)) AS error
  FROM (
    SELECT seq,definition_id,execution_id,slot,attempts,retry_at,error
    FROM quorate_inbox
    WHERE due>0 AND parked=0 AND due<=?
    ORDER BY due,seq
    LIMIT ?
  ) q
  WHERE retry_at>0 AND q.attempts>0
  ORDER BY seq DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT string_agg(seq::text,',') AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10)) AS error
  FROM (
    SELECT seq,definition_id,execution_id,slot,attempts,retry_at,error
    FROM quorate_inbox
    WHERE due>0 AND parked=0 AND due<=?
    ORDER BY due,seq
    LIMIT ?
  ) q
  WHERE retry_at>0 AND q.attempts>0 AND definition_id=?
  ORDER BY seq DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT string_agg(seq::text,',') AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10)) AS error
  FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE (name IS NOT NULL OR due>0 OR parked=1) AND parked+0=1 AND execution_id=?
  ORDER BY seq+0 DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT string_agg(seq::text,',') AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10)) AS error
  FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE parked=1
  ORDER BY seq DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT string_agg(seq::text,',') AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10)) AS error
  FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE parked=1 AND definition_id=?
  ORDER BY seq DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed turns
SELECT q.definition_id AS definition,q.execution_id AS id,q.error AS error,q.attempts AS attempts,q.max_attempts AS most
FROM quorate_inbox q
WHERE execution_id IN (substr(?,2))
  AND retry_at>0
  AND parked=0
  AND CASE
    WHEN q.parked=1 THEN 'parked'
    WHEN (
      CASE
        WHEN strpos(q.error,'running since ')>0
          THEN substring(
            q.error
            FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
          )
      END IS NOT NULL
        AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
    )
      THEN 'running'
    WHEN q.attempts>0 THEN 'retrying'
    WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
    ELSE 'queued'
  END='retrying'
  AND NOT coalesce(
    (
      SELECT CASE
        WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN q.seq<=CAST(
            substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint
          )
            AND NOT (
              q.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                  ELSE false
                END
            )
      END
      FROM executions w
      WHERE w.id=q.execution_id
    ),
      false
  )
  AND (
    SELECT e.definition_id=q.definition_id
      AND CASE
        WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
          THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
        ELSE false
      END
    FROM executions e
    WHERE e.id=q.execution_id
  );

-- fill keys
INSERT INTO quorate_keys
SELECT w.id,?1,w.value
FROM (
  SELECT d.list,d.id,j.value COLLATE "C" AS value,j.verdict
  FROM (
    SELECT list,id,
      CASE
        quorate_json_type(data,'context')
        WHEN 'object' THEN quorate_json(replace(replace(data,'\\','\u005c'),'\u0000','nul-5c1e7b0a93d4f268'),'context')::json
      END AS source
    FROM (
      SELECT x.quorate_list AS list,x.id COLLATE "C" AS id,x.data AS data
      FROM executions x CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE x.definition_id=(
        SELECT definition_id COLLATE "default"
        FROM quorate_fields
        WHERE name=?1 AND (SELECT 1 FROM quorate_keys_checked c WHERE c.name=?1 AND c.has_gaps*?5=0) IS NULL
      )
        AND (x.quorate_list,x.id COLLATE "C")>(?3,substr(?4,2))
      ORDER BY x.quorate_list,x.id COLLATE "C"
      LIMIT 250 FOR SHARE OF x
    ) x OFFSET 0
  ) d
    LEFT JOIN LATERAL (
      SELECT v AS value,CASE WHEN strpos(v,'nul-5c1e7b0a93d4f268')>0 THEN 3 WHEN octet_length(v)>… THEN 2 ELSE 1 END AS verdict
      FROM (
        SELECT (
          SELECT nullif(m.value,'')
          FROM json_each_text(d.source) WITH ORDINALITY m
          WHERE lower(m.key COLLATE "C")=lower(?2 COLLATE "C") AND m.value IS NOT NULL
          ORDER BY m.key=?2 DESC,m.ordinality DESC
          LIMIT 1
        ) AS v OFFSET 0
      ) p
      WHERE v IS NOT NULL
    ) j ON true OFFSET 0
) w
WHERE w.verdict<=1
ON CONFLICT DO NOTHING;

-- fill keys
INSERT INTO quorate_sorted_keys
SELECT w.id,?1,w.value,CASE WHEN ?1>='u' THEN w.verdict ELSE 0 END
FROM (
  SELECT d.list,d.id,j.value COLLATE "C" AS value,j.verdict
  FROM (
    SELECT list,id,
      CASE
        quorate_json_type(data,'context')
        WHEN 'object' THEN quorate_json(replace(replace(data,'\\','\u005c'),'\u0000','nul-5c1e7b0a93d4f268'),'context')::json
      END AS source
    FROM (
      SELECT x.quorate_list AS list,x.id COLLATE "C" AS id,x.data AS data
      FROM executions x CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE x.definition_id=(
        SELECT definition_id COLLATE "default"
        FROM quorate_sorted_fields
        WHERE name=?1 AND (SELECT 1 FROM quorate_keys_checked c WHERE c.name=?1 AND c.has_gaps*?5=0) IS NULL
      )
        AND (x.quorate_list,x.id COLLATE "C")>(?3,substr(?4,2))
      ORDER BY x.quorate_list,x.id COLLATE "C"
      LIMIT 250 FOR SHARE OF x
    ) x OFFSET 0
  ) d
    LEFT JOIN LATERAL (
      WITH RECURSIVE r(steps,object,value,room,place,is_empty) AS (
        SELECT ?2 COLLATE "C",NULL::json,'' COLLATE "C",1024,0,true
        UNION ALL
        SELECT substr(r.steps,strpos(r.steps,';')+1),
          CASE WHEN substr(r.steps,1,1)='o' THEN CASE json_typeof(e.value) WHEN 'object' THEN e.value ELSE '{}' END END,
          CASE
            WHEN substr(r.steps,1,1)='o' THEN r.value
            ELSE r.value||(
              SELECT CASE
                WHEN substr(r.steps,1,1) IN ('s','l')
                  THEN replace(
                    coalesce(CASE substr(r.steps,1,1) WHEN 'l' THEN lower(t) ELSE t END,''),chr(1),chr(1)||chr(2)
                  )||chr(1)||chr(1)
                WHEN substr(r.steps,1,1)='t'
                  THEN (
                    SELECT CAST(
                      20000000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*(
                        (
                          make_date(
                            substr(z,1,4)::int+400,substr(z,6,2)::int,1
                          )-make_date(401,1,1)+CAST(substr(z,9,2) AS BIGINT)-1
                        )*86400+CAST(substr(z,12,2) AS BIGINT)*3600+CAST(substr(z,15,2) AS BIGINT)*60+CAST(substr(z,18,2) AS BIGINT)-CAST(
                          substr(z,length(z)-5,1)||'60' AS BIGINT
                        )*(
                          CAST(substr(z,length(z)-4,2) AS BIGINT)*60+CAST(substr(z,length(z)-1,2) AS BIGINT)
                        )
                      ) AS TEXT
                    )||CAST(
                      20000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*CAST(
                        substr(ltrim(substr(z,20,length(z)-25),'.')||'000000000',1,9) AS BIGINT
                      ) AS TEXT
                    )
                    FROM (SELECT replace(coalesce(t,'0001-01-01T00:00:00Z'),'Z','+00:00') AS z OFFSET 0) z
                    WHERE z~'^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-4]):[0-5]\d:[0-5]\d\.?\d*[-+]\d\d:\d\d$'
                  )
                WHEN NOT json_typeof(e.value)='string'
                  THEN (
                    SELECT CASE
                      WHEN digits LIKE '0%' THEN '2000000000000020000000000'
                      WHEN abs(power)<=400
                        THEN CAST(
                          20000000000000+sign*(CAST(500+power AS BIGINT)*10000000000+CAST(substr(digits,1,10) AS BIGINT)) AS TEXT
                        )||CAST(20000000000+sign*CAST(substr(digits,11,10) AS BIGINT) AS TEXT)
                    END
                    FROM (
                      SELECT sign,ltrim(replace(mantissa,'.',''),'0')||'00000000000000000000' AS digits,
                        exponent+strpos(mantissa||'.','.')-1-length(replace(mantissa,'.',''))+length(
                          ltrim(replace(mantissa,'.',''),'0')
                        ) AS power
                      FROM (
                        SELECT sign,substr(n,1,strpos(n||'e','e')-1) AS mantissa,
                          coalesce(CAST(nullif(substr(n,strpos(n||'e','e')+1),'') AS NUMERIC),0) AS exponent
                        FROM (
                          SELECT ltrim(lower(coalesce(t,'0')),'-') AS n,
                            CASE WHEN t LIKE '-%' THEN -1 ELSE 1 END*CAST(substr(r.steps,2,1)||'1' AS BIGINT) AS sign OFFSET 0
                        ) a OFFSET 0
                      ) b OFFSET 0
                    ) c
                  )
              END
              FROM (
                SELECT (
                  CASE
                    WHEN json_typeof(e.value)='boolean' THEN (e.value::text='true')::int::text ELSE e.value#>>'{}'
                  END COLLATE "C"
                ) AS t OFFSET 0
              ) t
              WHERE json_typeof(e.value) NOT IN ('object','array')
            )
          END,
          r.room+CASE WHEN substr(r.steps,1,1)='o' THEN 0 WHEN substr(r.steps,1,1) IN ('s','l') THEN 2 ELSE 25 END,
          r.place+(e.ordinality::int-1),
          json_typeof(e.value)='null'
            OR json_typeof(e.value)='string'
              AND (
                CASE
                  WHEN json_typeof(e.value)='boolean' THEN (e.value::text='true')::int::text ELSE e.value#>>'{}'
                END COLLATE "C"
              )=''
        FROM r
          CROSS JOIN LATERAL (
            SELECT (
              SELECT m.value
              FROM json_each(coalesce(r.object,d.source)) WITH ORDINALITY m
              WHERE m.key~('^'||substr(r.steps,4,strpos(r.steps,';')-4)||'$') AND json_typeof(m.value)<>'null'
              ORDER BY m.ordinality DESC
              LIMIT 1
            ) AS value OFFSET 0
          ) m
          CROSS JOIN LATERAL json_array_elements(
            CASE
              WHEN NOT substr(r.steps,3,1)='*' THEN json_build_array(m.value)
              WHEN json_typeof(m.value)<>'array' THEN '[{}]'
              ELSE m.value
            END
          ) WITH ORDINALITY e
        WHERE true AND r.steps<>'' AND (e.ordinality::int-1)<=100
      )
      SELECT coalesce(value,'') AS value,
        CASE
          WHEN value IS NULL THEN 5
          WHEN place=100 THEN 4
          WHEN strpos(value,'nul-5c1e7b0a93d4f268')>0 THEN 3
          WHEN octet_length(value)>room THEN 2
          WHEN is_empty THEN 0
          ELSE 1
        END AS verdict
      FROM r
      WHERE steps=''
    ) j ON true OFFSET 0
) w
WHERE w.verdict<=1
ON CONFLICT DO NOTHING;

-- find earlier job
SELECT place AS place,definition_id AS definition,finished AS finished,data AS data
FROM quorate_history
WHERE job_key=?
ORDER BY place DESC
LIMIT 1;

-- find event
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=?1 AND (name IS NOT NULL OR due>0 OR parked=1) AND coalesce(name,'')='' AND definition_id||''=?2
ORDER BY parked,CASE WHEN parked=0 AND (attempts+retry_at>0 OR error<>'') THEN 0 ELSE 1 END,
  CASE WHEN parked=0 THEN due ELSE 0 END,seq+0
LIMIT ?3 OFFSET ?4;

-- find event
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=?1 AND (name IS NOT NULL OR due>0 OR parked=1) AND definition_id=?4 AND seq-0>?2
ORDER BY seq+0
LIMIT ?3;

-- find event
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=?1 AND (name IS NOT NULL OR due>0 OR parked=1) AND definition_id||''=?2 AND attempts+parked>0
ORDER BY parked+0,seq+0 DESC
LIMIT 1;

-- find event
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=?1 AND due=0 AND parked=0 AND (definition_id,seq)>(?4,?2) AND definition_id<=?4
ORDER BY definition_id,seq
LIMIT ?3;

-- find event
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=?1 AND name IS NULL AND strpos(event,'"start"')>0 AND due+parked=0 AND definition_id||''=?4 AND seq-0>?2
ORDER BY seq+0
LIMIT ?3;

-- find event
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=?1 AND name IS NULL AND strpos(event,'"start"')>0 AND seq-0>?2
ORDER BY seq+0
LIMIT ?3;

-- finished executions
SELECT count(*) AS n,min(quorate_moved) AS first
FROM (
  SELECT *
  FROM (
    SELECT quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='DONE' AND quorate_moved>=?2 AND quorate_moved<?3
    ORDER BY quorate_moved
    LIMIT ?4
  ) q
  UNION ALL
  SELECT *
  FROM (
    SELECT quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='DONE+' AND quorate_moved>=?2 AND quorate_moved<?3
    ORDER BY quorate_moved
    LIMIT ?4
  ) q
  UNION ALL
  SELECT *
  FROM (
    SELECT quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='CANCELLED' AND quorate_moved>=?2 AND quorate_moved<?3
    ORDER BY quorate_moved
    LIMIT ?4
  ) q
  UNION ALL
  SELECT *
  FROM (
    SELECT quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='CANCELLED+' AND quorate_moved>=?2 AND quorate_moved<?3
    ORDER BY quorate_moved
    LIMIT ?4
  ) q
) q;

-- finished executions
SELECT count(*) AS n,min(quorate_moved) AS first
FROM (
  SELECT *
  FROM (
    SELECT quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='FAILED' AND quorate_moved>=?2 AND quorate_moved<?3
    ORDER BY quorate_moved
    LIMIT ?4
  ) q
  UNION ALL
  SELECT *
  FROM (
    SELECT quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='FAILED+' AND quorate_moved>=?2 AND quorate_moved<?3
    ORDER BY quorate_moved
    LIMIT ?4
  ) q
) q;

-- finished streams
WITH w(n,id) AS (VALUES (?,?))
SELECT w.n AS n,
  (
    SELECT CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN e.version ELSE 0 END
    FROM executions e
    WHERE e.id=w.id
    LIMIT 1
  ) AS version,
  (
    SELECT seq FROM quorate_inbox WHERE execution_id=w.id AND (name IS NOT NULL OR due>0 OR parked=1) AND parked+0=1 LIMIT 1
  ) AS parked
FROM w;

-- fire
WITH w(id,token,path,at) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id])
  AND t.path=w.path
  AND t.fire_at=ANY(ARRAY[w.at])
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- fire
WITH w(id,token,path,at) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.path=w.path AND t.fire_at=ANY(ARRAY[w.at]) AND true;

-- fire
WITH w(id,token,path,at) AS (VALUES (?,?,?,?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id])
  AND t.path=w.path
  AND t.fire_at=ANY(ARRAY[w.at])
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- fire
WITH w(id,token,path,at) AS (VALUES (?,?,?,?))
DELETE
FROM timers t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.path=w.path AND t.fire_at=ANY(ARRAY[w.at]) AND true;

-- first events at ids
SELECT q.execution_id AS id,
  CASE
    WHEN q.parked=1 THEN 'parked'
    WHEN (
      CASE
        WHEN strpos(q.error,'running since ')>0
          THEN substring(
            q.error
            FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
          )
      END IS NOT NULL
        AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
    )
      THEN 'running'
    WHEN q.attempts>0 THEN 'retrying'
    WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
    ELSE 'queued'
  END AS state
FROM quorate_inbox q
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=3
  AND definition_id=substr(?3,2)
  AND execution_id||'' IN (substr(?,2))
  AND NOT CASE
    WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
    WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
    ELSE false
  END
  AND NOT coalesce(
    (
      SELECT CASE
        WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN q.seq<=CAST(
            substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint
          )
            AND NOT (
              q.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                  ELSE false
                END
            )
      END
      FROM executions w
      WHERE w.id=q.execution_id
    ),
      false
  )
UNION
SELECT q.execution_id AS id,
  CASE
    WHEN q.parked=1 THEN 'parked'
    WHEN (
      CASE
        WHEN strpos(q.error,'running since ')>0
          THEN substring(
            q.error
            FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
          )
      END IS NOT NULL
        AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
    )
      THEN 'running'
    WHEN q.attempts>0 THEN 'retrying'
    WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
    ELSE 'queued'
  END AS state
FROM quorate_inbox q
WHERE retry_at>0
  AND parked=0
  AND execution_id IN (substr(?,2))
  AND definition_id||''=substr(?3,2)
  AND coalesce(name,'')=''
  AND NOT CASE
    WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
    WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
    ELSE false
  END
  AND NOT coalesce(
    (
      SELECT CASE
        WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN q.seq<=CAST(
            substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint
          )
            AND NOT (
              q.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                  ELSE false
                END
            )
      END
      FROM executions w
      WHERE w.id=q.execution_id
    ),
      false
  )
UNION
SELECT q.execution_id AS id,
  CASE
    WHEN q.parked=1 THEN 'parked'
    WHEN (
      CASE
        WHEN strpos(q.error,'running since ')>0
          THEN substring(
            q.error
            FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
          )
      END IS NOT NULL
        AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
    )
      THEN 'running'
    WHEN q.attempts>0 THEN 'retrying'
    WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
    ELSE 'queued'
  END AS state
FROM quorate_inbox q
WHERE (name IS NOT NULL OR due>0 OR parked=1)
  AND parked+0=1
  AND execution_id IN (substr(?,2))
  AND definition_id||''=substr(?3,2)
  AND coalesce(name,'')=''
  AND NOT CASE
    WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
    WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
    ELSE false
  END
  AND NOT coalesce(
    (
      SELECT CASE
        WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN q.seq<=CAST(
            substring(quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}') AS bigint
          )
            AND NOT (
              q.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                  ELSE false
                END
            )
      END
      FROM executions w
      WHERE w.id=q.execution_id
    ),
      false
  );

-- forget events
DELETE
FROM processed_events
WHERE ctid=ANY(ARRAY(SELECT ctid FROM processed_events WHERE quorate_at>0 AND quorate_at<?1 ORDER BY quorate_at LIMIT 200))
  AND (quorate_at>0 AND quorate_at<?1) IS TRUE;

-- forget events
UPDATE processed_events
SET quorate_at=?
WHERE ctid=ANY(ARRAY(SELECT ctid FROM processed_events WHERE quorate_at=0 ORDER BY quorate_at LIMIT 200))
  AND (quorate_at=0) IS TRUE;

-- free key
DELETE
FROM quorate_sent
WHERE EXISTS(SELECT 1 FROM quorate_replies WHERE execution_id=?1 AND call_id=?2 AND data=?3) AND token IN (?);

-- free key
DELETE FROM quorate_replies WHERE execution_id=?1 AND call_id=?2 AND data=?3;

-- free keys
WITH w(id,definition,field,value) AS (VALUES (?,?,?,?))
DELETE
FROM quorate_keys
WHERE execution_id=ANY(
  ARRAY(
    SELECT h.id
    FROM (
      SELECT (
        SELECT k.execution_id
        FROM quorate_keys k
        WHERE k.name=(
          SELECT f.name
          FROM quorate_fields f
          WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
        )
          AND k.value=substr(w.value,2)
      ) AS id
      FROM w OFFSET 0
    ) h
    WHERE (SELECT 1 FROM executions e WHERE e.id COLLATE "C"=h.id) IS NULL
  )
);

-- free keys
WITH w(id,definition,field,value) AS (VALUES (?,?,?,?))
DELETE
FROM quorate_sorted_keys
WHERE execution_id=ANY(
  ARRAY(
    SELECT h.id
    FROM (
      SELECT (
        SELECT k.execution_id
        FROM quorate_sorted_keys k
        WHERE k.name=(
          SELECT f.name
          FROM quorate_sorted_fields f
          WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
        )
          AND k.value=substr(w.value,2)
          AND k.is_unique=1
      ) AS id
      FROM w OFFSET 0
    ) h
    WHERE (SELECT 1 FROM executions e WHERE e.id COLLATE "C"=h.id) IS NULL
  )
);

-- held-up runs
SELECT l.value AS error,e.id AS id,e.version AS version,e.quorate_summary AS summary,
  CASE WHEN octet_length(CAST(e.quorate_summary AS TEXT))>200 THEN quorate_json(CAST(e.data AS TEXT),'error') END AS long_error
FROM quorate_labels l CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=l.execution_id OFFSET 0) e
WHERE l.name='.error'
  AND l.value>?
  AND l.value<?
  AND e.definition_id||''=?
  AND e.quorate_list IN ('RUNNING','RUNNING+')
  AND coalesce(substring(e.quorate_summary FROM '^.(?:""|null), *"([^"]*)"'),'') LIKE '%;v='||e.version
ORDER BY l.value
LIMIT ?;

-- ids of children
SELECT execution_id AS id
FROM quorate_labels CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name='.parent' AND value BETWEEN substr(?1,2) AND substr(?1,2)
ORDER BY value,execution_id;

-- ids of children
SELECT execution_id AS id FROM quorate_history WHERE parent=substr(?1,2);

-- ids of few jobs
SELECT (SELECT i.execution_id FROM quorate_inbox i WHERE i.seq=l.seq) AS id
FROM (
  SELECT q.seq AS seq
  FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE due=0 AND parked=0 AND (definition_id,seq)<(substr(?2,2),?1) AND definition_id>=substr(?2,2)
  ORDER BY definition_id DESC,q.seq DESC
  LIMIT ?3
) l;

-- ids of few jobs
SELECT (SELECT i.execution_id FROM quorate_inbox i WHERE i.seq=l.seq) AS id
FROM (
  SELECT q.seq AS seq
  FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?2,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(2,?1)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=2
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT ?3
) l;

-- ids of few jobs
SELECT (SELECT i.execution_id FROM quorate_inbox i WHERE i.seq=l.seq) AS id
FROM (
  SELECT q.seq AS seq
  FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?2,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(3,?1)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=3
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT ?3
) l;

-- ids of few jobs
SELECT (SELECT i.execution_id FROM quorate_inbox i WHERE i.seq=l.seq) AS id
FROM (
  SELECT q.seq AS seq
  FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE name IS NULL AND due+parked>0 AND (definition_id,seq)<(substr(?2,2),?1) AND definition_id>=substr(?2,2)
  ORDER BY definition_id DESC,q.seq DESC
  LIMIT ?3
) l;

-- ids of few jobs
SELECT h.execution_id AS id
FROM quorate_history h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0 AND h.finished>=?3
ORDER BY h.finished DESC
LIMIT ?4;

-- ids of few jobs
SELECT id AS id
FROM executions CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE definition_id=substr(?,2) AND quorate_list=? AND quorate_moved>=?
ORDER BY quorate_moved DESC
LIMIT ?;

-- ids of jobs
SELECT execution_id AS id
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE parked-0=1
  AND definition_id IS NOT NULL
  AND definition_id=substr(?1,2)
  AND execution_id>=substr(?2,2)
  AND execution_id<substr(?3,2)
ORDER BY execution_id DESC
LIMIT ?4;

-- ids of jobs
SELECT execution_id AS id
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE parked-0=1 AND definition_id IS NOT NULL AND definition_id=substr(?1,2) AND execution_id>=substr(?2,2)
ORDER BY execution_id DESC
LIMIT ?3;

-- ids of jobs
SELECT execution_id AS id
FROM quorate_labels CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name=ANY(ARRAY[substr(?1,2)]) AND value=substr(?2,2) AND execution_id>=substr(?3,2)
ORDER BY name DESC,execution_id DESC
LIMIT ?4;

-- ids of jobs
SELECT execution_id AS id
FROM quorate_labels CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name=ANY(ARRAY[substr(?1,2)]) AND value=substr(?2,2) AND execution_id>=substr(?3,2) AND execution_id<substr(?4,2)
ORDER BY name DESC,execution_id DESC
LIMIT ?5;

-- ids of jobs
SELECT execution_id AS id,definition_id AS definition,ending AS state,finished AS moved
FROM quorate_history CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE true AND execution_id>=substr(?1,2)
ORDER BY execution_id DESC
LIMIT ?2;

-- ids of jobs
SELECT execution_id AS id,definition_id AS definition,ending AS state,finished AS moved
FROM quorate_history CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE true AND execution_id>=substr(?1,2) AND execution_id<substr(?2,2)
ORDER BY execution_id DESC
LIMIT ?3;

-- ids of jobs
SELECT id AS id,'' AS definition,'' AS state,quorate_moved AS moved
FROM executions CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE definition_id=ANY(ARRAY[substr(?1,2)]) AND quorate_list=?2 AND id COLLATE "C">=substr(?3,2)
ORDER BY definition_id DESC,id COLLATE "C" DESC
LIMIT ?4;

-- ids of jobs
SELECT id AS id,'' AS definition,'' AS state,quorate_moved AS moved
FROM executions CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE definition_id=ANY(ARRAY[substr(?1,2)]) AND quorate_list=?2 AND id COLLATE "C">=substr(?3,2) AND id COLLATE "C"<substr(?4,2)
ORDER BY definition_id DESC,id COLLATE "C" DESC
LIMIT ?5;

-- ids of jobs
SELECT q.execution_id AS id,q.definition_id AS definition,
  CASE
    WHEN q.parked=1 THEN 'parked'
    WHEN (
      CASE
        WHEN strpos(q.error,'running since ')>0
          THEN substring(
            q.error
            FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
          )
      END IS NOT NULL
        AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
    )
      THEN 'running'
    WHEN q.attempts>0 THEN 'retrying'
    WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
    ELSE 'queued'
  END AS state
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name IS NULL AND strpos(event,'"start"')>0 AND q.execution_id>=substr(?3,2)
ORDER BY q.execution_id DESC
LIMIT ?4;

-- ids of jobs
SELECT q.execution_id AS id,q.definition_id AS definition,
  CASE
    WHEN q.parked=1 THEN 'parked'
    WHEN (
      CASE
        WHEN strpos(q.error,'running since ')>0
          THEN substring(
            q.error
            FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
          )
      END IS NOT NULL
        AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
    )
      THEN 'running'
    WHEN q.attempts>0 THEN 'retrying'
    WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
    ELSE 'queued'
  END AS state
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name IS NULL AND strpos(event,'"start"')>0 AND q.execution_id>=substr(?3,2) AND q.execution_id<substr(?4,2)
ORDER BY q.execution_id DESC
LIMIT ?5;

-- inbox
SELECT e.*
FROM unnest(ARRAY[?]) s(n),
  LATERAL (
    SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
      CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
      attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,
      max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
    FROM quorate_inbox
    WHERE parked=0 AND due<=? AND slot=s.n AND seq+0>?
    ORDER BY seq+0
    LIMIT ?
  ) e
ORDER BY seq
LIMIT ?;

-- inbox
SELECT e.*,(SELECT 1 FROM executions x WHERE x.id=e.id LIMIT 1) AS is_stored
FROM unnest(ARRAY[?]) s(n),
  LATERAL (
    SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
      CASE WHEN octet_length(event)<=… THEN event END AS event,
      CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
      exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,
      replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,
      was_due AS was_due
    FROM quorate_inbox
    WHERE parked=0 AND due<=? AND slot=s.n AND seq+0>?
    ORDER BY seq+0
    LIMIT ?
  ) e
ORDER BY seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0
  AND due>0
  AND (due,seq)>(?,?)
  AND due<=?
  AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY due,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?) AND due+0>0 AND (due,seq)>(?,?) AND due<=?
ORDER BY due+0,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?) AND due+0>0 AND due<=?
ORDER BY due+0,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0
ORDER BY due,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0 AND (due,seq)>(?,?)
ORDER BY due,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0 AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY due,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq IN (?)
ORDER BY seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq>? AND seq IN (?)
ORDER BY seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due,
  (SELECT 1 FROM executions x WHERE x.id=quorate_inbox.execution_id LIMIT 1) AS is_stored
FROM quorate_inbox
WHERE parked=0 AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due,
  (SELECT 1 FROM executions x WHERE x.id=quorate_inbox.execution_id LIMIT 1) AS is_stored
FROM quorate_inbox
WHERE parked=0 AND seq>? AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0
  AND due>0
  AND (due,seq)>(?,?)
  AND due<=?
  AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY due,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?) AND due+0>0 AND (due,seq)>(?,?) AND due<=?
ORDER BY due+0,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?) AND due+0>0 AND due<=?
ORDER BY due+0,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0
ORDER BY due,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0 AND (due,seq)>(?,?)
ORDER BY due,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0 AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY due,seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq IN (?)
ORDER BY seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq>? AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq>? AND seq IN (?)
ORDER BY seq
LIMIT ?;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE parked=1 AND seq IN (?)
ORDER BY seq
LIMIT ?;

-- inspect checkpoints
SELECT i.seq AS seq,c.name AS name,c.revision AS revision,c.stored_at AS at,c.bytes AS bytes,substr(c.data,1,200) AS preview,
  count(*) OVER () AS total
FROM quorate_inbox i JOIN quorate_checkpoints c ON c.execution_id=? AND c.scope=i.checkpoints
WHERE i.checkpoints>0 AND i.seq IN (…) AND c.name NOT LIKE 'fleet:kept/%'
ORDER BY c.revision=0,c.stored_at DESC,c.name
LIMIT 20;

-- is processed
SELECT ?1 AS n FROM processed_events p WHERE p.execution_id=?2 AND p.event_id=?3;

-- is processed
WITH w(n,id,event) AS (VALUES (?,?,?))
SELECT w.n AS n
FROM w
WHERE (SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.event LIMIT 1)=1;

-- job sums
INSERT INTO quorate_cache(space,key,value,expires,until,took,version,written)
VALUES(?1,?2,?3,?4,?4,0,?5,?6)
ON CONFLICT(space,key) DO UPDATE
SET value=excluded.value,expires=excluded.expires,until=excluded.until,version=excluded.version,written=excluded.written
WHERE quorate_cache.version<excluded.version;

-- jobs at ids
SELECT r.id AS id,r.state AS state,max(r.put_off) AS put_off
FROM (
  SELECT q.execution_id AS id,
    CASE
      WHEN q.parked=1 THEN 'parked'
      WHEN (
        CASE
          WHEN strpos(q.error,'running since ')>0
            THEN substring(
              q.error
              FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
            )
        END IS NOT NULL
          AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<?2)
      )
        THEN 'running'
      WHEN q.attempts>0 THEN 'retrying'
      WHEN q.due>?1 OR q.retry_at>?1 THEN 'scheduled'
      ELSE 'queued'
    END AS state,
    CASE WHEN q.retry_at>0 AND q.parked=0 THEN 1 ELSE 0 END AS put_off
  FROM quorate_inbox q
  WHERE execution_id IN (substr(?,2))
    AND name IS NULL
    AND strpos(event,'"start"')>0
    AND CASE
      WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
      WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
      ELSE false
    END
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
            THEN q.seq<=CAST(
              substring(
                quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
              ) AS bigint
            )
              AND NOT (
                q.exhausted_after>0
                  AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  AND CASE
                    WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                      THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                    ELSE false
                  END
              )
        END
        FROM executions w
        WHERE w.id=q.execution_id
      ),
        false
    )
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
            THEN NOT (
              CASE
                WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                  THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                ELSE false
              END
                OR CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                  ELSE false
                END
            )
          ELSE CASE
            WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
        END
        FROM executions x
        WHERE x.id=q.execution_id
      ),
        false
    )
) r
GROUP BY r.id,r.state;

-- jobs with a label
SELECT e.quorate_moved AS moved,e.id AS id
FROM (
  SELECT execution_id AS x
  FROM quorate_labels CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE name=substr(?1,2) AND value BETWEEN substr(?2,2) AND substr(?2,2)
  ORDER BY value,execution_id
  LIMIT ?3
) v
  CROSS JOIN LATERAL (SELECT * FROM executions e WHERE e.id COLLATE "C"=v.x OFFSET 0) e;

-- jobs with a label
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place
FROM (
  SELECT execution_id AS x
  FROM quorate_labels CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE name=substr(?1,2) AND value BETWEEN substr(?2,2) AND substr(?2,2)
  ORDER BY value,execution_id
  LIMIT ?3
) v
  CROSS JOIN LATERAL (SELECT * FROM quorate_history h WHERE h.execution_id=v.x OFFSET 0) h
LIMIT ?3;

-- jobs with a label
SELECT q.seq AS seq
FROM (
  SELECT execution_id AS x
  FROM quorate_labels CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE name=substr(?1,2) AND value BETWEEN substr(?2,2) AND substr(?2,2)
  ORDER BY value,execution_id
  LIMIT ?3
) v
  CROSS JOIN LATERAL (
    SELECT * FROM quorate_inbox q WHERE name IS NULL AND strpos(event,'"start"')>0 AND q.execution_id=v.x OFFSET 0
  ) q
LIMIT ?3;

-- jobs with a prefix
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place
FROM quorate_history h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE h.execution_id>=substr(?,2) AND h.execution_id<substr(?,2)
ORDER BY h.execution_id
LIMIT ?;

-- jobs with a prefix
SELECT quorate_moved AS moved,id AS id
FROM executions CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE id COLLATE "C">=substr(?,2) AND id COLLATE "C"<substr(?,2)
ORDER BY id COLLATE "C"
LIMIT ?;

-- jobs with a prefix
SELECT seq AS seq
FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name IS NULL AND strpos(event,'"start"')>0 AND execution_id>=substr(?,2) AND execution_id<substr(?,2)
ORDER BY execution_id
LIMIT ?;

-- journal
WITH w(id,token,place,data) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,w.place,w.data
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(execution_id,place) DO UPDATE
SET data=excluded.data;

-- journal
WITH w(id,token,place,data) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,w.place,w.data
FROM w
WHERE true
ON CONFLICT(execution_id,place) DO UPDATE
SET data=excluded.data;

-- journal
WITH w(id,token,place,data) AS (VALUES (?,?,?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,w.place,w.data
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(execution_id,place) DO UPDATE
SET data=excluded.data;

-- journal
WITH w(id,token,place,data) AS (VALUES (?,?,?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,w.place,w.data
FROM w
WHERE true
ON CONFLICT(execution_id,place) DO UPDATE
SET data=excluded.data;

-- key name
SELECT 1 AS ready
WHERE (
  SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
) IS NOT NULL;

-- key name
SELECT 1 AS ready
WHERE (
  SELECT f.name FROM quorate_sorted_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
) IS NOT NULL;

-- keys at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT e.quorate_moved AS moved,e.id AS id
FROM v
  CROSS JOIN LATERAL (SELECT * FROM executions e WHERE e.id COLLATE "C"=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi OFFSET 0) e;

-- keys at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place
FROM v
  CROSS JOIN k
  CROSS JOIN LATERAL (
    SELECT * FROM quorate_history h WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi OFFSET 0
  ) h;

-- keys at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT q.seq AS seq
FROM v
  CROSS JOIN LATERAL (
    SELECT *
    FROM quorate_inbox q
    WHERE name IS NULL
      AND strpos(event,'"start"')>0
      AND q.execution_id=v.x
      AND q.seq-0 BETWEEN v.lo-1125899906842624
      AND v.hi-1125899906842624 OFFSET 0
  ) q;

-- keys changed
INSERT INTO quorate_keys_changed(id) VALUES(1) ON CONFLICT(id) DO UPDATE SET id=1;

-- keys of events
WITH w(id,a,b) AS (VALUES (?,?,?))
SELECT s.token AS token,w.id AS id
FROM w CROSS JOIN LATERAL (SELECT token FROM quorate_sent WHERE token>=w.a AND token<w.b OFFSET 0) s
WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1)=1;

-- keys of events
WITH w(id,a,b) AS (VALUES (?,?,?))
SELECT s.token AS token,w.id AS id
FROM w CROSS JOIN LATERAL (SELECT token FROM quorate_sent WHERE token>=w.a AND token<w.b OFFSET 0) s;

-- keys to renew
SELECT token AS token FROM quorate_sent WHERE token>=?1 AND token<?2 ORDER BY token LIMIT ?3;

-- label
WITH w(id,token,name,value) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_labels(execution_id,name,value)
SELECT w.id,w.name,w.value
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(execution_id,name) DO UPDATE
SET value=excluded.value;

-- label
WITH w(id,token,name,value) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_labels(execution_id,name,value)
SELECT w.id,w.name,w.value
FROM w
WHERE true
ON CONFLICT(execution_id,name) DO UPDATE
SET value=excluded.value;

-- label
WITH w(id,token,name,value) AS (VALUES (?,?,?,?))
INSERT INTO quorate_labels(execution_id,name,value)
SELECT w.id,w.name,w.value
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(execution_id,name) DO UPDATE
SET value=excluded.value;

-- label
WITH w(id,token,name,value) AS (VALUES (?,?,?,?))
INSERT INTO quorate_labels(execution_id,name,value)
SELECT w.id,w.name,w.value
FROM w
WHERE true
ON CONFLICT(execution_id,name) DO UPDATE
SET value=excluded.value;

-- labels of a parked job
SELECT CASE WHEN q.parked=1 AND q.exhausted_after=0 THEN q.exhausted_by END AS labels FROM quorate_inbox q WHERE q.seq=?;

-- last event
SELECT coalesce((SELECT seq FROM quorate_inbox ORDER BY seq DESC LIMIT 1),0) AS seq,
  extract(epoch FROM pg_postmaster_start_time())::bigint::text||'/'||pg_current_snapshot()::text AS snapshot;

-- last event
SELECT coalesce(s.n,(SELECT seq FROM quorate_inbox WHERE seq>? ORDER BY seq DESC LIMIT 1),0) AS last,
  (s.n IS NOT NULL)::int AS exact,extract(epoch FROM pg_postmaster_start_time())::text AS server,
  (current_setting('transaction_isolation')='read committed')::int AS in_turn
FROM (
  SELECT CASE WHEN has_sequence_privilege(q,'USAGE,SELECT') THEN coalesce(pg_sequence_last_value(q::regclass),0) END AS n
  FROM pg_get_serial_sequence('quorate_inbox','seq') q
) s;

-- later events
WITH page AS (
  SELECT seq,execution_id
  FROM quorate_inbox
  WHERE due=0 AND parked=0 AND (definition_id,seq)>(?2,?3) AND definition_id<=?2
  ORDER BY definition_id,seq
  LIMIT ?4
)
SELECT seq,0 AS part
FROM page
WHERE execution_id=?1
UNION ALL
SELECT max(seq),1
FROM page
HAVING count(*)=?4
UNION ALL
SELECT seq,2
FROM quorate_inbox
WHERE execution_id=?1
  AND (name IS NOT NULL OR due>0 OR parked=1)
  AND definition_id=?2
  AND parked+0=0
  AND coalesce(name,'')=''
  AND due+0<=?5;

-- latest earlier jobs
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place
FROM (
  SELECT h.finished,h.execution_id,h.place
  FROM quorate_history h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE h.definition_id=substr(?1,2)
    AND h.ending=?2
    AND h.finished>0
    AND h.finished BETWEEN coalesce(
      (
        SELECT h.finished
        FROM quorate_history h CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0 AND h.finished<?3
        ORDER BY h.finished DESC
        LIMIT 1 OFFSET ?6
      ),
        1
    )
    AND ?3
  ORDER BY h.finished DESC
) h
WHERE (h.finished+0,h.execution_id,h.place)<(?3,substr(?4,2),?5)
ORDER BY h.finished DESC,h.execution_id DESC,h.place DESC
LIMIT ?6;

-- latest endings
SELECT quorate_list AS list,quorate_moved AS moved
FROM (
  SELECT *
  FROM (
    SELECT quorate_list,quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='DONE' AND quorate_moved>?2
    ORDER BY quorate_moved DESC
    LIMIT ?3
  ) p
  UNION ALL
  SELECT *
  FROM (
    SELECT quorate_list,quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='DONE+' AND quorate_moved>?2
    ORDER BY quorate_moved DESC
    LIMIT ?3
  ) p
  UNION ALL
  SELECT *
  FROM (
    SELECT quorate_list,quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='FAILED' AND quorate_moved>?2
    ORDER BY quorate_moved DESC
    LIMIT ?3
  ) p
  UNION ALL
  SELECT *
  FROM (
    SELECT quorate_list,quorate_moved
    FROM executions
    WHERE definition_id=?1 AND quorate_list='FAILED+' AND quorate_moved>?2
    ORDER BY quorate_moved DESC
    LIMIT ?3
  ) p
  UNION ALL
  SELECT *
  FROM (
    SELECT 'FAILED' AS quorate_list,finished AS quorate_moved
    FROM quorate_history
    WHERE definition_id=?1 AND ending='failed' AND finished>?2 AND finished>0
    ORDER BY finished DESC
    LIMIT ?3
  ) p
  ORDER BY quorate_moved DESC
  LIMIT ?3
) q;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE due=0 AND parked=0 AND (definition_id,seq)<(substr(?2,2),?1) AND definition_id>=substr(?2,2)
ORDER BY definition_id DESC,q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(1,?1)
  AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=1
ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
  q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(2,?1)
  AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=2
ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
  q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(3,?1)
  AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=3
ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
  q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(4,?1)
  AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=4
ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
  q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name IS NULL AND due+parked>0 AND (definition_id,seq)<(substr(?2,2),?1) AND definition_id>=substr(?2,2)
ORDER BY definition_id DESC,q.seq DESC
LIMIT ?3;

-- latest executions
SELECT quorate_moved AS moved,id AS id
FROM executions CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE definition_id=substr(?,2) AND quorate_list=? AND (quorate_moved,id COLLATE "C")<(?,substr(?,2))
ORDER BY quorate_moved DESC,id COLLATE "C" DESC
LIMIT ?;

-- latest of stream
SELECT place AS place,token AS token,entry AS entry
FROM quorate_streams
WHERE execution_id=? AND entry<>''
ORDER BY place DESC
LIMIT 20;

-- latest replies
SELECT call_id,expires,
  (SELECT r.data FROM quorate_replies r WHERE r.execution_id=?1 AND r.call_id=q.call_id AND r.expires+0=q.expires) AS data
FROM (
  SELECT call_id,expires
  FROM (SELECT call_id,expires FROM quorate_replies WHERE execution_id=?1 ORDER BY call_id LIMIT 1000) own
  UNION
  SELECT call_id,expires
  FROM (SELECT execution_id,call_id,expires FROM quorate_replies ORDER BY expires DESC LIMIT 1000) recent
  WHERE execution_id=?1
  ORDER BY expires DESC
  LIMIT 10
) q
WHERE expires>?2
ORDER BY expires DESC;

-- ledgers of a bound
SELECT group_id AS group_id,ledger AS ledger,CASE WHEN until>?4 THEN 1 ELSE 0 END AS used
FROM quorate_permits
WHERE definition_id=?1 AND name=?2 AND group_id>=?3
ORDER BY group_id
LIMIT ?5;

-- limit setting
SELECT ledger AS ledger
FROM (
  SELECT group_id,ledger
  FROM quorate_permits
  WHERE definition_id=?1 AND name=?2 AND group_id=?3
  UNION ALL
  SELECT group_id,ledger
  FROM quorate_permits
  WHERE definition_id=?1 AND name=?2 AND group_id=''
) s
ORDER BY group_id DESC
LIMIT 1;

-- limit setting
SELECT ledger AS ledger FROM quorate_permits WHERE definition_id=?1 AND name=?2 AND group_id=?3;

-- limit use
INSERT INTO quorate_permits(definition_id,name,group_id,version,ledger,until)
VALUES(?1,?2,?3,'',?4,?5)
ON CONFLICT(definition_id,name,group_id) DO UPDATE
SET ledger=excluded.ledger,until=excluded.until;

-- limit uses
SELECT ledger AS ledger FROM quorate_permits WHERE definition_id=?1 AND name=?2 AND until>?3 ORDER BY until DESC LIMIT 1;

-- limit uses
SELECT name AS name FROM quorate_permits WHERE definition_id=?1 AND group_id=?2 AND until>?3 ORDER BY name;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  (
    SELECT l.name,l.execution_id
    FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=ANY(ARRAY[(SELECT ?)]) AND l.value=(SELECT ?)
    ORDER BY l.name,l.execution_id
  )
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
  AND (
    SELECT o.value
    FROM quorate_keys o
    WHERE o.execution_id=l.execution_id
      AND o.name||''=(
        SELECT f.name
        FROM quorate_fields f
        WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
        ORDER BY f.is_unique DESC
        LIMIT 1
      )
  ) IN ((SELECT ?))
  AND e.definition_id=(SELECT ?)
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND (SELECT ?)
          THEN (
            SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
            FROM executions u
            WHERE u.id COLLATE "C"=t.execution_id
          )<=(SELECT ?)
        ELSE false
      END
  ) IS NULL
ORDER BY l.name,l.execution_id
LIMIT (SELECT ?);

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  (
    SELECT l.name,l.execution_id
    FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=ANY(ARRAY[(SELECT ?)]) AND l.value=(SELECT ?)
    ORDER BY l.name,l.execution_id
  )
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
ORDER BY l.name,l.execution_id
LIMIT (SELECT ?);

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  (
    SELECT l.name,l.execution_id
    FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=ANY(ARRAY[(SELECT ?)]) AND l.value=(SELECT ?)
    ORDER BY l.name,l.execution_id
  )
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true AND e.quorate_list IN ((SELECT ?),(SELECT ?))
ORDER BY l.name,l.execution_id
LIMIT (SELECT ?);

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  (
    SELECT l.name,l.execution_id
    FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=ANY(ARRAY[(SELECT ?)]) AND l.value=(SELECT ?)
    ORDER BY l.name,l.execution_id
  )
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true AND l.execution_id>(SELECT ?)
ORDER BY l.name,l.execution_id
LIMIT (SELECT ?);

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM (
    (
      SELECT l.name,l.execution_id
      FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE l.name=ANY(ARRAY[?]) AND l.value=?
      ORDER BY l.name DESC,l.execution_id DESC
    )
  ) l
    CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
  WHERE true AND e.quorate_list IN (?)
  ORDER BY e.quorate_moved DESC,l.execution_id DESC
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved DESC,q.id COLLATE "C" DESC;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id FROM executions e WHERE true AND e.id COLLATE "C"<? AND e.id COLLATE "C">=? ORDER BY e.id COLLATE "C" LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (SELECT e.id AS id FROM executions e WHERE true ORDER BY e.id COLLATE "C" LIMIT ?) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+'),(''),('+')
  )
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT count(*)<5000 AS few
      FROM (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND p.id COLLATE "C"<? AND p.id COLLATE "C">=?
        ORDER BY p.definition_id DESC,p.id COLLATE "C" DESC
        LIMIT 5000
      ) c
    ) prefix
    CROSS JOIN LATERAL (
      (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND prefix.few AND p.id COLLATE "C"<? AND p.id COLLATE "C">=?
        ORDER BY p.definition_id DESC,p.id COLLATE "C" DESC
        LIMIT 5000
      )
      UNION ALL (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y AND p.definition_id=d.x AND NOT prefix.few AND p.id COLLATE "C"<? AND p.id COLLATE "C">=?
        ORDER BY p.quorate_moved DESC,p.id COLLATE "C" DESC
        LIMIT ?
      )
    ) e
  ORDER BY e.quorate_moved DESC,e.id COLLATE "C" DESC
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved DESC,q.id COLLATE "C" DESC;

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+'),(''),('+')
  )
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y
        AND p.definition_id=d.x
        AND p.quorate_moved>?
        AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      ORDER BY p.quorate_moved,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved,e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved,q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+'),(''),('+')
  )
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=d.x
      ORDER BY p.quorate_moved DESC,p.id COLLATE "C" DESC
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved DESC,e.id COLLATE "C" DESC
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved DESC,q.id COLLATE "C" DESC;

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('CANCELLED'),('CANCELLED+'),('SUSPENDED'),('SUSPENDED+'),('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('CANCELLED'),('CANCELLED+'),('SUSPENDED'),('SUSPENDED+'),('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND p.id COLLATE "C">?
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT count(*)<5000 AS few
      FROM (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND p.id COLLATE "C"<? AND p.id COLLATE "C">=?
        ORDER BY p.definition_id,p.id COLLATE "C"
        LIMIT 5000
      ) c
    ) prefix
    CROSS JOIN LATERAL (
      (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y
          AND p.definition_id=ANY(ARRAY[d.x])
          AND prefix.few
          AND p.quorate_moved>?
          AND p.quorate_moved<?
          AND p.id COLLATE "C"<?
          AND p.id COLLATE "C">=?
        ORDER BY p.definition_id,p.id COLLATE "C"
        LIMIT 5000
      )
      UNION ALL (
        SELECT p.id,p.quorate_moved
        FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE p.quorate_list=k.y
          AND p.definition_id=d.x
          AND NOT prefix.few
          AND p.quorate_moved>?
          AND p.quorate_moved<?
          AND p.id COLLATE "C"<?
          AND p.id COLLATE "C">=?
        ORDER BY p.quorate_moved,p.id COLLATE "C"
        LIMIT ?
      )
    ) e
  ORDER BY e.quorate_moved,e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved,q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=d.x AND p.quorate_moved>? AND p.quorate_moved<?
      ORDER BY p.quorate_moved,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved,e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved,q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
  (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.definition_id
      FROM (
        SELECT g.value,g.execution_id
        FROM quorate_labels g CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE g.name='.edited:'||d.x AND g.value>=k.y||? AND g.value<k.y||';'
        ORDER BY g.value,g.execution_id
      ) g
        CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=g.execution_id OFFSET 0) p
      WHERE true AND p.definition_id||''=d.x AND p.quorate_list=k.y AND p.quorate_moved<=?
      ORDER BY g.value,g.execution_id
      LIMIT ?
    ) e
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ),
    e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
),
  q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('SUSPENDED'),('SUSPENDED+'),('CANCELLING'),('CANCELLING+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y
        AND p.definition_id=d.x
        AND p.quorate_moved>?
        AND p.quorate_moved<?
        AND (p.quorate_moved<? OR p.commit_token<?)
      ORDER BY p.quorate_moved,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved,e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved,q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('PENDING'),('RUNNING'),('DONE'),('CANCELLED'),('SUSPENDED'),('CANCELLING'),('FAILED'),(''))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  k(y) AS (VALUES ('SUSPENDED'),('SUSPENDED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+'),(''),('+')
  )
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+'),(''),('+')
  )
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=d.x
      ORDER BY p.quorate_moved DESC,p.id COLLATE "C" DESC
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved DESC,e.id COLLATE "C" DESC
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved DESC,q.id COLLATE "C" DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('DONE'),('DONE+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('DONE'),('DONE+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=d.x AND p.quorate_moved>? AND p.quorate_moved<?
      ORDER BY p.quorate_moved,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved,e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved,q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y
        AND p.definition_id=d.x
        AND p.quorate_moved>?
        AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      ORDER BY p.quorate_moved DESC,p.id COLLATE "C" DESC
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved DESC,e.id COLLATE "C" DESC
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved DESC,q.id COLLATE "C" DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y
        AND p.definition_id=d.x
        AND p.quorate_moved>?
        AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      ORDER BY p.quorate_moved,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved,e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved,q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
  (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.definition_id
      FROM (
        SELECT g.value,g.execution_id
        FROM quorate_labels g CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE g.name='.edited:'||d.x AND (g.value,g.execution_id)>(k.y||?,?) AND g.value<k.y||';'
        ORDER BY g.value,g.execution_id
      ) g
        CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=g.execution_id OFFSET 0) p
      WHERE true AND p.definition_id||''=d.x AND p.quorate_list=k.y AND p.quorate_moved<=?
      ORDER BY g.value,g.execution_id
      LIMIT ?
    ) e
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ),
    e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
),
  q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
  (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.definition_id
      FROM (
        SELECT g.value,g.execution_id
        FROM quorate_labels g CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE g.name='.edited:'||d.x AND g.value>=k.y||? AND (g.value,g.execution_id)<(k.y||?,?)
        ORDER BY g.value DESC,g.execution_id DESC
      ) g
        CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=g.execution_id OFFSET 0) p
      WHERE true AND p.definition_id||''=d.x AND p.quorate_list=k.y AND p.quorate_moved<=?
      ORDER BY g.value DESC,g.execution_id DESC
      LIMIT ?
    ) e
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ) DESC,
    e.id COLLATE "C" DESC
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
) DESC,
  q.id COLLATE "C" DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
  (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.definition_id
      FROM (
        SELECT g.value,g.execution_id
        FROM quorate_labels g CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE g.name='.edited:'||d.x AND g.value>=k.y||? AND g.value<k.y||';'
        ORDER BY g.value DESC,g.execution_id DESC
      ) g
        CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=g.execution_id OFFSET 0) p
      WHERE true AND p.definition_id||''=d.x AND p.quorate_list=k.y AND p.quorate_moved<=?
      ORDER BY g.value DESC,g.execution_id DESC
      LIMIT ?
    ) e
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ) DESC,
    e.id COLLATE "C" DESC
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
) DESC,
  q.id COLLATE "C" DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
  (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.definition_id
      FROM (
        SELECT g.value,g.execution_id
        FROM quorate_labels g CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE g.name='.edited:'||d.x AND g.value>=k.y||? AND g.value<k.y||';'
        ORDER BY g.value,g.execution_id
      ) g
        CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=g.execution_id OFFSET 0) p
      WHERE true AND p.definition_id||''=d.x AND p.quorate_list=k.y AND p.quorate_moved<=?
      ORDER BY g.value,g.execution_id
      LIMIT ?
    ) e
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
  ),
    e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id COLLATE "C" AND t.name||''='.edited:'||e.definition_id
),
  q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('RUNNING'),('RUNNING+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y
        AND p.definition_id=d.x
        AND p.quorate_moved>?
        AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      ORDER BY p.quorate_moved,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved,e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved,q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('RUNNING'),('RUNNING+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('RUNNING'),('RUNNING+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=d.x
      ORDER BY p.quorate_moved DESC,p.id COLLATE "C" DESC
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved DESC,e.id COLLATE "C" DESC
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved DESC,q.id COLLATE "C" DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('RUNNING'),('RUNNING+'),('SUSPENDED'),('SUSPENDED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('RUNNING'),('RUNNING+'),('SUSPENDED'),('SUSPENDED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND p.id COLLATE "C">?
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('SUSPENDED'),('SUSPENDED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('SUSPENDED'),('SUSPENDED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=d.x
      ORDER BY p.quorate_moved DESC,p.id COLLATE "C" DESC
      LIMIT ?
    ) e
  ORDER BY e.quorate_moved DESC,e.id COLLATE "C" DESC
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY e.quorate_moved DESC,q.id COLLATE "C" DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('SUSPENDED'),('SUSPENDED+'),('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT p.id,p.quorate_moved
      FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
      ORDER BY p.definition_id,p.id COLLATE "C"
      LIMIT ?
    ) e
  ORDER BY e.id COLLATE "C"
  LIMIT ?
) q
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e
ORDER BY q.id COLLATE "C";

-- list and load
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM (
  (
    SELECT l.name,l.execution_id
    FROM quorate_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=ANY(
      ARRAY[(
        SELECT f.name
        FROM quorate_fields f
        WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
        ORDER BY f.is_unique DESC
        LIMIT 1
      )]
    )
      AND l.value=(SELECT ?)
    ORDER BY l.name DESC,l.execution_id DESC
  )
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
  AND e.definition_id=(SELECT ?)
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND (SELECT ?)
          THEN (
            SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
            FROM executions u
            WHERE u.id COLLATE "C"=t.execution_id
          )<=(SELECT ?)
        ELSE false
      END
  ) IS NULL
ORDER BY l.name DESC,l.execution_id DESC
LIMIT (SELECT ?);

-- list and load
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM (
  (
    SELECT l.name,l.execution_id
    FROM quorate_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=ANY(
      ARRAY[(
        SELECT f.name
        FROM quorate_fields f
        WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
        ORDER BY f.is_unique DESC
        LIMIT 1
      )]
    )
      AND l.value=(SELECT ?)
    ORDER BY l.name DESC,l.execution_id DESC
  )
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
  AND e.definition_id=(SELECT ?)
  AND l.execution_id<(SELECT ?)
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND (SELECT ?)
          THEN (
            SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
            FROM executions u
            WHERE u.id COLLATE "C"=t.execution_id
          )<=(SELECT ?)
        ELSE false
      END
  ) IS NULL
ORDER BY l.name DESC,l.execution_id DESC
LIMIT (SELECT ?);

-- list and load
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM (
  (
    SELECT l.name,l.execution_id
    FROM quorate_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=ANY(
      ARRAY[(
        SELECT f.name
        FROM quorate_fields f
        WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
        ORDER BY f.is_unique DESC
        LIMIT 1
      )]
    )
      AND l.value=(SELECT ?)
    ORDER BY l.name,l.execution_id
  )
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true AND e.definition_id=(SELECT ?)
ORDER BY l.name,l.execution_id
LIMIT (SELECT ?);

-- list and load
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM (
  (
    SELECT l.name,l.execution_id
    FROM quorate_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=ANY(
      ARRAY[(
        SELECT f.name
        FROM quorate_fields f
        WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
        ORDER BY f.is_unique DESC
        LIMIT 1
      )]
    )
      AND l.value=(SELECT ?)
    ORDER BY l.name,l.execution_id
  )
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true AND e.definition_id=(SELECT ?) AND l.execution_id>(SELECT ?)
ORDER BY l.name,l.execution_id
LIMIT (SELECT ?);

-- list and load
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM (
  (
    SELECT l.name,l.execution_id
    FROM quorate_labels l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE l.name=ANY(ARRAY[(SELECT ?)]) AND l.value=(SELECT ?)
    ORDER BY l.name,l.execution_id
  )
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
  AND (
    SELECT o.value
    FROM quorate_keys o
    WHERE o.execution_id=l.execution_id
      AND o.name||''=(
        SELECT f.name
        FROM quorate_fields f
        WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
        ORDER BY f.is_unique DESC
        LIMIT 1
      )
  ) IN ((SELECT ?))
  AND e.definition_id=(SELECT ?)
ORDER BY l.name,l.execution_id
LIMIT (SELECT ?);

-- list and load
WITH d(x) AS (VALUES ((SELECT ?))),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+'),(''),('+')
  )
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM d
  CROSS JOIN k
  CROSS JOIN LATERAL (
    SELECT p.*
    FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x])
    ORDER BY p.definition_id DESC,p.id COLLATE "C" DESC
    LIMIT (SELECT ?)
  ) e
ORDER BY e.id COLLATE "C" DESC
LIMIT (SELECT ?);

-- list and load
WITH d(x) AS (VALUES ((SELECT ?))),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+'),(''),('+')
  )
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM d
  CROSS JOIN k
  CROSS JOIN LATERAL (
    SELECT p.*
    FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND p.id COLLATE "C"<(SELECT ?)
    ORDER BY p.definition_id DESC,p.id COLLATE "C" DESC
    LIMIT (SELECT ?)
  ) e
ORDER BY e.id COLLATE "C" DESC
LIMIT (SELECT ?);

-- list and load
WITH d(x) AS (VALUES ((SELECT ?))),
  k(y) AS (
    VALUES ('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('SUSPENDED'),
      ('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+'),(''),('+')
  )
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM d
  CROSS JOIN k
  CROSS JOIN LATERAL (
    SELECT p.*
    FROM executions p CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE p.quorate_list=k.y AND p.definition_id=ANY(ARRAY[d.x]) AND p.id COLLATE "C"<(SELECT ?) AND p.id COLLATE "C">=(SELECT ?)
    ORDER BY p.definition_id,p.id COLLATE "C"
    LIMIT (SELECT ?)
  ) e
ORDER BY e.id COLLATE "C"
LIMIT (SELECT ?);

-- list and load by key
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data,l.value AS sort_key
FROM (
  SELECT l.value,l.execution_id
  FROM quorate_sorted_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
    AND (l.value,l.execution_id)>((SELECT ?),(SELECT ?))
    AND l.value<(SELECT ?)
  ORDER BY l.value,l.execution_id
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
  AND e.definition_id=(SELECT ?)
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND (SELECT ?)
          THEN (
            SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
            FROM executions u
            WHERE u.id COLLATE "C"=t.execution_id
          )<=(SELECT ?)
        ELSE false
      END
  ) IS NULL
ORDER BY l.value,l.execution_id
LIMIT (SELECT ?);

-- list and load by key
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data,l.value AS sort_key
FROM (
  SELECT l.value,l.execution_id
  FROM quorate_sorted_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
    AND l.value>=(SELECT ?)
    AND (l.value,l.execution_id)<((SELECT ?),(SELECT ?))
  ORDER BY l.value DESC,l.execution_id DESC
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
  AND e.definition_id=(SELECT ?)
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND (SELECT ?)
          THEN (
            SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
            FROM executions u
            WHERE u.id COLLATE "C"=t.execution_id
          )<=(SELECT ?)
        ELSE false
      END
  ) IS NULL
ORDER BY l.value DESC,l.execution_id DESC
LIMIT (SELECT ?);

-- list and load by key
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data,l.value AS sort_key
FROM (
  SELECT l.value,l.execution_id
  FROM quorate_sorted_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
    AND l.value>=(SELECT ?)
    AND l.value<(SELECT ?)
  ORDER BY l.value DESC,l.execution_id DESC
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
  AND e.definition_id=(SELECT ?)
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND (SELECT ?)
          THEN (
            SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
            FROM executions u
            WHERE u.id COLLATE "C"=t.execution_id
          )<=(SELECT ?)
        ELSE false
      END
  ) IS NULL
ORDER BY l.value DESC,l.execution_id DESC
LIMIT (SELECT ?);

-- list and load by key
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data,l.value AS sort_key
FROM (
  SELECT l.value,l.execution_id
  FROM quorate_sorted_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
    AND l.value>=(SELECT ?)
    AND l.value<(SELECT ?)
  ORDER BY l.value,l.execution_id
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
  AND e.definition_id=(SELECT ?)
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND (SELECT ?)
          THEN (
            SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
            FROM executions u
            WHERE u.id COLLATE "C"=t.execution_id
          )<=(SELECT ?)
        ELSE false
      END
  ) IS NULL
ORDER BY l.value,l.execution_id
LIMIT (SELECT ?);

-- list by key
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,l.value AS sort_key
FROM (
  SELECT l.value,l.execution_id
  FROM quorate_sorted_keys l CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=(SELECT ?) AND f.field=(SELECT ?) AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
    AND l.value>=(SELECT ?)
    AND l.value<(SELECT ?)
  ORDER BY l.value,l.execution_id
) l
  CROSS JOIN LATERAL (SELECT * FROM executions x WHERE x.id COLLATE "C"=l.execution_id OFFSET 0) e
WHERE true
  AND e.definition_id=(SELECT ?)
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND (SELECT ?)
          THEN (
            SELECT CAST(substring(quorate_json(CAST(u.data AS TEXT),'expires_at') FROM '^[0-9]{1,18}') AS bigint)
            FROM executions u
            WHERE u.id COLLATE "C"=t.execution_id
          )<=(SELECT ?)
        ELSE false
      END
  ) IS NULL
ORDER BY l.value,l.execution_id
LIMIT (SELECT ?);

-- list outbox
SELECT seq FROM outbox WHERE seq>? ORDER BY seq LIMIT 1 OFFSET 9999;

-- list outbox
SELECT seq,(SELECT target_id FROM outbox o WHERE o.seq=s.seq) AS target,
  (
    SELECT CASE
      WHEN substr(CAST(event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
        THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
    END
    FROM outbox o
    WHERE o.seq=s.seq
  ) AS sender,
  (SELECT quorate_json(CAST(event AS TEXT),'id') FROM outbox o WHERE o.seq=s.seq) AS id,
  (SELECT quorate_json(CAST(event AS TEXT),'kind') FROM outbox o WHERE o.seq=s.seq) AS kind,
  (SELECT quorate_json(CAST(event AS TEXT),'created_time') FROM outbox o WHERE o.seq=s.seq) AS created,
  (
    SELECT seq||':'||encode(convert_to(coalesce(quorate_json(CAST(event AS TEXT),'id'),''),'UTF8'),'hex')
    FROM outbox o
    WHERE o.seq=s.seq
  ) AS mark,
  (
    SELECT CASE WHEN octet_length(CAST(event AS TEXT))<=16384 THEN CAST(event AS TEXT) END FROM outbox o WHERE o.seq=s.seq
  ) AS event,
  (
    SELECT (
      SELECT definition_id
      FROM executions e
      WHERE e.id=CASE
        WHEN substr(CAST(event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
          THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
      END
    )
    FROM outbox o
    WHERE o.seq=s.seq
  ) AS definition
FROM (
  SELECT seq
  FROM (
    SELECT seq,
      CASE
        WHEN (?1='' OR target_id=?1)
          AND (
            ?2=''
              OR CASE
                WHEN substr(CAST(event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
                  THEN substr(
                    substr(CAST(event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1
                  )
              END=?2
          )
          THEN 1
        ELSE 0
      END AS is_selected
    FROM outbox
    WHERE seq>?3
    ORDER BY seq
    LIMIT 10000
  ) w
  WHERE is_selected=1
  ORDER BY seq
  LIMIT ?4
) s
ORDER BY seq;

-- load
WITH w(id) AS (SELECT unnest((SELECT ?)))
SELECT e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,e.data AS data
FROM w JOIN executions e ON e.id=ANY(ARRAY[w.id]);

-- load
WITH w(id) AS (VALUES (?))
SELECT e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,e.data AS data
FROM w JOIN executions e ON e.id=ANY(ARRAY[w.id]);

-- load by key
WITH w(n,definition,field,value) AS (VALUES (?,?,?,?))
SELECT w.n AS n,e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,
  e.quorate_created AS created,e.quorate_moved AS moved,e.data AS data
FROM w
  LEFT JOIN LATERAL (
    SELECT *
    FROM executions x
    WHERE x.id COLLATE "C"=(
      SELECT k.execution_id
      FROM quorate_keys k
      WHERE k.name=(
        SELECT f.name FROM quorate_fields f WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
      )
        AND k.value=substr(w.value,2)
    ) OFFSET 0
  ) e ON true
WHERE (
  SELECT f.name FROM quorate_fields f WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
) IS NOT NULL;

-- load by key
WITH w(n,definition,field,value) AS (VALUES (?,?,?,?))
SELECT w.n AS n,e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,
  e.quorate_created AS created,e.quorate_moved AS moved,e.data AS data
FROM w
  LEFT JOIN LATERAL (
    SELECT *
    FROM executions x
    WHERE x.id COLLATE "C"=(
      SELECT k.execution_id
      FROM quorate_sorted_keys k
      WHERE k.name=(
        SELECT f.name
        FROM quorate_sorted_fields f
        WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
      )
        AND k.value=substr(w.value,2)
        AND k.is_unique=1
    ) OFFSET 0
  ) e ON true
WHERE (
  SELECT f.name
  FROM quorate_sorted_fields f
  WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
) IS NOT NULL;

-- load for event
SELECT ?1 AS n,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,e.data AS data,
  EXISTS(SELECT 1 FROM processed_events p WHERE p.execution_id=?2 AND p.event_id=?3) AS processed
FROM executions e
WHERE e.id=?2;

-- load for event
WITH w(n,id,event) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
SELECT w.n AS n,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,e.data AS data,
  (SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.event LIMIT 1) IS NOT NULL AS processed
FROM w JOIN executions e ON e.id=ANY(ARRAY[w.id]);

-- load labelled
WITH w(n,id,labels) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
SELECT w.n AS n,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,e.data AS data
FROM w CROSS JOIN executions e
WHERE e.id=ANY(ARRAY[w.id])
  AND (
    SELECT 1
    FROM json_each_text(w.labels::json) j
    WHERE (SELECT l.value FROM quorate_labels l WHERE l.execution_id=w.id AND l.name||''=j.key) IS DISTINCT
    FROM j.value
    LIMIT 1
  ) IS NULL;

-- lock
WITH w(bucket,alone) AS (SELECT unnest((SELECT ?)),unnest(?))
SELECT count(
  CASE WHEN w.alone=1 THEN pg_advisory_xact_lock(w.bucket)::text ELSE pg_advisory_xact_lock_shared(w.bucket)::text END
) AS n
FROM w;

-- lock
WITH w(bucket,alone) AS (VALUES (?,?))
SELECT count(
  CASE WHEN w.alone=1 THEN pg_advisory_xact_lock(w.bucket)::text ELSE pg_advisory_xact_lock_shared(w.bucket)::text END
) AS n
FROM w;

-- lock
WITH w(id) AS (SELECT unnest((SELECT ?)))
SELECT e.id AS id
FROM w JOIN executions e ON e.id=ANY(ARRAY[w.id])
ORDER BY w.id COLLATE "C" FOR NO KEY UPDATE OF e;

-- lock
WITH w(id) AS (VALUES (?))
SELECT e.id AS id
FROM w JOIN executions e ON e.id=ANY(ARRAY[w.id])
ORDER BY w.id COLLATE "C" FOR NO KEY UPDATE OF e;

-- lock
WITH w(seq) AS (SELECT unnest((SELECT ?))) SELECT count((SELECT 1 FROM quorate_inbox i WHERE i.seq=w.seq FOR UPDATE)) AS n FROM w;

-- lock
WITH w(seq) AS (VALUES (?)) SELECT count((SELECT 1 FROM quorate_inbox i WHERE i.seq=w.seq FOR UPDATE)) AS n FROM w;

-- lock subject
INSERT INTO quorate_sent(token) VALUES($1),($2) ON CONFLICT(token) DO UPDATE SET token=excluded.token;

-- lock subject
INSERT INTO quorate_sent(token) VALUES(?1) ON CONFLICT(token) DO UPDATE SET token=excluded.token;

-- lock subject
WITH w(token) AS (SELECT unnest((SELECT ?)))
INSERT INTO quorate_sent(token)
SELECT w.token
FROM w
ON CONFLICT(token) DO UPDATE
SET token=excluded.token;

-- lock subject
WITH w(token) AS (VALUES (?))
INSERT INTO quorate_sent(token)
SELECT w.token
FROM w
ON CONFLICT(token) DO UPDATE
SET token=excluded.token;

-- look
WITH w(id) AS (VALUES (?))
SELECT e.id AS id,e.version AS version,e.commit_token AS token,e.quorate_before AS before,e.quorate_created AS created,
  e.definition_id AS definition,
  (SELECT l.value FROM quorate_labels l WHERE l.execution_id=w.id COLLATE "C" AND l.name||''='.expires') AS expires
FROM w JOIN executions e ON e.id=ANY(ARRAY[w.id]);

-- loop reports
SELECT 1 AS one FROM quorate_replies WHERE execution_id='quorate/loops' AND expires+0<CAST(?1 AS BIGINT)/1000 LIMIT 1;

-- loop reports
SELECT data AS data FROM quorate_replies WHERE execution_id='quorate/loops' AND NOT (expires+0<CAST(?1 AS BIGINT)/1000) LIMIT 1000;

-- lose
WITH w(id,mark,event) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.event LIMIT 1)=1
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(id,mark,event) AS (VALUES (?,?,?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.event LIMIT 1)=1
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(id,mark,path,at) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (SELECT 1 FROM timers t WHERE t.execution_id=w.id AND t.path=w.path AND t.fire_at+0=w.at LIMIT 1) IS NULL
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(id,mark,path,at) AS (VALUES (?,?,?,?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (SELECT 1 FROM timers t WHERE t.execution_id=w.id AND t.path=w.path AND t.fire_at+0=w.at LIMIT 1) IS NULL
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(id,mark,seq,fingerprint) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (SELECT i.execution_id=w.id AND strpos(i.event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq) IS NOT TRUE
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(id,mark,seq,fingerprint) AS (VALUES (?,?,?,?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (SELECT i.execution_id=w.id AND strpos(i.event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq) IS NOT TRUE
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(id,token,mark) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (
  (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1
) IS NOT TRUE
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(id,token,mark) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (true) IS NOT TRUE
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(id,token,mark) AS (VALUES (?,?,?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (
  (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1
) IS NOT TRUE
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(id,token,mark) AS (VALUES (?,?,?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (true) IS NOT TRUE
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(mark,id,at) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (SELECT 1 FROM executions e WHERE e.id=w.id AND w.at IN (e.version||':'||e.commit_token,e.version::text) LIMIT 1) IS NULL
ON CONFLICT(token) DO NOTHING;

-- lose
WITH w(mark,id,at) AS (VALUES (?,?,?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE (SELECT 1 FROM executions e WHERE e.id=w.id AND w.at IN (e.version||':'||e.commit_token,e.version::text) LIMIT 1) IS NULL
ON CONFLICT(token) DO NOTHING;

-- make due
WITH moved AS (
  DELETE
  FROM quorate_inbox
  WHERE seq IN (?)
    AND due-0>?
    AND parked+attempts+crashes=0
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
            THEN quorate_inbox.seq<=CAST(
              substring(
                quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
              ) AS bigint
            )
              AND NOT (
                quorate_inbox.exhausted_after>0
                  AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  AND CASE
                    WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                      THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                    ELSE false
                  END
              )
        END
        FROM executions w
        WHERE w.id=quorate_inbox.execution_id
      ),
        false
    )
  RETURNING *
)
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,replayed,arrived,event,checkpoints)
SELECT definition_id,execution_id,slot,CASE WHEN slot<0 THEN 1 ELSE CAST(? AS BIGINT) END,
  CASE WHEN slot<0 THEN 1 ELSE replayed END,arrived,event,checkpoints
FROM moved
ORDER BY due+0,seq;

-- mark event
WITH w(seq,id,fingerprint) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
UPDATE quorate_inbox
SET checkpoints=coalesce(nullif(checkpoints,0),w.seq)
FROM w
WHERE quorate_inbox.seq=ANY(ARRAY[w.seq]) AND w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0;

-- mark event
WITH w(seq,id,fingerprint) AS (VALUES (?,?,?))
UPDATE quorate_inbox
SET checkpoints=coalesce(nullif(checkpoints,0),w.seq)
FROM w
WHERE quorate_inbox.seq=ANY(ARRAY[w.seq]) AND w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0;

-- mend earlier job
DELETE
FROM quorate_replies
WHERE execution_id=?4 AND call_id=?5 AND (SELECT 1 FROM quorate_history WHERE job_key=?1 AND place+0=?2 AND finished=?3)=1;

-- mend earlier job
WITH w AS (DELETE FROM quorate_history WHERE job_key=?1 AND place+0=?2 AND finished=?3 RETURNING definition_id,execution_id)
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT definition_id,execution_id,CAST(?4 AS BIGINT),CAST(?5 AS BIGINT),CAST(?6 AS TEXT)
FROM w;

-- need
WITH w(id,token,place) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT 1 FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place LIMIT 1)=1
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- need
WITH w(id,token,place) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT 1 FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place LIMIT 1)=1 AND true;

-- need
WITH w(id,token,place) AS (VALUES (?,?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT 1 FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place LIMIT 1)=1
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- need
WITH w(id,token,place) AS (VALUES (?,?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT 1 FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place LIMIT 1)=1 AND true;

-- need
WITH w(id,token,seq,fingerprint) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq) IS NOT TRUE
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- need
WITH w(id,token,seq,fingerprint) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq) IS NOT TRUE
  AND true;

-- need
WITH w(id,token,seq,fingerprint) AS (VALUES (?,?,?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq) IS NOT TRUE
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- need
WITH w(id,token,seq,fingerprint) AS (VALUES (?,?,?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq) IS NOT TRUE
  AND true;

-- next bound
SELECT name AS name FROM quorate_permits WHERE definition_id=?1 AND name>?2 ORDER BY name LIMIT 1;

-- next error
SELECT value AS error
FROM quorate_labels CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE name='.error' AND value>? AND value<?
ORDER BY value
LIMIT 1;

-- next keys
SELECT k.name AS name,(SELECT 1 FROM quorate_fields f WHERE f.name=k.name) AS declared
FROM quorate_keys k CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE k.name>?
ORDER BY k.name
LIMIT 1;

-- next keys
SELECT k.name AS name,(SELECT 1 FROM quorate_sorted_fields f WHERE f.name=k.name) AS declared
FROM quorate_sorted_keys k CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE k.name>?
ORDER BY k.name
LIMIT 1;

-- note cancellation
INSERT INTO quorate_replies(execution_id,call_id,expires,data) VALUES(?1,?2,?3,?4) ON CONFLICT DO NOTHING;

-- old job sums
DELETE FROM quorate_cache WHERE space=?1 AND expires+0<?2;

-- oldest event
SELECT CASE WHEN retry_at>was_due THEN retry_at ELSE was_due END AS retry_at,event AS event,execution_id AS id,error AS error,
  arrived AS arrived,seq AS seq
FROM quorate_inbox
WHERE seq IN (
  ?6,
    (
      SELECT q.seq
      FROM (
        SELECT seq,definition_id,execution_id,slot,due,attempts,retry_at,error
        FROM quorate_inbox
        WHERE (definition_id,seq)>(?3,?4) AND definition_id<=?3 AND due=0 AND parked=0
        ORDER BY definition_id,seq
        LIMIT ?5
      ) q
      WHERE q.retry_at<=?1
        AND NOT (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND substr(q.error,length(q.error)-26) BETWEEN ?2
            AND ',until=9'
        )
        AND NOT coalesce(
          (
            SELECT e.definition_id=q.definition_id AND e.quorate_list IN ('SUSPENDED','SUSPENDED+')
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            false
        )
        AND NOT (
          q.retry_at=0
            AND q.due NOT IN (1,2)
            AND EXISTS(
              SELECT 1
              FROM quorate_inbox h
              WHERE h.execution_id=q.execution_id AND retry_at>0 AND parked=0 AND h.definition_id||''=q.definition_id
              LIMIT 1 OFFSET 0
            )
        )
      ORDER BY q.definition_id,q.seq
      LIMIT 1
    ),
    (
      SELECT q.seq
      FROM (
        SELECT seq,definition_id,execution_id,slot,due,attempts,retry_at,error
        FROM quorate_inbox
        WHERE (definition_id,seq)>(?3,?4) AND definition_id<=?3 AND due=0 AND parked=0
        ORDER BY definition_id,seq
        LIMIT ?5
      ) q
      WHERE q.slot>=0
        AND q.retry_at<=?1
        AND NOT (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND substr(q.error,length(q.error)-26) BETWEEN ?2
            AND ',until=9'
        )
        AND NOT coalesce(
          (
            SELECT e.definition_id=q.definition_id AND e.quorate_list IN ('SUSPENDED','SUSPENDED+')
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            false
        )
        AND NOT (
          q.retry_at=0
            AND q.due NOT IN (1,2)
            AND EXISTS(
              SELECT 1
              FROM quorate_inbox h
              WHERE h.execution_id=q.execution_id AND retry_at>0 AND parked=0 AND h.definition_id||''=q.definition_id
              LIMIT 1 OFFSET 0
            )
        )
      ORDER BY q.definition_id,q.seq
      LIMIT 1
    )
)
ORDER BY seq;

-- oldest snapshot
SELECT who AS who,behind::bigint AS behind
FROM (
  SELECT 'the session with pid '||pid AS who,
    greatest(age(backend_xid),CASE WHEN datname IS NULL OR datname=current_database() THEN age(backend_xmin) END) AS behind,
    backend_xid IS NOT NULL AS writes,xact_start AS since
  FROM pg_stat_activity
  WHERE usesysid IS NOT NULL AND coalesce(query,'') !~* '^\s*(auto)?vacuum'
  UNION ALL
  SELECT 'the replication slot '||slot_name,age(xmin),true,NULL
  FROM pg_replication_slots
  UNION ALL
  SELECT 'the prepared transaction '||transaction,age(transaction),true,prepared
  FROM pg_prepared_xacts
) q
WHERE behind>=100000 OR behind>=1000 AND since<now()-interval '5 minutes'
ORDER BY behind DESC,writes DESC
LIMIT 1;

-- oldest store timer
SELECT execution_id AS id,path AS path,fire_at AS fire_at FROM timers WHERE fire_at<=? ORDER BY fire_at,execution_id,path LIMIT ?;

-- on call
SELECT DISTINCT execution_id FROM quorate_inbox WHERE seq IN (?) ORDER BY 1;

-- on call
SELECT definition_id,name,group_id,ledger,CAST(?1 AS BIGINT) AS now
FROM quorate_permits
WHERE definition_id<>'quorate/limit-uses' AND definition_id<>'quorate/limit-settings'
ORDER BY until<=?1,definition_id,name,group_id
LIMIT ?2;

-- on call
SELECT definition_id,name,group_id,ledger,CAST(?1 AS BIGINT) AS now
FROM quorate_permits
WHERE definition_id=ANY(
  ARRAY(
    SELECT CAST(?3 AS TEXT)
    UNION ALL
    SELECT 'quorate/limit/'||name
    FROM quorate_permits
    WHERE definition_id='quorate/limit-uses' AND group_id=?3
  )
)
ORDER BY until<=?1,definition_id,name,group_id
LIMIT ?2;

-- on call
SELECT due,seq,execution_id,definition_id,name,event
FROM quorate_inbox
WHERE name IS NOT NULL
  AND strpos(event,'"cron_tick"')>0
  AND (due,seq)>(?,?)
  AND due+0>0
  AND parked+0=0
  AND ? IN ('',definition_id)
ORDER BY due,seq
LIMIT ?;

-- on call
SELECT execution_id,value FROM quorate_labels WHERE execution_id=? AND name='.expires';

-- on call
SELECT idx AS idx,entry AS entry
FROM trace
WHERE execution_id=? AND entry LIKE '%"executions":%' AND entry NOT LIKE '%"action":"erase"%'
ORDER BY idx DESC
LIMIT 1000;

-- on call
SELECT idx,entry FROM trace WHERE execution_id=? AND strpos(entry,?)>0 ORDER BY idx DESC LIMIT ?;

-- on call
SELECT idx,entry FROM trace WHERE execution_id=? ORDER BY idx DESC LIMIT ?;

-- on call
SELECT name,fence FROM quorate_locks WHERE name>='fleet/permits/' AND name<'fleet/permits0' AND deadline_us>?;

-- on call
SELECT name,group_id,ledger FROM quorate_permits WHERE definition_id=?1 AND until>?2 ORDER BY name,group_id;

-- on call
SELECT name,group_id,ledger FROM quorate_permits WHERE definition_id=?1 ORDER BY name,group_id LIMIT ?2;

-- on call
SELECT name,token,
  CASE
    WHEN quorate_locks.deadline_us>=9000000000000000
      THEN coalesce(
        (
          SELECT a.deadline_us
          FROM quorate_rwlock_holders a
          WHERE a.name='~' AND a.kind='r' AND a.token=substr(quorate_locks.token,31)
        ),
          0
      )
    ELSE quorate_locks.deadline_us
  END AS deadline_us,
  1 AS slots
FROM quorate_locks
WHERE name>='~fleet/'
  AND name<'~fleet0'
  AND CASE
    WHEN quorate_locks.deadline_us>=9000000000000000
      THEN coalesce(
        (
          SELECT a.deadline_us
          FROM quorate_rwlock_holders a
          WHERE a.name='~' AND a.kind='r' AND a.token=substr(quorate_locks.token,31)
        ),
          0
      )
    ELSE quorate_locks.deadline_us
  END>?1
UNION ALL
SELECT name,token,deadline_us,0
FROM quorate_rwlock_holders
WHERE name>='~fleet/' AND name<'~fleet0' AND deadline_us>?1 AND kind='r';

-- on call
SELECT name,value FROM quorate_labels WHERE execution_id=?;

-- outbox page
SELECT seq,(SELECT CAST(event AS TEXT) FROM outbox o WHERE o.seq=p.seq) AS event,
  (
    SELECT 'r'||encode(
      convert_to(
        coalesce(
          CASE
            WHEN substr(CAST(event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
              THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
          END,
            ''
        ),
          'UTF8'
      ),
        'hex'
    )
    FROM outbox o
    WHERE o.seq=p.seq
  ) AS record,
  (
    SELECT seq||':'||encode(convert_to(coalesce(quorate_json(CAST(event AS TEXT),'id'),''),'UTF8'),'hex')
    FROM outbox o
    WHERE o.seq=p.seq
  ) AS mark
FROM (
  SELECT seq,sum(size) OVER (ORDER BY seq)-size AS bytes_before
  FROM (
    SELECT seq,octet_length(CAST(event AS TEXT)) AS size
    FROM outbox
    WHERE coalesce(target_id,'')=? AND seq=ANY(CAST(string_to_array(?,',') AS bigint[]))
  ) s
) p
WHERE bytes_before<1048576
ORDER BY seq;

-- outlines of events
WITH v(x) AS (VALUES (CAST(? AS BIGINT)))
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE
    WHEN octet_length(CAST(event AS TEXT))<2000 THEN event
    ELSE CAST(
      json_build_object(
        'id',quorate_json(CAST(event AS TEXT),'id'),'kind',quorate_json(CAST(event AS TEXT),'kind'),'created_time',
          quorate_json(CAST(event AS TEXT),'created_time')
      ) AS TEXT
    )
  END AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM v CROSS JOIN LATERAL (SELECT * FROM quorate_inbox q WHERE q.seq=v.x OFFSET 0) q;

-- overdue events
SELECT q.definition_id AS definition,count(*) AS n,sum(CASE WHEN q.retry_at>?1 THEN 1 ELSE 0 END) AS held,
  sum(CASE WHEN q.retry_at>?1 AND q.attempts>0 THEN 1 ELSE 0 END) AS retrying,
  min(
    CASE
      WHEN q.due>2
        AND q.retry_at<=?1
        AND NOT (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND substr(q.error,length(q.error)-26) BETWEEN ?2
            AND ',until=9'
        )
        AND NOT coalesce(
          (
            SELECT e.definition_id=q.definition_id AND e.quorate_list IN ('SUSPENDED','SUSPENDED+')
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            false
        )
        AND NOT (
          q.retry_at=0
            AND q.due NOT IN (1,2)
            AND EXISTS(
              SELECT 1
              FROM quorate_inbox h
              WHERE h.execution_id=q.execution_id AND retry_at>0 AND parked=0 AND h.definition_id||''=q.definition_id
              LIMIT 1 OFFSET 0
            )
        )
        THEN CASE WHEN q.retry_at>q.due THEN q.retry_at ELSE q.due END
    END
  ) AS since,
  min(
    CASE
      WHEN q.due<=2
        AND q.retry_at<=?1
        AND NOT (
          CASE
            WHEN strpos(q.error,'running since ')>0
              THEN substring(
                q.error
                FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
              )
          END IS NOT NULL
            AND substr(q.error,length(q.error)-26) BETWEEN ?2
            AND ',until=9'
        )
        AND NOT coalesce(
          (
            SELECT e.definition_id=q.definition_id AND e.quorate_list IN ('SUSPENDED','SUSPENDED+')
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            false
        )
        AND NOT (
          q.retry_at=0
            AND q.due NOT IN (1,2)
            AND EXISTS(
              SELECT 1
              FROM quorate_inbox h
              WHERE h.execution_id=q.execution_id AND retry_at>0 AND parked=0 AND h.definition_id||''=q.definition_id
              LIMIT 1 OFFSET 0
            )
        )
        THEN q.seq
    END
  ) AS first
FROM (
  SELECT definition_id,execution_id,seq,slot,attempts,retry_at,error,due
  FROM quorate_inbox CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE due>0 AND parked=0 AND due<=?1
  ORDER BY due,seq
  LIMIT ?3
) q
GROUP BY q.definition_id;

-- parked events
SELECT definition_id AS definition,count(*) AS n
FROM (SELECT definition_id FROM quorate_inbox WHERE parked=1 ORDER BY seq LIMIT ?) q
GROUP BY definition_id;

-- parked events
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=? AND (name IS NOT NULL OR due>0 OR parked=1) AND parked=1
ORDER BY seq
LIMIT 1000;

-- parked jobs with a label
SELECT r.seq AS seq
FROM (
  SELECT q.seq AS seq,CASE WHEN q.parked=1 AND q.exhausted_after=0 THEN q.exhausted_by END AS labels
  FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?2,2)
    AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(4,?1)
    AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=4
  ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
    q.seq DESC
  LIMIT 100000
) r
WHERE strpos(r.labels,substr(?3,2))>0
LIMIT 1000;

-- pending outbox
SELECT seq AS seq,target_id AS target,event AS event FROM outbox WHERE seq>? ORDER BY seq LIMIT ?;

-- pending outbox
SELECT seq AS seq,target_id AS target,event AS event FROM outbox WHERE target_id=? AND seq>? ORDER BY seq LIMIT ?;

-- pending spawns
SELECT seq AS seq,parent_id AS parent,child_id AS child,root_path AS root_path,context AS context
FROM spawns
WHERE seq>?
ORDER BY seq
LIMIT ?;

-- permits
INSERT INTO quorate_permits(definition_id,name,group_id,version,ledger,until)
VALUES(?1,?2,?3,?4,?5,?6)
ON CONFLICT(definition_id,name,group_id) DO NOTHING;

-- permits
SELECT CAST(?1 AS BIGINT) AS now;

-- permits
SELECT version AS version,ledger AS ledger,until AS until FROM quorate_permits WHERE definition_id=?1 AND name=?2 AND group_id=?3;

-- permits
UPDATE quorate_permits SET version=?4,ledger=?5,until=?6 WHERE definition_id=?1 AND name=?2 AND group_id=?3 AND version=?7;

-- plain starts
SELECT seq AS seq
FROM quorate_inbox
WHERE execution_id=? AND name IS NULL AND strpos(event,'"start"')>0 AND due+parked=0 AND definition_id||''=?
LIMIT ?;

-- poll outbox
SELECT n,is_own,seq
FROM (
  SELECT row_number() OVER (ORDER BY seq) AS n,is_own,seq
  FROM (
    SELECT seq,
      CASE
        WHEN coalesce(target_id,'')=?
          AND 'r'||encode(
            convert_to(
              coalesce(
                CASE
                  WHEN substr(CAST(event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
                    THEN substr(
                      substr(CAST(event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1
                    )
                END,
                  ''
              ),
                'UTF8'
            ),
              'hex'
          ) NOT IN (SELECT unnest(string_to_array(?,',')))
          THEN 1
        ELSE 0
      END AS is_own
    FROM outbox
    WHERE seq>?
    ORDER BY seq
    LIMIT 1000
  ) w
) x
WHERE is_own=1 OR n=1000
ORDER BY n;

-- poll outbox
SELECT n,is_own,seq
FROM (
  SELECT row_number() OVER (ORDER BY seq) AS n,is_own,seq
  FROM (
    SELECT seq,CASE WHEN coalesce(target_id,'')=? THEN 1 ELSE 0 END AS is_own FROM outbox WHERE seq>? ORDER BY seq LIMIT 1000
  ) w
) x
WHERE is_own=1 OR n=1000
ORDER BY n;

-- poll timers
SELECT n,is_own,fire_at,execution_id,path
FROM (
  SELECT row_number() OVER (ORDER BY fire_at,execution_id,path) AS n,is_own,fire_at,execution_id,path
  FROM (
    SELECT fire_at,execution_id,path,
      CASE WHEN path=? AND (SELECT definition_id FROM executions e WHERE e.id=t.execution_id)=? THEN 1 ELSE 0 END AS is_own
    FROM timers t
    WHERE fire_at<=? AND (fire_at,execution_id,path)>(?,?,?)
    ORDER BY fire_at,execution_id,path
    LIMIT 1000
  ) w
) x
WHERE is_own=1 OR n=1000
ORDER BY n;

-- prioritized events
SELECT seq AS seq,definition_id AS definition,execution_id AS id
FROM quorate_inbox
WHERE name IS NULL
  AND parked+0=0
  AND strpos(event,'quorate_priority":')>0
  AND definition_id=?
  AND substr(event,strpos(event,'quorate_priority":')+18,1)=?
  AND (CASE WHEN retry_at>due THEN retry_at ELSE due END)<=?
ORDER BY (CASE WHEN retry_at>due THEN retry_at ELSE due END),seq
LIMIT ?;

-- processed
WITH w(id,token,event,at) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO processed_events(execution_id,event_id,quorate_at)
SELECT w.id,w.event,w.at
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(execution_id,event_id) DO NOTHING;

-- processed
WITH w(id,token,event,at) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO processed_events(execution_id,event_id,quorate_at)
SELECT w.id,w.event,w.at
FROM w
WHERE true
ON CONFLICT(execution_id,event_id) DO NOTHING;

-- processed
WITH w(id,token,event,at) AS (VALUES (?,?,?,?))
INSERT INTO processed_events(execution_id,event_id,quorate_at)
SELECT w.id,w.event,w.at
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(execution_id,event_id) DO NOTHING;

-- processed
WITH w(id,token,event,at) AS (VALUES (?,?,?,?))
INSERT INTO processed_events(execution_id,event_id,quorate_at)
SELECT w.id,w.event,w.at
FROM w
WHERE true
ON CONFLICT(execution_id,event_id) DO NOTHING;

-- purge keys
DELETE
FROM quorate_keys
WHERE name||''=?1
  AND execution_id=ANY(
    ARRAY(
      SELECT k.execution_id
      FROM quorate_keys k CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE k.name=?1
      ORDER BY k.value,k.execution_id
      LIMIT 250
    )
  );

-- purge keys
DELETE
FROM quorate_sorted_keys
WHERE name||''=?1
  AND execution_id=ANY(
    ARRAY(
      SELECT k.execution_id
      FROM quorate_sorted_keys k CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE k.name=?1
      ORDER BY k.value,k.execution_id
      LIMIT 250
    )
  );

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 1000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 1000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>=substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>=substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>=substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>=substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
        ELSE false
      END
        THEN false
      ELSE q.name IS NULL
        AND coalesce(
          (
            SELECT CASE
              WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
              WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
              WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
              ELSE 0
            END
            FROM executions e
            WHERE e.id=q.execution_id
          ),
            1
        )=1
    END
END;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE (definition_id,seq)>(?1,?2) AND definition_id<=?1 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN q.name IS NULL
      AND coalesce(
        (
          SELECT CASE
            WHEN e.quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+') THEN 1
            WHEN e.quorate_list NOT IN ('RUNNING','RUNNING+') THEN 0
            WHEN CAST(e.data AS TEXT) LIKE '%"unstarted_at_version"%' THEN 1
            ELSE 0
          END
          FROM executions e
          WHERE e.id=q.execution_id
        ),
          1
      )=1
END;

-- queued events
SELECT seq AS seq
FROM quorate_inbox
WHERE name IS NULL AND due+parked>0 AND (definition_id,seq)>(?1,0) AND definition_id<=?1
ORDER BY definition_id,seq
LIMIT 1 OFFSET 20000;

-- queued events
SELECT seq AS seq FROM quorate_inbox WHERE name IS NULL AND due+parked>0 ORDER BY definition_id,seq LIMIT 1 OFFSET 20000;

-- raw execution
SELECT definition_id,version,data FROM executions WHERE id=?;

-- reached limits
SELECT name AS name,group_id AS group_id,ledger AS ledger
FROM quorate_permits
WHERE definition_id=?1 AND until>?2
ORDER BY name,group_id
LIMIT 1000;

-- read history
SELECT place AS place,definition AS definition,finished AS finished,data AS data,found AS found
FROM (
  SELECT q.*,sum(length(data)) OVER (ORDER BY place DESC)-length(data) AS earlier,count(*) OVER () AS found
  FROM (
    SELECT *
    FROM (
      SELECT place AS place,definition_id AS definition,finished AS finished,data AS data
      FROM quorate_history
      WHERE execution_id=?1 AND place<=?2 AND ending='done'
      ORDER BY place DESC
      LIMIT ?3
    ) d
    UNION ALL
    SELECT *
    FROM (
      SELECT place AS place,definition_id AS definition,finished AS finished,data AS data
      FROM quorate_history
      WHERE execution_id=?1 AND place<=?2 AND ending='failed'
      ORDER BY place DESC
      LIMIT ?3
    ) f
    UNION ALL
    SELECT ?4,definition_id COLLATE "C",quorate_moved,CAST(data AS TEXT) COLLATE "C"
    FROM executions
    WHERE id=?1 AND ?2>=?4 AND rtrim(quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
    ORDER BY place DESC
    LIMIT ?3
  ) q
) p
WHERE earlier<4194304
ORDER BY place DESC;

-- read job sums
SELECT value AS value FROM quorate_cache WHERE space=?1 AND expires+0>?2 LIMIT ?3;

-- read journal
SELECT p.place AS place,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=?1 AND j.place=p.place) AS data
FROM (
  SELECT place,sum(n) OVER (ORDER BY place)-n AS earlier
  FROM (SELECT place,length(data) AS n FROM quorate_journal WHERE execution_id=?1 AND place>=?2 AND place<?3) q
) p
WHERE p.earlier<4194304
ORDER BY p.place;

-- read receipt
SELECT token AS token FROM quorate_sent WHERE token>=?1 AND token<?2;

-- read stream
WITH w(n,id,place,span) AS (VALUES (?,?,?,?))
SELECT w.n AS n,s.place AS place,s.token AS token,s.next_place AS next_place,CASE WHEN s.place>w.place THEN s.entry END AS entry
FROM w
  CROSS JOIN LATERAL (
    SELECT s.place,s.token,s.next_place,s.entry
    FROM quorate_streams s
    WHERE s.execution_id=w.id
      AND s.place>=CASE
        WHEN w.place<0 THEN (SELECT o.place FROM quorate_streams o WHERE o.execution_id=w.id ORDER BY o.place LIMIT 1)
        ELSE w.place
      END
      AND s.place<w.span+CASE
        WHEN w.place<0 THEN (SELECT o.place FROM quorate_streams o WHERE o.execution_id=w.id ORDER BY o.place LIMIT 1)
        ELSE w.place
      END OFFSET 0
  ) s;

-- read trace
SELECT idx AS idx,entry AS entry FROM trace WHERE execution_id=? ORDER BY idx;

-- recall
UPDATE quorate_inbox
SET slot=CASE WHEN arrived=0 THEN ? ELSE slot END,due=was_due
WHERE seq=? AND execution_id||''=? AND due+0=2 AND parked+0=0 AND crashes=0 AND attempts=?;

-- receipt of request
INSERT INTO quorate_sent(token) VALUES (?);

-- received events
WITH w(id) AS (VALUES (?))
SELECT w.id AS id
FROM w
WHERE (SELECT 1 FROM quorate_received r WHERE r.execution_id=w.id LIMIT 1)=1
  AND (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1)=1;

-- release keys
WITH w(id) AS (VALUES (?)) DELETE FROM quorate_keys WHERE execution_id=ANY(ARRAY(SELECT id FROM w));

-- release keys
WITH w(id) AS (VALUES (?)) DELETE FROM quorate_sorted_keys WHERE execution_id=ANY(ARRAY(SELECT id FROM w));

-- relist
UPDATE executions
SET version=?9,quorate_before=commit_token,commit_token=?3,quorate_listed=?9,quorate_summary=?4,data=?5,definition_id=?6,
  quorate_list=?7,quorate_moved=?8,quorate_tx=pg_current_xact_id()
WHERE id=?1
  AND (?2=version||':'||commit_token OR ?2=version::text)
  AND (SELECT 1 FROM processed_events p WHERE p.execution_id=?1 AND p.event_id=?10 LIMIT 1) IS NULL;

-- relist
UPDATE executions
SET version=?9,quorate_before=commit_token,commit_token=?3,quorate_listed=?9,quorate_summary=?4,data=?5,definition_id=?6,
  quorate_list=?7,quorate_moved=?8,quorate_tx=pg_current_xact_id()
WHERE id=?1 AND (?2=version||':'||commit_token OR ?2=version::text);

-- relist
WITH w(
  id,at,token,summary,data,definition,list,moved,stored,fires,takes,fingerprints,new_event
) AS (VALUES (?,?,?,?,?,?,?,?,?,?,?,?,?))
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
  AND CASE
    WHEN cardinality(w.takes::bigint[])=1
      THEN (
        SELECT i.execution_id=w.id AND strpos(i.event,(w.fingerprints::text[])[1])>0
        FROM quorate_inbox i
        WHERE i.seq=(w.takes::bigint[])[1]
      )
    ELSE (
      SELECT count(*)
      FROM unnest(w.takes::bigint[],w.fingerprints::text[]) t(seq,fingerprint)
      WHERE (SELECT i.execution_id=w.id AND strpos(i.event,t.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=t.seq) IS NOT TRUE
    )=0
  END
  AND (w.new_event='' OR (SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.new_event LIMIT 1) IS NULL)
  AND (
    w.fires='[]'
      OR NOT EXISTS(
        SELECT 1
        FROM json_array_elements(w.fires::json) f(timer)
        WHERE NOT EXISTS(
          SELECT 1 FROM timers t WHERE t.execution_id=w.id AND t.path=f.timer->>0 AND t.fire_at=(f.timer->>1)::float8
        )
      )
  )
RETURNING executions.id;

-- relist
WITH w(id,at,token,summary,data,definition,list,moved,stored) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id]) AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
RETURNING executions.id;

-- relist
WITH w(id,at,token,summary,data,definition,list,moved,stored) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id]) AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text);

-- relist
WITH w(id,at,token,summary,data,definition,list,moved,stored,fires,takes,fingerprints,new_event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),
    unnest(?),unnest(?)
)
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
  AND CASE
    WHEN cardinality(w.takes::bigint[])=1
      THEN (
        SELECT i.execution_id=w.id AND strpos(i.event,(w.fingerprints::text[])[1])>0
        FROM quorate_inbox i
        WHERE i.seq=(w.takes::bigint[])[1]
      )
    ELSE (
      SELECT count(*)
      FROM unnest(w.takes::bigint[],w.fingerprints::text[]) t(seq,fingerprint)
      WHERE (SELECT i.execution_id=w.id AND strpos(i.event,t.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=t.seq) IS NOT TRUE
    )=0
  END
  AND (w.new_event='' OR (SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.new_event LIMIT 1) IS NULL)
  AND (
    w.fires='[]'
      OR NOT EXISTS(
        SELECT 1
        FROM json_array_elements(w.fires::json) f(timer)
        WHERE NOT EXISTS(
          SELECT 1 FROM timers t WHERE t.execution_id=w.id AND t.path=f.timer->>0 AND t.fire_at=(f.timer->>1)::float8
        )
      )
  )
RETURNING executions.id;

-- relist
WITH w(id,at,token,summary,data,definition,list,moved,stored,mark) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
  AND (SELECT 1 FROM quorate_sent s WHERE s.token=w.mark LIMIT 1) IS NULL
RETURNING executions.id;

-- relist
WITH w(id,at,token,summary,data,definition,list,moved,stored,mark) AS (VALUES (?,?,?,?,?,?,?,?,?,?))
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
  AND (SELECT 1 FROM quorate_sent s WHERE s.token=w.mark LIMIT 1) IS NULL
RETURNING executions.id;

-- relist
WITH w(id,at,token,summary,data,definition,list,moved,stored,new_event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved,
  quorate_tx=pg_current_xact_id()
FROM w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version::text)
  AND (SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.new_event LIMIT 1) IS NULL
RETURNING executions.id;

-- remaining messages
SELECT seq FROM outbox WHERE coalesce(target_id,'')=? AND seq=ANY(CAST(string_to_array(?,',') AS bigint[]));

-- renew keys
WITH w(token,old) AS (SELECT unnest((SELECT ?)),unnest(?))
INSERT INTO quorate_sent(token)
SELECT w.token
FROM w
WHERE (SELECT 1 FROM quorate_sent s WHERE s.token=w.old LIMIT 1)=1
ON CONFLICT(token) DO NOTHING;

-- renew keys
WITH w(token,old) AS (VALUES (?,?))
INSERT INTO quorate_sent(token)
SELECT w.token
FROM w
WHERE (SELECT 1 FROM quorate_sent s WHERE s.token=w.old LIMIT 1)=1
ON CONFLICT(token) DO NOTHING;

-- replay
WITH w AS (
  DELETE
  FROM quorate_inbox
  WHERE parked+0=1 AND seq IN (?)
  RETURNING seq,definition_id,execution_id,slot,event,checkpoints,exhausted_after,exhausted_by,error,earlier_errors
)
INSERT INTO quorate_inbox(
  definition_id,execution_id,slot,due,replayed,arrived,event,checkpoints,attempts,exhausted_after,exhausted_by,earlier_errors
)
SELECT definition_id,execution_id,slot,1,1,CAST(? AS BIGINT),event,checkpoints,exhausted_after,exhausted_after,
  CASE WHEN exhausted_after>0 THEN exhausted_by END,
  CASE
    WHEN exhausted_after=0 AND error<>''
      THEN right(coalesce(earlier_errors||chr(10),'')||left(split_part(error,chr(10),1),500),2520)
    ELSE earlier_errors
  END
FROM w
ORDER BY seq;

-- replies
WITH w(n,id,call_id,since,longest) AS (VALUES (?,?,?,?,?))
SELECT w.n AS n,
  (
    SELECT CASE WHEN w.longest=0 OR length(r.data)<=w.longest THEN r.data ELSE '' END
    FROM quorate_replies r
    WHERE r.execution_id=w.id AND r.call_id=w.call_id AND r.expires+0>w.since
    ORDER BY r.expires+0
    LIMIT 1
  ) AS reply,
  (
    SELECT coalesce(error,'')
    FROM quorate_inbox
    WHERE execution_id=w.id
      AND (name IS NOT NULL OR due>0 OR parked=1)
      AND parked+0=1
      AND (
        substr(event,8,32)=w.call_id
          OR (
            SELECT 1
            FROM executions e
            WHERE e.id=w.id
              AND CAST(e.data AS TEXT) LIKE '%"quorate_caller:'||w.call_id||'":%'
              AND CAST(e.data AS TEXT) LIKE '%"halted_by":"'||substr(event,8,32)||'%'
          )=1
      )
    LIMIT 1
  ) AS parked
FROM w;

-- reply
WITH w(id,token,call_id,expires,data) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
SELECT w.id,w.call_id,w.expires,w.data
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT DO NOTHING;

-- reply
WITH w(id,token,call_id,expires,data) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
SELECT w.id,w.call_id,w.expires,w.data
FROM w
WHERE true
ON CONFLICT DO NOTHING;

-- reply
WITH w(id,token,call_id,expires,data) AS (VALUES (?,?,?,?,?))
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
SELECT w.id,w.call_id,w.expires,w.data
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT DO NOTHING;

-- reply
WITH w(id,token,call_id,expires,data) AS (VALUES (?,?,?,?,?))
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
SELECT w.id,w.call_id,w.expires,w.data
FROM w
WHERE true
ON CONFLICT DO NOTHING;

-- reply
WITH w(seq,id,fingerprint,version,token,call_id,expires,data) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
SELECT w.id,w.call_id,w.expires,w.data
FROM w
WHERE (
  w.version<0
    OR w.version=coalesce(
      (
        SELECT CASE WHEN w.token IN ('',CAST(e.commit_token AS TEXT)) THEN e.version ELSE -1 END FROM executions e WHERE e.id=w.id
      ),
        0
    )
)
  AND (SELECT w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq FOR UPDATE)
ON CONFLICT DO NOTHING;

-- reply
WITH w(seq,id,fingerprint,version,token,call_id,expires,data) AS (VALUES (?,?,?,?,?,?,?,?))
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
SELECT w.id,w.call_id,w.expires,w.data
FROM w
WHERE (
  w.version<0
    OR w.version=coalesce(
      (
        SELECT CASE WHEN w.token IN ('',CAST(e.commit_token AS TEXT)) THEN e.version ELSE -1 END FROM executions e WHERE e.id=w.id
      ),
        0
    )
)
  AND (SELECT w.id IN ('',execution_id) AND strpos(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq FOR UPDATE)
ON CONFLICT DO NOTHING;

-- report waits
DELETE FROM quorate_replies WHERE execution_id=?1 AND call_id=?2;

-- report waits
INSERT INTO quorate_replies(execution_id,call_id,expires,data) VALUES(?1,?2,CAST(?3 AS BIGINT)/1000,?4) ON CONFLICT DO NOTHING;

-- reported waits
SELECT data AS data FROM quorate_replies WHERE execution_id=?1 AND expires+0>CAST(?2 AS BIGINT)/1000 LIMIT ?3;

-- request turns
DELETE FROM quorate_replies WHERE execution_id='quorate/turns' AND (call_id=?1 OR expires+0<CAST(?2 AS BIGINT)/1000);

-- request turns
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
VALUES('quorate/turns',?1,CAST(?2 AS BIGINT)/1000,?3)
ON CONFLICT DO NOTHING;

-- requested turns
SELECT data AS data
FROM quorate_replies
WHERE execution_id='quorate/turns' AND call_id<>?1 AND expires+0 BETWEEN CAST(?2 AS BIGINT)/1000 AND CAST(?3 AS BIGINT)/1000
LIMIT 100;

-- requests to cancel
SELECT q.seq AS seq,
  CASE
    WHEN q.definition_id=substr(?1,2)
      AND CASE
        WHEN q.slot>=0 AND strpos(q.event,',"kind":"fleet:cancel",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123))
          THEN true
        WHEN strpos(CAST(q.event AS TEXT),'"fleet:cancel"')>0
          THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='fleet:cancel',false)
        ELSE false
      END
      THEN q.execution_id
  END AS id
FROM quorate_inbox q CROSS JOIN generate_series(1,(SELECT 1)) no_sort
WHERE due>0 AND parked=0 AND (due,seq)>(?2,?3) AND due<=?2
ORDER BY q.due,q.seq
LIMIT 250;

-- retention notice
INSERT INTO quorate_cache(space,key,value,expires,until,took,version,written)
VALUES('~retention',?1,?2,?3,?3,0,0,?4)
ON CONFLICT(space,key) DO UPDATE
SET value=excluded.value,expires=excluded.expires,until=excluded.until,written=excluded.written;

-- retention notice
SELECT 1 AS found FROM quorate_cache WHERE space='~retention' AND key=?;

-- retention notice
SELECT value AS value FROM quorate_cache WHERE space='~retention' AND key=?;

-- retention notices
SELECT key AS key,value AS value FROM quorate_cache WHERE space='~retention' AND expires+0>?;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'))
SELECT CASE
  WHEN name IS NULL
    AND strpos(event,'"start"')>0
    AND CASE
      WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
      WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
      ELSE false
    END
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
            THEN q.seq<=CAST(
              substring(
                quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
              ) AS bigint
            )
              AND NOT (
                q.exhausted_after>0
                  AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  AND CASE
                    WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                      THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                    ELSE false
                  END
              )
        END
        FROM executions w
        WHERE w.id=q.execution_id
      ),
        false
    )
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
            THEN NOT (
              CASE
                WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                  THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                ELSE false
              END
                OR CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                  ELSE false
                END
            )
          ELSE CASE
            WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
        END
        FROM executions x
        WHERE x.id=q.execution_id
      ),
        false
    )
    THEN 1
  ELSE 0
END AS is_open,
  q.parked AS is_parked,CASE WHEN q.parked=1 AND q.exhausted_after=0 THEN q.exhausted_by END AS labels,q.was_due AS tried,
  seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM v
  CROSS JOIN LATERAL (
    SELECT *
    FROM quorate_inbox q
    WHERE name IS NULL
      AND strpos(event,'"start"')>0
      AND q.execution_id=v.x
      AND q.seq-0 BETWEEN v.lo-1125899906842624
      AND v.hi-1125899906842624 OFFSET 0
  ) q;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'))
SELECT e.id AS id,e.definition_id AS definition,e.quorate_list AS list,e.version AS version,e.quorate_moved AS moved,
  e.data AS data,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0) AS entry,
  (
    SELECT CAST(json_object_agg(l.name,l.value) AS TEXT) FROM quorate_labels l WHERE l.execution_id=v.x AND l.name NOT LIKE '.%'
  ) AS labels
FROM v
  CROSS JOIN LATERAL (SELECT * FROM executions e WHERE e.id COLLATE "C"=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi OFFSET 0) e;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place,h.definition_id AS definition,h.ending AS ending,
  h.data AS data,h.parent AS parent
FROM v
  CROSS JOIN k
  CROSS JOIN LATERAL (
    SELECT * FROM quorate_history h WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi OFFSET 0
  ) h;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT CASE
  WHEN name IS NULL
    AND strpos(event,'"start"')>0
    AND CASE
      WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
      WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
      ELSE false
    END
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
            THEN q.seq<=CAST(
              substring(
                quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
              ) AS bigint
            )
              AND NOT (
                q.exhausted_after>0
                  AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  AND CASE
                    WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                      THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                    ELSE false
                  END
              )
        END
        FROM executions w
        WHERE w.id=q.execution_id
      ),
        false
    )
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
            THEN NOT (
              CASE
                WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                  THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                ELSE false
              END
                OR CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                  ELSE false
                END
            )
          ELSE CASE
            WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
        END
        FROM executions x
        WHERE x.id=q.execution_id
      ),
        false
    )
    THEN 1
  ELSE 0
END AS is_open,
  q.parked AS is_parked,CASE WHEN q.parked=1 AND q.exhausted_after=0 THEN q.exhausted_by END AS labels,q.was_due AS tried,
  seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM v
  CROSS JOIN LATERAL (
    SELECT *
    FROM quorate_inbox q
    WHERE name IS NULL
      AND strpos(event,'"start"')>0
      AND q.execution_id=v.x
      AND q.seq-0 BETWEEN v.lo-1125899906842624
      AND v.hi-1125899906842624 OFFSET 0
  ) q;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT e.id AS id,e.definition_id AS definition,e.quorate_list AS list,e.version AS version,e.quorate_moved AS moved,
  e.data AS data,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0) AS entry,
  (
    SELECT CAST(json_object_agg(l.name,l.value) AS TEXT) FROM quorate_labels l WHERE l.execution_id=v.x AND l.name NOT LIKE '.%'
  ) AS labels
FROM v
  CROSS JOIN LATERAL (SELECT * FROM executions e WHERE e.id COLLATE "C"=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi OFFSET 0) e;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place,h.definition_id AS definition,h.ending AS ending,
  h.data AS data,h.parent AS parent
FROM v
  CROSS JOIN k
  CROSS JOIN LATERAL (
    SELECT * FROM quorate_history h WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi OFFSET 0
  ) h;

-- rows of jobs
WITH v(x) AS (VALUES (CAST(? AS BIGINT)))
SELECT CASE
  WHEN name IS NULL
    AND strpos(event,'"start"')>0
    AND CASE
      WHEN q.slot>=0 AND strpos(q.event,',"kind":"start",') BETWEEN 1 AND strpos(substr(q.event,2,200),chr(123)) THEN true
      WHEN strpos(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(quorate_json(CAST(q.event AS TEXT),'kind')='start',false)
      ELSE false
    END
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN strpos(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
            THEN q.seq<=CAST(
              substring(
                quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'withdrawn_up_to') FROM '^[0-9]{1,18}'
              ) AS bigint
            )
              AND NOT (
                q.exhausted_after>0
                  AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  AND CASE
                    WHEN strpos(CAST(w.data AS TEXT),'"last_failure"')>0
                      THEN quorate_json(quorate_json(CAST(w.data AS TEXT),'history'),'last_failure') IS NOT NULL
                    ELSE false
                  END
              )
        END
        FROM executions w
        WHERE w.id=q.execution_id
      ),
        false
    )
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
            THEN NOT (
              CASE
                WHEN strpos(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                  THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
                ELSE false
              END
                OR CASE
                  WHEN strpos(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                    THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                  ELSE false
                END
            )
          ELSE CASE
            WHEN strpos(CAST(x.data AS TEXT),'"quorate_workflow"')>0
              THEN quorate_json(quorate_json(CAST(x.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
            ELSE false
          END
        END
        FROM executions x
        WHERE x.id=q.execution_id
      ),
        false
    )
    THEN 1
  ELSE 0
END AS is_open,
  q.parked AS is_parked,CASE WHEN q.parked=1 AND q.exhausted_after=0 THEN q.exhausted_by END AS labels,q.was_due AS tried,
  seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM v CROSS JOIN LATERAL (SELECT * FROM quorate_inbox q WHERE q.seq=v.x OFFSET 0) q;

-- rows of jobs
WITH v(x) AS (VALUES (substr(?,2)))
SELECT e.id AS id,e.definition_id AS definition,e.quorate_list AS list,e.version AS version,e.quorate_moved AS moved,
  e.data AS data,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0) AS entry,
  (
    SELECT CAST(json_object_agg(l.name,l.value) AS TEXT) FROM quorate_labels l WHERE l.execution_id=v.x AND l.name NOT LIKE '.%'
  ) AS labels
FROM v CROSS JOIN LATERAL (SELECT * FROM executions e WHERE e.id COLLATE "C"=v.x OFFSET 0) e;

-- rows of jobs
WITH v(x,y) AS (VALUES (substr(?,2),CAST(? AS BIGINT))),k(z) AS (VALUES ('done'),('failed'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place,h.definition_id AS definition,h.ending AS ending,
  h.data AS data,h.parent AS parent
FROM v
  CROSS JOIN k
  CROSS JOIN LATERAL (SELECT * FROM quorate_history h WHERE h.execution_id=v.x AND h.ending=k.z AND h.place=v.y OFFSET 0) h;

-- running attempts
SELECT q.seq AS seq,q.execution_id AS id,
  CASE
    WHEN strpos(q.error,'running since ')>0
      THEN substring(
        q.error
        FROM E'(?:^|\n)(running since [0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z in process [0-9]+ on [^ \n]*)$'
      )
  END AS note
FROM quorate_inbox q
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND ((CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq)<(3,?1)
  AND (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)>=3
ORDER BY (CASE WHEN parked=1 THEN 4 WHEN strpos(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END) DESC,
  q.seq DESC
LIMIT 1001;

-- sample of keys
SELECT (count(*)*greatest(1,pg_relation_size('quorate_sent')/current_setting('block_size')::float8/64))::bigint AS n,
  (min(ctid)::text::point)[0]::bigint AS page
FROM quorate_sent TABLESAMPLE SYSTEM(100/greatest(1,pg_relation_size('quorate_sent')/current_setting('block_size')::float8/64))
WHERE token||''>=?1 AND token||''<?2;

-- scan outbox
SELECT seq,0 AS is_end
FROM (
  SELECT seq
  FROM (
    SELECT seq,
      CASE
        WHEN coalesce(target_id,'')=?
          AND 'r'||encode(
            convert_to(
              coalesce(
                CASE
                  WHEN substr(CAST(event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
                    THEN substr(
                      substr(CAST(event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1
                    )
                END,
                  ''
              ),
                'UTF8'
            ),
              'hex'
          ) NOT IN (SELECT unnest(string_to_array(?,',')))
          THEN 1
        ELSE 0
      END AS is_own
    FROM outbox
    WHERE seq>?
    ORDER BY seq
    LIMIT 10000
  ) w
  WHERE is_own=1
  ORDER BY seq
  LIMIT 1000
) own
UNION ALL
SELECT seq,1
FROM (SELECT seq FROM outbox WHERE seq>? ORDER BY seq LIMIT 1 OFFSET 9999) e
ORDER BY 1;

-- scan outbox
SELECT seq,0 AS is_end
FROM (
  SELECT seq
  FROM (
    SELECT seq,CASE WHEN coalesce(target_id,'')=? THEN 1 ELSE 0 END AS is_own FROM outbox WHERE seq>? ORDER BY seq LIMIT 10000
  ) w
  WHERE is_own=1
  ORDER BY seq
  LIMIT 1000
) own
UNION ALL
SELECT seq,1
FROM (SELECT seq FROM outbox WHERE seq>? ORDER BY seq LIMIT 1 OFFSET 9999) e
ORDER BY 1;

-- schedule
WITH w(id,token,path,at) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO timers(execution_id,path,fire_at)
SELECT w.id,w.path,w.at
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(execution_id,path) DO UPDATE
SET fire_at=excluded.fire_at;

-- schedule
WITH w(id,token,path,at) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?))
INSERT INTO timers(execution_id,path,fire_at)
SELECT w.id,w.path,w.at
FROM w
WHERE true
ON CONFLICT(execution_id,path) DO UPDATE
SET fire_at=excluded.fire_at;

-- schedule
WITH w(id,token,path,at) AS (VALUES (?,?,?,?))
INSERT INTO timers(execution_id,path,fire_at)
SELECT w.id,w.path,w.at
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ON CONFLICT(execution_id,path) DO UPDATE
SET fire_at=excluded.fire_at;

-- schedule
WITH w(id,token,path,at) AS (VALUES (?,?,?,?))
INSERT INTO timers(execution_id,path,fire_at)
SELECT w.id,w.path,w.at
FROM w
WHERE true
ON CONFLICT(execution_id,path) DO UPDATE
SET fire_at=excluded.fire_at;

-- send
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT $1::text,unnest((SELECT $2::text)::text[]),unnest((SELECT $3::text)::bigint[]),unnest((SELECT $4::text)::bigint[]),
  unnest(
    string_to_array(
      (
        SELECT left(
          replace(
            $5::text||chr(10),'"quorate_transaction":"'||'"}}'||chr(10),
              '"quorate_transaction":"'||extract(
                epoch FROM pg_postmaster_start_time()
              )::bigint::text||'/'||pg_current_xact_id()::text||'"}}'||chr(10)
          ),
            -1
        )
      ),
        chr(10)
    )
  );

-- send
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) VALUES (?,?,?,?,?);

-- send
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT ?1,?2,?3,?4,?5,
  concat(?6::text,extract(epoch FROM pg_postmaster_start_time())::bigint,'/'::text,pg_current_xact_id(),'"}}'::text);

-- send
WITH w AS MATERIALIZED (
  SELECT *
  FROM unnest(
    (SELECT $2::text)::text[],(SELECT $3::text)::bigint[],(SELECT $4::text)::bigint[],
      string_to_array(
        (
          SELECT left(
            replace(
              $5::text||chr(10),'"quorate_transaction":"'||'"}}'||chr(10),
                '"quorate_transaction":"'||extract(
                  epoch FROM pg_postmaster_start_time()
                )::bigint::text||'/'||pg_current_xact_id()::text||'"}}'||chr(10)
            ),
              -1
          )
        ),
          chr(10)
      ),
      (SELECT $6::text)::text[],(SELECT $7::text)::text[],(SELECT $8::text)::text[]
  ) WITH ORDINALITY e(id,slot,due,event,token,own,other,place)
),
  t AS (INSERT INTO quorate_sent(token) SELECT unnest((SELECT $9::text)::text[]) ON CONFLICT(token) DO NOTHING RETURNING token),
  k AS (
    INSERT INTO quorate_sent(token)
    SELECT unnest(ARRAY[w.own,w.other])
    FROM w
    WHERE CASE
      WHEN (CASE WHEN w.token IN (SELECT t.token FROM t) THEN 1 ELSE 0 END)=1 THEN 1
      ELSE coalesce(
        (
          SELECT 1
          FROM quorate_sent s
          WHERE s.token>substr(w.own,1,length(w.own)-17)||':' AND s.token<substr(w.own,1,length(w.own)-17)||';'
          ORDER BY s.token
          LIMIT 1
        ),
          0
      )
    END=1
    ORDER BY w.own
    ON CONFLICT(token) DO NOTHING
    RETURNING token
  )
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT $1::text,id,slot,due,event
FROM w
WHERE (w.own IN (SELECT k.token FROM k)) IS TRUE
ORDER BY place;

-- send
WITH w(definition,id,slot,due,event) AS (VALUES (?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.id,w.slot,w.due,w.event
FROM w
WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL;

-- send
WITH w(definition,target,slot,due,name,event) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,
  CASE
    WHEN w.due=1
      THEN replace(
        w.event,'"quorate_snapshot":""',
          '"quorate_snapshot":"'||extract(
            epoch FROM pg_postmaster_start_time()
          )::bigint::text||'/'||pg_current_snapshot()::text||'"'
      )
    ELSE w.event
  END
FROM w
RETURNING seq;

-- send
WITH w(definition,target,slot,due,name,event) AS (VALUES (?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,
  CASE
    WHEN w.due=1
      THEN replace(
        w.event,'"quorate_snapshot":""',
          '"quorate_snapshot":"'||extract(
            epoch FROM pg_postmaster_start_time()
          )::bigint::text||'/'||pg_current_snapshot()::text||'"'
      )
    ELSE w.event
  END
FROM w
RETURNING seq;

-- send
WITH w(n,id,token,definition,target,slot,due,name,event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,w.event
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ORDER BY w.n
RETURNING seq;

-- send
WITH w(n,id,token,definition,target,slot,due,name,event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,w.event
FROM w
WHERE true
ORDER BY w.n
RETURNING seq;

-- send
WITH w(n,id,token,definition,target,slot,due,name,event) AS (VALUES (?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,w.event
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ORDER BY w.n
RETURNING seq;

-- send
WITH w(n,id,token,definition,target,slot,due,name,event) AS (VALUES (?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,w.event
FROM w
WHERE true
ORDER BY w.n
RETURNING seq;

-- send
WITH w(n,token,definition,target,slot,due,name,event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
)
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,
  CASE
    WHEN w.due=1
      THEN replace(
        w.event,'"quorate_snapshot":""',
          '"quorate_snapshot":"'||extract(
            epoch FROM pg_postmaster_start_time()
          )::bigint::text||'/'||pg_current_snapshot()::text||'"'
      )
    ELSE w.event
  END
FROM w
WHERE (
  w.token IN (
    SELECT t.token
    FROM (SELECT DISTINCT token FROM w OFFSET 0) t
    WHERE (SELECT 1 FROM quorate_sent s WHERE s.token=t.token AND s.tx=pg_current_xact_id() AND age(s.xmin)<=0 LIMIT 1)=1
  )
) IS TRUE
ORDER BY w.n
RETURNING seq;

-- send
WITH w(n,token,definition,target,slot,due,name,event) AS (VALUES (?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,
  CASE
    WHEN w.due=1
      THEN replace(
        w.event,'"quorate_snapshot":""',
          '"quorate_snapshot":"'||extract(
            epoch FROM pg_postmaster_start_time()
          )::bigint::text||'/'||pg_current_snapshot()::text||'"'
      )
    ELSE w.event
  END
FROM w
WHERE (
  w.token IN (
    SELECT t.token
    FROM (SELECT DISTINCT token FROM w OFFSET 0) t
    WHERE (SELECT 1 FROM quorate_sent s WHERE s.token=t.token AND s.tx=pg_current_xact_id() AND age(s.xmin)<=0 LIMIT 1)=1
  )
) IS TRUE
ORDER BY w.n
RETURNING seq;

-- send
WITH w(n,token,next,later,own,definition,target,slot,due,event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
),
  f AS MATERIALIZED (
    SELECT w.*,
      coalesce(
        (
          SELECT substr(s.token,length(w.token)+1)
          FROM quorate_sent s
          WHERE s.token>w.next||'@' AND s.token<w.next||'A'
          ORDER BY s.token
          LIMIT 1
        ),
          (
            SELECT substr(s.token,length(w.token)+1)
            FROM quorate_sent s
            WHERE s.token>w.token||'@' AND s.token<w.token||'A'
            ORDER BY s.token
            LIMIT 1
          )
      ) AS found
    FROM w
  ),
  h AS (SELECT w.*,coalesce(w.found,w.own) AS holder FROM f w WHERE w.found IS NOT NULL OR true),
  r AS (
    INSERT INTO quorate_sent(token)
    SELECT unnest(
      ARRAY[h.later||h.holder,substr(h.later,1,10)||substr(h.holder,1,26)||substr(h.later,11)||h.holder,
        substr(h.later,1,10)||substr(h.holder,1,26)||substr(h.later,11)]
    )
    FROM h
    ON CONFLICT(token) DO NOTHING
  ),
  e AS (
    INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
    SELECT w.definition,w.target,w.slot,w.due,w.event
    FROM h w
    WHERE w.found IS NULL
    ORDER BY w.n
    RETURNING seq
  )
SELECT h.later||h.holder AS quorate_receipt,NULL::bigint AS seq
FROM h
UNION ALL
SELECT NULL,e.seq
FROM e;

-- send
WITH w(n,token,next,later,own,definition,target,slot,due,event) AS (
  VALUES (?1::bigint,?2::text,?3::text,?4::text,?5::text,?6::text,?7::text,?8::bigint,?9::bigint,?10::text)
),
  t AS (INSERT INTO quorate_sent(token) VALUES(?2::text) ON CONFLICT(token) DO NOTHING RETURNING token),
  f AS MATERIALIZED (
    SELECT w.*,
      coalesce(
        (
          SELECT substr(s.token,length(w.token)+1)
          FROM quorate_sent s
          WHERE s.token>w.next||'@' AND s.token<w.next||'A'
          ORDER BY s.token
          LIMIT 1
        ),
          (
            SELECT substr(s.token,length(w.token)+1)
            FROM quorate_sent s
            WHERE s.token>w.token||'@' AND s.token<w.token||'A'
            ORDER BY s.token
            LIMIT 1
          )
      ) AS found
    FROM w
  ),
  h AS (SELECT w.*,coalesce(w.found,w.own) AS holder FROM f w WHERE w.found IS NOT NULL OR w.token IN (SELECT t.token FROM t)),
  r AS (
    INSERT INTO quorate_sent(token)
    SELECT unnest(
      ARRAY[h.later||h.holder,substr(h.later,1,10)||substr(h.holder,1,26)||substr(h.later,11)||h.holder,
        substr(h.later,1,10)||substr(h.holder,1,26)||substr(h.later,11)]
    )
    FROM h
    ON CONFLICT(token) DO NOTHING
  ),
  e AS (
    INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
    SELECT w.definition,w.target,w.slot,w.due,
      concat(w.event,extract(epoch FROM pg_postmaster_start_time())::bigint,'/'::text,pg_current_xact_id(),'"}}'::text)
    FROM h w
    WHERE w.found IS NULL
    ORDER BY w.n
  )
SELECT h.later||h.holder AS quorate_receipt
FROM h;

-- send
WITH w(n,token,next,later,own,definition,target,slot,due,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?)),
  f AS MATERIALIZED (
    SELECT w.*,
      coalesce(
        (
          SELECT substr(s.token,length(w.token)+1)
          FROM quorate_sent s
          WHERE s.token>w.next||'@' AND s.token<w.next||'A'
          ORDER BY s.token
          LIMIT 1
        ),
          (
            SELECT substr(s.token,length(w.token)+1)
            FROM quorate_sent s
            WHERE s.token>w.token||'@' AND s.token<w.token||'A'
            ORDER BY s.token
            LIMIT 1
          )
      ) AS found
    FROM w
  ),
  h AS (SELECT w.*,coalesce(w.found,w.own) AS holder FROM f w WHERE w.found IS NOT NULL OR true),
  r AS (
    INSERT INTO quorate_sent(token)
    SELECT unnest(
      ARRAY[h.later||h.holder,substr(h.later,1,10)||substr(h.holder,1,26)||substr(h.later,11)||h.holder,
        substr(h.later,1,10)||substr(h.holder,1,26)||substr(h.later,11)]
    )
    FROM h
    ON CONFLICT(token) DO NOTHING
  ),
  e AS (
    INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
    SELECT w.definition,w.target,w.slot,w.due,w.event
    FROM h w
    WHERE w.found IS NULL
    ORDER BY w.n
    RETURNING seq
  )
SELECT h.later||h.holder AS quorate_receipt,NULL::bigint AS seq
FROM h
UNION ALL
SELECT NULL,e.seq
FROM e;

-- send
WITH w(n,token,own,other,definition,target,slot,due,name,event) AS (
  SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?)
),
  k AS (
    INSERT INTO quorate_sent(token)
    SELECT unnest(ARRAY[w.own,w.other])
    FROM w
    WHERE CASE
      WHEN (SELECT count(*) FROM quorate_sent s WHERE s.token=w.token AND s.tx=pg_current_xact_id() AND age(s.xmin)<=0)=1 THEN 1
      ELSE coalesce(
        (
          SELECT 1
          FROM quorate_sent s
          WHERE s.token>substr(w.own,1,length(w.own)-17)||':' AND s.token<substr(w.own,1,length(w.own)-17)||';'
          ORDER BY s.token
          LIMIT 1
        ),
          0
      )
    END=1
    ORDER BY w.own
    ON CONFLICT(token) DO NOTHING
    RETURNING token
  )
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,
  CASE
    WHEN w.due=1
      THEN replace(
        w.event,'"quorate_snapshot":""',
          '"quorate_snapshot":"'||extract(
            epoch FROM pg_postmaster_start_time()
          )::bigint::text||'/'||pg_current_snapshot()::text||'"'
      )
    ELSE w.event
  END
FROM w
WHERE (w.own IN (SELECT k.token FROM k)) IS TRUE
ORDER BY w.n
RETURNING seq;

-- send
WITH w(n,token,own,other,definition,target,slot,due,name,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?)),
  k AS (
    INSERT INTO quorate_sent(token)
    SELECT unnest(ARRAY[w.own,w.other])
    FROM w
    WHERE CASE
      WHEN (SELECT count(*) FROM quorate_sent s WHERE s.token=w.token AND s.tx=pg_current_xact_id() AND age(s.xmin)<=0)=1 THEN 1
      ELSE coalesce(
        (
          SELECT 1
          FROM quorate_sent s
          WHERE s.token>substr(w.own,1,length(w.own)-17)||':' AND s.token<substr(w.own,1,length(w.own)-17)||';'
          ORDER BY s.token
          LIMIT 1
        ),
          0
      )
    END=1
    ORDER BY w.own
    ON CONFLICT(token) DO NOTHING
    RETURNING token
  )
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,
  CASE
    WHEN w.due=1
      THEN replace(
        w.event,'"quorate_snapshot":""',
          '"quorate_snapshot":"'||extract(
            epoch FROM pg_postmaster_start_time()
          )::bigint::text||'/'||pg_current_snapshot()::text||'"'
      )
    ELSE w.event
  END
FROM w
WHERE (w.own IN (SELECT k.token FROM k)) IS TRUE
ORDER BY w.n
RETURNING seq;

-- send
WITH w(own,other,request) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?)),
  h AS MATERIALIZED (
    SELECT w.own,w.other,
      coalesce(
        (
          SELECT substr(r.token,length(w.own)+1)
          FROM quorate_sent r
          WHERE r.token>w.own||'=' AND r.token<w.own||'>'
          ORDER BY r.token
          LIMIT 1
        ),
          w.request
      ) AS request
    FROM w
    WHERE (SELECT 1 FROM quorate_sent s WHERE s.token=w.own LIMIT 1)=1
  ),
  i AS (
    INSERT INTO quorate_sent(token)
    SELECT unnest(ARRAY[h.own||h.request,h.other||h.request])
    FROM h
    ON CONFLICT(token) DO NOTHING
    RETURNING token
  )
SELECT h.own||h.request AS quorate_request
FROM h;

-- send
WITH w(own,other,request) AS (VALUES (?,?,?)),
  h AS MATERIALIZED (
    SELECT w.own,w.other,
      coalesce(
        (
          SELECT substr(r.token,length(w.own)+1)
          FROM quorate_sent r
          WHERE r.token>w.own||'=' AND r.token<w.own||'>'
          ORDER BY r.token
          LIMIT 1
        ),
          w.request
      ) AS request
    FROM w
    WHERE (SELECT 1 FROM quorate_sent s WHERE s.token=w.own LIMIT 1)=1
  ),
  i AS (
    INSERT INTO quorate_sent(token)
    SELECT unnest(ARRAY[h.own||h.request,h.other||h.request])
    FROM h
    ON CONFLICT(token) DO NOTHING
    RETURNING token
  )
SELECT h.own||h.request AS quorate_request
FROM h;

-- send
WITH w(token,own,other) AS (VALUES (?7::text,?10::text,?11::text)),
  t AS (INSERT INTO quorate.quorate_sent(token) VALUES(?7::text) ON CONFLICT(token) DO NOTHING RETURNING token),
  k AS (
    INSERT INTO quorate.quorate_sent(token)
    SELECT unnest(ARRAY[w.own,w.other])
    FROM w
    WHERE CASE
      WHEN (SELECT count(*) FROM t WHERE t.token=w.token)=1 THEN 1
      ELSE coalesce(
        (
          SELECT 1
          FROM quorate.quorate_sent s
          WHERE s.token>substr(w.own,1,length(w.own)-17)||':' AND s.token<substr(w.own,1,length(w.own)-17)||';'
          ORDER BY s.token
          LIMIT 1
        ),
          0
      )
    END=1
    ORDER BY w.own
    ON CONFLICT(token) DO NOTHING
    RETURNING token
  )
INSERT INTO quorate.quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT ?1,?2,?3,?4,?5,
  concat(?6::text,extract(epoch FROM pg_postmaster_start_time())::bigint,'/'::text,pg_current_xact_id(),'"}}'::text)
FROM w
WHERE (w.own IN (SELECT k.token FROM k)) IS TRUE;

-- send
WITH w(token,own,other) AS (VALUES (?7::text,?10::text,?11::text)),
  t AS (INSERT INTO quorate.quorate_sent(token) VALUES(?7::text) ON CONFLICT(token) DO NOTHING RETURNING token),
  k AS (
    INSERT INTO quorate.quorate_sent(token)
    SELECT unnest(ARRAY[w.own,w.other])
    FROM w
    WHERE CASE
      WHEN (SELECT count(*) FROM t WHERE t.token=w.token)=1 THEN 1
      ELSE coalesce(
        (
          SELECT 1
          FROM quorate.quorate_sent s
          WHERE s.token>substr(w.own,1,length(w.own)-17)||':' AND s.token<substr(w.own,1,length(w.own)-17)||';'
          ORDER BY s.token
          LIMIT 1
        ),
          0
      )
    END=1
    ORDER BY w.own
    ON CONFLICT(token) DO NOTHING
    RETURNING token
  )
INSERT INTO quorate.quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT ?1,?2,?3,?4,?5,?6::text
FROM w
WHERE (w.own IN (SELECT k.token FROM k)) IS TRUE;

-- send
WITH w(token,own,other) AS (VALUES (?7::text,?10::text,?11::text)),
  t AS (INSERT INTO quorate_sent(token) VALUES(?7::text) ON CONFLICT(token) DO NOTHING RETURNING token),
  k AS (
    INSERT INTO quorate_sent(token)
    SELECT unnest(ARRAY[w.own,w.other])
    FROM w
    WHERE CASE
      WHEN (SELECT count(*) FROM t WHERE t.token=w.token)=1 THEN 1
      ELSE coalesce(
        (
          SELECT 1
          FROM quorate_sent s
          WHERE s.token>substr(w.own,1,length(w.own)-17)||':' AND s.token<substr(w.own,1,length(w.own)-17)||';'
          ORDER BY s.token
          LIMIT 1
        ),
          0
      )
    END=1
    ORDER BY w.own
    ON CONFLICT(token) DO NOTHING
    RETURNING token
  )
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT ?1,?2,?3,?4,?5,
  concat(?6::text,extract(epoch FROM pg_postmaster_start_time())::bigint,'/'::text,pg_current_xact_id(),'"}}'::text)
FROM w
WHERE (w.own IN (SELECT k.token FROM k)) IS TRUE;

-- sent
INSERT INTO quorate_sent(token) VALUES (?) ON CONFLICT(token) DO NOTHING;

-- set limit
DELETE FROM quorate_permits WHERE definition_id=?1 AND name=?2 AND group_id=?3;

-- set limit
INSERT INTO quorate_permits(definition_id,name,group_id,version,ledger,until)
VALUES(?1,?2,?3,'',?4,?5)
ON CONFLICT(definition_id,name,group_id) DO UPDATE
SET ledger=excluded.ledger,until=excluded.until;

-- shelves
WITH RECURSIVE d(x) AS (
  SELECT (SELECT n.definition_id FROM executions n WHERE true ORDER BY n.definition_id LIMIT 1)
  UNION ALL
  SELECT (SELECT n.definition_id FROM executions n WHERE true AND n.definition_id>d.x ORDER BY n.definition_id LIMIT 1)
  FROM d
  WHERE d.x IS NOT NULL
),
  s(y) AS (VALUES ('PENDING'),('RUNNING'),('SUSPENDED'),('DONE'),('FAILED'),('CANCELLED')),
  k(y) AS (SELECT y FROM s UNION ALL SELECT y||'+' FROM s)
SELECT d.x AS definition,k.y AS list,
  (
    SELECT CASE
      WHEN CASE
        WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
          THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
        ELSE false
      END
        OR CASE
          WHEN strpos(CAST(e.data AS TEXT),'"quorate_job"')>0
            THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_job') IS NOT NULL
          ELSE false
        END
        THEN 'job or run'
      WHEN k.y IN ('PENDING','PENDING+')
        OR k.y IN ('RUNNING','RUNNING+')
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"unstarted_at_version"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'unstarted_at_version') IS NOT NULL
            ELSE false
          END
        OR k.y IN ('DONE','DONE+')
          AND NOT CASE
            WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
            ELSE false
          END
        THEN 'handlers'
      ELSE 'any'
    END
    FROM executions e CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE e.definition_id=d.x AND e.quorate_list=k.y
    ORDER BY e.quorate_moved DESC
    LIMIT 1
  ) AS sort
FROM d CROSS JOIN k
WHERE d.x<>'';

-- sizes at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'))
SELECT s.id AS id,s.place AS place,s.size AS size
FROM (
  SELECT v.x AS id,1125899906842624+q.seq AS place,octet_length(CAST(q.event AS TEXT)) AS size
  FROM v
    CROSS JOIN LATERAL (
      SELECT *
      FROM quorate_inbox q
      WHERE name IS NULL
        AND strpos(event,'"start"')>0
        AND q.execution_id=v.x
        AND q.seq-0 BETWEEN v.lo-1125899906842624
        AND v.hi-1125899906842624
      ORDER BY q.seq-0 DESC
      LIMIT 1001
    ) q
  UNION ALL
  SELECT v.x,1125899906842624,
    octet_length(CAST(e.data AS TEXT))+coalesce(
      (SELECT octet_length(CAST(j.data AS TEXT)) FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0),0
    )
  FROM v
    CROSS JOIN LATERAL (
      SELECT * FROM executions e WHERE e.id COLLATE "C"=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi OFFSET 0
    ) e
  UNION ALL
  SELECT v.x,h.place,octet_length(CAST(h.data AS TEXT))
  FROM v
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT *
      FROM quorate_history h
      WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi
      ORDER BY h.place DESC
      LIMIT 1001
    ) h
) s
ORDER BY s.id COLLATE "C" DESC,s.place DESC
LIMIT 1001;

-- sizes at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT s.id AS id,s.place AS place,s.size AS size
FROM (
  SELECT v.x AS id,1125899906842624+q.seq AS place,octet_length(CAST(q.event AS TEXT)) AS size
  FROM v
    CROSS JOIN LATERAL (
      SELECT *
      FROM quorate_inbox q
      WHERE name IS NULL
        AND strpos(event,'"start"')>0
        AND q.execution_id=v.x
        AND q.seq-0 BETWEEN v.lo-1125899906842624
        AND v.hi-1125899906842624
      ORDER BY q.seq-0 DESC
      LIMIT 1001
    ) q
  UNION ALL
  SELECT v.x,1125899906842624,
    octet_length(CAST(e.data AS TEXT))+coalesce(
      (SELECT octet_length(CAST(j.data AS TEXT)) FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0),0
    )
  FROM v
    CROSS JOIN LATERAL (
      SELECT * FROM executions e WHERE e.id COLLATE "C"=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi OFFSET 0
    ) e
  UNION ALL
  SELECT v.x,h.place,octet_length(CAST(h.data AS TEXT))
  FROM v
    CROSS JOIN k
    CROSS JOIN LATERAL (
      SELECT *
      FROM quorate_history h
      WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi
      ORDER BY h.place DESC
      LIMIT 1001
    ) h
) s
ORDER BY s.id COLLATE "C" DESC,s.place DESC
LIMIT 1001;

-- sizes of jobs
WITH v(x) AS (VALUES (CAST(? AS BIGINT)))
SELECT q.seq AS seq,'' AS id,0 AS place,octet_length(CAST(q.event AS TEXT)) AS size
FROM v CROSS JOIN LATERAL (SELECT * FROM quorate_inbox q WHERE q.seq=v.x OFFSET 0) q;

-- sizes of jobs
WITH v(x) AS (VALUES (substr(?,2)))
SELECT e.quorate_moved AS moved,e.id AS id,0 AS place,
  octet_length(CAST(e.data AS TEXT))+coalesce(
    (SELECT octet_length(CAST(j.data AS TEXT)) FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0),0
  ) AS size
FROM v CROSS JOIN LATERAL (SELECT * FROM executions e WHERE e.id COLLATE "C"=v.x OFFSET 0) e;

-- sizes of jobs
WITH v(x,y) AS (VALUES (substr(?,2),CAST(? AS BIGINT))),k(z) AS (VALUES ('done'),('failed'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place,octet_length(CAST(h.data AS TEXT)) AS size
FROM v
  CROSS JOIN k
  CROSS JOIN LATERAL (SELECT * FROM quorate_history h WHERE h.execution_id=v.x AND h.ending=k.z AND h.place=v.y OFFSET 0) h;

-- spawn
WITH w(n,id,token,child,root_path,context) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?))
INSERT INTO spawns(parent_id,child_id,root_path,context)
SELECT w.id,w.child,w.root_path,w.context
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ORDER BY w.n
RETURNING seq;

-- spawn
WITH w(n,id,token,child,root_path,context) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?),unnest(?))
INSERT INTO spawns(parent_id,child_id,root_path,context)
SELECT w.id,w.child,w.root_path,w.context
FROM w
WHERE true
ORDER BY w.n
RETURNING seq;

-- spawn
WITH w(n,id,token,child,root_path,context) AS (VALUES (?,?,?,?,?,?))
INSERT INTO spawns(parent_id,child_id,root_path,context)
SELECT w.id,w.child,w.root_path,w.context
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1
ORDER BY w.n
RETURNING seq;

-- spawn
WITH w(n,id,token,child,root_path,context) AS (VALUES (?,?,?,?,?,?))
INSERT INTO spawns(parent_id,child_id,root_path,context)
SELECT w.id,w.child,w.root_path,w.context
FROM w
WHERE true
ORDER BY w.n
RETURNING seq;

-- stop
WITH w(id,token,name) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM quorate_inbox
WHERE seq=ANY(
  ARRAY(
    SELECT i.seq
    FROM w CROSS JOIN LATERAL (SELECT i.seq FROM quorate_inbox i WHERE i.execution_id=w.id AND i.name=w.name OFFSET 0) i
    WHERE (
      SELECT 1
      FROM executions e
      WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
      LIMIT 1
    )=1
  )
);

-- stop
WITH w(id,token,name) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM quorate_inbox
WHERE seq=ANY(
  ARRAY(
    SELECT i.seq
    FROM w CROSS JOIN LATERAL (SELECT i.seq FROM quorate_inbox i WHERE i.execution_id=w.id AND i.name=w.name OFFSET 0) i
    WHERE true
  )
);

-- stop
WITH w(id,token,name) AS (VALUES (?,?,?))
DELETE
FROM quorate_inbox
WHERE seq=ANY(
  ARRAY(
    SELECT i.seq
    FROM w CROSS JOIN LATERAL (SELECT i.seq FROM quorate_inbox i WHERE i.execution_id=w.id AND i.name=w.name OFFSET 0) i
    WHERE (
      SELECT 1
      FROM executions e
      WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
      LIMIT 1
    )=1
  )
);

-- stop
WITH w(id,token,name) AS (VALUES (?,?,?))
DELETE
FROM quorate_inbox
WHERE seq=ANY(
  ARRAY(
    SELECT i.seq
    FROM w CROSS JOIN LATERAL (SELECT i.seq FROM quorate_inbox i WHERE i.execution_id=w.id AND i.name=w.name OFFSET 0) i
    WHERE true
  )
);

-- store queues by name
SELECT count(*) OVER () AS n,value,execution_id
FROM (
  SELECT value,execution_id
  FROM quorate_labels
  WHERE name='.expires' AND value>'' AND value<=?1
  ORDER BY value,execution_id
  LIMIT ?2
) x
ORDER BY value,execution_id
LIMIT 1;

-- store queues by name
SELECT n,total,definition,execution_id,path,fire_at
FROM (
  SELECT *
  FROM (
    SELECT r.*,count(*) OVER (PARTITION BY definition,path) AS n,count(*) OVER () AS total,
      row_number() OVER (PARTITION BY definition,path ORDER BY fire_at,execution_id,path) AS place
    FROM (
      SELECT fire_at,execution_id,path,
        coalesce((SELECT definition_id FROM executions e WHERE e.id=t.execution_id),'') AS definition
      FROM (
        SELECT *
        FROM (SELECT fire_at,execution_id,path FROM timers WHERE fire_at<=?1 ORDER BY fire_at,execution_id,path LIMIT 1000) oldest
        UNION
        SELECT *
        FROM (
          SELECT fire_at,execution_id,path
          FROM timers
          WHERE fire_at<=?1
          ORDER BY fire_at DESC,execution_id DESC,path DESC
          LIMIT 1000
        ) newest
      ) t
    ) r
  ) c
  WHERE place=1
  ORDER BY fire_at,execution_id,path
  LIMIT 20
) q;

-- store queues by name
SELECT n,total,target,(SELECT quorate_json(CAST(event AS TEXT),'created_time') FROM outbox o WHERE o.seq=q.seq) AS created,
  (
    SELECT CASE
      WHEN substr(CAST(event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
        THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
    END
    FROM outbox o
    WHERE o.seq=q.seq
  ) AS sender
FROM (
  SELECT *
  FROM (
    SELECT r.*,count(*) OVER (PARTITION BY target) AS n,count(*) OVER () AS total,
      row_number() OVER (PARTITION BY target ORDER BY seq) AS place
    FROM (
      SELECT *
      FROM (SELECT seq,coalesce(target_id,'') AS target FROM outbox ORDER BY seq LIMIT 1000) oldest
      UNION
      SELECT *
      FROM (SELECT seq,coalesce(target_id,'') AS target FROM outbox ORDER BY seq DESC LIMIT 1000) newest
    ) r
  ) c
  WHERE place=1
  ORDER BY seq
  LIMIT 20
) q;

-- store timers
SELECT execution_id AS id,path AS path,fire_at AS fire_at FROM timers WHERE execution_id=? ORDER BY execution_id,path LIMIT ?;

-- surroundings
SELECT 'sender' AS kind,g.role AS name
FROM (
  SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role
  FROM (
    SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,
      coalesce(relacl,acldefault('r',relowner)) AS acl,
      NOT EXISTS(
        SELECT 1
        FROM pg_options_to_table(reloptions)
        WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END
      ) AS as_owner
    FROM pg_class
    WHERE relname=ANY('{quorate_send,quorate_inbox}'::name[]) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid)
    UNION ALL
    SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true
    FROM pg_proc
    WHERE proname=ANY('{quorate_send,quorate_inbox}'::name[]) AND prosecdef AND pg_function_is_visible(oid)
  ) o,
    aclexplode(o.acl) a
) g
WHERE g.privilege IN ('EXECUTE','INSERT')
UNION
SELECT 'reader',g.role
FROM (
  SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role
  FROM (
    SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,
      coalesce(relacl,acldefault('r',relowner)) AS acl,
      NOT EXISTS(
        SELECT 1
        FROM pg_options_to_table(reloptions)
        WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END
      ) AS as_owner
    FROM pg_class
    WHERE relname=ANY('{quorate_jobs,quorate_job_history,quorate_inbox,executions,quorate_history}'::name[])
      AND relkind IN ('r','p','v')
      AND pg_table_is_visible(oid)
    UNION ALL
    SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true
    FROM pg_proc
    WHERE proname=ANY('{quorate_jobs,quorate_job_history,quorate_inbox,executions,quorate_history}'::name[])
      AND prosecdef
      AND pg_function_is_visible(oid)
  ) o,
    aclexplode(o.acl) a
) g
WHERE g.privilege='SELECT'
UNION
SELECT 'outsider',g.role
FROM (
  SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role
  FROM (
    SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,
      coalesce(relacl,acldefault('r',relowner)) AS acl,
      NOT EXISTS(
        SELECT 1
        FROM pg_options_to_table(reloptions)
        WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END
      ) AS as_owner
    FROM pg_class
    WHERE relname=ANY('{quorate_send,quorate_jobs,quorate_job_history}'::name[])
      AND relkind IN ('r','p','v')
      AND pg_table_is_visible(oid)
    UNION ALL
    SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true
    FROM pg_proc
    WHERE proname=ANY('{quorate_send,quorate_jobs,quorate_job_history}'::name[]) AND prosecdef AND pg_function_is_visible(oid)
  ) o,
    aclexplode(o.acl) a
) g
WHERE g.privilege IN ('EXECUTE','SELECT')
  AND g.as_owner
  AND g.name IN (
    SELECT name
    FROM (
      SELECT c.relname::text AS name,c.relowner AS owner
      FROM pg_class c JOIN pg_rewrite r ON r.ev_class=c.oid AND r.rulename='_RETURN'
      WHERE c.oid IN (to_regclass('quorate_jobs'),to_regclass('quorate_job_history'),to_regclass('quorate_demand'))
        AND strpos(substr(r.ev_action::text,1,20000),'kept_out')=0
      UNION ALL
      SELECT proname::text,proowner
      FROM pg_proc
      WHERE proname='quorate_send' AND pg_function_is_visible(oid) AND strpos(prosrc,'kept_out')=0
    ) u
  )
  AND g.grantee<>g.owner
  AND EXISTS(
    SELECT 1
    FROM pg_class t
    WHERE t.oid IN (to_regclass('executions'),to_regclass('quorate_inbox'))
      AND CASE
        WHEN has_table_privilege(g.grantee,t.oid,'SELECT')
          THEN t.relrowsecurity
            AND NOT EXISTS(
              SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE'))
            )
            AND NOT EXISTS(
              SELECT 1
              FROM pg_policy y
              WHERE y.polrelid=t.oid
                AND y.polpermissive
                AND y.polcmd IN ('*','r')
                AND EXISTS(
                  SELECT 1
                  FROM unnest(y.polroles) named
                  WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END
                )
                AND (
                  pg_get_expr(y.polqual,y.polrelid)='true'
                    OR regexp_replace(
                      regexp_replace(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','#','g'),'::name|::text|[][() ]','',
                        'g'
                    )~'^((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER))(OR((CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)=(#|ANYARRAY#(,#)*)|#=(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)))*$'
                      AND ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (
                        SELECT regexp_matches(pg_get_expr(y.polqual,y.polrelid),'''(?:[^'']|'''')*''','g')
                      )
                )
            )
        ELSE EXISTS(
          SELECT 1
          FROM pg_default_acl d,aclexplode(d.defaclacl) n
          WHERE d.defaclobjtype='r'
            AND d.defaclrole=g.owner
            AND d.defaclnamespace IN (0,g.home)
            AND n.grantee=g.grantee
            AND n.privilege_type='SELECT'
        )
      END
  )
UNION
SELECT 'without history',quote_ident(current_user)
FROM unnest('{SELECT,INSERT}'::text[]) needed
WHERE has_table_privilege(to_regclass('executions'),'UPDATE') AND NOT has_table_privilege(to_regclass('quorate_history'),needed)
UNION
SELECT 'schema',quote_ident(n.nspname)
FROM pg_class c JOIN pg_namespace n ON n.oid=c.relnamespace
WHERE c.relname='quorate_inbox'
  AND c.oid<>to_regclass('quorate_inbox')
  AND (n.nspname=ANY(current_schemas(false)) OR starts_with(current_setting('search_path'),'"$user"'))
ORDER BY 1,2;

-- survey
SELECT pg_stat_get_dead_tuples(to_regclass('quorate_inbox')) AS dead,
  (
    has_table_privilege('pg_catalog.pg_locks','SELECT') AND has_function_privilege('pg_catalog.pg_lock_status()','EXECUTE')
  )::int AS locks,
  (SELECT seqcache FROM pg_sequence WHERE seqrelid=to_regclass(pg_get_serial_sequence('quorate_inbox','seq'))) AS cache;

-- sweep
DELETE
FROM quorate_limits
WHERE tat+0<=?1 AND ctid=ANY(ARRAY(SELECT ctid FROM quorate_limits WHERE tat<=?1 ORDER BY tat LIMIT ?2));

-- sweep
DELETE
FROM quorate_replies
WHERE ctid=ANY(
  ARRAY(SELECT ctid FROM quorate_replies WHERE expires>=?1 AND expires<=?2 ORDER BY expires LIMIT ?3 FOR UPDATE SKIP LOCKED)
);

-- sweep
DELETE
FROM quorate_sent
WHERE ctid=ANY(ARRAY(SELECT ctid FROM quorate_sent WHERE token>=?1 AND token<=?2 ORDER BY token LIMIT ?3 FOR UPDATE SKIP LOCKED));

-- sweep
DELETE FROM quorate_cache WHERE until+0<=?1 AND space=?2 AND key=?3 AND expires=0;

-- sweep
DELETE FROM quorate_cache_tags WHERE until+0<=?1 AND space=?2 AND key=?3 AND tag=?4;

-- sweep
DELETE FROM quorate_locks WHERE name=?1 AND version=?2 AND token=?3 AND fence=0;

-- sweep
SELECT name,CASE WHEN fence=0 AND token<>'' AND deadline_us<?2 THEN version END AS abandoned,token
FROM quorate_locks
WHERE name>?1
ORDER BY name
LIMIT ?3;

-- sweep
SELECT space,key,expires FROM quorate_cache WHERE until<=?1 ORDER BY until LIMIT ?2;

-- sweep
SELECT space,key,tag FROM quorate_cache_tags WHERE until<=?1 ORDER BY until LIMIT ?2;

-- sweep
UPDATE quorate_cache SET value='', expires=0, until=?4, took=0 WHERE until+0<=?1 AND space=?2 AND key=?3 AND expires>0;

-- sweep pages
DELETE
FROM quorate_sent
WHERE ctid=ANY(
  ARRAY(
    SELECT ctid
    FROM quorate_sent
    WHERE token||''>=?1 AND token||''<?2 AND ctid>=CAST(?3 AS tid) AND ctid<CAST(?4 AS tid) FOR UPDATE SKIP LOCKED
  )
);

-- sweep permits
DELETE FROM quorate_permits WHERE definition_id=?1 AND name=?2 AND group_id=?3 AND until<?4;

-- sweep permits
SELECT definition_id,name,group_id,CASE WHEN until<?4 THEN 1 ELSE 0 END AS unused
FROM quorate_permits
WHERE (definition_id,name,group_id)>(?1,?2,?3)
ORDER BY definition_id,name,group_id
LIMIT ?5;

-- take
WITH w(id,token,seq) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM quorate_inbox
WHERE seq=ANY(
  ARRAY(
    SELECT w.seq
    FROM w
    WHERE (
      SELECT 1
      FROM executions e
      WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
      LIMIT 1
    )=1
  )
);

-- take
WITH w(id,token,seq) AS (VALUES (?,?,?))
DELETE
FROM quorate_inbox
WHERE seq=ANY(
  ARRAY(
    SELECT w.seq
    FROM w
    WHERE (
      SELECT 1
      FROM executions e
      WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
      LIMIT 1
    )=1
  )
);

-- take
WITH w(seq,id,fingerprint) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM quorate_inbox i USING w
WHERE i.seq=ANY(ARRAY[w.seq]) AND i.execution_id=w.id AND strpos(i.event,w.fingerprint)>0;

-- take
WITH w(seq,id,fingerprint) AS (VALUES (?,?,?))
DELETE
FROM quorate_inbox i USING w
WHERE i.seq=ANY(ARRAY[w.seq]) AND i.execution_id=w.id AND strpos(i.event,w.fingerprint)>0;

-- trace
WITH w(id,token,entry) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO trace(execution_id,idx,entry)
SELECT w.id,coalesce((SELECT max(t.idx)+1 FROM trace t WHERE t.execution_id=w.id),0),w.entry
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1;

-- trace
WITH w(id,token,entry) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO trace(execution_id,idx,entry)
SELECT w.id,coalesce((SELECT max(t.idx)+1 FROM trace t WHERE t.execution_id=w.id),0),w.entry
FROM w
WHERE true;

-- trace
WITH w(id,token,entry) AS (VALUES (?,?,?))
INSERT INTO trace(execution_id,idx,entry)
SELECT w.id,coalesce((SELECT max(t.idx)+1 FROM trace t WHERE t.execution_id=w.id),0),w.entry
FROM w
WHERE (
  SELECT 1
  FROM executions e
  WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
  LIMIT 1
)=1;

-- trace
WITH w(id,token,entry) AS (VALUES (?,?,?))
INSERT INTO trace(execution_id,idx,entry)
SELECT w.id,coalesce((SELECT max(t.idx)+1 FROM trace t WHERE t.execution_id=w.id),0),w.entry
FROM w
WHERE true;

-- transactions
SELECT string_agg(id::text,' ') AS ids
FROM (
  SELECT x::text::bigint AS id
  FROM pg_snapshot_xip(pg_current_snapshot()) x
  UNION ALL
  SELECT generate_series(pg_snapshot_xmax(pg_current_snapshot())::text::bigint,pg_current_xact_id()::text::bigint-1)
) t;

-- tried events
SELECT seq AS seq FROM quorate_inbox WHERE execution_id IN (?) AND retry_at>0 AND parked=0;

-- trim
WITH w(id,keep) AS (SELECT unnest((SELECT ?)),unnest(?))
DELETE
FROM trace t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep;

-- trim
WITH w(id,keep) AS (VALUES (?,?))
DELETE
FROM trace t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep;

-- trim
WITH w(id,token,keep) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM trace t USING w
WHERE t.execution_id=ANY(ARRAY[w.id])
  AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- trim
WITH w(id,token,keep) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM trace t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep AND true;

-- trim
WITH w(id,token,keep) AS (VALUES (?,?,?))
DELETE
FROM trace t USING w
WHERE t.execution_id=ANY(ARRAY[w.id])
  AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1;

-- trim
WITH w(id,token,keep) AS (VALUES (?,?,?))
DELETE
FROM trace t USING w
WHERE t.execution_id=ANY(ARRAY[w.id]) AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep AND true;

-- trim history
WITH w(id,token,places) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM quorate_history
WHERE ctid=ANY(
  ARRAY(
    SELECT o.ctid
    FROM w
      CROSS JOIN LATERAL (
        SELECT o.ctid
        FROM quorate_history o
        WHERE o.execution_id=w.id
          AND o.ending='done'
          AND o.place<=greatest(
            coalesce(
              (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),
                0
            ),
              coalesce(
                (
                  SELECT m.place
                  FROM quorate_history m
                  WHERE m.execution_id=w.id AND m.ending='failed'
                  ORDER BY m.place DESC
                  LIMIT 1
                ),
                  0
              )
          )-w.places OFFSET 0
      ) o
    WHERE (
      SELECT 1
      FROM executions e
      WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
      LIMIT 1
    )=1
  )
);

-- trim history
WITH w(id,token,places) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM quorate_history
WHERE ctid=ANY(
  ARRAY(
    SELECT o.ctid
    FROM w
      CROSS JOIN LATERAL (
        SELECT o.ctid
        FROM quorate_history o
        WHERE o.execution_id=w.id
          AND o.ending='done'
          AND o.place<=greatest(
            coalesce(
              (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),
                0
            ),
              coalesce(
                (
                  SELECT m.place
                  FROM quorate_history m
                  WHERE m.execution_id=w.id AND m.ending='failed'
                  ORDER BY m.place DESC
                  LIMIT 1
                ),
                  0
              )
          )-w.places OFFSET 0
      ) o
    WHERE true
  )
);

-- trim history
WITH w(id,token,places) AS (VALUES (?,?,?))
DELETE
FROM quorate_history
WHERE ctid=ANY(
  ARRAY(
    SELECT o.ctid
    FROM w
      CROSS JOIN LATERAL (
        SELECT o.ctid
        FROM quorate_history o
        WHERE o.execution_id=w.id
          AND o.ending='done'
          AND o.place<=greatest(
            coalesce(
              (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),
                0
            ),
              coalesce(
                (
                  SELECT m.place
                  FROM quorate_history m
                  WHERE m.execution_id=w.id AND m.ending='failed'
                  ORDER BY m.place DESC
                  LIMIT 1
                ),
                  0
              )
          )-w.places OFFSET 0
      ) o
    WHERE (
      SELECT 1
      FROM executions e
      WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
      LIMIT 1
    )=1
  )
);

-- trim history
WITH w(id,token,places) AS (VALUES (?,?,?))
DELETE
FROM quorate_history
WHERE ctid=ANY(
  ARRAY(
    SELECT o.ctid
    FROM w
      CROSS JOIN LATERAL (
        SELECT o.ctid
        FROM quorate_history o
        WHERE o.execution_id=w.id
          AND o.ending='done'
          AND o.place<=greatest(
            coalesce(
              (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),
                0
            ),
              coalesce(
                (
                  SELECT m.place
                  FROM quorate_history m
                  WHERE m.execution_id=w.id AND m.ending='failed'
                  ORDER BY m.place DESC
                  LIMIT 1
                ),
                  0
              )
          )-w.places OFFSET 0
      ) o
    WHERE true
  )
);

-- trim stream
WITH w(id,place,token,low,high) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?),unnest(?),unnest(?))
DELETE
FROM quorate_streams
WHERE ctid=ANY(
  ARRAY(
    SELECT o.ctid
    FROM w
      CROSS JOIN LATERAL (
        SELECT o.ctid FROM quorate_streams o WHERE o.execution_id=w.id AND o.place>=w.low AND o.place<w.high OFFSET 0
      ) o
    WHERE (SELECT s.token FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place)=w.token
  )
);

-- trim stream
WITH w(id,place,token,low,high) AS (VALUES (?,?,?,?,?))
DELETE
FROM quorate_streams
WHERE ctid=ANY(
  ARRAY(
    SELECT o.ctid
    FROM w
      CROSS JOIN LATERAL (
        SELECT o.ctid FROM quorate_streams o WHERE o.execution_id=w.id AND o.place>=w.low AND o.place<w.high OFFSET 0
      ) o
    WHERE (SELECT s.token FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place)=w.token
  )
);

-- turn
SELECT pg_advisory_xact_lock(1366650738,'executions'::regclass::oid::int)::text;

-- uncreate
WITH w(id) AS (SELECT unnest((SELECT ?))) DELETE FROM executions USING w WHERE executions.id=ANY(ARRAY[w.id]);

-- uncreate
WITH w(id) AS (VALUES (?)) DELETE FROM executions USING w WHERE executions.id=ANY(ARRAY[w.id]);

-- uncreate
WITH w(id,token) AS (SELECT unnest((SELECT ?)),unnest(?))
UPDATE executions
SET id=w.token,commit_token='-'
FROM w
WHERE executions.id=ANY(ARRAY[w.id]) AND executions.commit_token=w.token;

-- uncreate
WITH w(id,token) AS (VALUES (?,?))
UPDATE executions
SET id=w.token,commit_token='-'
FROM w
WHERE executions.id=ANY(ARRAY[w.id]) AND executions.commit_token=w.token;

-- uncreate
WITH w(id,token,mark) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM executions USING w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (SELECT 1 FROM quorate_sent s WHERE s.token=w.mark LIMIT 1)=1
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1
RETURNING executions.id;

-- uncreate
WITH w(id,token,mark) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
DELETE
FROM executions USING w
WHERE executions.id=ANY(ARRAY[w.id]) AND (SELECT 1 FROM quorate_sent s WHERE s.token=w.mark LIMIT 1)=1 AND true
RETURNING executions.id;

-- uncreate
WITH w(id,token,mark) AS (VALUES (?,?,?))
DELETE
FROM executions USING w
WHERE executions.id=ANY(ARRAY[w.id])
  AND (SELECT 1 FROM quorate_sent s WHERE s.token=w.mark LIMIT 1)=1
  AND (
    SELECT 1
    FROM executions e
    WHERE e.id=w.id AND e.commit_token=w.token AND e.quorate_tx=pg_current_xact_id() AND age(e.xmin)<=0
    LIMIT 1
  )=1
RETURNING executions.id;

-- uncreate
WITH w(id,token,mark) AS (VALUES (?,?,?))
DELETE
FROM executions USING w
WHERE executions.id=ANY(ARRAY[w.id]) AND (SELECT 1 FROM quorate_sent s WHERE s.token=w.mark LIMIT 1)=1 AND true
RETURNING executions.id;

-- undeleted
WITH w(a,b) AS (VALUES (?,?))
INSERT INTO quorate_sent(token)
SELECT NULL
FROM w
WHERE (SELECT 1 FROM quorate_sent s WHERE s.token>=w.a AND s.token<w.b LIMIT 1)=1;

-- unfinished erasure
SELECT execution_id AS id,chosen AS chosen
FROM quorate_erasing
WHERE target=? AND execution_id>substr(?,2)
ORDER BY execution_id
LIMIT 1000;

-- unreadable execution
SELECT definition_id AS definition_id,version AS version FROM executions WHERE id=?;

-- unrecorded successes
INSERT INTO quorate_cache(space,key,value,expires,until,took,version,written)
VALUES('~retention',?1,?2,?3,?3,0,0,?4)
ON CONFLICT(space,key) DO UPDATE
SET value=substr(excluded.value||quorate_cache.value,1,6400),expires=excluded.expires,until=excluded.until,
  written=excluded.written
WHERE quorate_cache.value NOT LIKE ?5;

-- unstored
SELECT 1 AS found FROM executions WHERE id=?;

-- verdict
WITH w(token,target,head) AS (SELECT unnest((SELECT ?)),unnest(?),unnest(?))
INSERT INTO quorate_sent(token)
SELECT coalesce(
  (
    SELECT s.token
    FROM quorate_sent s CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE s.token BETWEEN w.token||'0' AND w.token||'1'
    ORDER BY s.token
    LIMIT 1
  ),
    w.token||CASE
      WHEN (
        SELECT 1
        FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE i.execution_id=ANY(ARRAY[w.target])
          AND i.name IS NULL
          AND strpos(i.event,'"start"')>0
          AND substr(i.event,1,length(w.head))=w.head
        ORDER BY i.execution_id
        LIMIT 1
      ) IS NOT NULL
        THEN '1'
      ELSE '0'
    END
)
FROM w
WHERE true
ON CONFLICT(token) DO UPDATE
SET token=excluded.token
RETURNING token AS quorate_verdict;

-- verdict
WITH w(token,target,head) AS (VALUES (?,?,?))
INSERT INTO quorate_sent(token)
SELECT coalesce(
  (
    SELECT s.token
    FROM quorate_sent s CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE s.token BETWEEN w.token||'0' AND w.token||'1'
    ORDER BY s.token
    LIMIT 1
  ),
    w.token||CASE
      WHEN (
        SELECT 1
        FROM quorate_inbox i CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE i.execution_id=ANY(ARRAY[w.target])
          AND i.name IS NULL
          AND strpos(i.event,'"start"')>0
          AND substr(i.event,1,length(w.head))=w.head
        ORDER BY i.execution_id
        LIMIT 1
      ) IS NOT NULL
        THEN '1'
      ELSE '0'
    END
)
FROM w
WHERE true
ON CONFLICT(token) DO UPDATE
SET token=excluded.token
RETURNING token AS quorate_verdict;

-- verify keys
SELECT w.list AS list,w.id AS id,coalesce(max(w.verdict),0) AS verdict,
  min(
    CASE
      WHEN ?1>='u' AND w.verdict=1
        THEN nullif((SELECT k.execution_id FROM quorate_keys k WHERE k.name=?1 AND k.value=w.value),w.id)
    END
  ) AS holder,
  count(DISTINCT w.value) AS wanted,
  count(
    DISTINCT (SELECT k.value FROM quorate_keys k WHERE k.execution_id=w.id AND k.name||''=?1 AND k.value||''=w.value)
  ) AS matching,
  (SELECT count(*) FROM quorate_keys k WHERE k.execution_id=w.id AND k.name||''=?1) AS stored,
  CASE
    WHEN ?1>='u' AND coalesce(max(w.verdict),0)=0
      THEN (
        SELECT CASE
          WHEN (
            CASE
              WHEN strpos(CAST(e.data AS TEXT),'"unstarted_at_version"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'unstarted_at_version') IS NOT NULL
              ELSE false
            END
              OR CASE
                WHEN strpos(CAST(e.data AS TEXT),'"quorate_no_state"')>0
                  THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_no_state') IS NOT NULL
                ELSE false
              END
          )
            THEN 0
          ELSE 1
        END
        FROM executions e
        WHERE e.id COLLATE "C"=w.id
      )
    ELSE 0
  END AS gap
FROM (
  SELECT d.list,d.id,j.value COLLATE "C" AS value,j.verdict
  FROM (
    SELECT list,id,
      CASE
        quorate_json_type(data,'context')
        WHEN 'object' THEN quorate_json(replace(replace(data,'\\','\u005c'),'\u0000','nul-5c1e7b0a93d4f268'),'context')::json
      END AS source
    FROM (
      SELECT x.quorate_list AS list,x.id COLLATE "C" AS id,x.data AS data
      FROM executions x CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE x.definition_id=(
        SELECT definition_id COLLATE "default"
        FROM quorate_fields
        WHERE name=?1 AND (SELECT 1 FROM quorate_keys_checked c WHERE c.name=?1 AND c.has_gaps*?5=0) IS NULL
      )
        AND (x.quorate_list,x.id COLLATE "C")>(?3,substr(?4,2))
      ORDER BY x.quorate_list,x.id COLLATE "C"
      LIMIT 250
    ) x OFFSET 0
  ) d
    LEFT JOIN LATERAL (
      SELECT v AS value,CASE WHEN strpos(v,'nul-5c1e7b0a93d4f268')>0 THEN 3 WHEN octet_length(v)>… THEN 2 ELSE 1 END AS verdict
      FROM (
        SELECT (
          SELECT nullif(m.value,'')
          FROM json_each_text(d.source) WITH ORDINALITY m
          WHERE lower(m.key COLLATE "C")=lower(?2 COLLATE "C") AND m.value IS NOT NULL
          ORDER BY m.key=?2 DESC,m.ordinality DESC
          LIMIT 1
        ) AS v OFFSET 0
      ) p
      WHERE v IS NOT NULL
    ) j ON true OFFSET 0
) w
GROUP BY w.list,w.id
ORDER BY w.list,w.id;

-- verify keys
SELECT w.list AS list,w.id AS id,coalesce(max(w.verdict),0) AS verdict,
  min(
    CASE
      WHEN ?1>='u' AND w.verdict=1
        THEN nullif((SELECT k.execution_id FROM quorate_sorted_keys k WHERE k.name=?1 AND k.value=w.value AND k.is_unique=1),w.id)
    END
  ) AS holder,
  count(DISTINCT w.value) AS wanted,
  count(
    DISTINCT (SELECT k.value FROM quorate_sorted_keys k WHERE k.execution_id=w.id AND k.name||''=?1 AND k.value||''=w.value)
  ) AS matching,
  (SELECT count(*) FROM quorate_sorted_keys k WHERE k.execution_id=w.id AND k.name||''=?1) AS stored,
  CASE
    WHEN ?1>='u' AND coalesce(max(w.verdict),0)=0
      THEN (
        SELECT CASE
          WHEN (
            CASE
              WHEN strpos(CAST(e.data AS TEXT),'"unstarted_at_version"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'unstarted_at_version') IS NOT NULL
              ELSE false
            END
              OR CASE
                WHEN strpos(CAST(e.data AS TEXT),'"quorate_no_state"')>0
                  THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_no_state') IS NOT NULL
                ELSE false
              END
          )
            THEN 0
          ELSE 1
        END
        FROM executions e
        WHERE e.id COLLATE "C"=w.id
      )
    ELSE 0
  END AS gap
FROM (
  SELECT d.list,d.id,j.value COLLATE "C" AS value,j.verdict
  FROM (
    SELECT list,id,
      CASE
        quorate_json_type(data,'context')
        WHEN 'object' THEN quorate_json(replace(replace(data,'\\','\u005c'),'\u0000','nul-5c1e7b0a93d4f268'),'context')::json
      END AS source
    FROM (
      SELECT x.quorate_list AS list,x.id COLLATE "C" AS id,x.data AS data
      FROM executions x CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE x.definition_id=(
        SELECT definition_id COLLATE "default"
        FROM quorate_sorted_fields
        WHERE name=?1 AND (SELECT 1 FROM quorate_keys_checked c WHERE c.name=?1 AND c.has_gaps*?5=0) IS NULL
      )
        AND (x.quorate_list,x.id COLLATE "C")>(?3,substr(?4,2))
      ORDER BY x.quorate_list,x.id COLLATE "C"
      LIMIT 250
    ) x OFFSET 0
  ) d
    LEFT JOIN LATERAL (
      WITH RECURSIVE r(steps,object,value,room,place,is_empty) AS (
        SELECT ?2 COLLATE "C",NULL::json,'' COLLATE "C",1024,0,true
        UNION ALL
        SELECT substr(r.steps,strpos(r.steps,';')+1),
          CASE WHEN substr(r.steps,1,1)='o' THEN CASE json_typeof(e.value) WHEN 'object' THEN e.value ELSE '{}' END END,
          CASE
            WHEN substr(r.steps,1,1)='o' THEN r.value
            ELSE r.value||(
              SELECT CASE
                WHEN substr(r.steps,1,1) IN ('s','l')
                  THEN replace(
                    coalesce(CASE substr(r.steps,1,1) WHEN 'l' THEN lower(t) ELSE t END,''),chr(1),chr(1)||chr(2)
                  )||chr(1)||chr(1)
                WHEN substr(r.steps,1,1)='t'
                  THEN (
                    SELECT CAST(
                      20000000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*(
                        (
                          make_date(
                            substr(z,1,4)::int+400,substr(z,6,2)::int,1
                          )-make_date(401,1,1)+CAST(substr(z,9,2) AS BIGINT)-1
                        )*86400+CAST(substr(z,12,2) AS BIGINT)*3600+CAST(substr(z,15,2) AS BIGINT)*60+CAST(substr(z,18,2) AS BIGINT)-CAST(
                          substr(z,length(z)-5,1)||'60' AS BIGINT
                        )*(
                          CAST(substr(z,length(z)-4,2) AS BIGINT)*60+CAST(substr(z,length(z)-1,2) AS BIGINT)
                        )
                      ) AS TEXT
                    )||CAST(
                      20000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*CAST(
                        substr(ltrim(substr(z,20,length(z)-25),'.')||'000000000',1,9) AS BIGINT
                      ) AS TEXT
                    )
                    FROM (SELECT replace(coalesce(t,'0001-01-01T00:00:00Z'),'Z','+00:00') AS z OFFSET 0) z
                    WHERE z~'^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-4]):[0-5]\d:[0-5]\d\.?\d*[-+]\d\d:\d\d$'
                  )
                WHEN NOT json_typeof(e.value)='string'
                  THEN (
                    SELECT CASE
                      WHEN digits LIKE '0%' THEN '2000000000000020000000000'
                      WHEN abs(power)<=400
                        THEN CAST(
                          20000000000000+sign*(CAST(500+power AS BIGINT)*10000000000+CAST(substr(digits,1,10) AS BIGINT)) AS TEXT
                        )||CAST(20000000000+sign*CAST(substr(digits,11,10) AS BIGINT) AS TEXT)
                    END
                    FROM (
                      SELECT sign,ltrim(replace(mantissa,'.',''),'0')||'00000000000000000000' AS digits,
                        exponent+strpos(mantissa||'.','.')-1-length(replace(mantissa,'.',''))+length(
                          ltrim(replace(mantissa,'.',''),'0')
                        ) AS power
                      FROM (
                        SELECT sign,substr(n,1,strpos(n||'e','e')-1) AS mantissa,
                          coalesce(CAST(nullif(substr(n,strpos(n||'e','e')+1),'') AS NUMERIC),0) AS exponent
                        FROM (
                          SELECT ltrim(lower(coalesce(t,'0')),'-') AS n,
                            CASE WHEN t LIKE '-%' THEN -1 ELSE 1 END*CAST(substr(r.steps,2,1)||'1' AS BIGINT) AS sign OFFSET 0
                        ) a OFFSET 0
                      ) b OFFSET 0
                    ) c
                  )
              END
              FROM (
                SELECT (
                  CASE
                    WHEN json_typeof(e.value)='boolean' THEN (e.value::text='true')::int::text ELSE e.value#>>'{}'
                  END COLLATE "C"
                ) AS t OFFSET 0
              ) t
              WHERE json_typeof(e.value) NOT IN ('object','array')
            )
          END,
          r.room+CASE WHEN substr(r.steps,1,1)='o' THEN 0 WHEN substr(r.steps,1,1) IN ('s','l') THEN 2 ELSE 25 END,
          r.place+(e.ordinality::int-1),
          json_typeof(e.value)='null'
            OR json_typeof(e.value)='string'
              AND (
                CASE
                  WHEN json_typeof(e.value)='boolean' THEN (e.value::text='true')::int::text ELSE e.value#>>'{}'
                END COLLATE "C"
              )=''
        FROM r
          CROSS JOIN LATERAL (
            SELECT (
              SELECT m.value
              FROM json_each(coalesce(r.object,d.source)) WITH ORDINALITY m
              WHERE m.key~('^'||substr(r.steps,4,strpos(r.steps,';')-4)||'$') AND json_typeof(m.value)<>'null'
              ORDER BY m.ordinality DESC
              LIMIT 1
            ) AS value OFFSET 0
          ) m
          CROSS JOIN LATERAL json_array_elements(
            CASE
              WHEN NOT substr(r.steps,3,1)='*' THEN json_build_array(m.value)
              WHEN json_typeof(m.value)<>'array' THEN '[{}]'
              ELSE m.value
            END
          ) WITH ORDINALITY e
        WHERE true AND r.steps<>'' AND (e.ordinality::int-1)<=100
      )
      SELECT coalesce(value,'') AS value,
        CASE
          WHEN value IS NULL THEN 5
          WHEN place=100 THEN 4
          WHEN strpos(value,'nul-5c1e7b0a93d4f268')>0 THEN 3
          WHEN octet_length(value)>room THEN 2
          WHEN is_empty THEN 0
          ELSE 1
        END AS verdict
      FROM r
      WHERE steps=''
    ) j ON true OFFSET 0
) w
GROUP BY w.list,w.id
ORDER BY w.list,w.id;

-- versions of runs
SELECT coalesce(
  CAST(substring(quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'run_version') FROM '^[0-9]{1,18}') AS bigint),0
) AS run_version,
  count(*) AS n,min(e.id) AS example
FROM executions e
WHERE e.id IN (?)
  AND CASE
    WHEN strpos(CAST(e.data AS TEXT),'"quorate_workflow"')>0
      THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_workflow') IS NOT NULL
    ELSE false
  END
GROUP BY 1;

-- view of jobs
SELECT state AS state FROM quorate_job_history WHERE id='other/done/7';

-- void request
INSERT INTO quorate_sent(token) VALUES (?) ON CONFLICT(token) DO NOTHING;

-- waiting calls
WITH w(definition,id,call_id) AS (VALUES (?,?,?))
SELECT substr(event,8,32) AS call_id
FROM quorate_inbox
WHERE substr(event,8,32)=ANY(ARRAY(SELECT w.call_id FROM w))
  AND due=0
  AND parked=0
  AND definition_id=ANY(ARRAY(SELECT w.definition FROM w))
UNION ALL
SELECT substr(event,8,32) AS call_id
FROM quorate_inbox
WHERE substr(event,8,32)=ANY(ARRAY(SELECT w.call_id FROM w))
  AND (name IS NOT NULL OR due>0 OR parked=1)
  AND execution_id=ANY(ARRAY(SELECT w.id FROM w))
UNION ALL
SELECT w.call_id
FROM w
WHERE (SELECT 1 FROM executions e WHERE e.id=w.id AND CAST(e.data AS TEXT) LIKE '%"quorate_caller:'||w.call_id||'":%')=1;

-- waiting children
SELECT count(*) AS n,max(seq) AS last FROM (SELECT seq AS seq,parent_id AS id FROM spawns WHERE seq>?1 ORDER BY seq LIMIT ?2) q;

-- waiting children
SELECT seq AS seq,id AS id FROM (SELECT seq AS seq,parent_id AS id FROM spawns WHERE seq>?1 ORDER BY seq LIMIT ?2) q WHERE id=?3;

-- waiting children
SELECT seq AS seq,parent_id AS id FROM spawns WHERE seq>?1 ORDER BY seq LIMIT ?2;

-- waiting events
SELECT execution_id AS id,seq AS seq,CASE WHEN parked=0 THEN due END AS due,
  CASE
    WHEN name IS NULL AND parked=0
      THEN (
        SELECT 1
        FROM executions e
        WHERE e.id=quorate_inbox.execution_id
          AND (
            CASE
              WHEN strpos(CAST(e.data AS TEXT),'"quorate_reusable"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'quorate_reusable') IS NOT NULL
              ELSE false
            END
              OR CASE
                WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
                ELSE false
              END
          )
      )
    WHEN name IS NULL
      THEN (
        SELECT 1
        FROM executions e
        WHERE e.id=quorate_inbox.execution_id
          AND (
            CASE
              WHEN strpos(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
                THEN quorate_json(quorate_json(CAST(e.data AS TEXT),'history'),'withdrawn_up_to') IS NOT NULL
              ELSE false
            END
              OR CASE
                WHEN quorate_inbox.slot>=0
                  AND strpos(quorate_inbox.event,',"kind":"fleet:cancel",') BETWEEN 1
                  AND strpos(substr(quorate_inbox.event,2,200),chr(123))
                  THEN true
                WHEN strpos(CAST(quorate_inbox.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(quorate_json(CAST(quorate_inbox.event AS TEXT),'kind')='fleet:cancel',false)
                ELSE false
              END
          )
      )
  END AS restarts,
  CASE WHEN name IS NULL AND parked=0 THEN 1 END AS sent
FROM quorate_inbox
WHERE definition_id=(SELECT e.definition_id FROM executions e WHERE e.id=quorate_inbox.execution_id)
  AND (name IS NOT NULL OR due>0 OR parked=1)
  AND execution_id IN (?);

-- waiting messages
SELECT count(*) AS n,max(seq) AS last
FROM (
  SELECT seq AS seq,
    CASE
      WHEN substr(CAST(q.event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
        THEN substr(substr(CAST(q.event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(q.event AS TEXT),19+1,7801),'"'),0)-1)
    END AS id
  FROM outbox q
  WHERE seq>?1
  ORDER BY seq
  LIMIT ?2
) q;

-- waiting messages
SELECT count(*) AS n,max(seq) AS last FROM (SELECT seq AS seq,target_id AS id FROM outbox WHERE seq>?1 ORDER BY seq LIMIT ?2) q;

-- waiting messages
SELECT seq AS seq,
  CASE
    WHEN substr(CAST(q.event AS TEXT),1,19)=chr(123)||'"quorate_sender":"'
      THEN substr(substr(CAST(q.event AS TEXT),19+1,7801),1,nullif(strpos(substr(CAST(q.event AS TEXT),19+1,7801),'"'),0)-1)
  END AS id
FROM outbox q
WHERE seq>?1
ORDER BY seq
LIMIT ?2;

-- waiting messages
SELECT seq AS seq,target_id AS id FROM outbox WHERE seq>?1 ORDER BY seq LIMIT ?2;

-- watch changes
SELECT p.seq AS seq,p.id AS id,p.selected AS selected,e.definition_id AS definition,e.version AS version,e.commit_token AS token,
  e.quorate_created AS created,e.quorate_moved AS moved,e.data AS data
FROM (
  SELECT r.seq AS seq,r.id AS id,count(*) OVER () AS selected,
    sum(
      coalesce((SELECT octet_length(x.data) FROM executions x WHERE x.id=r.id),0)
    ) OVER (ORDER BY r.seq,r.id ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS earlier
  FROM (
    SELECT x.seq,x.execution_id AS id
    FROM json_each_text(?5::json) o
      CROSS JOIN LATERAL (
        SELECT c.seq,c.execution_id
        FROM quorate_changes c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE c.definition_id=?1 AND (c.seq,c.execution_id)>(o.key::bigint,o.value) AND c.seq<=o.key::bigint
        ORDER BY c.seq,c.execution_id
        LIMIT ?2
      ) x
    UNION ALL (
      SELECT c.seq,c.execution_id
      FROM quorate_changes c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE c.definition_id=?1 AND c.seq>?4 AND c.seq<(SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
      ORDER BY c.seq,c.execution_id
      LIMIT ?2
    )
    ORDER BY 1,2
    LIMIT ?2
  ) r
) p
  LEFT JOIN LATERAL (SELECT * FROM executions x WHERE x.id=p.id AND x.definition_id||''=?1 OFFSET 0) e ON true
WHERE coalesce(p.earlier,0)<?3;

-- watch list
SELECT p.seq AS seq,p.id AS id,p.selected AS selected,e.definition_id AS definition,e.version AS version,e.commit_token AS token,
  e.quorate_created AS created,e.quorate_moved AS moved,e.data AS data
FROM (
  SELECT r.seq AS seq,r.id AS id,count(*) OVER () AS selected,
    sum(
      coalesce((SELECT octet_length(x.data) FROM executions x WHERE x.id=r.id),0)
    ) OVER (ORDER BY r.seq,r.id ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS earlier
  FROM (
    SELECT 0 AS seq,x.id COLLATE "C" AS id
    FROM (
      VALUES(''),('+'),('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),
        ('SUSPENDED'),('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+')
    ) k
      CROSS JOIN LATERAL (
        SELECT y.id
        FROM executions y CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE y.quorate_list=k.column1
          AND y.definition_id=ANY(ARRAY[?1])
          AND y.id COLLATE "C">=substr(?4,2)
          AND y.id COLLATE "C"<substr(?5,2)
        ORDER BY y.definition_id,y.id COLLATE "C"
        LIMIT ?2
      ) x
    ORDER BY 2
    LIMIT ?2
  ) r
) p
  LEFT JOIN LATERAL (SELECT * FROM executions x WHERE x.id=p.id AND x.definition_id||''=?1 OFFSET 0) e ON true
WHERE coalesce(p.earlier,0)<?3;

-- watch list
SELECT p.seq AS seq,p.id AS id,p.selected AS selected,e.definition_id AS definition,e.version AS version,e.commit_token AS token,
  e.quorate_created AS created,e.quorate_moved AS moved,e.data AS data
FROM (
  SELECT r.seq AS seq,r.id AS id,count(*) OVER () AS selected,
    sum(
      coalesce((SELECT octet_length(x.data) FROM executions x WHERE x.id=r.id),0)
    ) OVER (ORDER BY r.seq,r.id ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS earlier
  FROM (
    SELECT 0 AS seq,x.id COLLATE "C" AS id
    FROM (
      VALUES(''),('+'),('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),
        ('SUSPENDED'),('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+')
    ) k
      CROSS JOIN LATERAL (
        SELECT y.id
        FROM executions y CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE y.quorate_list=k.column1 AND y.definition_id=ANY(ARRAY[?1]) AND y.id COLLATE "C">=substr(?4,2)
        ORDER BY y.definition_id,y.id COLLATE "C"
        LIMIT ?2
      ) x
    ORDER BY 2
    LIMIT ?2
  ) r
) p
  LEFT JOIN LATERAL (SELECT * FROM executions x WHERE x.id=p.id AND x.definition_id||''=?1 OFFSET 0) e ON true
WHERE coalesce(p.earlier,0)<?3;

-- watch mark
INSERT INTO quorate_marks(definition_id,token,writes,high,low)
SELECT ?1,?3,?4,?5,?6
WHERE (extract(epoch FROM pg_postmaster_start_time())*1000000)::bigint=?2
ON CONFLICT(definition_id,token) DO NOTHING;

-- watch mark
UPDATE quorate_marks
SET writes=?4,high=?5
WHERE definition_id=?1
  AND token=?3
  AND writes=?4-1
  AND (extract(epoch FROM pg_postmaster_start_time())*1000000)::bigint=?2
  AND (SELECT writes FROM quorate_marks WHERE definition_id=?1 AND token=?6)>=?7;

-- watch mark
UPDATE quorate_marks
SET writes=?4,high=?5
WHERE definition_id=?1 AND token=?3 AND writes=?4-1 AND (extract(epoch FROM pg_postmaster_start_time())*1000000)::bigint=?2;

-- watch probe
SELECT p.n AS n
FROM (
  SELECT n-1 AS n,v->>0 AS definition,v->>1 AS token,(v->>2)::bigint AS writes,(v->>3)::bigint AS seq,v->>4 AS open
  FROM jsonb_array_elements(?1::jsonb) WITH ORDINALITY a(v,n)
) p
WHERE (
  SELECT 1
  FROM quorate_watched w
  WHERE w.definition_id=p.definition
    AND (SELECT m.writes FROM quorate_marks m WHERE m.definition_id=p.definition AND m.token=p.token)>=p.writes
    AND coalesce(
      (
        SELECT c.seq
        FROM quorate_changes c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE c.definition_id=p.definition AND c.seq<(SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
        ORDER BY c.seq DESC
        LIMIT 1
      ),
        0
    )<=p.seq
    AND w.xmin::text::bigint=w.tx%4294967296
    AND (
      SELECT count(*)
      FROM pg_trigger
      WHERE tgrelid='executions'::regclass
        AND tgname IN ('quorate_watch_inserted','quorate_watch_deleted','quorate_watch_updated','quorate_watch_truncated')
        AND tgenabled IN ('O','A')
        AND position(
          decode('00','hex')||convert_to(w.definition_id,getdatabaseencoding())||decode('00','hex') IN decode('00','hex')||tgargs
        )>0
    )=4
    AND translate(coalesce(p.open,'[]'),'[]','{}')::bigint[]<@('{'||split_part(pg_current_snapshot()::text,':',3)||'}')::bigint[]
) IS NULL;

-- watch state
SELECT w.trimmed AS trimmed,(SELECT writes FROM quorate_marks WHERE definition_id=?1 AND token=?2) AS writes,
  coalesce(
    (
      SELECT c.seq
      FROM quorate_changes c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE c.definition_id=?1 AND c.seq<(SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
      ORDER BY c.seq DESC
      LIMIT 1
    ),
      0
  ) AS head,
  (extract(epoch FROM pg_postmaster_start_time())*1000000)::bigint AS witness,
  split_part(pg_current_snapshot()::text,':',3) AS running
FROM quorate_watched w
WHERE w.definition_id=?1
  AND w.xmin::text::bigint=w.tx%4294967296
  AND (
    SELECT count(*)
    FROM pg_trigger
    WHERE tgrelid='executions'::regclass
      AND tgname IN ('quorate_watch_inserted','quorate_watch_deleted','quorate_watch_updated','quorate_watch_truncated')
      AND tgenabled IN ('O','A')
      AND position(
        decode('00','hex')||convert_to(w.definition_id,getdatabaseencoding())||decode('00','hex') IN decode('00','hex')||tgargs
      )>0
  )=4;

-- watch trim
DELETE
FROM quorate_changes
WHERE ctid=ANY(
  ARRAY(
    SELECT c.ctid
    FROM quorate_changes c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
    WHERE c.definition_id=?1
      AND c.seq<(
        SELECT CASE WHEN w.xmin::text::bigint=w.tx%4294967296 THEN w.trimmed ELSE 9223372036854775807 END
        FROM quorate_watched w
        WHERE w.definition_id=?1 AND true
      )
    ORDER BY c.seq,c.execution_id
    LIMIT ?2 FOR UPDATE OF c SKIP LOCKED
  )
);

-- watch trim
DELETE
FROM quorate_marks
WHERE definition_id=?1 AND token<?2 AND high+1<(SELECT trimmed FROM quorate_watched WHERE definition_id=?1);

-- watch trim
INSERT INTO quorate_changes(definition_id,execution_id,seq)
SELECT ?1,'',w.trimmed
FROM quorate_watched w
WHERE w.definition_id=?1
  AND w.xmin::text::bigint=w.tx%4294967296
  AND w.trimmed>coalesce(
    (
      SELECT c.seq
      FROM quorate_changes c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
      WHERE c.definition_id=?1 AND c.seq<(SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
      ORDER BY c.seq DESC
      LIMIT 1
    ),
      0
  )
ON CONFLICT(definition_id,execution_id) DO UPDATE
SET seq=excluded.seq;

-- watch trim
INSERT INTO quorate_marks(definition_id,token,writes,high,low)
SELECT ?1,?2,0,0,
  least(
    coalesce(
      (
        SELECT c.seq
        FROM quorate_changes c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE c.definition_id=?1 AND c.seq<(SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
        ORDER BY c.seq DESC
        LIMIT 1
      ),
        0
    )+1,
      pg_snapshot_xmin(pg_current_snapshot())::text::bigint
  )-1
FROM quorate_watched w
WHERE w.definition_id=?1
  AND w.xmin::text::bigint=w.tx%4294967296
  AND least(
    coalesce(
      (
        SELECT c.seq
        FROM quorate_changes c CROSS JOIN generate_series(1,(SELECT 1)) no_sort
        WHERE c.definition_id=?1 AND c.seq<(SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
        ORDER BY c.seq DESC
        LIMIT 1
      ),
        0
    )+1,
      pg_snapshot_xmin(pg_current_snapshot())::text::bigint
  )>coalesce((SELECT max(CASE WHEN writes=0 THEN low+1 ELSE low END) FROM quorate_marks WHERE definition_id=?1),0)
ON CONFLICT(definition_id,token) DO NOTHING;

-- watch trim
SELECT w.definition_id AS definition
FROM quorate_watched w
WHERE (SELECT 1 FROM quorate_changes c WHERE c.definition_id=w.definition_id AND c.execution_id>'' LIMIT 1)=1;

-- watch trim
UPDATE quorate_watched AS w
SET trimmed=(SELECT max(CASE WHEN writes=0 THEN low+1 ELSE low END) FROM quorate_marks WHERE definition_id=?1 AND token<?2),
  tx=pg_current_xact_id()::text::bigint
WHERE w.definition_id=?1
  AND w.trimmed<(SELECT max(CASE WHEN writes=0 THEN low+1 ELSE low END) FROM quorate_marks WHERE definition_id=?1 AND token<?2)
  AND w.xmin::text::bigint=w.tx%4294967296;

-- write loop report
DELETE FROM quorate_replies WHERE execution_id='quorate/loops' AND (expires+0<CAST(?1 AS BIGINT)/1000 OR call_id=?2);

-- write loop report
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
VALUES('quorate/loops',?2,CAST(?1 AS BIGINT)/1000,?3)
ON CONFLICT DO NOTHING;

-- writers
SELECT string_agg(virtualtransaction,' ') FILTER (
  WHERE mode='RowExclusiveLock'
    AND database=(SELECT oid FROM pg_database WHERE datname=current_database())
    AND relation=(SELECT to_regclass('quorate_inbox'))
) AS inbox,
  string_agg(virtualtransaction,' ') FILTER (
    WHERE mode='RowExclusiveLock'
      AND database=(SELECT oid FROM pg_database WHERE datname=current_database())
      AND relation=(SELECT coalesce(to_regclass(pg_get_serial_sequence('quorate_inbox','seq')),to_regclass('quorate_inbox')))
  ) AS sequence,
  count(*) AS locks
FROM pg_locks;
