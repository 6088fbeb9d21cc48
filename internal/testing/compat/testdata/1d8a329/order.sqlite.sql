-- Written at 2026-12-26T21:15:21Z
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
('unmailed','order',2,'01a2b4354198dadda71e772f9fb8b142','01a2b435403a4bb7dc0068696813d842',1798319718458738,1798319718808772,'DONE',2,'["paid","",""]','{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-26T21:15:18.092444885Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319718.4585426,"finished_at":1798319718.8087242}'),
('paying','order',1,'01a2b43541c8698945f47c350bcb4334','',1798319718856993,1798319718856993,'RUNNING',1,'','{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319718.856879}'),
('open','order',1,'01a2b43541c9cbd26b96e7c62e37d3a3','',1798319718857165,1798319718857165,'RUNNING',1,'','{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319718.8571234}'),
('overdue','order',1,'01a2b43544ac57b7631318994c159956','',1798319719596920,1798319719596920,'RUNNING',1,'','{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798319719.5808554}');

INSERT INTO quorate_inbox VALUES
(6,'publisher:mail','unmailed',1029580924944,0,NULL,'{"id":"b418b9e211470e67630788af584f5d41","kind":"mail","created_time":"2026-12-26T21:15:18.808676644Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}',2,1798319719659,0,'the mail server is down',0,0,0,0,0,''),
(7,'order','paying',494660523799,4951919718857,'expire','{"id":"10aec78c083f5b188506aee91f5346c8","kind":"timer:expire","created_time":"2026-12-26T21:15:18.856958911Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'order','open',494660523785,4951919718858,'expire','{"id":"52aa9a79e7b9f26691bc70a872f2b6e9","kind":"timer:expire","created_time":"2026-12-26T21:15:18.857147573Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(10,'order','overdue',494660523787,1798319779585,'expire','{"id":"82433942dad06ecb5958be7c57b7f588","kind":"timer:expire","created_time":"2026-12-26T21:15:19.584587657Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(11,'order','paying',494660523799,0,NULL,'{"id":"01a2b4354aeef1ab8250935b4d512d86","kind":"paid","created_time":"2026-12-26T21:15:21.198509613Z","received_time":null,"data":{"At":"2026-12-26T21:15:21.198502176Z"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(12,'order','accepted',494660523776,0,NULL,'{"id":"01a2b4354b8f8d2c513461e584b389c1","kind":"placed","created_time":"2026-12-26T21:15:21.359537298Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(13,'order','accepted',494660523776,0,NULL,'{"id":"01a2b4354bb178f543829ccb7e6a12d7","kind":"paid","created_time":"2026-12-26T21:15:21.393813125Z","received_time":null,"data":{"At":"2026-12-26T21:15:21.393806234Z"}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,6,0,0),
('~fleet/order/3','','v2.HDHN27XJQX5XXRGUW4DEQ4RRGJ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/18','','v2.TQEWTXYY6CI7IRCF2Y44YQCG5U/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/25','','v2.LZGUKODNRSIX34CK3UCFJ3ILYK/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/28','','v2.ISWXHY6JWQ2APTBMEAMXBDJHYZ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/32','','v2.GNN2SARNEPPRQYWP5UJYUBMZ5X/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/38','','v2.IYIAIXQXYM64QIO3ATVZTVTVRH/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/4','','v2.CMHGJPVIV43LTKIWI3P47SFVF5/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/46','','v2.DSIKPQTORMR2BVWNZYZAPXWO7N/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/5','','v2.ZJJKRPGWU57U52WPUFA2OBUE4Q/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/52','','v2.M7IJEV7N7TZW5PW5R6WBXNG4AX/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/63','','v2.7Z6GKTPECVBFZC5LVRKTZ47MDW/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/48','','v2.X6LEDLXEDQSMVJFZVHVGEOYFXV/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/16','','v2.G4QUMBOEPCUIKS4JDVVOSZLEXY/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/61','','v2.6PMN5S3S3XSJQXDWGEWWYFD57X/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/0','','v2.AJT2QDKKSGDLYFFZMQ5PIPBF3D/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/1','','v2.KEI2QH3SE7JKS3K6KJYHLUL6CN/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/10','','v2.XFKYM5V45XX7BTBNN5QSZUVOJB/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/11','','v2.NLUXZOUSKNTBCXOSXSGXXWEDGP/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/12','','v2.5YBYYGZ5FKKWSDG6BRZFVB7YKK/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/13','','v2.CGEBDULKSACFGTMJBSYNE7HA2Y/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/14','','v2.WUZJZDPWUFGDHKM6VSFFTWOZ2Q/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/15','','v2.WODKJKAZNP337J5W72XYWSXL32/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/17','','v2.73SVJTQ5DKV62ZMRTS53VGHLGW/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/19','','v2.WXVUPUVIAAYNTEH6UHI3UW3SUG/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/2','','v2.YENGJMTPXRBDO5AZLE772N4VYC/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/20','','v2.KRYTTUU6W4NBMMU5OHFV3GWF4O/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/21','','v2.DJHD4UHQDBQRFPHMZXWFB6TO2A/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/22','','v2.3AMDPBQNJAPC6CK7JFJNW5CENL/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/23','','v2.JBEJ76D36GRQSZAAMKL4HBE5WC/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/24','','v2.B6OANDGW65SR6CCVJLX3MD43MY/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/26','','v2.WGQAH2TW2SHNX7B6PMK3R7BUZF/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/27','','v2.LU3IFBNGJACK6CTPYLQKXLJTFK/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/29','','v2.APKVOSKWLWFEC2BBC44W4VPAIK/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/30','','v2.5KDMTL7SMRHBRIYII3JQOLO4CG/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/31','','v2.GTS67HVSAKA3WOXYE5NSOMI7XY/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/33','','v2.BXX3NBFIIIR7QSWU2LYGEO3FW3/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/34','','v2.5PLEJDL4TYJP2FNQUZE7H6E47W/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/35','','v2.SGIA4UW2JY5JZRF3ICHQABQRMS/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/36','','v2.K56GE2UCMSSMNSS3PVBEV7VBXG/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/37','','v2.XLZVOCU4G5URA6XTVQX5NE3SJB/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/39','','v2.NU55DPKLIEXF7YTZFT4P2FAS5M/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/40','','v2.ISK2XWUW7JFKJQWCJI6RHNEFAN/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/41','','v2.ITRMTIDWIUXG3EW5TLIMBRUQ4R/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/42','','v2.TRRXF3WRRY3FU5CRE3XPX2BCVZ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/43','','v2.KAZFCMSWZ67KTEHKTR3XSKGZ5Q/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/44','','v2.RLLBV5V6LAI4CMI4RRFX3OP6MN/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/45','','v2.PVFSJ7PQVOQRWHXBCKTEBFKOZX/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/47','','v2.VDSKLIFYAM3VPFK5IU4U57PM5J/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/49','','v2.H3GE5SXAWU2FQIWIQNXSRPU32H/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/50','','v2.PLDRTDSLQ5SFL2HSEVSFPZB2ZD/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/51','','v2.3FNYJALK4A4JT7K4TSYL4V3T3F/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/53','','v2.O5AWXCNXFF777SCQYKBNWY5BJW/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/54','','v2.LBQIMACDKMTMG7RQDBRMDFSKZJ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/55','','v2.3726ZFVVGGXGMUPGSPBVYILGNZ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/56','','v2.WYW73C4Q7ONB7TQ7YSMBQHPOYI/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/57','','v2.4OCDHUNDI4C7QVISVGGPHJAFBF/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/58','','v2.QJON5SH3L4FL3YNYAE6TBY7UJZ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/59','','v2.7AUJRO3JUF4NVOSQZP5KLYEEH3/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/6','','v2.G4KLAZXFD2DNSI3DPRYYKBVGNV/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/60','','v2.DT7VBBWW6ETODUWTTYVQETWASQ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/62','','v2.4L44ZUKHGEH7E7QW43ZXBI4TSW/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/7','','v2.EO4TSG533N4ABSA2CNTCJHMUSQ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/8','','v2.YV4A7I3TFQVXUZEXNHSRXBE5PG/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/order/9','','v2.ZS3S6LFK7BGKAREAUC2HEHPQLK/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/0','','v2.PLNHEFJFBGQQZ5CT6LDTSA2FSK/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/1','','v2.LVUUCRZPOU4BDWPRTJPFJMFBRE/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/10','','v2.3GAOR2PSGTURPOFENBOU3FR5X2/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/11','','v2.OQZA6F4ODLX3GPJNQFMAT6MWKG/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/12','','v2.OOM4QU4LX7XJFIW3B5XG5VT22Y/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/13','','v2.5EZ3U66E65MFOPL7VPCOTIOYZE/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/14','','v2.NMPQMABAORB72BRBK7F5OC2LTM/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/15','','v2.W7MGKPBPN42NGA2HPM3CUOEBNL/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/16','','v2.ZA3MO3XDJGH2CDLLVVLAZDZWNK/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/17','','v2.DHKIGHZB4OJZIUMODDOHW6WERG/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/18','','v2.3JMCRMYYHWJN2S4E4EZQSW7QZH/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/19','','v2.U6MQAR46ZGO6POA6SDVSIFLZIP/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/2','','v2.G7KR7TMSHUIGGJGV3VHYKQWLT4/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/20','','v2.PGMVHCEZF3PCMUPMMCCXVVXFJQ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/21','','v2.DKJCTJVT73WS4HYEHPRMDZ42UK/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/22','','v2.ZS2DQW3YR5Z4FCI3R2W4TFNO2R/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/23','','v2.3VQ5JK2TWIB3MRSXI3TDMHYRNF/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/24','','v2.7WTQLAFQAEPC35PIXHHDIOWNKH/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/25','','v2.WYZKO42KBBFSVP4XIJZGKMYWFJ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/26','','v2.U5ATCECUQFYV7CVOJHCYT7QYKD/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/27','','v2.OEGSWSXBHYANFLRFJUV5LIRPF2/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/28','','v2.BZ5KZODU3P6PRXMMO3C3SEUECE/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/29','','v2.T7YICMQV2OYNPAXFYYO677UJSU/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/3','','v2.6DOD4KWBIHPJ3YL5DGILH3P5LJ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/30','','v2.N724XJYX5CQRNV3YXWAP74EQCQ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/31','','v2.HXKKEEAGJLA4U5DDSMQT6NIVQ5/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/32','','v2.J7KWW73AUBDJK6CYMR46ZTUSLW/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/33','','v2.TA4LKL6XBCXUXH5MWDOP5Y63ZH/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/34','','v2.M7GEN6JDACZXFRXW32BICSFTKP/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/35','','v2.WXEMXJJHEBGYSDGJZL3VAVRPDN/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/36','','v2.IYCCZIWPW7UOA7S2BKSNTULCIS/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/37','','v2.J4MRTVTWMPY26W2ND53NBAWYOT/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/38','','v2.4QXQOUM2LZ7S6QZ5B4CXMPGLIE/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/39','','v2.XAPZGSBP4MOKDTGJDOEYYXZM33/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/4','','v2.EBU4ZYWBHO7B75SZLNNZ22R3HC/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/40','','v2.CZDRNUKARSUYGEVZ7ZX7PC76NJ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/41','','v2.BWKH7QOUDNANOOKD4DNINUFVU7/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/42','','v2.GFXEHUI2ARZRCMR6234PI6JJKM/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/43','','v2.N4NBVCGTUHAL3MZOI7P5VDLSPQ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/44','','v2.6ZXX2GOZRHVIE6KIQPSQOKBQA5/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/45','','v2.CYNVBZH2ND2MQC4XHRI5OGKPGO/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/46','','v2.3HHOD6Y2BCJT3Z2AFNTIKZHEMX/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/47','','v2.7TY7XYV5VUAYUHFSAIJ23SIRL2/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/48','','v2.72NRGXL6CIRDSUOYMCGA524CNA/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/49','','v2.FX67OSDC4CDEVCMXG2BUO5GIY7/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/5','','v2.XOJLOVODZGMIY7FOON4W4IQAVV/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/50','','v2.OYIWQ5OGREARXVTLIXZLQ43Q3Y/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/51','','v2.K6XRJJUGYX6B74YUZPH7C4THR6/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/52','','v2.K7FWMXMYTRRIO3UUX4DY4WSDSC/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/53','','v2.DB7YFKQHBJ75UQ3KNOIFG2YUKW/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/54','','v2.GWCU474UC3543COGWMUM4D4G5S/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/55','','v2.CNIASC6KNNFD73MCIYVXGRNSU5/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/56','','v2.452MVDIH55KPT33DKDAPQ7HTPO/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/57','','v2.WBRPE7ZG7KQ5WDSPAVFGDFGOFB/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/58','','v2.MNAKTRKSSBNC5KN36APGHQUBLQ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/59','','v2.Q55HBVFTBF3G44P3B763KWF7A2/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/6','','v2.23W3WUG62AFH4UOUSL3H3E2JKJ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/60','','v2.4UXU5SPZWWSYD5S4QZNLIIEEGQ/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/61','','v2.V5V5VVI5LR7ZIR7RV3KK6RYMDU/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/62','','v2.YN4TJYLRK5AFFOHMM7PJVRCAPL/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/63','','v2.4YBG6DGHOU5IBEAKWR25I3EISE/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/7','','v2.IDSON6QCNFYVSKPRVIF4BZB4EC/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/8','','v2.XJSRCA2J4K4ICGQHGOHABCLJF2/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0),
('~fleet/publisher:mail/9','','v2.SKMU66VA6ZD6W5TRS7WUBHQ73Q/v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,4,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','x','v2.7TTAWBBQWD5D4R6MQLPG2UVYJR+a-24gee4tcjx73i~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,15000000,1798319733979821,0),
('~fleet/publisher:mail','x','v2.C3NQ5BSP5MVBNTCZ6ZZ7U77BC7+a-24gee4tcjx73i~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,15000000,1798319733901342,0),
('~fleet/order','x','v2.Y5G3M7HAISKY4B4NUL6H4BB3HR+a-24gee4tcjx73i~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,15000000,1798319733922160,0),
('~','x','v2.MO3ONHVXMKJVGTPED3CKUGNMFT+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,15000000,1798319734935056,0),
('~fleet/order','x','v2.PYAJN4BZ7OVK7QPB5J3MX3RBLI+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,15000000,1798319734733243,0),
('~fleet/publisher:mail','x','v2.PROIGAZ5ONT4UDVT6RAS3JYBNW+a-qkp53grsihge~vm:2395@652912c737306f5a-8f9a894da4b1.2395.146773',2,15000000,1798319734733243,0);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
