-- Written at 2026-12-26T21:18:02Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,checkpoints INTEGER NOT NULL DEFAULT 0,exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT);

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
(1,6);

INSERT INTO executions VALUES
('quorate/fleet','quorate/fleet',2,'01a2b437aa4f6aa5feb8d778ae6c8eee','01a2b437aa2af773867cf642f2e18ebc',1798319876650909,1798319876650909,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/11','parcel',1,'01a2b437ac30a9295640cce6009ed85f','',1798319877168553,1798319877168553,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"38a8f17c09378ea6b8fc6f833343f9d7","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.063259,"finished_at":1798319877.0634785}'),
('parcel/5','parcel',1,'01a2b437ac3c763eae7b5bb3d0c338b5','',1798319877180128,1798319877180128,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"c83def124cfb26e81b5e5cd3a07ccbaf","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.1799707,"finished_at":1798319877.180072}'),
('parcel/9','parcel',1,'01a2b437ac3c26a892a04d22b189b2fd','',1798319877180215,1798319877180215,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"9a90cc5215665bded531551bea6670ae","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.1801722,"finished_at":1798319877.1802008}'),
('parcel/7','parcel',1,'01a2b437ac3f86b93452e6b9a19d30b2','',1798319877183484,1798319877183484,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"fc597bf205ba3d94f9982ed7816f0667","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.113763,"finished_at":1798319877.1138594}'),
('parcel/2','parcel',1,'01a2b437ac62d17f48ca250f1c40ef3c','',1798319877218602,1798319877218602,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"0e490c04aa74b06b5b99eb29aeb16a0b","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.2184927,"finished_at":1798319877.2185647}'),
('parcel/3','parcel',1,'01a2b437ac631d615dcd4c031bb75065','',1798319877219012,1798319877219012,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"bcff0880e0294ef2afe4c38f8f941b0d","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.2189474,"finished_at":1798319877.2189896}'),
('parcel/6','parcel',1,'01a2b437ac64a9531e7973b1a1793b93','',1798319877220055,1798319877220055,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"f5f523f269ec2a0a9304eda1d8753326","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.2199888,"finished_at":1798319877.2200358}'),
('parcel/4','parcel',1,'01a2b437ac647298a63564bd84fb6eab','',1798319877220435,1798319877220435,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"cbdd4420e92cf77bd03f19a8ba885556","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.22038,"finished_at":1798319877.2204168}'),
('parcel/8','parcel',1,'01a2b437ac64ec59eab05f6807f2e983','',1798319877220793,1798319877220793,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"003754d4cef98e4f381f05698a55a4ed","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.2207317,"finished_at":1798319877.2207723}'),
('report/done','report',1,'01a2b437ae56ff11680aa94f94bb8029','',1798319877718974,1798319877718974,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.7180727,"finished_at":1798319877.7189498}'),
('counter/1','counter',3,'01a2b437ae6553c295a48c10a45a5860','01a2b437ae64775ae892df152ec1d262',1798319877732615,1798319877732615,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.732544}'),
('calling','order',1,'01a2b437ae7292f29b626d271f0a6d6e','',1798319877746905,1798319877746905,'RUNNING',1,'["","/charge;is=awaiting;since=1798319877;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798319877;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437ae71cbfc450cc0c391eeb4ea","entries":2,"wake":1798319937746744,"build":"1lo93vj.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319877746661,"ended":1798319877746662,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798319877746744,"child":"charge/1","definition":"charge","event":"c53a1c401d14265f78cf2ffe348b0ff8","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.7465954}'),
('asking','order',1,'01a2b437ae738d80d90a297f3ad68a50','',1798319877747821,1798319877747821,'RUNNING',1,'["","/amend;is=receiving;since=1798319877;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798319877;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437ae72916bcac819312f4765f9","entries":2,"wake":4951919877747756,"build":"1lo93vj.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319877747697,"ended":1798319877747698,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798319877747754,"due":4951919877747756}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.7476165}'),
('answered','order',2,'01a2b437aeab675353815e653cb91b15','01a2b437ae7b883531ce49cc4d1dbb26',1798319877755073,1798319877755073,'RUNNING',2,'["","/go%20on;is=receiving;since=1798319877;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319877;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437ae74c5ceb6650f82c992d372","entries":3,"wake":4951919877796469,"mail":"none","build":"1lo93vj.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319877754942,"ended":1798319877754943,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798319877754999,"ended":1798319877796393,"due":4951919877755001,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265b2a2db61b6883ef36","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798319877796467,"due":4951919877796469}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.7548764}'),
('shared','order',1,'01a2b437ae7f89e8826825bef4b277e2','',1798319877759383,1798319877759383,'RUNNING',1,'["","/go%20on;is=receiving;since=1798319877;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319877;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437ae7efe5da05de38bb3353194","entries":5,"wake":4951919877758798,"mail":"none","build":"1lo93vj.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319877758545,"ended":1798319877758546,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798319877758604,"ended":1798319877758697,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798319877758715,"ended":1798319877758733,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798319877758746,"ended":1798319877758762,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798319877758797,"due":4951919877758798}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.758483}'),
('busy','order',1,'01a2b437ae8093d245dc175c6c7f6ed7','',1798319877760059,1798319877760059,'RUNNING',1,'["","/pack;is=running;since=1798319877;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798319877;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437ae7acaf8c86872bc7d4e2080","entries":2,"build":"1lo93vj.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319877759954,"ended":1798319877759955,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798319877760025}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.7598863}'),
('continued','order',2,'01a2b437ae9133b880fa5503ba4f5873','01a2b437ae849841bbfd5634b56e7a5e',1798319877764109,1798319877764109,'RUNNING',2,'["","/go%20on;is=receiving;since=1798319877;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319877;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"428690a443776426e2c157eea960bb07","entries":2,"wake":4951919877773924,"mail":"none","build":"1lo93vj.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319877764045,"ended":1798319877764045,"value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798319877773913,"due":4951919877773924}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319877.7638848}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2b437ae5e6147ddd354fd07c2f2f7","kind":"start","created_time":"2026-12-26T21:17:57.726995183Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-26T21:17:57Z in process 6087 on vm,until=2026-12-26T21:19:58Z',0,0,0,27,0,''),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2b437ae5f6455fbce37076a4a6103","kind":"start","created_time":"2026-12-26T21:17:57.727423027Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-26T21:17:57Z in process 6087 on vm,until=2026-12-26T21:19:58Z',0,0,0,0,0,''),
(32,'charge','charge/1',828025041169,0,NULL,'{"id":"c53a1c401d14265f78cf2ffe348b0ff8","kind":"start","created_time":"2026-12-26T21:17:57.746806905Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2026-12-26T21:17:57Z in process 6087 on vm,until=2026-12-26T21:19:58Z',0,0,0,0,0,''),
(33,'order','calling',494660523831,1798319937747,'workflow','{"id":"9e378542dc6c35ebd86fb03e3f0cf9e9","kind":"timer:workflow","created_time":"2026-12-26T21:17:57.746859796Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(35,'order','asking',494660523790,4951919877748,'workflow','{"id":"b9dcccf503aedbbbb9a3d2af9902d2ea","kind":"timer:workflow","created_time":"2026-12-26T21:17:57.747781048Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(37,'order','busy',494660523776,0,NULL,'{"id":"01a2b437ae7acaf8c86872bc7d4e2080","kind":"start","created_time":"2026-12-26T21:17:57.757903252Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-26T21:17:57Z in process 6087 on vm,until=2026-12-26T21:19:58Z',0,0,0,0,0,''),
(40,'order','shared',494660523796,4951919877759,'workflow','{"id":"fa2b70b3d2199e5cca339bf038a91ec2","kind":"timer:workflow","created_time":"2026-12-26T21:17:57.759276948Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(42,'order','continued',494660523808,4951919877774,'workflow','{"id":"f7103d54c74f05636e105e20b313fe6f","kind":"timer:workflow","created_time":"2026-12-26T21:17:57.774416443Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(44,'order','answered',494660523806,4951919877797,'workflow','{"id":"4b1e800d449bc5e240d0e9a962c9e49f","kind":"timer:workflow","created_time":"2026-12-26T21:17:57.797106072Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8a05095b8219a4020e","kind":"amend","created_time":"2026-12-26T21:17:57.810473022Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(46,'reindex','index',315329055787,1798319882813,NULL,'{"id":"01a2b437c23ddc9f2ce0e6c1a300f5b5","kind":"start","created_time":"2026-12-26T21:18:02.81346881Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(47,'reindex','index',315329055787,1798319882814,NULL,'{"id":"01a2b437c23e60cebffdae3669880c5c","kind":"start","created_time":"2026-12-26T21:18:02.814199379Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(48,'reindex','index',315329055787,1798319882814,NULL,'{"id":"01a2b437c23e838585b28ce48f576a7f","kind":"start","created_time":"2026-12-26T21:18:02.814544457Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'3f92e1b7573870d3',NULL,'{"key":"01a2b437ae533ea3a76f4e1f25e82c01","attempt":"6bf27cc7b6004f18","at":"2026-12-26T21:17:57.718125899Z","data":1}'),
('report/done',1,2,26,'0cf8e8a7e3bf780c',NULL,'{"key":"01a2b437ae533ea3a76f4e1f25e82c01","attempt":"6bf27cc7b6004f18","at":"2026-12-26T21:17:57.718843101Z","data":2}'),
('report/open',0,1,27,'ee7c75c3028feb21',NULL,'{"key":"01a2b437ae5e6147ddd354fd07c2f2f7","attempt":"46042cea17bf2887","at":"2026-12-26T21:17:57.727626Z","data":1}'),
('report/open',1,2,27,'cdeeaed2582198fa',NULL,'{"key":"01a2b437ae5e6147ddd354fd07c2f2f7","attempt":"46042cea17bf2887","at":"2026-12-26T21:17:57.732139283Z","data":2}');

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
('report/done','01a2b437ae533ea3a76f4e1f25e82c01',1798320477719,'{"value":"printed"}'),
('counter/1','01a2b437ae639bf4f7f97558713ef482',1798320477733,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798406277785,'{"value":"2 items, outage=true"}');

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
('~00016651/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016651/622750f2f36e630b3331616c095c9047'),
('~00016652/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016652/622750f2f36e630b3331616c095c9047'),
('~00016652/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016652/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/order/30','v2.YSGUI2IDZW47OZ6Y33U7S3ECX3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.IMPUW2U74JNQ2TPWM5KNUFHFQW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/reindex/21','','v2.S6TSPW6BMBMQ35IOVLTNZGQQKG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/report/2','v2.Q6RVAUSXVD5CMWUBJ5HRBWYRTE/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.L4NRS5IIKBFZBEV77FIW6ZFDRC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.NEJQPVCPDAVEQCGPGGPPTWEDHN/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.F2I2UZUJVPFCWUHHU56ABFQ7GR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.RTU4PKDR6OUAWJASYIYIEA4UH2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.BJZGDAC5NAE7II5BEKHQCPKBAJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.6E2C3HOSUABSGEIRDIM6E2MPZI/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.AT5FTYNIHNT6GXHDN4IHKZCDJ6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.Q4QPCUI2TBWEYKLCMO6RFYHEAS/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.HQUE7KQG2JAHKS4C57Z3DEXBGF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.UWNZWBCHJCZB7NP4XOL5FMVDYC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.RULGOJP5BI4F36Y4SCTEHWE6XS/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/reindex/1','','v2.7FU2KWOJJLV3E2XHHNHOYSOHNH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,4,1000000000000000,0),
('~fleet/reindex/10','','v2.ABK25V6O5MQB7YWQ24ICRXJOCZ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/11','','v2.6KGLJTKPH3UFX2BKPVH546XYY6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/12','','v2.KBIGC2TYOXCWNY4NXIXMHJW2OY/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/13','','v2.WZHIOFE26IG4AAK4XXTN26OHZF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/14','','v2.7I35OUVV2BWBGUZA6YYHR3KICM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/15','','v2.7MLZPFC2IV7MZWL6NY23IW74OZ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/16','','v2.MVZEB3IJJY2Q4GHDE7RYDSZMRT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/17','','v2.JEMRNY77WU3GYZU4BTIC2M6S7P/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/18','','v2.S4ZBN2BENBYWXA3N4FXQLMKPKG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/19','','v2.CT27BVPJEVLYQY7KYTB764YF24/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,4,1000000000000000,0),
('~fleet/reindex/2','','v2.NY6KBT4S4QZGQEGL5YR52OZSH2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/20','','v2.JW4J3LZJU6UUQ2UXGNKY6U7MHO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/22','','v2.NKIIABIGREGK4DAUSR2FWTYABJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/23','','v2.KUOZHDJHJFBPXLLM6322RNHPSI/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/24','','v2.7AUQPEIBTDA4Q2UUGPBSY4OZIB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/25','','v2.4AIIINDH3UUA2LJQ7VIBZNYTEL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/26','','v2.EQXE7N5RNWEXVXGUAP36TMZCSM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/27','','v2.Z5JR2PCDAWG6Y6ZMLIFT4YRSK2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/28','','v2.QNCBMTDAP6ZDHCRZVN52AX6O5P/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/29','','v2.AAHDML5IHFNIBXJ3L2HJPHVS3F/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/3','','v2.A4SPYSGESWPCDUSNYM3XHW4KJO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/30','','v2.JB7VMDTKFQGQG4D6PQPFWFTNRL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,4,1000000000000000,0),
('~fleet/reindex/31','','v2.MZE4FZK6DUW7VYSORCZEWMRK4Z/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/33','','v2.4JFPCTLWGYZMGCUHJEXIZZNMM6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/34','','v2.PTGYZQASTT2EQ6URFNKKKA4TME/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/35','','v2.G6AQ5L2ZMGCX6WSV6Q6ZJ56MZT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/36','','v2.N434Y42CGFFP3FP3GBK2NO3NOR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/37','','v2.SUGUUL436Z3UT4UZX3MQJGCD62/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,4,1000000000000000,0),
('~fleet/reindex/38','','v2.5L46HV7LYYAWAQHD623LJKP7DX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/39','','v2.ZFW2ASEFRHD5YAMDDZDRYPTZBR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,4,1000000000000000,0),
('~fleet/reindex/4','','v2.7UW3HVA7XTGDYJHJU5ZXQ6HIPH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/40','','v2.4PDWXRITSQCULGKRJGFAVLIVDM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/41','','v2.75MW3M5AFHSMVAJHC7NBNNNPVQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/42','','v2.2O6RG4CVHR4GKUIPYYOE7EA36V/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,4,1000000000000000,0),
('~fleet/reindex/43','','v2.42A67ATSC4446HC75SBRYWQ2TS/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/44','','v2.KRSM4UA6BODLMABZZ2GWKHFSYJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/45','','v2.K4JG6HXHHYQ5D5BEOJ6R5TAGRO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/47','','v2.HG3KW5BHIOLXZUHZ7Z44Q7IBIH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,4,1000000000000000,0),
('~fleet/reindex/49','','v2.HWAGLXZ4GC6TLTUGOZWQXEMSJF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/5','','v2.D6OGWS3HOGVXQDGFFX3RXKQDFH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/50','','v2.5DEFMYHWUCHTURFNYMMUX6OBCN/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/51','','v2.VWAZ37SFAYZ2MVWVST5MNYCRSR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/52','','v2.U55NVEO3NCXRAMPGV5LF64D3XU/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/53','','v2.AVIJOQ6K5OMYN7BZQ52QDFF65B/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,4,1000000000000000,0),
('~fleet/reindex/54','','v2.47LOCP6CZKZVBO7RUDPPFHNKF4/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/55','','v2.NHEUNMV3XHMJTTOLIRFDTNAGF2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/56','','v2.ZZ2TR7SGJLIMZAYHEFXTPHUKIK/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/57','','v2.K23MMW3Q2LNC6EDC23VVQGV2XY/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/58','','v2.AJOSBBWTIUJ2ZS7SLLZBMZAF5L/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/59','','v2.EYSA7EJ3RGYAZNKPA4NQEJYQDT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/6','','v2.5KRG273DNJSMD4B6XS4U2S6BHJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/61','','v2.I2QQIVK3OE7DEK4SVDSD3SW532/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/62','','v2.JL5AVODIPIPGPL7XSOC5MSBS3E/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/63','','v2.ACVJ3THADJAZP2NEQT63PGQ2ZI/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/7','','v2.2OZXFMX2CZQTOW4ULVASWCRZ6Y/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/8','','v2.SOQ5W2KDBOT6WNWCC7ZSINMOZV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/9','','v2.EUHB7KLYVJCUQAMKV2MY33COHR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/report/1','v2.WEW2L4V3SMPMFD4I55VA5LDRE3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/14','v2.HCNJVMBGR25LSZ7E744Z4QXZAL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/16','v2.G7ZIFXT45UP6PAQ6OJ3J3LIBJB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/17','v2.LWG2JJ2BYJMCKTOWQOX5ZHNTBF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/18','v2.B7FI7YYR7AQQO2PZDYUSZET5W6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/19','v2.SQEIXBA4PFP6XYK4QGWHD4JA25/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/20','v2.3PNKSTEK2N6V52BXQBIZOA2CEI/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/21','v2.HSDTHQALALS65XIHT3FXR55PVA/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/27','v2.WFSSO4OAQSBD6PALDELB2AVZHX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/28','v2.MPVLJM3NNDWEMKJX3OX2KWSU33/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/29','v2.K6SW7S2JVC5CRI2TXZ2J3OXVHJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/30','v2.6LK3KZWVLURFFQMYHFERBLEB6R/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/32','v2.FBKNRZQEZI7HDAIGKN7GZNXY3Y/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/34','v2.UJHVFJKDGHGE2TNOGTQP3G7SUX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/36','v2.INLGMH73UBJ55HEL4KWRPMSHNQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/39','v2.KMOSQIHE5WVQWK735WDIYPFCVD/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/4','v2.622YIRCLJLMDOSDJ4BZFDFQUPA/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/41','v2.XURA2ZTMHJFPHMDIJSWKCT4T3B/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/43','v2.QHHEFBMQXXBNXAJ5DMZENBQEJB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/44','v2.2C5RILLGKXIIEYMOSOY3S5ZO2V/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/46','v2.6CMGS6QSJARADAF3BM4JJ6BMTF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/50','v2.U666O3ZROWSP4RUEBC3C5BY4RJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/56','v2.JD5QQU2V4VVBH47ZKX7BUGTNFB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/58','v2.CKHW6SHANIM2J45E4RT2DCAMD7/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/6','v2.SFWIGX6H4SDR2MISSVKAHD4KTC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/60','v2.QGQ2BCQ5JCXQICC5FTP5Q5BD2V/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/62','v2.6HOUPTL2U4TN34GJW2GWL3TLR4/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/7','v2.ZL2XL3WQ6UNP3V7UJSEZW7G4OW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/9','v2.Z6TDBNU5CQ6KJV2FZKYEHIMKPD/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/0','v2.J466YTIWIZ2VQBHJSWKAM2AJTV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.257WCXBNXWPVADV2SCDGPOEQWS/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.K3WYOTVM35IQLHDBJX7N22HJO2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.3O4KZXG6E665TP4KTC2EJBVYUN/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.TYI757TQNQSRB6WR25Z25XYE4B/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.BYEKHABVQJTOA2BJDL6GTAVHCG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.OXTJSVB36XQ45PPXWREJGHA7FD/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.C6ZBW3NG3V2KXAJZ7PZKUK2X4O/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.7VFUALTXOYDF2X2GMEXDLXHZG2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.XELDSIMILRCBG6Z4VLMUGAHBAP/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.RCPZPHFWTN4RJIQYOGDHF2WICJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.EUBZD35JPWH4NJQUSVC3KZFHZY/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.254NYXXKZ6OEEEGOXVELGMCD7I/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.MQHUJOO2Z7DE7LQ5EDTH7HMEZV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.QMUCTIR5CJ3MDMQAHDNJ5W3EEG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.UYQI7HCHANGMIJ4ZMSF7DX3P2A/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.VPYT2GF5DX4WGVCCRPEBSTFOPO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.7YNUP3SHD3NFR63MUVL6RNOHJT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.MCC3BYNAUKDD5SHYV2EUWOP6CC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.JRBVU6ZFUYM6PA7WDSK62BN3Q7/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.HXG3LCML5GGO5AANSOLQGUOTCP/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.UKD6E3GKCOSNIFVM4SWSXHNMMC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.M57SWI6PJWDTNPSFWDSQN352NX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.6XV2ICFVX4B5HWZPBGNYJMRD5O/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.P2WLRTOZ2LE6QPBOSGBLK5WS4X/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.3AMLSXSVQFDIZMGGAWZ4L575DG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.KDMWKTZODSZZGQNOQBNTG7R2QN/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.DPYC4BGNSLMGQAAO3FTMROU5FW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.RERWEH236KPMB6REIGENTETMWT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.WANWKZBK7F45OO3PSLWIJXN4KF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.SXSTYY44XK6FNHSKO4YSDUCC5T/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.X6TVKB2SRXPKQPHZIBD6VDJLKW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.RX7K47UQXMPI5N4MD2G4LL2YLM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.O4ADSTXMEOG4XSG76TBUDFHGFG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.CLKDSP3TC6P5WKNUUU5SL6YZCF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.ISUDDW57GLWDE5SFWNYPQJPWMI/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.N7VZ3JBQ5UU5VFLSSLJEJMDQAK/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.23KKMN5YESRBXWSIT6XNLKJ3QB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.D6YSRGBHVHSB5264ZEHI4JOAQ3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.KY4YVGBNADC4VXPRDKQEJK47TU/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.5WZKYBAAJRLGPKQU4OQ24AUMZV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.Z4KUGILIJYB6YHGCLAZXHXTV37/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.VNFGTXHJ25MAI5AOADKDTGBUNF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.WQAQ3TU3OE6UJQGCSFNPYBVN5D/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.REP7FK6LBKLHS4FXCLE3BBGPS3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.CIGTON42VNRZINV3I2CHT3CXCY/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.NLJNJXIMFDBI55FD2OYLPLQJUW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.MZK5ADFX7JY67D2T7L6IGC4WOQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.PJKHZFYFX336V5LDV3Y4ZV67LX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.SVMFPHNSWH7POKUKXMBUFTPMKV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.FAJCAM6E5KCOPRNCI2IQSCPTXW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.ZQUNBAWYSM6NU5AL6Y6TAEQN46/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.VA2CEMUZK6TGUGINAGY4I5MFHX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.FI3VOYB7O7EN7YNSJGADMNTNDR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.HO3ZYBJSZBTPCBFVLL6UFHA6C5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.F355DEVSERCOKWDXAVQKQ5ENNL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.PTFX63SUT7EQHETLCCS2UNTSQ2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.GPGXDMNIZPSZRHVNBDDX4G6E72/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.3M3A5QVP2AUFS7C7UWST5EJSVA/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.EDZRMSVHZBMU5RWX7RUUGMG54A/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.YIJZEATBCWG4PPP5ODYMWFWV5V/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.4GCMRZJ5W3IZNP22QAAQESG6S5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.EPHXC7ATASRB4ICJLKWB2RV6RQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.D4WLY2R7PIJQF3COFP3EWMEKRJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.NZMZ73GMMN2FXADNJM7JWAXLCB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.6FSBWW6GZLGAKFDCI6QDMCZZCV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.BADIJYJG27XJAKOLGQS6OQKNUR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.IC7SGMU64FA377RFMWTPU2ZY2M/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.OKOQUEARKB2W26EVLZCG77RK7Z/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.AU3SKC6DLKINVQPU772AOT7AVM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.IYQSQ75T5RBG6V3BFUGQZVF67F/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.ZIMZIHYKHB6WJTHXOCWGEM6R5K/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.4UMSDFCCXZM3C6BLHSHQBXNRPO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.TTUDAL57MDO2Z45IRAIJ55RGZA/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.YZ4AJIKC3SZD2KIPMGGDWCIEQQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.VT3FPSP6PNEEDIEJNGM6FGAMSY/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.V2M5WZM6UVWT3HHVDJN72MTAQF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.ST5H3TOKYMRVSFLEKP6IRA7WVQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.3JLQJ3PQJKUZ3LJWBNGMHMVS42/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.UZUPZ6KKUAEVEE3OCIBP5N4D3G/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.GWCJD2OAKFYOHTMXMIJRE7FGFU/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.KX7AM3OF56PD646VZ5UVJS5YWK/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.TUTTLLO35QKETE5AIW5IXIWINW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.ULPIL5AHMJJUO6J5DY5MWNYVBC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.RTQKZ2ZWTCGYU2FADUC6NKJE67/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.5HMYUJZM25KNKWAY3LMWSCQKJ3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.Z3LI4X3ERWJKNESUEJ23KB5LQQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.AK2KXQPEP3BHD6DOGTMFXNUN36/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.3TO7GU7TO5Y4YPX5XGFDBGBOF6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.LKO5CUOUAEEXJTC666TWWRHEJ3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.MJZL5XZAQW5APU2YFCXXF35Q6Y/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.2AMEI2WPAQZNCSYWVDUN22NML3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.HHD56HZMTFB2MPPM22VQ5XX43X/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.UQTVMRM3DDUIYD46KF4LOZGL76/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.WTLNBLFET4ZG6N6L3T7MVPQG2C/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.LES6TUWBKDHO5XLCOKRWT2J4E2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.KIHQ2ZWHB6IV4TF4N2L37O7RSM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.GN6SWFEJOINVJSSW643JAMOY23/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.USR2YQWSKIEMYXY6ZBHIAMV4PI/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.OF2WYEUKI5J5X4L5WLPB4HIXTD/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.ZD6PYBKZMOUZ2PX5KTEKECZWOV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.EUPNNVM2HCA32JSJFGIRSETQST/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.4CPREIZHHZ5U3GWXPUYZOIFVIG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.GULVCJVB5A43HOSJOVZPUNP6AW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.YZGSTRKNEF7WU4EOV2S3N6LW4Y/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.54ISRSXF7JS3RMPANOGP5LWLM4/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.JN6BTOJ5KOHVXWV4CIXTQDA23E/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.BZHE6YDXZOHRKVCI6RFW3P7DDP/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.TCRISPLMJEUGT3CRJF6LDIFCUV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.5GYRK77QBDFHBN45VSI6PBYP7H/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.B77RH4TCD656BDZW47KTEDW65A/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.TXVIR276JKJJHV5HAA7HY667AL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.QXQ4X6OAOCDCAF5O6XBJPLPDOY/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.V2PLOVHLSNABC3JL6IC6C4EV6O/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/0','v2.H6ZWOHRRPLU4HVLL4WHCB5GEU2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/1','v2.QIDYHKEBF4D5SITWSPGC23DQT4/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/10','v2.72QHMUORYFICJSUHCG2DUBYY66/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/11','v2.5V4RNJQOSETZ262P3QN6U2QXXV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/12','v2.SKXFS3VOWFBAQXAWFKBXKH7LXM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/13','v2.YCORZ7JSLDIHKLKXWAUOVFLW6X/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/14','v2.5EHUJEXN5YWS2SNCQKYSIV7GUN/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/15','v2.7SZ4KTZFDYIAZBTMMBW5A63XDH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/16','v2.USYF7BVRFVLAXKTZCEEIQC7QOK/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/17','v2.LRUTKH7YO5DBZIMKCNJURK2Z2O/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/18','v2.6NWQEEMJ25JKL744FW3M2WXJ3Z/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/19','v2.TDHFHI3WLRRSEYQLKWV3SX27D3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/2','v2.BA4VBP5JEFKOAZNNW3KE5NLNJQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/20','v2.A4ZYCN5JQDOYJIGGDYGGKRQY7T/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/21','v2.CVIMFRVKJ2RI6F22GGUZ5QVXTI/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/22','v2.SFCOW2Z2KMBDWXU25RPDM3MLBM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/23','v2.FRLVJONDSVVF2FIGNYHJ2FGQRG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/24','v2.LNNNB2OM5OA4W56ARLYALP4KZG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/25','v2.SCQQDWYXLFG4A3HVG7HLAV7BKM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/26','v2.UL3VYEHIQYEQMUQHMIOD3UI3TP/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/27','v2.GUOZORJ5ZNRVYFNRP3H7O3UMBT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/28','v2.TTROAUBWUUV6E3Z4T3B2RCOO4N/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/29','v2.4G4MQR5YUZ63V3PKVPGRK7BOXB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/3','v2.MKE4Z7SZQXUGKQ2MOA2UK5L6VS/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/31','v2.XTISY5A24POJY4SRNQNOWDCM6K/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/32','v2.Y7CYP66NX4QEWWUQKLRXOXBRWW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/33','v2.IZBZ6BZDUFI5EMMBZCKPRLZOAL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/34','v2.6GBF5C3UIBSPMZ6SRMWLX4V26N/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/35','v2.CBYJUYHQBCGNZJ2UJFHDLHES4Y/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/36','v2.FKSMSOMKJXWRDYGTDY2L7V3RIH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/37','v2.SNJUPT7VZJ26QGY45XNJZBSYXC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/38','v2.I2KSVUFQ2575VWW4SXIF56UKI7/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/39','v2.KUWZOCM77FGSSWES32IAVTBXN5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/4','v2.ZHC75OMPDSZSPC3NWFLQJRNLVR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/40','v2.NLE5JMBIYMEMQEOBLWKDTYCGPR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/41','v2.CRH7KXJVM7766WMKEIMJVDTJ7S/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/42','v2.IYNVHUZA6NHBHWYE3OIZOBNRVQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/43','v2.SDYMF6BCCZEMO5WQPCVXLJANDM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/44','v2.OA43AR33OI6PZQS5X72OAUNKDU/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/45','v2.DMSYV3HXUPBP3CZUDI33ZGV2B5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/46','v2.FOBKAVAWBM72A4QD4BW5QLPGHJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/47','v2.XN436ZVDD3UQ7UQYQJP5XKXWXT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/48','v2.TC6XOVXA7WOVAI6ZMGCTX73OGM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/49','v2.ALK4YEIFI7BX3WAH4BG6AMYGOB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/5','v2.KWZMXEBZA6ZXG53SBOPHMPYB74/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/50','v2.24OCCAKH24IJ5YB2Y2COTGRW6E/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/51','v2.2QJY6DPZKBXUADS3GE4NGCFLB3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/52','v2.XYJWBAAPYXKQ2TBY5KXCJ3DGSI/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/53','v2.JCLFHICQ2JENYSI3HOZIRH5LWD/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/54','v2.5RG4BQOKY55DPTXFTJ32VRTEKT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/55','v2.QATDZLNV6LOXAVO7UEPMEJUZGC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/56','v2.NNP5IQL3UZJ4AB33CIQELMDASX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/57','v2.T3LEEF4ATLIDJOGQKL6A3WV3GR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/58','v2.RD56INL7G6XHUE5M2NB46D2EAP/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/59','v2.ELJLMCNXSDAKK4O637WTY55BGB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/6','v2.EBSUWJVQM5B4UNTH7CPS6MTZWD/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/60','v2.SZ6Z6OJ5MQM6R6UWFYMYWS4323/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/61','v2.OJNDE6YFEMA4QAWUITQGRCJP2B/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/62','v2.XU5GKWI55OZ4LUG2SP52VB3LLT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/63','v2.QQ76AHUZ6PI7BMBFDMBOAHYDVC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/7','v2.PQ5736EVTZ736LILEL7BD4VB2O/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/8','v2.BCCYUYK52SFPW6L7MW35XGYXYW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/order/9','v2.RMDSYCFT44FTUIJUT76JRO7TOQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.IOOZLT2UIKA7LQUMHM63AGTGLF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.TL2F3NUXGQ62B6MS5PC7QIJKVP/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.FAHAR7QSHPDL362DNXC4MM55AH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.IR77SS37JVO34HGZ4EPWNGK5CW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/0','v2.G262ZGMN4RPXZOLUHSKBPFO2V2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.S3CLQJOG7W44ZDMYNE6ZCR3SUB/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.VYDWZQNDDPK4MT5IMAREHEBRY2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.FWJ7SA74GXWNHG6TZM53V3ARY4/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.DY277RS7U7DYEQ4ME6Q65TYKQW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.HHBS4THBBYSQIABBOW424EMA6F/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.Y6BESWXRZXT6S3RY6PLMUP7DBZ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.VZ4RC4233AIWDPAPEKDXVZAUXL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/16','v2.7WOMRLEODM4B2U3EQBVFW6F6XM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.73Y7BRRUHAS4SSKA6DEAZZXRHJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.UOQTVHMKDHX65HBEQIU263GGBA/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.QALK5RZVW3FCUCT532ELTXISU2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/20','v2.TVJGDU77MS43AVX5724C4PWGFH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.3HMTEOCUIP2R2RTFOIAYNR4OI2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.B7EUWTJVY5DCA4TBNOPGELQ5TE/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.EQHDGHXQAIMWDC2Q76K5YW65TH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.O6QTFLHZVLIQYGMBYPQPR3CKKG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.CIVI2RAFBFJG57JF4NSP2LHTEY/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.4WT4GIEFK3ELXEUFELMVDUUMMN/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.CZ2Q5GOAPYGU372SDRZQ4RBB3O/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.4QCL5BS2OAG3L5DCNB3F3MCTPN/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.AIQHYBRU7OTWHJ3X5ETZG5CR5L/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.IYTBTJ73MAQ5DJLCUIJHQYE7ZD/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.X5VW6AYKCX5PPAZCK5WK3WKXOL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.R5L5HLFMDXOLBKKSEZB32SCPXO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.7Y4MA7MLENA42VUTBA5HHJ2KLM/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.44VMSI47UJZH675P2OSDPYO57I/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.MHBP3NR3RUOHKFPLH5NTK3WFBL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.PHWPITMYD37FYABQCR2T6WZLQT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.DP7P5MOCM2LOMVPCLGRILEGPDV/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.6JTCHLYZS6PXAAQLWGTMCS255Y/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.AN6WRAJRCYEZTT2ZIGMSR3VPU3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.P6V4XEOORGZVGI4AAU7SHLO3M2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.S56XN3D7X2AECVUADRYYMWK6HY/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.NLJBLJKDDQHZIKQ5OS6CNIL6NQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.ZDWXW7SMU7T3UGF7JAI22TZ7GZ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.X3EZLJLTLMMIAD7JNKXBOK5ZKN/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.2JB5PJNFYZM3ATVM225W5XRJ4A/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.MI6XRHPTSWXKU3GWMLOXPV7C7Z/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.55TDY3JEOXWYUBRGDPECRFJYKD/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.5Q47SY6FQTLP7LCPOMR366WFW4/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.RUS3JLKK34V3JR47OXJHS53BU2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.FCOJYICDN5QB5XS6U5XES3NHJ7/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.YIBMIY4CPELDJDJYS7EKANY3H6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.4END2OZT7WU7WFMZ3PFBOSRHHL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.HVL7UP2KQ45XNZRWN2DRHWVABK/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.KZTOOZI5KGVFYLVHXGP5KIEM4A/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.MUXP7SAKOJFV3SW3B2UT3YQY2J/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.5Y355ZGYY2AFHQFNPE33FNL7LO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.BHSVSB724UTLIX3IRNG62BBTRO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.YYDMLSFSUOTYIBWUM34S7S5XTF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.XHHREKDSATNQD4T2GZRIML5FG4/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.IQKLL3TLPLM3LLIN7FJAJWLQCQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.HZ6HXSGWW4UMAV32T5AXKSWXFT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.PHOWHXG5YDVH7JBONBENB4OMJE/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.F25QBI4M5IWHEA7A6VOVEALD45/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.DPPK5YUUJREC5SYDDU76IJ4TYQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.MAK3EGJ4FVNLJ3VFPGD5QEOW4I/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.WIZSRVDCXARQUEW63Y66C6A7QG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.HY6T75ABRDOJTV5OZ45KSWJAYC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.YH4GUSH24KN2Y4LGHLHSF2TH25/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.RWEQMI3QYDRISR4YGSZRJYGVJO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.RGECS6VIRGS66GRTVRIB7S4DHX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/reindex/0','','v2.W2QEL72P3AJUDFRWX7JQE24SCQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/32','','v2.W7EYL2EFYT42JADWW7IGWAGYTT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,2,15000000,0),
('~fleet/reindex/46','','v2.K36BW5JUJYU3WGL2X2KAOJ4P2F/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/48','','v2.32VJUTLRUQMZQEWU5BG7RPSARX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/reindex/60','','v2.I6LMROUYO6DF7T7R6DGC3VJXHF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',1,3,1000000000000000,0),
('~fleet/report/0','v2.N2BHSEBXCV6RMMN75EBGXJ2DSH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/10','v2.3BIMSMDI6ADSYT6EDBE62S4JBW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/11','v2.BQPUAHW7XAHRPWXK47RCMSW6FA/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/12','v2.QTW3D43YZWMI7A5GS7XRD5SSRW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/13','v2.LERBIWLTUBAUWWMVFY3CCHATM5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/15','v2.M5QHDBVJLSZYUE4NP2KPMQXMDQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/22','v2.5BWLZJTEZQL7SQ2NQHUDHURSFQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/23','v2.KQZDPIZDZ3YTCEVIMRMG34OXRX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/24','v2.46VH4GH75PDH5VUB25MBTTG5P5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/25','v2.MUKILOLQOKW6QRRMAQ6EDJ3A3G/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/26','v2.RMK4L453JZVLAEFP436A66HOOS/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/3','v2.2SU4JBIYUJNMT27HOF44ELPCUW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/31','v2.BDIHDZTUKWEBEWLFR6D6GLFO6Q/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/33','v2.6YDMX3EUCC67NOIRBPSQK6L6VE/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/35','v2.7NOXAMG3QTACSG63KTGTU4XSMR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/37','v2.YLH3UUX7B3O2SVKKT226ESNI5O/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/38','v2.4TG3DFQN4TQ2CQGZEE5P2VSJJ5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/40','v2.JYEPIQ2SSS7X5ZUH2J7LCIQ6M7/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/42','v2.TQNDNLYTPASPMKFFZEPZO3U5Z7/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/45','v2.MD2MPZDLUZETFPJOPBBHZLSTX6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/47','v2.JK27IWCJAC5PQSN4SW5M66RGUZ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/48','v2.CSRURQEB27WBMLSRGMWT6HXDTQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/49','v2.6WR7EN556TWXE6YPXWMZL5I3BZ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/5','v2.SGXSUQ7JOAORQPAWTC56C27RNE/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/51','v2.T65ZAABAHLYIKIQ3XNSMG24VX5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/52','v2.XRZLSYBUSLFXPHHJD5HIGH54P6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/53','v2.Q4OVMDYI3RU3GFBGDVTZEFWG2Y/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/54','v2.ZDSGQBDOHDYHPSZKKDKVRLMA3D/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/55','v2.TCR4W3KFOZASBDQNTKMQZVVR34/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/57','v2.WBUADXMUXQOQRDGKPABDLBXRC4/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/59','v2.S43WMQGPYZN7PLOZKN5R34CMWW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/61','v2.MTP4GSU4ZT3UPJX7JPZATGQTU3/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/63','v2.65JPXMPCSIH3LKJ5VZUAUXUBH4/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/report/8','v2.L6VBO5QHGV7XB52TLEDZPUBCSC/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.NESNDTKXWHASB5EKJM6URFXWSR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.ZOEAZJHSDYKQ3I3LJMU2HBDE7P/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.XSNJ6UUJB7M4ALMEONNM775CLE/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.T25AK2Z576LVSFQV2ZH6OFGPYG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.YK3722YSUJJKI6SXT6MR42RIPT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.CEGSAWU6IILFTFV5GANCDOXFKO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.ATTTRPIX6MPLFHZQZ5DH7ZNLVY/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.3MMHOMVAGOCCACCLEWBAP2VUD5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.Z6ND33MEXI6M2UMPRQXX2CLSNR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.QEOEXN53MWGILFWUNAGVRZX3QH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.UX4FKR4BCR3IXIB3BICCURKFCW/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.HASJEVTBI3QOCAVV7AT5MZCFZG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.3WS6PH2S4KC3TFLPXHUXUEMGCO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.LHT3PK2LR66WDIXJD2MTDMFNBQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.LARYSLBI57IMDYPAAIZQRLVM2J/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.WVKRRL4CVK4RDLOUCGJHEWL5VZ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.HWZQJEVGQIYJGVVLVIQYKY43CQ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.3AEZBV73POA2SM2U5EH3UZ5VIL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.X2B6AQ4DMGTPBMS5V7IVYRJNJT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.VHQ2TIYRY6ZBEO2WYK4GAI76IF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.TX7AORNGR64DU6O4BPIIFN7KM6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.VPZAGXAIMKDE6XHCMGJLIYAC7F/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.M4EZISNRCHTS5ITNUV473B5GG6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.LIBTYXCJQMWTL6Y5ZINGWAU7EL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.F5WTQUM4PVHR2RIEPCWQQ7MKEO/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.FIDOT4FYG6OTGUIZGQCYAL2ZQR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.PSAEAKNTM5XEXWYEUNOKRQUTBK/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.MWZRYFXKMJWHZ2TESDNL73OM73/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.VKFSCP6MGB73KCK4SLWV7I5IQX/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.YIMX64XTF2AJ5MXT33J4G6PPQT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.VQKK54LLKAIJ5BGQIXMXENSCSE/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.S6ESNCSK4HE5HNNZTAVDDVLXKP/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.GVI25K7H76HDJ75GCKS4HJH7K2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.P5TP5HDVPUUFEPVJNLFU5YY4OA/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.C3HSPR5ORNYKWXJT3EYPHHLJ2N/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.H66C3F5XVEFCV6PRUHFS4K3X36/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.TEBEA5INP7TEYUEGKIHKIWE6FF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.L7VR2FPKQ55HWODMY7MBQ3C3RS/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.W56NONB2EPTNCJYU5PW22JIPJ5/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.BJCEBUTAKULCIBDH47K5DOSJDG/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.GMLD4GF3TXFM34QVHKSZT7D5GT/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.HHER3Y4NHCSXGIW4M245FS42NK/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.SS6SCRAWXRQMRCSNJSNQUA3HP6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.MLG3OIZM3VCYBTPWPORCKEBSC6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.2O5THQXTUXMGIFT76WXXSZIHVA/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.AXWPOFLGSHPQG5GIA3CXFURVKP/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.OUNLKFYJT32GWGF35GHSCTDXGE/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.R2763H6CINXSM7VIKPCI25ISVR/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.CO44BAWSD6MRJFBQQMYI7S642B/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.ASIFIX3HZ2IGCEEIFO62MVYOI6/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.MOCYSA2E47OCQEZZQHVCXMXT7M/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.H3T3NOWWTZN3WMQ3YK2IQBZ3A2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.NTHCWKW5IOM72BBMTFWWSKXOU2/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.Z6B6YONJOX32GECHIPH7KDOMKL/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.K6KBZAPO6OOHYCSASEM3GTZHJP/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.U37VJ3JSYACD2IGYFKS5UXASHI/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.VWQSGZDCKUNGQ3IENDS7EOEZ6I/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.5WYX4RR36ETTCLDBAFZ7ADSDKH/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.GD3YIZCHF5VEIPSUKBGPGV2RKJ/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.OE4SZOQXPVEC2L5WTRQLW5V74M/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.LW7PDEK357CK2XQEOJYDHRWY3N/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.PQE2AFQF6VE4TTWVLHODEDSS4Z/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.EOGDXVEBBZR6LI4SHJIRMYKHKF/v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,3,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/reindex','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.JGKAMSTAWVXK3NLHJQW5G2IY45+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',2,15000000,1798319896858721,0),
('~fleet/parcel','r','v2.EROKFNFDK46DSMCSXBESNYVMU7+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',3,15000000,1798319896858721,0),
('~fleet/counter','r','v2.T3D36KWZNYI6GMCRHTCG2KUOP7+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',3,15000000,1798319896858721,0),
('~fleet/order','r','v2.NGWM3O6UYWYFFSL4C5435IWBCN+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',3,15000000,1798319896858721,0),
('~fleet/report','r','v2.EXMDK7FCBOSEKW77O223MGDEDO+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',3,15000000,1798319896858721,0),
('~fleet/reindex','x','v2.YCO5M6EZFPKAKW2RLEAB3KDW3H+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',2,15000000,1798319896714957,0),
('~fleet/ping','r','v2.PHYU2UUWQKIJWZDEBZXUEDQ46H+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',3,15000000,1798319896858721,0),
('~fleet/charge','r','v2.JOYOLB74RWAYXI6MBDLXINVY4K+a-115e3h2xke2yh~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',3,15000000,1798319896858721,0);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
