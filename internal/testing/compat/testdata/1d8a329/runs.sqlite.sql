-- Written at 2026-12-26T21:15:35Z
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
('price/1','price',1,'01a2b435817b74cc394cbc5cda81e233','',1798319735163071,1798319735163071,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319735.1629384,"finished_at":1798319735.1630423}'),
('periodic/report','report',1,'01a2b43581c3ce115dc3a6e720b8be7d','',1798319735235827,1798319735235827,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-26T21:16:00Z","key":"c548c23f97c0ba01c2334b43a215b841"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319735.235527}'),
('parked','trip',4,'01a2b43582676e0f5214782d24e6802e','01a2b435822beb3ad9fe0e72eed679bb',1798319735253485,1798319735399021,'SUSPENDED',4,'["","/;is=running;since=1798319735;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798319735;v=3","history":{"quorate_workflow":{"start":"01a2b43581c30bcad7ba246822cf38f6","entries":3,"build":"ja77cd.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319735253038,"ended":1798319735253039,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319735253115,"ended":1798319735293087,"attempts":1,"value":"f4f65806904f91031fc7f61fb0a83070/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319735293147,"ended":1798319735339049,"attempts":1,"value":"f4f65806904f91031fc7f61fb0a83070/book#2"}},"halted_by":"01a2b43581c30bcad7ba246822cf38f6","run_parked_by":"01a2b43581c30bcad7ba246822cf38f6"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319735.2528925}'),
('long','trip',41,'01a2b435838dbddc097afbf5faef1c5b','01a2b435837e9489f15a0956a0006880',1798319735262147,1798319735262147,'RUNNING',41,'["","/go%20on;is=receiving;since=1798319735;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319735;v=41","history":{"quorate_workflow":{"start":"01a2b43581c3fa542d697fb49d32be72","entries":42,"wake":4951919735692398,"stamp":"8165f2d72914626cee446c680ac27238","mail":"none","build":"ja77cd.1","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798319735670491,"ended":1798319735670844,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798319735670874,"ended":1798319735671052,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798319735671079,"ended":1798319735671263,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798319735671290,"ended":1798319735692330,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798319735692394,"due":4951919735692398}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319735.2617884}'),
('sleeping','trip',3,'01a2b4358254afd14e1e4ed505c45fda','01a2b435822a2be2449b2fbcdb190a97',1798319735262375,1798319735262375,'RUNNING',3,'["","/rest;is=sleeping;since=1798319735;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798319735;v=3","history":{"quorate_workflow":{"start":"01a2b43581ba89f78b761019139dd925","entries":4,"wake":1798319795347983,"build":"ja77cd.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319735262294,"ended":1798319735262294,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319735262342,"ended":1798319735338562,"attempts":1,"value":"690acb29e38c6edc99152b262159a9f6/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319735338590,"ended":1798319735347944,"attempts":1,"value":"690acb29e38c6edc99152b262159a9f6/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798319735347981,"due":1798319795347983}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319735.2622266}'),
('parent','trip',3,'01a2b4358242c1d5e741b6d5fea76dc9','01a2b435822a292f1126bfc8421f41ff',1798319735262494,1798319735262494,'RUNNING',3,'["","/mail;is=awaiting;since=1798319735;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798319735;v=3","history":{"quorate_workflow":{"start":"01a2b43581c26730c5f92d046489d9d2","entries":4,"awaits":["b8b7d42c53bbe068cafab7a1c55dc22b"],"build":"ja77cd.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319735262439,"ended":1798319735262439,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319735262469,"ended":1798319735338659,"attempts":1,"value":"d13fe1067b3129a41eff2fdbca8b8dec/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319735338685,"ended":1798319735358927,"attempts":1,"value":"d13fe1067b3129a41eff2fdbca8b8dec/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798319735361742,"child":"b8b7d42c53bbe068cafab7a1c55dc22b","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"b8b7d42c53bbe068cafab7a1c55dc22b":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798319735.2623894}'),
('stepping','trip',3,'01a2b435825464f22543b9e534bbdfbb','01a2b435822a53e8a6761e5f944e9614',1798319735265540,1798319735265540,'RUNNING',3,'["","/pay;is=running;since=1798319735;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798319735;v=3","history":{"quorate_workflow":{"start":"01a2b43581c2aa48d3f96ea80420d378","entries":4,"build":"ja77cd.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319735265378,"ended":1798319735265379,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319735265462,"ended":1798319735338763,"attempts":1,"value":"7bc683f9be75ccb918ac7498f16e4c40/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319735338789,"ended":1798319735380356,"attempts":1,"value":"7bc683f9be75ccb918ac7498f16e4c40/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798319735380415}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319735.2625082}'),
('compensating','trip',5,'01a2b43582336923a68274fe6a34a03a','01a2b43582330a82e6d9cd97c79bd20d',1798319735271240,1798319735271240,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798319735;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798319735;v=5","history":{"quorate_workflow":{"start":"01a2b43581c244114ab2e8f220740f43","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"ja77cd.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319735265797,"ended":1798319735265798,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319735271085,"ended":1798319735338843,"attempts":1,"value":"421ae38b39d4fc207c5d1157e0889cd3/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319735338871,"ended":1798319735346276,"attempts":1,"value":"421ae38b39d4fc207c5d1157e0889cd3/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798319735346345},"6":{"name":"pay","kind":"step","state":"failed","began":1798319735346426,"ended":1798319735347142,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798319735347663},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798319735347354,"ended":1798319735347660,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319735.2656357}'),
('waiting','trip',3,'01a2b4358266102006841d3b2a364b15','01a2b435822bc791594aa918ab34acb3',1798319735285933,1798319735285933,'RUNNING',3,'["","/go%20on;is=receiving;since=1798319735;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319735;v=3","history":{"quorate_callers":{"quorate_caller:01a2b43581c399510db8a4cd127c5abd":1798320335278},"quorate_workflow":{"start":"01a2b43581c399510db8a4cd127c5abd","entries":4,"wake":4951919735395266,"mail":"none","build":"ja77cd.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319735281935,"ended":1798319735281936,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798319735285760,"ended":1798319735338955,"attempts":1,"value":"0e0fc0cb4a5498a93d43c1123e00de6a/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798319735338983,"ended":1798319735394779,"attempts":1,"value":"0e0fc0cb4a5498a93d43c1123e00de6a/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798319735395262,"due":4951919735395266}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319735.2787528}');

INSERT INTO quorate_inbox VALUES
(3,'export','export/1',1078171841343,0,NULL,'{"id":"01a2b43581b3656ac06162afa322aa44","kind":"start","created_time":"2026-12-26T21:15:35.219653089Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,3,0,NULL),
(6,'trip','stepping',483522767411,0,NULL,'{"id":"01a2b43581c2aa48d3f96ea80420d378","kind":"start","created_time":"2026-12-26T21:15:35.234534866Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL),
(7,'trip','compensating',483522767405,0,NULL,'{"id":"01a2b43581c244114ab2e8f220740f43","kind":"start","created_time":"2026-12-26T21:15:35.234816846Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'trip','parked',483522767376,0,NULL,'{"id":"01a2b43581c30bcad7ba246822cf38f6","kind":"start","created_time":"2026-12-26T21:15:35.235025157Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 3131 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/fault/fault.go:111 +0x45
panic({0xe5e3a0?, 0x106a340?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/compat_test.(*service).trip(0x33d87c5e39e0, 0x33d87c5fac60, 0x2)
	github.com/quorate/quorate/internal/compat/runs_test.go:133 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x195d240)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:53 +0x95
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:138 +0x42
github.com/quorate/quorate/actor/fleet/internal/fault.Safely(0x0?)
	github.com/quorate/quorate/actor/fleet/internal/fault/fault.go:117 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x33d87c5fac60)
	github.com/quorate/quorate/actor/fleet/flow/run.go:137 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 3143
	github.com/quorate/quorate/actor/fleet/flow/run.go:121 +0x265
',0,0,0,0,0,''),
(11,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2b43581c34b6eabec1c176e4e6820","kind":"start","created_time":"2026-12-26T21:15:35.235405838Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL),
(12,'report','periodic/report',110514989831,1798319760000,'tick','{"id":"c548c23f97c0ba01c2334b43a215b841","kind":"timer:tick","created_time":"2026-12-26T21:15:35.235704774Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-26T21:16:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(13,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2b43581d2d988284629aa8259eb00","kind":"start","created_time":"2026-12-26T21:15:35.250096877Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL),
(14,'mail','b8b7d42c53bbe068cafab7a1c55dc22b',1016043220496,0,NULL,'{"id":"b8b7d42c53bbe068cafab7a1c55dc22b","kind":"start","created_time":"2026-12-26T21:15:35.361932664Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(15,'trip','sleeping',483522767360,1798319795348,'workflow','{"id":"0b3bcf629341434dec97efc0bd39f454","kind":"timer:workflow","created_time":"2026-12-26T21:15:35.357794166Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(16,'trip','waiting',483522767400,4951919735396,'workflow','{"id":"ab65b3bbe88133abe39e4ace8d848d65","kind":"timer:workflow","created_time":"2026-12-26T21:15:35.398248158Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(17,'trip','long',483522767379,4951919735693,'workflow','{"id":"24b74cb0be12bb54c2ec966a29d4bdf7","kind":"timer:workflow","created_time":"2026-12-26T21:15:35.692992264Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_checkpoints VALUES
('export/1',3,'file',0,1798319735294555,13,'"outage=true"'),
('export/1',3,'page',1,1798319735338308,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798319735261980,"ended":1798319735261982,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798319735262084,"ended":1798319735338389,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798319735338446,"ended":1798319735340010,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798319735340056,"ended":1798319735340328,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798319735340355,"ended":1798319735340555,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798319735340582,"ended":1798319735340805,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798319735340831,"ended":1798319735341032,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798319735341057,"ended":1798319735341487,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798319735341518,"ended":1798319735398206,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798319735398261,"ended":1798319735399043,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798319735399083,"ended":1798319735430328,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798319735430387,"ended":1798319735430757,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798319735430796,"ended":1798319735431022,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798319735431051,"ended":1798319735431341,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798319735431370,"ended":1798319735431548,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798319735431578,"ended":1798319735480350,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798319735480426,"ended":1798319735480894,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798319735480930,"ended":1798319735517526,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798319735534877,"ended":1798319735536560,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798319735536637,"ended":1798319735563740,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798319735563806,"ended":1798319735564146,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798319735564182,"ended":1798319735564420,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798319735564451,"ended":1798319735564712,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798319735564769,"ended":1798319735565065,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798319735565094,"ended":1798319735565352,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798319735565382,"ended":1798319735623373,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798319735623436,"ended":1798319735623808,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798319735623841,"ended":1798319735624102,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798319735624130,"ended":1798319735624339,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798319735624366,"ended":1798319735624656,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798319735624686,"ended":1798319735624961,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798319735624991,"ended":1798319735625370,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798319735625402,"ended":1798319735662197,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798319735662255,"ended":1798319735669630,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798319735669685,"ended":1798319735669995,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798319735670027,"ended":1798319735670242,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798319735670271,"ended":1798319735670464,"attempts":1,"value":"8c0cbae7fda50429a061a87c029ffdcc/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798319735670491}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798406134572,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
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
('~','','',0,5,0,0),
('~fleet/export/28','v2.7SMEHKCYB5FSTGIWK4LTRCI36E/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749782898),
('~fleet/mail/51','v2.KU4HY2HS3TP34ERMVHY4RZXSOR/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749783798),
('~fleet/report/51','v2.GWEOQSNRU2IHNKZLVFLU2HW43K/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749803628),
('~fleet/price/12','v2.N2VXWFS7GSH6J2ZPLYPS3RGU36/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749804198),
('~fleet/price/44','v2.H2JB6IFHCMZJ3RWEYALW6CG2XY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749804452),
('~fleet/price/53','v2.FQR4INNRATNCYQQ737KI3V5XIH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749804692),
('~fleet/price/3','v2.KPOMR4ZXVRZJRBZS7KAW2WLSSB/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749804967),
('~fleet/mail/15','v2.RHYXY72ZR4ZMOPUOS5X5IZPFWV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749831466),
('~fleet/price/52','v2.KVWLSETGEWOWPNE46YDYQTRT2B/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749832103),
('~fleet/price/18','v2.EDM4GZC4LN4ITEQGR7MEKJQAVT/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749832323),
('~fleet/price/48','v2.EEAQMZ5XQHPBZGPPOBL64DYC44/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749832513),
('~fleet/price/57','v2.WAWI5ARNYS2Y56VZ2CNIIJCOWC/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749832680),
('~fleet/price/1','v2.ZSI3JWY2S4YMJV3XBXDTG2HIR4/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749832874),
('~fleet/price/51','v2.GGZFKE3AS6LVWZP557MQFOZKR7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749833044),
('~fleet/price/25','v2.F2LRAEFW5R4EBQYVWO5DECJLHB/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749833211),
('~fleet/price/13','v2.C64W247PDB2FIASYH4RITYYCS6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749833375),
('~fleet/price/21','v2.SVKUVYSQULROR3AD5YWS3PICPP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749847667),
('~fleet/price/40','v2.EFYF2DEG77A2ECXC3JUPRNLO3Y/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749848176),
('~fleet/price/11','v2.L6YE3IDHYW7T2HCB3OGPKZ4SA3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749848391),
('~fleet/price/38','v2.SLU43XLQKUW2LXJKIIKO2V32VL/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749853771),
('~fleet/price/2','v2.7PSS4SYW4SCOZNNH5XLJCMSEPI/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749854207),
('~fleet/price/49','v2.Q4VSHORRQNMZBJFZ43DKIWITNZ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749854432),
('~fleet/price/17','v2.GFJZN7NLDIWSL2MVA5LAMA5DBC/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749854619),
('~fleet/price/36','v2.FK7YZ57MOTOOLC5GXZYP6HQ6ZH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749854826),
('~fleet/price/29','v2.DAX44UKQQZG3ZQPHCKYSTNZIXV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749855025),
('~fleet/export/15','v2.NSICTH5FAGJTY32564TN42TU6Q/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/20','v2.54YL7RUMILQTFK53B4E2EIBQQ4/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/3','v2.GMGYYT67MKMPN2FDCH45YPAIVN/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/38','v2.24DXK6FGYTSPKOTW6T76SB3UWV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/43','v2.W76PRJVKNO4W2S2H2R22HDMO5G/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/44','v2.Q2VR5LOBE4KFQFMM3O5XLCAQWX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/5','v2.LRJISI6JGJZGSDQDSMHX7KSZDB/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/51','v2.BPW5YBEC6CE66MDTPAVQ7DDQFB/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/53','v2.7UZMXUGL4YORH5KQFDREJKITUW/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/56','v2.NMRAFE2TTDPXF3STALUP3JV4I6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/57','v2.J2XTIX6M3RIYWZ7WLZ2BOMCWC4/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/58','v2.4MFI2GYGBUBY2GM5XGWQVFFFW2/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/6','v2.L3NR4ETTIV2MSOXUYBBZNDSMMA/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/60','v2.M5VMKARWC6D6GNDJRL4CEE5UQ3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/0','v2.ALZJCWAJXF3IZ2Q4JROS2HI4RG/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/1','v2.VW3VF4ZPLTUCYEIICUQUWVEM5G/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/10','v2.TTP4CKNNSOVP3CVRHNAVVY2N4M/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/12','v2.SX4HP64GRSL46PA5LOVN4IQEX7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/13','v2.WPWS6Y3QLRHLMP2WOZJ2WADCRY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/14','v2.SEVEPHNX7IWRGARN64HXZKJ6X2/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/16','v2.J2LZYDVQ7C4WU5D74GGOZEXZYZ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/17','v2.AV3QYHL6DHJ6D22ZBBZS42LKTT/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/18','v2.KCB2W4E2J3OYJWKQID5S67J53I/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/19','v2.WEKIRIRLVMKJPQNDN7ZPMPCI5W/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/2','v2.EEWI5HOG6AOZ2ZY7JR42TXW2WZ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/20','v2.UI57AQD7BZJGM6IF4AN7PYNOXQ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/21','v2.LWKZ5FWHBAHZ5ZRBK6XD7EBSZD/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/22','v2.NIAU3K5UFYARILPGBXEOFWNBC5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/23','v2.T3GCLFIWQSGNNU7REDJGJ4NAAR/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/24','v2.33MHYKMURDLR6MVSSDXJER2LAG/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/25','v2.6UTGZXWIHX7XMS3PYBDO7M7P5N/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/26','v2.24D4SAQRSBBHTW3NQB4FLR5SSV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/27','v2.H2K4NKJFYMI24D5LTGBZNO273W/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/28','v2.PXXCEBN3M4VEW5UAGBG4J4QV4D/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/29','v2.VKQIDOM2RHLKMHFISCYAVENAZC/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/3','v2.2QT4UTUCXGD6JGLV5ASQNNGVC2/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/30','v2.Y4QWKTGUSY67I7XHECU6ERX7T4/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/31','v2.YYSFT2TU3QLCNPZF7NARGEONHU/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/32','v2.DIBNMBOMIEJPNEL5CPCTCFFMGV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/33','v2.V6VKG33DHQUDEVBUZYGZLNXJBO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/34','v2.EQNN5Q5DKBIUWPYXCMPYFS7ZTV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/35','v2.N5X5R5ZPLZCGJ2QTCF5LKIUREK/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/36','v2.QCEPXOUSH2UVZ7HHQLBA5FNMUV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/37','v2.Z7LIQMKZBE7HA5RDVALHBSQQVS/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/38','v2.TG5ANNRG353XRIPATQN4E36FM3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/39','v2.MCYBSVIQXPFDJ5QK6FFZQHCTMI/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/4','v2.CSF2FVTHZVVZKIJYXECHYJDQRV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/40','v2.ZXIKWXQ2J45IU6UJADEO4PDVHA/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/41','v2.KHWOM5HJEKAPUQI6FBPO5RYZP2/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/42','v2.NZQ7AOVRRSM5747BXFUU66LBPS/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/44','v2.QFBMR7563YQXF766W4FL774TEV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/45','v2.ZCFF3MSBPKV3F37T7S5ZFH74OY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/46','v2.B34TLOZ5DEYGMUF4H3QXDTJJK3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/47','v2.W4NSWACB4ZXC3WUSINY56SWJXT/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/48','v2.B76XVTU5ZDLZLA6QTDMBPWFDXY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/49','v2.YZ7H5US5OAATV7VV6V7WGHKH5C/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/5','v2.YR5CV7QEU4MQDHEWETDNUUWWQX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/50','v2.2CTPGPF6YWSLSS4U7OKO35GXXD/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/52','v2.XGGSP5INMQYIMILYWLZM32P65M/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/53','v2.LQ6SGO5HOZDKU7HQXAYJXUFV6S/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/54','v2.AH6K6QUAJVBYIVCP2NN2AQZBFW/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/55','v2.XUSX47B6F3VTC6HV45WYM3NNSV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/56','v2.QD4XL7J6GIRI53YV46FKR742KO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/57','v2.NDJRLWEW3WI5SPFZWHFX4DTQAF/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/58','v2.HE3CU2ZYF5PSMD6AKIGI67XENU/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/59','v2.B4N5OK3U5MQD7IN3UGKYCDHSWY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/6','v2.6MKHJLZRR3DEB6536HGATXO7SY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/60','v2.QK4VQNZY4PVKC5CWFOSSTQB7T7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/61','v2.SESPYLGKMODHWTPQOWTYHWPPWQ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/62','v2.IUJHEJKYYGSZTXOEFX7J4MAMUR/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/63','v2.3C6TLXNPIEYA3CTG4KC3PBZ746/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/7','v2.5QDLBIVJPYFIJF5VGEI6FLXOXY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/8','v2.XDF3354L4SP7M6FNICFFHFLI4V/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/mail/9','v2.4H5XVZIBR4GQRZHFIEIT35QZKH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/0','v2.PSTRWN35FGC67UY735HMJLZNLO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/1','v2.DCP2T7LSNJ6Q3GKXMXCZ6W4OB4/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/10','v2.EKZUBWFOLKRMMKGHK4ZBMFU3FL/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/11','v2.FTTCBC7MT2IYRO5U2OMXB36OZJ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/12','v2.RQXLYP6QGDFP6RCMYYGPRTRLNC/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/13','v2.PPYWVV2EVUDBCZOL6DMHRMXA3A/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/14','v2.VQRZYINSWEZB552WSTO4RSQKU3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/15','v2.DXXAXKYB3CKDLL2BXFO766HPTT/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/16','v2.FKQQDSKJLFXF2QF7ZHITOGV6EY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/17','v2.2BKBPF4NLTRO4MLWXCFCPBNYKY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/18','v2.DAHSJKOAZD4CBJRXP477LPBZFN/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/19','v2.ENM4G7OICIQLKIUPCT5XWSXMI3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/2','v2.AEI2H6SETNPH4A7MWEHW4KJBEU/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/20','v2.J4EPNSQMGU2J5UIC6JMHUU2CRO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/21','v2.4ELXHRKBNDE7QV4CDGKHFIWPPO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/22','v2.KEIIPVRM644ZJA7HDOILH5NKHC/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/23','v2.X6LMYUCJX5BKC2MFJHNDGAWEQ6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/24','v2.HMYINDD2WKUZ3LIJLKJC4DLXRW/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/25','v2.F577NYWJC7TY5A4IT533HGFJAP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/26','v2.2SMYM5UG25GGNWIBXONTZISMGS/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/27','v2.2ARUP7D4EG454O3MSLRZGFQL3C/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/28','v2.YTTMVYRKVR3VITUIQ7VUIYJ6W6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/29','v2.27IV64NDHMLGEHTJK77GY3CIMD/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/3','v2.V4ZT5KWKRGHUID3UB2O2ROFINN/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/30','v2.LNCRMTJCAZDCPQVG2GRZFAU7NK/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/31','v2.FIBU4S6CPS42N5YH234EKGKADA/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/32','v2.DZUROTWZO5PFGA6JV7SPMP6RM3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/33','v2.UWIISY5FIC6LMQQYCZQRMSC3QP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/34','v2.YWLMHC22USR3RGKEO7FL5G76K5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/35','v2.AL5VN3AOFUQC7IIFYGNMJTC7WQ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/36','v2.JBBUOMRI46OFYRLGDOYGTZOGKY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/37','v2.5F63UW4UG4V57MNJXAHDYDRZX3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/38','v2.CLBQW5L766PJJ5TGNYVOZCI3EI/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/39','v2.MLRWQHPGFA5Z3VSZFFAMNYS3RR/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/4','v2.IT3HV74FG77JBDQ4R3QHCROLXH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/40','v2.2ZRZ6CYVTFKVFKRU7IYKUJ5S2Z/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/41','v2.73DH6ITPXJTLPRY67N7UCECSZF/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/42','v2.HIPD4PKAKF3HTX7EUJLTKZLSZN/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/43','v2.44KURAHF6QBL7ZBFGEBFDCULRH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/44','v2.4S7IDVN7DWGNQ6CDBYBNYEWZD7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/45','v2.Q5HSUZKMVVSQZ3MISSD2NY4M4C/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/46','v2.ZHKK5WCY7TQ3NOFUF7V6VHFGHR/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/47','v2.AOLICD4UGLBFUNK6IX6WT73IG5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/48','v2.RCFJARSSVJD4D4AHSBQ6CWNB6K/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/49','v2.GYYRJONYWRTZNQ4SDNXTSXHASN/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/5','v2.BJ25YSY4LTME3I4N4IQCPIGP3S/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/50','v2.UOIPNS2OD6YHRF6LRSULFIN2AF/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/52','v2.3EEXTLC5VPXRCMZAD6PR6QUTLU/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/53','v2.YTKUNUCA4MX35RF2YBWL7NJNUX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/54','v2.KTIJL5QE7DGWWWJ3YSCPEKKM3Y/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/55','v2.2EHKBYUED7MZI2CO2OYWP6XYIN/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/56','v2.ULEV3ITWG5T2UQEWGYY57EJN23/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/57','v2.PLQF6YUSPGSAJVSPI6FII75ZVI/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/58','v2.ZSUE2V6UOU3FMP6STSEAAYS46Z/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/59','v2.XLWYU7RTTC6HYO4BUOPVGDVOHX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/6','v2.AZFY4NAZDPW2W6HWKYMMQNWARP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/60','v2.MUH5XVTCCRPKVTKMANPBEG5EY4/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/61','v2.A2AQN2YBPUIGHPIUNVOUNMIB4K/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/62','v2.RAINJOAGK4UE6XWMAFQGZ7CBEU/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/63','v2.XRKUQFVZKAJEX6JKR4HQSYNWUP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/7','v2.E6XYXEF4BP5SJU2Q24QEQHP2EY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/8','v2.4WE5H6VOYVVOW3I5M3PNLP6LOQ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/report/9','v2.O4WNEXBWVRVUE2OLO74GNCM3SP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/trip/26','v2.OEXWR3TCTN7M5I4UVFWJRLMQ6R/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/trip/48','v2.JWOUDP4NZGUA33JFMWCAZAYRF7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/trip/57','v2.WICRPNVIXAZ4D5KBXK2VAWCHZQ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749927762),
('~fleet/export/0','v2.U5ZOMUWIPKPURZKYA26T542VUW/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/1','v2.ES3XBXJXLKNJFTLOZN5BYRG4TN/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/10','v2.2PM4OJIOZPBBDW3HNJX54CIPN2/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/11','v2.EDCRAVFVBJCWOKXGJS3X443XKN/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/12','v2.AEE4JJCR4S3K55I6FUHYQ6HPLA/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/13','v2.O7B2UIHR7NAMPZOVOTGKSQAFYC/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/14','v2.RMUQW35M6OZWA52VWBYSZHVVCV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/16','v2.JAXXYACJSWSW77F7PXRS3P3FT5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/17','v2.QQD7RSM655WLFHUIEZN4XT5MK5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/18','v2.IMNA5MIXOVV5I2QV5P7OCOQOTV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/19','v2.GIQCURQW4ZLGR4BJUVI4K7J2IY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/2','v2.GKQGWO4YJO5BQ5SY4ZQCZB3L5B/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/21','v2.EPILVTWIQFILRVSPGIR5T4W6IZ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/22','v2.BIQDQ6WFGZ4FJARHNDEYLTMCMJ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/23','v2.KPE2JS2VHLIQTNILVJRZCU46O5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/24','v2.TKKT6RAECN6QOZH3I3HHOHC3G6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/25','v2.7BR7NFP5YRR74646GSQOSWY5IF/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/26','v2.RNFZ6QSA3AODVXHAEFP5R26ACE/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/27','v2.QLFJSMKD3FWG7L4H5RCDXJZSJQ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/29','v2.ESE7BNDF5EKIWY5Y2KKBGLA43X/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/30','v2.64FGYJPTL5NBUPMWZ6YLSFCTRO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/31','v2.7G2YXL5NMKODJ7IHERAQA6IBJK/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/32','v2.ZZIZ47QGE6NUOPRWW22KRCRKW7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/33','v2.45AAY2KJNXC6U56KL6BAVOOIGI/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/34','v2.PORZI3H3DFC6WWRRNIC645K76E/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/35','v2.JRMANMBEF7EC2CQQJUHTPM2OBR/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/36','v2.XFWOJHPZ3GACJF4ZQENNT6QS7C/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/37','v2.CEPAMWMNAPNU3JPEGQAYOOGTA6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/39','v2.UBTSN34WQ2BG4AT3KY3U3APBHW/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/4','v2.PLSBOHSSX7RQ4IFPIWZKU7VVI6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/40','v2.KTVNP5PB6JAVJ2YCIYIDSSGDKO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/41','v2.UPBNK6GXUDZXSMWCWLFGDBS6KV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/42','v2.H2VF6OTYFXLTWPJQIFYRAW6JEU/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/45','v2.IXHPOFDK2WNYAET4AWOSK4WDGU/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/46','v2.ZXSABNLITSKEGFQISPZPAJNL6I/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/47','v2.LAHOTUJRCMFQNJDUE5KVWX6DFD/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/48','v2.WGRSUQGV7KBGEBT2IXMGPOQGQL/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/49','v2.WDGIRQ5QR74LN3OPXVXZ27C6TX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/50','v2.OSSWHOQXMVYGVIZQM5JNHMSRKP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/52','v2.YGJSMHV4QHWDPFBNLVGHPFARKJ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/54','v2.I526ZAPSOT57RAI5337LTCHRO7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/55','v2.VJSR2J3MPWUSOKM66OG3J2MTNM/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/59','v2.H7WFC3VDM5WEWYLDJFKXDFOMYC/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/61','v2.OPINVPS24ADBIJ6GUEV2GNFFDY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/62','v2.GAKQBNJMTYUFQINJSRBXCLMP6C/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/63','v2.2GOEUXNO74J27KRIMDBG6HDWD6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/7','v2.I4ZPOEMIPQVG3MQ36L42PWBCVF/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/8','v2.T27KAVYPUIWP34US7GSZHTRXBG/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/export/9','v2.PUKNXK54QARXSL4G7CD5PEQ2WA/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/mail/11','v2.K7ETOHWCWDHOQBXQD56YHDCCQG/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/mail/43','v2.LUOZCQL3XZULUY52G6KHQ6JQUQ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/0','v2.RW6PMTR6WMIWWYPOB5MJQ2M4FH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/10','v2.RWKVLMV67CC3RDDP6OULTW3H4P/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/14','v2.WJU265PCLGHW3TC5POFW7IAXGV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/15','v2.RUYO5RT56SJ2RNCCMK7FM4X6GX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/16','v2.SPEIXMMPUOFES5FNCXEWLJEHXL/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/19','v2.YQG37HJ2M63VHDBQJ4BXIDAON5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/20','v2.TFHSOA4VBCFE5NYBOFY3NPDKA7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/22','v2.EH4S7WO6B27XB762VTRYBJ52N3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/23','v2.PJGUOTMFXQFJYKDRLJI764HDFZ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/24','v2.KTXY2LK5D5F2BRJPYRSMJASVOT/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/26','v2.AHMJEMKA266SZ3ZQ44VUE6YCGT/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/27','v2.ECAA36C7DEAQI6EILGVMCFE5CJ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/28','v2.DXJ3USHHNE5BCPZLZM5ECESLS5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/30','v2.AT3KKNHG4VVX7D5VUKIYDZAHB4/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/31','v2.QA2V2IWTIRAT6WM5WFGFDD5NVF/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/32','v2.XLORD4NJO4HCQFPXETCJ3JA2VR/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/33','v2.3HE5XC7LJNAPBA3IFQ3IFSSA2P/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/34','v2.DH2FJVYC2EYNKM37J6A5GSV4WL/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/35','v2.UFREEKWBXOGLQY3A7SWIIFOFBY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/37','v2.RY5DTRJZBPZNBIHR4QOM6N33RA/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/39','v2.5WLQQZ6Q4RRGD2SYJANIA4HZOG/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/4','v2.ANSTNE3FE4W4RRNYDGJUHQ643Z/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/41','v2.MCX4DADBKD3X5DQC7NIYBOEJME/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/42','v2.KXJOBRXE6QUZQW62KBOHG2S5HL/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/43','v2.7PUWIZVAMTIQYJOBDJB7FPHU5P/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/45','v2.UREKTA7LCEHF4REILK7LJ7Q6TV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/46','v2.WI3EIB2THW6OJ2DBRQONRZC4UX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/47','v2.VJYWEV5WQNHVPOR2HWNTXLZRPR/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/5','v2.C4I7GOJA63YKCAZN4VXH7RYQJS/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/50','v2.BAAEKC54NCC3BG6QXXY4JCEZGP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/54','v2.HMHM7TPNCB6SWSMYU6ZZT23S4V/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/55','v2.EIJ3H63OZKZNNM4XKAPYLYD2Z3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/56','v2.HNM7WIA6X6QOBJ5CS3HBQZ3KVZ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/58','v2.MLUQM7WZD3PW4DECK7FJ7CHDQO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/59','v2.SJDY73M2I3P7PALK666WEFNIVI/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/6','v2.HYPUFLEEMGIUJODYV3FXCW272U/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/60','v2.D3O35APWP5WJWJP76BUQZIL2RY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/61','v2.ICHG5VHIQJNZLSXEPC3VCRTOLB/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/62','v2.NSKBXQGPJZPBT5QMUDQK7W254V/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/63','v2.JVZD6VIM2IE2MOCAJRW5LMBP2T/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/7','v2.2Z2ZT47WRB76OPPHY27OHLP3S5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/8','v2.Y7EAAA62YGPY4DTZVVZXP7AJZO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/price/9','v2.T65Q6CZBESRV7XZUAK2NUYSTO6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/0','v2.45XEX2XDDEEJDQA4DOB3TF4BPV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/1','v2.UDQGH6RFIQPQ2LLQNGUU24AM55/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/10','v2.2KLZ7HPKU24EIL4JWYHUXRR4TX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/11','v2.I6MJITMHMK364VZ54PGN46G2NM/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/12','v2.AMQWQZIAOL3YTWFGOORH6P3SY7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/13','v2.24K2MC7IRN434ENYNXNTSBM6KR/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/14','v2.6VMUUALTGT2I7CYNMOBL2375H6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/15','v2.PTJQMIYNIXVCCAJJ4FQF3NGZOO/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/16','v2.6E6OOA7WBPIE2OOK6RMHN2YENI/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/17','v2.RB6ZZ3DXOJAPIVN2CXNEEBAP2K/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/18','v2.EO27E3VT7J72E7NXW7VVJQXRSH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/19','v2.7RMDLXLPMIJCNYLSK2JQ5VI2WK/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/2','v2.UFXFUISSXFVSNYQEQRGGLE64UX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/20','v2.7ODAKJSR3DXCY4VK2MPQDZFPGD/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/21','v2.4T7O7KGFVEKUFU5UBIIPPHWLGP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/22','v2.UXAUNJAV74B6U3MUNTZD75TORB/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/23','v2.NF4KJXTLF2D3V3TH7RQZF4RPVW/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/24','v2.LLNP4LJK5QQKN6HUINUVX4ZFML/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/25','v2.TOF7L63U6O5PY4VT2PUSGUCTVE/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/27','v2.ACPW7YLPFDOKKFSCSLKBUEZDKE/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/28','v2.NAR4DTTVZOXX3VILFBCTNRFFR4/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/29','v2.KQGYVXW22FYAXQT4NDOHYVRFNI/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/3','v2.2KJHK2FJQBOG4ZYOPJI2O4JRJA/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/30','v2.KXWGTMXNVYSCZTXULAWE7SKX5E/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/31','v2.XAFCI4IA2S3DHORKJOHWHHVIKE/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/32','v2.SXZL4G77XM7RAVVGVIITC3II3C/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/33','v2.6BJ2QPTJ44DJ6HJFRHAEOP34P6/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/34','v2.SV34BL3VDSF7AQA5OPDZOI55RC/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/35','v2.UIMC53GORNKQTFDOPZ6Q4MGKSQ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/36','v2.MZGSMJBUP6KKCY7JWIA6QJTQKH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/37','v2.PIX2H6I6F3XLLNC6C5G6SR3YC5/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/38','v2.TU6CB5A2JXCCI3LJM4F6GQ33BP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/39','v2.E5R5YKRE2XFRZS6HYV6USBNSIP/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/4','v2.VTKTBVYFES5ECJ6ZILDHGT4KHV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/40','v2.2QXCFCPPOND7SWHK27S3VWP7PZ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/41','v2.UKTAJYWTX6DRBMDPOUKN62HK7Q/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/42','v2.5PUKLT4Q5BYHTT27AHFFJOO6GG/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/43','v2.FRYVVZVVRWH6YGMXB7XXTAQKWV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/44','v2.ZVLVVFE3IRDLTKF6UKG3GSTUI3/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/45','v2.LT4OZIIGVXA6IJDPYIGLOCKUG7/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/46','v2.I3AOS33OJE3EIUYI7HZZOYM6DY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/47','v2.ZSPNA5YGCJH4UNMOOWDIMR3KHE/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/49','v2.B7KOPF3REDM5IK2QV3XBGFDNNQ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/5','v2.VGYAQHVG6GGYEYOBNJDVTOWQFG/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/50','v2.DIJEK2NR5RM4JTC6A2YJS4IXYA/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/51','v2.L55OTDJ5ES7KHDZC2PGC7ZFWQG/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/52','v2.2CCHKHSSV5T6KDBTKPDFLUQGTH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/53','v2.B4JNNFHVJVIV2N32GQ4PZSG46E/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/54','v2.7LUV44VIUG3FKSRPM7UQF3SKTJ/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/55','v2.JZENN4ICEZRQ7HDZG4OVPIGFM2/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/56','v2.AVSPAS2O5M5HU2K4GWO6ZGB5PY/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/58','v2.HQHLPX3IUPUHLZ4TMMGL7RFZZU/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/59','v2.NHALGAE26H6GZM4YTSHUHU2MMB/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/6','v2.6JPSMWSFHXPDLD3EKJGXXMO2ND/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/60','v2.AS2B2MS24ZRA4Q7SJMB2LMLWZU/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/61','v2.TIPI5CAVFP3D3VBKR2XNJ43JNH/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/62','v2.27W2JBONJCSY26SMTP7O36AHBT/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/63','v2.PELTQBELAWYZPLQMNAMU5742MX/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/7','v2.AJQHJYMTMABHV5HVZESUO537XF/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/8','v2.FLXWXL22BD73CSYB7WV3NDPSJ2/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('~fleet/trip/9','v2.UNRUV5PQHTHLCDX36RJHWXRYXV/v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319749976446),
('fleet/permits/0','v2.B4KUFHJ4VHO7GT4OXF5O5PBVIV@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319750254015);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.BVSE2DGMSLTCHANBPTP5227WPP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319749721334,0),
('~fleet/report','r','v2.S62X4C4Y22C6NJR46WKMVKRIQS+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319749722431,0),
('~fleet/price','r','v2.K5APFALGRJQDSPQVTBHMGK5VAF+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319749722770,0),
('~fleet/export','r','v2.PMLUT42JZG6MLXYDDFC7V3LNZ4+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319749722994,0),
('~fleet/mail','r','v2.2XZEDO4PIGL7UUMSFVOP2B6RXA+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319749723187,0),
('~fleet/trip','r','v2.FJACN6AZ7U6QCB4ALEKGCJEJDP+a-eb9y9w1xq5nd~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319749723387,0);

INSERT INTO quorate_permits VALUES
('mail','running by group','acme','01a2b43581d604d0eb194571bdff4435','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798319735254509000}],"limit":1}',1798320335254509),
('mail','rate per 1s by group','acme','01a2b43581d7c46b2cdaa6b350e364cd','{"next":1798319735215026000,"interval":10000000}',1798319735255026),
('mail','running by group','.','01a2b43582593f965d95768a344d2cb8','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798319735381530000}],"limit":1}',1798320335381530),
('mail','rate per 1s by group','.','01a2b435825a5d8164c3b594230bb640','{"next":1798319735346231000,"interval":10000000}',1798319735386231);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
