-- Written at 2026-12-29T12:14:33Z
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
('done','order',2,'01a2c1b93e09a8331e8cb58955face17','01a2c1b93dfccbec021f87ba7fe0d8c7',1798546472444905,1798546472457898,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.4448032,"finished_at":1798546472.4578688}'),
('failed','order',2,'01a2c1b93e4919a0300bc881aa88641e','01a2c1b93e398b667124571130c678e5',1798546472505613,1798546472521906,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.5055127,"finished_at":1798546472.5218718}'),
('timer','order',1,'01a2c1b93e735a53222e4d3d12ac5768','',1798546472563042,1798546472563042,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.56289}'),
('far-timer','order',1,'01a2c1b93e937ca88b89144e8c0dd519','',1798546472595739,1798546472595739,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.595668}'),
('mail','order',2,'01a2c1b93ec0d79187823f4e860e1874','01a2c1b93ea182fd967a781570473168',1798546472609400,1798546472640171,'DONE',2,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.6093268,"finished_at":1798546472.6401463}'),
('parent','order',2,'01a2c1b93efa166ece22334a1a36e96c','01a2c1b93ee59a8c514dc549aa238ee2',1798546472677813,1798546472677813,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"82cf25ffb1a248520190a79c724807a3":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"924cae7d24aa4a62bf7b1f47ded7cfab":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798546472.6776521}'),
('82cf25ffb1a248520190a79c724807a3','parcel',1,'01a2c1b93ef6e6376d76df0d6a8c4f38','',1798546472694253,1798546472694253,'DONE+',1,'["shipped","","parent"]','{"id":"82cf25ffb1a248520190a79c724807a3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"82cf25ffb1a248520190a79c724807a3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.6941702,"finished_at":1798546472.69422}'),
('retry','order',1,'01a2c1b93f213397bbadb366158fd737','',1798546472737715,1798546472737715,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.7376304}'),
('parked','order',1,'01a2c1b93f3d11ed72a9eda9f6d1f3c6','',1798546472765795,1798546472765795,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.7655573}'),
('halted','ledger',2,'01a2c1b93f66f631eb2e149310160a2b','01a2c1b93f4d9e9adff378f3e9814d70',1798546472781917,1798546472806868,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2c1b93f49fb520c7f0ce266b25d15"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.78187}'),
('suspended','order',2,'01a2c1b93fca99f0490a5f54098b4450','01a2c1b93f9385c9c567917f74e32e61',1798546472851851,1798546472906774,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.8517888}'),
('cancelled','order',1,'01a2c1b93fb9f8127d4f855f7d85eaab','',1798546472889518,1798546472889518,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546472.8894632}'),
('quorate/fleet','quorate/fleet',2,'01a2c1b943fdaddf31dc49c7e1f72f00','01a2c1b943f6b06d7df7a2f3f94b5397',1798546473974155,1798546473974155,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-29T12:14:32.889504283Z","handled":[{"kind":"open","key":"01a2c1b93fb4a3409c558111575b8b13","due":"2026-12-29T12:14:32.88414Z","began":"2026-12-29T12:14:32.889472904Z","took_ns":27722}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-29T12:14:32.444889702Z","handled":[{"kind":"open","key":"01a2c1b93be2cfbd909bf27595b809e0","due":"2026-12-29T12:14:31.906777Z","began":"2026-12-29T12:14:32.444833346Z","took_ns":52118}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-29T12:14:32.457881824Z","handled":[{"kind":"close","key":"01a2c1b93bfdd5704826f7a6a6f9358b","due":"2026-12-29T12:14:31.933081Z","began":"2026-12-29T12:14:32.457825097Z","took_ns":52999,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-29T12:14:32.505562682Z","handled":[{"kind":"open","key":"01a2c1b93e2671bbe40f8aa854b32796","due":"2026-12-29T12:14:32.486241Z","began":"2026-12-29T12:14:32.5055243Z","took_ns":34545}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-29T12:14:32.521887834Z","handled":[{"kind":"lose","key":"01a2c1b93e27934c8a050635767f8aca","due":"2026-12-29T12:14:32.487624Z","began":"2026-12-29T12:14:32.521840294Z","took_ns":44073}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-29T12:14:32.595722604Z","handled":[{"kind":"later","key":"01a2c1b93e8c4f96df7d0b09f63470f9","due":"2026-12-29T12:14:32.588736Z","began":"2026-12-29T12:14:32.595681136Z","took_ns":38252,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-05T12:14:32.59569944Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-29T12:14:32.609385483Z","handled":[{"kind":"mail","key":"01a2c1b93e9caf2a5cdd771de0a0bf6b","due":"2026-12-29T12:14:32.604046Z","began":"2026-12-29T12:14:32.609348323Z","took_ns":34013,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2026-12-29T12:14:32.640152375Z","handled":[{"kind":"mail","key":"01a2c1b93e9d0130cf2562367f2ce9f6","due":"2026-12-29T12:14:32.60512Z","began":"2026-12-29T12:14:32.640096841Z","took_ns":40506,"effects":[{"verb":"published","name":"mail"}]},{"kind":"close","key":"01a2c1b93e9fb82700f4e086aa575701","due":"2026-12-29T12:14:32.607582Z","began":"2026-12-29T12:14:32.64013896Z","took_ns":10820,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-29T12:14:32.677783038Z","handled":[{"kind":"ship","key":"01a2c1b93eddf21197c06b896a5a1da8","due":"2026-12-29T12:14:32.669236Z","began":"2026-12-29T12:14:32.677664596Z","took_ns":106048,"effects":[{"verb":"spawned","definition":"parcel","id":"82cf25ffb1a248520190a79c724807a3"},{"verb":"spawned","definition":"pallet","id":"924cae7d24aa4a62bf7b1f47ded7cfab"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-29T12:14:32.698096568Z","handled":[{"kind":"child:parcel","key":"5bea73a1207419f8d14c8fe557aae388","due":"2026-12-29T12:14:32.694226Z","began":"2026-12-29T12:14:32.698051323Z","took_ns":35206}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-29T12:14:32.765779973Z","handled":[{"kind":"open","key":"01a2c1b93f353a41906daa54e78c568f","due":"2026-12-29T12:14:32.757869Z","began":"2026-12-29T12:14:32.765580309Z","took_ns":195717}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-29T12:14:32.782429323Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2c1b93f36d96b173194494ee4cfc8","failed":1,"error":"bank refuses","due":"2026-12-29T12:14:32.758816Z"}}','a235b9ec845f7f599f48dfc7238d4772'),
('retry',0,'{"at":"2026-12-29T12:14:32.737698868Z","handled":[{"kind":"open","key":"01a2c1b93f19bce69959d2fbb28f2508","due":"2026-12-29T12:14:32.729805Z","began":"2026-12-29T12:14:32.737645788Z","took_ns":49413}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-29T12:14:32.851834357Z","handled":[{"kind":"open","key":"01a2c1b93f7dc03f2206a7fdc019d64d","due":"2026-12-29T12:14:32.829307Z","began":"2026-12-29T12:14:32.851800904Z","took_ns":29796}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-29T12:14:32.563013499Z","handled":[{"kind":"soon","key":"01a2c1b93e6e0662b31695d72d7444d2","due":"2026-12-29T12:14:32.558187Z","began":"2026-12-29T12:14:32.562904565Z","took_ns":105017,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-29T12:15:32.562989084Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798546532563,'expire','{"id":"91f70c6ebc1752f2b7cb27d35c4cb1bd","kind":"timer:expire","created_time":"2026-12-29T12:14:32.562990697Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(8,'order','far-timer',494660523814,4952146472596,'expire','{"id":"2cc4c5c139ed10b9eb6fcd81b3eb781a","kind":"timer:expire","created_time":"2026-12-29T12:14:32.595701133Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(12,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"9c7d154b5d9247700a4ed5efc01671a6","kind":"mail","created_time":"2026-12-29T12:14:32.609365836Z","received_time":null,"data":{"Log":["mail"]}}',1,1798546482547,0,'mail server down',0,0,0,0,0,'',300,''),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"7a07003cdad5ca1f2e94cdad8085a565","kind":"mail","created_time":"2026-12-29T12:14:32.640118311Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(16,'pallet','924cae7d24aa4a62bf7b1f47ded7cfab',514012027710,0,NULL,'{"id":"924cae7d24aa4a62bf7b1f47ded7cfab","kind":"start","created_time":"2026-12-29T12:14:32.677746098Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-29T12:14:32Z in process 16867 on vm,until=2026-12-29T12:16:33Z',0,0,0,0,0,'',0,''),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2c1b93f1d4e225dad1cb7ad8ff23b","kind":"charge","created_time":"2026-12-29T12:14:32.733691363Z","received_time":null,"data":{}}',1,1798546479913,0,'bank busy',0,0,0,0,0,'',25,''),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2c1b93f232fbf3b383758c003b8d7","kind":"close","created_time":"2026-12-29T12:14:32.739335276Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2c1b93f36d96b173194494ee4cfc8","kind":"refund","created_time":"2026-12-29T12:14:32.758816797Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,'',25,''),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2c1b93f49fb520c7f0ce266b25d15","kind":"audit","created_time":"2026-12-29T12:14:32.777795955Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,'',25,''),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2c1b93f5d502d32b10ce86ff17dea","kind":"close","created_time":"2026-12-29T12:14:32.797960897Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2c1b93fd3de9ad4cef143705c7945","kind":"close","created_time":"2026-12-29T12:14:32.915180329Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2c1b93fdda178f367676747d8a132","kind":"work","created_time":"2026-12-29T12:14:32.925739068Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-29T12:14:32Z in process 16867 on vm,until=2026-12-29T12:16:33Z',0,0,0,0,0,'',0,''),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2c1b93fe5a87087e576193b3edb1f","kind":"close","created_time":"2026-12-29T12:14:32.933534014Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(32,'order','delayed',494660523801,1798546532954,NULL,'{"id":"01a2c1b93ff9ef0fd3e5cee0dfd81a0e","kind":"close","created_time":"2026-12-29T12:14:32.95342866Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2c1b94001f4d8dad121163bc4e98e","kind":"work","created_time":"2026-12-29T12:14:32.961901668Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-29T12:14:32Z in process 16867 on vm,until=2026-12-29T12:16:33Z',0,0,0,0,0,'',0,''),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2c1b943f19ef8b3f6da487fe18066","kind":"fleet:cancel","created_time":"2026-12-29T12:14:33.969622187Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('82cf25ffb1a248520190a79c724807a3','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('01a2c1b93be29d6384040479e1c713832a47'),
('01a2c1b93be29d6384040d4a20322273df2b'),
('01a2c1b93be29d63840411da861b43a0c176'),
('01a2c1b93be29d63840414385f606a3e0bb3'),
('01a2c1b93be29d6384042381bd29237d1d66'),
('01a2c1b93be29d6384042c3761d997e7861c'),
('01a2c1b93be29d638404335c49915a8ed349'),
('01a2c1b93be29d63840433d5ec64c9b73c93'),
('01a2c1b93be29d63840437a815bdbe701db2'),
('01a2c1b93be29d63840439ead96355a0a24b'),
('01a2c1b93be29d63840441f4485b1fc9e8a9'),
('01a2c1b93be29d638404487b7710d2bdfa6d'),
('01a2c1b93be29d63840461024d0eb6c88288'),
('01a2c1b93be29d6384046170ba385ae27e88'),
('01a2c1b93be29d6384046dbd1f2c46256fc6'),
('01a2c1b93be29d6384046f7aede1c4dcd1d3'),
('01a2c1b93be29d63840470749043be315274'),
('01a2c1b93be29d6384048d8665cadc62c3cb'),
('01a2c1b93be29d638404982bb7e295f67417'),
('01a2c1b93be29d638404986a71ffae65ddd5'),
('01a2c1b93be29d638404a0e4c0d5e54b684f'),
('01a2c1b93be29d638404a53be8972086e39f'),
('01a2c1b93be29d638404cba171821ae595ff'),
('01a2c1b93be29d638404d932a62f406c7b15'),
('01a2c1b93be29d638404f3779d54f5d6c555'),
('~00016653/40aa95b2e7c213f183952c9e493f520c'),
('~00016654/40aa95b2e7c213f183952c9e493f520c'),
('~00016654/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/publisher:mail/36','v2.KDUXX24F2G4V4OE7SMAS4A22TU/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486981999),
('~fleet/ledger/44','v2.3R2PSG6DMZWR4X7SDNBFE35BMZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/pallet/4','v2.GATP74GATXDAZXM5VD3LCGB6JS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/0','v2.FF2NKBVW6CKR2ZBALASDQMGNMP/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/22','v2.EF4R4QV6W3W7CJTSJ4PANQMHGC/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/25','v2.KXJQWOAUEBSB5XC27DLLUR6SAZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/26','v2.6NCLZJAHCNGIE6DI7JCNQDXOSV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/28','v2.5KQOQFCMMWPJZJTNN6OHNPQAQE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/29','v2.JYOE4OC4CIR6ORKRUJBRCSY4BW/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/3','v2.LNGFIC42PF5HODBVWMXJQUDSY4/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/31','v2.TAJ4Y37PALSQV5WFHY36RMZKBQ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/32','v2.QW4NKWKXBNZGETX4UYW2WY7OGX/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/33','v2.ZDX47UUARF33IPUL4QT4XZWJ65/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/35','v2.N52O72DKNQW44BVDYERTWWOWAC/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/38','v2.73TUNLSN3MR243SMRVJOQVMJV6/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/39','v2.7QV3GRRLAHSD6YB5MHCC7Y5FGK/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/43','v2.423ZU5IXQTSAU2A6BDHEAR7M33/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/44','v2.JEYIKKFY65JD4N7TQXVFJ2ZUVQ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/45','v2.KCKQC5ZIQFPHQUJZTZQ33RLBVV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/47','v2.JPUUOUHYD7RTMGEKKUCNR4WAR3/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/5','v2.YKB6VLW42ZJVDGQFPKVVBIZOIW/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/52','v2.TH2T2JZFFCKJ545GUPPEM7AYHQ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/53','v2.ZJUQP3Z4OAC2OTLAYGOQ2QGL2U/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/56','v2.F6UR2M3JBF6Y4ZGOCOS6Z5VRLM/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/59','v2.JF4RZ4VWONBJ3UM4PCXUGCWU5C/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/61','v2.GQ3CPLG677L4RK6DK6XOEYXJF6/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/63','v2.HS3VWL2R4W5NE7D5U57QHJGL25/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/7','v2.ORPJYQOLSXKFTJJAMMO4QTOIVB/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/publisher:mail/8','v2.HRVEJKF2VWDBCRMPVIEUDKFFSG/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546487041702),
('~fleet/ledger/0','v2.CQWADUPSZBUMCOMD43BCDS4AY7/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/1','v2.5NGEK6J2V6KXYWB737L3AEERAR/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/10','v2.V5WZZMBKSKYPJRVJHFGP344JVZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/11','v2.QLQAER5YIYGB3QLIQLBFESNA7A/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/12','v2.GW5XVUQMN6EYAMCQWE3Z4I5GLP/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/13','v2.5WSTEWRL4S3KC7KODDBUNTQLGE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/14','v2.JNAMDCIXCJFVQEOEZ646X2ARCD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/15','v2.E7U6GRQVOOAMN34Y6CS3GH4CKM/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/16','v2.YTUW3GQAG7MTUUVWJRYXQPLPK4/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/17','v2.UL2OP3COA7LT5KVAV2T4J5CWNT/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/18','v2.SPADOTQPAKOXFD7UKGLPLRIHKS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/19','v2.IPUBHEQBHX4RZIUGNCYF2FJ4SX/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/2','v2.XJ37XJRB3YJ4EEH7ROCAZVWGVQ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/20','v2.SVDXSPDRIYK22IZWZ6VCTL5EZZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/21','v2.DT4OGZCAFN4AQSQGEMC5EXNJMY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/22','v2.DO2A2US2T32ZDNDOWZI23EJWER/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/23','v2.36QLBIFL6ZOUJBKLG56NSJ24PE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/24','v2.BTXS424BGTDTX4JMEKB2XWOEET/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/25','v2.2GMZ2A4OMGHP66F2SR635IG4F7/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/26','v2.KKFTKT6PRJDRIY6RC3X5EHL5DH/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/27','v2.NABEXPX3A7VQJ4ASKSNTPMQ2CY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/28','v2.CZJY5OMD5OZ4O46XN2WDPXE2LL/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/29','v2.MW7DIZBJ7MGT34OGHQ7OJNIPWT/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/3','v2.G4ELKD3KVMQM3GCHNISURRP5D4/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/30','v2.MNI3TDREMP6SDPBQU3YQRHY7SW/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/31','v2.OVBMKCL4BZSPHS3XG5VNHHE2EH/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/32','v2.UFWNKAP7ZZYM7R2K6WST2Q3PRV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/33','v2.VHBL5UQZAWORIW74HVTEPN7MCB/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/34','v2.42ONNH5XICIUYAROGR2EUDKMES/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/35','v2.R6TP7IYAZC3HADPUUR22LU4FMU/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/36','v2.QX4SXSWY5Y4STHS65E7MQEDSYF/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/37','v2.KTLQ3PWNJYOCEWXPPOPHUYIZGV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/38','v2.LY2KJU55CJRH5MAMCUAK6RH6SK/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/39','v2.X6QLV6N3WQ3M4A6G4TXQ2MGVVB/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/4','v2.AGUVHLHM44UCHEVSEHHSOCD3NX/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/40','v2.YYVDQM5QH6CLVCIJ3GL7UOHQI5/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/41','v2.QNXZQ7L76NXAWU4UPBUQOSR3RY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/42','v2.6WX7UODQVZYBNJA55XYUQJQ6E6/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/43','v2.VG7GOWEOCYBWKSCUE55TZ4JZ37/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/45','v2.ADBVW6NCP3FRJFBC6SH3JSP5DM/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/46','v2.Z5I6LD2QEV26UTNBLFVSY5CP2R/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/47','v2.27OUGXHWKZK33E7XDASEPY5IWL/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/48','v2.YKRDZHAB5NNSF3XSV22AFAWE6T/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/49','v2.QFBJ3AOIVEEDKBIFO5K74C2GJS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/5','v2.UJXFVVODQH6Q7WVUS2JIUIXEG4/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/50','v2.R5L3QPKSMZUHETNZOCPHIZKZZS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/51','v2.CLZEC3P3Z53PCBAXEFXR3OFHQD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/52','v2.3YYS5GICHMOQQEH4LKYQRNFATF/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/53','v2.XPLEUNK3FPW6FIRQBTEMB2SN7V/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/54','v2.H5WYDKW5EJDJ3KJCG2FSKMCC6L/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/55','v2.7YDJLL3E7KSZCTS2NDRONTQYFD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/56','v2.GMNH7HV37TPWNVXK6OOJHNJRNE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/57','v2.U2UIA2N3AIU7KD3S5KVOXTJ3JY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/58','v2.ETQHB3DONHBL5WYIYKHL5QUBOP/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/59','v2.KPLD4CNDFFYJ265ZTTZ7XVJ3P3/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/6','v2.PIPDWSROJTNF6MJ33OMBJFXMGM/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/60','v2.UY4MVD6SOE64QRNVEDBAWQA64H/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/61','v2.KP34KMV7F22B4BTVOCHBLWGJDL/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/62','v2.XHP7LZL7ABGLGTOOL5EPRAARLP/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/63','v2.UNDIFECEL6VOOFCMOIQW73ZRAQ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/7','v2.MJRIYLNMFSIOMGJO3RKUZDAHP3/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/8','v2.DS6YK6MWFH2BPYNRIMZ7JBMSAE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/ledger/9','v2.7UICIPE7UKLODNSLPUCXZPSB3C/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/0','v2.AECZUNC5FQUDEJGWQAMVCZUGTV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/1','v2.KP6LKH24QVOI4YLPEXEJRW2QHY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/10','v2.PDT7ANRP3JHVIKPZ7HHG2DIPZZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/11','v2.P2GOOOZ24OM4LRHXYR6KNJ7SK5/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/12','v2.OUCWEE7MKLHFPM2W3MED5ZLVRS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/13','v2.R7ATCA65TZRXTNWCF6VJHWS2YJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/14','v2.3ZHBZ7W3MCUN3KLNVZ3JPFMRBP/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/15','v2.DNGAEP3EA76DER4YT3POUHRWP6/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/16','v2.CBR6HP6ADQAGRYU7WX25BUK6NO/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/17','v2.UYAZT3VYWSOFPQDVGJTWSOWPLZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/18','v2.MSOR4NMNQL74Z77XDJBE5H4GKV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/19','v2.KZ52V6W7EQUC2447OSGCMRUS72/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/2','v2.MMBQTJNZOVA3CB22OEXCNPJYO3/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/20','v2.TJNRF3VPEW7JKSOV7AZGWECRKF/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/21','v2.5IYHN4T3FOAGTIS2QYWBJ7XFIY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/22','v2.OMMFLGKSWDRYVP56TOL42G2RZ6/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/23','v2.GGQCRQ6UQKXKOEEBW44ZKFY6F7/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/24','v2.JUHV6YUQWTTDIHJJW4QMQGJIW6/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/25','v2.FLLZAJBYZI3VZ66PXLUQBHRHFJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/26','v2.3B7PYQIS2OH75L6XILB6MNET6A/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/27','v2.CFGBFJCUB2GCTRT5K2LTRUMQJF/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/28','v2.SLOXPP3XTCFPN42FBDV6YBM7PI/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/29','v2.STRYFZLAEOXID3TRLY56KL2A46/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/3','v2.A344RZFO6OXYYG7UQPBZ27Y5CM/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/30','v2.I4I4PT2YZCXXADIVWZFWQTH27M/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/31','v2.A7IKHOFATWUO5L76Y4WQD7ZS3M/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/32','v2.K7PEPFTNMLQKJZFOHFE32YWW4P/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/33','v2.WN4PUH7IRLCQ4LW2VDRJNTLQB6/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/34','v2.5AOJR33I6AHAYB6LFTHTKKE6MG/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/35','v2.VREL55GLYCZFGIUQOMNPPAXDCE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/36','v2.O4S3PQGDUI6QATVWBZ56WCPZY6/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/37','v2.MS3ARDQWWF75LP6VPUQYXY5VTA/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/38','v2.TWOS4SKNDYFWG2C55C44JCWGPI/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/39','v2.BV3CGL2CFDDBTHMHOWUUO76UKC/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/4','v2.VVG7ALM2GXWBCHEODORNTOKQIG/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/40','v2.WCH7MBRU3GRPEFJFWJQGALP22D/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/41','v2.VVK53OJQ6NAXMFIF5VA6NDBB5T/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/42','v2.HHUWXI5TI6M5BCWZ6RB4O6X6KT/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/43','v2.ZHJ4LNHEWB237SHXEKP76ZYN7C/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/44','v2.47CHQUNCD53UBMXUKK6HHSKAVJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/45','v2.X3BVA7OKFKKHACDF7UUB4CTSDY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/46','v2.M2CIKP3C7ZAXZYIFGMGKB6UMDL/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/47','v2.ONCMWV7SOTI74WAKZRJGIAD2UJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/48','v2.TIC4VY5QDAZ2C2WR5GCVQ7DILN/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/49','v2.SRX2OWRIZMJZTZQEHWE7CTUW5I/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/5','v2.ZV3JHXRGL2ZW7TWL37KJ3532EX/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/50','v2.FICA3OWATKYAZVR7MGFOE4P4Y7/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/51','v2.ZPMVVFPWPYJRBBHH542YTNKWXB/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/52','v2.SEQ47FHS7SBTAJNEDFEFE6NTFM/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/53','v2.NQNQOUCOL2JLKXQQO3AJDDJIRG/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/54','v2.U4NJSYS2TXZW4NF2IB33CYP2CA/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/55','v2.UFI6ZS4NC3PHCYMASLVWUFHOPF/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/56','v2.4O3GS37RTIZJIIKZCI3YZEUQCE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/57','v2.SZDZJTGS3PDE6ISQTUQK6OBKXV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/58','v2.MCQZJUQPHOFGZHNOYVZLQ22F2T/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/59','v2.A7R6PUG5ZPLHVLLXBRIZ4VZRHJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/6','v2.4DN4P2QPXZDBWCCXHO6V5MCP3Y/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/60','v2.U5PME6X2OPQRHEGW56H4VPQZX2/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/61','v2.RQDQEC6XMSVSPU2NJOO2BBGBJZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/62','v2.6FAI5PYM2MO3BZJUSXIH2IED4J/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/63','v2.ZWHVNITZHIOIDFCDPA4LVFHRXC/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/7','v2.BVSJ4NZ2F2FAYM5XY74IPYTCFW/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/8','v2.NKBHMZLP4NYIRZ44Z2BHTZP6GO/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/order/9','v2.F5KVOWAZIZ4HEVJMPCGFIWFVXG/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/0','v2.H4PDPXS77GHXH7E45VG5ZEIBLN/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/1','v2.Q4LU5ZLZJZH2BFB7L3B25FCH6H/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/10','v2.GIY262DULHXIXOJ27HQZS6NNL4/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/11','v2.4MSSHRBX3RUTNGRZBI55TYIX7K/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/12','v2.7THWMMJXK3ZRFS45ABM3SBNZMX/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/13','v2.2DDVZS3NW62KHL7J5RDU6B2UKX/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/14','v2.XREHFD3FD7EEDWV4F7YBYHY4OL/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/15','v2.UFSPJEYN36HFDZBSS6LUWKW4XB/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/16','v2.AZDQQ6VJUU7IOFGJLV7IJHRU7A/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/17','v2.GORE63XIWYIDPCUEKEEZWPLJFF/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/18','v2.GLWFR2RAVVLVHRDQLLT5LLINNT/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/19','v2.CDPNRU6LNGRRXKSYC42DQMPVHP/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/2','v2.BNSEJBIHFCPORQOYYBQEKLOT6Q/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/20','v2.YTJP3JGQNQ3SF5LGPAZT33A76G/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/21','v2.FXWQTAXTPDGCIV5EXMG55CAXMR/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/22','v2.ARKHZ47UAC35N5JHCFQ5H6YF5K/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/23','v2.LNXVPCBQXQ4IE6HJOE56V6725Z/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/24','v2.AQKEUEODBYVVG7YVWSWFHNJCER/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/25','v2.TMJKP24TEK3JAKLNNS27UZ676C/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/26','v2.TRXUWIZQXBIJ56IHHRD4U6ALHZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/27','v2.NP7W3DG6OECYKANXQK6FEH6CNK/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/28','v2.63ETRC2NSPI3MPDCYPU6GVKCIY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/29','v2.2VZ26Z57DUXGWXHDY3ESUJYJI6/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/3','v2.JYXWOFTR6ZJNXBCWF6QU5OOLPX/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/30','v2.WW52ILT7MJUOGWGZ2HMEWO2PSS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/31','v2.D2Q556LT5IGEEXPIIMQX5GOAYU/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/32','v2.DIKK2RLU56YSBVY2WJOHRLUJNK/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/33','v2.LNZSFR3REARPB4HXIQWUMRWFOE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/34','v2.GB5Y2J256DMNSFB44TVZK3AGLY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/35','v2.CXSVX5VYYBD3YG7IJRWEXUKI2E/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/36','v2.DEPZDZQJCO3OMENE36B6V263GD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/37','v2.7N37X7RE6Y2BMVQKQOEK55DLIT/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/38','v2.ZGU3UEMAZDEK3BA7432Q3DAXQJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/39','v2.TILFACO7RUDSJMKYCJUNOFJ3E3/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/40','v2.PUDOAV7FWSVXGIR44F46QH3MZD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/41','v2.Y7WPJCC3QOGOW6UGL3CLM7YL7R/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/42','v2.SQ2BNLUGLRFXNDOK7FDU62Z32B/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/43','v2.VO4TQVEYZMQHRA2JIUM2CZEH3G/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/44','v2.56JY5PONAEDA4STHPGHADGYY47/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/45','v2.6EBHNIHNFYRHYYJ5P7PCPYVKUV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/46','v2.HCYQ4LW7GW5TWOYXK6BQ3WCQND/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/47','v2.H35FYPRS4JMLHZITLDD5WMPACV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/48','v2.2XSRDBIWA6EIWTLPZZWLLAXR7S/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/49','v2.MPJW75X7TS6EIVKO6TNG6WADM7/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/5','v2.UPIVEGV2VWYFPMSFVHUU4F7SCI/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/50','v2.42NAQEW5T5VV4H2CDLYFFQIPWX/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/51','v2.PT3VTV4GAEZ4I7BSRHRWBQ77V5/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/52','v2.CHDVJ4J7TOC6AZF7P2FKKWLG4K/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/53','v2.OKE4QVBEDIAUVLCXYI7673YEQC/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/54','v2.ZCJWC2FS5V5OMPFMPA7WLKK64W/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/55','v2.FU7SV3L5JFBPMHFVSR6YU52CQD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/56','v2.RWU5R5XI64PB76AN6ROZVTC743/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/57','v2.6OAWKUD5QSZOLGM3PULB7EO3ZE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/58','v2.LLTCWUEY3WED3LI37CFK7JNO7O/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/59','v2.EFHPMFVZFEUMGGM3UYZV7B4DKC/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/6','v2.UF4EDMQPNVN3FYUZ5TIHANOOHR/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/60','v2.ISLWFHHZFVWKI4F5J7NKGHS2UZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/61','v2.F3HB5OUG2TD6HY3KEU3XCTPLPS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/62','v2.LOZNNIURHB5FPCU64QKV6S4TGI/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/63','v2.KPY3ZCBCRD43HFGBIXH3NOLPJT/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/7','v2.5QE3WRVP33IOBI55F5MIZWFZKA/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/8','v2.WIFHGUI3NE6UHBDD7TAKPH6F22/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/pallet/9','v2.FPT4SU5B5QPPXFNAY2HLBEEJVO/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/0','v2.QFDOCVL4JLVFJXMUGGS3ZARXAQ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/1','v2.PGN3MPNIGMT4XSKGRNH74XD7VW/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/10','v2.ZD2QQLGCKRIPZCEA6HUMTSLKVW/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/11','v2.HFRJ7QPKQAWFDBC7H36GKKRRQJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/12','v2.7GMVWIPZD242KOTJPOV4DWIKYD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/13','v2.WPVZFT4PGHVME57GPTZADTCLBX/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/14','v2.MUNRHMLS7ZR4TYKQOLZNGNE5ZY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/15','v2.VGTHTHL7CBZLL4NLCMV2J5N3AF/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/16','v2.VLCH4ACB64A7Z73ZFX2OOTK74U/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/17','v2.CE57JQPNUTRKZ2FJYECVRM6WIV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/18','v2.NNLRETDNM5RIWNA6AEKKASACSJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/19','v2.XHZEVQNGHZTBYMHR2FKDYB5JAZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/2','v2.Z3PGACKM3GQFFLMFTX5OEXIRYI/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/20','v2.XVJFNHUEUFOXPEFGE4725ZLWWE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/21','v2.LZO5LSOOOS2GENXOMHQUQRW6UL/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/22','v2.6TX4ZDOOPBGFUWEPA4W5NQ7KGC/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/23','v2.DC4AWHG6MHQ2G6WSM5HH3K5QUJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/24','v2.ENFS57W3C6SC5QVH3W3G5WLWOF/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/25','v2.Q4XJEJANIYYAQJHS4YNUD3LVRK/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/26','v2.LRKWIYE6HOSLYVJJPPX4CWV2YG/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/27','v2.TM5OY5WAFBLQ7C66YXZGC3SPQR/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/28','v2.KKCMNOFGWH7I5QIXSXFW5VE7BR/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/29','v2.IIZQH3J6CRUMBKH5CSE3WB7RMD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/3','v2.RXWAP47NNEU7WEDK5V24YKKKPS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/30','v2.HDNKO7WXAGWY6KGS3Y3CF4ULYD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/31','v2.QM4EFJG3VLQ2SNMS374Q4FBDWR/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/32','v2.O3EXHB477MU4HP2PEFRGOBR2BA/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/33','v2.3E7GECHOGCBIPHVEA3TDBXX423/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/34','v2.D2AE2VTV2MB3NUW5J2FJISRBF4/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/35','v2.YU2TM3AJKLZACXVZVAMD2PK3Y5/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/36','v2.O3XLDFLLNH3R5PDHWVRPXRPDY3/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/37','v2.TK6AK3OT3LBW5ZOJ6URRAFBABA/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/38','v2.VSWOKZ73C6NQZWZVOAHROHF7P7/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/39','v2.LMJV7YID4M2IOC2O4EQWCSQLKQ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/4','v2.GHLL6DGQTAXJO72AIWKT5VOSJU/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/40','v2.ROAN56Z564D6VKKHX6CEB2QUTE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/41','v2.6OG3FDNXTTIJQSEF6HWVUEUUNT/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/42','v2.722MB3VDESDIYILLBXIXKJMXCQ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/43','v2.XRX53DX7LIG7P44MTW3INV54GF/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/44','v2.5Y5JZGVUJXONNVDTGYKP7LAQZ5/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/45','v2.PLKY3IGD236PB5S3EHJYK2NIO5/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/46','v2.ABOUJSVB2PKUKHFCB6LN2CH5VE/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/47','v2.ZIFFRM2HGYUI57XDBB2SULU4MK/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/48','v2.ULG4HNH2XFSRABM3DVBYPDJ2RZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/49','v2.4N5QLRN4IAI5IYOUK5GJ24GI6Z/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/5','v2.3WVSEGT36ZN3LO3E4KZ5IA2J46/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/50','v2.UXIAGTZXRKXZDTNZ22XO6CSODL/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/51','v2.WHJ4C6RYSGDN4NMBONKGYR25R7/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/52','v2.FFLSQDEG6TNB7WM7QHGB6XBYGS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/53','v2.F7ZPSENYKW3VDWJQWZFOW3ALJB/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/54','v2.MVRE3Z3T6LT2HEECSRKYSB42VZ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/55','v2.INLERNJTXB57RNX4FM73L6TPM2/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/56','v2.5RIUZSUC7QBLZIXMXRWHOA442B/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/57','v2.LYXUN6WDUWQUK3LBUH4MFLQDRR/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/58','v2.N6ISSRVLQX2N6Z2AM75QZ6TBSI/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/59','v2.TZUKEVPRKI4VS5GRS2F3USINDA/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/6','v2.ALXE2WKBRGJORWFLSVAXKLO6VP/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/60','v2.T3BXAAWBK3OKVIIIBTEH7QU7P5/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/61','v2.R57NASBSFRRYOJUWJMHIRD7ZPP/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/62','v2.UXDIS4CMWFNW4YC3BJDQETKRIT/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/63','v2.75S5NNZXSJRLXXFM7KHDV57L7B/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/7','v2.2HVVHKQLSB47TALBJIGIBT6XEB/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/8','v2.Q3P5CSQEQ2MBQFPYUGTI5ODPTM/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/parcel/9','v2.JA66LY7RCCTG2YSBI4MOAYCHOU/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/1','v2.T2ITLGEZB57DHCCZNTXMVQELCL/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/10','v2.MUWI4OGDGHDCCWZPD6D3QPPVNQ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/11','v2.PM26MNTX6K2V26S3K65FEWEY4D/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/12','v2.SXYO3XLIGM5PHW6LFILBURI6FJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/13','v2.ZLFM53NALN2EYL7DPM3S5BOGM5/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/14','v2.7KV3ZUDPIHWGB6HK4M6KDBR2HN/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/15','v2.TEUMNV3NKGVGTZNJ6WA2GNJ4PD/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/16','v2.VS2AMSKGRNI4ZYAABTGCPFZUNS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/17','v2.ZU56HEMJW2NOJ4QD3EDVC5HARW/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/18','v2.BK4ESBVI7X6WBYQDXY2IVRYQJY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/19','v2.KIXCNQECZ65NSWI2JVF4ZQI4JI/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/2','v2.UAVJUOEQT4OFD4ZPSWPBMTC7UG/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/20','v2.BNGRM35BUK43M2JFZ3S5OA6HE4/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/21','v2.R5CHXZ2I6EGXQFUH6S5UORZQXR/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/23','v2.75SYZEBD5XVAK6LPWH2DFZVN4K/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/24','v2.Z4T4YAFGKAS7OXEYLP6DEL3YXV/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/27','v2.PIMJV7EDIEJP4WXJAQGEZUBVQN/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/30','v2.E6AQMY4276U6OSJ6YV5B6YMNQS/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/34','v2.NJLWBI6QXVIP4V2NOY5P4V5U2F/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/37','v2.44UDYYRYKB4WLRD27HQ6TZO4UI/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/4','v2.M5R3X4YWSQGWHJDYQTYX5PAQJR/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/40','v2.QKCA54C75SJMS5V5RSS6QIY44C/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/41','v2.Q6K4W6HTGR25I5NE2JJYBPOH7L/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/42','v2.3V5A6GGB6J3SXENYSX7GOUAWIJ/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/46','v2.6IBHXIQ44KKXS4IPH5FICX7B6T/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/48','v2.ELGT27D57X6JBZZFQRKWFAPD55/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/49','v2.AO27IDIHOVP4RQJVGAXJC5LFZY/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/50','v2.644ZTFFGHE5ZKA5FW4MWAJZLDL/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/51','v2.ITRX3CX4N2WA4IXGI3CF4KHDCO/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/54','v2.34UC3LSQLG24P47LQDPCSTRQAN/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/55','v2.G7EICNE5GOZKOYYCGRXVIJDCXK/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/57','v2.BGYSLSXSWN3QYYOJ5ZFERWGJ4N/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/58','v2.INSX64N3S7HN2XEY5D72PAFCR7/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/6','v2.JQGIQ4YTJOSXZ3XLDRCOMSAHJK/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/60','v2.IBWHDWSGWEL7Z5UM6M6NVG6T4V/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/62','v2.WLNDLYJPMARQFK6V3CDKK7C5PW/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843),
('~fleet/publisher:mail/9','v2.ZCG3VL4LG22ISFLSPRC5T37J7J/v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428','',1,1,15000000,1798546486986843);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.RU5T3QM5WFU5T2XSSONFYHECEW+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546486931621,0),
('~fleet/parcel','r','v2.PSLHDBQ6GRO6HCG2MYS5LYRF6C+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546486945550,0),
('~fleet/ledger','r','v2.XD3YETDW2MJIZHST6KZRG2QLYA+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546486949436,0),
('~fleet/order','r','v2.GFBIBHVBPLFMEXGVJGFG4ZRPAL+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546486949436,0),
('~fleet/pallet','r','v2.BAG4SQZ7DMRD5BCOZP5RS6NEOM+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546486949436,0),
('~fleet/publisher:mail','r','v2.ZVI5YFXBEFP3XV4HBKJKIKWOFH+a-7-39fuj02gltnep~vm:16867@30135670a6dcdfbd-a93a86f52036.16867.55428',1,15000000,1798546486949436,0);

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

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
