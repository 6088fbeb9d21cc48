-- Written at 2026-12-30T07:03:25Z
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
('periodic/report','report',1,'01a2c5c2c0fd4eb9adea8f366fca4ea2','',1798614204669020,1798614204669020,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-30T07:04:00Z","key":"56a393960cd9eeffbd208630d0263d4c"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614204.6688688}'),
('price/1','price',1,'01a2c5c2c11152642dd4a93569bf51b2','',1798614204689058,1798614204689058,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614204072,"began":1798614204689,"took":26,"by":"vm:20232","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614204.6889904,"finished_at":1798614204.6890273}'),
('sleeping','trip',3,'01a2c5c2c12f7cd41a0d25dbe88205ef','01a2c5c2c12645a9e9c2543f19330b0d',1798614204701639,1798614204701639,'RUNNING',3,'["","/rest;is=sleeping;since=1798614204;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798614204;v=3","history":{"quorate_workflow":{"start":"01a2c5c2c118805c83fe3ccaa67d4351","entries":4,"wake":1798614264719580,"build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614204701519,"ended":1798614204701519,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614204701572,"ended":1798614204709704,"attempts":1,"value":"c4c5145ddb1d5940d97499922d3eb67b/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614204710058,"ended":1798614204719540,"attempts":1,"value":"c4c5145ddb1d5940d97499922d3eb67b/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798614204719578,"due":1798614264719580}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614204.7014146}'),
('parent','trip',3,'01a2c5c2c14d77f8a4ae91fcdd522862','01a2c5c2c140f5505c0962811614b646',1798614204730458,1798614204730458,'RUNNING',3,'["","/mail;is=awaiting;since=1798614204;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798614204;v=3","history":{"quorate_workflow":{"start":"01a2c5c2c11fe5f3452fe90c7736a28e","entries":4,"awaits":["7e0173b5d68cc71337f8ad7bd2c98402"],"build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614204730250,"ended":1798614204730252,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614204730328,"ended":1798614204736764,"attempts":1,"value":"cd0898bc9b9c7c4fc87551ece3f2bd02/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614204736781,"ended":1798614204749672,"attempts":1,"value":"cd0898bc9b9c7c4fc87551ece3f2bd02/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798614204749705,"child":"7e0173b5d68cc71337f8ad7bd2c98402","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"7e0173b5d68cc71337f8ad7bd2c98402":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798614204.730112}'),
('compensating','trip',5,'01a2c5c2c1779c7b563b5f09eb0175fb','01a2c5c2c16a0d11c2001b46b28175d9',1798614204733719,1798614204733719,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798614204;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798614204;v=5","history":{"quorate_workflow":{"start":"01a2c5c2c134162b4459589f3e69fdfb","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614204733470,"ended":1798614204733472,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614204733590,"ended":1798614204736641,"attempts":1,"value":"bbabf872231b9ea4f7cf6fa789e9902d/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614204736680,"ended":1798614204750007,"attempts":1,"value":"bbabf872231b9ea4f7cf6fa789e9902d/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798614204750024},"6":{"name":"pay","kind":"step","state":"failed","began":1798614204750060,"ended":1798614204766648,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798614204791069},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798614204766791,"ended":1798614204791060,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614204.733336}'),
('stepping','trip',3,'01a2c5c2c15f058496d529e3a91082f7','01a2c5c2c14d6e34823e15124bf0f3b5',1798614204734971,1798614204734971,'RUNNING',3,'["","/pay;is=running;since=1798614204;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798614204;v=3","history":{"quorate_workflow":{"start":"01a2c5c2c12fc0fd8efdba8e18c3d2f3","entries":4,"build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614204734879,"ended":1798614204734880,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614204734926,"ended":1798614204749897,"attempts":1,"value":"6ff12c16d5c2db75b5855b66ece0b6a5/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614204749921,"ended":1798614204767282,"attempts":1,"value":"6ff12c16d5c2db75b5855b66ece0b6a5/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798614204767305}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614204.7347808}'),
('parked','trip',4,'01a2c5c2c1836cbfea6804d8c2d25908','01a2c5c2c1692a77e772b3afff5a80c5',1798614204749300,1798614204803326,'SUSPENDED',4,'["","/;is=running;since=1798614204;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798614204;v=3","history":{"quorate_workflow":{"start":"01a2c5c2c13f16b3756f11c11ca23ea4","entries":3,"build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614204749200,"ended":1798614204749201,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614204749248,"ended":1798614204767096,"attempts":1,"value":"09997b9301b251daed11da2f5065c38c/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614204767135,"ended":1798614204777664,"attempts":1,"value":"09997b9301b251daed11da2f5065c38c/book#2"}},"halted_by":"01a2c5c2c13f16b3756f11c11ca23ea4","run_parked_by":"01a2c5c2c13f16b3756f11c11ca23ea4"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614204.7490883}'),
('long','trip',41,'01a2c5c2c22bcb360c245cef40c800d3','01a2c5c2c228cbdc85fe949f9b322b4f',1798614204766359,1798614204766359,'RUNNING',41,'["","/go%20on;is=receiving;since=1798614204;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614204;v=41","history":{"quorate_workflow":{"start":"01a2c5c2c14dc69408615922bf36bcf2","entries":42,"wake":4952214204970148,"stamp":"462b6e82086ff64865ebd4107b82705b","mail":"none","build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798614204957677,"ended":1798614204960063,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798614204960124,"ended":1798614204965766,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798614204965821,"ended":1798614204968020,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798614204968085,"ended":1798614204970066,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798614204970145,"due":4952214204970148}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614204.7661264}'),
('waiting','trip',3,'01a2c5c2c18a64e38cbbd1e675512c99','01a2c5c2c17f20248a8f81eb47375b4d',1798614204790783,1798614204790783,'RUNNING',3,'["","/go%20on;is=receiving;since=1798614204;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614204;v=3","history":{"quorate_callers":{"quorate_caller:01a2c5c2c15fe95eabe22e13e579e5f6":1798614804790},"quorate_workflow":{"start":"01a2c5c2c15fe95eabe22e13e579e5f6","entries":4,"wake":4952214204804356,"mail":"none","build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614204790689,"ended":1798614204790690,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798614204790741,"ended":1798614204799355,"attempts":1,"value":"1babdf75eb99df213e579df3051176ea/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798614204799397,"ended":1798614204804304,"attempts":1,"value":"1babdf75eb99df213e579df3051176ea/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798614204804354,"due":4952214204804356}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614204.7906203}');

INSERT INTO quorate_inbox VALUES
(3,'report','periodic/report',110514989831,1798614240000,'tick','{"id":"56a393960cd9eeffbd208630d0263d4c","kind":"timer:tick","created_time":"2026-12-30T07:03:24.6689457Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-30T07:04:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(4,'export','export/1',1078171841343,0,NULL,'{"id":"01a2c5c2c116ba7514544348ec0ce20c","kind":"start","created_time":"2026-12-30T07:03:24.694141693Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,4,0,NULL,0,NULL,0),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2c5c2c12fc0fd8efdba8e18c3d2f3","kind":"start","created_time":"2026-12-30T07:03:24.719739606Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'trip','sleeping',483522767360,1798614264720,'workflow','{"id":"aac394f4fbc0a4f04ffbe51ea2b47bcf","kind":"timer:workflow","created_time":"2026-12-30T07:03:24.719596155Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(9,'trip','compensating',483522767405,0,NULL,'{"id":"01a2c5c2c134162b4459589f3e69fdfb","kind":"start","created_time":"2026-12-30T07:03:24.724127493Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(10,'trip','parked',483522767376,0,NULL,'{"id":"01a2c5c2c13f16b3756f11c11ca23ea4","kind":"start","created_time":"2026-12-30T07:03:24.735033238Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 10839 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:109 +0x45
panic({0xfedfe0?, 0x1267de0?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x246201ece480, 0x2461fff7ac00, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:133 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x2461ff7f9808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:61 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:155 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x246200904f88?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:115 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x2461fff7ac00)
	github.com/quorate/quorate/actor/fleet/flow/run.go:154 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 10838
	github.com/quorate/quorate/actor/fleet/flow/run.go:135 +0x272
',0,0,0,0,0,'',25,'',0),
(12,'mail','7e0173b5d68cc71337f8ad7bd2c98402',1016043220516,0,NULL,'{"id":"7e0173b5d68cc71337f8ad7bd2c98402","kind":"start","created_time":"2026-12-30T07:03:24.749741162Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(14,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2c5c2c15fd907876b9637838679aa","kind":"start","created_time":"2026-12-30T07:03:24.767397196Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(15,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2c5c2c168979a48f33213059645e8","kind":"start","created_time":"2026-12-30T07:03:24.776970684Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'trip','waiting',483522767400,4952214204805,'workflow','{"id":"8a66f20bc4778acc5a022e232f8f8086","kind":"timer:workflow","created_time":"2026-12-30T07:03:24.810533589Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(17,'trip','long',483522767379,4952214204971,'workflow','{"id":"0722e12bb7d8c378e9f3b185f24756a1","kind":"timer:workflow","created_time":"2026-12-30T07:03:24.971270812Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_checkpoints VALUES
('export/1',4,'file',0,1798614204703038,13,'"outage=true"'),
('export/1',4,'page',1,1798614204709973,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798614204766229,"ended":1798614204766231,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798614204766294,"ended":1798614204777461,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798614204777526,"ended":1798614204791189,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798614204791217,"ended":1798614204798247,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798614204798320,"ended":1798614204803902,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798614204803975,"ended":1798614204823013,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798614204823052,"ended":1798614204829070,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798614204829135,"ended":1798614204835955,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798614204836004,"ended":1798614204837682,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798614204837723,"ended":1798614204843812,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798614204843863,"ended":1798614204846534,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798614204846626,"ended":1798614204849463,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798614204849506,"ended":1798614204852424,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798614204852514,"ended":1798614204856129,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798614204856194,"ended":1798614204858400,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798614204858489,"ended":1798614204866134,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798614204866262,"ended":1798614204869261,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798614204869365,"ended":1798614204873488,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798614204873553,"ended":1798614204880267,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798614204880359,"ended":1798614204883065,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798614204883136,"ended":1798614204886788,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798614204887003,"ended":1798614204890631,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798614204890700,"ended":1798614204893415,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798614204893506,"ended":1798614204897690,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798614204897733,"ended":1798614204903260,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798614204903309,"ended":1798614204910383,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798614204910480,"ended":1798614204917245,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798614204917317,"ended":1798614204919542,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798614204919590,"ended":1798614204923591,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798614204923640,"ended":1798614204928498,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798614204928541,"ended":1798614204930049,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798614204930090,"ended":1798614204937170,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798614204937238,"ended":1798614204939845,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798614204940002,"ended":1798614204943736,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798614204943778,"ended":1798614204945141,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798614204945182,"ended":1798614204947510,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798614204947577,"ended":1798614204957597,"attempts":1,"value":"a267f6712055d4a65e6cdb421da11c0b/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798614204957677}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798700604073,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('01a2c5c2bea9d9bc4b641d292288a240400e'),
('01a2c5c2bea9d9bc4b6462e04e15e9ee92ec'),
('01a2c5c2bea9d9bc4b646e6321e1c9185eaa'),
('01a2c5c2bea9d9bc4b6471df68c91f35f6ec'),
('01a2c5c2bea9d9bc4b648e10e542ac7fd070'),
('01a2c5c2bea9d9bc4b649d9d5d4ce1a4d2fa'),
('01a2c5c2bea9d9bc4b64c7d9552183391dd0'),
('01a2c5c2bea9d9bc4b64ee577a6ea7dd256f'),
('01a2c5c2bea9d9bc4b64f725ac97290d1f36'),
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
('store 01a2c5c2becb69ee26910cbb5cecb391',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/report/42','v2.THYRZ2IQOZ2UB7JKFHTOLRF65B/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219194390),
('~fleet/report/0','v2.IFRY3VIMU5JRJZL4PWLSCPBCMP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/1','v2.X3F736KUXSNQBDIMRPCH4WJ77M/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/10','v2.AGDDG3JSWTSUTPRA2YPBB3A2P2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/11','v2.OIG52L3YNNGBBMFQX4K3MN6JA7/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/12','v2.OQ45ZI5KVRI33LVIKCOYGJK6YM/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/13','v2.Z6CDWI2MRJP7CNGBW2HN6BTNDV/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/14','v2.PA7JV7XRDUEPSL76R2UZJXBVWL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/15','v2.3V35LOPJ55MXOY3SL25P3FILTA/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/16','v2.L3OHYUAWQWUSG6U66HQLFH7EPZ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/17','v2.PNRLW33C24EDUJNIQNSCHTE4QC/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/18','v2.66P6NE4XFE2FJAIEN2REQE74X3/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/19','v2.IPCM2TVPXUCBVWVK3MHWFWBGNF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/2','v2.VKXB4HIUNIFBVZNXD4QEMKGV4Q/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/20','v2.6FTDWIXGSU7J2BY6YC2UEGABSK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/21','v2.D6TAI34TPW4C3DSEU7ABRURHFB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/22','v2.HDBB5AX3RUTSJXSLVK3AQ6ATXH/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/23','v2.KFSTUNUAQF65JF6PNWWCPWNMSG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/24','v2.OTENFCCZO4LSWJ2NRKVXQ2IB4K/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/25','v2.4N3X64Q6EAJAOJQIIHHQW3LJZT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/26','v2.OAHUNOVNDFF5JW2VMYZNRQIXTQ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/27','v2.LWQVTGFWD47FNO3HDGAQ3KMGKB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/28','v2.LURBPK7BVB6TR3UO6XPN4XWWLK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/29','v2.X6DRNR6P2UOHL5BUQURYZLHPDL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/3','v2.TKNIDM45ZO32LLNPUEEUNRJ43X/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/30','v2.3QGKHKXEGNRZKI3ZN5SAH5HLCG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/31','v2.2UBUXNDFQKIKK5NCPZXLNI3SMJ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/32','v2.4ZDQGVK6ODCZF7KX5DYFFUYEOT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/33','v2.6FRAUHW67YWL5V6EBAJWRIOELC/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/34','v2.A4AQHTN43QDFHJ5KGMJUIHECNG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/35','v2.G3AO3GZVKSBVT3DSEX34BG5TSI/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/36','v2.X2OD37CRNJ3SJJNSWDCOVCZYOV/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/37','v2.TDVUXQ5WNX3QTNBYO76O3KQDWD/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/38','v2.4CIGWZGII73I64ONA3W3RH4IHB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/39','v2.JLARN3UXYY4HCPMAINN3ITRAJ4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/4','v2.2M64W5IF6TMB6F3XF4JYPCLQ55/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/40','v2.QAZYAFYJ4DSR665US5HHEHGBMU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/41','v2.SV3QAIAKL3XC43B3DSMXG77BVU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/43','v2.MCJRC2JDQOT24XHJITSN2SUFDP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/44','v2.7HNZH3JSLAQX6JJTE4QPAUQ5IH/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/45','v2.636SN4EZGS7SQILAYW7BPVTXH4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/46','v2.OCUM27HMBIQOODS3LOZYKF5Z5I/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/47','v2.7AZJV6Z5GAJR7EBLUXRV57NVGS/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/48','v2.4MITXBGEKL4JCBQTRSMAKYWT6T/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/49','v2.SN7KLLI4X5IQPA3ZTDNZKSX6XX/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/5','v2.6G3R2H5C757YPGCLNS7EUZ4MCM/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/50','v2.RC3ZDHJLCI4CHCGF5EDFL7YLJT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/51','v2.SAWPL74OMC6AH3FP3P7JWOECOH/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/52','v2.DXK4DRTH3FZ5UPEWALZWXGN6H4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/53','v2.KJSUK2UDYXJJBHOU7HZL4THGXZ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/54','v2.JQGGVCC6G6L62LYIUBNB3Z3MW5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/55','v2.PJQYNZSKRRIDMN5LRH5HMYJUZ2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/56','v2.ZISA7RCNQEZR6SNZWAA4GIYYT7/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/57','v2.RZX2CG6JYBGYOSHF5KFY4II2OK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/58','v2.K6NMSCRJOQF7PEKE73J6CTE23A/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/59','v2.XCHJEE2OSAPOEKGRWDHSJNKJSD/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/6','v2.C77N4NGG5GUOPJDWZ77DCGQLTT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/60','v2.6VVRFO2L7JQN3LPXLSQX4YBVPZ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/61','v2.EBTVXD2XDHHD7Z4X4DTWL3J7WD/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/62','v2.LE23NX4E7XAFHTB5WNDTL22UIF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/63','v2.ALSKPVPRMNLFQGDEETOQOD5PME/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/7','v2.NGJLDYJUHEYVZOQSUOCZUI4MPU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/8','v2.2ZG6IFFRU3DAV72FFCA72JKQU2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/report/9','v2.LYQWLCHNHB7OCTOBVALCHPXJMK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219201058),
('~fleet/export/24','v2.6RKWRZMPHESIDJD3EIDKQFUW3X/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/mail/11','v2.YMUHGFUSQBCXLNUONQA6PW5ZUU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/0','v2.VIPB74JRWYFQ6ZCPZSPB2EY4FR/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/1','v2.RRGDV6DIIXHWCFACSG42OMJHZG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/10','v2.YAAWATVWNYRXVFTT2MCI436VWV/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/11','v2.D7G75M7YWF3XL4AGJHGVFTIP7R/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/12','v2.OOTIY2FY6S6ZGA7FKQHH3OF7FD/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/13','v2.4UTHLO67MILQWZAYP2P2LSZXHU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/14','v2.ACXQTSAGUT6LVDTU2XOT3DG5T5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/16','v2.U5QN4OVUCQHW57YIQDPKYCAQYM/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/17','v2.PULQ3Y3UGNCVYO22B27KKBZPYF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/18','v2.ACLNW3CPMWH7QCHWQ7YJ5HLLZM/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/19','v2.UNPYTNMNPNLIXNOBEGT3XSIJ2N/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/2','v2.U6HJ27AWPAZUJIJJW3MPN4TLUR/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/20','v2.2YDSOKEGB7UZ45DOQG7LHJ2ZMT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/21','v2.RR2GSR6SGZ6UGEPWXVH3PDYZF4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/22','v2.VNONECN7T2PT4FQV2T5JMVBMLQ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/25','v2.S3W4EJ5KBCMN5EXWNPZL73GR5D/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/26','v2.B23AZF7YRFEGOPCU4AROUGAVZF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/28','v2.P7GUAGNKVJRMXCMG3BUOHAIG3O/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/30','v2.NJURA4I45OEL4JAD4UBNHAL76Y/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/31','v2.BZP4TH5Q32GNDLC3YUUGJISBZB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/32','v2.5GCKQN3O6O7X6T6WAMNQ5ZZRQE/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/35','v2.GP7N5X5Q43FTKLC3T3P5P2XC6I/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/37','v2.L7BAUYTKEBPL7EJ374BWGBHXVH/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/38','v2.PQHX5XLQMSB35LRBZKRRRQWEMJ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/39','v2.C6K4O4VZ2ZYHM6EY4B2UBDIZMP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/40','v2.VERDESAQI7NLSOGQHMFW2OB4WN/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/42','v2.7YPPSXN4YVEZAAYG2HYZLVIKIX/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/43','v2.647BD54RU5TXMMQEG3N75RCGW3/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/44','v2.7E2SMBC7D7NIFUOIHOPZUQWSXH/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/45','v2.BXQJ5KOPIOJSQUC5TH664TM336/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/47','v2.65ZONG56SHFUNUU6B37AASUNSG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/48','v2.SADEPS6XTI4XFJXMM523RONCZL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/5','v2.3FYEUVYAZNKN26Q5CQH5UFH3ZB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/54','v2.VF7CRUGPNSMEX3NUTPLB4IGDDG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/55','v2.MXHB4MTHZNR62XYVPXHZWMQZ7B/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/56','v2.FZLCOQBVRTLQZWCCLNW6KPUEM5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/57','v2.4CA5AZFAVQHLN3Q3X3GPNGDB5F/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/59','v2.IXLXRXYAJ4NWV5FI764OHAZZHX/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/6','v2.JJE5XUSFEGFRWLRIDUFR3RUAC2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/60','v2.H77DMPDJMU3IEK4HDQP72NKJBP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/61','v2.OGSKUXP23J2HV4E5V5KTQOOGBF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/62','v2.ZHLWXSKRQMS7K7WSPB2N6A5ZV4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/7','v2.2VBKXTQNMTGT72IUXLXN43WVP2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/8','v2.74MWKWCZRY3PSM7BFOGSB6UPF3/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/price/9','v2.NXKNNXY27IZKWT4YB3ISUMP73W/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219215769),
('~fleet/export/3','v2.EHKUVWGPVOXSH4A3HBFWHACXKM/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/15','v2.S2TQBL4FSQVOO3SHH4F6JGQJGH/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/23','v2.MY677SI6QJ7SAAZ4XUHOCCBECT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/24','v2.BSQY3UXOT66USHEZDHZHL4GVLS/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/27','v2.4ANSVSHNK236BFJ52B3TA4ZBPB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/29','v2.ASO3WXPISFQF23TTHJFDJRUJUC/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/3','v2.Q267CIAKT2GL7J2T7XBASRQVU7/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/33','v2.Z7VZ56IZJSXTSVOW4W7HVPBHEG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/34','v2.HNJZXF7R2LNWJ766C3PDUHKX7K/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/36','v2.OCQKLB7KLWXRZPBO5FEGT7HJZ4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/4','v2.R6GDAZVGFZYIAS4G3W3GB3UXGC/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/41','v2.SE5OUIRKODTVI6ANZTA3JFG44F/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/46','v2.JJXA4MF5ZM7NKZIQDMDLEHRSGJ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/49','v2.PRHLZSTJD32IIYKB775N7HK4ZP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/50','v2.BMONMWKVBCR3FC4S35ONN6AKMM/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/51','v2.4GFRRETWJXR6KBK4CE7LBPUARB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/52','v2.VFMIYO6SDKVGM25HN4JXSR5YJT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/53','v2.3RDVXZEOC6BZFXUBV7NRDK5MKB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/58','v2.WP3BDAA4GKQSNJNUBLFUHKPYH5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/price/63','v2.G5UURWYUB2PPFGJNKFJEAIX2SV/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/0','v2.WJED4TEEARQCRCF6Z2CGZPHAE2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/1','v2.CM23A6ZRM6XK4PWPQBCKH24GDY/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/10','v2.CFJRN7EKDJYWY7LXB7CTXJCCAT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/11','v2.R4D62YEIAMELORSFMONZOLCVAD/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/12','v2.RGJTSRAWSZ26TFCDN72MIMXORT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/13','v2.NBUC6A4T5LFXAQQYNOPWDE4ZTS/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/14','v2.M7TKD7MNF6O3CUXO7INJL4GJB2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/15','v2.ZCTKFD5ETZKWEMJBZEVOOUUXMS/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/16','v2.Y4FJOG5H4REOPODQL6X7A6IJKD/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/17','v2.2HVGI2DH2JXKXM5MU43SWELFWB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/18','v2.BKV72RVD4O3333V7P2UDVPMDCB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/19','v2.CNTER6Y7LLPLRFOZLIM2AJ4DOU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/2','v2.OZBEBHX6NYIJW53AZPSBDYLQVQ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/20','v2.IUMD2KEVZAHDFVCOZUTDOW6IW4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/21','v2.E2ZQAXUD2BY3VORWND2VTK6WXT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/22','v2.5AUFKMN6PVT3DBKICWDEHEVRP3/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/23','v2.M5W6PNEKCNZOXY62G34EHTQFPZ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/24','v2.XIHSSSUCNHW4E6BVID76EP776K/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/25','v2.6BGE5GGETPGRNJWCCBGXMJ3O6A/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/26','v2.CRFRQ3SUTUSXQE535XJAVPZ6F6/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/27','v2.GLKMRAUWTCR3Y2GHC4O4JZMXOK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/28','v2.AQHKJ7MRDTZYBXMQOUVL6QSOFN/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/29','v2.P2VXGPWQLAK2KW4LK6ZUMKPKK5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/3','v2.62AOXSTPR5SYE6AT42PUEKAEFO/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/30','v2.H4KSZ5VRQ7VO4ZR5N5PHUU373U/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/31','v2.TZ5HJW5ZQSYCAXYZ2K2QNLQFVY/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/32','v2.ZW4UQWIJXNYV5RON5HGLWOOLC4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/33','v2.D757GYEQBHRKJNO37E7XQSYY34/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/34','v2.WRTKSTTB4R54II6R6XDWTOXFGO/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/35','v2.JJNZM44EKF2PPT625NTDEACJ5E/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/36','v2.5STXT322FJ6QJG2HELVPQ7Q3K2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/37','v2.76PNFV2RH6YZEAFQHE6CYEBF63/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/38','v2.6AKMYJBTERI2CSSRZZA3THD4IL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/39','v2.WWKGZ7CFGZZTLWKEXV75LTICMY/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/4','v2.NVR5BR443WKLZ55AO32J4XYPQ4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/40','v2.JQZ5EDRU6X2VDW247IMPSOXV2Y/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/41','v2.4E67MGCE7ELT5YCPKJG7CGFXIB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/42','v2.P72PS4POQKUAEK3COTGQKPCYVU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/43','v2.4DNNZPKTVCG4UNKD2YD2UNFM7B/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/44','v2.ELF5PMP4QC3JOABRCKEVXW26LU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/45','v2.RKI2UWOV3G3NCGGC3WMLTY3YU4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/46','v2.TEU5JZBGXXZAGYGX3W36RH4O4A/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/47','v2.O6DNHR3X24Q7RG3MKKO35WXKHF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/48','v2.ERAONL6NF7ES5VQVZKMH2LPKMY/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/49','v2.UGP7HU252J6SQ3W5DENEVCFCRK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/5','v2.XDKGANMMQ4ULQRCW2R353J6NC2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/50','v2.KI34INNNC2JBG36W6F2OAN34JF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/51','v2.MK7CVVFQ6XZKXYTAIOBFNLQLGU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/52','v2.GPZXKLKIIYRH6PHSTFG7L2DQV7/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/53','v2.LVTYPXU5MV6GRS63TER2A4PKSF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/54','v2.Z4U3DXJ7QXS2PZZKVNBXBRFQCI/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/55','v2.DIULLOAUITYD5KXKXAK732SZUP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/56','v2.IKCUIV3L6FRM36XSMEKW5OEFA4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/57','v2.D4PLOFX5Y54CVB635YPXO7AO6B/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/58','v2.P4MEK5GAGS2HGIBIFBRNGNVKYC/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/59','v2.FH2L6IRORTR3WC3Z3FPFDXV3QW/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/6','v2.ZKOTGDG2G6U6IYPXHYOMXUKOYN/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/60','v2.6K3LDJKR4CM2ALSQMUHT2K4KNF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/61','v2.OF53LD6SOXWFJGO6RFSM4BBX7S/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/62','v2.5SJHBEF24IVIMEW6ZSSMSQ4IQT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/63','v2.WMLKEGXSSTHCKT73DYSTJN6B4Z/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/7','v2.2IBK3PUFXLDITNODTSR4MLCI5P/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/8','v2.JMRUMCYDCW3CODZHJELWWEESLT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/trip/9','v2.IXL5VDOBMHX3AM63PO5HPC4KS5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219238114),
('~fleet/export/0','v2.O6D3KVLQE236NP33OKTOQQRFUB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/1','v2.5IEMA2QD57DF6MZMGAOG7EHGEN/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/10','v2.VHZ4GFW577ZMZJ6C3XL4J7V4DJ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/11','v2.SDHUACT6EPMQ6AJUD2Z2IHWDXP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/12','v2.OOLFU6H6G22SM3SPRN5TEWAXZU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/13','v2.SKD57NZQ4KC3SB2YXJA3UNPZRD/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/14','v2.2RPANBRAYEMO4E37AC67U4VONH/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/15','v2.AQ65H6LHXHXJNTH7ZJFFU4ILAL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/16','v2.TAQ3JVMH2L2STTOORGAB7VN7I4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/17','v2.XKHWBZIH7YBTEEGF3KZEYSRJYS/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/18','v2.DXJTYT7YK2477IQOQHBOWP7434/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/19','v2.LUQXUKBEDAETDMWCIFPA5UHBIP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/2','v2.SYOLRULZPLQX3YCVK3U2BJQYVM/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/20','v2.7Q3S6CPUQCOLD4JO733R2MCLTW/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/21','v2.EQXOAGSUSWQPNMSLP5ETBAC5KS/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/22','v2.VD57EXRPCI3OGE3LRIPB5SSZUA/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/23','v2.CWB7DNDGIXZAQPSST643WC3H5O/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/25','v2.PSWPUEWBS6YFUIOGD43UITXWG2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/26','v2.CUAUH62NX7WSQ2XC4OUL57F6JL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/27','v2.YPZATHYHAAQXHJ2LSD7XCUT3Z5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/28','v2.4CRRYPSYF5FFYSINDIJBMCQJD2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/29','v2.TJGH7FNHHOG62ISHSPZL5S7SQK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/30','v2.BRXV5E362GPMKSFWGRCL7IJN72/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/31','v2.JYD7Y5SD6ROABDO5XVCNWLXIA6/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/32','v2.LXAPRAMUMIRWS6ZUDKHKFHJ57P/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/33','v2.FAVDFD66LIDBN6HKAORCZZW2LP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/34','v2.3MUQZWKVJCG42MXGJQY7MF47YO/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/35','v2.XKS57UB6JKC3EGW2732KD6HAZN/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/36','v2.ASNWWOE4VVP6UPHNGVXLD5R5FL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/37','v2.X2TTVAQN32RY3VW5CVOVULBXR5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/38','v2.SK6HRVS5DBDX7UTP5NMMYNDK75/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/39','v2.5ZNWXRDWYJVP5EMTMVMLB5YFPA/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/4','v2.TF5U42MGVMCY7MW6KBUQYBMMDY/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/40','v2.Z7YFBYOJYBTAO6KWE6YJLCKHDE/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/41','v2.LXO5TXCVVJQGRYRCF3CU2UIXOU/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/42','v2.IMNJOY5RDAGHSDGFKTXNBBVHLL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/43','v2.ABUSSDYDMSQZWMLYEDETK3PJEQ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/44','v2.2YX7VT7IRIVOVKA7DVGBZ54BIK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/45','v2.HPAI4IEM5EXLUZUJ4AGRNNA7YC/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/46','v2.S5GVSLOQJGOK3TCZESJEWXMDR2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/47','v2.RERFM5PZMAVJY45DENT323CT7A/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/48','v2.JCW7KEPA6366H3QPEX5WRIU2NO/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/49','v2.WGSJ6MHGB4FQBCG6UE4IHS454D/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/5','v2.RP5DBCR23J6TYLJJC7CKB4K6A3/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/50','v2.QVKPIECXE7CBZY2RVBE3U45TGL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/51','v2.EYFWQY3E7HQEK7EO43LTJJAMHK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/52','v2.Q4FJMT4CIVLF3OSQDFWYLVY3NL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/53','v2.YNSRV6BOX3JGZIKQQ257RS37TT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/54','v2.QWXKMDKJ5AEHHLRIHV5KRBDPP7/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/55','v2.B67BXPWVPCLLHRV4E6MANWH6EW/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/56','v2.JDINBX5ERZJ3CZNHPOWQTSUM5Q/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/57','v2.VRAHJTZLYGUE2KLXG7HLU2FJVY/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/58','v2.RBAFC2UJTTRH254A5XCU7UQWT4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/59','v2.65MKRTVQGFCLQBIEPVTKOFSZ3A/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/6','v2.N5Z3YP5A4HGODO66HVNTGRQMF7/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/60','v2.VL6IJWAURJ3N7AVZC3RXYP5IGY/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/61','v2.JIL7IN2PKN6EJ2BNU3UP2NBWBO/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/62','v2.U3PHY5R3QD34A3ISJYGVIWB3DB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/63','v2.4Y36WLP2XKJXE2DYXAOYHXE46I/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/7','v2.MARFKSROVRQ6K2N727RHFVCAGE/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/8','v2.BXFLYSZLPU56WXUSP5CWFEIJWG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/export/9','v2.ZQNQDQLGHMZN6ZBMUWCB2NP7RW/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/0','v2.UWIM5F7VBKP47OYDOXFR2ZRFHQ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/1','v2.CG2I2G3TRS5LC5MSTMXNG2OSFK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/10','v2.YJG4UERPLCAVW7OWHL5QBDQ6R5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/12','v2.VN5PHLYVVMDZJA2MDJGMQJNC3S/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/13','v2.E3UOGF63G7IGO7WGENTVNGHYZG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/14','v2.SVPIJK4CGZTEVCVRWXDG4VQYJJ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/15','v2.ZYODK5WNBXUMYABNFRG7ODLV2N/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/16','v2.XAWNDPXZ6UTIP4VILZ4HHSG4BE/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/17','v2.3UDPA6CQS2GSNZZINKNY7P6OTI/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/18','v2.DLFETK24BJU5KNKD4PDB3RN75P/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/19','v2.TC4ZGPCEZIGLGDDXYPQHP6E3SX/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/2','v2.BZ5DSA4TJATSCITROG2MUBXDUV/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/20','v2.GHG5TQEK4KNI3SQULUTVOOGTXK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/21','v2.GPQ5M7YFMTQPJRGTKZZ6D46CX3/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/22','v2.5LTNZFDQ5G7ZQHGATY53GBADWA/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/23','v2.WD3QOICAYWW37EFIPVC7DPQXLI/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/24','v2.INKZYEMHBYREV7ZZALVNDF2P2M/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/25','v2.PV2DKRRCKFLTLL5BC2MCS3MAJR/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/26','v2.GBVJ2VPFYS2KIECILETKLESMI5/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/27','v2.4PACM6SAFSPIXNN32CPYDZKSUG/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/28','v2.6GLIHECTZ3T2MQ776W4WHXS64J/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/29','v2.YEJDXGWEXDGLZWRG4PQEBPW2VE/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/3','v2.3VYMJCFFMUPZ5U5B25PFJQEXQW/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/30','v2.EIDBPWIX64SEAKRTWLXF5N3DM4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/31','v2.KSCNAWIROC7RER3J5HBLRFVYUT/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/32','v2.RGXATWH3I6WANXPPJVRC2PWN7P/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/33','v2.225DQLOXLJVSYQ25I5HI2BMITF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/34','v2.2GMJ6VWJL5JWTCD7D6MUB5JHX2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/35','v2.ZVL2RCJVXFLPSOE3YQNNLSTUUB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/36','v2.F4CGHCCC4STLCKKUFNKMLMYPMK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/37','v2.4UNHQWSJHAQZEERA32CXA6XEVP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/38','v2.7MWFWYLM3MJIULQQKA4NVRH5MI/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/39','v2.QQTX4YBGAFQIMWQBFG4UGMZ7PC/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/4','v2.YZU26NNYJRKM32BECYM43OYXE6/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/40','v2.3WKSEAJMIGM76SU34KX7HAOZIE/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/41','v2.632YQUPPKBOGNTZH66WGRSHRIW/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/42','v2.JVPSIRAPHIXKURNEQYN4JYA2QC/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/43','v2.XCAN43CPCOTIJBXFXURIVR5COL/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/44','v2.ZGDRT5W7A3QKHNBAGUOCLDJIUB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/45','v2.RPDKQ3QNN44ZAS5WZJLRFFJWVM/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/46','v2.GW7ZZCMF6M7WCZ7OJTX4YL3D2F/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/47','v2.3B3UISLTJPUMASVWHM4GWW5T6L/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/48','v2.LS3Y2EGNBZGP2MZU6IW6VSQPM3/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/49','v2.266PFFZISBY4UQQETBHQFIZU4A/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/5','v2.7RUWBZFE7ULN6MUQI2QAANAUB7/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/50','v2.JEPEDUUZHUXIQO6B4SXG3UQHAY/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/51','v2.YQEPLW5SJPI6URN6BLNEXNOZGS/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/52','v2.FD6BGQER5JJ33D2HICWJDZC472/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/53','v2.OHXQCT3OCY2N3ULFVIGLNHDVLP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/54','v2.ZNYYLDDUZY5Z4WJH36TOC7I4CK/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/55','v2.U6JGTQYAVHPX3BNONHLLEV4WB2/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/56','v2.TZGI2HKRM62RA6VFGIOEZEAWDI/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/57','v2.ZWDM2RZHEDMN34SGH44EVJHYUR/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/58','v2.3TTO4E6ORFJCOC22O6O5CWSTOZ/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/59','v2.4DIDFRPTS4LM3WIXRZG6ZDZ3GB/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/6','v2.FA4TFHH6WVV2GOYFI7KBOYA3BD/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/60','v2.BIIXZBMUI243LMB4DHRWQHDFKN/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/61','v2.L5EKEVU3UZEPIEUCQ3G7Q46OUP/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/62','v2.VWCGX6RZXXWOXTSW36KM4ZXNRV/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/63','v2.4YMYJLBYIFWKQNDVYBG3KIADMX/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/7','v2.WCDVZDMMUWYCDAT2XHQVD4K6M4/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/8','v2.JWQG5AFSET72DXYBF5RJERHOCF/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('~fleet/mail/9','v2.XPHXPJFEXXVNTTKPFNPCDCTPHW/v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219254568),
('fleet/permits/0','v2.UOUKIATE2566FBA72ZBTQXCQ7R@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614219766004);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.SGZOGX4F3BPEPCA35L5HVUCUB3+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614219146738,0),
('~fleet/report','r','v2.GVAZYEVAY7AGMYAEYAF6B3YZ2W+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614219160714,0),
('~fleet/export','r','v2.54S6AKVMHOM2EGFKQWUHWVOYSX+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614219162525,0),
('~fleet/mail','r','v2.TLU437UUC24EZLBSG7TOYRHNHO+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614219162525,0),
('~fleet/price','r','v2.PT3Q2CZFGWSM5UDEYRF7FNMDKS+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614219162525,0),
('~fleet/trip','r','v2.HU5EDT7GB6IPEGGCNITOK4CRHA+a-7-8-1e9kmfmk19as3~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614219162525,0);

INSERT INTO quorate_cache VALUES
('~retention','job/price','keep 0 through 0 history 0 unrecorded false',4952214204605376,4952214204605376,0,0,1798614204605376),
('~retention','job/export','keep 0 through 0 history 0 unrecorded false',4952214204679371,4952214204679371,0,0,1798614204679371),
('~retention','job/mail','keep 0 through 0 history 0 unrecorded false',4952214204679493,4952214204679493,0,0,1798614204679493);

INSERT INTO quorate_permits VALUES
('mail','running by group','.','01a2c5c2c176b11f035df5c6b0db1d09','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798614204777207000}],"limit":1}',1798614804777207),
('mail','rate per 1s by group','.','01a2c5c2c18ac6c521404755d2bc1cdc','{"next":1798614204758630000,"interval":10000000}',1798614204798630),
('mail','running by group','acme','01a2c5c2c18acbfd24923d061fbbe51c','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798614204798630000}],"limit":1,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798614204798630000}]}',1798614804798630),
('mail','rate per 1s by group','acme','01a2c5c2c19f7c10663da81ccbfefa65','{"next":1798614204782667000,"interval":10000000,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798614204822667000}]}',1798614204822667);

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

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
