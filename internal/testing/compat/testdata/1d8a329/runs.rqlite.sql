-- Written at 2026-12-26T21:15:43Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,checkpoints INTEGER NOT NULL DEFAULT 0,exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT);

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
(1,6);

INSERT INTO executions VALUES
('price/1','price',1,'01a2b43596ad7bc34c8dd38c469692ed','',1798319740589008,1798319740589008,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319740.5888894,"finished_at":1798319740.5889819}'),
('periodic/report','report',1,'01a2b43599128053bf0b74583571bc9b','',1798319741202237,1798319741202237,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-26T21:16:00Z","key":"11494505c1b36c81907e3f8d4da38138"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319741.2020159}'),
('parent','trip',3,'01a2b4359a4cb65dc9c4567d1b17db10','01a2b43599d2cae22fbb86e695cf00cc',1798319741290351,1798319741290351,'RUNNING',3,'["","/mail;is=awaiting;since=1798319741;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798319741;v=3","history":{"quorate_workflow":{"start":"01a2b43597873aa7db26550dd684f57b","entries":4,"awaits":["041b0631609ce31ae6c212d17dc6eeeb"],"build":"ja77cd.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319741290234,"ended":1798319741290235,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319741290293,"ended":1798319741394098,"attempts":1,"value":"28f939c7102d8c7c28a4d78fdcade79a/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319741394188,"ended":1798319741516311,"attempts":1,"value":"28f939c7102d8c7c28a4d78fdcade79a/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798319741516342,"child":"041b0631609ce31ae6c212d17dc6eeeb","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"041b0631609ce31ae6c212d17dc6eeeb":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798319741.29011}'),
('sleeping','trip',3,'01a2b4359a4c12daec9b33e3d52a540e','01a2b43599d346a78c36c97a56e26d2f',1798319741316639,1798319741316639,'RUNNING',3,'["","/rest;is=sleeping;since=1798319741;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798319741;v=3","history":{"quorate_workflow":{"start":"01a2b435972c7c6d4da71de17638f83c","entries":4,"wake":1798319801516071,"build":"ja77cd.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319741316479,"ended":1798319741316480,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319741316559,"ended":1798319741395218,"attempts":1,"value":"63c76187407e2cfe3309b46cdfc7341e/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319741395258,"ended":1798319741516023,"attempts":1,"value":"63c76187407e2cfe3309b46cdfc7341e/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798319741516069,"due":1798319801516071}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319741.3163855}'),
('waiting','trip',3,'01a2b4359a6c3a083aa3ef0f28d3d8fe','01a2b43599d3a75b73da682472d446de',1798319741336853,1798319741336853,'RUNNING',3,'["","/go%20on;is=receiving;since=1798319741;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319741;v=3","history":{"quorate_callers":{"quorate_caller:01a2b43598c9cfa49251ec11c35cb721":1798320341336},"quorate_workflow":{"start":"01a2b43598c9cfa49251ec11c35cb721","entries":4,"wake":4951919741516629,"mail":"none","build":"ja77cd.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319741336737,"ended":1798319741336738,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319741336801,"ended":1798319741394901,"attempts":1,"value":"f7bf0e46dab810b1301247503f61de06/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319741394951,"ended":1798319741516568,"attempts":1,"value":"f7bf0e46dab810b1301247503f61de06/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798319741516627,"due":4951919741516629}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319741.3365788}'),
('stepping','trip',3,'01a2b4359ac110fffdb3b504d7b787e5','01a2b4359a3ab8cb7d4e79a3b0069f42',1798319741349811,1798319741349811,'RUNNING',3,'["","/pay;is=running;since=1798319741;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798319741;v=3","history":{"quorate_workflow":{"start":"01a2b43597d727e75ef717edee76841a","entries":4,"build":"ja77cd.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319741341082,"ended":1798319741341084,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319741341184,"ended":1798319741498455,"attempts":1,"value":"b6c2879085cabbc5b6deff9fbcc6ded6/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319741498481,"ended":1798319741633524,"attempts":1,"value":"b6c2879085cabbc5b6deff9fbcc6ded6/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798319741633539}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319741.3374758}'),
('parked','trip',4,'01a2b4359b2c0c9e1fa4ea60895918d5','01a2b4359ac1ff230b682dd1e52f254b',1798319741350100,1798319741740899,'SUSPENDED',4,'["","/;is=running;since=1798319741;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798319741;v=3","history":{"quorate_workflow":{"start":"01a2b43598713f081112b8881041e8b4","entries":3,"build":"ja77cd.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319741350004,"ended":1798319741350005,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319741350064,"ended":1798319741498563,"attempts":1,"value":"d2b1fcd56d9bb391cb61a3a0c6316314/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319741498585,"ended":1798319741633621,"attempts":1,"value":"d2b1fcd56d9bb391cb61a3a0c6316314/book#2"}},"halted_by":"01a2b43598713f081112b8881041e8b4","run_parked_by":"01a2b43598713f081112b8881041e8b4"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319741.3498855}'),
('long','trip',41,'01a2b435a0d95cdcd4525f28035492f9','01a2b435a0c1db61ef4511b5e05c300d',1798319741350251,1798319741350251,'RUNNING',41,'["","/go%20on;is=receiving;since=1798319743;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319743;v=41","history":{"quorate_workflow":{"start":"01a2b43598a26d748ca8158ca7cc3cb9","entries":42,"wake":4951919743183106,"stamp":"0584ea8e238b2de3563e071b2af02795","mail":"none","build":"ja77cd.3","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798319743140521,"ended":1798319743154179,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798319743154216,"ended":1798319743159665,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798319743159702,"ended":1798319743169877,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798319743169915,"ended":1798319743183065,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798319743183104,"due":4951919743183106}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319741.3501189}'),
('compensating','trip',5,'01a2b4359b2df2d44ae9ce0b9df60fb4','01a2b4359aea6e408d6a1a01fd152105',1798319741350669,1798319741350669,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798319741;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798319741;v=5","history":{"quorate_workflow":{"start":"01a2b435982ba8c718964ae4795eb319","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"ja77cd.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319741350473,"ended":1798319741350474,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319741350546,"ended":1798319741498195,"attempts":1,"value":"7c22797cd45cde6f74e0483819fc1b05/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319741498278,"ended":1798319741633416,"attempts":1,"value":"7c22797cd45cde6f74e0483819fc1b05/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798319741633431},"6":{"name":"pay","kind":"step","state":"failed","began":1798319741633470,"ended":1798319741674075,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798319741741156},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798319741674232,"ended":1798319741741154,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319741.3412945}');

INSERT INTO quorate_inbox VALUES
(2,'export','export/1',1078171841343,0,NULL,'{"id":"01a2b43596f7c500199f2de781e0d940","kind":"start","created_time":"2026-12-26T21:15:40.663722706Z","received_time":null,"data":{"$value":0}}',0,0,0,'running since 2026-12-26T21:15:41Z in process 2038 on vm,until=2026-12-26T21:17:42Z',0,0,0,2,0,''),
(5,'trip','stepping',483522767411,0,NULL,'{"id":"01a2b43597d727e75ef717edee76841a","kind":"start","created_time":"2026-12-26T21:15:40.887994361Z","received_time":null,"data":{"$value":2}}',0,0,0,'running since 2026-12-26T21:15:41Z in process 2038 on vm,until=2026-12-26T21:17:42Z',0,0,0,0,0,''),
(7,'trip','compensating',483522767405,0,NULL,'{"id":"01a2b435982ba8c718964ae4795eb319","kind":"start","created_time":"2026-12-26T21:15:40.971449151Z","received_time":null,"data":{"$value":2}}',0,0,0,'running since 2026-12-26T21:15:41Z in process 2038 on vm,until=2026-12-26T21:17:42Z',0,0,0,0,0,''),
(8,'trip','parked',483522767376,0,NULL,'{"id":"01a2b43598713f081112b8881041e8b4","kind":"start","created_time":"2026-12-26T21:15:41.041437529Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 4707 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/fault/fault.go:111 +0x45
panic({0xe5e3a0?, 0x106a340?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/compat_test.(*service).trip(0x33d87c7f6a80, 0x33d87cff0840, 0x2)
	github.com/quorate/quorate/internal/compat/runs_test.go:133 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x33d87c35e808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:53 +0x95
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:138 +0x42
github.com/quorate/quorate/actor/fleet/internal/fault.Safely(0x0?)
	github.com/quorate/quorate/actor/fleet/internal/fault/fault.go:117 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x33d87cff0840)
	github.com/quorate/quorate/actor/fleet/flow/run.go:137 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 4695
	github.com/quorate/quorate/actor/fleet/flow/run.go:121 +0x265
',0,0,0,0,0,''),
(11,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2b43598ca796a29a0c89eeeee80d4","kind":"start","created_time":"2026-12-26T21:15:41.130026136Z","received_time":null,"data":{"$value":0}}',0,0,0,'running since 2026-12-26T21:15:41Z in process 2038 on vm,until=2026-12-26T21:17:42Z',0,0,0,0,0,''),
(12,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2b43598ff447087c68e5f04ae8a97","kind":"start","created_time":"2026-12-26T21:15:41.183557476Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL),
(13,'report','periodic/report',110514989831,1798319760000,'tick','{"id":"11494505c1b36c81907e3f8d4da38138","kind":"timer:tick","created_time":"2026-12-26T21:15:41.202192382Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-26T21:16:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(14,'trip','sleeping',483522767360,1798319801517,'workflow','{"id":"7427545b364c19facd91ee3b305de8a8","kind":"timer:workflow","created_time":"2026-12-26T21:15:41.516097372Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(15,'mail','041b0631609ce31ae6c212d17dc6eeeb',1016043220529,0,NULL,'{"id":"041b0631609ce31ae6c212d17dc6eeeb","kind":"start","created_time":"2026-12-26T21:15:41.516386507Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,'running since 2026-12-26T21:15:41Z in process 2038 on vm,until=2026-12-26T21:17:42Z',0,0,0,0,0,''),
(16,'trip','waiting',483522767400,4951919741517,'workflow','{"id":"21dd21ba14799472ddcc9b94d343db8f","kind":"timer:workflow","created_time":"2026-12-26T21:15:41.548527793Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(17,'trip','long',483522767379,4951919743184,'workflow','{"id":"af1e9988920d3379c785889924096343","kind":"timer:workflow","created_time":"2026-12-26T21:15:43.193902022Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_checkpoints VALUES
('export/1',2,'file',0,1798319741130362,13,'"outage=true"'),
('export/1',2,'page',1,1798319741183504,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798319741350187,"ended":1798319741350188,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798319741350227,"ended":1798319741498744,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798319741498817,"ended":1798319741633262,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798319741633324,"ended":1798319741674617,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798319741674664,"ended":1798319741741017,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798319741741069,"ended":1798319741791334,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798319741791389,"ended":1798319741847987,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798319741848041,"ended":1798319741871898,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798319741871957,"ended":1798319741902506,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798319741902561,"ended":1798319741921789,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798319741921848,"ended":1798319741955665,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798319741955713,"ended":1798319741990820,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798319741990898,"ended":1798319742056997,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798319742057058,"ended":1798319742115842,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798319742115885,"ended":1798319742310292,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798319742310333,"ended":1798319742407939,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798319742407978,"ended":1798319742506234,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798319742506274,"ended":1798319742525277,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798319742525334,"ended":1798319742568161,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798319742568198,"ended":1798319742662692,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798319742662742,"ended":1798319742689522,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798319742689615,"ended":1798319742734357,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798319742734395,"ended":1798319742752755,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798319742752893,"ended":1798319742775283,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798319742775320,"ended":1798319742796995,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798319742797033,"ended":1798319742845789,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798319742845825,"ended":1798319742863105,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798319742866013,"ended":1798319742902559,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798319742902622,"ended":1798319742916776,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798319742916818,"ended":1798319742938461,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798319742938500,"ended":1798319742961133,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798319742961176,"ended":1798319742982881,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798319742982922,"ended":1798319743012502,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798319743012612,"ended":1798319743082254,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798319743082290,"ended":1798319743099637,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798319743099673,"ended":1798319743125830,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798319743125870,"ended":1798319743140483,"attempts":1,"value":"d9169623389c0e93c4a500c615753969/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798319743140521}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798406138571,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('01a2b4358ece8564e21401830d47a666a310'),
('01a2b4358ece8564e2144759c5d247665a53'),
('01a2b4358ece8564e2147e2992cf7c56cd73'),
('01a2b4358ece8564e2147e8bad2c18dfcdf7'),
('01a2b4358ece8564e21487613ef710da598b'),
('01a2b4358ece8564e2149b6a7ecd99a3b447'),
('01a2b4358ece8564e214cc0be3ba395ea4d1'),
('01a2b4358ece8564e214e1e86dab09569ace'),
('01a2b4358ece8564e214f68f87ab77279550'),
('~00016651/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016651/609909b24b4fa2727596a0dd4942e4fc'),
('~00016651/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016652/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016652/609909b24b4fa2727596a0dd4942e4fc'),
('~00016652/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc'),
('~00016652/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016652/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016652/fa3ea9dad0bb94c43b77053a3bfd1479');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~fleet/price/18','v2.VS37BTPXAWPUFEITMCY6LO25BT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754030369),
('~fleet/price/40','v2.H6I44ZBWEXPWU6AWZ6LMRD4W6D/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754030369),
('~','','',0,2,0,0),
('~fleet/price/10','v2.HJBS55GSWC76DOMU3BJRLWVLXX/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/11','v2.ZPVNP3GAKN74RCCCHFX4EL5FSJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/12','v2.SG2JIUDNKHJQTPOI6CPZQLMTGU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/14','v2.X3GC37KLND47PWFAKEDOPQK53U/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/15','v2.CFV6VJJTQHQIHE5BYQCEFXWNPD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/16','v2.VNXZZOH22WBGVF6KP3R3KOACT2/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/19','v2.FCD5OHBFOBSBHIU6PUGIIJXEBJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/2','v2.WT3L6HOAJIY5SQF6X3RRMMH53M/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/20','v2.TPMFSRXJK3WEV2XVPWZAMEG4RC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/22','v2.OWWU6HBLLVPJOW6PCHWRMGOG3J/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/25','v2.HVITHRFKX4SSCJTDDJ5PTXGKBL/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/26','v2.ENKWV5VAIVFYQSYVO2HTYOSYEQ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/28','v2.NC7Z26WZGNDGSMFITIYGVUV35I/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/29','v2.CFGBITE6MLZSPA2J2JMVW22GKA/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/3','v2.NZO46TMDJUZJR7OGBVM7L3DQW3/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/30','v2.QV4EBHYNOUB4T5HKVKWSAYE2EE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/35','v2.JP7565QQAJDMWF2RYQC4BXYR2T/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/36','v2.OVG776MQHSFGF6JH7Q6E7RGFC2/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/37','v2.URQGQT5F5DKXKMGESCGIJ64BB4/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/38','v2.NAPKYUNEIIX4RC3ROHK6EI3NWB/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/4','v2.P5GZG37DZCKEK6U2KJFPEWPYVE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/41','v2.MDO7UESS562RYJ3ZMH42DCWLWP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/42','v2.P6EFMFIDRQWHDWAGZ42WILC7II/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/45','v2.MXSXDNLDQM6RIQE5MASTLC2CH6/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/46','v2.MLWE5P7Y5ZFBGUHLT7UFKMM3LP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/47','v2.OWUEZB6ZOQYCZUMWMQO4CQGHJE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/48','v2.FC6FGTZQ32B5MGRRH6IJSCI2JE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/51','v2.PTPQXNU6M47GA4UJ7GPUFWUZNM/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/56','v2.W224BIEJ6M6UODCHZOF625GSM6/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/58','v2.APKNJQEDJDJA3DINQO6W6N7AKE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/59','v2.HHO6LWFSIINCGVBH3RUP7RSFSC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/60','v2.XQNFV3LCDPXQY3WDC6NCRDRFE7/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/61','v2.MMD37LKWYQXJR5TNNN3DB5MPDV/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/62','v2.EOVWID3DHJYIE4ZKDIHOLQ24ZG/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/63','v2.MGYTJJCRXSSCBXJ5A3QYYQQLVM/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/7','v2.ZDLG6B3QCDRICCVWBCEWQRIYDM/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/8','v2.LW4K7V3MRI4T36YA7QZDKFNNVV/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/price/9','v2.5XILGDNHVG4ZY25TW5DZSGH5NW/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754046885),
('~fleet/export/46','v2.HS7JV5LIYFAJDKULZMUUXUW2ZJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/mail/3','v2.4RRHA5HWNTWR7YKRHVTNUMATZQ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/0','v2.OG26ZXVNEPNYOMDHJW3F6ANQ75/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/1','v2.5RKTXIA3N6DGNJ4YH4JSLP4RFS/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/13','v2.LIBHYNC5X6JOIWVA5OJH7WAJSY/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/17','v2.OF2A3I22NAVW3P3OGMCYMXX56Q/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/21','v2.TPU6ISZENF3ND3YTG65IAHZW67/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/23','v2.7ZG6DJHHQ6Q7BIOWSG4YY2POEM/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/24','v2.SNKMCG4SLXWJ2GLCYVP6Q7Z2AU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/27','v2.MFEQVUKTBJ6BDH2QEZPD574EBP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/31','v2.WDWGQ2PMAVUG7JMQJZ2O4JWIDP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/32','v2.Y6K4W33P4N7SDX7W5JKBRMLIVE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/33','v2.RUR35NGTCDQQRBR7EMRUYSV7ZS/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/34','v2.YMUJXQCDBKZDLDHDVPWGE4HTGA/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/39','v2.EWQT3C7J73TS6COTDH7N7MLZPD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/43','v2.GJ73LUKKCFJ63CDIEPNKFCNYGR/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/44','v2.4AONT2S3CF3YTG5BTJB4H5LTHQ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/49','v2.4XEZAFVOSHDZFSYQJ3FQUDR6CP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/5','v2.KO5TVGAU5WCQD3DU6UNNIHCOBF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/50','v2.TANBE4ECJF4YK7VQNENOBOF7KC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/52','v2.ITT3L25YMEONNZ2KDV225ACAGD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/53','v2.27CBYEV6IGDZ4X4PXBISO7K2DF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/54','v2.K6GDI2SJIQSKECN6T5N5LU5GWX/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/55','v2.TWELHH6YWR4C72TEMWT5IZB63J/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/57','v2.Y35D4HVYB45YOFZEWZ6CLFVC2K/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/price/6','v2.BF224GENHHTLKV3YV5MKODKRT4/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/report/5','v2.4H2Q2G6A4G7N6YN45NPP73DJQ2/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/trip/40','v2.XZMUVKD5ELDKULKANAHVJCF4Y5/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754167742),
('~fleet/mail/51','v2.J5JTTWZPDRGF5JGSZ3MNQI4DAH/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/0','v2.BM4QLCA6KS236HAEJ55537SPBM/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/1','v2.FRL6BTEVLJFNWZ6GLEGA7XYUME/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/10','v2.BRZPW542KSHVHOZGUCSO5F3TH3/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/11','v2.I32I7HRV5BMBAUL6DBD2PKFVQW/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/12','v2.EFTSHH6ZUF2S23WUZMLDDLJJT5/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/15','v2.3ZLKCFETVDAAG62IL26BBUC3I5/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/16','v2.FPKMVMMVBQBP4Q67RM4EREGKUH/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/18','v2.O5KW4K5DWTRFRIFAYB75Z5X2TT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/2','v2.N5WU6CJNBUAF7YZKQF7PA63LAR/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/21','v2.A7FX5BNOBFDC54LDIQDUPMP6ZE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/23','v2.MMU5OBND6JXSHTDDU4E4RS27G4/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/24','v2.MROMIZABREWHI6YWBWQKTCVNVU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/25','v2.K4PFU7CIDANEXFCMU2Z5K7PRT2/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/26','v2.PPYQHHWUNFCWVOMQF3555VYMGT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/27','v2.FYFJ66SWPKIJHJBSLSYS2J5EDD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/28','v2.O4B46GQQPKVVUUFYP5Z3SNAEZC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/29','v2.3VUQIT6KKXERLGK2S4IGLJX2HF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/30','v2.NVLIEFLBO4MKUAVMVUSI46QJRO/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/31','v2.J56J3QIMFKGJ4YHN7Y7UHEVQGV/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/33','v2.GYAXUMVY3JYYTNTSO7JIPRQITX/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/34','v2.RGNRNHOKHWYC3IMAQ26B7MSKXR/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/35','v2.BWXMDLKAIGXXXUB6QCOKWHRIHJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/36','v2.OWGSZXTJ4HHORMR4VFD6ED7ZDF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/37','v2.AVHCVJ4J7ESLE364ATOLIDSGLK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/38','v2.ZDKBLXG7MXXE3VW2GIULK3T4FH/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/39','v2.A4NFFVZVCMDV7M6BWOXI2XNURD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/4','v2.TXAODHLCAXGZS7YQHSY6A7L2SD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/41','v2.EHK6757H5U4DQHC7AJHAG2QC4P/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/43','v2.MBBM4ELGVIU5O5I3DGQIF5MNCH/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/45','v2.RHTDZAMR6H7EJ23DXANDCSY2EF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/46','v2.XSVY3EUH74VB62LOK6GF6S4PPK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/48','v2.EBZNML5O2WGM3JISLMYWP2XGXU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/49','v2.DT5XA2QLR4N4F4TK4LAM3A4TZA/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/5','v2.S6FNBZKQTCB6VCEQOPR22OFS52/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/50','v2.RAGAOQQP27ZHH2FCKZLWX3XNDK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/53','v2.EGUA77SZH2HYSFI5XOTWNKD5NE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/54','v2.AEONAJGAO4HXYU57OYXDBFZMAP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/55','v2.J27UWOM5GPMIKLWAK25YSTZT5B/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/56','v2.537VRKLSRA3R27EM5VHZCKTSOZ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/57','v2.IFPIUFUU4G7BYRM6XDKE5JALWT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/58','v2.OVHSMSGXTCM7WFZLGJ42EZRHNC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/59','v2.BC7WIEN5SR5YBRS7K2EFGYUW2E/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/6','v2.2QSNMXROOOZVIW263UV7CKPSCL/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/60','v2.7N5OFY25QUABMQBFAKNELNXKTU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/61','v2.EFDEZRBKNSYFVJP3VWCCY7AZRW/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/62','v2.76BCOXMYRKT6NZ7AIMBHIIDPKA/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/63','v2.2REOBCBUG3RBW3BEBHFLYDFXHY/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/7','v2.UZYP5L6A4S2EJKOMQ4GE3E2DY6/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/8','v2.TMWTIEWL6RUOIPBRHZQMPIZR7Q/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/trip/9','v2.54LCMEFH24HS4ONIMP7EC6ZBYU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754187304),
('~fleet/export/0','v2.DQEBAXCBPDH2ZKVIRNHJAPENIU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/1','v2.EMCFXPLWHXUEPTPE4FJHLHHOZK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/10','v2.C7GL54DB5MG32KMNZUVYY5UPTH/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/11','v2.AKFYJIJ7WDA533L7QH5OCW5IXG/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/13','v2.U3PUGKQCG4WDNBSME42YJPYJO6/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/15','v2.DWCZF76DRRA7VS2U6IMUBLAONR/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/16','v2.TQ7L6ONV4K5EKSLC6RMJVU4A43/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/17','v2.EOSPFFZVQPQVJZLX66L55H66EG/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/18','v2.5ZDTE4J4IMAT56FJSRK7ZLRWAU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/19','v2.XYOS5ZQ3TBQIZJ4VZG2IM7DODC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/2','v2.AJ65S7UA2JSTAKTW3KA4A76WSX/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/22','v2.R24JO5R7IIABBSFNC3SPGHYGGD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/23','v2.E5HZQICPTFWGG77OZ6IGFEFQZS/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/24','v2.PL5KZ3Q66YQW675CWNR54WPIOZ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/25','v2.7FDDUTGKEMATBHSM3WRFWQ6N54/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/26','v2.RZOKJD53S7D5TDRJQ6RMIBM5MY/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/28','v2.HTQU3NYNJJ76S37G47FVGUJVTP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/29','v2.I7A5SQ4HRZDRMRWQWPFENOCB64/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/3','v2.NM56EBL27MKKBYLYVJBFQFJZE6/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/30','v2.SYJJCNO4735NPYJATEQ3UQXTEF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/32','v2.U5H2JQ7J7NQZAYGU3IPKSWJL5S/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/33','v2.76M7QCNASFFJLGJQN6KFMPRRVC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/34','v2.LO6YTYY7KNPCPOC7KVQ57YUTZO/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/35','v2.GWT6ACAZKDQN4DHIUQU546BKCN/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/36','v2.DDNEFN4H6VJFLMCFRPDSBK5LWR/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/37','v2.CBFN6TGQEJVUYKSDCESYEM6TNS/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/38','v2.M7BH5OJW3R7ORIUGUT3MKZYMT3/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/40','v2.OFM7GNSANE4KCZXRO4WRGFVNPS/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/41','v2.Q6RPX623MP2YGENKLRL466TCR5/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/42','v2.JMR4IXKUJRZJQW2LNWAM6X3TDD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/43','v2.27XI3U5GFDR463T4V35PVNQKZT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/44','v2.MEV67XAT6OEAWL7T2YRI76ZCNU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/45','v2.XCURFGMRR73I2TUJ33G6ROMWAE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/48','v2.NNJBHBLJZAUD4ZOBJNKM4RFM6B/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/5','v2.Y2PZMSIZFHRJ6TKUL4B5LFHAC7/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/51','v2.M5VCZ2ZGR6MN5LDPHO7S5TMQEY/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/52','v2.GGR3UQZG6VOSRUD3GRXFNZK4QI/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/54','v2.TWQHV4S55OYAUF3YD7HCP5SLCQ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/56','v2.AKXZBT6LIISP6FRDULPABYRM6D/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/57','v2.S24WJYGPZJNOB5TAIV4KP74QGM/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/59','v2.YVNOK53VZW7WSGOTUNXQFNB3QF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/6','v2.CVQQD76JRX3EDHJO2M525A3MQD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/7','v2.WECVDIWBK7M4DHBAUWZ2PICNVG/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/8','v2.XOA6JPLL6WWO2OSWVIJHASYLLD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/9','v2.AXQOO2SL4GZNRTHO7EDBYKOWBS/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/1','v2.YTAKEDFJXU2HAFNPXIXUJDE4EJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/10','v2.EWSCMQ2TCSPH6BX5YKBNPOVMYU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/11','v2.GUZQJ6R47RMOZD5D62N36NFPEL/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/12','v2.KY27GM7HI4VHNHCSASV6JNXK4H/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/13','v2.AOEW7VT3OEP776WRH222WDDFY7/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/14','v2.EDV5LJ5NELUYRLRRYYF5PPV7TY/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/15','v2.C54SN4RMUEF5LZNXNG6SYQVSFE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/17','v2.6WUVSVKCFFKCV3MGMIGVOGGPFT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/18','v2.SRFOX44EH2LLDLMQSNHSYCNM4R/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/2','v2.HCIHMXY757KSRV7UW6DZB6HD2U/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/23','v2.VPOSKCPPYMZMFWFC7DDPN5RLZX/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/25','v2.P3XPSEENHWGYNQ4R2RR3SUS334/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/26','v2.CNVRQFYXEAZDTFP5HLIDRL6WBZ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/29','v2.67A62EMO2FUB46M66FDUQSFZYC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/31','v2.QZJZCYYV27KZTTPMZNAZAFSSG2/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/32','v2.6H72HY7T4J4Q7H2IHUS2G67I3C/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/33','v2.J4BPH567ZGJSVPBBPZ3GKRNXN2/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/4','v2.WZ26D55BU2J3SPSGTDS3N3UPDG/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/43','v2.YWPVN4Q5QVRSCSMERSMTJAXIGT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/44','v2.IP2QPP4CMOKFJRX2D6EXJ565WV/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/46','v2.NOLRDN4BNLEQLOJUKM4TJRHI7B/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/47','v2.W2APAJG5CF6O5NFAUGJMSNRAVA/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/52','v2.ZNQKSQGDCCR7RM4GCNPZANX3S2/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/56','v2.QITSGSDMWOMA3H3JJ6R5MZ624R/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/57','v2.LOPG2HBMVYVGX2GOYHBI4UQE65/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/58','v2.7DJLF7QNBBM3XDUFG3NWF6IA4Q/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/6','v2.ZONDIV4652QOMD5JFBDEQ45QQV/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/60','v2.OQPIVPDDT53FNHJNTXI6P6DKO5/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/62','v2.EKWYQJGOGVS6Z24BH3LYBQMMZL/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/7','v2.BEPGYFELHLWQKT2A2IBPQOC4G4/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/mail/8','v2.SVWK2P57FEVQ5NZRCXBEDJVN6Q/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/13','v2.ZTCSJUR7NWD5DJTZCWXV4V6277/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/14','v2.WLRXO3Q7RQ4OJJILTIMTFAUI4Y/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/17','v2.G7LEU2M6UQD3EHX5UOLQTHMIQ5/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/19','v2.NQ7M2GERT7SU43KEMV2XUULVLI/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/20','v2.WCS5BAPQZGURCXI25XHYMHRIJY/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/22','v2.MOE4Y46KEAAGIRQC2LLEPUZKOG/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/3','v2.XLGTKRYRSERN6Y32OVS5RMQQPX/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/32','v2.22U3UDZOGXGURAYZVYA7LORB2X/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/42','v2.3NDOX2NFUUCDIU53CQCBQTSOIK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/44','v2.RJKGU2DFFSDTLY4TIG7RLMBSIZ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/47','v2.PPHZLJ6ICB445PH23VOESHZIGW/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/51','v2.REOEPH4XMF5T777DIUXE6R356F/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/trip/52','v2.YI6VJAPOMCY3COUEWG7XINJHZT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754229096),
('~fleet/export/12','v2.5NG3IWVH6QKQCNPMEOUK67UE6B/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/14','v2.543N256RFIIOZ6YY3TIJO5JI63/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/20','v2.OQV5OR3UX5IFHZIJR3Q434OL3P/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/21','v2.G2QADPDBSJVARSGOX6ADGUZ2IW/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/27','v2.VGBGGRUTIVNVRVO67I64UY43BG/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/31','v2.JWEUJOKVVBT425LYEMTESWKBM4/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/39','v2.RM2JM5QHUG6CIJPTRSJHTQA7EZ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/4','v2.6KG2MUW3TOYRWGOCQTHNEPXD6A/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/47','v2.BHEDWPA3LAFHXF3OFFZC57HFTT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/49','v2.7T6SK4ZRFBA6ZAIOEL65MJY7LY/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/50','v2.CRG67TNT7XQXWMFFAXJHFRO6WU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/53','v2.YVNYBRRMII3CUDBJCGG27IHTKE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/55','v2.YDUW5N7WBAARSQQW27KRIWXCT3/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/58','v2.DREZJBWMX67SJPZR4YJIDEXYQA/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/60','v2.Q3TAL6S25KVBZVYOZJZPM4V2VP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/61','v2.6AQIC73VYACPZGBBJKHUIALW2A/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/62','v2.YWLHTXJRRY7QFZ7TVHZ6R3HIUK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/export/63','v2.ZMLHUQTCJJWSSFD4SYNXLAA7IX/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/0','v2.5S6DPTYDBBYSGO4EOUVWNXKATD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/16','v2.YXHQKFL674ULIWZBOEDWLKNGDP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/19','v2.2HP66E2URLMWQJ32ESFR7MWV4X/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/20','v2.MJ4RSST5EZWWNDPJDPYG3SDNGJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/21','v2.F3VFD5ZO6VY4SOYZPFX4MPIE6Q/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/22','v2.PTOL7JSSNEMNT3HP4RCXKFW4FB/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/24','v2.I43LQASFHKDIXJULK2KAEHKKXT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/27','v2.TEB6OZ7GWQ6SBB7J25LY64Q47U/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/28','v2.EAVMIOR2DRGKUJQOIB5ZIVBBWE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/30','v2.FDNR4J2WLFUSONFRVRJUNGMJJN/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/34','v2.ZK7AX2AWZTO5AU5VXABGEHNWQ7/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/35','v2.CQ7KGZHJNMM7E5IVVXDHHHTFLU/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/36','v2.JSTVOUYT25XL4V6UNW4SCJJ2S7/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/37','v2.LVYUF5PGQ4PXMM3EDGWRWY72RH/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/38','v2.D2IHN7VEHSMRTJGD46E4ZGBBGV/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/39','v2.IIKAMBZ4ZVY3P3ZRMGL6232BCW/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/40','v2.YT7V2WQRAWYUZBP2WO2RXE3JGS/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/41','v2.47KNPYJDOKWSK4M5WFY63VK7VN/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/42','v2.WA6YWM5AKEHTX7IA3QL7MGJV6X/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/45','v2.4LIAJXWPJY2S76FZ3VIX2LK7MG/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/48','v2.JV5KHPJLW33QUO4E6GTMADMNRK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/49','v2.GKCX2ZH43HH26RZAZNIXTRTPIT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/5','v2.FFN677LG7BMMUQVMD2GPXHRQ2V/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/50','v2.J6KPJURV4OENLFAUEB443BLMAP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/53','v2.JDZZS263R4PRUQPL2KMVLVT5WT/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/54','v2.642LNIEUG6QZNKT36NE6MT6U7Z/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/55','v2.EFGQZFBT2VQ2LNUABFF2UI72HF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/59','v2.LKCGP375B3NUWJFQ4TYWSWFMEH/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/61','v2.NB23TUWLVO7FS675ARJ56CKJKZ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/63','v2.GQ27T3S3FO7LOBKQBCYWEVR4PM/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/mail/9','v2.TXR4C7CYQDQS4QF4AFJHY45FYV/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/0','v2.R5ELTVYRB32N5O3KEK7JXFTVTB/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/1','v2.ZDMQSBP7CUTWKPLZXSQGVQ6FMK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/10','v2.WEBFKHG5BRYLWBYMX3EVOPGIHP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/11','v2.FRFUWBMWGCSSXUHADQBTYHYCEP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/12','v2.5V4LZTUJ3CSH47Z5NLFK6DTFSJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/13','v2.725S523DMTJ25L2L6ELZFKRSF2/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/14','v2.5UF5QGCY6Y3EKBX3SACKA6SDXJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/15','v2.B6QFQUIQBF7U3XMZ72PEFWV7OD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/16','v2.M56AVG746MC52T24XTFCK35DRQ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/17','v2.HIL4MZQQR2K7QMTO22IH6T3Y4S/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/18','v2.Z7RJPKSEDW66ZT4U72XFJYXLNW/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/19','v2.TA6KVPJUE7TYFQAC25R23TKXIZ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/2','v2.733UKCKNZAVBY3UZ4HIFBDBUYP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/20','v2.FAY7GGFE2HAMZHUNRVOQBEKAMO/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/21','v2.3JFFEHT5BDSKDQVZTNPS4YV3FY/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/22','v2.FSM6CT2U5VXHWGBK3NSEELJKXK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/23','v2.YIFZBRPTHO4I55HKZTE3FXOVAV/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/24','v2.K7TADFMHVML6KTA3NORNEJS7EE/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/25','v2.74MSRPQFJW4MQ4DNLCYVPHTCDW/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/26','v2.BBQ2B2XBVBWRSG62NOSR5XIYF6/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/27','v2.CYRSURFGDBITYBYNBOOTXZHEKI/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/28','v2.XJE6MN76JDXZJHB6AAZDOBGFFR/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/29','v2.ZYTKJ7TBFQJ72ECVHM6YL6NHWF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/3','v2.DARN7TKVMLV76Z54PD7QYVG55H/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/30','v2.BDBMDOPX4YM474KOZD6MJY7LHC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/31','v2.ZXUIZRHONVQZMVY2Q2GK3ELYPD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/32','v2.OMLAS7Q3STJDVKPDCRNH34OXLM/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/33','v2.IW6PYO4QZV4HEY6HDWK3N7X7GP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/34','v2.ABCKDAIY6QYKXMHLLNASVUQUJS/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/35','v2.UGRPIV2MCJBUPWPYDWBGDISNJC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/36','v2.7IQTABLRSLMEOHMED2L5RLQHN2/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/37','v2.OYAMVLAQPJ7JLDEPEGU6ZVVLRI/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/38','v2.2WCW6AC2JHYXKME7CPRLLA2EBJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/39','v2.TQYGPKOZOQDOELQLFQWAIBMZV5/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/4','v2.KQW3WIRR37GU3ZA7HN3KTL2BHA/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/40','v2.YI6HZDEFGP4WZ4CCVDQ4HFDQVX/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/41','v2.YEHYAQX5XNEQM34DWHKOGIJ5CB/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/42','v2.GASUUWDUQ5CPZW2SDOWF4MEIX5/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/43','v2.R6OMIYLDFCJI6RSOSSYSDFWJ6Q/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/44','v2.HLTKUCPVTRGVBSF7K3C7GRCDKO/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/45','v2.G3OVCQE4ANLXGUU42IA3XV367Y/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/46','v2.NQUCLJ6I6MO42RA3CI3J5FYCZD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/47','v2.KFJACJCBRWTSZJCHJ62ZO2OO7K/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/48','v2.WT5MSEKG4VHNWUFTSB6UGCX42O/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/49','v2.EAJQX5NXWLNVFOK66ZZDJM6GAK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/50','v2.2UX37KR276EK3YDZGSAXX2VOQI/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/51','v2.FNTAXOAGWSZPHP2DZUBEJHHFAD/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/52','v2.EZBJNLTEGGEDY2XAG6EYNJM5AJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/53','v2.MFFGNBE3N2ZQ2EHHDPKCPZA3KJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/54','v2.2D6ZUGLOEXC7XUKUMSLD7HRVFY/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/55','v2.LBZJM6H4AHNVOSBRGMTVO5XOOC/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/56','v2.CNZ5B4ROUFCYQYW6B5OXBQFX5A/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/57','v2.RGVTQ3QOXWMPTCL5FXQ4VSDJ2K/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/58','v2.XTYI2U6ODOOOEIRQQ7MSZ7OVGW/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/59','v2.ZQFVAPRSAEMBQO5FLNPGALOBDP/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/6','v2.RT3BV5HXL2SCWAG7TWU4SDN3G5/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/60','v2.6KCIYOPHOMURDPPZZWOFIY7C7N/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/61','v2.7MNF7BL7R63E5QN6UMIQBF7CGM/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/62','v2.GFM3546J2JUTIVPZZWDJK63VIL/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/63','v2.VH2Y57P2LUKGHNCWGT6BLLYZJF/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/7','v2.65KPDYXR5DBSWJLLGY62QYAFNK/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/8','v2.HPUFWQZJSFWZHHKQDVWWXYABCJ/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('~fleet/report/9','v2.QXNVRCVBAIQLIYHQCVJVANJIQR/v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319754426276),
('fleet/permits/0','v2.BXZRZ2MQD7S6AN6LA64UFBEQMB@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319756257952);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.BJXGP76DXOUCBIYL3LZWYRRBK4+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319753884840,0),
('~fleet/price','r','v2.T3HP2VFWXJHJPK33OHVPI6HPD6+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319753936950,0),
('~fleet/export','r','v2.6IB6NEN2333ZQ7OM4KZ22M5GNE+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319753954945,0),
('~fleet/mail','r','v2.Q56TBQPMKVENDV2WYGTG6TB4EJ+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319753954945,0),
('~fleet/report','r','v2.IEPLC6OZZKLC75ZCWT2S5YHM3W+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319753954945,0),
('~fleet/trip','r','v2.5UJ3DGE2KD22WZOUJZYRREVZKB+a-1qratgkbjq8my~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319753954945,0);

INSERT INTO quorate_permits VALUES
('mail','running by group','acme','01a2b43599eca6d1439fdbe5ed0154a1','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798319741394466000}],"limit":1,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798319741394466000}]}',1798320341394466),
('mail','rate per 1s by group','acme','01a2b4359a9be8b88a58e33bc3022cfb','{"next":1798319741460660000,"interval":10000000,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798319741500660000}]}',1798319741500660),
('mail','running by group','.','01a2b4359b2c4824374a465933f6dce5','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798319741674493000}],"limit":1}',1798320341674493),
('mail','rate per 1s by group','.','01a2b4359b7a0dffd30eb84c4fdad8d6','{"next":1798319741747835000,"interval":10000000}',1798319741787835);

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

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
