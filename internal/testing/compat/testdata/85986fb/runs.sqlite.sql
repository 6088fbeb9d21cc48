-- Written at 2026-12-31T17:42:59Z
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
('price/1','price',1,'01a2cd32a760c83bbc1a2075aa3299cd','',1798738978656443,1798738978656443,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738978516,"began":1798738978656,"took":64,"by":"vm:20396","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738978.6562755,"finished_at":1798738978.6563826}'),
('periodic/report','report',1,'01a2cd32a760f0a4a99002a7ad509e49','',1798738978656761,1798738978656761,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-31T17:43:00Z","key":"8c614cc40da4c7d196995f2d220bd4cd"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738978.6565003}'),
('compensating','trip',5,'01a2cd32a81a4cf583ef5def6adf2429','01a2cd32a7f1aaec559fd2c19d9b4f6a',1798738978706789,1798738978706789,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798738978;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798738978;v=5","history":{"quorate_workflow":{"start":"01a2cd32a78c878cf30ac7873d4803f0","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738978706732,"ended":1798738978706732,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738978706765,"ended":1798738978772141,"attempts":1,"value":"74335d1ed3fa4788d1c5f074dab187a9/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738978772170,"ended":1798738978783983,"attempts":1,"value":"74335d1ed3fa4788d1c5f074dab187a9/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798738978784021},"6":{"name":"pay","kind":"step","state":"failed","began":1798738978784072,"ended":1798738978800367,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798738978842569},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798738978800667,"ended":1798738978842548,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738978.7066967}'),
('long','trip',41,'01a2cd32a87030aeba8490e7b075b666','01a2cd32a8653810d6fcce47c93eb060',1798738978707004,1798738978707004,'RUNNING',41,'["","/go%20on;is=receiving;since=1798738978;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738978;v=41","history":{"quorate_workflow":{"start":"01a2cd32a78c18c2d0e6b16e5289bab4","entries":42,"wake":4952338978928436,"stamp":"661730f29f241e165880314c78500bec","mail":"none","build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798738978916184,"ended":1798738978916770,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798738978916812,"ended":1798738978917147,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798738978917184,"ended":1798738978917516,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798738978917546,"ended":1798738978917870,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798738978928412,"due":4952338978928436}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738978.70689}'),
('parent','trip',3,'01a2cd32a7df1eadd00ab09e8b67c980','01a2cd32a7d3bc7280f119973fc0128b',1798738978706402,1798738978706402,'RUNNING',3,'["","/mail;is=awaiting;since=1798738978;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798738978;v=3","history":{"quorate_workflow":{"start":"01a2cd32a78b518557487299de156c85","entries":4,"awaits":["f2504fd3cd7f02e64afaf5ce6bbad2fa"],"build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738978706214,"ended":1798738978706216,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738978706322,"ended":1798738978771655,"attempts":1,"value":"35c84146435923def283e9b83e34aa25/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738978771700,"ended":1798738978783598,"attempts":1,"value":"35c84146435923def283e9b83e34aa25/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798738978783687,"child":"f2504fd3cd7f02e64afaf5ce6bbad2fa","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"f2504fd3cd7f02e64afaf5ce6bbad2fa":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798738978.7061088}'),
('parked','trip',4,'01a2cd32a7f0b99ed9354193be4edec7','01a2cd32a7dfc00fcac5baba7f303038',1798738978701827,1798738978800082,'SUSPENDED',4,'["","/;is=running;since=1798738978;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798738978;v=3","history":{"quorate_workflow":{"start":"01a2cd32a78c01ee1b96eb70b876ef51","entries":3,"build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738978701657,"ended":1798738978701660,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738978701734,"ended":1798738978771370,"attempts":1,"value":"3ca7aef401161631826aa18f52f7951e/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738978771446,"ended":1798738978783349,"attempts":1,"value":"3ca7aef401161631826aa18f52f7951e/book#2"}},"halted_by":"01a2cd32a78c01ee1b96eb70b876ef51","run_parked_by":"01a2cd32a78c01ee1b96eb70b876ef51"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738978.7015634}'),
('sleeping','trip',3,'01a2cd32a7df3507c6c9741ba92260bf','01a2cd32a7d30deacb7bc1493d32ff60',1798738978706579,1798738978706579,'RUNNING',3,'["","/rest;is=sleeping;since=1798738978;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798738978;v=3","history":{"quorate_workflow":{"start":"01a2cd32a78b381c7ad7787372eda72b","entries":4,"wake":1798739038782983,"build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738978706499,"ended":1798738978706499,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738978706546,"ended":1798738978771876,"attempts":1,"value":"ea45122dddc9792e1f31b2fa7b958add/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738978771910,"ended":1798738978782918,"attempts":1,"value":"ea45122dddc9792e1f31b2fa7b958add/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798738978782978,"due":1798739038782983}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738978.7064376}'),
('stepping','trip',3,'01a2cd32a7e0a5d7d798f6d97f66edf6','01a2cd32a7d44eb99c49c03dfea4ac10',1798738978706684,1798738978706684,'RUNNING',3,'["","/pay;is=running;since=1798738978;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798738978;v=3","history":{"quorate_workflow":{"start":"01a2cd32a78ca6da9c916761e89ea22e","entries":4,"build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738978706630,"ended":1798738978706631,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738978706660,"ended":1798738978772016,"attempts":1,"value":"8e28096ff94221784c82824ab62c2af9/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738978772040,"ended":1798738978784206,"attempts":1,"value":"8e28096ff94221784c82824ab62c2af9/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798738978784244}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738978.7065907}'),
('waiting','trip',3,'01a2cd32a7eb110212f57e22cf3c1e60','01a2cd32a7d4c97a83ac14047c0970ae',1798738978707257,1798738978707257,'RUNNING',3,'["","/go%20on;is=receiving;since=1798738978;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738978;v=3","history":{"quorate_callers":{"quorate_caller:01a2cd32a78d936c658898e18e5bc0c6":1798739578707},"quorate_workflow":{"start":"01a2cd32a78d936c658898e18e5bc0c6","entries":4,"wake":4952338978794321,"mail":"none","build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738978707189,"ended":1798738978707190,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738978707224,"ended":1798738978772440,"attempts":1,"value":"f665dde45894a9bdcdcce5798f06e7d1/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738978772468,"ended":1798738978794226,"attempts":1,"value":"f665dde45894a9bdcdcce5798f06e7d1/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798738978794317,"due":4952338978794321}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738978.707113}');

INSERT INTO quorate_inbox VALUES
(3,'report','periodic/report',110514989831,1798738980000,'tick','{"id":"8c614cc40da4c7d196995f2d220bd4cd","kind":"timer:tick","created_time":"2026-12-31T17:42:58.656671991Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-31T17:43:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(4,'export','export/1',1078171841343,0,NULL,'{"id":"01a2cd32a7822e558e78aed597004eb6","kind":"start","created_time":"2026-12-31T17:42:58.690109319Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,4,0,NULL,0,NULL,0),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2cd32a78ca6da9c916761e89ea22e","kind":"start","created_time":"2026-12-31T17:42:58.700146399Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2cd32a78c878cf30ac7873d4803f0","kind":"start","created_time":"2026-12-31T17:42:58.700430159Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(9,'trip','parked',483522767376,0,NULL,'{"id":"01a2cd32a78c01ee1b96eb70b876ef51","kind":"start","created_time":"2026-12-31T17:42:58.700678389Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 9132 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:110 +0x45
panic({0x10f9900?, 0x13c5420?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x379bcaadafc0, 0x379bc98744e0, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:134 +0x54b
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x10)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:62 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:160 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x1344263?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:116 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x379bc98744e0)
	github.com/quorate/quorate/actor/fleet/flow/run.go:159 +0x9d
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 9130
	github.com/quorate/quorate/actor/fleet/flow/run.go:137 +0x299
',0,0,0,0,0,'',25,'',1798738978816),
(12,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2cd32a78d76dd5c5b35be8886442a","kind":"start","created_time":"2026-12-31T17:42:58.701189249Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(13,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2cd32a7b44101574c5146bbd7d4de","kind":"start","created_time":"2026-12-31T17:42:58.740274393Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(14,'trip','sleeping',483522767360,1798739038783,'workflow','{"id":"ea26acfc3f41cb4c6e8b20c2b7041a5c","kind":"timer:workflow","created_time":"2026-12-31T17:42:58.783010822Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(15,'mail','f2504fd3cd7f02e64afaf5ce6bbad2fa',1016043220513,0,NULL,'{"id":"f2504fd3cd7f02e64afaf5ce6bbad2fa","kind":"start","created_time":"2026-12-31T17:42:58.783746623Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'trip','waiting',483522767400,4952338978795,'workflow','{"id":"3dbe52dd63157138b1e5cb5f11a24f73","kind":"timer:workflow","created_time":"2026-12-31T17:42:58.79510857Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(17,'trip','long',483522767379,4952338978929,'workflow','{"id":"dcd6e57ec199f4db93f939f4a30ac5a7","kind":"timer:workflow","created_time":"2026-12-31T17:42:58.928719213Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_checkpoints VALUES
('export/1',4,'file',0,1798738978701340,13,'"outage=true"'),
('export/1',4,'page',1,1798738978738578,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798738978706932,"ended":1798738978706933,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798738978706976,"ended":1798738978772283,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798738978772337,"ended":1798738978784414,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798738978784445,"ended":1798738978814255,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798738978814338,"ended":1798738978824399,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798738978824476,"ended":1798738978830794,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798738978830868,"ended":1798738978831381,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798738978831425,"ended":1798738978832030,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798738978832063,"ended":1798738978832414,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798738978832450,"ended":1798738978832732,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798738978832761,"ended":1798738978833027,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798738978833061,"ended":1798738978833350,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798738978833383,"ended":1798738978833650,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798738978833680,"ended":1798738978847697,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798738978847763,"ended":1798738978848134,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798738978848170,"ended":1798738978848463,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798738978848494,"ended":1798738978848767,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798738978848796,"ended":1798738978854718,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798738978854791,"ended":1798738978855250,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798738978855292,"ended":1798738978855750,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798738978855794,"ended":1798738978856064,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798738978856094,"ended":1798738978856384,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798738978856419,"ended":1798738978856691,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798738978856722,"ended":1798738978858229,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798738978858328,"ended":1798738978862892,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798738978862980,"ended":1798738978863712,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798738978863769,"ended":1798738978866188,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798738978866268,"ended":1798738978866867,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798738978866925,"ended":1798738978867367,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798738978870101,"ended":1798738978870675,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798738978870712,"ended":1798738978871038,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798738978871076,"ended":1798738978871515,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798738978871550,"ended":1798738978890594,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798738978890665,"ended":1798738978891146,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798738978891181,"ended":1798738978891666,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798738978891702,"ended":1798738978892038,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798738978915405,"ended":1798738978916133,"attempts":1,"value":"124f935070bc325b67db5d7fd224d505/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798738978916184}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798825378517,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('~00016654/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016654/609909b24b4fa2727596a0dd4942e4fc'),
('~00016654/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016655/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016655/609909b24b4fa2727596a0dd4942e4fc'),
('~00016655/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc'),
('~00016655/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016655/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016655/fa3ea9dad0bb94c43b77053a3bfd1479');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/trip/8','v2.ATSE3S5PLIVKDNLCBM3NN77DAC/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571117),
('~fleet/mail/63','v2.HM6N7XAWNMWFWNXSRHN5ZCNMJS/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571374),
('~fleet/mail/36','v2.O4GQMQ2AMJFGLSG4U4LNDCFURD/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571555),
('~fleet/mail/44','v2.RNSKJEEVL2K6SSBFT3J23N7YZ2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571555),
('~fleet/trip/11','v2.O4EAP532HGI5VDAUYNB6NWJKLU/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571555),
('~fleet/trip/12','v2.DQKK5NUULI6KCE65HHLBIRR3IB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571555),
('~fleet/trip/13','v2.5UQMC5WPHLXSKUGZ5KJGLF7DTR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571555),
('~fleet/trip/27','v2.4WIU2EA3K3F44Y2DNCQNWFLRYH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571555),
('~fleet/trip/7','v2.IRSDCSOQZYBSUSJ4L7B3D6FDHI/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571555),
('~fleet/trip/0','v2.YZUJVOX3HBOTQYP6IRQWLHWP25/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/1','v2.WYMJUYW5GDBRRMVTBA3UJF6LN7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/10','v2.5AZINGPPYM26ZX3P3FQRNKWOTS/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/14','v2.JNYRYHYIMW44RBON7M4SUUORIK/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/15','v2.YQFWD7SKIVKKRWGI4Y3UAKHQNC/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/19','v2.GR6F4TNQYKSDIPTTPOBCP5J3KF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/2','v2.MCNLQF5D4SUAMBBXMFGSHKICOR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/20','v2.7OLEFHY7TKOIVGE6G7B5CA53EB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/26','v2.2X6ZOJURJWDTTRLDVLBCQ6EBVM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/28','v2.I5YM3UWDEIMZGPWNYJQSLN673W/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/29','v2.CJ74MI7U3ITY6M5GZ5TGEYPQ4Y/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/3','v2.5RXUNB757OQO6KFXKEXITRHRHJ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/31','v2.O5EYI7J2F2G3Q3JMKNWXTFB77O/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/32','v2.LYDYX66YHMNBAVA3GOCHSP76GH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/33','v2.3UYEXHNX2QE5WQJYXROXSMQGAK/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/34','v2.K7NBE5P2FYXUKCZTLNSBZI64I7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/36','v2.O3UWT2BUNULVTH7URSISOWNJWM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/38','v2.4OUP4XGLZLRSFZ2FPV7W2ZRJ6F/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/4','v2.O6F7NKVRV3536FBBKZIBZZDFJT/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/40','v2.72T3EPAZXLFOPUNWGERULTHQG2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/43','v2.5GLIVGLWFCVGT27GK4ZR7GG33U/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/44','v2.BAO7LE3F7H2TY2YREODHKY3DIY/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/46','v2.KU732JIPBFUFFAZJ2EABD5PXEE/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/47','v2.AL4G66EPQPDC7P2SYF4PG476E5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/48','v2.AMA5JGQUZXQGK2YC4CQHJEDCL7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/49','v2.IWRUJ5LIOEKDXA2R6RJOQC7SEY/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/50','v2.JWP6LDCTQP7IZVOQIB2DX5WU6S/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/51','v2.ESDCM7LDNB2CHBWLZS5KEDFF2Q/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/52','v2.J6EOJQ23LH3KQOC7N4FANTYQ3A/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/54','v2.3XL2TQHHOZAUCM5LOLGTEWVWEP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/57','v2.GJLEPYJBBSWVIIE7YTNLW2I4MV/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/58','v2.SASFAL5XG3C3UBMSR7UTCJX7FD/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/59','v2.6KTMIF2BNUAOPNKBUBFMR4ENE3/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/trip/9','v2.CT3SUGIJSPHHFHCFXM44IIXOEG/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993571884),
('~fleet/export/0','v2.3ZHDJ4SR4F4ENDVP7AQPW5G2HZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/1','v2.XPO6ZVYSAY5SKJIGZRT3HXWTQP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/10','v2.7RLKOWUH67VLSTZKOB5OFTWMOD/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/11','v2.5PT54NHHLDCN7XZPHMGNXPLCTQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/12','v2.GJ3FYSPDGC4COG6HX5JONBSSEZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/13','v2.F5DJ5JLKNNOBT4OCB3ZIWGQDFS/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/14','v2.FPDZ7IDHW35YPEJ7OSUL5CNQ3M/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/15','v2.LKVUZQN2F2MWK4BNVU2VOZMC6F/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/16','v2.7CGQBJWMXNUIA7BTWLBAZUHX44/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/17','v2.CKD5RHG6JHGI7TWBY7DOI7JY3S/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/18','v2.JZDZ6Q2A4EMWET56SKEXKIMZGK/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/19','v2.YIIJK26P5CD7DP56ED3DIBD3NM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/2','v2.YV23UHRQ7PG6WD6QWCO7CJXUQL/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/20','v2.H7THSQR7PI6X4YNWG62ICCLVNE/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/21','v2.TK5SXN3MOTW3ZSORK2RUNYAO2L/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/22','v2.75FLEINELZILSIPODG4QOJEYCY/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/23','v2.LVGK3VNHTNPGLVGX3VXWGREF5Z/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/24','v2.PZTTGS3F36WEV65XGNE72IB7U7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/25','v2.5VAMHFW5IXOPXCBGBG3MIQ7XQH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/26','v2.BV2MKLTMJ6O4IBQTNMHQXN6DVR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/27','v2.3FR6OITJ3BY5V5NFB6JDNYVP5D/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/28','v2.X26LFKQ7LM5EOWTHI6A4Z4CFP4/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/29','v2.47B2IZ6DFIG43OTRNMQU5DQ4LI/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/3','v2.K6TUIWWYIWXHJEY6IGLWONF5YM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/30','v2.72SFCNANWHPODDEWDL4TVPMYE2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/31','v2.JJZZKMZQ4RJSPYICUXS2FIIKMU/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/32','v2.3I6DIZW56NQDWGOXE6U5NSAJCS/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/33','v2.EFDOK44QV2UAEFEJEDB6FQ4UDH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/34','v2.IEEXJ2DWUTF2P5NR55BWY6IXLL/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/35','v2.OTH2ZHKW3E7PAWD5RYCVWSMZB4/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/36','v2.SFCXAVGXVG3N3KZIENU3NLSMWN/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/37','v2.54DTGYQT6JUAG4KV53CLMVN4LA/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/38','v2.LTI3FK3HRRVLWDLCNWEVDWKTQE/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/39','v2.HBVUFJIUCF37BBXDAQXHTA7BOZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/4','v2.WZ7ILSRQLZQLHAHCGCF6Z3AKLO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/40','v2.SAVFRECSXR4E3NPOA3KQJ3QVDX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/41','v2.6DL5TAUA2TOUHLBUEY3P76AFPY/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/42','v2.T4D7TST5K32HPFV5WTPYDJFFT3/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/43','v2.5465DZCBLTWJSNYEIU6VFGXEKC/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/44','v2.MLJH7NVSWCHDDGXVLJJQIT3YVR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/45','v2.6TCUTKH5YEG4QGFZCYRVHRFR7L/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/46','v2.4FXBRKBHD6ZA4IKZPIFKJ36QUK/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/47','v2.XGS626RBWBMHUWFEBWY5BJQBPP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/48','v2.RZG5K4WROKFH2F5CMNLAL4INLP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/49','v2.CAKKTATW5472GPXKBZPGT62ICB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/5','v2.X4V2UIS5PS3CDSAAHF7LDH4KS2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/50','v2.F4ZT7XQUAOLPB3JGWPK3DBZDQO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/51','v2.6SO6YL3PI2GA3X2C5J2O5EHKEN/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/52','v2.J23JAQU3R3HEMZ6MPD7UPWLOOF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/53','v2.DNF3CC3FR5VLBLSJ3SGCR5PGEG/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/54','v2.TZIVXO4EUBOWXA2ZDTA3WH7H47/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/55','v2.MWSTROE2DQJU3IRPDFU4UB3U5Z/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/56','v2.YYSD6M23LI23AVKHZT4MZVOZYX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/57','v2.M2GU5UUW75PYL2SNHOMADCP3TO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/58','v2.7HU2NPGU7MPDFX3OY57GT4FV6D/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/59','v2.3TG2SJ3EWS2T7ATNPWKFC4HQYH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/6','v2.WRY6YCSF773DDV7TGXO3LGTVFB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/60','v2.ATUYVINUG2DJ4ONR7H2HQPSWAE/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/61','v2.JTT6HPKYTPGSVCOTSMLRSJS5MR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/62','v2.B3N7PUYIKV5PVGYAAEA4K7ELU4/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/63','v2.K46WOVVL5CFSTBTV4NZI6NKXLF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/7','v2.BR2R2K7CTZ2V3SU3Y27I7NW6CR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/8','v2.72TQCM4ZSM4NGNE6BCSAT2DGWQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/export/9','v2.WB6KLVFV25HUJZTIXEBDWRU335/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/0','v2.323Q6OIZ2HNLDCXY2LHAQOX72F/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/1','v2.GAJT6OAT2X53LPBLDUA7NWSCC7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/10','v2.MBRX6B5SEPIGGL3IKOLIJSVKTQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/11','v2.TTQEQGXFPB4CIGEFANHWOEGWC2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/12','v2.KT3ZFFKICWDYOEJ6UWSHBBXS5O/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/13','v2.24GJLULOG2ZULZPOKME67T36Q2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/14','v2.SZM5UEIXRWEAOGWCTS3WL6LDMN/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/15','v2.X4LPWJTCL27O5S753ADJFT4B6C/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/16','v2.QMZJILVDDAC23BN57AAS3MYJIC/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/17','v2.YKIGT3L3H7LM75SN6T533GBMGM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/18','v2.4NPH6HT6OKYX5ABVHLHAFVXRM3/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/19','v2.TCOMD4QMDCXZN4MOECHZKJCKOF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/2','v2.ANXA6GLWPT2LWLJCFZQ7UIJPFW/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/20','v2.5FMIAZXDE7ZGDRJW2GAUQKXKIW/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/21','v2.SPOP7CYKGVFIPCH4NUPP5FN5LE/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/22','v2.TAZNN2H337ZHKJZKCJWKHKGYYG/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/23','v2.5DRXZ6G7R4ETBQUNCYZAFLZQ6B/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/24','v2.AUDOYLSRPBEG3KKZB74WIG6B7P/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/25','v2.674FW5OUCMYSKHHF3FO63BL5BH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/26','v2.4EE7I2556X3KPSNX3PMGWJYYLH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/27','v2.MI6MB4KKXJ3U3KZRPPDWFGDRTO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/28','v2.VYUXCG2XIXH3DY57DPD5I4SMSR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/29','v2.YS6RSQO5XQJFVJOVZHTMEOTZXX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/3','v2.5V2G477BCIGA77MOLXMPMSR4SW/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/30','v2.W5OHZL4VN5OXLFMCMNLWC567PO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/31','v2.S53UDS3V2FYOMXWC6GSSFL3OMC/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/32','v2.7X6LV3BVTLHQB5JH7KDPAS45KO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/33','v2.2ZFCOAFENHIUCLVVCYUYB5LMKH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/34','v2.7UXU65AEWQMFXOY3CZKGMG7EPY/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/35','v2.RV3FZ74GKA3NV24RJ7DQULBRL6/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/37','v2.ZBP27VBZJJ65FCDNFYMZY2KJ5A/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/38','v2.YP5VWLW2CTTMKQOJCNHJ7DG3TE/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/39','v2.VYFZIZH2HZZAQHLCXM7UKEVJAA/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/4','v2.ZX3B3M433J7A5EFBYHDGKS7FCO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/40','v2.WFPNLLOKRSENOAFRYG6PQWKUDZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/41','v2.YIGZ77ZTBZURAOI6E5R4MMRJNQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/42','v2.XOUK2IUOXOKR2DVYBWLNOUPLL2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/43','v2.ETOPTZKQ7ZKCLH5E5SQGHMEAIM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/45','v2.IXPJNYAHW5FAHLOPQIJZIIWW3F/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/46','v2.QPNYMYQR4E7PORIKNC2XQZFNWT/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/47','v2.YNWGVJAIGWPSOVJB4PNN4EURAA/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/48','v2.3CS4YX4QTTVHU3G2PTPUT2M6QB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/49','v2.HVESWLJZGSRFZWO2GGFRD3AKNX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/5','v2.LRI7L5RHQSIACXW6OF6ZHE2NT4/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/50','v2.BBXDHSIT6HSGHACOCIQ4C5FRQC/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/51','v2.4JRZH6JPFKAUBOXR7YUHHY2OLD/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/52','v2.O23NQTNWLZVPOIBMXPDRHRH57R/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/53','v2.WBSHMX5UYPVQ3Y4VXASZCPJBKF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/54','v2.NBATZ2KRZW65G4GDRYBLDICZBK/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/55','v2.MXCEV2WJX2WTQD23IAV3EIUDER/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/56','v2.TYDF2WVQU42CDYO2767JZHLMYO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/57','v2.PURKZCU3SM24CMIX4OIOFTI4II/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/58','v2.EM2VKL3ZRJ5N46TPCJEAYTTIDJ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/59','v2.EEOM7Z2MCNVBZV57EBVN5ZA4WU/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/6','v2.LIDZHK6N7UI6FH3ZHWRAY5SKTN/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/60','v2.TX6JUGTEY7D4JZBZ7SAAOFN2VZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/61','v2.A6VP4SL2Z6UN5BEMKKMEED5XAD/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/62','v2.N6RM4OMKAUKYATUQCFLXU7GJVK/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/7','v2.YBQ3THOCPZGIJF764ILYUDY5FN/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/8','v2.3QCZETDALFCNUZYYOI5IIIYXJT/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/mail/9','v2.WGDY4V75KPKUXPIB2IYIRULTW5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/0','v2.NOOBWUKKZQFMCUF7YT5JI322UW/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/1','v2.ESNELEMTDUU6MRBLEOJWKXDGIP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/10','v2.OSBJFXXIRGS6UDW4WPRWUQAIWR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/11','v2.24MS76A6J4MTFW2BRSB7CB3KC4/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/12','v2.WV6MBW54FBXXHBX22CSCSWSZQU/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/13','v2.YKUWGJDLPT6EMZYECQT243JD77/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/14','v2.CW2HCOZV7TD5KZ24RGK5F64TEW/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/15','v2.U6KB5BVFPUFSQ3L6AUAFCP5T57/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/16','v2.ET44BU32EWA7EKE46EHCVTC2SS/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/17','v2.XQ7EPHTTESKFELTX5S2YBEH5WJ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/18','v2.MHOCA6TSQI3OVOFTVGUMUQPVC4/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/19','v2.CTJNQ5KQ5LHNZHKJW562JSWQPK/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/2','v2.K573LGNWHCFTYCZJVBDVJFENIK/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/20','v2.CRJUTXPQRRZGCAP56WIQ6FCNVB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/21','v2.QHFTRUBU6EOYOUSK5PXQDQPWW6/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/22','v2.EQFOY7ZY74VBJHREFQRSB5RCK7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/23','v2.4AIHBT67I3E6RVMFGXM22YRJMI/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/24','v2.3YXYWGVZACDCMF55WKORQSNZVF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/25','v2.R7O6QHNONQX67HRZDAEDMWWHWN/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/26','v2.AJGLCV3PATMS5RLHZO7JVA4HME/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/27','v2.HDZCNSLUJJPJUZIYNOY4DFHYG3/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/28','v2.5P7QUIME57SIL4TQ5MGNNGCABQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/29','v2.LO5VJ5DCO2UC762VAG4UIMUSAM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/3','v2.VPD3NX4VQAAF3I2BFII44X4A6I/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/30','v2.7763NLJ5C5P3DMBT4ZQVYUFGPN/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/31','v2.HJ72PYJ7YQ46JWCKV4TK5DXFLX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/32','v2.A5N7H3RQB4GNVAFCR4QBUBJFTM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/33','v2.CTLC3O24W5YUFI36OU5A34HPE7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/34','v2.H2USE2SSYQORVTL27L7AKJOSGM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/35','v2.6RC2W4DF6TEO53H562OPCMKW4A/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/36','v2.IG4JMLVHLJWAKGLTWLCGI2JDYX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/37','v2.EBZYLHCVRSNIX4JYQEZU5S3FTN/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/38','v2.B5I5IXW6WECOW6GHTD2RPD3WOF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/39','v2.4UAREPPOE4RSVDLQMXYLRR2GGI/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/4','v2.TJAMEJZPXVNJCKMZGI4JIU7REB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/40','v2.W3QA65JK7NUV2AHVBUA6J5XNVX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/41','v2.7O6QOA2HOPQR4IB5VCH34HLSZD/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/42','v2.FDZIM7SH345QOT7RJSWNMANV27/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/43','v2.DUR77WOKQBX5JP5WKUKE6GIYM6/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/44','v2.EMVEIIZU2IKHIBCRKPNN6CLIOU/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/45','v2.DSHCIFBZKXMD4TODCRODEOBOVX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/46','v2.V2VZSL6BX6Y6RYPR6EPJKHLW7W/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/47','v2.YU3GCFGL6SU7MKB7JIJNQ4M7W7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/48','v2.VN2F6O2DOZC7XQRS26I3SVCCPP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/49','v2.ND3MXUV74SUEXQBSRJJQ5C34HS/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/5','v2.6NEPCR25LWLJBXNIOYHXF6TOJ6/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/50','v2.3HAGLH2RSDD7N2ZEDVB7HSCMSP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/51','v2.AH3NA4AC4EJ7U7DQGULRJGKGX5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/52','v2.5JSV5URS5BYAJQJEI3GEFA27JD/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/53','v2.ASIYSKZAISL6EH7PRGNVJ5QUGS/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/54','v2.HASISRZ5PMIM34CYZPZPOJBSYO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/55','v2.EWIHWEE3UUF7XLDTUCABW3YTVP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/56','v2.R3SVXOPAMBTDT5MUH32H52CMRG/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/57','v2.2LVMBHF56TEQMPFDH2DEPY66LX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/58','v2.XIOZQS2TECND23YEE3OT5LUG4Y/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/59','v2.AUNJIAF2O6HRMPJE7VZWHBE46F/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/6','v2.YQAGEJFIRTHGMIZO27X5BDMMC5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/60','v2.6QOAZXOCW64G65YGIOJG2CAUFT/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/61','v2.FNOZDKQDZERFIQNIZPOJAU5NOZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/62','v2.F5I7T3FOB2QEQECWMNXIL2JUXF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/63','v2.6BTHWYYEXNMJ3E6ZH26JGNE2B5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/7','v2.NPNPSJRK6W2HBSHQPC7GHDFZBL/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/8','v2.IOCUEGBSOBJWSA6GPTDN7LRSHJ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/price/9','v2.XTIGTXJY7O4BUSHZABAAR7WRR7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/0','v2.P2DTKOWX5BTKMTHNT6EKSR3P57/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/1','v2.77DZFAGWHIQ3FL7WU63B6BZ4R2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/10','v2.SC4KSWERV2DZLH54TRX4SLE4CI/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/11','v2.BF7QMOPSHELAEGTSFYLQLEUCOZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/12','v2.24NH3EXUIOHOTZWPFVY4C7ICNG/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/13','v2.D6IN4WZRCCKHHIF3O2Z76W4CR5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/14','v2.6HXLGP7OTOBGCPJLTPTSSTINTA/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/16','v2.MPNMBUVZB3YF7VSAE4DGY74UMX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/17','v2.4HQYT7QJGM4KIK433GQ5OQZLSB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/18','v2.QPTCCZP6V42W3VGSFNHQP7TXVP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/19','v2.RJUUFSMT5PQ2G5QKLVADE2THCZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/2','v2.U7W6EMBHMEBZ25TK3KLGQPMTTV/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/20','v2.CEO3T5F26RIJYDKY52ZWXZRZBR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/21','v2.BM4R6ZOF53BRS4HWFPMYLWYELI/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/22','v2.M5FRXRAZPPWYHKYAMXREIIQ6QW/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/23','v2.GODI54PDJGMALFEJD4UDO76CTO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/24','v2.KNCUGH7JGXLLZHTP5RS5YRBRTH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/25','v2.LOYAAOLWJBCUIS44GETZWA664X/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/27','v2.KP6Y3LMVCWFLE4STP3AZ4HOR7A/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/28','v2.Z32VWG7DQCO53JWK6L6QNAGWWR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/29','v2.UC44S2HUWWSZ3HKUEDTUJ5UILG/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/3','v2.IQH2NTGNNBBC3ZPVYLOEIFATF4/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/30','v2.5E5DIVWBXTJSJEGCGFKN7JCQUA/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/31','v2.FA3CA5HPCYHHOCIM7XCW5VGJ4K/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/32','v2.TMFCRYDTAEOQCW6TOWOCSITLR6/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/33','v2.DQ7HWW3S7NJN7YLQHJWF5LCBEX/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/34','v2.WD5RCNLRZHPZI7ZW5MQ337CYSQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/35','v2.K7XKSLAKCXGWXDKMKA23KHLZPB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/37','v2.IUCTTXNDEMRKPOC4MRXY4EQYBA/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/38','v2.2VEO2DRTUDVHYK5KUM3TLBKJC3/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/39','v2.JSFTRTYT3QTBK543AS4H7MRNJL/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/4','v2.H6ADDKTAKGAXRIRH2QU4URTROC/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/41','v2.ARVVDSIK72MC7XRJZWU3OTTMLA/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/42','v2.SJDXXMVRY3TETPBINAJES5BXG5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/43','v2.3M4IISYOL2RCTP7DAT4XAOZSYF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/44','v2.EJ7WUTBS7F7LG52IABYV7BKK2Z/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/45','v2.OKUU5G2P4JQM2FVR46QR5HJUMV/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/46','v2.BK3NLZ2LMJRU4QB4YJQ2TSKFKH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/47','v2.VIJSY7DRCKDM2NHYQB5ESCSR3Q/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/48','v2.X4HNKMKAW5EY2RD33CQD2WP2FG/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/49','v2.B7KO4L44EV6M3A5VFVMCOPEUWB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/5','v2.4HJEOZIH5732FQYPTOZKO2LIR5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/50','v2.ZTJEVYYV3NYQGTAAUNXLJYGAXG/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/51','v2.KXQLIVLPY5XWXXAZWZUHHVM5DE/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/52','v2.TVZGN66WJKRNW3H5Y7DSLHEN3A/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/53','v2.3PVUC5SIHN3IVUULZ3UFXODGZ7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/54','v2.5DE5NHRNEGQE545YLKJIYIVEQF/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/55','v2.7HHZJHY6MJQ6UEVDQ2SIJYJOCO/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/57','v2.JWBOBF2TSDO3V5KVXKRLV456XG/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/58','v2.PV3ZPZTZXMWRCLZSTZPFW35JZZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/59','v2.N6NAYI4MXLRDJ3ZTUIZUHPKLXD/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/6','v2.57ZUU6JMIYYFQRIGIQZDO5MU5G/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/60','v2.KCHZIJ4AAMNXYY2XYAJESQRHQL/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/62','v2.7ON6UNVPPJBWNCLRA3Y62U6SPH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/63','v2.OIMNLXWM4273NKC6R3ED3XM7S7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/7','v2.HOEMYQWHPWSFDCWXUQTQCQSVO3/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/8','v2.7DH7TJDOX2QRPQDPDXWZPYB77C/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/9','v2.GSOUWAIGAD5PFO7XD7N3GKF7VQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/16','v2.YUX6FDPBPIBRP2GMQSUZK7FTW3/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/17','v2.D2ZC3FTKBBRY6FFHQNBJHOQ6SQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/18','v2.RSRTARGOZIJ6YEVHWXRJWURMDM/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/21','v2.GFFAQWYLWMI4EADMZOOIUSRCOZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/22','v2.Q5FPMMT3IXSIXBFQDURAX5PPR4/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/23','v2.FAANZPBTD562EL6SJ2XHQDBGCZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/24','v2.PMKTDTEX4SORXLNRXVHZBIS2DZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/25','v2.TBLB2BOTB7JPGWR5KVIMBCV5P6/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/30','v2.5SFZDRP3Z3NNDBBKIA5GZZBV4E/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/35','v2.STG3JUZN6SWBA5AS2J3VZ6VQHT/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/37','v2.3SHEAQVEMNP3NC23IXYTTWSQD7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/39','v2.5BTDOKQEDS5NVPO3L76ZT56RBH/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/41','v2.X2Q6AXLZNT32EQ7735VJIBC7LI/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/42','v2.5GAK56IFL6A4KXFWCYRRBTGXFQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/45','v2.C6GYJD2ASWBOGGNMDE2PGMSWBW/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/5','v2.RTLR5JAFRHZ7PYAHEI6II6EKRT/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/53','v2.5RFMNDPJHE55IF3ES7FVCX77MB/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/55','v2.VJ5Y3I6YFKUQQAZTL5T7PTJYOP/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/56','v2.4QB7VPELHLTQYMMFY5NV6QDEIS/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/6','v2.EJL7RCQRO4SIZ7X2FMKKH3R3D5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/60','v2.4NFBTGZ4E6356MT6BXJAJXNUY2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/61','v2.3ULETI52R2HTAGG4FJRCITHWA5/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/62','v2.5DW66DYMPUAWXHFTWU4YKEVCNZ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/trip/63','v2.KIMS6TTLB4K2T3KGAGSE5WXOK7/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993594458),
('~fleet/report/15','v2.VYG22A27S2ZQEW7YXRAYYHCFI4/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993628649),
('~fleet/report/26','v2.UEZH4U4QVDGEGXDLWYMGVSGLRR/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993628649),
('~fleet/report/36','v2.7CUIVKYYV73YI4RHSCFI2PJRKK/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993628649),
('~fleet/report/40','v2.YISZEDBFUWL3DYMTN5CSQME3WQ/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993628649),
('~fleet/report/56','v2.UQOTGSJSSLMDLVC2KSE252EJX2/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993628649),
('~fleet/report/61','v2.NNJM536RA4CT4N4V6L3JLFUI2H/v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993628649),
('fleet/permits/0','v2.XXFYDLR4476M3W3QUZBWRKXEFA@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738993738861);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.2EFYFSEMQ7F33R6ICNB3644JDE+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738993552045,0),
('~fleet/mail','r','v2.D7AGVTQP7LC2OCILA7IA4LJGXK+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738993552712,0),
('~fleet/trip','r','v2.Y5R6XCQH6POMO6R7AYILXQYVUN+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738993553190,0),
('~fleet/report','r','v2.OYFD74GRGP7BWZ2WH2KTXDIRFN+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738993553374,0),
('~fleet/price','r','v2.Q3PTVKKHVLTXTPDHI554J7BJDR+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738993553497,0),
('~fleet/export','r','v2.SNFK7BNISCFKBPCZKRLBUHUOIK+a-7-8-2owlralbfh3mz~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738993553607,0);

INSERT INTO quorate_cache VALUES
('~retention','job/export','keep 0 through 0 history 0 unrecorded false',4952338978614710,4952338978614710,0,0,1798738978614710),
('~retention','job/mail','keep 0 through 0 history 0 unrecorded false',4952338978617028,4952338978617028,0,0,1798738978617028),
('~retention','job/price','keep 0 through 0 history 0 unrecorded false',4952338978632624,4952338978632624,0,0,1798738978632624);

INSERT INTO quorate_permits VALUES
('mail','running by group','acme','01a2cd32a7b3f07eda747cc187dfbb20','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798738978739503000}],"limit":1}',1798739578739503),
('mail','rate per 1s by group','acme','01a2cd32a7b4226942d1f9f3cc57dad3','{"next":1798738978700039000,"interval":10000000}',1798738978740039),
('mail','running by group','.','01a2cd32a7ee28ebe3fb2550f03ae514','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798738978798671000}],"limit":1}',1798739578798671),
('mail','rate per 1s by group','.','01a2cd32a7ee4a3381369796a0859c9a','{"next":1798738978758944000,"interval":10000000}',1798738978798944);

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

CREATE TRIGGER quorate_others_updated AFTER UPDATE ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET quorate_listed=version,(quorate_created,quorate_moved,quorate_list,quorate_summary)=(SELECT CASE WHEN quorate_created=0 AND created BETWEEN 0 AND 1e11 THEN CAST(created*1000000 AS INTEGER) ELSE quorate_created END,CASE WHEN new.quorate_listed<0 AND quorate_moved>0 THEN quorate_moved WHEN moved BETWEEN 0 AND 1e11 THEN CAST(moved*1000000 AS INTEGER) WHEN moved IS NULL AND status IN ('DONE','CANCELLED','FAILED') AND status=rtrim(quorate_list,'+') THEN quorate_moved ELSE 0 END,CASE WHEN status IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN status ELSE '' END||CASE WHEN parent<>'' THEN '+' ELSE '' END,json_array(json_extract(j,'$.outcome'),json_extract(j,'$.active_path'),parent,substr(json_extract(j,'$.error'),1,200)) FROM (SELECT j,json_extract(j,'$.status') AS status,json_extract(j,'$.parent_id') AS parent,json_extract(j,'$.created_at') AS created,nullif(json_extract(j,CASE WHEN json_extract(j,'$.status') IN ('DONE','CANCELLED','FAILED') THEN '$.finished_at' ELSE '$.updated_at' END),1) AS moved FROM (SELECT CASE WHEN json_valid(data) THEN data END AS j) LIMIT 1 OFFSET 0)) WHERE id=new.id; DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error'); INSERT INTO quorate_labels(execution_id,name,value) SELECT e.id,CASE s.key WHEN 2 THEN '.parent' WHEN 3 THEN '.error' ELSE '.changed:'||definition_id END,CASE WHEN s.key THEN s.value ELSE version END FROM executions e CROSS JOIN json_each(quorate_summary) s WHERE e.id=new.id AND CASE WHEN s.key THEN s.key>1 AND s.value<>'' ELSE commit_token<>'' AND new.quorate_listed>0 AND quorate_list<>new.quorate_list END ON CONFLICT(execution_id,name) DO UPDATE SET value=excluded.value; END;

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

CREATE VIEW quorate_jobs AS WITH quorate_clock AS(SELECT(strftime ('%J','n'||'ow')-2440587.5)*86400000 millis,',until='||strftime ('%Y-%m-%dT%H:%M:%SZ','n'||'ow')until)SELECT id,definition,CAST(state AS TEXT)state,(SELECT CASE WHEN instr(p,'[{"$value":')=1 AND json_remove(p,'$[0].$value')='[{},null]' THEN substr(p,12,length(p)-18)ELSE substr(p,2,length(p)-7)END FROM(SELECT input p))input,(SELECT CASE WHEN instr(p,'[{"$value":')=1 AND json_remove(p,'$[0].$value')='[{},null]' THEN substr(p,12,length(p)-18)ELSE substr(p,2,length(p)-7)END FROM(SELECT result p))result,error,attempts,attempts_left,sent_at,next_attempt_at,finished_at FROM(SELECT execution_id id,definition_id definition,state,CASE WHEN json_type(j,'$.data')NOTNULL THEN json_extract(j,'$.data','$[0]')END input,NULL result,CASE WHEN exhausted_after>0 THEN exhausted_by WHEN attempts+parked>0 THEN nullif(substr(error||'',1,length(error)-ifnull(length(note)+1,0)),'')END error,CASE WHEN exhausted_after>0 THEN exhausted_after ELSE attempts END attempts,CASE WHEN exhausted_after>0 OR parked=1 THEN 0 WHEN max_attempts>attempts THEN max_attempts-attempts END attempts_left,CASE WHEN slot<0 AND arrived>0 THEN strftime ('%Y-%m-%dT%H:%M:%fZ',arrived/1e3,'unixepoch')ELSE strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.created_time'))END sent_at,CASE WHEN state IN('scheduled','retrying')THEN strftime ('%Y-%m-%dT%H:%M:%fZ',CASE WHEN retry_at>0 THEN retry_at WHEN due>2 THEN due END/1e3,'unixepoch')END next_attempt_at,NULL finished_at FROM(SELECT CASE WHEN json_valid(CAST(event AS TEXT))THEN CAST(event AS TEXT)END j,CASE WHEN instr(error,'running since ')>0 THEN(SELECT l FROM(SELECT substr(error,length(rtrim(error,replace(error,char(10),'')))+1)AS l)WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT(l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *'))END note,*FROM(SELECT 'parked' state,*FROM quorate_inbox WHERE parked-0=1 UNION ALL SELECT 'scheduled',*FROM quorate_inbox UNION ALL SELECT 'queued',*FROM quorate_inbox UNION ALL SELECT 'running',*FROM quorate_inbox UNION ALL SELECT 'retrying',*FROM quorate_inbox))q WHERE name IS NULL AND instr(event,'"start"')>0 AND CASE state WHEN CASE WHEN parked=1 THEN 'parked' WHEN note NOTNULL AND(substr(q.error,-27)<',until=' OR substr(q.error,-27)>=(SELECT until FROM quorate_clock))THEN 'running' WHEN attempts>0 THEN 'retrying' WHEN max(due,retry_at)>(SELECT millis FROM quorate_clock)THEN 'scheduled' ELSE 'queued' END THEN CASE WHEN slot>=0 AND instr(event,',"kind":"start",')BETWEEN 1 AND instr(substr(event,2,200),'{')THEN 1 ELSE json_extract(j,'$.kind')='start' END END AND NOT EXISTS(SELECT 1 FROM(SELECT CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j,rtrim(quorate_list,'+')IN('DONE','FAILED','CANCELLED')ended FROM executions WHERE id=q.execution_id)e WHERE seq<=json_extract(e.j,'$.history.withdrawn_up_to')AND(exhausted_after<1 OR e.ended OR json_extract(e.j,'$.history.last_failure')ISNULL)OR CASE WHEN ended THEN NOT ifnull(json_extract(e.j,'$.history.quorate_reusable'),json_extract(e.j,'$.history.withdrawn_up_to'))NOTNULL ELSE json_extract(j,'$.history.quorate_workflow')NOTNULL END)UNION ALL SELECT id,definition_id,state,CASE WHEN is_run THEN ifnull(CASE WHEN json_type(j,'$.history.quorate_journal."0".value')NOTNULL THEN json_extract(j,'$.history.quorate_journal."0".value','$[0]')END,(SELECT CASE WHEN json_type(j,'$.value')NOTNULL THEN json_extract(j,'$.value','$[0]')END FROM(SELECT CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j FROM quorate_journal WHERE execution_id=e.id AND place=0)))ELSE CASE WHEN json_type(j,'$.history.quorate_job.input')NOTNULL THEN json_extract(j,'$.history.quorate_job.input','$[0]')END END,CASE state WHEN 'done' THEN CASE WHEN json_type(j,'$.context')NOTNULL THEN json_extract(j,'$.context','$[0]')END END,coalesce(nullif(json_extract(j,'$.error'),''),json_extract(j,'$.history.quorate_job.errors[#-1]'),CASE state WHEN 'retrying' THEN nullif(turn_error,'')END),json_extract(j,'$.history.quorate_job.attempts'),NULL,ifnull(strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.history.quorate_job.sent')/1e3,'unixepoch'),strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.created_at')/1,'unixepoch')),NULL,CASE WHEN ended THEN strftime ('%Y-%m-%dT%H:%M:%fZ',nullif(quorate_moved,0)/1e6,'unixepoch')END FROM(SELECT CASE WHEN instr(data,'"quorate_workflow"')THEN json_extract(j,'$.history.quorate_workflow')END NOTNULL is_run,(SELECT ifnull(substr(error||'',1,length(error)-ifnull(length(note)+1,0)),'')FROM(SELECT CASE WHEN instr(error,'running since ')>0 THEN(SELECT l FROM(SELECT substr(error,length(rtrim(error,replace(error,char(10),'')))+1)AS l)WHERE l GLOB 'running since [0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9]Z in process [0-9]* on *' AND NOT(l GLOB '* on * *' OR l GLOB '* process *[^0-9]* on *'))END note,*FROM quorate_inbox)q WHERE execution_id=e.id AND definition_id||''=e.definition_id AND retry_at>0 AND parked=0 AND attempts>0 AND NOT(note NOTNULL AND(substr(q.error,-27)<',until=' OR substr(q.error,-27)>=(SELECT until FROM quorate_clock)))AND(seq<=json_extract(e.j,'$.history.withdrawn_up_to')AND(exhausted_after<1 OR e.ended OR json_extract(e.j,'$.history.last_failure')ISNULL))IS NOT 1)turn_error,*FROM(SELECT CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j,state IN('done','failed','cancelled')ended,*FROM(SELECT 'done' state,*FROM executions WHERE quorate_list BETWEEN 'DONE' AND 'DONE+' UNION ALL SELECT 'failed',*FROM executions WHERE quorate_list BETWEEN 'FAILED' AND 'FAILED+' UNION ALL SELECT 'cancelled',*FROM executions WHERE quorate_list BETWEEN 'CANCELLED' AND 'CANCELLED+' UNION ALL SELECT 'parked',*FROM executions WHERE quorate_list BETWEEN 'SUSPENDED' AND 'SUSPENDED+' UNION ALL SELECT 'suspended',*FROM executions WHERE quorate_list BETWEEN 'SUSPENDED' AND 'SUSPENDED+' UNION ALL SELECT 'retrying',*FROM executions WHERE quorate_list IN('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+')UNION ALL SELECT 'running',*FROM executions WHERE quorate_list IN('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+')))e)e WHERE CASE WHEN NOT ended THEN CASE WHEN is_run THEN state=CASE WHEN state IN('parked','suspended')THEN CASE WHEN json_extract(j,'$.history.halted_by')ISNULL THEN 'suspended' ELSE 'parked' END WHEN json_valid(quorate_summary)AND json_extract(quorate_summary,'$[1]')LIKE '%;is=retrying;%;v='||version OR turn_error NOTNULL THEN 'retrying' ELSE 'running' END END WHEN instr(data,'"quorate_reusable"')AND json_extract(j,'$.history.quorate_reusable')NOTNULL OR state='cancelled' AND json_extract(j,'$.context')='{}' OR is_run THEN NOT EXISTS(SELECT 1 FROM(SELECT json_extract(j,'$.created_time')sent,*FROM(SELECT CASE WHEN json_valid(CAST(event AS TEXT))THEN CAST(event AS TEXT)END j,*FROM quorate_inbox))q WHERE execution_id=e.id AND definition_id||''=e.definition_id AND name IS NULL AND instr(event,'"start"')>0 AND CASE WHEN slot>=0 AND instr(event,',"kind":"start",')BETWEEN 1 AND instr(substr(event,2,200),'{')THEN 1 ELSE json_extract(j,'$.kind')='start' END AND(seq<=json_extract(e.j,'$.history.withdrawn_up_to'))IS NOT 1 AND CASE WHEN NOT ifnull(json_extract(e.j,'$.history.quorate_reusable'),json_extract(e.j,'$.history.withdrawn_up_to'))NOTNULL THEN 0 WHEN parked=0 OR seq>=json_extract(e.j,'$.history.parked_from')THEN 1 ELSE json_extract(e.j,'$.created_at')+0.000002<=CASE WHEN slot<0 AND arrived>0 THEN arrived/1e3 ELSE round((strftime ('%s',sent)-substr(sent,18))/60.0)*60+substr(sent,18)END END)END);

CREATE VIEW quorate_demand AS WITH RECURSIVE clock AS(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)),overdue AS(SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due>0 AND parked=0 AND due<=(SELECT*FROM clock)ORDER BY due DESC,seq DESC LIMIT 50000),with_plain(name)AS(SELECT(SELECT min(definition_id)FROM quorate_inbox WHERE due=0 AND parked=0)UNION ALL SELECT(SELECT min(definition_id)FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>p.name)FROM with_plain p WHERE name NOTNULL),crowded AS(SELECT 1 FROM overdue LIMIT 1 OFFSET 50000-1),with_delayed(name)AS(SELECT(SELECT min(definition_id)FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0)FROM crowded UNION ALL SELECT(SELECT min(definition_id)FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id>p.name)FROM with_delayed p WHERE name NOTNULL)SELECT definition,executions,(SELECT max(n-at_limits,min(n,active))FROM(SELECT executions n),(SELECT CAST(total(json_extract(j,'$.at_limits'))AS BIGINT)at_limits,CAST(total(json_extract(j,'$.active'))AS BIGINT)active FROM(SELECT CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j FROM quorate_replies WHERE execution_id='quorate/waits/'||definition AND expires+0>(SELECT*FROM clock))))for_workers FROM(SELECT name definition,CASE WHEN EXISTS(SELECT 1 FROM executions s,json_each(json_extract(CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END,'$.context.paused'))p WHERE s.id='quorate/fleet' AND p.value=d.name)THEN 0 ELSE(SELECT count(*)FROM(SELECT 1 FROM(SELECT*FROM(SELECT execution_id,due,retry_at FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id=d.name AND seq>0 ORDER BY definition_id DESC,seq DESC LIMIT 50000)UNION ALL SELECT execution_id,due,retry_at FROM overdue WHERE definition_id=d.name UNION ALL SELECT*FROM(SELECT execution_id,due,retry_at FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT*FROM clock)ORDER BY due DESC LIMIT(SELECT count(*)*50000 FROM crowded)))q GROUP BY execution_id HAVING min(CASE due WHEN 1 THEN retry_at END)<=(SELECT*FROM clock)OR max(retry_at)<=(SELECT*FROM clock)AND(SELECT quorate_list IN('SUSPENDED','SUSPENDED+')FROM executions WHERE id=q.execution_id)IS NOT 1))END executions FROM(SELECT name FROM with_plain WHERE name NOTNULL UNION SELECT definition_id FROM overdue UNION SELECT name FROM with_delayed d WHERE(SELECT 1 FROM quorate_inbox WHERE name IS NULL AND due*(1-parked)>0 AND definition_id=d.name AND due<=(SELECT*FROM clock)ORDER BY due DESC))d);

CREATE VIEW quorate_job_history AS SELECT id,definition,place,lower(json_extract(j,'$.status'))state,(SELECT CASE WHEN instr(p,'[{"$value":')=1 AND json_remove(p,'$[0].$value')='[{},null]' THEN substr(p,12,length(p)-18)ELSE substr(p,2,length(p)-7)END FROM(SELECT CASE WHEN json_type(j,'$.history.quorate_job.input')NOTNULL THEN json_extract(j,'$.history.quorate_job.input','$[0]')END p))input,CASE json_extract(j,'$.status')WHEN 'DONE' THEN(SELECT CASE WHEN instr(p,'[{"$value":')=1 AND json_remove(p,'$[0].$value')='[{},null]' THEN substr(p,12,length(p)-18)ELSE substr(p,2,length(p)-7)END FROM(SELECT CASE WHEN json_type(j,'$.context')NOTNULL THEN json_extract(j,'$.context','$[0]')END p))END result,ifnull(nullif(json_extract(j,'$.error'),''),json_extract(j,'$.history.quorate_job.errors[#-1]'))error,json_extract(j,'$.history.quorate_job.attempts')attempts,strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.history.quorate_job.sent')/1e3,'unixepoch')sent_at,strftime ('%Y-%m-%dT%H:%M:%fZ',json_extract(j,'$.history.quorate_job.began')/1e3,'unixepoch')began_at,json_extract(j,'$.history.quorate_job.took')/1e6 seconds,json_extract(j,'$.history.quorate_job.by')process,strftime ('%Y-%m-%dT%H:%M:%fZ',nullif(finished,0)/1e6,'unixepoch')finished_at,CASE json_extract(j,'$.status')WHEN 'FAILED' THEN json_extract(j,'$.history.quorate_job.key')END job_key FROM(SELECT execution_id id,definition_id definition,place,finished,CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END j FROM quorate_history WHERE ending<>'spared' UNION ALL SELECT id,definition_id,max(coalesce((SELECT m.place FROM quorate_history m WHERE m.execution_id=e.id AND m.ending='done' ORDER BY m.place DESC LIMIT 1),0),coalesce((SELECT m.place FROM quorate_history m WHERE m.execution_id=e.id AND m.ending='failed' ORDER BY m.place DESC LIMIT 1),0))+1,quorate_moved,CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END FROM executions e WHERE rtrim(quorate_list,'+')IN('DONE','FAILED','CANCELLED')AND instr(data,'"quorate_job"')AND json_extract(CASE WHEN json_valid(CAST(data AS TEXT))THEN CAST(data AS TEXT)END,'$.history.quorate_job')NOTNULL);

CREATE INDEX quorate_schema_v8 ON quorate_schema(version);

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
