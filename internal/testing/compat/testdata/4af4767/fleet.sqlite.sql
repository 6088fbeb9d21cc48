-- Written at 2026-12-25T20:22:15Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,checkpoints INTEGER NOT NULL DEFAULT 0,exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT);

CREATE TABLE quorate_checkpoints(execution_id TEXT NOT NULL,scope INTEGER NOT NULL,name TEXT NOT NULL,revision INTEGER NOT NULL,stored_at INTEGER NOT NULL,bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,scope,name));

CREATE TABLE quorate_journal(execution_id TEXT NOT NULL,place INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,place)) WITHOUT ROWID;

CREATE TABLE quorate_received(n INTEGER PRIMARY KEY,execution_id TEXT NOT NULL,event_key TEXT,UNIQUE(execution_id,event_key));

CREATE TABLE quorate_replies(execution_id TEXT NOT NULL,call_id TEXT NOT NULL,expires INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,call_id,expires)) WITHOUT ROWID;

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
(1,5);

INSERT INTO executions VALUES
('done','order',2,'01a2aede4e44ca9b2724beb21d7ec3bf','01a2aede4e350ed4e2bd1fc7cfc448f1',1798230134325015,1798230134340257,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.3204591,"finished_at":1798230134.3401816}'),
('failed','order',2,'01a2aede4e6dc7560c4a871f0caabf31','01a2aede4e6d4c6515bbe3c5c2139511',1798230134381521,1798230134381804,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.3814652,"finished_at":1798230134.3817887}'),
('timer','order',1,'01a2aede4e873511daf6126f463be5ac','',1798230134407716,1798230134407716,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.4076192}'),
('far-timer','order',1,'01a2aede4ea1835d588dea9569d6798f','',1798230134433635,1798230134433635,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.4335837}'),
('mail','order',1,'01a2aede4ebb8f3f295d6c7ce3912266','',1798230134459858,1798230134459858,'DONE',1,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.4597752,"finished_at":1798230134.4598317}'),
('parent','order',2,'01a2aede4eda1e58d7bacee2f8591205','01a2aede4ed921da1189c29e2a56b877',1798230134489404,1798230134489404,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"5b9ca62c8c97a2cb4e2f045d13b8a3da":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"26f661043b4ba96e33652a06675bc962":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798230134.4892242}'),
('5b9ca62c8c97a2cb4e2f045d13b8a3da','parcel',1,'01a2aede4eda6153dc5654ebacd61499','',1798230134490223,1798230134490223,'DONE+',1,'["shipped","","parent"]','{"id":"5b9ca62c8c97a2cb4e2f045d13b8a3da","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"5b9ca62c8c97a2cb4e2f045d13b8a3da","deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.4900386,"finished_at":1798230134.4900858}'),
('retry','order',1,'01a2aede4ef3a813adefa3f281906d02','',1798230134515430,1798230134515430,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.5153728}'),
('parked','order',1,'01a2aede4ef8c8b63a246cdab31216d0','',1798230134520214,1798230134520214,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.5201566}'),
('halted','ledger',2,'01a2aede4f1659e47b4d6a4eeb24c0c7','01a2aede4f15b2af34d91470daa90a5e',1798230134549617,1798230134550029,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2aede4f1518888314179495c1bb75"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.5495842}'),
('suspended','order',2,'01a2aede4f6f4ec4147669062eb38c92','01a2aede4f3128c37f489e22faafc9d5',1798230134577445,1798230134639479,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.5773902}'),
('cancelled','order',1,'01a2aede4f4c7000421cb527671b79a3','',1798230134604057,1798230134604057,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230134.6039977}'),
('quorate/fleet','quorate/fleet',2,'01a2aede535ac73d1ae323db71174137','01a2aede5359b24dec805e6c2acc1014',1798230135641718,1798230135641718,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-25T20:22:14.604039674Z","handled":[{"kind":"open","key":"01a2aede4f4b5323c60efddb67fa254c","due":"2026-12-25T20:22:14.603433Z","began":"2026-12-25T20:22:14.604010319Z","took_ns":26089}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-25T20:22:14.320550805Z","handled":[{"kind":"open","key":"01a2aede4dd3b74ec2ef37592a0aa333","due":"2026-12-25T20:22:14.227229Z","began":"2026-12-25T20:22:14.320475554Z","took_ns":71173}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-25T20:22:14.340215068Z","handled":[{"kind":"close","key":"01a2aede4de44dd4a84401bf00b7be90","due":"2026-12-25T20:22:14.244369Z","began":"2026-12-25T20:22:14.338440932Z","took_ns":1769618,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-25T20:22:14.381506615Z","handled":[{"kind":"open","key":"01a2aede4e6cb58299e419543a4944bc","due":"2026-12-25T20:22:14.38095Z","began":"2026-12-25T20:22:14.381475166Z","took_ns":24897}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-25T20:22:14.381795236Z","handled":[{"kind":"lose","key":"01a2aede4e6d8fbd7a6ee0328fee36e4","due":"2026-12-25T20:22:14.381246Z","began":"2026-12-25T20:22:14.381777163Z","took_ns":15789}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-25T20:22:14.433620466Z","handled":[{"kind":"later","key":"01a2aede4ea1b9d0a0a841d5417fb4df","due":"2026-12-25T20:22:14.433227Z","began":"2026-12-25T20:22:14.433592734Z","took_ns":25337,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-01T20:22:14.433605207Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-25T20:22:14.459837175Z","handled":[{"kind":"mail","key":"01a2aede4ebb76dc16ec6b94a3e1476d","due":"2026-12-25T20:22:14.459148Z","began":"2026-12-25T20:22:14.459784767Z","took_ns":31790,"effects":[{"verb":"published","name":"mail"}]},{"kind":"mail","key":"01a2aede4ebbea8c9f5b437a32da3d0d","due":"2026-12-25T20:22:14.459413Z","began":"2026-12-25T20:22:14.459817579Z","took_ns":6712,"effects":[{"verb":"published","name":"mail"}]},{"kind":"close","key":"01a2aede4ebb34d9aedb312c5f6d427f","due":"2026-12-25T20:22:14.459524Z","began":"2026-12-25T20:22:14.459825333Z","took_ns":9348,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-25T20:22:14.489384801Z","handled":[{"kind":"ship","key":"01a2aede4ed8b0235cc794e037441d32","due":"2026-12-25T20:22:14.488648Z","began":"2026-12-25T20:22:14.489238457Z","took_ns":116468,"effects":[{"verb":"spawned","definition":"parcel","id":"5b9ca62c8c97a2cb4e2f045d13b8a3da"},{"verb":"spawned","definition":"pallet","id":"26f661043b4ba96e33652a06675bc962"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-25T20:22:14.490981595Z","handled":[{"kind":"child:parcel","key":"b48d5f495e818245395b002d65189421","due":"2026-12-25T20:22:14.490089Z","began":"2026-12-25T20:22:14.490883662Z","took_ns":86973}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-25T20:22:14.520179205Z","handled":[{"kind":"open","key":"01a2aede4ef797508d2702e82ed7b8b4","due":"2026-12-25T20:22:14.519643Z","began":"2026-12-25T20:22:14.520162413Z","took_ns":14608}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-25T20:22:14.520662571Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2aede4ef70db001bf6aa9168f4159","failed":1,"error":"bank refuses","due":"2026-12-25T20:22:14.519975Z"}}','d17b0028eb39297259fa2fb3bfd6e97b'),
('retry',0,'{"at":"2026-12-25T20:22:14.515416184Z","handled":[{"kind":"open","key":"01a2aede4ef2c917b09da265c2dea8d6","due":"2026-12-25T20:22:14.514864Z","began":"2026-12-25T20:22:14.515382961Z","took_ns":30658}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-25T20:22:14.577428875Z","handled":[{"kind":"open","key":"01a2aede4f309d36969a41889bbc7d65","due":"2026-12-25T20:22:14.576962Z","began":"2026-12-25T20:22:14.577401845Z","took_ns":24576}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-25T20:22:14.407698308Z","handled":[{"kind":"soon","key":"01a2aede4e87c7573bdfd45e309faafb","due":"2026-12-25T20:22:14.40729Z","began":"2026-12-25T20:22:14.407649407Z","took_ns":46316,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-25T20:23:14.407663152Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798230194408,'expire','{"id":"b57a48cc9dc257d77ab4887a1e1e99b5","kind":"timer:expire","created_time":"2026-12-25T20:22:14.407666048Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'order','far-timer',494660523814,4951830134434,'expire','{"id":"fe311c947f844cdc078a8b4496d03c91","kind":"timer:expire","created_time":"2026-12-25T20:22:14.433607602Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(12,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"571c543b0e3e89c9fd03355b7daf4fe9","kind":"mail","created_time":"2026-12-25T20:22:14.45980251Z","received_time":null,"data":{"Log":["mail"]}}',1,1798230140961,0,'mail server down',0,0,0,0,0,''),
(13,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"a05d3a40e68364ca55ba65711208dba7","kind":"mail","created_time":"2026-12-25T20:22:14.459820644Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL),
(16,'pallet','26f661043b4ba96e33652a06675bc962',514012027668,0,NULL,'{"id":"26f661043b4ba96e33652a06675bc962","kind":"start","created_time":"2026-12-25T20:22:14.489316102Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-25T20:22:14Z in process 20971 on vm',0,0,0,0,0,''),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2aede4ef3d8259f0937fceb8ba68b","kind":"charge","created_time":"2026-12-25T20:22:14.515246635Z","received_time":null,"data":{}}',1,1798230142427,0,'bank busy',0,0,0,0,0,''),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2aede4ef3be991e68773ae6c779b6","kind":"close","created_time":"2026-12-25T20:22:14.515761411Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2aede4ef70db001bf6aa9168f4159","kind":"refund","created_time":"2026-12-25T20:22:14.519975272Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,''),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2aede4f1518888314179495c1bb75","kind":"audit","created_time":"2026-12-25T20:22:14.549243594Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,''),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2aede4f15b7ee7b60c92a6befa0e8","kind":"close","created_time":"2026-12-25T20:22:14.549355193Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2aede4f6f6cf4972b358f551404e0","kind":"close","created_time":"2026-12-25T20:22:14.639773279Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2aede4f6fdf04f0740aa22ea40f65","kind":"work","created_time":"2026-12-25T20:22:14.639884107Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-25T20:22:14Z in process 20971 on vm',0,0,0,0,0,''),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2aede4f6ffa9526181e266b814707","kind":"close","created_time":"2026-12-25T20:22:14.639965921Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(32,'order','delayed',494660523801,1798230194641,NULL,'{"id":"01a2aede4f709f8c93bf94080ac63059","kind":"close","created_time":"2026-12-25T20:22:14.64004574Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2aede4f7092fbdcaf3ba9433b777c","kind":"work","created_time":"2026-12-25T20:22:14.640810063Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-25T20:22:14Z in process 20971 on vm',0,0,0,0,0,''),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2aede535945ee060d35d73e052eeb","kind":"fleet:cancel","created_time":"2026-12-25T20:22:15.641011774Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('5b9ca62c8c97a2cb4e2f045d13b8a3da','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('~00016650/40aa95b2e7c213f183952c9e493f520c'),
('~00016651/40aa95b2e7c213f183952c9e493f520c'),
('~00016651/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('coordination',2);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/pallet/47','v2.7UOVIFWQYIL5MCOUBW56JXIQK5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149271294),
('~fleet/publisher:mail/43','v2.ZIBRURAV475XIFEIJ7WIZMGQVB+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149272032),
('~fleet/pallet/34','v2.JEM2UJDSR2IVPCHH64F4QIYJWI+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149272235),
('~fleet/pallet/56','v2.KIQ2TWOOGM3TZQN3VABKLZRKI2+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149272311),
('~fleet/pallet/52','v2.BT3L7TJED2UGNKNEGFQ5FLT7IC+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149272398),
('~fleet/pallet/24','v2.QQMPNCI3C7SQE5ONUQL4TVKUAB+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149272461),
('~fleet/pallet/48','v2.ZC3RBZZ62DLWS7RUJLFHDF56ZD+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149272517),
('~fleet/pallet/7','v2.ZKE2PGN47UCO2ZLNCZI4LGTUW6+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149272573),
('~fleet/pallet/30','v2.POCLAEGHUZ347OBOGWOHBAH2O5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149272648),
('~fleet/ledger/15','v2.M7TYKAGC4F4O4MPB27XQZ67CWH+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/ledger/29','v2.7WEALN3SHDMVY3Z5LVFX3FGFXO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/ledger/37','v2.WTBHLNPEWO2UEOTYEMVGMMVC5W+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/ledger/48','v2.2LZ7QKAMF27JQZR6RDXMG2LS5K+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/ledger/51','v2.EC6RTKZOIQ6JG5QEHKDCTBYHZF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/ledger/56','v2.BXASIAQZBQ6IV3YS2WMZZMXZMO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/0','v2.PIA4MQN3DRAM2BLFYYJD5A62UF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/1','v2.YOVHB6VCLUSI5LMIAAJGXL6BQQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/14','v2.NLLH4GDI6FVNGAMF4EW3323PI7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/15','v2.LJ6LPODGASAXQ22JCVYLHCXUSD+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/16','v2.Z3HO7WCLR2ZB2KD7DWDOJMKJSU+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/18','v2.ASW3MWIJJPHO7Y2E64FLJPPYZF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/20','v2.R6SGZJNZMR6F6QGZMFRIPTLCYG+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/21','v2.QY3RBPWM4ENPFVDDCXF6P6SGH3+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/23','v2.QEHR5GGEZCLPNG7HHTRKIHLCYR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/24','v2.PHQEXQBNZJP42BQRF2Q6RHNGLQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/28','v2.4BWUCMAJTMEKB6XJQS2FYULNPU+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/29','v2.6A4M2WITMT22FXBFEFSRGQVMAZ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/33','v2.IVJISJOEIJWXA2PGH4XDTT6PPJ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/36','v2.6HJXNDJS4P4DLKP3AY7JRGSOKF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/37','v2.WXWIDXKE5Q26JQFQ5MCBGM5GUU+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/38','v2.SZEN7X4OLZ6SXPB3I5HO2THF4A+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/39','v2.OUF32U2BDHAQPQZMHDXAP45FG2+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/4','v2.M64XBQYRLQP74BFUQLEZCJ5IIT+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/41','v2.YN66RPUOJ254ZBJARLKR3LE3ML+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/43','v2.PFUASHWHSMQL7FEDIW3FDRTBXV+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/45','v2.QJZDONBYAUVJGMWB36YFGXIAFR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/47','v2.T7DJ44JN3SZ2OJUIQK5XO6ITNG+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/49','v2.JEO4JXOVDYU6TW75KQIT42TDD5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/50','v2.DTOSSRTE36H2YJAQAP7XPTKBYK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/53','v2.5AZUY3ZRAFRTXUIWOJHQBK2X3F+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/58','v2.D24FMEUYGFGZQ7GKQVDWGGREOC+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/60','v2.DWHN7F5INQUV2S4QMQUW6DZFRW+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/61','v2.ILDWLYVBL4VCBMIFPLXXC3FLI3+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/62','v2.PLY37OFGTD76ZFDOBIPODSMWYR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/7','v2.TFNFHK4MVL4L2GWBM7I5VEDXO4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/8','v2.G3Y3LF2JTUNCEFVRR5HAJF6UG7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/0','v2.REVJEETTVRRYJF5WVEALN7G6FA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/1','v2.BR4IU2G6ICFYYLE6W2GWP7MA4S+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/10','v2.PRX356LTBYOSR64ZRFV6MPG7GC+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/11','v2.YXQ775QVCVGL2ZE2EQXK4DOS5L+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/12','v2.X6LYEWMVICQVFJ4TF7RAPYS6OA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/13','v2.7XA5IEQCXCIWHC7TFU6O7QUJO3+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/14','v2.NWJGSVGIF23EOUFPCATFRMQ7UA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/15','v2.FXPR4IRSPTJHCS5V3FDKE2WNEQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/16','v2.3YA66WLBPTG6MWV5CT64DUSZJO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/17','v2.NJX2S4KBRICWD2B4IF346HV42W+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/18','v2.BD53NZHEETKCCA63UD7YXKDDSA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/19','v2.ASV2D5XNRXPTTSIVRNGTKOFP2D+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/2','v2.LMWTKR5MFCPORG4WIJRB3KYFQU+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/20','v2.RV7OOY5IFRG53MJ2CW4RQQHO66+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/21','v2.73BTWLREPJWO3UNJHRQNZN6W6B+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/22','v2.AFEWHLEULJJJ6YFIDAEYWPN5AL+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/23','v2.FGCLL3KXOUD5WTR4P2DHBOM7J4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/25','v2.Q7X3DWM3ZUC2GH6NVSNOP6RIIC+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/26','v2.BEUS4IEKTMWQ62JJFP3753SFND+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/27','v2.MDVAEM5IB7ZBCVMZQZF244N2BI+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/28','v2.A2TZAZXOHILRFQTCVTHIQBPJL5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/29','v2.A4NYJQGB4QE75VXRT67EUODRZM+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/3','v2.MOV2DFKFBAEHJAK7Y3KMBVQCEI+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/31','v2.53D2EOBA2ASVSZMAL62ZF2PGSW+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/32','v2.HTZVWSRMD37NZRXRKJWOR55N72+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/33','v2.G5G2QRJE5DB7BZZMYRQFREYFSK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/35','v2.UDLQ5J3RDRSFJZTS67RQVRFXNI+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/36','v2.FYLOGG3X6QG2KLJSR3RTFBOPID+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/37','v2.TOG3IENS3TUJJHLKAA24Z5CXK4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/38','v2.ONALE3LKOR4BUXKM7W4BAT6YDH+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/39','v2.DZVXXAICMCO7WG42RD5TEWI4XJ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/4','v2.QEIJ3OEQBXMX7VAKVIHYVKFEX4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/40','v2.3NDH5PRJY26LU4DOAMWOFV5XHQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/41','v2.CNDPMYWA6LESK22HKF6E4FV6RG+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/42','v2.EZVRS5M6VEEGKJQVPOX2SJDXMF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/43','v2.TXSLQGOHDGXAZNWLMBVMIP3ZRO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/44','v2.UXJU3TUAX7CM7R7EJ3KC6CU2GP+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/45','v2.Z234TP3KYOM7P26ZDRKNFI2A77+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/46','v2.WIHZYWUZG5VKLM4RYIN2WDPEXQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/49','v2.DKKFE6PARZO7XI2332NMAE7YHX+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/5','v2.WE4LXVZD2KAZC655OMVOIZNB6N+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/50','v2.BSGMLMRWUWVVWNU6LLA2VQQNAF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/51','v2.QN2G33URY3NVR5YYKULW2ROPND+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/53','v2.XJWFFSE5QZSOOONZH4GZIEGN5Z+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/54','v2.YCW3YNESCEFVOPTWDM36DSJQI6+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/55','v2.PIWI5VAWPDA2QEWH4UM4VNGFVJ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/57','v2.6IMMPI7MNM22HEYT7LBQHKAYK7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/58','v2.ALIJZQEPG7TBHP4FEQ3BLMBIVW+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/59','v2.3KAT4V3AX23HFHTQLTAYD3TEY7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/6','v2.AOQWHZSQWURIDYDL432NZVHPLF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/60','v2.NPGQ55NBDR6BQDMMTVASHEEAZQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/61','v2.BZIHXA6NL3P3QY2F5XDOWKI2VA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/62','v2.6AJ6OGOGHHJR6VKY36BR2TRJJE+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/63','v2.AMMISVWN6A6IPCQRIA6LFT6DMJ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/8','v2.54D7V36LREDI67ASCNJOHGJVFT+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/pallet/9','v2.QHWJJN3PB25Y23D3U6ZLBUHUED+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/parcel/31','v2.ZFDHBAS5BFJC4SHDD5MUBKAHDG+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/0','v2.CCGWXI2MSEHHDIYO32KHKVGQI6+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/1','v2.DCCUG57QJAHAKOSAGKAVGGF6H6+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/10','v2.53UCHLCGNRPTQV4TDQUAXCRA54+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/11','v2.XQBTPVNGMDPNRTDUQJEPTC67SZ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/12','v2.BVIO66LT5TGJ6N5RXEUOS7A7Q2+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/13','v2.WTWPUXA7ANUERAPLYFGAPQX2D6+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/14','v2.SGJYV2KSEQFSZOSSA26UPYB2AF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/15','v2.TY25KT7T6GUBVKGNSSYIZLKZXN+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/16','v2.K275RO2HQX34KVPYYLPQZ5SHRA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/17','v2.NOG44QKOUOZNYGYLFX7XUR4GPK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/18','v2.BZRC4TOSOJSD6QR3SKXTUI2CLK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/19','v2.YUGXFDJHLJ2OGXYXYFCJML3XJC+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/2','v2.VBXI7DE2KHUYPQKZKE6R2S3TU2+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/20','v2.7TSMQTPZVXTW3YQX3WBHV3FTUR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/21','v2.QT2PHATFBGYYGRHIN5ERU5S65X+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/22','v2.SVBPCJ5OPSZTT5HS4DJPE27YDR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/23','v2.B6YKATV5JYZF7AJYKTDEWG4OOH+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/24','v2.VFADJYKVSCVGIMSBIWQLJ4Q7BY+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/25','v2.GK6IBP2DV52TNDB423CBS4LK4I+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/26','v2.K6NNHH4MU5SULUQGDUEURNCJ4M+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/27','v2.TOKTPJNXMMSF3IA4N5DW3T3F4M+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/28','v2.TNU2HK4H2IXTGCW5EQQAAYMPNN+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/29','v2.676BICNEKMFYYWK2TSEPB6K3K7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/3','v2.WME4UJKMKA2YSDVDGQER3ZSB2Y+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/30','v2.IRI4Q3CA7Z5J2Z5LJYQCN2TGZK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/31','v2.JIDMFXIHVQAWBPZQXV6ZD2MK4D+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/32','v2.4TA52ZPK7UM6NFYUZB2X3GCQKF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/33','v2.KAGWIJQIFHHGAUBVVUKOEFSBQE+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/34','v2.ZY76L6COZ35QHTWTWKGNLFWYNX+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/35','v2.LY54XABWOBOVNOIKYSIVFDXTR6+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/36','v2.FSGSESWORS3W43QUFGUBSYYW27+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/37','v2.Y3L7QTFO3SNXDMASNI423GU5C2+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/38','v2.S532BWWFBTXUVVLJ3L3HUL6EKR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/39','v2.IFAI2WIHGKVDFPTNPWRJRFZVPB+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/4','v2.JGWW6Y2N5VRFKW44XB22JPF6AT+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/40','v2.3HOGLXBEGBVIWHGACWV5OBQLHC+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/41','v2.XTVB2FLVRXV7IH5PTFVRS6VSUC+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/42','v2.TTWP3WYQS32SAZ3622P7Z6VVDY+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/44','v2.HKVVYWX67ZG3Y5ZRDXMZXEK4ZZ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/45','v2.AVJWMKQNZMWMOPJUEJ3U3USJ63+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/46','v2.X6AOHO6DOHW53MHSFLOBHMCMPE+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/47','v2.PJX6BZAFHS2IPJ7QZTLDPYBFZS+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/48','v2.4ERLWEINW7AU4RKTTXRB7ONN2U+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/49','v2.ZATJKVIFK64LPK4333DEMIIO7U+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/5','v2.BAA53W7KCJ5NOLQDAOJBJ3ZR32+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/50','v2.KT333IJOEB3N2AHEVTMRTRSESO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/51','v2.AUITSPM57FGLWKENMYO6NXFGXR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/52','v2.FUWILVFJUMZRYJOOY7WDJ2IWSD+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/53','v2.D5YSHOR6ARV6X3YY6KE5KFMHQT+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/54','v2.QS4RMVAIL5O7ETSAWZ3RDWN67O+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/55','v2.TEHDK3HUVBL2KGAY5BBTQOCXAQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/56','v2.FNC7Y7LOQJEO6HWBC2VLXZUMUK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/57','v2.ED5TH7MMJYXLWUDGWQCR5AJSL4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/58','v2.DXC22RIXTLQ2U56EALIILCNGYW+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/59','v2.2LX3OFAG2WDFWR27N3BXMOQRYY+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/6','v2.3HV7XWIMTQNSSHUVV72WC2VHDG+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/60','v2.5YDKTVWOXPJCA6YI34NLFSIXI5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/61','v2.32SGFTPR3UF4X7NDKA7ASTZCQ4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/62','v2.O4W24UY3HT7FTT2QAYUV6LKOKL+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/63','v2.U4LYFZJN5S63OUKDFROU54PQWJ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/7','v2.MRMOPB26TCAE5NZ54E4GKYHRKE+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/8','v2.B7HSDEGOU6WLFYWNPYJDVIP3YY+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/publisher:mail/9','v2.P6BIKJSCVJDQ6C7EYEZLKLIDP6+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149290699),
('~fleet/order/31','v2.JKWZL4PXAWNANJGQRHR3JPTYXK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149293473),
('~fleet/order/9','v2.RK4P46VRDLQAZ4JISDWQWNDOQ7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149294681),
('~fleet/order/51','v2.VXPMLYAMSG4QPTD5VQLC7GOH2V+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149300969),
('~fleet/order/25','v2.G5JUYYH73VJ4X2EJRYTASJU74G+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301282),
('~fleet/order/46','v2.IBV6MO5CFII6FF62G6KFZT2TBR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301374),
('~fleet/order/12','v2.CJJLMUIFMA3ZAEV4DBMXLPMFDG+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301440),
('~fleet/order/17','v2.AQCLAJZ77HJ2XKTWRC6GMMYFQK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301528),
('~fleet/order/42','v2.KTF5SP5RJ4V6SBR6ET5TEYOQRK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301621),
('~fleet/order/2','v2.QK7U26SBO7AYUOIEY7DECNEH67+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301684),
('~fleet/order/27','v2.2BYCXNQKXJ2EPIS477Z3BZFRNI+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301743),
('~fleet/order/40','v2.ULKYUSQRLGGP274FLOAML654GH+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301804),
('~fleet/order/10','v2.XTRZLDZUN57OWCKU3VHCDJVW55+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301878),
('~fleet/order/6','v2.KKYYJ6ZNLTQHXTN3Z67VM3754S+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149301958),
('~fleet/order/55','v2.RFAGMIFWWGSTHTPXCW7525JP5V+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302045),
('~fleet/order/59','v2.H63FKEZ4XOUHJKGOLK76KFCWZR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302132),
('~fleet/order/26','v2.QSKXFKHSMCFUK2GGAGQDWCWQ55+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302220),
('~fleet/order/35','v2.5JNTOEHENG2YCCKXHHXCKYBX4L+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302300),
('~fleet/ledger/60','v2.LBKMYAKJNV4YSI4T3NRKX6JCO7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302347),
('~fleet/order/63','v2.5R3QEV3IYFOBJDAFSPPVPXHC5D+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302415),
('~fleet/order/57','v2.LRGT4DSUB3U2EQLAJATZOWK3FL+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302486),
('~fleet/order/19','v2.DZQVKXZI3JGE7KPLYXK23QMBON+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302546),
('~fleet/order/56','v2.ZCZFQCB3CQA3RJGGEXMSEDYEDP+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302615),
('~fleet/order/13','v2.6N4ZTLHCS6EOC2J3OJJIYQTAKF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302703),
('~fleet/order/54','v2.47VP7UEYSAXQDNXYJE2OQJTPCD+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302766),
('~fleet/order/30','v2.7FLLSPJ24D7QCDLFOXRCHGGXXK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302860),
('~fleet/order/3','v2.TZDHRTXFTQ7PXQNHWRFIDJ2BRO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149302987),
('~fleet/order/48','v2.JMWJ2JVDMHBY3X53ULOBYKESLL+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303056),
('~fleet/order/22','v2.VVHLFLFLKCY2YA6C6MTF75VKU7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303115),
('~fleet/order/52','v2.NDDV26GCIRLFEDU4XRCYSCU2YT+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303201),
('~fleet/order/5','v2.SJIKWUCGHTEV65JYS5VCEIJ7CC+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303305),
('~fleet/order/11','v2.RA6W25LZJ3H6EJQJK4Z3UHN2DP+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303414),
('~fleet/order/34','v2.JFZF3NO6OHNGVVB6RVFMI45IQR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303483),
('~fleet/order/44','v2.IMSZKF3CNURIVCGGWJJE76LLO3+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303548),
('~fleet/order/32','v2.OXJQE7ICNEFQW6YWLDFBK4AAZA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303618),
('~fleet/ledger/32','v2.NJWGMKIR2SPD46XGW62G6SFXWN+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303695),
('~fleet/ledger/24','v2.5TQISMWQ4RBDGZGLUPZPV5DX34+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149303754),
('~fleet/ledger/26','v2.T7P5GRQ5RC5GUF5DVVFDNY3RHN+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149310299),
('~fleet/ledger/0','v2.TZKS6EJG5E5CJGZIPAHVV5UQGO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/1','v2.F45YOSTWHQRFDX7JGU24A2T37O+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/10','v2.JNACZJGGWNLTXLY4QTK7JR2IZ6+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/11','v2.NIXPPDWOPVTYQU3MIOOP64255U+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/12','v2.G2RMH2CFR5ZPJ6UVQ7PM7GISGQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/13','v2.4UBQITIPX53Y4DATTAOTTS3K3R+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/14','v2.FDKRDPCLD33ULUWJQQXVNKTSYD+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/16','v2.Y3C2ABBNEPRD3TUHUU76PQZT2C+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/17','v2.IEPT53SLWTCWV4F2XPK3YJB57Y+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/18','v2.ZRNMV33KDJTIB6M27MMTZ5SCYV+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/19','v2.UGSXS4OYWR6NXDG4DETB4BMUPO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/2','v2.FA5QNMQJWGBJN4OTUDTT5G3OYR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/20','v2.AUJXNOS7HCOT2ZSXFJLLCENDCX+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/21','v2.TV2CUGFOFV3QKXPYWCFR4HSPU6+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/22','v2.VBACDILMZEXR6GEZ5EGQRQXNSH+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/23','v2.OP7TKPH3B2FQUG37CVFR6UMJF5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/25','v2.NJOWF4267DLI5L3762ZMDPUQWD+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/27','v2.IHHAIZFE7H6MHOXE6A7XGVPQHM+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/28','v2.AKQFI2BKTNDI44ZGKAR3KXERUJ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/3','v2.P5HUSQJQBHOEMDVPO46X3GHI6T+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/30','v2.SQKOU5FGZDQHNNASRCWOHYOMVI+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/31','v2.3SXXLXSOZP4CXH6RKIDO3C3XFW+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/33','v2.AEDVXMLAESTR2GUKDOAXPK2NC4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/34','v2.IAFXHTYNV6ZUQN4VFL7ILV4C22+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/35','v2.S3MWBTYZF5HIBFLAZKT6ZB7TKB+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/36','v2.AP7MLYWX6CRV52C4V4T4QVV3HR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/38','v2.C7D4T2ZJZYUDE666KDL52G242C+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/39','v2.QD7JOBG2O2FZBKWJKZ3CBRBB3L+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/4','v2.ZQWL5HAWDVD6QBHYZ7UHMWBRRW+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/40','v2.CPODSC72XFHCKN7NA2YOWDBRDH+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/41','v2.2IIK7UYNAFKVQMATOSL4PK74OV+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/42','v2.WWW7PD62R27PN7BN2ISEVFACV5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/43','v2.4KN3SHEKEGUOVFCFBMZUD6GGMO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/44','v2.MPI47JR3UZY54Z4CK7BUENEIPQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/45','v2.HYZDAXM3A52IDHRMFU4C4V4YUA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/46','v2.Q6IBTYCVVVN7EOKBJBG556HVIQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/47','v2.ZQY2TOO2QOMD366KKUWVCENSP4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/49','v2.QTQ3IS7JEAIWEC2OYCPHZNFKLY+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/5','v2.35XIKFOEJZMXGTVJNJT7AJ7DG4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/50','v2.XPSIFUIVUJTGKXPT5BMBJQDFFF+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/52','v2.6DAAZOLNUXEFQQSHQS2LTT2XPL+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/53','v2.6NV6AHLNWW2NB65VMOQB5M4HI5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/54','v2.2R2VYRXMLKNEJHLXLFHNWBMPJ2+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/55','v2.U4ZZKBYAAWK7SZXAENYS7KT6RK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/57','v2.EJH34BVYSEULM6VGSRCKMDQ4ZR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/58','v2.SLZMHDKFURCZG76DVR5K7BNEUL+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/59','v2.TGTUNM5NW4NEECO324ENYCM2IA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/6','v2.ACY2XN3VFEY6RUV3KAYFO4Y6O5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/61','v2.N5DAQHCO3X3KZFMANPXLLPOSFD+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/62','v2.NC5F2FGME3EOMAKGWHCUJTQFIN+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/63','v2.XNO3KGSK6WQ3HRJSFY32FN6PP5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/7','v2.Y6XWNP4J2HWC2F4DRCIYTFMAR2+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/8','v2.D23TESUBTGAJU5SRDZ5I4IP7X2+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/ledger/9','v2.QPGEK3DMAH356ZGDJENFP3OBC7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/0','v2.QTF5IJDBYCZK5E7YTZ2AINNXHK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/1','v2.MLH6BHWAM4ARGRFICAIFSSUXQP+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/10','v2.VMZTXOIQHYNRMVXNJVWRKQSGQM+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/11','v2.2LW6ZIG6DFNL5QEVDN5MG5X4FU+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/12','v2.LKGOLDO2SQRUTLLBWBOJIEZQRT+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/13','v2.J2Y6WU4SFHDCBYQ22XRFZMHI3H+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/14','v2.TVGXAKSGQQETMP3KVD2OHKVABK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/15','v2.UEQB4B6M64WCEWJK76AEJ3BJSK+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/16','v2.I5VMQQAG52GULGSDR6JCK5SI2Z+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/17','v2.J5WOBLMQQCSCJIFWRDMVZS74V3+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/18','v2.2A5NG7PQE6SNRYKRJG7IJYWVEZ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/19','v2.4NGEGRD43XYIC4ANUNQJ4N336Z+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/2','v2.MWXO2RHD2EF7Q4MW62DSOKWJJP+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/20','v2.YIBS7OE7ERNDENE2XCFV5CFXLW+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/21','v2.NGITAXDII7YWYXCIFFHGHNTA2E+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/22','v2.BNEIC4OGJIGTUA76XXS4LEEKJO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/23','v2.VUVGDAVW7EHVG2BXGCJHMVZV5S+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/24','v2.N32WNL4YP5ZAM2HY3RKYCGEJXA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/25','v2.NROJHI6UUIQOPZMUDHPDPONOE2+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/26','v2.V6JUIVHYKF7MIXYJLDAP4JTOPV+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/27','v2.5I7OFN4YBDF4NJ6H6AD6UCEDQQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/28','v2.3ZZXDLERSK3P2QGJRQSVQ5HIX7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/29','v2.3KVPO5WDXF4Y5JX4WDTYGXHTQX+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/3','v2.I62NKRS3GUOVWH3DHKFDNKOGGV+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/30','v2.RNM7ESXJHI6XL4SQMP5PHWBOLA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/32','v2.XXX2GKBWML62ZVDVMMBL4J2TGP+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/33','v2.3DMF4VODZ772TTVAX52KXALRBU+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/34','v2.YCC3XBWR3ZVNTUGT7UFU6FNVN5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/35','v2.BMY2TE7LNSQDLFNLTQUML3VGDW+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/36','v2.XBU6LI6OZDJJYHOPIHIRYEOK57+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/37','v2.E3Y5PLJD53C24P3SJTDNXS3CHD+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/38','v2.3ZDHURBESAJSH7WF6U552HHZHT+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/39','v2.DJA32OBYSKBFIVJ4SOEMLBOEK5+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/4','v2.ELWP3IZO35VPGO5JCJBEEX6VAT+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/40','v2.HBBFJVE75F2FDAN3J2W55JJXRX+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/41','v2.33O5D3F7SYS4V2Q4CBAVBZUXGI+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/42','v2.WMGDTQYYHHUIJBBGWDMH3SAEHG+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/43','v2.UG3MGAIBZT2NNGSPDHKWK5HBQM+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/44','v2.G57QPKUQJKB3CDWMNI75ORVQZZ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/45','v2.NBSTR75YV236252OBCYC444G2S+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/46','v2.ZB74DO77EXK5DCA4ZI75FZN46L+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/47','v2.TVH5NHKTNEKDDULJRXTK6RV42M+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/48','v2.CQDJO4HOZK5K5M2G5SCEHC253O+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/49','v2.KK5CR4KIXYUY3RGH3EA7EGB663+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/5','v2.RIC57JNBILY2ZGU5EE36TMD7CU+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/50','v2.OKFUUAPXJB4PED5MAZRCUAFLWA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/51','v2.I73T3PWIIYKWPTRVPLZZJXIMQV+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/52','v2.7MMTUGKR6RGZDS3J7QDKFR4RWW+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/53','v2.HAYW3YNLFVJEEP62ZJS5C567FR+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/54','v2.I7XLRXW4ICGDU3VYBW4ZL5Q4PQ+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/55','v2.YSA6GSAO2VCHK3YQP4Y74FSTAX+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/56','v2.7TOFA3RQTZHHU6XPE3T3G43OHE+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/57','v2.WSCVR6REVDDJYSY7V77YASKJII+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/58','v2.AKSCN5OYD6Z7CTGYKJTLLMPFL7+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/59','v2.46YN54BEXKZ3CUNUSGOX4I4RYH+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/6','v2.FZEZRP5IK7ROWZJTGA5XOT3XJD+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/60','v2.KXIXR5JLUPUZBCAOMSDJLCRSYY+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/61','v2.TTCJYX47URBRNNRGAHXYIW7CDN+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/62','v2.CYRMSO55JBGTENOFGNAHYC6RLO+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/63','v2.FVJNWMF6NIW2FWQ3AGTRWWJEBY+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/7','v2.B3N7OKVC4TTXNUJ6D6OBJJXCSY+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/8','v2.Z2XGUGWMFOHDQ2TROPF5D5UY3I+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262),
('~fleet/parcel/9','v2.BVNOJNSE7WPKEJJ2PPWADKNJW4+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213','',1,1,15000000,1798230149316262);

INSERT INTO quorate_rwlocks VALUES
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~fleet/pallet','r','v2.CV4HJLWFGEOHSAJX52DOXMKQCA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230149253244,0),
('~fleet/order','r','v2.QORPZW2NX3APV5IOFYYZYAUNWP+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230149254831,0),
('~fleet/publisher:mail','r','v2.AWMTDZAOOR2ZSAH7BQGA5L4YWA+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230149255002,0),
('~fleet/ledger','r','v2.ONQVMP7RKBKFAHOMSJNCFG6DRB+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230149257629,0),
('~fleet/parcel','r','v2.265CE4ZURVB25JMHCU6GY4B75Z+15qigcjzt3ty9~vm:20971@e2496ac37d7be5ba.20971.56213',1,15000000,1798230149257629,0);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',34);

CREATE INDEX quorate_executions_definition_list ON executions(definition_id,quorate_list,id);

CREATE INDEX quorate_executions_moved ON executions(definition_id,quorate_list,quorate_moved,id);

CREATE INDEX quorate_labels_value ON quorate_labels(name,value,execution_id);

CREATE INDEX quorate_children_id ON quorate_children(child_id);

CREATE INDEX quorate_processed_at ON processed_events(quorate_at);

CREATE INDEX quorate_replies_expires ON quorate_replies(expires);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
