-- Written at 2026-12-26T21:15:26Z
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
('done','order',2,'01a2b43549eeee2d5621ceb9bd366427','01a2b435492e46249421296705d03c4f',1798319720750947,1798319720942465,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319720.7466655,"finished_at":1798319720.9417827}'),
('failed','order',2,'01a2b4354ad66fea33696657507a2ab3','01a2b4354a98afdf7e224a7bea082f47',1798319721112283,1798319721174771,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319721.1066906,"finished_at":1798319721.1747203}'),
('timer','order',1,'01a2b4354b70ee6daf984a5702b09987','',1798319721328108,1798319721328108,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319721.32796}'),
('far-timer','order',1,'01a2b4354c2e0491cce2feb24f9d83df','',1798319721518078,1798319721518078,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319721.517906}'),
('mail','order',3,'01a2b4354e3011831b757de598d3818a','01a2b4354d869bebc100c84dc0532fef',1798319721744884,1798319722032766,'DONE',3,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319721.744626,"finished_at":1798319722.0327024}'),
('parent','order',2,'01a2b4355234a8763437776d85780dd3','01a2b4354fd1f5b724f68cf0aacf0e78',1798319722449182,1798319722449182,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"dce567e7d7c18b8eaf0e6b0d7134c112":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"40577f03c9becdde3918e3fdffb46d85":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798319722.4489572}'),
('dce567e7d7c18b8eaf0e6b0d7134c112','parcel',1,'01a2b43550acd36b00b6f64b71439f92','',1798319722668350,1798319722668350,'DONE+',1,'["shipped","","parent"]','{"id":"dce567e7d7c18b8eaf0e6b0d7134c112","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"dce567e7d7c18b8eaf0e6b0d7134c112","deferred":[],"children":{},"invoke_seq":{},"created_at":1798319722.6681912,"finished_at":1798319722.6682951}'),
('retry','order',1,'01a2b43552b6b3e08fd7f8fff3c7a71c','',1798319723190515,1798319723190515,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319723.1902099}'),
('parked','order',1,'01a2b43554bccf156b376f6c7396ef6c','',1798319723708700,1798319723708700,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319723.7086015}'),
('halted','ledger',2,'01a2b4355688afbccc07ff3b650a5d8d','01a2b43555f3658ed41f218cd1b067ff',1798319724019325,1798319724168256,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2b43555d385a6c6b117e1824f70b8"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319724.0192437}'),
('suspended','order',2,'01a2b43557f460bba990dc8164bfb492','01a2b43556e8737125ea78ce6c58f389',1798319724264700,1798319724532713,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319724.2646046}'),
('cancelled','order',1,'01a2b435579dab50fa163c2b1cf27909','',1798319724445180,1798319724445180,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319724.445097}'),
('quorate/fleet','quorate/fleet',2,'01a2b4355e126edc3c19d758fcb38268','01a2b4355d99478babe8253fed7a48b4',1798319725977854,1798319725977854,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-26T21:15:24.445158284Z","handled":[{"kind":"open","key":"01a2b435572af9b1cd3fd507afa35607","due":"2026-12-26T21:15:24.330767Z","began":"2026-12-26T21:15:24.445120745Z","took_ns":32978}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-26T21:15:20.749612122Z","handled":[{"kind":"open","key":"01a2b43539f29d4b4e692b4b082b85c6","due":"2026-12-26T21:15:16.850014Z","began":"2026-12-26T21:15:20.748220744Z","took_ns":1376294}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-26T21:15:20.942138054Z","handled":[{"kind":"close","key":"01a2b4353a4e68c440fb0c15f03d0fcd","due":"2026-12-26T21:15:16.942211Z","began":"2026-12-26T21:15:20.941435269Z","took_ns":691650,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-26T21:15:21.111919971Z","handled":[{"kind":"open","key":"01a2b4354a64060e51d4dc476b7db655","due":"2026-12-26T21:15:21.060043Z","began":"2026-12-26T21:15:21.111779232Z","took_ns":125211}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-26T21:15:21.17474107Z","handled":[{"kind":"lose","key":"01a2b4354a761c537c8ad7644ad9caca","due":"2026-12-26T21:15:21.078367Z","began":"2026-12-26T21:15:21.174677279Z","took_ns":58720}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-26T21:15:21.518038969Z","handled":[{"kind":"later","key":"01a2b4354bc79db624111fa24e7a4062","due":"2026-12-26T21:15:21.415134Z","began":"2026-12-26T21:15:21.517934012Z","took_ns":97865,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-02T21:15:21.517971079Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-26T21:15:21.744725101Z","handled":[{"kind":"mail","key":"01a2b4354cb89a987c73d559d4f81309","due":"2026-12-26T21:15:21.656607Z","began":"2026-12-26T21:15:21.744654185Z","took_ns":64755,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2026-12-26T21:15:21.862650166Z","handled":[{"kind":"mail","key":"01a2b4354ce02b70ddb8170623567bcf","due":"2026-12-26T21:15:21.696731Z","began":"2026-12-26T21:15:21.862579285Z","took_ns":65578,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',2,'{"at":"2026-12-26T21:15:22.032731141Z","handled":[{"kind":"close","key":"01a2b4354d1d730b303fff60dcfd1166","due":"2026-12-26T21:15:21.757932Z","began":"2026-12-26T21:15:22.032656704Z","took_ns":66594,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-26T21:15:22.449155875Z","handled":[{"kind":"ship","key":"01a2b4354f0283491e9f67b16d7fd68d","due":"2026-12-26T21:15:22.242055Z","began":"2026-12-26T21:15:22.448974114Z","took_ns":119933,"effects":[{"verb":"spawned","definition":"parcel","id":"dce567e7d7c18b8eaf0e6b0d7134c112"},{"verb":"spawned","definition":"pallet","id":"40577f03c9becdde3918e3fdffb46d85"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-26T21:15:23.060202591Z","handled":[{"kind":"child:parcel","key":"6e98145acec436b6989914daf1e449ed","due":"2026-12-26T21:15:22.668304Z","began":"2026-12-26T21:15:23.060088746Z","took_ns":92241}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-26T21:15:23.708668536Z","handled":[{"kind":"open","key":"01a2b43553fa0dd7b86f2a93c1fe2914","due":"2026-12-26T21:15:23.514671Z","began":"2026-12-26T21:15:23.708620634Z","took_ns":41127}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-26T21:15:23.930542093Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2b43554889662f45163d0cd90eb23","failed":1,"error":"bank refuses","due":"2026-12-26T21:15:23.656471Z"}}','ce2180e95d9f66ed720cf4b7561dd29b'),
('retry',0,'{"at":"2026-12-26T21:15:23.190420857Z","handled":[{"kind":"open","key":"01a2b4355278363293ce3edcd777dce0","due":"2026-12-26T21:15:23.128995Z","began":"2026-12-26T21:15:23.190237836Z","took_ns":174571}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-26T21:15:24.264676501Z","handled":[{"kind":"open","key":"01a2b43556a77b8eab14647250f81de0","due":"2026-12-26T21:15:24.199769Z","began":"2026-12-26T21:15:24.26463217Z","took_ns":40052}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-26T21:15:21.328075611Z","handled":[{"kind":"soon","key":"01a2b4354b215e82583fff86762c7e48","due":"2026-12-26T21:15:21.249732Z","began":"2026-12-26T21:15:21.327981122Z","took_ns":87813,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-26T21:16:21.328033842Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798319781329,'expire','{"id":"e0135eaa0819ea2a21540f32da76bfa9","kind":"timer:expire","created_time":"2026-12-26T21:15:21.328039761Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'order','far-timer',494660523814,4951919721518,'expire','{"id":"6243869c168aa0ada9d92992f434259b","kind":"timer:expire","created_time":"2026-12-26T21:15:21.51797739Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(11,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"6f43e1633aa855c59df2b9e78b70b09a","kind":"mail","created_time":"2026-12-26T21:15:21.744685987Z","received_time":null,"data":{"Log":["mail"]}}',1,1798319729719,0,'mail server down',0,0,0,0,0,''),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"74126e2820865aa7cb7a93bf3e140243","kind":"mail","created_time":"2026-12-26T21:15:21.862612436Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL),
(16,'pallet','40577f03c9becdde3918e3fdffb46d85',514012027668,0,NULL,'{"id":"40577f03c9becdde3918e3fdffb46d85","kind":"start","created_time":"2026-12-26T21:15:22.449049487Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-26T21:15:22Z in process 2038 on vm,until=2026-12-26T21:17:23Z',0,0,0,0,0,''),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2b43552a9771f05b6e6c9c3f788d7","kind":"charge","created_time":"2026-12-26T21:15:23.177788574Z","received_time":null,"data":{}}',1,1798319732609,0,'bank busy',0,0,0,0,0,''),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2b43552dc57241740b61954fb2930","kind":"close","created_time":"2026-12-26T21:15:23.228219706Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2b43554889662f45163d0cd90eb23","kind":"refund","created_time":"2026-12-26T21:15:23.656471409Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,''),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2b43555d385a6c6b117e1824f70b8","kind":"audit","created_time":"2026-12-26T21:15:23.987016797Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,''),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2b435561747fe32510b917a69ad5a","kind":"close","created_time":"2026-12-26T21:15:24.055192453Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2b4355821d109207b35189b6da402","kind":"close","created_time":"2026-12-26T21:15:24.577915323Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2b43558750d515e3b2f836870fa28","kind":"work","created_time":"2026-12-26T21:15:24.661805766Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-26T21:15:24Z in process 2038 on vm,until=2026-12-26T21:17:25Z',0,0,0,0,0,''),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2b43558b934400b0bfe73061df770","kind":"close","created_time":"2026-12-26T21:15:24.729877724Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(32,'order','delayed',494660523801,1798319784769,NULL,'{"id":"01a2b43558e0afbc23b66c3907669144","kind":"close","created_time":"2026-12-26T21:15:24.768490568Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2b435590101db8a0f88c674f5a5ea","kind":"work","created_time":"2026-12-26T21:15:24.801711457Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-26T21:15:24Z in process 2038 on vm,until=2026-12-26T21:17:25Z',0,0,0,0,0,''),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2b4355d1a7b331707d7d2a6e0497c","kind":"fleet:cancel","created_time":"2026-12-26T21:15:25.850210105Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('dce567e7d7c18b8eaf0e6b0d7134c112','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('01a2b43539f213fb67e514d885aceef18160'),
('01a2b43539f213fb67e5194b78c145dbc5a0'),
('01a2b43539f213fb67e51b2ed20f327fab8e'),
('01a2b43539f213fb67e51feb133d6942216c'),
('01a2b43539f213fb67e5234e557b64312828'),
('01a2b43539f213fb67e55bafbdac48a1740f'),
('01a2b43539f213fb67e560f52cab6bad37f1'),
('01a2b43539f213fb67e561965f7dcf185f84'),
('01a2b43539f213fb67e5661dccbf58316ff1'),
('01a2b43539f213fb67e56aed6a2be0f2b8cb'),
('01a2b43539f213fb67e56bd4c73aa5419870'),
('01a2b43539f213fb67e57872ea660b8db7d8'),
('01a2b43539f213fb67e57d49033c2d7a4fa6'),
('01a2b43539f213fb67e583604888dac5b5e9'),
('01a2b43539f213fb67e59d4fcf048b00c8c4'),
('01a2b43539f213fb67e5a0ed44a888c12412'),
('01a2b43539f213fb67e5bdfb93c890f23fdb'),
('01a2b43539f213fb67e5bfe351ab5b97399f'),
('01a2b43539f213fb67e5c0d8b9c6a853084a'),
('01a2b43539f213fb67e5d7c5c7980acaf91c'),
('01a2b43539f213fb67e5e5849b61027cd4a9'),
('01a2b43539f213fb67e5e87715938dac1d25'),
('01a2b43539f213fb67e5eef274dfedc28e66'),
('01a2b43539f213fb67e5f0b9266baf6b25b9'),
('01a2b43539f213fb67e5f43ad3f35d1cd562'),
('~00016651/40aa95b2e7c213f183952c9e493f520c'),
('~00016652/40aa95b2e7c213f183952c9e493f520c'),
('~00016652/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~fleet/publisher:mail/13','v2.4PLTKOJ22ALUFRII2VRJKDK2LA/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/20','v2.ZOETZJZPEKVX76WTEEL4H5PAOD/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/32','v2.SCH2EIYQRWGSDHERF7MJEVA67S/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/34','v2.LTE5GFDOBT475TKEA7XHPCWEAS/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/38','v2.GYSI2GJOHC3LOKKATW4JLMGVHL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/42','v2.6YLCXA75DYVIOXTHSTMAAQBSGM/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/43','v2.F3MWRGBVV5QMYNMYPMHDQ5JG2M/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/51','v2.UYDNYT342ALLT6IK4I7NR5S577/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/53','v2.5ALIHYMDKKTWYC32L7F345BUAB/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/57','v2.WMUEQIIJJVMRCLTZYJTYNQQTC5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/63','v2.36N3ZLFJ2H2SV7Q2WESSWHOWYU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~','','',0,2,0,0),
('~fleet/ledger/61','v2.V6PUARA3V3HVTOKZ5R7P4QIU3Q/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.RGO7MGGVXOPAYWUE42AAUA62AK/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.SUCL6P3BDCA7RV3NC2OMI4O6M2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.RRKPG35NQRSVNCNMRBLTTWARUT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.UQX3PIWEQBS3QIW6JB4OXVXIYE/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.E2JZCTX7TUNXYJNVEAHVKST44D/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.776OBHQ22DCWGURFY2ZJE2GWSW/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.I3WVHPX6TXPKCQGOD76SQJ6RHT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.ZNA5SXNFRSOMS6XUYPS3B7V62V/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.6SCNHHMV5VVQZ5BMJG3LR5NLK2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.6TV7CIW3V2ZKWUXTKYLHEDO2YQ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.TPNBUJYLZFDSHNLDJEA5AH5VZE/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.GYUQMUYCKCFP3OANKHJ2WWHWQC/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.6C6OKBAAGSQLEYXW7IRQCUJB4K/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.4BFGTAGMYNGU5T3LVKMURXJTX2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.4DH3MBL5T5Q4PMD36HQWTZQJQ4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.WDZSJ2CVDCAYERQGUXZEGQEIJJ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.DDNOZH7EJ7P4OXZA4VPQZCD6EX/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.3CWO2BK2DNAHQDNAIFCYSZ2YHQ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.MPTATYD54RTUHBIGQLQQGXQWQA/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.UIA5R3XJPFLVGEHXLTU2HVVM33/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.GEUJX666GKZZCWDEDP2KVUSVXD/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.4MUQGQ74ZYSUANZ5W6TKNPVUDF/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.SYMJWNJS6LJY73ULSDXCXDHVE6/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.UTTFODAC5LLEUASZWG3MP57IB4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.KGOP636NHLHOXNL2UNCVOTGBFB/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.P2XYJA7P7DVEDDTWIWXSPJRGL2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.PPD7NC3SJP4UEKECXB7OHMHLPU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.IGALBQLQHUVIVCUPIM3LEE4LTS/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.F2HO6ACQ5S4LJACOJUTUWJSDKF/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.V7G2FWAUIKUSCI3VPTWICGTEA4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.ZHMEFLM7PKFFPH52SVVO332S5U/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.VUULK2DJRPAO53DOW5XCH5R2ZY/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.TG2JDPUGTZXGBQQWZLLZFKNL2G/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.3TX6O6X5N7ZEGFPWG7HG5ZNVUL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.27D5NPXSDMS3H5SLFVRJLORHIZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.5SBBDZFVJ56GQZWMRUYUQQJDW5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.2WJWBUK5CQNZLRB3EMPT2QJLPT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.TRMGDUNJFQ6LRVNLQ77ZEL576M/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.W2Q7ZRFSQM77VT3FGZ5FVXSVDC/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.6DAR26UM6A6LE7QSV3LZHYSIJS/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.7TBPOQIRJOP2QDCYG2IGMEPJ7G/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.YBR4T6UI4WVVZCZFEJDBTHKVCZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.2MBRHSKEDEJWPFK5SWTC6GAL3B/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.7NIYW64GCKXUH6GEMBGT2ZZGF2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.FAATNVKN62QW6EGZE2IPCSYTVW/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.XLFLFA2FY62N63AKAZMDT3JDBQ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.M3ABKRGAPHVPICJXWFICZNN7EH/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.MDV62XF3P4I5BPWG3XNA4IDH2L/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/0','v2.PUZQ4SKSON6XXE5ZLP7HURKEHN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/1','v2.7C3HZJHSDX5DBS6ZMFACIFG37C/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/10','v2.74LEF6PAD4XI5H5JLI3FC2GQHD/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/11','v2.OPKAEBHCT67EQMDJYPJJWT5Z7R/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/12','v2.HUFMK7UTLUDYWCOHXK35HNNXU7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/14','v2.7NYV6SXXCIFEEF6QNDIBG3Z2D6/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/15','v2.QVQ6LREYRGHSBTH3ME5YMQOOZZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/16','v2.CEPYYFZZPG2LXPDV6VRWTCV2YL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/17','v2.IMZFN4X4JRXIKGENTDV5DTJEOQ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/18','v2.2PQSD3VO3X5OGOK65FFJTNWMYK/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/19','v2.LBSTF367NKRKAMSFTIMHGXQZKW/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/2','v2.AC2X5QGR4OS5RTKTQADYKY5M5V/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/21','v2.KUBKMR5W7DRZ4G5VL54GU3MEZI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/22','v2.5NXRL62PWDFRZIKJAAPBRBLDYU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/23','v2.53DHT7PAZI4KIPZTMWY4BCQNCN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/24','v2.AV35M7JSQJ6JKNOTGVJPLPYF4W/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/25','v2.XA35R5Q3RB5M3PGKUX4HE5BWC2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/26','v2.ZRC2YLDS337RLABNAOEYF5ZCNV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/27','v2.IRK6DUL6GZDFJGX3MQ663BKAAG/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/28','v2.72B3YNQ4GZ5LE5QY5BFI3EW62S/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/29','v2.4VDCFFTT6NVBLNWEID5GBLFA32/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/3','v2.2TULDJHWUOGMX3FFUF3ZTODHZP/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/30','v2.2JV4HHI22JNIVYXCRFQ4SU63NQ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/31','v2.XW64UGO576VSLBDKMX7XWVKMKW/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/33','v2.CRWWNQR5QMNOLRIPFO66BUCXI4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/35','v2.ODT5OFUDZK2KZML5A3P7SDBD75/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/36','v2.5LD7SMZH7ZBMOIF2Y6MNYIOQT2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/37','v2.CAKX5LWS4K5RDZQOHNW6SSP46A/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/39','v2.ESQWDFUS7Q2FIPFZMJUSZEFTT3/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/4','v2.5AFTNVM2VWSUXBYOCEHBZWG3Q7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/40','v2.3LRVH4CKMC55FEOXRJJ3CDGBXJ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/41','v2.OQW2RRX4QMXONR2ST5HBFOPOSR/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/44','v2.FJD56F3U26VEYJRSPXOFH35ZPR/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/45','v2.UWN5K3Y5GQW4TXSJD3GDBTZI2W/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/46','v2.B3KLO23FDXOVNFM4L4HIYPU2Z2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/47','v2.ENJ2HJ36CKHH4SGKMIAR7KQTDM/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/48','v2.AZN5LAMJZJDJ55YPR6W5FZDI7W/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/49','v2.ZQZVKESSRUASSDWH2YLSZJI54Y/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/5','v2.2T33THTRNZ24AUDN7F27XQAQCD/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/50','v2.GKXLSH5WQ7V3UBVYNFVGLKCR44/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/52','v2.K2BY6ELVI72SEICTEM4OC5YE5X/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/54','v2.KVMKOZSMHKTSZUMFCDBWYJHQRP/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/55','v2.OUWSLDHZJOIVQLC4A67LAG5BXM/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/56','v2.G2ODRPW5S6ONYX7ERY43DCRY76/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/58','v2.44CAUPRLDTEYQX4TF777UUTISC/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/59','v2.7WNRIXPD5WHDAK4YJF4MGDMH37/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/6','v2.YFOZQWNT4MLNTZL43H5O5OQ5LF/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/60','v2.GOJHC6BGIDJFAFZXSP63KQKKVD/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/61','v2.SJM6QLBWBVS7AG266KE35VDT4P/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/62','v2.IO7SQQQG7Z2DFMAWKEWCIEGIHI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/7','v2.PLIKAMZ4RJ3RDKG6JFUPYHCZTB/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/8','v2.HEIX6CLNAHZQBB2ZXCJ3LS6VHN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/publisher:mail/9','v2.ZPRGTA2HBO4BET5COAONBOPDTV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/0','v2.FDM6JUBRGGFSIIHHTTJ63ELBXN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.64OJHUYRSQLDZOZYGOJ5NFZHPM/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.55XIIOHPJJXFMKZTL4RMGWU2DA/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.T3PCLGAJMRXQVWXR66OB22YHFX/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.QUTPMYWCFQTILSDNHI5SLZK2HM/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.3DP4BNVPXTCTQHJ4HB3JVCFENV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.R7RCWIM3ENKWRL3TBVBJKJ2RHM/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.F2R3OAMJMTTNU2GCPQ3TZBQMRI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.LW7WDINDD3UE3PVW2RDFS2WRET/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.72IY6Q5XWRSBCSQPYNPJAR67RX/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.TAAV2UWQPRTI5GS7TQMQM65ALC/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.VKASBGGO4RVH734YJWX4JXVYFZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.OEFMS3QJTMQZF4LJ6UP3CRTGNN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.6WDIKVLMOIWYX6FUFEL6XHERUY/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.JCCOSFUAYO6NNUGBEQ36R2GPUV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.DOC444DWL57IQ6OYUWQPXXENWT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.PKUIEMG2OJRXYNWB6ANHCDZ53Y/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.2JGZ6F7MGGM2NNCD3CILBY5PI3/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.6DA7C5UGOBLUTVA3WH3BTO7XOQ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.5WLRBMZHFBXCG5PU3U7CFD57MM/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.O2ZEVDHMGOG6XAGR6A4W32DRJ5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.DK5RTNSTYJGSY7FRWIWXXVEDWH/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.HGK4DYBMGNF7KGF5XA3XJJNUIT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.DXDSUH3SU2DI6JXP2CABID2DJY/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.GWFUOOUA6L6XBSGUICYX5KWCCU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.K35VB3TL4OFKCYMQL426QLXZ3W/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.FKVCIUKDWB3FNYUKISX6VVTPFW/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.YBNZS6IBY54TVWWLFD2FER7HJO/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.3UQHKTDRLJ73NWT7CE2BSTNVZN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.T5VGKQF24BJRTHVGUZXZESADMR/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.HTPGSBAG3446JWMTUILUQBEKA6/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.N47BRUCHF4ZZVVB6E7SWCTDLRK/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.Z3YWQZUSKIPKGNZJN5QBEOYCP7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.VQE7DLEOHKDNZZINJK2RQF7LAU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.44V5Q2V4EXLGVWERGV3L356HSV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.ZA4L2HMG47KR6QPCZB67BAGKRO/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.B6UTY5XJFQT6T2RL53MVH23GJC/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.5KVAUDGPAGZBVGDILH5QIMBU4I/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.USZFQGXSISVXQBDJHOXL2PCNCY/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.PIAQHFKDIFFNRFFOU3CQSFDDFV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.S7MEVOLD3JB6N3NBWEWUUYCSLC/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.ZXXZMDMMINHAZGSDQTERTIOKD4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.QJJ32ARNUNUZIC4E4WDWWBHBVV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.633BJZYOTQ2XTL5NLG4QOSJECL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.VGM7ECBVDMJP547KFWJXFGPZOT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.GDYFVCSIQJKZT5QWD5VJQ6R54D/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/2','v2.W2WCLU6GIZQF3VVKBZMY6IYWRC/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/20','v2.M46GPE5XWTIPJ2JSGYUSXMQX3Z/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/35','v2.G23QMD6ZPQKS4AMKG3Y5OUV37I/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.53UQRQ62T62Z7QCJWNTVIZP6NO/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.RETELAYVUUH6PTIDVDWBIUONKG/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.L6NVTYIZPQVE6WZWEVDL4F37EW/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.RBEXNEHUKLKPMF65YJQN5VPKQE/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.KRV5M4FH2XHXZVGEMQNFDKUKZ3/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.2RT7X5WFZDQWDAH7DFNFNPWHHR/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.ZYBSHMLOITZM7RPCCI7YOIIEMI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.D7VM6E7ANZVOEBODRQRJI2QCHU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.I3BYJTHNGJKR4DGPNKHW4DEOKH/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.HDT42TXXQNC6SSQ5CNAQWVYAJX/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.UTVBDZW4OIPTP5O65LVAQDKLV2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.ZTN6P4WHOC2IEOVCLUC2FURSHY/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.2VU5ETCHNXAPDFQO7A573C2RES/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.DILBYLPOBWUOSB3FLUZL44OKJT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.G6QBL2LBMMVZI4WJDI4M6BD3G7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.PTFA5IWJ3WEBEBZYD7RONG7KO5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.ULDCN4OVVD5M253AFX5DQO4RXD/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/0','v2.FYI4GA3UM47BBCPCL5ZAWFDURO/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/1','v2.WGFGPHIJH4ALOR4DXOQVGF7NGQ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/10','v2.NLWTDM43PMMW5AFB2YXPQAGSS2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/11','v2.4PM2PTFJMVMK7WTRG467CQW7SU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/12','v2.TNEZ6CAH7NW4KT6PQLGMESWVJR/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/13','v2.RDWMD5EJXEVDNZMK5KYJ2QRWJK/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/14','v2.QTFY3M75Q5YGLU7JX5Q7TFJJLJ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/15','v2.WCZCEOYY7DXLFZOINQFCWCEA4H/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/16','v2.WBOYC7RTXY7KVZ2HXARV76GQGP/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/17','v2.7LLRFN4OMEYHFZUYGEFBQSHXTE/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/18','v2.L4OWVTVS5RT4ZEL23FQFC3MHQT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/19','v2.UAXGQBUXCMXNV6L3NEORCXSY6G/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/2','v2.NQ4Q57NS4PN4Q6TUWMTGPAEP76/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/20','v2.XAT46XKEZMG74GQ7SVFGMMRNUL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/21','v2.RSW7KHXJ335DIWXPUKHB4AOV47/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/22','v2.NMVUBJDK7XRMTDXN7M2KSL77JZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/23','v2.7SDRM5IKQDHBFI2C4BQDF6AUQK/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/24','v2.LFAWJAE6OGSWG74BREBNIOWJLL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/25','v2.QXSPBY4ZYVJFXCX3GOACJIQSZN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/26','v2.XHS62M5UXRJBOLYTX4ZHSOWBRI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/27','v2.SLSI47E7KQ6N6MAJSF3S45RT3K/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/28','v2.SADKRE2HIRWSRU4X4Y2F66SPNU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/29','v2.AOBGGYZGIXFLGSLBPCPET64ESM/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/3','v2.KSAFRWKM2ILVJVQGSJFURV4PH7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/30','v2.CN4UYTA2ACKWIOTC6ALUPM5LB5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/31','v2.NRHVNZ34K7PTOU4ZOZFTB2OEGX/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/32','v2.X36EARBBEDLEISR6MLMYQSVI5A/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/33','v2.DVL6WTYWZDQJPVLFCLTDYM6P4T/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/34','v2.EON5MSSYPK5ESMOPNMC7SGLME3/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/35','v2.PLIQYTFIOVYCE2SMIT6Y6FBK44/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/36','v2.7HY4HP4FJLFFK2V77I5372BPM5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/37','v2.MMKB224TUPUM5QKEAKOUUXCYTN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/38','v2.KT7FZUQF5IEIZUBHW2QFDZEAHT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/39','v2.3UG74KNLXE4IV3J6RSIV7RHUB7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/4','v2.P3D3OALRBX5K3WYWPIBDC2FNRP/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/40','v2.Y75RWJ32H5YJELPMXSCLBD3NIM/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/41','v2.BWEGYBBVVEWEV6H3DBZWFZSWMZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/42','v2.EB6F37OGEHW3EWIHFTQ6PX2M67/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/43','v2.OGGADJ3QVHRM6I5RALKBZYLTSE/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/44','v2.67WZ5E4KZPBV6NG7EW2WIAWIH3/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/45','v2.D6EM2GNUQP5DWRQZXPBNAQSOIS/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/46','v2.4U6I42FA4YWTF3BYZSD7RE4VXI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/47','v2.YSGJBMKE7HJVHBMT57T3HCJVGY/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/48','v2.FTH4VTMYTCS5R22V5EB63IRF2Z/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/49','v2.P7CM3ZAGIPI3QDMXWK6SAKHBAZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/5','v2.EK7YUHX7PTYNXPVVRPAFZ3L5KL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/50','v2.KRZYM2SAEV4VQDINQG3S3FJMLY/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/51','v2.GFE5ACK4EN5IAMM2GH32NBFMEW/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/52','v2.CW3Y5S4TQU4PCOZHEVBZNZQEHY/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/53','v2.ZSFIU3I2N3LNRDF7P657LGHAVH/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/54','v2.XVUA4ILFAMEVDHPU3RYOL2A6YZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/55','v2.SSA2Z5KW7IZM3Q6CTUG2P4MU2Q/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/56','v2.VMKVT5TK7EXISAKC2L3ZGQYPMD/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/57','v2.ODU44RHT42YN3JBZF2K7HXZ5Y7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/58','v2.UWM6GBZ7KCPP6IDX4L3DRXKEGT/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/59','v2.43CQ3624SNHEL6ADFWQFDKVVEO/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/6','v2.WQNUK4R6B4DBAZQ6PH7IHCTDFP/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/60','v2.2IGFU6COQJPY4GG3JT3GAA7FV7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/62','v2.QEMCOX6QXRRQNQFTLX67X4BAZK/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/63','v2.U424TB6N2GSWPOVCGTEKGBZ2KO/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/7','v2.7777OWDP56TLZH55XXG3AGW3D7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/8','v2.Y4AYEGAD2WHKJJ567I6PWWOVDL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/ledger/9','v2.OCHNJETZTNN575V5PBMHNA3NFD/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.45EUXHSAEPMWOVPUZZAESREEWN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.P4SH6BYN4PPP7HLSIWSHTJJAXF/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.ETDKYQGPEXZJ6SMDVLZY3DXXVB/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.X5W25ZKMXZHQDKWZIF5J3SZZT4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.J4MTBMLRHKXY6OOFYTRFYAKYZL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.PXDMSBFGJQUYLT3LXSAIJBIMRG/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.I5WG764HPET2Z3QINRT7IBVDCS/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.VVMT6UIZKO7GGKTWRICVB2MHCJ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.MVE6XKAARUE2ZPUCYHR4WI3FNV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.JEJVJFTJ2ZSNV22MHZPJGVSKJU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.VJS7L7VK6TJJZ6H47XDQ6XBCI6/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.3NV4MCWG5SCX5FGWMZRPGKPNI5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.HRY4BZSK2EMCPZBG2PH5FYGTDO/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.C7LDAIGG2VSYHUB77KAJVPQ3J4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.ZYXL2E23F6WEGDKN3J7G7GIHXI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.FXWXKGN3U5FR5QK62SH6EPGDFB/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/0','v2.6YQACLOVI7R7XNEKKOA34SSFT4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/1','v2.BCJ5JC7GYEP2IWDMAKCHPENQJU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/10','v2.YRGMOXBJHEBMNXVQKOPUII6UCS/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/11','v2.77KE5C3GG6Z7KG7RMZAZZ25I6C/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/12','v2.64G7QLKEYG4TTN2Q2VV5MR6H5C/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/13','v2.GUSXAQ3B3NWDJKVQ5RAICDHNR2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/14','v2.B2WK66GGV5UFMCJHHN2UGWNL3A/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/15','v2.SKO4T6KKDG7GXZEB43OJ3FJDLR/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/16','v2.L526IBCKOB4TD4PNZOL2AGWYKI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/17','v2.L2JFYJJDH7MOJGTWVY5FXJSW7Y/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/18','v2.PP6SJFWYDJZCR23Z4PTSTQWUDV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/19','v2.GB7DIM7MW2XNGZCYLUQSVUQKJX/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/21','v2.M2YZ2YVYJDZUEYB7BSO4USQYX3/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/22','v2.J6NDBKUV7ZYZEXECOWXMZ64PSB/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/23','v2.LUXWPHS34C55MKMHZFMNU77EK7/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/24','v2.QPS2QFIVFMAGDSYYOJZVXUA32W/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/25','v2.2H2IYFQ7J3BT4YBUWSK2PXPOV2/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/26','v2.XAOQY2PMSMIKZJIZ7SASGAMG3K/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/27','v2.MJKEDIZTRXGKXJE6RZKECZ466D/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/28','v2.NUWVNARPKEY26F3IYI6G3KEDZ5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/29','v2.VBE2J3KFLMXKJ6IQUT5LKRIS7W/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/3','v2.LO4KQRN5RKVFVUTCHRZZTGO3CJ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/30','v2.3RLX6SW4RGIWTTE7MF6IRW3JVF/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/31','v2.DYFLRH7RRNEM2BTFJYIDRJGYXV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/32','v2.MWHBIXMIZMMSUS5I5V4RTPFFYW/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/33','v2.H7APQGXBFGIDXDY2Z5EIQ4YPYC/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/34','v2.RMCKWDZMZVIYUFUVEDBM34HX2V/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/36','v2.GGR2URRXYVSKFAWRBOKCZUVKXO/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/37','v2.RMLIPLHYU3CGBCWG7AHERIKNG6/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/38','v2.EFLUZM7BNPOWLCMZYCZMRSFYXZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/39','v2.MEAJG6RDLFJVIYRCBIANA4EYJB/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/4','v2.P7XQZWPOT6SJGZEXYVK5ANEVPI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/40','v2.DHOKTE75MAOPNWUH4Q7JSRMI4F/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/41','v2.ICKAF546U32DN5IWJ5MDARUEL6/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/42','v2.S7BYFE4WWVO7RGKEYLMCT6KYCU/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/43','v2.QOHGT424SOA6KKDAUKXBYLMTNF/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/44','v2.EVLSXA2VDVDJOJNTKGK3HFPG36/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/45','v2.QIOIX7GEP22TF25OD35P2YK47E/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/46','v2.E6NIUGFYEJH7F7R3XYCM6TTUNI/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/47','v2.DZTQURDV7PYYNH4BAU7X2PF3NZ/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/48','v2.PMKKWLE3LJ7STJJNYX3ZTRAGQP/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/49','v2.U65FVQE3M5LQKORZLX7DME4Y5D/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/5','v2.QKMWN4G5OUBUJPSXEG3IYTFZKB/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/50','v2.3EJJDZ5M36RG6LMY2GMLHMANNA/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/51','v2.FOLCXGM7WGMW2K6TRU7N6IQT37/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/52','v2.KF47P2ZGVKWGGMB7HGZWBMDJJN/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/53','v2.DTBK2ZHGLMQMJ6APCJRF4AVDKA/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/54','v2.AYAKIPN3EITDXCMYYAMJCWZEF4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/55','v2.MYJ3TFN4PKAMOTS3TGEJPHTKI6/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/56','v2.RHDYTPAWH4NZ26GOULHDG44Z7P/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/57','v2.LQUPRKRE4LH76ZD2UFJP6U7VVV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/58','v2.RNZ2J2CBBY6QBU6ICREAWOYJ6D/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/59','v2.JJFFIACVFJUWQYSUV275EWWGND/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/6','v2.TEQO44SZNKPMNOLD4IV53GVKNV/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/60','v2.KWHIDY76FJFL2IIAEE443UQAV5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/61','v2.CMFYOXGOAWLJZ3USPVLNKACIJW/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/62','v2.AMDP2LX4ROQ5OWTOBLTVCVAAZL/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/63','v2.ISLOXDZSEQJF7XCTO7QXFSYA35/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/7','v2.MY3E4GFO3PPKSD4NBGPTHSAUU4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/8','v2.GM26YNWM4PD5CVHDSN3F2UT5P5/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/pallet/9','v2.MSD4265XCYGUQJH2COQSJOBUU4/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.DQZV5VGOISWVK6JXACH5VSU5YC/v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132','',1,2,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.6FHNLF7I6NQINVNPNS5FEGRP6D+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',2,15000000,1798319737142862,0),
('~fleet/publisher:mail','r','v2.X6SWJ43C63II7MITA4VE7I3GUM+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',2,15000000,1798319737142862,0),
('~fleet/ledger','r','v2.EMIIWT6C7DCRFEDBQLE2E4EUQC+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',2,15000000,1798319737142862,0),
('~fleet/order','r','v2.IBPQKXXI2ENTL4SI3BUWAHJBQD+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',2,15000000,1798319737142862,0),
('~fleet/pallet','r','v2.6LJQXYLAUMC7LKGPHQCDY3GM2I+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',2,15000000,1798319737142862,0),
('~fleet/parcel','r','v2.2TNZFYYSMFSOKCTFNDHH32LOBU+a-128iybwzcyz28~vm:2038@652912c737306f5a-3a62d59e7c4c.2038.146132',2,15000000,1798319737142862,0);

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

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
