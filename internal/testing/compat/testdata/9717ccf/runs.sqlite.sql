-- Written at 2026-12-29T12:15:09Z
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
('periodic/report','report',1,'01a2c1b9cf2404ba33b23ef88f902a41','',1798546509604212,1798546509604212,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-29T12:16:00Z","key":"fde2f685fb41c6d99ac6fc1d7a53baa2"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546509.604087}'),
('price/1','price',1,'01a2c1b9cf25427c723b77d81cb5ca05','',1798546509605433,1798546509605433,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546509408,"input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546509.6053944,"finished_at":1798546509.605419}'),
('waiting','trip',3,'01a2c1b9cf6739e063940a6faa474d26','01a2c1b9cf67ee4da8e4014103586673',1798546509670651,1798546509670651,'RUNNING',3,'["","/go%20on;is=receiving;since=1798546509;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546509;v=3","history":{"quorate_callers":{"quorate_caller:01a2c1b9cf56599572ed71b4f4edf594":1798547109670},"quorate_workflow":{"start":"01a2c1b9cf56599572ed71b4f4edf594","entries":4,"wake":4952146509671401,"mail":"none","build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546509670573,"ended":1798546509670573,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546509670615,"ended":1798546509670971,"attempts":1,"value":"0ce27ffa948c8e800933f9c1ff0a54b0/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546509670984,"ended":1798546509671385,"attempts":1,"value":"0ce27ffa948c8e800933f9c1ff0a54b0/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798546509671400,"due":4952146509671401}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546509.6704745}'),
('long','trip',41,'01a2c1b9d005ce454bc5152f2f3ff3a9','01a2c1b9d005faa2e82b936346eaa3ff',1798546509673046,1798546509673046,'RUNNING',41,'["","/go%20on;is=receiving;since=1798546509;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546509;v=41","history":{"quorate_workflow":{"start":"01a2c1b9cf563806a53265a625ada42e","entries":42,"wake":4952146509829745,"stamp":"6ac2c0f4e3bf0c7908dcba7080f030a2","mail":"none","build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798546509804489,"ended":1798546509804614,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798546509804623,"ended":1798546509829346,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798546509829382,"ended":1798546509829620,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798546509829633,"ended":1798546509829731,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798546509829744,"due":4952146509829745}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546509.672979}'),
('sleeping','trip',3,'01a2c1b9cfa6356b65fcf646a90357ba','01a2c1b9cfa5734029890935d68bc9ca',1798546509690170,1798546509690170,'RUNNING',3,'["","/rest;is=sleeping;since=1798546509;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798546509;v=3","history":{"quorate_workflow":{"start":"01a2c1b9cf5622aff3803ffcee7c97e4","entries":4,"wake":1798546569734489,"build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546509690082,"ended":1798546509690083,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546509690126,"ended":1798546509722245,"attempts":1,"value":"5dc546a69e175f5c2e528c53fb9c50a9/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546509722259,"ended":1798546509734478,"attempts":1,"value":"5dc546a69e175f5c2e528c53fb9c50a9/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798546509734489,"due":1798546569734489}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546509.6899955}'),
('parent','trip',3,'01a2c1b9cfa6763b0ecd9f35cc6ee8b7','01a2c1b9cf9cdf21fc498aa2e6129d62',1798546509690240,1798546509690240,'RUNNING',3,'["","/mail;is=awaiting;since=1798546509;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798546509;v=3","history":{"quorate_workflow":{"start":"01a2c1b9cf568969e286be9b52a3acda","entries":4,"awaits":["37d9eacb6d6927d550dbc6b6cda0ad1f"],"build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546509690213,"ended":1798546509690214,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546509690227,"ended":1798546509724138,"attempts":1,"value":"cc45f5a55dbcb8b2c0ca3a37fd5079ec/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546509724151,"ended":1798546509734403,"attempts":1,"value":"cc45f5a55dbcb8b2c0ca3a37fd5079ec/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798546509734423,"child":"37d9eacb6d6927d550dbc6b6cda0ad1f","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"37d9eacb6d6927d550dbc6b6cda0ad1f":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798546509.6901917}'),
('stepping','trip',3,'01a2c1b9cfa6cafcbd1f1172b137c612','01a2c1b9cf9c657dd17b99896202aad1',1798546509690316,1798546509690316,'RUNNING',3,'["","/pay;is=running;since=1798546509;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798546509;v=3","history":{"quorate_workflow":{"start":"01a2c1b9cf563e98d3ee2e03392d484f","entries":4,"build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546509690291,"ended":1798546509690291,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546509690305,"ended":1798546509724196,"attempts":1,"value":"7ebbf101a5d1193b82b928ae8d50ade4/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546509724207,"ended":1798546509734586,"attempts":1,"value":"7ebbf101a5d1193b82b928ae8d50ade4/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798546509734599}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546509.6902463}'),
('compensating','trip',5,'01a2c1b9cfc5e0f32930c730a685c0e0','01a2c1b9cfc5ec909397abba8df9d6a9',1798546509690364,1798546509690364,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798546509;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798546509;v=5","history":{"quorate_workflow":{"start":"01a2c1b9cf56b8ed53c1dde8c7cf21fe","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546509690338,"ended":1798546509690339,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546509690353,"ended":1798546509724238,"attempts":1,"value":"c295eb6c4cf76e073f9d8d9e66062562/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546509724249,"ended":1798546509734636,"attempts":1,"value":"c295eb6c4cf76e073f9d8d9e66062562/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798546509734649},"6":{"name":"pay","kind":"step","state":"failed","began":1798546509734668,"ended":1798546509761892,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798546509765416},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798546509762404,"ended":1798546509765411,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546509.6903214}'),
('parked','trip',4,'01a2c1b9cfd6a0731d5449c96b1b09d2','01a2c1b9cfa61dfe1dddbbb889f055e5',1798546509690405,1798546509782057,'SUSPENDED',4,'["","/;is=running;since=1798546509;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798546509;v=3","history":{"quorate_workflow":{"start":"01a2c1b9cf5651c287c2b02933bcbada","entries":3,"build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546509690385,"ended":1798546509690385,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798546509690396,"ended":1798546509721966,"attempts":1,"value":"611da4838475f8ec17fcb90ea13a2c80/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798546509721980,"ended":1798546509734705,"attempts":1,"value":"611da4838475f8ec17fcb90ea13a2c80/book#2"}},"halted_by":"01a2c1b9cf5651c287c2b02933bcbada","run_parked_by":"01a2c1b9cf5651c287c2b02933bcbada"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546509.690369}');

INSERT INTO quorate_inbox VALUES
(3,'report','periodic/report',110514989831,1798546560000,'tick','{"id":"fde2f685fb41c6d99ac6fc1d7a53baa2","kind":"timer:tick","created_time":"2026-12-29T12:15:09.604142064Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-29T12:16:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(4,'export','export/1',1078171841343,0,NULL,'{"id":"01a2c1b9cf550e4a9ca11b59bcd3e8ec","kind":"start","created_time":"2026-12-29T12:15:09.653998932Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,4,0,NULL,0,NULL),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2c1b9cf563e98d3ee2e03392d484f","kind":"start","created_time":"2026-12-29T12:15:09.654396878Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2c1b9cf56b8ed53c1dde8c7cf21fe","kind":"start","created_time":"2026-12-29T12:15:09.654484182Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(9,'trip','parked',483522767376,0,NULL,'{"id":"01a2c1b9cf5651c287c2b02933bcbada","kind":"start","created_time":"2026-12-29T12:15:09.654572968Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 6534 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:109 +0x45
panic({0xf68780?, 0x11c2a90?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x25a5c8216cc0, 0x25a5c7db4180, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:133 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x25a5c816f808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:56 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:151 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x8d273d7d168d273d?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:115 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x25a5c7db4180)
	github.com/quorate/quorate/actor/fleet/flow/run.go:150 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 6493
	github.com/quorate/quorate/actor/fleet/flow/run.go:131 +0x272
',0,0,0,0,0,'',25,''),
(12,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2c1b9cf565fa68b4521dd60a037be","kind":"start","created_time":"2026-12-29T12:15:09.654758446Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(13,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2c1b9cf571ae0f4404c670e32a4f5","kind":"start","created_time":"2026-12-29T12:15:09.655229509Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(14,'trip','waiting',483522767400,4952146509672,'workflow','{"id":"63809e95466bc2123251ca1d94d56973","kind":"timer:workflow","created_time":"2026-12-29T12:15:09.671594225Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(15,'trip','sleeping',483522767360,1798546569735,'workflow','{"id":"ce910ce2c32ed10324803ae5419d16cf","kind":"timer:workflow","created_time":"2026-12-29T12:15:09.734497848Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(16,'mail','37d9eacb6d6927d550dbc6b6cda0ad1f',1016043220526,0,NULL,'{"id":"37d9eacb6d6927d550dbc6b6cda0ad1f","kind":"start","created_time":"2026-12-29T12:15:09.734794895Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(17,'trip','long',483522767379,4952146509830,'workflow','{"id":"5d63f7134fc0524c23f92374eb26de6e","kind":"timer:workflow","created_time":"2026-12-29T12:15:09.829806865Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL);

INSERT INTO quorate_checkpoints VALUES
('export/1',4,'file',0,1798546509672518,13,'"outage=true"'),
('export/1',4,'page',1,1798546509672848,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798546509673004,"ended":1798546509673005,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798546509673026,"ended":1798546509673164,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798546509673176,"ended":1798546509673291,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798546509673302,"ended":1798546509673407,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798546509673418,"ended":1798546509673508,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798546509673518,"ended":1798546509714507,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798546509714540,"ended":1798546509714711,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798546509714722,"ended":1798546509714936,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798546509714947,"ended":1798546509715039,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798546509715050,"ended":1798546509715142,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798546509715153,"ended":1798546509715244,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798546509715254,"ended":1798546509721902,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798546509722022,"ended":1798546509733939,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798546509733981,"ended":1798546509736774,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798546509736789,"ended":1798546509765538,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798546509765565,"ended":1798546509802109,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798546509802138,"ended":1798546509802241,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798546509802253,"ended":1798546509802399,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798546509802410,"ended":1798546509802510,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798546509802520,"ended":1798546509802657,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798546509802668,"ended":1798546509802756,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798546509802766,"ended":1798546509802854,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798546509802864,"ended":1798546509802953,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798546509802963,"ended":1798546509803053,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798546509803063,"ended":1798546509803154,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798546509803164,"ended":1798546509803326,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798546509803336,"ended":1798546509803424,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798546509803433,"ended":1798546509803516,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798546509803526,"ended":1798546509803617,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798546509803629,"ended":1798546509803722,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798546509803732,"ended":1798546509803833,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798546509803842,"ended":1798546509803964,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798546509803973,"ended":1798546509804065,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798546509804075,"ended":1798546509804163,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798546509804173,"ended":1798546509804259,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798546509804287,"ended":1798546509804379,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798546509804389,"ended":1798546509804480,"attempts":1,"value":"e2c7edd3a790fc50fba79398863ad3f2/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798546509804489}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798632909409,'{"value":"3 euros"}');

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
('~','','',0,1,0,0),
('~fleet/price/56','v2.DOJIPVMLQ6FIIDYPUNICTZ77VU/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524518016),
('~fleet/trip/19','v2.7ASNJQMJELID4J444PHCZ7H76K/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524525815),
('~fleet/report/45','v2.LLACLIN245XYNP5OWRE4VEVSFI/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524526160),
('~fleet/export/51','v2.J36U7TZSLUGB63VBO2BN45SLJP/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524526409),
('~fleet/mail/58','v2.M6QKRPS64XICIRIUHAN6A7JOM3/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537167),
('~fleet/export/0','v2.WVWC72J7HDZ45CK3BAQLU44PPP/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/1','v2.BMR2YXZQKJIA23TKA3NF3EG4ZY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/10','v2.B5RESYGBMGRAUZJFDICLY5KH6U/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/11','v2.4EWONNZAFRWR6ORER45GWPOXUA/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/12','v2.6KJI26PCDXLQEWNHX6VKJ4RZFH/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/13','v2.BHJUFAOW5F7SQMAKCLOY4V6NG6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/14','v2.IFOPVFSXD2J3ZJNGPNKKM7KBVS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/15','v2.7ANC5ET4WHV55QNQCCECPEER3K/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/16','v2.4UKD6CJQXBPVBTFMUHBA4P6IJF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/17','v2.DGXJNBWMDASDAUSM7D55KQH4PI/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/18','v2.N22I3T6AORZ76KWZEYSCCBN5FC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/19','v2.43DXCUC5PMXWRNTWWG5KYMTHE5/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/2','v2.3MOESKGDSEVJSMESAQPK6K5G2I/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/20','v2.3E5QVDGCUJVR3ERLFHRZGZ7366/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/21','v2.7LDDIJXC5Y3JMER2CER3FZVM4X/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/22','v2.E3ZJR2MDRL5NIQQGJ4LBDEAOKY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/23','v2.EVHMKUKOBT3Z4WTMKCEAPBYIHV/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/24','v2.DQDQYR35DLCRNFB6MHMSZVMU6E/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/25','v2.PU7SK7MOIJAD2GEMPTHKRIRJBA/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/26','v2.DFOV5PV3IHLPBSPYP7JNBTHJF6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/27','v2.XARYFLA5PHAZYQ3D4L6AY2E7PT/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/28','v2.RFLAX4V4VDPHT7VE3XDVG6NIZ5/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/29','v2.OVMWY7NRTMGI3R3M2EVBAKZA6Z/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/3','v2.RM56KRMQD7O4P56VKQSINZ55FL/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/30','v2.JW77RQEADGZUG4WBJGRGOVFYEW/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/31','v2.YGEEGGZGGYYWTYSCWR5YQFM3XT/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/32','v2.3MVH757P7JMP5OGMKNLGRP4OJH/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/33','v2.6KZF2TKTGWPLYJ4S36U6COVELH/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/34','v2.T3AJCADAC2S6M6FKC6ELNNKASL/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/35','v2.4LJL37II4H6W3AEIBBZCZGQB5N/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/36','v2.KWMJHQLL46BINWY56Q2QPCSDE3/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/37','v2.LOZZBERQJBEICCAFYN33HS56JZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/38','v2.WQ6RG7B7ZYX3S4VDXYNPGKWU7R/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/39','v2.5C3V5CIJMC5YJX77CMKZ7CBFVT/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/4','v2.XB32E2DXT5GXO3L6YJ7KJILKSM/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/40','v2.QXMPP42DR2WJEM625TLD5RXBUU/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/41','v2.R2HDP5ER6HAPQQDZZ47AGT3VA3/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/42','v2.SHMQQMD2L3YJU5IK4CZ7AS6CUV/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/43','v2.QMOAYUOURXKRVS4SCNDEM7B2YH/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/44','v2.YAQJRY56R4O7GKPIPYTKB7MH6L/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/45','v2.M2IUZGDTDMNRGS6ZBZLZU2CG37/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/46','v2.L46GMLMFKJ5PLQ4MCPR73L2KWX/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/47','v2.S3DIJAVKQGIPVZF7HKQZZ6VNDC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/48','v2.WQVPI7AJGBAFWIHNEBCUORTDKY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/49','v2.ANNHASUMP36Q7DBWS7DSTVAD3A/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/5','v2.AQYSV3RFJ7QSJCZ5D7C4LDHHZF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/50','v2.ZZT3QVDJNBHDVVNIKEPB55M7QQ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/52','v2.K5ZFSGRO2XBRSYFB4PCCOQVSOL/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/53','v2.HB6T7REFBRN5ROO5HNR5XDAJYD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/54','v2.6AIGWIDGVHQ7EOJJDVC464SUVD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/55','v2.C2OVHNT5MEQGYSAIVRSMYIL3ZD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/56','v2.HKSRZMJJS24X7UMPXRF7BYUHBD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/57','v2.BFF3CUAZNKE2MNULSX5RT63RNL/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/58','v2.4DMJP3Z5ABDAAZA5LH245AH3ID/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/59','v2.25JEYCKAEAOOUHXUEOVGPSB5RY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/6','v2.OXH6R5O7KIXJK4YDBM5YQML5PQ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/60','v2.VI67F7VJAVDNXEYWTNWXZC2C7D/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/61','v2.ZWRBMZFRTLNGVMEK73G46VN6QZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/62','v2.HGR5GS3F6O5QPXU2U7N6M7OW7N/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/63','v2.7MGG3Z42BRPJAY2HPPNWVBN2DW/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/7','v2.MDYGHXOHJA5SRWJO5B37L6YDG5/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/8','v2.JKWPEO3F7L2TGTCQ4EMZ275UMO/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/export/9','v2.A6OKXBNYXPWDQ3YN5J2AXHYUFZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/0','v2.XLDIGGG7AAPUZFD4VTQLLDWAY6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/1','v2.DBGY23YMOZTBE3WKBIVULCKZNP/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/10','v2.CQR7YSUS33G5NI7ZK4MENYBQ2O/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/11','v2.EYS7P53BQTEGHXXBWSRAWBPBEL/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/12','v2.HRQSGPO5TTOR4U56VTB4EFATHD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/13','v2.SVQJORLBO77KOQAEO5VEZS26KS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/14','v2.SRAXQKSFYYUHBOK76QVU26VIHD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/15','v2.YH22BAOKWN3LW7GZOJXOIIIVFS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/16','v2.RGTAXZ45WWGDJ66AZ4OGY3HUUF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/17','v2.4VOFZEMVWOJHF3DIFCB4HQD3JZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/18','v2.QYEFOMEWSRD62NXD5RKSR6YGFF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/19','v2.4B4JQLZA6PG2HUEZIXNIEVYRTE/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/2','v2.Q3MOUEMQ4WK5C46MAQE24QFPG3/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/20','v2.A7MVZANHPTBDRPXUL26PQYIKIS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/21','v2.D5B7GMM7RIV3USSBC7PLQK7BIX/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/22','v2.LKZ4KPPLVTLTHKLDV54RB5YBTX/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/23','v2.M37P5ETVGXCSIFEDWZPPDT2C6A/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/24','v2.WWZ7OLGC76XP7D7EP3AVUSHMKR/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/25','v2.AJWHK2IWS6QQE4DKC5RIBADFK5/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/26','v2.ETWLHQ3X5K7CT7O3FKRDYK6JSZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/27','v2.TK2I3H5IREPSTMSRQBMEV5DOLN/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/28','v2.KDP3APZQQKEAM7DISC4OBPBK5Q/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/29','v2.A3DMB3N7QYNL6364RJNWP7KQPQ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/3','v2.HTVZFFFFHWTOFWJPSMSOG3SJTT/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/30','v2.NJ2ULZYC4FCVCOPGR2FTXGYZWA/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/31','v2.NOD6AG2VIHJEVT4ND5SIFEDUGA/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/32','v2.6KF2FH5QUAS3BBXLDXVTERIBQ6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/33','v2.FOEOXAFDGVCXYVV6FG2KSNMF2C/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/34','v2.EOBU437VOV6JOM3WXZMPOVBXIB/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/35','v2.OVEEVUEHAYLW6RNR3KHGC3U6FZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/36','v2.FG6PGUQGMAFXXKOKUM4LDS5P6Z/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/37','v2.HNXU5XX7Y4WKT7IP2I7QITWD6H/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/38','v2.SYHQ7XLRM77HH5E2EWSUXICM2S/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/39','v2.D4TRPNVKF7XWNUCCZLFXN2IC2U/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/4','v2.JUH2A2WXXNUA3XMVTVJ6B7UIVC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/40','v2.2L2JBG4K3FPQ5QB3XLFPQYJTY2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/41','v2.QLXJRNE7P6YXI3T7CAP5WSXECH/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/42','v2.OG6RNS7BZDCCHX6UZU3RA7IZV2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/43','v2.UWGDUUVEXFVYXYKCNSW4HWCBBN/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/44','v2.NJFJLNZIDFNI33HO2VLDZLW4JY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/45','v2.RPZ3LJEUOZZXSUCVHQVHCY7V6R/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/46','v2.VY6P25IL6RSRG6C3PYKWFKD6W2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/47','v2.HAG7FQXQEVLIIX2IHZNFEDFVCT/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/48','v2.LTK5BU5OHPUSCLWX5DTSSFWJRC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/49','v2.QAHTIZDWIYQTQA4BWUAB2PDD5I/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/5','v2.47JPMVENFDLQ22TERRWDHBDRSG/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/50','v2.5HORGNBMVI64J34QQX7TYL3WGY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/51','v2.YSZAAWI6I7MNBPBKSLEL4B677P/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/52','v2.4T7VQWBI5W6HPV4XTAJZXA6YT3/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/53','v2.23SZCKSJ2PVHQ22QNXVQO5PYP4/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/54','v2.SCIOLRCR2DIXBRRB2W7SZSPT57/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/55','v2.4TKV4CAUOAS53DMHYUQ7SYWWAY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/56','v2.XCXKSTFXBPIIIBBRQARPTGRZVQ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/57','v2.IMCPB3XYA5UNZHFW2WQBXMNHUM/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/59','v2.LTDM7KPR3PY5PMCFAWFPNEIJMD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/6','v2.5JSULFPJABH2EKMT6YSKJZLHAY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/60','v2.5A6PCLPFI45I7XEC42VPQVBXGC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/61','v2.F2TM6QH3PYT43YKRSYQPSQAK5L/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/62','v2.QPC5U43HNB5WRB2SMY5XUI6ZN2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/63','v2.4MCZ3QNPHEBLQQIZX5HL5X7PPB/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/7','v2.4O7GSW7SOLQMNWIJLODJG2XYH7/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/8','v2.GRG62F2XLTVYNKO3TWPJNBJOL2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/mail/9','v2.VCONK22IRE72UQB5ZNJIYITKDT/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/0','v2.MYXUVX6WSWRG5LKE6KAD2RRKLQ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/1','v2.63QPFUHHHUDXOY32APIB3GWI4D/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/10','v2.YX4H5AAI4VREN4D2P56EZQUSU4/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/11','v2.L6OKNTIDNY6LM5WIH63FGEYVQ3/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/12','v2.3B437RCPRLZGU57J3YAFIPA5KI/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/13','v2.IR4OGGD5I7RBAVRQPZ4J6HVW7P/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/14','v2.UOZPQSNTRMZNZLLNAGIAZHSBQM/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/15','v2.VIG27GFBK7QSJU2J3NR4OPVSKR/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/16','v2.BEY25GQDPMOFYFMG23OGHBX5YF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/17','v2.JIBQDOM54JNHP74REMUEQTIUHO/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/18','v2.RO7UYA2KWM5M7QUVIWLURW7FZR/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/19','v2.MD5XMWG7KN5BXWUB2SIMCUJMOB/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/2','v2.BDJWGWWSZ5PBKLOIR6IEFTNAR4/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/20','v2.A2GPYE5FEGIECPJ7RBKSP6Y2JU/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/21','v2.FFP5YIKUBTRMAOKPPLNNUHZEFY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/22','v2.KQCOJ4CFJEDXB4OZDH4ZHUNRNP/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/23','v2.H22NYH5TMO3XPKLVH4R7TKQ2GV/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/24','v2.Y36YSUZGFC3ET6OZZ7LB7TAFQU/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/25','v2.Y3SXLYYP2QH3OTYEOBTSZU3ZIH/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/26','v2.Y4LTGHYBS42B4XFI7UMPT3EX3G/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/27','v2.R4N7JZLVQUJYMVJGSOKDDVUFQF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/28','v2.3GNCCUNDJB7R4UFVWTYGWYCLVU/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/29','v2.FV7IWHFY5GOIFHI4A2TGBWG3GB/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/3','v2.UPOXBRDT5HLCTUNA4M6QQTYEHS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/30','v2.GRUJAJUIR65JXVU345N6O55KTX/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/31','v2.5HNKBKMIE5INA37VPT2R5WVHNU/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/32','v2.MFZ2X7P3B7KOELG55RLQMWJAKU/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/33','v2.IZUT4ZKQPKIPGDNTVGJCWX447Z/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/34','v2.HW64MBDTIE3VBK4TSP4YQTUCTD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/35','v2.D7G2RUOROQUUCMCJMI4IXLAYY2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/36','v2.5LSG5ZLK76UP4273EMPYGZHZVS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/37','v2.CJXYMBMGTCOLHCE5D45CWJQMGZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/38','v2.DCDEOHSUDFN65BUHNEOEGKOYGA/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/39','v2.IMA5AEPPLNM2G4HFWSCKFEFCY2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/4','v2.EHUO6T3CXRTK2EPNAXMCQPONEX/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/40','v2.RTIIWINESVNT5ZNNXSE5SG4NQ5/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/41','v2.SKTQ2HS6USGZPU6RA4HAQSVNRY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/42','v2.GTQIJNLK4ZB37FRRV5WZHDBDLD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/43','v2.O7M2HESMP3ABJPQEHLK2HPJPCB/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/44','v2.LKJKO7B5QABKAVL3R6M3P4UCFO/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/45','v2.5264RDMIIWK53RIPOPNCQMDP34/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/46','v2.ADOFRYZFHY3X4TK5K5GBRZVSJS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/47','v2.LUUEU57UYAX5YW2U256VNRBDI5/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/48','v2.RDIS3JE7J5VJZ2L5L5LK7CHKN7/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/49','v2.2IV4TJKIPFV3KB4KC5SLGJLFG3/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/5','v2.YDAEWANWSMJBQBAOTHXCRCRSBP/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/50','v2.WO6J7LZ4WTPSCAZ5WTOPJK655K/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/51','v2.ZP6L3BCHPVFKUATVV2KK7ARXUZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/52','v2.NGELSMF75L22LGFOYFH7V6G75L/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/53','v2.66ZJ46J5ZU36S3W6L4KQMCCMAV/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/54','v2.JETGEVTQWDZDJQQTJC7UI62E3V/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/55','v2.OOOMBV3NOGN2GY6O46V3KBECDK/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/57','v2.SUORXYV66VKM6YRJ4GMG4MXAMY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/58','v2.ZAHHLKJMUMDTNJOXSMZKHAANHM/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/59','v2.EPHSB7VG3TJQM2K5MABAJ62BEZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/6','v2.STAZN4GNBMC76SHOQRIHIZ4OJO/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/60','v2.WG2CGCRT2ZSIWIPHPZREQM3ZTJ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/61','v2.G77RPRU7H6G6MBPG7MJGIVMV5K/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/62','v2.VYYBYGFVUWQVJPOM6SOK7FEAEO/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/63','v2.CPGPCDZNDFWJHOSUYUZQAB2OKF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/7','v2.YI4EB25JCJHES5SO4FCVXO3RPB/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/8','v2.AES72NZFW43LBOCBNF4ZWHWGUU/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/price/9','v2.ITUMKH4NVTYCDJUVWAMWJDYZBZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/0','v2.ELSFFQ6PGSWEY4JY3GD24NCUDR/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/1','v2.2Y7XWVZVWJMOCJMHLVBKL6V6NL/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/10','v2.NJUCKJL34PYR4STXH7FGRJOB3T/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/11','v2.FIQP76DSH5N53AKIDU243E3VCT/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/12','v2.ASUK2344DJGVGOSTQO7HSHWFR7/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/13','v2.VLR6NS6MSISXHBONJADH6TVPJK/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/14','v2.I6EIBWJAF2H7R7SBENWOQVALDN/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/15','v2.5BCZLRWGME7KMLRVVGBQ2DTPTE/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/16','v2.2334W4GLRMIVFCW7G3WNYSJGRF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/17','v2.R4VJXBCCIBWBMVHBGPICUB2OMZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/18','v2.2A3WJFC7YGRX4IQS5HJURIDHVD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/19','v2.X43IZYV54OYZP6PO3XC6VYV4OG/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/2','v2.EY4K77ZH4AIWARHB3A7TKGBOVE/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/20','v2.4YUXWRQ5GNGNVIKG4RDNMXVL3Z/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/21','v2.K7D3DYM2NXWQGTULEVSQ4ECR2A/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/22','v2.WY6TJC7XHNEVVMA3BG5DEM5YSR/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/23','v2.TOFPJFMT32L2RSGZ7QDW7XFP3P/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/24','v2.5P76F3ZOOQQMD7BC2F6I2X4CNF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/25','v2.ZJTVKH4X3E7UYUBTODOWP6WZRF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/26','v2.NB2YW5COLIMCKFTBHHL4PMXJSW/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/27','v2.HOI4RE4KUXTNG47V4C6VOHNCFI/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/28','v2.JJK42MY5YQIBJ5XRK5GT3FNMAT/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/29','v2.CUVZ265J5STPKW43FBW5AZKXGX/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/3','v2.DRNQPMRGPOKPJNSUSIOCTF6ZW2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/30','v2.4VRHIFYSHZCYATHD4YR7Z4X5DZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/31','v2.EWVCCGZAND2FVHLM3CHYLOM6LM/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/32','v2.LRBA7AQ4OQAVSRDBZ745LKS6LC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/33','v2.ZDO5RZUZN7BTTCGQTXYK6HVNLP/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/34','v2.KRDN7PFHMA6GALICYI7FFMYWMF/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/35','v2.4FCVYDWQUXLFQ5XAESD344IKOH/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/36','v2.UUHQ7D56HEGYZNYXE6K2ADDZYC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/37','v2.UB6FEZK7X3COUOKFIDQFGZFJUQ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/38','v2.ADJNFY7ZPPHGTGVNEND4NLO5KZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/39','v2.IDFAIGG32OGINDVZHD5LN2FY3R/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/4','v2.MYHSUPLEPL5ZUPHVOZSTXU2IUJ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/40','v2.WQY2XDJ55TPPWPKU2FTXRPV6FE/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/41','v2.HDG2IFJMSFPYN3PC65LRFTBQO4/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/42','v2.BXPKIVYZBVIQPMDUQOATQSFZ47/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/43','v2.YOSJTHJXTMUZNT6HW6COQQYXXV/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/44','v2.PG4J3MHGC4EMVLIAIVKB3IZPSB/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/46','v2.HI4EZK77K7P4J2KDCOGBL52IHA/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/47','v2.L3PGSBCEKBUPVIZWICT5ZCGJXO/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/48','v2.MR47CHLE3FWUAXZAZJJT3LY4GD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/49','v2.QPJNERJ4HBP7LLS7N6LMXRCEB7/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/5','v2.4B6CYIFMGVROFVIUMQMHNLNDGS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/50','v2.X2KLNDGYAFSHQTPQB2QAOPL2QK/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/51','v2.NAHIQ6UZ24TR7J2F2ZI3JU5MR6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/52','v2.F7MOU3VIYSG2MW3SNL3ORGANEA/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/53','v2.6TOOKINR5DWXKX433XSOPOFM5B/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/54','v2.ACZDJL3ZV5HL5IDYXVICEHLJDO/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/55','v2.IHZIPCYTHRMYRE5XD5B7CIUYE7/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/56','v2.UQS54I4RSMPXC6ODG57TASUEI3/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/57','v2.5HF32EXDZ53R2ZXUDBCEDITLWW/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/58','v2.QLLPQ3NZE74NGFMHU4YAAUBE37/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/59','v2.UKVRW6I432SIH4553TBLFKWQGC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/6','v2.67QNISNTUVW7VFBNLQMQCP62YY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/60','v2.HM4SMUYG2XG7CCC6ZN4Z3WJG4O/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/61','v2.D5Y2DYC2M6SWFLPCSN6FOIUTWN/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/62','v2.GXU5MH2OSHAODXJAA72FOWOYCD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/63','v2.FKPXXNFO5M6DCII5GPYGAXZNW6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/7','v2.DWAQQIGJ6TW7QO2QKBFNUIKDQ4/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/8','v2.7ZKNE3JXK6KQC3A7JB4XIRBSUD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/report/9','v2.VH7L3AJSZIZN4FNVK3TOH6WRKC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/0','v2.TR7MHV4OZQ6AQJN2C6PILW4FQY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/1','v2.VF55V6356AYMSDCGZYXH3B45YJ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/10','v2.5FBY2KDPQXY4TBCBBWCFV37UNL/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/11','v2.C65ZHALZKYS33ROS4BMTFADG4V/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/12','v2.TVDLT7UNRTHVCR337NW32SAF6I/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/13','v2.7ENRB5XIYMAB55JBGYX6MLINJS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/14','v2.5ZRO2PVDGSGCZUSADFXNDGSUAG/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/15','v2.UE5RSAVANRTJKACDQCU2ISPVV3/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/16','v2.IUQHJKTL725EXWDPTFABMI4TVD/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/17','v2.7QLERATKXGN66NBPDQFB3XMP6Y/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/18','v2.BXDTAVXBWJV7KR4NQ234NKT3XS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/2','v2.2VWZVM6OWTGSTAE4KNSQDGKPRK/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/20','v2.UWYU43XIILWDCNPMSHNGSLACSZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/21','v2.G5WJYAYIHF5YQ4GNO4IYIOFYLV/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/22','v2.G3XODIBQMXMWGJQQQVOU457P2A/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/23','v2.SGXODCXYBGIUCU4B2GGCTUWLSV/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/24','v2.NEES2NIDQVYZCDRS3XQ7J5XR67/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/25','v2.Y6XDKISM2DBZYT47TZZPAPEUOU/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/26','v2.EQ223GRXAGSNFGHWH6ONREMAB2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/27','v2.ORFX4XHCFIQFGSBYGILUCEZDSH/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/28','v2.VWJ3XQUPO2BYTHM4KJGN6VI5Y6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/29','v2.MBOKK7PQVXGZ2JDDJHZW55JXME/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/3','v2.MV7AM47IYTHI3FS4CXGVCOUJ3K/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/30','v2.KFGJ24A5J4OXUPXPGTSDJ4L2CZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/31','v2.ZSXW447A2JR7BNRJDMWRQZSBQ2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/32','v2.PVUMWVMHOVRACT6ZNGOUAJ6UFN/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/33','v2.WNHGTBCKCMFTPUEXZFLGKJ447H/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/34','v2.MXWFM7DSRVXSRSXFSVA4N5OIRO/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/35','v2.J4ZJC75DHT5ZM42AV2GYVKOCHM/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/36','v2.IG5J4AQ2WSCOGXGJWHM5CJV7P6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/37','v2.A4YCRX5JZUXGDCE52IJN5JRRC2/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/38','v2.T7AI46ZQGU6AX64OEZ2BO2DY5K/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/39','v2.PSCVE6MB2GKUBGCSZ44AV6TZCY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/4','v2.3VL4F3PTDMGSCBJMNXSBVN6KB5/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/40','v2.MP67LDIRNCAMKG4WOPVSFR2BJ6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/41','v2.BZNHIHKJG7IDOSI6DCUGZB62CY/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/42','v2.ZC5QZH43WI6RPH2BVFHCRMLSL6/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/43','v2.D5DGGPGSDAHCVCK6ODFCZPOYVX/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/44','v2.Y6AKSNI5NMB2G2IZX2F3CZ5E6R/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/45','v2.NBUZ7OVW33PTM54E7HEVGTKJME/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/46','v2.TY2FH75JJZY27HH4IEUXLERH52/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/47','v2.IARYW7FLAUYPHL6RSRGCUTS5EZ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/48','v2.WEETK3JUF36KGS6HJYTTFJGH4D/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/49','v2.NCGOIIEA3OHHRSC5VKE67XCXVX/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/5','v2.O6YXTLBLNTE2EQ3LX67BL3AEHP/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/50','v2.EN2ODFKY5CZGB7KUYKPYVYGH2O/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/51','v2.KIOOSY3BPDKP2XONRIF6LAJJSS/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/52','v2.NWWK6HWTVGPLFDOS7WDLRWGH2X/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/53','v2.IJO6VJ5XSXLWSCARMYA7LJGM3R/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/54','v2.ZXED7XON2ZL3CXWJ4VBZNWALZO/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/55','v2.LZKZB25FV3STJ5XF7OAXZYHGNL/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/56','v2.IH2WK5VONX5TBREZN2NEH4KS7G/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/57','v2.PQNPZ73437DHHPJ6YXRNDUFRUI/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/58','v2.M7VLEPOHUB45ZNSXBFIHCR7N4T/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/59','v2.XGZKTCUAKZFW7QQVVCZXG76XQJ/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/6','v2.QUOL3XTQDP3YCKLE7FZ2XT3TRC/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/60','v2.SJ5H3VOUF2JYUDOG7PI6OFSUGM/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/61','v2.ND56NN5LJSL2NPDZJ3UWEGH45J/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/62','v2.BSXPO5FUUMFQJIHAJ377ZEVCKV/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/63','v2.4QSJXZWCF26ONOO6TSR5IYB4IR/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/7','v2.TNQ4IRO4AQ2JKTPZFHVPVQTR2K/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/8','v2.DUDBPG4K74GELMNLRPQMHXFSNH/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('~fleet/trip/9','v2.RTSF3QGUL3TPF7VMDPXQCSGG5G/v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524537405),
('fleet/permits/0','v2.DK23KGKESJR3ROCLKJOPZUMBA4@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546524655480);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.L7NJZLNXQI4VQ6MKQLHCR4KX6L+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546524493025,0),
('~fleet/trip','r','v2.IFA5CS2WTJDLJNSKTOHJOVYPZB+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546524493417,0),
('~fleet/report','r','v2.QL5P55XVSMNF2MRIQQVFPIFZ5J+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546524493524,0),
('~fleet/export','r','v2.PPK5YQHNEQTMMOX24UMCPJTAJZ+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546524498125,0),
('~fleet/mail','r','v2.TT3GAQ43KRCYW45K5R5MCQFZAC+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546524498125,0),
('~fleet/price','r','v2.4CFSMFF6DR4YCK2GCCC6H5BV5V+a-7-360gfon7fjt9p~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546524498125,0);

INSERT INTO quorate_cache VALUES
('~retention','job/export','keep 0 through 0',4952146509560852,4952146509560852,0,0,1798546509560852),
('~retention','job/mail','keep 0 through 0',4952146509653869,4952146509653869,0,0,1798546509653869),
('~retention','job/price','keep 0 through 0',4952146509656199,4952146509656199,0,0,1798546509656199);

INSERT INTO quorate_permits VALUES
('mail','running by group','acme','01a2c1b9cf57104f12457ce76b2ce4ba','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798546509655669000}],"limit":1}',1798547109655669),
('mail','rate per 1s by group','acme','01a2c1b9cf573891b7c08f1d68159d32','{"next":1798546509615882000,"interval":10000000}',1798546509655882),
('mail','running by group','.','01a2c1b9cfb753da2db89d33a98bac21','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798546509751584000}],"limit":1}',1798547109751584),
('mail','rate per 1s by group','.','01a2c1b9cfb7fe1c88db62a10700ebfe','{"next":1798546509711721000,"interval":10000000}',1798546509751721);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
