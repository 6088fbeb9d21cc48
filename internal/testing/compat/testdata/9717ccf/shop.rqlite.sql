-- Written at 2026-12-29T12:15:22Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,checkpoints INTEGER NOT NULL DEFAULT 0,exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT,max_attempts INTEGER NOT NULL DEFAULT 0,earlier_errors TEXT);

CREATE TABLE quorate_checkpoints(execution_id TEXT NOT NULL,scope INTEGER NOT NULL,name TEXT NOT NULL,revision INTEGER NOT NULL,stored_at INTEGER NOT NULL,bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,scope,name));

CREATE TABLE quorate_journal(execution_id TEXT NOT NULL,place INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,place));

CREATE TABLE quorate_streams(execution_id TEXT NOT NULL,place INTEGER NOT NULL,next_place INTEGER NOT NULL,scope INTEGER NOT NULL,token TEXT NOT NULL,parent TEXT,entry TEXT NOT NULL,PRIMARY KEY(execution_id,place));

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
(1,7);

INSERT INTO executions VALUES
('quorate/fleet','quorate/fleet',2,'01a2c1b9e8ab7b8bd7c8d0e983a621d2','01a2c1b9e8931f9c93c1af489e2c98a0',1798546516115217,1798546516115217,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/2','parcel',1,'01a2c1b9eb4d79bd789ce62c6ba6f3cb','',1798546516813145,1798546516813145,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"ddd7e2cc9b164e1cb9217128cdbd3c35","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546516795,"input":{"$value":2}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546516.8131192,"finished_at":1798546516.813135}'),
('parcel/3','parcel',1,'01a2c1b9eb4dca9d51a891f75c6e4e7b','',1798546516813178,1798546516813178,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"7ed156475a5b8ba334e13bb24c47873c","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546516795,"input":{"$value":3}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546516.8131511,"finished_at":1798546516.8131664}'),
('parcel/4','parcel',1,'01a2c1b9eb4d29acf9cfcb08ded41ac1','',1798546516813211,1798546516813211,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"69301a65b0ad7edbf0e2623819c4ca43","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546516795,"input":{"$value":4}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546516.813184,"finished_at":1798546516.813199}'),
('parcel/5','parcel',1,'01a2c1b9eb4d8b28b754c3e78c05b5d8','',1798546516813260,1798546516813260,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"9807b8f2e6169c4a30937f601bb657c1","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546516795,"input":{"$value":5}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546516.813217,"finished_at":1798546516.81323}'),
('parcel/6','parcel',1,'01a2c1b9eb4d4ac744341ea47f285960','',1798546516813294,1798546516813294,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"9f0b76aec2b526aeb4ba9b8de1ba8f0b","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546516795,"input":{"$value":6}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546516.8132665,"finished_at":1798546516.8132832}'),
('parcel/7','parcel',1,'01a2c1b9eb4dea122904cebfba76385d','',1798546516813330,1798546516813330,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"974a3a3a5bea7be749c997267dce559c","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546516795,"input":{"$value":7}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546516.813304,"finished_at":1798546516.81332}'),
('parcel/8','parcel',1,'01a2c1b9eb4df76cd708810f2f555a9b','',1798546516813360,1798546516813360,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"883126e49954d0fa3da286bd2fddb8c7","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546516795,"input":{"$value":8}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546516.8133364,"finished_at":1798546516.8133504}'),
('parcel/9','parcel',1,'01a2c1b9eb4de0e97ca75d884d8fdfc8','',1798546516813394,1798546516813394,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"3b822499535ff687b4dab6c3408913c5","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546516795,"input":{"$value":9}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546516.8133683,"finished_at":1798546516.8133817}'),
('parcel/11','parcel',1,'01a2c1b9eb6e5ccd862748c1683834d6','',1798546516846322,1798546516846322,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"4fd765d02da844d29d8bc09888624380","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546516795,"input":{"$value":11}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546516.8462045,"finished_at":1798546516.8462822}'),
('report/done','report',1,'01a2c1b9ecde9fc27405c5e7279a1296','',1798546517214617,1798546517214617,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546517191,"input":{"$value":2}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546517.2102232,"finished_at":1798546517.2145867}'),
('counter/1','counter',3,'01a2c1b9ed261fe33c4640977a086237','01a2c1b9ed21ef397bb4fcce586e5e60',1798546517272023,1798546517272023,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546517.27195}'),
('calling','order',1,'01a2c1b9ed4e3f1ffb43338de1e44e15','',1798546517326741,1798546517326741,'RUNNING',1,'["","/charge;is=awaiting;since=1798546517;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798546517;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9ed2de8f63504c71c56b813a1","entries":2,"wake":1798546577301788,"build":"ggol9p.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546517301717,"ended":1798546517301718,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798546517301788,"child":"charge/1","definition":"charge","event":"055a0fd5aa23f5a7ca5b966a6337fa15","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546517.301678}'),
('busy','order',1,'01a2c1b9ed80340f9aaa79d1acef13fc','',1798546517376684,1798546517376684,'RUNNING',1,'["","/pack;is=running;since=1798546517;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798546517;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9ed59f29acda96bf7c6b17a2d","entries":2,"build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546517376560,"ended":1798546517376561,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798546517376632}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546517.3764827}'),
('asking','order',1,'01a2c1b9ed81e2a9dee5947b053685ed','',1798546517377023,1798546517377023,'RUNNING',1,'["","/amend;is=receiving;since=1798546517;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798546517;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9ed2e1da3e4aab60fa859a39c","entries":2,"wake":4952146517376968,"build":"ggol9p.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546517376939,"ended":1798546517376939,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798546517376968,"due":4952146517376968}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546517.3769023}'),
('answered','order',2,'01a2c1b9eddb95a0176e1022a34d1814','01a2c1b9ed81189f8eb37d3f960e1fa4',1798546517377154,1798546517377154,'RUNNING',2,'["","/go%20on;is=receiving;since=1798546517;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546517;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9ed530de1d85299d9076b20cf","entries":3,"wake":4952146517441867,"mail":"none","build":"ggol9p.2","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546517377104,"ended":1798546517377105,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798546517377123,"ended":1798546517441850,"due":4952146517377123,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b8dfbb7fa6ed6d493","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798546517441866,"due":4952146517441867}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546517.377077}'),
('continued','order',2,'01a2c1b9edd7179586f549205c7abeff','01a2c1b9edb684f68a11202044b98870',1798546517430468,1798546517430468,'RUNNING',2,'["","/go%20on;is=receiving;since=1798546517;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546517;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"6a052a0e8b3a89c793923d90dd4bef96","entries":2,"wake":4952146517441979,"mail":"none","build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546517430425,"ended":1798546517430425,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798546517441978,"due":4952146517441979}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546517.4303045}'),
('shared','order',1,'01a2c1b9edd7d263e2ab7dc4b1e1dc5f','',1798546517463804,1798546517463804,'RUNNING',1,'["","/go%20on;is=receiving;since=1798546517;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546517;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9edad5a3a3805f482c6f2de62","entries":5,"wake":4952146517442247,"mail":"none","build":"ggol9p.2","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546517442121,"ended":1798546517442121,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798546517442142,"ended":1798546517442178,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798546517442189,"ended":1798546517442201,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798546517442210,"ended":1798546517442221,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798546517442246,"due":4952146517442247}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546517.4420962}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2c1b9ece9bb4ef9e987ad32ebfaf8","kind":"start","created_time":"2026-12-29T12:15:17.225781866Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-29T12:15:17Z in process 16867 on vm,until=2026-12-29T12:17:18Z',0,0,0,27,0,'',0,''),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2c1b9ecefadb8ab159c78e9196d38","kind":"start","created_time":"2026-12-29T12:15:17.231109366Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-29T12:15:17Z in process 16867 on vm,until=2026-12-29T12:17:18Z',0,0,0,0,0,'',0,''),
(33,'charge','charge/1',828025041169,0,NULL,'{"id":"055a0fd5aa23f5a7ca5b966a6337fa15","kind":"start","created_time":"2026-12-29T12:15:17.30182127Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2026-12-29T12:15:17Z in process 16867 on vm,until=2026-12-29T12:17:18Z',0,0,0,0,0,'',0,''),
(34,'order','calling',494660523831,1798546577302,'workflow','{"id":"e122cae1da598d03461070339d31c5ea","kind":"timer:workflow","created_time":"2026-12-29T12:15:17.301835377Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(35,'order','busy',494660523776,0,NULL,'{"id":"01a2c1b9ed59f29acda96bf7c6b17a2d","kind":"start","created_time":"2026-12-29T12:15:17.337838728Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-29T12:15:17Z in process 16867 on vm,until=2026-12-29T12:17:18Z',0,0,0,0,0,'',0,''),
(37,'order','asking',494660523790,4952146517377,'workflow','{"id":"04535ccda83226d4a5ca5ed26450d6b7","kind":"timer:workflow","created_time":"2026-12-29T12:15:17.37698401Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(42,'order','continued',494660523808,4952146517442,'workflow','{"id":"d318f12129f7973c480097420d1791b2","kind":"timer:workflow","created_time":"2026-12-29T12:15:17.463526899Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(43,'order','shared',494660523796,4952146517443,'workflow','{"id":"513f1a5c3080d4ac2615232144720c11","kind":"timer:workflow","created_time":"2026-12-29T12:15:17.463774143Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(44,'order','answered',494660523806,4952146517442,'workflow','{"id":"082b7a5d9648aec7d891280fd9052f33","kind":"timer:workflow","created_time":"2026-12-29T12:15:17.46790528Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8a3a68ba2f88f27718","kind":"amend","created_time":"2026-12-29T12:15:17.503385219Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(46,'reindex','index',315329055787,1798546522507,NULL,'{"id":"01a2c1ba018bc1fd1679e4fe5d8b1d81","kind":"start","created_time":"2026-12-29T12:15:22.507105246Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(47,'reindex','index',315329055787,1798546522526,NULL,'{"id":"01a2c1ba019e5c081c9ed196c79f470d","kind":"start","created_time":"2026-12-29T12:15:22.52667397Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(48,'reindex','index',315329055787,1798546522530,NULL,'{"id":"01a2c1ba01a2cee4ade5c1f214e7b957","kind":"start","created_time":"2026-12-29T12:15:22.530366945Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'7135cac69f1c0964',NULL,'{"key":"01a2c1b9ecc74b8986b7f58499357e4a","attempt":"95edaefdb8c562b4","at":"2026-12-29T12:15:17.210281301Z","data":1}'),
('report/done',1,2,26,'9d6f9adcc7442b8b',NULL,'{"key":"01a2c1b9ecc74b8986b7f58499357e4a","attempt":"95edaefdb8c562b4","at":"2026-12-29T12:15:17.213988773Z","data":2}'),
('report/open',0,1,27,'7d3f54c8bf43428d',NULL,'{"key":"01a2c1b9ece9bb4ef9e987ad32ebfaf8","attempt":"a5f1ae6e5c55acc9","at":"2026-12-29T12:15:17.247342385Z","data":1}'),
('report/open',1,2,27,'070cac6380bc45da',NULL,'{"key":"01a2c1b9ece9bb4ef9e987ad32ebfaf8","attempt":"a5f1ae6e5c55acc9","at":"2026-12-29T12:15:17.261650534Z","data":2}');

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
('report/done','01a2c1b9ecc74b8986b7f58499357e4a',1798547117215,'{"value":"printed"}'),
('counter/1','01a2c1b9ecf6d7850425f106070146e5',1798547117273,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798632917424,'{"value":"2 items, outage=true"}');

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
('01a2c1b9e8b0c3985aa50cbff7f60a25c16e'),
('01a2c1b9e8b0c3985aa50fed47f161f4d3cf'),
('01a2c1b9e8b0c3985aa5517d07fba011be61'),
('01a2c1b9e8b0c3985aa55cb11bb42c6e9f8a'),
('01a2c1b9e8b0c3985aa56081cfffe813174e'),
('01a2c1b9e8b0c3985aa58b9a25f04f58cca6'),
('01a2c1b9e8b0c3985aa59ec05559c343f8bc'),
('01a2c1b9e8b0c3985aa5b69e56c1290fa7be'),
('01a2c1b9e8b0c3985aa5d9adb6b54c371fee'),
('01a2c1b9e8b0c3985aa5e0f2598ccd1452cf'),
('01a2c1b9e8b0c3985aa5e2614ea648bfef11'),
('01a2c1b9e8b0c3985aa5e4216b2c865f62c7'),
('01a2c1b9e8b0c3985aa5ebc6a5690476f29d'),
('01a2c1b9e8b0c3985aa5edee3a722fba519a'),
('~00016653/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016653/622750f2f36e630b3331616c095c9047'),
('~00016654/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016654/622750f2f36e630b3331616c095c9047'),
('~00016654/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016654/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/report/0','v2.CIYGQDUHIYRIYL4EJVLEOW236Z/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/1','v2.6AAOOPHD5XPQ5KV4ME57NCHHT3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/10','v2.MTM4ZDMWPVOIC3GS6JX6DZ3TUK/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/11','v2.3LDLKUGZZQQEZJVA4LQL2ZNCUV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/12','v2.6FHQSRYBBUUOE2O2PH6MV45BKP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/13','v2.DYAXH2FUNBJQDVOGOJLPEIMJU2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/14','v2.VXL362CS56E6NDDP3HZJ7B7S3V/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/15','v2.POJN2JLIC3EMGHZPPEAGQLTKCA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/16','v2.VC552GQLAU5UFMGFVCONVKQ6PV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/17','v2.CUQIB2RDCKRDVOMXJZZ2AW53PS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/18','v2.PNQV6XKBA2RIKJFM73OVBG53YN/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/19','v2.QSJ5JPZBWRGFFZD4GC7CITE6K4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/2','v2.MIZ6SSKNDOZPTWIIIZTIPKBOKC/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/20','v2.H7F7PWLZLKPJW5CSJ3JYQ6AR77/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/21','v2.ENLO5SMK4CNT66YGTOWJWHBPVN/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/22','v2.VBYUJ36ATYUMGGPTZN7A6WW6X5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/23','v2.I5YMA4IO5N4XMOD4VKRMNX5PPL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/24','v2.IQ3I5Q5BD7FFP23IM65EFOMWB4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/25','v2.7R3JUZKSSPMPZU26EP7WLS4VTJ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/26','v2.CLMFRJEBMP5EN663J2V44BZORO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/27','v2.BG7UGDEIOSUDLBVX7NQTTD626A/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/28','v2.45R6YQYULKHHGJLLZIENERTYAF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/29','v2.NPHGHH4KRUYB5VWRDYYZHAIU4C/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/3','v2.3IO7J2XE57RJM6UNEZXWOU3PSD/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/30','v2.J3A27Q4INHHHJRDYNI5FEGQRKZ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/31','v2.LEMY3VRQIKA5UTFKSETWUJX6TF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/32','v2.FAUPATKWMKPV34EEWZUB45YEMR/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/33','v2.YRRQOJT2Y33XMPZJF7VHPZ7B3L/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/34','v2.Y46YJLZODVNYSU2LNIE7OOEFA5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/35','v2.TKMPKVC57MOQ5LSYRSYZ47DKN2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/36','v2.2HFVF2ENHAEIS54V7BAC55EVAS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/37','v2.3BSMKJDGR4FDKTHD7O5UAYQRN2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/38','v2.SNTFMAXQUTZ44YMUJPJFMWETFC/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/39','v2.MYOSO45WLFDB22UEJKWZFFM5OV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/4','v2.3TDDODVNMY5FFTV7MK7UZT32WR/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/40','v2.BQCHT5OYQNBYRGT7TBIXUQBIPC/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/41','v2.PFZBL3BER5UZNNZSSH6F7KRGR6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/42','v2.U2SIMPKSXOKX35JFCKX6QBURUB/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/43','v2.T4BNTTA7J3DHUPDJKFDA2TASGM/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/44','v2.G4TMC3IDLNJZ52YW77IX7WOMWK/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/45','v2.EMYWOY7NUYTDH3V3RS3SCFH5FT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/46','v2.5ZKDVPGGT5T7TTMDN4ZIXECR5H/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/47','v2.YN2QNOJNKBLV2EWLXBV67UR3L7/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/48','v2.N5AGACP4JQ5RWNBUIIDPGLD6IT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/49','v2.ITNWSH2432UFNVHPIKZX45Y7YT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/5','v2.Q5BC7SI3XMSOGPBHOLYULSSILL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/50','v2.LS4TU5NUVIXOMU7E5NPAR3XBQL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/51','v2.TSJUPIRO3DOMBWLUEKWPJV2CMG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/52','v2.ZGIKGJRMNJ5EPUKN4CTLISD476/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/53','v2.C6YGXHSH2PPORX7PMNXL6ZET7Z/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/54','v2.FYFZPH4SPCZ4WTSM5HJ2XV532J/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/55','v2.R3E7FKXYKBGCBNOB4ASGTLEME2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/56','v2.TA3F7FUH4INUGV3VZND3WFXUVV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/57','v2.QAXGV2MASUQZ24HON2C2JH7AHD/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/58','v2.TVETTCREMEPMJCMBAZOEPELW6L/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/59','v2.XGZEEZ74BU4L3OJ4BJQSVZ2RHX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/6','v2.Q4V6VTXSP5L7G66P6FDCVAFJ6U/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/60','v2.AIAMHJC23IXHQKD62XSUJFBAB4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/61','v2.QD7WQ6CAG45P3NTRECPXIJO5CH/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/62','v2.5CDVRL7P5NQSX5OYMDAXJIZYXS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/63','v2.E3XBHB52O74ZKUCEWIXT53QXPB/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/7','v2.ZZ4WRFAWIT7RH33GVSXFIG7T4D/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/8','v2.A47PYPNDLWX37JOUGH2AZV53PL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/9','v2.FJMBFD3XAF7JYLEWNHBLZOLOZ4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.6VK2RPAENPVYSS2ONUMKLQH5HK/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.P3XDR77EEKX4DYEWZSKES2ZKWZ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.7S4776MFPISDAZABYSX6CULM3S/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.FJCRBTAGRBLGZS7KZJMUY3K5WT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.ZKCSGXCSAXNEKMH4MLWKD57WZF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.EEGP5AIGXOY5ILBZSXQ4MSVG2U/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.CDFZB7MR4ZAVZXIB6CW2TMLK63/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.JQKMSBSHTNNFLHLZJF4WEOTUPN/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.W5VW2DK2CSDFV4JFZ3HWBXQHOQ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.NOHY6W3O2ELFEUQPO7ZAMOGOIN/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.BFE6G2VKJVHNRIRAK7K535XBO4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.BGOLSWKRGGAAN4HNRIUFYSKPJG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.HBATSLTJXCAUQ4WKO6Q4INRU4Z/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.VBMM3SA2BCD7472Q6OFHYF6Z53/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.YCKKJW2UY56BZUJF3T26YGE3EU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.EAT4WK2BPCGDGEMQYZ4B4JMXGQ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.STMJZQNQ2UN2236J3XMT4PMCM5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.QFFASDC7YWT6N6R7WMDBNNAGUC/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.A4D7OFOCPC7YE4SQYJS5NQOKQP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.6GCC2U6CKV3P2HMDKIGKBSXOGL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.3V56BRFVIK27XYHYWA5PNTBHEF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.VZTIAPOZMKSJFB3X7UYSI5G4F4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.NBBIFRHTJOXZSFUBX5EO3QYY6Y/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.XQKP6VKYHWVCFWEVX52AYV6Y5I/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.FI6DOCVKLDJQNOLK2K4LZUGIX5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.7YFNLAXF5ORRRMRSZW5XF7SZLK/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.25TQSYUNXTG4B4YKSFFGCNTVCG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.SLINI4X3JVXMB74PDMRDMQ7SAU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.G2PBH7T4IHLCCYQMHJ3XQGKVO5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.525NXWHAGJHNZHTU24236DTMLX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.OKG543ENVE3EADGSSDI5NAXASA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.KSDQJRRNJIWVBDTUDHUKJAM3G6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.OFFJRCCLX2EPEY2Z53Y3TITDWU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.VYZXUY6ATMM75VRCE63KSRWHZ3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.CBYIIP7ZOTFCRGZCND625BBD3H/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.PP7KZEXQI7MWP6FUYQVIYNBK5J/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.IYADV4DJ4WP4MIZXMLSCVZTTQA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.Z75SWOVD24ZPBFRUWN4PGU5OSC/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.WFY7Z2M33PY5U5VZXLZFVQT3KJ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.4JLHSBP5HIML7NJL6UBHKWMD72/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.5X2OYXXUNSF7VHABSPGXICGPJW/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.EBVDMZONFG3YZEBJ764FLVLASB/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.22L6E3Z57NYD47W72AQGWCRCNJ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.F537QYMLORI6WFBRYZ4IEIJZMN/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.KO5XVRRXHZGUXONF3B6MPHZDFY/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.JY2UOKXKPVKPSPCZT4LPGZCVCJ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.ON74I6I4EOXPOZYAJTAYS7UJE7/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.57I5HHH2SZBJI6LXX3WII45HFU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.XUJC3HJGAF6WI6JELCH4C7YFLT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.7ONXPVKHBHF4Y6ATLCZ3EPTPH3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.ERONNHHNQWMPV46KFCYJSAU4IT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.UYTFCI3RUTL6JQP2BPA3P6KKY7/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.E5B56LXXC3GWNZL2ARKFL422U7/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.E6GR3JZTX6ZBYZ22AN3FUYMOLT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.3FBAVHG4FZOTNP5LIJ7E5OIWKX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.REWJA6EOGMDM3QQ6BSV7GJ5LNU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.Y5MGQQJT6JWS5CD72TL3ZCOC4A/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.ABWBQZ53WTNIZYKGVHIHZD6ITT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.TNDIJMN7RDT7FYKPONL7CS5P54/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.FVLEXXXE3IO3V43MTR3TEJTAIJ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.Y2I4EPYC2PBUJ5QLU57ATMZD5J/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.FCAR3CVGKZYDUJUU2AP7F4BI24/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.3LE52VKDUGKZO4PMJIRLDDIZKH/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.IJ2TL5MX662XWYLLUNCU5GXKNS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.RDNCFZ6TULLDRKB4DKHIXLWKXV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.XN5JBSQRC3EUHEVD2243OBHCOF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.ABX3ZFR2NG2DXAJ5WSN57IUHEI/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.XMEDGO7ZCMJYER55WPJWIESDRN/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.J3P3WAOBYT6D3JXCITG7PK7LJO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.GYWYWKKHAGAMBARMJ2CO3ER2ZV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.5VHTO6EBPJINZIXVXNB5P6YL6X/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.3A573TMSYNT3C4PA44M5YMZQKG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.EWPIWTBE76TDBKHXWESECTT3ZS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.FQXY7Z7OFOIFWG3OBQ6LQH3QQV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.FP4HUQEFAUTXZH6LOQMNV6VIIY/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.O3WTK6O2RZNEEAX37QFHBO4OLO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.2RT2I32XMUXUEF6KJLGG3G6KON/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.IWQ2OIKBHRTLKNJASKSVCUEYKY/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.UXTG6LRZRZ5WM5ET2J2CB44S6D/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.QR56ZAF3PWYXFPVTOSYE6PQQAC/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.L2SDDKOZJQBQM6ZXL6BNLLLFG2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.E3LCMIZXVBNBNQ4JI2HGJJAMQT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.X347K6AM5QZW5QM6VTQOV5TMY3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.LKWKOMIS6UUGIOBHFIG2OE6QAE/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.PIYVF4QLPPMJLEX5M3TGCFRBAA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.H5NQ2XOOZYKECTZO3NJMTTU7AN/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.AUMUDG5N4OHB7MNAPLYEHY36WM/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.JMXAAMDYLHBYWKX2P7MXIND6L3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.DKXKYYYGUODKE6DRSZ7E5EYIEJ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.XZA2CDXPNMJXBCFPTBFB3R74LP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.AKLGY2FQ6ZNDDGPS2MAXDMHGSM/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.VXB6NUM6YSJC5QWHEVIW5BOSP6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.O2JON7QWJ6P4XHAJ5NK2YU42KG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.ZSBZMNJZPOIMDBMLLOU5NZN7BX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.BUMNUEN7OHP65L7THO42VOQLMG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.4DZHQA6SEQTI3W2LUXBVLEZAJ2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.6C4A5SNKELBURLQRHTTIEZZHA3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.LKPJZ6SZB5M5GCNLLRXYIX3HMS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.E6K3P3B4WW7RQXG7KE2QXUTIHX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.7VFY2ENKO4ZDX32QNZLMYBWIG5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.7BZG3WHNA75XGHNUZVULAQJUGX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.X4OBXT7M7EQNI7NUVA7MNEYNWW/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.66RBEIXX67C3AMIHACHQN3TXM2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.ZF7FERFTIGM7BYWOUCPCCZOGYD/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.FQYK52BNCWRHZAADHEFAWOCJYP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.ZNOU6DOXZOBE3BVJBHTEV46OZ5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.OW66PE35BVUPKHVZQM3TJIAS5T/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.YWGSTJIIYPFZZUJX44A4UMVF6W/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.M7XNRWVXN7GBEJRU3LG5WQK2TL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.ATPL6PYCGBS2DYNOXZVJVJHLQ6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/0','v2.TYATE2PPOYCN53YPNEDLFS5ERD/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.MHWIHFEP3T2KGVDTRAKQ3JB5YG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.IRE5XQYY3V5JBDOP7KIZT5EQ4D/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.F4NOLFVRYXZJ2B6R5BK5LQZWPR/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.GD5GO4TLW7FYU3DCAKCJVXD53S/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.U3TIHPHTRA552T52QKGLPYFDVX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.3BEX2C6LAUQ2N3WERNNEZ3XXLI/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.MZMAHIT4MTCNL6LYZPGQUPETZ7/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.VLQWPFNNP66MRVE6Z4APK5OHO3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.DUIPYNL4EVI4QNPDSPIAYOKXVY/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.HCOI7VHQTTE3IOMPH5X4Q7MSNU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.3HF55RUJSSBTJJAMXLIYP4MKZH/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.GTOFQUUZK5JTVXRTCRVHRHR2TA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.AFR6HMUHZSVCDK25PLID73OWZF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.7BGG4JSYSVO35B4FEAJMCK6HH6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.DA6BUEBWJN7P7JNGECSQVXWU4R/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.OS74DFAOWE4H4RJS72YT3EEYSQ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.F5HLZLQQPGP6T3V77FUAPWFG4Z/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.ZVTZYQGF2R3AS654P4IY7RRILT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.4OKANCOUTWOTYFHTLMCHZYBB74/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.3M6LU3H5VPE6NGGEJEDW2Y26NH/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.LQWWIBDLWZRF4T252VTEPD76P5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.4TUR6ZHDJIH6BWMXSQZBFRVITS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.46XFSUCRI7IPEION3YCE7VGMA3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.JRVXCEV4PW4DMOO7SSZIDNIKBD/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.G3ZHECVV2WSCA4RRNV3MQXWZ6H/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.G6MJ5MDER6DBZOY3IY5QYCAAJI/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.OXQ6UDONAVC3WV7NJOVTKQPUDI/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.MZTL6IMZOGORSWCAD5F77JS6O3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.OGEJNJSJUE67ZSTJ3NDZYNKYCO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.3HUOOP6DJN27XNPBBFZXH5HJVD/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.CBKTGHHU5CU26NJ3MWFTOE7J67/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.SDB3LCYYEXKDB4AZMSNN2J5N3B/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.UJYLWQBE7R2IDKOKKBSLIOVCD4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.QBFJZBHZDZVJBFSEWXA7QMCWRB/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.BUD3LH6HMJZK5SFZ7IYWQMTSWO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.TZCPO273DI2TFZWLPOMP7G4VI5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.KVNPU65RBXZFUMRGNJD4KP7JKA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.65SC2VDPSVQM6WIGFNSPVC5WY2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.BRX34GQOSGCBJF3ED22AOEIKXV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.JABWSAK5GIEH66YEB3U75WRJUU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.625MKVPHVMGP4RK2XIJHSLXEYC/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.YRL37ECKOQUUI4WBJE23BYVJY6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.DQK3EUKKMVRCJE7QZFQ4Q7ED3S/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.2S324UZVPYMIIXNCB3UHIHJ3U3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.QQVAMFSCPX3HL4FJOSIG3HF7BF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.X36HF4HYSBYJ6SFTEEXRANQCTT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.SY7OROHTAND262EQK53FEAJPGM/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.VFT2V24WPY56UJXB4NOYIDAUBO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.BAXTZB5CJVAWWSM5YPZJGBJ2AA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.WNYHHAH4LVXTFIE7JUGXQSOF5Y/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.E72XKS2GJLPAEYAQZJ6GC3T2GA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.2VWJ737EX7H6KKCZWC74LOHA2Z/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.BQKLENPZE4PKQU7IERIMGEJWXO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.WCXCQMAU3PEK3NZFR3MZ5DLCRS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.G2THVGK764TR5PXWYXTA5LFB5J/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.YOHGF4XY56FOXERX2775RHGYJP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.EEEF6NVT6YGCMPW2YRKMHRSNZV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.S2UI2L2E4PAC6QIQCFE7YY6SZS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.GC6SAF727WNMSCT73SUJOXQ565/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.4YWE3NR43QEF3CQ4NUETIYZO5M/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.TDKPVR7UXJN4PBJ3CIPXDEER7L/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.ISZCXYMN4XEVC5A37KOJWFOINP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.IMTCFMNVV45ABHADOJRI75Q3BE/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.7SUYUAUQZJ3MTRXILZDFCOQVXL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.PMXM7RXGZ3OI5JXUVX7LDUR7OA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.LO6AOV3XQVXKNGLVFCT7KFLA43/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.KBSPEBI4HENHQJTHA7WYSYTM2R/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.LO4YQFC5S6NLPE2Y7W5RA6DZWG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.OE2P2HSIP3J3TDJU75CCPP7XLO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.O2BREONSBWDHJSIEUT2NRJO2OT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.KZ4Y6E3FV7ZSGMAURTG5WI7A5T/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.MT65ND3Z46DOQ3PT4L2Y7V5ZHL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.AZ76Q6LPLVP3C53W5CMP5GKXNB/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.F4TIVV6ANOGWCRWBVNHJGXWO5V/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.H45TNZ6YP4L4CD4ER73HATG627/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.EDME7LBOMR57BRQ5PNXXEWOIQY/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.MUNOH3ZKNXG3HN7P7DEPHKJD46/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.5QZUHMXEQTSASGMHAVPGTLB7LZ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.URP2QCLOF7HHMR6N3JVP6XOABF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.3TAI3UTBNDYAZ5ZC7UQ3XGYQAM/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.ECLSFVNCSFZ6KITX4VXR53CLX4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.FX7OXEKO6BDWIGLO5QUHZRMAXD/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.7GNABZMHCMVMH77WXILNKSATUR/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.7YX5EBI7RABEBD7KUPQKMGZEON/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.ZCG7ZOUOZFISQVCIHTLXIGC4XG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.2G27XQDDKMGFKJL4VADRT6BEVE/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.KXYZ6LEWIDE4YFDYG53XQ5KZ76/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.GXLLAICH22YRRDIFXR4MP6YWK5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.VRXYDN5ELY76WK3OWXE4XPMNBR/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.2JAB3TIZFUHAOZZIYH3AFZVNEX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.YWQ47ESF7A5B6XKN2BGU7FUCTV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.VAJGWQKWENY4PYMDT7GJFPQSA3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.KEKD4X7PGZR7LYWCZS24OC7EAC/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.WLPWHYYZVIBHBIJFYBHBPAKQ4F/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.TUUJWKHRYUZFKF2H4PZVKM7IJN/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.HIZ3OBXJOVEUHRCWBDZ37MBQMQ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.4RBR4QJIJOEWJEHDGRH6PJNYUV/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.OTMT24YS2OGWIXK2PWNAARNXSH/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.FV4LFYAUCXGRDGJFT4DHR7L2GU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.TOCYB4KDQ6SEXTO4KKUPWNHF6D/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.IRQ22UR2NYLPUBB6QTOD52WWW3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.42YCWP6BTQYJHUKQBOAPNXYPJ3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.4BR7IQUHIAA6DQ6RQ55WRGZUU5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.BXXSDNDOFSYCRSQ4I4BDZ66JIL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.BSP2S7WSOXDLJQLDMO7UAKQUG3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.VYXILZ3I6LZJWUG2PRKEKEIMY3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.ZCFBP3T47BNN3GONKTHVWCWIMM/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.5SOFKNVX6BCJBDYMZYPXFGBO2G/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.VVTDM62RENNNDAR7BDE7M3WP76/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.V5FHRVDLKGKP6ZK7VCQ7XJBHP4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.RG4URBEITCXHFF24HJOVQGP32Y/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.BN4PH2AYXFWGIRIUKCAFZ2SYWC/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.QDDFR6JKVZGMEEKJ4TYUW7YBGZ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.5TUQ6MRMJYGN7DJ4RUNABFH2P3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.5TQ7TE5Z3GZUDHIMYLKL6JGSQU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.GC4HDFERJUTDWAIUF6KXD7TNFH/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.P4OBOQYV4HOH4T3TYT5226SBQ7/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.QVJFCU3ECTGTQ7765XY3NCTFEW/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.7NPVPPDT7B5RYGURXAR5IJAI7X/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.4UQOKAQGENUOPFYS7SNY7EZZMP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.G6ALOSVRYDIUMKHUFRZAMWJHQY/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.T6G2XVTE42GEMHBNPQPKILWW5Q/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.O2VB3DNRMDPOWQWQE5Y4IER5CU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.Y4WTQ2CC3T22BNRXHKZI6BO4BZ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.R7MNLF66IWG6YUQFR4MXMWRE7G/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/0','v2.VHTB63LB3B2YADGPCEWCE3MVC2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.UE6I7T3KP7PMSR7P3HDIRWBEU2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.KRC6JPO6DKA75TQPAPIXC67UOF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.LJU7CAYTBGAODBKFXPQADDJXOJ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.TZUISO5LBPQRXJ4YLNVGCW4PIP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.FFG6XMZ34WKPMOQBAGUGFGDMMF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.7ATZVGOAZJ4KIIN2KURTEXFFXO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.VOE77OBLJXAS6WQTJU3PHS6JFS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.JTIZGUQMS6WGH5RILI6UOTS4Y3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.DTR457CYZMVSJB4CNC2QQKIBVX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.P7C64WMDTZTR6A4BVOHBEK4FE7/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.PZL4C3PBJKFOZGMIQCOQN6HPH6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.XYT5MLVU6QYJFOHAQCB5JVKF3O/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.YBKXFYAJNT7UNMSOLPY5EW3MQ3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.O6ONCPTFDQIYCDQKX74XHQUNNZ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.MLQCFJ2Y743EBBQSMRGPNODYJU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.DFFDUWZ6QQAWQFLFKY2TQ7KWX4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.23VLTUW7CNHKKWOUDWFNOV3WFB/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.XBRJZQESHAVXAJ56F3NYOYOXIS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.3TIEVZAHAP4V75IVLOAMFAPZCL/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.DLA3U7F6OITG3JODP6BPXQGSVS/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.XTTZVT5LT3OUPU26QQXE5TRBCP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/0','v2.IQSN5QYZ3PW6IAXIN7HQZOZTVQ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.Z4UUGWWA3EXNTPMHUSNPCJ7S55/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.QAHW5WR5MHB7E425EHFTVJQ575/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.ZMFYQRMD4BZRBCLUJWV2MWK32S/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.CWIKLEU5JSQ2PSXHYIM6AFS2VU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.OEEHCXLTV46KBO5XX2RXXR47MI/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.Q445K36BOL3MCPVNH42PTEQTOG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.O672YEUHT6UI6XUWT4UMR5FSFH/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/16','v2.6A5IMOPSKGCXEU7B44TQBLWAE4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.J44PJHJS6TOBOK6O57O2L65CG4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.AAOXRWRZXM7BEAPZEKXRV55YNU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.6LK3DFJJIKFLHALXU7EYWZKVXH/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.EN737HD3RGIN2DVYEL3ZNNSVW3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/20','v2.3EMGRCTDRJJBK7QVR4VHAQNWK3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.YXBF7DEQCUBPQHZ6XKCJDNCQU6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.BJHZ57JYBY3PEW23YKNHA6BSWY/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.JW2G236MVHQ3NDTZJCXA2ZLAZ6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.C2H4RIZVH6I5KKPETVAKXOF6WK/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.V4YN5ROM2RQP2ANHRPEDLH3YCD/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.NRCQG3ZKUAOWPPN2Z7YEMTKKT6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.HKXWILC2UYCYZLWA5LDNU2DZPX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.RYZIBSAWDFXPBDPGAK62NJUXTI/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.F7ORQBACZHHVBZTUKCWA4GJSU4/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.OLY7H2Z45JLH3XOGP5I5U3UIZF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.GYCZO7JV66246V7PTJUD5ZMVT2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.PMFDHKLSJNOBO6GH5CNJ62VCKH/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.OULVZGQSYXD2RG6P7CHMQCUGMU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.2RBVGBJXNMMULNF47WBK3VAIMF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.UDQZQS5NPL5QJCG6JC546VRVPO/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.S2EOV5ILIFFXNWUSEFQY2CGJNA/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.WRYBI5CXT7HETLUXIFZR3XGKOQ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.FZTQS3CFFNF77GHQA6IHZC2J3C/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.BGLBV253HF4YA7LOHPRR3FJNPG/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.3X43VDDLKZHUSGL4EOEQJHXUDZ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.3NGIAASGSVIX2SVLUHWTHS36C5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.H3X7KJFNZFN6M776DLVPDAIK4Z/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.4E4HLXZTVUD6Q2XRRHHV3FESH2/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.D3JVYKUWAQOTZDV2UULVKDQRGX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.XLC4ILBZBASJQP5LYXD3XBZPQI/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.GSU3JFY2RMYHUA6M35I2A7DEBR/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.T3VTTMHT352XXRRZUAG6X7Q4J6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.H447BFDOG5URQYO2WNKXNBPD3T/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.6WPQZTOYWGEZKNHY4T2YJ5OZBZ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.LYKKFYM7M4MXOHXSOXP6DQCLB6/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.LVBKEFNR7F4KYOXLZVDMMWGVIY/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.FGYH7Z3FUGZVFRI73UJLLU4CK3/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.B43JYMYW7GUKEGWVG4I2UW4EHF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.5Q5CBSO674L6CPRWGZNZDJLJB5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.IRHWDLG52UHDJH2TADOQY5R7EJ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.JFOYCM2TQT3OGSBUOLGFWMTVZF/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.QQQA5L2ZG7XXPGYDN4GYG74EJT/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.PIMFWYIYM3CKTO4WHE6G3SS4XQ/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.WCCBCIC4B4TN4QS4XPPVA2D24C/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.KFOBOYZTEDDM24MSVGXVPPPVXX/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.3NZHMV4BOFWVY46R52BTBNU3U5/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.MGNBIBYC6IHC2YQPGEQXZOSYRU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.FILWKZ7ZGISKDU3H34J27CNLEM/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.ZLDR72EVAFOT4SP2RJ5USA7RFP/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.UP67LP27SAPMZASVFFEOCEOYMU/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.LAWSRIGB64YDPUUNDKUW6HS6RW/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.TV377G5BT5AMPF2NDIKA7RTXRY/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.NTZUPD4QT6EZ4UGDARWSJNOOV7/v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.YBCMXKI6YVDT5DVTDDUQC5W6VW+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546536207706,0),
('~fleet/report','r','v2.CVBUQMLTHKPNXSGC7UUUMRY6Y2+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546536207706,0),
('~fleet/charge','r','v2.S33JSB6GY2O23FMC2DUZ3XKNXV+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546536207706,0),
('~fleet/counter','r','v2.O35TTZ3CIWU4D6TZGHJRFJ4JEI+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546536207706,0),
('~fleet/order','r','v2.U7RPC74WCI4JSET5I67M4FULDU+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546536207706,0),
('~fleet/parcel','r','v2.UUEUNTX2PFZ64LBSJZQYX2NES5+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546536207706,0),
('~fleet/ping','r','v2.X7TIONIGI7ZZEL5RLVVCO6I4CM+a-7-3u6zc6zx9nxg7~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546536207706,0);

INSERT INTO quorate_cache VALUES
('~retention','job/parcel','keep 0 through 0',4952146516688965,4952146516688965,0,0,1798546516688965),
('~retention','job/report','keep 0 through 0',4952146516688909,4952146516688909,0,0,1798546516688909),
('~retention','job/ping','keep 0 through 0',4952146516758268,4952146516758268,0,0,1798546516758268),
('~retention','job/charge','keep 0 through 0',4952146516758023,4952146516758023,0,0,1798546516758023);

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

CREATE TRIGGER quorate_streams_ended AFTER DELETE ON executions BEGIN DELETE FROM quorate_streams WHERE execution_id=old.id; END;

CREATE TRIGGER quorate_streams_abandoned AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN (old.checkpoints>0) BEGIN DELETE FROM quorate_streams WHERE execution_id=(SELECT old.execution_id WHERE (SELECT scope FROM quorate_streams WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints AND NOT EXISTS(SELECT 1 FROM executions WHERE id=old.execution_id) AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints))); END;

CREATE INDEX quorate_inbox_aside ON quorate_inbox(definition_id,seq) WHERE name IS NULL AND due+parked>0;

CREATE INDEX quorate_inbox_ticks ON quorate_inbox(due,seq) WHERE name IS NOT NULL AND instr(event,'"cron_tick"')>0;

CREATE INDEX quorate_inbox_starts ON quorate_inbox(execution_id) WHERE name IS NULL AND instr(event,'"start"')>0;

CREATE INDEX quorate_inbox_touched ON quorate_inbox(definition_id,(CASE WHEN parked=1 THEN 4 WHEN instr(error,'running since ')>0 THEN 3 WHEN attempts>0 THEN 2 ELSE 1 END),seq) WHERE name IS NULL AND (attempts+retry_at+parked>0 OR error<>'');

CREATE INDEX quorate_inbox_tried ON quorate_inbox(execution_id) WHERE retry_at>0 AND parked=0;

CREATE VIEW quorate_jobs AS SELECT q.execution_id AS id,q.definition_id AS definition,CASE WHEN q.parked=1 THEN 'parked' WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END>0 AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||strftime ('%Y-%m-%dT%H:%M:%SZ','n'||'ow')) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(strftime ('%J','n'||'ow')-2440587.5)*86400000 OR q.retry_at>(strftime ('%J','n'||'ow')-2440587.5)*86400000 THEN 'scheduled' ELSE 'queued' END AS state,(SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(q.event AS TEXT)) THEN NULL WHEN json_type(CAST(q.event AS TEXT),'$."data"') IS NOT NULL THEN substr(json_extract(CAST(q.event AS TEXT),'$."data"','$[0]'),2,length(json_extract(CAST(q.event AS TEXT),'$."data"','$[0]'))-length('[,null]')) END AS o)) AS input,NULL AS result,CASE WHEN q.exhausted_after>0 THEN q.exhausted_by WHEN q.attempts+q.parked>0 THEN nullif(CASE WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END=0 THEN q.error WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END>1 THEN substr(q.error,1,CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END-2) END,'') END AS error,CASE WHEN q.exhausted_after>0 THEN q.exhausted_after ELSE q.attempts END AS attempts,CASE WHEN q.exhausted_after>0 OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END AS attempts_left,CASE WHEN q.slot<0 AND q.arrived>0 THEN strftime ('%Y-%m-%dT%H:%M:%fZ',(q.arrived)/1e3,'unixepoch') ELSE strftime ('%Y-%m-%dT%H:%M:%fZ',CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END) END AS sent_at,CASE WHEN CASE WHEN q.parked=1 THEN 'parked' WHEN CASE WHEN q.error LIKE '%running since % in process % on %' THEN instr(char(10)||q.error,char(10)||'running since ') ELSE 0 END>0 AND NOT (substr(q.error,length(q.error)-26)>=',until=' AND substr(q.error,length(q.error)-26)<',until='||strftime ('%Y-%m-%dT%H:%M:%SZ','n'||'ow')) THEN 'running' WHEN q.attempts>0 THEN 'retrying' WHEN q.due>(strftime ('%J','n'||'ow')-2440587.5)*86400000 OR q.retry_at>(strftime ('%J','n'||'ow')-2440587.5)*86400000 THEN 'scheduled' ELSE 'queued' END IN ('scheduled','retrying') THEN strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END)/1e3,'unixepoch') END AS next_attempt_at,NULL AS finished_at FROM quorate_inbox q WHERE name IS NULL AND instr(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND instr(q.event,'"kind":')>0 AND instr(q.event,'"kind":')=instr(q.event,'"kind":"start",') THEN true WHEN instr(q.event,'"start"')=0 THEN false ELSE coalesce(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false) END AND NOT coalesce((SELECT CASE WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to":')>0 THEN q.seq<=CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"') END END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (instr(CAST(x.data AS TEXT),'"quorate_reusable":')>0 OR instr(CAST(x.data AS TEXT),'"withdrawn_up_to":')>0) ELSE instr(CAST(x.data AS TEXT),'"quorate_workflow":')>0 END FROM executions x WHERE x.id=q.execution_id),false) UNION ALL SELECT e.id,e.definition_id,CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN lower(rtrim(e.quorate_list,'+')) WHEN rtrim(e.quorate_list,'+')='SUSPENDED' AND instr(CAST(e.data AS TEXT),'"halted_by":')>0 THEN 'parked' WHEN rtrim(e.quorate_list,'+')='SUSPENDED' THEN 'suspended' WHEN e.quorate_summary LIKE '%;is=retrying;%;v='||e.version||'"%' THEN 'retrying' ELSE 'running' END,CASE WHEN instr(CAST(e.data AS TEXT),'"quorate_workflow":')>0 THEN coalesce((SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(e.data AS TEXT)) THEN NULL WHEN json_type(CAST(e.data AS TEXT),'$."history"."quorate_journal"."0"."value"') IS NOT NULL THEN substr(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_journal"."0"."value"','$[0]'),2,length(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_journal"."0"."value"','$[0]'))-length('[,null]')) END AS o)),(SELECT (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(j.data AS TEXT)) THEN NULL WHEN json_type(CAST(j.data AS TEXT),'$."value"') IS NOT NULL THEN substr(json_extract(CAST(j.data AS TEXT),'$."value"','$[0]'),2,length(json_extract(CAST(j.data AS TEXT),'$."value"','$[0]'))-length('[,null]')) END AS o)) FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0)) ELSE (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(e.data AS TEXT)) THEN NULL WHEN json_type(CAST(e.data AS TEXT),'$."history"."quorate_job"."input"') IS NOT NULL THEN substr(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."input"','$[0]'),2,length(json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."input"','$[0]'))-length('[,null]')) END AS o)) END,CASE WHEN rtrim(e.quorate_list,'+')='DONE' THEN (SELECT CASE WHEN instr(o,'{"$value":')=1 AND json_remove(o,'$."$value"')='{}' THEN substr(o,length('{"$value":')+1,length(o)-length('{"$value":')-1) ELSE o END FROM (SELECT CASE WHEN NOT json_valid(CAST(e.data AS TEXT)) THEN NULL WHEN json_type(CAST(e.data AS TEXT),'$."context"') IS NOT NULL THEN substr(json_extract(CAST(e.data AS TEXT),'$."context"','$[0]'),2,length(json_extract(CAST(e.data AS TEXT),'$."context"','$[0]'))-length('[,null]')) END AS o)) END,coalesce(nullif(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."error"') END,''),json_extract(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."errors"') END,'$[#-1]')),CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."attempts"') END,NULL,coalesce(strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."quorate_job"."sent"') END)/1e3,'unixepoch'),strftime ('%Y-%m-%dT%H:%M:%fZ',(CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."created_at"') END)/1,'unixepoch')),NULL,CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN strftime ('%Y-%m-%dT%H:%M:%fZ',(nullif(e.quorate_moved,0))/1e6,'unixepoch') END FROM executions e WHERE CASE WHEN rtrim(e.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN (instr(CAST(e.data AS TEXT),'"quorate_workflow":')>0 OR instr(CAST(e.data AS TEXT),'"quorate_reusable":')>0 OR e.quorate_list IN ('CANCELLED','CANCELLED+') AND CAST(e.data AS TEXT) LIKE '%"context":{}%') AND NOT EXISTS(SELECT 1 FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND name IS NULL AND instr(event,'"start"')>0 AND CASE WHEN q.slot>=0 AND instr(q.event,'"kind":')>0 AND instr(q.event,'"kind":')=instr(q.event,'"kind":"start",') THEN true WHEN instr(q.event,'"start"')=0 THEN false ELSE coalesce(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."kind"') END='start',false) END AND NOT coalesce((SELECT CASE WHEN instr(CAST(w.data AS TEXT),'"withdrawn_up_to":')>0 THEN q.seq<=CASE WHEN json_valid(CAST(w.data AS TEXT)) THEN json_extract(CAST(w.data AS TEXT),'$."history"."withdrawn_up_to"') END END FROM executions w WHERE w.id=q.execution_id),false) AND NOT coalesce((SELECT CASE WHEN rtrim(x.quorate_list,'+') IN ('DONE','FAILED','CANCELLED') THEN NOT (instr(CAST(x.data AS TEXT),'"quorate_reusable":')>0 OR instr(CAST(x.data AS TEXT),'"withdrawn_up_to":')>0) ELSE instr(CAST(x.data AS TEXT),'"quorate_workflow":')>0 END FROM executions x WHERE x.id=q.execution_id),false) AND CASE WHEN q.parked=0 OR q.seq>=CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."history"."parked_from"') END THEN true ELSE CASE WHEN q.slot<0 AND q.arrived>0 THEN q.arrived/1e3 ELSE round((strftime ('%s',CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END)-CAST(substr(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END,18) AS REAL))/60)*60+CAST(substr(CASE WHEN json_valid(CAST(q.event AS TEXT)) THEN json_extract(CAST(q.event AS TEXT),'$."created_time"') END,18) AS REAL) END>=CASE WHEN json_valid(CAST(e.data AS TEXT)) THEN json_extract(CAST(e.data AS TEXT),'$."created_at"') END+0.000002 END LIMIT 1 OFFSET 0) ELSE instr(CAST(e.data AS TEXT),'"quorate_workflow":')>0 END;

CREATE VIEW quorate_demand AS WITH RECURSIVE overdue AS (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due>0 AND parked=0 AND due<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) ORDER BY due DESC,seq DESC LIMIT 50000),with_plain(name) AS (SELECT min(definition_id) FROM quorate_inbox WHERE due=0 AND parked=0 UNION ALL SELECT (SELECT min(definition_id) FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id>p.name) FROM with_plain p WHERE p.name IS NOT NULL) SELECT d.name AS definition,CASE WHEN EXISTS(SELECT 1 FROM executions s,json_each(CASE WHEN json_valid(CAST(s.data AS TEXT)) THEN json_extract(CAST(s.data AS TEXT),'$."context"."paused"') END) j WHERE s.id='quorate/fleet' AND j.value=d.name) THEN 0 ELSE (SELECT count(*) FROM (SELECT 1 FROM (SELECT * FROM (SELECT definition_id,execution_id,due,retry_at FROM quorate_inbox WHERE due=0 AND parked=0 AND definition_id=d.name AND seq>0 ORDER BY definition_id DESC,seq DESC LIMIT 50000) l UNION ALL SELECT * FROM overdue WHERE definition_id=d.name) q GROUP BY q.execution_id HAVING min(CASE WHEN q.due=1 THEN q.retry_at END)<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) OR max(q.retry_at)<=(SELECT CAST((strftime ('%J','n'||'ow')-2440587.5)*86400000 AS BIGINT)) AND NOT coalesce((SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id=q.execution_id),false)) r) END AS executions FROM (SELECT name FROM with_plain WHERE name IS NOT NULL UNION SELECT definition_id FROM overdue) d;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
