-- Written at 2026-12-31T17:42:19Z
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
('done','order',2,'01a2cd3207fd8bef8ac871918fb07c30','01a2cd3207f25969e080df8efa57f185',1798738937842337,1798738937853301,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738937.8421962,"finished_at":1798738937.8532178}'),
('failed','order',2,'01a2cd32082db99fdbfd72978a21240c','01a2cd32081b3ad19050b6a00eba5968',1798738937883126,1798738937901672,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738937.8830297,"finished_at":1798738937.9016132}'),
('timer','order',1,'01a2cd320859c0f7471508516f6eef3c','',1798738937945301,1798738937945301,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738937.945093}'),
('far-timer','order',1,'01a2cd3208866aad39d5b877cac9bf7d','',1798738937990307,1798738937990307,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738937.9900491}'),
('mail','order',3,'01a2cd3208cdda21c8e6d0b41cbdfb32','01a2cd3208bb2df9fe089f128a77eb0c',1798738938027452,1798738938061797,'DONE',3,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738938.0273187,"finished_at":1798738938.0617354}'),
('parent','order',2,'01a2cd3209003c1756da8037de85473d','01a2cd3208eac2b9c8b57d727debb944',1798738938090836,1798738938090836,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"2cdc49743fd02ef6e0d42d62023c7657":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"a680dc137c91cbb3c02c68b7343c63a2":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798738938.090612}'),
('2cdc49743fd02ef6e0d42d62023c7657','parcel',1,'01a2cd3208f8fe4d5eb5efe2b4bb458c','',1798738938104530,1798738938104530,'DONE+',1,'["shipped","","parent"]','{"id":"2cdc49743fd02ef6e0d42d62023c7657","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"2cdc49743fd02ef6e0d42d62023c7657","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738938.104371,"finished_at":1798738938.1044588}'),
('retry','order',1,'01a2cd3209162543daa995e40de0edc6','',1798738938134745,1798738938134745,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738938.1346366}'),
('parked','order',1,'01a2cd320937af407ca3db85cd0a45ce','',1798738938167074,1798738938167074,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738938.1669683}'),
('halted','ledger',2,'01a2cd32096e977f384d63be196584e7','01a2cd32095e929588611dd8e4dcc324',1798738938206542,1798738938222120,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2cd32095e786188d4e5787c045e84"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738938.2064803}'),
('suspended','order',2,'01a2cd3209b09b0f8502f90dfc21f43f','01a2cd32098ab8b222fffb11dcf228a9',1798738938250496,1798738938288902,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738938.2504008}'),
('cancelled','order',1,'01a2cd3209acd7ee4bdf84891182bdf5','',1798738938284526,1798738938284526,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738938.2843523}'),
('quorate/fleet','quorate/fleet',2,'01a2cd320ddc032efa1221dbcca98feb','01a2cd320dd22ef5610643e5e1fed0d8',1798738939346713,1798738939346713,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-31T17:42:18.284499797Z","handled":[{"kind":"open","key":"01a2cd3209a56ab4aa1bb07eefdb0919","due":"2026-12-31T17:42:18.27731Z","began":"2026-12-31T17:42:18.284368293Z","took_ns":123720}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-31T17:42:17.842304896Z","handled":[{"kind":"open","key":"01a2cd3206334205a604917c7acdcd62","due":"2026-12-31T17:42:17.395146Z","began":"2026-12-31T17:42:17.842214541Z","took_ns":81205}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-31T17:42:17.853244761Z","handled":[{"kind":"close","key":"01a2cd3206426294cfbcf60dd9cbafc5","due":"2026-12-31T17:42:17.410364Z","began":"2026-12-31T17:42:17.853164186Z","took_ns":72690,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-31T17:42:17.883099387Z","handled":[{"kind":"open","key":"01a2cd320817429957a81cb8064bf0d9","due":"2026-12-31T17:42:17.879158Z","began":"2026-12-31T17:42:17.883044245Z","took_ns":48685}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-31T17:42:17.901641127Z","handled":[{"kind":"lose","key":"01a2cd32081accc9b99168a0e511e866","due":"2026-12-31T17:42:17.882793Z","began":"2026-12-31T17:42:17.901562594Z","took_ns":70745}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-31T17:42:17.990267011Z","handled":[{"kind":"later","key":"01a2cd32087a22a2cc592c80bf9209d5","due":"2026-12-31T17:42:17.978568Z","began":"2026-12-31T17:42:17.990065942Z","took_ns":177025,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-07T17:42:17.990130512Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-31T17:42:18.027422358Z","handled":[{"kind":"mail","key":"01a2cd3208a7031e69dc4e89496c36a1","due":"2026-12-31T17:42:18.023372Z","began":"2026-12-31T17:42:18.027334911Z","took_ns":80500,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2026-12-31T17:42:18.043489177Z","handled":[{"kind":"mail","key":"01a2cd3208aa8e66a622024ad632d12b","due":"2026-12-31T17:42:18.026882Z","began":"2026-12-31T17:42:18.043385391Z","took_ns":96116,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',2,'{"at":"2026-12-31T17:42:18.061763784Z","handled":[{"kind":"close","key":"01a2cd3208b3689d881d171515594391","due":"2026-12-31T17:42:18.035073Z","began":"2026-12-31T17:42:18.061682292Z","took_ns":73894,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-31T17:42:18.090800799Z","handled":[{"kind":"ship","key":"01a2cd3208e26a932e2bbc36b72d1e10","due":"2026-12-31T17:42:18.082831Z","began":"2026-12-31T17:42:18.090630475Z","took_ns":143833,"effects":[{"verb":"spawned","definition":"parcel","id":"2cdc49743fd02ef6e0d42d62023c7657"},{"verb":"spawned","definition":"pallet","id":"a680dc137c91cbb3c02c68b7343c63a2"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-31T17:42:18.112625736Z","handled":[{"kind":"child:parcel","key":"1093bc3f0756a2d1547c1f29cc0711f0","due":"2026-12-31T17:42:18.104473Z","began":"2026-12-31T17:42:18.112494034Z","took_ns":107684}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-31T17:42:18.167047605Z","handled":[{"kind":"open","key":"01a2cd32092953ee84ac433581cd6fec","due":"2026-12-31T17:42:18.153972Z","began":"2026-12-31T17:42:18.166984247Z","took_ns":55216}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-31T17:42:18.186239417Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2cd320936816c213693f9e4a66fb3","failed":1,"error":"bank refuses","due":"2026-12-31T17:42:18.166669Z"}}','b46428a2080bda40b0497059f917c702'),
('retry',0,'{"at":"2026-12-31T17:42:18.134717361Z","handled":[{"kind":"open","key":"01a2cd32090fabd808d46a631610331a","due":"2026-12-31T17:42:18.127127Z","began":"2026-12-31T17:42:18.134654097Z","took_ns":55810}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-31T17:42:18.250471193Z","handled":[{"kind":"open","key":"01a2cd3209879b2e3a824e4a5d0a221f","due":"2026-12-31T17:42:18.247439Z","began":"2026-12-31T17:42:18.250414621Z","took_ns":51142}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-31T17:42:17.945244281Z","handled":[{"kind":"soon","key":"01a2cd32084e928c1ee0bbce3627e7ce","due":"2026-12-31T17:42:17.934728Z","began":"2026-12-31T17:42:17.945110023Z","took_ns":126574,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-31T17:43:17.945150517Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798738997946,'expire','{"id":"b7805bdfcb79283e5d774d64b4cf008e","kind":"timer:expire","created_time":"2026-12-31T17:42:17.945201147Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'order','far-timer',494660523814,4952338937991,'expire','{"id":"c5853b8d52d30c800be2737c683b1513","kind":"timer:expire","created_time":"2026-12-31T17:42:17.99018325Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(11,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"0028b3c591ba9079a263e933a0010ad1","kind":"mail","created_time":"2026-12-31T17:42:18.027377642Z","received_time":null,"data":{"Log":["mail"]}}',1,1798738947582,0,'mail server down',0,0,0,0,0,'',300,'',0),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"6c3cd570c4f7572c8b295792d4676147","kind":"mail","created_time":"2026-12-31T17:42:18.043443037Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'pallet','a680dc137c91cbb3c02c68b7343c63a2',514012027693,0,NULL,'{"id":"a680dc137c91cbb3c02c68b7343c63a2","kind":"start","created_time":"2026-12-31T17:42:18.090722703Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-31T17:42:18Z in process 20396 on vm,until=2026-12-31T17:44:19Z',0,0,0,0,0,'',0,'',0),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2cd320916ec0c006632c78a8c6387","kind":"charge","created_time":"2026-12-31T17:42:18.1342955Z","received_time":null,"data":{}}',1,1798738943406,0,'bank busy',0,0,0,0,0,'',25,'',0),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2cd32091a43a315ec9d0daecbcc68","kind":"close","created_time":"2026-12-31T17:42:18.138627373Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2cd320936816c213693f9e4a66fb3","kind":"refund","created_time":"2026-12-31T17:42:18.166669568Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,'',25,'',1798738938188),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2cd32095e786188d4e5787c045e84","kind":"audit","created_time":"2026-12-31T17:42:18.206183633Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,'',25,'',1798738938223),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2cd320963c419533a595f97841b02","kind":"close","created_time":"2026-12-31T17:42:18.211756132Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2cd3209b7a77e9debbb56c9ecef77","kind":"close","created_time":"2026-12-31T17:42:18.295124588Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2cd3209baeab2abd52fcda86d14c4","kind":"work","created_time":"2026-12-31T17:42:18.298936425Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-31T17:42:18Z in process 20396 on vm,until=2026-12-31T17:44:19Z',0,0,0,0,0,'',0,'',0),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2cd3209c2e3e46a93ee4eee0a2b09","kind":"close","created_time":"2026-12-31T17:42:18.306330853Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(32,'order','delayed',494660523801,1798738998316,NULL,'{"id":"01a2cd3209cbdbba40d86d796d836719","kind":"close","created_time":"2026-12-31T17:42:18.315863147Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2cd3209ce9a47adc6ebbc2f329dfe","kind":"work","created_time":"2026-12-31T17:42:18.318329579Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-31T17:42:18Z in process 20396 on vm,until=2026-12-31T17:44:19Z',0,0,0,0,0,'',0,'',0),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2cd320dba264294686205aae85191","kind":"fleet:cancel","created_time":"2026-12-31T17:42:19.322443948Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('2cdc49743fd02ef6e0d42d62023c7657','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('01a2cd3206339492f2fc06e6e8bc0a7761e2'),
('01a2cd3206339492f2fc0a9eb00d5b5ec2c6'),
('01a2cd3206339492f2fc1e70c43d3c8d1af6'),
('01a2cd3206339492f2fc2b4887a8b5e794f9'),
('01a2cd3206339492f2fc392e26d4f82967ca'),
('01a2cd3206339492f2fc3e9101da93626b86'),
('01a2cd3206339492f2fc43ed15466118f100'),
('01a2cd3206339492f2fc46a796987e3b544b'),
('01a2cd3206339492f2fc58b189f88766671a'),
('01a2cd3206339492f2fc6a5e7db9e696f9d6'),
('01a2cd3206339492f2fc6ced190526c6d097'),
('01a2cd3206339492f2fc6fcf950b67035f76'),
('01a2cd3206339492f2fc75bdf8624d0dd10d'),
('01a2cd3206339492f2fc77f5594863c47b73'),
('01a2cd3206339492f2fc8151517e86ecf5e3'),
('01a2cd3206339492f2fc861b33d26a331ccc'),
('01a2cd3206339492f2fc8a5c5d0573c60a4c'),
('01a2cd3206339492f2fc8cb0fffc2cfd45aa'),
('01a2cd3206339492f2fc95cef79416a89c88'),
('01a2cd3206339492f2fc9b9cfce03f546210'),
('01a2cd3206339492f2fcb1e721bc0f70590a'),
('01a2cd3206339492f2fcbb13a041f27484a0'),
('01a2cd3206339492f2fcd855d76e9e8bc255'),
('01a2cd3206339492f2fce1a020cbc695cf43'),
('01a2cd3206339492f2fce35e77fd611e0bae'),
('~00016654/40aa95b2e7c213f183952c9e493f520c'),
('~00016655/40aa95b2e7c213f183952c9e493f520c'),
('~00016655/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('store 01a2cd32066b96ea31127af532322e2a',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/pallet/0','v2.QQCLTJGOIAXV5YJSA7M4WUI6YB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/1','v2.VHOP3AHTHNZIOMXRSZAJDME2R4/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/10','v2.UIFRWKVYRZKLQ3WSUR6TBBSFDH/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/11','v2.2CTLTZD5BKUFXUYATJ5Y6F6CXK/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/12','v2.62WQNHQ5IK34FWU6E33R7MVU4A/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/13','v2.MLIXCBDQG25DZVXB4AHCR6ZKOE/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/14','v2.IZT3ZILNYB26ASLC2DNMEWHL7E/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/15','v2.A4LQ6NGJFQ2EVX27BY7LL46BYO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/16','v2.OUYY6W3ZHW6IDG6QF3D3ENLA2I/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/17','v2.OYD2Y534OKBELPCBRHUAEC3ISG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/18','v2.4PZ7EOMII6Y25BAHX375PNWQQF/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/19','v2.NQGAYDA5SS7MWM67MDE5RYTATB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/2','v2.52PI64KJ3TN5IQB6N234WZMHA7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/20','v2.BDN3IW7B5N2PXDAMXQCBWHVCWS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/21','v2.I5RJAUD37KA2FUOFDR7ZKIPV72/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/22','v2.XKCLAP7MAF7RSRJNZZT5SNHUCS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/23','v2.MFTONZIQYEFVWR74HPEP3277KO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/24','v2.NUHVU22ZLH6L4FROPNIDKMQV2M/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/25','v2.ZZLTOM4FQTOL7XVY7OJVPI3HXZ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/26','v2.EZ2SXUCZEJ2WJQMTGOIN6I56DR/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/27','v2.Y7OZJDJBGKHT7OCP7IDDPACZU7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/28','v2.RTRRUZQIJQX6ISCACVZWFUZBLG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/29','v2.TUMCMIUFWJLSSPV6GX5KWXATWT/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/3','v2.CU6KVT7MSGCUO7P722THIERM7T/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/30','v2.ATVHTPK5CDX7UEZHQL63S56KPA/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/31','v2.TUPW3PGMZ5SWYCDG23KJ3VB4O6/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/32','v2.NNVLDTDKMATXSWHPOBBT643FAE/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/33','v2.UC3DGOYNBFSQKDKPJC74A3F7KB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/34','v2.KTRTFJEPMXUPLFTEVXGXKNWWMI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/35','v2.ZGWNAT7TP6LKXGUUY6NPNGNDKI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/36','v2.7MRUX6PTR5YQ5OZEMGGCJKUSGG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/37','v2.RBBKTELYS4LA2DIPQDLZW2RIJ2/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/38','v2.BCEJZWMR5JPIM3MXAM3HAEKRNI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/39','v2.PCDUNZZDCD32HZ24UPZ26S4UWE/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/4','v2.BOPYFXCI75S5JNUY3XPB62CO55/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/40','v2.KEMSMKZ64KARM4TDR7B2KOO43K/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/41','v2.CGFRW7J4Q2K5FLFGKPJBGJ5IUP/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/42','v2.NE4XRF3DBBSSF7Q4UNWXF6LJPU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/43','v2.6F6RM7NILVMG75QS3PDJ6BO5ZT/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/44','v2.X7HJ2EFHZJSJDHVXKQMBDTUFUO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/45','v2.ZTLZI7DOIMZ74WMQF7RDF6F7ZT/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/46','v2.AGUIXQ53C3BB2YKBMWDSHELVYM/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/47','v2.6KWO4PUQZQ7WZ6DCZKNIKB3PQS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/48','v2.7JONVFPCJJSG6VKJKBSVWAF37E/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/49','v2.UX2B2QZJWYNDXGX7RZE67576ML/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/5','v2.SW2UC4U5KGDN2O2N454J2CVFRT/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/50','v2.3DHE46QLVBHBXO5C26M36WNIFH/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/51','v2.6WAZSCZKOTCPKZ3N26JTS4CV7H/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/52','v2.YRFTL736WSRSLTMJVCWF5ZTYJG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/53','v2.73XUPNWS7NYYYWTIRB65ZTYHCB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/54','v2.TA2HOMJECQRFL4OGZFL2RP5R7C/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/55','v2.LF6G6TCYURQQWXEI4DNWXH3KUY/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/56','v2.NN4X5MZFUMD54MCP6T64OX5ZKQ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/57','v2.7V6DXRDODOV6PBMOLGJ6U6KEDQ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/58','v2.7AH3ULOFP4T2YSLK2XUY4NCJLW/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/59','v2.XW7IAWLDQQ53M2GVEAD36NATJ2/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/6','v2.IEZWVJBZ6NS3F53KSATZXZBSHZ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/60','v2.C4R7ZBH7ETPCSRESBYS3HH6OHE/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/61','v2.JLS43ZX6DKEDR6LRNKEE752ZSL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/62','v2.N576MGCZ2MBSLUR3AEXIFYFLFJ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/63','v2.NU4V2UIXZ3Y7ZZG45BUP4SIJU4/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/7','v2.GEO6QG7MY5DELJZLAU4WNOE3RT/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/8','v2.QW44LJVAMPZJCSIFIXW5APZ5XK/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/pallet/9','v2.MDCYTCOYKGZMRJJNAWJBMMGENV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952523313),
('~fleet/order/0','v2.ECREINLTGOH2ALBUAABU3GOJOT/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/1','v2.AYJ7GT6DKLSVQYKCBG6FWJ2QRO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/10','v2.AJBCVSQAIX4CPW6DZBR46GCUKJ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/11','v2.YSVBV762HMHGNHIST54QGUZOPH/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/12','v2.SOXAEAV7UOVNE3GWS3ULADZHUP/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/13','v2.IUSNMJEPQQRX45MU3K446MK3FK/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/14','v2.YFAAH4TEE56HMTWHSTNOUSAUT5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/15','v2.CGA4GO72H4THKM55VAA4Y65SKE/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/16','v2.G44OK4RQDUTK4LJERCENJTVBPC/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/17','v2.5EQCZGXPHZ53KDOYPA4BDCPZBV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/18','v2.6VKM32KUDN6Y7YPQGH7ZHRF564/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/19','v2.TISEMGRZPAJELGW6VYKF5JKJNL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/2','v2.GYFAVIDORWTBJMZY5FD2RBP3C7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/20','v2.VMGUY6QVSI7LAMDXAFSRNDMHST/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/21','v2.GANCVJYSVS3Y3MYFKTF5S2XE64/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/22','v2.YIU463CIHCOFBEYU6YWY3BVLVE/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/23','v2.YGVT7IRWCJMPJTLZQUSZZSOTWI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/24','v2.U6IYZLM5MXNQZQF6QY7QCTV75B/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/25','v2.XI2RTVLO4B3O5YPRTGBGUWMCAL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/26','v2.KB555F6SB56VZB2PQFFSBSQLVJ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/27','v2.72T6GMWWLFP7BHL4ZCJHZE4YDQ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/28','v2.Z4SWPPECPR5DSW4N2DUDPD4ND5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/29','v2.5RR6K6QQHG66CEGYVBTPP5T7GS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/3','v2.MX2VWARUTLHTT6VIIZ27C4ZS37/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/30','v2.45KO74LMHBJ2FIK4II3374PZJV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/31','v2.UBJGWVMPUKGVP3HHGR3KP7B42E/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/32','v2.YVIVNZQPKV6MUCUB6KOB4QCEFD/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/33','v2.GUXHIALXYWGGW3ZNLL35ZFX3NS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/34','v2.AWKRGAYYCK3UPJSYHYIR5NJNIN/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/35','v2.KN55LPKBBZUALIBJYNEZ4PNJLV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/36','v2.KFILWJL66YQFWMUOOIKKJ2LN37/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/37','v2.6GZUX62LB4LL4QDLJSYSOPB66F/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/38','v2.SQMDKW4IRF7ZFFSV6KEDVNDYF7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/39','v2.GYOTJX4Z6STIZU5DERN5RGWVEX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/4','v2.FO2ZFOCIBXDN5CEZD5UB5ERFUS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/40','v2.UGKYMFQNQTLONQ646HDQIHB3KQ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/41','v2.XKCFKKJ3DX7KLBZD5Q6IQYIAFU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/42','v2.AH3VOBXSIFXYI3SBC3SJI4ZAA2/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/43','v2.MOFGPSGBTILTA775PLAFCB342J/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/45','v2.ES5GTTBIC3R6VKSMHQER7ZI5UF/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/46','v2.M336Y3R57UC4CY2WUVZKVAGXYQ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/48','v2.5CGWPHAW3LMZWBFNNQWYPSO3OA/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/49','v2.HIA2CZGFANTFBVZ62RDSGCXQPA/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/5','v2.O3KURIWQLPEZDEVVWGBLYIFSMR/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/51','v2.RYZMMWFB2ZYJ6YGZDHR2QB6P47/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/52','v2.PZCZTES3PHT5QP7TIZOINIMSPI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/53','v2.SGJLYH2A5UVPSRNW2HFQPHZCD7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/54','v2.WRCOBDHIF23VRXAERDSM7TKCTI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/55','v2.TG46WCJOPFDJRBUGKBFK66SNUU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/56','v2.C6G7UNPF3MXKL3H37J3SCCLZR6/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/57','v2.LM5QZXA3ZVUY74P7H45JD44EKV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/58','v2.FE4WUI4JTDV7YNM2XM3IFOSYGC/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/59','v2.B5O4YQTT7CGZFQAXIC2Y6C7CPU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/6','v2.3GA3YJZ5HU6A4EKW5BBZZC4BUC/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/60','v2.G7Y2PDU2V7NIXBZCSD3B62AIQQ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/61','v2.ATU3S6J4NOS4CCM7DLMHOUKUJ6/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/62','v2.UPKDVAAMI2JUZ2QSA52MUVBS6W/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/63','v2.HQVDIAXNKCJC6GKJR5BTZAWZHL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/7','v2.QBIHRDQYIWNMXAWTHX5RTXIOAS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/8','v2.Y4ZOT4XEOKIOGNLRPB6EGY4GAU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/order/9','v2.U7VP3ZBGRKZR6O2NAVQECPAEYN/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/0','v2.U2YBDFX5H7CPKOLRWAA2LM2X2W/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/10','v2.IUL4B6V2ASIH3B4PABR652HWYU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/11','v2.QDXMY7672GNWQ4IRY5CBFBGCLB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/12','v2.DP5TN6AB3KAXKWS55MPE2HOFC2/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/14','v2.KVQRIYAHXV65TIT4RQI7GTVXWO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/15','v2.73JKPMW7WO6BFSHCB34N3OC7PA/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/16','v2.OIWCLMQ64RHZ6EL5NLG3C2AWUV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/17','v2.X2TI2KM2UBN37HPFEBIFLHDBYF/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/20','v2.GXI3LMX4CADZXHTT5OS7TDBCHC/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/21','v2.YFNFBT7LDFIHSODSABIIXX4MWI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/22','v2.3ID34DLEYZMDHZHAVIJM2P2BQN/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/23','v2.OCE5KPPNYVFDEDSVQLYBCNR72M/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/25','v2.T7ZG3Y3XXQ7XKKMDUYP7QDVDJG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/27','v2.AYIGRFKAL7GPJKCSVJZVEBZUPG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/3','v2.POHWCE7HYFI4MZKZOC7XDY4KQ2/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/31','v2.QJLHSBWN3QZ6BZFW7TPS2ZSIMW/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/33','v2.HIBAVGAVA4YO7UQSIMXXAYA6II/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/34','v2.4IA2576CSYJVHCJ247VRDLJSBC/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/36','v2.7RKGSRCURZ5UAE7HJH5DAQX4V3/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/37','v2.2WABKLGUU3FKFVECG3EATQJ74P/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/38','v2.4736BVWYWB5WLSDKAYAZAPEO3H/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/39','v2.FFXGTFVJ2LZ7DULZK5ZORC33M5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/4','v2.PGQO5SPZPMN3LCGHW7LYCD6IZM/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/41','v2.FQQIAFNAHRZIL76YDJNOMFNA7Q/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/42','v2.BAHVXUBZZDLU4HHBCPEAKVFLVX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/44','v2.2JQLX2KWI7E4ECORRDDYUKM7XL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/46','v2.M47ENBTLWPMVPEX7OQHE42IHE4/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/5','v2.AO6ICO7NLPPE6BVZHM7LI5HDCF/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/50','v2.D3YZ3JLY5SFLR4VIJ6SSWKQWOZ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/51','v2.CBKVD3VSMCXJJNVCHIWBI22GTG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/53','v2.W5KU6DOMJEOKSNQQHNWPIS2X7Z/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/56','v2.RIBRINZNQKABXCDL2U5QTJP5YX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/59','v2.46ZY6BEWHWJ247C6SUMJN67KLH/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/6','v2.LF2F446JXTPPBU4VHT7GDZVFGD/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/63','v2.4UU2CCX2C3P26GACPYC27GU3GB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/7','v2.PSKNDWSLD4P3Y75X6MRF7JYRXR/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/8','v2.JAHJMDIBAYXF7EDR3OV5D6FIDZ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/parcel/9','v2.X3V3TLA2NK3DAWQWDCW53J63N2/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952560470),
('~fleet/ledger/25','v2.7HAF7IAS7XBCE2OFT4XKZL3KY4/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/order/50','v2.A5O44UX2ODGTQR3OMZ6GLLJ2HS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/parcel/47','v2.ZGOGL4MPQ3LFBFC7KISTZ5PDEK/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/1','v2.IUEIE53XKZ7Y5LDBOKTXTDMPCJ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/11','v2.STXUGPJBY76AVTETWQBG4AFVW4/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/12','v2.RE6CUJ2ZZ7UY3KJPU4ETZSS3ON/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/13','v2.JT4L2XZFUTRZT6J7Z4GMLC3TQJ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/15','v2.QHAJZZDDMLOSPRDA4MZ6DSMWVY/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/17','v2.32I56MBTGJOXMUMMA6LGN2C5KQ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/18','v2.IFXICFB5EFKLEMVEMRRWK5WB5P/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/19','v2.WVHBIHULONAONCAJM6UGAJCZVI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/2','v2.4WVSQ6ZIA2PW4DO4BXWSXIJ7BG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/21','v2.ACRUURTWXO4FKH5PKAIZHI6HFN/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/22','v2.AGWL4TRBHZ5TRLXRMYDPBAHKJK/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/23','v2.F76WTGZILFDDFQPRFNPIZHJLLN/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/24','v2.LSCQXERVVIVZJBNRI33WLKTDO3/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/27','v2.MIFDGBNUDPBJS7FLNTQPLOQ64M/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/28','v2.NQC4TMAGPLMZN6PHB4RWZ3EWLT/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/29','v2.2WX5UWBJB7MHQ5AJY65FAZSNUI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/31','v2.D7ELAP3DMWN35AW2X5KR2PRKMJ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/32','v2.F7EGEV2UL2IHYEIXZR56JZNUQR/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/34','v2.H27LBOOX7V3WS5OYJUT4257SUX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/35','v2.X5J7YC547YYHEZTMEMGSZAVQK7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/36','v2.T56PINTT7PJXM6TUGNVRGZURW3/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/37','v2.6BWCPQ5KN3XLJPKZNTWVVSDASI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/38','v2.XUKJV6RUYDX3FABR4R7XGUA6D7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/4','v2.FUAFYSFUSKJ7L4AFLGWQLGGOOL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/40','v2.LXJZUAS4KGMOXJ2Z34MN6753AO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/41','v2.LXV6XNQBAUQFSPSL6YA5ORU243/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/43','v2.3FGH2MDJVSYUJZLSXVUHC5TIUX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/44','v2.U2R3OQWWL3SDSF2BASLNENIXIO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/45','v2.DACKP7NSUVSV246QTLQBPQCAYB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/47','v2.CH5RJLVVCUFIUPDQPQMCRLL3LQ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/48','v2.SG2HXJEW2DPVUGTIKTYEVQJZTY/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/49','v2.V4SX6UOCAR2SLLWQE2L3TTBCUH/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/51','v2.JCUZXONUAUF47YCHXNOEHXW2NR/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/53','v2.UABQPB7GPNQ7H5KKAMRBG6CZII/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/54','v2.EFANQBIT6IYDDF4N3RSF53FJV5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/56','v2.6WGNXFFK72UTDHTB7GUVSPGODN/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/57','v2.TXE7ZPECJKSTSTNBFEGDQN2XBW/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/58','v2.2B54J4KJMMPG2SZ6UUQHETIDDJ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/59','v2.BQBRIXE7GKRU5ZKRWGF3JY3KD5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/60','v2.IKYQASRZ4V3VTUZQCPRU3P57UR/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/61','v2.2NZ6PMC3XUJQGZYOLJKBSWKUBE/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/63','v2.5CHIRFUJK5SEGQDKCIGE53WYRG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/7','v2.CNLKVDKQ5BYG7VNGR4JM2P2HAO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/8','v2.WAPZ4FAP2HMYVFLSFMZNL6BVP7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/publisher:mail/9','v2.CH4JLZOUGZDDKZRQQLA6K3VJPM/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952550519),
('~fleet/ledger/0','v2.KD2QQVTJQVS7YYUSHN3DWO72WK/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/1','v2.H56256TBGDUWJZUTVROFKJ7ZUY/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/10','v2.OC6QH3XBDGOFNEU4OCIJYFBQM2/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/11','v2.U2HAECFWWP3IRT7RKH6YK67NUY/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/12','v2.IYUIFI3EIA2A6ZZFZTHJ6ZBKWE/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/13','v2.GK43XZIHFNKJR3E3RBJ3326I35/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/14','v2.JZNSROINNZXJYSEE3UAZFH3EBV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/15','v2.YBKD6QYTMMKOKXRLGRIUFXGQZ4/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/16','v2.QTA43J5OCP7S5XC3DOBZP2TQPK/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/17','v2.YHVB3RUOAXN4Y6757R5KP5HBTB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/18','v2.TKXPD6ZQ2EWT5XRVMNZCBL65TE/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/19','v2.V2EZIKJ7U5WJ5JGN4VI3FUUAP5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/2','v2.H34NJ4RJOPC5BR3GWELMBYOQRG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/20','v2.JZC2OTXAMNITBAA74HMGAONFKC/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/21','v2.24TWV2SENXUBZ6ZZDWEEOOGTSI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/22','v2.AHJZBBYYSOW5VRG3AFAVI4R6XJ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/23','v2.ZGCANSC7WVZ6YQRYWL7ERMYOU4/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/24','v2.E67OHOYXCWHTQG5YSTEADMP2ZX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/26','v2.LMZGRF7NAXYSTR5PDALFLVYRLB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/27','v2.WXYX6L5EI2RBBP47NQEAEIYJPL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/28','v2.7BJ7KFDOGXWZAI7ILSQE2CU7FB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/29','v2.QWBAUHSWITB7YYK2CUV3G5YHLR/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/3','v2.D3BR3T6PQNZUSNTCUA64MJQMIO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/30','v2.V3CD6AAH2BQK6FM72VFJPOMJRR/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/31','v2.OZJBZ3UXU4ZKFJAUEF2GY4A3SN/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/32','v2.ESGEN5ZF5ICTDIOSW2SJZC7NS7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/33','v2.JV46YWF2NTAYKQHVPKOH6ISJ6T/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/34','v2.D2GCR5UMA37IWWKPAHCQKTTHHH/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/35','v2.WMDRWCMDBONJ4YUARKUS5Z5LUU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/36','v2.N6MCPTUK5VKZRKUU7LWBOLJUDF/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/37','v2.M6SIGMFY3LGQ4BPEEWXMJB3JMU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/38','v2.ZFRIXK2JZ3MEOIYC64BWIYBC2M/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/39','v2.RWKRP5XZDGHDZA3JH3BVO4ZFNX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/4','v2.QHU4PZO46ZJYQMTLQDTVWYMXQS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/40','v2.YUDVQJSDO4EPERGBA6JFQUPLDW/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/41','v2.53VAF3F7CET7JE4LMTO53LYU3Y/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/42','v2.BI3DFH34VFKGRH6KZRV5WKPF2P/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/43','v2.KDUXYEN5VYRQTRQVR6MDU2IIR6/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/44','v2.VPCFT5PEXLYJTPMBLYXJJGQOVA/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/45','v2.QHBGF24WQUA45B7Y6OA3GDXCGM/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/46','v2.KGRMQWG62DFRFBVHDR3BX4THMW/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/47','v2.ZCTWELKTKVQGGDFHVNHUDI7CWS/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/48','v2.6EGVEBX3Y5TI3MLVNCCVXOWZQ5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/49','v2.EPJUQNFW7NAQI6OOQGNBOBSK5J/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/5','v2.CKTDB6GX3PAEHJNFVTLGOQFQVL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/50','v2.LU4YL4PXJH2QHSEB7KEKNPT3SN/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/51','v2.ERB4OFYH62HH2CHOS6JGPT2BYV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/52','v2.YX4T2HSPAPZJJSKVNRFYQ3UVZX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/53','v2.JZUJCYZVZL24D3ULP65FPRMFVM/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/54','v2.XJYVLH3LHVE32ZYVIWLVMLLMAX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/55','v2.E3NVJ46RTI2RVJGDL2D6LFEC6V/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/56','v2.6NGJFR37RU7FYOPRJDFJ7ICDS2/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/57','v2.OWNNWBYMZDEZOGD3AVRWTE4RVO/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/58','v2.MANKQA4QSD62URHIGRFPZ4SKFL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/59','v2.WOF3SQDVRTKWC4EV73ZZMQ32R5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/6','v2.2UH2HW4HOTBRJ4D2XFB5BE6QKD/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/60','v2.5LL6XLVNLKLC5A75RLZSARZW3E/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/61','v2.UCGOHONBXJHMJKYS7JDUTDLTS5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/62','v2.HSYAVTEI7X2CIDSSWOTPGBSTT6/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/63','v2.3YXHTPIR6F2VTZRRRKGDBDXL4D/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/7','v2.S32U75EJN43OKFCFBNV6G7VWLA/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/8','v2.H2BZHJ7KCX2YPCPO3JOKLQRB6E/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/ledger/9','v2.QMX66XOALVMYX3AGM3WTXDOZHU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/order/44','v2.233VAG2UL2D2F2FGOLFVQJHVOU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/order/47','v2.E5OSUONVDT7HZPUC76NV3DW2KF/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/0','v2.V67NFM6MGUHBL7TIJXB4SWZRDK/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/10','v2.NMFLQN2WMGARW7CC7RAIBDPWJB/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/14','v2.N2YAOHM3R5PINRXWWGIMABO77O/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/16','v2.XCZ2ZQ6ZNDV3U57GMKHZTLY5DP/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/20','v2.6I57HP2QTME5N7BKLFONO6P5O6/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/25','v2.LM3JA5QAPDAFHDGI3Z4FMCILMU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/26','v2.CTPDS6QQIMB76MYGQIIXOMPPPD/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/3','v2.FFUWQHGG2Q62BTBUTPYI6AHKJ6/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/30','v2.YAGZCWZFH6TIAFV5MRQOQI4MM7/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/33','v2.DKNEXUTHKI6XHLINNKNENQH3P4/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/39','v2.D7CB4U45RHA5LBWEPP4YUXTGXC/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/42','v2.6WRSLSYKZVKW6KKNVTTSF542AL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/46','v2.27DBU34LNNGD5364M6ECLVJRYL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/5','v2.WA5ASRZA3GGNFV7SZVSQMLDDR5/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/50','v2.X3FKUACFYOSEASEGDN3CUYKY5O/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/52','v2.V64N7IURIXGS3WBZLFXLAR6IDR/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/55','v2.2HXJ54CGRPC4KLRSN6S6KRFRIA/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/6','v2.RH3TEJBEMVT2LTHQ22WTZWNHMA/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/publisher:mail/62','v2.J4AK76Y2EM5NBMGAKHB4AERZ3O/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952548915),
('~fleet/parcel/1','v2.TDDO46LAVWI2SHNFEPTMOP45GL/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/13','v2.U6A42RO547LS6RZACHHAVIKN3Q/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/18','v2.VG5J5EGMJDRZJG7XYI3MFIUBPX/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/19','v2.ZUEMYGD5DBIWU3QNRW7K3NWOUV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/2','v2.YDNHUZFF4KJESTYBYAOW7HS7AG/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/24','v2.EDMIYJZNAOAMNU7XLJ3VLCER6E/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/26','v2.QXOS37KLXTSAZEAJ2DLHVROT4T/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/28','v2.BUWAH774HDZ2KN52BAN3EDETXV/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/29','v2.J2TZSNKV53RVIBV5F7WMUVBJRK/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/30','v2.MCLE3EH5ORUH6XAPT7GLJ655S3/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/32','v2.CACIQKP6GV2K5SUSF6YOM42SEU/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/35','v2.4BU4RVLYC2FWPC326JVM2GFYUI/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/40','v2.K5ARZSMHWRY5FWQUH55R3NXWTJ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/43','v2.J54XSCRPSCZDKAHDSWIQ2QBXS4/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/45','v2.NAHAYADXCEAFFEW76GNLHYOOJW/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/48','v2.LTXC7GMHM5V3PLLQSTEZXPUCD6/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/49','v2.XTWRZQCANFU5JWTVBNA7PNVNIA/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/52','v2.JEKOJI62AP6B22CLJRDHXFDEPM/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/54','v2.L7OLSS5V44WQ6MCTW5M6NXLBEC/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/55','v2.AOXCSPX3U3IXZLCG6L6LL4WCXZ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/57','v2.WU5TZJ3ZJYRSQ5OZZ5GOGEK63Y/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/58','v2.SAHUUSUDUOSSDJK4BIUE6N7UMH/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/60','v2.TWMPRPBVR35J2CF2MQ3VQW3GUZ/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/61','v2.MD5MKVACQFW3634SPFSOPSOB6L/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805),
('~fleet/parcel/62','v2.A7JMVHGWMJGV7L46NZAGUJRGBF/v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738952660805);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.LPV4H6S7HX7GDR74MBCKQMIARQ+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738952460591,0),
('~fleet/pallet','r','v2.3XSB62UD24RTVSVNG4FZJE7F6V+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738952469175,0),
('~fleet/ledger','r','v2.HV5IFZXZEKLUGIB5CQNMVGNPSH+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738952478550,0),
('~fleet/order','r','v2.LLZQL6ZBLQS46XPPNJVEGMLGG2+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738952478550,0),
('~fleet/parcel','r','v2.UKCNRG7QVECJ2DFGBNRNZKPZEF+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738952478550,0),
('~fleet/publisher:mail','r','v2.NEWQVUVLPKP6JRUM2C4R34HTFO+a-7-8-my3ll4o3urdr~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738952478550,0);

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
