-- Written at 2027-01-02T18:02:57Z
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
('quorate/fleet','quorate/fleet',2,'01a2d791721a0151effb37caecaae7cb','01a2d79170cb6f80ddccd32c936965df',1798912962763852,1798912962763852,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/11','parcel',1,'01a2d7917a6f50a5adfcca4def631f0b','',1798912965231843,1798912965231843,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"77b612e8af031b1215e66cc34eff841e","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912965042,"began":1798912965231,"took":7,"by":"vm:25003","input":{"$value":11},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912965.231781,"finished_at":1798912965.2318096}'),
('parcel/2','parcel',1,'01a2d7917a6f0b199552b8d48ce58d77','',1798912965231135,1798912965231135,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"af384d83a73620faa7e302c885fa6eec","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912965042,"began":1798912965231,"took":8,"by":"vm:25003","input":{"$value":2},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912965.2310667,"finished_at":1798912965.2310965}'),
('parcel/3','parcel',1,'01a2d7917a6f00b6d492c82f2620da78','',1798912965231219,1798912965231219,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"0c4f517fa0969c074566f35089055a22","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912965042,"began":1798912965231,"took":14,"by":"vm:25003","input":{"$value":3},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912965.2311482,"finished_at":1798912965.2311845}'),
('parcel/4','parcel',1,'01a2d7917a6fa29b71a536f76bfd064e','',1798912965231296,1798912965231296,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"0a843aa930b6728663a686226c32da00","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912965042,"began":1798912965231,"took":7,"by":"vm:25003","input":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912965.231232,"finished_at":1798912965.2312632}'),
('parcel/5','parcel',1,'01a2d7917a6f2e056f103a693238690a','',1798912965231371,1798912965231371,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"57a0242257c5610dee70a7e3c961ec97","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912965042,"began":1798912965231,"took":7,"by":"vm:25003","input":{"$value":5},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912965.2313087,"finished_at":1798912965.231337}'),
('parcel/6','parcel',1,'01a2d7917a6f15616d2fee641d13cc71','',1798912965231452,1798912965231452,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"f9acefffc813d8a2bbad40c85a2ab7b8","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912965042,"began":1798912965231,"took":7,"by":"vm:25003","input":{"$value":6},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912965.2313876,"finished_at":1798912965.231418}'),
('parcel/7','parcel',1,'01a2d7917a6f0b1f88755642d5ff81a8','',1798912965231535,1798912965231535,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"93f422d0a71017e69373d4f958c4f151","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912965042,"began":1798912965231,"took":7,"by":"vm:25003","input":{"$value":7},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912965.2314708,"finished_at":1798912965.2314992}'),
('parcel/8','parcel',1,'01a2d7917a6f8b15cc45e99214f1438f','',1798912965231611,1798912965231611,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"a2a67a18e72bf8dee502913f8ebdbecd","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912965042,"began":1798912965231,"took":9,"by":"vm:25003","input":{"$value":8},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912965.2315488,"finished_at":1798912965.2315779}'),
('parcel/9','parcel',1,'01a2d7917a6f3743ba6d7b6ad0fcee83','',1798912965231690,1798912965231690,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"6ad415890c3b74821615fe4c2bccfdf9","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912965042,"began":1798912965231,"took":7,"by":"vm:25003","input":{"$value":9},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912965.2316275,"finished_at":1798912965.2316563}'),
('report/done','report',1,'01a2d7918d201392b5b0acd2163a8a1a','',1798912970016613,1798912970016613,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798912969640,"began":1798912969834,"took":182264,"by":"vm:25003","input":{"$value":2},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912969.8342185,"finished_at":1798912970.0165167}'),
('counter/1','counter',3,'01a2d7918f7f3676c29d1bda0b9a99d8','01a2d7918ed93e50ef54175901bdd788',1798912970342996,1798912970342996,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912970.3429046}'),
('calling','order',1,'01a2d791906e89840155c979caf3cfbc','',1798912970862520,1798912970862520,'RUNNING',1,'["","/charge;is=awaiting;since=1798912970;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798912970;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d7918fc62c361b08a24f80aba9f0","entries":2,"wake":1798913030862387,"build":"1k8uf35.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912970862284,"ended":1798912970862285,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798912970862387,"child":"charge/1","definition":"charge","event":"32f4883c7f366c696fadbf53f78b9205","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912970.8621428}'),
('asking','order',1,'01a2d79190c48b7a026da9ba325ca1be','',1798912970948694,1798912970948694,'RUNNING',1,'["","/amend;is=receiving;since=1798912970;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798912970;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d791903225bbd447d20f58ccf483","entries":2,"wake":4952512970948495,"build":"1k8uf35.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912970948345,"ended":1798912970948346,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798912970948472,"due":4952512970948495}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912970.9482024}'),
('answered','order',2,'01a2d79194c78675a38776778475f959','01a2d791912a9decb7b7484fc8dc95a8',1798912971050746,1798912971050746,'RUNNING',2,'["","/go%20on;is=receiving;since=1798912971;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912971;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d79190ad5569d7aa6b0e6d07efe8","entries":3,"wake":4952512971761001,"mail":"none","build":"1k8uf35.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912971050532,"ended":1798912971050532,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798912971050627,"ended":1798912971760978,"due":4952512971050629,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b32f3ef7408945528","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798912971761000,"due":4952512971761001}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912971.0504627}'),
('busy','order',1,'01a2d79191969569a74b014fcb23ce05','',1798912971158992,1798912971158992,'RUNNING',1,'["","/pack;is=running;since=1798912971;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798912971;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d791912a93ddc100838374a73ab7","entries":2,"build":"1k8uf35.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912971158849,"ended":1798912971158850,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798912971158924}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912971.15875}'),
('continued','order',2,'01a2d79193b2ac21211391b981c89bb9','01a2d79192d8dc55411a0e6c7563b2c6',1798912971480809,1798912971480809,'RUNNING',2,'["","/go%20on;is=receiving;since=1798912971;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912971;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"af033cd88a01e558ec7f3d5768170ce8","entries":2,"wake":4952512971651177,"mail":"none","build":"1k8uf35.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912971480321,"ended":1798912971480322,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798912971651174,"due":4952512971651177}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912971.480023}'),
('shared','order',1,'01a2d7919382df455659397080cf0bae','',1798912971650745,1798912971650745,'RUNNING',1,'["","/go%20on;is=receiving;since=1798912971;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798912971;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d79192703ef619ce6f9185a1d250","entries":5,"wake":4952512971551395,"mail":"none","build":"1k8uf35.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798912971551012,"ended":1798912971551013,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798912971551101,"ended":1798912971551194,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798912971551259,"ended":1798912971551310,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798912971551330,"ended":1798912971551367,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798912971551387,"due":4952512971551395}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912971.5509188}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2d7918d7224bfe1ded66fadc0692e","kind":"start","created_time":"2027-01-02T18:02:50.098535299Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2027-01-02T18:02:50Z in process 25003 on vm,until=2027-01-02T18:04:51Z',0,0,0,27,0,'',0,'',0),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2d7918daad1a22ac31fc7e19c94f3","kind":"start","created_time":"2027-01-02T18:02:50.154411799Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2027-01-02T18:02:50Z in process 25003 on vm,until=2027-01-02T18:04:51Z',0,0,0,0,0,'',0,'',0),
(32,'charge','charge/1',828025041169,0,NULL,'{"id":"32f4883c7f366c696fadbf53f78b9205","kind":"start","created_time":"2027-01-02T18:02:50.862431855Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2027-01-02T18:02:51Z in process 25003 on vm,until=2027-01-02T18:04:52Z',0,0,0,0,0,'',0,'',0),
(33,'order','calling',494660523831,1798913030863,'workflow','{"id":"a5b27da9a69ee11e75b159ae4912052d","kind":"timer:workflow","created_time":"2027-01-02T18:02:50.862457187Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(35,'order','asking',494660523790,4952512970949,'workflow','{"id":"c9449c3ee08629a17c696d5d49a1c04f","kind":"timer:workflow","created_time":"2027-01-02T18:02:50.948545821Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(36,'order','busy',494660523776,0,NULL,'{"id":"01a2d791912a93ddc100838374a73ab7","kind":"start","created_time":"2027-01-02T18:02:51.050177589Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2027-01-02T18:02:51Z in process 25003 on vm,until=2027-01-02T18:04:52Z',0,0,0,0,0,'',0,'',0),
(42,'order','shared',494660523796,4952512971552,'workflow','{"id":"16db83f71ea6daef4bc660aad881b50c","kind":"timer:workflow","created_time":"2027-01-02T18:02:51.650639382Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(43,'order','continued',494660523808,4952512971652,'workflow','{"id":"cccb881275143bbd6615cd818fb30eb1","kind":"timer:workflow","created_time":"2027-01-02T18:02:51.698773657Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(44,'order','answered',494660523806,4952512971762,'workflow','{"id":"088cad3c6e8117696c7848e76a38406b","kind":"timer:workflow","created_time":"2027-01-02T18:02:51.975008459Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8a04e2b1bc75740cc8","kind":"amend","created_time":"2027-01-02T18:02:52.140950924Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(46,'reindex','index',315329055787,1798912977147,NULL,'{"id":"01a2d791a8fbbf5dda8caf375677c119","kind":"start","created_time":"2027-01-02T18:02:57.14778906Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(47,'reindex','index',315329055787,1798912977156,NULL,'{"id":"01a2d791a90406c72a5036c1adf36abd","kind":"start","created_time":"2027-01-02T18:02:57.156919195Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(48,'reindex','index',315329055787,1798912977223,NULL,'{"id":"01a2d791a9477ce4f96d200b7e9fff73","kind":"start","created_time":"2027-01-02T18:02:57.223581958Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'7f584b6343f98161',NULL,'{"key":"01a2d7918ba82fb8f3eac7e7261f9b7a","attempt":"e1edfe457718124c","at":"2027-01-02T18:02:49.834379108Z","data":1}'),
('report/done',1,2,26,'275e867fae718447',NULL,'{"key":"01a2d7918ba82fb8f3eac7e7261f9b7a","attempt":"e1edfe457718124c","at":"2027-01-02T18:02:49.92227329Z","data":2}'),
('report/open',0,1,27,'0fdff69aae4bb476',NULL,'{"key":"01a2d7918d7224bfe1ded66fadc0692e","attempt":"7b75cf216bd570fc","at":"2027-01-02T18:02:50.154749899Z","data":1}'),
('report/open',1,2,27,'377bce84f0cdfff0',NULL,'{"key":"01a2d7918d7224bfe1ded66fadc0692e","attempt":"7b75cf216bd570fc","at":"2027-01-02T18:02:50.342541164Z","data":2}');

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
('report/done','01a2d7918ba82fb8f3eac7e7261f9b7a',1798913570017,'{"value":"printed"}'),
('counter/1','01a2d7918e1536aee4f605eb04bab0dd',1798913570343,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798999371551,'{"value":"2 items, outage=true"}');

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
('01a2d7917242978af19f045935b87331caa4'),
('01a2d7917242978af19f09c4ebdfa329edcd'),
('01a2d7917242978af19f2748df543af85b8d'),
('01a2d7917242978af19f3c2dd70ef6650ed4'),
('01a2d7917242978af19f5693443a74bacb16'),
('01a2d7917242978af19f65915921321f67b6'),
('01a2d7917242978af19f83db0fe84120d943'),
('01a2d7917242978af19f98aed11ea3929e01'),
('01a2d7917242978af19fb873eb188e41aac6'),
('01a2d7917242978af19fba28bca858704705'),
('01a2d7917242978af19fbccfcd3e8b267a16'),
('01a2d7917242978af19ff192d8ded75b40ac'),
('01a2d7917242978af19ff856851b5a1d425f'),
('01a2d7917242978af19ffcdbba2633b8a1a7'),
('~00016656/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016656/622750f2f36e630b3331616c095c9047'),
('~00016657/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016657/622750f2f36e630b3331616c095c9047'),
('~00016657/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016657/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('store 01a2d79172a28c4bf640b8b154eebd53',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/order/0','v2.00000000000000000000000018/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.00000000000000000000000014/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.00000000000000000000000016/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.00000000000000000000000057/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.00000000000000000000000041/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.00000000000000000000000050/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.00000000000000000000000034/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.00000000000000000000000020/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.00000000000000000000000059/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.00000000000000000000000025/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.00000000000000000000000044/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.00000000000000000000000051/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.00000000000000000000000008/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.00000000000000000000000056/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.00000000000000000000000026/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.00000000000000000000000042/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.00000000000000000000000033/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.00000000000000000000000007/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.00000000000000000000000037/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.00000000000000000000000011/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.00000000000000000000000029/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.00000000000000000000000015/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.00000000000000000000000052/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.00000000000000000000000058/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.00000000000000000000000019/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.00000000000000000000000002/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.00000000000000000000000006/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.00000000000000000000000040/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.00000000000000000000000031/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.00000000000000000000000035/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.00000000000000000000000053/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.00000000000000000000000032/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.00000000000000000000000028/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.00000000000000000000000046/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.00000000000000000000000054/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.00000000000000000000000038/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.00000000000000000000000036/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.00000000000000000000000017/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.00000000000000000000000010/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.00000000000000000000000021/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.00000000000000000000000062/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.00000000000000000000000060/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.00000000000000000000000039/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.00000000000000000000000055/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.00000000000000000000000012/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.00000000000000000000000022/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.00000000000000000000000003/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.00000000000000000000000030/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.00000000000000000000000027/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.00000000000000000000000061/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.00000000000000000000000045/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.00000000000000000000000064/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.00000000000000000000000023/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.00000000000000000000000013/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.00000000000000000000000004/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.00000000000000000000000005/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.00000000000000000000000043/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.00000000000000000000000009/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.00000000000000000000000063/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.00000000000000000000000047/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.00000000000000000000000024/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.00000000000000000000000048/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.00000000000000000000000001/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.00000000000000000000000049/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/0','v2.00000000000000000000000097/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.00000000000000000000000118/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.00000000000000000000000089/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.00000000000000000000000116/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.00000000000000000000000103/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.00000000000000000000000074/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.00000000000000000000000109/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.00000000000000000000000128/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.00000000000000000000000099/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.00000000000000000000000084/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.00000000000000000000000073/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.00000000000000000000000122/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.00000000000000000000000083/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.00000000000000000000000095/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.00000000000000000000000071/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.00000000000000000000000104/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.00000000000000000000000101/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.00000000000000000000000075/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.00000000000000000000000092/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.00000000000000000000000085/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.00000000000000000000000079/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.00000000000000000000000066/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.00000000000000000000000081/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.00000000000000000000000115/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.00000000000000000000000114/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.00000000000000000000000107/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.00000000000000000000000102/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.00000000000000000000000098/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.00000000000000000000000087/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.00000000000000000000000125/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.00000000000000000000000108/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.00000000000000000000000067/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.00000000000000000000000090/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.00000000000000000000000088/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.00000000000000000000000091/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.00000000000000000000000124/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.00000000000000000000000127/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.00000000000000000000000113/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.00000000000000000000000080/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.00000000000000000000000070/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.00000000000000000000000096/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.00000000000000000000000106/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.00000000000000000000000076/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.00000000000000000000000082/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.00000000000000000000000094/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.00000000000000000000000069/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.00000000000000000000000065/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.00000000000000000000000105/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.00000000000000000000000110/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.00000000000000000000000086/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.00000000000000000000000119/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.00000000000000000000000111/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.00000000000000000000000126/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.00000000000000000000000120/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.00000000000000000000000093/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.00000000000000000000000077/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.00000000000000000000000112/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.00000000000000000000000123/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.00000000000000000000000117/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.00000000000000000000000121/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.00000000000000000000000100/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.00000000000000000000000068/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.00000000000000000000000078/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.00000000000000000000000072/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/0','v2.00000000000000000000000187/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/1','v2.00000000000000000000000153/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/10','v2.00000000000000000000000173/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/11','v2.00000000000000000000000143/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/12','v2.00000000000000000000000157/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/13','v2.00000000000000000000000158/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/14','v2.00000000000000000000000184/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/15','v2.00000000000000000000000162/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/16','v2.00000000000000000000000186/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/17','v2.00000000000000000000000146/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/18','v2.00000000000000000000000149/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/19','v2.00000000000000000000000129/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/2','v2.00000000000000000000000139/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/20','v2.00000000000000000000000138/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/21','v2.00000000000000000000000148/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/22','v2.00000000000000000000000168/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/23','v2.00000000000000000000000175/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/24','v2.00000000000000000000000189/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/25','v2.00000000000000000000000136/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/26','v2.00000000000000000000000131/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/27','v2.00000000000000000000000155/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/28','v2.00000000000000000000000178/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/29','v2.00000000000000000000000161/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/3','v2.00000000000000000000000144/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/30','v2.00000000000000000000000159/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/31','v2.00000000000000000000000150/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/32','v2.00000000000000000000000160/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/33','v2.00000000000000000000000151/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/34','v2.00000000000000000000000167/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/35','v2.00000000000000000000000135/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/36','v2.00000000000000000000000169/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/37','v2.00000000000000000000000170/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/38','v2.00000000000000000000000134/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/39','v2.00000000000000000000000142/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/4','v2.00000000000000000000000156/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/40','v2.00000000000000000000000176/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/41','v2.00000000000000000000000154/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/42','v2.00000000000000000000000133/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/43','v2.00000000000000000000000147/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/44','v2.00000000000000000000000190/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/45','v2.00000000000000000000000183/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/46','v2.00000000000000000000000177/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/47','v2.00000000000000000000000181/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/48','v2.00000000000000000000000179/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/49','v2.00000000000000000000000185/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/5','v2.00000000000000000000000132/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/50','v2.00000000000000000000000130/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/51','v2.00000000000000000000000164/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/52','v2.00000000000000000000000191/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/53','v2.00000000000000000000000165/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/54','v2.00000000000000000000000192/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/55','v2.00000000000000000000000163/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/56','v2.00000000000000000000000172/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/57','v2.00000000000000000000000174/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/58','v2.00000000000000000000000180/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/59','v2.00000000000000000000000140/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/6','v2.00000000000000000000000145/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/60','v2.00000000000000000000000152/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/61','v2.00000000000000000000000141/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/62','v2.00000000000000000000000137/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/63','v2.00000000000000000000000166/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/7','v2.00000000000000000000000188/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/8','v2.00000000000000000000000182/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/report/9','v2.00000000000000000000000171/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.00000000000000000000000202/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.00000000000000000000000244/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.00000000000000000000000236/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.00000000000000000000000250/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.00000000000000000000000194/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.00000000000000000000000203/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.00000000000000000000000224/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.00000000000000000000000198/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.00000000000000000000000212/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.00000000000000000000000218/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.00000000000000000000000193/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.00000000000000000000000201/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.00000000000000000000000249/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.00000000000000000000000254/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.00000000000000000000000211/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.00000000000000000000000208/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.00000000000000000000000234/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.00000000000000000000000255/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.00000000000000000000000215/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.00000000000000000000000253/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.00000000000000000000000221/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.00000000000000000000000217/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.00000000000000000000000251/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.00000000000000000000000206/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.00000000000000000000000247/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.00000000000000000000000248/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.00000000000000000000000235/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.00000000000000000000000225/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.00000000000000000000000210/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.00000000000000000000000245/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.00000000000000000000000237/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.00000000000000000000000205/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.00000000000000000000000199/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.00000000000000000000000200/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.00000000000000000000000214/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.00000000000000000000000204/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.00000000000000000000000213/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.00000000000000000000000256/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.00000000000000000000000231/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.00000000000000000000000226/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.00000000000000000000000228/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.00000000000000000000000242/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.00000000000000000000000230/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.00000000000000000000000223/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.00000000000000000000000209/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.00000000000000000000000243/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.00000000000000000000000196/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.00000000000000000000000240/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.00000000000000000000000219/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.00000000000000000000000232/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.00000000000000000000000229/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.00000000000000000000000252/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.00000000000000000000000246/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.00000000000000000000000239/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.00000000000000000000000207/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.00000000000000000000000222/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.00000000000000000000000233/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.00000000000000000000000227/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.00000000000000000000000241/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.00000000000000000000000238/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.00000000000000000000000216/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.00000000000000000000000220/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.00000000000000000000000195/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.00000000000000000000000197/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.00000000000000000000000374/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.00000000000000000000000378/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.00000000000000000000000369/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.00000000000000000000000383/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.00000000000000000000000265/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.00000000000000000000000260/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.00000000000000000000000270/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.00000000000000000000000366/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.00000000000000000000000373/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.00000000000000000000000349/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.00000000000000000000000379/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.00000000000000000000000375/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.00000000000000000000000344/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.00000000000000000000000259/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.00000000000000000000000257/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.00000000000000000000000347/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.00000000000000000000000371/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.00000000000000000000000266/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.00000000000000000000000267/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.00000000000000000000000384/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.00000000000000000000000368/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.00000000000000000000000272/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.00000000000000000000000271/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.00000000000000000000000268/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.00000000000000000000000359/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.00000000000000000000000370/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.00000000000000000000000348/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.00000000000000000000000352/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.00000000000000000000000339/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.00000000000000000000000337/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.00000000000000000000000346/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.00000000000000000000000377/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.00000000000000000000000345/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.00000000000000000000000356/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.00000000000000000000000381/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.00000000000000000000000263/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.00000000000000000000000367/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.00000000000000000000000362/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.00000000000000000000000361/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.00000000000000000000000350/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.00000000000000000000000353/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.00000000000000000000000264/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.00000000000000000000000376/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.00000000000000000000000351/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.00000000000000000000000343/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.00000000000000000000000262/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.00000000000000000000000340/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.00000000000000000000000363/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.00000000000000000000000355/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.00000000000000000000000360/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.00000000000000000000000357/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.00000000000000000000000382/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.00000000000000000000000269/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.00000000000000000000000372/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.00000000000000000000000261/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.00000000000000000000000380/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.00000000000000000000000365/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.00000000000000000000000338/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.00000000000000000000000341/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.00000000000000000000000364/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.00000000000000000000000342/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.00000000000000000000000354/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.00000000000000000000000258/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.00000000000000000000000358/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/0','v2.00000000000000000000000282/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.00000000000000000000000323/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.00000000000000000000000335/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.00000000000000000000000333/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.00000000000000000000000294/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.00000000000000000000000293/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.00000000000000000000000288/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.00000000000000000000000277/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/16','v2.00000000000000000000000308/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.00000000000000000000000286/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.00000000000000000000000278/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.00000000000000000000000336/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.00000000000000000000000321/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/20','v2.00000000000000000000000279/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.00000000000000000000000315/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.00000000000000000000000300/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.00000000000000000000000296/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.00000000000000000000000301/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.00000000000000000000000314/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.00000000000000000000000309/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.00000000000000000000000274/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.00000000000000000000000299/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.00000000000000000000000304/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.00000000000000000000000292/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.00000000000000000000000273/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.00000000000000000000000318/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.00000000000000000000000291/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.00000000000000000000000290/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.00000000000000000000000319/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.00000000000000000000000287/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.00000000000000000000000298/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.00000000000000000000000307/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.00000000000000000000000285/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.00000000000000000000000305/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.00000000000000000000000320/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.00000000000000000000000317/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.00000000000000000000000332/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.00000000000000000000000295/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.00000000000000000000000281/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.00000000000000000000000334/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.00000000000000000000000303/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.00000000000000000000000328/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.00000000000000000000000310/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.00000000000000000000000280/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.00000000000000000000000326/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.00000000000000000000000312/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.00000000000000000000000275/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.00000000000000000000000330/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.00000000000000000000000324/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.00000000000000000000000297/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.00000000000000000000000289/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.00000000000000000000000284/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.00000000000000000000000276/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.00000000000000000000000325/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.00000000000000000000000316/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.00000000000000000000000327/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.00000000000000000000000331/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.00000000000000000000000306/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.00000000000000000000000313/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.00000000000000000000000322/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.00000000000000000000000283/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.00000000000000000000000329/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.00000000000000000000000311/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.00000000000000000000000302/v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.3VXFKFC5LSEUMWVU3A26BBUU47+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',3,15000000,1798912988497339,0),
('~fleet/order','r','v2.ZQFB6BBMS5DDHXXAFOZ7JEAM74+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',3,15000000,1798912988497339,0),
('~fleet/charge','r','v2.IJ3VSU2DJX73VURT3QF4AVXLKT+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',3,15000000,1798912988497339,0),
('~fleet/counter','r','v2.QCXPXNS2SFURO7PUZ5XWGF4H5B+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',3,15000000,1798912988497339,0),
('~fleet/parcel','r','v2.UBAEKUF3KZMUJH5L4D2UJ546ZZ+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',3,15000000,1798912988497339,0),
('~fleet/ping','r','v2.66FXHPW44WKWPPRCSDUFHMK4XG+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',3,15000000,1798912988497339,0),
('~fleet/report','r','v2.SAC7SWTXCNH7J3XU2LIFWWKQNA+a-7-8-1b3jtr2wn230f~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',3,15000000,1798912988497339,0);

INSERT INTO quorate_cache VALUES
('~retention','job/report','keep 0 through 0 history 0 unrecorded false',4952512964762351,4952512964762351,0,0,1798912964762351),
('~retention','job/charge','keep 0 through 0 history 0 unrecorded false',4952512964883244,4952512964883244,0,0,1798912964883244),
('~retention','job/parcel','keep 0 through 0 history 0 unrecorded false',4952512965008367,4952512965008367,0,0,1798912965008367),
('~retention','job/ping','keep 0 through 0 history 0 unrecorded true',4952512964957746,4952512964957746,0,0,1798912964957746);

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
