-- Written at 2026-12-25T20:22:21Z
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
('unmailed','order',2,'01a2aede6b72181502609241067c4a08','01a2aede6b718997989f09e039a7566a',1798230141809696,1798230141810823,'DONE',2,'["paid","",""]','{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-25T20:22:21.766957432Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230141.8096004,"finished_at":1798230141.8108003}'),
('paying','order',1,'01a2aede6b73f98e6ecc4d37c1e39c61','',1798230141811546,1798230141811546,'RUNNING',1,'','{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230141.811496}'),
('open','order',1,'01a2aede6b7a41195f2a2cd76577c4f9','',1798230141818600,1798230141818600,'RUNNING',1,'','{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230141.81856}'),
('overdue','order',1,'01a2aede6bcc2fdecc4c22d444ec9396','',1798230141900443,1798230141900443,'RUNNING',1,'','{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230141.9003456}');

INSERT INTO quorate_inbox VALUES
(6,'publisher:mail','unmailed',1029580924944,0,NULL,'{"id":"3b7e35d1df6979e615ed4b056fb315a8","kind":"mail","created_time":"2026-12-25T20:22:21.810791086Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}',2,1798230142045,0,'the mail server is down',0,0,0,0,0,''),
(7,'order','paying',494660523799,4951830141812,'expire','{"id":"8fc5ef4ff6e0f9b996b6e8d00b204040","kind":"timer:expire","created_time":"2026-12-25T20:22:21.811537416Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'order','open',494660523785,4951830141819,'expire','{"id":"9ec57c68e394e2ea7b8983a4e31a9f95","kind":"timer:expire","created_time":"2026-12-25T20:22:21.818585211Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(10,'order','overdue',494660523787,1798230201901,'expire','{"id":"32b4b1e659d1b5096026491856fde17e","kind":"timer:expire","created_time":"2026-12-25T20:22:21.900421245Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(11,'order','paying',494660523799,0,NULL,'{"id":"01a2aede6c0ca2a157ee19554a4ba918","kind":"paid","created_time":"2026-12-25T20:22:21.964037924Z","received_time":null,"data":{"At":"2026-12-25T20:22:21.964033075Z"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(12,'order','accepted',494660523776,0,NULL,'{"id":"01a2aede6c11c99ddd0b26270fa1b017","kind":"placed","created_time":"2026-12-25T20:22:21.969826138Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(13,'order','accepted',494660523776,0,NULL,'{"id":"01a2aede6c1219e44411d9470e5767da","kind":"paid","created_time":"2026-12-25T20:22:21.97007784Z","received_time":null,"data":{"At":"2026-12-25T20:22:21.970075445Z"}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_migrations VALUES
('coordination',2);

INSERT INTO quorate_locks VALUES
('~','','',0,6,0,0),
('~fleet/publisher:mail/9','','v2.JMVPATNRAR5PNYC6H7LOBFMEGD+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/13','','v2.TYTOAIYGKMLOXCJV6TZEHUXVTK+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/2','','v2.5NUOLECUFIFZ2NPR2RQETXG3YA+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/38','','v2.5M36YVPBI6HLW363HHPYBZ5L52+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/36','','v2.VLVNQIC5CP3BMIUHVJSCUB6DK5+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/25','','v2.MEW4U33IBP57ILX7NRZDQBEAVK+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/1','','v2.ZRGHTCNNMYB4RVGP7PM3NKB4W5+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/60','','v2.PGSG2RMQOO2RMWW47RDEHAMN2V+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/51','','v2.JCDSJSTKNK3LTSE6BLI467JWYH+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/31','','v2.KPTVDTBVXEBOQ5MYJBT4M4LC55+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/4','','v2.QXDPRW4MRZEIGZQBPREBP53Z3Z+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/43','','v2.75AC5VQY6J6HLANJQ27R2DUROX+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/3','','v2.6QOTVVYPAIPQVYZO3TW4C5W7VO+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/15','','v2.BZLCPVNQEPIRIPOXWEUXMH2LZB+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/18','','v2.AEONIJDXANXUJVN4ZWTOCTJPBR+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/58','','v2.2FTQRWT57ODGZVQUALBSK5PDYK+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/11','','v2.2RMKTNHOB6V3XPWSWTJGIMEEBA+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/7','','v2.L56VWODNQNDOHMOJ7MCG42RRO5+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/62','','v2.J2TBOYM7RVDUKV6LWLOGC46XXC+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/49','','v2.EI2XJWULRX6MZ3INBERNX5AXDW+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/46','','v2.OHBJAM4LFQGWKBTFKTMRRPLQPY+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/26','','v2.RXTSM52E5MY3XQTF6Q5AI4ZJ4F+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/42','','v2.SO2U42GX7M6B3FTMQUHH2432GR+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/16','','v2.KBWUXHWXDIQSTZ6SBVO32GOKPY+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/52','','v2.LCNNZZ6DKQM3ZZVUT6F7DWG4FJ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/28','','v2.JJE65YY2GG5KMRCYNSDLD6WR2S+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/0','','v2.LHK375ISKTIYOJLFEETEYSSMV7+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/1','','v2.3XLW53IIAWU252XGUQJ6H5HIUF+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/10','','v2.D26M7ZJHHUULRTHCX5UJ26R454+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/11','','v2.YVUV7Z3PXXX2TB73H243QN66FE+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/12','','v2.CWAXFAO3QNZ53SULYXYKEGXQMH+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/13','','v2.3BONRUHSYOS2OV23Z6GKLY4V7V+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/14','','v2.53BYTF5KMYGMFXGJ7Y35DA3BOK+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/15','','v2.JFELYUY2YJO4JYKWATCSFAE5AM+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/16','','v2.RGQ6OYHP27A7CRRE6HOH7E6USJ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/17','','v2.YOQTTSCAGPIPSOIPT6KRA673DX+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/18','','v2.A2KGIBQGMMTX3HLYWCTOCOFUHF+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/19','','v2.KYQ5XBLFI4MUWZVYDA4KTNJVQL+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/2','','v2.EFFT6ZFQ3TMIOJ5GEOPBJAXVW4+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/20','','v2.SMF4DLAT75QX4W3E2UAN4WR7IZ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/21','','v2.BD7R2YL7QEHB2NLNKE46YE6WGF+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/22','','v2.K3LZYTF2UOJQJCTQISG4IBNJLJ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/23','','v2.5YDEDNFZ4J3GNVJQX3SZTREWVJ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/24','','v2.W556NGZQZRVWBM2ZR6GI2EBHWG+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/25','','v2.L26PU5PFEXXASXT5KU6T4YEUKG+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/26','','v2.SZZS57CS2Z73TUOYQ2GYLHBIS6+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/27','','v2.LUDCHU5YT7LXAKCPDZYO4ZAIKC+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/29','','v2.3OYCL3JAMB4B26OY7K4EMDLNKH+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/3','','v2.3LT3INDULX5HYNBJ3YXI47RL4K+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/30','','v2.SOO5LE3NBNXMTOWVHE5WRRVK6V+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/31','','v2.4CVLTIWG53FJLNBIGJSUENGZV4+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/32','','v2.PSGQFTOABV7BP65T4KYILTZ7FK+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/33','','v2.E2A2PGVOXIOZL2MCPEE53LMLPZ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/34','','v2.KVOJMKN3TD6UNZBUYSZN4VCEFY+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/35','','v2.S2VDVZ5QY3Y6QGVV7BQYI6LMOM+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/36','','v2.4HCAXCHSQRPBKNF7MMBMNJH6O4+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/37','','v2.SY5XIMLYOWONGVE3KRO2ZQJHAL+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/38','','v2.RS672GOYXMKHSNIQKNFFR7DR4H+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/39','','v2.7ANNF6N53G52RHTNW7U3HQQRTC+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/4','','v2.7KWSIQJCWWIRISIKGRTXII2A7R+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/40','','v2.HBCBUB6GS4XFBSFMSJX3LBKBRS+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/41','','v2.6NC4V2PDZ2LROYYXT4HKTA3JLJ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/42','','v2.A7LTTUISYXN3YPIAYPDUIZABGK+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/43','','v2.WQ2ASSPCYNLU2QWTG3NTU4OF6Z+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/44','','v2.TZSTQ6SBHD4F4BS77L6GSF7L5H+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/45','','v2.Y6JNCO5TSZ2UGEBHEW3TPNXTTP+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/46','','v2.EEVJ7RALVGUECSYLO6QYUYTUZE+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/47','','v2.KIVPJJXLO6ZSC77MCK57ISP7PE+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/48','','v2.X7I644GHDQYOC5ECLTCQIVBU3J+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/49','','v2.KB6HTTCY46P7K7D2L5J3AYV6LB+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/5','','v2.KN5AYZ7NAPAMUF6YJLWQOYCCID+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/50','','v2.HZ36B523ZZKWUJLBMNFHCHPWIM+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/51','','v2.6GXWOBRQK3WDKOGYWB4VESKLCY+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/52','','v2.TFHEE5HE7UOCQSLZM6MVKJCKDH+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/53','','v2.Z5BEGTP7RJEGTVYADQJGWHHXWU+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/54','','v2.STGESGCQFIXX2BXA5RJU5KCAUH+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/55','','v2.ZFWXCQUUAPT34Q6XN35E53UBBC+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/56','','v2.CGVUEOMPI4AFZJYVAKY4QUNQG7+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/57','','v2.KDA36HLXUDZR5IFRE75U4SBCRH+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/58','','v2.3FCEJBBVFFXKFK4WVZD4M26EQO+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/59','','v2.L4BMY7LQDX7UNEM5WXV4JC3NHJ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/6','','v2.UCCTSPPLWTUMV7NOYMRFKTHTCZ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/60','','v2.QAY6QMICTYM5OVP3YUPUCQ4PPU+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/61','','v2.UOHHVSC2FPNJSED7IT6Z65OAQT+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/62','','v2.XN2L4L7TTVBCH7J4APEY5OLW4E+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/63','','v2.C2HG3TMC4YHYUFITRW5I5FW2FX+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/7','','v2.QA53XWH7YGNADP2B32FRWGSLJB+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/8','','v2.JBFSTTQ7KPRSX35L7V66GRBX7M+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/9','','v2.QWQ3KPUNCIZE6P4QVMLZJO6ZKG+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/0','','v2.BJRJ5N7GLNHSCBTS6NQM56YHOJ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/10','','v2.IS2TBBEVMF5ITNJFOD3FOVOS5K+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/12','','v2.BBQL3D6NDMVKSMTL7HGBFKBF7K+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/14','','v2.F76MCNENUNVOC3IREQAVKAUWSL+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/17','','v2.JEJBMM3NGUMQKXHFUCMQ27ZUJO+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/19','','v2.3X2MS243XNP2GKMO7RW4O3E3LE+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/20','','v2.2ZR7PLUE3HI5X73RAFMEPB6ELA+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/21','','v2.ZKWIZRFD5XPLYLE43QHEZFM2VR+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/22','','v2.L6XWPZMWXSSB6DSO4XSBBX3NCM+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/23','','v2.ME7JS5ANI7ANKLK34KAKQ5UVPU+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/24','','v2.5XSOXDQRY7FTNEHYCHDNHIST43+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/27','','v2.REJE2LQDSCY47S3Q5F5V6RF5I4+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/28','','v2.P6P2MRIWW6QG54TFHOXBMR2OXR+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/29','','v2.5S4WXWHNLMKO2SI4T2D35KHNRY+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/30','','v2.U7XAWCOLSJFMBNK4IY2RQNZ3CZ+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/32','','v2.QNXMPMQWO47F5XZ7WYAWMLNTTK+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/33','','v2.KCIUFPBFTRWG55IUQIJWXHERU2+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/34','','v2.7R3JGNNIBFKBZRJ6FGYGF6535A+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/35','','v2.7DVQVUVNGXTWETLPTHQKVQ2NUH+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/37','','v2.BIG66KLZ5FXXXZRO2J3OTNRI5Z+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/39','','v2.OXVTZRWS6TG6PRTREFCOKXIDCV+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/40','','v2.GDZXRODJFAP73DXWSMVKZIQK3B+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/41','','v2.GR5ZJWNGVX5BIHTTO2AGXSYFNU+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/44','','v2.RXJRNVINPYB5PSV7HM7ITUGWGF+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/45','','v2.QKXCQIKIN4HAGC4GZVAKFOJHLI+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/47','','v2.5DCN6IKALCCQRSWKI6VHZZXBNN+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/48','','v2.BLDO4ERIIUZUDSIDQJELQTFTJS+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/5','','v2.BS555OI77OOCDI4ZOJAJMFUUX2+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/50','','v2.BUH7WFIGPDEM2TPBOUYWIK4CHO+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/53','','v2.AXBII7OXNK57RAGJDOSVCCXZTW+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/54','','v2.ZMTJZ3NMZHXF775V2MX5DSCCN3+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/55','','v2.5BYZ36YZHY43KXNRQQ556UAWCW+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/56','','v2.6LJXBZPBGQOQBB4R7WRQLQKMT6+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/57','','v2.FN7GZ6ZQC2NJMPKBJ2BIPR3CR2+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/59','','v2.6MOXU6MNBK3D3OK5TA3UVTY43X+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/6','','v2.Y4MX65CACLKSVE4CQRC2SMJVDR+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/61','','v2.GM5QCIZLY2BUORQ4O3CIEG6L37+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/63','','v2.YH2SHR6KMS42MXPXBE75SE4ZHW+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/8','','v2.AEHIUBRYA2EPWG4DYXQ24T6BHC+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~fleet/publisher:mail','x','v2.TS4RVWTQHG5CDU2PSXURMQSZ4D+1yhxb645gce4c~vm:21192@e2496ac37d7be5ba.21192.56970',2,15000000,1798230156831050,0),
('~fleet/order','x','v2.J3UJ2MFPLN7XY2D6VKTN4HENY4+1yhxb645gce4c~vm:21192@e2496ac37d7be5ba.21192.56970',2,15000000,1798230156831050,0),
('~fleet/publisher:mail','x','v2.E3CO4WY3L4LRJHXKQT6ZUKVO4Y+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,15000000,1798230156930476,0),
('~fleet/order','x','v2.WAYIJA64SNG4XFMPQOMTQSVQH3+h5uw9bg1zdup~vm:21192@e2496ac37d7be5ba.21192.56970',2,15000000,1798230156933827,0);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',13);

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
