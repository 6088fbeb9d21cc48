-- Written at 2026-12-29T12:15:13Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,checkpoints INTEGER NOT NULL DEFAULT 0,exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT,max_attempts INTEGER NOT NULL DEFAULT 0,earlier_errors TEXT);

CREATE TABLE quorate_checkpoints(execution_id TEXT NOT NULL,scope INTEGER NOT NULL,name TEXT NOT NULL,revision INTEGER NOT NULL,stored_at INTEGER NOT NULL,bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,scope,name));

CREATE TABLE quorate_journal(execution_id TEXT NOT NULL,place INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,place));

CREATE TABLE quorate_streams(execution_id TEXT NOT NULL,place INTEGER NOT NULL,next_place INTEGER NOT NULL,scope INTEGER NOT NULL,token TEXT NOT NULL,parent TEXT,entry TEXT NOT NULL,PRIMARY KEY(execution_id,place));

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
(1,7);

INSERT INTO executions VALUES
('periodic/report','report',1,'01a2c1b9dc0760a167758d051c6b984a','',1798546512903567,1798546512903567,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-29T12:16:00Z","key":"a90b2b90dfc1d8ed0ec366245d85caad"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546512.893943}'),
('price/1','price',1,'01a2c1b9dc24b288c048c0a5f256c3c3','',1798546512932146,1798546512932146,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546512365,"input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546512.932091,"finished_at":1798546512.9321241}'),
('sleeping','trip',3,'01a2c1b9dc66abcc28f03c59426beeaf','01a2c1b9dc547e3f7ab5f5c1a47e64f5',1798546512966868,1798546512966868,'RUNNING',3,'["","/rest;is=sleeping;since=1798546512;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798546512;v=3","history":{"quorate_workflow":{"start":"01a2c1b9dc32042b3af8bc86819ab5c9","entries":4,"wake":1798546572998031,"build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546512966797,"ended":1798546512966797,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546512966831,"ended":1798546512980601,"attempts":1,"value":"95f56b4d7559704c0a9eee34ba403f89/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546512980615,"ended":1798546512997983,"attempts":1,"value":"95f56b4d7559704c0a9eee34ba403f89/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798546512998029,"due":1798546572998031}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546512.966718}'),
('parent','trip',3,'01a2c1b9dc82d00e644c91b7c483c6b2','01a2c1b9dc665177c0b98760df63adca',1798546512980519,1798546512980519,'RUNNING',3,'["","/mail;is=awaiting;since=1798546513;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798546513;v=3","history":{"quorate_workflow":{"start":"01a2c1b9dc47fb2125f372ea24c90f64","entries":4,"awaits":["d9dfbc0c405eb6d57725a5cfd689dcc9"],"build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546512980451,"ended":1798546512980451,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546512980483,"ended":1798546512998418,"attempts":1,"value":"18dcc37493626a43452ef9e2769c2307/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546512998437,"ended":1798546513026661,"attempts":1,"value":"18dcc37493626a43452ef9e2769c2307/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798546513026675,"child":"d9dfbc0c405eb6d57725a5cfd689dcc9","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"d9dfbc0c405eb6d57725a5cfd689dcc9":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798546512.9803762}'),
('stepping','trip',3,'01a2c1b9dca6a54d340cf22041990be6','01a2c1b9dc826606287ec832fa630251',1798546513013606,1798546513013606,'RUNNING',3,'["","/pay;is=running;since=1798546513;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798546513;v=3","history":{"quorate_workflow":{"start":"01a2c1b9dc54f28fe3e42f79a85a5a20","entries":4,"build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546513005521,"ended":1798546513005521,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546513005550,"ended":1798546513026561,"attempts":1,"value":"af6e35b4b5eb59735ec2c916e1f0f80f/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546513026589,"ended":1798546513061918,"attempts":1,"value":"af6e35b4b5eb59735ec2c916e1f0f80f/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798546513062161}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546513.0054145}'),
('compensating','trip',5,'01a2c1b9dced6ee366108649389bb0a3','01a2c1b9dcd246c6961fd630cce0daf7',1798546513016034,1798546513016034,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798546513;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798546513;v=5","history":{"quorate_workflow":{"start":"01a2c1b9dc651fcea7695e19df374c97","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546513015980,"ended":1798546513015981,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546513016007,"ended":1798546513038660,"attempts":1,"value":"6d5b8da0fc5d67219c1d05891e4c748f/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546513044183,"ended":1798546513071179,"attempts":1,"value":"6d5b8da0fc5d67219c1d05891e4c748f/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798546513071402},"6":{"name":"pay","kind":"step","state":"failed","began":1798546513071424,"ended":1798546513097135,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798546513133699},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798546513097227,"ended":1798546513133691,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546513.015928}'),
('parked','trip',4,'01a2c1b9dcdf14adae794f1aa1ebdce0','01a2c1b9dccbb65a326688e688d0abe5',1798546513065398,1798546513119271,'SUSPENDED',4,'["","/;is=running;since=1798546513;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798546513;v=3","history":{"quorate_workflow":{"start":"01a2c1b9dc789fb3caa50cdb337dc33a","entries":3,"build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546513063214,"ended":1798546513063215,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546513063246,"ended":1798546513086231,"attempts":1,"value":"a9144a96d460c777559b995627ebe17e/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546513086287,"ended":1798546513099504,"attempts":1,"value":"a9144a96d460c777559b995627ebe17e/book#2"}},"halted_by":"01a2c1b9dc789fb3caa50cdb337dc33a","run_parked_by":"01a2c1b9dc789fb3caa50cdb337dc33a"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546513.0630693}'),
('long','trip',41,'01a2c1b9ddb5e6558f1d48ceccf2321d','01a2c1b9ddae17e3720d4be939e5dea5',1798546513073803,1798546513073803,'RUNNING',41,'["","/go%20on;is=receiving;since=1798546513;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546513;v=41","history":{"quorate_workflow":{"start":"01a2c1b9dc8e70135398ed910ee2af92","entries":42,"wake":4952146513330310,"stamp":"0b5ee654dbd409cfa286fbe2fe9055a1","mail":"none","build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798546513320333,"ended":1798546513321910,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798546513321925,"ended":1798546513324211,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798546513324226,"ended":1798546513326830,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798546513326846,"ended":1798546513330292,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798546513330310,"due":4952146513330310}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546513.071746}'),
('waiting','trip',3,'01a2c1b9dd15f0e3eb0e5222d927ce76','01a2c1b9dcedd86984e56b298384076f',1798546513106210,1798546513106210,'RUNNING',3,'["","/go%20on;is=receiving;since=1798546513;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546513;v=3","history":{"quorate_callers":{"quorate_caller:01a2c1b9dcafc5875370bfe775b2ad40":1798547113105},"quorate_workflow":{"start":"01a2c1b9dcafc5875370bfe775b2ad40","entries":4,"wake":4952146513153476,"mail":"none","build":"ggol9p.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546513105811,"ended":1798546513105811,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546513106184,"ended":1798546513133636,"attempts":1,"value":"a9882017a587f3d593d79b8ec8963541/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546513133798,"ended":1798546513153442,"attempts":1,"value":"a9882017a587f3d593d79b8ec8963541/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798546513153474,"due":4952146513153476}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546513.1036427}');

INSERT INTO quorate_inbox VALUES
(3,'report','periodic/report',110514989831,1798546560000,'tick','{"id":"a90b2b90dfc1d8ed0ec366245d85caad","kind":"timer:tick","created_time":"2026-12-29T12:15:12.894005643Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-29T12:16:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(4,'export','export/1',1078171841343,0,NULL,'{"id":"01a2c1b9dc2a8bdf9ea1b7cd614bad2b","kind":"start","created_time":"2026-12-29T12:15:12.938196967Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,4,0,NULL,0,NULL),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2c1b9dc54f28fe3e42f79a85a5a20","kind":"start","created_time":"2026-12-29T12:15:12.980763205Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2c1b9dc651fcea7695e19df374c97","kind":"start","created_time":"2026-12-29T12:15:12.997896562Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(9,'trip','sleeping',483522767360,1798546572999,'workflow','{"id":"6d80350b7aa3defce8022963f2a6d248","kind":"timer:workflow","created_time":"2026-12-29T12:15:12.998042586Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(10,'trip','parked',483522767376,0,NULL,'{"id":"01a2c1b9dc789fb3caa50cdb337dc33a","kind":"start","created_time":"2026-12-29T12:15:13.016128619Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 8337 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:109 +0x45
panic({0xf68780?, 0x11c2a90?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x25a5c7e719e0, 0x25a5c8a59680, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:133 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x25a5c7c27808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:56 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:151 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x25a5c809ded0?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:115 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x25a5c8a59680)
	github.com/quorate/quorate/actor/fleet/flow/run.go:150 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 8313
	github.com/quorate/quorate/actor/fleet/flow/run.go:131 +0x272
',0,0,0,0,0,'',25,''),
(11,'mail','d9dfbc0c405eb6d57725a5cfd689dcc9',1016043220515,0,NULL,'{"id":"d9dfbc0c405eb6d57725a5cfd689dcc9","kind":"start","created_time":"2026-12-29T12:15:13.026699051Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(14,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2c1b9dcaf9bc5b5ecc9f5adac9662","kind":"start","created_time":"2026-12-29T12:15:13.071232477Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(15,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2c1b9dcbe1a7f39b364052b734539","kind":"start","created_time":"2026-12-29T12:15:13.086392974Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(16,'trip','waiting',483522767400,4952146513154,'workflow','{"id":"1989b85fb7f0044cd9165f29ea0fe6a1","kind":"timer:workflow","created_time":"2026-12-29T12:15:13.172964678Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(17,'trip','long',483522767379,4952146513331,'workflow','{"id":"105c1c319f6429a05a6fffdfef385e1a","kind":"timer:workflow","created_time":"2026-12-29T12:15:13.333764268Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL);

INSERT INTO quorate_checkpoints VALUES
('export/1',4,'file',0,1798546512967593,13,'"outage=true"'),
('export/1',4,'page',1,1798546512980740,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798546513072054,"ended":1798546513072055,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798546513072080,"ended":1798546513099385,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798546513099420,"ended":1798546513117678,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798546513117709,"ended":1798546513123883,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798546513123904,"ended":1798546513158052,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798546513158077,"ended":1798546513172739,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798546513172773,"ended":1798546513177082,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798546513177106,"ended":1798546513196262,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798546513196295,"ended":1798546513199556,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798546513199653,"ended":1798546513204620,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798546513204638,"ended":1798546513213716,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798546513213745,"ended":1798546513214733,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798546513214750,"ended":1798546513217056,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798546513217072,"ended":1798546513229972,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798546513229999,"ended":1798546513230839,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798546513230855,"ended":1798546513235615,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798546513235634,"ended":1798546513241756,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798546513241778,"ended":1798546513242857,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798546513242873,"ended":1798546513246465,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798546513246482,"ended":1798546513250286,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798546513250303,"ended":1798546513253134,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798546513253150,"ended":1798546513257677,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798546513257698,"ended":1798546513263305,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798546513263328,"ended":1798546513266132,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798546513266177,"ended":1798546513269115,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798546513269140,"ended":1798546513274466,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798546513274488,"ended":1798546513282472,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798546513282500,"ended":1798546513283348,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798546513283364,"ended":1798546513286891,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798546513286909,"ended":1798546513293887,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798546513293914,"ended":1798546513296446,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798546513296464,"ended":1798546513300349,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798546513300405,"ended":1798546513309434,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798546513309460,"ended":1798546513310446,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798546513310464,"ended":1798546513316840,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798546513316861,"ended":1798546513317918,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798546513317933,"ended":1798546513320318,"attempts":1,"value":"5e2b73f641129308632d56bee3508f9d/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798546513320333}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798632912366,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('01a2c1b9d9eda07a93d10cf710ce08b0a857'),
('01a2c1b9d9eda07a93d111a75b253c25f99a'),
('01a2c1b9d9eda07a93d113fdcf14060306c5'),
('01a2c1b9d9eda07a93d12441ad06f5b1a82a'),
('01a2c1b9d9eda07a93d1345991ea4db99817'),
('01a2c1b9d9eda07a93d16c9269dd1c639d65'),
('01a2c1b9d9eda07a93d1841c2a160ec792ea'),
('01a2c1b9d9eda07a93d1bc093137c07a00ae'),
('01a2c1b9d9eda07a93d1ead6d5aa01d396a0'),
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
('~','','',0,1,0,0),
('~fleet/trip/46','v2.ONFVRIFQ7OQD554MNJN5V3V7KW/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527420185),
('~fleet/mail/10','v2.HA6V6UWEOWWCPYJOHF6A3222FJ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/report/56','v2.6Q3HYZHNIWO3WJR2LKTFOPQ6SH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/1','v2.L5GIZJCO5I4NU4HMR4P3LIUFV2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/10','v2.4BI4E7APFT223YA6OITNFBICSZ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/11','v2.C3NKGE7KSTLCA6NWYUOXNEOM2W/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/12','v2.MQ4I7MNPUUE72EQ4223AZBAJMH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/13','v2.BYBKMXLZZZIOEFDGN4CH3EOMYZ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/14','v2.25BJ2XZLC2SAPILTC5VZEX2ENH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/15','v2.YVMU6KM333SNP7AFU3J7KQ2P76/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/16','v2.HZANR5VM7VWROCC3A6SXQLIRUO/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/17','v2.EGP7NOKNKXBBR65QNGLE6D3EE4/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/18','v2.4DDN6S5XM4ZN3PK4PDTY4WDVRW/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/19','v2.CDCX27CO23DQJRUHC77FEX452D/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/20','v2.6WFMMD6CVMDYLJXMYPZYEGCQYE/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/21','v2.RDKV6TBE2ZGMOT5NIGHTLJRML3/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/22','v2.XUWSOEPQFGRXM2PGERQSDQ5CZH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/23','v2.QIBUFRPFAD2QYBFB3LAUUEPGSM/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/24','v2.HKASD5NIO2KKDQPJOTXHUFMZDS/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/25','v2.XG36AF5PE43CQKOJ7GWE5PVOEC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/26','v2.TLB6ZRAYQMMRGCEUES6ESDR7TB/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/28','v2.RSAJZBHBIYQBWXUYSLKUJLS3DD/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/29','v2.SGUWPCIY6WBMVK7HTSEJYPUPP3/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/3','v2.IMOXTZ7L2YCGKEK2QMDLWAYIXH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/30','v2.M3MX7GOHQIZAR7SKHHP43RDRZU/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/31','v2.JFBWRIZK2ZEDOCDUMRIETUCWCP/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/32','v2.6O43PHNE4JS6V7XRNOKI46BO3R/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/33','v2.5MQ2JXHJAVIMHJ36GTDHTBG2RM/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/34','v2.MSPUNU3W3E7O45A7LR55LHHBWV/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/35','v2.R7OVDMK237DLIOJ3ATSRTLZZ3A/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/37','v2.5HBHEJN3RLRA55ZR63OLLSFUDO/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/39','v2.SGFUU7ABCUGTXYLSRFQLAXWCOP/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/40','v2.HRNIAPSRVNKZ3CPA4LRES3YXSN/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/43','v2.KF4EF7M2GFPKO5M3HYTILRXYFU/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/44','v2.Q4GJDQOUGF76JEDYVG4TQNJACQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/45','v2.J7CFHYY5BMJKSPHE3BU2L6IUBE/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/47','v2.WJDD7DBLL5P6X636Y7MIYYHQQH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/49','v2.OC7I3IKFPMSPCU4BZBHPA7TBZC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/5','v2.ZTJLIZQKUXQ6HVAN5LSNNCNW73/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/50','v2.5UTCWTST7RVT3I37OUJAJZNMOQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/51','v2.M4XFRAZU646ZOOMTMV5DLVVX3O/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/52','v2.A2JEL4YECGMH2YGLMZ3SK5C6FS/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/53','v2.YS5PMCEO2VNJK5RGZPIWPVYNY3/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/54','v2.XRCCJTUIAL6EJHYGQBCUKSNGAJ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/55','v2.7UFYYLJGIETRB4OAIIJ764HLP7/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/56','v2.624HRJ4BVFGMEAQZS325XOPWW6/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/58','v2.QLSHZGH3XPPLOE7FQDNMQMEEWK/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/59','v2.2YUFIJ2NUQ3MNQSW6CDSX7NTOC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/6','v2.OZYOGO7RWBDZYBHUBFDS6YYQ47/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/60','v2.SE5WZX2ETPDURAKQ4BHINFPQHJ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/61','v2.RL37RNK3RNVAMZP26XITHCM6WP/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/62','v2.4MDPQHKGJDKHJAX7R6WVXCQJFU/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/63','v2.2LYZSQLQ4O77FW4GRCWKR6DMNH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/7','v2.QOVKMWZYYWG5XM42ONFCO6SGMS/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/trip/9','v2.7EPPTI6RZY2U26IDSNI73LNZ5R/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527445413),
('~fleet/export/0','v2.TM3QTSHN5EUQXAEPKCQ3JFBPFH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/1','v2.B4IBRVCMBZHFOWJYSYYOSFQNW6/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/10','v2.H4EWZ33QI7DA3EKN3QEN7CDXDR/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/11','v2.7PJ62O575W4XD7RBBKZVOCDMHR/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/12','v2.DMW3IIWWYCIMSQOE7J6PKVGIQD/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/13','v2.TYXVGIAIG5WBEQIQ6FAJ5G2WQM/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/14','v2.77QHW3MIIDA54ELULS6A3JVEIK/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/15','v2.OZHPIR67U4QTEUQGT25JWXNMVC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/16','v2.F4UW5K47ZV2SAJQXIOWXONAULE/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/17','v2.BNWXU4WOUKTB7X2TL6RE7JZS6C/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/18','v2.GDPK6TSJVCHSE7DLFHWYTINBC3/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/19','v2.PGU2G5YP24KXQO2377AVUL4LDQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/2','v2.UFDQTGRARMZCUPUNKPIBANNOWV/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/20','v2.AKXUGVSETLRXU2N7HBJQ6BA4XD/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/21','v2.JXMJ26TJ7DDIOTAKTHDPT3NMUF/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/22','v2.MWJSQQNBA4TTX2GXY6KRZEDR3Y/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/23','v2.LX2633AVX7DGXTULJ4MUE22RF3/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/24','v2.OEH7O76YG7EH4LLEGECR6UL6HR/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/25','v2.ZFNS4T3DF7IUMJHIWZ4F7YCQHV/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/26','v2.XSVTZUQICJ6M5TGVUKPONVNL5K/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/27','v2.ZMXCDHRN4Y2UJZ2PVIRQIEMMKT/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/28','v2.SVFSNTQTC2OX52YUK4ZPUC3VW7/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/29','v2.UPGRB5GXFOOHUFPIBVUTPFBKSH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/3','v2.CFTBSWWL6KE3VJCTMF5CYYIXBD/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/30','v2.MO5KESXUSP4KUVFBEMSVIZXESF/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/31','v2.D2KVQY7RG3E2NLMNT4GMKZ4FS7/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/32','v2.IEUBS2ZWAVPH4CXAPYYBLJ6IYQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/33','v2.MYKXS3DVMXHLD7KCBFR6Q4MI5W/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/34','v2.MBH6372IAXGLEAIRHN37FGBLMC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/35','v2.4LIWJGCXHYKATR4CG6IRDBWBBY/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/36','v2.32UD7UR67FGNRYQLIDBGG5NC32/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/37','v2.D2R7L6OQLSUI2KRJVVSKTZ2WNE/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/38','v2.YSJR75XHZ7QCQOYC2RPHRGEXZQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/39','v2.72UBXAD5RYLHYOWULA45IUQRCW/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/4','v2.TEHUSLWNGKFNWI4IHP4Y2RRV3D/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/40','v2.4Z22DTGLCCBRLW5RHUHG57ZMJ2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/41','v2.O7YRRJXGK2ZBQMEMO4XWV3GBFG/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/42','v2.JGYQBR6JDC3C7U7CU47SOYCGNA/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/43','v2.LGPXHC3T6NFCLPSOCBAHUPXYGN/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/44','v2.UYICQDCOTRQH4HXTIXYBCYCGHZ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/45','v2.VKFJDUXVUCUPHZMS7GVFJUXNCP/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/46','v2.DEHHYWRTDP2VJEDFFFBXBAYY44/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/47','v2.3J4JCZUC632KN6LWIEKSUB2MCO/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/48','v2.EBXC7IE762OPRV332PQ3SDFN3P/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/49','v2.JIP6SVFEHWRT3BXRFNGG74P2LI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/5','v2.7GU3ZEEI3CMNMSBTOR6MMLA2YQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/50','v2.RECLWQSDGZ7LGV3G7E6KRGBX6R/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/51','v2.GNWKRDW7Y4X3L2A2SC2EVO7GHE/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/52','v2.Q6VOU65IQN2CMEWOT4W2H42UVI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/53','v2.2VEA2G2ZXBPUCGLQNNKHU6JIUN/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/54','v2.SO67RCVYLLYJNUFFF5ZFKM4NVI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/55','v2.D2NJMSFZPDZRAHESSHRKXQZUCH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/56','v2.FRFKCDYF5PE6NGJ7RFHTQ3H2NA/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/57','v2.DSUAM5Z5B3HL5WLWD75HIHVCDU/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/58','v2.UBPI6GZJ3DK2S2IS5PE4RN3IVQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/59','v2.NW6NDICAEMTZZTO5SB64UIUPP7/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/6','v2.OTVNLBWKU2KVTBWC7UHG5W6YDW/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/60','v2.YAS7HXMADBY2N4ISDGA43NWVFW/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/61','v2.5NM7AJ3G72W7TSMX4LCA4AW6IL/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/62','v2.YAQLSEJBHSE3KG4IT5N4XYPEKN/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/63','v2.E7LTOYT6TZOUSC5KNCIHZSMNSV/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/7','v2.QQH6FCMGZYCMNEMYYSWSP4GNHH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/8','v2.FBEZCG7T7UFIBXCNYG657XAMT6/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/export/9','v2.TO4MJZ5HSARRXHRQI6JGOFU7TQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/0','v2.IPGDY5BEAK62SUSKSXS4QEJ2HL/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/1','v2.IMEDTWYYNAKR4XWKE6LWMQ753L/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/11','v2.UXEINAJFUWBYGZZTNHTGDFNHHV/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/12','v2.KUK47WLAOS2QC2G6OQ3MUGUB2I/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/13','v2.ZJN7OKDQFE46MBG2YDIFQKJOLG/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/14','v2.6ODHLNPEFSYPAVEO3PRVOSIVFT/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/15','v2.BOYHFMFJLD55JVZBIKWSEP4JLT/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/16','v2.IIBRMT7LZIYBDVNHSTMS3EVQ3Z/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/17','v2.NDQLMOMJURGYFPGNTBU5ZW25NC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/18','v2.5FEP2ZVCK5AFCUP4BEMKEN7EBN/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/19','v2.LEHBB7VJOD2K77ZCVMYLUUUD3C/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/2','v2.Z7WYQDDETI7AO7AC7XH4CHV35W/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/20','v2.NXIMAYQ4HC6Z37LJXGR4XEOEFT/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/21','v2.5ITAXQ7AHHHRQTSX4PFK3JJ4TH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/22','v2.ECDPU77WSD4RFPSLBV5OBW5HIY/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/23','v2.RL4A3JUJMUPXJSRGHO4SZBN3XM/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/24','v2.PF72NMS6DIP5AOBKAUHA3SASOY/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/25','v2.KTC26L746WWSCTFW75BOAEPECS/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/26','v2.LXZUGVLQEHDT7YYRX6JUBE7UMF/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/27','v2.OSQQ32X5CLIWHRHNIKS3D62HTQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/28','v2.GJ5K6ECQGGXI3OH4NYNCG7QBYD/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/29','v2.X2WZWET7N5K6VBCTXXGRSKSIGQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/3','v2.SAKXN4ASQC4KMY5E2LF25NAWPH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/30','v2.RUQUP4XRCRHBSKXBFNU2CRBGTX/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/31','v2.MZTYXEGMUEQ7GM2J6DPP4TL2IK/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/32','v2.ELSFYN5LSQQHZCCEQXUZWHUQGK/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/33','v2.BMEXXGVTAXZOB5ZHBH776SWUXY/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/34','v2.NBEXIRVGM2GU3MSFDYXTWGKKKX/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/35','v2.2PW5PZV4HHAN43K7YY2LXJYM2E/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/36','v2.5YMBYOGOUHG55B3JCRFI2BVT6S/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/37','v2.JBRF2TQU4W32QUNEHYJ77GCDAE/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/38','v2.W2BAD5CAMKJ2E7ONPUMTGJUSJL/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/39','v2.FHIGBG5MDVHZSSJQHBMVPDL2IW/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/4','v2.NFJK7IL4FPFKDWXLGOOWC4UK7I/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/40','v2.PYY24ESLUIGSZXMVZHPCHQN5A3/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/41','v2.W4LY6VVCARZDLRYO25LV6C7ZAI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/42','v2.FGLGD55MTUP3EEYF5DV5DNLDNY/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/43','v2.QX45XRJKUKUCRFASEEXZAQ6ZUE/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/44','v2.R3INDQXX7SGI2ULGTEC37ZUOII/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/45','v2.6OMHOGHFTOUDBZKS7Y2P6OVF2G/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/46','v2.I6PZQEQPX7KUVXDXKS7BZ2CSYY/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/47','v2.YGX6YPNPKYG53ZOBP5UGG7EKRK/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/48','v2.UB3LSDKHFADH4SOGMSBT57ZY2L/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/49','v2.IVTMSRBJPPOKNBXSLWVPXVDAFQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/5','v2.M347M2LMH6NYDSAFJZCXZNYRRT/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/50','v2.AYRYTDA34DIKWANQLTJJZUUBTU/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/51','v2.WR3UZUAGVUGT462R7M5IYVO2DP/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/52','v2.J32DARM5BJOO62YQWPAO75ZEDU/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/53','v2.Y4J2UZKGVBUUJRLJERJIJCC2HO/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/54','v2.IJNMLIBO6NUGQUAAP2UC2EQJOV/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/55','v2.5B6VIVDGYZFZC2P6CVQOM4IHYC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/56','v2.X7ZJEFC3GHH4UTQOQJRDMVOUHA/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/57','v2.FUUGFG3BV6AUOQWX4HZWUHCIR3/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/58','v2.KXPM2FGIPP27XZ6BMXHIKX7TJF/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/59','v2.KDO3IIWPC3ZRW2BX2LG4WVFSVI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/6','v2.MOY76K55TZSZFKOPOB5DVVEBTJ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/60','v2.VCL7VBRV4D4FETHX3JSIEUJKCU/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/61','v2.IOU4OBFXACIS3XB5AS2L2MD5KG/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/62','v2.YXZRFFAMFAS5ZMJPIPHN4YNPSK/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/63','v2.6F63E3MVCXYM5ZBAQA4GUB6OLZ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/7','v2.RAU7HZLBG7D22QWTONAKQA2DK6/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/8','v2.3JVGQNQJ2PAGW6VT4BRFDUIMYA/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/mail/9','v2.F4MWYBHDXC742GKAJXBLUXK4TX/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/0','v2.BH2D3AFPD2B6XEMKCDBHHJK2LY/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/1','v2.B5KWLXIEKA32CMNU36PMVEL33S/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/10','v2.37IOVFGXJHNTZ7PASAQT6YKGK6/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/11','v2.KLFN7UQITE5RDB4Y65HWXXSRP4/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/12','v2.2XGWRQBZWOP3D2RPW2S5YR66MG/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/13','v2.HYMNINMZ6IOY6QFYEEUTTKCLN4/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/14','v2.TXTEWKRHZRSULTFQS7JD6MAJNV/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/15','v2.QKEQOTVPPXHYBJ4X5WXMSW572Y/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/16','v2.D3ZUHR7NVKVYWLTELKBJFFEQXV/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/17','v2.TRBYSEQXVWD2FKSWR5CNADDDJ3/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/18','v2.J6CQNBEYG4DENCSLH3B6BVHXHB/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/19','v2.UMPR645XQGC7QNJTFBFGCU4LLH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/2','v2.A75TFJCEAEG2J2MCDVWJRQZIHO/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/20','v2.SPYGQHP6D2TU7WWTPQYAZEWR2G/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/21','v2.UBKRQQVWC6YFXNNTZRTCDI7QSK/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/22','v2.ZYEC5NALJD3YLZFJ3I43XGMDFP/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/23','v2.DHJKXOVZ5DINM67JVPCINE6J5I/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/24','v2.I24HIHBFQ6S3W2A6SSGUI4JI22/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/25','v2.I5ZULVU7D63BCIJA47QPZN5XZ2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/26','v2.JW446BJLLEVEFESS6DFGZGWDYT/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/27','v2.ADMSHH5CYJULWMFQW5AUSGKEFK/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/28','v2.4EKV53BINP6JXHUGRWKGYWO755/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/29','v2.YHBW4XIPY4P63OO6TSTE732OFF/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/3','v2.6KNKPOADDKPEOFGFSPAQP4J4YC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/30','v2.7J3TWFDP4LZOXHUEFQWVN6BHFW/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/31','v2.55D7PYXB4F3DTTA2HMFYQ6ZTN7/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/32','v2.UPK4SUPMOS7TGQDDIB4N7Y73NB/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/33','v2.JUVZCCUK74SZ7SDQQN2S3HMRVJ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/34','v2.HTZKCI6N7DN4AELZ4ZENIFQNXX/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/35','v2.G67CW3QMV2RYNZIKTLYJDHNJ4I/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/36','v2.PGTDH2ZMSFNOHXJT2HDBOT7I3T/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/37','v2.GJT7YOVBVBAQGA46DPU4QXGG64/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/38','v2.WWCQ3AUNJXIPYPI662GLNTABXM/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/39','v2.VSELXOQ54R2N52N2IYPA2II43N/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/4','v2.P3EDYC7YAIJTJTOF7KHWIRU7PQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/40','v2.Q4GRDVYQXU45JN7DD7Y2B5JEFU/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/41','v2.D5ZICISYR32D3E3HQGPQLTLKZH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/42','v2.XAP7MKXXHEDSCMNHCLQ6NXSDEJ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/43','v2.WCB5ZVJAGQBPYFCSJBSD4GYU3Z/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/44','v2.Z4YEO4PFT35XRKHRGRZOHIPTCR/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/45','v2.HQRTOTTL6HSAHTTLD5JXB2QSRZ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/46','v2.S6OSN3UID5BIVHXO2ZBWZAGVD7/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/47','v2.BHCDOMN4DF3FWBS6G6X2D6PZH3/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/48','v2.VULK4EMSTUHOOJLUU2JRPK3CEQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/49','v2.HFXOFJ5WPSLG6DQIPF7CDVAMO2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/5','v2.AIENQ7K5W26BMSM4VHAKUVCJSC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/50','v2.I7KWRIZM5UFNVYK4RPKJ6R5PNO/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/51','v2.TVCGTOQWPF47II574DQODNQ3JH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/52','v2.PSZNYZ52N2TUC2KT25HWWEAYOJ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/53','v2.6NNZY5GMHHWKVUTZUZNTWXM7FH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/54','v2.3FJSBQNMFZFYITOZVEN6H2W6ZB/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/55','v2.EMDDN66LWVDOEFRF72LQV3OY43/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/56','v2.UFLQUDWXGX4T35V6MQJUVQZJV5/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/57','v2.OU6HZYZBSEJEXYCNI5CMMHW2TT/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/58','v2.X6RYU2LMAAELMXFNYK5XKIQNDM/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/59','v2.B32LOG74XSZ6Q5PGHDXR35U4QL/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/6','v2.7BBT54SSTVHFGKGCADTHWDF4UI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/60','v2.Q2VBTT4GQUSME7S4P5GQPJTTNS/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/61','v2.VLESON53VFRCXUGPLWNG72VJ6X/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/62','v2.JPAW6MXKVZ5FFFAQB4V6LSSCGL/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/63','v2.R6H2VLCWDX263PXAJEXRZXMBHA/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/7','v2.64NVPOZWKZYTIHEYHWW5PJBLAQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/8','v2.GOHG2TND2HVTMH22UWWK2ZQ5A4/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/price/9','v2.VUGYGXHI66Z56KNHHVQN2YZAXB/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/0','v2.FB3W5UMKFRYMEFJN2MFTMGIKQ6/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/1','v2.VYUSNL2AHKAMPUJVIIP7Z4UMUB/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/10','v2.Q7ITUPHOFIXIGHJMIXYTIVZC7Y/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/11','v2.6OXDTUYBDGAV7RSZ3PYRKJDGAF/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/12','v2.QXBGHNJZMSOFOONESBRDV7MZ3C/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/13','v2.LJAQB2ABD3EFVXQJVGS4A6KFC4/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/14','v2.B6IAUGEJ56BQI2ZJITZFOOUDOH/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/15','v2.Q4IP5WVJWCTLUD3IHGLCYWGIZG/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/16','v2.JCNRMUUU7MB4AWSPXQLGG4ITKE/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/17','v2.QZNYHFVQUVLODWXASQKGKHTLXV/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/18','v2.RQHLDKQUPIGNE7ITBFWZKWNR3C/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/19','v2.PGJMJNZU3BU3MLO2OJ2KNTSRYT/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/2','v2.P3I7FFULL733PWISM4VQYTYHEX/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/20','v2.BV3G3GAL362FDFVNOZWKK6J5UA/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/21','v2.SCUZUYL5DTWUIZETXAJRJ6XFOC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/22','v2.RA6AO32T5PJNJYG5XHEXKQOECR/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/23','v2.VRMQ2UI6TQ4PWHVFWFELDOTWBW/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/24','v2.RZ43MNHNU3J752CHYATR6QNZMR/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/25','v2.CIPWHXQ3XQOFUTY3NOC7OGTNUZ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/26','v2.FOZLC33JDRDAX7W5N2B2X3GUXI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/27','v2.5EYXV3ZZTI55TODR5K5VSUICFR/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/28','v2.NT7KF4K2KXSVQOTKN2HHHVRMOB/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/29','v2.NYT5TPWDXQNHUFPSRDOVQTG3AI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/3','v2.YE22T67VJYELFBMZGGBB4ZP6FF/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/30','v2.UVIA6Z3MTHCTTXJUSYOWPRRHDO/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/31','v2.QFP44CN3DPILVY5BNOYCKEEFRY/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/32','v2.X3IYZ5ZPYTFKCGSOBCY4O5RMOW/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/33','v2.G26PMVRFW5LW34NYNQQGXSFLR2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/34','v2.Y53M2EOPM4UYT2OAQPPHPMW2VO/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/35','v2.EF7J6H6YJDUPGXGXMTBKXM7Q7Q/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/36','v2.6WUO7SHFQSUTBHCYHR3MUOUHZX/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/37','v2.KOATUFK22ANQSOVI2FUABNHTCC/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/38','v2.P75JWFRIICSH4OUCH3ZLDKH3O2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/39','v2.EDKGPUC33AKJ3L5H3ENRRELVLN/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/4','v2.NREVWDEIHKX7SAWE5LH2OQZRMN/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/40','v2.CPI43BXKPPA2TNP4MQZ4KZRVTG/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/41','v2.UP6XNTYCDVT6EK7RTMMIHXIEU2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/42','v2.Q5T5KRB7LXVFJHCPBZ3KF2MEED/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/43','v2.VJ2NBRWIO6BBQZMM533X33MI7K/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/44','v2.MG4JNBT7EJNIC7VZEW6Z3FYFDX/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/45','v2.HAD6DIMABBAHORRWBJCRGGVOFM/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/46','v2.DRR6UVMMQW3GZPATJ53FY33KI6/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/47','v2.IZYUUUOAYGLWWPUSTAUSHGAAXQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/48','v2.WFTN5EXWWI6XHEGZDWAE5FKZ42/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/49','v2.YU7XAM7N622TYUZCPSBJF6RPX2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/5','v2.YS3VHP66NQHUPYXPAA3P5ANLVG/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/50','v2.AYN7WLXF6CLWNGDAWZNF3FXMQK/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/51','v2.DRCYKJEDXDRPPBMR7XFN7RXWTQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/52','v2.L7MFCPUKORNZRFW3IC6JBITU3K/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/53','v2.CU7CJWNPBMGBLEZE4G2UUWRWAP/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/54','v2.QVPNPBPWUCXDGIUFQ5J4EOH7D4/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/55','v2.AVJEKUPAUEKGPMDCC5D3YL2672/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/57','v2.F4POPLXYBPGWVQCHKOLUGYHBT6/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/58','v2.ARLMIITS4D3X7U45QKODLQ3FW7/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/59','v2.R5FJNZJ454FF7VZUU46MUJSQFD/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/6','v2.BDFUG4UB7DAEDD2UOZ3EW5ICGQ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/60','v2.SDRXUVO7KDZ7W2EO2RTX6RCIG2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/61','v2.3XAHURAUU3PPZS4EF6OA4T7DWJ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/62','v2.5FCXFK3DXDCULA3AOU5AWO6745/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/63','v2.LG3KKBV6CGB7YNZHONFF6MD7UT/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/7','v2.SBNAXGMWL2K73HFUQHCXONH2KD/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/8','v2.CH4PB3G3SRW7GCKH5NDZA4NES4/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/report/9','v2.6TSSNFAB2ZIGK3C7TQ7TFH4RHG/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/0','v2.OAX5TTL5OQPMTPDE4CYQBCX4MZ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/2','v2.M23I2UDSHB3CKKBVLT4RIKER44/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/27','v2.BEJVBJURMDHODPBXV5EKQLHXVY/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/36','v2.FVBXE6LR7UD6B7ANMV2RWQFUHS/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/38','v2.K7WD2JKINUTMLRVYBNBTA6KMEU/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/4','v2.7HXXUIPMQPIVVYTVBZEABKOGN2/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/41','v2.2PHEKHNTHFDGNIJN5CRGRY45RZ/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/42','v2.2VPLXDZGVFM7TRP63APDDMOKFI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/48','v2.V7EATYFJCILCSKPKQJOIDXA3FI/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/57','v2.Q4I4F3RMJ45VKW7QQO4NN4E7CB/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('~fleet/trip/8','v2.MUE2FL2DMG4JANVRLI5WCQ27GS/v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546527431356),
('fleet/permits/0','v2.FE2RLAK44HE6EJMSIVHVUUD6PX@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546528062780);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.IAC6EZ47KVLV3LMV2UG2KOGD43+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546527390658,0),
('~fleet/export','r','v2.SFEOJ3IP77CEYWMTF7DMYWQFTS+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546527393551,0),
('~fleet/price','r','v2.QHXTH43SXF527FMYGXEFRY5QOD+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546527393490,0),
('~fleet/mail','r','v2.CCFKPVCSFSNWSIVEQ3VPHQATDE+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546527393623,0),
('~fleet/trip','r','v2.JBTI3CCQXOCJEDPH35S2FOYEE5+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546527393623,0),
('~fleet/report','r','v2.7FVH7B2KRJ7TMGGNOEIQP5ZGWO+a-7-36vxfrd7ztybh~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546527407575,0);

INSERT INTO quorate_cache VALUES
('~retention','job/mail','keep 0 through 0',4952146512835431,4952146512835431,0,0,1798546512835431),
('~retention','job/price','keep 0 through 0',4952146512835343,4952146512835343,0,0,1798546512835343),
('~retention','job/export','keep 0 through 0',4952146512853791,4952146512853791,0,0,1798546512853791);

INSERT INTO quorate_permits VALUES
('mail','running by group','.','01a2c1b9dcbe45ed628e10a1a15eff57','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798546513073833000}],"limit":1}',1798547113073833),
('mail','rate per 1s by group','.','01a2c1b9dcd58e34055d36d7c6c78be8','{"next":1798546513061100000,"interval":10000000}',1798546513101100),
('mail','running by group','acme','01a2c1b9dcd5f2eea84ecdf66f1191d7','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798546513101100000}],"limit":1,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798546513101100000}]}',1798547113101100),
('mail','rate per 1s by group','acme','01a2c1b9dcdf643bceced6ec299415a6','{"next":1798546513077834000,"interval":10000000,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798546513117834000}]}',1798546513117834);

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

CREATE INDEX quorate_timers_due ON timers(fire_at,execution_id,path);

CREATE INDEX quorate_inbox_parked ON quorate_inbox(seq) WHERE parked=1;

CREATE INDEX quorate_inbox_due ON quorate_inbox(due,seq) WHERE due>0 AND parked=0;

CREATE INDEX quorate_inbox_now ON quorate_inbox(definition_id,seq) WHERE due=0 AND parked=0;

CREATE INDEX quorate_inbox_name ON quorate_inbox(execution_id,name) WHERE name IS NOT NULL OR due>0 OR parked=1;

CREATE TRIGGER quorate_others_inserted AFTER INSERT ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET (quorate_listed,quorate_created,quorate_moved,quorate_list,quorate_summary)=(SELECT new.version,CASE WHEN new.quorate_created=0 AND d.created BETWEEN 0 AND 1e11 THEN CAST(d.created*1000000 AS INTEGER) ELSE new.quorate_created END,CASE WHEN new.quorate_listed<0 AND new.quorate_moved>0 THEN new.quorate_moved WHEN d.moved BETWEEN 0 AND 1e11 THEN CAST(d.moved*1000000 AS INTEGER) WHEN d.moved IS NULL AND d.status IN ('DONE','CANCELLED','FAILED') AND d.status=rtrim(new.quorate_list,'+') THEN new.quorate_moved ELSE 0 END,CASE WHEN d.status IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN d.status ELSE '' END||CASE WHEN d.parent<>'' THEN '+' ELSE '' END,json_array(json_extract(d.j,'$.outcome'),json_extract(d.j,'$.active_path'),d.parent,substr(json_extract(d.j,'$.error'),1,200)) FROM (SELECT j,json_extract(j,'$.status') AS status,json_extract(j,'$.parent_id') AS parent,json_extract(j,'$.created_at') AS created,nullif(json_extract(j,CASE WHEN json_extract(j,'$.status') IN ('DONE','CANCELLED','FAILED') THEN '$.finished_at' ELSE '$.updated_at' END),1) AS moved FROM (SELECT CASE WHEN json_valid(new.data) THEN new.data ELSE '{}' END AS j) LIMIT 1 OFFSET 0) d) WHERE id=new.id; DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error'); INSERT INTO quorate_labels(execution_id,name,value) SELECT e.id,n.name,CASE WHEN n.path<>'' THEN json_extract(e.quorate_summary,n.path) WHEN new.commit_token<>'' AND new.quorate_listed>0 AND e.quorate_list<>new.quorate_list THEN new.version END AS label FROM executions e,(SELECT '.parent' AS name,'$[2]' AS path UNION ALL SELECT '.error','$[3]' UNION ALL SELECT '.changed:'||new.definition_id,'') n WHERE e.id=new.id AND label<>'' ON CONFLICT(execution_id,name) DO UPDATE SET value=excluded.value; END;

CREATE TRIGGER quorate_others_updated AFTER UPDATE ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET (quorate_listed,quorate_created,quorate_moved,quorate_list,quorate_summary)=(SELECT new.version,CASE WHEN new.quorate_created=0 AND d.created BETWEEN 0 AND 1e11 THEN CAST(d.created*1000000 AS INTEGER) ELSE new.quorate_created END,CASE WHEN new.quorate_listed<0 AND new.quorate_moved>0 THEN new.quorate_moved WHEN d.moved BETWEEN 0 AND 1e11 THEN CAST(d.moved*1000000 AS INTEGER) WHEN d.moved IS NULL AND d.status IN ('DONE','CANCELLED','FAILED') AND d.status=rtrim(new.quorate_list,'+') THEN new.quorate_moved ELSE 0 END,CASE WHEN d.status IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN d.status ELSE '' END||CASE WHEN d.parent<>'' THEN '+' ELSE '' END,json_array(json_extract(d.j,'$.outcome'),json_extract(d.j,'$.active_path'),d.parent,substr(json_extract(d.j,'$.error'),1,200)) FROM (SELECT j,json_extract(j,'$.status') AS status,json_extract(j,'$.parent_id') AS parent,json_extract(j,'$.created_at') AS created,nullif(json_extract(j,CASE WHEN json_extract(j,'$.status') IN ('DONE','CANCELLED','FAILED') THEN '$.finished_at' ELSE '$.updated_at' END),1) AS moved FROM (SELECT CASE WHEN json_valid(new.data) THEN new.data ELSE '{}' END AS j) LIMIT 1 OFFSET 0) d) WHERE id=new.id; DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error'); INSERT INTO quorate_labels(execution_id,name,value) SELECT e.id,n.name,CASE WHEN n.path<>'' THEN json_extract(e.quorate_summary,n.path) WHEN new.commit_token<>'' AND new.quorate_listed>0 AND e.quorate_list<>new.quorate_list THEN new.version END AS label FROM executions e,(SELECT '.parent' AS name,'$[2]' AS path UNION ALL SELECT '.error','$[3]' UNION ALL SELECT '.changed:'||new.definition_id,'') n WHERE e.id=new.id AND label<>'' ON CONFLICT(execution_id,name) DO UPDATE SET value=excluded.value; END;

CREATE TRIGGER quorate_inbox_received AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET definition_id=CAST(definition_id AS TEXT),execution_id=CAST(execution_id AS TEXT),due=CASE WHEN typeof(due)='real' AND due>1e11 THEN CAST(due AS INTEGER)+1 ELSE due END WHERE seq=new.seq; UPDATE quorate_inbox SET parked=1,due=0,error=CASE WHEN definition_id='' THEN 'definition_id is empty' WHEN execution_id='' THEN 'execution_id is empty' WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due END WHERE CASE WHEN definition_id='' THEN 'definition_id is empty' WHEN execution_id='' THEN 'execution_id is empty' WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due END IS NOT NULL AND seq=new.seq; INSERT INTO quorate_received(execution_id,event_key) SELECT execution_id,CASE WHEN NOT json_valid(j) THEN NULL WHEN json_type(j,'$.id')='text' AND json_extract(j,'$.id')<>'' THEN printf('%s|%s|%s|%d|%s',definition_id,json_extract(j,'$.kind'),json_type(j,'$.data')='object',parked,json_extract(j,'$.id')) END FROM (SELECT definition_id,execution_id,parked,CAST(event AS TEXT) AS j FROM quorate_inbox WHERE seq=new.seq) WHERE true ON CONFLICT(execution_id,event_key) DO NOTHING; DELETE FROM quorate_inbox WHERE seq=new.seq AND changes()=0; DELETE FROM quorate_received WHERE n<=(SELECT max(n) FROM quorate_received)-1000000; END;

CREATE TRIGGER quorate_inbox_removed AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN (old.checkpoints>0) BEGIN DELETE FROM quorate_checkpoints WHERE execution_id=old.execution_id AND scope=old.checkpoints AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints)); END;

CREATE TRIGGER quorate_executions_deleted AFTER DELETE ON executions BEGIN DELETE FROM quorate_journal WHERE execution_id=old.id; END;

CREATE TRIGGER quorate_streams_ended AFTER DELETE ON executions BEGIN DELETE FROM quorate_streams WHERE execution_id=old.id; END;

CREATE TRIGGER quorate_streams_abandoned AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN (old.checkpoints>0) BEGIN DELETE FROM quorate_streams WHERE execution_id=(SELECT old.execution_id WHERE (SELECT scope FROM quorate_streams WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints AND NOT EXISTS(SELECT 1 FROM executions WHERE id=old.execution_id) AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints))); END;

CREATE INDEX quorate_inbox_aside ON quorate_inbox(definition_id,seq) WHERE name IS NULL AND due+parked>0;

CREATE INDEX quorate_inbox_ticks ON quorate_inbox(due,seq) WHERE name IS NOT NULL AND instr(event,'"cron_tick"')>0;

CREATE INDEX quorate_inbox_starts ON quorate_inbox(execution_id) WHERE name IS NULL AND instr(event,'"start"')>0;

CREATE INDEX quorate_inbox_touched ON quorate_inbox(definition_id,(CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq) WHERE name IS NULL AND (attempts+retry_at+parked>0 OR error<>'');

CREATE INDEX quorate_inbox_tried ON quorate_inbox(execution_id) WHERE retry_at>0 AND parked=0;

CREATE VIEW quorate_jobs AS SELECT q.execution_id AS id,q.definition_id AS definition,CASE WHEN q.parked=1 THEN 'parked' WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END>0 AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||strftime ('%Y-%m-%dT%H:%M:%SZ','n'||'ow')) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(strftime ('%J','n'||'ow')-2440587.5)*86400000 OR q.retry_at>(strftime ('%J','n'||'ow')-2440587.5)*86400000 THEN 'scheduled' ELSE 'queued' END AS state,(SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(q.event AS TEXT)) THEN NULL WHEN json_type(CAST(q.event AS TEXT),'$."data"') IS NOT NULL THEN substr(json_extract(CAST(q.event AS TEXT),'$."data"','$[0]'),2,length(json_extract(CAST(q.event AS TEXT),'$."data"','$[0]'))-length('[,null]')) END AS o)) AS input,NULL AS result,CASE WHEN q.exhausted_after>0 THEN q.exhausted_by WHEN q.attempts+q.parked>0 THEN nullif(CASE WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END=0 THEN q.error WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END>1 THEN substr(q.error,1,CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END-2) END,'') END AS error,CASE WHEN q.exhausted_after>0 THEN q.exhausted_after ELSE q.attempts END AS attempts,CASE WHEN q.exhausted_after>0 OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END AS attempts_left,CASE WHEN q.slot<0 AND q.arrived>0 THEN strftime ('%Y-%m-%dT%H:%M:%fZ',(q.arrived)/1e3,'unixepoch') ELSE strftime ('%Y-%m-%dT%H:%M:%fZ',CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END) END AS sent_at,CASE WHEN CASE WHEN q.parked=1 THEN 'parked' WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END>0 AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||strftime ('%Y-%m-%dT%H:%M:%SZ','n'||'ow')) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(strftime ('%J','n'||'ow')-2440587.5)*86400000 OR q.retry_at>(strftime ('%J','n'||'ow')-2440587.5)*86400000 THEN 'scheduled' ELSE 'queued' END IN ('scheduled','retrying') THEN strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END)/1e3,'unixepoch') END AS next_attempt_at,NULL AS finished_at FROM quorate_inbox q WHERE name IS NULL AND instr(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND instr(q.event,'"kind":')>0 AND instr(q.event,'"kind":')=instr(q.event,'"kind":"start",') THEN true WHEN instr(q.event,'"start"')=0 THEN false ELSE coalesce(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false) END AND NOT coalesce((SELECT CASE WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to":')>0 THEN q.seq<=CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"') END END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (instr(CAST(x.data AS TEXT),'"quorate_reusable":')>0 OR instr(CAST(x.data AS TEXT),'"withdrawn_up_to":')>0) ELSE instr(CAST(x.data AS TEXT),'"quorate_workflow":')>0 END FROM executions x WHERE x.id=q.execution_id),false) UNION ALL SELECT e.id,e.definition_id,CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN lower(rtrim(e.quorate_list,'+')) WHEN rtrim(e.quorate_list,'+')='SUSPENDED' AND instr(CAST(e.data AS TEXT),'"halted_by":')>0 THEN 'parked' WHEN rtrim(e.quorate_list,'+')='SUSPENDED' THEN 'suspended' WHEN e.quorate_summary LIKE '%;is=retrying;%;v='||e.version||'"%' THEN 'retrying' ELSE 'running' END,CASE WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow":')>0 THEN coalesce((SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(e.data AS TEXT)) THEN NULL WHEN json_type(CAST(e.data AS TEXT),'$."history"."quorate_journal"."0"."value"') IS NOT NULL THEN substr(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_journal"."0"."value"','$[0]'),2,length(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_journal"."0"."value"','$[0]'))-length('[,null]')) END AS o)),(SELECT (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(j.data AS TEXT)) THEN NULL WHEN json_type(CAST(j.data AS TEXT),'$."value"') IS NOT NULL THEN substr(json_extract(CAST(j.data AS TEXT),'$."value"','$[0]'),2,length(json_extract(CAST(j.data AS TEXT),'$."value"','$[0]'))-length('[,null]')) END AS o)) FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0)) ELSE (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(e.data AS TEXT)) THEN NULL WHEN json_type(CAST(e.data AS TEXT),'$."history"."quorate_job"."input"') IS NOT NULL THEN substr(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."input"','$[0]'),2,length(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."input"','$[0]'))-length('[,null]')) END AS o)) END,CASE WHEN rtrim(e.quorate_list,'+')='DONE' THEN (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(e.data AS TEXT)) THEN NULL WHEN json_type(CAST(e.data AS TEXT),'$."context"') IS NOT NULL THEN substr(json_extract(CAST(e.data AS TEXT),'$."context"','$[0]'),2,length(json_extract(CAST(e.data AS TEXT),'$."context"','$[0]'))-length('[,null]')) END AS o)) END,coalesce(nullif(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."error"') END,''),json_extract(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."errors"') END,'$[#-1]')),CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."attempts"') END,NULL,coalesce(strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."sent"') END)/1e3,'unixepoch'),strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."created_at"') END)/1,'unixepoch')),NULL,CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN strftime ('%Y-%m-%dT%H:%M:%fZ',(nullif(e.quorate_moved,0))/1e6,'unixepoch') END FROM executions e WHERE CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN (instr(CAST(e.data AS TEXT),'"quorate_workflow":')>0 OR instr(CAST(e.data AS TEXT),'"quorate_reusable":')>0 OR e.quorate_list IN ('CANCELLED','CANCELLED+') AND CAST(e.data AS TEXT) LIKE '%"context":{}%') AND NOT EXISTS(SELECT 1 FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND name IS NULL AND instr(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND instr(q.event,'"kind":')>0 AND instr(q.event,'"kind":')=instr(q.event,'"kind":"start",') THEN true WHEN instr(q.event,'"start"')=0 THEN false ELSE coalesce(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false) END AND NOT coalesce((SELECT CASE WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to":')>0 THEN q.seq<=CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"') END END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (instr(CAST(x.data AS TEXT),'"quorate_reusable":')>0 OR instr(CAST(x.data AS TEXT),'"withdrawn_up_to":')>0) ELSE instr(CAST(x.data AS TEXT),'"quorate_workflow":')>0 END FROM executions x WHERE x.id=q.execution_id),false) AND CASE WHEN q.parked=0 OR q.seq>=CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."parked_from"') END THEN true ELSE CASE WHEN q.slot<0 AND q.arrived>0 THEN q.arrived/1e3 ELSE round((strftime ('%s',CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END)-CAST(substr(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END,18) AS REAL))/60)*60+CAST(substr(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END,18) AS REAL) END>=CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."created_at"') END+0.000002 END LIMIT 1 OFFSET 0) ELSE instr(CAST(e.data AS TEXT),'"quorate_workflow":')>0 END;

CREATE VIEW quorate_demand AS WITH RECURSIVE overdue AS (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due>0 AND parked=0 AND due<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) ORDER BY due DESC,seq DESC LIMIT 50000),with_plain(name) AS (SELECT min(definition_id) FROM quorate_inbox WHERE due=0 AND parked=0 UNION ALL SELECT (SELECT min(definition_id) FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>p.name) FROM with_plain p WHERE p.name IS NOT NULL) SELECT d.name AS definition,CASE WHEN EXISTS(SELECT 1 FROM executions s,json_each(CASE WHEN json_valid(CAST(s.data AS TEXT)) THEN json_extract(CAST(s.data AS TEXT),'$."context"."paused"') END) j WHERE s.id='quorate/fleet' AND j.value=d.name) THEN 0 ELSE (SELECT count(*) FROM (SELECT 1 FROM (SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id=d.name AND seq>0 ORDER BY definition_id DESC,seq DESC LIMIT 50000) l UNION ALL SELECT * FROM overdue WHERE definition_id=d.name) q GROUP BY q.execution_id HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) OR max(q.retry_at)<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) AND NOT coalesce((SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id=q.execution_id),false)) r) END AS executions FROM (SELECT name FROM with_plain WHERE name IS NOT NULL UNION SELECT definition_id FROM overdue) d;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
