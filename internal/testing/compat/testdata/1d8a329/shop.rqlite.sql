-- Written at 2026-12-26T21:18:14Z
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
('quorate/fleet','quorate/fleet',2,'01a2b437cc3ccccd62b8567afe4095d5','01a2b437cc23f37d713c639e6a57d486',1798319885347635,1798319885347635,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/11','parcel',1,'01a2b437d2f20ae2f237f9e25b41d7c7','',1798319887090623,1798319887090623,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"aa278ecc9d71a1563a792c0e7cc8b6ef","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319887.090447,"finished_at":1798319887.090566}'),
('parcel/2','parcel',1,'01a2b437d3376dffec313221b27a2caa','',1798319887159458,1798319887159458,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"1292ff2fd3a2a884a4c1095d6e160787","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319887.1594267,"finished_at":1798319887.1594462}'),
('parcel/3','parcel',1,'01a2b437d33789efeeb5e152e2b89349','',1798319887159512,1798319887159512,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"d88b4e8646c0118f08bc87f5cf140f15","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319887.1594675,"finished_at":1798319887.159501}'),
('parcel/4','parcel',1,'01a2b437d337a265d6b6c44bba81c112','',1798319887159593,1798319887159593,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"0a4a55f41b88a54ad5a5cc557c294bbc","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319887.1595237,"finished_at":1798319887.1595714}'),
('parcel/5','parcel',1,'01a2b437d337940e16c6331649422e1d','',1798319887159664,1798319887159664,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"dc9b38797f5d88ccbac6d2dca99d17f7","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319887.1596038,"finished_at":1798319887.159631}'),
('parcel/6','parcel',1,'01a2b437d337f8fea963bbc5703abccf','',1798319887159732,1798319887159732,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"a5cdd08a80d3e1d09c2c92f14d0a98ae","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319887.159678,"finished_at":1798319887.159719}'),
('parcel/7','parcel',1,'01a2b437d337ac0c7fdef1227a720c89','',1798319887159778,1798319887159778,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"bbc87c213783ea383bdd357360590ba1","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319887.1597407,"finished_at":1798319887.1597679}'),
('parcel/8','parcel',1,'01a2b437d3377d300a72a29a1d1573b8','',1798319887159839,1798319887159839,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"fe6554544bb0893b7abefd8a8f2c96a6","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319887.1597867,"finished_at":1798319887.1598287}'),
('parcel/9','parcel',1,'01a2b437d33720a193de75536182dc7e','',1798319887159897,1798319887159897,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"5b5c86520d7815f910682cecf2a37792","result":{"$value":"sent"},"quorate_reusable":true},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319887.1598604,"finished_at":1798319887.1598866}'),
('report/done','report',1,'01a2b437d8e916b9fb3e6a0f7de2126e','',1798319888617948,1798319888617948,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319888.5608747,"finished_at":1798319888.6178997}'),
('counter/1','counter',3,'01a2b437d9da0331813ac27c6ab09f4b','01a2b437d9bd2837fdfb8510822053d2',1798319888752720,1798319888752720,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319888.7526526}'),
('calling','order',1,'01a2b437d9fc563164ac9ab5ac74e14f','',1798319888892711,1798319888892711,'RUNNING',1,'["","/charge;is=awaiting;since=1798319888;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798319888;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437d9e59e429fa173076d1cf898","entries":2,"wake":1798319948892581,"build":"1lo93vj.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319888892500,"ended":1798319888892501,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798319888892581,"child":"charge/1","definition":"charge","event":"2fad0009a33d64906848f12b2e5e0180","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319888.892417}'),
('asking','order',1,'01a2b437da52f8cbdfbc44008a9cdcb7','',1798319888978256,1798319888978256,'RUNNING',1,'["","/amend;is=receiving;since=1798319888;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798319888;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437d9fdf16ed88f77552220c87e","entries":2,"wake":4951919888978125,"build":"1lo93vj.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319888978042,"ended":1798319888978043,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798319888978122,"due":4951919888978125}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319888.9779253}'),
('answered','order',2,'01a2b437db285b022d1ae64b0492accd','01a2b437da7b8c2c789b07102acd9cac',1798319889019746,1798319889019746,'RUNNING',2,'["","/go%20on;is=receiving;since=1798319889;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319889;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437da3355a33ff518d6be59cdcf","entries":3,"wake":4951919889167646,"mail":"none","build":"1lo93vj.3","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319889019529,"ended":1798319889019530,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798319889019633,"ended":1798319889167590,"due":4951919889019636,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265bca6cde6ed4011c49","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798319889167644,"due":4951919889167646}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319889.019379}'),
('busy','order',1,'01a2b437da9e75e0176ebdab4529c2a1','',1798319889054220,1798319889054220,'RUNNING',1,'["","/pack;is=running;since=1798319889;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798319889;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437da52d1dd7bc1295f11f904a5","entries":2,"build":"1lo93vj.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319889054086,"ended":1798319889054087,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798319889054167}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319889.0539916}'),
('continued','order',2,'01a2b437dafbf1cc03489f018846b1df','01a2b437dac659c6498e4d3c3b8b4065',1798319889094185,1798319889094185,'RUNNING',2,'["","/go%20on;is=receiving;since=1798319889;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319889;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"949c4b76b5126adbe588096f2471b9a5","entries":2,"wake":4951919889118450,"mail":"none","build":"1lo93vj.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319889094115,"ended":1798319889094115,"value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798319889118447,"due":4951919889118450}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319889.0939124}'),
('shared','order',1,'01a2b437dafe28e81f76b93168b0fe63','',1798319889150137,1798319889150137,'RUNNING',1,'["","/go%20on;is=receiving;since=1798319889;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798319889;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2b437dabed4fea89294643bb485ff","entries":5,"wake":4951919889118979,"mail":"none","build":"1lo93vj.3","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798319889118814,"ended":1798319889118815,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798319889118850,"ended":1798319889118898,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798319889118915,"ended":1798319889118935,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798319889118951,"ended":1798319889118966,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798319889118979,"due":4951919889118979}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319889.1187632}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2b437d8fa6c929ec2b99d1bb8051d","kind":"start","created_time":"2026-12-26T21:18:08.634511628Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-26T21:18:08Z in process 6087 on vm,until=2026-12-26T21:20:09Z',0,0,0,27,0,''),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2b437d913538f8c9c25e58b0b885e","kind":"start","created_time":"2026-12-26T21:18:08.659355194Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-26T21:18:08Z in process 6087 on vm,until=2026-12-26T21:20:09Z',0,0,0,0,0,''),
(31,'charge','charge/1',828025041169,0,NULL,'{"id":"2fad0009a33d64906848f12b2e5e0180","kind":"start","created_time":"2026-12-26T21:18:08.892640977Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2026-12-26T21:18:08Z in process 6087 on vm,until=2026-12-26T21:20:09Z',0,0,0,0,0,''),
(32,'order','calling',494660523831,1798319948893,'workflow','{"id":"3afa50b38526f6e621912318deec9e40","kind":"timer:workflow","created_time":"2026-12-26T21:18:08.892661659Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(35,'order','asking',494660523790,4951919888979,'workflow','{"id":"d0527d8fdf3276cb54cadaf5f7935705","kind":"timer:workflow","created_time":"2026-12-26T21:18:08.978169791Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(36,'order','busy',494660523776,0,NULL,'{"id":"01a2b437da52d1dd7bc1295f11f904a5","kind":"start","created_time":"2026-12-26T21:18:08.978557494Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-26T21:18:09Z in process 6087 on vm,until=2026-12-26T21:20:10Z',0,0,0,0,0,''),
(42,'order','continued',494660523808,4951919889119,'workflow','{"id":"f9117485d1fcc5a690e5dee0376fe981","kind":"timer:workflow","created_time":"2026-12-26T21:18:09.147713943Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(43,'order','shared',494660523796,4951919889119,'workflow','{"id":"f7aa93173caaa6a3c56037200b8afac2","kind":"timer:workflow","created_time":"2026-12-26T21:18:09.150040938Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(44,'order','answered',494660523806,4951919889168,'workflow','{"id":"a1e2e96645dfe734b163e0fec64e7ad2","kind":"timer:workflow","created_time":"2026-12-26T21:18:09.192354894Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8a3c90ff1c2a126d52","kind":"amend","created_time":"2026-12-26T21:18:09.245929248Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(46,'reindex','index',315329055787,1798319894246,NULL,'{"id":"01a2b437eee682aa5ca22ecc044c5b93","kind":"start","created_time":"2026-12-26T21:18:14.246683602Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(47,'reindex','index',315329055787,1798319894273,NULL,'{"id":"01a2b437ef0119bbba7d76e6a684a0f0","kind":"start","created_time":"2026-12-26T21:18:14.273517823Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL),
(48,'reindex','index',315329055787,1798319894297,NULL,'{"id":"01a2b437ef19222fcd238d88488beb82","kind":"start","created_time":"2026-12-26T21:18:14.297612351Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'b24747191f69253f',NULL,'{"key":"01a2b437d87cb83fae03b79f8b9330cb","attempt":"7cd99d494794c183","at":"2026-12-26T21:18:08.563820753Z","data":1}'),
('report/done',1,2,26,'eb010496f5f9e906',NULL,'{"key":"01a2b437d87cb83fae03b79f8b9330cb","attempt":"7cd99d494794c183","at":"2026-12-26T21:18:08.601809043Z","data":2}'),
('report/open',0,1,27,'ad125e418d301484',NULL,'{"key":"01a2b437d8fa6c929ec2b99d1bb8051d","attempt":"76e0169318a02fd6","at":"2026-12-26T21:18:08.662016794Z","data":1}'),
('report/open',1,2,27,'3742320f95cd5d92',NULL,'{"key":"01a2b437d8fa6c929ec2b99d1bb8051d","attempt":"76e0169318a02fd6","at":"2026-12-26T21:18:08.720484525Z","data":2}');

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
('report/done','01a2b437d87cb83fae03b79f8b9330cb',1798320488618,'{"value":"printed"}'),
('counter/1','01a2b437d92b4fdc9176a6850549311f',1798320488753,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798406289110,'{"value":"2 items, outage=true"}');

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
('01a2b437cc45149a0d4f270784fd8694c275'),
('01a2b437cc45149a0d4f277371356db70b04'),
('01a2b437cc45149a0d4f2c87147f4a366279'),
('01a2b437cc45149a0d4f2d8352258889ea68'),
('01a2b437cc45149a0d4f312d2331f6fdcce9'),
('01a2b437cc45149a0d4f41bd602b40999943'),
('01a2b437cc45149a0d4f60fad489114d0835'),
('01a2b437cc45149a0d4f6fdc757faeaec235'),
('01a2b437cc45149a0d4f7afd29fe475cad61'),
('01a2b437cc45149a0d4f852b0d3c5788c5d5'),
('01a2b437cc45149a0d4f88e8d8245a3d64d4'),
('01a2b437cc45149a0d4f92f159f664d1ae55'),
('01a2b437cc45149a0d4f98cf3775003567a6'),
('01a2b437cc45149a0d4f9e8f754386f7764d'),
('~00016651/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016651/622750f2f36e630b3331616c095c9047'),
('~00016652/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016652/622750f2f36e630b3331616c095c9047'),
('~00016652/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016652/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/report/38','v2.XGYDCUVNMT37KGDRIN5AL6AXVP/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.YVFCQMYMIIKO6FCNIVILUUCUAO/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.KNO4CNPGP7X7DLNXOUF2YWWTHY/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.5TCPQ7AUALFQYCIOVM3YXBQ5MI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.EORYHOGX3CCN7RLOMJE6EFCXC6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.4H7MQFYJYFUMYGYGNLNQ6PBIOS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.Z3QYRX2NRR7YXLRX2MPUA5WWR7/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.SB4S57HAVQWTY2PPGVUEEKXCBH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.BEH4MUDBJA2NN4AWXYLBIPO7FP/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.RG7ZDKBCKFMITEO2UI44PLGPAX/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.SB5OA4VLNCKDT6PQ4X3FCRHFEN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.7URIEI6M5CYY5NVWWMBQCV2HQJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.6BJIYB3AYHPRY2R4CGECKD53DG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.AETNEO2GSQD4ZTKAONUVUNJPGN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.OEZFIKZ7Y3T3LVNI3T6AIMDNR2/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.ABENOFBOIOBSV4E3LOJ6GQWRM7/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.2HSEDM6L6EM5WVZLJMR5M63G7Z/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.AINZF4FT27FH6NWSCZ7CQVBXYH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.QEK2DI76WNOETQAM2EBO2FUP5B/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.4ZF74QB42XAWYQI5OKPBECAO7J/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.IUIED7C2SIU3DQDSFXTFL6JC5M/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.L7MBMFCUKRUJIT4GIACEO4P3KI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.YXQWDSSXSE2ZUDWZGZHEDWRCNR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.KF3C464WGAOEAJAI63MH2U227I/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.NTGAS5X5NJF5VIPM4Q337SQAUE/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.LOMKF6KJ2FK4HT2ZOXLOYJB7AW/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.IEFQI2UGGHB6FYZ26RLU4VUXFH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.7WMKLR22XIATHZ6337WL5PYXUL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.ZOHPJSV2GXSIIVY2WOJTTLWDFM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.6IYHEMVQGRHQ5HSRDQ5GUGRLLC/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.2ZUW7VBWGTEQVQTTEDF3AK6R6V/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.CEUFIKJNN5BDUCA4FSUKLB6JK2/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.T264ZUGFR2QLOOLLP55ZPHWZKQ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.Y77KRV2AIACPC5KUZV4PFN7KTL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.LQ2EO7JSMJAVJCM7BUVJZMDJCR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.45SE6Q5EL3EHXKWE3FQ6MNWWAI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.KUDATE3PDWJEOKQUBA4AOTWTPG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.WP2MCMXWTRNAQRHJLCYZMNWZ5J/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.IMKITV5BHN4PNOVGXGDAFH5UBM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.O5B7GUZGFEUHFAJOBL7HPPYMSC/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.GFVUL52PQEBDVTKXLVGUVVPG7U/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.VC5DX7QFY2C6H6JPBLGHBRK62B/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.4PCOTC6JMR7PU76BKKGLO5PUFQ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.U4BS3ZA4OARGNXBX3R6WAJZPXL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.BZQ2JPYJ2T75OMCLZ6NZ6XH3VJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.ROJGH77GHW5KCRUKYOHMK3ZXTG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.TNTI5Q6VTR2UCB74K47EHIYPHG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.MUP4AGEDA23D2EGODT3J2KBF5P/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.SRXYTZKGHHCERPAUCGPJ4DYVI3/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.532NJKQNQBS2IOSJRDJOIIJFP7/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.5JVDRBLMZW2QH72GZDFTDLIRGK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.XYCVUSNTHYSF2Q327LWCQ33LP6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.7MQUSE4FRA4CWIDN2HIYFTMRXC/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.PFAUMWRBVZJ2HKW3BTR5KTDAKJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.2YT2MFWOQEBUJQKF2DLUE3U5GV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.JD5BYIHX4IYMSBSUQRKQEYSZZK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.ZJZP3ZN7ZYRBLSDJTDHXZHC223/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.7YU4N5743BQL5QZHCMH4MKGJWO/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.6LPZMBWSRD6NB2TIPJKXO3THM3/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.GBCAG4ZDHT62KKQSTPHV64PV3P/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.RV3NP4GITLJHSE3XB2D3DUQNYU/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.NZ652ZMW2NDZ43CEBRCITTGUOQ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/0','v2.JJWMJAXD5XMUJ3Z5Z7RTU4SE3I/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.WDY4HCWVAF5FG34I7VVYS4HMI3/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.6VTEEVZ4SHXH3KEJDEBDVHQYQM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.WTUHE5FMNGN7C37RZSB5TFWCHX/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.QKAEPGRICWHFFYPTUK7CKMLP6O/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.WGWFVVVT7MZDEVV3HSMXQBFOOH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.VPDRALSAWGJUO6NZG3IXUSQQPT/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.Q4W7J6EVUBJRB37LNN2WXGPDBS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.2JZJHXRQCOYXLRTFDRHXHXXCTQ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.BNNMWEIJ7OEFO27NEDRZGTZJVC/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.KLV7OQQ6AA3USVGKWVLFHBKCN7/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.CPLZCDVASFVP6HOK377XVPBGCS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.WV2I7P7KTCVCBMIFWNR75YXSDV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.HYRTVSGCW32HG6YONKPOH5DJHD/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.KSCG3FM65NKEUO3QG5OD2TV65M/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.36AVQLNCTIFZPY54XPGBCKUZMC/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.SLWMM2RPQ5LNV634LNMCJX6YZH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.THDSR7LJCYUQEVDTY46U3IMSXD/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.U5FNZO3ZKWKNGGFEMAZOQYOUNY/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.AEIYCHS66BNSEFUQBV7GUAQERH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.VNISP7VOW7I6YGANWO7TQE5XAH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.2SPYYGBT443EM6SBQZAMJTKCP6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.TIRGM65PJWHONFXVMSRUKSDJTT/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.MUHPE2CTGNP7MJVVZ3N3VLXFX3/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.VHHRISVMOD4G54GNSYUTSPDU3K/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.OLANCHXGFDLAY4G6HGKRJTM3MN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.6HDIQN6JZNKQS45TBZ67JP6KPM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.IWUIS42JQFTAA7LF2EL6OKE4DR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.7DZWIP32LLXAA2FUEWFRYBMNWO/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.CPGZYAHF7LTOU2B35I64LQB64Z/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.E6I662KNIJKSEPWSOYQ7AVRFK5/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.4YCQP6GOMUFJ42DQGVQ44O7YPC/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.66NIFXJOCWXRHLYLBPQXVELLFE/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.VDPL4SZKXIDPUYCWN5ZYCDNQV6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.OAOL45H25PM2RUHC5HTHZOOTTN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.7UGNM6MZLFC4UGG5MOVTSLWKGQ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.PTNMG5ZVRLJFE5YRTJ75QFJSZL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.EJFLIRKCMUAFELPZIVOPZT4MXP/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.UYUY2CO46I7HHANCEKVKNGMCZG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.5OSH5AOJLJ5JAEP33NVXQMGA4W/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.VGHS3SBN5SSLUVASFWDZRICHSK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.KGOSRDSSSQFCV3PEUWNZECCS3O/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.PA2OAKMMAG5PZOMZVI6WA5UCPD/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.NFGLSXPNVUQAABUGFEJ6EMAWHT/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.LVRQYFEC3OU4EKJ2WFKV2OIXMB/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.AVTABNOBDAX7YMY4J6KDFREJGI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.KNQXAXOT7QAHKJEWXKLSXDSJG4/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.GOV2BDP2NUT7HXOVKLKUGIBJES/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.HFOLBZ2IOSCUSAIT66Y2VJHDDP/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.IW4V55F3JIUEGZBLIYRPERGVDI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.QR7AJLNUFL6CQFU7KPLDRIOVRP/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.OBX76KFJKUWNZCLQY7YTL2M5E2/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.AVAI4RQG2EJUETQIJF6MGWDFDE/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.7N4U52TOKUAUTDF43M723R7WBG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.MUESHQGM6QXTPTSXPYYZA2DAMZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.KYKPRQ5Q4EERVUC255THPLH35P/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.ESSJRUMZL2LGBMVJZUKJRBDZPJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.AN2U4NWZXDBAFBVEM372VCQGEF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.IK5TORSMJMGWRZTPBR4KCYTISY/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.77DGXVP4YRMSVEL67BAMH3ZINI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.4T5YQIJDIMMUA366EN2N4X5VOE/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.BE5NQUKMPVF2W43WANR4OX27F5/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.KICPFHWMFMLIWSFU74XTQVPQ63/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.GVMO7ASZQKV2TF2W7MBQJ2JUA4/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.EVZNHJUEUXDCKM4TIO7BCBAQQX/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.QQQYALUMH66UHY7QWWPYYRGTTT/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.SAKPF3GUVEBXLQK6WR5BV2ILUA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.OJV6AYNP2KXMTU3AVXIMA5MSRM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/0','v2.IN47EYUE5FNGFV5B2XMERRVMVH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.UJ5FVQ5N3BASOSQFELMWJZDDYP/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.UHJZVJI62YX4JUP3TJNOWH6QDN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/16','v2.3HFNODQKV7LOTY2JCWKMC3TUWF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.JZTVNFI63O4QLM4B2QDLG3TV3U/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.MIQGGABQ5PVVLTYL4O3TN5R7DN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/20','v2.TFE7BET75NL445CLWRZRZB34QZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.STVVQNRV7WHCWWRFOU44RLYS3Q/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.TGS3XA5KHJ5WUTCJJC5JHNXMTZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.L24TWDK7MSYEBAOFIBNMDVS3DR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.D2BQGPMKYJLAZJN6IIR3CZ5AQY/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.VYKL2CIBW7ILCY4BQETLLKMQG2/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.IAJDVWOTAKYHD53MXTQSZGX7US/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.GR3JR7YYYUKYN4TLHP5WQHUVHA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.JQMURIPRJGOJJWS6KC7ZUBYLMY/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.CHVHG6OMI6HG4BSVHMRHQXP4FI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.7KTJCXJPSLSRSXGEQB2XXGEHOS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.KDIG6CTFOUPACT2ZKVOJC7MB3O/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.O6AQPCVTI4L6ESHOGOZXGT6IC6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.XNLDLJKJIWHFOE3MFUKP7YUKRL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.IIY5PSROLTKRG7IWOH6PXTT43S/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.BDO4JIN62NKJZSOCF3J4LOAKVO/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.CKU7VKW3QNAV6IACQ5TGZWLFF5/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.EG4LZDIIKRWM3ZBAWFWAC5PRND/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.QLL4UBYBO3EOL2MT5SXYBAFYJK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.6XWM5OPPZG4SMIXH7OL7N37AXW/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.WKWUYC4QSJI6TFIGHSSWXDVK5W/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.47ZT6VU5UYLSUFLMZBK7TD3BMU/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.QBYLZKNBV57M57SOFJL6YYEAWR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.ZXZNYBFMDSXY3WYMKMXPARYTKS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.PVPQOAVFNOJ3GZD6UC64F24PQK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.HTZQXKHUVDWFUQWU44XSKHSCOK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.YW2FBCO4PABWLSXWMJ23AFDH4H/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.HU7BIUKX36G73JF4NYYZTTQWKX/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.BCLJ34W2KG5ZGYWSDDG75I746W/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.RWQIB23KTQ37T23WOEJA5GYLYF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.6D6TAMFXX6GY2MDVQ3RJIFMMGY/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.NRPML2VMLQVSB3APEFEG5NY4ZK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.M7AWXNRGQQOKTG5HYCZ3Q4YI3F/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.XBENT52QVCNNJEBJZ5XLUIKL3S/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/0','v2.AFO4BRZ2VZUHVBNPZYUI6JVK3T/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.F2ZXMS4BRBT2YSQEY2PE4Z5XPX/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.DXPXUXVBDQFK2RKC4F5VNKXMWV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.BGP25V2KZ674Z42HBRFM4MA3TG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.AHKWASXT6E6G54WEEUCYFN4FLO/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.MMFOUO4FHYAP7W4NAIDJ7DAV7H/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.PVU3T3ZTHXDGOF5U3YDMRJKJZN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.OOVAPLTNM3VB6FV7E2D77LKR6U/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.7RHOAJHJWF54PAEX6XVCVZHIT5/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.2N3WWVOS2RDHROW44XEG2AN5XK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.MK6UBZ3YMMVN56MPJ2FDUXZZMP/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.WLYAWDRZHGEGEQKFVJZE6X2ZHV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.WR67EY2RDMRVJNAWDOUX2LIIXQ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.LVNKROG2IGF5V25T2SPYK54JPH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.3YX6JFJMT7AOS6N7HO4ORUUEZL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.FQRDTSNFF2YOSHUEELT3F2VENH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.BUCRUQKX7V7DQ5INFH7TCF2QAE/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.UHRNQKMI2OLPFB6YBICFIT4EG6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.R6SPF3PXTAYKDK6EQV5RZIRJ5P/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.MEBHT37ZQL7P5XXEH3MFISDXPL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.JF22HM4BAWR6YH7YF2P2YMPAJE/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.JR6LPAJO5XESBUAP2VR7MRY7OF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.OGNXFO2W3Q67TULD2MUKVGAQER/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.FBC2WVU3732DKE5SQB3GIDXWW6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.ENLRKD4XDCCBWHQ4QFYR44QSG4/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.2LJZEO27UG3ZSXOQ4YR2DI2RGN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.UT6EQOTP5FGQ6M4ABAX2JHEQEZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.24ZMEJO5MRH5JTZORB4C6KLIUQ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.LOWJF3PILIJVEK2DTGM6M3XMW7/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.2KONEDNWBOCORM6NWCH2BSMSRB/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.I65B5LS2FF4IXOBZ3LSRG2JXAI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.JJD5AS7WOF4RQQX2SQKIE4KPDD/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.3BSO7NJUJVKRCAP6JM5MD4SJCD/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.NY2QFZKDSPHLD3JSGHPTIA4P2L/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.CGTWK3XOMDWTGRSYNYGVO2URSI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.MDMUIJDORAYEHGDO5HNGXSBIRJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.7F27LZ72FXQW32T4G6J23XFJWA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.NR5JSULB7SKXCXSL2YEBRSU4ES/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.ZX54TWTDDE6DQ3PU655H4IYMOX/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.LSI2JZFTHW2XVU7KPR2CKWS6GC/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.KBOBQ7ARFHGKAHGNPH7DPYGVBF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.XX7W7B3VA2YECK5YCFMTQARKJG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.4AEGVU3BXRN2JASKFVQOMIQ4AY/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.RLJATELTPSON4Y7WXBYYMVYTAI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.7LFVLYAQNR36FFDS3VFDWCZ2L4/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.PY6IXZQBTTB2RA2TX6TMODQ2OP/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.YUGJVP4NVLDJEWYBWQKAJHCRUV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.JSZDW2CMLQAHU7CWQGKE3ZAI5U/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.MEZBUPJ6YQJEAQ2LBE275DD4RA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.EJTEJV6A6XVNIAP2YBSZE3BNZI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.42ZGPRDEBKSMVIBFSVNVPYO7NE/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.MZOPEFEZAKVENRFJT5S6DCQLPA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.M52JLDREZEGVQU44AUZZZL3AEE/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.MFJCRN3XXSVYW3A3MME3CHUU6K/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.K3FZXOHOPLTMBI6QDM3D6HIL2A/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.DNMLSFUDPK237LD3FT3MELECDS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.LLFJFPAOTIYGWCFKJCKRJBKR2Z/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.LIW3W2C5CWPTXY42ZZADYMZZ5Y/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.DEBXS3C7PWCGZLX7U7QCPLOLV4/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.WPGGGASH26LXZQNZHNXMKOET7X/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.A6JGEZWH2RR7KDJL42DOKOV2SA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.4SWLKDHO5RO7TPAJ5HXDCKUBES/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.RTFJLF7FNFKG4WDKHVNTOG7DGM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.JD43NUZTUFOT5HQ7AZWONBTMXK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.XFPWIT7M5MGFKREZM5STD6ZPUZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/0','v2.EIM45RT7OXBQN7XTID7RHTHQ5G/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/1','v2.WKZE6AQTB4WAUUDQKWYKYE776M/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/10','v2.6RGWFICNXLBZDM52IUNQFGSW52/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/11','v2.VTLWOICDJKCC24YXFJRK3VRHVR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/12','v2.FZ3O256ZX2G4RCIFFWV6ZZY42S/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/13','v2.DUCT6HNXXUKITIBDRZVBRE35KM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/14','v2.OQBOASYPWTLJBP5P5VFCTAX5TJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/15','v2.2JJW5BENDYEGB3DC2P65IJNSHQ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/16','v2.TPODZLVSBCHSNF3COI3D7SQ74S/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/17','v2.YQUQ6HRVD5PUNXUR4TC4OJFKIY/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/18','v2.NPAPDIDHNTDCBCERW6ME6VDARN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/19','v2.R2WITGOG4JU2KP5C3NZP5AKH72/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/2','v2.QHHW327A6YLFPCGZCRJXHKOZA4/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/20','v2.P2HP34LJEA6EJ6RHE7SNMXHOVN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/21','v2.LRR6GF4FWZHU7OJE2ESAHZQSEM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/22','v2.J4UAHS2CRXTA2YRGRLHS4EK7MC/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/23','v2.J6RVMIBYVEO3TTZ3BOSHPDJEBW/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/24','v2.VHEHJJP4ZOLR5KMRGUXYCRVNZH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/25','v2.EVIWZ2OTCK3IP5PMWUQOPSCMQR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/26','v2.H2LK4BI6EWDKDERQBQOFC7EBBE/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/27','v2.Y2S6NSG26QJBFOCVACOFL5LKXG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/28','v2.PWXR5SZMQ47EJTQHTZ3ECBQGXO/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/29','v2.LKMZE75JFBZBA2AMOMA2G75E2K/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/3','v2.LAYEVQXO4FHEOJWXUA6IHFXXA5/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/30','v2.3UKJQ7PELAXM7Z53AS465TC2XH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/31','v2.JXYR2VF7RSTD5LQ7PUAJ6KVTHL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/32','v2.GRYZQUARNLZUTRWPESSVRKWMD6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/33','v2.GJY7BB64B4LLNM2SGTICQORDDM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/34','v2.YHV4X5JI3H5AHILITOWF5NC3PP/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/35','v2.5TTNS4KF46CUIXFENNAGDZW4DZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/36','v2.H2HCTQM7LVWR4KUZ6WP4JCLYDM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/37','v2.UW6AKJEO4V6L4NV6NAOWQKFA3I/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/39','v2.3WHDJZMKVF7Y6MQ2HV7W5UUWPJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/4','v2.6A64LLC4OTOLL2RYL3VEELYRKR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/40','v2.7RJUJT3EO4P4RZH4PKD5CXO3DL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/41','v2.UFGSZNUS7PPAS3XK427Q3KHNX6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/42','v2.XEJSVMDFMCFL7ENA7H2NWYUSKZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/43','v2.IQUIKGIYP32KN6SJUSRWLQ5U7M/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/44','v2.VWCI7A6NNDU67K6A6KXHDHOXK2/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/45','v2.GRZEOGH5E2WXTM3KX22ZFFAG7V/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/46','v2.EHSF7VSNDYEC4WIGMDEVFDR37U/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/47','v2.D6XOANSMHR3PQTBJCQHINC45CB/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/48','v2.WCMICLSAO5F66LYFP3LSPRL2JG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/49','v2.PQCCIJ33YAPLYLFMIIKZY33GDS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/5','v2.S2HNIWIUBKKOUOY5REGMUTWNW5/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/50','v2.XNMXCE2ME4OMUPS2FEBMVURH6I/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/51','v2.L2MOZEHBTICGJVEQVWHDUG32D4/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/52','v2.HA5MJNJAUR6WY2VXD66DVBBENF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/53','v2.DUBYPBJJVE4PO3X2AQAJO3AOQA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/54','v2.NEXVLUOHXBYU5U4WBV5IHYYQNS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/55','v2.R2VGPLMZ6GXJY5UKDONIRIGMGV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/56','v2.JCYQVV6YTKP53O3EWGE6RQYOFS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/57','v2.CYBSKBXT7THURLX4VSYDC7T3H2/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/58','v2.YZQRQSFTD2EUC5UQ5B5IPX7N2U/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/59','v2.2CW44MZFTVO6JLLLDPJTDEEE2C/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/6','v2.OWPXP5IYI3XDF32TJUOY2SAJ2N/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/60','v2.JJ4O35XM5CVH5XZUBFP2I6AZ4M/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/61','v2.5ACXJD3TQQ5BLCLVKWISQEKKST/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/62','v2.UD5AVAL6NYSHORAVCQLUUF5RAS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/63','v2.R3FSFVDKV6BRDIAFHNZWNYYXJU/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/7','v2.LTMGORSYYMIEK2RKODESVA344T/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/8','v2.PFZF37X7HL52TLMPPV7HHTK7FM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/report/9','v2.V7RPHHWTPIFJ2B4IDZFUJLAUEL/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.57QT2YD6HZCGQ2EK5GUO6D2MCM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.EGZGUAUJ7PLQS5OVFWU335VAYV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.6MSWQZYHQE4L6APE2FXQUY656I/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.UMHCBGNSQ6MWSUXZWOJOM3XD4A/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.TDTYFTPBQIVSWM67DOXTUMHE7D/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.2WGLK6V6WRZYHNXOL7VBJBBVXJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.Y7VAVK2ARNMYONSJKUOMO2WLIQ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.5AI3N6VKPMKUIL442RF7H4GDLK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.PRXR75ASEGQW5E5MGQSTU3HQOS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.XMNK7EEPFCGWNG2M2KQLO2ZH4Y/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.FX7NB43RCPGNWXAPFXZXCPSNK2/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.5YGUIEJOGHS2CCX2RPZZOWLYDF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.4HYNYC63GY7RBDX7PNNH7URWYW/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.AHIH65ADQOGMXUTNGUTORON22V/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.5CF2J7IDCEMPXODN73EXRGK5OZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.LNMHIENZSALO5COISH3WEWNO5P/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.IV65AG3TRTVUWSMUD2V44WGXAU/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.4DMASGUFFQRXSZECVEBN5JFRZS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.YQ3MOC7VN6YV6WSXNGI7PM5FQM/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.QW4DXFL2WFUQPY3L572ZTBM3QF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.5VFUBWBEOJCBBENAICHHJEN7GY/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.QJUNQP5UZGZYQ6AM76XLUGTUNV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.E2FJUCDQCOC22DJAL2UKEZITQA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.OUT6MBQL5VDGEAVLD7XAAOPAQA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.5BUQF3YHWKNIK62XV37TBQD5BZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.2YPEMAM6DA6TEUP67F3M3BQ57G/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.V2R6YX5IGSDBTYPYYKX54X3UB6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.2WZQXA33QHQRKS6ZDKTVNE575C/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.JEL7PCFLB2FVGNAGRNODTOWGQR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.JHET6ABCHCSWRIOBOXPZF6QF2E/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.G55JKQRFOVKFS2P5SE4LF3AC66/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.KRBNZWI7CTII5D65DFFCCRVFOV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.44FVY6MO5AFE3SQRAHJ5BWHVXV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.PLUF26BU4C75OPIIEE4PHSXLNJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.TTUKM5YGM36ABDCKNUFMYASBTI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.PDAZY5WMQHNZTILSNOPWKAJL3O/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.6J3VHUH5AXPXSMG6JUYJHSFBOW/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.7HZKI2U47HR72IOIPMRGFL4JQZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.PMXVW3I5OSI6DYV4RP5VMENAOB/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.2QPPCRLWCHMHJ6QFG36PP673U2/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.EYECDS66U7M3G7HAWP5LINZ5QJ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.X4T3TBYDTBHRGX4UDPPNOCH7EW/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.HEQGYFLWPJPRFS6HQEYL3UEJUT/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.KD624W3DG3D7ZI3NH6BZNHMCZS/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.V64CD7YVSBUTQPCPAPDAQID3LW/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.3ORJLOOU6VYXCYJ75PHGFO3BEF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.DBRZOOTTTBS2FN5FL6F4362FUF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.OXXC4JFGMNE7TBEGDRSP66FUIZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.JO7J7KKJTBADVEEEBFMEV4U3C2/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.BBGPFN4Q6AOZOXGRYW53G62G7P/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.YVEJZRUWQC33G326WUCHL3DE4H/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.2WKULQQAQ2A6O3GP5U6O25AYP5/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.NUDDSTJ4VCSTZJZP6JFZIOG22O/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.BPOV3XQXDXKMXHYLEFCLJQZ6DR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.KM6M2C6J34QZFXUZZU3OCP5LWU/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.WROI7GGKVJ2WXDQMPXORDXYWOZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.HSPOOTE33JMVCLRMEDXDAPYY2C/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.MBS3YJTKNMV6KRHPWRQBW3BMQU/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.VRRWAQNFO3RXZZLBBC57FPP4NA/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.PLQQR5NA3BJWFXGG6EFI45PBPZ/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.HUUSSDJ73NSO2MHR2EQTPNK5HK/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.3HDHMLCFQP6T5TT52W3IL4XBCR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.AJROGZH7AAFGPETT4BT4MOTF5B/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.BRE5K4AU6MHJVBS5WDXEBEBRDO/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.XNMOFSAEDN4E73HSZOSH3TVV4Q/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.QQXIXGZ5VIITCZPRDVUJL7VWC6/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.HMG45WZSAPEX32J7SL3KFJL4QV/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.L6BRSRMHBGWKU6E26QUG66R56Y/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.7RKQZSCTYAQHJCDX4CXK65LXJN/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.DULRPXP2OH6MYOVR4GLJ7CJYCH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.3EMNIJZCQ6UJBRYPPUF4MORELH/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.X6LJXU4T4U3VDUCDS6XYXOCVLF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.WLI5W7LVCUHB54CEI5QZTWC75Y/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.CFN3T6CUWW5B7A2LOLOE4U2HDG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.7K6PWVTTBU3VHGM7VEZ2DPPSPI/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.DYZ2BE77WJHVCMN6ZD3R4Y7N4Q/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.YMHA7ZRAGMHI4BRFYQVUB2462B/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.RPLTHTWQQNP6WCWRT2NDGW4VD7/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.JS2LNIUVH33Q2S4QTYDHOURKSG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.WLGFAZPZJHF4R3WNZDT6KAO5KF/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.UDJQYC6P7KTPTRDJAXNZK32EQ3/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.DS7I5GSHUPB4GEX6BVCNEDMH3V/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.SU73PMLAG4VNDGWHZS3GWCSXRR/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.3DUNMRLYK4YHKPV5JAMDXJAXAG/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.NX3GEOXRKFVJP74KAXVONNJT3F/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.6SPE5UFJWLV3IEY57SCUYEQ2US/v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687','',1,2,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.Q2MANKY3W2RFRQVLRC4RFVHSHC+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',2,15000000,1798319905441992,0),
('~fleet/parcel','r','v2.EQAIITSX5OQW43R24NHVHPGIDE+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',2,15000000,1798319905441992,0),
('~fleet/charge','r','v2.GG4IOAB6ER3YKXO6PVLMJUKYGK+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',2,15000000,1798319905441992,0),
('~fleet/counter','r','v2.TLHL4EVXNOM63U7TVPM2JRVZ5L+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',2,15000000,1798319905441992,0),
('~fleet/order','r','v2.LPGR4UGKPBOMWVS7AQGOIQDPG3+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',2,15000000,1798319905441992,0),
('~fleet/ping','r','v2.TMHYX4XKG2OUBLDHTJ2BG2JV4K+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',2,15000000,1798319905441992,0),
('~fleet/report','r','v2.XTMBQQLYKZFWTWTV6K6YJ2H4CE+a-3pff6vi9egnxc~vm:6087@652912c737306f5a-b0e3b38129f6.6087.162687',2,15000000,1798319905441992,0);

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

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
