-- Written at 2027-01-01T10:21:54Z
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
('done','order',2,'01a2d0c52e86ad7085fc31aa559f4c9c','01a2d0c52e8453a9539a3d4e618163e3',1798798913156022,1798798913158573,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.1555276,"finished_at":1798798913.1585193}'),
('failed','order',2,'01a2d0c52e9ae387650ddee48075d68b','01a2d0c52e99ddd8733059333b993e21',1798798913177588,1798798913178292,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.177444,"finished_at":1798798913.1782336}'),
('timer','order',1,'01a2d0c52eb7779c8b48bedd1da5a5fb','',1798798913207699,1798798913207699,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.2075584}'),
('far-timer','order',1,'01a2d0c52ed119bbd636bf88c7437334','',1798798913233602,1798798913233602,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.2334208}'),
('mail','order',1,'01a2d0c52eeca0e9550e33b3ab067369','',1798798913260660,1798798913260660,'DONE',1,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.2604656,"finished_at":1798798913.2605906}'),
('parent','order',2,'01a2d0c52f0b6c020f201e65c84d7dc7','01a2d0c52f079ad620dce4099258b2c2',1798798913287371,1798798913287371,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"892ba310b87a7700e76c26ad3777e448":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"be4e22bb981d9d705aba50b9a25a14c9":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798798913.2870922}'),
('892ba310b87a7700e76c26ad3777e448','parcel',1,'01a2d0c52f0a26c14fc28e5b5b78b040','',1798798913290440,1798798913290440,'DONE+',1,'["shipped","","parent"]','{"id":"892ba310b87a7700e76c26ad3777e448","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"892ba310b87a7700e76c26ad3777e448","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.290033,"finished_at":1798798913.2902155}'),
('retry','order',1,'01a2d0c52f21a231cdfe1215ce69598f','',1798798913313750,1798798913313750,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.3136065}'),
('parked','order',1,'01a2d0c52f2bc68854461801fe63ece4','',1798798913323149,1798798913323149,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.3227525}'),
('halted','ledger',2,'01a2d0c52f31151cf34824d146c8f436','01a2d0c52f2f49aaa38e6a769b66c7ff',1798798913327553,1798798913329167,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2d0c52f2f59d99e90ce26683a8f9b"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.327437}'),
('suspended','order',2,'01a2d0c52f6f4abadc057b25e746d57e','01a2d0c52f545af2473192e8711c1361',1798798913364001,1798798913391753,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.3638804}'),
('cancelled','order',1,'01a2d0c52f552d069343a5488fab4ee9','',1798798913365660,1798798913365660,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798913.3655748}'),
('quorate/fleet','quorate/fleet',2,'01a2d0c53360031d9e7c695795bc9a8f','01a2d0c53360424e59641cd74bf496db',1798798914400354,1798798914400354,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2027-01-01T10:21:53.3656348Z","handled":[{"kind":"open","key":"01a2d0c52f540aaafa3128f0e1bf63a9","due":"2027-01-01T10:21:53.364859Z","began":"2027-01-01T10:21:53.365586887Z","took_ns":41451}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2027-01-01T10:21:53.155763108Z","handled":[{"kind":"open","key":"01a2d0c52e069fb65bd0bbd2f1000ec5","due":"2027-01-01T10:21:53.030525Z","began":"2027-01-01T10:21:53.155545071Z","took_ns":208469}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2027-01-01T10:21:53.1585441Z","handled":[{"kind":"close","key":"01a2d0c52e0a283ee55e99e21d8664ec","due":"2027-01-01T10:21:53.034334Z","began":"2027-01-01T10:21:53.158404952Z","took_ns":132814,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2027-01-01T10:21:53.177526462Z","handled":[{"kind":"open","key":"01a2d0c52e9859e9b9336665ac841c2c","due":"2027-01-01T10:21:53.176136Z","began":"2027-01-01T10:21:53.17746149Z","took_ns":56291}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2027-01-01T10:21:53.178269187Z","handled":[{"kind":"lose","key":"01a2d0c52e9865ee70a6b072d9608af9","due":"2027-01-01T10:21:53.176828Z","began":"2027-01-01T10:21:53.178198225Z","took_ns":65192}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2027-01-01T10:21:53.233573213Z","handled":[{"kind":"later","key":"01a2d0c52ed00ce9ecac30b41540e43b","due":"2027-01-01T10:21:53.232921Z","began":"2027-01-01T10:21:53.233434539Z","took_ns":131706,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-08T10:21:53.233463791Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2027-01-01T10:21:53.260622169Z","handled":[{"kind":"mail","key":"01a2d0c52eeb8b5351204790a7ef4ce4","due":"2027-01-01T10:21:53.259278Z","began":"2027-01-01T10:21:53.260482047Z","took_ns":73898,"effects":[{"verb":"published","name":"mail"}]},{"kind":"mail","key":"01a2d0c52eeb075ab7ae6717f3dcb0fa","due":"2027-01-01T10:21:53.259741Z","began":"2027-01-01T10:21:53.26055842Z","took_ns":18872,"effects":[{"verb":"published","name":"mail"}]},{"kind":"close","key":"01a2d0c52eec4887494ac5ee98f9066a","due":"2027-01-01T10:21:53.260019Z","began":"2027-01-01T10:21:53.260578768Z","took_ns":35159,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2027-01-01T10:21:53.287339456Z","handled":[{"kind":"ship","key":"01a2d0c52f060a66729c9d41a1935553","due":"2027-01-01T10:21:53.28635Z","began":"2027-01-01T10:21:53.287109215Z","took_ns":203924,"effects":[{"verb":"spawned","definition":"parcel","id":"892ba310b87a7700e76c26ad3777e448"},{"verb":"spawned","definition":"pallet","id":"be4e22bb981d9d705aba50b9a25a14c9"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2027-01-01T10:21:53.291482901Z","handled":[{"kind":"child:parcel","key":"57b3bf8f3888c3b442001d3e414be750","due":"2027-01-01T10:21:53.290231Z","began":"2027-01-01T10:21:53.291317074Z","took_ns":143311}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2027-01-01T10:21:53.323005399Z","handled":[{"kind":"open","key":"01a2d0c52f261353c7e13f321f55c475","due":"2027-01-01T10:21:53.318171Z","began":"2027-01-01T10:21:53.322768423Z","took_ns":226257}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2027-01-01T10:21:53.325138363Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2d0c52f2b492afa4981c185d85417","failed":1,"error":"bank refuses","due":"2027-01-01T10:21:53.323501Z"}}','62898c65ea4a27abb1d3f0c3bd5957b1'),
('retry',0,'{"at":"2027-01-01T10:21:53.31372401Z","handled":[{"kind":"open","key":"01a2d0c52f2119ac999a212f3a6cfe88","due":"2027-01-01T10:21:53.313008Z","began":"2027-01-01T10:21:53.313620566Z","took_ns":95697}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2027-01-01T10:21:53.363971123Z","handled":[{"kind":"open","key":"01a2d0c52f538d651d80226e4641fad1","due":"2027-01-01T10:21:53.363047Z","began":"2027-01-01T10:21:53.363898736Z","took_ns":62529}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2027-01-01T10:21:53.207660418Z","handled":[{"kind":"soon","key":"01a2d0c52eb65ea5098b5d2cb8d4980b","due":"2027-01-01T10:21:53.206863Z","began":"2027-01-01T10:21:53.207574124Z","took_ns":75516,"effects":[{"verb":"scheduled","name":"expire","due":"2027-01-01T10:22:53.207607069Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798798973208,'expire','{"id":"0c377bd36d32ebf1399a2ce0c0f4fb13","kind":"timer:expire","created_time":"2027-01-01T10:21:53.207610186Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'order','far-timer',494660523814,4952398913234,'expire','{"id":"75985df525bd78397b2945b5c3fb90c4","kind":"timer:expire","created_time":"2027-01-01T10:21:53.233521338Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(12,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"aff40a8974b3ec31675b554f83084fbe","kind":"mail","created_time":"2027-01-01T10:21:53.260521298Z","received_time":null,"data":{"Log":["mail"]}}',1,1798798919546,0,'mail server down',0,0,0,0,0,'',300,'',0),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"fd05a68fa5eb961c942066251775d654","kind":"mail","created_time":"2027-01-01T10:21:53.260567457Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'pallet','be4e22bb981d9d705aba50b9a25a14c9',514012027658,0,NULL,'{"id":"be4e22bb981d9d705aba50b9a25a14c9","kind":"start","created_time":"2027-01-01T10:21:53.287239944Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2027-01-01T10:21:53Z in process 25202 on vm,until=2027-01-01T10:23:54Z',0,0,0,0,0,'',0,'',0),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2d0c52f211e7df97f90be6fe2c61b","kind":"charge","created_time":"2027-01-01T10:21:53.313353803Z","received_time":null,"data":{}}',1,1798798919695,0,'bank busy',0,0,0,0,0,'',25,'',0),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2d0c52f22a8e6d1fc0fe3a7b78bb1","kind":"close","created_time":"2027-01-01T10:21:53.314729124Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2d0c52f2b492afa4981c185d85417","kind":"refund","created_time":"2027-01-01T10:21:53.323501786Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,'',25,'',1798798913325),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2d0c52f2f59d99e90ce26683a8f9b","kind":"audit","created_time":"2027-01-01T10:21:53.327351724Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,'',25,'',1798798913330),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2d0c52f30c1db2e5e76b4d8505100","kind":"close","created_time":"2027-01-01T10:21:53.328557878Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2d0c52f709966a27590bc5ee96c12","kind":"close","created_time":"2027-01-01T10:21:53.392404635Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2d0c52f70df0ea6b333937a897e30","kind":"work","created_time":"2027-01-01T10:21:53.392724199Z","received_time":null,"data":{}}',0,0,0,'running since 2027-01-01T10:21:53Z in process 25202 on vm,until=2027-01-01T10:23:54Z',0,0,0,0,0,'',0,'',0),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2d0c52f70f76a0762f664f5ff5176","kind":"close","created_time":"2027-01-01T10:21:53.393000767Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(32,'order','delayed',494660523801,1798798973394,NULL,'{"id":"01a2d0c52f71de58e755c595cedad517","kind":"close","created_time":"2027-01-01T10:21:53.393197316Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2d0c52f74c01d287960874fd77b86","kind":"work","created_time":"2027-01-01T10:21:53.39692522Z","received_time":null,"data":{}}',0,0,0,'running since 2027-01-01T10:21:53Z in process 25202 on vm,until=2027-01-01T10:23:54Z',0,0,0,0,0,'',0,'',0),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2d0c5335f98669314ccef595d682c","kind":"fleet:cancel","created_time":"2027-01-01T10:21:54.39971459Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('892ba310b87a7700e76c26ad3777e448','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('~00016655/40aa95b2e7c213f183952c9e493f520c'),
('~00016656/40aa95b2e7c213f183952c9e493f520c'),
('~00016656/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/publisher:mail/4','v2.HC5JWHPBWLWXTD65OWTKCSB4ZO/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078251),
('~fleet/ledger/44','v2.R3RFMWURS5YYDVT7MACH2K4EFB/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/order/17','v2.J6CXKWOVAIZGKETM6LXYF2FZUU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/0','v2.5A3FD267KRAJWGEKGW7NFAQF4N/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/1','v2.K3H2LRBB3K6MGQ3UURAC6XXXJ5/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/10','v2.5YKPV4YIUMCFG5THSUKGBWJERH/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/11','v2.7YBUFVVPNQJRZK2GOCHSSLSIXF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/12','v2.5JQXQZ7ATBCEHRH3RU34CNN4W3/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/13','v2.J6NXDDHFLKRUFBMIA6ETGUIK7E/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/14','v2.OCNNF2ITJZF5TZP4KBR2EKMTF4/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/15','v2.B4ZGNA7NJRQWURA5PINCVCCWKW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/16','v2.PUTADPWWVSSJJ6NGQ527O32SWW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/17','v2.BY4HCUCFWDS2OEEML7XBHQENRU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/18','v2.2773LJJET3NE3427255RJAI2W4/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/19','v2.ZNG3K5LO67ONYRHJVVCZD7QIWS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/20','v2.CSDXK3WMZ5HAMP7KNRJOOR7RPN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/21','v2.BNA6SHFB7BDXVU4JHZPXENJCNA/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/23','v2.OMYR6HHR3BITOGPTAYYKLXFOPE/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/24','v2.AFBEMCJIJGHXSXBBWUJ4MJ7GJM/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/25','v2.MYCIU6DLRX3ZWT33HXKB3ZH4YS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/28','v2.N72HAINXDOV5QKIELJLH7QTMLB/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/29','v2.AU52R2X4VCSHDPDPHSVGSWPQUV/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/30','v2.NMR62YOLQSE4SITGGAGUUTOKP4/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/32','v2.6BFRIFVOHK23LE4UVZU4JXEDGH/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/33','v2.VJX57KCJ6PRDVHQWXKVZOAJXQ7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/34','v2.FROU2QR7KDAMM3KV6OOZPTXL7S/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/35','v2.P5E2SPML6Z4WNHV4VRFCAF7JJV/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/36','v2.UGYN5SXLY2PQXDWEO3IBXASHVZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/37','v2.SPMSU5JBYGBJRGYHNT3EJJ7FDC/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/38','v2.VIOLQOVJQOQHMO3GJJIVYJ36PQ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/39','v2.6GSKRSHX6F6IWQ2XFWWUOS2FDZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/4','v2.7NUXRKROHAMGO5AMGTJGNGW332/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/40','v2.GQCHXJV5ZZEVE2Q2KQVXLQSCAZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/41','v2.KWWED4EGUZWF22SGXKAYWY4H6C/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/42','v2.FHFTDJIGOTYKMM6UYYRWDXQLZD/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/43','v2.7K76RRIBE4LVNQNTSKXNSFTUNU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/44','v2.4ZG5AEDYGPOVCX6YAI466RUAOK/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/45','v2.A3O2O5CBID53G5MS4XXEXQZGSX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/46','v2.UVZHAFWZHCW3NIE6ZADTCY76DO/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/47','v2.UX3457WE7SFZVC7P2JMCFTSOCX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/48','v2.3VWQ5K7AASBGWJY3Q4P4SZBZVA/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/49','v2.T6ZKBS2SM4BD6HVBAQIIMZIPKG/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/5','v2.AFCHDUERXCOILTP5CCCTKQSWIF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/50','v2.E24M6SC45GLSBY2BMJEXU65YVX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/51','v2.XQ25GWEPAQUSHJBICQR264ISER/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/52','v2.RJGBNUAPJ2AKTQ7HSNJXQSBTVW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/53','v2.5V7XFYN6URJQKJKWICGXOJUXPQ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/54','v2.BIBGCYO4RWU23Y2IYNYAK2OCOE/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/55','v2.N4UIXSWXQNLPX7KJFTCNVKCDLR/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/59','v2.JAFR37MP7ZRZTVKHN6XV5373UW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/6','v2.EMIQPVAS4MCYA3M7PXESJH6RHC/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/61','v2.5EPZQAQGUKOGA3B3FBOCKSEWDR/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/63','v2.U747P6XA4R4K5UI3JFY3IRKDX2/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/7','v2.PUEY3BCIUIFXEJ4MRFFGPHSYEW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/8','v2.UOC2CYPPV3BVJZ6YUCMQEMJ5II/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/9','v2.KZLWW3RC7WIK76EPI6NZB5F6AF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/parcel/62','v2.CEHYKBKFTUCUGEVYNXYM5PEIHR/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928078936),
('~fleet/pallet/2','v2.LMTKERMNJH2UZA2UBO555WYTPU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928080993),
('~fleet/pallet/57','v2.UWQXZ6R4QRSS4JGEUAODFZ5CK7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928080993),
('~fleet/publisher:mail/39','v2.DWDDJK5VPXHNR6VN34ZN6Z53FX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928080993),
('~fleet/publisher:mail/41','v2.FPQQ5CCJRRUPI32GW3I42SGTQM/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928080993),
('~fleet/publisher:mail/42','v2.POBGJM2HH7NLJQAPU55XC2EF5J/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928080993),
('~fleet/publisher:mail/43','v2.2Z6KHCKOHDNB43IHYSTNZJZCCY/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928080993),
('~fleet/publisher:mail/60','v2.3NEKDWIXB3HAJOKQNZE5EYTG73/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928080993),
('~fleet/publisher:mail/51','v2.3AAAB5YTEUNJ5LQEL54VH4SY6D/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928081427),
('~fleet/publisher:mail/13','v2.GLARAKT364ZLUDAYREOBDXND66/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928081666),
('~fleet/pallet/3','v2.AZJZEFRWMEAWXMJC7ANUEWDAJ2/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928092931),
('~fleet/ledger/0','v2.SL735E57DA7LYV5QWTXRG6LQFT/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/1','v2.PEBHTKDMVS4Q5ONLBDDOETUEI2/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/10','v2.NXPDPQCK2RVTYDNZZ6KJIFVRMJ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/11','v2.7HNVTFUZ523YEVWHVPQXIS6GFZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/12','v2.ZMBXX7F5QCHIN6DRDV3PHECIVK/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/13','v2.AYSN5GWRXHWBGZ2GGLHJZ7QCGQ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/14','v2.JV4Y7L62B5WH7OO3FFHL6JRGUG/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/15','v2.HW6AQNJ6ZOSU6YHP3QSF3S35WD/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/16','v2.LECCQX3M4HYUNQG5A56GZGRDRT/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/17','v2.QVCF6EQWAJA4UQJVBXMRQOJWN3/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/18','v2.EZZ53W7MK7ZXKVEXIGMURLTRAE/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/19','v2.XX5X4DT4WLVVV77BJDBDYEN42P/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/2','v2.CPK4TG6HYPRQFGJLBYMIYDKSQD/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/20','v2.D4EEBKOO44EUEYEPKXV56QXIAA/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/21','v2.57TNYYWOOKDNHWHVKANZEWFTPX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/22','v2.TRBQUTNIIHL2BNQFNFHPS73KKD/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/23','v2.BBERQU32NMQZOFGAGS75VRLKQX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/24','v2.6PUZKA6YRNER2VOT3NVB5MQ5Y5/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/25','v2.XFET6HLS4NTSLPS4KGAVBRY2CV/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/26','v2.G7EQPFFU3I4Y4SMM7JW2AVH7HG/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/27','v2.BF7F6DA2RB47GGU4X3CKUA4XYQ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/28','v2.MWC2JWOKVWC4HL4MU4MPCJHO3Q/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/29','v2.VO3UAKM7SHMY5LKQS2ITYMSTJD/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/3','v2.S4CKDVV7QL7667HLAE4JXXE63D/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/30','v2.MRGEUI5CBKWQHTHTCVNHYFVHOL/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/31','v2.BONU4THZZUXOUMMVUBX3MEJZ75/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/32','v2.2SKRUYTP6OQXAJKUR5WPZDIO4C/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/33','v2.4DRAKYRU5INATJJMADWLIPHUAR/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/34','v2.UCWIB6ITYVM3A57HDBSA6FEZED/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/35','v2.TUDSHB2W6KCVO7GDJF4RQ4FPB5/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/36','v2.JS7UWLMINDCI6CAKTC7CXGJIOL/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/37','v2.W7CB6IYPRLF6ZRMRMZDUO3SR6O/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/38','v2.EUK342AVKL5CDXW2O7N76PQGKF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/39','v2.EJPOGVSXHC7N6V77AACOIKIROL/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/4','v2.OTUIJKKUP5MJ22QMIGSRYP5Z6Q/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/40','v2.M2FWIY4SFH7IIETRZCB7LNM7PM/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/41','v2.GCUFCPG5KC2TU7FMWBT4AYVFTK/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/42','v2.XDVOHCTABRTOC35PUNKGOPXX2D/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/43','v2.MM3ZVTKR7SPCNABGK4KGRRVTFJ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/45','v2.37ZVDDPZ725SS6ZJXSZHN6PQU7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/46','v2.AXI2XFMDVCRK2XFTQHPNUTWVSH/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/47','v2.BTED6NAMYH7L4LGI6BADMQC6MU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/48','v2.WZ2F6R7VD2VI2FLBHNTG3ARQFA/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/49','v2.7ATUHEYGADBYJTP6D6VZMXLTVF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/5','v2.QDQ726AK6HVB6WTVPAIRCRTCBY/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/50','v2.5F6GGCW65C5XO2E7BAOMMGL7SH/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/51','v2.O576VL4JXKUZASN37KLQNIMPDA/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/52','v2.QESPANVYYNMNJTOE2J7XBFP3IJ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/53','v2.FFJ4JPVNGFKLGZ5FTIOM4WXVYP/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/54','v2.OOYXWVVJ6R4MM44GEVF4HQTQ6U/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/55','v2.47UOTAMCMCFIXCR23VPUDSCTW3/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/56','v2.QSUA4VI7GSCXWTVZF55XFOBAXZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/57','v2.LADBYSGNE3Y3TK4TNAV74CEA2L/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/58','v2.CV2GIPMJU4LM6LLYYRSVYBDWZO/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/59','v2.GXLCPY6QX47BRB7B3HMOJYHP5L/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/6','v2.YASHIJH6XS773N4DAMXWRVEEPB/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/60','v2.PWEGSDXPFDGVOEI6QJHPM2SMRO/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/61','v2.WWGLQBSQS3XDB7RXNTVCUYTQJK/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/62','v2.YJANFHZ4GZS3RB6RR7VDMWFPNQ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/63','v2.7ZUQRCQZ4GTVQYUO7KC72YM5GS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/7','v2.IXHMMIPDONWX65XTSZY66REQLF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/8','v2.LO2O3FBMGIPRKLCCPUXNY4KLBO/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/ledger/9','v2.AJER7ATM5DXDQQ4ZTLX3FQMY63/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/0','v2.2BFDT42XLSVS4ULVC744SWT5WD/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/1','v2.VIC24MIJUQ4BRUOFE7OQ6VS3YN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/10','v2.6RPFL7LCE4W675T2B5VHFKRNKY/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/11','v2.V7BZDVIN3YS27B3MS3XNF6EE2G/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/12','v2.NK67OVP4I6EORN4UOPV4JLYOBJ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/13','v2.CEAC7TYQBVQIMX5QN7M4XBJNEY/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/14','v2.M6UFQLKE6VAJ4PDKK6TPBNPURU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/15','v2.II52TMXFRPXHTHG4D72Q44YTQ7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/16','v2.HZZINHQRBVKIKEKTG3GBHIOZEU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/18','v2.CXZR7EWHCEI46S5DH4QGYZES5L/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/19','v2.WMOLBJYLPM3VT342YVLBWAUJTO/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/2','v2.YJIX5ABH3RD76X5OVTVH66RFVX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/20','v2.4D5KF37AZL5CLWN3IMTYW5AP6B/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/21','v2.4H4W6L4U6LNID4AR53MXNEGHKX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/22','v2.H6JPTSZV3YFDT7INCW7QWQ5ZLY/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/23','v2.DN4ZMUNMAKWNQC5BCKBGGFOMKI/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/24','v2.EHAKXMCUGWWLTPJXBWXQF5QZKN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/25','v2.EMB4JXB4AUZVII3FLEQRBTCKRZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/26','v2.YNT2R6MSV5T5V6AS6FA3XRII52/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/27','v2.2R7JF6P24B62FVJGYAL4EVHEIX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/28','v2.3EMQQIMYF3PKMEJFPSV6JFHWLP/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/29','v2.A5ZQF3FO5AJDRDVMEO5VB5VAHF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/3','v2.653ZUF7ZZYN5F2NHJIAVWU4SBO/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/30','v2.TGOGUKCXLFOOZCGYQD5EM2L7RJ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/31','v2.MPTHP34WUIR27OYRY22WSHQKRZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/32','v2.WSS6YIHRC7WVKEUDWC4IIPXFZN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/33','v2.EP6NULXCOX5SUGR3BOOEYOSGXR/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/34','v2.DLVPTSSD24VBWGEOKHOXFRIVDW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/35','v2.23SJIAVIEAAWWMOMARMOHFPVGW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/36','v2.K7OWLWI7C36J5AGPIB37QJGNPX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/37','v2.DLSKNONCYIPK7HGGWH5CS6O2XF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/38','v2.G5GN7PDE5E5IP7QT533JZFNODW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/39','v2.2MIIJGKV6NGBPRBRTPGCNME2FG/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/4','v2.SZJE2N3TCQ2WXYES2BYV5E3SDN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/40','v2.MOF3LX4LIHTVJKQO2FCYXKVW27/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/41','v2.PKMH4BPS3OF55X55IGK6LHNKCM/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/42','v2.P3LM5QU3TCNDF2INRIPQKV5WV4/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/43','v2.YTTZRN2ZX7QLBFY5GZC2KNFISP/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/44','v2.RFJWGLVPNNHG5HOA6IHB6VQ6T7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/45','v2.IXOA226T7CB37YXTXWPP6WXFVG/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/46','v2.LCOSDXTC3TFZ4KQOISOESOYBMX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/47','v2.55MKPUH3SO2N3PLWQWYGWLXQIK/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/48','v2.YH5SQ6QDUP7W3WFM5XVNRCRNZS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/49','v2.2LGRY7E3UBAZJKOAHJJUSEYXEZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/5','v2.JBOITIYRJPMEFQLXTSFOMFLGPK/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/50','v2.CQN3IWAITY3KADAKKS6QF2YDJE/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/51','v2.UQB473E6QUCNTG37DNBR4TPVQC/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/52','v2.ENV2PMZB3SV6ADWM5DZSTFSSEU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/53','v2.YKYW6SJLAMCYZKYDKARU46T4FR/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/54','v2.ONDXDYY6SUDHLCHU6QB7RLHEQI/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/55','v2.L7NR66L2D7REQMVFCK43QE7LGR/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/56','v2.IPNXX2Z3WWIR5OYWFQPXPG5YE3/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/57','v2.AOBMJPHLOFWHCQGHD26Z2JRZN5/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/58','v2.P2CLP2B5XP7USRBIYAWS2TKHYF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/59','v2.HVZMCOFRYWKLS653CYUE74A5V5/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/6','v2.3BLWR6VYCTUI7TNG3RAVCWQ2B2/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/60','v2.WOYZUZ34LIDF5JZJSFHHMHLKRI/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/61','v2.NWFU5P3737MVMKVQKP5T5TA33X/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/62','v2.CFZSLWW5BD2WZRWDOSURXAMKR5/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/63','v2.D3PHCE7XNMVG2DDJ6VAXDDR2HY/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/7','v2.H2SWJPZTAVMRDHBNM23KOQCBMS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/8','v2.MTF2PS274AHSWUNMQXQC4OKQ2G/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/order/9','v2.25NQXKZLKS3NTQFRVFDIQS4T6F/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/pallet/22','v2.3P6BW46AKTTA3F6PGSD6CWZQPZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/pallet/26','v2.T2REJCZWCDJLOB6BGSLPSUO6Y5/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/pallet/27','v2.A5X425D5MDFCDXT7LJPTRVL6YW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/pallet/31','v2.L2G6QIP3SFDKHLMKFSTSFWX7R7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/pallet/56','v2.D3L2D3DLYLJZMKAKCY7TXBSR6E/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/pallet/58','v2.N4TPETDJSZ3FGRAT45LG7ZBNSO/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/pallet/60','v2.W67HWS73D2OGXY7LG6XAD7ZL5K/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/pallet/62','v2.MXSZJWNLPGU6C7NOWGLQ72DWWR/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/0','v2.5ZAFUITYKQC4NDBRCEQF6PMRUL/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/1','v2.37C4MSCFKCNLW2RDF2QREWJYVZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/10','v2.S7GO7SHMG6VHROH5ZQPK2GLNA7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/11','v2.2GSJRMDYHRHQ5OXD5F53QID5YH/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/12','v2.OQEOHWRKKJU2XCX2BFJCU2YYC3/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/13','v2.LEOOHGLJN5QLMMSLLEYQVF6PMK/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/14','v2.MY5OT566GT5M622ZGLL5I2RHYB/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/15','v2.2UU47ABUPSEOWUE3BTTRV36VCJ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/16','v2.UU73TKL56AZYQUX24XI6UPY4BD/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/17','v2.HV25XZI2GMWP6Q4UCLORFRLLDC/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/18','v2.DAPCSB7WAW3HUEQBWIM6SXXW3Z/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/19','v2.PHUZKMVPUP4CONQYUAXGJH56BF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/2','v2.XKVZIWER3ABT6PSYZ7BX4GLLAM/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/20','v2.SXZ7UL25G2H5VJOYYLQDYTQWN7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/21','v2.X22U6TM6YPHGWKQJTNE23QKBSA/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/22','v2.74BHAV7KQXDUVWM5WCULS7YGM2/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/23','v2.3KSTCPD7BVIRDQMHJYIGHXXEKN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/24','v2.7OASBLNH62JNBLENORCK4JG6O5/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/25','v2.VJDYI6NMSNWTNAJZDXXXSXFPD2/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/26','v2.P2XFTDQSOTZMTDBDKAE3ZPBBMF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/27','v2.KW56BHGEWDNB22MCQKCNFRX7NS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/28','v2.DT7YPNRXLHHXN3IK6OC7HEUY7G/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/29','v2.5XTZ52WDGQUHKAXJKEVOVVD5B4/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/3','v2.4UZANWOIDXHNJJFN4UURRLDCAQ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/30','v2.OKVEOKFGDHOF6PXTNJNHHHCEHN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/31','v2.NONYQRKIHH6RHJYCBDWA22G3CW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/32','v2.EHTGB6W7TKYIXLGNB7LEHIUTD4/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/33','v2.HN5WFD5YOX5BYURIMMLSEQRS3K/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/34','v2.LYEPNNH7DD75HAGNEHRBE6WNU6/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/35','v2.NJ346GGCIP2V57LOTZNOXJENWT/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/36','v2.ERP6HTRFY5IV5PXU6FBLXMGKOU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/37','v2.HO6VDHUDWQUX3T6BVGXVKD55DD/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/38','v2.GTNNXS3PDBOJ6QVQKNQFP2DVE2/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/39','v2.UHIAZ55QXZMYJAGQBUOAAYTMKF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/4','v2.ZQUQND6R4XST3PDTET2WIEZYIL/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/40','v2.VDVAOZV7TZGMSEQ7HDZH23CV3U/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/41','v2.E64H2M5TRNOAV2UBGYFHTBP44S/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/42','v2.XNIRKTDEJUKRZSRKMWUTEOETPV/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/43','v2.HOR2OGVPYVBWLBCUURCWWSHYBN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/44','v2.QTLYTDSAWS6JZOS45AW6726BK2/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/45','v2.3BX2FXDSDUXFISG6R5STZTFCIG/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/46','v2.JCYZRN6CIUXGVVNIQTTZYWLVBW/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/47','v2.N4VKW3AHRL6VELXJD3PLJJNQQ2/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/48','v2.USRI3RSXTPHDUFJKGGNWIEMF7T/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/49','v2.T2BMGAEZDOGNZ34GR3UYAYYSJS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/5','v2.FH2ZKQRZ3JEH5KAB77LRNS5DAM/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/50','v2.SRZORB55X3ZQI4K232NZDW4D7N/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/51','v2.2ECKS6GCUBUFMG2SWZ5GWF35UL/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/52','v2.3LDHE44DOHSBXG3JSQDQSTWUYV/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/53','v2.FOPMEOQAZD4YN7IUD6IQ3UZU4U/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/54','v2.GFXFQOJJ5BGYRJKD67IRWR5AAH/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/55','v2.GHAK7SMD2D2VXMPRI5FH3WJF4I/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/56','v2.WPQQCHA24T66RVMYRCJQNM3DQU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/57','v2.OKELJUKTDZSIJCG7QVZYMJXJXM/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/58','v2.5QSXQYLNBSMN5QOYFZSA3PXNDN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/59','v2.2TL3YY5VAZNUMZFG7MNBAYL2VK/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/6','v2.LYFYMG7KUYHTY77RR7DGBPDYJ7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/60','v2.C6OPWNBLUWP635AEG2XR6RKP66/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/61','v2.QIEDIE7MXEFTU4M2QUYCRM7TVH/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/63','v2.ULMNZH3737U6SSSLNGGTTPBAIB/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/7','v2.43BZJZ2QLH6JMRWRMLDYIYJGKO/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/8','v2.GRJ3UF65FUAZJMVHEZZJP7Q3HY/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/parcel/9','v2.TFQ3K57LL4BNQ7XZ3YKRPZXTCI/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928093373),
('~fleet/publisher:mail/0','v2.A2B6ST26RUA7MEL7KMRA3LE5WN/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/1','v2.CY4B7WIS6IXOBILW7K3VPVO57Z/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/10','v2.NOGUAL46HCKZRMWLJ7BLVBEXAB/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/11','v2.KQA6HQJOJV3CSS53VNIWVZ7EWF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/12','v2.IEHSETDJKYFDJN3LRGQEWXCEKZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/14','v2.YKPF6TXVCEYRWASQCDGURMSRGS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/15','v2.K2XIBQF3NMBMXAJ4BSZJ4G4LAT/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/16','v2.UWJG4XOMFBUGK4NAPV3Y35W5Z6/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/17','v2.4ZU3A65AIQM4MCHOFP5O6QS5VU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/18','v2.G6RJH7ZDEU4TWISR2VA7TSEBAJ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/19','v2.JRULHIY4LFBPNAXWAY22GWVKFU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/2','v2.JPYNCYFMYQ3N3YP32TQUD2HM3V/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/20','v2.23SH6RDEDJO5HDQVPYNIWKX4M5/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/21','v2.O3FWK3DKULVQHK236GKMH7UMHF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/22','v2.NIUMCFKCYBLUY4KBNJTZWG76TA/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/23','v2.JHLNKSPJCQLEKEUIDD4AFB3WMR/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/24','v2.SOV2VIKIAOSW4AL4RW4HIRQ6HV/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/25','v2.5PM2KDJJEZBELA54SES2KQ4HXX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/26','v2.6KKPXVV7NFIJR4QBJOECMS3YV4/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/27','v2.WUGG7T46SQMOIPYPSVQT7EKGJM/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/28','v2.WJQ4FZY4MQWRJKYDQCO7IHMW6P/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/29','v2.K2HPAOPGPGECRF4FSZREWC3ZOH/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/3','v2.E6ZT2RU5UNOYKNDAGQVPMCQVLC/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/30','v2.WNRMSJJHZXMCIMCQ6KL4FQXL6K/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/31','v2.SSJUVGU4A6PLA4CWJL4CJPKQ73/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/32','v2.QOHQ7FEA2DIW6HWE3UFZGGEBOV/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/33','v2.UGVGK7R5N3HTQUUN67UU2U2JLU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/34','v2.KS4BWN4ERQTADL2JFVMM7XYGXU/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/35','v2.SADHIECONRF26RTYIZ7PP4DIOL/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/36','v2.2TL6EESIC3255KPPKGXN26KJWA/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/37','v2.E6O6PTRVL4ODCUQWUU2JQQXSNV/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/38','v2.LQJ5DGDWX4LD5GDPV627NDI33P/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/40','v2.Q6DU2A3NLCPHZBWOIRXDBCGLAF/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/44','v2.YZ6Z4XQ7EC3XMTLDOJTG7KJDQX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/45','v2.2WFIXHPFEHHO7GZJTXMVOYRT6G/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/46','v2.NRPZDENQLTRQZNHFESO25J723Q/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/47','v2.QFGVWW3CA6BAKDZVYEXKL6OLQS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/48','v2.L3FLNAAT5NBPWGLPGD2V65TWTK/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/49','v2.PNCOPJR3UYJMJXSTEVCFAKTQMI/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/5','v2.OVTVBZVHJDDB6YYRYGVP4YAFQ7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/50','v2.25PBACC62ZGJ3VJEEOAOES7PSX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/52','v2.26KSRIK2HFQNHHEEXCTKWG5NNL/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/53','v2.SELJXB4JNYRPKTWNSZVTXOR6JZ/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/54','v2.6C4GYXDB5DUI6VSGF55ZM3ZTWS/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/55','v2.MWZI4OEACILLUQJXNW7ZYJI5ZI/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/56','v2.DOUIW7K2FFSPVPGLEY5PJFPBGC/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/57','v2.P63BWNIAHXGQHZJCDBKD3Y3NP7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/58','v2.BV53TRFL77UJTL3ZH2QCDHRRTH/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/59','v2.BZXOKT7NFNJGWBPPHGM52K7UEX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/6','v2.ZTLD2U4UX57HWWC5FVV4Y6WPZG/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/61','v2.IKN3QAMAFLGGVRX7CKYTN7C6P7/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/62','v2.GPGXUTCGDKUBLB3HG25YXIWBO3/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/63','v2.GGU5UCZUPRZLQCHMKWIVGXQ3XA/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/7','v2.TOGSBTIV6H4LIVAVCBEZJVRQ76/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/8','v2.5CLXZAYPFUTNMJCULTTZEJMAW3/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368),
('~fleet/publisher:mail/9','v2.HMB6BECLWYAWXIWUVJ4FFBASLX/v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798928106368);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.DSLFHIM6FIGHC4AEMAM77HDGVB+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798928057084,0),
('~fleet/pallet','r','v2.ISFLUWUPQ5NVQTNYBWBFBEVJAZ+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798928058238,0),
('~fleet/publisher:mail','r','v2.WMJXI7VTETAB5SHC5YGMLRUWDC+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798928058925,0),
('~fleet/parcel','r','v2.6KOUHM7OUZC7QJN7ZJFFXPDJQ6+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798928059347,0),
('~fleet/order','r','v2.FP36VEDOGJREBO3MAVI44OMKJR+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798928059556,0),
('~fleet/ledger','r','v2.QTQYTBYPF2A2KSE4OSO3F6SLWD+a-7-8-nfalmaa3qdqk~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798928059739,0);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
