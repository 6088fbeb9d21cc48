-- Written at 2027-01-01T10:22:53Z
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
('quorate/fleet','quorate/fleet',2,'01a2d0c6068f378092a0be3727504a66','01a2d0c60672ce4cca699117bbb51c86',1798798968434894,1798798968434894,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/2','parcel',1,'01a2d0c606e4d15698371feaf5da59be','',1798798968548555,1798798968548555,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"dcd8e420b475c326222f17e18671b624","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968525,"began":1798798968548,"took":45,"by":"vm:25202","input":{"$value":2},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.5481486,"finished_at":1798798968.548414}'),
('parcel/11','parcel',1,'01a2d0c606e576969083d30244fbab44','',1798798968549928,1798798968549928,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"1b13df18f178875633e7cf9d2a16cea9","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968526,"began":1798798968549,"took":10,"by":"vm:25202","input":{"$value":11},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.5498405,"finished_at":1798798968.5498803}'),
('parcel/3','parcel',1,'01a2d0c606e44ca1fb879170e7ca2db5','',1798798968548979,1798798968548979,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"f1bab7a0b94f241193facf9ba7b613e8","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968525,"began":1798798968548,"took":27,"by":"vm:25202","input":{"$value":3},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.5488195,"finished_at":1798798968.5488985}'),
('parcel/5','parcel',1,'01a2d0c606e5f58bb7da4a6d17332925','',1798798968549124,1798798968549124,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"a4eca9db2dd498a53c89660024028601","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968526,"began":1798798968549,"took":12,"by":"vm:25202","input":{"$value":5},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.5490084,"finished_at":1798798968.5490713}'),
('parcel/6','parcel',1,'01a2d0c606e571ecee766586a0f62d64','',1798798968549283,1798798968549283,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"950f148d082cd62f3d6c75ed172e948b","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968526,"began":1798798968549,"took":14,"by":"vm:25202","input":{"$value":6},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.5491583,"finished_at":1798798968.5492013}'),
('parcel/7','parcel',1,'01a2d0c606e50eb1862717053bbfa48b','',1798798968549424,1798798968549424,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"037d9c8f9eec562aba9aa32792fa4807","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968526,"began":1798798968549,"took":14,"by":"vm:25202","input":{"$value":7},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.5493286,"finished_at":1798798968.5493717}'),
('parcel/8','parcel',1,'01a2d0c606e5de84ee8b871db2013c0f','',1798798968549543,1798798968549543,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"3e131d70093ac8de642b81d03d79f186","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968526,"began":1798798968549,"took":11,"by":"vm:25202","input":{"$value":8},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.5494409,"finished_at":1798798968.5494952}'),
('parcel/9','parcel',1,'01a2d0c606e54c53c2348d25b054c650','',1798798968549674,1798798968549674,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"6960943249e40d9ef2c96089ecbbec65","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968526,"began":1798798968549,"took":12,"by":"vm:25202","input":{"$value":9},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.5495698,"finished_at":1798798968.5496094}'),
('parcel/4','parcel',1,'01a2d0c606e939c30469eeda44960ba0','',1798798968553487,1798798968553487,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"79b5a49470c8821386bcca2f739a2484","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968525,"began":1798798968553,"took":22,"by":"vm:25202","input":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.5532804,"finished_at":1798798968.5534222}'),
('report/done','report',1,'01a2d0c6079c8db080c08a24b73dc0ec','',1798798968732697,1798798968732697,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798968728,"began":1798798968730,"took":1769,"by":"vm:25202","input":{"$value":2},"meta":{"quorate_values":{"tenant":"acme"}}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.730772,"finished_at":1798798968.732584}'),
('counter/1','counter',3,'01a2d0c607a3693e039a52e291cf7ccf','01a2d0c607a257e6a227fc4f0ea3ec49',1798798968736102,1798798968736102,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.7353687}'),
('asking','order',1,'01a2d0c607abc31f870f3d613c2ef87b','',1798798968747429,1798798968747429,'RUNNING',1,'["","/amend;is=receiving;since=1798798968;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798798968;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c607a5b3ce95dc46edc7e4733e","entries":2,"wake":4952398968747262,"build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798968747147,"ended":1798798968747148,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798798968747260,"due":4952398968747262}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.7470217}'),
('calling','order',1,'01a2d0c607ab439e2d8a35dc9b061dd3','',1798798968747517,1798798968747517,'RUNNING',1,'["","/charge;is=awaiting;since=1798798968;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798798968;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c607a4352338cca6e9a28c6eb8","entries":2,"wake":1798799028742809,"build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798968742186,"ended":1798798968742188,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798798968742809,"child":"charge/1","definition":"charge","event":"898cb05e49b4bdc7095e0b558bad5e36","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.7418845}'),
('answered','order',2,'01a2d0c607d0f1e64a56c6da01e7ec52','01a2d0c607aebd4cf7b7c32b0f617cba',1798798968750059,1798798968750059,'RUNNING',2,'["","/go%20on;is=receiving;since=1798798968;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798968;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c607a616888c1f89ba21ed813f","entries":3,"wake":4952398968783719,"mail":"none","build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798968749847,"ended":1798798968749848,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798798968749939,"ended":1798798968783668,"due":4952398968749942,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b9d2e2d5af1bfa365","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798798968783717,"due":4952398968783719}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.749768}'),
('busy','order',1,'01a2d0c607b0f4dd000bf3e01396200a','',1798798968752601,1798798968752601,'RUNNING',1,'["","/pack;is=running;since=1798798968;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798798968;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c607aec3b50181024286fcff6b","entries":2,"build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798968752448,"ended":1798798968752450,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798798968752526}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.7523787}'),
('continued','order',2,'01a2d0c607b22f8e953d46aae106ff58','01a2d0c607b1e730b76560bae96e64f8',1798798968753144,1798798968753144,'RUNNING',2,'["","/go%20on;is=receiving;since=1798798968;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798968;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"44763fe685e96a6e22a946e43bba9c3d","entries":2,"wake":4952398968753755,"mail":"none","build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798968753015,"ended":1798798968753015,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798798968753753,"due":4952398968753755}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.7524385}'),
('shared','order',1,'01a2d0c607b2982ca2bb3937e7565918','',1798798968754452,1798798968754452,'RUNNING',1,'["","/go%20on;is=receiving;since=1798798968;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798968;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2d0c607af2c6255efa6221877d6a2","entries":5,"wake":4952398968753830,"mail":"none","build":"1y4okvw.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798968753340,"ended":1798798968753341,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798798968753449,"ended":1798798968753529,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798798968753578,"ended":1798798968753612,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798798968753731,"ended":1798798968753776,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798798968753829,"due":4952398968753830}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798968.7531776}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2d0c6079d436ee48b6b2d7dcba748","kind":"start","created_time":"2027-01-01T10:22:48.733711561Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2027-01-01T10:22:48Z in process 25202 on vm,until=2027-01-01T10:24:49Z',0,0,0,27,0,'',0,'',0),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2d0c6079effafecf7ac0f25efcf94","kind":"start","created_time":"2027-01-01T10:22:48.734092116Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2027-01-01T10:22:48Z in process 25202 on vm,until=2027-01-01T10:24:49Z',0,0,0,0,0,'',0,'',0),
(33,'order','asking',494660523790,4952398968748,'workflow','{"id":"74a9bdb0d8a8afd70d0f3fa983853985","kind":"timer:workflow","created_time":"2027-01-01T10:22:48.74730828Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(34,'charge','charge/1',828025041169,0,NULL,'{"id":"898cb05e49b4bdc7095e0b558bad5e36","kind":"start","created_time":"2027-01-01T10:22:48.742890895Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2027-01-01T10:22:48Z in process 25202 on vm,until=2027-01-01T10:24:49Z',0,0,0,0,0,'',0,'',0),
(35,'order','calling',494660523831,1798799028743,'workflow','{"id":"1bac0ac3ea9360f6e771cd5f5125c240","kind":"timer:workflow","created_time":"2027-01-01T10:22:48.746605745Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(37,'order','busy',494660523776,0,NULL,'{"id":"01a2d0c607aec3b50181024286fcff6b","kind":"start","created_time":"2027-01-01T10:22:48.750163992Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2027-01-01T10:22:48Z in process 25202 on vm,until=2027-01-01T10:24:49Z',0,0,0,0,0,'',0,'',0),
(41,'order','continued',494660523808,4952398968754,'workflow','{"id":"1536557f160f665c476a339a36d31048","kind":"timer:workflow","created_time":"2027-01-01T10:22:48.754098255Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(42,'order','shared',494660523796,4952398968754,'workflow','{"id":"506267571c2644ed1ce98eec733d7fa3","kind":"timer:workflow","created_time":"2027-01-01T10:22:48.75434902Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(44,'order','answered',494660523806,4952398968784,'workflow','{"id":"a7e1fb85b577009b16574f4c9c0a9654","kind":"timer:workflow","created_time":"2027-01-01T10:22:48.783913433Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8a07f5c3a0ed7f084c","kind":"amend","created_time":"2027-01-01T10:22:48.784901425Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(46,'reindex','index',315329055787,1798798973786,NULL,'{"id":"01a2d0c61b5a49262cc1879746766e9f","kind":"start","created_time":"2027-01-01T10:22:53.786168214Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(47,'reindex','index',315329055787,1798798973786,NULL,'{"id":"01a2d0c61b5ac3a984ea386356df9d6b","kind":"start","created_time":"2027-01-01T10:22:53.786801234Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(48,'reindex','index',315329055787,1798798973787,NULL,'{"id":"01a2d0c61b5b0844cc5d6481419043a5","kind":"start","created_time":"2027-01-01T10:22:53.787108927Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'51081adbd7c6d4bf',NULL,'{"key":"01a2d0c60798a2b96325eab8fe5763fd","attempt":"909f727705e14ec7","at":"2027-01-01T10:22:48.730875139Z","data":1}'),
('report/done',1,2,26,'5139ed2addcbed53',NULL,'{"key":"01a2d0c60798a2b96325eab8fe5763fd","attempt":"909f727705e14ec7","at":"2027-01-01T10:22:48.732284251Z","data":2}'),
('report/open',0,1,27,'c267f607a1acc4ad',NULL,'{"key":"01a2d0c6079d436ee48b6b2d7dcba748","attempt":"0082146d2bb181fa","at":"2027-01-01T10:22:48.734639914Z","data":1}'),
('report/open',1,2,27,'ecdd8cdfa89647ae',NULL,'{"key":"01a2d0c6079d436ee48b6b2d7dcba748","attempt":"0082146d2bb181fa","at":"2027-01-01T10:22:48.735412543Z","data":2}');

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
('report/done','01a2d0c60798a2b96325eab8fe5763fd',1798799568733,'{"value":"printed"}'),
('counter/1','01a2d0c6079e393c740fdbdb14ea3906',1798799568736,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798885368779,'{"value":"2 items, outage=true"}');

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
('~00016655/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016655/622750f2f36e630b3331616c095c9047'),
('~00016656/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016656/622750f2f36e630b3331616c095c9047'),
('~00016656/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016656/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/report/46','v2.EGOHLIQQWEYDC7KO7FDOKYJNPC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.C6MWG4FNHHM4KDNFOTBFU4JR27/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.ZBVI26RQJK6VRCAPOYTGQKUOQX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.GAZLVE6VIL24RIBIXVBYW4VAOY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.LML4F45HJNAAJYNC2MH4ZPYDIE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.JTPNGGIPRE3DAIYEWWTRPNOIE7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/reindex/5','','v2.RB3QMDAGQONCCMULLLVAP36MJZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/parcel/12','v2.QLCYUN5UVKOOY6S7MBJTKOHL5Y/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/reindex/44','','v2.MBR3ABTCNJQNM6TX5EQQFNGC4E/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/3','','v2.JDKBSRFUSNQI6WESWIC6KJF5BF/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/6','','v2.6IZ5KZLTAOJQBUISODFIVM6H5U/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/61','','v2.FCG4CSOEXBNGFQC2UZ7R5TH5PU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/50','','v2.SQ6PUYTIJQDAMTSFPEWAMFDDH7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/29','','v2.EOYC7E2QTAXRHVZRL4PJ35CJFA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/27','','v2.KOD2QT2QPSH6RJO6OMENW6KEH7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/12','','v2.PZTQTUUYZFRTVIRCFWEPG2S4AI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/18','','v2.T67UEQT2YHYM7HZNCWN3UPF7CD/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/46','','v2.WS2ELAYREDFHXMQN3ZATE5WPL3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/11','','v2.KRBVUDW75NIWEDI6VS5NXKJTNV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/8','','v2.5EQJUXM73RBU4LAEWZ2OTWMMIS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/report/8','v2.IFU3EJFZNVWVQPZ75BKMB5JEDH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/35','v2.36CXGOWSWVRAQ3HZ6TS4GGN5DT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/55','v2.3QWHYLUVPRQZDNCU3XMJXFZDUY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/15','v2.GCVJ2J5CSAF4H3BMTZAKTVLL5J/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/32','v2.NBR3GLFPKRNXQHJRLXB4XSREZ7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/18','v2.P6FT2ALMMRUBD5OHEGWWF776QG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/50','v2.UX23GKRKTXXODGMC6FOFOYBQD2/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/28','v2.BZQHNEDSC7WTXUZIH45SES7BYL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/58','v2.CE5ZQQY2F7GO4WF6HYTYT24OVZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/51','v2.V2GKSH576IYYWOYXAK3TVGHLML/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/42','v2.JJSSIISIXWN73YVSR7BBMME3SS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/6','v2.ZOZ67F3XIYW66H2ERCY2B2TW7C/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/5','v2.S3IHAR3GBADEQ2XNWKC33GINO7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/61','v2.HUGOJBJTS5TGUIVQ7LLK2QQWSR/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/47','v2.AAMFC7PUAYTSUFWTGFTDUFXNYD/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/30','v2.KMCKABIPFALNQVQYRSXVOAKMWD/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/reindex/62','','v2.4IWCVUFVISYBEQ773E3FIILLUH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/15','','v2.LEO3CSCYVYRWH52U3G226BVIIA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/30','','v2.RI5IKHJW7TDA72LZ3XB34T3SID/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/25','','v2.N4ATO7FVDTQIILXKHWXKLXT2YY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/10','','v2.AKNCCZETECBJTVNE64HGWOJVF3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/1','','v2.SYMJZJ3OSQS7LHDESCOYURIXCO/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/51','','v2.ZSZNIUXKDFO4VP6BJSHONGDDJZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/56','','v2.BRK3ETLEZAL6IHVUDEZUXW7YKI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/charge/0','v2.BNFCASA7OITT7TQYEVOLXL36NB/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.5MOTK3BJOTJHVK3TIMZH6XWJI7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.JNSD7ZDBSRVILITSRJDVZBC5CX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.B7MC3Z6M626UDNXY76LNYQTCGS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.I3FNQ2YJMG7Q6IGNXKRMK3XPIT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.CXDKT5RGHSKEH6CJK5ZN77CNLY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.BYTWFOJGBFOXQOBKMTLYJLA6NJ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.JXNDJOFQAXYI2UBIFUJJ4LAIIL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.27BNVLTZZAB2MIEIYXO5RCSYLE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.HUEWO46H376MIZZLLWABW6T3DW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.BOMPUJJTEATMFMJB4QKKJ7LYDN/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.PFOUYSB5L3GGEIJZYBL67HUL3Q/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.BJWU45FG7DQXCITQJ7SQTZT2CA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.M3WMLD2ZDPL2X4MHYKR6KQBZS7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.PJ56ME47E6A7GHXOURLQMZK5X2/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.53YK7MXCEJO5U7GY46XPCC433W/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.JNCT7HIPIDL5U5T3JMCYZICEI2/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.JYLQPVH5I6BCOCXM5SYSKW6TKG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.DJLXXNTXHT2UACNKGK5J3T4ELO/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.C5AH75DB6M6TEIFEEVSJVSVMVW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.OBK5TZCZKKOJC7FE7F4VT6VWVE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.557D74YKXJAGO257MH27UU55C5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.YG2OIT347ZPTDSXD6KEK5CN7P7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.U5RFXR745V56XNR33VQWCE45VU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.CNRLAEM7U2QX2SQXQBRD2FXA7W/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.4V7TAXRXG7AKWMQRH5Q3NS6CIY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.JUYBASU6DGYDUZPEDVLRHM73KI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.YHPHDG2IHRIYBSQV44RWV6FUPK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.HOWNNQBYV2BUEYOUTCAHTRSVQZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.DSWIZPYHHITLZ3I377QJHBIZJV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.3D75AXT555TFAHDFU5E4DCJLWY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.7JLFUQPATU7HUMQKOEBWL6QERY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.353SITQFSB3GDB5XSRDDEZTWOW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.HHHIJBTZPH7SGILOFQJWZ6YZ6K/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.6JT4UES4WUVT2UP6BLMACB7G5Y/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.NMIK63YKT5TH53T22DT7KZOXOM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.NNPBAWRCYUD2553Q7WAMLBS2EM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.ZQNHZS4MHRFEY4DPJNKWZW3ZR6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.P3U3FTIPTJ3Z6F6JHV7OWRVOSX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.WM2HDKHF5DRR6Z3PYYNEV7CFNQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.42CTGI7A77TUUM7KCIEZBYS3DO/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.XMYIJROWWPTXIHP2OJDREILCDG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.X2VJL4SXMAU6JQCIU2ZH2I5OEL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.43GBMETS42R6IL6Q6IM6WB4RQV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.6J2KVTUJX5QYUZSTOIOEK34L4Z/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.2G26QUZJOU45LKMC43XDSAWS6B/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.FT6K3XLLFC3PAUY2KS5SMENHFY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.3YF7WDUTNP653H6BHWJYO4N26Q/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.C6C4DU4BSBYTLBZ27YBPZLVSGK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.GDDTHX5FBKOKH7MXQHJNQAYXMT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.QZX5YDS7BNHGT3AQ7MJLHDYKKA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.6YXLKKZWX6JVFODVC6ICSDV3RI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.QIALD5KASOUPZIBOLT3QYTP5ZL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.6XAFYQCILB4FAGMP3P756MUEIU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.V2OOZWDJJCEUQWJEK74QJQHIPA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.CTDYV44ZC3QYKPFOGMONCWTW7U/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.JABD424SYDUCL3KKSJCDIFVLYC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.KSXB6IRV2LS2PRA6BHZCNQFEUJ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.4QGBCFMVUYGX7TZ2E373E7AOUX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.FZEOPY2OPIROQHSO7DK56QNP2M/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.INOXPHO7UFNMELARRZPAGYIRYK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.VVV5C7LL2FCE7HT6W5SHZD3ZSH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.QPSVTFUHKJ3JECM3C7DXZFFLKY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/28','v2.K5IC7LXRETERHPZWYPIZB5ZITT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/0','v2.UG6U43LYPFCO2SH4KHQZJSDC6H/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.WAPTH5G7D4A6MHPZHBRSI2AHTZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.75ZE2GXP3S2FJHKPCTRFJFRZPM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.X7GBTQ7NTBSVU4YQLNLMFGEKQW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.WF7NU6EV6DTUCFQYRLBKDIWNLI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.64I2GETGVAYZQO7LGTT3SBAEW7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.COHFOCHFSYAUNRWUBDVMIIN5GY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.XEC5UG5VJMCCENPXLZRFL4OPID/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/16','v2.COMG3R5WJVQHCMUBUMIOFOTVYH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.IQ3MYK73UKXPYURNBDSS7SG2QI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.FIO7DXVR7COAHMYKILELEFSRND/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.WD2QEKPBTWMJKJ3EQ7XZGO4PH7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.FDVYPEAN2WLPHR5EEZZSCCWXER/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/20','v2.J36YFPQSDVKHILNTDIQNIAQZMI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.6SVW576DINYHOQNUAKPVQ6YQIH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.2CKZDE6X5FTD6TR3IRUEZ264HS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.RKIWYGB3SAAW5OU2K4VHOT5SFZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.VCORI6N2WRJFIVURY7TUK32TOZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.5NPCRLRC7CP4ELGXFAEBNVZQUY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.Y5JBROFEJMJ55Y2LZRDJWBRGXU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.XOHWSRYGKMSZRH6OCDCJP3WT5L/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.6HWLLE434YWIAZ6HPFWFMAN7AP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.DN2FBXDBPNR3IO2GE7AMSOS54S/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.C6IM4GN4B45QFVLUZV5R37IFGV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.SUZD6EUI7WTB3JNHSAFM3RKJTD/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.ALTHI5LE45HEIKFJPD2ZNTL5WG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.OD74EDT7PROFMQHPW35D2TWTNM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.MNZ3O2MEX6YADPJHUMBH6HYH7F/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.FKN7PMIALZ5KGBX4HL2A5BHDFL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.3FRW42S24PRS4OUFQTUQCASGVA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.VEDYNRRWEVXR4UEOPHG4FLBVYH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.IOLAJRLCS3E5WWHPKK22JY75ZB/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.3G2MA64BM6WXZTKVWE4KYS2HS5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.HRSE5LSPWXYSQW3LXP6U5SATF6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.O3T3QRZV6LTV4EYPCPAAABJKKN/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.FZ5XCJC6O5THHTTEHAKHL52NPR/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.QAIWKTCAG7BCXNX2T4VUT7CT7Z/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.ZAM6ABIIPH6KSSBEOQKIFB257C/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.D7JLP7XWSAW34QXM65CD25KVO7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.4JKVUV2MR2ZN5UXKSYLKP2YTLP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.IEMD46ZIFTGM2Z62GUTTSOAQU4/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.7X733YAF65RFTTZMZ7X373L3TP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.2RN5LRM45DFJAAPWMLC74X7X7K/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.3HST3JZBIFJ5DRHVNYSGV6QSZZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.IR7KL3PERNVPER3OZPQUOTSYR4/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.MJV36VYI7DA4M4ROYOXPTXWCEU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.HVGVGJGOTWFQ37DOUHHDBZ3BAF/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.KFZXXCME46QU4SY6ZNOLT3TUZ5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.5EK5YQ7LKRE4BPYPZVKUQ5LUEE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.5WAKGELM7HXI7WX7BH7HLKJTKP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.OLFJDI722Y7BVSVNS7J5WQZF3R/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.QU3JHOVN35WXCHJIUMMHDJCRXM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.LGU3DI5OMALTRZCSWB4DF6EJFI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.OFRU2RWIRSIAJF6B2NCMGV3Z3O/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.RCYYKIXNBYH3WARCE4IMGFMSB4/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.7JZIKY6MZC4YOJFF3VLFQQBJOA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.JEW7P2NTWTW2JJX3JWUMKW65IS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.7TDLYCCBBSLVPB6BPMI6SZ6KFO/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.JH6YAGXJU5Y3EIMLMGVUFOR7DC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.THTNMKTES6CTSZBZDMRV34NFZK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.WZTD44IFY5C7JNQOWEMH52FPJ4/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/reindex/16','','v2.5QGDKTVX42U3KMUX4EKIHZS2IR/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/2','','v2.UC3VERU7AEBBNESHPJYJ7ATKUW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/20','','v2.23ZQ4FIANS5QI3R6FRBQYLK72W/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/21','','v2.2G56YM53XFABPDGO6LQOQT5LWP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/22','','v2.TUMDKGEUDKEEKVBZZ5Y3VGHAUN/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/23','','v2.AHHKEIWWQCDWHJKPYN63UZXUWP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/24','','v2.U3BA4OST2HORKYUWVMIZ7DJBAY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/28','','v2.TJPKR7QQ7XRURS37U5QR4BNT5R/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/31','','v2.SD4EP333ESH4GX4ZYYSFY2UMSY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/32','','v2.RN5E5OUIHRU5AOFAAH7O3KFWY6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/33','','v2.6VV7UXTYNZTOMQO6R2XCO5R4WQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/34','','v2.MWMEFWEX33XIXHSULXNKXHQQE2/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/35','','v2.IFK4UOXJTHAAIUSZWBX2GGRLEY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/38','','v2.ECBXJUCCTWGOHAVFMY5PZ7NKT3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/39','','v2.GANYYG2KCO5AQVULIK6WDHMP2R/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/40','','v2.MQCRTHMFDRDD3NLHUFTHJHXWQW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/41','','v2.EZRGDXJMUEETZQGBOBVK6EYDFX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/45','','v2.34EWRDWFGVDG2JDUUPYMJWHVSN/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/52','','v2.DSUZ2P2QANNV2LW3CUPH3MDHTJ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/53','','v2.QPDRT655Y5U7EN2KX4IMQTPBNU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/54','','v2.EXS6EUFEVLEESYJDG6A23Z2RNO/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/55','','v2.DV7Y5TT4J2RNRRY5DS73XTNVHF/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/57','','v2.QFU52CVZQWFLDVUHLT74WZXFLS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/59','','v2.V3FIGFD42PHWYTNHGJIZOKFD2E/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/60','','v2.RTEEZQTMX6JJBZTFTW6BTWIMUK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/63','','v2.VD5SX3W2RLUYDKTNHGM2S5FO5G/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/7','','v2.OXRTAFJWQJK4CEBLQ7NIQG4JKT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/9','','v2.RZ4UZYBB52XODSIMANDGTHT574/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/report/0','v2.OO3PMIF6ZQ2OHDA3WTL5WHYRKQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/1','v2.TFQJJUTCR2WYR6CFQTQODNN2TG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/10','v2.C5EUWZ6JDHSIEE27DUVPCZDVXS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/11','v2.5HY4B5DKVPDRLDIFQY35JLJ6F7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/12','v2.3FIWDKYOTZMPZ3GEPBY6ZEOGTP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/13','v2.X22Y4NF35BMXFGJ3WCOKW7GQ67/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/14','v2.ATAXXX3AH2POSAL5YDJBL773ZY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/16','v2.EQK4BP26QBDZOLWOXYKOS2ADWK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/17','v2.L2NEDI75O6O4DMVTGT47LXTVWE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/19','v2.BGPC5I3TIUBLS6TJWOO3BBROHY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/2','v2.G6RL3QG5MHMQCRVFW37OEXBBEB/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/20','v2.5P5PQILQXHHWUVBCTNR4TIKXAJ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/21','v2.SZVF63RQSQ6FNW2SKYQD6WHPAW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/22','v2.J5W4HNMSNPLAUECSAWA6VNVKIV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/23','v2.FEIJN7A6QSXFRD4SMLDQC4GW2T/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/24','v2.JWKQ45D7BO6C6CABRS2P2NJCWV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/25','v2.SFSQISVREQOFTCXJBICTFMTZQ5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/26','v2.OPUKI252AV3IIVBRTVVLOPYJFW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/27','v2.HJHDBCFF74BTGWXNUFE5PUDMH6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/29','v2.BLQWC3Z4OSHNIASBTKDMSQQJH4/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/3','v2.XXZADKIZDTCQPE7N3L4AQQYF55/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/31','v2.WTUH4BG3ZJXJJ3O4DDTUFPF2X6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/33','v2.FZXCKAMTEDWHBN5T5R4SGYMR32/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/34','v2.QCGLXRYZCOVC3HYODGGUKBGCZ3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/36','v2.54GWWH2KSM4C76JHKRW6K2NPKI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/37','v2.WSKOBILF7JCINREPSOBT44B7WQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/38','v2.WAWPIMGDMUMLNKZCQD76ROPT3X/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/39','v2.TTTZRF5EG5MDY4NVZPBKARYQUT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/4','v2.G2XZDQWLWTMS2EYA3NP7ZRGSOB/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/40','v2.ISPLCRJYU2FTUVUA25NDHCSUK3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/41','v2.UWDBWU46QOQUV6YB54SGDLEP2N/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/43','v2.XWFAKNSN5GLXH6HG4MWPIP7R2Z/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/44','v2.PA6ZK5G3YWMLQFBVJXWIRC6A7G/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/45','v2.Q2KFDJ3UNYX6EPCR7MUNPN4BXT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/48','v2.LNALKUZWXGH4JXVSJT5B7N5SO5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/49','v2.33LCNMUC7AJIH2GQS5YH56GUBM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/52','v2.DRYVWFIQ74WO4O3GUGT4NXPCMJ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/53','v2.OXP2LL6ER3TYAU4N2MVNQ226W4/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/54','v2.PT7C5F3PNYWBMSEHB52CDCZMMG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/56','v2.BBDMWOQ2YRQIEAWCISN2SQJJIT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/57','v2.GQRCBMZ7NXRXMGWC6IFWLMS2V5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/59','v2.CGNMZBPAA2F4HPDL5NAN6HNUAV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/60','v2.HIEGOGNTUFK6HJT5PVWBBMEOVH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/62','v2.355KRNMKO5UP4JANUQJRUFLY4F/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/63','v2.Z5X7QPKPZNFIG6DNRXLHMVWXKQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/7','v2.WIVWHJE7RR6POHRRV4LDKL6ZKO/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/report/9','v2.WL4L73OWEKXIKZP3DRSEQVRNCD/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.5ZYNWINUYVEHYRXENEYMECHL7P/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.O6MMT5ICRYMGK5TIPHTFWBA5A7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.GLHESVC5VSWHLKGQCTM3AZCEHL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.REK7WSSOR4VX7Z3WE7QRDCIJMC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.R6HQRN5Z75OKCGJKXZHBSHW547/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.5AZ7QSBBNEVF7ZOZY2W5FTOB4E/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.7JTQPIH5PL6XN4YMA53YMQZWOO/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.G3GZA4AZ326QUHNZ3V6AP4A5YB/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.5CQ2QQI3M7YSUJTSEN7QSQXN2Q/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.3ZQO3WDTD4SDEZWJBJWHPEXC6H/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.H3KQZ5YRWKWIELRIRDIHNPXH5D/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.GUPWRP35EEBBQAPB4AYNQVHSAQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.W2C3D5ICYPUJ3DHKWF2OERGHJG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.ONKC4MG6EKY2TLHL7ZUCGSBLFS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.VO55YHOO4BYJ5RYU6UTUSS4BCL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.AVV27ZGSDV72FX62NFCE4GNJZX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.KZ5WMDKKL5QUQVTS75YAVDPGKG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.HO2J4JPMNRN2AZUCEJM4SJSZCC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.G2EO2WQBLY5OLPGT67TIGAHKCP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.YAMUO6AUR7AKYNSWJRZGEIDTWK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.IKADT5FSHIY2E6E4T7FDKANT4D/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.4BWMIBI2APUXO4XAGCQOWYV32T/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.3WNVHG6LVZW5TDKRVC6IWXSLND/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.V46GIOBYKVLCENTNR6SBRDIEZP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.R77UL7LR7GEDXSDJRYECUDIH2S/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.V4C7IS3TLGXWGD4HDQS22DLGCO/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.C6FOFS6RODPSUEGB4RHNNICP63/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.OENTSSRV4WIOUYHR3BFZFKGK3T/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.NWJAO5Y5C5DJZXSVKVNGDYGODB/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.CZH4BOT2PLH57OL4U5OVDFMX6R/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.MXK2RZFMTTNUGST5GEGVZ7G4CR/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.IVB7N4VGHVM7NKJHZYTZXSWRUK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.6FVFZWHS4XO433SRHK3HT4P2NA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.7K7PIUENVT4LBTPKTQ46RUARIX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.FLG7HYJN4FZYF4E5F4YK5AU3NK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.AEHJ5BGZ6ITC75THSVLH6HVUPM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.4LUC3JEVMFSAK4W47YP47PFWVS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.3XBBXXG63KE3UFC6AYOYQPXB2O/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.DLADN4P5ND6KPETPBD5PIE7F2F/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.O6BKA53CIUQGRS36SADOWZATUZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.LW7RXY7TAS5GYS4QXM252Q6G3B/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.UN3F7MNV55O5CPJ6N4IAFV3QAP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.XVPZ3XUNAIAURUR6EPFBX26N6S/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.VAUGMDUZKLP5DJZGFNK2VGJK2Z/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.J4CHAQMMJADXMYUAK5TCNL7LDI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.E3ZJV4XUMKQDNKRUT63X5BPEOX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.7ZN3HQOE3TJ6YABYLLKJF6EXEQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.FHHG7DD6XKPPHBSLBUL7DLMAUY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.4MJKNL6X6VHRS4MPJ54PD3YE52/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.LZDZLFPZHVY2OL5TTCPBODPIEE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.JIMJNHRZWK6O7LHR4YWDEO75IN/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.BXLUWKW5Z43L5T6Z3SU3V22UY3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.PXC3SVVXQN5XLPFOAOOOEUAWW4/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.T3WSKEMWI7KCJFAZEYHPRMUQLE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.ZLTU27OAJY3PKKPPNNV6DLO55N/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.D3XGNQ66G3WISU22S6UE5ASHZB/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.TJ4FTHOHAFR6QMZT3YVMWJRSOJ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.5AYBAY5QNXLLBIKZJRZSOJFDHE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.4GTIGC7TSRDMSHGYXGQQSTDNFV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.QHMEYKFPE24QD3RPR6IR5HSCJC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.53SXLNNTQPETVOBPIG7MWXXSQK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.OXSYMI7IZV5PRXMWKX7GIEA6OA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.4PTK54C73E4AMXYJ5K5FXZEF4I/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/0','v2.V6TUCWZOOWGVJWGE42OXI7ZZ34/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/1','v2.HILBFGGXYQBMAXNVJEKBVHWYJE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/10','v2.TTAW7VJA5FE3ULSG2XHA73ZO7K/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/11','v2.XQPTKCI4MTHSIYWGNKC3D6BTVK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/12','v2.QCNGZFQKLMSONQVQLEITTFX62H/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/13','v2.LVCO72M4MUCCP6CW5VHPLUOLI7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/14','v2.CD2IPQ7GLFU2MLABOVY4M2ZAYQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/15','v2.7SAFBQOMISCWBEHL762QCGHUU6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/16','v2.CRJY7F6JWL6PP34NFUEL6F3M55/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/17','v2.DVLBKT4RFREKMU6ITGFV5WHTNA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/18','v2.BVX4NGN3HOQFZGB5BVGELSGM3Y/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/19','v2.22SUMGDFLAJ5ENJB7ZKSKHI6MT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/2','v2.KPS7354FCVXLVQLK6BFTB5XW6X/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/20','v2.PJSHP74ON24S27WOT7LRSS5GIU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/21','v2.54PPSVGCETEKTMTMY2364WPKNT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/22','v2.2NK6LVNBMUN4GUROALDGZQ2UXG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/23','v2.UBDERP5NG6ZHD7NJKNAU65MEIL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/24','v2.HS6HEKUIN5VZ3FQDGONDRAUU2I/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/25','v2.HA5A33ED6OLWKPIK2YMF2Y7OOL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/26','v2.U65RGFUTIOIDM7L7ZYJDKIUNUQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/27','v2.E7QQGGQS3HF2I6GP2NURXT57CV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/29','v2.LHW7WW5V7VZBWGRAWJYXJJN2XF/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/3','v2.KQLISSUCYO5GZH2G6F3P4VYWDN/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/30','v2.4Z6WOUW455Z7ES5O25CYKCKCCO/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/31','v2.RPQXEFDEQERK43IXI3IPPOJB5E/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/32','v2.7ULZI2TBYFR4ZHPT5K5BPI2ECH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/33','v2.SDOGJHYCQG5MDIFKVWXU6LVN4T/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/34','v2.CEEOJRX6HXV7ZM3DIICP3MBJIQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/35','v2.V5K5BAC3YI2VJNBWE6BJCFQ3WJ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/36','v2.AFDJZL2C6VWQCYO7HUVPKHQGWY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/37','v2.X5CIZVPZQLAWCSODI4BFQM5NSF/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/38','v2.IE54VPNJZ7MIHCVHDQ4BMYHDDL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/39','v2.5NOYNV5SJMA63QV3ZCG67Z5CIP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/4','v2.ASSN7QF5KDJVLOLLSTZKASDDKG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/40','v2.FK464TR35UXJQG2DNLPXJYHMRJ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/41','v2.WTVXNCWYLC2MCVQT74CR6PAUS5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/42','v2.S7M576CZLREFPUDNUEPPKN4I26/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/43','v2.CFGUCFXFWLV2GBCYJ2YQGU53BK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/44','v2.WAIWTOHUDQDR32BQDMIJ7IFDCP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/45','v2.GI45GGWUGM7TQ2NV7RTYYWKUWM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/46','v2.3I4ERU6EG7NTNWLFFKJ4YRSXH7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/47','v2.GZSZYRMAQKWMBZW3AO7JR5NBTP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/48','v2.2RO4YHQGT6MJCDMVYD5X2RUXIC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/49','v2.SKY5VUAUWAIDCOVIV6K7ARLSW6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/5','v2.3CIUZYTZJ3AI2ZJV2LAIRQCPD6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/50','v2.44SPFYZMOHN25YJ5DDDVEXS7H3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/51','v2.FLRIRXCZC6WKDWZJEDS3XF3DUF/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/52','v2.N3EZJGIHKNEQJC2FHWDRVQE6UP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/53','v2.NWBFS7HNE7NC7MB7GP2JZZQOOX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/54','v2.IP3JU3BTQ7VC4WRDIF4MBDLXIA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/55','v2.YW7KHANWUTLHZPFPDIBGLOQXPG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/56','v2.YALRJLSNDCYPXMYYMQEFQQB6QG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/57','v2.2NCKUIP6EKS55N7GLZCS3I55ZA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/58','v2.67MB53L7ML5XNMMMS6PU6J5FD7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/59','v2.URQ3HWZ4XKCYE7BXSHWX3B5IFM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/6','v2.ZTBD5GDQU2SYCDOH6MLC7X45D7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/60','v2.L76ICDOQKPJOFSGBX7QDXBFIRV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/61','v2.SHY6ZVBFVIK5PH7Q5N5XL4M6CE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/62','v2.2GSJOFWO4E7Z533KCT65ZNQMUY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/63','v2.6VMPHZKLUUNDLV65R2B7FY3LEU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/7','v2.RGIVWLJP5BZS2ATVCXEBK2RDWH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/8','v2.WB3L3FMXRA6BCABQCC7RPC4HT2/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/order/9','v2.EBABOUDNA4UOHTQCNGVYHPT2XL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.JTTVGW4L4HFZKRN2PMSJXXGLUN/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.7XPI2DSPLJIY3EYUWDRCEFWWXX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.5CRH6IRPD5MF7A5XYIJYDG24E4/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.GJYUVPH4FHAA5CSMNXCNC4GRG3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.SCRXUJD3N3WV5UCYQS3YDZERBB/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.RCCI6RZ5I23EBJPBF7GTBBYBZR/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.2TXMORL3KYN32HUUK5B2ZJOVTR/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.XPJRXSSRSEI4MWW5CXOFXVRVIM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.DQ42ILNT3BFRMCIF3Q7Y2SZ63N/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.M3E32P4K7WGOLJYVC5STBXPNW4/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.ID6ONHFZLUVSEV3J7KOBTC5AG6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.VTWKV3PCCZGYJHJHKXFIJ3X24S/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.NSJK3SPIHXZKFU7Z3A3NHGAMFY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.3EHB3LHXWQFTC225EF2XY47NGE/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.CGBBWMPIN2R33R6IUUU7RY2AVV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.4FTBUBUV7ZPX2RAIKDZFZHKCAZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.U7ZXUB5EGNFMFPBHL5CD6YZE2Y/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.G6JJFCJSSIE43YXT6GRL34CR46/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.QZELDFDM4R2LBDLNSEF5URLEMV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.BUUONZEIUKDOA4IVKGI4QE2RAX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.O3SGK5IQMMZ56TYKXGHUBXMRRH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.6JVVCVMFHXKDMH7CLPLBKGTK5B/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.PV3CJBVS757GUHIXRC5R4YQRRK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.JFURVIZTXX5DROJWNWESQGKZWK/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.TSLZJK5K4NXXS5DRWZF554NNOI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.KIXHFCSW5VSMXUL7KBAVB22CXD/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.L3QLAMUDUWZJF4H6CK7JSG46GA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.WUTDHH5QXKKP7P5XOJU6F662HP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.TIB2B3EBGCLNMU5FKP43AA6OSU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.5NBKR3VYPMY7NHIY3HYZJDHGZZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.47PPD2T5DQ3X7NZ7YI2II7XXMM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.3EF6VKKY4W5YZF44LEHDL2YCVP/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.QSEQ2DDZHQFTDP54QLKNNJDDYQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.CMBFOIUJHS3SZEFJWDRBHD2UDY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.OJMUDQGVNQUMHTECQFBN2RT6WX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.OEKPIHIXT4K44BX3GKHHO6NBX6/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.K5KVDPR45C2NEZN5AHKFLE3NN3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.E3VUYAA24UGB5ZEX2JTSANSO7C/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.RTKBNHEH7GMNWFUU6S3YGPPXZC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.FHRZM5CVJLFBVXOCDAKKXSRYGI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.M3KEMPIJB45WGA3C3F4QDYMKVG/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.PZKOBT6ZKVIUZGTJQAIOH7YH4C/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.JH2LTNKHEWBX237UFZOQJGZ4Q3/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.OWWKBG5I3C6POTKI6IFNJWIBFX/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.BK5C3HXPIK5YC4V2JVYQOZ6CX5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.G6ARKDBITONBJBTQDE4WKM5IOQ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.ESOEXMBFXAPUOLVP5GKIRFL7CA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.DOWN42QMLQVVF6WOHOUUABYTAM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.OLMBQ2ACALW3YAHBFERXIFZUBH/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.OPM42HYVOB5I7ZYPVO2AF7YATD/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.VI5MTOPBBP2DCT47BFFNLQDP4P/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.U2LTCNI2E3HN4L7KZG2KLZYWBV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.Z2TLK2UWRQTBXXDLQCNFP53KXS/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.77JX4YVCSTQUNGBAFKZU4UXTRW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.JSK5CUT243O7LEWUYUUAFYJBDZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.GBT4MMZ3YOL3LPYWRR25627YPI/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.KON5KXWXAAHVRAY5FXDAUHATDU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.VQF4MYPS2FIXQUZNLF2XSKQAOZ/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.CSGQJN3PR2KVUX4DTRTYZWUDLY/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.RB2ROO7GY2RWWADDNZZTNPGRZW/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.FSMXWHSZH33TJQPTFLV26JVWIB/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.AWWGIZOLRKU4B3WBHYULMPRI5O/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.N63RWX6DXZI7E35IKH3LXPZPEL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,3,1000000000000000,9000000000000000),
('~fleet/reindex/0','','v2.EBWCZWXSR5PJ42P7XUTTPVX6RT/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/13','','v2.C36OPLKY64UUGC4XMJIXWCPIFN/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/14','','v2.AEVB7OPIVR5FUL75DMQILG3LG5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/17','','v2.SXISTO6KTWA5A42BJSJY2T43FL/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/19','','v2.UT2CYLFXNU24RXABVHUMYFTBC7/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/26','','v2.LPJT3RISEJSWVYUMEPRBO7T6H2/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/36','','v2.YOF2AKOVVCYF5J77CYDDCKNS3L/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/37','','v2.KXWOQZ5DITC4MHWCAXNF4LDKPC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/4','','v2.WVSR76QMZKS4AIRMN3HT3ZKWGU/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/42','','v2.XIR3J6ODA2QTG6OIVM3Y7TN27Z/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/43','','v2.MACOCDTB37IA4MZAEUJVVWJAZA/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/47','','v2.ZTEU5HPMSRNB6CYYMXNQAAFPOV/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0),
('~fleet/reindex/48','','v2.VOSXA4PAMRH4RBYLTHAECSU7NM/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/49','','v2.P32H3UABGQ2RGNRABSI7EZAYMC/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/reindex/58','','v2.IHH2OCJ6YYNQXNXHE5VZDW2LK5/v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,3,1000000000000000,0);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/reindex','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.YPAPUTQVA6S2W2KW4CMZZ4JXPI+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798988469650,0),
('~fleet/reindex','x','v2.7UY25UHHVMQN3MKZIH6VXNP7L5+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798988463307,0),
('~fleet/ping','r','v2.5BUFKWKXYDWXGWI4V7SSWXE27K+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',3,15000000,1798798988498596,0),
('~fleet/charge','r','v2.PZ7CCM6XM4S7RYTFC7XPEBJ5TA+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',3,15000000,1798798988498596,0),
('~fleet/counter','r','v2.BG6CNMLV3UC6SUSXVZUCCQAIPG+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',3,15000000,1798798988498596,0),
('~fleet/order','r','v2.EVX5XJPHFQZO3NNNPZXW6SU6ZF+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',3,15000000,1798798988498596,0),
('~fleet/parcel','r','v2.5GSIZYV6O5QMRMETFDIAPT477C+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',3,15000000,1798798988498596,0),
('~fleet/report','r','v2.4IVPU3FLJK2LFXW5I7EABDT5QR+a-7-8-2da71600lcn2c~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',3,15000000,1798798988498596,0);

INSERT INTO quorate_cache VALUES
('~retention','job/charge','keep 0 through 0 history 0 unrecorded false',4952398968518517,4952398968518517,0,0,1798798968518517),
('~retention','job/ping','keep 0 through 0 history 0 unrecorded true',4952398968518542,4952398968518542,0,0,1798798968518542),
('~retention','job/report','keep 0 through 0 history 0 unrecorded false',4952398968518555,4952398968518555,0,0,1798798968518555),
('~retention','job/parcel','keep 0 through 0 history 0 unrecorded false',4952398968539546,4952398968539546,0,0,1798798968539546),
('~retention','job/reindex','keep 0 through 0 history 0 unrecorded false',4952398968541050,4952398968541050,0,0,1798798968541050);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
