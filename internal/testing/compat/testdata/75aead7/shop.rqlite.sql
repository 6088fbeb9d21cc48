-- Written at 2027-01-01T10:22:55Z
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
('quorate/fleet','quorate/fleet',2,'01a2d0c60cc9d38da2c0513a00650f18','01a2d0c60cc46b17871ddbc2fa83fe39',1798798970052998,1798798970052998,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/3','parcel',1,'01a2d0c60e6289d7a04acd3a487ebd52','',1798798970466780,1798798970466780,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"6d8d44aaa553772ffdae086a2e507a87","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970453,"began":1798798970466,"took":39,"by":"vm:25202","input":{"$value":3},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.4665227,"finished_at":1798798970.4666781}'),
('parcel/11','parcel',1,'01a2d0c60e676f3f77a73012830c6b8c','',1798798970471468,1798798970471468,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"4404723577abbd24522ed938e343ec74","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970454,"began":1798798970471,"took":22,"by":"vm:25202","input":{"$value":11},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.4713008,"finished_at":1798798970.471401}'),
('parcel/2','parcel',1,'01a2d0c60e636bdf59e5cec05488e291','',1798798970467201,1798798970467201,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"821866d5037cb1cbbb273ae35f470158","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970453,"began":1798798970467,"took":22,"by":"vm:25202","input":{"$value":2},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.4670126,"finished_at":1798798970.46711}'),
('parcel/4','parcel',1,'01a2d0c60e636b1f812d5d05c7e2cda8','',1798798970467709,1798798970467709,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"bfd467d1890486c5ea1efd38b8bd8f43","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970453,"began":1798798970467,"took":10,"by":"vm:25202","input":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.4676085,"finished_at":1798798970.4676652}'),
('parcel/5','parcel',1,'01a2d0c60e63b154cd862f0b8937aae5','',1798798970467868,1798798970467868,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"9168011b70301f9e389e356295a9c8e5","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970453,"began":1798798970467,"took":14,"by":"vm:25202","input":{"$value":5},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.4677343,"finished_at":1798798970.4678257}'),
('parcel/6','parcel',1,'01a2d0c60e630a937f1a9b6d077aae6d','',1798798970467584,1798798970467584,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"afbdc1b5febd2182f153d5c000f82413","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970453,"began":1798798970467,"took":17,"by":"vm:25202","input":{"$value":6},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.4674501,"finished_at":1798798970.4675305}'),
('parcel/7','parcel',1,'01a2d0c60e673fc15611315e5464054d','',1798798970471614,1798798970471614,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"b594c8c34756d17c22b679aba866a3ef","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970453,"began":1798798970471,"took":11,"by":"vm:25202","input":{"$value":7},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.4714997,"finished_at":1798798970.4715667}'),
('parcel/8','parcel',1,'01a2d0c60e672bdad00c00467532a630','',1798798970471731,1798798970471731,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"1b0afa91d2a1c522cdd4ef6c96b7f418","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970454,"began":1798798970471,"took":9,"by":"vm:25202","input":{"$value":8},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.4716318,"finished_at":1798798970.4716876}'),
('parcel/9','parcel',1,'01a2d0c60e673349a2ffeb7f8592946e','',1798798970471855,1798798970471855,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"021d0b51b91abf2b6e383e0ef06ac905","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970454,"began":1798798970471,"took":9,"by":"vm:25202","input":{"$value":9},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.4717555,"finished_at":1798798970.471814}'),
('report/done','report',1,'01a2d0c60f3187a858eb4eb233daae7d','',1798798970673232,1798798970673232,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798970665,"began":1798798970668,"took":4971,"by":"vm:25202","input":{"$value":2},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.6681185,"finished_at":1798798970.6731226}'),
('counter/1','counter',3,'01a2d0c60f44bbea3931fedc53463ccc','01a2d0c60f42c4a49e7f15ac91520582',1798798970688541,1798798970688541,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.6884532}'),
('calling','order',1,'01a2d0c60f49e3b3cd71148bd4d01921','',1798798970697032,1798798970697032,'RUNNING',1,'["","/charge;is=awaiting;since=1798798970;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798798970;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c60f46523ad08ccc99f1444776","entries":2,"wake":1798799030696874,"build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798970696756,"ended":1798798970696757,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798798970696874,"child":"charge/1","definition":"charge","event":"0ad551be6890578caf2534600cabb3fd","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.6966882}'),
('asking','order',1,'01a2d0c60f51d96631c66560efd7ee81','',1798798970705064,1798798970705064,'RUNNING',1,'["","/amend;is=receiving;since=1798798970;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798798970;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c60f48cea76b719f626d813fe3","entries":2,"wake":4952398970704934,"build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798970704857,"ended":1798798970704858,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798798970704931,"due":4952398970704934}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.7047956}'),
('answered','order',2,'01a2d0c60f896d87838a3b8e246db0f8','01a2d0c60f56332fcdea6657dd397a19',1798798970710421,1798798970710421,'RUNNING',2,'["","/go%20on;is=receiving;since=1798798970;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798970;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c60f50ccae3eb8d2fffadbdbb2","entries":3,"wake":4952398970757218,"mail":"none","build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798970707801,"ended":1798798970707803,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798798970707961,"ended":1798798970757181,"due":4952398970707964,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b42caf9e7ec415dfd","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798798970757216,"due":4952398970757218}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.7076385}'),
('busy','order',1,'01a2d0c60f628481072d1533a09469ad','',1798798970722763,1798798970722763,'RUNNING',1,'["","/pack;is=running;since=1798798970;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798798970;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c60f53d1c633888dbc8c5d05e6","entries":2,"build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798970722196,"ended":1798798970722197,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798798970722525}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.7220726}'),
('continued','order',2,'01a2d0c60f705a9e2c241b57e59c7bbf','01a2d0c60f61daad1a7fd776f525622d',1798798970721131,1798798970721131,'RUNNING',2,'["","/go%20on;is=receiving;since=1798798970;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798970;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"68a8346167f0188f022188eb50e0e0be","entries":2,"wake":4952398970731226,"mail":"none","build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798970720973,"ended":1798798970720973,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798798970731223,"due":4952398970731226}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.7208338}'),
('shared','order',1,'01a2d0c60f6a94127d741614427a3bf6','',1798798970730723,1798798970730723,'RUNNING',1,'["","/go%20on;is=receiving;since=1798798970;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798970;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c60f603ebe9a73b62d70259e50","entries":5,"wake":4952398970726341,"mail":"none","build":"1y4okvw.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798970726029,"ended":1798798970726029,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798798970726109,"ended":1798798970726214,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798798970726246,"ended":1798798970726266,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798798970726289,"ended":1798798970726307,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798798970726340,"due":4952398970726341}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798970.7259667}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2d0c60f3426493619d87b26f9f7a8","kind":"start","created_time":"2027-01-01T10:22:50.676297507Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2027-01-01T10:22:50Z in process 25202 on vm,until=2027-01-01T10:24:51Z',0,0,0,27,0,'',0,'',0),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2d0c60f37ca6e8e3fb292e4fa0062","kind":"start","created_time":"2027-01-01T10:22:50.679044262Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2027-01-01T10:22:50Z in process 25202 on vm,until=2027-01-01T10:24:51Z',0,0,0,0,0,'',0,'',0),
(31,'charge','charge/1',828025041169,0,NULL,'{"id":"0ad551be6890578caf2534600cabb3fd","kind":"start","created_time":"2027-01-01T10:22:50.696927516Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2027-01-01T10:22:50Z in process 25202 on vm,until=2027-01-01T10:24:51Z',0,0,0,0,0,'',0,'',0),
(32,'order','calling',494660523831,1798799030697,'workflow','{"id":"72c96f695d070d88df4bc829ad294660","kind":"timer:workflow","created_time":"2027-01-01T10:22:50.696956667Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(35,'order','asking',494660523790,4952398970705,'workflow','{"id":"6e2b3d9cbf7d7b08eafa533eed9fbe24","kind":"timer:workflow","created_time":"2027-01-01T10:22:50.704982629Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(36,'order','busy',494660523776,0,NULL,'{"id":"01a2d0c60f53d1c633888dbc8c5d05e6","kind":"start","created_time":"2027-01-01T10:22:50.707722221Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2027-01-01T10:22:50Z in process 25202 on vm,until=2027-01-01T10:24:51Z',0,0,0,0,0,'',0,'',0),
(41,'order','shared',494660523796,4952398970727,'workflow','{"id":"0f6c8dbc05b53bafdecca2a3d3be55cc","kind":"timer:workflow","created_time":"2027-01-01T10:22:50.730586045Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(42,'order','continued',494660523808,4952398970732,'workflow','{"id":"153d4a5ea6463abf2ee4c92be2e74d26","kind":"timer:workflow","created_time":"2027-01-01T10:22:50.735953128Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(44,'order','answered',494660523806,4952398970758,'workflow','{"id":"2a20d57314a431aaf964666c156b3ca8","kind":"timer:workflow","created_time":"2027-01-01T10:22:50.761189907Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8af61b5252909db698","kind":"amend","created_time":"2027-01-01T10:22:50.766454415Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(46,'reindex','index',315329055787,1798798975766,NULL,'{"id":"01a2d0c623162df43f9ead9bf2fe58a7","kind":"start","created_time":"2027-01-01T10:22:55.766665796Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(47,'reindex','index',315329055787,1798798975769,NULL,'{"id":"01a2d0c623193641ee706af8c25d1219","kind":"start","created_time":"2027-01-01T10:22:55.769747238Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(48,'reindex','index',315329055787,1798798975773,NULL,'{"id":"01a2d0c6231df2026e6a0ded67549223","kind":"start","created_time":"2027-01-01T10:22:55.773959056Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'22af96be97e37b3e',NULL,'{"key":"01a2d0c60f2907543096c151cdc8c772","attempt":"1b531d2efb52bb03","at":"2027-01-01T10:22:50.668198773Z","data":1}'),
('report/done',1,2,26,'1d84985e9e5b57bf',NULL,'{"key":"01a2d0c60f2907543096c151cdc8c772","attempt":"1b531d2efb52bb03","at":"2027-01-01T10:22:50.670275661Z","data":2}'),
('report/open',0,1,27,'b82e0dcba5732ce7',NULL,'{"key":"01a2d0c60f3426493619d87b26f9f7a8","attempt":"2d982ed78e16a592","at":"2027-01-01T10:22:50.679186915Z","data":1}'),
('report/open',1,2,27,'fd9a0b1afe5ff8aa',NULL,'{"key":"01a2d0c60f3426493619d87b26f9f7a8","attempt":"2d982ed78e16a592","at":"2027-01-01T10:22:50.681138415Z","data":2}');

INSERT INTO quorate_erasing VALUES
('id erased','parcel/0',1),
('id erased','parcel/1',1),
('id erased','parcel/10',1),
('id erased','parcel/11',1),
('id erased','parcel/2',1),
('id erased','parcel/3',1),
('id erased','parcel/4',1),
('id erased','parcel/5',1),
('id erased','parcel/6',1),
('id erased','parcel/7',1),
('id erased','parcel/8',1),
('id erased','parcel/9',1);

INSERT INTO quorate_replies VALUES
('report/done','01a2d0c60f2907543096c151cdc8c772',1798799570674,'{"value":"printed"}'),
('counter/1','01a2d0c60f3d11ac07361577b5f4048b',1798799570689,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798885370753,'{"value":"2 items, outage=true"}');

INSERT INTO quorate_labels VALUES
('parcel/11','.parent','erased'),
('parcel/2','.parent','erased'),
('parcel/3','.parent','erased'),
('parcel/4','.parent','erased'),
('parcel/5','.parent','erased'),
('parcel/6','.parent','erased'),
('parcel/7','.parent','erased'),
('parcel/8','.parent','erased'),
('parcel/9','.parent','erased');

INSERT INTO quorate_sent VALUES
('01a2d0c60cd18597ed770a952e97580ac31e'),
('01a2d0c60cd18597ed770ce73dd875deaeb2'),
('01a2d0c60cd18597ed770dec18d457cbbf12'),
('01a2d0c60cd18597ed773bc1b0414e66b225'),
('01a2d0c60cd18597ed774ff9afb118f05a31'),
('01a2d0c60cd18597ed7750ff90c7a6990f50'),
('01a2d0c60cd18597ed7754749409e04689ad'),
('01a2d0c60cd18597ed77548577573044c757'),
('01a2d0c60cd18597ed776f77e0745ab28e56'),
('01a2d0c60cd18597ed77b8429ae7596f4357'),
('01a2d0c60cd18597ed77d3bd816b03b56223'),
('01a2d0c60cd18597ed77d91e65b1b3f27a9f'),
('01a2d0c60cd18597ed77e3d777aa6ee26438'),
('01a2d0c60cd18597ed77f953108f257d2585'),
('~00016655/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016655/622750f2f36e630b3331616c095c9047'),
('~00016656/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016656/622750f2f36e630b3331616c095c9047'),
('~00016656/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016656/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('store 01a2d0c60cda365f4e73fe016b3b6f06',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,3,0,0),
('~fleet/ping/0','v2.KG3A3ZIR3NX3Z3DD57RQ7WVYBM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.6RE2VXQMQNHZLVSTOSLUT5GJSP/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.2P2DUAAB4OT7RNDQYGKTPE7EBM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.7SO2UR5Z455LUHQHCN2NA3QBEL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.WNY5K33QFITNTHLYVVK45EC3V4/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/16','v2.4T2IDP7DTXYQEF2C6FU3ELFQBI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.M6GTEB7TFQGPHWYY6UDX7NSDXH/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.Y5TYFUZ7EL4DVHSN34Z2UIE3CU/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/20','v2.VCMUN6EG6ILV6IDKQHWV7QE66D/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.7YM5SXBYOYABNTOCLYYRY46KTW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.RV4TAKTFSJE6XKOKERFG4AK53X/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.5AY2TB5WWDNF7FEONHESYMQQTG/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.OHTCELFKMDJPRAUU6ZD5J4JPKR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.QNQWH2RHTZWSJPSRMRA5UO6XNU/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.EXQROPWLKVT7Y2IX7LQJTOXSTG/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.HSVNZJ4O75WFDE2DZUEOTWMIDU/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.AYCP265SMTN2P6VENICTXT2RY2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.6V7HLFMIJ2KNE7GAFRAHVBSYTV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.YST3CLJ5TXKJFY2CO7Y4F3JNS3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.6ZLNWDGPVM5LQZYN7QQJLBQV7I/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.2BIE7D2NRPE7BQV732EMUGASRC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.AF5WHVIOUNTM77Y4LAGHWXZK5E/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.R33WR6YYUGHLR3WVMXUULMMZFX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.NSZ3VEGBHJRQDPVO24CY4F7242/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.KZQZRDFTXQJN5BFVFRI2JFIPBG/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.IELYAY65CMKOJQAZXDFF3LQIFV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.AFSGYN3D56SWRSSZUMMG2JNCHL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.NDZD42V4XXZVK3CG2JNYZJQLLM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.TMNJ546CREPZ5VOPRW2LEJXBCI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.SUOBY6NUUBGT26I4NEQYV6CZYG/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.7M25GVINWXTCWHLAINIVYXQSHR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.FCXHJ3H36RJC2E6R4E66HM2ZXS/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.U2DVD7KADCZXHZKUCOEGAR3ZNO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.5HUNL7XWGJ2PNFTBO5AUYLNFAC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.3YAI2MNPSBTX7FV6SV7AMXSXOW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.52GTKWP2ZLCESGJWIETI5VCTUD/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.YKDGOLLFXASCJVCYD3I6DLYCMU/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.NZ7OMHXFXVPX6OULYEWQBS3U7F/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.KFPLPCQUZ4WMHMAWNCULNUXREE/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.A2NR7WMYDQBWGAJD7L27OGWQP4/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.UUUXG533LSHW5OCH6IFQGIP3D6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.BKMV7JSRKGZGAHNLJQ3DZVESMH/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.S43OGEQSAHPPII5LT7N4FHGIZS/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.QGIIGY7JSFGWKK44MEZTDOTVRK/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.6XKFA5NVWFE2DPWNCA42HATLYX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.YNELKEHJXIKWRJFXF6M6YHNOLW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.POI67BHSL5B7IZPAYHJNMUSRLJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/0','v2.DD7CWXVZNIFJ6W2UXJDTCQWXZ7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.ZJSA5Q5QUTSQ6BSTVPMKPOTY4I/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.GRDZW3R22CPUDVBV7ULCTKBHDW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.SAPRB7T6HHSPVJQLR2MZ56BVD3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.WCMKSRSENXJSE6APO73A5IX6D7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.FYSMWUXTF522XJWE3FTEF3VHHW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.V47M4ZJGRRDTLDZEB2PIBENYRB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.IDPJ4J5DGNEI4MSLSLSRQ4PTYR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.Z3PW336PJZYJTWBNBFB5O4QK2P/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.PR42ZJC6G4YNJSFKJGWTOYRDZR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.PC34RN2DHF7IRXGBJ5YAXYYCLR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.NBXQ644TFJXTFMTVM3EFVCOLLI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.FZ7WLLVVFLPNFW5BELSKW7BALW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.UW34NWA6S3EB4EDXU56WU2BE3I/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.UK6AMRQETYZUOHLIDGMTJSDGCA/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.CQKCLP3VEROGEOW5ZQXCKL5G4X/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.ITX5IV7KVV7ZO3RWRVNS4F7BUL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.GJVOEI5NUDHNWAJYP73556U5RT/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.QL3275EE7DBBDPKAWA3CGUBR2W/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.WUDUPAABBH35CTHMCRZHI4UD2N/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.BIUSDBJ6FTZ2B2W5NSLXLOIG76/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.QNFX6PB5KCXN2KFZ2J3QBA345R/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.DH7PBJPYPGOSN3TNLBAG43WJFE/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.UR5YMU664TBYVQKL5SXTBK4TIN/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.XRIXBNVOG7UHRHNOZOI3TBD2IO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.6JXQTK7KRJQQMITECKNAFQO7AR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.P3K5JSHPT27HJCT5ZKSBKM4HS7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.7XD7JN7GAEITHF52JAVIMAIS6C/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.O6OMCRXHO5OREUWXAT52SRVBPB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.6PQQR73YRTYIYGFGQ3N7BXXCBC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.PPVZRL6OKRKPHGGBOQUZQMBNER/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.HPPFGDGVWU3TXLUQ6AM2TEMJOX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.46Y6X226ATFV4NPJXKPOSC77AD/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.XS5WRRYSWW6SHZOO34WVICICDQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.LQBXOK24PTKCIUV6ZOKC36BILY/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.LXWOWMPARJOQPEIKNCGVD5DRH2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.Y3MMYDHMGAY2C5I2CPL3MHXBCI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.RO2RPOJQSSJ4WZP7HOV4YDYPNJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.AVE2WC4QWJFBEOS4UKSGKXDCTK/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.W6AUA5WHA6WNIUZRHPX6ZRTCMF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.T7IDSJCKADHYIBQNXH2FR5CBYF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.KLY65PD6WEWC7YZTNUAVUE3GK5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.NXWJWD7NNAMQAB42RGF4CKOXGZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.AG3KRL33B545OYUILDMVZHRAWL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.43AIDEDNN3YCMFXXNOCWWC4S62/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.ZCR2AJTDYJ2C6GL35OF6HUB2BA/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.F7IM6D5GEZJVNK66YR4CIAFB5U/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.TIXO6SQFAWZT5H7WTPXN4FVY7I/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.GCLPRCKCNCCXG2323I2WNOBIXA/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.MPERZKSRMWX5VHUJBAENU43PTG/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.3MY6CUNBZLWZJKLYCCYZU35VEB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.PAE2S5UZ376CJOVE43O7B3PSGS/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.54HSOTZN34A7D6XZ77QCTWTJYP/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.JNY7JJXU2RVET7D7YT3P2GEK6P/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.LT6CL7O6AEX22WNHDXP3FPOTJ6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.IZUIBQ5I7T37CE64TT3VE426RO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.5UKTG5RFQ7IFL4Q3QKG5GLHPJO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.TNNAT3IYXCQH3HCJXFLMDQZYRZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.7H42FANS4LQDZOGWV2VWSHAIUQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.ZSGDWO2S2QJDX64M5BKZNCUTOI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.ELOCGPKMQ5HKS52DMD6LORNFEQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.NVYN2PQRSX5RHFLR3FQADML6YI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.H66HBEEMSITO4Z44EY3ZJS2EX3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.T243GFZZBAXFLBKKHJBZECN5HL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.UNZEUU3KESCUYKCMD2O4MRI5FI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.T2CMZVKCZITNHCLD52O4C2BYCF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.QI3ZFYXGUI47AFTVUYA4ZMZ6TH/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.WUYTQ6CXNZCZEICD7BW5WEAELS/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.BMAVF6YFVL62PV5VYUEIWANN7G/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.CXVL2DGYVTOPOZVVYTPSGUFUX3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.EY7XHDKV2ZLIWFDIPVI6YJKZ4A/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.HLX3XDDWZHMKPVMENTQPZD7M7T/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.IZNYK3NUEKPQJDPTJEREK2E3Y7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.675XVLU3J3O3QQLFU3VYZBET5L/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.HYP5FNHFFOXD3Q3MWE56G6HQFH/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.T2VSXK3XP3IPIKB3FXQO5UZKUM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.YCMTOMJYGSZ52QVRCPX2ZKN4EH/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.VHTZL42DANJLGRZ7ZR2MFSBJCF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.C7ODQUNRAUUKTE72RXPJWPXNDI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.L5JHY5VXHFP4PXX35AR6AGRKKS/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.WLAJIC7TDQU467WIK7F5AQC2WW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.MH43PGXBLBZCMIYGMY5J5742J5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.DBJS7YB5LMBESMENEAQR3QWMY4/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.YZUMBFA2VRB3XQQM736JHRFIRO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.GTXIUMFL74DL5ZAUB7MZ3UA6HG/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.P3X4WRBG22FIWGTZVEXS25MCGH/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.MJGEJFCKSLM65CFNE4JWBPRVOL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.5AGBBQIIP3OUMM6IW6TGYZCKKX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.AVPJNLIJZ3BWGBUILZMNGSJ7PM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.MES2YQS6NLVHQ6JKS4SC7ZA4NW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.MSAOQFQYYPW5KQ572Q2LVJQWH3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.FRLRUUPFB6U5TR52IBQPKRYGW3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.MSGOMZNDFZLISWRAAF64VD544S/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.5H7RDXPXTQJD4OSWA5JFSWQ55C/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.OVNIAVW4UTEWUHEJS542YCONXW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.QO2MHA4SIGPEMPPDLOXWG55MS4/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.D23OCNIVKQOJPWMZNEIYM23DZC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.H426UNFNTUCGUXCLMUFM5NLDCR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.MMYPSPZH2ADBYK77A5Q7PSMTMJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.RJSANIZPKHMCX7SI5WCJKVL3IT/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.BBPDVAUDOJ5HZ2MYUGEMYR2MO6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.ZAPACKAXFZFZFZXT6AK56NIHSA/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.4ZWNMBAME2OEQ2IXWYJRB374E2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.K4URKNYNYVKEOS3T3UJRZC5ZPF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.6BG22453JN5YR5LRJM7IIVRS3U/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.UFWYC7JSEC46S6CEI4L742ZP65/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.BKAKDV562XI3UKQJFW4IKNHGKO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.YH4RCSSICG6RENWSZT6JAI6Y4G/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.7ZBAZMI5M35L6N66HTJYNCUKP3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.UVKU7U75CPL7UYQJMAJISQWKHX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.NSXVKI364D7PO4O7UR2J74CYGL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.IRA5MPNQCDXD2OWUGFK2ASJWEJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.YFKKJGEY7GAAULIR5ZM3NZ2ELA/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.JFMQ7PTIKVVJBCEKD6QWZJSMT5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.OEDPYAM37E66LQHEIYJFROCQO2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.TL2MQ6Z66LWEGQ54QQCZ2PLSPB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.4R2EHH6ZAAUK5WLMCZ4LCMZ6NH/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.JKEBNLK36MK2TL5JIP5XZBCCVD/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.DL4OZXK56HURXLYRW4HCCUH75I/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.U4XTH3JNDDX5PPILNXIBXOQHTK/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.YJJKJAN6EYQPLHC3KGCHJU3ZBX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.LIJJE5CCNDCUWO7K3HBHAOJV4N/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.56WLAJYXDRDEXAHP75XW7SM5LI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.MPY26ACXJQMTHB6VY2K6CIOEWF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.Q6JUBP6KWD2LOFX2QNXYBW5JR2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.WGWHNZI2O4QIGJ5DBDLOPKNFQ3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.GO233O6YZBQL75J6L7EV6OGAE3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.HBELDNUCJ2KGMJLTKVGXIR7ZQS/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.3F6WBDPZEIDQN7T2XWIDO3GZPW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.NXBNWUCLSXJ2SFAXDYIP32JSK7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.J7ZYAYQOH4DCBC4PW5UVMHFGJ4/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.NECUJQGY66T72ZXNW5JAQSENFY/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.SCEFUTAB5UQZ2R5A65AAGDJUI7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.AKTTSJHRXAWK44WWZ2BQ7IK7Q4/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.NCI2S53MWGMJBSYLJPS5JR373E/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.C5SWPKRM47RFDIN7TBVDG2PKIW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.PRQKIXKO3WVAWMCCV6II2P67OQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.6MUFXSHI3CYCJKWEZK36UHH566/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.HEJIZVFBBSB5HCUXUHU3RZ75ZC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.TFI4UHSSVLGGZCHFWQEFPQKZ3E/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.VVNH5D6P4H4DDR6OIECFGI75Z6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.VRDRAYQIDD3ITNXBVKXPKYMAIC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.56LRW6FCWITXZB5JWV7WGSXDKJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.FNBDVH6677XJSXDVIQX7PT4TN7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.DLNOVPP5KX5WKZNETSV7Z4LLCG/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.47U7HCBK44TJUC2TC5GJA4V52Y/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.6DFEFEP2ZH4YQAOLPWLSFMPUJU/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.FVUDEIZSRMTLDTTMD5N6MEZ77B/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.AQUSBMPJAB53NRZQXEYOUKAE5F/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.DLJOYWELGTNCMQUATDZYNJ57UL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.3E5TQDV6UPPRIE43FN4ZC2SEVW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.P5UOCZEBINGVB64WYG62N23AMR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.YN64CKJXU7YP5ZVTYTBHPS36OA/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.MDNH7FQ73COYESR3O2W6IBYB7O/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.H2ISFYN3W3JNDXTACYBDKJVV7P/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.MVU5H6CBD3ZXDYJPFC7TVH77HF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.KS7J4TICH6MKVQQ7AEHTORBVCZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.DPLZP2W6BMMZYQWVRHA4CVX2SA/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.5GUNZ7MLQ3CDSOI7QIMYYEKKHL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.CAQ4GYOL3LGSYKU6KNSKPQLMXF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.Q6ATSLAUDDO2N5HYNKMCITUWIE/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.V4X3ICH4GVJJ4QTITPKRBV7VQM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.CDJFJNMKM4SJN5BR5UBQSWFZFZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.KPJUCQQ6LP5CJHNDXWDCOWOWPH/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.5I5G5N26KR4A2NHUUPGQLQPQSA/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.HGYSCGZRFEN3NQS6KFVHFUJE6E/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.COHXQ2UHRKUJDUQA4RBXV4UCMZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.L3755QE4G3YIITTZBFDZUTFZU5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.FM6FCD7SGITEIIIAD6FFGBA4FC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/0','v2.HBU57IH6NLP4YV35B4XWQDJADN/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.ZOFP4YSTZ57KMF4QU7QU7OZI3D/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.BZYZKQ4WZ2QBMSAOQ3UGQICN3X/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.XJRAEOZXGR2FQ5R5HR4ZVXQBOT/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.MVH3GD62RTOOH6QZ46ATF3VOSK/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.V3PR3FM3Q57R5JFMCTYOLNGG75/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.M3RAAP3PMHMPLH6VEYJ4ZU7MHD/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.TTNQ4OWDN7AKVCZHL7BHJZX7P6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.O3TPFFUYE2NKALPEY5MGSQQX7K/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.LEPT62VKMF3TJOT5BDHR6Z46DB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.HBDMD3QESGTUP57FNOPQH2I5PQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.B36SPGHZC7HJHSWAEXTQTSO725/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.MRQRUW6X4CQECFYNLVKW6PCDNT/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.KSHVYB7ZADDJT5CU4YH46R6AI3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.DQYWJUKYFKM4E2SGEG4OQDSCCK/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.ZFBM6G47TLIMAW7NPG7NMIDCPT/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.IHZBLDSAPIA4N4ZRAZWSVHWXEG/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.SXEEJYKMQUMWUGL6RI3DX6TMXW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.XQVDV6H2LXUI243XTGPWRMKZOF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.WKRXYW4PTJIKUXKSBT5EU6KWG3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.LFRCVGGUBCVVDZUAXAWDCJ6KQD/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.2WI4PBO2PYUGQKMCO2SJ3ZG7KN/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.FBSU27N3PNAW7CWFM3EVNSNMAF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.6DWA6W6QQCNBMZZEZ4ITJY3TVN/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.VKESAYLPDAVITEEHAUZFUETUR7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.NMB444SKSAVX73GFL4T7I2IDGI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.HJXYIKUUSYZD6EZIRDADACKBAP/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.4B4GZO6GTLLK7AAYS6UKYCOVKP/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.7MBAF545QMJOIAZ7KARIZ4X2VX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.B7LWVMDXGLNDPUUXXHGLTEWU7B/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.YRR5EXKL75TKUBBAN2U74U5QAQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.NGGOUWHIT46LCUGNPSYPOYTAYJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.I5KJGTUTS5FS4T5GXCYBBUBDWO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.OU376UYLAUH4WAEZCTWG67A4I2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.KPBZTK2HKMXLEA2GNA6S6ZQITM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.MQ5WW2FUDD5IAXMLM65IX3RGF6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.T5OJK6YKPDINJM7H6MKSY3VC5P/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.TWZLSICUQKDU74GNDBTV4QEF5H/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.VZIPTJ2NJVZBIJI3GH57B2HSFL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.B6TIVO72PZVCOAABZBUFXMDS24/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.64TZKVFIPXGUUR7MKKLAN3M7PW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.JQXSZCZRNMFUBP6PCOCUZJAVUM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.EWMVLULUAW7VQZB6OGFSK4M645/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.UA7AEFRHBAR3JT5ZOD3FOBWXE7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.GCKYBYQXCKZIU7X45IPBACCRQE/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.MXDOVPONMUO4BOG6O5JPSUNKE6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.LLY2U2KFX53NTDZUWKBFEZLQZI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.GSG6LB3ZXQJJT7AEWV3UURQZMZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.5ISQYRSUOB76J6DWMXWKYHQMJI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.KK5TW4I7D5MWJIGWIDLETK4RH6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.5EIAY4LDNVQXIA2PYQSWGHO6J6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.PFDXDSMXH3UVH6D7VVUSJOMIWT/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.UXER43ELNWXE5EPNZUNZNG36BS/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.DCE7R56UD56A7QUWF2VU7I2SGV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.3JCXY3W22KIE2STDAWKQNZNRRY/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.2C6ITBVIQQQN3NUMA72KAFKSWM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.EQJVEQAFBSGGHDO2NZPOOCBGKY/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.BDSWLAJPZJCFXMJXWZHP5KORMN/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.R4WEN5H2NHMBWU4AOIMTMKBBQJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.464OJGX5ITB3GAYRHOAMBILIAL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.TCS73WTXM4VZXZKAVVKFJXMB62/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.FD6C26M3NSXFONTOAYLAE25ZPD/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/0','v2.WSOTJL46M3IHTYQXP3LXI7FX4S/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/1','v2.VFVWBA2X54I5JJST2IBAS7QILB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/10','v2.XDNGRWJBPURQ7HI2WPELUOPVDL/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/11','v2.YRHZOPVNVWTIYNOJCXXCJPMA5Q/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/12','v2.BBLEG7ALHKYJHPDLVZET7TDODK/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/13','v2.VFVJWFMOD2EUPIX7N5IZWE67XM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/14','v2.3U2TGC7ETLOKFF3GFHIIC5MMRB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/15','v2.HJLIRWUNRRRUJHDRXMAR2SXNIQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/16','v2.ZZBQ2BHD3ND3Q6FGDFPYOCSQUJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/17','v2.Z33C5ACCXEJFKEZ52VMH2DO4D3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/18','v2.E75DKSAIKYLCUSWG7Q5S7XCINV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/19','v2.OS3FQBLU2UG5LXILRR5AQZU2XC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/2','v2.SF72SHHWHTEMNLFQFFTSXK2AE5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/20','v2.I4YZTHHUPEUGXLKWG4OKITK3IH/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/21','v2.FEKQUAFTZ7TLGDLBLX2YUPVI4E/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/22','v2.5LAVOXEY466FEYVJP5AOT64QBR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/23','v2.QEM7GEPXQAGGPMLBYS6SUH6XZ2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/24','v2.3MWWZQ2657FBLO7HOMVU4HQZDR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/25','v2.G67D3EXPV344RJZMXHVEPTVLCS/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/26','v2.FRSG5EPJNPOCFU3MAPZOTOAWLC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/27','v2.H6REZHWEWZFQGYFAG2JI5NPDW7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/28','v2.5P2ZMQYKDCS6YF56UDG4WBPDZ5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/29','v2.LSQHQOY3JIWOKACAOT7R6O6ADJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/3','v2.ZXGE7GVK4CSRWXIGAIIRDNKYBJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/30','v2.VKK5SQAALOIWA6JKBZYRL6ZGGD/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/31','v2.5ZF63HZ5L6Y4UMVAET54CQNFDB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/32','v2.J3BCS56BBBCJSRIZP7TARM6FFZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/33','v2.YXZNKVLS2IZEU7OXIXB5IGSM6N/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/34','v2.VPWGSWH3QQATTLNFDHU35U34JE/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/35','v2.ONIQHFH2V7COS2KVM62V47QFE3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/36','v2.A5HKL3ZVY6MJBMZ3IBAU3D6GNN/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/37','v2.APDO6OYG3LZLY4IV6IB6ILRN2Q/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/38','v2.6VFD6DQ5D7FFMSGWWXAX5RD2NM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/39','v2.ILUODAGKIRS5RFJM24GCLSERZN/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/4','v2.QJJNWXDJPITIGMTQLKJZU3GCEC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/40','v2.2MTYOG25GRMQGRTIJ6DI7U3T3L/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/41','v2.AEJZKXUIV7DOPXTHJSWH6VHJ7K/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/42','v2.WKQNMGLBKG5CAEB43O7OVE3ZY4/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/43','v2.DVWBDSZ7A5FIWAO775APPPJPZV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/44','v2.76TNRAXILEGJISTMKQYGZYWEA6/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/45','v2.2AJHGKG45MA6OGRHDQREJS6VXQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/46','v2.IK76PLWMGJI4Y4KLRZ3MGEMNCZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/47','v2.CL7X352UM4JAXQ5NU4R7K43YN3/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/48','v2.IPUY64ETR3HREI6Q2LOKTFM5NI/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/49','v2.37LTT3NGEA6T6WWT6P4TVSXQH2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/5','v2.NC4KLFZFAFRE7YOOKUSZFMB5SX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/50','v2.BYOE46DNNCNHHGVMO4CZTOHI66/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/51','v2.IW4JRRB7UECQCJLQCLT6Y44T5N/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/52','v2.45YVKM7C46OA23QFPMPL6SEZIC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/53','v2.NVT5BFT2AX3QOY2AIPBZST6DGB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/54','v2.WYWHSFNGH5YWSEOI376CY7EH4L/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/55','v2.NPQJK46MGB532EOTHSJI6Z3LYV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/56','v2.PZU6SJQKDKXUZMKTZRY3VXDPO2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/57','v2.PAQL7CLN2LIFT7XMZOGA6GRSCE/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/58','v2.G4YXG5RJSQLHXMROBPNLBLAPPN/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/59','v2.QKUYSIPG5SXFYJR32NLA44CT2E/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/6','v2.KRKVUYB5QU66RZADLBFBMZUWZB/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/60','v2.FHJOS6JV2OU47AGYFPBKSLXHWX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/61','v2.TCBZ5QXVN2XQVG7TJEOCM3J44N/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/62','v2.CNRGXYC2OZB4YTU2YPF7ASM26U/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/63','v2.Y36LRUOI3QMXHQYIBTK42AQKEF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/7','v2.YME5UTVCRJXNI5TXBEBI24NUCO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/8','v2.K3RDWZZZ4IQ7GBGPRVBTUXTKY4/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/report/9','v2.HHAQCYA2SWNNBQVYTEB2JLUODU/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.ORDECKHV67IZGR2OZH3YV6KS53/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.4MGSE5KNFEOXBRC7UQCP7JBPR5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.2JPSKB5KL4NHKZ44IEKTPDNLR7/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.6FMGTLJ7NDUTTFXQWI7F7AKQFV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.AUL3GFKVOOUTE35ZRYBFLUPT5E/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.K3A67LS5SVQU3BU733KQQMXEMQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.3IDLACCGP2VXJMLCQ4ATCT2PUK/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.ROXIG2U3FBG5LJULSWVVR6ARPJ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.Z73HYJUGZBSKF5KWGGUZRXBA37/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.6P62G7LPNEVDT4HE5AOUYVDEAF/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.N4Z4OKORUG6NYC6QOURZAY3KZV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.36I7J2HKGZEAWXLWEZONMXLENA/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.QGLKB26TRPGVYNDQF4J5AS4JJW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.TP4G46M74EG3GX3WDMWN7MNLHO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.IJYKBBZWL2XRI5AUJBO3562EXX/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.RLGEQPJNR2UAORG3MQC6R6VZRV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.7LWXI3KMN72422JV7KK7EQM26J/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.GDBNC54QEJ77ELY5BBRNE3JBZZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.2DPWC75W4XUKE4HO2VWB22ED47/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.MMYAUMGOICOFZSTDN5KNMC4A2V/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.XFWMSCCCU3J7QLKIRQMFV4AJ3I/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.QE32KMCLYGBIL2UBOOHGSY3DIC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.U75QTHK4O6WRCOD2ELCZAG4XVW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.AKUJXRMAAXI4D7QGQDAFXPGWSO/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.6MGLXSTDHHYCTRY5I6DDGMVEUV/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.2YG5ONM2OQKUWIIN5FJ7JEDMOY/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.KNBTZQVWC5WR4T3TEUD6TUKKY5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.L6TFTL4CWYUGOI65HRJ3NAR5WW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.KXGPIOMHXF7BSEMG4QRTGFW4IR/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.64FI743OVCT2XT2FV35A6D2WTZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.NRJYPXUJBTLRZ2S47VTPHIB7JU/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.UPSCFLMMKWNXPFAAL7OGOPFKSZ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.55GKIM3T5D3WVIV6CFIJA4HISC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.UGJA7QJJ73J3FDJ7OOIT2RNIJW/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.VI4BADRJQQFOVPJL6FY2ESXPD5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.66CYEF4ZHVH6ZKETNJMNP6QTJ5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.LCQVECYJ3DKKF6WYXI5YWKQII5/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.XA4M7KBUYUZXL7OEPJDYSRT3RN/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.I3WXVP73QN5H4V5H4KP7IOCOG2/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.5RVETNT6H3EQGAWJ75KPOTD2ZC/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.GNMRFJ44EWH5S66CXYZASOVZXM/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.3XQ55CHJ3QTTYQFPK7VBSD5ZFQ/v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,2,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.5K2J5NQJA2VRCC5DLWDUZRAVYU+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798990096129,0),
('~fleet/charge','r','v2.FGTMEMVYADXAICE2IUJZP4VJFW+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798990096129,0),
('~fleet/counter','r','v2.CDMFAA3FUYQQ6ADITG44D2I3L3+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798990096129,0),
('~fleet/order','r','v2.MZOWK4KDW3LANNE5AK3O56IORP+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798990096129,0),
('~fleet/parcel','r','v2.ZAS3GOH7OI4X5NMQCIICPOUXDE+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798990096129,0),
('~fleet/ping','r','v2.GLGTHJBJAQ5BBCCGRQ5G3TW6KL+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798990096129,0),
('~fleet/report','r','v2.U3FOVS6BJQIDQZGXLCSTSEYHFN+a-7-8-1f1kvjn04zvbb~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798990096129,0);

INSERT INTO quorate_cache VALUES
('~retention','job/ping','keep 0 through 0 history 0 unrecorded true',4952398970335012,4952398970335012,0,0,1798798970335012),
('~retention','job/parcel','keep 0 through 0 history 0 unrecorded false',4952398970413494,4952398970413494,0,0,1798798970413494),
('~retention','job/charge','keep 0 through 0 history 0 unrecorded false',4952398970413061,4952398970413061,0,0,1798798970413061),
('~retention','job/report','keep 0 through 0 history 0 unrecorded false',4952398970440951,4952398970440951,0,0,1798798970440951);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',48);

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
