-- Written at 2026-12-31T17:43:12Z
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
('quorate/fleet','quorate/fleet',2,'01a2cd32c0a47c8e973c7e2bc3851cb9','01a2cd32c092b7dab88e45c6d1b24b36',1798738985106280,1798738985106280,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/11','parcel',1,'01a2cd32c5243d4d14ab75bf3fade536','',1798738986276996,1798738986276996,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"88b88d605f616115bd330d71ffcbcb4e","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986205,"began":1798738986276,"took":9,"by":"vm:20396","input":{"$value":11}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.2769215,"finished_at":1798738986.276959}'),
('parcel/2','parcel',1,'01a2cd32c5244bc1277d1ea15ac8efd8','',1798738986276110,1798738986276110,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"62a9256138f2d52b056895337a869a0a","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986205,"began":1798738986276,"took":13,"by":"vm:20396","input":{"$value":2}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.2760313,"finished_at":1798738986.276071}'),
('parcel/3','parcel',1,'01a2cd32c524090e519ab61588da2e95','',1798738986276229,1798738986276229,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"1ca4c769e4079cdeefd7cb7881ad4f16","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986205,"began":1798738986276,"took":11,"by":"vm:20396","input":{"$value":3}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.27615,"finished_at":1798738986.27619}'),
('parcel/4','parcel',1,'01a2cd32c5244ab9de7437fe84d2f498','',1798738986276369,1798738986276369,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"4f8fd8f3182e617b94f67733e80937c3","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986205,"began":1798738986276,"took":10,"by":"vm:20396","input":{"$value":4}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.2762926,"finished_at":1798738986.2763305}'),
('parcel/5','parcel',1,'01a2cd32c5246e54666f2c2b528860dd','',1798738986276454,1798738986276454,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"95ed5d282aec571ea8674dcd7bce89db","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986205,"began":1798738986276,"took":9,"by":"vm:20396","input":{"$value":5}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.2763827,"finished_at":1798738986.2764177}'),
('parcel/6','parcel',1,'01a2cd32c524f2c70fb63959a78eac96','',1798738986276545,1798738986276545,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"1bfed26a0381af620aa70999463dc1ac","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986205,"began":1798738986276,"took":9,"by":"vm:20396","input":{"$value":6}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.2764683,"finished_at":1798738986.2765057}'),
('parcel/7','parcel',1,'01a2cd32c524c177ed514a0f1350a322','',1798738986276635,1798738986276635,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"98492e93e62a72b6f4636048697d410b","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986205,"began":1798738986276,"took":11,"by":"vm:20396","input":{"$value":7}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.2765596,"finished_at":1798738986.2765987}'),
('parcel/8','parcel',1,'01a2cd32c524c7be0949a77ab0be3f14','',1798738986276725,1798738986276725,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"72dfbaa170c00e37fedfd423c5cf168f","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986205,"began":1798738986276,"took":12,"by":"vm:20396","input":{"$value":8}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.2766523,"finished_at":1798738986.276689}'),
('parcel/9','parcel',1,'01a2cd32c524bea192455e512a80d131','',1798738986276815,1798738986276815,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"8e2de28f6d7d34ea14994487d3cf0a9d","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986205,"began":1798738986276,"took":9,"by":"vm:20396","input":{"$value":9}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.2767437,"finished_at":1798738986.276778}'),
('report/done','report',1,'01a2cd32c7b74a26ac4773c88cfd92d2','',1798738986935442,1798738986935442,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738986910,"began":1798738986918,"took":17192,"by":"vm:20396","input":{"$value":2}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.918156,"finished_at":1798738986.9353635}'),
('counter/1','counter',3,'01a2cd32c7fe99e49147accc63d0abd2','01a2cd32c7f2cecdd31d620f37915521',1798738986982203,1798738986982203,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738986.9820871}'),
('calling','order',1,'01a2cd32c80a8570e4487449df481158','',1798738987018987,1798738987018987,'RUNNING',1,'["","/charge;is=awaiting;since=1798738987;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798738987;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32c805891841fa490d80bc8f49","entries":2,"wake":1798739047018829,"build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738987018690,"ended":1798738987018692,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798738987018829,"child":"charge/1","definition":"charge","event":"28d7820147e0fe9042bb4d18a48c7bf5","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738987.0185754}'),
('asking','order',1,'01a2cd32c8151688a30df7a4c0e07319','',1798738987029096,1798738987029096,'RUNNING',1,'["","/amend;is=receiving;since=1798738987;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798738987;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32c80a3888b57e8166a849586a","entries":2,"wake":4952338987028969,"build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738987028882,"ended":1798738987028884,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798738987028967,"due":4952338987028969}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738987.0287924}'),
('answered','order',2,'01a2cd32c8c21f3f6d869005e0da5c0f','01a2cd32c8391c825a0819e41114da33',1798738987065061,1798738987065061,'RUNNING',2,'["","/go%20on;is=receiving;since=1798738987;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738987;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32c81597fd15180825b254d951","entries":3,"wake":4952338987191528,"mail":"none","build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738987064835,"ended":1798738987064836,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798738987064929,"ended":1798738987191493,"due":4952338987064932,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b84c180d576706862","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798738987191526,"due":4952338987191528}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738987.0647292}'),
('busy','order',1,'01a2cd32c83e1921ef77ce5e2842a5b0','',1798738987070987,1798738987070987,'RUNNING',1,'["","/pack;is=running;since=1798738987;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798738987;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32c8362bbedd70facceea4a5f8","entries":2,"build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738987070809,"ended":1798738987070810,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798738987070896}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738987.070731}'),
('continued','order',2,'01a2cd32c896d26f80000ab62e92a0b2','01a2cd32c86ab994dc427a365ab11bd6',1798738987114699,1798738987114699,'RUNNING',2,'["","/go%20on;is=receiving;since=1798738987;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738987;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"f9579479aec772e438c7f991d25423a8","entries":2,"wake":4952338987150367,"mail":"none","build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738987114587,"ended":1798738987114588,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798738987150363,"due":4952338987150367}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738987.1143036}'),
('shared','order',1,'01a2cd32c87fd884a79724f248b8deb3','',1798738987135527,1798738987135527,'RUNNING',1,'["","/go%20on;is=receiving;since=1798738987;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738987;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32c8667151bc4fd9d2f51fed42","entries":5,"wake":4952338987122812,"mail":"none","build":"1qnrcuc.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738987122477,"ended":1798738987122479,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798738987122583,"ended":1798738987122678,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798738987122701,"ended":1798738987122733,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798738987122754,"ended":1798738987122787,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798738987122811,"due":4952338987122812}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738987.1223931}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2cd32c7c26d576dd08655e538e8fd","kind":"start","created_time":"2026-12-31T17:43:06.946194897Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-31T17:43:06Z in process 20396 on vm,until=2026-12-31T17:45:07Z',0,0,0,27,0,'',0,'',0),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2cd32c7ca8f541ceac44641a6731f","kind":"start","created_time":"2026-12-31T17:43:06.954153496Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-31T17:43:06Z in process 20396 on vm,until=2026-12-31T17:45:07Z',0,0,0,0,0,'',0,'',0),
(32,'charge','charge/1',828025041169,0,NULL,'{"id":"28d7820147e0fe9042bb4d18a48c7bf5","kind":"start","created_time":"2026-12-31T17:43:07.018877202Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2026-12-31T17:43:07Z in process 20396 on vm,until=2026-12-31T17:45:08Z',0,0,0,0,0,'',0,'',0),
(33,'order','calling',494660523831,1798739047019,'workflow','{"id":"64027ecf582297e28456373e9df276b4","kind":"timer:workflow","created_time":"2026-12-31T17:43:07.018907577Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(35,'order','asking',494660523790,4952338987029,'workflow','{"id":"54b544a12a66c7d87352fd3106d86ac2","kind":"timer:workflow","created_time":"2026-12-31T17:43:07.029014745Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(36,'order','busy',494660523776,0,NULL,'{"id":"01a2cd32c8362bbedd70facceea4a5f8","kind":"start","created_time":"2026-12-31T17:43:07.062947794Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-31T17:43:07Z in process 20396 on vm,until=2026-12-31T17:45:08Z',0,0,0,0,0,'',0,'',0),
(42,'order','shared',494660523796,4952338987123,'workflow','{"id":"0b5042934b753946a11a6ee6557c477c","kind":"timer:workflow","created_time":"2026-12-31T17:43:07.135344781Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(43,'order','continued',494660523808,4952338987151,'workflow','{"id":"e7ffeb0c5cd8846353f03904330ff257","kind":"timer:workflow","created_time":"2026-12-31T17:43:07.157868268Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(44,'order','answered',494660523806,4952338987192,'workflow','{"id":"a671f2ed18410b289c6a9246c76407af","kind":"timer:workflow","created_time":"2026-12-31T17:43:07.202534126Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8a4dcebfbe93dc4dac","kind":"amend","created_time":"2026-12-31T17:43:07.212486032Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(46,'reindex','index',315329055787,1798738992212,NULL,'{"id":"01a2cd32dc54857399452900e395ec48","kind":"start","created_time":"2026-12-31T17:43:12.212907234Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(47,'reindex','index',315329055787,1798738992237,NULL,'{"id":"01a2cd32dc6d934636402502b1312cf2","kind":"start","created_time":"2026-12-31T17:43:12.237266027Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(48,'reindex','index',315329055787,1798738992248,NULL,'{"id":"01a2cd32dc783bbbf2f847e246ab3943","kind":"start","created_time":"2026-12-31T17:43:12.248732308Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'54628347d4587b6e',NULL,'{"key":"01a2cd32c79efd542cfd11e847bf9b12","attempt":"5fe57f9296495ac5","at":"2026-12-31T17:43:06.91822569Z","data":1}'),
('report/done',1,2,26,'e0bdaf47ae721d62',NULL,'{"key":"01a2cd32c79efd542cfd11e847bf9b12","attempt":"5fe57f9296495ac5","at":"2026-12-31T17:43:06.930452834Z","data":2}'),
('report/open',0,1,27,'7863c1d1d369696f',NULL,'{"key":"01a2cd32c7c26d576dd08655e538e8fd","attempt":"9eaf7a7c0271ad1f","at":"2026-12-31T17:43:06.954535511Z","data":1}'),
('report/open',1,2,27,'be8a4117cc4a9ed3',NULL,'{"key":"01a2cd32c7c26d576dd08655e538e8fd","attempt":"9eaf7a7c0271ad1f","at":"2026-12-31T17:43:06.968943073Z","data":2}');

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
('report/done','01a2cd32c79efd542cfd11e847bf9b12',1798739586936,'{"value":"printed"}'),
('counter/1','01a2cd32c7d7c7767e46a9a7d88c9a51',1798739586983,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798825387123,'{"value":"2 items, outage=true"}');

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
('01a2cd32c0d694916b4207c7d744aa3f93c9'),
('01a2cd32c0d694916b4239b37cfd5a579e3e'),
('01a2cd32c0d694916b42460aeb16a7909356'),
('01a2cd32c0d694916b424d852735273f7cae'),
('01a2cd32c0d694916b426cf330d99fcb6c45'),
('01a2cd32c0d694916b4277d2c5519d092443'),
('01a2cd32c0d694916b4298aee9b6cd2c7379'),
('01a2cd32c0d694916b42997c50521b5f15af'),
('01a2cd32c0d694916b429e2d6e25239a71fa'),
('01a2cd32c0d694916b429fa91bd69223fe7a'),
('01a2cd32c0d694916b42a01a24a03e157597'),
('01a2cd32c0d694916b42a330a51135fb010c'),
('01a2cd32c0d694916b42c47d5fb17e334b4a'),
('01a2cd32c0d694916b42f64535586bfd0df2'),
('~00016654/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016654/622750f2f36e630b3331616c095c9047'),
('~00016655/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016655/622750f2f36e630b3331616c095c9047'),
('~00016655/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016655/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('store 01a2cd32c0eee86f6df596a2a826ae4d',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/ping/16','v2.7OHMVDZ3EOC2BEENCFOUZ6HNU7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.5W6KNEICEUA3K7RGL7JCGPCVTN/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/0','v2.U4GU2CHTSGQRUD7ZBV7SH4CASC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.WBCDB7QCA7NYNSP7547ENYUFH2/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.CT6LN6SKMLLTPXFJVZ5CO43SPA/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.ZOX2RJSRIPBRV7CTI6G2NQSJLN/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.QSMB7KQ4P4WEBPKISOTNOWWFLC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.2DZKNI2RMDPDD6AG2WUSPVABTU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.74U2ANK24AVB6AVIY3KLX4LZ4E/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.FXBLXQWPUAY2XIJ2CBUE3E3WM6/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.SDB2GDQGNDUASGSXLB4EG6HOHB/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.72PIGT4EJF5GRRKVWOGTRR3CI5/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.QDW2PMI4WEOF3ZOL4ZY5OWLOIS/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.V2VY2OMFGRXQVQSAI6JBSG4FVJ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/20','v2.GXS42SNZMQRX257SNMXZ7IQ53J/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.YE6XFCNG6DCSOTCXXBYGO3DM7N/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.POLHMEX4TN4QP5SCRLQ3KANB5F/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.66M6BK3X6UUQR7YEIWGQP6G3SL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.RGPF5S3WKKDYCZ2BUM3TUXIBQ7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.BQIO3H2HYDRGEHEASOYRFDHXQB/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.ZI3GPFXQU2KWAQ6SHXDK7TGDLQ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.VJAE6RBJSICTY3LMSTEJWHESQB/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.5UM526DA4U37CHFJVF2ZZAHG4G/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.I3ECQL7NBVKBC3Q4HMLX5B3C2Y/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.ZMHAV25PNRTEK77RBJK5KZTXUA/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.YMWAXMHJYK7IHS4R4PJPWCMMQZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.HMI42LES4SMOPJ46LQO7SVORPZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.BFQVFRD7IOQCWWG3IB3J2QCX2B/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.L7K2AP76DAVMKJ4W7DFIMVRIYI/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.JOO4THYWYX4VMIJMP656PPL2WE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.HTKJMPD3ZIHQ6ORRB5H3F5ABIF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.4CX32UZIEAVETV2ZJCIIH3FVR5/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.7C4HTO6BQTXWJL6RHRADMW5L6M/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.N3HGP2XKVOPECKHMDBWHYZ2JEB/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.V75RZ3BK7DYSA4F65B464DBTRX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.7OPYEDHDLYMF7RUU4UXRKXZOW2/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.CRIGGVA4YKKITHSBBSSJQJ2U7Z/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.SFZ6O37LYL3JFHJFOTOTI6H4DH/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.6SZMNDCKZTPI2YMQRZVB23HATG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.OLJ7VIETVNHNAESECDRWPQ4CIF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.PPND7CA3KJJYEMIQMIFYA3MSF4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.BWZ4LKKYZJYI4R5DYXFTNTFNP2/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.ORN2S3OB2MM622ZBXKV64Z44AB/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.SCSC35VE6FTMNUW5VTWYOT2QM5/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.P3P3YS6C2CVUV43ODVYYHOHEDG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.Q6PLQ5HCYVF2T7CMUJFJWNOFGW/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.V7ZPS7DBWO22BZ7ZB2Z6RE2LAS/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.PPUHBMTVA2Q6RZSJX537XYCGD3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.C2DR7GSHJNJFK63QTBBUDOOP4P/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.GX7QOPLPNPCJJ6RN2E55ZMBSAK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.7N4E4P53N7FIW3RVXI65AS2TIZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.PWXDC4R6SJPCOA227HOLGPYJ6B/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.CN2QKG6YYSKFMPNIQNF5YJGS4D/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.MPMP45JQA7RA6MAOYEAXLZNE5P/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.MQ74WXZMKQQ22XPL7KMQUUHRV6/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.MNRN6VJXHQ4MSUUEFG6JCJVOBT/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.ZMTO57GUOME2UBYPWHCTP6UMPJ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.ZCPLFYXBV4KXCO6XJULHQ6WKKY/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.FBMZR4WBWCU7YACXU7BVFKBTAA/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.GD5DTADEVVZW2EDA7QZKNGZNW4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.FAPY6HI7DIYWNWGIOJBXQ5L5Y7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.5GKK5M4WAZB642FEWFC6IXRLOF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.W6ANVY36I6RC4WGTT4RGLHPQP7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.I6QRGKSPLWUL2FKXUGE5LMPPCK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.EDXNPRSZ5VXHTVX5O4VG5UQC7L/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/0','v2.UNETOFR4OMZD5BGGXT3IT5L55B/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.BLI53BAFLCTOU5P4IPWWPLXTBK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.FSK2F7GWQDVNKHKUDIQLZQTSJX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.PW4YCC7BQSLYBNSJMB7GK5CKN5/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.7A653UN6ELWLGJB6DUIGZZ7XMI/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.STI2CHKFZ2XF5N6JNGJSGBTLWZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.AMUAJMLO6DQYIJQD6X5RPBCZGE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.5CDNGIKEAYJZWSLGWINWOWU2XY/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.CFJ4WNOXKRI7M4MKYFLFSRZWGP/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.E7FNSQZ6BZDI7G4N53YFCFDAHN/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.36TUYGDU5TUVRSOCXWC6CZRI7V/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.RFJPR6D7SFXXADY74JCCGRQGA4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.XHLD4FEG4CWERDYHLEJVOLUQCI/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.BB7AKSRYSNF3NJXUJ6PBLCCIG7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.PNDO6I2LTF7O5DEGQC6HLWQMTY/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.CJNDRSOEX4VMBKD2MPA5BKKZ7Z/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.CQ63NYR7BT2FZNGCYSBI55OCYC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.S6D4QRBP6QTGGNDC7LTYTCWBWC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.O7WIT2RWCLGHHCFSK23ZOPBRX4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.EMYM2M4F4O6NJHLWTEX6SLC72R/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.G2KS3QD7RXB5YSBO6SUJFD26TE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.NV6VFIWLLXEXOFP7XVSFGQNARU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.APF4L2E6WVFKWMQ6EMDCUXFZRL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.B3SCT77MIOK5OTMESWX2X2VT5I/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.LRB356YT3NLMHIITDJ6MERIJZZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.JBRSIETYABTHF5NXMR45IBXM7O/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.OM22543UZXRUKFXVTWPSSWZYDV/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.FCDBMP2XUEYK3G34LKQJFKVO26/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.HONY73YTPRVJD65MSSZDYMDW4E/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.WLL2AH23RYSMO4ZUKM4S7YVSXR/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.MNB7KHKBD4WUGMRVUU23QEQQTW/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.7BKDBH5FJBOSN3JYJ6XGAMEH6Z/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.IYGZ4FAFQO6UH24CDDYNW25LXO/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.MUG3Z2Q6AUYKCY5L3WGPMWZ77U/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.BGDWNODSHRCNYGDR2YDWMFWB3E/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.6D6RF4526HKNHO5BIUUTT27MQQ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.EELX72LQMZZJQERJLUGYZUI3CL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.AUYMF3KFPXE7JYSCUDB6T53BW3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.5FBFDVUGTMCEJYS4GYBCEETHZ6/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.6CFGXK4CKGPQHMEYGUDDE6YZM3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.SJDJ35V4JCTNKV3HDVMDT3RVNF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.IU33R6XV56HEX4AUXFDVQ6MJF7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.GKZMC5ZQ6H6KY2LFK3LA3SMMMN/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.EMS25HHTX4J5LWO25QD7AYEOUM/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.6EBNGXOSKYN7SS4S4MTNST6TSZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/54','v2.O5AFI5FI7OBKKCZOHNGROG35GS/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.PQQFIRI23LFSF6L4UZML7UPPKN/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.G2OLS7SCCGGIIZQTJNL2M7TE6F/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.FLXCSCOGHDECRXEO26XNBJGSBG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.VQVH7C5L37DQWMWB2N4YTDEY4O/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.MX5YEKOEJGVASETHKRXXPMBTCH/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.KW5ZREBJTRDAOC2A37NH6UBQKD/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.I7XZPFW65OTP75EHD3CDFSRGKN/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.HAH2EBBR7RTUORTCCFOLHCDNQG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.D3TNUD4OWLIGM6DTYNWNZKHBH4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.HKSZVN7O4YRQGJCTU7OYKQZDEC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.WDZ77LTEQYYC2GJEUYQAEHGUWV/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.JREJEGXEHX4BJVG6RDFNID3WTQ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.64YT67BSS3IQ7NSB7ZRD3OE7IQ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.2GEQW3CN5ALYLPPBLONRCCBQR6/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.RT5T4KAS2PIOCAXDGUJASQTT54/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.5YDYZXPT34D3TCIHQ3E4L2MR4O/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.H4R73WNLFMYLWWGKIHZ3NJL6A7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.C2O7LBN7TLHCGAA4T3PVBYCMHO/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.5GNWL7XLC7AEFIGLASHKV6JHE3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/0','v2.JN2PVDLGJLEXAU6DT3W6RQQSZ2/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/1','v2.5QJX3LF6SJQ5EUNTM2S2SAYI2S/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/10','v2.CYURM4XEC3SV47MNC5BX4RZIKO/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/11','v2.SFHRDN3UWQGZLIEBMENQOECXTD/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/12','v2.5PL5PUDG7KG4RSCUJSUAXQMFV3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/13','v2.ACC22H33LMFJLWGUYTVRBUWQTX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/14','v2.BGBEFANEP5MO7YBC5Y3GZ4GNFJ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/15','v2.V54FPNDIXT3DE4JDIQTJ4B3ZSZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/16','v2.VLHAO3QCVPKYKAUD3LEB3PFPJB/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/17','v2.FBQO2GNWNBN6JX5EBT6WWCHGIX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/18','v2.X5R7CZ77EXYQHQBIEYR2PBYGR3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/19','v2.5X2BKY7FJ737HNAHWQJLPZWMWL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/2','v2.HJTTJHUYRHQRVA4R6C3ODJRI7H/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/20','v2.7VHJ6J7YEXWPTGRXKMW57HUB4M/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/21','v2.EXYRINHGISPJQBIC5OB35WBCAA/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/22','v2.K5GTRXDEGYPNI2SNDXFL6KUVHR/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/23','v2.BPURSDAHCNBM7LZ2ZSG4TPO6P2/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/24','v2.2VHFODVDFQJZ6REDIACJL3BQCF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/25','v2.OZGI6FDZBGWC7YRIRSXEXSUAGM/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/26','v2.AWDIZH4GOB2VHCNDT4Z2JA5DO2/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/27','v2.CCQ7UPAE37XOEMIKJUCAD67MAK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/28','v2.HJGJ6RBRPPECHVMK64UJ4JZM6Q/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/29','v2.P54RMK6VOT7OOXIPG7OS5ONIGB/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/3','v2.WN4V2KYXXC3CQTKS443B5OCHO6/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/30','v2.VDOTABYKCR4IZVAXCHXVMJHE2A/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/31','v2.KT7RGJ72ERZR5WB7L423BWOIJK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/32','v2.YGSQDPTSQH4MKUBQ5IKJWXA5YK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/33','v2.IUCT5XOOPAMIHRZQMEQVAIRZSD/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/34','v2.JINNQQK5FXUHVSNKBLFU7K6RHP/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/35','v2.JEKGEEDUWIHXEX7MHKNLIDDD3Q/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/36','v2.U65KNYS3OYOCUYZPU2TSARQYY2/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/37','v2.K7EZL7OY4CBXJBK2AUEQHJZTPN/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/38','v2.WDUVAJJAERPPK56LMXP7JNGGYR/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/39','v2.V44W4IK23IH3VWZR2FD3CO5CFK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/4','v2.ZJRRPDRICW5KWP2RQIHQNYNOOH/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/40','v2.5FTTMAE2JAWTJKV37LG2EJ5ST4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/41','v2.LE525XRUZ5JOPSMGIFROWTCGWE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/42','v2.AEAFOPY6IBVFGNC3HEXIFDWL5J/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/43','v2.6UJMJQHQKKPY6JFMV4P5CUE3GV/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/44','v2.H7NODS4MI7I3YLGYVEG5EXO3GT/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/45','v2.S32HDH3I5Y25B6ZF35C77N7LFI/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/46','v2.JZ5V7WDICDKJ3MRPSNR36SCZYK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/47','v2.2T75K2LZCZM4N6TSDCDQRGSOTX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/48','v2.XCPC63GQILVVSPPKGJDF7EUEUL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/49','v2.WCZRXKCRBGGNKP6PQZQIGXI562/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/5','v2.POQ2X6G66CZT7LQA3RJSRHCC4W/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/50','v2.U4RNQCX6KVAXDPBUHBPUFOIIIL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/51','v2.Q7NGEBL4VDVVANMKSXN3II4B7S/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/52','v2.USZYNWQS2NEFZLVBSWETFW5YBX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/53','v2.RRAQDO5OTDWEW7ARDCUWRYWPOZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/55','v2.NVIUDTLFKRPT43VT32IMWBK4DF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/56','v2.R7U2HVJMJOHMN5PYYYNZUQAEIK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/57','v2.K3FB4XJMZHOJ2ORRNZ7R5C25AV/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/58','v2.DKXAIXTMZIOSEIXYSC5LQRCYN7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/59','v2.OF6ZWGC2DR2EX3U56N7E7TJWJE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/6','v2.ZAOBI7AEL4ZNOBIM732U3YNBEF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/60','v2.EJB7KNIQSCCXXY54SF4AQDVCM4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/61','v2.MMSF4DUPGOSN55R56RQYL7J5DP/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/62','v2.4CJ4G5VVUYKFHFLXXM2DMCTQ6Z/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/63','v2.4XQABE4PYT3BPQ5Q4BRQRBDS6A/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/7','v2.RX2VD7RREIEAYYK33MTTSRIP4W/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/8','v2.UFD2M4HS43JBOVTQHGDJDP44GP/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/9','v2.FLV5LRCOCXUZXO7AVVUS45NW7U/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/0','v2.3ABUCDAU7I72RUORXLZJ55SUCX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.VIMCWNI2SIAFMIN3QLL3S3MOFQ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.U76VQPLEZEGKJAHI4N7EZIPNY4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.HYPKQYW75B4627NJNXJXI6XL7L/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.XGNZXVBINP5X5WHF7OCSWPC6JM/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.4HR64A3KJIZMPHU7OPNXTFFABW/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.U7QA2DZJ6URBD477PVSOGS4UZE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.KTL33YNVUSWW7L7CNCS6NAQTPY/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.M7LM557HOU3VP7EXXVHYWW5E5L/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.VK3WLHDLNVJ6BJBBEKHV6M3DPK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.OARJR3FRJKIMMC72NCTQJZNDC4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.7LPH7BTMR5PKZM46CYI23PTMDY/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.LMYQSXNEWRK5TGZE5J4KLI7S47/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.3SPXIPHSSXL5RJKNEPHFV5FGQD/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.ENNHICDTPHJ46ROV5ZD6ENHAZF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.AHNNHM35QZHCJJASU77PTTAWUX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.QQEDJD2NL2JNDC7QLNIYPWLEOS/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.GIKQ3TRCGYVGXA4DMHGGEB5XCR/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.RK2UMXY2DISX7KW56ZKFGMOCC4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.DGUFA5UJARUSXOAZK77X67MMZ3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.24DEF5CPCC5WSKQGMZ6DANTWGR/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.WTB4B4HXKDWKFBAFUHYWCK7WTA/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.DCB6RWEILFY2DXZWEMVN7WIWVG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.NPW5YFVPEFPBPXXNEIW5CNO6HG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.CFLYO4BRHN7GS5CYD5L5Y4VT7W/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.CW7EDIDLIEYEVPD56FEDQVIQNS/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.NQLUEPXG74YUSBREWWROJ7WNLZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.3HQBRI4X26U5NALXBVDKN4F2YG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.5B7KPPW4GLR62JWTOVYMVVPNSE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.DXAAJCFWKKLDS6CM5QSXS6INMH/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.CDMWQQZ5VX52SSPTZODLX3TWHY/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.ECCVPCIIJ4V7WU4J4P5H5LYRMQ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.VKTD3I62BOU6ZM27YSHZQMQVAI/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.AUHKIAPPJ5PWAZNC2646FYBX4Z/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.IVQJLE3Y73V72G23PA72ZMKKQX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.E4PZRV7YY7DQVVUVBO2MPRRDKW/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.B735AZOJRM3MPJCVGMA5MEDRY6/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.O7XNVSYZHZCYWMC3WQAXPZL4YB/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.ZCJRA45SUKGCFYULPJJMILZVCJ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.O5IQKYDGQ2LFPJP4PVVN2N7L3J/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.L7P54ABISXXKRDEA6OUJCKOHCM/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.DWCONCFXRM4QSL3DGUM74SVIMU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.2QFL2TKPWHHSBCI4MG353EFMLV/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.ZVITCSKFEDP4BSXAC6A5QCJTVI/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.B2AJ3XT4ZJRYO3IDW2GISTEATJ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.E4LS2WTZUOUAHULQPS26LEM6YV/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.BRRWYPHUVW6R6VWL52TDRGM65M/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.NBUZJA5KS4KF3PT7RM6I2XGMRS/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.DMSYOWNLWCFAZUYAGO6SCX3Q7U/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.WN5MXHNCDX5WCAR6U3LFJQWUSP/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.F4GDC7MX5DYW3ARIYZH3RCDF3U/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.M6NSXSOXKCYCKZYSCGYOKOTTWJ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.OH5Z6ZG37C2D2Q4YDGR56FJHXC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.R3FS43JUVUIH6FQNDWZDPBKCOJ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.BL2PVRVYEIGEGDW7UGXM2QVID3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.MU6XFORIDXMCI3BADARD5NNYLL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.VYQIFBNTGRXN7QT2O7DG7M2MWG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.HHFKFZCIW2TUJN7S45MRPUQP2X/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.FUVAXDSKU7YENF34H7PDSQI6YK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.LQ3ODZT4M5NZTVTETURAPJTYOO/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.K7YVYTIJBR3TEPUTQHS6RAUZE6/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.UVA3XLLJ4XBORNLHDS6BHLTKHI/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.ADQALEPPFKKBS4NMO4IJX2D2ZD/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.EI2E3IZXX7MWMQMSWKSX3OMN27/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.I5IUZFIS4G3XPD7L2PA53OGN5N/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.YXLXSLFZCGHHIP7TL3NY4ZREGH/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.PSJYOSZUCSQOY3MLHJLLZGIZ2G/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.YH5DK6BLRJ5CYTGMGA5DQMQW3X/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.3TGDV4BND5HPPVSK4PJN2MRJQM/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.MZ6FDZ7VH2G6HPC5JMGX5MKAOQ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.RHTMU7BABWN5UIQOUJFZCULF5F/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.DOTCUOHX6MYGFLXEDTOOPR6QXU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.MOHFSNIAV7UPTJV4LJHWXZPDMU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.PL6VFXTRCPTIR4RCNHNZ5SWI4Y/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.2FZKKDO6BII3Q4QHQLYO3LSRRV/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.UNITHZZZEVQDCZF2DLCTOZNIGA/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.OOQEYBG5UMNHC2MBXC4ITR5R7D/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.T3QVU3ZW2EKKAYYXVX3AOCCTH7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.76JGOCXO62W2JSGYLZO7S4K2XG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.SIMX5WDDNC2SGDTBQHQDO7O3I3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.MFQWIOPSBUWVK273PW65ZSVFWZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.KVMIEWXG56NJ5HA4QA3GZGNU3H/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.RJF2CSOS5AC5GRQPKRJ4OTVZSB/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.323DRPLBJKOPARQHNNZW4XSM63/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.XLJMYHGL35HJ3ACNHUOONZGU2C/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.OSGK73QG3UZXPOGNHEJEIDALIZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.S7UY4PTX6J5EBJYHUOQO5L47M7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.QOIFUI2O2M7LGDIXY6TAD7ZXNE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.FNP6DTE3XGEM2QF5O7VZNH5XBU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.UFPRDC4A7ISYRWEI776MI4AVNR/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.L4WRA6GBHXXQMVFTYLXGPMH5C4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.LYVN5DYXZS6YYHWHYKHLQYAQE3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.ZVLMI3542BSFACE7DFPDLAULKU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.AJXANWIFCN7FUYC3ZOJXCGD2XG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.AQKASQFS2T2ML4U7XZP5KEV4HK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.SHDNELMP5CZ5OVHKPCPVQMD2NX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.ZK56WPA2TD6BHS4QNMY3BWJPU5/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.CERF2LCW3MVR3JV72FG4U6X3OC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.IVMX4BWUJBGN33BNZYP4KYAD4W/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.SB52DRE4BZWZS32DRXI3PTCR56/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.QUJ57KXCIYKDUQRHYWZIDQWWBD/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.VJHHRLXX62NLRHE2OS6Y2PMM5L/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.EDI7GPV6RE2SSCKZF7H2HIRE6Q/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.AYP7YQA54HDSL3SFV3OWJU7EWW/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.OASTHJ2G2ZT2TO6BUY3YTG2KH5/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.AFSUB3XW5IOTEGZDTBIJIPHVNO/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.UGSORTK6RMIKDV2YDUDNHEN24G/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.J67PHVVQROXWHMEFJHSXYTIFUL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.DG3HBDPGI6AQT7ELZXC3ZFYUMT/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.HFKFIEI76WH64CJWLYLX4U4RJG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.6T7ZAJB7QEWWIM5N2OSIRXYZMF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.NABZNCS6CXIO3I5I743L62EJKG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.ERRZAZSCX2ULT5UXBUDX2UDVBF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.HBTLQYE3D2G7LMZ2HUZYBR3LWO/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.2LH4PUNT6HZXHFPQ6WNVRDVQIL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.FOM44CZJGDQPP6CNMIJ6D2IIR3/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.AQOG246KEYEJXTY6VIPG5UKS5O/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.PLZG5T2JIC2ZDS6SYBDDYWKSJN/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.P5DEWDBPNGKYI6DMXQDI724QJD/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.PCM4RRF3FF746KPWHX26OX6WE4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.NU643OPXTLTH4MXNIB7OLER72H/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.3ZQUFL2RD2BRX47VXQSZGRZDCK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.C3WB42SLQUNW4APQI7FT3NXF6P/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.4AR7ILHMLL4ZERCT5GTCE7FZHT/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.4AYZUVQ2MAFPCZQO576IZSJKFX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.IA3BSN7ODIZPEIZDTFU3FI3JOU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.NWIX5GXA7QAEZVEVQTF6QSWGZP/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.ZNSKLR26LIQLG3MVITZUAXLCIV/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.PISMWXRBHLIWD763FLP7E3WBOJ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.AXGXQVKB7KPDBGVUGWA4HAYWYG/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.B5FDSQTOVXWVLUPJ7FY5MGKDXA/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.PKBUQH3WMG75IL7OLU6I4Q3MPC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.DJOFTXF37LJ2LELSQIBN4ET7WK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.HATZCTMI2GYNJANZXLQMVILLC4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.NU6KZ3U6NJ6IMC57PCFT6RD2SC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.4GOXEWSLV5KDYTHJ2JFGNPCB5P/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.VLC2RVOW776TODE3GKOBZF7FFM/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.YT6LKQOJQP772JBHKN4OGRM3EK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.W7DPU7G5AADVGLSNTNS3RA545X/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.2HG65B7KEK5JHG4TZF7BKMR7UL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.ZTZ22VP3VPQSV32R7RKVEHBCLT/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.XQBPT3STL4LF2HAVHPYLMS3RTW/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.JRGSTAZVDVWN5NMEKYCABRCZKU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.TEHOCTYUW4IKKD7MMWWX7K7KFL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.TQBYJFLN2JD6YQZSTEKQYPQ7HO/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.UPJBRHENHNZPMKB73TCYDMDP6O/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.WSPOHOQ6SMXQORLG4FHWRXJPJ2/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.JEQXGS3HU4AIYIGIB5OVSLAU37/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.XID74ZVFG5NB6ZRWS4XGVRJSVX/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.U4IYJM4WRL6KN73ZDQJV7KYY4V/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.FCURTW63HI3B6VVHZMWNKBH6BS/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.Z6B664WM7TIZ36ONVB33J2FQ5F/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.LIYR3TU6PR7W5OXCJIMCQ2FH27/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.XOSPPEQ4KQCEV2JUITHJFGWSSA/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.QFR7SLLEMP5HFTWHKFTTL7ROZO/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.K3UING64ZW23ULF444PZXLFA3F/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.A6533FMQ3ZU7DTMGMOUF67QNBU/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.O4E3EXJFVYPY3Z4BUQLGZYPFKM/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.K2ZAY422UDNOMVWUZQ3K5YNJZ7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.MAT7XZFBP47TRJ4RLU6KMBIVWS/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.23ZQ6MYLAHNC7MQLHNL4VXUDVS/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.YZT6VMPD2LIAEOCAQCEYJTIN7M/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.IEI3ZXMZ4PUNIFTYMKQ4O7BVXL/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.BM5EI7CKKMQK5IA32N22DO3EWZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.LBCDXYUJPSME2ZP7RGQ73SBS3K/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.VJAOMJQQJLHLJIQK326SBMN4TC/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.E6MQ7SZSLRIV3YP3E7OKO7JT2N/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.TRGCBEND7HYFG3UWCFAWZGX6JW/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.YVUMUY2KIUTUHBSQO4SYMPAJWD/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.65R6E2IYZ2FO3LMABHAGPELQUE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.64OVFCE5DLAOS2ZL3BGCS337VE/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.5M4VIOWW7VJCVK2PN3CQAI5MNF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.GPD7FBFAVHHFE2TMC2AGVG2FLM/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.3STMUQY3FVH5Y6K2YJW7RFZ6Z6/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.XBMOGJVCQUQZAGV4IH7FJ4557K/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.IUPVKBHN47UXHDKXSBV27JQA32/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.KS2MH7K7ZV527PHZPKGQC46QY4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.Z3WUU6K36FNXF2IDE23ZVQXOEH/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.OHUJUNCW64RU63LKKMPFPBN2U2/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.KAI7ZN6T7ITNOQBYCQM2QAYMMV/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.ZKI6DZPWPYKGZPRND5SPT4Q6WW/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.BZNKXLWZDBYBBKSW53EQVD3O4D/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.ZZBIUUVGSJ7RHVT2DRVFXKX4L4/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.ZAL3YBYPGSPB23MAH4SEQ4FDSQ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.2A56P326PIMTM6WXR443CPBVX5/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.X5RKSGKGUHNEIJ3BJQ6KKD5CY6/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.XB3S5MWVP7E32V4MQ4N7EADLAF/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.FU2SS2YOIZGQWCCZ53QMNJ22IZ/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.GOJZL4UUP2RNZE7Y5ZDSPJDWJK/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.USHZMTV53W2AH3Y472JXBVT3T7/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.5EHDBOGEQJXQAQR34UQIBBPN2D/v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.LW3GPZQS3YCQTAVSLBH3NKT5TR+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739005225095,0),
('~fleet/ping','r','v2.C4NBUIGJDTIUSPZL6NK2KTE7K5+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739005225095,0),
('~fleet/charge','r','v2.B5AYOTEORGORGAG3XOWUXEKHMC+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739005225095,0),
('~fleet/counter','r','v2.DJCHST3VEJMYECO4ZY33CPTZRC+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739005225095,0),
('~fleet/order','r','v2.SRQLLDITHFPNWHLRI75NO27DB2+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739005225095,0),
('~fleet/parcel','r','v2.QEHPQ4SOEUSSZB222XZTZON5RP+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739005225095,0),
('~fleet/report','r','v2.BMM56PWFEFDQSZYQ6G742A52BS+a-7-8-1vofwinty0991~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739005225095,0);

INSERT INTO quorate_cache VALUES
('~retention','job/ping','keep 0 through 0 history 0 unrecorded true',4952338986007366,4952338986007366,0,0,1798738986007366),
('~retention','job/charge','keep 0 through 0 history 0 unrecorded false',4952338986112529,4952338986112529,0,0,1798738986112529),
('~retention','job/report','keep 0 through 0 history 0 unrecorded false',4952338986154233,4952338986154233,0,0,1798738986154233),
('~retention','job/parcel','keep 0 through 0 history 0 unrecorded false',4952338986251528,4952338986251528,0,0,1798738986251528);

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
