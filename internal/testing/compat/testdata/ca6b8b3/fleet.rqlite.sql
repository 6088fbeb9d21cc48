-- Written at 2027-01-02T17:59:32Z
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
('done','order',2,'01a2d78e748baf6842880a10594e4a98','01a2d78e744528ed4eb0d03be86e7fa6',1798912767045989,1798912767115272,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912767.0357926,"finished_at":1798912767.1152015}'),
('failed','order',2,'01a2d78e756607baeb2c0a715f1c2cf0','01a2d78e74fea97f5b81300c6fa55cb2',1798912767230894,1798912767334841,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912767.230782,"finished_at":1798912767.3347895}'),
('timer','order',1,'01a2d78e777b703fb39ada43bb7a3a38','',1798912767867472,1798912767867472,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912767.8673308}'),
('far-timer','order',1,'01a2d78e77fa3b9da5dea87e1a1cd4bb','',1798912767994496,1798912767994496,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912767.9943237}'),
('mail','order',3,'01a2d78e79440a17784732fe3cad618f','01a2d78e790b5b5bf1998032288d7211',1798912768130553,1798912768324311,'DONE',3,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912768.1275113,"finished_at":1798912768.3242438}'),
('parent','order',2,'01a2d78e7a36647213ceb7c566132c03','01a2d78e79b423c12331c82e64b5d8d1',1798912768436700,1798912768436700,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"4d437256110d6bfa9ed707b571606aca":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"7ed21c250a43a633358b64f91689c7b3":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798912768.4364614}'),
('4d437256110d6bfa9ed707b571606aca','parcel',1,'01a2d78e79f84157a3d1d811f4fe1b34','',1798912768504716,1798912768504716,'DONE+',1,'["shipped","","parent"]','{"id":"4d437256110d6bfa9ed707b571606aca","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"4d437256110d6bfa9ed707b571606aca","deferred":[],"children":{},"invoke_seq":{},"created_at":1798912768.5045302,"finished_at":1798912768.5046327}'),
('retry','order',1,'01a2d78e7a8b8dc6e9558099675cafc6','',1798912768651821,1798912768651821,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912768.6516454}'),
('parked','order',1,'01a2d78e7b3ead6a6c2d66778dea364b','',1798912768830134,1798912768830134,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912768.82991}'),
('halted','ledger',2,'01a2d78e7c1971c8b7f04cecb00ee4f3','01a2d78e7ba8f11a957c0364bc2fc005',1798912768936701,1798912769049818,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2d78e7ba8e4a5f9244ad727de211d"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912768.9366314}'),
('suspended','order',2,'01a2d78e7cf40dbdc5b60d7d4111d183','01a2d78e7c491b9a1482e1b9bb2f9487',1798912769097954,1798912769268082,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912769.0977547}'),
('cancelled','order',1,'01a2d78e7ca6cd6038edf7fac94f5c1b','',1798912769190697,1798912769190697,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798912769.1905892}'),
('quorate/fleet','quorate/fleet',2,'01a2d78e82cb7fab2a8a2cb1a6088fc4','01a2d78e82642c3b1c22075b1472b8e7',1798912770660580,1798912770660580,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2027-01-02T17:59:29.190668263Z","handled":[{"kind":"open","key":"01a2d78e7c873ff8c9a64a1e919bca8f","due":"2027-01-02T17:59:29.159904Z","began":"2027-01-02T17:59:29.190605762Z","took_ns":54521}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2027-01-02T17:59:27.045952917Z","handled":[{"kind":"open","key":"01a2d78e6c0fdfa23b97f8b6a6ac992b","due":"2027-01-02T17:59:24.943948Z","began":"2027-01-02T17:59:27.03692434Z","took_ns":8989261}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2027-01-02T17:59:27.115233688Z","handled":[{"kind":"close","key":"01a2d78e6c997dc21b9c9f99acf96590","due":"2027-01-02T17:59:25.081419Z","began":"2027-01-02T17:59:27.115144139Z","took_ns":80795,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2027-01-02T17:59:27.230863983Z","handled":[{"kind":"open","key":"01a2d78e74d493773ea4245d247a41cd","due":"2027-01-02T17:59:27.188605Z","began":"2027-01-02T17:59:27.230796469Z","took_ns":58564}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2027-01-02T17:59:27.334815295Z","handled":[{"kind":"lose","key":"01a2d78e74fe2db4061af313adf27a96","due":"2027-01-02T17:59:27.230411Z","began":"2027-01-02T17:59:27.334747167Z","took_ns":61705}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2027-01-02T17:59:27.99446958Z","handled":[{"kind":"later","key":"01a2d78e77da39575ffc2f0d4974cf1b","due":"2027-01-02T17:59:27.962008Z","began":"2027-01-02T17:59:27.994336566Z","took_ns":127475,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-09T17:59:27.99436808Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2027-01-02T17:59:28.130514679Z","handled":[{"kind":"mail","key":"01a2d78e784e8b80c6c604d729b0a5a0","due":"2027-01-02T17:59:28.078465Z","began":"2027-01-02T17:59:28.127533428Z","took_ns":2959819,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2027-01-02T17:59:28.267010143Z","handled":[{"kind":"mail","key":"01a2d78e787919236ceb4d677a02903a","due":"2027-01-02T17:59:28.121591Z","began":"2027-01-02T17:59:28.26692601Z","took_ns":79082,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',2,'{"at":"2027-01-02T17:59:28.324277193Z","handled":[{"kind":"close","key":"01a2d78e78df4fa82d360c1b0a075fc8","due":"2027-01-02T17:59:28.223725Z","began":"2027-01-02T17:59:28.324111037Z","took_ns":156314,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2027-01-02T17:59:28.436667614Z","handled":[{"kind":"ship","key":"01a2d78e799c9994e9dffd7f7c69e3d0","due":"2027-01-02T17:59:28.412379Z","began":"2027-01-02T17:59:28.436477825Z","took_ns":160167,"effects":[{"verb":"spawned","definition":"parcel","id":"4d437256110d6bfa9ed707b571606aca"},{"verb":"spawned","definition":"pallet","id":"7ed21c250a43a633358b64f91689c7b3"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2027-01-02T17:59:28.566644396Z","handled":[{"kind":"child:parcel","key":"c00fc8f1a7022c017e6982707cb0ba6a","due":"2027-01-02T17:59:28.504648Z","began":"2027-01-02T17:59:28.564172267Z","took_ns":2430903}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2027-01-02T17:59:28.830106042Z","handled":[{"kind":"open","key":"01a2d78e7b31fbdadceb1410e0206c2f","due":"2027-01-02T17:59:28.817191Z","began":"2027-01-02T17:59:28.829999567Z","took_ns":96545}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2027-01-02T17:59:28.93601483Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2d78e7b3d53c63e819017798ac0df","failed":1,"error":"bank refuses","due":"2027-01-02T17:59:28.829556Z"}}','9b64b12d552b065111f37f7faf999b1b'),
('retry',0,'{"at":"2027-01-02T17:59:28.651762808Z","handled":[{"kind":"open","key":"01a2d78e7a610e3cca91163ad5d279ee","due":"2027-01-02T17:59:28.609559Z","began":"2027-01-02T17:59:28.651676454Z","took_ns":76433}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2027-01-02T17:59:29.097897239Z","handled":[{"kind":"open","key":"01a2d78e7c3833243d446c0fab152378","due":"2027-01-02T17:59:29.080573Z","began":"2027-01-02T17:59:29.097771005Z","took_ns":116862}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2027-01-02T17:59:27.86744259Z","handled":[{"kind":"soon","key":"01a2d78e75bb97c75cdf91d160246ac9","due":"2027-01-02T17:59:27.419571Z","began":"2027-01-02T17:59:27.867356272Z","took_ns":79211,"effects":[{"verb":"scheduled","name":"expire","due":"2027-01-02T18:00:27.867389038Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798912827868,'expire','{"id":"743c7a234155412867f203ac169f4817","kind":"timer:expire","created_time":"2027-01-02T17:59:27.867392239Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'order','far-timer',494660523814,4952512767995,'expire','{"id":"bb74624f9eef4dc285599a357fd8ecbb","kind":"timer:expire","created_time":"2027-01-02T17:59:27.994425178Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(11,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"590271b06d5d95b6d7ed6490e927ca2d","kind":"mail","created_time":"2027-01-02T17:59:28.130341412Z","received_time":null,"data":{"Log":["mail"]}}',1,1798912776490,0,'mail server down',0,0,0,0,0,'',300,'',0),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"2829d758f06d6f64e5856057ed1c1b26","kind":"mail","created_time":"2027-01-02T17:59:28.266974694Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'pallet','7ed21c250a43a633358b64f91689c7b3',514012027709,0,NULL,'{"id":"7ed21c250a43a633358b64f91689c7b3","kind":"start","created_time":"2027-01-02T17:59:28.436577427Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2027-01-02T17:59:28Z in process 25003 on vm,until=2027-01-02T18:01:29Z',0,0,0,0,0,'',0,'',0),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2d78e7a86d13aa97cb92a5a7bec88","kind":"charge","created_time":"2027-01-02T17:59:28.646258035Z","received_time":null,"data":{}}',1,1798912775876,0,'bank busy',0,0,0,0,0,'',25,'',0),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2d78e7ad1e74255644d35b2af96f6","kind":"close","created_time":"2027-01-02T17:59:28.72130463Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2d78e7b3d53c63e819017798ac0df","kind":"refund","created_time":"2027-01-02T17:59:28.829556393Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,'',25,'',1798912768952),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2d78e7ba8e4a5f9244ad727de211d","kind":"audit","created_time":"2027-01-02T17:59:28.93651041Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,'',25,'',1798912769081),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2d78e7be9be127d0c15ff402eca52","kind":"close","created_time":"2027-01-02T17:59:29.001510014Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2d78e7d2e1259b1ac0f7d7e00366e","kind":"close","created_time":"2027-01-02T17:59:29.326325621Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2d78e7d635ec5704f1db2641a8418","kind":"work","created_time":"2027-01-02T17:59:29.379397306Z","received_time":null,"data":{}}',0,0,0,'running since 2027-01-02T17:59:29Z in process 25003 on vm,until=2027-01-02T18:01:30Z',0,0,0,0,0,'',0,'',0),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2d78e7d7f377191820e92bca3a12b","kind":"close","created_time":"2027-01-02T17:59:29.407432953Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(32,'order','delayed',494660523801,1798912829459,NULL,'{"id":"01a2d78e7db249168cfa3985bd1eeedf","kind":"close","created_time":"2027-01-02T17:59:29.458445416Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2d78e7dd4f33f233303db8e8f8ff7","kind":"work","created_time":"2027-01-02T17:59:29.492792864Z","received_time":null,"data":{}}',0,0,0,'running since 2027-01-02T17:59:29Z in process 25003 on vm,until=2027-01-02T18:01:30Z',0,0,0,0,0,'',0,'',0),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2d78e81e2d308e54c1b1c6f645d3e","kind":"fleet:cancel","created_time":"2027-01-02T17:59:30.530052842Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('4d437256110d6bfa9ed707b571606aca','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('01a2d78e6c0fcd51e026041a03ea5664bc75'),
('01a2d78e6c0fcd51e0260f14a43052c3ede6'),
('01a2d78e6c0fcd51e0260f1fdbee0d65cb7a'),
('01a2d78e6c0fcd51e02614d862e3bba6eb1b'),
('01a2d78e6c0fcd51e0262209f4afb1b0e627'),
('01a2d78e6c0fcd51e0262ef519600b4c7a7f'),
('01a2d78e6c0fcd51e02632ac1064df12cac3'),
('01a2d78e6c0fcd51e0263354cd121cd89dc1'),
('01a2d78e6c0fcd51e0264d91e587263bbd7f'),
('01a2d78e6c0fcd51e0264da4fbc4b1156549'),
('01a2d78e6c0fcd51e0264e0b18080e32b41c'),
('01a2d78e6c0fcd51e0267b72c754af64ccb6'),
('01a2d78e6c0fcd51e0268035021fe0a61e75'),
('01a2d78e6c0fcd51e02681b1c4b5c661cea5'),
('01a2d78e6c0fcd51e02682544edecbed8bf2'),
('01a2d78e6c0fcd51e026869e8f08f238aca1'),
('01a2d78e6c0fcd51e0268e074eb765667fd2'),
('01a2d78e6c0fcd51e0269b484238580681d4'),
('01a2d78e6c0fcd51e0269c82c749c48108b0'),
('01a2d78e6c0fcd51e026b02b264c70c1e93d'),
('01a2d78e6c0fcd51e026c43ad45d88f7cce0'),
('01a2d78e6c0fcd51e026c50709545c2b188b'),
('01a2d78e6c0fcd51e026cfda4e73ea79f464'),
('01a2d78e6c0fcd51e026d136ff205d7d58a0'),
('01a2d78e6c0fcd51e026ed60144feaf61138'),
('~00016656/40aa95b2e7c213f183952c9e493f520c'),
('~00016657/40aa95b2e7c213f183952c9e493f520c'),
('~00016657/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('store 01a2d78e6db22779e29b236ad30ae177',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/ledger/0','v2.00000000000000000000000015/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/1','v2.00000000000000000000000036/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/10','v2.00000000000000000000000030/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/11','v2.00000000000000000000000042/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/12','v2.00000000000000000000000019/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/13','v2.00000000000000000000000064/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/14','v2.00000000000000000000000031/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/15','v2.00000000000000000000000035/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/16','v2.00000000000000000000000040/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/17','v2.00000000000000000000000001/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/18','v2.00000000000000000000000059/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/19','v2.00000000000000000000000049/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/2','v2.00000000000000000000000034/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/20','v2.00000000000000000000000016/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/21','v2.00000000000000000000000050/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/22','v2.00000000000000000000000060/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/23','v2.00000000000000000000000004/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/24','v2.00000000000000000000000061/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/25','v2.00000000000000000000000002/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/26','v2.00000000000000000000000027/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/27','v2.00000000000000000000000013/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/28','v2.00000000000000000000000041/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/29','v2.00000000000000000000000008/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/3','v2.00000000000000000000000056/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/30','v2.00000000000000000000000048/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/31','v2.00000000000000000000000039/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/32','v2.00000000000000000000000055/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/33','v2.00000000000000000000000038/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/34','v2.00000000000000000000000012/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/35','v2.00000000000000000000000029/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/36','v2.00000000000000000000000033/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/37','v2.00000000000000000000000011/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/38','v2.00000000000000000000000052/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/39','v2.00000000000000000000000025/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/4','v2.00000000000000000000000037/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/40','v2.00000000000000000000000005/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/41','v2.00000000000000000000000043/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/42','v2.00000000000000000000000018/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/43','v2.00000000000000000000000032/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/44','v2.00000000000000000000000054/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/45','v2.00000000000000000000000017/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/46','v2.00000000000000000000000044/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/47','v2.00000000000000000000000047/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/48','v2.00000000000000000000000007/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/49','v2.00000000000000000000000026/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/5','v2.00000000000000000000000063/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/50','v2.00000000000000000000000024/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/51','v2.00000000000000000000000058/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/52','v2.00000000000000000000000028/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/53','v2.00000000000000000000000014/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/54','v2.00000000000000000000000045/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/55','v2.00000000000000000000000046/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/56','v2.00000000000000000000000022/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/57','v2.00000000000000000000000010/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/58','v2.00000000000000000000000051/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/59','v2.00000000000000000000000053/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/6','v2.00000000000000000000000009/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/60','v2.00000000000000000000000006/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/61','v2.00000000000000000000000023/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/62','v2.00000000000000000000000057/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/63','v2.00000000000000000000000021/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/7','v2.00000000000000000000000003/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/8','v2.00000000000000000000000062/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/9','v2.00000000000000000000000020/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/0','v2.00000000000000000000000126/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/1','v2.00000000000000000000000153/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/10','v2.00000000000000000000000134/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/11','v2.00000000000000000000000143/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/12','v2.00000000000000000000000112/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/13','v2.00000000000000000000000155/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/14','v2.00000000000000000000000149/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/15','v2.00000000000000000000000156/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/16','v2.00000000000000000000000144/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/17','v2.00000000000000000000000138/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/18','v2.00000000000000000000000114/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/19','v2.00000000000000000000000132/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/2','v2.00000000000000000000000117/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/20','v2.00000000000000000000000113/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/21','v2.00000000000000000000000154/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/22','v2.00000000000000000000000115/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/23','v2.00000000000000000000000111/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/24','v2.00000000000000000000000145/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/25','v2.00000000000000000000000122/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/26','v2.00000000000000000000000158/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/27','v2.00000000000000000000000136/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/28','v2.00000000000000000000000137/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/29','v2.00000000000000000000000164/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/3','v2.00000000000000000000000157/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/30','v2.00000000000000000000000150/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/31','v2.00000000000000000000000166/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/32','v2.00000000000000000000000123/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/33','v2.00000000000000000000000116/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/34','v2.00000000000000000000000167/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/35','v2.00000000000000000000000109/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/36','v2.00000000000000000000000119/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/37','v2.00000000000000000000000147/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/38','v2.00000000000000000000000108/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/39','v2.00000000000000000000000124/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/4','v2.00000000000000000000000148/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/40','v2.00000000000000000000000107/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/41','v2.00000000000000000000000121/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/42','v2.00000000000000000000000168/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/43','v2.00000000000000000000000159/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/44','v2.00000000000000000000000160/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/45','v2.00000000000000000000000151/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/46','v2.00000000000000000000000135/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/47','v2.00000000000000000000000127/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/48','v2.00000000000000000000000130/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/49','v2.00000000000000000000000162/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/5','v2.00000000000000000000000161/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/50','v2.00000000000000000000000120/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/51','v2.00000000000000000000000140/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/52','v2.00000000000000000000000141/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/53','v2.00000000000000000000000110/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/54','v2.00000000000000000000000128/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/55','v2.00000000000000000000000152/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/56','v2.00000000000000000000000118/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/57','v2.00000000000000000000000139/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/58','v2.00000000000000000000000165/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/59','v2.00000000000000000000000169/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/6','v2.00000000000000000000000170/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/60','v2.00000000000000000000000125/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/61','v2.00000000000000000000000146/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/62','v2.00000000000000000000000142/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/63','v2.00000000000000000000000131/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/7','v2.00000000000000000000000163/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/8','v2.00000000000000000000000133/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/9','v2.00000000000000000000000129/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/0','v2.00000000000000000000000178/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.00000000000000000000000183/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.00000000000000000000000201/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.00000000000000000000000181/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.00000000000000000000000220/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.00000000000000000000000216/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.00000000000000000000000174/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.00000000000000000000000198/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.00000000000000000000000218/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.00000000000000000000000177/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.00000000000000000000000190/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.00000000000000000000000188/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.00000000000000000000000179/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.00000000000000000000000225/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.00000000000000000000000182/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.00000000000000000000000180/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.00000000000000000000000233/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.00000000000000000000000223/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.00000000000000000000000221/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.00000000000000000000000234/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.00000000000000000000000207/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.00000000000000000000000227/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.00000000000000000000000186/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.00000000000000000000000175/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.00000000000000000000000176/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.00000000000000000000000202/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.00000000000000000000000210/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.00000000000000000000000199/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.00000000000000000000000224/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.00000000000000000000000232/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.00000000000000000000000215/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.00000000000000000000000172/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.00000000000000000000000187/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.00000000000000000000000212/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.00000000000000000000000226/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.00000000000000000000000211/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.00000000000000000000000192/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.00000000000000000000000197/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.00000000000000000000000222/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.00000000000000000000000213/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.00000000000000000000000229/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.00000000000000000000000185/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.00000000000000000000000214/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.00000000000000000000000191/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.00000000000000000000000184/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.00000000000000000000000230/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.00000000000000000000000231/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.00000000000000000000000228/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.00000000000000000000000196/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.00000000000000000000000173/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.00000000000000000000000217/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.00000000000000000000000219/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.00000000000000000000000189/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.00000000000000000000000194/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.00000000000000000000000200/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.00000000000000000000000193/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.00000000000000000000000208/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.00000000000000000000000209/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.00000000000000000000000203/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.00000000000000000000000195/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.00000000000000000000000206/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.00000000000000000000000204/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.00000000000000000000000205/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.00000000000000000000000171/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.00000000000000000000000293/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.00000000000000000000000272/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.00000000000000000000000286/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.00000000000000000000000279/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.00000000000000000000000268/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.00000000000000000000000267/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.00000000000000000000000260/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.00000000000000000000000284/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.00000000000000000000000290/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.00000000000000000000000240/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.00000000000000000000000249/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.00000000000000000000000263/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.00000000000000000000000244/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.00000000000000000000000251/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.00000000000000000000000269/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.00000000000000000000000241/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.00000000000000000000000262/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.00000000000000000000000283/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.00000000000000000000000238/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.00000000000000000000000261/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.00000000000000000000000266/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.00000000000000000000000288/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.00000000000000000000000277/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.00000000000000000000000273/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.00000000000000000000000295/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.00000000000000000000000242/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.00000000000000000000000276/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.00000000000000000000000294/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.00000000000000000000000285/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.00000000000000000000000270/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.00000000000000000000000289/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.00000000000000000000000255/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.00000000000000000000000239/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.00000000000000000000000296/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.00000000000000000000000264/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.00000000000000000000000287/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.00000000000000000000000298/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.00000000000000000000000297/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.00000000000000000000000291/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.00000000000000000000000278/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.00000000000000000000000258/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.00000000000000000000000254/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.00000000000000000000000275/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.00000000000000000000000243/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.00000000000000000000000259/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.00000000000000000000000271/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.00000000000000000000000247/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.00000000000000000000000257/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.00000000000000000000000280/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.00000000000000000000000292/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.00000000000000000000000253/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.00000000000000000000000245/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.00000000000000000000000265/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.00000000000000000000000250/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.00000000000000000000000248/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.00000000000000000000000274/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.00000000000000000000000235/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.00000000000000000000000282/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.00000000000000000000000252/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.00000000000000000000000236/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.00000000000000000000000281/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.00000000000000000000000256/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.00000000000000000000000237/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.00000000000000000000000246/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/0','v2.00000000000000000000000098/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/1','v2.00000000000000000000000102/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/10','v2.00000000000000000000000305/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/11','v2.00000000000000000000000101/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/12','v2.00000000000000000000000093/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/13','v2.00000000000000000000000083/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/14','v2.00000000000000000000000067/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/15','v2.00000000000000000000000074/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/16','v2.00000000000000000000000069/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/17','v2.00000000000000000000000077/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/18','v2.00000000000000000000000090/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/19','v2.00000000000000000000000092/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/2','v2.00000000000000000000000095/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/20','v2.00000000000000000000000104/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/21','v2.00000000000000000000000073/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/22','v2.00000000000000000000000317/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/23','v2.00000000000000000000000309/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/24','v2.00000000000000000000000088/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/25','v2.00000000000000000000000086/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/26','v2.00000000000000000000000099/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/27','v2.00000000000000000000000089/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/28','v2.00000000000000000000000076/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/29','v2.00000000000000000000000065/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/3','v2.00000000000000000000000080/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/30','v2.00000000000000000000000079/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/31','v2.00000000000000000000000319/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/32','v2.00000000000000000000000300/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/33','v2.00000000000000000000000085/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/34','v2.00000000000000000000000302/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/35','v2.00000000000000000000000084/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/36','v2.00000000000000000000000087/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/37','v2.00000000000000000000000106/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/38','v2.00000000000000000000000097/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/39','v2.00000000000000000000000314/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/4','v2.00000000000000000000000310/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/40','v2.00000000000000000000000311/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/41','v2.00000000000000000000000072/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/42','v2.00000000000000000000000306/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/43','v2.00000000000000000000000299/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/44','v2.00000000000000000000000100/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/45','v2.00000000000000000000000075/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/46','v2.00000000000000000000000313/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/47','v2.00000000000000000000000103/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/48','v2.00000000000000000000000320/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/49','v2.00000000000000000000000312/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/5','v2.00000000000000000000000066/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/50','v2.00000000000000000000000301/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/51','v2.00000000000000000000000094/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/52','v2.00000000000000000000000078/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/53','v2.00000000000000000000000071/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/54','v2.00000000000000000000000316/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/55','v2.00000000000000000000000308/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/56','v2.00000000000000000000000304/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/57','v2.00000000000000000000000307/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/58','v2.00000000000000000000000303/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/59','v2.00000000000000000000000068/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/6','v2.00000000000000000000000082/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/60','v2.00000000000000000000000315/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/61','v2.00000000000000000000000070/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/62','v2.00000000000000000000000105/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/63','v2.00000000000000000000000318/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/7','v2.00000000000000000000000091/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/8','v2.00000000000000000000000081/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/9','v2.00000000000000000000000096/v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131','',1,2,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.H67WDOCXND2AWIPN65CBGTSR5P+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',2,15000000,1798912785709733,0),
('~fleet/ledger','r','v2.OPFIDGPWGFQV3HBXBQ7ZMNTNFD+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',2,15000000,1798912785709733,0),
('~fleet/order','r','v2.7MT26PPZSF3JOP2NYP37OUYHQX+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',2,15000000,1798912785709733,0),
('~fleet/pallet','r','v2.S64LYTLM22M3XPCE7NAJAPJBNH+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',2,15000000,1798912785709733,0),
('~fleet/parcel','r','v2.EXH5YHDBTJNVFRAAGC6KHXNY5O+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',2,15000000,1798912785709733,0),
('~fleet/publisher:mail','r','v2.PYFIUIFVTXNS43ABYUP7WWKN7L+a-7-8-306tdl1gb3ver~vm:25003@ba04e16e09f4e9b6-7c1f28e7124a.25003.135131',2,15000000,1798912785709733,0);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',34);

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
