-- Written at 2026-12-25T20:22:20Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,checkpoints INTEGER NOT NULL DEFAULT 0,exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT);

CREATE TABLE quorate_checkpoints(execution_id TEXT NOT NULL,scope INTEGER NOT NULL,name TEXT NOT NULL,revision INTEGER NOT NULL,stored_at INTEGER NOT NULL,bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,scope,name));

CREATE TABLE quorate_journal(execution_id TEXT NOT NULL,place INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,place)) WITHOUT ROWID;

CREATE TABLE quorate_received(n INTEGER PRIMARY KEY,execution_id TEXT NOT NULL,event_key TEXT,UNIQUE(execution_id,event_key));

CREATE TABLE quorate_replies(execution_id TEXT NOT NULL,call_id TEXT NOT NULL,expires INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,call_id,expires)) WITHOUT ROWID;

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
(1,5);

INSERT INTO executions VALUES
('done','order',2,'01a2aede5e804d92756a4b0cf0b2227c','01a2aede5e672bb4751a1c9db7d47342',1798230138471694,1798230138496062,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.4715772,"finished_at":1798230138.4960213}'),
('failed','order',2,'01a2aede5eb3f50989b28f678f00f307','01a2aede5ea9c8e7fc861c2bef161631',1798230138537969,1798230138547414,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.537896,"finished_at":1798230138.5473845}'),
('timer','order',1,'01a2aede5edfa9300d73476bf2f6df94','',1798230138591698,1798230138591698,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.5916157}'),
('far-timer','order',1,'01a2aede5f1dd8da7c62400e4bae7226','',1798230138653091,1798230138653091,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.6529882}'),
('mail','order',3,'01a2aede5f8b12f40c678921a701359b','01a2aede5f69db9281b98dcba97c8782',1798230138705414,1798230138763908,'DONE',3,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.7052708,"finished_at":1798230138.7638724}'),
('parent','order',2,'01a2aede5face6decb076a2557990188','01a2aede5f9fe9b23b45763fdbfd9053',1798230138783696,1798230138783696,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"95df27e2bdbe718d269c8e3fd3b1f643":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"28cbf01d71cf4d3c0836c6975cbff5c3":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798230138.7835667}'),
('95df27e2bdbe718d269c8e3fd3b1f643','parcel',1,'01a2aede5fa7cd382ae88e8857819e78','',1798230138791575,1798230138791575,'DONE+',1,'["shipped","","parent"]','{"id":"95df27e2bdbe718d269c8e3fd3b1f643","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"95df27e2bdbe718d269c8e3fd3b1f643","deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.791492,"finished_at":1798230138.7915409}'),
('retry','order',1,'01a2aede5fc27f8898562a3fac83b060','',1798230138818192,1798230138818192,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.8180997}'),
('parked','order',1,'01a2aede5fe511910a2f349b54a59d38','',1798230138853738,1798230138853738,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.8536716}'),
('halted','ledger',2,'01a2aede6032fd31d6792873dd1ce09c','01a2aede6011ee47ae269b79eec385a9',1798230138897127,1798230138930468,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2aede6007f29e30e146a165792169"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.8970847}'),
('suspended','order',2,'01a2aede6098a66014e2f12433ce1b7c','01a2aede6052d6dea31dfbdeeac1c4e0',1798230138962545,1798230139032138,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230138.9624438}'),
('cancelled','order',1,'01a2aede6079384308c6dd989979dc53','',1798230139001307,1798230139001307,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230139.001224}'),
('quorate/fleet','quorate/fleet',2,'01a2aede64c8282190a25b467e7479d5','01a2aede64b87037ce79fd1494c3ed76',1798230140088587,1798230140088587,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-25T20:22:19.001290591Z","handled":[{"kind":"open","key":"01a2aede607164f5b3d035ea14be86a6","due":"2026-12-25T20:22:18.993869Z","began":"2026-12-25T20:22:19.001263671Z","took_ns":23724}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-25T20:22:18.471673038Z","handled":[{"kind":"open","key":"01a2aede5bffa3e436641170ef33b60a","due":"2026-12-25T20:22:17.85511Z","began":"2026-12-25T20:22:18.471608597Z","took_ns":56987}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-25T20:22:18.496034639Z","handled":[{"kind":"close","key":"01a2aede5c15d531c1cad3e18d4e7d8d","due":"2026-12-25T20:22:17.877677Z","began":"2026-12-25T20:22:18.495957034Z","took_ns":73688,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-25T20:22:18.537949586Z","handled":[{"kind":"open","key":"01a2aede5e9101b0cc6cf7f7b415201a","due":"2026-12-25T20:22:18.513436Z","began":"2026-12-25T20:22:18.53791452Z","took_ns":29625}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-25T20:22:18.54739642Z","handled":[{"kind":"lose","key":"01a2aede5e9d895c2fb57724dd13e31f","due":"2026-12-25T20:22:18.525464Z","began":"2026-12-25T20:22:18.547367575Z","took_ns":26008}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-25T20:22:18.653071013Z","handled":[{"kind":"later","key":"01a2aede5f103fbad0e5dc14362f1323","due":"2026-12-25T20:22:18.640743Z","began":"2026-12-25T20:22:18.653007224Z","took_ns":60263,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-01T20:22:18.653049082Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-25T20:22:18.705380731Z","handled":[{"kind":"mail","key":"01a2aede5f399a2da10a6c9c77ef81f6","due":"2026-12-25T20:22:18.681834Z","began":"2026-12-25T20:22:18.705341778Z","took_ns":35326,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2026-12-25T20:22:18.729024436Z","handled":[{"kind":"mail","key":"01a2aede5f4dcbb726ed66541b1dc534","due":"2026-12-25T20:22:18.701789Z","began":"2026-12-25T20:22:18.728956188Z","took_ns":65393,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',2,'{"at":"2026-12-25T20:22:18.763889402Z","handled":[{"kind":"close","key":"01a2aede5f61ffc26709d183af33f51d","due":"2026-12-25T20:22:18.721231Z","began":"2026-12-25T20:22:18.763847534Z","took_ns":37010,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-25T20:22:18.783677718Z","handled":[{"kind":"ship","key":"01a2aede5f9a65d228aced40eff12808","due":"2026-12-25T20:22:18.77861Z","began":"2026-12-25T20:22:18.78360394Z","took_ns":62637,"effects":[{"verb":"spawned","definition":"parcel","id":"95df27e2bdbe718d269c8e3fd3b1f643"},{"verb":"spawned","definition":"pallet","id":"28cbf01d71cf4d3c0836c6975cbff5c3"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-25T20:22:18.79646149Z","handled":[{"kind":"child:parcel","key":"6282a661e178383e048d33ca60334d84","due":"2026-12-25T20:22:18.791545Z","began":"2026-12-25T20:22:18.796410534Z","took_ns":39164}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-25T20:22:18.853718985Z","handled":[{"kind":"open","key":"01a2aede5fd07b002f438af7c0e3c31e","due":"2026-12-25T20:22:18.832358Z","began":"2026-12-25T20:22:18.853689199Z","took_ns":26409}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-25T20:22:18.874822527Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2aede5fe11332b0666e0cdb3cc720","failed":1,"error":"bank refuses","due":"2026-12-25T20:22:18.849272Z"}}','9a252e2f93b62fb8109ab53d61d5d230'),
('retry',0,'{"at":"2026-12-25T20:22:18.818173372Z","handled":[{"kind":"open","key":"01a2aede5fbd8f04e3cad3b90f3faa05","due":"2026-12-25T20:22:18.813611Z","began":"2026-12-25T20:22:18.818119531Z","took_ns":49383}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-25T20:22:18.96252479Z","handled":[{"kind":"open","key":"01a2aede6045c8896f114e91e7d354f8","due":"2026-12-25T20:22:18.949501Z","began":"2026-12-25T20:22:18.962465559Z","took_ns":54502}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-25T20:22:18.591675649Z","handled":[{"kind":"soon","key":"01a2aede5ed06ad3b3a65a32c4be9a72","due":"2026-12-25T20:22:18.576392Z","began":"2026-12-25T20:22:18.591637267Z","took_ns":35747,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-25T20:23:18.591657745Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798230198592,'expire','{"id":"1e68b6e0543f5bfc03e9eda4f77b6d04","kind":"timer:expire","created_time":"2026-12-25T20:22:18.5916602Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'order','far-timer',494660523814,4951830138654,'expire','{"id":"4f95206f71054e92f3a43eda93c6c858","kind":"timer:expire","created_time":"2026-12-25T20:22:18.653051907Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(11,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"049a033c7c34cca4f724cc9f10f9a5ec","kind":"mail","created_time":"2026-12-25T20:22:18.705360163Z","received_time":null,"data":{"Log":["mail"]}}',1,1798230145286,0,'mail server down',0,0,0,0,0,''),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"e29a0916fbd2337274d2491d8cb03ff4","kind":"mail","created_time":"2026-12-25T20:22:18.728999089Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL),
(16,'pallet','28cbf01d71cf4d3c0836c6975cbff5c3',514012027697,0,NULL,'{"id":"28cbf01d71cf4d3c0836c6975cbff5c3","kind":"start","created_time":"2026-12-25T20:22:18.783638495Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-25T20:22:18Z in process 20971 on vm',0,0,0,0,0,''),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2aede5fc13b7c748385af62e688dd","kind":"charge","created_time":"2026-12-25T20:22:18.817073089Z","received_time":null,"data":{}}',1,1798230145711,0,'bank busy',0,0,0,0,0,''),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2aede5fc4fc46f2ee02e77c38af99","kind":"close","created_time":"2026-12-25T20:22:18.820968994Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2aede5fe11332b0666e0cdb3cc720","kind":"refund","created_time":"2026-12-25T20:22:18.849272367Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,''),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2aede6007f29e30e146a165792169","kind":"audit","created_time":"2026-12-25T20:22:18.887524545Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,''),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2aede6011772ff09319f14d8c47ba","kind":"close","created_time":"2026-12-25T20:22:18.897305896Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2aede609a2b8b7c1e10239e3b9576","kind":"close","created_time":"2026-12-25T20:22:19.034567009Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2aede609d6e2b06102db2fea538bf","kind":"work","created_time":"2026-12-25T20:22:19.037816392Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-25T20:22:19Z in process 20971 on vm',0,0,0,0,0,''),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2aede60a0ea0d578635b19d7b14fd","kind":"close","created_time":"2026-12-25T20:22:19.040968533Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(32,'order','delayed',494660523801,1798230199066,NULL,'{"id":"01a2aede60b9305e13dd578fc46545ce","kind":"close","created_time":"2026-12-25T20:22:19.065703414Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2aede60bf552c104cbce803d0ca4f","kind":"work","created_time":"2026-12-25T20:22:19.071568381Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-25T20:22:19Z in process 20971 on vm',0,0,0,0,0,''),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2aede64ac7dcc67160138d0daf1a0","kind":"fleet:cancel","created_time":"2026-12-25T20:22:20.076233812Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('95df27e2bdbe718d269c8e3fd3b1f643','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('01a2aede5bff07f19b1f17e5ee12edbb2471'),
('01a2aede5bff07f19b1f3feef1481fe3a319'),
('01a2aede5bff07f19b1f45758824d2faf8c4'),
('01a2aede5bff07f19b1f51aa8083ae35084d'),
('01a2aede5bff07f19b1f520ab42e5ae5c799'),
('01a2aede5bff07f19b1f59cff75f1e98cc17'),
('01a2aede5bff07f19b1f76a2378d63d2ab0b'),
('01a2aede5bff07f19b1f914292ba95526e52'),
('01a2aede5bff07f19b1fb51f961924f2143a'),
('01a2aede5bff07f19b1fc621925e34ca9c4f'),
('01a2aede5bff07f19b1fc70088dffd87b00e'),
('01a2aede5bff07f19b1fdd485202255b73b5'),
('01a2aede5bff07f19b1fde68d750b6fd7250'),
('01a2aede5bff07f19b1fe25da372f1f76363'),
('01a2aede5bff07f19b1ff6a4e3072619f4fa'),
('01a2aede5ff8d0b406892672d88342db7057'),
('01a2aede5ff8d0b406895325776aeaa83f52'),
('01a2aede5ff8d0b4068966fe00e0957d9cb4'),
('01a2aede5ff8d0b406899144ce7a1deb71a0'),
('01a2aede5ff8d0b40689958274c482d62f09'),
('01a2aede5ff8d0b406899c6c50f13118754b'),
('01a2aede5ff8d0b40689b94ce1dbb8886296'),
('01a2aede5ff8d0b40689c6c1d696f88209e7'),
('01a2aede5ff8d0b40689ce074e1de9ca779a'),
('01a2aede64ac9cf5bb8af12e8a4c452a1e8e'),
('~00016650/40aa95b2e7c213f183952c9e493f520c'),
('~00016651/40aa95b2e7c213f183952c9e493f520c'),
('~00016651/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('coordination',2);

INSERT INTO quorate_locks VALUES
('~','','',0,3,0,0),
('~fleet/parcel/0','v2.KB7P3PMHNMZPEETWD2GIVCSAKV+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230152961385),
('~fleet/order/37','v2.YPLBKYZU55UMJLGRESEW2LJYQ3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230152960809),
('~fleet/parcel/48','v2.2BXVY5IE63IZRRIJGKNCCJP6XH+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230152975141),
('~fleet/ledger/39','v2.W6X2E5763EH7TSEWAC5UQP4MT7+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230152985679),
('~fleet/order/57','v2.EUPDQC4YM2Y43Q4UHQB5KMOPDY+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230152985863),
('~fleet/order/4','v2.7WFWUURGNK7TPUA4QRYWELXWMS+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230152986031),
('~fleet/order/42','v2.S2RITPQWTVMDAKEWEMHXETQQHS+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230152986031),
('~fleet/order/56','v2.3PEISHPK7WB7PTNAQ4HXIBSTJZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230152986031),
('~fleet/pallet/0','v2.J2UF2RUS5YLECFL76B6X5IDNKP+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/1','v2.3HQYYH5KY65VAIJO6QL6WANZL2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/10','v2.QZ62P7K4SRCU252TDACGJEIV7N+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/11','v2.V37XQHWFGEL4NY4INQOVGF47AX+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/12','v2.LGFAVYKO6KBCQXH2W2V7RMX3P4+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/13','v2.CIOFF7LKQP5NUO7FSHOT2UOVDA+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/14','v2.HGLXWCS7722IOVLCRREWE2MPOY+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/15','v2.CIE4HK4N2EFWPAW4H6TBO6II43+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/16','v2.XR6TBSEYYAFTXGWSLIWFXCVGFR+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/17','v2.2E27PE256SJOPOHDPRVBXICT5X+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/18','v2.3QA6UCGFPOWHQYST3QCLJRWZKB+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/19','v2.FXOQKUMYXGQNWCKKJ4DDKKMLGS+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/2','v2.GFJX6F2X45PJIX2JAGHETAOB5G+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/20','v2.ZSET74LVI7WMITHNGMXOBWCGLB+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/21','v2.MOUASUXCP6WNIGXRN4OY6GI5V6+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/22','v2.CT624YRQDKDULFHZYS7FTIYDXR+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/23','v2.62J43XZY7S4WJTQ3SW774Q4GPX+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/24','v2.VS44UD5YEJOTD3XOO2RXPQKYI2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/25','v2.56TJ3HZLN2AQHR76EID6S2MSPD+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/26','v2.J6NH5OUGSCIJYBLJKLOQKTRMLK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/27','v2.VZ2JN2YRFDLSHUTTXNXTWKSF32+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/28','v2.VIBJMSZ4OKT7ZJRJYDN3O77NDJ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/29','v2.34QV7IGUBV2EGQNKG5HUCDICIL+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/3','v2.RFX6RLGH3Z7XKUT4OXXWJR6G4K+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/30','v2.7ZACLVHBD362RATZPXVBLZCTTV+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/31','v2.X2Z2ZGAM3XX43XTQY6WXDKWZUA+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/32','v2.R4SLS65JRUUCWIVJH65CT6UNC2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/33','v2.RBRYRYF2JYUI5QNZHP6ZBVPD33+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/34','v2.7OYDPD7IMIS2FYCTJUCXOOBGMA+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/35','v2.ODRWEGMFSTO3LXX2EBKFNZWP3X+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/36','v2.RLY6I4LSP6SJOLD67X2GU6LYTC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/37','v2.ITVFKSA3EKTQ3BRM2XGHLDWKKZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/38','v2.R6X5WUIGDPCB4DAB6SHR5VLLYT+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/39','v2.AUHVHTVSM2G4TZACIQLUKJ2NRG+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/4','v2.EYCHLPVN6JJAV5HQDRH33DB747+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/40','v2.YCIYJFZ3HPXOJUWUNRWHRUPK6P+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/41','v2.NQ27L7H52DIWEVX4CZ6T6SV75S+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/42','v2.Z7FIEXYJ3HTE2KBZQ5MRL4QHHJ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/43','v2.F2EKWYBSTZNIEPTFC5XWY5C5WQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/44','v2.AQL3L5P4L3EFLXMN52TC3ILCYR+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/45','v2.PRRZGQ564R2A4N6UI55OXVRGJY+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/46','v2.V5XTBDWI5FFOSQVCPRDMQXJFZF+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/47','v2.OE2EL4I7YQNGGG746K7XRAXVYC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/48','v2.RGQE376T4HWB5EGWQPJX6MFJ3K+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/49','v2.XY7SMMNQO6ZGKNFXGXHHWCNMDN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/5','v2.C5VM4EITZ24RCSUVTP5T3XT7HI+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/50','v2.BB4LBVHOKZYQOWGBVPZAGTTMZA+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/51','v2.WB6DSFFKFTWMHEEOJU3RLR3QIG+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/52','v2.ONPKYCB5MNE6DOBNK6XPH2UB3O+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/53','v2.OLOTACKGF2WQB2FVTIIE62EZTS+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/54','v2.5PB63HML7LY5LIJ73DTSWF3RLQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/55','v2.4KMDA4VVDOO7RFAOTDTBEZUOFE+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/56','v2.IXBQF3H57V4MOGTV5XSYRWCGRD+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/57','v2.W4PJZ25TSIXZNZBUUAL47FBIBO+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/58','v2.DCF3CKJZS5KWU3HZCSLZCBPCC2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/59','v2.NCAHT4XY7F2DYZQINEZXHWEFSY+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/6','v2.CUOOUQGRWFTV3DU5A5HI6QI236+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/60','v2.YZYES4CEKPS4BJTACOWKXSYFR6+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/61','v2.CO2JDSIBMLVR2LEO3GG5YK73UC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/62','v2.K7UH3MOLCP4HC6RBU3SQSVY2VA+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/63','v2.OO5QGSYMOJV5H4HIXSJA4TWQGR+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/7','v2.NGYRTVFEGVGAZXDEBY43ZLHQF3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/8','v2.GSNVNSPD7COHMWF5WZUZ2APVBW+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/pallet/9','v2.T7EYB72E3R4V4XHBJGTGLKN5SW+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153096891),
('~fleet/ledger/0','v2.R6LOVZKDMDACKS3SDE4GA3KTUN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/1','v2.ZO23O4LEUB64E2GS7RTHGD2O6J+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/10','v2.M34JUTTEUHSARJCIXPZRWGQ7YN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/11','v2.UDTQ5VVNKORIQJO6OQEMHJR75B+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/12','v2.2QGKZFUW524JI4XR6NSVVZ24Y2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/13','v2.2YNZ2JKFFKNAOZIO63JNFCYDRI+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/14','v2.5R2WI2HWIW5EWIVR53GYKRDPFZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/15','v2.IUKYF6P5QIID7XXWGQW4YLOKUZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/16','v2.EQRRHKIGJCGHWY2R2TPEC6QB7I+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/17','v2.X3R6CWFQCYEYDF47QO37RALWT5+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/18','v2.DDGPQS7OP2OLN76KX6U5N6RGFS+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/19','v2.FCPAB3L7ZG6LOXMX6ABZ5L4O2H+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/2','v2.4LV7NHSFOCRZ5O7TWSFJVFIJ3K+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/20','v2.2GVUDTBNZFSFNSIJUGFVBDQ2WW+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/21','v2.WGHEKG77ARAV625UGAMJAMLLWF+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/22','v2.MVYOWEP6HAS3WBYJBYGLC2SAF5+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/23','v2.7WPOS2UZEI7M43TC2QV5RTJCW3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/24','v2.VQUTN4Q7VDDABBEJZJNGAB2VRC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/25','v2.SRBUCYPMMLACUBJXSKXW237KED+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/26','v2.VMVILDYPAXSCZHWOFBQKJRBRER+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/27','v2.IBATFR4FICABJ4VTYBHOYY6V7G+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/28','v2.SF62V5PPRECUVWT6XBPGSML54B+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/29','v2.46R46SZREBX3HENKRH33HAAYD2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/3','v2.SSIYQLOOU2A77PZWBBKL2JKHGM+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/30','v2.AC42GHJDMUPAZNH3BDJHVJMRUW+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/31','v2.WHUNJRBX5RN3JS23D5YR3TCLVZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/32','v2.JGWLTOJXBNVYNFS2B7V6LX3N7I+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/33','v2.4WKILMGFTZY7F746CYGG264UQI+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/34','v2.6TG6ED42JE5MN5YRJ2QVYCDB25+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/35','v2.PMSCS6RHSE7I56GROONTHPQTWC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/36','v2.MIK7C46VZI7REGQHFAD37R5B2O+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/37','v2.6W5CG3MEL26XCZOYY66WKT4AL3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/38','v2.J657IVVAMPK3WPII52HY3GZF76+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/4','v2.QUQHHPJAZNZOB56U524A4YGYRK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/40','v2.K4FPNUEFSIUEVUONO6XOGIPUTX+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/41','v2.TM663LQ2JFAFUDCJQZEIWSBKCM+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/42','v2.XUN6KNYSABHB4UOEYQUZ6DA6BY+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/43','v2.LVVTA7VCJJRXSTTY5TF22I64RM+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/44','v2.XYI7PXQ7SK7SZ4LXEUNSDDL5BF+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/45','v2.GS6VRYFRTDY3VXLO4L253LL42P+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/46','v2.PTKH6ZWPYWG3U2ACRCI4RYSYHK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/47','v2.CCZWDUUEERG2NZXMCAQ2SOHQPD+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/48','v2.3DIONK6EERVO34NPZAJ2GHCTME+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/49','v2.WJEV6LKZ2X5IDUVDLAHAE7A73J+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/5','v2.XYKMRZF2ZZ27ZJ3SQCVBJUYMB3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/50','v2.Z2JVXIRJIOLGNNXLTXTFTZE2IU+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/51','v2.EERLZWTSYHPMQWRXEINAS6RH7R+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/52','v2.5YAM6ZRJPGI24LWM3L7RJ7LIDC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/53','v2.XP6D7MB32QAIBS3TWWRQHUPXPR+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/54','v2.ZFMFCPUYEZQHYVGPJXMDUUWXJL+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/55','v2.27BWUBVRT3ET2D5FUXKVCHCPRB+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/56','v2.4KC7Q7TIH6ZVAFWWEJ3FE5XPA3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/57','v2.4Q64ZIHIZA3QKPZYWH4ZTVBQFE+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/58','v2.QRW4UD3UNWU4P6K6QVNG6JUH6G+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/59','v2.KQN72C75ITSMXTFZUAOMXUUFZQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/6','v2.SKDSXO7UHM4DV6IYLL33M7MXEG+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/60','v2.MVZY6E3TYTCIIZ4R7AWQXULJ2I+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/61','v2.RN7DPJ7APDZERQKRTW43VXDYPU+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/62','v2.J2TRP5NWQRULOMTVLCFOPC5VV3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/63','v2.AWQAM3RTOFSSTGF6Y3QZK5WU5W+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/7','v2.MZV6OOEQQWAAOSJCIAJRXAUJ42+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/8','v2.AH3QYWTTXTMJCUNPLW7A5SA2OR+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/ledger/9','v2.SEBNRIM2RDXDNBIRZX7FOVXB3U+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/0','v2.HKIR6VP2G6YEX7MQDJW7VPXVGL+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/1','v2.AUPM37BYBOMBDCIFTPUFMOS4AM+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/10','v2.B2GIIOFD3576WIUCIY2FCTCP4N+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/11','v2.FSPWUX34DQ5TZXTIDMUGKDZYQP+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/12','v2.KNG3F7BZNAMIZGUKP4HSBGUB3N+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/13','v2.RHY5KQBZPNP42GIDUZJQWU2WCH+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/14','v2.M37SFHGUF4B2OWA4ZWA7S74D7X+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/15','v2.P5FEEFWMAQV5D63WXZADT5VVKB+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/16','v2.62CJWHWVKEHJT46IPHLBIY4HXJ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/17','v2.WCCQ4SC37CQBEW4RDMUIYJH5MN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/18','v2.MGH2UJMH7UBBLIQRPF7R5IDBMJ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/19','v2.AQGQ4PEFJZT465AJRQBLA3R7H7+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/2','v2.IE3MBCGAKQG2B4IJKQHPFTGWFL+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/20','v2.BX5NZ5EEFVMLPR3FEBBGQFCW4L+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/21','v2.VL7USG7WVZAD5VJCYC6P5ZT2R6+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/22','v2.OKKEZFEHLJPCMGNMTZVGTOOOGU+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/23','v2.RNWPVFEMXNCS5YWYKTY2QFGHRT+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/24','v2.X7A7V2HN2LU7FKO54YYLVJK36I+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/25','v2.GU6WDXHUBCGVIJL7L2XMBSNI26+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/26','v2.JIP6ZAHIAQ2V4WGLV6TATSBYJQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/27','v2.RQB74PT2VWFHN5LRTDKIDW2YAG+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/28','v2.RSQUERT4TT6KJGINHBM77X5V6S+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/29','v2.TB4CVN4C26UY3D7DI7MHG4P36W+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/3','v2.SRDJ5XVQGC44D74MT3OB5P526V+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/30','v2.LSHLZ3MJVS24CHKQ3FNMIKILPP+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/31','v2.K2VFPMSGYTBM3WHNIARM63BKP7+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/32','v2.IKZ3UYAI6PNEL4SPN34WTFO75G+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/33','v2.SULLPDO5KCFSOSXNNCWPRKWBTK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/34','v2.Q3ASPKFZSWIBFCV3VX6ZV5UYGK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/35','v2.E73BDWYKDDH7PXCQQXSBQOUTZU+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/36','v2.Z5MDCMN2GBL5OEJ5L664J2M2AD+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/38','v2.XCPYU4EQ6QBDSEV4CHJX6B3BEK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/39','v2.WZR7F2JCJVWIGAA4GTS3WW2XEY+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/40','v2.5R3NZO7G5JUPSBQD6A26IFW6AF+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/41','v2.XFVKZADHJLEGIMTAGGNVWGLCLO+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/43','v2.IGIJ5OPJL6YK7C6FT453IG7Q5G+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/44','v2.OKX2JL2ELGGYIOGOFH52FATSK4+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/45','v2.RD2C43GKPWQRDKFESF6RNZSU2X+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/46','v2.F7CUJRP5WDONDCYLBNFN2BAAZ7+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/47','v2.4JPGKIBMCBWJRU5VLC7CS5B6YC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/48','v2.ONEPFFUIEOAWK4OFVKS6LT6ZVX+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/49','v2.WG4HHN7AEGZURAUHXFJSKNBUXE+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/5','v2.DK4CSLOAFJMDPOFVCMDZGU6UEH+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/50','v2.S2GCNHGL65VJGF2NRKWBMTQ3LF+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/51','v2.XREFJJDE2YUPSSKXZDCZ56X6SZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/52','v2.PLKB6Z2YYVXFYGN45QAVCZ2XGV+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/53','v2.6SZTBASXX64I4ZXXNRHGQZ5B7N+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/54','v2.QTMHONY5LRGLVVZTWTIL27PBHU+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/55','v2.4MQ3ISBIOGY5XK7VKFQK4LH2EO+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/58','v2.PTLHQHEA734FKMFJAXHAGX24HC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/59','v2.XC2XB7ZNRFRTDQ2P5E5I2642Z3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/6','v2.FOGXBKA7JTJGR45YSYX6HUVWXC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/60','v2.B7K2XXQYOPZ6B64E6J4A6F3LQD+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/61','v2.5E6SBGPAYKKK3OQ3LMMT5WMT35+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/62','v2.Z7X4TMQ4BIH66OXUN3QJJ3N4BF+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/63','v2.DVCFCBU5A6BST4JRJCITZM5MEK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/7','v2.PY3MFGKT3XNXFRRKJIIGMYCDZL+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/8','v2.ODP3S4RLTDUXCNYKUM5KZ4KLAI+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/order/9','v2.ZXASXIXSGLSWMOIVUGMGDIZMOO+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/1','v2.N4JQTSSSJR5REF25LJUJO3WXLN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/10','v2.WOYJUMKMMJAFRNAHXZOJI4YJWH+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/11','v2.2K3GIQF3AKRHJMQ6DV5GRZLDBR+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/12','v2.WIF7VWGAKUP6BXJC5XOUGP5RYK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/13','v2.HN2CE2X5P6H4SNEK3BISWTDF5T+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/14','v2.GCSRZROAFQVKMSDZF3P6FRUDVP+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/15','v2.OJ4JGD4S7JP7NQ67DWRJ5DNUR4+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/16','v2.RHM3DTDHKSF77GD2J44LP6EZDZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/17','v2.MRASPF4GKPVFSBQJCDDMTPREHU+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/18','v2.C2VASS2XT6U6PNDONEUR7N7M3V+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/19','v2.Z2DIOIEGNXHOUI4NWBU6DJ4OED+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/2','v2.P4TDQGJ3VJOJ62625EY37IVTYV+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/20','v2.6H3QILCD33ZATHY4SSWCGED2RJ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/21','v2.6IKEXRV37KN3MIX63WRFUZVZBQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/22','v2.VHJOV57ZAH5EHYEW2B6MLIPUFW+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/23','v2.B7PWWMRTNXCMHKFBTC37BQ4MEQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/24','v2.K4KCLYQY2463J3BOLBRU4C5PDK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/25','v2.ABSEUYA4ZPF2RUHAPQQE5AHGPM+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/26','v2.G6OCVHWGIPVRVKPHGMB3V7KOTI+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/27','v2.4ELDTTWL3I7G5PBXAVRMPMUKQN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/28','v2.EDKRP3K634C4LQ4GPV4QOU5TEP+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/29','v2.E3DX3T26WOZHD4ATZBXX4LXXGS+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/3','v2.Y5TOXSS7CMOAR2BFKDYW5NQD5J+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/30','v2.M7DDCCSXEAXKXQMZCP5UPQTMIC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/31','v2.7X4UNUG2KWUKJNOGTIDOLRDBBA+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/32','v2.HAL5PAKPECZ2PR3ZJBXH5CF3PT+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/33','v2.Q67DVUMJAS6S2VCPCO6KF2NZ6J+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/34','v2.QTVXK4Q2WNTQUHJRHC2Z7HQN4H+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/35','v2.XM23UV54QNSCK427AZSQY67YWQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/36','v2.M272DWZ5QZMNN6CHYANKBVJFW2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/37','v2.SMEONXLQAKVP5ZTVBWIWTYI46R+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/38','v2.EJB4BYKK25DBSGH5ME6PQHF4F2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/39','v2.K3MN5WVAMEI6MWNEKY5OVUNHYP+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/4','v2.XTP4VMV4F6FSGDTPMZDNVVIZY7+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/40','v2.UP6GWWTIH6G5IDGO7BX4VRXEPA+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/41','v2.A45256EMADAKQG576QPYAGYQV6+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/42','v2.KVSOY4DKZG2QH26GRUTLQRJH7S+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/43','v2.PPLPIIOF3QWAXMR6ZB67DZSMZU+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/44','v2.EUSBMWW6JJAISB7D666DLL7KIT+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/45','v2.BYBOKA5KXJTGN2LFIEF4DZLUOU+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/46','v2.L7RZCIOQ4DJQEOEGH7K6JMKYDV+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/47','v2.46J57EICA7EI3RC6TVDS4Q7DWC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/49','v2.A5RD2XNI6HESQ6UHT27G7TCO4I+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/5','v2.ZOBYXJO4W2D5LNV7PN2AGRI4GQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/50','v2.JKCCJLL4H3YKWPT2QZHGHTRKX4+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/51','v2.KOMQYAMP5XYG73QF3ZFZNEXFSZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/52','v2.F7RHULQETQ3NSBI2JMDDRIXHD7+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/53','v2.JSN65KCNXLOZS3IZU4BYKGSAC5+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/54','v2.YTIPUJ6AMYK6CLMNFS3VLUORWD+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/55','v2.33GEAX7NHX2XQJEA7CD5NHUGJH+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/56','v2.XU7AYHNCIVREUUXYML46OI2EJ6+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/57','v2.23QPUCWWJS7YNDFOVJH4YCFJNN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/58','v2.7HLVWXPW4OKRUVWDPKCR53YNSD+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/59','v2.4ZOPFG6K6A6QGJM3WK2TV73CFT+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/6','v2.UCSH55JZFBZS5H4MGXU27KM4WB+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/60','v2.VR6WX2S6ZRHAYYLKNIFETLOPVN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/61','v2.F4ZWK6DWK457QU5K4MZ5QJ4TIT+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/62','v2.7MQQCB2K65QGKSKJIHUM4JWAQV+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/63','v2.2TGAI4YO5XBN3MS5A53ZYDFZOE+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/7','v2.SRBIPMBTNPG6PPMTMDEFSF2IXT+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/8','v2.NSFHALZXMEFQNZLOZV42A4RP2V+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/parcel/9','v2.IXVSH3JZDCXRUF6BGKAHYJE7WJ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/0','v2.AMTONGA6FSRKO2X35KTSHEQGZY+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/1','v2.BG72UBSNKUJ6OILZEQOSL467U4+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/10','v2.FHNYXRNP7ETFDEG32TBOXTL4Y4+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/11','v2.KZUTP2TYILJWIQHRWFMHBNATWJ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/12','v2.P5YQTQIIUFHCMQQ4NZ5OW64HPZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/13','v2.GLMXFVVMIYAZNJQS5LVJ2GTGXF+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/14','v2.7LWTA43TY3KBUKRVUMXYA3Z5OL+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/15','v2.BLUCYSHJV3C2GP36MQHNEYDNDG+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/16','v2.WASGDU6F45ENFE3MXYOSG7DKM3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/17','v2.6TQM4IGRENJGEEPFO33P5DHQ3B+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/18','v2.OIF5ZT6KTKET5LFJ2LDDISS7KM+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/19','v2.VVWSL4IZ3NB7DYI7VIWVTOTYI6+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/2','v2.ZH2HX2ZDL2XTG7P4X37F3GBNTA+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/20','v2.GZJOJQQ3G2NOGGXJKRFJICCYOO+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/21','v2.TEK2AETEECTKFOYGMYEQ4PALGQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/22','v2.SRNNIE3KLK2OZNXGPEEWIZGFC4+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/23','v2.D2YG5PLGIFA4DIGC3CSEJ3BLRG+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/24','v2.TXSNWUEHRM4DPLG367X65F6HKZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/25','v2.5WEDTNGMQGRRTUIMZCCKUA522N+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/26','v2.2OUFBRI34BJUP3XHUS42DBEWTR+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/27','v2.E3RCHTCJPHSA6OS32HGGPCIJZN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/28','v2.Z6PUAN2GLSJIH4TNKRIKRFH2WF+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/29','v2.TWIJGIQOPKOLKD5LT4X2YLCVWB+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/3','v2.M7XJTCWV5CIFLTZYI3CBRP5ETE+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/30','v2.2NLYFP2W4OMEAIOVO7U5HYI5MI+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/31','v2.AK3F4VYBMH56N3ROGJ5KMPMYIZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/32','v2.TIVOAR6NSPUTYLC4JHPVTF3QFO+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/33','v2.SDISIHOZXUHTRLU7XZJWURUXT5+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/34','v2.2BOL75MG5ZWP5SHDTLQM4R45NG+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/35','v2.FO4XA6XTMVGDKRQ63KL2L3DPZX+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/36','v2.YOFSV7MEJYDH2MN6GJTP5FOMB4+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/37','v2.EXQC5HDQ4ENEKYTLYQC2XH2ARQ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/38','v2.FS22BH4FNXHPO42EDHRQLSOPKH+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/39','v2.42NJO54WVHYYDIRRYFT36LEA5Q+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/4','v2.AOTW2EWLNWLBNXVDNNOFNCHUMM+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/40','v2.XPGMVYDL636LFOVMG2YBYTIAMK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/41','v2.Y5AAAO7FE2PZ5BMYPCIDFQSHNJ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/42','v2.E3ZYB2GCH2HHDAKQR2DIC7FKG2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/43','v2.REYR64HIZXES6KTVLEVEIQUSMJ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/44','v2.VB4732NAMU36SHC6QR3K2JTPCH+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/45','v2.HIBU7LDTVMTTF7IERXU6TCCK4A+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/46','v2.NPGCSCHHYZNY4UX42HZVVA2F5O+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/47','v2.SJO37ULURM2AYMAKDVTJJX2AMH+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/48','v2.PXYVQ6L6TPFMPEFA4SZUGJHEKZ+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/49','v2.SZU74YHU33PZHYDZVI5A2OHVTM+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/5','v2.62PM4KUSNO3S4AZTD46JNOJ3FL+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/50','v2.OK3YODEP4V6CE2CCV4SH6IK4S5+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/51','v2.PY4Q72JSSSDTQQEDCATQBH3MO5+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/52','v2.LVMWJLG3EEJGSIFQVN2C3DCMYT+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/53','v2.QXZU4WCRPFULWYQPSM6RCSTD5E+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/54','v2.56SDKVNIILGNRNOPVT5WMFJ2Z4+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/55','v2.27G3R4VZVHMIEMSADMWGD7RIFN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/56','v2.ZECGB3N663ZUPJTGLVF7MTUGQN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/57','v2.LY6YSEFNTH45GP7ZLSMBTXX7R5+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/58','v2.UVD5SOR2ELHGQVKQSZUWTX6EBC+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/59','v2.LGAKSU7LVIY4UN77ESWIQ2WJQI+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/6','v2.EVEH3MAEZZY2OP62R4ISUQNRI6+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/60','v2.SGN55PTJH2PH562PZ4NVYWB4X3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/61','v2.ZBGDNFY657WQP44HEDMKWDKKN3+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/62','v2.7DDZIG4YSRMKDQLUI2NGSL5HEB+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/63','v2.K2DZ6SJIOQIB7W2D55MOT25PXK+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/7','v2.7RSQQTKQV5A6BUS54JYQWWNMOT+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/8','v2.67TUXZFYN3JHAKH4FS3FCAEIJH+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366),
('~fleet/publisher:mail/9','v2.ODC25JVP63MWTU5T5EDVNCGPRN+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230153008366);

INSERT INTO quorate_rwlocks VALUES
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~fleet/parcel','r','v2.OXU7OTMDUV7EFHCWDGGVANEWBR+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230152909900,0),
('~fleet/publisher:mail','r','v2.WFCFRDQT6P6X4NFWU6ZXKCYA2H+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230152909900,0),
('~fleet/order','r','v2.BNCLQLXNM3BOY43IZ2M3A5SE5U+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230152909431,0),
('~fleet/ledger','r','v2.QSV6T67L3J4U637YBVFCAGLV52+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230152909657,0),
('~fleet/pallet','r','v2.CGOB7WZB6E73P5ATJXX44LANG2+1yrulrfoqpc4r~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230152924860,0);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',34);

CREATE INDEX quorate_executions_definition_list ON executions(definition_id,quorate_list,id);

CREATE INDEX quorate_executions_moved ON executions(definition_id,quorate_list,quorate_moved,id);

CREATE INDEX quorate_labels_value ON quorate_labels(name,value,execution_id);

CREATE INDEX quorate_children_id ON quorate_children(child_id);

CREATE INDEX quorate_processed_at ON processed_events(quorate_at);

CREATE INDEX quorate_replies_expires ON quorate_replies(expires);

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

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
