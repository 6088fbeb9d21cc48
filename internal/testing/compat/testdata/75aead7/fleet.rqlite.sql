-- Written at 2027-01-01T10:21:57Z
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
('done','order',2,'01a2d0c53aede6d0b375acadf8bd3c72','01a2d0c53ae2abcfac5c9f9b94cac22f',1798798916322782,1798798916333427,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.322372,"finished_at":1798798916.3333657}'),
('failed','order',2,'01a2d0c53b32c953560ea3f09f28f4b4','01a2d0c53b2360e147c1c23f0015e32e',1798798916387672,1798798916402552,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.3875484,"finished_at":1798798916.4024916}'),
('timer','order',1,'01a2d0c53b5418ed226ebe771f6c0c04','',1798798916436551,1798798916436551,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.4364004}'),
('far-timer','order',1,'01a2d0c53b7444d74f25afece42b5b52','',1798798916468920,1798798916468920,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.4687352}'),
('mail','order',3,'01a2d0c53baec1f6b670ce9df3c77e72','01a2d0c53b9f465f50dbb0ec71d4ffc5',1798798916501818,1798798916526046,'DONE',3,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.5016725,"finished_at":1798798916.5260024}'),
('parent','order',2,'01a2d0c53bd13cf3cef8eff8a3a11334','01a2d0c53bc53887b0f4000228827414',1798798916549299,1798798916549299,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"6d5b771bef415c975e54f05365dcb013":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"4a3e36159b1d94d3ebdc22f1bb594940":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798798916.5485704}'),
('6d5b771bef415c975e54f05365dcb013','parcel',1,'01a2d0c53bcbb7bbad4744a629800f8a','',1798798916555414,1798798916555414,'DONE+',1,'["shipped","","parent"]','{"id":"6d5b771bef415c975e54f05365dcb013","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"6d5b771bef415c975e54f05365dcb013","deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.5552487,"finished_at":1798798916.5553346}'),
('retry','order',1,'01a2d0c53bec9172d101e7773ffb6e57','',1798798916588203,1798798916588203,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.5881157}'),
('parked','order',1,'01a2d0c53c08d2e55553bd2f58428c72','',1798798916616582,1798798916616582,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.6165092}'),
('halted','ledger',2,'01a2d0c53c1c7186010c434769b089da','01a2d0c53c10069bac02fd833394263b',1798798916624189,1798798916636107,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2d0c53c0fb13514870997ca118118"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.6241345}'),
('suspended','order',2,'01a2d0c53c613c1a51dc32a5eca6271d','01a2d0c53c3aedf89fe92357eb4f0c06',1798798916666142,1798798916705251,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.6658332}'),
('cancelled','order',1,'01a2d0c53c5d0a5405d89690aad50e7e','',1798798916701705,1798798916701705,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798916.701603}'),
('quorate/fleet','quorate/fleet',2,'01a2d0c54070cc7812311ea37f41b3e4','01a2d0c5406ed9df7917ab5d7a61ecac',1798798917742305,1798798917742305,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2027-01-01T10:21:56.701682766Z","handled":[{"kind":"open","key":"01a2d0c53c57e750ba6cd15faeb2854f","due":"2027-01-01T10:21:56.695862Z","began":"2027-01-01T10:21:56.701615182Z","took_ns":62515}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2027-01-01T10:21:56.322745392Z","handled":[{"kind":"open","key":"01a2d0c53965da616fb4c655f0d6adb8","due":"2027-01-01T10:21:55.941143Z","began":"2027-01-01T10:21:56.322569762Z","took_ns":160710}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2027-01-01T10:21:56.333392317Z","handled":[{"kind":"close","key":"01a2d0c5396e2ef7a4bb4d1298cd9bdf","due":"2027-01-01T10:21:55.950778Z","began":"2027-01-01T10:21:56.333317801Z","took_ns":67992,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2027-01-01T10:21:56.387623733Z","handled":[{"kind":"open","key":"01a2d0c53b1c5eecc01b55e951d97351","due":"2027-01-01T10:21:56.380056Z","began":"2027-01-01T10:21:56.387563595Z","took_ns":52620}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2027-01-01T10:21:56.402521379Z","handled":[{"kind":"lose","key":"01a2d0c53b22bdbde80554872b8eba0b","due":"2027-01-01T10:21:56.386977Z","began":"2027-01-01T10:21:56.402377348Z","took_ns":136394}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2027-01-01T10:21:56.468886806Z","handled":[{"kind":"later","key":"01a2d0c53b71beae924ed32b8a282ef6","due":"2027-01-01T10:21:56.465265Z","began":"2027-01-01T10:21:56.468750963Z","took_ns":127740,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-08T10:21:56.468783421Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2027-01-01T10:21:56.501788078Z","handled":[{"kind":"mail","key":"01a2d0c53b926248bba130db742a075e","due":"2027-01-01T10:21:56.498588Z","began":"2027-01-01T10:21:56.501688507Z","took_ns":92697,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2027-01-01T10:21:56.511416196Z","handled":[{"kind":"mail","key":"01a2d0c53b958075eaa5652c4d13cb28","due":"2027-01-01T10:21:56.501267Z","began":"2027-01-01T10:21:56.511339819Z","took_ns":70630,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',2,'{"at":"2027-01-01T10:21:56.526022054Z","handled":[{"kind":"close","key":"01a2d0c53b992601d542cd1854fb07e5","due":"2027-01-01T10:21:56.505351Z","began":"2027-01-01T10:21:56.525927945Z","took_ns":88490,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2027-01-01T10:21:56.549237861Z","handled":[{"kind":"ship","key":"01a2d0c53bc147a055e35ebb0ceeb904","due":"2027-01-01T10:21:56.545328Z","began":"2027-01-01T10:21:56.548690326Z","took_ns":353932,"effects":[{"verb":"spawned","definition":"parcel","id":"6d5b771bef415c975e54f05365dcb013"},{"verb":"spawned","definition":"pallet","id":"4a3e36159b1d94d3ebdc22f1bb594940"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2027-01-01T10:21:56.56098363Z","handled":[{"kind":"child:parcel","key":"66cd703f38ca59d042b6d17be08bfdf4","due":"2027-01-01T10:21:56.555351Z","began":"2027-01-01T10:21:56.560860133Z","took_ns":91913}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2027-01-01T10:21:56.616563587Z","handled":[{"kind":"open","key":"01a2d0c53c05363f6fa65a44c372851b","due":"2027-01-01T10:21:56.61304Z","began":"2027-01-01T10:21:56.616519731Z","took_ns":38876}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2027-01-01T10:21:56.62705715Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2d0c53c085dbd6f38a80f13bdda5f","failed":1,"error":"bank refuses","due":"2027-01-01T10:21:56.616368Z"}}','7da9ce52ead4c22e2ec9a16e7f7864cc'),
('retry',0,'{"at":"2027-01-01T10:21:56.588182228Z","handled":[{"kind":"open","key":"01a2d0c53be6213ca77164e93859686a","due":"2027-01-01T10:21:56.582791Z","began":"2027-01-01T10:21:56.588129944Z","took_ns":46085}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2027-01-01T10:21:56.666120903Z","handled":[{"kind":"open","key":"01a2d0c53c36322123f28a9bc80bf0c5","due":"2027-01-01T10:21:56.662138Z","began":"2027-01-01T10:21:56.665942743Z","took_ns":170774}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2027-01-01T10:21:56.436511958Z","handled":[{"kind":"soon","key":"01a2d0c53b507287f53769fb35e879f7","due":"2027-01-01T10:21:56.432632Z","began":"2027-01-01T10:21:56.436419508Z","took_ns":84265,"effects":[{"verb":"scheduled","name":"expire","due":"2027-01-01T10:22:56.436458385Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798798976437,'expire','{"id":"77132b8660f23d45065699d7130a9cd7","kind":"timer:expire","created_time":"2027-01-01T10:21:56.436462201Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'order','far-timer',494660523814,4952398916469,'expire','{"id":"ab78eb5f494a370ccb7c3f39e8316e88","kind":"timer:expire","created_time":"2027-01-01T10:21:56.468839481Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(11,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"22aa16babf80510bb22917c395710328","kind":"mail","created_time":"2027-01-01T10:21:56.501739292Z","received_time":null,"data":{"Log":["mail"]}}',1,1798798922606,0,'mail server down',0,0,0,0,0,'',300,'',0),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"17ce7700fa455cecec29bc7182062cb5","kind":"mail","created_time":"2027-01-01T10:21:56.511377636Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'pallet','4a3e36159b1d94d3ebdc22f1bb594940',514012027701,0,NULL,'{"id":"4a3e36159b1d94d3ebdc22f1bb594940","kind":"start","created_time":"2027-01-01T10:21:56.548871308Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2027-01-01T10:21:56Z in process 25202 on vm,until=2027-01-01T10:23:57Z',0,0,0,0,0,'',0,'',0),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2d0c53bebb44fbf4c1db2cbda05ae","kind":"charge","created_time":"2027-01-01T10:21:56.587822167Z","received_time":null,"data":{}}',1,1798798924346,0,'bank busy',0,0,0,0,0,'',25,'',0),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2d0c53bee8661925735cc06faaf66","kind":"close","created_time":"2027-01-01T10:21:56.59038632Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2d0c53c085dbd6f38a80f13bdda5f","kind":"refund","created_time":"2027-01-01T10:21:56.616368528Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,'',25,'',1798798916634),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2d0c53c0fb13514870997ca118118","kind":"audit","created_time":"2027-01-01T10:21:56.623950941Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,'',25,'',1798798916642),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2d0c53c11efc361db07f97c968dd7","kind":"close","created_time":"2027-01-01T10:21:56.626001093Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2d0c53c64f809f733b09c962bbb7e","kind":"close","created_time":"2027-01-01T10:21:56.708844305Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2d0c53c672644067180718e43a5eb","kind":"work","created_time":"2027-01-01T10:21:56.711801601Z","received_time":null,"data":{}}',0,0,0,'running since 2027-01-01T10:21:56Z in process 25202 on vm,until=2027-01-01T10:23:57Z',0,0,0,0,0,'',0,'',0),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2d0c53c6f3adc46ab14d83982b3b6","kind":"close","created_time":"2027-01-01T10:21:56.719796203Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(32,'order','delayed',494660523801,1798798976729,NULL,'{"id":"01a2d0c53c78e6d73dfad5399f26213f","kind":"close","created_time":"2027-01-01T10:21:56.728280658Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2d0c53c7a4e0a8846ec6c5b9e408b","kind":"work","created_time":"2027-01-01T10:21:56.730091502Z","received_time":null,"data":{}}',0,0,0,'running since 2027-01-01T10:21:56Z in process 25202 on vm,until=2027-01-01T10:23:57Z',0,0,0,0,0,'',0,'',0),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2d0c540686bf604473e7e77157a09","kind":"fleet:cancel","created_time":"2027-01-01T10:21:57.736753236Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('6d5b771bef415c975e54f05365dcb013','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('01a2d0c5396543eeefc21d3af146013b3aa0'),
('01a2d0c5396543eeefc227405ef6b9e283f4'),
('01a2d0c5396543eeefc228485484cc4c1656'),
('01a2d0c5396543eeefc232fe6834d5f19dd1'),
('01a2d0c5396543eeefc23533ea55e9ac00ca'),
('01a2d0c5396543eeefc23c4cf4dc4b174027'),
('01a2d0c5396543eeefc2450e725341c737ea'),
('01a2d0c5396543eeefc24a7af629d08c6b28'),
('01a2d0c5396543eeefc24e869aaa3ba4b8ec'),
('01a2d0c5396543eeefc253740e639111a976'),
('01a2d0c5396543eeefc25dacb29fd248dba3'),
('01a2d0c5396543eeefc26939a325080e2f94'),
('01a2d0c5396543eeefc278e927bd77559286'),
('01a2d0c5396543eeefc2b141f8e9c2ee0a68'),
('01a2d0c5396543eeefc2b2abe1f0f150a47f'),
('01a2d0c5396543eeefc2b3215b4267eff768'),
('01a2d0c5396543eeefc2b750e5762906e8c8'),
('01a2d0c5396543eeefc2bdf546cae5a3d88c'),
('01a2d0c5396543eeefc2d5dec33a82733ffd'),
('01a2d0c5396543eeefc2e800c5c2fc261513'),
('01a2d0c5396543eeefc2e843a506d06fbb3f'),
('01a2d0c5396543eeefc2f174c5b13a2e2bf0'),
('01a2d0c5396543eeefc2f4c9ef11db7c6654'),
('01a2d0c5396543eeefc2f72cc026020e4b89'),
('01a2d0c5396543eeefc2fdb344dab53ed57c'),
('~00016655/40aa95b2e7c213f183952c9e493f520c'),
('~00016656/40aa95b2e7c213f183952c9e493f520c'),
('~00016656/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('store 01a2d0c5397ae4708bde18853fc308ae',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/order/31','v2.CRDY7OMXB65KUT4SFVUD775JIC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/order/37','v2.DZRCU2F7GLKQB64TWBHETF3PRV/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/order/58','v2.H6EIXS4Y5KJV7VKJARFIBQ5ZS4/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/pallet/40','v2.44K6VEKREZZCG4XWNOTLGA67VF/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/parcel/33','v2.3T3V722ILJUHI2LNPTTHQ4PGIT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/0','v2.XG7KAB6DW424XEKIWRN73DOJF2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/1','v2.QP66VX74ZQSIRB7HMSFK2YDDTI/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/10','v2.OEQW6XI7EHCHRTKN4OYS5Z6LM2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/11','v2.CH6WY5BIVJ5UKDW3ILVGFMVCHS/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/12','v2.WRTTHM22IGPJR4DPYHAE5EIWZT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/13','v2.PDAXJ4YIWY7OIAET5F4A7XKORV/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/14','v2.X73GQA23UEH6YBHWEVO5ULMJHS/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/15','v2.HCDWO6Y7XOKSMRBXQY2HF33LZ6/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/16','v2.XZ6RZIQUUX5ZC2RZREELSMGTPU/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/19','v2.UKVBZI2PLZUGYGNGBVLLGD7GE3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/21','v2.BXXHKYKXOS7RQRQGKBHRYIDG56/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/22','v2.PUYFFAB6DHI73TYFBJA6UEO6O7/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/23','v2.M7EYGBRTPHADLTZDS6BSYKOD2O/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/26','v2.EXMDBTQ5BE7ZSLO5VJ5EGSCRIX/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/27','v2.6JGX4TX4A6EWCGBY4YXBCYQUP2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/28','v2.SALPTHLEQNSEWQETD7FZWZOPE4/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/30','v2.H7AGQVSWB2YHQRYX2FZFUAIRBV/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/31','v2.NCRGRZGKIZZYQRVK7LDY6VWVQJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/33','v2.QU2KZZ47KAVE3WX46OESINPT5X/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/35','v2.INIHW542RYZIBERPUXEA6QDGH2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/38','v2.NFKTJTXEXTLV7LNHPUGETUAXX7/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/39','v2.FUBO2EJ4QYYSWB3GC5CQNRJ4ST/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/4','v2.OJSHUM2QSGMVBHX2S46DPMBAHX/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/41','v2.TNA5TGII6HWQT2DH2QVSNOYH3G/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/43','v2.DDXTULGTUIXTQWHD4CWOCD4UFF/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/45','v2.ZXFRO3PWIXYL7365MHJXTIO7YW/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/46','v2.SCOCH4CPV67SQGO7C4HYPKLXQZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/47','v2.PCVIJCXSML34OKMVAVA3JL3N32/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/48','v2.3QMAHZDJRDETEVZFF7H2MFQN3O/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/49','v2.SAJITIF5KUBQDJUOMKKBVFWXSY/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/50','v2.YHX4TI6WYQR5LUT5G6P5VCZXSJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/52','v2.VJUFFLPLX6OTUHLHVWBHHCC2J5/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/53','v2.L4G6QP5QQRXHKDOLQT2LTILOYY/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/55','v2.EDOEE47QK2DBD3BF4ORHN4LVAN/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/57','v2.A7AEJ4HMPB56PB4NIMS2EB5DQQ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/58','v2.MZVWW5TGRADIA6TK7AQMWSPMOI/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/6','v2.QPU5F6XDUUXTQUWXWAKJ5S5UCH/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/60','v2.4MEIMVF4FYY6FDIWHTBA3NS6SA/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/61','v2.MNS7MV2ZU6FRDJNUZ7HRJZZHWC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/63','v2.F7CWZY353NJC2K6W766HRHRLRM/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/8','v2.DFMV5DZ4IX2MIKI2V2WR7IFAGV/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/publisher:mail/9','v2.6PLWFRBKCYJGQ6JJXOYM2NSIRO/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931057358),
('~fleet/ledger/0','v2.VA6AWHH7LHUVYM66V56C6XEZQS/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/1','v2.TRC6L4MZAWFYM65YDSGZOP5KEL/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/10','v2.HV66KAAJ5N7CVLQGFLL5ZBH6O3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/11','v2.NCFID7HRQTNVN4GATLJPDX4AIG/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/12','v2.P7PEGL2EERQEB4Z3NJKABHDMAF/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/13','v2.TKLUTOK6SDKWCM2UWKGNCAZ4PW/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/14','v2.R3MVAARE4WSS5RHKA3UMRFTTVC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/15','v2.DXZKFIJSACBIYM5NRM7Y7HN7JL/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/16','v2.LE66OLXDQPXH4DAI5XG77ONH34/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/17','v2.JKVY5XLWMW3WZX2XQIUXDKDKRB/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/18','v2.QFXJ3CR454UT6ZHCLAZBZTVZ2V/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/19','v2.BWWCMPFDRCNNISOAAV6FQUZU2G/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/2','v2.NB2WRHRHQFUPQEN6L7WHDW2HGB/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/20','v2.WIJUU4QL4Z43VZKSKW3KVKF3BS/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/21','v2.WIQ4KL2HXFIZYENS2GYG5AMWYL/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/22','v2.ZHWGHZKQZFJRGTKBNLH3KHHHBT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/23','v2.GXWW76VE7BB35TD6ZNZOVMLVD6/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/24','v2.OQRMPFWITHRWL6OV367LUC3KGL/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/25','v2.AJNB27AVCSED7YY72ADO5DFNHL/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/26','v2.YZSASXH4AIJIIWHE3JNHLYNMQQ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/27','v2.QMLOZNGCSJU722NA3WMJGNAEI4/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/28','v2.AC6EIHCYHFGGQMCKSHCT6GQFE7/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/29','v2.YI2USHOWG64XXT6P4WWK4VOF3N/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/3','v2.GQCMKV3M5TQCZPZORNRMR7AEVO/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/30','v2.WJQR2PVFRLG3FEOPP4D7S62AFZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/31','v2.AIWW4LA4HVTZ6T7A2PMZIU5Y2W/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/32','v2.76RZXGP53QXKSSAZFTOQSDWKST/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/33','v2.USDDMN4XNTB5HUY4KOHM3A6ORF/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/34','v2.7WYWEQ7JLOC5SN7XC7A5DGLOVL/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/35','v2.45QMZOBN3UCFOKIM6MKHT5CUVM/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/36','v2.EMURZU3X6K2YJLYPEPBCKKDX3L/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/37','v2.RM67KBAKWMBDML3GMUUWOINZU3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/38','v2.2ON3JDYQRR2UYHWY2OIRFH2EAC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/39','v2.LMW7AEH5YDU4A5XIRKILB6ARWS/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/4','v2.BM7KO2YS35CXUWIC5FBUVCB7V6/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/40','v2.WKC66F3BHAN7VAAMDQRSTMRZ55/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/41','v2.3RGMOTEF7JOTCECMZDGECWY2X2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/42','v2.MYRNOMCL5AU45635CS4P2TFTGH/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/43','v2.37HQ5JPOJHFZ6NQHZKZ4KO5MMH/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/44','v2.RHO65VCWI6DJ7ICNAZCHRR7DWF/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/45','v2.JL6Z7EZC6AA7TZDT6IT2HFUWYH/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/46','v2.2Q62EE3KEI7XDEZOWN26FVF7MA/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/47','v2.3NI5DGY4N3CIBMBMOR66FPYSAP/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/48','v2.ZDAGL2MPA2N2D4ZVOWUCZRF3E5/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/49','v2.DRJZNDBAK2XUOG5AF7ZMTGIJCQ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/5','v2.ZMPOESCQ2HWYPKICBEL3UROQYL/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/50','v2.36UMXR3HTV4DTDVCKGR3W3HFGJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/51','v2.3CEOVJEI5WW2LEHAHIHORRXRCX/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/52','v2.REFTRDBKMVTBVWDWW5Y4BO2L33/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/53','v2.HAI3UIPKAO7U577F7DEK4KUS46/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/54','v2.645JCU27K477EDMUUKKC2EA4XA/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/55','v2.O5FZQFXD4QJKZ5F4XIKBQ4WJJW/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/56','v2.ROKZBFKOWQ7OACSUOWY2SQNCI3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/57','v2.PBHVLOYHU7FNRZA37QYG7GUCRW/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/58','v2.7VMQ54LXV6ZPGJMMPNU2QXO57U/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/59','v2.AYK2AQVQPRAEW6ZNHV4XRZ26NJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/6','v2.DHTCN3GXBPREITXV2KWPQWX7SC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/60','v2.YO7ASXHHQUAFOV4EMZDGBI26HL/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/61','v2.SJ6Z4OYLYMC4GPJLFHTD2LQZB5/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/62','v2.C3I4OYH72QKD4OMWMVZNLRCFP3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/63','v2.K4PJ42JLKRD4VRBAFAE22VSBOT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/7','v2.YG6VISDWDVWBKM5WQQKI3ZPZE7/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/8','v2.OORLU6RP4LDGI4QWOFQHT2UKL2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/ledger/9','v2.CYQILEMRQ5EBU5JX2W7DMBIRI7/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931042414),
('~fleet/order/0','v2.GVCIGJMCZD7H2TDHTNRXXDJWZJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/1','v2.QI35S24Q6QIN542TZ3SDTCOBZ3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/10','v2.FXIZ7SSQCLDPCBK2YHJFQZCAAT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/11','v2.OA4DBN72EA66VYTIEEJ34373XQ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/12','v2.JVYLBR34SEOAE2GVAS3Z24XO4T/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/13','v2.O3TZO2FMD4VSRU2OPEFLQ5TYIC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/14','v2.CMPJS7Z2E34KZD4OVPEKKLPF7F/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/15','v2.JIH5VM74NYNZWID5FBUUW4723J/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/16','v2.ACYRMU53GKW5FLJDPONN2ECBAY/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/17','v2.CVMR5OGTTNMB3JQGELYZOHHKKU/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/18','v2.4P6UQPMZGVRO5IPN5X4QBRHVBM/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/19','v2.NE3IHCNXFBEA754JH4XB5S52QT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/2','v2.UBDVLDD7JAWYCVGJDJNDS6KBVZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/20','v2.HMLOQOFHQ76FGFQBDYVESZICIE/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/21','v2.ESJNUQONXI5XT7ZUQSSCYOJCAK/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/22','v2.FPWWX6JQS62TJBQXM34LG7ZQOL/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/23','v2.EYVWK2FC3YMNM5CR7BALAL4RRJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/24','v2.5UCM457BOSG4Z4JFI3QG2XGTCF/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/25','v2.35YHCEHKADXLCCFTX26NWNJ7H2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/26','v2.ZM6NLHQD77JEJVRZAH2Q6HZ445/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/27','v2.SURJU3BSCTJR7OC6GQDBDXSR6C/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/28','v2.SLHI3ZEKFWJHCX67D73PSPTYDE/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/29','v2.75TLHZBO5AJ3MMQYPNDZW6RSXG/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/3','v2.IITFI35WVYWBEBCY6ZU2SAHMDP/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/30','v2.TDKXVIYVPHRRNWNDG4SWC6PTWP/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/32','v2.HWPY3CXERNLPCXZPIAZMB344ZE/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/33','v2.QQRVLSXSRREH2KYVDAHNXL63HD/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/34','v2.K6UHZ6LYUT6GW5VBS3XID33DIB/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/35','v2.6DSH5AMH6P7B3X6T2NTE5WTGVG/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/36','v2.OLELYQ52LL5US45AYEZQQQJPBP/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/38','v2.ZWWIRHFMBEBSFWC5POX2IJZL5U/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/39','v2.3J462LPGB2DUC3I33KEZFBJ6YP/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/4','v2.XRFSWAHJNA5OMS3246TGRNQYZJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/40','v2.DU4SSIFDVW6FCTYGIGOVJ3ZGZ4/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/41','v2.C3WASYQ2RX3C2556MM37US7TIC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/42','v2.U6LHYCBDJMKHEFF55UVZFQQ6CC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/43','v2.2RYXKWI3WW4MTYUHXJHSGWPUVA/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/44','v2.XHMNB35VPYKEVFKRIM7ZXVYNCS/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/45','v2.ZVGCQ253JYN3B3W24WQBLU3KFF/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/46','v2.O54LXIVGDFRRWWOLSOAUXF75KA/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/47','v2.ZRC4RH2ENNUCTOPP4JSNLIWGWC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/48','v2.UFSLQCDH2ZEAPSZ7A6EMCOZX27/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/49','v2.ZB27EHNHCQRMSQ5V5JUVKQ4EQN/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/5','v2.346UYUHX5MZG2XDSB5TFRTWZGR/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/50','v2.NTKIGH3PUJQ3CBI3OXHQAUHJYZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/51','v2.EUHXEGMISQM7SGZ7Z3RNPYAAJN/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/52','v2.SIEQAS3QB2REGQJDCBTRP6NCAZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/53','v2.DNU6BVOQA7SRHAWV2BLPJ6VQ76/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/54','v2.EKJEW4TZSAOFWTJGRX2IWJGA2X/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/55','v2.JQ7IAVFGD45PUFN2PWZYQ24C53/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/56','v2.ZNFZ34RUXG2ZFOYZTLGYRXPZYV/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/57','v2.G2ZWXC433EWQAIWYB5D6F6F46A/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/59','v2.6AKEUZON2FZH6NREHMGHYYK7HD/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/6','v2.5AJ5DY7ZDBF4OE3DKCNENKGO54/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/60','v2.6EMWHY3GYNGMPFMRP5U4DOCFQ4/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/61','v2.NCTRN5ZRS53IWJKTUNWJDQMNKD/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/62','v2.BVDR3BWEG7RQUI3E37SMWGO5MU/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/63','v2.WWPAYKQ3ZNJN5WCSTRG6WSPHAY/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/7','v2.4UEC4XVAZRM7C7TJLEAUDIWSR6/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/8','v2.RWM3RCCKX7565SSTSV4FR6TMT6/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/order/9','v2.OQSSKHZO423KJJ2ZQ5MIUGVUGG/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/pallet/0','v2.LMC35Y6R5MGCXO52NSSQRDHW6U/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/pallet/17','v2.VQUJZPIGN4NKHP335F2OWQUL2Q/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/pallet/22','v2.5LUXVNUB2UV6B2WHV3NJOCSCWI/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/pallet/45','v2.B27YZUZNLPWG2MDS5JB4HNB3BY/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/pallet/48','v2.V5XHCVAXUKAV7DVW6J53NKY6WQ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/pallet/51','v2.5CU3XZLA3BNSDFA6GAKQUZUGIN/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/pallet/61','v2.6DBODGZDZ4IN5KRNEKWXW7C7US/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/parcel/3','v2.SM5GOG62FMVYTBU3EOZL5W5VZM/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/17','v2.AZJFL6NO424ES6FJ3K4WLKMZJC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/18','v2.WQ4TOUMKXFAX3L6NMKFBG25JC5/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/2','v2.UGMF6EN5JWV3SKXYK3XUGZFMH2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/20','v2.5TFMSUZ3VGU7PI5FBQ7NWXWE4M/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/24','v2.5AUZTXNDXCM66XVNSVRRPDPDBQ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/25','v2.QI4UDSXCH7TB7BC55HTQMYZIGZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/29','v2.IQWJEFL3RPIIRY6KA3ZCMO3EHS/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/3','v2.KFF5T6J2THU7FNZIKKYKSVC7AT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/32','v2.3XHBQNLLKXEJVJVG4FDRGGFMOH/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/34','v2.IXTGVQ5QVLHWD3QABMH7DVA7PR/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/36','v2.GCSFS5NSI2CQ63PIDX4BFFO2OC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/37','v2.UWBNRNPGRZPPAO3VDUBSZLW5Z2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/40','v2.Z7AQHJUMIJ3BJUXS5BWKOC4HRI/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/42','v2.NVSH7YXOWJBRQAXYOQGBER5LXR/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/44','v2.ROUKAIXL3A2BMOLWAQKRA2PFKH/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/5','v2.DZKCKDOGI3DLV3X5ERWXJV6J6T/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/51','v2.AE5MFXJC7O7BY4UV5FWTNWWADH/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/54','v2.4X5OCZE6PSHOG2ISPNVTPGVJXT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/56','v2.WN7PX2FF6U4Z42B6VDUA2UZ753/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/59','v2.6C4FLNRKSWWRM5VMBBAFIRSMGN/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/62','v2.6AT3HLZNX7BFZC6RGZLIA7K5DZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/publisher:mail/7','v2.UC67V6WDFWOUNT7ZS7DMSQGVIB/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931067418),
('~fleet/pallet/1','v2.ZLMBXWC5MW7Y466PW4E4HVA5N7/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/10','v2.6MZ57IQVTOPKEO7NRQCHP6YS7F/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/11','v2.OZAALKYSEOISJ47GOFKVCG3666/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/12','v2.NOCKA2IWIVZPOWH4LXCJIJYMVN/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/13','v2.QA55BISURWS4K3XJYWM3FLYXAG/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/14','v2.HNFV3JUWSDYPO4XBIMHMGNSCW5/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/15','v2.RMRCDSQFBMDNNXJ3BUHSSIUDST/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/16','v2.74NGBEGV7OCHXY74XMCDILOTRB/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/18','v2.5SPRTVXYIEVKSI264L6SGTFUBU/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/19','v2.U5BZZXFSBCMVHIYLHZEQTC5T57/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/2','v2.CPGZMH44AL2F23YDWDNHZNJY2I/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/20','v2.GUVAAAJXMSDCXY4PU4DNC3GTPP/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/21','v2.NS2YFKFL2H6X65C3VCJC3WFT5P/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/23','v2.I26CZ5SMUDIFN34I6SCRN2NEMP/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/24','v2.DNAZJ5CYPORTVZ5VHPSFNKY6DO/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/25','v2.JG4XXKJVZJSZVL5BV6CM6IU3K5/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/26','v2.KZE2NM7MYCPVMPKQBIQR2QPNYS/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/27','v2.VS22S7RWVFQGXRXYW6M6LEYR6K/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/28','v2.VIOOPGG3WZQU6TJ4Z4KDL7OWOI/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/29','v2.G64U3G7HPYM7U6YGYP7MG2LSND/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/3','v2.BULPSH4YRQDW5U4VP2GTSM6BLT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/30','v2.ELKUZD4R56BH3SYXA3AT57VNKH/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/31','v2.OTY2I4AGXNXHOAU46IZDPXQZDP/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/32','v2.EVITS6YA5L323BS42FILNVFFEY/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/33','v2.I6ARXYRJODTPSJHZSCL2ARFSF6/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/34','v2.7YHSZXPHLXRPVYX7UJA4ZCLPEK/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/35','v2.T2UYLERBXHVVBQIANO2KNHRD44/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/36','v2.F4TRBXNNFA7GSXZHT2WYW74UC5/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/37','v2.ZASOLXJ3PFVRF5XVSO2TS64SBA/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/38','v2.IVAP5KARLEDYWOSL4AZLUDQTP7/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/39','v2.FPTHHWC6LNZFY5XEYHFYK3EZ7B/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/4','v2.QMU6Y2IJ7KW2EZWMP5KMT3UC3R/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/41','v2.OWAJU353JHSE5LZBJFPPBU22RB/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/42','v2.XVJMMK7TFK366ND7B5M5CPKDUX/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/43','v2.3Y5MJHPALNHH7SJHHGFKDEVTL3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/44','v2.KQIMOOWPLPBGAWORFUIZL25GUZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/46','v2.2PPNMKAJT2MM3EFYA7ODVX2M6B/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/47','v2.BR4GPOWGEAC5G77KGEDHPOA4WD/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/49','v2.PSU2T3QZ7LZJZLGEJEAXCIWX4X/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/5','v2.VNRLQ6LH67DDZJ2CMF6HISHR5W/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/50','v2.RJ6Z3HIBYDNJ23HJBRILAJG5UK/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/52','v2.WM5YP2JWKVOHJT72RCSY6YOMOY/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/53','v2.64AMOPIUZZL4I2Z2SC7K4ZKBB2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/54','v2.OAAIOZRN66DYGPQWSHM5RWKZRE/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/55','v2.ZT4LI6FDN7WTYXMHNT5IAX6GES/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/56','v2.EFFJRH2RWARY3ER4YR23SHTQUR/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/57','v2.GUQGN3VN5VX56O4HUL4I3CX6VZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/58','v2.LMN4FUUV6BJ2FLXP7SLRV4TGD2/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/59','v2.7SJZCXH5NWKKLUX7B6OHGRJOQR/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/6','v2.AYLRXKTYBIMWQYLZLVVNIUZ6H7/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/60','v2.PXDPRMYZ4DV7HYAQLVCHPEK5I6/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/62','v2.HDA4HUMG3OTSZU3BIEJ4AMVNAU/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/63','v2.NL7J6JDL7SVBHJM2JIDGE5PMZZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/7','v2.D5EHED63JVVEMQJSWLTEJMOWHY/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/8','v2.WNDFWHTMW2WJMYBTJLDUOWO5LP/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/pallet/9','v2.CHT2V54PB375H37KTHH74BVWN7/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/0','v2.SQSMNW5BLMKVUTEDOBUDJBUHTZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/1','v2.DDS5TI6X6UPGMTKSKFXO77QBBZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/10','v2.TU6SYMWXVYBYQVRQWDQMHOALET/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/11','v2.BI3IZ32KZZGE4SSJAOC2GBCOTE/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/12','v2.GUYJTKMR5QXMDFCJXXYCQ4L2IX/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/13','v2.EQ2LGZOEKFINYWKXUISZ3XMTF3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/14','v2.VWZ6Y4RNS7TARSZVVY6YW7UDWW/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/15','v2.Z2Q6TSFRTBDE6QZOJBTJCRPTUO/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/16','v2.6INEMR5USMKLFXCYQ77T5RROBR/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/17','v2.R5P3I4CDPUDU6Z5ISMIZJTTOVI/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/18','v2.MIXHOXVP6XZY6HHUVJJLFFG3CG/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/19','v2.YK7E7YM7HZPFREIKZMNNQNZIRO/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/2','v2.TDD4V4X7KCU5LSCQ3UZ7EM4UGM/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/20','v2.F7RHSB5GJ3MTHFCX3J5RY6QQWC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/21','v2.5FZMMF4AIBOTJGTAFSG4CHAFZ4/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/22','v2.CYNI5NUO6BHV35NNEKJYC3M3PD/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/23','v2.U7OSFQNIPH6VVZQUVUOZ2MK422/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/24','v2.P22IAKHD2IDNKYXJ6KIWQZGU5H/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/25','v2.TBFVNK6OBXIWL6X4SC4WOM2PIK/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/26','v2.NIPNCMT2SXNH7V727OCSJCG6MQ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/27','v2.RFROZPRDEMB5BMTS6SW234ZJFT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/28','v2.LMM7E7MAR37AFX2GCXWEEUUQ2A/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/29','v2.OJ6UH4V42XU6STZUQE3YPOBOGQ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/30','v2.RE2ILK5Y7RJMQDY3ZTUPUZDALO/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/31','v2.I34GQ5PO64ODQYJHQHKULGK23I/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/32','v2.H35BOQV4V3H4TSUCDDRHOXDTVJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/34','v2.H2XPGRGCTY2TEF33FUYUZUMF6E/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/35','v2.ZNFVQ55SXW2ZMXBY6UCM2ODBM6/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/36','v2.TOW3CWXCI7JOWLPA2ELVC4IIYK/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/37','v2.BDMD4VDL6FPIJD2JRUSEZKQO5M/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/38','v2.JRWVO37RWLY65ECO4XPNU5ICSH/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/39','v2.MISSY53BQSFUFWQMVKZNWIZJS3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/4','v2.NOJNRSTYAIEKNY37I5LXLOGCU3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/40','v2.IVIXWJQQ7EWTTN2TQPLVKCNA76/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/41','v2.5GRWPDVZ4HPVGANHNJ6B2LSZXW/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/42','v2.PV5UGSY2YUHMSECE5FZ4BDCAQJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/43','v2.NR7KK4PLZNXPZCH33VYJV64QFU/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/44','v2.GWEC64GFGIIZZKBAXQBDJQ4PLC/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/45','v2.W2XOQH6H6ZOXIRNUAQ7UZNP4EJ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/46','v2.LQ4GDRSK7QHBGDDOTHNJX6VGIO/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/47','v2.B6D3LTYBDJOOIFWWWYYFBLWN45/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/48','v2.LFFWWXSN2VUU4G7446KPMYLFL4/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/49','v2.G7IJBG7IFEOTB7SNHUL376CV3L/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/5','v2.7MRBCBQK4R2ZQ5JFPBNTC3GBM3/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/50','v2.NIKKEDKAJIVLYAXX5PKIB3YTIX/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/51','v2.JQKYV3B3UCBBZMFIR32SMI64ZI/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/52','v2.C4QTXO5RQ76LOXPW633RXBVPVS/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/53','v2.C2CUIU5XZ5IMCWQSPQ7HJYUKZO/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/54','v2.TI2G34X4IH755JUZA5YHZSBJYW/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/55','v2.2KS5OMA4QAFDKOVH3PNGIDYMQI/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/56','v2.ZXJD43LCWPILWOZ56WHVLWLMXE/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/57','v2.FERXZUUPQBT2A6Q7W7I4QPAAAE/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/58','v2.ZR2A5X3TBI7LP5MFSZ4QJQDQAT/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/59','v2.RJDZBDCBEYJ44EYBCJQFQFXDSU/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/6','v2.B7HOUHUNFWCDKK6DDF3K6JN4M4/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/60','v2.CUZEZJZPNPLWX27QYYKLGF7HEV/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/61','v2.W5GZXMMEWEEIRINE7TJEXAPX73/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/62','v2.I5J2V3VBXOTZ3Q7UJD3WLMWPEG/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/63','v2.CZUL54QCM46SK4VTBWHWPSVSBQ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/7','v2.3W3DYNHJXBZZ5FNM2WW5C6PKGG/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/8','v2.UMKYKSPNN7A52V5VLSUX243TOZ/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779),
('~fleet/parcel/9','v2.NRK6YDDFXJQWKID2ID2GR5WEUF/v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740','',1,1,15000000,1798798931093779);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.SDXWCC4CQK5ZDTIGOJOBJZ2JRS+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798930967056,0),
('~fleet/ledger','r','v2.B62AHMJ563KM7JLZV73JG2QAYR+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798931006441,0),
('~fleet/order','r','v2.6FSNZUJQS645QJL43VJ2P4VDH4+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798931016512,0),
('~fleet/pallet','r','v2.65YZEMW5FNKROYESBLUMV3SXZ2+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798931016512,0),
('~fleet/parcel','r','v2.MIGMQUNMNLSB4L54M4OBHFSFOR+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798931016512,0),
('~fleet/publisher:mail','r','v2.TMOCBTDAWECXNY3WTFFUKYUXOD+a-7-8-1910b2hdcnoy0~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,15000000,1798798931016512,0);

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
