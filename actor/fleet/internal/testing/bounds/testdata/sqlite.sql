-- Quorate's statements on sqlite and rqlite: first the schema, then the others by name. A list of rows or parameters is shown with one.
-- Do not edit. `go test -tags extra ./actor/fleet/cli -run TestBounds -update` writes this file.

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
CREATE INDEX IF NOT EXISTS quorate_executions_definition_list ON executions(definition_id,quorate_list,id);

-- schema
CREATE INDEX IF NOT EXISTS quorate_executions_moved ON executions(definition_id,quorate_list,quorate_moved,id);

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
  definition_id,substr(event,instr(event,'quorate_priority":')+18,1),(CASE WHEN retry_at>due THEN retry_at ELSE due END),seq
)
WHERE name IS NULL AND parked+0=0 AND instr(event,'quorate_priority":')>0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_starts ON quorate_inbox(execution_id) WHERE name IS NULL AND instr(event,'"start"')>0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_ticks ON quorate_inbox(due,seq) WHERE name IS NOT NULL AND instr(event,'"cron_tick"')>0;

-- schema
CREATE INDEX IF NOT EXISTS quorate_inbox_touched ON quorate_inbox(
  definition_id,(CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq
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
CREATE INDEX IF NOT EXISTS quorate_timers_due ON timers(fire_at,execution_id,path);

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
CREATE TABLE IF NOT EXISTS executions(
  id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',
    quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,
    quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',
    data TEXT NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

-- schema
CREATE TABLE IF NOT EXISTS processed_events(
  execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_cache (
  space TEXT NOT NULL,
	key TEXT NOT NULL,
	value TEXT NOT NULL,
	expires BIGINT NOT NULL,
	until BIGINT NOT NULL,
    took BIGINT NOT NULL,
	version BIGINT NOT NULL,
	written BIGINT NOT NULL,
	PRIMARY KEY (space, key)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_cache_tags (
  space TEXT NOT NULL,
	tag TEXT NOT NULL,
	key TEXT NOT NULL,
	mark BIGINT NOT NULL,
	until BIGINT NOT NULL,
    PRIMARY KEY (space, tag, key)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_changes(
  definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,seq BIGINT NOT NULL,PRIMARY KEY(definition_id,execution_id)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_checkpoints(
  execution_id TEXT NOT NULL,scope INTEGER NOT NULL,name TEXT NOT NULL,revision INTEGER NOT NULL,stored_at INTEGER NOT NULL,
    bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,scope,name)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_children(
  parent_id TEXT NOT NULL,place INTEGER NOT NULL,child_id TEXT NOT NULL,finished INTEGER NOT NULL,bytes INTEGER NOT NULL,
    data TEXT NOT NULL,PRIMARY KEY(parent_id,place)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_elections (
  name TEXT PRIMARY KEY,
	holder TEXT NOT NULL,
	lease BIGINT NOT NULL,
	acquired BIGINT NOT NULL,
	renewed BIGINT NOT NULL,
    expires BIGINT NOT NULL,
	transitions BIGINT NOT NULL,
	term BIGINT NOT NULL,
	version BIGINT NOT NULL,
    metadata TEXT NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_erasing(
  target TEXT NOT NULL,execution_id TEXT NOT NULL,chosen INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(target,execution_id)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_fields(
  definition_id TEXT NOT NULL,field TEXT NOT NULL,is_unique BIGINT NOT NULL,name TEXT NOT NULL UNIQUE,ready BIGINT NOT NULL,
    PRIMARY KEY(definition_id,field,is_unique)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_history(
  execution_id TEXT NOT NULL,ending TEXT NOT NULL,place INTEGER NOT NULL,definition_id TEXT NOT NULL,finished INTEGER NOT NULL,
    job_key TEXT,parent TEXT,behalf TEXT,data TEXT NOT NULL,PRIMARY KEY(execution_id,ending,place)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_inbox(
  seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,
    due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,
    retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,
    replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,checkpoints INTEGER NOT NULL DEFAULT 0,
    exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT,max_attempts INTEGER NOT NULL DEFAULT 0,earlier_errors TEXT,
    was_due INTEGER NOT NULL DEFAULT 0
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_journal(
  execution_id TEXT NOT NULL,place INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,place)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_keys(
  execution_id TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,PRIMARY KEY(execution_id,name)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_keys_changed(id BIGINT NOT NULL PRIMARY KEY);

-- schema
CREATE TABLE IF NOT EXISTS quorate_keys_checked(name TEXT NOT NULL PRIMARY KEY,has_gaps BIGINT NOT NULL) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_labels(
  execution_id TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,PRIMARY KEY(execution_id,name)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_limits (
  name TEXT NOT NULL,
	key TEXT NOT NULL,
	tat BIGINT NOT NULL,
	stamp BIGINT NOT NULL,
	granted BIGINT NOT NULL,
    PRIMARY KEY (name, key)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_locks (
  name TEXT NOT NULL PRIMARY KEY,
	token TEXT NOT NULL,
	released TEXT NOT NULL,
	fence BIGINT NOT NULL,
	version BIGINT NOT NULL,
    lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_lost(id TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_marks(
  definition_id TEXT NOT NULL,token TEXT NOT NULL,writes BIGINT NOT NULL,low BIGINT NOT NULL,high BIGINT NOT NULL,
    PRIMARY KEY(definition_id,token)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_migrations(component TEXT NOT NULL,version BIGINT NOT NULL,PRIMARY KEY(component,version));

-- schema
CREATE TABLE IF NOT EXISTS quorate_permits (
  definition_id TEXT NOT NULL,
	name TEXT NOT NULL,
	group_id TEXT NOT NULL,
	version TEXT NOT NULL,
	ledger TEXT NOT NULL,
    until BIGINT NOT NULL,
	PRIMARY KEY (definition_id, name, group_id)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_received(
  n INTEGER PRIMARY KEY,execution_id TEXT NOT NULL,event_key TEXT,UNIQUE(execution_id,event_key)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_replies(
  execution_id TEXT NOT NULL,call_id TEXT NOT NULL,expires INTEGER NOT NULL,data TEXT NOT NULL,
    PRIMARY KEY(execution_id,call_id,expires)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_rwlock_holders (
  name TEXT NOT NULL,
	kind TEXT NOT NULL,
	token TEXT NOT NULL,
	version BIGINT NOT NULL,
	lease_us BIGINT NOT NULL,
    deadline_us BIGINT NOT NULL,
	generation BIGINT NOT NULL,
	PRIMARY KEY (name, kind, token)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_rwlocks (
  name TEXT NOT NULL PRIMARY KEY,
	writer TEXT NOT NULL,
	released TEXT NOT NULL,
	version BIGINT NOT NULL,
    lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL,
	generation BIGINT NOT NULL,
	poisoned BIGINT NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_schedules (
	name TEXT PRIMARY KEY,
	fired BIGINT NOT NULL,
	claimed_by TEXT NOT NULL);

-- schema
CREATE TABLE IF NOT EXISTS quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

-- schema
CREATE TABLE IF NOT EXISTS quorate_sent(token TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_sorted_fields(
  definition_id TEXT NOT NULL,field TEXT NOT NULL,is_unique BIGINT NOT NULL,name TEXT NOT NULL UNIQUE,ready BIGINT NOT NULL,
    steps TEXT NOT NULL,PRIMARY KEY(definition_id,field,is_unique)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_sorted_keys(
  execution_id TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,is_unique BIGINT NOT NULL,PRIMARY KEY(execution_id,name,value)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_streams(
  execution_id TEXT NOT NULL,place INTEGER NOT NULL,next_place INTEGER NOT NULL,scope INTEGER NOT NULL,token TEXT NOT NULL,
    parent TEXT,entry TEXT NOT NULL,PRIMARY KEY(execution_id,place)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_watched(
  definition_id TEXT NOT NULL PRIMARY KEY,tx BIGINT NOT NULL,trimmed BIGINT NOT NULL
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_commits(
  tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,
    PRIMARY KEY(tenant_id,workspace_id,revision)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_cursors(
  tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,name TEXT NOT NULL,seq BIGINT NOT NULL,
    PRIMARY KEY(tenant_id,workspace_id,name)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_documents(
  tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,kind TEXT NOT NULL,name TEXT NOT NULL,body TEXT NOT NULL,
    PRIMARY KEY(tenant_id,workspace_id,kind,name)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_events(
  tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,seq BIGINT NOT NULL,event_id TEXT NOT NULL,event_type TEXT NOT NULL,
    ts BIGINT NOT NULL,zone BIGINT NOT NULL,token TEXT NOT NULL,headers TEXT NOT NULL,event TEXT NOT NULL,
    PRIMARY KEY(tenant_id,workspace_id,seq)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_runs(
  tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,id TEXT NOT NULL,position BIGINT NOT NULL,rule TEXT NOT NULL,
    scope_key TEXT NOT NULL,status TEXT NOT NULL,fired_seq BIGINT NOT NULL,next_attempt_at BIGINT NOT NULL,body TEXT NOT NULL,
    PRIMARY KEY(tenant_id,workspace_id,id)
);

-- schema
CREATE TABLE IF NOT EXISTS quorate_ws_workspaces(
  tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,head_seq BIGINT NOT NULL,
    head_ts BIGINT NOT NULL,hold TEXT NOT NULL,hold_us BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id)
);

-- schema
CREATE TABLE IF NOT EXISTS spawns(
  seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,
    context TEXT NOT NULL
);

-- schema
CREATE TABLE IF NOT EXISTS timers(
  execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)
) WITHOUT ROWID;

-- schema
CREATE TABLE IF NOT EXISTS trace(
  execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)
) WITHOUT ROWID;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_executions_deleted AFTER DELETE ON executions BEGIN
DELETE FROM quorate_journal WHERE execution_id=old.id;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_history_deleted AFTER DELETE ON executions BEGIN
DELETE
FROM quorate_history
WHERE execution_id=(
  SELECT CAST(old.id AS TEXT) WHERE NOT EXISTS(SELECT 1 FROM quorate_history s WHERE s.execution_id=old.id AND s.ending='spared')
);
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_inbox_received AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN
UPDATE quorate_inbox
SET definition_id=CAST(definition_id AS TEXT),execution_id=CAST(execution_id AS TEXT),
  due=CASE WHEN typeof(due)='real' AND due>1e11 THEN CAST(due AS INTEGER)+1 ELSE due END
WHERE seq=new.seq;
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
  AND seq=new.seq;
INSERT INTO quorate_received(execution_id,event_key)
SELECT execution_id,
  CASE
    WHEN NOT json_valid(j) THEN NULL
    WHEN json_type(j,'$.id')='text' AND json_extract(j,'$.id')<>''
      THEN printf(
        '%s|%s|%s|%d|%s',definition_id,json_extract(j,'$.kind'),json_type(j,'$.data')='object',parked,json_extract(j,'$.id')
      )
  END
FROM (SELECT definition_id,execution_id,parked,CAST(event AS TEXT) AS j FROM quorate_inbox WHERE seq=new.seq)
WHERE true
ON CONFLICT(execution_id,event_key) DO NOTHING;
DELETE FROM quorate_inbox WHERE seq=new.seq AND changes()=0;
DELETE FROM quorate_received WHERE n<=(SELECT max(n) FROM quorate_received)-1000000;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_inbox_removed AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN (old.checkpoints>0) BEGIN
DELETE
FROM quorate_checkpoints
WHERE execution_id=old.execution_id
  AND scope=old.checkpoints
  AND (
    old.parked=0
      OR NOT EXISTS(
        SELECT 1
        FROM quorate_inbox i
        WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints
      )
  );
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_keys_deleted AFTER DELETE ON executions BEGIN
DELETE FROM quorate_keys WHERE execution_id=old.id;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_keys_inserted AFTER INSERT ON executions BEGIN
DELETE FROM quorate_keys WHERE execution_id=new.id;
INSERT INTO quorate_keys
SELECT new.id,n,
  CASE
    WHEN length(CAST(v AS BLOB))>1024 THEN json_extract('{}','quorate: the key is too long in the field '||field)
    WHEN instr(v,char(0)) THEN json_extract('{}','quorate: the key has a NUL character in the field '||field)
    ELSE coalesce(
      (
        SELECT json_extract(
          '{}',
            'quorate: another record has this key in the field '||field||CASE
              WHEN EXISTS(
                SELECT 1 FROM quorate_labels l WHERE l.execution_id=k.execution_id AND l.name||''='.expires' AND l.value<>''
              )
                THEN ' (unless that record has expired)'
              ELSE ''
            END
        )
        FROM quorate_keys k
        WHERE is_unique AND name=n AND value=v
      ),
        v
    )
  END
FROM (
  SELECT name AS n,field,is_unique,
    (
      SELECT CASE
        WHEN max((m.key=field)<<32|m.id) IS NULL THEN NULL
        WHEN typeof(m.atom)='real' THEN trim(json_extract(m.json,m.fullkey,'$.none'),'[,nul]')
        ELSE nullif(m.value||'','')
      END
      FROM json_each(CASE WHEN json_valid(CAST(new.data AS TEXT)) THEN CAST(new.data AS TEXT) END,'$.context') m
      WHERE m.key=field COLLATE NOCASE AND m.type<>'null'
    ) AS v
  FROM quorate_fields
  WHERE definition_id=new.definition_id
  LIMIT -1 OFFSET 0
)
WHERE v IS NOT NULL;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_keys_updated AFTER UPDATE OF id,definition_id,data ON executions
WHEN old.id<>new.id
  OR old.definition_id<>new.definition_id
  OR EXISTS(
    SELECT 1
    FROM quorate_fields f
    WHERE definition_id=new.definition_id
      AND (
        SELECT CASE
          WHEN max((m.key=field)<<32|m.id) IS NULL THEN NULL
          WHEN typeof(m.atom)='real' THEN trim(json_extract(m.json,m.fullkey,'$.none'),'[,nul]')
          ELSE nullif(m.value||'','')
        END
        FROM json_each(CASE WHEN json_valid(CAST(new.data AS TEXT)) THEN CAST(new.data AS TEXT) END,'$.context') m
        WHERE m.key=field COLLATE NOCASE AND m.type<>'null'
      ) IS NOT (SELECT value FROM quorate_keys WHERE execution_id=new.id AND name=f.name)
  ) BEGIN
DELETE FROM quorate_keys WHERE execution_id IN (old.id,new.id);
INSERT INTO quorate_keys
SELECT new.id,n,
  CASE
    WHEN length(CAST(v AS BLOB))>1024 THEN json_extract('{}','quorate: the key is too long in the field '||field)
    WHEN instr(v,char(0)) THEN json_extract('{}','quorate: the key has a NUL character in the field '||field)
    ELSE coalesce(
      (
        SELECT json_extract(
          '{}',
            'quorate: another record has this key in the field '||field||CASE
              WHEN EXISTS(
                SELECT 1 FROM quorate_labels l WHERE l.execution_id=k.execution_id AND l.name||''='.expires' AND l.value<>''
              )
                THEN ' (unless that record has expired)'
              ELSE ''
            END
        )
        FROM quorate_keys k
        WHERE is_unique AND name=n AND value=v
      ),
        v
    )
  END
FROM (
  SELECT name AS n,field,is_unique,
    (
      SELECT CASE
        WHEN max((m.key=field)<<32|m.id) IS NULL THEN NULL
        WHEN typeof(m.atom)='real' THEN trim(json_extract(m.json,m.fullkey,'$.none'),'[,nul]')
        ELSE nullif(m.value||'','')
      END
      FROM json_each(CASE WHEN json_valid(CAST(new.data AS TEXT)) THEN CAST(new.data AS TEXT) END,'$.context') m
      WHERE m.key=field COLLATE NOCASE AND m.type<>'null'
    ) AS v
  FROM quorate_fields
  WHERE definition_id=new.definition_id
  LIMIT -1 OFFSET 0
)
WHERE v IS NOT NULL;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_others_inserted AFTER INSERT ON executions WHEN new.quorate_listed<>new.version BEGIN
UPDATE executions SET quorate_listed=new.quorate_listed WHERE id=new.id;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_others_updated AFTER UPDATE ON executions WHEN new.quorate_listed<>new.version BEGIN
UPDATE executions
SET quorate_listed=version,
  (quorate_created,quorate_moved,quorate_list,quorate_summary)=(
    SELECT CASE
      WHEN quorate_created=0 AND created BETWEEN 0 AND 1e11 THEN CAST(created*1000000 AS INTEGER) ELSE quorate_created
    END,
      CASE
        WHEN new.quorate_listed<0 AND quorate_moved>0 THEN quorate_moved
        WHEN moved BETWEEN 0 AND 1e11 THEN CAST(moved*1000000 AS INTEGER)
        WHEN moved IS NULL AND status IN ('DONE','CANCELLED','FAILED') AND status=rtrim(quorate_list,'+') THEN quorate_moved
        ELSE 0
      END,
      CASE
        WHEN status IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN status ELSE ''
      END||CASE WHEN parent<>'' THEN '+' ELSE '' END,
      json_array(json_extract(j,'$.outcome'),json_extract(j,'$.active_path'),parent,substr(json_extract(j,'$.error'),1,200))
    FROM (
      SELECT j,json_extract(j,'$.status') AS status,json_extract(j,'$.parent_id') AS parent,
        json_extract(j,'$.created_at') AS created,
        nullif(
          json_extract(
            j,CASE WHEN json_extract(j,'$.status') IN ('DONE','CANCELLED','FAILED') THEN '$.finished_at' ELSE '$.updated_at' END
          ),
            1
        ) AS moved
      FROM (SELECT CASE WHEN json_valid(data) THEN data END AS j)
      LIMIT 1 OFFSET 0
    )
  )
WHERE id=new.id;
DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error');
INSERT INTO quorate_labels(execution_id,name,value)
SELECT e.id,CASE s.key WHEN 2 THEN '.parent' WHEN 3 THEN '.error' ELSE '.changed:'||definition_id END,
  CASE WHEN s.key THEN s.value ELSE version END
FROM executions e CROSS JOIN json_each(quorate_summary) s
WHERE e.id=new.id
  AND CASE
    WHEN s.key THEN s.key>1 AND s.value<>'' ELSE commit_token<>'' AND new.quorate_listed>0 AND quorate_list<>new.quorate_list
  END
ON CONFLICT(execution_id,name) DO UPDATE
SET value=excluded.value;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_sorted_keys_deleted AFTER DELETE ON executions BEGIN
DELETE FROM quorate_sorted_keys WHERE execution_id=old.id;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_sorted_keys_inserted AFTER INSERT ON executions BEGIN
DELETE FROM quorate_sorted_keys WHERE execution_id=new.id;
INSERT INTO quorate_sorted_keys_wanted
SELECT new.id,f.name,'<'||f.field||'>',f.is_unique,
  (
    SELECT json_group_object(value,verdict)
    FROM (
      WITH RECURSIVE r(steps,object,value,room,place,is_empty) AS (
        SELECT f.steps,NULL,'',1024,0,true
        UNION ALL
        SELECT substr(r.steps,instr(r.steps,';')+1),
          CASE WHEN substr(r.steps,1,1)='o' THEN CASE e.type WHEN 'object' THEN e.value ELSE '{}' END END,
          CASE
            WHEN substr(r.steps,1,1)='o' THEN r.value
            ELSE r.value||(
              SELECT CASE
                WHEN substr(r.steps,1,1) IN ('s','l')
                  THEN replace(
                    coalesce(CASE substr(r.steps,1,1) WHEN 'l' THEN lower(t) ELSE t END,''),char(1),char(1)||char(2)
                  )||char(1)||char(1)
                WHEN substr(r.steps,1,1)='t'
                  THEN (
                    SELECT CAST(
                      20000000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*(
                        strftime('%s',substr(z,1,19))+62135596800-CAST(substr(z,length(z)-5,1)||'60' AS BIGINT)*(
                          CAST(substr(z,length(z)-4,2) AS BIGINT)*60+CAST(substr(z,length(z)-1,2) AS BIGINT)
                        )
                      ) AS TEXT
                    )||CAST(
                      20000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*CAST(
                        substr(ltrim(substr(z,20,length(z)-25),'.')||'000000000',1,9) AS BIGINT
                      ) AS TEXT
                    )
                    FROM (SELECT replace(coalesce(t,'0001-01-01T00:00:00Z'),'Z','+00:00') AS z LIMIT -1 OFFSET 0) z
                    WHERE z GLOB '[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]*[-+][0-9][0-9]:[0-9][0-9]'
                      AND rtrim(substr(z,20,length(z)-25),'0123456789') IN ('','.')
                  )
                WHEN NOT e.type='text'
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
                        exponent+instr(mantissa||'.','.')-1-length(replace(mantissa,'.',''))+length(
                          ltrim(replace(mantissa,'.',''),'0')
                        ) AS power
                      FROM (
                        SELECT sign,substr(n,1,instr(n||'e','e')-1) AS mantissa,
                          coalesce(CAST(nullif(substr(n,instr(n||'e','e')+1),'') AS NUMERIC),0) AS exponent
                        FROM (
                          SELECT ltrim(lower(coalesce(t,'0')),'-') AS n,
                            CASE WHEN t LIKE '-%' THEN -1 ELSE 1 END*CAST(substr(r.steps,2,1)||'1' AS BIGINT) AS sign
                          LIMIT -1 OFFSET 0
                        ) a
                        LIMIT -1 OFFSET 0
                      ) b
                      LIMIT -1 OFFSET 0
                    ) c
                  )
              END
              FROM (
                SELECT CASE
                  typeof(e.atom) WHEN 'real' THEN trim(json_extract(e.json,e.fullkey,'$.none'),'[,nul]') ELSE e.atom||''
                END AS t
                LIMIT -1 OFFSET 0
              ) t
              WHERE (typeof(e.key)='integer' AND e.type NOT IN ('object','array'))
            )
          END,
          r.room+CASE WHEN substr(r.steps,1,1)='o' THEN 0 WHEN substr(r.steps,1,1) IN ('s','l') THEN 2 ELSE 25 END,
          r.place+coalesce(e.key+0,0),
          e.type='null'
            OR e.type='text'
              AND CASE
                typeof(e.atom) WHEN 'real' THEN trim(json_extract(e.json,e.fullkey,'$.none'),'[,nul]') ELSE e.atom||''
              END=''
        FROM r
          CROSS JOIN json_each(
            coalesce(
              (
                SELECT CASE
                  WHEN max(m.id) IS NULL THEN NULL
                  WHEN typeof(m.atom) IN ('text','integer') THEN json_array(m.atom)
                  ELSE json_extract(m.json,m.fullkey,'$.none')
                END
                FROM json_each(
                  coalesce(r.object,CASE WHEN json_valid(CAST(new.data AS TEXT)) THEN CAST(new.data AS TEXT) END),
                    CASE WHEN r.object IS NULL THEN '$.context' ELSE '$' END
                ) m
                WHERE m.key GLOB substr(r.steps,4,instr(r.steps,';')-4) AND m.type<>'null'
              ),
                CASE WHEN substr(r.steps,3,1)='*' THEN '[[]]' ELSE '[null]' END
            ),
              CASE WHEN substr(r.steps,3,1)='*' THEN '$[0]' ELSE '$' END
          ) e
        WHERE (substr(r.steps,3,1)='*' OR e.key=0) AND r.steps<>'' AND coalesce(e.key+0,0)<=100
      )
      SELECT coalesce(value,'') AS value,
        CASE
          WHEN value IS NULL THEN 5
          WHEN place=100 THEN 4
          WHEN instr(value,char(0)) THEN 3
          WHEN length(CAST(value AS BLOB))>room THEN 2
          WHEN is_empty THEN 0
          ELSE 1
        END AS verdict
      FROM r
      WHERE steps=''
    )
  )
FROM quorate_sorted_fields f
WHERE f.definition_id=new.definition_id;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_sorted_keys_stored INSTEAD OF INSERT ON quorate_sorted_keys_wanted BEGIN
DELETE
FROM quorate_sorted_keys
WHERE execution_id=new.id
  AND name||''=new.name
  AND NOT EXISTS(SELECT 1 FROM json_each(new.keys) j WHERE j.key=quorate_sorted_keys.value AND j.value*new.is_unique=is_unique);
INSERT INTO quorate_sorted_keys
SELECT new.id,new.name,
  CASE
    WHEN j.value>1
      THEN json_extract(
        '{}',
          CASE
            j.value
            WHEN 2 THEN 'quorate: the key is too long in the field '
            WHEN 3 THEN 'quorate: the key has a NUL character in the field '
            WHEN 4 THEN 'quorate: the slice has too many elements in the field '
            WHEN 5 THEN 'quorate: a value is of another kind than declared in the field '
          END||new.field
      )
    ELSE coalesce(
      (
        SELECT json_extract(
          '{}',
            'quorate: another record has this key in the field '||new.field||CASE
              WHEN EXISTS(
                SELECT 1 FROM quorate_labels l WHERE l.execution_id=k.execution_id AND l.name||''='.expires' AND l.value<>''
              )
                THEN ' (unless that record has expired)'
              ELSE ''
            END
        )
        FROM quorate_sorted_keys k
        WHERE j.value*new.is_unique AND k.value=j.key AND k.name=new.name AND k.is_unique=1 AND k.execution_id<>new.id
      ),
        j.key
    )
  END,
  j.value*new.is_unique
FROM json_each(new.keys) j
WHERE true
ON CONFLICT(execution_id,name,value) DO NOTHING;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_sorted_keys_updated AFTER UPDATE OF id,definition_id,data ON executions BEGIN
DELETE
FROM quorate_sorted_keys
WHERE (old.id<>new.id OR old.definition_id<>new.definition_id) AND execution_id IN (old.id,new.id);
INSERT INTO quorate_sorted_keys_wanted
SELECT new.id,f.name,'<'||f.field||'>',f.is_unique,
  (
    SELECT json_group_object(value,verdict)
    FROM (
      WITH RECURSIVE r(steps,object,value,room,place,is_empty) AS (
        SELECT f.steps,NULL,'',1024,0,true
        UNION ALL
        SELECT substr(r.steps,instr(r.steps,';')+1),
          CASE WHEN substr(r.steps,1,1)='o' THEN CASE e.type WHEN 'object' THEN e.value ELSE '{}' END END,
          CASE
            WHEN substr(r.steps,1,1)='o' THEN r.value
            ELSE r.value||(
              SELECT CASE
                WHEN substr(r.steps,1,1) IN ('s','l')
                  THEN replace(
                    coalesce(CASE substr(r.steps,1,1) WHEN 'l' THEN lower(t) ELSE t END,''),char(1),char(1)||char(2)
                  )||char(1)||char(1)
                WHEN substr(r.steps,1,1)='t'
                  THEN (
                    SELECT CAST(
                      20000000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*(
                        strftime('%s',substr(z,1,19))+62135596800-CAST(substr(z,length(z)-5,1)||'60' AS BIGINT)*(
                          CAST(substr(z,length(z)-4,2) AS BIGINT)*60+CAST(substr(z,length(z)-1,2) AS BIGINT)
                        )
                      ) AS TEXT
                    )||CAST(
                      20000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*CAST(
                        substr(ltrim(substr(z,20,length(z)-25),'.')||'000000000',1,9) AS BIGINT
                      ) AS TEXT
                    )
                    FROM (SELECT replace(coalesce(t,'0001-01-01T00:00:00Z'),'Z','+00:00') AS z LIMIT -1 OFFSET 0) z
                    WHERE z GLOB '[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]*[-+][0-9][0-9]:[0-9][0-9]'
                      AND rtrim(substr(z,20,length(z)-25),'0123456789') IN ('','.')
                  )
                WHEN NOT e.type='text'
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
                        exponent+instr(mantissa||'.','.')-1-length(replace(mantissa,'.',''))+length(
                          ltrim(replace(mantissa,'.',''),'0')
                        ) AS power
                      FROM (
                        SELECT sign,substr(n,1,instr(n||'e','e')-1) AS mantissa,
                          coalesce(CAST(nullif(substr(n,instr(n||'e','e')+1),'') AS NUMERIC),0) AS exponent
                        FROM (
                          SELECT ltrim(lower(coalesce(t,'0')),'-') AS n,
                            CASE WHEN t LIKE '-%' THEN -1 ELSE 1 END*CAST(substr(r.steps,2,1)||'1' AS BIGINT) AS sign
                          LIMIT -1 OFFSET 0
                        ) a
                        LIMIT -1 OFFSET 0
                      ) b
                      LIMIT -1 OFFSET 0
                    ) c
                  )
              END
              FROM (
                SELECT CASE
                  typeof(e.atom) WHEN 'real' THEN trim(json_extract(e.json,e.fullkey,'$.none'),'[,nul]') ELSE e.atom||''
                END AS t
                LIMIT -1 OFFSET 0
              ) t
              WHERE (typeof(e.key)='integer' AND e.type NOT IN ('object','array'))
            )
          END,
          r.room+CASE WHEN substr(r.steps,1,1)='o' THEN 0 WHEN substr(r.steps,1,1) IN ('s','l') THEN 2 ELSE 25 END,
          r.place+coalesce(e.key+0,0),
          e.type='null'
            OR e.type='text'
              AND CASE
                typeof(e.atom) WHEN 'real' THEN trim(json_extract(e.json,e.fullkey,'$.none'),'[,nul]') ELSE e.atom||''
              END=''
        FROM r
          CROSS JOIN json_each(
            coalesce(
              (
                SELECT CASE
                  WHEN max(m.id) IS NULL THEN NULL
                  WHEN typeof(m.atom) IN ('text','integer') THEN json_array(m.atom)
                  ELSE json_extract(m.json,m.fullkey,'$.none')
                END
                FROM json_each(
                  coalesce(r.object,CASE WHEN json_valid(CAST(new.data AS TEXT)) THEN CAST(new.data AS TEXT) END),
                    CASE WHEN r.object IS NULL THEN '$.context' ELSE '$' END
                ) m
                WHERE m.key GLOB substr(r.steps,4,instr(r.steps,';')-4) AND m.type<>'null'
              ),
                CASE WHEN substr(r.steps,3,1)='*' THEN '[[]]' ELSE '[null]' END
            ),
              CASE WHEN substr(r.steps,3,1)='*' THEN '$[0]' ELSE '$' END
          ) e
        WHERE (substr(r.steps,3,1)='*' OR e.key=0) AND r.steps<>'' AND coalesce(e.key+0,0)<=100
      )
      SELECT coalesce(value,'') AS value,
        CASE
          WHEN value IS NULL THEN 5
          WHEN place=100 THEN 4
          WHEN instr(value,char(0)) THEN 3
          WHEN length(CAST(value AS BLOB))>room THEN 2
          WHEN is_empty THEN 0
          ELSE 1
        END AS verdict
      FROM r
      WHERE steps=''
    )
  )
FROM quorate_sorted_fields f
WHERE f.definition_id=new.definition_id;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_streams_abandoned AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN (old.checkpoints>0) BEGIN
DELETE
FROM quorate_streams
WHERE execution_id=(
  SELECT old.execution_id
  WHERE (SELECT scope FROM quorate_streams WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints
    AND NOT EXISTS(SELECT 1 FROM executions WHERE id=old.execution_id)
    AND (
      old.parked=0
        OR NOT EXISTS(
          SELECT 1
          FROM quorate_inbox i
          WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints
        )
    )
);
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_streams_ended AFTER DELETE ON executions BEGIN
DELETE FROM quorate_streams WHERE execution_id=old.id;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_watch_deleted AFTER DELETE ON executions
WHEN EXISTS(SELECT 1 FROM quorate_watched WHERE definition_id=old.definition_id) BEGIN
INSERT INTO quorate_changes
VALUES(old.definition_id,old.id,coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=old.definition_id),0)+1)
ON CONFLICT(definition_id,execution_id) DO UPDATE
SET seq=excluded.seq;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_watch_inserted AFTER INSERT ON executions
WHEN EXISTS(SELECT 1 FROM quorate_watched WHERE definition_id=new.definition_id) BEGIN
INSERT INTO quorate_changes
VALUES(new.definition_id,new.id,coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=new.definition_id),0)+1)
ON CONFLICT(definition_id,execution_id) DO UPDATE
SET seq=excluded.seq;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_watch_moved AFTER UPDATE OF id,definition_id ON executions
WHEN (old.id<>new.id OR old.definition_id<>new.definition_id)
  AND EXISTS(SELECT 1 FROM quorate_watched WHERE definition_id=old.definition_id) BEGIN
INSERT INTO quorate_changes
VALUES(old.definition_id,old.id,coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=old.definition_id),0)+1)
ON CONFLICT(definition_id,execution_id) DO UPDATE
SET seq=excluded.seq;
END;

-- schema
CREATE TRIGGER IF NOT EXISTS quorate_watch_updated AFTER UPDATE OF id,definition_id,version,data ON executions
WHEN EXISTS(SELECT 1 FROM quorate_watched WHERE definition_id=new.definition_id) BEGIN
INSERT INTO quorate_changes
VALUES(new.definition_id,new.id,coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=new.definition_id),0)+1)
ON CONFLICT(definition_id,execution_id) DO UPDATE
SET seq=excluded.seq;
END;

-- schema
CREATE UNIQUE INDEX IF NOT EXISTS quorate_keys_unique ON quorate_keys(value,name) WHERE name>='u';

-- schema
CREATE UNIQUE INDEX IF NOT EXISTS quorate_sorted_keys_unique ON quorate_sorted_keys(value,name) WHERE is_unique=1;

-- schema
CREATE UNIQUE INDEX IF NOT EXISTS quorate_ws_events_id ON quorate_ws_events(tenant_id,workspace_id,event_id);

-- schema
CREATE VIEW IF NOT EXISTS quorate_demand AS WITH RECURSIVE clock AS(
  SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)
),
  overdue AS(
    SELECT definition_id,execution_id,due,retry_at
    FROM quorate_inbox
    WHERE due>0 AND parked=0 AND due<=(SELECT*FROM clock)
    ORDER BY due DESC,seq DESC
    LIMIT 50000
  ),
  with_plain(name)AS(
    SELECT(SELECT min(definition_id)FROM quorate_inbox WHERE due=0 AND parked=0)
    UNION ALL
    SELECT(SELECT min(definition_id)FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>p.name)
    FROM with_plain p
    WHERE name NOTNULL
  ),
  crowded AS(SELECT 1 FROM overdue LIMIT 1 OFFSET 50000-1),
  with_delayed(name)AS(
    SELECT(SELECT min(definition_id)FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0)
    FROM crowded
    UNION ALL
    SELECT(SELECT min(definition_id)FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id>p.name)
    FROM with_delayed p
    WHERE name NOTNULL
  )
SELECT definition,executions,
  (
    SELECT max(n-at_limits,min(n,active))
    FROM(SELECT executions n),
      (
        SELECT CAST(total(json_extract(j,'$.at_limits'))AS BIGINT)at_limits,CAST(total(json_extract(j,'$.active'))AS BIGINT)active
        FROM(
          SELECT CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j
          FROM quorate_replies
          WHERE execution_id='quorate/waits/'||definition AND expires+0>(SELECT*FROM clock)
        )
      )
  )for_workers
FROM(
  SELECT name definition,
    CASE
      WHEN EXISTS(
        SELECT 1
        FROM executions s,
          json_each(json_extract(CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END,'$.context.paused'))p
        WHERE s.id='quorate/fleet' AND p.value=d.name
      )
        THEN 0
      ELSE(
        SELECT count(*)
        FROM(
          SELECT 1
          FROM(
            SELECT*
            FROM(
              SELECT execution_id,due,retry_at
              FROM quorate_inbox
              WHERE due=0 AND parked=0 AND definition_id=d.name AND seq>0
              ORDER BY definition_id DESC,seq DESC
              LIMIT 50000
            )
            UNION ALL
            SELECT execution_id,due,retry_at
            FROM overdue
            WHERE definition_id=d.name
            UNION ALL
            SELECT*
            FROM(
              SELECT execution_id,due,retry_at
              FROM quorate_inbox
              WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT*FROM clock)
              ORDER BY due DESC
              LIMIT(SELECT count(*)*50000 FROM crowded)
            )
          )q
          GROUP BY execution_id
          HAVING min(CASE due WHEN 1 THEN retry_at END)<=(SELECT*FROM clock)
            OR max(retry_at)<=(SELECT*FROM clock)
              AND(SELECT quorate_list IN('SUSPENDED','SUSPENDED+')FROM executions WHERE id=q.execution_id)IS NOT 1
        )
      )
    END executions
  FROM(
    SELECT name
    FROM with_plain
    WHERE name NOTNULL
    UNION
    SELECT definition_id
    FROM overdue
    UNION
    SELECT name
    FROM with_delayed d
    WHERE(
      SELECT 1
      FROM quorate_inbox
      WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT*FROM clock)
      ORDER BY due DESC
    )
  )d
);

-- schema
CREATE VIEW IF NOT EXISTS quorate_job_history AS
SELECT id,definition,place,lower(json_extract(j,'$.status'))state,
  (
    SELECT CASE
      WHEN instr(p,'[{"$value":')=1 AND json_remove(p,'$[0].$value')='[{},null]' THEN substr(p,12,length(p)-18)
      ELSE substr(p,2,length(p)-7)
    END
    FROM(
      SELECT CASE
        WHEN json_type(j,'$.history.quorate_job.input')NOTNULL THEN json_extract(j,'$.history.quorate_job.input','$[0]')
      END p
    )
  )input,
  CASE
    json_extract(j,'$.status')
    WHEN 'DONE'
      THEN(
        SELECT CASE
          WHEN instr(p,'[{"$value":')=1 AND json_remove(p,'$[0].$value')='[{},null]' THEN substr(p,12,length(p)-18)
          ELSE substr(p,2,length(p)-7)
        END
        FROM(SELECT CASE WHEN json_type(j,'$.context')NOTNULL THEN json_extract(j,'$.context','$[0]')END p)
      )
  END result,
  ifnull(nullif(json_extract(j,'$.error'),''),json_extract(j,'$.history.quorate_job.errors[#-1]'))error,
  json_extract(j,'$.history.quorate_job.attempts')attempts,
  strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.history.quorate_job.sent')/1e3,'unixepoch')sent_at,
  strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.history.quorate_job.began')/1e3,'unixepoch')began_at,
  json_extract(j,'$.history.quorate_job.took')/1e6 seconds,json_extract(j,'$.history.quorate_job.by')process,
  strftime ('%Y-%m-%dT%H:%M:%fZ',nullif(finished,0)/1e6,'unixepoch')finished_at,
  CASE json_extract(j,'$.status')WHEN 'FAILED' THEN json_extract(j,'$.history.quorate_job.key')END job_key
FROM(
  SELECT execution_id id,definition_id definition,place,finished,
    CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j
  FROM quorate_history
  WHERE ending<>'spared'
  UNION ALL
  SELECT id,definition_id,
    max(
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=e.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0
      ),
        coalesce(
          (SELECT m.place FROM quorate_history m WHERE m.execution_id=e.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
        )
    )+1,
    quorate_moved,CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END
  FROM executions e
  WHERE rtrim(quorate_list,'+')IN('DONE','FAILED','CANCELLED')
    AND instr(data,'"quorate_job"')
    AND json_extract(CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END,'$.history.quorate_job')NOTNULL
);

-- schema
CREATE VIEW IF NOT EXISTS quorate_jobs AS WITH quorate_clock AS(
  SELECT(strftime ('%J','n'||'ow')-2440587.5)*86400000 millis,',until='||strftime ('%Y-%m-%dT%H:%M:%SZ','n'||'ow')until
)
SELECT id,definition,CAST(state AS TEXT)state,
  (
    SELECT CASE
      WHEN instr(p,'[{"$value":')=1 AND json_remove(p,'$[0].$value')='[{},null]' THEN substr(p,12,length(p)-18)
      ELSE substr(p,2,length(p)-7)
    END
    FROM(SELECT input p)
  )input,
  (
    SELECT CASE
      WHEN instr(p,'[{"$value":')=1 AND json_remove(p,'$[0].$value')='[{},null]' THEN substr(p,12,length(p)-18)
      ELSE substr(p,2,length(p)-7)
    END
    FROM(SELECT result p)
  )result,
  error,attempts,attempts_left,sent_at,next_attempt_at,finished_at
FROM(
  SELECT execution_id id,definition_id definition,state,
    CASE WHEN json_type(j,'$.data')NOTNULL THEN json_extract(j,'$.data','$[0]')END input,NULL result,
    CASE
      WHEN exhausted_after>0 THEN exhausted_by
      WHEN attempts+parked>0 THEN nullif(substr(error||'',1,length(error)-ifnull(length(note)+1,0)),'')
    END error,
    CASE WHEN exhausted_after>0 THEN exhausted_after ELSE attempts END attempts,
    CASE WHEN exhausted_after>0 OR parked=1 THEN 0 WHEN max_attempts>attempts THEN max_attempts-attempts END attempts_left,
    CASE
      WHEN slot<0 AND arrived>0 THEN strftime ('%Y-%m-%dT%H:%M:%fZ',arrived/1e3,'unixepoch')
      ELSE strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.created_time'))
    END sent_at,
    CASE
      WHEN state IN('scheduled','retrying')
        THEN strftime ('%Y-%m-%dT%H:%M:%fZ',CASE WHEN retry_at>0 THEN retry_at WHEN due>2 THEN due END/1e3,'unixepoch')
    END next_attempt_at,
    NULL finished_at
  FROM(
    SELECT CASE WHEN json_valid(CAST(event AS TEXT))THEN CAST(event AS TEXT)END j,
      CASE
        WHEN instr(error,'running since ')>0
          THEN(
            SELECT l
            FROM(SELECT substr(error,length(rtrim(error,replace(error,char(10),'')))+1)AS l)
            WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
              AND NOT(l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
          )
      END note,
      *
    FROM(
      SELECT 'parked' state,*
      FROM quorate_inbox
      WHERE parked-0=1
      UNION ALL
      SELECT 'scheduled',*
      FROM quorate_inbox
      UNION ALL
      SELECT 'queued',*
      FROM quorate_inbox
      UNION ALL
      SELECT 'running',*
      FROM quorate_inbox
      UNION ALL
      SELECT 'retrying',*
      FROM quorate_inbox
    )
  )q
  WHERE name IS NULL
    AND instr(event,'"start"')>0
    AND CASE
      state
      WHEN CASE
        WHEN parked=1 THEN 'parked'
        WHEN note NOTNULL AND(substr(q.error,-27)<',until=' OR substr(q.error,-27)>=(SELECT until FROM quorate_clock))
          THEN 'running'
        WHEN attempts>0 THEN 'retrying'
        WHEN max(due,retry_at)>(SELECT millis FROM quorate_clock)THEN 'scheduled'
        ELSE 'queued'
      END
        THEN CASE
          WHEN slot>=0 AND instr(event,',"kind":"start",')BETWEEN 1 AND instr(substr(event,2,200),'{')THEN 1
          ELSE json_extract(j,'$.kind')='start'
        END
    END
    AND NOT EXISTS(
      SELECT 1
      FROM(
        SELECT CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j,
          rtrim(quorate_list,'+')IN('DONE','FAILED','CANCELLED')ended
        FROM executions
        WHERE id=q.execution_id
      )e
      WHERE seq<=json_extract(e.j,'$.history.withdrawn_up_to')
        AND(exhausted_after<1 OR e.ended OR json_extract(e.j,'$.history.last_failure')ISNULL)
        OR CASE
          WHEN ended
            THEN NOT ifnull(json_extract(e.j,'$.history.quorate_reusable'),json_extract(e.j,'$.history.withdrawn_up_to'))NOTNULL
          ELSE json_extract(j,'$.history.quorate_workflow')NOTNULL
        END
    )
  UNION ALL
  SELECT id,definition_id,state,
    CASE
      WHEN is_run
        THEN ifnull(
          CASE
            WHEN json_type(j,'$.history.quorate_journal."0".value')NOTNULL
              THEN json_extract(j,'$.history.quorate_journal."0".value','$[0]')
          END,
            (
              SELECT CASE WHEN json_type(j,'$.value')NOTNULL THEN json_extract(j,'$.value','$[0]')END
              FROM(
                SELECT CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j
                FROM quorate_journal
                WHERE execution_id=e.id AND place=0
              )
            )
        )
      ELSE CASE
        WHEN json_type(j,'$.history.quorate_job.input')NOTNULL THEN json_extract(j,'$.history.quorate_job.input','$[0]')
      END
    END,
    CASE state WHEN 'done' THEN CASE WHEN json_type(j,'$.context')NOTNULL THEN json_extract(j,'$.context','$[0]')END END,
    coalesce(
      nullif(json_extract(j,'$.error'),''),json_extract(j,'$.history.quorate_job.errors[#-1]'),
        CASE state WHEN 'retrying' THEN nullif(turn_error,'')END
    ),
    json_extract(j,'$.history.quorate_job.attempts'),NULL,
    ifnull(
      strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.history.quorate_job.sent')/1e3,'unixepoch'),
        strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.created_at')/1,'unixepoch')
    ),
    NULL,CASE WHEN ended THEN strftime ('%Y-%m-%dT%H:%M:%fZ',nullif(quorate_moved,0)/1e6,'unixepoch')END
  FROM(
    SELECT CASE WHEN instr(data,'"quorate_workflow"')THEN json_extract(j,'$.history.quorate_workflow')END NOTNULL is_run,
      (
        SELECT ifnull(substr(error||'',1,length(error)-ifnull(length(note)+1,0)),'')
        FROM(
          SELECT CASE
            WHEN instr(error,'running since ')>0
              THEN(
                SELECT l
                FROM(SELECT substr(error,length(rtrim(error,replace(error,char(10),'')))+1)AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT(l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
              )
          END note,
            *
          FROM quorate_inbox
        )q
        WHERE execution_id=e.id
          AND definition_id||''=e.definition_id
          AND retry_at>0
          AND parked=0
          AND attempts>0
          AND NOT(note NOTNULL AND(substr(q.error,-27)<',until=' OR substr(q.error,-27)>=(SELECT until FROM quorate_clock)))
          AND(
            seq<=json_extract(e.j,'$.history.withdrawn_up_to')
              AND(exhausted_after<1 OR e.ended OR json_extract(e.j,'$.history.last_failure')ISNULL)
          )IS NOT 1
      )turn_error,
      *
    FROM(
      SELECT CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j,state IN('done','failed','cancelled')ended,*
      FROM(
        SELECT 'done' state,*
        FROM executions
        WHERE quorate_list BETWEEN 'DONE' AND 'DONE+'
        UNION ALL
        SELECT 'failed',*
        FROM executions
        WHERE quorate_list BETWEEN 'FAILED' AND 'FAILED+'
        UNION ALL
        SELECT 'cancelled',*
        FROM executions
        WHERE quorate_list BETWEEN 'CANCELLED' AND 'CANCELLED+'
        UNION ALL
        SELECT 'parked',*
        FROM executions
        WHERE quorate_list BETWEEN 'SUSPENDED' AND 'SUSPENDED+'
        UNION ALL
        SELECT 'suspended',*
        FROM executions
        WHERE quorate_list BETWEEN 'SUSPENDED' AND 'SUSPENDED+'
        UNION ALL
        SELECT 'retrying',*
        FROM executions
        WHERE quorate_list IN('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+')
        UNION ALL
        SELECT 'running',*
        FROM executions
        WHERE quorate_list IN('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+')
      )
    )e
  )e
  WHERE CASE
    WHEN NOT ended
      THEN CASE
        WHEN is_run
          THEN state=CASE
            WHEN state IN('parked','suspended')
              THEN CASE WHEN json_extract(j,'$.history.halted_by')ISNULL THEN 'suspended' ELSE 'parked' END
            WHEN json_valid(quorate_summary)AND json_extract(quorate_summary,'$[1]')LIKE '%;is=retrying;%;v='||version
              OR turn_error NOTNULL
              THEN 'retrying'
            ELSE 'running'
          END
      END
    WHEN instr(data,'"quorate_reusable"')AND json_extract(j,'$.history.quorate_reusable')NOTNULL
      OR state='cancelled' AND json_extract(j,'$.context')='{}'
      OR is_run
      THEN NOT EXISTS(
        SELECT 1
        FROM(
          SELECT json_extract(j,'$.created_time')sent,*
          FROM(SELECT CASE WHEN json_valid(CAST(event AS TEXT))THEN CAST(event AS TEXT)END j,*FROM quorate_inbox)
        )q
        WHERE execution_id=e.id
          AND definition_id||''=e.definition_id
          AND name IS NULL
          AND instr(event,'"start"')>0
          AND CASE
            WHEN slot>=0 AND instr(event,',"kind":"start",')BETWEEN 1 AND instr(substr(event,2,200),'{')THEN 1
            ELSE json_extract(j,'$.kind')='start'
          END
          AND(seq<=json_extract(e.j,'$.history.withdrawn_up_to'))IS NOT 1
          AND CASE
            WHEN NOT ifnull(json_extract(e.j,'$.history.quorate_reusable'),json_extract(e.j,'$.history.withdrawn_up_to'))NOTNULL
              THEN 0
            WHEN parked=0 OR seq>=json_extract(e.j,'$.history.parked_from')THEN 1
            ELSE json_extract(e.j,'$.created_at')+0.000002<=CASE
              WHEN slot<0 AND arrived>0 THEN arrived/1e3
              ELSE round((strftime ('%s',sent)-substr(sent,18))/60.0)*60+substr(sent,18)
            END
          END
      )
  END
);

-- schema
CREATE VIEW IF NOT EXISTS quorate_sorted_keys_wanted AS SELECT '' AS id,'' AS name,'' AS field,0 AS is_unique,'' AS keys WHERE 0;

-- schema
DELETE FROM quorate_migrations WHERE component='keys';

-- schema
DELETE FROM quorate_migrations WHERE component='sorted_keys';

-- schema
DELETE FROM quorate_migrations WHERE component='watch';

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

-- schema
DROP TRIGGER IF EXISTS quorate_keys_deleted;

-- schema
DROP TRIGGER IF EXISTS quorate_keys_inserted;

-- schema
DROP TRIGGER IF EXISTS quorate_keys_updated;

-- schema
DROP TRIGGER IF EXISTS quorate_sorted_keys_deleted;

-- schema
DROP TRIGGER IF EXISTS quorate_sorted_keys_inserted;

-- schema
DROP TRIGGER IF EXISTS quorate_sorted_keys_stored;

-- schema
DROP TRIGGER IF EXISTS quorate_sorted_keys_updated;

-- schema
DROP TRIGGER IF EXISTS quorate_watch_deleted;

-- schema
DROP TRIGGER IF EXISTS quorate_watch_inserted;

-- schema
DROP TRIGGER IF EXISTS quorate_watch_moved;

-- schema
DROP TRIGGER IF EXISTS quorate_watch_updated;

-- schema
DROP VIEW IF EXISTS quorate_sorted_keys_wanted;

-- schema
INSERT INTO quorate_migrations(component,version) SELECT NULL,0 FROM quorate_fields LIMIT 1;

-- schema
INSERT INTO quorate_migrations(component,version) SELECT NULL,0 FROM quorate_sorted_fields LIMIT 1;

-- schema
INSERT INTO quorate_migrations(component,version) SELECT NULL,0 FROM quorate_watched LIMIT 1;

-- schema (sqlite)
CREATE TRIGGER IF NOT EXISTS quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN
UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq;
END;

-- DELETE quorate_cache
DELETE FROM quorate_cache WHERE space=?1;

-- DELETE quorate_cache
DELETE FROM quorate_cache WHERE until+0<=?1 AND space=?2 AND key=?3 AND expires=0;

-- DELETE quorate_cache_tags
DELETE
FROM quorate_cache_tags
WHERE space=?1 AND key=?2 AND EXISTS (SELECT 1 FROM quorate_cache WHERE space=?1 AND key=?2 AND version=?3);

-- DELETE quorate_cache_tags
DELETE FROM quorate_cache_tags WHERE space=?1 AND key<>'';

-- DELETE quorate_cache_tags
DELETE FROM quorate_cache_tags WHERE space=?1 AND key=?2;

-- DELETE quorate_cache_tags
DELETE FROM quorate_cache_tags WHERE space=?1 AND tag=?2 AND key<>'';

-- DELETE quorate_cache_tags
DELETE FROM quorate_cache_tags WHERE until+0<=?1 AND space=?2 AND key=?3 AND tag=?4;

-- DELETE quorate_inbox
DELETE FROM quorate_inbox WHERE 1=0;

-- DELETE quorate_limits
DELETE
FROM quorate_limits
WHERE tat<=?1 AND (name,key) IN (SELECT name,key FROM quorate_limits WHERE tat<=?1 ORDER BY tat LIMIT ?2);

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
WHERE rowid IN (SELECT page.rowid FROM quorate_ws_commits page WHERE tenant_id=?1 AND workspace_id=?2 ORDER BY revision LIMIT ?3)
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
WHERE rowid IN (SELECT page.rowid FROM quorate_ws_cursors page WHERE tenant_id=?1 AND workspace_id=?2 ORDER BY name LIMIT ?3)
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold<>'erasing');

-- DELETE quorate_ws_documents
DELETE
FROM quorate_ws_documents
WHERE rowid IN (
  SELECT page.rowid FROM quorate_ws_documents page WHERE tenant_id=?1 AND workspace_id=?2 ORDER BY kind,name LIMIT ?3
)
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold<>'erasing');

-- DELETE quorate_ws_documents
DELETE FROM quorate_ws_documents WHERE tenant_id=?1 AND workspace_id=?2 AND kind=?3 AND name=?4;

-- DELETE quorate_ws_documents
DELETE FROM quorate_ws_documents WHERE tenant_id=?1 AND workspace_id=?2 AND unlikely(kind=?3);

-- DELETE quorate_ws_events
DELETE
FROM quorate_ws_events
WHERE rowid IN (SELECT page.rowid FROM quorate_ws_events page WHERE tenant_id=?1 AND workspace_id=?2 ORDER BY seq LIMIT ?3)
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold<>'erasing');

-- DELETE quorate_ws_runs
DELETE
FROM quorate_ws_runs
WHERE rowid IN (SELECT page.rowid FROM quorate_ws_runs page WHERE tenant_id=?1 AND workspace_id=?2 ORDER BY id LIMIT ?3)
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold<>'erasing');

-- DELETE quorate_ws_workspaces
DELETE FROM quorate_ws_workspaces WHERE tenant_id=?1 AND workspace_id=?2 AND hold='erasing';

-- INSERT quorate_cache
INSERT INTO quorate_cache (space,key,value,expires,until,took,version,written)
SELECT ?1,?2,?3,?4,?5,?6,?7,?8
WHERE (SELECT COALESCE(max(mark),0) AS mark FROM quorate_cache_tags WHERE space=?1 AND key='' AND tag IN ('*',?11,?12))<=?9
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
VALUES (?1,'','',?2,?3)
ON CONFLICT(space,tag,key) DO UPDATE
SET mark=quorate_cache_tags.mark+excluded.mark;

-- INSERT quorate_cache_tags
INSERT INTO quorate_cache_tags (space,tag,key,mark,until)
VALUES (?1,?2,'',(SELECT COALESCE(max(mark),0) AS mark FROM quorate_cache_tags WHERE space=?1 AND key='' AND tag IN ('')),?3)
ON CONFLICT(space,tag,key) DO UPDATE
SET mark=excluded.mark, until=excluded.until;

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
 tat=CASE WHEN stamp>?3 AND stamp<=?7 THEN stamp ELSE ?3 END+min(
  ?5,max(0,tat-CASE WHEN stamp>?3 AND stamp<=?7 THEN stamp ELSE ?3 END)
)+?4*min(
  ?6,(?5-min(?5,max(0,tat-CASE WHEN stamp>?3 AND stamp<=?7 THEN stamp ELSE ?3 END)))/?4
),
  granted=min(?6,(?5-min(?5,max(0,tat-CASE WHEN stamp>?3 AND stamp<=?7 THEN stamp ELSE ?3 END)))/?4),
  stamp=CASE WHEN stamp>?3 AND stamp<=?7 THEN stamp ELSE ?3 END
RETURNING tat,stamp,granted;

-- INSERT quorate_locks
INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us)
SELECT w.key,w.value||?2,'',CAST(?6 AS BIGINT),1,CAST(?3 AS BIGINT),CAST(?4 AS BIGINT)
FROM json_each(?1) AS w
WHERE true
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

-- SELECT json_each
SELECT coalesce(group_concat(b.word||':'||b.bits,' '),'') AS tied
FROM (
  SELECT l.n/63 AS word,sum(DISTINCT 1<<(l.n%63)) AS bits
  FROM (
    SELECT CAST(substr(quorate_locks.token,1,29) AS BIGINT) AS n
    FROM json_each(?2) AS w CROSS JOIN quorate_locks
    WHERE quorate_locks.name>=w.key
      AND quorate_locks.name<=w.value
      AND quorate_locks.deadline_us>=9000000000000000
      AND substr(quorate_locks.token,31)=?1
  ) AS l
  GROUP BY 1
  ORDER BY 1
) AS b;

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
SELECT COALESCE(max(mark),0) AS mark FROM quorate_cache_tags WHERE space=?1 AND key='' AND tag IN ('*',?2,?3);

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
SELECT name AS name,body AS body FROM quorate_ws_documents WHERE tenant_id=?1 AND workspace_id=?2 AND kind=?3 AND name IN (?);

-- SELECT quorate_ws_documents
SELECT name AS name,body AS body FROM quorate_ws_documents WHERE tenant_id=?1 AND workspace_id=?2 AND unlikely(kind=?3);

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
FROM quorate_ws_events
WHERE tenant_id=?1
  AND workspace_id=?2
  AND seq IN (
    SELECT seq
    FROM (
      SELECT seq
      FROM quorate_ws_events
      WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4 AND event_type=?6
      ORDER BY seq
      LIMIT ?5
    ) t
    UNION ALL
    SELECT seq
    FROM (
      SELECT seq
      FROM quorate_ws_events
      WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4 AND event_type=?7
      ORDER BY seq
      LIMIT ?5
    ) t
    ORDER BY seq
    LIMIT ?5
  )
ORDER BY seq+0;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events
WHERE tenant_id=?1
  AND workspace_id=?2
  AND seq IN (
    SELECT seq
    FROM (
      SELECT seq
      FROM quorate_ws_events
      WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4 AND event_type=?6
      ORDER BY seq DESC
      LIMIT ?5
    ) t
    UNION ALL
    SELECT seq
    FROM (
      SELECT seq
      FROM quorate_ws_events
      WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4 AND event_type=?7
      ORDER BY seq DESC
      LIMIT ?5
    ) t
    ORDER BY seq DESC
    LIMIT ?5
  )
ORDER BY seq+0 DESC;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events
WHERE tenant_id=?1
  AND workspace_id=?2
  AND seq>?3
  AND seq<=(
    SELECT max(seq)
    FROM (
      SELECT seq,sum(octet_length(event)+octet_length(headers)) OVER (ORDER BY seq) AS total
      FROM quorate_ws_events
      WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<=?4
    ) totals
    WHERE total<=?5 OR seq=?6
  )
ORDER BY seq;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events
WHERE tenant_id=?1 AND workspace_id=?2 AND event_id IN (?);

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events
WHERE tenant_id=?1 AND workspace_id=?2 AND seq IN (?);

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events
WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4
ORDER BY seq
LIMIT ?5;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events
WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4
ORDER BY seq DESC
LIMIT ?5;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events
WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4 AND event_type IN (?)
ORDER BY seq
LIMIT ?5;

-- SELECT quorate_ws_events
SELECT seq AS seq,ts AS ts,zone AS zone,token AS token,event_id AS event_id,event_type AS event_type,headers AS headers,
  event AS event
FROM quorate_ws_events
WHERE tenant_id=?1 AND workspace_id=?2 AND seq>?3 AND seq<?4 AND event_type IN (?)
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
            FROM quorate_ws_runs h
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
              FROM quorate_ws_runs h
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
              FROM quorate_ws_runs h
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
                  FROM quorate_ws_runs h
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
  ORDER BY next_attempt_at,tenant_id,workspace_id,position
  LIMIT ?2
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
            FROM quorate_ws_runs h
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
              FROM quorate_ws_runs h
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
              FROM quorate_ws_runs h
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
                  FROM quorate_ws_runs h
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
  ORDER BY next_attempt_at,tenant_id,workspace_id,position
  LIMIT ?2
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='running' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at,tenant_id,workspace_id,position
  LIMIT ?2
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
            FROM quorate_ws_runs h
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
              FROM quorate_ws_runs h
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
              FROM quorate_ws_runs h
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
  ORDER BY next_attempt_at,tenant_id,workspace_id,position
  LIMIT ?2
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
            FROM quorate_ws_runs h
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
              FROM quorate_ws_runs h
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
              FROM quorate_ws_runs h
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
  ORDER BY next_attempt_at,tenant_id,workspace_id,position
  LIMIT ?2
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='running' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at,tenant_id,workspace_id,position
  LIMIT ?2
) q
ORDER BY next_attempt_at,tenant_id,workspace_id,position
LIMIT ?2;

-- SELECT quorate_ws_runs
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='pending' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at,tenant_id,workspace_id,position
  LIMIT ?2
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='retrying' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at,tenant_id,workspace_id,position
  LIMIT ?2
) q
UNION ALL
SELECT *
FROM (
  SELECT tenant_id,workspace_id,body,next_attempt_at,position
  FROM quorate_ws_runs r
  WHERE r.status='running' AND r.next_attempt_at<=?1
  ORDER BY next_attempt_at,tenant_id,workspace_id,position
  LIMIT ?2
) q
ORDER BY next_attempt_at,tenant_id,workspace_id,position
LIMIT ?2;

-- SELECT quorate_ws_runs
SELECT 1 AS one FROM quorate_ws_runs WHERE 1=0;

-- SELECT quorate_ws_runs
SELECT position AS position,body AS body
FROM quorate_ws_runs
WHERE tenant_id=?1 AND workspace_id=?2 AND id BETWEEN ?3 AND ?3
ORDER BY id;

-- SELECT quorate_ws_runs
SELECT position AS position,body AS body
FROM quorate_ws_runs
WHERE tenant_id=?1 AND workspace_id=?2 AND rule=?3 AND scope_key=?4 AND status<'succeeded'
ORDER BY status,fired_seq;

-- SELECT quorate_ws_runs
SELECT position AS position,body AS body
FROM quorate_ws_runs
WHERE tenant_id=?1 AND workspace_id=?2 AND rule=?3 AND scope_key=?4 AND status>'succeeded'
ORDER BY status,fired_seq;

-- SELECT quorate_ws_runs
SELECT tenant_id AS tenant_id,workspace_id AS workspace_id,body AS body
FROM quorate_ws_runs r
WHERE tenant_id=?1 AND workspace_id=?2
ORDER BY position DESC
LIMIT ?3;

-- SELECT quorate_ws_runs
SELECT tenant_id AS tenant_id,workspace_id AS workspace_id,body AS body
FROM quorate_ws_runs r
WHERE tenant_id=?1 AND workspace_id=?2 AND id BETWEEN ?3 AND ?3
ORDER BY id
LIMIT ?4;

-- SELECT quorate_ws_runs
SELECT tenant_id AS tenant_id,workspace_id AS workspace_id,body AS body
FROM quorate_ws_runs r
WHERE tenant_id=?1 AND workspace_id=?2 AND status=?3
ORDER BY position DESC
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

-- SELECT sqlite_master
SELECT 1 AS one FROM sqlite_master WHERE name=?1;

-- SELECT sqlite_master
SELECT 1 AS one FROM sqlite_master WHERE type='table' AND name='quorate_fields';

-- SELECT sqlite_master
SELECT 1 AS one FROM sqlite_master WHERE type='table' AND name='quorate_sorted_fields';

-- SELECT sqlite_master
SELECT 1 AS one FROM sqlite_master WHERE type='table' AND name='quorate_watched';

-- SELECT sqlite_master
SELECT 1 AS one FROM sqlite_master m JOIN pragma_table_info(m.name) p WHERE m.name=?1 AND p.name=?2;

-- SELECT sqlite_master
SELECT d.definition_id AS id,
  CASE
    WHEN (
      SELECT count(*)
      FROM sqlite_master
      WHERE type='trigger'
        AND name IN (
          'quorate_sorted_keys_inserted','quorate_sorted_keys_updated','quorate_sorted_keys_deleted','quorate_sorted_keys_stored'
        )
    )=4
      THEN 1
    ELSE 0
  END AS served,
  CASE WHEN false THEN 1 ELSE 0 END AS outdated
FROM (SELECT DISTINCT definition_id FROM quorate_sorted_fields) d
ORDER BY 1;

-- SELECT sqlite_master
SELECT d.definition_id AS id,
  CASE
    WHEN (
      SELECT count(*)
      FROM sqlite_master
      WHERE type='trigger'
        AND name IN ('quorate_watch_inserted','quorate_watch_updated','quorate_watch_deleted','quorate_watch_moved')
    )=4
      THEN 1
    ELSE 0
  END AS served,
  CASE WHEN false THEN 1 ELSE 0 END AS outdated
FROM (SELECT DISTINCT definition_id FROM quorate_watched) d
ORDER BY 1;

-- SELECT sqlite_master
SELECT d.definition_id AS id,
  CASE
    WHEN (
      SELECT count(*)
      FROM sqlite_master
      WHERE type='trigger' AND name IN ('quorate_keys_inserted','quorate_keys_updated','quorate_keys_deleted')
    )=3
      THEN 1
    ELSE 0
  END AS served,
  CASE
    WHEN EXISTS(SELECT 1 FROM sqlite_master WHERE type='trigger' AND name='quorate_keys_inserted' AND instr(sql,'json_each')=0)
      THEN 1
    ELSE 0
  END AS outdated
FROM (SELECT DISTINCT definition_id FROM quorate_fields) d
ORDER BY 1;

-- SELECT sqlite_master
SELECT f.definition_id AS definition_id,f.field AS field,f.is_unique AS is_unique,f.name AS name,
  CASE
    WHEN (
      SELECT count(*)
      FROM sqlite_master
      WHERE type='trigger'
        AND name IN (
          'quorate_sorted_keys_inserted','quorate_sorted_keys_updated','quorate_sorted_keys_deleted','quorate_sorted_keys_stored'
        )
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
      FROM sqlite_master
      WHERE type='trigger' AND name IN ('quorate_keys_inserted','quorate_keys_updated','quorate_keys_deleted')
    )=3
      THEN f.ready
    ELSE 0
  END AS ready,
  CASE
    WHEN EXISTS(SELECT 1 FROM sqlite_master WHERE type='trigger' AND name='quorate_keys_inserted' AND instr(sql,'json_each')=0)
      THEN -1
    ELSE coalesce((SELECT c.has_gaps FROM quorate_keys_checked c WHERE c.name=f.name),-1)
  END AS has_gaps
FROM quorate_fields f
ORDER BY 1,2,3;

-- SELECT sqlite_master
SELECT lower(name) AS name
FROM sqlite_master
WHERE type<>'trigger' OR name LIKE 'quorate%'
UNION ALL
SELECT lower(m.name||'.'||p.name)
FROM sqlite_master m JOIN pragma_table_xinfo(m.name) p
WHERE m.type='table' AND lower(m.name) IN ('executions','outbox','processed_events','timers','spawns','trace','quorate_inbox')
UNION ALL
SELECT 'outdated:'||name
FROM sqlite_master
WHERE type='view' AND instr(sql,'$."context"')>0 AND name NOT IN (SELECT lower(tbl_name) FROM sqlite_master WHERE type='trigger')
  OR name='quorate_others_updated' AND instr(sql,'d.moved')>0;

-- SELECT sqlite_master
SELECT name AS name FROM sqlite_master WHERE name IN ('sqlite_stat1','sqlite_stat4');

-- UPDATE executions
UPDATE executions
SET quorate_moved=?2
WHERE quorate_moved=0 AND commit_token<>'' AND NOT EXISTS(SELECT 1 FROM quorate_schema s WHERE s.id=1 AND s.version>=?1);

-- UPDATE executions
UPDATE executions SET quorate_listed=-1 WHERE true AND NOT EXISTS(SELECT 1 FROM quorate_schema s WHERE s.id=1 AND s.version>=?1);

-- UPDATE quorate_cache
UPDATE quorate_cache
SET value='', expires=0, until=?3, took=0, version=?4
WHERE space=?1 AND key IN (SELECT key FROM quorate_cache_tags WHERE space=?1 AND tag=?2 AND key<>'');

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
SET definition_id=CAST(definition_id AS TEXT),execution_id=CAST(execution_id AS TEXT),
  due=CASE WHEN typeof(due)='real' AND due>1e11 THEN CAST(due AS INTEGER)+1 ELSE due END
WHERE slot<0 AND parked=0 AND due NOT IN (1,2) AND NOT EXISTS(SELECT 1 FROM quorate_schema s WHERE s.id=1 AND s.version>=?1);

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
FROM json_each(?1) AS w
WHERE name=w.key AND token=w.value||?2 AND deadline_us>?3;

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
WHERE name>=?1
  AND name<=?2
  AND substr(quorate_locks.token,31)=?3
  AND quorate_locks.deadline_us>=9000000000000000
  AND NOT EXISTS(SELECT 1 FROM quorate_rwlock_holders WHERE name='~' AND kind='r' AND token=?3);

-- UPDATE quorate_locks
UPDATE quorate_locks
SET version=version+1,deadline_us=0
WHERE name>=?1
  AND name<=?2
  AND substr(quorate_locks.token,31)=?3
  AND substr(quorate_locks.token,1,29) IN (SELECT value FROM json_each(?4));

-- UPDATE quorate_locks
UPDATE quorate_locks
SET version=version+1,deadline_us=9000000000000000,lease_us=1000000000000000
FROM json_each(?1) AS w
WHERE name=w.key AND token=w.value||?2 AND deadline_us>?3 AND deadline_us<=lease_us+?4;

-- UPDATE quorate_locks
UPDATE quorate_locks
SET version=version+1,deadline_us=CASE WHEN deadline_us>?4 THEN deadline_us ELSE ?4 END
WHERE name=?1 AND token=?2 AND deadline_us>?3
RETURNING token,deadline_us-?4 AS beyond;

-- UPDATE quorate_locks
UPDATE quorate_locks SET released=substr(released,2,length(released)-length(?2)-2) WHERE name=?1 AND released LIKE '>% '||?2;

-- UPDATE quorate_locks
UPDATE quorate_locks SET token='',version=version+1,deadline_us=0 WHERE name=?1 AND token LIKE '>% '||?2;

-- UPDATE quorate_locks
UPDATE quorate_locks SET token='',version=version+1,deadline_us=0 WHERE name=?1 AND version=?2 AND token=?3;

-- UPDATE quorate_locks (rqlite)
UPDATE quorate_locks
SET version=version+1,deadline_us=CASE WHEN deadline_us>lease_us+?2 THEN deadline_us ELSE lease_us+?2 END
WHERE deadline_us>?1 AND name IN (?) AND token IN (?)
RETURNING token,deadline_us-lease_us-?2 AS beyond;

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
FROM json_each(?1) AS w
WHERE name=w.key AND token=w.value||?2 AND kind='r' AND deadline_us>?3 AND deadline_us<=lease_us+?4;

-- UPDATE quorate_rwlock_holders
UPDATE quorate_rwlock_holders
SET version=version+1,deadline_us=lease_us+?4
WHERE name='~'
  AND kind='r'
  AND token=?1
  AND deadline_us>?3
  AND deadline_us<=lease_us+?4
  AND ?5=(
    SELECT coalesce(group_concat(b.word||':'||b.bits,' '),'') AS tied
    FROM (
      SELECT l.n/63 AS word,sum(DISTINCT 1<<(l.n%63)) AS bits
      FROM (
        SELECT CAST(substr(quorate_locks.token,1,29) AS BIGINT) AS n
        FROM json_each(?2) AS w CROSS JOIN quorate_locks
        WHERE quorate_locks.name>=w.key
          AND quorate_locks.name<=w.value
          AND quorate_locks.deadline_us>=9000000000000000
          AND substr(quorate_locks.token,31)=?1
      ) AS l
      GROUP BY 1
      ORDER BY 1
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
  AND NOT EXISTS(SELECT 1 FROM quorate_ws_events WHERE tenant_id=?1 AND workspace_id=?2 AND event_id IN (?))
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

-- UPDATE quorate_ws_workspaces (rqlite)
UPDATE quorate_ws_workspaces
SET token=NULL
WHERE tenant_id=?1
  AND workspace_id=?2
  AND EXISTS(SELECT 1 FROM quorate_ws_events WHERE tenant_id=?1 AND workspace_id=?2 AND event_id IN (?));

-- absent key
WITH w(id,definition,field,value) AS (VALUES (?,?,?,?))
INSERT INTO quorate_lost(id)
SELECT NULL
FROM w
WHERE (
  SELECT k.execution_id
  FROM quorate_keys k
  WHERE k.name=(
    SELECT f.name FROM quorate_fields f WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
  )
    AND k.value=substr(w.value,2)
) IS NOT NULL;

-- absent key
WITH w(id,definition,field,value) AS (VALUES (?,?,?,?))
INSERT INTO quorate_lost(id)
SELECT NULL
FROM w
WHERE (
  SELECT k.execution_id
  FROM quorate_sorted_keys k
  WHERE k.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
  )
    AND k.value=substr(w.value,2)
    AND k.is_unique=1
) IS NOT NULL;

-- ack outbox
DELETE FROM outbox WHERE seq IN (?);

-- ack page
DELETE
FROM outbox
WHERE seq IN (SELECT value FROM json_each('['||?||']'))
  AND seq||':'||hex(
    CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$.id') END
  ) IN (SELECT value FROM json_each('["'||replace(?,',','","')||'"]'));

-- ack spawns
DELETE FROM spawns WHERE seq IN (?);

-- ahead
(?,?,?),(?,?,?);

-- ahead
INSERT INTO quorate_lost(id)
SELECT CAST(execution_id AS TEXT)
FROM quorate_inbox
WHERE seq>?1 AND parked=0 AND due<=?2 AND CAST(execution_id AS TEXT) IN (SELECT value FROM json_each(?3))
ON CONFLICT(id) DO NOTHING;

-- ahead
INSERT INTO quorate_lost(id)
SELECT NULL
FROM quorate_inbox
WHERE seq>?1 AND parked=0 AND due<=?2 AND CAST(execution_id AS TEXT) IN (SELECT value FROM json_each(?3));

-- any event
SELECT 1 AS found
WHERE EXISTS(SELECT 1 FROM quorate_inbox WHERE definition_id=?1 AND due=0 AND parked=0)
  OR EXISTS(
    SELECT 1
    FROM quorate_inbox
    WHERE execution_id=?2 AND (name IS NOT NULL OR due>0 OR parked=1) AND definition_id=?1 AND parked+0=0
  );

-- append
INSERT OR IGNORE INTO quorate_streams(execution_id,place,next_place,scope,token,entry,parent)
VALUES(
  ?2,?4,?5,
    (
      SELECT checkpoints
      FROM quorate_inbox
      WHERE seq=?1
        AND CAST(execution_id AS TEXT)=?2
        AND instr(event,?3)>0
        AND coalesce((SELECT token FROM quorate_streams WHERE execution_id=?2 ORDER BY place DESC LIMIT 1),'')=?7
    ),
    ?6,?8,nullif(?9,'')
);

-- append
WITH w(seq,id,fingerprint,place,next_place,token,behind,entry,parent) AS (VALUES (?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_streams(execution_id,place,next_place,scope,token,entry,parent)
SELECT w.id,w.place,w.next_place,i.checkpoints,w.token,w."entry",nullif(w.parent,'')
FROM w CROSS JOIN quorate_inbox i
WHERE i.seq=w.seq
  AND w.id IN ('',CAST(execution_id AS TEXT))
  AND instr(event,w.fingerprint)>0
  AND CASE
    WHEN w.behind='' THEN NOT EXISTS(SELECT 1 FROM quorate_streams WHERE execution_id=w.id)
    ELSE EXISTS(
      SELECT 1
      FROM (SELECT token FROM quorate_streams WHERE execution_id=w.id ORDER BY place DESC LIMIT 1) s
      WHERE s.token=w.behind
    )
  END
ON CONFLICT(execution_id,place) DO NOTHING
RETURNING token;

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
DELETE FROM quorate_sent WHERE token IN (?);

-- application
DELETE FROM quorate_streams WHERE execution_id=? AND place>=?;

-- application
DELETE FROM trace WHERE execution_id=?;

-- application
UPDATE quorate_replies SET data=? WHERE execution_id=? AND call_id=?;

-- application in a workspace
INSERT INTO quorate_ws_runs(tenant_id,workspace_id,id,position,rule,scope_key,status,fired_seq,next_attempt_at,body)
VALUES(
  ?1,?2,?3,
    COALESCE((SELECT position FROM quorate_ws_runs WHERE tenant_id=?1 AND workspace_id=?2 ORDER BY position DESC LIMIT 1),0)+1,?4,
    ?5,?6,?7,?8,?9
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
  WHERE definition_id=?3 AND seq>?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?2
) q;

-- backlog
SELECT seq AS seq,execution_id AS id
FROM quorate_inbox
WHERE definition_id=?3 AND seq>?1 AND due=0 AND parked=0
ORDER BY definition_id,seq
LIMIT ?2;

-- backlog
SELECT seq AS seq,id AS id
FROM (
  SELECT seq AS seq,execution_id AS id
  FROM quorate_inbox
  WHERE definition_id=?3 AND seq>?1 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?2
) q
WHERE id=?4;

-- cancel
DELETE FROM timers WHERE (execution_id,path) IN (VALUES (?,?));

-- cancel
WITH w(id,path) AS (VALUES (?,?))
DELETE
FROM timers
WHERE (execution_id,path) IN (SELECT w.id,w.path FROM w WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id));

-- cancels at ids
WITH v(x) AS (VALUES (substr(?,2)))
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM v CROSS JOIN quorate_inbox q
WHERE q.execution_id=v.x
  AND (name IS NOT NULL OR due>0 OR parked=1)
  AND q.parked+0=0
  AND q.due+0=1
  AND CASE
    WHEN q.slot>=0 AND instr(q.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
    WHEN instr(CAST(q.event AS TEXT),'"fleet:cancel"')>0
      THEN coalesce(
        CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='fleet:cancel',false
      )
    ELSE false
  END;

-- changed executions
DELETE FROM quorate_labels WHERE execution_id=? AND name=? AND value=?;

-- changed executions
SELECT l.execution_id AS id,l.name AS name,l.value AS version,
  (SELECT rtrim(e.quorate_list,'+') FROM executions e WHERE e.id=l.execution_id) AS status
FROM quorate_labels l
WHERE l.name IN (?)
ORDER BY l.name,l.value
LIMIT ?;

-- check
INSERT INTO quorate_lost(id) SELECT NULL WHERE changes()<>?1;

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
FROM quorate_inbox i
WHERE (SELECT e.definition_id FROM executions e WHERE e.id=i.execution_id LIMIT 1)<>i.definition_id
  AND i.definition_id NOT LIKE 'publisher:%';

-- check
SELECT count(*) AS n FROM executions WHERE quorate_listed<>version;

-- check
SELECT count(*) AS n FROM quorate_labels l WHERE (SELECT 1 FROM executions e WHERE e.id=l.execution_id LIMIT 1) IS NULL;

-- check
SELECT count(*) AS n FROM timers t WHERE (SELECT 1 FROM executions e WHERE e.id=t.execution_id LIMIT 1) IS NULL;

-- check
SELECT id AS id,count(*) OVER () AS n
FROM (
  SELECT CAST(id AS TEXT) AS id
  FROM executions
  WHERE CASE
    WHEN quorate_list IN ('RUNNING','RUNNING+')
      THEN CASE
        WHEN instr(CAST(data AS TEXT),'"wake"')>0
          THEN CASE
            WHEN json_valid(CAST(data AS TEXT)) THEN json_extract(CAST(data AS TEXT),'$."history"."quorate_workflow"."wake"')
          END IS NOT NULL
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
WITH w(id) AS (VALUES (?))
INSERT INTO quorate_lost(id)
SELECT NULL
FROM w
WHERE NOT NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id);

-- check
WITH w(id,at) AS (VALUES (?,?))
INSERT INTO quorate_lost(id)
SELECT NULL
FROM w
WHERE CASE
  WHEN w.at=0 THEN EXISTS(SELECT 1 FROM executions WHERE id=w.id)
  ELSE NOT EXISTS(
    SELECT 1
    FROM executions
    WHERE executions.id=w.id AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version)
  )
END;

-- check (sqlite)
SELECT count(*) AS n FROM executions WHERE NOT json_valid(data);

-- check (sqlite)
SELECT count(*) AS n FROM pragma_quick_check WHERE quick_check<>'ok';

-- checkpoint
WITH w(seq,id,fingerprint,name,revision,at,bytes,data) AS (VALUES (?,?,?,?,?,?,?,?))
INSERT INTO quorate_checkpoints(execution_id,scope,name,revision,stored_at,bytes,data)
SELECT w.id,i.checkpoints,w.name,w.revision,w.at,w.bytes,w.data
FROM w CROSS JOIN quorate_inbox i
WHERE i.seq=w.seq AND w.id IN ('',CAST(execution_id AS TEXT)) AND instr(event,w.fingerprint)>0
ON CONFLICT(execution_id,scope,name) DO UPDATE
SET revision=excluded.revision,stored_at=excluded.stored_at,bytes=excluded.bytes,data=excluded.data
WHERE quorate_checkpoints.revision>0 AND quorate_checkpoints.revision<excluded.revision;

-- checkpoints
WITH i AS (SELECT checkpoints AS scope FROM quorate_inbox WHERE seq=?1 AND execution_id=?2 AND instr(event,?3)>0)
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
INSERT INTO quorate_children(parent_id,place,child_id,finished,bytes,data)
VALUES (?,?,?,?,?,?)
ON CONFLICT(parent_id,place) DO UPDATE
SET child_id=excluded.child_id,finished=excluded.finished,bytes=excluded.bytes,data=excluded.data;

-- child
WITH w(id,place,child,finished,bytes,data) AS (VALUES (?,?,?,?,?,?))
INSERT INTO quorate_children(parent_id,place,child_id,finished,bytes,data)
SELECT w.id,w.place,w.child,w.finished,w.bytes,w.data
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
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
WITH w(definition,target,slot,due,reuse,own,merged,event) AS (VALUES (?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i
    WHERE i.execution_id=w.target
      AND i.name IS NULL
      AND instr(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND instr(i.event,',"kind":"start",') BETWEEN 1 AND instr(substr(i.event,2,200),char(123)) THEN true
          WHEN instr(CAST(i.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(i.event AS TEXT)) THEN json_extract(CAST(i.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN instr(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CASE
                WHEN json_valid(CAST(i.event AS TEXT)) THEN json_extract(CAST(i.event AS TEXT),'$."meta"."quorate_first_seq"')
              END
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN instr(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
          END
          FROM executions e
          WHERE e.id=w.target AND e.definition_id||''=w.definition
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c
            WHERE c.execution_id=w.target
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN instr(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CASE
                      WHEN json_valid(CAST(i.event AS TEXT))
                        THEN json_extract(CAST(i.event AS TEXT),'$."meta"."quorate_first_seq"')
                    END
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND instr(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(c.event,2,200),char(123))
                  THEN true
                WHEN instr(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(
                    CASE
                      WHEN json_valid(CAST(c.event AS TEXT)) THEN json_extract(CAST(c.event AS TEXT),'$."kind"')
                    END='fleet:cancel',
                      false
                  )
                ELSE false
              END
            LIMIT 1
          ) IS NOT NULL
        )
      END
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
        THEN CASE
          WHEN w.reuse<>'' THEN w.reuse='no'
          WHEN CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
            THEN false
          WHEN CASE
            WHEN instr(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."withdrawn_up_to"')
              END IS NOT NULL
            ELSE false
          END
            THEN NOT (
              (
                SELECT 1
                FROM quorate_inbox i
                WHERE i.execution_id=w.target AND i.name IS NULL AND instr(i.event,'"start"')>0 AND true
                LIMIT 1
              ) IS NOT NULL
            )
          ELSE true
        END
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN instr(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN CASE
                  WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."run_parked_by"')
                END IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN instr(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN CASE
              WHEN json_valid(CAST(e.data AS TEXT))
                THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"."cancelled"')
            END IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN instr(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN CASE
              WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_cancelled_late"')
            END IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c
            WHERE c.execution_id=w.target
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND instr(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(c.event,2,200),char(123))
                  THEN true
                WHEN instr(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(
                    CASE
                      WHEN json_valid(CAST(c.event AS TEXT)) THEN json_extract(CAST(c.event AS TEXT),'$."kind"')
                    END='fleet:cancel',
                      false
                  )
                ELSE false
              END
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e
    WHERE e.id=w.target AND e.definition_id||''=w.definition
    LIMIT 1
  ) IS NOT TRUE;

-- claim
WITH w(n,id,token,definition,target,slot,due,reuse,own,merged,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i
    WHERE i.execution_id=w.target
      AND i.name IS NULL
      AND instr(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND instr(i.event,',"kind":"start",') BETWEEN 1 AND instr(substr(i.event,2,200),char(123)) THEN true
          WHEN instr(CAST(i.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(i.event AS TEXT)) THEN json_extract(CAST(i.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN instr(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CASE
                WHEN json_valid(CAST(i.event AS TEXT)) THEN json_extract(CAST(i.event AS TEXT),'$."meta"."quorate_first_seq"')
              END
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN instr(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
          END
          FROM executions e
          WHERE e.id=w.target AND e.definition_id||''=w.definition
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c
            WHERE c.execution_id=w.target
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN instr(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CASE
                      WHEN json_valid(CAST(i.event AS TEXT))
                        THEN json_extract(CAST(i.event AS TEXT),'$."meta"."quorate_first_seq"')
                    END
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND instr(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(c.event,2,200),char(123))
                  THEN true
                WHEN instr(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(
                    CASE
                      WHEN json_valid(CAST(c.event AS TEXT)) THEN json_extract(CAST(c.event AS TEXT),'$."kind"')
                    END='fleet:cancel',
                      false
                  )
                ELSE false
              END
            LIMIT 1
          ) IS NOT NULL
        )
      END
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
            WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN instr(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN CASE
                  WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."run_parked_by"')
                END IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN instr(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN CASE
              WHEN json_valid(CAST(e.data AS TEXT))
                THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"."cancelled"')
            END IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN instr(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN CASE
              WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_cancelled_late"')
            END IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c
            WHERE c.execution_id=w.target
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND instr(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(c.event,2,200),char(123))
                  THEN true
                WHEN instr(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(
                    CASE
                      WHEN json_valid(CAST(c.event AS TEXT)) THEN json_extract(CAST(c.event AS TEXT),'$."kind"')
                    END='fleet:cancel',
                      false
                  )
                ELSE false
              END
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e
    WHERE e.id=w.target AND e.definition_id||''=w.definition
    LIMIT 1
  ) IS NOT TRUE
  AND (
    w.n IN (SELECT min(w.n) FROM w WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id) GROUP BY w.definition,w.target)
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
    FROM quorate_inbox i
    WHERE i.execution_id=w.target
      AND i.name IS NULL
      AND instr(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND instr(i.event,',"kind":"start",') BETWEEN 1 AND instr(substr(i.event,2,200),char(123)) THEN true
          WHEN instr(CAST(i.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(i.event AS TEXT)) THEN json_extract(CAST(i.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN instr(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CASE
                WHEN json_valid(CAST(i.event AS TEXT)) THEN json_extract(CAST(i.event AS TEXT),'$."meta"."quorate_first_seq"')
              END
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN instr(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
          END
          FROM executions e
          WHERE e.id=w.target AND e.definition_id||''=w.definition
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c
            WHERE c.execution_id=w.target
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN instr(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CASE
                      WHEN json_valid(CAST(i.event AS TEXT))
                        THEN json_extract(CAST(i.event AS TEXT),'$."meta"."quorate_first_seq"')
                    END
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND instr(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(c.event,2,200),char(123))
                  THEN true
                WHEN instr(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(
                    CASE
                      WHEN json_valid(CAST(c.event AS TEXT)) THEN json_extract(CAST(c.event AS TEXT),'$."kind"')
                    END='fleet:cancel',
                      false
                  )
                ELSE false
              END
            LIMIT 1
          ) IS NOT NULL
        )
      END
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
            WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN instr(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN CASE
                  WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."run_parked_by"')
                END IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN instr(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN CASE
              WHEN json_valid(CAST(e.data AS TEXT))
                THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"."cancelled"')
            END IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN instr(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN CASE
              WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_cancelled_late"')
            END IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c
            WHERE c.execution_id=w.target
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND instr(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(c.event,2,200),char(123))
                  THEN true
                WHEN instr(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(
                    CASE
                      WHEN json_valid(CAST(c.event AS TEXT)) THEN json_extract(CAST(c.event AS TEXT),'$."kind"')
                    END='fleet:cancel',
                      false
                  )
                ELSE false
              END
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e
    WHERE e.id=w.target AND e.definition_id||''=w.definition
    LIMIT 1
  ) IS NOT TRUE
  AND (w.n IN (SELECT min(w.n) FROM w WHERE true GROUP BY w.definition,w.target)) IS TRUE
ORDER BY w.n;

-- claim
WITH w(n,token,definition,target,slot,due,reuse,own,merged,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE NOT (
  (
    SELECT 1
    FROM quorate_inbox i
    WHERE i.execution_id=w.target
      AND i.name IS NULL
      AND instr(i.event,'"start"')>0
      AND CASE
        WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
        WHEN NOT CASE
          WHEN i.slot>=0 AND instr(i.event,',"kind":"start",') BETWEEN 1 AND instr(substr(i.event,2,200),char(123)) THEN true
          WHEN instr(CAST(i.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(i.event AS TEXT)) THEN json_extract(CAST(i.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          THEN false
        WHEN w.reuse='no' THEN true
        WHEN coalesce(
          CASE
            WHEN instr(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
              THEN CASE
                WHEN json_valid(CAST(i.event AS TEXT)) THEN json_extract(CAST(i.event AS TEXT),'$."meta"."quorate_first_seq"')
              END
          END,
            i.seq
        )<=(
          SELECT CASE
            WHEN instr(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
          END
          FROM executions e
          WHERE e.id=w.target AND e.definition_id||''=w.definition
          LIMIT 1
        )
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c
            WHERE c.execution_id=w.target
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>coalesce(
                CASE
                  WHEN instr(CAST(i.event AS TEXT),'"quorate_first_seq"')>0
                    THEN CASE
                      WHEN json_valid(CAST(i.event AS TEXT))
                        THEN json_extract(CAST(i.event AS TEXT),'$."meta"."quorate_first_seq"')
                    END
                END,
                  i.seq
              )
              AND CASE
                WHEN c.slot>=0 AND instr(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(c.event,2,200),char(123))
                  THEN true
                WHEN instr(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(
                    CASE
                      WHEN json_valid(CAST(c.event AS TEXT)) THEN json_extract(CAST(c.event AS TEXT),'$."kind"')
                    END='fleet:cancel',
                      false
                  )
                ELSE false
              END
            LIMIT 1
          ) IS NOT NULL
        )
      END
    LIMIT 1
  ) IS NOT NULL
)
  AND (
    SELECT CASE
      WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
        THEN CASE
          WHEN w.reuse<>'' THEN w.reuse='no'
          WHEN CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
            THEN false
          WHEN CASE
            WHEN instr(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."withdrawn_up_to"')
              END IS NOT NULL
            ELSE false
          END
            THEN NOT (
              (
                SELECT 1
                FROM quorate_inbox i
                WHERE i.execution_id=w.target AND i.name IS NULL AND instr(i.event,'"start"')>0 AND true
                LIMIT 1
              ) IS NOT NULL
            )
          ELSE true
        END
      ELSE CASE
        WHEN w.reuse='no' THEN true
        WHEN NOT (
          CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
            OR CASE
              WHEN instr(CAST(e.data AS TEXT),'"run_parked_by"')>0
                THEN CASE
                  WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."run_parked_by"')
                END IS NOT NULL
              ELSE false
            END
        )
          THEN false
        WHEN w.reuse=''
          AND NOT CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
          AND CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
          THEN true
        WHEN CASE
          WHEN instr(CAST(e.data AS TEXT),'"cancelled"')>0
            THEN CASE
              WHEN json_valid(CAST(e.data AS TEXT))
                THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"."cancelled"')
            END IS NOT NULL
          ELSE false
        END
          THEN false
        WHEN CASE
          WHEN instr(CAST(e.data AS TEXT),'"quorate_cancelled_late"')>0
            THEN CASE
              WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_cancelled_late"')
            END IS NOT NULL
          ELSE false
        END
          THEN false
        ELSE NOT (
          (
            SELECT 1
            FROM quorate_inbox c
            WHERE c.execution_id=w.target
              AND (c.name IS NOT NULL OR c.due>0 OR c.parked=1)
              AND c.due-0 IN (1,2)
              AND c.parked-0=0
              AND c.definition_id||''=w.definition
              AND c.seq-0>0
              AND CASE
                WHEN c.slot>=0 AND instr(c.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(c.event,2,200),char(123))
                  THEN true
                WHEN instr(CAST(c.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(
                    CASE
                      WHEN json_valid(CAST(c.event AS TEXT)) THEN json_extract(CAST(c.event AS TEXT),'$."kind"')
                    END='fleet:cancel',
                      false
                  )
                ELSE false
              END
            LIMIT 1
          ) IS NOT NULL
        )
      END
    END
    FROM executions e
    WHERE e.id=w.target AND e.definition_id||''=w.definition
    LIMIT 1
  ) IS NOT TRUE
  AND (SELECT s.token FROM quorate_sent s WHERE s.token BETWEEN w.token||'0' AND w.token||'1' ORDER BY s.token LIMIT 1) IS NULL
ORDER BY w.n;

-- claim form
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
VALUES(?1,?2,?3,?4)
ON CONFLICT(execution_id,call_id,expires) DO UPDATE
SET data=excluded.data
WHERE quorate_replies.data=excluded.data;

-- clock (rqlite)
SELECT CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) AS now;

-- clock (sqlite)
SELECT CAST(?1 AS BIGINT)/1000 AS now;

-- count
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM quorate_labels l CROSS JOIN executions e
  WHERE e.id=l.execution_id AND l.name=? AND l.value=? AND e.definition_id=? AND l.execution_id<x''
  LIMIT ?
) q;

-- count
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM quorate_labels l CROSS JOIN executions e
  WHERE e.id=l.execution_id AND l.name=? AND l.value=? AND l.execution_id<x''
  LIMIT ?
) q;

-- count
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=? AND f.field=? AND f.ready=1
      ORDER BY f.is_unique DESC
      LIMIT 1
    )
    AND (l.value,l.execution_id)>(?,?)
    AND l.value<?
    AND e.definition_id=?
    AND l.execution_id<x''
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
              FROM executions u
              WHERE u.id=t.execution_id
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
  FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=? AND f.field=? AND f.ready=1
      ORDER BY f.is_unique DESC
      LIMIT 1
    )
    AND l.value>=?
    AND (l.value,l.execution_id)<(?,?)
    AND e.definition_id=?
    AND l.execution_id<x''
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
              FROM executions u
              WHERE u.id=t.execution_id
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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<? AND p.id>=? ORDER BY p.id LIMIT ?
  )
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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.quorate_moved>? AND p.quorate_moved<? AND p.id<? AND p.id>=?
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved>?
      AND p.quorate_moved<?
      AND (p.quorate_moved<? OR p.commit_token<?)
      AND p.id<x''
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('CANCELLED'),('CANCELLED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('DONE'),('DONE+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.quorate_moved>? AND p.quorate_moved<? AND p.id<? AND p.id>=?
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved>?
      AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      AND p.id<x''
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.quorate_moved>? AND p.quorate_moved<? AND p.id<x''
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM quorate_labels g CROSS JOIN executions p
    WHERE g.name='.edited:'||d.x
      AND g.value>=k.y||?
      AND g.value<k.y||';'
      AND p.id=g.execution_id
      AND p.definition_id||''=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved<=?
      AND p.id<x''
    ORDER BY g.value,g.execution_id
    LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('PENDING'),('PENDING+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('RUNNING'),('RUNNING+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  LIMIT ?
) q;

-- count
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('SUSPENDED'),('SUSPENDED+'))
SELECT count(*) AS n
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  LIMIT ?
) q;

-- count earlier jobs
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN instr(h.data,'"CANCELLED"')=0 THEN h.ending
    ELSE lower(CASE WHEN json_valid(CAST(h.data AS TEXT)) THEN json_extract(CAST(h.data AS TEXT),'$."status"') END)
  END AS state
  FROM quorate_history h
  WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0
  ORDER BY h.finished DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count earlier jobs
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT h.ending AS state
  FROM quorate_history h
  WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0
  ORDER BY h.finished DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count events
SELECT seq AS n FROM sqlite_sequence WHERE name='quorate_inbox';

-- count jobs
SELECT r.state AS state,count(*) AS n
FROM (
  SELECT q.seq AS seq,q.due AS due,q.definition_id AS definition,q.execution_id AS id,
    CASE
      WHEN NOT (q.attempts+q.retry_at+q.parked=0 AND coalesce(q.error,'')='' AND q.name IS NULL) THEN NULL
      WHEN (q.due IN (1,2) OR q.parked=1)
        AND NOT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CASE
                WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN CASE
                          WHEN json_valid(CAST(w.data AS TEXT))
                            THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                        END IS NOT NULL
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
              WHEN instr(q.error,'running since ')>0
                THEN (
                  SELECT l
                  FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                  WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                    AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
  WHERE due=0 AND parked=0 AND definition_id=substr(?4,2) AND seq<?3
  ORDER BY q.definition_id DESC,q.seq DESC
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CASE
                WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN CASE
                          WHEN json_valid(CAST(w.data AS TEXT))
                            THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                        END IS NOT NULL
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
              WHEN instr(q.error,'running since ')>0
                THEN (
                  SELECT l
                  FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                  WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                    AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CASE
                WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN CASE
                          WHEN json_valid(CAST(w.data AS TEXT))
                            THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                        END IS NOT NULL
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
              WHEN instr(q.error,'running since ')>0
                THEN (
                  SELECT l
                  FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                  WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                    AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CASE
                WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN CASE
                          WHEN json_valid(CAST(w.data AS TEXT))
                            THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                        END IS NOT NULL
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
              WHEN instr(q.error,'running since ')>0
                THEN (
                  SELECT l
                  FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                  WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                    AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=1
  ORDER BY q.definition_id DESC,q.seq DESC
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CASE
                WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN CASE
                          WHEN json_valid(CAST(w.data AS TEXT))
                            THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                        END IS NOT NULL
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
              WHEN instr(q.error,'running since ')>0
                THEN (
                  SELECT l
                  FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                  WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                    AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=2
  ORDER BY q.definition_id DESC,q.seq DESC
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CASE
                WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN CASE
                          WHEN json_valid(CAST(w.data AS TEXT))
                            THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                        END IS NOT NULL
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
              WHEN instr(q.error,'running since ')>0
                THEN (
                  SELECT l
                  FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                  WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                    AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=3
  ORDER BY q.definition_id DESC,q.seq DESC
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
        THEN NULL
      WHEN NOT coalesce(
        (
          SELECT CASE
            WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
              THEN q.seq<=CASE
                WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
              END
                AND NOT (
                  q.exhausted_after>0
                    AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                    AND CASE
                      WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                        THEN CASE
                          WHEN json_valid(CAST(w.data AS TEXT))
                            THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                        END IS NOT NULL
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
              WHEN instr(q.error,'running since ')>0
                THEN (
                  SELECT l
                  FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                  WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                    AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=4
  ORDER BY q.definition_id DESC,q.seq DESC
  LIMIT 1001
) r
GROUP BY r.state;

-- count jobs exactly
SELECT lower(rtrim(?2,'+')) AS state,count(*) AS n
FROM (
  SELECT 1 AS one
  FROM executions e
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
  WHERE due=0 AND parked=0 AND definition_id=substr(?4,2) AND seq<?3
  ORDER BY q.definition_id DESC,q.seq DESC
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=1
  ORDER BY q.definition_id DESC,q.seq DESC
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=2
  ORDER BY q.definition_id DESC,q.seq DESC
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=3
  ORDER BY q.definition_id DESC,q.seq DESC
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=4
  ORDER BY q.definition_id DESC,q.seq DESC
  LIMIT 100001
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN e.quorate_list IN ('RUNNING','RUNNING+')
      AND coalesce(
        CASE WHEN json_valid(e.quorate_summary) THEN json_extract(e.quorate_summary,'$[1]') END,''
      ) LIKE '%;v='||e.version
      THEN 'running'
    WHEN NOT CASE
      WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
        THEN CASE
          WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
        END IS NOT NULL
      ELSE false
    END
      THEN ''
    WHEN e.quorate_list IN ('SUSPENDED','SUSPENDED+')
      AND CASE
        WHEN instr(CAST(e.data AS TEXT),'"halted_by"')>0
          THEN CASE
            WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."halted_by"')
          END IS NOT NULL
        ELSE false
      END
      THEN 'parked'
    ELSE lower(rtrim(e.quorate_list,'+'))
  END AS state
  FROM executions e
  WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
  ORDER BY e.quorate_moved DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN instr(h.data,'"CANCELLED"')=0 THEN h.ending
    ELSE lower(CASE WHEN json_valid(CAST(h.data AS TEXT)) THEN json_extract(CAST(h.data AS TEXT),'$."status"') END)
  END AS state
  FROM quorate_history h
  WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0
  ORDER BY h.finished DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count jobs exactly
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT h.ending AS state
  FROM quorate_history h
  WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0
  ORDER BY h.finished DESC
  LIMIT ?3
) s
GROUP BY s.state;

-- count on a shelf
SELECT lower(rtrim(?2,'+')) AS state,count(*) AS n
FROM (
  SELECT 1 AS one
  FROM executions e
  WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
  ORDER BY e.quorate_moved DESC
  LIMIT ?3
) s;

-- count on a shelf
SELECT s.state AS state,count(*) AS n
FROM (
  SELECT CASE
    WHEN e.quorate_list IN ('RUNNING','RUNNING+')
      AND coalesce(
        CASE WHEN json_valid(e.quorate_summary) THEN json_extract(e.quorate_summary,'$[1]') END,''
      ) LIKE '%;v='||e.version
      THEN 'running'
    WHEN NOT CASE
      WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
        THEN CASE
          WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
        END IS NOT NULL
      ELSE false
    END
      THEN ''
    WHEN e.quorate_list IN ('SUSPENDED','SUSPENDED+')
      AND CASE
        WHEN instr(CAST(e.data AS TEXT),'"halted_by"')>0
          THEN CASE
            WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."halted_by"')
          END IS NOT NULL
        ELSE false
      END
      THEN 'parked'
    ELSE lower(rtrim(e.quorate_list,'+'))
  END AS state
  FROM executions e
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
  WHERE due=0 AND parked=0 AND definition_id=substr(?4,2) AND seq<?3
  ORDER BY q.definition_id DESC,q.seq DESC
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=1
  ORDER BY q.definition_id DESC,q.seq DESC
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=2
  ORDER BY q.definition_id DESC,q.seq DESC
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=3
  ORDER BY q.definition_id DESC,q.seq DESC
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
        SELECT CASE
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
          AND NOT coalesce(
            (
              SELECT CASE
                WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN q.seq<=CASE
                    WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END
                    AND NOT (
                      q.exhausted_after>0
                        AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                        AND CASE
                          WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                            THEN CASE
                              WHEN json_valid(CAST(w.data AS TEXT))
                                THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                            END IS NOT NULL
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
                      WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                        THEN CASE
                          WHEN json_valid(CAST(x.data AS TEXT))
                            THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                        END IS NOT NULL
                      ELSE false
                    END
                      OR CASE
                        WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                          THEN CASE
                            WHEN json_valid(CAST(x.data AS TEXT))
                              THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                          END IS NOT NULL
                        ELSE false
                      END
                  )
                ELSE CASE
                  WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
                    END IS NOT NULL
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
          WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
          WHEN instr(CAST(q.event AS TEXT),'"start"')>0
            THEN coalesce(
              CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
            )
          ELSE false
        END
    )
      THEN CASE
        WHEN q.parked=1 THEN 'parked'
        WHEN (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND seq<?3
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=4
  ORDER BY q.definition_id DESC,q.seq DESC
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
  id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data
)
VALUES(?1,?2,?9,?3,?4,?5,?6,?9,?7,?8)
ON CONFLICT(id) DO NOTHING;

-- create
WITH w(id,definition,token,created,moved,list,summary,data,stored) AS (VALUES (?,?,?,?,?,?,?,?,?))
INSERT INTO executions(
  id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data
)
SELECT w.id,w.definition,w.stored,w.token,w.created,w.moved,w.list,w.stored,w.summary,w.data
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
ON CONFLICT(id) DO NOTHING;

-- create
WITH w(id,definition,token,created,moved,list,summary,data,stored) AS (VALUES (?,?,?,?,?,?,?,?,?))
INSERT INTO executions(
  id,definition_id,version,commit_token,quorate_created,quorate_moved,quorate_list,quorate_listed,quorate_summary,data
)
SELECT w.id,w.definition,w.stored,w.token,w.created,w.moved,w.list,w.stored,w.summary,w.data
FROM w
WHERE true
ON CONFLICT(id) DO NOTHING;

-- database file (sqlite)
SELECT file AS file FROM pragma_database_list WHERE name='main';

-- declare key
DELETE
FROM quorate_fields
WHERE is_unique=0 AND (definition_id,field) IN (SELECT definition_id,field FROM quorate_fields WHERE name=? AND is_unique=1);

-- declare key
DELETE
FROM quorate_keys_checked
WHERE name IN (
  SELECT f.name
  FROM quorate_fields f
  WHERE EXISTS(SELECT 1 FROM sqlite_master WHERE type='trigger' AND name='quorate_keys_inserted' AND instr(sql,'json_each')=0)
);

-- declare key
DELETE
FROM quorate_keys_checked
WHERE name NOT IN (SELECT name FROM quorate_fields UNION ALL SELECT name FROM quorate_sorted_fields);

-- declare key
DELETE
FROM quorate_sorted_fields
WHERE is_unique=0
  AND (definition_id,field) IN (SELECT definition_id,field FROM quorate_sorted_fields WHERE name=? AND is_unique=1);

-- declare key
DELETE FROM quorate_fields WHERE definition_id=? AND field=?;

-- declare key
DELETE FROM quorate_keys_checked WHERE name IN (SELECT f.name FROM quorate_sorted_fields f WHERE false);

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
  FROM sqlite_master
  WHERE type='trigger' AND name IN ('quorate_keys_inserted','quorate_keys_updated','quorate_keys_deleted')
)=3;

-- declare key
UPDATE quorate_fields SET ready=1 WHERE name=?;

-- declare key
UPDATE quorate_sorted_fields
SET ready=0,name=substr(name,1,13)||?
WHERE NOT (
  SELECT count(*)
  FROM sqlite_master
  WHERE type='trigger'
    AND name IN (
      'quorate_sorted_keys_inserted','quorate_sorted_keys_updated','quorate_sorted_keys_deleted','quorate_sorted_keys_stored'
    )
)=4;

-- declare key
UPDATE quorate_sorted_fields SET ready=1 WHERE name=?;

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
WHERE quorate_inbox.seq=w.seq
  AND w.id IN ('',CAST(execution_id AS TEXT))
  AND instr(event,w.fingerprint)>0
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

-- delayed events (rqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=? AND (name IS NOT NULL OR due>0 OR parked=1) AND parked=0
ORDER BY seq
LIMIT 1000;

-- delayed events (sqlite)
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
FROM quorate_inbox
WHERE due>0 AND parked=0 AND due>1 AND due<3
ORDER BY due,seq
LIMIT ?;

-- delete
DELETE FROM quorate_history WHERE execution_id IN (?) AND ending='spared';

-- delete
WITH w(id) AS (VALUES (?))
INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,data)
SELECT w.id,'spared',0,'',0,''
FROM w
WHERE (SELECT 1 FROM quorate_history h WHERE h.execution_id=w.id LIMIT 1)=1;

-- delete
WITH w(id,at) AS (VALUES (?,?))
DELETE
FROM executions
WHERE id IN (SELECT w.id FROM w)
  AND EXISTS(SELECT 1 FROM w WHERE w.id=executions.id AND w.at IN (version||':'||commit_token,CAST(version AS TEXT)));

-- delete
WITH w(id,at,receipt) AS (VALUES (?,?,?))
INSERT INTO quorate_sent(token)
SELECT w.receipt
FROM w CROSS JOIN executions e
WHERE e.id=w.id AND w.at IN (e.version||':'||e.commit_token,CAST(e.version AS TEXT))
ON CONFLICT(token) DO NOTHING;

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM processed_events
WHERE true AND execution_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_children
WHERE true AND parent_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_history
WHERE ending='done' AND execution_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_history
WHERE true AND execution_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_inbox
WHERE (execution_id IN (SELECT w.id FROM w)) IS TRUE
  AND seq IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_labels
WHERE true AND execution_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_received
WHERE true AND execution_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_replies
WHERE true AND execution_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_sent
WHERE true AND token IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM quorate_streams
WHERE true AND execution_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM timers
WHERE true AND execution_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete
WITH w(own,id) AS (VALUES (?,?))
DELETE
FROM trace
WHERE true AND execution_id IN (SELECT w.own FROM w WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL);

-- delete earlier job
DELETE FROM quorate_history WHERE execution_id=substr(?,2) AND ending=? AND place=? AND finished+0=?;

-- delete earlier jobs
DELETE FROM quorate_history WHERE execution_id=?1 AND (SELECT 1 FROM executions e WHERE e.id=?2 LIMIT 1) IS NULL;

-- delete timer
DELETE FROM timers WHERE (execution_id,path,fire_at) IN (VALUES (?,?,?));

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
WHERE definition_id=?1
  AND execution_id IN (
    SELECT execution_id
    FROM quorate_changes
    WHERE definition_id=?1
      AND seq<(SELECT 9223372036854775807 WHERE NOT EXISTS(SELECT 1 FROM quorate_watched WHERE definition_id=?1))
    ORDER BY seq
    LIMIT ?2
  );

-- disable watch
DELETE FROM quorate_marks WHERE definition_id=?1;

-- disable watch
DELETE FROM quorate_watched WHERE definition_id=?1;

-- discard message
DELETE
FROM outbox
WHERE seq=? AND seq||':'||hex(CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$.id') END)=?;

-- drop
WITH w(seq,id,fingerprint,version,token,call_id,expires) AS (VALUES (?,?,?,?,?,?,?))
DELETE
FROM quorate_inbox
WHERE seq IN (
  SELECT i.seq
  FROM w CROSS JOIN quorate_inbox i ON i.seq=w.seq AND w.id IN ('',CAST(execution_id AS TEXT)) AND instr(event,w.fingerprint)>0
  WHERE CASE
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
    ELSE (SELECT 1 FROM quorate_replies r WHERE r.execution_id=w.id AND r.call_id=w.call_id AND r.expires+0=w.expires) IS NOT NULL
  END
);

-- due events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,execution_id,name
  FROM quorate_inbox
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?3
) q;

-- due events
SELECT count(*) AS n,sum(CASE WHEN q.retry_at>?1 THEN 1 ELSE 0 END) AS held,
  sum(CASE WHEN q.retry_at>?1 AND q.attempts>0 THEN 1 ELSE 0 END) AS retrying,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,slot,due,attempts,retry_at,error
  FROM quorate_inbox
  WHERE definition_id=?2 AND seq>0 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?3
) q;

-- due events
SELECT q.seq AS seq
FROM (
  SELECT seq,execution_id,name
  FROM quorate_inbox
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT ?3
) q
WHERE q.execution_id=?4 AND q.name IS NULL;

-- due events (rqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE seq IN (?) AND due+0=0 AND parked+0=0
ORDER BY seq;

-- due events (sqlite)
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
INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,job_key,parent,behalf,data)
VALUES(
  ?1,?2,
    max(
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=?1 AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0
      ),
        coalesce(
          (SELECT m.place FROM quorate_history m WHERE m.execution_id=?1 AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
        )
    )+1,
    ?3,?4,nullif(?5,''),nullif(?6,''),nullif(?7,''),?8
);

-- earlier job
WITH w(id,ending,definition,finished,job_key,parent,behalf,data) AS (VALUES (?,?,?,?,?,?,?,?))
INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,job_key,parent,behalf,data)
SELECT w.id,w.ending,
  max(
    coalesce(
      (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0
    ),
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
      )
  )+1,
  w.definition,w.finished,nullif(w.job_key,''),nullif(w.parent,''),nullif(w.behalf,''),w.data
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id);

-- earlier job
WITH w(id,ending,definition,finished,job_key,parent,behalf,data) AS (VALUES (?,?,?,?,?,?,?,?))
INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,job_key,parent,behalf,data)
SELECT w.id,w.ending,
  max(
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
INSERT INTO outbox(target_id,event) VALUES (?,?);

-- emit
WITH w(n,id,target,event) AS (VALUES (?,?,?,?))
INSERT INTO outbox(target_id,event)
SELECT w.target,w.event
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
ORDER BY w.n;

-- enable watch
DELETE
FROM quorate_marks
WHERE definition_id IN (
  SELECT w.definition_id
  FROM quorate_watched w
  WHERE NOT (
    (
      SELECT count(*)
      FROM sqlite_master
      WHERE type='trigger'
        AND name IN ('quorate_watch_inserted','quorate_watch_updated','quorate_watch_deleted','quorate_watch_moved')
    )=4
  )
);

-- enable watch
DELETE FROM quorate_marks WHERE definition_id=?1 AND NOT EXISTS(SELECT 1 FROM quorate_watched WHERE definition_id=?1);

-- enable watch
INSERT INTO quorate_watched(definition_id,tx,trimmed) VALUES(?1,0,0) ON CONFLICT(definition_id) DO NOTHING;

-- end of change
UPDATE trace SET entry=?1 WHERE execution_id=?2 AND entry IN (?1,?3);

-- end of stream
SELECT (SELECT CASE WHEN CAST(execution_id AS TEXT)=?2 THEN instr(event,?3) END FROM quorate_inbox WHERE seq=?1) AS found,
  (SELECT next_place FROM quorate_streams WHERE execution_id=?2 ORDER BY place DESC LIMIT 1) AS place,
  (SELECT token FROM quorate_streams WHERE execution_id=?2 ORDER BY place DESC LIMIT 1) AS behind,
  (SELECT token FROM quorate_streams WHERE execution_id=?2 AND place=?4) AS token;

-- erase
DELETE FROM quorate_history WHERE behalf IN (?);

-- erase
DELETE FROM quorate_history WHERE parent IN (?);

-- erase
DELETE FROM quorate_sent WHERE token IN (?);

-- erase
INSERT INTO quorate_sent(token) VALUES (?) ON CONFLICT(token) DO NOTHING;

-- erase
UPDATE trace SET entry=? WHERE execution_id=? AND idx=? AND entry=?;

-- erase
WITH w(id,created) AS (VALUES (?,?))
DELETE
FROM executions
WHERE id IN (SELECT w.id FROM w) AND EXISTS(SELECT 1 FROM w WHERE w.id=executions.id AND w.created=quorate_created);

-- erase
WITH w(id,parent) AS (VALUES (?,?))
UPDATE quorate_streams
SET entry='',parent=NULL,scope=0
WHERE parent IS NOT NULL AND (parent,execution_id) IN (SELECT w.parent,w.id FROM w);

-- erase
WITH w(seq,id) AS (VALUES (?,?))
DELETE
FROM outbox
WHERE seq IN (
  SELECT w.seq
  FROM w
  WHERE (
    SELECT CASE
      WHEN substr(CAST(q.event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
        THEN substr(substr(CAST(q.event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(q.event AS TEXT),19+1,7801),'"'),0)-1)
    END
    FROM outbox q
    WHERE q.seq=w.seq
  )=w.id
);

-- erase
WITH w(seq,id) AS (VALUES (?,?))
DELETE
FROM quorate_inbox
WHERE seq IN (SELECT w.seq FROM w WHERE (SELECT CAST(q.execution_id AS TEXT) FROM quorate_inbox q WHERE q.seq=w.seq)=w.id);

-- erase
WITH w(seq,id) AS (VALUES (?,?))
DELETE
FROM spawns
WHERE seq IN (SELECT w.seq FROM w WHERE (SELECT CAST(q.parent_id AS TEXT) FROM spawns q WHERE q.seq=w.seq)=w.id);

-- erased children
SELECT child_id AS id,place AS place FROM quorate_children WHERE parent_id=? AND place>? ORDER BY place LIMIT 1000;

-- erased children
SELECT execution_id AS id,value AS parent
FROM quorate_labels
WHERE name='.parent' AND (value,execution_id)>(substr(?,2),substr(?,2)) AND value<substr(?,2)
ORDER BY value,execution_id
LIMIT 5000;

-- erased children
SELECT execution_id AS id,value AS parent
FROM quorate_labels
WHERE name='.parent' AND value IN (?)
ORDER BY value,execution_id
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
    WHEN instr(event,'"parent":')>0 AND json_valid(CAST(event AS TEXT))
      THEN CASE
        WHEN json_extract(CAST(event AS TEXT),'$.kind')='start' THEN json_extract(CAST(event AS TEXT),'$.meta.parent.ID')
      END
  END AS parent,
  parked AS parked,CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"fleet:wake"%' THEN 1 END AS wake,
  CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,
  CASE
    WHEN CASE
      WHEN instr(CAST(event AS TEXT),'"quorate_calling_run"')>0
        THEN CASE
          WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$."meta"."quorate_calling_run"')
        END IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN instr(CAST(event AS TEXT),'"quorate_on_behalf_of"')>0 AND json_valid(CAST(event AS TEXT))
      THEN json_extract(CAST(event AS TEXT),'$.meta.quorate_on_behalf_of')
  END AS behalf
FROM quorate_inbox
WHERE (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?);

-- erased events
SELECT seq AS seq,execution_id AS id,definition_id AS definition,
  CASE
    WHEN instr(event,'"parent":')>0 AND json_valid(CAST(event AS TEXT))
      THEN CASE
        WHEN json_extract(CAST(event AS TEXT),'$.kind')='start' THEN json_extract(CAST(event AS TEXT),'$.meta.parent.ID')
      END
  END AS parent,
  parked AS parked,CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"fleet:wake"%' THEN 1 END AS wake,
  CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,
  CASE
    WHEN CASE
      WHEN instr(CAST(event AS TEXT),'"quorate_calling_run"')>0
        THEN CASE
          WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$."meta"."quorate_calling_run"')
        END IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN instr(CAST(event AS TEXT),'"quorate_on_behalf_of"')>0 AND json_valid(CAST(event AS TEXT))
      THEN json_extract(CAST(event AS TEXT),'$.meta.quorate_on_behalf_of')
  END AS behalf
FROM quorate_inbox
WHERE due=0 AND parked=0 AND definition_id=substr(?2,2) AND seq>?1
ORDER BY definition_id,seq
LIMIT 1000;

-- erased events
SELECT seq AS seq,execution_id AS id,definition_id AS definition,
  CASE
    WHEN instr(event,'"parent":')>0 AND json_valid(CAST(event AS TEXT))
      THEN CASE
        WHEN json_extract(CAST(event AS TEXT),'$.kind')='start' THEN json_extract(CAST(event AS TEXT),'$.meta.parent.ID')
      END
  END AS parent,
  parked AS parked,CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"fleet:wake"%' THEN 1 END AS wake,
  CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,
  CASE
    WHEN CASE
      WHEN instr(CAST(event AS TEXT),'"quorate_calling_run"')>0
        THEN CASE
          WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$."meta"."quorate_calling_run"')
        END IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN instr(CAST(event AS TEXT),'"quorate_on_behalf_of"')>0 AND json_valid(CAST(event AS TEXT))
      THEN json_extract(CAST(event AS TEXT),'$.meta.quorate_on_behalf_of')
  END AS behalf
FROM quorate_inbox
WHERE due>0 AND parked=0 AND due=?2 AND seq>?1
ORDER BY due,seq
LIMIT 1000;

-- erased events
SELECT seq AS seq,execution_id AS id,definition_id AS definition,
  CASE
    WHEN instr(event,'"parent":')>0 AND json_valid(CAST(event AS TEXT))
      THEN CASE
        WHEN json_extract(CAST(event AS TEXT),'$.kind')='start' THEN json_extract(CAST(event AS TEXT),'$.meta.parent.ID')
      END
  END AS parent,
  parked AS parked,CASE WHEN due=1 AND substr(CAST(event AS TEXT),1,80) LIKE '%"kind":"fleet:wake"%' THEN 1 END AS wake,
  CASE WHEN substr(CAST(event AS TEXT),8,32)<>CAST(execution_id AS TEXT) THEN 1 END AS chosen,
  CASE
    WHEN CASE
      WHEN instr(CAST(event AS TEXT),'"quorate_calling_run"')>0
        THEN CASE
          WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$."meta"."quorate_calling_run"')
        END IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN instr(CAST(event AS TEXT),'"quorate_on_behalf_of"')>0 AND json_valid(CAST(event AS TEXT))
      THEN json_extract(CAST(event AS TEXT),'$.meta.quorate_on_behalf_of')
  END AS behalf
FROM quorate_inbox
WHERE parked=1 AND seq>?1
ORDER BY seq
LIMIT 1000;

-- erased executions
SELECT id AS id,definition_id AS definition,quorate_created AS created,quorate_list AS list,
  (SELECT l.value FROM quorate_labels l WHERE l.execution_id=CAST(executions.id AS TEXT) AND l.name='.parent') AS parent,
  CASE WHEN CAST(data AS TEXT) LIKE '%"running_children"%' THEN 1 END AS children,
  CASE
    WHEN CASE
      WHEN instr(CAST(data AS TEXT),'"quorate_parent_mark"')>0
        THEN CASE
          WHEN json_valid(CAST(data AS TEXT)) THEN json_extract(CAST(data AS TEXT),'$."history"."quorate_parent_mark"')
        END IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS chosen,
  CASE
    WHEN CASE
      WHEN instr(CAST(data AS TEXT),'"quorate_calling_runs"')>0
        THEN CASE
          WHEN json_valid(CAST(data AS TEXT)) THEN json_extract(CAST(data AS TEXT),'$."history"."quorate_calling_runs"')
        END IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS called,
  CASE
    WHEN instr(CAST(data AS TEXT),'"quorate_on_behalf_of"')>0 AND json_valid(CAST(data AS TEXT))
      THEN json_extract(CAST(data AS TEXT),'$.history.quorate_on_behalf_of')
  END AS behalf,
  CASE
    WHEN CASE
      WHEN instr(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
        THEN CASE
          WHEN json_valid(CAST(executions.data AS TEXT))
            THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_workflow"')
        END IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS run,
  CASE
    WHEN CASE
      WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
        THEN CASE
          WHEN json_valid(CAST(executions.data AS TEXT))
            THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
        END IS NOT NULL
      ELSE false
    END
      THEN 1
  END AS reusable
FROM executions
WHERE id IN (?);

-- erased ids
SELECT DISTINCT execution_id AS id,parent AS parent,behalf AS behalf FROM quorate_history WHERE execution_id IN (?);

-- erased ids
SELECT behalf AS id
FROM quorate_history
WHERE behalf IS NOT NULL AND behalf>=substr(?,2) AND behalf<substr(?,2)
ORDER BY behalf
LIMIT 1000;

-- erased ids
SELECT behalf AS id FROM quorate_history WHERE behalf IS NOT NULL AND behalf=? LIMIT 1;

-- erased ids
SELECT execution_id AS id
FROM quorate_history
WHERE true AND execution_id>=substr(?,2) AND execution_id<substr(?,2)
ORDER BY execution_id
LIMIT 1000;

-- erased ids
SELECT execution_id AS id
FROM quorate_inbox
WHERE (name IS NOT NULL OR due>0 OR parked=1) AND execution_id>=substr(?,2) AND execution_id<substr(?,2)
ORDER BY execution_id
LIMIT 1000;

-- erased ids
SELECT execution_id AS id
FROM quorate_received
WHERE true AND execution_id>=substr(?,2) AND execution_id<substr(?,2)
ORDER BY execution_id
LIMIT 1000;

-- erased ids
SELECT execution_id AS id
FROM quorate_replies
WHERE true AND execution_id>=substr(?,2) AND execution_id<substr(?,2)
ORDER BY execution_id
LIMIT 1000;

-- erased ids
SELECT execution_id AS id
FROM quorate_streams
WHERE true AND execution_id>=substr(?,2) AND execution_id<substr(?,2)
ORDER BY execution_id
LIMIT 1000;

-- erased ids
SELECT execution_id AS id
FROM trace
WHERE true AND execution_id>=substr(?,2) AND execution_id<substr(?,2)
ORDER BY execution_id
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
SELECT id AS id FROM executions WHERE true AND id=? LIMIT 1;

-- erased ids
SELECT id AS id FROM executions WHERE true AND id>=substr(?,2) AND id<substr(?,2) ORDER BY id LIMIT 1000;

-- erased ids
SELECT parent AS id
FROM quorate_history
WHERE parent IS NOT NULL AND parent>=substr(?,2) AND parent<substr(?,2)
ORDER BY parent
LIMIT 1000;

-- erased ids
SELECT parent AS id FROM quorate_history WHERE parent IS NOT NULL AND parent=? LIMIT 1;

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
DELETE FROM quorate_erasing WHERE (target,execution_id) IN (SELECT * FROM (VALUES (?,?)));

-- erasing
INSERT INTO quorate_erasing(target,chosen,execution_id) VALUES (?,?,?) ON CONFLICT DO NOTHING;

-- errors
WITH RECURSIVE g(error) AS (
  SELECT (SELECT l.value FROM quorate_labels l WHERE l.name='.error' AND l.value>'' ORDER BY l.value LIMIT 1)
  UNION ALL
  SELECT (SELECT l.value FROM quorate_labels l WHERE l.name='.error' AND l.value>g.error ORDER BY l.value LIMIT 1)
  FROM g
  WHERE g.error IS NOT NULL
)
SELECT g.error AS error,
  (
    SELECT count(*)
    FROM (
      SELECT 1 FROM quorate_labels l WHERE l.name='.error' AND l.value BETWEEN g.error AND g.error ORDER BY l.value LIMIT 1001
    ) c
  ) AS n
FROM g
WHERE g.error IS NOT NULL
LIMIT ?;

-- errors of jobs
SELECT e.quorate_summary AS summary,
  (SELECT l.value FROM quorate_labels l WHERE l.execution_id=e.id AND l.name||''='.error') AS error,
  (
    SELECT CASE
      WHEN CASE
        WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
          THEN CASE
            WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
          END IS NOT NULL
        ELSE false
      END
        THEN 1
      ELSE 0
    END
    FROM executions e
    WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
    ORDER BY e.quorate_moved DESC
    LIMIT 1
  ) AS is_run,
  CASE
    WHEN length(CAST(e.quorate_summary AS BLOB))>200
      THEN CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."error"') END
  END AS long_error
FROM executions e
WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2
ORDER BY e.quorate_moved DESC
LIMIT ?3;

-- errors of jobs
SELECT substr(h.data,1,instr(h.data,',"context":')) AS beginning
FROM quorate_history h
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
            WHEN instr(quorate_inbox.error,'running since ')>0
              THEN (
                SELECT l
                FROM (
                  SELECT substr(
                    quorate_inbox.error,length(rtrim(quorate_inbox.error,replace(quorate_inbox.error,char(10),'')))+1
                  ) AS l
                )
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
            WHEN instr(quorate_inbox.error,'running since ')>0
              THEN (
                SELECT l
                FROM (
                  SELECT substr(
                    quorate_inbox.error,length(rtrim(quorate_inbox.error,replace(quorate_inbox.error,char(10),'')))+1
                  ) AS l
                )
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
SELECT seq AS seq FROM quorate_inbox WHERE due>0 AND parked=0 AND due<=? ORDER BY due,seq LIMIT ?;

-- events with keys
SELECT q.seq AS seq,q.execution_id AS id,
  CASE
    WHEN CASE
      WHEN instr(CAST(q.event AS TEXT),'"quorate_once"')>0
        THEN CASE
          WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."meta"."quorate_once"')
        END IS NOT NULL
      ELSE false
    END
      THEN CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."meta"."quorate_once"') END
  END AS held,
  CASE
    WHEN CASE
      WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
      WHEN instr(CAST(q.event AS TEXT),'"start"')>0
        THEN coalesce(
          CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
        )
      ELSE false
    END
      THEN 1
    ELSE 0
  END AS starts
FROM quorate_inbox q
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
WHERE rowid IN (
  SELECT rowid
  FROM quorate_history
  WHERE definition_id=?1 AND ending=?2 AND finished>0 AND finished>=?3 AND finished<?4 AND finished<?5
  ORDER BY finished
  LIMIT ?6
);

-- expired
SELECT l.value AS at,l.execution_id AS id
FROM quorate_labels l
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
  FROM quorate_inbox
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
  FROM quorate_inbox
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
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."finished_at"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='DONE'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."finished_at"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='DONE+'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."finished_at"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='CANCELLED'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."finished_at"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='CANCELLED+'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
  LIMIT ?5
) q
ORDER BY moved,id
LIMIT ?5;

-- expired executions
SELECT *
FROM (
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."finished_at"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='FAILED'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"finished_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."finished_at"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='FAILED+'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
  LIMIT ?5
) q
ORDER BY moved,id
LIMIT ?5;

-- expired executions
SELECT *
FROM (
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT))
                THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
              END IS NOT NULL
            ELSE false
          END
            AND coalesce(
              CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."context"')
              END='{}',
                false
            )
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='DONE'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT))
                THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
              END IS NOT NULL
            ELSE false
          END
            AND coalesce(
              CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."context"')
              END='{}',
                false
            )
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='DONE+'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT))
                THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
              END IS NOT NULL
            ELSE false
          END
            AND coalesce(
              CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."context"')
              END='{}',
                false
            )
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='CANCELLED'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
  LIMIT ?5
) q
UNION ALL
SELECT *
FROM (
  SELECT id AS id,version AS version,commit_token AS token,quorate_moved AS moved,
    CASE
      WHEN (
        CASE
          WHEN instr(CAST(executions.data AS TEXT),'"quorate_reusable"')>0
            THEN CASE
              WHEN json_valid(CAST(executions.data AS TEXT))
                THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_reusable"')
            END IS NOT NULL
          ELSE false
        END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT))
                  THEN json_extract(CAST(executions.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
            ELSE false
          END
          OR CASE
            WHEN instr(CAST(executions.data AS TEXT),'"created_at"')>0
              THEN CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."created_at"')
              END IS NOT NULL
            ELSE false
          END
            AND coalesce(
              CASE
                WHEN json_valid(CAST(executions.data AS TEXT)) THEN json_extract(CAST(executions.data AS TEXT),'$."context"')
              END='{}',
                false
            )
      )
        THEN 1
      ELSE 0
    END AS own
  FROM executions
  WHERE definition_id=?1
    AND quorate_list='CANCELLED+'
    AND (quorate_moved,id)>(?2,substr(?3,2))
    AND quorate_moved<?4
    AND quorate_moved<?6
  ORDER BY quorate_moved,id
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
SELECT group_concat(seq) AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,trim(coalesce(error,''),char(32,9,13,10)) AS error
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
          WHEN instr(q.error,'running since ')>0
            THEN (
              SELECT l
              FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
              WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
SELECT group_concat(seq) AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,trim(coalesce(error,''),char(32,9,13,10)) AS error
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
SELECT group_concat(seq) AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,trim(coalesce(error,''),char(32,9,13,10)) AS error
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
SELECT group_concat(seq) AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,trim(coalesce(error,''),char(32,9,13,10)) AS error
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
          WHEN instr(q.error,'running since ')>0
            THEN (
              SELECT l
              FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
              WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
SELECT group_concat(seq) AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,trim(coalesce(error,''),char(32,9,13,10)) AS error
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
SELECT group_concat(seq) AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,trim(coalesce(error,''),char(32,9,13,10)) AS error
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
SELECT group_concat(seq) AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,trim(coalesce(error,''),char(32,9,13,10)) AS error
  FROM quorate_inbox
  WHERE (name IS NOT NULL OR due>0 OR parked=1) AND parked+0=1 AND execution_id=?
  ORDER BY seq+0 DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT group_concat(seq) AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,trim(coalesce(error,''),char(32,9,13,10)) AS error
  FROM quorate_inbox
  WHERE parked=1
  ORDER BY seq DESC
  LIMIT ?
) q
GROUP BY definition_id,error,id;

-- failed events
SELECT group_concat(seq) AS seqs,definition_id AS definition,error AS error,id AS id
FROM (
  SELECT seq,definition_id,'' AS id,trim(coalesce(error,''),char(32,9,13,10)) AS error
  FROM quorate_inbox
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
        WHEN instr(q.error,'running since ')>0
          THEN (
            SELECT l
            FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
            WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
              AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
        WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN q.seq<=CASE
            WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
          END
            AND NOT (
              q.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN CASE
                      WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                    END IS NOT NULL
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
        WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
          THEN CASE
            WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
          END IS NOT NULL
        ELSE false
      END
    FROM executions e
    WHERE e.id=q.execution_id
  );

-- fill keys
INSERT INTO quorate_keys
SELECT w.id,?1,w.value
FROM (
  SELECT d.list AS list,d.id AS id,j.key AS value,j.value AS verdict
  FROM (
    SELECT list,id,data AS source
    FROM (
      SELECT x.quorate_list AS list,x.id AS id,x.data AS data
      FROM executions x
      WHERE x.definition_id=(
        SELECT definition_id
        FROM quorate_fields
        WHERE name=?1 AND (SELECT 1 FROM quorate_keys_checked c WHERE c.name=?1 AND c.has_gaps*?5=0) IS NULL
      )
        AND (x.quorate_list,x.id)>(?3,substr(?4,2))
        AND typeof(x.id)='text'
      ORDER BY x.quorate_list,x.id
      LIMIT 250
    ) x
    LIMIT -1 OFFSET 0
  ) d
    LEFT JOIN json_each(
      (
        SELECT json_group_object(value,verdict)
        FROM (
          SELECT v AS value,CASE WHEN instr(v,char(0)) THEN 3 WHEN length(CAST(v AS BLOB))>1024 THEN 2 ELSE 1 END AS verdict
          FROM (
            SELECT (
              SELECT CASE
                WHEN max((m.key=?2)<<32|m.id) IS NULL THEN NULL
                WHEN typeof(m.atom)='real' THEN trim(json_extract(m.json,m.fullkey,'$.none'),'[,nul]')
                ELSE nullif(m.value||'','')
              END
              FROM json_each(CASE WHEN json_valid(CAST(d.source AS TEXT)) THEN CAST(d.source AS TEXT) END,'$.context') m
              WHERE m.key=?2 COLLATE NOCASE AND m.type<>'null'
            ) AS v
            LIMIT -1 OFFSET 0
          ) p
          WHERE v IS NOT NULL
        )
      )
    ) j
  LIMIT -1 OFFSET 0
) w
WHERE w.verdict<=1
ON CONFLICT DO NOTHING;

-- fill keys
INSERT INTO quorate_sorted_keys
SELECT w.id,?1,w.value,CASE WHEN ?1>='u' THEN w.verdict ELSE 0 END
FROM (
  SELECT d.list AS list,d.id AS id,j.key AS value,j.value AS verdict
  FROM (
    SELECT list,id,data AS source
    FROM (
      SELECT x.quorate_list AS list,x.id AS id,x.data AS data
      FROM executions x
      WHERE x.definition_id=(
        SELECT definition_id
        FROM quorate_sorted_fields
        WHERE name=?1 AND (SELECT 1 FROM quorate_keys_checked c WHERE c.name=?1 AND c.has_gaps*?5=0) IS NULL
      )
        AND (x.quorate_list,x.id)>(?3,substr(?4,2))
        AND typeof(x.id)='text'
      ORDER BY x.quorate_list,x.id
      LIMIT 250
    ) x
    LIMIT -1 OFFSET 0
  ) d
    LEFT JOIN json_each(
      (
        SELECT json_group_object(value,verdict)
        FROM (
          WITH RECURSIVE r(steps,object,value,room,place,is_empty) AS (
            SELECT ?2,NULL,'',1024,0,true
            UNION ALL
            SELECT substr(r.steps,instr(r.steps,';')+1),
              CASE WHEN substr(r.steps,1,1)='o' THEN CASE e.type WHEN 'object' THEN e.value ELSE '{}' END END,
              CASE
                WHEN substr(r.steps,1,1)='o' THEN r.value
                ELSE r.value||(
                  SELECT CASE
                    WHEN substr(r.steps,1,1) IN ('s','l')
                      THEN replace(
                        coalesce(CASE substr(r.steps,1,1) WHEN 'l' THEN lower(t) ELSE t END,''),char(1),char(1)||char(2)
                      )||char(1)||char(1)
                    WHEN substr(r.steps,1,1)='t'
                      THEN (
                        SELECT CAST(
                          20000000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*(
                            strftime('%s',substr(z,1,19))+62135596800-CAST(substr(z,length(z)-5,1)||'60' AS BIGINT)*(
                              CAST(substr(z,length(z)-4,2) AS BIGINT)*60+CAST(substr(z,length(z)-1,2) AS BIGINT)
                            )
                          ) AS TEXT
                        )||CAST(
                          20000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*CAST(
                            substr(ltrim(substr(z,20,length(z)-25),'.')||'000000000',1,9) AS BIGINT
                          ) AS TEXT
                        )
                        FROM (SELECT replace(coalesce(t,'0001-01-01T00:00:00Z'),'Z','+00:00') AS z LIMIT -1 OFFSET 0) z
                        WHERE z GLOB '[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]*[-+][0-9][0-9]:[0-9][0-9]'
                          AND rtrim(substr(z,20,length(z)-25),'0123456789') IN ('','.')
                      )
                    WHEN NOT e.type='text'
                      THEN (
                        SELECT CASE
                          WHEN digits LIKE '0%' THEN '2000000000000020000000000'
                          WHEN abs(power)<=400
                            THEN CAST(
                              20000000000000+sign*(
                                CAST(500+power AS BIGINT)*10000000000+CAST(substr(digits,1,10) AS BIGINT)
                              ) AS TEXT
                            )||CAST(20000000000+sign*CAST(substr(digits,11,10) AS BIGINT) AS TEXT)
                        END
                        FROM (
                          SELECT sign,ltrim(replace(mantissa,'.',''),'0')||'00000000000000000000' AS digits,
                            exponent+instr(mantissa||'.','.')-1-length(replace(mantissa,'.',''))+length(
                              ltrim(replace(mantissa,'.',''),'0')
                            ) AS power
                          FROM (
                            SELECT sign,substr(n,1,instr(n||'e','e')-1) AS mantissa,
                              coalesce(CAST(nullif(substr(n,instr(n||'e','e')+1),'') AS NUMERIC),0) AS exponent
                            FROM (
                              SELECT ltrim(lower(coalesce(t,'0')),'-') AS n,
                                CASE WHEN t LIKE '-%' THEN -1 ELSE 1 END*CAST(substr(r.steps,2,1)||'1' AS BIGINT) AS sign
                              LIMIT -1 OFFSET 0
                            ) a
                            LIMIT -1 OFFSET 0
                          ) b
                          LIMIT -1 OFFSET 0
                        ) c
                      )
                  END
                  FROM (
                    SELECT CASE
                      typeof(e.atom) WHEN 'real' THEN trim(json_extract(e.json,e.fullkey,'$.none'),'[,nul]') ELSE e.atom||''
                    END AS t
                    LIMIT -1 OFFSET 0
                  ) t
                  WHERE (typeof(e.key)='integer' AND e.type NOT IN ('object','array'))
                )
              END,
              r.room+CASE WHEN substr(r.steps,1,1)='o' THEN 0 WHEN substr(r.steps,1,1) IN ('s','l') THEN 2 ELSE 25 END,
              r.place+coalesce(e.key+0,0),
              e.type='null'
                OR e.type='text'
                  AND CASE
                    typeof(e.atom) WHEN 'real' THEN trim(json_extract(e.json,e.fullkey,'$.none'),'[,nul]') ELSE e.atom||''
                  END=''
            FROM r
              CROSS JOIN json_each(
                coalesce(
                  (
                    SELECT CASE
                      WHEN max(m.id) IS NULL THEN NULL
                      WHEN typeof(m.atom) IN ('text','integer') THEN json_array(m.atom)
                      ELSE json_extract(m.json,m.fullkey,'$.none')
                    END
                    FROM json_each(
                      coalesce(r.object,CASE WHEN json_valid(CAST(d.source AS TEXT)) THEN CAST(d.source AS TEXT) END),
                        CASE WHEN r.object IS NULL THEN '$.context' ELSE '$' END
                    ) m
                    WHERE m.key GLOB substr(r.steps,4,instr(r.steps,';')-4) AND m.type<>'null'
                  ),
                    CASE WHEN substr(r.steps,3,1)='*' THEN '[[]]' ELSE '[null]' END
                ),
                  CASE WHEN substr(r.steps,3,1)='*' THEN '$[0]' ELSE '$' END
              ) e
            WHERE (substr(r.steps,3,1)='*' OR e.key=0) AND r.steps<>'' AND coalesce(e.key+0,0)<=100
          )
          SELECT coalesce(value,'') AS value,
            CASE
              WHEN value IS NULL THEN 5
              WHEN place=100 THEN 4
              WHEN instr(value,char(0)) THEN 3
              WHEN length(CAST(value AS BLOB))>room THEN 2
              WHEN is_empty THEN 0
              ELSE 1
            END AS verdict
          FROM r
          WHERE steps=''
        )
      )
    ) j
  LIMIT -1 OFFSET 0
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
WHERE execution_id=?1 AND due=0 AND parked=0 AND definition_id=?4 AND seq>?2
ORDER BY definition_id,seq
LIMIT ?3;

-- find event
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=?1 AND name IS NULL AND instr(event,'"start"')>0 AND due+parked=0 AND definition_id||''=?4 AND seq-0>?2
ORDER BY seq+0
LIMIT ?3;

-- find event
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=?1 AND name IS NULL AND instr(event,'"start"')>0 AND seq-0>?2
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
DELETE FROM timers WHERE (execution_id,path,fire_at) IN (VALUES (?,?,?));

-- fire
WITH w(id,path,at) AS (VALUES (?,?,?))
DELETE
FROM timers
WHERE (execution_id,path,fire_at) IN (
  SELECT w.id,w.path,w.at FROM w WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
);

-- first events at ids
SELECT q.execution_id AS id,
  CASE
    WHEN q.parked=1 THEN 'parked'
    WHEN (
      CASE
        WHEN instr(q.error,'running since ')>0
          THEN (
            SELECT l
            FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
            WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
              AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
  AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=3
  AND definition_id=substr(?3,2)
  AND execution_id||'' IN (substr(?,2))
  AND NOT CASE
    WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
    WHEN instr(CAST(q.event AS TEXT),'"start"')>0
      THEN coalesce(
        CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
      )
    ELSE false
  END
  AND NOT coalesce(
    (
      SELECT CASE
        WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN q.seq<=CASE
            WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
          END
            AND NOT (
              q.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN CASE
                      WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                    END IS NOT NULL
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
        WHEN instr(q.error,'running since ')>0
          THEN (
            SELECT l
            FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
            WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
              AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
    WHEN instr(CAST(q.event AS TEXT),'"start"')>0
      THEN coalesce(
        CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
      )
    ELSE false
  END
  AND NOT coalesce(
    (
      SELECT CASE
        WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN q.seq<=CASE
            WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
          END
            AND NOT (
              q.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN CASE
                      WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                    END IS NOT NULL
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
        WHEN instr(q.error,'running since ')>0
          THEN (
            SELECT l
            FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
            WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
              AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
    WHEN instr(CAST(q.event AS TEXT),'"start"')>0
      THEN coalesce(
        CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
      )
    ELSE false
  END
  AND NOT coalesce(
    (
      SELECT CASE
        WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN q.seq<=CASE
            WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
          END
            AND NOT (
              q.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN CASE
                      WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                    END IS NOT NULL
                  ELSE false
                END
            )
      END
      FROM executions w
      WHERE w.id=q.execution_id
    ),
      false
  );

-- forget
DELETE FROM quorate_lost WHERE true;

-- forget events
DELETE
FROM processed_events
WHERE (execution_id,event_id) IN (
  SELECT execution_id,event_id FROM processed_events WHERE quorate_at>0 AND quorate_at<?1 ORDER BY quorate_at LIMIT 200
);

-- forget events
UPDATE processed_events
SET quorate_at=?
WHERE (execution_id,event_id) IN (
  SELECT execution_id,event_id FROM processed_events WHERE quorate_at=0 ORDER BY quorate_at LIMIT 200
);

-- free key
DELETE
FROM quorate_sent
WHERE EXISTS(SELECT 1 FROM quorate_replies WHERE execution_id=?1 AND call_id=?2 AND data=?3) AND token IN (?);

-- free key
DELETE FROM quorate_replies WHERE execution_id=?1 AND call_id=?2 AND data=?3;

-- held-up runs
SELECT l.value AS error,e.id AS id,e.version AS version,e.quorate_summary AS summary,
  CASE
    WHEN length(CAST(e.quorate_summary AS BLOB))>200
      THEN CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."error"') END
  END AS long_error
FROM quorate_labels l CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name='.error'
  AND l.value>?
  AND l.value<?
  AND e.definition_id||''=?
  AND e.quorate_list IN ('RUNNING','RUNNING+')
  AND coalesce(CASE WHEN json_valid(e.quorate_summary) THEN json_extract(e.quorate_summary,'$[1]') END,'') LIKE '%;v='||e.version
ORDER BY l.value
LIMIT ?;

-- ids of children
SELECT execution_id AS id
FROM quorate_labels
WHERE name='.parent' AND value BETWEEN substr(?1,2) AND substr(?1,2)
ORDER BY value,execution_id;

-- ids of children
SELECT execution_id AS id FROM quorate_history WHERE parent=substr(?1,2);

-- ids of few jobs
SELECT (SELECT i.execution_id FROM quorate_inbox i WHERE i.seq=l.seq) AS id
FROM (
  SELECT q.seq AS seq
  FROM quorate_inbox q
  WHERE due=0 AND parked=0 AND definition_id=substr(?2,2) AND seq<?1
  ORDER BY q.definition_id DESC,q.seq DESC
  LIMIT ?3
) l;

-- ids of few jobs
SELECT (SELECT i.execution_id FROM quorate_inbox i WHERE i.seq=l.seq) AS id
FROM (
  SELECT q.seq AS seq
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?2,2)
    AND seq<?1
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=2
  ORDER BY q.definition_id DESC,q.seq DESC
  LIMIT ?3
) l;

-- ids of few jobs
SELECT (SELECT i.execution_id FROM quorate_inbox i WHERE i.seq=l.seq) AS id
FROM (
  SELECT q.seq AS seq
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?2,2)
    AND seq<?1
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=3
  ORDER BY q.definition_id DESC,q.seq DESC
  LIMIT ?3
) l;

-- ids of few jobs
SELECT (SELECT i.execution_id FROM quorate_inbox i WHERE i.seq=l.seq) AS id
FROM (
  SELECT q.seq AS seq
  FROM quorate_inbox q
  WHERE name IS NULL AND due+parked>0 AND definition_id=substr(?2,2) AND seq<?1
  ORDER BY q.definition_id DESC,q.seq DESC
  LIMIT ?3
) l;

-- ids of few jobs
SELECT h.execution_id AS id
FROM quorate_history h
WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0 AND h.finished>=?3
ORDER BY h.finished DESC
LIMIT ?4;

-- ids of few jobs
SELECT id AS id
FROM executions
WHERE definition_id=substr(?,2) AND quorate_list=? AND quorate_moved>=?
ORDER BY quorate_moved DESC
LIMIT ?;

-- ids of jobs
SELECT execution_id AS id
FROM quorate_inbox
WHERE parked-0=1
  AND definition_id IS NOT NULL
  AND definition_id=substr(?1,2)
  AND execution_id>=substr(?2,2)
  AND execution_id<substr(?3,2)
ORDER BY execution_id DESC
LIMIT ?4;

-- ids of jobs
SELECT execution_id AS id
FROM quorate_inbox
WHERE parked-0=1 AND definition_id IS NOT NULL AND definition_id=substr(?1,2) AND execution_id>=substr(?2,2)
ORDER BY execution_id DESC
LIMIT ?3;

-- ids of jobs
SELECT execution_id AS id
FROM quorate_labels
WHERE name=substr(?1,2) AND value=substr(?2,2) AND execution_id>=substr(?3,2)
ORDER BY name DESC,execution_id DESC
LIMIT ?4;

-- ids of jobs
SELECT execution_id AS id
FROM quorate_labels
WHERE name=substr(?1,2) AND value=substr(?2,2) AND execution_id>=substr(?3,2) AND execution_id<substr(?4,2)
ORDER BY name DESC,execution_id DESC
LIMIT ?5;

-- ids of jobs
SELECT execution_id AS id,definition_id AS definition,ending AS state,finished AS moved
FROM quorate_history
WHERE true AND execution_id>=substr(?1,2)
ORDER BY execution_id DESC
LIMIT ?2;

-- ids of jobs
SELECT execution_id AS id,definition_id AS definition,ending AS state,finished AS moved
FROM quorate_history
WHERE true AND execution_id>=substr(?1,2) AND execution_id<substr(?2,2)
ORDER BY execution_id DESC
LIMIT ?3;

-- ids of jobs
SELECT id AS id,'' AS definition,'' AS state,quorate_moved AS moved
FROM executions
WHERE definition_id=substr(?1,2) AND quorate_list=?2 AND id>=substr(?3,2)
ORDER BY definition_id DESC,id DESC
LIMIT ?4;

-- ids of jobs
SELECT id AS id,'' AS definition,'' AS state,quorate_moved AS moved
FROM executions
WHERE definition_id=substr(?1,2) AND quorate_list=?2 AND id>=substr(?3,2) AND id<substr(?4,2)
ORDER BY definition_id DESC,id DESC
LIMIT ?5;

-- ids of jobs
SELECT q.execution_id AS id,q.definition_id AS definition,
  CASE
    WHEN q.parked=1 THEN 'parked'
    WHEN (
      CASE
        WHEN instr(q.error,'running since ')>0
          THEN (
            SELECT l
            FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
            WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
              AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
WHERE name IS NULL AND instr(event,'"start"')>0 AND q.execution_id>=substr(?3,2)
ORDER BY q.execution_id DESC
LIMIT ?4;

-- ids of jobs
SELECT q.execution_id AS id,q.definition_id AS definition,
  CASE
    WHEN q.parked=1 THEN 'parked'
    WHEN (
      CASE
        WHEN instr(q.error,'running since ')>0
          THEN (
            SELECT l
            FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
            WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
              AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
WHERE name IS NULL AND instr(event,'"start"')>0 AND q.execution_id>=substr(?3,2) AND q.execution_id<substr(?4,2)
ORDER BY q.execution_id DESC
LIMIT ?5;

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
LIMIT ?+0;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?) AND due+0>0 AND (due,seq)>(?,?) AND due<=?
ORDER BY due+0,seq
LIMIT ?+0;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?) AND due+0>0 AND due<=?
ORDER BY due+0,seq
LIMIT ?+0;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0
ORDER BY due,seq
LIMIT ?+0;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0 AND (due,seq)>(?,?)
ORDER BY due,seq
LIMIT ?+0;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0 AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY due,seq
LIMIT ?+0;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq IN (?)
ORDER BY seq
LIMIT ?+0;

-- inbox
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq>? AND seq IN (?)
ORDER BY seq
LIMIT ?+0;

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
LIMIT ?+0;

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
LIMIT ?+0;

-- inbox (rqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY seq
LIMIT ?+0;

-- inbox (rqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq>? AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY seq
LIMIT ?+0;

-- inbox (rqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=1 AND seq IN (?)
ORDER BY seq
LIMIT ?+0;

-- inbox (sqlite)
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
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?) AND due+0>0 AND (due,seq)>(?,?) AND due<=?
ORDER BY due+0,seq
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND (name IS NOT NULL OR due>0 OR parked=1) AND execution_id IN (?) AND due+0>0 AND due<=?
ORDER BY due+0,seq
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY seq
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0
ORDER BY due,seq
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0 AND (due,seq)>(?,?)
ORDER BY due,seq
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND due>0 AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY due,seq
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq IN (?)
ORDER BY seq
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq>? AND due<=? AND ((CASE slot>>6 WHEN ? THEN ? ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0
ORDER BY seq
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=0 AND seq>? AND seq IN (?)
ORDER BY seq
LIMIT ?+0;

-- inbox (sqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE parked=1 AND seq IN (?)
ORDER BY seq
LIMIT ?+0;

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
          WHEN instr(q.error,'running since ')>0
            THEN (
              SELECT l
              FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
              WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
    AND instr(event,'"start"')>0
    AND CASE
      WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
      WHEN instr(CAST(q.event AS TEXT),'"start"')>0
        THEN coalesce(
          CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
        )
      ELSE false
    END
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
            THEN q.seq<=CASE
              WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
            END
              AND NOT (
                q.exhausted_after>0
                  AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  AND CASE
                    WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                      THEN CASE
                        WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                      END IS NOT NULL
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
                WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                  THEN CASE
                    WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                  END IS NOT NULL
                ELSE false
              END
                OR CASE
                  WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                    END IS NOT NULL
                  ELSE false
                END
            )
          ELSE CASE
            WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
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
  FROM quorate_labels
  WHERE name=substr(?1,2) AND value BETWEEN substr(?2,2) AND substr(?2,2)
  ORDER BY value,execution_id
  LIMIT ?3
) v
  CROSS JOIN executions e
WHERE e.id=v.x;

-- jobs with a label
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place
FROM (
  SELECT execution_id AS x
  FROM quorate_labels
  WHERE name=substr(?1,2) AND value BETWEEN substr(?2,2) AND substr(?2,2)
  ORDER BY value,execution_id
  LIMIT ?3
) v
  CROSS JOIN quorate_history h
WHERE h.execution_id=v.x
LIMIT ?3;

-- jobs with a label
SELECT q.seq AS seq
FROM (
  SELECT execution_id AS x
  FROM quorate_labels
  WHERE name=substr(?1,2) AND value BETWEEN substr(?2,2) AND substr(?2,2)
  ORDER BY value,execution_id
  LIMIT ?3
) v
  CROSS JOIN quorate_inbox q
WHERE name IS NULL AND instr(event,'"start"')>0 AND q.execution_id=v.x
LIMIT ?3;

-- jobs with a prefix
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place
FROM quorate_history h
WHERE h.execution_id>=substr(?,2) AND h.execution_id<substr(?,2)
ORDER BY h.execution_id
LIMIT ?;

-- jobs with a prefix
SELECT quorate_moved AS moved,id AS id FROM executions WHERE id>=substr(?,2) AND id<substr(?,2) ORDER BY id LIMIT ?;

-- jobs with a prefix
SELECT seq AS seq
FROM quorate_inbox
WHERE name IS NULL AND instr(event,'"start"')>0 AND execution_id>=substr(?,2) AND execution_id<substr(?,2)
ORDER BY execution_id
LIMIT ?;

-- journal
INSERT INTO quorate_journal(execution_id,place,data)
VALUES (?,?,?)
ON CONFLICT(execution_id,place) DO UPDATE
SET data=excluded.data;

-- journal
WITH w(id,place,data) AS (VALUES (?,?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,w.place,w.data
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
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
FROM v CROSS JOIN executions e
WHERE e.id=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi;

-- keys at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place
FROM v CROSS JOIN k CROSS JOIN quorate_history h
WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi;

-- keys at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT q.seq AS seq
FROM v CROSS JOIN quorate_inbox q
WHERE name IS NULL
  AND instr(event,'"start"')>0
  AND q.execution_id=v.x
  AND q.seq BETWEEN v.lo-1125899906842624
  AND v.hi-1125899906842624;

-- keys changed
INSERT INTO quorate_keys_changed(id) VALUES(1) ON CONFLICT(id) DO UPDATE SET id=1;

-- keys of events
WITH w(id,a,b) AS (VALUES (?,?,?))
SELECT s.token AS token,w.id AS id
FROM w CROSS JOIN quorate_sent s
WHERE s.token>=w.a AND s.token<w.b AND (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1)=1;

-- keys of events
WITH w(id,a,b) AS (VALUES (?,?,?))
SELECT s.token AS token,w.id AS id
FROM w CROSS JOIN quorate_sent s
WHERE s.token>=w.a AND s.token<w.b;

-- keys to renew
SELECT token AS token FROM quorate_sent WHERE token>=?1 AND token<?2 ORDER BY token LIMIT ?3;

-- label
INSERT INTO quorate_labels(execution_id,name,value)
VALUES (?,?,?)
ON CONFLICT(execution_id,name) DO UPDATE
SET value=excluded.value;

-- label
WITH w(id,name,value) AS (VALUES (?,?,?))
INSERT INTO quorate_labels(execution_id,name,value)
SELECT w.id,w.name,w.value
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
ON CONFLICT(execution_id,name) DO UPDATE
SET value=excluded.value;

-- labels of a parked job
SELECT CASE WHEN q.parked=1 AND q.exhausted_after=0 THEN q.exhausted_by END AS labels FROM quorate_inbox q WHERE q.seq=?;

-- last event
SELECT coalesce((SELECT seq FROM quorate_inbox ORDER BY seq DESC LIMIT 1),0) AS seq;

-- last event
SELECT coalesce(max(seq),0) AS last,1 AS exact,'' AS server,1 AS in_turn FROM sqlite_sequence WHERE name='quorate_inbox';

-- later events
WITH page AS (
  SELECT seq,execution_id
  FROM quorate_inbox
  WHERE due=0 AND parked=0 AND definition_id=?2 AND seq>?3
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
  FROM quorate_history h
  WHERE h.definition_id=substr(?1,2)
    AND h.ending=?2
    AND h.finished>0
    AND h.finished BETWEEN coalesce(
      (
        SELECT h.finished
        FROM quorate_history h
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
FROM quorate_inbox q
WHERE due=0 AND parked=0 AND definition_id=substr(?2,2) AND seq<?1
ORDER BY q.definition_id DESC,q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND seq<?1
  AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=1
ORDER BY q.definition_id DESC,q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND seq<?1
  AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=2
ORDER BY q.definition_id DESC,q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND seq<?1
  AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=3
ORDER BY q.definition_id DESC,q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND seq<?1
  AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=4
ORDER BY q.definition_id DESC,q.seq DESC
LIMIT ?3;

-- latest events
SELECT q.seq AS seq
FROM quorate_inbox q
WHERE name IS NULL AND due+parked>0 AND definition_id=substr(?2,2) AND seq<?1
ORDER BY q.definition_id DESC,q.seq DESC
LIMIT ?3;

-- latest executions
SELECT quorate_moved AS moved,id AS id
FROM executions
WHERE definition_id=substr(?,2) AND quorate_list=? AND (quorate_moved,id)<(?,substr(?,2))
ORDER BY quorate_moved DESC,id DESC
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
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=?
    AND e.quorate_list IN (
      'PENDING','PENDING+','RUNNING','RUNNING+','DONE','DONE+','CANCELLED','CANCELLED+','SUSPENDED','SUSPENDED+','CANCELLING',
        'CANCELLING+','FAILED','FAILED+','','+'
    )
    AND e.id<x''
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=? AND e.quorate_list IN ('DONE','DONE+') AND e.id<x''
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=? AND e.quorate_list IN ('RUNNING','RUNNING+') AND e.id<x''
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=? AND e.quorate_list IN ('RUNNING','RUNNING+','SUSPENDED','SUSPENDED+') AND e.id<x''
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=? AND e.quorate_list IN ('RUNNING','RUNNING+','SUSPENDED','SUSPENDED+') AND e.id>? AND e.id<x''
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=? AND e.quorate_list IN ('SUSPENDED','SUSPENDED+') AND e.id<x''
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=? AND e.quorate_list IN ('SUSPENDED','SUSPENDED+','FAILED','FAILED+') AND e.id<x''
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM quorate_labels l CROSS JOIN executions e
  WHERE e.id=l.execution_id AND l.name=? AND l.value=? AND e.quorate_list IN (?) AND l.execution_id<x''
  ORDER BY e.quorate_moved DESC,l.execution_id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved DESC,q.id DESC;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (SELECT e.id AS id FROM executions e WHERE true AND e.id<? AND e.id>=? ORDER BY e.id LIMIT ?) q CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (SELECT e.id AS id FROM executions e WHERE true AND e.id<x'' ORDER BY e.id LIMIT ?) q CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM quorate_labels l CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=?
  AND l.value=?
  AND EXISTS(
    SELECT 1
    FROM quorate_keys o
    WHERE o.execution_id=l.execution_id
      AND o.name=(
        SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
      )
      AND o.value=?
  )
  AND e.definition_id=?
  AND l.execution_id<x''
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND ?
          THEN (
            SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
            FROM executions u
            WHERE u.id=t.execution_id
          )<=?
        ELSE false
      END
  ) IS NULL
ORDER BY l.execution_id
LIMIT ?;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM quorate_labels l CROSS JOIN executions e
WHERE e.id=l.execution_id AND l.name=? AND l.value=? AND e.quorate_list IN (?) AND l.execution_id<x''
ORDER BY l.execution_id
LIMIT ?;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM quorate_labels l CROSS JOIN executions e
WHERE e.id=l.execution_id AND l.name=? AND l.value=? AND l.execution_id<x''
ORDER BY l.execution_id
LIMIT ?;

-- list
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM quorate_labels l CROSS JOIN executions e
WHERE e.id=l.execution_id AND l.name=? AND l.value=? AND l.execution_id>? AND l.execution_id<x''
ORDER BY l.execution_id
LIMIT ?;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved>?
      AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      AND p.id<x''
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  ORDER BY e.quorate_moved,e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved,q.id;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<? AND p.id>=?
    ORDER BY p.quorate_moved DESC,p.id DESC
    LIMIT ?
  )
  ORDER BY e.quorate_moved DESC,e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved DESC,q.id DESC;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x''
    ORDER BY p.quorate_moved DESC,p.id DESC
    LIMIT ?
  )
  ORDER BY e.quorate_moved DESC,e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved DESC,q.id DESC;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id>? AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.quorate_moved>? AND p.quorate_moved<? AND p.id<? AND p.id>=?
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  ORDER BY e.quorate_moved,e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved,q.id;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.quorate_moved>? AND p.quorate_moved<? AND p.id<x''
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  ORDER BY e.quorate_moved,e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved,q.id;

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
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM quorate_labels g CROSS JOIN executions p
    WHERE g.name='.edited:'||d.x
      AND g.value>=k.y||?
      AND g.value<k.y||';'
      AND p.id=g.execution_id
      AND p.definition_id||''=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved<=?
      AND p.id<x''
    ORDER BY g.value,g.execution_id
    LIMIT ?
  )
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ),
    e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
),
  q.id;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved>?
      AND p.quorate_moved<?
      AND (p.quorate_moved<? OR p.commit_token<?)
      AND p.id<x''
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  ORDER BY e.quorate_moved,e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved,q.id;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x'' ORDER BY p.id LIMIT ?
  )
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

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
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x''
    ORDER BY p.quorate_moved DESC,p.id DESC
    LIMIT ?
  )
  ORDER BY e.quorate_moved DESC,e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved DESC,q.id DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('DONE'),('DONE+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.quorate_moved>? AND p.quorate_moved<? AND p.id<x''
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  ORDER BY e.quorate_moved,e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved,q.id;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved>?
      AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      AND p.id<x''
    ORDER BY p.quorate_moved DESC,p.id DESC
    LIMIT ?
  )
  ORDER BY e.quorate_moved DESC,e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved DESC,q.id DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved>?
      AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      AND p.id<x''
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  ORDER BY e.quorate_moved,e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved,q.id;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
  (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM quorate_labels g CROSS JOIN executions p
    WHERE g.name='.edited:'||d.x
      AND (g.value,g.execution_id)>(k.y||?,?)
      AND g.value<k.y||';'
      AND p.id=g.execution_id
      AND p.definition_id||''=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved<=?
      AND p.id<x''
    ORDER BY g.value,g.execution_id
    LIMIT ?
  )
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ),
    e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
),
  q.id;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
  (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM quorate_labels g CROSS JOIN executions p
    WHERE g.name='.edited:'||d.x
      AND g.value>=k.y||?
      AND (g.value,g.execution_id)<(k.y||?,?)
      AND p.id=g.execution_id
      AND p.definition_id||''=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved<=?
      AND p.id<x''
    ORDER BY g.value DESC,g.execution_id DESC
    LIMIT ?
  )
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ) DESC,
    e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
) DESC,
  q.id DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
  (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM quorate_labels g CROSS JOIN executions p
    WHERE g.name='.edited:'||d.x
      AND g.value>=k.y||?
      AND g.value<k.y||';'
      AND p.id=g.execution_id
      AND p.definition_id||''=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved<=?
      AND p.id<x''
    ORDER BY g.value DESC,g.execution_id DESC
    LIMIT ?
  )
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ) DESC,
    e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
) DESC,
  q.id DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('FAILED'),('FAILED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
  (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ) AS edited
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM quorate_labels g CROSS JOIN executions p
    WHERE g.name='.edited:'||d.x
      AND g.value>=k.y||?
      AND g.value<k.y||';'
      AND p.id=g.execution_id
      AND p.definition_id||''=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved<=?
      AND p.id<x''
    ORDER BY g.value,g.execution_id
    LIMIT ?
  )
  ORDER BY (
    SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
    FROM quorate_labels t
    WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
  ),
    e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY (
  SELECT CAST(substr(t.value,length(t.value)-17) AS BIGINT)
  FROM quorate_labels t
  WHERE t.execution_id=e.id AND t.name||''='.edited:'||e.definition_id
),
  q.id;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('RUNNING'),('RUNNING+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x
      AND p.quorate_list=k.y
      AND p.quorate_moved>?
      AND (p.quorate_moved>=? OR p.commit_token BETWEEN ? AND ?)
      AND p.id<x''
    ORDER BY p.quorate_moved,p.id
    LIMIT ?
  )
  ORDER BY e.quorate_moved,e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved,q.id;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('RUNNING'),('RUNNING+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x''
    ORDER BY p.quorate_moved DESC,p.id DESC
    LIMIT ?
  )
  ORDER BY e.quorate_moved DESC,e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved DESC,q.id DESC;

-- list
WITH d(x) AS (VALUES (?)),k(y) AS (VALUES ('SUSPENDED'),('SUSPENDED+'))
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token
FROM (
  SELECT e.id AS id
  FROM d CROSS JOIN k CROSS JOIN executions e
  WHERE e.id IN (
    SELECT p.id
    FROM executions p
    WHERE p.definition_id=d.x AND p.quorate_list=k.y AND p.id<x''
    ORDER BY p.quorate_moved DESC,p.id DESC
    LIMIT ?
  )
  ORDER BY e.quorate_moved DESC,e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY e.quorate_moved DESC,q.id DESC;

-- list and load (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
  FROM (
    SELECT e.id AS id
    FROM executions e INDEXED BY quorate_executions_definition_list
    WHERE e.definition_id=?
      AND e.quorate_list IN (
        'PENDING','PENDING+','RUNNING','RUNNING+','DONE','DONE+','CANCELLED','CANCELLED+','SUSPENDED','SUSPENDED+','CANCELLING',
          'CANCELLING+','FAILED','FAILED+','','+'
      )
      AND e.id<?
      AND e.id>=?
    ORDER BY e.id
    LIMIT ?
  ) q
    CROSS JOIN executions e
  WHERE e.id=q.id
  ORDER BY q.id
);

-- list and load (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
  FROM (
    SELECT e.id AS id
    FROM executions e INDEXED BY quorate_executions_definition_list
    WHERE e.definition_id=?
      AND e.quorate_list IN (
        'PENDING','PENDING+','RUNNING','RUNNING+','DONE','DONE+','CANCELLED','CANCELLED+','SUSPENDED','SUSPENDED+','CANCELLING',
          'CANCELLING+','FAILED','FAILED+','','+'
      )
      AND e.id<?
    ORDER BY e.id DESC
    LIMIT ?
  ) q
    CROSS JOIN executions e
  WHERE e.id=q.id
  ORDER BY q.id DESC
);

-- list and load (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
  FROM (
    SELECT e.id AS id
    FROM executions e INDEXED BY quorate_executions_definition_list
    WHERE e.definition_id=?
      AND e.quorate_list IN (
        'PENDING','PENDING+','RUNNING','RUNNING+','DONE','DONE+','CANCELLED','CANCELLED+','SUSPENDED','SUSPENDED+','CANCELLING',
          'CANCELLING+','FAILED','FAILED+','','+'
      )
      AND e.id<x''
    ORDER BY e.id DESC
    LIMIT ?
  ) q
    CROSS JOIN executions e
  WHERE e.id=q.id
  ORDER BY q.id DESC
);

-- list and load (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
  FROM quorate_keys l CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
    )
    AND l.value=?
    AND e.definition_id=?
    AND l.execution_id<?
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
              FROM executions u
              WHERE u.id=t.execution_id
            )<=?
          ELSE false
        END
    ) IS NULL
  ORDER BY l.execution_id DESC
  LIMIT ?
);

-- list and load (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
  FROM quorate_keys l CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
    )
    AND l.value=?
    AND e.definition_id=?
    AND l.execution_id<x''
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
              FROM executions u
              WHERE u.id=t.execution_id
            )<=?
          ELSE false
        END
    ) IS NULL
  ORDER BY l.execution_id DESC
  LIMIT ?
);

-- list and load (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
  FROM quorate_keys l CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
    )
    AND l.value=?
    AND e.definition_id=?
    AND l.execution_id<x''
  ORDER BY l.execution_id
  LIMIT ?
);

-- list and load (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
  FROM quorate_keys l CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
    )
    AND l.value=?
    AND e.definition_id=?
    AND l.execution_id>?
    AND l.execution_id<x''
  ORDER BY l.execution_id
  LIMIT ?
);

-- list and load (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
  FROM quorate_labels l CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=?
    AND l.value=?
    AND EXISTS(
      SELECT 1
      FROM quorate_keys o
      WHERE o.execution_id=l.execution_id
        AND o.name=(
          SELECT f.name
          FROM quorate_fields f
          WHERE f.definition_id=? AND f.field=? AND f.ready=1
          ORDER BY f.is_unique DESC
          LIMIT 1
        )
        AND o.value=?
    )
    AND e.definition_id=?
    AND l.execution_id<x''
  ORDER BY l.execution_id
  LIMIT ?
);

-- list and load (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM (
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=?
    AND e.quorate_list IN (
      'PENDING','PENDING+','RUNNING','RUNNING+','DONE','DONE+','CANCELLED','CANCELLED+','SUSPENDED','SUSPENDED+','CANCELLING',
        'CANCELLING+','FAILED','FAILED+','','+'
    )
    AND e.id<?
    AND e.id>=?
  ORDER BY e.id
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id;

-- list and load (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM (
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=?
    AND e.quorate_list IN (
      'PENDING','PENDING+','RUNNING','RUNNING+','DONE','DONE+','CANCELLED','CANCELLED+','SUSPENDED','SUSPENDED+','CANCELLING',
        'CANCELLING+','FAILED','FAILED+','','+'
    )
    AND e.id<?
  ORDER BY e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id DESC;

-- list and load (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM (
  SELECT e.id AS id
  FROM executions e INDEXED BY quorate_executions_definition_list
  WHERE e.definition_id=?
    AND e.quorate_list IN (
      'PENDING','PENDING+','RUNNING','RUNNING+','DONE','DONE+','CANCELLED','CANCELLED+','SUSPENDED','SUSPENDED+','CANCELLING',
        'CANCELLING+','FAILED','FAILED+','','+'
    )
    AND e.id<x''
  ORDER BY e.id DESC
  LIMIT ?
) q
  CROSS JOIN executions e
WHERE e.id=q.id
ORDER BY q.id DESC;

-- list and load (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM quorate_keys l CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=(
    SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
  )
  AND l.value=?
  AND e.definition_id=?
  AND l.execution_id<?
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND ?
          THEN (
            SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
            FROM executions u
            WHERE u.id=t.execution_id
          )<=?
        ELSE false
      END
  ) IS NULL
ORDER BY l.execution_id DESC
LIMIT ?;

-- list and load (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM quorate_keys l CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=(
    SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
  )
  AND l.value=?
  AND e.definition_id=?
  AND l.execution_id<x''
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND ?
          THEN (
            SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
            FROM executions u
            WHERE u.id=t.execution_id
          )<=?
        ELSE false
      END
  ) IS NULL
ORDER BY l.execution_id DESC
LIMIT ?;

-- list and load (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM quorate_keys l CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=(
    SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
  )
  AND l.value=?
  AND e.definition_id=?
  AND l.execution_id<x''
ORDER BY l.execution_id
LIMIT ?;

-- list and load (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM quorate_keys l CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=(
    SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
  )
  AND l.value=?
  AND e.definition_id=?
  AND l.execution_id>?
  AND l.execution_id<x''
ORDER BY l.execution_id
LIMIT ?;

-- list and load (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data
FROM quorate_labels l CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=?
  AND l.value=?
  AND EXISTS(
    SELECT 1
    FROM quorate_keys o
    WHERE o.execution_id=l.execution_id
      AND o.name=(
        SELECT f.name FROM quorate_fields f WHERE f.definition_id=? AND f.field=? AND f.ready=1 ORDER BY f.is_unique DESC LIMIT 1
      )
      AND o.value=?
  )
  AND e.definition_id=?
  AND l.execution_id<x''
ORDER BY l.execution_id
LIMIT ?;

-- list and load by key (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'')||''||group_concat(ifnull(sort_key,char(0)),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld,l.value AS sort_key
  FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=? AND f.field=? AND f.ready=1
      ORDER BY f.is_unique DESC
      LIMIT 1
    )
    AND (l.value,l.execution_id)>(?,?)
    AND l.value<?
    AND e.definition_id=?
    AND l.execution_id<x''
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
              FROM executions u
              WHERE u.id=t.execution_id
            )<=?
          ELSE false
        END
    ) IS NULL
  ORDER BY l.value,l.execution_id
  LIMIT ?
);

-- list and load by key (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'')||''||group_concat(ifnull(sort_key,char(0)),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld,l.value AS sort_key
  FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=? AND f.field=? AND f.ready=1
      ORDER BY f.is_unique DESC
      LIMIT 1
    )
    AND l.value>=?
    AND (l.value,l.execution_id)<(?,?)
    AND e.definition_id=?
    AND l.execution_id<x''
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
              FROM executions u
              WHERE u.id=t.execution_id
            )<=?
          ELSE false
        END
    ) IS NULL
  ORDER BY l.value DESC,l.execution_id DESC
  LIMIT ?
);

-- list and load by key (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'')||''||group_concat(ifnull(sort_key,char(0)),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld,l.value AS sort_key
  FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=? AND f.field=? AND f.ready=1
      ORDER BY f.is_unique DESC
      LIMIT 1
    )
    AND l.value>=?
    AND l.value<?
    AND e.definition_id=?
    AND l.execution_id<x''
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
              FROM executions u
              WHERE u.id=t.execution_id
            )<=?
          ELSE false
        END
    ) IS NULL
  ORDER BY l.value DESC,l.execution_id DESC
  LIMIT ?
);

-- list and load by key (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(
  ifnull(definition_id,char(0)),''
)||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(list,char(0)),'')||''||group_concat(ifnull(summary,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'')||''||group_concat(ifnull(sort_key,char(0)),'') AS joined_rows
FROM (
  SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
    e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,
    CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld,l.value AS sort_key
  FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
  WHERE e.id=l.execution_id
    AND l.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=? AND f.field=? AND f.ready=1
      ORDER BY f.is_unique DESC
      LIMIT 1
    )
    AND l.value>=?
    AND l.value<?
    AND e.definition_id=?
    AND l.execution_id<x''
    AND (
      SELECT 1
      FROM quorate_labels t
      WHERE t.execution_id=l.execution_id
        AND t.name||''='.expires'
        AND CASE
          WHEN t.value BETWEEN '0' AND ?
            THEN (
              SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
              FROM executions u
              WHERE u.id=t.execution_id
            )<=?
          ELSE false
        END
    ) IS NULL
  ORDER BY l.value,l.execution_id
  LIMIT ?
);

-- list and load by key (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data,l.value AS sort_key
FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=? AND f.field=? AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
  AND (l.value,l.execution_id)>(?,?)
  AND l.value<?
  AND e.definition_id=?
  AND l.execution_id<x''
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND ?
          THEN (
            SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
            FROM executions u
            WHERE u.id=t.execution_id
          )<=?
        ELSE false
      END
  ) IS NULL
ORDER BY l.value,l.execution_id
LIMIT ?;

-- list and load by key (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data,l.value AS sort_key
FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=? AND f.field=? AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
  AND l.value>=?
  AND (l.value,l.execution_id)<(?,?)
  AND e.definition_id=?
  AND l.execution_id<x''
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND ?
          THEN (
            SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
            FROM executions u
            WHERE u.id=t.execution_id
          )<=?
        ELSE false
      END
  ) IS NULL
ORDER BY l.value DESC,l.execution_id DESC
LIMIT ?;

-- list and load by key (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data,l.value AS sort_key
FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=? AND f.field=? AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
  AND l.value>=?
  AND l.value<?
  AND e.definition_id=?
  AND l.execution_id<x''
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND ?
          THEN (
            SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
            FROM executions u
            WHERE u.id=t.execution_id
          )<=?
        ELSE false
      END
  ) IS NULL
ORDER BY l.value DESC,l.execution_id DESC
LIMIT ?;

-- list and load by key (sqlite)
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,'' AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,e.data AS data,l.value AS sort_key
FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=? AND f.field=? AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
  AND l.value>=?
  AND l.value<?
  AND e.definition_id=?
  AND l.execution_id<x''
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND ?
          THEN (
            SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
            FROM executions u
            WHERE u.id=t.execution_id
          )<=?
        ELSE false
      END
  ) IS NULL
ORDER BY l.value,l.execution_id
LIMIT ?;

-- list by key
SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,
  e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token,l.value AS sort_key
FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e
WHERE e.id=l.execution_id
  AND l.name=(
    SELECT f.name
    FROM quorate_sorted_fields f
    WHERE f.definition_id=? AND f.field=? AND f.ready=1
    ORDER BY f.is_unique DESC
    LIMIT 1
  )
  AND l.value>=?
  AND l.value<?
  AND e.definition_id=?
  AND l.execution_id<x''
  AND (
    SELECT 1
    FROM quorate_labels t
    WHERE t.execution_id=l.execution_id
      AND t.name||''='.expires'
      AND CASE
        WHEN t.value BETWEEN '0' AND ?
          THEN (
            SELECT CASE WHEN json_valid(CAST(u.data AS TEXT)) THEN json_extract(CAST(u.data AS TEXT),'$."expires_at"') END
            FROM executions u
            WHERE u.id=t.execution_id
          )<=?
        ELSE false
      END
  ) IS NULL
ORDER BY l.value,l.execution_id
LIMIT ?;

-- list outbox
SELECT seq FROM outbox WHERE seq>? ORDER BY seq LIMIT 1 OFFSET 9999;

-- list outbox
SELECT seq,(SELECT target_id FROM outbox o WHERE o.seq=s.seq) AS target,
  (
    SELECT CASE
      WHEN substr(CAST(event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
        THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
    END
    FROM outbox o
    WHERE o.seq=s.seq
  ) AS sender,
  (
    SELECT CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$.id') END
    FROM outbox o
    WHERE o.seq=s.seq
  ) AS id,
  (
    SELECT CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$.kind') END
    FROM outbox o
    WHERE o.seq=s.seq
  ) AS kind,
  (
    SELECT CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$.created_time') END
    FROM outbox o
    WHERE o.seq=s.seq
  ) AS created,
  (
    SELECT seq||':'||hex(CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$.id') END)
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
        WHEN substr(CAST(event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
          THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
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
                WHEN substr(CAST(event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
                  THEN substr(
                    substr(CAST(event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1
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
SELECT e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,e.data AS data
FROM executions e
WHERE e.id IN (?);

-- load
WITH w(id) AS (VALUES (?))
SELECT e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,e.data AS data
FROM w CROSS JOIN executions e ON e.id=w.id;

-- load (rqlite)
SELECT count(*)||''||group_concat(ifnull(id,char(0)),'')||''||group_concat(ifnull(version,''),'')||''||group_concat(ifnull(token,char(0)),'')||''||group_concat(ifnull(definition,char(0)),'')||''||group_concat(ifnull(created,''),'')||''||group_concat(ifnull(moved,''),'')||''||group_concat(ifnull(data,char(0)),'')||''||group_concat(ifnull(withheld,''),'') AS joined_rows
FROM (
  WITH w(id) AS (VALUES (?))
  SELECT e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
    e.quorate_moved AS moved,CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
    CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
  FROM w CROSS JOIN executions e ON e.id=w.id
);

-- load (rqlite)
SELECT e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
  CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
FROM executions e
WHERE e.id IN (?);

-- load (rqlite)
WITH w(id) AS (VALUES (?))
SELECT e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
  CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
FROM w CROSS JOIN executions e ON e.id=w.id;

-- load by key (rqlite)
WITH w(n,definition,field,value) AS (VALUES (?,?,?,?))
SELECT w.n AS n,e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,
  e.quorate_created AS created,e.quorate_moved AS moved,CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
  CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
FROM w
  LEFT JOIN executions e ON e.id=(
    SELECT k.execution_id
    FROM quorate_keys k
    WHERE k.name=(
      SELECT f.name FROM quorate_fields f WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
    )
      AND k.value=substr(w.value,2)
  )
WHERE (
  SELECT f.name FROM quorate_fields f WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
) IS NOT NULL;

-- load by key (rqlite)
WITH w(n,definition,field,value) AS (VALUES (?,?,?,?))
SELECT w.n AS n,e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,
  e.quorate_created AS created,e.quorate_moved AS moved,CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
  CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
FROM w
  LEFT JOIN executions e ON e.id=(
    SELECT k.execution_id
    FROM quorate_sorted_keys k
    WHERE k.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
    )
      AND k.value=substr(w.value,2)
      AND k.is_unique=1
  )
WHERE (
  SELECT f.name
  FROM quorate_sorted_fields f
  WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
) IS NOT NULL;

-- load by key (sqlite)
WITH w(n,definition,field,value) AS (VALUES (?,?,?,?))
SELECT w.n AS n,e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,
  e.quorate_created AS created,e.quorate_moved AS moved,e.data AS data
FROM w
  LEFT JOIN executions e ON e.id=(
    SELECT k.execution_id
    FROM quorate_keys k
    WHERE k.name=(
      SELECT f.name FROM quorate_fields f WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
    )
      AND k.value=substr(w.value,2)
  )
WHERE (
  SELECT f.name FROM quorate_fields f WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
) IS NOT NULL;

-- load by key (sqlite)
WITH w(n,definition,field,value) AS (VALUES (?,?,?,?))
SELECT w.n AS n,e.id AS id,e.version AS version,e.commit_token AS token,e.definition_id AS definition,
  e.quorate_created AS created,e.quorate_moved AS moved,e.data AS data
FROM w
  LEFT JOIN executions e ON e.id=(
    SELECT k.execution_id
    FROM quorate_sorted_keys k
    WHERE k.name=(
      SELECT f.name
      FROM quorate_sorted_fields f
      WHERE f.definition_id=w.definition AND f.field=w.field AND f.ready=1 AND f.is_unique=1
    )
      AND k.value=substr(w.value,2)
      AND k.is_unique=1
  )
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
WITH w(n,id,event) AS (VALUES (?,?,?))
SELECT w.n AS n,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,e.data AS data,
  (SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.event LIMIT 1) IS NOT NULL AS processed
FROM w JOIN executions e ON e.id=w.id;

-- load for event (rqlite)
SELECT ?1 AS n,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
  CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld,
  EXISTS(SELECT 1 FROM processed_events p WHERE p.execution_id=?2 AND p.event_id=?3) AS processed
FROM executions e
WHERE e.id=?2;

-- load labelled (rqlite)
WITH w(n,id,labels) AS (VALUES (?,?,?))
SELECT w.n AS n,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,CASE WHEN octet_length(e.data)<=… THEN e.data END AS data,
  CASE WHEN octet_length(e.data)>… THEN octet_length(e.data) END AS withheld
FROM w CROSS JOIN executions e
WHERE e.id=w.id
  AND (
    SELECT 1
    FROM json_each(w.labels) j
    WHERE (SELECT l.value FROM quorate_labels l WHERE l.execution_id=w.id AND l.name||''=j.key) IS NOT j.value
    LIMIT 1
  ) IS NULL;

-- load labelled (sqlite)
WITH w(n,id,labels) AS (VALUES (?,?,?))
SELECT w.n AS n,e.version AS version,e.commit_token AS token,e.definition_id AS definition,e.quorate_created AS created,
  e.quorate_moved AS moved,e.data AS data
FROM w CROSS JOIN executions e
WHERE e.id=w.id
  AND (
    SELECT 1
    FROM json_each(w.labels) j
    WHERE (SELECT l.value FROM quorate_labels l WHERE l.execution_id=w.id AND l.name||''=j.key) IS NOT j.value
    LIMIT 1
  ) IS NULL;

-- look
SELECT e.id AS id,e.version AS version,e.commit_token AS token,e.quorate_before AS before,e.quorate_created AS created,
  e.definition_id AS definition,
  (SELECT l.value FROM quorate_labels l WHERE l.execution_id=e.id AND l.name||''='.expires') AS expires
FROM executions e
WHERE e.id IN (?);

-- loop reports
SELECT 1 AS one FROM quorate_replies WHERE execution_id='quorate/loops' AND expires+0<CAST(?1 AS BIGINT)/1000 LIMIT 1;

-- loop reports
SELECT data AS data FROM quorate_replies WHERE execution_id='quorate/loops' AND NOT (expires+0<CAST(?1 AS BIGINT)/1000) LIMIT 1000;

-- lose
INSERT INTO quorate_lost(id)
SELECT ?1
WHERE CASE
  WHEN ?2=0 THEN EXISTS(SELECT 1 FROM executions WHERE id=?1)
  ELSE NOT EXISTS(SELECT 1 FROM executions WHERE id=?1 AND (?2=version||':'||commit_token OR ?2=version))
END;

-- lose
INSERT INTO quorate_lost(id)
SELECT ?1
WHERE NOT EXISTS(SELECT 1 FROM quorate_inbox WHERE seq=?2 AND execution_id=?1 AND instr(event,?3)>0)
ON CONFLICT(id) DO NOTHING;

-- lose
INSERT INTO quorate_lost(id)
SELECT ?1
WHERE NOT EXISTS(SELECT 1 FROM timers WHERE execution_id=?1 AND path=?2 AND fire_at=?3)
ON CONFLICT(id) DO NOTHING;

-- lose
WITH w(head,id,at) AS (VALUES (?,?,?))
INSERT INTO quorate_lost(id)
SELECT w.head
FROM w
WHERE CASE
  WHEN w.at=0 THEN EXISTS(SELECT 1 FROM executions WHERE id=w.id)
  ELSE NOT EXISTS(
    SELECT 1
    FROM executions
    WHERE executions.id=w.id AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version)
  )
END
ON CONFLICT(id) DO NOTHING;

-- lose
WITH w(id,at) AS (VALUES (?,?))
INSERT INTO quorate_lost(id)
SELECT w.id
FROM w
WHERE CASE
  WHEN w.at=0 THEN EXISTS(SELECT 1 FROM executions WHERE id=w.id)
  ELSE NOT EXISTS(
    SELECT 1
    FROM executions
    WHERE executions.id=w.id AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version)
  )
END;

-- lose
WITH w(id,event) AS (VALUES (?,?))
INSERT INTO quorate_lost(id)
SELECT w.id
FROM w
WHERE EXISTS(SELECT 1 FROM processed_events p WHERE p.execution_id=w.id AND p.event_id=w.event)
ON CONFLICT(id) DO NOTHING;

-- lose
WITH w(id,mark) AS (VALUES (?,?))
INSERT INTO quorate_sent(token)
SELECT w.mark
FROM w
WHERE NOT NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id);

-- lose
WITH w(id,other) AS (VALUES (?,?))
INSERT INTO quorate_lost(id)
SELECT w.id
FROM w
WHERE EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.other)
ON CONFLICT(id) DO NOTHING;

-- lose
WITH w(id,path,at) AS (VALUES (?,?,?))
INSERT INTO quorate_lost(id)
SELECT w.id
FROM w
WHERE NOT EXISTS(SELECT 1 FROM timers t WHERE t.execution_id=w.id AND t.path=w.path AND t.fire_at=w.at)
ON CONFLICT(id) DO NOTHING;

-- lose
WITH w(id,seq,fingerprint) AS (VALUES (?,?,?))
INSERT INTO quorate_lost(id)
SELECT w.id
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.seq=w.seq AND i.execution_id=w.id AND instr(i.event,w.fingerprint)>0)
ON CONFLICT(id) DO NOTHING;

-- lost
UPDATE quorate_lost SET id=id RETURNING id;

-- make due
DELETE
FROM quorate_inbox
WHERE seq IN (?)
  AND due-0>?
  AND parked+attempts+crashes=0
  AND NOT coalesce(
    (
      SELECT CASE
        WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN quorate_inbox.seq<=CASE
            WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
          END
            AND NOT (
              quorate_inbox.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN CASE
                      WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                    END IS NOT NULL
                  ELSE false
                END
            )
      END
      FROM executions w
      WHERE w.id=quorate_inbox.execution_id
    ),
      false
  );

-- make due
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,replayed,arrived,event,checkpoints)
SELECT definition_id,execution_id,slot,CASE WHEN slot<0 THEN 1 ELSE CAST(? AS BIGINT) END,
  CASE WHEN slot<0 THEN 1 ELSE replayed END,arrived,event,checkpoints
FROM quorate_inbox
WHERE seq IN (?)
  AND due-0>?
  AND parked+attempts+crashes=0
  AND NOT coalesce(
    (
      SELECT CASE
        WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
          THEN quorate_inbox.seq<=CASE
            WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
          END
            AND NOT (
              quorate_inbox.exhausted_after>0
                AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                AND CASE
                  WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                    THEN CASE
                      WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                    END IS NOT NULL
                  ELSE false
                END
            )
      END
      FROM executions w
      WHERE w.id=quorate_inbox.execution_id
    ),
      false
  )
ORDER BY due+0,seq;

-- mark event
WITH w(seq,id,fingerprint) AS (VALUES (?,?,?))
UPDATE quorate_inbox
SET checkpoints=coalesce(nullif(checkpoints,0),w.seq)
FROM w
WHERE quorate_inbox.seq=w.seq AND checkpoints=0 AND w.id IN ('',CAST(execution_id AS TEXT)) AND instr(event,w.fingerprint)>0;

-- mend earlier job
DELETE
FROM quorate_replies
WHERE execution_id=?4 AND call_id=?5 AND (SELECT 1 FROM quorate_history WHERE job_key=?1 AND place+0=?2 AND finished=?3)=1;

-- mend earlier job
DELETE FROM quorate_history WHERE job_key=?1 AND place+0=?2 AND finished=?3;

-- mend earlier job
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT definition_id,execution_id,CAST(?4 AS BIGINT),CAST(?5 AS BIGINT),CAST(?6 AS TEXT)
FROM quorate_history
WHERE job_key=?1 AND place+0=?2 AND finished=?3;

-- need
INSERT INTO quorate_journal(execution_id,place,data)
SELECT ?1,0,NULL
WHERE (SELECT CAST(execution_id AS TEXT)=?1 AND instr(event,?3)>0 FROM quorate_inbox WHERE seq=?2) IS NOT TRUE;

-- need
WITH w(id,place) AS (VALUES (?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT 1 FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place LIMIT 1)=1
  AND NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id);

-- need
WITH w(id,place) AS (VALUES (?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (SELECT 1 FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place LIMIT 1)=1 AND true;

-- need
WITH w(id,seq,fingerprint) AS (VALUES (?,?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (
  SELECT w.id IN ('',CAST(execution_id AS TEXT)) AND instr(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq
) IS NOT TRUE
  AND NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id);

-- need
WITH w(id,seq,fingerprint) AS (VALUES (?,?,?))
INSERT INTO quorate_journal(execution_id,place,data)
SELECT w.id,0,NULL
FROM w
WHERE (
  SELECT w.id IN ('',CAST(execution_id AS TEXT)) AND instr(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq
) IS NOT TRUE
  AND true;

-- next bound
SELECT name AS name FROM quorate_permits WHERE definition_id=?1 AND name>?2 ORDER BY name LIMIT 1;

-- next error
SELECT value AS error FROM quorate_labels WHERE name='.error' AND value>? AND value<? ORDER BY value LIMIT 1;

-- next keys
SELECT k.name AS name,(SELECT 1 FROM quorate_fields f WHERE f.name=k.name) AS declared
FROM quorate_keys k
WHERE k.name>?
ORDER BY k.name
LIMIT 1;

-- next keys
SELECT k.name AS name,(SELECT 1 FROM quorate_sorted_fields f WHERE f.name=k.name) AS declared
FROM quorate_sorted_keys k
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
        WHERE definition_id=?3 AND seq>?4 AND due=0 AND parked=0
        ORDER BY definition_id,seq
        LIMIT ?5
      ) q
      WHERE q.retry_at<=?1
        AND NOT (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
        WHERE definition_id=?3 AND seq>?4 AND due=0 AND parked=0
        ORDER BY definition_id,seq
        LIMIT ?5
      ) q
      WHERE q.slot>=0
        AND q.retry_at<=?1
        AND NOT (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
WHERE unlikely(
  definition_id IN (
    SELECT CAST(?3 AS TEXT)
    UNION ALL
    SELECT 'quorate/limit/'||name
    FROM quorate_permits
    WHERE unlikely(definition_id='quorate/limit-uses') AND group_id=?3
  )
)
ORDER BY until<=?1,definition_id,name,group_id
LIMIT ?2;

-- on call
SELECT due,seq,execution_id,definition_id,name,event
FROM quorate_inbox
WHERE name IS NOT NULL AND instr(event,'"cron_tick"')>0 AND (due,seq)>(?,?) AND due+0>0 AND parked+0=0 AND ? IN ('',definition_id)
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
SELECT idx,entry FROM trace WHERE execution_id=? AND instr(entry,?)>0 ORDER BY idx DESC LIMIT ?;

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
    SELECT 'r'||hex(
      CASE
        WHEN substr(CAST(event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
          THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
      END
    )
    FROM outbox o
    WHERE o.seq=p.seq
  ) AS record,
  (
    SELECT seq||':'||hex(CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$.id') END)
    FROM outbox o
    WHERE o.seq=p.seq
  ) AS mark
FROM (
  SELECT seq,sum(size) OVER (ORDER BY seq)-size AS bytes_before
  FROM (
    SELECT seq,octet_length(event) AS size
    FROM outbox
    WHERE coalesce(target_id,'')=? AND seq IN (SELECT value FROM json_each('['||?||']'))
  ) s
) p
WHERE bytes_before<1048576
ORDER BY seq;

-- outlines of events
WITH v(x) AS (VALUES (CAST(? AS BIGINT)))
SELECT parked AS parked,seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE
    WHEN length(CAST(event AS BLOB))<2000 THEN event
    ELSE CAST(
      json_object(
        'id',CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$."id"') END,'kind',
          CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$."kind"') END,'created_time',
          CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$."created_time"') END
      ) AS TEXT
    )
  END AS event,
  CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,
  attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,
  earlier_errors AS earlier_errors,was_due AS was_due
FROM v CROSS JOIN quorate_inbox q
WHERE q.seq=v.x;

-- overdue events
SELECT q.definition_id AS definition,count(*) AS n,sum(CASE WHEN q.retry_at>?1 THEN 1 ELSE 0 END) AS held,
  sum(CASE WHEN q.retry_at>?1 AND q.attempts>0 THEN 1 ELSE 0 END) AS retrying,
  min(
    CASE
      WHEN q.due>2
        AND q.retry_at<=?1
        AND NOT (
          CASE
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
            WHEN instr(q.error,'running since ')>0
              THEN (
                SELECT l
                FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
                WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
                  AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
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
  FROM quorate_inbox
  WHERE due>0 AND parked=0 AND due<=?1
  ORDER BY due,seq
  LIMIT ?3
) q
GROUP BY q.definition_id;

-- parked events
SELECT definition_id AS definition,count(*) AS n
FROM (SELECT definition_id FROM quorate_inbox WHERE parked=1 ORDER BY seq LIMIT ?) q
GROUP BY definition_id;

-- parked events (rqlite)
SELECT seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,
  CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld,CASE WHEN slot<0 THEN arrived END AS arrived,
  exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,attempts AS attempts,crashes AS crashes,replayed AS replayed,
  retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,was_due AS was_due
FROM quorate_inbox
WHERE execution_id=? AND (name IS NOT NULL OR due>0 OR parked=1) AND parked=1
ORDER BY seq
LIMIT 1000;

-- parked events (sqlite)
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
  FROM quorate_inbox q
  WHERE name IS NULL
    AND (attempts+retry_at+parked>0 OR error<>'')
    AND definition_id=substr(?2,2)
    AND seq<?1
    AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=4
  ORDER BY q.definition_id DESC,q.seq DESC
  LIMIT 100000
) r
WHERE instr(r.labels,substr(?3,2))>0
LIMIT 1000;

-- pending outbox (rqlite)
SELECT seq AS seq,target_id AS target,CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld
FROM outbox
WHERE seq>?
ORDER BY seq
LIMIT ?;

-- pending outbox (rqlite)
SELECT seq AS seq,target_id AS target,CASE WHEN octet_length(event)<=… THEN event END AS event,
  CASE WHEN octet_length(event)>… THEN octet_length(event) END AS withheld
FROM outbox
WHERE target_id=? AND seq>?
ORDER BY seq
LIMIT ?;

-- pending outbox (sqlite)
SELECT seq AS seq,target_id AS target,event AS event FROM outbox WHERE seq>? ORDER BY seq LIMIT ?;

-- pending outbox (sqlite)
SELECT seq AS seq,target_id AS target,event AS event FROM outbox WHERE target_id=? AND seq>? ORDER BY seq LIMIT ?;

-- pending spawns (rqlite)
SELECT seq AS seq,parent_id AS parent,child_id AS child,root_path AS root_path,
  CASE WHEN octet_length(context)<=… THEN context END AS context,
  CASE WHEN octet_length(context)>… THEN octet_length(context) END AS withheld
FROM spawns
WHERE seq>?
ORDER BY seq
LIMIT ?;

-- pending spawns (sqlite)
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
WHERE execution_id=? AND name IS NULL AND instr(event,'"start"')>0 AND due+parked=0 AND definition_id||''=?
LIMIT ?;

-- poll outbox
SELECT n,is_own,seq
FROM (
  SELECT row_number() OVER (ORDER BY seq) AS n,is_own,seq
  FROM (
    SELECT seq,
      CASE
        WHEN coalesce(target_id,'')=?
          AND 'r'||hex(
            CASE
              WHEN substr(CAST(event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
                THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
            END
          ) NOT IN (SELECT value FROM json_each('["'||replace(?,',','","')||'"]'))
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
  AND instr(event,'quorate_priority":')>0
  AND definition_id=?
  AND substr(event,instr(event,'quorate_priority":')+18,1)=?
  AND (CASE WHEN retry_at>due THEN retry_at ELSE due END)<=?
ORDER BY (CASE WHEN retry_at>due THEN retry_at ELSE due END),seq
LIMIT ?;

-- processed
INSERT INTO processed_events(execution_id,event_id,quorate_at) VALUES (?,?,?) ON CONFLICT(execution_id,event_id) DO NOTHING;

-- processed
WITH w(id,event,at) AS (VALUES (?,?,?))
INSERT INTO processed_events(execution_id,event_id,quorate_at)
SELECT w.id,w.event,w.at
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
ON CONFLICT(execution_id,event_id) DO NOTHING;

-- purge keys
DELETE
FROM quorate_keys
WHERE name||''=?1
  AND execution_id IN (SELECT k.execution_id FROM quorate_keys k WHERE k.name=?1 ORDER BY k.value,k.execution_id LIMIT 250);

-- purge keys
DELETE
FROM quorate_sorted_keys
WHERE name||''=?1
  AND execution_id IN (SELECT k.execution_id FROM quorate_sorted_keys k WHERE k.name=?1 ORDER BY k.value,k.execution_id LIMIT 250);

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 1000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 1000
) q;

-- queued events
SELECT count(*) AS n,max(q.seq) AS last
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q;

-- queued events
SELECT q.definition_id AS definition,q.execution_id AS id,q.seq AS seq,q.parked AS parked
FROM (
  SELECT seq,definition_id,execution_id,name,parked,slot,event
  FROM quorate_inbox
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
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
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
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
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>=substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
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
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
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
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND due=0 AND parked=0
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
  ORDER BY definition_id DESC,seq DESC
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 1000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>=substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
  ORDER BY definition_id,seq
  LIMIT 5000
) q
WHERE CASE
  WHEN q.execution_id>substr(?3,2) AND q.execution_id<=substr(?4,2)
    THEN CASE
      WHEN CASE
        WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"start"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
          )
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
  WHERE definition_id=?1 AND seq>?2 AND name IS NULL AND due+parked>0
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
WHERE name IS NULL AND due+parked>0 AND definition_id=?1 AND seq>0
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
    SELECT ?4,definition_id,quorate_moved,CAST(data AS TEXT)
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

-- read receipt (rqlite)
SELECT token AS token FROM quorate_sent WHERE token>=?1 AND token<?2;

-- read stream
WITH w(n,id,place,span) AS (VALUES (?,?,?,?))
SELECT w.n AS n,s.place AS place,s.token AS token,s.next_place AS next_place,CASE WHEN s.place>w.place THEN s.entry END AS entry
FROM w CROSS JOIN quorate_streams s
WHERE s.execution_id=w.id
  AND s.place>=CASE
    WHEN w.place<0 THEN (SELECT o.place FROM quorate_streams o WHERE o.execution_id=w.id ORDER BY o.place LIMIT 1) ELSE w.place
  END
  AND s.place<w.span+CASE
    WHEN w.place<0 THEN (SELECT o.place FROM quorate_streams o WHERE o.execution_id=w.id ORDER BY o.place LIMIT 1) ELSE w.place
  END;

-- read trace (rqlite)
SELECT idx AS idx,CASE WHEN octet_length(entry)<=… THEN entry END AS entry,
  CASE WHEN octet_length(entry)>… THEN octet_length(entry) END AS withheld
FROM trace
WHERE execution_id=?
ORDER BY idx;

-- read trace (sqlite)
SELECT idx AS idx,entry AS entry FROM trace WHERE execution_id=? ORDER BY idx;

-- recall
UPDATE quorate_inbox
SET slot=CASE WHEN arrived=0 THEN ? ELSE slot END,due=was_due
WHERE seq=? AND execution_id||''=? AND due+0=2 AND parked+0=0 AND crashes=0 AND attempts=?;

-- receipt of request (rqlite)
INSERT INTO quorate_sent(token) VALUES (?);

-- received events
WITH w(id) AS (VALUES (?))
SELECT w.id AS id
FROM w
WHERE (SELECT 1 FROM quorate_received r WHERE r.execution_id=w.id LIMIT 1)=1
  AND (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1)=1;

-- release keys
DELETE FROM quorate_keys WHERE execution_id IN (?);

-- release keys
DELETE FROM quorate_sorted_keys WHERE execution_id IN (?);

-- relist
UPDATE executions
SET version=?9,quorate_before=commit_token,commit_token=?3,quorate_listed=?9,quorate_summary=?4,data=?5,definition_id=?6,
  quorate_list=?7,quorate_moved=?8
WHERE id=?1 AND (?2=version||':'||commit_token OR ?2=version);

-- relist
WITH w(id,at,token,summary,data,definition,list,moved,stored) AS (VALUES (?,?,?,?,?,?,?,?,?))
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved
FROM w
WHERE executions.id=coalesce(
  (SELECT x.id FROM executions x WHERE x.id=w.id AND (w.at=x.version||':'||x.commit_token OR w.at=x.version)),
    json_extract('0','quorate: a commit has lost')
);

-- relist
WITH w(id,at,token,summary,data,definition,list,moved,stored) AS (VALUES (?,?,?,?,?,?,?,?,?))
UPDATE executions
SET version=w.stored,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=w.stored,
  quorate_summary=w.summary,data=w.data,definition_id=w.definition,quorate_list=w.list,quorate_moved=w.moved
FROM w
WHERE executions.id=w.id
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version)
  AND NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id);

-- remaining messages
SELECT seq FROM outbox WHERE coalesce(target_id,'')=? AND seq IN (SELECT value FROM json_each('['||?||']'));

-- renew keys
WITH w(token,old) AS (VALUES (?,?))
INSERT INTO quorate_sent(token)
SELECT w.token
FROM w
WHERE (SELECT 1 FROM quorate_sent s WHERE s.token=w.old LIMIT 1)=1
ON CONFLICT(token) DO NOTHING;

-- replay
DELETE FROM quorate_inbox WHERE parked+0=1 AND seq IN (?);

-- replay
INSERT INTO quorate_inbox(
  definition_id,execution_id,slot,due,replayed,arrived,event,checkpoints,attempts,exhausted_after,exhausted_by,earlier_errors
)
SELECT definition_id,execution_id,slot,1,1,CAST(? AS BIGINT),event,checkpoints,exhausted_after,exhausted_after,
  CASE WHEN exhausted_after>0 THEN exhausted_by END,
  CASE
    WHEN exhausted_after=0 AND error<>''
      THEN substr(coalesce(earlier_errors||char(10),'')||substr(error,1,min(500,instr(error||char(10),char(10))-1)),-2520)
    ELSE earlier_errors
  END
FROM quorate_inbox
WHERE parked+0=1 AND seq IN (?)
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
INSERT INTO quorate_replies(execution_id,call_id,expires,data) VALUES (?,?,?,?) ON CONFLICT DO NOTHING;

-- reply
WITH w(id,call_id,expires,data) AS (VALUES (?,?,?,?))
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
SELECT w.id,w.call_id,w.expires,w.data
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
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
  AND (SELECT w.id IN ('',CAST(execution_id AS TEXT)) AND instr(event,w.fingerprint)>0 FROM quorate_inbox i WHERE i.seq=w.seq)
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
        WHEN q.slot>=0 AND instr(q.event,',"kind":"fleet:cancel",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
        WHEN instr(CAST(q.event AS TEXT),'"fleet:cancel"')>0
          THEN coalesce(
            CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='fleet:cancel',
              false
          )
        ELSE false
      END
      THEN q.execution_id
  END AS id
FROM quorate_inbox q
WHERE due>0 AND parked=0 AND due=?2 AND seq>?3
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
    AND instr(event,'"start"')>0
    AND CASE
      WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
      WHEN instr(CAST(q.event AS TEXT),'"start"')>0
        THEN coalesce(
          CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
        )
      ELSE false
    END
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
            THEN q.seq<=CASE
              WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
            END
              AND NOT (
                q.exhausted_after>0
                  AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  AND CASE
                    WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                      THEN CASE
                        WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                      END IS NOT NULL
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
                WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                  THEN CASE
                    WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                  END IS NOT NULL
                ELSE false
              END
                OR CASE
                  WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                    END IS NOT NULL
                  ELSE false
                END
            )
          ELSE CASE
            WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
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
FROM v CROSS JOIN quorate_inbox q
WHERE name IS NULL
  AND instr(event,'"start"')>0
  AND q.execution_id=v.x
  AND q.seq BETWEEN v.lo-1125899906842624
  AND v.hi-1125899906842624;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'))
SELECT e.id AS id,e.definition_id AS definition,e.quorate_list AS list,e.version AS version,e.quorate_moved AS moved,
  e.data AS data,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0) AS entry,
  (
    SELECT json_group_object(CAST(l.name AS TEXT),CAST(l.value AS TEXT))
    FROM quorate_labels l
    WHERE l.execution_id=v.x AND l.name NOT LIKE '.%'
  ) AS labels
FROM v CROSS JOIN executions e
WHERE e.id=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place,h.definition_id AS definition,h.ending AS ending,
  h.data AS data,h.parent AS parent
FROM v CROSS JOIN k CROSS JOIN quorate_history h
WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT CASE
  WHEN name IS NULL
    AND instr(event,'"start"')>0
    AND CASE
      WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
      WHEN instr(CAST(q.event AS TEXT),'"start"')>0
        THEN coalesce(
          CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
        )
      ELSE false
    END
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
            THEN q.seq<=CASE
              WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
            END
              AND NOT (
                q.exhausted_after>0
                  AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  AND CASE
                    WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                      THEN CASE
                        WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                      END IS NOT NULL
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
                WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                  THEN CASE
                    WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                  END IS NOT NULL
                ELSE false
              END
                OR CASE
                  WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                    END IS NOT NULL
                  ELSE false
                END
            )
          ELSE CASE
            WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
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
FROM v CROSS JOIN quorate_inbox q
WHERE name IS NULL
  AND instr(event,'"start"')>0
  AND q.execution_id=v.x
  AND q.seq BETWEEN v.lo-1125899906842624
  AND v.hi-1125899906842624;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT e.id AS id,e.definition_id AS definition,e.quorate_list AS list,e.version AS version,e.quorate_moved AS moved,
  e.data AS data,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0) AS entry,
  (
    SELECT json_group_object(CAST(l.name AS TEXT),CAST(l.value AS TEXT))
    FROM quorate_labels l
    WHERE l.execution_id=v.x AND l.name NOT LIKE '.%'
  ) AS labels
FROM v CROSS JOIN executions e
WHERE e.id=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi;

-- rows at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place,h.definition_id AS definition,h.ending AS ending,
  h.data AS data,h.parent AS parent
FROM v CROSS JOIN k CROSS JOIN quorate_history h
WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi;

-- rows of jobs
WITH v(x) AS (VALUES (CAST(? AS BIGINT)))
SELECT CASE
  WHEN name IS NULL
    AND instr(event,'"start"')>0
    AND CASE
      WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true
      WHEN instr(CAST(q.event AS TEXT),'"start"')>0
        THEN coalesce(
          CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false
        )
      ELSE false
    END
    AND NOT coalesce(
      (
        SELECT CASE
          WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0
            THEN q.seq<=CASE
              WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"')
            END
              AND NOT (
                q.exhausted_after>0
                  AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')
                  AND CASE
                    WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0
                      THEN CASE
                        WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"')
                      END IS NOT NULL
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
                WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0
                  THEN CASE
                    WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"')
                  END IS NOT NULL
                ELSE false
              END
                OR CASE
                  WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0
                    THEN CASE
                      WHEN json_valid(CAST(x.data AS TEXT))
                        THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"')
                    END IS NOT NULL
                  ELSE false
                END
            )
          ELSE CASE
            WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0
              THEN CASE
                WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"')
              END IS NOT NULL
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
FROM v CROSS JOIN quorate_inbox q
WHERE q.seq=v.x;

-- rows of jobs
WITH v(x) AS (VALUES (substr(?,2)))
SELECT e.id AS id,e.definition_id AS definition,e.quorate_list AS list,e.version AS version,e.quorate_moved AS moved,
  e.data AS data,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0) AS entry,
  (
    SELECT json_group_object(CAST(l.name AS TEXT),CAST(l.value AS TEXT))
    FROM quorate_labels l
    WHERE l.execution_id=v.x AND l.name NOT LIKE '.%'
  ) AS labels
FROM v CROSS JOIN executions e
WHERE e.id=v.x;

-- rows of jobs
WITH v(x,y) AS (VALUES (substr(?,2),CAST(? AS BIGINT))),k(z) AS (VALUES ('done'),('failed'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place,h.definition_id AS definition,h.ending AS ending,
  h.data AS data,h.parent AS parent
FROM v CROSS JOIN k CROSS JOIN quorate_history h
WHERE h.execution_id=v.x AND h.ending=k.z AND h.place=v.y;

-- running attempts
SELECT q.seq AS seq,q.execution_id AS id,
  CASE
    WHEN instr(q.error,'running since ')>0
      THEN (
        SELECT l
        FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l)
        WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *'
          AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')
      )
  END AS note
FROM quorate_inbox q
WHERE name IS NULL
  AND (attempts+retry_at+parked>0 OR error<>'')
  AND definition_id=substr(?2,2)
  AND seq<?1
  AND (CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END)=3
ORDER BY q.definition_id DESC,q.seq DESC
LIMIT 1001;

-- scan outbox
SELECT seq,0 AS is_end
FROM (
  SELECT seq
  FROM (
    SELECT seq,
      CASE
        WHEN coalesce(target_id,'')=?
          AND 'r'||hex(
            CASE
              WHEN substr(CAST(event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
                THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
            END
          ) NOT IN (SELECT value FROM json_each('["'||replace(?,',','","')||'"]'))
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
INSERT INTO timers(execution_id,path,fire_at) VALUES (?,?,?) ON CONFLICT(execution_id,path) DO UPDATE SET fire_at=excluded.fire_at;

-- schedule
WITH w(id,path,at) AS (VALUES (?,?,?))
INSERT INTO timers(execution_id,path,fire_at)
SELECT w.id,w.path,w.at
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
ON CONFLICT(execution_id,path) DO UPDATE
SET fire_at=excluded.fire_at;

-- send
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) SELECT ?,column1,column2,?,column3 FROM (VALUES(?,?,?));

-- send
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) VALUES (?,?,?,?,?);

-- send
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT ?3,?4,?5,?6,?7,?8
WHERE NOT EXISTS(SELECT 1 FROM quorate_sent WHERE token=?2);

-- send
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event) SELECT ?1,?2,?3,?4,?5,?6;

-- send
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event) VALUES (?,?,?,?,?,?);

-- send
WITH w(definition,id,slot,due,event) AS (VALUES (?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.id,w.slot,w.due,w.event
FROM w
WHERE (SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1) IS NULL;

-- send
WITH w(n,id,definition,target,slot,due,name,event) AS (VALUES (?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,w.event
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
ORDER BY w.n;

-- send
WITH w(n,token,definition,target,slot,due,name,event) AS (VALUES (?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,w.event
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_sent s WHERE s.token=w.token)
ORDER BY w.n;

-- send
WITH w(n,token,next,later,own,definition,target,slot,due,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
SELECT w.definition,w.target,w.slot,w.due,w.event
FROM w
WHERE coalesce(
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
) IS NULL
ORDER BY w.n;

-- send
WITH w(n,token,own,other,definition,target,slot,due,name,event) AS (VALUES (?,?,?,?,?,?,?,?,?,?))
INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)
SELECT w.definition,w.target,w.slot,w.due,w.name,w.event
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_sent s WHERE s.token=w.own)
  AND (
    NOT EXISTS(SELECT 1 FROM quorate_sent s WHERE s.token=w.token)
      OR coalesce(
        (
          SELECT 1
          FROM quorate_sent s
          WHERE s.token>substr(w.own,1,length(w.own)-17)||':' AND s.token<substr(w.own,1,length(w.own)-17)||';'
          ORDER BY s.token
          LIMIT 1
        ),
          0
      )=1
  )
ORDER BY w.n;

-- send
WITH w(own,other,request) AS (VALUES (?,?,?)),
  h AS (
    SELECT w.own,w.other,coalesce(substr(min(r.token),length(w.own)+1),w.request) AS request
    FROM w JOIN quorate_sent s ON s.token=w.own LEFT JOIN quorate_sent r ON r.token>w.own||'=' AND r.token<w.own||'>'
    GROUP BY w.own,w.other,w.request
  )
INSERT INTO quorate_sent(token)
SELECT h.own||h.request
FROM h
UNION ALL
SELECT h.other||h.request
FROM h
WHERE true
ON CONFLICT(token) DO UPDATE
SET token=excluded.token
RETURNING token AS quorate_request;

-- send
WITH w(token,next,later,own) AS (VALUES (?,?,?,?)),
  h AS (
    SELECT w.later,coalesce(substr(coalesce(min(n.token),min(t.token)),length(w.token)+1),w.own) AS holder
    FROM w
      LEFT JOIN quorate_sent n ON n.token>w.next||'@' AND n.token<w.next||'A'
      LEFT JOIN quorate_sent t ON t.token>w.token||'@' AND t.token<w.token||'A'
    GROUP BY w.token,w.later,w.own
  )
INSERT INTO quorate_sent(token)
SELECT h.later||h.holder
FROM h
UNION ALL
SELECT substr(h.later,1,10)||substr(h.holder,1,26)||substr(h.later,11)||h.holder
FROM h
WHERE true
ON CONFLICT(token) DO UPDATE
SET token=excluded.token
RETURNING token AS quorate_receipt;

-- send
WITH w(token,second,link,own,other) AS (VALUES (?,?,?,?,?))
INSERT INTO quorate_sent(token)
SELECT w.own
FROM w
WHERE (
  NOT EXISTS(SELECT 1 FROM quorate_sent s WHERE s.token=w.token)
    OR coalesce(
      (
        SELECT 1
        FROM quorate_sent s
        WHERE s.token>substr(w.own,1,length(w.own)-17)||':' AND s.token<substr(w.own,1,length(w.own)-17)||';'
        ORDER BY s.token
        LIMIT 1
      ),
        0
    )=1
)
UNION ALL
SELECT w.other
FROM w
WHERE (
  NOT EXISTS(SELECT 1 FROM quorate_sent s WHERE s.token=w.token)
    OR coalesce(
      (
        SELECT 1
        FROM quorate_sent s
        WHERE s.token>substr(w.own,1,length(w.own)-17)||':' AND s.token<substr(w.own,1,length(w.own)-17)||';'
        ORDER BY s.token
        LIMIT 1
      ),
        0
    )=1
)
UNION ALL
SELECT w.token
FROM w
UNION ALL
SELECT w.second
FROM w
UNION ALL
SELECT w.link
FROM w
WHERE true
ON CONFLICT(token) DO NOTHING;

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
        WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
          THEN CASE
            WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
          END IS NOT NULL
        ELSE false
      END
        OR CASE
          WHEN instr(CAST(e.data AS TEXT),'"quorate_job"')>0
            THEN CASE
              WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"')
            END IS NOT NULL
          ELSE false
        END
        THEN 'job or run'
      WHEN k.y IN ('PENDING','PENDING+')
        OR k.y IN ('RUNNING','RUNNING+')
          AND NOT CASE
            WHEN instr(CAST(e.data AS TEXT),'"unstarted_at_version"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."unstarted_at_version"')
              END IS NOT NULL
            ELSE false
          END
        OR k.y IN ('DONE','DONE+')
          AND NOT CASE
            WHEN instr(CAST(e.data AS TEXT),'"quorate_reusable"')>0
              THEN CASE
                WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_reusable"')
              END IS NOT NULL
            ELSE false
          END
        THEN 'handlers'
      ELSE 'any'
    END
    FROM executions e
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
  SELECT v.x AS id,1125899906842624+q.seq AS place,length(CAST(q.event AS BLOB)) AS size
  FROM v CROSS JOIN quorate_inbox q
  WHERE q.rowid IN (
    SELECT q.rowid
    FROM quorate_inbox q
    WHERE name IS NULL
      AND instr(event,'"start"')>0
      AND q.execution_id=v.x
      AND q.seq BETWEEN v.lo-1125899906842624
      AND v.hi-1125899906842624
    ORDER BY q.seq DESC
    LIMIT 1001
  )
  UNION ALL
  SELECT v.x,1125899906842624,
    length(CAST(e.data AS BLOB))+coalesce(
      (SELECT length(CAST(j.data AS BLOB)) FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0),0
    )
  FROM v CROSS JOIN executions e
  WHERE e.id=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi
  UNION ALL
  SELECT v.x,h.place,length(CAST(h.data AS BLOB))
  FROM v CROSS JOIN k CROSS JOIN quorate_history h
  WHERE h.rowid IN (
    SELECT h.rowid
    FROM quorate_history h
    WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi
    ORDER BY h.place DESC
    LIMIT 1001
  )
) s
ORDER BY s.id DESC,s.place DESC
LIMIT 1001;

-- sizes at ids
WITH v(x,lo,hi) AS (VALUES (substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))),k(z) AS (VALUES ('failed'),('done'))
SELECT s.id AS id,s.place AS place,s.size AS size
FROM (
  SELECT v.x AS id,1125899906842624+q.seq AS place,length(CAST(q.event AS BLOB)) AS size
  FROM v CROSS JOIN quorate_inbox q
  WHERE q.rowid IN (
    SELECT q.rowid
    FROM quorate_inbox q
    WHERE name IS NULL
      AND instr(event,'"start"')>0
      AND q.execution_id=v.x
      AND q.seq BETWEEN v.lo-1125899906842624
      AND v.hi-1125899906842624
    ORDER BY q.seq DESC
    LIMIT 1001
  )
  UNION ALL
  SELECT v.x,1125899906842624,
    length(CAST(e.data AS BLOB))+coalesce(
      (SELECT length(CAST(j.data AS BLOB)) FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0),0
    )
  FROM v CROSS JOIN executions e
  WHERE e.id=v.x AND 1125899906842624 BETWEEN v.lo AND v.hi
  UNION ALL
  SELECT v.x,h.place,length(CAST(h.data AS BLOB))
  FROM v CROSS JOIN k CROSS JOIN quorate_history h
  WHERE h.rowid IN (
    SELECT h.rowid
    FROM quorate_history h
    WHERE h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi
    ORDER BY h.place DESC
    LIMIT 1001
  )
) s
ORDER BY s.id DESC,s.place DESC
LIMIT 1001;

-- sizes of jobs
WITH v(x) AS (VALUES (CAST(? AS BIGINT)))
SELECT q.seq AS seq,'' AS id,0 AS place,length(CAST(q.event AS BLOB)) AS size
FROM v CROSS JOIN quorate_inbox q
WHERE q.seq=v.x;

-- sizes of jobs
WITH v(x) AS (VALUES (substr(?,2)))
SELECT e.quorate_moved AS moved,e.id AS id,0 AS place,
  length(CAST(e.data AS BLOB))+coalesce(
    (SELECT length(CAST(j.data AS BLOB)) FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0),0
  ) AS size
FROM v CROSS JOIN executions e
WHERE e.id=v.x;

-- sizes of jobs
WITH v(x,y) AS (VALUES (substr(?,2),CAST(? AS BIGINT))),k(z) AS (VALUES ('done'),('failed'))
SELECT h.finished AS finished,h.execution_id AS id,h.place AS place,length(CAST(h.data AS BLOB)) AS size
FROM v CROSS JOIN k CROSS JOIN quorate_history h
WHERE h.execution_id=v.x AND h.ending=k.z AND h.place=v.y;

-- spawn
INSERT INTO spawns(parent_id,child_id,root_path,context) VALUES (?,?,?,?);

-- spawn
WITH w(n,id,child,root_path,context) AS (VALUES (?,?,?,?,?))
INSERT INTO spawns(parent_id,child_id,root_path,context)
SELECT w.id,w.child,w.root_path,w.context
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
ORDER BY w.n;

-- stamp events (rqlite)
UPDATE quorate_inbox
SET arrived=?1
WHERE slot<0
  AND arrived NOT BETWEEN ?2
  AND ?3
  AND seq IN (
    SELECT q.seq
    FROM (
      SELECT seq,definition_id,execution_id,slot,due,attempts,retry_at,error
      FROM quorate_inbox
      WHERE definition_id=?4 AND seq>0 AND due=0 AND parked=0
      ORDER BY definition_id,seq
      LIMIT ?5
    ) q
  );

-- statistics
ANALYZE sqlite_master;

-- statistics
CREATE VIEW IF NOT EXISTS quorate_statistics AS SELECT 1;

-- statistics
DELETE
FROM sqlite_stat1
WHERE tbl IN (
  SELECT name
  FROM sqlite_master
  WHERE type='table'
    AND (
      name LIKE 'quorate!_%' ESCAPE '!'
        OR lower(name) IN ('executions','outbox','processed_events','timers','spawns','trace')
          AND EXISTS(SELECT 1 FROM sqlite_master WHERE name='quorate_schema')
    )
);

-- statistics
DELETE
FROM sqlite_stat4
WHERE tbl IN (
  SELECT name
  FROM sqlite_master
  WHERE type='table'
    AND (
      name LIKE 'quorate!_%' ESCAPE '!'
        OR lower(name) IN ('executions','outbox','processed_events','timers','spawns','trace')
          AND EXISTS(SELECT 1 FROM sqlite_master WHERE name='quorate_schema')
    )
);

-- statistics
DROP VIEW IF EXISTS quorate_statistics;

-- statistics
INSERT INTO sqlite_stat1(tbl,stat)
SELECT name,'1048576'
FROM (
  SELECT name
  FROM sqlite_master
  WHERE type='table'
    AND (
      name LIKE 'quorate!_%' ESCAPE '!'
        OR lower(name) IN ('executions','outbox','processed_events','timers','spawns','trace')
          AND EXISTS(SELECT 1 FROM sqlite_master WHERE name='quorate_schema')
    )
);

-- statistics
SELECT 1 AS found
FROM sqlite_stat1
WHERE tbl IN (
  SELECT name
  FROM sqlite_master
  WHERE type='table'
    AND (
      name LIKE 'quorate!_%' ESCAPE '!'
        OR lower(name) IN ('executions','outbox','processed_events','timers','spawns','trace')
          AND EXISTS(SELECT 1 FROM sqlite_master WHERE name='quorate_schema')
    )
)
LIMIT 1;

-- stop
WITH w(id,name) AS (VALUES (?,?))
DELETE
FROM quorate_inbox
WHERE seq IN (
  SELECT i.seq
  FROM w CROSS JOIN quorate_inbox i ON i.execution_id=w.id AND i.name=w.name
  WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
);

-- stop
WITH w(id,name) AS (VALUES (?,?))
DELETE
FROM quorate_inbox
WHERE seq IN (SELECT i.seq FROM w CROSS JOIN quorate_inbox i ON i.execution_id=w.id AND i.name=w.name);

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
SELECT n,total,target,
  (
    SELECT CASE WHEN json_valid(CAST(event AS TEXT)) THEN json_extract(CAST(event AS TEXT),'$.created_time') END
    FROM outbox o
    WHERE o.seq=q.seq
  ) AS created,
  (
    SELECT CASE
      WHEN substr(CAST(event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
        THEN substr(substr(CAST(event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(event AS TEXT),19+1,7801),'"'),0)-1)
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

-- sweep
DELETE
FROM quorate_limits
WHERE tat<=?1 AND (name,key) IN (SELECT name,key FROM quorate_limits WHERE tat<=?1 ORDER BY tat LIMIT ?2);

-- sweep
DELETE
FROM quorate_replies
WHERE (execution_id,call_id,expires) IN (
  SELECT execution_id,call_id,expires FROM quorate_replies WHERE expires>=?1 AND expires<=?2 ORDER BY expires LIMIT ?3
);

-- sweep
DELETE FROM quorate_cache WHERE until+0<=?1 AND space=?2 AND key=?3 AND expires=0;

-- sweep
DELETE FROM quorate_cache_tags WHERE until+0<=?1 AND space=?2 AND key=?3 AND tag=?4;

-- sweep
DELETE FROM quorate_sent WHERE (token) IN (SELECT token FROM quorate_sent WHERE token>=?1 AND token<=?2 ORDER BY token LIMIT ?3);

-- sweep
SELECT space,key,expires FROM quorate_cache WHERE until<=?1 ORDER BY until LIMIT ?2;

-- sweep
SELECT space,key,tag FROM quorate_cache_tags WHERE until<=?1 ORDER BY until LIMIT ?2;

-- sweep
UPDATE quorate_cache SET value='', expires=0, until=?4, took=0 WHERE until+0<=?1 AND space=?2 AND key=?3 AND expires>0;

-- sweep (sqlite)
DELETE FROM quorate_locks WHERE name=?1 AND version=?2 AND token=?3 AND fence=0;

-- sweep (sqlite)
SELECT name,CASE WHEN fence=0 AND token<>'' AND deadline_us<?2 THEN version END AS abandoned,token
FROM quorate_locks
WHERE name>?1
ORDER BY name
LIMIT ?3;

-- sweep permits
DELETE FROM quorate_permits WHERE definition_id=?1 AND name=?2 AND group_id=?3 AND until<?4;

-- sweep permits
SELECT definition_id,name,group_id,CASE WHEN until<?4 THEN 1 ELSE 0 END AS unused
FROM quorate_permits
WHERE (definition_id,name,group_id)>(?1,?2,?3)
ORDER BY definition_id,name,group_id
LIMIT ?5;

-- take
DELETE FROM quorate_inbox WHERE seq=?2 AND execution_id=?1 AND instr(event,?3)>0;

-- take
WITH w(id,seq) AS (VALUES (?,?))
DELETE
FROM quorate_inbox
WHERE seq IN (SELECT w.seq FROM w WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id));

-- take
WITH w(id,seq,fingerprint) AS (VALUES (?,?,?))
DELETE
FROM quorate_inbox
WHERE seq IN (
  SELECT i.seq FROM w CROSS JOIN quorate_inbox i ON i.seq=w.seq AND i.execution_id=w.id AND instr(i.event,w.fingerprint)>0
);

-- trace
WITH w(id,entry) AS (VALUES (?,?))
INSERT INTO trace(execution_id,idx,entry)
SELECT w.id,coalesce((SELECT max(t.idx)+1 FROM trace t WHERE t.execution_id=w.id),0),w.entry
FROM w
WHERE NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id);

-- trace
WITH w(id,entry) AS (VALUES (?,?))
INSERT INTO trace(execution_id,idx,entry)
SELECT w.id,coalesce((SELECT max(t.idx)+1 FROM trace t WHERE t.execution_id=w.id),0),w.entry
FROM w;

-- tried events
SELECT seq AS seq FROM quorate_inbox WHERE execution_id IN (?) AND retry_at>0 AND parked=0;

-- trim
WITH w(id,keep) AS (VALUES (?,?))
DELETE
FROM trace
WHERE (execution_id,idx) IN (
  SELECT t.execution_id,t.idx
  FROM w CROSS JOIN trace t
  WHERE t.execution_id=w.id
    AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep
    AND NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
);

-- trim
WITH w(id,keep) AS (VALUES (?,?))
DELETE
FROM trace
WHERE (execution_id,idx) IN (
  SELECT t.execution_id,t.idx
  FROM w CROSS JOIN trace t
  WHERE t.execution_id=w.id AND t.idx<=(SELECT max(m.idx) FROM trace m WHERE m.execution_id=w.id)-w.keep
);

-- trim history
DELETE
FROM quorate_history AS o
WHERE o.execution_id=?1
  AND o.ending='done'
  AND o.place<=max(
    coalesce((SELECT m.place FROM quorate_history m WHERE m.execution_id=?1 AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0),
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=?1 AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
      )
  )-?2;

-- trim history
WITH w(id,places) AS (VALUES (?,?))
DELETE
FROM quorate_history
WHERE rowid IN (
  SELECT o.rowid
  FROM w CROSS JOIN quorate_history o
  WHERE o.execution_id=w.id
    AND o.ending='done'
    AND o.place<=max(
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0
      ),
        coalesce(
          (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
        )
    )-w.places
    AND NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id)
);

-- trim history
WITH w(id,places) AS (VALUES (?,?))
DELETE
FROM quorate_history
WHERE rowid IN (
  SELECT o.rowid
  FROM w CROSS JOIN quorate_history o
  WHERE o.execution_id=w.id
    AND o.ending='done'
    AND o.place<=max(
      coalesce(
        (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0
      ),
        coalesce(
          (SELECT m.place FROM quorate_history m WHERE m.execution_id=w.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0
        )
    )-w.places
    AND true
);

-- trim stream
WITH w(id,place,token,low,high) AS (VALUES (?,?,?,?,?))
DELETE
FROM quorate_streams
WHERE (execution_id,place) IN (
  SELECT o.execution_id,o.place
  FROM w CROSS JOIN quorate_streams o
  WHERE o.execution_id=w.id
    AND o.place>=w.low
    AND o.place<w.high
    AND (SELECT s.token FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place)=w.token
);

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

-- unstored (rqlite)
UPDATE quorate_sent SET token=token WHERE token=? AND NOT EXISTS(SELECT 1 FROM executions WHERE id=?);

-- unstored (sqlite)
SELECT 1 AS found FROM executions WHERE id=?;

-- update
UPDATE executions
SET version=version+1,quorate_before=commit_token,commit_token=?3,quorate_listed=version+1,quorate_summary=?4,data=?5
WHERE id=?1 AND (?2=version||':'||commit_token OR ?2=version);

-- update
WITH w(id,at,token,summary,data) AS (VALUES (?,?,?,?,?))
UPDATE executions
SET version=executions.version+1,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=executions.version+1,
  quorate_summary=w.summary,data=w.data
FROM w
WHERE executions.id=coalesce(
  (SELECT x.id FROM executions x WHERE x.id=w.id AND (w.at=x.version||':'||x.commit_token OR w.at=x.version)),
    json_extract('0','quorate: a commit has lost')
);

-- update
WITH w(id,at,token,summary,data) AS (VALUES (?,?,?,?,?))
UPDATE executions
SET version=executions.version+1,quorate_before=executions.commit_token,commit_token=w.token,quorate_listed=executions.version+1,
  quorate_summary=w.summary,data=w.data
FROM w
WHERE executions.id=w.id
  AND (w.at=executions.version||':'||executions.commit_token OR w.at=executions.version)
  AND NOT EXISTS(SELECT 1 FROM quorate_lost l WHERE l.id=w.id);

-- verdict
WITH w(token,target,head) AS (VALUES (?,?,?))
INSERT INTO quorate_sent(token)
SELECT coalesce(
  s.token,
    w.token||CASE
      WHEN EXISTS(
        SELECT 1
        FROM quorate_inbox
        WHERE execution_id=w.target AND name IS NULL AND instr(event,'"start"')>0 AND substr(event,1,length(w.head))=w.head
      )
        THEN '1'
      ELSE '0'
    END
)
FROM w LEFT JOIN quorate_sent s ON s.token BETWEEN w.token||'0' AND w.token||'1'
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
              WHEN instr(CAST(e.data AS TEXT),'"unstarted_at_version"')>0
                THEN CASE
                  WHEN json_valid(CAST(e.data AS TEXT))
                    THEN json_extract(CAST(e.data AS TEXT),'$."history"."unstarted_at_version"')
                END IS NOT NULL
              ELSE false
            END
              OR CASE
                WHEN instr(CAST(e.data AS TEXT),'"quorate_no_state"')>0
                  THEN CASE
                    WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_no_state"')
                  END IS NOT NULL
                ELSE false
              END
          )
            THEN 0
          ELSE 1
        END
        FROM executions e
        WHERE e.id=w.id
      )
    ELSE 0
  END AS gap
FROM (
  SELECT d.list AS list,d.id AS id,j.key AS value,j.value AS verdict
  FROM (
    SELECT list,id,data AS source
    FROM (
      SELECT x.quorate_list AS list,x.id AS id,x.data AS data
      FROM executions x
      WHERE x.definition_id=(
        SELECT definition_id
        FROM quorate_fields
        WHERE name=?1 AND (SELECT 1 FROM quorate_keys_checked c WHERE c.name=?1 AND c.has_gaps*?5=0) IS NULL
      )
        AND (x.quorate_list,x.id)>(?3,substr(?4,2))
        AND typeof(x.id)='text'
      ORDER BY x.quorate_list,x.id
      LIMIT 250
    ) x
    LIMIT -1 OFFSET 0
  ) d
    LEFT JOIN json_each(
      (
        SELECT json_group_object(value,verdict)
        FROM (
          SELECT v AS value,CASE WHEN instr(v,char(0)) THEN 3 WHEN length(CAST(v AS BLOB))>1024 THEN 2 ELSE 1 END AS verdict
          FROM (
            SELECT (
              SELECT CASE
                WHEN max((m.key=?2)<<32|m.id) IS NULL THEN NULL
                WHEN typeof(m.atom)='real' THEN trim(json_extract(m.json,m.fullkey,'$.none'),'[,nul]')
                ELSE nullif(m.value||'','')
              END
              FROM json_each(CASE WHEN json_valid(CAST(d.source AS TEXT)) THEN CAST(d.source AS TEXT) END,'$.context') m
              WHERE m.key=?2 COLLATE NOCASE AND m.type<>'null'
            ) AS v
            LIMIT -1 OFFSET 0
          ) p
          WHERE v IS NOT NULL
        )
      )
    ) j
  LIMIT -1 OFFSET 0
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
              WHEN instr(CAST(e.data AS TEXT),'"unstarted_at_version"')>0
                THEN CASE
                  WHEN json_valid(CAST(e.data AS TEXT))
                    THEN json_extract(CAST(e.data AS TEXT),'$."history"."unstarted_at_version"')
                END IS NOT NULL
              ELSE false
            END
              OR CASE
                WHEN instr(CAST(e.data AS TEXT),'"quorate_no_state"')>0
                  THEN CASE
                    WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_no_state"')
                  END IS NOT NULL
                ELSE false
              END
          )
            THEN 0
          ELSE 1
        END
        FROM executions e
        WHERE e.id=w.id
      )
    ELSE 0
  END AS gap
FROM (
  SELECT d.list AS list,d.id AS id,j.key AS value,j.value AS verdict
  FROM (
    SELECT list,id,data AS source
    FROM (
      SELECT x.quorate_list AS list,x.id AS id,x.data AS data
      FROM executions x
      WHERE x.definition_id=(
        SELECT definition_id
        FROM quorate_sorted_fields
        WHERE name=?1 AND (SELECT 1 FROM quorate_keys_checked c WHERE c.name=?1 AND c.has_gaps*?5=0) IS NULL
      )
        AND (x.quorate_list,x.id)>(?3,substr(?4,2))
        AND typeof(x.id)='text'
      ORDER BY x.quorate_list,x.id
      LIMIT 250
    ) x
    LIMIT -1 OFFSET 0
  ) d
    LEFT JOIN json_each(
      (
        SELECT json_group_object(value,verdict)
        FROM (
          WITH RECURSIVE r(steps,object,value,room,place,is_empty) AS (
            SELECT ?2,NULL,'',1024,0,true
            UNION ALL
            SELECT substr(r.steps,instr(r.steps,';')+1),
              CASE WHEN substr(r.steps,1,1)='o' THEN CASE e.type WHEN 'object' THEN e.value ELSE '{}' END END,
              CASE
                WHEN substr(r.steps,1,1)='o' THEN r.value
                ELSE r.value||(
                  SELECT CASE
                    WHEN substr(r.steps,1,1) IN ('s','l')
                      THEN replace(
                        coalesce(CASE substr(r.steps,1,1) WHEN 'l' THEN lower(t) ELSE t END,''),char(1),char(1)||char(2)
                      )||char(1)||char(1)
                    WHEN substr(r.steps,1,1)='t'
                      THEN (
                        SELECT CAST(
                          20000000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*(
                            strftime('%s',substr(z,1,19))+62135596800-CAST(substr(z,length(z)-5,1)||'60' AS BIGINT)*(
                              CAST(substr(z,length(z)-4,2) AS BIGINT)*60+CAST(substr(z,length(z)-1,2) AS BIGINT)
                            )
                          ) AS TEXT
                        )||CAST(
                          20000000000+CAST(substr(r.steps,2,1)||'1' AS BIGINT)*CAST(
                            substr(ltrim(substr(z,20,length(z)-25),'.')||'000000000',1,9) AS BIGINT
                          ) AS TEXT
                        )
                        FROM (SELECT replace(coalesce(t,'0001-01-01T00:00:00Z'),'Z','+00:00') AS z LIMIT -1 OFFSET 0) z
                        WHERE z GLOB '[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]*[-+][0-9][0-9]:[0-9][0-9]'
                          AND rtrim(substr(z,20,length(z)-25),'0123456789') IN ('','.')
                      )
                    WHEN NOT e.type='text'
                      THEN (
                        SELECT CASE
                          WHEN digits LIKE '0%' THEN '2000000000000020000000000'
                          WHEN abs(power)<=400
                            THEN CAST(
                              20000000000000+sign*(
                                CAST(500+power AS BIGINT)*10000000000+CAST(substr(digits,1,10) AS BIGINT)
                              ) AS TEXT
                            )||CAST(20000000000+sign*CAST(substr(digits,11,10) AS BIGINT) AS TEXT)
                        END
                        FROM (
                          SELECT sign,ltrim(replace(mantissa,'.',''),'0')||'00000000000000000000' AS digits,
                            exponent+instr(mantissa||'.','.')-1-length(replace(mantissa,'.',''))+length(
                              ltrim(replace(mantissa,'.',''),'0')
                            ) AS power
                          FROM (
                            SELECT sign,substr(n,1,instr(n||'e','e')-1) AS mantissa,
                              coalesce(CAST(nullif(substr(n,instr(n||'e','e')+1),'') AS NUMERIC),0) AS exponent
                            FROM (
                              SELECT ltrim(lower(coalesce(t,'0')),'-') AS n,
                                CASE WHEN t LIKE '-%' THEN -1 ELSE 1 END*CAST(substr(r.steps,2,1)||'1' AS BIGINT) AS sign
                              LIMIT -1 OFFSET 0
                            ) a
                            LIMIT -1 OFFSET 0
                          ) b
                          LIMIT -1 OFFSET 0
                        ) c
                      )
                  END
                  FROM (
                    SELECT CASE
                      typeof(e.atom) WHEN 'real' THEN trim(json_extract(e.json,e.fullkey,'$.none'),'[,nul]') ELSE e.atom||''
                    END AS t
                    LIMIT -1 OFFSET 0
                  ) t
                  WHERE (typeof(e.key)='integer' AND e.type NOT IN ('object','array'))
                )
              END,
              r.room+CASE WHEN substr(r.steps,1,1)='o' THEN 0 WHEN substr(r.steps,1,1) IN ('s','l') THEN 2 ELSE 25 END,
              r.place+coalesce(e.key+0,0),
              e.type='null'
                OR e.type='text'
                  AND CASE
                    typeof(e.atom) WHEN 'real' THEN trim(json_extract(e.json,e.fullkey,'$.none'),'[,nul]') ELSE e.atom||''
                  END=''
            FROM r
              CROSS JOIN json_each(
                coalesce(
                  (
                    SELECT CASE
                      WHEN max(m.id) IS NULL THEN NULL
                      WHEN typeof(m.atom) IN ('text','integer') THEN json_array(m.atom)
                      ELSE json_extract(m.json,m.fullkey,'$.none')
                    END
                    FROM json_each(
                      coalesce(r.object,CASE WHEN json_valid(CAST(d.source AS TEXT)) THEN CAST(d.source AS TEXT) END),
                        CASE WHEN r.object IS NULL THEN '$.context' ELSE '$' END
                    ) m
                    WHERE m.key GLOB substr(r.steps,4,instr(r.steps,';')-4) AND m.type<>'null'
                  ),
                    CASE WHEN substr(r.steps,3,1)='*' THEN '[[]]' ELSE '[null]' END
                ),
                  CASE WHEN substr(r.steps,3,1)='*' THEN '$[0]' ELSE '$' END
              ) e
            WHERE (substr(r.steps,3,1)='*' OR e.key=0) AND r.steps<>'' AND coalesce(e.key+0,0)<=100
          )
          SELECT coalesce(value,'') AS value,
            CASE
              WHEN value IS NULL THEN 5
              WHEN place=100 THEN 4
              WHEN instr(value,char(0)) THEN 3
              WHEN length(CAST(value AS BLOB))>room THEN 2
              WHEN is_empty THEN 0
              ELSE 1
            END AS verdict
          FROM r
          WHERE steps=''
        )
      )
    ) j
  LIMIT -1 OFFSET 0
) w
GROUP BY w.list,w.id
ORDER BY w.list,w.id;

-- versions of runs
SELECT coalesce(
  CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."run_version"') END,0
) AS run_version,
  count(*) AS n,min(e.id) AS example
FROM executions e
WHERE e.id IN (?)
  AND CASE
    WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0
      THEN CASE
        WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"')
      END IS NOT NULL
    ELSE false
  END
GROUP BY 1;

-- view of jobs
SELECT state AS state FROM quorate_job_history WHERE id='other/done/7';

-- void request (rqlite)
INSERT INTO quorate_sent(token) VALUES (?) ON CONFLICT(token) DO NOTHING;

-- waiting calls
WITH w(definition,id,call_id) AS (VALUES (?,?,?))
SELECT substr(event,8,32) AS call_id
FROM quorate_inbox
WHERE substr(event,8,32) IN (SELECT w.call_id FROM w) AND due=0 AND parked=0 AND definition_id IN (SELECT w.definition FROM w)
UNION ALL
SELECT substr(event,8,32) AS call_id
FROM quorate_inbox
WHERE substr(event,8,32) IN (SELECT w.call_id FROM w)
  AND (name IS NOT NULL OR due>0 OR parked=1)
  AND execution_id IN (SELECT w.id FROM w)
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
              WHEN instr(CAST(e.data AS TEXT),'"quorate_reusable"')>0
                THEN CASE
                  WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_reusable"')
                END IS NOT NULL
              ELSE false
            END
              OR CASE
                WHEN instr(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
                  THEN CASE
                    WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."withdrawn_up_to"')
                  END IS NOT NULL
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
              WHEN instr(CAST(e.data AS TEXT),'"withdrawn_up_to"')>0
                THEN CASE
                  WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."withdrawn_up_to"')
                END IS NOT NULL
              ELSE false
            END
              OR CASE
                WHEN quorate_inbox.slot>=0
                  AND instr(quorate_inbox.event,',"kind":"fleet:cancel",') BETWEEN 1
                  AND instr(substr(quorate_inbox.event,2,200),char(123))
                  THEN true
                WHEN instr(CAST(quorate_inbox.event AS TEXT),'"fleet:cancel"')>0
                  THEN coalesce(
                    CASE
                      WHEN json_valid(CAST(quorate_inbox.event AS TEXT))
                        THEN json_extract(CAST(quorate_inbox.event AS TEXT),'$."kind"')
                    END='fleet:cancel',
                      false
                  )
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
      WHEN substr(CAST(q.event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
        THEN substr(substr(CAST(q.event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(q.event AS TEXT),19+1,7801),'"'),0)-1)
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
    WHEN substr(CAST(q.event AS TEXT),1,19)=char(123)||'"quorate_sender":"'
      THEN substr(substr(CAST(q.event AS TEXT),19+1,7801),1,nullif(instr(substr(CAST(q.event AS TEXT),19+1,7801),'"'),0)-1)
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
  FROM (SELECT seq AS seq,execution_id AS id FROM quorate_changes WHERE definition_id=?1 AND seq>?4 ORDER BY seq LIMIT ?2) r
) p
  LEFT JOIN executions e ON e.id=p.id AND e.definition_id||''=?1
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
    SELECT 0 AS seq,x.id AS id
    FROM (
      VALUES(''),('+'),('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),
        ('SUSPENDED'),('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+')
    ) k
      CROSS JOIN executions x
    WHERE x.id IN (
      SELECT y.id
      FROM executions y
      WHERE y.definition_id=?1 AND y.quorate_list=k.column1 AND y.id>=substr(?4,2) AND y.id<substr(?5,2)
      ORDER BY y.id
      LIMIT ?2
    )
    ORDER BY x.id
    LIMIT ?2
  ) r
) p
  LEFT JOIN executions e ON e.id=p.id AND e.definition_id||''=?1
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
    SELECT 0 AS seq,x.id AS id
    FROM (
      VALUES(''),('+'),('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),
        ('SUSPENDED'),('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+')
    ) k
      CROSS JOIN executions x
    WHERE x.id IN (
      SELECT y.id
      FROM executions y
      WHERE y.definition_id=?1 AND y.quorate_list=k.column1 AND y.id>=substr(?4,2) AND y.id<x''
      ORDER BY y.id
      LIMIT ?2
    )
    ORDER BY x.id
    LIMIT ?2
  ) r
) p
  LEFT JOIN executions e ON e.id=p.id AND e.definition_id||''=?1
WHERE coalesce(p.earlier,0)<?3;

-- watch mark
INSERT INTO quorate_marks(definition_id,token,writes,high,low)
SELECT ?1,?3,?4,max(?5,coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0)),?6
WHERE coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0)>=?2
ON CONFLICT(definition_id,token) DO NOTHING;

-- watch mark
UPDATE quorate_marks
SET writes=?4,high=max(?5,coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0))
WHERE definition_id=?1
  AND token=?3
  AND writes=?4-1
  AND coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0)>=?2
  AND (SELECT writes FROM quorate_marks WHERE definition_id=?1 AND token=?6)>=?7;

-- watch mark
UPDATE quorate_marks
SET writes=?4,high=max(?5,coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0))
WHERE definition_id=?1
  AND token=?3
  AND writes=?4-1
  AND coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0)>=?2;

-- watch probe
SELECT 0 AS n
WHERE NOT EXISTS(
  SELECT 1
  FROM quorate_watched w
  WHERE w.definition_id=?1
    AND (SELECT writes FROM quorate_marks WHERE definition_id=?1 AND token=?2)>=?3
    AND NOT EXISTS(SELECT 1 FROM quorate_changes WHERE definition_id=?1 AND seq>?4)
    AND (
      SELECT count(*)
      FROM sqlite_master
      WHERE type='trigger'
        AND name IN ('quorate_watch_inserted','quorate_watch_updated','quorate_watch_deleted','quorate_watch_moved')
    )=4
);

-- watch probe
SELECT p.n AS n
FROM (
  SELECT key AS n,json_extract(value,'$[0]') AS definition,json_extract(value,'$[1]') AS token,
    json_extract(value,'$[2]') AS writes,json_extract(value,'$[3]') AS seq
  FROM json_each(?1)
) p
WHERE (
  SELECT 1
  FROM quorate_watched w
  WHERE w.definition_id=p.definition
    AND (SELECT m.writes FROM quorate_marks m WHERE m.definition_id=p.definition AND m.token=p.token)>=p.writes
    AND coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=p.definition),0)<=p.seq
    AND (
      SELECT count(*)
      FROM sqlite_master
      WHERE type='trigger'
        AND name IN ('quorate_watch_inserted','quorate_watch_updated','quorate_watch_deleted','quorate_watch_moved')
    )=4
) IS NULL;

-- watch state
SELECT w.trimmed AS trimmed,(SELECT writes FROM quorate_marks WHERE definition_id=?1 AND token=?2) AS writes,
  coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0) AS head,
  coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0) AS witness
FROM quorate_watched w
WHERE w.definition_id=?1
  AND (
    SELECT count(*)
    FROM sqlite_master
    WHERE type='trigger'
      AND name IN ('quorate_watch_inserted','quorate_watch_updated','quorate_watch_deleted','quorate_watch_moved')
  )=4;

-- watch trim
DELETE
FROM quorate_changes
WHERE definition_id=?1
  AND execution_id IN (
    SELECT execution_id
    FROM quorate_changes
    WHERE definition_id=?1
      AND seq<(
        SELECT CASE WHEN true THEN w.trimmed ELSE 9223372036854775807 END FROM quorate_watched w WHERE w.definition_id=?1 AND true
      )
    ORDER BY seq
    LIMIT ?2
  );

-- watch trim
DELETE
FROM quorate_marks
WHERE definition_id=?1 AND token<?2 AND high+1<(SELECT trimmed FROM quorate_watched WHERE definition_id=?1);

-- watch trim
INSERT INTO quorate_changes(definition_id,execution_id,seq)
SELECT ?1,'',w.trimmed
FROM quorate_watched w
WHERE w.definition_id=?1 AND true AND w.trimmed>coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0)
ON CONFLICT(definition_id,execution_id) DO UPDATE
SET seq=excluded.seq;

-- watch trim
INSERT INTO quorate_marks(definition_id,token,writes,high,low)
SELECT ?1,?2,0,0,coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0)+1-1
FROM quorate_watched w
WHERE w.definition_id=?1
  AND true
  AND coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=?1),0)+1>coalesce(
    (SELECT max(CASE WHEN writes=0 THEN low+1 ELSE low END) FROM quorate_marks WHERE definition_id=?1),0
  )
ON CONFLICT(definition_id,token) DO NOTHING;

-- watch trim
SELECT w.definition_id AS definition
FROM quorate_watched w
WHERE (SELECT 1 FROM quorate_changes c WHERE c.definition_id=w.definition_id AND c.execution_id>'' LIMIT 1)=1;

-- watch trim
UPDATE quorate_watched AS w
SET trimmed=(SELECT max(CASE WHEN writes=0 THEN low+1 ELSE low END) FROM quorate_marks WHERE definition_id=?1 AND token<?2),tx=0
WHERE w.definition_id=?1
  AND w.trimmed<(SELECT max(CASE WHEN writes=0 THEN low+1 ELSE low END) FROM quorate_marks WHERE definition_id=?1 AND token<?2)
  AND true;

-- watch unproven
SELECT c.execution_id AS id,m.high AS high
FROM quorate_marks m CROSS JOIN quorate_changes c
WHERE m.definition_id=?1 AND m.token=?2 AND c.definition_id=?1 AND c.seq>m.high
LIMIT ?3;

-- write loop report
DELETE FROM quorate_replies WHERE execution_id='quorate/loops' AND (expires+0<CAST(?1 AS BIGINT)/1000 OR call_id=?2);

-- write loop report
INSERT INTO quorate_replies(execution_id,call_id,expires,data)
VALUES('quorate/loops',?2,CAST(?1 AS BIGINT)/1000,?3)
ON CONFLICT DO NOTHING;
