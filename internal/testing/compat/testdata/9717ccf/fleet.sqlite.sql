-- Written at 2026-12-29T12:14:29Z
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
('done','order',2,'01a2c1b92e35d50b85f12b9df62b85ad','01a2c1b92e0376a8603c523ed42bec14',1798546468355928,1798546468405299,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.3557034,"finished_at":1798546468.4052675}'),
('failed','order',2,'01a2c1b92e609c2617b40e0b6526edcb','01a2c1b92e60a42217d9f53dc5635748',1798546468448156,1798546468448498,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.4481046,"finished_at":1798546468.448448}'),
('timer','order',1,'01a2c1b92e7d6a9819dce8cc21662149','',1798546468477448,1798546468477448,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.4773886}'),
('far-timer','order',1,'01a2c1b92e97557e490be872a18ca54d','',1798546468503946,1798546468503946,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.503885}'),
('mail','order',2,'01a2c1b92eb509bf971b9240af53132c','01a2c1b92eb252c555588d0ac5ff6dc9',1798546468530048,1798546468533254,'DONE',2,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.5299854,"finished_at":1798546468.5332146}'),
('parent','order',2,'01a2c1b92ed0a938433d2aeb64b98995','01a2c1b92ecf6e2d9037b0d037b8e397',1798546468559598,1798546468559598,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"a223341614bb0a333b7e10fe9ad3d32e":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"3aa8ccd13f3e995c156845cabc1d8e43":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798546468.5593987}'),
('a223341614bb0a333b7e10fe9ad3d32e','parcel',1,'01a2c1b92ed0e81bb292aece724d4d24','',1798546468560153,1798546468560153,'DONE+',1,'["shipped","","parent"]','{"id":"a223341614bb0a333b7e10fe9ad3d32e","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"a223341614bb0a333b7e10fe9ad3d32e","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.5600593,"finished_at":1798546468.5600746}'),
('retry','order',1,'01a2c1b92ef354a79e015cda9e13af7f','',1798546468595436,1798546468595436,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.5953832}'),
('parked','order',1,'01a2c1b92f0d6c2734f8857cd006ef81','',1798546468621847,1798546468621847,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.6212313}'),
('halted','ledger',2,'01a2c1b92f21f65fcb9c7e70c9bd12e6','01a2c1b92f16041d970a052b7b61eff1',1798546468630122,1798546468641219,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2c1b92f1664b448923e907559d9f4"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.6300826}'),
('suspended','order',2,'01a2c1b92f72f2678bfbcf2253883f4b','01a2c1b92f2d176a3c0db04a05523746',1798546468653630,1798546468722367,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.652558}'),
('cancelled','order',1,'01a2c1b92f5831b6857477a2d8a25280','',1798546468696064,1798546468696064,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546468.6960025}'),
('quorate/fleet','quorate/fleet',2,'01a2c1b9336e7e8426db0ed0fbe29e02','01a2c1b9336eefd78847a9de43bb8229',1798546469742154,1798546469742154,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-29T12:14:28.696050112Z","handled":[{"kind":"open","key":"01a2c1b92f5712b29c3562c0c189a236","due":"2026-12-29T12:14:28.695668Z","began":"2026-12-29T12:14:28.696020466Z","took_ns":26380}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-29T12:14:28.355841406Z","handled":[{"kind":"open","key":"01a2c1b92d70318b89f0e56eee370e04","due":"2026-12-29T12:14:28.208889Z","began":"2026-12-29T12:14:28.35573706Z","took_ns":100779}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-29T12:14:28.405281582Z","handled":[{"kind":"close","key":"01a2c1b92d7488a7f96f9145687314db","due":"2026-12-29T12:14:28.212125Z","began":"2026-12-29T12:14:28.405241778Z","took_ns":35977,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-29T12:14:28.448143133Z","handled":[{"kind":"open","key":"01a2c1b92e5ec7cc004fb4cb457dd5c5","due":"2026-12-29T12:14:28.446981Z","began":"2026-12-29T12:14:28.448113548Z","took_ns":26460}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-29T12:14:28.448491467Z","handled":[{"kind":"lose","key":"01a2c1b92e5fea372c0b85bd028ab992","due":"2026-12-29T12:14:28.447815Z","began":"2026-12-29T12:14:28.448432767Z","took_ns":56075}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-29T12:14:28.503931604Z","handled":[{"kind":"later","key":"01a2c1b92e972cea4d0779c9ae0b3d0b","due":"2026-12-29T12:14:28.503526Z","began":"2026-12-29T12:14:28.503893944Z","took_ns":34384,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-05T12:14:28.503909834Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-29T12:14:28.530034831Z","handled":[{"kind":"mail","key":"01a2c1b92eb1cd4082e382e71c4421b1","due":"2026-12-29T12:14:28.529612Z","began":"2026-12-29T12:14:28.529994145Z","took_ns":37761,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2026-12-29T12:14:28.533219593Z","handled":[{"kind":"mail","key":"01a2c1b92eb4d2e6bfbfb012f3e69cfd","due":"2026-12-29T12:14:28.532857Z","began":"2026-12-29T12:14:28.533187443Z","took_ns":20579,"effects":[{"verb":"published","name":"mail"}]},{"kind":"close","key":"01a2c1b92eb59ea39e5b87d2769668ca","due":"2026-12-29T12:14:28.53301Z","began":"2026-12-29T12:14:28.533209194Z","took_ns":8426,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-29T12:14:28.559583669Z","handled":[{"kind":"ship","key":"01a2c1b92ece7f2d38117a12121d859d","due":"2026-12-29T12:14:28.558972Z","began":"2026-12-29T12:14:28.55940789Z","took_ns":155251,"effects":[{"verb":"spawned","definition":"parcel","id":"a223341614bb0a333b7e10fe9ad3d32e"},{"verb":"spawned","definition":"pallet","id":"3aa8ccd13f3e995c156845cabc1d8e43"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-29T12:14:28.560491912Z","handled":[{"kind":"child:parcel","key":"48ee9e549bef426329b06e1ffb1d93d7","due":"2026-12-29T12:14:28.560079Z","began":"2026-12-29T12:14:28.560396954Z","took_ns":87544}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-29T12:14:28.621832504Z","handled":[{"kind":"open","key":"01a2c1b92f0c3dd6521fa0e96ac75415","due":"2026-12-29T12:14:28.620662Z","began":"2026-12-29T12:14:28.621241275Z","took_ns":586329}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-29T12:14:28.629460247Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2c1b92f0c2bbb50297af337677508","failed":1,"error":"bank refuses","due":"2026-12-29T12:14:28.620962Z"}}','237741826e74ad39128e873f93d009f9'),
('retry',0,'{"at":"2026-12-29T12:14:28.595423644Z","handled":[{"kind":"open","key":"01a2c1b92ef257550de4a7c5381762dc","due":"2026-12-29T12:14:28.59488Z","began":"2026-12-29T12:14:28.5953946Z","took_ns":25597}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-29T12:14:28.653615712Z","handled":[{"kind":"open","key":"01a2c1b92f2a415821b9ebc2e70edc78","due":"2026-12-29T12:14:28.650833Z","began":"2026-12-29T12:14:28.652565011Z","took_ns":1045712}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-29T12:14:28.477434178Z","handled":[{"kind":"soon","key":"01a2c1b92e7dd8e64ae611613b256d88","due":"2026-12-29T12:14:28.477113Z","began":"2026-12-29T12:14:28.477397389Z","took_ns":33783,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-29T12:15:28.477412157Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798546528478,'expire','{"id":"5f0d64260de780473fd7308c6ece5cfe","kind":"timer:expire","created_time":"2026-12-29T12:14:28.4774137Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(8,'order','far-timer',494660523814,4952146468504,'expire','{"id":"25d94ec36f3f688419eb0638dd772421","kind":"timer:expire","created_time":"2026-12-29T12:14:28.503911466Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(10,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"35b8ae1545d1ae28f5f95e43eda24486","kind":"mail","created_time":"2026-12-29T12:14:28.530015816Z","received_time":null,"data":{"Log":["mail"]}}',1,1798546478030,0,'mail server down',0,0,0,0,0,'',300,''),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"11b0205948c016f9840feb03dfad6717","kind":"mail","created_time":"2026-12-29T12:14:28.533197862Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(16,'pallet','3aa8ccd13f3e995c156845cabc1d8e43',514012027661,0,NULL,'{"id":"3aa8ccd13f3e995c156845cabc1d8e43","kind":"start","created_time":"2026-12-29T12:14:28.559526242Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-29T12:14:28Z in process 16867 on vm,until=2026-12-29T12:16:29Z',0,0,0,0,0,'',0,''),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2c1b92ef36a0476877815a4fe10fa","kind":"charge","created_time":"2026-12-29T12:14:28.595072456Z","received_time":null,"data":{}}',1,1798546478168,0,'bank busy',0,0,0,0,0,'',25,''),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2c1b92ef372ac4690cb19eb8c7440","kind":"close","created_time":"2026-12-29T12:14:28.59517629Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2c1b92f0c2bbb50297af337677508","kind":"refund","created_time":"2026-12-29T12:14:28.620962432Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,'',25,''),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2c1b92f1664b448923e907559d9f4","kind":"audit","created_time":"2026-12-29T12:14:28.630151563Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,'',25,''),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2c1b92f21b1fdc23cb03904915123","kind":"close","created_time":"2026-12-29T12:14:28.641087229Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2c1b92f72943eea528f9f6727cdcc","kind":"close","created_time":"2026-12-29T12:14:28.722680778Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2c1b92f72b0fce92dc33e48cb1eea","kind":"work","created_time":"2026-12-29T12:14:28.722790223Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-29T12:14:28Z in process 16867 on vm,until=2026-12-29T12:16:29Z',0,0,0,0,0,'',0,''),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2c1b92f72026a29f791fc60947c4c","kind":"close","created_time":"2026-12-29T12:14:28.722878218Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(32,'order','delayed',494660523801,1798546528723,NULL,'{"id":"01a2c1b92f7271f3baaabda537d88e8e","kind":"close","created_time":"2026-12-29T12:14:28.722953229Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2c1b92f84122e352864990f7500d5","kind":"work","created_time":"2026-12-29T12:14:28.740652086Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-29T12:14:28Z in process 16867 on vm,until=2026-12-29T12:16:29Z',0,0,0,0,0,'',0,''),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2c1b9336d51a5dbf19952c28f9747","kind":"fleet:cancel","created_time":"2026-12-29T12:14:29.74148465Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('a223341614bb0a333b7e10fe9ad3d32e','.parent','parent'),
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
('~fleet/parcel/49','v2.MCSDSN34OZ56YUUAPU57RD5SRA/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483258428),
('~fleet/order/14','v2.D22EYFMBK35AMHP55OBZJSOV7U/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483258803),
('~fleet/pallet/41','v2.OL2A4W6NCHCZVDODGKAXCH3N43/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483259215),
('~fleet/ledger/43','v2.L4ECDWZ32UELJN2L3VDNYKSWFK/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483259683),
('~fleet/order/10','v2.ZINIA3WQ4DOV3JBNTNID2LNDWC/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483260604),
('~fleet/order/4','v2.6PW73MB7MCCRH5ZEQQC6AK5KOZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483260713),
('~fleet/order/47','v2.H7LPEEZDWGOKCSEUPBSGLLJP7S/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483260950),
('~fleet/order/20','v2.A5TQ4XTRF7HANKEOX522GLCD6N/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483261081),
('~fleet/order/11','v2.D7M2ZROWJLBE5JSQ6T7V2UDJHG/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483261213),
('~fleet/order/46','v2.BQJ44I2PHKJG5MSTFZBTKPTJHE/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289565),
('~fleet/ledger/0','v2.PFTVSOUIUJZZCBEVRSJTJCBZ3U/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/1','v2.T5JEVNEBAYHWAIMXHRL7ZKONUU/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/10','v2.NFLE55VGHCHMSPDURW5TQSEUXZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/11','v2.GDYW75WIBEFWIALGVGD24MJR77/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/12','v2.6PGOG3ZVLZ5KCH7CXKUR3OUICT/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/13','v2.VB6L3VJIPNNTW3OV5YCHBZVS3Q/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/14','v2.HAMZQ54YB5PMCKCP442S2UK27S/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/15','v2.2PLCFIWMI763FNQD2FU7B7ZCXN/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/16','v2.QL5POCP33EMZ26U6XPWS7DYONL/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/17','v2.ZJJFTI6LHJUNGTBNTDKDMMNUFL/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/18','v2.ZX5CQVRS7ERMN4LHURAU5BNYME/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/19','v2.EFTPFBZ6CPHDTQJJONSIVAU2YT/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/2','v2.DX55SZ5ZSJWIZGACO2HSZIDP3C/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/20','v2.HPNTBLBX2EA5NWLKTH5DMJ7TZP/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/21','v2.SRWY3IOXILZY2BAVDEBCGRBA5T/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/22','v2.QY2XDNYKNG32GP2CEEBOMGYBXV/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/23','v2.4BMVB7ALNSWC4WSHTUPYVRPFI7/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/24','v2.KMLAS4PRAJQT4VPA42NNECLJXD/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/25','v2.LEWTRTCW7Q6X32QOAWW5NI6LJS/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/26','v2.Q5OLYZ2NVXFH4A72IGYQDONL7H/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/27','v2.DRBHB7CN5HESXE2R5SYFSR2VVM/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/28','v2.I446TSRSB6D7H6ORZJPSBXGVTX/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/29','v2.3SUEGIJ3GCGAP3ZLN7QHLBZVKD/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/3','v2.HSVAQZ6E3HAJUA7IXU6BQE7XME/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/30','v2.ADQYGFTIY3OH6ZY6GEXDPLJGFB/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/31','v2.WJYGCQGURGJERQI6RAKUMPZ5NA/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/32','v2.FGRSUDVW7RJPERD54IOCBDBYKN/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/33','v2.BARCQPLP65NDVNGBEWNY5WSDXW/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/34','v2.HFE4IMOP6JAUXBIAZHZRBNTPMX/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/35','v2.CPYF3ZEIXU56QMVTLO7I5TXKSF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/36','v2.PPOYOEN2YPTL6TD4LHYJHZWO2P/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/37','v2.HJDDOYVOII5M5UBS7AI3JXQC64/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/38','v2.2XN76YC326QFOIDIBZ4BZ6G3IS/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/39','v2.BQJROKRXNY5W2S65NKA2O5UW6W/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/4','v2.4Z7NG2CVZG4ULFGDTVXX3RHBWL/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/40','v2.4XTQ2NZJT5HNUBJMCFV7QM246O/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/41','v2.MJKAWQWVFINTTIDDVQG5QF3HLJ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/42','v2.7QHPZMIKLLZLMZIHNJGFHQSDDE/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/44','v2.NFRVVCVT2UN3OCGPQNYDSXDA2V/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/45','v2.GYARGIB232XMU4C2O2ZC6FMHI6/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/46','v2.5L7YR36BKZPTUFVE256ZRFIKPF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/47','v2.AZU5TKSL4FG4N33TPQJOK4J57O/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/48','v2.GPB2RVFDZ6CVFC7JGMLIR4N6KV/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/49','v2.MWX2QOAOVC7VJONHIKINHYOSVF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/5','v2.QZZIQ5Q6JZEAG6HB3ZAZY3ZVZG/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/50','v2.FZLNIYXCBKAOAG3FFPVZNSHIS5/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/51','v2.JYLWRPSDO7CR5HJLNZJQATLXN4/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/52','v2.CS7JEEH6BFSVY35QU5ZIX36RGF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/53','v2.CRBE6OYI4OIINOAXY7UU3IFT5L/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/54','v2.2CR2CVYEH3HL3I63NCFVY5S5N6/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/55','v2.POEBVA3SZRBIQZTZE5YTAOFWVR/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/56','v2.JZ2SCLHNA4GOEYMJBDNCWRKWED/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/57','v2.USRRHMGDJPPVN2Z5VBZSL7KDPD/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/58','v2.3R4GIZC4XMAGWCKR4IHSPHH5BB/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/59','v2.3LZSBY54UQCHXK4A5K5KNJCXO6/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/6','v2.EOJRUL73VYHYXNFQ5KSFHWYJ3L/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/60','v2.VLXD2TMKMTIEHZFHS2SENZQPEP/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/61','v2.MZEZGSZGTWDY7PU5HGAH227WQI/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/62','v2.UOO5B6LMGCVQ3DD35GBCGPTJWA/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/63','v2.VGGBQOPJAVCDUXPBMRDRBIYF2D/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/7','v2.G44BLE4FSSXK2LIHD3RAWPKWIJ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/8','v2.IGIPTEZLBRQTP3BNWUER3BBY4Y/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/ledger/9','v2.TR6XORST26WGYLWTJALQ3PGEYG/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/0','v2.G4GVGMVZFQQZXQ3J6B3QFKGLBF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/1','v2.KVBDMXB34Q43D7AJJFRTKLX2EV/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/12','v2.GXTIOSPH56QM7KAGBYVHCA3BLY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/13','v2.G4Q65CO5CDT5CEAIHOX242S5K2/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/15','v2.PSAVCZG3OBSBLDXEIQD5UCVXKV/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/16','v2.4USSJZZB56FWRGRYFN3DXUPDJN/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/17','v2.VL7ZW5ERGCQ6IHW7DO26NOEGFE/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/18','v2.4EPUMSEI6GNKIJWM7HEJLWZAYD/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/19','v2.7FUTHTLD7DI2YAISJQEPP3T5QG/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/2','v2.CLKTT2R6ZBAORYHQ2E5545ZYAR/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/21','v2.PEK2ZCSJZFPS6BRRIJKHFPMEMN/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/22','v2.263L6KM7JOGS6JDYHSELLAQEGG/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/23','v2.6ATAWNMTGMEHR7MQX62BVEU4YW/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/24','v2.23OWLIOFRKSFUCGI2RQBPOPSLP/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/25','v2.FSLYVUH2ZLQ4HEGNB4RQECCLMV/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/26','v2.ZP6VM6FLODJS3SL3MJPWRMAWH4/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/27','v2.7WSC7AWUZ7MCE3Z6WO66ISLEUS/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/28','v2.M4ICQRRDDEQPPY64KL2WFG2KFJ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/29','v2.ASU6MHAKDHRIZ5BSSU74ZRGN5I/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/3','v2.L4MBUALQ77YIR3B2PQI5WHMNE3/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/30','v2.67ARD4JSROPIKD4QIADXQ2P66D/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/31','v2.YZHBUDKWCDU5RJ2IUF55S4HFSQ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/32','v2.QT7PTXVBISHKTXESSDMHKEQQN2/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/33','v2.4WRKITX7DFKCYO3NSD4VXT5MR3/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/34','v2.FSBXPQSIRC4NDZC6QRDKCKFUF2/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/35','v2.OW3E4HIHUJCJM47IO66HTMKF4L/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/36','v2.YPXED37YRCVU4A2LZSKKR2IOFH/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/37','v2.KWFFX3VSNTHM5V6EVAXDZT6CTK/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/38','v2.3GTLZML5LRYELW72CIBVAUGAUQ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/39','v2.WAWZONIU5QWP6IK3SGMWT4SHSR/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/40','v2.H2TR2C2FQR7RZ7RPPZ7QB6CT5L/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/41','v2.A73ED6FRVNQAGJCYUEMSWK6XKU/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/42','v2.GQKRCI2M6P7BXG4LA5TKS6V4VW/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/43','v2.DKRBK5VVW6Q4D2IMNQCI3LSZEP/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/44','v2.6VRYFMRWEUPSBEKVSRT3Q6HWXE/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/45','v2.JVNZULWEVH3KNBWSS7A2G7ZWJW/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/48','v2.IQRZKWVTI5DOVT7X4UWEPOBLVA/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/49','v2.M7YBOYZ447JGMPN3HZ2CJWEPJM/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/5','v2.Y5AA3XJZP33AEI3BHAJ3FGLKDK/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/50','v2.SI23Z64QQEJLBROTMIEKAY5UVS/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/51','v2.6OPUI4XLINO6WEQ6YS6PSZM45H/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/52','v2.IP73Q54K77D5KN3OISKFYNOEHY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/53','v2.G3YCDUQ65WQ6DFL3Z7DHHH774L/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/54','v2.YXYDMX7NFVP7LDUH52MA7HSOK5/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/55','v2.CJN53QC5X4M7WXI6LJGOCKMRKF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/56','v2.UWDNGCNR57YHTVLEGR4T6CMKOE/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/57','v2.H3Y7FY6RKJYN65PJKJAT72LR3Z/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/58','v2.QFHV4B3HYKPBHFZZBPJL3MYAOH/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/59','v2.6OBUCMAJEXZU7RE7TLPIBCCQ6C/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/6','v2.52QJUKHUTQMULCLWVR62ZTZ2TR/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/60','v2.7JKJOIT7KHZJFFOJGEU4T2M5XI/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/61','v2.FZAN6T3C3W64FBY2BCJTCFFAUQ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/62','v2.UZMMXDJHTKMRDJL3G3QBVIWGI4/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/63','v2.TKDUZQRCFX43TCSB5RM6ZPJNGK/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/7','v2.K4N5VS6RKEZZAW4J7THDONWHA3/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/8','v2.5UNSILJVMP4SAS67ILJNZUB4CT/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/order/9','v2.4BL7XQF3N4NFTQZ73MEYM24J7V/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/0','v2.FC44DHEOLHK2J3UUGIZKC3P37Z/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/1','v2.MLZD2A4NJZOCOTSIKNUVVEUX7L/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/10','v2.KDRK5KIDS3KRRYWTZI4XGC7UIF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/11','v2.4CWQBQDMXSGA3UCDN4ZSLB2H7O/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/12','v2.XE674QKLGCEVV3IAH3DZDPGW5Z/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/13','v2.6DJIKKAWHANG5CJH2AWYV7AVAD/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/14','v2.ZGY45U276UCLRHQMZOUKXR4UKP/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/15','v2.NZPA6C74IZRXMCZD32XYPU3RLB/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/16','v2.2B36BNP56AA5NF3VRDY2W4QDWM/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/17','v2.F6QGMN5OYLHLXUTONFUCELCACK/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/18','v2.NS5WT67H5GVEKCWABSLTW74JXH/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/19','v2.DD3KJSG7Y7CAH4BOC6RWXPL6UV/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/2','v2.YLHGT6LHOSWRHPIYRAK2J56WZO/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/20','v2.M2TCMT7UVZIBZLXYJ7R7HFW56T/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/21','v2.5WJLKVAC73XS5SO6PVTRT67AME/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/22','v2.JLDA4THP5VANZTO2WXZJVVPF2A/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/23','v2.5WQIE3DJOYY6XA5KTBZRZIA4MZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/24','v2.BBQLL7X7JHG55NVXE7AHYYJE34/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/25','v2.7U4WLKF4IZWEKJUL27EPGN3DSX/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/26','v2.RK3GLUIYPHVEOUM4CSWRW5733B/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/27','v2.5BXBMDZM7LPUOIKESK66S7KWRO/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/28','v2.7AXJG56UA2VC7GFK4L7Z55DQ4A/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/29','v2.AQTK5DMBFHARDKLUBB3OUPLJ5I/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/3','v2.BD7A67L4GUGVZTDJBCVHQXYOLX/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/30','v2.4AQKUFYWFRV6BC7FDZBTYXIEJJ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/31','v2.WUR6UQOBPXXY64PTVFYJTEISGR/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/32','v2.V5O5TGBHNFRF2TIGPFN6ERYF65/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/33','v2.X3ZGLCYZARM662STLAYXJUNS5B/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/34','v2.74ZFED7M6U7J2YUPEX7O3UU6YV/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/35','v2.EHVEUNPIA6FKEWIYHGUQRE7WJQ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/36','v2.4RZE4MWXZMPOMEJI3XU3AJWIAS/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/37','v2.ZZG4GXZ42UGHTSVDW4NB2M4KUU/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/38','v2.NJ7LZTRKNNERAH4OVLRDQMMNWX/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/39','v2.Y36CMDL6IV4UKXYCVXJINPZOBH/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/4','v2.FJMJESVGEHKJ5WH3ANMPLGDSDB/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/40','v2.TC6PF3XH6N7RUBBUHNETEFFTU7/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/42','v2.P4HDC2F2I5S5NDYBCQ76BK5ISZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/43','v2.VYHPLDKSIBLWIYMMSELMEGCNMQ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/44','v2.PQCFKOLRXDTUJUW4WKMH6HTZHY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/45','v2.UW4KPDRAFBZUBW7S5QOJH6VZMT/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/46','v2.UODSTEGO36IXGD4NJ3OQ7OVATY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/47','v2.VUB4SNNQN2XXQPSQLLUAL2MRQ5/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/48','v2.ZOHVRNWON4BWOYN2RYN4HFYR2D/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/49','v2.2GMIKXMIXNQTPVZEKSHMVKGGHG/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/5','v2.6IH77YTE5DMTEQ2ED5M24F4N6H/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/50','v2.X5EISZKMMJ47OHL6KJSTRJHL7E/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/51','v2.AXWSCTIPTCRDAPLXERRPRBA6WZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/52','v2.IDY7LC7DDKIPHZ3G5UESPO2ST6/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/53','v2.2MPMLIQH4PGDTHE7ZE4BX4L3Z2/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/54','v2.4CD6CL5H46REPIZFV6YSK2YQER/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/55','v2.C7YNVJIW2RBZXE7CK44P2UYUBJ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/56','v2.ISTP6CFCOQJREPLGTOVRDUWDD5/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/57','v2.IF5L2DYUJHLLPWJVXNMMDKKD2D/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/58','v2.ENBZDRFE3N7YSGRISLO7IMXZTL/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/59','v2.UL27SIISHQUSFAOCG262LNGDQI/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/6','v2.446LMTIDGSWZV6QRQ4JEKMKCYR/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/60','v2.MCJOCU4IQO7GYWGHTDQDP4EUH6/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/61','v2.47GOOCWNVOJEPGNFFLVFDEH6A2/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/62','v2.FKMZDBNY5THYQ5MFKH4OWQVDKW/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/63','v2.6JY7DMF3Z3R4FVPKLA4SETDR32/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/7','v2.IRE53HI7CLHUDYDNL6WFHURHOU/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/8','v2.2NZBDFKPVVR3ORNX6F46MZYWAW/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/pallet/9','v2.FXCCZAI7AQXZBFPIQ457NUJCBO/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/0','v2.XX7PD6ONBNWEHPRAET5SRHMBDY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/1','v2.LWRTLXEWIQKUY2JH6647LBFK7M/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/10','v2.C77CSY73TY7PDJ47Q4AZ5PHXXN/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/11','v2.VPFHQJJXSIRSOH5TB5FZ2OCLPB/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/12','v2.FPECB4INW4POH65FMO5GTHYT24/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/13','v2.KUCVG4HURIBQ5QDH5SDZQXMPAF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/14','v2.KOED33P2FJ47WZZULXVM54EH73/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/15','v2.TFHT6H37CHCEJOHHC4XABEONQM/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/16','v2.MM5TBLGBPVOYGW6YTSHP2PHZTR/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/17','v2.YISLILBQ5F7KZRY2FS5GYZG6BO/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/18','v2.QSG6SD4KIXJMB4FSATCCHMW63S/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/19','v2.QLW5ZYFQSTBV3PMM5POAINYJVY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/2','v2.7WDJNEIQDAMTQ5I5JV6MPE4X63/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/20','v2.QOZ2ZKAWYGVKPB7I5OZFYUEFYY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/21','v2.SW45DPN4F66EZFHNURFADNS3BZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/22','v2.ZBORH5HS5BZD2ADPHM5CWP7CJ2/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/23','v2.YOCKJMEKEHRB5NGZDMTGKSYUEI/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/24','v2.4XBYXPHPPF2L4Z2MLTA6LYWCGX/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/25','v2.GSHMJXDZS3DJBWCJ4MN6JUFLFY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/26','v2.TQVSEL7MVU72H5N3IV75IZJPQY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/27','v2.K6KTIMEVAAFQZH6ZSG5UTZGXLL/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/28','v2.FHMOWDTZ6U2VCP73DLEAVXIVUP/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/29','v2.22XZ5ZNK4635SRBBJ7KTFTTTDS/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/3','v2.NS67UH5AAFO555Y3Q44TWV7S45/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/30','v2.NOPPZ7K5EBBJVYRQK4OUBF7UJK/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/31','v2.FEMEH4HQFMSPAHUVKQCRSYB3WA/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/32','v2.KV6QC244MOAKDI6PCDUS4SY4FN/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/33','v2.BR7QS5FNIMTEAAWCVBS6DOKC5M/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/34','v2.QJJSGA2TZHUS7OSAH7UHTBSAWT/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/35','v2.3NDJZKI4M2CYDKEM5MOXFG4MIN/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/36','v2.AGUX3EXJDIKJJCPRYOZMYIRA7W/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/37','v2.NDMTJDAW376PWRSPPTBHBPBSK6/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/38','v2.JHIEFEXQ435TSN52DSFZ4TBITI/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/39','v2.W4AEHEGU2RWWX4ZBB5FOO7WH4D/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/4','v2.C2YIAIXDFGR2YWCQJTHBFFEEUK/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/40','v2.F3ZAX7IUMAXCFBFNRR5SSTZJBK/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/41','v2.RK35CGMQBRJOAZYAGAOV2GLKM7/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/42','v2.NRLKIQ5GYBEYFOLLJTN6KS353O/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/43','v2.FYQHFMOVRKBBKWFSAO4JSBCQBF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/44','v2.SVEDSYIU5MCS3FLGR7NRKUUVNL/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/45','v2.PAA3IWUY5IZHCZK6ANPGWU3QQM/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/46','v2.2IKT4CKUA7SH4FFV64WAEVGLDO/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/47','v2.22LJ4KA4NP2C3EHRFPAZ3NM6SC/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/48','v2.TOQBDPV5HTBG3LHJ5CPTEJSP3L/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/5','v2.XUEUQCEFPZXRKWKDDBNJGXL2VP/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/50','v2.5WCQQD6UPTVW6VKGMAMOEV3NPH/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/51','v2.BOUKMWLB2FACMA7GXBWPKTEZSZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/52','v2.6HVVCTVP7B6BSXVFOQNWJINL5K/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/53','v2.4HRJYR46FCVIH5X7EOZYMUT7EY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/54','v2.ARDIKY4HLEDTMSANLJJXSR5XFC/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/55','v2.55TYCQ74HUMJVP2YTBGXZZMR6Y/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/56','v2.BQV3MWVIBGFEFKNKQE4OOCQ3RM/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/57','v2.XFOHDCZ2RZHMPYNGYXR2VQ2WUS/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/58','v2.6TIMP36QWAOI7IUZQXK5LQJCIE/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/59','v2.ANHDPFDV6WKE6BOXOK5S26MB37/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/6','v2.7VJ4NE7YNHHZYG4RPG7WLFCBJJ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/60','v2.RKTNYIYIOBY4JLX7SEAD3QG44L/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/61','v2.TA5E7RNTN4CSSNYSCV34SXXNWB/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/62','v2.YM4NQQBM6I654FINT3VEH5BBWK/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/63','v2.JODHLGXUPMF3SD7QQBXFVJRLNV/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/7','v2.GM7EXQDITEZIVC5YWLKCUVLOR2/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/8','v2.67EH7GMPEUG6RXMWHZ3LYMSZNU/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/parcel/9','v2.FAEOIQ2TAWMJIID4KGLIXPM7NO/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/0','v2.FW4V2HPAFQUOZ6BVGM4WNFOLND/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/1','v2.I77PAV3YBSOWTWAPW4KZMEIRZQ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/10','v2.6UTKGOYU3VQKBQPODETHG6ICYL/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/11','v2.5ECPURQ25YGG2FPJ2QF4X6KTFZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/12','v2.2CHS4LMLV7BIF4KDW3SMPQEHCJ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/13','v2.6AJICNCKAIUN3AIQGUTVV26R5V/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/14','v2.V7R2AK3NTYM5RK53VTTJBI7UDJ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/15','v2.ZLRATHC4HJ75GR7PN7KDAEFKOZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/16','v2.QEKMHAIP6T32TUQKZG3WK2EJTX/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/17','v2.IKGCFWLQINMG4NP6JZEJM3RYIG/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/18','v2.YJBFSCFVO5WDQ3SW42GMSM3SYG/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/19','v2.USMDYKGEGA5ON5LN6YT3DG4NN5/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/2','v2.UZJ6UFPLFZGFAAZMSCATMZETEE/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/20','v2.HM5AZXA7UON6N6T4NRDWL6MVUB/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/21','v2.T2RFK45TJBVCDITRZ4ECVUSFUD/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/22','v2.DBIZDVSKLM56BBDSOF5B5RQCZF/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/23','v2.7CPBVWLUEVTIXPHY4NYRUJLH7Q/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/24','v2.QUQB2UKFY3UPD3JELQG7HQZH6Q/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/25','v2.JAZ3LZJFWDP6M27QE2LQTUUBVM/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/26','v2.APGR7YLHW6UOMW7R65VX7HINKQ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/27','v2.UEUO3MPE4IVFNXBP6BYAYIOWTZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/28','v2.25ZILY3D2RUTFME6V4PC4FIPFB/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/29','v2.X6J7FJIUKMOUYBFNOV6TKZ6CJX/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/3','v2.Y3VX5HWSVWTJ5I3PYW6YNVY7JR/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/30','v2.4X3WS3CTMPARA4QSKOH4HB7UQ3/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/31','v2.SZBSRIDKDD2W2NCHV5VYLGW6QN/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/32','v2.P7EKL4SJ5ZZ275KKSAWMAGVV47/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/33','v2.MLG7HJMH5TMBLXGI6KLQB3T2BU/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/34','v2.OZEK3QGHPTCOFVKTLSHQQHID7H/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/35','v2.TFDQ3EV7C5TJQEX64KJE74HYJB/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/36','v2.6RYQ65A4QBKGDYHBGWHKFNLD2V/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/37','v2.2OKQU6DU2QJ5B3M4TR2CD45IHE/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/38','v2.FR34BJPJYDV53EDLBIYTDRPPJU/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/39','v2.M743LEN2UQ6HUGL2BCU7Q6ULEQ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/4','v2.XRVYEA42EOUKCAQES5BXRQJIGE/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/40','v2.R44F7R7GFWHLAIQPYV43X5OBXP/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/41','v2.7VSRI5SIUAREZGS37V62JXNL3Q/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/42','v2.RQCSKF44VZI33KFXDATEWS2BKZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/43','v2.I23CDIZZGNEIA25PHK6WFMWZ4W/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/44','v2.M5UZPC6TZACAAXYAFOZZDOF6RX/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/45','v2.SKI7RJAI2LYNWYIBQIEURNAY5I/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/46','v2.T57UL6HLR6CDQD2YJ3KG3O3F3R/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/47','v2.OUN4RXLO65FENC3NU7BCQG3NNH/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/48','v2.AYGL7RJLD7SGUBVFGMEWGDG4J2/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/49','v2.FGIGV6ZFJSNY3XRCLCFVUKAH63/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/5','v2.4RXCYJHHAQSQS6AATPTRG455VA/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/50','v2.YZOTBSUDAQRBBVTKNKA7W2BLRH/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/51','v2.UIYVB4Q55PYZAQSDXVJNRZONTJ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/52','v2.3XQNREF7W4HHLINIVC6PNUO3EW/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/53','v2.2OMMJWTJFGUVXVYFXANQSX5WKH/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/54','v2.R5NVBED2I7IFO7OZYQ5NEZN65V/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/55','v2.XREU66E2PSANBLUJXL3DBGQPKL/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/56','v2.YXJ3CSBV74ERKBFO4GC2ZRF3IH/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/57','v2.NSQAIFN5OD44O36KIGQ5KB3F2L/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/58','v2.U2OWAKPG6AWHVSGJLO4KZYZXJ7/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/59','v2.YXXURHXBK5ZXMEZPP2JHTX7LE3/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/6','v2.MTQ5DYRAP4DB5K4UJW3GCRDHQM/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/60','v2.L6WZ4DSQJQ4WYO2CPTEB6KH7OY/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/61','v2.DOC6KE6F6OB2VJYMCL4DIG3ZOO/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/62','v2.GXHUIJ3BC7VR3A3EWORLLSWQ5H/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/63','v2.AADRC6NKAOX6MLBA5C6VG3NPFZ/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/7','v2.Z2Q7YIRSRXDDUXXJ724GPGS34Y/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/8','v2.SPCEIBFK47CZVNPMPNZOP2OR45/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890),
('~fleet/publisher:mail/9','v2.XNKDVZPSBDPNOUYSFBFGGIPYS2/v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546483289890);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.FRVQWEY6LWJP537OC7MYXKQRMQ+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546483236212,0),
('~fleet/ledger','r','v2.SPNFSD4ACGDTIJQGCLCT7JA6KW+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546483244268,0),
('~fleet/order','r','v2.U63ZGLKK24ZCW7OCBHEUWZIOQN+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546483244268,0),
('~fleet/pallet','r','v2.43OYVC2YZZTSIVSUKOUCY7HVCT+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546483244268,0),
('~fleet/parcel','r','v2.CLECPPJRTKKX7FBFNADOUH2ZRT+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546483244268,0),
('~fleet/publisher:mail','r','v2.5BQ6OBRQ4WZQCUKKBOVCMPV25P+a-7-3pquw658wnc01~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546483244268,0);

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
