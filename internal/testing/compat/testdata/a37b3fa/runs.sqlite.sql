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

INSERT INTO quorate_schema VALUES
(1,8);

INSERT INTO executions VALUES
('price/1','price',1,'01a2c5c2b9716acb790f0cdf79133a7d','',1798614202737147,1798614202737147,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614202668,"began":1798614202737,"took":32,"by":"vm:20232","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614202.7370486,"finished_at":1798614202.73711}'),
('periodic/report','report',1,'01a2c5c2b98c71ab155f4453ba07accd','',1798614202764872,1798614202764872,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-30T07:04:00Z","key":"5c55fa7bbb34d405bfc71704b27bb016"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614202.7646592}'),
('long','trip',41,'01a2c5c2b9c6359f8f808f66a3083f38','01a2c5c2b9c6a3d4d243f86424eb497b',1798614202778113,1798614202778113,'RUNNING',41,'["","/go%20on;is=receiving;since=1798614202;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614202;v=41","history":{"quorate_workflow":{"start":"01a2c5c2b98fdf0d3a3b249e587fd907","entries":42,"wake":4952214202822335,"stamp":"9f1984fb9b8d8f89a0900621d14a3acf","mail":"none","build":"d0h4h4.1","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798614202821471,"ended":1798614202821672,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798614202821688,"ended":1798614202821894,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798614202821929,"ended":1798614202822093,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798614202822108,"ended":1798614202822281,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798614202822333,"due":4952214202822335}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614202.7779171}'),
('waiting','trip',3,'01a2c5c2b9b71847154b257677931e39','01a2c5c2b9ad103185ce16b3cd236721',1798614202785782,1798614202785782,'RUNNING',3,'["","/go%20on;is=receiving;since=1798614202;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614202;v=3","history":{"quorate_callers":{"quorate_caller:01a2c5c2b990cb0977f8b1c0d6bbab40":1798614802785},"quorate_workflow":{"start":"01a2c5c2b990cb0977f8b1c0d6bbab40","entries":4,"wake":4952214202807063,"mail":"none","build":"d0h4h4.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614202785687,"ended":1798614202785688,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614202785732,"ended":1798614202793033,"attempts":1,"value":"97ee5fbbedbf27b3d0ac49c7a8d90bd7/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614202793068,"ended":1798614202807042,"attempts":1,"value":"97ee5fbbedbf27b3d0ac49c7a8d90bd7/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798614202807062,"due":4952214202807063}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614202.7855973}'),
('parked','trip',4,'01a2c5c2b9adf8ff3de58c51171c77db','01a2c5c2b9a9a313b9fa9d475e05043d',1798614202786084,1798614202797336,'SUSPENDED',4,'["","/;is=running;since=1798614202;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798614202;v=3","history":{"quorate_workflow":{"start":"01a2c5c2b98fceb9ed79b9f76c152c7d","entries":3,"build":"d0h4h4.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614202786040,"ended":1798614202786041,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614202786065,"ended":1798614202793103,"attempts":1,"value":"b23e96c9deef12aa6bbcd4e74dcff08f/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614202793119,"ended":1798614202793313,"attempts":1,"value":"b23e96c9deef12aa6bbcd4e74dcff08f/book#2"}},"halted_by":"01a2c5c2b98fceb9ed79b9f76c152c7d","run_parked_by":"01a2c5c2b98fceb9ed79b9f76c152c7d"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614202.7860045}'),
('sleeping','trip',3,'01a2c5c2b9aa5d4460a87382f73113b8','01a2c5c2b9a954ca5fd27ad4262eac5f',1798614202786148,1798614202786148,'RUNNING',3,'["","/rest;is=sleeping;since=1798614202;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798614202;v=3","history":{"quorate_workflow":{"start":"01a2c5c2b973817e10be738e932eca62","entries":4,"wake":1798614262794095,"build":"d0h4h4.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614202786110,"ended":1798614202786111,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614202786131,"ended":1798614202793898,"attempts":1,"value":"7b790f4e986d79e2d0d3287843fd3efc/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614202793926,"ended":1798614202794076,"attempts":1,"value":"7b790f4e986d79e2d0d3287843fd3efc/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798614202794095,"due":1798614262794095}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614202.786095}'),
('compensating','trip',5,'01a2c5c2b9b687c728d85a98776a0281','01a2c5c2b9b5991c860509c6c61a8644',1798614202797071,1798614202797071,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798614202;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798614202;v=5","history":{"quorate_workflow":{"start":"01a2c5c2b98fbf61e471a842702015f6","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"d0h4h4.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614202796998,"ended":1798614202796998,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614202797037,"ended":1798614202801801,"attempts":1,"value":"c491817d348ffe6f935d2c67462eea7e/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614202801834,"ended":1798614202804690,"attempts":1,"value":"c491817d348ffe6f935d2c67462eea7e/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798614202804731},"6":{"name":"pay","kind":"step","state":"failed","began":1798614202804773,"ended":1798614202805000,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798614202806003},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798614202805153,"ended":1798614202805996,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614202.7969382}'),
('parent','trip',3,'01a2c5c2b9b690c1e92d0ab1e72a4c97','01a2c5c2b9b69ed9bba066a6020526bb',1798614202797144,1798614202797144,'RUNNING',3,'["","/mail;is=awaiting;since=1798614202;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798614202;v=3","history":{"quorate_workflow":{"start":"01a2c5c2b98f2898b1bfe3eb494812ac","entries":4,"awaits":["4e01f208c0b0e5a53fc3267b4e94a632"],"build":"d0h4h4.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614202797100,"ended":1798614202797100,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614202797128,"ended":1798614202806208,"attempts":1,"value":"4387285f2337822f90c62912d38026f1/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614202806238,"ended":1798614202806415,"attempts":1,"value":"4387285f2337822f90c62912d38026f1/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798614202806446,"child":"4e01f208c0b0e5a53fc3267b4e94a632","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"4e01f208c0b0e5a53fc3267b4e94a632":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798614202.7970872}'),
('stepping','trip',3,'01a2c5c2b9bde1b8ed394591d637a499','01a2c5c2b9b780a168be450c42010f3b',1798614202797212,1798614202797212,'RUNNING',3,'["","/pay;is=running;since=1798614202;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798614202;v=3","history":{"quorate_workflow":{"start":"01a2c5c2b98fc6bd8a4cf3a5ee125416","entries":4,"build":"d0h4h4.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614202797179,"ended":1798614202797180,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614202797199,"ended":1798614202806954,"attempts":1,"value":"985cf1c23084640f75a1a79557e0b0f5/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614202806978,"ended":1798614202813792,"attempts":1,"value":"985cf1c23084640f75a1a79557e0b0f5/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798614202813833}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614202.7971525}');

INSERT INTO quorate_inbox VALUES
(2,'export','export/1',1078171841343,0,NULL,'{"id":"01a2c5c2b972ddc77c11c520e2c9f2dc","kind":"start","created_time":"2026-12-30T07:03:22.738311821Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,2,0,NULL,0,NULL,0),
(4,'report','periodic/report',110514989831,1798614240000,'tick','{"id":"5c55fa7bbb34d405bfc71704b27bb016","kind":"timer:tick","created_time":"2026-12-30T07:03:22.76472657Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-30T07:04:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2c5c2b98fc6bd8a4cf3a5ee125416","kind":"start","created_time":"2026-12-30T07:03:22.767608038Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2c5c2b98fbf61e471a842702015f6","kind":"start","created_time":"2026-12-30T07:03:22.767716319Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(9,'trip','parked',483522767376,0,NULL,'{"id":"01a2c5c2b98fceb9ed79b9f76c152c7d","kind":"start","created_time":"2026-12-30T07:03:22.767825277Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 9060 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:109 +0x45
panic({0xfedfe0?, 0x1267de0?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x246201deb260, 0x2461fff7b500, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:133 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x2461ff7f9008)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:61 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:155 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0xe4d66e?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:115 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x2461fff7b500)
	github.com/quorate/quorate/actor/fleet/flow/run.go:154 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 9039
	github.com/quorate/quorate/actor/fleet/flow/run.go:135 +0x272
',0,0,0,0,0,'',25,'',0),
(12,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2c5c2b99057133330274d9718bfdf","kind":"start","created_time":"2026-12-30T07:03:22.768061569Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(13,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2c5c2b9a384c1797c54d41d4a3e07","kind":"start","created_time":"2026-12-30T07:03:22.787227612Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(14,'trip','sleeping',483522767360,1798614262795,'workflow','{"id":"dcb06dd12ea05d68f88def90b4732db8","kind":"timer:workflow","created_time":"2026-12-30T07:03:22.794106526Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(15,'mail','4e01f208c0b0e5a53fc3267b4e94a632',1016043220542,0,NULL,'{"id":"4e01f208c0b0e5a53fc3267b4e94a632","kind":"start","created_time":"2026-12-30T07:03:22.806515241Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'trip','waiting',483522767400,4952214202808,'workflow','{"id":"3292f85befc03faa3e6ea9d45d00dff0","kind":"timer:workflow","created_time":"2026-12-30T07:03:22.807363757Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(17,'trip','long',483522767379,4952214202823,'workflow','{"id":"04eb7c4af729677f40e8dbb5bf9ae8a8","kind":"timer:workflow","created_time":"2026-12-30T07:03:22.822503493Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_checkpoints VALUES
('export/1',2,'file',0,1798614202785295,13,'"outage=true"'),
('export/1',2,'page',1,1798614202792685,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798614202778007,"ended":1798614202778008,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798614202778059,"ended":1798614202787120,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798614202787150,"ended":1798614202794601,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798614202794628,"ended":1798614202794789,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798614202794806,"ended":1798614202794931,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798614202794946,"ended":1798614202795064,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798614202795080,"ended":1798614202795195,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798614202795210,"ended":1798614202795470,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798614202795517,"ended":1798614202795636,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798614202795652,"ended":1798614202795770,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798614202795784,"ended":1798614202795892,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798614202795909,"ended":1798614202796017,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798614202796031,"ended":1798614202796141,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798614202796156,"ended":1798614202800657,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798614202800695,"ended":1798614202807480,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798614202807521,"ended":1798614202814080,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798614202814103,"ended":1798614202814261,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798614202814279,"ended":1798614202814452,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798614202814473,"ended":1798614202814669,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798614202814687,"ended":1798614202814872,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798614202814887,"ended":1798614202815010,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798614202815025,"ended":1798614202815130,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798614202815147,"ended":1798614202815254,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798614202815268,"ended":1798614202815377,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798614202815391,"ended":1798614202815516,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798614202815532,"ended":1798614202815729,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798614202815744,"ended":1798614202815843,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798614202815857,"ended":1798614202815956,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798614202815969,"ended":1798614202816068,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798614202816082,"ended":1798614202816189,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798614202816204,"ended":1798614202820462,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798614202820516,"ended":1798614202820787,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798614202820806,"ended":1798614202820934,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798614202820950,"ended":1798614202821065,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798614202821080,"ended":1798614202821195,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798614202821212,"ended":1798614202821325,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798614202821339,"ended":1798614202821456,"attempts":1,"value":"ee6a69e2e7e8b1e194650604aa652137/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798614202821471}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798700602669,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('~00016653/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016653/609909b24b4fa2727596a0dd4942e4fc'),
('~00016653/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016654/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016654/609909b24b4fa2727596a0dd4942e4fc'),
('~00016654/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc'),
('~00016654/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016654/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016654/fa3ea9dad0bb94c43b77053a3bfd1479');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/trip/4','v2.A3SSHB75KKIBAZCDZYWU5BNHFG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217707847),
('~fleet/trip/2','v2.VVEV53UORTT7PKBEQO5F425PDU/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217708317),
('~fleet/mail/59','v2.PFR24LIADWCS6JIJO3FXPR4SM4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217708531),
('~fleet/mail/20','v2.QM7SEDVDSKHEPYDRCD4K36TF2C/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217708663),
('~fleet/mail/38','v2.MDNGXTI7DI5SV7ENBJJPE7HYIT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217708775),
('~fleet/mail/34','v2.DNWSLIDBYWOYBLVN5DIDQB3VAA/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217708886),
('~fleet/mail/53','v2.VY2W4D6FGX242C2S6TTC4AAFFR/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217708990),
('~fleet/mail/42','v2.AKA3CM27NWLJKQHVWRTEOM2EG4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217709887),
('~fleet/mail/46','v2.3KN63XF34AORL7DB24EPYEGE54/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217710044),
('~fleet/mail/28','v2.NES7NK6D3PHOI6ECKYFTS425CA/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217710166),
('~fleet/mail/27','v2.CMOKP2V4K24RE5HFC2K2C32I73/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217710276),
('~fleet/mail/19','v2.3SLAPXKS4TJQSHNKSCPHEKG2UW/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217710395),
('~fleet/mail/6','v2.5ZX2DU73PNIUZBJT6S3QK5L45B/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217710523),
('~fleet/mail/43','v2.DVTF6OZW6UQPCROFHWRHOTMVNC/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217710632),
('~fleet/mail/56','v2.A33LCTK3FLFQNVTPM5LZS2O3P4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217710966),
('~fleet/mail/48','v2.ID3C4KONINN7736L4GKGEMVXKB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217711179),
('~fleet/mail/35','v2.QJPJKAOMX5YJDDEZTZTC6DRZ6A/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217711296),
('~fleet/mail/16','v2.K7Z347QSJCBHNBAL7FJOSBPDLN/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217711401),
('~fleet/mail/3','v2.Z4G4L6H4ZRHPQDMEJ4ITE7ZL4Q/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217711526),
('~fleet/mail/22','v2.Z66WQLDFLYKWFVHLMBSE3MSD7H/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217711634),
('~fleet/mail/33','v2.VPH5JIO5WVOM7LMTH4UZ42A2HJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217711743),
('~fleet/mail/10','v2.AFXLQQZSKD5IKOE2NEKN4H7DQE/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217711847),
('~fleet/mail/4','v2.SBPOYTOYCOKFP4P4VVVIOKBUQZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217711953),
('~fleet/mail/18','v2.ZRHPFYV3TLVWWUS2E6CEGMQ6VY/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217712187),
('~fleet/export/0','v2.2OLADKPLY76WLPM5C37GWR6CVQ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/1','v2.APAHUVBFCHONVWXNCNKVU7D36P/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/10','v2.Y7TKUGYQVJ3J4QIP2BQF4SQXZX/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/11','v2.KPYLZ56XNPJB5HVQJTLNRXATMT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/12','v2.WTDRVSKVTGVYGPKGOFMBGYDAZL/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/13','v2.XSBBARYODSRJD5PCHURZMJIFRP/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/14','v2.2UTQZ66G6ORJIOYE7QHNWSAISI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/15','v2.YUJSBQ5J7KXNXKOSFEXVNZ2TSK/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/16','v2.UMYQHJRK7LFFTAG2SQ7FM4X5HN/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/17','v2.N6FCUTQIRUZGP6QDPIZRJD5PWS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/18','v2.KBLRNZJ2LHNXIURFADWHKYARWY/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/19','v2.27F3LEV6MJOG5K2GMS47AUGD2V/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/2','v2.C24PHNDRH7LBKNHVS6PRL4KUZD/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/20','v2.ACEIRB2FM4TLGL7AT5WHYN62DE/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/21','v2.TAXD4W5EXSM6F3KIVOXK2JGO5L/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/22','v2.3JVH23NGBFTABPAECLFLYAJUWN/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/23','v2.R75V2DLCHTIFUU5YGSQGMCHOTU/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/24','v2.FW6R4GETXX5QZFLTCV4UAOT7L6/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/25','v2.2BVMG72GB2WFVESVNTRFN2EDVQ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/26','v2.2ROXA4DUQH7ALL7Z4RV5HKSNVL/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/27','v2.EUDPGAFTE5E2KIIOWY32HFQZNX/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/28','v2.6PVQVBTNX4FJCUII2P5WV2V5FZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/29','v2.CK2QLLFTYXBHOS5DPGRAYQUH3W/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/3','v2.HGKVZE2QUC6BSG272NSQKN4TMZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/30','v2.UAW4XY6P247L3HUYKASP34WROM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/31','v2.E3DYOCVE7EGA42OJP72WIB5RX4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/32','v2.FG2TUUGBCSB5VPHKS47ZHYVNYQ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/33','v2.FQJNUMGOYCGRNKZG5ZJR5NYH63/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/34','v2.X3ZAJ545O4K5TQATOEDF63JBS2/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/35','v2.HMLKCFOZHRGD36N7N27KZSEZIQ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/36','v2.FMPTBDPZYMUSCPSZAMTRJ2DNJC/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/37','v2.WBZSDAOWMQEXAQUGAFHYFRMCW7/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/38','v2.NT6Q6NKO7SEKCQTKRKVY7L2HEI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/39','v2.4DLXAXJNN7NS7UPK3N2RN4BMWP/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/4','v2.LRUG6EQCZ73YWBMVGA6JFROR3W/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/40','v2.PLCKYD5BFDW5OCOYQQKZQCFLQE/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/41','v2.SYIRHNITLVBYHEITGME7TNRL5M/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/42','v2.5O4ISN7B3SNFO6HERAOZEPU56Z/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/43','v2.5D2BZIJ5EZ3DQ5P2G5O354QWJR/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/44','v2.FU6BXYZRQVUQGZGV4P4WTEJX2Z/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/45','v2.JHP5VT4DDFIK3AXCQJGMHDGMTU/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/46','v2.7QYJ2FOT3JVN5ZKQKMXT6CGQT4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/47','v2.MK6REYFQZDNC23LIK2JAZQTQ7Y/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/48','v2.OPWUEHSG5565FKKDF6JLIJTSBX/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/49','v2.D7JFI4MIG7IDB36VLM5NMY7T7L/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/5','v2.3P4EJ732XMXGSHBJDJF7EBRCZI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/50','v2.5D4RU3HMJFSEWOMJG4RMD7HWUN/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/51','v2.O7RI5GARLPEO2VHC3PRPJR7HJ5/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/52','v2.VVI7EGLHISBPTRQM7TGHURHVFB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/53','v2.ONRPYJ33OFEC4BQNEZF4PVQVAI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/54','v2.HQDA5RCYDM3XTVUPF7FAD25D66/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/55','v2.A6TKZ3ZEKGU5Z7WNOQZNVLYP4C/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/56','v2.ZZ4QZNIRCND37BODZWUJ433ABQ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/57','v2.V7YR24XYLD4F66QJTGP4E3QLLM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/58','v2.CQN5U6ZXJ73TERIKLRQIZ7YVVZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/59','v2.5NUKBNG3D3GK7LAATCHR2U6UN4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/6','v2.46IYUK3EHSVHH7SCUPLJQX3MPF/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/60','v2.OK575ALFUNF52XMY3Y5HH42IXI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/61','v2.REEOZOALXYOBXZRXQEICELPBPU/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/62','v2.PYLBD4MY5542EZXI7JNH25YSKT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/63','v2.FYJHWXMOJ6MV4DEFOM4MNP2EF4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/7','v2.IADU3WYJFO4T3KVT3RMHEYLXTE/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/8','v2.GJQ3RR2OW2352ERDPIQ2LCS27K/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/export/9','v2.HQQV5POQMWLSING4U6GO63XNKJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/0','v2.5T3VMTYQBMKZYPKKFPQY3726CK/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/1','v2.G32FN7QYEIOSU22FCVUYWLHE5R/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/11','v2.2ALLLECS2JJC6FLQK2B4HS2VHS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/12','v2.JUKTN6U7BTL6XJKSTRIOBGOKBS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/13','v2.24V2A4QTFJENVXPJZMRVPC2STO/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/14','v2.BIBKEZG5MOST3MMNFYKUQAXT44/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/15','v2.KMVQYAM3MZAFM4JHRL43N3J7PP/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/17','v2.RTMDDULYXUV4O3ZMHRDF7G36VJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/2','v2.B35JT3AI33RTO3BAWKY73NLQM2/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/21','v2.NTLUUCEGHSU6KMCWVA47OA3CEF/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/23','v2.MQCSV46NBDI6PPZQENXFDSZ3OV/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/24','v2.YHZWRUBFLKITNBAVLASVRATASS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/25','v2.FRXBPGTR6JLQ2W5GXCLGLYS2H7/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/26','v2.26N6SJH62Y2O2FGT2EKDHXLDOM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/29','v2.2MREPCKDDKHGRABFWJJG5KAQBT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/30','v2.35QZJARBSWGC4N5VRTLYRMXY2F/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/31','v2.L5IEEWZWRW2RXTGBNZAPRO7AGJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/32','v2.XKU5NBFPPQGNHIBXAWLBXXLXMS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/36','v2.4OLMX2YZAMYADNNCT5DU3N4TCI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/37','v2.MZB7HHS4DPC3O2V723QMG4ECTG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/39','v2.CYZSRGMFNVDUVM2JL56X6Y2V43/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/40','v2.KU4E46GXRUPY7N45W5T3MCTYWL/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/41','v2.3P4YZ5PWHFDULBBJI3LX4Q4S2B/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/44','v2.MC23YARBJ3IF46FJDLLSEB3FKB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/45','v2.GKPEGJMIR4UXEDSE3VEOB4LP45/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/47','v2.QGTSYMQZU4MM2ZIU6DSB4IGFTF/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/49','v2.POMKBAFTOKCURCCN45GAX3M6NS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/5','v2.LP3PTSLNSNQHFSHVCKDQO7LODI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/50','v2.UED6H2DSEMRSD7BS6B7E7RVHOB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/51','v2.2OUUZDLLZSEQFJG66WRMUFBJGQ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/52','v2.WQZ24IE5XMWAE4MUEBTI4XFZLU/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/54','v2.VC655ZSHUQBIGSTP7DNZ4RQMMJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/55','v2.YUUAYEX3SCQGSTLDTU2AHX6LBG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/57','v2.VF2I7SQJ7FVWPNWF2W77ZQQ3IV/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/58','v2.P2VVP43BE6CEKTJHSQIIJM6TF5/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/60','v2.2NUSHBLCR35MBLMHRMK5R3D2C4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/61','v2.IN7CUKXJA5Z3KQSUCGQGNWCYG5/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/62','v2.7TCOG4TKOIICSY4IFGK5KIQLRJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/63','v2.LZTC47Y6MTZSXFGTM7HMVWXNOA/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/7','v2.EECGCI6F6YILVIBFQX5J5V5MH3/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/8','v2.JCQCB2WKROII6FY5JFL2ZMO3TS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/mail/9','v2.LXOWU4WNOY26V4J357VFM4ENIM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/0','v2.ZQUZMLLNAS5NAR3F4BGQWOECHV/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/1','v2.LXBWXGGZP7NLMS3FQ5GI3MRBL5/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/10','v2.PZNNBW4GSYC27MIMWZFIY7IPI4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/11','v2.KCBPOH3X2LVIVC2UDEKXG4CQZJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/12','v2.OSHEHOGXVTIGAA44QFCNWU4K2D/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/13','v2.IPVQSDR33CIIOSIRRSZX27AQIY/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/14','v2.2CGY23GZPFIBPCSDA337BDCLNU/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/15','v2.2UWM326GBSTWYDIAHNWKKQEN6G/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/16','v2.LJQBBTMPCV7LDZZS6JPDGZEJNQ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/17','v2.BUYLQGRTULAXN5MJ5LHKPA7WCV/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/18','v2.BM63ZUSH4SD7UPH3PU7LA4JMPM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/19','v2.RJCEE6DWXCTLYOA5IMGSDLZIKO/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/2','v2.554WGRS5TUIMDSXB5RXGBDGL55/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/20','v2.4FYFRUQ4PC4EVCPO6KUSYUFMDN/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/21','v2.GZFVCGBY6DONOROHP7X6HDMGAW/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/22','v2.OSOGKVGO6ANQ5AD4BA2UEYUQKT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/23','v2.H2GAHKZCZCNT2NO7YEJFBETBD5/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/24','v2.O6HSXCRWZ4M3OW2UZVK7GWKV4E/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/25','v2.BE4BEKXR4Q5NNLPXZLVAFUZFIH/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/26','v2.B5GITC63PXRNEBC3IQPLZ6CAWG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/27','v2.SMUSXF7TGXUEUBKML7KMFLO3VT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/28','v2.IUYDRYEKWTK7PQUCWDYJYQVC7B/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/29','v2.XCUWVE664QPYF3IYMXW7CG2ODF/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/3','v2.3MWQKZZMMN5CPTW3AXFKRR6Q6L/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/30','v2.HVNKIAFEPVL6VHBKNWUZWLN6QS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/31','v2.CX5Z7GQDH4MG6UP6SKTSLPBPGS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/32','v2.F4NCW46XWT3YIZHOLYDNGXZ7KV/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/33','v2.THI3VV5A6IRPY5SMUH5WP5E5QA/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/34','v2.BJ3KRBXEIOUPHXUNBQ7WOZQJGY/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/35','v2.NFOMOBQJCYDU6NFEUASXYPZL32/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/36','v2.RIUCR6LGVESRDPFOCQTQXTBPJT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/37','v2.GDZLRFF26Q3AVW5ZBWKKOGLBPZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/38','v2.PMJACAYBXXZLM7IRSOBRHZFMML/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/39','v2.IAJQ5H7Z7AFXTD6IIPUMSBFV3R/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/4','v2.RQIAP733DKZJMQAKKQGGN7PKZO/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/40','v2.U2GHWYFJH2YMLI3BO42BZOMHLH/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/41','v2.MM5K3XDAVJLGTL32DH76YWFXCS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/42','v2.CHCUHAEYSFF225AC43CA5GAMBX/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/43','v2.LJMAU4X6J3SUWYIHVFA227NKNB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/44','v2.C43E4VPHFEWYJXYE5PEKXBWSVI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/45','v2.A5LQGDIC4F3JXMID5JTFJYWHVS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/46','v2.MZ3FK7F3R2JV3ZWZW7S3TXSGFV/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/47','v2.A5GJROF62OJM4QWLK3YXR3XXLF/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/48','v2.YRHASLGX6FUFDTKWO7FTKMKWSM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/49','v2.D3XYQDQGTGKJ7XHXZPQUCJ4OMC/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/5','v2.DH5U6BLFFXPTAVV7BN4BQBV7WS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/50','v2.AZ2VI6CMLV3GARDGZDCPT2O6XH/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/51','v2.6MYDCCUDWF3BWJIOBGEUUCPG3D/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/52','v2.43T6YCKIEGBKRXUSM6LUR7DAMU/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/53','v2.M36SP2W7M6GCFP674CHCY53WAK/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/54','v2.HFSI4OM2QUZFDNXBIY2QNELPSX/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/55','v2.JXQETTS73IBFU4HPQ3TTOGRQRC/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/56','v2.XDQXWIH3WVSNF5MTLLSCK7QEZL/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/57','v2.KADDFNXCECEN3SXNI6YPVRWKFK/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/58','v2.A6WIDXWWBJUYVA3VKKZZMNVIVS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/59','v2.M4HMJPFWMR5DDQZSAHBBERZOKY/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/6','v2.BOENYES23JZH5FXMHDNQH7655Q/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/60','v2.N25YUXTCTQCTC2YK7ZYLOP36RL/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/61','v2.75JOI5XIWTD5SUWZ7X3VY3PLVD/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/62','v2.QYWC3LQ6WFLTP6RWUG54QCIROF/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/63','v2.YRXP3R4UQWEL6C6WBFJBDD7UKZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/7','v2.GMJRBT7W3D7DSHXUNZED7SXJZD/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/8','v2.4F3ED2NML7RRQJT6G43AFWZ52M/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/price/9','v2.XGBRHLYGL7W4OZUC3GR4NLBXHL/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/0','v2.BNPHMWRYC5DD2OQLSDIEAO4SG3/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/1','v2.7ZADUSIKV4SRPQEGVPWTDJY4S6/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/10','v2.KC7JYPIQ5QUXTFFM6CGGO4TQGE/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/11','v2.XP5IECCDHTPE7QEXEGM43DQAL4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/12','v2.NH73STUW2YJIBVPCFWWKGPXJEG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/13','v2.OO2A77BFHOXNN72KWZBVE6R4UJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/14','v2.DXLVIHPBZ4RLELRF7VYHK7SYF6/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/15','v2.WA2RCPGDALKT4AIUQWNGXKW4OJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/16','v2.5RVYNGAHDAL7KPFGWP77B6VKEX/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/17','v2.MVZEGDOK6HS7VNLJ7SACPUZ3OM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/18','v2.E6YCNNJPGLD26AFFKP4DF72FHA/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/19','v2.2RU4XRM6NVI3GDV6RE6TCH3WG4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/2','v2.2JP324WEC7FCN4GOVVL5FGVLZO/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/20','v2.H55VMODBX47XEKICQCEO76QA7J/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/21','v2.TX5YKXTF47QIJSLVYTVVSY4KUN/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/22','v2.V7SNB2XMVXC6QT6JCBLXRFJLJA/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/23','v2.HVEDWZVBOKTKJO7BZ4I6NBZZRC/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/24','v2.7CT5L4B3OG5KDULTV6VNZFFMFS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/25','v2.EF6MOYK67GQFUDW2TUEAZXTMQM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/26','v2.WYN3CVWQRB22FXE2RGKSV3IO7Q/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/27','v2.4LJU4K64JGZRS6BRSGLUJDV4IZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/28','v2.4LPM2B6CPDPNKVIXZJ5LA3YEJ3/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/29','v2.2XLPONX4VNPM6UHIYQPTHGMU7B/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/3','v2.GPVSUVBS4HVC5TQXEPQHZXRVM7/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/30','v2.PXDXAQ6P5QPSH64DMRB2RLU7HG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/31','v2.KORE75MCNPJPZV5NGVBCP2KQFV/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/32','v2.BJ7HS5X5IQNMSMKXS6665AEH3E/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/33','v2.A6JBHITGGOV4WMNRKF6GUJYBGM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/34','v2.V6RWBCLBTQL3KFX24EZFDGHPK6/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/35','v2.5NBEBM7QDAAJG56BL2H6VKPDJ4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/36','v2.THBIBN7ATHKVDEIBH5TXBREBD3/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/37','v2.A32GCGR76VS73DZ4IP7OFIZDFK/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/38','v2.H2KAFKS45WTSEUESX2CZ4LAE2O/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/39','v2.LIB5UKY3K5CBQ6LQ44ZDNBUIGC/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/4','v2.7NRSBVDSUGW6IFOYPU7AZUHPLK/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/40','v2.3UXLBTPA6RYQVUVWSELSGD46LG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/41','v2.AKHSKYZGMULMAVV5TMXE5SAQBZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/42','v2.CZBRDNTPDPBJKANU65QT3EU7VN/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/43','v2.VIOUPJW5NFW5P57W4WGFZAVHHR/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/44','v2.T533KYRI6PPPSG27R632DXT4XS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/45','v2.4C2LFBU32IONAVRSFGZPZNDP3V/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/46','v2.Y276XEGXI6FEWPF4EF5IPTWJYZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/47','v2.77WOYN2KKVXFYCNX3E2AVVGVDW/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/48','v2.QN7NAI3QXTUAZT62S7RHPBCCF3/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/49','v2.PSDFAJ7NFGL3MDY5QQ3JLXWZ67/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/5','v2.TNPFG4C7FZUSPEMMKZCC4FLCNY/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/50','v2.CIYCC5OWHCP5ZNUFDN3OOLCFOH/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/51','v2.3FCLVPA5PRZZBA5F5LYH7Q5JW2/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/52','v2.ZIKTXX2IN5M5V2URX3S3R4R2SR/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/53','v2.MOYG6AAZXSMX7TA5OUKL2PJTYD/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/54','v2.CATPZZKIMLZ756TZRBRRRKA3P3/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/55','v2.4PKBFHLZQ4HZXPMVTAUDQYTNXC/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/56','v2.2BTJKZUGO3K3DIFDDUKWXYBUVI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/57','v2.DTAEQ3RRTWSPFBBGVFSSVPDJZ2/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/58','v2.VGYAFOKHBCPNNMEOED2XSKX4KG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/59','v2.33OC3CCZEIRLULL4GAHR7BD4ZI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/6','v2.ZRGJROLH74VYTAWHTANZPUHRDG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/60','v2.2G7VZPQFQI7Y7O223XCSFDVCVT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/61','v2.P5QT6CIYSAXQ2OCS7BBOUDPR3M/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/62','v2.D3B2KVKBR4LAQZRAZTQL4COXAB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/63','v2.HJOEEO3JDF7UEJQ5JHQO5C5KD6/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/7','v2.JLVDD6PL63Q76XJ2M6R35LG7DS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/8','v2.JS4Y43ZFEVVDHHA6VJ27HWLGTF/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/report/9','v2.YCTM4HQQ5QXF6H4RGN2ZFOYSM4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/0','v2.CXAMK5FPIHCIUWZAO4SUT6NYGB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/1','v2.BNJ2ZBLNSNQV4T4XYA3LHWUW6J/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/10','v2.UWIDIEHOFID62DETZMJXII7EXI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/11','v2.PZGUHJUNIT2ZK5QIDJLPW5BX5C/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/12','v2.ZXS3PWW7LI5N2YXG7WFM33OQEP/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/13','v2.SZBIFTUZXKVCDRZ2WKVGPB5C2C/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/14','v2.UYVEG4EANJLM2NIRLWFP6ZHOOA/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/15','v2.GC6P2X2AQSFWMJOSVVLOONCSBE/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/16','v2.UVTSC6QKX22E32IFQK7YRYRBIJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/17','v2.7B74ZCPSDNN62K7EHHBVACTCUH/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/18','v2.7XE2QDMMO6TERJTUBH7QZ64UCY/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/19','v2.EXEOAM3EYLAX2QCVFBJNGGS6QJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/20','v2.J7SUJQKHT7CJGXL744LAZDO5PR/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/21','v2.KFGE6H4JQRIESJJYIQ2YD6LUXB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/22','v2.AILIL7F6PU7AHSRW57NFSPFEHB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/23','v2.JGAV424SRQACQYA26IM3LXRF7T/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/24','v2.UHSN7KNOA36M563DKDVQQ4V32F/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/25','v2.EFIDB6YJV6QLKLIG6TZW74CO5V/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/26','v2.ERYGHZMBOAS2TBUCQLX4C35QHN/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/27','v2.FVN74NKC3UFWKYEMZ4JSNDR7SI/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/28','v2.GQFDSPMXET2I5WS46WL4LCJZRH/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/29','v2.QBOBTCQXZQOYVA6PSMHX4WVCEG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/3','v2.DB5MLBLHEVJPJSSDMQ6VQJNLZS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/30','v2.ZMQVDQBJRZU2SPOBQKWK4HSVM6/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/31','v2.DJYEIJKWML35ATYJUWP3Y7IJ5Q/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/32','v2.VWXI2ZDB6O7KMGVKUYAH2CEPIS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/33','v2.44AS3MLO2WMKNQCCMEST3DZE4V/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/34','v2.HILGLOFFZMHHA6GOQH5CFI4URG/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/35','v2.7LQXKJAEDPJRLOWLNAL6TGNDC7/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/36','v2.25OKEFQYAEBIK6VU2SV4ZXEGQ2/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/37','v2.PO2LTX44JK5YMTSUHVWCLGSIF3/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/38','v2.SRHK5JMF5NUUS64SSVDKU2JMUZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/39','v2.7JSAPVRTQR5OWJ6J7E5RB3CTZV/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/40','v2.7S5IVRARXVGVLORELFYUBXGXGB/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/41','v2.4GIOFJAUP4N3HTCRARZFUGKOWX/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/42','v2.WMF7UTZKJDQWDG22Q3OO5FM36W/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/43','v2.XCRC7FTOD2E2Y5TE6TM7ALG4C7/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/44','v2.LL3W7PSCYCK6WR6VRFWLJ74BXK/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/45','v2.LLMUW6LFWS6WVVDKD2FOJJ2C7W/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/46','v2.NJ4VECHHD2YMWZOMW7CV5GR4K6/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/47','v2.Y7GL6A5CWG3CFZCMLGQDXKYOJ2/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/48','v2.LOBJ6PX2TKWBFJCX73CATBCK37/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/49','v2.ZPT5AQ2YGLXEA7SZ5UPKGY44YZ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/5','v2.LSTM6SJRA7RHWXGKUNDT4JJGST/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/50','v2.COJNLZGUNUBOFEJUW2ACPKZDDT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/51','v2.AGTNMJXN7G6DQ7BJVM6RO3CLCT/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/52','v2.DXXVIVAIUXJV4DREOZWU5DLV4L/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/53','v2.C3ZO6OC7EVTABXSLDNLVO3A2QQ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/54','v2.GLB24AQTDSEJGLUOOVZJR4OZTX/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/55','v2.SD7P5JH64CXSZLSUHQX777RTU4/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/56','v2.CSGCJU7VPF2DT5TPIIXXQB2HTH/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/57','v2.YJMQQ7IFWUYZYXBSEGXC3L65AM/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/58','v2.FXFIOL4S7WZQTM7M3VBP6YK6AK/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/59','v2.E7VQ3D64XOBARIF6BNNHG6MGL6/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/6','v2.X5DVHGNE5YYJQIV7RQXCBXYGIJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/60','v2.NNNLX5JQXFMPTG4OXT65F56KXS/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/61','v2.EWQ7IOXAKMJFZVWOBHXK2FPEDA/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/62','v2.OFZ34JJRSFLXAUE44ZLIZYDWWK/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/63','v2.IV7NYLMRSRLPBFZWV2MSZ5M4KJ/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/7','v2.E2SOAKHM5TCPL4AD77X5WESNUW/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/8','v2.YBIGXO2AR44ZPXBGJDOZYUXGH2/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('~fleet/trip/9','v2.YSMEHHNIDLIJXFVYQ5SKWYSD6F/v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217718939),
('fleet/permits/0','v2.XVTRXVYEJUZVXCD76EEO753F6E@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614217787331);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.FEBRRW3UY65XZANFLWEEVKORWR+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614217694601,0),
('~fleet/mail','r','v2.APVDFWKZONRYSRXJLWLMQPW5N2+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614217695340,0),
('~fleet/trip','r','v2.U2KHJ7UQELX45PH2UJISTPV65I+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614217695625,0),
('~fleet/report','r','v2.YQKA77IDTK4WQ3N4XLGRZZLFGT+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614217695867,0),
('~fleet/price','r','v2.CUNDBJBMIJ7ENJ3JNML5WCILAW+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614217696086,0),
('~fleet/export','r','v2.XE6BPOLK2ZHFYHYIVWMAW5YITI+a-7-8-2p39wfgd7q9l1~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614217700473,0);

INSERT INTO quorate_cache VALUES
('~retention','job/export','keep 0 through 0 history 0 unrecorded false',4952214202723777,4952214202723777,0,0,1798614202723777),
('~retention','job/mail','keep 0 through 0 history 0 unrecorded false',4952214202728524,4952214202728524,0,0,1798614202728524),
('~retention','job/price','keep 0 through 0 history 0 unrecorded false',4952214202730134,4952214202730134,0,0,1798614202730134);

INSERT INTO quorate_permits VALUES
('mail','running by group','acme','01a2c5c2b9a3cbf24074209f07249162','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798614202787624000}],"limit":1}',1798614802787624),
('mail','rate per 1s by group','acme','01a2c5c2b9a3be392e444849ea53233c','{"next":1798614202747884000,"interval":10000000}',1798614202787884),
('mail','running by group','.','01a2c5c2b9c01a4eb219e2d64c903f67','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798614202816353000}],"limit":1}',1798614802816353),
('mail','rate per 1s by group','.','01a2c5c2b9c0281503d4ed6c89a85ac2','{"next":1798614202776479000,"interval":10000000}',1798614202816479);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',17);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
