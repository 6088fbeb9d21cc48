-- Written at 2027-01-02T18:02:03Z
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
('periodic/report','report',1,'01a2d790cadf94f81fae7dbdbe43efcb','',1798912920287580,1798912920287580,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2027-01-02T18:03:00Z","key":"c8510c872604ca738471d934c753f1fd"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912920.2872672}'),
('price/1','price',1,'01a2d790cafef717961d9d6e9b72a24e','',1798912920318668,1798912920318668,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912918959,"began":1798912920318,"took":68,"by":"vm:25003","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912920.3185012,"finished_at":1798912920.3186045}'),
('sleeping','trip',3,'01a2d790ccc733b34582093c5cf6e0f7','01a2d790ccc6438c512c0f83f59c6cbb',1798912920774317,1798912920774317,'RUNNING',3,'["","/rest;is=sleeping;since=1798912920;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798912920;v=3","history":{"quorate_workflow":{"start":"01a2d790cc5b86e8120ed67576aa6089","entries":4,"wake":1798912980775530,"build":"1k8uf35.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912920774182,"ended":1798912920774183,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912920774249,"ended":1798912920774841,"attempts":1,"value":"6c36106c219f23ab1d26c08c4350b80d/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912920774867,"ended":1798912920775505,"attempts":1,"value":"6c36106c219f23ab1d26c08c4350b80d/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798912920775529,"due":1798912980775530}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912920.7741003}'),
('compensating','trip',5,'01a2d790ce802f4bbd88404984d081ff','01a2d790ce7fd87e0045c25126c0e3df',1798912920775883,1798912920775883,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798912921;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798912921;v=5","history":{"quorate_workflow":{"start":"01a2d790cc5cd160cc98fbdae7208bfa","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"1k8uf35.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912920775852,"ended":1798912920775852,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912920775870,"ended":1798912921024622,"attempts":1,"value":"59140a3491a8d9932c9604c2edaec3da/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912921024634,"ended":1798912921073818,"attempts":1,"value":"59140a3491a8d9932c9604c2edaec3da/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798912921073879},"6":{"name":"pay","kind":"step","state":"failed","began":1798912921074513,"ended":1798912921214256,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798912921216165},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798912921214576,"ended":1798912921216152,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912920.7758198}'),
('long','trip',41,'01a2d790d0effd85c4ef0d2e1bdebd87','01a2d790d0efad24f90d90726f0b62b9',1798912920891744,1798912920891744,'RUNNING',41,'["","/go%20on;is=receiving;since=1798912921;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912921;v=41","history":{"quorate_workflow":{"start":"01a2d790cc5d8e445508326aaf8fe784","entries":42,"wake":4952512921839587,"stamp":"5507e365818e73253dfda76af7b7c9e6","mail":"none","build":"1k8uf35.1","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798912921705845,"ended":1798912921838855,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798912921838922,"ended":1798912921839157,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798912921839178,"ended":1798912921839377,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798912921839397,"ended":1798912921839563,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798912921839586,"due":4952512921839587}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912920.8915243}'),
('parent','trip',3,'01a2d790ce0d6e80df08b3f6c3dd107f','01a2d790cdc0f7558fa34058015df838',1798912920775710,1798912920775710,'RUNNING',3,'["","/mail;is=awaiting;since=1798912921;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798912921;v=3","history":{"quorate_workflow":{"start":"01a2d790cc5ca5ca64addf0fff80eecc","entries":4,"awaits":["b569e3a13a772f90a9c3a19a1f0ccfdd"],"build":"1k8uf35.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912920775661,"ended":1798912920775662,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912920775691,"ended":1798912921024420,"attempts":1,"value":"dafa479626383b19b078e7a89ca2c09e/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912921024453,"ended":1798912921101025,"attempts":1,"value":"dafa479626383b19b078e7a89ca2c09e/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798912921101147,"child":"b569e3a13a772f90a9c3a19a1f0ccfdd","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"b569e3a13a772f90a9c3a19a1f0ccfdd":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798912920.7756374}'),
('parked','trip',4,'01a2d790cf265682fe3807d388a0bafb','01a2d790cdf3080baad40239fabcb50a',1798912920775968,1798912921382475,'SUSPENDED',4,'["","/;is=running;since=1798912921;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798912921;v=3","history":{"quorate_workflow":{"start":"01a2d790cc5c36bd059f0d699f5ca31e","entries":3,"build":"1k8uf35.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912920775917,"ended":1798912920775917,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912920775935,"ended":1798912921024685,"attempts":1,"value":"a6fef3252d42e89a4df229916a8f4e63/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912921024709,"ended":1798912921075390,"attempts":1,"value":"a6fef3252d42e89a4df229916a8f4e63/book#2"}},"halted_by":"01a2d790cc5c36bd059f0d699f5ca31e","run_parked_by":"01a2d790cc5c36bd059f0d699f5ca31e"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912920.7758963}'),
('stepping','trip',3,'01a2d790cdf1df52a14ef4b0e7fe1fd5','01a2d790cdc05fb2ea495e83bef5249f',1798912920775807,1798912920775807,'RUNNING',3,'["","/pay;is=running;since=1798912921;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798912921;v=3","history":{"quorate_workflow":{"start":"01a2d790cc5ce1b4e5ed73232198d098","entries":4,"build":"1k8uf35.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912920775768,"ended":1798912920775768,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912920775787,"ended":1798912921024555,"attempts":1,"value":"f43d0a842d9330bcd1dbc1574ba6bd3a/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912921024572,"ended":1798912921072646,"attempts":1,"value":"f43d0a842d9330bcd1dbc1574ba6bd3a/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798912921072704}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912920.775735}'),
('waiting','trip',3,'01a2d790ce09f0950a96ab1c433275dd','01a2d790cdbf674634993cd8c4b469b9',1798912920891869,1798912920891869,'RUNNING',3,'["","/go%20on;is=receiving;since=1798912921;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912921;v=3","history":{"quorate_callers":{"quorate_caller:01a2d790cc5db76f0ca67d3a598123a4":1798913520891},"quorate_workflow":{"start":"01a2d790cc5db76f0ca67d3a598123a4","entries":4,"wake":4952512921096239,"mail":"none","build":"1k8uf35.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912920891827,"ended":1798912920891827,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798912920891849,"ended":1798912921023691,"attempts":1,"value":"b7f6d2e22f99012892fe23727be9a894/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798912921023736,"ended":1798912921096154,"attempts":1,"value":"b7f6d2e22f99012892fe23727be9a894/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798912921096235,"due":4952512921096239}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912920.8917785}');

INSERT INTO quorate_inbox VALUES
(3,'report','periodic/report',110514989831,1798912980000,'tick','{"id":"c8510c872604ca738471d934c753f1fd","kind":"timer:tick","created_time":"2027-01-02T18:02:00.287479186Z","received_time":null,"data":{},"meta":{"cron_tick":"2027-01-02T18:03:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(4,'export','export/1',1078171841343,0,NULL,'{"id":"01a2d790cc3f324d988295814d3764e0","kind":"start","created_time":"2027-01-02T18:02:00.639120759Z","received_time":null,"data":{"$value":0}}',0,0,0,'running since 2027-01-02T18:02:00Z in process 25003 on vm,until=2027-01-02T18:04:01Z',0,0,0,4,0,'',0,'',0),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2d790cc5ce1b4e5ed73232198d098","kind":"start","created_time":"2027-01-02T18:02:00.668480383Z","received_time":null,"data":{"$value":2}}',0,0,0,'running since 2027-01-02T18:02:00Z in process 25003 on vm,until=2027-01-02T18:04:01Z',0,0,0,0,0,'',0,'',0),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2d790cc5cd160cc98fbdae7208bfa","kind":"start","created_time":"2027-01-02T18:02:00.668686761Z","received_time":null,"data":{"$value":2}}',0,0,0,'running since 2027-01-02T18:02:00Z in process 25003 on vm,until=2027-01-02T18:04:01Z',0,0,0,0,0,'',0,'',0),
(9,'trip','parked',483522767376,0,NULL,'{"id":"01a2d790cc5c36bd059f0d699f5ca31e","kind":"start","created_time":"2027-01-02T18:02:00.668893784Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 7223 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:110 +0x45
panic({0x1170ea0?, 0x1431af0?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x9153565b8c0, 0x915359b3880, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:134 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x915356c2808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:68 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:166 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x14456f8?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:116 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x915359b3880)
	github.com/quorate/quorate/actor/fleet/flow/run.go:165 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 7213
	github.com/quorate/quorate/actor/fleet/flow/run.go:142 +0x367
',0,0,0,0,0,'',25,'',1798912921465),
(12,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2d790cc5dd049cb40f09c5f4a8bfe","kind":"start","created_time":"2027-01-02T18:02:00.669373908Z","received_time":null,"data":{"$value":0}}',0,0,0,'running since 2027-01-02T18:02:00Z in process 25003 on vm,until=2027-01-02T18:04:02Z',0,0,0,0,0,'',0,'',0),
(13,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2d790cc8fb873805d2908e1c0e125","kind":"start","created_time":"2027-01-02T18:02:00.719992685Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(14,'trip','sleeping',483522767360,1798912980776,'workflow','{"id":"7e92327fcd3f0442a2f22704116da76a","kind":"timer:workflow","created_time":"2027-01-02T18:02:00.775542559Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(15,'trip','waiting',483522767400,4952512921097,'workflow','{"id":"8152d9e75cac092b458e57b87a4238e0","kind":"timer:workflow","created_time":"2027-01-02T18:02:01.096965386Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'mail','b569e3a13a772f90a9c3a19a1f0ccfdd',1016043220495,0,NULL,'{"id":"b569e3a13a772f90a9c3a19a1f0ccfdd","kind":"start","created_time":"2027-01-02T18:02:01.101219983Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,'running since 2027-01-02T18:02:01Z in process 25003 on vm,until=2027-01-02T18:04:02Z',0,0,0,0,0,'',0,'',0),
(17,'trip','long',483522767379,4952512921840,'workflow','{"id":"0112c825d03cb5f73aaa5ba1fc7d49d7","kind":"timer:workflow","created_time":"2027-01-02T18:02:01.83972197Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_checkpoints VALUES
('export/1',4,'file',0,1798912920890849,13,'"outage=true"'),
('export/1',4,'page',1,1798912921024882,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798912920891627,"ended":1798912920891628,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798912920891685,"ended":1798912921024918,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798912921024952,"ended":1798912921025490,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798912921025509,"ended":1798912921025681,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798912921025695,"ended":1798912921025824,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798912921025837,"ended":1798912921155204,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798912921155257,"ended":1798912921305630,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798912921305681,"ended":1798912921360041,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798912921360091,"ended":1798912921360344,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798912921360371,"ended":1798912921360552,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798912921360573,"ended":1798912921360737,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798912921360756,"ended":1798912921360954,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798912921360978,"ended":1798912921361197,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798912921361221,"ended":1798912921361500,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798912921361521,"ended":1798912921361669,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798912921361691,"ended":1798912921361845,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798912921361863,"ended":1798912921485086,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798912921494314,"ended":1798912921528064,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798912921528112,"ended":1798912921528406,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798912921528434,"ended":1798912921528741,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798912921528765,"ended":1798912921528957,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798912921528979,"ended":1798912921529177,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798912921529198,"ended":1798912921529355,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798912921529374,"ended":1798912921529538,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798912921529558,"ended":1798912921529746,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798912921529765,"ended":1798912921665473,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798912921665523,"ended":1798912921665800,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798912921665825,"ended":1798912921703770,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798912921703818,"ended":1798912921704103,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798912921704144,"ended":1798912921704343,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798912921704376,"ended":1798912921704557,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798912921704577,"ended":1798912921704827,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798912921704847,"ended":1798912921705065,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798912921705089,"ended":1798912921705245,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798912921705267,"ended":1798912921705427,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798912921705445,"ended":1798912921705603,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798912921705621,"ended":1798912921705825,"attempts":1,"value":"7ebc03212f92b1fc52c3829e961c91a0/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798912921705845}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798999318960,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('~00016656/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016656/609909b24b4fa2727596a0dd4942e4fc'),
('~00016656/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016657/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016657/609909b24b4fa2727596a0dd4942e4fc'),
('~00016657/@34355ed33eff0c0bc454aa3e/609909b24b4fa2727596a0dd4942e4fc'),
('~00016657/@c7ff5cc977919272c265b0db/2ae5a5359a4baef9efc54cca71d4bf8f'),
('~00016657/@fd07fe5984d83199bbbbee83/fa3ea9dad0bb94c43b77053a3bfd1479'),
('~00016657/fa3ea9dad0bb94c43b77053a3bfd1479');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/report/0','v2.00000000000000000000000046/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/1','v2.00000000000000000000000032/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/10','v2.00000000000000000000000058/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/11','v2.00000000000000000000000057/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/12','v2.00000000000000000000000047/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/13','v2.00000000000000000000000025/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/14','v2.00000000000000000000000045/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/15','v2.00000000000000000000000063/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/16','v2.00000000000000000000000008/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/17','v2.00000000000000000000000007/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/18','v2.00000000000000000000000038/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/19','v2.00000000000000000000000049/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/2','v2.00000000000000000000000061/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/20','v2.00000000000000000000000040/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/21','v2.00000000000000000000000052/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/22','v2.00000000000000000000000029/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/23','v2.00000000000000000000000015/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/24','v2.00000000000000000000000051/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/25','v2.00000000000000000000000009/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/26','v2.00000000000000000000000060/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/27','v2.00000000000000000000000034/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/28','v2.00000000000000000000000048/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/29','v2.00000000000000000000000012/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/3','v2.00000000000000000000000039/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/30','v2.00000000000000000000000021/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/31','v2.00000000000000000000000059/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/32','v2.00000000000000000000000003/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/33','v2.00000000000000000000000001/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/34','v2.00000000000000000000000028/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/35','v2.00000000000000000000000055/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/36','v2.00000000000000000000000053/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/37','v2.00000000000000000000000033/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/38','v2.00000000000000000000000002/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/39','v2.00000000000000000000000004/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/4','v2.00000000000000000000000056/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/40','v2.00000000000000000000000010/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/41','v2.00000000000000000000000041/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/42','v2.00000000000000000000000027/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/43','v2.00000000000000000000000020/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/44','v2.00000000000000000000000054/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/45','v2.00000000000000000000000013/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/46','v2.00000000000000000000000017/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/47','v2.00000000000000000000000023/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/48','v2.00000000000000000000000014/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/49','v2.00000000000000000000000006/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/5','v2.00000000000000000000000044/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/50','v2.00000000000000000000000050/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/51','v2.00000000000000000000000042/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/52','v2.00000000000000000000000030/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/53','v2.00000000000000000000000064/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/54','v2.00000000000000000000000019/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/55','v2.00000000000000000000000036/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/56','v2.00000000000000000000000022/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/57','v2.00000000000000000000000016/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/58','v2.00000000000000000000000005/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/59','v2.00000000000000000000000024/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/6','v2.00000000000000000000000062/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/60','v2.00000000000000000000000031/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/61','v2.00000000000000000000000037/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/62','v2.00000000000000000000000018/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/63','v2.00000000000000000000000026/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/7','v2.00000000000000000000000043/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/8','v2.00000000000000000000000035/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/report/9','v2.00000000000000000000000011/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934723097),
('~fleet/trip/0','v2.00000000000000000000000115/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/1','v2.00000000000000000000000074/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/10','v2.00000000000000000000000095/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/11','v2.00000000000000000000000081/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/12','v2.00000000000000000000000120/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/13','v2.00000000000000000000000111/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/14','v2.00000000000000000000000122/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/15','v2.00000000000000000000000068/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/16','v2.00000000000000000000000078/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/17','v2.00000000000000000000000102/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/18','v2.00000000000000000000000109/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/19','v2.00000000000000000000000123/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/2','v2.00000000000000000000000089/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/20','v2.00000000000000000000000097/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/21','v2.00000000000000000000000113/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/22','v2.00000000000000000000000076/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/23','v2.00000000000000000000000090/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/24','v2.00000000000000000000000110/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/25','v2.00000000000000000000000069/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/26','v2.00000000000000000000000065/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/27','v2.00000000000000000000000073/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/28','v2.00000000000000000000000075/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/29','v2.00000000000000000000000114/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/3','v2.00000000000000000000000072/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/30','v2.00000000000000000000000067/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/31','v2.00000000000000000000000100/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/32','v2.00000000000000000000000085/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/33','v2.00000000000000000000000119/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/34','v2.00000000000000000000000121/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/35','v2.00000000000000000000000084/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/36','v2.00000000000000000000000124/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/37','v2.00000000000000000000000066/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/38','v2.00000000000000000000000108/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/39','v2.00000000000000000000000104/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/4','v2.00000000000000000000000092/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/40','v2.00000000000000000000000091/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/41','v2.00000000000000000000000082/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/42','v2.00000000000000000000000107/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/43','v2.00000000000000000000000094/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/44','v2.00000000000000000000000128/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/45','v2.00000000000000000000000086/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/46','v2.00000000000000000000000080/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/47','v2.00000000000000000000000079/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/48','v2.00000000000000000000000096/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/49','v2.00000000000000000000000101/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/5','v2.00000000000000000000000099/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/50','v2.00000000000000000000000093/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/51','v2.00000000000000000000000087/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/52','v2.00000000000000000000000103/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/53','v2.00000000000000000000000125/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/54','v2.00000000000000000000000083/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/55','v2.00000000000000000000000105/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/56','v2.00000000000000000000000112/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/57','v2.00000000000000000000000118/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/58','v2.00000000000000000000000071/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/59','v2.00000000000000000000000126/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/6','v2.00000000000000000000000070/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/60','v2.00000000000000000000000077/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/61','v2.00000000000000000000000127/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/62','v2.00000000000000000000000098/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/63','v2.00000000000000000000000106/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/7','v2.00000000000000000000000088/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/8','v2.00000000000000000000000117/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/trip/9','v2.00000000000000000000000116/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934867725),
('~fleet/export/0','v2.00000000000000000000000209/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/1','v2.00000000000000000000000200/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/10','v2.00000000000000000000000244/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/11','v2.00000000000000000000000198/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/12','v2.00000000000000000000000238/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/13','v2.00000000000000000000000210/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/14','v2.00000000000000000000000234/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/15','v2.00000000000000000000000227/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/16','v2.00000000000000000000000193/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/17','v2.00000000000000000000000245/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/18','v2.00000000000000000000000203/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/19','v2.00000000000000000000000247/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/2','v2.00000000000000000000000248/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/20','v2.00000000000000000000000235/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/21','v2.00000000000000000000000226/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/22','v2.00000000000000000000000219/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/23','v2.00000000000000000000000211/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/24','v2.00000000000000000000000241/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/25','v2.00000000000000000000000242/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/26','v2.00000000000000000000000243/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/27','v2.00000000000000000000000214/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/28','v2.00000000000000000000000251/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/29','v2.00000000000000000000000255/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/3','v2.00000000000000000000000240/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/30','v2.00000000000000000000000222/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/31','v2.00000000000000000000000237/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/32','v2.00000000000000000000000205/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/33','v2.00000000000000000000000246/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/34','v2.00000000000000000000000231/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/35','v2.00000000000000000000000218/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/36','v2.00000000000000000000000194/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/37','v2.00000000000000000000000208/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/38','v2.00000000000000000000000228/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/39','v2.00000000000000000000000195/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/4','v2.00000000000000000000000256/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/40','v2.00000000000000000000000253/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/41','v2.00000000000000000000000250/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/42','v2.00000000000000000000000201/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/43','v2.00000000000000000000000199/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/44','v2.00000000000000000000000223/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/45','v2.00000000000000000000000202/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/46','v2.00000000000000000000000236/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/47','v2.00000000000000000000000254/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/48','v2.00000000000000000000000213/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/49','v2.00000000000000000000000232/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/5','v2.00000000000000000000000207/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/50','v2.00000000000000000000000224/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/51','v2.00000000000000000000000206/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/52','v2.00000000000000000000000249/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/53','v2.00000000000000000000000204/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/54','v2.00000000000000000000000230/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/55','v2.00000000000000000000000197/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/56','v2.00000000000000000000000220/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/57','v2.00000000000000000000000217/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/58','v2.00000000000000000000000212/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/59','v2.00000000000000000000000221/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/6','v2.00000000000000000000000252/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/60','v2.00000000000000000000000233/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/61','v2.00000000000000000000000216/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/62','v2.00000000000000000000000229/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/63','v2.00000000000000000000000239/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/7','v2.00000000000000000000000225/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/8','v2.00000000000000000000000196/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/export/9','v2.00000000000000000000000215/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/0','v2.00000000000000000000000279/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/1','v2.00000000000000000000000274/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/10','v2.00000000000000000000000302/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/11','v2.00000000000000000000000262/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/12','v2.00000000000000000000000270/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/13','v2.00000000000000000000000319/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/14','v2.00000000000000000000000303/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/15','v2.00000000000000000000000265/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/16','v2.00000000000000000000000316/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/17','v2.00000000000000000000000318/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/18','v2.00000000000000000000000308/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/19','v2.00000000000000000000000296/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/2','v2.00000000000000000000000281/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/20','v2.00000000000000000000000297/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/21','v2.00000000000000000000000263/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/22','v2.00000000000000000000000264/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/23','v2.00000000000000000000000266/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/24','v2.00000000000000000000000320/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/25','v2.00000000000000000000000313/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/26','v2.00000000000000000000000288/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/27','v2.00000000000000000000000307/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/28','v2.00000000000000000000000285/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/29','v2.00000000000000000000000291/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/3','v2.00000000000000000000000289/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/30','v2.00000000000000000000000261/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/31','v2.00000000000000000000000286/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/32','v2.00000000000000000000000304/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/33','v2.00000000000000000000000293/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/34','v2.00000000000000000000000309/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/35','v2.00000000000000000000000278/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/36','v2.00000000000000000000000306/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/37','v2.00000000000000000000000315/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/38','v2.00000000000000000000000259/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/39','v2.00000000000000000000000290/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/4','v2.00000000000000000000000300/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/40','v2.00000000000000000000000257/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/41','v2.00000000000000000000000301/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/42','v2.00000000000000000000000277/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/43','v2.00000000000000000000000276/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/44','v2.00000000000000000000000271/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/45','v2.00000000000000000000000283/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/46','v2.00000000000000000000000284/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/47','v2.00000000000000000000000273/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/48','v2.00000000000000000000000260/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/49','v2.00000000000000000000000287/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/5','v2.00000000000000000000000275/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/50','v2.00000000000000000000000267/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/51','v2.00000000000000000000000295/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/52','v2.00000000000000000000000317/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/53','v2.00000000000000000000000310/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/54','v2.00000000000000000000000282/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/55','v2.00000000000000000000000312/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/56','v2.00000000000000000000000258/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/57','v2.00000000000000000000000269/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/58','v2.00000000000000000000000298/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/59','v2.00000000000000000000000272/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/6','v2.00000000000000000000000292/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/60','v2.00000000000000000000000311/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/61','v2.00000000000000000000000299/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/62','v2.00000000000000000000000280/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/63','v2.00000000000000000000000305/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/7','v2.00000000000000000000000268/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/8','v2.00000000000000000000000314/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/mail/9','v2.00000000000000000000000294/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/0','v2.00000000000000000000000134/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/1','v2.00000000000000000000000184/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/10','v2.00000000000000000000000132/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/11','v2.00000000000000000000000172/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/12','v2.00000000000000000000000161/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/13','v2.00000000000000000000000137/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/14','v2.00000000000000000000000133/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/15','v2.00000000000000000000000158/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/16','v2.00000000000000000000000173/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/17','v2.00000000000000000000000149/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/18','v2.00000000000000000000000188/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/19','v2.00000000000000000000000183/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/2','v2.00000000000000000000000168/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/20','v2.00000000000000000000000163/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/21','v2.00000000000000000000000159/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/22','v2.00000000000000000000000141/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/23','v2.00000000000000000000000143/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/24','v2.00000000000000000000000140/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/25','v2.00000000000000000000000130/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/26','v2.00000000000000000000000190/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/27','v2.00000000000000000000000179/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/28','v2.00000000000000000000000138/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/29','v2.00000000000000000000000156/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/3','v2.00000000000000000000000187/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/30','v2.00000000000000000000000160/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/31','v2.00000000000000000000000165/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/32','v2.00000000000000000000000155/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/33','v2.00000000000000000000000150/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/34','v2.00000000000000000000000182/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/35','v2.00000000000000000000000152/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/36','v2.00000000000000000000000129/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/37','v2.00000000000000000000000170/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/38','v2.00000000000000000000000162/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/39','v2.00000000000000000000000185/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/4','v2.00000000000000000000000142/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/40','v2.00000000000000000000000131/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/41','v2.00000000000000000000000174/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/42','v2.00000000000000000000000136/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/43','v2.00000000000000000000000189/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/44','v2.00000000000000000000000169/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/45','v2.00000000000000000000000146/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/46','v2.00000000000000000000000164/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/47','v2.00000000000000000000000171/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/48','v2.00000000000000000000000186/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/49','v2.00000000000000000000000176/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/5','v2.00000000000000000000000181/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/50','v2.00000000000000000000000178/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/51','v2.00000000000000000000000148/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/52','v2.00000000000000000000000144/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/53','v2.00000000000000000000000147/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/54','v2.00000000000000000000000145/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/55','v2.00000000000000000000000154/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/56','v2.00000000000000000000000177/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/57','v2.00000000000000000000000153/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/58','v2.00000000000000000000000167/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/59','v2.00000000000000000000000192/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/6','v2.00000000000000000000000151/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/60','v2.00000000000000000000000166/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/61','v2.00000000000000000000000157/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/62','v2.00000000000000000000000175/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/63','v2.00000000000000000000000180/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/7','v2.00000000000000000000000191/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/8','v2.00000000000000000000000139/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('~fleet/price/9','v2.00000000000000000000000135/v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912934986340),
('fleet/permits/0','v2.3LAWPFFHS3ZYNU3HCDRSDE4BLU@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,1,15000000,1798912935720843);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.WOJYHFGGP6DPP2Z6CJU3HPCOVS+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',1,15000000,1798912934240107,0),
('~fleet/mail','r','v2.FWCKYCTOJHFJ63LZPCU5B6QKGX+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',1,15000000,1798912934402806,0),
('~fleet/trip','r','v2.L74Q4C2TVUS5KEDHWJ6DBH5HTQ+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',1,15000000,1798912934402987,0),
('~fleet/report','r','v2.AAG5KS42FNEMVIK3CGHOYT3G4S+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',1,15000000,1798912934403214,0),
('~fleet/price','r','v2.2R56N4P52OX7YESFFU3L7T75CO+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',1,15000000,1798912934403320,0),
('~fleet/export','r','v2.IKKUGX6OGQ4RGKZMMJQDFV5PHI+a-7-8-3nc5u089pirc0~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',1,15000000,1798912934403419,0);

INSERT INTO quorate_cache VALUES
('~retention','job/price','keep 0 through 0 history 0 unrecorded false',4952512920287877,4952512920287877,0,0,1798912920287877),
('~retention','job/export','keep 0 through 0 history 0 unrecorded false',4952512920638389,4952512920638389,0,0,1798912920638389),
('~retention','job/mail','keep 0 through 0 history 0 unrecorded false',4952512920638430,4952512920638430,0,0,1798912920638430);

INSERT INTO quorate_permits VALUES
('mail','running by group','acme','01a2d790cc91738e9c98b0111c2c8c0c','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798912920721283000}],"limit":1,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798912920721283000}]}',1798913520721283),
('mail','rate per 1s by group','acme','01a2d790cc9126779d7ab62bdb12e5e8','{"next":1798912920681713000,"interval":10000000,"queues":[{"lock":0,"fence":1,"waiting":1,"at":1798912920721713000}]}',1798912920721713),
('mail','running by group','.','01a2d790cf0fb7415858f89d478b846f','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798912921359079000}],"limit":1}',1798913521359079),
('mail','rate per 1s by group','.','01a2d790cf0ffad40b727886b40d7c17','{"next":1798912921319817000,"interval":10000000}',1798912921359817);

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
