-- Written at 2026-12-30T07:02:41Z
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
('done','order',2,'01a2c5c211e53dd886113a9a66cad7b8','01a2c5c211cf54cf6852e8a78ac7e022',1798614159823756,1798614159845425,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614159.8080602,"finished_at":1798614159.845354}'),
('failed','order',2,'01a2c5c211ef9fc4743f60d9eda39826','01a2c5c211eefd4e6841fe4d0b4e575d',1798614159854677,1798614159855277,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614159.8545876,"finished_at":1798614159.855241}'),
('timer','order',1,'01a2c5c212081e5011807b4a25d1b373','',1798614159880648,1798614159880648,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614159.8805466}'),
('far-timer','order',1,'01a2c5c2122428ed255240da9c9ba063','',1798614159908151,1798614159908151,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614159.9080355}'),
('mail','order',1,'01a2c5c2124131487983385f17c82d6b','',1798614159937947,1798614159937947,'DONE',1,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614159.937759,"finished_at":1798614159.9378867}'),
('parent','order',2,'01a2c5c2125f2c4b932b804075eafd59','01a2c5c2125cc36237317af31b2e5055',1798614159964675,1798614159964675,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"38e3a2cd953c911536f4d674045d7b18":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"94290b687f7cd367707d37b4072d7b79":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798614159.9644153}'),
('38e3a2cd953c911536f4d674045d7b18','parcel',1,'01a2c5c2125e46ea98fd165311342f34','',1798614159966444,1798614159966444,'DONE+',1,'["shipped","","parent"]','{"id":"38e3a2cd953c911536f4d674045d7b18","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"38e3a2cd953c911536f4d674045d7b18","deferred":[],"children":{},"invoke_seq":{},"created_at":1798614159.9661179,"finished_at":1798614159.9661646}'),
('retry','order',1,'01a2c5c21279ec9579675402cdf1cc8e','',1798614159993887,1798614159993887,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614159.993772}'),
('parked','order',1,'01a2c5c2129472351a8799715bfe7138','',1798614160020331,1798614160020331,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614160.0201917}'),
('halted','ledger',2,'01a2c5c212b238f949768966d53ae7a0','01a2c5c212b26b4fb3562afdc1c924bb',1798614160050111,1798614160050828,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2c5c212b1cc00348c1553b8c33641"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614160.0500162}'),
('suspended','order',2,'01a2c5c21301a8462bb979721ea10ee2','01a2c5c212cd468f64315e3b8180057f',1798614160077031,1798614160129203,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614160.0769672}'),
('cancelled','order',1,'01a2c5c212e7725d33055f31d1b57f17','',1798614160103468,1798614160103468,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798614160.1034017}'),
('quorate/fleet','quorate/fleet',2,'01a2c5c216ef3e88dfb68c304d6a7baf','01a2c5c216ee2e43ab0b71e309d08000',1798614161134207,1798614161134207,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-30T07:02:40.10345184Z","handled":[{"kind":"open","key":"01a2c5c212e68e21a88ed1582040a34b","due":"2026-12-30T07:02:40.102842Z","began":"2026-12-30T07:02:40.103412585Z","took_ns":34560}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-30T07:02:39.823606805Z","handled":[{"kind":"open","key":"01a2c5c2114399282c21a7f9106a91de","due":"2026-12-30T07:02:39.6834Z","began":"2026-12-30T07:02:39.808097137Z","took_ns":15486827}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-30T07:02:39.845385167Z","handled":[{"kind":"close","key":"01a2c5c2114cb31b512faf5b4a18cc53","due":"2026-12-30T07:02:39.692956Z","began":"2026-12-30T07:02:39.84531085Z","took_ns":67023,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-30T07:02:39.854652042Z","handled":[{"kind":"open","key":"01a2c5c211edeebddb85af3b91097c6d","due":"2026-12-30T07:02:39.853914Z","began":"2026-12-30T07:02:39.854602347Z","took_ns":41914}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-30T07:02:39.85526065Z","handled":[{"kind":"lose","key":"01a2c5c211ee7df2cd7f15ae90248d48","due":"2026-12-30T07:02:39.854158Z","began":"2026-12-30T07:02:39.855217104Z","took_ns":38460}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-30T07:02:39.908122535Z","handled":[{"kind":"later","key":"01a2c5c212236945b25f9d78b3f456ea","due":"2026-12-30T07:02:39.907523Z","began":"2026-12-30T07:02:39.908046625Z","took_ns":71918,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-06T07:02:39.908083458Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-30T07:02:39.937901374Z","handled":[{"kind":"mail","key":"01a2c5c21240c8264e68765215a62e89","due":"2026-12-30T07:02:39.936565Z","began":"2026-12-30T07:02:39.937778043Z","took_ns":65924,"effects":[{"verb":"published","name":"mail"}]},{"kind":"mail","key":"01a2c5c21240884b0d286dfd3b28af61","due":"2026-12-30T07:02:39.936957Z","began":"2026-12-30T07:02:39.937846245Z","took_ns":19860,"effects":[{"verb":"published","name":"mail"}]},{"kind":"close","key":"01a2c5c2124126ae8ffefdc5af2f901d","due":"2026-12-30T07:02:39.937166Z","began":"2026-12-30T07:02:39.937867712Z","took_ns":27282,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-30T07:02:39.964645356Z","handled":[{"kind":"ship","key":"01a2c5c2125b26d4574ef5c5860b1aad","due":"2026-12-30T07:02:39.963789Z","began":"2026-12-30T07:02:39.964432462Z","took_ns":184909,"effects":[{"verb":"spawned","definition":"parcel","id":"38e3a2cd953c911536f4d674045d7b18"},{"verb":"spawned","definition":"pallet","id":"94290b687f7cd367707d37b4072d7b79"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-30T07:02:39.967468281Z","handled":[{"kind":"child:parcel","key":"d710ea82e9ce1617bc01f983bf57bbb4","due":"2026-12-30T07:02:39.966199Z","began":"2026-12-30T07:02:39.967232102Z","took_ns":182176}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-30T07:02:40.020303869Z","handled":[{"kind":"open","key":"01a2c5c21293875cab3bc7d5ec13f380","due":"2026-12-30T07:02:40.019178Z","began":"2026-12-30T07:02:40.020208261Z","took_ns":84890}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-30T07:02:40.02112527Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2c5c21293f3c4150aa3c520d8dbe2","failed":1,"error":"bank refuses","due":"2026-12-30T07:02:40.019644Z"}}','3b77eb188cd40c566b5b0ee72c7ab2b7'),
('retry',0,'{"at":"2026-12-30T07:02:39.993860281Z","handled":[{"kind":"open","key":"01a2c5c21278dca15cbb29d2647cbac5","due":"2026-12-30T07:02:39.99257Z","began":"2026-12-30T07:02:39.993787692Z","took_ns":64766}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-30T07:02:40.077014276Z","handled":[{"kind":"open","key":"01a2c5c212cc1e58720239cd4fc57008","due":"2026-12-30T07:02:40.076488Z","began":"2026-12-30T07:02:40.076977503Z","took_ns":32151}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-30T07:02:39.88061764Z","handled":[{"kind":"soon","key":"01a2c5c212086993c550ace67edfdca0","due":"2026-12-30T07:02:39.880068Z","began":"2026-12-30T07:02:39.880558773Z","took_ns":53683,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-30T07:03:39.880586Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798614219881,'expire','{"id":"3ef2109808f22a088d21630a35fb38c3","kind":"timer:expire","created_time":"2026-12-30T07:02:39.880587962Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'order','far-timer',494660523814,4952214159909,'expire','{"id":"b5eee749562c68f316a67b3e4a476120","kind":"timer:expire","created_time":"2026-12-30T07:02:39.90808573Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(12,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"2cef8c39069792bb9e2de40d808104d0","kind":"mail","created_time":"2026-12-30T07:02:39.937810881Z","received_time":null,"data":{"Log":["mail"]}}',1,1798614166216,0,'mail server down',0,0,0,0,0,'',300,'',0),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"0470e4b2041cff598ba220bb965ee242","kind":"mail","created_time":"2026-12-30T07:02:39.937855008Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'pallet','94290b687f7cd367707d37b4072d7b79',514012027702,0,NULL,'{"id":"94290b687f7cd367707d37b4072d7b79","kind":"start","created_time":"2026-12-30T07:02:39.964553833Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-30T07:02:39Z in process 20232 on vm,until=2026-12-30T07:04:40Z',0,0,0,0,0,'',0,'',0),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2c5c21279ac30826691a9d217ee26","kind":"charge","created_time":"2026-12-30T07:02:39.993001959Z","received_time":null,"data":{}}',1,1798614165555,0,'bank busy',0,0,0,0,0,'',25,'',0),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2c5c212794b4e6adce3d86fbb7945","kind":"close","created_time":"2026-12-30T07:02:39.993216151Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2c5c21293f3c4150aa3c520d8dbe2","kind":"refund","created_time":"2026-12-30T07:02:40.019644192Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,'',25,'',0),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2c5c212b1cc00348c1553b8c33641","kind":"audit","created_time":"2026-12-30T07:02:40.049324836Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,'',25,'',0),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2c5c212b1998d7a9624f3dd82b4fc","kind":"close","created_time":"2026-12-30T07:02:40.049585213Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2c5c21301ef22d94d6625118e9d15","kind":"close","created_time":"2026-12-30T07:02:40.129636796Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2c5c21301a5e2b7066df6b55982e8","kind":"work","created_time":"2026-12-30T07:02:40.129892976Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-30T07:02:40Z in process 20232 on vm,until=2026-12-30T07:04:41Z',0,0,0,0,0,'',0,'',0),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2c5c213023231a27c5addd2fa4f8a","kind":"close","created_time":"2026-12-30T07:02:40.130107687Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(32,'order','delayed',494660523801,1798614220131,NULL,'{"id":"01a2c5c2130206aa0794b3bb673036dc","kind":"close","created_time":"2026-12-30T07:02:40.130264167Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2c5c21303c14986b9e1823cf802e7","kind":"work","created_time":"2026-12-30T07:02:40.131882439Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-30T07:02:40Z in process 20232 on vm,until=2026-12-30T07:04:41Z',0,0,0,0,0,'',0,'',0),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2c5c216ed67ef93f0cbfa73d00807","kind":"fleet:cancel","created_time":"2026-12-30T07:02:41.133448353Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('38e3a2cd953c911536f4d674045d7b18','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('~00016653/40aa95b2e7c213f183952c9e493f520c'),
('~00016654/40aa95b2e7c213f183952c9e493f520c'),
('~00016654/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/publisher:mail/6','v2.GU4YXRHGUNYWMQYKQ52KSQXTQN/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174749528),
('~fleet/order/24','v2.IWMHQOTZCVAPSJEDDAQAOIG4MI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174750668),
('~fleet/publisher:mail/30','v2.FZ534FE5KWW574C5FBUOJD5XJA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174751570),
('~fleet/parcel/58','v2.XMFLLQEPBLFXSPFP75GQDE6WZ7/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174753149),
('~fleet/pallet/27','v2.W3HDAKKJ4AFDOYOD6Y3HXM6ZE7/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174753443),
('~fleet/pallet/10','v2.KEXHIBXU3TCXGXGCEVOFYDAW4O/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174753650),
('~fleet/pallet/34','v2.DJCCKHZRGQCCPTADX6AMCDOO62/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174753925),
('~fleet/pallet/40','v2.FE57HDBZ6A2ACLORL5R2R2SRI4/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174754137),
('~fleet/pallet/63','v2.UCK73WOOWSYEGKJTEKXRIGAGQL/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174754340),
('~fleet/pallet/2','v2.FJBMBBG3A3FWD4HYMJLGMIJ3RR/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174754567),
('~fleet/pallet/53','v2.B56KFHG2PRES4QB7E5MKAHLHKB/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174754736),
('~fleet/pallet/61','v2.DDXNIG4YS5Y3C7HI7T75FLWMDL/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174754875),
('~fleet/pallet/55','v2.DGKEKJ3DFNZQKLGIHKM4CTMJOY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174755108),
('~fleet/pallet/26','v2.6OQA7RXS3QCZWAZDMO4PTAWEE5/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174755323),
('~fleet/pallet/6','v2.XA6OT2UY2PW2CGOV6UF3LIFGFH/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174755534),
('~fleet/pallet/4','v2.AB6JBWWCQCDM4KYYFPUYXPVFS2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174755837),
('~fleet/pallet/41','v2.VPN7M6SWQ4KCUM4FUVGLDP3NCM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174756115),
('~fleet/publisher:mail/42','v2.BOI6WVBTK7PI37ZZCPONVV767P/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174762885),
('~fleet/publisher:mail/28','v2.AEBMR2MKFTX7AIGOKEYP3I7RPV/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174763343),
('~fleet/publisher:mail/46','v2.WTWMTGAUD5JI5BCYJVIYRVD54Q/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174763537),
('~fleet/publisher:mail/35','v2.ZMAI2477KJFZF2HSKVGEO4DBNK/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174763786),
('~fleet/publisher:mail/5','v2.QPHKRPWN63SD3FNY7YJS7WQPIJ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174763995),
('~fleet/publisher:mail/9','v2.ZRZQJULJWG2V5Z34HSUKXAJEPG/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174776261),
('~fleet/pallet/0','v2.ZO4YAOUJDV6SROMGFLUVNSO6BF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/1','v2.7SRSRIWQIZSH7KCY6X2JDVJFFY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/11','v2.6ASPZTBBTZ6LXZWDDZJTF34USC/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/12','v2.LSHDKOKIOBIYKG33PL4DCH5RCX/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/15','v2.F3GLQPNZ5G7IH3SX45W3TZMHMO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/16','v2.VFOFTVIN3QRUL4GSXMCXQY64RU/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/17','v2.2FOXFK6LGEBHSBZXJGEVXRC7LY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/18','v2.72RZARYERR52B55Q4W3BNPLYMV/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/19','v2.7HMYIO5CLFYOTPI4JIW4UPCMGL/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/22','v2.Y7PEVNIDC43T4XTE7PZYSGFIBJ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/24','v2.2NZD262MTUDFWAUS23EM3YENXO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/28','v2.QJLDKFSLHSUEKVMXGFI2PQECKP/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/3','v2.MTC3LGKOUVH2PODECPVCZPQEWR/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/31','v2.OX4C3L2DEYOXHCWIS7NIB4QSWT/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/32','v2.Y2HPCE6ESGUW4W5AIIUDOTVTHY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/33','v2.4CQDLGBVIXB4WRYP3NNUH7MFYN/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/37','v2.SD2LIOYYQLQMYNSAA6EG6GDVFR/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/38','v2.L57Q6PTCHOWWDK33FLVZ6CBRPY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/39','v2.OJ5XLOCYYTSJCZ3XUCO6BE745M/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/42','v2.XCY3WWW6X47ERZPSQMYAZ4VEC2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/43','v2.5TTGFNX2BNUYAOJ3ALRTSS6M6S/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/45','v2.IY2SVVVXUVEQXY3ESAXR2JSCHZ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/46','v2.FMDWDTX6TNV4JYLOBRWN7XA7ZD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/47','v2.OTMAAMI4GDHTSUITCDBTP7VB7Z/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/48','v2.JNKMAOJYEKXCXH5KRMXZFZN24W/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/49','v2.LCEB2YUCR4QACMCBYYQ32XWNY6/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/51','v2.UZSA7H5OFEABAFP73ECOUPSUNR/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/52','v2.ABW4PAZ5R5I2CRQX6HHDCVCU3Q/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/54','v2.KI7244ZAFM3HDT4ETG63AFFCNM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/57','v2.MGRSDZON3AHKM3A6XXAJDAAT7M/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/59','v2.AEDQX67O2GMNUTWKR3S6G4ZVUC/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/7','v2.2LZTLKVWRSRPQ4JUJY7ILOON4R/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/8','v2.4O3ZRUOHTGO7BIB5U4CB236M2L/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/pallet/9','v2.B52EAO27SYVUM2YTZBISYSOJV5/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174778397),
('~fleet/ledger/0','v2.WOIQXPPJOXSAGSSFRIOY7THERK/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/1','v2.O2KSVAPBOTXV6A2DIJEOEED3AM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/10','v2.CKUAM3NDNEQVEPHOUS6ME2QU45/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/11','v2.HC2Z6M4O6AG4AZ5R7IAEFX65GB/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/12','v2.UYWLNQMQ67WEHO76GSZF5CWOAS/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/13','v2.XQEZRUUXUS2YPPXASZJIUC3UI5/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/14','v2.MNVZL3XCFZ2JD3234AW4RTCTYT/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/15','v2.YENLIEJX7ZEIHYKUKHDQCPMIT5/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/16','v2.DMS5T7VBWTPJDE6SC6FLPL6WBO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/17','v2.6F5OCZJFBDPK7XNAFIC7W6PDXV/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/18','v2.AOA3LDYQL7N4YGTVNQ4WB5VTIJ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/19','v2.3JTPNDCT3MOBKIR2CVFEM5QSXH/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/2','v2.Y3JOQFYTGS5DDNPSKVVEHRX6SH/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/20','v2.6Y5ZNZJ4YHEHQTDNGNNT5WJQBQ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/21','v2.DIH56MBAHASQWUX3V4BVXPUDUH/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/22','v2.DCFWH3THPBIU4FFZT6ORN6KCL3/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/23','v2.UC5ZGSN2TXIUIE5XWLMFASL6FW/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/24','v2.OHILWJOKCD2VRYEF5IPUGSNGBO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/25','v2.EIAJLCYNC4W6QPVEJUOPVKIDWG/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/26','v2.KTSHG2DVP6Q7ZL4WFBFSMRXS6F/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/27','v2.H26IJCK4ZX6JUQYHQJHIGR3K3N/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/28','v2.7F6XSPOKOSXBYGMF2ULOEXCFZN/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/29','v2.DLMIPNPIMQJ5HYRX7PUDTNDT5P/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/3','v2.GAE33AKCGFEUI2FFGI6525EPRU/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/30','v2.HB5BPGACGYH57WK5GVM3ZF5YM3/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/31','v2.4VUPQAADTQF5WZS2L7RHE2URCI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/32','v2.AYNO5U4DHOJVNFY7EFODEMNXAF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/33','v2.CBRVKW76S7MIIKEWL2VY3TGCQ7/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/34','v2.W66TG72JAM3LM7KHBZZY7U43TO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/35','v2.5N572IQUD4EXMCT6QL5HDLPZDE/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/36','v2.FZVSLENSXOEOYXS33OM3HLDHDI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/37','v2.3VAGNTB3M2L3CVYKN3GMYSZDG2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/38','v2.WI7W3W6L6ZCYFBFQ26EIDBKKG7/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/39','v2.BQOXSULLP3D4T5COGOGHWE5NXY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/4','v2.PBWRXJWHLNRWA67KNHDTV3KDUS/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/40','v2.XCCNHFN5VCAV4DYMVMPPBGGCSY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/41','v2.MRQR5DF5ZFHQHBRTHMCTFYOU2V/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/42','v2.CZ32BBC4MQNE6EVBIU4OYZMXFX/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/43','v2.NQGCXFPZUD5OYR5M756USWWNAU/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/44','v2.S72Q6L3PODELN6UEXUAZTZPZ6V/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/45','v2.PDSU7W533WPAFX2IFI235F4HCX/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/46','v2.A4UCRBUJFRYUGFZEQI77TNDNQV/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/47','v2.H6XNUVDMCFIBCXS5TVFBCALA2Y/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/48','v2.NQT3CBDGXWSJORHKUXZHNNE67L/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/49','v2.DWHO73EJZ5IYZ7Y6N3IECN4BZD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/5','v2.YYSKDV4F75XEVTF2BZYNKHUK67/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/50','v2.EIKU4TM2SSTC6OJJKEQQOIQRLR/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/51','v2.6SNAQ4QYQOCPN5CB3U27CX3OB3/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/52','v2.MW6A4O3JQBYRJF36HIFPY4V75I/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/53','v2.CIMA2XK5D3X7XLKSYNA33SIO3U/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/54','v2.ZHPKMZZ6CXVWLR3XBORZSQ26LP/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/55','v2.5XGH2QWNZCRHFULZFELGTZ6DZA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/56','v2.FIYRUZ3IWB7H3V7NT6Q6LL2WC6/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/57','v2.CCZLOA4F2HFEVFA4DFLC5TFMD7/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/58','v2.AFU5CMQEHNXJGDR7TMTKT45YCZ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/59','v2.Q62ZZT3RRCPPHDOAPXUCJXIANA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/6','v2.EHS4W7WUIGRMONMVZ47WQNK42V/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/60','v2.BIDRVPBQOG6KDGQKHK4YINK2JK/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/61','v2.GLQZHXFXC52XC7K7UWFEHOXMZZ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/62','v2.6FLZB3IRWRGJCMU2RXCJ7C35PA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/63','v2.NH4FOULDA5KZGJLBEFUHIGPGPB/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/7','v2.4XOEJN6SK33YCJ3EPVMRWNXPDL/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/8','v2.BB6NSB4N3ALQIR5IFLXTAXGY6O/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/ledger/9','v2.7ZALJKLSYPCVIKOKTRGCHXZM2N/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/13','v2.I3XXHEXOUMB7F5JDT2N6G5YIEC/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/14','v2.4S4DKS44A2SMZBSXOMKEWV2F6G/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/20','v2.ZRMRNGBJCIN74KEL6PX6PGFWZH/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/21','v2.D6M4N3IWS6FDP3CJB7BQOXVZIO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/23','v2.N6UAMXDNGKIBVKVTFU3OUNGKTT/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/25','v2.RG5Y2J6IUQJZKSW6NQ4EW36CJT/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/29','v2.KVMNDJW7MFWWDXCIKQS7XGFLNR/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/30','v2.6JX6CRKQUY6ASB5SFQMWJSGAKI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/35','v2.BOBXMPK7MXVMH457X56SDPO7WV/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/36','v2.PBJVSOQIX25HNU6VI4WXHN5472/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/44','v2.FFGBJ2NKAR2BNKYFCOQAHUSFAH/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/5','v2.DJUGVSZW7RTC5MUUJOPMYU5HWA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/50','v2.BASSOWXQE3CD3OWY2WFIVWLFMT/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/56','v2.LA6KLSPDOHGUK6EJDGUZ4GHSCO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/58','v2.MCYFHWRYQ5UIJCT6SG3HA3LQQ7/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/60','v2.NISFHSFXLJLWJWOCZRY7BPPKLQ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/pallet/62','v2.W2FVIWYA6SWC36OTQAPLDAOSSU/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/0','v2.BFZRWR2KCBMHB55H2MTVIGBT4O/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/1','v2.QPEOLELO4PFZHT2XJXZAWNP4XY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/12','v2.MYCZYF3WHMP7ZV5GLU3VN6X5A2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/13','v2.25PI27JPW3GNFPKV5BVBD62N3L/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/14','v2.2Y3V5LDSX5YDWBTTHFVX2OTUPL/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/16','v2.RPN4DKDVL6KGIMP65VMDQNUW6D/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/17','v2.USWSLMF3LFQC6QEUHQ6OEOABO4/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/18','v2.XY2D4WWOOS6JPOCGWB6NYFP5UM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/19','v2.Z2H6PGARIKT5SDST3ABDKKWWRF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/2','v2.AITWLLJFMT63NZCDITPUTWJIOC/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/20','v2.SEKZDPYYEHQ4FB6YEK4CRVWEGW/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/21','v2.F2SLTU2KEYQ4QUDCENIN5XE637/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/22','v2.6Q3AAYUDUCLAUC75YDRE62KYJT/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/23','v2.3R4EW7GS5X7YTL7ABYNH6TJUDK/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/24','v2.JZE2TIFM7QXHIGL25WEZRHVFWO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/25','v2.YDFJE64MID4Y7JBWBSFH44ZAW2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/26','v2.I4IRDDY7RSSX35RI3EYLY66X4T/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/27','v2.QFSQH33WXAWW5KBHHUS427OALY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/28','v2.ZG3YEHPDHHXHH34NH2R3ECZLEA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/29','v2.GQPHA2356N5XQRVOBKCV2ZGLCF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/3','v2.Y7G4BRKZRBBRAI3RLUT4SQF5SS/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/30','v2.AHBUCEAGGHVJDYTUHU4FQFUB6C/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/31','v2.SMTG4IYTG3FWHPBAHTRG6QIP6D/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/32','v2.BKCKKVT7XNWBE73DFBJWHYRFFQ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/33','v2.KKN5ONCTHXYJAAB2NLZSJ7KAKD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/34','v2.HLBM2NCK2VCPZHV4RRHGBQDX2Y/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/35','v2.ZIANSG3ZAMLPJZW7TUTFIJ3VMK/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/36','v2.UKBQL7G2IAM6KQN76A4KBJBBKX/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/37','v2.VAUMMLXENHBKWCYHSE6WBKGYLA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/38','v2.L4N4LFDNCM5IVF4P7YPPFOEQGV/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/39','v2.D2QSIIG2NXGPA4A2RDMICQ3JVG/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/4','v2.O42BNYMGLRHDCEMYVIJ2ZLQQEH/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/40','v2.F3B3CLPLS3ASK2O3GZFEDKI4WD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/41','v2.7U7S3FYLPBLUTO4SLSMFCNVIFO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/42','v2.4V2TQRFWAVXAR6Q6D4CSDBRUQ6/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/43','v2.BEWDA7WHVCFKVERSSZED73Z5WN/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/44','v2.NB3KM5XHHGVS6SODKJO7Z43JNY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/45','v2.X5BHMZXPWFRVXYR5CU7IEG4ZQI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/46','v2.FCUZQ5VYZRUV23ELSTPL2D5FOD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/47','v2.4DOYCNP3NSFQPNXE365ZV5SRNZ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/49','v2.MFGKTCNTEEUQO4KO5DHXQIPQQI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/5','v2.Q4J4TH6MJ5PQNASE7RC55U4ZYF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/50','v2.VGTZKO37EQVQP4NMGMQIUJGAJA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/51','v2.FV5EG4NM34SB23NKH3ZS2RQEAM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/52','v2.LTIQIHR4SUALHU7OFSKFJNEKQJ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/53','v2.LT2W5AT6ZZI5JT3VK7IURWKGEG/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/54','v2.6FMLQZHZI56X5JSZJXK6LX5ZBD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/56','v2.KGUF6GDH7DQZRYTGHEE7VZSHCN/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/57','v2.IVLMRU32HVODDGY6K36QKUOOT3/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/59','v2.KTJV3UP7HC7C2BBVAAWZYFNNUM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/6','v2.ZIGXNK5VIALZNQTPD5TARKEDNC/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/60','v2.M3MAZXRYMFXMU4BHZAXN7O74NY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/61','v2.S3L72GPKFGLUVA5GMTXYZKEPT6/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/63','v2.6CSSOLGZLFPIXMGUCIFQG7K574/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/7','v2.TTYFOPNTNEM2F4V5YDPMXJVNZD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/8','v2.IWHUGMC3DXD7GNBX4LJZ2EZRIT/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/parcel/9','v2.2NG6CJJGEO4EMBRL43J6DBYLTO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/0','v2.XD4DTRAVXIUAFSPCZKBJTMBNPS/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/10','v2.PS3N36SSIH4ETNFHNRZGHR4TLM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/12','v2.TGGGNKJTV6CARH42VNIX2KM7QS/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/13','v2.7J43KUWBBA5KRTMUDUSGGRHUGX/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/14','v2.AR6UX43WVZPLC5FU72X7G2H4CW/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/15','v2.64VLPO3HZLISFQLP7P4NLJYIDW/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/17','v2.SYYENPP2IFDZWDMMTB4E4EGTFB/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/2','v2.FCYBMHZ6LOAWU5RYT3NH7LXRM3/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/20','v2.GCX5YMXKLRI7J4B6P2RUEEEGPB/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/21','v2.PNO4BPQ2NO6VM7GJMHNKYIL54X/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/25','v2.FJ5EBX36HEBXDK3L4DMSVKAAHU/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/26','v2.U6A4H44I3ZWTNRUUU63IR334ND/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/27','v2.ARQCTOGBL5PXILMQAURURAQHH2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/31','v2.7ZNGFLUYOZFFEJRQ3H37LNPNJX/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/32','v2.GIIOK7X4PM2LMMGI4EFXXVHYRA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/34','v2.FF4EOFPYWJW7TD5QNRRHDILRJI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/37','v2.MWI2H3WBZWX7GAB62KBYMVVP6W/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/38','v2.LCI26Z2N3GMPSMVQPQ7J3ETXYZ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/39','v2.IXUJNH5TBZI36YXRJWJQ7CZLFF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/41','v2.NUF2WKFZT5U43UXBHOV5EGL2SY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/43','v2.C3D6DYMMDWWXIKOCHDCUY7UIRM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/44','v2.7PHSUKUSWYVIXG53QD2JYRJLUY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/45','v2.VAI4Y74NOCKKQU7WF5WHWBK7D2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/47','v2.FH3WWRLEMBKCBOS6VCLZOAGW37/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/49','v2.ERM6ZDUSNIMDOCZDSLXBETMJ3E/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/50','v2.XTBLNMN35774O3XNBPPSMPTCNX/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/51','v2.K5EPC3E5BYKV2D44S5UWBLKXWI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/53','v2.B6W6S67HHELCHAAJHWZEETOH57/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/54','v2.TLR4LNJ6DCMZZGS7M5YEI6QUVI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/56','v2.ZGPYSQVHP3HE4HW4XMCDCD7H24/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/57','v2.VWTSQCMLLW5T3GVFAP2EJQ27HX/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/58','v2.C6C7EFCTX6JVTQBXPVDMF3PEWW/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/59','v2.MUUCZIFAHYJWREYWMZOL3FXXKQ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/61','v2.E5PFIAVKGMB3LI3VT7MCOTYVMD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/publisher:mail/8','v2.2SBBL5ZZJFQ2TLL4JX2ZEMYY3J/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174779780),
('~fleet/order/0','v2.PWBXLCJUH4QMHXPXUU2DMCVAJ7/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/1','v2.XWRFFIE6QJGXSP4MOZ6F7IMNCU/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/10','v2.BGOI5H2PJDMCHK5UIOXNGIA6KQ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/11','v2.4YLYG5YTWVWXWVMABH5LAKTLV2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/12','v2.B5XZIIBG3RS6XLH4ZK3G5R5G2G/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/13','v2.OGVSOERBGQTQAHMCLKHEC5SX57/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/14','v2.OTP22GX3XPL4WKUMNWLFDPHMFF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/15','v2.W3PYE4PPWG4DQFVQ76NPFAPVMG/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/16','v2.ISQ2BDXPQ5NHM5YEHQMSKAH6AP/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/17','v2.3RBJTFKIWDK7SVVP76KZ5UYOWA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/18','v2.WCTCKOYM2PBB4JKF6T42N7G6VM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/19','v2.ZJ5RNDD6ZP4R7V5EJ4Z5EVFMTM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/2','v2.K2JONCBCE5HRXDG37HTQP3EQAN/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/20','v2.ANBUUVJ3FMMROOFDO2GURTE4QR/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/21','v2.VY3FKYJFPANUSCSK2WD2GJVFOO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/22','v2.TLCBQD3POF5WWTZL4FZYDBJJIE/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/23','v2.SHPCNH3JW5JKEHF4ICOV7IUOT7/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/25','v2.D5UC2Y4TNFGYURKVAIZQEH3PXP/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/26','v2.CS236SLV3NHFQCMKH3VWA3BUGY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/27','v2.AOFBXDETL7EBF66ATII7G4RITZ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/28','v2.PAD2Y7MV4JJWD2WXRHELKO76SE/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/29','v2.JRZGOAMDYZPLEUIW5ONDRTK5GA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/3','v2.PD67HTUHQTCUAGQXIRJ3Z5U6S2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/30','v2.OG7PZBPE434MYPEXTZPXIANGMF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/31','v2.LIYUXHZ24JRKTYGPRYDWITF2VL/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/32','v2.Y7OFYX3BBSYJBVUA7KYVX5K7CO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/33','v2.BQWYJ2ECI4OIPHPCL2RHMFF6HM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/34','v2.M5LKPSIZV56KMGUIGKJMYTNO23/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/35','v2.TCTALENTYDM2TE3XYGMZXIT764/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/36','v2.6LVPD4DWEUMX7RXR5PCEJ7TPAJ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/37','v2.LCJPU5YORSJCLO4I7GISEQUX4J/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/38','v2.K7RNQF7ACFYBBWQIBA4GPGL4YU/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/39','v2.DERWRM4JF4OGREO53GXZ7FZKJM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/4','v2.WQV45RFCQTZMGZVQEMCVEKW2O6/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/40','v2.B5ATPKNKPHI4FVBBL6MQXWGKH2/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/41','v2.JUEVVVYFKTO5GLBGDKLUHTYIEF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/42','v2.6VLEHL7QC53SPY3W3U4ZG75CLM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/43','v2.QXSFPGSB76YR6YL5PM3TGKNNHR/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/44','v2.TPE2J2LDQKOLSCGFBWB5XBRJAM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/45','v2.5C3XZGHMCZQ7GVK56S2E76HYYF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/46','v2.76VFDM44YLHDVOJ2QYFI52FSWI/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/47','v2.NXRKRA2U3UDJTB4KFIYED5EFLW/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/48','v2.YRRQYB72WCOPHHZXJSBKVMGPFJ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/49','v2.OWAALNZIJ6O4CASF3N7FSITJZ6/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/5','v2.EFY3YV4MZTCWMLUJ6BLIDF4UNC/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/50','v2.XBNQB4KEJYHVLTW52Q4SOXZCQF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/51','v2.DY7VKSYYJIY3HE7VTGE6BD3QIB/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/52','v2.NKRPZBEYDLNINXYWDAQOB3R2VA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/53','v2.H3MMUKZ3F4MTDQYIJSBDDSFNAD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/54','v2.OZCTBODWGK2GQSFYQMDVS2KQ7V/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/55','v2.6B6LV5QBVRCW7B7QVL2T2ZZ542/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/56','v2.H37W6Z7WR53NBEGCCDIVGBR4GY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/57','v2.K6G4O2XTKTXRUYONWO4UAPQKYX/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/58','v2.KJTA4ZIKN3U4NAYZYTL5D72E6M/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/59','v2.PSAHUEMRMEYSB6B3UL5GUUNJ3H/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/6','v2.RZHPLWO5GRFL3E3USWNW6XUUCF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/60','v2.ACHGTZS2BDE3EVSMO46EKRRRDD/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/61','v2.2RBNXXNVCF2KWEDQFLL6T27UXT/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/62','v2.NE2UGUDY4M2VVFEX4GPTO2TIEO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/63','v2.HPSPTTLUFKINV6AFFBV6OU5YLQ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/7','v2.5ZSU5CISBRSFSNVNGM3NQ5REO6/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/8','v2.K7YL4WTGPH6F64WJDJMJRG6JMH/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/order/9','v2.CSECID3AZAUNJD6GHOI4HR322U/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/parcel/10','v2.MXOX32MKCG6XU7FBD2WDEZNS6A/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/parcel/11','v2.LRTDWUPUVXWDW5INNPHTHWLI2Z/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/parcel/15','v2.6F4D2IOAM7P2F2HC25IGFZFHMA/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/parcel/48','v2.E7IFC7CT3GXVRHBDPHXVYT3FBV/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/parcel/55','v2.XZIFKVWJ3NPN4SL35ZF2DUQ22R/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/parcel/62','v2.ASBSHPON6FZOBX7HD7MBKGOTMY/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/1','v2.QI4VJNRFQHO6AJJFHILPQEYXHP/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/11','v2.5TSVKTJBPYTJGWKKRZMU2UPHHK/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/16','v2.Z6BGG77VXNT65RTQZILPTPEDGQ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/18','v2.KWG7GBRNRV23JS77TSR5EVLE3E/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/19','v2.DKMYPHQWZZ5MAHHQIO77JBP5OB/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/22','v2.26RA5QRIW2FD54W4BQDCUFTOP5/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/23','v2.TRICASTKA5TQD5HGKXXMF2XSUM/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/24','v2.T4WALFDBWJA7UNOXYGGDY5MEGJ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/29','v2.YBXSFTJ7FIGJSFFUVKOZHUHSQG/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/3','v2.2QQB3UDMOEMEMVMOBQT7WGL42I/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/33','v2.FDFSUYHFV5FLCYM3O5CU6HFUH7/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/36','v2.AYIIHEXZUW6NTFTI72MIPOH26S/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/4','v2.KL7SBZ46A5B6TSOUUAMABSYORW/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/40','v2.QGAAAWVQQGU2JRQOPXR2S5GUOF/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/48','v2.G5VRS2HHWKYIKQOLOUYTWBICJU/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/52','v2.KQ6YFOUPCK2YMYIJAFRRDBFH36/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/55','v2.JYCM7IA4FAHRU3GKPOXWAH4DGE/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/60','v2.4EAIMLTNWH3TR4EZCJ3MLVZVV5/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/62','v2.DPWI27NMGCA5TH7SCGYVJZHW56/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/63','v2.X6TXY2JRN5QQSBB7XZS24IAGFJ/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999),
('~fleet/publisher:mail/7','v2.F4WDRT6XNN225QM5WKLH2BGATO/v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401','',1,1,15000000,1798614174802999);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.CY24JW4AK7H33DYRV4FECGOKJE+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614174729543,0),
('~fleet/pallet','r','v2.FXC7SNY2MX3V7ZXKYEKTGENKS7+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614174730279,0),
('~fleet/publisher:mail','r','v2.RNMFA63C4UHR2QIL36ZSKYEUYS+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614174730421,0),
('~fleet/order','r','v2.SD72MLNEGD7H7GF4NAXT3B5QKU+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614174730530,0),
('~fleet/ledger','r','v2.CDV4FHGUQ3WT6SPZ6KKXAJG2RS+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614174730653,0),
('~fleet/parcel','r','v2.6Y5725UNM4EJVXOSLQJ5EZVYDX+a-7-8-27n7594leuujc~vm:20232@6080992d18e9b226-3d4f0b9fec67.20232.810401',1,15000000,1798614174730791,0);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
