-- Written at 2026-12-31T17:42:15Z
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
('done','order',2,'01a2cd31f94b539c7c73a1a0828f7773','01a2cd31f9446cf5cdd65d613275f3ba',1798738934084784,1798738934091075,'DONE',2,'["closed","",""]','{"id":"done","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["open","close"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.084323,"finished_at":1798738934.0910292}'),
('failed','order',2,'01a2cd31f95d949c84a9980fe37add26','01a2cd31f95d42eea7b140e8afcff430',1798738934109037,1798738934109539,'FAILED',2,'["failed","","","parcel lost"]','{"id":"failed","definition_id":"order","definition_fqn":null,"root_path":"","status":"FAILED","outcome":"failed","error":"parcel lost","active_path":null,"history":{},"context":{"Log":["open","lose"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.1089497,"finished_at":1798738934.1095116}'),
('timer','order',1,'01a2cd31f97bb5bcafdec498b0dea2eb','',1798738934139027,1798738934139027,'RUNNING',1,'','{"id":"timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["soon"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.1389277}'),
('far-timer','order',1,'01a2cd31f995f37e642463cd8e76cd8c','',1798738934165031,1798738934165031,'RUNNING',1,'','{"id":"far-timer","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["later"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.1648796}'),
('mail','order',3,'01a2cd31f99e162251a6537058295aa3','01a2cd31f99b5b386b05d88fd1ece44e',1798738934168552,1798738934174593,'DONE',3,'["closed","",""]','{"id":"mail","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"closed","error":null,"active_path":null,"history":{},"context":{"Log":["mail","mail","close"]},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.1684391,"finished_at":1798738934.1745467}'),
('parent','order',2,'01a2cd31f9a0a3ae58af2b3e131d7acd','01a2cd31f99f4c59cce03c77849da344',1798738934175613,1798738934175613,'RUNNING',2,'','{"id":"parent","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{"running_children":1,"awaits:parcel":true,"awaits:pallet":true},"context":{"Log":["ship","{\"parcel\":1}"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{"27c33e5973f200e721f879697c73993a":{"root_path":"parcel","finished":true,"outcome":"shipped","result":{"parcel":1},"submachine":true,"key":""},"dac9b3675ce3561625af4803af8acd6e":{"root_path":"pallet","finished":false,"outcome":null,"result":{},"submachine":true,"key":""}},"invoke_seq":{},"created_at":1798738934.17543}'),
('27c33e5973f200e721f879697c73993a','parcel',1,'01a2cd31f9a0c591870b2d21a7cfb0e6','',1798738934176380,1798738934176380,'DONE+',1,'["shipped","","parent"]','{"id":"27c33e5973f200e721f879697c73993a","definition_id":"parcel","definition_fqn":null,"root_path":"","status":"DONE","outcome":"shipped","error":null,"active_path":null,"history":{"parent_definition":"order","result":{"parcel":1}},"context":{"Log":null},"processed_events":0,"version":1,"priority":0,"parent_id":"parent","child_id":"27c33e5973f200e721f879697c73993a","deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.1761858,"finished_at":1798738934.1762629}'),
('retry','order',1,'01a2cd31f9b9e71fe9526bc7c88b74ad','',1798738934201645,1798738934201645,'RUNNING',1,'','{"id":"retry","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.201554}'),
('parked','order',1,'01a2cd31f9d6fc37eafda5b513b4f1be','',1798738934230984,1798738934230984,'RUNNING',1,'','{"id":"parked","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.2308836}'),
('halted','ledger',2,'01a2cd31f9f19fa08a6095bfbce682e5','01a2cd31f9f148bf92dd58138e505180',1798738934257054,1798738934257632,'SUSPENDED',2,'["","","","an event was parked: books differ"]','{"id":"halted","definition_id":"ledger","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":"an event was parked: books differ","active_path":null,"history":{"halted_by":"01a2cd31f9f040658b6f63c18587be1a"},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.25699}'),
('suspended','order',2,'01a2cd31fa4c3455cc51cdbadd308ee6','01a2cd31fa0f9f9a359f8802a7d8ca4c',1798738934287067,1798738934348655,'SUSPENDED',2,'','{"id":"suspended","definition_id":"order","definition_fqn":null,"root_path":"","status":"SUSPENDED","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.28697}'),
('cancelled','order',1,'01a2cd31fa32893b34639d5f69ae9476','',1798738934322412,1798738934322412,'RUNNING',1,'','{"id":"cancelled","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"Log":["open"]},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798738934.3222978}'),
('quorate/fleet','quorate/fleet',2,'01a2cd31fe6315e2f37cb49d96b69a12','01a2cd31fe63982075c75c6d6ca51d13',1798738935395587,1798738935395587,'PENDING',2,'','{"id":"quorate/fleet","definition_id":"quorate/fleet","definition_fqn":null,"root_path":"","status":"PENDING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"paused":["report"]},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{}}');

INSERT INTO trace VALUES
('cancelled',0,'{"at":"2026-12-31T17:42:14.322388827Z","handled":[{"kind":"open","key":"01a2cd31fa313da1f7b1be1f2f29e594","due":"2026-12-31T17:42:14.321833Z","began":"2026-12-31T17:42:14.322311363Z","took_ns":71706}],"status":"RUNNING"}',NULL),
('done',0,'{"at":"2026-12-31T17:42:14.084559163Z","handled":[{"kind":"open","key":"01a2cd31f88f387970a8e1ceea35aeca","due":"2026-12-31T17:42:13.903953Z","began":"2026-12-31T17:42:14.084360913Z","took_ns":186529}],"status":"RUNNING"}',NULL),
('done',1,'{"at":"2026-12-31T17:42:14.091050447Z","handled":[{"kind":"close","key":"01a2cd31f89468b27c38fe74c7fb7af7","due":"2026-12-31T17:42:13.908364Z","began":"2026-12-31T17:42:14.090988136Z","took_ns":56960,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('failed',0,'{"at":"2026-12-31T17:42:14.10901506Z","handled":[{"kind":"open","key":"01a2cd31f9532c59a5e79d135806810b","due":"2026-12-31T17:42:14.099651Z","began":"2026-12-31T17:42:14.10896305Z","took_ns":45510}],"status":"RUNNING"}',NULL),
('failed',1,'{"at":"2026-12-31T17:42:14.109526288Z","handled":[{"kind":"lose","key":"01a2cd31f95cd396ca1d247504138c70","due":"2026-12-31T17:42:14.108424Z","began":"2026-12-31T17:42:14.109479217Z","took_ns":43294}],"status":"FAILED","error":"parcel lost"}',NULL),
('far-timer',0,'{"at":"2026-12-31T17:42:14.165006145Z","handled":[{"kind":"later","key":"01a2cd31f9949a43ff2b9b8ba34c41a5","due":"2026-12-31T17:42:14.164285Z","began":"2026-12-31T17:42:14.164893514Z","took_ns":105760,"effects":[{"verb":"scheduled","name":"expire","due":"2126-12-07T17:42:14.164919862Z"}]}],"status":"RUNNING"}',NULL),
('mail',0,'{"at":"2026-12-31T17:42:14.168529609Z","handled":[{"kind":"mail","key":"01a2cd31f99519305611a152d2b5a049","due":"2026-12-31T17:42:14.165785Z","began":"2026-12-31T17:42:14.168455665Z","took_ns":68270,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',1,'{"at":"2026-12-31T17:42:14.17125719Z","handled":[{"kind":"mail","key":"01a2cd31f99849417c817646a8b03df3","due":"2026-12-31T17:42:14.168186Z","began":"2026-12-31T17:42:14.171161405Z","took_ns":90641,"effects":[{"verb":"published","name":"mail"}]}],"status":"RUNNING"}',NULL),
('mail',2,'{"at":"2026-12-31T17:42:14.174566825Z","handled":[{"kind":"close","key":"01a2cd31f99b4acb66fa288953558869","due":"2026-12-31T17:42:14.171085Z","began":"2026-12-31T17:42:14.174505371Z","took_ns":56152,"effects":[{"verb":"stopped","name":"expire"}]}],"status":"DONE"}',NULL),
('parent',0,'{"at":"2026-12-31T17:42:14.175593833Z","handled":[{"kind":"ship","key":"01a2cd31f99f59ade816a86bc4c40616","due":"2026-12-31T17:42:14.175075Z","began":"2026-12-31T17:42:14.175439504Z","took_ns":136140,"effects":[{"verb":"spawned","definition":"parcel","id":"27c33e5973f200e721f879697c73993a"},{"verb":"spawned","definition":"pallet","id":"dac9b3675ce3561625af4803af8acd6e"}]}],"status":"RUNNING"}',NULL),
('parent',1,'{"at":"2026-12-31T17:42:14.176867272Z","handled":[{"kind":"child:parcel","key":"625fdcd029d114fcc95718ebf01a0566","due":"2026-12-31T17:42:14.176271Z","began":"2026-12-31T17:42:14.176740465Z","took_ns":111924}],"status":"RUNNING"}',NULL),
('parked',0,'{"at":"2026-12-31T17:42:14.230963487Z","handled":[{"kind":"open","key":"01a2cd31f9d60301f94d2a07efc8f5bd","due":"2026-12-31T17:42:14.230251Z","began":"2026-12-31T17:42:14.230897497Z","took_ns":58854}],"status":"RUNNING"}',NULL),
('parked',1,'{"at":"2026-12-31T17:42:14.231583001Z","handled":[],"status":"RUNNING","parked":{"kind":"refund","key":"01a2cd31f9d62340be701736d45876ee","failed":1,"error":"bank refuses","due":"2026-12-31T17:42:14.230562Z"}}','442268aca56bbc6129fbdb15777a46c7'),
('retry',0,'{"at":"2026-12-31T17:42:14.201616641Z","handled":[{"kind":"open","key":"01a2cd31f9b841e27161a41b31e1a37b","due":"2026-12-31T17:42:14.200797Z","began":"2026-12-31T17:42:14.201569254Z","took_ns":41472}],"status":"RUNNING"}',NULL),
('suspended',0,'{"at":"2026-12-31T17:42:14.287044773Z","handled":[{"kind":"open","key":"01a2cd31fa0e5116c17b526bcf73d1af","due":"2026-12-31T17:42:14.28653Z","began":"2026-12-31T17:42:14.286998521Z","took_ns":40792}],"status":"RUNNING"}',NULL),
('timer',0,'{"at":"2026-12-31T17:42:14.139002072Z","handled":[{"kind":"soon","key":"01a2cd31f97a1476c22e7da5818c0e5d","due":"2026-12-31T17:42:14.138364Z","began":"2026-12-31T17:42:14.138941181Z","took_ns":55922,"effects":[{"verb":"scheduled","name":"expire","due":"2026-12-31T17:43:14.138968017Z"}]}],"status":"RUNNING"}',NULL);

INSERT INTO quorate_inbox VALUES
(6,'order','timer',494660523810,1798738994139,'expire','{"id":"d38de5aa318cb5dfeed97ff9c39a4150","kind":"timer:expire","created_time":"2026-12-31T17:42:14.138970004Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'order','far-timer',494660523814,4952338934165,'expire','{"id":"10b04e0c410370d6787f091fffe72ae2","kind":"timer:expire","created_time":"2026-12-31T17:42:14.164969261Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(10,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"c84377ef0a4d3c09816fce10f7bf4965","kind":"mail","created_time":"2026-12-31T17:42:14.168493454Z","received_time":null,"data":{"Log":["mail"]}}',1,1798738939291,0,'mail server down',0,0,0,0,0,'',300,'',0),
(12,'publisher:mail','mail',1029580924974,0,NULL,'{"id":"e2f1b761db45cde8a0cd9a5fcb447470","kind":"mail","created_time":"2026-12-31T17:42:14.171222997Z","received_time":null,"data":{"Log":["mail","mail"]}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(16,'pallet','dac9b3675ce3561625af4803af8acd6e',514012027703,0,NULL,'{"id":"dac9b3675ce3561625af4803af8acd6e","kind":"start","created_time":"2026-12-31T17:42:14.175537054Z","received_time":null,"data":{},"meta":{"parent":{"Definition":"order","ID":"parent"}}}',0,0,0,'running since 2026-12-31T17:42:14Z in process 20396 on vm,until=2026-12-31T17:44:15Z',0,0,0,0,0,'',0,'',0),
(19,'order','retry',494660523833,0,NULL,'{"id":"01a2cd31f9b9ee904fb83618f2d235fb","kind":"charge","created_time":"2026-12-31T17:42:14.201091185Z","received_time":null,"data":{}}',1,1798738943373,0,'bank busy',0,0,0,0,0,'',25,'',0),
(20,'order','retry',494660523833,0,NULL,'{"id":"01a2cd31f9b917bf2d666bfc7409f5b7","kind":"close","created_time":"2026-12-31T17:42:14.201229441Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(22,'order','parked',494660523792,0,NULL,'{"id":"01a2cd31f9d62340be701736d45876ee","kind":"refund","created_time":"2026-12-31T17:42:14.230562052Z","received_time":null,"data":{}}',1,0,1,'bank refuses',0,0,0,0,0,'',25,'',1798738934232),
(24,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2cd31f9f040658b6f63c18587be1a","kind":"audit","created_time":"2026-12-31T17:42:14.256423393Z","received_time":null,"data":{}}',1,0,1,'books differ',0,0,0,0,0,'',25,'',1798738934264),
(25,'ledger','halted',1024284462091,0,NULL,'{"id":"01a2cd31f9f07df3dde0a934e54dcce4","kind":"close","created_time":"2026-12-31T17:42:14.256581767Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(29,'order','suspended',494660523810,0,NULL,'{"id":"01a2cd31fa4e530b87b646a08f14a8aa","kind":"close","created_time":"2026-12-31T17:42:14.35052535Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(30,'order','working',494660523816,0,NULL,'{"id":"01a2cd31fa5c53296177659e540b6374","kind":"work","created_time":"2026-12-31T17:42:14.364648521Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-31T17:42:14Z in process 20396 on vm,until=2026-12-31T17:44:15Z',0,0,0,0,0,'',0,'',0),
(31,'order','working',494660523816,0,NULL,'{"id":"01a2cd31fa5cd45700af89bd68a5cca7","kind":"close","created_time":"2026-12-31T17:42:14.364844984Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(32,'order','delayed',494660523801,1798738994365,NULL,'{"id":"01a2cd31fa5ce8762601c5ac8ddd75c5","kind":"close","created_time":"2026-12-31T17:42:14.364965951Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(33,'order','cancelled',494660523804,0,NULL,'{"id":"01a2cd31fa7a651de6a7827d4d8d4373","kind":"work","created_time":"2026-12-31T17:42:14.394059648Z","received_time":null,"data":{}}',0,0,0,'running since 2026-12-31T17:42:14Z in process 20396 on vm,until=2026-12-31T17:44:15Z',0,0,0,0,0,'',0,'',0),
(34,'order','cancelled',494660523804,1,NULL,'{"id":"01a2cd31fe62fa7e1ef9867661c33db5","kind":"fleet:cancel","created_time":"2026-12-31T17:42:15.394477004Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_labels VALUES
('halted','.error','an event was parked: books differ'),
('failed','.error','parcel lost'),
('27c33e5973f200e721f879697c73993a','.parent','parent'),
('cancelled','customer','ann'),
('done','customer','ann'),
('failed','customer','ann'),
('halted','customer','ann'),
('parked','customer','ann'),
('retry','customer','ann'),
('suspended','customer','ann');

INSERT INTO quorate_sent VALUES
('~00016654/40aa95b2e7c213f183952c9e493f520c'),
('~00016655/40aa95b2e7c213f183952c9e493f520c'),
('~00016655/@16d79713fa05466859e2d81f/40aa95b2e7c213f183952c9e493f520c');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,2,0,0),
('~fleet/order/30','v2.HADFLYFTN67UFVYGO7WO4BIKJW/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738948971277),
('~fleet/order/13','v2.AMRAN3KGQZCDNX56DCUCCN4MFA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738948971546),
('~fleet/order/11','v2.ENRXDZDPJF5PN6US7KSZFF7TIJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738948971677),
('~fleet/order/48','v2.HUEH3GUYLXA5ZLENJQZPZB2TVA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738948971846),
('~fleet/order/25','v2.WFXX7YEX3QAQCPHVONTN2D5V27/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738948971961),
('~fleet/order/18','v2.VZOJPKCZ54RUU6ZJZN6VC6SQ5P/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949006271),
('~fleet/order/37','v2.QMXRJKLUAQZS4OL3BFURWDP2BO/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949006644),
('~fleet/order/46','v2.OLEHCY3NUR62TLQ7HH4PVKTYWX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949006825),
('~fleet/order/32','v2.E7DYEYMZ2YFH4C6MEFIS5UJF3A/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949006982),
('~fleet/order/47','v2.QHFUVP5HZV3DLH4SIY2VQH47ZF/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949007195),
('~fleet/order/9','v2.UQCTQBUBQH3SOVTYNY62AROUNL/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949007373),
('~fleet/order/34','v2.3DCO6SPX4S5VX72KOLC65YF4ZD/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949007483),
('~fleet/order/35','v2.GMSLMBA75U3OT7O3RZLTKCKUDV/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031656),
('~fleet/order/0','v2.FEEJ4BVAYCJXGPRYKTAGDQ5VUH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/1','v2.M4PZ6ENVLJ42256AGS5KY37BLX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/10','v2.CIOR2IHEFB32AMUFDUH6K6R4AP/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/12','v2.U4ARAZSTFVZJEPO6KMHPOJ2SIM/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/14','v2.6JU6FZ7CNC5PAWU4B63AJDLNHV/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/15','v2.R2VREVV2FE7NJNL5NA4FI7XD7P/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/16','v2.4OQE4GHE6YTT6RESHNWMPHUJVC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/17','v2.VR7EQTHP7V6KOPGGKKWGT2FKXA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/19','v2.NGBICGJFOH3X5NKGRJ7DCVFT7E/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/2','v2.I3C6GEOEJMQPPA3RO2NT23XCP3/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/20','v2.SQ2W2QJIOETVSFK7OJQHT72CAU/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/21','v2.BJNVANGC3BYS4NYOBINVKUURFZ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/22','v2.XXIY25U6UKD4JJGSOPOUXIABSG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/23','v2.LREYFIZCZG725GAJSORINI75R4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/24','v2.C3LDV3AP65WFRFSNQOVSYS2N74/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/26','v2.FB7AV76HULHCO3IV2A4HS65ANZ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/27','v2.GKNW55N76APQ62HAJMS5M347HZ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/28','v2.7F3BSL6FYGZUCRIBWR6QMNTNBI/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/29','v2.5VV3N3VBPP3XTTW7GQRCLFHNCG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/3','v2.6P72UWNXLRWMDPQV6MCO6IQAUO/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/31','v2.NEOX4BC6DZGASKHZPSWP37IVXB/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/33','v2.D5XAQJ7YRFW32RRB25GK2LI7L2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/36','v2.MVM632QW7OEPL7BIPE5KRM4ECA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/38','v2.AUVJQXPR76OADKRZTRQQYFKC7M/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/39','v2.OKFX3YZLE4KYX6VCQW5B3QTSHZ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/4','v2.FJ2BVNKWPAVOEKT25LK5XJYAXY/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/40','v2.N46XEZQ4FFZGJP2FHV57CPIRH5/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/41','v2.GUXM5VDARL2WYTAHTJES6PXPPL/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/42','v2.6YG72GOBTYXDLWFVGJYYMR6FFB/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/43','v2.KK4QL7QX323FJBYPSDRYCT53KS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/44','v2.2H3G2VMN7UBTKVW4EVQYAHGJ3D/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/45','v2.OK5RI25B2ORW2I4ZVUTF4HFDTW/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/49','v2.NAGK4QMY6MOYR3P3MYX6NHJHYQ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/5','v2.SZNM4WRQFKLWTM2HBSJYGSXRP7/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/50','v2.AENBYR45K22SSACHVACAREVS2G/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/51','v2.KEXA2JTNW3MNLM4GNNDZ7DPLMJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/52','v2.NVFOYBZM4UEV6U4PQSBSXQALFS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/53','v2.2M6IL7PUR62PRLRDYWNHLAJVM5/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/54','v2.NOANWR72DQGCYDKTJKLSZL6FV4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/55','v2.LN64OYW3ZWZS62LF6WDWFXABXB/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/56','v2.IPSRR22ATDQWBWNEZI776MZ4VZ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/57','v2.VHO34YRHKC43H3FA4CLKAFSKNS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/58','v2.G3GFFNQLCVNJSLRR44HY6KSFGB/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/59','v2.I4Z6BMXA5AEQJXCNNJY4KR6JZL/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/6','v2.H27X32SYIOU357PPVQDI3RYQHY/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/60','v2.WX54LD7AXVV4MZKNMCR2QFWYTZ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/61','v2.52M576Q5YCCWRRT4BE2QVHNTBD/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/62','v2.NMJQMZ6ZQSHAZPZP4BMQEJLUDK/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/63','v2.VGO3PNWFAIMAL77CZC3MDMMGOQ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/7','v2.KF7VXHLBCEIBF56CGY2YTNZ6MH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/order/8','v2.SUPSRLCVESXNMWFECQ4OBYTTLR/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949031872),
('~fleet/ledger/60','v2.CC7GASBMTOXR7RKGW4FK273EPG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949053230),
('~fleet/parcel/45','v2.NWWMHQ56YBJFTE3LJLWZELCSQU/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949053230),
('~fleet/publisher:mail/21','v2.RDC3YTKQRQMB2W4IHAIEKR743K/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949053230),
('~fleet/ledger/13','v2.CEAY6ZOCYTEPJKFF4FJY4U3PO3/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/15','v2.XJ2CIQEYSDUD6XDBAOS26DVTDT/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/19','v2.YMRNAE7KI4IBXLDC65UMZQ2DSM/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/2','v2.NNIHH6TQXR3XRX5GC5YQATGU4U/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/21','v2.DUDFISR2G3WRKPD7T2AT6K4PTI/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/25','v2.K43AVD5SWTCQIRXUXX5MOABOTI/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/28','v2.B4NM4L5LL4FGIA3ZZZMV52FRY2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/30','v2.XFXCI6G3P4GKYUPHZ2GMTOYFFE/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/31','v2.7DZCM2G2C7OSUEBRT6ZKC6IKXM/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/32','v2.N5YIPUBJ2KPYDBKZ2KW44P2JGN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/44','v2.522XK34NTHDDMPPBBOH5IQSBXL/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/47','v2.7TT44MVSZIAJK4RY7W5T76U72I/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/50','v2.GHVVH3LLGKY6YQCJZG522F75ZH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/53','v2.W2VJ445P5MW4X4VMDR4OULORY3/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/54','v2.3GJO3N3XFXV5FJFTZD4DUPJQ7Y/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/57','v2.AQ236IWE2TA2GRWK363JQFIZWX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/59','v2.2KSW7EI6S4A2RQEVHVV47C6W4R/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/6','v2.P36CGBKXBAP3GK4RZ5HADQFYIF/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/61','v2.H5L3IEXASUGS36N3CYYFWID6HS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/8','v2.35HP33NTGIWKKJF5OYIA7BZEQ3/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/pallet/46','v2.23OMUXAZFR5LN3VCWZXZ2UF5DL/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/0','v2.5PO557RNXAAZG6N3BAMZQICK7M/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/1','v2.XLDQID2SQ2LF34VVFUHFUVQRPX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/10','v2.LOIHHU73J5K3GKNHJT3G2AWHRU/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/11','v2.MGECUALPPTORTJJP6HWBVZJ3AS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/12','v2.DXAOA72F6NUGQJYSA37FFTLE6S/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/13','v2.IUNRLM7GQUSNCKA5AX2Q6OWRY4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/14','v2.BE73ZEHDUNGFUVD47LEUZFFD4J/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/15','v2.GIS4L7YZOUUIPA54R3AWYRJE5P/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/16','v2.X4P42NO7LZDTAXVHUWGZLHJ4WB/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/17','v2.7DKCM54UU252GZSFD45476FZCK/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/18','v2.PLD75XQL7Y6YMG4D64CNIY3LMG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/19','v2.PRYKFXQ7CZUOKBOBPV5DQWOWCC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/2','v2.6DJEN7UYA7XXOBUDC5THDLE2JJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/20','v2.7TWFWFKUX7LTJCODPTNDCNV4ZN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/21','v2.73MFPQFTY5LBXIILL6ROJBEGMC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/22','v2.FPW5JEGKKJSWJ5SHOJHMIDQN4N/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/23','v2.M5VO4MLVSUM37M573LXTFVGZ3B/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/24','v2.JQPP5TGAKWCNHCGHXOQ6DGFIVR/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/25','v2.SKPRZGB4A3TL4UQGVIYIADWEUG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/26','v2.F6OQBEZAJXZGGITJZ4P2QEFUVC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/27','v2.E3L4U3D2YOECD67GMIQ44JWTUA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/28','v2.GC74JZZWMIJYL3ITZT5IT2JYNO/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/29','v2.JSABMACPCLOVRH4PJUAQ7KQ36I/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/3','v2.QKBLHVFPDRP7KHBQMOPIHQLTSI/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/30','v2.4QJSV4CULY6NE3RND7QWWUTIUE/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/31','v2.MANSVPORZNVRSA6MDYBYG5CXV6/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/32','v2.KLYHZ7TQBGXHGHVI6SMSW64E7C/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/33','v2.V5QVTCLOTP2GXYY7DHEXXOA6ZQ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/34','v2.SNFWJHMPSHFVXJVF6Q5OQ2L76U/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/35','v2.HEORGXXZFVVOSYYU6FN52TZHMT/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/36','v2.ZSAZCJTP42BJSSZXQCKLEK7Q72/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/37','v2.TRPYFRQGNF56OLREMJXSTVIVAF/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/38','v2.6HL57X72UKILD5IDXX6VEVETX2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/39','v2.YLMFJQN6BZUU6ZH7ZQ5OHCX3YG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/4','v2.SEPWQJL27JRIK3MTXKNYYHU42T/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/40','v2.2DNZKKUZVWPFJMSA2VPZ74VEET/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/41','v2.OTK3NDOSA35FTXJIPK7YFKI2HZ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/42','v2.QZG3LBULMPY46VJUQKKAKHAUZC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/43','v2.SUSAOUDWZDBA7ZVRS4XKIIY6CG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/44','v2.MOC6IBKKOQUYP3FOTCD3TFZWHJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/46','v2.TXQ4EFQCEXPDUN2FQCNYA24MBH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/47','v2.METYI7DBXY3WVENRRVOYJDLYX2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/48','v2.JMSNNIC3LJTUIKUIGVQIBKEBGC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/49','v2.VMGZPY4277D5OPDTADTQUYZ77O/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/5','v2.L3WBDHWKY7TRJFFHXMCA3VJ32G/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/50','v2.UWPIYCMCODVLT7YXWHFZFS3GVO/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/51','v2.Y2QBKUSB2YFFX6JUWNCJ7YX4A2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/52','v2.XMCI7LE4MMYCJNQDWH7LQLLCJB/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/53','v2.7B4WXGO5JN5NHEHUZOVEFHXCL5/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/54','v2.OG5OE5IUBI6R5VW56P5MBJRJ4Z/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/55','v2.HB72TUHKYB7P5TKGJHOUYNPYTN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/56','v2.HCIIGSOAA7UAVZEXZPEMDPHE22/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/57','v2.RPWPRYJT7DI3XIFMQSFZGYWZ6B/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/58','v2.C2JE6RAVRDHXNX5YXX64T3N6BW/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/59','v2.Q3DE4J3WLX5HLHN4ZIH5XKNUIX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/6','v2.KFA7F4F3QHCD6CPOU3OKRSBZFW/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/60','v2.544ZXMTARIKPPEHS6FQYW72FZS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/61','v2.3ELJGWNLQYLC27ECP62DG2EBHO/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/62','v2.MLBQERSAEHW2R4YXJXJJUCYUNP/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/63','v2.VVVJV4GJQZNJRSLFSXGHLJOMJT/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/7','v2.KU4Z47LHPG32QH7UPSLFGFG5AY/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/8','v2.HSFGSC6JHYI2HPNGB46JQDWOJT/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/parcel/9','v2.5EI6426V6V4KFW3MAHYI7SZGAS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949059513),
('~fleet/ledger/16','v2.OJYTMZ3TRT3VJEHMDCRW4UUZIE/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949061491),
('~fleet/ledger/48','v2.JDNGAYQFOKMXXNAIBPKRPF727L/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949061749),
('~fleet/pallet/8','v2.3NYOZOKL3NQKFKZVUDVVNUYLFB/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949063855),
('~fleet/ledger/58','v2.63NEIY4CEHOX4L2LREML24LREO/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949064276),
('~fleet/ledger/36','v2.RIMCXW5YIWYU6JVDSUAF3EG44D/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949064557),
('~fleet/ledger/24','v2.3R6BUXFNKAFOT6GIJONXQIZGNA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949064749),
('~fleet/ledger/0','v2.EOI7IGJ7NAFPX3VLBCO3TTAEE5/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/1','v2.VKZWCRMSRGVHE6ZESUJTTNL6HX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/10','v2.X5HVQVVRBNSNZY2YEJ3HE6FV6C/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/11','v2.5ZBMDNB4UGVMSUUOHGBE66W3WR/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/12','v2.74DFVQOMDGQWMLBRV6BSYFSSZF/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/14','v2.JS43U7UH3RCQD7TF7VMX7BAZ33/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/17','v2.WIEVAKSBOVJV6VNSQUFZVU6ECX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/18','v2.QZ2AGKBJWC6B7E7NRZU5GGYSXA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/20','v2.AMRTI6VK6USOCAGUEVMO3EESYC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/22','v2.ODOTXOUDYX3RDSH32OFB7FXXZC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/23','v2.ETHKWUEMO6PVDCOXKQJ3JKE3UH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/26','v2.VHD4NGIDSEHDGG26CO7M4ME63Z/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/27','v2.FX6DSTV3SZNKF4CCXM25KQVR4E/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/29','v2.PFH22DT7UUK4PFLKQUX673AYLJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/3','v2.4RGG4RVMQ6HTSFR5TNTG5FSJER/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/33','v2.ZJFQDIBEHDLUKW6UZ5RWTTS2SH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/34','v2.JXGESHDONQTDXVL6VEH3QD7GZR/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/35','v2.EI5DFIQV6SUT32PZN5NIAWW5A4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/37','v2.HPYVJ5UY5Z2NOA3PR4LBNY3VYU/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/38','v2.FKJ5DCW7G4BWPWHC4SYLLKJVFE/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/39','v2.5CL7HCHJPLBXIM3LG33ABC4MNC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/4','v2.3CA7BN7NMPVI57KAPHYJ56UBML/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/40','v2.KQTPEGLL23T2SYO62QU3DN6WX5/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/41','v2.KLDM6RCXQ7FJF3XG2OPP4JGJYI/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/42','v2.YCIXPWK3KGXOVVTSETKMZWINVI/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/43','v2.XFN5GH2M54EMZ4DQMNRTXALTMC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/45','v2.2Y5KIB2445GS7QVH3ZULMRU6QA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/46','v2.4BYDR32HCVT4ONFDIVJQJAIIYM/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/49','v2.BHW4GYPW322GRVGQ6GTEWLCJZF/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/5','v2.L77QLOWEDTKEWVTQQ5ZUAKN4S6/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/51','v2.GFPB4TYOSOGOJCNLUZZ52TYKU3/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/52','v2.ZUZTMJQ35H7H6MSMDXDNLJBRIX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/55','v2.SLQ2ZNTCLKUTFOTHWG2EXPWNE2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/56','v2.4HV2AMEE4OFERE6Z3D64JTXCMA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/62','v2.YLBLMBMHCHKFSDP3ZSBLBDK2HB/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/63','v2.DLHYFTACH37LYIXXVIELZTAF5Q/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/7','v2.5YRUL5AD45LYM2RS5J72HITRL2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/ledger/9','v2.AXL2NT3TXY2AYD5FM7HZIF67BK/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/10','v2.U27JP5U7LVG5EPLO5LXY3IHCVM/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/12','v2.2MIGIVH4FTJKD23PDYGMJD5BQ4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/13','v2.ZGYW7OXSDXWSPTWOWRNYIZBID7/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/14','v2.2KVW6MOAHIKDO6LTVVJR4CSNHR/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/2','v2.MJVHEWWE7FKPDVZZNLEEHXS2N3/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/20','v2.JBURLJB7KYPDMVX25YYLYOOW6F/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/22','v2.RGICMIRTAXULQYJQDOCWHKQHTX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/26','v2.BWOZGBUSVAFAQDJC6IEHBLBMR7/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/28','v2.VW7IC7MKZM4TFR6N5BGPC3XT5K/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/31','v2.IJFMGLOQQ2EWIVI7H4HMBJVKM4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/34','v2.ZW267QZZZXTKYFZ5XXKIPGKDRN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/36','v2.LEOXE667VQF5CNHSMMMYZXKWTS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/51','v2.WVMRGGOBMB36FOFILZBS7E346B/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/56','v2.NMIGTH5XOXQE7YPJG2YJLCGGME/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/6','v2.43ETG7SQ37GVAZJXNTV264HQ5F/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/0','v2.FUDDOEE635VGTRWKPS5IQKYXAW/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/1','v2.RY77I35HX5T4WHJKNUFNPCKC33/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/11','v2.K7C57AT25QOKL27FQ5VUT3LDUW/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/12','v2.2BE5OOBG62I2HDLJ22C2K3KZGU/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/13','v2.2R3W2TMSB5CWRJPOLZLK4GAGYV/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/15','v2.PKKGIDXE3BS332L6XNOMMCSPY7/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/19','v2.7ZHVRJIXMZYT2RPNBHFIM2QA2X/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/22','v2.3EYFNJ2WQP4WYMOZRNWM2MVAMJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/23','v2.CD4NMUN2B5EGZZECAI4FKD64ML/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/25','v2.J4LWDNALUUFNI5CELMS4AH5P3L/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/26','v2.QCGKE5JKC6JVYXVQZ7UHI74K4M/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/28','v2.WVKDVJJMT4GIS5ZLOOFGH5CYYN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/29','v2.U7Z2HLD3TSZPOGPUVEKSQO6AFM/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/31','v2.DWVE7ERXSBKVOW24YQSK6MSTL4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/33','v2.Z4VHDVQO3N2IVMRNBG3GWLUMEN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/35','v2.KT4Z5DXGBQXT7LQDFE5Z2Y573L/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/36','v2.QF2A7WH2DOZ5GRHPKAMRFRFQRI/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/37','v2.DTUA6GK6VPHDHZ3FKBCIFYJXIP/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/40','v2.F6IVAFJA3A4NBMJORKEZ6P2H5N/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/41','v2.NSUO3X42COXE3QZV7STMNWFWU2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/42','v2.ZRGP6Q2QX55XNGDCRNYZP2IFA3/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/43','v2.D36WMTYZVV4UIBZII6IALNU4P3/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/46','v2.RPPR7P6RK2JEW62HY7ATHPKV5D/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/47','v2.5ODOZEVKGLJPCAMJBWGMQP3JIV/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/51','v2.CN4B5NSOYHUU2LPWNKK4B5WGLP/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/53','v2.33MFJ32AEWXYLZEEVF74FXSN5Y/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/55','v2.XDJY7OV3QGAEVMEYTUWX6LSVKM/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/58','v2.YLQSJGNKGU2C7GMEQCQL77STBR/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/59','v2.VHRA7XZVWSEOSD3NHD7XUMRCB6/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/6','v2.545T2NMFNRTLMHI7KP7SICGJWG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/publisher:mail/61','v2.TY7IQ6UAKEUDZ6A2A4MGCPLO5E/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949067878),
('~fleet/pallet/1','v2.43XOBB7RIBRBWYME324BFZTCGA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/11','v2.WTAGCHFSZ4CXLLJANGRBSNIDB3/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/15','v2.3HX47LXUP6TZPZ4KNXL4BBNEFA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/16','v2.MDGXBQWT32K6WGV33EVMP2TXUL/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/21','v2.N4GGSC25FOOGFT7NPM3TVZZJH7/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/23','v2.XF6YSQSCI2PPQYEOPXMLKHILR5/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/27','v2.UXPH23UUFAQUQ5LUH4ZH76UQO4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/3','v2.GIUC6XQV7NQQ6DJZRG73VD44W5/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/33','v2.PXF6GFPHQCJZFBL7LHPSXS4QS5/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/37','v2.CR2L6FE4GOIVGS647IR7T2ETPZ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/39','v2.J5WSFTGRXFWDCHQB6DLZFXGFOT/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/4','v2.KWXRRUJESRHO5QDBGNHYIOFY45/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/43','v2.VE732P2NCUFII36U7ZGCNKQFML/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/44','v2.OXNFUFACTIQJ5GYH3KKEO6KFHN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/45','v2.KVBBG34QX7L5UOXILFDGLOGNKR/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/5','v2.CZH2LO2O6B3ZJR7B3XOZZ24WRI/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/52','v2.SKQZRTIWWX7R2IYXG3IYB3FWD2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/53','v2.JSQ6D6RNY4IISCUBXJGJ43TUKP/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/54','v2.37NN6V5DMXT63PKQ6F6SKT43DO/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/55','v2.S7R2V53STFC5SMHMVPU4QUAU7M/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/57','v2.DWMHOR5YWTBW5KQST2P3N54MSA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/58','v2.J2QXUGPSJV5OWZXOWDLNJ4TMCJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/59','v2.SXKPDFAMGALJKKDS6STHGDUKD4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/61','v2.33MCIQXNBZTBUPZQUW36UJL6FY/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/63','v2.AK47SUMRYM5GHKDG3BSJDT3XIO/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/7','v2.YRWD2NHL33ZLIJXU7QBJYRYBIU/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/pallet/9','v2.EQJCMQVEUKOKS6DJG2QPDIU6C7/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949073039),
('~fleet/publisher:mail/60','v2.R244I2IU6NRG4V4GNAS7ZQL5PT/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949077765),
('~fleet/pallet/17','v2.BJ5DWY4X56SKCPDTUHH6HKYO2K/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/19','v2.JKH5LRB6MSI54LBS3OU2VOCSVU/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/24','v2.H2APQXIDPGVHX3YBGBBNW6FSMN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/25','v2.B6QD72E5FMSWCMA66KTDEAS3BE/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/29','v2.HOOWAMXBUFC2MGNTLW77JPOHUX/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/30','v2.2ZZDTZJP4JZ5DPOCEJITVVJKRG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/32','v2.QIIUVFB2AE3F2OSWRC5ZJCZAML/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/35','v2.6PYJWEY7RTSWHDWPJIHXNYEQW7/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/38','v2.TE2XYMBO63LLHJYEIFT4TSLIEH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/40','v2.PAVXGDDRHXMG5URUYIWWDXMCLJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/41','v2.W4QOP4YKA4W2UHQFCJKVEMDXEH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/42','v2.VWXS5JMC3ECLAMCAUVVTEOZTJS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/47','v2.BDOUMZVJ7IDC56TF6DTYXAJJZ4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/48','v2.EEDGQEBDGQJ3JLL7OYM4EGODBZ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/49','v2.UA2WCPVNMKJIETAJH25Z6DBTQJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/50','v2.F2N6QUISX2E6MKTP2ZOQ44LKU6/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/60','v2.S5TN5UUCZMKZYVB6MVWU5GPMVA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/62','v2.HZB3T3JCZJNQIPBYWM4X7CO3J2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/10','v2.EMDOX5TPZVSIRKZAHOP7O2MJLG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/14','v2.RJJRD62HNCQJQFMBWGDGSCGI7P/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/16','v2.5TYPD7MGQ5KSGUV6IYCQHLNHLS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/17','v2.OWZP4NMJ2VMDWH7MA7TL3SMBD4/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/18','v2.GDE2OWKRKJTDH26YF66WSRHSFN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/2','v2.O3AIGZSFDRZKSYFTTRLBXUK65C/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/20','v2.KNRTCOMOXS4O4NZ3UNJ775VC4N/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/24','v2.DP3PZI3THSY2JWP353O3KOR27J/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/27','v2.ITBUNBA3IELBQOLB2R5BRSEWGJ/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/3','v2.3JUVYLAALU3P4X2XH5L5L3LRHT/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/30','v2.D5EIJNTFKLKCUMQHF4SIVN2A6G/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/32','v2.D2SV4TUT2QIICYTUHQ35GLN3NS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/34','v2.ZRSTMH7E52UNVUCQD5UEKZTOAK/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/38','v2.EHI2IUOLF3UOUHXOCU47EE6SWH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/39','v2.UJRST44XWHXDUGRC5QYQYG7HG6/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/4','v2.245RZROVQEOHOKSAFU6XHO43MY/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/44','v2.7GT5PFFVSHTH2DZOVJITXIKG6G/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/45','v2.EDT5LN2TO5ASQ233H3AFDWPQV2/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/48','v2.HUDAVDJOFGN43B2DVQLM7OD2RY/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/49','v2.ALLXYIZIM7IAAVUHZUSGVUAI7S/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/5','v2.WPAT3LWQDSU5GHBB2ZDK5CFVDD/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/50','v2.5SWPGGJX6CYJT323MMRCJ5Z6DA/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/52','v2.3H72DVQFV7XQAH3HF5YTLMERNO/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/54','v2.OZS67HCF7SZ2VOBQX4ELIGH5QC/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/56','v2.VAOYMYN4THIS4UT4JKWABHB5AN/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/57','v2.3ZOX57JNDXYZNQP3AUZ2ZNPRDL/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/62','v2.LOR5EZ7HHASW6D7PFAQTEMGERL/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/63','v2.CQY5DBRSFZ445HWQWEAPWK7X4X/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/7','v2.35PAECAOG2YRNH4AEM3QS5ARXH/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/8','v2.UDXNN23FZZHPS4MVENE4THT57C/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/publisher:mail/9','v2.TJ6J2ODFGQJMFJOX2LS2UWUBRS/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949078010),
('~fleet/pallet/0','v2.YYOFKFMO5WAS5EJLUSSEMYOJ4K/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949082011),
('~fleet/pallet/18','v2.HKQWMJKTWZ7XMTPXDVVPIB5MBG/v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507','',1,1,15000000,1798738949082297);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/ledger','','',1,0,0,0,0),
('~fleet/pallet','','',1,0,0,0,0),
('~fleet/parcel','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','r','v2.WVNFC7GR43B2Y3I5H4KM7ZH3BT+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738948951504,0),
('~fleet/order','r','v2.FJ53W2SRPIUXCPUYXQKWUNA44O+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738948955257,0),
('~fleet/ledger','r','v2.Q3KSPIE6PHHLMHALJBIHL4SGZH+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738948958310,0),
('~fleet/pallet','r','v2.Y2XSCUFRZG66GPV7YTHC273JLZ+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738948958310,0),
('~fleet/parcel','r','v2.BHCMGOFCZEDTRTKIKRIVHO3UDK+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738948958310,0),
('~fleet/publisher:mail','r','v2.LPCPAVQN2QNY2NJ5YL6D7KNSD3+a-7-8-3j1pzsxmpg8q5~vm:20396@96a227dfd86f24d8-ed3dfdeb4b84.20396.61507',1,15000000,1798738948958310,0);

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
