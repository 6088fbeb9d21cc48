-- Written at 2026-12-30T07:02:44Z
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
('done','order',2,'01a2c5c21cccc80bc2113603ebc4d8d4','01a2c5c21cb7a41a2db8e0d485ac74ce',1798614162615081,1798614162636676,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.6149547,"finished_at":1798614162.636601}'),
('failed','order',2,'01a2c5c21d081c553cabee07eb611adc','01a2c5c21cff7160f7a88b18cd05e36a',1798614162687723,1798614162696595,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.687646,"finished_at":1798614162.6965506}'),
('timer','order',1,'01a2c5c21d27b737e051287d0cf54047','',1798614162727384,1798614162727384,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.727278}'),
('far-timer','order',1,'01a2c5c21d305f2105780d04c2bcb561','',1798614162736442,1798614162736442,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.7363384}'),
('mail','order',3,'01a2c5c21d98513a314299fc16d59c28','01a2c5c21d6ede761584f2dcb803640c',1798614162766352,1798614162840110,'DONE',3,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.7662673,"finished_at":1798614162.8400652}'),
('parent','order',2,'01a2c5c21dc91d8b597263721d5590dc','01a2c5c21da8e4b07f85422f146b4c41',1798614162856027,1798614162856027,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"7e3fabead857585f7057ccd96a997af7":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"7b784c353e66ef44397ec5dedaa3444c":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798614162.855817}'),
('7e3fabead857585f7057ccd96a997af7','parcel',1,'01a2c5c21db629dafa9ba2e798d3618d','',1798614162870841,1798614162870841,'DONE+',1,'["shipped","","parent"]','{"id":"7e3fabead857585f7057ccd96a997af7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"7e3fabead857585f7057ccd96a997af7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.8706477,"finished_at":1798614162.870762}'),
('retry','order',1,'01a2c5c21dec690de3746ef30b85321d','',1798614162924839,1798614162924839,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.9247556}'),
('parked','order',1,'01a2c5c21e166c39552fcdb599bd3eb7','',1798614162966455,1798614162966455,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614162.9663715}'),
('halted','ledger',2,'01a2c5c21e5d2db8a8bca1d7c98cd9dc','01a2c5c21e50dd86d05b515b5ec73264',1798614163024598,1798614163037214,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2c5c21e50f6ab27ff27f96e476cb2"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614163.0245159}'),
('suspended','order',2,'01a2c5c21ebc7473fdf33870e627dcd8','01a2c5c21e7c817be14ee595de4a3743',1798614163068712,1798614163132068,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614163.0686388}'),
('cancelled','order',1,'01a2c5c21e9f1238d1a73e0497e0d3d3','',1798614163103423,1798614163103423,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614163.103345}'),
('quorate/fleet','quorate/fleet',2,'01a2c5c2230d92c37757cf5366865d0d','01a2c5c223015163ec9877ff578a5efd',1798614164225143,1798614164225143,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-30T07:02:43.103404283Z","handled":[{"kind":"open","key":"01a2c5c21e9d3695108ac414b64ad4d9","due":"2026-12-30T07:02:43.1013Z","began":"2026-12-30T07:02:43.103358257Z","took_ns":41787}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-30T07:02:42.61505612Z","handled":[{"kind":"open","key":"01a2c5c217fa750c3c8f126ab816e455","due":"2026-12-30T07:02:41.402609Z","began":"2026-12-30T07:02:42.615002271Z","took_ns":46613}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-30T07:02:42.636644719Z","handled":[{"kind":"close","key":"01a2c5c217fea71e332841232b88d720","due":"2026-12-30T07:02:41.406412Z","began":"2026-12-30T07:02:42.636553988Z","took_ns":83772,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-30T07:02:42.687703909Z","handled":[{"kind":"open","key":"01a2c5c21cfcf3617cd823928c662f8d","due":"2026-12-30T07:02:42.68454Z","began":"2026-12-30T07:02:42.687658774Z","took_ns":39790}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-30T07:02:42.696573388Z","handled":[{"kind":"lose","key":"01a2c5c21cff70a89eb6872fe6dd7cce","due":"2026-12-30T07:02:42.687319Z","began":"2026-12-30T07:02:42.696514304Z","took_ns":53405}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-30T07:02:42.736415883Z","handled":[{"kind":"later","key":"01a2c5c21d2db163454ccf7a543d36e9","due":"2026-12-30T07:02:42.733177Z","began":"2026-12-30T07:02:42.736350858Z","took_ns":59433,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-06T07:02:42.736376635Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-30T07:02:42.766329218Z","handled":[{"kind":"mail","key":"01a2c5c21d4b5891706f696e415a3fc9","due":"2026-12-30T07:02:42.763571Z","began":"2026-12-30T07:02:42.766275401Z","took_ns":49779,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2026-12-30T07:02:42.798708885Z","handled":[{"kind":"mail","key":"01a2c5c21d4e1e09d051e3965c6c4a17","due":"2026-12-30T07:02:42.766115Z","began":"2026-12-30T07:02:42.798645033Z","took_ns":57913,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',2,'{"at":"2026-12-30T07:02:42.840085703Z","handled":[{"kind":"close","key":"01a2c5c21d5b430172d572991e52c4cd","due":"2026-12-30T07:02:42.779427Z","began":"2026-12-30T07:02:42.840027464Z","took_ns":53026,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-30T07:02:42.856001211Z","handled":[{"kind":"ship","key":"01a2c5c21da4e4490a8cbf1840e6d882","due":"2026-12-30T07:02:42.852555Z","began":"2026-12-30T07:02:42.855831425Z","took_ns":152411,"effects":[{"verb":"spawned","definition":"parcel","id":"7e3fabead857585f7057ccd96a997af7"},{"verb":"spawned","definition":"pallet","id":"7b784c353e66ef44397ec5dedaa3444c"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-30T07:02:42.88984777Z","handled":[{"kind":"child:parcel","key":"4e2ef146dbd83c57d045d87921a89e7a","due":"2026-12-30T07:02:42.870778Z","began":"2026-12-30T07:02:42.889689117Z","took_ns":112211}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-30T07:02:42.966435485Z","handled":[{"kind":"open","key":"01a2c5c21e10ab0ff1d46d5153332eaa","due":"2026-12-30T07:02:42.960634Z","began":"2026-12-30T07:02:42.966384287Z","took_ns":45196}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-30T07:02:43.000040362Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2c5c21e16d2ec4dfaf580870e0943","failed":1,"error":"bank refuses","due":"2026-12-30T07:02:42.966144Z"}}','01b4afd3eeecb41e499ec60cbfafbaf5'),
('retry',0,'{"at":"2026-12-30T07:02:42.924817427Z","handled":[{"kind":"open","key":"01a2c5c21de7132b608f1ae65d4c2f52","due":"2026-12-30T07:02:42.919047Z","began":"2026-12-30T07:02:42.924768663Z","took_ns":42932}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-30T07:02:43.068693399Z","handled":[{"kind":"open","key":"01a2c5c21e77e002063d7faf9d57bfd6","due":"2026-12-30T07:02:43.06357Z","began":"2026-12-30T07:02:43.068650445Z","took_ns":38218}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-30T07:02:42.727359369Z","handled":[{"kind":"soon","key":"01a2c5c21d23d13fb3aadcb29c71233c","due":"2026-12-30T07:02:42.723848Z","began":"2026-12-30T07:02:42.727290052Z","took_ns":63914,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-30T07:03:42.727316272Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798614222728,'expire','{"id":"b6fe9127c87cc1c4b187f083d00068d7","kind":"timer:expire","created_time":"2026-12-30T07:02:42.727318641Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'order','far-timer',494660523814,4952214162737,'expire','{"id":"9f11e32e9be72892c26f9edff8d4889f","kind":"timer:expire","created_time":"2026-12-30T07:02:42.736379618Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(11,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"dec621b073c39eb529d9f2d67af223bf","kind":"mail","created_time":"2026-12-30T07:02:42.766298758Z","received_time":null,"data":{"Log":["mail"]}}',1,1798614167945,0,'mail server down',0,0,0,0,0,'',300,'',0),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"9d4ccfcafe22e202848240f0b445ab82","kind":"mail","created_time":"2026-12-30T07:02:42.798674327Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'pallet','7b784c353e66ef44397ec5dedaa3444c',514012027692,0,NULL,'{"id":"7b784c353e66ef44397ec5dedaa3444c","kind":"start","created_time":"2026-12-30T07:02:42.855943257Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-30T07:02:42Z in process 20232 on vm,until=2026-12-30T07:04:43Z',0,0,0,0,0,'',0,'',0),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2c5c21dec5b2d49104f2d7ad6397d","kind":"charge","created_time":"2026-12-30T07:02:42.924469922Z","received_time":null,"data":{}}',1,1798614168180,0,'bank busy',0,0,0,0,0,'',25,'',0),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2c5c21def81d7cfdb8b927b7a0737","kind":"close","created_time":"2026-12-30T07:02:42.927170617Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2c5c21e16d2ec4dfaf580870e0943","kind":"refund","created_time":"2026-12-30T07:02:42.966144079Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,'',25,'',0),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2c5c21e50f6ab27ff27f96e476cb2","kind":"audit","created_time":"2026-12-30T07:02:43.024185346Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,'',25,'',0),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2c5c21e58a1d2c82bba99aa47f69c","kind":"close","created_time":"2026-12-30T07:02:43.032726001Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2c5c21ec08de0dcac0d4f0b688f98","kind":"close","created_time":"2026-12-30T07:02:43.136528457Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2c5c21ed013c81973074bd2cef69e","kind":"work","created_time":"2026-12-30T07:02:43.15271951Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-30T07:02:43Z in process 20232 on vm,until=2026-12-30T07:04:44Z',0,0,0,0,0,'',0,'',0),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2c5c21ede5484b9ddbf72780ceae4","kind":"close","created_time":"2026-12-30T07:02:43.166136688Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(32,'order','delayed',494660523801,1798614223173,NULL,'{"id":"01a2c5c21ee412176e63ad73d270ddda","kind":"close","created_time":"2026-12-30T07:02:43.172672787Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2c5c21ef6b10ed4c6243c4bcc77fc","kind":"work","created_time":"2026-12-30T07:02:43.190352354Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-30T07:02:43Z in process 20232 on vm,until=2026-12-30T07:04:44Z',0,0,0,0,0,'',0,'',0),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2c5c222e47ebf73517a04dec5e05e","kind":"fleet:cancel","created_time":"2026-12-30T07:02:44.196078986Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('7e3fabead857585f7057ccd96a997af7','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('01a2c5c217fa3113a8600d3f9ecfdf23d618'),
('01a2c5c217fa3113a86015aeaf62f6445b58'),
('01a2c5c217fa3113a8601da78ad633096a1b'),
('01a2c5c217fa3113a8602b06586456eb1e3d'),
('01a2c5c217fa3113a860334e8ae03547880d'),
('01a2c5c217fa3113a86036eb6f9985f21687'),
('01a2c5c217fa3113a8603d07e257d7bc11af'),
('01a2c5c217fa3113a8604eefd02e8b12bf1c'),
('01a2c5c217fa3113a8605024f81b106fd3e9'),
('01a2c5c217fa3113a8605813993ef33232e7'),
('01a2c5c217fa3113a8605820d14ee35ace90'),
('01a2c5c217fa3113a8605844d2b66cc9f535'),
('01a2c5c217fa3113a8605c83c2e5cac479d1'),
('01a2c5c217fa3113a8606555335db57b2302'),
('01a2c5c217fa3113a8606ab80e6b4c06b2ac'),
('01a2c5c217fa3113a860857927bdb39b6ece'),
('01a2c5c217fa3113a860891dd383e97b6ab7'),
('01a2c5c217fa3113a860901c7c8cd48c5a00'),
('01a2c5c217fa3113a860b97678078b1942c5'),
('01a2c5c217fa3113a860c41f62b3c30211d0'),
('01a2c5c217fa3113a860ce3bc91c3c879fd4'),
('01a2c5c217fa3113a860d00dac33bfd03cde'),
('01a2c5c217fa3113a860d2d4af61b9ad7bb7'),
('01a2c5c217fa3113a860e896ce1191e1392c'),
('01a2c5c217fa3113a860ec08ed18713f052c'),
('~00016653/40aa95b2e7c213f183952c9e493f520c'),
('~00016654/40aa95b2e7c213f183952c9e493f520c'),
('~00016654/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('store 01a2c5c2189831467e12b23c5af174d9',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~fleet/order/13','v2.5V43IJBLSDFSTNTXS6YZENGAUX/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176675917),
('~','','',0,2,0,0),
('~fleet/ledger/15','v2.DF5J75GEMAEPQCQHKBLFRFYJA3/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/pallet/30','v2.DXE4O5S7E7APRHG7CR5PC3CGSY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/parcel/53','v2.AZBNGFWF4BOISL6CSJ4LDRMFS4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/1','v2.GAVGHPSWUEK3JZRVXLDN5UVGIT/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/10','v2.VBAVOO6TG2STJZTHGNTQLYGX25/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/11','v2.EPRZOZ7HZNANYBJBCIGTTSGDSW/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/12','v2.HCT2I2N4FB2EDZHRVYLCJMP7F2/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/13','v2.QJXOWCUG2NNIGHF5QXCHKMEUEB/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/14','v2.B3CT3XEWZNTOTABLBVKD6XRC3D/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/15','v2.5EH4PMYN45V6JNOEOXCZDBMYQO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/16','v2.HFVJSMIC2437BPMRD3LCBGVF75/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/17','v2.G2C76YA2ZAIQKR6TIZ2LYFJ7VG/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/18','v2.GKYM2GPITETPOBV62BRFPP6GLV/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/20','v2.WUCCATFACZ7VJTL2Q4UYHSGFQX/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/21','v2.QMHRII5STPMG2CKD3UM5DVBKIO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/23','v2.SXCFPEIPGL6XWOHE6C3C7JHEDK/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/24','v2.QEM4GQZXOQKOOUNFX7ZM4Y3XI2/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/27','v2.WLT2NAXTMFWI7B5RKROO5NCAKV/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/28','v2.ZHFJAQA7Q6UUMWMCAFR6KJWNM5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/29','v2.HQQUPQHHLASB725V7ADKTOWA7M/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/3','v2.DTHHAJWRCIOAAEWR4ZFB4DY23K/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/30','v2.CGQIOW6W45ZUCAAPEX7GLS7Y7I/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/33','v2.WEY5HWVY2LPDQFGILMLZXBLLYL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/36','v2.7CZPKSCHHUHHUUK2SWX3S33SY5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/37','v2.QLQ2Q5PDZIW64NI6YEGAY34H6H/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/40','v2.E7FHDA5EWHMQ5K4MPIGY4U6YKI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/42','v2.NYZ75NOGAANG3FLWSK3KRMLIOE/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/43','v2.ZMN4TVTSWCVNAB56UMFN5RBLRL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/44','v2.J7TDFGJU7URWQFZEATKVPPZQ5W/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/45','v2.H2QJHRVPONNDRXYCJUELT2R3FB/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/46','v2.U2JLPHNZIDN6X2OCFJAJUWHYPK/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/47','v2.3KZIWEXGPXV2Q55LZMPUEBDTOK/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/48','v2.CDHTGEFV5HJFOTNGZEYESMDGQB/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/5','v2.NXWHMTC5LPADWMMNONJUUVCYWA/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/50','v2.KBFGFQFZ5JRCYWJSFYTJM3BNSI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/52','v2.RAZCKJK3DWFXP7OOLY4SKGENRI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/54','v2.SUJIQ5K4FIJAEYQ2L2RD3F7PVC/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/55','v2.2FKQ63HV7LATNOUKHL6QTUY3L5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/56','v2.VPCNOFIRS5F3WYC7CSV3T3FVTI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/57','v2.YGR7Y4XERH2FPNDISG6EH34H6Y/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/58','v2.MIQ3FIYGKD2PFBM3V2D5L3OWAH/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/59','v2.Q6EJEHQI6RWRCEMQHLBQJG2S6F/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/60','v2.322DCJ3P74LTFMZ222FRAV2VJ5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/61','v2.KN7AVAZCAPAFNLJKPDL7VCRCCT/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/62','v2.TFDXK3RG2D7IQQSPE5BUUUW4Z5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/7','v2.PNVIT47M36GPDIGBINWUYUA5NK/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/publisher:mail/9','v2.RYE646SMQDCBDMXQXG7Q6R6OMO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176739226),
('~fleet/order/0','v2.ZDAV5XQB3Y4LBNRR7CC5D7WXWI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/1','v2.MZZHQVY67FJZSYDYEYB5ZZWEAO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/10','v2.VSMVODDSRR37RV2IVODGIKKDNQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/11','v2.IESMXHPPH4BOPAZN5OV4FHBQSO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/12','v2.MLD5GZNOLWWLJYKHVVQWEMNMEJ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/14','v2.5EGFSS4FJK34GJWCWG4WLLDVDL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/15','v2.V6LRJVPJYAHJIWQRYBNIOR74ZB/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/16','v2.ULAP6YHGGTEUL5YYJ3EKT2DXYG/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/17','v2.FT44BOAA7AU237QY5C2AFCDCRZ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/18','v2.3B2ZTR3PA6KY47N2KUXTGC72L6/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/19','v2.YM5ICTHUG5TVY6G5IH3KJEGGCX/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/2','v2.HUYVPMEZ7ZHV7JOWKRICNCEV4B/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/20','v2.FE635H5UGOQ2Q32LQO66MH76NR/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/21','v2.BLCZNVPGOCUWHCHESD7FP2ISU3/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/22','v2.DDTNI5YO5IXPMFJLICAFKAN7BU/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/23','v2.CELCA54QXWWOXMKH55A7RD7T7L/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/24','v2.3HGSMVXUDHRAXHVU27YVONDJ5K/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/25','v2.MR7QLEOJSKFBLS7FZMWYRQRRH3/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/26','v2.QX2NXT3YLSOT7XPAX76CAFSPXV/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/27','v2.6J3PD43BIQHVZFFG3DCZZHIBID/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/28','v2.PPE4AXWXQSVCQD25MTI6IKL4Y6/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/29','v2.FQNEMLU46Y4QZALJGDGNH4BOV5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/3','v2.LJN5XYTNM4E6NDJOCATBKC5RNN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/30','v2.YBHHBEDIKVHSCXMPBOAU4WJY4C/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/31','v2.PKUOPMYK5AV6UNIVFA3HBTIGYF/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/32','v2.UYSZEOU6GGMF5IJ2OIENJFHSBN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/33','v2.L2ZUSRLHV3KIMEXQFCJDW5IJRJ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/34','v2.6ZOBBFDWSQHXRSCYDOUFX7VNHT/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/35','v2.OQPNIYVIKKNUI5QVUM3CRRHR7J/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/36','v2.VZCCDYOUREJJMBGDCJ2KGD5NLZ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/37','v2.SZPXKPXYN3ILW2ENGGVWNX5KZU/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/38','v2.IPM5GYALYBHBDVB3AW7E35PVB3/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/39','v2.DCNFPC6HSLEOHCCALT3UKFB6RN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/4','v2.PGXALLDXKZ7DX55MGRETXRL6ES/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/40','v2.ZZIO2FMBZBDXB4CY6Y5HMGMAIZ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/41','v2.EYKXDEVAZGI5EB7OZCTSHGQ425/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/42','v2.4RSOZ2VVWEJ3SAZYLXJSV5GDHT/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/43','v2.Z7UIXIJCTJ2I5JN5AVDFRBTLPY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/44','v2.6DBYMCZXLDRKJSYFYGS7FQN3EU/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/45','v2.2YUIZFUBPWCZCS3N7KA7D74NCU/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/46','v2.HPWNEFCPIS2FL3J73A2WAAMWWN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/47','v2.XDC4YBLF62S3WBQD52F327J3MN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/48','v2.WLI6PP35YBL3IYC2F2NKV6YTGO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/49','v2.BJNMHP53QDVZFKW2DRZSRWWWCH/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/5','v2.ZZWNRMC66A2NN6VTGJTQEC7J5M/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/50','v2.FKRZYSPGNHGRRV3UVAWZFXGV47/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/51','v2.X6KMCV2D5H4AY3HO3UME4P5YTH/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/52','v2.4CWKG23ZHSL7PMVAJEGWXF6RQJ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/53','v2.IFGIFCTBA7FYTR4S3CUCFOO4WH/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/54','v2.77K7GKCFZWQ6A6TTVP7NZZNBRM/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/55','v2.E7X4CLPE6M5Z5LGRDH2SWPQE22/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/56','v2.ONHVPTKDRIHGPMEF34XLDY2NCW/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/57','v2.K2GKFYSBJ7ASZSDWMAY55ZUOSO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/58','v2.BNLXPVDHEQC6RWJ2HK74BDWXLY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/59','v2.O3LFBAPDJI6BGX3LY2HZIXKRKI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/6','v2.FF5NTIPUAGBBYFN4FKB66SM32L/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/60','v2.3VBMMOFLFD5AMFZOJU5VLLIFL6/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/61','v2.HADAO65GQ4XFOI5WSB5NTEJ7B7/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/62','v2.ARLYQRAPGI7X6ECDZM4HTE5R46/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/63','v2.HQ7S2G3Y7SPZIKCK3O7VHRGRU5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/7','v2.DKIZEOZ7MOGOAE2JSRURJN5CYA/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/8','v2.EXVUHKPEHIAL5KJRRDERT5DS6J/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/order/9','v2.ETI4RLLJ53XQLL2ZKURCPHDGLE/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176703568),
('~fleet/pallet/0','v2.JUZ2C6NZ7AR7Z7QGOXSWFVMU3Y/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/1','v2.FTBV2FLRJKKCFRRTBKS73F22T4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/10','v2.Z2X7YCFKJAHP65YGNXMU42UJFM/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/11','v2.W4HJPAGF2HYQUH7DO6GKIGJYQ2/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/12','v2.XAVZPT6QNQ6RFTSTGVTW66UQ7M/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/13','v2.ILPPED3XCFDPJY7HJWW2UHIXWM/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/14','v2.O34Z72IXQMJ6FYCP6OLGAQBAWM/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/15','v2.4FWZ4AMISS73SS6DO3WF3CUYVH/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/16','v2.K7P3HSKFLOR2R7VERMQXYOCPZR/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/17','v2.TII76HR3UOY4XLBFV3FKAL5BKL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/18','v2.M2CBRFUXOX5772SBDYGGQYQ7RJ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/19','v2.LE5S7OEVPGRLA66E3MGLXX7H4R/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/2','v2.OFRASC3TRML5ICCDWY3HLX7PFZ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/20','v2.ZN4UO2PCT7IDWE4DLU63CTJSQP/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/21','v2.UQYMSL2GFBGSUGRC6QBWDULGSH/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/22','v2.76HHT25DOVNFMKG6Q32JUPYION/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/23','v2.QTLH6BHAGC4OXECMKXP623B6S4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/24','v2.3X2KRSWECIV2SYX4OJVL2UNWI4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/25','v2.SK7NF32J6URPNTOOY7NAUT2JE5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/26','v2.JTSSHILDO3OIJ5ZZL35X5DT7YT/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/27','v2.RFZSISR3Q5PAQ4LLNA55NDPGMQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/28','v2.43W7VTN4XQRFIGRG4GBGSSKE4P/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/29','v2.QND5CLAPKAHKEGZSX4XR5DWZ3I/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/3','v2.ISZ7HG3CT7L2NW4JLWCAF5A6T7/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/31','v2.BBC357YM3F57NCWWHOJIT4RSPL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/32','v2.HKZPRSJU7TNCOELJF7V6QMDXK4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/33','v2.AXSMGEFZJVB4NUSCYG4BSAVRLS/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/34','v2.UARALWKRYYMRYLGZOAMTPYHQU3/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/35','v2.GF2QDMPJY6SAB5V6KYFYBG4Z3L/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/36','v2.C5UXBJMDHTPWY3M37TSW2VNMBM/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/37','v2.56JNRMHDUQEVSCC4YKJ4UOSZLP/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/38','v2.7ECUJETZNB3CB67SA5Q3BEMOE4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/39','v2.4JOIUEXVMCZ43HAQG4SE454AL5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/4','v2.L7YCZMN6YZ6ZW5UFQLRFJYQOMS/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/40','v2.SKMBRGJTGYQLPZA5AV7LIW2DCZ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/41','v2.YUU45CN55HMBCDKNRI34Z2UMPA/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/42','v2.NEUA36XX55PWUAMAVYUJ7YZ7N6/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/43','v2.PPLKV2UJVQP6W3XFNKKQ735RII/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/44','v2.XRIY2VJSR6ELP7RXYPH5C66BEB/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/45','v2.ODJ5AVTNTO7ZCBXRXJM2ZZKYYY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/46','v2.VNOVCPK5MHVJUWFRDSS3JJF6LE/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/47','v2.4KGPWDN2N5LOZCGNGGRHL4JZZQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/48','v2.MYHPB22AKOVQ7OCM5VCRDWN77F/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/49','v2.GBJ5DZFEOHDL2PVVODYQKOAE4Q/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/5','v2.2JUU6GWTV3IUISVIDTWNAJDDPQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/50','v2.2SESCA7OVVHS3V2X5WTSZM3NMX/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/51','v2.PUIWGFJQZWQZWG5ZW6BKKECN5T/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/52','v2.NT5RUBS7J7WZLBN4EHD7DT4XPK/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/53','v2.S7E7CZPX2IMJ5GYCTVFDA3QMAX/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/54','v2.34HKY3SLS2IKDA34N5QLSRXOXO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/55','v2.32SO5VYRMBUF5EVSPEX33GZLE4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/56','v2.LLD56FGU5IYNLHLDCH3XAWQ725/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/57','v2.B2KWIFOVPQ24UAPNSUVQG56ICP/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/58','v2.F6M3IZQORLYDWMZUFXKTJYPXWY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/59','v2.HR73TOPJJIQC3N527DV7SAYDYL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/6','v2.CEXNJV2NE2IAZMXDIN774Z3CM5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/60','v2.VY5YEN275B5II3IOJZV3CSKF4G/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/61','v2.VFJ7ANHDVCVAZBUJCT3G6OADSD/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/62','v2.WBST4OMAJODDO5KRBU3TO4YUIL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/63','v2.PAIH7XV6JEBRH7PCAADL2KFTNM/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/7','v2.NH3TXOKIMYXILSZ7M6EB2N25KW/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/8','v2.UXVKTW2JIGNV44M6NM2ZGYYVMQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/pallet/9','v2.HGNIXTNCLHOYR5NPFNA7JONZID/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/parcel/15','v2.THLK36M7WAG2Y3VI5T3RIYUF6B/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/0','v2.HYMZKX35PNYWVCAFHTPBY26BM2/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/19','v2.HJJX46IXKYR7TUT4QPJCHDDXND/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/2','v2.WNHZKQYRZ6K6DZTFHC4QZHOSOE/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/22','v2.JAA7OPBTG4CYPFZIFRZRTULMEB/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/25','v2.BAXCMH2THP5RWQZUDS73LAQICD/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/26','v2.VTGMDFOJQIM4KRVET7KIFMTRQM/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/31','v2.PQUIR7TIESI55TGMEGXZT5ZOGP/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/32','v2.PDEWT73DL2HJCY6J3BSSR4FPQQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/34','v2.SZ3SBCT33WQ3E4CSHNITSIONHI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/35','v2.EDSOV3TTBQQPJ4GGSRYJCHDO5Z/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/38','v2.HMHFGRJCIOSF3UPPNYYUUI5KNR/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/39','v2.RXAYCU3KXGL2OHPOYSM6XKTRPW/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/4','v2.5WWUKV7MLJEHT77VLFJYLOIQE3/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/41','v2.4TLCRS5DZNQVGW4PNLT6LN6753/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/49','v2.WBPRDQALQ5M6BOHFNSNU5GQ3EL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/51','v2.UYSRJJXZ62BONFZ4PLU67APXD5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/53','v2.V34SFQ2GOO75AS2JXQNK5HOQWC/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/6','v2.DIYYVVTUYUC6UY5EAQGWTP3VEF/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/63','v2.JTSI3CUJGQBQXEP7C5ATSFYVPN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/publisher:mail/8','v2.DKWOXLQVY2I2KE77O2TUFV2NRI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176760617),
('~fleet/ledger/0','v2.YORXCGMHHICHXGHRPEUX5ULQCO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/1','v2.5I7YGRHMARLKQTPLCHKQ3TKQ3M/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/10','v2.ZYNQSCPGNMCQKTGIPA4PQBTKWP/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/11','v2.QU6DM7XB2DSCPS4KHXCPMNMRDZ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/12','v2.5OQSIKNRHXNHBCC2XPL5JH2QV7/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/13','v2.7NKKVAGB4W23SVORE6EQXKI53Y/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/14','v2.DZLJPEPC7NLEI572LBQ3NRLPAO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/16','v2.EH4JCAAIQUHB5ZBUMU4T67G2CT/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/17','v2.DA5XXXMVCDAAA4BS3TADJYFC5X/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/18','v2.WWUX2MAJLFTZPDWJJ443OMVIEH/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/19','v2.6AV7DVAOECXB3JNOGFRZJUPDQD/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/2','v2.UYY6K3XYUFTKVAAGX6ENVX56XP/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/20','v2.DZKJS2HCJZ2HAVP7BOFJFS6326/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/21','v2.O774WPW74FRKU3ORH4UEFUR6T6/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/22','v2.HMZK7PUGO337OX3PGZTUKAQWZU/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/23','v2.UHLYJZYW2JLKLJ3M3CRRSXRL2D/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/24','v2.DNXUJH3XTBFZLXQGAMTJAYNKLO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/25','v2.B2YPFHQ6LHKQI5XT4XB6XFUJH2/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/26','v2.7ZHTBYFQL6ZJONBZDYG7DP3TGF/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/27','v2.KW6YWRFUDU3V5BST7ZJHGHMEO7/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/28','v2.4AOWGJ3DIIMHKHOE4KL2GDGHWY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/29','v2.HD6MK5IMKKCJDDB4B3FHHSCVQG/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/3','v2.WIWWDCQV75KFVXSY6TZL7SOQBL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/30','v2.GLGL22TQ65IIBIBZC5BOB4INX2/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/31','v2.QJOKZOVEKY66J4ZLDIIJ4HB42O/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/32','v2.D4YSYXVG6UUGNRB5DZYS4YPZ6E/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/33','v2.R73SR7NYLDRCMBOMCUBIH7JKHF/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/34','v2.TP6UHSJELACUAOSWFYEDR6GDFT/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/35','v2.MZBEZD7S5ZSK44AXLVMS62MYID/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/36','v2.JEGXHKMDR656R4K36AYTQLG5C3/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/37','v2.AQFNG6SPVPK2ZWIA27EWG4HSLD/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/38','v2.IKPFYL3Y3TBJMGXSNGXIETMIIP/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/39','v2.GOVQVRCIPK5PEWWI3O23KIMRHZ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/4','v2.WJKJIDVHRK4XXZ4RMJQK2EOMD5/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/40','v2.STF2END377J6NBWV43HTLC5W2C/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/41','v2.VGMPHGZEFGHHUDZSVDHIWTYVDX/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/42','v2.DYCTMEHRT3G7MPHJAUKLNPFRWE/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/43','v2.CBEYEYHA5D6VMCZ6K5RDKH6DVQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/44','v2.A7PRVEZN3ZHDNL5GOXFXCXZYLW/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/45','v2.4I2O2RBDW7TMPNMMSRSCFS4ZOE/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/46','v2.CSXJIE5W2Q4IWLKWSOQBEUOOHI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/47','v2.QUAP5NGU2QELF3T3QN2EXTQOWQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/48','v2.V4NUMNMUWHCLWDAGVOQUZPQSJ4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/49','v2.6UHC526Y5VVO6HV5UDGQCSHY4T/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/5','v2.K5N7C6MA7CIIDVF4VHJZRBSKSM/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/50','v2.YL6QXILSI26ZNBUFCZBXE32KMF/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/51','v2.L2YJN3ZIELOAUUMNTHOVTDAXRI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/52','v2.4DKRMCPQFAIZPJG5YJXRIIGGCS/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/53','v2.UYMZ66J73OVYCY5EI4HJBTAQPO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/54','v2.CEH7Y4A5M76FVAW2OUQ3JRKAPO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/55','v2.2SADEVJ57Y2YLXI7OCCU5EC6KH/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/56','v2.AX6GIDYAEPISKXLXFQEYPT4R6G/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/57','v2.KODW6GXUCTLH4UN2JLFHIAX6ZB/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/58','v2.D2J5RZ7IFUNXVAOJCUOKPM5U4G/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/59','v2.S7NWIHVLLQO2A3SDCOJKF4L4N3/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/6','v2.GOT75U7V35Q2HI3HLLE5K32EAE/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/60','v2.I7VAYIMRPJRZM25KWT6YZNWICY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/61','v2.JVM25UFFYJ55RYFVCWMAO23KZC/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/62','v2.UKA6MTQS645WVB2ZVAYKXCKNA6/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/63','v2.2AGAKVVQOQHWHJI5U753RKGOR2/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/7','v2.2Q5CMJYJTDLJK64JKUJSQVICT6/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/8','v2.KNIS3KNUDAWZCBVTFKWVBOOQMJ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/ledger/9','v2.JL35CN77C7ZTYVCVULSNZ6AJUL/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/0','v2.IE2DWBU5UJK2YWB5VMWXIKQCQZ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/1','v2.EK4UELRKKGZIFQKIW56S5JGRAP/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/10','v2.WDXU3GD6PYBUZ7EPRNTS26EXBO/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/11','v2.X6LDSJ7QSCGT34PG2LNI7OLKRN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/12','v2.5OCF7T3RMJWOYCDQW6MXSGMSAV/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/13','v2.THT72RODXDYANYWS7L3FM2RU4I/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/14','v2.SGSLG2VR7T5TIV5NBY6FO3D6OS/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/16','v2.TBBNSKWQ5FIFMC5DTY6JGYTODA/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/17','v2.CQNPUA4VRUJCLWC2YUJOFRUHDV/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/18','v2.AUK755Q7AKVAGPEP5H3X3R7CKR/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/19','v2.DIIEAUOSSNEKAQFTEGG6ML6OY6/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/2','v2.KROIPKBQQSDOMSAVVKCEIXSJFX/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/20','v2.F4J2C5W5DB3VFE7O654FA4Z3E4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/21','v2.HWI7LTMVOXQ2XHYZXYQT6YENHN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/22','v2.LCDJA5T7IBXC6TRTLY3DNQEUX6/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/23','v2.RVZY6KPPIOPBWUSM6X4XQCD3ZR/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/24','v2.Z6LD5EX6T2QJPXPUKFHSR67XLA/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/25','v2.2V2D6DP6Z2C5HTDLQ3PH6BM6NB/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/26','v2.BQRPNHQ7YW3WNC65KQHFQV4FNY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/27','v2.7IVC7NKM5V5DTH5YCU5OMJ6SL4/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/28','v2.N7YM3RP233ZTGPUE27T4EFDF54/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/29','v2.YEXZIE7HJFOUIDZK2DTHV6YHVU/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/3','v2.P4UG2G5NSWWW2I5N26QDPQEPLI/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/30','v2.PTLARK4ECWP2HNQ7DHBWY3EK2P/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/31','v2.6MULJ7VJIGHDP3PGUML5L4NXUN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/32','v2.AESM5YF3HEUGR2DSJLF43MSO7E/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/33','v2.CTVWBZBLM6NOI4N5LZIBNBULSS/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/34','v2.D7PLQMDFNGA3YCNEFQNSOZZH7L/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/35','v2.EE6A5YSTJPM54Z24WDTFRO7UEY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/36','v2.O2CI2VPS7KGO7DWMONI3XCAERQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/37','v2.KUUTI7NBDZIT2IIMBWJA7YTPIU/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/38','v2.XWXSRV24NRX2VYH77EC6LKUSLU/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/39','v2.2K46GTASWADCMRDIEWI5O3RE4N/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/4','v2.VGPRL5ZXU4G42HHA57DJP7ZAGN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/40','v2.6LDFF2PH4UKLJ75Q4CYJKIPFHN/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/41','v2.6JLYDWAYT5QE5FINV45XKGQ277/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/42','v2.37SIX23JE6NNQ5XR7SLCSZGB3A/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/43','v2.3VXHW2OOPIKPTHATVXU62CAS6R/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/44','v2.VH67TGCPALFWW4QBZGDM72ZZAQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/45','v2.GLLFM5DRUJFEDNZMI3NE6ECT7T/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/46','v2.BF72E4ANRTGQESQ6JRQQABWT53/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/47','v2.KHM5UO2LUUUY5IVNDR7KRSTTNQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/48','v2.73JUS6BLHWS243LJR2L27MDFNQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/49','v2.D3JM7WZAEW7EVRY4ZUNJGLEJ5U/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/5','v2.IY57AS3GB6M7KOAD62WONS3GND/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/50','v2.UIHTO6TH4UBDZLMRIJKIGN3Q7B/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/51','v2.RUB3QDX5EIXQH4D5HQXXZ5GUSW/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/52','v2.UU2NNXNBGJ2EIYM3YLYIYJPP2N/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/54','v2.Y2GKP5GJLW7ZLTHGW7FMS3MESU/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/55','v2.WWVK6BF3DFGWOUDSZPRQ4PHQJJ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/56','v2.YN47TZNKRLJDUEJ5DLVCMHQIXH/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/57','v2.D3D2ZB5NK5UI4HX54SZYQNULPE/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/58','v2.NQIML5D6NDUZLOSXDHGFGPODBQ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/59','v2.UEN26BJHCLGK2UWZJDFCMKUXHJ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/6','v2.NK3DPJWLPMEJGY7VGPJFGOU4YB/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/60','v2.LEJTMKEV4SPMNVPW347RSWJSEY/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/61','v2.LKHTNCCD7MW4N4QAIGZMG7LVCT/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/62','v2.YDIZTJCI5YFRMOUJY7Z2SPXBLR/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/63','v2.EF53G3U5HKGCVRIM7RIXZZ7ZF2/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/7','v2.WZDJ2N2D7TKA34DFVI4XCK3Y6Z/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/8','v2.4DPEY7GEQXHNKG337L57KANUDD/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830),
('~fleet/parcel/9','v2.OY74JTUSY2MV2VFPVV2M5XJ5LZ/v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614176784830);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.2VY623QSNDBLDOJNTR7AZSF5RA+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614176586080,0),
('~fleet/order','r','v2.LM644347BLG2XPLWCTPMRN7ULG+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614176598798,0),
('~fleet/ledger','r','v2.YLXOPV44BUZZTYP5VSBUCNPJRJ+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614176607556,0),
('~fleet/pallet','r','v2.CSU2ZXUL62R6WZGTKDCE7UMCWW+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614176607556,0),
('~fleet/parcel','r','v2.KV46TJU2SRGZAJDZTGTCEGVLZT+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614176607556,0),
('~fleet/publisher:mail','r','v2.OCQPNHLZFQZUCABPBP3KJHUVQT+a-7-8-h5m2oloh8mny~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614176607556,0);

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
