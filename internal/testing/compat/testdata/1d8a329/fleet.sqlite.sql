-- Written at 2026-12-26T21:15:13Z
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
('done','order',2,'01a2b43526632f31a786d8298d828cd8','01a2b43526329f5d25c7fd4c48ca5521',1798319711794375,1798319711843270,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319711.7899559,"finished_at":1798319711.842995}'),
('failed','order',2,'01a2b4352683c8c5771202efde5fe788','01a2b4352683f8c43810cda421c00bca',1798319711875232,1798319711875667,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319711.8751352,"finished_at":1798319711.8756423}'),
('timer','order',1,'01a2b43526a34b468351b7daaeacadd1','',1798319711907040,1798319711907040,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319711.9069202}'),
('far-timer','order',1,'01a2b43526c236fbe7d71671e963068d','',1798319711938869,1798319711938869,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319711.9383852}'),
('mail','order',2,'01a2b43526e39b66c59a992efe57f79a','01a2b43526de4085adce53980ed54bf1',1798319711966497,1798319711971425,'DONE',2,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319711.966403,"finished_at":1798319711.971386}'),
('parent','order',2,'01a2b435270716f11e81dfaeed7bbf6d','01a2b43526fde43f10a43c8970187c34',1798319711997539,1798319711997539,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"58c71475b6b9c9c899cfbdb029653b27":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"25e97b17ec6ce97fb3169811806b0b1c":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798319711.9972796}'),
('58c71475b6b9c9c899cfbdb029653b27','parcel',1,'01a2b4352706a182b34f9706da962ed6','',1798319712006629,1798319712006629,'DONE+',1,'["shipped","","parent"]','{"id":"58c71475b6b9c9c899cfbdb029653b27","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"58c71475b6b9c9c899cfbdb029653b27","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319712.0063417,"finished_at":1798319712.0064292}'),
('retry','order',1,'01a2b435271e3b29eae470214906d5e2','',1798319712030057,1798319712030057,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319712.0299654}'),
('parked','order',1,'01a2b435271f0c3d669a4b97b6ab7f58','',1798319712031902,1798319712031902,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319712.0318487}'),
('halted','ledger',2,'01a2b4352741c363bf9a9a3cc2cadf1b','01a2b435273d75978bc979a86e80fdfd',1798319712061437,1798319712065839,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2b435273dc5a60ea7a1f865a10746"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319712.0613632}'),
('suspended','order',2,'01a2b43527841c41c28692743b1ebaf3','01a2b435274b7c59168ebfc106ae69ce',1798319712075124,1798319712132904,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319712.075053}'),
('cancelled','order',1,'01a2b435276a436f1ac13886cb7a7ac2','',1798319712106302,1798319712106302,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319712.1061602}'),
('quorate/fleet','quorate/fleet',2,'01a2b4352c15e4f3dac9fc25e26dede9','01a2b4352bf2e847de2aeb8e6d493d4b',1798319713266243,1798319713266243,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-26T21:15:12.106274672Z","handled":[{"kind":"open","key":"01a2b43527656c0163dcd7130a5b6b80","due":"2026-12-26T21:15:12.10185Z","began":"2026-12-26T21:15:12.106174397Z","took_ns":95065}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-26T21:15:11.790067572Z","handled":[{"kind":"open","key":"01a2b435241a353365ae94a00d7dc502","due":"2026-12-26T21:15:11.25839Z","began":"2026-12-26T21:15:11.789991638Z","took_ns":70526}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-26T21:15:11.843235857Z","handled":[{"kind":"close","key":"01a2b435243a6f97a7adea068659abac","due":"2026-12-26T21:15:11.290049Z","began":"2026-12-26T21:15:11.842957389Z","took_ns":54317,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-26T21:15:11.875188249Z","handled":[{"kind":"open","key":"01a2b435267a541f434ca843d3d6b5f3","due":"2026-12-26T21:15:11.866527Z","began":"2026-12-26T21:15:11.875147677Z","took_ns":35392}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-26T21:15:11.875653751Z","handled":[{"kind":"lose","key":"01a2b435268234b7758a3895b69f3ed5","due":"2026-12-26T21:15:11.874762Z","began":"2026-12-26T21:15:11.875622749Z","took_ns":27939}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-26T21:15:11.938491358Z","handled":[{"kind":"later","key":"01a2b43526be4d8ea5f677e029d257b0","due":"2026-12-26T21:15:11.934173Z","began":"2026-12-26T21:15:11.938402566Z","took_ns":83387,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-02T21:15:11.93845258Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-26T21:15:11.966470905Z","handled":[{"kind":"mail","key":"01a2b43526dd669f4079e22cdc7dae2a","due":"2026-12-26T21:15:11.965108Z","began":"2026-12-26T21:15:11.966416363Z","took_ns":49640,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2026-12-26T21:15:11.971395009Z","handled":[{"kind":"mail","key":"01a2b43526e0fd408f4584cc9f6abee4","due":"2026-12-26T21:15:11.968632Z","began":"2026-12-26T21:15:11.971307305Z","took_ns":67307,"effects":[{"verb":"published","name":"mail"}]},{"kind":"close","key":"01a2b43526e29136069ee3d4e816768a","due":"2026-12-26T21:15:11.970456Z","began":"2026-12-26T21:15:11.971376847Z","took_ns":13976,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-26T21:15:11.997509554Z","handled":[{"kind":"ship","key":"01a2b43526fc9b1648dfc79788632443","due":"2026-12-26T21:15:11.99672Z","began":"2026-12-26T21:15:11.997295992Z","took_ns":189214,"effects":[{"verb":"spawned","definition":"parcel","id":"58c71475b6b9c9c899cfbdb029653b27"},{"verb":"spawned","definition":"pallet","id":"25e97b17ec6ce97fb3169811806b0b1c"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-26T21:15:12.007263053Z","handled":[{"kind":"child:parcel","key":"ca7758f790d1863676ffefd75b0c9885","due":"2026-12-26T21:15:12.006439Z","began":"2026-12-26T21:15:12.007122581Z","took_ns":123155}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-26T21:15:12.031881657Z","handled":[{"kind":"open","key":"01a2b435271fa5be37907ee8e7913616","due":"2026-12-26T21:15:12.031175Z","began":"2026-12-26T21:15:12.031855992Z","took_ns":21655}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-26T21:15:12.044546099Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2b435271fab1b791d861a0a6ba759","failed":1,"error":"bank refuses","due":"2026-12-26T21:15:12.031369Z"}}','c0131f4604db942f6283bd698be1cc27'),
('retry',0,'{"at":"2026-12-26T21:15:12.030031719Z","handled":[{"kind":"open","key":"01a2b43527171f9e28bc28bd2c72ac37","due":"2026-12-26T21:15:12.023888Z","began":"2026-12-26T21:15:12.02997852Z","took_ns":47977}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-26T21:15:12.075102742Z","handled":[{"kind":"open","key":"01a2b435274a262af1f363ba9bdfde6d","due":"2026-12-26T21:15:12.074694Z","began":"2026-12-26T21:15:12.075066806Z","took_ns":30995}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-26T21:15:11.907001447Z","handled":[{"kind":"soon","key":"01a2b43526a15ceb5a48b8d2b5ceaff4","due":"2026-12-26T21:15:11.905917Z","began":"2026-12-26T21:15:11.906933845Z","took_ns":63088,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-26T21:16:11.906954092Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798319771907,'expire','{"id":"ffc3b3df738553a63bd6c2239b954d92","kind":"timer:expire","created_time":"2026-12-26T21:15:11.906974306Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'order','far-timer',494660523814,4951919711939,'expire','{"id":"172d4585f4084b5f98de55140f8296cf","kind":"timer:expire","created_time":"2026-12-26T21:15:11.938459025Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(12,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"a77013846d1b60ba5c5214c054a37bcf","kind":"mail","created_time":"2026-12-26T21:15:11.96643916Z","received_time":null,"data":{"Log":["mail"]}}',1,1798319721070,0,'mail server down',0,0,0,0,0,''),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"e5ea05e08814da558a4b14c8cea2baa4","kind":"mail","created_time":"2026-12-26T21:15:11.971335787Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL),
(16,'pallet','25e97b17ec6ce97fb3169811806b0b1c',514012027694,0,NULL,'{"id":"25e97b17ec6ce97fb3169811806b0b1c","kind":"start","created_time":"2026-12-26T21:15:11.997374503Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-26T21:15:12Z in process 2038 on vm,until=2026-12-26T21:17:13Z',0,0,0,0,0,''),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2b435271881e11ceda9b4967acb9d","kind":"charge","created_time":"2026-12-26T21:15:12.024345271Z","received_time":null,"data":{}}',1,1798319717676,0,'bank busy',0,0,0,0,0,''),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2b435271e57cae84e07db82bb3d4f","kind":"close","created_time":"2026-12-26T21:15:12.030826398Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2b435271fab1b791d861a0a6ba759","kind":"refund","created_time":"2026-12-26T21:15:12.031369932Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,''),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2b435273dc5a60ea7a1f865a10746","kind":"audit","created_time":"2026-12-26T21:15:12.061114741Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,''),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2b43527406f0f1f61672d41a67710","kind":"close","created_time":"2026-12-26T21:15:12.064806621Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2b435278764166dcaf10fa8379669","kind":"close","created_time":"2026-12-26T21:15:12.135298281Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2b4352787db84f14e0769d296b01f","kind":"work","created_time":"2026-12-26T21:15:12.135602171Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-26T21:15:12Z in process 2038 on vm,until=2026-12-26T21:17:13Z',0,0,0,0,0,''),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2b435278722c1670150db26421686","kind":"close","created_time":"2026-12-26T21:15:12.13577763Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(32,'order','delayed',494660523801,1798319772136,NULL,'{"id":"01a2b4352787f43c45dcea81b3877933","kind":"close","created_time":"2026-12-26T21:15:12.135968091Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2b435279ae80eac23af64717c006a","kind":"work","created_time":"2026-12-26T21:15:12.15497063Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-26T21:15:12Z in process 2038 on vm,until=2026-12-26T21:17:13Z',0,0,0,0,0,''),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2b4352b91304f7354c5933090b66e","kind":"fleet:cancel","created_time":"2026-12-26T21:15:13.169821512Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('58c71475b6b9c9c899cfbdb029653b27','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('~00016651/40aa95b2e7c213f183952c9e493f520c'),
('~00016652/40aa95b2e7c213f183952c9e493f520c'),
('~00016652/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/parcel/63','v2.A2MBP7S7LP4ICRRE3YB2CZRCED/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726379918),
('~fleet/ledger/15','v2.WOTHRDJDRIYA4YHZ6L7EQLUU6C/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726391154),
('~fleet/ledger/42','v2.TFPD5LWQZCCAUAKKMMXQMQWHFG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726400756),
('~fleet/ledger/60','v2.3JF2XJXTYV2W5O3SHNKQXBZ4XI/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726405198),
('~fleet/parcel/21','v2.NYW3XKWENUEXW6BWTC3R5EJJXM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726405407),
('~fleet/parcel/50','v2.L3X57W3EUEM5ILTXVENGB3FIVW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726428780),
('~fleet/parcel/43','v2.UZIEUMLYUZB6VF4D6NOAI3PJWE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726429046),
('~fleet/parcel/14','v2.GWPYO3GDJFJ54PRT3XDKEVP43H/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726429167),
('~fleet/parcel/53','v2.DTK5ODJAYEM3TW24OH2CVJXBP3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726429320),
('~fleet/parcel/52','v2.Y6JOHQV3RBYVUPOQBYVVALXFU7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726429428),
('~fleet/publisher:mail/11','v2.V4PRMG3JIEV27YL7PSHY2IR4O3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726430029),
('~fleet/order/43','v2.LQQXR2LZVW6GP4J4ZAYVZF7YUQ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726440231),
('~fleet/ledger/39','v2.CJEZD7S7UX4457AW5I3F4HNOZ3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726440403),
('~fleet/ledger/18','v2.Y62575ZYGX2ZZHQAQNYULQFVYB/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726440517),
('~fleet/ledger/6','v2.2GJKZAI3KDCOO2AZRNVSXC2QBF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726440638),
('~fleet/ledger/28','v2.BNXFM5WMF7LSBYUAH3LGMDTAIP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726440782),
('~fleet/ledger/45','v2.ONPC37UP6SRYDDKTU6NWPZA5K4/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726440885),
('~fleet/ledger/36','v2.OAHRQOMRG5B3BRUENNIXDIIMWV/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726441026),
('~fleet/ledger/16','v2.AHGZ64HL4IY2EHSIEPR3ZDZ4YR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726441143),
('~fleet/ledger/40','v2.L3EBD4M4GLU3DPAS63JEHRJ2XJ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726441285),
('~fleet/ledger/50','v2.OYXLASYU2PWYQGBO4NGOH5OIJP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726441400),
('~fleet/ledger/27','v2.FMQAIVMCEMLZ2PI7DHH5GILGOJ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726441507),
('~fleet/parcel/32','v2.L33YFAFXGYSO6UO26R3ETEO2KM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726446268),
('~fleet/parcel/45','v2.LNGTKQXOROZRAQFONRHZS5GOSU/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726446529),
('~fleet/parcel/56','v2.FNVNXRAQTEC5JIFY4T66QL4LKT/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726446700),
('~fleet/parcel/3','v2.GGTFJ7TSL5O4IZ4SJBWPX7OLAF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726446854),
('~fleet/parcel/38','v2.MGIFQUCEEYACHU3CYCEGY7AMPE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726446959),
('~fleet/parcel/49','v2.WFQ2UJ6VCI5L5LBCAXMDGZNA35/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726447095),
('~fleet/parcel/13','v2.7ZTVXWQ4MZX3IECDUJKCK2KRAN/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726447227),
('~fleet/parcel/6','v2.MTSXQL6B2PRKJXE4DJSN6KIXBJ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726447350),
('~fleet/parcel/36','v2.7Z574AX3MIUF3GUMQY3V6U2BMH/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726447467),
('~fleet/parcel/30','v2.GGUDG3IZL2XQVGEGVXLGTQTTAK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726447600),
('~fleet/parcel/35','v2.NSJNLRJ642K26S7JMVY565LE2H/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726447746),
('~fleet/parcel/48','v2.TQYJ7FO3BL2X55DD7VUIXGPOPX/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726447860),
('~fleet/parcel/60','v2.OH7F7Q4UPHIIPGZLHPX52NKNYU/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726447981),
('~fleet/parcel/40','v2.GBDGD7DX3IWMT7IT22JVFMXMVC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726448102),
('~fleet/parcel/57','v2.4TTY6GBHQEJHIHTWX4OTOP5FLP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726448226),
('~fleet/parcel/37','v2.XA447YHZRHQVTW22HPLRCKMYUT/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726448334),
('~fleet/parcel/15','v2.RGD7HCF7AE3TU7M3ADTTOSK6NW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726448458),
('~fleet/parcel/42','v2.MNFX3DDO2CGFBH64Z72XRBVMCC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726448577),
('~fleet/parcel/47','v2.XEQ2KP6AEDGGAOL6EV6EB4N2NU/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726448731),
('~fleet/parcel/29','v2.YF2625VCXXMKY5UMUMOJPGAU22/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726448838),
('~fleet/parcel/23','v2.EVRNO2VCXLJ6JR5MPSHNCFP7ZU/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726448968),
('~fleet/parcel/1','v2.IAYNSD4UJZUGL3E2WUYHFAUM2I/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726449070),
('~fleet/parcel/19','v2.JLVZVPUNV2IYUW4A2JEYWXN4JI/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726449194),
('~fleet/parcel/31','v2.BHQ4MLEHN3R7GDY63UIAKO6J2U/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726449327),
('~fleet/parcel/62','v2.IRFVOVYQBKJ5EYAVT75G2QTFBA/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726449428),
('~fleet/parcel/51','v2.QGDTFJQNODVVFBDV6JF75RBEY2/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726449539),
('~fleet/ledger/0','v2.6VRAM2CTJKTAQGGATDTPFQ67I7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/1','v2.LQBRQFVHXNOE5JQAVQGHF6VHOA/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/10','v2.J5MZH2LEK4ESW53OPG2ANJN33R/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/11','v2.JPFIOUFQWKKSMR2YWHEXGM4CV3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/12','v2.L3E5NTSINBB67NL3FS6JS6GCFR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/13','v2.HUM6CCGQVT6LLTY4FAGYKGCRPR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/14','v2.KN5QLC53O3LZNEVK4XLRKDZ3W7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/17','v2.4YFIDLIMFS7AURSB3B5IA5IBB7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/19','v2.HPEDVWWB7UDE4SHJXZYZE4EIML/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/2','v2.XODOTBY44J4BIV22ARG7X6TPLB/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/20','v2.YVVS3JA6ZZGTYGJY5MHRZY7KHZ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/21','v2.5MZEY4XBJTTA3EFF66UYIUZHPY/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/22','v2.S6L7CNPRRAZSXTP2UOJZAZ2D5T/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/23','v2.TNE3JTZ2HBL66V67IKGA2UFEIL/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/24','v2.ODC3TT5EQ4JWAQOSLJG7N6JAHA/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/25','v2.RSOVKY2HX3YSZC5GE5HD655E7E/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/26','v2.YRQHYNBPFJDZQH7LICCTWAG2DW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/29','v2.5TFCIW4UFJGBBXJXCLTIEVYJ6Z/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/3','v2.L7RACNYA6JQGJHJDPJVJ3KGVB7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/30','v2.IVZKJRPO72PQ7AU6ZHLREKWHNR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/31','v2.7E25JPZIXMA3JPUDZ6ZURFP46Q/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/32','v2.23PHUPMHWYEMCXW3736MQ5N7RJ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/33','v2.BICHT3F4JQZ75WXJCAXRST3HCD/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/34','v2.UHYYRMFP7KSPTSYYGFZJZCKLMC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/35','v2.G35552QNFQOCS3APWS627DNBMC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/37','v2.ZDJEVWNOVT5HPA7BKH5XUTQ4AM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/38','v2.SKGABKIBKG37PMG2X5N76XFGZR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/4','v2.NPAELN3BIIIKMDPLPXOG5VS2OL/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/41','v2.6OAZXETXGTCL2VXST52RGZKJP3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/43','v2.JP7FSD3ET2CJZJCMSYJ4CA6XTY/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/44','v2.URAZ4MMA2DVHCTEPKB3RXSAQV6/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/46','v2.N3OR2TBYDUXBL6YOGGUNTMLJRN/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/47','v2.L72IESVFX7VBTRACNNL52YGTYS/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/48','v2.K5SWREMGGXK765HHMA7U3LSTJK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/49','v2.YRTGGBX374BD5S667GWTU5AH76/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/5','v2.LOVOVX2Q22TPYCEPMCI4MPRKDD/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/51','v2.5EGLCQYOKCEC67H2E5GSK7YTLR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/52','v2.ZV5CVWXSW4RRKDHAR6BLCHK2LP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/53','v2.7MQ2OBBN7Q32RI6BQ7L6UO4O2I/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/54','v2.QAHEYTUU2XNYCKAUFRX6NMFSEG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/55','v2.6DSHDYQKJZ5RZ2YQKDNPCX47KM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/56','v2.TXWB7HSQ765RJCK3QQ4MFKCVEI/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/57','v2.DYH5IB73C6DXO3R3URC6WW3SZ5/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/58','v2.KUDHWACV4XRCB5ACZGQSWVZIYR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/59','v2.BAZN6V7GMSVRIZ7G7O5YNC6BX4/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/61','v2.3C73SOZ7NTQUDRQXAM5JPDZXCI/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/62','v2.PDYNFDH76HLTU4NH35NVVJMNXM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/63','v2.GTQPAF5IHR5KKY2E6REFFO7PVW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/7','v2.BSMRC35KP7OSSQYXETRL3YARQS/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/8','v2.S3NGPLEMRNUKINZSDQIFLXRKTN/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/ledger/9','v2.JZZN64CSFWVBRAH6YNGL3JJLOT/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/0','v2.NONQ4UPU5ZB6YC4PPRQ7K6IKMX/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/1','v2.MYRQJOFRBSKWKAPCQLVEASL6QV/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/10','v2.26H4HZO4AQW2JSY254INW6TH4Q/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/11','v2.KRK4M2YPTDOWY2PRMC5L6HC4GF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/12','v2.FQTWM7GDWXHQD57Z7MVVLA3F2C/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/13','v2.36F2IH6NKU3GWGSYQHFBXLUMN2/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/14','v2.I2EGLSAYUE4RYXHFZLLG7BB7AI/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/16','v2.VC6LTYHJL5GHWM7GFHFAW56IM4/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/17','v2.MB5IXGRFXU5IX7ETHYACZD3SAN/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/18','v2.5IOAQK4KZ4F5DAXFO2MOTHL5LV/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/19','v2.GVP73YWJQIWURPNWXMQNBKCX5K/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/2','v2.A2JWJQ253NK65MJNH73E3XGQD4/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/20','v2.3IL7W3D6V7UOVFM22RCFW3ZQDJ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/21','v2.WCF2EOMCDQA2FAJ6APXOFAUFYE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/22','v2.SHT5YXKBK2RUL6YJ4TTT3NA5WA/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/23','v2.DM2FPLFNYUP47V4MAZPF52QHUE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/24','v2.EI3A42S3JPRNLMTNFJPFUIWSPL/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/25','v2.3LJEXY3FGBI5PBNDWGMM3FMFQR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/26','v2.HYDIPVSPKQ236ENHAEPSWV23QE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/27','v2.6MOH2RCMN3A5CKDNVSCL6IKGJP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/28','v2.S4ZPRYLNC3JZIRHPL2JC6OXSXT/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/29','v2.YBR65UOMYFPLQAEQY5RDCRDJBS/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/3','v2.DV5YU67WAZFVJ7EGI5HTP3Y5ZO/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/30','v2.URCBIZYUPE2JRA6XOTFK5A7VHZ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/31','v2.BD2F3XZHGAZDG32EDFOBXDC5LC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/32','v2.UQBYOHRNSDHC422HLXXR7YB4V7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/33','v2.S3UAHT3P67KJWOXPQ37BD67JJK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/34','v2.POSYRCA7TOUNCKYCZTMCYVBJAF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/35','v2.RYHZRFZ3KT6ZSRCBBHW7DIZ2MZ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/36','v2.VQA5E5BLY5VIV7WJYWLRA6FSHM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/37','v2.3CJKRPRWSMLVZKIHHNZNN7H4T3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/38','v2.YN63NIYTN6JKIYGDUE36W57N6O/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/39','v2.KIO4MZD473332TW6DMP65JSEFR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/40','v2.GPYFLFFNBQGWO5CLAFQUTOSLON/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/41','v2.YKYCJ34X6QCM5UIG4ZZRG3B6SQ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/42','v2.FG36TVTRBWCIH6S6HJFVBP3A5I/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/43','v2.42RKZHISEGCYULZOPYEU34RYO2/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/44','v2.DKH3WQYVC5FOG64QJ242NDA7SH/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/45','v2.FUUIMFW7TXK4EMFXSAZQX2VEU7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/46','v2.4QKBLBVOYSIYNUTYHEHCLCEGBK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/47','v2.Z6JJFAETDZDRTXQGBBDCQRNFK3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/48','v2.MTKD45LHEOTZIYLNXIA427VVYL/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/49','v2.N2YAVRB2OOD2UY7NZEUGULTGVR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/5','v2.6MRR6MDFLMEYXCWUPNU4NHHDO4/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/50','v2.7EP2SJF4F3IYYQHAZQWWHO7DLI/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/51','v2.UJZXSRSGSDA4QO6WVWAQXHIJLI/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/52','v2.G7ZN2TUTLCTTO4X3PSKYDR3NA4/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/54','v2.5NK7LN2QQ6RGCEDPIIUJONNILK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/55','v2.IP4VLEDTOAITC6R7YYOKRZKN4B/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/56','v2.ZBKUSE6XSNKF32NVGKRQF6XT4H/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/57','v2.ZAMPOTVARQBZ2MIN2GCEHSIXOG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/58','v2.NCMMQWR3PGNYM5J6C3YV62OB4G/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/59','v2.64GBCM2LSJGLJJ3TVQNADMMZBH/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/6','v2.QHXO2FG62PND7APYBGVECNB2UP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/60','v2.XGSD7EQY2ZQZZGBKUWU6LXSTXI/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/61','v2.J6POQNTWD4S24XSCU57JG3N3X3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/62','v2.CLJIEMZN4FUPNMUMZU4TGZNHQF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/63','v2.6GCUZKYIGIRJCCP5VD3OQVKI2K/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/7','v2.5MD2KQ4XPTIXFTLHBBI6CB5Z2L/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/8','v2.GCNTQLGEH6OUVETPC2KH4N4YXD/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/pallet/9','v2.5LG2GFB7ZZPEG52AK4AZ4OQSTJ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726465199),
('~fleet/order/0','v2.QGO2473NFEJDYUETY5XU2CJ4LG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/1','v2.L53UN7PR5AN6AZBZSH2GXMFIOJ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/10','v2.XA4JP7ZXKC4JZI56YFFUEFL62U/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/11','v2.V7HN6YS763ZPASKW77BM7DPPZV/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/12','v2.26R5JFEPPYTTXQSNCMJFHXZXJH/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/13','v2.KX7PQTPIN2D5A7CWKDRGQ7MG3Z/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/14','v2.V3PSBSZ2MVCO2JON5DK3I5S3XE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/15','v2.XHOHYJA77DUBYMHL5ZLWTTO26B/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/16','v2.PLX53KMXWTNXA7PRDCGJQRE2LP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/17','v2.NJSHMA26ZJRVVUXNLMOLBTOPJL/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/18','v2.5ETBS2I3WYN5IWDPQDXY2UB7JE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/19','v2.MWBIJGNVME3GSV54GWIUWIWFCK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/2','v2.GSVEJNVI4DFQJVULH4MRIK3ZGG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/20','v2.U6WDBB5Y6GVUH3YESUT7VBC5MR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/21','v2.KEO6UEB5YVMWZXSY6VNYDFHOYF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/22','v2.6TQDOQTOX3LUWWT5VV6W54YUHE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/23','v2.C3NICSAQ6ZVN4Y2XZ5OLN2YULP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/24','v2.EZJMTTUIPBTGVXEUS6OPYF5SEF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/25','v2.RVAQNZEDNDTNQREYKNWNIK4CAA/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/26','v2.W6TP62P6OQYNHKR7AHGDSO2ZI3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/27','v2.FFC6PF63PMMFDH3Q4ZRI3PUJHY/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/28','v2.PJA7K4DM5GJOEQYND4NNX55MIA/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/29','v2.LVFM72SZ7MGY2VDULDXDRLSVQP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/3','v2.7R6GQHT4VCMMWZMJ4XCLGGGRNL/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/30','v2.I4AP3JXP7CCR5BFNOXZ2ZSINII/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/31','v2.W3IPWYODTX7DDHXZ4DMV2YBSCT/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/32','v2.MNHAUICSIUCOPOYQFT5VPQXIIX/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/33','v2.JEKQNK5EEJYNYEHGTYIKAUNXKM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/34','v2.UP2WMDJAO6RCHZU424XSOC6LHD/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/35','v2.GFW57VPTWFNPGNLZVF5IDXIYWO/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/36','v2.EOCU62ADRXHMCF3EQFRD7257KG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/37','v2.UEWQYLI2AC6DYJPQ3QCXXRGMGW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/38','v2.PBXN2URHDKGHW2Q3PWOWZVWPZ2/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/39','v2.LM57B7RT75DEBKNFT6L4KUMH4J/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/4','v2.O6YVYY3Y5U6US53QTMLTSYCGCY/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/40','v2.RZRFJG4I5UTLQYFOQDHUNLB2X6/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/41','v2.2QCLYZJRPBXDAXDLFVIDPFLUW2/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/42','v2.KWCOKPQPVMGICF2I7SHSU66VSM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/44','v2.K72RTCGXFPD6SKBZT4MR6LIHMW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/45','v2.WAYJ3LJ7DPNVRZL4YQ7RLDBVGD/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/46','v2.V2MKIRLOQYMWHQJ64DKJDL4J4J/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/47','v2.54AVC6RQOV26HBHMYC7VC53YLQ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/48','v2.IY6I6HQTAPLJIJEALAQWKAOD4T/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/49','v2.VRSWV2A6TX454JNKUD4ZS6RBM3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/5','v2.VNJJONVVEWY3DGWNPTYQRGZ5M4/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/50','v2.O3A3BAQCESP3CCG2DGYRU4C3TV/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/51','v2.SEVO4TTXOR7FOJWY63VILPEAIK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/52','v2.ITBBHVLY4ZNWTWOZ6FRSR53P5Q/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/53','v2.2VMDAAZZYGOUKNM5ONC43Y5C5Y/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/54','v2.Z47JBOSPFYKGO5AXLXWOSY62OW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/55','v2.FCVT3JW7ZCACGAJF36UFNHRUKK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/56','v2.RW7DV6RNDBHPKBCJ56XRNYLWCO/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/57','v2.VYZX3SV4PC4W3GAJIVE3LO5WUT/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/58','v2.F4NRS32IBVMK2HFQCWAEW3R3MA/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/59','v2.SETPNZTJAJATGCWXQKCCELALN6/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/6','v2.IATXRZ65JQGKXX3UYTA72HR6YB/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/60','v2.H7B7KFSYWX2NBR5PVUJGV5BZDD/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/61','v2.I7UQ7BR24YVHPDWRKC6ITB3ROK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/62','v2.B3Y5OD32GDBREU7NWE2EFK5ERR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/63','v2.57OGGIPVLNOLUWTPCMDXTHCBCM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/7','v2.SNG3P7UK422OF7AT2MS7CZBTH7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/8','v2.4YPVEEJZ5QVSHTFUTENVEVYKJZ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/order/9','v2.XPMN7L2GHZSH6NIRXS2ZEDWZTM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/pallet/15','v2.SAW56Z5IJ5QOQ67XEC6U22FHFK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/pallet/4','v2.KSGQ6RNMDSJBSU42XYX3X6F3RC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/pallet/53','v2.U66BJETXX2ANSXDASKJ3AYBFCG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/parcel/22','v2.4WZBVAKZNQPBPD75GFDE2CHZPK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/parcel/25','v2.H6QR6I7RLBSLSHYGKJ7LQKMWWN/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/parcel/33','v2.W6KSP3UUFIR75CGZPEZUTLOTU4/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/0','v2.KMPIU6F7QPQTPMZCTPDU42KO5Y/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/1','v2.QCL7JEBO7SKKR7KVD4WWIXW6AV/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/10','v2.5JZI3CKPH63CIHGBXQUIBV3ILE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/12','v2.QXQVGPX64EW354DZHE2ELRNDO3/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/13','v2.M7OR3Y6U6NGEG2YRXURTLO7LEX/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/14','v2.Z32AZF5RKWKUZZILML5KUA4DU5/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/15','v2.H65LPU23GARLGB6YNTFBDQLCKY/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/16','v2.WKWBCJEA5DQRYGJUD7VJYZKDCG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/17','v2.BVGRGR6VUWOPERJPXYYQ4XKB54/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/18','v2.6ULHREVJSEOL2M6VKVHMSQG42X/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/19','v2.G2YUIENFRJH2K5ARVFF7FQBFOT/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/2','v2.YW75RYNHPEG4ANBIXHWVXMSYML/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/20','v2.U4ZAXUKP5MC4RYX5S5BOMOPXFK/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/21','v2.TR65NLMCQ5B2WKGA4RWGPKG2FC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/22','v2.HZQYZCGTW6Z24DXCRJWBQOUFB2/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/23','v2.3I24I37MHOFNJGEXVBVZ7J5ZFV/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/24','v2.THCBV54XEZ75PCPCXSWIFWTMDI/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/25','v2.NKNZN7VVK7K5KKTW2YVBK2PMBN/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/26','v2.DILC6XVERLDODBG5RRLTYOBYFF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/27','v2.KMQA7AA7OUXBNQNFA5RMJJSKDG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/28','v2.ZS5H44GXBQDA2BX3KEFCLRXOMF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/29','v2.NAYDNJ7LOZHOIVXL7VTG66EIUW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/3','v2.DCFYOHZYG6M5DR7I76WDBB7IVC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/30','v2.ADXCCQ4Z3WQX4YYN5EKJ3I4G3C/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/31','v2.6PXT636ZSHIVEIJW5KAWLA4PFG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/32','v2.NPHGC6BSQVSYGCP6DLAUWALXGF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/33','v2.3UFQ336GPIYQ7NEUZDCCARGS5N/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/34','v2.P2BB7YOW75C65FFQGHQHXLJUCA/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/35','v2.KWODJS2DJQ7AO5X45E65TMKEEQ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/36','v2.ECOLOZSVRESJK5ML65CSGSADFG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/37','v2.RUMWM5HEBMRVQF6WO2NF6HR6IV/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/38','v2.5D7KO6Q7OLXKTP66FJZFVO4SGZ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/39','v2.4PKOZDPPKQ47FPFRQBMADBZRNW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/4','v2.7CBI2NIQDSI7M4WKMN5VNCTFAH/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/40','v2.5NANN7ZBLIKTDH66LOLMIFKXZL/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/41','v2.FVBI74OTPYMFWICQK4MHX5CMBB/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/42','v2.7OQNYOSXV4I3RYD54IBJRFLN2A/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/43','v2.MXZDOZ7WLFS5JK2MM5FHPDGD75/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/44','v2.E5C5KWT4PT37MKYIHFONKF6NHY/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/45','v2.FOU7HTZE5REVP2TJTVS2NRZXVD/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/46','v2.IGBI7EP76AW23NJRWW335X5OW5/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/47','v2.4GTGLCR7T5KEBHTGBPWSDXM6G7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/48','v2.IPNWZK3QZZDPTNPGSOPTG42OHJ/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/49','v2.GL5WKYV6ITCKEWG6Q6XT634CCL/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/5','v2.GR7R73MWQUCDKX3B6KIJ5RSVZN/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/50','v2.JQDXM2KDF4TLBCXYJZL4PAWPYM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/51','v2.BW6SH5MM7JRCBQ4V5V4SHRXLXH/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/52','v2.KXGGKIYWGA7RASSS2RW6TMV7EE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/53','v2.IPLC2PPJ5SLYEQFMYYRLLMG4JU/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/54','v2.BE7T2MVSUD5XFAB3K2BECPRUOM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/55','v2.EH5ITEL572FUOW3BIWIJFEBSCH/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/56','v2.B5TMWZAOSAC4UHO2NZD5HY5PXM/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/57','v2.TNKN6V6PGVLMYINEQYULSP6KCY/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/58','v2.2R35AVLZGXNIDYDWJZVR5BTXLG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/59','v2.ZI2IO5MHMXIYMWEBZTH4PWVP46/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/6','v2.RMNHC6PRKHR4Q7UMFYFFIT3YSC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/60','v2.SOK5OYMMALYTEN4DMWYJUHWD5V/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/61','v2.US2MZ53Q24QQA6DDH3EKQF3THC/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/62','v2.NSVLXV6ZE4D6RB43AJFQEXUQSB/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/63','v2.P6T6MSRE2HQ5LDEM6QR3HPV7YW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/7','v2.LZV3LYSOAD63X4LJ733DW6OZKS/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/8','v2.YJKR64B5SLBHP7U7U2T2ZZZPME/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/publisher:mail/9','v2.6BWZIJOKQWIXPB46ZFKAWI7DL4/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726557620),
('~fleet/parcel/9','v2.RNXRU3GPF5KZHWA4EU473U2QHF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726635813),
('~fleet/parcel/8','v2.WHGON5HT25LJVTDQ35FZBP3476/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636022),
('~fleet/parcel/12','v2.SHR4LJAFEZTOIK3L7BBIS6VEHL/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636123),
('~fleet/parcel/28','v2.QJBMFDTLS7EJMJ2JLI5EXQ4THG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636239),
('~fleet/parcel/24','v2.LAKZGNNV4N4LHI54BQZIKZ3WXB/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636316),
('~fleet/parcel/10','v2.NJSKTXZEFUJZRZ5LWDTWGAZIJY/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636386),
('~fleet/parcel/61','v2.NFL5XFREV3C72AVEGJIT7CAHB5/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636466),
('~fleet/parcel/26','v2.VTIBVWVTDP2SAQE2TO7CHZNAUR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636576),
('~fleet/parcel/5','v2.J6JNC5MXP6VF6DILO2F6IGUGMH/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636659),
('~fleet/parcel/54','v2.3EIG2ZWY4JAP3CET5REF4EK6JT/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636729),
('~fleet/parcel/58','v2.YFHTUROHPCFF26DRKYTJEQW7B6/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636796),
('~fleet/parcel/27','v2.IODXZ5SFUVZ6JN3TYNIIXM6UIB/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636882),
('~fleet/parcel/7','v2.JTBMDCCTSRGR5OK3FX6VNQS66D/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726636963),
('~fleet/parcel/0','v2.BNHVE4MDBRC7LDJDXHGOTWEJA7/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726637075),
('~fleet/parcel/41','v2.STZ5R4EQRCVWPBG7QXET5GBE2W/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726637154),
('~fleet/parcel/46','v2.XUIJJ65AKNMCUQ4UBB7SSIVDEN/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726637327),
('~fleet/parcel/2','v2.2C5RNTPCHHT4NPQUZSS6UYHE3W/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726637407),
('~fleet/parcel/16','v2.7OMUSQPKC2FLD2OZYRE2IR5KFE/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726637475),
('~fleet/parcel/20','v2.UJLNTM6LZXLZ6KXQFAFTKB4XHW/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726649495),
('~fleet/parcel/59','v2.DK6KCN6WK6W4EZOIQAPFQTLVUD/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726651627),
('~fleet/parcel/11','v2.5JLHGMSLWZWUQRKVXFT5B7R7UT/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726673687),
('~fleet/parcel/17','v2.DB4NG3ZEUIGSM5YY23HXQIRUXG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726673687),
('~fleet/parcel/18','v2.GQD3LGF52YYMWAAHDPX7DPOTTG/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726673687),
('~fleet/parcel/34','v2.FS22KI2WW3ILK5KOSADWLCODDR/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726673687),
('~fleet/parcel/39','v2.VLVBIAAEPGUF6OOLLMNPPMHI7H/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726673687),
('~fleet/parcel/4','v2.VFAU2UHDOAAI5SVUBGSRPOGOH5/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726673687),
('~fleet/parcel/44','v2.IWJ5KL3ECPWTCAM33BR2QFLZQP/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726673687),
('~fleet/parcel/55','v2.DUSFD7S4KWH66TRTLCEEJJCJWF/v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,1,15000000,1798319726673687);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.FM5OQHLO4NE6QAC73SEUZ27TS6+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319726358286,0),
('~fleet/ledger','r','v2.MCCJKACF5IIRGUPMJK3TOYJXKW+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319726359048,0),
('~fleet/parcel','r','v2.HOPZOZNC7KTI4SZBWFHESUFEBI+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319726359195,0),
('~fleet/pallet','r','v2.APFW4ZPFTQKANIW6HOL3NWWRWA+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319726359343,0),
('~fleet/publisher:mail','r','v2.XYGUYLCVKQOKFPODML7R5K6M7O+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319726359485,0),
('~fleet/order','r','v2.FPYNGDOUDWYUK4CUFRJH3R7NAW+a-2qxi6tcnfgf2p~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',1,15000000,1798319726359596,0);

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
