-- Written at 2027-01-01T10:22:47Z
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
('price/1','price',1,'01a2d0c5ff97f3d37691843c0ea5fe69','',1798798966679912,1798798966679912,'DONE',1,'["done","",""]','{"id":"price/1","definition_id":"price","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798966308,"began":1798798966679,"took":41,"by":"vm:25202","input":{"$value":3}}},"context":{"$value":"3 euros"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798966.6798165,"finished_at":1798798966.6798763}'),
('periodic/report','report',1,'01a2d0c5ffa10a7785fdbbf8c374867f','',1798798966689315,1798798966689315,'RUNNING',1,'','{"id":"periodic/report","definition_id":"report","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"cron:tick":{"expr":"@every 1m","tick":"2027-01-01T10:23:00Z","key":"42ab59fe333875d90ea5e5ed03d47ed8"},"quorate_reusable":true},"context":{},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798966.6880555}'),
('parent','trip',3,'01a2d0c5ffc63dadec9f68b2297e140c','01a2d0c5ffbbc8a8e83bb714ffc039f2',1798798966709933,1798798966709933,'RUNNING',3,'["","/mail;is=awaiting;since=1798798966;v=3",""]','{"id":"parent","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/mail;is=awaiting;since=1798798966;v=3","history":{"quorate_workflow":{"start":"01a2d0c5ffaf67acf52dbe9760c2163e","entries":4,"awaits":["6ebfdaa68645320aba76a052e6f99894"],"build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798966709802,"ended":1798798966709803,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798966709870,"ended":1798798966715077,"attempts":1,"value":"a017ce1b7984b622564616b04489a844/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798966715150,"ended":1798798966726110,"attempts":1,"value":"a017ce1b7984b622564616b04489a844/book#2"},"3":{"name":"mail","kind":"child","state":"running","began":1798798966726174,"child":"6ebfdaa68645320aba76a052e6f99894","digest":"p4nmoguv6w3o"}},"running_children":1,"awaits:mail":true},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"6ebfdaa68645320aba76a052e6f99894":{"root_path":"mail","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798798966.7096984}'),
('sleeping','trip',3,'01a2d0c5ffc910be1506183a5e4439c2','01a2d0c5ffbb90265e0c1d6f8cf17300',1798798966706854,1798798966706854,'RUNNING',3,'["","/rest;is=sleeping;since=1798798966;v=3",""]','{"id":"sleeping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/rest;is=sleeping;since=1798798966;v=3","history":{"quorate_workflow":{"start":"01a2d0c5ffa38c0422c108e578f7a298","entries":4,"wake":1798799026728703,"build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798966706745,"ended":1798798966706746,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798966706802,"ended":1798798966715295,"attempts":1,"value":"a26d94f48de99b6a414e6151c7f229a6/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798966715359,"ended":1798798966728546,"attempts":1,"value":"a26d94f48de99b6a414e6151c7f229a6/book#2"},"3":{"name":"rest","kind":"sleep","state":"waiting","began":1798798966728701,"due":1798799026728703}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798966.7066483}'),
('compensating','trip',5,'01a2d0c6000ab33de58cc05d31f6f48a','01a2d0c5fff5c5ad0f0fb61a0a192325',1798798966727972,1798798966727972,'RUNNING',5,'["","/hotel%23undo;is=running;since=1798798966;v=5",""]','{"id":"compensating","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/hotel%23undo;is=running;since=1798798966;v=5","history":{"quorate_workflow":{"start":"01a2d0c5ffbbb2ed6afa4d126c4d2d5e","entries":7,"failure":{"text":"step \"pay\": declined","causes":["declined"],"typed":[{"type":"*github.com/quorate/quorate/actor/fleet/flow.StepError","value":{"Step":"pay","Attempts":1,"Err":null},"wrapped":{"Err":{"text":"declined"}}}]},"build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798966727804,"ended":1798798966727806,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798966727870,"ended":1798798966735648,"attempts":1,"value":"6a0fc0eea64192e682e7d6e41b6f6c6c/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798966735708,"ended":1798798966751796,"attempts":1,"value":"6a0fc0eea64192e682e7d6e41b6f6c6c/book#2"},"3":{"name":"flight#undo","kind":"undo","state":"waiting","began":1798798966751954},"6":{"name":"pay","kind":"step","state":"failed","began":1798798966754587,"ended":1798798966764075,"attempts":1,"error":{"text":"declined"}},"4":{"name":"hotel#undo","kind":"undo","state":"running","began":1798798966794685},"5":{"name":"car#undo","kind":"undo","state":"done","began":1798798966765654,"ended":1798798966794665,"attempts":1}}},"context":{},"processed_events":0,"version":5,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798966.7277403}'),
('stepping','trip',3,'01a2d0c5ffdf4f9edd0e1ef9bd4c2a50','01a2d0c5ffcfe2de4cff1823a7bdf699',1798798966721893,1798798966721893,'RUNNING',3,'["","/pay;is=running;since=1798798966;v=3",""]','{"id":"stepping","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pay;is=running;since=1798798966;v=3","history":{"quorate_workflow":{"start":"01a2d0c5ffb5494f1d53f38543c3f973","entries":4,"build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798966721734,"ended":1798798966721735,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798966721810,"ended":1798798966735827,"attempts":1,"value":"3031b581ed38b548930d334a8dc8f5c2/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798966735858,"ended":1798798966751613,"attempts":1,"value":"3031b581ed38b548930d334a8dc8f5c2/book#2"},"3":{"name":"pay","kind":"step","state":"running","began":1798798966751674}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798966.7216008}'),
('parked','trip',4,'01a2d0c600169eec40eb333fc66f8f84','01a2d0c5ffffb376c89936f5f4fb9fb2',1798798966751068,1798798966806343,'SUSPENDED',4,'["","/;is=running;since=1798798966;v=3","","an event was parked: panic: a bug"]','{"id":"parked","definition_id":"trip","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: panic: a bug","active_path":"/;is=running;since=1798798966;v=3","history":{"quorate_workflow":{"start":"01a2d0c5ffc5d0a8de3824be0936f4ad","entries":3,"build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798966750948,"ended":1798798966750949,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798966751010,"ended":1798798966763943,"attempts":1,"value":"b82ffb5ee4dc6f3539131cc456d51287/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798966764004,"ended":1798798966783444,"attempts":1,"value":"b82ffb5ee4dc6f3539131cc456d51287/book#2"}},"halted_by":"01a2d0c5ffc5d0a8de3824be0936f4ad","run_parked_by":"01a2d0c5ffc5d0a8de3824be0936f4ad"},"context":{},"processed_events":0,"version":4,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798966.7508597}'),
('long','trip',41,'01a2d0c600a081df0dda3bd4f3b25d34','01a2d0c6009c2d76458cad4c90cdf414',1798798966756843,1798798966756843,'RUNNING',41,'["","/go%20on;is=receiving;since=1798798966;v=41",""]','{"id":"long","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798966;v=41","history":{"quorate_workflow":{"start":"01a2d0c5ffcf260556f40f7f55f5fae0","entries":42,"wake":4952398966942241,"stamp":"9c42222d3485353932d55093d1a6cd90","mail":"none","build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"37":{"name":"book#37","kind":"step","state":"done","began":1798798966934061,"ended":1798798966936146,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#37"},"38":{"name":"book#38","kind":"step","state":"done","began":1798798966936192,"ended":1798798966938042,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#38"},"39":{"name":"book#39","kind":"step","state":"done","began":1798798966938097,"ended":1798798966940122,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#39"},"40":{"name":"book#40","kind":"step","state":"done","began":1798798966940178,"ended":1798798966942181,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#40"},"41":{"name":"go on","kind":"receive","state":"waiting","began":1798798966942237,"due":4952398966942241}}},"context":{},"processed_events":0,"version":41,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798966.756411}'),
('waiting','trip',3,'01a2d0c60018a48d3ad4fb5ec145c52e','01a2d0c6000b3840f785acab161dd638',1798798966779647,1798798966779647,'RUNNING',3,'["","/go%20on;is=receiving;since=1798798966;v=3",""]','{"id":"waiting","definition_id":"trip","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798966;v=3","history":{"quorate_callers":{"quorate_caller:01a2d0c5ffdee22f9c378ce2c20fac75":1798799566779},"quorate_workflow":{"start":"01a2d0c5ffdee22f9c378ce2c20fac75","entries":4,"wake":4952398966806854,"mail":"none","build":"1y4okvw.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798966779549,"ended":1798798966779550,"value":2},"1":{"name":"book","kind":"step","state":"done","began":1798798966779599,"ended":1798798966794904,"attempts":1,"value":"dc08144ca8c02dea0e96dc1890068689/book"},"2":{"name":"book#2","kind":"step","state":"done","began":1798798966794971,"ended":1798798966806807,"attempts":1,"value":"dc08144ca8c02dea0e96dc1890068689/book#2"},"3":{"name":"go on","kind":"receive","state":"waiting","began":1798798966806851,"due":4952398966806854}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798966.7794104}');

INSERT INTO quorate_inbox VALUES
(3,'export','export/1',1078171841343,0,NULL,'{"id":"01a2d0c5ff9bd7494baf8a3714b5a02f","kind":"start","created_time":"2027-01-01T10:22:46.683844127Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,3,0,NULL,0,NULL,0),
(4,'report','periodic/report',110514989831,1798798980000,'tick','{"id":"42ab59fe333875d90ea5e5ed03d47ed8","kind":"timer:tick","created_time":"2027-01-01T10:22:46.689196353Z","received_time":null,"data":{},"meta":{"cron_tick":"2027-01-01T10:23:00Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(7,'trip','stepping',483522767411,0,NULL,'{"id":"01a2d0c5ffb5494f1d53f38543c3f973","kind":"start","created_time":"2027-01-01T10:22:46.70906467Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'trip','compensating',483522767405,0,NULL,'{"id":"01a2d0c5ffbbb2ed6afa4d126c4d2d5e","kind":"start","created_time":"2027-01-01T10:22:46.715435236Z","received_time":null,"data":{"$value":2}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(9,'trip','parked',483522767376,0,NULL,'{"id":"01a2d0c5ffc5d0a8de3824be0936f4ad","kind":"start","created_time":"2027-01-01T10:22:46.72596537Z","received_time":null,"data":{"$value":2}}',1,0,1,'panic: a bug
goroutine 12114 [running]:
runtime/debug.Stack()
	runtime/debug/stack.go:26 +0x5e
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely.func1()
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:110 +0x45
panic({0x11506e0?, 0x140a720?})
	runtime/panic.go:860 +0x13a
github.com/quorate/quorate/internal/testing/compat_test.(*service).trip(0x331b6fb580c0, 0x331b6f32efc0, 0x2)
	github.com/quorate/quorate/internal/testing/compat/runs_test.go:134 +0x5e5
github.com/quorate/quorate/actor/fleet/flow.Define[...].func2(0x331b6ea8b808)
	github.com/quorate/quorate/actor/fleet/flow/flow.go:68 +0xad
github.com/quorate/quorate/actor/fleet/flow.(*Run).call.func2()
	github.com/quorate/quorate/actor/fleet/flow/run.go:166 +0x42
github.com/quorate/quorate/actor/fleet/internal/rules/fault.Safely(0x141e260?)
	github.com/quorate/quorate/actor/fleet/internal/rules/fault/fault.go:116 +0x51
github.com/quorate/quorate/actor/fleet/flow.(*Run).call(0x331b6f32efc0)
	github.com/quorate/quorate/actor/fleet/flow/run.go:165 +0xa5
created by github.com/quorate/quorate/actor/fleet/flow.(*machine).start in goroutine 12061
	github.com/quorate/quorate/actor/fleet/flow/run.go:142 +0x367
',0,0,0,0,0,'',25,'',1798798966811),
(10,'mail','6ebfdaa68645320aba76a052e6f99894',1016043220535,0,NULL,'{"id":"6ebfdaa68645320aba76a052e6f99894","kind":"start","created_time":"2027-01-01T10:22:46.726213557Z","received_time":null,"data":{"$value":1},"meta":{"parent":{"Definition":"trip","ID":"parent"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(12,'trip','sleeping',483522767360,1798799026729,'workflow','{"id":"798b54b9aec4f4bf0f80fef913fec5f7","kind":"timer:workflow","created_time":"2027-01-01T10:22:46.728766157Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(14,'mail','acme/1',1016043220515,0,NULL,'{"id":"01a2d0c5ffde7da9ffb916c05b729f40","kind":"start","created_time":"2027-01-01T10:22:46.750762037Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(15,'mail','acme/2',1016043220534,0,NULL,'{"id":"01a2d0c5ffeb2ef4424b1021805afffe","kind":"start","created_time":"2027-01-01T10:22:46.76381167Z","received_time":null,"data":{"$value":0}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'trip','waiting',483522767400,4952398966807,'workflow','{"id":"913f5ebfe65528fbe63646ea85f38bb8","kind":"timer:workflow","created_time":"2027-01-01T10:22:46.807828111Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(17,'trip','long',483522767379,4952398966943,'workflow','{"id":"c447be631d52d023bcc50406e1f4f3a8","kind":"timer:workflow","created_time":"2027-01-01T10:22:46.94422059Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_checkpoints VALUES
('export/1',3,'file',0,1798798966694832,13,'"outage=true"'),
('export/1',3,'page',1,1798798966703878,1,'7');

INSERT INTO quorate_journal VALUES
('long',0,'{"name":"","kind":"input","state":"done","began":1798798966756580,"ended":1798798966756581,"value":40}'),
('long',1,'{"name":"book","kind":"step","state":"done","began":1798798966756740,"ended":1798798966783193,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book"}'),
('long',2,'{"name":"book#2","kind":"step","state":"done","began":1798798966783258,"ended":1798798966797858,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#2"}'),
('long',3,'{"name":"book#3","kind":"step","state":"done","began":1798798966797917,"ended":1798798966811540,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#3"}'),
('long',4,'{"name":"book#4","kind":"step","state":"done","began":1798798966811603,"ended":1798798966819447,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#4"}'),
('long',5,'{"name":"book#5","kind":"step","state":"done","began":1798798966819513,"ended":1798798966824078,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#5"}'),
('long',6,'{"name":"book#6","kind":"step","state":"done","began":1798798966824150,"ended":1798798966826189,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#6"}'),
('long',7,'{"name":"book#7","kind":"step","state":"done","began":1798798966826238,"ended":1798798966837296,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#7"}'),
('long',8,'{"name":"book#8","kind":"step","state":"done","began":1798798966837389,"ended":1798798966839895,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#8"}'),
('long',9,'{"name":"book#9","kind":"step","state":"done","began":1798798966840754,"ended":1798798966843956,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#9"}'),
('long',10,'{"name":"book#10","kind":"step","state":"done","began":1798798966844605,"ended":1798798966846542,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#10"}'),
('long',11,'{"name":"book#11","kind":"step","state":"done","began":1798798966846607,"ended":1798798966848498,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#11"}'),
('long',12,'{"name":"book#12","kind":"step","state":"done","began":1798798966848555,"ended":1798798966861188,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#12"}'),
('long',13,'{"name":"book#13","kind":"step","state":"done","began":1798798966861260,"ended":1798798966863484,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#13"}'),
('long',14,'{"name":"book#14","kind":"step","state":"done","began":1798798966863547,"ended":1798798966867296,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#14"}'),
('long',15,'{"name":"book#15","kind":"step","state":"done","began":1798798966867386,"ended":1798798966871766,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#15"}'),
('long',16,'{"name":"book#16","kind":"step","state":"done","began":1798798966871901,"ended":1798798966876979,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#16"}'),
('long',17,'{"name":"book#17","kind":"step","state":"done","began":1798798966877058,"ended":1798798966881923,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#17"}'),
('long',18,'{"name":"book#18","kind":"step","state":"done","began":1798798966881989,"ended":1798798966884778,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#18"}'),
('long',19,'{"name":"book#19","kind":"step","state":"done","began":1798798966884882,"ended":1798798966889606,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#19"}'),
('long',20,'{"name":"book#20","kind":"step","state":"done","began":1798798966889744,"ended":1798798966894885,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#20"}'),
('long',21,'{"name":"book#21","kind":"step","state":"done","began":1798798966894956,"ended":1798798966897629,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#21"}'),
('long',22,'{"name":"book#22","kind":"step","state":"done","began":1798798966897699,"ended":1798798966900175,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#22"}'),
('long',23,'{"name":"book#23","kind":"step","state":"done","began":1798798966900250,"ended":1798798966902532,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#23"}'),
('long',24,'{"name":"book#24","kind":"step","state":"done","began":1798798966902639,"ended":1798798966905418,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#24"}'),
('long',25,'{"name":"book#25","kind":"step","state":"done","began":1798798966905484,"ended":1798798966908129,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#25"}'),
('long',26,'{"name":"book#26","kind":"step","state":"done","began":1798798966908194,"ended":1798798966911082,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#26"}'),
('long',27,'{"name":"book#27","kind":"step","state":"done","began":1798798966911147,"ended":1798798966914139,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#27"}'),
('long',28,'{"name":"book#28","kind":"step","state":"done","began":1798798966914206,"ended":1798798966916017,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#28"}'),
('long',29,'{"name":"book#29","kind":"step","state":"done","began":1798798966916082,"ended":1798798966917889,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#29"}'),
('long',30,'{"name":"book#30","kind":"step","state":"done","began":1798798966917951,"ended":1798798966920419,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#30"}'),
('long',31,'{"name":"book#31","kind":"step","state":"done","began":1798798966920481,"ended":1798798966922545,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#31"}'),
('long',32,'{"name":"book#32","kind":"step","state":"done","began":1798798966922599,"ended":1798798966924551,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#32"}'),
('long',33,'{"name":"book#33","kind":"step","state":"done","began":1798798966924644,"ended":1798798966927771,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#33"}'),
('long',34,'{"name":"book#34","kind":"step","state":"done","began":1798798966927833,"ended":1798798966929933,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#34"}'),
('long',35,'{"name":"book#35","kind":"step","state":"done","began":1798798966929995,"ended":1798798966932092,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#35"}'),
('long',36,'{"name":"book#36","kind":"step","state":"done","began":1798798966932156,"ended":1798798966934003,"attempts":1,"value":"6dfacf5e4242d7ed0c7f7edce97ac71b/book#36"}'),
('long',37,'{"name":"book#37","kind":"step","state":"running","began":1798798966934061}');

INSERT INTO quorate_replies VALUES
('price/1','1df08068f11811e0db3536b89b4f21e1',1798885366309,'{"value":"3 euros"}');

INSERT INTO quorate_labels VALUES
('parked','.error','an event was parked: panic: a bug');

INSERT INTO quorate_sent VALUES
('01a2d0c5fe246744fb5c2b082f5428d68a93'),
('01a2d0c5fe246744fb5c395ceca45759c87b'),
('01a2d0c5fe246744fb5c80ab9af3a8524871'),
('01a2d0c5fe246744fb5c85e9ccc6b08f3da2'),
('01a2d0c5fe246744fb5c8ce3c2133378c2f9'),
('01a2d0c5fe246744fb5ca2c06da219832a34'),
('01a2d0c5fe246744fb5caa9383196d8ddfb3'),
('01a2d0c5fe246744fb5ccfc95b0cf81ca5d2'),
('01a2d0c5fe246744fb5ce51d4f8a0c43cc39'),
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
('store 01a2d0c5fe45d7c58aea4591cbd12a86',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/trip/0','v2.BFKTLAWSR2SE5JTEABCMXSTN7H/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/1','v2.7YZXBEU3G7MQW3OBRPWQEBHNNO/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/10','v2.GIS3DAHWMXPRIWODSZOCUUJ22L/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/11','v2.B5KAP3XTBHQB6AAVNSXSTYF22G/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/12','v2.EOCCFQ6WJPFNK2L2H45VDICHHQ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/13','v2.JLQXDB2CSUL7GR5C4LDGMXZ6CE/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/14','v2.B7EWFJMXPBE43DRM3RXIWJYHTT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/15','v2.4CQHUNIYUVQTG24PS66N5ZTL6A/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/16','v2.EIPT52WAKWF6FXCJ4TNBYG7WV4/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/17','v2.ZG62RU23CD67BCTI2I7TXSYXAH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/18','v2.W6AHEOZQV7TVDHKBUJA7DBFJU3/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/19','v2.DCUSSJY3FKBHHXGIJ7B2OKPSYK/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/2','v2.R7Z6QWMABU4MFKDAJVFDNYYMWE/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/20','v2.6OSSQHCRTD7O4PLDXTHUZHK7MO/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/21','v2.MPZJW6CS65YNQOMSPFLB3DVOJT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/22','v2.WDFAAJDCUQCQNLPOUYPSFMN5OZ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/23','v2.E4UJQHLKNIABYUOV3OFLWATKUY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/24','v2.FYYU564ZAWBN6K3KR3GKQ3XDHO/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/25','v2.GXI2KTK3IPKJ4XOMG4EJG5QCM3/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/26','v2.6ZW4MH6JNWVIB7I5M7YX2XZ4DP/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/27','v2.B3ARDNPNBRCVLEAXSERH3OLF2A/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/28','v2.F5PCE4HDMERJOY45ZERYRUGQSX/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/29','v2.EZ5LOD5UZXTBJZWSDSTUXOIVCW/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/3','v2.ARVXEPFAQVWE32IQTMU4TV2BMY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/30','v2.BLTXVXHJXLV5F3VGWWL6TLXJ6F/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/31','v2.VT72B7RUJHJZOKUSK3OCY5AB2Z/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/32','v2.6AQZYLDJO2GC42MQRYOTCWOSKS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/33','v2.RBWMWXR4ONE3IH73EINZ3IBFHL/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/34','v2.TP6CBXKYGN5YHLKBMKCGEQRKIJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/35','v2.UEPWBPR6SYELNP4EN2WGSMTRER/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/36','v2.C5MBTOFWIEJRPU2FCRO3EKW324/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/37','v2.52Q3CJHOCNRE2EXRL5S3R32HOE/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/38','v2.4K5VUET2U7D47GYCYAJPUCPDAM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/39','v2.CIABRALZOJA23HUI3C2BKB46FD/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/4','v2.D4R4APBAO5ALTBUL7XV5MMUXKS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/40','v2.FULILYU2Q4DAYLTRAS4CSLB7JI/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/41','v2.YU7TYQ4YPBYDKLWWFJ2HOVHCG7/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/42','v2.CPYIWPEF4GQH3ETBAAPAQDRHEZ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/43','v2.QH6OP47KRJZHMOW6X26RHJWZBB/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/44','v2.U32QISNNZZLNLZ5WP4AF3SBGMQ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/45','v2.EX6WQVSCFDQXCKPVNMWKVQNT6Q/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/46','v2.3BQONIHEUEWN5F6ABXOA3EKC3Z/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/47','v2.5KXTPIWXWLEQP44PFYAOIWPILS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/48','v2.5MYEXVQZCMREGUPMUMOPIE2SI4/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/49','v2.VPUHQXCINRGAJ5FTIT53BBTXSB/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/5','v2.67YABW2HATXO67BDHZULOTSI2Z/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/50','v2.MZJOR2HZTHSEO7Y636QAUIVL3L/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/51','v2.2LVFJFQGLASSLAFZK254KHBVPI/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/52','v2.B2R75AZ2DETPJRE4FW2W6ZEPVE/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/53','v2.WMNPFPOUVG75FS3J3O7CRUU47G/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/54','v2.3QEONJ4EAJWRJIC5O4FKGYFLUD/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/55','v2.62ZHJWHWGDAOFLS7HY5DU2QYIO/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/56','v2.V5JGMV7IFQKBLASF76NZLU7ZEH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/57','v2.QVHCAKW7GSQEAA7MFS7SCRNS3W/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/58','v2.TBEDX6FBCJCXZVMNNKKDXG36ES/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/59','v2.7IHMALNWX3FTVP77TI2TBOWGFC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/6','v2.R7NZTZHQVTWPNEPT43YNHBYMDA/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/60','v2.SOTCQTTHZUK6WTINBV7AIGVEVA/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/61','v2.P5L7OW6X4MX633HZK2C5J5EB4H/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/62','v2.XEYQDEW5M3C5JDLHBBQMLUQCAX/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/63','v2.EP42NBZRH65Y65WJSAUQRP3XAX/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/7','v2.RTMDXVGH373NHQDN2N7SAWV2SK/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/8','v2.RKZ4JWOB2PPLASYNRVBXWG5V7J/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/trip/9','v2.WS53S2JQOO6ODVPVDKZQY57YB7/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981387170),
('~fleet/export/0','v2.PLKEH54EYNFDOXGVFIMVC5OJ7L/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/1','v2.SPPSYD7RRAOTWMJBFIAZMYE7U5/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/12','v2.O4XQHXNKJLTI74KDNY6RHHVJNA/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/13','v2.RWSPPPKMGXY4XC3KG3AH3W3DDC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/15','v2.JF3OQ4WJFI527GTZAZMKEV3ZJV/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/16','v2.GJPI5KBYSUCJDKUPWM6TQQTOVX/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/18','v2.QOOD4TD6S46KEKMVVHSR5BZIQY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/24','v2.VOIS4ZD2WN4DUISZOPUUADW7CC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/28','v2.NTPGFUURWCWGXYQHBABTAB3445/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/35','v2.6UCZLOAQ4IAAIGH4HQ2QVGMCFM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/39','v2.JP4RHKZHWB626SG7YLY2T7ETZT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/41','v2.KDOOBBC6CQM4D2ZCHMLH2PGMYW/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/43','v2.QNQQAQ4JLDQF7NZIZOCUBHBZ6B/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/44','v2.HOWWL4CKWTRHPHYDAPYV6LU3UC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/48','v2.MJ66KD6X3QCYOLTOHMHEYQ63EH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/49','v2.M2N4KDG74EID6OWU747AOQMK7X/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/53','v2.EAC7JF7JI7LCKLTFE5EGTDTTLY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/54','v2.VLO3Q66LTLHO7LSWMLL3XQQHFI/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/57','v2.RK66HZZYM3R2QJS7CJCFT6RRDL/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/export/61','v2.SZFY7SJ4HK6AXAQFO4SMLASXXM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/mail/1','v2.D4NHAEQDT5DXJ6Z34JC4UFB3EM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/0','v2.FIS64PX7YWJ6P3HQOJNOGWUWBP/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/10','v2.H6RGGHTR2OGVTLFGKF2PDMJ2JM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/12','v2.DLZVETTJ2DXTYFPRZWZUREYYSO/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/13','v2.E46DLI66LXKGAVCKXUVP5K7H3Q/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/14','v2.BQ2ULPG4MEAV4FZJ2TJ4EFEI4W/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/19','v2.VGNKU6SY3PRK6UWGQX3RT6I3LU/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/21','v2.Z5VQKKQEROJMBDDEU7NP5NSSMQ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/22','v2.UO4QPNFE7OUXXR2HFBWKBCC4EC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/23','v2.3S3UKQ4ASZRPI62B2DAVHFOMXU/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/28','v2.JRGU3Z754RODORKIX6TM4MGVXH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/30','v2.OVUOUQQPOVN5VMZE5Z62O46OOI/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/33','v2.PHZWHMAZVTIEFSGKNPQDR3IJ7L/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/35','v2.4IOR22ABFFGCSW3XFXNNMU54KD/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/36','v2.YXK3PDFHWFLHRA74AG3DG2L7JW/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/39','v2.XMVBEDQHBOZCUSLJPQYDY7DVD6/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/41','v2.YE2I2Q7IJ23GT5NBDGK2P5XSCW/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/42','v2.3MYSYIXFB2ORLPFO24FCPX64FB/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/45','v2.76W2Q7RT3BOGQH4Q4VWG66OW34/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/48','v2.3EKE7WRMW4NMPBJEUBDYFOEV5K/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/5','v2.MGCGTTGCPMNIBNHMUIDWGK2I2R/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/55','v2.UXMCMWGIIBT32Q74NJBX6U6Y4U/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/57','v2.GKS6AMFFCRDDVMLPWABPK5RVDK/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/59','v2.74KAOCASNGBKPKLBCFS4XO3A7G/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/6','v2.XE3DSVKS2G7ZKETLHZXS2OHK73/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/60','v2.UPDHOFAQM7SN2S5MQ6C3KSWB7C/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/8','v2.WDUMX4RPVD5PLCBLGUVRUIPLV2/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/report/9','v2.GC4WQRWF6QYWINVH4U4N46CUEZ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981395749),
('~fleet/mail/0','v2.K3Y3NVT3AOZJPRRAZXFVJZK2IH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/10','v2.RKMP34XUUPG4KL5TD6MBWSTIUV/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/11','v2.46I3AJ7RDEOT6KS3P5JFULMWRS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/12','v2.MGJFVC6PH4BIGZXBCZ2DPB6NSZ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/13','v2.4KNTV3V4HFQNFVKOSRGOZREXCN/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/14','v2.DUAJ3FIKQJEK766WF3ESFG5JGL/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/15','v2.Y4HPMKVBDK3RQRNQOUV7ENN3MS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/16','v2.FSZZHGL2AK7G47VPB3JDQZ6WD4/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/17','v2.5R54OHIAEDIGACFMKCDZ2NEC4U/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/18','v2.G6CB6RIY6NMZCCPN42VYWIGS6G/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/19','v2.4SUMY7PN6GHZ24CJMEYNJ6D7SH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/2','v2.MYWMXF452LZG6CIZPVYWO2BO5V/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/20','v2.BG2VLHBXMT7U2LX54FGPS22XH4/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/21','v2.JDJVFW7S5VD6DEEBDM4R5WBE4J/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/22','v2.X7K3EQW6PTKQVXKTX2TDM4DVOT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/23','v2.YSTFLV3XV4LPGE3QDHHNW5VSEF/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/24','v2.3HAJFCWFMD7OYVTMWHHMW2XOWJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/25','v2.ZPGM6PTEU2IDUW6TSLVTXLVPBU/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/26','v2.WTR3XWZ7234SKA6THCSAIFBKIH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/27','v2.D6U7CV3OUCDOFKD4AP2WIY5FLP/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/28','v2.KL2KT3INDKR7DKEJU2TFV3OSWO/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/29','v2.63T6AMRIRSXGYBX4QCBWJHOS7N/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/3','v2.5GMZGEX2GJLTCL7EGJERWB6DFG/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/30','v2.MKXIB3PQWVHAZJNLW3NOD4EE2F/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/31','v2.IBRAX7AXEHDCGFARGXZ4B4INE5/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/32','v2.PZPEJGQJNJDTLE7VAJ7VYJVGDH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/33','v2.DWBHO5SXZO2YD4J4YLL5QL46II/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/34','v2.GN7KTG22FNHG7G6Y77ZTJT5F4L/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/35','v2.WQRHUSOO6SZ3Q7QSLTG2EFMJ52/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/36','v2.5ZO5QC5DJX6V2EOPCV45UQ353V/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/37','v2.KR2ORVYGLP4RNFMFISU5HINLNJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/38','v2.BKT4AXCSFAOVN6FB252CKUGFST/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/39','v2.VQESNXKP7QTHUPUPQVCUOV4PSU/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/4','v2.KJDCNN6LVMI6S56BZ37ZTUNDU2/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/40','v2.6KECJXBJVJHOPWL3XBCFNA4TMZ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/41','v2.YDAVF37FUUTQQOJH7EK4KFO5KJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/42','v2.MTW36Q4KSHC6O4SNKC2ZOUIBSM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/43','v2.JA6WPEOQIECAVNH6TAGX27WRES/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/44','v2.WQM6SB3PGIXKS4HBPP6NR2624G/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/45','v2.OKLHV3MN6AGAKJKQEUPY5RNAOG/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/46','v2.EAL7EZSJ7KZHEFKNCEELSGLVDH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/47','v2.B5JKVJEZ3IL5LB3P2REKR6I5XJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/48','v2.GN5GRAYYMSWWOKN5BUCRM3DVX4/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/49','v2.GRVECIUZCQ32VAF4EB3ZJI7WZ4/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/5','v2.4W5LEUYNDDBM6462AIDNDLEFFT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/50','v2.KWITYARZVDM6PFYXFFTEZGTIKC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/51','v2.B5UPWFLC4C6XBIEAD2CM6QRV7P/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/52','v2.ZWDKXB3YSJNGOYCDWCQASNOKOY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/53','v2.HFTYU6C5R2CGYITB3U2YTINCJV/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/54','v2.UVIX2J2Z4X6QTH6EZ6YBXH3YFD/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/55','v2.DRMZK5BYYGXYLYB25S6FOVIW7S/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/56','v2.JDTXSFETQTD7LZXQWMZJNNOKEU/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/57','v2.CUXSJITE3XXLHXOIWMQKJXP4KH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/58','v2.J3M7W7SWKQQQBGVRWPWPLDXJQM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/59','v2.V2BB6YWWF22RQSPSNPZL4YXOUB/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/6','v2.Z4MSTCJNBUI4NFCMMLTVTYVCLB/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/60','v2.LEEYY5B46UYRIYOQ4GG6RC73IJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/61','v2.XJYCPPURKXLUJBSHCO6ZS7JHNO/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/62','v2.IKJZQBLSIDW7XSOD2KV745GHNX/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/63','v2.KKF3JJFEESGZ3OBXHYQNRS6GQZ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/7','v2.6LJUNC2HSU7CEONAJJK6GAPQXG/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/8','v2.5KINRGDSSSO3WZFUSLFPY6A6UB/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/mail/9','v2.6KCVEPVBW3ET32LJGONFQM3SXT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/1','v2.GOIQK45OLJOCEDTFO5X7QM4ACM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/11','v2.WPKK5N4QYJBRT5YW5NQOFXNXOQ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/15','v2.N7YYBBHD4UPD56FNLPN4M3OZCD/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/21','v2.NT7VVCDLZWR2CZGQNYN6G4ILDL/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/23','v2.CG6C2XDR756PMTWVJ7DOEZB3PJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/27','v2.QXKIHRNCY7MJSEQNTDHEE4JWA5/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/3','v2.XJ2YBPVHHWVEJ2JKPFYQZX5UWT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/31','v2.XQVIMZS2W4L2ZV4O565JJXBNE6/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/32','v2.2JK3F2BFNLMJUX63NQCJJAUVZC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/4','v2.77CE4QN6R6VIHWKLKCL3D22AJF/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/40','v2.N3Z35TLCEHOJJTC4BBRRDLO22W/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/42','v2.LADFF7BI6QTN6LE7XDPVKIXMLI/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/44','v2.OKHDTRXUUPRPZJT7RVBILI2EIA/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/52','v2.QNWQ6N2MMB56ZPFHQVWAA4ZZIB/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/6','v2.MASBM4O7X6VPVXWD473RDPI4GA/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/61','v2.OZTXLGBRDC3E4HCDPKV7F4YOIJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/63','v2.Y3GAVO64FVO6KFGGZVLG6REZMA/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/7','v2.42YLY6DDEO4SZYRPDY5PNL7COD/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/price/8','v2.JMIYQLL3C6SHUBZT7HOZR6RKA2/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/1','v2.4J7PVJ3U6RXT636MMXKYZBR7JJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/11','v2.OYTEIAIEJE4BQGE3CQDHCFMLGW/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/15','v2.34OABIWIHCS2KD2M2ZTRO3K57Y/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/16','v2.H46WDZC3KBKGVFCGSXVHQNZWPF/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/17','v2.OM36SMRHJKGOBM4JTIG4QL4ERL/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/18','v2.YVOP5MPCEM2K2KWYTGXAKSKYZY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/2','v2.CHDEMO63GFYCS5PVE275A4IZTV/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/20','v2.5XMBKV6PJIXN4MPLWISAYYINIY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/24','v2.IARN7JNVC36OEVZD73TLWXSZWR/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/25','v2.TKZUYH3YE5OA25S7K44BGNK3JE/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/26','v2.6LGXJVUUZ24UWEZKPTVYZB76T4/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/27','v2.XUSSIQTMX43WKH4NMXDEZIGM2E/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/29','v2.BS4WGM4L7EQ4YAZC6KCJUNO2JV/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/3','v2.YHVLR6F46C6TZUYMSPUKZSN24D/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/31','v2.K4JC5AR73DESAVJ6WPIR5O35UT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/32','v2.5NABLLZ6GM6SM3MDWB7N5CTBKU/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/34','v2.MQGLSMCYIE3R5FV65TR2VXANWK/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/37','v2.Z4H2A2UA4Z63QMK527NM4AXSWR/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/38','v2.FESQPKO4VKOWKPZ5X3KE2UOIFV/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/4','v2.FHNRGMC6DVWVCDIS3K5SDGXRAH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/40','v2.R7PIJDLCVAZPG3XPUJTZD5CFUP/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/43','v2.5D4AW5VFV4UM3WUG7VEPIPAKJC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/44','v2.7JGGUEG6GEM4BDC3BFCIY2WAJG/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/46','v2.IJTSCEWEPLHXKQTBYQIAF4YSPX/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/47','v2.B6S75LS6CGM2CMDHSEGHK7EJ52/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/49','v2.XBX42ANMVWM5PCS35QLLF35QDR/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/50','v2.CIFRD7S7DBHZXKMEXGQJ2QDY4A/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/51','v2.42ZHNC7RQJZCINQXUSQGMLSDAT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/52','v2.M4NAG3EZOLGJGC2PRL67OJGMJ6/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/53','v2.7HFJPGPIBINYOAT6BMNYGEPAIA/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/54','v2.ZMGHMLKODV2LN3KJQZLFU7RXHN/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/56','v2.ZJGXPV5MXCRVAJVXX645ODZUK3/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/58','v2.QN5HCVMYXMSG2K3RN4GBZV2X55/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/61','v2.JPKGZMEIVHNADTWS2J3LCY5TG6/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/62','v2.LCFT6QVXLLNNFUITEDHXSSQBGT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/63','v2.S7KIZR5A6DGF4IPEI324VDBKTD/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/report/7','v2.BJ4VF4KTWXXN6OL3QKVXZRC7XG/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981404554),
('~fleet/export/10','v2.IFCZ25CCWT4SCEKJD7IL2LD5H3/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/11','v2.QSXX3H6O4IDDDDBQM47FCXLEIJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/14','v2.N6LNIQ74YMHZRUN6N4DCW4TYDL/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/17','v2.VMEIWQW7Y6QDKXWW6ELUOVAVR3/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/19','v2.CBVZZOO4CM32MOVWSZG45JR2YZ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/2','v2.3WP5HQTC4FIGZNWY74Q5I22FY6/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/20','v2.QPFVQQUNASKEDXSKRVESTCJUZU/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/21','v2.DVWBIO2LVPVGHBXE3X6UNLVMBS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/22','v2.3YS3MX42FZSVNNS7HEUVLJ7X3F/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/23','v2.J7X5XZ2QQPMBWMPQM5WR23BE3T/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/25','v2.PWKE4767S7TMDYKWGOFKSWMC4A/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/26','v2.EFMHHRPXW6XKSV2NB7UNU65MAJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/27','v2.4XUP6LIKDB2HI5PZCDWAIUR5I7/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/29','v2.CPNO4VZZLWCOCM6DD7IWGRQTLM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/3','v2.4W6PVKZTH2P62GSNYYWGLXAVXT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/30','v2.WHQJ7DZE4OGZP3I4NWRX55YJ52/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/31','v2.2UVIPYYMGGKQKRQDA5JCESUMPC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/32','v2.RFKCUTYMHOQBQRVXFGJ3J2ZFQC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/33','v2.GXAIBXAD3L46WABVDLUZQF3CKK/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/34','v2.LRARPYVQT6JGKV4DI7FYUNRR25/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/36','v2.GJV4ZFAFZFVQUSFTLZCWAL24FM/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/37','v2.GHWYORNVGXENW66IANIZY3EDEV/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/38','v2.63NXLZS4RDBYKSGKQQOD6PV5YF/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/4','v2.ZUTVVRBI2HHGCCQWSMS3PTACSJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/40','v2.EPH6JRMJ4SUKVSBEVUGSVY44CA/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/42','v2.7VY2ZL7WRQZ25I2QXR3E2USJYC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/45','v2.YSF2DFHCKRR5WXHBCYZUR5HN4E/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/46','v2.QLYH46BMWN7AOPPILJMTDFDN65/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/47','v2.NTH4CNHGTQBKLNDEKYYVVBQJJP/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/5','v2.MKGKOU3LH57ZKCRN6OXZT3BJS3/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/50','v2.SIN4TEBL5PWVEEKJWBB6JROSVC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/51','v2.6K4MHCUV4URXHI7K72Q7Y6A5BH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/52','v2.MZJCWAXGE3JZPGXVXMN3UCM2J5/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/55','v2.EICPBB4PRU7D4BSGLG6VUKANQC/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/56','v2.K5MRPBTPX5NGWYPJYLQSPT7R3E/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/58','v2.3QYZCO2JUZJ2UM3L3VVRSEWVZR/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/59','v2.AKN46BB7FV6IMYBEDNGHGEPGTZ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/6','v2.GXKZZFEN4YOVVZEXU4WLRT4QPP/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/60','v2.32MOKRXQ6BNMR7LUPT7KEIXICN/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/62','v2.ZEQ4L3FU65DPGF2V72VEF7GFOZ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/63','v2.ALNNKD3ZAOELD7ECCSG6B2DZOY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/7','v2.OAQM57SQ6TZD2ZWOVMVXHMFZJJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/8','v2.F23XUIWNUKSXE6ZLQRF2G6VTET/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/export/9','v2.VUZOU7OW23BNUSDHNK3PYJZWCR/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/0','v2.3KSK5KFVRGX3QORU56PF53XECS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/10','v2.DJ5ES3B2W2TQLVNR762D64UEPL/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/12','v2.J32B2PMHKF3CNUIUMRAR4HBWMV/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/13','v2.IUWTVR4Z2YH3PLDDGRF3H6I2G4/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/14','v2.DWNMBLYGEXT4MSKPD7TVARSN34/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/16','v2.DTUQBXSEOBBNM23ASSLYYPKUCW/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/17','v2.25FNJVDFMUIVEQ7CZA3QTA3UJ6/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/18','v2.GTZM7T2ZGQ3R5BQ6Y3H55M3FV4/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/19','v2.XT2MAO5R32U5VTH5KJRSRXVN7Y/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/2','v2.VXYWMRVEVFBTWOTP7U7OPL6JOB/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/20','v2.NZ4PP2FKZK3DZASVPCYJ2F5LGH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/22','v2.RJ7W4QLC4S2FGQ52LGBWV663RP/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/24','v2.YNHZJU5NZVA6Q2XP3VLBWFVUFO/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/25','v2.GXXXVAPBFSKFYFCY6YXLGXJDAK/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/26','v2.OXDPO2XENC6CQ2HMMYECU3HRAU/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/28','v2.H4LUXRY3YMZDHVT7E53LO56WPS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/29','v2.EOJJHOV6CVF52KZ3UAM5AZH265/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/30','v2.SLBZ7QRQ7CUUCPISK2QZP53BVX/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/33','v2.P6ITAER2F6JMVY4BMCSGF3KU7Q/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/34','v2.EH3DIHYB3PPQ7DF4XFUNIPBZ2F/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/35','v2.QBRORRMS6FIZX7KDNBNAJOS752/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/36','v2.CBCFLJ5N23G4HYBA2ALTXCPX6W/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/37','v2.RIDBOTPDZUHO2RXGBTRH72VJ5Q/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/38','v2.MLKFJW3N4PQB52IE2ZEH4GECOQ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/39','v2.UXD4XDNQIYB2RX7H4VJNIITT46/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/41','v2.7ZFHXTIZUXZHEPBFW3AMMICACJ/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/43','v2.72BO6FNOSM5OZ52P4EEXHKS26P/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/45','v2.4GJQ4BO5QLRZIZXTXOZDR6TSTY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/46','v2.HH7UG4EYYWJ4JVW2RYY5UF3ARU/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/47','v2.4IJPZNICIUNXCGUKBDSMQERWGE/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/48','v2.ISCSTSESVALYW73TZECIJE63XH/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/49','v2.QGBHALV3T4LYJ75RIVFN2JZIHN/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/5','v2.7KXFE6ACEMW3AWF6UTWWS3WSPX/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/50','v2.LEPVYK2H5ZNI7UIMFUI6EN7LIS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/51','v2.TUYB6FV4F2VC5RWHOHJ7PEGPEP/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/53','v2.YXLGTWHIIA3ELTS2S2DTAWPSOE/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/54','v2.K3AHECOBNHALCPMRHF3QMO44NT/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/55','v2.UWDRX32276MJJ3RC65YUMOKVYY/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/56','v2.43HRHVYCT2REQEI3DQ4D2A2HTS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/57','v2.7YFHNFNPJEFTSJV2RF5PPC3RV6/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/58','v2.PAHR2SEHOTS3PHJR4M6AUAML67/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/59','v2.AGSL3LVIMHVLWVONOROTEKLTQN/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/60','v2.P2NTIXXEEDJTV6PC3LRE5S74TS/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/62','v2.ESLY3UVINBDHYMGJPCWCN6LXY2/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('~fleet/price/9','v2.3ERBILMD3WWBMPOUDIHSSNXM4N/v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981430045),
('fleet/permits/0','v2.NQ5HTUQBJXVC2V4PM4IPG745XO@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798981736683);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/trip','','',1,0,0,0,0),
('~fleet/export','','',1,0,0,0,0),
('~fleet/mail','','',1,0,0,0,0),
('~fleet/price','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.OO5JHW2IBFINGL53WJEH2OBZRU+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798981349671,0),
('~fleet/trip','r','v2.P2YD35XIV4JCMICBUPXROQEYJV+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798981356282,0),
('~fleet/export','r','v2.CLCNVZPRAYHYJXTAYJEYCI4UJ6+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798981358240,0),
('~fleet/mail','r','v2.V22PQCJQ63IMFI6UBSHMNAWOVM+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798981358240,0),
('~fleet/price','r','v2.2BI7J7INWPPPLXNTIAHLRMZYCD+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798981358240,0),
('~fleet/report','r','v2.PNSI322W7EU6BVRY4SDWQXL2WJ+a-7-8-2i41o4er0ro7c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798981358240,0);

INSERT INTO quorate_cache VALUES
('~retention','job/export','keep 0 through 0 history 0 unrecorded false',4952398966548382,4952398966548382,0,0,1798798966548382),
('~retention','job/price','keep 0 through 0 history 0 unrecorded false',4952398966659941,4952398966659941,0,0,1798798966659941),
('~retention','job/mail','keep 0 through 0 history 0 unrecorded false',4952398966674662,4952398966674662,0,0,1798798966674662);

INSERT INTO quorate_permits VALUES
('mail','running by group','.','01a2d0c5ffde83c95242e94ca388d324','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798798966743420000}],"limit":1}',1798799566743420),
('mail','rate per 1s by group','.','01a2d0c5ffe529c8af5a994d0665c07c','{"next":1798798966715246000,"interval":10000000}',1798798966755246),
('mail','running by group','acme','01a2d0c5ffee845cf3dfe5f21077d435','{"accounts":[{"lock":0,"fence":1,"held":1,"need":1,"since":1798798966764168000}],"limit":1}',1798799566764168),
('mail','rate per 1s by group','acme','01a2d0c5fff5ad51fddabfde25756ab7','{"next":1798798966728389000,"interval":10000000}',1798798966768389);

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
