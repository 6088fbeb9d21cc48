-- Written at 2026-12-25T20:22:23Z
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
('price/1','price',1,'01a2aede71367f81732a64cfd540681d','',1798230143286253,1798230143286253,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.2861376,"finished_at":1798230143.286216}'),
('periodic/report','report',1,'01a2aede713800abc6386b569f1480e5','',1798230143288260,1798230143288260,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-25T20:23:00Z","key":"032fa950968bfd9db011cb7dcfd4244c"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.2881176}'),
('compensating','trip',5,'01a2aede715dc05cd4753ed5c916a177','01a2aede715db62d698088a2f0d7af50',1798230143302478,1798230143302478,'RUNNING',5,'','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede71455f96af3f048dc882cea0","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"]}},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230143302377,"ended":1798230143302377,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230143302398,"ended":1798230143313203,"attempts":1,"value":"3c6ce13bf1dd6c45103579a78e2541ce/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230143313251,"ended":1798230143325331,"attempts":1,"value":"3c6ce13bf1dd6c45103579a78e2541ce/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798230143325358},"6":{"name":"pay","kind":"step","state":"failed","began":1798230143325371,"ended":1798230143325555,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798230143325711},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798230143325579,"ended":1798230143325710,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.3023002}'),
('sleeping','trip',3,'01a2aede715e9281eec797854d69cd8b','01a2aede715da598ed06f22411a9848e',1798230143306430,1798230143306430,'RUNNING',3,'','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede714584933a4c5133d6158cbb","entries":4,"wake":1798230203326064},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230143306362,"ended":1798230143306363,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230143306383,"ended":1798230143325953,"attempts":1,"value":"430df2a2d89751c65ee20fc49da31c1e/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230143325966,"ended":1798230143326056,"attempts":1,"value":"430df2a2d89751c65ee20fc49da31c1e/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798230143326064,"due":1798230203326064}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.3063247}'),
('long','trip',41,'01a2aede7193f2e328efccfa2c76d6c5','01a2aede71921dd56ab0fb48d53fa5f4',1798230143306502,1798230143306502,'RUNNING',41,'','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede714539101a68007ab796a4ae","entries":42,"wake":4951830143379208,"stamp":"4f4861745c9b6b5d8c36237df4287544"},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798230143363746,"ended":1798230143369842,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798230143369865,"ended":1798230143377201,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798230143377243,"ended":1798230143378582,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798230143378597,"ended":1798230143379193,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798230143379207,"due":4951830143379208}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.3064604}'),
('parked','trip',4,'01a2aede7169f9bd1ba04de50ea93522','01a2aede715f4f1d0587aad626d2678f',1798230143306575,1798230143337478,'SUSPENDED',4,'["","","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":null,"history":{"quorate_workflow":{"start":"01a2aede71453e24f48b22d1b86071ec","entries":3},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230143306548,"ended":1798230143306549,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230143306557,"ended":1798230143327269,"attempts":1,"value":"eaeb3f7545f70900b86ba2f87af59a85/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230143327277,"ended":1798230143327359,"attempts":1,"value":"eaeb3f7545f70900b86ba2f87af59a85/book#2"}},"halted_by":"01a2aede71453e24f48b22d1b86071ec"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.30653}'),
('stepping','trip',3,'01a2aede715f15fd7ed2ca1cdf3396fc','01a2aede715f825fda0fa6adb7880b10',1798230143306622,1798230143306622,'RUNNING',3,'','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede714598f9a05745b042a5089d","entries":4},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230143306600,"ended":1798230143306600,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230143306606,"ended":1798230143327528,"attempts":1,"value":"68897b5497a8ddd57379838818ff8da5/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230143327536,"ended":1798230143327618,"attempts":1,"value":"68897b5497a8ddd57379838818ff8da5/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798230143327624}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.3065815}'),
('parent','trip',3,'01a2aede715faa4c4fe3fae44a295148','01a2aede715f0882aa15bc54d74e4e6c',1798230143306659,1798230143306659,'RUNNING',3,'','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_workflow":{"start":"01a2aede7145d18d8d0acdd68532503d","entries":4},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230143306637,"ended":1798230143306637,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230143306643,"ended":1798230143327707,"attempts":1,"value":"b98476ade18830397ae273ea936eddbd/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230143327714,"ended":1798230143327804,"attempts":1,"value":"b98476ade18830397ae273ea936eddbd/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798230143327813,"child":"d29d94b52d4d8b558d03e4f344c96629"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"d29d94b52d4d8b558d03e4f344c96629":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798230143.3066263}'),
('waiting','trip',3,'01a2aede7160c705e4ed002772f6621e','01a2aede71607d3018b36fe573a23486',1798230143306728,1798230143306728,'RUNNING',3,'','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"quorate_callers":{"quorate_caller:01a2aede7145519cccb96a61fe376232":1798230743306},"quorate_workflow":{"start":"01a2aede7145519cccb96a61fe376232","entries":4,"wake":4951830143328467},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798230143306709,"ended":1798230143306709,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798230143306718,"ended":1798230143328346,"attempts":1,"value":"1ef27300f0b2951282374c08ac5957b7/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798230143328355,"ended":1798230143328460,"attempts":1,"value":"1ef27300f0b2951282374c08ac5957b7/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798230143328467,"due":4951830143328467}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.3066885}');

INSERT INTO quorate_inbox VALUES
(3,'report','periodic/report',110514989831,1798230180000,'tick','{"id":"032fa950968bfd9db011cb7dcfd4244c","kind":"timer:tick","created_time":"2026-12-25T20:22:23.288174936Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-25T20:23:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(4,'export','export/1',1078171841343,0,NULL,'{"id":"01a2aede7144087b6f41dccb911ce127","kind":"start","created_time":"2026-12-25T20:22:23.300971481Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,4,0,NULL),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2aede714598f9a05745b042a5089d","kind":"start","created_time":"2026-12-25T20:22:23.301399544Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2aede71455f96af3f048dc882cea0","kind":"start","created_time":"2026-12-25T20:22:23.301484263Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL),
(9,'trip','parked',483522767376,0,NULL,'{"id":"01a2aede71453e24f48b22d1b86071ec","kind":"start","created_time":"2026-12-25T20:22:23.3015679Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 2946 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet.safely.func1()
	github.com/quorate/quorate/actor/fleet/guard.go:20 +0x45
panic({0xcf3fc0?, 0xea9c70?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/compat_test.(*service).trip(0xf1d8c315c20, 0xf1d8c100700, 0x2)
	github.com/quorate/quorate/internal/compat/runs_test.go:133 +0x5a5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2({0xf1d8bf0b9e8, 0x0?, 0xf1d8c4084e0?})
	github.com/quorate/quorate/actor/fleet/flow/flow.go:49 +0x94
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:114 +0x54
github.com/quorate/quorate/actor/fleet.safely(0x7fa3b15a1a00?)
	github.com/quorate/quorate/actor/fleet/guard.go:26 +0x51
github.com/quorate/quorate/actor/fleet.callStep({0x220d36120?, 0xc2c3d1ffd2441e4c?, 0xf1d8c0eb340?, 0x78?}, 0xf1d8c392848?)
	github.com/quorate/quorate/actor/fleet/workflow.go:82 +0x45
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0xf1d8c100700)
	github.com/quorate/quorate/actor/fleet/flow/run.go:113 +0x111
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 2926
	github.com/quorate/quorate/actor/fleet/flow/run.go:97 +0x148
',0,0,0,0,0,''),
(12,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2aede71451d6ef295e5e2a3702554","kind":"start","created_time":"2026-12-25T20:22:23.301748388Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL),
(13,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2aede7146e706d7078fa725018d03","kind":"start","created_time":"2026-12-25T20:22:23.302051988Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL),
(14,'trip','sleeping',483522767360,1798230203327,'workflow','{"id":"54f54b6222389ffe38a43c53b76b6002","kind":"timer:workflow","created_time":"2026-12-25T20:22:23.326074232Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(15,'mail','d29d94b52d4d8b558d03e4f344c96629',1016043220538,0,NULL,'{"id":"d29d94b52d4d8b558d03e4f344c96629","kind":"start","created_time":"2026-12-25T20:22:23.327833591Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(16,'trip','waiting',483522767400,4951830143329,'workflow','{"id":"9a0b55d33fe57e21160596127fb6ac68","kind":"timer:workflow","created_time":"2026-12-25T20:22:23.328473952Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(17,'trip','long',483522767379,4951830143380,'workflow','{"id":"32ba7ec104f9f17857d1a7aa6e3ca84a","kind":"timer:workflow","created_time":"2026-12-25T20:22:23.379266785Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_checkpoints VALUES
('export/1',4,'file',0,1798230143306309,13,'"outage=true"'),
('export/1',4,'page',1,1798230143325826,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798230143306476,"ended":1798230143306477,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798230143306483,"ended":1798230143326407,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798230143326418,"ended":1798230143326508,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798230143326515,"ended":1798230143326591,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798230143326597,"ended":1798230143326674,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798230143326679,"ended":1798230143326792,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798230143326800,"ended":1798230143326878,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798230143326883,"ended":1798230143327044,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798230143327050,"ended":1798230143327148,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798230143327154,"ended":1798230143331004,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798230143331018,"ended":1798230143347493,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798230143347530,"ended":1798230143347693,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798230143347705,"ended":1798230143347804,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798230143347813,"ended":1798230143347943,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798230143347950,"ended":1798230143348024,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798230143348030,"ended":1798230143348122,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798230143348127,"ended":1798230143348205,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798230143348210,"ended":1798230143348334,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798230143348341,"ended":1798230143348422,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798230143348427,"ended":1798230143348536,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798230143348541,"ended":1798230143348611,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798230143348616,"ended":1798230143351904,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798230143351922,"ended":1798230143352808,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798230143352819,"ended":1798230143353003,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798230143353019,"ended":1798230143353677,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798230143353688,"ended":1798230143354205,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798230143354215,"ended":1798230143354411,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798230143354436,"ended":1798230143354567,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798230143354574,"ended":1798230143354739,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798230143354747,"ended":1798230143355210,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798230143355255,"ended":1798230143361132,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798230143361164,"ended":1798230143361557,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798230143361572,"ended":1798230143361753,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798230143361762,"ended":1798230143361922,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798230143361930,"ended":1798230143362088,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798230143362095,"ended":1798230143362313,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798230143362321,"ended":1798230143363717,"attempts":1,"value":"dbd377d6aeb475d971f8c4567a483b25/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798230143363746}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798316543208,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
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
('~','','',0,4,0,0),
('~fleet/price/37','v2.WTG5MBWUT3HK7UV5BCIL2AURLB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158227382),
('~fleet/trip/31','v2.LU4SOA5ZLBDV3QF4VG7OCTVQSO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158227651),
('~fleet/mail/41','v2.RV5BQV6IJQMEOEYV2JWI4VA2EV+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158227913),
('~fleet/report/58','v2.FRDH4YVYIJ67BSMJR6FFWVJEH6+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158228185),
('~fleet/trip/3','v2.4RLJ4PQ3U4QCGI34LP4KNOVD2G+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158228319),
('~fleet/trip/40','v2.YH23N4HKBLFMTVJPIBB2BF6RTO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158228414),
('~fleet/trip/59','v2.HPOXBDT237Z34XHYAOP2YNXAL3+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158228505),
('~fleet/trip/43','v2.MACDGM6VY57EIXQQRXITRSR4YE+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158229680),
('~fleet/price/12','v2.Z24SK2WFSPKRLQWK4ZTYBQWMVL+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158231753),
('~fleet/price/0','v2.ZDBQPT4XMROYQVISYLWIGF27CZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158231876),
('~fleet/price/35','v2.FATJ2IEUQGS53OQL2YBO4722U5+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158232121),
('~fleet/price/51','v2.YXFXDXGB2OV2LHQDKNHLXIA2WN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158232251),
('~fleet/price/47','v2.WR3FRWRD47YSXTDJD5PJMZ3W4C+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158232347),
('~fleet/price/43','v2.U42D32HR2GINVUWN4DHOIFMFW5+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158232436),
('~fleet/export/0','v2.WSQ5CXBURKYRSHDER27VZDWZGB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/1','v2.NOZCLDW6SPXTSCK5BK53FJ3WYI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/10','v2.XQ23AR44VZ27SZ4PEZ5WW4FMVJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/11','v2.HZIFWR2DYNR3CRAYVT7HUUW5CF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/12','v2.52CSNWTRN4UD3DE3VNQSX54TOI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/13','v2.7XBEMV4MQ2PVVPG5N7F2PKBJAK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/14','v2.HV2LCP7UZFAZFKHAVUTC7UTBRX+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/15','v2.IWIWGB2RFOUJGIAKBCO7USQNU4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/16','v2.6W74U5XTWFPAEDOAAX6BHBYGGB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/17','v2.AZEVYOBWMJGFAFIBEO7DIBPMJO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/18','v2.VKRPT76HTX4UX7YFMCW4IZ2ISE+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/19','v2.Q3FLOFBIZEQO5MN4V77FPY7OC2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/2','v2.PV5AUHDIKQH2UUKU37ABJRF7Q6+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/20','v2.AK4VI64DMONXTMG2G7YKGPSLI2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/21','v2.X7T7MEPYH5RT723NES7N77MBOS+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/22','v2.5JUJA2H555DKF32KMCFYW2XV7X+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/23','v2.ZPIMD3YEKZSQ76BIT32LSMUO3Z+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/24','v2.3677HRPI73KTJWOMQHOMB5BL36+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/25','v2.QWPO735PQ7G6EQE66GN2KZYIOJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/26','v2.F4UFFZ27WIU4IJ6P3WGAQ32P2P+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/27','v2.RCHDEGYEQZDM6245ZVMHVHA7MN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/28','v2.KP2TTVZ4SSCKHHXNMAIC3RIDVI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/29','v2.6QWW7MTSW5XYPCVZZ6DTTZ6NWI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/3','v2.YY2PV3U7PYM4QQEZS4IBYFNVDO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/30','v2.PWEYS7JRSLQ5ANUTL7IU2WYFWH+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/31','v2.J2IQ3QDTRTBOUWRUMW6LDZEKAJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/32','v2.WESMTI5UTLUJV7TVRWKD6ZNKAK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/33','v2.EGKKDXBCBVSTW76CEYETI76WCW+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/34','v2.CFUCTMIOYPH2T4XNRPP5DUZRGH+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/35','v2.MQ5BXPQX5PQNTGXEJLKX3JW7OE+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/36','v2.2ZNASEKX3NACA54N72ZM37AVNS+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/37','v2.MAWS7VK4PUWQEY4XVINE2Q64PC+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/38','v2.2SFQR2HZJFEGY43MDHKXBTU2CE+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/39','v2.ADJ76PRGTF6AGKO7WOG4JAMIL7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/4','v2.2MV7VWPAMEFRXI4H23ZIRLGMWJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/40','v2.UBOTIEXSNKDA5JFDVDUVE3OG7F+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/41','v2.6KSUTEOOJIJR5ZHKOBEWB3XE36+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/42','v2.B5MTZQUNXVV3RUO7H4TO3T6CRG+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/43','v2.LSGPL2YVF6FVR2LJKIXWWO6BAC+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/44','v2.JVQAGZA2RFYGPT3FTTZ2J5UW4J+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/45','v2.BVMGC223QOHX5VSZO5R476SUCP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/46','v2.OYC677ZTNUGFZDVDVJXSRBM7JM+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/47','v2.NPSDOVKNECWOZWXX2LCGTMZB6M+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/48','v2.OXUJOKJ2VTASRA3J33SP22BHSK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/49','v2.3XVSJUK4OKLEX53KBBYCYRSHIP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/5','v2.E3Y6VSLYGEJBJPT4SYZ6JMKMSX+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/50','v2.VG5OEZCNAQMLJ5MM24GKWHPLX7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/51','v2.BINS2X3XF73YP2UQ3D7WQPAEQ4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/52','v2.LYGXQPXIF6D5R6JCSV6U4US3ON+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/53','v2.63SU7IUGLCYTBKCFQU33FSKDCH+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/54','v2.JTADVM34Y7IZPM4FZ52PQPCFUL+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/55','v2.2P2PKXT2AAFFR37NLPMIG3C2LX+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/56','v2.DH2IH7JV6UQVQ35GULKL3445RO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/57','v2.6AQJUXLXCRIXZV3RIA3WDXJNJ7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/58','v2.RCD5FOEHWMOFQATCBFACZ4MVLJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/59','v2.O5XO6KXNPDANULTH7QXWWK4FIJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/6','v2.OBIOZNHOIWYKHR6HAP57HHDER5+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/60','v2.OVDLDEXNKFBRCWILTCFULHWF6O+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/61','v2.KZMRGQ36SNBS6AUTOWFUIAP5T5+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/62','v2.IIX5O3NOB2KB6AHFECCCAHOMJY+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/63','v2.XEPHPWC4BEXBIPH5FLDZOT2PEM+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/7','v2.B7DNLHX4K7DH4KNCPKEVDAWAWW+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/8','v2.N4BS2TBR6INM3TNVOE5UAVST4J+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/export/9','v2.RF3GNVF3C6P5A3PS6XS3R3LVUP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/0','v2.AOPQQUNFRGHA4BHJE24CLPLUGQ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/1','v2.FC5T3RQ7YHJTG7UECFP3NQOB3C+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/10','v2.5DPKFA4ARF73WHMETJ7JQEKZME+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/11','v2.OLZHXPUYVMVE77I6ZS5MZM7FTZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/12','v2.VEI2K4M33GAZZNLW7BKJ5SEBZV+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/13','v2.CNH57YEWR5CAZMLYZQIQUNLKZD+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/14','v2.BK5KKEPVB3Y3KMITQ55CSQYMAQ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/15','v2.QOA27S2BPJ2BKW53PIMXAH53YO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/16','v2.6OUI42ZL6FW63TBJJFOQFNEX3S+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/17','v2.FLSKN3OQYL7DU7TY7DISEH4JXH+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/18','v2.DPE7ZJZ74MOOCWOC6UMWBXQL7X+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/19','v2.EURJWOYTE23CH7R6KAWT3RKGJG+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/2','v2.ART7CLE3M7GK5QROKYK4KHBELH+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/20','v2.4XXFCENYHDMQD3743NS2KJMCNX+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/21','v2.PACMMWREBIV2VGWOTJZ2CWZYV2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/22','v2.4QYTYAZHO7BSTNMC36EHQQGCA6+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/23','v2.JMG6IQQGZSIOTGAAA7OK5VJ3WB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/24','v2.D22FY332J5BNV4HW5QGGNSQMJH+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/25','v2.TCRC6PI2NYDI2SYCBBKQTIBW7G+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/26','v2.YTLYHHS4XXFNDUTGK4QMFTRSCR+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/27','v2.RM2KEUSF36LIFYSKF5XO2KVLDA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/28','v2.CCTBYEOKSQCOTQ7VMIGC7Q7C4Y+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/29','v2.TICH6S2TP2PSQ7FDZFIHCKLWKW+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/3','v2.PLQENDCWR2OEM4LVIBTTWTXJF2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/30','v2.WJEZR5Z5MXPPZNVRQMYTQ7SSBI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/31','v2.RHOWB4APTY6IJ62QFT7ACQV6QA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/32','v2.H7Y4Y5UF6QLUATZC2ALASRDRKS+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/33','v2.UMCZZV7WOU4LX7HYAEVXKW7I4Q+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/34','v2.FTQK7NGTBCMTSXY53MWMGCFLPO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/35','v2.BB7GX6LXJOIDRHZYUR2FKVBOXA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/36','v2.AVII6GA6GKAWUNBSFYVLWLHAJJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/37','v2.BPZDT6BNSTGAMSMRU7XOEIRCKJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/38','v2.4ZZRI7EYI2GYZLKSPYZMYV56KV+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/39','v2.OHWKKZ3GLLRSMRQ4MWKG74GMT5+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/4','v2.DJQZCQEAGRGSMUIUQN5A6GC2WQ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/40','v2.RWYQY7BEAR24F53KJIMM37BEHN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/42','v2.RIS57HW2XEBGI3SQTHDZW6DKYG+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/43','v2.KDOV6U3BH33YD67PTEANR6W7WA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/44','v2.ULJ5T5V7NBEMXZ5SOSGMYM6BS7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/45','v2.GAOMFMTPIYW7PWY265DVVO5UCN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/46','v2.76J4DDXK3CE3E3BPAUOFNADABW+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/47','v2.NPPTMCCXHYFXI6Q3CJMPEFU52D+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/48','v2.2SZVGIFJT53YP2XX3VJCIVOMUG+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/49','v2.VPJ4NNRS3LTUPC2ZK2FXCG3JOR+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/5','v2.R6L3F5YKNVS4ZJOUC4O7ABAO3T+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/50','v2.4S5XHQ666P6ZT5KJ3U5H25U2CE+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/51','v2.AHOAS2QFDIUJSCJIT6PPJ6BVVW+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/52','v2.K7SIJ6ZZWROTO3NWUWR5YCOGDD+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/53','v2.FQVYN5R5S7FRX4MK6FNT4WWGIO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/54','v2.ALKYOHKMIS6DBZ3ICWYXLJZ73G+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/55','v2.32TYQB3EQXN6DUFSXAO7EJQXQZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/56','v2.45BXIQJ5M3UTUGQA7DK2SAU5R3+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/57','v2.VGDLXJNGZMIRTLA7HWONHXMBHU+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/58','v2.5I4VR7SWO2MEXRJX4E6RRML4BY+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/59','v2.6HTM7CSJNQBYKBPAUY5POX4CTD+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/6','v2.5EHMU3FUEDB4UPNGKWOBKHIS2Z+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/60','v2.YA6NTIJD7EOJSDMMLRPJWJK5JZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/61','v2.QQUGB22HE5F24WN2AQF6XL2Z2X+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/62','v2.46EBIIPANMGVIW3QBLLBEVNOVJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/63','v2.6IYJ34LRVTGK2PW2LTPQ3LDNCS+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/7','v2.MRCVKZIYK66PYPZR3K7BETIRGP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/8','v2.GCQUHYIY3DNL25JQ36AZFKTJB4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/mail/9','v2.Y2E7G63KYNEGCPJSN6GEWP3JCV+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/1','v2.TZGRU6LZKVUNOSXL2GZ63XZTTB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/10','v2.3PQTOYZP7XBMZQHBJYJ2J3IJMY+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/11','v2.NEJYNLZJYFUWOISB45XMXSKKRT+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/13','v2.KAT33ELQT5UZ5PSNQET7PRMVZQ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/14','v2.VUBHO5JCURDTXBBCCJTDXLJBWA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/15','v2.SKRQ2YYKTHAQY22CRXTFTSYAYF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/16','v2.LNCLAVCBED2EV6G7TH5YTIRZCT+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/17','v2.AREUFVTMGTMVK3BDW5X5GP4DIU+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/18','v2.O7PHU3W2HRWV7HV4YW3HMMTVGF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/19','v2.JARTHZTV3I26UTGWVMXNON4JIA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/2','v2.5OR5ZSNYOCFURL5G7C2ANJOHD7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/20','v2.LSHKJHAA5EP4LVIUMIFS3HR7UA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/21','v2.CP7RYR3U72JA6Y42VP2ITRQ7JL+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/22','v2.HOLCFIVZ6DA2FNUQB3ELQNJIGO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/23','v2.5P52FJRGJA574KZI6PDKV2CENK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/24','v2.HV7WWTDMXNR6UNEM5TENDNSDNR+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/25','v2.RZP5FS2WFAJY43AGKCLQY6BSOI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/26','v2.6CSNEZRNGWMQTBCWDTRR565FR5+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/27','v2.CFDPCD6FDS22DZB6CP5IVWMSCV+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/28','v2.JDNRF3LLUIOTX45QYWW5YMO4H6+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/29','v2.RXTGE2KME24ODTOLSIFYUMC5WM+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/3','v2.HMIINLNZRLRPAZYRGDEZI7Z2S6+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/30','v2.ISNPCAIPUX74ATDRPLMKIFZPDF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/31','v2.SII2TNTJ7C4F62D3QAEQX3R44Q+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/32','v2.NMAKSEEIIW7MHULV2KSWTWP5XU+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/33','v2.LYKTORGBKDOYLUKZR3X7XFMP3W+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/34','v2.ZPOOZEEIP4QXDBQIJMUC4DL4E2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/36','v2.VKOHCO5NA66SRRPKF6ORMUODUP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/38','v2.JN7RM3Y4ALDQLHIEZPJDLIFTYC+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/39','v2.LQSIU5S5Q4JIEW4V3MRAURIX7N+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/4','v2.6P3G5CCWM3XSWTG3A7BJAB3PGZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/40','v2.RC4U32YBFDB77C7MEYHNRBJ374+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/41','v2.FEOISETGFR2ANXSVCMFI2DO5YP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/42','v2.5NHZGFORJXG3OFOFAOLOXDJOV3+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/44','v2.CZKIFPS54BE2VWGOSSVMBW4OKP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/45','v2.PJYTKTSXEIP5VFSNXBLF4WREFZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/46','v2.45TIBAT7HEJMDHPKEZXKXBMGFF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/48','v2.JOTZRGJHYNMDWRM7LKC5Z2YQXR+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/49','v2.2BNJHHLFWV77OGE24CTWWQT75M+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/5','v2.6AHIE4E3Z6YO6VGB5BHBUBNKQ2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/50','v2.NXOK7CSONURY5UFLZ3NBMWTQVR+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/52','v2.EU63WBRX2HNVIKSV6HOP2VNHUK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/53','v2.MYJUFVIUTQAA5ZPTR2NCQRPZRZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/54','v2.XJQQD2QVYYHOPBQHCGXAB2LIWW+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/55','v2.LL2KWBPD5NT4O4NRNBCOSRSRS4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/56','v2.DARRAHO5VPMKW77CZBISGTBTDA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/57','v2.CJUH3ZJMWEYNHTZ5XDVAVHDQF7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/58','v2.7AQCT4RNA6IQGNAUXHRGLWECSV+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/59','v2.SC2FVL22AZFTLTGHOBIPJMKTSI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/6','v2.NUIDQ6L75OZ7VV6ZNRZG6HKE2G+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/60','v2.3K6DR3R3EFQQ5X6KPFDITAE67P+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/61','v2.PZX2SCCLFR73GTQJ23JW2VVLMB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/62','v2.PWAAKNL7UZKH37EYOTSWB6GBH6+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/63','v2.ZGG3XKXT67T3LCGQOOR2RHLJOU+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/7','v2.URWDRFO75VMT4V727DQS4YF5KR+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/8','v2.IT6TGUVYOLX2GPHQW634UROAWJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/price/9','v2.RMGFH7NEIV7DCP7K2KO4WAIGXH+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/0','v2.C5GMMQWQH3LELCWPRBJ2Z735PC+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/1','v2.WIJUN65CTPKUVVNVVPFJFNVRMN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/10','v2.XVXZWRUDNLUKSRAXLWBSWLRMAD+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/11','v2.ZIJ6LA6ICY7254VL24CHMFWXVI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/12','v2.337FHJT7LCJKWHLWCZCS5ODD2H+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/13','v2.MXT5FB5WWNH3OGLPZBF6TEYN23+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/14','v2.66YIGG47I322YGWSS75W46OBMI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/15','v2.U6VB6C5OA3X7FHGPJCF4NZF4SA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/16','v2.CTPHEXG57WINFJWJYLJCQRXBSP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/17','v2.GUA5JITZUFBOY4V2QS7MIBIYTG+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/18','v2.VRUHDE73MF6FKBVBTBL5TJT3UZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/19','v2.YPLOU7OK6N3BNSKLTC6KB6TKMY+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/2','v2.VOHTPFMLWOSVP5DFMYWQWB23QO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/20','v2.7DIQC7H7YAHQ4TRKIAWJKKZSMC+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/21','v2.EESNOTQFTYWC7U3U5GWHAD6HH6+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/22','v2.MKTB37XG7YMUVHLJSEMHS3WRXK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/23','v2.6T4HTYDYOT5ID62TIX5SCN4R2N+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/24','v2.QK3S5FON42F74IZMQHAAL73FRU+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/25','v2.KAKNVKRPWCAR54UGW2KBUPN5UP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/26','v2.3VGMTSRLPXJFOCVXIZIWOKHWKN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/27','v2.DL6VMOZGY5OOE6WCWHCVCWVZCH+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/28','v2.PNZLJQWDKJEEIV3PYTKZ7GLLVX+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/29','v2.JUX4OD4PWM2Y7VHTZF3Q4QA4C4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/3','v2.5TJMSKN2K26SV576GKXRBH4AN2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/30','v2.AMZ6YB7AUEPPS4H3POWWZNOHQB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/31','v2.SD4XYNOCWP63XL6NWU2Q56QSOP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/32','v2.PJJSQ7DPVHRQY5IUK662YR7EBN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/33','v2.RSSLYOVERNW6QA6OPNG74MKQSO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/34','v2.LHACOD2YXABX45YOBU4V5DI5N4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/35','v2.DUOXMNRZCGRXZ7Q745QIVRCIYQ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/36','v2.73DHGJVMKQ4TIPZQOWDYCY3C7A+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/37','v2.QGVULU7SCNNBJSRYJY4OS7KAIA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/38','v2.EHY7I446LBAF2OIGIE2OABJ4ON+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/39','v2.QGXJYH4LSWOFOBHJ2HSI5HQTBJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/4','v2.SA2NVQMPNWHVLZLE2JET5WB46L+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/40','v2.RXOSDLENGNU4PYK47UPTQIVHU7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/41','v2.VGZYYT44BZ7I5W4YPHT5PDEA4V+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/42','v2.ZBHEKBWMOCMWRCHQKZZKTKLTH4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/43','v2.D6XUOXXY3KBKHRDOJWUSYGDC4U+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/44','v2.UAU7GAZUA3TOFCETYJ5HQ4RRCY+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/45','v2.A26BNVRL5YVSBIMSS4NZ2FAYVJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/46','v2.2P62MIUS5IDFMU5Q4WQZWQM3FK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/47','v2.HHAPZELBLSCKGVRTAGXLPGUTLZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/48','v2.6J4DKVOVVLPZKDITAL3IE7OA7A+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/49','v2.TK7A2MOIIBU56IHSOIA74ZJJEA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/5','v2.MU6QZMGK3SVNGPUWUIVXPXYKN6+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/50','v2.PJXGO552MD5BFUODPILHJGDN6J+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/51','v2.BRSI4JSMR24LT2TLJV3SQ7WIWS+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/52','v2.YSHWRPE5R4Z3QU6BHYSMNRZSGE+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/53','v2.YZQ5VANVMQVLKF2CFRP6NBTCTA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/54','v2.OBVREEG3CITP2ALUENOL3KJPTO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/55','v2.JX2M4WILYAR7TVDE2SFUYB76MY+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/56','v2.ZM7T3JZCMFPUTQRILE3IWITUT4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/57','v2.BRWI66MOWNNR47PLG2KGUGZBLE+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/59','v2.WRYZGQ7GDLMJENWVGUVQEFKSBG+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/6','v2.KD5M3KIRBNM6TJPSO7MZLB77LF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/60','v2.Y57XGQLXGBYHANQLBHT5YGI2UV+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/61','v2.LEKB5E47YVN62NJJVIX3IHI5BX+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/62','v2.FGCMHVLMSQNVMEQCKG3JDGOAK2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/63','v2.GO4IIQ2LGCNZNZBTFPC6H4XRKS+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/7','v2.NSEMVOGEPGLEWC7YLTX6ZGUCTO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/8','v2.5QAJB4QIC4227CKB7EVBIX2HEK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/report/9','v2.U5SQ7E5C43XE7FA6OU4CSYGVY4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/0','v2.LGMWKYP7543DDXXRUU7JTVIVR3+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/1','v2.GXV6SD62DKZOMZQYL5ZEPVYABN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/10','v2.WTEUCX7S7VBBGAUWOG5RPLIGZ5+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/11','v2.L34R2NF7IMS34MU4KYSJ7R34WG+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/12','v2.CQTPE6RJ5G3ISNUCKGOUQNWU3C+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/13','v2.SJ3DAXWJ2HDOYUJ3Y6MZXRISHO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/14','v2.VDXFBPLHNESM3QEFIG4AEKDRYX+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/15','v2.BVQHK2C2PDOKWYOMVALLRVVX5H+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/16','v2.WGAVRQWKPBWI2J4PBRSU4OGL2X+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/17','v2.AVOI4NVNDXYLKBTBUUNTP65RKX+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/18','v2.DFTMW76XAL2WWV2UOCBFFXPBDR+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/19','v2.4YM25V2CQRTYP4FLC3ABAXW3BF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/2','v2.HYKPUJTYHBCZ5FXR77OMM56AKW+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/20','v2.KIKAG6YNMYJYSSITN24NKALQQ3+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/21','v2.742UMEC6YLLC3ZW6TVHGYIDWAF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/22','v2.UM2VSIRHAQHEFXWT3KCIJSFFND+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/23','v2.LLEDHUVXV2Z4J5KQ65DVLS5ODD+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/24','v2.IHLMA7HAUICYRMYOGISXRMCTG7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/25','v2.U63C7EEXYD3T5KXG66JEHJJMKV+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/26','v2.JDOQY37NKG7ZWO5HRPNLB57XYR+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/27','v2.XXOVIS2YPD4HW5OCKV4I3SPZ5P+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/28','v2.RFJW4LXX6TN3YSBLPTTS7IO3X4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/29','v2.6TZUKCWG223ZP7Y6JUFU56CKK5+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/30','v2.QS35EQZQSLGCUJZIFM5BZ4EUTD+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/32','v2.6BYMV2UDMEOZ2HBISO776HDNNU+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/33','v2.2DBH2DJJTFIC7XVKAWNBOPD3HB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/34','v2.Y5FCFVSGYF6SQJETM25TRKMYZ4+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/35','v2.MHUTRGP6NIS2NMLWCBTH55EFSK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/36','v2.XJC7QY5NYLQJWDA354E5DULIQP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/37','v2.5IBDLYEXHNTHZKXYD7WSHCVPBF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/38','v2.TVYZ4DD5LH2EUFICUTSTWQWSCN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/39','v2.Z744FN4BYUXXUL54QJU4EIGZTQ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/4','v2.2WRYA7FEA5QWCFXRDH4YBQFQUF+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/41','v2.DNLJ6ZI6IDLLCOHASXMP556NBL+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/42','v2.IACP34V3QVIDLI4VAIDMSCHCZQ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/44','v2.J3RMNSXLTCKVAAXFN3UEICOFIJ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/45','v2.HXKO7ZTPEMF6IDWOS6S4DNX4VK+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/46','v2.M2RQ32D3MQLWJYXX6Q6QX6ZCI7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/47','v2.MJCXRTOUZBQ6GV6WVZSGJPZD7C+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/48','v2.VGWLI6CV74N64K2OKDJGQLRVQT+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/49','v2.NGCDENODDUQCPBQ773JXUTAX36+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/5','v2.6J3OYNQCBIHIDAC7J2WOXJZCNP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/50','v2.VJRFOJG6SWVYFFA6ZRVYRHNMD7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/51','v2.4ZN3VTO4LQ2FR3BYVZ3GRDBIF2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/52','v2.QPWVG5AODGQRROBTCM4UGF6QMB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/53','v2.EKXML6EF6AXA3F4BQK4HHEGML7+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/54','v2.ITSO4EMCXJCX7PKPVCFTAL2Z6O+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/55','v2.GL7EFVIBZAR6ET6YFDWLBUUCAP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/56','v2.7JB6BXXY2NERLRN6MODKT4SES6+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/57','v2.KS5GHFZHBP4ZDRV2ZHFFXQAAH2+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/58','v2.YDH2ABF6Z5QU6GG65U7WKLLARO+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/6','v2.WXBB7QEMG4BHOHO7ZZOPSW5QTZ+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/60','v2.ZGL4FYJ65GAKRLQW3WXN7D6LAP+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/61','v2.DF3F2QUTHQDDQOTQVPY4C2YLAE+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/62','v2.Y67XFB7RHPS6GZDWUZJ42JNU2C+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/63','v2.KMH3LY3NLLQNZSWP3NHM6FF2WM+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/7','v2.ZGMGALU6WB7JJHNVRMWEGEQ2EA+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/8','v2.6ZU6IXQFZKZOGQNY63GBOLOS4R+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('~fleet/trip/9','v2.4ZLOP5CAK3F3AWAF3G3DAPCMC5+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158249386),
('fleet/permits/0','v2.KDD7VKJTQO2HF3NO4JFWOJREQO@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230158311989);

INSERT INTO quorate_rwlocks VALUES
('~fleet/report','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~fleet/report','r','v2.K2ES7WDAX6VX6MDKSK2N3OLGZB+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230158213831,0),
('~fleet/price','r','v2.N7BFR3NZA4ALAOYI22S77XYKMN+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230158214860,0),
('~fleet/export','r','v2.YCQ3CJR7WDZN6KMKLY6UXOVHTG+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230158214988,0),
('~fleet/mail','r','v2.QI7NC3EXHKYILVOXKR6AQN6ISX+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230158215105,0),
('~fleet/trip','r','v2.UP6VM3O726ZW5DKR3FMXZAZHJI+1kigvn2421js4~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230158215211,0);

INSERT INTO quorate_permits VALUES
('mail','running by group','acme','01a2aede7150ea88d131493fd374a7b6','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798230143312399000}],"limit":1}',1798230743312399),
('mail','rate per 1s by group','acme','01a2aede7150a8329096b454d89fd3a7','{"next":1798230143272668000,"interval":10000000}',1798230143312668),
('mail','running by group','.','01a2aede71600dfc580fe61f90e75cc1','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798230143328139000}],"limit":1}',1798230743328139),
('mail','rate per 1s by group','.','01a2aede7160d33e5bf7d046ec87c60b','{"next":1798230143288258000,"interval":10000000}',1798230143328258);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
