-- Written at 2027-01-01T10:22:44Z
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
('price/1','price',1,'01a2d0c5f6772bfa7b4e7e36905ef789','',1798798964343353,1798798964343353,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798964231,"began":1798798964343,"took":42,"by":"vm:25202","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798964.3432498,"finished_at":1798798964.3433077}'),
('periodic/report','report',1,'01a2d0c5f677fbfc792c152cea626365','',1798798964343618,1798798964343618,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2027-01-01T10:23:00Z","key":"7c296fe927981bba16ee29c5490af7be"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798964.3433874}'),
('sleeping','trip',3,'01a2d0c5f685b83f82b7f7bef641a64f','01a2d0c5f68419e7360a33ee2e139998',1798798964353597,1798798964353597,'RUNNING',3,'["","/rest;is=sleeping;since=1798798964;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798798964;v=3","history":{"quorate_workflow":{"start":"01a2d0c5f67d05746eaa924fca36421e","entries":4,"wake":1798799024357401,"build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798964353423,"ended":1798798964353425,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798964353519,"ended":1798798964355996,"attempts":1,"value":"e81c3a9cd8da887a7ce3a7242752ce30/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798964356060,"ended":1798798964357352,"attempts":1,"value":"e81c3a9cd8da887a7ce3a7242752ce30/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798798964357400,"due":1798799024357401}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798964.3533194}'),
('compensating','trip',5,'01a2d0c5f6987973498baad9718822e1','01a2d0c5f695fcf78ec98fa76e240ce5',1798798964357850,1798798964357850,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798798964;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798798964;v=5","history":{"quorate_workflow":{"start":"01a2d0c5f67e611b3f37c29118f5c0cc","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798964357811,"ended":1798798964357811,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798964357832,"ended":1798798964363797,"attempts":1,"value":"3fd4c40918277724c499ce1c2886cc3c/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798964363833,"ended":1798798964370655,"attempts":1,"value":"3fd4c40918277724c499ce1c2886cc3c/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798798964370713},"6":{"name":"pay","kind":"step","state":"failed","began":1798798964370787,"ended":1798798964372520,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798798964375914},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798798964372687,"ended":1798798964375898,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798964.35778}'),
('long','trip',41,'01a2d0c5f6a0a00c2c7175c85d13e7cf','01a2d0c5f6a0ba1888429457f5e2e4e0',1798798964357987,1798798964357987,'RUNNING',41,'["","/go%20on;is=receiving;since=1798798964;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798964;v=41","history":{"quorate_workflow":{"start":"01a2d0c5f67e62d8b596d14f4361cac5","entries":42,"wake":4952398964384308,"stamp":"fe10992820383643a65d8b83c8e81bd6","mail":"none","build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798798964383105,"ended":1798798964383491,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798798964383532,"ended":1798798964383769,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798798964383806,"ended":1798798964384023,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798798964384060,"ended":1798798964384268,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798798964384306,"due":4952398964384308}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798964.3579338}'),
('parent','trip',3,'01a2d0c5f68f81ad0dfad98fdd668b2c','01a2d0c5f68bbe5c072729af4f4f566b',1798798964357749,1798798964357749,'RUNNING',3,'["","/mail;is=awaiting;since=1798798964;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798798964;v=3","history":{"quorate_workflow":{"start":"01a2d0c5f67d02147317ee1384352b4b","entries":4,"awaits":["dbfd8e448a5c38643879f5c317344ac1"],"build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798964357649,"ended":1798798964357650,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798964357703,"ended":1798798964363538,"attempts":1,"value":"58cf00f20abed2026f583ac7512ce2ba/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798964363571,"ended":1798798964367076,"attempts":1,"value":"58cf00f20abed2026f583ac7512ce2ba/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798798964367146,"child":"dbfd8e448a5c38643879f5c317344ac1","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"dbfd8e448a5c38643879f5c317344ac1":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798798964.3575594}'),
('parked','trip',4,'01a2d0c5f69257f7b1442de0d44d0c13','01a2d0c5f69193babf9e4d35201d13cd',1798798964357921,1798798964370215,'SUSPENDED',4,'["","/;is=running;since=1798798964;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798798964;v=3","history":{"quorate_workflow":{"start":"01a2d0c5f67ecff7c73f255b7d313f64","entries":3,"build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798964357887,"ended":1798798964357888,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798964357903,"ended":1798798964363672,"attempts":1,"value":"8de2c77dc17f766e801c3dbef66254d6/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798964363714,"ended":1798798964369160,"attempts":1,"value":"8de2c77dc17f766e801c3dbef66254d6/book#2"}},"halted_by":"01a2d0c5f67ecff7c73f255b7d313f64","run_parked_by":"01a2d0c5f67ecff7c73f255b7d313f64"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798964.3578656}'),
('stepping','trip',3,'01a2d0c5f690906e9678fdeb89b4a041','01a2d0c5f68b7afc73e499f47d45cf31',1798798964357737,1798798964357737,'RUNNING',3,'["","/pay;is=running;since=1798798964;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798798964;v=3","history":{"quorate_workflow":{"start":"01a2d0c5f67d21a7331ef544f0cd0d34","entries":4,"build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798964357650,"ended":1798798964357651,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798964357698,"ended":1798798964363339,"attempts":1,"value":"04f6321d76a0211d6173648487bf3df6/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798964363392,"ended":1798798964368467,"attempts":1,"value":"04f6321d76a0211d6173648487bf3df6/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798798964368520}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798964.3576107}'),
('waiting','trip',3,'01a2d0c5f68a1644fd157fcd5074835c','01a2d0c5f6882d330e5ef174ec3bdbfd',1798798964358082,1798798964358082,'RUNNING',3,'["","/go%20on;is=receiving;since=1798798964;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798964;v=3","history":{"quorate_callers":{"quorate_caller:01a2d0c5f67fb3625d40426b2211763f":1798799564358},"quorate_workflow":{"start":"01a2d0c5f67fb3625d40426b2211763f","entries":4,"wake":4952398964361148,"mail":"none","build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798964358036,"ended":1798798964358037,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798964358062,"ended":1798798964360732,"attempts":1,"value":"51352ebb6943110cc5ca9018b09efc41/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798964360794,"ended":1798798964361102,"attempts":1,"value":"51352ebb6943110cc5ca9018b09efc41/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798798964361146,"due":4952398964361148}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798964.3579993}');

INSERT INTO quorate_inbox VALUES
(3,'report','periodic/report',110514989831,1798798980000,'tick','{"id":"7c296fe927981bba16ee29c5490af7be","kind":"timer:tick","created_time":"2027-01-01T10:22:44.343549312Z","received_time":null,"data":{},"meta":{"cron_tick":"2027-01-01T10:23:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(4,'export','export/1',1078171841343,0,NULL,'{"id":"01a2d0c5f67cb9ce9c274e59d08cb41a","kind":"start","created_time":"2027-01-01T10:22:44.348574708Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,4,0,NULL,0,NULL,0),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2d0c5f67d21a7331ef544f0cd0d34","kind":"start","created_time":"2027-01-01T10:22:44.349959286Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2d0c5f67e611b3f37c29118f5c0cc","kind":"start","created_time":"2027-01-01T10:22:44.350229353Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(9,'trip','parked',483522767376,0,NULL,'{"id":"01a2d0c5f67ecff7c73f255b7d313f64","kind":"start","created_time":"2027-01-01T10:22:44.350637546Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 10263 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:110 +0x45
panic({0x11506e0?, 0x140a720?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x331b6f9ad200, 0x331b6f4f4380, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:134 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x331b6f2ea808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:68 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:166 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x0?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:116 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x331b6f4f4380)
	github.com/quorate/quorate/actor/fleet/flow/run.go:165 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 10246
	github.com/quorate/quorate/actor/fleet/flow/run.go:142 +0x367
',0,0,0,0,0,'',25,'',1798798964372),
(12,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2d0c5f67f10f13dab06e7ee1c33e4","kind":"start","created_time":"2027-01-01T10:22:44.351177938Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(13,'trip','sleeping',483522767360,1798799024358,'workflow','{"id":"32da70e4153f96ee0e4f399666bd660f","kind":"timer:workflow","created_time":"2027-01-01T10:22:44.357422521Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(14,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2d0c5f6851c42304452470b4aeb2a","kind":"start","created_time":"2027-01-01T10:22:44.35777242Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(15,'trip','waiting',483522767400,4952398964362,'workflow','{"id":"aca8fd977632d2b3eec7a8c7c5ad8d86","kind":"timer:workflow","created_time":"2027-01-01T10:22:44.36196358Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'mail','dbfd8e448a5c38643879f5c317344ac1',1016043220540,0,NULL,'{"id":"dbfd8e448a5c38643879f5c317344ac1","kind":"start","created_time":"2027-01-01T10:22:44.367197127Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(17,'trip','long',483522767379,4952398964385,'workflow','{"id":"9bc5f880ac2819a9c5d9e83a506db6bf","kind":"timer:workflow","created_time":"2027-01-01T10:22:44.384480987Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_checkpoints VALUES
('export/1',4,'file',0,1798798964353290,13,'"outage=true"'),
('export/1',4,'page',1,1798798964357958,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798798964357956,"ended":1798798964357956,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798798964357973,"ended":1798798964364183,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798798964364222,"ended":1798798964366033,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798798964366079,"ended":1798798964366359,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798798964366401,"ended":1798798964372276,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798798964372312,"ended":1798798964375811,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798798964375847,"ended":1798798964376199,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798798964376223,"ended":1798798964376529,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798798964376566,"ended":1798798964376705,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798798964376723,"ended":1798798964376837,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798798964376853,"ended":1798798964376960,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798798964376976,"ended":1798798964377088,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798798964377103,"ended":1798798964377211,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798798964377226,"ended":1798798964377386,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798798964377402,"ended":1798798964377531,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798798964377546,"ended":1798798964377680,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798798964377699,"ended":1798798964377833,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798798964377850,"ended":1798798964377957,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798798964377973,"ended":1798798964378079,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798798964378094,"ended":1798798964378252,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798798964378268,"ended":1798798964378373,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798798964378388,"ended":1798798964378655,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798798964378679,"ended":1798798964378832,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798798964378849,"ended":1798798964378997,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798798964379014,"ended":1798798964379152,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798798964379170,"ended":1798798964379484,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798798964379541,"ended":1798798964379898,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798798964379946,"ended":1798798964380217,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798798964380256,"ended":1798798964380530,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798798964380569,"ended":1798798964380814,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798798964380850,"ended":1798798964381105,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798798964381142,"ended":1798798964381528,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798798964381568,"ended":1798798964381835,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798798964381878,"ended":1798798964382155,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798798964382190,"ended":1798798964382419,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798798964382517,"ended":1798798964382779,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798798964382814,"ended":1798798964383065,"attempts":1,"value":"3e70c901a6fc79fa727a0c41af28aae5/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798798964383105}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798885364232,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('~00016655/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016655/609909b24b4fa2727596a0dd4942e4fc'),
('~00016655/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016656/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016656/609909b24b4fa2727596a0dd4942e4fc'),
('~00016656/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc'),
('~00016656/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016656/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016656/fa3ea9dad0bb94c43b77053a3bfd1479');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/trip/26','v2.FCBOAB4V5ILWOLNVFROM3673UE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979274969),
('~fleet/report/39','v2.42VM2MXOK377MUBOBRIEWG3DFO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979275830),
('~fleet/export/62','v2.NBD46KCDFFFQELK3BBWXGPT7RE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979278677),
('~fleet/trip/32','v2.5WOM3H2J2QJESDGPU4L7K2OHDO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979279501),
('~fleet/export/46','v2.EI53HWB56P3ZFQF4VR4FG3BE4Q/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979279817),
('~fleet/export/41','v2.SNUTS2T2KKR2KM45KUUJJHGRT5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979280576),
('~fleet/export/39','v2.3VAVT2YEPNSR4TDBWQNIF2USWU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979281017),
('~fleet/export/31','v2.KYUBQUAWD3QELJXIFEF3H4KX6P/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979281268),
('~fleet/mail/4','v2.BTWNHZA74Z24WG4UNVD4HH5JWZ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979281772),
('~fleet/trip/7','v2.RDMMSKZOJNRFEILRIDKXLDKKTT/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979282106),
('~fleet/trip/2','v2.QTWPTELKVKJRNBVOWIGCIJQTHL/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979282777),
('~fleet/trip/28','v2.UFEGVLQ3PQBWMXNXHM2EPFATKF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979283052),
('~fleet/trip/56','v2.6HJQXSQBMWMWKPY5H5SFQBDJQE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979283328),
('~fleet/trip/59','v2.76UYOW46YZV7NPOMKVHYW2WISP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979283612),
('~fleet/trip/44','v2.X3DHBKTR6YBOFCGSJWLJX3SZFD/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979283889),
('~fleet/trip/21','v2.GNIVMHKNNY44BACBHRAAF4W5ZG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979284222),
('~fleet/trip/17','v2.EI4F6W76N2YVX3SGF5GE7Z2E3A/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979284581),
('~fleet/trip/42','v2.E32D4MIM2J5JB5C5DQTDWKQZYA/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979284827),
('~fleet/trip/58','v2.V7AVSF3XCM3FOBPMHIDOTSCNRV/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979285062),
('~fleet/trip/14','v2.T4ARSAQXIGR6YRLSGBL73M4EFS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979285307),
('~fleet/trip/34','v2.7K5RR2E56BMED7BORNDOTRHY43/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979285719),
('~fleet/trip/20','v2.GO4P7TSDUDYF3DF2VQ5FOGE2QF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979285975),
('~fleet/export/10','v2.CZOOWO3CFAQOPEEE4GXCA4AGB7/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979286824),
('~fleet/export/24','v2.R5KFZMWIV7LXKIYIQCZWXIMXQ3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979287214),
('~fleet/export/51','v2.K46CL7APNXHG55ENTWIINQXGHM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979287564),
('~fleet/export/22','v2.BVPNICN7FSGZ7R6UVIK56NQL64/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979287852),
('~fleet/export/20','v2.3ZQEFIGBP3NIGJWA6ADIEIMQJG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979288297),
('~fleet/export/16','v2.NRZCL5ZJ23EJHCN7JUDLPFBG7J/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979288593),
('~fleet/export/12','v2.MW6TEIUC2LM5D7IQ7HJNEIA3JM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979288835),
('~fleet/export/36','v2.5C3CHLYD4WO5ETWXYNPQRO6XLA/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979289063),
('~fleet/export/9','v2.UO3HRG6HKOTBCTXBHLHXLYPHZ5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979289283),
('~fleet/export/14','v2.LWJCZGWDFSOMDV4FZWY7XCSPZJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979289567),
('~fleet/export/28','v2.XX6V6ADPEUGRVAJOSSE65CUYUS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979289978),
('~fleet/export/33','v2.ON6JIJTJ5BMTZ5PUFUDLC4AN2S/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979290266),
('~fleet/export/42','v2.6PIQY6KU3K6SUPTHKQ5TK4Q7YK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979290608),
('~fleet/export/19','v2.DRFOBPKHI3XBKBZ6FDGSWKEUKJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979290940),
('~fleet/export/0','v2.CLYMHQSPUXNGJZQFISNWJFGZU4/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979291202),
('~fleet/export/13','v2.F6RQFAL7LK3ACQH67VSC5GWD5K/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979292553),
('~fleet/export/18','v2.NT22XRE3KDELKWYC56EQ4VX23I/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979292827),
('~fleet/export/57','v2.BQQMI5SAPBKHTDV5VOZFJ5N6NK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979293090),
('~fleet/export/58','v2.IVOP42JU26GIFU57UY5LBE2FXW/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979293329),
('~fleet/export/26','v2.OLXMUKVD6424MGSFWWMI4EZGX3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979293584),
('~fleet/export/53','v2.ZDHRNZ27KV44WDLCCWEKY7DKSU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979293815),
('~fleet/export/60','v2.YXOG2V3F7UCQ33EJ6MP5AQSDFU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979294034),
('~fleet/export/63','v2.RSUE2WFTGQ264C2VCIN76ALLOU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979294254),
('~fleet/trip/54','v2.S6TVP4KGGVYF4GNRP6ALF4F2M2/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979294556),
('~fleet/trip/40','v2.V5VQEMMEVCPQWX3VEZVHA5WEFD/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979294870),
('~fleet/trip/37','v2.NNYQMSKOXRO3XI4LWCRNR6RSSD/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979295179),
('~fleet/trip/31','v2.4JWFKPK3HLYMEP22VIWMAVV3XG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979295411),
('~fleet/trip/30','v2.SWJKI3YQTNGZPFAOLJZ2SBJDX2/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979295649),
('~fleet/trip/0','v2.H6TXW75OVXP33S54YRKGMQFWZI/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979295874),
('~fleet/trip/57','v2.QCN77T7PVRKJGSEGEXJAUO3Z3O/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979296195),
('~fleet/trip/35','v2.K6KKTKTQUIUO5VDGS2NSDGO4KL/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979296462),
('~fleet/trip/15','v2.QAMKIQ4JQCBVFXKTEQSA6TJZU6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979296710),
('~fleet/trip/9','v2.FXPJQH5ZPHK3QLLBSW3QBEUVQ3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979296937),
('~fleet/trip/18','v2.Z3BRZE7NNBOWNNXPHTWLJ2RTOS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979297165),
('~fleet/trip/38','v2.RPCYM55WAPMFLUB2ZUW6P3HKOP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979297391),
('~fleet/trip/49','v2.KCUQ3DYYZRXZJHNEJIOQ3CNE5Q/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979297654),
('~fleet/trip/47','v2.4KADQPLTZ337HI5X5ITEO32XUZ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979297879),
('~fleet/trip/50','v2.ASXD7YXC7PJ5KZPV6X33TB2R6X/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979298033),
('~fleet/trip/13','v2.X2RZQODIDY4NDFKNO7YWIKTTX6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979298251),
('~fleet/export/38','v2.6YJBUMWLMU4OYC2KEXY6UG45CA/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979298592),
('~fleet/export/11','v2.KKIKIYND4SVX6J7IGH3EKJNFEN/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979298843),
('~fleet/export/47','v2.GV2ZVEOR2WYSB3B474JH5ER4MK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979299004),
('~fleet/export/48','v2.JP7KUZRFVFUILWDD64IPZU5FUK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979299158),
('~fleet/export/2','v2.LOML6OU6NRXYBQYLLODITBECM3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979299308),
('~fleet/export/23','v2.6H5D5HAQVTSQOCJC3ID3CLEMN7/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979299478),
('~fleet/export/3','v2.NDE62BHWCVSQ5DWLKJ4CRVFB4G/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979299624),
('~fleet/export/59','v2.FF4YHGZ253ZGMVOWNYBBPPFDDP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979299762),
('~fleet/export/50','v2.YQB5ROKJN2D6HRJUVO5BCHOMUK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979299898),
('~fleet/export/34','v2.5U4G7W4B4JY3ZXAE254R7W5U6M/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979300088),
('~fleet/export/15','v2.WDQNE7OEDIFTKPFFGVJRX7AZGB/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979300231),
('~fleet/export/25','v2.2IUUGPFS4FFIK7KAALYZIJV3ZY/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979300360),
('~fleet/export/55','v2.4WNDZLSLKXY2RLZ5PDAYRYK5DW/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979300557),
('~fleet/export/29','v2.HKNCQDLXDPFNN5ZKA5KNRMPOUE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979300717),
('~fleet/export/35','v2.2R3PMPC6LIAQYKP352HTIJSMLA/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979300872),
('~fleet/export/30','v2.5G2O6T2FPUUE3QHIMMLPCLOENC/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979301022),
('~fleet/export/54','v2.O6CA4YZEXLYYYRW2YZ6AJHZEXU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979301172),
('~fleet/export/52','v2.LNIYF7HZAFVUIVFQKS2G55BJQF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979301328),
('~fleet/export/1','v2.YACM43P7KE7IZRHGOO54DZBCPC/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979301514),
('~fleet/export/6','v2.ZACPUGSXRYAGYSMO5HOWNVOLK6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979301701),
('~fleet/export/61','v2.2NZZ2BRF24RBTGUD5L425X75NU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979301855),
('~fleet/export/8','v2.BULFTISSYQQ2DETEEE2C4YLNCM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979302009),
('~fleet/export/4','v2.OT5ZQCZFDWVVLIIFAYYJ53VIEO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979302147),
('~fleet/export/40','v2.FUQAZKUCXAT22HKKX67I7M7VRT/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979302286),
('~fleet/trip/1','v2.D2VKYKSGO5ZNULL7KALAFDFSV6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979303099),
('~fleet/trip/4','v2.YXHW2CBNZ7QITTLFVCHCACYLOP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979303273),
('~fleet/trip/61','v2.C6BAFQ6NS5REGES2GXOUD6XJ3C/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979303578),
('~fleet/trip/6','v2.TLYI6CLRIAOR73ROFFPGZW2MXA/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979304106),
('~fleet/trip/5','v2.6ARVJIVL5YFBGYRSGTXNDNLIED/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979304404),
('~fleet/trip/24','v2.EQT3ENKREENQSYTD65YCH5SC2X/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979304696),
('~fleet/trip/60','v2.TPD6J7AAWGUXAIK2VBWX4ZLS3G/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979304931),
('~fleet/trip/12','v2.S76EI3ILVY5SVRKBCYOHA3NSQT/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979305153),
('~fleet/trip/63','v2.IJDJS7YBQJGS75CEJN3NELGVUY/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979305405),
('~fleet/trip/27','v2.WEAFGC6P2GK4BTNRQESDJQ4EVN/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979305675),
('~fleet/trip/46','v2.OOV6WLXX5L5UEZJ6CXJBEKO47D/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979305897),
('~fleet/trip/29','v2.LXEOO3YBSTZQWJVI6FH5BYK4L2/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979306107),
('~fleet/trip/36','v2.XVRABBSUFMSMWIEYBZUBCM3YSD/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979306336),
('~fleet/trip/41','v2.WA5FDPT4TOJJBDTZWZES6IKRBS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979306653),
('~fleet/trip/52','v2.457MZHPQP5LO6E7JMP7NEXV5KR/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979306887),
('~fleet/trip/43','v2.KFP35RJCU7FR7P2QCNPTD57RXN/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979308089),
('~fleet/trip/33','v2.4JBJYAEE3WW46MIABQN7MSQYZ3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979309359),
('~fleet/export/37','v2.DUW66P73QSDRYGVOLTVZTSTAON/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979310703),
('~fleet/export/49','v2.UF7DWPWOFBBUCEJMPBZCZD6W4S/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979310703),
('~fleet/export/7','v2.MRLIGKSSL4CSSR2TRATEVHBFAJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979310703),
('~fleet/export/17','v2.D3UTLY4RBXNXGTVQXPJ65UIG2L/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/export/21','v2.OKHBIE5TC4JWAOQOOCDEJGAK67/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/export/27','v2.TVEYWDLP7J5LK6REZ4B6CM2J3I/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/export/32','v2.DMEW3PFSNDCCYKKI2Y54ZHV352/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/export/43','v2.TP4CQPU6WAVZHIHBXEO33BNLMH/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/export/44','v2.HFCZORNLUI7362RNZMNRXTIJQM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/export/45','v2.OZBV6QVMANDMJE6BYVIJHWOYVI/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/export/5','v2.MHZRXTTEBGCVRGJWBASEFTY3C6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/export/56','v2.LC63KIODM45FMXNM5MIOPXSAZ5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/trip/10','v2.NFDPJZEFWJOUQDYLLSKMIZQZKB/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/trip/25','v2.YDTI46KWXZEU4T5D6FMFLLUG3W/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/trip/39','v2.NFZVXBSWKFUV47DTDX5FU5JHPW/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/trip/45','v2.DATPOZHHQDDVFE3SH56TGIM254/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/trip/48','v2.4MZUIQC35VYXD2UFUJNHJHTWY7/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/trip/62','v2.7QFL6AIJ7HJBMTOPZCTPPWVIVH/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979313512),
('~fleet/trip/51','v2.XT5NWOVE6ZJJGXHDX6XYLNV45G/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979314151),
('~fleet/trip/23','v2.3HVWRXLU7O43WH7B26EJ6P4ITX/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979314403),
('~fleet/trip/8','v2.2MBBA4MM3QJG6FATNQLVXVEK4R/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979314830),
('~fleet/trip/16','v2.33MUNDOA36GWPFTZOO4JOW6FYF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979315064),
('~fleet/trip/53','v2.FCKSTOJ5O56UW2DDFPT2I7IUIW/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979315291),
('~fleet/trip/3','v2.ZNWYHZEXPJCAERAUVQMXAFGP5K/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979315566),
('~fleet/trip/11','v2.3VAA3UEJQ7DDUASMNPO26V4GJX/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979315797),
('~fleet/trip/19','v2.JQYN7CLYTRMCDZMTB6IBWWLTVI/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979316010),
('~fleet/trip/22','v2.BVS3FJX7KAGENEEKQFEM3TXD3Y/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979316229),
('~fleet/trip/55','v2.QG44K4JOTND3R2ANFB642B6CWN/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979316521),
('~fleet/report/25','v2.R6QKSSIBDBCQQDJVYMUG3MX4L4/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979316777),
('~fleet/report/3','v2.BEDEPKGZFEMZDIJS47XNP47WJE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979317015),
('~fleet/report/43','v2.ZQC6DZNVE464JRDSMKWBO35TTE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979317245),
('~fleet/report/52','v2.ORINJM6NT53SO3NV4GUW653NHF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979317490),
('~fleet/report/57','v2.RQZPVHYV75V4PPXTYQV5S5NYRJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979317750),
('~fleet/report/31','v2.6RNQ3BK5YSYHYDRAIDKHFFVCEG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979318044),
('~fleet/report/55','v2.NGDGQHLVB5LCSBH36I2CPJUEH3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979318272),
('~fleet/price/63','v2.AC33IXXC3AYHZGK4AIKKAUV6XE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979320145),
('~fleet/report/54','v2.MXDL7LGZ2IHBE4FGQYX26CXIU4/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979320339),
('~fleet/report/56','v2.6ACSQECWRXIVITWI2P7LVCMZT7/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979320559),
('~fleet/report/21','v2.EVUZMGGEYSISJEHEGBSXZ56KCO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979320709),
('~fleet/report/48','v2.ZCPWYCETF2S3VNP6DF45MBZ2F6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979320846),
('~fleet/report/20','v2.E7J34YHRSCV35RPJC6IPIM2VHM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979321000),
('~fleet/report/0','v2.D5UEAPBPNKAM2US74N7NUN7EXR/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979321152),
('~fleet/report/30','v2.NNK7GJGGQJBBV7HXK2L3VQSYTR/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979321297),
('~fleet/report/59','v2.QUB3T7AHIBRG5MSXEUFOPRSXGL/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979321483),
('~fleet/report/46','v2.AKAAZ7BA7YJ2LTITPCPKGU54KD/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979321623),
('~fleet/report/7','v2.U5D2RDORWTMGOSYSSFBU36TAOG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979321759),
('~fleet/report/10','v2.YXQF4KB4O6Y734GF5I625F5N7A/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979321908),
('~fleet/report/23','v2.7PZEFXYTTAV4RDCUCTV5PHEHNY/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979322042),
('~fleet/report/37','v2.5XBNLXUQW74OCPLTM7P5LWD44Z/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979322180),
('~fleet/report/22','v2.WKJV2DHUFP7SU5HRCOBPYWTCVX/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979322328),
('~fleet/report/58','v2.3BA6OQEAZVHSR3TWHIPQWUVG4M/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979322886),
('~fleet/report/26','v2.FRZMWQZQNNGNQYWHUJLZWUFUZ3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979323079),
('~fleet/report/18','v2.VYMO2TYDUT5PXUNU56GXI7KUPE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979323250),
('~fleet/report/50','v2.VYDICY23HOZOHMXDGEJSBRUIU5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979323407),
('~fleet/report/47','v2.6WYNPZS6NRJQIXKIAZG4O2YWXA/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979323588),
('~fleet/report/49','v2.ABPVWFQXLB6UUU74ZJXL4XQOU4/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979323753),
('~fleet/report/19','v2.SUFCGN6DJGNFXECZDTUJ7L7I5K/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979323903),
('~fleet/report/38','v2.WBQRETM3XZUQNQUQ3Z6FH263YN/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979324058),
('~fleet/report/16','v2.NXZ2RGHUIPBH5TXPPH54IS77W6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979324211),
('~fleet/report/14','v2.OEIQHPCPO2YOFSAQAWBJ2Y654W/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979324344),
('~fleet/report/51','v2.IQRMGO4HI22AAQWRP5ZJRFPJSE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979324558),
('~fleet/report/61','v2.J5CRYORPWDYB62JZRKJGMQIUCM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979324708),
('~fleet/report/45','v2.YBNCTOPCXEFXJB5XIUVMBVN2IG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979324860),
('~fleet/report/53','v2.SSIELXSLTW5C72QLA65R2QRSBR/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979324995),
('~fleet/report/63','v2.7K2JIZZUSDIYMIPD4QTFXBPWIW/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979325130),
('~fleet/report/4','v2.PWMSBE6COR5RQQKVZNVIQJQTXT/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979325279),
('~fleet/report/35','v2.ZPIEBEHEY5YGY2GHNCOWF3GHFP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979325413),
('~fleet/report/33','v2.KZXX57VM3OQTFLI4W3FUGNFPFN/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979325584),
('~fleet/report/60','v2.VMCA7V6Y2CBCJPXQM647V2ZOYE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979325746),
('~fleet/report/9','v2.QQHJ5JUK2AOWYDVKIICQ7JGI3N/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979325900),
('~fleet/report/62','v2.RW6GOK3GIH5QOLNBWMQEPNPS7C/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979326052),
('~fleet/report/36','v2.53ZGP75JU63UBWKGUVNQ36EEGY/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979326203),
('~fleet/report/8','v2.4ZSPYXO4EO4M67HEK3P3MWMNW3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979326337),
('~fleet/report/17','v2.3TN7LS2ROY2X6KQWZL6325LHIV/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979326819),
('~fleet/report/24','v2.RMI3QKNZQKHZRPBQUKAX526BLK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979326986),
('~fleet/report/2','v2.NOIN5PWTZRROSJMK3XIWYCACBM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328588),
('~fleet/price/0','v2.OYJFZREBWG2CG77QWYKVPKRHD4/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/1','v2.R5VRZJHDF5GMQ6WBYPDJ3N22YS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/10','v2.PXHBB432FYKLJZMT6B3W63ZAYG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/11','v2.MAMDT2UVVIRIPDZXZXXIU5LXBC/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/12','v2.NHIQNTM3DLWBV3TSMCXTBQXYCE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/13','v2.MAN6UHJJEP44FPQRWUDDVPY2MV/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/14','v2.4UD7OEZ3SLN476N3TNOMZG6XZJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/15','v2.ED6YZ7WVDHOZWWEQMZGV5QYTXX/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/16','v2.YX6M7DCRYE3IJ76XMCHRFX35BY/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/17','v2.SR2HFMAXYIL6CDTKMU5GT6XMBP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/18','v2.JOPQFZA5NNYZFZ7CEWJGKIMZNJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/2','v2.SEXOXWFYUBX3RJURCF6HVNJFC4/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/20','v2.SG6GVYAV2LQPLVOMUXUO55I2P5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/21','v2.KFNGYWGKXEIT75PDT2GKVFXWQJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/22','v2.PNBFCOTLSQKID34SINEVDVI5BS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/24','v2.UZ4LYSMSMUURLSOMNHZDUHXZHK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/25','v2.HB5PB7LTV2CIAFL3P6XYEFRCC7/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/26','v2.LKMBJEXWBBGHWAMUGCNSLGZAF5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/27','v2.BPOZZXESETGPNCC3TJEFEKN72S/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/28','v2.EFRK5JN3CI5VVIYG2AF5UWCKZV/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/29','v2.XS3Q2EXAJNVJQ7NWCF2VWPETK5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/3','v2.V2Q7PHIJOXARADKWCSK3VHRUTF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/30','v2.IFNL4I56RYU3I2WXEFI4TIVVWE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/31','v2.WYXUOSVUBZGP5XSAPKKE2SUOTF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/32','v2.OZYTINMB7IAJ36F5FZCHPNZ6ED/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/33','v2.DOLW5Q4J65B6UTBDMNEGIVYWSQ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/34','v2.FT2CRRVTFAM5NJ2EMF5DJAC7ZC/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/36','v2.HVC6MNQLNG6WS7AO4HG7G2DNYG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/37','v2.EF5NU3JQTLJJ6S2QRABIZJGVE5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/38','v2.IJO3562WWEPT5VODFAEZOK5I3M/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/39','v2.DJIUB52TFRZU722PHUGPVJ4UGI/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/40','v2.33CEIKOEWSUQ7YSDP5KRRJI4YU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/41','v2.GNAIZBHFG2AULX4YOI65XM4A2X/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/42','v2.QPTKE2EO7WWLUQON2Z2QHHCWHM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/43','v2.UQ7RSLQM6LGJXOXDNSVZD4TQ6V/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/44','v2.ZE4PPEGLI64O3FEO5DIIBBHQO3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/45','v2.CI3ACOZKCMGSYJPTAQAQYKRBKH/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/46','v2.H3PS45QG54HU73RIO566LHKJWC/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/47','v2.QISXBQ3N5TBNYROIKNM6LZG3KJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/48','v2.NJJHYLQTFYVWBQP6AE25JXDRGK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/49','v2.3DJUMPLKFX2LKKA6MDM3IIMMEG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/5','v2.IYKEDV2MZI75MPK763NBXMM4DJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/50','v2.MBYYPR6YLWT6J5L3WNALFMYN55/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/51','v2.O36OG5SGCB2FYBH6YOZTB2OWT2/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/52','v2.MQE5FFELL3EEKYN4JRZRVOUKYT/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/53','v2.SIRXZTN7A6G4YSIYXIYOAI4OGJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/54','v2.Q55BYBTT4XRCY4BYAMIUSAE7RT/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/55','v2.T7TP2CKO65TZSVADHDDOGRWVQZ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/56','v2.35FQBBBRWBZXQR2LONAJ7BQF6O/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/57','v2.6IHHXT472UZATUKAWOKY3K4DUP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/58','v2.NTK5T24PHDQE5IRP6XGH5HCA4L/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/59','v2.FIZT7X3H3AKOJQOPNEYS5OFMXS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/6','v2.O4ODM2JCCCNMTE36OJCZCSB3OC/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/60','v2.KQX64XRCKPTLDNF5BIXZF4JU7Z/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/61','v2.ZQ77WSCLD3BOIXWKKTXN3TCWGX/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/62','v2.4O5RQSMBZQB7ERG7BNAKU4JMJU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/7','v2.WYMMGQL5L4HGNI2KCEID4RO4LS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/8','v2.DDVFSQXMLP7A4ADCUQWUVY2EYS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/9','v2.FULVPF2ROYXSDC7SHVRQL2RSGJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/1','v2.55GNFQEHAHRLMH666Q6NRAEX7Q/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/11','v2.M3BDHI6UZBYM3OJWXJTAY2MPXK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/12','v2.Z72V7EPI5BQQFKF6R3BRZZRUZ6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/13','v2.VNWZXNA7OL3JYAMQPEM75VWKBS/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/15','v2.HXWZ3B73OGEJBQLVS7C6ZCP3JF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/27','v2.2QFWHGWFPYGICXTDPUPKTDXC4L/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/28','v2.7XSPMD72MQAKXZZVNG3NHB4ILB/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/29','v2.EGS6PXHZWWX2AF3J4P3FEC5SCD/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/32','v2.PP3BND532MJ5IKIZTQVR5WVMKG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/34','v2.T6EVOUVILUX2VVUWKNSZEKCP73/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/40','v2.QEENHF7YUQQQOS2D3VFGURDVGO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/41','v2.KX2725LI2WRCB3YQLDLBGAI4CG/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/42','v2.MWAMFO2MOMWLIQHHHAS2WDE4EL/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/44','v2.V4EDQRXJ4SZ244LU4FBQUJ5ZJZ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/5','v2.2XAYOCCNBKH3J6KDCBAI56WMQJ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/report/6','v2.TF6QPBYXRSYMJAJJPKIFKM256B/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979328973),
('~fleet/price/35','v2.UIFYX45KIHZ4FI3RY7M2NTZKGM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979334619),
('~fleet/price/4','v2.5F7BICK246T6PHSMT77FG4ZYIB/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979334805),
('~fleet/price/19','v2.3UKVFTQX6ZCSKPN22LLKXYIFUW/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979334908),
('~fleet/price/23','v2.OJT5LZ3PZGQBVRGYBXY2CWH5D5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979334984),
('~fleet/mail/10','v2.Y4CKRCBH3BTD4J346OEXY7MGRW/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979335167),
('~fleet/mail/24','v2.GBOVGLQJ5Q26WOZKG37VFB3HF3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979335240),
('~fleet/mail/62','v2.3Q5X6N27F5LW5A4OSJ63TCHII7/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979335307),
('~fleet/mail/28','v2.WSJLLB62R4UPSHDPV4X5TP2DTZ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979335375),
('~fleet/mail/9','v2.WS3ORLY7S2QP2SNM6UQZC62JBO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979335466),
('~fleet/mail/53','v2.N2JSFWDCC2XGCTL4O4QKTKIU7V/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979335531),
('~fleet/mail/57','v2.YEO2OZUX7VC7TB4SLLB6QW5ZER/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979335531),
('~fleet/mail/0','v2.ZTJE5JU5NVSHUYXJO4NGFKYTAQ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/1','v2.N53FLKJ2QBGPAOWQVR4AW5FNR4/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/11','v2.HKOLWESHVUQEGFW4Y22CAW3HC2/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/12','v2.E3KFGK5YGCH5JNYZQQGJE7CXGW/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/13','v2.EA5AEM7RNHNEJHUA6QM3MZMPHP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/14','v2.E25YKP2HLL6FQVRNFODD2L5LBV/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/15','v2.3PVEXWCIIXXUWUY43DAUK2FKFP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/16','v2.TBYWXMPINX3D2VJLWIESJURIWM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/17','v2.BLXFYKZSBZGIEYNVNCYQO66HCN/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/18','v2.CFMTJIH4LI4GZ7B3CWB6RXV5BF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/19','v2.FA24MWKKDROXLGLREEOCV7WG6J/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/2','v2.ED5YR4U2PW2ULVAZCEALA5GZEL/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/20','v2.4DCGZLHBZFERNMLDWQPV7PAUA5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/21','v2.BYRRMB523ETQMLQQ7OQ3XK2JXQ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/22','v2.OOVGQ5ZW4B6UVPR4UMVCVMQEZ3/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/23','v2.TKRJOVHOVPFY7LZFFJ4TFAFBOQ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/25','v2.77JK6IJ6YLRVO5XBWNOMKIJJP2/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/26','v2.B7WH6457VRDSBX3CPHUQLLW6CU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/27','v2.CDDZTEVUN2RUYNRVFWPIZ6VHSW/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/29','v2.3ESFHZZFGE7SYG4WY5AN727I6M/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/3','v2.BJ2BIUWSBHNVF3PERWWDY7AC4C/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/30','v2.HSQQ7OLK43KQNAIYAEFIWRIMG6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/31','v2.JIKS3GSYE6K5464QEX2VZRZPY7/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/32','v2.FNW5OUKVSK3IBRAHF4CWOSFNLK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/33','v2.CFEUYKNSBCCBYLRJHMXBMBMY7Q/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/34','v2.PEYWWJ7ETWIMTSZOBCQ56SS6I6/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/35','v2.D75ICJ3U6QVQG6XC5JCAZIKVGE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/36','v2.VLQGDE5FS4O3M7N4VNSUHHOAJZ/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/37','v2.TECDWBF6MHLDTYQETFXGBVSE67/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/38','v2.G4MQEZVNBVN2C3OALRHPIQ2ZEI/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/39','v2.TPXHNX2NY33WDZRE7M3HB4J35R/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/40','v2.LWPCVPMIC22FWCPVWEKEPX5CR5/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/41','v2.4ZVPI7PJ2WYFPMLADDHBDQ7LGF/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/42','v2.BPR6LEILSDXCOKTOJ6L4FVP6OU/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/43','v2.P7U5SDMTE2JRBXYL7C7LAFQRPP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/44','v2.34XGRFTPOB4OCIMA7QU3BHC3MO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/45','v2.Y3QYZZYTTHJKR6G5257E2ZEBSM/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/46','v2.2OIYMNCLB2KWH24UL2GKXGDUNX/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/47','v2.NAKZH7AMGK7O45JAR52CF2MDJK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/48','v2.UUCNS3MX5A65GK65ND7SASZNRB/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/49','v2.PRFTFRIKWXR7GAZHA2BVZV3UHE/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/5','v2.2A5FYO44AVTTP4QTMQRDI3CCMI/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/50','v2.A6KD2DPUJPWNGFDLIGHIIH3QAB/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/51','v2.WMZIKL5MAIUJE7AMM3ZMGOMR4U/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/52','v2.IQIDIAARE6TG2VKBNAWJ2NKPDO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/54','v2.WBGPAZ5ME6D3F5OBS6EVTDO5SL/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/55','v2.7UOPBILMHKELTESTYFBPKVNOKK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/56','v2.IHBEEBGALT5GLGIYIQROLGE5GP/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/58','v2.KI4ROZXZAMVH6ZGS4T36LKIRRO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/59','v2.2ADDV2JIG3J6NXLR5VNQEL7U7C/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/6','v2.46M6DKCSZOLBPHCV6HC4WELAIB/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/60','v2.QFJQM4AXQCR6WELOXWVWC7WPZO/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/61','v2.EJ7AAAFMANX4D2RBNL36LLBHZV/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/63','v2.KDTQJGKRCJZU3LXZKGN56I7WMV/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/7','v2.J5A5NS5T5R65VVAYC4EOFQCECD/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('~fleet/mail/8','v2.M3GIJVHJ2IF636MZQRXD5EHLTK/v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979336906),
('fleet/permits/0','v2.BKLDPGH74DMYJGIIQEJSVQ54YG@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798979358046);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.F5TLWTDYZE375FKTVCVEGLU6PM+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798979257825,0),
('~fleet/trip','r','v2.ZNOMXJJKEA4QC7IEXWFSU3GJJG+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798979260358,0),
('~fleet/export','r','v2.DVICJOSCFFEK7Z4AND5VVGTRFC+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798979260622,0),
('~fleet/report','r','v2.3EPRAP4UK7E24U35CDC2QKJ6ZO+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798979260815,0),
('~fleet/price','r','v2.LQULO2XXJKYB2ISTM7PCRPA43K+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798979260980,0),
('~fleet/mail','r','v2.ZSNP2KLXT24CAUCD6CQJSUJXAJ+a-7-8-1dcltotkqowue~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798979261140,0);

INSERT INTO quorate_cache VALUES
('~retention','job/export','keep 0 through 0 history 0 unrecorded false',4952398964292343,4952398964292343,0,0,1798798964292343),
('~retention','job/price','keep 0 through 0 history 0 unrecorded false',4952398964332214,4952398964332214,0,0,1798798964332214),
('~retention','job/mail','keep 0 through 0 history 0 unrecorded false',4952398964343619,4952398964343619,0,0,1798798964343619);

INSERT INTO quorate_permits VALUES
('mail','running by group','acme','01a2d0c5f68a1ce64d6649c5e9761c17','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798798964362806000}],"limit":1}',1798799564362806),
('mail','rate per 1s by group','acme','01a2d0c5f68d97b92ae54cfd55678eb9','{"next":1798798964325382000,"interval":10000000,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798798964365382000}]}',1798798964365382),
('mail','running by group','.','01a2d0c5f6907f2b8c4f6ef82ea6b8ee','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798798964368007000}],"limit":1}',1798799564368007),
('mail','rate per 1s by group','.','01a2d0c5f690f2481d9522ba68ffc219','{"next":1798798964328214000,"interval":10000000}',1798798964368214);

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
