-- Written at 2026-12-30T07:03:22Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,checkpoints INTEGER NOT NULL DEFAULT 0,exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT,max_attempts INTEGER NOT NULL DEFAULT 0,earlier_errors TEXT,was_due INTEGER NOT NULL DEFAULT 0);

CREATE TABLE quorate_checkpoints(execution_id TEXT NOT NULL,scope INTEGER NOT NULL,name TEXT NOT NULL,revision INTEGER NOT NULL,stored_at INTEGER NOT NULL,bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,scope,name));

CREATE TABLE quorate_journal(execution_id TEXT NOT NULL,place INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,place));

CREATE TABLE quorate_streams(execution_id TEXT NOT NULL,place INTEGER NOT NULL,next_place INTEGER NOT NULL,scope INTEGER NOT NULL,token TEXT NOT NULL,parent TEXT,entry TEXT NOT NULL,PRIMARY KEY(execution_id,place));

CREATE TABLE quorate_history(execution_id TEXT NOT NULL,ending TEXT NOT NULL,place INTEGER NOT NULL,definition_id TEXT NOT NULL,finished INTEGER NOT NULL,job_key TEXT,parent TEXT,behalf TEXT,data TEXT NOT NULL,PRIMARY KEY(execution_id,ending,place));

CREATE TABLE quorate_erasing(target TEXT NOT NULL,execution_id TEXT NOT NULL,chosen INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(target,execution_id)) WITHOUT ROWID;

CREATE TABLE quorate_received(n INTEGER PRIMARY KEY,execution_id TEXT NOT NULL,event_key TEXT,UNIQUE(execution_id,event_key));

CREATE TABLE quorate_replies(execution_id TEXT NOT NULL,call_id TEXT NOT NULL,expires INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,call_id,expires));

CREATE TABLE quorate_labels(execution_id TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,PRIMARY KEY(execution_id,name)) WITHOUT ROWID;

CREATE TABLE quorate_children(parent_id TEXT NOT NULL,place INTEGER NOT NULL,child_id TEXT NOT NULL,finished INTEGER NOT NULL,bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(parent_id,place));

CREATE TABLE quorate_sent(token TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID;

CREATE TABLE quorate_lost(id TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID;

CREATE TABLE quorate_migrations(component TEXT NOT NULL,version BIGINT NOT NULL,PRIMARY KEY(component,version));

CREATE TABLE quorate_locks (
	name TEXT NOT NULL PRIMARY KEY,
	token TEXT NOT NULL,
	released TEXT NOT NULL,
	fence BIGINT NOT NULL,
	version BIGINT NOT NULL,
	lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL);

CREATE TABLE quorate_rwlocks (
	name TEXT NOT NULL PRIMARY KEY,
	writer TEXT NOT NULL,
	released TEXT NOT NULL,
	version BIGINT NOT NULL,
	lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL,
	generation BIGINT NOT NULL,
	poisoned BIGINT NOT NULL);

CREATE TABLE quorate_rwlock_holders (
	name TEXT NOT NULL,
	kind TEXT NOT NULL,
	token TEXT NOT NULL,
	version BIGINT NOT NULL,
	lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL,
	generation BIGINT NOT NULL,
	PRIMARY KEY (name, kind, token));

CREATE TABLE quorate_elections (
	name TEXT PRIMARY KEY,
	holder TEXT NOT NULL,
	lease BIGINT NOT NULL,
	acquired BIGINT NOT NULL,
	renewed BIGINT NOT NULL,
	expires BIGINT NOT NULL,
	transitions BIGINT NOT NULL,
	term BIGINT NOT NULL,
	version BIGINT NOT NULL,
	metadata TEXT NOT NULL);

CREATE TABLE quorate_schedules (
	name TEXT PRIMARY KEY,
	fired BIGINT NOT NULL,
	claimed_by TEXT NOT NULL);

CREATE TABLE quorate_cache (
	space TEXT NOT NULL,
	key TEXT NOT NULL,
	value TEXT NOT NULL,
	expires BIGINT NOT NULL,
	until BIGINT NOT NULL,
	took BIGINT NOT NULL,
	version BIGINT NOT NULL,
	written BIGINT NOT NULL,
	PRIMARY KEY (space, key));

CREATE TABLE quorate_cache_tags (
	space TEXT NOT NULL,
	tag TEXT NOT NULL,
	key TEXT NOT NULL,
	mark BIGINT NOT NULL,
	until BIGINT NOT NULL,
	PRIMARY KEY (space, tag, key));

CREATE TABLE quorate_limits (
	name TEXT NOT NULL,
	key TEXT NOT NULL,
	tat BIGINT NOT NULL,
	stamp BIGINT NOT NULL,
	granted BIGINT NOT NULL,
	PRIMARY KEY (name, key));

CREATE TABLE quorate_permits (
	definition_id TEXT NOT NULL,
	name TEXT NOT NULL,
	group_id TEXT NOT NULL,
	version TEXT NOT NULL,
	ledger TEXT NOT NULL,
	until BIGINT NOT NULL,
	PRIMARY KEY (definition_id, name, group_id));

CREATE TABLE quorate_ws_workspaces(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,head_seq BIGINT NOT NULL,head_ts BIGINT NOT NULL,hold TEXT NOT NULL,hold_us BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id));

CREATE TABLE quorate_ws_commits(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,revision));

CREATE TABLE quorate_ws_events(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,seq BIGINT NOT NULL,event_id TEXT NOT NULL,event_type TEXT NOT NULL,ts BIGINT NOT NULL,zone BIGINT NOT NULL,token TEXT NOT NULL,headers TEXT NOT NULL,event TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,seq));

CREATE TABLE quorate_ws_documents(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,kind TEXT NOT NULL,name TEXT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,kind,name));

CREATE TABLE quorate_ws_cursors(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,name TEXT NOT NULL,seq BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,name));

CREATE TABLE quorate_ws_runs(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,id TEXT NOT NULL,position BIGINT NOT NULL,rule TEXT NOT NULL,scope_key TEXT NOT NULL,status TEXT NOT NULL,fired_seq BIGINT NOT NULL,next_attempt_at BIGINT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,id));

INSERT INTO quorate_schema VALUES
(1,8);

INSERT INTO executions VALUES
('j-0','job',1,'01a2c5c2b7b85af3c78c26ea9b6007ed','',1798614202296444,1798614202296444,'RUNNING',1,'','{"id":"j-0","definition_id":"job","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"j-4":{"root_path":"print","finished":true,"outcome":"printed","result":{"z":9007199254740993,"a":"café <''\u0000>"},"submachine":false,"key":""}},"invoke_seq":{}}'),
('j-1','job',1,'01a2c5c2b7baf014932cc72f4ec4df7e','',1798614202298699,1798614202298699,'DONE',1,'','{"id":"j-1","definition_id":"job","definition_fqn":null,"root_path":"","status":"DONE","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('j-2','job',1,'01a2c5c2b7c5c84e8dff25d197464fbd','',1798614202309675,1798614202309675,'FAILED',1,'["","","","sheet 12342 is jammed"]','{"id":"j-2","definition_id":"job","definition_fqn":null,"root_path":"","status":"FAILED","outcome":null,"error":"sheet 12342 is jammed","active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('j-3','job',1,'01a2c5c2b7c6ff277dc6bb4148255e32','',1798614202310954,1798614202310954,'RUNNING+',1,'["","","j-0"]','{"id":"j-3","definition_id":"job","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('j-4','job',1,'01a2c5c2b7c8d025c973eb8cff105223','',1798614202312012,1798614202312012,'DONE+',1,'["","","j-0"]','{"id":"j-4","definition_id":"job","definition_fqn":null,"root_path":"","status":"DONE","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('j-5','job',1,'01a2c5c2b7c93d1d7a42ca1506c7845e','',1798614202313180,1798614202313180,'FAILED+',1,'["","","j-0","sheet 12345 is jammed"]','{"id":"j-5","definition_id":"job","definition_fqn":null,"root_path":"","status":"FAILED","outcome":null,"error":"sheet 12345 is jammed","active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO outbox VALUES
(1,'j-3','{"id":"e-2","kind":"go","created_time":"2020-03-01T12:00:00.123456Z","received_time":null,"data":{"z":9007199254740993,"a":"café <''\u0000>"}}');

INSERT INTO processed_events VALUES
('j-0','e-1',1798614202296444);

INSERT INTO timers VALUES
('j-0','remind',1583064000.123456);

INSERT INTO spawns VALUES
(1,'j-0','j-6','print','{"z":9007199254740993,"a":"café <''\u0000>"}');

INSERT INTO trace VALUES
('j-0',0,'{"z":9007199254740993,"a":"café <''\u0000>"}',NULL);

INSERT INTO quorate_labels VALUES
('j-2','.error','sheet # is jammed'),
('j-5','.error','sheet # is jammed'),
('j-3','.parent','j-0'),
('j-4','.parent','j-0'),
('j-5','.parent','j-0');

INSERT INTO quorate_migrations VALUES
('store 01a2c5c2b7ea1b3fe5441e8fc933bfae',0),
('coordination',3),
('workspace',2),
('rules',1);

INSERT INTO quorate_locks VALUES
('released','','v2.23FK7ONZZECVASX7IQERKLYCM2@6080992d18e9b226-3d4f0b9fec67.20232.810401',2,4,60000000,0),
('held','v2.E3AX7V2PW2XJW6QA7K5HALJXKW@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,31536000000000,1830150202362493);

INSERT INTO quorate_rwlocks VALUES
('catalog','','v2.EBEWQBOUCFODQRWBX6D67S3ZZU@6080992d18e9b226-3d4f0b9fec67.20232.810401',3,31536000000000,0,1,0);

INSERT INTO quorate_rwlock_holders VALUES
('catalog','r','v2.2AVVUJUBDKFU43N4J4B3OYEYE7@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,31536000000000,1830150202372341,1);

INSERT INTO quorate_elections VALUES
('leader','node#v2.KSV6736BHR3OLWC76CEKO6A7C7@6080992d18e9b226-3d4f0b9fec67.20232.810401',15000000,1798614202373859,1798614202373859,0,0,1,2,'{}');

INSERT INTO quorate_schedules VALUES
('nightly',1583064000000000,'VRI24DTKBKO6C6RATXRGEYMLFF');

INSERT INTO quorate_cache VALUES
('prices','/tea','t4.50',1830150202379846,1830150202379846,0,2693044763761349849,1798614202379846),
('prices','/binary','bAP8',1830150202384458,1830150202384458,0,4688740160200878553,1798614202384458),
('prices','/deleted','',0,1798617802385626,0,161566920641660485,1798614202385626);

INSERT INTO quorate_cache_tags VALUES
('prices','','',0,9223372036854775807),
('prices','/drinks','/tea',0,1830150202379846);

INSERT INTO quorate_limits VALUES
('api','/ann',1820689402379017,1798614202379017,7);

INSERT INTO quorate_ws_workspaces VALUES
('acme','shop',1,'a74a47557e8a30ff324d88034d2eebbe',2,1583064000123456,'',0),
('o''ther','shop',1,'8ced738e5b4375ea4df183a9a8899aa8',2,1583064000123456,'',0);

INSERT INTO quorate_ws_commits VALUES
('acme','shop',1,'a74a47557e8a30ff324d88034d2eebbe'),
('o''ther','shop',1,'8ced738e5b4375ea4df183a9a8899aa8');

INSERT INTO quorate_ws_events VALUES
('acme','shop',1,'e-1','placed',1583064000123456,19800,'2da1bd544ec1be69bf2995e02ade99ca','{"actor":"{\"kind\":\"user\",\"id\":\"u-1\",\"name\":\"Zoë <\\u0000>\"}","correlation_id":"e-1"}','{"type":"placed", "total":1.50}'),
('acme','shop',2,'e-2','paid',1583064000123456,0,'c52e5b03841408593907a10181c26f35','{"actor":"{\"kind\":\"system\",\"name\":\"shop\"}","causation":"{\"firing_id\":\"f-1\",\"run_id\":\"r-1\",\"depth\":1}","correlation_id":"e-1","traceparent":"00-ab-cd-01"}','{"type":"paid"}'),
('o''ther','shop',1,'e-1','placed',1583064000123456,19800,'3d03a0251828174c410ad6d38afa857c','{"actor":"{\"kind\":\"user\",\"id\":\"u-1\",\"name\":\"Zoë <\\u0000>\"}","correlation_id":"e-1"}','{"type":"placed", "total":1.50}'),
('o''ther','shop',2,'e-2','paid',1583064000123456,0,'9fcebd83de62abff04d9e097fa304e94','{"actor":"{\"kind\":\"system\",\"name\":\"shop\"}","causation":"{\"firing_id\":\"f-1\",\"run_id\":\"r-1\",\"depth\":1}","correlation_id":"e-1","traceparent":"00-ab-cd-01"}','{"type":"paid"}');

INSERT INTO quorate_ws_documents VALUES
('acme','shop','rules:dead-letter','00000000000000000003','{"rule":"remind","seq":2,"error":"no total"}'),
('acme','shop','rules:progress','remind','{"position":1,"cursor":2,"generation":1,"definition":"abc"}'),
('acme','shop','rules:rule','remind','{"version":1,"status":"active","rule":{"z":9007199254740993,"a":"café <''\u0000>"},"provenance":null}'),
('acme','shop','rules:schedule','nightly','{"position":2,"ticked_at":1583064000123456}'),
('acme','shop','rules:state:remind','["acme"]','{"z":9007199254740993,"a":"café <''\u0000>"}'),
('o''ther','shop','rules:dead-letter','00000000000000000003','{"rule":"remind","seq":2,"error":"no total"}'),
('o''ther','shop','rules:progress','remind','{"position":1,"cursor":2,"generation":1,"definition":"abc"}'),
('o''ther','shop','rules:rule','remind','{"version":1,"status":"active","rule":{"z":9007199254740993,"a":"café <''\u0000>"},"provenance":null}'),
('o''ther','shop','rules:schedule','nightly','{"position":2,"ticked_at":1583064000123456}'),
('o''ther','shop','rules:state:remind','["o''ther"]','{"z":9007199254740993,"a":"café <''\u0000>"}');

INSERT INTO quorate_ws_cursors VALUES
('acme','shop','mailer',1),
('o''ther','shop','mailer',1);

INSERT INTO quorate_ws_runs VALUES
('acme','shop','r-1',1,'remind','[]','retrying',1,1583064000123456,'{"id":"r-1","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"retrying","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
('acme','shop','r-2',2,'remind','[]','running',1,4736664000123456,'{"id":"r-2","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"running","attempts":2,"next_attempt_at":"2120-02-06T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
('acme','shop','r-3',3,'remind','[]','running',1,1583064000123456,'{"id":"r-3","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"running","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
('o''ther','shop','r-1',1,'remind','[]','retrying',1,1583064000123456,'{"id":"r-1","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"retrying","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
('o''ther','shop','r-2',2,'remind','[]','running',1,4736664000123456,'{"id":"r-2","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"running","attempts":2,"next_attempt_at":"2120-02-06T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}'),
('o''ther','shop','r-3',3,'remind','[]','running',1,1583064000123456,'{"id":"r-3","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"status":"running","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","error":"busy","data":{"checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"},"correlation_id":"e-1","created_at":"2020-03-01T12:00:00.123456Z","depth":1,"updated_at":"2020-03-01T12:00:00.123456Z"}}');

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('outbox',1),
('spawns',1);

CREATE INDEX quorate_executions_definition_list ON executions(definition_id,quorate_list,id);

CREATE INDEX quorate_executions_moved ON executions(definition_id,quorate_list,quorate_moved,id);

CREATE INDEX quorate_labels_value ON quorate_labels(name,value,execution_id);

CREATE INDEX quorate_children_id ON quorate_children(child_id);

CREATE INDEX quorate_processed_at ON processed_events(quorate_at);

CREATE INDEX quorate_replies_expires ON quorate_replies(expires);

CREATE INDEX quorate_streams_parent ON quorate_streams(parent,execution_id) WHERE parent IS NOT NULL;

CREATE INDEX quorate_history_finished ON quorate_history(definition_id,ending,finished) WHERE finished>0;

CREATE INDEX quorate_history_key ON quorate_history(job_key) WHERE job_key IS NOT NULL;

CREATE INDEX quorate_history_parent ON quorate_history(parent) WHERE parent IS NOT NULL;

CREATE INDEX quorate_history_behalf ON quorate_history(behalf) WHERE behalf IS NOT NULL;

CREATE INDEX quorate_timers_due ON timers(fire_at,execution_id,path);

CREATE INDEX quorate_inbox_parked ON quorate_inbox(seq) WHERE parked=1;

CREATE INDEX quorate_inbox_due ON quorate_inbox(due,seq) WHERE due>0 AND parked=0;

CREATE INDEX quorate_inbox_now ON quorate_inbox(definition_id,seq) WHERE due=0 AND parked=0;

CREATE INDEX quorate_inbox_name ON quorate_inbox(execution_id,name) WHERE name IS NOT NULL OR due>0 OR parked=1;

CREATE TRIGGER quorate_others_inserted AFTER INSERT ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET quorate_listed=new.quorate_listed WHERE id=new.id; END;

CREATE TRIGGER quorate_others_updated AFTER UPDATE ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET (quorate_listed,quorate_created,quorate_moved,quorate_list,quorate_summary)=(SELECT new.version,CASE WHEN new.quorate_created=0 AND d.created BETWEEN 0 AND 1e11 THEN CAST(d.created*1000000 AS INTEGER) ELSE new.quorate_created END,CASE WHEN new.quorate_listed<0 AND new.quorate_moved>0 THEN new.quorate_moved WHEN d.moved BETWEEN 0 AND 1e11 THEN CAST(d.moved*1000000 AS INTEGER) WHEN d.moved IS NULL AND d.status IN ('DONE','CANCELLED','FAILED') AND d.status=rtrim(new.quorate_list,'+') THEN new.quorate_moved ELSE 0 END,CASE WHEN d.status IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN d.status ELSE '' END||CASE WHEN d.parent<>'' THEN '+' ELSE '' END,json_array(json_extract(d.j,'$.outcome'),json_extract(d.j,'$.active_path'),d.parent,substr(json_extract(d.j,'$.error'),1,200)) FROM (SELECT j,json_extract(j,'$.status') AS status,json_extract(j,'$.parent_id') AS parent,json_extract(j,'$.created_at') AS created,nullif(json_extract(j,CASE WHEN json_extract(j,'$.status') IN ('DONE','CANCELLED','FAILED') THEN '$.finished_at' ELSE '$.updated_at' END),1) AS moved FROM (SELECT CASE WHEN json_valid(new.data) THEN new.data ELSE '{}' END AS j) LIMIT 1 OFFSET 0) d) WHERE id=new.id; DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error'); INSERT INTO quorate_labels(execution_id,name,value) SELECT e.id,n.name,CASE WHEN n.path<>'' THEN json_extract(e.quorate_summary,n.path) WHEN new.commit_token<>'' AND new.quorate_listed>0 AND e.quorate_list<>new.quorate_list THEN new.version END AS label FROM executions e,(SELECT '.parent' AS name,'$[2]' AS path UNION ALL SELECT '.error','$[3]' UNION ALL SELECT '.changed:'||new.definition_id,'') n WHERE e.id=new.id AND label<>'' ON CONFLICT(execution_id,name) DO UPDATE SET value=excluded.value; END;

CREATE TRIGGER quorate_inbox_received AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET definition_id=CAST(definition_id AS TEXT),execution_id=CAST(execution_id AS TEXT),due=CASE WHEN typeof(due)='real' AND due>1e11 THEN CAST(due AS INTEGER)+1 ELSE due END WHERE seq=new.seq; UPDATE quorate_inbox SET parked=1,due=0,error=CASE WHEN definition_id='' THEN 'definition_id is empty' WHEN execution_id='' THEN 'execution_id is empty' WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due END WHERE CASE WHEN definition_id='' THEN 'definition_id is empty' WHEN execution_id='' THEN 'execution_id is empty' WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due END IS NOT NULL AND seq=new.seq; INSERT INTO quorate_received(execution_id,event_key) SELECT execution_id,CASE WHEN NOT json_valid(j) THEN NULL WHEN json_type(j,'$.id')='text' AND json_extract(j,'$.id')<>'' THEN printf('%s|%s|%s|%d|%s',definition_id,json_extract(j,'$.kind'),json_type(j,'$.data')='object',parked,json_extract(j,'$.id')) END FROM (SELECT definition_id,execution_id,parked,CAST(event AS TEXT) AS j FROM quorate_inbox WHERE seq=new.seq) WHERE true ON CONFLICT(execution_id,event_key) DO NOTHING; DELETE FROM quorate_inbox WHERE seq=new.seq AND changes()=0; DELETE FROM quorate_received WHERE n<=(SELECT max(n) FROM quorate_received)-1000000; END;

CREATE TRIGGER quorate_inbox_removed AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN (old.checkpoints>0) BEGIN DELETE FROM quorate_checkpoints WHERE execution_id=old.execution_id AND scope=old.checkpoints AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints)); END;

CREATE TRIGGER quorate_executions_deleted AFTER DELETE ON executions BEGIN DELETE FROM quorate_journal WHERE execution_id=old.id; END;

CREATE TRIGGER quorate_history_deleted AFTER DELETE ON executions BEGIN DELETE FROM quorate_history WHERE execution_id=(SELECT CAST(old.id AS TEXT) WHERE NOT EXISTS(SELECT 1 FROM quorate_history s WHERE s.execution_id=old.id AND s.ending='spared')); END;

CREATE TRIGGER quorate_streams_ended AFTER DELETE ON executions BEGIN DELETE FROM quorate_streams WHERE execution_id=old.id; END;

CREATE TRIGGER quorate_streams_abandoned AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN (old.checkpoints>0) BEGIN DELETE FROM quorate_streams WHERE execution_id=(SELECT old.execution_id WHERE (SELECT scope FROM quorate_streams WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints AND NOT EXISTS(SELECT 1 FROM executions WHERE id=old.execution_id) AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints))); END;

CREATE INDEX quorate_inbox_aside ON quorate_inbox(definition_id,seq) WHERE name IS NULL AND due+parked>0;

CREATE INDEX quorate_inbox_ticks ON quorate_inbox(due,seq) WHERE name IS NOT NULL AND instr(event,'"cron_tick"')>0;

CREATE INDEX quorate_inbox_starts ON quorate_inbox(execution_id) WHERE name IS NULL AND instr(event,'"start"')>0;

CREATE INDEX quorate_inbox_touched ON quorate_inbox(definition_id,(CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq) WHERE name IS NULL AND (attempts+retry_at+parked>0 OR error<>'');

CREATE INDEX quorate_inbox_tried ON quorate_inbox(execution_id) WHERE retry_at>0 AND parked=0;

CREATE INDEX quorate_inbox_delayed ON quorate_inbox(definition_id,due) WHERE name IS NULL AND due*(1-parked)>0;

CREATE INDEX quorate_inbox_parked_jobs ON quorate_inbox(definition_id,execution_id) WHERE parked-0=1 AND definition_id IS NOT NULL;

CREATE INDEX quorate_inbox_priority ON quorate_inbox(definition_id,substr(event,instr(event,'quorate_priority":')+18,1),(CASE WHEN retry_at>due THEN retry_at ELSE due END),seq) WHERE name IS NULL AND parked+0=0 AND instr(event,'quorate_priority":')>0;

CREATE VIEW quorate_jobs AS WITH quorate_clock AS (SELECT (strftime ('%J','n'||'ow')-2440587.5)*86400000 AS millis,',until='||strftime ('%Y-%m-%dT%H:%M:%SZ','n'||'ow') AS until) SELECT id,definition,state,input,result,error,attempts,attempts_left,sent_at,next_attempt_at,finished_at FROM (SELECT q.id AS id,q.definition_id AS definition,q.state AS state,(SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(q.event AS TEXT)) THEN NULL WHEN json_type(CAST(q.event AS TEXT),'$."data"') IS NOT NULL THEN substr(json_extract(CAST(q.event AS TEXT),'$."data"','$[0]'),2,length(json_extract(CAST(q.event AS TEXT),'$."data"','$[0]'))-length('[,null]')) END AS o)) AS input,NULL AS result,CASE WHEN q.exhausted_after>0 THEN q.exhausted_by WHEN q.attempts+q.parked>0 THEN nullif(substr(substr(char(10)||q.error,1,length(q.error)-coalesce(length(CASE WHEN instr(q.error,'running since ')>0 THEN (SELECT l FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l) WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')) END),-1)),2),'') END AS error,CASE WHEN q.exhausted_after>0 THEN q.exhausted_after ELSE q.attempts END AS attempts,CASE WHEN q.exhausted_after>0 OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END AS attempts_left,CASE WHEN q.slot<0 AND q.arrived>0 THEN strftime ('%Y-%m-%dT%H:%M:%fZ',(q.arrived)/1e3,'unixepoch') ELSE strftime ('%Y-%m-%dT%H:%M:%fZ',CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END) END AS sent_at,CASE WHEN q.state IN ('scheduled','retrying') THEN strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END)/1e3,'unixepoch') END AS next_attempt_at,NULL AS finished_at,q.is_in AND CASE WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true WHEN instr(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false) ELSE false END AND NOT coalesce((SELECT CASE WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"') END AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0 THEN CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"') END IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (CASE WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0 THEN CASE WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"') END IS NOT NULL ELSE false END OR CASE WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0 THEN CASE WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"') END IS NOT NULL ELSE false END) ELSE CASE WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0 THEN CASE WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"') END IS NOT NULL ELSE false END END FROM executions x WHERE x.id=q.execution_id),false) AS is_shown FROM (SELECT execution_id AS id,definition_id AS definition_id,CAST('parked' AS TEXT) AS state,parked-0=1 AND name IS NULL AND instr(event,'"start"')>0 AS is_in,execution_id,event,error,exhausted_by,seq,slot,due,attempts,retry_at,parked,arrived,exhausted_after,max_attempts FROM quorate_inbox q UNION ALL SELECT execution_id AS id,definition_id AS definition_id,CAST('scheduled' AS TEXT) AS state,CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN instr(q.error,'running since ')>0 THEN (SELECT l FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l) WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')) END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<(SELECT until FROM quorate_clock))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(SELECT millis FROM quorate_clock) OR q.retry_at>(SELECT millis FROM quorate_clock) THEN 'scheduled' ELSE 'queued' END='scheduled' AND name IS NULL AND instr(event,'"start"')>0 AS is_in,execution_id,event,error,exhausted_by,seq,slot,due,attempts,retry_at,parked,arrived,exhausted_after,max_attempts FROM quorate_inbox q UNION ALL SELECT execution_id AS id,definition_id AS definition_id,CAST('queued' AS TEXT) AS state,CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN instr(q.error,'running since ')>0 THEN (SELECT l FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l) WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')) END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<(SELECT until FROM quorate_clock))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(SELECT millis FROM quorate_clock) OR q.retry_at>(SELECT millis FROM quorate_clock) THEN 'scheduled' ELSE 'queued' END='queued' AND name IS NULL AND instr(event,'"start"')>0 AS is_in,execution_id,event,error,exhausted_by,seq,slot,due,attempts,retry_at,parked,arrived,exhausted_after,max_attempts FROM quorate_inbox q UNION ALL SELECT execution_id AS id,definition_id AS definition_id,CAST('running' AS TEXT) AS state,CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN instr(q.error,'running since ')>0 THEN (SELECT l FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l) WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')) END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<(SELECT until FROM quorate_clock))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(SELECT millis FROM quorate_clock) OR q.retry_at>(SELECT millis FROM quorate_clock) THEN 'scheduled' ELSE 'queued' END='running' AND name IS NULL AND instr(event,'"start"')>0 AS is_in,execution_id,event,error,exhausted_by,seq,slot,due,attempts,retry_at,parked,arrived,exhausted_after,max_attempts FROM quorate_inbox q UNION ALL SELECT execution_id AS id,definition_id AS definition_id,CAST('retrying' AS TEXT) AS state,CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN instr(q.error,'running since ')>0 THEN (SELECT l FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l) WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')) END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<(SELECT until FROM quorate_clock))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(SELECT millis FROM quorate_clock) OR q.retry_at>(SELECT millis FROM quorate_clock) THEN 'scheduled' ELSE 'queued' END='retrying' AND name IS NULL AND instr(event,'"start"')>0 AS is_in,execution_id,event,error,exhausted_by,seq,slot,due,attempts,retry_at,parked,arrived,exhausted_after,max_attempts FROM quorate_inbox q) q UNION ALL SELECT e.id AS id,e.definition_id AS definition,e.state AS state,CASE WHEN CASE WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0 THEN CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"') END IS NOT NULL ELSE false END THEN coalesce((SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(e.data AS TEXT)) THEN NULL WHEN json_type(CAST(e.data AS TEXT),'$."history"."quorate_journal"."0"."value"') IS NOT NULL THEN substr(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_journal"."0"."value"','$[0]'),2,length(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_journal"."0"."value"','$[0]'))-length('[,null]')) END AS o)),(SELECT (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(j.data AS TEXT)) THEN NULL WHEN json_type(CAST(j.data AS TEXT),'$."value"') IS NOT NULL THEN substr(json_extract(CAST(j.data AS TEXT),'$."value"','$[0]'),2,length(json_extract(CAST(j.data AS TEXT),'$."value"','$[0]'))-length('[,null]')) END AS o)) FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0)) ELSE (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(e.data AS TEXT)) THEN NULL WHEN json_type(CAST(e.data AS TEXT),'$."history"."quorate_job"."input"') IS NOT NULL THEN substr(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."input"','$[0]'),2,length(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."input"','$[0]'))-length('[,null]')) END AS o)) END AS input,CASE WHEN e.state='done' THEN (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(e.data AS TEXT)) THEN NULL WHEN json_type(CAST(e.data AS TEXT),'$."context"') IS NOT NULL THEN substr(json_extract(CAST(e.data AS TEXT),'$."context"','$[0]'),2,length(json_extract(CAST(e.data AS TEXT),'$."context"','$[0]'))-length('[,null]')) END AS o)) END AS result,coalesce(nullif(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."error"') END,''),json_extract(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."errors"') END,'$[#-1]'),CASE WHEN e.state='retrying' THEN (SELECT nullif(substr(substr(char(10)||q.error,1,length(q.error)-coalesce(length(CASE WHEN instr(q.error,'running since ')>0 THEN (SELECT l FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l) WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')) END),-1)),2),'') AS v FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND retry_at>0 AND parked=0 AND CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN instr(q.error,'running since ')>0 THEN (SELECT l FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l) WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')) END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<(SELECT until FROM quorate_clock))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(SELECT millis FROM quorate_clock) OR q.retry_at>(SELECT millis FROM quorate_clock) THEN 'scheduled' ELSE 'queued' END='retrying' AND NOT coalesce((SELECT CASE WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"') END AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0 THEN CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"') END IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) LIMIT 1) END) AS error,CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."attempts"') END AS attempts,NULL AS attempts_left,coalesce(strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."sent"') END)/1e3,'unixepoch'),strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."created_at"') END)/1,'unixepoch')) AS sent_at,NULL AS next_attempt_at,CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN strftime ('%Y-%m-%dT%H:%M:%fZ',(nullif(e.quorate_moved,0))/1e6,'unixepoch') END AS finished_at,e.is_in AND CASE WHEN e.state IN ('done','failed','cancelled') THEN ((CASE WHEN instr(CAST(e.data AS TEXT),'"quorate_reusable"')>0 THEN CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_reusable"') END IS NOT NULL ELSE false END OR rtrim(e.quorate_list,'+')='CANCELLED' AND coalesce(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."context"') END='{}',false)) OR CASE WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0 THEN CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"') END IS NOT NULL ELSE false END) AND NOT EXISTS(SELECT 1 FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND name IS NULL AND instr(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND instr(q.event,',"kind":"start",') BETWEEN 1 AND instr(substr(q.event,2,200),char(123)) THEN true WHEN instr(CAST(q.event AS TEXT),'"start"')>0 THEN coalesce(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false) ELSE false END AND NOT coalesce((SELECT CASE WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"') END AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0 THEN CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"') END IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (CASE WHEN instr(CAST(x.data AS TEXT),'"quorate_reusable"')>0 THEN CASE WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_reusable"') END IS NOT NULL ELSE false END OR CASE WHEN instr(CAST(x.data AS TEXT),'"withdrawn_up_to"')>0 THEN CASE WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."withdrawn_up_to"') END IS NOT NULL ELSE false END) ELSE CASE WHEN instr(CAST(x.data AS TEXT),'"quorate_workflow"')>0 THEN CASE WHEN json_valid(CAST(x.data AS TEXT)) THEN json_extract(CAST(x.data AS TEXT),'$."history"."quorate_workflow"') END IS NOT NULL ELSE false END END FROM executions x WHERE x.id=q.execution_id),false) AND CASE WHEN q.parked=0 OR q.seq>=CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."parked_from"') END THEN true ELSE CASE WHEN q.slot<0 AND q.arrived>0 THEN q.arrived/1e3 ELSE round((strftime ('%s',CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END)-CAST(substr(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END,18) AS REAL))/60)*60+CAST(substr(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END,18) AS REAL) END>=CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."created_at"') END+0.000002 END LIMIT 1 OFFSET 0) ELSE CASE WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow"')>0 THEN CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_workflow"') END IS NOT NULL ELSE false END END AS is_shown FROM (SELECT id AS id,definition_id AS definition_id,CAST('done' AS TEXT) AS state,e.quorate_list>='DONE' AND e.quorate_list<='DONE+' AS is_in,quorate_list,data,quorate_moved FROM executions e UNION ALL SELECT id AS id,definition_id AS definition_id,CAST('failed' AS TEXT) AS state,e.quorate_list>='FAILED' AND e.quorate_list<='FAILED+' AS is_in,quorate_list,data,quorate_moved FROM executions e UNION ALL SELECT id AS id,definition_id AS definition_id,CAST('cancelled' AS TEXT) AS state,e.quorate_list>='CANCELLED' AND e.quorate_list<='CANCELLED+' AS is_in,quorate_list,data,quorate_moved FROM executions e UNION ALL SELECT id AS id,definition_id AS definition_id,CAST('parked' AS TEXT) AS state,e.quorate_list>='SUSPENDED' AND e.quorate_list<='SUSPENDED+' AND CASE WHEN instr(CAST(e.data AS TEXT),'"halted_by"')>0 THEN CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."halted_by"') END IS NOT NULL ELSE false END AS is_in,quorate_list,data,quorate_moved FROM executions e UNION ALL SELECT id AS id,definition_id AS definition_id,CAST('suspended' AS TEXT) AS state,e.quorate_list>='SUSPENDED' AND e.quorate_list<='SUSPENDED+' AND NOT CASE WHEN instr(CAST(e.data AS TEXT),'"halted_by"')>0 THEN CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."halted_by"') END IS NOT NULL ELSE false END AS is_in,quorate_list,data,quorate_moved FROM executions e UNION ALL SELECT id AS id,definition_id AS definition_id,CAST('retrying' AS TEXT) AS state,e.quorate_list IN ('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+') AND (coalesce(CASE WHEN json_valid(e.quorate_summary) THEN json_extract(e.quorate_summary,'$[1]') END,'') LIKE '%;is=retrying;%;v='||e.version OR (SELECT 1 AS v FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND retry_at>0 AND parked=0 AND CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN instr(q.error,'running since ')>0 THEN (SELECT l FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l) WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')) END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<(SELECT until FROM quorate_clock))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(SELECT millis FROM quorate_clock) OR q.retry_at>(SELECT millis FROM quorate_clock) THEN 'scheduled' ELSE 'queued' END='retrying' AND NOT coalesce((SELECT CASE WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"') END AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0 THEN CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"') END IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) LIMIT 1) IS NOT NULL) AS is_in,quorate_list,data,quorate_moved FROM executions e UNION ALL SELECT id AS id,definition_id AS definition_id,CAST('running' AS TEXT) AS state,e.quorate_list IN ('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+') AND NOT (coalesce(CASE WHEN json_valid(e.quorate_summary) THEN json_extract(e.quorate_summary,'$[1]') END,'') LIKE '%;is=retrying;%;v='||e.version OR (SELECT 1 AS v FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND retry_at>0 AND parked=0 AND CASE WHEN q.parked=1 THEN 'parked' WHEN (CASE WHEN instr(q.error,'running since ')>0 THEN (SELECT l FROM (SELECT substr(q.error,length(rtrim(q.error,replace(q.error,char(10),'')))+1) AS l) WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT (l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *')) END IS NOT NULL AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<(SELECT until FROM quorate_clock))) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(SELECT millis FROM quorate_clock) OR q.retry_at>(SELECT millis FROM quorate_clock) THEN 'scheduled' ELSE 'queued' END='retrying' AND NOT coalesce((SELECT CASE WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to"')>0 THEN q.seq<=CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"') END AND NOT (q.exhausted_after>0 AND NOT rtrim(w.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN instr(CAST(w.data AS TEXT),'"last_failure"')>0 THEN CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."last_failure"') END IS NOT NULL ELSE false END) END FROM executions w WHERE w.id=q.execution_id),false) LIMIT 1) IS NOT NULL) AS is_in,quorate_list,data,quorate_moved FROM executions e) e) halves WHERE is_shown;

CREATE VIEW quorate_demand AS WITH RECURSIVE overdue AS (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due>0 AND parked=0 AND due<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) ORDER BY due DESC,seq DESC LIMIT 50000),with_plain(name) AS (SELECT (SELECT definition_id FROM quorate_inbox WHERE due=0 AND parked=0 ORDER BY definition_id LIMIT 1) UNION ALL SELECT (SELECT definition_id FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>p.name ORDER BY definition_id LIMIT 1) FROM with_plain p WHERE p.name IS NOT NULL),crowded AS (SELECT 1 AS yes FROM overdue LIMIT 1 OFFSET 50000-1),with_delayed(name) AS (SELECT (SELECT definition_id FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 ORDER BY definition_id LIMIT 1) FROM crowded UNION ALL SELECT (SELECT definition_id FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id>p.name ORDER BY definition_id LIMIT 1) FROM with_delayed p WHERE p.name IS NOT NULL) SELECT d.name AS definition,CASE WHEN EXISTS(SELECT 1 FROM executions s,json_each(CASE WHEN json_valid(CAST(s.data AS TEXT)) THEN json_extract(CAST(s.data AS TEXT),'$."context"."paused"') END) j WHERE s.id='quorate/fleet' AND j.value=d.name) THEN 0 ELSE (SELECT count(*) FROM (SELECT 1 FROM (SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id=d.name AND seq>0 ORDER BY definition_id DESC,seq DESC LIMIT 50000) l UNION ALL SELECT * FROM overdue WHERE definition_id=d.name UNION ALL SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) ORDER BY due DESC LIMIT (SELECT count(*)*50000 FROM crowded)) o) q GROUP BY q.execution_id HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) OR max(q.retry_at)<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) AND NOT coalesce((SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id=q.execution_id),false)) r) END AS executions,CASE WHEN EXISTS(SELECT 1 FROM executions s,json_each(CASE WHEN json_valid(CAST(s.data AS TEXT)) THEN json_extract(CAST(s.data AS TEXT),'$."context"."paused"') END) j WHERE s.id='quorate/fleet' AND j.value=d.name) THEN 0 ELSE (SELECT max(count(*)-(SELECT CAST(coalesce(sum(CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."at_limits"') END),0) AS BIGINT) FROM quorate_replies w WHERE w.execution_id='quorate/waits/'||d.name AND w.expires+0>(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT))),min(count(*),(SELECT CAST(coalesce(sum(CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."active"') END),0) AS BIGINT) FROM quorate_replies w WHERE w.execution_id='quorate/waits/'||d.name AND w.expires+0>(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT))))) FROM (SELECT 1 FROM (SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id=d.name AND seq>0 ORDER BY definition_id DESC,seq DESC LIMIT 50000) l UNION ALL SELECT * FROM overdue WHERE definition_id=d.name UNION ALL SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) ORDER BY due DESC LIMIT (SELECT count(*)*50000 FROM crowded)) o) q GROUP BY q.execution_id HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) OR max(q.retry_at)<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) AND NOT coalesce((SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id=q.execution_id),false)) r) END AS for_workers FROM (SELECT name FROM with_plain WHERE name IS NOT NULL UNION SELECT definition_id FROM overdue UNION SELECT name FROM with_delayed d WHERE (SELECT 1 FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) ORDER BY due DESC LIMIT 1)=1) d;

CREATE VIEW quorate_job_history AS SELECT j.id AS id,j.definition AS definition,j.place AS place,lower(CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."status"') END) AS state,(SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(j.data AS TEXT)) THEN NULL WHEN json_type(CAST(j.data AS TEXT),'$."history"."quorate_job"."input"') IS NOT NULL THEN substr(json_extract(CAST(j.data AS TEXT),'$."history"."quorate_job"."input"','$[0]'),2,length(json_extract(CAST(j.data AS TEXT),'$."history"."quorate_job"."input"','$[0]'))-length('[,null]')) END AS o)) AS input,CASE WHEN CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."status"') END='DONE' THEN (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(j.data AS TEXT)) THEN NULL WHEN json_type(CAST(j.data AS TEXT),'$."context"') IS NOT NULL THEN substr(json_extract(CAST(j.data AS TEXT),'$."context"','$[0]'),2,length(json_extract(CAST(j.data AS TEXT),'$."context"','$[0]'))-length('[,null]')) END AS o)) END AS result,coalesce(nullif(CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."error"') END,''),json_extract(CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."history"."quorate_job"."errors"') END,'$[#-1]')) AS error,CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."history"."quorate_job"."attempts"') END AS attempts,strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."history"."quorate_job"."sent"') END)/1e3,'unixepoch') AS sent_at,strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."history"."quorate_job"."began"') END)/1e3,'unixepoch') AS began_at,(CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."history"."quorate_job"."took"') END)/1e6 AS seconds,CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."history"."quorate_job"."by"') END AS process,strftime ('%Y-%m-%dT%H:%M:%fZ',(nullif(j.finished,0))/1e6,'unixepoch') AS finished_at,CASE WHEN CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."status"') END='FAILED' THEN CASE WHEN json_valid(CAST(j.data AS TEXT)) THEN json_extract(CAST(j.data AS TEXT),'$."history"."quorate_job"."key"') END END AS job_key FROM (SELECT h.execution_id AS id,h.definition_id AS definition,h.place AS place,h.finished AS finished,h.data AS data,h.ending<>'spared' AS is_shown FROM quorate_history h UNION ALL SELECT e.id,e.definition_id,max(coalesce((SELECT m.place FROM quorate_history m WHERE m.execution_id=e.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0),coalesce((SELECT m.place FROM quorate_history m WHERE m.execution_id=e.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0))+1,e.quorate_moved,CAST(e.data AS TEXT),rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') AND CASE WHEN instr(CAST(e.data AS TEXT),'"quorate_job"')>0 THEN CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"') END IS NOT NULL ELSE false END FROM executions e) j WHERE j.is_shown;

CREATE INDEX quorate_schema_v8 ON quorate_schema(version);

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);

CREATE UNIQUE INDEX quorate_ws_events_id ON quorate_ws_events(tenant_id,workspace_id,event_id);

CREATE INDEX quorate_ws_events_type ON quorate_ws_events(tenant_id,workspace_id,event_type,seq);

CREATE INDEX quorate_ws_runs_position ON quorate_ws_runs(tenant_id,workspace_id,position);

CREATE INDEX quorate_ws_runs_scope ON quorate_ws_runs(tenant_id,workspace_id,rule,scope_key,status,fired_seq,position);

CREATE INDEX quorate_ws_runs_due ON quorate_ws_runs(status,next_attempt_at);
