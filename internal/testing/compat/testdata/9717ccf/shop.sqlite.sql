-- Written at 2026-12-29T12:15:20Z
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
('quorate/fleet','quorate/fleet',2,'01a2c1b9e2be85096e1e0303a8ac3f41','01a2c1b9e2bd3a830c53ea7ee0be34c1',1798546514621090,1798546514621090,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/8','parcel',1,'01a2c1b9e3205d9eda01a302c7318d8e','',1798546514720681,1798546514720681,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"876d98f77c45a56d9a5ab009a9339a05","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514673,"input":{"$value":8}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.7206206,"finished_at":1798546514.720655}'),
('parcel/5','parcel',1,'01a2c1b9e3381b1450c75f0a566cf219','',1798546514744157,1798546514744157,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"0ff033a43d356a36433749ecfcbc7dd4","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514673,"input":{"$value":5}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.7441118,"finished_at":1798546514.7441373}'),
('parcel/6','parcel',1,'01a2c1b9e338168756a328b0c9676b54','',1798546514744912,1798546514744912,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"2752db430d90b32950bcd109f4033715","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514673,"input":{"$value":6}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.744869,"finished_at":1798546514.744893}'),
('parcel/11','parcel',1,'01a2c1b9e31e5216d45bc331b797505e','',1798546514718860,1798546514718860,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"ca64d61d1e0a3281b5f4f9642cc94c41","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514673,"input":{"$value":11}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.71647,"finished_at":1798546514.716633}'),
('parcel/2','parcel',1,'01a2c1b9e345d2bc3d17d53190bd6351','',1798546514757828,1798546514757828,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"0e190950f5843be7420e34750c0851d7","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514673,"input":{"$value":2}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.7576768,"finished_at":1798546514.7577782}'),
('parcel/3','parcel',1,'01a2c1b9e345d01f31f9166a4072b83c','',1798546514757903,1798546514757903,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"a2b69b17a61bfe8b018b0faf946d155b","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514673,"input":{"$value":3}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.757859,"finished_at":1798546514.7578876}'),
('parcel/4','parcel',1,'01a2c1b9e34583e433e6c6ce5c1d5892','',1798546514757940,1798546514757940,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"db8994bc66788f275a5dc90f485fc31d","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514673,"input":{"$value":4}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.7579129,"finished_at":1798546514.7579288}'),
('parcel/7','parcel',1,'01a2c1b9e348a26a0c65327131da8c15','',1798546514760708,1798546514760708,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"56368421cfb348a84bb1a31537a722a0","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514673,"input":{"$value":7}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.7572384,"finished_at":1798546514.7606769}'),
('parcel/9','parcel',1,'01a2c1b9e34826b1ab244aa3eb48abc6','',1798546514760772,1798546514760772,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"9d1396cd83733ae9ee7e994be40c5f98","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514673,"input":{"$value":9}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.7607262,"finished_at":1798546514.7607546}'),
('report/done','report',1,'01a2c1b9e432b94cc75d50bb850eb665','',1798546514994878,1798546514994878,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798546514988,"input":{"$value":2}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546514.9942093,"finished_at":1798546514.994854}'),
('counter/1','counter',3,'01a2c1b9e44bc21953c2646cccdf51e1','01a2c1b9e441bd3a48f3d0bc44be8885',1798546515009067,1798546515009067,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546515.0089965}'),
('calling','order',1,'01a2c1b9e44caa7fb3447966a6b24d7d','',1798546515020164,1798546515020164,'RUNNING',1,'["","/charge;is=awaiting;since=1798546515;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798546515;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9e44ba513fba1c29ddf2c43f0","entries":2,"wake":1798546575020079,"build":"ggol9p.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546515020016,"ended":1798546515020016,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798546515020079,"child":"charge/1","definition":"charge","event":"ee32773a76254e22111dbe1f4df5e550","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546515.019991}'),
('asking','order',1,'01a2c1b9e44c2e1db10703f83a50b919','',1798546515020491,1798546515020491,'RUNNING',1,'["","/amend;is=receiving;since=1798546515;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798546515;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9e44b1ea2a98050a8ff18b7e9","entries":2,"wake":4952146515020454,"build":"ggol9p.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546515020430,"ended":1798546515020430,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798546515020453,"due":4952146515020454}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546515.0204115}'),
('answered','order',2,'01a2c1b9e499928a2d3043529adfcabb','01a2c1b9e459d9407ea0c0224a1477cd',1798546515033903,1798546515033903,'RUNNING',2,'["","/go%20on;is=receiving;since=1798546515;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546515;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9e453c9fd3aa388c0f31de33d","entries":3,"wake":4952146515096932,"mail":"none","build":"ggol9p.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546515033806,"ended":1798546515033807,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798546515033848,"ended":1798546515096911,"due":4952146515033849,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b0c294207aa8d0e66","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798546515096931,"due":4952146515096932}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546515.0337815}'),
('busy','order',1,'01a2c1b9e460cff1acc5f5d0695395d0','',1798546515040674,1798546515040674,'RUNNING',1,'["","/pack;is=running;since=1798546515;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798546515;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9e459e02a619397b9fd8f186e","entries":2,"build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546515040611,"ended":1798546515040612,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798546515040646}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546515.0405872}'),
('shared','order',1,'01a2c1b9e4613e26a03f9c08c01b3614','',1798546515041345,1798546515041345,'RUNNING',1,'["","/go%20on;is=receiving;since=1798546515;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546515;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2c1b9e4600ac3536e1f9223895568","entries":5,"wake":4952146515041104,"mail":"none","build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546515040967,"ended":1798546515040967,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798546515041005,"ended":1798546515041050,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798546515041063,"ended":1798546515041075,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798546515041084,"ended":1798546515041094,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798546515041104,"due":4952146515041104}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546515.040949}'),
('continued','order',2,'01a2c1b9e46c022d2650f1a9fa41d86a','01a2c1b9e46b9ec0f5c770eb79e48b24',1798546515051893,1798546515051893,'RUNNING',2,'["","/go%20on;is=receiving;since=1798546515;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798546515;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"29041e4d20611a138e01a8193f613a4a","entries":2,"wake":4952146515052382,"mail":"none","build":"ggol9p.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798546515051850,"ended":1798546515051850,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798546515052381,"due":4952146515052382}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546515.051761}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2c1b9e43584ee9056a8c245b21ddb","kind":"start","created_time":"2026-12-29T12:15:14.997644153Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-29T12:15:15Z in process 16867 on vm,until=2026-12-29T12:17:16Z',0,0,0,27,0,'',0,''),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2c1b9e43924c30b48b0bb43109d67","kind":"start","created_time":"2026-12-29T12:15:15.001851963Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-29T12:15:15Z in process 16867 on vm,until=2026-12-29T12:17:16Z',0,0,0,0,0,'',0,''),
(32,'charge','charge/1',828025041169,0,NULL,'{"id":"ee32773a76254e22111dbe1f4df5e550","kind":"start","created_time":"2026-12-29T12:15:15.020109969Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2026-12-29T12:15:15Z in process 16867 on vm,until=2026-12-29T12:17:16Z',0,0,0,0,0,'',0,''),
(33,'order','calling',494660523831,1798546575021,'workflow','{"id":"4d9af84d51bc90e8a85e7f0d4486a25e","kind":"timer:workflow","created_time":"2026-12-29T12:15:15.02013166Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(35,'order','asking',494660523790,4952146515021,'workflow','{"id":"c02e69400150bccf3feceeb033b7aba6","kind":"timer:workflow","created_time":"2026-12-29T12:15:15.02046756Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(36,'order','busy',494660523776,0,NULL,'{"id":"01a2c1b9e459e02a619397b9fd8f186e","kind":"start","created_time":"2026-12-29T12:15:15.033676278Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-29T12:15:15Z in process 16867 on vm,until=2026-12-29T12:17:16Z',0,0,0,0,0,'',0,''),
(40,'order','shared',494660523796,4952146515042,'workflow','{"id":"efe8ed4463f5ecf511b60b9f2e034a15","kind":"timer:workflow","created_time":"2026-12-29T12:15:15.041310243Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(42,'order','continued',494660523808,4952146515053,'workflow','{"id":"c6bcf215a9453951c4d5eb118dc81b34","kind":"timer:workflow","created_time":"2026-12-29T12:15:15.052687917Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(44,'order','answered',494660523806,4952146515097,'workflow','{"id":"75343d65cd7386967fbc90de9c58d6d8","kind":"timer:workflow","created_time":"2026-12-29T12:15:15.09702193Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8ad68358e2f6fb5c8d","kind":"amend","created_time":"2026-12-29T12:15:15.097430556Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(46,'reindex','index',315329055787,1798546520101,NULL,'{"id":"01a2c1b9f825f850628b18852da3d85c","kind":"start","created_time":"2026-12-29T12:15:20.101802705Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(47,'reindex','index',315329055787,1798546520102,NULL,'{"id":"01a2c1b9f826eb1022a6acd69b4bea7e","kind":"start","created_time":"2026-12-29T12:15:20.102302964Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(48,'reindex','index',315329055787,1798546520102,NULL,'{"id":"01a2c1b9f8261a517a21805392198628","kind":"start","created_time":"2026-12-29T12:15:20.102546089Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'3d3f97be2db0a028',NULL,'{"key":"01a2c1b9e42c4b450672d160195e544f","attempt":"07d502f1827f8dc7","at":"2026-12-29T12:15:14.994273272Z","data":1}'),
('report/done',1,2,26,'9618d7e6f998b04e',NULL,'{"key":"01a2c1b9e42c4b450672d160195e544f","attempt":"07d502f1827f8dc7","at":"2026-12-29T12:15:14.994744236Z","data":2}'),
('report/open',0,1,27,'723030876c8ba3fb',NULL,'{"key":"01a2c1b9e43584ee9056a8c245b21ddb","attempt":"a7c90b78459f7092","at":"2026-12-29T12:15:15.002000161Z","data":1}'),
('report/open',1,2,27,'fa533d4db72de70f',NULL,'{"key":"01a2c1b9e43584ee9056a8c245b21ddb","attempt":"a7c90b78459f7092","at":"2026-12-29T12:15:15.008794371Z","data":2}');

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
('report/done','01a2c1b9e42c4b450672d160195e544f',1798547114995,'{"value":"printed"}'),
('counter/1','01a2c1b9e4407081ebee094bf2a537be',1798547115010,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798632915080,'{"value":"2 items, outage=true"}');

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
('~00016653/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016653/622750f2f36e630b3331616c095c9047'),
('~00016654/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016654/622750f2f36e630b3331616c095c9047'),
('~00016654/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016654/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/report/47','v2.34NYZOY65M44T7OSZ5NKEN3CWH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.HF5P26R3BCTHAXVWUZV7ETGSX6/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.XGT65NFQIBR3OABZKHC4ERYVHS/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.RRC5HFSBSXB4S7XX3JX4IAHO37/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.CXZ235W5PL65YHXVYL3BEDBDLT/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.TGZ7FZ45T7V2COMDOTFVGQ7PTE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.JJGRQZSBDDMKDRF7HX3HYALEWB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.VH5LKVAW56FJOOQAFJ677HV3PN/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.CYLKKZLYHOKGNI55WKERH6FFXE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.OSBGGCLKKY7WEQF6DWNPFUCAO7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.LAONESAKQVP5K6JLZ44HW5DSYS/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.THRGEWPAA6L4SCOIQP5FVQG4HM/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.EUN6JRMF2S433HQSPEMZIZAKBA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.QPAUC4435RQNV43EELJRNFVXCW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.MNDZMJJVREZDUSCCU2DGOPI7O7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.UW4GDZDQXBS4Y4PFVDHNG5JQEQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.IGPLY2WX354YB6637MPXH2O7L3/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.G6DMTC6CZJCFHA55IP67YHAH3A/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/0','v2.CDAGJH53QT2IEDJTIWNQ43B6NP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.XZSYPBMCJMLSNS2MGB7I6GUPMA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.TRHVVB4ADLEVJHI23T3MUBHENW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.BNWTXSARZX2H6HOP62FCPDX44E/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.GEXUK7L5I5GODL67NCXE5ZQLLU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.B3NWFGYV7PJ2IQWZKPWHQHY7YE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.5MXSZ24EWUTMYIXVNFYCD76PVE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.RLTBSDDK63DEVAJZ76JBZDYQWY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.QIY5EUFGOF6CIHWJ4L47PYFKBD/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.L67ZEK6SMQKQIMHII6KXFJY3CN/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.7CP7E2E2TBGYYNSARNWFT44LXL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.GOJ2TRE33YKZOB2T6FUUYPE5ZQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.H3JAIG4IIKC4NU7JAZINJOCUYN/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.S6XE6GTVDJESZGDCAXVMISFITI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.VP4APGLS3OCCOHUHLBYTYXIZVF/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.3Y37QR45UXDSUMHC3FQQNBWLIB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.XERKELT24IEW5HA7X7YMCEPGSA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.H6OGYYT3EFGFBSP4YYHNMBAFDA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.75VUYNBXDLCWZ7PYCNDPUTEL4S/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.5WAWTPVVIW7SFXAEBYIZEFIGHH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.EQO7SQSV24C25PXE5NBXFUKWBQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.Z4FQ24MWTQNDDP7PC6GDUHZOOJ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.WFGRDETGRVMMG3BGRMVHNHGLNR/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.I4CPJOCRZXCRXTS34XCDYDCQPI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.VWHMJYNH5XELZYTK7EM3CD55AH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.II6QU2LBXUBUUW2QUANFXQSUGG/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.ZDFGJ6BKZLJSMCFW3ID3TUUSM2/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.XF6ZK4K3NAIRXK3CT26VPC4LQD/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.GFQHU4QQZELYEINMK45X27JPMP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.OSP4RV6P6VZCXVCNHV2MZKL2GW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.7ZQ6YJMJ2GYSCSIZOFGKDVXGC2/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.T3BKQBXFRGSESFQBQUXSDUFACB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.AJE5ZJJK2J6VQYMPX6MYRL4J5X/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.X4NSLTZYJS2NKFZ6LNXAXP5WMA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.XG3OI52SODBLIFOEJWPLSBIK5O/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.RT3DX5RRRRND6AHWGPCNZ7Z6UB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.6A62TPAFYIO746VQK6SBRNFG37/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.D7DIIP3G3R4PIFEO6QZX7NDD67/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.GGW5HLTGJZGML37P3AJFQ657N3/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.6PFXSCOILY5PYWIYJMILLLVH6B/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.F6VWWIRCKTPDXPQRTUNJITXNNP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.KVFUPGBWYOGAR7WDMJIOL64ZUI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.SG5OSYZGVZFMPYKUBXVXUKWV3B/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.NM7PEGJIILY6GKIAENGE2LNTKW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.3HEKTJXV76OPSU2TS2N6RBVOPJ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.LS66PUMECHXTX2TNE4IGRNB5CS/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.DSWZZU33WKA7CIORVFAPNREXSP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.3UWF5SKECBPUSINKL5SNHHX4F2/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.6QEQ3LL3BDPXS5ZHFRTQB52DDV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.T6HYBMGGCKHY2DXA7GRZUJPCDX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.2XMSP7FUBAQJS6K5BSK6YMVODE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.5QI26HICI6YKDETQLUMD2TCYVX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.CIZTT2XD5GHKBTRMUOXZZUZGCN/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.5JKKLFCVAWWOEWN4CEP4KTR46W/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.BO6DN6RUHCPVBYLMIRQDY6YXLY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.N4RTWLDHLKDMZM2CLKZEO6O334/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.4EWNN5TDD4LHPL3WIPJWETCXXH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.RMRIDMSV2XQZLEYMT7HTFRR7RC/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.ECP7AHQTR7RZIIKG7LK7NQHGGA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.2NYFODMI6UZPH4RYOZAPQXSYGK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.7QWM6NFLABFRVKCRRNCVMMP3KV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.X5QNF2VBTODY6JSFMVYH3SY32K/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.WREVZXH3NTZOYVU4UXT2RU53KV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.BABXE2JC73COCRS5273CYMZ66S/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.R3VKPRAVSJYTI3CG5MD7OTE2QS/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.AQ3TVPAE4VJV4RJQVNIE4OUMFE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.2URC2O6AXNHHTSBMPA2YNCU5AK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.IYVRPYUZP7IMA4KCGMZHLWD7K6/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.UARAAAPZ4GFSQ5NMY3VL5XFPFK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.TF2QYWYHWOALYSN5LQCZ6O45XR/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.523HKMCQMSYZSRDFW4SFKZA2RH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.HKYQZ4A3HAY6DXMDONWBZJTQB4/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.SF6JLRKPPE3D335HZGTEW24ZFH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.IDKKO3L4QYOGZTOQAIUPOXJLN5/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.NWXUSCTMIPMMDHM2JCSMCBZKPI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.QJSFK62IKDI25QXZVVKRI6ONVH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.CGJTRM376VFN73ZRA3OTWBXZSW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.Q3IHGEIJGCOOW3QS7GEQMJJGA4/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.NCDDBORPTXFYMUGRTXVIIPBNCA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.75I5IGDN3DVNZZX7GU4SM42FXK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.JVIZPIZKF4HCLZCUHG673BKG2Y/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.FXWMHUMQDH2E2A3GJAKRDKCXWZ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.AQKAMKCAZIXWLEQFIDAWXZFQ5F/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.ZMRR7IJSSXW6SZ4R4VMOMO74GX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.I4ZNQCAVMMFQNYJ3V5L6WYFDXX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.RKYY6Y5XHTKOKJJSCXLULJC4QP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.XEHOIDRVI2A5UDFSEKE2ZLA4LE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.UOLSTQCMWCTRLOPIVMBU2PT5BV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.AKFRRWWNPQSGE77TJYIMVGM5IR/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.WT6K4GDW3BVZMTHSCSPW5PXTKU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.CX32UHBPEOAE62HY6OK5HI3JJI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.AIIDO6NIAPY2WU4WS6BJURLYRN/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.CDDOI2NQI6J2SARS22IMYA2L3Z/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.FBP3M2J56H56ABLEDLKDTE6FNG/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.5WNLMB2BZGQRXCMTTMAPCW3NVW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.GGLQKONQHLVTPU5RLKT5SQ4S5X/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.OE2ZBGF3N556TUBB3HXI6X5MCL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.6STXUVAWVHX2TPSOE2GO3E7XXD/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.WJB6FJ6QGAZYY67HJUMTADODNY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.L2R6N4DZQRXNAAW7YCOFP6A7Q2/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.AVAX6HG7IHMFCIIUAZUNSJCIGE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.LUCOWB4PBV3VKGSCGWV5VF7Q4T/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.5NDFOUVGTEUKLLBBHW3T7LW3CO/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.UNHFHKI6KYZWZUMY3MII22NWUB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.SMHJ4SHB7L43YUIGJLVEWZ2ZB5/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.7EUQJ26DHDFLJZG4Z3ZOYI4OCQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.QDDURZF7DK7W7KUYYKYAW7DHCL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.KTGMDNBOLW2V3XR77IK47NU3GT/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.TIJ2YVYUABXKLN2IXMKSUBEQCN/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.HDPS2FUD4W47OW2URDUZO572DO/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.HNP452LTRCSBR26QHZEXSLFDO6/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.O2FLR425QHB34NT3TK5Z4HUS4G/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.42Y56KYCA2VWJFJUZYJMCHX7K7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.DQIPEPH3WNN7QYGPZRSRDM62X6/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.KUN7SIJ4ZBXM6IUUL4GBMDDJGK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.ZMKQ3MUJPK3AKJSFQZAJEQNZCS/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.5N7ORL2FZXJY7AN4QS2BOE3KRQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.OJK43PRK34JTI5EMMK4VEX3X72/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.ZISD6NGGYGIRZMMGEZSMSLASL7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.GAIMFSRLN64YSLQVJEIQXNBFRY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.7A4AQWZVMXFR3YOR7OOAUC64SX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.5Q63I2J5W6W6O7POLD2FX6OJ2G/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/0','v2.GEDHXUSQAQOTMNU6X3EWT3R5TL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.BTIHNRYPLEYAKGWG55MTCGL3OJ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.WAGHGGMNZ4ZQYE2ZAVL5XJW6JU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.PMC4HIBCIWPDCKDTC7PQWIKFHY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.3FQHWUYA74X7ZPGHDXPQJB4E2W/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.3UW4LTHJTGMC45VEVCIFBCPYBU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.JC3EVZMTGUASIQYHEFLCQAZMG4/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.2XOCKD6IODH64WDAOUEZOECOV7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.NSY6GXBAFHOMPHPFCV4UKDVHCO/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.24LECWQQBBIAGV5OUZCYO6ZUI7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.L3URAJF4HH33AFCYX3ALBJRDHV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.JWW4LLN6SO6L5WNEVHOUJ3S7KM/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.FP7BAXNCXBDOBWEU5CBKJLSB2F/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.7VZUPHYRD5TVYRZIDQXQM6O6FM/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.WXWWEZ6AOGWDEHSN3IMEH6PZ22/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.MOWEZXBV7MLGX3BL4U5JLGRWQY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.QX7THRWPQAUUMSHGLF75CKUYOY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.EA6XN3THQXQLBXTVZHCXQCX5Y5/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.VYVM5I4DCKWDEDGWBPQDWKNMIH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.4NI3YEBC7ETV3BBDFTZ5WUAZLN/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.4FED4NW4MYBHB7K352DV6DOH57/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.MCWSI35YKMBUPUBGACPQ7D2ULE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.M2KY6ZKEQCNLKN2UGTA4DDK2HP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.5FPVEYB6RTY7OQNDXJPQA6RY6J/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.XBR3PRAVZTH2HHPJZIZAEORZD6/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.2YXUDTI555ERTQIPODOGV4LZIJ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.O3E2MR3ZV4L3VOTYX5IQCYJMQM/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.UNPENKH7OOBANFOPNT32S3JUQQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.SDYUMLZBS4EOPQTLWMOIZWP5VT/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.FREVWN4L3IJDKGL5FBIVCIP2V5/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.UJXA4SKXVTORZTSTLRW3L5YBE2/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.3TKQVXHQVTTILAMYCOGGKK4F7P/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.C2HEDOFD6VCTAYEFPGC7W43VPU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.6RWTSFKTJX2KUSZIWWJQSJDGS4/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.2LMKXMBOZFNCWQJGYCJVOD4CBO/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.EZIQTMS6RAU4FOURBOXXFTIJQO/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.F4L2ICPYCEVGMJX7Y6QU5Z7Q3R/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.RDI7KXFPNN7GQNCKR4MR2S3OKL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.JSZRFFK7H2S7XJBES2Q4LYKBWP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.WIVHVPYSGRKIYZE42HZB2C73DC/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.HCKOL7Y5M4CWPKJDJIVGFXX6JK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.4P62FOMKTFPXBN2U47E3D4JWBX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.B5LHUD7M6YNIROONKUUV4H4DVF/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.7QTBFN3QTU5PJTURAKSF4A252S/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.XVUJYSOJSGE53I6FYSQIW2V5R3/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.3LSJNJOL4CWFFJSFEHZFXVBYM3/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.GOSNAAVIWBFWH3YLTAAJZPBKRG/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.LO6VG7MUFCKFM2TON5UUDHE2SZ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.Z7UJJ2GIMYL5VM7ZKFKVKK44JZ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.ASADJ7NXYNV5EYRXT3OJKFIJKI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.U5MHPIPLJRQ6Q74FUDRJMX3VF7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.5ACYO7MTGCCEMRC2MWIYNZQ4OY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.LBIYIVUZO3GM6TDA7KN6YBMBA2/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.6DUYWIOZPMSTDDM4TPTLN3OAQU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.7Q35H7D3JXSDAPKEKC52HNXT6K/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.CZNPLS37XGRSR7E5E3YOHXGJFM/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.6OEEHIZQEJKZKOD6ID3RXYTFKY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.23T43PW6QJLYKHMCB3TWY7JPJC/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.OWLSL5SYJVTTTGOSCHSSDI3YSY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.JYGNXDRRCY77GLI5EWV6PD2BDA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.VAHQELMI74OOV2N3YHOZHJZ3JS/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.TNNROT5GMYCT6BYTZVAD36KYEO/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.CPCWJRGGIUOAHTHREWVMDA6I6V/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.4JWRVG6B7LKOFYMGCOOFRDJPFG/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.AOLB3NB3CGLZ6UI4TRW4KG2AD4/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.FMDFPMUGGELGHMACGLJKBG2JGP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.UEISC6NE2MV53OEJAN34BBYZTZ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.IK6SXQLYXXS3EGEYDSWYJXD4FG/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.XGPTRQKWU54DEVD7OQOPW25EKT/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.HYP5E32B27JI6EZS4JPMQC2DEI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.YT4JJM2OO6IH2PNU4OLWBQRKAF/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.TVZFAXTNNUI7F3KCPWSFLDQL6J/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.LPHPIZSLICRIMZUAN5DX2LAYVI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.2BULSIMAY5DEHWHJUGFSZI2DCE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.BMCWOZAZDXZ4IRQI3DGG7DRXB6/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.Z4OQNWC4UGARCBU7IBIV7B5XY4/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.GC5YSNQLNLE45VMJ4MJHNJZDF7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.OLX4W5H42TL4TGEWO6ZI7OYBCE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.U2E63UC6YTMIMFRKM5Z65DVKSB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.5WV5ES562WPV7Z2LG3S2766K4Z/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.W4ZBHYZP3AOEHA6NKE2ITDGXUE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.L7YQQIIW4CD7DCYDONTY6XCHSV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.VNJ7ENS25ZXTKJHBWNREUV52HV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.W72C6FTSCY6J53VI7CMEQRF3YH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.5BQAYJXOSYU2AXGSFSMXMRV326/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.QN6Y5CUHQVZZRYJMS4FIZ26L2Q/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.MJOALW224CL2RAUXWVLZT2CZQO/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.ATKYUFUV6COSFFARQQC67XBWUM/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.KQUORDK7ZSHEN5KJPG52HTFS2A/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.27L5U3R22NRDYYTGW3QJJMYDA6/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.5B4MX6GRM3S6TWIE5EUIU6OVJT/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.NQJPVFYGFB6UBKG37CXWM2HRDH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.IKRK6NTR4PJUYA74SD7ATS62KZ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.VNU7G4Q2OMUSEAU2FM6IOQE7UT/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.7RSMZDDI4BS7ZLR4VQG26DOLJY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.ZASA4AC6QQO5BVTUUHD6573OYH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.QRMKPK5R6PKAQYY3HTAEGTUGUX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.UPF4XELWR77D2ID77K3QN6NNI6/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.AMJNOSCS6SHY4RMGQR3OOHZEAX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.CKK55PVLGP5S5VWLANREKT3WOH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.4TYVS5AYTMDL5M74JQFL46WUHF/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.RFLUTJKO2KFNEJ7LB6WR22UNSV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.YGSHHGHJDEN6APNFZ33PTMWKP7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.YHILVVZZ7TNVJBXXGI5T3THCOD/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.74XFMNN55YYI5L3J2EFNEZ4M35/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.C73ZK5WLZGASMKASFDAMMBAG37/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.YK7UK5AIDWYE3LU3SAKKF55RE2/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.CULJMAZZRS74ZEYBJMA52CT7AH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.JLUCJKCFL2PJHQGIFU7CBWSDCA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.QGORNA33X3OAWUWGCOI6GGTRXL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.TR5QGCQFKKPD6F54VKSBUFRTF4/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.D6KJYOQOJLVCRDP3EDYW6P3P73/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.QACJ2HOPC5JJDXFHXGFIXIZZJA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.536ZFFOE5USVT6XMIOCFSE5KOP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.PEGB5VXOCLSPNHLBLF3QH6KVRK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.3OCPEB6M7XGSRERIIOQKK4BUOH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.2VIJ4K6RJYPKHERD6UQ53ZZE5S/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/0','v2.262NWCBHEWKMQVK77HO4W3VPEW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.RBUD7ITRUR4X7UCXBRAND3GBOE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.QORPCSLFPCOJI2CWNOK45HOQMV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.UPZYN523MGAR5HBQLSUOSDGCVU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.6ASTYHB74FJFLNR5K5GP4ZAW5S/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.SGP7DWRFMP4BFRRY3PLBCSXIP7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.KCUUZ3BWZO2STUQGPTUZFTUO7H/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/16','v2.UCCQJTFGJSGTHJEZ3JH4YPTGQ7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.OCRUA4SZYQKI5H2BM7NG4SXPRF/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.JCWTRVF26PHKOWVAWF2BWJWQ73/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.IVGKUFOJVPCKNSGZYBHLWPA2YL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.M5W3SY2FACHHBI3OWL5MHQVU7S/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/20','v2.X2FTAW4Y2CXDZPHVDHHFNERD6F/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.KZ3655RGEM4FK2VD2C43IHC74W/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.65O4XQLRVT465UGTFJ2PJ2KQ4Y/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.MRQITCRXNWFUSRVL5FGDWBP5L7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.YV4BST5QP44YREBDKEJCTCB3IQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.EZ4LMDUM7AO6DKLIS7CBLWXZCX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.6D4UDQP4Z56QILLIST2SXTYL7L/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.NA3YQ5XRM7JL7CBNFQW6UBGDVR/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.D3CFFC5WLQDYBQSTMERYM7RWLB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.6E6RCV5ZVEEMSEYTHD7KTMDT3Y/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.KARS4MZSEPW7UDO3VTEPP2UKJX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.EFOZ62EDCEICAA3NCN2Y4QWLA3/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.Y7ZBCWBSZC2REMHQUEONXHTHVJ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.X5QRKFJJG3JVCHYWPZCXIJL6IQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.7TZKIBVH4GSUY7K6HIAE2LV3OP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.52NPCLPXMGLIJLJYIKQMP3MQ4R/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.NTD7PKB5NAT572W5VQEJEH2QSY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.UKBVHSWWN3PBICFX4CEKC6DKZE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.LM4YCG7OPBT2FNVGH5NSZOMWHQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.S4BOXEZIZDXUS2KSN7B5A6SBYD/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.Q666QFAFGJII3VSS7DIRQTFP7A/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.VIKPHTHCMJG4YZSIUMNFYR7TPN/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.AZLDCVKP2X232ZN2J6ICWAQUUZ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.2MR5QRYLJQYUZJZG7SJ642OOO3/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.FZK2I3UMVNXSF7IB47SK45TU2W/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.LF7NJD7W2I4FDV32GCKCJTHVDJ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.7W6JCXTYOCC4ZCN5EEEVZXGSCO/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.V6TGDXL6GNHZ5LQAZQ5V6RWN6R/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.MQH6TQN3JNNGHNPVUHRYJRDQGR/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.3SHU26DOLAWVW3LYIETEZXAOUY/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.S73SWPC7HBI4TFOU66DLZ4KZTQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.PGGLTT3O5TDLOWAXB7CDGFUTUS/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.6O2KL3ZWSCTH3YZHIX6FR2WFDK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.ZSTVVAQXCZD25NOIUMWPLLNWHJ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.SFFV3TX25VZQLQVM2GYABX3HVD/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.YTEQ7KRR7YRLUENQO7FP6ZAQJP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.C4CWGUVWDEETXDJN3GUSEUHWRK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.SSAEE3SRWGC64KS67ZHMQZ4NT7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.DGCNP2ZHU5URBCPJKOY5GIKYAS/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.MHYS3ESLNK2ZZXWBEMUKTSODAI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.NIKNYGAHE7JO6PIQSWHMHRQQU5/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.3M24JR27NX63DLIU7J7WY7YDEN/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.7MLQ3V54PXNRN2LAWEK4MFQXWA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.5CR6T4SBU74CUZUQCGD2DT3RMA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.EGTI7KQRILC4SVR6RJHJEHZBLU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.A64JBETAREEMI4OXGQIBFLEFNB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.3KFCWLF6VMN4CZXECHDNXBAYFK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.NW5KGXWKHUACER3UUAYW2ZEKQB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.75BAASHZPYT7L2TQMLJAEV26SW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.RAS6QRPYDGTLEQICW3DH574PVJ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.FKQ4YNJFBVZJ7VMELSYH5SKNTP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/0','v2.RLI4YCD5YTCGZXKQHJJMORCH3D/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/1','v2.Z3IT5IIGOIYPWEPKV62GHVZFAU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/11','v2.VFNFNNI4NK6L7A7LF5VP5F7SUL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/12','v2.PESCJA43RYRNOBAIJ7ZLAPSC3H/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/13','v2.T2GOIPBAJU7QWFWYIS354KIUKQ/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/15','v2.5I6PZYHRPATRRVHMSFF4BPJVCR/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/16','v2.IX7C5BJFZQMYYSHT2JTGE5WUAU/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/19','v2.H7A22EFALYLWAFKYC7JUPHTKP6/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/20','v2.IIBGXDWXYGF52SACIR5AIBQ3GL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/21','v2.ZI2GXALDJ7U2XQ5VW6D3GQQI7W/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/22','v2.DXZ4FNSIPGKNYLQ35MF4TAPXHL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/25','v2.I2OZHXLF2MM4D2A2IMWWWU3L23/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/26','v2.YEHNN72DT4RRQBSMTZVVDEXTP7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/27','v2.NXBZXVETBKK5MDURV4I77MBAME/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/28','v2.IIH3RLF7NT2DWG5Q6HDF7ONWRW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/29','v2.DX3MJSCQSIEXEDH7JFKJNYSTVF/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/31','v2.D3KUI3GJDO4V4Q6EZUEMGBF6FM/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/32','v2.JRNEHNNNLXVTAQK7ZGDBNANG3P/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/33','v2.R6GY3GKRD3M5UKFAANXZ45BVDA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/35','v2.2HIMI3ORTXNZQD4LIWBH2XY4UX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/37','v2.2WTLZYXM3HN2SNA2ZQNBOSGAOL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/38','v2.HWZMCCLCTY5SPHACEZTESFSX4U/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/39','v2.WQHFCWNSM6NTDPNGCY42F2Q4GK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/4','v2.DZZKEDTL227U5K33BMSGVXLNOB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/40','v2.7YRBKLIZNKE6M3TEUDKDHUIQ4N/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/41','v2.ZLTZ4FMK5FPAABBHXAL2FCJR62/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/42','v2.MBPSHIBYKYJYHGWERU6TMJFC3I/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/46','v2.3RWCIHIIMT6EPRXBETPHCPWHPF/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/48','v2.6WZD3QKLSTHDQVWS3J2AEYGPIH/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/49','v2.QJXPPF3DEUUJS2MDKO4E43W6OA/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/5','v2.JYLHTEJXS67IDXTR7BAUZEKQ44/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/50','v2.4Q3VLCBK3OANVUT2NGPFBF23J2/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/51','v2.GELZOTASPPKA7L6RVE5F7KN676/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/52','v2.7S4YYMRG6WXLPMWYPTW6G6RQQI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/53','v2.NGAF4LUUFJZCIS2DCHI2JNNQ65/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/54','v2.YNHJ75P4QQ2JGTVB4DWEL5B4EX/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/55','v2.V4IFUP3JB53UILSDJCTABCCFR4/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/56','v2.PDXKOHVCJVXMSX74ABHU7WBLND/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/57','v2.WX2PCHG5SE2LFM23JKMO3CMWOV/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/58','v2.5MJXD7HUJU452EGBRPMUNQEKHS/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/59','v2.FPR2FLC2OOOITSHMP5FUL44YT7/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/6','v2.ULNE6FL4X375AA2CW4E35AXZMO/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/60','v2.KZQXXWFR5MPDBBFKQGH34M3EUT/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/61','v2.FNV2DPT53K436GA2EYZNKV77ZL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/62','v2.2IJX42MJ4YIFJCKQWXIRUTIEFD/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/63','v2.ZHVF6HIJ2K7U67FFPBAMDMYDN2/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/7','v2.ZXC47XBYHOLKJVYA52BGKZTX3F/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/8','v2.EWPZMB45A77RRMKLPBYVBFS2FB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.URFL6QXMHFTMRXIH5DXUC2DTPP/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/10','v2.FIQL4CDPO7K3F6XLC4IEUQW4VB/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/14','v2.Z4CF5XLLWUEVENYLMV5CWN5QVL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/17','v2.KJFZR4VMHAPWG5D6UC2MDGD6RM/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/18','v2.3FMCZVQ5V6BQAESMV6DF5TZUMF/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/2','v2.P6CJLFL7ULOLKRAEOUHHRTK64E/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/23','v2.DRVUSUTSWESW5UYK3TTC4VSF5I/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/24','v2.6A3KMWJZNXFIR3GY6KFHUEXBMI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/3','v2.OVQAANJLS53ST63JIQJZB7FALW/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/30','v2.LS6HNV77SPGB6BBK7BB2N3WDWD/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/34','v2.NGOLSUCGPMW7DL6HVC37MSHRLE/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/36','v2.5SF7356SQ54JOUBZKBO4FYG7PL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/43','v2.IH2AO2UDVQIM5CNVKESWYB7BWI/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/44','v2.KUHANC3PIYRB26YUGBUXVL3MAL/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/45','v2.OMIUJUNM3GBNORVZYKNKIKMIQ5/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000),
('~fleet/report/9','v2.6AUHYGBH6BKUOPAERCADYD4NSK/v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,2,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.2O25U23CITOFMI5LSCECCP3HGC+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546534636461,0),
('~fleet/order','r','v2.4FM62CGMH7RCD2SZ2BR54XLYJA+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546534636461,0),
('~fleet/report','r','v2.KLCOLWZ4G6QKADOSNRK4F5QL4J+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546534636461,0),
('~fleet/ping','r','v2.NUO7MSVBCJIWVLXFCNXLL55EJ4+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546534636461,0),
('~fleet/charge','r','v2.SFTD3S56EVZFHKXPHKF4XONSGO+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546534636461,0),
('~fleet/parcel','r','v2.ZSRYYEIJRINGZPH3H4A2CCPFBB+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546534636461,0),
('~fleet/counter','r','v2.UJEYXXFTRKWIF6ZVRAJHGX52N6+a-7-3si6a4ywunoay~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',2,15000000,1798546534636461,0);

INSERT INTO quorate_cache VALUES
('~retention','job/charge','keep 0 through 0',4952146514672596,4952146514672596,0,0,1798546514672596),
('~retention','job/parcel','keep 0 through 0',4952146514702851,4952146514702851,0,0,1798546514702851),
('~retention','job/ping','keep 0 through 0',4952146514702858,4952146514702858,0,0,1798546514702858),
('~retention','job/report','keep 0 through 0',4952146514725002,4952146514725002,0,0,1798546514725002);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
