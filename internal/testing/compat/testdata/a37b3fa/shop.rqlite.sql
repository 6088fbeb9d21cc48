-- Written at 2026-12-30T07:03:39Z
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
('quorate/fleet','quorate/fleet',2,'01a2c5c2e35cb99320bf193e4b68d6eb','01a2c5c2e32c97aabe8adff050b007c3',1798614213420558,1798614213420558,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/11','parcel',1,'01a2c5c2e6058ab8f67287fbb2ec4c67','',1798614214149076,1798614214149076,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"9f1bc261b35dd7cf01b637bd994081b0","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214120,"began":1798614214148,"took":26,"by":"vm:20232","input":{"$value":11}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.1489217,"finished_at":1798614214.149006}'),
('parcel/2','parcel',1,'01a2c5c2e60d82ecc6d0e1407118ad4c','',1798614214157204,1798614214157204,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"80371f5fda2ae3c7a0f68f1ae522c845","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214120,"began":1798614214157,"took":11,"by":"vm:20232","input":{"$value":2}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.1570818,"finished_at":1798614214.1571226}'),
('parcel/3','parcel',1,'01a2c5c2e60db79bae5bda4c204f0faa','',1798614214157336,1798614214157336,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"91d12f89f42473c28b7cd01d2bbace67","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214120,"began":1798614214157,"took":22,"by":"vm:20232","input":{"$value":3}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.157228,"finished_at":1798614214.1572871}'),
('parcel/4','parcel',1,'01a2c5c2e60d8852fe38f63d53553e30','',1798614214157459,1798614214157459,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"1d1306abbc4bc0b5340db05ba9c03a74","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214120,"began":1798614214157,"took":20,"by":"vm:20232","input":{"$value":4}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.157353,"finished_at":1798614214.1574051}'),
('parcel/5','parcel',1,'01a2c5c2e60df460480be7f1147b03ff','',1798614214157556,1798614214157556,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"bb6b1f8e5b6456727ca2ea9b526c8d86","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214120,"began":1798614214157,"took":11,"by":"vm:20232","input":{"$value":5}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.1574764,"finished_at":1798614214.1575153}'),
('parcel/6','parcel',1,'01a2c5c2e60d134bfa9b7f8c08e1811c','',1798614214157655,1798614214157655,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"b6cbad9799d80910a258bab4952d48d1","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214120,"began":1798614214157,"took":9,"by":"vm:20232","input":{"$value":6}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.1575708,"finished_at":1798614214.1576138}'),
('parcel/7','parcel',1,'01a2c5c2e60d43ceca3a09a82002b19d','',1798614214157757,1798614214157757,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"09ef96b2a442748f4d5c94bba029f0b0","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214120,"began":1798614214157,"took":9,"by":"vm:20232","input":{"$value":7}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.1576774,"finished_at":1798614214.157717}'),
('parcel/8','parcel',1,'01a2c5c2e60d1900934a624770eaab9f','',1798614214157855,1798614214157855,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"887aeb2c660909ae7c933ae717cfdd62","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214120,"began":1798614214157,"took":9,"by":"vm:20232","input":{"$value":8}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.1577747,"finished_at":1798614214.1578147}'),
('parcel/9','parcel',1,'01a2c5c2e60db49f61f6c00b53be9848','',1798614214157957,1798614214157957,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"dda506d0b8c916987610d5a8780d460c","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214120,"began":1798614214157,"took":16,"by":"vm:20232","input":{"$value":9}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.1578727,"finished_at":1798614214.1579168}'),
('report/done','report',1,'01a2c5c2e7bd7b6ee9d239bcd04f5c26','',1798614214589310,1798614214589310,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798614214576,"began":1798614214582,"took":6615,"by":"vm:20232","input":{"$value":2}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.5826063,"finished_at":1798614214.589235}'),
('counter/1','counter',3,'01a2c5c2e7e2cf297d083365e61e1465','01a2c5c2e7dd5dc31413d3b6577d48ac',1798614214616662,1798614214616662,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.6165762}'),
('calling','order',1,'01a2c5c2e7ea06fdb4d5d8940f1e0a7b','',1798614214634618,1798614214634618,'RUNNING',1,'["","/charge;is=awaiting;since=1798614214;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798614214;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2e7e43d3bff1e9c73d6d150e6","entries":2,"wake":1798614274634512,"build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614214634432,"ended":1798614214634433,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798614214634512,"child":"charge/1","definition":"charge","event":"c692a944d524e0edbed55634c41037f2","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.6343844}'),
('asking','order',1,'01a2c5c2e7f008271c9a4482266df953','',1798614214640812,1798614214640812,'RUNNING',1,'["","/amend;is=receiving;since=1798614214;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798614214;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2e7ea2b2e75356bee113bbdb6","entries":2,"wake":4952214214640731,"build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614214640671,"ended":1798614214640672,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798614214640730,"due":4952214214640731}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.640623}'),
('answered','order',2,'01a2c5c2e83a38735c0e87c66e8cb12a','01a2c5c2e803598f708c10c37ec4d49d',1798614214659492,1798614214659492,'RUNNING',2,'["","/go%20on;is=receiving;since=1798614214;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614214;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2e7f0d9f20b41e2219094a685","entries":3,"wake":4952214214708907,"mail":"none","build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614214659347,"ended":1798614214659348,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798614214659409,"ended":1798614214708884,"due":4952214214659410,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b77f3a79d462a122f","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798614214708906,"due":4952214214708907}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.6592782}'),
('busy','order',1,'01a2c5c2e8071532ff7a48f5e09b413a','',1798614214663439,1798614214663439,'RUNNING',1,'["","/pack;is=running;since=1798614214;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798614214;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2e8024a3cdaf63c366330c2d5","entries":2,"build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614214663331,"ended":1798614214663331,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798614214663387}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.6632867}'),
('continued','order',2,'01a2c5c2e825d43f9e256ff39521b15b','01a2c5c2e814c651e3e9ad6f0afdf4a5',1798614214676982,1798614214676982,'RUNNING',2,'["","/go%20on;is=receiving;since=1798614214;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614214;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"5aea3df3f988ec99b420783e30a82d59","entries":2,"wake":4952214214689080,"mail":"none","build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614214676924,"ended":1798614214676924,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798614214689078,"due":4952214214689080}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.6768}'),
('shared','order',1,'01a2c5c2e830a3aea3a40eefad532d8c','',1798614214704776,1798614214704776,'RUNNING',1,'["","/go%20on;is=receiving;since=1798614214;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798614214;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c5c2e813acf35e647f5e469d8c67","entries":5,"wake":4952214214692955,"mail":"none","build":"d0h4h4.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798614214692657,"ended":1798614214692658,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798614214692736,"ended":1798614214692813,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798614214692843,"ended":1798614214692875,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798614214692902,"ended":1798614214692927,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798614214692954,"due":4952214214692955}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614214.692608}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2c5c2e7c187db740db7c67cc55d83","kind":"start","created_time":"2026-12-30T07:03:34.593924938Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-30T07:03:34Z in process 20232 on vm,until=2026-12-30T07:05:35Z',0,0,0,27,0,'',0,'',0),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2c5c2e7c675a55c0e1abe4c131b3b","kind":"start","created_time":"2026-12-30T07:03:34.598583991Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-30T07:03:34Z in process 20232 on vm,until=2026-12-30T07:05:35Z',0,0,0,0,0,'',0,'',0),
(32,'charge','charge/1',828025041169,0,NULL,'{"id":"c692a944d524e0edbed55634c41037f2","kind":"start","created_time":"2026-12-30T07:03:34.634552331Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2026-12-30T07:03:34Z in process 20232 on vm,until=2026-12-30T07:05:35Z',0,0,0,0,0,'',0,'',0),
(33,'order','calling',494660523831,1798614274635,'workflow','{"id":"daa6c1a48465c3350399ee09c8a77e66","kind":"timer:workflow","created_time":"2026-12-30T07:03:34.63457154Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(35,'order','asking',494660523790,4952214214641,'workflow','{"id":"f54cd532440304fdc4fed35b07c41030","kind":"timer:workflow","created_time":"2026-12-30T07:03:34.640761519Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(36,'order','busy',494660523776,0,NULL,'{"id":"01a2c5c2e8024a3cdaf63c366330c2d5","kind":"start","created_time":"2026-12-30T07:03:34.658275476Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-30T07:03:34Z in process 20232 on vm,until=2026-12-30T07:05:35Z',0,0,0,0,0,'',0,'',0),
(42,'order','continued',494660523808,4952214214690,'workflow','{"id":"394b5f6513f8927c32d86a2518a2e464","kind":"timer:workflow","created_time":"2026-12-30T07:03:34.693290065Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(43,'order','shared',494660523796,4952214214693,'workflow','{"id":"fdab4318272ac93374d1f7b4deef695a","kind":"timer:workflow","created_time":"2026-12-30T07:03:34.704560253Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(44,'order','answered',494660523806,4952214214709,'workflow','{"id":"fcbe178c285cf98a226f534819323f8e","kind":"timer:workflow","created_time":"2026-12-30T07:03:34.714614742Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8a87178e3b29d96d06","kind":"amend","created_time":"2026-12-30T07:03:34.725296277Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(46,'reindex','index',315329055787,1798614219728,NULL,'{"id":"01a2c5c2fbd0143c605b88ca6561ec29","kind":"start","created_time":"2026-12-30T07:03:39.728046945Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(47,'reindex','index',315329055787,1798614219730,NULL,'{"id":"01a2c5c2fbd2102fcfac5e384cb199ef","kind":"start","created_time":"2026-12-30T07:03:39.730716559Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(48,'reindex','index',315329055787,1798614219740,NULL,'{"id":"01a2c5c2fbdc80fdcf558a404f3c7df1","kind":"start","created_time":"2026-12-30T07:03:39.740363367Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'d1632ffff2dc34af',NULL,'{"key":"01a2c5c2e7b01ee82fcbf318b20cab1c","attempt":"f1da1b924df1eb79","at":"2026-12-30T07:03:34.582673989Z","data":1}'),
('report/done',1,2,26,'d9ebe5794c82faa2',NULL,'{"key":"01a2c5c2e7b01ee82fcbf318b20cab1c","attempt":"f1da1b924df1eb79","at":"2026-12-30T07:03:34.586088678Z","data":2}'),
('report/open',0,1,27,'cff1886eeeb47bd0',NULL,'{"key":"01a2c5c2e7c187db740db7c67cc55d83","attempt":"76ca4c2a442b3953","at":"2026-12-30T07:03:34.598829239Z","data":1}'),
('report/open',1,2,27,'3d99b358b2bfba92',NULL,'{"key":"01a2c5c2e7c187db740db7c67cc55d83","attempt":"76ca4c2a442b3953","at":"2026-12-30T07:03:34.61332718Z","data":2}');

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
('report/done','01a2c5c2e7b01ee82fcbf318b20cab1c',1798614814590,'{"value":"printed"}'),
('counter/1','01a2c5c2e7ce293306caaac5f39e5b47',1798614814617,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798700614693,'{"value":"2 items, outage=true"}');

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
('01a2c5c2e36119c7d6f30eceded643e23267'),
('01a2c5c2e36119c7d6f325ac4e821cd427a9'),
('01a2c5c2e36119c7d6f3272232a948930c75'),
('01a2c5c2e36119c7d6f333c5ff9679cec803'),
('01a2c5c2e36119c7d6f34678dd9e16aa0391'),
('01a2c5c2e36119c7d6f3744988a4d73b52b7'),
('01a2c5c2e36119c7d6f37a4c614c42d5d04e'),
('01a2c5c2e36119c7d6f37ec01140a5fda424'),
('01a2c5c2e36119c7d6f3b7ebd9c3e27f9dde'),
('01a2c5c2e36119c7d6f3c11ae4e382421406'),
('01a2c5c2e36119c7d6f3c7c1b9292ce05c8f'),
('01a2c5c2e36119c7d6f3d45bea1b8d4d6e8b'),
('01a2c5c2e36119c7d6f3d91abc02d5a6e988'),
('01a2c5c2e36119c7d6f3f164d8874923bba8'),
('~00016653/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016653/622750f2f36e630b3331616c095c9047'),
('~00016654/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016654/622750f2f36e630b3331616c095c9047'),
('~00016654/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016654/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('store 01a2c5c2e354ec9057efd0a41ceb3812',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~fleet/report/12','v2.MHL5GL2SO4BI5B6GVAYZUADJFC/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/13','v2.BBXT7ITDPRCCQXSRM24JBU3QW2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/16','v2.KEVWJLKLM73I7DKG2BEC7YP2IA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/2','v2.KEU3MMQD7AE4N5MKM6HCTWWNRP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/23','v2.ZBNN5HAZFK5BCX3LJMRSJUX5J2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/24','v2.V2JVENS424TWQ4SBD4TYZTZ2ZA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/25','v2.6JUUTJNEFR42UR3IUEPJUNT5V4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/27','v2.L5EAEMV4EL4HFRWAQFCG2L7S6V/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/34','v2.CLDMJP4444RD6IXEYFPL2NPYOD/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/4','v2.FREY7K7QRF75AJZLY2ZHOOITAP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/52','v2.KPBJNCBPSWLCZIZK64I4WVOARR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/55','v2.2TEL7TIL52STRDNDESMIFGYCYR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/56','v2.BRN746DRQNNDDYC2VPUDWFY3P3/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/61','v2.G3KNH3WO2AIKKRDB4PLKEK3CIZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/7','v2.X7NAFPQPO5VFSMUWENJREQ52SO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/8','v2.NLIIRDIIXIFET2XXIKOIL5QORN/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~','','',0,3,0,0),
('~fleet/report/0','v2.TEDK5WLLKAYVFKTCH6SP3CDDIJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/1','v2.LDLKP264ETBBX5B2QCQKC54BWZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/10','v2.FPW6BEAIB4DYUHWPAA6LTXXSQ6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/11','v2.RCQZV6J5OFOXVPJ2G3JACK2HMQ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/14','v2.TSE4DWYZWV33ISDMHUP7KUFKTU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/15','v2.YY73CDFI5NPUCZPRHF4I2UYGOK/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/17','v2.IKRNISSUMWQJELZL6MBN23X5VF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/18','v2.DJVLTFEAFKU3AQJMZT5OZQFITO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/19','v2.R37OCNXJKYN5OWIFPLV6YBKMWK/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/20','v2.VQ5IXTOLQZ6GOYI4VJTXWJGLMA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/21','v2.GGLX7B3CHD2TQOWA5QSJGPRXMQ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/22','v2.OSVKFCCRGQ5X7SGN5KI7S2KUIZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/26','v2.NGJCLFL4H57EEFLOQ2GDGFRULF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/28','v2.347WC2R2ZREQ7RJ6KKIXXAZQ2S/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/29','v2.GZVMLPNXBYLDNOOD7MXKG4M57Y/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/3','v2.I7DWI335LF7ZAGXXZAPFRVHU6X/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/30','v2.K3AKKTOLO4F7236IAXJLNB5JEM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/31','v2.HPD5ZJJ7PPXI3LZVRWRLFUEEGW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/32','v2.I6NWTXAFMEHMGJQ56OYCE4LVYX/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/33','v2.ZLQGSVE3VQU23NP3O2MYAZXCYZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/35','v2.NZIAHKAQI5BNEC5SWDUN2JEXIV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/36','v2.DCLUGQ4BQT4QAIIFL5YLVOW2NJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/37','v2.AIFJQONL36JNDQCURYGS7TNGHH/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/38','v2.XU6MZYQ4RVHHSWZUUDSMJZDTAD/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/39','v2.6KL4G6YIE37WXB25ZK7LT7RPQO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/40','v2.SMNODRPJC2AQ7W3YAN5VBRQRMF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/41','v2.F2QK7UUYBFZDKSTI6CXIYKXVYM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/42','v2.5TAET6BQ6OMIDTMYQO3OZQYQ3U/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/43','v2.ROSFTVWKV5WOZHLXJBDQUQPXEN/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/44','v2.6EAWAR6HN7LASMNKBJVANMJTPY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/45','v2.JAN34QYSHRRUOWIGSFLDMFFM2H/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/46','v2.SYU657O6UQ7TEEOYZGSAGTT3XG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/47','v2.U36S4O7LT36FCTH632QS4PPYRN/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/48','v2.HZAAZLEXCLNIHXEDJZRBTCUDR4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/49','v2.GPOXYDG7JIWK5IHH2KRG6FAH4G/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/5','v2.DUTOCKKZRCLQDPEEOLKIG4SUDZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/50','v2.MWS4GMZQCUA637WBELLYHA75YO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/51','v2.UWFRV2NAIASMOWNEE5I62CC4VI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/53','v2.CP7ISECMU45M6AGS4EZNEFHEM5/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/54','v2.TP37RGDLK2ATKA3O32GWLZDUV2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/57','v2.2HFLGXTFZLGUVDAODC5OXTGAYR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/58','v2.VBQZGL7CKS4I4X462QJUP4DBEY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/59','v2.EIVHMAOJYUZCHEAGWRNNWMWR53/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/6','v2.ST6CGQ2ND2RMGNXYCKEJIXKK77/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/60','v2.OKR3AXJM67BC5GJXKCWMGNZKBT/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/62','v2.23R5ZHXY5HHYZDNW53IDX7K43O/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/63','v2.YJMSWEIP6NPD3PD6X5LIIUVXB4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/report/9','v2.MUKK2UJHLA4YHGHNJHXE4IME2H/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/reindex/52','','v2.P2WGUZ7YCSCI4WHRBIED4WZRTG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/parcel/59','v2.MC2ZQMAWUHS3XHGQFXNIXTFU53/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.FDOJDCXBQPCVMZ5RZGHAHD4OZ7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.CSSCLVKOJOSJND255M3RZ53XQ6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.UD2WHCUG7B7XTR5LNIAURKVPX2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.347G2KSOG3K7QMVAYLPJSK7URD/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.JY6IMCOT3PKDAT56YVUA65X6OP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.WZMSTEJTRFUNKZI7FQSMMOSS2P/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.ZSX3ACWGOO7KQUM3GAWS5XYAQF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.AKZAT3RJQ7W5SC2NT74GWOFK7A/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.X6FRP7MZX4UQQY4ZB266UO2ASS/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/0','v2.6MTX6X5AFHKVLJQOC37SUK63G4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.YIFYMSUA4YERPFE6ZXQ4XURXFI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.KSOQUIKDQEAY5FJLSU33Z3D73T/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.URCLWLT3XC7HLQ4OL43NJF3UKB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.PKRNNJMU3LQYKFGMM33Q7PDQHA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.7AGF3VLD35N622TW7FLAVUNUJO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.WHNRBTPH7YRZFFHOHGFLL2ISG7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.J266COGXTVPNPDQ5XDIFIWE4GP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.ELEBT7OT4XTD2VEULEXKYT57MI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.PTJ5EV2I4YONSZER6XJTKJLLMQ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.RHM6CXONYZQFGUOVXUPXYDAIA3/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.A54RZZNDO72AHPZKDFLSBHTBWV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.WKAVOI3EB53LF7MD5IHOI6OW2H/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.5NUPAXUER6ZPS4EVBK2QZPE7MH/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.BO6IF5OUANWCVO6UKIE6O2V3P4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.U2DBUMJKTP2NCS7XZZ7W53LICI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.2H33KOS5JKSFBN5GQS5SUE2K4R/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.YTYIJCMPLUKM5JT3GKQH7XYFSA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.FG34G7RXGEAV5UMFOZKYMN3SQP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.KIWQ6PUHAQUSPHFWHT3UTVD4LM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.YHFRZJFVJC7LP3ADCUZPJWZQ5I/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.FY3HR5QZRLOUBFN5GNNKLMNKWR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.ZXIMGCKI2SGNIKVOAJJ5DOL62S/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.B6ORD3VOW5VSC4PMDCL3U62MAO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.2XKJSW5XUHLKIIQB2N4CA2UUQQ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.7GEB4MYCG452OQRUZQKPXAIRQ7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.C7VVNANLVNWIU2JLGHWRZ6HB36/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.CSZ46TJ4LRR44FAXW7NRJ66CSM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.CN3FHP4NEBB5NRPI33BVMU2NUZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.R47U6K5BQ6EZ3ZDAYF547HZSLF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.WLYK7ZHMMH3FKE7VVPMY4SM5G2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.LCJX7K22AM7FV3OJFRKW2C24P7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.AHR7TCHZGJZHP6N74DHEJ4IB3G/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.P475UFV6ZWDVXPG42NQG4RIYYR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.4HMAOUGBLXNPBW5U6IWTCJEPOZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.XQHDVEUMWHW7O2I5QX5A5DJENZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.FKVAXYTWYDMRA3LQRB4S4MUBRI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.O2FYIREGXTCTOQ2ROJGCAUEBHY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.P7G2WVYXAMOJIGS3VDWNXMXOQ5/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.PCOTWVONSJ64PA3PVYVJKF4DIR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.4KVRS2DUMF3BEX6CMXXBSM7T7G/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.KZXPQVOCGEZXIJ6F5NRIIATXIH/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.XLHHDRZEUOKJ66ZBA7P5IEVDRL/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.NM42BEYZLSE3UAP47J25MH7RPJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.FKCCGTEQAMNGDTLOJ7AKGBFYE4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.ILL3UKZWGNJDXXSUM2QDV33LHJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.TEGMX67QLUEQRKIGEHSHHUFLSF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.RWT2YCZNTP6TJEOYWQCULYEQWJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.YNBFV2FL7J2EW4RMFVS5EEOGMV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.DLP5WLJQ7L6K6KFWVSCLKIPOBZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.Y4E4BWUGFV6MQGYSZ72G7UDTNR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.RP6XOUK36WGKVWTPBZ5FDK4GLW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.HBGHDC7IZ4RKGZQSUGMB5427XV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.5A22UYOTI2TT4OLK4U3I5NB6CR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.6CLX7KZ2JRRCQNYOL23GOTUYTB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.GBZLT2DXZ7XMLY46NGIZRLGH5W/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.36D7WM5VR2NR3A2NU6ZUOJ6SBE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.HJY3ALNCVZFHRMP3ALT32YLWN6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.4XQDPJDEBU5LFQVVCWXA2LC226/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.IEIFHX5E3Y2I7BQFTDVH5MVX34/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.DDPKBPXLNMUWSWP4NEESDI3D3K/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.I3R453IYZKQHR3ATJDUQ33FQGH/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.4VHA5PIGSQIJXQM6RUKWXRFXIG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.ZO5NS2XFLKZPBJB54RXAHEK2RX/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.IC6XKEZ4ELHIRKZ4C4TOGHDBIS/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.MA56XC3ZEMTC7U5VJVRUH6JNNO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.24FDYAN7M6YY36MI4R3CWEB4EL/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.L5ZGZU35DSDWOOC7APDEDRGDLC/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.FUPNUEE7KO2CUPE2KPU7WES3B3/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.6REQ3DFWU2PDJ4XAJGG5WPPKYB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.C4TYQQPYL3T4BV3ARD7NRA3NMO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.WOJGCFEVA6YANZ7X7ZWLWH32OY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.M7SYNT52MNJJRFKCOM2PXXGD5I/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.LBOIWZX4DQYEXVCG33DYZRNHTC/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.VHFSIE3WQSEIPWV5WTRJNZZIUD/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.GPAWGV7LZK5QK27C277J4JVVDG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.YWSBSX4IVP5NNIHR4THJU67BFB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.T27TUDKPSNABX3DMA52VPRSXQF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.GUG5TP4RSJHQSY2HD5KQKRVNW6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.OSUHEZFTQYTQT4YEJFD2IUJXS5/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.AW66QQNSANQ7M44LJJDKXDA322/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.GE36QRRM525QRYI3R2GFMOT6XT/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.BZGDCU7FOTK5MV5SM3ZJHMZY6F/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.BXGCQLZAOZO3KKSCOWU5OYMAA7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.ZO2TO5WIZWEK6XS5PDIP4WCNHV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.5EDZE3KZLVTSG4FDVPNF2ZVSRE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.FU7O2XDG6ISYVSCKSSSXDCCAQ6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.3A7OMVDZFMPOQVKLZJ7YYJQ7QE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.HQXDORPMBW5R5R7T626D6YQ4BB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.RH3FE4YKRM3WJG26M5HDHUKYB7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.QRF6HZJ5W5575I5H5RYO4I6IVY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.ISACJNVFTMLZRFFMSUW34QXXWA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.I242NKK2ZKOJYLRJUVIKF5NI2Z/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.TUJCAA2WUFYI3GUT45RU4VL73Y/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.UOIC3ZC5XTCCM42OFZZKAFPYGM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.5M7RMVQT6LRXVNUG5EDMYGEVC7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.2535JMVEA54MJF4FPTHIPEKXTF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.EJYDVQWSE4TGINODPD6ORQBZJH/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.LQZCHMQEFFNREQSLBYHS7E6GKO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.YAXDVAFPBIKYNJDNSTRRCNUYIO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.Y2G2ODNJA3L7YGNQH4KCHGBR5M/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.ZS3QQISNPHR5VRTH77XL7SZRIV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.2MVDC4DV5PPNAB6YY4WVT2WYEA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.DKTELWEQLUCWRXRS7UAKHMIHH4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.JVFFO4Y3GQOHNVJ7236JG72CT2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.2ISTZIGINVT4G52QS43O3Q6KDR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.GDJGY45R5FM2V4MC3BPJJGKVHC/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.4QZHUXHSOIZY7XIRFFKTOYD5MI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.2BAYOHSQDOJHTTWRHLTZKKIBRU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.OLNYOYNB3CTXVLB2LV3QQHTMVU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.L336B72XSZTSZCODQS5DWOO3Q3/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.523LEPLQN7ZRIPHHSIQC7OT7RR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.OOJBCUH3CMSRZTYRIIBCJLJ2R4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.RCVECQNROZSCSL6VHZREOEVBHP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.5M4YKPWMJI7UWUOZPFBGAP54IO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.ZE65GYBPMHXQNKB3ENY3H5WFJK/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.UMROTWLR7W5VMTRBHJJVR2HPNG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.D5QWGI7ZX5AFQYR5H6EJJGK3ZC/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.IYUITIQQNXQAKHC27E6Q7HRYZD/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.KABSNAPZXJADNBJTKDI6GADPCB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.RNROSFPLTRT7MSTMFI37R52K2D/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.WWRIUCBEHZTYP3HLY4XC3N4L6F/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.OG6GFEJATAYZXELV5DLQVKWKCB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.JBLEHSVHAJ7ZK2T22P6LZPDAYQ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.TNX4GHFK7LSNKU5ANEIMM32GJZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.SLZKTQKMAF5TZWW2HMD75SZNVW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.JPLXLVRSWGSYHYC7HLLGKDI6Q7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.ZK34O2TDUIYUZHMFXIUKTUIJ7X/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/0','v2.AMVRGTEIGR6KAWTKP4QRRIDZW2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.S3Q7LAOHE373XO5PE57LY5RRV4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.OWIST43473IXT62J3P6D5XPLRA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.NWHYYR24ZEJVSX6LJMUIYEV7RM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.5SPVDF3MUTN4QRU6QVZOJIQ7HE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.EZPQKFLJVBIKODI7VHMOUMZB35/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.HA3YMO6ELI6JDYXZXZIHA7JB2S/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.MNWJHQOTHZE4VVM2FTSQDSYXXK/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.O6PGPJ3OGMOFQIT2YF3KCU76WB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.5BNA44JABONVFFDFPQ4O4SW4BJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.PNMIORXXRCB4GXZMTS6NT4IMC5/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.PMHOE4PH4L37QD3ZIPLMPYE5XT/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.T4E3RZ5VRYDX2EXMBEZLQLGK7B/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.CULY4M5TCLBS4QPJDR2ZXPCRUG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.4F526ORGBV5SJ5LXQZEWP7UDLX/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.MRO5DR2RIP7DBJHLTAR5FO2WAF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.EN56QQPROWTHMPGKWDXFPVBPRU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.HF6GIPQ5UHCSWUEYCKV36GIQ6B/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.KWVCOJJLVCFH3KA2P4AIN2OS54/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.3TS4IELNCGXHG5UWV2QRFCJ7HF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.3FNQZ3TX6JGE6GPLMDOIFW6VS6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.GBTYYD4X3VWLDKFVC4OTYIV7NO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.UGAM3HRSZAQLINIT6ZIMKCBE6S/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.UYJSHNO6OM3HOXL5YSVBFPCM2H/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.6GGB5OYVCW727MYN4POBGRB4WM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.BTN25KSJSTJVPZWN6SD63TESPB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.CSUVKMK75GBUS7UASJN7SKX275/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.56SVUU6THA3YKEO4QEDEJD5LG2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.HQYORTZ43HCQPEWAZ5OMZ5BTDB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.HOL6YKLEZWPN6XJPWBYHNLNRKE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.OSWRJCJUTL2HTBRCAVW4ENRWBQ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.5E3US74HKJWTDCOQPIR5GVNWVM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.7MX3ETM2QJM5NGZS652LSJNIXT/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.EHPOKKWDOQVT6KUGC4IAKB3RXX/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.7PXL4DBT42TMVNHQ5VQNE6TIZA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.QNONNQXFOW6AIWKAZ54MXQZEUI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.BNDHWYOPFWHL4INVQOV64UDF4K/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.YS2Y7OGL6XDA7O3ATE3SQZBMHP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.S4MPRAEEJ6YBQ44MMSYRCI2HBE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.QANVQNFH57V5P6NACBR7UQQBRZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.LISBUNGBWX76JSRE4LC3EHDMUR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.BMG2I53LHXWCYCVH3AYR62OB6V/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.4LC5YSV3PCTC4RO3STVO56N3Z6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.UWFP5ZATHPJODNLRVYAKGSVVOL/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.424A32X2P2X7DRU2FXJESNG4WO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.MERDYON24W6FTRCDU4YBDQJOOI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.X4D64J7IAY2TROVXB2U6BKNVDU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.XGFHU2IKHP5IFPZXVC7XIKY2UW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.AE2XG2PRF3MO56DTAX62ZZ66YB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.TTF2DM2EYD2BIADC2TCYBGEQYF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.AIOGLLIKPWPFFN4KYPL2BJHXZ5/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.JZKOWFVMPHTHT7XR4MEZQMS2ZD/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.E6RNUOQLRCLDDUUTXPSIQQXVZQ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.ZHZWTO4XHE555CLO35OTXTIFEO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.63WCXXQQJYGSEVX6KIJSNRYZLF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.XKQA7OLX4GST6YL343WNLE3BYU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.5OWX44VASZG44GCR4TMIF54KCM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.OKVUFTSNJSJHHVTLLWALV5VQRP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.YQJDZIBQ2LJXFCOCAEIVBRJ2QG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.PKMS5MIR6DK7LTKZOIQZ2A57VI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.6KWD75SMVPA7RV25KTCNLQQFQC/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.RL3RLDW76RZ6RE6YDAT36OPIRX/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.JB54P6BRDSE2LR767XUSWH2ISE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.FJREJFYJBKIGJKXYQSWBADTNVW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.XHFXM7IUR62EPVD4N2OGJWIKUS/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.DU5HPRBXO7JWDQGNPKU7SNCXY4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.ZXYY3MRO6X76KCRZGEGZ4PNQG6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.LBGM6G2KGTS6C472F6J4DAB6PX/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.ZCJJZRWJD7OVNSCRPSFRM2ELVO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.4MZJLUEZI2NL6XS3OKTY5Y2L2P/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.Y45LHNTGQZMICMIL4WN2YRUJOJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.33GGE7RD4NUUBKLPYMJZK75RLT/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.QVZPEUXD7WERPAO55W6IVMC7AM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.42E7B6SCDXOKJBTFYE3LKSETGL/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.JE2QMOUFKDH4OO7YJEARSZHGTH/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.AQNTZUHQNT6FJLCIPYQCFG43KY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.NEBLLIAQVAUBXI3D3EB2UP7YGH/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.F4U7BPLXAEUTRSWK7TEDHZCJP3/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.HB53M5ROELUPTMTWB3LDVM4DYJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.XNX4QDID2IOFEVXQMUKDEBBCTI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.WPHNRFUJJVXXA52CC5ZX7Y4F53/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.N5P7ETXYCKXOVQ3Z2UYZWES475/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.4ZJ2LWTGNGBIU2N2ZPPFUA5MQV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.35CO45IRH6XYXRJJLOXZWLRTQP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.JSZA3UJTZDXKUW3EEDCNW53ZX4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.O4K7MPI2DMXJE64XMNJTMXRF5P/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.TI656WQ23GEEKM4U5JYR3XFHZV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.6YBWS7TLJS7K2545D4B2OJJAVN/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.K3STWPPBHDKM5SVUHSTIHG6WWC/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.Y6GS72DBBRESV6YMMJMYF4W7RP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.IJKW34ZVAKUPMDDIGGFJUK2G6G/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.L73RUKBXOWL6Q35ES27WBRCD6E/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.BKFFEPNULOXT6Y2SDCLFGJ7SID/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.LVFBDC763VUZWQFS7NFFOXWTFM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.LCI3MA4CUCPSUWKVRQ72U3EV4D/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.DZ2OWGG2UOFXQH6M72VNQ5F3PY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.LHV7Q3BHGBLPOIFBVDRDJ344TL/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.EECVOPRMBTU2VPWVIUBQZOTIB7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.LORTPQPYF55OSEBWVNS26COSZJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.RHK6MC4KBSP4KTNRZ724M25MJK/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.NSWIHAU2V3RQGJ5RS3GZ4MTDCO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.XOTVIVQWP5OV72YJ5M5POGNJ2T/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.IFAPKCGH4PCQ5DR6GQAOHWWJVE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.QBZBLBIW4MHQGJ4E6RKBQIKLSM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.R6THKUL2TRO3MVLS5MAQTJUJQ4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.J5JMCMDE76ZP2K5AQSBJGYLC27/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.3NK6VFOPX2VVHI7JWUKI37CEDU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.NV3UPKYS3R4RGQUWJAOJI23CXQ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.B6WDZHXC46ZOD3CB5OGAAV262Y/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.G44MAVQ6MONUHIJPSVY2HK3NYW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.P36TTVOAKLNPV4U7LCG4PUFM3E/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.F5GS2QYDH5EHX22IQ2ZMPLB6MU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.ZVJIUOWDJNT6M34FSPTTSWUBGM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.LKU6VPT7AT5F5ALLNQI3IRQ4QR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.G5GSJFAFXYGY7ISKAG3PQP6PIE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.ZJ3SCQBEVUPEKOIEU33DXBKGGE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.2GXQFN7U7O277JWYL6ZLIMNWCS/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.V23RJQAXWHIDT7O2UPP4HRCTZF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.KDT6QTQ6J3ORRQDQGN7OP5TJWG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.VINEDVC5WOAB3IOJG6B7YAZAW7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.LTJUM4LNPMONZLXR33IMCCFZNC/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.6W4FRAU4TJINMQDA3VIJTSGHOO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.7K2BFEFFOF6IHOCCMFEQCHIXFS/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.27VOZOEFLPWKN2OG3HVTTCRZCP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.TQRS6QXHFRAJAHU2ZMSD32JCT5/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.HFKS5M6YQIZWBJXA7K32NPNU26/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.OSYI6YOKSRXPESLZ32HYIRGNPK/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/0','v2.UKKQJWBJAE5KSLU7JDE5BU4T2W/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.OMNVZ5FIS2QELPWM2IS5K2SFO4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.WEUALJDRO3IJPPJ25X6RQZ3HTU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.HY2BZYNKSDBMBM5O4TRSE42BNU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.HHJ3J7HU6QSAYV3GCZ55XFPK3F/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.PFXXSWM3YGIOMQ3X76RCGO3L3V/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.V542TMCB7MPWLNMLQJXWTUBOGY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.3UUB5S4YRK7Y6LBLLESEG3UHZI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/16','v2.2UBEGJYJZD7JDY3TEBFI37A5VX/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.U3PGDZ3A4JML2T6DOBZTXBLOSO/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.MCU3DDCLLNTKZI3YLBLNPYSFR2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.KLOF26VH6AQ2O2B4TLOVRM4UMD/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/20','v2.C5GY3YT7YF4D7QKC36KY3T7TLF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.CXRPF5EXXLBFELFDQXVXIFBOQI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.S7H3NVQJ2AFQC5OIMDMK3KNJEL/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.KAGM3IF3RXRTF33U4QZEO27G3C/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.D4DTK7OQ5DLY3BH6PK75QVNG5C/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.BCK2H2O4SVBUMUQRPIESNCCQXN/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.EUWGGWKWRWZQM5UYROT2AQUAEL/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.VEISR53KGB437Y37Y3BAFLL2K2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.KEBOOGX7GEVMKGHX2P46LBGWZF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.3TIMK7HFZ5QENWV6U6IHUULB66/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.GEN4LPMCDG7UESI3XULTBA2LEW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.NST32257DWZCMFQQJUUZCL5ZZM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.PZEYY5BVWCJIWI4VDQ5HTMGTVP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.QEFT4QNRPBKD5QRDJVHCRVJ4MA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.4PD7MOVLCPW7JQ6ECP7L5C6XPD/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.QVNSFJK2HE5CLSJTJAGRYVPNEV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.BYQGTULEQEVV3TS2PXBJAQBAEH/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.XCS6OSTBEQRXPIP6HZ25W3CWMM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.3XQ5M2CLSIE6EPARBSMXRGYSFG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.ATR3U7CX3QO2SIWEO4KX4SSI6H/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.FFJLVU6XIQ2I626ZPEMMH5DZHF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.YXODPKXHVNVUEP47CIIFG4EHBR/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.NUUV3BAWI6YGNIOQ46ORAX7KAA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.EV4WYEHDRP4KQTKDNLII7CVCNA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.2GKOWHKI7KGQQSUOTJLORYJZL7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.7522LS27UXZXQX5DHSIYF62ABW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.6CFKTT3H5ASS46KCJIVIY6AQTX/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.MHMSUGSLSJE7C6AHAK4P3COTKA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.4SXB5BCJ6Y5W6S2PO6HKZEMQBE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.7VZU3CA4YKPJR3327AQF56BCXT/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.QQZHUIX2V7A46WQMRXS4PVBJW5/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.EQZJ6IBSDIZYIT5UB3NNLPUVFF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.CXHMXIJ3N2W7SZCOCUZUGA4YIN/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.RIRM4GOUYWFMTMZZTB5KXPVEA7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.WTG2JDK2KEMX56FJE4P3SW6ZGA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.NRCHYU2I6BNUDLABFVPHCCYKWW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.WRDKXLWXKZEVQRSVB5L4EKKUN5/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.2K2M4WW5HG6ELHDUHTT5VNEKGG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.3B5ASQETR7VTGVU6DRITYNS7L2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.H55ZXWVSXMCWAICH7MLBOBDG2D/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.3SJ5GMWHYGQYVFALFAPHYMBPOV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.ZQNGTWHCZJYODFJZXUXUXWLHVM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.Y6KXQLQKY4V37NNLQI5GG56SAT/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,2,1000000000000000,9000000000000000),
('~fleet/reindex/0','','v2.FAHCQKE5YV5WAMLN7PYRECRI5T/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/1','','v2.HNXVEK3IHJKAAORXMXOILKLEWU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/10','','v2.63E4VBFUJFY2I6BMQWVM2KW4FF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/11','','v2.45DMPMUDCGPANGUZGWRGG7HPGW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/12','','v2.I7DQ75UE7DOB7NTJZFI7OAATDH/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/13','','v2.BBDNWGR34XCEA45UAWOZVGRXQU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/14','','v2.TDSCXYPO3NIIGYJQVFQZA6CPBB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/15','','v2.QRB2GQSNOKOLQFIQDHOB5CXORA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/16','','v2.ELYBHINTU376AYCAYMQUJ3Z5T6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/17','','v2.33OPGVXYYRARIH5NN5F5VEWFPA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/18','','v2.GZWREBTBAAWPKLVF6SCJW5L2KN/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/19','','v2.FK5JHYLV7QGMWG23N56XCARMHJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/2','','v2.R3PG5COLX4ZPPGEYM4AKC3CV37/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/20','','v2.IKU7DDCIFXUZZM5GC5VO3J5QQ6/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/21','','v2.Q5WQLFNFSN6BP3AX5I7TYCFZSB/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/22','','v2.4VV5MK4Y2FKFUYTQ45ENCLWG46/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/23','','v2.KN3EFVDJP4FHEARESC2VNKAUA7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/24','','v2.LR23OB6WKYKT3LAS3EXSP27R3X/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/25','','v2.LGZ4TVPKPREGLAEDZHUNCQVX4W/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/26','','v2.QINFOXP6D42V4OSTBUONDRBHZN/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/27','','v2.J7HETCEYWB2NX7DRL2FPLXI3WM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/28','','v2.6RL7WWZ52NMMWCVHIQ6RY5OJI3/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/29','','v2.G76DGHRCVUX3XRVPJKOC3C45LU/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/3','','v2.27QN2RUGIUSRN7TLVACEBH67EG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/30','','v2.BTDFYJEIRWOH7YGPLZ4GTV53UV/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/31','','v2.Z2S7FEGEPIJEPCT5J67IW54GKM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/32','','v2.XPLWTNJL66KLAKY4SYNXGWDYWJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/33','','v2.DHPLSNMEY73YMFHZHCOVPGYDPP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/34','','v2.FH5MQK5OD2OQTTLVQYI35VJUQL/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/35','','v2.XOMVNOAL6IYC4T5BCT4ZNEAQ4W/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/36','','v2.VJGUFMF5ZDIVNBNA6JJ5E66EBY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/37','','v2.ZIRW4GUQPIPXAOE7GDLYQ2DHQF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/38','','v2.XCBNJVNQTGCYHYIOWYIPWEQQM2/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/39','','v2.L243KRZN62732ATYFFGX5JBOH7/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/4','','v2.PQTL3D4BHJ257THBOSMQWARGGI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/40','','v2.Q7EAYRNNTNTJTFTJP3ASX4IJB4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/41','','v2.KYJ5G333DQVZVQQYVLUFZUKIAZ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/42','','v2.O7UYMWZ4QUT42JPYCGJDSDNYSD/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/43','','v2.KC7R7UESSOPXTGU2WBVDGNUKIG/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/44','','v2.BMBVNR7NM6UJ3XO42NDJLT3NVA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/45','','v2.OC46JYP5YRZCG2GTW3F6DCU6RK/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/46','','v2.NUCMAQPNJ4YXOMATVB2KIJZPEK/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/47','','v2.WRVYKE4AXJN3OAXBA6SCRI2HQT/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/48','','v2.TZDABBE5ZWIEKQ7MTDAO45CUOC/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/49','','v2.2TGS5VHAOOFT6AQF2DJAICVPY3/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/5','','v2.TDGOIA2LTWSFORFBPNIZZRVKGY/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/50','','v2.XHZMWGV4WJ4JNOI6LD53TODX4M/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/51','','v2.F4XWQKF2EP5NJJQNYLCQZKR33N/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/53','','v2.BIQIB5KSIO4VP5QPU645YWNPMQ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/54','','v2.S53FYU5NO44ZVZ7UHHE2SHFINF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/55','','v2.XVDJBPGU6MSPP5LHT2PAWGCRNA/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/56','','v2.Q223F3OFE53FT3BMY3WPIEYRBT/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/57','','v2.C56SG37MXFMFEBIWFMXTFGL3Z5/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/58','','v2.ZCFUZGZWDYIPPJD55ZIFAU5NHJ/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/59','','v2.6EGMBKNLKJ2YL33PF5ZTKHEIVE/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/6','','v2.5M5U77XW3AV776SG5AMO6F4OA4/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/60','','v2.DNH3O324JEIQB2VTPW2Z7756Y3/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/61','','v2.RMNRMLWTY5WQ3HE6DDN5ZOCEIW/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/62','','v2.YPP65VS7PLC552IC2LF6LMYQPP/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/63','','v2.X4XZK3OKLINIDAMJ3S6P3AB6GM/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/7','','v2.5EDT6ESUUYL4WOFLFKLSUHFJUI/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/8','','v2.SL7OEDB73KLHQRYQNBA3N7PQ7B/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0),
('~fleet/reindex/9','','v2.VM6WTXN3HZ3ZIGL6UUEPPCDWLF/v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,2,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0),
('~fleet/reindex','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.CA7HPKGFCVBU4MAQ3QLGCLK33Q+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',2,15000000,1798614233473080,0),
('~fleet/report','r','v2.PBJ3XNXFJLE3GHP5OFCCHX5KUR+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',2,15000000,1798614233473080,0),
('~fleet/charge','r','v2.KIQCMHZ34KMPADOIMNNDI5ZVAC+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',2,15000000,1798614233473080,0),
('~fleet/counter','r','v2.ISYD4SSJ4FEGXEKY34OMBBPPSG+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',2,15000000,1798614233473080,0),
('~fleet/order','r','v2.7FT22MWQ5XT2RS5BNW7KQRVKCY+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',2,15000000,1798614233473080,0),
('~fleet/parcel','r','v2.YJ7LNJ36XTWMI7JGM4XKPNKNXH+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',2,15000000,1798614233473080,0),
('~fleet/ping','r','v2.6NNGE322EY3SYVQ5BNT2GFJECV+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',2,15000000,1798614233473080,0),
('~fleet/reindex','x','v2.4AYRUL3CDC62B6PZZBKU5EBJQI+a-7-8-3bc7n679rrbw5~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',2,15000000,1798614233467035,0);

INSERT INTO quorate_cache VALUES
('~retention','job/report','keep 0 through 0 history 0 unrecorded false',4952214213604585,4952214213604585,0,0,1798614213604585),
('~retention','job/parcel','keep 0 through 0 history 0 unrecorded false',4952214214071387,4952214214071387,0,0,1798614214071387),
('~retention','job/charge','keep 0 through 0 history 0 unrecorded false',4952214214071254,4952214214071254,0,0,1798614214071254),
('~retention','job/ping','keep 0 through 0 history 0 unrecorded true',4952214214087021,4952214214087021,0,0,1798614214087021),
('~retention','job/reindex','keep 0 through 0 history 0 unrecorded false',4952214214092771,4952214214092771,0,0,1798614214092771);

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
