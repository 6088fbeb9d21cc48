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
('paying','order',1,'01a2c1b9425690cf664c359ad00b7841','',1798546473558117,1798546473558117,'RUNNING',1,'','{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546473.5486584}'),
('open','order',1,'01a2c1b9426b10bba7f03a8a97dcb661','',1798546473579363,1798546473579363,'RUNNING',1,'','{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546473.5793023}'),
('unmailed','order',2,'01a2c1b9426c18f604739a1d3b1334f4','01a2c1b9426cfc36c24f6f89fef06bc2',1798546473580264,1798546473580618,'DONE',2,'["paid","",""]','{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-29T12:14:33.469752866Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546473.5802174,"finished_at":1798546473.5806015}'),
('overdue','order',1,'01a2c1b942ee615205ba61a7770f1ad7','',1798546473710072,1798546473710072,'RUNNING',1,'','{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798546473.70998}');

INSERT INTO quorate_inbox VALUES
(5,'order','paying',494660523799,4952146473549,'expire','{"id":"6d4ca5cdd8b1a0ec8f2414572964f544","kind":"timer:expire","created_time":"2026-12-29T12:14:33.548817843Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(6,'order','open',494660523785,4952146473580,'expire','{"id":"85d8984f098074994c1ccf784c56703c","kind":"timer:expire","created_time":"2026-12-29T12:14:33.579340237Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(8,'publisher:mail','unmailed',1029580924944,0,NULL,'{"id":"d9acbbfcfd564cfcd56f95fe7073ddd2","kind":"mail","created_time":"2026-12-29T12:14:33.58058983Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}',2,1798546473813,0,'the mail server is down',0,0,0,0,0,'',300,'the mail server is down'),
(10,'order','overdue',494660523787,1798546533711,'expire','{"id":"72f51074b408d6d3a6b1064e8f169eea","kind":"timer:expire","created_time":"2026-12-29T12:14:33.710043663Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(11,'order','paying',494660523799,0,NULL,'{"id":"01a2c1b943156abb23419f8e73b0331b","kind":"paid","created_time":"2026-12-29T12:14:33.749603623Z","received_time":null,"data":{"At":"2026-12-29T12:14:33.749583435Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(12,'order','accepted',494660523776,0,NULL,'{"id":"01a2c1b9431673b3467e32ac87a9ce19","kind":"placed","created_time":"2026-12-29T12:14:33.750663591Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL),
(13,'order','accepted',494660523776,0,NULL,'{"id":"01a2c1b943166e272a958dd121c11578","kind":"paid","created_time":"2026-12-29T12:14:33.75080715Z","received_time":null,"data":{"At":"2026-12-29T12:14:33.750805978Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL);

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,6,0,0),
('~fleet/publisher:mail/62','','v2.HKTCR2FQGVOUMB4E4YAI7RAA5N/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/8','','v2.OI3W4OELDX6FX6BBLEJCYFGH4A/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/15','','v2.R7UKHGHISM46ZOHWD2H4OUTEBR/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/57','','v2.XAJXTWNKTN23PD3N3OBPFCFKWP/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/31','','v2.IQSBSTC5VN37CS34VS52MJTS3W/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/37','','v2.N6YGYELUVPHONMIEAGJH4ZQDD7/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/17','','v2.IJO574YUYGI7LD63KIXITOHHQK/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/13','','v2.72QPOQTUEWOHOZJOTW7U3XXZ3S/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/20','','v2.7VRUZGXBC5GAJCGUGFFI2KFRG6/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/26','','v2.FLR24M6T6VNTO2VJZQQ7Q6YCX6/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/39','','v2.LWRVAYHBXWE3O2F24TUERIKKHG/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/23','','v2.AK4GJEZTTS3PSDCVWQI23RHCA5/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/63','','v2.AI4SC5IFTOM6NNA33YWIYTGF7E/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/45','','v2.SOAHFTX4OAQWPD3I2QKRSNLKQJ/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/37','','v2.CDDS5JRWBX47XLA4XHU65KMSNU/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/15','','v2.YL34YDAKAPMVJTOVGWTO4QDTTK/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/56','','v2.S6QFPIWIIDJDZSTNQZ2MYWK32E/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/44','','v2.JDM67FIQTRDIW56HL7JODU6KI2/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/1','','v2.MPHRINU4SFPYCQQELDQMFHDSWF/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/41','','v2.4JU6VNE7EOMM5Z2JY3E4WAEX66/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/6','','v2.ZYJC2BKAS65ZVFQB7CXTYLQ5YU/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/57','','v2.IOQNCZJMKYY7XLX2DPWA7OJVKF/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/19','','v2.DTOF7TJ2EGDOJ73COVWYMPY2C3/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/20','','v2.ILP7A7PO2KJRTEBLAKVSWV44NK/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/22','','v2.JIRRA55HOKHLFOLJJAA3OX5RHK/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/12','','v2.3R5F47RPSQ6SVFPH5VWHEA6WY5/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/47','','v2.RY55NOYR236XGMT2KGG3EOETFU/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/17','','v2.542ZSVN7XOFZDYZ7KU62AULEV6/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/24','','v2.DW4PH5Y3Q443WOC4C3XDXBYCC6/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/27','','v2.SXPDDNHHLKVFHS6GZ4NSDZRBN7/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/34','','v2.CGOOVW4FQ3GS3QKW5W7GVQHMK4/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/2','','v2.VN3VLV6MRZRNWVBGRKWZN3JVL4/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/38','','v2.7UMGCPPBJ6VHNFX6UCX4NOVADB/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/52','','v2.F7ZBN3YHYG5WTTQDGHT54JVYYS/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/0','','v2.PC6N7GE4N2YS6PJ6DMEOKKA3DH/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/16','','v2.IOOCR4LYLJIAYMFUBFXN7WEKM5/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/5','','v2.WF6BVU446KC6OGZ46QQL72KMBQ/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/21','','v2.6KFL5KTRF2W3PYXJKZ2TCHCPWC/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/23','','v2.JJFOAUTEMWMDSTISGZU3JKW5VO/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/33','','v2.SIJEFIJZMLELK7FQRKCXDBSUS7/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/47','','v2.AILCSZSDGLS4G54HIBGRU4ITSY/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/54','','v2.LUCFOZC5RUNLFBELI5DAZPOOW3/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/63','','v2.4ODG2CNQHMCZAOJLJSWIK2WAGO/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/31','','v2.DWSPRMWLCX4PVEHBLEJGS3FSC2/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/40','','v2.J76S6AHNSG55AJ5IKDSY2UMFCB/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/58','','v2.WAELOK57SRZLIDGSSPTA3MIXXN/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/0','','v2.GMJZPBN2XPE6FVW64ZR6WZOVJ3/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/1','','v2.EHMH6YCU6J4ZNHCUJ2DNOREDUG/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/10','','v2.FRRK3I4BOVPKRTXQFQ35UVZWVW/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/11','','v2.DKMTABBCOA37QD6OUZ3JHI2LL5/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/12','','v2.J7PHCKASEHTCOO365EUYQMYL5P/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/14','','v2.6ZCRMLJ3VFH4PGDRICXCZYPFV4/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/18','','v2.MXY6AGJCNRVU34JWARWXCARPV7/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/19','','v2.Y4TGJBPA2CC4URKGUFMK4H2ISH/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/2','','v2.RX3XKGMVBSZ234CST2N2E2UUWA/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/22','','v2.VWKXR3ZPA7X44ZCHC42PVZ7UOV/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/24','','v2.5NOOTCQCHAWNNSL5JZPA4LFNCK/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/25','','v2.2HJ6MRG55F3LVHPLPAEJAM32FM/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/26','','v2.CGZREEO5SF747PRQUHHPYKTHSJ/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/27','','v2.YZYQNIHDTMIV3MHLJZ7CZBWT3U/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/28','','v2.GU3YM3Z2ZBZTDTKTUNRPG5ME7K/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/29','','v2.EGJBDRO5A6KKPRYXCJW6WGDSKP/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/3','','v2.LYG5TOFUUDS3MALHFD4ETODLND/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/30','','v2.TOY3K5AKK3AFGOF2J73VHBMWA7/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/32','','v2.Z5NNGUZZAHITG5YKERWBZ5BYFE/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/34','','v2.OWEZRUY5MZ5THLYE2OU3PTZVL2/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/35','','v2.NT5WPLQNGTIPI7AHUUCLHZG34Z/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/36','','v2.EFI6NA6STQWOPIO2ZDDNN2E6YS/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/38','','v2.BSZXYBNBJSRLXD26XTVURPJRJR/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/39','','v2.3RZOROVPMFY7YINXVTMI3TGEIC/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/4','','v2.WXH4IQJQY3LTCSYHM3NQU7MG25/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/40','','v2.HZT33OVPYZJT3SRH34LAZE3AIV/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/41','','v2.GRVLQML6HIHFZSIDBUOUMUQK62/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/42','','v2.7AUC522QMCOSN3JL2JAMFFITOB/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/43','','v2.C6K4UJOPSVTCY5AHRL4W63FWW3/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/44','','v2.KNOJGW5PUIL3PDLOKRJIO34H27/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/45','','v2.GTQOEGSWLJFWNZ4SQXMG5ICSQN/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/46','','v2.HWPN7V56ZL7LKYQH22KJK7X4O2/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/48','','v2.NGFD7C42TJHZBHJAP2UITSNSXG/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/49','','v2.OWAINZPTLPXSJBTGCWM76EPZLC/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/5','','v2.SN3V72OK632O4D7KC5OPE3BAIY/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/50','','v2.ZYJHPTAE7VUXDWVRJJFM7NYQKA/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/51','','v2.OYJDYA4OZVULXS24W5I6NX6KZE/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/52','','v2.JLM3XXQEPCQ5SPMKWSUHQZ5OYU/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/53','','v2.EM65MB72JVLNZCNMSTIZFHHZGC/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/55','','v2.7H6VBJT3RURG4BPWOAXR7Y262O/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/56','','v2.DWOEE3CIA6VUXO2KQJQIFR2CJD/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/58','','v2.ANIUVUSVKKFI4J73C57HYZWVFK/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/59','','v2.6RF66PWLCAXZUIRPBORBFPIMQ6/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/6','','v2.BDBNUAADERK6BCLDUSTMERLKSW/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/60','','v2.DN55XHKGEWQZE7CHOL73FCWVIR/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/61','','v2.F44FVKVIVOZ24YGC77B27HUKN4/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/7','','v2.3UAFQXGLGA4BCCIKRQ7N2V73VT/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/publisher:mail/9','','v2.XGD3BA7HNUHSWQBBXU2QJKSBBP/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/50','','v2.RHDNAU2G6KTPDJDH5DUCY7FFR3/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/10','','v2.UUEG2H4M7C7P524FNKNM5QQCH7/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/11','','v2.GWSC6FDCZBVZPWYSWBA5RL2KH5/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/13','','v2.ABQYMLA2M2HA7CKGVJZTA2GSKY/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/14','','v2.BGUIDH4LSK7PQANVPCSQMPLI7Y/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/16','','v2.I44PP6NEPPKZNQURE3RJQZ6SIH/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/18','','v2.6AH4IS7IJKKCYSCUZ3AJPPW3AS/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/21','','v2.SV4PFI6NKPH6J56HVTZ4RKKPVH/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/25','','v2.43AXJT56PJZ4TH6MCQHXKPDBG7/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/28','','v2.IGVMQ7NM5X64XGRTSL7AGES52A/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/29','','v2.2BOEOV575FZ3T4SZC5ETB4HUAI/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/3','','v2.5HLJINU5JPJ2L5JZFWF4Y2OKVN/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/30','','v2.3ZJIKFOY3Q3AHFS5Y5WJQ4F3OI/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/32','','v2.KMG25KFYJZLXXVTRZRWXP7XVBG/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/33','','v2.PKIJHNIUMNBJ44SGXA4DGSAN4P/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/35','','v2.LBLHXAXAZUN4YLNFIMFIRMZORO/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/36','','v2.5G6CGISBF73VENOTJJZLNPRWTA/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/4','','v2.ME23D5E5UGZAIQ5XQIAUIBL7GL/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/42','','v2.3YU55ORGPCP4UFXNF45H67D77A/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/43','','v2.Q2R5XVBBRJNPW6CQ24UV6ZUUJP/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/46','','v2.MQB6E4NGLYSKVRM4QKGZFLLBBO/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/48','','v2.QHM43LCEHDL7ZZYIG7A3NBETPP/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/49','','v2.4KOEASLPQVQBVAUGR3TI24PIQE/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/51','','v2.IZEOZ6T5OHPPLNCMPP62YPVUEH/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/53','','v2.5DJYA6H5VUSBHWFQXRNGJDD6MN/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/54','','v2.SIONCGJ5VGTLGLBKFKMABVBGHE/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/55','','v2.6XP2AYUWOIBBHR4KLOUU6WJJKR/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/59','','v2.PWAWRXPYNZ42IR2GUR7QHMNKDR/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/60','','v2.CAM5GANU46C3PEHHXZTBPOR25A/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/61','','v2.YWDIDLAXAXO3M7WB2YUF3JGF4Z/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/62','','v2.KF4WOL3LGRLMJGG53DL24OSF7G/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/7','','v2.CBDHJVYMYEQSNYCQVLQMUTJUWK/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/8','','v2.3OY2OIDGIGQEW4EAC3X6QDQNIS/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0),
('~fleet/order/9','','v2.5RUL4SEWOE53V442Y7V4I53TGH/v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,4,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','x','v2.M3BMHSI66MEYJA6NRXCUCESS65+a-7-1gufrzmt1lqx7~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546488616501,0),
('~fleet/order','x','v2.KAJJ2CA4RSILAFWQ3AZS5ZTG5S+a-7-1gufrzmt1lqx7~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546488602361,0),
('~fleet/publisher:mail','x','v2.7RC6T366PHPEWV67IVBR62IF3L+a-7-1gufrzmt1lqx7~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546488615551,0),
('~','x','v2.GCZHKZKDIY3SWAAMP65N2XXG4E+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546488724296,0),
('~fleet/publisher:mail','x','v2.LOJ2A7EZ3ZU3MWUYIJB7XCOWVD+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546488723870,0),
('~fleet/order','x','v2.CR7Q3VYUBNUG5LDHGAMRB3SQW7+a-7-2antzd3gxgtwo~vm:16965@30135670a6dcdfbd-a5aea731edd8.16965.55955',2,15000000,1798546488714594,0);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
