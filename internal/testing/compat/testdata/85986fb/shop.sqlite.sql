-- Written at 2026-12-31T17:43:09Z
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
('quorate/fleet','quorate/fleet',2,'01a2cd32bb31ef36915764de2e76655c','01a2cd32bb1351064731e987241c54ad',1798738983699495,1798738983699495,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["reindex"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}'),
('parcel/2','parcel',1,'01a2cd32bc1a94d78af3880f1bccb061','',1798738983962305,1798738983962305,'DONE+',1,'["done","","erased"]','{"id":"parcel/2","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"2e7828b4e2c594c3a5fa550559aeb418","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738983908,"began":1798738983962,"took":79,"by":"vm:20396","input":{"$value":2}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/2","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738983.9458733,"finished_at":1798738983.9621418}'),
('parcel/3','parcel',1,'01a2cd32bc1aa4a769c9096e260d45c8','',1798738983962465,1798738983962465,'DONE+',1,'["done","","erased"]','{"id":"parcel/3","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"c4c13614d710597bcb231b113d5f3176","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738983908,"began":1798738983962,"took":10,"by":"vm:20396","input":{"$value":3}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/3","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738983.962376,"finished_at":1798738983.9624152}'),
('parcel/4','parcel',1,'01a2cd32bc1ab1e66f125246fe1390f4','',1798738983962614,1798738983962614,'DONE+',1,'["done","","erased"]','{"id":"parcel/4","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"44815829c4fd3f947c5a11b386efc31a","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738983908,"began":1798738983962,"took":17,"by":"vm:20396","input":{"$value":4}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/4","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738983.9625013,"finished_at":1798738983.9625685}'),
('parcel/5','parcel',1,'01a2cd32bc1a480123c2e6bf9e305f40','',1798738983962727,1798738983962727,'DONE+',1,'["done","","erased"]','{"id":"parcel/5","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"47df7c2579af472e5cc7121d17c35576","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738983908,"began":1798738983962,"took":8,"by":"vm:20396","input":{"$value":5}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/5","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738983.962637,"finished_at":1798738983.9627004}'),
('parcel/6','parcel',1,'01a2cd32bc1ec534556d112665c591b8','',1798738983966055,1798738983966055,'DONE+',1,'["done","","erased"]','{"id":"parcel/6","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"31a24b47755cd43674eca8160645a862","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738983908,"began":1798738983962,"took":7,"by":"vm:20396","input":{"$value":6}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/6","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738983.9627376,"finished_at":1798738983.962797}'),
('parcel/7','parcel',1,'01a2cd32bc1df0afaf224e90c9685801','',1798738983965758,1798738983965758,'DONE+',1,'["done","","erased"]','{"id":"parcel/7","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"54e643e57c16864a458381accaf090c0","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738983908,"began":1798738983965,"took":46,"by":"vm:20396","input":{"$value":7}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/7","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738983.9655385,"finished_at":1798738983.9656584}'),
('parcel/9','parcel',1,'01a2cd32bc1e4ba85106f71182624952','',1798738983966300,1798738983966300,'DONE+',1,'["done","","erased"]','{"id":"parcel/9","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"11cb0cd76fa092a343c34b854fb2cd26","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738983908,"began":1798738983966,"took":58,"by":"vm:20396","input":{"$value":9}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/9","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738983.9661045,"finished_at":1798738983.966222}'),
('parcel/11','parcel',1,'01a2cd32bc2407c6dcbc229e2b0231f7','',1798738983972575,1798738983972575,'DONE+',1,'["done","","erased"]','{"id":"parcel/11","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"6e7095e4f78156d7249457d66f3214d0","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738983908,"began":1798738983972,"took":36,"by":"vm:20396","input":{"$value":11}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/11","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738983.9664295,"finished_at":1798738983.9724135}'),
('parcel/8','parcel',1,'01a2cd32bc2b9d4ea1bab9aabf5a3008','',1798738983979274,1798738983979274,'DONE+',1,'["done","","erased"]','{"id":"parcel/8","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"parent_definition":"order","quorate_parent_mark":"0655935771f5610a814d2ff5e0450246","quorate_spawn_values":{"tenant":"acme"},"result":{"$value":"sent"},"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738983908,"began":1798738983965,"took":11,"by":"vm:20396","input":{"$value":8}}},"context":{"$value":"sent"},"processed_events":0,"version":1,"priority":0,"parent_id":"erased","child_id":"parcel/8","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738983.965812,"finished_at":1798738983.9658647}'),
('report/done','report',1,'01a2cd32bf032eda065df1e55787af4b','',1798738984707777,1798738984707777,'DONE',1,'["done","",""]','{"id":"report/done","definition_id":"report","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798738984703,"began":1798738984706,"took":1337,"by":"vm:20396","input":{"$value":2}}},"context":{"$value":"printed"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738984.7063406,"finished_at":1798738984.7077034}'),
('counter/1','counter',3,'01a2cd32bf1f52e98cfd4bf664caabe7','01a2cd32bf1f036511afed2361617677',1798738984734473,1798738984734473,'RUNNING',3,'','{"id":"counter/1","definition_id":"counter","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Sum":3},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738984.7342412}'),
('calling','order',1,'01a2cd32bf270fb1df31097cf73bfe87','',1798738984743103,1798738984743103,'RUNNING',1,'["","/charge;is=awaiting;since=1798738984;v=1",""]','{"id":"calling","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/charge;is=awaiting;since=1798738984;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32bf1f58ed4a7830c18153a766","entries":2,"wake":1798739044742832,"build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738984742649,"ended":1798738984742652,"value":1},"1":{"name":"charge","kind":"call","state":"running","began":1798738984742832,"child":"charge/1","definition":"charge","event":"d16033c2730c126dd51c6cddb2194fbd","digest":"35xda6uog5ont"}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738984.7425504}'),
('asking','order',1,'01a2cd32bf31135f34da2d7562ddedbf','',1798738984753604,1798738984753604,'RUNNING',1,'["","/amend;is=receiving;since=1798738984;v=1",""]','{"id":"asking","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/amend;is=receiving;since=1798738984;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32bf2fb77759fa5cd290f60e6a","entries":2,"wake":4952338984753459,"build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738984753365,"ended":1798738984753367,"value":1},"1":{"name":"amend","kind":"answer","state":"waiting","began":1798738984753454,"due":4952338984753459}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738984.7532842}'),
('answered','order',2,'01a2cd32bf64d1a237e9340cf25e8fdc','01a2cd32bf3adba7c6d9839d9797baac',1798738984762623,1798738984762623,'RUNNING',2,'["","/go%20on;is=receiving;since=1798738984;v=2",""]','{"id":"answered","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738984;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32bf30eba1baa83a7dd7c430a2","entries":3,"wake":4952338984804406,"mail":"none","build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_run_format":6,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738984762482,"ended":1798738984762483,"value":1},"1":{"name":"amend","kind":"answer","state":"done","began":1798738984762517,"ended":1798738984804363,"due":4952338984762518,"order":1,"event":"21f845d6de8a255aa4adcd9c1686265bf0d3036e24fa923c","value":2},"2":{"name":"go on","kind":"receive","state":"waiting","began":1798738984804404,"due":4952338984804406}}},"context":{"$value":1},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738984.7623932}'),
('busy','order',1,'01a2cd32bf3ac21180a1a1323188d8f6','',1798738984762354,1798738984762354,'RUNNING',1,'["","/pack;is=running;since=1798738984;v=1",""]','{"id":"busy","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/pack;is=running;since=1798738984;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32bf30a0a1877dff465acc8108","entries":2,"build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738984762154,"ended":1798738984762157,"value":1},"1":{"name":"pack","kind":"step","state":"running","began":1798738984762264}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738984.7620218}'),
('continued','order',2,'01a2cd32bf48c3af50b9aad0cd4492e0','01a2cd32bf3a6ac4990dd60dfd8f14f4',1798738984762879,1798738984762879,'RUNNING',2,'["","/go%20on;is=receiving;since=1798738984;v=2",""]','{"id":"continued","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738984;v=2","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"6e9ed94c0e83346a3c422540aad3e0b0","entries":2,"wake":4952338984775915,"mail":"none","build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738984762839,"ended":1798738984762839,"digest":"6b86b273ff34fce1","value":2},"1":{"name":"go on","kind":"receive","state":"waiting","began":1798738984775911,"due":4952338984775915}}},"context":{"$value":2},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738984.7627804}'),
('shared','order',1,'01a2cd32bf3cd85ef1ac9d6675104f62','',1798738984764037,1798738984764037,'RUNNING',1,'["","/go%20on;is=receiving;since=1798738984;v=1",""]','{"id":"shared","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798738984;v=1","history":{"quorate_carried":{"quorate_values":{"tenant":"acme"}},"quorate_workflow":{"start":"01a2cd32bf30d051cd6a38ad126f7b65","entries":5,"wake":4952338984763214,"mail":"none","build":"1qnrcuc.1","build_from":1,"order_from":1},"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798738984762969,"ended":1798738984762970,"value":1},"1":{"name":"look","kind":"step","state":"done","began":1798738984763010,"ended":1798738984763109,"attempts":1,"value":true},"2":{"name":"look#2","kind":"step","state":"done","began":1798738984763126,"ended":1798738984763145,"attempts":1,"value":true},"3":{"name":"look#3","kind":"step","state":"done","began":1798738984763158,"ended":1798738984763197,"attempts":1,"value":true},"4":{"name":"go on","kind":"receive","state":"waiting","began":1798738984763213,"due":4952338984763214}}},"context":{"$value":1},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738984.7629018}');

INSERT INTO quorate_inbox VALUES
(27,'report','report/open',110514989836,0,NULL,'{"id":"01a2cd32bf04e35f87c4ae21b61198a2","kind":"start","created_time":"2026-12-31T17:43:04.708468138Z","received_time":null,"data":{"$value":4},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-31T17:43:04Z in process 20396 on vm,until=2026-12-31T17:45:05Z',0,0,0,27,0,'',0,'',0),
(28,'ping','ping/1',96065325337,0,NULL,'{"id":"01a2cd32bf04ffca9fe8a2c3c899a5af","kind":"start","created_time":"2026-12-31T17:43:04.708729043Z","received_time":null,"data":{"$value":0},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-31T17:43:04Z in process 20396 on vm,until=2026-12-31T17:45:05Z',0,0,0,0,0,'',0,'',0),
(31,'charge','charge/1',828025041169,0,NULL,'{"id":"d16033c2730c126dd51c6cddb2194fbd","kind":"start","created_time":"2026-12-31T17:43:04.742907545Z","received_time":null,"data":{"$value":500},"meta":{"quorate_values":{"tenant":"acme"},"quorate_call":"once","quorate_calling_run":{"Definition":"order","ID":"calling"}}}',0,0,0,'running since 2026-12-31T17:43:04Z in process 20396 on vm,until=2026-12-31T17:45:05Z',0,0,0,0,0,'',0,'',0),
(32,'order','calling',494660523831,1798739044743,'workflow','{"id":"3bc7be5af1e1de319f50e0fb648960eb","kind":"timer:workflow","created_time":"2026-12-31T17:43:04.742992536Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(35,'order','busy',494660523776,0,NULL,'{"id":"01a2cd32bf30a0a1877dff465acc8108","kind":"start","created_time":"2026-12-31T17:43:04.752442586Z","received_time":null,"data":{"$value":1},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,'running since 2026-12-31T17:43:04Z in process 20396 on vm,until=2026-12-31T17:45:05Z',0,0,0,0,0,'',0,'',0),
(38,'order','asking',494660523790,4952338984754,'workflow','{"id":"603b0fbd50b0aaea4bd38847e9e10503","kind":"timer:workflow","created_time":"2026-12-31T17:43:04.753506756Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(41,'order','shared',494660523796,4952338984764,'workflow','{"id":"2389681d57952b7701264c3122a4f6e9","kind":"timer:workflow","created_time":"2026-12-31T17:43:04.763774028Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(42,'order','continued',494660523808,4952338984776,'workflow','{"id":"b3b885ac66e1a2e340952324f0498cd8","kind":"timer:workflow","created_time":"2026-12-31T17:43:04.776152514Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(44,'order','answered',494660523806,4952338984805,'workflow','{"id":"5a95e721f3089e5e37b22c3d9a6fc96e","kind":"timer:workflow","created_time":"2026-12-31T17:43:04.804601894Z","received_time":null,"data":{},"meta":{"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(45,'order','busy',494660523776,0,NULL,'{"id":"0e3e063d3478937f00fba450353e3f8a4e5de1192e064bf1","kind":"amend","created_time":"2026-12-31T17:43:04.81538463Z","received_time":null,"data":{"$value":3},"meta":{"quorate_call":"once","quorate_values":{"tenant":"acme"},"quorate_question":true}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(46,'reindex','index',315329055787,1798738989818,NULL,'{"id":"01a2cd32d2faa9a795f99c492212ec60","kind":"start","created_time":"2026-12-31T17:43:09.818018442Z","received_time":null,"data":{"$value":1},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(47,'reindex','index',315329055787,1798738989818,NULL,'{"id":"01a2cd32d2faa6aff0cc24d26aa610c7","kind":"start","created_time":"2026-12-31T17:43:09.818611533Z","received_time":null,"data":{"$value":2},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(48,'reindex','index',315329055787,1798738989818,NULL,'{"id":"01a2cd32d2fa55feb50cbc7bf1d49be9","kind":"start","created_time":"2026-12-31T17:43:09.81887977Z","received_time":null,"data":{"$value":3},"meta":{"quorate_unique":true,"quorate_values":{"tenant":"acme"}}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_streams VALUES
('report/done',0,1,26,'f93eeb9d400c6f37',NULL,'{"key":"01a2cd32beffb833ed9b4791a906f039","attempt":"0358e89d42b1a463","at":"2026-12-31T17:43:04.706426356Z","data":1}'),
('report/done',1,2,26,'339b478176005f8f',NULL,'{"key":"01a2cd32beffb833ed9b4791a906f039","attempt":"0358e89d42b1a463","at":"2026-12-31T17:43:04.707543134Z","data":2}'),
('report/open',0,1,27,'8506299aeb0c8651',NULL,'{"key":"01a2cd32bf04e35f87c4ae21b61198a2","attempt":"c4934e36296b87e2","at":"2026-12-31T17:43:04.709411711Z","data":1}'),
('report/open',1,2,27,'1f54cdb4bcb082c6',NULL,'{"key":"01a2cd32bf04e35f87c4ae21b61198a2","attempt":"c4934e36296b87e2","at":"2026-12-31T17:43:04.709686835Z","data":2}');

INSERT INTO quorate_erasing VALUES
('id erased','parcel/0',1),
('id erased','parcel/1',1),
('id erased','parcel/10',1),
('id erased','parcel/11',1),
('id erased','parcel/2',1),
('id erased','parcel/3',1),
('id erased','parcel/4',1),
('id erased','parcel/5',1),
('id erased','parcel/6',1),
('id erased','parcel/7',1),
('id erased','parcel/8',1),
('id erased','parcel/9',1);

INSERT INTO quorate_replies VALUES
('report/done','01a2cd32beffb833ed9b4791a906f039',1798739584708,'{"value":"printed"}'),
('counter/1','01a2cd32bf04c0e4fe52d83aeeb69c44',1798739584735,'{"value":1}'),
('answered','21f845d6de8a255aa4adcd9c1686265b',1798825384783,'{"value":"2 items, outage=true"}');

INSERT INTO quorate_labels VALUES
('parcel/11','.parent','erased'),
('parcel/2','.parent','erased'),
('parcel/3','.parent','erased'),
('parcel/4','.parent','erased'),
('parcel/5','.parent','erased'),
('parcel/6','.parent','erased'),
('parcel/7','.parent','erased'),
('parcel/8','.parent','erased'),
('parcel/9','.parent','erased');

INSERT INTO quorate_sent VALUES
('~00016654/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016654/622750f2f36e630b3331616c095c9047'),
('~00016655/57c8730e16ff88362c3aba939cbe7b0b'),
('~00016655/622750f2f36e630b3331616c095c9047'),
('~00016655/@68c780cd132a0299c7cd3fa8/622750f2f36e630b3331616c095c9047'),
('~00016655/@c9bc072f4fa8189466c2a8f2/57c8730e16ff88362c3aba939cbe7b0b');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,1,0,0),
('~fleet/ping/20','v2.EXDF7SQNF2BZSY2YZXW74YTIQI/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/48','v2.2HGAJYQCF5STB7QPWREWDIPQNZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/2','v2.SMXY3HW54NYD6NIYNDLBRW4YUK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/58','v2.U62XRUTADL4EEN5MACLO46YB4R/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/23','v2.T4MBAUFADZGTH6L4LZIQEUBIL6/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/1','v2.HS7A6IJKSIEHZWMDPHZ76GKM6B/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/30','v2.HO5SJ7ROQ3YSTTJGT4SDSGHN2M/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/29','v2.EFTXK56JK47SREY7FBLAG53VQP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/59','v2.G36JILK4JULJLGQ7MIHNAOAOKK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/55','v2.YKNB5SGKRY5AGQHHKU2TRCY2F3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/25','v2.EDY3M55JFHJH6NIGF377OS3EMF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/10','v2.Y3HLNSA7BCMQST7DA76L7ONHKP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/1','v2.L763R5P6HMDKESOINVESLQ54NN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/1','v2.PDGLTGBMCKFH7ULI3UHOPX6XQF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/59','v2.JOQFLOHEYZM522F4CTWTDVLTRG/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/11','v2.XCGDZXRYGO6BMB4GPN7OGMYWEH/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/51','v2.ZQDF3X3AMZMY7J6V4DWLVHEPQY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/30','v2.IYTSRERTDIPJH2TDPQK3J2J7UR/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/10','v2.SGKG7UC3PUGI3PAUHOOXFLRGLL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/53','v2.N4JRIRWY27JZJGCRBVILL57UHN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/2','v2.WS3OMDQ2QS62OJE3BNOV7F6C7F/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/14','v2.NIYJZDJMTEEVXXLV7XOBB3OV5A/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/21','v2.2FU5FXJR3C6WQJBQDJUS3QLIZV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/0','v2.LIDT77PDHIFCR5MQKGSIVSULXK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/1','v2.TIKD7XYH2DARXQCUX6KNGH76PE/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/12','v2.R45JI6WPV6BWGQERSYS24R7DVJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/13','v2.NRSACNM7MH4Z3C3ZAUORMMDRI2/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/15','v2.3MGXG4UIHNTIDMRVPVCGTGDDW5/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/16','v2.Q4XBGR6A3U4EBWOSBKNNF2XDAA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/17','v2.ZPOAZCMI3POL3DNJ2IICSFI76W/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/18','v2.R7BENHPCFBKLJSFHBVAKHQCAQ4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/19','v2.7IJUBECUJB7WQPDXXPFPT7DLF3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/20','v2.YKCYCSZBT67U3D5TCCZGPS5O3S/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/22','v2.QTQGMFS7PGRYSWAMJJ2QWI6H5H/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/23','v2.LQAVJRTC6G5MVPBRJWHWBAYTZJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/24','v2.LDXFZCKXAP646LKC4FD5UZKHMW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/25','v2.M76GVP5ZQDSMNESHRG45XALS64/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/26','v2.IBQWUYGJW6UH2GMS22QHDQ3Q3L/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/27','v2.R37GWKXUMJ6SMMUK7HD7IODZHW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/28','v2.XP5NAADHMYJLFCGZHGNZKRW2GX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/29','v2.MMQZCD5OBW2Z5N255VLO4Z5IRS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/3','v2.VLDBJUUMED44H5PPCUI7K57ZZ7/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/31','v2.WXT6HQRKFWSNL6FRK7YXTRDU7A/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/32','v2.IELFZO6SGHO5R2BU7UPQ3PAJAT/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/33','v2.MFUI7XK4S3OQC5LS45EORPO6NH/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/34','v2.RIQFTLDXGSSYHTMXCV4SZT6SI5/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/35','v2.AT5BD7N4FLIUJU5MFGW3BST6MV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/36','v2.THJFPULTS4RA54DBACYUIW3MHO/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/37','v2.7UBL3KSC5YJIP6XTLAAMOCATTC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/38','v2.OSIBAUW5HTAR2S47JOJYQ3PXKR/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/39','v2.JJ5IHJLNONJ46MAP3OIGBWSZ7H/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/4','v2.GFJJOWTLWMOOHE4AZLPJ5PMQO4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/40','v2.ET5DIDLL2KWCHZMFARCPY7T3XV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/41','v2.QIZ4TC6XQKVZZIMOFUN6IIDSR6/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/42','v2.JO7HCDJHBMJ6Z6TAZWBSCP4GP5/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/43','v2.PC7RQJJPPEM2HECD3DMFDWKU7M/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/44','v2.EVE6PKCQSR5CZC3Y26DM5Q2VBV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/45','v2.LEH6QVGRDJQZB4K3H75NM4AIVG/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/46','v2.MGTKNS75Q2BR4QFC572MNEJRFH/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/47','v2.MMPP3NLEIFBMGESILOZJZKVOUZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/49','v2.FC5Z5TGKVZQPK2ONQG7JBCFBQT/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/5','v2.2FUGB2IWFBD3NKMWQKHCODWFMS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/50','v2.ZXWJCTMC6TP7DTEW52KBXXVRIL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/52','v2.JSNJYNASNP3OHZSWGMWXHBFGVW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/54','v2.UDSIGSKX5WFJN6RQPQC7O634EU/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/55','v2.FIAHAVVAKWQYFWA2ICKSMP2NSB/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/56','v2.FWFQJO5OPEHGMHQ6U7S7ENOTW2/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/57','v2.4MS7Z53Q4732H5TTVAGSEYCNAP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/58','v2.766PLFBBZ4474P6GXPPZGKF2KY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/6','v2.7LZS66HESE66NSINRXHDRQUBON/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/60','v2.3WXADUSA3XEMXKCXPQ3N56JWEX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/61','v2.PB2I4KFFASJ2G3DZEIZ5VQMYLZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/62','v2.LUMHHEEZ5SJDMYAUQJA26GP53Z/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/63','v2.SSSXDH3OF6RB6P2ED2YNLTZGAS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/7','v2.UKQEONC57Z3IPOVWECNNTFT66S/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/8','v2.JJCAF2PTZLFFBT3AJJX3PNGLMI/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/order/9','v2.ECBYRPH6Y6H5GVVI5FDSZXMZQ2/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/0','v2.VXN7GOODAVX44BMXWKMBTLF3BX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/1','v2.3B45SX42NWOUGR4EFLTG6MZSRB/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/10','v2.WHBSPXBXGCCRYW56CRGSPLPN3L/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/11','v2.ELFDXCDELFN6C6KCV2DAR4G3PH/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/12','v2.3ZPBRU3JMBKV4TZRDUGISXOFOJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/13','v2.VDH3ELOXDCH7FMT7FLIUD54Z4S/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/14','v2.OVV4KGEGWM7ZQFQEULOCUBVGCX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/15','v2.N7CQEN57WRUKNXELY5MAOH6YKJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/16','v2.D22JVE4MFN45PFWSGBQA7PR5CS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/17','v2.2Q2G5UXC2AWLPMULSL7MUGPMSJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/18','v2.3JI3UTEGUYGUCIVFDNOHVH3DWW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/19','v2.ZCQYMGZ66BQK7TR6LWYVE6GRFV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/20','v2.B4MCCLSNZVBNWQ5JS6D3QZ7A54/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/21','v2.7FBPJM3FQM2GUGN5VKUYWG57TZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/22','v2.JWBGXWCHDLA77TSPRLPU7R46TM/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/23','v2.7EJNYHKTNT47PZCF6MFT3AJYYN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/24','v2.JUHTD6HFETUP3FF6O265TXIXVW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/25','v2.NI7X5GFYUVW7RZYPQNTXGYJ5TW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/26','v2.VJK4UGRH3YP3JW5RFJ3H2CJG3D/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/27','v2.JVOBC6KRT5EW2QC6OGITA4DZ3Q/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/28','v2.6S4EL2AYY3JJJTCW7UHXMG5QBC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/29','v2.ZPRLYENPTORH7E62L46SZWKRUU/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/3','v2.OFBLFBRL66SM43C7JKUFZILPXV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/30','v2.L5WKFAKTXB6M6P54N7M55ORVZD/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/31','v2.5S4RFVLXCTH3W7BMHOG2ASBJSU/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/32','v2.HMYCXC5SVQPCU6MBO75SNMSJ7A/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/33','v2.HNCVTMFCCRIWJY6E4JM3KSXDXN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/34','v2.OSMEUFSOL4NNE7Z5T2MP6IQV7U/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/35','v2.X4LDUTD5FPAZYU3GVNO56RCJOG/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/36','v2.YV2U6FTP4JNKRZKTGJ4DQXPNTX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/37','v2.Q6WY4PYNHA6MZRDWZA6LQV7NQO/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/38','v2.3BDLNLP7XPKK4TQYZFTA2AFEFF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/39','v2.JIERJP266PQUSCH7ML7MW62EMM/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/4','v2.7GKKUVK3JZMR5SLGHQPQA4NT3I/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/40','v2.F2BY7UQG5KCVUBFJJD7VTXSFFA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/41','v2.MVIA2SUP5KA3TA3MCCCYVIUGRD/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/42','v2.X6YH4AVLYWOLZ65AODY6B5A2Y7/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/43','v2.YBH2P2CQTAT5H4JG7UPK5KJ6FS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/44','v2.SC2XIOJN42R6PZLMMKRKSP2KTD/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/45','v2.2DIPMOVPPMSEEVRISE6ZZU2IDU/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/46','v2.3GY3EUPCUT5ZF7IVOGMVBLBLZZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/47','v2.O22IUCKYPEX6OZ2YJQMUB2VHPP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/48','v2.65WTVGOIRIUTTLFFEK5QP3DQQP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/49','v2.7HW4HLJ2BESSDPXEWDJBHL64UR/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/5','v2.Q4THYRT23FYQPTSEIEMNXSGY3N/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/50','v2.MIUMNC2JFD3F5XNMCC7PTL24YN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/51','v2.EJPI5FHQECVWHM5IXKP52TGDXQ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/52','v2.V7EVROBAPDE62ZKCPKJUUOTIUV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/53','v2.BNNGCY6YLQCBWXUQUQTPWOJBAL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/54','v2.CW6WOVREXRIWNJTYRCKEIPC6TD/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/55','v2.DHCA6RRBXIEDHWYGN5FCOMC4HC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/56','v2.ZGQOR46YJL5LRM6NI43Q7AZUTY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/57','v2.7O7IXFQ7P5P6QNINOBAD4U7AXP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/58','v2.4M2YPDW6Q4EZKN6BXAMVPDRQDH/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/59','v2.3KENTSAJIXEZI7UQO2LVRC2KNY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/6','v2.HEQZKTYV4SUJ5V23VYI6P3DQ63/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/60','v2.3EX375QVLE2MSXQTMVDVIZPTZA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/61','v2.JOX7KTMG72AEEPSBPZVP7VXYXK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/62','v2.FOK7RWXKL5PM3F5KASYZK3DVN7/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/63','v2.MQM3WVNHDYBDHGI7ZB5JCNIENY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/7','v2.UHLZTKPF72ZXIJQUOYUZ3VRORI/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/8','v2.FQT75B42RKI6L4HINF7MJU3UQG/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/report/9','v2.RNLRTCJHBLLJGOE5UT35VEMNZ3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/0','v2.CA2P577THLSRXKAV5SMPQTXWE6/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/10','v2.PJO4CPBQBMBLXR6W7SMHHFT3YU/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/11','v2.3RD24KMTDFQA5Q2UYH6IIKFYB2/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/12','v2.OXYYQHAJZZEZLUBKJFS62SAM2J/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/13','v2.RDS6E75JA7ESYY4LA4GX4JMQLM/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/14','v2.NCBBDQ6HUL3SCSIZEJJEW6OZEE/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/15','v2.RXGHDAEWOMIRXLRLNIXRCEMAKS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/16','v2.STYYFKNVRZIXTZ7XFOLJYWGFBA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/17','v2.F7QDGK4TFOTIXF5OQRUPOE5M5M/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/18','v2.TVTQQVPIZKWAB6JS4SDKXNCCDR/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/19','v2.QYVH6X6S7JMZQKOZRCFL7JYMKD/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/2','v2.ZN2LREFJOTE42PQXMJSLNVIE3A/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/20','v2.F3VYJ4EDBFUNXP32C4EAWM3VFC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/21','v2.6U4T4HH3IEN2T25KMDZRBQNUQV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/22','v2.67AVY2SZ5I7XZOYITIABCPGDPM/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/23','v2.NSQZQY7TLKE6HWBWKMLH2ITGDT/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/24','v2.7VBMOVCGPCHL2PBNSOWUUSBU5B/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/25','v2.BFJBTPL4IUUR4P63QFER2FRYVN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/26','v2.ZX572MYU5VIX6G4PUYY5FIISPE/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/27','v2.UBPCT7CF4KSYT75LKBT2S3XBSN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/28','v2.V647XYVI6GGCPHD4ZQ36FHAPLR/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/29','v2.BPJYJZUL35KDU4ZDN7PBBMOSDN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/3','v2.5OTOF5MC3RVG3QMDXXKEABJB7U/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/30','v2.RGZVJ6H6UJQRYMPGY2CXDIN5HF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/31','v2.C2YMNVMWQLR6XBVSZ26PE4XOLA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/32','v2.O77IUCULVYRSRN2U52F377BJ23/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/33','v2.3FVSQY5KFUL43VVVZNXOS27C2J/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/34','v2.DA6LV5R6BL6AANIQ4D75HKMSBW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/35','v2.45UM73F6IAPRNE6JEM7OOW6KIW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/36','v2.IDCV3N5QEGKZ2XV5UGYXGSODHT/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/37','v2.QSHBCMF5UOM2LE33U2NCHV34TD/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/38','v2.5M4NQWECFUONZU24D2LVLDFPR6/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/39','v2.HNA2JW6GI2N23DQ4H347SH2LAQ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/4','v2.5EIQRHSVZFO6EGF3ACDWDDQTPN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/40','v2.MGGAUXLXD2QKIRL3EAOGJSUJJB/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/41','v2.LIUMJC3TEY2CDRJJ2Q2O5W6DWL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/42','v2.6DQ47FFAQT4QHMLVRYS232DBSH/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/43','v2.67W6ANUZUN3ZF2IDD2VEIUVZ2Z/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/44','v2.FMZ6GJZKFS6JFRENFRI5XZ44JL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/45','v2.QYMWRXZBBWKDB6SQD3EOBLG5OK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/46','v2.MRVD4V7TFJSX3UWGOFTDEXYVSW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/47','v2.DY3FHWOSOYBY4FWOEWKBYB2WAL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/48','v2.SDVA6ZFYI3UQCTORIQ3XHZUWPK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/49','v2.PAMEG4E73O5X6P6JZA2R4KDIDW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/5','v2.OJUTLPB3YIQ5BCS73RSFTZS77J/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/50','v2.WBV46WJ2ZJIRWU36Q4KB2YICNB/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/51','v2.BTX6RMNWWGMRVZ7FV4KNUCRUC6/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/52','v2.NS3JUZMFAYCXE6VQWU3GA5GFMS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/53','v2.T37EBA2XKYRQHGHTFNPQV2OII6/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/54','v2.QKUIRCOSGOGFNXGYFH3427TOAU/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/55','v2.CQHMBELLLVEH432TWJVH4SPLVJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/56','v2.SD3BTAT7IE6ADA3ZN4X3NK54QY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/57','v2.76HIC6OIIA2ASLQSSUHK3HEKSS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/58','v2.FB5I2YNNAQF3TLX7XZCKNAFE5D/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/59','v2.DDF3EHMIBTAIWSAPLHBEMWRYOE/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/6','v2.WYQCGIDLDJNOHREPJOSUWBMV53/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/60','v2.DPEAUYG33UV2RBPKTP2G4LQ3G4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/61','v2.3CLPJU6RGWNYGX4MZJSOVYVI24/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/62','v2.PI5TIKQCVYWAXSMEZEQAIBF4JA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/63','v2.XUEJRXGQWT467S6OG5HBDWA2XR/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/7','v2.D6ZZZJX6S44HPWRW5X33UF75XI/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/8','v2.ZD6PSOY2KPZ2RYEDAXFY5GUX73/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/charge/9','v2.A65PTKCT65LBTUZVSX32ZUXPD6/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/0','v2.QCOJSTQO2VNHKHNAYU5GH5BOT3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/11','v2.D4S3H5SLXEWX3QLPJVTGXJV6NO/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/12','v2.224PZDPT2NBXUYEOX2UQZTD5XO/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/13','v2.J5VU6ZMHNKJZ235YYWYQQ5HOSR/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/14','v2.IGULRIB4TFMTNHWPW72DRBJSBV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/15','v2.3ITA77HG2SFZPUZZS2GXMSZJJ3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/16','v2.V33OW4KFZXMQWYAA7I5NONXCYA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/17','v2.ARCBWRKVOTRQC3UOEYEIOVFAO4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/18','v2.AA7GY4X42V3F32NEVJI2I6VIVK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/19','v2.43HEMPI4WTFVK3WLS5WGOHKDSX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/2','v2.4IW3BSLUJ7HGXVDBB5BP5VKSJ5/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/20','v2.ZUGW7SS65CK7BWFC63CP52JWIH/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/21','v2.P5HSRMBQABIWYT6RA6DK73YT4M/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/22','v2.GUJZER5KYRQKA6F6CTUHVMDKLX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/23','v2.57BABIQ2EEAEJXFFNE2XXM2UVM/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/24','v2.RNSIOT7VT6WRJN2JQY5GSTNT3D/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/26','v2.LUD5GXKQIOHZUHS3RKGKM5V4XF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/27','v2.7EK4JRPHM5MRPWWIQENY64CIZS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/28','v2.VAVF3U4FAU36K62GL4KH54UKG7/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/3','v2.ZWUOYP2KMMG4UWMCW54VHLF5Z4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/31','v2.X4TT32SPDIDZNWRQ7UJQ23WIMX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/32','v2.JOHQOPX7C7OCOKENB2X2KG6OUZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/33','v2.BLYZMYKT6FRDPV6DGQPJ7ILAM3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/34','v2.H6CTWV47B2YMIC4ZC2RP44LO2O/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/35','v2.TGJH64AHCVISKL53S2UCWRAZFW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/36','v2.ARSL4XLULIXXSOSMASX7DXE74R/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/37','v2.SV7QKPMQYR4U2I2NSQ7VDJXQIB/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/38','v2.EFIHKZW47EGPKTPXKVJXMV4LY4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/39','v2.AY3IKZV7DYMHULD4DXCGBUOJ3F/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/4','v2.EFVLRBOJUMHC25Y7S6FSPBWXJU/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/40','v2.WCVUBYJXMXCDKZLTWGENCW4I3M/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/41','v2.ICWCMC6Z2G2LI4GDVO5YFLVRQ3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/42','v2.OK3SYTHOHKIRKLI437LMRYIAOZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/43','v2.NYHHT5ZRXKRGR2VYD5PPI74VPC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/44','v2.ZG6VMRSLVNC7Q5N4M4EKN3TLWY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/45','v2.CIXRPKNC3PWERGMTAIJ2AA7TOP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/46','v2.AZQYZQFHKEPVMQEXJLWRXHV5WW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/47','v2.PZ6KBGPPJWIOCEKF4O2HEPCWF2/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/48','v2.K4VTAAP76S4XXKWEG7ERLMCRSA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/49','v2.U3PBWPB6X27VLHPQ25D5U3ZQOX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/5','v2.BBIMWUNPUZM4Q7HG2ENSQKMKC2/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/50','v2.BN5EARLGM752EY3QLNEBRJ2HQS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/51','v2.5DUPE532BAH2BZ5ZGDZ37WHUWR/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/52','v2.PRDLSTYOZBJSEVD3YAA6RZPWPL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/53','v2.TGBP5WHLXSUOBZ3QORWC2AGDYX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/54','v2.JV5BOAQLBCYNZAWPTBLIOFJ2NA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/56','v2.NDFUMM3X26JAFLE5LJALJYGUU2/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/57','v2.L5X5UFNY3BOFJKXSEHUEUBWGM3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/58','v2.QTAPNEVF6PQ56NUKXSLQ72GFUF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/6','v2.CLXGSJC24MQYZ6BNUT654XUT4U/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/60','v2.XNH5UDSWL5VJ4NRGOMSAL7NC5Y/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/61','v2.GFMJSDY6QEPPRTARQCBMEDC7KC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/62','v2.A6SZTSSVOGX3QA2TT7XQXAH2ES/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/63','v2.NEVWKLHFETVKLTVO655W65AWOO/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/7','v2.W45BNHYQLZWZER2D66OX4KW7AW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/8','v2.KQA5R6AYN3GSRDKZ7PMNCAXDZM/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/counter/9','v2.JUVF362P6CH7HUYLF5OU6IJDDH/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/0','v2.2QKDGWJP5C52ZBUGMW3FOFLBWO/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/1','v2.QA73PLJBJWT55BH2OT3MT4M2V4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/10','v2.C3G6SMTNC6JHZ3FMYFVE5X2Q6E/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/11','v2.KXO7WBLGKSDLAO5IRYGYVG6K2R/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/12','v2.PFZSOG7KQHCPF65FO4ZXG6YTKL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/13','v2.NA5ABEUMTTKZPJ4EHMUYZKHJQX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/14','v2.UOERWYNGTWGVIHQKSFRHRYHE52/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/15','v2.EFR6QTQNUIL4ZGB45372AXXLRJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/16','v2.BRL3TXHBVTD5POZF3PWHL4UFXK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/17','v2.H2YCMVP3IIQDAT5WTK5BCISRXX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/18','v2.P5ADFNFSIDZPVS2AZ2PMHHO5VF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/19','v2.KC3IIVDRBMRGLCR6XTV4XZYPLI/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/2','v2.EMATUEWMSBWCTS3QB6WQLVUTFY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/20','v2.VKJH2BJ2ODY4ZSSBWKN6BBX75Q/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/21','v2.2Z5TEX4K6NF6IYUQ7LHL57FGY4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/22','v2.PIO5VZMAHWTQQDYCUZBXOGO2CJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/24','v2.7NS6EHZ46YXR4J2NIHWBQVEYGN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/25','v2.M3RHG43WK23LMRNNXAGF5SQ2E5/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/26','v2.SIRYEM6GGVB6JGK3XXYVUIAI2U/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/27','v2.HYHIR3SI23YXYJIY4AGNMSMIEF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/28','v2.NZY35GJBMAYLDWRYV47TPD65R3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/29','v2.FL6G44HDTNVZYCD6SO5IOZ4XW5/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/3','v2.R6BLAW2WXYYNRSZVTKXVZYXSHA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/30','v2.G4UF7UBLXZZWDX7PXBQRMTQKKV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/31','v2.WUS3IRQWH7TNXGSQPFCZD3EOQI/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/32','v2.I63TWRUU4NISALMV3RGWD7PEUF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/33','v2.VKZVNTO4DCNN3FBW23ULG64PZG/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/34','v2.IMXETA2GT5HH56Z2PTQK76IKLP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/35','v2.JQTXLFFLLEWWGLORIYPBQNNVEU/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/36','v2.BMZVLFGO7HYHMPQW4FJGWHEUH2/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/37','v2.6RBGU3GBQ6V34YFOXFYCU66PBH/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/38','v2.4WB5AECD5JZQ4RZKNUPYBZ7ACI/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/39','v2.LVGEWK2TJXS6F7IH4JI4SACBMN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/4','v2.XEBMNIWBB6HUYBFCPBZ2C2LKQ7/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/40','v2.VA7OTXD7NGP2WBKIAG76LIMINX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/41','v2.U2KNHF6PBBSP2KPXWQBN6YWUSK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/42','v2.V4QKISGLYSQZBZAK5JZEVBI3RM/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/43','v2.7QGPALXKXGK5CZTXOLLBYMIK2Q/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/44','v2.ZQUW4BEQQ2YWRKAILQUK3JVBBL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/45','v2.5YTJU24S3RDZPIRK4S7DUCCAMP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/46','v2.VKTMORGVNTEKC3SQC6JWFC6Y3Z/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/47','v2.U4VDHYBSVTXRT34XOYZJF2QZWR/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/48','v2.RCNARWZZUS7T3FUE6LUKK66ETY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/49','v2.PWVPC4LRE6JQDICJUROCYVIC7S/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/5','v2.GJ5UGRXYBQPCAKTKRAS2AMTIEQ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/50','v2.H2R65CXQJGSIUBO4TAEGSRBY75/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/51','v2.36YZBVCMEF3KHSPG2CGRM6IDWB/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/52','v2.NTKAJRHIHK65LGXW4CURYG7CGG/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/53','v2.CQG2XFUJIMPFOMPKEOJQBX4MNK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/54','v2.NCFPTX3NXBRWHMJXSLCTQ7MM3V/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/55','v2.UCU3U66CZ7DORKZXOFQWOAY2Q3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/56','v2.6M6ZYOMNA5MEU7G4XN4QCR2WI4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/57','v2.UJNU7IZIGLFDLHYKBIRICL66M5/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/58','v2.XCCJ4VKMMOU5I7EULQ6F2F7ZTW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/59','v2.BZ5MQ4UQZAUCCZR472XHSWVRWQ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/6','v2.6J3HVLPBA7JWOKWC2NI6IAR6T3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/60','v2.VX4CLYRTHO4PTKNADEJWAZKMDL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/61','v2.PPQPNQNVWCB5GTCMYNYRJGZXOD/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/62','v2.OAM6JOG3O5ZQ5F25JU23JJWQ6O/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/63','v2.2NCKLCZYUZO2WBLW6KATJPG5BL/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/7','v2.5P6GID22YCPJQVEKYBQDNOJZ3J/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/8','v2.EL47VGAFJSFBWV45BN253J76SA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/parcel/9','v2.QFYZ4QIWVCIQLLQDI46Z3ZUI6D/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/0','v2.7EBBKSTZCZOD5W2EFVDKQGPRUP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/10','v2.ZCU6FIC2D7C5BJLQNCFCMPSJ2T/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/11','v2.3KEJOGKTHAOEATFD6T4QUYWXVF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/12','v2.RI65HA3VSVYJ33P6BXMBNUVLWN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/13','v2.LX2JE5PMGJXOPLQUTRC6PNEMMJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/14','v2.XFMOW3TMH3T2RSLNNXMVGNF5E7/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/15','v2.HH2M3WMBPYYJVHWUQWIBJ2GU4M/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/16','v2.2GLAONKGW63G4ATDAS5CD27TGZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/17','v2.XCB53H5DY526GJW4G4Q5SPXAVP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/18','v2.TLT3QY7QP4NKOPDL42AVDU7DCB/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/19','v2.KY7MXHMANWVFRRMLG44V23EDIO/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/2','v2.TAK4GU22H66K324ZLXNS3DI2MF/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/21','v2.3YK4EVKGSQS36DTF4YE4OCJYXT/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/22','v2.MIAVX2A426UFGUXEDZJK6KS6MC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/23','v2.PFK3PSEFXGXH2GUS7QKBXUBXBI/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/24','v2.ZHYX7GAOSHOT5WIRCVDR4H7HDE/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/25','v2.BR7DDPWEUN6ZVXBIJ3HYDAX7PZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/26','v2.CWQT5B7T72RQN42VYJ23K37YW3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/27','v2.SAVMBX2YUH3SLRQXDFGFDIWIC6/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/28','v2.UC5S54YCA2JRZXGGIFFIZIZTAX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/29','v2.CPRX7WEAEMCACXEXQQWZTKI3MV/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/3','v2.ADZSO6RS3GCIZFOQHXMB766SXM/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/30','v2.DUNFICGAIBQ7OY6YOHSWH5FWYZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/31','v2.LGHFTIKVL26EDY7T3WHHTSNBYJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/32','v2.UL4NXCNTRYZEDRWDOUXNYYZOD4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/33','v2.S4KQ5RS6HUD24EIA2O7S7ANMLT/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/34','v2.MKZECBQWBDQ62GJI4LTRQSLFRA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/35','v2.5FOKWXPYVHWSIRE4CK3DF5AVBC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/36','v2.YH4MYQEOEXUJG3FJ73AM2DIB4P/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/37','v2.TB5GGHNODT4V7U7F5FVTAWFY6W/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/38','v2.2DZEBFKWABM275WW3JRSX5A5W2/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/39','v2.FNKPRN6ZS27RTPXQZRSE7H3JDA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/4','v2.B3IXLDO3XQIZQ7K4AOO6QADMER/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/40','v2.F4BOUYZO55RSENKMMJJR7JKTV7/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/41','v2.HOQ4JRLH65G3VGGPCSP25MKQ2E/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/42','v2.XTNCSF5BMJS2UKIXU3N5MK3DTX/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/43','v2.MCYNJEF63F3DNRWDMUIKQEYDCD/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/44','v2.4WTXCY3WOCG4IHQBYLNYRXRDM5/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/45','v2.VSQ6TRSXRUN44UNMX6D7ZV7N66/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/46','v2.NLCO6HAYUZ27CUP7EQVGCL5VSN/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/47','v2.KVTNC35O2YW5NMI7FFPB4CJGJS/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/48','v2.XM6CPVJVF3NHFO4NWTBGFMUZFB/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/49','v2.JHKXYERCULGRPJJ5XHNMBFBLZC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/5','v2.PNXE7WOCU4CZ7TXGI7VOLN2HBJ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/50','v2.66RJO3VTYXM2Z5ZNRHWDT4O7V3/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/51','v2.QP5Q2NO3KBXI4WJDLTPM7O7ZU4/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/52','v2.QCKSQH52YBO76RHEJEV3CT4IZP/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/53','v2.G5DB53KT43FORKO6KG7JGO5VDI/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/54','v2.APHGNK3KG67PKX63PHLQPKN7N5/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/55','v2.QRKWB2ZCBBRJVB6KDRU5GJOCLW/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/56','v2.VGWZRMLH2MKPB7O2POK3BUICFC/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/57','v2.HHHHRGV36YDQIFG5AJCZXUGW7D/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/59','v2.QBB2OHO5HN2I6YLRIVIPMM3ULQ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/6','v2.X44AP4P453W62F6JQZAOKWVPUK/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/60','v2.AGBD6BHHUPKXGAPEX4B7X7JX4Y/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/61','v2.4EGT2AVIFPCJUTCZPWTGAPJIGT/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/62','v2.H3EAKVYTCB6Y3VGKGFG7367TTA/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/63','v2.2RKAZYKMQ6AZZNJGDA4ILIITGY/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/7','v2.BZRGVCU3NLI22GH4F5JU43DQGG/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/8','v2.VKO5TQIY4RE5F34HMXMRJ5ZH7Q/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000),
('~fleet/ping/9','v2.U3UUVRE2R2E2IFXMTGFRUNVCKZ/v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,2,1000000000000000,9000000000000000);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/counter','','',1,0,0,0,0),
('~fleet/ping','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/report','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/charge','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.4GUSMSJW6E4SKCM77DFW65W4DL+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739003772158,0),
('~fleet/counter','r','v2.ZXWZ2WIRX2N4ANN3KB7AHRQD3I+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739003772158,0),
('~fleet/ping','r','v2.HNLNCFQJY5G2PTZGB2EXBPRMV3+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739003772158,0),
('~fleet/order','r','v2.WKQDSGZFLYFP7WWVU6STXLVWL7+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739003772158,0),
('~fleet/report','r','v2.DLMT7SR7T4WBMO2ZSFAEFBY6LJ+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739003772158,0),
('~fleet/parcel','r','v2.XCPWQB3MJNIVBG6JF2K3HKTYEE+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739003772158,0),
('~fleet/charge','r','v2.7EHARH5LJBLJWGHXXAIIBUUVXK+a-7-8-2tbuwrfm7mozm~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',2,15000000,1798739003772158,0);

INSERT INTO quorate_cache VALUES
('~retention','job/report','keep 0 through 0 history 0 unrecorded false',4952338983872878,4952338983872878,0,0,1798738983872878),
('~retention','job/charge','keep 0 through 0 history 0 unrecorded false',4952338983880953,4952338983880953,0,0,1798738983880953),
('~retention','job/ping','keep 0 through 0 history 0 unrecorded true',4952338983942837,4952338983942837,0,0,1798738983942837),
('~retention','job/parcel','keep 0 through 0 history 0 unrecorded false',4952338983943785,4952338983943785,0,0,1798738983943785);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',48);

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
