-- Written at 2026-12-29T12:14:36Z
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
('open','order',1,'01a2c1b94abae21885c1eca4083ada57','',1798546475706092,1798546475706092,'RUNNING',1,'','{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546475.7060232}'),
('paying','order',1,'01a2c1b94abafe6a5bc8686f24ad3cf7','',1798546475706247,1798546475706247,'RUNNING',1,'','{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546475.7062047}'),
('unmailed','order',2,'01a2c1b94ac8a752c40179b4d1a9c235','01a2c1b94abad54f64dd6f9cb7885bc3',1798546475706279,1798546475720996,'DONE',2,'["paid","",""]','{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-29T12:14:35.567379864Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546475.7062628,"finished_at":1798546475.720982}'),
('overdue','order',1,'01a2c1b94bb7f039124c2dae31387fe2','',1798546475959116,1798546475959116,'RUNNING',1,'','{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546475.9590442}');

INSERT INTO quorate_inbox VALUES
(5,'order','open',494660523785,4952146475707,'expire','{"id":"f2825cc85312691f324b6a932f280392","kind":"timer:expire","created_time":"2026-12-29T12:14:35.706070297Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(6,'order','paying',494660523799,4952146475707,'expire','{"id":"ae8bb78de016ece094faad209d4041a2","kind":"timer:expire","created_time":"2026-12-29T12:14:35.70623729Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(8,'publisher:mail','unmailed',1029580924944,0,NULL,'{"id":"f4270d9bf23c65a7ceee9b4c9b7b712a","kind":"mail","created_time":"2026-12-29T12:14:35.720973993Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}',2,1798546476087,0,'the mail server is down',0,0,0,0,0,'',300,'the mail server is down'),
(10,'order','overdue',494660523787,1798546535960,'expire','{"id":"c4a911d676d978fdb86d30d568381190","kind":"timer:expire","created_time":"2026-12-29T12:14:35.959093258Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(11,'order','paying',494660523799,0,NULL,'{"id":"01a2c1b94bf8b756e5666035d174bedd","kind":"paid","created_time":"2026-12-29T12:14:36.024497069Z","received_time":null,"data":{"At":"2026-12-29T12:14:36.024493522Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(12,'order','accepted',494660523776,0,NULL,'{"id":"01a2c1b94bfe7cf8ae8c00c54c553ddc","kind":"placed","created_time":"2026-12-29T12:14:36.030534049Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(13,'order','accepted',494660523776,0,NULL,'{"id":"01a2c1b94c012304b80b21ad43fdbd2f","kind":"paid","created_time":"2026-12-29T12:14:36.033732637Z","received_time":null,"data":{"At":"2026-12-29T12:14:36.033729711Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL);

INSERT INTO quorate_sent VALUES
('01a2c1b94a1e3cab239b0cc615b2bd73b273'),
('01a2c1b94a1e3cab239b7276fb8a7cbeb466'),
('01a2c1b94a1e3cab239b7e48aefc75150ef9'),
('01a2c1b94a1e3cab239bb3d76164e5f51996'),
('01a2c1b94aff5e0fe959dfd7a9d8135452d5'),
('01a2c1b94bf80cd247aca9664be9adda3552'),
('01a2c1b94bf80cd247acc0eecd1959ce91c8'),
('01a2c1b94bf80cd247acfd3d4bbffd9d2327');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,6,0,0),
('~fleet/order/45','','v2.DP6FAXIW2SODCVPEYAWHGHPVZZ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/0','','v2.P2U6GXAAY7LBSYERL6EHSATW3U/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/1','','v2.K6Y2FBQ7TEYGC26CRLJXEDWAH2/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/10','','v2.DYSPIDKGVVZZ4YSWJP5WNXQZIP/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/11','','v2.6PN5FP75GXJHPI6JULRBHIF7H4/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/12','','v2.5GSRCWCS3JL2FGOUIXNHKM3E5Z/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/13','','v2.UEEEATV32FSVLDCYAOXS23BW3R/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/14','','v2.MSOFLKJHOJ5EARXYDUJHK5X376/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/15','','v2.C3ALIPLRMK4YJRE4FAG2EJWNSQ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/16','','v2.ICCNJAFQZSRI5HXBNX476JHNYP/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/17','','v2.YA4BFNFELDG5YSICIEFUSKAZSG/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/18','','v2.IFX6MDFJNKWLBYJ2H4N3FYWF3A/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/19','','v2.D6T3NZXWES2OOGLEFNMR66TX4I/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/2','','v2.XPX3IKG5F6DCQMDSWAMQVPAXN6/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/20','','v2.5XIFGEEZCIE7H5EHCTZG5F6UMK/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/21','','v2.STX4FFJZK4X7PQBMVRCZBB7C34/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/22','','v2.6OQKQGRVAJ3BTBVTWRZZNFADD5/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/23','','v2.R4OGMBT62DD657SICECVML52SP/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/24','','v2.XTAXGYVKDLIGWXELKCGUEBLKGL/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/25','','v2.7YPTU2UL24WIDF7G6SP2LACTYV/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/26','','v2.NFRVX227LUXDLXRTHAV2OGFN7N/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/27','','v2.RFGC3GFUW2LHJPYAR7D4FUUJSU/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/28','','v2.WMC3BDTC3R64CJ7JKVTGOMLBW7/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/29','','v2.MKVBGL4F525LJBIM2J7UZAYY3Z/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/3','','v2.ZL2KJLCUP4I3HZRQGD4T34FO7M/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/30','','v2.VKYSOMP3KXODLXFDAVG23GEE7N/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/31','','v2.MN3QZ7DBPVSENBWUAYP3Q3JMTO/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/32','','v2.TDH5HKIVUYLAYYW2SVTYHNZERL/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/33','','v2.BHIDEXUYFVGBX5DFHFYXHPZN4F/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/34','','v2.EUX6GTWZBNRLOLF7EL2QO6YMLI/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/35','','v2.DWA3BKBCZTAZ24HBWSH73Z5K23/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/36','','v2.4VP2GJHGUXFOZS7ORK7XB6NCJ5/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/37','','v2.NHXWPMBMO5I6JR3VXTXAFMXAJG/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/38','','v2.NRHZLAWCUEF2DK2MS7K55SATXR/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/39','','v2.WEKL6C6GBNY4JVNV6WVX2QETSV/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/4','','v2.L7S4RHKFBROTPZQG7DHCFUHQJ5/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/40','','v2.SDCTEOV2NPYUSYKAJHROJQ2XQQ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/41','','v2.FN3PPAV57VOYKLE5D2R6OSLBSL/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/42','','v2.VANAS442CBEXY7IIHNHUQI4GX2/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/43','','v2.ZACSBULZSM5AQLMVWVKZ3OIJLP/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/44','','v2.4NHNXXRGJY6MH2BGP3R3PZJPFI/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/46','','v2.BJRLURQUEVAWGABYLI624SRZET/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/47','','v2.A7IW46HQU4B2SBQPTZFP4VMDZI/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/48','','v2.3MINSSHHHHPDYVPURTYZP7PJTA/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/49','','v2.S7YJHSJIP3ZSZMOHP3FGM4AQGU/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/5','','v2.H3SXW2CBL5AOMEIGUMSY4Y6N5B/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/50','','v2.7AUQBXXIH5MNJ77MFKLHDKNFQO/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/51','','v2.42CEC5BXBMSBIMLED55T4FWH7V/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/52','','v2.2VDWAUPT5HY3KONCU2KRDGVX55/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/53','','v2.GRGP6XRLRNPKQY2MD7KNFNX4CP/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/54','','v2.B6ZGSR7K5GBLVA2Z36NZFWGHDC/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/55','','v2.SE5YGD3V4SITACKRSL6GPIFJ6I/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/56','','v2.L7VCSMJWJVETO2PR5U6BM7IA2E/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/57','','v2.D5BOPQLZ3SFBDIY5FCUUNLVVU4/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/58','','v2.GPZVJEB3CAXK6Y547XP4KTG2I3/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/59','','v2.3QFNA3LUTG64BJ6LCDKLP4UEZO/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/6','','v2.EFJPVEKUXWCCG7SLVZKQDACICI/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/60','','v2.FDOUBSPBFUH2Q2JAIRRTHSCJTS/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/61','','v2.YSCKM5UPI5VDAHMHQDV2VCL7Z6/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/62','','v2.E7LCM2LEGQ65OMFSNJO6FT4ECI/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/63','','v2.3ILOA4XGSAF6RRC7QASM5TPTAK/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/7','','v2.WOCEZXVHXVWPHKFQ3YQV4FV5C5/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/8','','v2.OVWEOC5HFISGHJ3PN5ZSQZURJG/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/9','','v2.QEASRLX5UHVAQ44HGNPCL7WPMI/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/0','','v2.OQWBAD4TBNNVLTRH2C6467H4WI/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/1','','v2.SZWNI47R5EGBXWYFKKDCKFLUCX/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/10','','v2.TMRRPZ3FZPWJK4TE7RMNL33W65/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/11','','v2.5QFLPNNQPFUQEIG2I5WRY6VUYB/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/12','','v2.SUII33FAW6IQNFDR4NJWY52JIR/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/13','','v2.MGXDQDFENHLW3YR7M5NVYN66LA/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/14','','v2.M66WSVI66XWI3XZAQ2RCTQIBVQ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/15','','v2.N45RSTLSLESEDTD7T3VVBPGGDG/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/16','','v2.6G7CTBCTJZ6TCW4YH4N2OOBWJW/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/17','','v2.MMFDX25EMRC2INW75I2OUIUPJS/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/18','','v2.G2N6MHYTNITYES2OKEYYGZT2BS/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/19','','v2.ZMZS74I3Z5RDLL6JMRGZZ2TQEN/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/2','','v2.L47NWJQAEAU2WGXPFJ4TXW6X7U/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/20','','v2.5FXBUIV42IV4DVMNPJLSW5HARB/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/21','','v2.D5SZ3LC3IPZDE5TYBGN3YDIZGE/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/22','','v2.7CVEI6UTMCN2YCIWOKVGFDLLS4/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/23','','v2.IW7I72NRBEYXDF6MH4DUNIA3GT/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/24','','v2.NLDOY3ZJ5SOR2PMFRC2GZLFRNR/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/25','','v2.NWG36LKMAWY4JT6B5DRGZHX2AG/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/26','','v2.4BMVHV254A43VXG7V62RDAXGHZ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/27','','v2.HSKGZNFYO6D3W2AGLV5GKBHAXX/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/28','','v2.UMDPFKF26O5TXZGCLPPRAETI2N/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/29','','v2.RYFICYBR6EMHQV52BUKEGO5BPH/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/3','','v2.EFUJDRIB3VISXM7R3GL4PWDWHV/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/30','','v2.7T6NYBBMTVEXXSIUP4OZBP4VII/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/31','','v2.6UBA34KOIGORCNRJXJWJPGQNSE/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/32','','v2.EN6E36TIFZ2TDAC4YLZNONR4PM/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/33','','v2.MFTXDL2NGLR5VIYLMJFBH7EKYW/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/34','','v2.5HDCDXMAX6CGO5G2RNYNET3BNC/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/35','','v2.JHR3FQM4SUYZAI4KS2RJKYPFAY/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/36','','v2.YHGFPV77Q5VPBZNCJA2ZTIN7KG/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/37','','v2.OY4JRDUAV4H4RMCKQI7EELKGWD/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/38','','v2.BQOHQZ6XCOOSSVF35JECRKSVNQ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/39','','v2.WWB5LL4XAM5JSHBPBJTHBWP4NP/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/4','','v2.QQIQJJFZYNMF5SC5I645XH23S6/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/40','','v2.OS6OX4ICFZFJ7NGMH7YYW7XPZQ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/41','','v2.VPPIJ2JU3EYVROCRFBYSRDV2GB/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/42','','v2.5FFJVBZ3UZPWPRTTWSBCU5UT7D/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/43','','v2.A4VSU47247RN6MNTNAMDJGUYZ6/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/44','','v2.DTZTUVYTYXHJRVXT6POLHSKTQE/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/45','','v2.VMWSRHL3A4EEEZRIADDICS66B7/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/46','','v2.G6CE5RVR4L7FV64YJHBDDK523B/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/47','','v2.HEY2FHNJUUCNVNJWIRLEWZL2ZO/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/48','','v2.GBE5CCWPZED45TZEMQB3TQVP4M/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/49','','v2.NJRQPTFC3F2YNFGMT5ILNXLGMJ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/5','','v2.QBXQWQSOAYCWUYJL34I5UWOTD2/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/50','','v2.LTPUCL3POXMILLKS76RLBPAXFY/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/51','','v2.YZBQ6EZCMWOXOGIAV4II6L5ZI5/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/52','','v2.6D22USOUBV6COPL4X2TUB33K5L/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/53','','v2.CUQL5K5ZIX67IUOAWOFKVLJEMZ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/54','','v2.P7LDOYEECD5VBZ74M3U7GLB5OE/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/55','','v2.R7W5OAJFTIJPSTB2IX2VIGMIDX/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/56','','v2.DRGTU3S3BJXSRXWF4VRUDODCY5/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/57','','v2.K36Z4QLZEYHI56TCQ2Z4OXNETM/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/58','','v2.VHXIP6JXFZT6WL6RW6JAD3VNNE/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/59','','v2.FXOVJPI2MD6IQNLEZDBT4JFBN7/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/6','','v2.MA7LJ3OH3LISHT5LTNFEXOAVCH/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/60','','v2.3WU2O3JZYROO6CW2HLRN53VXDW/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/61','','v2.ACHYL4RDKGZZHEM4RHRAWZQIYZ/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/62','','v2.VMERW2NCTE4ECJN5Y5FDD2P6OX/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/63','','v2.SH3RO7LQJHPU44DYWWHVHYXZD3/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/7','','v2.RPNU4EYG4ZG7P5PGPUS6B7PXMI/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/8','','v2.35RL2S4ZOR7JIN3BE3GYPMCZ6E/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/9','','v2.HGU2CVJFPWWRCPA75VQW5LP7FO/v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','x','v2.EN65E66FZAOFBZEYUS3HIVC2BR+a-7-2ovm3yqvzvu2h~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546490763791,0),
('~fleet/publisher:mail','x','v2.GO7EYORJ42OG567HDEPBLKXA3J+a-7-2ovm3yqvzvu2h~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546490750947,0),
('~fleet/order','x','v2.T7MKGWR2QD62K6XOQAFHO434QZ+a-7-2ovm3yqvzvu2h~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546490730720,0),
('~','x','v2.JSSDB3F2N5J7UOEWLDMKECC3YO+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546491010285,0),
('~fleet/publisher:mail','x','v2.EU7PRIK7SP7ROLDUIHXKLZ3SJL+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546490990135,0),
('~fleet/order','x','v2.D76D7GPGYWTZUM5SYO3JITL5X3+a-7-1yc18dc0sevfl~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546490990135,0);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',13);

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
