-- Written at 2027-01-01T10:18:39Z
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
('open','order',1,'01a2d0c2378ce96dfddd50402d906bb3','',1798798718860462,1798798718860462,'RUNNING',1,'','{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798718.860349}'),
('paying','order',1,'01a2d0c2378c8f04c239e0293fe2dd59','',1798798718860517,1798798718860517,'RUNNING',1,'','{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798718.8604963}'),
('unmailed','order',2,'01a2d0c237cab8eb53b75d631791313f','01a2d0c2378c303f8aa1584c5e4855ae',1798798718860567,1798798718922676,'DONE',2,'["paid","",""]','{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2027-01-01T10:18:38.438820726Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798718.8605452,"finished_at":1798798718.9226546}'),
('overdue','order',1,'01a2d0c23a01c956e1a3f823856c0efd','',1798798719489628,1798798719489628,'RUNNING',1,'','{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798719.483079}');

INSERT INTO quorate_inbox VALUES
(5,'order','open',494660523785,4952398718861,'expire','{"id":"9fbf68301d92629a5a4a81662afc3152","kind":"timer:expire","created_time":"2027-01-01T10:18:38.860424228Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(6,'order','paying',494660523799,4952398718861,'expire','{"id":"36c9a92fc6ad19d53962e8cd90ddd56e","kind":"timer:expire","created_time":"2027-01-01T10:18:38.860506626Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'publisher:mail','unmailed',1029580924944,0,NULL,'{"id":"803c8528baad01cdeac2c3f42bbe1a37","kind":"mail","created_time":"2027-01-01T10:18:38.922640543Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}',2,1798798719627,0,'the mail server is down',0,0,0,0,0,'',300,'the mail server is down',0),
(10,'order','overdue',494660523787,1798798779490,'expire','{"id":"555c61d8483c3865deea4e859f3df61f","kind":"timer:expire","created_time":"2027-01-01T10:18:39.48934147Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(11,'order','paying',494660523799,0,NULL,'{"id":"01a2d0c23ad7aa0f162479737f16df26","kind":"paid","created_time":"2027-01-01T10:18:39.703444121Z","received_time":null,"data":{"At":"2027-01-01T10:18:39.703334203Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(12,'order','accepted',494660523776,0,NULL,'{"id":"01a2d0c23ae223cd8fa84e0c94e27b4a","kind":"placed","created_time":"2027-01-01T10:18:39.714373523Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(13,'order','accepted',494660523776,0,NULL,'{"id":"01a2d0c23aef644707bd42806e1d8a07","kind":"paid","created_time":"2027-01-01T10:18:39.727653703Z","received_time":null,"data":{"At":"2027-01-01T10:18:39.72764753Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_sent VALUES
('01a2d0c235bdb385b3a3396dfc52e1cc7c45'),
('01a2d0c235bdb385b3a3707efd6b0cad44ab'),
('01a2d0c235bdb385b3a373a5235b836d11da'),
('01a2d0c235bdb385b3a3ff5820ffff9c0729'),
('01a2d0c23864bd3fb2596e927b357809f01e'),
('01a2d0c23ad72a582e1a2dd835d9f90cd18b'),
('01a2d0c23ad72a582e1a3af0ff6382f24c9a'),
('01a2d0c23ad72a582e1ac943caf1162d652f');

INSERT INTO quorate_migrations VALUES
('store 01a2d0c235e9cd66ee93220d28c80394',0),
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,6,0,0),
('~fleet/publisher:mail/19','','v2.BA4GO2W76NNDV2WML5QZKAY3FR/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/14','','v2.DDN22MVJYEAODWGHNAYAZMB6PI/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/15','','v2.ELK23GKKUB2PN4NPWAVLVGFUEC/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/20','','v2.R5YD6U4WESUH6RAC474TPDOO3W/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/36','','v2.2Q24NOVEDTLHR4EGQ4G36R3LHK/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/45','','v2.DBHVDMZ4ZKC2NBZVPSXTOBPZZZ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/52','','v2.SANMYSVBFTHH33R3CH47SJ5VP2/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/0','','v2.R5Z72ZSHPTIH2UP4ELR6BRE7NN/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/1','','v2.C7QDNOU3DDE6UPQVXLAZU4FYOZ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/10','','v2.LZ2KBPEHGAOMQETVNQWJYGK2JZ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/11','','v2.R7ZAYRPVN3PSIAEKDBUE4R6INV/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/12','','v2.SZ2V5EUJUG5NEPXXRAD5JNFK7O/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/13','','v2.XGIVKJP6VRK4JWYE2WDMYMQDXH/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/14','','v2.NXDT5P7GLYXHX2S7MYYLO3NXRH/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/15','','v2.KDBV35QGG6NWD7DEZCZMX66E6D/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/16','','v2.AONCIZ3OSW2YKML4TBTKFL4JFM/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/17','','v2.ZBQAD5FLAA6HVTD3BU3JTSRFCZ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/18','','v2.ZNKQ4WD7IOESMFGMSW5OWFBOSZ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/19','','v2.HBTA3Q5O6GBID67Z6QYLVMAXQM/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/2','','v2.KM4WM2QA7Q2FCWMSL2DZURFXWX/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/20','','v2.B23ILK7KAGFMDJB4ACIWXC6KRM/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/21','','v2.6E56AKPJ66JEXDGAOIY32RCSVG/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/22','','v2.4K7Q3MCV4GRXKKVFFNWSHIVM5R/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/23','','v2.TQVP7QNMRALI6H2MOWH47KQQTO/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/24','','v2.44YK5PFKU646PT57CEQEK6QKGX/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/25','','v2.65CIJYL6UNVE54WKVIOTYGXJUS/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/26','','v2.5T5IDZFOJNDTUQZEIR5X7EBE5Q/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/27','','v2.6335CRXNN2EZODWNYYSH2FLZMV/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/28','','v2.A53LOHOG3XHNWHWVN6KC5GMW2K/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/29','','v2.LO3HFEVEET53KNDFC7WP4MALRL/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/3','','v2.3LS3PYD5XRBC2H2626T5PSUZZO/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/30','','v2.55EFJ3NK2AQDPW56T474IWT3JN/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/31','','v2.ZUXHOCZ7547FVZL6CWFCLE4FQJ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/32','','v2.P5E7QKYIQDWMRB3DLPW4E6EUJE/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/33','','v2.GEUMNKRJD7FRGXNZMOHCD2YF6J/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/34','','v2.QG2TDLA3NXUXD3PTZV2YGBC3RS/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/35','','v2.FIVNC74KEYS3UKYXDJNCYK5IEV/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/36','','v2.SQVDTFNWGV77GFSSTALVRVJDA5/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/37','','v2.XLT3X4I7DH3F2ML5MQHRNGCIC4/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/38','','v2.ZYDFBSU6EDT2ACLLFVJOJIXSGP/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/39','','v2.VL7YIZIKAJDZWTYBPO2SPYWISN/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/4','','v2.IPJ7JYK3LDOSPMC5EMPCVJUEP4/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/40','','v2.KKCWMJEK7IVW3ZCJMZCKS3K6GK/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/41','','v2.P6BIT7U6PCPG7OTC3MRWWA4VRF/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/42','','v2.W4OYB2C5EJJ6QGJDAPJQOQWKLO/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/43','','v2.CHIMCALJVJTMONIK3BQO6DKYWU/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/44','','v2.AAOTO4CRPFFBKICNYDGGOKPQHH/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/45','','v2.V6OGSE54XLV2FSSKR32WTYFVKK/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/46','','v2.RLMB4AQPMVR6INTVDHIS2VCH3W/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/47','','v2.MZQQMNXZVE3TGNUYHZRGEBNMAN/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/48','','v2.Z3PPJZ5A6FA3AZTZT2SUK5Z6FW/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/49','','v2.NHYOMC6FG77CEBCD7UMIA7AP53/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/5','','v2.H5VAMDFSF6D2T2QJMCLFEXVHHQ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/50','','v2.KL4RIOR5IPRD4THKEFHRIDV6FO/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/51','','v2.IC2P3MROWYOWIFJBHDE245ZI3F/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/52','','v2.EHYO53BH3DE5Y3T47SJRRK6NVK/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/53','','v2.KXEUO24GYXHD7DGPAQYB3VCXV6/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/54','','v2.CMX4O3FATI5LJXTTNVIM2MGCOS/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/55','','v2.JNFDEUQCE4N2AZ7IYVEF4W7JGF/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/56','','v2.7TVB5E7LC7WZINX7W2XW66K5RP/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/57','','v2.ODNQ46WBHVSJS744YT7DANFEFI/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/58','','v2.ZL6ZOJSRS5WYPJFVGSSPBVGEU7/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/59','','v2.M7HVLSV6EM53J7VX7I4XEO2K4B/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/6','','v2.HT22QH6SG3ICVYPJOQQTXAWMWC/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/60','','v2.SPGTL3XEW34CSINDTLA77H7E73/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/61','','v2.GZPHZVSJI5TDCTNSD3RRUYOYTJ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/62','','v2.BVBR2MOMXVVF7PJF5H3U7SWIKU/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/63','','v2.6O6V3OIG6AM53SDZEFWES75X5J/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/7','','v2.DZM3ZSTTBZG6AQSF6LRHCW6D7X/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/8','','v2.LTNDILX5JXJPSYUJ5C4PSFYJDE/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/9','','v2.65SEBEDNFVUZTZI2QYIPDZATA3/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/0','','v2.JBZCOJCM6U2RQUZIEUXZEO2SXP/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/1','','v2.SX4ECYFUD7Q7YPTXF4TDFJDWNU/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/10','','v2.JSSDBKWRSDLW357LYMOOQ23NHT/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/11','','v2.XWRMVG2JRZJ2RLWEYQK4QSKM5G/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/12','','v2.6I47FANW6BLTP3M7SEUQS45TJ3/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/13','','v2.OWTAMRCF2E2RKY3JOQ67AEDHDG/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/16','','v2.34WKBCHBVQLIR6O5XIZOZ26XMV/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/17','','v2.W577ZDRFVBFC2O4YXV2VEUY4PF/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/18','','v2.NL74W6DAGSPTFAJC2ISQXP7HDQ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/2','','v2.6EQ7GG4BBTDNFFSEIFF5DPTYNL/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/21','','v2.SZTOTMW7AS6527XPELWO34LELZ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/22','','v2.W6YEZBGUBYS6O2D5CZIPVUZ4HC/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/23','','v2.TOT45FAQTSSPQIXSKKU2AMP2I2/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/24','','v2.OTCOQFRJJSFMYP5KX7VESPIEDN/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/25','','v2.HX4AM76EA2P32HMNO6YRPBAHSA/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/26','','v2.EE5ZY5BMVC77PJSJFZOGQ4WLVF/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/27','','v2.4NCNIJ5RTW3BKY7SJMNX2YB4QR/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/28','','v2.Z3DUEJ24F6LTZ4C4TGTS5TYBWR/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/29','','v2.YU74XU4WSLVHOWSUTTD7FHQIWT/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/3','','v2.VY57W2PFGKDTJGWFYMGGSDONSK/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/30','','v2.AI7KYX7GRL4OYCYF6O3U4VAUND/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/31','','v2.PL4ESXNLVWEHTAJVA2Y73NRGG2/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/32','','v2.YDTXZFNWRXSSP7EG2ACP54Y4LI/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/33','','v2.63OUPHJMNGUXTWEN5EZBEC7DXI/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/34','','v2.RGGKAEQQK6JV6FBDSZXQT3X37B/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/35','','v2.G3REOEXF6JEEJHBRQU47EMWRDC/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/37','','v2.VQOI5TQSWI2XBVQYUYWJAEESBK/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/38','','v2.2FVJN64GHSSE4FXGB7EUHWD7VA/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/39','','v2.SMHC4FXI5PWFGSQQLPCUZ4DTQU/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/4','','v2.TINJQMD4AQMIX55QXF6DRKLGP6/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/40','','v2.RY5MGOKORZMDG42VJCC2D4UPBH/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/41','','v2.7W2AGLBSKCCFFKUVTWO4CXEKT5/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/42','','v2.A3M3YCSUFS7HEQ62UWEI35ON4O/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/43','','v2.PCZXQCRST4HBPIVG6CSYOHPKRX/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/44','','v2.YX3GGMTVZ2D4C4N2HVQHDKM623/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/46','','v2.B7NLGVXOC36FGUQFZCIBRHWDGQ/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/47','','v2.I3YC23TEBNZD2FB6MRP2O7PUEK/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/48','','v2.TBE6NA6H27QKVLACICEOH3LHGC/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/49','','v2.4ADZB336GXX4AD4YPKLPJDGYRD/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/5','','v2.FDQTROQMJ3TA7JPJCYKGMDPFQT/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/50','','v2.RF5BOLX63TJ42HHLFYX2C5CWPB/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/51','','v2.GBBWZSF7Z5GUTX7IV6U5ZNMQCN/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/53','','v2.YTPZPIBFIBXZEHLYCRWLDKDLYR/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/54','','v2.2FFFJUC5TJF3HEBTMVYNOER4Q5/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/55','','v2.DUZ26QSOSAIFS3DS77Q6AAHFMH/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/56','','v2.LVOI6VZZYMTADVZTUJXFNINSB6/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/57','','v2.ZYFLTIJHRZS3ER3QKXARHMIZF5/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/58','','v2.UQ3SCVV3HU6CB5YWJ4RQE7K6ML/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/59','','v2.6GORGYIDXLCJW2VJRSQ2QA263A/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/6','','v2.F6KVGK7ZPOQIINJQKJETND644L/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/60','','v2.SSCG2H72ZYF5I23GNYFKJFVOHO/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/61','','v2.EV3K4LKG4RUUOXAZAH5D7BAQVD/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/62','','v2.NNKUJV2OHCAKFAA4FQC2BP2PRS/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/63','','v2.YQEDKB7YB3DKPBABS5T2OLMT3S/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/7','','v2.ZKYIRACSBLILQENZV3SXKWQFDC/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/8','','v2.F52ABZULCTPDEAMFE7766E2UDA/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/9','','v2.MPD7XOSCYKZMOUUK4XJOWLZEGL/v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','x','v2.3WJN5QLQIXIL3C2WW6SMAA3QGG+a-7-8-2al3fpbh3g37~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798734018940,0),
('~fleet/order','x','v2.IINETC3RFFAPTMXDEJARDITPJ5+a-7-8-2al3fpbh3g37~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798733952345,0),
('~fleet/publisher:mail','x','v2.VLDG744DGZRLTQGC4CGFP7URKQ+a-7-8-2al3fpbh3g37~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798733952345,0),
('~','x','v2.4ORFTZXUBUIOEXEVIHIWBFXGMG+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798734616605,0),
('~fleet/order','x','v2.P3EMQVPFRRASBDZZ7NFRR4EFGJ+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798734531550,0),
('~fleet/publisher:mail','x','v2.AAX55YFMO6UN6D6DDARJUIX3XU+a-7-8-14g718tjcn3vv~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798734550773,0);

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
