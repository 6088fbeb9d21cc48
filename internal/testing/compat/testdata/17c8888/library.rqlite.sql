-- Written at 2026-12-25T03:34:47Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT);

CREATE TABLE quorate_labels(execution_id TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,PRIMARY KEY(execution_id,name)) WITHOUT ROWID;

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

CREATE TABLE quorate_ws_workspaces(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,head_seq BIGINT NOT NULL,head_ts BIGINT NOT NULL,hold TEXT NOT NULL,hold_us BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id));

CREATE TABLE quorate_ws_commits(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,revision));

CREATE TABLE quorate_ws_events(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,seq BIGINT NOT NULL,event_id TEXT NOT NULL,event_type TEXT NOT NULL,ts BIGINT NOT NULL,zone BIGINT NOT NULL,token TEXT NOT NULL,headers TEXT NOT NULL,event TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,seq));

CREATE TABLE quorate_ws_documents(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,kind TEXT NOT NULL,name TEXT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,kind,name));

CREATE TABLE quorate_ws_cursors(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,name TEXT NOT NULL,seq BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,name));

CREATE TABLE quorate_ws_runs(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,id TEXT NOT NULL,position BIGINT NOT NULL,rule TEXT NOT NULL,scope_key TEXT NOT NULL,status TEXT NOT NULL,fired_seq BIGINT NOT NULL,next_attempt_at BIGINT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,id));

INSERT INTO quorate_schema VALUES
(1,3);

INSERT INTO executions VALUES
('j-0','job',1,'01a2ab43f66b22359c6c06036cf41342','',1798169687659169,1798169687659169,'RUNNING',1,'','{"id":"j-0","definition_id":"job","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"j-4":{"root_path":"print","finished":true,"outcome":"printed","result":{"z":9007199254740993,"a":"café <''\u0000>"},"submachine":false,"key":""}},"invoke_seq":{}}'),
('j-1','job',1,'01a2ab43f66d9011741c4c4f3a3cb8c3','',1798169687661263,1798169687661263,'DONE',1,'','{"id":"j-1","definition_id":"job","definition_fqn":null,"root_path":"","status":"DONE","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('j-2','job',1,'01a2ab43f66efd697ee169b8585f2f6e','',1798169687662393,1798169687662393,'FAILED',1,'["","","","sheet 12342 is jammed"]','{"id":"j-2","definition_id":"job","definition_fqn":null,"root_path":"","status":"FAILED","outcome":null,"error":"sheet 12342 is jammed","active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('j-3','job',1,'01a2ab43f66f61a680a136ac4eb98b5b','',1798169687663743,1798169687663743,'RUNNING+',1,'["","","j-0"]','{"id":"j-3","definition_id":"job","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('j-4','job',1,'01a2ab43f6713d4d3880a00853902c6a','',1798169687665052,1798169687665052,'DONE+',1,'["","","j-0"]','{"id":"j-4","definition_id":"job","definition_fqn":null,"root_path":"","status":"DONE","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('j-5','job',1,'01a2ab43f672c88704365199a4bfda0c','',1798169687666335,1798169687666335,'FAILED+',1,'["","","j-0","sheet 12345 is jammed"]','{"id":"j-5","definition_id":"job","definition_fqn":null,"root_path":"","status":"FAILED","outcome":null,"error":"sheet 12345 is jammed","active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO outbox VALUES
(1,'j-3','{"id":"e-2","kind":"go","created_time":"2020-03-01T12:00:00.123456Z","received_time":null,"data":{"z":9007199254740993,"a":"café <''\u0000>"}}');

INSERT INTO processed_events VALUES
('j-0','e-1',1798169687659169);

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
('coordination',1),
('workspace',1),
('rules',1);

INSERT INTO quorate_locks VALUES
('released','','JVMRJMS7CB7LOC3JAOQ7DU3YO7@a9c89cfc5657b546.7437.656845',2,4,60000000,0),
('held','AJRVHOFOTFDJ2GF3U24GNRVNO6@a9c89cfc5657b546.7437.656845','',1,1,31536000000000,1829705687678720);

INSERT INTO quorate_rwlocks VALUES
('catalog','','YD77FJYTJ65U3DY2F7BCISP67Y@a9c89cfc5657b546.7437.656845',3,31536000000000,0,1,0);

INSERT INTO quorate_rwlock_holders VALUES
('catalog','r','C2OEAUYU4KYMM7TXCDOV73GQSS@a9c89cfc5657b546.7437.656845',1,31536000000000,1829705687682063,1);

INSERT INTO quorate_elections VALUES
('leader','node#ZT5Y5VN5IJPJ2PDRPLU2736B6E@a9c89cfc5657b546.7437.656845',15000000,1798169687683171,1798169687683171,0,0,1,2,'{}');

INSERT INTO quorate_schedules VALUES
('nightly',1583064000000000,'D7PPKBOFWOWBSJ4RB6A5RRSEWI');

INSERT INTO quorate_cache VALUES
('prices','/tea','t4.50',1829705687687265,1829705687687265,0,5447793867455651933,1798169687687265),
('prices','/binary','bAP8',1829705687688550,1829705687688550,0,2901668773710419024,1798169687688550),
('prices','/deleted','',0,1798173287690011,0,88432306409563982,1798169687690011);

INSERT INTO quorate_cache_tags VALUES
('prices','','',0,9223372036854775807),
('prices','/drinks','/tea',0,1829705687687265);

INSERT INTO quorate_limits VALUES
('api','/ann',1820244887686198,1798169687686198,7);

INSERT INTO quorate_ws_workspaces VALUES
('acme','shop',1,'0182f87efb8f0b71f67bd019b6fda36a',2,1583064000123456,'',0),
('o''ther','shop',1,'499f9ddb3d76363031dce1d50f517b69',2,1583064000123456,'',0);

INSERT INTO quorate_ws_commits VALUES
('acme','shop',1,'0182f87efb8f0b71f67bd019b6fda36a'),
('o''ther','shop',1,'499f9ddb3d76363031dce1d50f517b69');

INSERT INTO quorate_ws_events VALUES
('acme','shop',1,'e-1','placed',1583064000123456,19800,'f87d8ae8531c96f09abb6cf59821d8f8','{"actor":"{\"kind\":\"user\",\"id\":\"u-1\",\"name\":\"Zoë <\\u0000>\"}","correlation_id":"e-1"}','{"type":"placed", "total":1.50}'),
('acme','shop',2,'e-2','paid',1583064000123456,0,'7853a9fe178131ba5b9ed3a0c3bf1962','{"actor":"{\"kind\":\"system\",\"name\":\"shop\"}","causation":"{\"firing_id\":\"f-1\",\"run_id\":\"r-1\",\"depth\":1}","correlation_id":"e-1","traceparent":"00-ab-cd-01"}','{"type":"paid"}'),
('o''ther','shop',1,'e-1','placed',1583064000123456,19800,'30a950f5c865512982801235035cd1dc','{"actor":"{\"kind\":\"user\",\"id\":\"u-1\",\"name\":\"Zoë <\\u0000>\"}","correlation_id":"e-1"}','{"type":"placed", "total":1.50}'),
('o''ther','shop',2,'e-2','paid',1583064000123456,0,'2be700a375a9b04e77fa632619995773','{"actor":"{\"kind\":\"system\",\"name\":\"shop\"}","causation":"{\"firing_id\":\"f-1\",\"run_id\":\"r-1\",\"depth\":1}","correlation_id":"e-1","traceparent":"00-ab-cd-01"}','{"type":"paid"}');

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

CREATE INDEX quorate_processed_at ON processed_events(quorate_at);

CREATE INDEX quorate_timers_due ON timers(fire_at,execution_id,path);

CREATE INDEX quorate_inbox_parked ON quorate_inbox(seq) WHERE parked=1;

CREATE INDEX quorate_inbox_due ON quorate_inbox(due,seq) WHERE due>0 AND parked=0;

CREATE INDEX quorate_inbox_now ON quorate_inbox(definition_id,seq) WHERE due=0 AND parked=0;

CREATE INDEX quorate_inbox_name ON quorate_inbox(execution_id,name) WHERE name IS NOT NULL OR due>0 OR parked=1;

CREATE TRIGGER quorate_others_inserted AFTER INSERT ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET quorate_listed=version,quorate_created=CASE WHEN quorate_created=0 THEN CAST(coalesce(json_extract(d.j,'$.created_at'),0)*1000000 AS INTEGER) ELSE quorate_created END,quorate_moved=CAST(coalesce(json_extract(d.j,'$.finished_at'),json_extract(d.j,'$.updated_at'),0)*1000000 AS INTEGER),quorate_list=CASE WHEN json_extract(d.j,'$.status') IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN json_extract(d.j,'$.status') ELSE '' END||CASE WHEN coalesce(json_extract(d.j,'$.parent_id'),'')='' THEN '' ELSE '+' END,quorate_summary=json_array(json_extract(d.j,'$.outcome'),json_extract(d.j,'$.active_path'),json_extract(d.j,'$.parent_id'),substr(json_extract(d.j,'$.error'),1,200)) FROM (SELECT CASE WHEN json_valid(new.data) THEN new.data ELSE '{}' END AS j) d WHERE id=new.id; DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error'); INSERT INTO quorate_labels(execution_id,name,value) SELECT e.id,n.name,json_extract(e.quorate_summary,n.path) FROM executions e,(SELECT '.parent' AS name,'$[2]' AS path UNION ALL SELECT '.error','$[3]') n WHERE e.id=new.id AND coalesce(json_extract(e.quorate_summary,n.path),'')<>''; END;

CREATE TRIGGER quorate_others_updated AFTER UPDATE ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET quorate_listed=version,quorate_created=CASE WHEN quorate_created=0 THEN CAST(coalesce(json_extract(d.j,'$.created_at'),0)*1000000 AS INTEGER) ELSE quorate_created END,quorate_moved=CAST(coalesce(json_extract(d.j,'$.finished_at'),json_extract(d.j,'$.updated_at'),0)*1000000 AS INTEGER),quorate_list=CASE WHEN json_extract(d.j,'$.status') IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN json_extract(d.j,'$.status') ELSE '' END||CASE WHEN coalesce(json_extract(d.j,'$.parent_id'),'')='' THEN '' ELSE '+' END,quorate_summary=json_array(json_extract(d.j,'$.outcome'),json_extract(d.j,'$.active_path'),json_extract(d.j,'$.parent_id'),substr(json_extract(d.j,'$.error'),1,200)) FROM (SELECT CASE WHEN json_valid(new.data) THEN new.data ELSE '{}' END AS j) d WHERE id=new.id; DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error'); INSERT INTO quorate_labels(execution_id,name,value) SELECT e.id,n.name,json_extract(e.quorate_summary,n.path) FROM executions e,(SELECT '.parent' AS name,'$[2]' AS path UNION ALL SELECT '.error','$[3]') n WHERE e.id=new.id AND coalesce(json_extract(e.quorate_summary,n.path),'')<>''; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);

CREATE UNIQUE INDEX quorate_ws_events_id ON quorate_ws_events(tenant_id,workspace_id,event_id);

CREATE INDEX quorate_ws_events_type ON quorate_ws_events(tenant_id,workspace_id,event_type,seq);

CREATE INDEX quorate_ws_runs_position ON quorate_ws_runs(tenant_id,workspace_id,position);

CREATE INDEX quorate_ws_runs_scope ON quorate_ws_runs(tenant_id,workspace_id,rule,scope_key,status,fired_seq,position);

CREATE INDEX quorate_ws_runs_due ON quorate_ws_runs(status,next_attempt_at);
