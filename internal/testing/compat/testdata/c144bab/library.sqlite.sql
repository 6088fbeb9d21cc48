-- Written at 2026-12-25T03:34:49Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,data TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_status TEXT,quorate_listed INTEGER NOT NULL DEFAULT -1);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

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

CREATE TABLE quorate_ws_workspaces(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,head_seq BIGINT NOT NULL,head_ts BIGINT NOT NULL,last_position BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id));

CREATE TABLE quorate_ws_commits(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,revision));

CREATE TABLE quorate_ws_events(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,seq BIGINT NOT NULL,event_id TEXT NOT NULL,event_type TEXT NOT NULL,ts BIGINT NOT NULL,clock TEXT NOT NULL,token TEXT NOT NULL,entry TEXT NOT NULL,event TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,seq));

CREATE TABLE quorate_ws_runs(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,id TEXT NOT NULL,position BIGINT NOT NULL,rule TEXT NOT NULL,scope_key TEXT NOT NULL,status TEXT NOT NULL,fired_seq BIGINT NOT NULL,next_attempt_at BIGINT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,id));

CREATE TABLE quorate_ws_progress(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,rule TEXT NOT NULL,position BIGINT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,rule));

CREATE TABLE quorate_ws_states(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,rule TEXT NOT NULL,scope_key TEXT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,rule,scope_key));

CREATE TABLE quorate_ws_dead_letters(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,position BIGINT NOT NULL,rule TEXT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,position));

CREATE TABLE quorate_ws_schedules(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,name TEXT NOT NULL,position BIGINT NOT NULL,ticked_at BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,name));

CREATE TABLE quorate_ws_rules(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,name TEXT NOT NULL,version BIGINT NOT NULL,status TEXT NOT NULL,rule TEXT NOT NULL,provenance TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,name));

CREATE TABLE quorate_ws_leases(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,name TEXT NOT NULL,holder TEXT NOT NULL,expires_at BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,name));

CREATE TABLE quorate_ws_cursors(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,name TEXT NOT NULL,seq BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,name));

INSERT INTO quorate_schema VALUES
(1,1);

INSERT INTO executions VALUES
('j-0','job','{"id":"j-0","definition_id":"job","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"j-4":{"root_path":"print","finished":true,"outcome":"printed","result":{"z":9007199254740993,"a":"café <''\u0000>"},"submachine":null,"key":null}},"invoke_seq":{}}',1,'3e9bb1c88187a38d47b2bfeb2ff8895c','RUNNING',1),
('j-1','job','{"id":"j-1","definition_id":"job","definition_fqn":null,"root_path":"","status":"DONE","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}',1,'3681b217200f4b13cf74fa6d5a123355','DONE',1),
('j-2','job','{"id":"j-2","definition_id":"job","definition_fqn":null,"root_path":"","status":"FAILED","outcome":null,"error":"sheet 12342 is jammed","active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}',1,'c6c381a809ec41c068fa708c2ac5511d','FAILED',1),
('j-3','job','{"id":"j-3","definition_id":"job","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}',1,'8cfc869017ec7c604ae502f4389df3e2','RUNNING',1),
('j-4','job','{"id":"j-4","definition_id":"job","definition_fqn":null,"root_path":"","status":"DONE","outcome":null,"error":null,"active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}',1,'ac7915aca368e99b5a27578b818f60fe','DONE',1),
('j-5','job','{"id":"j-5","definition_id":"job","definition_fqn":null,"root_path":"","status":"FAILED","outcome":null,"error":"sheet 12345 is jammed","active_path":null,"history":{},"context":{"z":9007199254740993,"a":"café <''\u0000>"},"processed_events":0,"version":1,"priority":0,"parent_id":"j-0","child_id":null,"deferred":[],"children":{},"invoke_seq":{}}',1,'b780f661786fcd81f5c0e05880425be0','FAILED',1);

INSERT INTO outbox VALUES
(1,'j-3','{"id":"e-2","kind":"go","created_time":"2020-03-01T12:00:00.123456Z","received_time":null,"data":{"z":9007199254740993,"a":"café <''\u0000>"}}');

INSERT INTO processed_events VALUES
('j-0','e-1');

INSERT INTO timers VALUES
('j-0','remind',1583064000.123456);

INSERT INTO spawns VALUES
(1,'j-0','j-6','print','{"z":9007199254740993,"a":"café <''\u0000>"}');

INSERT INTO trace VALUES
('j-0',0,'{"z":9007199254740993,"a":"café <''\u0000>"}',NULL);

INSERT INTO quorate_migrations VALUES
('coordination',1),
('workspace',1);

INSERT INTO quorate_locks VALUES
('released','','XXHHS362QXCZO6HFK4VRXWHVHI',2,4,60000000,0),
('held','NE7VN3D43WYLKFDFVX74YPS7H4','',1,1,31536000000000,1829705689280287);

INSERT INTO quorate_rwlocks VALUES
('catalog','','W2O5NB63QSTMYM4WEFVVQXFYI2',3,31536000000000,0,1,0);

INSERT INTO quorate_rwlock_holders VALUES
('catalog','r','KO3FXTJP4TUKIHZFD2LADL5HF4',1,31536000000000,1829705689280949,1);

INSERT INTO quorate_elections VALUES
('leader','node#mlmubs4we76g4yxnckge3oddp7',15000000,1798169689281484,1798169689281484,0,0,1,2,'{}');

INSERT INTO quorate_schedules VALUES
('nightly',1583064000000000,'3VJTBEI5GQEJF3YO2H2NSRCOHC');

INSERT INTO quorate_cache VALUES
('prices','/tea','t4.50',1829705689282002,1829705689282002,0,6835668837453799640),
('prices','/binary','bAP8',1829705689282133,1829705689282133,0,3504354080217624275),
('prices','/deleted','',0,1798173289282207,0,956958786083621740);

INSERT INTO quorate_cache_tags VALUES
('prices','','',0,9223372036854775807),
('prices','/drinks','/tea',0,1829705689282002);

INSERT INTO quorate_limits VALUES
('api','/ann',1820244889281871,1798169689281871,7);

INSERT INTO quorate_ws_workspaces VALUES
('acme','shop',3,'31e2ba1b9e6fe1df2a691d1f665feba4',2,1583064000123456,6),
('o''ther','shop',3,'23a19517531eac36193ca36a62a5f3ce',2,1583064000123456,6);

INSERT INTO quorate_ws_commits VALUES
('acme','shop',3,'31e2ba1b9e6fe1df2a691d1f665feba4'),
('o''ther','shop',3,'23a19517531eac36193ca36a62a5f3ce');

INSERT INTO quorate_ws_events VALUES
('acme','shop',1,'e-1','placed',1583064000123456,'2020-03-01T17:30:00.123456+05:30','5679aada980a8809928ae298c93ef185','{"actor":{"kind":"user","id":"u-1","name":"Zoë <\u0000>"},"causation":null,"correlation_id":"e-1"}','{"type":"placed", "total":1.50}'),
('acme','shop',2,'e-2','paid',1583064000123456,'2020-03-01T16:30:00.123456+05:30','dc4ca0b38c564fdf6f32771c05594407','{"actor":{"kind":"system","name":"shop"},"causation":{"firing_id":"f-1","run_id":"r-1","depth":1},"correlation_id":"e-1","traceparent":"00-ab-cd-01"}','{"type":"paid"}'),
('o''ther','shop',1,'e-1','placed',1583064000123456,'2020-03-01T17:30:00.123456+05:30','ad63e832239bf2b9b45778d4f3620939','{"actor":{"kind":"user","id":"u-1","name":"Zoë <\u0000>"},"causation":null,"correlation_id":"e-1"}','{"type":"placed", "total":1.50}'),
('o''ther','shop',2,'e-2','paid',1583064000123456,'2020-03-01T16:30:00.123456+05:30','7945620f6581c99ccf25e17ff8040061','{"actor":{"kind":"system","name":"shop"},"causation":{"firing_id":"f-1","run_id":"r-1","depth":1},"correlation_id":"e-1","traceparent":"00-ab-cd-01"}','{"type":"paid"}');

INSERT INTO quorate_ws_runs VALUES
('acme','shop','r-1',4,'remind','[]','retrying',1,1583064000123456,'{"id":"r-1","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"correlation_id":"e-1","depth":1,"status":"retrying","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","created_at":"2020-03-01T12:00:00.123456Z","updated_at":"2020-03-01T12:00:00.123456Z","error":"busy","checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"}}'),
('acme','shop','r-2',5,'remind','[]','running',1,1583064000123456,'{"id":"r-2","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"correlation_id":"e-1","depth":1,"status":"running","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","created_at":"2020-03-01T12:00:00.123456Z","updated_at":"2020-03-01T12:00:00.123456Z","error":"busy","checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"}}'),
('acme','shop','r-3',6,'remind','[]','running',1,4736664000123456,'{"id":"r-3","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"correlation_id":"e-1","depth":1,"status":"running","attempts":2,"next_attempt_at":"2120-02-06T12:00:00.123456Z","created_at":"2020-03-01T12:00:00.123456Z","updated_at":"2020-03-01T12:00:00.123456Z","error":"busy","checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"}}'),
('o''ther','shop','r-1',4,'remind','[]','retrying',1,1583064000123456,'{"id":"r-1","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"correlation_id":"e-1","depth":1,"status":"retrying","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","created_at":"2020-03-01T12:00:00.123456Z","updated_at":"2020-03-01T12:00:00.123456Z","error":"busy","checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"}}'),
('o''ther','shop','r-2',5,'remind','[]','running',1,1583064000123456,'{"id":"r-2","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"correlation_id":"e-1","depth":1,"status":"running","attempts":2,"next_attempt_at":"2020-03-01T12:00:00.123456Z","created_at":"2020-03-01T12:00:00.123456Z","updated_at":"2020-03-01T12:00:00.123456Z","error":"busy","checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"}}'),
('o''ther','shop','r-3',6,'remind','[]','running',1,4736664000123456,'{"id":"r-3","rule":"remind","scope_key":"[]","fired_seq":1,"matched":[1],"correlation_id":"e-1","depth":1,"status":"running","attempts":2,"next_attempt_at":"2120-02-06T12:00:00.123456Z","created_at":"2020-03-01T12:00:00.123456Z","updated_at":"2020-03-01T12:00:00.123456Z","error":"busy","checkpoint":{"z":9007199254740993,"a":"café <''\u0000>"}}');

INSERT INTO quorate_ws_progress VALUES
('acme','shop','remind',1,'{"cursor":2,"generation":1,"definition":"abc"}'),
('o''ther','shop','remind',1,'{"cursor":2,"generation":1,"definition":"abc"}');

INSERT INTO quorate_ws_states VALUES
('acme','shop','remind','["acme"]','{"z":9007199254740993,"a":"café <''\u0000>"}'),
('o''ther','shop','remind','["o''ther"]','{"z":9007199254740993,"a":"café <''\u0000>"}');

INSERT INTO quorate_ws_dead_letters VALUES
('acme','shop',3,'remind','{"rule":"remind","seq":2,"error":"no total"}'),
('o''ther','shop',3,'remind','{"rule":"remind","seq":2,"error":"no total"}');

INSERT INTO quorate_ws_schedules VALUES
('acme','shop','nightly',2,1583064000123456),
('o''ther','shop','nightly',2,1583064000123456);

INSERT INTO quorate_ws_rules VALUES
('acme','shop','remind',1,'active','{"z":9007199254740993,"a":"café <''\u0000>"}','null'),
('o''ther','shop','remind',1,'active','{"z":9007199254740993,"a":"café <''\u0000>"}','null');

INSERT INTO quorate_ws_leases VALUES
('acme','shop','run:r-2','worker',4736664000123456),
('acme','shop','expired','worker',1583064001123456),
('o''ther','shop','run:r-2','worker',4736664000123456),
('o''ther','shop','expired','worker',1583064001123456);

INSERT INTO quorate_ws_cursors VALUES
('acme','shop','mailer',1),
('o''ther','shop','mailer',1);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('outbox',1),
('spawns',1);

CREATE INDEX quorate_executions_status ON executions(quorate_status,id);

CREATE INDEX quorate_executions_definition ON executions(definition_id,id);

CREATE TRIGGER quorate_list_inserted AFTER INSERT ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET quorate_status=CASE WHEN json_valid(data) THEN json_extract(data,'$.status') END,quorate_listed=version WHERE id=new.id; END;

CREATE TRIGGER quorate_list_updated AFTER UPDATE ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET quorate_status=CASE WHEN json_valid(data) THEN json_extract(data,'$.status') END,quorate_listed=version WHERE id=new.id; END;

CREATE INDEX quorate_timers_due ON timers(fire_at,execution_id,path);

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);

CREATE UNIQUE INDEX quorate_ws_events_id ON quorate_ws_events(tenant_id,workspace_id,event_id);

CREATE INDEX quorate_ws_events_type ON quorate_ws_events(tenant_id,workspace_id,event_type,seq);

CREATE INDEX quorate_ws_runs_position ON quorate_ws_runs(tenant_id,workspace_id,position);

CREATE INDEX quorate_ws_runs_scope ON quorate_ws_runs(tenant_id,workspace_id,rule,scope_key,status,fired_seq,position);

CREATE INDEX quorate_ws_runs_due ON quorate_ws_runs(status,next_attempt_at);

CREATE INDEX quorate_ws_dead_letters_rule ON quorate_ws_dead_letters(tenant_id,workspace_id,rule,position);
