-- Written at 2026-12-25T20:22:25Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,checkpoints INTEGER NOT NULL DEFAULT 0,exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT);

CREATE TABLE quorate_checkpoints(execution_id TEXT NOT NULL,scope INTEGER NOT NULL,name TEXT NOT NULL,revision INTEGER NOT NULL,stored_at INTEGER NOT NULL,bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,scope,name));

CREATE TABLE quorate_journal(execution_id TEXT NOT NULL,place INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,place)) WITHOUT ROWID;

CREATE TABLE quorate_received(n INTEGER PRIMARY KEY,execution_id TEXT NOT NULL,event_key TEXT,UNIQUE(execution_id,event_key));

CREATE TABLE quorate_replies(execution_id TEXT NOT NULL,call_id TEXT NOT NULL,expires INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,call_id,expires)) WITHOUT ROWID;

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
(1,5);

INSERT INTO executions VALUES
('price/1','price',1,'01a2aede7920bb07a5de039c5a3d4983','',1798230145312136,1798230145312136,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230145.3120353,"finished_at":1798230145.312118}'),
('periodic/report','report',1,'01a2aede795288689b16c782f8d0a274','',1798230145362216,1798230145362216,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-25T20:23:00Z","key":"0f4cef191b885af7c17cf86b16262dc7"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230145.3620863}'),
('sleeping','trip',3,'01a2aede7979c38e278376c232fc64a5','01a2aede79679d371fb2de9e8fb6cb3c',1798230145369216,1798230145369216,'RUNNING',3,'','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede793ca6f98e20b24bea436e81","entries":4,"wake":1798230205401932},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230145369114,"ended":1798230145369115,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230145369153,"ended":1798230145383691,"attempts":1,"value":"fa4c93e6c19b1dbdfa7aced55d659d0d/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230145383719,"ended":1798230145401921,"attempts":1,"value":"fa4c93e6c19b1dbdfa7aced55d659d0d/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798230145401932,"due":1798230205401932}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230145.3690333}'),
('parent','trip',3,'01a2aede798710c8c6947a6e80d709a5','01a2aede7973d77a7fc63e47beff6605',1798230145375546,1798230145375546,'RUNNING',3,'','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede794daf91d00273d53a6c42ad","entries":4},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230145375438,"ended":1798230145375439,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230145375483,"ended":1798230145395708,"attempts":1,"value":"41864148dccd39a0d56a9366e9dd920d/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230145395734,"ended":1798230145415597,"attempts":1,"value":"41864148dccd39a0d56a9366e9dd920d/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798230145415621,"child":"46fd76873b8cd38183a44184bd5c4349"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"46fd76873b8cd38183a44184bd5c4349":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798230145.3753755}'),
('stepping','trip',3,'01a2aede7987b4fe9b9fc62a20ee86fd','01a2aede7979fff1fc6381315ff3272a',1798230145383956,1798230145383956,'RUNNING',3,'','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede79570097391e45e6cd634ffc","entries":4},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230145383851,"ended":1798230145383851,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230145383867,"ended":1798230145401810,"attempts":1,"value":"7912aae8e4aca230806e1c4a4ff1653b/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230145401836,"ended":1798230145415783,"attempts":1,"value":"7912aae8e4aca230806e1c4a4ff1653b/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798230145415797}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230145.3838189}'),
('compensating','trip',5,'01a2aede79e1ac3bd8f064a99518e011','01a2aede79d54753fcd73051eeaaf681',1798230145402559,1798230145402559,'RUNNING',5,'','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede795f6c55ae5ef48c192b93c6","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"]}},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230145402492,"ended":1798230145402493,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230145402510,"ended":1798230145434436,"attempts":1,"value":"0ee8cfc3b33e992c98f786b5a4bb99f4/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230145434473,"ended":1798230145482661,"attempts":1,"value":"0ee8cfc3b33e992c98f786b5a4bb99f4/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798230145482677},"6":{"name":"pay","kind":"step","state":"failed","began":1798230145482691,"ended":1798230145493432,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798230145505273},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798230145493461,"ended":1798230145505270,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230145.402435}'),
('parked','trip',4,'01a2aede79e1c258cac02b5d0802f5f9','01a2aede79caaf304dc96ad4d86dab42',1798230145418403,1798230145505117,'SUSPENDED',4,'["","","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":null,"history":{"quorate_workflow":{"start":"01a2aede7973c078b29b73fc113dc37f","entries":3},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230145418210,"ended":1798230145418211,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230145418277,"ended":1798230145450345,"attempts":1,"value":"5be028b58fac695f4ff05b4f0df14de0/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230145450371,"ended":1798230145482842,"attempts":1,"value":"5be028b58fac695f4ff05b4f0df14de0/book#2"}},"halted_by":"01a2aede7973c078b29b73fc113dc37f"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230145.4181278}'),
('long','trip',41,'01a2aede7aea262e85b219183c587910','01a2aede7ae6566afcfa51605b5d669b',1798230145432907,1798230145432907,'RUNNING',41,'','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede798789f8f4da985c5ef4fb7c","entries":42,"wake":4951830145770502,"stamp":"38ec19c02061f81b47e160b1566a29e8"},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798230145744937,"ended":1798230145750654,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798230145750676,"ended":1798230145754529,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798230145754549,"ended":1798230145766326,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798230145766348,"ended":1798230145770482,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798230145770500,"due":4951830145770502}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230145.4327922}'),
('waiting','trip',3,'01a2aede79e11221c92a3f6ba6e05b79','01a2aede79d5d540b917eeac302d5959',1798230145469731,1798230145469731,'RUNNING',3,'','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_callers":{"quorate_caller:01a2aede79996f68e8e00bcb84bf5aee":1798230745469},"quorate_workflow":{"start":"01a2aede79996f68e8e00bcb84bf5aee","entries":4,"wake":4951830145505575},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230145469614,"ended":1798230145469615,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230145469653,"ended":1798230145493172,"attempts":1,"value":"9ca6d9dace722d85b239101ef5bdceff/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230145493199,"ended":1798230145505550,"attempts":1,"value":"9ca6d9dace722d85b239101ef5bdceff/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798230145505573,"due":4951830145505575}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230145.4695358}');

INSERT INTO quorate_inbox VALUES
(3,'export','export/1',1078171841343,0,NULL,'{"id":"01a2aede793823a8d4613473ef12abb9","kind":"start","created_time":"2026-12-25T20:22:25.336182752Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,3,0,NULL),
(6,'report','periodic/report',110514989831,1798230180000,'tick','{"id":"0f4cef191b885af7c17cf86b16262dc7","kind":"timer:tick","created_time":"2026-12-25T20:22:25.362183186Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-25T20:23:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2aede79570097391e45e6cd634ffc","kind":"start","created_time":"2026-12-25T20:22:25.367997478Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2aede795f6c55ae5ef48c192b93c6","kind":"start","created_time":"2026-12-25T20:22:25.375681607Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL),
(9,'trip','parked',483522767376,0,NULL,'{"id":"01a2aede7973c078b29b73fc113dc37f","kind":"start","created_time":"2026-12-25T20:22:25.395651784Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 4699 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet.safely.func1()
	github.com/quorate/quorate/actor/fleet/guard.go:20 +0x45
panic({0xcf3fc0?, 0xea9c70?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/compat_test.(*service).trip(0xf1d8c383c80, 0xf1d8cd981c0, 0x2)
	github.com/quorate/quorate/internal/compat/runs_test.go:133 +0x5a5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2({0xf1d8cd9e388, 0x4fa77d?, 0xf1d8c70b4a0?})
	github.com/quorate/quorate/actor/fleet/flow/flow.go:49 +0x94
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:114 +0x54
github.com/quorate/quorate/actor/fleet.safely(0x7fa3b15a1108?)
	github.com/quorate/quorate/actor/fleet/guard.go:26 +0x51
github.com/quorate/quorate/actor/fleet.callStep({0xf1d8c2dca80?, 0xf1d8c53bf40?, 0x419d77?, 0x80?}, 0xf1d8c53bf70?)
	github.com/quorate/quorate/actor/fleet/workflow.go:82 +0x45
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0xf1d8cd981c0)
	github.com/quorate/quorate/actor/fleet/flow/run.go:113 +0x111
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 4689
	github.com/quorate/quorate/actor/fleet/flow/run.go:97 +0x148
',0,0,0,0,0,''),
(10,'trip','sleeping',483522767360,1798230205402,'workflow','{"id":"1edfbafee764efc122e425d39abc69a6","kind":"timer:workflow","created_time":"2026-12-25T20:22:25.401943121Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(12,'mail','46fd76873b8cd38183a44184bd5c4349',1016043220492,0,NULL,'{"id":"46fd76873b8cd38183a44184bd5c4349","kind":"start","created_time":"2026-12-25T20:22:25.415641848Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(14,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2aede7999ca72b4e575685f267aaa","kind":"start","created_time":"2026-12-25T20:22:25.433858637Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL),
(15,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2aede79aa3935ffd2c3dfa7f05250","kind":"start","created_time":"2026-12-25T20:22:25.450281652Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL),
(16,'trip','waiting',483522767400,4951830145506,'workflow','{"id":"9417715e97d14329712f4d616ccab2e4","kind":"timer:workflow","created_time":"2026-12-25T20:22:25.505587999Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(17,'trip','long',483522767379,4951830145771,'workflow','{"id":"1a39c258e097afe6af9e9e8c01ddd43d","kind":"timer:workflow","created_time":"2026-12-25T20:22:25.770516635Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_checkpoints VALUES
('export/1',3,'file',0,1798230145374755,13,'"outage=true"'),
('export/1',3,'page',1,1798230145383522,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798230145432832,"ended":1798230145432832,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798230145432864,"ended":1798230145450473,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798230145450486,"ended":1798230145482514,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798230145482546,"ended":1798230145493338,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798230145493352,"ended":1798230145505704,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798230145505719,"ended":1798230145520976,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798230145521000,"ended":1798230145535047,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798230145535071,"ended":1798230145545191,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798230145545216,"ended":1798230145552881,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798230145552905,"ended":1798230145559277,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798230145559307,"ended":1798230145571045,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798230145571066,"ended":1798230145574221,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798230145574274,"ended":1798230145581781,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798230145581807,"ended":1798230145589784,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798230145589803,"ended":1798230145596856,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798230145596877,"ended":1798230145610121,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798230145610158,"ended":1798230145615218,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798230145615272,"ended":1798230145627077,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798230145627096,"ended":1798230145629677,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798230145629692,"ended":1798230145640346,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798230145640371,"ended":1798230145649127,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798230145649153,"ended":1798230145652936,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798230145652959,"ended":1798230145661514,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798230145661533,"ended":1798230145664058,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798230145664099,"ended":1798230145667404,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798230145667419,"ended":1798230145669981,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798230145669997,"ended":1798230145674134,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798230145674152,"ended":1798230145677395,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798230145677409,"ended":1798230145690212,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798230145690248,"ended":1798230145696647,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798230145696669,"ended":1798230145708830,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798230145708849,"ended":1798230145711058,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798230145711075,"ended":1798230145714580,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798230145714599,"ended":1798230145720536,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798230145720666,"ended":1798230145725651,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798230145725670,"ended":1798230145734381,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798230145734402,"ended":1798230145744917,"attempts":1,"value":"dedd9c077b93bf1bd487a22368847a27/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798230145744937}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798316544778,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('01a2aede77093ff046ea238277f96b8edb09'),
('01a2aede77093ff046ea2ccc8d7f0689f9ed'),
('01a2aede77093ff046ea5f14eaa93a6946d7'),
('01a2aede77093ff046ea76262d932dc08be8'),
('01a2aede77093ff046eac01d536479f8ce9e'),
('01a2aede77093ff046eac838a8ec039455e1'),
('01a2aede77093ff046eacd360dc8a13db829'),
('01a2aede77093ff046eadd9b16b4f5f80cd1'),
('01a2aede77093ff046eaf8abe148e50385be'),
('~00016650/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016650/609909b24b4fa2727596a0dd4942e4fc'),
('~00016650/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016651/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016651/609909b24b4fa2727596a0dd4942e4fc'),
('~00016651/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc'),
('~00016651/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016651/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016651/fa3ea9dad0bb94c43b77053a3bfd1479');

INSERT INTO quorate_migrations VALUES
('coordination',2);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/trip/58','v2.LMC47YMOEMGS3VSDYRWG6ZKL6U+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159874826),
('~fleet/export/13','v2.4A5D5SE3T4C7E6S3GUCF4JTF7F+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159883116),
('~fleet/export/41','v2.WXTOPMS3URJBJ3MCMZ7B7MTVPV+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159883116),
('~fleet/price/31','v2.JGSZADFRSIETMJYVIVUGPNEYX4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159877571),
('~fleet/export/12','v2.UMTCFG6ZTEFZKAJPIFWYWBRU65+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159886222),
('~fleet/export/18','v2.FIXLFQSH447N32XP3EZQWWVTX4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159886222),
('~fleet/export/7','v2.DZVJMLBYW26EFP6UJTGQYK6QS6+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159886222),
('~fleet/export/0','v2.P2YSPX2EQS367HMOSKEYTACIOH+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/1','v2.375YE3RPNLF4AEO6VHQQUPH6RA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/10','v2.PASEQAG5PS4XOG2QKES57UXPRF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/11','v2.5WUQA4QKHYX4VQ6WINKTVD7P76+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/14','v2.ZQR34C5ZSU7A6NLJWS6AUDMX4C+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/15','v2.W7NBCNMJT7BKA3AYRLPI45NXJU+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/16','v2.W4GDI65XNTPMC564A4Y5UIPNTN+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/17','v2.F5JS427AZI7BUMCVGUFYC75CBJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/19','v2.52NSUVL2LUYN63KZ7WCWJLYM6K+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/2','v2.CE7HCANEYLIRCJ4OVU5VXCGNKJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/20','v2.SMVHLBW6TB46BE7WAE7GCCERTP+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/21','v2.LZH2LO2CMNHYOW2E47GPCTMABB+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/22','v2.5TXWETQTHJTNTPLBZZMOFIBY3W+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/23','v2.V7EEYWGKCXGQH2AOIQKGROQDUT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/24','v2.677ZRN7JUPV6DE7QMKXPHJQ3VJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/25','v2.YCJKGIIIZPWAGVOQ635J7X6ZF7+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/26','v2.OHDB4VJTOSHSLZGXHEML2NAGMD+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/27','v2.CDKYQPDL63R6GV6FO24UMR3GIF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/28','v2.WBXCDPNF57KHHW2N457BEBLGFZ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/29','v2.WDDKBSSD5CPOBUUWL5WAKHY4HH+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/3','v2.NMW777AJWUHFJW6EX2E4ZLGFS4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/30','v2.P6QO4RGFM6FQKNLFQRYTUMNH2Y+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/31','v2.CQCQIBLYSDP4B2EACYOWS3XTB3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/32','v2.YEWIK6ASJYH6ZZ2NVXCVE5PPHY+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/33','v2.Z7JYC67M4HXZDVCRKO3I2OFIFK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/34','v2.ZX7O6WYNCMUCLEIVF3COZBUMTS+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/35','v2.FG27OB3UNCBM2NGQO5XS2YL2VT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/36','v2.6E5VPX3C3ZBC7LDGBDK73RP7WH+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/37','v2.PLCBF7H7YCY5BARC3IFDVYMPYM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/38','v2.YCNXGM4JC4EKTPGORPQK4FKT52+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/39','v2.4MZ2CAN5RBIZPEKENCJ2QZQPN7+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/4','v2.VPATKRELS4MWF2SIEWE2Z3S3BR+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/40','v2.CIUXKFE4ONQ3FR57C5DVP2RMFE+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/42','v2.AQVSGLRRCZZFPLXCTKAXQLIL4S+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/43','v2.RCPTLZDL4DJC57ONIPGTRHMGJM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/44','v2.O2F4H2ZBMYPNFQULYNOYYVFOUW+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/45','v2.TRS5JH7AJJXZQNNY3IRUTVJS75+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/46','v2.6SMJ2TEOKKU75ZYAOYSPEZKXQK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/47','v2.WW3MCIXSP4TLUOPCYXKSBWNFE2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/48','v2.NQ6PREXSVHQGUK53JBC72E2OL4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/49','v2.I734EFPNNVXBBTZLWCXZX6KSOV+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/5','v2.7IPZNDJMBMLX7TLL7S7VHPN3G6+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/50','v2.XUQ23CQKYMM3SJCZHNQLM2KS7F+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/51','v2.UT3DUUSEGTY2RQSWEKV5LMJWRV+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/52','v2.NRSTVYXSUMC5NNHTH3KJVUN76W+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/53','v2.7SUWTSR3MC3R3RLQXUWGR6QVTI+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/54','v2.NBXUCWUUCHQQ3WSLKWUSU4ZFSS+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/55','v2.CIGPVT6RCQLTWIR6LOCD7LAGNF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/56','v2.NW72ZFHBSSN7UDV6233WPAHP7S+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/57','v2.QGW5KVNENG6QKNKWD6X65GATQY+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/58','v2.UDHL3GR7ORENJQAEUIHO5AM2HK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/59','v2.ES4HLN3SKIUXTVJQGYDMCMVQY3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/6','v2.PN73UPNE7YVD2T4ACNNZYYCJOS+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/60','v2.7LR64A3RFJDKB74LRXN24L2WXZ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/61','v2.DWMWNGX6ITPVLJA4WPUFGRNB4Y+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/62','v2.62DKSFHUU6HB4VIEY3WPQ33BDX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/63','v2.DRPAO2W4RIGJBCMLIITZETSWCL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/8','v2.L5Z7UHJA5CU4ESVJOZSR3SFB7G+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/export/9','v2.LB3EO3QMZYFFR6TSGSYNQRBVFH+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/0','v2.DMONPNXDZA5U7FKYXDO3AKPJVV+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/1','v2.3JQEKPO5DGUKU2KWRU23RM4J3G+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/10','v2.TDLA73E26PGSXI2HVBTLVIMRAW+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/11','v2.4JMXC5CKHPH4OLJBQYEV75JWEQ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/12','v2.JCGC5ZUDJCSPRZ6J5JIMTJF2E2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/13','v2.2PTOGTCJRTLRUHMXJKEVOUUNBO+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/14','v2.KRQUTX7BTVM2JSRVQZYBRMGYWJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/15','v2.P6O7TD7WO3M2GZVHH2NORRHNDR+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/16','v2.LTAM6OZ7BPUQFXP2FCSUS3DFVF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/17','v2.LXC5S7Q6D553BQEE3R26LSGLU7+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/18','v2.TLXJ66I4X3FPRLFQOTDEO4DFCC+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/19','v2.DZ55U5ONFWACKSKRRSXONZ4DCP+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/2','v2.2YAMIY5WTO5O5P4GGF6UEPEMBL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/20','v2.UFS6CRYO64NVGFPAUDHQYOQUJA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/21','v2.22SAFDDNXL5E2AOYQQG5Z2CGZX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/22','v2.OWK377YIG2YGJWWDLENZUV6TI4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/23','v2.SRZ52DVB5KN7WTI7N7YWKEMELC+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/24','v2.3XRPV25Z32HIS23DZKDWIQLWE2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/25','v2.MCZ3ROZIWRJQ4OFUMHK3JMTNAT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/26','v2.FRHTVHJV7SIIXL4IVBY3RXUMVF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/27','v2.AMTCEMJFEQRU2PLPTSHVXLD3SK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/28','v2.KUDEEXAW65CNRFW6AQG2G2G6Y7+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/29','v2.NPUVSHGRTGVEK2IIWG43NSFCLU+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/3','v2.LTMIRER47ZWMWZVVYLFHX7TIX3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/30','v2.FNBQZGQ4D3PIU4O4RKJQJIODLU+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/31','v2.ZRHJI2KP5K5BH3ML23WNZAM5WL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/32','v2.AI7OS26L4G4QJMARKUG2RHTDQJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/33','v2.3HLMFO4NH4XOPV5AR2V74VCJFX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/34','v2.JTVEPWPVHWG3YZP7CUAKVA632B+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/35','v2.HNNSKOGGEE6QCVQ7QPIGB7KITS+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/36','v2.OSD3YGQECXXD7AOOGKPXFII5BX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/37','v2.EVTSR2QWJSF5YM6LZO7HAOO7WE+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/38','v2.H6NJFGC6P6RZJZX7ICWPA6AVYV+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/39','v2.XEVNT7O2NCMTN2AS6EJXSRY6AO+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/4','v2.X5CDR2I2R2HTOHFDCDECO4UR3T+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/40','v2.Y55FIYIBJHXXHSGWEI4RVZLC4Z+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/41','v2.WH542I64IFRDJTXTYMMAXFE6ZF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/42','v2.6DNHAYL5NWCBYC7J5I5NLFMYIL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/43','v2.C4A3GYIU7T6DXJ457KPPFZM6PU+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/44','v2.XEKBGX4BVFPWNSDVDN52DZSTQ2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/45','v2.MALF2KL3WX2QCQPKN6LTFCFBOC+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/46','v2.BGTPBAWB2KYCIHFDXFWE6M6AX4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/47','v2.4ZXXCKP72PKCTD6J3AAXENKSL4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/48','v2.PHPVX4GM5LBZ674IPHP373DSQE+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/49','v2.R6TCI7QF5B36LCCIZRKV7F3OSK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/5','v2.OUPGSFPM4YME5IG5K3YYNBMY4O+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/50','v2.OV6WXIS2LZWYI6C4BW5RH7Y6R4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/51','v2.LEDDEHYMKHGBSO7O2Y7QP3IPGM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/52','v2.VZ7TBI7XMXDHOSOQYNZNTOFQJX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/53','v2.F7YLVJ5PNHPCMKNKC47K2EGTQY+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/54','v2.PFKLT2L63LG2SLTSDEQMVPT5HZ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/55','v2.CWUDMIDKOFPRQQQ7LHTAII7BVT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/56','v2.CGBSFCV2IU5DDRY2BLJSP53KP6+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/57','v2.QTQEBWUZ4S46ANVQUWBAZMLYOE+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/58','v2.KLGJP5EEMB3PBJUXZ7V4MCNRAS+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/59','v2.UTMWMZTRXO4MIP6FL2ZIIESK4C+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/6','v2.CDUM3UHVDFG6RPTPN5EIFTMJ4U+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/60','v2.CDGYANASE4RL7ZCS5ZZ56BR5YK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/61','v2.MLAVZX4JHIMV46Q3LSN3XN2W3E+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/62','v2.RKGAXBPM5MRSENXVMBWPGFTXGB+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/63','v2.AAD472KQ3WIWIXEOWFIWA6ENX2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/7','v2.6HW6CDRIQWXRE7APULD3QIOMVT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/8','v2.GXXPWNJP66O2IIYHGYLUECQRN3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/mail/9','v2.CISGE4JTJ55AFOMXLQAWYTK4KM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/0','v2.EWIKH4BGSGXLXU3RQMWJ74SZ74+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/1','v2.O6MBUC5T3X6JZVOT7JG2HRSBJG+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/10','v2.PHOVIQ2WIO4LVPU44KKTP6YGX6+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/11','v2.3XMU2FRLFW3KX2QYWA6ECUVO3G+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/12','v2.UWMR5SLJLNDVQ22HHAESNVV2W6+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/13','v2.G5J774YAHXWAFPID2WGJC5Q6PN+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/14','v2.IOH2SNDSF5HLYPT52WBJQL4R6Y+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/15','v2.BMYNJB5QUCOAZ2Y4TKWFEF2GUA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/16','v2.IJZBR3GDJCCWG6A6BKE2JOPEXM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/17','v2.YVXHTIBOYFUCBV6C5SYWT3UMQQ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/18','v2.RW7WXKAEPNDFSSZSU5K2YY3BMN+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/19','v2.GXN2URWWUR26DZCQ2KQEJOBDQO+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/2','v2.EGBTYUAOZESOB7AGEBNDM7GVQC+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/20','v2.MZXFZIENCSBIFRGYPGZHHEHZRM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/21','v2.RTBNMMDJWX2UBFLOEM5PUFOIK5+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/22','v2.CQRXI3M4Z2SMHFO5RQ4WNDAT6M+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/23','v2.GQVJXA7X27JX5MN4KD7ELCQBFW+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/24','v2.JR6I3OKPQPMYZKCEPBMAYC46FT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/25','v2.BSTVBE6U4GP3CE5PNT6AC25KMV+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/26','v2.MTOA3IDTW3ET4X27ZZOJIUSXO5+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/27','v2.VWFYCK5GLRNWYVWOKLC74B4T24+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/28','v2.U2HAGF6JW66FGEC2MQNEZMBHQI+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/29','v2.IC4HE3FEGEXMERRFGCLBCLP77I+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/3','v2.K4VIZQ4PIZPQK6HNFTEJJFTNMT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/30','v2.M4DY7EP7EOKQ6EDIXV5G6BGVYG+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/32','v2.7BMIZMYH2CJIQ46DWWPUNPRDTR+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/33','v2.JWYPKDNOHD7WE66DGI2Q5O5GZC+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/34','v2.KZZETGPXBYBKGLQ3W6OILWWI3M+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/35','v2.BMDHXMAVKBM6ALIZMNPV3G4ESY+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/36','v2.MBAXYPZ6QVS5TTTUP2UDCDL2RS+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/37','v2.APX3Y7YQKAXJMMMHTJI35VLAOJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/38','v2.CN2T3CAZJPPHANYISTHLDZFNEZ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/39','v2.GWAZUUX4O4Q6AERHL27Y7HWKQE+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/4','v2.THT2TTJKWJ3CT62UZGH3IKRFW3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/40','v2.GHIHOFVQM5TLY76DADNJF6FIYY+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/41','v2.TDBVIJ2LLIHIAXOOE2CNVEQAII+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/42','v2.7DNREJFGRMDWOARCBYHGOUWWB5+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/43','v2.XSHSLSXLJZ4GRDUEKUSQ3L3FAF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/44','v2.FHVCOYTKBOIDRIDCUO3SOLNKUL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/45','v2.JS5WXVZT76KCFLFJTGLLGBJ57U+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/46','v2.GBZLTAIDWODWOCFGXVWF4DYENS+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/47','v2.SODP452PMWE3VB52JOTUOMF62Z+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/48','v2.4YYY3WRS63AEXBPDS2LMI2X3AT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/49','v2.SHRBWXBTZJXI43ZBALQK3VKWHA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/5','v2.HYSX3WKXAORNX5WRIM3TJH4M54+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/50','v2.2ZTLG76ZCJBN5G3D5OF3KSTOD6+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/51','v2.JFSTJPHZADXQ7UNMRPIDF4OFP2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/52','v2.GFU5AB3FOLQTDIYDXNXTVW5UF3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/53','v2.ZHIYTZKIGK675XRZ3QQQMPLWIQ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/54','v2.DHT3XRLITN6PQMSY4PW6ZGEUYU+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/55','v2.QMAH7PEE33CV5HQXVVBARYZWKJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/56','v2.YWP3MOATQ6FAME4BYAMJYS3BJ4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/57','v2.G6AMDV77CVMAEVFUO7JHFLBPRD+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/58','v2.PODQC5ULBMW2HDW6XVG4B5WC54+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/59','v2.FDAKTJF232JZV7X2VAUA3VR2XI+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/6','v2.MM4WMG2CF22JYL6V6P7ZU3X2Q3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/60','v2.CNVS3UZQAMZTNGIG62P3TZKHEH+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/61','v2.DVMP2WB7W3UFMSY46VDFTUNGBE+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/62','v2.T3YCYN42R5LBEA5S763RREAJVJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/63','v2.WRTVF6I2EZOO5CFM3HWMW3TIEG+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/7','v2.6L2NGQASCNCNFEWC3FTWWOHXUI+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/8','v2.UXWPYLLIL7BZUPEDP7YL4NEWET+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/price/9','v2.F5QPF5HVALLWBRWHPLI7OJP4Z2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/0','v2.DOCLPYXXS6BTKPR7YOTGX5VKAP+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/1','v2.V7TQ73K6M35IGZ6ZT743R7XWFC+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/10','v2.FADUZ7WWYJV5YTVRUJM5UGKQO3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/11','v2.R3EHARBCAQWSU6OXJFKY5PJ5IW+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/12','v2.FFSLVES7IJJ5IDOUZQ2VWOITDT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/13','v2.WDJSGDLUYKD32CBEPAR2O26IMI+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/14','v2.KBA33GELGRIZN2QK5B7IPN6534+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/15','v2.ONJQXJCVNJXORDBWQ6BX4AM76G+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/16','v2.PFXZVXEOQWXXDRXN2V2PBZ7KX3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/17','v2.H2RAABJ7TLRELIJLPMKU66X4XT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/18','v2.UQAE6N4XYAN33JJQIPDKULNYDG+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/19','v2.V6ZM4PKAO7LE7AMOFVPWA555LZ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/2','v2.4PUOPZIT6AWITBZTECGNP46ZCM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/20','v2.C75DFDNMSGK2QOQXCGXF32PEQR+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/21','v2.IBLSQ7CE66QUEFBDRWGJJNBK7D+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/22','v2.WJTTTDPKKH6BTB5UCVASYCETPD+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/23','v2.TTSK5FNKXGACRC4CSFEWS2SUJO+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/24','v2.D5KCIVOD6IHIALSOTOFFWBI5YH+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/25','v2.UEKID4OEKWVB6T3HUGTPXYHIJB+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/26','v2.CUQ7PQWVDFUWVETVGQXIHGCEOE+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/27','v2.QWRDQLZJ3FOPAUOUVCNFQ2DF4K+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/28','v2.IEAFWDAMPJDXF23KJ7O2RALVUX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/29','v2.BZWA7C5JMD6YDOFTVMHB5CDLG5+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/3','v2.VKVRXYFBIMLD3KEZMS7PASN4FL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/30','v2.ROZTRJMNPPNCY5H4WPDF3HGJAZ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/31','v2.GPAYEEDIY4KNNH6S4JEXXD3CE5+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/32','v2.QNA3GBCTQK5EC5NV3K3FEZSYUP+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/33','v2.JEHSZLMZTVIKBNAG4QHXX6JISM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/34','v2.KTE7Q4SYIHWVIYBJPGT4WWWWRQ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/35','v2.XFV5E3JRUEOHUYCRVHBNKNLA5X+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/36','v2.IO24IZQAQ6AKEL7BSWNKTSEOCY+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/37','v2.FRMVBXJI6VTO4ZWZNK74YALM3A+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/38','v2.WXET2C7PMSNFJGB2AFT6QCXY53+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/39','v2.OPOME3KATSJTR4TQIAEF3U4VW2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/4','v2.NUIV5SZJLWQOY7W43B6IXH2AL7+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/40','v2.IEU32IPMYLKD77DSTFDQSZZ2L6+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/41','v2.HSGH473USIGEQFUPKTCUOHYON4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/42','v2.KEEBRVLTCTBWE5C3GKHFOQLRGV+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/43','v2.KLBKWHB5H5SV2SPGMJKGX4F5DQ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/44','v2.73OQNKYUFNUJVQMSLQXGLT56PI+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/45','v2.MYWWHYXBD6MTWYVPDYAMM6SSJE+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/46','v2.3FF3IHCIWULNJFWIPCYNLLECN2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/47','v2.CY4DQ746MQS422NOMBZDKFEXX2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/48','v2.GRUPGX3WQKQ5PV43QZNMOAGSBK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/49','v2.T7RLJA5XVWFTTWA63D3UV4BPDX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/5','v2.QQTOZYNO42P27B7DXYE6ZPXUZT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/50','v2.P5X5ZSBEPGLV3YY45ZV7RPD7JW+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/51','v2.OXSCN3HXPHB3BB4V5YIUYKXWJR+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/52','v2.ZXXZUHIHXZRH4ALHYDJCILMYBX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/53','v2.J5B2HFLW34JEIFJB5MRGHNJY7Q+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/54','v2.OS74OHOMCJH5B6THKW2PSZDLQJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/55','v2.UYMKEFE57ILETK77LOFYGAV7OZ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/56','v2.GQ5TEZVYEL6WWOWJZZ2C44QW7A+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/57','v2.S7XZX7CCMNXCCVNDD4VPJMVBYJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/58','v2.RAQNDZKGMUJJO3ABUPC7AQUZHN+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/59','v2.CVHYJWFBZ6OSDYHTJW5UURF5HC+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/6','v2.MD77J7C4CMJWU67RJTFIYZMSM4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/60','v2.N3ZJ52TVEH5LNBMUH3O5SBIW2N+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/61','v2.57XT2WKRHCOSNM3TJUPLXNMCSF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/62','v2.5GS2X6I32TOMJTXJOA5LWFTTOA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/63','v2.PVKE6N3JANAGW7QVKANQUVHBYT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/7','v2.G4LA7V6R23ERTOQKWUFTRIK72S+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/8','v2.JISZJ6PXVPR7XWGRCKFRZJL4WK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/report/9','v2.3SPYA3UCI7UI26EMJN5WYE5HIJ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/0','v2.QPXTZ5CSQWHHAFXMRTFRPMX5WA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/1','v2.AZDMGM6YWLMDP7HFW6RW6QHB2A+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/10','v2.ZPOVEWDHXEXBHPYGSULCPIFBCY+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/11','v2.JO23BCJEMCJAUAIJ4RALYBYQEV+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/12','v2.LP3A5XPHKS3EGMH5BTWPSU7B3V+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/13','v2.UKJRRLTI3SGOYH6IISL2WX7VW4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/14','v2.VDIZHFWZS5TGKWIVZ5D6IICOMM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/15','v2.OEHSMZODR3MX5KPLNST5IH6QUD+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/16','v2.B53LZWVIRU6MX3VSXGEVC2VXZ4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/17','v2.D6WZOSBZYMPAXUBXWTTZM4HQAM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/18','v2.MM4D66AG5QIJKDDTG2EKZM3CVL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/19','v2.XYONYZJU36WUAMFG6JXTLUPERI+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/2','v2.YN45CCXJQXXNIVJUYVOEUKTGSU+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/20','v2.APYBIEZQQZNO4ZJIHAIUKU43IA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/21','v2.7CB6D6MQEMJTEFTYD4ISKEZNFU+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/22','v2.46THPEY6Z4Y4AQDUZ5EKVHXWCU+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/23','v2.WFJ6JQYFQ55PTGLH4HPZPPYUVL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/24','v2.7WJWLTUU4FJRXODSOKO4DJFBOU+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/25','v2.3SA3GOXQF3VAGFHZAVXMYZ2WBB+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/26','v2.X4PXF4GUO2MOBKNSOZ3K345Y6S+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/27','v2.EABC6M43MU66ZVNANPZAGMNSDC+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/28','v2.CDVKT5ODHJF4DHDKOL5LLRGBRM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/29','v2.5KGKNEIMKPZSTPEK5INBQF3LQD+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/3','v2.APMG3A74PN6X5FAQDOSLHFTUGF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/30','v2.AZ6XR525MKC5UEWYT4I3JNIIRD+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/31','v2.6ECQQHNW36QNQAEO67H3ZGAMRX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/32','v2.HGRN7XASP5KGN2P6E3T2X7IQUA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/33','v2.A4CEM3UFV7CESHCQYENQET57YS+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/34','v2.X7JZT2F7VCBSMJ2FZUWGC6JK4O+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/35','v2.WRLICWYQR6LEWXJEHLQP4HRNO2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/36','v2.PTLBUOTKV2NVY5B57TZTZS32TA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/37','v2.NGXYE2FQKFMKOPVWBQHIYIULCG+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/38','v2.E6XJWOVZTCXBO2NQ5XSTTE3CHW+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/39','v2.TVZTU2BKSIYPLPJF3ZD6LNWNXW+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/4','v2.NQL4T5UL2WX2ZQ33MSPG3SBEEH+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/40','v2.QCUOWVJVKQRYYMGWYEFLIOXRGY+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/41','v2.RTLEV6NOHKGC3YLPRSP3CXZUVM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/42','v2.76SZT2LODRKILCFF3RM4WWLQYZ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/43','v2.EF4Z56I5CBZINDD5JEMGK2J3SH+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/44','v2.LB7YOUHBL3OWWKII53ZTZNSNC3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/45','v2.26XQ36KSXHHC7SGU2TF6AEBMGK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/46','v2.6BAN6XAWEWII47QL26ONLY2NOF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/47','v2.FYJ7AEQHRWW7CCXX7BAXMIR56Q+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/48','v2.5IP7HZL4RR2HCKQ3JHTVV5CBTX+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/49','v2.KHL3TXIZR42F2DAVUM4GYBI5CP+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/5','v2.ZIK4X62OGTRNTBYIXDP2YIGKYD+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/50','v2.5OPMHCMJNQLQ7K4N45NQIKTVI4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/51','v2.C67SAXNCDCZC2JHI7TTTSALH4H+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/52','v2.DPNL3GMUN664SDJ3MB45FVVZTK+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/53','v2.VIZGY3HYEAR5WJTB2UQGUEW2XQ+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/54','v2.HJ452TYMHBPR3XBFGC5UCDGOKA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/55','v2.XZ45FLBJOBYZZJPZM6FILLTVE3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/56','v2.3K3YRFUTEAQB34JFWUH3MFXMNM+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/57','v2.VBYOTKRNXFURCU7BUR4C5ZTTIP+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/59','v2.NHYZ4BJKIAGTVJDH2M64JTWNO3+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/6','v2.ER6TNHC2XFPFYFZSUVCRNZGG35+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/60','v2.3276ZLXOGKMYGCZ6BFKBNFJOQF+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/61','v2.PW4QDCYFUESTFT2TASFZEZY6CP+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/62','v2.SGYBCKHAQGN2DVS5FJRXAJQUAL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/63','v2.FPDVJHP766CXW6E6U7EZRNNBER+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/7','v2.TAIU4DOP7OANLL4QU6PG5RTRYT+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/8','v2.KKBCVENJGPKGT5IRSE6XT2FEWL+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('~fleet/trip/9','v2.QIBOMRCRDQXRTS4YBUY3BJJ4C4+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230159907134),
('fleet/permits/0','v2.M2WXZT7DINIQHOJJ4FMWKP5FSX@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230160428818);

INSERT INTO quorate_rwlocks VALUES
('~fleet/trip','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~fleet/trip','r','v2.WENMT6EFRJ7EGFG6XQT2USK5KD+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230159814947,0),
('~fleet/export','r','v2.7WX44DJWVDZ4MIZOHOFRPZXICV+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230159815290,0),
('~fleet/mail','r','v2.4ILKTS47YCZZINAE6KHMMMYIVA+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230159818783,0),
('~fleet/price','r','v2.NPULHAEGCYCDPALIDWAQNOXNM2+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230159818783,0),
('~fleet/report','r','v2.OAVXCR3UDTRT6H7RWJA23MJBIH+7nbvwyuajd8v~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230159846369,0);

INSERT INTO quorate_permits VALUES
('mail','running by group','.','01a2aede79be9e1c462abd586f34c670','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798230145469293000}],"limit":1}',1798230745469293),
('mail','rate per 1s by group','.','01a2aede79d5ea3986e891f012f7ee38','{"next":1798230145443252000,"interval":10000000}',1798230145483252),
('mail','running by group','acme','01a2aede79d5ae1d8c2ba68f734bdfa9','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798230145483252000}],"limit":1}',1798230745483252),
('mail','rate per 1s by group','acme','01a2aede79e1a5fecdcfb6af4f0b6455','{"next":1798230145460191000,"interval":10000000}',1798230145500191);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',17);

CREATE INDEX quorate_executions_definition_list ON executions(definition_id,quorate_list,id);

CREATE INDEX quorate_executions_moved ON executions(definition_id,quorate_list,quorate_moved,id);

CREATE INDEX quorate_labels_value ON quorate_labels(name,value,execution_id);

CREATE INDEX quorate_children_id ON quorate_children(child_id);

CREATE INDEX quorate_processed_at ON processed_events(quorate_at);

CREATE INDEX quorate_replies_expires ON quorate_replies(expires);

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

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
