-- Written at 2026-12-31T17:43:02Z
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
('price/1','price',1,'01a2cd32b2ae49ae669693ccabc1e38e','',1798738981550668,1798738981550668,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738980889,"began":1798738981550,"took":39,"by":"vm:20396","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738981.5505643,"finished_at":1798738981.5506277}'),
('periodic/report','report',1,'01a2cd32b2e24641a2729bcd20994da0','',1798738981602891,1798738981602891,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2026-12-31T17:44:00Z","key":"a1d776373504d9c57101a4270c0a72df"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738981.6027286}'),
('parent','trip',3,'01a2cd32b31e2a396bf3b35667567082','01a2cd32b317c9e33501a9e90181f986',1798738981631423,1798738981631423,'RUNNING',3,'["","/mail;is=awaiting;since=1798738981;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798738981;v=3","history":{"quorate_workflow":{"start":"01a2cd32b2d98499ba35dcfab5b87197","entries":4,"awaits":["b0bd61c027e7a5ea2b1f518e8fc79173"],"build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738981631346,"ended":1798738981631347,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738981631373,"ended":1798738981655071,"attempts":1,"value":"89d4f62c530eeb0baa0db2d5d402fe8d/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738981655084,"ended":1798738981662772,"attempts":1,"value":"89d4f62c530eeb0baa0db2d5d402fe8d/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798738981662826,"child":"b0bd61c027e7a5ea2b1f518e8fc79173","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"b0bd61c027e7a5ea2b1f518e8fc79173":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798738981.63128}'),
('sleeping','trip',3,'01a2cd32b31fe1192a48491c9d275e3f','01a2cd32b31709fd4ead94923b3b0bbe',1798738981631191,1798738981631191,'RUNNING',3,'["","/rest;is=sleeping;since=1798738981;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798738981;v=3","history":{"quorate_workflow":{"start":"01a2cd32b2ca3deb113e49c017dc9c01","entries":4,"wake":1798739041663545,"build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738981631031,"ended":1798738981631032,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738981631102,"ended":1798738981655001,"attempts":1,"value":"0b312decb922dcb5347e8ad56ef3e6db/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738981655019,"ended":1798738981663532,"attempts":1,"value":"0b312decb922dcb5347e8ad56ef3e6db/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798738981663544,"due":1798739041663545}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738981.6307442}'),
('stepping','trip',3,'01a2cd32b31f9676bfe2f2ddfcad39be','01a2cd32b316f1eae93bb1d286de225e',1798738981631539,1798738981631539,'RUNNING',3,'["","/pay;is=running;since=1798738981;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798738981;v=3","history":{"quorate_workflow":{"start":"01a2cd32b2e23e4e15f5529765f6a38e","entries":4,"build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738981631474,"ended":1798738981631475,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738981631515,"ended":1798738981654816,"attempts":1,"value":"ba622449dad91eaa4d04f99f04d9e992/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738981654860,"ended":1798738981663373,"attempts":1,"value":"ba622449dad91eaa4d04f99f04d9e992/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798738981663401}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738981.6314433}'),
('compensating','trip',5,'01a2cd32b3a655a07bfc8000307eae52','01a2cd32b38bc9b702af3da30d91ceab',1798738981670771,1798738981670771,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798738981;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798738981;v=5","history":{"quorate_workflow":{"start":"01a2cd32b2ec4685e9bf6f4bbb42bbcb","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738981670626,"ended":1798738981670627,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738981670689,"ended":1798738981715059,"attempts":1,"value":"ee476b08cc0fc28ba7d0a4c01b50a6b2/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738981715075,"ended":1798738981742742,"attempts":1,"value":"ee476b08cc0fc28ba7d0a4c01b50a6b2/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798738981742756},"6":{"name":"pay","kind":"step","state":"failed","began":1798738981742779,"ended":1798738981754653,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798738981798490},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798738981754759,"ended":1798738981798473,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738981.6704226}'),
('long','trip',41,'01a2cd32b4a6572486009a3f0da54af3','01a2cd32b4992b2c2bdd6c38dd605ab9',1798738981689500,1798738981689500,'RUNNING',41,'["","/go%20on;is=receiving;since=1798738982;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738982;v=41","history":{"quorate_workflow":{"start":"01a2cd32b31f9399817096ce01403558","entries":42,"wake":4952338982053176,"stamp":"df270fd9205106d76109110890c587a2","mail":"none","build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798738982031778,"ended":1798738982038359,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798738982038406,"ended":1798738982039947,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798738982039989,"ended":1798738982041467,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798738982041509,"ended":1798738982053126,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798738982053173,"due":4952338982053176}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738981.6893225}'),
('parked','trip',4,'01a2cd32b3922d2c15e7dc63410d57cf','01a2cd32b36e81cbda2249583dc2abf2',1798738981688190,1798738981778455,'SUSPENDED',4,'["","/;is=running;since=1798738981;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798738981;v=3","history":{"quorate_workflow":{"start":"01a2cd32b3166900e6a8e8371ee9cfae","entries":3,"build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738981688088,"ended":1798738981688089,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738981688137,"ended":1798738981715386,"attempts":1,"value":"4946e882cd0eb72d9ccad3aa60c3b6aa/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738981715407,"ended":1798738981742864,"attempts":1,"value":"4946e882cd0eb72d9ccad3aa60c3b6aa/book#2"}},"halted_by":"01a2cd32b3166900e6a8e8371ee9cfae","run_parked_by":"01a2cd32b3166900e6a8e8371ee9cfae"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738981.6880171}'),
('waiting','trip',3,'01a2cd32b3866cc2d4d732c388ab03c6','01a2cd32b36e71f787b36a049e3c2a03',1798738981720764,1798738981720764,'RUNNING',3,'["","/go%20on;is=receiving;since=1798738981;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738981;v=3","history":{"quorate_callers":{"quorate_caller:01a2cd32b336aa24adb0b391fae2f624":1798739581720},"quorate_workflow":{"start":"01a2cd32b336aa24adb0b391fae2f624","entries":4,"wake":4952338981754413,"mail":"none","build":"1qnrcuc.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738981720624,"ended":1798738981720625,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798738981720685,"ended":1798738981742387,"attempts":1,"value":"bff87bdb4fe3f58601cd103b0dc7bf97/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798738981742435,"ended":1798738981754368,"attempts":1,"value":"bff87bdb4fe3f58601cd103b0dc7bf97/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798738981754411,"due":4952338981754413}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738981.720459}');

INSERT INTO quorate_inbox VALUES
(3,'export','export/1',1078171841343,0,NULL,'{"id":"01a2cd32b2bc730f8b62e08c8ed90dcd","kind":"start","created_time":"2026-12-31T17:43:01.564510336Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,3,0,NULL,0,NULL,0),
(6,'trip','stepping',483522767411,0,NULL,'{"id":"01a2cd32b2e23e4e15f5529765f6a38e","kind":"start","created_time":"2026-12-31T17:43:01.602215699Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(7,'report','periodic/report',110514989831,1798739040000,'tick','{"id":"a1d776373504d9c57101a4270c0a72df","kind":"timer:tick","created_time":"2026-12-31T17:43:01.602839686Z","received_time":null,"data":{},"meta":{"cron_tick":"2026-12-31T17:44:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2cd32b2ec4685e9bf6f4bbb42bbcb","kind":"start","created_time":"2026-12-31T17:43:01.612559485Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(9,'trip','parked',483522767376,0,NULL,'{"id":"01a2cd32b3166900e6a8e8371ee9cfae","kind":"start","created_time":"2026-12-31T17:43:01.654964772Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 11024 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:110 +0x45
panic({0x10f9900?, 0x13c5420?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x379bc9dc7560, 0x379bca81cd00, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:134 +0x54b
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x10)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:62 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:160 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x1344263?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:116 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x379bca81cd00)
	github.com/quorate/quorate/actor/fleet/flow/run.go:159 +0x9d
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 10991
	github.com/quorate/quorate/actor/fleet/flow/run.go:137 +0x299
',0,0,0,0,0,'',25,'',1798738981798),
(11,'mail','b0bd61c027e7a5ea2b1f518e8fc79173',1016043220502,0,NULL,'{"id":"b0bd61c027e7a5ea2b1f518e8fc79173","kind":"start","created_time":"2026-12-31T17:43:01.662863403Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(12,'trip','sleeping',483522767360,1798739041664,'workflow','{"id":"4df535ce1902373972c7cb4d9cf9820f","kind":"timer:workflow","created_time":"2026-12-31T17:43:01.663555678Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(14,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2cd32b336c087f6f3fbb5cba02371","kind":"start","created_time":"2026-12-31T17:43:01.686741234Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(15,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2cd32b3534c1663c2ac5e3fb478f0","kind":"start","created_time":"2026-12-31T17:43:01.715319934Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'trip','waiting',483522767400,4952338981755,'workflow','{"id":"202392f6c8495656563a66813c9cf101","kind":"timer:workflow","created_time":"2026-12-31T17:43:01.764413135Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(17,'trip','long',483522767379,4952338982054,'workflow','{"id":"cd5cf6456a3c0af5b9f5ff378d1f4e4d","kind":"timer:workflow","created_time":"2026-12-31T17:43:02.054552278Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_checkpoints VALUES
('export/1',3,'file',0,1798738981637786,13,'"outage=true"'),
('export/1',3,'page',1,1798738981663328,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798738981689393,"ended":1798738981689394,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798738981689455,"ended":1798738981714910,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798738981714956,"ended":1798738981742665,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798738981742682,"ended":1798738981754499,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798738981754518,"ended":1798738981764983,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798738981765030,"ended":1798738981778829,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798738981778869,"ended":1798738981801888,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798738981801948,"ended":1798738981815688,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798738981815747,"ended":1798738981819327,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798738981819375,"ended":1798738981820817,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798738981820854,"ended":1798738981822522,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798738981822589,"ended":1798738981824342,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798738981824754,"ended":1798738981835292,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798738981835337,"ended":1798738981839454,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798738981839498,"ended":1798738981843914,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798738981843958,"ended":1798738981847519,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798738981847564,"ended":1798738981851957,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798738981853095,"ended":1798738981861994,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798738981862038,"ended":1798738981881033,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798738981881078,"ended":1798738981884691,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798738981884737,"ended":1798738981892416,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798738981892461,"ended":1798738981895566,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798738981895616,"ended":1798738981915874,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798738981915918,"ended":1798738981917865,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798738981922047,"ended":1798738981923821,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798738981923863,"ended":1798738981934626,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798738981934672,"ended":1798738981953261,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798738981953305,"ended":1798738981955988,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798738981956038,"ended":1798738981962473,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798738981962547,"ended":1798738981967330,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798738981967378,"ended":1798738981971017,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798738981971088,"ended":1798738981976507,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798738981976557,"ended":1798738981982294,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798738981982342,"ended":1798738982010927,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798738982010971,"ended":1798738982018931,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798738982018978,"ended":1798738982022782,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798738982022829,"ended":1798738982031729,"attempts":1,"value":"afbdcf50fd943c4910dc3b205509ace2/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798738982031778}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798825380890,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('01a2cd32b01975d1ac43067952fbcb3d143e'),
('01a2cd32b01975d1ac434ad7b34b7edf95c6'),
('01a2cd32b01975d1ac4354ba14404816fcd5'),
('01a2cd32b01975d1ac438f103199ce2872fb'),
('01a2cd32b01975d1ac439a95f2a4d13b2cb0'),
('01a2cd32b01975d1ac43a15f4982059b8687'),
('01a2cd32b01975d1ac43c10193452e022018'),
('01a2cd32b01975d1ac43d3121ee697eb65d2'),
('01a2cd32b01975d1ac43dbc01d34a3c43ff9'),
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
('store 01a2cd32b07e549cadbcdc58c0b81f2a',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/export/18','v2.YVAPRA4Q3ZB6PACLLQFBFFZNWU/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996110854),
('~fleet/export/0','v2.IWPP4IFEZQCOWSCEMY2CSM3ERH/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/1','v2.UEENOI7HSPFKOAT63NGQEAIN4L/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/10','v2.WYRHVM7HC7K4HBRE7QGT3THJFX/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/11','v2.QMYBVVI7QB6ITO6YYIWMSZ2SYP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/12','v2.GXQ3YKZRUDWVZJ2HV7LAAYD2CE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/13','v2.TDVJGV2SP6MRJG2QWA5Y476GCY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/14','v2.QJVGLK54TOLRIKDGEVZQZ2TM3U/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/15','v2.PCMUMKQYFU62CCRTGASUL5CTGA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/16','v2.HZTFEXO2NWTJ5PWDXUFO2OHMXE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/17','v2.3DWHRCEMXQ6LQITL3I4ZBYPNBJ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/19','v2.XYOJCTONHZCPS6DBRDK5GSWMJB/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/2','v2.CGUYJYHHFIUOBNHMX4DL6RGW4D/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/20','v2.WG5VLSJKCZRN4DJIKH3G5FVCH6/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/21','v2.5TYSFVQDCBDMLNMEUQ553OWFDA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/22','v2.WNOX732PLJBEKS6O7AGK62QOV7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/23','v2.F73MKA4X36B4UYCXUZHMFMSVDK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/24','v2.G5SEUQS4WONUCWPZBOG3NKP6C4/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/25','v2.GNWC4K3CV7QHTGCJ32EHMCFGZ7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/26','v2.OLH2NOQBXPQON6BQMPOSIIJK4U/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/27','v2.QL264JCU4YMEUAPDTHM3OV323A/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/28','v2.HTVAX3HKZJJXBTLDQCEXK3JZVQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/29','v2.WZDQRE6EGNPSRPJG22RDIXLWCG/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/3','v2.KC6BDBO4VP7FSKV4KOCPY2L5HY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/30','v2.XAWTN4PUOLGKW4IQSJPJLKHWIU/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/31','v2.FW3CZ5U2DY27YMNW7EKJVAPA47/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/32','v2.OJLRWQ7CPBLGE7DCQ2FUEWOQWH/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/33','v2.PU35N6RCLTU3DLMJ6RXBWDTCOE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/34','v2.ZJU6RNRXRPX2K2ZWV64KTSLYWK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/35','v2.Y25AOTHFODUACKFDKQ2POMOXG6/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/36','v2.UKFOLJACMLUC37HCEOOMGPOSKZ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/37','v2.JNSM5VMZ3HSQKT54TIVNAUEZJ4/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/38','v2.53DKQO7MJIBJQJ44QAPHBH424O/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/39','v2.F4L6AAMT276VBHDK3I32EQEKAR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/4','v2.CEU2XSYKYUOJPEYD344YNR5X7R/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/40','v2.Z7KUGAAPMP3XQ7A6BRTSR6VEMB/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/41','v2.Y3IDS35SEGKLNXXHLAFIAOQG6A/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/42','v2.FZ54MBAQVDEM3OCDTHGWISK4AT/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/43','v2.MKTIIXJV3WFXETG3NMQVSNGYFF/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/44','v2.JKDHVISCTGERFIREY5XUEGDJYY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/45','v2.ES3KUGZDRWZ4I2HRHBOL47COPO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/46','v2.IKNA3NV4S3QM3SFYU6EWMDIEQK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/47','v2.ODYEC3JGIEZHHWPQ5XQYBG6AAA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/48','v2.Z2AIQ2JKA4ZZYK3XRKWJQHZCTT/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/49','v2.QCBASMZ62RLOXTALRGWBCRQOXY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/5','v2.MEIEBRAS2P5B6YAVG6XXBGF6PR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/50','v2.XOVD2EMGYIRUBKHLBCVWL5YIK2/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/51','v2.ATHAK53RBCWQPM4ZMTXCQ5ABHG/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/52','v2.UP5JWHDJ3VO6ETHVMB3F3QAC2I/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/53','v2.JZA4VJQYPDL55NWBJVZKIRG7DQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/54','v2.JWBU3KUATKX74WOJG3OCWX4RQV/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/55','v2.I34COADMKWPKPFF6I6Y2QYO62D/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/56','v2.NGSODJP6EKOEYFSWEYJSZUKW62/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/57','v2.AVJ6OTEIGYMMKUCXQYTR6FQZ7S/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/58','v2.ZWHXSASIF4MDZRMBYINJMJYZEN/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/59','v2.C74SG4RYENUY5JVT52DUO2MEVQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/6','v2.CPYNKSLQ7HH4AZIAHCRLCGLN4E/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/60','v2.IAZUDUQSRMD24CVDRZMKRA2R25/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/61','v2.C7TMS6BBPGAZ7DEX2IORGRUKEP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/62','v2.HMFAVHQRSDYVFG6OATREDK4YNC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/63','v2.27VONZFYLVUSGXKTSBKJHISI7B/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/7','v2.W3CKP7FFSWQST4W6PJN53LMI5G/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/8','v2.GMO24LKKVFK2PE37VCX6B5KUID/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/export/9','v2.BRKKIRLJ7OPYOORSDEVJ7O5A2P/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/0','v2.SJF56ZUFGLW6T4M4BPHU6HGOYQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/1','v2.O2F42HHLGK6D42GAB3XPRUAXOO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/10','v2.4Z4MKIJBIE5C4QAOJZFYQU5AWC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/11','v2.RIYTY3TCTSLKCUOD4H7JQEFLRG/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/12','v2.SNQKK4XOUPWS4XU2ITXRUP4POW/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/13','v2.WKASMFRP3SFWKGS5JHWYUO6QF4/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/14','v2.M4CTFVKTBHWEJI4CPQKKSBMCOS/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/15','v2.MR6IH7QA6MFLRNJVWAN7LBANU7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/16','v2.R3VZOXYJMPODN5IUUBQB6OIUGS/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/17','v2.VWLPRBJESLHFEWGLQ6C55EYPFB/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/18','v2.DJK2XXOV53TDU7IGQRBSK3IJPK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/19','v2.T4AO2ZG5TGWR2UBRHVF5EMX6UA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/2','v2.ZCIZEZ6BFXZH4FJMHS4ZADCKLK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/20','v2.SW22WTRDDHSJJ43QN4S2W5C2CO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/21','v2.DGZWRZTNIM4KTKNDSCPJJ3VNM7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/22','v2.YX3OG445HE5JTZ7IMLWXB4N2XS/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/23','v2.7WMLS332XLFYHEMBUA4NJEZOKW/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/24','v2.PKEWWPXPCRGS3YYD64X66PPSPM/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/25','v2.AFANVKL54T77DWF2UASL7JLGOY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/26','v2.4T43JJAESBUNGTIR3SGWEA5DRF/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/27','v2.QS3C5F2JUJXRVIQNNV7CDFYQ73/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/28','v2.LZ52VUSCNOB4G7QTD4SL2YX3B2/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/29','v2.MEYKRGWHYIWAXSJRFZYAAN6OZG/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/3','v2.7VXSJC72I55UJAKUE6C7ENMFQT/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/30','v2.VCEANLXJ52SN35IJQ3CVTWH6EV/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/31','v2.D642A62DLHL5H4WIC4GSPHODLW/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/32','v2.AZCYOYRRHGH5C4UQ2AL4VYETOT/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/33','v2.UTKVQJGOHECSWL4JU7UPI4ZWVK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/34','v2.ZCVXJMWTNJ3EPJQFSURNTMIWMI/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/35','v2.43DPKPK5LQ5UXJIBDPGTT7BCF3/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/36','v2.QMZW4HBIWUHGPTHZPXHLIHS46P/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/37','v2.C2L6ZE6O2UGHHLDPEHG4K57X77/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/38','v2.SUDAQQ6W3RL47FWDQEHFBOLKPM/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/39','v2.D7MVOZT6W2YKYHOM2SDN4BPJ6C/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/4','v2.BJNIAREVDDPG6RUHCWBWE4JKX3/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/40','v2.PXD42H2E7HJOISDB7VJEKE24UP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/41','v2.B3JG4EPMIYBG3IK6QNVYGMDAUK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/42','v2.X3X4E5QNTI4OY34Y5EFE5BEF5U/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/43','v2.XB6M5SZZ5F7235ENXUFLHHZ732/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/44','v2.5LCUVUK6FNGT3TT7SNNOHVQRLY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/45','v2.73F5MZN4PHWG7FBWL7DAD66AFR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/46','v2.UPDQ4LDPH5TPHG6TSL7UU2GRI7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/47','v2.3SJEXSBWWFGD73255PNGD7NDKI/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/48','v2.3CUVSG5LFPYNALDCXCAXKBOVPL/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/49','v2.OS5YWL7FT5WUUJVX6YPLW6LI2P/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/5','v2.FMJDO2UMZQQXMLP6EECUVKIPXQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/50','v2.H6GWQF2LIRA6TDX3FVYEXEZUNG/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/51','v2.A65DCDP74MT2RKQWPB6ZKNPSJH/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/52','v2.PFB7GEA7VFUG26HQTVVOKKFSOK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/53','v2.T5OPZIPXUZR5IUMYBF3IQRM33D/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/54','v2.OCV57UO34EJFH453QBTFCLCE2X/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/55','v2.FVDWC33R5BKL4LDDQKX35ZDQML/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/56','v2.DGVMWF6NNUKMTFABFDXTSSEDDU/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/57','v2.R5LPDCA2Y4ICFX2P67V5NAIXWY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/58','v2.6KG5B4V36BU7GIZ52QC6PNSRUT/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/59','v2.AHNSBRLMGUHN53PLMOFTTELM5V/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/6','v2.IMGAWUWBLLQHZQV7Y6DGGI3QJ6/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/60','v2.Q4B3VGN6A34QJZITFTEDAJAIU6/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/61','v2.5VCYFDAHWJFFAJTMZPWXB3WIZJ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/62','v2.DIVK66XMJFZY42ZL52HSMX6M2S/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/63','v2.KL7K2MR2EOOAGQ6SBEB46JM7VP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/7','v2.232LL62PYX2ROQFQCN2O67HZQU/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/8','v2.2YR57AXDUIGOS5NRT4SI6LIJ2H/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/mail/9','v2.XYSCWLZCH4AUCYJUVMM3FSL6XK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/0','v2.ZE2AX2XKSCXCWHYHQ5556DV5Y2/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/1','v2.HW4OHQW3J7A33Y2PGQ3VL4HIFR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/10','v2.UIMT4QECL3TTD4WWVGEP7AW5QZ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/11','v2.37CEBKF7QH7EAEAJFUXP2OMBJH/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/12','v2.MAHFVTTP3J5LRVTGTL57NNDHQS/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/13','v2.RBKTQZKEIP4ECA2ZZ7WNVLEYCO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/14','v2.4W2CGUKX33HDWUVNGCGFQW4XXH/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/15','v2.OHWQLGMCSGT5QUWFLNE3EKEKUQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/16','v2.2DQ7BHUYEO6VSLC3P5IUKGK25I/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/17','v2.ZYXJTRAB3ESUTNAUGWP2KFMYQC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/18','v2.JGFYBXHUYE4H3ERH7RGHI65JR6/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/19','v2.CRB7SJXCS5DSCUIFJUUVNH5SKJ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/2','v2.NYCWML2SY6K74W5NMKZDBQVP4E/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/20','v2.QXJIMAZ754MNB2NYNDXRZOHUCR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/21','v2.JBQSAXKDLV7M5BXVVHEYINTXBJ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/22','v2.6XRRPLWQT3T6UWH5NBPR7Q5IA3/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/23','v2.IXAYTJDFMYRGDSB77CPWRAKUWC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/24','v2.GQC7XVKRLLQHUJ54CTWXK3XBK2/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/25','v2.ROYT46URKCMC5CPYA3DCA4ET2V/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/26','v2.JFS7YC554FSGSPPWFZQZ4B7OZW/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/27','v2.EVS3F2QBU63YV3LRX7BBNODWK5/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/28','v2.5RK6K5I33J2QO6KYRHMRGZA46K/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/29','v2.OPMTAFD2BX7M3EGZX7LVJXX62I/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/3','v2.ZIC32I6W572UNWEUMHQESNIG2L/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/30','v2.B44NEBZOKPLFXWGTXD77ISVGQE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/31','v2.FBQ4WL66OTF4O7PWC5YDGUGPHA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/32','v2.T7X45XQIUMSUU75T7M2HFCS6UO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/33','v2.6Z75IYXPLW7LLHAPEZR64BSIPT/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/34','v2.FEDQIIXJ35PGGLNZ3MINCHXQDU/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/35','v2.HSCWBGXBDKGDYYR2G2QF7XQJM3/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/36','v2.LLYL2VBCUH6IRJC4COOIZYE2V5/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/37','v2.7J3YTSWEO6UQOCIRJ5V5Z4OXIU/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/38','v2.2JA2WZBIXWA2YD23MTKSEFSVKP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/39','v2.3UUI5QORIAPDWSEH32UYGJE7ZK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/4','v2.DS6YL37QERQDDUSM44ELBCMF5S/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/40','v2.YYU4HZTVOS6K7GWU3LQAY5XODC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/41','v2.4QDKOXYWADN7CIAKTVIDJQLJL3/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/42','v2.F55XOENI6KB5WNLE5L4CY6Y55H/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/43','v2.PBB4JVQB7KASYQJ5423F5CUH7U/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/44','v2.KHEID7FSMV5AJGMPOTZDOFWXU2/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/45','v2.RXEPAHDXTCSHUFXXBX3TBNCOHR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/46','v2.L3CZIKNTRUOBTX6353DXDDJ7RI/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/47','v2.MRPNPNYN42LGG5N7U7LPLHO3BU/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/48','v2.O7V5BEIR4MAVD23KSB2MSJIB5O/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/49','v2.QFWICM2HFKTTT452FTSGHBN3NE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/5','v2.QCIKIO3RG2QKKNO62GDRQAUR7O/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/50','v2.ZSOWBKQFPILF5S4VU7WOOKDZK6/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/51','v2.IPPTA3CMG3CUFNWB5J64RMXQMP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/52','v2.H4ELG3ONPH6U22GGTJASJTBBIF/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/53','v2.AQIKJHSHBEWKDSQQ27QTK3FIBM/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/54','v2.NPYXQUBPN7L375HS63PT526LTR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/55','v2.EZCA6ENSKOKFHKURVOE7HNKYU4/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/56','v2.HQSINQEVGEJ6ORC53DIFTWZXLA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/57','v2.LLKF2YJ7NDQTA4ZAYAXP3FXY7F/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/58','v2.6WUIKIMHA5NUKIKI3WLHMLEHR3/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/59','v2.MXFJFE5ZJ2366YIYVDFIVP7JPC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/6','v2.6H3EVKNFBPK42PBIY4GPQJAWK7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/60','v2.4X2TTWSYWHX2BLRJIDNMSN7PDV/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/61','v2.VXXYLFIAUFCNMWB4FDVQEJMHL7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/62','v2.TZ63HJDAHHEN5OY3HGGXL33MR7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/63','v2.IFNC6PQKA7VNQ4Z7UVPOMZ2D7I/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/7','v2.JZ7NJ6V3VJKL6RUWVNJMUZJTB3/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/8','v2.JX4IDL6MELMX7J3ZUYF7GN2WCS/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/price/9','v2.E2AUTDN33YS5Z3BNKOOLS65YHF/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/0','v2.2OJUPKK3BHBROONEW47NAJI3JG/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/1','v2.QN2QMD3BBWNNQTT7ET3LNDQVLS/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/10','v2.6K7MSXXMYQMIHHXL5XGTJTIXL5/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/11','v2.SSO2E7J4UR5R3H7WA7TCTPF3GQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/12','v2.TFYYOAJLBXDDH6434MMRJ2D5T7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/13','v2.BKWYHTMMVCKFJNTQUUZUBUF57J/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/14','v2.U5TGS37OPYAU3CJSZVY372QZLN/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/15','v2.UUBJ3B6ABXUIJWM7WTETRVBMHR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/16','v2.TCHQNYVC7HNA3KFIBWJDRNA6RA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/17','v2.WG4RLQEA3CGS3WU7XIANECVTO2/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/18','v2.5YB6PIPTEXXHENXMERAUGA235W/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/19','v2.BJAQKQDRMG4TUDMZYCZARO4D7C/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/2','v2.EHJARSAKAL2FI4IGPLZ5ESUCNP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/20','v2.4XH6GTDT3YEJRZ76RQFYB4LLAZ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/21','v2.RTMCXA7CPKRGNUR7NRMB4Y3OPB/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/22','v2.V5WWXTKVSCWJWDVPTPNF4JD3UI/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/23','v2.GA6OECYONU5WLFL4NP2LAB2EYM/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/24','v2.AARVJL4O3ERGV2CWPJ3B65KWE4/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/25','v2.EXOZXJXZTVT5RINF2M3PWRFY63/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/26','v2.KD657MEGROUNH5IEPGFNJR2XEP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/27','v2.PW7NWKJDBQ2222ZDIKYYCY6VWO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/28','v2.S4EN4MSFTR2DFJ6JC4I2L2BKBO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/29','v2.QIIQM6MWYG76DEXAF5WJYZK7JM/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/3','v2.CS6HP3KYHFUPZC4UV3EXRIQ6OB/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/30','v2.MM6AOAGHJ4YYYZ34F3ORMF5MVS/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/31','v2.H5BNSSQBQPDDZAFFTKQ3YA22VP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/32','v2.MO5SH2IFTSZRJ2JOS4KCWCRMJB/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/33','v2.O4JISFYKI7QIBE6VLIJCAN7PXD/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/34','v2.TDX77FHQJQCKYZYPGUD3SKKUIA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/35','v2.PVYXN3WYZHJHPZXH36N7TULHNE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/36','v2.3WVXHOYJVKGHGO7CAOEB7C2HHD/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/37','v2.C6EEPPS6MAWIEPK3T4UNF56UMD/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/38','v2.OETEHAWY4SPV2VJR6WXQQIOBCT/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/39','v2.HBFYM4YXOG3BSBLMQ6JFZCGZSM/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/4','v2.5BBXUOJU4UXTHRHQRI4KHRMVUO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/40','v2.TI66VI6XSO2FUU7ZUXNOEOFJQC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/41','v2.2YXFOKMQFCUZJJ6TFBCN72SQ6B/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/42','v2.AQNP22DD6JDZX7ZRWGJ7HO5ASR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/43','v2.SG7WMS6NO53KOVUZBJCFZQ67MT/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/44','v2.KQHQ3N46Z7YUBN2MKRKNXQ5OJA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/45','v2.CIEMMNOYXRAOZ3NPQJFYCJDN5N/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/46','v2.BQMGR27YB66IRZ2AJ3TGHV5VZU/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/47','v2.MXUYA2EPXWUYVGX74LORNH4GYY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/48','v2.AA5KUHBWX3D4JTCOO4VFVT2WJ4/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/49','v2.KIKNWB2EFE7DLDM2ZTB7W57P2F/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/5','v2.4MQBGDDJXSESKULMXVSR4HLOS6/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/50','v2.P4MZJO6M3MMQ5W7TRME5WJI3XD/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/51','v2.OH3SIOWVXBNL47D424XIXWKQ2H/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/52','v2.WAJI7AGYHTVQYYKRWDC3ZDUTZY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/53','v2.XYOYJRQ6QQOAZMEK26FAXCFIQZ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/54','v2.HK6BJNJNJIZ3IHDSEAD4YBY7HD/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/55','v2.PYBGFS7PVDJMOZEGQTNE2UY5BQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/56','v2.5QWT3F34RAKBLNVG3PVZJETDZH/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/57','v2.UBKXY3OUCRHMJO4R75QMGBLN6J/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/58','v2.N7KEEC4C3JC7UKZTXLXXMALUBO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/59','v2.DLIOF2YTNVCIETK2J52EXF6OKM/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/6','v2.C4NUJ6XK27XZNJRTCBZPDVJTZ5/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/60','v2.3O2XRQZJXA2WNQ37SNG2X5YTMQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/61','v2.PKZRL2NS4SH3WVH7TSECBSXKEA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/62','v2.AYUUYDCQ467AHAUBE2M4W77LPX/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/63','v2.JKUEVBRW67GHFYYHALORKI7EIW/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/7','v2.CX7PG6PHWNFQM6257MX5FTU374/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/8','v2.AIS44VJPPNJN6UCHXQF5ONYEHC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/trip/9','v2.ET5NGS7CXWQAFMMORENTG4DTW7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996169835),
('~fleet/report/0','v2.ZY723Q42E3T3PYU5NAH6VGR76E/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/1','v2.TKU4E6N2SBB3PAKY6OKEC5O6MX/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/10','v2.5SVRALC4HW4V4U6TPJ3N5P4I4T/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/11','v2.ZYHJMNXDAYXAALIZR76V3V3EMK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/12','v2.4QX6KWVVLURG6PDF5AJX4S2TWC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/13','v2.ZPPP4Z6MC5E2NCO7INLK4I3SH3/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/14','v2.DZ7KDB3I7BMU6ZBKIJGUXLSLSD/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/15','v2.FWNQ6XLXQVUHDFM5473GEKXWTE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/16','v2.M3N7MIW465LEVRY5JISC7UJI5T/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/17','v2.QBSOZ3GCFZWUFPIX5WBQUOOCB5/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/18','v2.W34HIGB453ZFAUJDYAHGII3D5H/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/19','v2.IDQDS2XFSMU4INFFOIJ7CWMCPZ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/2','v2.V3UHLORXA3UTFC6VP4OURQ22XO/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/20','v2.X7DDOGPNQBVEVESEJZHKU56YNX/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/21','v2.IORJJWQUHK5IMM4HGQU2R4NL47/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/22','v2.56QHPYTE6X2EYWL4ZYF2UGYR4C/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/23','v2.FAISCNWJ5YTAWMA77JW3LDRNSP/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/24','v2.UC3L36ZMMOI5WZB3ZI6SITEIEU/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/25','v2.QZCJM33NRI25ZHW3Q45EVPVQZ7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/26','v2.DZHXDA7WK2Z27TIWLESLIQHLNX/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/27','v2.YMLMAE4JDKEPPRZURZ4ERMG35Z/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/28','v2.KFTCHG3AFZ46JLE5JNFQITZBAQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/29','v2.MWR6M6FRT2C7MXQYFO5NC3U2FZ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/3','v2.5QM3LENYU2VLGKKP52G2ZSJITR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/30','v2.B27H2TIA7SXRXP7P4FMXEFFIMK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/31','v2.ULH3ZPRHB6VFSUPDOYS7T7ANY4/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/32','v2.2CTBXH2QIAPIYE6R6NOZTC5YBX/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/33','v2.56674OHUGDAFZ3TAJYSOFF7UVF/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/34','v2.BRYRVSQ46N2QWETGNCDIDE3YNJ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/35','v2.Z3PQAKNK4KNORGLZO2SZOZO3WF/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/36','v2.6KQ327NT2EFYZCCMST6BBKSP22/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/37','v2.BF6MSBVO7AKJM7IDIFPHHC3J3F/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/38','v2.6QH5EM3NIUCEYZ7RGDXQ5CYR4F/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/39','v2.DDBNRVONIEXFNOMQ4UAL7R4PPA/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/4','v2.32HYOH6IH66M6K2QEXJIOUPNJE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/40','v2.KPW7JQDMLKMMYM5XUCQS2EB2H3/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/41','v2.RQMNVOM5KXA3LZDDIFMWK6KJKE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/42','v2.7ETLBYK2F5XFOBPLFCGDT7DZ5N/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/43','v2.NKJXS3L7MLOVQNZS4IKUZQFNIH/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/44','v2.ATQ36BZB3RQ4OYH7I7NVHJFUWW/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/45','v2.WTSSH7EOOZVK4AEE7TNSY2MI3R/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/46','v2.Y7BA2HA2JNBR24NVUYHDUCHMOC/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/47','v2.4BDGEWXJYCJ2GBYD2GATHUHHT4/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/48','v2.XK2FJSR5DLXLDSA22QKQAZ73MV/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/49','v2.PMRLVNZAQE3JSEUMB2X4MPWCEI/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/5','v2.G6XVESCI4Y5KJ3KNDUOAR5WPBH/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/50','v2.GCVRASSEPFMFYXIVJ2UE4ZNT2V/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/51','v2.CWULEW2PBIE4NXSGVWU6RCJBRX/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/52','v2.6VX5QXWWFVXZ5CN7RDO2JF43KR/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/53','v2.ZLYQ3TELQZ5CWK47VGE5ZGA7IQ/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/54','v2.CMAOGGCFY2KU75WNRWQOTGE543/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/55','v2.KGXQQW6IRE6IY6EI5HK2ATVRMD/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/56','v2.2EH3XYJ3ILBQNHWN3RXNYKV46F/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/57','v2.OB4T745IZT3YN4H7IFI35V3GX7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/58','v2.PO52PC4OEIVJDBDGUXJGYM2SOD/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/59','v2.CLOL273AQWEGTBNPD3WIB4FDS7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/6','v2.UB2TCREY7ATGQOCZO42YH4F3VY/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/60','v2.7R4GYO3A3ZESRXATTTBFCPAOOK/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/61','v2.OECRLUJTQV7USPWJ5RLK5HTCX7/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/62','v2.VAS6OXHBSTXYNZI3ZYQHYVZBXX/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/63','v2.CY7IKAK3OPEGOBJLXEWYSVG65K/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/7','v2.XJ3CC5K3AKOGR4ENQEYSKGQULE/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/8','v2.4ZAOQUN3YTSLM3EDNVVTTHNLRN/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('~fleet/report/9','v2.SDSJKDYSBBNZBBPKHDR4PUPN3L/v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996221328),
('fleet/permits/0','v2.TXS5BXAFA3Y5SXERGS4HOIJB7D@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738996686833);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.SLVLUE6QHTG5HNOXKNKMQJCIT3+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738996019078,0),
('~fleet/export','r','v2.VMHGPED66DMJXAZDBWNZXNWDDS+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738996046967,0),
('~fleet/mail','r','v2.XV2T3P45YS3XB5RRLORPX3TJTV+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738996046967,0),
('~fleet/price','r','v2.R6GPTZIXFJKYEHXU4AALYAWKPS+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738996046967,0),
('~fleet/trip','r','v2.SBVGMHPFXCX4ZIVBMYZQXBPSKV+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738996046967,0),
('~fleet/report','r','v2.IKPNMG2EKXCOFCXJ3626YQRMCX+a-7-8-1w69ei3p3tu9d~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738996039090,0);

INSERT INTO quorate_cache VALUES
('~retention','job/export','keep 0 through 0 history 0 unrecorded false',4952338981445101,4952338981445101,0,0,1798738981445101),
('~retention','job/price','keep 0 through 0 history 0 unrecorded false',4952338981519711,4952338981519711,0,0,1798738981519711),
('~retention','job/mail','keep 0 through 0 history 0 unrecorded false',4952338981537919,4952338981537919,0,0,1798738981537919);

INSERT INTO quorate_permits VALUES
('mail','running by group','.','01a2cd32b33a5cbaece74cf3ed702d50','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798738981689665000}],"limit":1}',1798739581689665),
('mail','rate per 1s by group','.','01a2cd32b34393fceacfa6cb7141f6c0','{"next":1798738981653000000,"interval":10000000}',1798738981693000),
('mail','running by group','acme','01a2cd32b354bb6007d167c8bdb7c939','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798738981715183000}],"limit":1}',1798739581715183),
('mail','rate per 1s by group','acme','01a2cd32b35bc9653025270544ca2b76','{"next":1798738981682055000,"interval":10000000}',1798738981722055);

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

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
